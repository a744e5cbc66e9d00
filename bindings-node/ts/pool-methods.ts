// Made by `make generate` from the declaration of the driver's methods.

import { DocumentSet, type SetPlan, setArgument } from './document-set.js';
import { PoolsDocument, targetOf, written } from './documents.js';
import { DriverBase, type Signature } from './driver-base.js';
import { type Operation } from './operation.js';
import { type ApprovedPlan, type OperationOptions } from './operation-options.js';
import { inWordsToo } from './words.js';
import { type AdoptedMachines, type AdoptionPreview, type AppliedPools, type DeletionPreview, type DisownPreview, type DisownedMachines, type DriverStatus as Status, type MachineHolders, type PoolsDocument as PoolsFields, type PoolsPreview, type Preflight, type ReleasedPools, type Repair, type RepairPreview, type RepairedMachines, type Risk, type ServicePreview, type ServicedPools, type SetCheck, type SetOutcome, type SetPreview } from './lifecycle-types.js';

/** The options of `check()` for a set of documents. */
export interface SetCheckOptions extends OperationOptions {
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Kubeconfig of the temporary cluster to which the driver applies a new gateway's manifest, instead of writing
   * it to a file. Overrides the driver's setting.
   */
  bootstrapKubeconfig?: string | undefined;
}

/** The options of `check()`. */
export interface CheckOptions extends OperationOptions {
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
}

/** The options of `preview()` for a set of documents. */
export interface SetPreviewOptions extends OperationOptions {
  /**
   * Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An operation that
   * would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the limit in the document,
   * and holds for a whole set.
   */
  maxLost?: number | string;
  /** Also remove the settings and worker pools that no document has set. A saved plan remembers this. */
  prune?: boolean | undefined;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Take the machines of machine pools out of service even outside their `maintenance_windows`. Otherwise the
   * operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
   */
  ignoreWindows?: boolean | undefined;
  /**
   * Kubeconfig of the temporary cluster to which the driver applies a new gateway's manifest, instead of writing
   * it to a file. Overrides the driver's setting.
   */
  bootstrapKubeconfig?: string | undefined;
  /**
   * Maximum number of documents of a set that run at once. A document starts only if the free machines and
   * addresses cover the peaks of all running documents. Default: 1.
   */
  concurrency?: number | undefined;
  /**
   * Fail after three successive failed attempts to add a node. In a set, also start no document after a failure;
   * those that have not started fail with `NOT_STARTED`.
   */
  failFast?: boolean | undefined;
}

/** The options of `preview()`. */
export interface PreviewOptions extends OperationOptions {
  /**
   * Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An operation that
   * would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the limit in the document,
   * and holds for a whole set.
   */
  maxLost?: number | string;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Take the machines of machine pools out of service even outside their `maintenance_windows`. Otherwise the
   * operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
   */
  ignoreWindows?: boolean | undefined;
}

/** The options of `apply()` for a set of documents. */
export interface SetApplyOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: SetPlan;
  /**
   * Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An operation that
   * would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the limit in the document,
   * and holds for a whole set.
   */
  maxLost?: number | string;
  /**
   * Approve replacing nodes, and removing a pool that has nodes. Without approval, such an operation fails with
   * `APPROVAL_NEEDED` before it changes anything, and `replaces` in the error's details lists the nodes. Resuming
   * an approved operation needs no second approval.
   */
  approveRepave?: boolean | undefined;
  /** Wait for a user to approve the repave in Palette. Palette asks for approval only when a cluster profile changes. */
  waitForApproval?: boolean | undefined;
  /**
   * Start although the plan has a blocker that Palette can wait for, such as too few machines, or a finding of
   * Palette's validation. No safety guard is skipped.
   */
  ignoreBlockers?: boolean | undefined;
  /** Also remove the settings and worker pools that no document has set. A saved plan remembers this. */
  prune?: boolean | undefined;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Take the machines of machine pools out of service even outside their `maintenance_windows`. Otherwise the
   * operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
   */
  ignoreWindows?: boolean | undefined;
  /**
   * Path for the manifest that registers a new gateway. The file contains secrets. On the `apply_manifest` event,
   * apply it to a small cluster that can reach Palette and MAAS. Default: `gateway-manifest.yaml`.
   */
  manifest?: string | undefined;
  /**
   * Kubeconfig of the temporary cluster to which the driver applies a new gateway's manifest, instead of writing
   * it to a file. Overrides the driver's setting.
   */
  bootstrapKubeconfig?: string | undefined;
  /**
   * Maximum number of documents of a set that run at once. A document starts only if the free machines and
   * addresses cover the peaks of all running documents. Default: 1.
   */
  concurrency?: number | undefined;
  /**
   * Fail after three successive failed attempts to add a node. In a set, also start no document after a failure;
   * those that have not started fail with `NOT_STARTED`.
   */
  failFast?: boolean | undefined;
}

