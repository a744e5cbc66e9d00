// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Many, type Pages, definite, named } from '../calls.js';
import type { AttachedPack, PackUpdateOptions } from './attached_profile.js';
import type { ClusterFips } from './cluster_overview.js';
import type { Metadata, Reference } from './metadata.js';
import type { Pack, PackOptions, PackType } from './pack.js';
import type { ProfileVariable, VariableOptions, VariablesOptions } from './variable.js';

/**
 * The format of a file.
 *
 * Newer servers may send others.
 */
export const FileFormat = {
  /** YAML. */
  Yaml: 'yaml',
  /** JSON. */
  Json: 'json',
} as const;
export type FileFormat = (typeof FileFormat)[keyof typeof FileFormat];

/**
 * What a profile is for. Mirrors `v1ProfileType`.
 *
 * Newer servers may send others.
 */
export const ProfileType = {
  /** A whole cluster. */
  Cluster: 'cluster',
  /** The layers below the add-ons. */
  Infra: 'infra',
  /** Add-ons. */
  AddOn: 'add-on',
  /** Palette's own. */
  System: 'system',
} as const;
export type ProfileType = (typeof ProfileType)[keyof typeof ProfileType];

/**
 * Whom something belongs to. Mirrors `v1Scope`.
 *
 * Newer servers may send others.
 */
export const Scope = {
  /** To Palette itself. */
  System: 'system',
  /** To the tenant. */
  Tenant: 'tenant',
  /** To a project. */
  Project: 'project',
  /** To single resources. */
  Resource: 'resource',
} as const;
export type Scope = (typeof Scope)[keyof typeof Scope];

/** What became of a deletion of several things. Mirrors `v1BulkDeleteResponse`. */
export interface BulkDeletion {
  /** How many were deleted. */
  deleted_count: number;
  /** Those that were not, and why. */
  failures: DeletionFailure[];
  /** Whether it succeeded. */
  is_succeeded: boolean;
  /** A sentence. */
  message: string;
}

