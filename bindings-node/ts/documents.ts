/** The cluster, gateway, machine pools and profile documents, and their form as arguments of the native module. */

/* eslint-disable @typescript-eslint/no-unsafe-declaration-merging -- `Written` assigns the fields that each interface declares. */

import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';

import { open, stringify } from './call.js';
import { invalidInput } from './error.js';
import { modelOf } from './kinds.js';
import type {
  AddonProfile, ClusterDocument as ClusterFields, ClusterProfile, DocumentKind, GatewayDocument as GatewayFields, PackOverride,
  PoolsDocument as PoolsFields, Problem, ProfileDocument as ProfileFields, WorkerPoolDocument,
} from './lifecycle-types.js';
import { documentText, lifecycle, readDocument, writeDocument } from './native.js';
import type { OperationOptions } from './operation-options.js';
import { plain } from './plain-data.js';
import { redactWhenPrinted } from './redaction.js';
import { withTimeLimit } from './time-limit.js';
import { inWordsToo, resultTypes } from './words.js';

/** The source text of each parsed document. Errors use it to report line numbers, even after the document is edited. */
const sources = new WeakMap<object, { text: string; file: string }>();

/** Base class of the cluster, gateway and machine pool documents. */
export abstract class Written<Fields extends object> {
  /** Warnings that were found when the document was parsed. */
  declare readonly warnings: readonly Problem[];

  protected constructor(fields: Fields, warnings: readonly Problem[] = []) {
    if (typeof fields !== 'object' || fields === null) throw invalidInput(`expected the document's fields; for a file or a string, use ${new.target.name}.read() or ${new.target.name}.parse()`);
    Object.assign(this, { schema_version: 1 }, fields);
    Object.defineProperty(this, 'warnings', { value: inWordsToo('Problem', [...warnings]) });
  }

  protected yaml(kind: string): string {
    return open(writeDocument(kind, stringify(this))) as string;
  }
}

redactWhenPrinted(Written.prototype);

/** @internal Parses a document, and keeps its source text so that later errors can report line numbers. */
export function parsed<Document extends object>(
  kind: string, text: string, file: string, make: (fields: never, warnings: Problem[]) => Document,
): Document {
  if (typeof text !== 'string') throw invalidInput(`expected the document as a string, not ${typeof text}`);
  const { document, warnings } = open(readDocument(kind, text, file)) as { document: never; warnings: Problem[] };
  return withSource(make(document, warnings), text, file);
}

/** @internal Records the text and file that a document was read from. */
export function withSource<Document extends object>(document: Document, text: string, file: string): Document {
  sources.set(document, { text, file });
  return document;
}

const MAX_FILE_BYTES = 32 * 1024 * 1024;

/** @internal Reads a document file, detecting the text encodings that editors commonly use. */
export async function textOf(path: string | URL, options?: OperationOptions): Promise<string> {
  // `paths.map(ClusterDocument.read)` passes an index.
  const limits = typeof options === 'object' ? options : undefined;
  // `end` is inclusive. One byte more than the limit lets the native code report an oversized file.
  const content = await withTimeLimit(limits, (signal) => buffer(createReadStream(path, { end: MAX_FILE_BYTES, signal })));
  return open(documentText(content, String(path))) as string;
}

/** @internal */
export function copied<Document extends object>(document: Document, copy: Document): Document {
  const source = sources.get(document);
  if (source) sources.set(copy, source);
  return copy;
}

/** A profile of a cluster in which a pack with a `patch` needs no `values`. */
export type WithPatches<Profile> = Omit<Profile, 'packs'> & { packs?: (Omit<PackOverride, 'values'> & { values?: string })[] };

/** The fields that only describe. Omitting any other field by accident could remove nodes or select other machines. */
export type DescriptiveField = 'annotations' | 'description' | 'display_name' | 'labels' | 'tags' | 'time_zone';

const DESCRIPTIVE_FIELDS: readonly string[] = ['annotations', 'description', 'display_name', 'labels', 'tags', 'time_zone'] satisfies DescriptiveField[];

/** A document as methods accept it: `undefined` in a descriptive field means that the field is omitted. */
export type WithUndefined<Fields> = Fields extends (infer Item)[] ? WithUndefined<Item>[] : {
  [Name in keyof Fields]: Name extends DescriptiveField ? Fields[Name] | undefined
    : Name extends 'control_plane' | 'workers' | 'variables' ? WithUndefined<NonNullable<Fields[Name]>> : Fields[Name];
};

/** The fields of a gateway document, as methods accept them. */
export type GatewayDocumentInput = WithUndefined<GatewayFields>;

/** The fields of a profile document, as methods accept them. */
export type ProfileDocumentInput = WithUndefined<ProfileFields>;