/** The options of `apply()`. */
export interface ApplyOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: ApprovedPlan;
  /**
   * Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An operation that
   * would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the limit in the document,
   * and holds for a whole set.
   */
  maxLost?: number | string;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Take the machines of machine pools out of service even outside their `maintenance_windows`. Otherwise the
   * operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
   */
  ignoreWindows?: boolean | undefined;
  /**
   * Fail after three successive failed attempts to add a node. In a set, also start no document after a failure;
   * those that have not started fail with `NOT_STARTED`.
   */
  failFast?: boolean | undefined;
}

/** The options of `reconcile()`. */
export interface ReconcileOptions extends OperationOptions {
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Take the machines of machine pools out of service even outside their `maintenance_windows`. Otherwise the
   * operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
   */
  ignoreWindows?: boolean | undefined;
}

/** The options of `previewDelete()` for a set of documents. */
export interface SetPreviewDeleteOptions extends OperationOptions {
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
}

/** The options of `previewDelete()`. */
export interface PreviewDeleteOptions extends OperationOptions {
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
}

/** The options of `delete()` for a set of documents. */
export interface SetDeleteOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: SetPlan;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Maximum number of documents of a set that run at once. A document starts only if the free machines and
   * addresses cover the peaks of all running documents. Default: 1.
   */
  concurrency?: number | undefined;
  /**
   * Fail after three successive failed attempts to add a node. In a set, also start no document after a failure;
   * those that have not started fail with `NOT_STARTED`.
   */
  failFast?: boolean | undefined;
}

/** The options of `delete()`. */
export interface DeleteOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: ApprovedPlan;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
}

/** The options of `destroy()`. */
export interface DestroyOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: ApprovedPlan;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
}

/** The options of `previewService()`. */
export interface PreviewServiceOptions extends OperationOptions {
  /** Names or tags of the MAAS testing scripts to run. If empty, the machines are restarted instead. */
  tests?: readonly string[] | undefined;
  /** Parameters for each script, such as `{"firmware-r740": {"version": "2.19"}}`. */
  parameters?: Record<string, Record<string, string>> | undefined;
  /** Names of the pools to service. Default: all pools of workers or machines. An empty list selects none. */
  pools?: readonly string[] | undefined;
  /**
   * Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An empty
   * list selects none.
   */
  machines?: readonly string[] | undefined;
  /**
   * Maximum number of unavailable machines, including machines that are locked, in maintenance, or being
   * serviced by another call. Default: 1.
   */
  maxParallel?: number | undefined;
  /** Delay after each machine. In milliseconds. */
  betweenMs?: number | undefined;
  /** Skip machines that passed all of the tests within this period. In milliseconds. */
  olderThanMs?: number | undefined;
  /**
   * Allow a hard power-off if neither MAAS nor the `shutDown` hook can shut a machine down gracefully.
   * Without it, the driver refuses to service such machines.
   */
  allowPowerCut?: boolean | undefined;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Take the machines of machine pools out of service even outside their `maintenance_windows`. Otherwise the
   * operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
   */
  ignoreWindows?: boolean | undefined;
}

