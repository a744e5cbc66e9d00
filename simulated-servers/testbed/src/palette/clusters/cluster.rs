//! Clusters: their desired state, their actual state and their API representation.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::event::Event;
use super::import::Import;
use super::job::Job;
use super::pack_status::PackUpdate;
use super::pool::Pool;
use crate::palette::api_server::ApiServer;
use crate::palette::controllers::health_check::HealthCheck;
use crate::palette::controllers::node::Node;
use crate::palette::controllers::repave::Repave;
use crate::palette::profiles::profile::Profile;
use crate::palette::rules::ADDED_LABEL;
use crate::palette::state::{State, format_time, string_field};
use crate::palette::trouble::{ActiveTrouble, Trouble};

/// A cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Cluster {
    pub(crate) uid: String,
    pub(crate) name: String,
    /// The UID of the owning project, or `None` for tenant scope.
    pub(crate) project: Option<String>,
    /// The gateway that creates and deletes the cluster.
    pub(crate) gateway_uid: Option<String>,
    /// Whether this is a gateway's own cluster.
    pub(crate) is_gateway: bool,
    /// Whether the controllers skip this cluster. A built-in cluster is dormant until a request changes it.
    pub(crate) is_dormant: bool,
    /// Whether its nodes are edge hosts instead of MAAS machines.
    pub(crate) is_on_edge: bool,
    /// Whether this is a virtual cluster inside a host cluster.
    pub(crate) is_nested: bool,
    /// The import state, if Palette did not create the cluster.
    pub(crate) import: Option<Import>,
    /// The template that the cluster was created from.
    pub(crate) template_uid: Option<String>,
    pub(crate) labels: Map<String, Value>,
    pub(crate) annotations: Map<String, Value>,
    pub(crate) account_uid: String,
    pub(crate) config_uid: String,
    /// JSON in Palette's `v1MaasClusterConfig` format.
    pub(crate) cloud_config: Value,
    /// JSON in Palette's `v1ClusterConfigEntity` format.
    pub(crate) cluster_config: Value,
    pub(crate) pools: Vec<Pool>,
    /// The attached profiles, with pack value overrides applied.
    pub(crate) profiles: Vec<Profile>,
    /// Profiles that wait for a separate apply request, and when their download started.
    pub(crate) deferred_profiles: Option<(i64, Vec<Profile>)>,
    /// `actionType` of the last change of profiles: whether it applies them, or only downloads them.
    pub(crate) apply_action: String,
    /// When the deferred profile change was applied.
    pub(crate) applied_ms: Option<i64>,
    /// The addresses of the API server's DNS record in MAAS, once the record exists.
    pub(crate) api_addresses: Option<Vec<String>>,
    /// `v1ClusterRbac` and `v1ClusterNamespaceResource`, by the names of their lists.
    pub(crate) resources: BTreeMap<&'static str, Vec<Value>>,
    /// Items in Palette's `v1ClusterVirtualMachine` format.
    pub(crate) virtual_machines: Vec<Value>,
    /// The requested backups, restores, scans and log collections.
    pub(crate) jobs: Vec<Job>,
    /// The time up to which schedules have been processed.
    pub(crate) scheduled_ms: Option<i64>,
    pub(crate) certificates_ms: Option<i64>,
    pub(crate) troubles: Vec<ActiveTrouble>,
    pub(crate) repave: Repave,
    /// The last node that has left each pool after it had joined.
    pub(crate) last_removed_nodes: BTreeMap<String, Node>,
    /// The last change of each pack, by its name.
    pub(crate) pack_updates: BTreeMap<String, PackUpdate>,
    /// When the agent receives the latest change that replaces all nodes.
    pub(crate) agent_sync_ms: i64,
    pub(crate) api_server: ApiServer,
    /// JSON in Palette's `v1ClusterBackupConfig` format.
    pub(crate) backup: Option<Value>,
    /// JSON in Palette's `v1ClusterComplianceScheduleConfig` format.
    pub(crate) scan: Option<Value>,
    /// JSON in Palette's `v1ClusterLocation` format.
    pub(crate) location: Value,
    pub(crate) conditions: Vec<Condition>,
    pub(crate) events: Vec<Event>,
    pub(crate) last_event: u32,
    /// Changes that replaced nodes: when, and why.
    pub(crate) upgrades: Vec<(i64, String)>,
    pub(crate) created_ms: i64,
    pub(crate) modified_ms: i64,
    /// Whether the gateway has started provisioning.
    pub(crate) is_started: bool,
    /// Whether the API server has come up.
    pub(crate) is_initialized: bool,
    pub(crate) provisioned_ms: Option<i64>,
    pub(crate) update_started_ms: Option<i64>,
    pub(crate) delete_requested_ms: Option<i64>,
    pub(crate) abort_requested_ms: Option<i64>,
    /// Whether the gateway has started the deletion.
    pub(crate) is_deletion_started: bool,
    pub(crate) deleted_ms: Option<i64>,
    /// Machines that a force delete left behind.
    pub(crate) orphans: Vec<String>,
    /// Whether the next request for the cluster gets status 404.
    pub(crate) is_hidden: Cell<bool>,
    /// The machines that lists have shown, by pool and UID. Recorded only if deleted machines stay in lists.
    pub(crate) listed_machines: RefCell<BTreeMap<String, BTreeMap<String, Value>>>,
}

