//! One-off cluster jobs that run in simulated time: backups, restores, scans and log collection.

use serde_json::{Value, json};

use super::cluster::Cluster;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::objects::object::task_state_name;
use crate::palette::state::{State, array_items, format_time, string_field};

/// A job of a cluster.
#[derive(Clone, Debug)]
pub(crate) struct Job {
    pub(crate) task: JobKind,
    pub(crate) uid: String,
    /// The request that started the job. One request can start several jobs.
    pub(crate) request_uid: String,
    /// The job's settings from the request.
    pub(crate) config: Value,
    /// The requesting user. Empty for a scheduled job.
    pub(crate) user: String,
    pub(crate) started_ms: i64,
}

/// What a job does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum JobKind {
    Backup,
    Restore,
    Logs,
    KubeBench,
    KubeHunter,
    Sonobuoy,
    Syft,
}

/// The scans with their wire names.
pub(crate) const SCAN_NAMES: [(JobKind, &str); 4] = [
    (JobKind::KubeBench, "kubeBench"),
    (JobKind::KubeHunter, "kubeHunter"),
    (JobKind::Sonobuoy, "sonobuoy"),
    (JobKind::Syft, "syft"),
];

impl JobKind {
    fn duration_ms(self) -> i64 {
        match self {
            Self::Logs => 30_000,
            Self::KubeBench => 120_000,
            Self::KubeHunter => 180_000,
            Self::Backup | Self::Restore | Self::Syft => 300_000,
            Self::Sonobuoy => 3_600_000,
        }
    }
}

impl Job {
    fn ends_ms(&self) -> i64 {
        self.started_ms + self.task.duration_ms()
    }

    fn state_name(&self, state: &State) -> &'static str {
        task_state_name(self.started_ms, self.task.duration_ms(), state.now_ms)
    }

    fn is_done(&self, state: &State) -> bool {
        self.state_name(state) == "Completed"
    }

    fn actor_json(&self) -> Value {
        match self.user.as_str() {
            "" => json!({"actorType": "system", "uid": ""}),
            user => json!({"actorType": "user", "uid": user}),
        }
    }
}

impl Cluster {
    /// Begins a job.
    pub(crate) fn start_job(&mut self, now_ms: i64, job: Job) {
        let message = format!("{:?} was requested", job.task).to_lowercase();
        self.record_event(now_ms, "Normal", "FeatureRequested", message);
        self.jobs.push(job);
    }
}

fn start_requested_jobs(
    state: &mut State,
    call: &Call,
    tasks: impl IntoIterator<Item = (JobKind, Value)>,
) -> HandlerResult {
    let request_uid = state.uids.next();
    let now_ms = state.now_ms;
    state.cluster(call.path_param("uid"))?.ensure_updatable()?;
    for (task, config) in tasks {
        let job = Job {
            task,
            uid: state.uids.next(),
            request_uid: request_uid.clone(),
            config,
            user: call.user.clone(),
            started_ms: now_ms,
        };
        state
            .cluster_mut(call.path_param("uid"))?
            .start_job(now_ms, job);
    }
    Ok(Reply::created(&request_uid))
}

/// Handles `POST /v1/spectroclusters/{uid}/features/backup/onDemand`.
pub(crate) fn start_backup(state: &mut State, call: &Call) -> HandlerResult {
    super::cluster_feature::check_backup_location(state, &call.body)?;
    start_requested_jobs(state, call, [(JobKind::Backup, call.body.clone())])
}

/// Returns the name of the backup that a job creates.
fn backup_name(job: &Job) -> String {
    let prefix = match string_field(&job.config, "backupName") {
        "" => string_field(&job.config, "backupPrefix"),
        name => return name.to_owned(),
    };
    let prefix = if prefix.is_empty() { "backup" } else { prefix };
    format!("{prefix}-{}", &job.uid[..6])
}

