//! Compliance scan reports.

use std::collections::BTreeMap;

use jiff::Timestamp;
use sdk_transport::{Observation, definition::model};

use crate::{Actor, Metadata, Reference, feature::state_to_observation};

/// The compliance scan reports of a cluster, grouped by scan type. Mirrors `v1ClusterComplianceScanLogs`.
#[model]
pub struct ScanReports {
    /// The kube-bench (CIS configuration security) reports.
    #[wire("kubeBenchLogs")]
    pub kube_bench: Vec<KubeBenchReport>,
    /// The kube-hunter (penetration test) reports.
    #[wire("kubeHunterLogs")]
    pub kube_hunter: Vec<KubeHunterReport>,
    /// The Sonobuoy (conformance) reports.
    #[wire("sonobuoyLogs")]
    pub sonobuoy: Vec<SonobuoyReport>,
    /// The Syft (software bill of materials) reports.
    #[wire("syftLogs")]
    pub syft: Vec<SyftReport>,
}

impl ScanReports {
    /// Keeps only the reports that belong to the scan request with this UID.
    #[must_use]
    pub fn of_request(mut self, uid: &str) -> Self {
        self.kube_bench
            .retain(|report| report.status.request_uid == uid);
        self.kube_hunter
            .retain(|report| report.status.request_uid == uid);
        self.sonobuoy
            .retain(|report| report.status.request_uid == uid);
        self.syft.retain(|report| report.status.request_uid == uid);
        self
    }

    /// Converts the reports to an observation, which is complete when all of them are.
    pub(crate) fn into_observation(self) -> Observation<Self> {
        let kube_bench = self
            .kube_bench
            .iter()
            .map(|report| (&report.status.state, &report.status.message));
        let kube_hunter = self
            .kube_hunter
            .iter()
            .map(|report| (&report.status.state, &report.status.message));
        let sonobuoy = self
            .sonobuoy
            .iter()
            .map(|report| (&report.status.state, &report.status.message));
        let syft = self
            .syft
            .iter()
            .map(|report| (&report.status.state, &report.status.message));
        let all: Vec<_> = kube_bench
            .chain(kube_hunter)
            .chain(sonobuoy)
            .chain(syft)
            .collect();

        let incomplete = all
            .iter()
            .map(|(state, message)| state_to_observation(state, (*message).clone(), ()))
            .find(|observation| !matches!(observation, Observation::Reached(())));
        match incomplete {
            _ if all.is_empty() => Observation::Pending {
                state: "no report yet".to_owned(),
            },
            Some(Observation::Failed { state, reason }) => Observation::Failed { state, reason },
            Some(Observation::Pending { state }) => Observation::Pending { state },
            _ => Observation::Reached(self),
        }
    }
}

/// The cluster and scan type of a report. Mirrors `v1ClusterComplianceScanLogSpec`.
#[model]
pub struct ScanReportSpec {
    /// The UID of the scanned cluster.
    pub cluster_uid: String,
    /// The type of scan, such as `kube-bench`.
    pub driver_type: String,
}

/// The start and end time of a scan. Mirrors `v1ClusterScanTime`.
#[model]
pub struct ScanTime {
    /// When the scan finished.
    pub end_time: Option<Timestamp>,
    /// When the scan started.
    pub start_time: Option<Timestamp>,
}

/// A kube-bench report on CIS configuration security. Mirrors `v1ClusterScanLogKubeBench`.
#[model(key = "metadata/uid")]
pub struct KubeBenchReport {
    /// The report's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The cluster and scan type of the report.
    pub spec: ScanReportSpec,
    /// The state and findings of the scan.
    pub status: KubeBenchStatus,
}

/// The state and findings of a kube-bench scan. Mirrors `v1ClusterKubeBenchLogStatus`.
#[model]
pub struct KubeBenchStatus {
    /// The user or system component that made the request.
    pub actor: Option<Actor>,
    /// A human-readable message about the kube-bench scan's status.
    pub message: String,
    /// The kube-bench results for each node.
    #[wire("reports")]
    pub nodes: BTreeMap<String, KubeBenchNode>,
    /// The UID of the scan request.
    pub request_uid: String,
    /// The start and end time of the scan.
    pub scan_time: Option<ScanTime>,
    /// The state of the scan, as a free-form string from Palette.
    pub state: String,
}

/// The kube-bench results for one node. Mirrors `v1KubeBenchReport`.
#[model]
pub struct KubeBenchNode {
    /// The number of checks that failed.
    #[wire("fail")]
    pub failed: u32,
    /// The number of kube-bench checks whose result is informational.
    pub info: u32,
    /// The result of each kube-bench check on the node.
    #[wire("logs")]
    pub findings: Vec<KubeBenchFinding>,
    /// The name of the scanned node.
    pub name: String,
    /// The number of checks that passed.
    #[wire("pass")]
    pub passed: u32,
    /// When the scan results were recorded.
    pub time: Option<Timestamp>,
    /// The type of the kube-bench report.
    #[wire("type")]
    pub kind: String,
    /// The number of checks that produced a warning.
    #[wire("warn")]
    pub warned: u32,
}

