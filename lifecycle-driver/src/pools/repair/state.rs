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
use crate::pools::desired::DesiredState;

pub(crate) enum Repaired {
    IsBack,
    ByOther,
    /// The machine is still unreachable, could not be drained, or failed its tests.
    Not(Error),
}

pub(super) struct Ended {
    pub(super) system_id: String,
    pub(super) hostname: String,
    /// The key of the node label that requested the step.
    pub(super) label: Option<String>,
    pub(super) outcome: Repaired,
}

/// The repair state of one operation.
#[derive(Default)]
pub(crate) struct Repairs {
    pub(super) is_on: bool,
    is_alone: bool,
    /// The time of the first tick.
    pub(super) began_ms: Option<Millis>,
    /// Whether all pools have been checked at least once.
    pub(super) has_looked: bool,
    /// The policy for pools that have none in their document.
    pub(super) allowed: Option<Repair>,
    /// Hostnames of the machines whose requested repair is still pending.
    pub(super) named: BTreeSet<String>,
    running: FuturesUnordered<BoxFuture<'static, Ended>>,
    pub(super) ended: Vec<Ended>,
    /// System IDs of the machines with a running step.
    pub(super) at: BTreeSet<String>,
    /// System IDs of the machines that a repair changed after the current snapshot was read.
    pub(super) just_ended: BTreeSet<String>,
    pub(super) next_ms: Option<Millis>,
    /// System IDs of the machines that the engine must redeploy.
    pub(super) installed_anew: BTreeSet<String>,
    /// Machines to mark broken once they are released: the reason, by system ID.
    pub(super) to_be_marked: BTreeMap<String, String>,
    /// Machines with no step left: the reason, by hostname.
    pub(super) given_up: BTreeMap<String, String>,
    /// Hostnames of the machines that recovered.
    pub(super) back: BTreeSet<String>,
    /// Hostnames of the machines that are being replaced.
    pub(super) replaced: BTreeSet<String>,
    /// The pools that allow repairs, each with whether one of its steps powers a machine on.
    pools: BTreeMap<String, bool>,
}

impl Repairs {
    pub(crate) fn on() -> Self {
        Self {
            is_on: true,
            ..Self::default()
        }
    }

    /// Abandons the repair of a machine if the user requested it by hostname.
    pub(super) fn give_up(&mut self, hostname: &str, why: &str) {
        if self.named.remove(hostname) {
            self.given_up.insert(hostname.to_owned(), why.to_owned());
        }
    }

    /// Returns an empty state with the same settings, for use with another document.
    pub(crate) fn anew(&self) -> Self {
        Self {
            is_alone: self.is_alone,
            allowed: self.allowed.clone(),
            ..Self::on()
        }
    }

    pub(super) fn of(options: &RepairOptions) -> Self {
        Self {
            allowed: options.allowed.clone(),
            named: options.machines.iter().cloned().collect(),
            is_alone: true,
            ..Self::on()
        }
    }

    /// Updates the set of pools that allow repairs.
    pub(crate) fn load_policies(&mut self, desired: &DesiredState) {
        let cares = RepairPolicy::of_pools(desired, self.allowed.as_ref(), &BTreeSet::new());
        let pools = cares.into_iter().filter(|_| self.is_on).map(|care| {
            let repair = &care.repair;
            let starts = repair.restart_after_s.or(repair.power_cycle_after_s);
            (care.pool, starts.is_some())
        });
        self.pools = pools.collect();
    }

    /// Whether repairs decide when the unreachable machines of a pool are replaced.
    pub(crate) fn looks_after(&self, pool: &str) -> bool {
        self.pools.contains_key(pool)
    }

    /// Whether repairs also handle powered-off machines, which the engine would otherwise power on or replace.
    pub(crate) fn decides_about_power(&self, pool: &str) -> bool {
        let starts = self.pools.get(pool);
        starts.is_some_and(|starts| *starts || self.is_alone)
    }

    /// Whether the operation covers a pool. A repair-only operation skips pools that allow no repairs.
    pub(crate) fn is_about(&self, pool: Option<&String>) -> bool {
        !self.is_alone || pool.is_some_and(|pool| self.looks_after(pool))
    }

    /// Hides the pools that the operation does not cover from the engine.
    pub(crate) fn confine(&self, world: &mut World) {
        for spec in &mut world.desired.clusters {
            spec.workers.retain(|pool| self.is_about(Some(&pool.id)));
        }
        let (nodes, machines) = (&mut world.observed.nodes, &mut world.observed.machines);
        nodes.retain(|node| self.is_about(Some(&node.pool)));
        let is_shown = |owner: &Owner| self.is_about(owner.pool.as_ref());
        machines.retain(|machine| machine.owner.as_ref().is_none_or(is_shown));
    }

    /// Whether a repair changed this machine after the current snapshot was read.
    pub(crate) fn has_changed(&self, system_id: &str) -> bool {
        self.just_ended.contains(system_id)
    }

    pub(crate) fn is_done(&self) -> bool {
        !self.is_on || self.has_looked && !self.is_waiting()
    }

    pub(super) fn is_at(&self, system_id: &str) -> bool {
        self.at.contains(system_id) || self.just_ended.contains(system_id)
    }

    pub(super) fn is_due_at(&mut self, at_ms: Millis) {
        self.next_ms = Some(self.next_ms.map_or(at_ms, |next| next.min(at_ms)));
    }

    pub(crate) fn has_running_steps(&self) -> bool {
        !self.at.is_empty()
    }

    pub(crate) fn is_at_work(&self) -> bool {
        let is_idle = self.at.is_empty()
            && self.just_ended.is_empty()
            && self.named.is_empty()
            && self.to_be_marked.is_empty();
        !is_idle
    }

    /// Whether work is in progress or scheduled.
    pub(crate) fn is_waiting(&self) -> bool {
        self.is_at_work() || self.next_ms.is_some()
    }

    /// Drives the running steps until `sleep` completes or a step finishes.
    pub(crate) async fn run_during(&mut self, time: impl Future<Output = ()>) {
        if self.running.is_empty() {
            return time.await;
        }
        if let Either::Right((Some(ended), _)) = select(pin!(time), self.running.next()).await {
            self.ended.push(ended);
        }
    }

    /// Registers a step for a machine. The step runs during [`Self::run_during`].
    pub(super) fn begin(
        &mut self,
        system_id: String,
        step: impl Future<Output = Ended> + Send + 'static,
    ) {
        self.at.insert(system_id);
        self.running.push(Box::pin(step));
    }

    pub(crate) const fn is_repair_only(&self) -> bool {
        self.is_alone
    }

    /// Whether a repair has asked the engine to redeploy this machine.
    pub(crate) fn is_redeploying(&self, system_id: &str) -> bool {
        self.installed_anew.contains(system_id)
    }
}
