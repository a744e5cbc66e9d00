// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { Cluster } from './cluster.js';
import type { TemplateClusterName } from './cluster_template.js';
import type { Actor, Schedule } from './feature.js';
import type { Metadata, Reference } from './metadata.js';
import type { ClusterResourceMode } from './policy.js';
import type { WorkspaceCluster } from './workspace.js';

/** One backup of a cluster. Mirrors `v1BackupStatusMeta`. */
export interface Backup {
  /** The name of the backup. */
  name: string;
  /** The current status of the backup. */
  status: BackupStatus | null;
  /** The namespaces that the backup includes. */
  namespaces: string[];
  /** When the backup expires and is deleted. */
  expiry_date: string | null;
}

/** The content, location and schedule of backups. Mirrors `v1ClusterBackupConfig`. */
export interface BackupConfig {
  /** The name of the backup location. */
  location_name: string;
  /** The UID of the backup location. */
  location_uid: string;
  /** The backup's name. */
  name: string;
  /** The prefix for backup names. */
  prefix: string;
  /** The retention period of the backups, in hours. */
  keep_hours: number;
  /** Whether the backup includes persistent volumes. */
  include_all_disks: boolean;
  /** Which cluster-scoped resources the backup includes. */
  include_cluster_resource_mode: ClusterResourceMode | null;
  /** Whether the backup includes cluster-scoped resources. Superseded by `include_cluster_resource_mode`. */
  include_cluster_resources: boolean;
  /** The type of the backup location, such as `s3` or `minio`. */
  location_kind: string;
  /** The namespaces to back up. Empty means all namespaces. */
  namespaces: string[];
  /** The backup schedule, as a cron expression. */
  schedule: Schedule | null;
}

/** The resources that a backup includes. Mirrors `v1BackupStatusConfig`. */
export interface BackupContent {
  /** Whether the backup includes persistent volumes. */
  include_all_disks: boolean;
  /** Which cluster-scoped resources the backup includes. */
  include_cluster_resource_mode: ClusterResourceMode | null;
  /** Whether the backup includes cluster-scoped resources. Superseded by `include_cluster_resource_mode`. */
  include_cluster_resources: boolean;
  /** The namespaces that the backup includes. */
  namespaces: string[];
}

/** A reference to the location where a backup is stored. Mirrors `v1BackupLocationConfig`. */
export interface BackupLocationReference {
  /** The name of the backup location. */
  name: string;
  /** The type of the backup location. */
  kind: string;
  /** The UID of the backup location. */
  uid: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** A backup request and its results. Mirrors `v1ClusterBackupStatusMeta`. */
export interface BackupRequest {
  /** The user or system component that made the request. */
  actor: Actor | null;
  /** The Kubernetes resources that the backups include. */
  content: BackupContent | null;
  /** The location where the backups are stored. */
  location: BackupLocationReference | null;
  /** The UID of the backup request. */
  uid: string;
  /** The backups that the request created. */
  backups: Backup[];
  /** The restores that were made from these backups. */
  restores: RestoreReference[];
  /** The state of the backup request, as a free-form string from Palette. */
  state: string;
}

/** The status of a backup. Mirrors `v1BackupState`. */
export interface BackupStatus {
  /** When the backup was taken. */
  time: string | null;
  /** The state of the backup's deletion, as a free-form string from Palette. */
  delete_state: string;
  /** A human-readable message about the backup's status. */
  message: string;
  /** The state of the backup, as a free-form string from Palette. */
  state: string;
}

/** The backup schedule and backup history of a cluster. Mirrors `v1ClusterBackup`. */
export interface Backups {
  /** The backup configuration's metadata, including its name and UID. */
  metadata: Metadata;
  /** The cluster's backup schedule. */
  spec: BackupsSpec;
  /** The cluster's existing backups. */
  status: BackupsStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The backup schedule of a cluster. Mirrors `v1ClusterBackupSpec`. */
export interface BackupsSpec {
  /** The UID of the cluster that is backed up. */
  cluster_uid: string;
  /** The schedule and content of the backups. */
  config: BackupConfig | null;
}

/** The backup history of a cluster. Mirrors `v1ClusterBackupStatus`. */
export interface BackupsStatus {
  /** The backup requests and their results. */
  requests: BackupRequest[];
}

/** One restore of a backup to a cluster. Mirrors `v1ClusterRestoreStatusMeta`. */
export interface Restore {
  /** The user or system component that made the request. */
  actor: Actor | null;
  /** The name of the backup that was restored. */
  backup_name: string;
  /** The UID of the request that created the backup. */
  backup_request_uid: string;
  /** The UID of the restore request. */
  uid: string;
  /** The result of the restore. */
  result: RestoreResult | null;
  /** The cluster that the backup was taken from. */
  source: Reference | null;
  /** The state of the restore, as a free-form string from Palette. */
  state: string;
}

/** The backup to restore and the destination cluster. Mirrors `v1ClusterRestoreConfig`. */
export interface RestoreOptions {
  /** The name of the backup to restore. */
  backup_name: string;
  /** The UID of the request that created the backup. */
  backup_request_uid: string;
  /** The UID of the cluster to restore to. */
  cluster_uid: string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster;
  /** Which cluster-scoped resources to restore. */
  cluster_resources?: ClusterResourceMode | undefined;
  /** The namespaces to restore. Empty means all namespaces. */
  namespaces?: Many<string> | undefined;
  /** Whether restored services keep their original node ports. */
  preserve_node_ports?: boolean | undefined;
  /** Whether to restore persistent volumes. */
  restore_pvs?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A reference to a restore that was made from a backup. Mirrors `v1BackupRestoreStatusMeta`. */
export interface RestoreReference {
  /** The name of the backup that was restored. */
  backup_name: string;
  /** The cluster that the backup was restored to. */
  cluster: Reference | null;
  /** The state of the restore, as a free-form string from Palette. */
  state: string;
}

/** The result of a restore. Mirrors `v1RestoreStatusMeta`. */
export interface RestoreResult {
  /** Whether the restore succeeded. */
  is_succeeded: boolean;
  /** A human-readable message about the restore's result. */
  message: string;
  /** When the restore ran. */
  time: string | null;
}

/** The restore history of a cluster. Mirrors `v1ClusterRestore`. */
export interface Restores {
  /** The restore history's metadata, including its name and UID. */
  metadata: Metadata;
  /** Identifies the cluster that the backups were restored to. */
  spec: RestoresSpec;
  /** The cluster's restore operations and their results. */
  status: RestoresStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** Identifies the cluster that backups were restored to. Mirrors `v1ClusterRestoreSpec`. */
export interface RestoresSpec {
  /** The UID of the cluster that the restores belong to. */
  cluster_uid: string;
}

/** The list of restores to a cluster. Mirrors `v1ClusterRestoreStatus`. */
export interface RestoresStatus {
  /** The cluster's restore operations and their results. */
  restores: Restore[];
}
