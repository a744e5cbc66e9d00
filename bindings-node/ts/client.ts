/** How a client is made, and what those of all servers share. */

import { extraAuthorities } from './authorities.js';
import { open, stringify } from './call.js';
import { Calls, type Secret } from './calls.js';
import { decided } from './decisive.js';
import { invalidInput, PaletteMaasError } from './error.js';
import { environment, NativeClient } from './native.js';
import { optionsOf } from './plain-data.js';
import type { ResponseLog } from './response.js';
import type { Settings } from './settings.js';
import { simulatedServers } from './simulations.js';
import { clockOfEnvironment, SimulatedClock } from './testbed.js';

/**
 * How a client is configured. Without `url` and `apiKey` both are read from the environment. Options that are `undefined`, because a
 * variable is not set, are refused where they decide which server is reached.
 */
export interface ClientOptions extends Settings {
  /** The server's URL. */
  url?: string;
  /** The API key. It is never printed. */
  apiKey?: string | Secret;
  /** The clock of waiters: a testbed's, so that they wait in simulated time. */
  clock?: SimulatedClock | undefined;
}

interface Opened {
  native: NativeClient;
  /** The base of the API. */
  url: string;
}

/** @internal The native client behind one or several of ours. */
class Source {
  readonly #open: () => Opened;
  /** Whether the environment says which server is meant. */
  readonly #follows: boolean;
  #opened: Opened | undefined;
  #testbed: object | undefined;

  constructor(open: () => Opened, follows: boolean) {
    this.#open = open;
    this.#follows = follows;
  }

  /** A client that a module made when it was loaded reaches the testbed that a test starts later, and never the real servers again. */
  get opened(): Opened {
    const testbed = this.#follows ? simulatedServers() : undefined;
    if (!this.#opened || (testbed && testbed !== this.#testbed)) {
      this.#opened = this.#open();
      this.#testbed = testbed;
    }
    return this.#opened;
  }

  /** The same server, in another scope. */
  scoped(project?: string): Source {
    return new Source(() => ({ ...this.opened, native: this.opened.native.scoped(project) }), this.#follows);
  }

  /** The same server for the calls of one handle, which looks its name up once. */
  forHandle(): Source {
    return new Source(() => ({ ...this.opened, native: this.opened.native.forHandle() }), this.#follows);
  }

  close(): void {
    this.#opened?.native.close();
  }
}

/** @internal The way to one server. */
export class Connection {
  constructor(
    readonly source: Source,
    readonly api: 'maas' | 'palette',
    readonly log?: ResponseLog,
  ) {}

  get native(): NativeClient {
    return this.source.opened.native;
  }

  forHandle(): Connection {
    return new Connection(this.source.forHandle(), this.api, this.log);
  }

  get url(): string {
    return this.source.opened.url;
  }
}

/** @internal Reads `()`, `(options)` and `(url, apiKey, options)`. */
export function connect(api: Connection['api'], ...all: unknown[]): Connection {
  const [first, apiKey, more] = all;
  if (first instanceof Connection) return first;
  if (all.length > 0 && (first === undefined || first === null)) {
    throw invalidInput("the server's URL is missing", 'without any argument, URL and key are read from the environment');
  }
  const url = typeof first === 'string' || first instanceof URL;
  const key = all.length > 1 ? { apiKey: apiKey ?? null } : {};
  const options = optionsOf((url ? more : first) as ClientOptions & { project?: unknown }, 'an object with `url` and `apiKey`');
  const given = url ? { ...options, url: String(first), ...key } : options;
  const isNamed = 'url' in given || 'apiKey' in given;
  decided(given, 'url', 'apiKey');
  // With a server that is named, `null` says that there is no project.
  if (!(isNamed && 'project' in given && given.project === null)) decided(given, 'project');
  const source = new Source(() => {
    const { clock = isNamed ? undefined : clockOfEnvironment(api), ...options } = given;
    if (clock !== undefined && clock !== null && !(clock instanceof SimulatedClock)) {
      throw invalidInput('`clock` is not the clock of a testbed');
    }
    const native = new NativeClient();
    const authorities = options.onlyTheseCa === true ? undefined : extraAuthorities();
    return { native, url: open(native.open(api, stringify(options), environment(), clock?.native, authorities)) as string };
  }, !isNamed);
  try {
    void source.opened;
  } catch (error) {
    if (isNamed || !mayBeSetLater(error)) throw error;
  }
  return new Connection(source, api);
}

/** Whether a test may still start the servers that the environment does not name: modules are loaded before that. */
function mayBeSetLater(error: unknown): boolean {
  const isTest = ['NODE_TEST_CONTEXT', 'VITEST', 'JEST_WORKER_ID'].some((name) => name in process.env);
  return isTest && error instanceof PaletteMaasError && / (is|are) not set/.test(error.message);
}

/** What the clients of all servers can do. */
export abstract class AnyClient extends Calls implements Disposable {
  readonly #groups = new Map<unknown, Calls>();

  /** @internal The calls of this class; always the same object, so that what a test puts in the place of a call is what the program calls. */
  _group<T extends Calls>(calls: new (connection: Connection) => T): T {
    const group = this.#groups.get(calls) ?? new calls(this._connection);
    this.#groups.set(calls, group);
    return group as T;
  }

  /** The base of the API, e.g. `http://10.11.12.13:5240/MAAS/api/2.0/`. */
  get baseUrl(): string {
    return this._connection.url;
  }

  /** Lets go of the connections; later calls are refused, also those of clients that were made of this one. */
  close(): void {
    this._connection.source.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** The same client, which also tells the heads of all answers to `log`. */
  withResponseLog(log: ResponseLog): this {
    const { source, api } = this._connection;
    return this._with(new Connection(source, api, log));
  }

  /** @internal The same client on another connection. */
  _with(connection: Connection): this {
    return new (this.constructor as new (connection: Connection) => this)(connection);
  }
}
