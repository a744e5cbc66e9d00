// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { Cluster } from './cluster.js';
import type { Actor, Schedule } from './feature.js';
import type { Metadata, Reference } from './metadata.js';
import type { ClusterResourceMode } from './policy.js';

/** A backup. Mirrors `v1BackupStatusMeta`. */
export interface Backup {
  /** The name. */
  name: string;
  /** Where it is. */
  status: BackupStatus | null;
  /** The namespaces that it holds. */
  namespaces: string[];
  /** When it is deleted. */
  expiry_date: string | null;
}

/** What a backup holds, and when it is made by itself. Mirrors `v1ClusterBackupConfig`. */
export interface BackupConfig {
  /** The location's name. */
  location_name: string;
  /** Where they are stored. */
  location_uid: string;
  /** The backup's name. */
  name: string;
  /** The prefix of the backups' names. */
  prefix: string;
  /** How long they are kept, in hours. */
  keep_hours: number;
  /** Whether disks are included. */
  include_all_disks: boolean;
  /** Which cluster-wide resources are included. */
  include_cluster_resource_mode: ClusterResourceMode | null;
  /** Whether cluster-wide resources are included; older than the mode. */
  include_cluster_resources: boolean;
  /** The location's kind, e.g. `s3` or `minio`. */
  location_kind: string;
  /** The namespaces; all if there are none. */
  namespaces: string[];
  /** When, in cron's syntax. */
  schedule: Schedule | null;
}

/** What a backup holds. Mirrors `v1BackupStatusConfig`. */
export interface BackupContent {
  /** Whether disks are included. */
  include_all_disks: boolean;
  /** Which cluster-wide resources are included. */
  include_cluster_resource_mode: ClusterResourceMode | null;
  /** Whether cluster-wide resources are included; older than the mode. */
  include_cluster_resources: boolean;
  /** The namespaces. */
  namespaces: string[];
}

/** Where a backup is stored. Mirrors `v1BackupLocationConfig`. */
export interface BackupLocationReference {
  /** The name. */
  name: string;
  /** The kind. */
  kind: string;
  /** The uid. */
  uid: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** A request for backups, and what came of it. Mirrors `v1ClusterBackupStatusMeta`. */
export interface BackupRequest {
  /** Who asked for it. */
  actor: Actor | null;
  /** What they hold. */
  content: BackupContent | null;
  /** Where they are stored. */
  location: BackupLocationReference | null;
  /** The uid. */
  uid: string;
  /** The backups. */
  backups: Backup[];
  /** What was restored of them. */
  restores: RestoreReference[];
  /** Where it is; a free word. */
  state: string;
}

/** Where a backup is. Mirrors `v1BackupState`. */
export interface BackupStatus {
  /** When it was made. */
  time: string | null;
  /** Where its deletion is; a free word. */
  delete_state: string;
  /** A sentence. */
  message: string;
  /** Where it is; a free word. */
  state: string;
}

/** The backups of a cluster. Mirrors `v1ClusterBackup`. */
export interface Backups {
  /** Name and uid. */
  metadata: Metadata;
  /** When backups are made by themselves. */
  spec: BackupsSpec;
  /** The backups that there are. */
  status: BackupsStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** When backups are made by themselves. Mirrors `v1ClusterBackupSpec`. */
export interface BackupsSpec {
  /** The cluster's uid. */
  cluster_uid: string;
  /** What is made, and when. */
  config: BackupConfig | null;
}

/** The backups that there are. Mirrors `v1ClusterBackupStatus`. */
export interface BackupsStatus {
  /** The requests for backups, with what came of them. */
  requests: BackupRequest[];
}

/** Something that was restored to a cluster. Mirrors `v1ClusterRestoreStatusMeta`. */
export interface Restore {
  /** Who asked for it. */
  actor: Actor | null;
  /** The backup's name. */
  backup_name: string;
  /** The uid of the request that made the backup. */
  backup_request_uid: string;
  /** The uid of the request. */
  uid: string;
  /** How it ended. */
  result: RestoreResult | null;
  /** The cluster that the backup was made of. */
  source: Reference | null;
  /** Where it is; a free word. */
  state: string;
}

/** What to restore, and to which cluster. Mirrors `v1ClusterRestoreConfig`. */
export interface RestoreOptions {
  /** The backup's name. */
  backup_name: string;
  /** The uid of the request that made the backup. */
  backup_request_uid: string;
  /** The cluster to restore to. */
  cluster_uid: string | Pick<Cluster, 'metadata'>;
  /** Which cluster-wide resources are restored. */
  cluster_resources?: ClusterResourceMode | undefined;
  /** The namespaces to restore; all if there are none. */
  namespaces?: Many<string> | undefined;
  /** Whether services keep their node ports. */
  preserve_node_ports?: boolean | undefined;
  /** Whether disks are restored. */
  restore_pvs?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Something that was restored of a backup. Mirrors `v1BackupRestoreStatusMeta`. */
export interface RestoreReference {
  /** The backup's name. */
  backup_name: string;
  /** The cluster that it was restored to. */
  cluster: Reference | null;
  /** Where it is; a free word. */
  state: string;
}

/** How a restore ended. Mirrors `v1RestoreStatusMeta`. */
export interface RestoreResult {
  /** Whether it succeeded. */
  is_succeeded: boolean;
  /** A sentence. */
  message: string;
  /** When. */
  time: string | null;
}

/** What was restored to a cluster. Mirrors `v1ClusterRestore`. */
export interface Restores {
  /** Name and uid. */
  metadata: Metadata;
  /** The cluster. */
  spec: RestoresSpec;
  /** What was restored. */
  status: RestoresStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** The cluster that something was restored to. Mirrors `v1ClusterRestoreSpec`. */
export interface RestoresSpec {
  /** The cluster's uid. */
  cluster_uid: string;
}

/** What was restored to a cluster. Mirrors `v1ClusterRestoreStatus`. */
export interface RestoresStatus {
  /** What was restored. */
  restores: Restore[];
}
