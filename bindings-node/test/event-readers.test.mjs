// An operation's events reach each reader and the logger, even while another task waits for the result.
import assert from 'node:assert/strict';
import { after, before, beforeEach, test } from 'node:test';

import { setLogger } from 'palette-maas';
import { PoolDriver } from 'palette-maas/pools';
import { useTestbed } from 'palette-maas/testbed';

import { table } from './driver-methods.mjs';

useTestbed({ after, before, beforeEach }, { virtualTime: true, healthy: true });

async function read(source) {
  const events = [];
  for await (const event of source) events.push(event);
  return events;
}

test('concurrent and late readers get the same events', async () => {
  const operation = PoolDriver.fromEnv().apply(table.documents.pools);
  const [, first, ...others] = await Promise.all([operation, read(operation), read(operation), read(operation.events())]);
  assert.ok(first.length > 3);
  assert.deepEqual([...others, await read(operation)], [first, first, first]);
});

test('steps, warnings and decisions are logged at their levels', async (context) => {
  const records = [];
  setLogger((record) => records.push(record));
  context.after(() => setLogger());
  // The user data has no header, which causes a warning.
  await PoolDriver.fromEnv().apply({ name: 'lab', pools: [{ ...table.documents.pools.pools[0], user_data: 'packages:\n- nginx\n' }] });

  for (const [text, level] of [['cloud-init', 'warn'], ['reading machines', 'info'], ['operation ended', 'info'], ['tick', 'debug']]) {
    const found = records.filter((record) => record.message.includes(text));
    assert.deepEqual(new Set(found.map((record) => `${record.logger} ${record.level}`)), new Set([`driver ${level}`]), text);
  }
});

test('a progress writer that rejects stops the operation', async () => {
  const cause = new Error('the socket is closed');
  await assert.rejects(PoolDriver.fromEnv().reconcile(table.documents.pools).showProgress(() => Promise.reject(cause)), { cause });
});
