// Runs the cases that Rust, Python and Node share: see tests/cases/README.md.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { test } from 'node:test';
import { inspect } from 'node:util';

import { lifecycle, maas, ResponseLog } from 'palette-maas';

// The script that runs the tests in a fresh folder says where the cases are.
const tests = join(process.env.SOURCE ?? join(import.meta.dirname, '../..'), 'tests');
const SECRETS = ['token-secret', 'token-key:token-secret'];

const KEYS = {
  case: ['name', 'call', 'client', 'args', 'server', 'expect', 'only'],
  client: ['url', 'api_key', 'max_attempts'],
  exchange: ['expect', 'reply', 'times'],
  request: ['method', 'path', 'query', 'form'],
  reply: ['recording', 'status', 'headers', 'body', 'close', 'cut'],
  expect: ['value', 'null', 'contains', 'length', 'response', 'error'],
  error: ['code', 'status', 'operation', 'attempts', 'server_code', 'retryable', 'retry_after_ms', 'fields', 'details', 'message_contains'],
};

/** What no runner knows must not stand in a case: it would not be checked. */
function checkKeys(one) {
  const check = (kind, value = {}) => {
    for (const key of Object.keys(value)) assert.ok(KEYS[kind].includes(key), `${kind} has ${key}`);
  };
  check('case', one);
  check('client', one.client);
  for (const exchange of one.server === 'refused' ? [] : (one.server ?? [])) {
    check('exchange', exchange);
    check('request', exchange.expect);
    check('reply', exchange.reply);
  }
  check('expect', one.expect);
  check('error', one.expect.error);
}

test('an unknown key is refused wherever it stands', () => {
  const make = () => ({
    name: 'n', call: 'c', client: {}, expect: { error: { code: 'X' } },
    server: [{ expect: { method: 'GET', path: '/' }, reply: { status: 200 } }],
  });
  checkKeys(make());
  const places = [(one) => one, (one) => one.client, (one) => one.server[0], (one) => one.server[0].expect,
    (one) => one.server[0].reply, (one) => one.expect, (one) => one.expect.error];
  for (const place of places) {
    const wrong = make();
    place(wrong).nul = true;
    assert.throws(() => checkKeys(wrong), /nul/);
  }
});

const camel = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());

/** The names of a method's parameters, as its source has them. */
const parameters = (method) => /\(([^)]*)\)/.exec(String(method))[1].split(',').map((one) => one.split('=')[0].trim()).filter(Boolean);

/** Waiters take milliseconds. */
const wait = (options) => Object.fromEntries(Object.entries(options).map(([name, seconds]) => [`${camel(name)}Ms`, seconds * 1000]));

/** Calls a method as users do: what its parameters do not name are the options. */
function apply(object, name, args) {
  assert.equal(typeof object[name], 'function', `there is no ${name}`);
  const given = parameters(object[name]).map((parameter) => {
    if (parameter === 'call') return undefined;
    if (parameter in args) {
      const value = args[parameter];
      delete args[parameter];
      return value;
    }
    const options = parameter === 'wait' ? wait(args) : { ...args };
    args = {};
    return options;
  });
  assert.deepEqual(args, {}, 'what no parameter takes');
  return object[name](...given);
}

/** Makes a call by its name in the cases: `maas.machine.deploy` is `client.machine(system_id).deploy(…)`. */
async function make(client, call, args) {
  const [, ...path] = call.split('.').map(camel);
  const name = path.pop();
  const [accessor] = path;
  let object = client;
  if (accessor && typeof client[accessor] === 'function') {
    const keys = Object.fromEntries(parameters(client[accessor]).map((key) => [key, args[key]]));
    for (const key of Object.keys(keys)) delete args[key];
    object = apply(client, accessor, keys);
  } else if (accessor) {
    object = client[accessor];
  }
  const value = await apply(object, name, args);
  if (call !== 'maas.call') return value;
  // An answer to a call of any kind, as the other runners show it.
  let json = null;
  try {
    json = value.json();
  } catch {}
  return { status: value.status, json, text: value.text() };
}

