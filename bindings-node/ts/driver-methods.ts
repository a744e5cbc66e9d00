// Made by `make generate` from the declaration of the driver's methods.

import { DocumentSet, type SetPlan, setArgument } from './document-set.js';
import { ClusterDocument, type ClusterInput, GatewayDocument, type GatewayDocumentInput, ProfileDocument, type ProfileDocumentInput, kindOf, targetOf, written } from './documents.js';
import { DriverBase, type Signature } from './driver-base.js';
import { type Operation } from './operation.js';
import { type ApprovedPlan, type OperationOptions } from './operation-options.js';
import { type Cluster, type ClusterSummary, type Gateway } from './palette.js';
import { Secret } from './secret.js';
import { type AppliedCluster, type AppliedProfile, type ClusterPreview, type DeletedCluster, type DeletedProfile, type DeletionPreview, type DriverStatus as Status, type InstalledGateway, type MachineHolders, type ObservedNode, type Preflight, type ProfilePreview, type Repair, type RepairPreview, type RepairedMachines, type ReplacedNodes, type Resource, type Risk, type ServicePreview, type ServicedPools, type SetCheck, type SetOutcome, type SetPreview, type World } from './lifecycle-types.js';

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

/** The options of `check()` for a gateway. */
export interface GatewayCheckOptions extends OperationOptions {
  /**
   * Kubeconfig of the temporary cluster to which the driver applies a new gateway's manifest, instead of writing
   * it to a file. Overrides the driver's setting.
   */
  bootstrapKubeconfig?: string | undefined;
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

/** The options of `preview()` for a gateway. */
export interface GatewayPreviewOptions extends OperationOptions {
  /**
   * Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An operation that
   * would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the limit in the document,
   * and holds for a whole set.
   */
  maxLost?: number | string;
  /** Also remove the settings and worker pools that no document has set. A saved plan remembers this. */
  prune?: boolean | undefined;
  /**
   * Kubeconfig of the temporary cluster to which the driver applies a new gateway's manifest, instead of writing
   * it to a file. Overrides the driver's setting.
   */
  bootstrapKubeconfig?: string | undefined;
}

/** The options of `preview()`. */
export interface PreviewOptions extends OperationOptions {
  /**
   * Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An operation that
   * would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the limit in the document,
   * and holds for a whole set.
   */
  maxLost?: number | string;
  /** Also remove the settings and worker pools that no document has set. A saved plan remembers this. */
  prune?: boolean | undefined;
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

/** The options of `apply()` for a profile. */
export interface ProfileApplyOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: ApprovedPlan;
}

/** The options of `apply()` for a gateway. */
export interface GatewayApplyOptions extends OperationOptions {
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
   * Fail after three successive failed attempts to add a node. In a set, also start no document after a failure;
   * those that have not started fail with `NOT_STARTED`.
   */
  failFast?: boolean | undefined;
}

/** The options of `previewDelete()` for a set of documents. */
export interface SetPreviewDeleteOptions extends OperationOptions {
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

/** The options of `delete()` for a profile. */
export interface ProfileDeleteOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: ApprovedPlan;
}

/** The options of `delete()`. */
export interface DeleteOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: ApprovedPlan;
}

/** The options of `forceDelete()`. */
export interface ForceDeleteOptions extends OperationOptions {
  /** The reason for the force delete, which is recorded. */
  reason: string;
}

/** The options of `previewScale()`. */
export interface PreviewScaleOptions extends OperationOptions {
  /** The name of the pool. Optional if only one pool qualifies. */
  pool?: string | undefined;
  /**
   * Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An operation that
   * would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the limit in the document,
   * and holds for a whole set.
   */
  maxLost?: number | string;
}

/** The options of `scale()`. */
export interface ScaleOptions extends OperationOptions {
  /** The name of the pool. Optional if only one pool qualifies. */
  pool?: string | undefined;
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
}

/** The options of `previewReplace()`. */
export interface PreviewReplaceOptions extends OperationOptions {
  /** The nodes to replace, by hostname or MAAS system ID. */
  nodes?: readonly string[] | undefined;
  /** The node pool whose nodes are all replaced, instead of `nodes`. */
  pool?: string | undefined;
  /**
   * The reason for marking each machine Broken in MAAS, so that it is not allocated again. Needs a MAAS admin
   * API key, a spare machine for each node, and a node pool that names a resource pool.
   */
  keepOut?: string;
  /** Cancel the cluster's unfinished replacements instead. Their remaining nodes stay. */
  cancel?: boolean | undefined;
  /**
   * Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An operation that
   * would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the limit in the document,
   * and holds for a whole set.
   */
  maxLost?: number | string;
}

