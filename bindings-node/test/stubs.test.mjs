// Users can build every error for a stub, and an assignment is never ignored.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import * as sdk from 'palette-maas';
import * as driver from 'palette-maas/driver';

test('every error class can be built from a message', () => {
  const classes = Object.values({ ...sdk, ...driver }).filter((value) => value?.prototype instanceof Error);
  assert.ok(classes.length > 15);
  for (const Class of classes) {
    const error = new Class('it is gone');
    assert.deepEqual([error.name, error.message], [Class === driver.OperationStopped ? 'AbortError' : Class.name, 'it is gone']);
    assert.ok(error.code || Class === sdk.PaletteMaasError, Class.name);
  }
  assert.equal(new sdk.NotFoundError('it is gone').code, 'NOT_FOUND');
  assert.equal(new sdk.NotFoundError('it is gone', { cause: 7 }).cause, 7);
});

test('assigning a key names the way to rotate it', () => {
  for (const client of [new sdk.maas.Client('http://127.0.0.1:1/MAAS', 'a:b:c'), new sdk.palette.Client('http://127.0.0.1:1', 'key')]) {
    assert.throws(() => Object.assign(client, { apiKey: 'd:e:f' }), { code: 'INVALID_INPUT', message: /create a new client/ });
  }
});
