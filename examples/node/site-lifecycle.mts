// Builds, changes and removes a whole site in code: a gateway, a cloud account, a cluster profile and clusters.
//
//     npx tsx site-lifecycle.mts
//
// The example starts its own simulator, because it needs Palette to offer an upgrade and to fail a deletion.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { maas, testbed } from 'palette-maas';
import { ClusterDocument, Driver, GatewayDocument, type MachineRequirements, type Operation, ProfileDocument } from 'palette-maas/driver';

const machines: MachineRequirements = { resource_pool: 'default', min_cpu: 4, min_memory_mib: 8192, min_disk_gb: 65 };

function buildProfile(version: string, kubernetes: string): ProfileDocument {
  const packs = { 'ubuntu-maas': '22.04', kubernetes, 'cni-calico': '3.30.2', 'csi-rook-ceph-helm': '1.17.5' };
  return new ProfileDocument({ name: 'base', version, packs: Object.entries(packs).map(([name, tag]) => ({ name, version: tag })) });
}

function buildCluster(name: string, profileVersion: string, webNodes: number): ClusterDocument {
  return new ClusterDocument({
    name,
    domain: 'lab.test',
    // The driver creates the cloud account, and deletes it with its last cluster.
    cloud_account: { name: 'site-account', gateway: 'site-gateway' },
    cluster_profile: { name: 'base', version: profileVersion, packs: [{ name: 'cni-calico', patch: { manifests: { calico: { vethMtu: 8950 } } } }] },
    control_plane: { size: 1, machines },
    workers: [
      { name: 'web', size: webNodes, machines, rolling_update: 'expand_first' },
      { name: 'batch', size: 1, machines, rolling_update: 'contract_first' },
    ],
    features: {
      machine_management: { schedule: '0 3 * * 0' },
      scan_policy: { kube_bench: { schedule: '0 1 * * 1' } },
      backup_policy: { location: 'backup-store', schedule: '0 2 * * *', ttl_hours: 720 },
    },
  });
}

async function createScaleAndUpgrade(driver: Driver): Promise<void> {
  console.log(await driver.apply(buildProfile('1.0.0', '1.32.8')));
  console.log(await driver.apply(buildCluster('shop', '1.0.0', 1)));
  console.log(await driver.apply(buildCluster('shop', '1.0.0', 2)));

  console.log(await driver.apply(buildProfile('1.1.0', '1.33.4')));
  const upgraded = buildCluster('shop', '1.1.0', 2);
  const plan = await driver.preview(upgraded);
  console.log(plan);
  // Passing the plan approves the replacement of the nodes that it lists.
  console.log(await driver.apply(upgraded, { plan }));
}

/** Stops waiting as soon as Palette has begun. Leaving the loop stops the operation, and warns that Palette continues. */
async function startOnly<T>(operation: Operation<T>): Promise<void> {
  for await (const event of operation) {
    if (event.kind === 'progress') break;
  }
}

async function forceStuckDeletion(driver: Driver, servers: testbed.Testbed): Promise<void> {
  await driver.apply(buildCluster('stuck', '1.1.0', 1));
  await servers.injectFault({ method: 'DELETE', path: '/v1/spectroclusters/*', kind: 'trouble', trouble: 'stuck_deletion', count: 1 });
  await startOnly(driver.delete('stuck'));

  // Palette allows a force delete after 15 minutes. It leaves the machines allocated.
  await servers.clock.advance(16 * 60_000);
  const forced = await driver.forceDelete('stuck', { reason: 'the deletion is stuck' });
  console.log(forced);
  const client = maas.Client.fromEnv();
  for (const machine of forced.machines) await client.machine(machine.system_id).release();
}

const servers = await testbed.start({ virtualTime: true, healthy: true, machines: 100, environment: true });
const folder = await mkdtemp(join(tmpdir(), 'site-'));
try {
  const driver = Driver.fromEnv({ maasApiKey: servers.maasApiKey });

  // With a real Palette, apply the manifest to a temporary cluster, or pass `bootstrapKubeconfig`.
  const gateway = new GatewayDocument({ name: 'site-gateway', domain: 'lab.test', size: 1, machines });
  console.log(await driver.apply(gateway, { manifest: join(folder, 'manifest.yaml') }));
  await createScaleAndUpgrade(driver);

  gateway.size = 3;
  console.log(await driver.apply(gateway));
  await servers.offerGatewayUpgrade();
  const plan = await driver.previewUpgradeGateway(gateway);
  console.log(plan);
  console.log(await driver.upgradeGateway(gateway, { plan }));

  await startOnly(driver.apply(buildCluster('mistake', '1.1.0', 1)));
  console.log(await driver.abort('mistake'));
  await forceStuckDeletion(driver, servers);
  console.log(await driver.delete('shop'));
  console.log(await driver.delete(gateway));
} finally {
  await servers.stop();
  await rm(folder, { recursive: true });
}
