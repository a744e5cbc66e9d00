/** Cancels calls when an `AbortSignal` is aborted. */

import { types } from 'node:util';

import { type ErrorInfo, toError } from './error.js';

/**
 * The calls to cancel for each signal. They share one listener, because Node warns about a leak above ten listeners.
 */
const waiting = new WeakMap<AbortSignal, Set<() => void>>();

function cancelAll(this: AbortSignal): void {
  for (const cancel of waiting.get(this) ?? []) cancel();
}

/** @internal Calls `cancel` when the signal is aborted. Returns a function that unsubscribes. */
export function cancelOn(signal: AbortSignal | null | undefined, cancel: () => void): () => void {
  if (!signal) return () => {};
  const calls = waiting.get(signal) ?? new Set();
  waiting.set(signal, calls.add(cancel));
  // Adding the same listener twice has no effect.
  signal.addEventListener('abort', cancelAll);
  return () => {
    calls.delete(cancel);
    if (calls.size === 0) signal.removeEventListener('abort', cancelAll);
  };
}

/**
 * @internal Returns the error for a call that the caller cancelled.
 *
 * The abort reason may be shared with other calls, so it is never modified. If the call left resources behind, this
 * returns a new error of the same class, with a `hint` and with the reason as its `cause`.
 */
export function ended(reason: unknown, left: string | null): unknown {
  if (left === null) return reason;
  const { message } = toError(JSON.parse(left) as ErrorInfo);
  if (typeof reason !== 'object' || reason === null || !Object.isExtensible(reason)) {
    process.emitWarning(message, 'PaletteMaasWarning');
    return reason;
  }
  const { hint } = reason as { hint?: unknown };
  const more: PropertyDescriptorMap = {
    hint: { value: typeof hint === 'string' && hint !== '' ? `${hint}\n${message}` : message, configurable: true, enumerable: true, writable: true },
    cause: { value: reason, configurable: true, writable: true },
  };
  // Node's own abort reasons have a generic message, so extend it.
  if (Object.prototype.toString.call(reason) === '[object DOMException]') {
    const { name, message: words } = reason as DOMException;
    return Object.defineProperties(new DOMException(`${words}; ${message}`, name), more);
  }
  const fields = { ...Object.getOwnPropertyDescriptors(reason), ...more };
  const isError = types.isNativeError(reason);
  // Newer versions of Node compute it from the error itself.
  if (isError) fields['stack'] = { value: reason.stack, configurable: true, writable: true };
  return Object.defineProperties(Object.setPrototypeOf(isError ? new Error() : {}, Object.getPrototypeOf(reason) as object | null), fields);
}
