//! Promise 3: we never exceed `max_parallel`, `max_lost` or a saved plan, and start no disruption during a pause.

use lifecycle_driver::AffectedResource;

use super::change::{Change, Kind};
use super::run::Disturbance;
use super::{Attempt, Checker, Finding, GAP_MS, STALE_POWER_MS};
use crate::edits::share_of;
use crate::pools::document::{Pool, REPLACE_LABEL};
use crate::pools::hosts::Host;
use crate::pools::other_people::is_cordoned_or_tainted;
use crate::pools::steps::Command;

impl Attempt<'_> {
    pub(super) fn takes_down_working_member(&self) -> bool {
        self.change.kind.takes_down()
            && self.host.is_in_use()
            && self.host.is_serving()
            // After a failed release, the system may still run, but cannot return to its pool.
            && self.host.has_status(&["Deployed"])
            && !self.host.machine.osystem.is_empty()
    }

    /// Whether the process can tell that a powered machine does not serve.
    fn has_health_check(&self, host: &Host) -> bool {
        let mut pools = self.documents.iter().map(|it| it.pool(host.pool()?));
        let checks_port =
            !self.documents.is_empty() && pools.all(|it| it.is_some_and(Pool::checks_port));
        self.run.has_hooks && self.run.has_document()
            || checks_port
            || self.knows_kubernetes() && !host.is_up
    }
}

impl Checker {
    /// Whether the process must know that a member is unavailable.
    fn is_known_to_be_down(&self, host: &Host, attempt: &Attempt<'_>) -> bool {
        let is_stopped =
            !host.has_status(&["Deployed"]) || !host.is_powered() && !host.has_manual_power();
        let is_down = is_stopped || !host.is_serving() && attempt.has_health_check(host);
        let is_overdue = attempt.change.sent_ms - host.down_since_ms > STALE_POWER_MS;
        is_down
            && (self.shutdowns.is_ours(host)
                || is_overdue
                || host.has_status(&["Allocated", "Deploying"]))
    }

    fn is_out_of_service(&self, host: &Host) -> bool {
        let is_cordoned = self.hosts.node(host).is_some_and(is_cordoned_or_tainted);
        let is_held = is_cordoned || host.has_annotation("service") || host.is_under_repair();
        // Maintenance also stops a release that has begun.
        host.is_in_maintenance() || is_held && !host.has_annotation("leaving")
    }

    fn has_replace_label(&self, host: &Host) -> bool {
        self.hosts
            .node(host)
            .is_some_and(|it| it["metadata"]["labels"][REPLACE_LABEL].is_string())
    }

    pub(super) fn check_max_parallel(&self, attempt: &Attempt<'_>) -> Option<Finding> {
        let Attempt {
            change, host, run, ..
        } = attempt;
        if !attempt.takes_down_working_member() || run.is_deletion() {
            return None;
        }
        // A repair may be under way for a machine that has just recovered.
        let has_failed =
            self.shutdowns.has_been_unhealthy(host) && !matches!(run.command, Command::Service(_));
        if !self
            .trace
            .check_applies("max_parallel", !self.is_in_gap(change) && !has_failed)
        {
            return None;
        }
        let others = || self.hosts.members().filter(|it| it.id() != host.id());
        let in_pool = || others().filter(|it| it.pool() == host.pool());
        let is_down = |it: &&Host| self.is_known_to_be_down(it, attempt);
        let names = |hosts: Vec<&Host>| Vec::from_iter(hosts.iter().map(|it| it.name())).join(", ");
        if change.kind == Kind::Release {
            let available = in_pool().filter(|it| !is_down(it)).count() as u64;
            // A pool does not replace the members that are out of service, so they lower its minimum.
            let absent = in_pool()
                .filter(|it| is_down(it) && self.is_out_of_service(it))
                .count() as u64;
            let minimums = attempt.pools().flat_map(|pool| {
                let sizes = self.settings.possible_sizes(pool).into_iter();
                sizes.map(move |size| size.saturating_sub(pool.max_unavailable(size).max(absent)))
            });
            let minimum = minimums.min()?;
            // A replacement that a label requests is also a repair, which has the limit below.
            let is_repair = self.has_replace_label(host) || host.has_annotation("broken");
            if available >= minimum || !is_repair {
                let evidence = format!(
                    "{}, which leaves {available} of {minimum} required machines",
                    attempt.describe()
                );
                return (available < minimum)
                    .then_some(("a rolling update keeps enough machines available", evidence));
            }
        }
        let (down, limit) = match run.command {
            Command::Service(service) => (
                Vec::from_iter(others()),
                service.max_parallel.map_or(1, u64::from),
            ),
            _ => (
                Vec::from_iter(in_pool()),
                attempt.pools().map(Pool::max_parallel).max().unwrap_or(1),
            ),
        };
        let down = Vec::from_iter(
            down.into_iter()
                .filter(|it| it.is_in_use() && !self.shutdowns.is_replaced(it))
                .filter(is_down),
        );
        (down.len() as u64 >= limit).then(|| {
            (
                "max_parallel holds",
                format!("{} while {} was down", attempt.describe(), names(down)),
            )
        })
    }

