/** Client construction, and the base class of the MAAS and Palette clients. */

import { extraAuthorities } from './authorities.js';
import { open, stringify } from './call.js';
import { Calls, type Secret } from './calls.js';
import { decided } from './decisive.js';
import { invalidInput, PaletteMaasError } from './error.js';
import { environment, NativeClient, projectUid } from './native.js';
import { optionsOf } from './plain-data.js';
import type { ResponseLog } from './response.js';
import type { Settings } from './settings.js';
import { simulatedServers, watchReplacement } from './simulations.js';
import { clockOfEnvironment, SimulatedClock } from './testbed.js';

/**
 * Options for creating a client. If you omit `url` and `apiKey`, both are read from the environment.
 *
 * Options that select the server must not be explicitly `undefined`, which usually indicates an unset variable.
 */
export interface ClientOptions extends Settings {
  /** The URL of the MAAS or Palette API. */
  url?: string;
  /** The API key. It is never printed. */
  apiKey?: string | Secret;
  /** The clock used for polling and waiting. Pass a testbed's clock to wait in simulated time. */
  clock?: SimulatedClock | undefined;
}

interface Opened {
  native: NativeClient;
  /** The base URL of the API. */
  url: string;
}

/** @internal The native client that one or more TypeScript clients share. */
class Source {
  readonly #open: () => Opened;
  /** Whether the server's URL comes from the environment. */
  readonly #follows: boolean;
  #opened: Opened | undefined;
  #testbed: object | undefined;

  constructor(open: () => Opened, follows: boolean) {
    this.#open = open;
    this.#follows = follows;
  }

  /**
   * Returns the native client. A client created at module load switches to a testbed that starts later, and never
   * switches back to the real servers.
   */
  get opened(): Opened {
    const testbed = this.#follows ? simulatedServers() : undefined;
    if (!this.#opened || (testbed && testbed !== this.#testbed)) {
      this.#opened = this.#open();
      this.#testbed = testbed;
    }
    return this.#opened;
  }

  /** For a driver, which keeps the current connection: returns a test of whether a simulator has replaced its server. */
  watchReplacement(): () => boolean {
    return this.#follows ? watchReplacement(this.opened.url) : () => false;
  }

  /** Returns a source for the same server with a different scope. */
  scoped(project?: string): Source {
    return new Source(() => ({ ...this.opened, native: this.opened.native.scoped(project) }), this.#follows);
  }

  /** Returns a copy of the client for one handle, which resolves the handle's name only once. */
  forHandle(): Source {
    return new Source(() => ({ ...this.opened, native: this.opened.native.forHandle() }), this.#follows);
  }

  close(): void {
    this.#opened?.native.close();
  }
}

/** @internal A connection to one MAAS or Palette server. */
export class Connection {
  constructor(
    readonly source: Source,
    readonly api: 'maas' | 'palette',
    readonly log?: ResponseLog,
  ) {}

  get native(): NativeClient {
    return this.source.opened.native;
  }

  /** Returns a copy of the connection that stays open when this one is closed. */
  forCleanup(): Connection {
    const opened = { ...this.source.opened, native: this.native.forCleanup() };
    return new Connection(new Source(() => opened, false), this.api, this.log);
  }

  forHandle(): Connection {
    return new Connection(this.source.forHandle(), this.api, this.log);
  }

  get url(): string {
    return this.source.opened.url;
  }
}

/** @internal Creates a connection from the constructor arguments: `()`, `(options)` or `(url, apiKey, options)`. */
export function connect(api: Connection['api'], ...all: unknown[]): Connection {
  const [first, apiKey, more] = all;
  if (first instanceof Connection) return first;
  if (all.length > 0 && (first === undefined || first === null)) {
    throw invalidInput("the server's URL is missing", 'pass `url`, or pass no arguments to read the URL and API key from the environment');
  }
  const url = typeof first === 'string' || first instanceof URL;
  const key = all.length > 1 ? { apiKey: apiKey ?? null } : {};
  const options = optionsOf((url ? more : first) as ClientOptions & { project?: unknown }, 'an object with `url` and `apiKey`');
  const given = url ? { ...options, url: String(first), ...key } : options;
  const isNamed = 'url' in given || 'apiKey' in given;
  decided(given, 'url', 'apiKey');
  // With an explicit URL, `null` means that there is no project.
  if (!(isNamed && 'project' in given && given.project === null)) decided(given, 'project');
  const source = new Source(() => {
    const { clock = isNamed ? undefined : clockOfEnvironment(api), ...options } = given;
    if (api === 'palette' && 'project' in options) options.project = projectKey(options.project);
    if (clock !== undefined && clock !== null && !(clock instanceof SimulatedClock)) {
      throw invalidInput('`clock` must be the clock of a testbed');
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

/** @internal Returns the UID of a project object, and any other value as it is. */
export function projectKey(project: unknown): unknown {
  return typeof project === 'object' && project !== null && 'metadata' in project ? open(projectUid(stringify(project, true))) : project;
}

/**
 * Whether to defer an error about missing variables, because a test may start a testbed after its modules are loaded.
 */
function mayBeSetLater(error: unknown): boolean {
  const isTest = ['NODE_TEST_CONTEXT', 'VITEST', 'JEST_WORKER_ID'].some((name) => name in process.env);
  return isTest && error instanceof PaletteMaasError && / (is|are) not set/.test(error.message);
}

/** Base class of the MAAS and Palette clients. */
export abstract class AnyClient extends Calls implements Disposable {
  readonly #groups = new Map<unknown, Calls>();

  /**
   * @internal Returns the cached instance of a method group, so that a test's mock is visible to the code under test.
   */
  _group<T extends Calls>(calls: new (connection: Connection) => T): T {
    const group = this.#groups.get(calls) ?? new calls(this._connection);
    this.#groups.set(calls, group);
    return group as T;
  }

  /** The base URL of the API, such as `http://10.11.12.13:5240/MAAS/api/2.0/`. */
  get baseUrl(): string {
    return this._connection.url;
  }

  /** Closes the client's connections. Later calls fail, including calls on clients derived from this client. */
  close(): void {
    this._connection.source.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** Returns a client that records the status and headers of each response in `log`. */
  withResponseLog(log: ResponseLog): this {
    const { source, api } = this._connection;
    return this._with(new Connection(source, api, log));
  }

  /** @internal Creates a client of the same class with another connection. */
  _with(connection: Connection): this {
    return new (this.constructor as new (connection: Connection) => this)(connection);
  }
}

// Other SDKs rotate the key this way. Here, the assignment would have no effect.
Object.defineProperty(AnyClient.prototype, 'apiKey', {
  configurable: true,
  set(): never {
    throw invalidInput('cannot set `apiKey`', 'to rotate the key, create a new client with the new `apiKey`, and close this one');
  },
});