/** A cluster profile of one version. Mirrors `v1ClusterProfile`. */
export interface ClusterProfile {
  /** The version of the resource's schema. */
  api_version: string;
  /** The kind of resource. */
  kind: string;
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ClusterProfileSpec;
  /** Where it is in use. */
  status: ClusterProfileStatus;
  /** The same as `spec.version`. It is not enumerable. */
  readonly version: string;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which profiles to list. Mirrors `v1ClusterProfileFilterSpec`. */
export interface ClusterProfileFilter {
  /** Exactly this name. */
  name?: string;
  /** A part of the name. */
  name_contains?: string;
  /** Exactly this version. */
  version?: string;
  /** The clouds, e.g. `maas`. */
  clouds?: Many<string>;
  /** What they are for. */
  kinds?: Many<ProfileType>;
  /** With one of these tags. */
  tags?: Many<string>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Name, labels, annotations and version of a profile. Mirrors `v1ProfileMetaEntity`. */
export interface ClusterProfileMetadataOptions {
  /** Annotations, among them `description`. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The version, e.g. `1.2.0`. */
  version?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster profile as it is to be. Mirrors `v1ClusterProfileEntity`. */
export interface ClusterProfileOptions {
  /** Annotations, among them `description`. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name; unique together with the version. */
  name: string;
  /** The cloud, e.g. `maas`, or `all`. */
  cloud_type: string;
  /** The packs, from the lowest layer upwards. */
  packs?: Many<ProfilePackOptions> | undefined;
  /** What it is for. By default a whole cluster. */
  kind?: ProfileType | undefined;
  /** The variables. */
  variables?: Many<VariableOptions> | undefined;
  /** The version, e.g. `1.2.0`. By default `1.0.0`. */
  version?: string | undefined;
  /** Whether clusters can have it at once. */
  publish?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a profile consists of. Mirrors `v1ClusterProfileSpec`. */
export interface ClusterProfileSpec {
  /** The profile's version, e.g. `1.2.0`. */
  version: string;
  /** All versions of the profile. */
  versions: ClusterProfileVersion[];
  /** What clusters get. */
  published: ClusterProfileTemplate | null;
  /** What is being edited. */
  draft: ClusterProfileTemplate | null;
}

/** Where a profile is in use. Mirrors `v1ClusterProfileStatus`. */
export interface ClusterProfileStatus {
  /** Whether it is published. */
  is_published: boolean;
  /** Whether its values hold macros of the user. */
  has_user_macros: boolean;
  /** The clusters that use it. */
  in_use_clusters: Reference[];
  /** The uids of the clusters that use it. */
  in_use_cluster_uids: string[];
  /** Whether it follows FIPS. */
  fips: ClusterFips | null;
  /** The cluster templates that use it. */
  in_use_cluster_templates: Reference[];
  /** How its packs are. */
  pack: ProfilePacks | null;
}

/** A profile in a list. Mirrors `v1ClusterProfileSummary`. */
export interface ClusterProfileSummary {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ClusterProfileSpec;
  /** Where it is in use. */
  status: ClusterProfileStatus;
  /** The same as `spec.version`. It is not enumerable. */
  readonly version: string;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** The packs of a profile. Mirrors `v1ClusterProfileTemplate`. */
export interface ClusterProfileTemplate {
  /** The uid. */
  uid: string;
  /** The name. */
  name: string;
  /** The cloud, e.g. `maas` or `all`. */
  cloud_type: string;
  /** What it is for. */
  kind: ProfileType | null;
  /** The packs, from the lowest layer upwards. */
  packs: Pack[];
  /** The profile's version. */
  profile_version: string;
  /** Counts the changes. */
  version: number;
  /** What the copy belongs to. */
  related_object: Reference | null;
  /** The registries of its packs. */
  pack_server_refs: Reference[];
  /** What opens the registries. */
  pack_server_secret: string | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: ProfileType | null;
}

/** A version of a profile and its uid. Mirrors `v1ClusterProfileVersion`. */
export interface ClusterProfileVersion {
  /** The uid of the profile in that version. */
  uid: string;
  /** The version. */
  version: string;
}

/** The copy of a profile. Mirrors `v1ClusterProfileCloneMetaInputEntity`. */
export interface CopyProfileOptions {
  /** The name. */
  name: string;
  /** The project that gets it. By default the one of the call. */
  project_uid?: string | undefined;
  /** Whom it is to belong to. By default a project. */
  scope: Scope;
  /** The version. By default that of the original. */
  version?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Something that was not deleted. Mirrors `v1BulkDeleteFailure`. */
export interface DeletionFailure {
  /** Why not. */
  message: string;
  /** The name. */
  name: string;
  /** The uid. */
  uid: string;
}

/** A manifest of a pack. Mirrors `v1ManifestEntity`. */
export interface Manifest {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ManifestSpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** The content of a manifest. Mirrors `v1ManifestData`. */
export interface ManifestContent {
  /** The content, in YAML. */
  content: string;
  /** The digest. */
  digest: string;
}

/** What a manifest holds. Mirrors `v1ManifestSpec`. */
export interface ManifestSpec {
  /** What is being edited. */
  draft: ManifestContent | null;
  /** What clusters get. */
  published: ManifestContent | null;
}

/** A manifest of a new pack. Mirrors `v1ManifestInputEntity`. */
export interface NewManifestOptions {
  /** The content, in YAML. */
  content: string;
  /** The name. */
  name: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The name of a profile in one version. Mirrors `v1ClusterProfileMetadata`. */
export interface ProfileName {
  /** Name and uid. */
  metadata: Reference;
  /** Which version, and for which cloud. */
  spec: ProfileNameSpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which version of a profile, and for which cloud. Mirrors `v1ClusterProfileMetadata.spec`. */
export interface ProfileNameSpec {
  /** The cloud, e.g. `maas` or `all`. */
  cloud_type: string;
  /** The version. */
  version: string;
}

/** A profile on a cluster, with the cluster's own values. Mirrors `v1SpectroClusterProfileEntity`. */
export interface ProfileOptions {
  /** The profile's uid. */
  uid: string | Pick<ClusterProfile, 'metadata'>;
  /**
   * The uid of the attached profile that this one replaces: its former version. Without it an update adds the
   * profile a second time.
   */
  replaces?: string | undefined;
  /** Packs whose values differ from the profile's. */
  packs?: Many<PackOptions> | undefined;
  /** The profile's variables. */
  variables?: Many<Variable> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/**
 * A pack of a new profile. Either its uid says which one, or registry, name and tag do. Mirrors
 * `v1PackManifestEntity`.
 */
export interface ProfilePackOptions {
  /** The layer that it fills. */
  layer?: string | undefined;
  /** The manifests. */
  manifests?: Many<NewManifestOptions> | undefined;
  /** The name, e.g. `kubernetes`. */
  name: string;
  /** The registry's uid. */
  registry_uid?: string | undefined;
  /** The version's tag, which may move, e.g. `1.30.x`. */
  tag?: string | undefined;
  /** Where it comes from. */
  kind?: PackType | undefined;
  /** The uid in its registry. */
  pack_uid?: string | undefined;
  /** The values, in YAML. By default those of the registry. */
  values?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How many packs of a profile are past their time. Mirrors `v1ClusterProfilePackSummary`. */
export interface ProfilePacks {
  /** Packs that were deleted from their registry. */
  deleted: number;
  /** Packs that are deprecated. */
  deprecated: number;
  /** Packs that are disabled. */
  disabled: number;
}

/**
 * A cluster profile as it is to be. Packs that are left out are removed; a published profile gets a draft. Mirrors
 * `v1ClusterProfileUpdateEntity`.
 */
export interface UpdateClusterProfile {
  /** Annotations, among them `description`. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The packs, from the lowest layer upwards. */
  packs?: Many<PackUpdateOptions> | undefined;
  /** What it is for. */
  kind?: ProfileType | undefined;
  /** The version, e.g. `1.2.0`. */
  version?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A variable of a profile. Mirrors `v1SpectroClusterVariable`. */
export interface Variable {
  /** The name. */
  name: string;
  /** The value on this cluster. */
  value?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** One cluster profile, by its uid. */
export class ClusterProfileHandle extends Calls {
  /** The uid. */
  declare readonly uid: string;

