/** Explains a method that users commonly guess, beside "… is not a function". */

import { advice } from './native.js';

const reported = new Set<string>();

/**
 * @internal Makes the instances of a base class warn once when a guessed method is read. The property stays `undefined`,
 * because programs may test for it. `ownerOf` returns the name that the table of guesses has for an instance, if any.
 */
export function explainGuessedMethods<T extends object>(prototype: T, ownerOf: (instance: T) => string | undefined): void {
  const lastResort = new Proxy({}, {
    get(target, name, receiver: T): unknown {
      if (typeof name !== 'string' || name in target || name.startsWith('_')) return Reflect.get(target, name, receiver);
      const owner = ownerOf(receiver);
      const hint = owner === undefined ? null : advice('method', owner, name);
      if (hint !== null) warnOnce(`${owner} has no \`${name}\`; ${hint}`);
      return undefined;
    },
  });
  Object.setPrototypeOf(prototype, lastResort);
}

function warnOnce(message: string): void {
  if (reported.has(message)) return;
  reported.add(message);
  process.emitWarning(message, 'PaletteMaasWarning');
}
