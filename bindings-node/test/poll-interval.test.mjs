// Only the default poll interval grows in a long wait.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { maas, palette, testbed } from 'palette-maas';
import { ClusterDocument, Driver } from 'palette-maas/driver';

for (const [options, seconds] of [[{}, 50], [{ intervalMs: 20_000 }, 20]]) {
  test(`polls are at most ${seconds} s apart with ${JSON.stringify(options)}`, async (context) => {
    const bed = await testbed.start({ virtualTime: true, healthy: true });
    context.after(() => bed.stop());
    const machines = new maas.Client(bed.maasUrl, bed.maasApiKey, { clock: bed.clock });
    const clusters = new palette.Client(bed.paletteUrl, bed.paletteApiKey, { project: 'Default', clock: bed.clock });
    const driver = new Driver(machines, clusters, { maasApiKey: bed.maasApiKey, ...options });

    await driver.apply(await ClusterDocument.read(new URL('../cluster.yaml', import.meta.url)));

    const times = (await bed.history()).map((request) => request.sim_ms);
    const gaps = times.slice(1).map((time, index) => time - times[index]);
    assert.equal(Math.floor(Math.max(...gaps) / 1000), seconds);
  });
}
