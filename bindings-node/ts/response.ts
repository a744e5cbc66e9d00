/** Response metadata, and the raw responses that `client.call()` returns. */

import { inspect } from 'node:util';

/** The status, headers and timing of an HTTP response, with secrets redacted. */
export interface ResponseMeta {
  /** The name of the operation that sent the request, such as `machine.deploy`. */
  operation: string;
  /** The HTTP status code of the response. */
  status: number;
  /** The response headers, with lowercase names. */
  headers: Record<string, string>;
  /** Number of attempts up to and including this response. */
  attempts: number;
  /** Milliseconds from the start of this attempt until the response headers arrived. */
  elapsedMs: number;
}

/** Records the status and headers of each response. Attach it with `client.withResponseLog(log)`. */
export class ResponseLog {
  /** All responses in order of arrival, including responses to attempts that were retried. */
  readonly all: ResponseMeta[] = [];

  /** The most recent response, or `undefined` if no response has arrived yet. */
  get last(): ResponseMeta | undefined {
    return this.all.at(-1);
  }
}

type Field = string | number | boolean;

/** Query or form parameters, keyed by name. */
export type Fields = Record<string, Field | Field[] | null | undefined>;

/** The raw response from `client.call()`. Printing it omits the body, which may contain secrets. */
export class Response {
  /** The HTTP status code of the response. */
  readonly status: number;
  /** The response headers, with lowercase names and with secrets redacted. */
  readonly headers: Record<string, string>;
  /** Number of attempts that the request took. */
  readonly attempts: number;
  readonly #body: Buffer;

  /** @internal */
  constructor(answer: { status: number; headers: Record<string, string> | null; attempts: number; body: string }) {
    this.status = answer.status;
    this.headers = answer.headers ?? {};
    this.attempts = answer.attempts;
    this.#body = Buffer.from(answer.body, 'base64');
  }

  /** The raw response body. */
  get body(): Uint8Array {
    return new Uint8Array(this.#body);
  }

  /** Returns the response body as text. */
  text(): string {
    return this.#body.toString('utf8');
  }

  /** Parses the response body as JSON. */
  json(): unknown {
    return JSON.parse(this.text());
  }

  /** @internal */
  [inspect.custom](): string {
    return `Response { status: ${this.status}, attempts: ${this.attempts}, ${this.#body.length} bytes }`;
  }
}
