/** Options for rolling restarts, hardware tests and repairs. */

import { invalidInput } from './error.js';
import type { MachineSet, ObservedNode, Repair } from './lifecycle-types.js';
import { givenNames, rejectUnknown } from './operation-options.js';
import { optionsOf } from './plain-data.js';

/** Options for a rolling restart or rolling hardware tests. */
export interface ServiceOptions {
  /** Names or tags of the MAAS testing scripts to run. If empty, the machines are restarted instead. */
  tests?: string[] | undefined;
  /** Parameters for each script, such as `{ 'firmware-r740': { version: '2.19' } }`. */
  parameters?: Record<string, Record<string, string>> | undefined;
  /** Names of the pools to service. Default: all pools. An empty list selects none. */
  pools?: string[] | undefined;
  /** Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An empty list selects none. */
  machines?: string[] | undefined;
  /**
   * Maximum number of unavailable machines, including machines that are locked, in maintenance, or being serviced by
   * another call. Default: 1.
   */
  maxParallel?: number | undefined;
  /** Delay after each machine, in milliseconds. */
  betweenMs?: number | undefined;
  /** Skip machines that passed all of the tests within this period, in milliseconds. */
  olderThanMs?: number | undefined;
  /**
   * Allow a hard power-off if neither MAAS nor `shutDown` can shut a machine down gracefully. Without it, the driver
   * refuses to service such machines.
   */
  allowPowerCut?: boolean | undefined;
}

const SERVICE_OPTIONS = ['tests', 'parameters', 'pools', 'machines', 'maxParallel', 'betweenMs', 'olderThanMs', 'allowPowerCut'];

/** Converts service options to the format of the native module. */
export function serviceOf(what: ServiceOptions): object {
  rejectUnknown(givenNames(optionsOf(what)), SERVICE_OPTIONS, 'service');
  const { maxParallel = 1, betweenMs = 0, olderThanMs, allowPowerCut = false, ...others } = optionsOf(what);
  const older = olderThanMs === undefined ? {} : { older_than_s: Math.floor(olderThanMs / 1000) };
  return { ...others, max_parallel: maxParallel, between_s: Math.floor(betweenMs / 1000), ...older, allow_power_cut: allowPowerCut };
}

/** Options for repairing machines. */
export interface RepairOptions {
  /** Hostnames of machines to repair immediately, even if they are healthy. The policy covers the others, also if the list is empty. */
  machines?: string[] | undefined;
  /** Keep monitoring and repairing until the operation is stopped. */
  watch?: boolean | undefined;
  /** Cut the power of a healthy machine in `machines` that cannot be shut down gracefully. */
  allowPowerCut?: boolean | undefined;
}

/** @internal Checks the options for repairing the machines of pools. */
export function repairOf(what: RepairOptions): object {
  rejectUnknown(givenNames(optionsOf(what)), ['machines', 'watch', 'allowed', 'allowPowerCut'], 'repair');
  const { allowPowerCut, ...others } = optionsOf(what);
  return { ...others, allow_power_cut: allowPowerCut };
}

/** Options for repairing the workers of a running cluster. */
export interface ClusterRepairOptions extends RepairOptions, Pick<ClusterServiceOptions, 'beforeService' | 'afterService' | 'shutDown'> {
  /**
   * The repair policy for unreachable machines, in the format of a machine pool's `repair` field: `{ restart_after_s:
   * 600 }`.
   */
  allowed?: Partial<Repair> | undefined;
}

/** Splits cluster repair options into the native module's options and the hooks. */
export function clusterRepairOf(what: ClusterRepairOptions): { repair: object; hooks: Record<string, (machine: ObservedNode) => unknown> } {
  const { machines, watch, allowed, allowPowerCut, ...others } = optionsOf(what);
  rejectUnknown(givenNames(others), ['machines', 'watch', 'allowed', 'allowPowerCut', 'beforeService', 'afterService', 'shutDown'], 'repair');
  const { hooks } = clusterServiceOf(others);
  return { repair: { ...(machines && { machines }), ...(allowed && { allowed }), watch: watch ?? false, allow_power_cut: allowPowerCut }, hooks };
}

/** Options for a rolling restart or rolling hardware tests on the workers of a running cluster. */
export interface ClusterServiceOptions extends ServiceOptions {
  /**
   * Called before a machine is taken out of service. If it throws, the machine stays in service and no further machines
   * are serviced.
   */
  beforeService?: ((machine: ObservedNode) => unknown) | undefined;
  /** Called after a serviced machine is back in service. */
  afterService?: ((machine: ObservedNode) => unknown) | undefined;
  /** Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with `ssh … poweroff`. */
  shutDown?: ((machine: ObservedNode) => unknown) | undefined;
}

/** Splits cluster service options into the native module's options and the hooks. */
export function clusterServiceOf(what: ClusterServiceOptions): { service: object; hooks: Record<string, (machine: ObservedNode) => unknown> } {
  const { beforeService, afterService, shutDown, ...others } = optionsOf(what);
  for (const [name, hook] of Object.entries({ beforeService, afterService, shutDown })) if (hook !== undefined && typeof hook !== 'function') throw invalidInput(`\`${name}\` must be a function`);
  const hooks = { ...(beforeService && { before_service: beforeService }), ...(afterService && { after_service: afterService }), ...(shutDown && { shut_down: shutDown }) };
  return { service: serviceOf(others), hooks };
}

/** @internal */
export function setOf(machines: string | MachineSet): MachineSet {
  return typeof machines === 'string' ? { machine: machines } : machines;
}
