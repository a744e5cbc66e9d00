// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { ApplyAction } from './cluster.js';
import type { ClusterProfile } from './cluster_profile.js';
import type { Metadata, Reference } from './metadata.js';
import type { ManifestOptions, Pack, PackOptions, PackType } from './pack.js';

/** A pack of an attached profile. Mirrors `v1ClusterProfilePacksEntity`. */
export interface AttachedPack {
  /** Name and uid. */
  metadata: Metadata;
  /** The pack with its values. */
  spec: Pack;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** A profile that is attached to a cluster, with the packs' values there. Mirrors `v1SpectroClusterProfile`. */
export interface AttachedProfile {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: AttachedProfileSpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What an attached profile consists of. Mirrors `v1SpectroClusterProfileSpec`. */
export interface AttachedProfileSpec {
  /** The cloud. */
  cloud_type: string;
  /** What it is for. */
  kind: string;
  /** Counts the changes. */
  version: number;
  /** The packs. */
  packs: AttachedPack[];
  /** What it belongs to. */
  related_object: Reference | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** Profiles with values of one's own, to download. Mirrors `v1ClusterDefinitionEntity`. */
export interface ClusterDefinitionOptions {
  /** The name. */
  name: string;
  /** The cloud, e.g. `maas`. */
  cloud_type: string;
  /** The profiles. */
  profiles?: Many<DefinedProfileOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A profile with values of one's own. Mirrors `v1ClusterDefinitionProfileEntity`. */
export interface DefinedProfileOptions {
  /** The packs whose values differ. */
  packs?: Many<PackOptions> | undefined;
  /** The profile's uid. */
  uid: string | Pick<ClusterProfile, 'metadata'>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A pack as an update is to leave it. Mirrors `v1PackManifestUpdateEntity`. */
export interface PackUpdateOptions {
  /** The layer that it fills. */
  layer?: string | undefined;
  /** The manifests. */
  manifests?: Many<ManifestOptions> | undefined;
  /** The name. */
  name: string;
  /** The registry's uid. */
  registry_uid?: string | undefined;
  /** The version's tag, which may move, e.g. `1.30.x`. */
  tag?: string | undefined;
  /** Where it comes from. */
  kind?: PackType | undefined;
  /** The pack's uid in its registry. */
  pack_uid?: string | undefined;
  /** The values, in YAML. */
  values?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An update of packs to approve. Mirrors `v1ClusterNotificationUpdateEntity`. */
export interface PackUpdatesOptions {
  /** The profiles. */
  profiles?: Many<ProfileUpdateOptions> | undefined;
  /** When it is carried out. By default at once. */
  apply?: ApplyAction | undefined;
  /** The notification about it; it is then settled. */
  notification_uid?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The packs of one attached profile as an update is to leave them. Mirrors
 * `v1ClusterProfileNotificationUpdateEntity`.
 */
export interface ProfileUpdateOptions {
  /** The packs, from the lowest layer upwards. */
  packs?: Many<PackUpdateOptions> | undefined;
  /** The profile's uid. */
  uid: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}
