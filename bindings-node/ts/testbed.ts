/** Simulated MAAS and Palette servers on loopback, with a simulated clock and fault injection. */

import './external.js';

import { withSnakeCase } from './any-case.js';
import { call, type CallOptions } from './call.js';
import { decided } from './decisive.js';
import { invalidInput } from './error.js';
import { NativeTestbed } from './native.js';
import { optionsOf } from './plain-data.js';
import { addSimulator, simulate, simulatedServers } from './simulations.js';

/** Options for starting the simulated MAAS and Palette servers. */
export interface TestbedOptions {
  /** Simulated seconds per real second. Default: 1. */
  speed?: number | undefined;
  /**
   * Instead of running at a speed, advance the clock only while its clients wait, and skip those waits.
   *
   * A busy computer then cannot cause a timeout. `setTimeout` does not advance the clock.
   */
  virtualTime?: boolean | undefined;
  /** Seed for the simulator's random numbers, which makes runs repeatable. Default: 0. */
  seed?: number | undefined;
  /** Start with the simulated clock paused. */
  paused?: boolean | undefined;
  /** The port to listen on at 127.0.0.1. Default: 0, which selects a free port. */
  port?: number | undefined;
  /** Initial simulated time. Default: now. */
  startTime?: Date | undefined;
  /** Serve HTTPS, with a certificate signed by the testbed's own CA. See {@link Testbed.caPem}. */
  tls?: boolean | undefined;
  /** Make every simulated machine work. By default, `node22`, `node23` and `node24` are faulty. */
  healthy?: boolean | undefined;
  /** Make Palette do everything that public sources say of a real one. Default: off, unless `PALETTE_MAAS_SIMULATE_STRICT` is `1`. */
  strict?: boolean | undefined;
  /** MAAS version to simulate: 2.9, 3.2, 3.4 to 3.8, or 4.0. Default: `'3.7'`. */
  maasVersion?: string | undefined;
  /** Add Ready machines until the region has this many. Default: only the recorded machines. */
  machines?: number | undefined;
  /**
   * Point every client that has no explicit `url` to this testbed and its simulated clock, until the testbed stops.
   *
   * Use it to test code without modifying it. It also affects clients that already exist. It sets these variables in
   * `process.env`:
   *
   * - `MAAS_URL`, `MAAS_API_KEY`, `PALETTE_URL`, `PALETTE_API_KEY` and `PALETTE_PROJECT`.
   * - `PALETTE_MAAS_SIMULATED_CLOCK`, which shares the simulated clock with child processes.
   * - Variables that could select other servers, such as `PALETTE_MAAS_PROFILE`, which are unset.
   * - `SSL_CERT_FILE`, if `tls` is set.
   */
  environment?: boolean;
}

/** A fault to inject: which requests it affects, what happens to them, and how often. */
export interface Fault {
  /** The HTTP method to match, or `*` for any method. */
  method: string;
  /** The request path to match. `*` matches any characters, including slashes. */
  path: string;
  /** The type of fault to inject. */
  kind: 'refuse' | 'reset_after_headers' | 'delay' | 'status' | 'cut' | 'garbage' | 'rate_limit' | 'content_type' | 'trouble';
  /** Match only requests for this MAAS operation (the `op` parameter). */
  op?: string | undefined;
  /** Number of matching requests to let through before the fault starts. */
  skip?: number | undefined;
  /** Maximum number of requests to affect. Default: unlimited. */
  count?: number | undefined;
  /** Probability that a matching request is affected, from 0 to 1. */
  probability?: number | undefined;
  /** Whether the server still processes the request, even though its response is lost or replaced. */
  deedDone?: boolean | undefined;
  /** The same as `deedDone`, in snake case. */
  deed_done?: boolean | undefined;
  /** The length of a `delay` fault, in milliseconds of real time. */
  ms?: number | undefined;
  /** The HTTP status code that a `status` fault returns. */
  status?: number | undefined;
  /** The `Retry-After` header that a `status` fault returns, in seconds. */
  retryAfter?: number | undefined;
  /** The same as `retryAfter`, in snake case. */
  retry_after?: number | undefined;
  /** The response body that a `status` fault returns. */
  body?: string | undefined;
  /** Number of body bytes that a `cut` fault sends before it truncates the response. */
  bytes?: number | undefined;
  /** The `Content-Type` header that a `content_type` fault returns. */
  value?: string | undefined;
  /** The Palette failure that a `trouble` fault causes in the cluster or gateway that the request targets. */
  trouble?:
    | 'stuck_deletion'
    | 'failed_deployments'
    | 'silent_agent'
    | 'failed_pack'
    | 'slow_packs'
    | 'expired_credentials'
    | 'gateway_down'
    | 'gateway_restarting';
  /** The duration of a `trouble` fault, in simulated seconds. Default: unlimited. */
  seconds?: number | undefined;
}

