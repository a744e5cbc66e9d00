/** Options and progress reports for calls that wait for a state. */

import type { CallOptions } from './call.js';

/** A progress report, sent after each poll while a call waits for a state. */
export interface WaitProgress {
  /** A description of what the call is waiting for. */
  subject: string;
  /** The observed state, or the error message if this poll failed and will be retried. */
  state: string;
  /** Whether the state has changed since the previous poll. */
  changed: boolean;
  /** Number of polls so far, including this poll. */
  looks: number;
  /** Milliseconds since the wait started, measured on the client's clock. */
  elapsed_ms: number;
}

/** The timeout and polling interval of a wait. Durations are in milliseconds on the client's clock. */
export interface WaitOptions extends Pick<CallOptions, 'signal'> {
  /** Maximum time to wait. 0 polls once. Default: one hour. */
  timeoutMs?: number | undefined;
  /** The delay after the first poll. It grows by 50% after each poll that finds no change. Default: 5,000. */
  minDelayMs?: number | undefined;
  /** Maximum delay between polls. Default: 30,000. */
  maxDelayMs?: number | undefined;
  /** Called after each poll of a wait. If the callback throws, the wait fails with the callback's error. */
  onProgress?: ((progress: WaitProgress) => void) | undefined;
}
