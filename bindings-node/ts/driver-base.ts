/** The base class of the drivers, through which their generated methods reach the native module. */

import { snakeName } from './any-case.js';
import { decided } from './decisive.js';
import { runQuery } from './driver-calls.js';
import { invalidInput } from './error.js';
import { explainGuessedMethods } from './guessed-methods.js';
import { NativeDriver } from './native.js';
import { type OperationOptions, pathIfUrl, rejectUnknown } from './operation-options.js';
import { type Hooks, Operation } from './operation.js';
import { ANY, optionsOf } from './plain-data.js';

/** @internal The options and the result of a method for one kind of target. */
export interface Signature {
  /** Absent in the last signature, which takes every other target. */
  kind?: string;
  result: string;
  options: Record<string, 'value' | 'hook' | 'limit' | 'decision'>;
  /** The option that may also be passed as a string before the other options. */
  leading?: string;
}

/** @internal A call of a generated method. */
export interface Call {
  name: string;
  signatures: Signature[];
  kind: string | undefined;
  target: () => unknown;
  positional: object;
  /** The arguments after the positional ones. A later object overrides an earlier one. */
  options: unknown[];
}

interface Prepared {
  given: { target: unknown; arguments: Record<string, unknown>; hooks: string[] };
  hooks: Hooks;
  limits: OperationOptions;
}

/** What all drivers have. */
export abstract class DriverBase {
  readonly #native = new NativeDriver();
  readonly #hooks: Hooks = {};

  static {
    explainGuessedMethods(DriverBase.prototype, () => 'Driver');
  }

  /** @internal Lets a constructor configure the native driver, and add the hooks that every call has. */
  _open(open: (native: NativeDriver) => void, hooks: Record<string, unknown> = {}): void {
    for (const [name, hook] of Object.entries(hooks)) addHook(this.#hooks, name, hook);
    open(this.#native);
  }

  /** @internal */
  _begin<T>(call: Call): Operation<T> {
    return new Operation(this.#native, call.name, select(call).result, () => {
      const { given, hooks, limits: { signal, timeoutMs } } = prepare(call, this.#hooks);
      return { given: { ...given, arguments: { ...given.arguments, timeoutMs } }, hooks, signal };
    });
  }

  /** @internal */
  async _ask<T>(call: Call): Promise<T> {
    const { given, limits } = prepare(call, this.#hooks);
    return runQuery(this.#native, call.name, select(call).result, given, limits);
  }
}

function select({ signatures, kind }: Call): Signature {
  return signatures.find((signature) => signature.kind === undefined || signature.kind === kind) as Signature;
}

function prepare(call: Call, ownHooks: Hooks): Prepared {
  const signature = select(call);
  const { signal, timeoutMs, ...options } = mergeOptions(signature, call.options);

  // An option for another kind of document may be `undefined`. An unknown one may not, because it can be meant as a limit.
  const isOmitted = (name: string): boolean =>
    (options[name] === undefined || options[name] === ANY) && call.signatures.some((it) => name in it.options);
  const known = ['signal', 'timeoutMs', ...Object.keys(signature.options)];
  rejectUnknown(Object.keys(options).filter((name) => !isOmitted(name)), known, call.name);

  const hooks = { ...ownHooks };
  const values: Record<string, unknown> = { ...call.positional };
  for (const [name, form] of Object.entries(signature.options).filter(([name]) => name in options)) {
    if (form === 'decision') decided(options, name);
    if (form === 'hook') addHook(hooks, name, options[name]);
    // An `undefined` limit is sent as `null` and rejected, so that it cannot lift the limit.
    else values[name] = form === 'limit' ? pathIfUrl(options[name] ?? null) : options[name];
  }
  const given = { target: call.target(), arguments: values, hooks: Object.keys(hooks) };
  return { given, hooks, limits: { signal, timeoutMs } as OperationOptions };
}

function mergeOptions({ leading }: Signature, [first, ...others]: unknown[]): Record<string, unknown> {
  const objects = [leading !== undefined && typeof first === 'string' ? { [leading]: first } : first, ...others];
  return Object.assign({}, ...objects.map((it) => optionsOf(it as object))) as Record<string, unknown>;
}

function addHook(hooks: Hooks, name: string, hook: unknown): void {
  if (hook === undefined) return;
  if (typeof hook !== 'function') throw invalidInput(`\`${name}\` must be a function`);
  hooks[snakeName(name)] = hook as Hooks[string];
}
