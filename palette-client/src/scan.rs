//! Scheduled and on-demand compliance scans of a cluster.

use std::collections::BTreeMap;

use bytes::Bytes;
use sdk_transport::{
    Error, WaitOptions,
    definition::{Problem, calls, model, open_enum, options},
};
use serde_json::{Map, Value};

use crate::{
    ClusterHandle, KubeBenchReport, KubeHunterReport, Metadata, ScanPolicy, ScanReports, Schedule,
    SonobuoyReport, SyftReport,
    feature::{ignore_not_found, is_palette_not_found},
};

/// The scheduled compliance scans of a cluster. Mirrors `v1ClusterComplianceScan`.
#[model]
pub struct ScanSchedule {
    /// The scan schedule's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The schedule for each type of scan.
    pub spec: ScanScheduleSpec,
}

/// The schedule for each type of compliance scan on a cluster. Mirrors `v1ClusterComplianceScanSpec`.
#[model]
pub struct ScanScheduleSpec {
    /// The UID of the cluster to scan.
    pub cluster_uid: String,
    /// The scheduled scans, keyed by type: `kube-bench`, `kube-hunter` or `sonobuoy`.
    #[wire("driverSpec")]
    pub scans: BTreeMap<String, ScheduledScan>,
}

/// One scheduled type of compliance scan. Mirrors `v1ComplianceScanDriverSpec`.
#[model]
pub struct ScheduledScan {
    /// The schedule of the scan.
    pub config: Option<ScanConfig>,
    /// Whether the schedule is configured on the cluster itself.
    pub is_cluster_config: bool,
}

/// The schedule of a compliance scan. Mirrors `v1ComplianceScanConfig`.
#[model]
pub struct ScanConfig {
    /// The schedule, as a cron expression.
    pub schedule: Option<Schedule>,
}

/// The format of a software bill of materials (SBOM). Mirrors `v1ClusterComplianceScanSyftDriverConfig.format`.
#[open_enum]
pub enum BillFormat {
    /// The CycloneDX JSON format.
    CycloneDx = "cyclonedx-json",
    /// The GitHub JSON format.
    GitHub = "github-json",
    /// The SPDX JSON format.
    Spdx = "spdx-json",
    /// Syft's native JSON format.
    Syft = "syft-json",
}

/// The part of a cluster that an SBOM scan covers. Mirrors `v1ClusterComplianceScanSyftDriverConfig.scope`.
#[open_enum]
pub enum ScanScope {
    /// Scan the whole cluster.
    Cluster = "cluster",
    /// Scan one namespace.
    Namespace = "namespace",
    /// Scan the pods that match a label selector.
    LabelSelector = "label-selector",
    /// Scan one pod.
    Pod = "pod",
}

/// The compliance scans to run on demand. Mirrors `v1ClusterComplianceOnDemandConfig`.
#[options(finish = require_scan_type)]
pub struct ScanOptions {
    /// Whether to run kube-bench, the CIS configuration security scan.
    #[wire("kubeBench/runScan")]
    pub kube_bench: bool,
    /// Whether to run kube-hunter, the penetration test.
    #[wire("kubeHunter/runScan")]
    pub kube_hunter: bool,
    /// Whether to run the Sonobuoy conformance test, which takes up to two hours.
    #[wire("sonobuoy/runScan")]
    pub sonobuoy: bool,
    /// The format of the software bill of materials (SBOM).
    #[wire("syft/config/format")]
    pub format: Option<BillFormat>,
    /// The label selector for the pods in the SBOM scan. Used with the `label-selector` scope.
    #[wire("syft/config/labelSelector")]
    pub label_selector: Option<String>,
    /// The name of the backup location that stores the SBOM.
    #[wire("syft/config/location/name")]
    pub location_name: Option<String>,
    /// The UID of the backup location that stores the SBOM.
    #[wire("syft/config/location/uid")]
    #[of(crate::BackupLocation)]
    pub location_uid: Option<String>,
    /// The namespace that the SBOM scan covers.
    #[wire("syft/config/namespace")]
    pub namespace: Option<String>,
    /// The pod that the SBOM scan covers. Used with the `pod` scope.
    #[wire("syft/config/podName")]
    pub pod: Option<String>,
    /// The part of the cluster that the SBOM scan covers. Default: the whole cluster.
    #[wire("syft/config/scope")]
    pub scope: Option<ScanScope>,
    /// Whether to run Syft to generate a software bill of materials (SBOM).
    #[wire("syft/runScan")]
    pub syft: bool,
}

fn require_scan_type(args: &Map<String, Value>, _: &mut Map<String, Value>) -> Result<(), Problem> {
    let kinds = ["kube_bench", "kube_hunter", "sonobuoy", "syft"];
    if kinds
        .iter()
        .all(|kind| args.get(*kind) != Some(&Value::Bool(true)))
    {
        return Err(Problem::new(
            "kube_bench",
            "or another scan type must be set",
        ));
    }
    Ok(())
}

