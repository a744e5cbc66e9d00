// The planning calls that run on another thread.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';

import { lifecycle } from 'palette-maas';
import { PoolsDocument } from 'palette-maas/pools';

const pools = (image) => PoolsDocument.parse(`{name: lab, pools: [{name: web, size: 3, image: ubuntu/${image}}]}`);

test('each asynchronous call returns the plan of its synchronous form', async () => {
  const calls = {
    planRollout: [{ size: 3 }],
    planResize: [{ size: 3, to: 5 }],
    planChange: [pools('jammy'), pools('noble')],
    preview: [lifecycle.runningWorld(pools('jammy'))],
  };
  for (const [name, args] of Object.entries(calls)) {
    const plan = await lifecycle[`${name}Async`](...args);
    assert.equal(JSON.stringify(plan), JSON.stringify(lifecycle[name](...args)));
    assert.match(String(plan), /^Plan/);
  }
  await assert.rejects(lifecycle.planRolloutAsync({ size: 2, role: 'control_plane' }), /`size` is invalid/);
});

test('the event loop runs during a long plan, and can cancel it', async () => {
  const controller = new AbortController();
  const planning = lifecycle.planRolloutAsync({ size: 20_000, signal: controller.signal });
  await setImmediate();
  controller.abort();
  await assert.rejects(planning, { name: 'AbortError' });
});
