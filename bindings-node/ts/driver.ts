/** Clusters on bare metal: checked, created, rolled and deleted. */

import './external.js';

import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { join } from 'node:path';
import { inspect } from 'node:util';

import { Awaitable } from './awaitable.js';
import { call, type CallOptions, open, stringify } from './call.js';
import { decided } from './decisive.js';
import { invalidInput, PaletteMaasError } from './error.js';
import type {
  Agreement, AppliedCluster, ClusterDocument as ClusterFields, ClusterPreview, CreatedCluster, DeletedCluster, DeletionPreview, Event, GatewayDocument as GatewayFields, GatewayQuestion,
  GatewayStep, InstalledGateway, Look, NodeSeen, Preflight, Problem, Resource, RepairedServers, RepairPreview, ServicedPools, ServicePreview, UpdatedCluster, UpdatePreview, WorkerPoolDocument,
} from './lifecycle-types.js';
import { Client as MaasClient } from './maas.js';
import { documentText, environment, NativeDriver, NativeOperation, readDocument, writeDocument } from './native.js';
import { Client as PaletteClient } from './palette.js';
import { optionsOf, plain } from './plain-data.js';
import { Secret } from './secret.js';
import { clusterRepairOf, type ClusterRepairOptions, type ClusterServiceOptions, clusterServiceOf } from './service.js';
import { inWordsToo } from './words.js';

export type {
  Agreement, AppliedCluster, ClusterChange, ClusterPreview, Comparison, CreatedCluster, DeletedCluster, DeletionPreview, Difference, Event, GatewayQuestion, InstalledGateway, Leftover, Look, Plan,
  Preflight, Problem, Resource, RepairedServers, RepairPreview, ServicedPools, ServicePreview, UpdatedCluster, UpdatePreview,
} from './lifecycle-types.js';
/** What documents are made of. */
export type {
  BackupPolicy, CloudAccount, ClusterProfile, ControlPlaneDocument, Features, ImageRegistry, MaasAccess, MachineRequirements, NetworkDocument, NodeSeen, OsPatching, PackOverride,
  PaletteAccess, Proxy, Scan, ScanPolicy, SecretSource, Strategy, Taint, WorkerPoolDocument,
} from './lifecycle-types.js';
export type { ClusterRepairOptions, ClusterServiceOptions, RepairOptions, ServiceOptions } from './service.js';

/** The text that a document was read from, by which mistakes are placed, also after a change. */
const sources = new WeakMap<object, { text: string; file: string }>();

/** The parts that documents have in common, whatever they describe. */
export abstract class Written<Fields extends object> {
  /** What should be known about the document as it was read. */
  declare readonly warnings: readonly Problem[];

  protected constructor(fields: Fields, warnings: readonly Problem[] = []) {
    if (typeof fields !== 'object' || fields === null) throw invalidInput(`a document is made by ${new.target.name}.read() and ${new.target.name}.parse()`);
    Object.assign(this, { schema_version: 1 }, fields);
    Object.defineProperty(this, 'warnings', { value: inWordsToo('Problem', [...warnings]) });
  }

  protected yaml(kind: string): string {
    return open(writeDocument(kind, stringify(this))) as string;
  }
}

/** @internal Reads the text of a document, whose places are kept for what is wrong later. */
export function parsed<Document extends object>(
  kind: string, text: string, file: string, make: (fields: never, warnings: Problem[]) => Document,
): Document {
  if (typeof text !== 'string') throw invalidInput(`expected the text of a document, not ${typeof text}`);
  const { document, warnings } = open(readDocument(kind, text, file)) as { document: never; warnings: Problem[] };
  const read = make(document, warnings);
  sources.set(read, { text, file });
  return read;
}

const MAX_FILE_BYTES = 32 * 1024 * 1024;

/** @internal The text of a file, in the encodings in which editors save documents. */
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

/** A cluster as a user describes it; `examples/cluster.yaml` in the repository explains every field. */
export interface ClusterDocument extends ClusterFields {
  /** Version of this shape: 1. */
  schema_version: number;
  /** The worker pools. */
  workers: WorkerPoolDocument[];
}

