// Objects in the place of their keys: an object is taken for what it is, or refused before anything is sent.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';

import { maas, testbed } from 'palette-maas';

describe('objects in the place of their keys', () => {
  let bed, client, machine;
  before(async () => {
    bed = await testbed.start({ virtualTime: true, healthy: true });
    client = new maas.Client({ url: bed.maasUrl, apiKey: bed.maasApiKey, clock: bed.clock });
    machine = await client.machines.find('node01');
  });
  after(() => bed.stop());

  for (const [name, run, said] of [
    ['a pool for a zone', async (c) => c.zones.delete((await c.resourcePools.list())[0]), '`zone` is a ResourcePool; expected a Zone'],
    ["a machine's pool for a zone", (c) => c.zones.delete(machine.pool), '`zone` is a ResourcePool; expected a Zone'],
    ['a zone for a boot source', (c) => c.bootSources.delete(machine.zone), '`boot_source` is a Zone; expected a BootSource'],
    ['a pool among zones', (c) => c.machines.list({ zone: [machine.zone, machine.pool] }), '`zone[1]` is a ResourcePool; expected a Zone'],
    ['a device for a machine', async (c) => c.machine((await c.devices.list())[0]), '`system_id` is a Device; expected a Machine'],
    ['a zone for a fabric', async (c) => c.vlans(machine.zone).list(), '`fabric` is a Zone; expected a Fabric'],
    ['a VLAN for a subnet within a description', async (c) => c.machine(machine).plan({
      interfaces: [{ name: 'eth0', links: [{ mode: 'auto', subnet: (await c.subnets.list())[0].vlan }] }],
    }), '`interfaces[0].links[0].subnet` is a Vlan; expected a Subnet'],
  ]) {
    test(`${name} is refused`, async () => {
      await assert.rejects(run(client), (error) => {
        assert.equal(error.code, 'INVALID_INPUT');
        assert.ok(error.message.includes(said), error.message);
        return true;
      });
    });
  }

  test('every way to name an object works', async () => {
    const [disk] = await client.blockDevices(machine).list();
    const partitions = await client.partitions(machine.system_id, disk.id).list();
    assert.ok(partitions.length > 0);
    for (const device of [disk, String(disk.id), disk.name, machine.boot_disk, { id: disk.id }]) {
      assert.deepEqual(await client.partitions(machine, device).list(), partitions);
    }
    const [fabric] = await client.fabrics.list();
    for (const key of [fabric, fabric.id, String(fabric.id), fabric.name]) assert.ok((await client.vlans(key).list()).length > 0);
    // A copy is the program's own object, which is taken by its fields.
    assert.equal((await client.zones.get({ ...machine.zone })).name, machine.zone.name);
  });

  test('objects stand within descriptions and constraints', async () => {
    const [fabric] = await client.fabrics.list();
    const vlan = await client.vlans(fabric).create(220, { name: 'guests' });
    const subnet = await client.subnets.create('10.220.0.0/24', { vlan });
    const links = [{ mode: 'auto', subnet }];
    const planned = await client.machine(machine).plan({ vlans: [{ parent: 'eth0', vlan, links }] });
    assert.deepEqual(planned, await client.machine(machine).plan({ vlans: [{ parent: 'eth0', vlan: vlan.id, links: [{ mode: 'auto', subnet: String(subnet.id) }] }] }));
    assert.ok(planned.length > 0);
    assert.equal((await client.machines.list({ interface_constraints: [{ label: 'a', subnet, fabric }] })).length, 0);
  });

  test('answers are the plain objects that they were', async () => {
    const [zone] = await client.zones.list();
    assert.deepStrictEqual(zone, JSON.parse(JSON.stringify(zone)));
    assert.deepStrictEqual(Reflect.ownKeys(zone), Object.keys(zone));
  });
});
