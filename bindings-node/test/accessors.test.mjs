// Flat accessors of Palette objects and plans, and the standard names.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { lifecycle, palette, testbed } from 'palette-maas';
import { ClusterDocument, Driver } from 'palette-maas/driver';

import { rarePolls } from './polling.mjs';

test('every view of a cluster has the same flat values', async (t) => {
  const bed = await testbed.start({ virtualTime: true, environment: true });
  t.after(() => bed.stop());
  const client = palette.Client.fromEnv();
  const driver = Driver.fromEnv({ maasApiKey: bed.maasApiKey, ...rarePolls });
  const document = await ClusterDocument.read('cluster.yaml');
  await assert.rejects(async () => driver.apply(document, { plan: undefined }), /`plan`/);
  await driver.apply(document, { plan: await driver.preview(document), ignoreBlockers: true });
  const handle = client.cluster(document.name);
  for (const cluster of [await handle.get(), await handle.overview(), ...(await client.clusters.list())]) {
    assert.deepEqual([cluster.name, cluster.state, cluster.kubernetes_version], [document.name, 'Running', '1.32.8']);
    assert.ok(cluster.packs.some(({ layer }) => layer === 'k8s'));
    assert.deepEqual(structuredClone(cluster), cluster);
  }
  assert.equal((await driver.preview(document)).has_changes, false);
  await driver.delete(document);
});

test('a plan has a duration in milliseconds and warnings, which its JSON omits', () => {
  const plan = lifecycle.planRollout({ size: 1, strategy: 'contract_first' });
  assert.equal(plan.duration, plan.duration_p50_s * 1000);
  assert.ok(plan.warnings.length > 0);
  assert.ok(!('duration' in JSON.parse(JSON.stringify(plan))));
});

test('`from` is another name for the size of a pool that is resized', () => {
  assert.deepEqual(lifecycle.planResize({ from: 2, to: 3 }), lifecycle.planResize({ size: 2, to: 3 }));
});
