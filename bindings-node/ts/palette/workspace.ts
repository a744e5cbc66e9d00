// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many } from '../calls.js';
import type { Cluster } from './cluster.js';
import type { RbacOptions } from './cluster_options.js';
import type { TemplateClusterName } from './cluster_template.js';
import type { Metadata, MetadataOptions, Reference } from './metadata.js';
import type { GpuLimit, NamespaceResources } from './namespace.js';
import type { Rbac } from './rbac.js';
import type { WorkspaceBackupConfig, WorkspaceBackupPolicy, WorkspaceBackups } from './workspace_backup.js';
import type { WorkspaceRoles } from './workspace_role.js';

/** The allocated and used amounts of one resource. Mirrors `v1DashboardWorkspaceResourceAllocation`. */
export interface AllocatedResource {
  /** The amount of CPU or memory that is allocated. */
  allocated: number;
  /** The amount of CPU or memory that is in use. */
  used: number;
}

/** The desired clusters, namespaces and quotas of a workspace. Mirrors `v1WorkspaceClusterNamespacesEntity`. */
export interface UpdateWorkspace {
  /** The complete list of clusters. An empty list removes all clusters from the workspace. */
  clusters?: Many<WorkspaceClusterOptions | string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster> | undefined;
  /** The complete list of namespaces. An empty list removes all namespaces from the workspace. */
  namespaces?: Many<WorkspaceNamespaceOptions> | undefined;
  /** Maximum number of CPU cores for all namespaces combined. Default: no limit. */
  cpu_cores?: number | undefined;
  /** Maximum memory for all namespaces combined, in MiB. Default: no limit. */
  memory_mib?: number | undefined;
  /** Maximum number of GPUs for all namespaces combined. Default: no limit. */
  gpu_limit?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * A workspace: namespaces across several clusters, with shared quotas, role bindings and backups. Mirrors
 * `v1Workspace`.
 */
export interface Workspace {
  /** The workspace's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the workspace. */
  spec: WorkspaceSpec;
  /** The current status of the workspace. */
  status: WorkspaceStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/**
 * A reference to a cluster in a workspace or cluster group. Mirrors `v1WorkspaceClusterRef` and
 * `v1ClusterGroupClusterRef`.
 */
export interface WorkspaceCluster {
  /** The UID of a cluster in the workspace. */
  uid: string;
  /** The name of a cluster in the workspace. */
  name: string;
}

/** The resource quota of a namespace on one cluster. Mirrors `v1ClusterResourceAllocation`. */
export interface WorkspaceClusterLimits {
  /** The UID of the cluster that the resource limits apply to. */
  uid: string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster;
  /** Maximum number of CPU cores to use in this cluster. */
  cpu_cores?: number | undefined;
  /** Maximum memory to use in this cluster, in MiB. */
  memory_mib?: number | undefined;
  /** Maximum number of GPUs to use in this cluster. */
  gpu_limit?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster of a workspace. Mirrors `v1WorkspaceClusterRef`. */
export interface WorkspaceClusterOptions {
  /** The UID of a cluster in the workspace. */
  uid: string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster;
  /** The name of a cluster in the workspace. */
  name?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The resource quota of a namespace on one cluster. Mirrors `v1ClusterResourceAllocation`. */
export interface WorkspaceClusterResources {
  /** The UID of the cluster that the resource limits apply to. */
  cluster_uid: string;
  /** The CPU, memory and GPU limits. */
  resources: NamespaceResources | null;
}

/** An error from applying a workspace resource to a cluster. Mirrors `v1WorkspaceError`. */
export interface WorkspaceError {
  /** The UID of the cluster in which the error occurred. */
  cluster_uid: string;
  /** A human-readable description of the error. */
  message: string;
  /** The name of the resource that failed. */
  name: string;
  /** The type of the resource that failed. */
  resource_type: string;
}

/** The container images that are not allowed in a namespace. Mirrors `v1WorkspaceNamespaceImage`. */
export interface WorkspaceImages {
  /** The container images that are not allowed to run, such as `nginx:latest`. */
  denied: string[];
}

/** A namespace of a workspace. Mirrors `v1WorkspaceClusterNamespace`. */
export interface WorkspaceNamespace {
  /** The namespace name, or a regular expression if `is_regex` is set. */
  name: string;
  /** Whether the name is a regular expression. */
  is_regex: boolean;
  /** The container images that are not allowed in the namespace. */
  image: WorkspaceImages | null;
  /** The resource quotas of the namespace. */
  resources: WorkspaceNamespaceResources | null;
}

/** A namespace of a workspace. Mirrors `v1WorkspaceClusterNamespace`. */
export interface WorkspaceNamespaceOptions {
  /** The namespace name, or a regular expression if `is_regex` is set. */
  name: string;
  /** Whether the name is a regular expression. */
  is_regex?: boolean | undefined;
  /** The container images that are not allowed in the namespace, such as `nginx:latest`. */
  denied_images?: Many<string> | undefined;
  /** Maximum number of CPU cores on each cluster. */
  cpu_cores?: number | undefined;
  /** Maximum memory on each cluster, in MiB. */
  memory_mib?: number | undefined;
  /** Maximum number of GPUs on each cluster. */
  gpu_limit?: number | undefined;
  /** The quotas for specific clusters, which override the defaults. */
  clusters?: Many<WorkspaceClusterLimits> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The resource quotas of a namespace in a workspace. Mirrors `v1WorkspaceNamespaceResourceAllocation`. */
export interface WorkspaceNamespaceResources {
  /** The quotas for specific clusters, which override the default. */
  clusters: WorkspaceClusterResources[];
  /** The default quota, for clusters that have no specific quota. */
  default: NamespaceResources | null;
}

/** The resource usage of one namespace in a workspace. Mirrors `v1DashboardWorkspaceNamespaceAllocation`. */
export interface WorkspaceNamespaceUsage {
  /** The name of the namespace. */
  name: string;
  /** The namespace's combined resource usage across all clusters. */
  total: WorkspaceUsage | null;
}

/** Settings for a new workspace. Mirrors `v1WorkspaceEntity`. */
export interface WorkspaceOptions {
  /** The annotations of the workspace. The `description` annotation holds its description. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the workspace. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the workspace. */
  name: string;
  /** The clusters in the workspace. */
  clusters?: Many<WorkspaceClusterOptions | string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster> | undefined;
  /** The namespaces in the workspace. */
  namespaces?: Many<WorkspaceNamespaceOptions> | undefined;
  /** The workspace's Kubernetes role bindings. */
  rbacs?: Many<RbacOptions> | undefined;
  /** The schedule and content of the workspace's backups. */
  backup_policy?: WorkspaceBackupPolicy | undefined;
  /** Maximum number of CPU cores for all namespaces combined. Default: no limit. */
  cpu_cores?: number | undefined;
  /** Maximum memory for all namespaces combined, in MiB. Default: no limit. */
  memory_mib?: number | undefined;
  /** Maximum number of GPUs for all namespaces combined. Default: no limit. */
  gpu_limit?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The policies of a workspace. Mirrors `v1WorkspacePolicies`. */
export interface WorkspacePolicies {
  /** The backup policy of the workspace. */
  backup: WorkspaceBackupConfig | null;
}

/** The resource quota for all namespaces in a workspace combined. Mirrors `v1WorkspaceQuota`. */
export interface WorkspaceQuota {
  /** The CPU, memory and GPU limits. 0 means no limit. */
  resources: NamespaceResources | null;
}

/** The specification of a workspace. Mirrors `v1WorkspaceSpec`. */
export interface WorkspaceSpec {
  /** The clusters in the workspace. */
  clusters: WorkspaceCluster[];
  /** The namespaces in the workspace. */
  namespaces: WorkspaceNamespace[];
  /** The workspace's Kubernetes role bindings. */
  rbacs: Rbac[];
  /** The policies of the workspace, such as scheduled backups. */
  policies: WorkspacePolicies | null;
  /** The resource quota for all namespaces in the workspace combined. */
  quota: WorkspaceQuota | null;
}

/** The errors from applying a workspace to its clusters. Mirrors `v1WorkspaceStatus`. */
export interface WorkspaceStatus {
  /** The errors that occurred in the workspace's clusters. */
  errors: WorkspaceError[];
}

/** A summary of a workspace, as returned by list calls. Mirrors `v1DashboardWorkspace`. */
export interface WorkspaceSummary {
  /** The workspace's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the workspace. */
  spec: WorkspaceSummarySpec;
  /** The current status of the workspace. */
  status: WorkspaceSummaryStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The resource quota in a workspace summary. Mirrors `v1DashboardWorkspaceQuota`. */
export interface WorkspaceSummaryQuota {
  /** The CPU, memory and GPU limits. */
  resources: WorkspaceSummaryResources | null;
}

/** The CPU, memory and GPU limits in a workspace summary. Mirrors `v1DashboardWorkspaceQuotaResourceAllocation`. */
export interface WorkspaceSummaryResources {
  /** Maximum number of CPU cores that the workspace can use. */
  cpu: number;
  /** The limit on the GPUs that the workspace can use. */
  gpu: GpuLimit | null;
  /** Maximum memory that the workspace can use, in MiB. */
  memory: number;
}

/** The settings of a workspace, as shown in a summary of the workspace. Mirrors `v1DashboardWorkspaceSpec`. */
export interface WorkspaceSummarySpec {
  /** The clusters in the workspace. */
  clusters: Reference[];
  /** The names of the workspace's namespaces. */
  namespaces: string[];
  /** The resource quota for all namespaces in the workspace combined. */
  quota: WorkspaceSummaryQuota | null;
}

/** The resource usage of a workspace. Mirrors `v1DashboardWorkspaceStatus`. */
export interface WorkspaceSummaryStatus {
  /** The resource usage of each namespace. */
  namespaces: WorkspaceNamespaceUsage[];
  /** The combined resource usage of all namespaces. */
  total: WorkspaceUsage | null;
}

/** The CPU and memory usage of a workspace or namespace. Mirrors `v1DashboardWorkspaceAllocation`. */
export interface WorkspaceUsage {
  /** The workspace's CPU usage. */
  cpu: AllocatedResource | null;
  /** The workspace's memory usage. */
  memory: AllocatedResource | null;
}

/** Manages the workspaces of a project. */
export class Workspaces extends Calls {
  /** Gets a workspace's backup schedule and backups. Returns `null` if the workspace has never had a backup. */
  async backups(uid: string | Pick<Workspace, 'metadata'> | WorkspaceRoles, call?: CallOptions): Promise<WorkspaceBackups | null> {
    return this._value('Workspaces.backups', { uid }, {}, call);
  }

