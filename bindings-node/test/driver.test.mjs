// The driver: documents, and operations that are watched, interrupted and left.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { after, before, beforeEach, describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';

import { lifecycle, maas, palette, testbed } from 'palette-maas';
import { ClusterDocument, Driver } from 'palette-maas/driver';

const TEXT = readFileSync(new URL('../cluster.yaml', import.meta.url), 'utf8');

test('a driver without Palette reads the kubeconfig first', () => {
  const machines = new maas.Client('http://127.0.0.1:9/MAAS', 'a:b:c');
  assert.throws(() => Driver.clusterApi({ kubeconfig: '/nowhere/kubeconfig', maas: machines }), /cannot read the kubeconfig \/nowhere/);
  assert.throws(() => Driver.clusterApi({ kubeconfig: '/nowhere/kubeconfig' }), { code: 'INVALID_INPUT' });
  assert.throws(() => Driver.clusterApi({ kubeconfg: '/nowhere/kubeconfig', maas: machines }), { code: 'INVALID_INPUT' });
});

describe('documents', () => {
  test('five mistakes are five findings with their places', () => {
    const text = TEXT.replace('size: 3', 'size: three').replace('domain:', 'domane:').replace('name: edge-lab', 'name: Edge Lab')
      .replace('min_cpu: 8', 'min_cpu: -1').replace('gateway:', 'gatewy:');
    assert.throws(() => ClusterDocument.parse(text, 'mine.yaml'), (error) => {
      assert.equal(error.code, 'INVALID_INPUT');
      assert.match(error.message, /mine\.yaml:\d+:\d+ \/name/);
      assert.ok(error.details.problems.length >= 5);
      const { position } = error.details.problems.find((problem) => problem.path === '/name');
      assert.match(text.split('\n')[position.line - 1], /Edge Lab/);
      return true;
    });
    assert.throws(() => ClusterDocument.parse(5), { code: 'INVALID_INPUT' });
  });

  test('a document is read, changed and copied, and keeps its lines', async () => {
    await assert.rejects(ClusterDocument.read('nowhere.yaml'), { code: 'ENOENT' });
    const document = await ClusterDocument.read(new URL('../cluster.yaml', import.meta.url));
    const copy = document.copy();
    copy.workers[0].size = 'two';
    assert.equal(typeof document.workers[0].size, 'number');
    assert.deepEqual(JSON.parse(JSON.stringify(document)), { ...document });
    assert.deepEqual(document.warnings, []);
    const driver = new Driver(new maas.Client('http://127.0.0.1:1/MAAS', 'a:b:c'), new palette.Client('http://127.0.0.1:1', 'key'));
    await assert.rejects(driver.apply(copy), /cluster\.yaml:\d+:\d+ \/workers\/0\/size/);
    for (const ask of [driver.apply, driver.check]) {
      await assert.rejects(ask.call(driver, 'cluster.yaml'), /ClusterDocument\.read/);
      await assert.rejects(ask.call(driver, ClusterDocument.read('cluster.yaml')), /expected a ClusterDocument, not a promise/);
      await assert.rejects(ask.call(driver, document, { timeout: 5 }), /unknown option `timeout`\n  hint: .*`signal`/);
    }
    await assert.rejects(driver.apply(document, { aprove: true }), /aprove/);
    await assert.rejects(driver.apply({ ...document, workers: undefined }), /\/workers is undefined/);
    await assert.rejects(driver.gatewayWizard(), /`ask` must be a function/);
    await assert.rejects(driver.delete(''), /expected a cluster name/);
    await assert.rejects(driver.forceDelete('x'), /`reason` is missing/);
    assert.throws(() => new ClusterDocument('cluster.yaml'), /ClusterDocument\.read/);
    assert.equal(document.workers[0].rolling_update, 'expand_first', 'what goes without saying is there if it was written');
  });

  test('the schema is there for editors', () => {
    const schema = JSON.parse(readFileSync(ClusterDocument.schemaPath(), 'utf8'));
    assert.ok(schema.properties.workers.description);
  });
});

test('a driver takes a client of MAAS and one of Palette', () => {
  const client = new maas.Client('http://127.0.0.1:1/MAAS', 'a:b:c');
  assert.throws(() => new Driver(client, client), { code: 'INVALID_INPUT', message: /a MAAS client and a Palette client/ });
  const other = new palette.Client('http://127.0.0.1:1', 'key');
  assert.throws(() => new Driver(client, other, { interval: 5 }), /`interval`/);
  client.close();
  assert.throws(() => new Driver(client, other), /closed/);
});