/** A request that the simulator received, with credentials removed. */
export interface SeenRequest {
  id: number;
  /** Wall time of arrival, in milliseconds since the epoch. */
  wall_ms: number;
  /** Simulated time of arrival, in milliseconds since the epoch. */
  sim_ms: number;
  method: string;
  path: string;
  query: string;
  headers: [string, string][];
  body: string;
  /** The HTTP status of the response. `null` if the request is still in progress or got no response. */
  status: number | null;
  /** The kind of fault that was applied. */
  fault: string | null;
  /** The hostname of the running machine that this request powered off without a shutdown, if any. */
  power_cut: string | null;
}

/** A resource that a test created or allocated and did not clean up. */
export interface Leftover {
  kind: string;
  id: string;
  name: string;
  detail: string;
}

/** A physical disk of a simulated machine, and whether its data was wiped. */
export interface Disk {
  /** The device name, such as `sda`. */
  name: string;
  /** The serial number; empty if it has none. */
  serial: string;
  /** The disk size in bytes. */
  size: number;
  /** Whether MAAS has a record of the disk. A disk deleted from MAAS reappears when the machine is commissioned. */
  known: boolean;
  /** Whether the disk's data is intact since the testbed started, or since the last {@link Testbed.fillDisks}. */
  survived: boolean;
  /** The action that first wiped the disk, such as `deployment of ubuntu/jammy`, `disk erasing` or `test fio`. */
  wiped_by: string | null;
  /** The simulated time at which the disk was wiped, in milliseconds since the epoch. */
  wiped_at_ms: number | null;
}

/** A user account in the simulated Palette. */
export interface PaletteUser {
  /** `Tenant Admin`, `Project Admin`, `Project Editor` or `Project Viewer`. */
  role: string;
  /** The email address to log in with. */
  email: string;
  password: string;
  /** An API key of this user. */
  api_key: string;
}

interface Urls {
  maasUrl: string;
  maasApiKey: string;
  maasUserApiKey: string;
  paletteUrl: string;
  paletteApiKey: string;
  paletteUsers: PaletteUser[];
  paletteProjectUid: string;
  paletteGatewayUid: string;
  caPem: string | null;
}

/** The clock that controls time in the simulated servers. */
export class SimulatedClock {
  /** @internal */
  readonly native: NativeTestbed;

  /** @internal */
  constructor(native: NativeTestbed) {
    this.native = native;
  }

  /** Returns the current simulated time. */
  now(): Date {
    return new Date(this.native.now());
  }

  /** Advances the clock by the given number of milliseconds, and runs all events that become due. */
  async advance(milliseconds: number, options?: CallOptions): Promise<void> {
    await call((...parts) => this.native.call('clock.advance', ...parts), { ms: milliseconds }, options);
  }

  /** Pauses the simulated clock. */
  pause(): void {
    this.native.pause();
  }

  /** Resumes the simulated clock after a pause. */
  resume(): void {
    this.native.resume();
  }
}

/** @internal Returns the simulated clock if the environment points to a testbed in this process. */
export function clockOfEnvironment(api: 'maas' | 'palette'): SimulatedClock | undefined {
  const servers = simulatedServers();
  if (!(servers instanceof Testbed)) return undefined;
  const { MAAS_URL, PALETTE_URL } = process.env;
  return (api === 'maas' ? MAAS_URL === servers.maasUrl : PALETTE_URL === servers.paletteUrl) ? servers.clock : undefined;
}

/**
 * Simulated MAAS and Palette servers for tests, running on loopback.
 *
 * Create a testbed with {@link start}. Stop it with {@link Testbed.stop} or `await using`. Pass its `clock` to your
 * clients, so that a deployment takes seconds. You can inject faults, inspect the request history and check for
 * leftover resources.
 *
 * ```ts
 * import { maas, testbed } from 'palette-maas';
 *
 * const bed = await testbed.start({ virtualTime: true, healthy: true });
 * const client = new maas.Client(bed.maasUrl, bed.maasApiKey, { clock: bed.clock });
 * await client.machines.allocate();
 * console.log(await bed.leftovers()); // Lists the allocated machine.
 * await bed.stop();
 * ```
 */
