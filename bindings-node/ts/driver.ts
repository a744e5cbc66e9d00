/** Checks, creates, updates and deletes Kubernetes clusters on MAAS machines. */

import './external.js';

import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { inspect } from 'node:util';

import { Awaitable } from './awaitable.js';
import { call, type CallOptions, open, stringify } from './call.js';
import { decided } from './decisive.js';
import { invalidInput, PaletteMaasError } from './error.js';
import type {
  SavedPlan, AppliedCluster, ClusterDocument as ClusterFields, ClusterPreview, CreatedCluster, DeletedCluster, DeletionPreview, Event, GatewayDocument as GatewayFields, GatewayQuestion,
  GatewayStep, InstalledGateway, DriverStatus as Status, MachineHolders, ObservedNode,
  Preflight, Problem, Resource, RepairedMachines, RepairPreview, ServicedPools, ServicePreview, UpdatedCluster, UpdatePreview, WorkerPoolDocument,
} from './lifecycle-types.js';
import type { AddonProfile, AppliedProfile, ClusterProfile, DeletedProfile, PackOverride, ProfileDocument as ProfileFields, ProfilePreview } from './lifecycle-types.js';
import { Client as MaasClient } from './maas.js';
import { documentText, environment, NativeDriver, NativeOperation, readDocument, writeDocument } from './native.js';
import { Client as PaletteClient } from './palette.js';
import { optionsOf, plain } from './plain-data.js';
import { Secret } from './secret.js';
import { clusterRepairOf, type ClusterRepairOptions, type ClusterServiceOptions, clusterServiceOf } from './service.js';
import { inWordsToo } from './words.js';

export type {
  SavedPlan, AppliedCluster, ClusterChange, ClusterPreview, Comparison, CreatedCluster, DeletedCluster, DeletionPreview, Difference, Event, GatewayQuestion, InstalledGateway, Leftover, DriverStatus as Status, Plan,
  Preflight, Problem, Resource, RepairedMachines, RepairPreview, ServicedPools, ServicePreview, UpdatedCluster, UpdatePreview,
} from './lifecycle-types.js';
export type { AppliedProfile, DeletedProfile, PackManifest, PackValueChange, ProfileChange, ProfilePack, ProfilePreview, VariableDefinition } from './lifecycle-types.js';
export type { HeldMachine, HolderKind, MachineHolders } from './lifecycle-types.js';
export type { AffectedResource, Endpoints, ObservedCondition, ObservedMachine, UnhealthyMachine } from './lifecycle-types.js';
// Former names.
export type { Agreement, Look, NodeSeen, RepairedServers } from './lifecycle-types.js';
/** The types of the fields in a document. */
export type {
  AddonProfile, ProfileScope, SecretVariable,
  BackupPolicy, CloudAccount, ClusterProfile, ControlPlaneDocument, Features, ImageRegistry, MaasAccess, MachineRequirements, NetworkDocument, ObservedNode, OsPatching, PackOverride,
  PaletteAccess, Proxy, Scan, ScanPolicy, SecretSource, Strategy, Taint, WorkerPoolDocument,
} from './lifecycle-types.js';
export type { ClusterRepairOptions, ClusterServiceOptions, RepairOptions, ServiceOptions } from './service.js';

/** The source text of each parsed document. Errors use it to report line numbers, even after the document is edited. */
const sources = new WeakMap<object, { text: string; file: string }>();

/** Base class of the cluster, gateway and machine pool documents. */
export abstract class Written<Fields extends object> {
  /** Warnings that were found when the document was parsed. */
  declare readonly warnings: readonly Problem[];

  protected constructor(fields: Fields, warnings: readonly Problem[] = []) {
    if (typeof fields !== 'object' || fields === null) throw invalidInput(`expected the document's fields; for a file or a string, use ${new.target.name}.read() or ${new.target.name}.parse()`);
    Object.assign(this, { schema_version: 1 }, fields);
    Object.defineProperty(this, 'warnings', { value: inWordsToo('Problem', [...warnings]) });
  }

  protected yaml(kind: string): string {
    return open(writeDocument(kind, stringify(this))) as string;
  }
}

/** @internal Parses a document, and keeps its source text so that later errors can report line numbers. */
export function parsed<Document extends object>(
  kind: string, text: string, file: string, make: (fields: never, warnings: Problem[]) => Document,
): Document {
  if (typeof text !== 'string') throw invalidInput(`expected the document as a string, not ${typeof text}`);
  const { document, warnings } = open(readDocument(kind, text, file)) as { document: never; warnings: Problem[] };
  const read = make(document, warnings);
  sources.set(read, { text, file });
  return read;
}

const MAX_FILE_BYTES = 32 * 1024 * 1024;

/** @internal Reads a document file, detecting the text encodings that editors commonly use. */
export async function textOf(path: string | URL): Promise<string> {
  // `end` is inclusive. One byte more than the limit lets the native code report an oversized file.
  const content = await buffer(createReadStream(path, { end: MAX_FILE_BYTES }));
  return open(documentText(content, String(path))) as string;
}

/** @internal */
export function copied<Document extends object>(document: Document, copy: Document): Document {
  const source = sources.get(document);
  if (source) sources.set(copy, source);
  return copy;
}

/** A profile of a cluster in which a pack with a `patch` needs no `values`. */
export type WithPatches<Profile> = Omit<Profile, 'packs'> & { packs?: (Omit<PackOverride, 'values'> & { values?: string })[] };

/** The fields of a cluster document, as methods accept them. */
export interface ClusterInput extends Omit<ClusterFields, 'cluster_profile' | 'addon_profiles'> {
  /** The cluster profile, with this cluster's overrides. */
  cluster_profile?: WithPatches<ClusterProfile> | null;
  /** The add-on profiles to attach and configure. */
  addon_profiles?: WithPatches<AddonProfile>[];
}

/** Gives each pack that has only a patch empty `values`, so that the field is always a string. */
function withPackValues(fields: ClusterInput): ClusterFields {
  const filled = <Profile extends WithPatches<object>>(profile: Profile): Profile => {
    const packs = profile?.packs;
    if (!Array.isArray(packs) || !packs.some((pack) => pack?.patch)) return profile;
    return { ...profile, packs: packs.map((pack) => (pack?.patch ? { values: '', ...pack } : pack)) };
  };
  const copy = { ...fields };
  if (copy.cluster_profile) copy.cluster_profile = filled(copy.cluster_profile);
  if (Array.isArray(copy.addon_profiles)) copy.addon_profiles = copy.addon_profiles.map(filled);
  return copy as ClusterFields;
}

