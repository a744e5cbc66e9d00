// Lists the machines with palette-maas or as plain JSON: `machines|fetch URL KEY`.
import { readFileSync } from 'node:fs';
import { maas } from '../../../bindings-node/dist/index.js';

const [task, url, apiKey] = process.argv.slice(2);
const client = new maas.Client({ url, apiKey });
const wall = performance.now();
const begun = process.cpuUsage();
const machines = task === 'fetch' ? await (await fetch(`${url}/api/2.0/machines/`)).json() : await client.machines.list();
const count = machines.filter((m) => m.status_name === 'Ready' && m.hostname && m.cpu_count > 0 && m.memory > 0).length;
const { user, system } = process.cpuUsage(begun);
console.log(JSON.stringify({
  count,
  wall: (performance.now() - wall) / 1e3,
  processor: (user + system) / 1e6,
  peak_kib: Number(/VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1]),
}));
