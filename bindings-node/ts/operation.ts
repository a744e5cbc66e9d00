/** The progress events, result and cancellation of a long-running driver call. */

import { inspect } from 'node:util';

import { Awaitable } from './awaitable.js';
import { call, open, stringify } from './call.js';
import { checkMayRun } from './driver-calls.js';
import { invalidInput, PaletteMaasError } from './error.js';
import type { Event, ObservedNode, Resource } from './lifecycle-types.js';
import { environment, type NativeDriver, NativeOperation } from './native.js';
import { checked, type OperationOptions } from './operation-options.js';
import { WatchedPromise } from './watched-promise.js';
import { inWordsToo } from './words.js';

/** Thrown when an operation is stopped by its signal or by {@link Operation.stop}. `cause` is the signal's reason. */
export class OperationStopped extends Error {
  override readonly name = 'AbortError';
  /** The error code, which is the same as that of Node's built-in `AbortError`. */
  readonly code = 'ABORT_ERR';
  /** The resources that the operation created, or may have created if the outcome of a request is unknown. */
  readonly created: Resource[];

  /** Creates the error, for example for a stub. */
  constructor(message?: string, options?: { cause?: unknown }, created: Resource[] = []) {
    super(message, options);
    this.created = created;
  }
}

/** @internal The user's hooks for an operation, keyed by their names in the native module. */
export type Hooks = Record<string, (machine: ObservedNode) => unknown>;

/** @internal The arguments, hooks and signal for starting an operation. */
export interface Wanted {
  given: object;
  hooks: Hooks;
  signal: OperationOptions['signal'];
}

interface Question {
  id: number;
  hook: string;
  machine: ObservedNode;
}

/** A continuous reconciliation never ends, so only its latest events are kept for readers. */
const MAX_KEPT_EVENTS = 10_000;

/** Running operations. If the process exits, their leftover resources are printed. */
const running = new Set<Operation<unknown>>();

/** Operations that failed before any code awaited them. A later `await` still receives the error. */
const unhandled = new Set<Operation<unknown>>();

process.on('exit', () => {
  for (const operation of running) operation._reportAtExit();
  if (unhandled.size > 0) process.exitCode ||= 1;
});

