/** Allocates, deploys, updates, scales and releases machine pools on MAAS, without Palette. */

import './external.js';

import { open, stringify } from './call.js';
import { DocumentSet, type SetApplyOptions, setArgument, type SetLimits, setPreviewArgument, type SetScheduleOptions, startSetOperation } from './document-set.js';
import { PoolsDocument, targetOf, written } from './documents.js';
import { runQuery, watchClients } from './driver-calls.js';
import { invalidInput } from './error.js';
import type {
  AdoptedMachines, AdoptionPreview, DisownedMachines, DisownPreview, MachineHolders,
  AppliedPools, DeletionPreview, DriverStatus as Status, MachineSet, ObservedNode, PoolsDocument as PoolsFields, PoolsPreview, Preflight, ReleasedPools, RepairedMachines, RepairPreview,
  ServicedPools, ServicePreview, SetCheck, SetOutcome, SetPreview,
} from './lifecycle-types.js';
import { explainGuessedMethods } from './guessed-methods.js';
import { Client as MaasClient } from './maas.js';
import { NativeDriver } from './native.js';
import { type AllowOptions, APPLY_LIMITS, type ApplyLimits, type ApplyOptions, LIMITS, type OperationLimits, type OperationOptions, splitLimits, type WindowOptions, withRunOption } from './operation-options.js';
import { type Hooks, Operation } from './operation.js';
import { knownOptions, optionsOf } from './plain-data.js';
import { repairOf, type RepairOptions, serviceOf, type ServiceOptions, setOf } from './service.js';
import { inWordsToo } from './words.js';

export type {
  AdoptedMachines, AdoptionPreview, DisownedMachines, DisownPreview, MachineHolders,
  Risk, SavedPlan, AppliedPools, DeletionPreview, DriverStatus as Status, MachineSet, ObservedNode, PoolsPreview, Preflight, ReleasedPools, RepairedMachines, RepairPreview, ServicedPools, ServicePreview,
} from './lifecycle-types.js';
export { DocumentSet, type ReadOptions, type SetApplyOptions, type SetLimits, type SetPlan, type SetScheduleOptions } from './document-set.js';
export { PoolsDocument } from './documents.js';
export type { AllowOptions, WindowOptions } from './operation-options.js';
export type { DocumentCheck, DocumentOutcome, DocumentPreview, SetCheck, SetOutcome, SetPreview } from './lifecycle-types.js';
export type { AffectedResource, Endpoints, ObservedCondition, ObservedMachine, UnhealthyMachine } from './lifecycle-types.js';
/** The types of the fields in a document. */
export type { KubernetesWorkers, MachineConditions, MachinePool, MaintenanceWindow, ReadyCheck, Repair, Strategy } from './lifecycle-types.js';
export type { RepairOptions, ServiceOptions } from './service.js';

/** Selects the deployed machines to adopt. A machine must match every filter that is set. */
export interface AdoptOptions {
  /** The pool that the machines join. Optional if the document has only one pool. */
  pool?: string | undefined;
  /** Hostnames or system IDs. Default: the other filters select the machines. An empty list selects none. */
  machines?: readonly string[] | undefined;
  /** Only machines with all of these MAAS tags. */
  tags?: readonly string[] | undefined;
  /** Only machines in this availability zone. */
  zone?: string | undefined;
  /** Only machines in this MAAS resource pool. */
  resourcePool?: string | undefined;
  /** Adopt even if the next `apply` would then release or redeploy a machine. */
  allowReplacement?: boolean | undefined;
  /** Accept machines that have an agent name, which usually means that another tool manages them. */
  ignoreAgentName?: boolean | undefined;
}

function adoptionOf(selection: AdoptOptions): object {
  const { resourcePool, allowReplacement, ignoreAgentName, ...rest } = knownOptions(selection, [
    'pool', 'machines', 'tags', 'zone', 'resourcePool', 'allowReplacement', 'ignoreAgentName',
  ]);
  return { ...rest, resource_pool: resourcePool, allow_replacement: allowReplacement, ignore_agent_name: ignoreAgentName };
}