export class Testbed implements AsyncDisposable {
  /** @internal */
  readonly native: NativeTestbed;
  /** The simulated clock. Pass it to your clients so that they wait in simulated time. */
  readonly clock: SimulatedClock;
  /** The URL of the simulated MAAS region. */
  readonly maasUrl: string;
  /** The MAAS API key of the `admin` user. */
  readonly maasApiKey: string;
  /** The MAAS API key of `user1`, a non-admin user. */
  readonly maasUserApiKey: string;
  /** The URL of the simulated Palette API. */
  readonly paletteUrl: string;
  /** The Palette API key, which is sent in the `ApiKey` header. */
  readonly paletteApiKey: string;
  /** The simulated Palette users, one per role. */
  readonly paletteUsers: PaletteUser[];
  /** The UID of the simulated Palette project, `Default`. */
  readonly paletteProjectUid: string;
  /** The UID of the simulated private cloud gateway. */
  readonly paletteGatewayUid: string;
  /** The testbed's CA certificate in PEM format, if the testbed serves HTTPS. */
  readonly caPem: string | null;
  #leaveEnvironment: (() => void) | undefined;

  /** @internal */
  constructor(native: NativeTestbed, urls: Urls) {
    this.native = native;
    this.clock = new SimulatedClock(native);
    this.maasUrl = urls.maasUrl;
    this.maasApiKey = urls.maasApiKey;
    this.maasUserApiKey = urls.maasUserApiKey;
    this.paletteUrl = urls.paletteUrl;
    this.paletteApiKey = urls.paletteApiKey;
    this.paletteUsers = urls.paletteUsers;
    this.paletteProjectUid = urls.paletteProjectUid;
    this.paletteGatewayUid = urls.paletteGatewayUid;
    this.caPem = urls.caPem;
  }

