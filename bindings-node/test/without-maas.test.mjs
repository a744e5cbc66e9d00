// The driver with only a Palette key.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { palette, testbed } from 'palette-maas';
import { Driver } from 'palette-maas/driver';

import { rarePolls } from './polling.mjs';

const machines = { resource_pool: 'default', min_cpu: 2, min_memory_mib: 4096 };
const cluster = (name) => ({
  name,
  domain: 'lab.test',
  cloud_account: { name: 'maas-lab', gateway: 'maas-gateway' },
  cluster_profile: { name: 'maas-infra', version: '1.0.0' },
  control_plane: { size: 1, machines },
  workers: [{ name: 'workers', size: 1, machines }],
});

test('a driver without a MAAS client sends MAAS no request', async (t) => {
  const simulator = await testbed.start({ virtualTime: true, healthy: true, environment: true });
  t.after(() => simulator.stop());
  await Driver.fromEnv({ maasApiKey: simulator.maasApiKey, ...rarePolls }).apply(cluster('old'));
  delete process.env.MAAS_API_KEY;
  assert.throws(() => Driver.fromEnv(), /MAAS_API_KEY/);
  delete process.env.MAAS_URL;
  const undecided = Driver.fromEnv();
  const driver = new Driver(null, new palette.Client(), { withoutMaas: true, ...rarePolls });
  await fetch(new URL('/_testbed/history', simulator.paletteUrl), { method: 'DELETE' });

  await undecided.apply({ name: 'web', version: '1.0.0', type: 'add-on', packs: [{ name: 'nginx', version: '1.12.3' }] });
  assert.equal((await undecided.status('old')).nodes.length, 2);
  await assert.rejects(undecided.apply(cluster('lab')), { code: 'MAAS_NEEDED', hint: /`withoutMaas`/ });

  assert.equal((await driver.apply(cluster('lab'))).look.nodes.length, 2);

  await simulator.injectFault({ method: 'DELETE', path: '/v1/spectroclusters/*', kind: 'trouble', trouble: 'stuck_deletion' });
  await assert.rejects(driver.delete('old', { timeoutMs: 1_200_000 }), { code: 'TIMEOUT' });
  assert.equal((await driver.forceDelete('old', { reason: 'stuck' })).leftovers.length, 2);
  const apis = (await simulator.history()).map((request) => request.path.split('/')[1]);
  assert.deepEqual([...new Set(apis)], ['v1']);
});
