// A printed document hides user data, pack values and variables.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { inspect } from 'node:util';

import { ClusterDocument, DocumentSet, GatewayDocument, ProfileDocument } from 'palette-maas/driver';
import { PoolsDocument } from 'palette-maas/pools';

const { documents } = JSON.parse(readFileSync(join(process.env.SOURCE, 'tests/fixtures/sensitive-documents.json'), 'utf8'));
const classes = { cluster: ClusterDocument, gateway: GatewayDocument, pools: PoolsDocument, profile: ProfileDocument };

for (const [kind, fields] of Object.entries(documents)) {
  test(`a ${kind} document hides its secrets`, () => {
    for (const document of [new classes[kind](fields), classes[kind].parse(JSON.stringify(fields))]) {
      assert.match(JSON.stringify(document), /hunter2/);
      assert.match(inspect(document), /name: 'lab'/);
      assert.doesNotMatch(inspect([document, new DocumentSet([document])], { depth: null }), /hunter2/);
    }
  });
}
