/** Typed client for the Canonical MAAS API 2.0. */

import type { Secret } from './calls.js';
import './external.js';

import type { CallOptions } from './call.js';
import { withSnakeCase } from './any-case.js';
import { type ClientOptions, connect, type Connection } from './client.js';
import { ClientCalls } from './maas/client.js';
import { type Fields, Response } from './response.js';

export type { BorrowedMachines, BorrowOptions } from './borrow.js';
export type { ClientOptions } from './client.js';
export type { Fields, Response } from './response.js';
export * from './maas/index.js';
export { NodeStatus as MachineStatus } from './maas/machine.js';

/** The query and body of a raw request sent with {@link Client.call}. */
export interface AnyCall {
  /** Query parameters. An array value repeats the parameter. */
  query?: Fields | undefined;
  /** Form fields, which most MAAS operations expect. */
  form?: Fields | undefined;
  /** A raw request body, for endpoints that do not take a form. */
  body?: string | Uint8Array | undefined;
  /** The content type of `body`. Default `application/octet-stream`. */
  contentType?: string | undefined;
  /** The same as `contentType`, in snake case. */
  content_type?: string | undefined;
}

/**
 * A client for the MAAS API.
 *
 * Collections such as `client.machines` list and create objects. Handles such as `client.machine('node02')` act on one
 * object. {@link Client.call} sends a raw request to any endpoint.
 *
 * Pass `url` and `apiKey`, such as `http://10.11.12.13:5240/MAAS` and `consumer:token:secret`. If you omit both, the
 * client reads `MAAS_URL` and `MAAS_API_KEY`.
 *
 * ```ts
 * import { maas } from 'palette-maas';
 *
 * const client = new maas.Client();
 * for (const machine of await client.machines.list({ status: 'Ready' })) {
 *   console.log(machine.hostname, machine.cpu_count);
 * }
 * ```
 */
export class Client extends ClientCalls {
  /** Creates an instance whose servers and API keys come from the environment variables. */
  static fromEnv(options: Omit<ClientOptions, 'url' | 'apiKey'> = {}): Client {
    return new Client(options);
  }

  constructor(options?: ClientOptions);
  constructor(url: string | URL, apiKey: string | Secret, options?: ClientOptions);
  /** Creates a client without an API key. Call `logIn` first, because most calls require authentication. */
  constructor(url: string | URL);
  /** @internal */
  constructor(connection: Connection);
  constructor(...given: unknown[]) {
    super(connect('maas', ...given));
  }

  /**
   * Sends a raw request to any MAAS endpoint, with the client's authentication, retries and error handling.
   *
   * `path` is relative to the API base URL and includes the trailing slash (`tags/`, `machines/p77gwg/`). Put the name
   * of a MAAS operation in the `op` query parameter. If the outcome of a request is unknown, GET, PUT and DELETE are
   * retried, but POST is not.
   *
   * ```ts
   * await client.call('POST', 'tags/', { form: { name: 'gpu' } });
   * ```
   */
  async call(method: string, path: string, content?: AnyCall, call?: CallOptions): Promise<Response> {
    return new Response(await this._value('Client.call', { method, path }, { content: content && withSnakeCase(content, ['contentType']) }, call));
  }
}
