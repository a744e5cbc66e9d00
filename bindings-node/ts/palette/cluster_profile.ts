// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, type Pages, definite, named } from '../calls.js';
import type { AttachedPack, AttachedProfile, PackUpdateOptions } from './attached_profile.js';
import type { ClusterFips, ProfileSummary } from './cluster_overview.js';
import type { TemplateProfile } from './cluster_template.js';
import type { ClusterProblem } from './cluster_validation.js';
import type { Metadata, Reference } from './metadata.js';
import type { Pack, PackOptions, PackType } from './pack.js';
import type { Project } from './project.js';
import type { Registry } from './registry.js';
import type { ProjectRoles } from './role.js';
import type { ProfileVariable, VariableOptions, VariablesOptions } from './variable.js';
import type { ProjectWorkspaceRoles } from './workspace_role.js';

/**
 * The file format for exporting or importing a profile.
 *
 * A newer server may return other values.
 */
export const FileFormat = {
  /** The YAML format. */
  Yaml: 'yaml',
  /** The JSON format. */
  Json: 'json',
} as const;
export type FileFormat = (typeof FileFormat)[keyof typeof FileFormat];

/**
 * The type of a cluster profile. Mirrors `v1ProfileType`.
 *
 * A newer server may return other values.
 */
export const ProfileType = {
  /** A full profile, with infrastructure layers and add-ons. */
  Cluster: 'cluster',
  /** An infrastructure profile, with the OS, Kubernetes, network and storage layers. */
  Infra: 'infra',
  /** A profile that adds applications or services to a cluster. */
  AddOn: 'add-on',
  /** A profile that Palette itself uses. */
  System: 'system',
} as const;
export type ProfileType = (typeof ProfileType)[keyof typeof ProfileType];

/**
 * The scope that a resource or role belongs to. Mirrors `v1Scope`.
 *
 * A newer server may return other values.
 */
export const Scope = {
  /** The scope that covers the whole Palette installation. */
  System: 'system',
  /** The scope that covers the tenant and all of its projects. */
  Tenant: 'tenant',
  /** The scope that covers a single project. */
  Project: 'project',
  /** The scope that covers individual resources. */
  Resource: 'resource',
} as const;
export type Scope = (typeof Scope)[keyof typeof Scope];

/** The result of a bulk deletion. Mirrors `v1BulkDeleteResponse`. */
export interface BulkDeletion {
  /** The number of resources that were deleted. */
  deleted_count: number;
  /** The resources that could not be deleted, with the reasons. */
  failures: DeletionFailure[];
  /** Whether the deletion succeeded. */
  is_succeeded: boolean;
  /** A human-readable message about the result of the bulk deletion. */
  message: string;
}

/**
 * One version of a cluster profile, the stack of packs that Palette installs on a cluster. Mirrors
 * `v1ClusterProfile`.
 */
