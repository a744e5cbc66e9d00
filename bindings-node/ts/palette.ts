/** Typed client for the Spectro Cloud Palette API, as far as clusters on MAAS need it. */

import type { Secret } from './calls.js';
import './external.js';

import type { CallOptions } from './call.js';
import { type ClientOptions as AnyClientOptions, connect, Connection } from './client.js';
import { invalidInput } from './error.js';
import { ClientCalls } from './palette/client.js';
import type { Fields } from './response.js';

export type { Fields } from './response.js';
export * from './palette/index.js';

/**
 * How a client is configured. Without `url` and `apiKey` both are read from the environment; with a `url` alone, `logIn` comes
 * first.
 */
export interface ClientOptions extends AnyClientOptions {
  /** Calls apply to this project, by name or uid. Without it they apply to the tenant. */
  project?: string;
}

/** What a call of any kind sends beside method and path. */
export interface AnyCall {
  /** The query; a list repeats the name. */
  query?: Fields | undefined;
  /** The body, sent as JSON. */
  body?: unknown;
}

/**
 * A client of Palette.
 *
 * ```ts
 * const client = new palette.Client({ url: 'https://api.spectrocloud.com', apiKey: 'my-api-key', project: 'Default' });
 * for await (const cluster of client.clusters.list()) console.log(cluster.metadata.name);
 * ```
 *
 * Without `url` and `apiKey` both are read from `PALETTE_URL` and `PALETTE_API_KEY`, and the project from
 * `PALETTE_PROJECT`.
 */
export class Client extends ClientCalls {
  constructor(options?: ClientOptions);
  constructor(url: string | URL, apiKey: string | Secret, options?: ClientOptions);
  /** A client without a key, which can only `logIn`. */
  constructor(url: string | URL);
  /** @internal */
  constructor(connection: Connection);
  constructor(...given: unknown[]) {
    super(connect('palette', ...given));
  }

  /** The same client, whose calls apply to this project: its uid or its name, which is looked up at the first call. */
  project(nameOrUid: string): this {
    if (typeof nameOrUid !== 'string' || nameOrUid === '') throw invalidInput('`project` is no name and no uid');
    return this.#scoped(nameOrUid);
  }

  /** The same client, whose calls apply to the tenant. */
  tenant(): this {
    return this.#scoped();
  }

  #scoped(project?: string): this {
    const { source, api, log } = this._connection;
    return this._with(new Connection(source.scoped(project), api, log));
  }

  /**
   * Any call of the API, with the same credentials, scope, retries and errors as all others. Answers the JSON value that
   * came, `null` if there was none.
   *
   * ```ts
   * await client.call('GET', '/v1/users/info');
   * ```
   */
  async call(method: string, path: string, content?: AnyCall, call?: CallOptions): Promise<unknown> {
    return this._value('Client.call', { method, path }, { content }, call);
  }
}
