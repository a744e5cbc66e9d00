// Each driver method acts on what its argument describes, or refuses the argument before any request.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';

import { maas, palette, PaletteMaasError, testbed } from 'palette-maas';
import { ClusterDocument, Driver, GatewayDocument, ProfileDocument } from 'palette-maas/driver';
import { PoolDriver, PoolsDocument } from 'palette-maas/pools';

const table = JSON.parse(readFileSync(join(process.env.SOURCE, 'tests/fixtures/driver-arguments.json'), 'utf8'));
const classes = { gateway: GatewayDocument, pools: PoolsDocument, profile: ProfileDocument };
const folder = mkdtempSync(join(tmpdir(), 'arguments-'));
const secondArguments = {
  forceDelete: { reason: 'a test' }, installGateway: join(folder, 'manifest.yaml'), scale: 1, remove: 'node01', readmit: 'node01',
  disown: 'node01', previewDisown: 'node01', adopt: { machines: ['node01'] }, previewAdopt: { machines: ['node01'] },
};

const servers = await testbed.start({ virtualTime: true, healthy: true, environment: true });
after(async () => {
  await servers.stop();
  rmSync(folder, { recursive: true });
});
await Driver.fromEnv({ maasApiKey: servers.maasApiKey, intervalMs: 600_000 }).apply(table.documents.cluster);

const client = palette.Client.fromEnv();
const documents = Object.entries(table.documents);
const candidates = [
  ['name', 'lab'],
  ...documents,
  ...documents.map(([kind, fields]) => [kind, new (classes[kind] ?? ClusterDocument)(fields)]),
  ['listed_cluster', await client.clusters.find('lab')],
  ['listed_cluster', await client.cluster('lab').get()],
  ['listed_gateway', await client.gateways.find('maas-gateway')],
  ['listed_account', await client.cloudAccounts.find('lab')],
  ['listed_profile', (await client.clusterProfiles.list())[0]],
];
for (const method of ['GET', 'POST']) await servers.injectFault({ method, path: '*', kind: 'status', status: 401 });

const kubeconfig = join(folder, 'kubeconfig');
writeFileSync(kubeconfig, JSON.stringify({
  'current-context': 'lab',
  contexts: [{ name: 'lab', context: { cluster: 'lab', user: 'lab' } }],
  clusters: [{ name: 'lab', cluster: { server: servers.paletteUrl } }],
  users: [{ name: 'lab', user: { token: 'made-up' } }],
}));
const drivers = {
  palette: Driver.fromEnv({ timeoutMs: 60_000 }),
  cluster_api: Driver.clusterApi({ maas: maas.Client.fromEnv(), kubeconfig, timeoutMs: 60_000 }),
  pools: PoolDriver.fromEnv({ timeoutMs: 60_000 }),
};

/** Returns whether the call sends a request, or succeeds without one. */
async function isAccepted(call) {
  await fetch(new URL('/_testbed/history', servers.paletteUrl), { method: 'DELETE' });
  const hasSucceeded = await call().then((result) => result?.feasible !== false, (error) => {
    assert.ok(error instanceof PaletteMaasError || error.name === 'AbortError', error);
    return false;
  });
  return hasSucceeded || (await servers.history()).length > 0;
}

for (const [backEnd, driver] of Object.entries(drivers)) {
  test(`every method of the ${backEnd} driver accepts only the listed arguments`, async () => {
    const wrong = [];
    for (const method of Object.getOwnPropertyNames(Object.getPrototypeOf(driver))) {
      const name = method.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
      if (name === 'constructor' || table.other_arguments.split(' ').includes(name)) continue;

      const [, kinds] = Object.entries(table[backEnd]).find(([methods]) => methods.split(' ').includes(name));
      for (const [kind, argument] of candidates) {
        const isEndless = ['reconcile', 'watch'].includes(method);
        const accepted = await isAccepted(() => driver[method](argument, isEndless ? { signal: AbortSignal.timeout(3000) } : secondArguments[method]));
        if (accepted !== kinds.split(' ').includes(kind)) wrong.push(`${method}(${kind})`);
      }
    }
    assert.deepEqual(wrong, []);
  });
}
