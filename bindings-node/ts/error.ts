/** The SDK's error classes. All extend {@link PaletteMaasError}, and their codes are the same in every language. */

import { constants } from 'node:os';

import type { Problem, Resource } from './lifecycle-types.js';

/** The fields of an error, as the native module reports them. */
export interface ErrorInfo {
  /** The code of the error's category, such as `REFUSED`. */
  kind: string;
  /** The stable error code, such as `NOT_FOUND` or `E_FORCE_TOO_EARLY`. */
  code: string;
  /** What failed, without the code, the operation name, the evidence or the hint. */
  message: string;
  /** The full error message, with the evidence and the hint on separate lines. */
  text: string;
  /** One action that fixes the problem. */
  hint: string | null;
  /** The name of the operation that failed, such as `machine.deploy`. */
  operation: string | null;
  /** The error code that the server returned. */
  serverCode: string | null;
  /** The server's reference ID for this response. Include it when you contact the server's operators. */
  reference: string | null;
  /** The HTTP status code, if the server responded. */
  status: number | null;
  /** Number of attempts made, or 0 if no request was sent. */
  attempts: number;
  /** The response body with secrets redacted. */
  body: string | null;
  /** Validation messages for the rejected input fields, keyed by field name. */
  fields: Record<string, string[]>;
  /** Structured data about the error, such as the values that caused a `RefusedError`. */
  details: unknown;
  /** Time to wait before retrying the failed request, in milliseconds. */
  retryAfterMs: number | null;
  /** Whether retrying the same call later may succeed. */
  retryable: boolean;
  /** The message of the underlying error. */
  cause: string | null;
}

/** Structured data about an error. */
export interface ErrorDetails {
  /** The resources that the operation created before it failed. */
  created?: Resource[];
  /** All validation errors and blockers, each with its location in the document. */
  problems?: Problem[];
  /** Additional data, which depends on the error code. */
  [name: string]: unknown;
}

/** Builds the underlying error, with a Node-style `code` such as `ECONNREFUSED`. */
function causeWithCode(text: string): Error {
  const cause = new Error(text);
  const number = Number(/\(os error (\d+)\)/.exec(text)?.[1]);
  const known = Object.entries(constants.errno).find(([, value]) => value === number);
  const code = known?.[0] ?? (text.includes('failed to lookup address') ? 'ENOTFOUND' : undefined);
  return code === undefined ? cause : Object.assign(cause, { code });
}

/** The property that identifies an error's kind across multiple installed copies of this package. */
const KIND = Symbol.for('palette-maas.kind');

/**
 * The base class of the errors that this package throws.
 *
 * Test for a subclass, such as {@link NotFoundError}, or compare the stable `code`. `hint` suggests a fix, and
 * `retryable` tells you whether a retry may succeed. Errors never contain secrets.
 *
 * Print or log `message`: it has the code and what failed, followed by one line for each piece of evidence and one for
 * the hint. `hint` does not include the evidence.
 *
 * ```text
 * E_CAPACITY: not enough machines for pool "storage": need 12, found 8
 *   requires: 1 CPU, resource pool "default"
 *   hint: add a matching machine, or lower the requirements in pools[0].machines
 * ```
 *
 * ```ts
 * import { maas, PaletteMaasError } from 'palette-maas';
 *
 * try {
 *   await new maas.Client().machines.allocate({ min_cpu: 4096 });
 * } catch (error) {
 *   if (!(error instanceof PaletteMaasError)) throw error;
 *   console.log(error.message);
 * }
 * ```
 */
