/** Documents that are planned and applied together. */

import { fileURLToPath } from 'node:url';

import { call, open, stringify } from './call.js';
import {
  ClusterDocument, type ClusterInput, GatewayDocument, type GatewayDocumentInput, PoolsDocument, ProfileDocument, type ProfileDocumentInput, withSource, Written, written,
} from './documents.js';
import { invalidInput } from './error.js';
import type {
  DocumentKind, GatewayDocument as GatewayFields, PoolsDocument as PoolsFields, Problem,
  ProfileDocument as ProfileFields, SavedPlan, SetCheck,
} from './lifecycle-types.js';
import { lifecycle, lifecycleAsync } from './native.js';
import type { OperationOptions } from './operation-options.js';
import { knownOptions } from './plain-data.js';
import { withTimeLimit } from './time-limit.js';
import { inWordsToo } from './words.js';

/** A document of any kind. */
export type AnyDocument = ClusterDocument | GatewayDocument | PoolsDocument | ProfileDocument;

/** A document of any kind, or a plain object with its fields. */
export type DocumentInput = ClusterInput | GatewayDocumentInput | PoolsFields | ProfileDocumentInput;

/** The path of a file or directory, or a document. */
export type DocumentSource = string | URL | DocumentInput;

/** An approved plan for a set: its preview, the path of a saved file, or the parsed JSON of such a file. */
export type SetPlan = { documents: readonly PlannedDocument[] } | readonly PlannedDocument[] | PlannedDocument | string | URL;

/** The preview of one document, which has its saved plan. */
export interface PlannedDocument {
  /** The saved plan. */
  agreement?: SavedPlan | null;
}

/** Options for {@link DocumentSet.read}. */
export interface ReadOptions extends OperationOptions {
  /** Read subdirectories too. A link to a directory is not followed, and gives a warning. */
  recursive?: boolean | undefined;
  /** Glob patterns of files and subdirectories to skip, such as `*.sops.yaml`. */
  exclude?: string | readonly string[] | undefined;
}

interface ReadResult {
  documents: ReadDocument[];
  warnings: string[];
  unused_patterns: string[];
}

/** The patterns to exclude that matched no file when a set was read. Such a set cannot be deleted. */
const unusedPatterns = new WeakMap<DocumentSet, string[]>();

interface ReadDocument {
  kind: DocumentKind;
  fields: DocumentInput;
  text: string;
  file: string;
  warnings: Problem[];
}

/**
 * Cluster profiles, gateways, clusters and machine pools that are planned and applied together.
 *
 * The documents are applied in that order, and deleted in the opposite order. A free machine counts for only one of
 * them, and nothing is changed unless all of them can start. Pass the set to a driver's `check()`, `preview()`,
 * `apply()`, `previewDelete()` or `delete()`. A set of machine pools needs only a `PoolDriver`.
 *
 * ```ts
 * import { DocumentSet, PoolDriver } from 'palette-maas/pools';
 *
 * const driver = new PoolDriver();
 * const documents = await DocumentSet.read('pools.yaml');
 * const plan = await driver.preview(documents);
 * console.log(plan);
 * await driver.apply(documents, { plan });
 * ```
 */
export class DocumentSet implements Iterable<AnyDocument> {
  /** The documents, in the order in which they are applied. */
  readonly documents: readonly AnyDocument[];

  /**
   * Creates a set from documents or their fields. Documents of one kind keep their order.
   *
   * @throws {@link index.InvalidInputError | InvalidInputError} if a document is invalid, or two documents describe the
   * same resource.
   */
  constructor(documents: Iterable<DocumentInput> = []) {
    if (!isList(documents)) {
      throw invalidInput('expected a list of documents', 'read files and directories with DocumentSet.read()');
    }

    const unordered = [...documents];
    const request = stringify({ documents: unordered.map(written) });
    const order = open(lifecycle('order_documents', [request])) as { index: number; kind: DocumentKind }[];
    this.documents = Object.freeze(order.map(({ index, kind }) => toDocument(kind, unordered[index] as DocumentInput)));
  }

  /**
   * Reads files, and the `*.yaml`, `*.yml` and `*.json` files of directories. A file can have several documents.
   *
   * In a directory, files of other kinds are skipped, such as Kubernetes manifests, Helm values and saved plans. So
   * are empty files, and files that a document names.
   *
   * @throws {@link index.InvalidInputError | InvalidInputError} if a path cannot be read, a directory has no documents,
   * a document is invalid, or two documents describe the same resource. The message lists the problems of all
   * documents.
   */
  static async read(
    sources: DocumentSource | Iterable<DocumentSource>, options?: ReadOptions,
  ): Promise<DocumentSet> {
    const { recursive, exclude, ...limits } = knownOptions(options, ['recursive', 'exclude', 'signal', 'timeoutMs']);
    const list = isList(sources) ? [...sources] : [sources];
    if (list.length === 0) throw invalidInput('expected at least one file, directory or document');

    const paths = list.filter(isPath).map((path) => (typeof path === 'string' ? path : fileURLToPath(path)));
    const request = [stringify({ paths, recursive, exclude: typeof exclude === 'string' ? [exclude] : exclude })];
    const read = (await withTimeLimit(limits, (signal) => call((...rest) => lifecycleAsync('read_documents', ...rest), request, { signal }))) as ReadResult;
    for (const warning of read.warnings) process.emitWarning(warning, 'PaletteMaasWarning');

    const documents = read.documents.map((it) => withSource(toDocument(it.kind, it.fields, it.warnings), it.text, it.file));
    const set = new DocumentSet([...documents, ...list.filter((source): source is DocumentInput => !isPath(source))]);
    unusedPatterns.set(set, read.unused_patterns);
    return set;
  }

  /** Validates each document and the files that it names. Needs no server, credential or secret. */
  checkOffline(): SetCheck {
    const request = stringify({ documents: this.documents.map(written) });
    return inWordsToo('SetCheck', open(lifecycle('check_offline', [request])) as SetCheck);
  }

  /** Returns the documents, in the order in which they are applied. */
  [Symbol.iterator](): Iterator<AnyDocument> {
    return this.documents[Symbol.iterator]();
  }
}

function isList(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && Symbol.iterator in value;
}

function isPath(source: unknown): source is string | URL {
  return typeof source === 'string' || source instanceof URL;
}

function toDocument(kind: DocumentKind, fields: DocumentInput, warnings: Problem[] = []): AnyDocument {
  if (fields instanceof Written) return fields as AnyDocument;
  switch (kind) {
    case 'cluster':
      return new ClusterDocument(fields as ClusterInput, warnings);
    case 'gateway':
      return new GatewayDocument(fields as GatewayFields, warnings);
    case 'pools':
      return new PoolsDocument(fields as PoolsFields, warnings);
    case 'profile':
      return new ProfileDocument(fields as ProfileFields);
  }
}

/** @internal Returns a set in the format of the native module. */
export function setArgument(set: DocumentSet): { documents: object[]; unused_patterns: string[] } {
  return { documents: set.documents.map(written), unused_patterns: unusedPatterns.get(set) ?? [] };
}