/// The result of one kube-bench check. Mirrors `v1KubeBenchLog`.
#[model]
pub struct KubeBenchFinding {
    /// A description of the kube-bench check.
    pub description: String,
    /// The result that the check expects.
    pub expected: String,
    /// Instructions for fixing a failed check.
    pub remediation: String,
    /// The result of the check: `PASS`, `FAIL`, `WARN` or `INFO`.
    pub state: String,
    /// The ID of the kube-bench check.
    pub test_id: String,
    /// The actual value that the check found.
    pub value: String,
}

/// A kube-hunter penetration test report. Mirrors `v1ClusterScanLogKubeHunter`.
#[model(key = "metadata/uid")]
pub struct KubeHunterReport {
    /// The report's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The cluster and scan type of the report.
    pub spec: ScanReportSpec,
    /// The state and findings of the scan.
    pub status: KubeHunterStatus,
}

/// The state and findings of a kube-hunter scan. Mirrors `v1ClusterKubeHunterLogStatus`.
#[model]
pub struct KubeHunterStatus {
    /// The user or system component that made the request.
    pub actor: Option<Actor>,
    /// A human-readable message about the kube-hunter scan's status.
    pub message: String,
    /// The kube-hunter results for each scanned location.
    #[wire("reports")]
    pub nodes: BTreeMap<String, KubeHunterNode>,
    /// The UID of the scan request.
    pub request_uid: String,
    /// The start and end time of the scan.
    pub scan_time: Option<ScanTime>,
    /// The state of the scan, as a free-form string from Palette.
    pub state: String,
}

/// The kube-hunter results for one scanned location. Mirrors `v1KubeHunterReport`.
#[model]
pub struct KubeHunterNode {
    /// The vulnerabilities that kube-hunter found.
    #[wire("logs")]
    pub findings: Vec<KubeHunterFinding>,
    /// When the scan results were recorded.
    pub time: Option<Timestamp>,
    /// The number of vulnerabilities, by severity.
    #[wire("vulnerabilites")]
    pub counts: Option<KubeHunterCounts>,
}

/// A vulnerability that kube-hunter found. Mirrors `v1KubeHunterLog`.
#[model]
pub struct KubeHunterFinding {
    /// A description of the vulnerability.
    pub description: String,
    /// The evidence for the vulnerability.
    pub evidence: String,
    /// A link to more information about the vulnerability.
    pub reference: String,
    /// The severity, as a free-form string.
    pub severity: String,
    /// The ID of the kube-hunter test that found the vulnerability.
    pub test_id: String,
    /// The name of the vulnerability.
    pub vulnerability: String,
}

/// The number of vulnerabilities, by severity. Mirrors `v1KubeHunterVulnerabilities`.
#[model]
pub struct KubeHunterCounts {
    /// The number of high-severity vulnerabilities.
    pub high: u32,
    /// The number of low-severity vulnerabilities.
    pub low: u32,
    /// The number of medium-severity vulnerabilities.
    pub medium: u32,
}

/// A Sonobuoy report on Kubernetes conformance. Mirrors `v1ClusterScanLogSonobuoy`.
#[model(key = "metadata/uid")]
pub struct SonobuoyReport {
    /// The report's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The cluster and scan type of the report.
    pub spec: ScanReportSpec,
    /// The state and findings of the scan.
    pub status: SonobuoyStatus,
}

/// The state and findings of a Sonobuoy scan. Mirrors `v1ClusterSonobuoyLogStatus`.
#[model]
pub struct SonobuoyStatus {
    /// The user or system component that made the request.
    pub actor: Option<Actor>,
    /// A human-readable message about the Sonobuoy scan's status.
    pub message: String,
    /// The results of each Sonobuoy plugin.
    #[wire("reports")]
    pub plugins: BTreeMap<String, SonobuoyPlugin>,
    /// The UID of the scan request.
    pub request_uid: String,
    /// The start and end time of the scan.
    pub scan_time: Option<ScanTime>,
    /// The state of the scan, as a free-form string from Palette.
    pub state: String,
}

/// The results of one Sonobuoy plugin. Mirrors `v1SonobuoyReport`.
#[model]
pub struct SonobuoyPlugin {
    /// The number of checks that failed.
    #[wire("fail")]
    pub failed: u32,
    /// The result of each test that the Sonobuoy plugin ran.
    #[wire("logs")]
    pub findings: Vec<SonobuoyFinding>,
    /// The node that the plugin ran on.
    pub node: String,
    /// The number of checks that passed.
    #[wire("pass")]
    pub passed: u32,
    /// The name of the Sonobuoy plugin.
    pub plugin: String,
    /// The result of the Sonobuoy plugin, as a free-form string.
    #[wire("status")]
    pub state: String,
    /// The total number of tests in the Sonobuoy plugin.
    pub total: u32,
}

