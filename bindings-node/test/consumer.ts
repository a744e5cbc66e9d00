// Compiled, not run: what a strict TypeScript user writes, and what the compiler must not let pass.
import {
  clusterApi, lifecycle, type LogRecord, maas, NotFoundError, palette, PaletteMaasError, ResponseLog, type Secret, setLogger, testbed,
} from 'palette-maas';
import { Client, type Machine, type NodeStatus, type Response } from 'palette-maas/maas';
import { ClusterDocument, type DeletionPreview, Driver, type Event, type Plan } from 'palette-maas/driver';
import { PoolDriver } from 'palette-maas/pools';
import type { ClusterOptions, ClusterSummary } from 'palette-maas/palette';
import { start } from 'palette-maas/testbed';

export async function ready(client: Client): Promise<string[]> {
  const machines: readonly Machine[] = await client.machines.list({ status: 'Ready', zone: ['az1', 'az2'] });
  // @ts-expect-error a status that does not exist
  const wrong = machines.filter((machine) => machine.status === 'ready');
  // @ts-expect-error a misspelt field
  void machines[0]?.hostnam;
  void wrong;
  return machines.filter((machine) => machine.status === 'Ready').map((machine) => machine.hostname);
}

export async function secretKeys(key: Secret, machines: maas.Client, clusters: palette.Client): Promise<void> {
  new maas.Client('http://maas.example:5240/MAAS', await machines.logIn('admin', key));
  new maas.Client({ apiKey: key });
  new palette.Client('https://palette.example.com', key);
  new palette.Client({ apiKey: key });
  new Driver(machines, clusters, { maasApiKey: key });
  await clusters.cloudAccounts.create({ name: 'lab', gateway_uid: 'uid', credentials: { endpoint: 'url', api_key: key } });
}

export async function whole(): Promise<void> {
  await using bed = await start({ speed: 1000 });
  const client = new maas.Client({ url: bed.maasUrl, apiKey: bed.maasApiKey, clock: bed.clock, connectTimeoutMs: 500 });
  const machine = await client.machines.allocate({ min_cpu: 2 });
  const controller = new AbortController();
  const handle = client.machine(machine);
  await handle.deploy({ user_data: new Uint8Array([35]) }, { signal: controller.signal, timeoutMs: 1000 });
  const deployed = await handle.waitDeployed({ timeoutMs: 1000, onProgress: (look) => look.looks });
  const cores: number = deployed.cpu_count;
  const status: NodeStatus = deployed.status;
  await handle.waitStatus('Rescue mode');
  await handle.call('set_storage_layout', { storage_layout: 'lvm' });
  await handle.lock({ comment: 'mine' });
  const power: Secret<Record<string, unknown>> = await handle.powerParameters();
  const off: Machine | null = await handle.powerOff();
  await client.machines.releaseMany([machine, 'p77gwg', handle], { erase: true });
  await client.zones.update((await client.zones.list())[0] ?? 'az1', { description: null });
  try {
    await client.zones.get('nowhere');
  } catch (error) {
    if (error instanceof NotFoundError) throw new Error(`${error.code} ${error.status ?? ''} ${cores} ${status}`);
    if (error instanceof PaletteMaasError && error.retryable) throw error;
  }
  void [power.expose()['power_address'], off?.hostname];
  // @ts-expect-error a filter that does not exist
  await client.machines.list({ zones: ['az1'] });
  // @ts-expect-error a field of the wrong type
  const wrong: number = deployed.hostname;
  // @ts-expect-error what the call does is not among what every call takes
  await handle.deploy({}, { user_data: 'x' });
  await handle.deploy({ timeoutMs: 1000 });
  const zone: string = deployed.zone.name + deployed.pool.name + deployed.domain.name;
  await client.subnets.create({ cidr: '10.1.0.0/16', vlan: 5 }, { timeoutMs: 1000 });
  await client.subnets.create('10.1.0.0/16', { vlan: 5, signal: controller.signal });
  client.zones.create = async (name: string) => ({ id: 1, name, description: zone, resource_uri: '' });
  // @ts-expect-error a subnet has to have a network
  await client.subnets.create({ vlan: 5 });
  // @ts-expect-error a zone is no machine
  client.machine((await client.zones.get('az1')));
  // @ts-expect-error a wait has no `timeout`
  await handle.waitReady({ timeout: 5 });
  // @ts-expect-error nothing in a filter may be unset
  await client.machines.list({ owner: process.env['OWNER'] });
  // Without a key, to log in with a password.
  new palette.Client(bed.paletteUrl);
  void wrong;
}

