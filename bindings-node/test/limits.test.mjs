// Oversized and endless input fails with an error that names the limit.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';

import { maas, palette, testbed } from 'palette-maas';
import { ClusterDocument } from 'palette-maas/driver';

/** Serves the text of `respond()` with gzip on loopback until the test ends, and returns the URL. */
async function serve(context, respond) {
  const server = createServer((_, response) => response.setHeader('content-encoding', 'gzip').end(gzipSync(respond())));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  context.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}`;
}

test('a list with too many elements fails', async (context) => {
  const url = await serve(context, () => `[${'{"id":1},'.repeat(200_000)}{"id":1}]`);
  await assert.rejects(new maas.Client(`${url}/MAAS`, 'a:b:c').zones.list(), { code: 'TOO_LARGE', message: /200000 elements/ });
});

test('endless empty pages fail', async (context) => {
  let page = 0;
  const url = await serve(context, () => JSON.stringify({ items: [], listmeta: { continue: `${++page}` } }));
  const client = new palette.Client(url, 'k'.repeat(20));
  await assert.rejects(async () => await client.cluster('a'.repeat(24)).events(), { code: 'TOO_LARGE', message: /100 empty pages/ });
  assert.equal(page, 100);
});

test('an endless document fails', { skip: process.platform === 'win32' }, async () => {
  await assert.rejects(ClusterDocument.read('/dev/zero'), { code: 'INVALID_INPUT', message: /limit of 32 MiB/ });
});

test('a client accepts the secret that logIn returns', async (context) => {
  const servers = await testbed.start();
  context.after(() => servers.stop());
  const key = await new maas.Client({ url: servers.maasUrl }).logIn('admin', 'admin');
  assert.equal((await new maas.Client(servers.maasUrl, key).whoami()).username, 'admin');
});
