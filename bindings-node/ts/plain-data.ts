/**
 * Converts arguments to plain data.
 *
 * `JSON.stringify` alone silently drops values that it cannot represent. A dropped filter could then match all machines
 * instead of one.
 */

import { types } from 'node:util';

import { invalidInput } from './error.js';
import { type Expansion, withBoundedExpansion } from './expansion.js';
import { isSecret } from './secret.js';

/**
 * Pass this as a filter or constraint to match any value, as if you had omitted it.
 *
 * ```ts
 * await client.machines.list({ owner: process.env.OWNER ?? ANY });
 * ```
 */
// JSON omits symbols, and `never` fits every type.
export const ANY = Symbol.for('palette-maas.ANY') as never;

type Fields = Record<string, unknown>;

/** The names and indices that lead to a value. */
type Path = (string | number)[];

/**
 * @internal Converts a value to plain objects, arrays, strings, numbers, booleans and `null`.
 *
 * Fields that are `undefined` or {@link ANY} are kept. Values that need no conversion are not copied. `note` can add
 * fields to each converted object.
 *
 * @throws {@link InvalidInputError} with the path of any value that cannot be converted.
 */
export function plain(given: unknown, note = (fields: object, _original: object): object => fields): unknown {
  return withBoundedExpansion((expansion) => convert(given, note, expansion));
}

function convert(given: unknown, note: (fields: object, original: object) => object, expansion: Expansion): unknown {
  const path: Path = [];
  const around: object[] = [];

  function read(value: unknown): unknown {
    expansion.count(value);
    switch (typeof value) {
      case 'number':
        return Number.isFinite(value) ? value : refuse(path, String(value));
      case 'object':
        return value === null ? null : readObject(value);
      case 'bigint':
        // Some applications define how a BigInt is serialized.
        return 'toJSON' in BigInt.prototype ? value : refuse(path, 'a BigInt', 'convert it with `Number(…)` or `String(…)`');
      case 'symbol':
        return value === ANY ? value : refuse(path, 'a symbol');
      case 'function':
        return refuse(path, 'a function');
      default:
        return value;
    }
  }

  function readObject(value: object): unknown {
    if (around.includes(value)) refuse(path, 'a circular reference');
    around.push(value);
    const isRepeated = expansion.enter(value);
    const found = Array.isArray(value) ? readList(value) : readFields(value);
    if (isRepeated) expansion.leaveRepeated();
    around.pop();
    return found;
  }

  function readList(list: unknown[]): unknown[] {
    let changed: unknown[] | undefined;
    for (let index = 0; index < list.length; index++) {
      const element = list[index];
      path.push(index);
      const found = read(element);
      if (found === undefined || found === ANY) refuse(path, found === undefined ? 'undefined' : '`ANY`');
      path.pop();
      if (found !== element) (changed ??= [...list])[index] = found;
    }
    return changed ?? list;
  }

  function readFields(value: object): unknown {
    const meaning = meaningOf(value, path);
    if (meaning !== value) return read(meaning);
    const fields = value as Fields;
    let changed: Fields | undefined;
    // V8 reads fields much faster in `for…in` than by the names from `Object.keys`.
    for (const name in fields) {
      if (!Object.prototype.hasOwnProperty.call(fields, name)) continue;
      const field = fields[name];
      path.push(name);
      const found = read(field);
      path.pop();
      if (found !== field) (changed ??= { ...fields })[name] = found;
    }
    return note(changed ?? fields, value);
  }

  return read(given);
}

/** @internal Returns the caller's options as a plain object, without converting the field values. */
export function optionsOf<Options extends object>(given: Options | null | undefined, expected = 'an object with options'): Options {
  const options = isObject(given) ? meaningOf(given, []) : (given ?? {});
  if (!isObject(options)) {
    const kind = typeof options === 'object' ? 'an array' : `a ${typeof options}`;
    throw invalidInput(`expected ${expected}, not ${kind}`);
  }
  return options as Options;
}

/** Whether the value is an object that can hold named options. */
function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !ArrayBuffer.isView(value);
}

