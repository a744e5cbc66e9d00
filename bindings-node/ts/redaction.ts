/** Keeps user data, and other values that may be secret, out of a printed document. */

import { inspect, type InspectOptions } from 'node:util';

import { open } from './call.js';
import { lifecycle } from './native.js';

let sensitiveFields: string[] | undefined;

/** `copies` has the result for each object so far, so that a shared reference stays shared. */
function redact(value: unknown, key = '', copies = new Map<object, unknown>()): unknown {
  sensitiveFields ??= open(lifecycle('sensitive_fields', ['{}'])) as string[];
  if (value && !Array.isArray(value) && sensitiveFields.includes(key)) return '***';
  if (typeof value !== 'object' || value === null) return value;
  if (!copies.has(value)) {
    const copy = Array.isArray(value)
      ? value.map((element) => redact(element, '', copies))
      : Object.fromEntries(Object.entries(value).map(([name, field]) => [name, redact(field, name, copies)]));
    copies.set(value, copy);
  }
  return copies.get(value);
}

/** @internal Makes `console.log` hide the sensitive fields of every object with this prototype. */
export function redactWhenPrinted(prototype: object): void {
  function print(this: object, depth: number | null, options: InspectOptions): string {
    return `${this.constructor.name} ${inspect(redact(this), { ...options, depth })}`;
  }
  Object.defineProperty(prototype, inspect.custom, { value: print, configurable: true });
}
