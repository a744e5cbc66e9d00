// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { BackupLocation } from './backup_location.js';

/**
 * Which cluster-scoped resources a backup includes. Mirrors `v1IncludeClusterResourceMode`.
 *
 * A newer server may return other values.
 */
export const ClusterResourceMode = {
  /** Include all cluster-scoped Kubernetes resources. */
  Always: 'Always',
  /** Include only the cluster-scoped resources that the selected namespaces refer to. */
  Auto: 'Auto',
  /** Include no cluster-scoped Kubernetes resources. */
  Never: 'Never',
} as const;
export type ClusterResourceMode = (typeof ClusterResourceMode)[keyof typeof ClusterResourceMode];

/** The schedule, content and location of a cluster's backups. Mirrors `v1ClusterBackupConfig`. */
export interface BackupPolicy {
  /** The prefix for backup names. */
  prefix?: string | undefined;
  /** The backup's name. */
  name?: string | undefined;
  /** The UID of the backup location. */
  location_uid: string | Pick<BackupLocation, 'metadata'>;
  /** The name of the backup location. */
  location_name?: string | undefined;
  /** The type of the backup location, such as `s3` or `minio`. */
  location_kind?: string | undefined;
  /** The schedule, as a cron expression. */
  schedule?: string | undefined;
  /** The retention period of the backups, in hours. */
  keep_hours?: number | undefined;
  /** Whether the backup includes persistent volumes. Default: the existing policy's value, or true. */
  include_all_disks?: boolean | undefined;
  /** Which cluster-scoped resources the backup includes. */
  cluster_resources?: ClusterResourceMode | undefined;
  /** The namespaces to back up. Empty means all namespaces. */
  namespaces?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The OS patching schedule for the nodes. Mirrors `v1OsPatchConfig`. */
export interface OsPatchPolicy {
  /** Whether to patch a node when it first boots. */
  on_boot?: boolean | undefined;
  /** Whether to reboot a node if a patch requires it. */
  reboot_if_required?: boolean | undefined;
  /** The schedule, as a cron expression. */
  schedule?: string | undefined;
  /** The time after which to run a one-time patch. */
  once_after?: string | Date | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The schedules of a cluster's compliance scans, as cron expressions. Mirrors `v1ClusterComplianceScheduleConfig`. */
export interface ScanPolicy {
  /** The cron schedule for kube-bench, the CIS configuration security scan. */
  kube_bench?: string | undefined;
  /** The cron schedule for kube-hunter, the penetration test. */
  kube_hunter?: string | undefined;
  /** The cron schedule for the Sonobuoy conformance test, which takes up to two hours. */
  sonobuoy?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