function textOrDocument(pools: string | PoolsFields): string | object {
  return typeof pools === 'string' ? pools : written(pools);
}

/** Options and hooks for creating a {@link PoolDriver}. */
export interface PoolDriverOptions {
  /** Polling interval during an operation, in milliseconds on the MAAS client's clock. Default: 20,000. */
  intervalMs?: number | undefined;
  /**
   * Maximum duration of an operation, in milliseconds. Default: 24 hours, or twice the planned duration if that is
   * longer.
   */
  timeoutMs?: number | undefined;
  /** Called for each deployed machine on every poll. Returns whether the machine is ready. */
  isReady?: ((machine: ObservedNode) => boolean | Promise<boolean>) | undefined;
  /**
   * Called before an in-use machine is released. The release waits until the hook returns.
   *
   * If the hook throws, the driver reports an event and calls the hook again later.
   */
  beforeRelease?: ((machine: ObservedNode) => unknown) | undefined;
  /**
   * Called when a new machine is ready, and when a machine's pending release is cancelled.
   *
   * The machine counts as available only after the hook returns. If the hook throws, it is called again later.
   */
  afterDeploy?: ((machine: ObservedNode) => unknown) | undefined;
  /**
   * Called before {@link PoolDriver.service} takes a machine out of service.
   *
   * If the hook throws, the machine stays in service and no further machines are serviced.
   */
  beforeService?: ((machine: ObservedNode) => unknown) | undefined;
  /** Called after a serviced machine is back in service. */
  afterService?: ((machine: ObservedNode) => unknown) | undefined;
  /** Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with `ssh … poweroff`. */
  shutDown?: ((machine: ObservedNode) => unknown) | undefined;
}

/**
 * Manages machine pools in one MAAS region, without Palette.
 *
 * A machine pool is a group of machines that are deployed with the same configuration. Describe the pools in a {@link
 * PoolsDocument}, call `preview()` to see the plan, and call `apply()` to allocate, deploy, replace and release
 * machines. The driver is stateless: each call reads the current state from MAAS.
 *
 * ```ts
 * import { maas } from 'palette-maas';
 * import { PoolDriver, PoolsDocument } from 'palette-maas/pools';
 *
 * const driver = new PoolDriver(new maas.Client());
 * const document = await PoolsDocument.read('pools.yaml');
 * const preview = await driver.preview(document);
 * console.log(preview);
 * await driver.apply(document, { plan: preview });
 * console.log(await driver.status(document));
 * ```
 */
export class PoolDriver {
  readonly #native = new NativeDriver();
  readonly #hooks: Hooks = {};

  static {
    explainGuessedMethods(PoolDriver.prototype, () => 'Driver');
  }

  /** Creates an instance whose servers and API keys come from the environment variables. */
  static fromEnv(options?: PoolDriverOptions): PoolDriver {
    return new PoolDriver(new MaasClient(), options);
  }

