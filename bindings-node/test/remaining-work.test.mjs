// An upgrade that is interrupted and resumed.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { palette, testbed } from 'palette-maas';
import { Driver } from 'palette-maas/driver';

const machines = { resource_pool: 'default', min_cpu: 2, min_memory_mib: 4096 };
const cluster = (version) => ({
  name: 'shop',
  domain: 'lab.test',
  cloud_account: { name: 'maas-lab', gateway: 'maas-gateway' },
  cluster_profile: { name: 'maas-infra', version },
  control_plane: { size: 1, machines },
  workers: [{ name: 'workers', size: 2, machines }],
});

for (const hasMaas of [true, false]) {
  test(`the second plan names and estimates the remaining nodes ${hasMaas ? 'with' : 'without'} MAAS`, async (t) => {
    const simulator = await testbed.start({ virtualTime: true, healthy: true, environment: true });
    t.after(() => simulator.stop());
    const created = await Driver.fromEnv({ maasApiKey: simulator.maasApiKey, intervalMs: 600_000 }).apply(cluster('1.0.0'));
    const workers = created.look.nodes.filter((node) => node.pool === 'workers').map((node) => node.name);

    const driver = hasMaas
      ? Driver.fromEnv({ intervalMs: 120_000 })
      : new Driver(null, new palette.Client(), { withoutMaas: true, intervalMs: 120_000 });
    await assert.rejects(driver.apply(cluster('1.1.0'), { approveRepave: true, timeoutMs: 1_800_000 }), { code: 'TIMEOUT' });

    const plan = await driver.preview(cluster('1.1.0'));
    assert.equal(plan.needs_approval, false);
    const remaining = plan.remaining.map((item) => `${item.kind} ${item.state} ${item.name}`);
    assert.deepEqual(remaining.sort(), workers.map((name) => `replace_node open ${name}`).sort());

    const { duration_s: actual } = await driver.apply(cluster('1.1.0'));
    assert.ok(Math.abs(plan.plan.duration_p50_s - actual) <= actual / 4, `${plan.plan.duration_p50_s} s, but took ${actual} s`);
    assert.equal((await driver.preview(cluster('1.1.0'))).unfinished ?? null, null);
  });
}
