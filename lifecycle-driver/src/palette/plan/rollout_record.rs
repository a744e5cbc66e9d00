//! Builds the record that precedes a request: what the request replaces, and what remains of earlier changes.

use std::collections::{BTreeMap, BTreeSet};

use palette_client::NodePool;

use super::diff::{ChangeStep, ClusterDiff, PendingRepave, ReplacedNodes, UpdateRequest};
use super::profiles::compare::ProfileComparison;
use crate::palette::observe::rollout::RolloutTracker;
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::node_pool_spec::pool_from_palette;
use crate::palette::store::node_settings::read_node_setting;
use crate::palette::store::profiles::CLUSTER_PROFILE;
use crate::palette::store::rollout_record::{
    NodeSetting, OutdatedNodes, PoolRecord, RolloutRecord,
};
use crate::remaining::{WorkKind, of_kind};
use crate::status::Status;

/// How a change replaces the nodes of one pool.
#[derive(Default)]
struct Replacement {
    /// The settings that it may change.
    changing: BTreeSet<NodeSetting>,
    /// The earlier values of the settings whose change certainly replaces nodes.
    certain: BTreeMap<NodeSetting, String>,
}

/// Returns the record for sending `steps`, or `None` if they replace no node and change no pack.
pub(crate) fn record_for_steps(
    tracker: &RolloutTracker,
    diff: &ClusterDiff,
    steps: &[&ChangeStep],
) -> Option<RolloutRecord> {
    let mut record = record_of_remaining_work(tracker, &diff.stored, &diff.status);
    let mut has_change = false;
    // While another client's change awaits approval, the nodes do not have the stored values. A step may restore theirs.
    let has_unapproved_values =
        diff.changes.pending_repave == PendingRepave::AwaitsApproval(ReplacedNodes::All);
    for pool in &diff.stored.pools {
        let mut replacement = Replacement::default();
        let steps = steps.iter();
        for step in steps.filter(|step| diff.changes.does_step_replace_pool(step, &pool.name)) {
            replacement.add_step(step, &diff.stored, pool);
        }
        let certain = &mut replacement.certain;
        certain.retain(|setting, _| setting.is_in_profile() || !has_unapproved_values);
        if !replacement.changing.is_empty() {
            add_replacement(&mut record, &diff.status, &pool.name, replacement);
            has_change = true;
        }
    }

    for step in steps {
        let catches_up = matches!(step.request, UpdateRequest::Pool(_)) && !step.is_certain;
        record.expected_upgrades += usize::from(step.change.replaces_nodes() && !catches_up);

        let path = match &step.request {
            UpdateRequest::Profile | UpdateRequest::Variables => CLUSTER_PROFILE,
            UpdateRequest::AddonProfile(path) | UpdateRequest::AddonVariables(path) => path,
            UpdateRequest::DetachProfile(key) => {
                record.packs.entry(key.clone()).or_default();
                has_change = true;
                continue;
            }
            _ => continue,
        };
        if let Some(resolved) = diff.profiles.at(path)
            && let Some(attached) = &resolved.attached
        {
            let update = ProfileComparison::new(resolved).update;
            let changes_variables = !update.changed_variables.is_empty();
            let packs = tracker
                .packs
                .to_record(&attached.copy.name, changes_variables);
            let name = resolved.profile.metadata.name.clone();
            record.packs.insert(name, packs);
            has_change = true;
        }
    }
    has_change.then_some(record)
}

/// Returns the record for approving the pending repave, or `None` if the record of its change already covers it.
pub(crate) fn record_for_pending_repave(
    tracker: &RolloutTracker,
    diff: &ClusterDiff,
) -> Option<RolloutRecord> {
    let pools = diff.stored.pools.iter().map(|pool| &pool.name);
    let pools: Vec<&String> = pools
        .filter(|pool| diff.changes.is_in_pending_repave(pool))
        .collect();
    let is_covered = |pool: &&String| tracker.records_of(pool).any(|record| record.is_target);
    if pools.iter().all(is_covered) {
        return None;
    }

    let mut record = record_of_remaining_work(tracker, &diff.stored, &diff.status);
    record.expected_upgrades = 1;
    let changing = match diff.changes.pending_repave {
        PendingRepave::AwaitsApproval(ReplacedNodes::All) => &NodeSetting::ALL[..],
        _ => &NodeSetting::IN_PROFILE,
    };
    for pool in pools {
        let running = diff.changes.approved_version.iter();
        let running = running.map(|version| (NodeSetting::KubernetesVersion, version.to_string()));
        let replacement = Replacement {
            changing: changing.iter().copied().collect(),
            certain: running.collect(),
        };
        add_replacement(&mut record, &diff.status, pool, replacement);
    }
    Some(record)
}

/// Returns the record for a gateway's upgrade. Palette does not say whether it replaces the nodes.
pub(crate) fn record_for_gateway_upgrade(
    tracker: &RolloutTracker,
    stored: &StoredCluster,
    status: &Status,
) -> RolloutRecord {
    let mut record = record_of_remaining_work(tracker, stored, status);
    record.expected_upgrades = 1;
    for pool in &stored.pools {
        let replacement = Replacement {
            changing: NodeSetting::IN_PROFILE.into(),
            certain: BTreeMap::new(),
        };
        add_replacement(&mut record, status, &pool.name, replacement);
    }
    for profile in &stored.profiles {
        let packs = tracker.packs.to_record(&profile.name, false);
        record.packs.insert(profile.name.clone(), packs);
    }
    record
}

