/** List results: complete, paginated and streaming. */

import { inspect, type InspectOptions } from 'node:util';

import { Awaitable } from './awaitable.js';
import { type PaletteMaasError, toError, type ErrorInfo, failure } from './error.js';

/** The items that a list call returns. Items that could not be decoded are omitted and reported in `unreadable`. */
export class List<T> extends Array<T> {
  /** One error for each item that could not be decoded, with the item's JSON path. */
  declare readonly unreadable: PaletteMaasError[];

  /** Makes methods such as `map` and `filter` return plain arrays. */
  static override get [Symbol.species](): ArrayConstructor {
    return Array;
  }

  /** @internal */
  [inspect.custom](depth: number, options: InspectOptions): string {
    const shown = Array.from(this, (element) => new Shown(element));
    const errors = this.unreadable.length > 0 ? ` and ${this.unreadable.length} that could not be decoded, see \`unreadable\`` : '';
    return `List(${this.length}) ${inspect(shown, { ...options, depth })}${errors}`;
  }
}

/**
 * The fields that are printed for large objects in a list. Printing all 80 fields of each machine would be unreadable.
 */
const TELLING = ['hostname', 'name', 'system_id', 'status', 'power_state', 'size', 'version'];

class Shown {
  constructor(readonly element: unknown) {}

  [inspect.custom](depth: number, options: InspectOptions): string {
    const fields = Object.entries(this.element ?? {});
    const telling = fields.filter(([name]) => TELLING.includes(name));
    if (fields.length < 16 || telling.length === 0) return inspect(this.element, { ...options, depth });
    const texts = telling.map(([name, value]) => `${name}: ${inspect(value, options)}`);
    return `{ ${texts.join(', ')}, … }`;
  }
}

/** @internal The metadata of one page of a list. */
export interface Page {
  unreadable: ErrorInfo[];
  /** The token of the next page. */
  next: string | null;
}

/** @internal */
export function newList<T>(): List<T> {
  return Object.defineProperty(new List<T>(), 'unreadable', { value: [], enumerable: false });
}

/**
 * @internal Fetches the page for a token, or the first page if there is no token, and appends its items to the list.
 */
export type Ask<T> = (to: List<T>, token: string | undefined, stop: AbortSignal) => Promise<Page>;

/**
 * A paginated list. Use `for await` to fetch the pages as needed, or `await` to fetch all items.
 *
 * ```ts
 * for await (const cluster of client.clusters.list()) console.log(cluster.metadata.name);
 * const all = await client.clusters.list();
 * ```
 */
export class Pages<T> extends Awaitable<List<T>> implements AsyncIterable<T> {
  readonly #ask: Ask<T>;

  /** @internal */
  constructor(ask: Ask<T>) {
    super();
    this.#ask = ask;
  }

  /** Iterates over the pages. Each page's `unreadable` lists the items that could not be decoded. */
  pages(): AsyncGenerator<List<T>, void, undefined> {
    const stop = new AbortController();
    return stoppable(this.#walk(stop), stop);
  }

  async *#walk(stop: AbortController): AsyncGenerator<List<T>, void, undefined> {
    const seen = new Set<string>();
    const ask = async (token?: string): Promise<{ list: List<T>; next: string | null }> => {
      const list = newList<T>();
      const { next } = await this.#ask(list, token, stop.signal);
      return { list, next };
    };
    let coming = ask();
    try {
      for (;;) {
        const { list, next } = await coming.catch((error: unknown) => {
          if (stop.signal.aborted) return { list: undefined, next: null };
          throw error;
        });
        // A page may have arrived before the stop. The request for the next one would then never be cancelled.
        if (list === undefined || stop.signal.aborted) return;
        if (next) {
          if (seen.has(next)) throw failure('SERVER_ERROR', 'the server returned the same next page twice');
          seen.add(next);
          // Prefetch the next page. A failure is thrown when that page is needed.
          coming = ask(next);
          coming.catch(() => {});
        }
        yield list;
        if (!next) return;
      }
    } finally {
      stop.abort();
    }
  }

  /** Iterates over the items. If an item cannot be decoded, its error is thrown after the other items on its page. */
  [Symbol.asyncIterator](): AsyncGenerator<T, void, undefined> {
    const stop = new AbortController();
    return stoppable(this.#elements(stop), stop);
  }

  async *#elements(stop: AbortController): AsyncGenerator<T, void, undefined> {
    for await (const page of this.#walk(stop)) {
      yield* page;
      if (page.unreadable[0]) throw page.unreadable[0];
    }
  }

  /** @internal */
  [inspect.custom](): string {
    return 'Pages { read them with `for await` or `await` }';
  }

  /** @internal */
  async _begin(): Promise<List<T>> {
    const all = newList<T>();
    for await (const page of this.pages()) {
      for (const element of page) all.push(element);
      all.unreadable.push(...page.unreadable);
    }
    return all;
  }
}

/** Lets the consumer leave the loop immediately, without waiting for a next item that may never arrive. */
function stoppable<T>(generator: AsyncGenerator<T, void, undefined>, stop: AbortController): AsyncGenerator<T, void, undefined> {
  const finish = generator.return.bind(generator);
  generator.return = (value) => {
    stop.abort();
    return finish(value);
  };
  return generator;
}

/**
 * An endless stream of items. Read it with `for await`. It is not a promise, so an async function can return it.
 *
 * ```ts
 * for await (const change of client.machines.watch()) console.log(change.kind);
 * ```
 */
export class Endless<T> implements AsyncIterable<T> {
  readonly #pages: Pages<T>;

  /** @internal */
  constructor(pages: Pages<T>) {
    this.#pages = pages;
  }

  /** Iterates over batches of items that arrive together. Each batch's `unreadable` lists its decoding errors. */
  pages(): AsyncGenerator<List<T>, void, undefined> {
    return this.#pages.pages();
  }

  /** Iterates over the items as they arrive. */
  [Symbol.asyncIterator](): AsyncGenerator<T, void, undefined> {
    return this.#pages[Symbol.asyncIterator]();
  }

  /** @internal */
  [inspect.custom](): string {
    return 'Endless { read it with `for await` }';
  }
}

/** @internal The events of a cluster. Awaiting collects them until the cluster is gone, and warns if it is not being deleted. */
export class EventStream<T> extends Pages<T> {
  readonly #isEnding: () => Promise<boolean>;

  constructor(ask: Ask<T>, isEnding: () => Promise<boolean>) {
    super(ask);
    this.#isEnding = isEnding;
  }

  override async _begin(): Promise<List<T>> {
    const message = '`followEvents()` was awaited or returned from an async function, so it waits until the cluster is deleted';
    this.#isEnding().then((isEnding) => {
      if (!isEnding) process.emitWarning(`${message}; read it with \`for await\`, or await \`events()\` for the events so far`, 'PaletteMaasWarning');
    }, () => {
      // The stream itself reports the failure.
    });
    return super._begin();
  }
}

/** @internal */
export function addErrors(list: List<unknown>, page: Page): Page {
  for (const error of page.unreadable) list.unreadable.push(toError(error));
  return page;
}