export async function nouns(client: Client): Promise<void> {
  const pools: string[] = (await client.resourcePools.list()).map((pool) => pool.name);
  const free: number = (await client.subnets.statistics(1, { timeoutMs: 500 })).num_available;
  const page = await client.events.query({ system_id: 'p77gwg', limit: 5 });
  const kinds: string[] = page.events.map((event) => event.kind);
  const log = new ResponseLog();
  const answer: Response = await client.withResponseLog(log).call('POST', 'tags/', { form: { name: 'gpu', more: [1, true] } });
  const status: number | undefined = log.last?.status;
  setLogger((record: LogRecord) => console.error(record.level, record.fields['operation']));
  using closing = client;
  void [pools, free, kinds, answer.status, answer.body.byteLength, status, closing];
  // @ts-expect-error a name or a number is wanted
  await client.resourcePools.get(true);
}

export async function clusters(client: palette.Client, options: ClusterOptions): Promise<void> {
  const uid: string = await client.project('Default').clusters.create(options);
  for await (const cluster of client.clusters.list()) {
    const name: string = cluster.metadata.name;
    void [name, client.cluster(cluster)];
  }
  const all: readonly ClusterSummary[] = await client.clusters.list();
  const kubeconfig: Secret = await client.cluster(uid).adminKubeconfig();
  void [all.length, kubeconfig.expose().length];
  // @ts-expect-error a cluster needs an account and a domain
  await client.clusters.create({ name: 'c1' });
  // @ts-expect-error a secret is no text until it is exposed
  const text: string = kubeconfig;
  void text;
}

export async function driven(machines: Client, clusters: palette.Client): Promise<void> {
  const document = await ClusterDocument.read('cluster.yaml');
  const driver = new Driver(machines, clusters, { intervalMs: 5000 });
  const creation = driver.apply(document, { signal: AbortSignal.timeout(1000) });
  for await (const event of creation) {
    const any: Event = event;
    if (event.kind === 'progress') console.log(event.percent.toFixed(), any.at_ms);
    // @ts-expect-error a kind that does not exist
    if (event.kind === 'progres') console.log(event);
  }
  const duration: number = (await creation).duration_s;
  const plan: Plan = (await driver.preview(document)).plan;
  const nodes: string[] = (await driver.preview(document)).replaces;
  const canBeApplied: boolean = (await driver.check(document)).ok;
  for (const either of [await driver.gatewayWizard(() => ''), document]) {
    console.log((await driver.check(either)).ok, (await driver.preview(either)).replaces);
  }
  const kubeconfig: string = (await driver.kubeconfig('edge-lab')).expose();
  const described: ClusterDocument = await driver.describe('edge-lab');
  void [nodes, canBeApplied, kubeconfig, described.workers[0]?.size];
  const running: number = (await driver.status(document)).nodes.length;
  const events: AsyncIterableIterator<Event> = driver.apply(document, { approveRepave: true, timeoutMs: 5000, signal: undefined }).events();
  const deletion: DeletionPreview = await driver.previewDelete('edge-lab');
  const operation: Promise<unknown> = driver.delete('edge-lab', { plan: deletion, timeoutMs: 5000 });
  // @ts-expect-error what cannot be carried out has no agreement
  driver.delete('edge-lab', { plan: deletion.agreement });
  // @ts-expect-error events are no promise
  const promised: Promise<unknown> = events;
  void [running, operation, promised];
  void [duration, plan.steps?.[0]?.actions, `${plan}`];
  // @ts-expect-error the other way round
  new Driver(clusters, machines);
  // @ts-expect-error no option of `apply`
  driver.apply(document, { aprove_repave: true });
}

