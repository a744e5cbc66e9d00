// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many, type Pages, definite, named } from '../calls.js';
import type { Metadata, Reference } from './metadata.js';
import type { Registry } from './registry.js';

/**
 * The layer that a pack fills. Mirrors `v1PackLayer`.
 *
 * Newer servers may send others.
 */
export const PackLayer = {
  /** Kernel. */
  Kernel: 'kernel',
  /** Operating system. */
  Os: 'os',
  /** Kubernetes. */
  Kubernetes: 'k8s',
  /** Network. */
  Network: 'cni',
  /** Storage. */
  Storage: 'csi',
  /** Anything above. */
  AddOn: 'addon',
} as const;
export type PackLayer = (typeof PackLayer)[keyof typeof PackLayer];

/**
 * Where a pack comes from. Mirrors `v1PackType`.
 *
 * Newer servers may send others.
 */
export const PackType = {
  /** A pack of Palette's own registries. */
  Spectro: 'spectro',
  /** A Helm chart. */
  Helm: 'helm',
  /** Manifests. */
  Manifest: 'manifest',
  /** An OCI artifact. */
  Oci: 'oci',
} as const;
export type PackType = (typeof PackType)[keyof typeof PackType];

/** A manifest of a pack on one cluster. Mirrors `v1ManifestRefUpdateEntity`. */
export interface ManifestOptions {
  /** The manifest's name. */
  name: string;
  /** Its uid. */
  uid?: string | undefined;
  /** Its content, in YAML. */
  content?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A pack of a profile. Mirrors `v1PackRef` and `v1PackRefSummary`. */
export interface Pack {
  /** The name, e.g. `kubernetes`. */
  name: string;
  /** The layer that it fills. */
  layer: PackLayer | null;
  /** Where it comes from. */
  kind: PackType | null;
  /** The version. */
  version: string;
  /** The version's tag, which may move, e.g. `1.30.x`. */
  tag: string;
  /** The uid in its registry. */
  pack_uid: string;
  /** The registry. */
  registry_uid: string;
  /** The digest. */
  digest: string;
  /** The values, in YAML. */
  values: string;
  /** Whether it can no longer be used. */
  is_invalid: boolean;
  /** Why it can no longer be used. */
  invalid_reason: string;
  /** The manifests that belong to it. */
  manifests: Reference[];
  /** Annotations. */
  annotations: Record<string, string>;
  /** The logo's address. */
  logo: string;
  /** Values by name that the registry needs. */
  params: Record<string, string>;
  /** Ready-made values. */
  presets: PackPreset[];
  /** The fields of its values. */
  schema: PackField[];
  /** The registry's address. */
  server: string;
  /** The add-on's kind. */
  addon_type: string;
  /** The name for people. */
  display_name: string;
  /** The logo's address. */
  logo_url: string;
  /** The add-on's kind, more closely. */
  addon_sub_type: string;
  /** The clouds, e.g. `maas` or `all`. */
  cloud_types: string[];
  /** When its support ends. */
  eol: string;
  /** The group. */
  group: string;
  /** What can be asked of it. */
  template: PackTemplate | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: PackType | null;
}

/** A pack that another one needs. Mirrors `v1PackDependency`. */
export interface PackDependency {
  /** The layer that it fills. */
  layer: string;
  /** The name. */
  name: string;
  /** Whether it cannot be changed. */
  read_only: boolean;
}

/** A pack with the registries that have it. Mirrors `v1PackMetadata`. */
export interface PackFamily {
  /** The version of the resource's schema. */
  api_version: string;
  /** The kind of resource. */
  kind: string;
  /** Name and uid. */
  metadata: Metadata;
  /** What it is, and where it is to be had. */
  spec: PackFamilySpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a pack is, and where it is to be had. Mirrors `v1PackMetadataSpec`. */
export interface PackFamilySpec {
  /** The add-on's kind, more closely. */
  addon_sub_type: string;
  /** The add-on's kind. */
  addon_type: string;
  /** The clouds, e.g. `maas` or `all`. */
  cloud_types: string[];
  /** The name for people. */
  display_name: string;
  /** The group. */
  group: string;
  /** The layer that it fills. */
  layer: PackLayer | null;
  /** The name. */
  name: string;
  /** The registries that have it, with the newest version. */
  registries: PackInRegistry[];
  /** Where it comes from. */
  kind: PackType | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: PackType | null;
}

/** A field of a pack's values. Mirrors `v1PackSchema`. */
export interface PackField {
  /** The format. */
  format: string;
  /** Hints for people. */
  hints: string[];
  /** The values to choose from. */
  list_options: string[];
  /** The name. */
  name: string;
  /** Whether it cannot be changed. */
  readonly: boolean;
  /** What the value must match. */
  regex: string;
  /** Whether a value is required. */
  required: boolean;
  /** What kind of value it is. */
  kind: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** Which packs to list, and in which order. */
export interface PackFilter {
  /** A condition like `spec.name=kubernetesANDspec.cloudTypes_in_maas,all`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.name=1`; `-1` means descending. */
  order_by?: string;
  /** The fields to answer. All by default. */
  fields?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A pack in one registry. Mirrors `v1RegistryPackMetadata`. */
export interface PackInRegistry {
  /** The annotations. */
  annotations: Record<string, string>;
  /** The uid of the newest version. */
  latest_pack_uid: string;
  /** The newest version. */
  latest_version: string;
  /** The logo's address. */
  logo_url: string;
  /** The registry's name. */
  name: string;
  /** Whom it belongs to. */
  scope: string;
  /** The registry's uid. */
  uid: string;
}

/** The values of one pack on one cluster, in place of the profile's. Mirrors `v1PackValuesEntity`. */
export interface PackOptions {
  /** The pack's name. */
  name: string;
  /** The version's tag. */
  tag?: string | undefined;
  /** Where it comes from. */
  kind?: PackType | undefined;
  /** The whole values, in YAML. */
  values?: string | undefined;
  /** Manifests in place of the profile's. */
  manifests?: Many<ManifestOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Something that can be set in a pack. Mirrors `v1PackTemplateParameter`. */
export interface PackParameter {
  /** What it is, for people. */
  description: string;
  /** The name for people. */
  display_name: string;
  /** The format. */
  format: string;
  /** Whether people do not see it. */
  hidden: boolean;
  /** The values to choose from. */
  list_options: string[];
  /** The name. */
  name: string;
  /** Whether it may be left out. */
  optional: boolean;
  /** What to choose from. */
  options: Record<string, PackParameterChoice>;
  /** Whether it cannot be changed. */
  read_only: boolean;
  /** What the value must match. */
  regex: string;
  /** The key that it sets. */
  target_key: string;
  /** What kind of value it is. */
  kind: string;
  /** The value. */
  value: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** A value to choose for something that can be set in a pack. Mirrors `v1PackTemplateParameterOption`. */
export interface PackParameterChoice {
  /** The packs that it needs. */
  dependencies: PackDependency[];
  /** What it is, for people. */
  description: string;
  /** The name for people. */
  label: string;
}

/** What can be set in a pack, and what it tells. Mirrors `v1PackTemplateParameters`. */
export interface PackParameters {
  /** What can be set. */
  inputs: PackParameter[];
  /** What it tells. */
  outputs: PackParameter[];
}

/** Ready-made values of a pack. Mirrors `v1PackPreset`. */
export interface PackPreset {
  /** The values that it sets, in YAML. */
  add: string;
  /** The name for people. */
  display_name: string;
  /** The group; one of each can be chosen. */
  group: string;
  /** The name. */
  name: string;
  /** The keys that it removes. */
  remove: string[];
}

/** A pack that another one needs. Mirrors `v1PackDependencyMeta`. */
export interface PackReference {
  /** The name for people. */
  display_name: string;
  /** The logo's address. */
  logo_url: string;
  /** The name. */
  name: string;
  /** The registry's uid. */
  registry_uid: string;
  /** The uid. */
  uid: string;
  /** The version. */
  version: string;
}

/** Which packs to search for. Mirrors `v1PackFilterSpec`. */
export interface PackSearch {
  /** Exactly this name. */
  name?: string;
  /** A part of the name. */
  name_contains?: string;
  /** A part of the name for people. */
  display_name_contains?: string;
  /** The layers that they fill. */
  layers?: Many<PackLayer>;
  /** Where they come from. */
  kinds?: Many<PackType>;
  /** The clouds, e.g. `maas`. */
  clouds?: Many<string>;
  /** The registries' uids. */
  registry_uids?: Many<string>;
  /** The add-ons' kinds, e.g. `monitoring`. */
  addon_types?: Many<string>;
  /** The add-ons' kinds, more closely. */
  addon_sub_types?: Many<string>;
  /** The states, e.g. `deprecated`. */
  states?: Many<string>;
  /** Who made them, e.g. `spectrocloud` or `community`. */
  sources?: Many<string>;
  /** Those that follow FIPS, or the others. */
  is_fips?: boolean;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A version of a pack. Mirrors `v1PackTags`. */
export interface PackTag {
  /** The group. */
  group: string;
  /** The pack's uid. */
  pack_uid: string;
  /** The tags of the versions below which it stands. */
  parent_tags: string[];
  /** The tag. */
  tag: string;
  /** The version. */
  version: string;
}

/** What can be asked of a pack without its values being written by hand. Mirrors `v1PackTemplate`. */
export interface PackTemplate {
  /** The manifest, in YAML. */
  manifest: string;
  /** What can be asked of it. */
  parameters: PackParameters | null;
  /** The values, in YAML. */
  values: string;
}

/** The values of one version of a pack. Mirrors `v1PackUidValues`. */
export interface PackValues {
  /** The annotations. */
  annotations: Record<string, string>;
  /** The packs that it needs. */
  dependencies: PackReference[];
  /** The pack's uid. */
  pack_uid: string;
  /** Ready-made values. */
  presets: PackPreset[];
  /** What it is, in Markdown. */
  readme: string;
  /** The fields of the values. */
  schema: PackField[];
  /** What it consists of. */
  template: PackTemplate | null;
  /** The values, in YAML. */
  values: string;
}

/** One version of a pack in a registry. Mirrors `v1PackSummary`. */
export interface PackVersion {
  /** The version of the resource's schema. */
  api_version: string;
  /** The kind of resource. */
  kind: string;
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: Pack;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which versions of a pack to answer. */
export interface PackVersionFilter {
  /** The cloud, e.g. `maas`. */
  cloud?: string;
  /** The layer. */
  layer?: PackLayer;
  /** The states, with commas. */
  states?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** All versions of a pack in a registry, with their values. Mirrors `v1PackTagEntity`. */
export interface PackVersions {
  /** The add-on's kind, more closely. */
  addon_sub_type: string;
  /** The add-on's kind. */
  addon_type: string;
  /** The clouds, e.g. `maas` or `all`. */
  cloud_types: string[];
  /** The name for people. */
  display_name: string;
  /** The layer that it fills. */
  layer: PackLayer | null;
  /** The logo's address. */
  logo_url: string;
  /** The name. */
  name: string;
  /** The versions with their values. */
  pack_values: PackValues[];
  /** The registry's uid. */
  registry_uid: string;
  /** The versions. */
  tags: PackTag[];
}

/** The packs of all registries. */
export class Packs extends Calls {
  /**
   * Every version of every pack with its values, page by page.
   *
   * Mirrors `GET /v1/packs`.
   *
   * @throws Those of any call.
   */
  list(filter?: PackFilter & CallOptions, call?: CallOptions): Pages<PackVersion> {
    return this._pages('Packs.list', {}, () => definite(filter), call);
  }

