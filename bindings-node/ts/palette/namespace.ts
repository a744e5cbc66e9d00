// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { NamespaceOptions } from './cluster_options.js';
import type { Metadata, Reference } from './metadata.js';
import type { ResourceStatus } from './rbac.js';

/** GPUs that a namespace may use. Mirrors `v1GpuConfig`. */
export interface GpuLimit {
  /** The most; -1 means no limit. */
  limit: number;
  /** The maker. */
  provider: string;
}

/** A namespace that is there. Mirrors `v1ClusterNamespace`. */
export interface Namespace {
  /** The name. */
  namespace: string;
  /** The number of volumes that it claims. */
  pvc_count: number;
}

/** What a namespace, or all whose names fit, may use. Mirrors `v1ClusterNamespaceResource`. */
export interface NamespaceLimits {
  /** Name and uid. */
  metadata: Metadata;
  /** What it may use. */
  spec: NamespaceSpec;
  /** Whether it could be set up. */
  status: ResourceStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a namespace may use. Mirrors `v1ClusterNamespaceResourceAllocation`. */
export interface NamespaceResources {
  /** CPU cores. */
  cpu_cores: number;
  /** GPUs. */
  gpu: GpuLimit | null;
  /** Memory, in MiB. */
  memory_mib: number;
}

/** Which namespaces are meant, and what they may use. Mirrors `v1ClusterNamespaceSpec`. */
export interface NamespaceSpec {
  /** Whether the name is a regular expression. */
  is_regex: boolean;
  /** What it belongs to. */
  related_object: Reference | null;
  /** What they may use. */
  resources: NamespaceResources | null;
}

/** The limits of all namespaces of a cluster. Mirrors `v1ClusterNamespaceResourcesUpdateEntity`. */
export interface NamespacesOptions {
  /** The limits; none removes all. */
  namespaces?: Many<NamespaceOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}
