// The engine's short calls.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { lifecycle } from 'palette-maas';
import { PoolsDocument } from 'palette-maas/pools';

const pools = (image) => PoolsDocument.parse(`{schema_version: 1, name: lab, pools: [{name: web, size: 3, image: ubuntu/${image}}]}`);

test('a rollout reports its peak and its minimum', () => {
  const plan = lifecycle.planRollout({ size: 5, strategy: 'contract_first', spareMachines: 0 });
  assert.deepEqual([plan.feasible, plan.total_peak_machines, plan.total_min_available], [true, 5, 4]);
  assert.match(String(plan), new RegExp(`steps +${plan.steps.length}\n`));
  assert.equal(lifecycle.planResize({ size: 3, to: 5, role: 'control_plane' }).total_peak_machines, 5);
});

test('deletion, gateway and pool rules return an eligibility', () => {
  const force = lifecycle.canForceDelete({ deletingForMs: 600_000 });
  assert.deepEqual([force.allowed, force.code, force.retry_after_ms], [false, 'E_FORCE_TOO_EARLY', 300_000]);
  assert.equal(lifecycle.canDelete('Provisioning').action, 'abort');
  assert.equal(lifecycle.canDeleteGateway(['prod']).allowed, false);
  assert.equal(lifecycle.canResizeGateway(1, 3).allowed, true);
  assert.equal(lifecycle.checkPool('control_plane', 2).code, 'E_CP_SIZE_EVEN');
});

test('documents need no server', () => {
  assert.equal(lifecycle.planChange(pools('jammy'), pools('noble'), { spareMachines: 1 }).total_peak_machines, 4);
  assert.equal(lifecycle.runningWorld(pools('jammy')).observed.nodes.length, 3);
});

test('an error names the argument', () => {
  for (const [name, value] of Object.entries({ size: -1, strategy: 'fast', spareMachines: 1e9, maxParallel: 0, spares: 1 })) {
    assert.throws(() => lifecycle.planRollout({ size: 3, [name]: value }), { code: 'INVALID_INPUT', message: new RegExp(name) });
  }
});