export interface ClusterProfile {
  /** The API version of the resource's schema. */
  api_version: string;
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The cluster profile's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the cluster profile. */
  spec: ClusterProfileSpec;
  /** The profile's status, including the clusters that use it. */
  status: ClusterProfileStatus;
  /** The profile's packs. This property is not enumerable. */
  readonly packs: Pack[];
  /**
   * Whether the draft differs from the published content, which is all that clusters get. In a list, a change of
   * only pack values does not show. This property is not enumerable.
   */
  readonly has_unpublished_changes: boolean;
  /** The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack. This property is not enumerable. */
  readonly kubernetes_version: string | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `spec.version`. This property is not enumerable. */
  readonly version: string;
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** A filter for listing cluster profiles. Mirrors `v1ClusterProfileFilterSpec`. */
export interface ClusterProfileFilter {
  /** Only cluster profiles with exactly this name. */
  name?: string;
  /** Only cluster profiles whose name contains this text. */
  name_contains?: string;
  /** Only profiles with exactly this version. */
  version?: string;
  /** Only cluster profiles for these cloud types, such as `maas`. */
  clouds?: Many<string>;
  /** Only profiles of these types. */
  kinds?: Many<ProfileType>;
  /** Only cluster profiles that have one of these tags. */
  tags?: Many<string>;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The name, labels, annotations and version of a profile. Mirrors `v1ProfileMetaEntity`. */
export interface ClusterProfileMetadataOptions {
  /** The annotations of the profile. The `description` annotation holds its description. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the profile. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the profile. */
  name: string;
  /** The version of the profile, such as `1.2.0`. */
  version?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired configuration of a cluster profile. Mirrors `v1ClusterProfileEntity`. */
export interface ClusterProfileOptions {
  /** The annotations of the cluster profile. The `description` annotation holds its description. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the cluster profile. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the profile. The combination of name and version must be unique. */
  name: string;
  /** The cloud type, such as `maas` or `all`. */
  cloud_type: string;
  /** The packs in the profile, ordered from the lowest layer to the highest. */
  packs?: Many<ProfilePackOptions> | undefined;
  /** The profile type. Default: a full cluster profile. */
  kind?: ProfileType | undefined;
  /** The variables of the profile. */
  variables?: Many<VariableOptions> | undefined;
  /** The profile version, such as `1.2.0`. Default: `1.0.0`. */
  version?: string | undefined;
  /** Whether to publish the profile immediately so that clusters can use it. */
  publish?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The specification of a profile. Mirrors `v1ClusterProfileSpec`. */
export interface ClusterProfileSpec {
  /** The profile's version, such as `1.2.0`. */
  version: string;
  /** All versions of the profile. */
  versions: ClusterProfileVersion[];
  /** The published content, which clusters use. */
  published: ClusterProfileTemplate | null;
  /** The unpublished draft of the cluster profile. */
  draft: ClusterProfileTemplate | null;
}

/** The status of a cluster profile, including where it is used. Mirrors `v1ClusterProfileStatus`. */
export interface ClusterProfileStatus {
  /** Whether the profile is published. */
  is_published: boolean;
  /** Whether the pack values contain user-defined macros. */
  has_user_macros: boolean;
  /** The clusters that use the cluster profile. */
  in_use_clusters: Reference[];
  /** The UIDs of the clusters that use the profile. */
  in_use_cluster_uids: string[];
  /** The FIPS compliance of the cluster profile. */
  fips: ClusterFips | null;
  /** The cluster templates that use the cluster profile. */
  in_use_cluster_templates: Reference[];
  /** The number of deleted, deprecated and disabled packs in the profile. */
  pack: ProfilePacks | null;
}

/** A summary of a profile, as returned by list calls. Mirrors `v1ClusterProfileSummary`. */
export interface ClusterProfileSummary {
  /** The cluster profile's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the cluster profile. */
  spec: ClusterProfileSpec;
  /** The profile's status, including the clusters that use it. */
  status: ClusterProfileStatus;
  /** The profile's packs. This property is not enumerable. */
  readonly packs: Pack[];
  /**
   * Whether the draft differs from the published content, which is all that clusters get. In a list, a change of
   * only pack values does not show. This property is not enumerable.
   */
  readonly has_unpublished_changes: boolean;
  /** The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack. This property is not enumerable. */
  readonly kubernetes_version: string | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `spec.version`. This property is not enumerable. */
  readonly version: string;
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The content of a cluster profile: its type and its packs. Mirrors `v1ClusterProfileTemplate`. */
export interface ClusterProfileTemplate {
  /** The UID of the profile. */
  uid: string;
  /** The name of the profile. */
  name: string;
  /** The cloud type, such as `maas` or `all`. */
  cloud_type: string;
  /** The profile type, such as `cluster`, `infra` or `add-on`. */
  kind: ProfileType | null;
  /** The packs in the profile, ordered from the lowest layer to the highest. */
  packs: Pack[];
  /** The profile's version. */
  profile_version: string;
  /** A revision counter. For the profile's version, such as `1.1.0`, see `profile_version`. */
  version: number;
  /** The resource that this copy of the profile belongs to. */
  related_object: Reference | null;
  /** The registries that provide the profile's packs. */
  pack_server_refs: Reference[];
  /** The secret for accessing the pack registries. */
  pack_server_secret: string | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: ProfileType | null;
}

/** The version number and UID of one profile version. Mirrors `v1ClusterProfileVersion`. */
export interface ClusterProfileVersion {
  /** The UID of this version of the profile. */
  uid: string;
  /** The profile version, such as `1.2.0`. */
  version: string;
}

/** Options for cloning a cluster profile. Mirrors `v1ClusterProfileCloneMetaInputEntity`. */
export interface CopyProfileOptions {
  /** The name of the new profile. */
  name: string;
  /** The UID of the project to clone the profile into. Default: the client's project. */
  project_uid?: string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles | undefined;
  /** The scope that owns the new profile. Default: project. */
  scope?: Scope | undefined;
  /** The version of the new profile. Default: the version of the original. */
  version?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A resource that a bulk deletion could not delete. Mirrors `v1BulkDeleteFailure`. */
export interface DeletionFailure {
  /** The reason why the resource was not deleted. */
  message: string;
  /** The name of the resource that could not be deleted. */
  name: string;
  /** The UID of the resource that could not be deleted. */
  uid: string;
}

/** A Kubernetes manifest that is attached to a pack. Mirrors `v1ManifestEntity`. */
export interface Manifest {
  /** The manifest's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the manifest. */
  spec: ManifestSpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The content of a manifest. Mirrors `v1ManifestData`. */
export interface ManifestContent {
  /** The manifest content, as YAML. */
  content: string;
  /** The digest of the manifest content. */
  digest: string;
}

/** The draft and published content of a manifest. Mirrors `v1ManifestSpec`. */
export interface ManifestSpec {
  /** The unpublished draft of the manifest. */
  draft: ManifestContent | null;
  /** The published content, which clusters use. */
  published: ManifestContent | null;
}

/** A Kubernetes manifest to attach to a new pack. Mirrors `v1ManifestInputEntity`. */
export interface NewManifestOptions {
  /** The manifest content, as YAML. */
  content: string;
  /** The name of the manifest. */
  name: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The name, UID and version of a cluster profile. Mirrors `v1ClusterProfileMetadata`. */
export interface ProfileName {
  /** The profile's metadata, including its name and UID. */
  metadata: Reference;
  /** The version and cloud type of the profile. */
  spec: ProfileNameSpec;
  /**
   * When the resource was created. Palette usually omits this from this list, so use `get`. This property is not
   * enumerable.
   */
  readonly created_at: string | null;
  /** The version, such as `1.0.0`. This property is not enumerable. */
  readonly version: string;
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
}

/** The version and cloud type of a profile. Mirrors `v1ClusterProfileMetadata.spec`. */
export interface ProfileNameSpec {
  /** The cloud type, such as `maas` or `all`. */
  cloud_type: string;
  /** The version of the profile. */
  version: string;
}

/** A profile to attach to a cluster, with cluster-specific values. Mirrors `v1SpectroClusterProfileEntity`. */
export interface ProfileOptions {
  /** The profile, its UID or `name@version`. */
  uid: string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile;
  /**
   * The UID of the attached profile version that this one replaces. Default: the attached version of the same
   * profile, if there is one.
   */
  replaces?: string | Pick<AttachedProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile | undefined;
  /** The packs whose values override the profile's. */
  packs?: Many<PackOptions> | undefined;
  /** The values for the profile's variables. */
  variables?: Many<Variable> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A pack in a new profile. Identify it either by UID or by registry, name and tag. Mirrors `v1PackManifestEntity`. */
export interface ProfilePackOptions {
  /** The profile layer that the pack provides, such as `os`, `k8s` or `cni`. */
  layer?: string | undefined;
  /** The Kubernetes manifests attached to the pack. */
  manifests?: Many<NewManifestOptions> | undefined;
  /** The name of the pack, such as `kubernetes`. */
  name: string;
  /** The UID of the registry that provides the pack. */
  registry_uid?: string | Pick<Registry, 'uid'> | undefined;
  /** The version tag, such as `1.30.x`. A tag can point to newer versions over time. */
  tag?: string | undefined;
  /** The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact. */
  kind?: PackType | undefined;
  /** The UID of the pack in its registry. */
  pack_uid?: string | undefined;
  /** The pack's values, as YAML. Default: the values from the registry. */
  values?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The number of deleted, deprecated and disabled packs in a profile. Mirrors `v1ClusterProfilePackSummary`. */
export interface ProfilePacks {
  /** The number of packs that were deleted from their registry. */
  deleted: number;
  /** The number of deprecated packs in the profile. */
  deprecated: number;
  /** The number of disabled packs in the profile. */
  disabled: number;
}

/**
 * The desired configuration of a cluster profile. `packs` is the complete list. Updating a published profile
 * creates a draft. Mirrors `v1ClusterProfileUpdateEntity`.
 */
export interface UpdateClusterProfile {
  /** The annotations of the cluster profile. The `description` annotation holds its description. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the cluster profile. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the cluster profile. */
  name: string;
  /** The packs in the profile, ordered from the lowest layer to the highest. */
  packs?: Many<PackUpdateOptions> | undefined;
  /** The profile type, such as `cluster`, `infra` or `add-on`. */
  kind?: ProfileType | undefined;
  /** The version of the cluster profile, such as `1.2.0`. */
  version?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Changes to one pack of a profile. */
export interface UpdatePackOptions {
  /** The new version of the pack, such as `1.33.4`. Default: the current version. */
  tag?: string | undefined;
  /**
   * The complete values of the pack, as YAML. Default: the version's values from the registry, with the profile's
   * changes to them.
   */
  values?: string | undefined;
  /** An object to merge into the values: maps merge, lists replace, and null removes a key. */
  patch?: unknown | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The value of a profile variable on a cluster. Mirrors `v1SpectroClusterVariable`. */
export interface Variable {
  /** The name of the profile variable. */
  name: string;
  /** The value of the variable on this cluster. */
  value?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Operates on one cluster profile, identified by UID or as `name@version`. */
export class ClusterProfileHandle extends Calls {
  /** The uid. */
  declare readonly uid: string;

