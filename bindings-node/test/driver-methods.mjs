// Every kind of driver, and a valid call of each of its methods.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { maas } from 'palette-maas';
import { Driver } from 'palette-maas/driver';
import { PoolDriver } from 'palette-maas/pools';

export const table = JSON.parse(readFileSync(join(process.env.SOURCE, 'tests/fixtures/driver-arguments.json'), 'utf8'));
const folder = mkdtempSync(join(tmpdir(), 'arguments-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

export const secondArguments = {
  forceDelete: { reason: 'a test' }, scale: 1, remove: 'node01', readmit: 'node01',
  previewScale: 1, resizeGateway: 1, previewResizeGateway: 1, replace: { pool: 'workers' }, previewReplace: { pool: 'workers' },
  disown: 'node01', previewDisown: 'node01', adopt: { machines: ['node01'] }, previewAdopt: { machines: ['node01'] },
};

export const toSnakeCase = (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
const methodsOf = ({ constructor }) => [constructor, Object.getPrototypeOf(constructor)]
  .flatMap((it) => Object.getOwnPropertyNames(it.prototype)).filter((name) => name !== 'constructor');

/** Returns a driver for each back end, from the environment. */
export function createDrivers(servers) {
  const kubeconfig = join(folder, 'kubeconfig');
  writeFileSync(kubeconfig, JSON.stringify({
    'current-context': 'lab',
    contexts: [{ name: 'lab', context: { cluster: 'lab', user: 'lab' } }],
    clusters: [{ name: 'lab', cluster: { server: servers.paletteUrl } }],
    users: [{ name: 'lab', user: { token: 'made-up' } }],
  }));
  return {
    palette: Driver.fromEnv({ timeoutMs: 60_000 }),
    cluster_api: Driver.clusterApi({ maas: maas.Client.fromEnv(), kubeconfig, timeoutMs: 60_000 }),
    pools: PoolDriver.fromEnv({ timeoutMs: 60_000 }),
  };
}

/** Returns each method with the kinds of argument that it accepts. Fails for a method that the table lacks. */
export function listMethods(backEnd, driver) {
  return methodsOf(driver).filter((method) => !table.other_arguments.split(' ').includes(toSnakeCase(method))).map((method) => {
    const [, kinds] = Object.entries(table[backEnd]).find(([methods]) => methods.split(' ').includes(toSnakeCase(method)));
    return [method, kinds.split(' ').filter(Boolean)];
  });
}

/** Returns each method that reaches a server, with a function that calls it with further options. */
export function listCalls(backEnd, driver) {
  const others = { ...table.other_calls, ...table[`${backEnd}_calls`] };
  const withDocument = listMethods(backEnd, driver).filter(([method, kinds]) => kinds.length > 0 && method !== 'vendorInstallers');
  return [
    ...withDocument.map(([method, kinds]) => [method, [table.documents[kinds.includes(backEnd) ? backEnd : kinds[0]] ?? 'lab', secondArguments[method]]]),
    ...methodsOf(driver).map((method) => [method, others[toSnakeCase(method)]]).filter(([, required]) => required),
  ].map(([method, required]) => [method, (options) => driver[method](...required.filter(Boolean), options)]);
}
