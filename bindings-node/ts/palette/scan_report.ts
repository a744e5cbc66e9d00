// Made by `make generate` from the definitions in palette-client.

import type { Actor } from './feature.js';
import type { Metadata, Reference } from './metadata.js';

/** The result of one kube-bench check. Mirrors `v1KubeBenchLog`. */
export interface KubeBenchFinding {
  /** A description of the kube-bench check. */
  description: string;
  /** The result that the check expects. */
  expected: string;
  /** Instructions for fixing a failed check. */
  remediation: string;
  /** The result of the check: `PASS`, `FAIL`, `WARN` or `INFO`. */
  state: string;
  /** The ID of the kube-bench check. */
  test_id: string;
  /** The actual value that the check found. */
  value: string;
}

/** The kube-bench results for one node. Mirrors `v1KubeBenchReport`. */
export interface KubeBenchNode {
  /** The number of checks that failed. */
  failed: number;
  /** The number of kube-bench checks whose result is informational. */
  info: number;
  /** The result of each kube-bench check on the node. */
  findings: KubeBenchFinding[];
  /** The name of the scanned node. */
  name: string;
  /** The number of checks that passed. */
  passed: number;
  /** When the scan results were recorded. */
  time: string | null;
  /** The type of the kube-bench report. */
  kind: string;
  /** The number of checks that produced a warning. */
  warned: number;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** A kube-bench report on CIS configuration security. Mirrors `v1ClusterScanLogKubeBench`. */
export interface KubeBenchReport {
  /** The report's metadata, including its name and UID. */
  metadata: Metadata;
  /** The cluster and scan type of the report. */
  spec: ScanReportSpec;
  /** The state and findings of the scan. */
  status: KubeBenchStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: string;
}

/** The state and findings of a kube-bench scan. Mirrors `v1ClusterKubeBenchLogStatus`. */
export interface KubeBenchStatus {
  /** The user or system component that made the request. */
  actor: Actor | null;
  /** A human-readable message about the kube-bench scan's status. */
  message: string;
  /** The kube-bench results for each node. */
  nodes: Record<string, KubeBenchNode>;
  /** The UID of the scan request. */
  request_uid: string;
  /** The start and end time of the scan. */
  scan_time: ScanTime | null;
  /** The state of the scan, as a free-form string from Palette. */
  state: string;
}

/** The number of vulnerabilities, by severity. Mirrors `v1KubeHunterVulnerabilities`. */
export interface KubeHunterCounts {
  /** The number of high-severity vulnerabilities. */
  high: number;
  /** The number of low-severity vulnerabilities. */
  low: number;
  /** The number of medium-severity vulnerabilities. */
  medium: number;
}

/** A vulnerability that kube-hunter found. Mirrors `v1KubeHunterLog`. */
export interface KubeHunterFinding {
  /** A description of the vulnerability. */
  description: string;
  /** The evidence for the vulnerability. */
  evidence: string;
  /** A link to more information about the vulnerability. */
  reference: string;
  /** The severity, as a free-form string. */
  severity: string;
  /** The ID of the kube-hunter test that found the vulnerability. */
  test_id: string;
  /** The name of the vulnerability. */
  vulnerability: string;
}

/** The kube-hunter results for one scanned location. Mirrors `v1KubeHunterReport`. */
export interface KubeHunterNode {
  /** The vulnerabilities that kube-hunter found. */
  findings: KubeHunterFinding[];
  /** When the scan results were recorded. */
  time: string | null;
  /** The number of vulnerabilities, by severity. */
  counts: KubeHunterCounts | null;
}

/** A kube-hunter penetration test report. Mirrors `v1ClusterScanLogKubeHunter`. */
export interface KubeHunterReport {
  /** The report's metadata, including its name and UID. */
  metadata: Metadata;
  /** The cluster and scan type of the report. */
  spec: ScanReportSpec;
  /** The state and findings of the scan. */
  status: KubeHunterStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: string;
}

/** The state and findings of a kube-hunter scan. Mirrors `v1ClusterKubeHunterLogStatus`. */
export interface KubeHunterStatus {
  /** The user or system component that made the request. */
  actor: Actor | null;
  /** A human-readable message about the kube-hunter scan's status. */
  message: string;
  /** The kube-hunter results for each scanned location. */
  nodes: Record<string, KubeHunterNode>;
  /** The UID of the scan request. */
  request_uid: string;
  /** The start and end time of the scan. */
  scan_time: ScanTime | null;
  /** The state of the scan, as a free-form string from Palette. */
  state: string;
}

/** The cluster and scan type of a report. Mirrors `v1ClusterComplianceScanLogSpec`. */
export interface ScanReportSpec {
  /** The UID of the scanned cluster. */
  cluster_uid: string;
  /** The type of scan, such as `kube-bench`. */
  driver_type: string;
}

/** The compliance scan reports of a cluster, grouped by scan type. Mirrors `v1ClusterComplianceScanLogs`. */
export interface ScanReports {
  /** The kube-bench (CIS configuration security) reports. */
  kube_bench: KubeBenchReport[];
  /** The kube-hunter (penetration test) reports. */
  kube_hunter: KubeHunterReport[];
  /** The Sonobuoy (conformance) reports. */
  sonobuoy: SonobuoyReport[];
  /** The Syft (software bill of materials) reports. */
  syft: SyftReport[];
}

/** The start and end time of a scan. Mirrors `v1ClusterScanTime`. */
export interface ScanTime {
  /** When the scan finished. */
  end_time: string | null;
  /** When the scan started. */
  start_time: string | null;
}

/** The result of one conformance test. Mirrors `v1SonobuoyLog`. */
export interface SonobuoyFinding {
  /** A description of the Sonobuoy test. */
  description: string;
  /** A human-readable message about the Sonobuoy test's result. */
  message: string;
  /** The output of the Sonobuoy test. */
  output: string;
  /** The file path of the test. */
  path: string;
  /** The result, as a free-form string. */
  state: string;
}

/** The results of one Sonobuoy plugin. Mirrors `v1SonobuoyReport`. */
export interface SonobuoyPlugin {
  /** The number of checks that failed. */
  failed: number;
  /** The result of each test that the Sonobuoy plugin ran. */
  findings: SonobuoyFinding[];
  /** The node that the plugin ran on. */
  node: string;
  /** The number of checks that passed. */
  passed: number;
  /** The name of the Sonobuoy plugin. */
  plugin: string;
  /** The result of the Sonobuoy plugin, as a free-form string. */
  state: string;
  /** The total number of tests in the Sonobuoy plugin. */
  total: number;
}

/** A Sonobuoy report on Kubernetes conformance. Mirrors `v1ClusterScanLogSonobuoy`. */
export interface SonobuoyReport {
  /** The report's metadata, including its name and UID. */
  metadata: Metadata;
  /** The cluster and scan type of the report. */
  spec: ScanReportSpec;
  /** The state and findings of the scan. */
  status: SonobuoyStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: string;
}

/** The state and findings of a Sonobuoy scan. Mirrors `v1ClusterSonobuoyLogStatus`. */
export interface SonobuoyStatus {
  /** The user or system component that made the request. */
  actor: Actor | null;
  /** A human-readable message about the Sonobuoy scan's status. */
  message: string;
  /** The results of each Sonobuoy plugin. */
  plugins: Record<string, SonobuoyPlugin>;
  /** The UID of the scan request. */
  request_uid: string;
  /** The start and end time of the scan. */
  scan_time: ScanTime | null;
  /** The state of the scan, as a free-form string from Palette. */
  state: string;
}

/** The scope and format of an SBOM scan. Mirrors `v1SyftScanContext`. */
export interface SyftContext {
  /** The format of the SBOM. */
  format: string;
  /** The label selector of the scanned pods. */
  label_selector: string;
  /** The namespace that was scanned. */
  namespace: string;
  /** The name of the pod that was scanned. */
  pod_name: string;
  /** The scope of the scan: `cluster`, `namespace`, `label-selector` or `pod`. */
  scope: string;
}

/** The number of vulnerabilities, by severity. Mirrors `v1SyftVulnerabilitySummary`. */
export interface SyftCounts {
  /** The number of critical vulnerabilities. */
  critical: number;
  /** The number of high-severity vulnerabilities. */
  high: number;
  /** The number of low-severity vulnerabilities. */
  low: number;
  /** The number of medium-severity vulnerabilities. */
  medium: number;
  /** The number of negligible vulnerabilities. */
  negligible: number;
  /** The number of vulnerabilities of unknown severity. */
  unknown: number;
}

/** The packages and vulnerabilities in one container image. Mirrors `v1SyftReport`. */
export interface SyftImage {
  /** The software packages in the image. */
  packages: SyftPackage[];
  /** The name of the container image. */
  image: string;
  /** The containers that run the image. */
  image_contexts: SyftImageContext[];
  /** Whether an SBOM is available for download. */
  has_sbom: boolean;
  /** The state of the scan, as a free-form string from Palette. */
  state: string;
  /** When the scan results were recorded. */
  time: string | null;
  /** The vulnerabilities that the scan found in the container image. */
  vulnerabilities: SyftVulnerability[];
  /** The number of vulnerabilities, by severity. */
  counts: SyftCounts | null;
}

/** A container that runs a scanned image. Mirrors `v1SyftImageContext`. */
export interface SyftImageContext {
  /** The name of the container that runs the scanned image. */
  container_name: string;
  /** The namespace of the pod that runs the scanned image. */
  namespace: string;
  /** The name of the pod that runs the scanned image. */
  pod_name: string;
}

/** A software package in a container image. Mirrors `v1SyftDependency`. */
export interface SyftPackage {
  /** The name of the software package. */
  name: string;
  /** The type of the software package. */
  kind: string;
  /** The version of the software package. */
  version: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** A Syft report on software packages and their vulnerabilities. Mirrors `v1ClusterScanLogSyft`. */
export interface SyftReport {
  /** The report's metadata, including its name and UID. */
  metadata: Metadata;
  /** The cluster and scan type of the report. */
  spec: ScanReportSpec;
  /** The state and findings of the scan. */
  status: SyftStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: string;
}

/** The state and findings of a Syft scan. Mirrors `v1ClusterSyftLogStatus`. */
export interface SyftStatus {
  /** The user or system component that made the request. */
  actor: Actor | null;
  /** The backup location that stores the SBOMs. */
  location: Reference | null;
  /** A human-readable message about the Syft scan's status. */
  message: string;
  /** The results for each container image. */
  images: SyftImage[];
  /** The UID of the scan request. */
  request_uid: string;
  /** The scope and format of the scan. */
  scan_context: SyftContext | null;
  /** The start and end time of the scan. */
  scan_time: ScanTime | null;
  /** The state of the scan, as a free-form string from Palette. */
  state: string;
}

/** A vulnerability in a package of a container image. Mirrors `v1SyftVulnerability`. */
export interface SyftVulnerability {
  /** The package version that fixes the vulnerability. */
  fixed_in: string;
  /** The installed version of the package. */
  installed: string;
  /** The name of the affected package. */
  name: string;
  /** The severity, as a free-form string. */
  severity: string;
  /** The type of the affected package. */
  kind: string;
  /** The vulnerability ID, such as a CVE ID. */
  vulnerability: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}
