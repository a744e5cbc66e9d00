// The caller's loops, hooks, selections and timeouts cannot derail a run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from 'node:util';

import { lifecycle, maas, testbed } from 'palette-maas';
import { DocumentSet, Driver } from 'palette-maas/driver';
import { PoolDriver, PoolsDocument } from 'palette-maas/pools';

import { table } from './driver-methods.mjs';

const pools = { name: 'lab', pools: [{ name: 'web', size: 1, image: 'ubuntu/jammy' }] };

async function start(t, delayMs, virtualTime = true) {
  const simulator = await testbed.start({ virtualTime, healthy: true, environment: true });
  t.after(() => simulator.stop());
  await simulator.injectFault({ method: 'GET', path: '*', kind: 'delay', ms: delayMs });
  return new maas.Client({ maxInFlight: 1 });
}

test('a viewer that leaves stops only an operation that nobody awaits', async (t) => {
  const driver = new PoolDriver(await start(t, 1));
  const unwanted = driver.apply(pools);
  await unwanted.events().return();
  await assert.rejects(unwanted, { name: 'AbortError' });

  const operation = driver.apply(pools);
  const name = operation.then((result) => result.name);
  for await (const event of operation) if (event) break;
  assert.equal(await name, 'lab');

  const deletion = driver.delete('lab');
  const [first, second] = [deletion.events(), deletion.events()];
  await second.next();
  await first.return();
  for await (const event of second) assert.ok(event);
  assert.equal((await deletion).machines.length, 1);
});

test('a catch or finally handler alone does not keep an operation running after a break', async (t) => {
  const driver = new PoolDriver(await start(t, 1));
  const toName = (error) => error.name;
  const nothing = () => undefined;
  for (const handle of [(it) => it.catch(toName), (it) => it.finally(nothing).catch(toName), (it) => it.catch(toName).finally(nothing)]) {
    const stopped = driver.apply(pools);
    const ended = handle(stopped);
    assert.ok(ended instanceof Promise);
    for await (const event of stopped) if (event) break;
    assert.equal(await ended, 'AbortError');

    const awaited = driver.apply(pools);
    const leave = async () => {
      for await (const event of awaited) if (event) break;
    };
    const wait = async () => await handle(awaited);
    const [result] = await Promise.all([wait(), leave()]);
    assert.equal(result.name, 'lab');
    await driver.delete('lab');
  }
});

test('shared lists are refused before they expand, unless they are small', async () => {
  let tags = ['x'];
  for (let level = 0; level < 9; level++) tags = Array(9).fill(tags);
  const withTags = (list) => ({ ...pools, pools: [{ ...pools.pools[0], machines: { tags: list } }] });
  assert.throws(() => new PoolsDocument(withTags(tags)).toYaml(), { code: 'INVALID_INPUT', message: /shared references/ });
  assert.ok(inspect(new PoolsDocument(withTags(tags))).length < 10_000);
  assert.throws(() => new PoolsDocument(withTags(Array(100_000).fill('x'.repeat(1_000_000)))).toYaml(), /shared references/);

  const shared = Array.from({ length: 30 }, (_, index) => `tag${index}`);
  const machines = Array.from({ length: 50_000 }, (_, index) => ({ system_id: `m${index}`, status: 'ready', tags: shared }));
  assert.ok(lifecycle.decide({ now_ms: 1, observed: { as_of_ms: 1, machines } }));
});

test('loops and hooks can call the same client and driver', async (t) => {
  const client = await start(t, 2);
  const names = ['afterDeploy', 'afterService', 'beforeRelease', 'beforeService', 'isReady', 'shutDown'];
  const called = new Set();
  const hook = (name) => async (machine) => {
    await driver.status('lab');
    if (name === 'shutDown') await client.machine(machine.name).powerOff();
    called.add(name);
    return true;
  };
  const driver = new PoolDriver(client, { intervalMs: 120_000, ...Object.fromEntries(names.map((name) => [name, hook(name)])) });
  const [node] = (await driver.apply(pools)).look.nodes;
  // MAAS cannot shut such a machine down, so the hook must.
  const powerParameters = { power_address: '10.250.9.9', power_user: 'root', power_pass: 'x' };
  await client.machine(node.uid).update({ powerType: 'redfish', powerParameters });
  for (const method of ['apply', 'service', 'delete']) {
    for await (const event of driver[method](pools)) assert.ok(event && (await client.zones.list()).length > 0);
  }
  assert.deepEqual([...called].sort(), names);

  for await (const change of client.machines.watch({ hostname: 'static-deployed' })) {
    assert.equal((await client.machine(change.system_id).waitDeployed()).hostname, 'static-deployed');
    break;
  }
});