/** The options of `replace()`. */
export interface ReplaceOptions extends OperationOptions {
  /** The nodes to replace, by hostname or MAAS system ID. */
  nodes?: readonly string[] | undefined;
  /** The node pool whose nodes are all replaced, instead of `nodes`. */
  pool?: string | undefined;
  /**
   * The reason for marking each machine Broken in MAAS, so that it is not allocated again. Needs a MAAS admin
   * API key, a spare machine for each node, and a node pool that names a resource pool.
   */
  keepOut?: string;
  /** Cancel the cluster's unfinished replacements instead. Their remaining nodes stay. */
  cancel?: boolean | undefined;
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
   * Approve replacing nodes, and removing a pool that has nodes. Without approval, such an operation fails with
   * `APPROVAL_NEEDED` before it changes anything, and `replaces` in the error's details lists the nodes. Resuming
   * an approved operation needs no second approval.
   */
  approveRepave?: boolean | undefined;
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
   * Called with each machine before it is taken out of service. If the hook fails, the machine stays in service
   * and no further machines are serviced.
   */
  beforeService?: ((machine: ObservedNode) => unknown) | undefined;
  /** Called with each machine after it is back in service. */
  afterService?: ((machine: ObservedNode) => unknown) | undefined;
  /**
   * Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
   * `ssh … poweroff`.
   */
  shutDown?: ((machine: ObservedNode) => unknown) | undefined;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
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
   * Called with each machine before it is taken out of service. If the hook fails, the machine stays in service
   * and no further machines are serviced.
   */
  beforeService?: ((machine: ObservedNode) => unknown) | undefined;
  /** Called with each machine after it is back in service. */
  afterService?: ((machine: ObservedNode) => unknown) | undefined;
  /**
   * Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
   * `ssh … poweroff`.
   */
  shutDown?: ((machine: ObservedNode) => unknown) | undefined;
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
   * Called with each machine before it is taken out of service. If the hook fails, the machine stays in service
   * and no further machines are serviced.
   */
  beforeService?: ((machine: ObservedNode) => unknown) | undefined;
  /** Called with each machine after it is back in service. */
  afterService?: ((machine: ObservedNode) => unknown) | undefined;
  /**
   * Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
   * `ssh … poweroff`.
   */
  shutDown?: ((machine: ObservedNode) => unknown) | undefined;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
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
   * Called with each machine before it is taken out of service. If the hook fails, the machine stays in service
   * and no further machines are serviced.
   */
  beforeService?: ((machine: ObservedNode) => unknown) | undefined;
  /** Called with each machine after it is back in service. */
  afterService?: ((machine: ObservedNode) => unknown) | undefined;
  /**
   * Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
   * `ssh … poweroff`.
   */
  shutDown?: ((machine: ObservedNode) => unknown) | undefined;
  /**
   * The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
   * `"no_drain"` or `"replacement"`. A saved plan remembers them.
   */
  allow?: readonly Risk[] | undefined;
}

/** The options of `describe()` for a profile. */
export interface ProfileDescribeOptions extends OperationOptions {
  /** Export credentials instead of masks. `apply()` keeps the stored value for a mask. */
  showSecrets?: boolean | undefined;
}

/** The options of `describe()`. */
export interface DescribeOptions extends OperationOptions {
  /** Give pack overrides a `patch` in place of `values` wherever it has the same result. */
  patches?: boolean | undefined;
  /** Export credentials instead of masks. `apply()` keeps the stored value for a mask. */
  showSecrets?: boolean | undefined;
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

/** The options of `describeProfile()`. */
export interface DescribeProfileOptions extends OperationOptions {
  /** Export credentials instead of masks. `apply()` keeps the stored value for a mask. */
  showSecrets?: boolean | undefined;
}

/** The options of `deleteProfile()`. */
export interface DeleteProfileOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: ApprovedPlan;
}

/** The options of `resizeGateway()`. */
export interface ResizeGatewayOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: ApprovedPlan;
}

/** The options of `previewUpgradeGateway()`. */
export interface PreviewUpgradeGatewayOptions extends OperationOptions {
  /**
   * Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An operation that
   * would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the limit in the document,
   * and holds for a whole set.
   */
  maxLost?: number | string;
}

/** The options of `upgradeGateway()`. */
export interface UpgradeGatewayOptions extends OperationOptions {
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
   * Approve replacing nodes, and removing a pool that has nodes. Without approval, such an operation fails with
   * `APPROVAL_NEEDED` before it changes anything, and `replaces` in the error's details lists the nodes. Resuming
   * an approved operation needs no second approval.
   */
  approveRepave?: boolean | undefined;
  /**
   * Start although the plan has a blocker that Palette can wait for, such as too few machines, or a finding of
   * Palette's validation. No safety guard is skipped.
   */
  ignoreBlockers?: boolean | undefined;
}

/** The options of `deleteGateway()`. */
export interface DeleteGatewayOptions extends OperationOptions {
  /**
   * The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
   * that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
   */
  plan?: ApprovedPlan;
}

