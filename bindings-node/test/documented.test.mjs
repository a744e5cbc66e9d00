// Runs every JavaScript example in the manual, with the simulator's URLs and keys in place of the example ones.
// `make compatibility` sets SOURCE to the manual of the last release, and passes the pages to run as arguments.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { copyFileSync, cpSync, mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

const source = process.env.SOURCE ?? join(import.meta.dirname, '../..');
const readmes = ['README.md', 'bindings-node/README.md', 'examples/README.md'];
const docs = readdirSync(join(source, 'docs'), { recursive: true }).filter((page) => page.endsWith('.md'));
const pages = [...readmes, ...docs.map((page) => `docs/${page}`).sort()];

/**
 * Returns the `js` blocks of a page, including those with a title or in a list item.
 * @param {string} path
 * @returns {string[]}
 */
function examples(path) {
  const blocks = readFileSync(join(source, path), 'utf8').matchAll(/^( *)```js\b[^\n]*\n(.*?)^\1```$/gms);
  return [...blocks].map(([, indent, block]) => block.replaceAll(new RegExp(`^${indent}`, 'gm'), ''));
}

test('the main pages have examples', () => {
  for (const path of ['bindings-node/README.md', 'docs/guide/clusters.md', 'docs/guide/machines.md']) {
    assert.ok(pages.includes(path) && examples(path).length > 0, path);
  }
});

const selected = process.argv.length > 2 ? process.argv.slice(2) : pages.filter((page) => examples(page).length > 0);
for (const path of selected) {
  test(path, async () => {
    // Below this folder, Node.js finds the installed package.
    const folder = mkdtempSync(join(import.meta.dirname, 'documented-'));
    for (const document of ['cluster.yaml', 'gateway.yaml', 'pools.yaml']) copyFileSync(join(source, 'examples', document), join(folder, document));
    cpSync(join(source, 'examples', 'site'), join(folder, 'site'), { recursive: true });
    writeFileSync(join(folder, 'servers.mjs'), `
      import { testbed } from 'palette-maas';
      globalThis.simulatedClock = (await testbed.start({ virtualTime: true, healthy: true, environment: true })).clock;`);
    // An example that imports `maas`, or `palette` and `testbed`, starts a new program. Any other example continues the previous one.
    const programs = [];
    for (const block of examples(path)) {
      if (/^import \{.*\b(maas|palette, testbed)\b.*\} from 'palette-maas';/m.test(block)) programs.push(block);
      else programs.push(`${programs.pop() ?? ''}\n${block}`);
    }
    for (const program of programs) {
      const file = join(folder, 'program.mjs');
      writeFileSync(file, program
        .replace(`'http://maas.example:5240/MAAS', 'consumer:token:secret'`, '')
        .replace(`'https://api.spectrocloud.com', 'my-api-key', { project: 'Default' }`, '')
        .replaceAll('await setTimeout(', 'await simulatedClock.advance(')
        .replaceAll(`'consumer:token:secret'`, 'process.env.MAAS_API_KEY'));
      const { stdout } = await promisify(execFile)(process.execPath, ['--import', './servers.mjs', file], { cwd: folder, timeout: 300_000, maxBuffer: 1 << 26 });
      assert.notEqual(stdout, '');
    }
  });
}