/** The fields of a cluster document, as methods accept them. */
export interface ClusterInput extends Omit<WithUndefined<ClusterFields>, 'cluster_profile' | 'addon_profiles'> {
  /** The cluster profile, with this cluster's overrides. */
  cluster_profile?: WithPatches<ClusterProfile> | null;
  /** The add-on profiles to attach and configure. */
  addon_profiles?: WithPatches<AddonProfile>[];
}

/** Gives each pack that has only a patch empty `values`, so that the field is always a string. */
function withPackValues(fields: ClusterInput): ClusterFields {
  const filled = <Profile extends WithPatches<object>>(profile: Profile): Profile => {
    const packs = profile?.packs;
    if (!Array.isArray(packs) || !packs.some((pack) => pack?.patch)) return profile;
    return { ...profile, packs: packs.map((pack) => (pack?.patch ? { values: '', ...pack } : pack)) };
  };
  const copy = { ...fields };
  if (copy.cluster_profile) copy.cluster_profile = filled(copy.cluster_profile);
  if (Array.isArray(copy.addon_profiles)) copy.addon_profiles = copy.addon_profiles.map(filled);
  return copy as ClusterFields;
}

/** The fields of a cluster document. See `examples/cluster.yaml` for a commented example. */
export interface ClusterDocument extends ClusterFields {
  /** The version of the document format. Must be 1. */
  schema_version: number;
  /** The cluster's worker pools. */
  workers: WorkerPoolDocument[];
}

/**
 * The desired state of a Kubernetes cluster, usually read from `cluster.yaml`.
 *
 * The document sets the control plane, the worker pools and the MAAS machines that they need. Pass it to a {@link
 * Driver} to check, preview or apply it. You can edit its fields in code; errors still refer to the lines of the
 * original file. Methods that take a document also accept a plain object with the same fields.
 *
 * ```ts
 * import { ClusterDocument } from 'palette-maas/driver';
 *
 * const document = await ClusterDocument.read('cluster.yaml');
 * for (const pool of document.workers) pool.size += 1;
 * console.log(document.toYaml());
 * ```
 */
export class ClusterDocument extends Written<ClusterFields> {
  /** Creates a document from its fields, without validating them. Use {@link Driver.check} to validate it. */
  constructor(fields: ClusterInput);
  /** @internal */
  constructor(fields: ClusterInput, warnings: readonly Problem[]);
  constructor(fields: ClusterInput, warnings?: readonly Problem[]) {
    super(typeof fields === 'object' && fields !== null ? { workers: [], ...withPackValues(fields) } : fields, warnings);
  }

  /**
   * Reads the document from a YAML or JSON file.
   *
   * @throws {@link index.InvalidInputError | InvalidInputError} if the document is invalid. The message gives every
   * problem with its line number, and `details.problems` lists them individually.
   */
  static read(path: string | URL, options: OperationOptions): Promise<ClusterDocument>;
  /** Reads and validates a document file, without a signal or a timeout. */
  static read(path: string | URL): Promise<ClusterDocument>;
  static async read(path: string | URL, options?: OperationOptions): Promise<ClusterDocument> {
    return ClusterDocument.parse(await textOf(path, options), String(path));
  }

  /** Parses the document from YAML or JSON text. `file` is the file name to show in error messages. */
  static parse(text: string, file = 'document'): ClusterDocument {
    return parsed('ClusterDocument', text, file, (fields: ClusterInput, warnings) => new ClusterDocument(fields, warnings));
  }

  /** Serializes the document to YAML. Comments in the original file are not preserved. */
  toYaml(): string {
    return this.yaml('ClusterDocument');
  }

  /** @internal Creates a document from fields that the native module returned. */
  static _of(fields: ClusterInput, warnings: readonly Problem[] = []): ClusterDocument {
    return new ClusterDocument(fields, warnings);
  }

  /** Returns a deep copy of the document. */
  copy(): ClusterDocument {
    return copied(this, new ClusterDocument(structuredClone({ ...this }), this.warnings));
  }

  /**
   * Returns the path of the document's JSON Schema.
   *
   * Use it to get validation in your editor: `# yaml-language-server: $schema=PATH`.
   */
  static schemaPath(): string {
    return join(__dirname, '..', 'schemas', 'cluster-document.json');
  }
}

/** The fields of a gateway document. See `examples/gateway.yaml` for a commented example. */
export interface GatewayDocument extends GatewayFields {
  /** The version of the document format. Must be 1. */
  schema_version: number;
}

