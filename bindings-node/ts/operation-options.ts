/** The options of the drivers' calls and operations, and their validation. */

import { fileURLToPath } from 'node:url';

import type { CallOptions } from './call.js';
import { invalidInput } from './error.js';
import type { SavedPlan } from './lifecycle-types.js';
import { advice } from './native.js';
import { optionsOf } from './plain-data.js';

/** Options for cancelling a driver call or operation. */
export type OperationOptions = Pick<CallOptions, 'signal'> & {
  /**
   * Maximum duration of the call, or of each document of a set, in milliseconds. Default: the driver's timeout for an
   * operation, and else none. Changes that have started continue after a timeout; repeat the call to resume.
   */
  timeoutMs?: number | undefined;
};

/** An approved plan: a preview of the same call or its `agreement`, as an object, parsed from JSON, or as a saved file. */
export type ApprovedPlan = SavedPlan | { agreement?: SavedPlan | null } | string | URL;

/** @internal Converts a `file:` URL to the path that the native module reads. */
export function pathIfUrl(value: unknown): unknown {
  return value instanceof URL ? fileURLToPath(value) : value;
}

/** @internal */
export function checked(options: OperationOptions | null | undefined): OperationOptions {
  const given = optionsOf(options);
  rejectUnknown(Object.keys(given), ['signal', 'timeoutMs'], '');
  const { signal } = given;
  if (signal !== undefined && !(signal instanceof AbortSignal)) throw invalidInput('`signal` must be an AbortSignal');
  return signal ? { signal } : {};
}

/** @internal Fails for the first name that is not `known`. */
export function rejectUnknown(names: string[], known: string[], operation: string): void {
  const other = names.find((name) => !known.includes(name));
  if (other === undefined) return;
  throw invalidInput(`unknown option \`${other}\``, advice('option', operation, other) ?? `valid options are \`${known.join('`, `')}\``);
}
