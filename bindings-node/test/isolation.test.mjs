// While a simulator has replaced the environment, nothing that was built from the replaced variables can write.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { maas, palette, testbed } from 'palette-maas';
import { PoolDriver } from 'palette-maas/pools';

import { createDrivers, listCalls, table, toSnakeCase } from './driver-methods.mjs';

// The servers of the developer's shell. Under the name `localhost`, the package does not recognize its simulator.
const production = await testbed.start({ healthy: true, speed: 5000 });
after(() => production.stop());
Object.assign(process.env, {
  MAAS_URL: production.maasUrl.replace('127.0.0.1', 'localhost'),
  MAAS_API_KEY: production.maasApiKey,
  PALETTE_URL: production.paletteUrl.replace('127.0.0.1', 'localhost'),
  PALETTE_API_KEY: production.paletteApiKey,
});

const clearHistory = () => fetch(new URL('/_testbed/history', production.paletteUrl), { method: 'DELETE' });

async function simulate(context) {
  const servers = await testbed.start({ environment: true, healthy: true, virtualTime: true });
  context.after(() => servers.stop());
  return servers;
}

// Writes come first, because a request of a failed read can arrive after the history has been cleared.
const drivers = Object.entries(createDrivers(production));
for (const isWrite of [true, false]) {
  for (const [backEnd, driver] of drivers) {
    test(`every ${isWrite ? 'write' : 'read'} of the ${backEnd} driver is ${isWrite ? 'refused' : 'allowed'}`, async (context) => {
      await simulate(context);
      const calls = [...listCalls(backEnd, driver)].filter(([method]) => new RegExp(table.reads).test(toSnakeCase(method)) !== isWrite);
      assert.notEqual(calls.length, 0);

      for (const [method, call] of calls) {
        await clearHistory();
        const message = await call().then(() => '', (error) => error.message);
        assert.equal(/refusing to write.*fromEnv/s.test(message), isWrite, `${method}: ${message}`);
        if (isWrite) assert.deepEqual(await production.history(), [], method);
      }
      assert.deepEqual(await production.leftovers(), []);
    });
  }
}

test('clients, their collections and their handles follow the simulator', async (context) => {
  const regions = [maas.Client.fromEnv(), new maas.Client()].map((client) => [client.machines, client.machine('static-deployed')]);
  const tenants = [palette.Client.fromEnv(), new palette.Client(), palette.Client.fromEnv().tenant()];
  await clearHistory();
  await simulate(context);

  for (const [machines, machine] of regions) await Promise.all([machines.allocate(), machine.update({ description: 'test' })]);
  for (const [index, client] of tenants.entries()) await client.projects.create({ name: `project-${index}` });
  assert.deepEqual(await production.history(), []);
});

test('running operations, explicit URLs and other simulators are unaffected', async (context) => {
  const explicit = new PoolDriver(new maas.Client(process.env.MAAS_URL, process.env.MAAS_API_KEY), { intervalMs: 50 });
  const operation = PoolDriver.fromEnv({ intervalMs: 50 }).apply(table.documents.pools);
  await simulate(context);
  const outer = PoolDriver.fromEnv();
  await simulate(context);

  await operation;
  await explicit.delete('lab');
  await outer.apply(table.documents.pools);
  assert.deepEqual([await explicit.list(), await outer.list()].map(Object.keys), [[], ['lab']]);
});
