// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { ApplyAction } from './cluster.js';
import type { ProfileSummary } from './cluster_overview.js';
import type { ClusterProfile, ClusterProfileTemplate, ClusterProfileVersion } from './cluster_profile.js';
import type { TemplateProfile } from './cluster_template.js';
import type { Metadata, Reference } from './metadata.js';
import type { ManifestOptions, Pack, PackLayer, PackOptions, PackType } from './pack.js';
import type { Registry } from './registry.js';

/** A pack of an attached profile. Mirrors `v1ClusterProfilePacksEntity`. */
export interface AttachedPack {
  /** The attached pack's metadata, including its name and UID. */
  metadata: Metadata;
  /** The pack and its values. */
  spec: Pack;
  /** The version, such as `1.0.0`. This property is not enumerable. */
  readonly version: string;
  /** The tag that selects the version, such as `1.33.x`, or else the version. This property is not enumerable. */
  readonly tag: string;
  /** The pack's layer. This property is not enumerable. */
  readonly layer: PackLayer | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/**
 * A cluster profile that is attached to a cluster, with that cluster's pack values. Mirrors
 * `v1SpectroClusterProfile`.
 */
export interface AttachedProfile {
  /** The attached profile's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the attached profile. */
  spec: AttachedProfileSpec;
  /** The profile's version, such as `1.1.0`. Empty for the profile of a cluster group. */
  profile_version: string;
  /** The profile's packs. This property is not enumerable. */
  readonly packs: Pack[];
  /** The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack. This property is not enumerable. */
  readonly kubernetes_version: string | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The specification of an attached profile. Mirrors `v1SpectroClusterProfileSpec`. */
export interface AttachedProfileSpec {
  /** The cloud type, such as `maas`. */
  cloud_type: string;
  /** The profile type, such as `cluster`, `infra` or `add-on`. */
  kind: string;
  /** A revision counter. For the profile's version, such as `1.1.0`, see `AttachedProfile.profile_version`. */
  version: number;
  /** The packs in the profile. */
  packs: AttachedPack[];
  /** The resource that the attached profile belongs to. */
  related_object: Reference | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** A cluster definition to download: cluster profiles with custom pack values. Mirrors `v1ClusterDefinitionEntity`. */
export interface ClusterDefinitionOptions {
  /** The name of the cluster definition. */
  name: string;
  /** The cloud type, such as `maas`. */
  cloud_type: string;
  /** The profiles to include in the definition. */
  profiles?: Many<DefinedProfileOptions | string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster profile with custom pack values. Mirrors `v1ClusterDefinitionProfileEntity`. */
export interface DefinedProfileOptions {
  /** The packs whose values override the profile's. */
  packs?: Many<PackOptions> | undefined;
  /** The UID of the cluster profile. */
  uid: string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired state of a pack after an update. Mirrors `v1PackManifestUpdateEntity`. */
export interface PackUpdateOptions {
  /** The profile layer that the pack provides, such as `os`, `k8s` or `cni`. */
  layer?: string | undefined;
  /** The Kubernetes manifests attached to the pack. */
  manifests?: Many<ManifestOptions> | undefined;
  /** The name of the pack. */
  name: string;
  /** The UID of the registry that provides the pack. */
  registry_uid?: string | Pick<Registry, 'uid'> | undefined;
  /** The version tag, such as `1.30.x`. A tag can point to newer versions over time. */
  tag?: string | undefined;
  /** The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact. */
  kind?: PackType | undefined;
  /** The pack's UID in its registry. */
  pack_uid?: string | undefined;
  /** The pack's values, as YAML. */
  values?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The pack updates to approve on a cluster. Mirrors `v1ClusterNotificationUpdateEntity`. */
export interface PackUpdatesOptions {
  /** The attached profiles to update. */
  profiles?: Many<ProfileUpdateOptions> | undefined;
  /** When to apply the update. Default: immediately. */
  apply?: ApplyAction | undefined;
  /** The UID of the update notification to mark as resolved. */
  notification_uid?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired packs of one attached profile after an update. Mirrors `v1ClusterProfileNotificationUpdateEntity`. */
export interface ProfileUpdateOptions {
  /** The packs in the profile, ordered from the lowest layer to the highest. */
  packs?: Many<PackUpdateOptions> | undefined;
  /** The UID of the cluster profile. */
  uid: string | Pick<AttachedProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