  /**
   * Gets the profile, including its packs.
   *
   * Calls `GET /v1/clusterprofiles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async get(call?: CallOptions): Promise<ClusterProfile> {
    return this._value('ClusterProfileHandle.get', {}, {}, call);
  }

  /**
   * Gets a summary of the profile.
   *
   * Calls `GET /v1/dashboard/clusterprofiles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async summary(call?: CallOptions): Promise<ClusterProfileSummary> {
    return this._value('ClusterProfileHandle.summary', {}, {}, call);
  }

  /**
   * Updates the profile's packs and version. Call `ClusterProfileHandle.publish` to make the changes available to
   * clusters.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/clusterprofiles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async update(options: AnyCase<UpdateClusterProfile> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.update', {}, options, call);
  }

  /**
   * Updates the profile's name, labels, annotations and version.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PATCH /v1/clusterprofiles/{uid}/metadata`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async updateMetadata(options: ClusterProfileMetadataOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.update_metadata', {}, options, call);
  }

  /**
   * Publishes the profile's draft. Clusters that use the profile get an update notification.
   *
   * Calls `PATCH /v1/clusterprofiles/{uid}/publish`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async publish(call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.publish', {}, {}, call);
  }

  /**
   * Deletes the profile. The driver's `delete_profile` also names the clusters that use it, and follows a saved
   * plan.
   *
   * Calls `DELETE /v1/clusterprofiles/{uid}`.
   *
   * @throws `STATE_CONFLICT` if clusters still use the profile.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.delete', {}, {}, call);
  }

  /**
   * Clones the profile and returns the UID of the copy.
   *
   * Calls `POST /v1/clusterprofiles/{uid}/clone`.
   */
  async copy(options: AnyCase<CopyProfileOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterProfileHandle.copy', {}, options, call);
  }

