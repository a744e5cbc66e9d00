// Made by `make generate` from the definitions in palette-client.

import type { Schedule } from './feature.js';
import type { Metadata } from './metadata.js';

/**
 * The format of a software bill of materials. Mirrors `v1ClusterComplianceScanSyftDriverConfig.format`.
 *
 * Newer servers may send others.
 */
export const BillFormat = {
  /** CycloneDX. */
  CycloneDx: 'cyclonedx-json',
  /** GitHub's. */
  GitHub: 'github-json',
  /** SPDX. */
  Spdx: 'spdx-json',
  /** Syft's own. */
  Syft: 'syft-json',
} as const;
export type BillFormat = (typeof BillFormat)[keyof typeof BillFormat];

/**
 * What a software bill of materials is made of. Mirrors `v1ClusterComplianceScanSyftDriverConfig.scope`.
 *
 * Newer servers may send others.
 */
export const ScanScope = {
  /** Of the whole cluster. */
  Cluster: 'cluster',
  /** Of one namespace. */
  Namespace: 'namespace',
  /** Of the pods with these labels. */
  LabelSelector: 'label-selector',
  /** Of one pod. */
  Pod: 'pod',
} as const;
export type ScanScope = (typeof ScanScope)[keyof typeof ScanScope];

/** When a scan runs by itself. Mirrors `v1ComplianceScanConfig`. */
export interface ScanConfig {
  /** When, in cron's syntax. */
  schedule: Schedule | null;
}

/** Which scans to run now. Mirrors `v1ClusterComplianceOnDemandConfig`. */
export interface ScanOptions {
  /** Configuration security (CIS). */
  kube_bench?: boolean | undefined;
  /** Penetration tests. */
  kube_hunter?: boolean | undefined;
  /** Conformance; takes up to two hours. */
  sonobuoy?: boolean | undefined;
  /** The format of the bill. */
  format?: BillFormat | undefined;
  /** The labels of the pods that the bill is made of, for the scope `label-selector`. */
  label_selector?: string | undefined;
  /** The name of the store that keeps the bill. */
  location_name?: string | undefined;
  /** The uid of the store that keeps the bill. */
  location_uid?: string | undefined;
  /** The namespace that the bill is made of. */
  namespace?: string | undefined;
  /** The pod that the bill is made of, for the scope `pod`. */
  pod?: string | undefined;
  /** What the bill is made of. By default the whole cluster. */
  scope?: ScanScope | undefined;
  /** Software bill of materials. */
  syft?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Which scans run by themselves. Mirrors `v1ClusterComplianceScan`. */
export interface ScanSchedule {
  /** Name and uid. */
  metadata: Metadata;
  /** The kinds of scans. */
  spec: ScanScheduleSpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** The kinds of scans that run by themselves. Mirrors `v1ClusterComplianceScanSpec`. */
export interface ScanScheduleSpec {
  /** The cluster's uid. */
  cluster_uid: string;
  /** Each kind: `kube-bench`, `kube-hunter`, `sonobuoy`. */
  scans: Record<string, ScheduledScan>;
}

/** A kind of scan that runs by itself. Mirrors `v1ComplianceScanDriverSpec`. */
export interface ScheduledScan {
  /** The configuration. */
  config: ScanConfig | null;
  /** Whether it is the cluster's own configuration. */
  is_cluster_config: boolean;
}
