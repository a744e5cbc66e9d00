/**
 * The lifecycle engine: pure functions that validate and plan cluster changes, with no I/O, clock or randomness.
 *
 * ```ts
 * import { lifecycle } from 'palette-maas';
 *
 * console.log(lifecycle.planRollout({ size: 5, strategy: 'contract_first', spareMachines: 1 }));
 * console.log(lifecycle.canDelete('provisioning'));
 * ```
 *
 * Each function takes and returns plain objects.
 */

import './external.js';

import { type AnyCase, withSnakeCase } from './any-case.js';
import { call, open, stringify } from './call.js';
import { DocumentSet, setArgument } from './document-set.js';
import { written } from './documents.js';
import { invalidInput } from './error.js';
import { lifecycle, lifecycleAsync } from './native.js';
import type {
  Admission, ClusterDocument, ClusterSpec, Decision, Desired, Eligibility, Erase, OnNoSpare, Finding, Machine, ManagedBy, NetworkInput, NetworkPlan, Plan, PoolRole, PoolsDocument,
  PreviewOptions, Rebuild, Request, Role, SetPreview, State, Strategy, World,
} from './lifecycle-types.js';
import type { Machine as MaasMachine } from './maas/machine.js';
import type { Cluster, ClusterState } from './palette/cluster.js';
import type { ClusterSummary } from './palette/cluster_overview.js';
import { knownOptions } from './plain-data.js';
import { withTimeLimit } from './time-limit.js';
import { inWordsToo } from './words.js';

export type * from './lifecycle-types.js';

/** Calls an engine function with the JSON text of each argument. */
function run<T>(name: string, ...arguments_: string[]): T {
  return open(lifecycle(name, arguments_)) as T;
}

/** Calls one of the engine's short calls, whose result has the type `kind`. */
function callEngine<T>(name: string, kind: string, arguments_: object): T {
  return inWordsToo(kind, run<T>(name, stringify(arguments_)));
}

function documentArgument(name: string, document: WorldSource): object {
  if (typeof document === 'object' && document !== null) return written(document);
  throw invalidInput(`\`${name}\`: expected a document, not ${typeof document}`, 'read a file with ClusterDocument.read() or PoolsDocument.read()');
}

/** A description of a cluster or of machine pools. */
export type WorldSource = ClusterDocument | PoolsDocument | ClusterSpec;

/** Describes the pool for {@link planRollout} and {@link planResize}. */
export interface RolloutOptions {
  /** Number of nodes in the pool. */
  size: number;
  /** The rolling update strategy. Default: `expand_first`. */
  strategy?: Strategy | undefined;
  /** Number of free machines. Default: as many as the change needs. */
  spareMachines?: number | undefined;
  /** The pool's role. Default: `worker`. */
  role?: PoolRole | undefined;
  /** Maximum number of nodes that are replaced or removed at once. Default: 1, or what a custom strategy allows. */
  maxParallel?: number | undefined;
  /** Availability zones across which the nodes and the spare machines are spread. Default: one zone. */
  zones?: readonly string[] | undefined;
  /** The back end whose rules apply. Default: `engine`, which manages machine pools. */
  backend?: ManagedBy | undefined;
  /** Size of a control plane beside the workers, which is updated first. `true` makes the pool itself a control plane. */
  controlPlane?: number | boolean | undefined;
  /** Maximum number of extra nodes, such as 2 or `'20%'`. Selects a custom strategy. */
  maxSurge?: number | string | undefined;
  /** Maximum number of unavailable nodes. If you set only one of these limits, the other is 0. */
  maxUnavailable?: number | string | undefined;
  /** What Expand First does without a spare machine. Default: `wait`. */
  onNoSpare?: OnNoSpare | undefined;
  /** How the disks of a released machine are erased. A secure erase assumes 1,000 GB. Default: `none`. */
  erase?: Erase | undefined;
}

const ROLLOUT_OPTIONS = ['size', 'strategy', 'spareMachines', 'role', 'maxParallel', 'zones', 'backend', 'controlPlane', 'maxSurge', 'maxUnavailable', 'onNoSpare', 'erase'];

/**
 * Plans a rolling update that replaces every node of a healthy pool. The plan prints as a table.
 *
 * @throws {@link index.InvalidInputError | InvalidInputError} if no such pool can exist. The message names the
 * argument.
 */
export function planRollout(options: RolloutOptions): Plan {
  return callEngine('plan_rollout', 'Plan', knownOptions(options, ROLLOUT_OPTIONS));
}

/** Like {@link RolloutOptions}, with `from` as another name for `size`. */
export type ResizeFromOptions = Omit<RolloutOptions, 'size'> & { from: number; to: number };

function renameFromToSize(options: object): object {
  if (!('from' in options)) return options;
  if ('size' in options) throw invalidInput('`from` and `size` mean the same', 'pass only one of them');
  const { from, ...others } = options;
  return { ...others, size: from };
}

