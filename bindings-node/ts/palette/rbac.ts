// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { BindingType, RbacOptions, RoleKind, SubjectType } from './cluster_options.js';
import type { Metadata, Reference } from './metadata.js';

/** A set of Kubernetes role bindings that Palette manages on a cluster. Mirrors `v1ClusterRbac`. */
export interface Rbac {
  /** The metadata of the role binding set, including its name and UID. */
  metadata: Metadata;
  /** The role bindings in the set. */
  spec: RbacSpec;
  /** Any errors from applying the role bindings. */
  status: ResourceStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The contents of a set of role bindings. Mirrors `v1ClusterRbacSpec`. */
export interface RbacSpec {
  /** The role bindings in the set. */
  bindings: RoleBinding[];
  /** Whether Palette created these role bindings for its own use. */
  is_system: boolean;
  /** The resource that the set of role bindings belongs to. */
  related_object: Reference | null;
}

/** All role bindings of a cluster. Mirrors `v1ClusterRbacResourcesUpdateEntity`. */
export interface RbacsOptions {
  /** The complete list of role bindings. An empty list removes all role bindings. */
  rbacs?: Many<RbacOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** An error from applying a role binding or namespace quota. Mirrors `v1ClusterResourceError`. */
export interface ResourceError {
  /** A human-readable description of the error. */
  message: string;
  /** The name of the resource that failed. */
  name: string;
  /** The type of the resource that failed. */
  resource_type: string;
}

/** The result of applying role bindings or namespace quotas to a cluster. Mirrors `v1ClusterRbacStatus`. */
export interface ResourceStatus {
  /** The errors that occurred when Palette applied the resource. */
  errors: ResourceError[];
}

/** A Kubernetes role binding, which grants a role to subjects. Mirrors `v1ClusterRbacBinding`. */
export interface RoleBinding {
  /** The namespace that a `RoleBinding` applies to. */
  namespace: string;
  /** The role that is granted. */
  role: RoleReference | null;
  /** The users, groups and service accounts that are granted the role. */
  subjects: Subject[];
  /** The kind of binding: `RoleBinding` or `ClusterRoleBinding`. */
  kind: BindingType | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: BindingType | null;
}

/** A reference to a Kubernetes `Role` or `ClusterRole`. Mirrors `v1ClusterRoleRef`. */
export interface RoleReference {
  /** The kind of role: `Role` or `ClusterRole`. */
  kind: RoleKind | null;
  /** The name of the Kubernetes role. */
  name: string;
}

/** A subject of a role binding: a user, group or service account. Mirrors `v1ClusterRbacSubjects`. */
export interface Subject {
  /** The name of the user, group or service account that receives the role. */
  name: string;
  /** The namespace of the service account. */
  namespace: string;
  /** The kind of subject: user, group or service account. */
  kind: SubjectType | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: SubjectType | null;
}