/// The result of one conformance test. Mirrors `v1SonobuoyLog`.
#[model]
pub struct SonobuoyFinding {
    /// A description of the Sonobuoy test.
    pub description: String,
    /// A human-readable message about the Sonobuoy test's result.
    #[wire("msg")]
    pub message: String,
    /// The output of the Sonobuoy test.
    pub output: String,
    /// The file path of the test.
    pub path: String,
    /// The result, as a free-form string.
    pub state: String,
}

/// A Syft report on software packages and their vulnerabilities. Mirrors `v1ClusterScanLogSyft`.
#[model(key = "metadata/uid")]
pub struct SyftReport {
    /// The report's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The cluster and scan type of the report.
    pub spec: ScanReportSpec,
    /// The state and findings of the scan.
    pub status: SyftStatus,
}

/// The state and findings of a Syft scan. Mirrors `v1ClusterSyftLogStatus`.
#[model]
pub struct SyftStatus {
    /// The user or system component that made the request.
    pub actor: Option<Actor>,
    /// The backup location that stores the SBOMs.
    pub location: Option<Reference>,
    /// A human-readable message about the Syft scan's status.
    pub message: String,
    /// The results for each container image.
    #[wire("reports")]
    pub images: Vec<SyftImage>,
    /// The UID of the scan request.
    pub request_uid: String,
    /// The scope and format of the scan.
    pub scan_context: Option<SyftContext>,
    /// The start and end time of the scan.
    pub scan_time: Option<ScanTime>,
    /// The state of the scan, as a free-form string from Palette.
    pub state: String,
}

/// The scope and format of an SBOM scan. Mirrors `v1SyftScanContext`.
#[model]
pub struct SyftContext {
    /// The format of the SBOM.
    pub format: String,
    /// The label selector of the scanned pods.
    pub label_selector: String,
    /// The namespace that was scanned.
    pub namespace: String,
    /// The name of the pod that was scanned.
    pub pod_name: String,
    /// The scope of the scan: `cluster`, `namespace`, `label-selector` or `pod`.
    pub scope: String,
}

/// The packages and vulnerabilities in one container image. Mirrors `v1SyftReport`.
#[model]
pub struct SyftImage {
    /// The software packages in the image.
    #[wire("dependencies")]
    pub packages: Vec<SyftPackage>,
    /// The name of the container image.
    pub image: String,
    /// The containers that run the image.
    pub image_contexts: Vec<SyftImageContext>,
    /// Whether an SBOM is available for download.
    #[wire("isSBOMExist")]
    pub has_sbom: bool,
    /// The state of the scan, as a free-form string from Palette.
    pub state: String,
    /// When the scan results were recorded.
    pub time: Option<Timestamp>,
    /// The vulnerabilities that the scan found in the container image.
    pub vulnerabilities: Vec<SyftVulnerability>,
    /// The number of vulnerabilities, by severity.
    #[wire("vulnerabilitySummary")]
    pub counts: Option<SyftCounts>,
}

/// A software package in a container image. Mirrors `v1SyftDependency`.
#[model]
pub struct SyftPackage {
    /// The name of the software package.
    pub name: String,
    /// The type of the software package.
    #[wire("type")]
    pub kind: String,
    /// The version of the software package.
    pub version: String,
}

/// A container that runs a scanned image. Mirrors `v1SyftImageContext`.
#[model]
pub struct SyftImageContext {
    /// The name of the container that runs the scanned image.
    pub container_name: String,
    /// The namespace of the pod that runs the scanned image.
    pub namespace: String,
    /// The name of the pod that runs the scanned image.
    pub pod_name: String,
}

/// A vulnerability in a package of a container image. Mirrors `v1SyftVulnerability`.
#[model]
pub struct SyftVulnerability {
    /// The package version that fixes the vulnerability.
    pub fixed_in: String,
    /// The installed version of the package.
    pub installed: String,
    /// The name of the affected package.
    pub name: String,
    /// The severity, as a free-form string.
    pub severity: String,
    /// The type of the affected package.
    #[wire("type")]
    pub kind: String,
    /// The vulnerability ID, such as a CVE ID.
    pub vulnerability: String,
}

/// The number of vulnerabilities, by severity. Mirrors `v1SyftVulnerabilitySummary`.
#[model]
pub struct SyftCounts {
    /// The number of critical vulnerabilities.
    pub critical: u32,
    /// The number of high-severity vulnerabilities.
    pub high: u32,
    /// The number of low-severity vulnerabilities.
    pub low: u32,
    /// The number of medium-severity vulnerabilities.
    pub medium: u32,
    /// The number of negligible vulnerabilities.
    pub negligible: u32,
    /// The number of vulnerabilities of unknown severity.
    pub unknown: u32,
}
