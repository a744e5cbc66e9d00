// What people write without looking anything up: it works, or an error says what is meant.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, mock, test } from 'node:test';

import { maas, palette, testbed } from 'palette-maas';
import { ClusterDocument, Driver } from 'palette-maas/driver';

describe('on simulated servers', () => {
  let bed, client;
  before(async () => {
    bed = await testbed.start({ virtualTime: true, healthy: true, environment: true });
    client = new maas.Client();
  });
  after(() => bed.stop());

  test('a stub of a call is what the program calls', async () => {
    const stub = mock.method(client.machines, 'list', async () => []);
    assert.deepEqual(await client.machines.list(), []);
    assert.equal(stub.mock.callCount(), 1);
    stub.mock.restore();
    assert.ok((await client.machines.list()).length > 0);
  });

  test('options from variables that are not set name no other server', () => {
    const { STAGING_MAAS_URL: url, STAGING_MAAS_API_KEY: apiKey, STAGING_PROJECT: project } = process.env;
    assert.throws(() => new maas.Client({ url, apiKey }), { code: 'INVALID_INPUT', message: /`url` is undefined/ });
    assert.throws(() => new palette.Client({ project }), { code: 'INVALID_INPUT', message: /`project` is undefined/ });
  });

  test('what is wrong with a call rejects, and nothing is thrown before', async () => {
    const clusters = new palette.Client();
    for (const call of [
      () => client.machines.list({ owner: undefined }),
      () => client.machines.deployAny({ machines: { owner: undefined }, deployment: {} }),
      () => clusters.clusters.list({ name: undefined }),
      () => new Driver(client, clusters).apply(undefined, null, 5),
    ]) {
      let promise;
      assert.doesNotThrow(() => (promise = call()));
      await assert.rejects(promise, { code: 'INVALID_INPUT' });
    }
  });

  describe('lengths of time', () => {
    let free;
    const options = () => ({ machines: { pool: 'default' }, deployment: {} });
    const hoursOf = async (...given) => {
      const before = bed.clock.now();
      await assert.rejects(client.machines.deployAny(...given), (error) => ['NO_MATCHING_MACHINE', 'TIMEOUT', 'INVALID_INPUT'].includes(error.code));
      return (bed.clock.now() - before) / 3_600_000;
    };
    before(async () => {
      free = await client.machines.list({ pool: 'default', status: 'Ready' });
      for (const machine of free) await client.machines.allocate({ system_id: machine });
    });
    after(() => client.machines.releaseMany(free));

    test('say what they count', async () => {
      const minutes = 60 * (await hoursOf({ ...options(), free_timeout_ms: 600_000 }));
      assert.ok(minutes >= 10 && minutes < 30, `${minutes} minutes`);
    });

    test('are refused without a unit in their name, or as text', async () => {
      for (const name of ['free_timeout', 'freeTimeout']) {
        await assert.rejects(client.machines.deployAny({ ...options(), [name]: 600 }), { code: 'INVALID_INPUT', message: /free_timeout_ms|freeTimeoutMs/ });
      }
      await assert.rejects(client.machines.deployAny({ ...options(), free_timeout_ms: '1m' }), /`free_timeout_ms` must be a number/);
      await assert.rejects(client.machines.deployAny({ ...options(), freeTimeoutMs: 60_000 }), /no machine became free within 1m/);
    });
  });
});

test('the authorities in NODE_EXTRA_CA_CERTS are trusted', async (context) => {
  const bed = await testbed.start({ tls: true });
  context.after(() => bed.stop());
  const folder = mkdtempSync(join(tmpdir(), 'authorities-'));
  context.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'ca.pem');
  writeFileSync(file, bed.caPem);
  const program = `
    import { maas } from 'palette-maas';
    const client = new maas.Client(process.argv[1], process.argv[2], { maxAttempts: 1 });
    console.log(await client.zones.list().then((zones) => zones.length > 0, (error) => error.code));`;
  const run = (authorities) => {
    const env = { ...process.env, NODE_EXTRA_CA_CERTS: authorities };
    return spawnSync(process.execPath, ['--input-type=module', '-e', program, bed.maasUrl, bed.maasApiKey], { encoding: 'utf8', env });
  };
  assert.equal(run(file).stdout, 'true\n');
  const { stdout, stderr } = run('/nowhere/ca.pem');
  assert.equal(stdout, 'TLS\n');
  assert.match(stderr, /NODE_EXTRA_CA_CERTS is ignored: .*\/nowhere\/ca\.pem/);
});
