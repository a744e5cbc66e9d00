// Machine pools: hooks, and operations on single machines.
import assert from 'node:assert/strict';
import { after, before, beforeEach, test } from 'node:test';

import { maas, testbed } from 'palette-maas';
import { PoolDriver } from 'palette-maas/pools';

import { rarePolls } from './polling.mjs';

const document = (changes = {}) => ({
  schema_version: 1,
  name: 'lab',
  pools: [{ name: 'storage', size: 2, machines: { resource_pool: 'pool-a' }, image: 'ubuntu/jammy', rolling_update: 'contract_first', ...changes }],
});

let bed;
let client;
before(async () => { bed = await testbed.start({ virtualTime: true, healthy: true }); });
beforeEach(() => { client = new maas.Client(bed.maasUrl, bed.maasApiKey, { clock: bed.clock }); });
after(() => bed.stop());

test('hooks are called, and what they throw is told', async () => {
  const balanced = new Set();
  let refused;
  const driver = new PoolDriver(client, {
    isReady: async (machine) => machine.addresses.length > 0,
    afterDeploy: (machine) => balanced.add(machine.name),
    beforeRelease: async (machine) => {
      if (refused === undefined) {
        refused = machine.name;
        throw new Error('it is rebuilding');
      }
      balanced.delete(machine.name);
    },
  });
  await assert.rejects(driver.apply(document(), { timeoutMs: 60_000 }), { code: 'TIMEOUT' });
  await assert.rejects(driver.apply(document(), { timeout: 60 }), /unknown option `timeout`\n  hint: valid options are `signal`, `timeoutMs`/);
  await driver.apply(document());
  const names = async () => (await driver.status('lab')).nodes.map((node) => node.name).sort();
  assert.deepEqual([...balanced].sort(), await names());
  const events = [];
  for await (const event of driver.apply(document({ user_data: '#cloud-config\na: 1\n' }))) events.push(String(event));
  assert.ok(events.some((event) => event.includes(`\`before_release\` hook failed for ${refused}: Error: it is rebuilding`)), events.join('\n'));
  assert.deepEqual([...balanced].sort(), await names());
  await driver.delete('lab');
  assert.equal(balanced.size, 0);
});

test('a rolling restart restarts and tests the machines', async () => {
  const turns = [];
  const driver = new PoolDriver(client, { beforeService: ({ name }) => turns.push(`-${name}`), afterService: ({ name }) => turns.push(`+${name}`) });
  await driver.apply(document());
  const what = { tests: ['memtester'], betweenMs: 60_000, allowPowerCut: true };
  assert.match(String(await driver.previewService(document())), /cannot shut down .* gracefully/);
  const planned = await driver.previewService(document(), what);
  assert.ok(planned.machines.length > 0 && planned.blockers.length === 0, String(planned));
  const serviced = await driver.service(document(), what);
  assert.deepEqual(serviced.machines, planned.machines);
  assert.deepEqual(turns, planned.machines.flatMap((name) => [`-${name}`, `+${name}`]));
  const lately = await driver.previewService(document(), { ...what, olderThanMs: 86_400_000 });
  assert.deepEqual(lately.machines, []);
  const machines = planned.machines.slice(-1);
  assert.deepEqual((await driver.service(document(), { machines, allowPowerCut: true })).machines, machines);
  await driver.delete('lab');
});

test('an unhealthy machine is repaired', async () => {
  const sick = new Set();
  const driver = new PoolDriver(client, { isReady: ({ name }) => !sick.has(name), beforeService: ({ name }) => sick.delete(name) });
  const allowing = () => document({ repair: { restart_after_s: 600 } });
  await driver.apply(allowing());
  assert.deepEqual((await driver.previewRepair(document())).machines, []);
  const [first] = (await driver.previewService(document(), { allowPowerCut: true })).machines;
  sick.add(first);
  assert.deepEqual((await driver.previewRepair(allowing())).machines.map(({ name, next }) => [name, next]), [[first, 'restart']]);
  assert.deepEqual((await driver.repair(allowing())).machines, [first]);
  assert.equal((await driver.previewRepair(document(), { machines: [first], allowPowerCut: true })).machines[0].next, 'restart');
  await assert.rejects(driver.repair(document(), { machines: ['node99'] }), /machine node99 is not in "lab"/);
  await driver.delete('lab');
});