/// `v1ClusterBackupStatusMeta` of every backup, the newest first.
pub(crate) fn backup_statuses_json(
    state: &State,
    cluster: &Cluster,
    request: Option<&str>,
) -> Vec<Value> {
    let backups = cluster.jobs.iter().rev().filter(|job| {
        job.task == JobKind::Backup && request.is_none_or(|request| job.request_uid == request)
    });

    backups
        .map(|job| {
            let config = &job.config;
            let state_name = job.state_name(state);
            let location = string_field(config, "backupLocationUid");
            // Palette backs up with Velero, whose default retention is 30 days.
            let hours = config["durationInHours"].as_i64().filter(|hours| *hours > 0).unwrap_or(30 * 24);
            let restores = state.clusters.iter().flat_map(|target| {
                let own = target.jobs.iter().filter(|restore| {
                    restore.task == JobKind::Restore && restore.config["backupRequestUid"] == job.request_uid.as_str()
                });
                own.map(move |restore| {
                    let target = json!({"kind": "spectrocluster", "name": target.name, "uid": target.uid});
                    json!({"backupName": backup_name(job), "destinationClusterRef": target, "restoreState": restore.state_name(state)})
                })
            });

            json!({
                "actor": job.actor_json(), "backupRequestUid": job.request_uid, "state": state_name,
                "backupConfig": {
                    "includeAllDisks": config["includeAllDisks"] == true, "namespaces": array_items(&config["namespaces"]),
                },
                "backupLocationConfig": {"uid": location, "name": state.resource_name(location).unwrap_or_default(), "type": "s3"},
                "backupStatusMeta": [{
                    "backupName": backup_name(job), "backupedNamespaces": array_items(&config["namespaces"]),
                    "backupState": {"backupTime": format_time(job.started_ms), "deleteState": "", "msg": "", "state": state_name},
                    "expiryDate": format_time(job.started_ms + hours * 3_600_000),
                }],
                "restoreStatusMeta": restores.collect::<Vec<_>>(),
            })
        })
        .collect()
}

/// Handles `DELETE /v1/spectroclusters/{uid}/features/backup/{backupName}/request/{requestUid}`.
pub(crate) fn delete_backup(state: &mut State, call: &Call) -> HandlerResult {
    let name = call.path_param("backupName");
    let request = call.path_param("requestUid");
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    let is_match = |job: &Job| {
        job.task == JobKind::Backup && job.request_uid == request && backup_name(job) == name
    };
    let at = cluster.jobs.iter().position(is_match);
    let at = at.ok_or_else(|| ApiError::not_found("backup", request))?;
    cluster.jobs.remove(at);
    Ok(Reply::no_content())
}

/// `POST /v1/spectroclusters/{uid}/features/restore/onDemand`: restores a backup of the cluster in the path, possibly
/// into another cluster.
pub(crate) fn start_restore(state: &mut State, call: &Call) -> HandlerResult {
    let name = string_field(&call.body, "backupName");
    let request = string_field(&call.body, "backupRequestUid");
    let source = state.cluster(call.path_param("uid"))?;
    let mut backups = source.jobs.iter().filter(|job| job.task == JobKind::Backup);
    let backup = backups
        .find(|job| job.request_uid == request && backup_name(job) == name)
        .ok_or_else(|| ApiError::not_found("backup", request))?;
    if !backup.is_done(state) {
        let message = format!(
            "Backup '{name}' is {} and cannot be restored yet",
            backup.state_name(state)
        );
        return Err(ApiError::forbidden_by_rule("BackupNotCompleted", message));
    }
    let mut config = call.body.clone();
    config["source"] = json!({"kind": "spectrocluster", "name": source.name, "uid": source.uid});
    let mut target = call.clone();
    let destination = string_field(&call.body, "destinationClusterUid").to_owned();
    target.path.insert("uid".to_owned(), destination);
    start_requested_jobs(state, &target, [(JobKind::Restore, config)])
}

/// `GET /v1/spectroclusters/{uid}/features/restore`: lists the restores into this cluster.
pub(crate) fn list_restores(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let request = call.query_param("restoreRequestUid");
    let restores = cluster.jobs.iter().rev().filter(|job| {
        job.task == JobKind::Restore && request.is_none_or(|request| job.request_uid == request)
    });
    let restores: Vec<Value> = restores
        .map(|job| {
            let is_done = job.is_done(state);
            let mut meta = json!({"isSucceeded": is_done, "msg": ""});
            if is_done {
                meta["restoreTime"] = format_time(job.ends_ms()).into();
            }
            json!({
                "actor": job.actor_json(), "backupName": job.config["backupName"], "backupRequestUid": job.config["backupRequestUid"],
                "restoreRequestUid": job.request_uid, "restoreStatusMeta": meta, "sourceClusterRef": job.config["source"],
                "state": job.state_name(state),
            })
        })
        .collect();
    call.shaped_reply(
        state,
        &json!({
            "metadata": cluster.metadata_json(state), "spec": {"clusterUid": cluster.uid}, "status": {"clusterRestoreStatuses": restores},
        }),
    )
}

