/** Adds readable text output and computed properties to plain result objects. */

import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';

import { call, open } from './call.js';
import { getter } from './kinds.js';
import { type Eligibility, type Plan, worded } from './lifecycle-types.js';
import { inWords, lifecycle, lifecycleAsync } from './native.js';
import type { OperationOptions } from './operation-options.js';
import { withTimeLimit } from './time-limit.js';

/** The type of each object that a driver has returned. */
export const resultTypes = new WeakMap<object, string>();

const hasChanges = (kind: string): [string, PropertyDescriptor] =>
  getter('has_changes', (preview: object) => open(lifecycle(`${kind}.has_changes`, [JSON.stringify({ preview })])));

async function savePreview(this: object, file: string | URL, options?: OperationOptions): Promise<void> {
  const path = file instanceof URL ? fileURLToPath(file) : file;
  const request = [JSON.stringify({ preview: this, path })];
  await withTimeLimit(options, (signal) => call((...rest) => lifecycleAsync('save_plan', ...rest), request, { signal }));
}

const save: [string, PropertyDescriptor] = ['save', { value: savePreview, configurable: true }];

/** The computed properties of each type. */
const PROPERTIES: Record<string, [string, PropertyDescriptor][]> = {
  ClusterPreview: [hasChanges('ClusterPreview'), save],
  DeletionPreview: [save],
  Eligibility: [getter('message', (result: Eligibility) => result.reason)],
  Plan: [
    getter('duration', (plan: Plan) => plan.duration_p50_s * 1000),
    getter('duration_p90', (plan: Plan) => plan.duration_p90_s * 1000),
    getter('warnings', (plan: Plan) => plan.risks),
  ],
  PoolsPreview: [hasChanges('PoolsPreview'), save],
  ProfilePreview: [hasChanges('ProfilePreview'), save],
  ServicePreview: [save],
  SetPreview: [save],
};

/**
 * @internal Makes `console.log`, `String` and template literals format a value and its contents as Rust does.
 *
 * For example, a plan prints as a table. The value stays a plain object: no enumerable property is added, and
 * `console.dir` shows its fields.
 */
export function inWordsToo<T>(kind: string, value: T): T {
  const type = worded[kind];
  if (type === undefined || typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    for (const element of value) inWordsToo(kind, element);
    return value;
  }
  resultTypes.set(value, kind);
  for (const [field, kind] of Object.entries(type.fields)) inWordsToo(kind, (value as Record<string, unknown>)[field]);
  for (const [name, property] of PROPERTIES[kind] ?? []) Object.defineProperty(value, name, property);
  if (type.prints) {
    const say = (): string => open(inWords(kind, JSON.stringify(value))) as string;
    Object.defineProperty(value, 'toString', { value: say, configurable: true });
    Object.defineProperty(value, inspect.custom, { value: say, configurable: true });
    if (kind.endsWith('Preview')) {
      const toMarkdown = (): string => open(lifecycle('to_markdown', [JSON.stringify({ kind, preview: value })])) as string;
      Object.defineProperty(value, 'toMarkdown', { value: toMarkdown, configurable: true });
    }
  }
  return value;
}
