// The simulator's strict rules for Palette.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { testbed } from 'palette-maas';

for (const strict of [false, true]) {
  test(`the option strict: ${strict} selects the rules`, async (t) => {
    const servers = await testbed.start({ strict });
    t.after(() => servers.stop());
    const settings = await (await fetch(`${servers.paletteUrl}/_testbed/palette`)).json();
    assert.equal(settings.rules.rejects_empty_pools, strict);
  });
}