  /**
   * Updates a workspace's whole backup policy: its schedule and its content.
   *
   * The settings that you omit keep their values.
   */
  async setBackupPolicy(
    uid: string | Pick<Workspace, 'metadata'> | WorkspaceRoles,
    policy: AnyCase<WorkspaceBackupPolicy> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Workspaces.set_backup_policy', { uid }, policy, call);
  }

  /**
   * Lists all workspaces.
   *
   * Calls `GET /v1/dashboard/workspaces`.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<WorkspaceSummary>> {
    return this._list('Workspaces.list', {}, {}, call);
  }

  /**
   * Finds a workspace by exact name.
   *
   * @throws `NOT_FOUND` if your API key cannot see a workspace with this name.
   */
  async find(name: string, call?: CallOptions): Promise<Workspace> {
    return this._value('Workspaces.find', { name }, {}, call);
  }

  /**
   * Gets a workspace.
   *
   * Calls `GET /v1/workspaces/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async get(uid: string | Pick<Workspace, 'metadata'> | WorkspaceRoles, call?: CallOptions): Promise<Workspace> {
    return this._value('Workspaces.get', { uid }, {}, call);
  }

  /**
   * Creates a workspace and returns its UID.
   *
   * Calls `POST /v1/workspaces`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: AnyCase<WorkspaceOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Workspaces.create', {}, options, call);
  }

  /**
   * Updates a workspace's clusters, namespaces and quotas.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/workspaces/{uid}/clusterNamespaces`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async update(
    uid: string | Pick<Workspace, 'metadata'> | WorkspaceRoles,
    options?: AnyCase<UpdateWorkspace> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Workspaces.update', { uid }, options, call);
  }

  /**
   * Updates a workspace's name, labels and annotations.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/workspaces/{uid}/meta`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async updateMetadata(
    uid: string | Pick<Workspace, 'metadata'> | WorkspaceRoles,
    options: MetadataOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Workspaces.update_metadata', { uid }, options, call);
  }

  /**
   * Deletes a workspace. Its namespaces are kept on the clusters.
   *
   * Calls `DELETE /v1/workspaces/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async delete(uid: string | Pick<Workspace, 'metadata'> | WorkspaceRoles, call?: CallOptions): Promise<void> {
    await this._value('Workspaces.delete', { uid }, {}, call);
  }

  /**
   * Adds role bindings to all clusters of a workspace and returns their UID.
   *
   * Calls `POST /v1/workspaces/{uid}/clusterRbacs`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async createRbac(
    uid: string | Pick<Workspace, 'metadata'> | WorkspaceRoles,
    options?: AnyCase<RbacOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<string> {
    return this._value('Workspaces.create_rbac', { uid }, options, call);
  }

  /**
   * Updates a set of role bindings in a workspace.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async updateRbac(
    uid: string | Pick<Workspace, 'metadata'> | WorkspaceRoles,
    rbac: string | Pick<Rbac, 'metadata'>,
    options?: AnyCase<RbacOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Workspaces.update_rbac', { uid, rbac }, options, call);
  }

  /**
   * Deletes a set of role bindings from a workspace.
   *
   * Calls `DELETE /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async deleteRbac(
    uid: string | Pick<Workspace, 'metadata'> | WorkspaceRoles,
    rbac: string | Pick<Rbac, 'metadata'>,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Workspaces.delete_rbac', { uid, rbac }, {}, call);
  }
}
