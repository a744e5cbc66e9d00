/** @internal The native module; private. Its classes are documented in `src/`. */

import { createRequire } from 'node:module';
import { join } from 'node:path';

import { KEEP_OUT } from './external.js';

/** @internal */
export interface Wanted {
  records?: boolean;
  heads?: boolean;
  looks?: boolean;
  page?: string;
}

/** @internal */
export interface CallHandle {
  cancel(): void;
  left(): string | null;
  takeTold(): string[];
  takeElements(): string | null;
}

/** @internal */
export interface NativeClient {
  open(api: string, options: string, environment: string, testbed?: NativeTestbed, authorities?: string): string;
  close(): void;
  scoped(project?: string): NativeClient;
  forHandle(): NativeClient;
  forCleanup(): NativeClient;
  call(name: string, arguments_: string, options: string, handle: CallHandle, listener: () => void): Promise<string>;
}

/** @internal */
export interface NativeTestbed {
  call(operation: string, arguments_: string, options: string, handle: CallHandle, listener: () => void): Promise<string>;
  now(): number;
  pause(): void;
  resume(): void;
}

/** @internal */
export interface NativeDriver {
  open(maas: NativeClient | undefined, palette: NativeClient | undefined, options: string): string;
  openClusterApi(maas: NativeClient, management: string, options: string, environment: string): string;
  ask(name: string, environment: string, arguments_: string, options: string, handle: CallHandle, listener: () => void): Promise<string>;
}

/** @internal */
export interface NativeOperation {
  begin(driver: NativeDriver, name: string, arguments_: string, environment: string): string;
  answer(question: number, failure: string | undefined, ready: boolean): void;
  run(options: string, handle: CallHandle, listener: () => void): Promise<string>;
  left(): string;
}

interface Native {
  CallHandle: new (wanted: Wanted) => CallHandle;
  NativeClient: new () => NativeClient;
  NativeTestbed: new () => NativeTestbed;
  NativeDriver: new () => NativeDriver;
  NativeOperation: new () => NativeOperation;
  inWords(kind: string, value: string): string;
  keyOf(api: string, definition: string, name: string, given: string): string;
  projectUid(project: string): string;
  advice(kind: 'method' | 'option' | 'missing', owner: string, name: string): string | null;
  kinds(api: string): string;
  readProperty(model: string, name: string, object: string): string;
  documentText(bytes: Uint8Array, file: string): string;
  readDocument(kind: string, text: string, file: string): string;
  writeDocument(kind: string, fields: string): string;
  lifecycle(name: string, arguments_: string[]): string;
  lifecycleAsync(name: string, arguments_: string, options: string, handle: CallHandle, listener: () => void): Promise<string>;
  clusterApi(name: string, arguments_: string): string;
  runCommand(program: string[], arguments_: string[]): number;
}

function load(): Native {
  const platform = `${process.platform}-${process.arch}`;
  // Load from the platform's npm package, or from the build folder in a source checkout.
  // Paths that begin with `__dirname` are understood by tools that copy the files of a program, as Next.js does for `output: 'standalone'`.
  const places = [
    `@palette-maas/${platform}`,
    join(__dirname, '..', 'native', platform, 'palette-maas.node'),
    join(__dirname, '..', '..', '@palette-maas', platform, 'palette-maas.node'),
  ];
  let failed: NodeJS.ErrnoException | undefined;
  for (const name of places) {
    try {
      // Bundlers would try to include the target of a literal `require`, and fail with their own error.
      return createRequire(__filename)(name) as Native;
    } catch (error) {
      const why = error as NodeJS.ErrnoException;
      if (why.code !== 'MODULE_NOT_FOUND') failed ??= why;
    }
  }
  const reason = failed
    ? `cannot load the native module for ${platform}: ${failed.message}`
    : `the native module for ${platform} is missing. Install the package @palette-maas/${platform}: run npm install on this platform, without ` +
      `\`--omit=optional\`. If there is no such package, this platform is not supported. If you use a bundler, ${KEEP_OUT}`;
  throw new Error(`palette-maas: ${reason}`, { cause: failed });
}

/** @internal */
export const { CallHandle, NativeClient, NativeDriver, NativeOperation, NativeTestbed, advice, inWords, keyOf, kinds, lifecycle, projectUid,
  lifecycleAsync, clusterApi, documentText, readDocument, readProperty, writeDocument, runCommand } = load();

/**
 * @internal Returns `process.env` for the native module. In worker threads and some test runners, it differs from the
 * OS environment.
 */
export function environment(): string {
  return JSON.stringify(process.env);
}