const functions = {
  'lifecycle.validate': ({ desired }) => lifecycle.validate(desired),
  'lifecycle.admit': ({ request, world }) => lifecycle.admit(request, world),
  'lifecycle.decide': ({ world }) => lifecycle.decide(world),
  'lifecycle.preview': ({ world, request, options }) => lifecycle.preview(world, request, options),
  'lifecycle.plan_network': ({ input }) => lifecycle.planNetwork(input),
  'lifecycle.rebuilds': ({ before, after }) => lifecycle.rebuilds(before, after),
};

const sorted = (value) =>
  Array.isArray(value) ? value.map(sorted)
  : value && typeof value === 'object' ? Object.fromEntries(Object.keys(value).sort().map((key) => [key, sorted(value[key])]))
  : value;
const canonical = (value) => JSON.stringify(sorted(value ?? null));

function contains(actual, expected, path = '$') {
  if (Array.isArray(expected)) {
    assert.equal(actual?.length, expected.length, `${path}: length`);
    expected.forEach((element, index) => contains(actual[index], element, `${path}[${index}]`));
  } else if (expected && typeof expected === 'object') {
    for (const [key, value] of Object.entries(expected)) contains(actual?.[key], value, `${path}.${key}`);
  } else {
    assert.deepEqual(actual, expected, path);
  }
}

const lists = (pairs) => {
  const found = {};
  for (const [name, value] of pairs) (found[name] ??= []).push(value);
  return found;
};

function bodyOf(reply) {
  if (!reply.recording) {
    const { status = 200, headers = {}, body = '' } = reply;
    return { status, headers, body: Buffer.from(typeof body === 'string' ? body : JSON.stringify(body)) };
  }
  const { response } = JSON.parse(readFileSync(join(tests, 'recordings/maas-3.7.3', `${reply.recording}.json`), 'utf8'));
  const headers = {};
  for (const name of ['content-type', 'retry-after']) if (response.headers[name]) headers[name] = response.headers[name];
  const body = 'json' in response ? Buffer.from(JSON.stringify(response.json))
    : 'base64' in response ? Buffer.from(response.base64, 'base64')
    : Buffer.from(response.text ?? '');
  return { status: response.status, headers, body };
}

