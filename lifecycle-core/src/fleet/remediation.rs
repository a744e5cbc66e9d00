//! Node repair (rule 3.5.2): before a node is replaced, its machine is powered on or power-cycled.
use crate::{Etcd, MachineStatus, Millis, NodeMemory, Power, ms_of};

use crate::fleet::etcd::{NodeContext, QuorumState, has_other_active_node};
use crate::fleet::{NodeView, Phase, WorldIndex};

const HOUR_MS: Millis = 3_600_000;

/// A repair step: power on, or power-cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PowerRepairStep {
    On,
    Cycle,
}

fn happened_within(index: &WorldIndex<'_>, at: Option<Millis>, ms: Millis) -> bool {
    at.is_some_and(|t| index.now.saturating_sub(t) < ms)
}

/// Returns whether a repair step is still running. A step lasts for the 90th-percentile power duration.
pub(crate) fn is_repair_step_running(index: &WorldIndex<'_>, mem: Option<&NodeMemory>) -> bool {
    repair_step_end_ms(index, mem).is_some_and(|t| index.now < t)
}

/// Returns the time at which the latest repair step ends.
pub(crate) fn repair_step_end_ms(
    index: &WorldIndex<'_>,
    mem: Option<&NodeMemory>,
) -> Option<Millis> {
    let runs = ms_of(index.policy.timings.power.p90_s);
    mem.and_then(|m| m.power_on_ms.max(m.power_cycle_ms))
        .map(|t| t.saturating_add(runs))
}

/// Returns the earliest time at which a NotReady node may be power-cycled, regardless of its etcd member.
pub(crate) fn power_cycle_due_ms(index: &WorldIndex<'_>, node: &NodeView<'_>) -> Option<Millis> {
    let since = node
        .observed
        .and_then(|n| n.ready_since_ms)
        .or(node.suspect_ms)?;
    Some(since.saturating_add(ms_of(index.policy.grace_s)))
}

/// Returns the repair step that the node has not tried in the last hour, even if it is not due yet. Returns `None` if
/// the caller manages the node's health.
pub(crate) fn next_repair_step(
    index: &WorldIndex<'_>,
    cluster: &NodeContext<'_>,
    node: &NodeView<'_>,
    mem: Option<&NodeMemory>,
) -> Option<PowerRepairStep> {
    let machine = node.machine?;
    let eligible = index.policy.remediation
        && node.is_joined()
        && node.left_alone.is_none()
        && node.not_ready_reason().is_none()
        && machine.status == MachineStatus::Deployed
        && !node.ready().is_true();
    if !eligible {
        return None;
    }

    match machine.power {
        Power::Off if !happened_within(index, mem.and_then(|m| m.power_on_ms), HOUR_MS) => {
            Some(PowerRepairStep::On)
        }
        Power::On
            if !happened_within(index, mem.and_then(|m| m.power_cycle_ms), HOUR_MS)
                && may_power_cycle(cluster, node) =>
        {
            Some(PowerRepairStep::Cycle)
        }
        _ => None,
    }
}

/// Returns whether the node may be power-cycled. With stacked etcd, a control-plane node's member must be known to be
/// down.
fn may_power_cycle(cluster: &NodeContext<'_>, node: &NodeView<'_>) -> bool {
    match (cluster.is_cp, cluster.etcd) {
        (false, _) => true,
        (true, Etcd::Stacked) => {
            cluster.view.is_fresh() && node.member.is_some_and(|m| m.healthy.is_false())
        }
        (true, Etcd::External) => cluster.view == QuorumState::Good,
        (true, Etcd::Opaque) => false,
    }
}

/// Returns the repair step that is due now. Power-on is immediate. A power cycle waits for the grace period, one
/// control-plane node at a time.
pub(crate) fn due_repair_step(
    index: &WorldIndex<'_>,
    c: &NodeContext<'_>,
    node: &NodeView<'_>,
    cp: &[NodeView<'_>],
) -> Option<PowerRepairStep> {
    let mem = index.node_memory(c.cluster, node.id);
    match next_repair_step(index, c, node, mem)? {
        PowerRepairStep::On => Some(PowerRepairStep::On),
        PowerRepairStep::Cycle => {
            let graced = power_cycle_due_ms(index, node).is_some_and(|t| index.now >= t);
            let runs = ms_of(index.policy.timings.power.p90_s);
            let cycles = |y: &NodeView<'_>| {
                let at = index
                    .node_memory(c.cluster, y.id)
                    .and_then(|m| m.power_cycle_ms);
                y.phase == Phase::Recovering && happened_within(index, at, runs)
            };
            let other_cycles = c.is_cp && cp.iter().any(|y| y.id != node.id && cycles(y));
            let other_active =
                c.etcd != Etcd::External || !c.is_cp || has_other_active_node(node, cp);
            (graced && !other_cycles && other_active).then_some(PowerRepairStep::Cycle)
        }
    }
}