/** Returns a plain object unchanged. For other objects, returns the JSON value or a copy of all readable fields. */
function meaningOf(value: object, path: Path): unknown {
  const prototype = Object.getPrototypeOf(value) as object | null;
  const isPlain = prototype === null || isLast(prototype);
  if (!isPlain) {
    if (types.isUint8Array(value)) return { base64: Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('base64') };
    if (isSecret(value)) return value.expose();
    if (types.isBoxedPrimitive(value)) return value.valueOf();
  }
  const { toJSON } = value as { toJSON?: unknown };
  if (typeof toJSON === 'function') {
    const said: unknown = toJSON.call(value, String(path.at(-1) ?? ''));
    // An invalid Date serializes as `null`.
    if (said !== value) return said ?? refuse(path, `${kindOf(value)} without a value`);
  }
  if (isPlain && hasFields(value)) return value;
  if (typeof (value as { then?: unknown }).then === 'function') refuse(path, 'a promise', 'add the missing `await`');
  if (Symbol.iterator in value) refuse(path, kindOf(value), 'convert it with `Object.fromEntries(…)` or `Array.from(…)`');
  const { fields, hides } = readable(value);
  if (Object.keys(fields).length > 0) return fields;
  if (hides) refuse(path, `${kindOf(value)} whose fields cannot be read`, 'pass a plain object');
  return isPlain ? value : fields;
}

function hasFields(value: object): boolean {
  for (const name in value) if (Object.prototype.hasOwnProperty.call(value, name)) return true;
  return false;
}

/** Whether this is the root prototype. Test runners have separate roots for the runner and for the tests. */
function isLast(prototype: object): boolean {
  return prototype === Object.prototype || (Object.getPrototypeOf(prototype) === null && Object.hasOwn(prototype, 'isPrototypeOf'));
}

/** Returns an object's own and inherited fields, including getters, and whether it may have hidden state. */
function readable(value: object): { fields: Fields; hides: boolean } {
  const fields: Fields = { ...value };
  // Accessors of built-in classes, such as a File's `size`, are not fields.
  const isForeign = Object.prototype.toString.call(value) !== '[object Object]' && Object.keys(fields).length === 0;
  let hides = isForeign || types.isProxy(value);
  for (let from: object | null = value; from !== null && !isForeign && !isLast(from); from = Object.getPrototypeOf(from) as object | null) {
    for (const [name, { get, enumerable, value: inherited }] of Object.entries(Object.getOwnPropertyDescriptors(from))) {
      // By convention, private names start with `_`.
      const isField = get ? !name.startsWith('_') : enumerable && typeof inherited !== 'function';
      if (isField && !(name in fields)) fields[name] = (value as Fields)[name];
      hides ||= !isField && name !== 'constructor';
    }
  }
  return { fields, hides };
}

/** Returns the object's class name with "a" or "an", for error messages. */
function kindOf(value: object): string {
  const tag = types.isProxy(value) ? 'Proxy' : Object.prototype.toString.call(value).slice('[object '.length, -1);
  const name = (tag === 'Object' && (value as { constructor?: { name?: string } }).constructor?.name) || tag;
  return `${/^[AEIO]/.test(name) ? 'an' : 'a'} ${name}`;
}

function refuse(path: Path, what: string, hint?: string): never {
  const place = path.map((part) => (typeof part === 'number' ? `[${part}]` : `.${part}`)).join('');
  const name = place === '' ? 'the argument' : `\`${place.replace(/^\./, '')}\``;
  throw invalidInput(`${name} is ${what}, which cannot be converted to JSON`, hint);
}

/** Returns the options, after checking that each of them is in `known`. */
export function knownOptions<Options extends object>(options: Options | undefined, known: readonly string[]): Options {
  const fields = optionsOf(options, `an object with \`${known.join('`, `')}\``);
  const unknown = Object.keys(fields).find((name) => !known.includes(name));
  if (unknown !== undefined) throw invalidInput(`unknown option \`${unknown}\``, `valid options are ${known.join(', ')}`);
  return fields;
}