/**
 * A long-running driver operation, such as `apply()` or `delete()`.
 *
 * Iterate over it with `for await` to receive progress events, `await` it to get the result, or do both. Like a
 * promise, it starts immediately.
 *
 * Aborting the signal or calling {@link Operation.stop} stops the operation. So does leaving the loop, unless other code
 * already awaits or reads it. Nothing is rolled back, and the error or a warning lists the resources left behind. After
 * a failure, they are in the error's `details.created`. To resume, repeat the call.
 *
 * ```ts
 * import { PoolDriver, PoolsDocument } from 'palette-maas/pools';
 *
 * const operation = new PoolDriver().apply(await PoolsDocument.read('pools.yaml'));
 * for await (const event of operation) console.log(event);
 * console.log(await operation);
 * ```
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
  /** The number of events that `#events` no longer has. */
  #dropped = 0;
  /** The position of the first reader, which is the operation itself. */
  readonly #cursor = { position: 0 };
  #hasReader = false;
  /** The cursors of the further readers that have not left. */
  readonly #viewers = new Set<object>();
  #hasFirstReaderLeft = false;
  #isHandled = false;
  /** Whether code waits for the result, apart from the readers of events. */
  #isAwaited = false;
  #write: ((line: string) => unknown) | undefined;

  /** @internal */
  constructor(driver: NativeDriver, name: string, kind: string, wanted: () => Wanted) {
    super();
    this.#name = name;
    this.#result = this.#run(driver, kind, wanted);
    this.#result.catch((error: unknown) => {
      if (this.#isHandled) return;
      unhandled.add(this as Operation<unknown>);
      // `await` attaches its handler in a later microtask, so wait for those as Node does for unhandled rejections.
      setImmediate(() => {
        if (this.#isHandled) return;
        process.emitWarning(`${name} failed, but was not awaited: ${error instanceof Error ? error.message : String(error)}`, 'PaletteMaasWarning');
      });
    });
  }

  /** Marks the result as handled by the caller, and returns it. */
  #markHandled(): Promise<T> {
    this.#isHandled = true;
    unhandled.delete(this as Operation<unknown>);
    return this.#result;
  }

  /**
   * The resources that this operation has created so far.
   *
   * Includes resources that may exist because the outcome of a request is unknown.
   */
  get created(): Resource[] {
    return this.#left().created;
  }

  /**
   * Returns the progress events as a plain async iterator.
   *
   * Use it with RxJS, NestJS or React, which would otherwise treat the operation as a promise. Every iterator gets all
   * events. Ending the first one early stops the operation, unless other code awaits or reads it.
   *
   * ```ts
   * from(driver.apply(document).events()).subscribe(console.log);
   * ```
   */
  events(): AsyncIterableIterator<Event> {
    const isFirst = !this.#hasReader;
    this.#hasReader = true;
    const cursor = isFirst ? this.#cursor : { position: 0 };
    const events: AsyncIterableIterator<Event> = {
      next: () => {
        if (!isFirst) this.#viewers.add(cursor);
        return this.#read(cursor);
      },
      return: () => {
        this.#viewers.delete(cursor);
        return isFirst || this.#hasFirstReaderLeft ? this.return() : Promise.resolve({ done: true, value: undefined });
      },
      [Symbol.asyncIterator]: () => events,
    };
    return events;
  }

  /**
   * Prints the progress to standard error as the CLI does, from now on. Returns the operation.
   *
   * Pass `write` to receive each line instead. If it throws, the operation stops.
   */
  showProgress(write: (line: string) => unknown = console.error): this {
    if (typeof write !== 'function') throw invalidInput('`write` must be a function, such as `console.log`');
    this.#write = write;
    return this;
  }

  /** Stops the operation without rolling anything back. Code that awaits it gets an {@link OperationStopped} error. */
  stop(): void {
    void this.#markHandled();
    this.#stopper.abort();
  }

  /** Handles a failure, as `Promise.catch` does. The handler does not keep the operation running after a `break`. */
  override catch<B = never>(rejected?: ((reason: unknown) => B | PromiseLike<B>) | null): Promise<T | B> {
    return this.#watch(this.#markHandled().catch(rejected));
  }

  /** Runs a callback at the end, as `Promise.finally` does. The callback does not keep the operation running after a `break`. */
  override finally(settled?: (() => void) | null): Promise<T> {
    return this.#watch(this.#markHandled().finally(settled));
  }

  /** Makes a wait for a handler's promise count as a wait for the operation. */
  #watch<Result>(handled: Promise<Result>): Promise<Result> {
    return WatchedPromise.watch(handled, () => {
      this.#isAwaited = true;
    });
  }

  /** Returns the next progress event. If the operation failed, throws its error after the last event. */
  async next(): Promise<IteratorResult<Event, undefined>> {
    return this.#read(this.#cursor);
  }

  async #read(cursor: { position: number }): Promise<IteratorResult<Event, undefined>> {
    const result = this.#markHandled();
    while (cursor.position >= this.#dropped + this.#events.length || this.#events.length === 0) {
      if (this.#ended) {
        await result;
        return { done: true, value: undefined };
      }
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
    cursor.position = Math.max(cursor.position, this.#dropped);
    return { done: false, value: this.#events[cursor.position++ - this.#dropped] as Event };
  }

  /** Stops the operation, unless other code awaits or reads it. JavaScript calls this when you leave a `for await` loop early. */
  async return(): Promise<IteratorResult<Event, undefined>> {
    this.#hasFirstReaderLeft = true;
    if (!this.#ended && !this.#isAwaited && this.#viewers.size === 0) {
      this.stop();
      const { words } = this.#left();
      if (words !== '') process.emitWarning(this.#stoppedMessage(words), 'PaletteMaasWarning');
    }
    return { done: true, value: undefined };
  }

  [Symbol.asyncIterator](): this {
    // A loop needs only the iterator's methods.
    if (this.#hasReader) return this.events() as this;
    this.#hasReader = true;
    return this;
  }

  [inspect.custom](): string {
    return `Operation ${this.#name}${this.#ended ? ' (finished)' : ''}`;
  }

  /** @internal */
  _begin(): Promise<T> {
    this.#isAwaited = true;
    return this.#markHandled();
  }

  /** @internal Prints the leftover resources if the process exits while the operation is running. */
  _reportAtExit(): void {
    const { words } = this.#left();
    if (words !== '') console.error(`(palette-maas) ${this.#stoppedMessage(words)}`);
  }

  async #run(driver: NativeDriver, kind: string, wanted: () => Wanted): Promise<T> {
    const signals = [this.#stopper.signal];
    try {
      const { given, hooks, ...options } = wanted();
      this.#hooks = hooks;
      const { signal: its } = checked(options);
      if (its) signals.push(its);
      const signal = AbortSignal.any(signals);
      checkMayRun(driver, this.#name);
      open(this.#native.begin(driver, this.#name, stringify(given), environment()));
      running.add(this);
      const onEvent = (message: unknown): void => {
        const [event, line] = message as [Event, string | null];
        this.#events.push(inWordsToo('Event', event));
        if (this.#events.length > MAX_KEPT_EVENTS) {
          this.#events.shift();
          this.#dropped += 1;
        }
        try {
          if (line !== null) Promise.resolve(this.#write?.(line)).catch((error: unknown) => this.#stopper.abort(error));
        } catch (error) {
          this.#stopper.abort(error);
        }
        this.#wake();
      };
      const onQuestion = (question: unknown): void => void this.#answer(question as Question);
      const answer = await call((_, ...parts) => this.#native.run(...parts), {}, { signal }, { logger: 'driver', onEvent, onQuestion });
      return inWordsToo(kind, answer as T);
    } catch (error) {
      // The operation's own error already lists the resources in its details.
      if (error instanceof PaletteMaasError || !signals.some((signal) => signal.aborted)) throw error;
      this.#events.length = 0;
      const { created, words } = this.#left();
      throw new OperationStopped(this.#stoppedMessage(words), { cause: error }, created);
    } finally {
      this.#ended = true;
      running.delete(this as Operation<unknown>);
      this.#wake();
    }
  }

  /** Calls a hook and reports its result. The operation continues while the hook runs. */
  async #answer({ id, hook, machine }: Question): Promise<void> {
    try {
      const outcome = await this.#hooks[hook]?.(machine);
      if (hook === 'is_ready' && typeof outcome !== 'boolean') throw new TypeError(`isReady must return true or false, not ${inspect(outcome)}`);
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

  #stoppedMessage(words: string): string {
    return `${this.#name} was stopped before it finished. ${words === '' ? 'Nothing was changed.' : `Current state:\n${words}`}`;
  }
}
