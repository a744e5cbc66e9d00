//! Repaving: a change of profile that replaces nodes waits for an approval.
//!
//! With the rule `every_repave_needs_approval`, so does a change of the cloud config.

use std::collections::BTreeMap;

use lifecycle_core::Version;
use serde_json::{Value, json};

use super::node_revision::{NodeRevision, REVISION_LAYERS};
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::clusters::cluster::{AGENT_SYNC_DELAY_MS, Cluster};
use crate::palette::clusters::cluster_profile;
use crate::palette::profiles::pack::Pack;
use crate::palette::profiles::profile::Profile;
use crate::palette::rules::Rules;
use crate::palette::state::{State, format_time};

/// The approval state of a cluster's latest repave.
#[derive(Clone, Debug, Default)]
pub(crate) struct Repave {
    state: Option<&'static str>,
    changed_ms: i64,
    /// The last approved node revision and Kubernetes version, while a repave is pending.
    approved: Option<(NodeRevision, Option<Version>)>,
    /// The last approved infrastructure profile, while a repave is pending.
    approved_infra: Option<Profile>,
    changes: Vec<PackChange>,
    /// The last approved digest of each part of the cloud config whose change is pending.
    approved_digests: BTreeMap<ConfigPart, String>,
    /// The parts of the cloud config that caused the latest repave.
    changed_parts: Vec<ConfigPart>,
}

/// A part of the cloud config whose change replaces nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ConfigPart {
    /// The SSH keys and NTP servers.
    ClusterConfig,
    /// The hardware and placement of the pool with this name.
    Pool(String),
}

impl ConfigPart {
    fn describe_change(&self) -> String {
        match self {
            Self::ClusterConfig => {
                "SSH keys or time servers changed: all nodes are replaced".to_owned()
            }
            Self::Pool(name) => format!("machine pool '{name}' changed"),
        }
    }

    fn reason_json(&self) -> Value {
        let code = match self {
            Self::ClusterConfig => "CloudConfigChange",
            Self::Pool(_) => "MachinePoolChange",
        };
        json!({"code": code, "message": self.describe_change()})
    }
}

/// A pack change that affects the node revision.
#[derive(Clone, Debug)]
struct PackChange {
    from: Option<Pack>,
    to: Option<Pack>,
    /// Whether it replaces workers, too.
    is_for_workers: bool,
}

impl Repave {
    /// Returns the `v1ClusterRepaveState`, or `None` before the first repave.
    pub(crate) fn state(&self) -> Option<&'static str> {
        self.state
    }

    pub(crate) fn is_pending(&self) -> bool {
        self.state == Some("Pending")
    }

    /// Returns the revision and version for new nodes while a repave is pending.
    pub(crate) fn approved_revision_and_version(&self) -> Option<&(NodeRevision, Option<Version>)> {
        self.approved.as_ref()
    }

    /// Returns the digest for new nodes while a change of this part is pending.
    pub(crate) fn approved_digest(&self, part: &ConfigPart) -> Option<&str> {
        self.approved_digests.get(part).map(String::as_str)
    }

    pub(crate) fn has_pending_config_change(&self) -> bool {
        !self.approved_digests.is_empty()
    }

    /// Builds the JSON for Palette's `v1SpectroClusterRepaveReason` schema.
    fn reasons_json(&self) -> Vec<Value> {
        let mut reasons = changes_to_reasons_json(&self.changes);
        reasons.extend(self.changed_parts.iter().map(ConfigPart::reason_json));
        reasons
    }
}

/// Returns the pack changes that affect the node revision.
fn repaving_pack_changes(from: Option<&Profile>, to: Option<&Profile>) -> Vec<PackChange> {
    let changes = REVISION_LAYERS.iter().filter_map(|layer| {
        let part = |profile: Option<&Profile>| {
            profile
                .map(|profile| profile.layer_revision(layer))
                .unwrap_or_default()
        };
        let pack = |profile: Option<&Profile>| {
            profile
                .and_then(|profile| profile.pack_for_layer(layer))
                .cloned()
        };
        let before = part(from);
        let after = part(to);
        (before != after).then(|| PackChange {
            from: pack(from),
            to: pack(to),
            is_for_workers: before.workers != after.workers,
        })
    });
    changes.collect()
}