/** The fields of a cluster document. See `examples/cluster.yaml` for a commented example. */
export interface ClusterDocument extends ClusterFields {
  /** The version of the document format. Must be 1. */
  schema_version: number;
  /** The cluster's worker pools. */
  workers: WorkerPoolDocument[];
}

/**
 * The desired state of a Kubernetes cluster, usually read from `cluster.yaml`.
 *
 * The document sets the control plane, the worker pools and the MAAS machines that they need. Pass it to a {@link
 * Driver} to check, preview or apply it. You can edit its fields in code; errors still refer to the lines of the
 * original file. Methods that take a document also accept a plain object with the same fields.
 *
 * ```ts
 * import { ClusterDocument } from 'palette-maas/driver';
 *
 * const document = await ClusterDocument.read('cluster.yaml');
 * for (const pool of document.workers) pool.size += 1;
 * console.log(document.toYaml());
 * ```
 */
export class ClusterDocument extends Written<ClusterFields> {
  /** Creates a document from its fields, without validating them. Use {@link Driver.check} to validate it. */
  constructor(fields: ClusterInput);
  /** @internal */
  constructor(fields: ClusterInput, warnings: readonly Problem[]);
  constructor(fields: ClusterInput, warnings?: readonly Problem[]) {
    super(typeof fields === 'object' && fields !== null ? { workers: [], ...withPackValues(fields) } : fields, warnings);
  }

  /**
   * Reads the document from a YAML or JSON file.
   *
   * @throws {@link InvalidInputError} if the document is invalid. The message gives every problem with its line number,
   * and `details.problems` lists them individually.
   */
  static async read(path: string | URL): Promise<ClusterDocument> {
    return ClusterDocument.parse(await textOf(path), String(path));
  }

  /** Parses the document from YAML or JSON text. `file` is the file name to show in error messages. */
  static parse(text: string, file = 'document'): ClusterDocument {
    return parsed('ClusterDocument', text, file, (fields: ClusterInput, warnings) => new ClusterDocument(fields, warnings));
  }

  /** Serializes the document to YAML. Comments in the original file are not preserved. */
  toYaml(): string {
    return this.yaml('ClusterDocument');
  }

  /** @internal Creates a document from fields that the native module returned. */
  static _of(fields: ClusterInput, warnings: readonly Problem[] = []): ClusterDocument {
    return new ClusterDocument(fields, warnings);
  }

  /** Returns a deep copy of the document. */
  copy(): ClusterDocument {
    return copied(this, new ClusterDocument(structuredClone({ ...this }), this.warnings));
  }

  /**
   * Returns the path of the document's JSON Schema.
   *
   * Use it to get validation in your editor: `# yaml-language-server: $schema=PATH`.
   */
  static schemaPath(): string {
    return join(__dirname, '..', 'schemas', 'cluster-document.json');
  }
}

/** The fields of a gateway document. See `examples/gateway.yaml` for a commented example. */
export interface GatewayDocument extends GatewayFields {
  /** The version of the document format. Must be 1. */
  schema_version: number;
}

/**
 * The desired state of a Palette private cloud gateway (PCG), usually read from `gateway.yaml`.
 *
 * The document contains no secrets, only the names of the environment variables or files that hold them. Pass it to
 * {@link Driver.check} or {@link Driver.installGateway}. {@link Driver.gatewayWizard} builds a document interactively.
 *
 * ```ts
 * import { Driver, GatewayDocument } from 'palette-maas/driver';
 *
 * const gateway = await GatewayDocument.read('gateway.yaml');
 * console.log(gateway.name, gateway.size);
 * console.log(await new Driver().check(gateway));
 * ```
 */
export class GatewayDocument extends Written<GatewayFields> {
  /** Creates a document from its fields, without validating them. Use {@link Driver.check} to validate it. */
  constructor(fields: GatewayFields);
  /** @internal */
  constructor(fields: GatewayFields, warnings: readonly Problem[]);
  constructor(fields: GatewayFields, warnings?: readonly Problem[]) {
    super(fields, warnings);
  }

  /**
   * Reads the document from a YAML or JSON file.
   *
   * @throws {@link InvalidInputError} if the document is invalid. The message gives every problem with its line number,
   * and `details.problems` lists them individually.
   */
  static async read(path: string | URL): Promise<GatewayDocument> {
    return GatewayDocument.parse(await textOf(path), String(path));
  }

  /** Parses the document from YAML or JSON text. `file` is the file name to show in error messages. */
  static parse(text: string, file = 'document'): GatewayDocument {
    return parsed('GatewayDocument', text, file, (fields: GatewayFields, warnings) => new GatewayDocument(fields, warnings));
  }

  /** Serializes the document to YAML. Comments in the original file are not preserved. */
  toYaml(): string {
    return this.yaml('GatewayDocument');
  }

  /** Returns a deep copy of the document. */
  copy(): GatewayDocument {
    return copied(this, new GatewayDocument(structuredClone({ ...this }), this.warnings));
  }

  /**
   * Returns the path of the document's JSON Schema.
   *
   * Use it to get validation in your editor: `# yaml-language-server: $schema=PATH`.
   */
  static schemaPath(): string {
    return join(__dirname, '..', 'schemas', 'gateway-document.json');
  }

  /** @internal Creates a document from the result of the interactive prompts. */
  static _of(fields: GatewayFields): GatewayDocument {
    return new GatewayDocument(fields, []);
  }
}

/** The fields of a profile document. See `examples/profile.yaml` for a commented example. */
export interface ProfileDocument extends ProfileFields {
  /** The version of the document format. Must be 1. */
  schema_version: number;
}

/**
 * One version of a Palette cluster profile, usually read from `profile.yaml`.
 *
 * Pass it to a {@link Driver} to check, preview, apply or delete that version.
 */
export class ProfileDocument extends Written<ProfileFields> {
  /** Creates a document from its fields, without validating them. Use {@link Driver.check} to validate it. */
  constructor(fields: ProfileFields) {
    super(fields);
  }

