// The simulator acts as the MAAS version that a test selects.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { maas, testbed } from 'palette-maas';

test('the simulator reports the selected version', async (t) => {
  const bed = await testbed.start({ maasVersion: '3.4', environment: true });
  t.after(() => bed.stop());
  assert.equal((await maas.Client.fromEnv().version()).version, '3.4.10');
});

test('an unknown version lists the choices', async () => {
  await assert.rejects(testbed.start({ maasVersion: '3.1' }), /choose 2\.9, 3\.2/);
});
