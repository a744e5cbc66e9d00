/** Keeps user data, and other values that may be secret, out of a printed document. */

import { inspect, type InspectOptions } from 'node:util';

import { open } from './call.js';
import { lifecycle } from './native.js';

let sensitiveFields: string[] | undefined;

function redact(value: unknown, key = ''): unknown {
  sensitiveFields ??= open(lifecycle('sensitive_fields', ['{}'])) as string[];
  if (Array.isArray(value)) return value.map((element) => redact(element));
  if (value && sensitiveFields.includes(key)) return '***';
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, redact(field, name)]));
}

/** @internal Makes `console.log` hide the sensitive fields of every object with this prototype. */
export function redactWhenPrinted(prototype: object): void {
  function print(this: object, depth: number | null, options: InspectOptions): string {
    return `${this.constructor.name} ${inspect(redact(this), { ...options, depth })}`;
  }
  Object.defineProperty(prototype, inspect.custom, { value: print, configurable: true });
}
