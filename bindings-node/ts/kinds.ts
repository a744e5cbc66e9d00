/** Tracks the API type of each response object, because plain objects carry no type information. */

import { inspect } from 'node:util';

import { type ErrorInfo, toError } from './error.js';
import { kinds as described, readProperty } from './native.js';

/** A record name, or a map from the object's `type` to a record name. The empty key is the fallback. */
type RecordName = string | Record<string, string>;

interface Described {
  answers: Record<string, RecordName>;
  records: Record<string, { kinds: string[]; fields: Record<string, RecordName>; also: [name: string, place: string][]; properties?: Record<string, string | null> }>;
}

interface Kind {
  kinds: string[];
  fields: [name: string, record: RecordName][];
  /** Aliases and computed properties. */
  also: [string, PropertyDescriptor][];
}

interface Kinds {
  answers: Record<string, RecordName>;
  records: Map<string, Kind>;
}

/** The field that carries an object's API types when the object is passed as an argument. */
const KIND = '$palette_maas_kind';

const apis = new Map<string, Kinds>();

/** Returns its argument as the instance, so that a subclass can add private fields to any object. */
class Existing {
  constructor(object: object) {
    return object;
  }
}

/** Stores the API types in a private field. It is as invisible as a `WeakMap` entry, but much cheaper to collect. */
class Tagged extends Existing {
  readonly #kinds: string[];

  constructor(object: object, kinds: string[]) {
    super(object);
    this.#kinds = kinds;
  }

  static kindsOf(object: object): string[] | undefined {
    return #kinds in object ? object.#kinds : undefined;
  }
}

function kindsOf(api: string): Kinds {
  let kinds = apis.get(api);
  if (kinds === undefined) {
    const { answers, records } = JSON.parse(described(api)) as Described;
    const entries = Object.entries(records).map(([name, { kinds, fields, also, properties = {} }]): [string, Kind] => [
      name,
      { kinds, fields: Object.entries(fields), also: [...also.map(alias), ...Object.entries(properties).map((it) => computed(api, name, it))] },
    ]);
    kinds = { answers, records: new Map(entries) };
    apis.set(api, kinds);
  }
  return kinds;
}

/** Defines a non-enumerable alias for a field. */
function alias([name, place]: [string, string]): [string, PropertyDescriptor] {
  const way = place.split('/');
  return getter(name, (object) => way.reduce((within, field) => (within as Record<string, unknown> | undefined)?.[field], object));
}

/** Defines a non-enumerable property that the native module computes. `element` is the record of a list's items. */
function computed(api: string, model: string, [name, element]: [string, string | null]): [string, PropertyDescriptor] {
  return getter(name, (object) => {
    const { value, error } = JSON.parse(readProperty(model, name, JSON.stringify(object))) as { value?: unknown; error?: ErrorInfo };
    if (error) throw toError(error);
    if (element !== null) see(value, element, kindsOf(api).records);
    return value;
  });
}

/** @internal Defines a non-enumerable property that is computed on access. */
export function getter<T>(name: string, read: (object: T) => unknown): [string, PropertyDescriptor] {
  return [name, {
    configurable: true,
    enumerable: false,
    get(this: T) {
      return read(this);
    },
    // The caller may have added a field with this name.
    set(this: object, value: unknown) {
      Object.defineProperty(this, name, { value, configurable: true, enumerable: true, writable: true });
    },
  }];
}

/** @internal Records the API types of the objects in a call's response. */
export function remember(api: string, call: string, answer: unknown): void {
  const { answers, records } = kindsOf(api);
  const record = answers[call];
  if (record !== undefined) see(answer, record, records);
}

function see(value: unknown, record: RecordName, records: Kinds['records']): void {
  if (typeof value !== 'object' || value === null) return;
  if (Array.isArray(value)) {
    for (const element of value) see(element, record, records);
    return;
  }
  const fields = value as Record<string, unknown>;
  const kind = records.get(typeof record === 'string' ? record : (record[String(fields['kind'])] ?? record[''] ?? ''));
  if (kind === undefined) return;
  new Tagged(value, kind.kinds);
  // Keep a field that a newer server sends under this name.
  for (const [name, property] of kind.also) if (!(name in value)) Object.defineProperty(value, name, property);
  if ('has_unpublished_changes' in value) Object.defineProperty(value, inspect.custom, { value: inspectProfile, configurable: true });
  for (const [name, inner] of kind.fields) see(fields[name], inner, records);
}

/** Prints a profile with its computed warning, which is otherwise not enumerable. */
function inspectProfile(this: { has_unpublished_changes: boolean }): object {
  return this.has_unpublished_changes ? Object.assign({ has_unpublished_changes: true }, this) : { ...this };
}

/** @internal Tags an object with its API types, if known, so that the native module can reject the wrong type. */
export function marked(fields: object, original: object): object {
  const kinds = Tagged.kindsOf(original);
  return kinds === undefined ? fields : { ...fields, [KIND]: kinds };
}

/** Returns the name of the model, if the object comes from a response. */
export function modelOf(object: object): string | undefined {
  return Tagged.kindsOf(object)?.[0];
}
