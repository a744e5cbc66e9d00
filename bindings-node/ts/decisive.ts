/** Validation of the options that select a server. */

import { invalidInput } from './error.js';

/**
 * @internal Rejects the named options if they are passed without a value.
 *
 * That usually indicates an unset variable, and the fallback could select a different region.
 */
export function decided(options: object, ...names: string[]): void {
  for (const name of names) {
    const value = (options as Record<string, unknown>)[name];
    if (name in options && (value === undefined || value === null)) {
      throw invalidInput(`\`${name}\` is ${value}`, 'pass a value, or omit the option');
    }
  }
}