export class PaletteMaasError extends Error {
  /** Makes `instanceof` also match errors from another copy of this package, if npm has installed several versions. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    const kind = (value as { [KIND]?: string } | null | undefined)?.[KIND];
    const isSame = kind !== undefined && (this === PaletteMaasError || classes[kind] === this);
    return isSame || Function.prototype[Symbol.hasInstance].call(this, value);
  }

  override readonly name: string = 'PaletteMaasError';
  /** The stable error code, such as `NOT_FOUND` or `E_FORCE_TOO_EARLY`. */
  readonly code: string;
  /** One action that fixes the problem. The supporting facts are in `message`. */
  readonly hint: string | null;
  /** The name of the operation that failed, such as `machine.deploy`. */
  readonly operation: string | null;
  /** The error code that the server returned. */
  readonly serverCode: string | null;
  /** The server's reference ID for this response. Include it when you contact the server's operators. */
  readonly reference: string | null;
  /** The HTTP status code, if the server responded. */
  readonly status: number | null;
  /** Number of attempts made, or 0 if no request was sent. */
  readonly attempts: number;
  /** The response body with secrets redacted. */
  readonly body: string | null;
  /** Validation messages for the rejected input fields, keyed by field name. */
  readonly fields: Record<string, string[]>;
  /** Structured data about the error, such as the values that caused a `RefusedError`. */
  readonly details: ErrorDetails | null;
  /** Time to wait before retrying the failed request, in milliseconds. */
  readonly retryAfterMs: number | null;
  /** Whether retrying the same call later may succeed. */
  readonly retryable: boolean;

  /** Creates an error with the code of its class, for example for a stub: `new NotFoundError('no such machine')`. */
  constructor(message: string | ErrorInfo = '', options?: { cause?: unknown }) {
    const info = typeof message === 'string' ? infoOf(codeOf(new.target), message) : message;
    super(info.text, info.cause === null ? options : { cause: causeWithCode(info.cause) });
    this.code = info.code;
    this.hint = info.hint;
    this.operation = info.operation;
    this.serverCode = info.serverCode;
    this.reference = info.reference;
    this.status = info.status;
    this.attempts = info.attempts;
    this.body = info.body;
    this.fields = info.fields;
    this.details = info.details as ErrorDetails | null;
    this.retryAfterMs = info.retryAfterMs;
    this.retryable = info.retryable;
    Object.defineProperty(this, KIND, { value: info.kind });
  }

  /** Returns the error's fields, including `message`, which `JSON.stringify` would otherwise omit. */
  toJSON(): object {
    return { ...this, message: this.message };
  }
}

/** An argument, option or document is invalid. No request was sent. */
export class InvalidInputError extends PaletteMaasError { override readonly name = 'InvalidInputError'; }
/** The server rejected a value. `fields` names the invalid fields if the server reports them. */
export class BadRequestError extends PaletteMaasError { override readonly name = 'BadRequestError'; }
/** The server rejected the credentials. */
export class UnauthorizedError extends PaletteMaasError { override readonly name = 'UnauthorizedError'; }
/** The credentials lack permission for this action, or the object is locked. */
export class ForbiddenError extends PaletteMaasError { override readonly name = 'ForbiddenError'; }
/** The object belongs to a different Palette scope (project or tenant) than the client. */
export class ScopeError extends PaletteMaasError { override readonly name = 'ScopeError'; }
/** The object does not exist, or is not visible with these credentials. */
export class NotFoundError extends PaletteMaasError { override readonly name = 'NotFoundError'; }
/** An object with this name exists already. */
export class AlreadyExistsError extends PaletteMaasError { override readonly name = 'AlreadyExistsError'; }
/** The server no longer provides this endpoint. */
export class GoneError extends PaletteMaasError { override readonly name = 'GoneError'; }
/** The object's current state does not allow this action. */
export class StateConflictError extends PaletteMaasError { override readonly name = 'StateConflictError'; }
/** MAAS has no free machine that satisfies the constraints. */
export class NoMatchingMachineError extends PaletteMaasError { override readonly name = 'NoMatchingMachineError'; }
/** The server is still rate-limiting requests after all retries. */
export class RateLimitedError extends PaletteMaasError { override readonly name = 'RateLimitedError'; }
/** The server is temporarily unavailable. */
export class UnavailableError extends PaletteMaasError { override readonly name = 'UnavailableError'; }
/** The server reported an internal error. */
export class ServerError extends PaletteMaasError { override readonly name = 'ServerError'; }
/** The request may or may not have taken effect. Check the current state before you retry. */
export class OutcomeUnknownError extends PaletteMaasError { override readonly name = 'OutcomeUnknownError'; }
/** The client could not connect to the server. No request was sent. */
export class ConnectError extends PaletteMaasError { override readonly name = 'ConnectError'; }
/** The TLS handshake failed; nothing was sent. */
export class TlsError extends PaletteMaasError { override readonly name = 'TlsError'; }
/** The connection failed while the client was waiting for or reading the response. */
export class TransportError extends PaletteMaasError { override readonly name = 'TransportError'; }
/** The server responded with a redirect. The client never follows redirects. */
export class RedirectedError extends PaletteMaasError { override readonly name = 'RedirectedError'; }
/** The server rejected the request's timestamp, because the client and server clocks differ. */
export class ClockSkewError extends PaletteMaasError { override readonly name = 'ClockSkewError'; }
/** The server's version does not support this call. */
export class ServerTooOldError extends PaletteMaasError { override readonly name = 'ServerTooOldError'; }
/** The response does not have the expected format. */
export class DecodeError extends PaletteMaasError { override readonly name = 'DecodeError'; }
/** The response exceeds the configured size limit. */
export class TooLargeError extends PaletteMaasError { override readonly name = 'TooLargeError'; }
/** The request or wait timed out. */
export class TimeoutError extends PaletteMaasError { override readonly name = 'TimeoutError'; }
/** The object being waited for entered a failed state. */
export class FailedStateError extends PaletteMaasError { override readonly name = 'FailedStateError'; }
/** The call was cancelled by something other than an `AbortSignal`. */
export class CancelledError extends PaletteMaasError { override readonly name = 'CancelledError'; }
/** A lifecycle rule does not allow this request. `code` gives the specific reason (`E_…`). */
export class RefusedError extends PaletteMaasError { override readonly name = 'RefusedError'; }
/** A bug in this library. Please report it. */
export class InternalError extends PaletteMaasError { override readonly name = 'InternalError'; }

