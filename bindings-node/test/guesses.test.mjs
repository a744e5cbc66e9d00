// What people type who look nothing up: it works.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { after, before, describe, test } from 'node:test';

import { maas, palette, testbed } from 'palette-maas';
import { ClusterDocument, Driver } from 'palette-maas/driver';
import { PoolDriver, PoolsDocument } from 'palette-maas/pools';

describe('on simulated servers', () => {
  let bed, client;
  before(async () => {
    bed = await testbed.start({ virtualTime: true, healthy: true, environment: true });
    client = new maas.Client();
  });
  after(() => bed.stop());

  test('states have constants under the name that people know', async () => {
    assert.equal(maas.MachineStatus.FailedTesting, 'Failed testing');
    for (const machine of await client.machines.list({ status: maas.MachineStatus.Ready })) assert.equal(machine.status, maas.MachineStatus.Ready);
  });

  test('common call options can be passed with the options of the method', async () => {
    const [machine] = await client.machines.list({ timeoutMs: 30_000, status: 'Ready' });
    assert.equal(machine.status, 'Ready');
    const signal = AbortSignal.abort(new Error('enough'));
    for (const call of [
      () => client.machine(machine).powerOff({ signal }),
      () => client.machines.list({ signal }),
      () => client.machines.deployAny({ machines: {}, deployment: {}, signal }),
      () => client.zones.create('never', { signal }),
    ]) await assert.rejects(call(), { message: /enough/ });
    await assert.rejects(client.machines.list({ timeoutMs: 5000, owner: undefined }), { code: 'INVALID_INPUT', message: /`owner` is undefined/ });
    await assert.rejects(client.machine(machine).lock({ timeoutMs: 'soon' }), { code: 'INVALID_INPUT' });
  });

  test('what a call must have may stand beside its options', async () => {
    const subnet = await client.subnets.create({ cidr: '10.77.0.0/24', name: 'racks', description: undefined });
    assert.equal(subnet.cidr, '10.77.0.0/24');
    assert.equal((await client.subnets.get(subnet)).name, 'racks');
    const zone = await client.zones.create({ name: 'row-7', description: 'by the door' });
    assert.equal(zone.description, 'by the door');
    await assert.rejects(client.zones.create({ description: 'without a name' }), { code: 'INVALID_INPUT', message: /`name`/ });
  });

  test('so may several such values, and what every call takes', async () => {
    const range = { kind: 'reserved', start_ip: '10.77.0.2', end_ip: '10.77.0.9', comment: 'switches' };
    await assert.rejects(client.ipRanges.create({ ...range, signal: AbortSignal.abort(new Error('enough')) }), { message: /enough/ });
    assert.equal((await client.ipRanges.create(range)).comment, 'switches');
  });

  test('fields are found under the names that people guess', async () => {
    const machine = await client.machines.find('node01');
    assert.deepEqual([machine.memory_mib, machine.interfaces, machine.block_devices], [machine.memory, machine.interface_set, machine.blockdevice_set]);
    assert.ok(machine.memory_mib > 0 && !JSON.stringify(machine).includes('memory_mib'));
    const [profile] = await new palette.Client().clusterProfiles.list();
    assert.deepEqual([profile.name, profile.uid, profile.version], [profile.metadata.name, profile.metadata.uid, profile.spec.version]);
    profile.name = 'mine';
    assert.equal({ ...profile }.name, 'mine');
  });

  test('a document is written in code', async () => {
    const pools = new PoolsDocument({ name: 'lab', pools: [{ name: 'storage', size: 1, image: 'ubuntu/jammy' }] });
    assert.equal(pools.schema_version, 1);
    assert.deepEqual(PoolsDocument.parse(pools.toYaml()).pools[0].name, 'storage');
    const cluster = new ClusterDocument({ name: 'edge', domain: 'maas', control_plane: { size: 1 } });
    cluster.workers.push({ name: 'w', size: 1 });
    assert.throws(() => new ClusterDocument(null), { code: 'INVALID_INPUT' });
    await assert.rejects(new Driver(client, new palette.Client()).check(cluster), { code: 'INVALID_INPUT', message: /`machines` is required/ });
  });

  test('pools and nodes are found by name', async () => {
    const driver = new PoolDriver(client);
    await assert.rejects(driver.get('lab'), { code: 'NOT_FOUND' });
    await driver.apply({ name: 'lab', pools: [{ name: 'storage', size: 1, image: 'ubuntu/jammy' }] });
    const look = await driver.get('lab');
    assert.equal(look.nodes.length, 1);
    assert.deepEqual(Object.keys(await driver.list()), ['lab']);
    assert.equal((await driver.describe('lab')).pools[0].size, 1);
    const [node] = look.nodes;
    assert.equal(await client.machine(node.uid).installationLog(), '');
    await driver.delete('lab');
    await assert.rejects(new Driver(client, new palette.Client()).nodes('nowhere'), { code: 'NOT_FOUND' });
  });

  test('a watch that is left ends at once, also between two changes', async () => {
    const changes = client.machines.watch()[Symbol.asyncIterator]();
    await changes.next();
    const known = (await client.machines.list()).length;
    for (let seen = 1; seen < known; seen++) await changes.next();
    const next = changes.next();
    assert.deepEqual(await changes.return(), { done: true, value: undefined });
    assert.deepEqual(await next, { done: true, value: undefined });
  });

  test('a failure that nobody awaits ends no process, and is no success', () => {
    const program = `
      import { maas } from 'palette-maas';
      import { PoolDriver } from 'palette-maas/pools';
      import { setLogger } from 'palette-maas';
      setLogger(async () => { throw new Error('the disk for logs is full'); });
      const operation = new PoolDriver(new maas.Client()).apply({ name: 'big', pools: [{ name: 'a', size: 900, image: 'ubuntu/jammy' }] });
      const events = operation.events();
      await new Promise((resolve) => setTimeout(resolve, 4000));
      if (process.argv[1] === 'listen') try { for await (const event of events) void event; } catch (error) { console.log(error.code); }
    `;
    const run = (...given) => spawnSync(process.execPath, ['--input-type=module', '--eval', program, ...given], { cwd: import.meta.dirname, encoding: 'utf8' });
    const [left, heard] = [run(), run('listen')];
    assert.deepEqual([left.status, heard.status, heard.stdout], [1, 0, 'E_CAPACITY\n'], left.stderr + heard.stderr);
    assert.match(left.stderr, /apply failed, but was not awaited: E_CAPACITY/);
    assert.match(left.stderr, /the logger threw an error: Error: the disk for logs is full/);
  });

  test('an error that was awaited and caught causes no warning', () => {
    const program = `
      import { PoolDriver } from 'palette-maas/pools';
      const document = { name: 'lab', pools: [] };
      try { await new PoolDriver().apply(document, { force: true }); } catch (error) { console.log(error.code); }
      await new Promise((resolve) => setTimeout(resolve, 50));
    `;
    const ended = spawnSync(process.execPath, ['--input-type=module', '--eval', program], { cwd: import.meta.dirname, encoding: 'utf8' });
    assert.deepEqual([ended.status, ended.stdout, ended.stderr], [0, 'INVALID_INPUT\n', '']);
  });
});
