/** Lets callers write every option in camel case, including those that have their API's name in snake case. */
import { invalidInput } from './error.js';
import { optionsOf } from './plain-data.js';

type CamelName<Name> = Name extends `${infer First}_${infer Rest}` ? `${First}${Capitalize<CamelName<Rest>>}` : Name;

/** Only generated options have `extra`. Any other object is data, such as labels, and keeps its keys. */
type NestedOptions<T> = T extends readonly (infer Element)[]
  ? [NestedOptions<Element>] extends [never] ? never : readonly (Element | NestedOptions<Element>)[]
  : string extends keyof T ? never : 'extra' extends keyof T ? CamelCase<T> : never;

type CamelCase<T> = { [Name in keyof T as CamelName<Name>]: T[Name] | NestedOptions<T[Name]> }
  & { [Name in keyof T as Name & `${string}_${string}`]?: T[Name] };

/** The options `T`, in camel case or in snake case: `minCpu` is the same as `min_cpu`. */
export type AnyCase<T> = T | CamelCase<T>;

/** @internal */
export function snakeName(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** @internal Renames the options in `names`, or else all options, to the snake case that the native module reads. */
export function withSnakeCase(options: object | null | undefined, names?: readonly string[]): Record<string, unknown> {
  const given = optionsOf(options) as Record<string, unknown>;
  const renamed = new Map(Object.entries(given));

  for (const name of names ?? Object.keys(given)) {
    const snake = snakeName(name);
    if (snake === name || !renamed.delete(name) || given[name] === undefined) continue;
    if (given[snake] !== undefined) throw invalidInput(`\`${name}\` and \`${snake}\` cannot both be set`, `pass only \`${name}\``);
    renamed.set(snake, given[name]);
  }
  return Object.fromEntries(renamed);
}
