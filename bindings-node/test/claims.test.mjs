// The manual's rules for API calls hold for every method of the MAAS and Palette clients.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { test } from 'node:test';

import { ANY, maas, palette, PaletteMaasError, Secret, testbed } from 'palette-maas';
import { PoolDriver } from 'palette-maas/pools';
import ts from 'typescript';

import { table, toSnakeCase } from './driver-methods.mjs';

const APIS = { maas, palette };
const UID = '0123456789abcdef01234567';
const API_KEY = 'consumer-key:token-key:token-secret';
/** The methods that configure a client, and the one that borrowing.test.mjs covers. */
const NOT_CALLS = ['close', 'project', 'tenant', 'withResponseLog', 'borrow'];
/** The values of arguments whose type allows more than the client accepts. */
const SAMPLES = { email: 'user@example.com', method: 'POST', path: 'package.json', expiry: '2030-01-31T12:00:00Z' };
const CREDENTIALS = { endpoint: 'http://maas.example/MAAS', api_key: API_KEY };
const PROFILES = { profiles: [{ uid: UID }] };
/** The calls that need an option which is optional in their type. */
const FURTHER_OPTIONS = {
  'maas.machines.applyEach': { status: 'Ready' },
  'palette.cloudAccount.update': CREDENTIALS,
  'palette.cloudAccounts.create': CREDENTIALS,
  'palette.cloudConfig.createNodePool': { size: 1 },
  'palette.cluster.addNodePool': { size: 1 },
  'palette.cluster.replaceProfiles': PROFILES,
  'palette.cluster.scan': { kube_bench: true },
  'palette.cluster.updateProfiles': PROFILES,
  'palette.clusterProfiles.validate': { packs: [{ name: 'lab' }] },
  'palette.clusters.downloadDefinition': PROFILES,
  'palette.gateway.createAccount': CREDENTIALS,
  'palette.gateway.updateAccount': { ...CREDENTIALS, preferred_subnets: [], share_with_projects: true },
  'palette.teams.updateResourceRoles': { filter_uids: [], project_uids: [], roles: [] },
  'palette.nodePool.update': { size: 1 },
};

const declarationsOf = (api) => createRequire(import.meta.url).resolve(`palette-maas/${api}`).replace(/\.js$/, '.d.ts');
const program = ts.createProgram(Object.keys(APIS).map(declarationsOf), { strict: true, lib: ['lib.esnext.d.ts'], types: [], module: ts.ModuleKind.Node16 });
const checker = program.getTypeChecker();
const typeOf = (symbol) => checker.getTypeOfSymbol(symbol).getNonNullableType();
const isResource = (type) => type.symbol?.name === 'Calls' || type.getBaseTypes()?.some(isResource);
const alternatives = (type) => (type.isUnion() ? type.types : [type]);

/** Returns a valid value. Text has the form of an ID, which needs no lookup. */
function sample(api, name, type) {
  const find = (flag) => alternatives(type).find((it) => it.flags & flag);
  if (find(ts.TypeFlags.StringLiteral)) return find(ts.TypeFlags.StringLiteral).value;
  if (find(ts.TypeFlags.Number)) return 3;
  if (find(ts.TypeFlags.BooleanLike)) return true;
  if (find(ts.TypeFlags.String)) return SAMPLES[name] ?? (api === 'maas' ? 'p77gwg' : UID);

  const [first] = alternatives(type);
  if (checker.isArrayType(first)) return [sample(api, name, checker.getTypeArguments(first)[0])];
  const required = first.getProperties().filter((it) => !(it.flags & ts.SymbolFlags.Optional));
  return Object.fromEntries(required.map((it) => [it.name, sample(api, it.name, typeOf(it))]));
}

/** Yields each method of a client, and of its collections and handles. */
function* walk(api, type, path = [api], findOwner = (client) => client) {
  for (const member of type.getProperties().filter(({ name }) => !name.startsWith('_') && !NOT_CALLS.includes(name))) {
    const signature = typeOf(member).getCallSignatures().at(-1);
    const result = signature?.getReturnType() ?? typeOf(member);
    const parameters = signature?.parameters.filter((it) => !['call', 'wait'].includes(it.name)) ?? [];
    const values = parameters.map((it) => (member.name === 'call' && it.name === 'path' ? '/v1/example' : sample(api, it.name, typeOf(it))));
    const name = [...path, member.name].join('.');

    if (isResource(result)) {
      // A handle's own resources, such as `machine(…).interfaces`, are also resources of the client.
      if (path.length === 1) yield* walk(api, result, [api, member.name], (client) => (signature ? client[member.name](...values) : client[member.name]));
    } else if (signature) {
      const hasOptions = ['options', 'filter'].includes(parameters.at(-1)?.name) || name in FURTHER_OPTIONS;
      const start = (client, options, ...last) => {
        const given = hasOptions ? values.with(-1, { ...values.at(-1), ...FURTHER_OPTIONS[name], ...options }) : values;
        return findOwner(client)[member.name](...given, ...last);
      };
      yield { api, name, start, hasOptions, parameters, result: result.symbol?.name };
    }
  }
}

