// The driver's operations on a running cluster or gateway that need no document.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';

import { lifecycle, testbed } from 'palette-maas';
import { ClusterDocument, DocumentSet, Driver } from 'palette-maas/driver';

const source = process.env.SOURCE ?? join(import.meta.dirname, '../..');

async function start(t) {
  const servers = await testbed.start({ virtualTime: true, healthy: true, environment: true, machines: 60 });
  t.after(() => servers.stop());
  const driver = Driver.fromEnv({ maasApiKey: servers.maasApiKey, intervalMs: 120_000 });
  await driver.apply(await ClusterDocument.read(join(source, 'examples/cluster.yaml')));
  const workers = async () => (await driver.nodes('edge-lab')).filter(({ pool }) => pool === 'workers').map(({ name }) => name);
  return { driver, workers };
}

test('replace needs approval, and keeps the machine out', async (t) => {
  const { driver, workers } = await start(t);
  const nodes = (await workers()).slice(0, 1);
  await assert.rejects(driver.replace('edge-lab', { nodes }), { code: 'APPROVAL_NEEDED' });
  await assert.rejects(driver.replace('edge-lab', { nodes, keepOut: undefined, approveRepave: true }), { code: 'INVALID_INPUT' });

  const result = await driver.replace('edge-lab', { nodes, keepOut: 'failed DIMM', approveRepave: true });
  assert.deepEqual([result.replaced, result.kept_out], [nodes, nodes]);
  assert.ok(!(await workers()).includes(nodes[0]));
});

test('an interrupted replacement can be canceled', async (t) => {
  const { driver } = await start(t);
  await assert.rejects(driver.replace('edge-lab', { pool: 'workers', approveRepave: true, timeoutMs: 60_000 }), { code: 'TIMEOUT' });
  const waiting = (await driver.status('edge-lab')).remaining.filter((item) => item.kind === 'delete_node');
  assert.ok(waiting.length > 0);

  const result = await driver.replace('edge-lab', { cancel: true });
  assert.deepEqual(result.canceled, waiting.map((item) => item.name));
});

test('scale passes the gate, and observe gives the input of the engine', async (t) => {
  const { driver, workers } = await start(t);
  await assert.rejects(driver.scale('edge-lab', 1, { maxLost: 0 }), { code: 'TOO_MANY_LOST' });
  await driver.scale('edge-lab', 3, { pool: 'workers', plan: await driver.previewScale('edge-lab', 3) });
  assert.equal((await workers()).length, 3);
  assert.ok(lifecycle.preview(await driver.observe('edge-lab')).feasible);
});

test('a gateway is read and resized by name', async (t) => {
  const { driver } = await start(t);
  await driver.resizeGateway('maas-gateway', 3, { plan: await driver.previewResizeGateway('maas-gateway', 3) });
  assert.equal((await driver.gatewayStatus('maas-gateway')).nodes.length, 3);
});

test('a gateway is described, and a plan is Markdown', async (t) => {
  const { driver } = await start(t);
  const gateway = await driver.describeGateway('maas-gateway');
  assert.deepEqual(await driver.describe(gateway), gateway);
  assert.equal((await driver.preview(gateway)).has_changes, false);

  assert.match((await driver.previewScale('edge-lab', 3)).toMarkdown(), /^### Cluster `edge-lab`[^]*```diff\n~ pool workers/);
  const documents = new DocumentSet([gateway, await driver.describe('edge-lab')]);
  assert.match((await driver.preview(documents)).toMarkdown(), /### All documents/);
});
