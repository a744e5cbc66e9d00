// Made by `make generate` from the definitions in palette-client.

import type { BackupLocation } from './backup_location.js';
import type { Schedule } from './feature.js';
import type { Metadata } from './metadata.js';

/**
 * The format of a software bill of materials (SBOM). Mirrors `v1ClusterComplianceScanSyftDriverConfig.format`.
 *
 * A newer server may return other values.
 */
export const BillFormat = {
  /** The CycloneDX JSON format. */
  CycloneDx: 'cyclonedx-json',
  /** The GitHub JSON format. */
  GitHub: 'github-json',
  /** The SPDX JSON format. */
  Spdx: 'spdx-json',
  /** Syft's native JSON format. */
  Syft: 'syft-json',
} as const;
export type BillFormat = (typeof BillFormat)[keyof typeof BillFormat];

/**
 * The part of a cluster that an SBOM scan covers. Mirrors `v1ClusterComplianceScanSyftDriverConfig.scope`.
 *
 * A newer server may return other values.
 */
export const ScanScope = {
  /** Scan the whole cluster. */
  Cluster: 'cluster',
  /** Scan one namespace. */
  Namespace: 'namespace',
  /** Scan the pods that match a label selector. */
  LabelSelector: 'label-selector',
  /** Scan one pod. */
  Pod: 'pod',
} as const;
export type ScanScope = (typeof ScanScope)[keyof typeof ScanScope];

/** The schedule of a compliance scan. Mirrors `v1ComplianceScanConfig`. */
export interface ScanConfig {
  /** The schedule, as a cron expression. */
  schedule: Schedule | null;
}

/** The compliance scans to run on demand. Mirrors `v1ClusterComplianceOnDemandConfig`. */
export interface ScanOptions {
  /** Whether to run kube-bench, the CIS configuration security scan. */
  kube_bench?: boolean | undefined;
  /** Whether to run kube-hunter, the penetration test. */
  kube_hunter?: boolean | undefined;
  /** Whether to run the Sonobuoy conformance test, which takes up to two hours. */
  sonobuoy?: boolean | undefined;
  /** The format of the software bill of materials (SBOM). */
  format?: BillFormat | undefined;
  /** The label selector for the pods in the SBOM scan. Used with the `label-selector` scope. */
  label_selector?: string | undefined;
  /** The name of the backup location that stores the SBOM. */
  location_name?: string | undefined;
  /** The UID of the backup location that stores the SBOM. */
  location_uid?: string | Pick<BackupLocation, 'metadata'> | undefined;
  /** The namespace that the SBOM scan covers. */
  namespace?: string | undefined;
  /** The pod that the SBOM scan covers. Used with the `pod` scope. */
  pod?: string | undefined;
  /** The part of the cluster that the SBOM scan covers. Default: the whole cluster. */
  scope?: ScanScope | undefined;
  /** Whether to run Syft to generate a software bill of materials (SBOM). */
  syft?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The scheduled compliance scans of a cluster. Mirrors `v1ClusterComplianceScan`. */
export interface ScanSchedule {
  /** The scan schedule's metadata, including its name and UID. */
  metadata: Metadata;
  /** The schedule for each type of scan. */
  spec: ScanScheduleSpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The schedule for each type of compliance scan on a cluster. Mirrors `v1ClusterComplianceScanSpec`. */
export interface ScanScheduleSpec {
  /** The UID of the cluster to scan. */
  cluster_uid: string;
  /** The scheduled scans, keyed by type: `kube-bench`, `kube-hunter` or `sonobuoy`. */
  scans: Record<string, ScheduledScan>;
}

/** One scheduled type of compliance scan. Mirrors `v1ComplianceScanDriverSpec`. */
export interface ScheduledScan {
  /** The schedule of the scan. */
  config: ScanConfig | null;
  /** Whether the schedule is configured on the cluster itself. */
  is_cluster_config: boolean;
}
