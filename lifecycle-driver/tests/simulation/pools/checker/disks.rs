//! Promise 1: no request of ours erases a kept disk, or exposes it to the next deployment.

use std::collections::BTreeSet;

use testbed::maas::Disk;

use super::run::{Disturbance, Run};
use super::{Attempt, Checker, ERASE_ON_RELEASE};
use crate::checks::{Check, Verdict};
use crate::exemptions::Exemption;
use crate::pools::document::{Pool, pool_tag};
use crate::pools::host::{Holder, Host};
use crate::pools::steps::{Command, OtherAction};
use crate::requests::{Kind, Write};
use lifecycle_driver::Risk;

/// A disk that must survive.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct KeptDisk {
    pub(super) system_id: String,
    name: String,
    /// The pool that keeps it, even after the machine has left.
    pool: String,
}

#[derive(Default)]
pub(super) struct KeptDisks {
    promised: Vec<KeptDisk>,
    /// The disks that a run has given up without consent to lose them, each with its process.
    unconsented: Vec<(usize, KeptDisk)>,
    /// The system IDs of the machines for which a deleted tag was the only record of a hidden disk.
    unrecorded: BTreeSet<String>,
}

impl Checker {
    fn disks_of(&self, host: &Host) -> Vec<Disk> {
        self.region.disks(host.name()).unwrap_or_default()
    }

    /// Returns `None` if MAAS has deleted the machine.
    fn disk(&self, kept: &KeptDisk) -> Option<Disk> {
        let disks = self.disks_of(self.hosts.get(&kept.system_id));
        disks.into_iter().find(|it| it.name == kept.name)
    }

    /// Whether a deployment would wipe the disk.
    fn is_exposed(&self, kept: &KeptDisk) -> bool {
        self.disk(kept).is_some_and(|it| it.known)
    }

    fn describe_disk(&self, kept: &KeptDisk) -> String {
        format!(
            "{} of {}",
            kept.name,
            self.hosts.get(&kept.system_id).name()
        )
    }

    fn kept_disks_of<'a>(&'a self, host: &'a Host) -> impl Iterator<Item = &'a KeptDisk> {
        self.disks
            .promised
            .iter()
            .filter(|it| it.system_id == host.id())
    }

    pub(super) fn has_hidden_disks(&self, host: &Host) -> bool {
        self.disks_of(host).iter().any(|it| !it.known)
    }

    /// Whether the machine has a disk that is hidden without a record of `pool`, so that `pool` cannot keep it.
    pub(crate) fn is_disk_hidden_from(&self, host: &Host, pool: &str) -> bool {
        (host.pools.iter().any(|it| it != pool) || self.disks.unrecorded.contains(host.id()))
            && self.has_hidden_disks(host)
    }

    /// Writes data to the disks of a member, which must keep those with these names from now on.
    fn promise_disks(&mut self, host: &Host, names: &[String]) {
        let is_new = |disk: &Disk| {
            names.contains(&disk.name) && self.kept_disks_of(host).all(|it| it.name != disk.name)
        };
        let added = Vec::from_iter(self.disks_of(host).into_iter().filter(is_new));
        if added.is_empty() {
            return;
        }

        self.check_survival(None);
        self.region.fill_disks(host.name()).unwrap();
        self.disks
            .promised
            .extend(added.into_iter().map(|disk| KeptDisk {
                system_id: host.id().to_owned(),
                name: disk.name,
                pool: host.pool().unwrap().to_owned(),
            }));
    }

    /// A release must keep the disks that its own document names, even if no run has stored them yet.
    pub(super) fn promise_disks_before(&mut self, write: &Write, host: &Host) {
        let Some(pool) = host
            .pool()
            .filter(|_| write.kind == Kind::Release && host.is_in_use())
        else {
            return;
        };
        let documents = self.documents_of(&self.runs[&write.process]);
        let first = documents.first().and_then(|it| it.pool(pool));
        let mut names = first.map(Pool::kept_disks).unwrap_or_default();
        names.retain(|name| {
            documents.iter().all(|it| {
                it.pool(pool)
                    .is_some_and(|it| it.kept_disks().contains(name))
            }) && !self.runs.values().any(|run| self.gives_up(run, pool, name))
        });
        self.promise_disks(host, &names);

        if self.erases_on_release && self.sightings.is_unseen(write, ERASE_ON_RELEASE) {
            self.withdraw_disks(Exemption::ChangeBeforeRequest, |it| {
                it.system_id == host.id()
            });
        }
    }

