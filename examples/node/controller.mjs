// A controller that uses only the MAAS client and the engine: observe, decide, act and store.
//
//     node controller.mjs
//
// It runs on the simulator, and restarts halfway through each update. See docs/guide/engine.md.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { lifecycle, maas, testbed } from 'palette-maas';

const NAME = 'shop';

class Controller {
  /** @param {maas.Client} client @param {string} file */
  constructor(client, file) {
    this.client = client;
    this.file = file;
    /** @type {{ memory: lifecycle.Memory, cluster: lifecycle.ClusterObs, nodes: Record<string, lifecycle.Node> }} */
    this.state = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { memory: {}, cluster: {}, nodes: {} };
  }

  save() {
    writeFileSync(`${this.file}.new`, JSON.stringify(this.state));
    renameSync(`${this.file}.new`, this.file);
  }

  /** @param {number} now @returns {Promise<lifecycle.Observed>} */
  async observe(now) {
    const machines = (await this.client.machines.list()).map(lifecycle.machineFromMaas);
    const ours = new Set((await this.client.machines.list({ agent_name: [NAME] })).map((it) => it.system_id));
    for (const node of Object.values(this.state.nodes)) {
      const machine = machines.find((it) => it.system_id === node.system_id && ours.has(it.system_id));
      if (!machine) {
        delete this.state.nodes[node.id];
        continue;
      }
      machine.owner = { cluster: NAME, pool: node.pool, node: node.id };
      const ready = machine.status === 'deployed'; // With Kubernetes, read the Node's Ready condition.
      if (node.ready !== ready) Object.assign(node, { ready, ready_since_ms: now });
    }
    return { as_of_ms: now, machines, nodes: Object.values(this.state.nodes), clusters: { [NAME]: this.state.cluster } };
  }

  /** @param {lifecycle.Action} action @param {number} now */
  async act(action, now) {
    const { nodes, cluster } = this.state;
    // Save before a request, so that a crash cannot leave a machine that no node records.
    if (action.verb === 'allocate') {
      nodes[action.node] = { id: action.node, cluster: NAME, pool: 'web', system_id: action.system_id, created_ms: now, object: false };
      this.save();
      await this.client.machines.allocate({ system_id: [action.system_id], agent_name: NAME });
    } else if (action.verb === 'deploy') {
      nodes[action.node].revision = action.revision;
      this.save();
      await this.client.machine(action.system_id).deploy({ distro_series: action.revision, agent_name: NAME });
    } else if (action.verb === 'record') {
      Object.assign(action.node ? nodes[action.node] : cluster, { [action.field]: action.value });
    } else if (action.verb === 'drain') { // With Kubernetes, evict the pods, and report "done" once they have left.
      nodes[action.node].drain = { by: 'engine', state: 'done', started_ms: now };
    } else if (action.verb === 'cancel_drain') {
      nodes[action.node].drain = {};
    } else if (action.verb === 'release') {
      await this.client.machine(action.system_id).release();
    } else {
      console.warn('not handled:', action);
    }
  }

  /** @param {lifecycle.PoolSpec} pool @param {number} now */
  async reconcile(pool, now) {
    const desired = { schema_version: 1, clusters: [{ id: NAME, requested_ms: 0, workers: [pool] }] };
    const decision = lifecycle.decide({ now_ms: now, desired, observed: await this.observe(now), memory: this.state.memory });
    this.state.memory = decision.memory;
    for (const diagnostic of decision.diagnostics) console.warn('warning:', diagnostic);
    for (const action of decision.actions) await this.act(action, now);
    this.save();
    return decision;
  }
}

const servers = await testbed.start({ virtualTime: true, healthy: true });
const client = new maas.Client({ url: servers.maasUrl, apiKey: servers.maasApiKey, clock: servers.clock });
const folder = mkdtempSync(join(tmpdir(), 'controller-'));

/** Returns the fewest ready nodes and the most machines. @param {string} series @param {lifecycle.Strategy} strategy */
async function rollOut(series, strategy) {
  let controller = new Controller(client, join(folder, 'state.json'));
  let [fewest, most] = [2, 0];
  for (let poll = 0; poll < 300; poll++) {
    const now = servers.clock.now().getTime();
    const pool = { id: 'web', role: 'worker', size: 2, revision: series, strategy };
    const decision = await controller.reconcile({ ...pool, resource_pool: 'default', arch: 'amd64/generic' }, now);
    const nodes = Object.values(controller.state.nodes);
    [fewest, most] = [Math.min(fewest, nodes.filter((node) => node.ready).length), Math.max(most, nodes.length)];
    if (decision.status.clusters[NAME].state === 'running') {
      assert.deepEqual(Array.from(await client.machines.list({ agent_name: [NAME] }), (it) => it.distro_series), [series, series]);
      console.log(`${series}, ${strategy}: at least ${fewest} ready, at most ${most} allocated`);
      return [fewest, most];
    }
    // A restart: only the file remains.
    if (decision.actions.some((action) => action.verb === 'drain')) controller = new Controller(client, controller.file);
    await servers.clock.advance(60_000);
  }
  throw new Error('the rollout did not finish');
}

try {
  await rollOut('jammy', 'expand_first');
  assert.deepEqual(await rollOut('noble', 'expand_first'), [2, 3]);
  assert.deepEqual(await rollOut('jammy', 'contract_first'), [1, 2]);
} finally {
  rmSync(folder, { recursive: true });
  await servers.stop();
}
