/** Scoped use of machines: they are deployed for a callback or an `await using` block, and released after it. */

import { randomUUID } from 'node:crypto';
import { addAbortListener } from 'node:events';

import { type AnyCase, Calls, definiteWithin } from './calls.js';
import { invalidInput } from './error.js';
import type { DeployAny, Machine } from './maas/machine.js';
import { optionsOf } from './plain-data.js';
import type { WaitOptions } from './wait.js';

/** The options of `machines.deploy`, together with those of its wait. */
export type BorrowOptions = Partial<DeployAny> & Pick<WaitOptions, 'signal' | 'timeoutMs' | 'onProgress'>;

/** Deployed machines that are released when an `await using` block ends. */
export type BorrowedMachines = Machine[] & AsyncDisposable;

class CleanupCalls extends Calls {}

/** Base class of the machine calls, which adds `borrow`. */
export abstract class BorrowCalls extends Calls {
  /**
   * Deploys `count` machines as `deploy` does, passes them to `work`, and then releases them.
   *
   * The machines are also released if the deployment or `work` fails, or as soon as `signal` aborts. A machine that
   * has since been allocated again, or that a machine pool has adopted, is never released. If the process exits or is
   * killed, the machines stay allocated: set `deployment.agent_name` to find them.
   *
   * @throws The error of the deployment or of `work`; a failed release is then a process warning. Otherwise the error
   * of a failed release, whose `details.not_released` lists the system IDs.
   */
  borrow<T>(count: number, options: AnyCase<BorrowOptions>, work: (machines: Machine[]) => T): Promise<Awaited<T>>;
  /** Borrows any `count` machines for `work`. */
  borrow<T>(count: number, work: (machines: Machine[]) => T): Promise<Awaited<T>>;
  /**
   * Borrows machines until the end of the block. `signal` cancels only the deployment.
   *
   * ```ts
   * await using machines = await client.machines.borrow(2, { machines: { tags: 'ssd' } });
   * ```
   */
  borrow(count: number, options?: AnyCase<BorrowOptions>): Promise<BorrowedMachines>;
  async borrow(count: number, ...rest: unknown[]): Promise<unknown> {
    const [options, ...after] = typeof rest[0] === 'function' ? [{}, ...rest] : rest;
    if (after.length > 1 || (after.length === 1 && typeof after[0] !== 'function')) {
      throw invalidInput('the last argument must be a function', 'put `signal` and `timeoutMs` in the options before it');
    }
    const work = after[0] as ((machines: Machine[]) => unknown) | undefined;
    const { signal, timeoutMs, onProgress, ...wanted } = optionsOf(options as BorrowOptions | undefined);
    const deployment = definiteWithin({ machines: {}, deployment: {}, ...wanted }, 'machines');
    const loan = { loan_id: randomUUID() };
    const cleanup = new CleanupCalls(this._connection.forCleanup());
    const release = async (): Promise<void> => {
      await cleanup._value('Machines.end_loan', loan, {});
    };
    let result: unknown;
    try {
      const wait = { signal, timeoutMs, onProgress };
      const machines = await this._wait<Machine[]>('Machines.begin_loan', { ...loan, count }, deployment, wait);
      signal?.throwIfAborted();
      if (!work) return Object.defineProperty(machines, Symbol.asyncDispose, { value: release });
      result = await untilAborted(work(machines), signal);
    } catch (error) {
      await release().catch((failure: unknown) => {
        // A closed client fails the deployment and the release with the same error.
        const isRepeated = error instanceof Error && String(error) === String(failure);
        if (!isRepeated) process.emitWarning(String(failure), 'PaletteMaasWarning');
      });
      throw error;
    }
    await release();
    return result;
  }
}

async function untilAborted(result: unknown, signal: AbortSignal | undefined): Promise<unknown> {
  if (!signal) return result;
  let listener: Disposable | undefined;
  const aborted = new Promise((resolve) => {
    listener = addAbortListener(signal, resolve);
  }).then(() => {
    signal.throwIfAborted();
  });
  try {
    return await Promise.race([result, aborted]);
  } finally {
    listener?.[Symbol.dispose]();
  }
}
