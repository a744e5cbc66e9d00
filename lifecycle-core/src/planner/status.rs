//! Computes the state, progress and conditions of clusters and pools.
use crate::model::json_name;
use crate::prelude::*;
use crate::{
    Condition, ConditionCode, Explain, FleetStatus, Millis, Planner, PoolStatus, Progress, Rollout,
    State, Status, UnblockKind, Verdict, canonical_json,
};

use crate::fleet::{Cluster, ClusterStates, Fleet, NodeView, Pool, gateway, returning};
use crate::planner::{DecisionDraft, suspension};

/// Conditions under which no completion time can be estimated.
const NO_ETA_CONDITIONS: [ConditionCode; 9] = [
    ConditionCode::QuorumLost,
    ConditionCode::EtcdUnknown,
    ConditionCode::MassFailure,
    ConditionCode::ObservationStale,
    ConditionCode::Paused,
    ConditionCode::BlockedByPcg,
    ConditionCode::MachineLocked,
    ConditionCode::InvalidSpec,
    ConditionCode::DrainBlocked,
];

fn has_any_condition(conditions: &[Condition], codes: &[ConditionCode]) -> bool {
    conditions.iter().any(|k| codes.contains(&k.code))
}

pub(crate) fn fleet_status(
    fleet: &Fleet<'_>,
    states: &ClusterStates,
    out: &mut DecisionDraft<'_>,
) -> FleetStatus {
    let mut status = FleetStatus::default();
    let mut conditions = core::mem::take(&mut out.conditions);
    let out = &*out;
    let summary = summarize_explanations(fleet, out);

    let is_queued = |c: &Cluster<'_>| states.state_of(c) == State::Pending && !c.is_palette;
    let queue = (1..).zip(fleet.clusters_in_request_order(is_queued));
    let places: BTreeMap<&str, u32> = queue.map(|(place, c)| (c.id, place)).collect();

    for cluster in &fleet.clusters {
        let conditions = conditions.remove(cluster.id).unwrap_or_default();
        let mut one = cluster_status(fleet, states, cluster, conditions, &summary, out);
        one.queue_position = places.get(cluster.id).copied();
        let all = if cluster.is_pcg {
            &mut status.pcgs
        } else {
            &mut status.clusters
        };
        all.insert(cluster.id.to_owned(), one);
    }

    status
}

/// A summary of the explanations, by pool and cluster number.
#[derive(Default)]
struct ExplanationSummary<'o> {
    /// The first explanation of each waiting pool.
    first: BTreeMap<usize, &'o Explain>,
    /// Pools that are blocked, or that have a blocked node.
    blocked: BTreeSet<usize>,
    /// Clusters that are blocked, or that have a blocked pool or node.
    stopped: BTreeSet<usize>,
    /// Clusters for which this decision has an action.
    acts: BTreeSet<usize>,
}

fn summarize_explanations<'o>(
    fleet: &Fleet<'_>,
    out: &'o DecisionDraft<'_>,
) -> ExplanationSummary<'o> {
    let mut summary = ExplanationSummary::default();
    let mut near = 0;
    for e in &out.explain {
        let path = e.path();
        let Some(cluster_at) = fleet.ids.find_with_hint(near, path.cluster()) else {
            continue;
        };
        near = cluster_at;

        match e.verdict {
            Verdict::Did => drop(summary.acts.insert(cluster_at)),
            Verdict::Blocked => drop(summary.stopped.insert(cluster_at)),
            Verdict::Waiting if path.node().is_some() => continue,
            _ => {}
        }

        let Some(pool) = path
            .pool()
            .and_then(|id| fleet.clusters[cluster_at].pool(id))
        else {
            continue;
        };
        if e.verdict == Verdict::Blocked {
            summary.blocked.insert(pool.number);
        }
        if path.node().is_none() && out.waiting.contains(&pool.number) {
            summary.first.entry(pool.number).or_insert(e);
        }
    }

    summary
}