fn changes_to_reasons_json(changes: &[PackChange]) -> Vec<Value> {
    changes
        .iter()
        .map(|change| {
            let PackChange { from, to, .. } = change;
            let replaced = if change.is_for_workers {
                "all nodes"
            } else {
                "the nodes of the control plane"
            };
            let name = from
                .as_ref()
                .or(to.as_ref())
                .map_or("", |pack| pack.name.as_str());
            let tag = |pack: &Option<Pack>| {
                pack.as_ref()
                    .map_or_else(|| "nothing".to_owned(), |pack| pack.tag.clone())
            };

            let is_version = tag(from) != tag(to);
            let code = if is_version {
                "PackVersionChange"
            } else {
                "PackValuesChange"
            };
            let message = if is_version {
                format!(
                    "pack '{name}' goes from {} to {}: {replaced} are replaced",
                    tag(from),
                    tag(to)
                )
            } else {
                format!("the values of pack '{name}' changed: {replaced} are replaced")
            };

            let mut pack =
                json!({"diffConfigKeys": [if is_version { "version" } else { "values" }]});
            for (name, side) in [("current", from), ("target", to)] {
                if let Some(side) = side {
                    pack[name] = side.reference_json();
                }
            }
            json!({"code": code, "message": message, "pack": pack})
        })
        .collect()
}

impl Cluster {
    /// Applies the profiles. A change that replaces nodes waits for approval. Reverting to the approved revision
    /// cancels the pending repave.
    pub(crate) fn apply_profiles(&mut self, profiles: Vec<Profile>, now_ms: i64) {
        let revision_of = |cluster: &Self| {
            cluster
                .infra_profile()
                .map(Profile::node_revision)
                .unwrap_or_default()
        };
        let version_of = |cluster: &Self| {
            cluster
                .infra_profile()
                .and_then(|profile| profile.pack_for_layer("k8s")?.tag.parse().ok())
        };

        let old = revision_of(self);
        let old_version = version_of(self);
        let old_infra = self.infra_profile().cloned();
        let (held, version) = self
            .repave
            .approved
            .clone()
            .unwrap_or((old.clone(), old_version));
        for pool in &mut self.pools {
            pool.pin_if_skipping_upgrades(&held.workers, version);
        }

        self.record_pack_updates(&profiles, now_ms);
        self.profiles = profiles;
        self.applied_ms = Some(now_ms);
        self.modified_ms = now_ms;
        let fresh = revision_of(self);
        if fresh == old {
            return;
        }

        if self.repave.approved.is_none() {
            self.repave.approved_infra.clone_from(&old_infra);
        }
        let approved = self.repave.approved.take().unwrap_or((old, old_version));
        let is_back = approved.0 == fresh;
        let base = if is_back {
            &old_infra
        } else {
            &self.repave.approved_infra
        };
        let changes = repaving_pack_changes(base.as_ref(), self.infra_profile());

        self.repave.approved = (!is_back).then_some(approved);
        self.repave.changes = changes;
        self.update_repave_state(now_ms);
    }

    /// Starts the repave for a stored change of the cloud config, or leaves it pending if the rules require approval.
    /// Reverting to the approved digest cancels the pending change.
    pub(crate) fn request_repave(
        &mut self,
        part: ConfigPart,
        old_digest: String,
        new_digest: &str,
        rules: Rules,
        now_ms: i64,
    ) {
        if old_digest == new_digest {
            return;
        }

        let needs_approval = rules.every_repave_needs_approval && !self.is_gateway;
        let approved = self.repave.approved_digests.remove(&part);
        if !needs_approval && approved.is_none() {
            self.upgrades.push((now_ms, part.describe_change()));
            if part == ConfigPart::ClusterConfig {
                self.agent_sync_ms = now_ms + AGENT_SYNC_DELAY_MS;
            }
            return;
        }

        let approved = approved.unwrap_or(old_digest);
        if approved != new_digest {
            self.repave.approved_digests.insert(part, approved);
        }
        self.update_repave_state(now_ms);
    }

