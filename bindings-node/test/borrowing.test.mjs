// `borrow` releases its machines, however its scope ends.
import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';

import { maas, testbed } from 'palette-maas';

const machines = { hostname: ['node01', 'node02'] };
let bed, client;
beforeEach(async () => {
  bed = await testbed.start({ virtualTime: true, healthy: true });
  client = new maas.Client({ url: bed.maasUrl, apiKey: bed.maasApiKey, clock: bed.clock });
});
afterEach(() => bed.stop());

async function countAllocated() {
  return (await client.machines.list(machines)).filter(({ status }) => !['Ready', 'Releasing'].includes(status)).length;
}

test('returns the result of the callback, and releases the machines', async () => {
  assert.equal(await client.machines.borrow(2, { machines, concurrency: 1 }, countAllocated), 2);
  assert.equal(await countAllocated(), 0);
});

test('releases the machines if the callback throws', async () => {
  await assert.rejects(client.machines.borrow(2, { machines }, () => assert.fail('no')), { message: 'no' });
  assert.equal(await countAllocated(), 0);
});

test('releases the machines if the callback closes the client', async () => {
  const closed = new maas.Client({ url: bed.maasUrl, apiKey: bed.maasApiKey, clock: bed.clock });
  await closed.machines.borrow(2, { machines }, () => closed.close());
  assert.equal(await countAllocated(), 0);
});

test('fails without a warning if the client is already closed', async (t) => {
  const emitWarning = t.mock.method(process, 'emitWarning');
  const closed = new maas.Client({ url: bed.maasUrl, apiKey: bed.maasApiKey, clock: bed.clock });
  closed.close();
  await assert.rejects(closed.machines.borrow(2, { machines }), /the client is closed/);
  assert.equal(emitWarning.mock.callCount(), 0);
});

test('names `borrow` in the error for an invalid count', async () => {
  await assert.rejects(client.machines.borrow(-1), { operation: 'machine.borrow' });
});

test('releases the machines when they are disposed', async () => {
  const borrowed = await client.machines.borrow(2, { machines });
  assert.deepEqual(borrowed.map(({ status }) => status), ['Deployed', 'Deployed']);
  await borrowed[Symbol.asyncDispose]();
  await borrowed[Symbol.asyncDispose]();
  assert.equal(await countAllocated(), 0);
});

for (const phase of ['deployment', 'callback']) {
  test(`releases the machines if the signal aborts during the ${phase}`, async () => {
    const controller = new AbortController();
    const onProgress = () => phase === 'deployment' && controller.abort();
    const work = () => new Promise(() => controller.abort());
    await assert.rejects(client.machines.borrow(2, { machines, signal: controller.signal, onProgress }, work), { name: 'AbortError' });
    assert.equal(await countAllocated(), 0);
  });
}

test('rejects an unset filter, a misspelt option and a missing callback before it allocates', async () => {
  for (const rest of [[{ machines: { tags: undefined } }], [{ machines: undefined }], [{ machine: machines }], [{ machines }, undefined]]) {
    await assert.rejects(client.machines.borrow(2, ...rest), { code: 'INVALID_INPUT' });
  }
  assert.equal(await countAllocated(), 0);
});
