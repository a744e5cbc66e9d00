// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { NamespaceOptions } from './cluster_options.js';
import type { Metadata, Reference } from './metadata.js';
import type { ResourceStatus } from './rbac.js';

/** The GPU limit for a namespace. Mirrors `v1GpuConfig`. */
export interface GpuLimit {
  /** Maximum number of GPUs. -1 means no limit. */
  limit: number;
  /** The vendor of the GPUs that the limit applies to. */
  provider: string;
}

/** A namespace that exists on a cluster. Mirrors `v1ClusterNamespace`. */
export interface Namespace {
  /** The name of the namespace. */
  namespace: string;
  /** The number of persistent volume claims in the namespace. */
  pvc_count: number;
}

/**
 * The resource quota for a namespace, or for all namespaces that match a pattern. Mirrors
 * `v1ClusterNamespaceResource`.
 */
export interface NamespaceLimits {
  /** The quota's metadata, including its name and UID. */
  metadata: Metadata;
  /** The resource quota and the namespaces that it applies to. */
  spec: NamespaceSpec;
  /** Any errors from applying the quota. */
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

/** The CPU, memory and GPU limits for a namespace. Mirrors `v1ClusterNamespaceResourceAllocation`. */
export interface NamespaceResources {
  /** Maximum number of CPU cores that the namespace can use. */
  cpu_cores: number;
  /** The limit on the GPUs that the namespace can use. */
  gpu: GpuLimit | null;
  /** Maximum memory that the namespace can use, in MiB. */
  memory_mib: number;
}

/** A resource quota and the namespaces that it applies to. Mirrors `v1ClusterNamespaceSpec`. */
export interface NamespaceSpec {
  /** Whether the name is a regular expression. */
  is_regex: boolean;
  /** The resource that the namespace belongs to. */
  related_object: Reference | null;
  /** The namespace's CPU, memory and GPU limits. */
  resources: NamespaceResources | null;
}

/** The resource quotas for all namespaces of a cluster. Mirrors `v1ClusterNamespaceResourcesUpdateEntity`. */
export interface NamespacesOptions {
  /** The complete list of namespace quotas. An empty list deletes all of these namespaces. */
  namespaces?: Many<NamespaceOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