  /**
   * The packs with the registries that have them, page by page.
   *
   * Mirrors `POST /v1/packs/search`.
   *
   * @throws Those of any call.
   */
  search(filter?: PackSearch & CallOptions, call?: CallOptions): Pages<PackFamily> {
    return this._pages('Packs.search', {}, () => definite(filter), call);
  }

  /**
   * One version of a pack with its values, by the uid of that version.
   *
   * Mirrors `GET /v1/packs/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such pack.
   */
  async get(uid: string | Pick<PackVersion, 'metadata'>, call?: CallOptions): Promise<PackVersions> {
    return this._value('Packs.get', { uid }, {}, call);
  }

  /**
   * What a pack is, in Markdown, by the uid of a version.
   *
   * Mirrors `GET /v1/packs/{uid}/readme`.
   *
   * @throws `NOT_FOUND` if there is no such pack.
   */
  async readme(uid: string | Pick<PackVersion, 'metadata'>, call?: CallOptions): Promise<string> {
    return this._value('Packs.readme', { uid }, {}, call);
  }

  /**
   * All versions of a pack in one registry, with their values.
   *
   * Mirrors `GET /v1/packs/{packName}/registries/{registryUid}`.
   *
   * @throws `NOT_FOUND` if there is no such pack.
   */
  versions(given: ({ name: string; registry_uid: string | Pick<Registry, 'uid'> } & PackVersionFilter & CallOptions)): Promise<PackVersions>;
  versions(
    name: string,
    registry_uid: string | Pick<Registry, 'uid'>,
    filter?: PackVersionFilter & CallOptions,
    call?: CallOptions,
  ): Promise<PackVersions>;
  async versions(
    name: string | ({ name: string; registry_uid: string | Pick<Registry, 'uid'> } & PackVersionFilter & CallOptions),
    registry_uid?: string | Pick<Registry, 'uid'>,
    filter?: PackVersionFilter & CallOptions,
    call?: CallOptions,
  ): Promise<PackVersions> {
    return this._value('Packs.versions', named({ name, registry_uid }), definite(filter), call);
  }
}
