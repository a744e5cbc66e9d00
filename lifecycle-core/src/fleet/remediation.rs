//! Node repair (rule 3.5.2): before a node is replaced, its machine is powered on or power-cycled.
use crate::{Etcd, MachineStatus, Millis, NodeMemory, Power, ms_of};

use crate::fleet::etcd::{NodeContext, View, is_other_active};
use crate::fleet::{NodeView, Phase, WorldIndex};

const HOUR_MS: Millis = 3_600_000;

/// A repair step: power on, or power-cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    On,
    Cycle,
}

fn within(index: &WorldIndex<'_>, at: Option<Millis>, ms: Millis) -> bool {
    at.is_some_and(|t| index.now.saturating_sub(t) < ms)
}

/// Returns whether a repair step is still running. A step lasts for the 90th-percentile power duration.
pub(crate) fn step_runs(index: &WorldIndex<'_>, mem: Option<&NodeMemory>) -> bool {
    step_ends(index, mem).is_some_and(|t| index.now < t)
}

/// Returns the time at which the latest repair step ends.
pub(crate) fn step_ends(index: &WorldIndex<'_>, mem: Option<&NodeMemory>) -> Option<Millis> {
    let runs = ms_of(index.policy.timings.power.p90_s);
    mem.and_then(|m| m.power_on_ms.max(m.power_cycle_ms))
        .map(|t| t.saturating_add(runs))
}

/// Returns the earliest time at which a NotReady node may be power-cycled, regardless of its etcd member.
pub(crate) fn cycle_due_ms(index: &WorldIndex<'_>, node: &NodeView<'_>) -> Option<Millis> {
    let since = node
        .observed
        .and_then(|n| n.ready_since_ms)
        .or(node.suspect_ms)?;
    Some(since.saturating_add(ms_of(index.policy.grace_s)))
}

/// Returns the repair step that the node has not tried in the last hour, even if it is not due yet. Returns `None` if
/// the caller manages the node's health.
pub(crate) fn next_step(
    index: &WorldIndex<'_>,
    cluster: &NodeContext<'_>,
    node: &NodeView<'_>,
    mem: Option<&NodeMemory>,
) -> Option<Step> {
    let machine = node.machine?;
    let eligible = index.policy.remediation
        && node.is_joined()
        && node.left_alone.is_none()
        && node.unready().is_none()
        && machine.status == MachineStatus::Deployed
        && !node.ready().is_true();
    if !eligible {
        return None;
    }
    match machine.power {
        Power::Off if !within(index, mem.and_then(|m| m.power_on_ms), HOUR_MS) => Some(Step::On),
        Power::On
            if !within(index, mem.and_then(|m| m.power_cycle_ms), HOUR_MS)
                && may_cycle(cluster, node) =>
        {
            Some(Step::Cycle)
        }
        _ => None,
    }
}

/// Returns whether the node may be power-cycled. With stacked etcd, a control-plane node's member must be known to be
/// down.
fn may_cycle(cluster: &NodeContext<'_>, node: &NodeView<'_>) -> bool {
    match (cluster.is_cp, cluster.etcd) {
        (false, _) => true,
        (true, Etcd::Stacked) => {
            cluster.view.is_fresh() && node.member.is_some_and(|m| m.healthy.is_false())
        }
        (true, Etcd::External) => cluster.view == View::Good,
        (true, Etcd::Opaque) => false,
    }
}

/// Returns the repair step that is due now. Power-on is immediate. A power cycle waits for the grace period, one
/// control-plane node at a time.
pub(crate) fn step_due(
    index: &WorldIndex<'_>,
    c: &NodeContext<'_>,
    node: &NodeView<'_>,
    cp: &[NodeView<'_>],
) -> Option<Step> {
    let mem = index.node_memory(c.cluster, node.id);
    match next_step(index, c, node, mem)? {
        Step::On => Some(Step::On),
        Step::Cycle => {
            let graced = cycle_due_ms(index, node).is_some_and(|t| index.now >= t);
            let runs = ms_of(index.policy.timings.power.p90_s);
            let cycles = |y: &NodeView<'_>| {
                let at = index
                    .node_memory(c.cluster, y.id)
                    .and_then(|m| m.power_cycle_ms);
                y.phase == Phase::Recovering && within(index, at, runs)
            };
            let other_cycles = c.is_cp && cp.iter().any(|y| y.id != node.id && cycles(y));
            let other_active = c.etcd != Etcd::External || !c.is_cp || is_other_active(node, cp);
            (graced && !other_cycles && other_active).then_some(Step::Cycle)
        }
    }
}
