// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Many, type Pages, definite, named } from '../calls.js';
import type { Metadata, Reference } from './metadata.js';
import type { Registry } from './registry.js';

/**
 * The layer of a cluster profile that a pack provides. Mirrors `v1PackLayer`.
 *
 * A newer server may return other values.
 */
export const PackLayer = {
  /** The kernel layer. */
  Kernel: 'kernel',
  /** The operating system layer. */
  Os: 'os',
  /** The Kubernetes layer. */
  Kubernetes: 'k8s',
  /** The network (CNI) layer. */
  Network: 'cni',
  /** The storage (CSI) layer. */
  Storage: 'csi',
  /** An add-on on top of the infrastructure layers. */
  AddOn: 'addon',
} as const;
export type PackLayer = (typeof PackLayer)[keyof typeof PackLayer];

/**
 * The source type of a pack. Mirrors `v1PackType`.
 *
 * A newer server may return other values.
 */
export const PackType = {
  /** A pack in Palette's native format. */
  Spectro: 'spectro',
  /** A Helm chart. */
  Helm: 'helm',
  /** A set of raw Kubernetes manifests. */
  Manifest: 'manifest',
  /** A pack that is stored as an OCI artifact. */
  Oci: 'oci',
} as const;
export type PackType = (typeof PackType)[keyof typeof PackType];