#[calls(noun = "scan")]
impl ClusterHandle {
    /// Gets the cluster's scheduled compliance scans. Returns `None` if no scan is scheduled.
    pub async fn scan_schedule(&self) -> Result<Option<ScanSchedule>, Error> {
        let schedule = ignore_not_found(self.scan_config().await)?;
        Ok(schedule.filter(|schedule| !schedule.spec.scans.is_empty()))
    }

    #[get(
        "/v1/spectroclusters/{uid}/features/complianceScan",
        called = "schedule"
    )]
    async fn scan_config(&self) -> Result<ScanSchedule, Error>;

    /// Updates the cluster's compliance scan schedules. An empty schedule turns its scan off.
    ///
    /// The settings that you omit keep their values.
    pub async fn set_scan_policy(&self, policy: &ScanPolicy) -> Result<(), Error> {
        match self.update_scan_policy(policy).await {
            Err(error) if is_palette_not_found(&error) => {
                self.create_scan_policy(policy).await.map(drop)
            }
            updated => updated,
        }
    }

    #[post(
        "/v1/spectroclusters/{uid}/features/complianceScan",
        called = "create_policy",
        answer = "uid"
    )]
    async fn create_scan_policy(&self, policy: &ScanPolicy) -> Result<String, Error>;

    #[put(
        "/v1/spectroclusters/{uid}/features/complianceScan",
        called = "update_policy"
    )]
    async fn update_scan_policy(&self, policy: &ScanPolicy) -> Result<(), Error>;

    /// Starts on-demand compliance scans. Returns the request UID to pass to [`ClusterHandle::wait_scan`].
    ///
    /// Calls `POST /v1/spectroclusters/{uid}/features/complianceScan/onDemand`.
    #[post(
        "/v1/spectroclusters/{uid}/features/complianceScan/onDemand",
        called = "run",
        answer = "uid"
    )]
    pub async fn scan(&self, options: &ScanOptions) -> Result<String, Error>;

    /// Lists the cluster's scan reports, without their findings.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/drivers`.
    #[get(
        "/v1/spectroclusters/{uid}/features/complianceScan/logs/drivers",
        called = "reports"
    )]
    pub async fn scan_reports(&self) -> Result<ScanReports, Error>;

    /// Waits until the requested scans have finished and returns their reports. This does not wait for scheduled scans.
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from Palette, if the operation fails.
    /// [`Timeout`](crate::ErrorKind::Timeout) if the wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if it
    /// is cancelled.
    pub async fn wait_scan(
        &self,
        request_uid: &str,
        options: &WaitOptions,
    ) -> Result<ScanReports, Error> {
        let subject = format!("scan {request_uid}");
        let poll = || async {
            Ok(self
                .scan_reports()
                .await?
                .of_request(request_uid)
                .into_observation())
        };
        self.client.waiter(options, subject).wait(poll).await
    }

    /// Gets a kube-bench (CIS configuration security) report, including its findings.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeBench`.
    #[get(
        "/v1/spectroclusters/{uid}/features/complianceScan/logs/{report}/drivers/kubeBench",
        called = "kube_bench"
    )]
    pub async fn kube_bench_report(
        &self,
        #[of(KubeBenchReport)] report: &str,
    ) -> Result<KubeBenchReport, Error>;

    /// Gets a kube-hunter (penetration test) report, including its findings.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeHunter`.
    #[get(
        "/v1/spectroclusters/{uid}/features/complianceScan/logs/{report}/drivers/kubeHunter",
        called = "kube_hunter"
    )]
    pub async fn kube_hunter_report(
        &self,
        #[of(KubeHunterReport)] report: &str,
    ) -> Result<KubeHunterReport, Error>;

    /// Gets a Sonobuoy (conformance) report, including its findings.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/sonobuoy`.
    #[get(
        "/v1/spectroclusters/{uid}/features/complianceScan/logs/{report}/drivers/sonobuoy",
        called = "sonobuoy"
    )]
    pub async fn sonobuoy_report(
        &self,
        #[of(SonobuoyReport)] report: &str,
    ) -> Result<SonobuoyReport, Error>;

    /// Gets a Syft (SBOM) report, including its vulnerabilities.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft`.
    #[get(
        "/v1/spectroclusters/{uid}/features/complianceScan/logs/{report}/drivers/syft",
        called = "syft"
    )]
    pub async fn syft_report(&self, #[of(SyftReport)] report: &str) -> Result<SyftReport, Error>;

    /// Downloads the software bill of materials (SBOM) of one container image.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft/sbom`.
    #[get(
        "/v1/spectroclusters/{uid}/features/complianceScan/logs/{report}/drivers/syft/sbom",
        called = "bill"
    )]
    pub async fn sbom(&self, #[of(SyftReport)] report: &str, image: &str) -> Result<Bytes, Error>;

    /// Deletes a scan report.
    ///
    /// Calls `DELETE /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}`.
    #[delete(
        "/v1/spectroclusters/{uid}/features/complianceScan/logs/{report}",
        called = "delete"
    )]
    pub async fn delete_scan_report(&self, report: &str) -> Result<(), Error>;
}