  /** @internal */
  async _enterEnvironment(): Promise<void> {
    const variables = (await this.#call('environment', {})) as [string, string][];
    this.#leaveEnvironment = simulate(this, Object.fromEntries(variables));
  }

  /**
   * Injects a fault into future matching requests, and returns the fault's ID.
   *
   * A `trouble` fault affects the cluster or gateway that the request names or creates. For example, a fault on `POST
   * /v1/spectroclusters/maas` affects the next new cluster.
   */
  async injectFault(fault: Fault, options?: CallOptions): Promise<number> {
    return (await this.#call('fault.order', withSnakeCase(fault, ['deedDone', 'retryAfter']), options)) as number;
  }

  /** Removes all injected faults. */
  async clearFaults(options?: CallOptions): Promise<void> {
    await this.#call('fault.clear', {}, options);
  }

  /** Makes the machine's next deployment fail with the given reason. */
  async failNextDeploy(hostname: string, reason: string, options?: CallOptions): Promise<void> {
    await this.#call('machine.fail_next_deploy', { hostname, reason }, options);
  }

  /**
   * Makes a MAAS testing script fail on the machine and print `output`.
   *
   * The script fails `times` times, or until you call {@link Testbed.passTests}.
   */
  async failTest(
    hostname: string,
    script: string,
    how: { output?: string; times?: number } = {},
    options?: CallOptions,
  ): Promise<void> {
    await this.#call('machine.fail_test', { hostname, script, ...optionsOf(how) }, options);
  }

  /** Makes all testing scripts pass again on the machine. */
  async passTests(hostname: string, options?: CallOptions): Promise<void> {
    await this.#call('machine.pass_tests', { hostname }, options);
  }

  /** Sets the duration of the machine's future deployments, in simulated milliseconds. */
  async slowDeploy(hostname: string, milliseconds: number, options?: CallOptions): Promise<void> {
    await this.#call('machine.slow_deploy', { hostname, milliseconds }, options);
  }

  /** Sets how long the machine takes to boot after each power-on, in simulated milliseconds. */
  async slowStart(hostname: string, milliseconds: number, options?: CallOptions): Promise<void> {
    await this.#call('machine.slow_start', { hostname, milliseconds }, options);
  }

  /** Shuts the machine down from its operating system, as `ssh … poweroff` would. */
  async shutDown(hostname: string, options?: CallOptions): Promise<void> {
    await this.#call('machine.shut_down', { hostname }, options);
  }

  /** Makes Palette offer a gateway upgrade, as it does after a new Palette release. */
  async offerGatewayUpgrade(options?: CallOptions): Promise<void> {
    await this.#call('gateway.offer_upgrade', {}, options);
  }

  /** Returns the requests that the servers received, oldest first. */
  async history(options?: CallOptions): Promise<SeenRequest[]> {
    return (await this.#call('history', {}, options)) as SeenRequest[];
  }

  /** Resets the simulator to its initial state. */
  async reset(options?: CallOptions): Promise<void> {
    await this.#call('reset', {}, options);
  }

  /** Lists the resources that were created or allocated since the start and have not been cleaned up. */
  async leftovers(options?: CallOptions): Promise<Leftover[]> {
    return (await this.#call('leftovers', {}, options)) as Leftover[];
  }

  /**
   * Returns the machine's physical disks, including disks that were deleted from MAAS.
   *
   * Deploying to disk clears every disk that MAAS knows. Erasing on release clears every physical disk.
   */
  async disks(hostname: string, options?: CallOptions): Promise<Disk[]> {
    return (await this.#call('machine.disks', { hostname }, options)) as Disk[];
  }

  /** Writes new data to all of the machine's disks. {@link Testbed.disks} then reports whether this data survives. */
  async fillDisks(hostname: string, options?: CallOptions): Promise<void> {
    await this.#call('machine.fill_disks', { hostname }, options);
  }

  /** Sets the machine's serial number. Each of its disks gets one too: `serial`, a dash and the disk's name. */
  async setSerial(hostname: string, serial: string, options?: CallOptions): Promise<void> {
    await this.#call('machine.set_serial', { hostname, serial }, options);
  }

  /** Stops the simulated MAAS and Palette servers. */
  async stop(options?: CallOptions): Promise<void> {
    this.#leaveEnvironment?.();
    this.#leaveEnvironment = undefined;
    await this.#call('stop', {}, options);
  }

  #call(operation: string, arguments_: object, options?: CallOptions): Promise<unknown> {
    return call((...parts) => this.native.call(operation, ...parts), arguments_, options);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }
}

/** Starts the simulated MAAS and Palette servers on loopback. */
export async function start(options: TestbedOptions & CallOptions = {}): Promise<Testbed> {
  // Otherwise the code under test would connect to the real servers in the environment.
  const given = optionsOf(options);
  decided(given, 'environment');
  const native = new NativeTestbed();
  const { startTime, environment, signal, timeoutMs, ...rest } = given;
  if (startTime !== undefined && startTime !== null && !(startTime instanceof Date && Number.isFinite(startTime.getTime()))) {
    throw invalidInput('`startTime` must be a valid Date');
  }
  const urls = await call((...parts) => native.call('start', ...parts), { ...rest, startTime: startTime?.getTime() }, { signal, timeoutMs });
  const testbed = new Testbed(native, urls as Urls);
  addSimulator(testbed.maasUrl);
  if (environment) await testbed._enterEnvironment();
  return testbed;
}

/** The setup and teardown functions of a test runner: `before` and `after`, or `beforeAll` and `afterAll`. */
export interface Hooks {
  before?: ((start: () => Promise<void>) => unknown) | undefined;
  after?: ((stop: () => Promise<void>) => unknown) | undefined;
  beforeAll?: ((start: () => Promise<void>) => unknown) | undefined;
  afterAll?: ((stop: () => Promise<void>) => unknown) | undefined;
  /** If provided, the simulator is reset before each test. */
  beforeEach?: ((reset: () => Promise<void>) => unknown) | undefined;
}

/**
 * Runs a testbed for the tests in a file or a `describe` block.
 *
 * Clients without an explicit `url` connect to it. Call the returned function inside a test to get the testbed. By
 * default, a simulated hour takes about four seconds.
 *
 * ```ts
 * // With vitest or @jest/globals, import and pass beforeAll and afterAll instead.
 * import { after, before, beforeEach, test } from 'node:test';
 * const bed = useTestbed({ after, before, beforeEach }, { virtualTime: true });
 * test('releases every machine', async () => {
 *   await myProgram();
 *   assert.deepEqual(await bed().leftovers(), []);
 * });
 * ```
 */
export function useTestbed(hooks: Hooks, options?: TestbedOptions): () => Testbed {
  const before = hooks.before ?? hooks.beforeAll;
  const after = hooks.after ?? hooks.afterAll;
  if (!before || !after) throw invalidInput("the test runner's hooks are missing", 'pass `{ before, after }` or `{ beforeAll, afterAll }`');
  let running: Testbed | undefined;
  before(async () => {
    const given = optionsOf(options);
    running = await start({ speed: given.virtualTime ? 1 : 1000, healthy: true, environment: true, ...given });
  });
  hooks.beforeEach?.(async () => {
    await running?.reset();
  });
  after(async () => {
    await running?.stop();
    running = undefined;
  });
  return () => {
    if (!running) throw invalidInput('the testbed is not running', 'use it inside a test');
    return running;
  };
}
