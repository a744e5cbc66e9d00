// Cluster profile documents and pack patches.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';

import { maas, palette, testbed } from 'palette-maas';
import { ClusterDocument, Driver, ProfileDocument } from 'palette-maas/driver';

import { rarePolls } from './polling.mjs';

const example = (name) => join(process.env.SOURCE ?? join(import.meta.dirname, '../..'), `examples/${name}.yaml`);

async function startDriver(t) {
  const bed = await testbed.start({ virtualTime: true, healthy: true });
  t.after(() => bed.stop());
  return new Driver(
    new maas.Client(bed.maasUrl, bed.maasApiKey, { clock: bed.clock }),
    new palette.Client(bed.paletteUrl, bed.paletteApiKey, { clock: bed.clock }),
    { maasApiKey: bed.maasApiKey, ...rarePolls },
  );
}

test('a profile document is applied, described and deleted', async (t) => {
  const driver = await startDriver(t);
  const profile = await ProfileDocument.read(example('profile'));
  assert.ok((await driver.check(profile)).ok);
  const preview = await driver.preview(profile);
  assert.match(String(preview), /charts.cilium.hubble.enabled: false → true/);
  assert.ok((await driver.apply(profile, { plan: preview })).is_new);
  assert.deepEqual((await driver.describeProfile('base')).packs[2].patch, profile.packs[2].patch);
  assert.deepEqual((await driver.preview({ ...(await driver.describe(profile)) })).changes, []);
  await assert.rejects(driver.status(profile), /describes a cluster profile, not a cluster/);
  const deleted = await driver.delete(profile, { plan: await driver.previewDelete(profile) });
  assert.equal(String(deleted), 'cluster profile base 1.0.0 was deleted');
});

test('a patch keeps null, and values stays a string', async (t) => {
  const driver = await startDriver(t);
  const cluster = await ClusterDocument.read(example('cluster'));
  assert.equal(cluster.cluster_profile.packs[0].values, '');
  const pack = { name: 'cni-calico', patch: { pack: { content: null } } };
  cluster.cluster_profile.packs = [pack];
  await driver.apply(cluster);
  assert.deepEqual((await driver.describe(cluster.name, { patches: true })).cluster_profile.packs, [{ ...pack, values: '' }]);
  assert.match((await driver.describe(cluster.name)).cluster_profile.packs[0].values, /vethMtu/);
});