/**
 * The desired state of a Palette private cloud gateway (PCG), usually read from `gateway.yaml`.
 *
 * The document contains no secrets, only the names of the environment variables or files that hold them. Pass it to
 * {@link Driver.check} or {@link Driver.apply}. {@link Driver.gatewayWizard} builds a document interactively.
 *
 * ```ts
 * import { Driver, GatewayDocument } from 'palette-maas/driver';
 *
 * const gateway = await GatewayDocument.read('gateway.yaml');
 * console.log(gateway.name, gateway.size);
 * console.log(await new Driver().check(gateway));
 * ```
 */
export class GatewayDocument extends Written<GatewayFields> {
  /** Creates a document from its fields, without validating them. Use {@link Driver.check} to validate it. */
  constructor(fields: GatewayFields);
  /** @internal */
  constructor(fields: GatewayFields, warnings: readonly Problem[]);
  constructor(fields: GatewayFields, warnings?: readonly Problem[]) {
    super(fields, warnings);
  }

  /**
   * Reads the document from a YAML or JSON file.
   *
   * @throws {@link index.InvalidInputError | InvalidInputError} if the document is invalid. The message gives every
   * problem with its line number, and `details.problems` lists them individually.
   */
  static read(path: string | URL, options: OperationOptions): Promise<GatewayDocument>;
  /** Reads and validates a document file, without a signal or a timeout. */
  static read(path: string | URL): Promise<GatewayDocument>;
  static async read(path: string | URL, options?: OperationOptions): Promise<GatewayDocument> {
    return GatewayDocument.parse(await textOf(path, options), String(path));
  }

  /** Parses the document from YAML or JSON text. `file` is the file name to show in error messages. */
  static parse(text: string, file = 'document'): GatewayDocument {
    return parsed('GatewayDocument', text, file, (fields: GatewayFields, warnings) => new GatewayDocument(fields, warnings));
  }

  /** Serializes the document to YAML. Comments in the original file are not preserved. */
  toYaml(): string {
    return this.yaml('GatewayDocument');
  }

  /** Returns a deep copy of the document. */
  copy(): GatewayDocument {
    return copied(this, new GatewayDocument(structuredClone({ ...this }), this.warnings));
  }

  /**
   * Returns the path of the document's JSON Schema.
   *
   * Use it to get validation in your editor: `# yaml-language-server: $schema=PATH`.
   */
  static schemaPath(): string {
    return join(__dirname, '..', 'schemas', 'gateway-document.json');
  }

  /** @internal Creates a document from the result of the interactive prompts. */
  static _of(fields: GatewayFields): GatewayDocument {
    return new GatewayDocument(fields, []);
  }
}

/** The fields of a profile document. See `examples/profile.yaml` for a commented example. */
export interface ProfileDocument extends ProfileFields {
  /** The version of the document format. Must be 1. */
  schema_version: number;
}

/**
 * One version of a Palette cluster profile, usually read from `profile.yaml`.
 *
 * Pass it to a {@link Driver} to check, preview, apply or delete that version.
 */
export class ProfileDocument extends Written<ProfileFields> {
  /** Creates a document from its fields, without validating them. Use {@link Driver.check} to validate it. */
  constructor(fields: ProfileFields) {
    super(fields);
  }

  /**
   * Reads the document from a YAML or JSON file.
   *
   * @throws {@link index.InvalidInputError | InvalidInputError} with every problem in the document and its line number.
   */
  static read(path: string | URL, options: OperationOptions): Promise<ProfileDocument>;
  /** Reads and validates a document file, without a signal or a timeout. */
  static read(path: string | URL): Promise<ProfileDocument>;
  static async read(path: string | URL, options?: OperationOptions): Promise<ProfileDocument> {
    return ProfileDocument.parse(await textOf(path, options), path instanceof URL ? fileURLToPath(path) : path);
  }

  /** Parses YAML or JSON text. `file` names the source in errors, and manifest paths are relative to it. */
  static parse(text: string, file = 'document'): ProfileDocument {
    return parsed('ProfileDocument', text, file, (fields: ProfileFields) => new ProfileDocument(fields));
  }

  /** Serializes the document to YAML. Comments in the original file are not preserved. */
  toYaml(): string {
    return this.yaml('ProfileDocument');
  }

  /** Returns a deep copy of the document. */
  copy(): ProfileDocument {
    return copied(this, new ProfileDocument(structuredClone({ ...this })));
  }

  /** Returns the path of the document's JSON Schema, for validation in your editor. */
  static schemaPath(): string {
    return join(__dirname, '..', 'schemas', 'profile-document.json');
  }
}

/** The fields of a machine pools document. See `examples/pools.yaml` for a commented example. */
export interface PoolsDocument extends PoolsFields {
  /** The version of the document format. Must be 1. */
  schema_version: number;
}

