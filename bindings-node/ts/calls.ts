/** Base class and helpers for the generated API classes. */

import { snakeName } from './any-case.js';
import { call, type CallOptions, type Hearing, open, stringify } from './call.js';
import type { Connection } from './client.js';
import { invalidInput } from './error.js';
import { explainGuessedMethods } from './guessed-methods.js';
import { remember } from './kinds.js';
import { addErrors, type Ask, Endless, EventStream, type List, newList, type Page, Pages } from './list.js';
import { advice, keyOf } from './native.js';
import { ANY, optionsOf, plain } from './plain-data.js';
import { Secret } from './secret.js';
import type { WaitOptions } from './wait.js';

export type { AnyCase } from './any-case.js';
export type { CallOptions } from './call.js';
export type { Endless, List, Pages } from './list.js';
export type { Secret } from './secret.js';
export type { WaitOptions } from './wait.js';

/** A single value or an array of values. */
export type Many<T> = T | readonly T[];

type Options = object | null | undefined;

/** Base class for a group of API methods. */
export abstract class Calls {
  readonly #connection: Connection;
  readonly #keys: object;

  static {
    explainGuessedMethods(Calls.prototype, (calls) => (#connection in calls && calls.#connection?.api === 'palette' ? calls.constructor.name : undefined));
  }

  /** @internal `keys` identifies the object that a handle's methods act on. */
  constructor(connection: Connection, keys: object = {}) {
    this.#connection = Object.keys(keys).length > 0 ? connection.forHandle() : connection;
    this.#keys = keys;
    Object.assign(this, keys);
  }

  /** @internal */
  get _connection(): Connection {
    return this.#connection;
  }

  /** @internal */
  async _value<T>(name: string, given: object, options: Options, settings?: CallOptions | null): Promise<T> {
    return (await this.#send(name, given, options, settings)) as T;
  }

  /** @internal */
  async _bytes(name: string, given: object, options: Options, settings?: CallOptions | null): Promise<Uint8Array> {
    return new Uint8Array(Buffer.from(await this._value<string>(name, given, options, settings), 'base64'));
  }

  /** @internal */
  async _secret<T>(name: string, given: object, options: Options, settings?: CallOptions | null): Promise<Secret<T>> {
    return new Secret(await this._value<T>(name, given, options, settings));
  }

  /** @internal */
  async _list<T>(name: string, given: object, options: Options, settings?: CallOptions | null): Promise<List<T>> {
    const elements = newList<T>();
    addErrors(elements, (await this.#send(name, given, options, settings, { elements })) as Page);
    return elements;
  }

  /** @internal */
  _pages<T>(name: string, given: object, options: () => Options, settings?: CallOptions | null): Pages<T> {
    return new Pages<T>(this.#pageReader(name, given, options, settings));
  }

  /** @internal Streams the events of the cluster that this handle identifies. */
  _events<T>(name: string, given: object, options: () => Options, settings?: CallOptions | null): Pages<T> {
    return new EventStream<T>(this.#pageReader(name, given, options, settings), async () => {
      const state = await this._value<string | null>('ClusterHandle.state', {}, {}, settings);
      return state === 'Deleting' || state === 'Deleted';
    });
  }

  #pageReader<T>(name: string, given: object, options: () => Options, settings?: CallOptions | null): Ask<T> {
    return async (elements, page, stop) => {
      return addErrors(elements, (await this.#send(name, given, options(), settings, { elements, page, stop })) as Page);
    };
  }

  /** @internal */
  _endless<T>(name: string, given: object, options: () => Options, settings?: CallOptions | null): Endless<T> {
    return new Endless<T>(this._pages<T>(name, given, options, settings));
  }

  /** @internal */
  async _wait<T>(name: string, given: object, options: Options, wait?: WaitOptions | null): Promise<T> {
    return (await this.#send(name, given, options, wait, { waits: true, onProgress: wait?.onProgress })) as T;
  }

  async #send(name: string, given: object, options: Options, settings?: CallOptions | null, hearing?: Hearing): Promise<unknown> {
    [options, settings] = apart(options, settings);
    [given, settings] = apart(given, settings);
    const [missing] = Object.entries(given).find(([, value]) => value === undefined) ?? [];
    // An omitted list or flag would be sent as empty or false.
    if (missing !== undefined) {
      throw invalidInput(`\`${missing}\` is missing`, (this.#connection.api === 'palette' && advice('missing', name, missing)) || undefined);
    }
    const { native, api: logger, log } = this.#connection;
    const all = { ...optionsOf(options), ...given, ...this.#keys };
    const onAnswer = (answer: unknown): void => remember(logger, name, answer);
    return call((_, ...parts) => native.call(name, stringify(all, true), ...parts), {}, settings, { log, logger, onAnswer, ...hearing });
  }
}

/** Separates `signal` and `timeoutMs` from a method's own options, as in `powerOff({ signal })`. */
function apart<T extends Options>(options: T, settings?: CallOptions | null): [T, CallOptions | null | undefined] {
  if (typeof options !== 'object' || options === null || !('signal' in options || 'timeoutMs' in options)) return [options, settings];
  const { signal, timeoutMs, ...own } = options as CallOptions & T;
  return [own as unknown as T, { signal, timeoutMs, ...settings }];
}

/**
 * @internal Extracts the required arguments, including when they are passed in one object: `subnets.create({ cidr, vlan
  * })`. The first `optional` arguments may be absent from it.
 */
export function named(given: object, optional = 0): object {
  const [lone, ...others] = Object.values(given) as unknown[];
  const names = Object.keys(given).slice(optional);
  const isWhole = typeof lone === 'object' && lone !== null && others.every((value) => value === undefined) && names.every((name) => name in lone || Object.keys(lone).map(snakeName).includes(name));
  return Object.fromEntries(Object.entries(isWhole ? lone : given).filter(([name, value]) => value !== undefined || names.includes(snakeName(name))));
}

/**
 * @internal Rejects `undefined` in a filter. Otherwise, `{ owner: process.env.OWNER }` would match every owner if
 * `OWNER` is unset.
 */
export function definite<T extends Options>(filter: T): T {
  const [own, settings] = apart(filter);
  const conditions = plain(own) as T;
  check(conditions, '');
  return settings ? { ...conditions, ...settings } : conditions;
}

/** @internal For a call that rejects an empty filter. An explicit `ANY` becomes a condition that excludes nothing. */
export function deliberate<T extends Options>(filter: T): T {
  const conditions = definite(filter);
  const entries = Object.entries(conditions ?? {});
  const selected = entries.filter(([, value]) => value !== ANY);
  const hasExclusion = selected.some(([name]) => snakeName(name) === 'not_tags');
  return selected.length === entries.length || hasExclusion ? conditions : ({ ...Object.fromEntries(selected), not_tags: [] } as T);
}

function check(conditions: unknown, within: string): void {
  if (typeof conditions !== 'object') return;
  for (const [name, value] of Object.entries(conditions ?? {})) {
    const place = within + name;
    if (value === undefined) throw invalidInput(`\`${place}\` is undefined`, 'omit it, or pass `ANY` to match any value');
    // Disks and interfaces have nested constraints.
    if (snakeName(name).endsWith('_constraints')) {
      for (const [index, one] of [value].flat().entries()) check(one, `${place}[${index}].`);
    }
  }
}

/**
 * @internal Rejects `undefined` in the filters that are nested in `options`, such as `options.machines`. `names` lists
 * the options that are filters. Other options may be `undefined`.
 */
export function definiteWithin<T extends Options>(options: T, ...names: string[]): T {
  const [own, settings] = apart(options);
  const given = plain(own) as T;
  for (const [name, value] of Object.entries(given ?? {})) if (names.includes(snakeName(name))) check(value, '');
  return settings ? { ...given, ...settings } : given;
}

/**
 * @internal Extracts a handle's key from an argument, which is either the key itself or the object that has the key.
 */
export function key(client: Calls, definition: string, name: string, given: unknown): unknown {
  if (given === undefined || given === null || given === '') throw invalidInput(`\`${name}\` is ${given === '' ? 'empty' : String(given)}`);
  if (typeof given !== 'object') return plain(given);
  return open(keyOf(client._connection.api, definition, name, stringify(given, true)));
}
