// Gateway documents in `preview` and `apply`.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { inspect } from 'node:util';

import { maas, palette, testbed } from 'palette-maas';
import { Driver } from 'palette-maas/driver';

import { rarePolls } from './polling.mjs';

test('apply installs and grows a gateway', async (t) => {
  const bed = await testbed.start({ virtualTime: true, healthy: true });
  const folder = mkdtempSync(join(tmpdir(), 'gateway-'));
  t.after(() => bed.stop());
  t.after(() => rmSync(folder, { recursive: true }));
  const driver = new Driver(
    new maas.Client(bed.maasUrl, bed.maasApiKey, { clock: bed.clock }),
    new palette.Client(bed.paletteUrl, bed.paletteApiKey, { clock: bed.clock }),
    { maasApiKey: bed.maasApiKey, ...rarePolls },
  );
  const machines = { resource_pool: 'default', min_cpu: 4, min_memory_mib: 8192, min_disk_gb: 65 };
  const gateway = { name: 'pcg', size: 1, domain: 'maas', machines };
  assert.equal((await driver.preview(gateway)).is_new, true);
  assert.match(inspect(await driver.apply(gateway, { manifest: join(folder, 'manifest.yaml') })), /gateway pcg is running/);
  gateway.size = 3;
  assert.deepEqual((await driver.apply(gateway)).changes[0].fields, ['size 1 → 3']);
});
