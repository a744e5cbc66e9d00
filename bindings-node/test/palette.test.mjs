// Palette's client against the simulated Palette, and lists that page by themselves.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, describe, test } from 'node:test';
import { inspect } from 'node:util';

import { maas, palette, Secret, testbed } from 'palette-maas';
import { ClusterDocument, Driver } from 'palette-maas/driver';

describe('against the simulated Palette', () => {
  let bed, client;
  before(async () => {
    bed = await testbed.start({ virtualTime: true, healthy: true });
    client = new palette.Client({ url: bed.paletteUrl, apiKey: bed.paletteApiKey, project: 'Default', clock: bed.clock });
  });
  after(() => bed.stop());

  test('a secret that is the answer is told, and printed nowhere', async () => {
    const code = await client.gateways.pairingCode();
    assert.match((await client.gateways.manifest(code)).expose(), /kind:/);
    const key = await client.apiKeys.create({ name: 'k', expiry: '2037-01-01T00:00:00Z' });
    assert.ok((await new palette.Client(bed.paletteUrl, key.expose()).whoami()).user_uid);
    assert.doesNotMatch(`${code} ${inspect(code)} ${inspect(key)}`, new RegExp(`${code.expose()}|${key.expose()}`));
  });

  test('a Secret is accepted wherever a key is', async () => {
    const maasKey = await new maas.Client({ url: bed.maasUrl }).logIn('admin', 'admin');
    const paletteKey = await client.apiKeys.create({ name: 'other', expiry: '2037-01-01T00:00:00Z' });
    assert.ok(maasKey instanceof Secret && paletteKey instanceof Secret);
    const machines = new maas.Client(bed.maasUrl, maasKey);
    const clusters = new palette.Client(bed.paletteUrl, paletteKey, { project: 'Default' });
    for (const one of [machines, new maas.Client({ url: bed.maasUrl, apiKey: maasKey })]) assert.equal((await one.whoami()).username, 'admin');
    for (const one of [clusters, new palette.Client({ url: bed.paletteUrl, apiKey: paletteKey })]) assert.ok((await one.whoami()).user_uid);

    // The document's cloud account does not exist yet, so the checks need the driver's key.
    const document = await ClusterDocument.read('cluster.yaml');
    assert.equal((await new Driver(machines, clusters).check(document)).ok, false);
    assert.equal((await new Driver(machines, clusters, { maasApiKey: maasKey }).check(document)).ok, true);
  });

  test('a password opens a session', async () => {
    const [{ email, password }] = bed.paletteUsers;
    const person = new palette.Client({ url: bed.paletteUrl, project: 'Default' });
    await person.logIn(email, password);
    assert.ok((await person.whoami()).user_uid);
  });

  test('a cluster is created, awaited, resized and deleted', async () => {
    const gateway = await client.gateways.find((await client.gateways.list())[0].metadata.name);
    const credentials = { endpoint: bed.maasUrl, api_key: new Secret(bed.maasApiKey) };
    await client.gateway(gateway).validateAccount(credentials);
    const account = await client.cloudAccounts.create({ name: 'lab', gateway_uid: gateway.metadata.uid, credentials });
    assert.equal((await client.cloudAccount(account).get()).metadata.name, 'lab');
    const profiles = [];
    for await (const profile of client.clusterProfiles.list()) profiles.push({ uid: profile.metadata.uid });
    const pool = { resource_pool: 'default', min_cpu: 2, min_memory_mib: 4096, min_disk_gib: 10 };
    const uid = await client.clusters.create({
      name: 'c1',
      cloud_account_uid: account,
      domain: 'maas',
      profiles: profiles.slice(0, 1),
      node_pools: [
        { ...pool, name: 'control-plane', size: 1, control_plane: true },
        { ...pool, name: 'workers', size: 1 },
      ],
    });
    const cluster = client.cluster(uid);
    const onProgress = async () => { throw new Error('the chat is down'); };
    await assert.rejects(cluster.waitRunningAndHealthy({ onProgress }), /the chat is down/, 'what a listener throws later, too, ends the wait');
    const states = [];
    const running = await cluster.waitRunningAndHealthy({ onProgress: ({ state }) => states.push(state) });
    assert.equal(running.status.state, 'Running');
    assert.ok(states.length > 1);
    const found = await client.clusters.find('c1');
    assert.equal(client.cluster(found).uid, uid, 'what a list has will do as the key');
    const kubeconfig = await cluster.adminKubeconfig();
    assert.match(kubeconfig.expose(), /apiVersion/);
    assert.equal(`${kubeconfig} ${inspect(kubeconfig)} ${JSON.stringify({ kubeconfig })}`, '*** Secret { ***; read it with `expose()` } {"kubeconfig":"***"}');
    const { spec } = await cluster.get();
    const machines = await client.nodePool(spec.cloud_config_ref.uid, 'workers').machines();
    assert.deepEqual([machines.length, machines.unreadable], [1, []]);
    await cluster.delete();
    assert.equal(await cluster.waitDeleted(), undefined);
  });

  test('the scope is a value of the client', async () => {
    assert.equal((await client.tenant().projects.list())[0].metadata.uid, bed.paletteProjectUid);
    await assert.rejects(async () => client.project('nowhere').clusters.list(), { name: 'ScopeError', message: /nowhere/ });
    assert.throws(() => client.project(), { name: 'InvalidInputError', message: /`project`/ });
    assert.ok(Array.isArray(await client.project(bed.paletteProjectUid).clusters.list()));
    assert.equal((await client.call('GET', '/v1/users/info')).orgName, (await client.whoami()).org_name);
  });

  test('a client is closed with those that were made of it', async () => {
    const first = new palette.Client(bed.paletteUrl, bed.paletteApiKey);
    const second = first.project('Default');
    first.close();
    await assert.rejects(second.whoami(), { name: 'InvalidInputError', message: /closed/ });
  });

  test('bad input says what is wrong', async () => {
    await assert.rejects(client.clusters.create({ name: 'c' }), { name: 'InvalidInputError', message: /`cloud_account_uid` is required/ });
    await assert.rejects(client.clusters.create({ nmae: 'c', cloud_account_uid: 'a', domain: 'd' }), { name: 'InvalidInputError' });
    assert.throws(() => new palette.Client({ url: bed.paletteUrl, apiKey: 'k', projct: 'x' }), { message: /did you mean `project`/ });
    await assert.rejects(new palette.Client(bed.paletteUrl, 'wrong').whoami(), { code: 'UNAUTHORIZED' });
  });
});

