// Neither the developer's environment nor a copy of a document leads to another target.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { testbed } from 'palette-maas';
import { PoolDriver, PoolsDocument } from 'palette-maas/pools';

import { rarePolls } from './polling.mjs';

test('a simulated environment hides the login profile', async () => {
  process.env.PALETTE_MAAS_PROFILE = 'prod';
  const servers = await testbed.start({ environment: true });
  const during = process.env.PALETTE_MAAS_PROFILE;
  await servers.stop();
  assert.deepEqual([during, process.env.PALETTE_MAAS_PROFILE], [undefined, 'prod']);
  delete process.env.PALETTE_MAAS_PROFILE;
});

test('a copy of a document reads the same files', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'document-'));
  const servers = await testbed.start({ virtualTime: true, healthy: true, environment: true });
  t.after(() => servers.stop().then(() => rmSync(folder, { recursive: true })));
  writeFileSync(join(folder, 'pools.yaml'), 'name: lab\npools: [{name: web, size: 1, image: ubuntu/jammy, user_data: init.yaml}]\n');
  writeFileSync(join(folder, 'init.yaml'), '#cloud-config\npackages: [nginx]\n');

  const driver = PoolDriver.fromEnv(rarePolls);
  const document = await PoolsDocument.read(join(folder, 'pools.yaml'));
  await driver.apply(document);
  for (const copy of [{ ...document }, structuredClone(document), JSON.parse(JSON.stringify(document)), new PoolsDocument(document)]) {
    assert.deepEqual((await driver.preview(copy)).releases, []);
  }
  assert.doesNotMatch(document.toYaml(), /\$file/);
});
