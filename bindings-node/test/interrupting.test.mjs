// A call that changes something and is ended before its answer says what it may have left.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { after, before, beforeEach, describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

import { maas, testbed } from 'palette-maas';

const LEFT = /OUTCOME_UNKNOWN: machine\.allocate: interrupted after the request was sent.*\n  hint: .*`machines\.list\(\)`/;

// With this exclusion, the allocation is the call's only request.
const ONE_REQUEST = { not_tags: 'maintenance' };

describe('ending a call that changes something', () => {
  let bed, client;
  before(async () => {
    bed = await testbed.start({ virtualTime: true, healthy: true });
    client = new maas.Client({ url: bed.maasUrl, apiKey: bed.maasApiKey, clock: bed.clock });
  });
  beforeEach(async () => {
    await bed.clearFaults();
    await bed.injectFault({ method: 'POST', path: '*/machines/', kind: 'delay', ms: 60_000 });
  });
  after(() => bed.stop());

  /** Aborts once the simulator has received `count` more requests. Call it before those requests start. */
  async function abortWhenSent(reason, count = 1) {
    const controller = new AbortController();
    const wanted = (await bed.history()).length + count;
    (async () => {
      while ((await bed.history()).length < wanted) await sleep(10);
      controller.abort(reason);
    })();
    return controller.signal;
  }

  test("an error like the signal's reason is thrown, with what is left in its message and its hint", async () => {
    const calls = [[() => AbortSignal.timeout(2000), 'TimeoutError', 23], [abortWhenSent, 'AbortError', 20]];
    for (const [newSignal, name, code] of calls) {
      const signal = await newSignal();
      await assert.rejects(client.machines.allocate(ONE_REQUEST, { signal }), (error) => {
        assert.equal(error.cause, signal.reason);
        assert.ok(error instanceof DOMException);
        assert.deepEqual([error.name, error.code], [name, code]);
        assert.match(error.message, /^(The|This) operation was aborted/);
        assert.match(error.message, LEFT);
        assert.match(error.hint, LEFT);
        return true;
      });
    }
  });

  test('the words of a reason of the program stay as they are', async () => {
    const signal = await abortWhenSent(new RangeError('closing'));
    await assert.rejects(client.machines.allocate(ONE_REQUEST, { signal }), (error) => {
      assert.ok(error instanceof RangeError);
      assert.equal(error.message, 'closing');
      assert.equal(error.stack, signal.reason.stack);
      assert.match(error.hint, LEFT);
      return true;
    });
  });

  test('each of several calls on one signal says what it left itself', async () => {
    await bed.injectFault({ method: '*', path: '*', kind: 'delay', ms: 60_000 });
    const warned = [];
    const listen = ({ message }) => warned.push(message);
    process.on('warning', listen);
    class Closing extends Error {
      code = 'CLOSING';
    }
    for (const reason of [new DOMException('This operation was aborted', 'AbortError'), new Closing('bye')]) {
      const stop = new AbortController();
      const { signal } = stop;
      const sent = await abortWhenSent(undefined, 2);
      const calls = [client.machines.allocate(ONE_REQUEST, { signal }), client.tags.create('gpu', {}, { signal })];
      // Only a few calls of a client are sent at a time.
      await new Promise((resolve) => sent.addEventListener('abort', resolve));
      for (let reads = 0; reads < 20; reads++) calls.push(client.zones.list({ signal }));
      calls.push(fetch(bed.maasUrl, { signal }));
      setTimeout(() => stop.abort(reason), 100);
      const [allocation, tag, ...others] = (await Promise.allSettled(calls)).map((call) => call.reason);
      assert.match(allocation.hint, LEFT);
      assert.match(tag.hint, /tag\.create/);
      assert.doesNotMatch(tag.hint, /allocate/);
      for (const error of [allocation, tag]) assert.deepEqual([error.constructor, error.name, error.code, error.cause], [reason.constructor, reason.name, reason.code, reason]);
      // Node's own calls reject with the same object.
      assert.ok(others.every((error) => error === reason));
      assert.ok(!('hint' in reason) && /^(This operation was aborted|bye)$/.test(reason.message));
    }
    await new Promise(setImmediate);
    process.off('warning', listen);
    assert.deepEqual(warned, []);
  });

  test('a reason that can hold nothing is thrown as it is, and a warning says the rest', async () => {
    for (const reason of ['stop', Object.freeze(new Error('frozen'))]) {
      const warned = new Promise((resolve) => process.once('warning', resolve));
      const signal = await abortWhenSent(reason);
      await assert.rejects(client.machines.allocate(ONE_REQUEST, { signal }), (error) => error === reason);
      assert.match((await warned).message, LEFT);
    }
  });

  test('what has changed nothing adds nothing', async () => {
    await bed.injectFault({ method: 'GET', path: '*/zones/', kind: 'delay', ms: 60_000 });
    const read = AbortSignal.timeout(100);
    await assert.rejects(client.zones.list({ signal: read }), (error) => error === read.reason && !('hint' in error) && !/OUTCOME/.test(error.message));
    const before = AbortSignal.abort();
    await assert.rejects(client.machines.allocate(ONE_REQUEST, { signal: before }), (error) => error === before.reason && !('hint' in error));
  });

  test('what a listener throws says which steps are done', async () => {
    await bed.clearFaults();
    const onProgress = () => { throw new RangeError('mine'); };
    const { system_id: systemId } = await client.machines.find('node03');
    await assert.rejects(client.machines.deployAny({ machines: { hostname: 'node03' }, deployment: {} }, { onProgress }), (error) => {
      assert.equal(error.message, 'mine');
      assert.ok(error.hint.includes(`left behind: node03 (${systemId})`), error.hint);
      assert.match(error.hint, /machine\.deploy_any: interrupted; completed: machine\.allocate, machine\.deploy;/);
      return true;
    });
  });

  test('a process that ends under a call prints it', async () => {
    const program = `
      import { maas } from 'palette-maas';
      const client = new maas.Client(process.argv[1], process.argv[2]);
      client.machines.allocate({ not_tags: 'maintenance' });
      client.zones.list();
      setTimeout(() => process.exit(3), 3000);
    `;
    const ended = spawnSync(process.execPath, [...process.execArgv, '--input-type=module', '-e', program, bed.maasUrl, bed.maasApiKey], { encoding: 'utf8', cwd: import.meta.dirname });
    assert.equal(ended.status, 3, ended.stderr);
    assert.match(ended.stderr, LEFT);
  });
});

