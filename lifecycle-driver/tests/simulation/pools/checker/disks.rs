//! Promise 1: no request of ours erases a kept disk, or exposes it to the next deployment.

use std::collections::BTreeMap;

use testbed::Region;
use testbed::maas::Disk;

use super::change::{Change, Kind};
use super::run::{Disturbance, Run};
use super::{Attempt, Checker, Finding, GAP_MS};
use crate::pools::document::Pool;
use crate::pools::hosts::{Host, Hosts};
use crate::pools::steps::{Command, OtherAction};

/// The machines whose data disk must survive, by system ID, each with the pool that keeps it.
#[derive(Default)]
pub(super) struct KeptDisks(BTreeMap<String, String>);

pub(super) enum Effect {
    Promise,
    Withdraw,
    None,
}

fn data_disk(region: &Region, host: &Host) -> Option<Disk> {
    region
        .disks(host.name())
        .ok()?
        .into_iter()
        .find(|it| it.name == "sdb")
}

impl KeptDisks {
    pub(super) fn apply(&mut self, effect: Effect, host: &Host, region: &Region) {
        match (effect, host.pool()) {
            (Effect::Promise, Some(pool))
                if !self.0.contains_key(host.id()) && data_disk(region, host).is_some() =>
            {
                region.fill_disks(host.name()).unwrap();
                self.0.insert(host.id().to_owned(), pool.to_owned());
            }
            (Effect::Withdraw, _) => self.withdraw(host.id()),
            _ => {}
        }
    }

    pub(super) fn withdraw(&mut self, system_id: &str) {
        self.0.remove(system_id);
    }

    pub(super) fn record_other_action(
        &mut self,
        action: OtherAction,
        host: Option<&Host>,
        hosts: &Hosts,
    ) {
        match (action, host) {
            // MAAS can hide a disk only while its machine is Ready.
            (OtherAction::MarkBroken(_) | OtherAction::AllocateAsOtherUser(_), Some(host)) => {
                self.withdraw(host.id());
            }
            // Between a release and the hiding, only the tag records the protection.
            (OtherAction::DeleteTag(_), _) => self.0.retain(|id, _| {
                let host = hosts.get(id);
                host.is_in_use() && !host.has_annotation("leaving")
            }),
            _ => {}
        }
    }

    pub(super) fn check_survival(&self, hosts: &Hosts, region: &Region) -> Option<Finding> {
        self.0.keys().map(|id| hosts.get(id)).find_map(|host| {
            let cause = data_disk(region, host)?.wiped_by?;
            Some((
                "kept disks survive",
                format!("sdb of {} was wiped by {cause}", host.name()),
            ))
        })
    }
}

impl Checker {
    /// Whether the machine's data disk is hidden without a record of `pool`, so that `pool` cannot keep it.
    pub(crate) fn is_disk_hidden_from(&self, host: &Host, pool: &str) -> bool {
        (host.pools.iter().any(|it| it != pool) || self.lost_disk_records.contains(host.id()))
            && data_disk(&self.region, host).is_some_and(|it| !it.known)
    }

    /// Whether a run stores its document's settings, and that document does not keep the disks of this pool.
    fn removes_protection(&self, run: &Run, pool: &str) -> bool {
        let stores_settings = run.is_apply() || matches!(run.command, Command::Adopt(_));
        let documents = self.documents_of(run).into_iter();
        stores_settings
            && documents
                .filter_map(|it| it.pool(pool))
                .any(|it| !it.keeps_disk())
    }

    fn is_protection_contested(&self, pool: &str) -> bool {
        self.runs
            .values()
            .any(|run| self.removes_protection(run, pool))
    }

    /// Ends the promises that the user has given up by applying a document without `keep_disks`.
    pub(super) fn withdraw_disk_promises(&mut self, change: &Change) {
        let run = &self.runs[&change.process];
        let mut promises = self.disks.0.clone();
        promises.retain(|_, pool| !self.removes_protection(run, pool));
        self.disks.0 = promises;
    }

    pub(super) fn effect_on_disk_promise(&self, attempt: &Attempt<'_>) -> Effect {
        let Attempt {
            change, host, run, ..
        } = attempt;
        let is_kept = attempt.pools().next().is_some() && attempt.pools().all(Pool::keeps_disk);
        let has_other_pool = self
            .disks
            .0
            .get(host.id())
            .is_some_and(|pool| host.pool().is_some_and(|it| it != pool));
        let has_just_begun_erasing = self
            .erasing_since_ms
            .is_some_and(|at_ms| change.sent_ms - at_ms < GAP_MS);
        match change.kind {
            _ if matches!(run.command, Command::Disown(_)) => Effect::Withdraw,
            // The disk stays hidden from one deployment. After that, it belongs to the machine's new pool.
            Kind::Deploy | Kind::Release if has_other_pool => Effect::Withdraw,
            Kind::Release if has_just_begun_erasing => Effect::Withdraw,
            Kind::Release
                if is_kept
                    && host.is_in_use()
                    && !self.is_protection_contested(host.pool().unwrap()) =>
            {
                Effect::Promise
            }
            _ => Effect::None,
        }
    }

    pub(super) fn check_disk_is_hidden(&self, attempt: &Attempt<'_>) -> Option<Finding> {
        let is_kept =
            attempt.change.kind == Kind::Deploy && self.disks.0.contains_key(attempt.host.id());
        if !is_kept
            || !self
                .trace
                .check_applies("kept disk is hidden from a deployment", true)
        {
            return None;
        }
        data_disk(&self.region, attempt.host)?.known.then(|| {
            (
                "kept disks are hidden from a deployment",
                attempt.describe(),
            )
        })
    }

    /// `apply` and `adopt` store the settings, so that every later command honors them.
    pub(super) fn promise_disks_after(&mut self, run: &Run) {
        let is_adoption = matches!(run.command, Command::Adopt(_));
        if !run.is_apply() && !is_adoption || run.disturbances.contains(&Disturbance::Command) {
            return;
        }
        let is_kept = |host: &Host| {
            host.pool()
                .and_then(|it| run.document.pool(it))
                .is_some_and(Pool::keeps_disk)
        };
        for host in self.hosts.members() {
            let was_reached =
                !host.machine.locked && !run.disturbances.contains(&Disturbance::People);
            if host.is_in_use() && is_kept(host) && was_reached && (!is_adoption || run.names(host))
            {
                self.disks.apply(Effect::Promise, host, &self.region);
            }
        }
    }

    /// A successful `apply` or `delete` leaves no free machine whose kept disk MAAS still lists.
    pub(super) fn check_released_disks_are_hidden(&self, run: &Run) -> Option<Finding> {
        if !run.is_apply() && !run.is_deletion() || run.disturbances.contains(&Disturbance::Command)
        {
            return None;
        }
        let promises = self
            .disks
            .0
            .iter()
            .filter(|(_, pool)| !self.removes_protection(run, pool));
        let mut free = promises
            .map(|(id, _)| self.hosts.get(id))
            .filter(|it| it.has_status(&["Ready"]));
        let exposed = free.find(|host| {
            self.trace
                .check_applies("kept disk of a free machine is hidden", true);
            data_disk(&self.region, host).is_some_and(|it| it.known)
        });
        exposed.map(|host| {
            (
                "kept disks of free machines are hidden",
                format!("{} after {}", host.name(), run.step),
            )
        })
    }
}
