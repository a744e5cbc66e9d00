//! Promise 1: no document of a set erases a disk that another one keeps.

use std::collections::BTreeSet;

use testbed::maas::MachineSummary;
use testbed::palette::ClusterSummary;

use super::{Checker, Run, document_of, is_settled};
use crate::checks::Check;
use crate::exemptions::Exemption;
use crate::requests::{Kind, Write};
use crate::sets::directory::{KEPT_DISK, STORE};

#[derive(Default)]
pub(super) struct KeptDisks {
    /// The hostnames of the machines whose kept disk has data.
    promised: BTreeSet<String>,
    /// Those of them that were released while Palette was already looking for machines.
    released_to_palette: BTreeSet<String>,
}

impl Checker {
    pub(crate) fn has_kept_disk(&self, machine: &MachineSummary) -> bool {
        self.disks.promised.contains(&machine.hostname)
    }

    /// Writes data to the disks of the new members that keep one.
    pub(super) fn promise_kept_disks(&mut self) {
        for machine in self.region.machines() {
            let is_member = machine.status == "Deployed" && document_of(&machine) == Some(STORE);
            if is_member && self.disks.promised.insert(machine.hostname.clone()) {
                self.region.fill_disks(&machine.hostname).unwrap();
            }
        }
    }

    /// Palette is another user, unless our own command has sent it to a machine that was already free, or has started its
    /// rollout and not waited for the end.
    pub(super) fn record_risk_to_disks(
        &mut self,
        run: &Run,
        write: &Write,
        clusters: &[ClusterSummary],
    ) {
        let machine = write
            .system_id
            .as_ref()
            .and_then(|it| self.region.machine(it));
        let Some(MachineSummary { hostname, .. }) = machine else {
            return;
        };

        let is_palette_waiting = run.is_disturbed && !clusters.iter().all(is_settled);
        if write.kind == Kind::Release && is_palette_waiting {
            self.disks.released_to_palette.insert(hostname);
        } else if write.kind == Kind::Allocate {
            self.disks.released_to_palette.remove(&hostname);
        }
    }

    pub(super) fn check_kept_disks(&mut self) {
        for hostname in self.disks.promised.clone() {
            let disks = self.region.disks(&hostname).unwrap();
            let cause = disks
                .into_iter()
                .find(|it| it.name == KEPT_DISK)
                .unwrap()
                .wiped_by;
            if cause.is_some() {
                self.disks.promised.remove(&hostname);
            }

            let was_taken = cause.is_some() && self.disks.released_to_palette.contains(&hostname);
            let evidence = cause.map(|it| format!("{KEPT_DISK} of {hostname} was wiped by {it}"));
            self.trace.record(
                Check::KeptDisksSurvive
                    .forbids(evidence)
                    .unless(was_taken, Exemption::FreeForAMoment),
            );
        }
    }
}
