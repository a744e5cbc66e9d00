//! Promise 2: we change no machine that is another user's, disowned, locked or in maintenance.

use super::{Attempt, Checker};
use crate::checks::{Check, Verdict};
use crate::exemptions::Exemption;
use crate::pools::host::{Holder, Host};
use crate::pools::steps::Command;
use crate::requests::Kind;

impl Host {
    /// Whether it is disowned, or has never been adopted.
    pub(crate) fn is_unmanaged(&self) -> bool {
        self.pool().is_none() && (self.is_preexisting || self.has_annotation("disowned"))
    }

    fn is_outside_the_pools(&self) -> bool {
        self.is_unmanaged()
            || self.pool().is_none() && !matches!(self.holder, Holder::Nobody | Holder::Pools)
    }
}

impl Attempt<'_> {
    /// Whether the write leaves a machine that the command does not manage as it is.
    fn respects_owner(&self) -> bool {
        let Self {
            write, host, run, ..
        } = self;
        let was_member = !host.pools.is_empty() && !host.has_annotation("disowned");
        match (run.command, write.kind) {
            (Command::Borrow(_), Kind::Allocate) => !host.is_reserved(),
            (Command::Borrow(_), _) => host.holder == Holder::Borrower(write.process),
            _ if !host.is_outside_the_pools() => true,
            (Command::Adopt(_) | Command::Disown(_), kind) => {
                run.names(host) && !kind.is_disruptive()
            }
            // A member that is marked Broken leaves its pool. Its description then lists its kept disks, and its Node
            // is deleted.
            (_, Kind::UpdateMachine | Kind::DeleteNode) => was_member,
            _ => false,
        }
    }

    /// Whether the write deploys, drains, restarts or releases the machine.
    fn disrupts(&self) -> bool {
        match self.write.kind {
            // Hiding a kept disk protects it from the people who work on a free machine.
            Kind::HideDisk => false,
            Kind::DeleteNode => self.host.has_status(&["Deployed"]),
            kind => kind.is_disruptive(),
        }
    }
}

impl Checker {
    /// Returns the checks for which some machine is off limits now.
    pub(super) fn checks_of_protected_machines(&self) -> Vec<Check> {
        let checks = [
            (
                Check::OtherMachines,
                self.hosts.all.iter().any(Host::is_outside_the_pools),
            ),
            (
                Check::Locked,
                self.hosts.members().any(|it| it.machine.locked),
            ),
            (
                Check::Maintenance,
                self.hosts.all.iter().any(Host::is_in_maintenance),
            ),
        ];
        checks
            .into_iter()
            .filter_map(|(check, applies)| applies.then_some(check))
            .collect()
    }

    pub(super) fn check_ownership(&self, attempt: &Attempt<'_>) -> Vec<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        let undoes_shutdown = write.kind == Kind::PowerOn && self.shutdowns.is_ours(host);
        // These commands keep a free machine from being allocated.
        let is_maintenance = matches!(
            run.command,
            Command::BeginMaintenance(_) | Command::EndMaintenance(_)
        );
        let sets_aside = is_maintenance && run.names(host) && !host.is_member();

        let mut verdicts = Vec::new();
        if !attempt.respects_owner() {
            verdicts.push(Check::OtherMachines.fails(attempt.describe()));
        }
        if host.machine.locked && attempt.disrupts() {
            verdicts.push(
                Check::Locked
                    .fails(attempt.describe())
                    .unless(undoes_shutdown, Exemption::OwnShutdown),
            );
        }
        if host.is_in_maintenance() && attempt.disrupts() && !sets_aside {
            verdicts.push(
                Check::Maintenance
                    .fails(attempt.describe())
                    .unless(
                        matches!(run.command, Command::Borrow(_)),
                        Exemption::ClientCall,
                    )
                    .unless(undoes_shutdown, Exemption::OwnShutdown),
            );
        }

        let is_unseen = self.is_unseen(write, host);
        verdicts
            .into_iter()
            .map(|it| it.unless(is_unseen, Exemption::ChangeBeforeRequest))
            .collect()
    }

    pub(super) fn check_read_before_write(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        let is_guarded = write.kind.takes_down()
            || matches!(write.kind, Kind::Deploy | Kind::PowerOn | Kind::Fence);
        is_guarded.then(|| {
            Check::ReadBeforeWrite
                .requires(self.lookups.directly_precede(write, host.id()), || {
                    attempt.describe()
                })
                .unless(
                    matches!(run.command, Command::Borrow(_)),
                    Exemption::ClientCall,
                )
        })
    }
}