  /**
   * Reads the document from a YAML or JSON file.
   *
   * @throws {@link InvalidInputError} with every problem in the document and its line number.
   */
  static async read(path: string | URL): Promise<ProfileDocument> {
    return ProfileDocument.parse(await textOf(path), path instanceof URL ? fileURLToPath(path) : path);
  }

  /** Parses YAML or JSON text. `file` names the source in errors, and manifest paths are relative to it. */
  static parse(text: string, file = 'document'): ProfileDocument {
    return parsed('ProfileDocument', text, file, (fields: ProfileFields) => new ProfileDocument(fields));
  }

  /** Serializes the document to YAML. Comments in the original file are not preserved. */
  toYaml(): string {
    return this.yaml('ProfileDocument');
  }

  /** Returns a deep copy of the document. */
  copy(): ProfileDocument {
    return copied(this, new ProfileDocument(structuredClone({ ...this })));
  }

  /** Returns the path of the document's JSON Schema, for validation in your editor. */
  static schemaPath(): string {
    return join(__dirname, '..', 'schemas', 'profile-document.json');
  }
}

function isProfile(document: unknown): document is ProfileFields {
  return document instanceof ProfileDocument || ('packs' in Object(document) && !('domain' in Object(document)));
}

/** Returns the name, or the whole document for a profile, which its name alone does not identify. */
function targetOf(target: string | { name: string }): string | object {
  return isProfile(target) ? written(target) : nameOf(target);
}

/** Return this value from the `ask` callback of {@link Driver.gatewayWizard} to go back to the previous prompt. */
export const BACK: unique symbol = Symbol('back');

/** @internal */
export function written(document: object): object {
  if (typeof document !== 'object' || document === null) {
    throw invalidInput(`expected a ClusterDocument or its fields, not ${typeof document}`, 'read a file with ClusterDocument.read()');
  }
  if ('then' in document) throw invalidInput('expected a ClusterDocument, not a promise', 'await ClusterDocument.read()');
  const fields = plain(document);
  said(fields, '');
  return { fields, ...sources.get(document) };
}

/** Rejects `undefined` values in a document. Otherwise, `{ workers: undefined }` would remove all worker pools. */
function said(value: unknown, path: string): void {
  if (value === undefined) {
    throw invalidInput(`${path} is undefined in the document`, 'set it to a value, or to null for none');
  }
  if (typeof value === 'object' && value !== null) for (const [name, part] of Object.entries(value)) said(part, `${path}/${name}`);
}

/** @internal */
export function nameOf(cluster: string | { name: string }): string {
  if (isProfile(cluster)) throw invalidInput('expected a cluster name or document, not a profile document');
  const name = typeof cluster === 'object' && cluster !== null ? cluster.name : cluster;
  if (typeof name !== 'string' || name === '') throw invalidInput('expected a cluster name or document');
  return name;
}

/** Options for cancelling a driver call or operation. */
export type OperationOptions = Pick<CallOptions, 'signal'>;

/** Options for an operation: its approved plan, timeout and cancellation signal. */
export interface OperationLimits extends OperationOptions {
  /** Maximum duration of this operation, in milliseconds on the MAAS client's clock. Overrides the driver's timeout. */
  timeoutMs?: number | undefined;
  /**
   * The approved plan: a preview of the same call or its `agreement`, either as an object or as parsed from JSON.
   *
   * If the operation would allocate, release or power off a machine beyond this plan, it fails with `PLAN_CHANGED`.
   */
  plan?: SavedPlan | { agreement?: SavedPlan | null };
  /** @hidden The former name of `plan`. */
  agreed?: SavedPlan | { agreement?: SavedPlan | null };
}

/** Options for an operation that can release or redeploy in-use machines. */
export interface ApplyLimits extends OperationLimits {
  /**
   * Maximum number of in-use machines to release or redeploy, such as 2 or `'20%'`.
   *
   * If the plan exceeds it, the call fails with `TOO_MANY_LOST` before it changes anything. Overrides `max_lost` in the
   * document.
   */
  maxLost?: number | string;
}

/** @internal The options of operations that take {@link OperationLimits}. */
export const LIMITS = ['signal', 'timeoutMs', 'plan', 'agreed'];

/** @internal The options of operations that take {@link ApplyLimits}. */
export const APPLY_LIMITS = [...LIMITS, 'maxLost'];

/**
 * Converts the limits for the native module. An `undefined` limit is sent as `null` and rejected, so that it cannot
 * disable the limit.
 */
function limitsOf(limits: ApplyLimits & { ignoreWindows?: boolean | undefined }): object {
  const { timeoutMs, ignoreWindows, plan = null, agreed = null, maxLost = null } = limits;
  return { timeoutMs, ignoreWindows, ...('plan' in limits && { plan }), ...('agreed' in limits && { agreed }), ...('maxLost' in limits && { maxLost }) };
}

/** @internal */
export function checked(options: OperationLimits | null | undefined, known = ['signal']): OperationOptions {
  const given = optionsOf(options);
  const other = Object.keys(given).find((name) => !known.includes(name));
  if (other !== undefined) throw invalidInput(`unknown option \`${other}\``, `valid options are \`${known.filter((name) => name !== 'agreed').join('`, `')}\``);
  const { signal } = given;
  if (signal !== undefined && !(signal instanceof AbortSignal)) throw invalidInput('`signal` must be an AbortSignal');
  return signal ? { signal } : {};
}

/** Builds an operation's request, separating the limits from the operation's own options. */
function withLimits(document: object, own: object, options?: OperationOptions, extra: unknown[] = []): Wanted {
  const limits: Record<string, unknown> = {};
  const others: Record<string, unknown> = {};
  for (const [name, value] of Object.entries({ ...optionsOf(own), ...optionsOf(options) })) (APPLY_LIMITS.includes(name) ? limits : others)[name] = value;
  return { given: [written(document), others, ...extra], options: limits, known: APPLY_LIMITS };
}

/** Thrown when an operation is stopped by its signal or by {@link Operation.stop}. `cause` is the signal's reason. */
export class OperationStopped extends Error {
  override readonly name = 'AbortError';
  /** The error code, which is the same as that of Node's built-in `AbortError`. */
  readonly code = 'ABORT_ERR';
  /** The resources that the operation created, or may have created if the outcome of a request is unknown. */
  readonly created: Resource[];

