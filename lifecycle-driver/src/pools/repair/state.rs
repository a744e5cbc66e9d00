//! Repair state that persists between ticks, including the steps that run in the background.

use std::collections::{BTreeMap, BTreeSet};
use std::pin::pin;

use futures_util::future::{BoxFuture, Either, select};
use futures_util::stream::{FuturesUnordered, StreamExt};
use lifecycle_core::spec::Repair;
use lifecycle_core::{Millis, Owner, World};
use sdk_transport::Error;

use super::options::RepairOptions;
use super::policy::RepairPolicy;
use crate::pools::desired_state::DesiredState;

pub(crate) enum StepOutcome {
    Recovered,
    ClaimedByOther,
    /// The machine is still unreachable, could not be drained, or failed its tests.
    Failed(Error),
}

pub(super) struct FinishedStep {
    pub(super) system_id: String,
    pub(super) hostname: String,
    /// The key of the node label that requested the step.
    pub(super) label: Option<String>,
    pub(super) outcome: StepOutcome,
}

#[derive(Default)]
pub(crate) struct Repairs {
    pub(super) is_enabled: bool,
    is_repair_only: bool,
    /// The time of the first tick.
    pub(super) started_ms: Option<Millis>,
    /// Whether all pools have been checked at least once.
    pub(super) has_checked: bool,
    /// The policy for pools that have none in their document.
    pub(super) allowed: Option<Repair>,
    /// Hostnames of the machines whose requested repair is still pending.
    pub(super) requested: BTreeSet<String>,
    running: FuturesUnordered<BoxFuture<'static, FinishedStep>>,
    pub(super) finished: Vec<FinishedStep>,
    pub(super) running_ids: BTreeSet<String>,
    /// System IDs of the machines that a repair changed after the current snapshot was read.
    pub(super) just_changed: BTreeSet<String>,
    pub(super) next_due_ms: Option<Millis>,
    /// System IDs of the machines that the engine must redeploy.
    pub(super) redeploying: BTreeSet<String>,
    /// Machines to mark broken once they are released: the reason, by system ID.
    pub(super) to_mark_broken: BTreeMap<String, String>,
    /// Machines with no step left: the reason, by hostname.
    pub(super) given_up: BTreeMap<String, String>,
    /// Hostnames of the machines that recovered.
    pub(super) recovered: BTreeSet<String>,
    /// Hostnames of the machines that are being replaced.
    pub(super) replaced: BTreeSet<String>,
    /// The pools that allow repairs, each with whether one of its steps powers a machine on.
    pools: BTreeMap<String, bool>,
}

impl Repairs {
    pub(crate) fn enabled() -> Self {
        Self {
            is_enabled: true,
            ..Self::default()
        }
    }

    pub(super) fn abandon_manual_repair(&mut self, hostname: &str, reason: &str) {
        if self.requested.remove(hostname) {
            self.given_up.insert(hostname.to_owned(), reason.to_owned());
        }
    }

    pub(crate) fn clone_settings(&self) -> Self {
        Self {
            is_repair_only: self.is_repair_only,
            allowed: self.allowed.clone(),
            ..Self::enabled()
        }
    }

    pub(super) fn from_options(options: &RepairOptions) -> Self {
        Self {
            allowed: options.allowed.clone(),
            requested: options.machines.iter().cloned().collect(),
            is_repair_only: true,
            ..Self::enabled()
        }
    }

    pub(crate) fn load_policies(&mut self, desired: &DesiredState) {
        let policies = RepairPolicy::for_pools(desired, self.allowed.as_ref(), &BTreeSet::new());
        let policies = policies.into_iter().filter(|_| self.is_enabled);
        let pools = policies.map(|RepairPolicy { pool, repair, .. }| {
            let powers_on = repair.restart_after_s.or(repair.power_cycle_after_s);
            (pool, powers_on.is_some())
        });
        self.pools = pools.collect();
    }

    pub(crate) fn has_policy_for(&self, pool: &str) -> bool {
        self.pools.contains_key(pool)
    }

    /// Whether repairs also handle powered-off machines, which the engine would otherwise power on or replace.
    pub(crate) fn handles_powered_off_machines(&self, pool: &str) -> bool {
        let powers_on = self.pools.get(pool);
        powers_on.is_some_and(|powers_on| *powers_on || self.is_repair_only)
    }

    /// Whether the operation covers a pool. A repair-only operation skips pools that allow no repairs.
    pub(crate) fn is_pool_in_scope(&self, pool: Option<&String>) -> bool {
        !self.is_repair_only || pool.is_some_and(|pool| self.has_policy_for(pool))
    }

    pub(crate) fn hide_out_of_scope_pools(&self, world: &mut World) {
        for spec in &mut world.desired.clusters {
            spec.workers
                .retain(|pool| self.is_pool_in_scope(Some(&pool.id)));
        }
        let (nodes, machines) = (&mut world.observed.nodes, &mut world.observed.machines);
        nodes.retain(|node| self.is_pool_in_scope(Some(&node.pool)));
        let is_shown = |owner: &Owner| self.is_pool_in_scope(owner.pool.as_ref());
        machines.retain(|machine| machine.owner.as_ref().is_none_or(is_shown));
    }

    pub(crate) fn changed_since_snapshot(&self, system_id: &str) -> bool {
        self.just_changed.contains(system_id)
    }

    pub(crate) fn is_done(&self) -> bool {
        !self.is_enabled || self.has_checked && !self.has_pending_work()
    }

    pub(super) fn has_active_step(&self, system_id: &str) -> bool {
        self.running_ids.contains(system_id) || self.just_changed.contains(system_id)
    }

    pub(super) fn schedule_check_at(&mut self, at_ms: Millis) {
        self.next_due_ms = Some(self.next_due_ms.map_or(at_ms, |next| next.min(at_ms)));
    }

    pub(crate) fn has_running_steps(&self) -> bool {
        !self.running_ids.is_empty()
    }

    pub(crate) fn is_busy(&self) -> bool {
        self.has_running_steps()
            || !self.just_changed.is_empty()
            || !self.requested.is_empty()
            || !self.to_mark_broken.is_empty()
    }

    pub(crate) fn has_pending_work(&self) -> bool {
        self.is_busy() || self.next_due_ms.is_some()
    }

    /// Drives the running steps until `sleep` completes or a step finishes.
    pub(crate) async fn drive_during_sleep(&mut self, sleep: impl Future<Output = ()>) {
        if self.running.is_empty() {
            return sleep.await;
        }
        if let Either::Right((Some(finished), _)) = select(pin!(sleep), self.running.next()).await {
            self.finished.push(finished);
        }
    }

    /// Registers a step for a machine. The step runs during [`Self::drive_during_sleep`].
    pub(super) fn spawn_step(
        &mut self,
        system_id: String,
        step: impl Future<Output = FinishedStep> + Send + 'static,
    ) {
        self.running_ids.insert(system_id);
        self.running.push(Box::pin(step));
    }

    pub(crate) const fn is_repair_only(&self) -> bool {
        self.is_repair_only
    }

    pub(crate) fn is_redeploying(&self, system_id: &str) -> bool {
        self.redeploying.contains(system_id)
    }
}
