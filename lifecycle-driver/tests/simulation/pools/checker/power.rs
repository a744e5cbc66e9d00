//! Promise 4: no Ready node loses power undrained, and no machine that we powered off stays off.

use std::collections::{BTreeMap, BTreeSet};

use testbed::kubernetes::is_ready;

use super::change::{Change, Kind};
use super::run::{Disturbance, Run};
use super::{Attempt, Checker, Finding};
use crate::pools::document::Pool;
use crate::pools::hosts::{Host, Hosts};
use crate::pools::steps::{Command, Service};

pub(super) const fn restarts_machines(run: &Run) -> bool {
    use Command::*;
    matches!(
        run.command,
        Service(_) | Repair | RepairMachine(_) | RepairHostname(_) | WatchRepairs
    )
}

#[derive(Default)]
pub(super) struct Shutdowns {
    /// The system IDs of the machines that we have stopped, and that do not serve yet.
    ours: BTreeSet<String>,
    /// The installations that have failed at some time, by system ID.
    unhealthy: BTreeMap<String, u32>,
    /// The installations that a repair has tried to release for good, by system ID.
    replaced: BTreeMap<String, u32>,
    /// The rolling restarts that have not succeeded, each with the name of its pool.
    unfinished: Vec<(Service, Option<String>)>,
}

impl Shutdowns {
    pub(super) fn is_ours(&self, host: &Host) -> bool {
        self.ours.contains(host.id())
    }

    pub(super) fn has_been_unhealthy(&self, host: &Host) -> bool {
        self.unhealthy.get(host.id()) == Some(&host.installation)
    }

    /// Whether the machine has left its pool, although MAAS may have failed to release it.
    pub(super) fn is_replaced(&self, host: &Host) -> bool {
        self.replaced.get(host.id()) == Some(&host.installation)
    }

    pub(super) fn update(&mut self, hosts: &Hosts) {
        self.ours
            .retain(|id| hosts.get(id).is_member() && !hosts.get(id).is_serving());
        for host in &hosts.all {
            if host.ailment.is_some()
                || host.lacks_address()
                || host.is_in_use() && !host.is_powered() && !self.is_ours(host)
            {
                self.unhealthy
                    .insert(host.id().to_owned(), host.installation);
            }
        }
    }

    pub(super) fn record_change(&mut self, change: &Change, before: &Host, run: &Run) {
        if change.kind == Kind::Release
            && (before.has_annotation("broken") || before.has_annotation("removed"))
        {
            self.replaced
                .insert(before.id().to_owned(), before.installation);
        }
        if matches!(change.kind, Kind::PowerOff | Kind::Test) {
            self.ours.insert(before.id().to_owned());
            if before.is_serving()
                && !matches!(
                    run.command,
                    Command::Watch | Command::WatchRepairs | Command::Repair
                )
            {
                self.unhealthy.remove(before.id());
            }
        }
    }

    pub(super) fn record_end(&mut self, run: &Run, has_succeeded: bool, hosts: &Hosts) {
        if let Command::Service(service) = run.command {
            let pool = service
                .pool
                .and_then(|index| run.document.pools().nth(index));
            let service = (service, pool.map(|it| it.name().to_owned()));
            // A repeated run skips a machine that is locked or Broken, which then needs one more run.
            if has_succeeded && hosts.all.iter().any(|it| it.has_annotation("service")) {
                return;
            }
            self.unfinished.retain(|it| *it != service);
            self.unfinished.extend((!has_succeeded).then_some(service));
        }
    }
}

impl Checker {
    /// Returns the rolling restarts to repeat, if one has left a machine out of service.
    pub(crate) fn unfinished_services(&self) -> Vec<Service> {
        let is_needed = self.hosts.members().any(|it| it.has_annotation("service"));
        let document = self.document();
        self.shutdowns
            .unfinished
            .iter()
            .map(|(service, name)| Service {
                pool: document
                    .pools()
                    .position(|it| Some(it.name()) == name.as_deref()),
                ..*service
            })
            .filter(|_| is_needed)
            .collect()
    }

    /// After an `apply` with a kubeconfig, a repair without one must refuse the members.
    pub(super) fn record_workers_after(&mut self, run: &Run) {
        if run.is_apply() && run.document.has_kubernetes() && run.disturbances.is_empty() {
            for host in &mut self.hosts.all {
                host.is_known_worker |=
                    host.is_in_use() && !host.machine.locked && !host.has_annotation("removed");
            }
        }
    }

    pub(super) fn check_drained(&self, attempt: &Attempt<'_>) -> Option<Finding> {
        let Attempt {
            change, host, run, ..
        } = attempt;
        // IPMI and Redfish restart a machine that is already on.
        if !change.kind.takes_down() && change.kind != Kind::PowerOn || !host.is_up {
            return None;
        }
        let node = self.hosts.node(host).filter(|it| is_ready(it))?;
        let is_forced = change.kind == Kind::Release && attempt.pools().any(Pool::forces_drains);
        let lacks_kubeconfig = !attempt.knows_kubernetes()
            && !(matches!(run.command, Command::RepairHostname(_))
                && (host.is_known_worker || host.has_annotation("worker")));
        let has_just_booted = change.sent_ms - host.up_since_ms < super::GAP_MS;
        let is_exempt = is_forced || lacks_kubeconfig || has_just_booted || self.is_in_gap(change);
        if !self
            .trace
            .check_applies("a Ready node is drained", !is_exempt)
        {
            return None;
        }
        let is_drained = node["spec"]["unschedulable"] == true && self.hosts.web_pods_on(host) == 0;
        (!is_drained).then(|| ("a Ready node is drained first", attempt.describe()))
    }

    /// A command that ends by itself has powered its machines on again, unless a fault or a person prevented that.
    pub(super) fn check_machines_are_back_on(&self, run: &Run) -> Option<Finding> {
        let mut stopped = run
            .changed(Kind::PowerOff)
            .chain(run.changed(Kind::Test))
            .map(|it| self.hosts.get(it.id()))
            .peekable();
        stopped.peek()?;
        let is_unhindered = run
            .disturbances
            .iter()
            .all(|it| *it == Disturbance::Command);
        if !self
            .trace
            .check_applies("a stopped machine is back on", is_unhindered)
        {
            return None;
        }
        let is_taken_over = |host: &Host| {
            self.runs.values().any(|it| {
                it.changed(Kind::PowerOff)
                    .chain(it.changed(Kind::Test))
                    .any(|it| it.id() == host.id())
            })
        };
        let host = stopped.find(|it| {
            // MAAS leaves a machine off after its tests.
            let is_off =
                it.has_status(&["Testing"]) || it.has_status(&["Deployed"]) && !it.is_powered();
            // A person may be working on a machine in maintenance, so it stays off.
            it.is_in_use() && is_off && !is_taken_over(it) && !it.is_in_maintenance()
        })?;
        Some((
            "a machine that we powered off comes back",
            format!("{} is off after {}", host.name(), run.step),
        ))
    }
}