describe('lists that page by themselves', () => {
  let server, client, asked, pages;
  before(async () => {
    server = createServer((request, response) => {
      const token = new URL(request.url, 'http://h').searchParams.get('continue');
      asked.push(token);
      request.resume();
      const page = pages[token ?? 'first'];
      if (!page) return response.writeHead(404).end();
      const items = page.names.map((name) => ({ metadata: name === null ? 5 : { name, uid: name } }));
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ items, listmeta: { continue: page.next } }));
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    client = new palette.Client(`http://127.0.0.1:${server.address().port}`, 'key', { maxAttempts: 1 });
  });
  after(() => server.close());

  const read = async (list) => {
    const names = [];
    for await (const account of list) names.push(account.metadata.name);
    return names;
  };

  test('one by one, all at once, and only as far as wanted', async () => {
    asked = [];
    pages = { first: { names: ['a', 'b'], next: '2' }, 2: { names: ['c'], next: '3' }, 3: { names: ['d'], next: '' } };
    const list = client.cloudAccounts.list();
    assert.deepEqual(asked, [], 'nothing is sent before it is read');
    assert.deepEqual(await read(list), ['a', 'b', 'c', 'd']);
    assert.deepEqual(asked, [null, '2', '3']);
    assert.deepEqual((await list).map((account) => account.metadata.name), ['a', 'b', 'c', 'd']);
    asked = [];
    for await (const account of list) if (account.metadata.name === 'a') break;
    assert.ok(asked.length <= 2, 'the rest is not asked for');
  });

  test('a page that fails, names itself again or cannot be read is not passed over', async () => {
    asked = [];
    pages = { first: { names: ['a'], next: '2' } };
    const seen = [];
    await assert.rejects(async () => {
      for await (const account of client.cloudAccounts.list()) seen.push(account.metadata.name);
    }, { code: 'NOT_FOUND' });
    assert.deepEqual(seen, ['a']);
    pages = { first: { names: ['a'], next: '2' }, 2: { names: ['b'], next: '2' } };
    await assert.rejects(read(client.cloudAccounts.list()), { code: 'SERVER_ERROR', message: /twice/ });
    pages = { first: { names: ['a', null, 'b'], next: '' } };
    await assert.rejects(read(client.cloudAccounts.list()), { code: 'DECODE' });
    const all = await client.cloudAccounts.list();
    assert.deepEqual([all.length, all.unreadable.length], [2, 1]);
  });

  test('a signal ends it', async () => {
    pages = { first: { names: ['a'], next: '2' }, 2: { names: ['b'], next: '' } };
    const signal = AbortSignal.abort(new Error('enough'));
    await assert.rejects(read(client.cloudAccounts.list({}, { signal })), { message: 'enough' });
    await assert.rejects(read(client.cloudAccounts.list({}, { signal: 'x' })), { name: 'InvalidInputError', message: /`signal`/ });
  });
});
