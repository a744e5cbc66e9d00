// Options, conditions, documents and lists: what is no plain data is read or refused, and never left out.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { runInNewContext } from 'node:vm';

import { ANY, clusterApi, lifecycle, maas, palette, Secret, testbed } from 'palette-maas';
import { Driver } from 'palette-maas/driver';
import { PoolDriver } from 'palette-maas/pools';

const pools = (changes = {}) => ({ schema_version: 1, name: 'lab', pools: [{ name: 'a', size: 1, image: 'ubuntu/jammy' }], ...changes });

/** The same fields in a form that JSON text has no words for. */
const unreadable = {
  'a promise': async (fields) => fields,
  'a Map': (fields) => new Map(Object.entries(fields)),
  'headers': (fields) => new Headers(Object.keys(fields).map((name) => [name, 'x'])),
  'an object with private fields': (fields) => new (class Options { #fields = fields; read() { return this.#fields; } })(),
  'a proxy that lists no fields': (fields) => new Proxy({}, { get: (_, name) => fields[name] }),
  'a function': (fields) => () => fields,
};

/** The same fields in a form that can be read. */
const readable = {
  'an object without a prototype': (fields) => Object.assign(Object.create(null), fields),
  'a frozen object': (fields) => Object.freeze({ ...fields }),
  'an object that inherits': (fields) => Object.create(fields),
  'an object with accessors': (fields) => Object.defineProperties({}, Object.fromEntries(Object.keys(fields).map((name) => [name, { get: () => fields[name], enumerable: true }]))),
  'an object with hidden accessors': (fields) => Object.defineProperties({}, Object.fromEntries(Object.keys(fields).map((name) => [name, { get: () => fields[name] }]))),
  'an instance of a class with accessors': (fields) => {
    class Options { toString() { return 'mine'; } }
    for (const name of Object.keys(fields)) Object.defineProperty(Options.prototype, name, { get: () => fields[name], configurable: true });
    return new (class extends Options {})();
  },
  'a proxy of an object': (fields) => new Proxy({ ...fields }, {}),
  'an object that says its JSON': (fields) => ({ toJSON: () => fields }),
  'a secret': (fields) => new Secret(fields),
  'an object of another realm': (fields) => runInNewContext('({ ...fields })', { fields }),
};

describe('on simulated servers', () => {
  let servers, client, clusters, free;
  before(async () => {
    servers = await testbed.start({ virtualTime: true, healthy: true, environment: true });
    [client, clusters] = [new maas.Client(), new palette.Client()];
    free = await client.machines.find('node01');
  });
  after(() => servers.stop());

  async function cleanUpAfterTimeout(error) {
    if (error.code !== 'TIMEOUT') throw error;
    await new PoolDriver(client).delete('late');
    return error.code;
  }

  /** Each place where a caller gives an object, with fields that are right there. */
  const places = {
    conditions: [{ hostname: 'node01' }, (given) => client.machines.list(given)],
    'conditions of a change': [{ hostname: 'node01' }, (given) => client.machines.applyEach({ tags: ['retired'] }, given)],
    'a description': [{ tags: ['retired'] }, (given) => client.machines.planEach(given, { hostname: 'node01' })],
    'conditions within options': [{ hostname: 'node01' }, (given) => client.machines.checkDeployment({ machines: given })],
    'conditions of a disk': [{ label: 'root', size_gb: 1 }, (given) => client.machines.list({ hostname: 'node01', storage_constraints: [given] })],
    'options of a call': [{ timeoutMs: 60_000 }, (given) => client.zones.list(given)],
    'options of a wait': [{ timeoutMs: 0 }, (given) => client.machine(free).waitReady(given)],
    'an object for its key': [{ system_id: 'x' }, async (given) => client.machine(given)],
    'a query': [{ op: 'is_registered', mac_address: '00:00:00:00:00:00' }, (given) => client.call('GET', 'machines/', { query: given }).then((answer) => answer.json())],
    'the settings of a client': [{ timeoutMs: 60_000 }, async (given) => new maas.Client(given)],
    'the server of a client': [{ url: 'http://127.0.0.1:9/MAAS', apiKey: 'a:b:c' }, async (given) => new maas.Client(given)],
    'conditions of a list with pages': [{ name: 'x' }, (given) => clusters.clusters.list(given)],
    'options of a driver': [{ intervalMs: 1000 }, async (given) => new Driver(client, clusters, given)],
    'options of a driver of pools': [{ intervalMs: 1000 }, async (given) => new PoolDriver(client, given)],
    'a document': [pools(), (given) => new PoolDriver(client).check(given)],
    'a part of a document': [pools().pools[0], (given) => new PoolDriver(client).check(pools({ pools: [given] }))],
    'what is serviced': [{ pools: ['a'] }, (given) => new PoolDriver(client).previewService(pools(), given)],
    'limits of an operation': [{ timeoutMs: 1 }, (given) => new PoolDriver(client).apply(pools({ name: 'late' }), given).catch(cleanUpAfterTimeout)],
    'options of manifests': [{ namespace: 'x' }, async (given) => clusterApi.manifests({}, given)],
    'a request to the engine': [{ now_ms: 0 }, async (given) => lifecycle.decide(given)],
    'options of a testbed': [{ speed: 5 }, async (given) => (await testbed.start(given)).stop()],
    'a fault': [{ method: 'GET', path: '/nowhere', kind: 'refuse' }, (given) => servers.injectFault(given).then(() => servers.clearFaults())],
  };

  for (const [place, [fields, give]] of Object.entries(places)) {
    test(`${place}: what cannot be read is refused before anything is sent`, async () => {
      const sent = (await servers.history()).length;
      for (const [form, make] of Object.entries(unreadable)) {
        await assert.rejects(give(make(fields)), { code: 'INVALID_INPUT' }, form);
      }
      assert.equal((await servers.history()).length, sent);
    });

    test(`${place}: what can be read means the same in each form`, async () => {
      const outcome = (given) => give(given).then((value) => JSON.stringify(value ?? null), (error) => error.message);
      // The first time may change something.
      await outcome(fields);
      const expected = await outcome(fields);
      for (const [form, make] of Object.entries(readable)) assert.equal(await outcome(make(fields)), expected, form);
    });
  }

  test('a forgotten `await` is named, with its place', async () => {
    const later = Promise.resolve('node01');
    await assert.rejects(client.machines.list({ hostname: [later] }), { message: /`hostname\[0\]` is a promise, which cannot be converted to JSON\n  hint: add the missing `await`/ });
    await assert.rejects(client.machines.list({}, Promise.resolve({})), { message: /a promise.*\n  hint: .*`await`/ });
  });

  test('a value that would be left out or changed is refused, in objects and in lists', async () => {
    for (const [value, said] of [
      [NaN, 'NaN'], [-Infinity, '-Infinity'], [1n, 'a BigInt'], [Symbol('x'), 'a symbol'], [() => 'x', 'a function'], [/x/, 'a RegExp'], [new Error('x'), 'an Error'],
      [new Set(['x']), 'a Set'], [new Date(NaN), 'a Date without a value'], [new Float32Array(1), 'a Float32Array'], [new ArrayBuffer(1), 'an ArrayBuffer'], [new Blob(['x']), 'a Blob'],
      [new AbortController().signal, 'an AbortSignal'],
    ]) {
      await assert.rejects(client.machines.list({ hostname: value }), { code: 'INVALID_INPUT', message: new RegExp(`\`hostname\` is ${said}`) });
      await assert.rejects(client.machines.list({ hostname: ['node01', value] }), { code: 'INVALID_INPUT', message: new RegExp(`\`hostname\\[1\\]\` is ${said}`) });
    }
    for (const list of [[undefined], [ANY], [, 'node01'], ['node01', process.env.SECOND_NODE]]) {
      await assert.rejects(client.machines.list({ hostname: list }), { code: 'INVALID_INPUT', message: /`hostname\[[01]\]` is / });
    }
  });

  test('an argument that is left out is not an empty one', async () => {
    const cluster = clusters.cluster('c');
    for (const call of [() => cluster.setTags(process.env.TAGS_THAT_ARE_NOT_SET), () => cluster.setPaused(), () => client.machines.releaseMany()]) {
      await assert.rejects(call(), { code: 'INVALID_INPUT', message: / is missing/ });
    }
  });

  test('what has words of its own is sent with them', async () => {
    const body = { time: new Date(0), link: new URL('http://h/x'), text: new String('x'), secret: new Secret('y'), left: undefined, none: null };
    assert.deepEqual(await sentOf(body), { time: '1970-01-01T00:00:00.000Z', link: 'http://h/x', text: 'x', secret: 'y', none: null });
  });

  test('a secret of another copy of the package is sent, not its stars', async (context) => {
    const original = dirname(createRequire(import.meta.url).resolve('palette-maas/package.json'));
    const copy = mkdtempSync(join(import.meta.dirname, 'copy-'));
    context.after(() => rmSync(copy, { recursive: true }));
    for (const name of ['palette-maas', '@palette-maas']) cpSync(join(dirname(original), name), join(copy, 'node_modules', name), { recursive: true });
    const other = createRequire(join(copy, 'x.js'))('palette-maas');
    assert.notEqual(other.Secret, Secret);
    assert.deepEqual(await sentOf({ secret: new other.Secret('calvin') }), { secret: 'calvin' });
  });

  /** What a server gets of this body. */
  async function sentOf(body) {
    await assert.rejects(clusters.call('POST', '/v1/nowhere', { body }), { code: 'NOT_FOUND' });
    return JSON.parse((await servers.history()).at(-1).body);
  }
});
