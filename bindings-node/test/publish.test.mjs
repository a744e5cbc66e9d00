// Runs the release workflow's npm step against a registry on loopback, with empty packages of the real names.
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { test } from 'node:test';
import { promisify } from 'node:util';

const source = process.env.SOURCE ?? join(import.meta.dirname, '../..');
const workflow = readFileSync(join(source, '.github/workflows/release.yml'), 'utf8');
const [, command] = workflow.match(/- run: (.*publish-npm\.sh.*)/);
const NATIVE = '@palette-maas/linux-x64';

/** Starts a registry that has the `existing` packages, and records the name and tags of each upload. */
async function startRegistry(t, existing) {
  const uploads = [];
  const server = createServer(async (request, response) => {
    const name = decodeURIComponent(request.url.slice(1));
    const version = existing[name];
    response.setHeader('Content-Type', 'application/json');
    if (request.method === 'PUT') {
      const body = await json(request);
      uploads.push({ name, tags: body['dist-tags'], access: body.access });
      response.end('{}');
    } else if (version) {
      response.end(JSON.stringify({ name, 'dist-tags': { latest: version }, versions: { [version]: { name, version } } }));
    } else {
      response.writeHead(404).end('{}');
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  return { address: `//127.0.0.1:${server.address().port}/`, uploads };
}

/** Writes a tarball where the workflow downloads it, under the file name that `npm pack` gives it. */
function pack(workspace, name, version) {
  const stage = mkdtempSync(join(workspace, 'stage-'));
  mkdirSync(join(stage, 'package'));
  writeFileSync(join(stage, 'package/package.json'), JSON.stringify({ name, version }));
  const file = `${name.replace('@', '').replace('/', '-')}-${version}.tgz`;
  execFileSync('tar', ['-czf', join(workspace, 'packages', file), '-C', stage, 'package']);
}

/** Publishes a version as the workflow does, and returns the uploads in order. */
async function release(t, version, existing = {}) {
  const { address, uploads } = await startRegistry(t, existing);
  const workspace = mkdtempSync(join(tmpdir(), 'publish-'));
  t.after(() => rmSync(workspace, { recursive: true }));
  symlinkSync(join(source, 'tools'), join(workspace, 'tools'));
  mkdirSync(join(workspace, 'packages'));
  for (const name of ['palette-maas', NATIVE]) pack(workspace, name, version);
  // `git=false` keeps npm off the network if it takes a tarball's path for a GitHub repository.
  const settings = [`registry=http:${address}`, `${address}:_authToken=test`, 'update-notifier=false', 'git=false'];
  writeFileSync(join(workspace, 'npmrc'), settings.join('\n'));
  // Inheriting the environment could bring a real registry or real credentials.
  const env = { PATH: process.env.PATH, HOME: workspace, TMPDIR: workspace, NPM_CONFIG_GLOBALCONFIG: join(workspace, 'npmrc'), NPM_TOKEN: 'test' };
  await promisify(execFile)('bash', ['-c', command], { cwd: workspace, env });
  return uploads;
}

test('a release is published as `latest`, native package first', async (t) => {
  assert.deepEqual(await release(t, '1.2.3'), [
    { name: NATIVE, tags: { latest: '1.2.3' }, access: 'public' },
    { name: 'palette-maas', tags: { latest: '1.2.3' }, access: 'public' },
  ]);
});

test('a prerelease is published as `next`', async (t) => {
  const uploads = await release(t, '1.2.3-rc.1');
  assert.deepEqual(uploads.map(({ tags }) => tags), [{ next: '1.2.3-rc.1' }, { next: '1.2.3-rc.1' }]);
});

test('a rerun publishes only the packages that lack the version', async (t) => {
  const uploads = await release(t, '1.2.3', { [NATIVE]: '1.2.3', 'palette-maas': '1.2.2' });
  assert.deepEqual(uploads.map(({ name }) => name), ['palette-maas']);
});
