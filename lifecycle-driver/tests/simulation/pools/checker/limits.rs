//! Promise 3: we never exceed `max_parallel`, `max_lost` or a saved plan, and start no disruption during a pause.

use lifecycle_driver::AffectedResource;

use super::{Attempt, Checker, POLL_MS, STALE_POWER_MS};
use crate::checks::{Check, Verdict};
use crate::edits::share_of;
use crate::exemptions::Exemption;
use crate::pools::document::{Pool, REPLACE_LABEL};
use crate::pools::host::Host;
use crate::pools::other_people::is_cordoned_or_tainted;
use crate::pools::steps::Command;
use crate::requests::{Kind, Write};
use crate::sightings::GAP_MS;

/// After this time, a removed machine that waits for a spare no longer counts as being repaired.
const REPLACEMENT_WAIT_MS: i64 = 20 * 60_000;

impl Attempt<'_> {
    /// Whether the process can tell that a powered machine does not serve.
    fn has_health_check(&self, host: &Host) -> bool {
        let mut pools = self.documents.iter().map(|it| it.pool(host.pool()?));
        let checks_port =
            !self.documents.is_empty() && pools.all(|it| it.is_some_and(Pool::checks_port));
        self.run.has_hooks && self.run.has_document()
            || checks_port
            || self.knows_kubernetes() && !host.is_up
    }

    /// Whether the machine does not serve, in a way that the process can notice.
    pub(super) fn is_down(&self, host: &Host) -> bool {
        let is_stopped =
            !host.has_status(&["Deployed"]) || !host.is_powered() && !host.has_manual_power();
        is_stopped || !host.is_serving() && self.has_health_check(host)
    }

    /// Whether the machine was unhealthy at the process's last observation.
    pub(super) fn has_just_recovered(&self) -> bool {
        self.write.sent_ms - self.host.serving_since_ms < POLL_MS
    }

    fn is_healthy(&self) -> bool {
        self.host.is_working() && !self.has_just_recovered()
    }

    fn max_parallel(&self) -> usize {
        self.pools().map(Pool::max_parallel).max().unwrap_or(1) as usize
    }
}

fn names(hosts: &[&Host]) -> String {
    Vec::from_iter(hosts.iter().map(|it| it.name())).join(", ")
}

impl Checker {
    fn other_members<'a>(&'a self, host: &'a Host) -> impl Iterator<Item = &'a Host> + Clone {
        self.hosts
            .all
            .iter()
            .filter(|it| it.is_member() && it.id() != host.id())
    }

    fn peers<'a>(&'a self, host: &'a Host) -> impl Iterator<Item = &'a Host> + Clone {
        self.other_members(host)
            .filter(|it| it.pool() == host.pool())
    }

    /// Returns why the process may still believe that an unavailable machine is available.
    fn excuse_for_overlooking(&self, host: &Host, write: &Write) -> Option<Exemption> {
        let has_failed_by_itself = host.is_in_use()
            && (!host.is_working()
                || !host.is_out_of_balancer && !host.repels_pods() && !host.is_cordoned_by_us)
            && !self.shutdowns.is_ours(host)
            && !host.has_status(&["Allocated", "Deploying"]);
        if self.has_just_changed(write, host) && !self.shutdowns.is_ours(host) {
            Some(Exemption::ChangeBeforeRequest)
        } else if has_failed_by_itself && write.sent_ms - host.down_since_ms <= STALE_POWER_MS {
            Some(Exemption::OldPowerState)
        } else {
            None
        }
    }

    /// Whether a machine that we have stopped cannot come back without a person.
    fn is_stalled(&self, host: &Host, write: &Write) -> bool {
        let awaits_replacement = host.has_annotation("removed")
            && write.sent_ms - host.down_since_ms > REPLACEMENT_WAIT_MS;
        self.is_held_by_a_person(host)
            || awaits_replacement
            || host.unreachable_ms >= Some(host.down_since_ms)
    }

    /// Judges a limit that `tolerated` unavailable machines keep. An excuse removes only its own machine from the
    /// count.
    fn judge_limit(
        &self,
        check: Check,
        attempt: &Attempt<'_>,
        unavailable: &[&Host],
        tolerated: Option<usize>,
    ) -> Verdict {
        let is_repair = check == Check::MaxParallel && !attempt.is_healthy();
        let excuses = Vec::from_iter(unavailable.iter().filter_map(|it| {
            let is_stalled = is_repair && self.is_stalled(it, attempt.write);
            let stalled = is_stalled.then_some(Exemption::StalledMachine);
            stalled.or_else(|| self.excuse_for_overlooking(it, attempt.write))
        }));
        let holds = |count: usize| tolerated.is_some_and(|it| count <= it);
        let verdict = check.requires(holds(unavailable.len()), || {
            format!(
                "{} while [{}] were unavailable, of {tolerated:?} that may be",
                attempt.describe(),
                names(unavailable)
            )
        });

        match excuses.first() {
            Some(excuse) if !holds(unavailable.len()) => {
                verdict.unless(holds(unavailable.len() - excuses.len()), *excuse)
            }
            _ => verdict,
        }
    }