/** The options of `service()`. */
export interface ServiceOptions extends OperationOptions {
  /** Names or tags of the MAAS testing scripts to run. If empty, the machines are restarted instead. */
  tests?: readonly string[] | undefined;
  /** Parameters for each script, such as `{"firmware-r740": {"version": "2.19"}}`. */
  parameters?: Record<string, Record<string, string>> | undefined;
  /** Names of the pools to service. Default: all pools of workers or machines. An empty list selects none. */
  pools?: readonly string[] | undefined;
  /**
   * Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An empty
   * list selects none.
   */
  machines?: readonly string[] | undefined;
  /**
   * Maximum number of unavailable machines, including machines that are locked, in maintenance, or being
   * serviced by another call. Default: 1.
   */
  maxParallel?: number | undefined;
  /** Delay after each machine. In milliseconds. */
  betweenMs?: number | undefined;
  /** Skip machines that passed all of the tests within this period. In milliseconds. */
  olderThanMs?: number | undefined;
  /**
   * Allow a hard power-off if neither MAAS nor the `shutDown` hook can shut a machine down gracefully.
   * Without it, the driver refuses to service such machines.
   */
  allowPowerCut?: boolean | undefined;
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: ApprovedPlan;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Take the machines of machine pools out of service even outside their `maintenance_windows`. Otherwise the
   * operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
   */
  ignoreWindows?: boolean | undefined;
}

/** The options of `previewRepair()`. */
export interface PreviewRepairOptions extends OperationOptions {
  /**
   * Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers the other
   * machines, also if the list is empty.
   */
  machines?: readonly string[] | undefined;
  /**
   * The repair policy for pools that have none, such as those of a cluster, in the format of a machine pool's
   * `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
   */
  allowed?: Partial<Repair> | undefined;
  /** Keep monitoring and repairing until the operation is stopped. */
  watch?: boolean | undefined;
  /** Cut the power of a healthy machine in `machines` that cannot be shut down gracefully. */
  allowPowerCut?: boolean | undefined;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Take the machines of machine pools out of service even outside their `maintenance_windows`. Otherwise the
   * operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
   */
  ignoreWindows?: boolean | undefined;
}

/** The options of `repair()`. */
export interface RepairOptions extends OperationOptions {
  /**
   * Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers the other
   * machines, also if the list is empty.
   */
  machines?: readonly string[] | undefined;
  /**
   * The repair policy for pools that have none, such as those of a cluster, in the format of a machine pool's
   * `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
   */
  allowed?: Partial<Repair> | undefined;
  /** Keep monitoring and repairing until the operation is stopped. */
  watch?: boolean | undefined;
  /** Cut the power of a healthy machine in `machines` that cannot be shut down gracefully. */
  allowPowerCut?: boolean | undefined;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
  /**
   * Take the machines of machine pools out of service even outside their `maintenance_windows`. Otherwise the
   * operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
   */
  ignoreWindows?: boolean | undefined;
}

/** The options of `previewAdopt()`. */
export interface PreviewAdoptOptions extends OperationOptions {
  /** The name of the pool. Optional if only one pool qualifies. */
  pool?: string | undefined;
  /** Hostnames or system IDs. Default: the other filters select the machines. An empty list selects none. */
  machines?: string | readonly string[] | undefined;
  /** Select the deployed machines with all of these MAAS tags. */
  tags?: string | readonly string[] | undefined;
  /** Select the deployed machines in this availability zone. */
  zone?: string | undefined;
  /** Select the deployed machines in this MAAS resource pool. */
  resourcePool?: string | undefined;
  /** Adopt even if the next `apply()` would then release or redeploy a machine. */
  allowReplacement?: boolean | undefined;
  /** Accept machines that have an agent name, which usually means that another tool manages them. */
  ignoreAgentName?: boolean | undefined;
}

/** The options of `adopt()`. */
export interface AdoptOptions extends OperationOptions {
  /** The name of the pool. Optional if only one pool qualifies. */
  pool?: string | undefined;
  /** Hostnames or system IDs. Default: the other filters select the machines. An empty list selects none. */
  machines?: string | readonly string[] | undefined;
  /** Select the deployed machines with all of these MAAS tags. */
  tags?: string | readonly string[] | undefined;
  /** Select the deployed machines in this availability zone. */
  zone?: string | undefined;
  /** Select the deployed machines in this MAAS resource pool. */
  resourcePool?: string | undefined;
  /** Adopt even if the next `apply()` would then release or redeploy a machine. */
  allowReplacement?: boolean | undefined;
  /** Accept machines that have an agent name, which usually means that another tool manages them. */
  ignoreAgentName?: boolean | undefined;
}