const classes: Record<string, new (info: ErrorInfo) => PaletteMaasError> = {
  INVALID_INPUT: InvalidInputError,
  BAD_REQUEST: BadRequestError,
  UNAUTHORIZED: UnauthorizedError,
  FORBIDDEN: ForbiddenError,
  SCOPE: ScopeError,
  NOT_FOUND: NotFoundError,
  ALREADY_EXISTS: AlreadyExistsError,
  GONE: GoneError,
  STATE_CONFLICT: StateConflictError,
  NO_MATCHING_MACHINE: NoMatchingMachineError,
  RATE_LIMITED: RateLimitedError,
  UNAVAILABLE: UnavailableError,
  SERVER_ERROR: ServerError,
  OUTCOME_UNKNOWN: OutcomeUnknownError,
  CONNECT: ConnectError,
  TLS: TlsError,
  TRANSPORT: TransportError,
  REDIRECTED: RedirectedError,
  CLOCK_SKEW: ClockSkewError,
  SERVER_TOO_OLD: ServerTooOldError,
  DECODE: DecodeError,
  TOO_LARGE: TooLargeError,
  TIMEOUT: TimeoutError,
  FAILED_STATE: FailedStateError,
  CANCELLED: CancelledError,
  REFUSED: RefusedError,
  INTERNAL: InternalError,
};

/** @internal Creates an error that originates in the TypeScript layer. */
export function failure(code: string, message: string, hint: string | null = null): PaletteMaasError {
  const text = `${code}: ${message}${hint === null ? '' : `\n  hint: ${hint}`}`;
  return toError({ ...infoOf(code, message), text, hint });
}

/** @internal */
export function invalidInput(message: string, hint?: string): PaletteMaasError {
  return failure('INVALID_INPUT', message, hint);
}

/** @internal */
export function toError(info: ErrorInfo): PaletteMaasError {
  return new (classes[info.kind] ?? PaletteMaasError)(info);
}

function codeOf(type: { prototype: object }): string {
  return Object.entries(classes).find(([, known]) => known === type || Object.prototype.isPrototypeOf.call(known, type))?.[0] ?? '';
}

function infoOf(code: string, message: string): ErrorInfo {
  return {
    kind: code, code, message, text: message, hint: null, operation: null, serverCode: null, reference: null, status: null, attempts: 0,
    body: null, fields: {}, details: null, retryAfterMs: null, retryable: false, cause: null,
  };
}
