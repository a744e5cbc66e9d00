// A run with an approved preview makes only the changes in that preview.
import assert from 'node:assert/strict';
import { after, afterEach, before, beforeEach, test } from 'node:test';

import { maas, palette, testbed } from 'palette-maas';
import { ClusterDocument, Driver } from 'palette-maas/driver';
import { PoolDriver } from 'palette-maas/pools';

import { rarePolls } from './polling.mjs';

const pools = (size, image = 'ubuntu/jammy') => ({
  schema_version: 1,
  name: 'lab',
  pools: [{ name: 'storage', size, machines: { resource_pool: 'pool-a' }, image, rolling_update: 'contract_first' }],
});

let bed;
let client;
let driver;
before(async () => { bed = await testbed.start({ virtualTime: true, healthy: true }); });
beforeEach(() => {
  client = new maas.Client(bed.maasUrl, bed.maasApiKey, { clock: bed.clock });
  driver = new PoolDriver(client, rarePolls);
});
afterEach(() => bed.reset());
after(() => bed.stop());

const count = async () => (await driver.status('lab')).nodes.length;

test('a colleague keeps the servers that came after a saved plan', async () => {
  await driver.apply(pools(1));
  const saved = JSON.stringify(await driver.preview(pools(2)));
  await driver.apply(pools(4));
  await assert.rejects(driver.apply(pools(2), { plan: JSON.parse(saved) }), (error) => {
    assert.equal(error.code, 'PLAN_CHANGED');
    assert.equal(error.details.more.length, 2);
    return true;
  });
  assert.equal(await count(), 4);
  const { agreement } = await driver.preview(pools(2));
  assert.equal(agreement.lost.length, 2);
  await driver.apply(pools(2), { plan: agreement });
  assert.equal(await count(), 2);
});

test('a limit ends a call that would cost a whole pool', async () => {
  await driver.apply(pools(2));
  for (const maxLost of [1, '50%']) await assert.rejects(driver.apply(pools(2, 'ubuntu/noble'), { maxLost }), { code: 'TOO_MANY_LOST', message: /2 of 2/ });
  await driver.apply(pools(1), { maxLost: '50%' });
  assert.equal(await count(), 1);
});

test('no other machine is restarted or released', async () => {
  await driver.apply(pools(1));
  const what = { allowPowerCut: true };
  const [deletion, service] = [await driver.previewDelete(pools(1)), await driver.previewService(pools(1), what)];
  await driver.apply(pools(2));
  await assert.rejects(driver.delete('lab', { plan: deletion }), { code: 'PLAN_CHANGED' });
  await assert.rejects(driver.service(pools(2), what, { plan: service }), { code: 'PLAN_CHANGED' });
  const plan = await driver.previewDelete('lab');
  assert.match(String(plan), new RegExp(plan.machines[0]));
  assert.equal((await driver.delete('lab', { plan })).machines.length, 2);
});

test('a cluster is held to its previews', async () => {
  const clusters = new palette.Client(bed.paletteUrl, bed.paletteApiKey, { project: 'Default', clock: bed.clock });
  const driver = new Driver(client, clusters, { maasApiKey: bed.maasApiKey, ...rarePolls });
  const document = await ClusterDocument.read(new URL('../cluster.yaml', import.meta.url));
  await driver.apply(document, { plan: await driver.preview(document), maxLost: 0 });
  const deletion = await driver.previewDelete(document);
  document.workers[0].size += 1;
  await driver.apply(document);
  await assert.rejects(driver.delete(document, { plan: deletion }), { code: 'PLAN_CHANGED' });
  await driver.delete(document, { plan: (await driver.previewDelete(document.name)).agreement });
  const gateway = await driver.previewDeleteGateway('maas-gateway');
  assert.ok(gateway.name === 'maas-gateway' && gateway.machines.length > 0);
});

test('what is no agreement is no limit, and refused', async () => {
  const impossible = await driver.preview(pools(500));
  await assert.rejects(driver.apply(pools(1), { plan: impossible }), { code: 'E_CAPACITY' });
  for (const [plan, message] of [
    [impossible.agreement, /`plan` does not contain a saved plan/],
    ['no-such-plan.json', /no-such-plan\.json/],
    [[await driver.preview(pools(1))], /`plan.*\n  hint: pass a preview or its `agreement`/],
    [await driver.preview(pools(2)), /a different version of the document/],
  ]) await assert.rejects(driver.apply(pools(1), { plan }), { code: 'INVALID_INPUT', message });
  for (const maxLost of [undefined, null, 'many', -1, 0.5]) await assert.rejects(driver.apply(pools(1), { maxLost }), /`maxLost`.*a count such as 5/);
  await assert.rejects(driver.delete('lab', { maxLost: 1 }), /unknown option `maxLost`/);
  assert.equal((await client.machines.list({ agent_name: 'palette-maas.lab' })).length, 0);
});
