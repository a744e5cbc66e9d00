// The progress lines of an operation.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { maas, testbed } from 'palette-maas';
import { PoolDriver } from 'palette-maas/pools';

test('progress shows each state once, and a failing writer stops the operation', async (t) => {
  const simulator = await testbed.start({ virtualTime: true, healthy: true });
  t.after(() => simulator.stop());
  const driver = new PoolDriver(new maas.Client(simulator.maasUrl, simulator.maasApiKey, { clock: simulator.clock }));
  const document = { name: 'lab', pools: [{ name: 'web', size: 1, image: 'ubuntu/jammy' }] };
  const lines = [];
  await driver.apply(document).showProgress((line) => lines.push(line));
  assert.deepEqual(lines.slice(1).map((line) => line.split(': ').at(-1)), ['deploying', 'ready']);
  const watch = driver.reconcile(document).showProgress(() => { throw new Error('disk full'); });
  await assert.rejects(watch, { name: 'AbortError' });
});
