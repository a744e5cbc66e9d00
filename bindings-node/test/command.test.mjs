// The command `palette-maas` as npm installs it.

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { testbed } from 'palette-maas';

const manifest = createRequire(import.meta.url).resolve('palette-maas/package.json');
const command = join(dirname(manifest), createRequire(import.meta.url)(manifest).bin['palette-maas']);
const run = (...words) => spawnSync(process.execPath, [command, ...words], { encoding: 'utf8', timeout: 60_000 });

test('it is the same command', () => {
  assert.match(run('--version').stdout, /^palette-maas /);
  const wrong = run('stauts');
  assert.equal(wrong.status, 1);
  assert.match(wrong.stderr, /hint: try `status`/);
});

test('it reads the servers of the environment, and Ctrl-C ends it', async () => {
  const servers = await testbed.start({ environment: true });
  try {
    assert.match(run('maas', 'machines', 'list').stdout, /node01/);
  } finally {
    await servers.stop();
  }
  const simulation = spawn(process.execPath, [command, 'simulate'], { stdio: ['ignore', 'pipe', 'ignore'] });
  await once(simulation.stdout, 'data');
  simulation.kill('SIGINT');
  const [code] = await once(simulation, 'exit');
  assert.equal(code, 130);
});
