/** Allocates, deploys, updates, scales and releases machine pools on MAAS, without Palette. */

import './external.js';

import { open, stringify } from './call.js';
import { watchClients } from './driver-calls.js';
import { invalidInput } from './error.js';
import type { ObservedNode } from './lifecycle-types.js';
import { Client as MaasClient } from './maas.js';
import { optionsOf } from './plain-data.js';
import { PoolDriverMethods } from './pool-methods.js';

export type {
  AdoptedMachines, AdoptionPreview, DisownedMachines, DisownPreview, MachineHolders,
  Risk, SavedPlan, AppliedPools, DeletionPreview, DriverStatus as Status, MachineSet, ObservedNode, PoolsPreview, Preflight, ReleasedPools, RepairedMachines, RepairPreview, ServicedPools, ServicePreview,
} from './lifecycle-types.js';
export { DocumentSet, type ReadOptions, type SetPlan } from './document-set.js';
export { PoolsDocument } from './documents.js';
export type { ApprovedPlan, OperationOptions } from './operation-options.js';
export type * from './pool-methods.js';
export type { DocumentCheck, DocumentOutcome, DocumentPreview, SetCheck, SetOutcome, SetPreview } from './lifecycle-types.js';
export type { AffectedResource, Endpoints, ObservedCondition, ObservedMachine, UnhealthyMachine } from './lifecycle-types.js';
/** The types of the fields in a document. */
export type { KubernetesWorkers, MachineConditions, MachinePool, MaintenanceWindow, ReadyCheck, Repair, Strategy } from './lifecycle-types.js';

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
export class PoolDriver extends PoolDriverMethods {
  /** Creates an instance whose servers and API keys come from the environment variables. */
  static fromEnv(options?: PoolDriverOptions): PoolDriver {
    return new PoolDriver(new MaasClient(), options);
  }

  /** Creates a driver from the `MAAS_URL` and `MAAS_API_KEY` environment variables. */
  constructor();
  /** Creates a driver from a MAAS client. The driver uses this client's clock. */
  constructor(maas: MaasClient, options?: PoolDriverOptions);
  constructor(...given: unknown[]) {
    super();
    const [maas, options] = (given.length > 0 ? given : [new MaasClient()]) as [MaasClient, PoolDriverOptions?];
    if (!(maas instanceof MaasClient)) throw invalidInput('`PoolDriver` requires a MAAS client');
    const { isReady, beforeRelease, afterDeploy, beforeService, afterService, shutDown, ...others } = optionsOf(options);
    const hooks = { isReady, beforeRelease, afterDeploy, beforeService, afterService, shutDown };
    const [other] = Object.entries(others).find(([, value]) => typeof value === 'function') ?? [];
    if (other !== undefined) throw invalidInput(`unknown hook \`${other}\``, 'valid hooks are `isReady`, `beforeRelease`, `afterDeploy`, `beforeService`, `afterService` and `shutDown`');
    this._open((native) => {
      open(native.open(maas._connection.native, undefined, stringify(others)));
      watchClients(native, maas._connection);
    }, hooks);
  }
}