describe('on a testbed', () => {
  let bed, driver;
  const document = ClusterDocument.parse(TEXT);
  before(async () => {
    bed = await testbed.start({ virtualTime: true, seed: 5 });
  });
  after(() => bed.stop());
  beforeEach(async () => {
    await bed.reset();
    const machines = new maas.Client(bed.maasUrl, bed.maasApiKey, { clock: bed.clock });
    const clusters = new palette.Client(bed.paletteUrl, bed.paletteApiKey, { project: 'Default', clock: bed.clock });
    driver = new Driver(machines, clusters, { maasApiKey: bed.maasApiKey });
  });

  test('the life of a cluster', async () => {
    const preflight = await driver.check(document);
    assert.ok(preflight.checks.every((check) => check.outcome === 'passed'), String(preflight));
    assert.match(inspect(preflight), /Machines/);

    const creation = driver.apply(document);
    const percents = [];
    for await (const event of creation) if (event.kind === 'progress') percents.push(event.percent);
    assert.equal(percents.at(-1), 100);
    assert.deepEqual(percents, percents.toSorted((a, b) => a - b));
    const created = await creation;
    assert.equal(created.look.state, 'Running');
    assert.equal(await creation, created, 'the result can be had again');
    const again = await driver.apply(document);
    assert.deepEqual([created.is_new, again.is_new, again.uid, again.changes], [true, false, created.uid, []]);

    const wanted = document.copy();
    wanted.workers[0].size = 3;
    const preview = await driver.preview(wanted);
    assert.deepEqual(preview.changes.map((change) => change.pool), ['workers']);
    assert.match(`${preview.plan}`, /^Plan \(Cluster API rules\): feasible/);
    assert.deepEqual(Object.keys(preview.plan).filter((key) => typeof preview.plan[key] === 'function'), []);
    const updated = await driver.apply(wanted);
    const added = updated.look.nodes.filter((node) => created.look.nodes.every(({ name }) => name !== node.name));
    assert.deepEqual(added.map((node) => node.pool), ['workers']);
    assert.deepEqual((await driver.delete(document.name)).leftovers, []);
    assert.deepEqual(await bed.leftovers(), []);
  });

  test('a cluster is previewed, applied and written down', async () => {
    const before = await driver.preview(document);
    assert.deepEqual([before.is_new, before.feasible, before.needs_approval, before.replaces], [true, true, false, []]);
    assert.equal((await driver.check(document)).ok, true);
    assert.equal((await driver.apply(document)).is_new, true);
    assert.equal((await driver.check(document)).ok, true);

    const described = await driver.describe('edge-lab');
    assert.ok(described instanceof ClusterDocument);
    const again = ClusterDocument.parse(described.toYaml());
    assert.deepEqual((await driver.preview(again)).changes, []);
    const applied = await driver.apply(again);
    assert.deepEqual(applied.changes, []);

    again.cluster_profile.version = '1.1.0';
    const preview = await driver.preview(again);
    assert.deepEqual(preview.replaces.toSorted(), applied.look.nodes.map((node) => node.name).toSorted());
    assert.equal(preview.needs_approval, true);
    assert.match(`${preview}`, /^Cluster edge-lab .*(\(one at a time\).*){2}Plan: 0 nodes to add, 5 to replace, 0 to remove\./s);

    const { state, nodes } = await driver.status('edge-lab');
    assert.deepEqual([state, nodes.length], ['Running', applied.look.nodes.length]);
    const kubeconfig = await driver.kubeconfig('edge-lab');
    assert.equal(inspect(kubeconfig), 'Secret { ***; read it with `expose()` }');
    assert.match(kubeconfig.expose(), /clusters:/);
    await assert.rejects(driver.deleteGateway('maas-gateway'), /edge-lab/);
    await assert.rejects(driver.describe('nothing'), { name: 'NotFoundError' });
  });

  test('an operation ends when its own time is over, or by a signal beside its other options', async () => {
    await assert.rejects(driver.apply(document, { timeoutMs: 60_000 }), (error) => error.code === 'TIMEOUT' && error.details.created.length > 0);
    await assert.rejects(driver.apply(document, { approveRepave: true, signal: AbortSignal.timeout(20) }), { name: 'AbortError' });
    await assert.rejects(driver.apply(document, { timeoutMs: 'long' }), { code: 'INVALID_INPUT', message: /timeoutMs/ });
    await assert.rejects(driver.apply(document, { timeout: 5 }), { code: 'INVALID_INPUT', message: /`?timeout`?/ });
  });

  test('a signal stops an operation, which then says what exists', async () => {
    const controller = new AbortController();
    const creation = driver.apply(document, { signal: controller.signal });
    const watching = (async () => {
      for await (const event of creation) if (event.kind === 'created' && event.resource.kind === 'cluster') controller.abort(new Error('enough'));
    })();
    await assert.rejects(watching, (error) => {
      assert.deepEqual([error.name, error.code, error.cause.message], ['AbortError', 'ABORT_ERR', 'enough']);
      assert.match(error.message, /apply was stopped.*\ncluster edge-lab .*: to delete it and release its machines, use `delete`/);
      assert.ok(error.created.some((resource) => resource.kind === 'cluster'));
      return true;
    });
    await assert.rejects(creation, { name: 'AbortError' });
    const left = await driver.readBack(creation.created);
    assert.ok(left.some((resource) => resource.name === 'edge-lab'));
    assert.deepEqual((await driver.abort('edge-lab')).leftovers, []);
  });

  test('what is thrown within the loop comes out, and what exists is named', async () => {
    const warned = new Promise((resolve) => process.once('warning', resolve));
    await assert.rejects(async () => {
      for await (const event of driver.apply(document)) if (event.kind === 'created') throw new RangeError('mine');
    }, { message: 'mine' });
    assert.match((await warned).message, /apply was stopped before it finished\. Current state:\n/);
  });

  test('an operation that is stopped while the loop is busy does not look like a success', async () => {
    const creation = driver.apply(document);
    await assert.rejects(async () => {
      for await (const event of creation) {
        if (event.kind === 'created') creation.stop();
        await sleep(5);
      }
    }, { name: 'AbortError' });
  });

  test('events and result can be awaited together, and the next call takes up what was left', async () => {
    const left = driver.apply(document);
    for await (const event of left) if (event.kind === 'created' && event.resource.kind === 'cluster') break;
    const again = driver.apply(document);
    const watching = (async () => {
      let events = 0;
      for await (const _ of again) events++;
      return events;
    })();
    const [events, updated] = await Promise.all([watching, again]);
    assert.ok(events > 10);
    assert.equal(updated.look.state, 'Running');
    assert.deepEqual((await driver.delete(document)).leftovers, []);
  });

  test('two operations on one cluster at once', async () => {
    const both = await Promise.allSettled([driver.apply(document), driver.apply(document)]);
    const [created, other] = both[0].value?.is_new ? both : both.toReversed();
    assert.equal(created.value?.is_new, true);
    // The other operation waits for the same cluster, or fails if it tried to create one too.
    if (other.status === 'rejected') assert.match(other.reason.message, /edge-lab/);
    else assert.deepEqual([other.value.is_new, other.value.uid], [false, created.value.uid]);
    assert.deepEqual((await bed.leftovers()).filter(({ kind }) => kind === 'cluster').map(({ name }) => name), ['edge-lab']);
  });
});