    /// Cancels the pending change of a pool that has been deleted.
    pub(crate) fn cancel_pool_repave(&mut self, name: &str, now_ms: i64) {
        let part = ConfigPart::Pool(name.to_owned());
        if self.repave.approved_digests.remove(&part).is_some() {
            self.update_repave_state(now_ms);
        }
    }

    /// Marks the repave as pending, or as reverted if no change is left to approve.
    fn update_repave_state(&mut self, now_ms: i64) {
        let repave = &mut self.repave;
        let is_back = repave.approved.is_none() && !repave.has_pending_config_change();
        repave.state = Some(if is_back { "Reverted" } else { "Pending" });
        repave.changed_ms = now_ms;

        // The reasons of an earlier repave must not appear among those of this repave.
        if repave.approved.is_none() && !is_back {
            repave.changes.clear();
        }
        repave.changed_parts = repave.approved_digests.keys().cloned().collect();

        let message = if is_back {
            "the change was reverted, so no node is replaced"
        } else {
            "the change replaces nodes and is waiting for approval"
        };
        self.record_event(
            now_ms,
            "Normal",
            if is_back {
                "RepaveReverted"
            } else {
                "RepavePending"
            },
            message,
        );
    }
}

impl Cluster {
    /// Approves the pending repave.
    pub(crate) fn approve_repave(&mut self, now_ms: i64) {
        if !self.repave.is_pending() {
            return;
        }
        self.repave.state = Some("Approved");
        self.repave.changed_ms = now_ms;
        self.repave.approved = None;
        self.repave.approved_digests.clear();
        self.agent_sync_ms = now_ms + AGENT_SYNC_DELAY_MS;
        let why: Vec<String> = self
            .repave
            .reasons_json()
            .iter()
            .map(|reason| reason["message"].as_str().unwrap_or_default().to_owned())
            .collect();
        self.upgrades.push((now_ms, why.join("; ")));
        self.record_event(
            now_ms,
            "Normal",
            "RepaveApproved",
            "the change was approved; nodes are replaced",
        );
    }
}

/// `GET /v1/spectroclusters/{uid}/repave/status`: responds with 404 before the first repave.
pub(crate) fn get_status(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let repave = &cluster.repave;
    let Some(name) = repave.state.filter(|_| !state.rules.omits_repave_status) else {
        return Err(ApiError::not_found("repave", &cluster.uid));
    };
    let status = json!({"message": "", "state": name, "repaveTransitionTime": format_time(repave.changed_ms)});
    Ok(Reply::ok(json!({
        "metadata": cluster.metadata_json(state), "status": status,
        "spec": {"reasons": repave.reasons_json(), "source": "user", "spectroClusterUid": cluster.uid},
    })))
}

/// Handles `PATCH /v1/spectroclusters/{uid}/repave/approve`.
pub(crate) fn approve(state: &mut State, call: &Call) -> HandlerResult {
    let now_ms = state.now_ms;
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    if !cluster.repave.is_pending() {
        return Err(ApiError::forbidden_by_rule(
            "RepaveNotPending",
            "The cluster has no pending repave",
        ));
    }
    cluster.approve_repave(now_ms);
    Ok(Reply::no_content())
}

/// Handles `POST /v1/spectroclusters/{uid}/validate/repave`.
pub(crate) fn validate(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let wanted = cluster_profile::merge_profiles(
        state,
        cluster,
        &call.body["profiles"],
        cluster_profile::OmittedProfiles::Keep,
    )?;
    let infra = wanted
        .iter()
        .find(|profile| profile.pack_for_layer("k8s").is_some());
    let changes = repaving_pack_changes(cluster.infra_profile(), infra);
    Ok(Reply::ok(
        json!({"isRepaveRequired": !changes.is_empty(), "reasons": changes_to_reasons_json(&changes)}),
    ))
}
