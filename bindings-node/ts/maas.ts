/** Typed client for the Canonical MAAS API 2.0. */

import type { Secret } from './calls.js';
import './external.js';

import type { CallOptions } from './call.js';
import { type ClientOptions, connect, type Connection } from './client.js';
import { ClientCalls } from './maas/client.js';
import { type Fields, Response } from './response.js';

export type { ClientOptions } from './client.js';
export type { Fields, Response } from './response.js';
export * from './maas/index.js';
export { NodeStatus as MachineStatus } from './maas/machine.js';

/** What a call of any kind sends beside method and path. */
export interface AnyCall {
  /** The query; a list repeats the name. */
  query?: Fields | undefined;
  /** A form, which nearly every operation takes. */
  form?: Fields | undefined;
  /** Anything else than a form. */
  body?: string | Uint8Array | undefined;
  /** The content type of `body`. Default `application/octet-stream`. */
  content_type?: string | undefined;
}

/**
 * A client of one MAAS server.
 *
 * ```ts
 * const client = new maas.Client({ url: 'http://10.11.12.13:5240/MAAS', apiKey: 'consumer:token:secret' });
 * const ready = await client.machines.list({ pool: 'prod', status: 'Ready' });
 * ```
 *
 * Without `url` and `apiKey` both are read from `MAAS_URL` and `MAAS_API_KEY`.
 */
export class Client extends ClientCalls {
  constructor(options?: ClientOptions);
  constructor(url: string | URL, apiKey: string | Secret, options?: ClientOptions);
  /** A client without a key, which can do little else than `logIn`. */
  constructor(url: string | URL);
  /** @internal */
  constructor(connection: Connection);
  constructor(...given: unknown[]) {
    super(connect('maas', ...given));
  }

  /**
   * Any call of the API, with the same credentials, retries and errors as all others.
   *
   * `path` is relative to the API's base and keeps its final slash (`tags/`, `machines/p77gwg/`); an operation is the
   * query field `op`. A GET, PUT or DELETE is repeated after a failure in doubt, a POST is not.
   *
   * ```ts
   * await client.call('POST', 'tags/', { form: { name: 'gpu' } });
   * ```
   */
  async call(method: string, path: string, content?: AnyCall, call?: CallOptions): Promise<Response> {
    return new Response(await this._value('Client.call', { method, path }, { content }, call));
  }
}
