// Every field of every recorded MAAS object can be read, including the members of each type of a storage device.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { test } from 'node:test';
import { inspect } from 'node:util';

import { maas } from 'palette-maas';

const folder = join(process.env.SOURCE ?? join(import.meta.dirname, '../..'), 'tests/recordings');
const NODE = 'p77gwg';
const ID = 424242;

function* recordedObjects() {
  for (const file of readdirSync(folder, { recursive: true }).filter((name) => /^maas-.*\.json$/.test(name))) {
    const { response } = JSON.parse(readFileSync(join(folder, file), 'utf8'));
    if (response?.status === 200) yield* [response.json].flat().filter((item) => item?.resource_uri);
  }
}

/** Returns a call of `get` for each collection of the client. */
function getters(client) {
  const calls = [() => client.partitions(NODE, ID).get(ID)];
  const ofMachine = ['bcaches', 'blockDevices', 'cacheSets', 'interfaces', 'nodeDevices', 'raids', 'scriptResults', 'vmfsDatastores', 'volumeGroups'];
  calls.push(...ofMachine.map((name) => () => client[name](NODE).get(ID)));
  calls.push(...['machines', 'devices', 'rackControllers', 'regionControllers'].map((name) => () => client[name].get(NODE)));
  calls.push(...['zones', 'tags', 'users', 'scripts', 'files'].map((name) => () => client[name].get(String(ID))));
  const numbered = [
    'bootResources', 'bootSources', 'dhcpSnippets', 'dnsRecords', 'dnsResources', 'domains', 'fabrics', 'ipRanges', 'notifications',
    'packageRepositories', 'reservedIps', 'resourcePools', 'spaces', 'sshKeys', 'sslKeys', 'staticRoutes', 'subnets', 'vmHosts',
  ];
  return [...calls, ...numbered.map((name) => () => client[name].get(ID))];
}

/** Reads every property, including the computed ones, and compares those that keep the name and type that MAAS gives them. */
function compare(value, recorded, members) {
  if (typeof value !== 'object' || value === null) {
    if (typeof value === typeof recorded && typeof value !== 'string') assert.equal(value, recorded);
    return;
  }
  for (const name of Object.getOwnPropertyNames(value)) {
    const field = value[name];
    if (Object.prototype.propertyIsEnumerable.call(value, name)) compare(field, recorded?.[name], members);
  }
  for (const member of value.devices ?? []) members.add(`${member.kind}: ${'number' in member ? 'Partition' : 'BlockDevice'}`);
}

test('every recorded object is readable', async (t) => {
  let body = {};
  let path = '';
  const server = createServer((request, response) => {
    path = request.url.split('?')[0];
    response.end(JSON.stringify(path.endsWith('/version/') ? { version: '3.7.3' } : body));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  const client = new maas.Client(`http://127.0.0.1:${server.address().port}/MAAS`, 'a:b:c');

  const routes = [];
  for (const get of getters(client)) {
    await get();
    routes.push({ get, pattern: new RegExp(`^${path.replace(/\/$/, '').replaceAll(NODE, '[^/]+').replaceAll(ID, '[^/]+')}/?$`) });
  }

  const members = new Set();
  const used = new Set();
  for (const recorded of recordedObjects()) {
    const route = routes.find(({ pattern }) => pattern.test(recorded.resource_uri));
    if (!route) continue;
    body = recorded;
    const value = await route.get();
    assert.notEqual(inspect(value), '{}');
    compare(value, recorded, members);
    used.add(route);
  }

  assert.ok(used.size > 30, `${used.size} types`);
  assert.ok(members.has('partition: Partition') && members.has('physical: BlockDevice'), [...members].join());
  assert.ok(!members.has('partition: BlockDevice'));
});
