// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { ProfileSummary } from './cluster_overview.js';
import type { ClusterProfile, ClusterProfileTemplate, ClusterProfileVersion, ProfileOptions } from './cluster_profile.js';
import type { TemplateProfile } from './cluster_template.js';
import type { Metadata } from './metadata.js';
import type { Pack } from './pack.js';

/**
 * The approval state of a repave. Mirrors `v1ClusterRepaveState`.
 *
 * A newer server may return other values.
 */
export const RepaveState = {
  /** The repave is waiting for approval. */
  Pending: 'Pending',
  /** The repave was approved. */
  Approved: 'Approved',
  /** The change that required the repave was reverted. */
  Reverted: 'Reverted',
} as const;
export type RepaveState = (typeof RepaveState)[keyof typeof RepaveState];

/** The difference between the current and target configuration of a pack. Mirrors `v1SpectroClusterPackDiff`. */
export interface PackDifference {
  /** The pack before the change that causes the repave. */
  current: Pack | null;
  /** The pack after the change that causes the repave. */
  target: Pack | null;
  /** The keys of the pack values that the change modifies. */
  diff_config_keys: string[];
}

/**
 * A repave: a rolling replacement of a cluster's nodes that is caused by a configuration change. Mirrors
 * `v1SpectroClusterRepave`.
 */
export interface Repave {
  /** The repave's metadata, including its name and UID. */
  metadata: Metadata;
  /** The cause of the repave. */
  spec: RepaveSpec;
  /** The current status of the repave. */
  status: RepaveStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: RepaveState | null;
}

/** A proposed set of profiles to check for a repave. Mirrors `v1SpectroClusterPacksEntity`. */
export interface RepaveCheck {
  /** The proposed profiles, with their cluster-specific values. */
  profiles?: Many<ProfileOptions | string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** One reason for a repave. Mirrors `v1SpectroClusterRepaveReason`. */
export interface RepaveReason {
  /** A short machine-readable code for the reason. */
  code: string;
  /** A human-readable reason for the repave. */
  message: string;
  /** The pack change that requires the repave. */
  pack: PackDifference | null;
}

/** The cause of a repave. Mirrors `v1SpectroClusterRepaveSpec`. */
export interface RepaveSpec {
  /** The reasons why the repave is required. */
  reasons: RepaveReason[];
  /** The source of the change that requires the repave. */
  source: string;
  /** The UID of the cluster to repave. */
  spectro_cluster_uid: string;
}

/** The status of a repave. Mirrors `v1SpectroClusterRepaveStatus`. */
export interface RepaveStatus {
  /** The approval state of the repave. */
  state: RepaveState | null;
  /** A human-readable message about the repave's status. */
  message: string;
  /** When the state of the repave last changed. */
  repave_transition_time: string | null;
}

/** The result of checking whether a change requires a repave. Mirrors `v1SpectroClusterRepaveValidationResponse`. */
export interface RepaveValidation {
  /** Whether the change would replace nodes. */
  is_repave_required: boolean;
  /** The reasons why a repave is required. */
  reasons: RepaveReason[];
}