  /** @internal */
  constructor(message: string, created: Resource[], cause: unknown) {
    super(message, { cause });
    this.created = created;
  }
}

/** @internal The user's hooks for an operation, keyed by their names in the native module. */
export type Hooks = Record<string, (machine: ObservedNode) => unknown>;

/** The arguments, options and hooks for starting an operation. */
interface Wanted {
  given: unknown;
  options?: ApplyLimits | null | undefined;
  /** The valid keys of `options`. */
  known?: string[];
  hooks?: Hooks;
}

interface Question {
  id: number;
  hook: string;
  machine: ObservedNode;
}

/** Running operations. If the process exits, their leftover resources are printed. */
const running = new Set<Operation<unknown>>();

/** Operations that failed before any code awaited them. A later `await` still receives the error. */
const unhandled = new Set<Operation<unknown>>();

process.on('exit', () => {
  for (const operation of running) operation._reportAtExit();
  if (unhandled.size > 0) process.exitCode ||= 1;
});

/**
 * A long-running driver operation, such as `apply()` or `delete()`.
 *
 * Iterate over it with `for await` to receive progress events, `await` it to get the result, or do both. Like a
 * promise, it starts immediately.
 *
 * Leaving the loop, aborting the signal or calling {@link Operation.stop} stops the operation. Nothing is rolled back,
 * and the error or a warning lists the resources left behind. After a failure, they are in the error's
 * `details.created`. To resume, repeat the call; to resume `create()`, call `update()`.
 *
 * ```ts
 * import { PoolDriver, PoolsDocument } from 'palette-maas/pools';
 *
 * const operation = new PoolDriver().apply(await PoolsDocument.read('pools.yaml'));
 * for await (const event of operation) console.log(event);
 * console.log(await operation);
 * ```
 */
export class Operation<T> extends Awaitable<T> implements AsyncIterableIterator<Event> {
  readonly #native = new NativeOperation();
  readonly #stopper = new AbortController();
  readonly #events: Event[] = [];
  readonly #name: string;
  #hooks: Hooks = {};
  readonly #result: Promise<T>;
  #waiting: (() => void)[] = [];
  #ended = false;
  #isHandled = false;
  #write: ((line: string) => unknown) | undefined;

  /** @internal */
  constructor(driver: NativeDriver, name: string, kind: string, wanted: () => Wanted) {
    super();
    this.#name = name;
    this.#result = this.#run(driver, kind, wanted);
    this.#result.catch((error: unknown) => {
      if (this.#isHandled) return;
      unhandled.add(this as Operation<unknown>);
      // `await` attaches its handler in a later microtask, so wait for those as Node does for unhandled rejections.
      setImmediate(() => {
        if (this.#isHandled) return;
        process.emitWarning(`${name} failed, but was not awaited: ${error instanceof Error ? error.message : String(error)}`, 'PaletteMaasWarning');
      });
    });
  }