/** What a program of its own prints, and how it ends. */
function run(program) {
  const script = `
    import { maas, palette, testbed } from 'palette-maas'; import { ClusterDocument, Driver } from 'palette-maas/driver';
    const bed = await testbed.start({ virtualTime: true, seed: 5, environment: true });
    const driver = new Driver(new maas.Client(), new palette.Client(), { maasApiKey: bed.maasApiKey });
    const document = await ClusterDocument.read('cluster.yaml');
    ${program}`;
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8', timeout: 30_000 });
  return { status, stdout: stdout.trim(), stderr };
}

test('an operation that nobody awaits is carried out all the same', () => {
  const { status, stdout, stderr } = run("driver.apply(document); process.on('exit', () => console.log(bed.clock.now() > 0));");
  assert.deepEqual([status, stdout], [0, 'true'], stderr);
  assert.doesNotMatch(stderr, /palette-maas/);
  const failed = run("driver.delete('nobody');");
  assert.equal(failed.status, 1);
  assert.match(failed.stderr, /delete failed, but was not awaited: NOT_FOUND/);
});

test('a process that ends under an operation names what it leaves', () => {
  for (const end of ['process.exit(3)', "throw new Error('mine')"]) {
    const { status, stderr } = run(`for await (const event of driver.apply(document)) if (event.kind === 'created' && event.resource.kind === 'cluster') ${end};`);
    assert.notEqual(status, 0);
    assert.equal(stderr.match(/cluster edge-lab \(/g)?.length, 1, stderr);
  }
});

test('a program in another process waits in simulated time', async () => {
  const bed = await testbed.start({ virtualTime: true, environment: true });
  const program = `
    import { maas } from 'palette-maas';
    const client = new maas.Client();
    const machine = client.machine(await client.machines.allocate({ hostname: 'node01' }));
    await machine.deploy();
    console.log((await machine.waitDeployed()).status_name);`;
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8', timeout: 30_000 });
  await bed.stop();
  assert.equal(stdout.trim(), 'Deployed', stderr);
});

test('findings print as what they say, and stay plain', () => {
  const control_plane = { id: 'cp', role: 'control_plane', size: 4, revision: 'r1', resource_pool: 'default' };
  const findings = lifecycle.validate({ clusters: [{ id: 'c', requested_ms: 0, control_plane }] });
  assert.match(inspect(findings), /E_CP_SIZE_EVEN/);
  assert.match(String(findings[0]), /^E_CP_SIZE_EVEN: \/clusters/);
  assert.deepEqual(findings, JSON.parse(JSON.stringify(findings)));
});