  /**
   * The profile with its packs.
   *
   * Mirrors `GET /v1/clusterprofiles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async get(call?: CallOptions): Promise<ClusterProfile> {
    return this._value('ClusterProfileHandle.get', {}, {}, call);
  }

  /**
   * The profile as lists show it.
   *
   * Mirrors `GET /v1/dashboard/clusterprofiles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async summary(call?: CallOptions): Promise<ClusterProfileSummary> {
    return this._value('ClusterProfileHandle.summary', {}, {}, call);
  }

  /**
   * Replaces the profile's packs and version; see `ClusterProfileHandle.publish`.
   *
   * Mirrors `PUT /v1/clusterprofiles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async update(options: UpdateClusterProfile & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.update', {}, options, call);
  }

  /**
   * Replaces name, labels, annotations and version.
   *
   * Mirrors `PATCH /v1/clusterprofiles/{uid}/metadata`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async updateMetadata(options: ClusterProfileMetadataOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.update_metadata', {}, options, call);
  }

  /**
   * Publishes the draft: clusters that use the profile are notified of an update.
   *
   * Mirrors `PATCH /v1/clusterprofiles/{uid}/publish`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async publish(call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.publish', {}, {}, call);
  }

  /**
   * Deletes the profile.
   *
   * Mirrors `DELETE /v1/clusterprofiles/{uid}`.
   *
   * @throws `STATE_CONFLICT` while clusters use it, and as any call.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.delete', {}, {}, call);
  }

  /**
   * Makes a copy and returns its uid.
   *
   * Mirrors `POST /v1/clusterprofiles/{uid}/clone`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async copy(options: CopyProfileOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterProfileHandle.copy', {}, options, call);
  }

  /**
   * The profile as a file, for `ClusterProfiles.importFile`. The server allows one in ten seconds.
   *
   * Mirrors `GET /v1/clusterprofiles/{uid}/export`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async export(options?: { format?: FileFormat | undefined } & CallOptions, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('ClusterProfileHandle.export', {}, options, call);
  }

  /**
   * The profile as an archive (`tar.gz`) of its packs. The server allows one in ten seconds.
   *
   * Mirrors `GET /v1/clusterprofiles/{uid}/spc/download`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async download(call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('ClusterProfileHandle.download', {}, {}, call);
  }

  /**
   * The packs with their values.
   *
   * Mirrors `GET /v1/clusterprofiles/{uid}/packs`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async packs(call?: CallOptions): Promise<List<AttachedPack>> {
    return this._list('ClusterProfileHandle.packs', {}, {}, call);
  }

  /**
   * Adds a pack to the draft and returns its uid.
   *
   * Mirrors `POST /v1/clusterprofiles/{uid}/packs`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async addPack(options: ProfilePackOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterProfileHandle.add_pack', {}, options, call);
  }

  /**
   * Removes a pack from the draft.
   *
   * Mirrors `DELETE /v1/clusterprofiles/{uid}/packs/{packName}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async removePack(pack: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.remove_pack', { pack }, {}, call);
  }

  /**
   * The manifests of a pack.
   *
   * Mirrors `GET /v1/clusterprofiles/{uid}/packs/{packName}/manifests`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async manifests(pack: string, call?: CallOptions): Promise<List<Manifest>> {
    return this._list('ClusterProfileHandle.manifests', { pack }, {}, call);
  }

  /**
   * The profile's variables.
   *
   * Mirrors `GET /v1/clusterprofiles/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such profile variable.
   */
  async variables(call?: CallOptions): Promise<ProfileVariable[]> {
    return this._value('ClusterProfileHandle.variables', {}, {}, call);
  }

