/** Sends calls to the native module and handles their cancellation. */

import { setImmediate } from 'node:timers/promises';
import { types } from 'node:util';

import { cancelOn, ended } from './cancel.js';
import { type ErrorInfo, invalidInput, toError } from './error.js';
import { marked } from './kinds.js';
import { type LogRecord, currentLogger, tellLogger } from './log.js';
import { CallHandle, type Wanted } from './native.js';
import { optionsOf, plain } from './plain-data.js';
import type { ResponseLog, ResponseMeta } from './response.js';
import type { WaitProgress } from './wait.js';

/** Options that every API call accepts. */
export interface CallOptions {
  /**
   * Cancels the call. The promise rejects with the signal's reason.
   *
   * If the call may already have changed something, it rejects with a new error of the same class instead. That error's
   * `cause` is the reason, and its `hint` says what may have changed and how to check.
   */
  signal?: AbortSignal | undefined;
  /**
   * Timeout for each attempt, in milliseconds. Overrides the client's timeout. For a list, this is the maximum time
   * without receiving data.
   */
  timeoutMs?: number | undefined;
}

type Envelope = { value: unknown } | { error: ErrorInfo };

type Start = (arguments_: string, options: string, handle: CallHandle, listener: () => void) => Promise<string>;

/** @internal Internal settings and listeners for one call. */
export interface Hearing {
  log?: ResponseLog | undefined;
  onProgress?: ((progress: WaitProgress) => void) | undefined;
  /** Receives the events of an operation. */
  onEvent?: (event: unknown) => void;
  /** Receives the hook requests of an operation. */
  onQuestion?: (question: unknown) => void;
  /** The name of the API in log records. */
  logger?: string;
  /** The array that receives the items of a list result. */
  elements?: unknown[];
  /** Receives the result of the call. A list arrives in chunks. */
  onAnswer?: (answer: unknown) => void;
  /** The token of the page to fetch. */
  page?: string | undefined;
  /** Cancels the call when its result is no longer needed. */
  stop?: AbortSignal;
  /** Whether the call polls until a state is reached. */
  waits?: boolean;
}

/** @internal */
export function open(envelope: string): unknown {
  const opened = JSON.parse(envelope) as Envelope;
  if ('error' in opened) throw toError(opened.error);
  return opened.value;
}

/** Calls in progress. If the process exits, the resources that they may leave behind are printed. */
const underWay = new Set<CallHandle>();

process.on('exit', () => {
  for (const handle of underWay) {
    const left = handle.left();
    if (left !== null) console.error(`(palette-maas) ${toError(JSON.parse(left) as ErrorInfo).message}`);
  }
});

/** @internal Starts an operation and waits for it, or for the caller's signal. */
export async function call(start: Start, arguments_: object | string | null, options?: CallOptions | null, hearing: Hearing = {}): Promise<unknown> {
  const { signal, ...others } = optionsOf(options);
  // Signals and listeners never reach the native module, so their spelling is checked here.
  const stays = (value: unknown): boolean => typeof value === 'function' || value instanceof AbortSignal;
  const rest = Object.fromEntries(Object.entries(others).map(([name, value]) => [name, stays(value) || value]));
  if (signal !== undefined && signal !== null && typeof signal.throwIfAborted !== 'function') {
    throw invalidInput('`signal` must be an AbortSignal');
  }
  if (hearing.onProgress !== undefined && hearing.onProgress !== null && typeof hearing.onProgress !== 'function') {
    throw invalidInput('`onProgress` must be a function');
  }
  signal?.throwIfAborted();
  const logger = hearing.logger === undefined ? undefined : currentLogger();
  const wanted: Wanted = {};
  if (logger) wanted.records = true;
  if (hearing.log) wanted.heads = true;
  if (hearing.waits) wanted.looks = true;
  if (hearing.page !== undefined) wanted.page = hearing.page;
  const handle = new CallHandle(wanted);
  const cancel = (): void => handle.cancel();
  let thrown: { reason: unknown } | undefined;
  // An error in a listener cancels the call. An async listener may reject later.
  const fail = (reason: unknown): void => {
    thrown ??= { reason };
    handle.cancel();
  };
  const listen = (): void => {
    for (const text of handle.takeTold()) {
      const told = JSON.parse(text) as { progress?: WaitProgress; event?: unknown; question?: unknown; record?: Omit<LogRecord, 'logger'>; head?: ResponseMeta; warning?: string };
      if (told.warning !== undefined) process.emitWarning(told.warning, 'PaletteMaasWarning');
      if (told.head) hearing.log?.all.push(told.head);
      if (told.record && logger && hearing.logger) tellLogger(logger, { logger: hearing.logger, ...told.record });
      if (told.event) hearing.onEvent?.(told.event);
      if (told.question) hearing.onQuestion?.(told.question);
      if (told.progress && !thrown) {
        try {
          const heard: unknown = hearing.onProgress?.(told.progress);
          if (types.isPromise(heard)) heard.catch(fail);
        } catch (reason) {
          fail(reason);
        }
      }
    }
  };
  const forget = [cancelOn(signal, cancel), cancelOn(hearing.stop, cancel)];
  underWay.add(handle);
  try {
    const envelope = await start(stringify(arguments_), stringify(rest), handle, listen);
    listen();
    if (thrown) throw ended(thrown.reason, handle.left());
    // Return a result that arrived despite the signal, because the request has taken effect.
    if (signal?.aborted && isCancelled(envelope)) throw ended(signal.reason, handle.left());
    const value = open(envelope);
    if (hearing.elements) await take(handle, hearing.elements, hearing.onAnswer);
    else hearing.onAnswer?.(value);
    return value;
  } finally {
    underWay.delete(handle);
    for (const end of forget) end();
  }
}

async function take(handle: CallHandle, elements: unknown[], onAnswer?: (answer: unknown) => void): Promise<void> {
  const chunks: unknown[][] = [];
  for (let piece = handle.takeElements(); piece !== null; piece = handle.takeElements()) {
    // A long list must not block the event loop.
    if (chunks.length > 0) await setImmediate();
    const found = JSON.parse(piece) as unknown[];
    onAnswer?.(found);
    chunks.push(found);
  }
  for (const chunk of chunks.reverse()) for (const element of chunk) elements.push(element);
}

function isCancelled(envelope: string): boolean {
  return envelope.startsWith('{"error"') && (JSON.parse(envelope) as { error: ErrorInfo }).error.kind === 'CANCELLED';
}

/** @internal Serializes the caller's arguments to JSON. With `takesObjects`, API objects are tagged with their type. */
export function stringify(value: object | string | null | undefined, takesObjects = false): string {
  return JSON.stringify(plain(value ?? null, takesObjects ? marked : undefined));
}
