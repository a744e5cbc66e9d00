import { inspect } from 'node:util';

/** A secret value from a server, such as a kubeconfig. It prints as `***`; call {@link Secret.expose} to read it. */
export class Secret<T = string> {
  readonly #value: T;

  /** Wraps a value so that it is masked when printed. */
  constructor(value: T) {
    this.#value = value;
  }

  /** Returns the secret in plain text. Do not log or store the result. */
  expose(): T {
    return this.#value;
  }

  toString(): string {
    return '***';
  }

  toJSON(): string {
    return '***';
  }

  /** @internal */
  [inspect.custom](): string {
    return 'Secret { ***; read it with `expose()` }';
  }
}

/** @internal Whether the value is a `Secret`, including a `Secret` from another installed version of this package. */
export function isSecret(value: object): value is Secret<unknown> {
  return value instanceof Secret || (typeof (value as Secret).expose === 'function' && String(value) === '***');
}
