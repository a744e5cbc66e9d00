/** The options of the drivers' calls and operations, and their validation. */

import { fileURLToPath } from 'node:url';

import type { CallOptions } from './call.js';
import { invalidInput } from './error.js';
import type { Risk, SavedPlan } from './lifecycle-types.js';
import { advice } from './native.js';
import { ANY, optionsOf } from './plain-data.js';

/** Options for cancelling a driver call or operation. */
export type OperationOptions = Pick<CallOptions, 'signal'> & {
  /** Maximum duration of the whole call, in milliseconds. Default: the driver's timeout for an operation, and else none. */
  timeoutMs?: number | undefined;
};

/** Options for an operation: its approved plan, timeout and cancellation signal. */
export interface OperationLimits extends OperationOptions {
  /** Maximum duration of this operation, in milliseconds on the MAAS client's clock. Overrides the driver's timeout. */
  timeoutMs?: number | undefined;
  /**
   * The approved plan: a preview of the same call or its `agreement`, as an object, parsed from JSON, or as the path of
   * a saved file.
   *
   * If the operation would allocate, release or power off a machine beyond this plan, it fails with `PLAN_CHANGED`.
   */
  plan?: SavedPlan | { agreement?: SavedPlan | null } | string | URL;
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

/** The option of operations that follow a document's `maintenance_windows`. */
export interface WindowOptions {
  /**
   * Take machines out of service even outside the windows. Otherwise the operation does what it may, and then fails
   * with `E_OUTSIDE_WINDOW`.
   */
  ignoreWindows?: boolean | undefined;
}

/** The consent to harms, for the operations that can do one and for their previews. */
export interface AllowOptions {
  /** The harms to accept, which the call otherwise refuses before it changes anything. A preview remembers them. */
  allow?: readonly Risk[] | undefined;
}

/** The option of {@link Driver.describe}. */
export interface SecretOptions {
  /** Export credentials instead of masks. `apply` keeps the stored value for a mask. */
  showSecrets?: boolean | undefined;
}

/** The option of {@link Driver.apply} that {@link Driver.preview} has too. */
export interface PruneOptions {
  /** Also remove the settings and worker pools that no document has set. A saved plan remembers this. */
  prune?: boolean | undefined;
}

/** Options for {@link Driver.apply}. */
export interface ApplyOptions extends ApplyLimits, PruneOptions {
  /**
   * Approve replacing nodes, and removing a pool that has nodes.
   *
   * Without it, such a call fails with `APPROVAL_NEEDED` before it changes anything. The error's
   * `details.replaces` lists the nodes. Resuming an approved call needs no second approval.
   */
  approveRepave?: boolean | undefined;
  /**
   * Wait for a user to approve the repave in Palette. Palette asks for approval only when a cluster profile changes.
   */
  waitForApproval?: boolean | undefined;
  /**
   * Start even if the plan has a blocker, such as too few machines. Palette then waits until the blocker is resolved.
   * Without this option, a blocker fails the call before anything is changed.
   */
  ignoreBlockers?: boolean | undefined;
  /** Fail after three successive failed attempts to add a node. */
  failFast?: boolean | undefined;
}

/** Options for {@link Driver.apply} with a gateway document. */
export interface GatewayApplyOptions extends ApplyOptions {
  /**
   * Path for the manifest that registers a new gateway. The file contains secrets. On the `apply_manifest` event, apply it
   * to a small cluster that can reach Palette and MAAS. Default: `gateway-manifest.yaml`.
   */
  manifest?: string | undefined;
  /** Kubeconfig of the temporary cluster to apply that manifest to, instead of writing it. Overrides the driver's option. */
  bootstrapKubeconfig?: string | undefined;
}

/** @internal The options of operations that take {@link OperationLimits}. */
export const LIMITS = ['signal', 'timeoutMs', 'plan'];

/** @internal The options of `apply` that the native module reads in snake case. */
export const APPROVALS = ['approveRepave', 'waitForApproval', 'ignoreBlockers'];
/** @internal The options of operations that take {@link ApplyLimits}. */
export const APPLY_LIMITS = [...LIMITS, 'maxLost'];
/** @internal The limits of `apply` for a cluster. */
export const CLUSTER_LIMITS = [...APPLY_LIMITS, 'failFast', 'prune'];
/** @internal The options of `apply` for any kind of document. A set accepts all of them. */
export const APPLY_OPTIONS = [...APPLY_LIMITS, 'ignoreWindows', ...APPROVALS, 'manifest', 'bootstrapKubeconfig', 'concurrency', 'failFast', 'prune', 'allow'];

/** @internal Converts a `file:` URL to the path that the native module reads. */
export function pathIfUrl(value: unknown): unknown {
  return value instanceof URL ? fileURLToPath(value) : value;
}

/**
 * @internal Converts the limits for the native module. An `undefined` limit is sent as `null` and rejected, so that it
 * cannot disable the limit.
 */
export function limitsOf(limits: ApplyLimits & AllowOptions & PruneOptions & { ignoreWindows?: boolean | undefined; bootstrapKubeconfig?: string; failFast?: boolean | undefined }): object {
  const { timeoutMs, ignoreWindows, failFast, prune, allow, bootstrapKubeconfig, maxLost = null } = limits;
  const plan = pathIfUrl(limits.plan ?? null);
  return { timeoutMs, ignoreWindows, failFast, prune, allow, bootstrapKubeconfig, ...('plan' in limits && { plan }), ...('maxLost' in limits && { maxLost }) };
}

/** @internal */
export function checked(options: OperationLimits | null | undefined, known = ['signal', 'timeoutMs'], operation = ''): OperationOptions {
  const given = optionsOf(options);
  rejectUnknown(Object.keys(given), known, operation);
  const { signal } = given;
  if (signal !== undefined && !(signal instanceof AbortSignal)) throw invalidInput('`signal` must be an AbortSignal');
  return signal ? { signal } : {};
}

/** @internal Fails for the first name that is not `known`. */
export function rejectUnknown(names: string[], known: string[], operation: string): void {
  const other = names.find((name) => !known.includes(name));
  if (other === undefined) return;
  throw invalidInput(`unknown option \`${other}\``, advice('option', operation, other) ?? `valid options are \`${known.join('`, `')}\``);
}

/** @internal Returns the names of the options that have a value. */
export function givenNames(options: object): string[] {
  return Object.entries(options).filter(([, value]) => value !== undefined && value !== ANY).map(([name]) => name);
}

/** @internal Moves the option `name` of a query into its arguments. Returns those, and the options that remain. */
export function withRunOption(name: 'allow' | 'prune' | 'showSecrets', given: unknown, options: OperationOptions | undefined): [object, OperationOptions] {
  const { [name]: value, ...others } = optionsOf(options) as OperationOptions & Record<typeof name, unknown>;
  return [{ run_options: { [name]: value }, arguments: given }, others];
}

/** @internal Moves `signal`, `timeoutMs` and `allow` from a call's own options to its limits, because both places accept them. */
export function splitLimits<Own extends object, Limits extends OperationOptions>(own: Own, limits: Limits | undefined): [Own, Limits] {
  const { signal, timeoutMs, allow, ...rest } = optionsOf(own as Own & OperationOptions & AllowOptions);
  return [rest as Own, { signal, timeoutMs, ...(allow !== undefined && { allow }), ...optionsOf(limits) }];
}
