// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { BindingType, RbacOptions, RoleKind, SubjectType } from './cluster_options.js';
import type { Metadata, Reference } from './metadata.js';

/** Role bindings on a cluster. Mirrors `v1ClusterRbac`. */
export interface Rbac {
  /** Name and uid. */
  metadata: Metadata;
  /** Who may do what. */
  spec: RbacSpec;
  /** Whether it could be done. */
  status: ResourceStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Who may do what on a cluster. Mirrors `v1ClusterRbacSpec`. */
export interface RbacSpec {
  /** The bindings. */
  bindings: RoleBinding[];
  /** Whether it is Palette's own. */
  is_system: boolean;
  /** What it belongs to. */
  related_object: Reference | null;
}

/** All role bindings of a cluster. Mirrors `v1ClusterRbacResourcesUpdateEntity`. */
export interface RbacsOptions {
  /** The role bindings; none removes all. */
  rbacs?: Many<RbacOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Why something could not be set up. Mirrors `v1ClusterResourceError`. */
export interface ResourceError {
  /** A sentence. */
  message: string;
  /** The name. */
  name: string;
  /** The kind of resource. */
  resource_type: string;
}

/** Whether role bindings or limits of namespaces could be set up. Mirrors `v1ClusterRbacStatus`. */
export interface ResourceStatus {
  /** What went wrong. */
  errors: ResourceError[];
}

/** Who gets which role. Mirrors `v1ClusterRbacBinding`. */
export interface RoleBinding {
  /** The namespace. */
  namespace: string;
  /** The role. */
  role: RoleReference | null;
  /** Who gets it. */
  subjects: Subject[];
  /** How far it reaches. */
  kind: BindingType | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: BindingType | null;
}

/** A role of Kubernetes. Mirrors `v1ClusterRoleRef`. */
export interface RoleReference {
  /** The kind of resource. */
  kind: RoleKind | null;
  /** The name. */
  name: string;
}

/** Who gets a role. Mirrors `v1ClusterRbacSubjects`. */
export interface Subject {
  /** The name. */
  name: string;
  /** The namespace. */
  namespace: string;
  /** The kind. */
  kind: SubjectType | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: SubjectType | null;
}