/** The options of `beginMaintenance()`. */
export interface BeginMaintenanceOptions extends OperationOptions {
  /** The hostname or system ID of one machine. */
  machine?: string | undefined;
  /** Select all machines in this availability zone. */
  zone?: string | undefined;
  /** Select all machines with this MAAS tag. */
  tag?: string | undefined;
}

/** The options of `endMaintenance()`. */
export interface EndMaintenanceOptions extends OperationOptions {
  /** The hostname or system ID of one machine. */
  machine?: string | undefined;
  /** Select all machines in this availability zone. */
  zone?: string | undefined;
  /** Select all machines with this MAAS tag. */
  tag?: string | undefined;
}

/** The options of `scale()`. */
export interface ScaleOptions extends OperationOptions {
  /** The name of the pool. Optional if only one pool qualifies. */
  pool?: string | undefined;
}

/** The generated methods of `PoolDriver`. */
export abstract class PoolDriverMethods extends DriverBase {
  /** Checks every prerequisite of `apply()` and reports all findings together. Changes nothing. */
  check(document: DocumentSet, options?: SetCheckOptions, overrides?: Partial<SetCheckOptions>): Promise<SetCheck>;
  /** Checks every prerequisite of `apply()` and reports all findings together. Changes nothing. */
  check(document: PoolsFields, options?: CheckOptions, overrides?: Partial<CheckOptions>): Promise<Preflight>;
  async check(document: DocumentSet | PoolsFields, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'SetCheck', options: { allow: 'value', bootstrapKubeconfig: 'value' }, kind: 'set' },
      { result: 'Preflight', options: { allow: 'value' } },
    ];
    const kind = document instanceof DocumentSet ? 'set' : undefined;
    const call = { name: 'check', signatures, kind, target: () => (document instanceof DocumentSet ? setArgument(document) : written(document)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Returns the plan for `apply()`, without changing anything.
   *
   * `blockers` lists the problems that would prevent the operation. In the plan of a `DocumentSet`, each free
   * machine counts for one document.
   */
  preview(document: DocumentSet, options?: SetPreviewOptions, overrides?: Partial<SetPreviewOptions>): Promise<SetPreview>;
  /**
   * Returns the plan for `apply()`, without changing anything.
   *
   * `blockers` lists the problems that would prevent the operation. In the plan of a `DocumentSet`, each free
   * machine counts for one document.
   */
  preview(document: PoolsFields, options?: PreviewOptions, overrides?: Partial<PreviewOptions>): Promise<PoolsPreview>;
  async preview(document: DocumentSet | PoolsFields, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'SetPreview', options: { maxLost: 'limit', prune: 'value', allow: 'value', ignoreWindows: 'value', bootstrapKubeconfig: 'value', concurrency: 'value', failFast: 'value' }, kind: 'set' },
      { result: 'PoolsPreview', options: { maxLost: 'limit', allow: 'value', ignoreWindows: 'value' } },
    ];
    const kind = document instanceof DocumentSet ? 'set' : undefined;
    const call = { name: 'preview', signatures, kind, target: () => (document instanceof DocumentSet ? setArgument(document) : written(document)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Reconciles the machine pools with the document, or resumes an interrupted run.
   *
   * Allocates and deploys missing machines, replaces outdated machines and releases surplus machines. You can safely
   * repeat the call. To apply only the changes that you have reviewed, pass the result of `preview()` as `plan`.
   *
   * For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them before
   * the first change. If a document fails later, the others continue, and the operation then fails with its error;
   * `documents` in the error's details lists every result.
   */
  apply(document: DocumentSet, options?: SetApplyOptions, overrides?: Partial<SetApplyOptions>): Operation<SetOutcome>;
  /**
   * Reconciles the machine pools with the document, or resumes an interrupted run.
   *
   * Allocates and deploys missing machines, replaces outdated machines and releases surplus machines. You can safely
   * repeat the call. To apply only the changes that you have reviewed, pass the result of `preview()` as `plan`.
   *
   * For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them before
   * the first change. If a document fails later, the others continue, and the operation then fails with its error;
   * `documents` in the error's details lists every result.
   */
  apply(document: PoolsFields, options?: ApplyOptions, overrides?: Partial<ApplyOptions>): Operation<AppliedPools>;
  apply(document: DocumentSet | PoolsFields, ...options: unknown[]): Operation<SetOutcome> | Operation<AppliedPools> {
    const signatures: Signature[] = [
      { result: 'SetOutcome', options: { plan: 'limit', maxLost: 'limit', approveRepave: 'value', waitForApproval: 'value', ignoreBlockers: 'value', prune: 'value', allow: 'value', ignoreWindows: 'value', manifest: 'value', bootstrapKubeconfig: 'value', concurrency: 'value', failFast: 'value' }, kind: 'set' },
      { result: 'AppliedPools', options: { plan: 'limit', maxLost: 'limit', allow: 'value', ignoreWindows: 'value', failFast: 'value' } },
    ];
    const kind = document instanceof DocumentSet ? 'set' : undefined;
    const call = { name: 'apply', signatures, kind, target: () => (document instanceof DocumentSet ? setArgument(document) : written(document)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /**
   * Reconciles the machine pools continuously, replacing machines that fail.
   *
   * Accepts a document or a file path. The file is reloaded when it changes. The operation continues after MAAS
   * errors, and has no timeout unless you pass one. To stop it, call `stop()` or leave the loop over its events.
   */
  reconcile(pools: string | PoolsFields, options?: ReconcileOptions, overrides?: Partial<ReconcileOptions>): Operation<null>;
  reconcile(pools: string | PoolsFields, ...options: unknown[]): Operation<null> {
    const signatures: Signature[] = [
      { result: 'null', options: { allow: 'value', ignoreWindows: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'reconcile', signatures, kind, target: () => (typeof pools === 'string' ? pools : written(pools)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /**
   * Lists the resources that `delete()` would release, without changing anything.
   *
   * To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.
   */
  previewDelete(pools: DocumentSet, options?: SetPreviewDeleteOptions, overrides?: Partial<SetPreviewDeleteOptions>): Promise<SetPreview>;
  /**
   * Lists the resources that `delete()` would release, without changing anything.
   *
   * To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.
   */
  previewDelete(pools: string | PoolsFields, options?: PreviewDeleteOptions, overrides?: Partial<PreviewDeleteOptions>): Promise<DeletionPreview>;
  async previewDelete(pools: DocumentSet | string | PoolsFields, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'SetPreview', options: { allow: 'value' }, kind: 'set' },
      { result: 'DeletionPreview', options: { allow: 'value' } },
    ];
    const kind = pools instanceof DocumentSet ? 'set' : undefined;
    const call = { name: 'preview_delete', signatures, kind, target: () => (pools instanceof DocumentSet ? setArgument(pools) : targetOf(pools)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Releases all machines in a document's pools.
   *
   * If you pass the document, Kubernetes workers are drained and removed from their cluster first. If you pass only
   * its name, releasing a worker needs `"no_drain"` in `allow`.
   *
   * A `DocumentSet` is deleted in reverse order, without the resources that do not exist. If any deletion is
   * blocked, nothing is changed.
   */
  delete(pools: DocumentSet, options?: SetDeleteOptions, overrides?: Partial<SetDeleteOptions>): Operation<SetOutcome>;
  /**
   * Releases all machines in a document's pools.
   *
   * If you pass the document, Kubernetes workers are drained and removed from their cluster first. If you pass only
   * its name, releasing a worker needs `"no_drain"` in `allow`.
   *
   * A `DocumentSet` is deleted in reverse order, without the resources that do not exist. If any deletion is
   * blocked, nothing is changed.
   */
  delete(pools: string | PoolsFields, options?: DeleteOptions, overrides?: Partial<DeleteOptions>): Operation<ReleasedPools>;
  delete(pools: DocumentSet | string | PoolsFields, ...options: unknown[]): Operation<SetOutcome> | Operation<ReleasedPools> {
    const signatures: Signature[] = [
      { result: 'SetOutcome', options: { plan: 'limit', allow: 'value', concurrency: 'value', failFast: 'value' }, kind: 'set' },
      { result: 'ReleasedPools', options: { plan: 'limit', allow: 'value' } },
    ];
    const kind = pools instanceof DocumentSet ? 'set' : undefined;
    const call = { name: 'delete', signatures, kind, target: () => (pools instanceof DocumentSet ? setArgument(pools) : targetOf(pools)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /** Releases all machines in a document's pools, after draining any Kubernetes workers. */
  destroy(document: PoolsFields, options?: DestroyOptions, overrides?: Partial<DestroyOptions>): Operation<ReleasedPools>;
  destroy(document: PoolsFields, ...options: unknown[]): Operation<ReleasedPools> {
    const signatures: Signature[] = [
      { result: 'ReleasedPools', options: { plan: 'limit', allow: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'destroy', signatures, kind, target: () => (written(document)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /**
   * Returns the plan for `service()` with these arguments, without changing anything.
   *
   * `blockers` lists the problems that would prevent the operation.
   */
  previewService(document: PoolsFields, options?: PreviewServiceOptions, overrides?: Partial<PreviewServiceOptions>): Promise<ServicePreview>;
  async previewService(document: PoolsFields, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'ServicePreview', options: { tests: 'value', parameters: 'value', pools: 'value', machines: 'value', maxParallel: 'value', betweenMs: 'value', olderThanMs: 'value', allowPowerCut: 'value', allow: 'value', ignoreWindows: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'preview_service', signatures, kind, target: () => (written(document)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Runs a rolling restart, or rolling MAAS hardware tests, on the machines in a document's pools.
   *
   * Kubernetes workers are drained first. The first failure stops the operation, and the failed machine stays out of
   * service. After an interruption or a repair, repeat the call to continue with the remaining machines.
   */
  service(document: PoolsFields, options?: ServiceOptions, overrides?: Partial<ServiceOptions>): Operation<ServicedPools>;
  service(document: PoolsFields, ...options: unknown[]): Operation<ServicedPools> {
    const signatures: Signature[] = [
      { result: 'ServicedPools', options: { tests: 'value', parameters: 'value', pools: 'value', machines: 'value', maxParallel: 'value', betweenMs: 'value', olderThanMs: 'value', allowPowerCut: 'value', plan: 'limit', allow: 'value', ignoreWindows: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'service', signatures, kind, target: () => (written(document)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /**
   * Lists the unhealthy machines and the steps that `repair()` would take.
   *
   * Changes nothing, and calls no hook other than `isReady`.
   */
  previewRepair(document: PoolsFields, options?: PreviewRepairOptions, overrides?: Partial<PreviewRepairOptions>): Promise<RepairPreview>;
  async previewRepair(document: PoolsFields, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'RepairPreview', options: { machines: 'value', allowed: 'value', watch: 'value', allowPowerCut: 'value', allow: 'value', ignoreWindows: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'preview_repair', signatures, kind, target: () => (written(document)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /**
   * Repairs unreachable machines, following the `repair` policy of each machine pool.
   *
   * If `ready.replace_after_s` is set, a machine that cannot be repaired is marked Broken and replaced. Other
   * changes in the document are not applied.
   */
  repair(document: PoolsFields, options?: RepairOptions, overrides?: Partial<RepairOptions>): Operation<RepairedMachines>;
  repair(document: PoolsFields, ...options: unknown[]): Operation<RepairedMachines> {
    const signatures: Signature[] = [
      { result: 'RepairedMachines', options: { machines: 'value', allowed: 'value', watch: 'value', allowPowerCut: 'value', allow: 'value', ignoreWindows: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'repair', signatures, kind, target: () => (written(document)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /** Returns the status of all machine pools in the MAAS region, keyed by document name. */
  list(options?: OperationOptions): Promise<Record<string, Status>>;
  async list(...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'null', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'list', signatures, kind, target: () => (null), positional: {  }, options };
    return Object.fromEntries(Object.entries(await this._ask<object>(call)).map(([key, it]) => [key, inWordsToo('Status', it)]));
  }

  /**
   * Returns the status of the machine pools with this document name.
   *
   * Fails with `NOT_FOUND` if no machine pools have this name. The error lists the names that exist.
   */
  get(name: string, options?: OperationOptions): Promise<Status>;
  async get(name: string, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'Status', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'get', signatures, kind, target: () => (targetOf(name)), positional: {  }, options };
    return this._ask(call);
  }

  /** Returns the current MAAS status of the machines in a document's pools. */
  status(pools: string | PoolsFields, options?: OperationOptions): Promise<Status>;
  async status(pools: string | PoolsFields, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'Status', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'status', signatures, kind, target: () => (targetOf(pools)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Exports existing machine pools as a document.
   *
   * Applying the exported document changes nothing. Use `toYaml()` to save it. Warnings name the settings that
   * cannot be recovered from MAAS.
   */
  describe(name: string, options?: OperationOptions): Promise<PoolsDocument>;
  async describe(name: string, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'PoolsDocument', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'describe', signatures, kind, target: () => (targetOf(name)), positional: {  }, options };
    return new PoolsDocument(await this._ask(call));
  }

  /** Returns the plan for `adopt()` with these arguments, and for the `apply()` after it. Changes nothing. */
  previewAdopt(document: PoolsFields, pool: string | null | undefined, options?: PreviewAdoptOptions): Promise<AdoptionPreview>;
  /** Returns the plan for `adopt()` with these arguments, and for the `apply()` after it. Changes nothing. */
  previewAdopt(document: PoolsFields, options?: PreviewAdoptOptions, overrides?: Partial<PreviewAdoptOptions>): Promise<AdoptionPreview>;
  async previewAdopt(document: PoolsFields, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'AdoptionPreview', options: { pool: 'value', machines: 'value', tags: 'value', zone: 'value', resourcePool: 'value', allowReplacement: 'value', ignoreAgentName: 'value' }, leading: 'pool' },
    ];
    const kind = undefined;
    const call = { name: 'preview_adopt', signatures, kind, target: () => (written(document)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Makes deployed machines members of a pool. It never powers, releases or redeploys them, and you can repeat it.
   *
   * Requires the API key of the machines' owner, who must be a MAAS administrator. A machine must match every filter
   * that is set. The call fails if a machine cannot be adopted, or would be replaced.
   */
  adopt(document: PoolsFields, pool: string | null | undefined, options?: AdoptOptions): Promise<AdoptedMachines>;
  /**
   * Makes deployed machines members of a pool. It never powers, releases or redeploys them, and you can repeat it.
   *
   * Requires the API key of the machines' owner, who must be a MAAS administrator. A machine must match every filter
   * that is set. The call fails if a machine cannot be adopted, or would be replaced.
   */
  adopt(document: PoolsFields, options?: AdoptOptions, overrides?: Partial<AdoptOptions>): Promise<AdoptedMachines>;
  async adopt(document: PoolsFields, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'AdoptedMachines', options: { pool: 'value', machines: 'value', tags: 'value', zone: 'value', resourcePool: 'value', allowReplacement: 'value', ignoreAgentName: 'value' }, leading: 'pool' },
    ];
    const kind = undefined;
    const call = { name: 'adopt', signatures, kind, target: () => (written(document)), positional: {  }, options };
    return this._ask(call);
  }

  /** Returns the plan for `disown()`, without changing anything. */
  previewDisown(pools: string | PoolsFields, machines: string | readonly string[], options?: OperationOptions): Promise<DisownPreview>;
  async previewDisown(pools: string | PoolsFields, machines: string | readonly string[], ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'DisownPreview', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'preview_disown', signatures, kind, target: () => (targetOf(pools)), positional: { machines }, options };
    return this._ask(call);
  }

  /**
   * Removes machines from their pools, and leaves them running.
   *
   * The next `apply()` allocates replacements, unless you lower the pool's `size`.
   */
  disown(pools: string | PoolsFields, machines: string | readonly string[], options?: OperationOptions): Promise<DisownedMachines>;
  async disown(pools: string | PoolsFields, machines: string | readonly string[], ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'DisownedMachines', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'disown', signatures, kind, target: () => (targetOf(pools)), positional: { machines }, options };
    return this._ask(call);
  }

  /** Lists every allocated or deployed machine with what holds it, according to MAAS alone. */
  machineHolders(options?: OperationOptions): Promise<MachineHolders>;
  async machineHolders(...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'MachineHolders', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'machine_holders', signatures, kind, target: () => (null), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Marks a machine for removal from its pool.
   *
   * The next `apply()` releases the machine and allocates a replacement. The pools do not allocate the machine
   * again for a week, unless you call `readmit()`.
   */
  remove(pools: string | PoolsFields, machine: string, options?: OperationOptions): Promise<void>;
  async remove(pools: string | PoolsFields, machine: string, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'null', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'remove', signatures, kind, target: () => (targetOf(pools)), positional: { machine }, options };
    return void (await this._ask(call));
  }

  /** Makes a removed or failed machine eligible for allocation to these machine pools again. */
  readmit(pools: string | PoolsFields, machine: string, options?: OperationOptions): Promise<void>;
  async readmit(pools: string | PoolsFields, machine: string, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'null', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'readmit', signatures, kind, target: () => (targetOf(pools)), positional: { machine }, options };
    return void (await this._ask(call));
  }

  /**
   * Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.
   *
   * Machines in maintenance are not replaced, released or allocated. This adds the MAAS tag `maintenance`, which
   * requires an admin API key.
   */
  beginMaintenance(machine: string | null | undefined, options?: BeginMaintenanceOptions): Promise<string[]>;
  /**
   * Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.
   *
   * Machines in maintenance are not replaced, released or allocated. This adds the MAAS tag `maintenance`, which
   * requires an admin API key.
   */
  beginMaintenance(options?: BeginMaintenanceOptions, overrides?: Partial<BeginMaintenanceOptions>): Promise<string[]>;
  async beginMaintenance(...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'null', options: { machine: 'value', zone: 'value', tag: 'value' }, leading: 'machine' },
    ];
    const kind = undefined;
    const call = { name: 'begin_maintenance', signatures, kind, target: () => (null), positional: {  }, options };
    return this._ask(call);
  }

  /** Takes machines out of maintenance, and returns their hostnames. */
  endMaintenance(machine: string | null | undefined, options?: EndMaintenanceOptions): Promise<string[]>;
  /** Takes machines out of maintenance, and returns their hostnames. */
  endMaintenance(options?: EndMaintenanceOptions, overrides?: Partial<EndMaintenanceOptions>): Promise<string[]>;
  async endMaintenance(...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'null', options: { machine: 'value', zone: 'value', tag: 'value' }, leading: 'machine' },
    ];
    const kind = undefined;
    const call = { name: 'end_maintenance', signatures, kind, target: () => (null), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Sets the size of a machine pool without editing the document, and returns the pool's name.
   *
   * The size must be between the document's `min_size` and `max_size`. The next `apply()` makes the change; a
   * running `reconcile()` picks it up within a minute.
   */
  scale(pools: string | PoolsFields, size: number, pool: string | null | undefined, options?: ScaleOptions): Promise<string>;
  /**
   * Sets the size of a machine pool without editing the document, and returns the pool's name.
   *
   * The size must be between the document's `min_size` and `max_size`. The next `apply()` makes the change; a
   * running `reconcile()` picks it up within a minute.
   */
  scale(pools: string | PoolsFields, size: number, options?: ScaleOptions, overrides?: Partial<ScaleOptions>): Promise<string>;
  async scale(pools: string | PoolsFields, size: number, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'null', options: { pool: 'value' }, leading: 'pool' },
    ];
    const kind = undefined;
    const call = { name: 'scale', signatures, kind, target: () => (targetOf(pools)), positional: { size }, options };
    return this._ask(call);
  }

  /**
   * Pauses the machine pools, so that no process updates, restarts or repairs them until you call `resume()`.
   *
   * `delete()` still releases the machines.
   */
  pause(pools: string | PoolsFields, options?: OperationOptions): Promise<void>;
  async pause(pools: string | PoolsFields, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'null', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'pause', signatures, kind, target: () => (targetOf(pools)), positional: {  }, options };
    return void (await this._ask(call));
  }

  /** Resumes paused machine pools. Also retries a rolling update that was suspended because machines failed. */
  resume(pools: string | PoolsFields, options?: OperationOptions): Promise<void>;
  async resume(pools: string | PoolsFields, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'null', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'resume', signatures, kind, target: () => (targetOf(pools)), positional: {  }, options };
    return void (await this._ask(call));
  }
}