/** A manifest that is attached to a pack on one cluster. Mirrors `v1ManifestRefUpdateEntity`. */
export interface ManifestOptions {
  /** The manifest's name. */
  name: string;
  /** The UID of the manifest. */
  uid?: string | undefined;
  /** The manifest content, as YAML. */
  content?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * A pack: one layer of a cluster profile, such as the OS, Kubernetes or an add-on. Mirrors `v1PackRef` and
 * `v1PackRefSummary`.
 */
export interface Pack {
  /** The name of the pack, such as `kubernetes`. */
  name: string;
  /** The profile layer that the pack provides, such as `os`, `k8s` or `cni`. */
  layer: PackLayer | null;
  /** The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact. */
  kind: PackType | null;
  /** The version of the pack. */
  version: string;
  /** The version tag, such as `1.30.x`. A tag can point to newer versions over time. */
  tag: string;
  /** The UID of the pack in its registry. */
  pack_uid: string;
  /** The UID of the registry that provides the pack. */
  registry_uid: string;
  /** The content digest of the pack. */
  digest: string;
  /** The pack's values, as YAML. */
  values: string;
  /** Whether the pack is invalid and can no longer be used. */
  is_invalid: boolean;
  /** The reason why the pack is invalid. */
  invalid_reason: string;
  /** The Kubernetes manifests attached to the pack. */
  manifests: Reference[];
  /** The annotations of the pack. */
  annotations: Record<string, string>;
  /** The URL of the pack's logo. */
  logo: string;
  /** Named parameters that the registry needs for the pack. */
  params: Record<string, string>;
  /** Presets: predefined sets of values for the pack. */
  presets: PackPreset[];
  /** The schema of the pack's values. */
  schema: PackField[];
  /** The address of the registry that provides the pack. */
  server: string;
  /** The add-on category, such as `monitoring`. */
  addon_type: string;
  /** The display name of the pack. */
  display_name: string;
  /** The URL of the pack's logo. */
  logo_url: string;
  /** The subcategory of an add-on pack. */
  addon_sub_type: string;
  /** The cloud types that the pack supports, such as `maas` or `all`. */
  cloud_types: string[];
  /** The end-of-life date of the pack. */
  eol: string;
  /** The group that the pack belongs to. */
  group: string;
  /** The pack's template, with its input and output parameters. */
  template: PackTemplate | null;
  /** The version that the pack's tag stands for. This property is not enumerable. */
  readonly resolved_version: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: PackType | null;
}

/** A pack that another pack depends on. Mirrors `v1PackDependency`. */
export interface PackDependency {
  /** The profile layer that the pack provides, such as `os`, `k8s` or `cni`. */
  layer: string;
  /** The name of the pack that is required as a dependency. */
  name: string;
  /** Whether the dependency is read-only. */
  read_only: boolean;
}

/** A pack and the registries that provide it. Mirrors `v1PackMetadata`. */
export interface PackFamily {
  /** The API version of the resource's schema. */
  api_version: string;
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The pack's metadata, including its name and UID. */
  metadata: Metadata;
  /** The pack's details and the registries that provide it. */
  spec: PackFamilySpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The details of a pack and the registries that provide it. Mirrors `v1PackMetadataSpec`. */
export interface PackFamilySpec {
  /** The subcategory of an add-on pack. */
  addon_sub_type: string;
  /** The add-on category, such as `monitoring`. */
  addon_type: string;
  /** The cloud types that the pack supports, such as `maas` or `all`. */
  cloud_types: string[];
  /** The display name of the pack. */
  display_name: string;
  /** The group that the pack belongs to. */
  group: string;
  /** The profile layer that the pack provides, such as `os`, `k8s` or `cni`. */
  layer: PackLayer | null;
  /** The name of the pack. */
  name: string;
  /** The registries that provide the pack, each with its latest version. */
  registries: PackInRegistry[];
  /** The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact. */
  kind: PackType | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: PackType | null;
}

/** The schema of one field in a pack's values. Mirrors `v1PackSchema`. */
export interface PackField {
  /** The expected format of the pack field's value. */
  format: string;
  /** Hints that help users fill in the field. */
  hints: string[];
  /** The values that the pack field allows. */
  list_options: string[];
  /** The name of the pack field. */
  name: string;
  /** Whether the field is read-only. */
  readonly: boolean;
  /** A regular expression that the pack field's value must match. */
  regex: string;
  /** Whether the pack field requires a value. */
  required: boolean;
  /** The data type of the pack field's value. */
  kind: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** Filter and sort options for listing packs. */
export interface PackFilter {
  /**
   * A Palette filter expression, such as `spec.name=kubernetesANDspec.cloudTypes_in_maas,all`. Join conditions with
   * `AND` or `OR`, without spaces.
   */
  filters?: string;
  /** The sort order, such as `metadata.name=1`. Use `-1` for descending order. */
  order_by?: string;
  /** The fields to include in the response. Default: all fields. */
  fields?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The latest version of a pack in one registry. Mirrors `v1RegistryPackMetadata`. */
export interface PackInRegistry {
  /** The annotations of the pack. */
  annotations: Record<string, string>;
  /** The UID of the pack's latest version. */
  latest_pack_uid: string;
  /** The latest version of the pack. */
  latest_version: string;
  /** The URL of the pack's logo. */
  logo_url: string;
  /** The name of the registry that provides the pack. */
  name: string;
  /** The scope that owns the registry, such as `tenant` or `system`. */
  scope: string;
  /** The UID of the registry that provides the pack. */
  uid: string;
}

/** Cluster-specific values for one pack, which override the profile's values. Mirrors `v1PackValuesEntity`. */
export interface PackOptions {
  /** The pack's name. */
  name: string;
  /** The version tag of the pack. */
  tag?: string | undefined;
  /** The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact. */
  kind?: PackType | undefined;
  /** The complete values of the pack, as YAML. */
  values?: string | undefined;
  /** Manifests that override those in the profile. */
  manifests?: Many<ManifestOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** An input or output parameter of a pack template. Mirrors `v1PackTemplateParameter`. */
export interface PackParameter {
  /** A description of the parameter. */
  description: string;
  /** The display name of the parameter. */
  display_name: string;
  /** The expected format of the value. */
  format: string;
  /** Whether the parameter is hidden in the Palette console. */
  hidden: boolean;
  /** The values that the pack parameter allows. */
  list_options: string[];
  /** The name of the parameter. */
  name: string;
  /** Whether the parameter is optional. */
  optional: boolean;
  /** The choices available for the parameter. */
  options: Record<string, PackParameterChoice>;
  /** Whether the parameter is read-only. */
  read_only: boolean;
  /** A regular expression that the value must match. */
  regex: string;
  /** The key in the pack's values that the parameter sets. */
  target_key: string;
  /** The data type of the value. */
  kind: string;
  /** The value of the parameter. */
  value: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** One choice for a pack template parameter. Mirrors `v1PackTemplateParameterOption`. */
export interface PackParameterChoice {
  /** The packs that this choice depends on. */
  dependencies: PackDependency[];
  /** A description of this choice for the pack parameter. */
  description: string;
  /** The display name of the choice. */
  label: string;
}

/** The input and output parameters of a pack template. Mirrors `v1PackTemplateParameters`. */
export interface PackParameters {
  /** The input parameters, which you can set. */
  inputs: PackParameter[];
  /** The output parameters, which the pack provides. */
  outputs: PackParameter[];
}

/** A preset: a predefined set of values for a pack. Mirrors `v1PackPreset`. */
export interface PackPreset {
  /** The values that the preset adds, as YAML. */
  add: string;
  /** The display name of the preset. */
  display_name: string;
  /** The preset group. Only one preset in each group can be selected. */
  group: string;
  /** The name of the pack preset. */
  name: string;
  /** The keys that the preset removes from the values. */
  remove: string[];
}

/** A pack that another pack depends on. Mirrors `v1PackDependencyMeta`. */
export interface PackReference {
  /** The display name of the pack. */
  display_name: string;
  /** The URL of the pack's logo. */
  logo_url: string;
  /** The name of the pack. */
  name: string;
  /** The UID of the registry that provides the pack. */
  registry_uid: string;
  /** The UID of the pack. */
  uid: string;
  /** The version of the pack. */
  version: string;
}

/** A filter for searching packs. Mirrors `v1PackFilterSpec`. */
export interface PackSearch {
  /** Only packs with exactly this name. */
  name?: string;
  /** Only packs whose name contains this text. */
  name_contains?: string;
  /** Only packs whose display name contains this text. */
  display_name_contains?: string;
  /** Only packs for these layers. */
  layers?: Many<PackLayer>;
  /** Only packs of these types, such as Helm charts. */
  kinds?: Many<PackType>;
  /** Only packs for these cloud types, such as `maas`. */
  clouds?: Many<string>;
  /** Only packs in the registries with these UIDs. */
  registry_uids?: Many<string | Pick<Registry, 'uid'>>;
  /** Only add-ons in these categories, such as `monitoring`. */
  addon_types?: Many<string>;
  /** Only add-ons in these subcategories. */
  addon_sub_types?: Many<string>;
  /** Only packs in these states, such as `deprecated`. */
  states?: Many<string>;
  /** Only packs from these sources, such as `spectrocloud` or `community`. */
  sources?: Many<string>;
  /** Whether to list only FIPS-compliant (true) or only non-compliant (false) packs. */
  is_fips?: boolean;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A version tag of a pack. Mirrors `v1PackTags`. */
export interface PackTag {
  /** The group that the pack belongs to. */
  group: string;
  /** The UID of the pack version that the tag refers to. */
  pack_uid: string;
  /** The broader tags that include this version, such as `1.30.x`. */
  parent_tags: string[];
  /** The pack's version tag. */
  tag: string;
  /** The pack version that the tag refers to. */
  version: string;
}

/**
 * A pack template, which lets you configure a pack through parameters instead of raw YAML. Mirrors
 * `v1PackTemplate`.
 */
export interface PackTemplate {
  /** The template's manifest, as YAML. */
  manifest: string;
  /** The input and output parameters of the template. */
  parameters: PackParameters | null;
  /** The pack's values, as YAML. */
  values: string;
}

/** The values of one version of a pack. Mirrors `v1PackUidValues`. */
export interface PackValues {
  /** The annotations of the pack. */
  annotations: Record<string, string>;
  /** The packs that this version depends on. */
  dependencies: PackReference[];
  /** The UID of the pack. */
  pack_uid: string;
  /** Presets: predefined sets of values for the pack. */
  presets: PackPreset[];
  /** The pack's README, in Markdown. */
  readme: string;
  /** The schema of the pack's values. */
  schema: PackField[];
  /** The pack's template, with its input and output parameters. */
  template: PackTemplate | null;
  /** The pack's values, as YAML. */
  values: string;
}

/** One version of a pack in a registry. Mirrors `v1PackSummary`. */
export interface PackVersion {
  /** The API version of the resource's schema. */
  api_version: string;
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The pack version's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the pack version. */
  spec: Pack;
  /** The version, such as `1.0.0`. This property is not enumerable. */
  readonly version: string;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** A filter for listing the versions of a pack. */
export interface PackVersionFilter {
  /** Only versions for this cloud type, such as `maas`. */
  cloud?: string;
  /** Only pack versions for this profile layer. */
  layer?: PackLayer;
  /** Only versions in these states, separated by commas. */
  states?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** All versions of a pack in a registry, with their values. Mirrors `v1PackTagEntity`. */
export interface PackVersions {
  /** The subcategory of an add-on pack. */
  addon_sub_type: string;
  /** The add-on category, such as `monitoring`. */
  addon_type: string;
  /** The cloud types that the pack supports, such as `maas` or `all`. */
  cloud_types: string[];
  /** The display name of the pack. */
  display_name: string;
  /** The profile layer that the pack provides, such as `os`, `k8s` or `cni`. */
  layer: PackLayer | null;
  /** The URL of the pack's logo. */
  logo_url: string;
  /** The name of the pack. */
  name: string;
  /** The values of each version of the pack. */
  pack_values: PackValues[];
  /** The UID of the registry that provides the pack. */
  registry_uid: string;
  /** The available versions of the pack. */
  tags: PackTag[];
}

/** Searches and reads the packs in all registries. */
export class Packs extends Calls {
  /**
   * Lists every version of every pack with its values, one page at a time.
   *
   * Calls `GET /v1/packs`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<PackFilter> & CallOptions, call?: CallOptions): Pages<PackVersion> {
    return this._pages('Packs.list', {}, () => definite(filter), call);
  }

  /**
   * Searches for packs and the registries that provide them, one page at a time.
   *
   * Calls `POST /v1/packs/search`.
   *
   * @throws The errors that any API call can return.
   */
  search(filter?: AnyCase<PackSearch> & CallOptions, call?: CallOptions): Pages<PackFamily> {
    return this._pages('Packs.search', {}, () => definite(filter), call);
  }

