// Sets of documents.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

import { lifecycle, maas, palette, testbed } from 'palette-maas';
import { DocumentSet, Driver } from 'palette-maas/driver';
import { PoolDriver } from 'palette-maas/pools';

import { rarePolls } from './polling.mjs';

const site = join(process.env.SOURCE, 'examples', 'site');
const pools = (name, size = 1) => ({ name, pools: [{ name: 'web', size, image: 'ubuntu/jammy' }] });
const both = (size) => new DocumentSet([pools('one', size), pools('two', size)]);

async function start(t) {
  const simulator = await testbed.start({ virtualTime: true, healthy: true });
  t.after(() => simulator.stop());
  return [simulator, new maas.Client(simulator.maasUrl, simulator.maasApiKey, { clock: simulator.clock })];
}

test('a set takes paths and documents, and orders them', async () => {
  const documents = await DocumentSet.read([pools('extra'), pathToFileURL(site)]);

  assert.deepEqual(
    [...documents].map((it) => `${it.constructor.name} ${it.name}`),
    ['ProfileDocument base', 'ClusterDocument shop', 'PoolsDocument lab', 'PoolsDocument extra'],
  );
  assert.deepEqual((await DocumentSet.read(documents)).documents, documents.documents);
});

test('bad input is explained', async () => {
  const invalid = (message) => ({ code: 'INVALID_INPUT', message });

  await assert.rejects(DocumentSet.read([]), invalid(/at least one/));
  await assert.rejects(DocumentSet.read(undefined), invalid(/not undefined/));
  await assert.rejects(DocumentSet.read(join(site, 'missing.yaml')), invalid(/cannot read/));
  await assert.rejects(DocumentSet.read([site, pools('lab')]), invalid(/duplicate document/));
  await assert.rejects(DocumentSet.read(site, { recursiv: true }), invalid(/unknown option/));
  assert.throws(() => new DocumentSet(site), invalid(/list of documents/));
  assert.throws(() => lifecycle.planChange(both(1), pools('one')), invalid(/two sets/));
});

test('a directory is applied and deleted under its saved plans', async (t) => {
  const [simulator, client] = await start(t);
  const options = { project: 'Default', clock: simulator.clock };
  const clusters = new palette.Client(simulator.paletteUrl, simulator.paletteApiKey, options);
  const driver = new Driver(client, clusters, { maasApiKey: simulator.maasApiKey, ...rarePolls });
  const documents = await DocumentSet.read(site);
  assert.equal((await driver.check(documents)).ok, true);

  const preview = await driver.preview(documents);
  assert.match(String(preview), /Cluster profile base.*Cluster shop.*Machine pools lab/s);
  const outcome = await driver.apply(documents, { plan: JSON.parse(JSON.stringify(preview)) });
  assert.equal(outcome.documents[1].cluster.name, 'shop');
  assert.equal((await driver.preview(documents)).has_changes, false);

  const deleted = await driver.delete(documents, { plan: await driver.previewDelete(documents) });
  assert.deepEqual(deleted.documents.map((it) => it.name), ['lab', 'shop', 'base']);
});

test('maxLost limits the whole set, and hooks reach every document', async (t) => {
  const [, client] = await start(t);
  const released = new Set();
  const driver = new PoolDriver(client, { beforeRelease: (machine) => released.add(machine.name) });
  await driver.apply(both(1));

  await assert.rejects(driver.apply(both(0), { maxLost: 1 }), { code: 'TOO_MANY_LOST' });
  for (const options of [{ plan: undefined }, { maxLost: undefined }, { maxlost: 1 }]) {
    await assert.rejects(driver.apply(both(0), options), { code: 'INVALID_INPUT' });
  }
  await assert.rejects(driver.apply(await DocumentSet.read(site)), /cannot manage/);
  assert.equal(released.size, 0);

  await driver.apply(both(0), { maxLost: 2 });
  assert.equal(released.size, 2);
});

test('an offline plan shares the spare machines', async () => {
  assert.equal(lifecycle.planChange(both(1), both(2), { spareMachines: 2 }).feasible, true);
  const scarce = await lifecycle.planChangeAsync(both(1), both(2), { spareMachines: 1 });
  assert.deepEqual(scarce.documents.map((it) => it.offline.feasible), [true, false]);
});

test('a saved preview is applied by its path', async (t) => {
  const [, client] = await start(t);
  const driver = new PoolDriver(client, rarePolls);
  const folder = mkdtempSync(join(tmpdir(), 'plan-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'plan.json');

  await (await driver.preview(both(1))).save(file);
  await assert.rejects(async () => driver.apply(pools('one'), { plan: file }), { message: /for 2 documents/ });
  await driver.apply(both(1), { plan: pathToFileURL(file), maxLost: 0 });

  await (await driver.previewDelete('one')).save(pathToFileURL(file));
  assert.equal((await driver.delete('one', { plan: file })).machines.length, 1);

  await assert.rejects((await driver.preview(pools('two', 500))).save(file), { message: /blocked/ });
  assert.equal(existsSync(file), false);
});

test('documents run concurrently, and each event names its document', async (t) => {
  const [, client] = await start(t);
  const driver = new PoolDriver(client, rarePolls);
  const serial = await driver.preview(both(1));
  const concurrent = await driver.preview(both(1), { concurrency: 2, failFast: true });
  assert.ok(concurrent.duration_p50_s < serial.duration_p50_s);

  const names = [];
  for await (const event of driver.apply(both(1), { concurrency: 2, failFast: true })) names.push(event.document);
  assert.ok(names.indexOf('two') < names.lastIndexOf('one'));

  await assert.rejects(driver.delete(both(1), { concurrency: 0 }), /at least 1/);
  assert.equal((await driver.delete(both(1), { concurrency: 2 })).documents.length, 2);
});

test('files are excluded by a pattern', async () => {
  const documents = await DocumentSet.read(site, { exclude: ['pools.*', 'cluster.*'] });
  assert.deepEqual([...documents].map((document) => document.name), ['base']);
});

test('a set with a mistyped pattern is not deleted', async (t) => {
  const [, client] = await start(t);
  const documents = await DocumentSet.read(site, { exclude: ['cluster.*', 'profile.*', 'pools.yml'] });
  await assert.rejects(new PoolDriver(client).delete(documents), /"pools.yml" matches no file/);
});

test('an offline check reads the files that a document names', () => {
  const pool = { name: 'web', size: 1, image: 'ubuntu/jammy' };
  assert.equal(new DocumentSet([{ name: 'lab', pools: [pool] }]).checkOffline().ok, true);
  const failed = new DocumentSet([{ name: 'lab', pools: [{ ...pool, user_data: './missing.sh' }] }]).checkOffline();
  assert.equal(failed.ok, false);
  assert.match(String(failed), /missing\.sh/);
});
