// Prints the seconds of CPU time that `decide` takes for the world in the given JSON file, as the best of several runs.
import { readFileSync } from 'node:fs';
import { lifecycle } from './dist/index.js';

const world = JSON.parse(readFileSync(process.argv[2], 'utf8'));
let best = Infinity;
for (let spent = 0; spent < 0.8; ) {
  const begun = process.cpuUsage();
  for (let i = 0; i < 5; i++) lifecycle.decide(world);
  const { user, system } = process.cpuUsage(begun);
  const took = (user + system) / 1e6;
  best = Math.min(best, took / 5);
  spent += took;
}
console.log(best);
