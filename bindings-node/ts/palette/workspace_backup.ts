// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { Backup, BackupConfig } from './backup.js';
import type { Cluster } from './cluster.js';
import type { Actor } from './feature.js';
import type { Metadata } from './metadata.js';
import type { BackupPolicy, ClusterResourceMode } from './policy.js';

/** Which clusters of a workspace are backed up, and how. Mirrors `v1WorkspaceBackupConfig`. */
export interface WorkspaceBackupConfig {
  /** When, and what the backups hold. */
  backup: BackupConfig | null;
  /** The clusters' uids. */
  cluster_uids: string[];
  /** Whether all clusters are meant. */
  include_all_clusters: boolean;
}

/** What a backup of a workspace holds. Mirrors `v1WorkspaceBackupStatusConfig`. */
export interface WorkspaceBackupContent {
  /** The backup's name. */
  name: string;
  /** How long it is kept, in hours. */
  keep_hours: number;
  /** Whether disks are included. */
  include_all_disks: boolean;
  /** Which cluster-wide resources are included. */
  include_cluster_resource_mode: ClusterResourceMode | null;
  /** Whether cluster-wide resources are included; older versions say so. */
  include_cluster_resources: boolean;
  /** The namespaces. */
  namespaces: string[];
}

/** When and what to back up of a workspace. Mirrors `v1WorkspaceBackupConfigEntity`. */
export interface WorkspaceBackupPolicy {
  /** When, and what the backups hold. */
  backup: BackupPolicy;
  /** The clusters' uids. */
  clusters?: Many<string | Pick<Cluster, 'metadata'>> | undefined;
  /** Whether all clusters of the workspace are meant. By default they are if none is named. */
  all_clusters?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A request for backups of a workspace. Mirrors `v1WorkspaceBackupStatusMeta`. */
export interface WorkspaceBackupRequest {
  /** Who asked for it. */
  actor: Actor | null;
  /** The uid. */
  uid: string;
  /** What came of it. */
  result: WorkspaceBackupResult | null;
}

/** What came of a request for backups of a workspace. Mirrors `v1WorkspaceClusterBackupConfig`. */
export interface WorkspaceBackupResult {
  /** The backup's name. */
  name: string;
  /** Where it is. */
  status: WorkspaceBackupState | null;
  /** When it was made. */
  time: string | null;
  /** The backup of each cluster. */
  clusters: WorkspaceClusterBackup[];
  /** What it holds. */
  content: WorkspaceBackupContent | null;
  /** When it was asked for. */
  request_time: string | null;
}

/** Where a backup of a workspace is. Mirrors `v1WorkspaceBackupState`. */
export interface WorkspaceBackupState {
  /** Where its deletion is; a free word. */
  delete_state: string;
  /** Where it is; a free word. */
  state: string;
}

/** The backups of a workspace. Mirrors `v1WorkspaceBackup`. */
export interface WorkspaceBackups {
  /** Name and uid. */
  metadata: Metadata;
  /** When backups are made by themselves. */
  spec: WorkspaceBackupsSpec;
  /** The backups that there are. */
  status: WorkspaceBackupsStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** When backups of a workspace are made by themselves. Mirrors `v1WorkspaceBackupSpec`. */
export interface WorkspaceBackupsSpec {
  /** When, and what they hold. */
  config: WorkspaceBackupConfig | null;
  /** The workspace's uid. */
  workspace_uid: string;
}

/** The backups of a workspace that there are. Mirrors `v1WorkspaceBackupStatus`. */
export interface WorkspaceBackupsStatus {
  /** Each request for backups. */
  requests: WorkspaceBackupRequest[];
}

/** The backup of one cluster of a workspace. Mirrors `v1WorkspaceClusterBackupResponse`. */
export interface WorkspaceClusterBackup {
  /** The backup. */
  backup: Backup | null;
  /** The backup's uid. */
  backup_uid: string;
  /** The cluster's name. */
  cluster_name: string;
  /** The cluster's uid. */
  cluster_uid: string;
}