test('a function shuts systems down that MAAS cannot ask', async () => {
  const down = [];
  const shutDown = async ({ name }) => {
    down.push(name);
    await bed.shutDown(name);
  };
  const driver = new PoolDriver(client, { shutDown });
  await driver.apply(document());
  const power = { power_address: '10.250.9.9', power_user: 'root', power_pass: 'x' };
  for (const { uid } of (await driver.status('lab')).nodes) await client.machine(uid).update({ power_type: 'redfish', power_parameters: power });
  const begun = (await bed.history()).length;
  assert.deepEqual((await driver.previewService(document())).blockers, []);
  const serviced = await driver.service(document());
  assert.deepEqual(serviced.machines, down);
  assert.ok((await bed.history()).slice(begun).every((request) => request.power_cut === null));
  await client.machine((await driver.status('lab')).nodes[0].uid).powerOff();
  assert.ok((await bed.history()).some((request) => request.power_cut === down[0]));
  await driver.delete('lab');
});

test('hooks that cannot be are refused', () => {
  assert.throws(() => new PoolDriver(client, { isReady: true }), /`isReady` must be a function/);
  assert.throws(() => new PoolDriver(client, { onReady: () => true }), /onReady/);
});

test('machines are removed, left alone and kept', async () => {
  const driver = new PoolDriver(client, rarePolls);
  assert.equal((await driver.check(document())).ok, true);
  assert.equal((await driver.check(document({ size: 500 }))).ok, false);
  await driver.apply(document());
  const [{ name }] = (await driver.status('lab')).nodes;
  await driver.pause('lab');
  await assert.rejects(driver.apply(document()), { code: 'E_PAUSED' });
  await driver.resume('lab');
  assert.deepEqual(await driver.beginMaintenance(name), [name]);
  assert.deepEqual(await driver.endMaintenance({ machine: name }), [name]);
  await driver.remove('lab', name);
  for await (const event of driver.reconcile(document())) {
    assert.equal(String(event).includes('all is as described'), event.up_to_date === true, String(event));
    if (event.up_to_date) break;
  }
  assert.ok((await driver.status('lab')).nodes.every((node) => node.name !== name));
  await driver.readmit('lab', name);
  await assert.rejects(driver.scale('lab', 3), /min_size/);
  await driver.apply(document({ min_size: 1, max_size: 3 }));
  assert.equal(await driver.scale('lab', 1), 'storage');
  await driver.apply(document({ min_size: 1, max_size: 3 }));
  assert.equal((await driver.status('lab')).nodes.length, 1);
  await assert.rejects(driver.reconcile('nowhere.yaml'), /nowhere\.yaml/);
  await driver.delete('lab');
});

test('deployed machines are adopted and disowned', async (context) => {
  const large = await testbed.start({ virtualTime: true, healthy: true, machines: 60 });
  context.after(() => large.stop());
  const region = new maas.Client(large.maasUrl, large.maasApiKey, { clock: large.clock });
  const [driver, pools, machines] = [new PoolDriver(region), document(), ['node03', 'node04']];
  assert.equal((await region.machines.list()).length, 60);
  await large.setSerial(machines[0], 'SN49');
  assert.equal((await large.disks(machines[0]))[0].serial, 'SN49-sda');
  await region.machines.deploy(2, { deployment: { distro_series: 'ubuntu/jammy' }, machines: { hostname: machines } });
  await assert.rejects(driver.adopt(document({ size: 1 }), { machines }), { code: 'E_ADOPTION_REPLACES' });
  assert.match(String(await driver.previewAdopt(pools, { machines })), /Next `apply`: no changes/);
  assert.deepEqual((await driver.adopt(pools, { pool: 'storage', machines })).machines, machines);
  assert.ok((await driver.previewDisown('lab', machines[0])).feasible);
  await driver.disown('lab', machines[0]);
  const held = (await driver.machineHolders()).machines.filter((it) => it.holder === 'machine_pool');
  assert.deepEqual(held.map((it) => it.hostname), [machines[1]]);
});

test('data is lost only with consent', async () => {
  const driver = new PoolDriver(client);
  const named = (changes) => ({ ...document({ size: 1, same_machine: true, ...changes }), name: 'consent' });
  await driver.apply(named({}));
  await driver.apply(named({ keep_disks: ['sdb'] }));
  const update = named({ image: 'ubuntu/noble' });
  assert.equal((await driver.check(update)).ok, false);
  assert.equal((await driver.check(update, { allow: ['data_loss'] })).ok, true);
  await assert.rejects(driver.apply(update), { code: 'E_DATA_LOSS' });
  await assert.rejects(driver.apply(update, { allow: ['everything'] }), /data_loss/);

  await driver.apply(update, { plan: await driver.preview(update, { allow: ['data_loss'] }) });
  await driver.apply(named({ image: 'ubuntu/noble', keep_disks: ['sdb'] }));
  await driver.apply(named({}), { allow: ['data_loss'] });
  await driver.delete('consent');
});
