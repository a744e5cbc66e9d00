/** What all drivers share: their queries, and the rule that a test must not write to real servers. */

import { call, open, stringify } from './call.js';
import type { Connection } from './client.js';
import { invalidInput } from './error.js';
import { environment, lifecycle, type NativeDriver } from './native.js';
import type { OperationOptions } from './operation-options.js';
import { withTimeLimit } from './time-limit.js';
import { inWordsToo } from './words.js';

/** For each client of a driver, a test of whether a simulator has replaced the variables that it was created from. */
const replacements = new WeakMap<NativeDriver, (() => boolean)[]>();

/** @internal */
export function watchClients(driver: NativeDriver, ...connections: Connection[]): void {
  replacements.set(driver, connections.map((connection) => connection.source.watchReplacement()));
}

function onlyReads(name: string): boolean {
  return open(lifecycle('only_reads', [stringify({ name })])) as boolean;
}

/** @internal */
export function checkMayRun(driver: NativeDriver, name: string): void {
  if (!replacements.get(driver)?.some((isReplaced) => isReplaced()) || onlyReads(name)) return;
  throw invalidInput(
    'refusing to write: this driver was created from environment variables that a simulator has since replaced',
    'call `fromEnv()` again inside the test; to change the real server, pass its `url` and `apiKey` to the client',
  );
}

/** @internal */
export async function runQuery<T>(
  driver: NativeDriver, name: string, kind: string, given: object | string | null, options?: OperationOptions,
): Promise<T> {
  checkMayRun(driver, name);
  const hint = onlyReads(name) ? undefined : 'the call may have made a part of its changes; repeat it with a higher `timeoutMs`';
  const query = (signal?: AbortSignal): Promise<unknown> => call((...parts) => driver.ask(name, environment(), ...parts), given, { signal }, { logger: 'driver' });
  return inWordsToo(kind, (await withTimeLimit(options, query, hint)) as T);
}
