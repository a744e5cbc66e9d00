//! Checks before creating a node: which revision it gets, control-plane readiness, version skew and replaceability.
use crate::model::{DisplayNames, count_with_noun};
use crate::prelude::*;
use crate::{ConditionCode, Machine, Planner, UnblockKind, Version, ms_of};

use crate::fleet::capacity::{creatable_node_count, is_free};
use crate::fleet::etcd::QuorumState;
use crate::fleet::index::unavailable_until;
use crate::fleet::{Cluster, NodeView, Phase, returning};
use crate::planner::{DecisionDraft, Rule, RuleContext, suspension};

/// Returns whether the control plane is stable and up to date.
pub(crate) fn is_control_plane_settled(cluster: &Cluster<'_>) -> bool {
    control_plane_busy_reason(cluster, DisplayNames::default()).is_none()
}

/// Returns why the control plane is not stable and up to date yet, or `None` if it is.
pub(crate) fn control_plane_busy_reason(
    cluster: &Cluster<'_>,
    names: DisplayNames<'_>,
) -> Option<String> {
    let cp = cluster.control_plane_pool()?;
    if cluster.etcd.view != QuorumState::Good {
        return Some("etcd is unhealthy or its state is unknown".to_owned());
    }

    if cp.outdated > 0 {
        let nodes = count_with_noun(cp.outdated, "node is", "nodes are");
        let what = if cp.has_node_marked_for_replacement() {
            "due for replacement"
        } else {
            "outdated"
        };
        return Some(format!("{nodes} {what}"));
    }

    if cp.live != cp.size {
        return Some(format!(
            "the control plane has {} of {} nodes",
            cp.live, cp.size
        ));
    }

    // A node that an operator has taken out of service does not block other pools.
    let moves = |node: &&NodeView<'_>| node.phase.is_live() && node.phase != Phase::Active;
    let moving = cp
        .nodes
        .iter()
        .find(|node| moves(node) && !node.is_taken_out_of_service())?;
    let name = names.node_name(cluster.id, moving.id);
    Some(format!("{name} is {}", moving.phase.describe()))
}

/// Returns why workers may not run this version: it is newer than a control-plane node, or more than three minor
/// versions older.
pub(crate) fn version_skew_reason(
    cluster: &Cluster<'_>,
    version: Option<Version>,
) -> Option<String> {
    let cp = cluster.control_plane_pool()?;
    let version = version?;
    let minor = |v: Version| (v.major, v.minor);
    // Include nodes that are about to join.
    let live = cp.nodes.iter().filter(|node| node.phase.is_live());
    let versions = live.filter_map(|node| node.observed?.k8s_version);
    let lowest = versions.clone().min()?;
    let highest = versions.max()?;
    if minor(version) > minor(lowest) {
        return Some(format!(
            "workers cannot run {version} while a control-plane node runs {lowest}"
        ));
    }
    let behind = highest.major == version.major && highest.minor > version.minor.saturating_add(3);
    (behind || highest.major > version.major)
        .then(|| format!("Kubernetes {version} is more than 3 minor versions behind the control plane's {highest}"))
}

/// A reason why no node can be created.
pub(crate) enum CreationBlocker {
    /// No revision is approved yet.
    Unapproved,
    /// The revision keeps failing, and the next attempt is due at this time.
    BackOff(i64),
    /// The version is too new or too old for the control plane.
    Skew(String),
}

impl<'r, 'a> RuleContext<'r, 'a> {
    /// Returns the revision for a new node: the target if the pool may update, or else the revision of most Active
    /// nodes.
    pub(crate) fn creation_revision(
        &self,
        out: &DecisionDraft<'_>,
    ) -> Result<&'r str, CreationBlocker> {
        let fleet = self.fleet;
        let cluster = self.cluster;
        let pool = self.pool;
        let Some(target) = pool.target else {
            return Err(CreationBlocker::Unapproved);
        };
        if fleet.index.planner == Planner::ClusterApi {
            return Ok(target.revision);
        }

        if suspension::is_suspended(out, pool) {
            let revision = suspension::refill_revision(fleet, out, cluster, pool)
                .map_err(CreationBlocker::BackOff)?;
            let is_new = !pool.is_cp && revision == target.revision;
            if is_new && let Some(why) = version_skew_reason(cluster, target.version) {
                return Err(CreationBlocker::Skew(why));
            }
            return Ok(revision);
        }

        if cluster.provisioned_ms.is_none() {
            if !pool.is_cp
                && let Some(why) = version_skew_reason(cluster, target.version)
            {
                return Err(CreationBlocker::Skew(why));
            }
            return suspension::backoff_end_ms(fleet, out, pool)
                .map_or(Ok(target.revision), |t| Err(CreationBlocker::BackOff(t)));
        }