async function serve(exchanges) {
  const open = exchanges.flatMap((exchange) => Array(exchange.times ?? 1).fill(exchange));
  const faults = [];
  const server = createServer((request, response) => {
    const chunks = [];
    request.on('data', (chunk) => chunks.push(chunk));
    request.on('end', () => {
      // Calls that not every version knows ask for it; that is expected everywhere.
      if (request.url.endsWith('/version/') && !open[0]?.expect.path.endsWith('/version/')) {
        return response.end('{"version": "3.7.3", "subversion": "", "capabilities": []}');
      }
      const exchange = open.shift();
      try {
        assert.ok(exchange, `nothing more was expected, but ${request.method} ${request.url} came`);
        const url = new URL(request.url, 'http://h');
        const sent = request.url.split('?')[0];
        const form = lists(new URLSearchParams(Buffer.concat(chunks).toString()));
        const { method, path, query = {}, form: fields = {} } = exchange.expect;
        assert.deepEqual({ method: request.method, path: sent, query: lists(url.searchParams), form },
          { method, path, query, form: fields });
        if (!path.endsWith('/version/')) {
          assert.match(request.headers.authorization ?? '', /^OAuth .*oauth_token="token-key"/);
        }
      } catch (fault) {
        faults.push(fault);
      }
      const reply = exchange?.reply ?? { status: 500 };
      if (reply.close) return request.socket.destroy();
      let answer;
      try {
        answer = bodyOf(reply);
      } catch (fault) {
        faults.push(fault);
        return request.socket.destroy();
      }
      const { status, headers, body } = answer;
      for (const name of Object.keys(headers)) headers[name] = String(headers[name]).replaceAll('{server}', origin);
      response.writeHead(status, { ...headers, 'content-length': body.length });
      if (reply.cut === undefined) return response.end(status === 204 ? undefined : body);
      response.write(body.subarray(0, reply.cut), () => request.socket.destroy());
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const origin = `http://127.0.0.1:${server.address().port}`;
  const close = () => new Promise((resolve) => { server.closeAllConnections(); server.close(resolve); });
  return { origin, open, faults, close };
}

async function outcome(run) {
  try {
    return { value: await run() };
  } catch (error) {
    return { error };
  }
}

const info = (error) => ({
  code: error.code, status: error.status, operation: error.operation, attempts: error.attempts, server_code: error.serverCode,
  retryable: error.retryable, retry_after_ms: error.retryAfterMs, fields: error.fields, details: error.details,
});

function judge(expect, { value, error }) {
  if (expect.error) {
    assert.ok(error, `it must fail, and gave ${inspect(value)}`);
    assert.ok(error.code, `no error of ours: ${inspect(error)}`);
    const { message_contains = [], ...fields } = expect.error;
    contains(info(error), fields, 'error');
    // The cases are written in snake case, and a hint names an option as JavaScript spells it.
    const spellings = (part) => [part, part.replace(/_([a-z])/g, (_, letter) => letter.toUpperCase())];
    for (const part of [message_contains].flat()) {
      assert.ok(spellings(part).some((text) => error.message.includes(text)), `"${part}" is not in "${error.message}"`);
    }
    for (const secret of SECRETS) {
      assert.ok(!inspect(error, { depth: 9, showHidden: true }).includes(secret), 'a secret is in the error');
    }
    return;
  }
  if (error) throw error;
  if (expect.null) assert.equal(value ?? null, null, 'there must be no result');
  if ('value' in expect) assert.equal(canonical(value), canonical(expect.value));
  if ('contains' in expect) contains(value, expect.contains);
  if ('length' in expect) {
    assert.ok(Array.isArray(value), 'it must be a list');
    assert.equal(value.length, expect.length);
  }
}

const folder = join(tests, 'cases');
const files = readdirSync(folder, { recursive: true }).filter((file) => file.endsWith('.json')).sort();
for (const file of files) {
  for (const one of JSON.parse(readFileSync(join(folder, file), 'utf8'))) {
    if (one.only && !one.only.includes('node')) continue;
    test(`${file}: ${one.name}`, async () => {
      checkKeys(one);
      const { call, client = {}, args = {}, expect } = one;
      if (call.startsWith('lifecycle.')) {
        assert.ok(functions[call], `no such function: ${call}`);
        judge(expect, await outcome(() => functions[call](args)));
        return;
      }
      const refused = one.server === 'refused';
      const server = await serve(refused ? [] : (one.server ?? []));
      if (refused) await server.close();
      const url = (client.url ?? '{server}/MAAS').replaceAll('{server}', server.origin);
      const options = { url, apiKey: client.api_key ?? 'consumer-key:token-key:token-secret', maxAttempts: client.max_attempts ?? 1 };
      const log = new ResponseLog();
      const ended = await outcome(() => {
        const made = new maas.Client(options).withResponseLog(log);
        return call === 'maas.client' ? undefined : make(made, call, { ...args });
      });
      if (!refused) await server.close();
      if (server.faults.length > 0) throw server.faults[0];
      judge(expect, ended, false);
      if (expect.response) contains(log.last, expect.response, 'response');
      assert.equal(server.open.length, 0, `${server.open.length} expected requests did not come`);
    });
  }
}
test('there are cases', () => assert.ok(files.length > 0));
test('with nothing to do the actions are an empty list', () => assert.deepEqual(lifecycle.decide({ now_ms: 0 }).actions, []));
