// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { Backup, BackupConfig } from './backup.js';
import type { Cluster } from './cluster.js';
import type { TemplateClusterName } from './cluster_template.js';
import type { Actor } from './feature.js';
import type { Metadata } from './metadata.js';
import type { BackupPolicy, ClusterResourceMode } from './policy.js';
import type { WorkspaceCluster } from './workspace.js';

/** The backup settings of a workspace and the clusters that they apply to. Mirrors `v1WorkspaceBackupConfig`. */
export interface WorkspaceBackupConfig {
  /** The schedule and content of the backups. */
  backup: BackupConfig | null;
  /** The UIDs of the clusters to back up. */
  cluster_uids: string[];
  /** Whether to back up all clusters in the workspace. */
  include_all_clusters: boolean;
}

/** The content and retention of a workspace backup. Mirrors `v1WorkspaceBackupStatusConfig`. */
export interface WorkspaceBackupContent {
  /** The backup's name. */
  name: string;
  /** The retention period of the backup, in hours. */
  keep_hours: number;
  /** Whether the backup includes persistent volumes. */
  include_all_disks: boolean;
  /** Which cluster-scoped resources the backup includes. */
  include_cluster_resource_mode: ClusterResourceMode | null;
  /**
   * Whether the backup includes cluster-scoped resources. Older Palette versions use this instead of
   * `include_cluster_resource_mode`.
   */
  include_cluster_resources: boolean;
  /** The namespaces that the backup includes. */
  namespaces: string[];
}

/** The schedule, content and clusters of a workspace's backups. Mirrors `v1WorkspaceBackupConfigEntity`. */
export interface WorkspaceBackupPolicy {
  /** The schedule and content of the backups. */
  backup: BackupPolicy;
  /** The UIDs of the clusters to back up. */
  clusters?: Many<string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster> | undefined;
  /** Whether to back up all clusters in the workspace. Default: true if `clusters` is empty. */
  all_clusters?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A request to back up a workspace. Mirrors `v1WorkspaceBackupStatusMeta`. */
export interface WorkspaceBackupRequest {
  /** The user or system component that made the request. */
  actor: Actor | null;
  /** The UID of the workspace backup request. */
  uid: string;
  /** The result of the backup request. */
  result: WorkspaceBackupResult | null;
}

/** The result of a request to back up a workspace. Mirrors `v1WorkspaceClusterBackupConfig`. */
export interface WorkspaceBackupResult {
  /** The backup's name. */
  name: string;
  /** The current status of the backup. */
  status: WorkspaceBackupState | null;
  /** When the backup was taken. */
  time: string | null;
  /** The backup of each cluster in the workspace. */
  clusters: WorkspaceClusterBackup[];
  /** The content and retention settings of the workspace backup. */
  content: WorkspaceBackupContent | null;
  /** When the backup was requested. */
  request_time: string | null;
}

/** The state of a workspace backup. Mirrors `v1WorkspaceBackupState`. */
export interface WorkspaceBackupState {
  /** The state of the backup's deletion, as a free-form string from Palette. */
  delete_state: string;
  /** The state of the backup, as a free-form string from Palette. */
  state: string;
}

/** The backup schedule and backup history of a workspace. Mirrors `v1WorkspaceBackup`. */
export interface WorkspaceBackups {
  /** The backup configuration's metadata, including its name and UID. */
  metadata: Metadata;
  /** The workspace's backup schedule. */
  spec: WorkspaceBackupsSpec;
  /** The workspace's existing backups. */
  status: WorkspaceBackupsStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The backup schedule of a workspace. Mirrors `v1WorkspaceBackupSpec`. */
export interface WorkspaceBackupsSpec {
  /** The schedule, content and clusters of the backups. */
  config: WorkspaceBackupConfig | null;
  /** The UID of the workspace. */
  workspace_uid: string;
}

/** The backup history of a workspace. Mirrors `v1WorkspaceBackupStatus`. */
export interface WorkspaceBackupsStatus {
  /** The backup requests and their results. */
  requests: WorkspaceBackupRequest[];
}

/** The backup of one cluster of a workspace. Mirrors `v1WorkspaceClusterBackupResponse`. */
export interface WorkspaceClusterBackup {
  /** The cluster's backup. */
  backup: Backup | null;
  /** The UID of the backup. */
  backup_uid: string;
  /** The name of the cluster that was backed up. */
  cluster_name: string;
  /** The UID of the cluster that was backed up. */
  cluster_uid: string;
}
