import { maas } from 'palette-maas';
import { start, useTestbed } from 'palette-maas/testbed';
import { afterAll, beforeAll, expect, test } from 'vitest';

const bed = useTestbed({ afterAll, beforeAll }, { virtualTime: true });

test('a program that knows nothing of simulations', async () => {
  const client = new maas.Client();
  const machine = await client.machines.allocate();
  await client.machine(machine).deploy();
  expect((await client.machine(machine).waitDeployed()).status).toBe('Deployed');
  await client.machines.releaseMany([machine]);
  await client.machine(machine).waitReleased();
  expect(await bed().leftovers()).toEqual([]);
});

test('variables that a test sets name the servers', async () => {
  const other = await start();
  Object.assign(process.env, { MAAS_URL: other.maasUrl, MAAS_API_KEY: other.maasApiKey });
  await new maas.Client().tags.create('here');
  expect((await other.leftovers()).map(({ name }) => name)).toEqual(['here']);
  expect(await bed().leftovers()).toEqual([]);
  await other.stop();
});
