// Prints the CPU seconds of `decide` for the world in the given file, then of writing the world and reading the decision.
import { readFileSync } from 'node:fs';
import { lifecycle } from './dist/index.js';

function bestSeconds(work) {
  let best = Infinity;
  for (let spent = 0; spent < 0.8; ) {
    const begun = process.cpuUsage();
    for (let i = 0; i < 5; i++) work();
    const { user, system } = process.cpuUsage(begun);
    const took = (user + system) / 1e6;
    best = Math.min(best, took / 5);
    spent += took;
  }
  return best;
}

const world = JSON.parse(readFileSync(process.argv[2], 'utf8'));
const decision = JSON.stringify(lifecycle.decide(world));
console.log(bestSeconds(() => lifecycle.decide(world)), bestSeconds(() => [JSON.stringify(world), JSON.parse(decision)]));
