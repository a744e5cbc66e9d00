// Made by `make generate` from the definitions in palette-client.

/**
 * A status condition of a resource, such as one provisioning step.
 *
 * A false condition can still become true, because Palette retries indefinitely.
 *
 * Mirrors `v1ClusterCondition`.
 */
export interface Condition {
  /** The condition type, such as `ControlPlaneNodeAdditionDone`. */
  kind: string;
  /** The status of the condition: `True`, `False` or `Unknown`. */
  status: string;
  /** A short machine-readable reason for the condition. */
  reason: string;
  /** A human-readable message about the status condition. */
  message: string;
  /** When the condition was last checked. */
  last_probe_time: string | null;
  /** When the status of the condition last changed. */
  last_transition_time: string | null;
  /** Whether the status of the condition is `True`. This property is not enumerable. */
  readonly is_true: boolean;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** The metadata of a Palette resource: its name, UID, labels, annotations and timestamps. Mirrors `v1ObjectMeta`. */
export interface Metadata {
  /** The unique identifier of the resource. */
  uid: string;
  /** The name of the resource. */
  name: string;
  /** The labels of the resource. The Palette console shows them as tags. */
  labels: Record<string, string>;
  /** The annotations of the resource, which record its scope, project, owner, permissions and gateway. */
  annotations: Record<string, string>;
  /** When the resource was created. */
  creation_timestamp: string | null;
  /** When deletion of the resource was requested. */
  deletion_timestamp: string | null;
  /** When the resource was last modified. */
  last_modified_timestamp: string | null;
  /** The UID of the gateway that the resource belongs to. This property is not enumerable. */
  readonly gateway_uid?: string | null;
  /** The UID of the project that the resource belongs to. This property is not enumerable. */
  readonly project_uid?: string | null;
  /** The labels as tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags?: string[];
}

/** The name, labels and annotations of a workspace or cluster group. Mirrors `v1ObjectMeta`. */
export interface MetadataOptions {
  /** The annotations of the resource. The `description` annotation holds its description. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the resource. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the resource. */
  name: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A reference to another resource. Mirrors `v1ObjectReference`, `v1ObjectEntity` and the like. */
export interface Reference {
  /** The UID of the referenced object. */
  uid: string;
  /** The name of the referenced object. */
  name: string;
  /** The kind of the referenced resource, such as `spectrocluster`. */
  kind: string;
}
