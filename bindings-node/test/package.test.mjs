// What npm and compilers read of the package.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { test } from 'node:test';

import { nodeFileTrace } from '@vercel/nft';

const source = process.env.SOURCE ?? join(import.meta.dirname, '../..');

test('npm gets the same package from the repository and from the registry', () => {
  const read = (path) => JSON.parse(readFileSync(join(source, path), 'utf8').replaceAll('./bindings-node/', './'));
  const [repository, published] = [read('package.json'), read('bindings-node/package.json')];
  for (const field of ['name', 'version', 'license', 'engines', 'bin', 'main', 'types', 'exports', 'typesVersions']) {
    assert.deepEqual(repository[field], published[field], field);
  }
});

test('each entry point has types for every way to resolve modules', () => {
  // Within the folder in which the package is installed.
  const folder = mkdtempSync(join(import.meta.dirname, 'package-'));
  const { exports } = JSON.parse(readFileSync(join(source, 'bindings-node/package.json'), 'utf8'));
  const names = Object.keys(exports).filter((name) => name !== './package.json');
  const lines = names.map((name, index) => `import * as entry${index} from '${name.replace(/^\./, 'palette-maas')}'; export { entry${index} };`);
  writeFileSync(join(folder, 'entries.ts'), `${lines.join('\n')}\nexport const client: entry1.Client | undefined = undefined;\n`);
  const modules = join(source, 'bindings-node/node_modules');
  for (const [module, resolution] of [['commonjs', 'node10'], ['node16', 'node16'], ['esnext', 'bundler']]) {
    const flags = `--noEmit --strict --skipLibCheck --exactOptionalPropertyTypes --target es2022 --module ${module} --moduleResolution ${resolution} --types node`;
    const { stdout } = spawnSync(process.execPath, [join(modules, 'typescript/bin/tsc'), ...flags.split(' '), '--typeRoots', join(modules, '@types'), 'entries.ts'], { cwd: folder, encoding: 'utf8' });
    assert.equal(stdout, '', resolution);
  }
});

test('tools that copy what a program needs find the native part', async () => {
  // As Next.js does for `output: 'standalone'`, and hosts of functions for all programs.
  const [base, copy] = [join(import.meta.dirname, '..'), mkdtempSync(join(tmpdir(), 'standalone-'))];
  const program = join(import.meta.dirname, 'standalone.mjs');
  writeFileSync(program, "import { maas } from 'palette-maas';\nconsole.log(new maas.Client('http://127.0.0.1:9/MAAS', 'a:b:c').baseUrl);\n");
  const { fileList } = await nodeFileTrace([program], { base });
  for (const file of fileList) cpSync(join(base, file), join(copy, file), { dereference: true });
  const { stdout, stderr } = spawnSync(process.execPath, [relative(base, program)], { cwd: copy, encoding: 'utf8' });
  rmSync(copy, { recursive: true });
  assert.equal(stdout, 'http://127.0.0.1:9/MAAS/api/2.0/\n', stderr);
});