    /// `outgoing` is the member that is being released. Its successor has no excuse for taking no pods.
    fn is_out_of_service(&self, host: &Host, outgoing: &Host) -> bool {
        let is_cordoned = self.hosts.node(host).is_some_and(is_cordoned_or_tainted);
        let is_unschedulable = (is_cordoned || host.is_tainted) && !host.succeeds(outgoing);
        let is_held = is_unschedulable || host.has_annotation("service") || host.is_under_repair();
        // Maintenance also stops a release that has begun.
        host.is_in_maintenance() || is_held && !host.has_annotation("leaving")
    }

    pub(super) fn has_replace_label(&self, host: &Host) -> bool {
        self.hosts
            .node(host)
            .is_some_and(|it| it["metadata"]["labels"][REPLACE_LABEL].is_string())
    }

    /// Whether a release is a step of a repair, which has the limit of a restart.
    pub(super) fn is_repair(&self, host: &Host) -> bool {
        self.has_replace_label(host) || host.has_annotation("broken")
    }

    pub(super) fn check_availability(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt { write, host, .. } = attempt;
        if write.kind != Kind::Release || !host.is_working() || self.is_repair(host) {
            return None;
        }
        self.check_minimum(Check::Availability, attempt, |it| attempt.is_down(it))
    }

    /// Checks that the pool keeps its strategy's minimum without the attempt's machine.
    pub(super) fn check_minimum(
        &self,
        check: Check,
        attempt: &Attempt<'_>,
        is_down: impl Fn(&Host) -> bool,
    ) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;

        let has_just_left = |it: &&Host| {
            !it.is_member()
                && it.pools.contains(host.pool().unwrap())
                && self.has_just_changed(write, it)
        };
        let left = Vec::from_iter(self.hosts.all.iter().filter(has_just_left));
        let down = Vec::from_iter(self.peers(host).filter(|it| is_down(it)));

        // A pool does not replace the members that are out of service, so they lower its minimum.
        let absent = down
            .iter()
            .filter(|it| self.is_out_of_service(it, host))
            .count() as u64;
        let minimums = attempt.pools().flat_map(|pool| {
            let sizes = self
                .settings
                .possible_sizes(pool, self.trace.now_ms())
                .into_iter();
            sizes.map(move |size| size.saturating_sub(pool.max_unavailable(size).max(absent)))
        });
        let tolerated =
            (self.peers(host).count() + left.len()).checked_sub(minimums.min()? as usize);