/** The generated methods of `Driver`. */
export abstract class DriverMethods extends DriverBase {
  /**
   * Checks every prerequisite of `apply()` and reports all findings together. Changes nothing.
   *
   * Accepts a cluster, gateway or profile document, or a `DocumentSet`, whether or not the cluster exists. For an
   * existing cluster, a finding is an error only if it prevents the update. With Cluster API, checks that need the
   * management cluster are skipped if it is unreachable.
   */
  check(document: DocumentSet, options?: SetCheckOptions, overrides?: Partial<SetCheckOptions>): Promise<SetCheck>;
  /**
   * Checks every prerequisite of `apply()` and reports all findings together. Changes nothing.
   *
   * Accepts a cluster, gateway or profile document, or a `DocumentSet`, whether or not the cluster exists. For an
   * existing cluster, a finding is an error only if it prevents the update. With Cluster API, checks that need the
   * management cluster are skipped if it is unreachable.
   */
  check(document: GatewayDocumentInput, options?: GatewayCheckOptions, overrides?: Partial<GatewayCheckOptions>): Promise<Preflight>;
  /**
   * Checks every prerequisite of `apply()` and reports all findings together. Changes nothing.
   *
   * Accepts a cluster, gateway or profile document, or a `DocumentSet`, whether or not the cluster exists. For an
   * existing cluster, a finding is an error only if it prevents the update. With Cluster API, checks that need the
   * management cluster are skipped if it is unreachable.
   */
  check(document: ClusterInput | ProfileDocumentInput, options?: OperationOptions): Promise<Preflight>;
  /**
   * Checks every prerequisite of `apply()` and reports all findings together. Changes nothing.
   *
   * Accepts a cluster, gateway or profile document, or a `DocumentSet`, whether or not the cluster exists. For an
   * existing cluster, a finding is an error only if it prevents the update. With Cluster API, checks that need the
   * management cluster are skipped if it is unreachable.
   */
  check(document: GatewayDocumentInput | ClusterInput | ProfileDocumentInput, options?: OperationOptions): Promise<Preflight>;
  async check(document: DocumentSet | GatewayDocumentInput | ClusterInput | ProfileDocumentInput, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'SetCheck', options: { allow: 'value', bootstrapKubeconfig: 'value' }, kind: 'set' },
      { result: 'Preflight', options: { bootstrapKubeconfig: 'value' }, kind: 'gateway' },
      { result: 'Preflight', options: {  } },
    ];
    const kind = document instanceof DocumentSet ? 'set' : kindOf(document);
    const call = { name: 'check', signatures, kind, target: () => (document instanceof DocumentSet ? setArgument(document) : written(document)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Returns the plan for `apply()`, without changing anything.
   *
   * The result shows which nodes would be replaced and whether that needs approval. `blockers` lists the problems
   * that would prevent the operation. In the plan of a `DocumentSet`, each free machine counts for one document.
   */
  preview(document: DocumentSet, options?: SetPreviewOptions, overrides?: Partial<SetPreviewOptions>): Promise<SetPreview>;
  /**
   * Returns the plan for `apply()`, without changing anything.
   *
   * The result shows which nodes would be replaced and whether that needs approval. `blockers` lists the problems
   * that would prevent the operation. In the plan of a `DocumentSet`, each free machine counts for one document.
   */
  preview(document: ProfileDocumentInput, options?: OperationOptions): Promise<ProfilePreview>;
  /**
   * Returns the plan for `apply()`, without changing anything.
   *
   * The result shows which nodes would be replaced and whether that needs approval. `blockers` lists the problems
   * that would prevent the operation. In the plan of a `DocumentSet`, each free machine counts for one document.
   */
  preview(document: GatewayDocumentInput, options?: GatewayPreviewOptions, overrides?: Partial<GatewayPreviewOptions>): Promise<ClusterPreview>;
  /**
   * Returns the plan for `apply()`, without changing anything.
   *
   * The result shows which nodes would be replaced and whether that needs approval. `blockers` lists the problems
   * that would prevent the operation. In the plan of a `DocumentSet`, each free machine counts for one document.
   */
  preview(document: ClusterInput, options?: PreviewOptions, overrides?: Partial<PreviewOptions>): Promise<ClusterPreview>;
  /**
   * Returns the plan for `apply()`, without changing anything.
   *
   * The result shows which nodes would be replaced and whether that needs approval. `blockers` lists the problems
   * that would prevent the operation. In the plan of a `DocumentSet`, each free machine counts for one document.
   */
  preview(document: GatewayDocumentInput | ClusterInput, options?: PreviewOptions, overrides?: Partial<PreviewOptions>): Promise<ClusterPreview>;
  async preview(document: DocumentSet | ProfileDocumentInput | GatewayDocumentInput | ClusterInput, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'SetPreview', options: { maxLost: 'limit', prune: 'value', allow: 'value', ignoreWindows: 'value', bootstrapKubeconfig: 'value', concurrency: 'value', failFast: 'value' }, kind: 'set' },
      { result: 'ProfilePreview', options: {  }, kind: 'profile' },
      { result: 'ClusterPreview', options: { maxLost: 'limit', prune: 'value', bootstrapKubeconfig: 'value' }, kind: 'gateway' },
      { result: 'ClusterPreview', options: { maxLost: 'limit', prune: 'value' } },
    ];
    const kind = document instanceof DocumentSet ? 'set' : kindOf(document);
    const call = { name: 'preview', signatures, kind, target: () => (document instanceof DocumentSet ? setArgument(document) : written(document)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Creates or updates a cluster, gateway or cluster profile to match the document, or resumes an interrupted run.
   *
   * The call is idempotent: completed steps are not repeated. To apply only the changes that you have reviewed, pass
   * the result of `preview()` as `plan`.
   *
   * For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them before
   * the first change. If a document fails later, the others continue, and the operation then fails with its error;
   * `documents` in the error's details lists every result.
   */
  apply(document: DocumentSet, options?: SetApplyOptions, overrides?: Partial<SetApplyOptions>): Operation<SetOutcome>;
  /**
   * Creates or updates a cluster, gateway or cluster profile to match the document, or resumes an interrupted run.
   *
   * The call is idempotent: completed steps are not repeated. To apply only the changes that you have reviewed, pass
   * the result of `preview()` as `plan`.
   *
   * For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them before
   * the first change. If a document fails later, the others continue, and the operation then fails with its error;
   * `documents` in the error's details lists every result.
   */
  apply(document: ProfileDocumentInput, options?: ProfileApplyOptions, overrides?: Partial<ProfileApplyOptions>): Operation<AppliedProfile>;
  /**
   * Creates or updates a cluster, gateway or cluster profile to match the document, or resumes an interrupted run.
   *
   * The call is idempotent: completed steps are not repeated. To apply only the changes that you have reviewed, pass
   * the result of `preview()` as `plan`.
   *
   * For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them before
   * the first change. If a document fails later, the others continue, and the operation then fails with its error;
   * `documents` in the error's details lists every result.
   */
  apply(document: GatewayDocumentInput, options?: GatewayApplyOptions, overrides?: Partial<GatewayApplyOptions>): Operation<InstalledGateway>;
  /**
   * Creates or updates a cluster, gateway or cluster profile to match the document, or resumes an interrupted run.
   *
   * The call is idempotent: completed steps are not repeated. To apply only the changes that you have reviewed, pass
   * the result of `preview()` as `plan`.
   *
   * For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them before
   * the first change. If a document fails later, the others continue, and the operation then fails with its error;
   * `documents` in the error's details lists every result.
   */
  apply(document: ClusterInput, options?: ApplyOptions, overrides?: Partial<ApplyOptions>): Operation<AppliedCluster>;
  apply(document: DocumentSet | ProfileDocumentInput | GatewayDocumentInput | ClusterInput, ...options: unknown[]): Operation<SetOutcome> | Operation<AppliedProfile> | Operation<InstalledGateway> | Operation<AppliedCluster> {
    const signatures: Signature[] = [
      { result: 'SetOutcome', options: { plan: 'limit', maxLost: 'limit', approveRepave: 'value', waitForApproval: 'value', ignoreBlockers: 'value', prune: 'value', allow: 'value', ignoreWindows: 'value', manifest: 'value', bootstrapKubeconfig: 'value', concurrency: 'value', failFast: 'value' }, kind: 'set' },
      { result: 'AppliedProfile', options: { plan: 'limit' }, kind: 'profile' },
      { result: 'InstalledGateway', options: { plan: 'limit', maxLost: 'limit', approveRepave: 'value', waitForApproval: 'value', ignoreBlockers: 'value', prune: 'value', manifest: 'value', bootstrapKubeconfig: 'value', failFast: 'value' }, kind: 'gateway' },
      { result: 'AppliedCluster', options: { plan: 'limit', maxLost: 'limit', approveRepave: 'value', waitForApproval: 'value', ignoreBlockers: 'value', prune: 'value', failFast: 'value' } },
    ];
    const kind = document instanceof DocumentSet ? 'set' : kindOf(document);
    const call = { name: 'apply', signatures, kind, target: () => (document instanceof DocumentSet ? setArgument(document) : written(document)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /**
   * Lists the resources that `delete()` would release, without changing anything.
   *
   * To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.
   */
  previewDelete(cluster: DocumentSet, options?: SetPreviewDeleteOptions, overrides?: Partial<SetPreviewDeleteOptions>): Promise<SetPreview>;
  /**
   * Lists the resources that `delete()` would release, without changing anything.
   *
   * To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.
   */
  previewDelete(cluster: string | ClusterInput | Cluster | ClusterSummary | GatewayDocumentInput | Gateway | ProfileDocumentInput, options?: OperationOptions): Promise<DeletionPreview>;
  async previewDelete(cluster: DocumentSet | string | ClusterInput | Cluster | ClusterSummary | GatewayDocumentInput | Gateway | ProfileDocumentInput, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'SetPreview', options: { allow: 'value' }, kind: 'set' },
      { result: 'DeletionPreview', options: {  } },
    ];
    const kind = cluster instanceof DocumentSet ? 'set' : undefined;
    const call = { name: 'preview_delete', signatures, kind, target: () => (cluster instanceof DocumentSet ? setArgument(cluster) : targetOf(cluster)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Deletes a cluster and the cloud account that was created for it.
   *
   * Waits until MAAS has released every machine, then checks for leftover resources. If a machine stays allocated,
   * the operation fails with `E_LEFTOVERS`, and `leftovers` in the error's details lists it. It also fails if the
   * cluster is still provisioning; use `abort()` in that case.
   *
   * A profile document deletes that version of the profile. A `DocumentSet` is deleted in reverse order, without the
   * resources that do not exist. If any deletion is blocked, nothing is changed.
   */
  delete(cluster: DocumentSet, options?: SetDeleteOptions, overrides?: Partial<SetDeleteOptions>): Operation<SetOutcome>;
  /**
   * Deletes a cluster and the cloud account that was created for it.
   *
   * Waits until MAAS has released every machine, then checks for leftover resources. If a machine stays allocated,
   * the operation fails with `E_LEFTOVERS`, and `leftovers` in the error's details lists it. It also fails if the
   * cluster is still provisioning; use `abort()` in that case.
   *
   * A profile document deletes that version of the profile. A `DocumentSet` is deleted in reverse order, without the
   * resources that do not exist. If any deletion is blocked, nothing is changed.
   */
  delete(cluster: ProfileDocumentInput, options?: ProfileDeleteOptions, overrides?: Partial<ProfileDeleteOptions>): Operation<DeletedProfile>;
  /**
   * Deletes a cluster and the cloud account that was created for it.
   *
   * Waits until MAAS has released every machine, then checks for leftover resources. If a machine stays allocated,
   * the operation fails with `E_LEFTOVERS`, and `leftovers` in the error's details lists it. It also fails if the
   * cluster is still provisioning; use `abort()` in that case.
   *
   * A profile document deletes that version of the profile. A `DocumentSet` is deleted in reverse order, without the
   * resources that do not exist. If any deletion is blocked, nothing is changed.
   */
  delete(cluster: string | ClusterInput | Cluster | ClusterSummary | GatewayDocumentInput | Gateway, options?: DeleteOptions, overrides?: Partial<DeleteOptions>): Operation<DeletedCluster>;
  delete(cluster: DocumentSet | ProfileDocumentInput | string | ClusterInput | Cluster | ClusterSummary | GatewayDocumentInput | Gateway, ...options: unknown[]): Operation<SetOutcome> | Operation<DeletedProfile> | Operation<DeletedCluster> {
    const signatures: Signature[] = [
      { result: 'SetOutcome', options: { plan: 'limit', allow: 'value', concurrency: 'value', failFast: 'value' }, kind: 'set' },
      { result: 'DeletedProfile', options: { plan: 'limit' }, kind: 'profile' },
      { result: 'DeletedCluster', options: { plan: 'limit' } },
    ];
    const kind = cluster instanceof DocumentSet ? 'set' : kindOf(cluster);
    const call = { name: 'delete', signatures, kind, target: () => (cluster instanceof DocumentSet ? setArgument(cluster) : targetOf(cluster)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /** Cancels a cluster that is still provisioning, and releases its resources. */
  abort(cluster: string | ClusterInput | Cluster | ClusterSummary, options?: OperationOptions): Operation<DeletedCluster>;
  abort(cluster: string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Operation<DeletedCluster> {
    const signatures: Signature[] = [
      { result: 'DeletedCluster', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'abort', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /**
   * Force-deletes a cluster that has been in the Deleting state for at least 15 minutes.
   *
   * The machines are not released; the result lists them. Requires a tenant admin or project admin. The driver asks
   * Palette for the role of the API key first.
   */
  forceDelete(cluster: string | ClusterInput | Cluster | ClusterSummary, options: ForceDeleteOptions, overrides?: Partial<ForceDeleteOptions>): Operation<DeletedCluster>;
  forceDelete(cluster: string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Operation<DeletedCluster> {
    const signatures: Signature[] = [
      { result: 'DeletedCluster', options: { reason: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'force_delete', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /** Returns the plan for `scale()`, without changing anything. */
  previewScale(cluster: string | ClusterInput | Cluster | ClusterSummary, size: number, pool: string | null | undefined, options?: PreviewScaleOptions): Promise<ClusterPreview>;
  /** Returns the plan for `scale()`, without changing anything. */
  previewScale(cluster: string | ClusterInput | Cluster | ClusterSummary, size: number, options?: PreviewScaleOptions, overrides?: Partial<PreviewScaleOptions>): Promise<ClusterPreview>;
  async previewScale(cluster: string | ClusterInput | Cluster | ClusterSummary, size: number, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'ClusterPreview', options: { pool: 'value', maxLost: 'limit' }, leading: 'pool' },
    ];
    const kind = undefined;
    const call = { name: 'preview_scale', signatures, kind, target: () => (targetOf(cluster)), positional: { size }, options };
    return this._ask(call);
  }

  /**
   * Sets the size of a cluster's worker pool, and waits until its nodes are ready. Changes nothing else.
   *
   * Also edit the cluster's document, or the next `apply()` restores the old size.
   */
  scale(cluster: string | ClusterInput | Cluster | ClusterSummary, size: number, pool: string | null | undefined, options?: ScaleOptions): Operation<AppliedCluster>;
  /**
   * Sets the size of a cluster's worker pool, and waits until its nodes are ready. Changes nothing else.
   *
   * Also edit the cluster's document, or the next `apply()` restores the old size.
   */
  scale(cluster: string | ClusterInput | Cluster | ClusterSummary, size: number, options?: ScaleOptions, overrides?: Partial<ScaleOptions>): Operation<AppliedCluster>;
  scale(cluster: string | ClusterInput | Cluster | ClusterSummary, size: number, ...options: unknown[]): Operation<AppliedCluster> {
    const signatures: Signature[] = [
      { result: 'AppliedCluster', options: { pool: 'value', plan: 'limit', maxLost: 'limit' }, leading: 'pool' },
    ];
    const kind = undefined;
    const call = { name: 'scale', signatures, kind, target: () => (targetOf(cluster)), positional: { size }, options };
    return this._begin<never>(call);
  }

  /** Returns the plan for `replace()`, without changing anything. To approve the result, pass it as `plan`. */
  previewReplace(cluster: string | ClusterInput | Cluster | ClusterSummary, options?: PreviewReplaceOptions, overrides?: Partial<PreviewReplaceOptions>): Promise<ClusterPreview>;
  async previewReplace(cluster: string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'ClusterPreview', options: { nodes: 'value', pool: 'value', keepOut: 'decision', cancel: 'value', maxLost: 'limit' } },
    ];
    const kind = undefined;
    const call = { name: 'preview_replace', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Replaces the named nodes, or all nodes of a pool, one at a time. Repeat the call to resume an interrupted run.
   *
   * A pool has one node fewer until a successor is ready. A control-plane node goes only if etcd keeps its quorum.
   * The call needs `approveRepave`, or the result of `previewReplace()` as `plan`.
   */
  replace(cluster: string | ClusterInput | Cluster | ClusterSummary, options?: ReplaceOptions, overrides?: Partial<ReplaceOptions>): Operation<ReplacedNodes>;
  replace(cluster: string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Operation<ReplacedNodes> {
    const signatures: Signature[] = [
      { result: 'ReplacedNodes', options: { nodes: 'value', pool: 'value', keepOut: 'decision', cancel: 'value', plan: 'limit', maxLost: 'limit', approveRepave: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'replace', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /**
   * Returns the plan for `service()` with these arguments, without changing anything or calling any hook.
   *
   * `blockers` lists the problems that would prevent the operation.
   */
  previewService(cluster: string | ClusterInput | Cluster | ClusterSummary, options?: PreviewServiceOptions, overrides?: Partial<PreviewServiceOptions>): Promise<ServicePreview>;
  async previewService(cluster: string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'ServicePreview', options: { tests: 'value', parameters: 'value', pools: 'value', machines: 'value', maxParallel: 'value', betweenMs: 'value', olderThanMs: 'value', allowPowerCut: 'value', beforeService: 'hook', afterService: 'hook', shutDown: 'hook', allow: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'preview_service', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Runs a rolling restart, or rolling MAAS hardware tests, on the workers of a running cluster.
   *
   * Each node is drained first. Health checks and the provider do not replace a machine while it is out of service.
   * The first failure stops the operation, and the failed machine stays out of service. After an interruption or a
   * repair, repeat the call to continue with the remaining machines. Palette clusters support restarts only, not
   * tests.
   */
  service(cluster: string | ClusterInput | Cluster | ClusterSummary, options?: ServiceOptions, overrides?: Partial<ServiceOptions>): Operation<ServicedPools>;
  service(cluster: string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Operation<ServicedPools> {
    const signatures: Signature[] = [
      { result: 'ServicedPools', options: { tests: 'value', parameters: 'value', pools: 'value', machines: 'value', maxParallel: 'value', betweenMs: 'value', olderThanMs: 'value', allowPowerCut: 'value', beforeService: 'hook', afterService: 'hook', shutDown: 'hook', plan: 'limit', allow: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'service', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /** Lists the unhealthy workers and the steps that `repair()` would take. Changes nothing and calls no hook. */
  previewRepair(cluster: string | ClusterInput | Cluster | ClusterSummary, options?: PreviewRepairOptions, overrides?: Partial<PreviewRepairOptions>): Promise<RepairPreview>;
  async previewRepair(cluster: string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'RepairPreview', options: { machines: 'value', allowed: 'value', watch: 'value', allowPowerCut: 'value', beforeService: 'hook', afterService: 'hook', shutDown: 'hook', allow: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'preview_repair', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /** Repairs unreachable workers of a running cluster, and handles repair requests made with node labels. */
  repair(cluster: string | ClusterInput | Cluster | ClusterSummary, options?: RepairOptions, overrides?: Partial<RepairOptions>): Operation<RepairedMachines>;
  repair(cluster: string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Operation<RepairedMachines> {
    const signatures: Signature[] = [
      { result: 'RepairedMachines', options: { machines: 'value', allowed: 'value', watch: 'value', allowPowerCut: 'value', beforeService: 'hook', afterService: 'hook', shutDown: 'hook', allow: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'repair', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /** Returns the current state of a cluster, with its nodes and machines. */
  status(cluster: string | ClusterInput | Cluster | ClusterSummary | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<Status>;
  async status(cluster: string | ClusterInput | Cluster | ClusterSummary | GatewayDocumentInput | Gateway, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'Status', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'status', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._ask(call);
  }

  /** Returns the current nodes of a cluster. */
  nodes(cluster: string | ClusterInput | Cluster | ClusterSummary | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<ObservedNode[]>;
  async nodes(cluster: string | ClusterInput | Cluster | ClusterSummary | GatewayDocumentInput | Gateway, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'ObservedNode', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'nodes', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._ask(call);
  }

  /** Returns the cluster's admin kubeconfig. The value prints as `***`; call `expose()` to read it. */
  kubeconfig(cluster: string | ClusterInput | Cluster | ClusterSummary, options?: OperationOptions): Promise<Secret>;
  async kubeconfig(cluster: string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'null', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'kubeconfig', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return new Secret(await this._ask<string>(call));
  }

  /**
   * Exports a running cluster, a gateway or a cluster profile as a document. A name means a cluster.
   *
   * Applying the exported document changes nothing. Use `toYaml()` to save it.
   */
  describe(cluster: ProfileDocumentInput, options?: ProfileDescribeOptions, overrides?: Partial<ProfileDescribeOptions>): Promise<ProfileDocument>;
  /**
   * Exports a running cluster, a gateway or a cluster profile as a document. A name means a cluster.
   *
   * Applying the exported document changes nothing. Use `toYaml()` to save it.
   */
  describe(cluster: GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<GatewayDocument>;
  /**
   * Exports a running cluster, a gateway or a cluster profile as a document. A name means a cluster.
   *
   * Applying the exported document changes nothing. Use `toYaml()` to save it.
   */
  describe(cluster: string | ClusterInput | Cluster | ClusterSummary, options?: DescribeOptions, overrides?: Partial<DescribeOptions>): Promise<ClusterDocument>;
  async describe(cluster: ProfileDocumentInput | GatewayDocumentInput | Gateway | string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'ProfileDocument', options: { showSecrets: 'value' }, kind: 'profile' },
      { result: 'GatewayDocument', options: {  }, kind: 'gateway' },
      { result: 'ClusterDocument', options: { patches: 'value', showSecrets: 'value' } },
    ];
    const kind = kindOf(cluster);
    const call = { name: 'describe', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    if (kind === 'profile') return new ProfileDocument(await this._ask(call));
    if (kind === 'gateway') return GatewayDocument._of(await this._ask(call));
    return ClusterDocument._of(await this._ask(call));
  }

  /**
   * Reads a cluster's state from MAAS and Palette as a `World`, the input of the lifecycle engine.
   *
   * Pass the result to `lifecycle.preview(world, request)` to plan a request. Accepts the name of a running cluster,
   * or the document of a cluster that may not exist yet.
   */
  observe(cluster: string | ClusterInput | Cluster | ClusterSummary, options?: OperationOptions): Promise<World>;
  async observe(cluster: string | ClusterInput | Cluster | ClusterSummary, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'World', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'observe', signatures, kind, target: () => (targetOf(cluster)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Returns the resources in `created` that still exist, plus the machines of any cluster among them.
   *
   * Use it to find out what an interrupted operation left behind.
   */
  readBack(created: readonly Resource[], options?: OperationOptions): Promise<Resource[]>;
  async readBack(created: readonly Resource[], ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'Resource', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'read_back', signatures, kind, target: () => (null), positional: { created }, options };
    return this._ask(call);
  }

  /** Lists every allocated or deployed machine with what holds it, according to MAAS and this back end. */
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
   * Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.
   *
   * Cluster API then neither powers them on nor replaces them as unhealthy. Palette can still do both, which causes
   * a warning.
   */
  beginMaintenance(machine: string | null | undefined, options?: BeginMaintenanceOptions): Promise<string[]>;
  /**
   * Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.
   *
   * Cluster API then neither powers them on nor replaces them as unhealthy. Palette can still do both, which causes
   * a warning.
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

  /** Exports a cluster profile, such as `base@1.2.0`, as a document. Without a version, exports the highest. */
  describeProfile(profile: string | ProfileDocumentInput, options?: DescribeProfileOptions, overrides?: Partial<DescribeProfileOptions>): Promise<ProfileDocument>;
  async describeProfile(profile: string | ProfileDocumentInput, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'ProfileDocument', options: { showSecrets: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'describe_profile', signatures, kind, target: () => (targetOf(profile)), positional: {  }, options };
    return new ProfileDocument(await this._ask(call));
  }

  /** Deletes one version of a cluster profile, given by its document or as `base@1.2.0`. Fails if clusters use it. */
  deleteProfile(profile: string | ProfileDocumentInput, options?: DeleteProfileOptions, overrides?: Partial<DeleteProfileOptions>): Operation<DeletedProfile>;
  deleteProfile(profile: string | ProfileDocumentInput, ...options: unknown[]): Operation<DeletedProfile> {
    const signatures: Signature[] = [
      { result: 'DeletedProfile', options: { plan: 'limit' } },
    ];
    const kind = undefined;
    const call = { name: 'delete_profile', signatures, kind, target: () => (targetOf(profile)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /** Returns the current state of a gateway, with its nodes and machines. */
  gatewayStatus(gateway: string | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<Status>;
  async gatewayStatus(gateway: string | GatewayDocumentInput | Gateway, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'Status', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'gateway_status', signatures, kind, target: () => (targetOf(gateway)), positional: {  }, options };
    return this._ask(call);
  }

  /** Exports an installed gateway as a document, which refers to environment variables for its secrets. */
  describeGateway(gateway: string | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<GatewayDocument>;
  async describeGateway(gateway: string | GatewayDocumentInput | Gateway, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'GatewayDocument', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'describe_gateway', signatures, kind, target: () => (targetOf(gateway)), positional: {  }, options };
    return GatewayDocument._of(await this._ask(call));
  }

  /** Returns the plan for `resizeGateway()`, without changing anything. */
  previewResizeGateway(gateway: string | GatewayDocumentInput | Gateway, size: number, options?: OperationOptions): Promise<ClusterPreview>;
  async previewResizeGateway(gateway: string | GatewayDocumentInput | Gateway, size: number, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'ClusterPreview', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'preview_resize_gateway', signatures, kind, target: () => (targetOf(gateway)), positional: { size }, options };
    return this._ask(call);
  }

  /** Grows a gateway to three nodes, and waits until they are ready. A gateway cannot shrink again. */
  resizeGateway(gateway: string | GatewayDocumentInput | Gateway, size: number, options?: ResizeGatewayOptions, overrides?: Partial<ResizeGatewayOptions>): Operation<AppliedCluster>;
  resizeGateway(gateway: string | GatewayDocumentInput | Gateway, size: number, ...options: unknown[]): Operation<AppliedCluster> {
    const signatures: Signature[] = [
      { result: 'AppliedCluster', options: { plan: 'limit' } },
    ];
    const kind = undefined;
    const call = { name: 'resize_gateway', signatures, kind, target: () => (targetOf(gateway)), positional: { size }, options };
    return this._begin<never>(call);
  }

  /** Returns the plan for `upgradeGateway()`, without changing anything. */
  previewUpgradeGateway(gateway: string | GatewayDocumentInput | Gateway, options?: PreviewUpgradeGatewayOptions, overrides?: Partial<PreviewUpgradeGatewayOptions>): Promise<ClusterPreview>;
  async previewUpgradeGateway(gateway: string | GatewayDocumentInput | Gateway, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'ClusterPreview', options: { maxLost: 'limit' } },
    ];
    const kind = undefined;
    const call = { name: 'preview_upgrade_gateway', signatures, kind, target: () => (targetOf(gateway)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Installs the updates that Palette offers for a gateway, and waits until its nodes are replaced.
   *
   * The call is your approval to replace the nodes. It fails before any change if one of the gateway's machines is
   * locked or in maintenance, or if no spare machine is free. Repeat the call to resume an interrupted upgrade.
   */
  upgradeGateway(gateway: string | GatewayDocumentInput | Gateway, options?: UpgradeGatewayOptions, overrides?: Partial<UpgradeGatewayOptions>): Operation<AppliedCluster>;
  upgradeGateway(gateway: string | GatewayDocumentInput | Gateway, ...options: unknown[]): Operation<AppliedCluster> {
    const signatures: Signature[] = [
      { result: 'AppliedCluster', options: { plan: 'limit', maxLost: 'limit', approveRepave: 'value', ignoreBlockers: 'value' } },
    ];
    const kind = undefined;
    const call = { name: 'upgrade_gateway', signatures, kind, target: () => (targetOf(gateway)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /**
   * Lists the resources that `deleteGateway()` would release, without changing anything.
   *
   * To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.
   */
  previewDeleteGateway(gateway: string | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<DeletionPreview>;
  async previewDeleteGateway(gateway: string | GatewayDocumentInput | Gateway, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'DeletionPreview', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'preview_delete_gateway', signatures, kind, target: () => (targetOf(gateway)), positional: {  }, options };
    return this._ask(call);
  }

  /**
   * Deletes a private cloud gateway and waits until MAAS has released its machines.
   *
   * The result's `leftovers` lists any machines that were not released, with the command that releases them.
   */
  deleteGateway(gateway: string | GatewayDocumentInput | Gateway, options?: DeleteGatewayOptions, overrides?: Partial<DeleteGatewayOptions>): Operation<DeletedCluster>;
  deleteGateway(gateway: string | GatewayDocumentInput | Gateway, ...options: unknown[]): Operation<DeletedCluster> {
    const signatures: Signature[] = [
      { result: 'DeletedCluster', options: { plan: 'limit' } },
    ];
    const kind = undefined;
    const call = { name: 'delete_gateway', signatures, kind, target: () => (targetOf(gateway)), positional: {  }, options };
    return this._begin<never>(call);
  }

  /**
   * Returns the commands and prompt answers for installing this gateway with Spectro Cloud's own installers.
   *
   * Covers the current Palette CLI and the 2021 installer container.
   */
  vendorInstallers(gateway: GatewayDocumentInput, options?: OperationOptions): Promise<string[]>;
  async vendorInstallers(gateway: GatewayDocumentInput, ...options: unknown[]): Promise<unknown> {
    const signatures: Signature[] = [
      { result: 'null', options: {  } },
    ];
    const kind = undefined;
    const call = { name: 'vendor_installers', signatures, kind, target: () => (written(gateway)), positional: {  }, options };
    return this._ask(call);
  }
}
