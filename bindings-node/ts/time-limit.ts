/** `signal` and `timeoutMs` for calls that are not a single API call. */

import { failure, invalidInput } from './error.js';
import { checked, type OperationOptions } from './operation-options.js';
import { optionsOf } from './plain-data.js';

/** Node.js runs a timer with a longer delay at once. */
const MAX_DELAY_MS = 2 ** 31 - 1;

/** Runs `work` with a signal that also aborts after `timeoutMs`. The call then fails with a `TimeoutError`. */
export async function withTimeLimit<T>(
  options: OperationOptions | undefined, work: (signal: AbortSignal | undefined) => Promise<T>, hint = 'raise `timeoutMs`',
): Promise<T> {
  const { signal } = checked(options);
  const { timeoutMs } = optionsOf(options);
  signal?.throwIfAborted();
  if (timeoutMs === undefined) return work(signal);
  if (typeof timeoutMs !== 'number' || !(timeoutMs > 0)) throw invalidInput('`timeoutMs` must be a number greater than 0');

  const expiry = new AbortController();
  const timer = setTimeout(() => expiry.abort(), Math.min(timeoutMs, MAX_DELAY_MS));
  try {
    return await work(signal ? AbortSignal.any([signal, expiry.signal]) : expiry.signal);
  } catch (error) {
    if (!expiry.signal.aborted || signal?.aborted) throw error;
    throw failure('TIMEOUT', `the call did not finish within ${timeoutMs} ms`, hint);
  } finally {
    clearTimeout(timer);
  }
}
