// Maintenance windows.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { maas, testbed } from 'palette-maas';
import { PoolDriver } from 'palette-maas/pools';

test('disruptions wait for the window unless it is ignored', async (t) => {
  const simulator = await testbed.start({ virtualTime: true, healthy: true, startTime: new Date('2026-03-02T10:00Z') });
  t.after(() => simulator.stop());
  const driver = new PoolDriver(new maas.Client(simulator.maasUrl, simulator.maasApiKey, { clock: simulator.clock }));
  const document = (size) => ({
    name: 'lab',
    maintenance_windows: [{ days: ['Sunday'], start: '22:00', duration_s: 600, time_zone: 'Europe/Berlin' }],
    pools: [{ name: 'web', size, image: 'ubuntu/jammy' }],
  });
  await driver.apply(document(2));
  assert.match(String(await driver.preview(document(1))), /needs 1 window; ends Sun 8 Mar/);
  await assert.rejects(driver.apply(document(1)), { code: 'E_OUTSIDE_WINDOW' });
  assert.equal((await driver.status(document(1))).next_window_ms, Date.parse('2026-03-08T21:00Z'));
  await driver.apply(document(1), { ignoreWindows: true });
  assert.equal((await driver.status(document(1))).nodes.length, 1);
});
