/** A promise that tells its creator when code begins to wait for it. */

/** @internal `await` calls `then`, because the promise is of a subclass. `catch` and `finally` do not count as waiting. */
export class WatchedPromise<T> extends Promise<T> {
  #onWait: () => void = () => undefined;

  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  static watch<T>(promise: Promise<T>, onWait: () => void): Promise<T> {
    const watched = new WatchedPromise<T>((resolve) => resolve(promise));
    watched.#onWait = onWait;
    return watched;
  }

  override then<A = T, B = never>(fulfilled?: ((value: T) => A | PromiseLike<A>) | null, rejected?: ((reason: unknown) => B | PromiseLike<B>) | null): Promise<A | B> {
    this.#onWait();
    return super.then(fulfilled, rejected);
  }

  override catch<B = never>(rejected?: ((reason: unknown) => B | PromiseLike<B>) | null): Promise<T | B> {
    return WatchedPromise.watch(super.then(undefined, rejected), this.#onWait);
  }

  override finally(settled?: (() => void) | null): Promise<T> {
    return WatchedPromise.watch(super.then().finally(settled), this.#onWait);
  }
}