  /** Creates a driver from the `MAAS_URL` and `MAAS_API_KEY` environment variables. */
  constructor();
  /** Creates a driver from a MAAS client. The driver uses this client's clock. */
  constructor(maas: MaasClient, options?: PoolDriverOptions);
  constructor(...given: unknown[]) {
    const [maas, options] = (given.length > 0 ? given : [new MaasClient()]) as [MaasClient, PoolDriverOptions?];
    if (!(maas instanceof MaasClient)) throw invalidInput('`PoolDriver` requires a MAAS client');
    const { isReady, beforeRelease, afterDeploy, beforeService, afterService, shutDown, ...others } = optionsOf(options);
    const hooks = { isReady, beforeRelease, afterDeploy, beforeService, afterService, shutDown };
    for (const [name, hook] of Object.entries(hooks)) if (hook !== undefined && typeof hook !== 'function') throw invalidInput(`\`${name}\` must be a function`);
    const [other] = Object.entries(others).find(([, value]) => typeof value === 'function') ?? [];
    if (other !== undefined) throw invalidInput(`unknown hook \`${other}\``, 'valid hooks are `isReady`, `beforeRelease`, `afterDeploy`, `beforeService`, `afterService` and `shutDown`');
    if (isReady) this.#hooks['is_ready'] = isReady;
    if (beforeRelease) this.#hooks['before_release'] = beforeRelease;
    if (afterDeploy) this.#hooks['after_deploy'] = afterDeploy;
    if (beforeService) this.#hooks['before_service'] = beforeService;
    if (afterService) this.#hooks['after_service'] = afterService;
    if (shutDown) this.#hooks['shut_down'] = shutDown;
    open(this.#native.open(maas._connection.native, undefined, stringify(others)));
    watchClients(this.#native, maas._connection);
  }

  /** Checks every document of a set against what the earlier documents will leave. Changes nothing. */
  check(documents: DocumentSet, options?: OperationOptions & AllowOptions): Promise<SetCheck>;
  /** Checks every prerequisite of {@link PoolDriver.apply} and reports all findings together. Changes nothing. */
  check(document: PoolsFields, options?: OperationOptions & AllowOptions): Promise<Preflight>;
  async check(document: PoolsFields | DocumentSet, options?: OperationOptions & AllowOptions): Promise<Preflight | SetCheck> {
    if (document instanceof DocumentSet) return this.#ask<SetCheck>('check', 'SetCheck', ...withRunOption('allow', setArgument(document), options));
    return this.#ask('check', 'Preflight', ...withRunOption('allow', written(document), options));
  }

  /** Returns one plan for a set, in which each free machine counts for one document. Changes nothing. */
  preview(documents: DocumentSet, options?: OperationOptions & AllowOptions & SetScheduleOptions): Promise<SetPreview>;
  /**
   * Returns the plan for {@link PoolDriver.apply}, without changing anything.
   *
   * `blockers` lists the problems that would prevent the operation.
   */
  preview(document: PoolsFields, options?: OperationOptions & AllowOptions): Promise<PoolsPreview>;
  async preview(document: PoolsFields | DocumentSet, options?: OperationOptions & AllowOptions): Promise<PoolsPreview | SetPreview> {
    if (document instanceof DocumentSet) {
      const asked = setPreviewArgument(document, options);
      return this.#ask<SetPreview>('preview', 'SetPreview', asked.argument, asked.options);
    }
    return this.#ask('preview', 'PoolsPreview', ...withRunOption('allow', written(document), options));
  }

  /** Returns the status of all machine pools in the MAAS region, keyed by document name. */
  async list(options?: OperationOptions): Promise<Record<string, Status>> {
    const pools = await this.#ask<Record<string, Status>>('list', 'null', null, options);
    for (const look of Object.values(pools)) inWordsToo('Status', look);
    return pools;
  }

  /**
   * Returns the status of the machine pools with this document name.
   *
   * @throws `NOT_FOUND` if no machine pools have this name. The message lists the names that exist.
   */
  async get(name: string, options?: OperationOptions): Promise<Status> {
    return this.#ask('get', 'Status', targetOf(name), options);
  }

  /**
   * Exports existing machine pools as a document.
   *
   * Applying the exported document changes nothing. Use `toYaml()` to save it. Warnings name the settings that cannot
   * be recovered from MAAS.
   */
  async describe(name: string, options?: OperationOptions): Promise<PoolsDocument> {
    return new PoolsDocument(await this.#ask<PoolsFields>('describe', 'PoolsDocument', targetOf(name), options));
  }

  /** Returns the current MAAS status of the machines in a document's pools. */
  async status(pools: string | PoolsFields, options?: OperationOptions): Promise<Status> {
    const target = targetOf(pools);
    // MAAS does not store maintenance windows, so only the document can tell whether work is waiting for one.
    if (typeof pools === 'object' && pools.maintenance_windows) return this.#ask('status_of_document', 'Status', written(pools), options);
    return this.#ask('status', 'Status', target, options);
  }

  /**
   * Applies the documents of a set, one at a time, or resumes an interrupted run.
   *
   * A blocker, a missing approval or an exceeded limit in any document stops all of them before the first change. If a
   * document fails later, the others continue, and the operation then fails with its error. `details.documents` lists
   * every result.
   */
  apply(documents: DocumentSet, options?: SetApplyOptions): Operation<SetOutcome>;
  /**
   * Reconciles the machine pools with the document, or resumes an interrupted run.
   *
   * Allocates and deploys missing machines, replaces outdated machines and releases surplus machines. You can safely
   * repeat the call. To apply only the changes that you have reviewed, pass the preview as `plan`:
   *
   * ```ts
   * const preview = await driver.preview(document);
   * console.log(preview);
   * await driver.apply(document, { plan: preview });
   * ```
   */
  apply(document: PoolsFields, options?: ApplyLimits & AllowOptions & WindowOptions & Pick<ApplyOptions, 'failFast'>): Operation<AppliedPools>;
  apply(document: PoolsFields | DocumentSet, limits?: ApplyLimits | SetApplyOptions): Operation<AppliedPools> | Operation<SetOutcome> {
    if (document instanceof DocumentSet) return startSetOperation(this.#native, 'apply', document, [limits], this.#hooks);
    const options = limits as ApplyLimits | undefined;
    return new Operation<AppliedPools>(this.#native, 'apply', 'AppliedPools', () => ({ given: [written(document), {}], options, known: [...APPLY_LIMITS, 'ignoreWindows', 'failFast', 'allow'], hooks: this.#hooks }));
  }

  /**
   * Reconciles the machine pools continuously, replacing machines that fail.
   *
   * Accepts a document or a file path. The file is reloaded when it changes. The operation continues after MAAS errors.
   * To stop it, abort its signal, call `stop()` or leave the loop over its events.
   */
  reconcile(pools: string | PoolsFields, options?: OperationOptions & AllowOptions): Operation<null> {
    return new Operation(this.#native, 'reconcile', 'null', () => ({ given: textOrDocument(pools), options, known: ['signal', 'timeoutMs', 'allow'], hooks: this.#hooks }));
  }

  /** Releases all machines in a document's pools, after draining any Kubernetes workers. */
  destroy(document: PoolsFields, options?: OperationLimits & AllowOptions): Operation<ReleasedPools> {
    return new Operation(this.#native, 'delete', 'ReleasedPools', () => ({ given: written(document), options, known: [...LIMITS, 'allow'], hooks: this.#hooks }));
  }

  /** Deletes the existing resources of a set, in reverse order. If any deletion is blocked, nothing is changed. */
  delete(documents: DocumentSet, options?: SetLimits): Operation<SetOutcome>;
  /**
   * Releases all machines in a document's pools.
   *
   * If you pass the document, Kubernetes workers are drained and removed from their cluster first. If you pass only its
   * name, releasing a worker needs `allow: ['no_drain']`.
   */
  delete(pools: string | PoolsFields, options?: OperationLimits & AllowOptions): Operation<ReleasedPools>;
  delete(pools: string | PoolsFields | DocumentSet, limits?: OperationLimits | SetLimits): Operation<ReleasedPools> | Operation<SetOutcome> {
    if (pools instanceof DocumentSet) return startSetOperation(this.#native, 'delete', pools, [limits], this.#hooks);
    const options = limits as OperationLimits | undefined;
    return new Operation<ReleasedPools>(this.#native, 'delete', 'ReleasedPools', () => ({ given: textOrDocument(pools), options, known: [...LIMITS, 'allow'], hooks: this.#hooks }));
  }

  /** Returns the plan for deleting the existing resources of a set. Changes nothing. */
  previewDelete(documents: DocumentSet, options?: OperationOptions & AllowOptions): Promise<SetPreview>;
  /**
   * Lists the resources that {@link PoolDriver.delete} would release, without changing anything.
   *
   * To approve the result, pass it back: `driver.delete('lab', { plan: preview })`. `blockers` lists the problems
   * that would prevent the deletion.
   */
  previewDelete(pools: string | PoolsFields, options?: OperationOptions & AllowOptions): Promise<DeletionPreview>;
  async previewDelete(pools: string | PoolsFields | DocumentSet, options?: OperationOptions & AllowOptions): Promise<DeletionPreview | SetPreview> {
    if (pools instanceof DocumentSet) return this.#ask<SetPreview>('preview_delete', 'SetPreview', ...withRunOption('allow', setArgument(pools), options));
    return this.#ask('preview_delete', 'DeletionPreview', ...withRunOption('allow', textOrDocument(pools), options));
  }

  /**
   * Runs a rolling restart, or rolling MAAS hardware tests, on the machines in a document's pools.
   *
   * Kubernetes workers are drained first. The first failure stops the operation, and the failed machine stays out of
   * service. After an interruption or a repair, repeat the call to continue with the remaining machines.
   */
  service(document: PoolsFields, what: ServiceOptions & OperationOptions & AllowOptions = {}, options?: OperationLimits & AllowOptions & WindowOptions): Operation<ServicedPools> {
    return new Operation(this.#native, 'service', 'ServicedPools', () => {
      const [own, limits] = splitLimits(what, options);
      return { given: [written(document), serviceOf(own)], options: limits, known: [...LIMITS, 'ignoreWindows', 'allow'], hooks: this.#hooks };
    });
  }

  /**
   * Returns the plan for {@link PoolDriver.service}, without changing anything.
   *
   * `blockers` lists the problems that would prevent the operation.
   */
  async previewService(document: PoolsFields, what: ServiceOptions & OperationOptions & AllowOptions = {}, options?: OperationOptions & AllowOptions): Promise<ServicePreview> {
    const [own, limits] = splitLimits(what, options);
    return this.#ask('preview_service', 'ServicePreview', ...withRunOption('allow', [written(document), serviceOf(own), Object.keys(this.#hooks)], limits));
  }

  /**
   * Repairs unreachable machines, following the `repair` policy of each machine pool.
   *
   * If `ready.replace_after_s` is set, a machine that cannot be repaired is marked Broken and replaced. Other changes
   * in the document are not applied.
   */
  repair(document: PoolsFields, what: RepairOptions & OperationOptions & AllowOptions = {}, options?: OperationLimits & AllowOptions & WindowOptions): Operation<RepairedMachines> {
    return new Operation(this.#native, 'repair', 'RepairedMachines', () => {
      const [own, limits] = splitLimits(what, options);
      return { given: [written(document), repairOf(own)], options: limits, known: [...LIMITS, 'ignoreWindows', 'allow'], hooks: this.#hooks };
    });
  }

  /**
   * Lists the unhealthy machines and the steps that {@link PoolDriver.repair} would take.
   *
   * Changes nothing, and calls no hook other than `isReady`.
   */
  async previewRepair(document: PoolsFields, what: RepairOptions & OperationOptions & AllowOptions = {}, options?: OperationOptions & AllowOptions): Promise<RepairPreview> {
    return new Operation<RepairPreview>(this.#native, 'preview_repair', 'RepairPreview', () => {
      const [own, limits] = splitLimits(what, options);
      return { given: [written(document), repairOf(own)], options: limits, known: [...LIMITS, 'allow'], hooks: this.#hooks };
    });
  }

  /** Returns the plan for {@link PoolDriver.adopt}, and for the `apply` after it. Changes nothing. */
  async previewAdopt(document: PoolsFields, selection: AdoptOptions & OperationOptions, options?: OperationOptions): Promise<AdoptionPreview> {
    const [own, limits] = splitLimits(selection, options);
    return this.#ask('preview_adopt', 'AdoptionPreview', [written(document), adoptionOf(own)], limits);
  }

  /**
   * Makes deployed machines members of a pool. It never powers, releases or redeploys them, and you can repeat it.
   *
   * Requires the API key of the machines' owner, who must be a MAAS administrator.
   */
  async adopt(document: PoolsFields, selection: AdoptOptions & OperationOptions, options?: OperationOptions): Promise<AdoptedMachines> {
    const [own, limits] = splitLimits(selection, options);
    return this.#ask('adopt', 'AdoptedMachines', [written(document), adoptionOf(own)], limits);
  }

  /** Returns the plan for {@link PoolDriver.disown}, without changing anything. */
  async previewDisown(pools: string | PoolsFields, machines: string | readonly string[], options?: OperationOptions): Promise<DisownPreview> {
    return this.#ask('preview_disown', 'DisownPreview', [targetOf(pools), [machines].flat()], options);
  }

  /**
   * Removes machines from their pools, by hostname or system ID, and leaves them running.
   *
   * The next {@link PoolDriver.apply} allocates replacements, unless you lower the pool's `size`.
   */
  async disown(pools: string | PoolsFields, machines: string | readonly string[], options?: OperationOptions): Promise<DisownedMachines> {
    return this.#ask('disown', 'DisownedMachines', [targetOf(pools), [machines].flat()], options);
  }

  /** Lists every allocated or deployed machine with what holds it, according to MAAS alone. */
  async machineHolders(options?: OperationOptions): Promise<MachineHolders> {
    return this.#ask('machine_holders', 'MachineHolders', null, options);
  }

  /**
   * Marks a machine for removal from its pool, by hostname or system ID.
   *
   * The next {@link PoolDriver.apply} releases the machine and allocates a replacement. The pools do not allocate the
   * machine again for a week, unless you call {@link PoolDriver.readmit}.
   */
  async remove(pools: string | PoolsFields, machine: string, options?: OperationOptions): Promise<void> {
    await this.#ask('remove', 'null', [targetOf(pools), machine], options);
  }

  /** Makes a removed or failed machine eligible for allocation to these machine pools again. */
  async readmit(pools: string | PoolsFields, machine: string, options?: OperationOptions): Promise<void> {
    await this.#ask('readmit', 'null', [targetOf(pools), machine], options);
  }

  /**
   * Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.
   *
   * Machines in maintenance are not replaced, released or allocated. This adds the MAAS tag `maintenance`, which
   * requires an admin API key.
   */
  async beginMaintenance(machines: string | MachineSet, options?: OperationOptions): Promise<string[]> {
    return this.#ask('begin_maintenance', 'string', setOf(machines), options);
  }

  /** Takes machines out of maintenance, and returns their hostnames. */
  async endMaintenance(machines: string | MachineSet, options?: OperationOptions): Promise<string[]> {
    return this.#ask('end_maintenance', 'string', setOf(machines), options);
  }

  /**
   * Sets the size of a machine pool without editing the document, and returns the pool's name.
   *
   * The size must be between the document's `min_size` and `max_size`. The next {@link PoolDriver.apply} makes the
   * change; a running {@link PoolDriver.reconcile} picks it up within a minute. You can omit `pool` if only one pool is
   * scalable.
   */
  async scale(pools: string | PoolsFields, size: number, pool?: string | null | OperationOptions, options?: OperationOptions): Promise<string> {
    if (typeof pool === 'object' && pool !== null) return this.scale(pools, size, null, pool);
    return this.#ask('scale', 'string', [targetOf(pools), pool ?? null, size], options);
  }

  /**
   * Pauses the machine pools until you call {@link PoolDriver.resume}.
   *
   * While they are paused, no process updates, restarts or repairs them. {@link PoolDriver.delete} still releases the
   * machines.
   */
  async pause(pools: string | PoolsFields, options?: OperationOptions): Promise<void> {
    await this.#ask('pause', 'null', targetOf(pools), options);
  }

  /** Resumes paused machine pools. Also retries a rolling update that was suspended because machines failed. */
  async resume(pools: string | PoolsFields, options?: OperationOptions): Promise<void> {
    await this.#ask('resume', 'null', targetOf(pools), options);
  }

  async #ask<T>(name: string, kind: string, given: object | string | null, options?: OperationOptions): Promise<T> {
    return runQuery(this.#native, name, kind, given, options);
  }
}
