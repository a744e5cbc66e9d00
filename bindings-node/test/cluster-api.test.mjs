// Clusters as manifests for Cluster API, and back.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { clusterApi, maas, testbed } from 'palette-maas';
import { check, document, manifests } from 'palette-maas/cluster-api';
import { ClusterDocument } from 'palette-maas/driver';

const examples = join(process.env.SOURCE ?? join(import.meta.dirname, '../..'), 'examples');
const golden = readFileSync(join(examples, 'manifests.yaml'), 'utf8');
const example = () => ClusterDocument.read(join(examples, 'cluster.yaml'));

test('the example becomes the same manifests as in Rust', async () => {
  const { yaml, objects, warnings } = manifests(await example());
  assert.equal(yaml, golden);
  assert.equal(objects.at(-1).kind, 'Cluster');
  assert.equal(warnings[0].path, '/cluster_profile');
  assert.equal(clusterApi.manifests, manifests);
});

test('manifests become a document again', () => {
  const read = document(golden);
  assert.ok(read instanceof ClusterDocument);
  assert.deepEqual(read.warnings, []);
  read.workers[0].size = 3;
  const { objects, warnings } = manifests(read, { namespace: 'clusters' });
  assert.deepEqual(objects.filter((object) => object.kind === 'MachineDeployment').map((object) => object.spec.replicas), [2, 1]);
  assert.ok(objects.every((object) => object.metadata.namespace === 'clusters'));
  assert.equal(warnings.at(-1).path, '/addons');
  assert.throws(() => document('kind: Namespace\n'), /no Cluster/);
});

test('every reason is named', async () => {
  const wanted = await example();
  delete wanted.image;
  wanted.control_plane.rolling_update = { custom: { max_surge: 1, max_unavailable: 1 } };
  const paths = (error) => error.details.problems.map((problem) => problem.path).join() === '/control_plane/rolling_update,/image';
  assert.throws(() => manifests(wanted), paths);
  assert.throws(() => manifests(wanted, { namespcae: 'a' }), /namespcae/);
});

test('MAAS is asked', async () => {
  const bed = await testbed.start({ virtualTime: true });
  try {
    const client = new maas.Client(bed.maasUrl, bed.maasApiKey, { clock: bed.clock });
    const wanted = await example();
    assert.ok((await check(wanted, client)).ok);
    wanted.domain = 'lab.tset';
    assert.match(`${await check(wanted, client)}`, /DNS domain "lab\.tset" does not exist in MAAS/);
  } finally {
    await bed.stop();
  }
});
