/** Bounds how far shared references expand when an argument is converted. `expansion.rs` does the same for Python. */

import { invalidInput } from './error.js';

/** The number of values to which every argument may expand. */
const FREE_VALUES = 1_000_000;
/** The further values that it may have for each value that is in memory. */
const MAX_GROWTH = 20;
/** A string counts as one more value for each of these characters. */
const CHARACTERS_PER_VALUE = 64;

/** @internal Counts the values of one argument while it is traversed. */
export class Expansion {
  readonly #seen = new WeakSet<object>();
  readonly #longStrings = new Set<string>();
  #expanded = 0;
  #stored = 0;
  /** The number of enclosing objects that have been traversed before. */
  #repeatedDepth = 0;

  /** Counts one value. Throws if the argument has expanded too far. */
  count(value: unknown): void {
    const isNew = this.#repeatedDepth === 0;
    this.#expanded += 1;
    if (isNew) this.#stored += 1;
    if (typeof value === 'string' && value.length >= CHARACTERS_PER_VALUE) {
      const size = Math.floor(value.length / CHARACTERS_PER_VALUE);
      this.#expanded += size;
      if (isNew && this.#longStrings.size < this.#longStrings.add(value).size) this.#stored += size;
    }

    if (this.#expanded > FREE_VALUES + MAX_GROWTH * this.#stored) {
      throw invalidInput(
        `the argument's shared references, such as YAML aliases, expand to more than a million values and ${MAX_GROWTH} times its size`,
        'remove the nested aliases',
      );
    }
  }

  /** Calls `traverse` for the contents of an object or array. */
  enter<Result>(value: object, traverse: () => Result): Result {
    const repeats = this.#seen.has(value) ? 1 : 0;
    this.#seen.add(value);
    this.#repeatedDepth += repeats;
    const result = traverse();
    this.#repeatedDepth -= repeats;
    return result;
  }
}
