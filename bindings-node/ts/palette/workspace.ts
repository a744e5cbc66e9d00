// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Many } from '../calls.js';
import type { Cluster } from './cluster.js';
import type { RbacOptions } from './cluster_options.js';
import type { Metadata, MetadataOptions, Reference } from './metadata.js';
import type { GpuLimit, NamespaceResources } from './namespace.js';
import type { Rbac } from './rbac.js';
import type { WorkspaceBackupConfig, WorkspaceBackupPolicy, WorkspaceBackups } from './workspace_backup.js';

/** How much of a resource is used. Mirrors `v1DashboardWorkspaceResourceAllocation`. */
export interface AllocatedResource {
  /** What may be used. */
  allocated: number;
  /** What is used. */
  used: number;
}

/** Clusters, namespaces and limits of a workspace. Mirrors `v1WorkspaceClusterNamespacesEntity`. */
export interface UpdateWorkspace {
  /** The clusters; none removes all. */
  clusters?: Many<WorkspaceClusterOptions> | undefined;
  /** The namespaces; none removes all. */
  namespaces?: Many<WorkspaceNamespaceOptions> | undefined;
  /** The CPU cores that all namespaces together may use. By default there is no limit. */
  cpu_cores?: number | undefined;
  /** The memory that all namespaces together may use, in MiB. By default there is no limit. */
  memory_mib?: number | undefined;
  /** The GPUs that all namespaces together may use. By default there is no limit. */
  gpu_limit?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A workspace. Mirrors `v1Workspace`. */
export interface Workspace {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: WorkspaceSpec;
  /** How it is. */
  status: WorkspaceStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** A cluster of a workspace or a cluster group. Mirrors `v1WorkspaceClusterRef` and `v1ClusterGroupClusterRef`. */
export interface WorkspaceCluster {
  /** The cluster's uid. */
  uid: string;
  /** The cluster's name. */
  name: string;
}

/** What a namespace may use on one cluster. Mirrors `v1ClusterResourceAllocation`. */
export interface WorkspaceClusterLimits {
  /** The cluster's uid. */
  uid: string | Pick<Cluster, 'metadata'>;
  /** The most CPU cores. */
  cpu_cores?: number | undefined;
  /** The most memory, in MiB. */
  memory_mib?: number | undefined;
  /** The most GPUs. */
  gpu_limit?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster of a workspace. Mirrors `v1WorkspaceClusterRef`. */
export interface WorkspaceClusterOptions {
  /** The cluster's uid. */
  uid: string | Pick<Cluster, 'metadata'>;
  /** The cluster's name. */
  name?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a namespace may use on one cluster. Mirrors `v1ClusterResourceAllocation`. */
export interface WorkspaceClusterResources {
  /** The cluster's uid. */
  cluster_uid: string;
  /** What it may use. */
  resources: NamespaceResources | null;
}

/** Why something could not be set up on a cluster. Mirrors `v1WorkspaceError`. */
export interface WorkspaceError {
  /** The cluster's uid. */
  cluster_uid: string;
  /** A sentence. */
  message: string;
  /** The name of what could not be set up. */
  name: string;
  /** What it is. */
  resource_type: string;
}

/** Which images a namespace may not run. Mirrors `v1WorkspaceNamespaceImage`. */
export interface WorkspaceImages {
  /** The images, e.g. `nginx:latest`. */
  denied: string[];
}

/** A namespace of a workspace. Mirrors `v1WorkspaceClusterNamespace`. */
export interface WorkspaceNamespace {
  /** The name, or a pattern. */
  name: string;
  /** Whether the name is a regular expression. */
  is_regex: boolean;
  /** Which images it may not run. */
  image: WorkspaceImages | null;
  /** What it may use. */
  resources: WorkspaceNamespaceResources | null;
}

/** A namespace of a workspace. Mirrors `v1WorkspaceClusterNamespace`. */
export interface WorkspaceNamespaceOptions {
  /** The name, or a pattern. */
  name: string;
  /** Whether the name is a regular expression. */
  is_regex?: boolean | undefined;
  /** The images that it may not run, e.g. `nginx:latest`. */
  denied_images?: Many<string> | undefined;
  /** The most CPU cores on each cluster. */
  cpu_cores?: number | undefined;
  /** The most memory on each cluster, in MiB. */
  memory_mib?: number | undefined;
  /** The most GPUs on each cluster. */
  gpu_limit?: number | undefined;
  /** Clusters that have limits of their own. */
  clusters?: Many<WorkspaceClusterLimits> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a namespace of a workspace may use. Mirrors `v1WorkspaceNamespaceResourceAllocation`. */
export interface WorkspaceNamespaceResources {
  /** On clusters that have limits of their own. */
  clusters: WorkspaceClusterResources[];
  /** On every other cluster. */
  default: NamespaceResources | null;
}

/** What a namespace of a workspace uses. Mirrors `v1DashboardWorkspaceNamespaceAllocation`. */
export interface WorkspaceNamespaceUsage {
  /** The namespace. */
  name: string;
  /** On all clusters together. */
  total: WorkspaceUsage | null;
}

/** A new workspace. Mirrors `v1WorkspaceEntity`. */
export interface WorkspaceOptions {
  /** Annotations, among them `description`. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The clusters. */
  clusters?: Many<WorkspaceClusterOptions> | undefined;
  /** The namespaces. */
  namespaces?: Many<WorkspaceNamespaceOptions> | undefined;
  /** The role bindings. */
  rbacs?: Many<RbacOptions> | undefined;
  /** When backups are made by themselves, and what they hold. */
  backup_policy?: WorkspaceBackupPolicy | undefined;
  /** The CPU cores that all namespaces together may use. By default there is no limit. */
  cpu_cores?: number | undefined;
  /** The memory that all namespaces together may use, in MiB. By default there is no limit. */
  memory_mib?: number | undefined;
  /** The GPUs that all namespaces together may use. By default there is no limit. */
  gpu_limit?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What is done in a workspace by itself. Mirrors `v1WorkspacePolicies`. */
export interface WorkspacePolicies {
  /** Backups. */
  backup: WorkspaceBackupConfig | null;
}

/** What all namespaces of a workspace together may use. Mirrors `v1WorkspaceQuota`. */
export interface WorkspaceQuota {
  /** The resources; 0 means no limit. */
  resources: NamespaceResources | null;
}

/** What a workspace consists of. Mirrors `v1WorkspaceSpec`. */
export interface WorkspaceSpec {
  /** The clusters. */
  clusters: WorkspaceCluster[];
  /** The namespaces. */
  namespaces: WorkspaceNamespace[];
  /** The role bindings. */
  rbacs: Rbac[];
  /** What is done by itself. */
  policies: WorkspacePolicies | null;
  /** What all namespaces together may use. */
  quota: WorkspaceQuota | null;
}

/** What could not be set up in a workspace. Mirrors `v1WorkspaceStatus`. */
export interface WorkspaceStatus {
  /** What is wrong. */
  errors: WorkspaceError[];
}

/** A workspace in a list. Mirrors `v1DashboardWorkspace`. */
export interface WorkspaceSummary {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: WorkspaceSummarySpec;
  /** How it is. */
  status: WorkspaceSummaryStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a listed workspace may use. Mirrors `v1DashboardWorkspaceQuota`. */
export interface WorkspaceSummaryQuota {
  /** The resources. */
  resources: WorkspaceSummaryResources | null;
}

/** What a listed workspace may use. Mirrors `v1DashboardWorkspaceQuotaResourceAllocation`. */
export interface WorkspaceSummaryResources {
  /** CPU cores. */
  cpu: number;
  /** GPUs. */
  gpu: GpuLimit | null;
  /** Memory, in MiB. */
  memory: number;
}

/** What a listed workspace consists of. Mirrors `v1DashboardWorkspaceSpec`. */
export interface WorkspaceSummarySpec {
  /** The clusters. */
  clusters: Reference[];
  /** The names of the namespaces. */
  namespaces: string[];
  /** What all namespaces together may use. */
  quota: WorkspaceSummaryQuota | null;
}

/** What a workspace uses. Mirrors `v1DashboardWorkspaceStatus`. */
export interface WorkspaceSummaryStatus {
  /** Each namespace. */
  namespaces: WorkspaceNamespaceUsage[];
  /** All of them together. */
  total: WorkspaceUsage | null;
}

/** What is used. Mirrors `v1DashboardWorkspaceAllocation`. */
export interface WorkspaceUsage {
  /** CPU. */
  cpu: AllocatedResource | null;
  /** Memory. */
  memory: AllocatedResource | null;
}

/** Workspaces of a project. */
export class Workspaces extends Calls {
  /**
   * The backups of a workspace, and when they are made by themselves; nothing if there never was one.
   *
   * @throws As any call.
   */
  async backups(uid: string | Pick<Workspace, 'metadata'>, call?: CallOptions): Promise<WorkspaceBackups | null> {
    return this._value('Workspaces.backups', { uid }, {}, call);
  }