  /** Marks the result as handled by the caller, and returns it. */
  #markHandled(): Promise<T> {
    this.#isHandled = true;
    unhandled.delete(this as Operation<unknown>);
    return this.#result;
  }

  /**
   * The resources that this operation has created so far.
   *
   * Includes resources that may exist because the outcome of a request is unknown.
   */
  get created(): Resource[] {
    return this.#left().created;
  }

  /**
   * Returns the progress events as a plain async iterator.
   *
   * Use it with RxJS, NestJS or React, which would otherwise treat the operation as a promise. Each event is delivered
   * once, either here or by the operation's own iterator. Ending the iteration early stops the operation.
   *
   * ```ts
   * from(driver.apply(document).events()).subscribe(console.log);
   * ```
   */
  events(): AsyncIterableIterator<Event> {
    const events: AsyncIterableIterator<Event> = {
      next: () => this.next(),
      return: () => this.return(),
      [Symbol.asyncIterator]: () => events,
    };
    return events;
  }

  /**
   * Prints the progress to standard error as the CLI does, from now on. Returns the operation.
   *
   * Pass `write` to receive each line instead. If it throws, the operation stops.
   */
  showProgress(write: (line: string) => unknown = console.error): this {
    if (typeof write !== 'function') throw invalidInput('`write` must be a function, such as `console.log`');
    this.#write = write;
    return this;
  }

  /** Stops the operation without rolling anything back. Code that awaits it gets an {@link OperationStopped} error. */
  stop(): void {
    void this.#markHandled();
    this.#stopper.abort();
  }

  /** Returns the next progress event. If the operation failed, throws its error after the last event. */
  async next(): Promise<IteratorResult<Event, undefined>> {
    const result = this.#markHandled();
    while (this.#events.length === 0) {
      if (this.#ended) {
        await result;
        return { done: true, value: undefined };
      }
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
    return { done: false, value: this.#events.shift() as Event };
  }

  /** Stops the operation. JavaScript calls this when you leave a `for await` loop early. */
  async return(): Promise<IteratorResult<Event, undefined>> {
    if (!this.#ended) {
      this.stop();
      const { words } = this.#left();
      if (words !== '') process.emitWarning(this.#stoppedMessage(words), 'PaletteMaasWarning');
    }
    return { done: true, value: undefined };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  [inspect.custom](): string {
    return `Operation ${this.#name}${this.#ended ? ' (finished)' : ''}`;
  }

  /** @internal */
  _begin(): Promise<T> {
    return this.#markHandled();
  }

  /** @internal Prints the leftover resources if the process exits while the operation is running. */
  _reportAtExit(): void {
    const { words } = this.#left();
    if (words !== '') console.error(`(palette-maas) ${this.#stoppedMessage(words)}`);
  }

  async #run(driver: NativeDriver, kind: string, wanted: () => Wanted): Promise<T> {
    const signals = [this.#stopper.signal];
    try {
      const { given, options, known, hooks = {} } = wanted();
      this.#hooks = hooks;
      const limits = optionsOf(options);
      const { signal: its } = checked(limits, known);
      if (its) signals.push(its);
      const signal = AbortSignal.any(signals);
      open(this.#native.begin(driver, this.#name, stringify(given as object), Object.keys(hooks), stringify(limitsOf(limits)), environment()));
      running.add(this);
      const onEvent = (message: unknown): void => {
        const [event, line] = message as [Event, string | null];
        this.#events.push(inWordsToo('Event', event));
        try {
          if (line !== null) this.#write?.(line);
        } catch (error) {
          this.#stopper.abort(error);
        }
        this.#wake();
      };
      const onQuestion = (question: unknown): void => void this.#answer(question as Question);
      const answer = await call((_, ...parts) => this.#native.run(...parts), {}, { signal }, { logger: 'driver', onEvent, onQuestion });
      return inWordsToo(kind, answer as T);
    } catch (error) {
      // The operation's own error already lists the resources in its details.
      if (error instanceof PaletteMaasError || !signals.some((signal) => signal.aborted)) throw error;
      this.#events.length = 0;
      const { created, words } = this.#left();
      throw new OperationStopped(this.#stoppedMessage(words), created, error);
    } finally {
      this.#ended = true;
      running.delete(this as Operation<unknown>);
      this.#wake();
    }
  }

  /** Calls a hook and reports its result. The operation continues while the hook runs. */
  async #answer({ id, hook, machine }: Question): Promise<void> {
    try {
      const outcome = await this.#hooks[hook]?.(machine);
      if (hook === 'is_ready' && typeof outcome !== 'boolean') throw new TypeError(`isReady must return true or false, not ${inspect(outcome)}`);
      this.#native.answer(id, undefined, outcome !== false);
    } catch (error) {
      this.#native.answer(id, String(error), false);
    }
  }

  #wake(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }

  #left(): { created: Resource[]; words: string } {
    const left = JSON.parse(this.#native.left()) as { created: Resource[]; words: string };
    inWordsToo('Resource', left.created);
    return left;
  }

  #stoppedMessage(words: string): string {
    return `${this.#name} was stopped before it finished. ${words === '' ? 'Nothing was changed.' : `Current state:\n${words}`}`;
  }
}

/** Options for creating a {@link Driver}. */
export interface DriverOptions {
  /**
   * The MAAS API key for the Palette gateway to use. Required only if the driver has to create the cloud account.
   * Palette stores this key.
   */
  maasApiKey?: string | Secret;
  /** The URL at which the Palette gateway reaches MAAS. Default: the MAAS client's URL. */
  maasEndpoint?: string;
  /** Polling interval during an operation, in milliseconds on the MAAS client's clock. Default: 20,000. */
  intervalMs?: number | undefined;
  /**
   * Maximum duration of an operation, in milliseconds. Default: 24 hours, or twice the planned duration if that is
   * longer.
   */
  timeoutMs?: number | undefined;
}

/** Options for {@link Driver.clusterApi}: the MAAS client and the management cluster. */
export interface ClusterApiOptions {
  /** A client for the MAAS region that the provider allocates machines from. The driver uses this client's clock. */
  maas: MaasClient;
  /**
   * Path of the management cluster's kubeconfig.
   *
   * Default: the same as `kubectl`, which is the files in `KUBECONFIG`, or `~/.kube/config`, or the service account
   * inside a pod.
   */
  kubeconfig?: string;
  /** The kubeconfig context to use. Default: the current context. */
  context?: string;
  /**
   * The namespace for the Cluster API objects, created if it does not exist. Default: the namespace of the context, or
   * `default`.
   */
  namespace?: string;
  /** Polling interval during an operation, in milliseconds on the MAAS client's clock. Default: 20,000. */
  intervalMs?: number | undefined;
  /**
   * Maximum duration of an operation, in milliseconds. Default: 24 hours, or twice the planned duration if that is
   * longer.
   */
  timeoutMs?: number | undefined;
}

/** Passed to the constructor instead of a Palette client to select Cluster API. */
class ManagementCluster {
  constructor(readonly places: object) {}
}

/** Options for {@link Driver.apply}. */
export interface ApplyOptions extends UpdateOptions {
  /**
   * Approve replacing nodes.
   *
   * Without it, a call that would replace nodes fails with `APPROVAL_NEEDED` before it changes anything. The error's
   * `details.replaces` lists the nodes. Resuming an approved call needs no second approval.
   */
  approve_repave?: boolean | undefined;
  /**
   * Wait for a user to approve the repave in Palette. Palette asks for approval only when a cluster profile changes.
   */
  wait_for_approval?: boolean | undefined;
}

/** Options for {@link Driver.apply} with a gateway document. */
export interface GatewayApplyOptions extends ApplyOptions {
  /**
   * Path for the manifest that registers a new gateway, as in {@link Driver.installGateway}. Default:
   * `gateway-manifest.yaml`.
   */
  manifest?: string | undefined;
}

/** Options for {@link Driver.update}. */
export interface UpdateOptions extends ApplyLimits {
  /**
   * Approve replacing nodes if Palette asks for approval. Without it, the update waits until a user approves the
   * repave.
   */
  approve_repave?: boolean | undefined;
  /**
   * Start even if the plan has a blocker, such as too few machines. Palette then waits until the blocker is resolved.
   * Without this option, a blocker fails the update before anything is changed.
   */
  ignore_blockers?: boolean | undefined;
  /** @hidden The former name of `ignore_blockers`. */
  despite_blockers?: boolean | undefined;
}

/** Options for {@link Driver.forceDelete}. */
export interface ForceDeleteOptions {
  /** The reason for the force delete, which is recorded. */
  reason: string;
}

/**
 * Checks, creates, updates and deletes Palette clusters on the machines of one MAAS region.
 *
 * Describe the cluster in a {@link ClusterDocument}. Then call `check()` to validate it, `preview()` to see the plan,
 * and `apply()` to make the changes. Methods that make changes return an {@link Operation}. The driver is stateless:
 * each call reads the current state from MAAS and Palette. Use {@link Driver.clusterApi} to work without Palette.
 *
 * ```ts
 * import { maas, palette } from 'palette-maas';
 * import { ClusterDocument, Driver } from 'palette-maas/driver';
 *
 * // Palette stores this key in the cloud account that the driver creates.
 * const driver = new Driver(new maas.Client(), new palette.Client(), { maasApiKey: process.env.MAAS_API_KEY });
 * const document = await ClusterDocument.read('cluster.yaml');
 * const preview = await driver.preview(document);
 * console.log(preview);
 * await driver.apply(document, { plan: preview });
 * console.log(await driver.status(document));
 * ```
 */
export class Driver {
  readonly #native = new NativeDriver();

  /** Creates an instance whose servers and API keys come from the environment variables. */
  static fromEnv(options?: DriverOptions): Driver {
    return new Driver(new MaasClient(), new PaletteClient(), options);
  }

  /** Creates a driver whose MAAS and Palette clients are configured from environment variables. */
  constructor();
  /** Creates a driver from a MAAS client and a Palette client that is scoped to the project to work in. */
  constructor(maas: MaasClient, palette: PaletteClient, options?: DriverOptions);
  constructor(...given: unknown[]) {
    const all = given.length > 0 ? given : [new MaasClient(), new PaletteClient()];
    const [maas, palette] = all as [MaasClient, PaletteClient];
    const options = optionsOf(all[2] as DriverOptions | undefined);
    if ((palette as unknown) instanceof ManagementCluster) {
      if (!(maas instanceof MaasClient)) throw invalidInput('`maas` must be a MAAS client');
      const { places } = palette as unknown as ManagementCluster;
      open(this.#native.openClusterApi(maas._connection.native, stringify(places), stringify(options), environment()));
      return;
    }
    if (!(maas instanceof MaasClient) || !(palette instanceof PaletteClient)) {
      throw invalidInput('expected a MAAS client and a Palette client, in this order');
    }
    decided(options, 'maasApiKey', 'maasEndpoint');
    open(this.#native.open(maas._connection.native, palette._connection.native, stringify(options)));
  }

  /**
   * Creates a driver that manages clusters through Cluster API and its MAAS provider, without Palette.
   *
   * {@link Driver.check}, {@link Driver.preview}, {@link Driver.apply}, {@link Driver.delete}, {@link Driver.describe}
   * and {@link Driver.kubeconfig} accept the same documents and return the same types as they do with Palette.
   *
   * ```ts
   * import { maas } from 'palette-maas';
   * import { ClusterDocument, Driver } from 'palette-maas/driver';
   *
   * const driver = Driver.clusterApi({ maas: new maas.Client(), kubeconfig: 'management.kubeconfig' });
   * console.log(await driver.check(await ClusterDocument.read('cluster.yaml')));
   * ```
   */
  static clusterApi(options: ClusterApiOptions): Driver {
    const given = optionsOf(options);
    decided(given, 'kubeconfig', 'context', 'namespace');
    const { maas, kubeconfig, context, namespace, ...others } = given;
    const places = new ManagementCluster({ kubeconfig, context, namespace });
    return new Driver(maas, places as unknown as PaletteClient, others);
  }

  /**
   * Checks every prerequisite of {@link Driver.apply} and reports all findings together. Changes nothing.
   *
   * Accepts a cluster, gateway or profile document, whether or not the cluster exists. For an existing cluster, a finding is an
   * error only if it prevents the update. With Cluster API, checks that need the management cluster are skipped if it
   * is unreachable.
   */
  async check(document: ClusterInput | GatewayFields | ProfileFields, options?: OperationOptions): Promise<Preflight> {
    return this.#ask('check', 'Preflight', written(document), options);
  }

  /**
   * Checks every prerequisite of {@link Driver.create} and reports all findings together.
   *
   * The cluster must not exist yet. Changes nothing.
   */
  async preflight(document: ClusterInput, options?: OperationOptions): Promise<Preflight> {
    return this.#ask('preflight', 'Preflight', written(document), options);
  }

  /** Returns what applying a profile document would publish, without changing anything. */
  preview(document: ProfileFields, options?: OperationOptions): Promise<ProfilePreview>;
  /**
   * Returns the plan for {@link Driver.apply}, without changing anything.
   *
   * Accepts a cluster or gateway document. The result shows which nodes would be replaced and whether that needs
   * approval. `blockers` lists the problems that would prevent the operation.
   */
  preview(document: ClusterInput | GatewayFields, options?: OperationOptions): Promise<ClusterPreview>;
  async preview(document: ClusterInput | GatewayFields | ProfileFields, options?: OperationOptions): Promise<ClusterPreview | ProfilePreview> {
    return this.#ask('preview', isProfile(document) ? 'ProfilePreview' : 'ClusterPreview', written(document), options);
  }

  /** Returns the differences between the cluster and the document, and the update plan. Changes nothing. */
  async previewUpdate(document: ClusterInput, options?: OperationOptions): Promise<UpdatePreview> {
    return this.#ask('preview_update', 'UpdatePreview', written(document), options);
  }

  /** Exports a cluster profile, such as `'base@1.2.0'`, as a document. Without a version, exports the highest. */
  async describeProfile(profile: string | ProfileFields, options?: OperationOptions): Promise<ProfileDocument> {
    return new ProfileDocument(await this.#ask('describe_profile', 'ProfileDocument', targetOf(profile), options));
  }

  /** Exports the version of a cluster profile that a document names. */
  describe(profile: ProfileFields, options?: OperationOptions): Promise<ProfileDocument>;
  /**
   * Exports a running cluster as a document. Applying the document changes nothing. Use `toYaml()` to save it.
   *
   * With `patches`, pack overrides have a `patch` in place of `values` wherever it gives the same result.
   */
  describe(cluster: string, options?: OperationOptions & { patches?: boolean }): Promise<ClusterDocument>;
  async describe(cluster: string | ProfileFields, options?: OperationOptions & { patches?: boolean }): Promise<ClusterDocument | ProfileDocument> {
    const { patches, ...others } = optionsOf(options);
    if (isProfile(cluster)) return this.describeProfile(cluster, others);
    return ClusterDocument._of(await this.#ask(patches ? 'describe_with_patches' : 'describe', 'ClusterDocument', nameOf(cluster), others));
  }

  /** Lists every allocated or deployed machine with what holds it, according to MAAS and this back end. */
  async machineHolders(options?: OperationOptions): Promise<MachineHolders> {
    return this.#ask('machine_holders', 'MachineHolders', null, options);
  }

  /** Returns the current nodes of a cluster. */
  async nodes(cluster: string | ClusterInput, options?: OperationOptions): Promise<ObservedNode[]> {
    return (await this.status(cluster, options)).nodes;
  }

  /** Returns the current state of a cluster, with its nodes and machines. */
  async status(cluster: string | ClusterInput, options?: OperationOptions): Promise<Status> {
    return this.#ask('status', 'Status', nameOf(cluster), options);
  }

  /** Returns the cluster's admin kubeconfig. The value prints as `***`; call {@link Secret.expose} to read it. */
  async kubeconfig(cluster: string | ClusterInput, options?: OperationOptions): Promise<Secret> {
    return new Secret(await this.#ask<string>('kubeconfig', 'string', nameOf(cluster), options));
  }

  /**
   * Returns the resources in `created` that still exist, plus the machines of any cluster among them.
   *
   * Use it to find out what an interrupted operation left behind.
   */
  async readBack(created: readonly Resource[], options?: OperationOptions): Promise<Resource[]> {
    return this.#ask('read_back', 'Resource', created, options);
  }

  /** Creates or edits one version of a cluster profile, and publishes it. Fails if it would edit a version in use. */
  apply(document: ProfileFields, options?: OperationLimits): Operation<AppliedProfile>;
  /**
   * Installs a gateway, or updates it to match the document. An update can grow the gateway from one node to three.
   * Replacing the gateway's nodes requires `approve_repave`.
   */
  apply(document: GatewayFields, apply?: GatewayApplyOptions, options?: OperationOptions): Operation<InstalledGateway>;
  /**
   * Creates or updates the cluster to match the document, or resumes an interrupted run.
   *
   * The call is idempotent: completed steps are not repeated. To apply only the changes that you have reviewed, pass
   * the preview as `plan`:
   *
   * ```ts
   * const preview = await driver.preview(document);
   * console.log(preview);
   * await driver.apply(document, { plan: preview });
   * ```
   */
  apply(document: ClusterInput, apply?: ApplyOptions, options?: OperationOptions): Operation<AppliedCluster>;
  apply(
    document: ClusterInput | GatewayFields | ProfileFields, apply: GatewayApplyOptions = {}, options?: OperationOptions,
  ): Operation<AppliedCluster> | Operation<InstalledGateway> | Operation<AppliedProfile> {
    if (isProfile(document)) return new Operation<AppliedProfile>(this.#native, 'apply', 'AppliedProfile', () => withLimits(document, apply, options));
    if (!Object.hasOwn(Object(document), 'machines')) {
      return new Operation<AppliedCluster>(this.#native, 'apply', 'AppliedCluster', () => withLimits(document, apply, options));
    }
    return new Operation<InstalledGateway>(this.#native, 'apply', 'InstalledGateway', () => {
      const { manifest, ...others } = optionsOf(apply);
      if (manifest !== undefined && typeof manifest !== 'string') throw invalidInput('`manifest` must be a file path, as a string');
      return withLimits(document, others, options, [manifest ?? null]);
    });
  }

  /** Creates the cluster and waits until it is running and healthy, with all nodes ready. */
  create(document: ClusterInput, options?: OperationLimits): Operation<CreatedCluster> {
    return new Operation(this.#native, 'create', 'CreatedCluster', () => ({ given: written(document), options, known: LIMITS }));
  }

  /**
   * Updates the cluster to match the document, and reports how the outcome compares with the plan.
   *
   * If the document has not changed but the creation or an earlier update is still in progress, waits for it to finish.
   */
  update(document: ClusterInput, update: UpdateOptions = {}, options?: OperationOptions): Operation<UpdatedCluster> {
    return new Operation(this.#native, 'update', 'UpdatedCluster', () => withLimits(document, update, options));
  }

  /** Deletes one version of a cluster profile, given by its document or as `'base@1.2.0'`. Fails if clusters use it. */
  deleteProfile(profile: string | ProfileFields, options?: OperationLimits): Operation<DeletedProfile> {
    return new Operation(this.#native, 'delete_profile', 'DeletedProfile', () => ({ given: targetOf(profile), options, known: LIMITS }));
  }

  /** Deletes the version of a cluster profile that a document names. */
  delete(profile: ProfileFields, options?: OperationLimits): Operation<DeletedProfile>;
  /**
   * Deletes a cluster, given by name or document, and the cloud account that was created for it.
   *
   * Waits until MAAS has released every machine, then checks for leftover resources. Fails if the cluster is still
   * provisioning; use {@link Driver.abort} in that case.
   */
  delete(cluster: string | ClusterInput, options?: OperationLimits): Operation<DeletedCluster>;
  delete(cluster: string | ClusterInput | ProfileFields, options?: OperationLimits): Operation<DeletedCluster> | Operation<DeletedProfile> {
    if (isProfile(cluster)) return this.deleteProfile(cluster, options);
    return new Operation<DeletedCluster>(this.#native, 'delete', 'DeletedCluster', () => ({ given: nameOf(cluster), options, known: LIMITS }));
  }

  /**
   * Lists the resources that {@link Driver.delete} would release, without changing anything.
   *
   * To approve the result, pass it back: `driver.delete('lab', { plan: preview })`. `blockers` lists the problems
   * that would prevent the deletion.
   */
  async previewDelete(cluster: string | ClusterInput | ProfileFields, options?: OperationOptions): Promise<DeletionPreview> {
    return this.#ask('preview_delete', 'DeletionPreview', targetOf(cluster), options);
  }

  /**
   * Runs a rolling restart, or rolling MAAS hardware tests, on the workers of a running cluster.
   *
   * Each node is drained first. Health checks and the provider do not replace a machine while it is out of service. The
   * first failure stops the operation, and the failed machine stays out of service. After an interruption or a repair,
   * repeat the call to continue with the remaining machines. Palette clusters support restarts only, not tests.
   */
  service(cluster: string | ClusterInput, what: ClusterServiceOptions = {}, options?: OperationLimits): Operation<ServicedPools> {
    return new Operation(this.#native, 'service', 'ServicedPools', () => {
      const { service, hooks } = clusterServiceOf(what);
      return { given: [nameOf(cluster), service], options, known: LIMITS, hooks };
    });
  }

  /**
   * Repairs unreachable workers of a running cluster, following the repair policy in `allowed`.
   *
   * Also handles repair requests made with node labels. Machines listed in `machines` are repaired immediately, even if
   * they are healthy.
   */
  repair(cluster: string | ClusterInput, what: ClusterRepairOptions = {}, options?: OperationLimits): Operation<RepairedMachines> {
    return new Operation(this.#native, 'repair', 'RepairedMachines', () => {
      const { repair, hooks } = clusterRepairOf(what);
      return { given: [nameOf(cluster), repair], options, known: LIMITS, hooks };
    });
  }

  /** Lists the unhealthy workers and the steps that {@link Driver.repair} would take. Changes nothing. */
  async previewRepair(cluster: string | ClusterInput, what: ClusterRepairOptions = {}, options?: OperationOptions): Promise<RepairPreview> {
    return new Operation<RepairPreview>(this.#native, 'preview_repair', 'RepairPreview', () => {
      const { repair, hooks } = clusterRepairOf(what);
      return { given: [nameOf(cluster), repair], options, known: LIMITS, hooks };
    });
  }

  /**
   * Returns the plan for {@link Driver.service}, without changing anything or calling any hook.
   *
   * `blockers` lists the problems that would prevent the operation.
   */
  async previewService(cluster: string | ClusterInput, what: ClusterServiceOptions = {}, options?: OperationOptions): Promise<ServicePreview> {
    const { service, hooks } = clusterServiceOf(what);
    return this.#ask('preview_service', 'ServicePreview', [nameOf(cluster), service, Object.keys(hooks)], options);
  }

  /** Cancels a cluster that is still provisioning, and releases its resources. */
  abort(cluster: string | ClusterInput, options?: OperationOptions): Operation<DeletedCluster> {
    return new Operation(this.#native, 'abort', 'DeletedCluster', () => ({ given: nameOf(cluster), options }));
  }

  /**
   * Force-deletes a cluster that has been in the Deleting state for at least 15 minutes.
   *
   * The machines are not released; the result lists them. Requires a tenant admin or project admin. The driver asks
   * Palette for the role of the API key first.
   */
  forceDelete(cluster: string | ClusterInput, force: ForceDeleteOptions, options?: OperationOptions): Operation<DeletedCluster> {
    return new Operation(this.#native, 'force_delete', 'DeletedCluster', () => {
      const { reason } = optionsOf(force);
      if (reason === undefined) throw invalidInput('`reason` is missing');
      return { given: [nameOf(cluster), reason], options };
    });
  }

  /**
   * Deletes a private cloud gateway, given by name or document, and waits until MAAS has released its machines.
   *
   * The result's `leftovers` lists any machines that were not released, with the command that releases them.
   */
  deleteGateway(gateway: string | GatewayFields, options?: OperationLimits): Operation<DeletedCluster> {
    return new Operation(this.#native, 'delete_gateway', 'DeletedCluster', () => ({ given: nameOf(gateway), options, known: LIMITS }));
  }

  /**
   * Lists the resources that {@link Driver.deleteGateway} would release, without changing anything.
   *
   * To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.
   */
  async previewDeleteGateway(gateway: string | GatewayFields, options?: OperationOptions): Promise<DeletionPreview> {
    return this.#ask('preview_delete_gateway', 'DeletionPreview', nameOf(gateway), options);
  }

  /** Checks every prerequisite for installing a gateway and reports all findings together. Changes nothing. */
  async preflightGateway(gateway: GatewayFields, options?: OperationOptions): Promise<Preflight> {
    return this.#ask('preflight_gateway', 'Preflight', written(gateway), options);
  }

  /**
   * Builds a gateway document interactively, with the same prompts as Spectro Cloud's installer.
   *
   * Each prompt offers the choices that exist in your environment. `ask` is called with each prompt, including the
   * validation error if the previous answer was rejected. It returns the answer, or {@link BACK} to go back one prompt.
   */
  async gatewayWizard(ask: (question: GatewayQuestion) => unknown, options?: OperationOptions): Promise<GatewayDocument> {
    if (typeof ask !== 'function') throw invalidInput('`ask` must be a function');
    const answers: Record<string, unknown> = {};
    for (;;) {
      const step: GatewayStep = await this.#ask('gateway_question', 'GatewayStep', answers, options);
      if ('done' in step) return GatewayDocument._of(step.done);
      const { path, before } = step.ask;
      const answer = await ask(step.ask);
      if (answer === undefined) throw invalidInput(`\`ask\` returned undefined for ${path}`, 'return null to leave the field empty');
      if (answer !== BACK) answers[path] = answer;
      else for (const back of [path, before]) if (back != null) delete answers[back];
    }
  }

  /** @hidden The former name of `gatewayWizard`. */
  async guideGateway(ask: (question: GatewayQuestion) => unknown, options?: OperationOptions): Promise<GatewayDocument> {
    return this.gatewayWizard(ask, options);
  }

  /**
   * Returns the commands and prompt answers for installing this gateway with Spectro Cloud's own installers.
   *
   * Covers the current Palette CLI and the 2021 installer container.
   */
  async vendorInstallers(gateway: GatewayFields, options?: OperationOptions): Promise<string[]> {
    return this.#ask('vendor_installers', 'string', written(gateway), options);
  }

  /**
   * Installs a private cloud gateway and waits until it is ready, which takes about 40 minutes. Repeat the call to
   * resume an interrupted installation.
   *
   * If the document has changed, this call replaces the nodes of a running gateway **without approval**. Use
   * {@link Driver.apply} to require `approve_repave`.
   *
   * `manifest` is the path to write the installer manifest to. The file contains secrets. When you receive the
   * `apply_manifest` event, apply the file to a small cluster that can reach Palette and MAAS. A cluster from `kind
   * create cluster` is enough.
   */
  installGateway(gateway: GatewayFields, manifest: string, options?: OperationLimits): Operation<InstalledGateway> {
    return new Operation(this.#native, 'install_gateway', 'InstalledGateway', () => {
      if (typeof manifest !== 'string') throw invalidInput('`manifest` must be a file path, as a string');
      return { given: [written(gateway), manifest], options, known: LIMITS };
    });
  }

  async #ask<T>(name: string, kind: string, given: object | string | null, options?: OperationOptions): Promise<T> {
    const answer = await call((...parts) => this.#native.ask(name, environment(), ...parts), given, checked(options), { logger: 'driver' });
    return inWordsToo(kind, answer as T);
  }
}