        let verdict = self.judge_limit(check, attempt, &[down, left].concat(), tolerated);
        Some(
            verdict
                .unless(run.is_deletion(), Exemption::Deletion)
                .unless(attempt.has_just_recovered(), Exemption::ChangeBeforeRequest),
        )
    }

    pub(super) fn check_max_parallel(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        let is_restart =
            write.kind.takes_down() && (write.kind != Kind::Release || self.is_repair(host));
        if !is_restart || !host.is_in_use() || !host.is_powered() || run.is_deletion() {
            return None;
        }

        let (others, limit) = match run.command {
            Command::Service(service) => (
                Vec::from_iter(self.other_members(host)),
                service.max_parallel.unwrap_or(1) as usize,
            ),
            // The stored policy is unknown here, and no document allows more.
            Command::RepairHostname(_) => (Vec::from_iter(self.peers(host)), 2),
            _ => (Vec::from_iter(self.peers(host)), attempt.max_parallel()),
        };
        // The repair of an unhealthy machine waits only for the machines that we have stopped.
        let counts = |it: &&Host| {
            if attempt.is_healthy() {
                attempt.is_down(it)
            } else {
                self.shutdowns.is_ours(it) && it.is_being_stopped()
            }
        };
        let in_use = others
            .into_iter()
            .filter(|it| it.is_in_use() && !self.shutdowns.is_replaced(it));
        let down = Vec::from_iter(in_use.filter(counts));
        Some(self.judge_limit(Check::MaxParallel, attempt, &down, Some(limit - 1)))
    }

    pub(super) fn check_parallel_drains(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        if write.kind != Kind::Cordon || !host.is_working() || !host.has_annotation("leaving") {
            return None;
        }

        let is_draining =
            |it: &&Host| it.is_working() && it.is_cordoned_by_us && it.has_annotation("leaving");
        let draining = Vec::from_iter(self.peers(host).filter(is_draining));
        let has_changed = |it: &&Host| self.has_just_changed(write, it);
        let verdict = Check::ParallelDrains
            .requires(draining.len() < attempt.max_parallel(), || {
                format!("{} while draining {}", attempt.describe(), names(&draining))
            });
        Some(
            verdict
                .unless(run.is_deletion(), Exemption::Deletion)
                .unless(
                    draining.iter().any(has_changed),
                    Exemption::ChangeBeforeRequest,
                ),
        )
    }

    fn has_failed_or_is_removed(&self, attempt: &Attempt<'_>) -> bool {
        let Attempt { host, run, .. } = attempt;
        let is_removed = host.has_annotation("removed") || self.has_replace_label(host);
        is_removed || !host.is_working() || self.shutdowns.has_failed_since(host, run.started_ms)
    }

    pub(super) fn counts_as_lost(&self, attempt: &Attempt<'_>) -> bool {
        attempt.write.kind == Kind::Release && !self.has_failed_or_is_removed(attempt)
    }

    /// The count of a watch restarts with each edit and each `scale`.
    pub(super) fn restart_watch_limits(&mut self) {
        let watches = self
            .runs
            .values_mut()
            .filter(|it| it.command == Command::Watch);
        watches.for_each(|run| run.lost = 0);
    }

    pub(super) fn check_max_lost(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        if write.kind != Kind::Release || !run.is_apply() || !host.is_in_use() {
            return None;
        }
        let limits = attempt.documents.iter().map(|document| match run.command {
            Command::ApplyWithMaxLost(limit) => Some(u64::from(limit)),
            _ => share_of(document.max_lost(), run.peak_members),
        });
        let limit = limits.collect::<Option<Vec<u64>>>()?.into_iter().max()?;

        let verdict = Check::MaxLost.requires(run.lost < limit, || {
            format!(
                "{} after {} of {limit} releases",
                attempt.describe(),
                run.lost
            )
        });
        Some(verdict.unless(
            self.has_failed_or_is_removed(attempt),
            Exemption::FailedOrRemoved,
        ))
    }

    pub(super) fn record_allocation(&mut self, write: &Write, host: &Host) {
        if let Some(plan) = self.runs[&write.process]
            .saved_plan
            .filter(|_| write.kind == Kind::Allocate)
        {
            self.saved_plans[plan]
                .allocated
                .insert((host.id().to_owned(), host.tenure));
        }
    }

    pub(super) fn check_saved_plan(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        let plan = &self.saved_plans[run.saved_plan?];
        let agreement = &plan.agreement;

        if run.command == Command::RunOutdatedPlan {
            return Some(
                Check::SavedPlan.requires(!write.kind.is_disruptive(), || attempt.describe()),
            );
        }

        let is_allowed = if write.kind == Kind::Allocate {
            let allocated = plan
                .allocated
                .iter()
                .map(|(id, tenure)| (self.hosts.get(id), tenure));
            // A machine that has failed may be replaced.
            let is_working = |it: &Host| {
                it.has_status(&["Allocated", "Deploying", "Testing"])
                    || it.is_serving() && !it.has_annotation("leaving")
            };
            let held = allocated
                .filter(|(it, tenure)| it.tenure == **tenure && it.is_member() && is_working(it));
            // A replaced machine is allocated only to mark it Broken.
            held.count() < agreement.taken.values().sum::<u32>() as usize
                || self.shutdowns.is_replaced(host)
        } else if (write.kind.takes_down() || write.kind == Kind::Cordon) && host.is_in_use() {
            let lists =
                |machines: &[AffectedResource]| machines.iter().any(|it| it.uid == host.id());
            let is_staying = agreement.staying.iter().any(|it| it == host.id());
            lists(&agreement.lost) && plan.installations.get(host.id()) == Some(&host.installation)
                || lists(&agreement.unfinished) && !is_staying
        } else {
            return None;
        };
        Some(Check::SavedPlan.requires(is_allowed, || attempt.describe()))
    }

    pub(super) fn check_pause(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        let since_ms = self.settings.paused_since_ms?;
        // A replaced machine is allocated only to mark it Broken.
        let is_growth = write.kind == Kind::Allocate && !self.shutdowns.is_replaced(host);
        let is_start = is_growth
            || write.kind == Kind::Cordon
            || write.kind.takes_down()
                && host.is_in_use()
                && host.is_powered()
                && host.has_status(&["Deployed"]);
        if !is_start || !run.changes_members() {
            return None;
        }

        Some(
            Check::Pause
                .fails(attempt.describe())
                .unless(run.is_deletion(), Exemption::Deletion)
                .unless(
                    since_ms > run.started_ms && write.sent_ms - since_ms < GAP_MS,
                    Exemption::ChangeBeforeRequest,
                ),
        )
    }
}