  /**
   * Exports the profile as a file for `ClusterProfiles.importFile`. Palette allows one export every 10 seconds.
   *
   * `format` is the format of the file.
   *
   * Calls `GET /v1/clusterprofiles/{uid}/export`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async export(options?: { format?: FileFormat | undefined } & CallOptions, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('ClusterProfileHandle.export', {}, options, call);
  }

  /**
   * Downloads the profile's packs as a `tar.gz` archive. Palette allows one download every 10 seconds.
   *
   * Calls `GET /v1/clusterprofiles/{uid}/spc/download`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async download(call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('ClusterProfileHandle.download', {}, {}, call);
  }

  /**
   * Lists the profile's packs and their values.
   *
   * Calls `GET /v1/clusterprofiles/{uid}/packs`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async packs(call?: CallOptions): Promise<List<AttachedPack>> {
    return this._list('ClusterProfileHandle.packs', {}, {}, call);
  }

  /**
   * Adds a pack to the draft and returns its UID.
   *
   * Calls `POST /v1/clusterprofiles/{uid}/packs`.
   */
  async addPack(options: AnyCase<ProfilePackOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterProfileHandle.add_pack', {}, options, call);
  }

  /**
   * Changes the version or the values of one pack in the draft. The other packs and all manifests stay. Call
   * `ClusterProfileHandle.publish` to make the change available to clusters.
   *
   * Calls `PUT /v1/clusterprofiles/{uid}/packs/{packName}`.
   *
   * @throws `NOT_FOUND` if the pack or its version does not exist. `STATE_CONFLICT` if the profile and the new
   * version change the same value.
   */
  updatePack(
    pack: string | ({ pack: string } & UpdatePackOptions & CallOptions),
    options?: UpdatePackOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void>;
  updatePack(pack: string, options?: UpdatePackOptions & CallOptions, call?: CallOptions): Promise<void>;
  async updatePack(
    pack: string | ({ pack: string } & UpdatePackOptions & CallOptions),
    options?: UpdatePackOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterProfileHandle.update_pack', named({ pack }), options, call);
  }

  /**
   * Removes a pack from the draft.
   *
   * Calls `DELETE /v1/clusterprofiles/{uid}/packs/{packName}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async removePack(pack: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.remove_pack', { pack }, {}, call);
  }

  /**
   * Lists the manifests that are attached to a pack.
   *
   * Calls `GET /v1/clusterprofiles/{uid}/packs/{packName}/manifests`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async manifests(pack: string, call?: CallOptions): Promise<List<Manifest>> {
    return this._list('ClusterProfileHandle.manifests', { pack }, {}, call);
  }

  /**
   * Lists the profile's variables.
   *
   * Calls `GET /v1/clusterprofiles/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such profile variable.
   */
  async variables(call?: CallOptions): Promise<ProfileVariable[]> {
    return this._value('ClusterProfileHandle.variables', {}, {}, call);
  }

  /**
   * Replaces all of the profile's variables.
   *
   * To keep a value, read it with `ClusterProfileHandle.variables`, and pass it back with your edits.
   *
   * Calls `PUT /v1/clusterprofiles/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such profile variable.
   */
  async replaceVariables(options?: AnyCase<VariablesOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.replace_variables', {}, options, call);
  }

  /**
   * Updates the profile's variables. Variables that do not exist yet are added.
   *
   * Calls `PATCH /v1/clusterprofiles/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such profile variable.
   */
  async updateVariables(options?: AnyCase<VariablesOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.update_variables', {}, options, call);
  }

  /**
   * Removes variables from the profile by name.
   *
   * Calls `DELETE /v1/clusterprofiles/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such profile variable.
   */
  async removeVariables(names: Many<string>, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.remove_variables', { names }, {}, call);
  }
}

/** Lists, creates, imports and deletes cluster profiles. */
export class ClusterProfiles extends Calls {
  /**
   * Lists the profiles that match the filter, one page at a time.
   *
   * Calls `POST /v1/dashboard/clusterprofiles`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<ClusterProfileFilter> & CallOptions, call?: CallOptions): Pages<ClusterProfileSummary> {
    return this._pages('ClusterProfiles.list', {}, () => definite(filter), call);
  }

  /**
   * Gets a profile and its packs by UID, or by name and version such as `infra@1.0.0`.
   *
   * Calls `GET /v1/clusterprofiles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async get(
    uid: string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile,
    call?: CallOptions,
  ): Promise<ClusterProfile> {
    return this._value('ClusterProfiles.get', { uid }, {}, call);
  }

  /**
   * Lists only the names, UIDs and versions of all profiles.
   *
   * Calls `GET /v1/dashboard/clusterprofiles/metadata`.
   *
   * @throws The errors that any API call can return.
   */
  async names(call?: CallOptions): Promise<List<ProfileName>> {
    return this._list('ClusterProfiles.names', {}, {}, call);
  }

