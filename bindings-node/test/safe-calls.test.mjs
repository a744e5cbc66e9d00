// The forms that only Node.js has, for calls that need a filter or no name.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';

import { ANY, maas, testbed } from 'palette-maas';

const script = (name) => `#!/bin/sh\n# --- Start MAAS 1.0 script metadata ---\n# name: ${name}\n# --- End MAAS 1.0 script metadata ---\n`;

describe('safe calls', () => {
  let bed, client;
  before(async () => {
    bed = await testbed.start({ virtualTime: true, healthy: true });
    client = new maas.Client({ url: bed.maasUrl, apiKey: bed.maasApiKey, clock: bed.clock });
  });
  after(() => bed.stop());

  test('applyEach needs a filter or ANY', async () => {
    const description = { description: 'checked' };
    await assert.rejects(client.machines.applyEach(description), /no filter/);
    const applied = await client.machines.applyEach(description, { pool: ANY });
    assert.equal(applied.length, (await client.machines.list()).length);
  });

  test('a script can name itself', async () => {
    assert.equal((await client.scripts.create({ script: script('60-fans') })).name, '60-fans');
    assert.equal((await client.scripts.create(undefined, script('61-disks'))).name, '61-disks');
    assert.equal((await client.scripts.create({ name: 'plain', script: '#!/bin/sh\n' })).name, 'plain');
  });
});
