// Programs whose modules make their clients before a test starts its testbed.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { after, before, test } from 'node:test';

import { maas } from 'palette-maas';
import { useTestbed } from 'palette-maas/testbed';

import { changes, ready } from './inventory.mjs';

useTestbed({ before, after });

test('a client that was made before reaches the testbed', async () => {
  assert.equal((await ready()).length, 26);
});

test('an async function can return a watch', async () => {
  for await (const change of await changes({ pool: 'default' })) {
    assert.equal(change.kind, 'present');
    break;
  }
});

test('a refused connection has the code that Node gives it', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await new Promise((closed) => server.close(closed));
  const client = new maas.Client({ url: `http://127.0.0.1:${port}/MAAS`, apiKey: 'a:b:c', maxAttempts: 1 });
  await assert.rejects(client.machines.list(), (error) => error.code === 'CONNECT' && error.cause.code === 'ECONNREFUSED');
});
