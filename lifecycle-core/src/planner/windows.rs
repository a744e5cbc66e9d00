//! The maintenance windows of a worker pool: their input to the disruption rule, and the explanation of a wait.

use super::{DecisionDraft, RuleContext};
use crate::disruption::{DisruptionDenial, WindowState};
use crate::fleet::NodeView;
use crate::prelude::*;
use crate::{ConditionCode, ms_of};

impl RuleContext<'_, '_> {
    /// Returns the state of the windows for a node. A requested replacement or maintenance needs no window.
    pub(crate) fn window_state(&self, node: &NodeView<'_>) -> WindowState {
        if node.replacement_reason().is_some() || node.is_maintenance_requested {
            return WindowState::Open;
        }

        let openings = self.cluster.spec.maintenance_windows.as_deref();
        let now_ms = self.fleet.index.now;
        match node.drain_ms {
            Some(since_ms) if node.phase.is_draining() => WindowState::during_drain(
                openings,
                now_ms,
                since_ms,
                ms_of(self.pool.spec.drain_deadline_s),
            ),
            _ => WindowState::before_drain(openings, now_ms),
        }
    }

    /// Returns whether the node must stay in service until the next window.
    pub(crate) fn waits_for_window(&self, node: &NodeView<'_>) -> bool {
        self.check_window(node).is_err()
    }

    /// Applies the windows to a node. They also protect a healthy node that does not count as available.
    pub(crate) fn check_window(&self, node: &NodeView<'_>) -> Result<(), DisruptionDenial> {
        let is_working = node.avail
            || node.phase.is_draining() && node.ready().is_true()
            || node.observed.is_some_and(|observed| observed.rejoining);
        self.window_state(node).check_allows_disruption(is_working)
    }

    /// Returns whether the pool has outdated nodes, and all of them must wait for the next window.
    pub(crate) fn update_waits_for_window(&self) -> bool {
        let mut outdated = self
            .pool
            .nodes
            .iter()
            .filter(|node| node.outdated && node.phase.is_live())
            .peekable();
        self.cluster.spec.maintenance_windows.is_some()
            && outdated.peek().is_some()
            && outdated.all(|node| self.waits_for_window(node))
    }

    /// Explains that the pool waits for the next window, and wakes the caller when it opens.
    pub(crate) fn explain_closed_window(&self, out: &mut DecisionDraft<'_>) {
        let openings = self.cluster.spec.maintenance_windows.as_deref();
        let WindowState::Closed(next_ms) =
            WindowState::before_drain(openings, self.fleet.index.now)
        else {
            return;
        };

        let mut facts = facts! {POOL: self.pool.spec.id.as_str()};
        if let Some(at_ms) = next_ms {
            facts.set(arg::AT_MS, at_ms);
            out.schedule_wakeup(at_ms);
            out.explain_waiting(
                self.pool_subject_and_rule(),
                "the maintenance window is closed",
                facts.clone(),
                at_ms,
            );
        } else {
            out.explain_needs_operator(
                self.pool_subject_and_rule(),
                "the last maintenance window has closed",
                facts.clone(),
                "add a maintenance window",
            );
        }

        self.add_cluster_condition(ConditionCode::OutsideWindow, &facts, out);
    }
}