    /// `apply` and `adopt` store the settings, so that every later command honors them.
    pub(super) fn promise_disks_after(&mut self, run: &Run) {
        let is_adoption = matches!(run.command, Command::Adopt(_));
        let may_be_outdated = [Disturbance::Command, Disturbance::People]
            .iter()
            .any(|it| run.disturbances.contains(it));
        if !run.is_apply() && !is_adoption || may_be_outdated {
            return;
        }

        let was_reached =
            |it: &&Host| it.is_in_use() && !it.machine.locked && (!is_adoption || run.names(it));
        for host in Vec::from_iter(self.hosts.members().filter(was_reached).cloned()) {
            let pool = run.document.pool(host.pool().unwrap());
            self.promise_disks(&host, &pool.map(Pool::kept_disks).unwrap_or_default());
        }
    }

    pub(super) fn withdraw_disks(
        &mut self,
        exemption: Exemption,
        matches: impl Fn(&KeptDisk) -> bool,
    ) {
        for _ in self.disks.promised.extract_if(.., |it| matches(it)) {
            self.trace
                .record(Check::KeptDisksSurvive.holds().unless(true, exemption));
        }
    }

    fn promised_disks_that(&self, matches: impl Fn(&KeptDisk) -> bool) -> Vec<KeptDisk> {
        self.disks
            .promised
            .iter()
            .filter(|it| matches(it))
            .cloned()
            .collect()
    }

    /// Whether a run stores its document's settings, and that document does not keep this disk of the pool.
    fn gives_up(&self, run: &Run, pool: &str, disk: &String) -> bool {
        let stores_settings = run.is_apply() || matches!(run.command, Command::Adopt(_));
        let mut pools = self
            .documents_of(run)
            .into_iter()
            .filter_map(|it| it.pool(pool));
        stores_settings && pools.any(|it| !it.kept_disks().contains(disk))
    }

    pub(super) fn withdraw_disks_given_up_by(&mut self, write: &Write) {
        let run = &self.runs[&write.process];
        let given_up = self.promised_disks_that(|it| {
            let is_disowned = matches!(run.command, Command::Disown(_))
                && run.target.as_ref() == Some(&it.system_id);
            is_disowned || self.gives_up(run, &it.pool, &it.name)
        });
        if run.is_apply() && !run.allowed.contains(&Risk::DataLoss) {
            let disks = given_up.iter().map(|it| (write.process, it.clone()));
            self.disks.unconsented.extend(disks);
        }
        self.withdraw_disks(Exemption::DiskGivenUp, |it| given_up.contains(it));
    }

