/** Typed client for the parts of the Spectro Cloud Palette API that clusters on MAAS use. */

import type { Secret } from './calls.js';
import './external.js';

import type { CallOptions } from './call.js';
import { type ClientOptions as AnyClientOptions, connect, Connection, projectKey } from './client.js';
import { invalidInput } from './error.js';
import { ClientCalls } from './palette/client.js';
import type { Project } from './palette/project.js';
import type { Fields } from './response.js';

export type { Fields } from './response.js';
export * from './palette/index.js';

/**
 * Options for creating a Palette client.
 *
 * If you omit `url` and `apiKey`, both are read from the environment. If you pass only `url`, call `logIn` first.
 */
export interface ClientOptions extends AnyClientOptions {
  /** The project that calls apply to, or its name or UID. Without it, calls apply to the tenant. */
  project?: string | Pick<Project, 'metadata'>;
}

/** The query and body of a raw request sent with {@link Client.call}. */
export interface AnyCall {
  /** Query parameters. An array value repeats the parameter. */
  query?: Fields | undefined;
  /** The request body, which is sent as JSON. */
  body?: unknown;
}

/**
 * A client for the Palette API.
 *
 * Collections such as `client.clusters` list and create objects. Handles such as `client.cluster('edge-lab')` act on
 * one object. Calls apply to a project or to the tenant; {@link Client.project} and {@link Client.tenant} change the
 * scope. {@link Client.call} sends a raw request to any endpoint.
 *
 * Pass `url` (such as `https://api.spectrocloud.com`), `apiKey` and `project`. If you omit `url` and `apiKey`, the
 * client reads `PALETTE_URL`, `PALETTE_API_KEY` and `PALETTE_PROJECT`.
 *
 * ```ts
 * import { palette } from 'palette-maas';
 *
 * const client = new palette.Client();
 * for await (const profile of client.clusterProfiles.list()) console.log(profile.metadata.name);
 * ```
 */
export class Client extends ClientCalls {
  /** Creates an instance whose servers and API keys come from the environment variables. */
  static fromEnv(options: Omit<ClientOptions, 'url' | 'apiKey'> = {}): Client {
    return new Client(options);
  }

  constructor(options?: ClientOptions);
  constructor(url: string | URL, apiKey: string | Secret, options?: ClientOptions);
  /** Creates a client without an API key. Call `logIn` before any other method. */
  constructor(url: string | URL);
  /** @internal */
  constructor(connection: Connection);
  constructor(...given: unknown[]) {
    super(connect('palette', ...given));
  }

  /** Returns a client scoped to a project, given by name, UID or object. A name is resolved on the first call. */
  project(project: string | Pick<Project, 'metadata'>): this {
    const nameOrUid = projectKey(project);
    if (typeof nameOrUid !== 'string' || nameOrUid === '') throw invalidInput('`project` must be a project name or UID');
    return this.#scoped(nameOrUid);
  }

  /** Returns a client scoped to the tenant. */
  tenant(): this {
    return this.#scoped();
  }

  #scoped(project?: string): this {
    const { source, api, log } = this._connection;
    return this._with(new Connection(source.scoped(project), api, log));
  }

  /**
   * Sends a raw request to any Palette endpoint, with the client's authentication, scope, retries and error handling.
   *
   * Returns the parsed JSON response, or `null` if the response has no body.
   *
   * ```ts
   * await client.call('GET', '/v1/users/info');
   * ```
   */
  async call(method: string, path: string, content?: AnyCall, call?: CallOptions): Promise<unknown> {
    return this._value('Client.call', { method, path }, { content }, call);
  }
}