  /**
   * Checks whether a name and version are available for a new profile.
   *
   * `version` selects one version of the profile.
   *
   * Calls `GET /v1/clusterprofiles/validate/name`.
   *
   * @throws The errors that any API call can return.
   */
  validateName(
    name: string | ({ name: string } & { version?: string | undefined } & CallOptions),
    options?: { version?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<void>;
  validateName(name: string, options?: { version?: string | undefined } & CallOptions, call?: CallOptions): Promise<void>;
  async validateName(
    name: string | ({ name: string } & { version?: string | undefined } & CallOptions),
    options?: { version?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterProfiles.validate_name', named({ name }), options, call);
  }

  /**
   * Creates a profile and returns its UID. Clusters can use the profile after it is published.
   *
   * Calls `POST /v1/clusterprofiles`.
   */
  async create(options: AnyCase<ClusterProfileOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterProfiles.create', {}, options, call);
  }

  /**
   * Validates the packs of a new profile, including their dependencies. Returns the problems, and creates nothing.
   *
   * Calls `POST /v1/clusterprofiles/validate/packs`.
   */
  async validate(options: AnyCase<ClusterProfileOptions> & CallOptions, call?: CallOptions): Promise<ClusterProblem[]> {
    return this._value('ClusterProfiles.validate', {}, options, call);
  }

  /**
   * Imports a profile from a file and returns its UID. Use `ClusterProfileHandle.export` to create the file.
   *
   * With `publish`, the imported profile is published.
   *
   * `format` is the format of the file.
   *
   * Calls `POST /v1/clusterprofiles/import/file`.
   *
   * @throws The errors that any API call can return.
   */
  async importFile(
    file: string | Uint8Array,
    options?: { format?: FileFormat | undefined; publish?: boolean | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<string> {
    return this._value('ClusterProfiles.import_file', { file }, options, call);
  }

  /**
   * Validates an exported profile and returns it as it would be imported.
   *
   * Calls `POST /v1/clusterprofiles/import/validate`.
   *
   * @throws The errors that any API call can return.
   */
  async validateImport(profile: unknown, call?: CallOptions): Promise<unknown> {
    return this._value('ClusterProfiles.validate_import', { profile }, {}, call);
  }

  /**
   * Deletes several profiles. Profiles that clusters still use are kept and listed in the result.
   *
   * Calls `DELETE /v1/clusterprofiles/bulk`.
   *
   * @throws The errors that any API call can return.
   */
  async deleteMany(
    uids: Many<string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile>,
    call?: CallOptions,
  ): Promise<BulkDeletion> {
    return this._value('ClusterProfiles.delete_many', { uids }, {}, call);
  }

  /**
   * Finds a profile by exact name and, optionally, version. Without a version, returns any version of the profile.
   *
   * `version` selects one version of the profile.
   *
   * A list entry shows one version and references the others, so this call resolves the UID of the requested
   * version.
   *
   * @throws `NOT_FOUND` if your API key cannot see a cluster profile with this name.
   */
  find(
    name: string | ({ name: string } & { version?: string | undefined } & CallOptions),
    options?: { version?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<ClusterProfile>;
  find(name: string, options?: { version?: string | undefined } & CallOptions, call?: CallOptions): Promise<ClusterProfile>;
  async find(
    name: string | ({ name: string } & { version?: string | undefined } & CallOptions),
    options?: { version?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<ClusterProfile> {
    return this._value('ClusterProfiles.find', named({ name }), options, call);
  }
}
