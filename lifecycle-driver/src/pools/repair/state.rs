//! Steps that are under way, each beside the polls of the operation.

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

/// What has become of it.
pub(crate) enum Repaired {
    IsBack,
    /// Another program is at it.
    ByOther,
    /// It does not answer yet, has not left its pods, or its tests say why it does not answer.
    Not(Error),
}

/// A step that is over.
pub(super) struct Ended {
    pub(super) system_id: String,
    pub(super) hostname: String,
    /// The key of the label that has asked for it.
    pub(super) label: Option<String>,
    pub(super) outcome: Repaired,
}

/// What an operation does with servers that do not answer.
#[derive(Default)]
pub(crate) struct Repairs {
    /// Whether it does anything at all.
    pub(super) is_on: bool,
    /// Whether the operation does nothing else.
    is_alone: bool,
    /// When it looked first.
    pub(super) began_ms: Option<Millis>,
    /// Whether it has looked for something to do.
    pub(super) has_looked: bool,
    /// What may be done where no document says it.
    pub(super) allowed: Option<Repair>,
    /// Host names of servers that somebody wants repaired.
    pub(super) named: BTreeSet<String>,
    running: FuturesUnordered<BoxFuture<'static, Ended>>,
    pub(super) ended: Vec<Ended>,
    /// Their system ids.
    pub(super) at: BTreeSet<String>,
    /// Those whose step has ended since the last look: what was seen of them is of before.
    pub(super) just_ended: BTreeSet<String>,
    /// When the next step is due.
    pub(super) next_ms: Option<Millis>,
    /// Servers that the engine installs anew, by system id.
    pub(super) installed_anew: BTreeSet<String>,
    /// Servers that are marked as broken once their disks are erased, by system id, with the reason.
    pub(super) to_be_marked: BTreeMap<String, String>,
    /// Those with which nothing more can be done, by host name, with the reason.
    pub(super) given_up: BTreeMap<String, String>,
    /// The host names of those that were brought back.
    pub(super) back: BTreeSet<String>,
    /// The same of those whose place others take.
    pub(super) replaced: BTreeSet<String>,
    /// The pools that allow something, each with whether one of its steps switches a server on.
    pools: BTreeMap<String, bool>,
}

impl Repairs {
    pub(crate) fn on() -> Self {
        Self {
            is_on: true,
            ..Self::default()
        }
    }

    /// Nothing is done with a server that somebody has named, for this reason.
    pub(super) fn give_up(&mut self, hostname: &str, why: &str) {
        if self.named.remove(hostname) {
            self.given_up.insert(hostname.to_owned(), why.to_owned());
        }
    }

    /// For other pools.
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

    /// Notes which pools allow something by now.
    pub(crate) fn load_policies(&mut self, desired: &DesiredState) {
        let cares = RepairPolicy::of_pools(desired, self.allowed.as_ref(), &BTreeSet::new());
        let pools = cares.into_iter().filter(|_| self.is_on).map(|care| {
            let repair = &care.repair;
            let starts = repair.restart_after_s.or(repair.power_cycle_after_s);
            (care.pool, starts.is_some())
        });
        self.pools = pools.collect();
    }

    /// Whether these repairs say when silent servers of a pool are replaced.
    pub(crate) fn looks_after(&self, pool: &str) -> bool {
        self.pools.contains_key(pool)
    }

    /// Whether they also decide about those that are off, which the engine would switch on and replace.
    pub(crate) fn decides_about_power(&self, pool: &str) -> bool {
        let starts = self.pools.get(pool);
        starts.is_some_and(|starts| *starts || self.is_alone)
    }

    /// Whether the operation has to do with this pool: one that only repairs leaves those alone that allow nothing.
    pub(crate) fn is_about(&self, pool: Option<&String>) -> bool {
        !self.is_alone || pool.is_some_and(|pool| self.looks_after(pool))
    }

    /// Hides all other pools from the engine.
    pub(crate) fn confine(&self, world: &mut World) {
        for spec in &mut world.desired.clusters {
            spec.workers.retain(|pool| self.is_about(Some(&pool.id)));
        }
        let (nodes, machines) = (&mut world.observed.nodes, &mut world.observed.machines);
        nodes.retain(|node| self.is_about(Some(&node.pool)));
        let is_shown = |owner: &Owner| self.is_about(owner.pool.as_ref());
        machines.retain(|machine| machine.owner.as_ref().is_none_or(is_shown));
    }

    /// Whether what the last poll has shown of a machine is outdated by something that was done since.
    pub(crate) fn has_changed(&self, system_id: &str) -> bool {
        self.just_ended.contains(system_id)
    }

    /// Whether there is nothing to do, and nothing under way.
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

    /// Whether something is under way.
    pub(crate) fn is_at_work(&self) -> bool {
        let is_idle = self.at.is_empty()
            && self.just_ended.is_empty()
            && self.named.is_empty()
            && self.to_be_marked.is_empty();
        !is_idle
    }

    /// Whether something is under way or will be.
    pub(crate) fn is_waiting(&self) -> bool {
        self.is_at_work() || self.next_ms.is_some()
    }

    /// Rests until the time is over or a step has ended. Steps go on meanwhile.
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

    /// Whether the operation does nothing but repairs.
    pub(crate) const fn is_repair_only(&self) -> bool {
        self.is_alone
    }

    /// Whether a repair has asked the engine to redeploy this machine.
    pub(crate) fn is_redeploying(&self, system_id: &str) -> bool {
        self.installed_anew.contains(system_id)
    }
}