/**
 * A cluster as a user describes it. Its fields can be changed, and what is wrong afterwards still has its line. An object
 * with the same fields will do as well wherever one is wanted.
 */
export class ClusterDocument extends Written<ClusterFields> {
  /** A document that is written in code. {@link Driver.check} says what is wrong with it. */
  constructor(fields: ClusterFields);
  /** @internal */
  constructor(fields: ClusterFields, warnings: readonly Problem[]);
  constructor(fields: ClusterFields, warnings?: readonly Problem[]) {
    super(typeof fields === 'object' && fields !== null ? { workers: [], ...fields } : fields, warnings);
  }

  /**
   * Reads a YAML or JSON file.
   *
   * @throws {@link InvalidInputError} that names every mistake with its line; `details.problems` has them one by one.
   */
  static async read(path: string | URL): Promise<ClusterDocument> {
    return ClusterDocument.parse(await textOf(path), String(path));
  }

  /** Reads YAML or JSON text. `file` stands before the lines of its mistakes. */
  static parse(text: string, file = 'document'): ClusterDocument {
    return parsed('ClusterDocument', text, file, (fields: ClusterFields, warnings) => new ClusterDocument(fields, warnings));
  }

  /** The document as YAML text. Comments of a text that it was read from are not kept. */
  toYaml(): string {
    return this.yaml('ClusterDocument');
  }

  /** @internal The document of a cluster that was described. */
  static _of(fields: ClusterFields, warnings: readonly Problem[] = []): ClusterDocument {
    return new ClusterDocument(fields, warnings);
  }

  /** A copy that can be changed without changing this one. */
  copy(): ClusterDocument {
    return copied(this, new ClusterDocument(structuredClone({ ...this }), this.warnings));
  }

  /** The path of the document's JSON Schema, for editors: `# yaml-language-server: $schema=…`. */
  static schemaPath(): string {
    return join(__dirname, '..', 'schemas', 'cluster-document.json');
  }
}

/** A private cloud gateway as a user describes it; `examples/gateway.yaml` in the repository explains every field. */
export interface GatewayDocument extends GatewayFields {
  /** Version of this shape: 1. */
  schema_version: number;
}

/**
 * A private cloud gateway as a user describes it. It holds no secret, only the places where secrets are read from.
 * {@link Driver.guideGateway} writes one by questions.
 */
export class GatewayDocument extends Written<GatewayFields> {
  /** A document that is written in code. {@link Driver.check} says what is wrong with it. */
  constructor(fields: GatewayFields);
  /** @internal */
  constructor(fields: GatewayFields, warnings: readonly Problem[]);
  constructor(fields: GatewayFields, warnings?: readonly Problem[]) {
    super(fields, warnings);
  }

  /**
   * Reads a YAML or JSON file.
   *
   * @throws {@link InvalidInputError} that names every mistake with its line; `details.problems` has them one by one.
   */
  static async read(path: string | URL): Promise<GatewayDocument> {
    return GatewayDocument.parse(await textOf(path), String(path));
  }

  /** Reads YAML or JSON text. `file` stands before the lines of its mistakes. */
  static parse(text: string, file = 'document'): GatewayDocument {
    return parsed('GatewayDocument', text, file, (fields: GatewayFields, warnings) => new GatewayDocument(fields, warnings));
  }

  /** The document as YAML text. Comments of a text that it was read from are not kept. */
  toYaml(): string {
    return this.yaml('GatewayDocument');
  }

  /** A copy that can be changed without changing this one. */
  copy(): GatewayDocument {
    return copied(this, new GatewayDocument(structuredClone({ ...this }), this.warnings));
  }

  /** The path of the document's JSON Schema, for editors: `# yaml-language-server: $schema=…`. */
  static schemaPath(): string {
    return join(__dirname, '..', 'schemas', 'gateway-document.json');
  }

  /** @internal The document that answers have led to. */
  static _of(fields: GatewayFields): GatewayDocument {
    return new GatewayDocument(fields, []);
  }
}

/** What `ask` returns to go back to the question before. */
export const BACK: unique symbol = Symbol('back');

