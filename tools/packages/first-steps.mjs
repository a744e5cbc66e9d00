// A machine is deployed and a cluster planned, on simulated servers: the package is whole.
import assert from 'node:assert';
import { maas, palette, testbed } from 'palette-maas';
import { ClusterDocument, Driver } from 'palette-maas/driver';

const servers = await testbed.start({ speed: 2000, healthy: true, environment: true });
const machines = new maas.Client();
const machine = machines.machine(await machines.machines.allocate({ min_cpu: 4 }));
await machine.deploy({ distro_series: 'jammy' });
console.log(`${(await machine.waitDeployed()).fqdn} is deployed`);
const driver = new Driver(machines, new palette.Client(), { maasApiKey: servers.maasApiKey });
const plan = String(await driver.preview(await ClusterDocument.read('cluster.yaml')));
assert(plan.includes('edge-lab'), plan);
console.log(plan);
await servers.stop();
