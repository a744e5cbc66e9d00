// `process.env` decides, wherever a program runs: in worker threads and in test runners it is a copy that the process does not know.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, afterEach, before, beforeEach, describe, test } from 'node:test';
import { Worker } from 'node:worker_threads';

import { maas, palette, testbed } from 'palette-maas';

/** What this program answers in a worker thread with these variables; what it throws is answered as text. */
async function inWorker(env, program) {
  const text = `
    const { parentPort } = require('node:worker_threads');
    const { maas, palette, driver, ...sdk } = require('palette-maas');
    (async () => { ${program} })().then((answer) => parentPort.postMessage(answer), (error) => parentPort.postMessage(String(error)));`;
  const worker = new Worker(text, { eval: true, env });
  try {
    return (await once(worker, 'message'))[0];
  } finally {
    await worker.terminate();
  }
}

/** An HTTP server that answers everything alike, and the requests that came. */
async function listening(status, body) {
  const seen = [];
  const server = createServer((request, response) => {
    seen.push(request);
    request.resume();
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const close = () => new Promise((resolve) => { server.closeAllConnections(); server.close(resolve); });
  return { seen, url: `http://127.0.0.1:${server.address().port}`, close };
}

const names = ['MAAS_URL', 'MAAS_API_KEY', 'PALETTE_URL', 'PALETTE_API_KEY', 'PALETTE_PROJECT', 'PALETTE_MAAS_SIMULATED_CLOCK', 'SSL_CERT_FILE'];
const shell = { ...process.env };
const variables = () => names.map((name) => process.env[name]);
const variablesOf = ({ maasUrl, maasApiKey, paletteUrl, paletteApiKey }) => ({ MAAS_URL: maasUrl, MAAS_API_KEY: maasApiKey, PALETTE_URL: paletteUrl, PALETTE_API_KEY: paletteApiKey });

describe('beside a region that the shell names', () => {
  let production, folder;
  before(async () => {
    production = await testbed.start({ virtualTime: true });
  });
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'environment-'));
    Object.assign(process.env, variablesOf(production));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
    for (const name of names) delete process.env[name];
    Object.assign(process.env, shell);
  });
  after(() => production.stop());

  test('a worker thread reaches the servers that its own variables name', async () => {
    const staging = await testbed.start();
    const answer = await inWorker({ ...process.env, ...variablesOf(staging), PALETTE_PROJECT: 'Default' }, `
      await new maas.Client().tags.create('made-by-a-worker');
      const before = new palette.Client();
      process.env.MAAS_URL = 'http://127.0.0.1:9/MAAS';
      return [(await before.clusters.list()).length, new maas.Client().baseUrl];`);
    assert.deepEqual(answer, [0, 'http://127.0.0.1:9/MAAS/api/2.0/']);
    assert.deepEqual((await staging.leftovers()).map(({ name }) => name), ['made-by-a-worker']);
    assert.deepEqual(await production.leftovers(), []);
    assert.match(await inWorker({ PATH: process.env.PATH }, 'new maas.Client();'), /MAAS_URL and MAAS_API_KEY are not set/);
    await staging.stop();
  });

  test('a program that replaces `process.env` is understood', () => {
    const { env } = process;
    try {
      process.env = { ...env, MAAS_URL: 'http://127.0.0.1:9/MAAS' };
      assert.equal(new maas.Client().baseUrl, 'http://127.0.0.1:9/MAAS/api/2.0/');
    } finally {
      process.env = env;
    }
    assert.ok(new maas.Client().baseUrl.startsWith(production.maasUrl));
  });

  test('proxies are those of the worker thread', async () => {
    const proxy = await listening(200, []);
    const through = (env) => inWorker(env, `
      const client = new maas.Client('http://maas.invalid/MAAS', 'a:b:c', { maxAttempts: 1 });
      return client.zones.list().then((zones) => zones.length, (error) => error.code);`);
    for (const name of ['HTTP_PROXY', 'http_proxy', 'ALL_PROXY', 'all_proxy']) assert.equal(await through({ [name]: proxy.url }), 0, name);
    assert.equal(await through({ HTTP_PROXY: proxy.url.replace('//', '//me:sesame@') }), 0);
    assert.equal(proxy.seen.at(-1).headers['proxy-authorization'], `Basic ${btoa('me:sesame')}`);
    const asked = proxy.seen.length;
    for (const name of ['NO_PROXY', 'no_proxy']) assert.equal(await through({ HTTP_PROXY: proxy.url, [name]: 'maas.invalid' }), 'CONNECT');
    process.env.HTTP_PROXY = proxy.url;
    assert.equal(await through({}), 'CONNECT');
    delete process.env.HTTP_PROXY;
    assert.equal(proxy.seen.length, asked);
    await proxy.close();
  });

  test('authorities are those of the worker thread', async () => {
    const servers = await testbed.start({ tls: true });
    writeFileSync(join(folder, 'ca.pem'), servers.caPem);
    const ask = (env) => inWorker({ ...variablesOf(servers), ...env }, 'return new maas.Client({ maxAttempts: 1 }).zones.list().then((zones) => zones.length, (error) => error.code);');
    for (const [env, answer] of [
      [{ SSL_CERT_FILE: join(folder, 'ca.pem') }, 3],
      [{ SSL_CERT_DIR: `/nowhere:${folder}` }, 3],
      [{ NODE_EXTRA_CA_CERTS: join(folder, 'ca.pem') }, 3],
      [{}, 'TLS'],
    ]) {
      assert.equal(await ask(env), answer, JSON.stringify(env));
    }
    // What the process trusts is not what the worker thread trusts.
    process.env.SSL_CERT_FILE = join(folder, 'ca.pem');
    assert.equal(await ask({}), 'TLS');
    await servers.stop();
  });

  test('a kubeconfig, and the program in it, are those of the worker thread', { skip: process.platform === 'win32' }, async () => {
    const cluster = await listening(401, { kind: 'Status', message: 'who?' });
    const kubeconfig = {
      'current-context': 'lab',
      contexts: [{ name: 'lab', context: { cluster: 'lab', user: 'operator' } }],
      clusters: [{ name: 'lab', cluster: { server: cluster.url } }],
      users: [{ name: 'operator', user: { exec: { apiVersion: 'client.authentication.k8s.io/v1', command: 'login-of-the-worker' } } }],
    };
    mkdirSync(join(folder, '.kube'));
    writeFileSync(join(folder, '.kube/config'), JSON.stringify(kubeconfig));
    const answer = `{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "'"$ACCOUNT"'"}}`;
    writeFileSync(join(folder, 'login-of-the-worker'), `#!/bin/sh\necho '${answer}'\n`, { mode: 0o755 });
    process.env.ACCOUNT = 'production';
    const env = { ...process.env, ACCOUNT: 'staging', PATH: `${folder}:${process.env.PATH}` };
    delete process.env.ACCOUNT;
    for (const place of [{ KUBECONFIG: join(folder, '.kube/config') }, { HOME: folder }]) {
      cluster.seen.length = 0;
      const said = await inWorker({ ...env, ...place }, 'return driver.Driver.clusterApi({ maas: new maas.Client() }).status("lab");');
      assert.equal(cluster.seen[0]?.headers.authorization, 'Bearer staging', said);
    }
    await cluster.close();
  });

  test('a variable that a document names is that of the worker thread', async () => {
    const document = {
      schema_version: 1, name: 'gateway', domain: 'maas', size: 1, machines: { resource_pool: 'default', min_cpu: 2, min_memory_mib: 4096 }, maas: { url: production.maasUrl, api_key: { env: 'GATEWAY_KEY' } },
    };
    const ask = (env) => inWorker({ ...process.env, ...env }, `
      const gateways = new driver.Driver(new maas.Client(), new palette.Client());
      return JSON.stringify(await gateways.check(${JSON.stringify(document)}));`);
    assert.match(await ask({}), /environment variable GATEWAY_KEY".*the variable is not set/);
    const found = await ask({ GATEWAY_KEY: production.maasApiKey });
    assert.match(found, /^\{.*checks/);
    assert.doesNotMatch(found, /GATEWAY_KEY/);
  });

  test('of several simulated regions the latest that still runs counts, and then the variables are as before', async () => {
    const outside = variables();
    // As a module makes it when it is loaded.
    const early = new maas.Client();
    const reached = async () => {
      const servers = [production, first, second, third];
      const name = (url) => servers.findIndex(({ maasUrl }) => url.startsWith(maasUrl));
      await early.zones.list();
      return [early.baseUrl, new maas.Client().baseUrl, process.env.MAAS_URL].map(name);
    };
    const first = await testbed.start({ environment: true });
    const second = await testbed.start({ environment: true, tls: true });
    const third = await testbed.start({ environment: true });
    assert.deepEqual(await reached(), [3, 3, 3]);
    await first.stop();
    assert.deepEqual(await reached(), [3, 3, 3]);
    await third.stop();
    assert.deepEqual(await reached(), [2, 2, 2]);
    assert.equal((await new palette.Client().clusters.list()).length, 0);
    await second.stop();
    assert.deepEqual(variables(), outside);
    assert.ok(new maas.Client().baseUrl.startsWith(production.maasUrl));
    await assert.rejects(early.zones.list({ timeoutMs: 1000 }), { code: 'CONNECT' }, 'a client that has reached simulated servers never reaches others');
  });
});
