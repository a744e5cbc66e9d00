// Many machines in one call, and what a program hears of data that they would skip.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';

import { maas, testbed } from 'palette-maas';

describe('deploying', () => {
  let bed, client;
  before(async () => {
    bed = await testbed.start({ virtualTime: true, healthy: true });
    client = new maas.Client({ url: bed.maasUrl, apiKey: bed.maasApiKey, clock: bed.clock });
  });
  after(() => bed.stop());

  test('deploys the requested number of machines, or reports how many are missing', async () => {
    await bed.failNextDeploy('node01', 'no DHCP answer');
    const deployment = { distro_series: 'jammy' };
    const done = await client.machines.deploy(2, { machines: { hostname: ['node01', 'node02', 'node03'] }, deployment, concurrency: 1 });
    assert.deepEqual(done.machines.map((machine) => machine.hostname).sort(), ['node02', 'node03']);
    assert.deepEqual(done.failed.map((failure) => [failure.hostname, failure.reason]), [['node01', 'no DHCP answer']]);

    const machines = { hostname: ['node04', 'static-deployed'] };
    await assert.rejects(client.machines.deploy(2, { machines, deployment }), (error) => {
      assert.equal(error.code, 'NO_MATCHING_MACHINE');
      assert.match(error.message, /deployed only 1 of 2 machines/);
      assert.equal(error.details.missing, 1);
      assert.deepEqual(error.details.machines.map((machine) => machine.hostname), ['node04']);
      return true;
    });
  });

  test('data that cloud-init would skip is warned of', async () => {
    const warned = new Promise((resolve) => process.once('warning', resolve));
    const machine = client.machine(await client.machines.allocate());
    await machine.deploy({ user_data: 'packages: [htop]\n' });
    const { name, message } = await warned;
    assert.equal(name, 'PaletteMaasWarning');
    assert.match(message, /`user_data` has no recognized header/);
  });
});
