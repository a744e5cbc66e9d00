// The life of a bare-metal cluster: checked, created, rolled and deleted.
//
//     npm install ora@9
//     node cluster-lifecycle.mjs [cluster.yaml]
//
// Without further ado it runs on simulated servers, which it starts by itself. With MAAS_URL, MAAS_API_KEY, PALETTE_URL and
// PALETTE_API_KEY set (and PALETTE_PROJECT, if the key is not bound to one) it changes these servers.
import ora from 'ora';
import { maas, palette, PaletteMaasError, testbed } from 'palette-maas';
import { ClusterDocument, Driver } from 'palette-maas/driver';

const interrupted = new AbortController();
process.once('SIGINT', () => interrupted.abort(new Error('Ctrl-C')));

/** Shows what happens until the operation ends. */
async function watch(title, operation) {
  console.log(`\n${title}`);
  const spinner = ora(title).start();
  try {
    for await (const event of operation) {
      if (event.kind === 'progress') spinner.text = `${title}: ${event.percent} %`;
      else if (event.kind !== 'condition') console.log(event);
    }
    return await operation;
  } finally {
    spinner.stop();
  }
}

/** The same cluster on the next version of its profile; nothing if there is no newer one. */
async function nextVersion(document, clusters) {
  const { name, version } = document.cluster_profile ?? {};
  if (!name || !version) return undefined;
  const specs = (await clusters.clusterProfiles.list({ name })).map((profile) => profile.spec);
  const versions = specs.flatMap((spec) => [spec.version, ...spec.versions.map((other) => other.version)]);
  const order = new Intl.Collator('en', { numeric: true }).compare;
  const [next] = versions.filter((other) => other && order(other, version) > 0).sort(order);
  if (!next) return undefined;
  const rolled = document.copy();
  delete rolled.kubernetes_version; // The new profile brings its own.
  rolled.cluster_profile.version = next;
  return rolled;
}

// Simulated servers on which an hour takes four seconds, if the environment names none.
const bed = process.env.MAAS_URL ? undefined : await testbed.start({ virtualTime: true, healthy: true, environment: true });
const clusters = new palette.Client();
const driver = new Driver(new maas.Client(), clusters, { maasApiKey: process.env.MAAS_API_KEY });
const signal = interrupted.signal;
try {
  const document = await ClusterDocument.read(process.argv[2] ?? new URL('../cluster.yaml', import.meta.url));
  const checked = await driver.check(document);
  console.log(checked);
  if (!checked.ok) throw new Error('The cluster failed its preflight checks');
  const creation = await driver.preview(document);
  if (!creation.is_new) throw new Error('The cluster already exists, and this example would delete it');

  console.log(await watch('Create', driver.apply(document, { plan: creation, signal })));

  const rolled = await nextVersion(document, clusters);
  if (rolled) {
    const preview = await driver.preview(rolled);
    console.log(preview);
    console.log(await watch('Roll', driver.apply(rolled, { plan: preview, signal })));
  }

  console.log(await watch('Delete', driver.delete(document.name, { signal })));
} catch (error) {
  // Those of the servers and of the user; the rest are faults of this program.
  if (!(error instanceof PaletteMaasError) && error.name !== 'AbortError' && !error.message.startsWith('The cluster')) throw error;
  console.error(error.message);
  process.exitCode = 1;
} finally {
  await bed?.stop();
}
