// `apply` keeps the settings that no document has set, unless it prunes.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { palette, testbed } from 'palette-maas';
import { ClusterDocument, DocumentSet, Driver } from 'palette-maas/driver';

import { rarePolls } from './polling.mjs';

const machines = { resource_pool: 'default', min_cpu: 2, min_memory_mib: 4096 };
const cluster = {
  name: 'shop',
  domain: 'lab.test',
  cloud_account: { name: 'maas-lab', gateway: 'maas-gateway' },
  cluster_profile: { name: 'maas-infra', version: '1.0.0' },
  control_plane: { size: 1, machines },
};

async function start(t) {
  const simulator = await testbed.start({ virtualTime: true, healthy: true, environment: true });
  t.after(() => simulator.stop());
  const driver = Driver.fromEnv({ maasApiKey: simulator.maasApiKey, ...rarePolls });
  await driver.apply(cluster);
  return { driver, handle: new palette.Client().cluster('shop') };
}

test('prune removes a tag of another client, for a document and for a set', async (t) => {
  const { driver, handle } = await start(t);
  for (const argument of [cluster, new DocumentSet([ClusterDocument.parse(JSON.stringify(cluster))])]) {
    await handle.setTags(['env:lab']);
    assert.deepEqual((await driver.preview(cluster)).not_managed, ['tags/env']);
    for (const prune of [false, true]) {
      assert.equal(/~ tags/.test(String(await driver.preview(argument, { prune }))), prune);
      await driver.apply(argument, { prune });
      assert.deepEqual((await handle.get()).tags, prune ? [] : ['env:lab']);
    }
  }
});

test('only a written default names its setting', async (t) => {
  const { driver, handle } = await start(t);
  await handle.updateNodePool('control-plane', { workersOnControlPlane: true });
  for (const [written, changes] of [[{}, 0], [{ allow_workloads: false }, 1]]) {
    const fields = { ...cluster, control_plane: { ...cluster.control_plane, ...written } };
    const parsed = ClusterDocument.parse(JSON.stringify(fields));
    for (const document of [fields, parsed, ClusterDocument.parse(parsed.toYaml())]) {
      assert.equal((await driver.preview(document)).changes.length, changes);
    }
  }
});
