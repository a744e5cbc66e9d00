//! Stops the deadlines of drains while no pod can be evicted: during an outage, and while no controller is running.

use std::collections::BTreeSet;

use lifecycle_core::Millis;
use sdk_transport::Error;

use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::observe::nodes::forces_drain_after_timeout;
use crate::pools::observe::pause::is_paused;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::annotate_if_owned;
use crate::pools::store::drain_pause::DrainPause;
use crate::pools::store::lease::{ControllerId, RENEW_INTERVAL_MS};
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_released;

/// The clock of the drains that precede a release. It stores its pauses in MAAS, for the next controller.
#[derive(Default)]
pub(crate) struct ReleaseDrainClock {
    /// The time of the last tick that has run to its end.
    completed_ms: Option<Millis>,
    is_tick_open: bool,
    has_missed_tick: bool,
    /// The system IDs of the machines whose drain this run has seen before.
    followed: BTreeSet<String>,
}

impl ReleaseDrainClock {
    pub(crate) const fn begin_tick(&mut self) {
        self.has_missed_tick = self.is_tick_open;
        self.is_tick_open = true;
    }

    pub(crate) const fn complete_tick(&mut self, at_ms: Millis) {
        self.completed_ms = Some(at_ms);
        self.is_tick_open = false;
    }

    /// Adds the time in which nobody has drained to the record of each drain, in MAAS and in the snapshot.
    pub(crate) async fn record_pauses(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &mut Snapshot,
        own: &ControllerId,
    ) -> Result<(), Error> {
        if desired.kubernetes.is_none() || is_paused(desired, snapshot) {
            return Ok(());
        }

        let draining: Vec<Member> = snapshot
            .member_machines()
            .filter(|machine| machine.leaving.is_set() && !is_released(machine))
            .filter(|machine| !machine.locked && !machine.is_in_maintenance)
            .cloned()
            .collect();

        for machine in &draining {
            let owner = &snapshot.owners[&machine.system_id];
            let is_inherited = machine.controller != Some(own.to_string())
                && forces_drain_after_timeout(desired.document.as_ref(), owner);
            let Some(pause) = self.next_record(machine, is_inherited, snapshot.at_ms) else {
                continue;
            };

            annotate_if_owned(ctx, &snapshot.name, machine, pause.to_updates()).await?;
            snapshot.update_machine(&machine.system_id, |machine| {
                machine.with_annotations(pause.to_updates())
            });
        }

        self.followed = draining
            .iter()
            .map(|machine| machine.system_id.clone())
            .collect();
        Ok(())
    }

    /// Returns the record to write, if it has changed. `is_inherited` is set for another controller's drain that ends by
    /// deleting pods.
    fn next_record(
        &self,
        machine: &Member,
        is_inherited: bool,
        now_ms: Millis,
    ) -> Option<DrainPause> {
        let pause = DrainPause::of(machine)?;
        let attended_ms = machine.renewed.at_ms().unwrap_or(0).max(pause.until_ms);

        if is_inherited && !self.followed.contains(&machine.system_id) {
            Some(pause.extend(attended_ms, now_ms))
        } else if self.has_missed_tick {
            Some(pause.extend(self.completed_ms.unwrap_or(attended_ms), now_ms))
        } else if is_inherited && now_ms.saturating_sub(attended_ms) >= RENEW_INTERVAL_MS {
            // This run has no lease that would show the next one for how long it has drained.
            Some(pause.extend(now_ms, now_ms))
        } else {
            None
        }
    }
}

/// The clock of a drain that precedes a restart. A controller that takes over the step begins again.
#[derive(Default)]
pub(crate) struct RestartDrainClock {
    counted_ms: Millis,
    /// The time of the last round of evictions, unless the clock has been stopped since.
    last_round_ms: Option<Millis>,
}

impl RestartDrainClock {
    /// Counts the time since the last round, and returns the time from which the deadline is measured.
    pub(crate) fn advance(&mut self, now_ms: Millis) -> Millis {
        if let Some(last_ms) = self.last_round_ms.replace(now_ms) {
            self.counted_ms += now_ms.saturating_sub(last_ms).max(0);
        }
        now_ms - self.counted_ms
    }

    pub(crate) const fn stop(&mut self) {
        self.last_round_ms = None;
    }
}