fn cluster_status(
    fleet: &Fleet<'_>,
    states: &ClusterStates,
    cluster: &Cluster<'_>,
    mut conditions: Vec<Condition>,
    summary: &ExplanationSummary<'_>,
    out: &DecisionDraft<'_>,
) -> Status {
    let state = states.state_of(cluster);
    let mut add = |code, args| {
        if !conditions.iter().any(|k| k.code == code) {
            conditions.push(Condition { code, args });
        }
    };

    if cluster.spec.paused {
        add(ConditionCode::Paused, facts! {});
    }

    let rollouts = || {
        cluster
            .pools
            .iter()
            .filter_map(|p| suspension::current_rollout_memory(out, p))
    };
    let suspended = rollouts().find(|r| r.frozen_ms.is_some());
    if let Some(r) = suspended {
        let why = facts! {WHY: suspension::suspension_reason(fleet, r)};
        add(ConditionCode::Frozen, why);
    }

    let unwell = cluster
        .nodes()
        .any(|node| node.phase.is_joined_and_unhealthy());
    let served = matches!(state, State::Running | State::Upgrading | State::Resizing);
    let sick_gateway =
        cluster.is_pcg && served && (suspended.is_some() || !gateway::is_healthy(fleet, cluster));
    if sick_gateway || (unwell && matches!(state, State::Running | State::Updating)) {
        add(ConditionCode::Degraded, facts! {});
    }

    conditions.sort_by_cached_key(|k| (k.code, canonical_json(&k.args).unwrap_or_default()));
    conditions.dedup();

    let context = StatusContext {
        fleet,
        cluster,
        state,
        conditions: &conditions,
        summary,
        out,
    };
    let status = |p: &Pool<'_>| (p.spec.id.clone(), context.pool_status(p));
    // `collect` would first copy and sort the large entries.
    let mut pools: BTreeMap<String, PoolStatus> = BTreeMap::new();
    pools.extend(cluster.pools.iter().map(status));

    let progress = if state.is_terminating() {
        let waits = summary.stopped.contains(&cluster.number)
            || has_any_condition(&conditions, &NO_ETA_CONDITIONS)
            || cluster.is_pcg
                && !gateway::clusters_using_gateway(fleet, states, cluster.id).is_empty();
        release_progress(fleet, cluster, !waits)
    } else {
        sum_pool_progress(fleet, &pools)
    };

    let joined = cluster.nodes().filter_map(|node| node.joined_ms).max();
    // The `NoProgress` timer stops while a rollout waits, so only the rollout's start time is meaningful.
    let rolled = rollouts().map(|r| r.started_ms).max();
    let last_progress_ms = if state.is_terminating() {
        last_deletion_progress_ms(fleet, cluster, out)
    } else {
        joined.max(rolled)
    };

    Status {
        state,
        last_progress_ms,
        progress,
        conditions,
        pools,
        ..Status::default()
    }
}

/// Returns the last progress of a deletion: the start of the latest release, or else the start of the deletion.
fn last_deletion_progress_ms(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &DecisionDraft<'_>,
) -> Option<Millis> {
    let back = cluster.machines.iter().filter(|m| m.status.is_returning());
    let back = back
        .map(|m| returning::release_start_ms(&fleet.index, m))
        .max();
    let remembered = out.memory.clusters.get(cluster.id);
    back.max(remembered.and_then(|m| m.terminating_since_ms))
        .max(cluster.record.deletion_started_ms)
        .max(cluster.record.abort_started_ms)
}

fn release_progress(fleet: &Fleet<'_>, cluster: &Cluster<'_>, is_open: bool) -> Progress {
    let left = to_u32(cluster.machines.len());
    let total = to_u32(cluster.nodes().count()).max(left);
    let back = |m: &&crate::Machine| {
        returning::estimate_release_end_ms(&fleet.index, m, fleet.erase_mode_of(m))
    };
    let eta = cluster.machines.iter().map(back);
    Progress {
        done: total - left,
        total,
        eta_ms: eta.max().filter(|t| is_open && *t > fleet.index.now),
    }
}

fn sum_pool_progress(fleet: &Fleet<'_>, pools: &BTreeMap<String, PoolStatus>) -> Progress {
    let all = || pools.values().map(|p| &p.progress);
    let sum = |of: fn(&Progress) -> u32| all().map(of).fold(0, u32::saturating_add);
    // Pools update in sequence, starting with the control plane. If any pool has no estimate, neither has the cluster.
    let now = fleet.index.now;
    let is_known = !all().any(|p| p.done < p.total && p.eta_ms.is_none());
    let left = all()
        .filter_map(|p| p.eta_ms)
        .map(|t| t.saturating_sub(now));
    let left = left.fold(0, Millis::saturating_add);
    Progress {
        done: sum(|p| p.done),
        total: sum(|p| p.total),
        eta_ms: (left > 0 && is_known).then(|| now.saturating_add(left)),
    }
}

