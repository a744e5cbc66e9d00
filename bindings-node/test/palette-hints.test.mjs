// What a user of the Palette client holds is accepted, what is printed answers the question, and hints lead to the job.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { inspect } from 'node:util';

import { maas, palette, testbed } from 'palette-maas';
import { Driver } from 'palette-maas/driver';

const machines = { resource_pool: 'default', min_cpu: 4, min_memory_mib: 8192 };
const fields = {
  name: 'lab',
  domain: 'lab.test',
  cluster_profile: { name: 'maas-infra', version: '1.0.0' },
  cloud_account: { name: 'maas-lab', gateway: 'maas-gateway' },
  control_plane: { size: 1, machines },
  workers: [{ name: 'workers', size: 1, machines }],
};

let simulator, client, driver, cluster;

before(async () => {
  simulator = await testbed.start({ virtualTime: true, healthy: true, environment: true });
  client = palette.Client.fromEnv();
  driver = Driver.fromEnv({ maasApiKey: simulator.maasApiKey, intervalMs: 300_000 });
  await driver.apply(fields);
  cluster = client.cluster('lab');
});

after(() => simulator.stop());

test('a guessed method stays undefined, and a warning names the right one', async () => {
  for (const [read, advice] of [
    [() => cluster.upgrade, /updateProfiles/],
    [() => client.profiles, /clusterProfiles\.list/],
    [() => driver.plan, /driver\.preview/],
  ]) {
    const [[warning], value] = await Promise.all([once(process, 'warning'), read()]);
    assert.equal(value, undefined);
    assert.match(warning.message, advice);
  }
});

test('guesses lead to the job', async () => {
  for (const [call, advice] of [
    [() => cluster.delete({ force: true }), /forceDelete/],
    [() => cluster.updateNodePool('workers', { strategy: 'custom' }), /`updateStrategy`/],
    [() => cluster.updateNodePool('workers', { nonsense: 1 }), /minMemoryMib/],
    [() => cluster.addNodePool({ name: 'gpu', labels: { a: '1' }, ...machines }), /`nodeLabels`/],
    [() => driver.apply(fields, { onProgress() {} }), /showProgress/],
    [() => driver.apply(fields, { nonsense: 1 }), /^(?!.*_b).*`approveRepave`/s],
    [() => driver.service('lab', { nonsense: 1 }), /`maxParallel`/],
  ]) {
    await assert.rejects(async () => call(), advice);
  }
  assert.ok(!('upgrade' in cluster) && cluster.explode === undefined && maas.Client.fromEnv().profiles === undefined);
});

test('a project object selects the project', async () => {
  const [project] = await client.projects.list();
  assert.equal((await client.tenant().project(project).nodePool(await cluster.get(), 'workers').get()).size, 1);
  assert.equal(await palette.Client.fromEnv({ project }).cluster('lab').state(), 'Running');
});

test('an update keeps what it omits', async () => {
  await cluster.setOsPatchPolicy({ schedule: '0 3 * * 0' });
  await cluster.setOsPatchPolicy({ onBoot: true });
  assert.equal((await cluster.get()).spec.cluster_config.machine_management.os_patch_config.schedule, '0 3 * * 0');
});

test('undefined means omitted only in descriptive fields', async () => {
  const workers = [{ ...fields.workers[0], labels: { team: undefined } }];
  assert.ok((await driver.preview({ ...fields, description: undefined, tags: undefined, workers })).feasible);
  for (const edit of [{ workers: undefined }, { max_lost: undefined }, { control_plane: { size: 1, machines: { ...machines, tags: undefined } } }]) {
    await assert.rejects(driver.preview({ ...fields, ...edit }), /is undefined in the document/);
  }
});

test('a printed profile shows unpublished changes, and a secret how to read it', async () => {
  const profile = client.tenant().clusterProfile('maas-infra@1.1.0');
  assert.doesNotMatch(inspect(await profile.get()), /unpublished/);
  await profile.updatePack('kubernetes', { tag: '1.32.8' });
  assert.match(inspect(await profile.get()), /has_unpublished_changes: true/);
  assert.match(inspect(await cluster.adminKubeconfig()), /expose\(\)/);
});

test('awaiting the events of a running cluster warns, and gives a list once it is deleted', async () => {
  const all = cluster.followEvents().then((events) => events);
  const [warning] = await once(process, 'warning');
  assert.match(warning.message, /waits until the cluster is deleted.*for await/);

  await cluster.delete();
  assert.ok((await all).length > 0);
});

test('the documented lines compile with the settings of `tsc --init`', () => {
  const source = process.env.SOURCE ?? join(import.meta.dirname, '../..');
  const folder = mkdtempSync(join(import.meta.dirname, 'documented-'));
  const blocks = (page) => [...readFileSync(join(source, page), 'utf8').matchAll(/^```js\n(.*?)^```$/gms)].map(([, block]) => block);
  const programs = [...blocks('bindings-node/README.md'), ...blocks('docs/tutorial.md'), blocks('docs/guide/palette-client.md').join('\n')];
  programs.push(`
    import { maas, type Pages, palette } from 'palette-maas';
    import { Driver } from 'palette-maas/driver';
    const driver = new Driver(new maas.Client(), new palette.Client(), { maasApiKey: process.env.MAAS_API_KEY });
    await driver.preview({ ...(await driver.describe('lab')), description: process.env.DESCRIPTION });
    const described = await driver.describe('lab');
    await driver.preview({ ...described, workers: described.workers.map((pool) => ({ ...pool, labels: undefined })) });
    await driver.preview({ ...(await driver.describeProfile('base')), tags: undefined });
    export const own: { tags?: string[]; workers: { labels?: Record<string, string> }[] } = described;
    export const pages: Pages<palette.Event> = new palette.Client().cluster('lab').followEvents();
    const client = new maas.Client();
    const node = await client.nodes.get('abc');
    export const device: typeof node = { ...node, pool: null };
    // @ts-expect-error: a machine is always in a pool.
    export const machine: maas.Machine = { ...node, pool: null };
    export const nodes: maas.AnyNode[] = [node, ...(await client.nodes.list()), ...(await client.tags.nodes('gpu'))];
    export const nodeOf = (snippet: maas.DhcpSnippet): maas.AnyNode | null => snippet.node;
    console.log(node.pool?.name, (await client.machine('abc').get()).pool.name);`);
  for (const [index, program] of programs.entries()) writeFileSync(join(folder, `program-${index}.mts`), program);

  const tsc = (...words) => execFileSync(process.execPath, [createRequire(import.meta.url).resolve('typescript/bin/tsc'), ...words], { cwd: folder, encoding: 'utf8' });
  tsc('--init');
  try {
    tsc('--noEmit', '--types', 'node', '--typeRoots', join(source, 'bindings-node/node_modules/@types'));
  } catch (error) {
    assert.fail(error.stdout);
  }
});
