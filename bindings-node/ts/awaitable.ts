/** A base class for objects that you can `await`. */

/** Declares the class as a `Promise`, so that the compiler and linters detect a missing `await`. */
export interface Awaitable<T> extends Promise<T> {}

/** An object that you can `await` like a promise. */
export abstract class Awaitable<T> {
  /** @internal */
  abstract _begin(): Promise<T>;

  get [Symbol.toStringTag](): string {
    return this.constructor.name;
  }

  /** Handles the call's result, as `Promise.then` does. This method makes the object awaitable. */
  then<A = T, B = never>(fulfilled?: ((value: T) => A | PromiseLike<A>) | null, rejected?: ((reason: unknown) => B | PromiseLike<B>) | null): Promise<A | B> {
    return this._begin().then(fulfilled, rejected);
  }

  /** Handles a failure of the call, as `Promise.catch` does. */
  catch<B = never>(rejected?: ((reason: unknown) => B | PromiseLike<B>) | null): Promise<T | B> {
    return this._begin().catch(rejected);
  }

  /** Runs a callback when the call succeeds or fails, as `Promise.finally` does. */
  finally(settled?: (() => void) | null): Promise<T> {
    return this._begin().finally(settled);
  }
}