/** @internal */
export function written(document: object): object {
  if (typeof document !== 'object' || document === null) {
    throw invalidInput(`expected a ClusterDocument or its fields, not ${typeof document}`, 'read a file with ClusterDocument.read()');
  }
  if ('then' in document) throw invalidInput('expected a ClusterDocument, not the promise of one', 'await ClusterDocument.read()');
  const fields = plain(document);
  said(fields, '');
  return { fields, ...sources.get(document) };
}

/** Refuses what a document does not say: `{ workers: undefined }` would take the pools away. */
function said(value: unknown, path: string): void {
  if (value === undefined) {
    throw invalidInput(`${path} is undefined in the document`, 'give it the value that is wanted, or null for none');
  }
  if (typeof value === 'object' && value !== null) for (const [name, part] of Object.entries(value)) said(part, `${path}/${name}`);
}

/** @internal */
export function nameOf(cluster: string | { name: string }): string {
  const name = typeof cluster === 'object' && cluster !== null ? cluster.name : cluster;
  if (typeof name !== 'string' || name === '') throw invalidInput('expected the name of a cluster or its document');
  return name;
}

/** How a question or an operation ends before its time. */
export type OperationOptions = Pick<CallOptions, 'signal'>;

/** What an operation may do, how long it may take, and how it ends before its time. */
export interface OperationLimits extends OperationOptions {
  /** The longest that it may take, in milliseconds of the MAAS client's clock, instead of what the driver's options say. */
  timeoutMs?: number | undefined;
  /**
   * What somebody has agreed to: a preview of the same call or its `agreement`, also as `JSON.parse` reads them. What would need more ends with the code
   * `PLAN_CHANGED`: no other machine is taken, given back or switched off.
   */
  agreed?: Agreement | { agreement?: Agreement | null };
}

/** The same for what may cost machines that are in use. */
export interface ApplyLimits extends OperationLimits {
  /**
   * How many machines in use may be lost, such as 2 or `'20%'` of them. If it would be more, the call ends with the code `TOO_MANY_LOST` before it changes
   * anything. It comes before `max_lost` of the document.
   */
  maxLost?: number | string;
}

/** @internal The options of operations that take {@link OperationLimits}. */
export const LIMITS = ['signal', 'timeoutMs', 'agreed'];

/** @internal The options of operations that take {@link ApplyLimits}. */
export const APPLY_LIMITS = [...LIMITS, 'maxLost'];

/** The same as the engine reads it. What is given without a value is refused there: it would mean no limit. */
function limitsOf(limits: ApplyLimits): object {
  const { timeoutMs, agreed = null, maxLost = null } = limits;
  return { timeoutMs, ...('agreed' in limits && { agreed }), ...('maxLost' in limits && { maxLost }) };
}

/** @internal */
export function checked(options: OperationLimits | null | undefined, known = ['signal']): OperationOptions {
  const given = optionsOf(options);
  const other = Object.keys(given).find((name) => !known.includes(name));
  if (other !== undefined) throw invalidInput(`\`${other}\` is no option here`, `known: \`${known.join('`, `')}\``);
  const { signal } = given;
  if (signal !== undefined && !(signal instanceof AbortSignal)) throw invalidInput('`signal` is no AbortSignal');
  return signal ? { signal } : {};
}

/** What is wanted of an operation whose own options stand beside its limits. */
function withLimits(document: object, own: object, options?: OperationOptions): Wanted {
  if ('plan' in optionsOf(own)) throw invalidInput('`plan` is no option here', 'a preview that somebody has agreed to is given as `agreed`');
  const limits: Record<string, unknown> = {};
  const others: Record<string, unknown> = {};
  for (const [name, value] of Object.entries({ ...optionsOf(own), ...optionsOf(options) })) (APPLY_LIMITS.includes(name) ? limits : others)[name] = value;
  return { given: [written(document), others], options: limits, known: APPLY_LIMITS };
}

/** An operation was stopped before its end, by its signal or by {@link Operation.stop}. `cause` is the signal's reason. */
export class OperationStopped extends Error {
  override readonly name = 'AbortError';
  /** As Node's own. */
  readonly code = 'ABORT_ERR';
  /** What exists because of it, or may exist because the answer to a call is not known. */
  readonly created: Resource[];

  /** @internal */
  constructor(message: string, created: Resource[], cause: unknown) {
    super(message, { cause });
    this.created = created;
  }
}

