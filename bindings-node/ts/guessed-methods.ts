/** Explains a call of a method that users commonly guess, instead of "… is not a function". */

import { inspect } from 'node:util';

import { advice } from './native.js';

/**
 * @internal Gives the instances of a base class a failing stand-in for each guessed method. `in` and completion do not
 * see those. `ownerOf` returns the name that the table of guesses has for an instance, if any.
 */
export function explainGuessedMethods<T extends object>(prototype: T, ownerOf: (instance: T) => string | undefined): void {
  const lastResort = new Proxy({}, {
    get(target, name, receiver: T): unknown {
      if (typeof name !== 'string' || name in target || name.startsWith('_')) return Reflect.get(target, name, receiver);
      const owner = ownerOf(receiver);
      const hint = owner === undefined ? null : advice('method', owner, name);
      return hint === null ? undefined : standIn(`${owner} has no \`${name}\`; ${hint}`);
    },
  });
  Object.setPrototypeOf(prototype, lastResort);
}

/** Returns a function that throws, and whose own methods throw too, as in `client.profiles.list()`. */
function standIn(message: string): unknown {
  const fail = Object.assign((): never => {
    throw new TypeError(message);
  }, { [inspect.custom]: () => `[${message}]` });
  return new Proxy(fail, {
    get: (target, name): unknown => (typeof name === 'string' && name !== 'then' && !(name in target) ? fail : Reflect.get(target, name)),
  });
}
