//! The maintenance windows of a worker pool: their input to the disruption rule, and the explanation of a wait.

use super::{Context, Draft};
use crate::disruption::{Denial, Window};
use crate::fleet::NodeView;
use crate::prelude::*;
use crate::{ConditionCode, ms_of};

impl Context<'_, '_> {
    /// Returns the state of the windows for a node. A requested replacement or maintenance needs no window.
    pub(crate) fn window(&self, node: &NodeView<'_>) -> Window {
        let openings = self.cluster.spec.maintenance_windows.as_deref();
        let openings =
            openings.filter(|_| node.must_go().is_none() && !node.is_maintenance_requested);
        let now_ms = self.fleet.index.now;
        match node.drain_ms.filter(|_| node.phase.is_draining()) {
            Some(since_ms) => Window::during_drain(
                openings,
                now_ms,
                since_ms,
                ms_of(self.pool.spec.drain_deadline_s),
            ),
            None => Window::at(openings, now_ms),
        }
    }

    /// Returns whether the node must stay in service until the next window.
    pub(crate) fn waits_for_window(&self, node: &NodeView<'_>) -> bool {
        self.check_window(node).is_err()
    }

    /// Applies the windows to a node. They also protect a healthy node that does not count as available.
    pub(crate) fn check_window(&self, node: &NodeView<'_>) -> Result<(), Denial> {
        let is_working = node.avail
            || node.phase.is_draining() && node.ready().is_true()
            || node.observed.is_some_and(|it| it.rejoining);
        self.window(node).check(is_working)
    }

    /// Returns whether the pool has outdated nodes, and all of them must wait for the next window.
    pub(crate) fn update_waits_for_window(&self) -> bool {
        let mut outdated = self
            .pool
            .nodes
            .iter()
            .filter(|it| it.outdated && it.phase.is_live())
            .peekable();
        self.cluster.spec.maintenance_windows.is_some()
            && outdated.peek().is_some()
            && outdated.all(|it| self.waits_for_window(it))
    }

    /// Explains that the pool waits for the next window, and wakes the caller when it opens.
    pub(crate) fn explain_closed_window(&self, out: &mut Draft<'_>) {
        let openings = self.cluster.spec.maintenance_windows.as_deref();
        let Window::Closed(next_ms) = Window::at(openings, self.fleet.index.now) else {
            return;
        };
        let mut facts = facts! {"pool": self.pool.spec.id.as_str()};
        if let Some(at_ms) = next_ms {
            facts.insert("at_ms", at_ms.into());
            out.wake(at_ms);
            out.waits(
                self.whole(),
                "the maintenance window is closed",
                facts.clone(),
                at_ms,
            );
        } else {
            out.blocked(
                self.whole(),
                "the last maintenance window has closed",
                facts.clone(),
                "add a maintenance window",
            );
        }
        self.note(ConditionCode::OutsideWindow, &facts, out);
    }
}
