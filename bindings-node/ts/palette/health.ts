// Made by `make generate` from the definitions in palette-client.

import type { Reference } from './metadata.js';

/** How a cluster or a gateway feels. Mirrors `v1SpectroClusterHealthStatus`. */
export interface Health {
  /** `Healthy` or `UnHealthy`, in varying spelling; absent while it is being provisioned. */
  state: string;
  /** What is wrong. */
  conditions: HealthCondition[];
  /** When its agent last reported. */
  last_heart_beat_timestamp: string | null;
  /** The agent's version. */
  agent_version: string;
}

/** One thing that is wrong. Mirrors `v1SpectroClusterHealthCondition`. */
export interface HealthCondition {
  /** What it is about. */
  kind: string;
  /** A sentence. */
  message: string;
  /** Whom it concerns. */
  related_object: Reference | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}
