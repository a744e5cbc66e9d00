/** Forwards the clients' log records to a function that you provide. */

import { types } from 'node:util';

import { invalidInput } from './error.js';

/** A log record from an API call. Secrets known to the client are redacted. */
export interface LogRecord {
  /** The source of the record, such as `maas`. */
  logger: string;
  level: 'error' | 'warn' | 'info' | 'debug' | 'trace';
  /** The log message, such as `call ended`, `call failed` or `retrying`. */
  message: string;
  /**
   * Structured fields, such as `operation`, `method`, `path` (with placeholders), `status`, `attempts`, `duration_ms`
   * and `code`.
   */
  fields: Record<string, unknown>;
}

/** A function that receives log records. If it throws, the error becomes a process warning and the call continues. */
export type Logger = (record: LogRecord) => void;

let current: Logger | undefined;

/**
 * Sets the logger for all future calls, including calls on existing clients.
 *
 * Pass `null` or no argument to disable logging. Logging is off by default.
 *
 * ```ts
 * setLogger(({ level, message, fields }) => console.error(level, message, fields));
 * ```
 */
export function setLogger(logger?: Logger | null): void {
  if (logger != null && typeof logger !== 'function') throw invalidInput('the logger must be a function that takes a log record');
  current = logger ?? undefined;
}

/** @internal */
export function currentLogger(): Logger | undefined {
  return current;
}

/** @internal */
export function tellLogger(logger: Logger, record: LogRecord): void {
  const failed = (error: unknown): void => process.emitWarning(`the logger threw an error: ${String(error)}`, 'PaletteMaasWarning');
  try {
    const heard = logger(record) as unknown;
    if (types.isPromise(heard)) heard.catch(failed);
  } catch (error) {
    failed(error);
  }
}