    /// Whether a request releases a machine that has not failed, and whose replacement no person has requested.
    pub(super) fn counts_as_lost(&self, attempt: &Attempt<'_>) -> bool {
        let Attempt {
            change, host, run, ..
        } = attempt;
        let is_requested = host.has_annotation("removed") || self.has_replace_label(host);
        change.kind == Kind::Release
            && run.is_apply()
            && attempt.takes_down_working_member()
            && !is_requested
    }

    /// The count of a watch restarts with each edit and each `scale`.
    pub(super) fn restart_watch_limits(&mut self) {
        let watches = self
            .runs
            .values_mut()
            .filter(|it| it.command == Command::Watch);
        watches.for_each(|run| run.lost = 0);
    }

    pub(super) fn check_max_lost(&self, attempt: &Attempt<'_>) -> Option<Finding> {
        let run = attempt.run;
        let limits = attempt.documents.iter().map(|document| match run.command {
            Command::ApplyWithMaxLost(limit) => Some(u64::from(limit)),
            _ => share_of(document.max_lost(), run.peak_members),
        });
        let limit = limits.collect::<Option<Vec<u64>>>()?.into_iter().max()?;
        // If a machine recovers after its replacement has been deployed, the surplus is no loss.
        let has_failures = run.disturbances.contains(&Disturbance::Health)
            || self
                .hosts
                .members()
                .any(|it| self.shutdowns.has_been_unhealthy(it));
        if !self.counts_as_lost(attempt) || !self.trace.check_applies("max_lost", !has_failures) {
            return None;
        }
        (run.lost >= limit).then(|| {
            (
                "max_lost holds",
                format!(
                    "{} after {} of {limit} releases",
                    attempt.describe(),
                    run.lost
                ),
            )
        })
    }

    pub(super) fn record_allocation(&mut self, change: &Change, host: &Host) {
        if let Some(plan) = self.runs[&change.process]
            .saved_plan
            .filter(|_| change.kind == Kind::Allocate)
        {
            self.saved_plans[plan]
                .allocated
                .insert((host.id().to_owned(), host.tenure));
        }
    }

    pub(super) fn check_saved_plan(&self, attempt: &Attempt<'_>) -> Option<Finding> {
        let Attempt {
            change, host, run, ..
        } = attempt;
        let plan = &self.saved_plans[run.saved_plan?];
        let agreement = &plan.agreement;
        let is_allowed = if change.kind == Kind::Allocate {
            let allocated = plan
                .allocated
                .iter()
                .map(|(id, tenure)| (self.hosts.get(id), tenure));
            // A machine that has failed may be replaced.
            let is_working = |it: &Host| {
                it.has_status(&["Deploying", "Testing"])
                    || it.is_serving() && !it.has_annotation("leaving")
            };
            let held = allocated
                .filter(|(it, tenure)| it.tenure == **tenure && it.is_member() && is_working(it));
            // A replaced machine is allocated only to mark it Broken.
            held.count() < agreement.taken.values().sum::<u32>() as usize
                || self.shutdowns.is_replaced(host)
        } else if change.kind.takes_down() && host.is_in_use() {
            let lists =
                |machines: &[AffectedResource]| machines.iter().any(|it| it.uid == host.id());
            let is_staying = agreement.staying.iter().any(|it| it == host.id());
            lists(&agreement.lost) && plan.installations[host.id()] == host.installation
                || lists(&agreement.unfinished) && !is_staying
        } else {
            return None;
        };
        self.trace.check_applies("saved plan", true);
        (!is_allowed).then(|| ("a saved plan holds", attempt.describe()))
    }

    pub(super) fn check_pause(&self, attempt: &Attempt<'_>) -> Option<Finding> {
        let Attempt {
            change, host, run, ..
        } = attempt;
        let since_ms = self.settings.paused_since_ms?;
        let is_start = change.kind == Kind::Allocate
            || change.kind == Kind::Cordon
            || attempt.takes_down_working_member();
        let is_exempt = run.is_deletion()
            || matches!(run.command, Command::BeginMaintenance(_))
            || host.has_annotation("retiring");
        (is_start && !is_exempt && change.sent_ms - since_ms >= GAP_MS)
            .then(|| ("a pause holds", attempt.describe()))
    }
}