/// A cluster and the parts of the decision that its status depends on.
struct StatusContext<'s, 'a> {
    fleet: &'s Fleet<'a>,
    cluster: &'s Cluster<'a>,
    state: State,
    conditions: &'s [Condition],
    summary: &'s ExplanationSummary<'s>,
    out: &'s DecisionDraft<'s>,
}

impl StatusContext<'_, '_> {
    fn pool_status(&self, pool: &Pool<'_>) -> PoolStatus {
        // A pool that needs an operator has no estimate, unless another pool of the cluster may unblock it.
        let mut pools = self.cluster.pools.iter();
        let moves = pools.any(|p| p.creating > 0 || p.draining > 0);
        let stands = self.summary.blocked.contains(&pool.number);
        let acts = self.summary.acts.contains(&self.cluster.number);
        let is_open = match self.state {
            State::Deleting | State::Aborting | State::Deleted => false,
            // A queued cluster may wait indefinitely.
            State::Pending => acts,
            _ => {
                !has_any_condition(self.conditions, &NO_ETA_CONDITIONS)
                    && (moves || !stands || acts)
            }
        };
        let eta_ms = if is_open {
            pool.estimate_completion_ms(&self.fleet.index)
        } else {
            None
        };

        PoolStatus {
            size: pool.size,
            live: pool.live,
            available: pool.avail,
            up_to_date: pool.up_to_date,
            held: pool.held,
            rollout: self.rollout_status(pool),
            progress: Progress {
                done: pool.converged_node_count(),
                total: pool.size,
                eta_ms,
            },
        }
    }

    fn rollout_status(&self, pool: &Pool<'_>) -> Rollout {
        if self.state.is_terminating() {
            return Rollout::Idle;
        }

        let suspended =
            suspension::current_rollout_memory(self.out, pool).filter(|r| r.frozen_ms.is_some());
        if let Some(r) = suspended {
            return Rollout::Frozen(suspension::suspension_reason(self.fleet, r).to_owned());
        }
        if self.cluster.awaits_approval(pool) {
            return Rollout::AwaitingApproval;
        }

        use State::{Installing, Provisioning, Resizing, Updating};
        let moves = matches!(self.state, Updating | Provisioning | Resizing | Installing);
        let locked_old = |node: &NodeView<'_>| {
            node.left_alone.is_some() && !node.up_to_date && node.phase.is_live()
        };

        match pool.outdated {
            0 if pool.nodes.iter().any(locked_old) => Rollout::CompleteExceptLocked,
            0 if !pool.has_pending_change() && self.cluster.record.update_started_ms.is_some() => {
                Rollout::Complete
            }
            0 if !pool.has_pending_change() || !moves => Rollout::Idle,
            1.. if self.cluster.spec.paused => Rollout::Paused,
            _ => self
                .rollout_wait_reason(pool)
                .map_or(Rollout::Progressing, Rollout::Waiting),
        }
    }

    /// Returns what the pool's rollout is waiting for, or `None` if it is progressing.
    fn rollout_wait_reason(&self, pool: &Pool<'_>) -> Option<String> {
        let holds = |code| has_any_condition(self.conditions, &[code]);
        if self.fleet.index.planner != Planner::Engine {
            None
        } else if holds(ConditionCode::ObservationStale) {
            Some("observation".to_owned())
        } else if holds(ConditionCode::QuorumLost)
            || pool.is_cp && holds(ConditionCode::EtcdUnknown)
        {
            Some(json_name(&UnblockKind::Etcd))
        } else if self.out.waiting.contains(&pool.number) {
            let first = self.summary.first.get(&pool.number);
            let until = first.and_then(|e| e.unblocks_when.first());
            Some(json_name(&until.map_or(UnblockKind::Operator, |u| u.kind)))
        } else {
            let moves = |node: &NodeView<'_>| {
                node.phase.is_creating() || !node.phase.is_live_and_not_draining()
            };
            let acts = self.summary.acts.contains(&self.cluster.number);
            let stands = !acts && !pool.nodes.iter().any(moves);
            let blocked = self.summary.blocked.contains(&pool.number);
            (blocked && (stands || holds(ConditionCode::DrainBlocked)))
                .then(|| json_name(&UnblockKind::Operator))
        }
    }
}
