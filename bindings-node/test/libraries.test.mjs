// What well-known libraries make of the package: RxJS, typescript-eslint, React and bundlers.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';

import { ESLint } from 'eslint';
import { build } from 'esbuild';
import { firstValueFrom, from, take, toArray } from 'rxjs';
import typescript from 'typescript-eslint';
import webpack from 'webpack';

import { maas, palette, testbed } from 'palette-maas';
import { ClusterDocument, Driver } from 'palette-maas/driver';

// Within the folder in which the package is installed.
const folder = mkdtempSync(join(import.meta.dirname, 'libraries-'));

describe('RxJS', () => {
  let bed, driver, document;
  before(async () => {
    bed = await testbed.start({ virtualTime: true, healthy: true, environment: true });
    driver = new Driver(new maas.Client(), new palette.Client(), { maasApiKey: bed.maasApiKey });
    document = await ClusterDocument.read(new URL('../cluster.yaml', import.meta.url));
  });
  after(() => bed.stop());

  test('takes each event of an operation', async () => {
    const events = await firstValueFrom(from(driver.apply(document).events()).pipe(toArray()));
    const kinds = new Set(events.map((event) => event.kind));
    assert.ok(events.length > 10 && kinds.has('created') && kinds.has('progress'), [...kinds].join());
  });

  test('stops the operation where it unsubscribes', async () => {
    const deleting = driver.delete(document);
    assert.equal((await firstValueFrom(from(deleting.events()).pipe(take(1), toArray()))).length, 1);
    await assert.rejects(deleting, { name: 'AbortError' });
  });
});

test("React's server components take a copy of any answer without a complaint", async (context) => {
  const bed = await testbed.start({ virtualTime: true, healthy: true });
  context.after(() => bed.stop());
  const program = `
    import { PassThrough } from 'node:stream';
    import { text } from 'node:stream/consumers';
    import server from 'react-server-dom-webpack/server.node';
    import { lifecycle, maas } from 'palette-maas';
    const client = new maas.Client(process.argv[1], process.argv[2]);
    const model = { zones: await client.zones.list(), machines: structuredClone(await client.machines.list()), plan: structuredClone(lifecycle.preview({ now_ms: 0 })) };
    console.log((await text(server.renderToPipeableStream(model, {}).pipe(new PassThrough()))).includes('"hostname":"node01"'));`;
  const { stdout, stderr } = spawnSync(process.execPath, ['--conditions', 'react-server', '--input-type=module', '-e', program, bed.maasUrl, bed.maasApiKey], { encoding: 'utf8', cwd: folder });
  assert.deepEqual([stdout, stderr], ['true\n', '']);
});

test('typescript-eslint finds a forgotten `await`', async () => {
  const lines = [
    `import { maas, palette } from 'palette-maas';`,
    `import { type ClusterDocument, Driver } from 'palette-maas/driver';`,
    `export function run(document: ClusterDocument): void {`,
    `  const driver = new Driver(new maas.Client(), new palette.Client());`,
    `  driver.apply(document);`,
    `  new palette.Client().clusters.list();`,
    `  new maas.Client().machines.list();`,
    `  void driver.delete('edge-lab');`,
    `}`,
    `export const words = async (driver: Driver, document: ClusterDocument): Promise<string> => \`\${await driver.preview(document)}\`;`,
  ];
  writeFileSync(join(folder, 'forgotten.ts'), lines.join('\n'));
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions: { strict: true, module: 'nodenext', target: 'es2022', types: ['node'], skipLibCheck: true }, include: ['*.ts'] }));
  const rules = { '@typescript-eslint/no-floating-promises': 'error', '@typescript-eslint/no-base-to-string': 'error' };
  const eslint = new ESLint({
    cwd: folder, overrideConfigFile: true,
    overrideConfig: [{ files: ['**/*.ts'], plugins: { '@typescript-eslint': typescript.plugin }, languageOptions: { parser: typescript.parser, parserOptions: { projectService: true, tsconfigRootDir: folder } }, rules }],
  });
  const [{ messages }] = await eslint.lintFiles(['forgotten.ts']);
  assert.deepEqual(messages.map(({ line, ruleId }) => [line, ruleId]), [5, 6, 7].map((line) => [line, '@typescript-eslint/no-floating-promises']));
});

describe('a bundle', () => {
  const entry = join(folder, 'program.mjs');
  writeFileSync(entry, `import { lifecycle } from 'palette-maas'; console.log(lifecycle.validate({ clusters: [] }).length);`);
  const run = (file) => spawnSync(process.execPath, [file], { encoding: 'utf8' });
  const esbuild = async (path, format, external) => {
    const outfile = join(path, `esbuild-${format}.${format === 'esm' ? 'mjs' : 'cjs'}`);
    await build({ entryPoints: [entry], bundle: true, platform: 'node', format, outfile, external, logLevel: 'silent' });
    return run(outfile);
  };
  const webpacked = async (path, externals) => {
    const compiler = webpack({ mode: 'production', target: 'node', entry, output: { path, filename: 'webpack.cjs' }, externals });
    await new Promise((resolve, reject) => compiler.run((error) => (error ? reject(error) : resolve())));
    return run(join(path, 'webpack.cjs'));
  };

  test('without the package works', async () => {
    for (const format of ['cjs', 'esm']) assert.equal((await esbuild(folder, format, ['palette-maas'])).stdout, '0\n');
    assert.equal((await webpacked(folder, { 'palette-maas': 'commonjs palette-maas' })).stdout, '0\n');
  });

  test('with the package says what to write', async (context) => {
    // Where it is deployed alone, the native part is not beside it.
    const alone = mkdtempSync(join(tmpdir(), 'bundle-'));
    context.after(() => rmSync(alone, { recursive: true }));
    for (const { stderr } of [await esbuild(alone, 'cjs'), await esbuild(alone, 'esm'), await webpacked(alone)]) {
      assert.match(stderr, /Error: palette-maas: .*`serverExternalPackages` \(Next\.js\), `external` \(esbuild\)/);
    }
  });
});