        // A pool that skips updates or is still waiting to update is refilled with its current revision.
        let has_turn = !pool.spec.skip_update && is_control_plane_settled(cluster);
        if pool.is_cp || (has_turn && version_skew_reason(cluster, target.version).is_none()) {
            return Ok(target.revision);
        }
        match suspension::majority_revision(pool, |_| true) {
            Some(revision) => Ok(revision),
            None => version_skew_reason(cluster, target.version)
                .map_or(Ok(target.revision), |why| Err(CreationBlocker::Skew(why))),
        }
    }

    /// Returns whether a node may be created, and records an explanation if not.
    pub(crate) fn check_creation_allowed(&self, out: &mut DecisionDraft<'_>) -> bool {
        match self.creation_revision(out) {
            Ok(_) => return true,
            Err(CreationBlocker::Unapproved) => {
                let facts = facts! {POOL: self.pool.spec.id.as_str()};
                self.add_cluster_condition(ConditionCode::RepavePendingApproval, &facts, out);
                let text = "cannot create nodes until the pool's configuration is approved";
                out.explain_needs_operator(
                    self.pool_subject_and_rule(),
                    text,
                    facts! {},
                    UnblockKind::Approval,
                );
            }
            Err(CreationBlocker::BackOff(until)) => {
                let text = "delaying the next attempt, because new nodes keep failing";
                let about = self.with_rule(Rule::SuspendRollout).pool_subject_and_rule();
                out.explain_waiting(about, text, facts! {AT_MS: until}, until);
                out.schedule_wakeup(until);
            }
            Err(CreationBlocker::Skew(why)) => {
                let facts = facts! {WHY: why};
                // Once the control plane has settled, only an operator can change its versions.
                if !is_control_plane_settled(self.cluster) {
                    out.explain_waiting(
                        self.pool_subject_and_rule(),
                        "{why}",
                        facts,
                        UnblockKind::ControlPlane,
                    );
                } else {
                    out.explain_needs_operator(
                        self.pool_subject_and_rule(),
                        "{why}",
                        facts,
                        UnblockKind::Operator,
                    );
                }
            }
        }

        out.waiting.insert(self.pool.number);
        false
    }

    /// Returns whether the node's own machine can be allocated to the pool again after its release.
    pub(crate) fn can_reuse_own_machine(
        &self,
        node: &NodeView<'_>,
        out: &DecisionDraft<'_>,
    ) -> bool {
        let rests = |m: &Machine| unavailable_until(&out.memory, m, self.fleet.index.now);
        let usable = |m: &Machine| m.fits(self.pool.spec) && !m.locked && rests(m).is_none();
        node.machine.is_some_and(usable)
    }

    /// Returns a sort key for the replacement order (rule 3.5.1).
    ///
    /// Nodes go first if their failure domain is short of up-to-date nodes and has no free machine. Later replacements
    /// can then reuse their machines.
    pub(crate) fn replacement_order_key<'s>(
        &'s self,
        out: &'s DecisionDraft<'_>,
    ) -> impl Fn(&NodeView<'a>) -> u32 + use<'s, 'r, 'a> {
        let index = &self.fleet.index;
        let pool = self.pool;
        let mut new = BTreeMap::new();
        for node in pool
            .nodes
            .iter()
            .filter(|node| node.phase.is_live_and_not_draining())
        {
            *new.entry(pool.failure_domain_of(node)).or_insert(0) +=
                u32::from(node.up_to_date) * node.represented_node_count();
        }

        let most = new.values().copied().max().unwrap_or(0);
        let is_there = |m: &Machine| m.fits(pool.spec) && is_free(self.fleet, &out.memory, m);
        new.retain(|place, n| {
            let mut all = index.ready.iter();
            *n < most && !all.any(|m| pool.spec.machine_failure_domain(m) == *place && is_there(m))
        });

        let creation_s = index.policy.timings.creation_p50_s();
        let in_time = index.now.saturating_add(ms_of(creation_s));
        move |node| {
            let is_back =
                |m| returning::estimate_release_end_ms(index, m, pool.spec.erase) <= in_time;
            let serves =
                || self.can_reuse_own_machine(node, out) && node.machine.is_some_and(is_back);
            match new.get(&pool.failure_domain_of(node)) {
                Some(&count) if serves() => count,
                _ => u32::MAX,
            }
        }
    }

    /// Returns whether a replacement can be created now, on a free machine or on the node's own machine.
    pub(crate) fn can_create_replacement(
        &self,
        node: &NodeView<'_>,
        out: &DecisionDraft<'_>,
    ) -> bool {
        self.creation_revision(out).is_ok()
            && (self.can_reuse_own_machine(node, out)
                || creatable_node_count(self.fleet, &out.memory, self.cluster, self.pool) > 0)
    }
}