/// Handles `POST /v1/spectroclusters/{uid}/features/complianceScan/onDemand`.
pub(crate) fn start_scans(state: &mut State, call: &Call) -> HandlerResult {
    let wanted: Vec<(JobKind, Value)> = SCAN_NAMES
        .into_iter()
        .filter(|(_, name)| call.body[*name]["runScan"] == true)
        .map(|(task, name)| (task, call.body[name].clone()))
        .collect();
    if wanted.is_empty() {
        return Err(ApiError::invalid(
            "body: at least one scan must set runScan",
        ));
    }
    start_requested_jobs(state, call, wanted)
}

/// Returns a scan and its report, for example as `v1ClusterScanLogKubeBench`.
fn scan_json(state: &State, cluster: &Cluster, job: &Job) -> Value {
    let name = SCAN_NAMES.iter().find(|(task, _)| *task == job.task);
    let name = name.map_or("", |(_, name)| name);
    let mut times = json!({"startTime": format_time(job.started_ms)});
    let mut reports = json!({});
    let mut message = "";
    if job.is_done(state) {
        times["endTime"] = format_time(job.ends_ms()).into();
        reports = scan_report_json(state, cluster, job);
        message = "the scan is complete";
    } else if job.task == JobKind::Syft {
        reports = json!([]);
    }
    let mut metadata = cluster.metadata_json(state);
    metadata["uid"] = job.uid.clone().into();
    metadata["name"] = format!("{name}-{}", &job.uid[..6]).into();
    metadata["creationTimestamp"] = format_time(job.started_ms).into();
    json!({
        "metadata": metadata, "spec": {"clusterUid": cluster.uid, "driverType": name},
        "status": {
            "actor": job.actor_json(), "message": message, "reports": reports, "requestUid": job.request_uid, "scanTime": times,
            "state": job.state_name(state), "scanContext": job.config["config"], "location": job.config["config"]["location"],
        },
    })
}

fn scan_report_json(state: &State, cluster: &Cluster, job: &Job) -> Value {
    let at = format_time(job.ends_ms());
    let nodes = state
        .nodes
        .iter()
        .filter(|node| node.cluster == cluster.uid && node.is_ready());

    match job.task {
        JobKind::KubeBench => nodes
            .map(|node| {
                let kind = if node.is_control_plane { "master" } else { "node" };
                let finding = json!({
                    "testId": "4.2.6", "state": "FAIL", "description": "Ensure that the --make-iptables-util-chains argument is set to true",
                    "expected": "true", "value": "", "remediation": "set makeIPTablesUtilChains: true in the kubelet's configuration",
                });
                let report = json!({
                    "name": node.hostname, "type": kind, "pass": 46, "fail": 1, "warn": 12, "info": 0, "time": at, "logs": [finding],
                });
                (node.hostname.clone(), report)
            })
            .collect(),
        JobKind::KubeHunter => json!({"cluster": {
            "time": at, "vulnerabilites": {"high": 0, "medium": 1, "low": 0},
            "logs": [{
                "testId": "KHV002", "severity": "medium", "vulnerability": "K8s Version Disclosure", "evidence": "/version",
                "description": "The version of Kubernetes can be read without a login", "reference": "KHV002",
            }],
        }}),
        JobKind::Sonobuoy => json!({"e2e": {
            "plugin": "e2e", "node": "global", "status": "passed", "pass": 402, "fail": 0, "total": 402, "logs": [],
        }}),
        _ => {
            let packs = cluster.profiles.iter().flat_map(|profile| &profile.packs);
            packs
                .map(|pack| {
                    json!({
                        "image": format!("registry.example/{}:{}", pack.name, pack.tag), "isSBOMExist": true, "state": "Completed", "time": at,
                        "dependencies": [{"name": "openssl", "type": "deb", "version": "3.0.2"}], "vulnerabilities": [],
                        "imageContexts": [{"containerName": pack.name, "namespace": "kube-system", "podName": pack.name}],
                        "vulnerabilitySummary": {"critical": 0, "high": 0, "medium": 0, "low": 0, "negligible": 0, "unknown": 0},
                    })
                })
                .collect()
        }
    }
}

