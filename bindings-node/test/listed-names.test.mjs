// Every name that a list returns identifies its object. The calls are in tests/fixtures/awkward-names.json.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { maas, palette, testbed } from 'palette-maas';

const source = process.env.SOURCE ?? join(import.meta.dirname, '../..');
const plan = JSON.parse(readFileSync(join(source, 'tests/fixtures/awkward-names.json'), 'utf8'));

const camelCase = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
const needsId = (error) => error.code === 'INVALID_INPUT' && /pass its ID/.test(error.hint);

function nameOf(item) {
  if (item.kind === 'partition') return item.path.split('/').at(-1);
  return item.hostname || item.name || item.fqdn || item.username || item.filename;
}

test('listed names work in every call', async (t) => {
  const bed = await testbed.start({ virtualTime: true, healthy: true, environment: true });
  t.after(() => bed.stop());
  const clients = { maas: maas.Client.fromEnv(), palette: palette.Client.fromEnv() };
  const target = ([api, collection, ...keys]) => (keys.length > 0 ? clients[api][camelCase(collection)](...keys) : clients[api][camelCase(collection)]);
  const send = (step) => target(step.on)[camelCase(step.call)](...step.arguments, ...(step.options ? [step.options] : []));

  for (const step of plan.setup) await send(step);
  for (const step of plan.references) {
    const found = step.field.split('/').reduce((object, field) => object[field], await send(step));
    assert.equal(found, step.value, JSON.stringify(step));
  }

  for (const kind of plan.kinds) {
    const listed = async () => [...(await target(kind.on).list())].map(nameOf);
    for (const name of kind.names) {
      assert.ok((await listed()).includes(name), name);
      assert.equal(nameOf(await target(kind.on).get(name)), name);
      if (kind.update) assert.equal(nameOf(await target(kind.on).update(name, kind.update)), name);
      if (kind.is_parent_id_like) {
        await assert.rejects(target(kind.on).delete(name), needsId);
      } else {
        assert.notEqual(await target(kind.on).delete(name), false);
        assert.ok(!(await listed()).includes(name), name);
      }
    }

    for (const name of kind.id_like_names ?? []) {
      await assert.rejects(target(kind.on).get(name), needsId);
      await assert.rejects(target(kind.on).delete(name), needsId);
      assert.ok((await listed()).includes(name), name);
    }
  }
});