  /**
   * Makes these the profile's only variables.
   *
   * Mirrors `PUT /v1/clusterprofiles/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such profile variable.
   */
  async replaceVariables(options?: VariablesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.replace_variables', {}, options, call);
  }

  /**
   * Adds variables, or changes those that are there.
   *
   * Mirrors `PATCH /v1/clusterprofiles/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such profile variable.
   */
  async updateVariables(options?: VariablesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.update_variables', {}, options, call);
  }

  /**
   * Removes variables by their names.
   *
   * Mirrors `DELETE /v1/clusterprofiles/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such profile variable.
   */
  async removeVariables(names: Many<string>, call?: CallOptions): Promise<void> {
    await this._value('ClusterProfileHandle.remove_variables', { names }, {}, call);
  }
}

/** Cluster profiles. */
export class ClusterProfiles extends Calls {
  /**
   * The profiles, page by page.
   *
   * Mirrors `POST /v1/dashboard/clusterprofiles`.
   *
   * @throws Those of any call.
   */
  list(filter?: ClusterProfileFilter & CallOptions, call?: CallOptions): Pages<ClusterProfileSummary> {
    return this._pages('ClusterProfiles.list', {}, () => definite(filter), call);
  }

  /**
   * One profile with its packs, by its uid or its name with its version: `infra@1.0.0`.
   *
   * Mirrors `GET /v1/clusterprofiles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster profile.
   */
  async get(uid: string | Pick<ClusterProfile, 'metadata'>, call?: CallOptions): Promise<ClusterProfile> {
    return this._value('ClusterProfiles.get', { uid }, {}, call);
  }

  /**
   * The names and versions of all profiles, which is all that a look-up needs.
   *
   * Mirrors `GET /v1/dashboard/clusterprofiles/metadata`.
   *
   * @throws Those of any call.
   */
  async names(call?: CallOptions): Promise<List<ProfileName>> {
    return this._list('ClusterProfiles.names', {}, {}, call);
  }

  /**
   * Asks whether a new profile may have this name and version.
   *
   * Mirrors `GET /v1/clusterprofiles/validate/name`.
   *
   * @throws Those of any call.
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
   * Creates a profile and returns its uid. Clusters can have it once it is published.
   *
   * Mirrors `POST /v1/clusterprofiles`.
   *
   * @throws Those of any call.
   */
  async create(options: ClusterProfileOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterProfiles.create', {}, options, call);
  }

  /**
   * Creates a profile of what `ClusterProfileHandle.export` wrote, and returns its uid.
   *
   * Mirrors `POST /v1/clusterprofiles/import/file`.
   *
   * @throws Those of any call.
   */
  async importFile(
    file: string | Uint8Array,
    options?: { format?: FileFormat | undefined; publish?: boolean | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<string> {
    return this._value('ClusterProfiles.import_file', { file }, options, call);
  }

  /**
   * Checks the content of an exported file and answers it as it would be imported.
   *
   * Mirrors `POST /v1/clusterprofiles/import/validate`.
   *
   * @throws Those of any call.
   */
  async validateImport(profile: unknown, call?: CallOptions): Promise<unknown> {
    return this._value('ClusterProfiles.validate_import', { profile }, {}, call);
  }

  /**
   * Deletes several profiles. Those that clusters use stay, and are named.
   *
   * Mirrors `DELETE /v1/clusterprofiles/bulk`.
   *
   * @throws Those of any call.
   */
  async deleteMany(uids: Many<string | Pick<ClusterProfile, 'metadata'>>, call?: CallOptions): Promise<BulkDeletion> {
    return this._value('ClusterProfiles.delete_many', { uids }, {}, call);
  }

  /**
   * The profile with exactly this name and, if given, this version; without one, any version of it.
   *
   * A list shows one version of a profile and names the others, so that the version's own uid is taken from there.
   *
   * @throws `NOT_FOUND` if there is none that this key may see.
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