/// A status condition, such as a provisioning step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Condition {
    pub(crate) kind: &'static str,
    pub(crate) is_true: bool,
    pub(crate) reason: &'static str,
    pub(crate) message: String,
    pub(crate) since_ms: i64,
}

/// Time until a new cluster has a status, in milliseconds.
const FIRST_STATUS_DELAY_MS: i64 = 2_000;
/// A cluster is unhealthy after its agent has been unreachable for this long.
pub(crate) const AGENT_TIMEOUT_MS: i64 = 600_000;
/// Delay until the agent receives a change. Changes within this period are rolled out together.
pub(crate) const AGENT_SYNC_DELAY_MS: i64 = 20_000;
/// Time that the agent needs to download packs.
const PACK_DOWNLOAD_MS: i64 = 30_000;
/// Time from the end of provisioning until add-ons are deployed.
pub(crate) const ADD_ON_DEPLOY_MS: i64 = 45_000;
/// Time from the end of provisioning until the cluster is healthy.
pub(crate) const TIME_TO_HEALTHY_MS: i64 = 60_000;

impl Cluster {
    pub(crate) fn is_deleted(&self) -> bool {
        self.deleted_ms.is_some()
    }

    /// Returns the cloud type, which search filters call `environment`.
    pub(crate) fn cloud_type(&self) -> &'static str {
        match self {
            Self {
                is_nested: true, ..
            } => "nested",
            Self {
                is_on_edge: true, ..
            } => "edge-native",
            _ => "maas",
        }
    }

    /// Returns when the deletion or abort was requested.
    pub(crate) fn terminating_since_ms(&self) -> Option<i64> {
        self.delete_requested_ms.or(self.abort_requested_ms)
    }

    /// Returns the state as a Palette `v1ClusterState`.
    pub(crate) fn state(&self) -> &'static str {
        match self {
            Self {
                deleted_ms: Some(_),
                ..
            } => "Deleted",
            _ if self.terminating_since_ms().is_some() => "Deleting",
            Self {
                provisioned_ms: Some(_),
                ..
            } => "Running",
            Self {
                import: Some(_), ..
            } => "Importing",
            Self {
                is_started: true, ..
            } => "Provisioning",
            _ => "Pending",
        }
    }

    /// The API server's hostname.
    pub(crate) fn api_host(&self) -> String {
        if self.is_on_edge {
            return string_field(&self.cloud_config["controlPlaneEndpoint"], "host").to_owned();
        }
        // A generated name would have a DNS record in MAAS, which the recorded region lacks.
        if self.is_gateway && self.is_dormant {
            return format!(
                "{}.{}",
                self.name,
                string_field(&self.cloud_config, "domain")
            );
        }

        let end = self.uid.len().min(6);
        format!(
            "{}-{}.{}",
            self.name,
            &self.uid[..end],
            string_field(&self.cloud_config, "domain")
        )
    }

    pub(crate) fn has_kubeconfig(&self) -> bool {
        self.is_initialized && self.terminating_since_ms().is_none()
    }

    /// Returns the infrastructure profile, which has the Kubernetes layer.
    pub(crate) fn infra_profile(&self) -> Option<&Profile> {
        self.profiles
            .iter()
            .find(|profile| profile.pack_for_layer("k8s").is_some())
    }

    /// Requests deletion, or an abort if the cluster is still provisioning.
    pub(crate) fn request_deletion(&mut self, now_ms: i64) {
        if self.terminating_since_ms().is_some() {
            return;
        }
        let message = match self.provisioned_ms {
            Some(_) => {
                self.delete_requested_ms = Some(now_ms);
                format!("cluster '{}' is being deleted", self.name)
            }
            None => {
                self.abort_requested_ms = Some(now_ms);
                format!("provisioning of cluster '{}' was aborted", self.name)
            }
        };
        self.record_event(now_ms, "Normal", "ClusterDeleting", message);
    }

    /// Sets a condition, and records an event if it changed.
    pub(crate) fn set_condition(
        &mut self,
        now_ms: i64,
        kind: &'static str,
        is_true: bool,
        reason: &'static str,
        message: String,
    ) {
        let fresh = Condition {
            kind,
            is_true,
            reason,
            message,
            since_ms: now_ms,
        };
        match self.conditions.iter_mut().find(|known| known.kind == kind) {
            Some(known)
                if known.is_true == fresh.is_true
                    && known.reason == reason
                    && known.message == fresh.message =>
            {
                return;
            }
            Some(known) => {
                let since_ms = if known.is_true == is_true {
                    known.since_ms
                } else {
                    now_ms
                };
                *known = Condition {
                    since_ms,
                    ..fresh.clone()
                };
            }
            None => self.conditions.push(fresh.clone()),
        }

        self.record_event(now_ms, "Normal", kind, fresh.message);
    }

    pub(crate) fn metadata_json(&self, state: &State) -> Value {
        let mut metadata = state.resource_metadata_json(
            self.project.as_deref(),
            &self.name,
            &self.uid,
            self.created_ms,
            self.modified_ms,
        );
        metadata["labels"] = Value::Object(self.labels.clone());
        if state.rules.adds_labels {
            metadata["labels"][ADDED_LABEL.0] = ADDED_LABEL.1.into();
        }
        if let Some(annotations) = metadata["annotations"].as_object_mut() {
            annotations.extend(self.annotations.clone());
            if let Some(gateway) = &self.gateway_uid
                && !state.rules.omits_gateway_annotation
            {
                annotations.insert("overlordUid".to_owned(), gateway.clone().into());
            }
            annotations.insert(
                "permissions".to_owned(),
                "cluster.create,cluster.delete,cluster.get,cluster.list,cluster.update".into(),
            );
        }
        if let Some(since_ms) = self.terminating_since_ms() {
            metadata["deletionTimestamp"] = format_time(since_ms).into();
        }
        metadata
    }

    /// Builds the JSON for Palette's `v1SpectroCluster` schema.
    pub(crate) fn to_json(&self, state: &State) -> Value {
        let mut json = json!({
            "apiVersion": "cluster.spectrocloud.com/v1alpha1", "kind": "SpectroCluster", "metadata": self.metadata_json(state),
            "spec": {
                "cloudConfigRef": {"kind": self.cloud_type(), "name": format!("{}-cloudconfig", self.name), "uid": self.config_uid},
                "cloudType": self.cloud_type(), "clusterConfig": self.cluster_config_json(), "clusterType": "PureManage",
                "clusterProfileTemplates": self.profiles.iter().map(Profile::template_json).collect::<Vec<_>>(),
            },
        });
        if let Some(template) = &self.template_uid {
            json["spec"]["clusterTemplate"] = json!({"uid": template, "projectUid": self.project});
        }
        if state.now_ms >= self.created_ms + FIRST_STATUS_DELAY_MS {
            json["status"] = self.status_json(state);
        }
        json
    }

    /// Converts the stored `v1ClusterConfigEntity` to a `v1ClusterConfig`.
    fn cluster_config_json(&self) -> Value {
        let kept = [
            "clusterMetaAttribute",
            "controlPlaneHealthCheckTimeout",
            "hostClusterConfig",
            "hyperShiftConfig",
            "lifecycleConfig",
            "machineManagementConfig",
            "timezone",
            "updateWorkerPoolsInParallel",
        ];
        let mut config: Map<String, Value> = kept
            .iter()
            .filter_map(|name| Some(((*name).to_owned(), self.cluster_config.get(*name)?.clone())))
            .collect();

        config.insert(
            "machineHealthConfig".to_owned(),
            HealthCheck::default_config_json(),
        );

        let references = |list: &str| {
            let resources = self.resources.get(list).into_iter().flatten();
            let reference = |resource: &Value| json!({"kind": list, "name": resource["metadata"]["name"], "uid": resource["metadata"]["uid"]});
            resources.map(reference).collect::<Vec<_>>()
        };
        config.insert(
            "clusterResources".to_owned(),
            json!({"namespaces": references("namespaces"), "rbacs": references("rbacs")}),
        );
        Value::Object(config)
    }

    /// `v1SpcApply`: whether the agent has downloaded the change and can apply it.
    pub(crate) fn profile_apply_status_json(&self, state: &State) -> Value {
        let downloading = |(since_ms, _): &(i64, _)| state.now_ms < since_ms + PACK_DOWNLOAD_MS;
        let can_be_applied = self.state() == "Running"
            && !self.deferred_profiles.as_ref().is_some_and(downloading)
            && !self.has_trouble(Trouble::SilentAgent, state.now_ms);
        let action = match self.apply_action.as_str() {
            "" => "DownloadAndInstall",
            action => action,
        };
        let mut status = json!({"actionType": action, "canBeApplied": can_be_applied});
        if let Some(applied_ms) = self.applied_ms {
            status["patchAppliedTime"] = format_time(applied_ms).into();
        }
        status
    }

    pub(crate) fn conditions_json(&self) -> Vec<Value> {
        self.conditions
            .iter()
            .map(|condition| {
                json!({
                    "type": condition.kind, "status": if condition.is_true { "True" } else { "False" }, "reason": condition.reason,
                    "message": condition.message, "lastTransitionTime": format_time(condition.since_ms),
                    "lastProbeTime": format_time(condition.since_ms),
                })
            })
            .collect()
    }

    pub(crate) fn api_endpoints(&self) -> Value {
        if self.has_kubeconfig() {
            json!([{"host": self.api_host(), "port": 6443}])
        } else {
            json!([])
        }
    }

    fn status_json(&self, state: &State) -> Value {
        let upgrades = self.upgrades_json();
        let mut status = json!({
            "state": self.state(), "conditions": self.conditions_json(), "apiEndpoints": self.api_endpoints(), "packs": self.packs_json(state),
            "addOnServices": [], "services": [], "upgrades": upgrades, "profileStatus": {"hasUserMacros": false},
            "spcApply": self.profile_apply_status_json(state), "location": self.location_json(),
            "clusterImport": self.import.as_ref().map_or_else(|| json!({"importLink": "", "isBrownfield": false, "state": ""}), |it| it.to_json(self, state)),
        });
        if let Some(repave) = self.repave.state() {
            status["repave"] = json!({"state": repave});
        }
        if let Some(aborted_ms) = self.abort_requested_ms {
            status["abortTimestamp"] = format_time(aborted_ms).into();
        }
        status
    }

    pub(crate) fn location_json(&self) -> Value {
        match &self.location {
            Value::Null => {
                json!({"countryCode": "", "countryName": "", "geoLoc": {"latitude": 0, "longitude": 0}, "regionCode": "", "regionName": ""})
            }
            location => location.clone(),
        }
    }

    pub(crate) fn upgrades_json(&self) -> Vec<Value> {
        self.upgrades
            .iter()
            .map(|(at_ms, why)| json!({"timestamp": format_time(*at_ms), "reason": [why]}))
            .collect()
    }

    /// Returns the `v1SpectroClusterHealthStatus`, or `None` during provisioning and after deletion.
    pub(crate) fn health_json(&self, state: &State) -> Option<Value> {
        let provisioned_ms = self.provisioned_ms?;
        if state.now_ms < provisioned_ms + TIME_TO_HEALTHY_MS || self.is_deleted() {
            return None;
        }

        let unreachable_since_ms = self.trouble_started_ms(Trouble::SilentAgent, state.now_ms);
        let mut sick: Vec<Value> = state
            .nodes
            .iter()
            .filter(|node| node.cluster == self.uid && node.joined_ms.is_some() && node.drain_started_ms.is_none() && !node.is_ready())
            .map(|node| {
                json!({
                    "type": "NodeNotReady", "message": format!("node '{}' is not ready", node.hostname),
                    "relatedObject": {"kind": "machine", "name": node.hostname, "uid": node.uid},
                })
            })
            .collect();
        if unreachable_since_ms.is_some_and(|at| state.now_ms >= at + AGENT_TIMEOUT_MS) {
            sick.push(json!({
                "type": "AgentNotReporting", "message": "the cluster's agent has not reported for 10 minutes",
                "relatedObject": {"kind": "spectrocluster", "name": self.name, "uid": self.uid},
            }));
        }

        let heartbeat = format_time(unreachable_since_ms.unwrap_or(state.now_ms));
        let health = if sick.is_empty() {
            "Healthy"
        } else {
            "UnHealthy"
        };
        Some(
            json!({"agentVersion": crate::palette::VERSION, "state": health, "conditions": sick, "lastHeartBeatTimestamp": heartbeat}),
        )
    }
}