/** Options that a program has, or has not. */
export async function unset(client: Client, given: { signal?: AbortSignal; series?: string; timeout?: number }): Promise<void> {
  await client.machine('p77gwg').deploy({ distro_series: given.series }, { signal: given.signal, timeoutMs: given.timeout });
  await client.machine('p77gwg').lock({ comment: given.series });
  new maas.Client({ url: 'http://maas.example:5240/MAAS', apiKey: 'a:b:c', timeoutMs: given.timeout });
  // @ts-expect-error it decides which server is reached
  new maas.Client({ url: given.series });
}

export async function pooled(client: Client): Promise<string[]> {
  const keeper = new PoolDriver(client, { isReady: (machine) => machine.zone === 'a', beforeRelease: async (machine) => console.log(machine.name) });
  for await (const event of keeper.reconcile('pools.yaml')) console.log(event.at_ms);
  // @ts-expect-error neither true nor false
  new PoolDriver(client, { isReady: () => 'yes' });
  return keeper.beginMaintenance({ zone: 'a' });
}

export async function manifests(client: Client): Promise<string> {
  const document = await ClusterDocument.read('cluster.yaml');
  const written = clusterApi.manifests(document, { namespace: 'clusters' });
  // @ts-expect-error no option of manifests
  clusterApi.manifests(document, { namespcae: 'clusters' });
  const size: number | undefined = clusterApi.document(written.yaml).workers[0]?.size;
  const isReady: boolean = (await clusterApi.check(document, client)).ok;
  void [size, isReady, written.warnings?.[0]?.hint];
  return written.yaml;
}

export async function described(client: Client): Promise<maas.Endless<maas.MachineChange>> {
  const wanted: maas.MachineDescription = { zone: 'zone-b', tags: ['database'] };
  await client.machines.applyEach(wanted, { pool: 'default' });
  // @ts-expect-error a field that does not exist
  await client.machines.applyEach({ tgas: ['database'] });
  return client.machines.watch({ pool: 'default' });
}

/** What people type who have not looked anything up. What they have to look up stands in docs/guide/coming-from.md. */
export async function typedAtFirstTry(client: Client, clusters: palette.Client): Promise<void> {
  const machine = client.machine(await client.machines.find('node01'));
  await machine.commission({ enable_ssh: true });
  await machine.waitReady();
  await machine.deploy({ distro_series: 'jammy', wait: true });
  await machine.addTag('database');
  const names: string[] = (await machine.interfaces()).map((nic) => nic.name);
  void [names, await machine.blockDevices(), await machine.events(), await machine.scriptResults()];
  await machine.update({ hostname: 'db1', pool: 'default', zone: 'default' });
  void [await client.machines.get('node01'), await client.events.list({ limit: 5 }), await client.tags.machines('x')];

  const cluster = clusters.cluster(await clusters.clusters.get('edge-lab'));
  await cluster.update({ description: 'in the lab' });
  await cluster.waitRunningAndHealthy();
  void [await cluster.nodes(), await cluster.kubeconfig(), await cluster.events(), await cluster.profiles()];
  await cluster.delete();
  await cluster.waitDeleted();
  void new Driver();
}

for (const action of lifecycle.decide({ now_ms: 0 }).actions) console.log(action.id);
void testbed;

export async function borrow(client: maas.Client): Promise<number> {
  await using machines = await client.machines.borrow(2, { machines: { tags: 'ssd' }, timeoutMs: 60_000 });
  return machines.length + (await client.machines.borrow(1, async (others) => others.length));
}

export async function camelCaseOptions(machines: maas.Machines, accounts: palette.CloudAccounts): Promise<void> {
  await machines.allocate({ minCpu: 4, min_memory_mib: 8192 });
  await accounts.create({ name: 'lab', gatewayUid: 'gateway', endpoint: 'url', apiKey: 'key' });
  await accounts.create({ name: 'lab', credentials: { endpoint: 'url', apiKey: 'key' } });
  // @ts-expect-error The type is that of `min_cpu`.
  await machines.allocate({ minCpu: 'four' });
  // @ts-expect-error The key is required in either spelling.
  await accounts.validate({ endpoint: 'url' });
}

export async function poolOfNode(client: Client): Promise<string | undefined> {
  const node = await client.nodes.get('p77gwg');
  // @ts-expect-error A device or a controller can be in no resource pool.
  void node.pool.name;
  // @ts-expect-error A resource pool has no such field.
  void node.pool?.nam;
  void client.machine(node);
  return node.pool?.name;
}
