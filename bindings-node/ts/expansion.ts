/** Bounds how far shared references expand when an argument is converted. `expansion.rs` does the same for Python. */

import { invalidInput } from './error.js';

/** The number of values to which every argument may expand. */
const FREE_VALUES = 1_000_000;
/** The further values that it may have for each value that is in memory. */
const MAX_GROWTH = 20;
/** A string counts as one more value for each of these characters. */
const CHARACTERS_PER_VALUE = 64;

/** @internal Is told of each value of an argument while it is traversed. */
export interface Expansion {
  /** Counts one value. Throws if the argument has expanded too far. */
  count(value: unknown): void;
  /** Starts on the contents of an object or array. Returns whether they have been traversed before. */
  enter(value: object): boolean;
  /** Ends the contents for which {@link enter} has returned `true`. */
  leaveRepeated(): void;
}

/** @internal Calls `traverse`. Remembering objects triples its time, so only a large argument is traversed again for that. */
export function withBoundedExpansion<Result>(traverse: (expansion: Expansion) => Result): Result {
  try {
    return traverse(new FreeExpansion());
  } catch (error) {
    if (error instanceof FreeValuesUsed) return traverse(new TrackedExpansion());
    throw error;
  }
}

/** Returns the further values that a long string counts as. */
function textSize(value: unknown): number {
  return typeof value === 'string' ? Math.floor(value.length / CHARACTERS_PER_VALUE) : 0;
}

class FreeValuesUsed extends Error {}

class FreeExpansion implements Expansion {
  #expanded = 0;

  count(value: unknown): void {
    this.#expanded += 1 + textSize(value);
    if (this.#expanded > FREE_VALUES) throw new FreeValuesUsed();
  }

  enter(): boolean {
    return false;
  }

  leaveRepeated(): void {
    // No contents count as repeated.
  }
}

class TrackedExpansion implements Expansion {
  readonly #seen = new Set<object>();
  readonly #longStrings = new Set<unknown>();
  #expanded = 0;
  #stored = 0;
  /** The number of enclosing objects that have been traversed before. */
  #repeatedDepth = 0;

  count(value: unknown): void {
    const isNew = this.#repeatedDepth === 0;
    const size = textSize(value);
    this.#expanded += 1 + size;
    if (isNew) this.#stored += 1;
    if (isNew && size > 0 && this.#longStrings.size < this.#longStrings.add(value).size) this.#stored += size;

    if (this.#expanded > FREE_VALUES + MAX_GROWTH * this.#stored) {
      throw invalidInput(
        `the argument's shared references, such as YAML aliases, expand to more than a million values and ${MAX_GROWTH} times its size`,
        'remove the nested aliases',
      );
    }
  }

  enter(value: object): boolean {
    const isRepeated = this.#seen.size === this.#seen.add(value).size;
    if (isRepeated) this.#repeatedDepth += 1;
    return isRepeated;
  }

  leaveRepeated(): void {
    this.#repeatedDepth -= 1;
  }
}
