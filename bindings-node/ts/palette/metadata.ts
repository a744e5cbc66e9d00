// Made by `make generate` from the definitions in palette-client.

/**
 * One step of provisioning or one statement about an object. Mirrors `v1ClusterCondition`.
 *
 * A condition that is false may still become true: Palette tries for ever.
 */
export interface Condition {
  /** What it is about, e.g. `ControlPlaneNodeAdditionDone`. */
  kind: string;
  /** `True`, `False` or `Unknown`. */
  status: string;
  /** One word for why. */
  reason: string;
  /** A sentence. */
  message: string;
  /** When it was last looked at. */
  last_probe_time: string | null;
  /** When its status last changed. */
  last_transition_time: string | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** Metadata of a stored resource. Mirrors `v1ObjectMeta`. */
export interface Metadata {
  /** Unique in space and time. */
  uid: string;
  /** The name. */
  name: string;
  /** Labels; the console shows them as tags. */
  labels: Record<string, string>;
  /** Annotations: scope, project, owner, permissions, gateway. */
  annotations: Record<string, string>;
  /** When it was created. */
  creation_timestamp: string | null;
  /** When its deletion was asked for. */
  deletion_timestamp: string | null;
  /** When it last changed. */
  last_modified_timestamp: string | null;
}

/** Name, labels and annotations of a workspace or a cluster group. Mirrors `v1ObjectMeta`. */
export interface MetadataOptions {
  /** Annotations, among them `description`. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A reference to another resource. Mirrors `v1ObjectReference`, `v1ObjectEntity` and the like. */
export interface Reference {
  /** The uid. */
  uid: string;
  /** The name. */
  name: string;
  /** What it is, e.g. `spectrocluster`. */
  kind: string;
}