describe('the work of a worker thread ends with the thread', () => {
  const POOLS = "{ name: 'lab', pools: [{ name: 'web', size: 1, image: 'ubuntu/jammy' }] }";
  // Without cancellation, a held request stays open for an hour.
  const LIMIT = { timeout: 120_000 };
  let bed;
  // The workers' clients wait in real time. No timeout is within reach at this speed.
  before(async () => { bed = await testbed.start({ speed: 2000, healthy: true }); });
  beforeEach(() => bed.reset());
  after(() => bed.stop());

  /** Starts a proxy for MAAS. `hold()` resolves to the next request, which the proxy never answers. */
  async function startProxy(t) {
    let onHeld;
    const proxy = createServer((incoming, response) => {
      if (onHeld) return onHeld(response);
      const { method, headers } = incoming;
      const forward = (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers));
      incoming.pipe(request(new URL(incoming.url, bed.maasUrl), { method, headers }, forward).on('error', () => response.destroy()));
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    t.after(() => proxy.close().closeAllConnections());
    return { url: `http://127.0.0.1:${proxy.address().port}/MAAS`, hold: () => new Promise((resolve) => { onHeld = resolve; }) };
  }

  /** Runs `program` in a worker thread, and waits until it calls `started()`. */
  async function startWorker(t, url, program) {
    const source = `
      const { parentPort, workerData } = require('node:worker_threads');
      const { maas } = require('palette-maas');
      const { PoolDriver } = require('palette-maas/pools');
      const client = new maas.Client({ ...workerData, timeoutMs: 3_600_000 });
      const started = () => parentPort.postMessage('started');
      const polling = { minDelayMs: 10, maxDelayMs: 10, onProgress: started };
      parentPort.on('message', (ending) => {
        if (ending === 'exit') process.exit();
        throw new Error('crashed');
      });
      (async () => { ${program} })();`;
    const worker = new Worker(source, { eval: true, workerData: { url, apiKey: bed.maasApiKey }, stderr: true });
    t.after(() => worker.terminate());
    await once(worker, 'message');
    return worker;
  }

  const operation = `for await (const event of new PoolDriver(client, { intervalMs: 10 }).reconcile(${POOLS})) started();`;
  const terminate = (worker) => worker.terminate();
  const cases = [
    ['an operation, on terminate()', operation, terminate],
    ['an operation, on process.exit()', operation, (worker) => worker.postMessage('exit')],
    ['an operation, on an uncaught error', operation, (worker) => worker.on('error', () => {}).postMessage('crash')],
    ['an operation with a pending hook', `await new PoolDriver(client, { intervalMs: 10, afterDeploy: () => new Promise(started) }).apply(${POOLS});`, terminate],
    ['a driver query', `for (const driver = new PoolDriver(client); ; started()) await driver.preview(${POOLS});`, terminate],
    ['a call', 'for (;; started()) await client.zones.list();', terminate],
    ['a wait', 'await client.machine(await client.machines.allocate()).waitDeployed(polling);', terminate],
  ];
  for (const [name, program, end] of cases) {
    test(name, LIMIT, async (t) => {
      const proxy = await startProxy(t);
      const worker = await startWorker(t, proxy.url, program);
      const held = await proxy.hold();
      assert.equal(held.closed, false);
      end(worker);
      await once(held, 'close');
    });
  }

  test('other threads keep their work', LIMIT, async (t) => {
    const client = new maas.Client({ url: bed.maasUrl, apiKey: bed.maasApiKey, clock: bed.clock });
    const machine = client.machine(await client.machines.allocate());
    const waiting = machine.waitDeployed({ timeoutMs: 1e9 });
    await terminate(await startWorker(t, bed.maasUrl, 'await client.zones.list(); started();'));
    await startWorker(t, bed.maasUrl, 'await client.zones.list(); started();');
    await machine.deploy();
    assert.equal((await waiting).status_name, 'Deployed');
  });
});
