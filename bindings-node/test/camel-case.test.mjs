// Every option of every method has a name in camel case, in the declarations and at run time.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { test } from 'node:test';

import { lifecycle, maas, palette, testbed } from 'palette-maas';
import { DocumentSet, Driver } from 'palette-maas/driver';

import { rarePolls } from './polling.mjs';

const require = createRequire(import.meta.url);
const ts = require('typescript');
const source = process.env.SOURCE ?? join(import.meta.dirname, '../..');

const camel = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
const snake = (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
/** The types of documents, of the engine's input and of responses, which are data. */
const DATA = /Document|Fields|ClusterInput|World|Request\b|Desired|NetworkInput|MachineDescription|ErrorInfo|ClusterSummary|MaasMachine|^(\w+ \| )*(Many<.*)?Pick</;

/** The methods whose options are inside one argument of the native call. The second test covers that form. */
const HAS_NESTED_OPTIONS = ['call', 'updateVariables'];

/** Yields the option names of each parameter of each exported method and function. */
function* declaredOptions() {
  const entries = ['maas', 'palette', 'driver', 'pools', 'lifecycle', 'cluster-api', 'testbed'];
  const files = entries.map((it) => require.resolve(`palette-maas/${it}`).replace(/\.js$/, '.d.ts'));
  const typeRoots = [join(source, 'bindings-node/node_modules/@types')];
  const program = ts.createProgram(files, { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.Node16, strict: true, typeRoots });
  const checker = program.getTypeChecker();

  for (const [index, entry] of entries.entries()) {
    for (const exported of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(files[index])))) {
      const owner = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
      const methods = owner.flags & ts.SymbolFlags.Class ? checker.getDeclaredTypeOfSymbol(owner).getProperties() : [owner];
      for (const method of methods) {
        for (const parameter of checker.getTypeOfSymbol(method).getCallSignatures().flatMap((it) => it.parameters)) {
          if (DATA.test(parameter.valueDeclaration.type.getText())) continue;
          const type = checker.getTypeOfSymbol(parameter);
          const names = (type.isUnion() ? type.types : [type]).flatMap((it) => it.getProperties()).map((it) => it.name);
          yield { entry, owner: owner.name, method: method.name, names: [...new Set(names)] };
        }
      }
    }
  }
}

test('every option is declared and accepted in camel case', async (t) => {
  const bed = await testbed.start();
  t.after(() => bed.stop());
  const clients = { maas: new maas.Client(bed.maasUrl, bed.maasApiKey), palette: new palette.Client(bed.paletteUrl, bed.paletteApiKey) };

  const missing = [];
  let count = 0;
  for (const { entry, owner, method, names } of declaredOptions()) {
    for (const name of names.filter((it) => /^[a-z].*_/.test(it))) {
      if (!names.includes(camel(name))) missing.push(`${owner}.${method}: ${name}`);
      else if (entry in clients && !HAS_NESTED_OPTIONS.includes(method)) {
        const call = `${owner}.${method === 'borrow' ? 'begin_loan' : snake(method)}`;
        await assert.rejects(clients[entry]._value(call, {}, { [name]: 1, [camel(name)]: 1 }), /cannot both be set/);
        count += 1;
      }
    }
  }
  assert.deepEqual(missing, []);
  assert.ok(count > 500, String(count));
});

test('nested options are renamed, and the keys of data are not', async (t) => {
  const bed = await testbed.start({ virtualTime: true, healthy: true });
  t.after(() => bed.stop());
  const client = new palette.Client(bed.paletteUrl, bed.paletteApiKey);

  const credentials = { endpoint: bed.maasUrl, apiKey: bed.maasApiKey };
  await client.cloudAccounts.create({ name: 'lab', gatewayUid: 'maas-gateway', labels: { apiKey: 'x' }, credentials });
  const [account] = await client.cloudAccounts.list({ tags: 'apiKey:x' });
  assert.deepEqual([account.name, account.tags, account.created_at], ['lab', ['apiKey:x'], account.metadata.creation_timestamp]);

  const region = new maas.Client(bed.maasUrl, bed.maasApiKey);
  const { machines } = region;
  assert.equal((await machines.list({ minCpu: 9999 })).length, 0);
  await assert.rejects(machines.list({ minCpu: undefined }), /`minCpu` is undefined/);
  assert.equal((await region.call('POST', 'zones/', { body: 'name=z', contentType: 'application/x-www-form-urlencoded' })).status, 200);
  await bed.injectFault({ method: 'GET', path: '*/none', kind: 'status', status: 503, retryAfter: 1, deedDone: false });
});

test('approveRepave approves a document and a set', async (t) => {
  const bed = await testbed.start({ virtualTime: true, healthy: true, environment: true });
  t.after(() => bed.stop());
  const driver = Driver.fromEnv({ maasApiKey: bed.maasApiKey, ...rarePolls });
  const machines = { resource_pool: 'default', min_cpu: 4, min_memory_mib: 8192 };
  const cluster = {
    name: 'edge',
    domain: 'lab.test',
    cluster_profile: { name: 'maas-infra', version: '1.0.0' },
    cloud_account: { name: 'maas-lab', gateway: 'maas-gateway' },
    control_plane: { size: 1, allow_workloads: true, machines },
  };
  await driver.apply(cluster, { ignoreBlockers: false, waitForApproval: false });

  for (const changed of [{ ...cluster, ntp_servers: ['a.test'] }, new DocumentSet([{ ...cluster, ntp_servers: ['b.test'] }])]) {
    await assert.rejects(async () => driver.apply(changed), /`approveRepave`/);
    await driver.apply(changed, { approveRepave: true });
  }

  const gateway = { name: 'pcg', size: 1, domain: 'maas', machines };
  await assert.rejects(async () => driver.apply(gateway, { bootstrapKubeconfig: 'missing.kubeconfig' }), /missing\.kubeconfig/);
});

test('a rollout can include a control plane', () => {
  assert.equal(lifecycle.planRollout({ size: 12, controlPlane: 3 }).total_min_available, 15);
});
