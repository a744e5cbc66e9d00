//! Checks before creating a node: which revision it gets, control-plane readiness, version skew and replaceability.
use crate::model::{DisplayNames, counted};
use crate::prelude::*;
use crate::{ConditionCode, Machine, Planner, UnblockKind, Version, ms_of};

use crate::fleet::capacity::{creatable_node_count, is_free};
use crate::fleet::etcd::View;
use crate::fleet::index::unavailable_until;
use crate::fleet::{Cluster, NodeView, Phase, returning};
use crate::planner::{Context, Draft, Rule, suspension};

/// Returns whether the control plane is stable and up to date.
pub(crate) fn is_control_plane_settled(cluster: &Cluster<'_>) -> bool {
    control_plane_busy(cluster, DisplayNames::default()).is_none()
}

/// Returns why the control plane is not stable and up to date yet, or `None` if it is.
pub(crate) fn control_plane_busy(cluster: &Cluster<'_>, names: DisplayNames<'_>) -> Option<String> {
    let cp = cluster.cp()?;
    if cluster.etcd.view != View::Good {
        return Some("etcd is unhealthy or its state is unknown".to_owned());
    }
    if cp.outdated > 0 {
        let nodes = counted(cp.outdated, "node is", "nodes are");
        let what = if cp.must_go() {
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
        .find(|node| moves(node) && !node.is_absent())?;
    let name = names.node(cluster.id, moving.id);
    Some(format!("{name} is {}", moving.phase.describe()))
}

/// Returns why workers may not run this version: it is newer than a control-plane node, or more than three minor
/// versions older.
pub(crate) fn skew(cluster: &Cluster<'_>, version: Option<Version>) -> Option<String> {
    let (cp, version) = (cluster.cp()?, version?);
    let minor = |v: Version| (v.major, v.minor);
    // Include nodes that are about to join.
    let live = cp.nodes.iter().filter(|node| node.phase.is_live());
    let versions = live.filter_map(|node| node.observed?.k8s_version);
    let (lowest, highest) = (versions.clone().min()?, versions.max()?);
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
pub(crate) enum NoCreate {
    /// No revision is approved yet.
    Unapproved,
    /// The revision keeps failing, and the next attempt is due at this time.
    BackOff(i64),
    /// The version is too new or too old for the control plane.
    Skew(String),
}

impl<'r, 'a> Context<'r, 'a> {
    /// Returns the revision for a new node: the target if the pool may update, or else the revision of most Active
    /// nodes.
    pub(crate) fn creation_revision(&self, out: &Draft<'_>) -> Result<&'r str, NoCreate> {
        let (fleet, cluster, pool) = (self.fleet, self.cluster, self.pool);
        let Some(target) = pool.target else {
            return Err(NoCreate::Unapproved);
        };
        if fleet.index.planner == Planner::ClusterApi {
            return Ok(target.revision);
        }
        if suspension::is_suspended(out, pool) {
            let revision = suspension::refill_revision(fleet, out, cluster, pool)
                .map_err(NoCreate::BackOff)?;
            let is_new = !pool.is_cp && revision == target.revision;
            return match skew(cluster, target.version).filter(|_| is_new) {
                Some(why) => Err(NoCreate::Skew(why)),
                None => Ok(revision),
            };
        }
        if cluster.provisioned_ms.is_none() {
            if let Some(why) = skew(cluster, target.version).filter(|_| !pool.is_cp) {
                return Err(NoCreate::Skew(why));
            }
            return suspension::back_off(fleet, out, pool)
                .map_or(Ok(target.revision), |t| Err(NoCreate::BackOff(t)));
        }
        // A pool that skips updates or is still waiting to update is refilled with its current revision.
        let has_turn = !pool.spec.skip_update && is_control_plane_settled(cluster);
        if pool.is_cp || (has_turn && skew(cluster, target.version).is_none()) {
            return Ok(target.revision);
        }
        match suspension::majority_revision(pool, |_| true) {
            Some(revision) => Ok(revision),
            None => skew(cluster, target.version)
                .map_or(Ok(target.revision), |why| Err(NoCreate::Skew(why))),
        }
    }

    /// Returns whether a node may be created, and records an explanation if not.
    pub(crate) fn creation_allowed(&self, out: &mut Draft<'_>) -> bool {
        match self.creation_revision(out) {
            Ok(_) => return true,
            Err(NoCreate::Unapproved) => {
                let facts = facts! {"pool": self.pool.spec.id.as_str()};
                self.note(ConditionCode::RepavePendingApproval, &facts, out);
                let text = "cannot create nodes until the pool's configuration is approved";
                out.blocked(self.whole(), text, facts! {}, UnblockKind::Approval);
            }
            Err(NoCreate::BackOff(until)) => {
                let text = "delaying the next attempt, because new nodes keep failing";
                let about = self.by(Rule::SuspendRollout).whole();
                out.waits(about, text, facts! {"at_ms": until}, until);
                out.wake(until);
            }
            Err(NoCreate::Skew(why)) => {
                let facts = facts! {"why": why};
                // Once the control plane has settled, only an operator can change its versions.
                if !is_control_plane_settled(self.cluster) {
                    out.waits(self.whole(), "{why}", facts, UnblockKind::ControlPlane);
                } else {
                    out.blocked(self.whole(), "{why}", facts, UnblockKind::Operator);
                }
            }
        }
        out.waiting.insert(self.pool.number);
        false
    }

    /// Returns whether the node's own machine can be allocated to the pool again after its release.
    pub(crate) fn can_reuse_own_machine(&self, node: &NodeView<'_>, out: &Draft<'_>) -> bool {
        let rests = |m: &Machine| unavailable_until(&out.memory, m, self.fleet.index.now);
        let usable = |m: &Machine| m.fits(self.pool.spec) && !m.locked && rests(m).is_none();
        node.machine.is_some_and(usable)
    }

    /// Returns a sort key for the replacement order (rule 3.5.1).
    ///
    /// Nodes go first if their failure domain is short of up-to-date nodes and has no free machine. Later replacements
    /// can then reuse their machines.
    pub(crate) fn turn<'s>(
        &'s self,
        out: &'s Draft<'_>,
    ) -> impl Fn(&NodeView<'a>) -> u32 + use<'s, 'r, 'a> {
        let (index, pool) = (&self.fleet.index, self.pool);
        let mut new = BTreeMap::new();
        for node in pool.nodes.iter().filter(|node| node.phase.is_staying()) {
            *new.entry(pool.failure_domain_of(node)).or_insert(0) +=
                u32::from(node.up_to_date) * node.weight();
        }
        let most = new.values().copied().max().unwrap_or(0);
        let is_there = |m: &Machine| m.fits(pool.spec) && is_free(self.fleet, &out.memory, m);
        new.retain(|place, n| {
            let mut all = index.ready.iter();
            *n < most && !all.any(|m| pool.spec.place(m) == *place && is_there(m))
        });
        let creation_s = index.policy.timings.creation_p50_s();
        let in_time = index.now.saturating_add(ms_of(creation_s));
        move |node| {
            let is_back = |m| returning::eta(index, m, pool.spec.erase) <= in_time;
            let serves =
                || self.can_reuse_own_machine(node, out) && node.machine.is_some_and(is_back);
            let lacks = new.get(&pool.failure_domain_of(node)).copied();
            lacks.filter(|_| serves()).unwrap_or(u32::MAX)
        }
    }

    /// Returns whether a replacement can be created now, on a free machine or on the node's own machine.
    pub(crate) fn replaceable(&self, node: &NodeView<'_>, out: &Draft<'_>) -> bool {
        self.creation_revision(out).is_ok()
            && (self.can_reuse_own_machine(node, out)
                || creatable_node_count(self.fleet, &out.memory, self.cluster, self.pool) > 0)
    }
}
