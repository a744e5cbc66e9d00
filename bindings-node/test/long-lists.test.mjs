// The native module hands over a long list in chunks of 1 MiB, the last chunk first.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { maas, testbed } from 'palette-maas';

test('a list of several chunks keeps the order of the response', async (t) => {
  const bed = await testbed.start({ machines: 500 });
  t.after(() => bed.stop());
  const client = new maas.Client(bed.maasUrl, bed.maasApiKey);
  const machines = await client.machines.list();
  const response = await client.call('GET', 'machines/');
  const systemIds = (list) => list.map(({ system_id }) => system_id);
  assert.ok(JSON.stringify(machines).length > 3 * 2 ** 20);
  assert.deepEqual(systemIds(machines), systemIds(await response.json()));
});
