// Made by `make generate` from the definitions in palette-client.

import type { Reference } from './metadata.js';

/** The health of a cluster or gateway. Mirrors `v1SpectroClusterHealthStatus`. */
export interface Health {
  /** The health state: `Healthy` or `UnHealthy`, in varying capitalization. Absent during provisioning. */
  state: string;
  /** The problems that affect the cluster's health. */
  conditions: HealthCondition[];
  /** When the Palette agent last sent a heartbeat. */
  last_heart_beat_timestamp: string | null;
  /** The version of the Palette agent. */
  agent_version: string;
  /** Whether Palette reports it as healthy. This property is not enumerable. */
  readonly is_healthy: boolean;
}

/** A problem that affects the health of a cluster or gateway. Mirrors `v1SpectroClusterHealthCondition`. */
export interface HealthCondition {
  /** The type of the health problem. */
  kind: string;
  /** A human-readable description of the health problem. */
  message: string;
  /** The object that has the problem. */
  related_object: Reference | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}