/// Handles `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/drivers`.
pub(crate) fn list_scans(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let all = SCAN_NAMES.iter().map(|(task, name)| {
        let own = cluster.jobs.iter().rev().filter(|job| job.task == *task);
        let own: Vec<Value> = own.map(|job| scan_json(state, cluster, job)).collect();
        (format!("{name}Logs"), Value::from(own))
    });
    call.shaped_reply(state, &all.collect())
}

fn find_scan<'s>(state: &'s State, call: &Call) -> Result<(&'s Cluster, &'s Job), ApiError> {
    let cluster = state.cluster(call.path_param("uid"))?;
    let uid = call.path_param("logUid");
    let found = cluster.jobs.iter().find(|job| job.uid == uid);
    Ok((
        cluster,
        found.ok_or_else(|| ApiError::not_found("scan log", uid))?,
    ))
}

/// Handles `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/…`.
pub(crate) fn read_scan(state: &State, call: &Call) -> HandlerResult {
    let (cluster, job) = find_scan(state, call)?;
    call.shaped_reply(state, &scan_json(state, cluster, job))
}

/// `GET …/drivers/{driver}/download` and `…/syft/sbom`: the report as a file.
pub(crate) fn download_scan(state: &State, call: &Call) -> HandlerResult {
    let (cluster, job) = find_scan(state, call)?;
    if !job.is_done(state) {
        return Err(ApiError::not_found("scan report", &job.uid));
    }
    let report = scan_json(state, cluster, job)["status"]["reports"].to_string();
    Ok(Reply::file(&format!("{}-report", cluster.name), report))
}

/// Handles `DELETE /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}`.
pub(crate) fn delete_scan(state: &mut State, call: &Call) -> HandlerResult {
    find_scan(state, call)?;
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    cluster
        .jobs
        .retain(|job| job.uid != call.path_param("logUid"));
    Ok(Reply::no_content())
}

/// Handles `POST /v1/spectroclusters/{uid}/features/logFetcher`.
pub(crate) fn start_log_collection(state: &mut State, call: &Call) -> HandlerResult {
    start_requested_jobs(state, call, [(JobKind::Logs, call.body.clone())])
}

/// `GET /v1/spectroclusters/{uid}/features/logFetcher`: returns the requested log job. Default: the latest job.
pub(crate) fn get_log_collection(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let request = call
        .query_param("requestId")
        .filter(|request| !request.is_empty());
    let mut all = cluster
        .jobs
        .iter()
        .rev()
        .filter(|job| job.task == JobKind::Logs);
    let found = all.find(|job| request.is_none_or(|request| job.request_uid == request));
    let job = found.ok_or_else(|| ApiError::not_found("log request", request.unwrap_or("")))?;
    let mut metadata = cluster.metadata_json(state);
    metadata["uid"] = job.request_uid.clone().into();
    call.shaped_reply(
        state,
        &json!({
            "metadata": metadata, "spec": {"clusterUid": cluster.uid, "log": ""}, "status": {"state": job.state_name(state)},
        }),
    )
}

/// Handles `GET /v1/spectroclusters/features/logFetcher/{uid}/download`.
pub(crate) fn download_logs(state: &State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let mut all = state.clusters.iter().flat_map(|cluster| {
        let jobs = cluster.jobs.iter().filter(|job| job.task == JobKind::Logs);
        jobs.map(move |job| (cluster, job))
    });
    let found = all.find(|(_, job)| job.request_uid == uid && job.is_done(state));
    let (cluster, _) = found.ok_or_else(|| ApiError::not_found("logs", uid))?;
    let lines = cluster.events.iter().map(super::event::Event::to_log_line);
    let text = lines.collect::<Vec<_>>().join("\n");
    let name = call.query_param("fileName").unwrap_or("logs.txt");
    Ok(Reply::file(name, text))
}
