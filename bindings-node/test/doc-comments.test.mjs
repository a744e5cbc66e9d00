// The examples in the doc comments of the central types run on the simulator.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';

const source = process.env.SOURCE ?? join(import.meta.dirname, '../..');
// The examples run below this folder so that they can import the installed package.
const folder = mkdtempSync(join(import.meta.dirname, 'doc-comments-'));
after(() => rmSync(folder, { recursive: true }));
for (const document of ['cluster.yaml', 'gateway.yaml', 'pools.yaml']) {
  copyFileSync(join(source, 'examples', document), join(folder, document));
}
writeFileSync(join(folder, 'setup.mjs'), `
  import { writeFileSync } from 'node:fs';
  import { driver, testbed } from 'palette-maas';
  const bed = await testbed.start({ virtualTime: true, healthy: true, environment: true });

  // Point the example gateway at the simulator.
  const gateway = await driver.GatewayDocument.read('gateway.yaml');
  gateway.maas.url = bed.maasUrl;
  gateway.palette.url = bed.paletteUrl;
  gateway.proxy = null;
  writeFileSync('gateway.yaml', gateway.toYaml());

  // The simulator has no management cluster, so only the MAAS checks of the Cluster API example can pass.
  writeFileSync('management.kubeconfig', JSON.stringify({
    'current-context': 'lab',
    contexts: [{ name: 'lab', context: { cluster: 'lab', user: 'me' } }],
    clusters: [{ name: 'lab', cluster: { server: bed.paletteUrl } }],
    users: [{ name: 'me', user: { token: 'token' } }],
  }));`);

/** Returns the example in the doc comment that precedes a declaration. */
function exampleOf(file, declaration) {
  const text = readFileSync(join(source, 'bindings-node/ts', file), 'utf8');
  const end = text.indexOf(declaration);
  assert.notEqual(end, -1, `${file} does not contain "${declaration}"`);
  const comment = text.slice(text.lastIndexOf('/**', end), end).replace(/^ *\* ?/gm, '');
  const [, example] = /^```ts\n(.*?)^```$/ms.exec(comment) ?? assert.fail(`"${declaration}" has no example`);
  return example;
}

// Each declaration, with text that its example must print.
const cases = [
  ['maas.ts', 'export class Client ', /node02/],
  ['palette.ts', 'export class Client ', /maas-infra/],
  ['driver.ts', 'export class Driver ', /Running/],
  ['driver.ts', 'static clusterApi', /lab\.test/],
  ['documents.ts', 'export class ClusterDocument ', /name: edge-lab/],
  ['documents.ts', 'export class GatewayDocument ', /edge-gateway 3/],
  ['pools.ts', 'export class PoolDriver ', /storage/],
  ['documents.ts', 'export class PoolsDocument ', /compute/],
  ['document-set.ts', 'export class DocumentSet ', /storage/],
  ['operation.ts', 'export class Operation<', /storage/],
  ['error.ts', 'export class PaletteMaasError ', /NO_MATCHING_MACHINE/],
  ['testbed.ts', 'export class Testbed ', /kind: 'machine'/],
];
for (const [file, declaration, expected] of cases) {
  test(`${file}: the example of "${declaration.trim()}" runs`, async () => {
    writeFileSync(join(folder, 'example.mjs'), exampleOf(file, declaration));
    const options = { cwd: folder, timeout: 300_000, env: { ...process.env, FORCE_COLOR: '0' } };
    const { stdout } = await promisify(execFile)(process.execPath, ['--import', './setup.mjs', 'example.mjs'], options);
    assert.match(stdout, expected);
  });
}