/// Returns a record that keeps the answer for all earlier changes as it is now.
fn record_of_remaining_work(
    tracker: &RolloutTracker,
    stored: &StoredCluster,
    status: &Status,
) -> RolloutRecord {
    let remaining = tracker.derive(status);
    let mut record = RolloutRecord {
        upgraded_ms: tracker.timeline.last_upgrade_ms(),
        applied_ms: tracker.stored.applied_ms,
        follows_unknown_packs: tracker.packs.has_unexplained_change(),
        changed_ms: Some(tracker.to_palette_ms(status.at_ms)),
        ..RolloutRecord::default()
    };

    for item in of_kind(&remaining, WorkKind::ReplaceNode) {
        let pool = record.pools.entry(item.group.clone()).or_default();
        pool.unknown.insert(item.id.clone());
    }
    for (name, pool) in &mut record.pools {
        carry_over(pool, tracker, name);
    }

    // Without timestamps, a missing node is the only sign of another client's rollout.
    if record.pools.is_empty() && status.is_adding_nodes() {
        for pool in &stored.pools {
            let pool = record.pools.entry(pool.name.clone()).or_default();
            pool.changing = NodeSetting::ALL.into();
        }
    }

    for item in of_kind(&remaining, WorkKind::InstallPack) {
        let packs = || tracker.packs.to_record(&item.group, false);
        record.packs.entry(item.group.clone()).or_insert_with(packs);
    }

    let pools = stored.pools.iter();
    let skipping = pools.filter(|pool| pool_from_palette(pool).skip_update);
    record.skipping = skipping.map(|pool| pool.name.clone()).collect();
    record
}

/// Adds what the earlier records know about the nodes that `pool` lists as unknown.
fn carry_over(pool: &mut PoolRecord, tracker: &RolloutTracker, name: &str) {
    let remaining = std::mem::take(&mut pool.unknown);
    for earlier in tracker.records_of(name) {
        pool.changing.extend(&earlier.changing);
        for nodes in &earlier.outdated {
            let mut nodes = nodes.clone();
            nodes.uids.retain(|uid| remaining.contains(uid));
            if !nodes.uids.is_empty() && !pool.outdated.contains(&nodes) {
                pool.outdated.push(nodes);
            }
        }
    }

    let outdated: BTreeSet<String> = pool.uids().cloned().collect();
    pool.unknown = &remaining - &outdated;
    if pool.changing.is_empty() || tracker.has_unexplained_change() {
        pool.changing = NodeSetting::ALL.into();
    }
}

/// A node has the stored value of a setting only if no earlier change of that setting is unfinished.
fn add_replacement(
    record: &mut RolloutRecord,
    status: &Status,
    name: &str,
    mut replacement: Replacement,
) {
    record.skipping.remove(name);
    let pool = record.pools.entry(name.to_owned()).or_default();
    replacement
        .certain
        .retain(|setting, _| !pool.changing.contains(setting));
    pool.changing.extend(replacement.changing);
    pool.is_target = true;

    // A node that has not joined may yet be deployed with the new settings.
    let joined = status.pool(name).filter(|node| node.has_joined());
    let outdated = OutdatedNodes {
        uids: joined.map(|node| node.uid.clone()).collect(),
        deployed_with: replacement.certain,
    };
    if !outdated.uids.is_empty() && !outdated.deployed_with.is_empty() {
        pool.outdated.push(outdated);
    }

    let outdated = pool.outdated.iter().flat_map(|nodes| &nodes.uids);
    let outdated: BTreeSet<&String> = outdated.collect();
    let others = status.pool(name).map(|node| &node.uid);
    pool.unknown = others
        .filter(|uid| !outdated.contains(uid))
        .cloned()
        .collect();
}

impl Replacement {
    fn add_step(&mut self, step: &ChangeStep, stored: &StoredCluster, pool: &NodePool) {
        let certain: &[NodeSetting] = match (&step.request, &step.replaces) {
            _ if !step.is_certain => &[],
            (UpdateRequest::Access, _) => &[NodeSetting::Access],
            (UpdateRequest::Pool(_), _) => &[NodeSetting::Machines],
            // The pool may have missed an earlier version, which the change could restore.
            _ if pool_from_palette(pool).skip_update => &[],
            (_, ReplacedNodes::ControlPlane) => &[NodeSetting::PackValues],
            _ => &[NodeSetting::KubernetesVersion, NodeSetting::OsVersion],
        };
        self.changing.extend(certain);
        if step.request.changes_profile() || certain.is_empty() {
            self.changing.extend(NodeSetting::IN_PROFILE);
        }

        let earlier = certain.iter();
        let earlier = earlier.map(|setting| (*setting, read_node_setting(*setting, stored, pool)));
        self.certain.extend(earlier);
    }
}
