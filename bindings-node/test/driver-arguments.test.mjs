// Each driver method acts on what its argument describes, or refuses the argument before any request.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { palette, PaletteMaasError, testbed } from 'palette-maas';
import { ClusterDocument, Driver, GatewayDocument, ProfileDocument } from 'palette-maas/driver';
import { PoolsDocument } from 'palette-maas/pools';

import { createDrivers, listMethods, secondArguments, table } from './driver-methods.mjs';

const classes = { gateway: GatewayDocument, pools: PoolsDocument, profile: ProfileDocument };

const servers = await testbed.start({ virtualTime: true, healthy: true, environment: true });
after(() => servers.stop());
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

/** Returns whether the call sends a request, or succeeds without one. */
async function isAccepted(call) {
  await fetch(new URL('/_testbed/history', servers.paletteUrl), { method: 'DELETE' });
  const hasSucceeded = await call().then((result) => result?.feasible !== false, (error) => {
    assert.ok(error instanceof PaletteMaasError || error.name === 'AbortError', error);
    return false;
  });
  return hasSucceeded || (await servers.history()).length > 0;
}

/** Stops an endless operation at its first event. In virtual time, it would poll without a pause. */
async function startAndStop(start) {
  const stop = new AbortController();
  const operation = start({ signal: AbortSignal.any([stop.signal, AbortSignal.timeout(3000)]) });
  return operation.showProgress(() => stop.abort());
}

// Refusals come first, because a request of an accepted call can arrive after the history has been cleared.
for (const isListed of [false, true]) {
  for (const [backEnd, driver] of Object.entries(createDrivers(servers))) {
    test(`every method of the ${backEnd} driver ${isListed ? 'accepts the listed' : 'refuses all other'} arguments`, async () => {
      const wrong = [];
      for (const [method, kinds] of listMethods(backEnd, driver)) {
        for (const [kind, argument] of candidates) {
          if (kinds.includes(kind) !== isListed) continue;
          const isEndless = method === 'reconcile';
          const call = (second) => driver[method](argument, second);
          const accepted = await isAccepted(() => (isEndless ? startAndStop(call) : call(secondArguments[method])));
          if (accepted !== isListed) wrong.push(`${method}(${kind})`);
        }
      }
      assert.deepEqual(wrong, []);
    });
  }
}
