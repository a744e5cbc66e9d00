//! Promise 4: no Ready node loses power undrained, and no machine that we powered off stays off.

use std::collections::{BTreeMap, BTreeSet};

use testbed::kubernetes::is_ready;

use super::run::{Disturbance, Run};
use super::{Attempt, Checker};
use crate::checks::{Check, Verdict};
use crate::exemptions::Exemption;
use crate::pools::host::Host;
use crate::pools::hosts::Hosts;
use crate::pools::steps::{Command, Service};
use crate::requests::{Kind, Write};
use crate::sightings::GAP_MS;
use lifecycle_driver::Risk;

#[derive(Default)]
pub(super) struct Shutdowns {
    /// The system IDs of the machines that we have stopped, and that do not serve yet.
    ours: BTreeSet<String>,
    /// When each installation was last unhealthy, by system ID and installation.
    failed_ms: BTreeMap<(String, u32), i64>,
    /// The installations that a repair has tried to release for good, by system ID.
    replaced: BTreeMap<String, u32>,
    /// The rolling restarts that have not succeeded, each with the name of its pool.
    unfinished: Vec<(Service, Option<String>)>,
}

impl Shutdowns {
    pub(super) fn is_ours(&self, host: &Host) -> bool {
        self.ours.contains(host.id())
    }

    /// Records that a person has taken over the machine's power.
    pub(super) fn forget(&mut self, system_id: &str) {
        self.ours.remove(system_id);
    }

    pub(super) fn has_failed_since(&self, host: &Host, since_ms: i64) -> bool {
        let key = (host.id().to_owned(), host.installation);
        self.failed_ms
            .get(&key)
            .is_some_and(|at_ms| *at_ms >= since_ms)
    }

    /// Whether the machine has left its pool, although MAAS may have failed to release it.
    pub(super) fn is_replaced(&self, host: &Host) -> bool {
        self.replaced.get(host.id()) == Some(&host.installation)
    }

    pub(super) fn update(&mut self, hosts: &Hosts, now_ms: i64) {
        self.ours
            .retain(|id| hosts.get(id).is_member() && !hosts.get(id).is_serving());

        for host in &hosts.all {
            if host.ailment.is_some()
                || host.lacks_address()
                || host.is_in_use() && !host.is_powered() && !self.is_ours(host)
            {
                self.failed_ms
                    .insert((host.id().to_owned(), host.installation), now_ms);
            }
        }
    }

    pub(super) fn record_write(&mut self, write: &Write, before: &Host) {
        if write.kind == Kind::Release
            && (before.has_annotation("broken") || before.has_annotation("removed"))
        {
            self.replaced
                .insert(before.id().to_owned(), before.installation);
        }
        if matches!(write.kind, Kind::PowerOff | Kind::Test) {
            self.ours.insert(before.id().to_owned());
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
                // The index may select another member by now.
                machine: None,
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

    pub(super) fn check_drained(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        // IPMI and Redfish restart a machine that is already on.
        let stops_pods =
            write.kind.takes_down() || matches!(write.kind, Kind::PowerOn | Kind::DeletePod);
        let node = self
            .hosts
            .node(host)
            .filter(|it| stops_pods && host.is_up && is_ready(it))?;
        let is_drained = node["spec"]["unschedulable"] == true && self.hosts.web_pods_on(host) == 0;

        let drain_ms = host
            .drain_started_ms
            .map_or(0, |it| write.sent_ms - it + GAP_MS);
        let is_forced = matches!(write.kind, Kind::Release | Kind::DeletePod)
            && attempt
                .pools()
                .any(|it| it.forces_drains() && drain_ms >= it.drain_deadline_ms());
        let must_refuse = (host.is_known_worker || host.has_annotation("worker"))
            && !run.allowed.contains(&Risk::NoDrain);
        let is_unseen = self.is_node_unseen(write, host)
            || write.kind == Kind::PowerOn && self.is_power_unseen(write, host);

        Some(
            Check::Drained
                .requires(is_drained, || attempt.describe())
                .unless(is_forced, Exemption::ForcedDrain)
                .unless(
                    !attempt.knows_kubernetes() && !must_refuse,
                    Exemption::NoKubeconfig,
                )
                .unless(is_unseen, Exemption::ChangeBeforeRequest),
        )
    }

    /// A command that ends by itself has powered its machines on again.
    pub(super) fn check_machines_are_back_on(&self, run: &Run) -> Vec<Verdict> {
        let is_taken_over = |host: &Host| {
            self.runs
                .values()
                .any(|it| it.stopped().any(|it| it.id() == host.id()))
        };
        let stopped = BTreeSet::from_iter(run.stopped().map(Host::id)).into_iter();

        let verdicts = stopped.map(|id| {
            let host = self.hosts.get(id);
            let is_off =
                host.is_in_use() && host.is_being_stopped() && self.shutdowns.is_ours(host);
            let has_failed =
                host.failed_test_ms >= Some(run.started_ms) || host.has_lost_address(&self.hosts);
            let is_unreachable = run.disturbances.contains(&Disturbance::Outage)
                || host.unreachable_ms >= Some(run.started_ms);

            Check::BackOn
                .requires(!is_off || is_taken_over(host), || {
                    format!("{} is off after {}", host.name(), run.step)
                })
                .unless(has_failed, Exemption::FailedTestOrLostAddress)
                .unless(self.is_held_by_a_person(host), Exemption::OffInMaintenance)
                .unless(is_unreachable, Exemption::Unreachable)
        });
        verdicts.collect()
    }
}
