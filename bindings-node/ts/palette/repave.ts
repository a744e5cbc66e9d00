// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { ProfileOptions } from './cluster_profile.js';
import type { Metadata } from './metadata.js';
import type { Pack } from './pack.js';

/**
 * Where a repave is. Mirrors `v1ClusterRepaveState`.
 *
 * Newer servers may send others.
 */
export const RepaveState = {
  /** It waits for approval. */
  Pending: 'Pending',
  /** It was approved. */
  Approved: 'Approved',
  /** The change was undone. */
  Reverted: 'Reverted',
} as const;
export type RepaveState = (typeof RepaveState)[keyof typeof RepaveState];

/** How a pack differs. Mirrors `v1SpectroClusterPackDiff`. */
export interface PackDifference {
  /** The pack as it is. */
  current: Pack | null;
  /** The pack as it is to be. */
  target: Pack | null;
  /** The keys that differ. */
  diff_config_keys: string[];
}

/** A repave. Mirrors `v1SpectroClusterRepave`. */
export interface Repave {
  /** Name and uid. */
  metadata: Metadata;
  /** Why it is needed. */
  spec: RepaveSpec;
  /** Where it is. */
  status: RepaveStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Profiles as they would be. Mirrors `v1SpectroClusterPacksEntity`. */
export interface RepaveCheck {
  /** The profiles with the cluster's own values. */
  profiles?: Many<ProfileOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** One reason for a repave. Mirrors `v1SpectroClusterRepaveReason`. */
export interface RepaveReason {
  /** One word. */
  code: string;
  /** A sentence. */
  message: string;
  /** The pack that differs. */
  pack: PackDifference | null;
}

/** Why a repave is needed. Mirrors `v1SpectroClusterRepaveSpec`. */
export interface RepaveSpec {
  /** The reasons. */
  reasons: RepaveReason[];
  /** Who caused it. */
  source: string;
  /** The cluster. */
  spectro_cluster_uid: string;
}

/** Where a repave is. Mirrors `v1SpectroClusterRepaveStatus`. */
export interface RepaveStatus {
  /** Where it is. */
  state: RepaveState | null;
  /** A sentence. */
  message: string;
  /** When that last changed. */
  repave_transition_time: string | null;
}

/** Whether a change would need a repave. Mirrors `v1SpectroClusterRepaveValidationResponse`. */
export interface RepaveValidation {
  /** Whether nodes would be replaced. */
  is_repave_required: boolean;
  /** Why. */
  reasons: RepaveReason[];
}