/** @internal What a program does for an operation between its events, by the names that the native side knows. */
export type Hooks = Record<string, (machine: NodeSeen) => unknown>;

/** What is wanted of an operation. */
interface Wanted {
  given: unknown;
  options?: ApplyLimits | null | undefined;
  /** The names that may stand in `options`. */
  known?: string[];
  hooks?: Hooks;
}

interface Question {
  id: number;
  hook: string;
  machine: NodeSeen;
}

/** Operations that may leave something: a process that ends names it. */
const underWay = new Set<Operation<unknown>>();

/** Operations that have failed while nobody listened. Whoever comes later is still told. */
const unheard = new Set<Operation<unknown>>();

process.on('exit', () => {
  for (const operation of underWay) operation._lastWords();
  if (unheard.size > 0) process.exitCode ||= 1;
});

/**
 * An operation under way. Go through its events with `for await`, or `await` its result, or both.
 *
 * It begins at once, as promises do. Leaving the loop, its signal and {@link Operation.stop} end it where it is; nothing is
 * removed, and what it leaves is named. What exists after a failure is in the error's `details.created`. To take it up again,
 * make the same call once more; after `create`, call `update`.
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
  #isHeard = false;

  /** @internal */
  constructor(driver: NativeDriver, name: string, kind: string, wanted: () => Wanted) {
    super();
    this.#name = name;
    this.#result = this.#run(driver, kind, wanted);
    this.#result.catch((error: unknown) => {
      if (this.#isHeard) return;
      unheard.add(this as Operation<unknown>);
      process.emitWarning(`${name} failed, and nobody awaits it: ${error instanceof Error ? error.message : String(error)}`, 'PaletteMaasWarning');
    });
  }

  /** Somebody is told what becomes of it. */
  #heard(): Promise<T> {
    this.#isHeard = true;
    unheard.delete(this as Operation<unknown>);
    return this.#result;
  }

  /** What exists by now because of this operation, or may exist because the answer to a call is not known. */
  get created(): Resource[] {
    return this.#left().created;
  }

  /**
   * The events alone, for whatever would wait for a promise instead: RxJS, NestJS and React. Each event is given once, here or by the
   * operation itself; leaving them stops the operation, as leaving its own loop does.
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

  /** Stops it where it is; nothing is removed. Whoever still waits for it gets an {@link OperationStopped}. */
  stop(): void {
    void this.#heard();
    this.#stopper.abort();
  }

  /** What happens next. At the end it throws why the operation failed, if it did. */
  async next(): Promise<IteratorResult<Event, undefined>> {
    const result = this.#heard();
    while (this.#events.length === 0) {
      if (this.#ended) {
        await result;
        return { done: true, value: undefined };
      }
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
    return { done: false, value: this.#events.shift() as Event };
  }

  /** The loop over the events is left before their end. */
  async return(): Promise<IteratorResult<Event, undefined>> {
    if (!this.#ended) {
      this.stop();
      const { words } = this.#left();
      if (words !== '') process.emitWarning(this.#naming(words), 'PaletteMaasWarning');
    }
    return { done: true, value: undefined };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  [inspect.custom](): string {
    return `Operation ${this.#name}${this.#ended ? ' (ended)' : ''}`;
  }

  /** @internal */
  _begin(): Promise<T> {
    return this.#heard();
  }

  /** @internal What is said when the process ends under it. */
  _lastWords(): void {
    const { words } = this.#left();
    if (words !== '') console.error(`(palette-maas) ${this.#naming(words)}`);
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
      underWay.add(this);
      const onEvent = (event: unknown): void => {
        this.#events.push(inWordsToo('Event', event as Event));
        this.#wake();
      };
      const onQuestion = (question: unknown): void => void this.#answer(question as Question);
      const answer = await call((_, ...parts) => this.#native.run(...parts), {}, { signal }, { logger: 'driver', onEvent, onQuestion });
      return inWordsToo(kind, answer as T);
    } catch (error) {
      // What the operation itself says has everything in its details.
      if (error instanceof PaletteMaasError || !signals.some((signal) => signal.aborted)) throw error;
      this.#events.length = 0;
      const { created, words } = this.#left();
      throw new OperationStopped(this.#naming(words), created, error);
    } finally {
      this.#ended = true;
      underWay.delete(this as Operation<unknown>);
      this.#wake();
    }
  }

  /** Calls a hook; the operation goes on meanwhile. */
  async #answer({ id, hook, machine }: Question): Promise<void> {
    try {
      const outcome = await this.#hooks[hook]?.(machine);
      if (hook === 'is_ready' && typeof outcome !== 'boolean') throw new TypeError(`isReady returned ${inspect(outcome)}, neither true nor false`);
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

  #naming(words: string): string {
    return `${this.#name} was stopped before its end. ${words === '' ? 'It leaves nothing' : `It leaves:\n${words}`}`;
  }
}

/** How a driver is configured, beside its clients. */
export interface DriverOptions {
  /** The key with which Palette's gateway reaches MAAS. Needed only where the cloud account has to be created; Palette keeps it. */
  maasApiKey?: string | Secret;
  /** MAAS's address as the gateway sees it. Default the client's. */
  maasEndpoint?: string;
  /** The time between two looks at a running operation, in milliseconds of the MAAS client's clock. Default 20 000. */
  intervalMs?: number | undefined;
  /** The longest that an operation may take. Default 24 hours, or twice as long as planned if that is more. */
  timeoutMs?: number | undefined;
}

/** Where Cluster API carries clusters out. */
export interface ClusterApiOptions {
  /** The MAAS whose machines the provider uses. Its clock is the driver's. */
  maas: MaasClient;
  /** The kubeconfig of the management cluster. Default what `kubectl` reads: the files in `KUBECONFIG`, or `~/.kube/config`, and in a pod its service account. */
  kubeconfig?: string;
  /** The context in it. Default the current one. */
  context?: string;
  /** Where the objects of clusters are; made if there is none. Default that of the context, or else `default`. */
  namespace?: string;
  /** The time between two looks at a running operation, in milliseconds of the MAAS client's clock. Default 20 000. */
  intervalMs?: number | undefined;
  /** The longest that an operation may take. Default 24 hours, or twice as long as planned if that is more. */
  timeoutMs?: number | undefined;
}

/** What stands in the place of Palette where there is none. */
class ManagementCluster {
  constructor(readonly places: object) {}
}

/** What making a cluster as described may do. */
export interface ApplyOptions extends UpdateOptions {
  /**
   * Whether to approve that nodes are replaced. Otherwise a call that would replace any ends with the code `APPROVAL_NEEDED`
   * before it changes anything: `replaces` of the error's `details` has their names. Nodes that an approved call has left to
   * replace need no second approval.
   */
  approve_repave?: boolean | undefined;
  /** Whether to wait until somebody approves it in Palette, which asks only where a profile changes. */
  wait_for_approval?: boolean | undefined;
}

/** What an update may do, and how long it may take. */
export interface UpdateOptions extends ApplyLimits {
  /** Whether to approve that nodes are replaced, if Palette asks. Otherwise the update waits until somebody does. */
  approve_repave?: boolean | undefined;
  /**
   * Whether to begin although the plan has a blocker, such as too few machines: Palette then waits until it is gone. Otherwise
   * the update is refused before anything is changed.
   */
  despite_blockers?: boolean | undefined;
}

/** Why a deletion is forced. */
export interface ForceDeleteOptions {
  /** Why, for the record. */
  reason: string;
}

/**
 * Checks, creates, rolls and deletes clusters through Palette, on machines of one MAAS region. It keeps nothing between
 * calls: what it knows it reads from the two servers.
 *
 * ```ts
 * const driver = new Driver(new maas.Client(), new palette.Client());
 * for await (const event of driver.create(await ClusterDocument.read('cluster.yaml'))) console.log(event);
 * ```
 */
export class Driver {
  readonly #native = new NativeDriver();

  /** A driver over the servers that the environment names, as clients without arguments are. */
  constructor();
  /** A driver over a client of MAAS and a client of Palette whose scope is the project to work in. */
  constructor(maas: MaasClient, palette: PaletteClient, options?: DriverOptions);
  constructor(...given: unknown[]) {
    const all = given.length > 0 ? given : [new MaasClient(), new PaletteClient()];
    const [maas, palette] = all as [MaasClient, PaletteClient];
    const options = optionsOf(all[2] as DriverOptions | undefined);
    if ((palette as unknown) instanceof ManagementCluster) {
      if (!(maas instanceof MaasClient)) throw invalidInput('`maas` is no client of MAAS');
      const { places } = palette as unknown as ManagementCluster;
      open(this.#native.openClusterApi(maas._connection.native, stringify(places), stringify(options), environment()));
      return;
    }
    if (!(maas instanceof MaasClient) || !(palette instanceof PaletteClient)) {
      throw invalidInput('a driver takes a client of MAAS and a client of Palette, in this order');
    }
    decided(options, 'maasApiKey', 'maasEndpoint');
    open(this.#native.open(maas._connection.native, palette._connection.native, stringify(options)));
  }

  /**
   * A driver for clusters without Palette: Cluster API carries them out, with its provider for MAAS. {@link Driver.check},
   * {@link Driver.preview}, {@link Driver.apply}, {@link Driver.delete}, {@link Driver.describe} and {@link Driver.kubeconfig} take the same documents and answer alike.
   *
   * ```ts
   * const driver = Driver.clusterApi({ kubeconfig: 'management.kubeconfig', maas: new maas.Client() });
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
   * Looks at everything that {@link Driver.apply} needs, whether the cluster exists or not, and says everything that it found at once. It takes the document
   * of a cluster or of a gateway, and changes nothing. Of a cluster that exists only that is an error which keeps it from becoming as described. Through
   * Cluster API, what a management cluster would say that does not answer is skipped.
   */
  async check(document: ClusterFields | GatewayFields, options?: OperationOptions): Promise<Preflight> {
    return this.#ask('check', 'Preflight', written(document), options);
  }

  /** Looks at everything that {@link Driver.create} needs, for a cluster that must not exist yet, and says everything at once. Changes nothing. */
  async preflight(document: ClusterFields, options?: OperationOptions): Promise<Preflight> {
    return this.#ask('preflight', 'Preflight', written(document), options);
  }

  /**
   * What {@link Driver.apply} would do, whether the cluster exists or not: which nodes it replaces, whether that needs an approval, the
   * plan. Changes nothing. What stands in the way is in `blockers`.
   */
  async preview(document: ClusterFields, options?: OperationOptions): Promise<ClusterPreview> {
    return this.#ask('preview', 'ClusterPreview', written(document), options);
  }

  /** What differs between the cluster and the document, and the plan of the update. Changes nothing. */
  async previewUpdate(document: ClusterFields, options?: OperationOptions): Promise<UpdatePreview> {
    return this.#ask('preview_update', 'UpdatePreview', written(document), options);
  }

  /** The document of the running cluster of this name: applying it changes nothing, and `toYaml()` writes it. */
  async describe(cluster: string, options?: OperationOptions): Promise<ClusterDocument> {
    return ClusterDocument._of(await this.#ask('describe', 'ClusterDocument', nameOf(cluster), options));
  }

  /** The nodes of a cluster as they are now. */
  async nodes(cluster: string | ClusterFields, options?: OperationOptions): Promise<NodeSeen[]> {
    return (await this.status(cluster, options)).nodes;
  }

  /** The nodes and machines of a cluster as they are now, and its state. */
  async status(cluster: string | ClusterFields, options?: OperationOptions): Promise<Look> {
    return this.#ask('status', 'Look', nameOf(cluster), options);
  }

  /** The kubeconfig of a cluster, with the rights of an administrator. It prints as `***`; {@link Secret.expose} reads it. */
  async kubeconfig(cluster: string | ClusterFields, options?: OperationOptions): Promise<Secret> {
    return new Secret(await this.#ask<string>('kubeconfig', 'string', nameOf(cluster), options));
  }

  /** Which of these things exist now, with the machines that an existing cluster holds: for after an interruption. */
  async readBack(created: readonly Resource[], options?: OperationOptions): Promise<Resource[]> {
    return this.#ask('read_back', 'Resource', created, options);
  }

  /**
   * Creates the cluster, makes the one that there is as described, or goes on with what an earlier run left. It can be called
   * again at any time: what is done already is not done twice. To have it do what you have seen, and nothing else:
   *
   * ```ts
   * const preview = await driver.preview(document);
   * console.log(preview);
   * await driver.apply(document, { agreed: preview });
   * ```
   */
  apply(document: ClusterFields, apply: ApplyOptions = {}, options?: OperationOptions): Operation<AppliedCluster> {
    return new Operation(this.#native, 'apply', 'AppliedCluster', () => withLimits(document, apply, options));
  }

  /** Creates the cluster and watches it until it is running, healthy and all of its nodes are ready. */
  create(document: ClusterFields, options?: OperationLimits): Operation<CreatedCluster> {
    return new Operation(this.#native, 'create', 'CreatedCluster', () => ({ given: written(document), options, known: LIMITS }));
  }

  /**
   * Makes the cluster as the document describes it, and compares what happened with the plan. If nothing differs but the cluster
   * is not there yet, because its creation or an earlier update was left, it waits for that.
   */
  update(document: ClusterFields, update: UpdateOptions = {}, options?: OperationOptions): Operation<UpdatedCluster> {
    return new Operation(this.#native, 'update', 'UpdatedCluster', () => withLimits(document, update, options));
  }

  /**
   * Deletes a cluster and the cloud account that was made for it, waits until MAAS has every machine back, and looks whether anything is left over. It takes the name or the
   * document. One that is still being provisioned is refused: see {@link Driver.abort}.
   */
  delete(cluster: string | ClusterFields, options?: OperationLimits): Operation<DeletedCluster> {
    return new Operation(this.#native, 'delete', 'DeletedCluster', () => ({ given: nameOf(cluster), options, known: LIMITS }));
  }

  /** What {@link Driver.delete} would give back, to agree to: `driver.delete('lab', { agreed: preview })`. Changes nothing. What stands in the way is in `blockers`. */
  async previewDelete(cluster: string | ClusterFields, options?: OperationOptions): Promise<DeletionPreview> {
    return this.#ask('preview_delete', 'DeletionPreview', nameOf(cluster), options);
  }

  /**
   * Restarts the workers of a running cluster in turns, or has MAAS test them, while the others carry on. Each one is drained first, and neither a health
   * check nor the provider replaces it while it is away. The first failure stops the rest, and that server stays out of service. The same call goes on after
   * an interruption, or once the server was mended, with those that are left. Through Palette servers are restarted and not tested.
   */
  service(cluster: string | ClusterFields, what: ClusterServiceOptions = {}, options?: OperationLimits): Operation<ServicedPools> {
    return new Operation(this.#native, 'service', 'ServicedPools', () => {
      const { service, hooks } = clusterServiceOf(what);
      return { given: [nameOf(cluster), service], options, known: LIMITS, hooks };
    });
  }

  /**
   * Brings workers of a running cluster back that do not answer any more, as `allowed` has it, and does what labels on their nodes ask for. Servers that are
   * named are repaired now, whatever they answer.
   */
  repair(cluster: string | ClusterFields, what: ClusterRepairOptions = {}, options?: OperationLimits): Operation<RepairedServers> {
    return new Operation(this.#native, 'repair', 'RepairedServers', () => {
      const { repair, hooks } = clusterRepairOf(what);
      return { given: [nameOf(cluster), repair], options, known: LIMITS, hooks };
    });
  }

  /** Which workers do not answer, and what {@link Driver.repair} would do. Changes nothing. */
  async previewRepair(cluster: string | ClusterFields, what: ClusterRepairOptions = {}, options?: OperationOptions): Promise<RepairPreview> {
    return this.#ask('preview_repair', 'RepairPreview', [nameOf(cluster), clusterRepairOf(what).repair], options);
  }

  /** What {@link Driver.service} would do. Changes nothing, and calls nothing. What stands in the way is in `blockers`. */
  async previewService(cluster: string | ClusterFields, what: ClusterServiceOptions = {}, options?: OperationOptions): Promise<ServicePreview> {
    const { service, hooks } = clusterServiceOf(what);
    return this.#ask('preview_service', 'ServicePreview', [nameOf(cluster), service, Object.keys(hooks)], options);
  }

  /** Stops a cluster that is still being provisioned and gives everything back. */
  abort(cluster: string | ClusterFields, options?: OperationOptions): Operation<DeletedCluster> {
    return new Operation(this.#native, 'abort', 'DeletedCluster', () => ({ given: nameOf(cluster), options }));
  }

  /**
   * Declares a cluster deleted that has been Deleting for at least 15 minutes. Machines stay behind and are named. Only administrators of the
   * tenant or of the project may: Palette is asked what the key is.
   */
  forceDelete(cluster: string | ClusterFields, force: ForceDeleteOptions, options?: OperationOptions): Operation<DeletedCluster> {
    return new Operation(this.#native, 'force_delete', 'DeletedCluster', () => {
      const { reason } = optionsOf(force);
      if (reason === undefined) throw invalidInput('`reason` is missing');
      return { given: [nameOf(cluster), reason], options };
    });
  }

  /**
   * Deletes a private cloud gateway and waits until MAAS has its machines back. It takes the name or the document. Machines that do not
   * come back are in `leftovers`, with the command that releases them.
   */
  deleteGateway(gateway: string | GatewayFields, options?: OperationLimits): Operation<DeletedCluster> {
    return new Operation(this.#native, 'delete_gateway', 'DeletedCluster', () => ({ given: nameOf(gateway), options, known: LIMITS }));
  }

  /** What {@link Driver.deleteGateway} would give back, to agree to. Changes nothing. What stands in the way is in `blockers`. */
  async previewDeleteGateway(gateway: string | GatewayFields, options?: OperationOptions): Promise<DeletionPreview> {
    return this.#ask('preview_delete_gateway', 'DeletionPreview', nameOf(gateway), options);
  }

  /** Looks at everything that the installation of a gateway needs and says everything at once. Changes nothing. */
  async preflightGateway(gateway: GatewayFields, options?: OperationOptions): Promise<Preflight> {
    return this.#ask('preflight_gateway', 'Preflight', written(gateway), options);
  }

  /**
   * Asks what the vendor's installer asks, with what really exists to choose from, and gives the document of the answers. `ask` gets a
   * question, with what was wrong with the last answer to it, and returns the answer, or {@link BACK}.
   */
  async guideGateway(ask: (question: GatewayQuestion) => unknown, options?: OperationOptions): Promise<GatewayDocument> {
    if (typeof ask !== 'function') throw invalidInput('`ask` is no function');
    const answers: Record<string, unknown> = {};
    for (;;) {
      const step: GatewayStep = await this.#ask('gateway_question', 'GatewayStep', answers, options);
      if ('done' in step) return GatewayDocument._of(step.done);
      const { path, before } = step.ask;
      const answer = await ask(step.ask);
      if (answer === undefined) throw invalidInput(`the answer to ${path} is undefined`, 'return null where nothing is to be said');
      if (answer !== BACK) answers[path] = answer;
      else for (const back of [path, before]) if (back != null) delete answers[back];
    }
  }

  /** What to type and to answer in the vendor's own installers: the command line of today and the container of 2021. */
  async vendorInstallers(gateway: GatewayFields, options?: OperationOptions): Promise<string[]> {
    return this.#ask('vendor_installers', 'string', written(gateway), options);
  }

  /**
   * Installs a private cloud gateway and waits until it can take on work: about forty minutes. The same call goes on with an installation
   * that was broken off.
   *
   * `manifest` is the file for what has to be applied to a small cluster that reaches Palette and MAAS (`kind create cluster` will do); the
   * event of the kind `apply_manifest` says when. It holds secrets.
   */
  installGateway(gateway: GatewayFields, manifest: string, options?: OperationLimits): Operation<InstalledGateway> {
    return new Operation(this.#native, 'install_gateway', 'InstalledGateway', () => {
      if (typeof manifest !== 'string') throw invalidInput('`manifest` is the file to write to, as text');
      return { given: [written(gateway), manifest], options, known: LIMITS };
    });
  }

  async #ask<T>(name: string, kind: string, given: object | string, options?: OperationOptions): Promise<T> {
    const answer = await call((...parts) => this.#native.ask(name, environment(), ...parts), given, checked(options), { logger: 'driver' });
    return inWordsToo(kind, answer as T);
  }
}