  /**
   * Gets one version of a pack, including its values. Pass the UID of that version.
   *
   * Calls `GET /v1/packs/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such pack.
   */
  async get(uid: string | Pick<PackVersion, 'metadata'>, call?: CallOptions): Promise<PackVersions> {
    return this._value('Packs.get', { uid }, {}, call);
  }

  /**
   * Gets a pack's README, in Markdown. Pass the UID of a pack version.
   *
   * Calls `GET /v1/packs/{uid}/readme`.
   *
   * @throws `NOT_FOUND` if there is no such pack.
   */
  async readme(uid: string | Pick<PackVersion, 'metadata'>, call?: CallOptions): Promise<string> {
    return this._value('Packs.readme', { uid }, {}, call);
  }

  /**
   * Gets all versions of a pack in one registry, including their values.
   *
   * Calls `GET /v1/packs/{packName}/registries/{registryUid}`.
   *
   * @throws `NOT_FOUND` if there is no such pack.
   */
  versions(
    given: (AnyCase<{ name: string; registry_uid: string | Pick<Registry, 'uid'> }> & AnyCase<PackVersionFilter> & CallOptions),
  ): Promise<PackVersions>;
  versions(
    name: string,
    registry_uid: string | Pick<Registry, 'uid'>,
    filter?: AnyCase<PackVersionFilter> & CallOptions,
    call?: CallOptions,
  ): Promise<PackVersions>;
  async versions(
    name: string | (AnyCase<{ name: string; registry_uid: string | Pick<Registry, 'uid'> }> & AnyCase<PackVersionFilter> & CallOptions),
    registry_uid?: string | Pick<Registry, 'uid'>,
    filter?: AnyCase<PackVersionFilter> & CallOptions,
    call?: CallOptions,
  ): Promise<PackVersions> {
    return this._value('Packs.versions', named({ name, registry_uid }), definite(filter), call);
  }
}