/** Plans the scaling of a healthy pool from `size` nodes to `to` nodes. */
export function planResize(options: (RolloutOptions & { to: number }) | ResizeFromOptions): Plan {
  return callEngine('plan_resize', 'Plan', renameFromToSize(knownOptions(options, [...ROLLOUT_OPTIONS, 'from', 'to'])));
}

/** Returns the name, the result's type and the arguments of the engine call that plans a change. */
function changeRequest(before: WorldSource | DocumentSet, after: WorldSource | DocumentSet): [string, string, object] {
  if (before instanceof DocumentSet && after instanceof DocumentSet) {
    return ['plan_set_change', 'SetPreview', { before: setArgument(before).documents, after: setArgument(after).documents }];
  }
  if (before instanceof DocumentSet || after instanceof DocumentSet) throw invalidInput('expected two documents or two sets, not one of each');
  return ['plan_change', 'Plan', { before: documentArgument('before', before), after: documentArgument('after', after) }];
}

/** Plans the change between two sets of documents, without any server. The documents share the spare machines. */
export function planChange(before: DocumentSet, after: DocumentSet, options?: { spareMachines?: number | undefined }): SetPreview;
/**
 * Plans the change between two versions of a cluster document or machine pools document, without any server.
 *
 * The plan assumes that `before` is applied and healthy, and lists its assumptions in `notes`. By default, there are as
 * many spare machines as the change needs.
 */
export function planChange(before: WorldSource, after: WorldSource, options?: { spareMachines?: number | undefined }): Plan;
export function planChange(before: WorldSource | DocumentSet, after: WorldSource | DocumentSet, options?: { spareMachines?: number | undefined }): Plan | SetPreview {
  const [name, kind, documents] = changeRequest(before, after);
  return callEngine(name, kind, { ...documents, ...knownOptions(options, ['spareMachines']) });
}

/** Options of the planning calls that run on another thread. */
export interface AsyncPlanOptions {
  /** Stops the planning when it is aborted. */
  signal?: AbortSignal | undefined;
  /** Maximum duration of the call, in milliseconds. */
  timeoutMs?: number | undefined;
}

async function planOnThread<T = Plan>(name: string, arguments_: (object | null)[], options: AsyncPlanOptions, kind = 'Plan'): Promise<T> {
  const plan = await withTimeLimit(options, (signal) => call((...rest) => lifecycleAsync(name, ...rest), arguments_.map((it) => stringify(it)), { signal }));
  return inWordsToo(kind, plan as T);
}

/** Like {@link planRollout}, but does not block the event loop. */
export async function planRolloutAsync(options: RolloutOptions & AsyncPlanOptions): Promise<Plan> {
  const { signal, timeoutMs, ...pool } = knownOptions(options, [...ROLLOUT_OPTIONS, 'signal', 'timeoutMs']);
  return planOnThread('plan_rollout', [pool], { signal, timeoutMs });
}

/** Like {@link planResize}, but does not block the event loop. */
export async function planResizeAsync(options: (RolloutOptions & { to: number } & AsyncPlanOptions) | (ResizeFromOptions & AsyncPlanOptions)): Promise<Plan> {
  const { signal, timeoutMs, ...pool } = knownOptions(options, [...ROLLOUT_OPTIONS, 'from', 'to', 'signal', 'timeoutMs']);
  return planOnThread('plan_resize', [renameFromToSize(pool)], { signal, timeoutMs });
}

/** Like {@link planChange}, but does not block the event loop. */
export function planChangeAsync(before: DocumentSet, after: DocumentSet, options?: { spareMachines?: number | undefined } & AsyncPlanOptions): Promise<SetPreview>;
/** Like {@link planChange}, but does not block the event loop. */
export function planChangeAsync(before: WorldSource, after: WorldSource, options?: { spareMachines?: number | undefined } & AsyncPlanOptions): Promise<Plan>;
export async function planChangeAsync(
  before: WorldSource | DocumentSet, after: WorldSource | DocumentSet, options?: { spareMachines?: number | undefined } & AsyncPlanOptions,
): Promise<Plan | SetPreview> {
  const { signal, timeoutMs, ...others } = knownOptions(options, ['spareMachines', 'signal', 'timeoutMs']);
  const [name, kind, documents] = changeRequest(before, after);
  return planOnThread<Plan | SetPreview>(name, [{ ...documents, ...others }], { signal, timeoutMs }, kind);
}

/** Like {@link preview}, but does not block the event loop. */
export async function previewAsync(world: World, request: Request | null = null, options: AnyCase<PreviewOptions> & AsyncPlanOptions = {}): Promise<Plan> {
  const { signal, timeoutMs, ...others } = options;
  return planOnThread('preview', [world, request, withSnakeCase(others)], { signal, timeoutMs });
}