  /**
   * Says when backups of a workspace are made by themselves, and what they hold.
   *
   * @throws As any call.
   */
  async setBackupPolicy(uid: string | Pick<Workspace, 'metadata'>, policy: WorkspaceBackupPolicy & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Workspaces.set_backup_policy', { uid }, policy, call);
  }

  /**
   * All of them.
   *
   * Mirrors `GET /v1/dashboard/workspaces`.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<WorkspaceSummary>> {
    return this._list('Workspaces.list', {}, {}, call);
  }

  /**
   * The one with exactly this name.
   *
   * @throws `NOT_FOUND` if there is none that this key may see.
   */
  async find(name: string, call?: CallOptions): Promise<Workspace> {
    return this._value('Workspaces.find', { name }, {}, call);
  }

  /**
   * One workspace.
   *
   * Mirrors `GET /v1/workspaces/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async get(uid: string | Pick<Workspace, 'metadata'>, call?: CallOptions): Promise<Workspace> {
    return this._value('Workspaces.get', { uid }, {}, call);
  }

  /**
   * Creates a workspace and returns its uid.
   *
   * Mirrors `POST /v1/workspaces`.
   *
   * @throws Those of any call.
   */
  async create(options: WorkspaceOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Workspaces.create', {}, options, call);
  }