test('failFast takes effect for one cluster', async (t) => {
  const simulator = await testbed.start({ virtualTime: true, healthy: true, environment: true });
  t.after(() => simulator.stop());
  await simulator.injectFault({ method: 'POST', path: '/v1/spectroclusters/maas', kind: 'trouble', trouble: 'failed_deployments' });
  const cluster = {
    name: 'lab',
    domain: 'lab.test',
    cloud_account: { name: 'maas-lab', gateway: 'maas-gateway' },
    cluster_profile: { name: 'maas-infra', version: '1.0.0' },
    control_plane: { size: 1, allow_workloads: true, machines: { resource_pool: 'default', min_cpu: 2, min_memory_mib: 4096 } },
  };
  const driver = Driver.fromEnv({ maasApiKey: simulator.maasApiKey, intervalMs: 600_000, timeoutMs: 3 * 3_600_000 });
  await assert.rejects(driver.apply(cluster, { failFast: true }), { code: 'FAILED_STATE' });
});

test('an empty list selects nothing', async (t) => {
  const driver = new PoolDriver(await start(t, 1));
  await driver.apply(pools);
  assert.equal((await driver.previewService(pools, { allowPowerCut: true })).machines.length, 1);
  for (const selection of [{ machines: [] }, { pools: [] }]) {
    const service = driver.service(pools, { allowPowerCut: true, ...selection });
    const codes = [];
    for await (const event of service) if (event.kind === 'warning') codes.push(event.problem.code);
    assert.deepEqual([codes, (await service).machines], [['W_NOTHING_SELECTED'], []]);
  }
  await assert.rejects(driver.adopt(pools, { machines: [] }), /no machines were selected/);
});

test('an empty list beside a filter adopts nothing', async (t) => {
  const client = await start(t, 1);
  const machine = await client.machines.allocate({ pool: 'default', zone: 'zone-a' });
  await client.machine(machine).deploy({ distroSeries: 'jammy', wait: true });
  await client.tags.create('storage');
  await client.machine(machine).addTag('storage');
  const driver = new PoolDriver(client);

  for (const filter of [{ tags: ['storage'] }, { zone: 'zone-a' }, { resourcePool: 'default' }]) {
    assert.match(String(await driver.previewAdopt(pools, filter)), new RegExp(machine.hostname));
    for (const method of ['previewAdopt', 'adopt']) {
      await assert.rejects(driver[method](pools, { machines: [], ...filter }), { code: 'INVALID_INPUT', message: /no machines were selected/ });
    }
  }
  assert.deepEqual(await driver.list(), {});
  assert.deepEqual((await driver.adopt(pools, { tags: ['storage'] })).machines, [machine.hostname]);
});

test('null is no selection', async (t) => {
  const driver = new PoolDriver(await start(t, 1));
  await driver.apply(pools);
  for (const [method, name, others] of [['adopt', 'machines', { zone: 'default' }], ['service', 'machines'], ['service', 'pools']]) {
    await assert.rejects(driver[method](pools, { [name]: null, ...others }), { code: 'INVALID_INPUT', message: /null/ });
  }
});

test('an unknown option fails before any request, even if it is undefined', async (t) => {
  const simulator = await testbed.start({ virtualTime: true, environment: true });
  t.after(() => simulator.stop());
  const [clusterDriver, poolDriver] = [Driver.fromEnv(), PoolDriver.fromEnv()];
  const { cluster, gateway, profile } = table.documents;
  const calls = [
    ...[cluster, gateway, profile, new DocumentSet([cluster])].flatMap((document) => [
      (options) => clusterDriver.apply(document, options),
      (options) => clusterDriver.delete(document, options),
    ]),
    (options) => clusterDriver.service('lab', {}, options),
    (options) => poolDriver.service(pools, {}, options),
    ...['apply', 'delete', 'destroy'].map((method) => (options) => poolDriver[method](pools, options)),
  ];

  for (const name of ['agreed', 'despite_blockers', 'approve_repave', 'wait_for_approval', 'ignore_blockers']) {
    const expected = { code: 'INVALID_INPUT', message: new RegExp(`unknown option \`${name}\``) };
    for (const call of calls) for (const value of [true, undefined]) await assert.rejects(call({ [name]: value }), expected);
  }
  for (const name of ['max_parallel', 'between_s', 'older_than_s', 'allow_power_cut']) {
    await assert.rejects(poolDriver.service(pools, { [name]: 1 }), /unknown option/);
  }
  await assert.rejects(clusterDriver.repair('lab', { maxParallel: 2 }), /unknown option `maxParallel`/);
  assert.deepEqual(await simulator.history(), []);
});

test('a timeout ends an operation and a wait on a silent server', async (t) => {
  const client = await start(t, 600_000, false);
  const options = { timeoutMs: 100, signal: AbortSignal.timeout(60_000) };
  await assert.rejects(new PoolDriver(client).apply(pools, options), { code: 'TIMEOUT' });
  await assert.rejects(client.machine('node01').waitDeployed(options), { code: 'TIMEOUT' });
});