/** Builds a {@link World} in which a cluster or a set of machine pools is running. By default, no machine is free. */
export function runningWorld(document: WorldSource, options?: { spareMachines?: number | undefined }): World {
  return callEngine('running_world', 'World', { document: documentArgument('document', document), ...knownOptions(options, ['spareMachines']) });
}

/** Returns whether a cluster in this state can be deleted. `action` is `delete`, or `abort` during provisioning. */
export function canDelete(state: State | Capitalize<State> | ClusterState | Lowercase<ClusterState> | Cluster | ClusterSummary): Eligibility {
  return callEngine('can_delete', 'Eligibility', { state });
}

/** The input of {@link canForceDelete}. */
export interface ForceDeleteQuery {
  /** Time since the deletion or abort began, in milliseconds. */
  deletingForMs: number;
  /** The cluster's state. Default: `deleting`. */
  state?: State | Capitalize<State> | ClusterState | Lowercase<ClusterState> | Cluster | ClusterSummary | undefined;
  /** The user's Palette role. Default: `project_admin`. */
  role?: Role | undefined;
}

/** Returns whether a cluster can be force deleted. */
export function canForceDelete(query: ForceDeleteQuery): Eligibility {
  return callEngine('can_force_delete', 'Eligibility', knownOptions(query, ['deletingForMs', 'state', 'role']));
}

/** Returns whether a gateway can be deleted, given the number or the list of the clusters that use it. */
export function canDeleteGateway(clusters: number | readonly unknown[] | { clusters: number | readonly unknown[] }): Eligibility {
  if (typeof clusters === 'object' && clusters !== null && 'clusters' in clusters) return canDeleteGateway(clusters.clusters);
  if (Symbol.asyncIterator in Object(clusters)) throw invalidInput('`clusters`: the list has not been read yet', 'pass `await client.clusters.list()`');
  // A cluster that the client could not decode still uses the gateway.
  const { unreadable = [] } = Object(clusters) as { unreadable?: unknown[] };
  return callEngine('can_delete_gateway', 'Eligibility', { clusters: Array.isArray(clusters) ? clusters.length + unreadable.length : clusters });
}

/** Returns whether a healthy gateway of `size` nodes can be resized to `to` nodes, given enough free machines. */
export function canResizeGateway(size: number, to: number): Eligibility {
  return callEngine('can_resize_gateway', 'Eligibility', { size, to });
}

/** Returns whether Palette's rules allow a pool with this role, size and rolling update strategy. */
export function checkPool(role: PoolRole, size: number, strategy: Strategy = 'expand_first'): Eligibility {
  return callEngine('check_pool', 'Eligibility', { role, size, strategy });
}

/** Validates a desired state on its own, without the observed state, and returns any errors and warnings. */
export function validate(desired: Desired): Finding[] {
  return inWordsToo('Finding', run<Finding[]>('validate', stringify(desired)));
}

/**
 * Calculates how many IP addresses each cluster and gateway needs, and finds overlapping address ranges.
 *
 * The result covers both the steady state and the peak of a rolling update.
 */
export function planNetwork(input: NetworkInput): NetworkPlan {
  return inWordsToo('NetworkPlan', run<NetworkPlan>('plan_network', stringify(input)));
}

/**
 * Checks whether a request is allowed in the cluster's current state (`world`), and returns the new desired state.
 *
 * @throws {@link index.RefusedError | RefusedError} if the request is not allowed. `code` gives the reason (`E_…`). The
 * error also has `hint`, `details` and sometimes `retryAfterMs`.
 */
export function admit(request: Request, world: World): Admission {
  return inWordsToo('Admission', run<Admission>('admit', stringify(request), stringify(world)));
}

/**
 * Returns the next actions for a cluster's current state (`world`), the reasons, and when to call again. Does not run
 * the actions.
 */
export function decide(world: World): Decision {
  return run<Decision>('decide', stringify(world));
}

/**
 * Returns the plan for a request, without running it. If you omit the request, plans the changes already in progress.
 *
 * The plan lists the steps, machines, availability, duration, risks and alternatives. It prints as a table.
 */
export function preview(world: World, request: Request | null = null, options: AnyCase<PreviewOptions> = {}): Plan {
  return inWordsToo('Plan', run<Plan>('preview', stringify(world), stringify(request), stringify(withSnakeCase(options))));
}

/**
 * Reports whether changing the document from `before` to `after` replaces nodes, and why, for each pool in `after`.
 *
 * The comparison is semantic: list order, SSH key comments and line endings do not cause a replacement.
 */
export function rebuilds(before: ClusterDocument, after: ClusterDocument): Rebuild[] {
  return run<Rebuild[]>('rebuilds', stringify(before), stringify(after));
}

/**
 * Converts a machine of the MAAS client to the engine's input.
 *
 * MAAS does not know which node uses the machine, so set `owner` on each machine that you have allocated.
 */
export function machineFromMaas(machine: MaasMachine): Machine {
  return run<Machine>('machine_from_maas', JSON.stringify({ machine }));
}