    /// The run that gives a disk up needs consent before it releases a member with that disk in its inventory.
    pub(super) fn check_loss_is_allowed(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, run, host, ..
        } = attempt;
        // Another command may have had the consent.
        let is_alone = !run.disturbances.contains(&Disturbance::Command);
        let mut disks = self.disks.unconsented.iter();
        let (_, disk) = disks.find(|(process, it)| {
            *process == write.process && it.system_id == host.id() && self.is_exposed(it)
        })?;
        let is_given_up = attempt
            .pools()
            .all(|it| !it.kept_disks().contains(&disk.name));
        (write.kind == Kind::Release && host.is_in_use() && is_alone && is_given_up).then(|| {
            Check::KeptDisksSurvive.fails(format_args!("{} with {}", attempt.describe(), disk.name))
        })
    }

    pub(super) fn withdraw_disks_after(&mut self, action: OtherAction, host: &Host) {
        let (exemption, is_erased) = match action {
            // MAAS releases a machine that is marked Broken.
            OtherAction::MarkBroken(_) => (Exemption::DiskGivenUp, false),
            OtherAction::ReleaseAsOtherUser(_) | OtherAction::ReleaseMember(_) => {
                (Exemption::DiskGivenUp, self.erases_on_release)
            }
            OtherAction::AllocateAsOtherUser(_) | OtherAction::Impersonate(_) => {
                (Exemption::FreeForAMoment, false)
            }
            _ => return,
        };
        let lost = self.promised_disks_that(|it| {
            it.system_id == host.id() && (is_erased || self.is_exposed(it))
        });
        self.withdraw_disks(exemption, |it| lost.contains(it));
    }

    /// A member in use has a copy of its record in an annotation.
    pub(super) fn withdraw_disks_recorded_in(&mut self, tag: &str) {
        let has_copy = |host: &Host| host.is_in_use() && host.has_annotation("protection");
        let unrecorded = self
            .hosts
            .all
            .iter()
            .filter(|it| !has_copy(it) && it.pools.iter().any(|pool| pool_tag(pool) == tag));
        self.disks
            .unrecorded
            .extend(unrecorded.map(|it| it.id().to_owned()));

        let lost = self.promised_disks_that(|it| {
            let host = self.hosts.get(&it.system_id);
            let stays =
                has_copy(host) && host.pool() == Some(&it.pool) && !host.has_annotation("leaving");
            pool_tag(&it.pool) == tag && !stays
        });
        self.withdraw_disks(Exemption::DeletedRecord, |it| lost.contains(it));
    }

    /// Palette is another user, unless our own command has sent it to a machine that was already free.
    pub(super) fn record_allocation_by_palette(&mut self, system_id: &str) {
        let host = self.hosts.get(system_id);
        if host.holder == Holder::Palette && self.cluster_applied_ms < Some(host.down_since_ms) {
            let lost =
                self.promised_disks_that(|it| it.system_id == system_id && self.is_exposed(it));
            self.withdraw_disks(Exemption::FreeForAMoment, |it| lost.contains(it));
        }
    }

    /// Reports the kept disks that are gone. It counts those that `write` has put at risk.
    pub(super) fn check_survival(&mut self, write: Option<&Write>) {
        for kept in self.disks.promised.clone() {
            let cause = self
                .disk(&kept)
                .map_or(Some("its deletion".to_owned()), |it| it.wiped_by);
            let is_at_risk = write.is_some_and(|it| {
                matches!(it.kind, Kind::Release | Kind::Deploy | Kind::Test)
                    && it.system_id.as_ref() == Some(&kept.system_id)
            });
            if cause.is_none() && !is_at_risk {
                continue;
            }

            self.disks
                .promised
                .retain(|it| cause.is_none() || *it != kept);
            let evidence =
                cause.map(|it| format!("{} was wiped by {it}", self.describe_disk(&kept)));
            self.trace.record(Check::KeptDisksSurvive.forbids(evidence));
        }
    }

    pub(super) fn check_disks_are_hidden(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let mut kept = self.kept_disks_of(attempt.host).peekable();
        kept.peek().filter(|_| attempt.write.kind == Kind::Deploy)?;

        let exposed = kept.find(|it| self.is_exposed(it));
        let evidence = exposed.map(|it| format!("{} with {} listed", attempt.describe(), it.name));
        Some(Check::HiddenAtDeployment.forbids(evidence))
    }

    /// A successful `apply` or `delete` leaves no free machine whose kept disk MAAS still lists.
    pub(super) fn check_released_disks_are_hidden(&self, run: &Run) -> Vec<Verdict> {
        // Another command may have released a machine after this one's last observation.
        if !run.is_apply() && !run.is_deletion() || run.disturbances.contains(&Disturbance::Command)
        {
            return Vec::new();
        }

        let free = self.promised_disks_that(|it| {
            self.hosts.get(&it.system_id).has_status(&["Ready"])
                && !self.gives_up(run, &it.pool, &it.name)
        });
        let verdicts = free.iter().map(|it| {
            Check::HiddenWhileFree.requires(!self.is_exposed(it), || {
                format!("{} after {}", self.describe_disk(it), run.step)
            })
        });
        verdicts.collect()
    }
}