const calls = Object.keys(APIS).flatMap((api) => {
  const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(declarationsOf(api))));
  return [...walk(api, checker.getDeclaredTypeOfSymbol(exported.find(({ name }) => name === 'Client')))];
});
// The server below always responds to a version request.
const sendingCalls = calls.filter(({ name }) => name !== 'maas.version');
assert.ok(sendingCalls.length > 750, `only ${sendingCalls.length} calls were found`);

/** Starts a server, and returns a function that makes a call and resolves to its result or its error. */
async function serve(t, respond) {
  const server = createServer((request, response) => {
    // Without a version number, the client allows the calls of every MAAS release.
    if (request.url.endsWith('/2.0/version/')) response.end('{"version": "", "subversion": "", "capabilities": []}');
    else if (request.url.endsWith('/nodes/?hostname=p77gwg')) response.end('[]');
    else request.resume().on('end', () => respond(response));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close().closeAllConnections());

  // The simulator's clock skips the delays of rate limits.
  const bed = await testbed.start({ virtualTime: true });
  t.after(() => bed.stop());
  const url = `http://127.0.0.1:${server.address().port}`;
  const settings = { apiKey: API_KEY, maxAttempts: 1, clock: bed.clock };
  const clients = { maas: new maas.Client({ url: `${url}/MAAS`, ...settings }), palette: new palette.Client({ url, ...settings }) };

  return (call, ...options) => {
    const pending = call.start(clients[call.api], ...options);
    return (['Pages', 'Endless'].includes(call.result) ? pending[Symbol.asyncIterator]().next() : pending).catch((error) => error);
  };
}

const deny = (response) => response.writeHead(403).end('denied');

test('every call of the Rust definitions has a method in camel case', () => {
  const defined = Object.keys(APIS).flatMap((api) => {
    const page = readFileSync(join(process.env.SOURCE, `docs/reference/${api}-calls.md`), 'utf8');
    return [...page.matchAll(/^\| `([a-z][^`]+)` \|/gm)].map(([, name]) => `${api}.${name.replace(/\(.*\)/, '')}`);
  });
  const names = new Set(calls.map(({ name }) => toSnakeCase(name)));
  assert.ok(defined.length > 650);
  assert.deepEqual(defined.filter((name) => !names.has(name)), ['maas.machines.borrow', 'palette.project', 'palette.tenant']);
  assert.deepEqual(calls.map(({ name }) => name).filter((name) => name.includes('_')), []);
});

test('every collection is the same object each time', () => {
  let count = 0;
  for (const [api, { Client }] of Object.entries(APIS)) {
    const client = new Client('http://server.example', API_KEY);
    for (const name of new Set(calls.filter((call) => call.api === api).map((call) => call.name.split('.')[1]))) {
      assert.equal(client[name], client[name], name);
      if (typeof client[name] === 'object') count += 1;
    }
  }
  assert.ok(count > 60);
});

test('every call rejects with a PaletteMaasError whose message has the hint', async (t) => {
  const run = await serve(t, deny);
  const wrong = [];
  for (const call of sendingCalls) {
    const outcome = await run(call, {});
    const isError = outcome instanceof PaletteMaasError && outcome.message.includes(outcome.hint ?? '');
    // An `Each` call has a code for each machine.
    const code = isError ? outcome.code : call.name.endsWith('Each') && outcome[0]?.code;
    if (code !== (call.name === 'maas.logIn' ? 'UNAUTHORIZED' : 'FORBIDDEN')) wrong.push(`${call.name}: ${outcome}`);
  }
  assert.deepEqual(wrong, []);
});

test('every call is cancelled by a signal in its options or in its last argument', async (t) => {
  let controller;
  const run = await serve(t, () => controller.abort(new RangeError('stopped')));
  const wrong = [];
  for (const call of sendingCalls) {
    for (const isInOptions of call.hasOptions ? [true, false] : [false]) {
      controller = new AbortController();
      const limits = { signal: controller.signal, timeoutMs: 60_000 };
      const error = await (isInOptions ? run(call, limits) : run(call, {}, limits));

      const { reason } = controller.signal;
      const describesChange = error instanceof RangeError && error.cause === reason && error.hint;
      if (!reason || (error !== reason && !describesChange)) wrong.push(`${call.name}: ${error}`);
    }
  }
  assert.deepEqual(wrong, []);
});

test('every filter rejects null and undefined', async (t) => {
  const run = await serve(t, deny);
  const wrong = [];
  let count = 0;
  for (const call of calls.filter(({ parameters }) => parameters.at(-1)?.name === 'filter')) {
    const names = new Set(alternatives(typeOf(call.parameters.at(-1))).flatMap((type) => type.getProperties()).map(({ name }) => name));
    for (const name of [...names].filter((it) => !['signal', 'timeoutMs', 'extra'].includes(it))) {
      for (const value of [null, undefined]) {
        if ((await run(call, { [name]: value })).code !== 'INVALID_INPUT') wrong.push(`${call.name}: ${name} is ${value}`);
      }
      count += 1;
    }
  }
  assert.ok(count > 450);
  assert.deepEqual(wrong, []);
});

test('every filter treats ANY as omitted', async (t) => {
  const requests = [];
  const run = await serve(t, (response) => {
    requests.push([response.req.url, response.req.headers['content-length']]);
    deny(response);
  });
  const filtered = calls.filter(({ parameters }) => parameters.at(-1)?.name === 'filter');
  assert.ok(filtered.length > 35);
  for (const call of filtered) {
    await run(call, {});
    const omitted = requests.splice(0);
    const names = alternatives(typeOf(call.parameters.at(-1))).flatMap((type) => type.getProperties()).map(({ name }) => toSnakeCase(name));
    const filters = names.filter((name) => !['signal', 'timeout_ms', 'extra'].includes(name));
    const error = await run(call, Object.fromEntries(filters.map((name) => [name, ANY])));
    assert.deepEqual([error.code, requests.splice(0)], ['FORBIDDEN', omitted], `${call.name}: ${error}`);
  }
});

test('an operation keeps its latest 10,000 events', async (t) => {
  const bed = await testbed.start({ virtualTime: true, healthy: true, environment: true });
  t.after(() => bed.stop());
  // A real operation takes too long to emit that many events, so more are inserted before its first event.
  const { prototype } = createRequire(declarationsOf('maas'))('./native.js').CallHandle;
  const { takeTold } = prototype;
  const inserted = Array.from({ length: 10_000 }, (_, index) => JSON.stringify({ event: [{ kind: 'step', index }, null] }));
  t.mock.method(prototype, 'takeTold', function () { return [...inserted.splice(0), ...takeTold.call(this)]; });

  const operation = PoolDriver.fromEnv().apply(table.documents.pools);
  await operation;
  const indexes = [];
  for await (const { index } of operation) indexes.push(index);
  const ownEvents = indexes.filter((index) => index === undefined).length;
  assert.ok(ownEvents > 3);
  assert.deepEqual([indexes.length, indexes[0]], [10_000, ownEvents]);
});

test('every wait counts its timeout and its delays in milliseconds', async (t) => {
  const run = await serve(t, (response) => response.writeHead(503).end('unavailable'));
  const waits = calls.filter(({ name }) => /\.wait\w*$/.test(name));
  assert.ok(waits.length > 15);
  const wrong = [];
  for (const call of waits) {
    const polls = [];
    await run(call, {}, { timeoutMs: 10_000, minDelayMs: 4000, maxDelayMs: 4000, onProgress: (it) => polls.push(it.elapsed_ms) });
    // The delays have jitter.
    if (!(polls[1] >= 2000 && polls[1] <= 6000 && Math.round(polls.at(-1) / 1000) === 10)) wrong.push(`${call.name}: ${polls}`);
  }
  assert.deepEqual(wrong, []);
});

/** Yields each object in a response. */
function* listObjects(value) {
  if (typeof value !== 'object' || value === null) return;
  if (!Array.isArray(value)) yield value;
  for (const inner of Object.values(value)) yield* listObjects(inner);
}

test('every response is a plain object whose accessors are not enumerable', async (t) => {
  const item = { id: 3, system_id: 'p77gwg', name: 'lab', uid: UID, metadata: { uid: UID, name: 'lab' } };
  let body;
  const run = await serve(t, (response) => response.setHeader('content-type', 'application/json').end(JSON.stringify(body)));
  const checked = new Set();
  let accessors = 0;
  // `call` returns a `Response`.
  for (const call of sendingCalls.filter(({ name, result }) => result !== 'Endless' && !/\.(wait\w*|call)$/.test(name))) {
    // A call that can decode neither body is skipped.
    for (body of [{ ...item, items: [item] }, [item]]) {
      const response = await run(call, {}, { timeoutMs: 60_000 });
      if (response instanceof PaletteMaasError) continue;

      for (const object of [...listObjects(response)].filter((it) => !(it instanceof Secret || it instanceof Uint8Array))) {
        const getters = Object.values(Object.getOwnPropertyDescriptors(object)).filter((it) => it.get);
        assert.equal(Object.getPrototypeOf(object), Object.prototype, call.name);
        assert.ok(getters.every((it) => !it.enumerable), call.name);
        accessors += getters.length;
        checked.add(call);
      }
      break;
    }
  }
  assert.ok(checked.size > 350 && accessors > 300, `${checked.size} calls, ${accessors} accessors`);
});