  /**
   * Replaces a workspace's clusters, namespaces and limits.
   *
   * Mirrors `PUT /v1/workspaces/{uid}/clusterNamespaces`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async update(uid: string | Pick<Workspace, 'metadata'>, options?: UpdateWorkspace & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Workspaces.update', { uid }, options, call);
  }

  /**
   * Replaces a workspace's name, labels and annotations.
   *
   * Mirrors `PUT /v1/workspaces/{uid}/meta`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async updateMetadata(uid: string | Pick<Workspace, 'metadata'>, options: MetadataOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Workspaces.update_metadata', { uid }, options, call);
  }

  /**
   * Deletes a workspace. Its namespaces stay on the clusters.
   *
   * Mirrors `DELETE /v1/workspaces/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async delete(uid: string | Pick<Workspace, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Workspaces.delete', { uid }, {}, call);
  }

  /**
   * Adds role bindings to all clusters of a workspace and returns their uid.
   *
   * Mirrors `POST /v1/workspaces/{uid}/clusterRbacs`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async createRbac(uid: string | Pick<Workspace, 'metadata'>, options?: RbacOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Workspaces.create_rbac', { uid }, options, call);
  }

  /**
   * Replaces role bindings.
   *
   * Mirrors `PUT /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async updateRbac(
    uid: string | Pick<Workspace, 'metadata'>,
    rbac: string | Pick<Rbac, 'metadata'>,
    options?: RbacOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Workspaces.update_rbac', { uid, rbac }, options, call);
  }

  /**
   * Deletes role bindings.
   *
   * Mirrors `DELETE /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.
   *
   * @throws `NOT_FOUND` if there is no such workspace.
   */
  async deleteRbac(uid: string | Pick<Workspace, 'metadata'>, rbac: string | Pick<Rbac, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Workspaces.delete_rbac', { uid, rbac }, {}, call);
  }
}
