// Creates a cluster of two machines through Palette and deletes it again, on simulated servers.
//
//     node create-cluster.mjs
//
// For your own servers: `new palette.Client()` reads PALETTE_URL, PALETTE_API_KEY and PALETTE_PROJECT.
import { palette, PaletteMaasError, testbed } from 'palette-maas';

const bed = await testbed.start({ virtualTime: true, healthy: true });
const client = new palette.Client({ url: bed.paletteUrl, apiKey: bed.paletteApiKey, project: 'Default', clock: bed.clock });
const onProgress = ({ state, changed }) => changed && console.log(`  ${state}`);

try {
  const [gateway] = await client.gateways.list();
  const credentials = { endpoint: bed.maasUrl, api_key: bed.maasApiKey };
  await client.gateway(gateway).validateAccount(credentials);
  const account = await client.cloudAccounts.create({ name: 'lab', gateway_uid: gateway.metadata.uid, credentials });

  const pool = { size: 1, resource_pool: 'default', min_cpu: 2, min_memory_mib: 4096, min_disk_gib: 10 };
  const [profile] = await client.clusterProfiles.list();
  const cluster = client.cluster(await client.clusters.create({
    name: 'c1',
    cloud_account_uid: account,
    domain: 'maas',
    profiles: [{ uid: profile.metadata.uid }],
    node_pools: [{ ...pool, name: 'control-plane', control_plane: true }, { ...pool, name: 'workers' }],
  }));
  await cluster.waitRunningAndHealthy({ onProgress });
  for await (const { metadata, status } of client.clusters.list()) console.log(`${metadata.name} is ${status.state}`);

  await cluster.delete();
  await cluster.waitDeleted({ onProgress });
  console.log('c1 is deleted');
} catch (error) {
  if (!(error instanceof PaletteMaasError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
} finally {
  await bed.stop();
}
