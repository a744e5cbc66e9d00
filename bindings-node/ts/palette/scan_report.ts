// Made by `make generate` from the definitions in palette-client.

import type { Actor } from './feature.js';
import type { Metadata, Reference } from './metadata.js';

/** A test of configuration security. Mirrors `v1KubeBenchLog`. */
export interface KubeBenchFinding {
  /** What it is, for people. */
  description: string;
  /** What is expected. */
  expected: string;
  /** What to do. */
  remediation: string;
  /** How it ended: `PASS`, `FAIL`, `WARN` or `INFO`. */
  state: string;
  /** The test's number. */
  test_id: string;
  /** What was found. */
  value: string;
}

/** What was found on one node. Mirrors `v1KubeBenchReport`. */
export interface KubeBenchNode {
  /** How many failed. */
  failed: number;
  /** How many only inform. */
  info: number;
  /** What was tested. */
  findings: KubeBenchFinding[];
  /** The name. */
  name: string;
  /** How many passed. */
  passed: number;
  /** When. */
  time: string | null;
  /** The kind. */
  kind: string;
  /** How many warn. */
  warned: number;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** A report on configuration security (CIS). Mirrors `v1ClusterScanLogKubeBench`. */
export interface KubeBenchReport {
  /** Name and uid. */
  metadata: Metadata;
  /** Which cluster it is about. */
  spec: ScanReportSpec;
  /** What was found. */
  status: KubeBenchStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What was found on configuration security. Mirrors `v1ClusterKubeBenchLogStatus`. */
export interface KubeBenchStatus {
  /** Who asked for it. */
  actor: Actor | null;
  /** A sentence. */
  message: string;
  /** What was found on each node. */
  nodes: Record<string, KubeBenchNode>;
  /** The uid of the request. */
  request_uid: string;
  /** When it ran. */
  scan_time: ScanTime | null;
  /** Where it is; a free word. */
  state: string;
}

/** How many vulnerabilities there are, by how grave they are. Mirrors `v1KubeHunterVulnerabilities`. */
export interface KubeHunterCounts {
  /** Grave ones. */
  high: number;
  /** Small ones. */
  low: number;
  /** Medium ones. */
  medium: number;
}

/** A vulnerability. Mirrors `v1KubeHunterLog`. */
export interface KubeHunterFinding {
  /** What it is, for people. */
  description: string;
  /** What shows it. */
  evidence: string;
  /** Where to read more. */
  reference: string;
  /** How grave it is; a free word. */
  severity: string;
  /** The test's number. */
  test_id: string;
  /** The vulnerability. */
  vulnerability: string;
}

/** What was found in one place. Mirrors `v1KubeHunterReport`. */
export interface KubeHunterNode {
  /** The vulnerabilities. */
  findings: KubeHunterFinding[];
  /** When. */
  time: string | null;
  /** How many, by how grave they are. */
  counts: KubeHunterCounts | null;
}

/** A report on penetration tests. Mirrors `v1ClusterScanLogKubeHunter`. */
export interface KubeHunterReport {
  /** Name and uid. */
  metadata: Metadata;
  /** Which cluster it is about. */
  spec: ScanReportSpec;
  /** What was found. */
  status: KubeHunterStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What was found by penetration tests. Mirrors `v1ClusterKubeHunterLogStatus`. */
export interface KubeHunterStatus {
  /** Who asked for it. */
  actor: Actor | null;
  /** A sentence. */
  message: string;
  /** What was found, by where it was looked for. */
  nodes: Record<string, KubeHunterNode>;
  /** The uid of the request. */
  request_uid: string;
  /** When it ran. */
  scan_time: ScanTime | null;
  /** Where it is; a free word. */
  state: string;
}

/** Which cluster a report is about. Mirrors `v1ClusterComplianceScanLogSpec`. */
export interface ScanReportSpec {
  /** The cluster's uid. */
  cluster_uid: string;
  /** The kind of scan. */
  driver_type: string;
}

/** Reports of scans by their kind. Mirrors `v1ClusterComplianceScanLogs`. */
export interface ScanReports {
  /** Configuration security. */
  kube_bench: KubeBenchReport[];
  /** Penetration tests. */
  kube_hunter: KubeHunterReport[];
  /** Conformance. */
  sonobuoy: SonobuoyReport[];
  /** Software bills of materials. */
  syft: SyftReport[];
}

/** When a scan ran. Mirrors `v1ClusterScanTime`. */
export interface ScanTime {
  /** When it ended. */
  end_time: string | null;
  /** When it began. */
  start_time: string | null;
}

/** A test of conformance. Mirrors `v1SonobuoyLog`. */
export interface SonobuoyFinding {
  /** What it is, for people. */
  description: string;
  /** A sentence. */
  message: string;
  /** What it printed. */
  output: string;
  /** The file. */
  path: string;
  /** How it ended; a free word. */
  state: string;
}

/** What one plugin found. Mirrors `v1SonobuoyReport`. */
export interface SonobuoyPlugin {
  /** How many failed. */
  failed: number;
  /** What was tested. */
  findings: SonobuoyFinding[];
  /** The node. */
  node: string;
  /** How many passed. */
  passed: number;
  /** The plugin. */
  plugin: string;
  /** How it ended; a free word. */
  state: string;
  /** How many tests there are. */
  total: number;
}

/** A report on conformance. Mirrors `v1ClusterScanLogSonobuoy`. */
export interface SonobuoyReport {
  /** Name and uid. */
  metadata: Metadata;
  /** Which cluster it is about. */
  spec: ScanReportSpec;
  /** What was found. */
  status: SonobuoyStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What was found on conformance. Mirrors `v1ClusterSonobuoyLogStatus`. */
export interface SonobuoyStatus {
  /** Who asked for it. */
  actor: Actor | null;
  /** A sentence. */
  message: string;
  /** What each plugin found. */
  plugins: Record<string, SonobuoyPlugin>;
  /** The uid of the request. */
  request_uid: string;
  /** When it ran. */
  scan_time: ScanTime | null;
  /** Where it is; a free word. */
  state: string;
}

/** What a software bill of materials was made of. Mirrors `v1SyftScanContext`. */
export interface SyftContext {
  /** The format. */
  format: string;
  /** The label selector. */
  label_selector: string;
  /** The namespace. */
  namespace: string;
  /** The pod. */
  pod_name: string;
  /** Of what: `cluster`, `namespace`, `label-selector` or `pod`. */
  scope: string;
}

/** How many vulnerabilities there are, by how grave they are. Mirrors `v1SyftVulnerabilitySummary`. */
export interface SyftCounts {
  /** The gravest. */
  critical: number;
  /** Grave ones. */
  high: number;
  /** Small ones. */
  low: number;
  /** Medium ones. */
  medium: number;
  /** Negligible ones. */
  negligible: number;
  /** Those of unknown weight. */
  unknown: number;
}

/** The software of an image. Mirrors `v1SyftReport`. */
export interface SyftImage {
  /** The software. */
  packages: SyftPackage[];
  /** The image. */
  image: string;
  /** Where it runs. */
  image_contexts: SyftImageContext[];
  /** Whether there is a bill of materials to download. */
  has_sbom: boolean;
  /** Where it is; a free word. */
  state: string;
  /** When. */
  time: string | null;
  /** The vulnerabilities. */
  vulnerabilities: SyftVulnerability[];
  /** How many vulnerabilities there are, by how grave they are. */
  counts: SyftCounts | null;
}

/** Where an image runs. Mirrors `v1SyftImageContext`. */
export interface SyftImageContext {
  /** The container. */
  container_name: string;
  /** The namespace. */
  namespace: string;
  /** The pod. */
  pod_name: string;
}

/** Software in an image. Mirrors `v1SyftDependency`. */
export interface SyftPackage {
  /** The name. */
  name: string;
  /** The kind. */
  kind: string;
  /** The version. */
  version: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** A report on software and its vulnerabilities. Mirrors `v1ClusterScanLogSyft`. */
export interface SyftReport {
  /** Name and uid. */
  metadata: Metadata;
  /** Which cluster it is about. */
  spec: ScanReportSpec;
  /** What was found. */
  status: SyftStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What software was found. Mirrors `v1ClusterSyftLogStatus`. */
export interface SyftStatus {
  /** Who asked for it. */
  actor: Actor | null;
  /** The store that keeps the bills. */
  location: Reference | null;
  /** A sentence. */
  message: string;
  /** What was found in each image. */
  images: SyftImage[];
  /** The uid of the request. */
  request_uid: string;
  /** What was scanned. */
  scan_context: SyftContext | null;
  /** When it ran. */
  scan_time: ScanTime | null;
  /** Where it is; a free word. */
  state: string;
}

/** A vulnerability of software in an image. Mirrors `v1SyftVulnerability`. */
export interface SyftVulnerability {
  /** The version without it. */
  fixed_in: string;
  /** The version that is installed. */
  installed: string;
  /** The software. */
  name: string;
  /** How grave it is; a free word. */
  severity: string;
  /** The kind. */
  kind: string;
  /** The vulnerability's number, e.g. of CVE. */
  vulnerability: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}
