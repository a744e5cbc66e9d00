// Constants, aliases of fields, `ANY` and a timeout of zero in the MAAS client.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { inspect } from 'node:util';

import * as sdk from 'palette-maas';
import { ANY, maas, palette, testbed } from 'palette-maas';

test('each type with named values has them as constants', () => {
  assert.equal(maas.NodeStatus.Ready, 'Ready');
  assert.equal(maas.NodeStatus.FailedDeployment, 'Failed deployment');
  assert.equal(maas.RdnsMode.Rfc2317, 'RFC 2317');
  assert.equal(maas.ScriptStatus.TimedOut, 'Timed out');
  assert.equal(palette.NotificationType.None, 'NotificationNone');
  assert.equal(typeof sdk.Response, 'function');
});

describe('against a simulated region', () => {
  let servers, client, machine;
  before(async () => {
    servers = await testbed.start({ virtualTime: true });
    client = new maas.Client({ url: servers.maasUrl, apiKey: servers.maasApiKey, clock: servers.clock });
    machine = await client.machines.find('node01');
  });
  after(() => servers.stop());

  test('constants work as conditions and compare with answers', async () => {
    const ready = await client.machines.list({ status: maas.NodeStatus.Ready });
    assert.ok(ready.length > 0 && ready.every((one) => one.status === maas.NodeStatus.Ready));
  });

  test('a handle has its key in both spellings', () => {
    const handle = client.machine(machine);
    assert.deepEqual([handle.systemId, handle.system_id], [machine.system_id, machine.system_id]);
    assert.ok(!inspect(handle).includes('systemId'));
  });

  test('what MAAS calls `type` has both names', async () => {
    const [event] = (await client.events.query({ limit: 1, level: 'DEBUG' })).events;
    const [disk] = await client.blockDevices(machine).list();
    for (const one of [event, disk, disk.partitions[0], machine.interface_set[0]]) {
      assert.ok(one.kind);
      assert.equal(one.type, one.kind);
      assert.ok(!Object.keys(one).includes('type'), 'a program that goes through the fields meets each once');
    }
  });

  test('`ANY` matches everything, and `undefined` is rejected', async () => {
    const all = await client.machines.list();
    assert.equal((await client.machines.list({ owner: ANY, pool: ANY })).length, all.length);
    for (const owner of [undefined, null]) await assert.rejects(client.machines.list({ owner }), { code: 'INVALID_INPUT', message: /`ANY`/ });
  });

  test('a wait without time looks once', async () => {
    assert.equal((await client.machine(machine).waitReady({ timeoutMs: 0 })).status, 'Ready');
    const [deploying] = await client.machines.list({ hostname: 'static-deploying' });
    await assert.rejects(client.machine(deploying).waitDeployed({ timeoutMs: 0 }), { code: 'TIMEOUT' });
  });
});