/**
 * The desired state of a named set of machine pools, usually read from `pools.yaml`.
 *
 * Each pool has a size, allocation constraints, an image and a rolling update strategy. Pass the document to a {@link
 * PoolDriver} to check, preview or apply it. You can edit its fields in code; errors still refer to the lines of the
 * original file.
 *
 * ```ts
 * import { PoolDriver, PoolsDocument } from 'palette-maas/pools';
 *
 * const document = await PoolsDocument.read('pools.yaml');
 * for (const pool of document.pools) if (pool.name === 'compute') pool.size = 3;
 * console.log(await new PoolDriver().preview(document));
 * ```
 */
export class PoolsDocument extends Written<PoolsFields> {
  /** Creates a document from its fields, without validating them. Use {@link PoolDriver.check} to validate it. */
  constructor(fields: PoolsFields);
  /** @internal */
  constructor(fields: PoolsFields, warnings: readonly Problem[]);
  constructor(fields: PoolsFields, warnings?: readonly Problem[]) {
    super(fields, warnings);
  }

  /**
   * Reads the document from a YAML or JSON file.
   *
   * @throws {@link index.InvalidInputError | InvalidInputError} if the document is invalid. The message gives every
   * problem with its line number, and `details.problems` lists them individually.
   */
  static read(path: string | URL, options: OperationOptions): Promise<PoolsDocument>;
  /** Reads and validates a document file, without a signal or a timeout. */
  static read(path: string | URL): Promise<PoolsDocument>;
  static async read(path: string | URL, options?: OperationOptions): Promise<PoolsDocument> {
    return PoolsDocument.parse(await textOf(path, options), String(path));
  }

  /**
   * Parses the document from YAML or JSON text.
   *
   * `file` is the file name to show in error messages. Paths in the document are resolved relative to it.
   */
  static parse(text: string, file = 'document'): PoolsDocument {
    return parsed('PoolsDocument', text, file, (fields: PoolsFields, warnings) => new PoolsDocument(fields, warnings));
  }

  /** Serializes the document to YAML. Comments in the original file are not preserved. */
  toYaml(): string {
    return this.yaml('PoolsDocument');
  }

  /** Returns a deep copy of the document. */
  copy(): PoolsDocument {
    return copied(this, new PoolsDocument(structuredClone({ ...this }), this.warnings));
  }

  /**
   * Returns the path of the document's JSON Schema.
   *
   * Use it to get validation in your editor: `# yaml-language-server: $schema=PATH`.
   */
  static schemaPath(): string {
    return join(__dirname, '..', 'schemas', 'pools-document.json');
  }
}

/** Returns the kind that the native code gives an argument, which decides the type of the result. */
export function kindOf(document: unknown): DocumentKind {
  try {
    return open(lifecycle('kind_of', [stringify({ document: written(document as object) })])) as DocumentKind;
  } catch {
    // The call itself accepts a name, or reports what is wrong with the argument.
    return 'cluster';
  }
}

function typeOf(object: object): string | undefined {
  const classes = Object.entries({ ClusterDocument, GatewayDocument, PoolsDocument, ProfileDocument });
  return classes.find(([, type]) => object instanceof type)?.[0] ?? modelOf(object) ?? resultTypes.get(object);
}

/** Returns the native argument for a name, a document, a listed object or a result. */
export function targetOf(target: string | object): string | object {
  if (typeof target === 'string' && target !== '') return target;
  if (typeof target !== 'object' || target === null || 'then' in target) throw invalidInput('expected a cluster name or document');
  return { fields: plain(target), type: typeOf(target), ...sources.get(target) };
}

/** @internal */
export function written(document: object): object {
  if (typeof document !== 'object' || document === null) {
    throw invalidInput(`expected a ClusterDocument or its fields, not ${typeof document}`, 'read a file with ClusterDocument.read(), or a directory with DocumentSet.read()');
  }
  if ('then' in document) throw invalidInput('expected a ClusterDocument, not a promise', 'await ClusterDocument.read()');
  const fields = plain(document);
  said(fields, '');
  return { fields, type: typeOf(document), ...sources.get(document) };
}

/** Rejects `undefined` values in a document. Otherwise, `{ workers: undefined }` would remove all worker pools. */
function said(value: unknown, path: string): void {
  if (value === undefined && !isDescriptive(path)) {
    throw invalidInput(`${path} is undefined in the document`, 'set it to a value, or to null for none');
  }
  if (typeof value === 'object' && value !== null) for (const [name, part] of Object.entries(value)) said(part, `${path}/${name}`);
}

/** Whether a path leads to a descriptive field, or to one label or annotation. Nested `tags` select machines. */
function isDescriptive(path: string): boolean {
  const name = /\/(labels|annotations)\/.+$/.exec(path)?.[1] ?? path.slice(path.lastIndexOf('/') + 1);
  return DESCRIPTIVE_FIELDS.includes(name) && (name !== 'tags' || path === '/tags');
}
