/**
 * The lifecycle engine: pure functions that validate and plan cluster changes, with no I/O, clock or randomness.
 *
 * Each function takes plain objects, and has a `…Json` variant that takes and returns JSON text. The JSON output is
 * canonical: keys are sorted, and whitespace and default values are omitted. It is byte-identical in Rust, Python and
 * Node.
 */

import './external.js';

import { open, stringify } from './call.js';
import { invalidInput } from './error.js';
import { lifecycle } from './native.js';
import type {
  Admission, ClusterDocument, Decision, Desired, Finding, NetworkInput, NetworkPlan, Plan, PreviewOptions, Rebuild, Request, World,
} from './lifecycle-types.js';
import { inWordsToo } from './words.js';

export type * from './lifecycle-types.js';

/** Calls an engine function, and returns the JSON text inside its `{"value": …}` envelope. */
function run(name: string, arguments_: string[]): string {
  for (const argument of arguments_) {
    if (typeof argument !== 'string') throw invalidInput(`${name}: expected JSON text, not ${typeof argument}`);
  }
  const envelope = lifecycle(name, arguments_);
  if (envelope.startsWith('{"error"')) open(envelope);
  return envelope.slice('{"value":'.length, -1);
}

/** Validates a desired state on its own, without the observed state, and returns any errors and warnings. */
export function validate(desired: Desired): Finding[] {
  return inWordsToo('Finding', JSON.parse(validateJson(stringify(desired))) as Finding[]);
}

/** Validates a desired state as {@link validate} does, but takes and returns JSON text. */
export function validateJson(desired: string): string {
  return run('validate', [desired]);
}

/**
 * Calculates how many IP addresses each cluster and gateway needs, and finds overlapping address ranges.
 *
 * The result covers both the steady state and the peak of a rolling update.
 */
export function planNetwork(input: NetworkInput): NetworkPlan {
  return inWordsToo('NetworkPlan', JSON.parse(planNetworkJson(stringify(input))) as NetworkPlan);
}

/** Calculates the IP addresses needed as {@link planNetwork} does, but takes and returns JSON text. */
export function planNetworkJson(input: string): string {
  return run('plan_network', [input]);
}

/**
 * Checks whether a request is allowed in the cluster's current state (`world`), and returns the new desired state.
 *
 * @throws {@link RefusedError} if the request is not allowed. `code` gives the reason (`E_…`). The error also has
 * `hint`, `details` and sometimes `retryAfterMs`.
 */
export function admit(request: Request, world: World): Admission {
  return inWordsToo('Admission', JSON.parse(admitJson(stringify(request), stringify(world))) as Admission);
}

/** Checks whether a request is allowed as {@link admit} does, but takes and returns JSON text. */
export function admitJson(request: string, world: string): string {
  return run('admit', [request, world]);
}

/**
 * Returns the next actions for a cluster's current state (`world`), the reasons, and when to call again. Does not run
 * the actions.
 */
export function decide(world: World): Decision {
  return JSON.parse(decideJson(stringify(world))) as Decision;
}

/** Returns a cluster's next actions as {@link decide} does, but takes and returns JSON text. */
export function decideJson(world: string): string {
  return run('decide', [world]);
}

/**
 * Returns the plan for a request, without running it. If you omit the request, plans the changes already in progress.
 *
 * The plan lists the steps, machines, availability, duration, risks and alternatives. It prints as a table.
 */
export function preview(world: World, request: Request | null = null, options: PreviewOptions = {}): Plan {
  return inWordsToo('Plan', JSON.parse(previewJson(stringify(world), stringify(request), stringify(options))) as Plan);
}

/** Returns the plan for a request as {@link preview} does, but takes and returns JSON text. */
export function previewJson(world: string, request = 'null', options = '{}'): string {
  return run('preview', [world, request, options]);
}

/**
 * Reports whether changing the document from `before` to `after` replaces nodes, and why, for each pool in `after`.
 *
 * The comparison is semantic: list order, SSH key comments and line endings do not cause a replacement.
 */
export function rebuilds(before: ClusterDocument, after: ClusterDocument): Rebuild[] {
  return JSON.parse(rebuildsJson(stringify(before), stringify(after))) as Rebuild[];
}

/** Reports whether a change replaces nodes as {@link rebuilds} does, but takes and returns JSON text. */
export function rebuildsJson(before: string, after: string): string {
  return run('rebuilds', [before, after]);
}
