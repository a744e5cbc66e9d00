//! Follows the members that are not ready from tick to tick: their deadlines, and the `after_deploy` hook.

use std::collections::BTreeMap;
use std::time::Duration;

use lifecycle_core::repair::Incident;
use lifecycle_core::{Millis, ms_of};

use super::hooks::{rejoin_if_due, run_early_hook, run_hook_if_due};
use super::tick::Tick;
use crate::pools::context::desired_state::Template;
use crate::pools::context::hook_runs::HookRuns;
use crate::pools::context::hooks::Hook;
use crate::pools::observe::ready_checks::AWAITS_HOOK;
use crate::pools::observe::unready::{CheckOutcome, TimeoutAction, Unready};
use crate::pools::plan::deadlines::ready_deadline;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_running;

const MAX_CLOCK_POLL_INTERVAL: Duration = Duration::from_secs(120);
#[derive(Default)]
pub(crate) struct Readiness {
    /// Deployed machines that are not ready, by system ID.
    unready: BTreeMap<String, Unready>,
    /// The clocks of those that `replace_after_s` applies to. They count by the rules of a repair's clock.
    clocks: BTreeMap<String, Incident>,
    /// Whether a machine will be replaced if it stays unready.
    is_counting: bool,
    last_check_ms: Millis,
    has_missed_check: bool,
}

impl Readiness {
    pub(crate) fn is_waiting_for_any_machine(&self, now: Millis) -> bool {
        self.is_counting
            || self
                .unready
                .values()
                .any(|unready| !unready.is_overdue(now))
    }

    /// Counts the time since the last check towards each machine's replacement, unless the pools are held or its
    /// check gave no result.
    pub(crate) fn advance_clocks(
        &mut self,
        unready: &mut BTreeMap<String, Unready>,
        is_held: bool,
        now_ms: Millis,
    ) {
        let mut previous = std::mem::take(&mut self.clocks);
        self.is_counting = false;

        let replaceable = unready
            .iter_mut()
            .filter(|(_, unready)| unready.on_timeout != TimeoutAction::Keep);
        for (system_id, state) in replaceable {
            let is_held = is_held || state.check == CheckOutcome::Unknown;
            let mut clock = previous.remove(system_id).unwrap_or_default();
            clock.accumulate_unhealthy_time(&state.reason, is_held, now_ms);
            state.counted_ms = clock.counted_ms;
            self.is_counting |= !is_held && !state.must_be_replaced();
            self.clocks.insert(system_id.clone(), clock);
        }
    }

    /// Stops the clocks until the next check, because one has been missed.
    pub(crate) fn pause_clocks(&mut self) {
        self.clocks.values_mut().for_each(Incident::pause_clock);
        self.has_missed_check = true;
    }

    /// Shortens a poll interval that would restart the clocks at every check.
    pub(crate) fn limit_poll_interval(&self, interval: Duration) -> Duration {
        if self.clocks.is_empty() {
            interval
        } else {
            interval.min(MAX_CLOCK_POLL_INTERVAL)
        }
    }

    /// Adds deadlines to the results of the ready checks, and starts `after_deploy` for the new members that pass them.
    pub(crate) async fn track_unready_members(
        &mut self,
        tick: Tick<'_>,
        hooks: &mut HookRuns,
    ) -> BTreeMap<String, Unready> {
        let snapshot = tick.snapshot;
        self.skip_missed_time(snapshot.at_ms);

        let mut unready = BTreeMap::new();
        for (machine, owner) in snapshot.members().filter(|(member, _)| is_running(member)) {
            let (id, Some(template)) = (&machine.system_id, tick.desired.pool_template(owner))
            else {
                continue;
            };

            let state = match snapshot.unready.get(id) {
                Some(observed) if observed.check == CheckOutcome::Pending => observed.clone(),
                Some(observed) => {
                    let state = self.with_deadline(tick, machine, template, observed);
                    let awaits_hook = needs_early_hook(tick, machine, &state)
                        && !run_early_hook(tick, hooks, machine, &state.reason).await;
                    // The deadline begins again when the hook has succeeded.
                    if awaits_hook {
                        await_hook(snapshot.at_ms)
                    } else {
                        state
                    }
                }
                None => {
                    rejoin_if_due(tick, hooks, id).await;
                    if machine.joined.is_set()
                        || run_hook_if_due(tick, hooks, Hook::AfterDeploy, id).await
                    {
                        continue;
                    }
                    await_hook(snapshot.at_ms)
                }
            };
            unready.insert(id.clone(), state);
        }

        self.unready.clone_from(&unready);
        unready
    }

    /// Extends the deadlines by the time in which no check was possible. No node can join during an outage.
    fn skip_missed_time(&mut self, now_ms: Millis) {
        let elapsed_ms = now_ms - std::mem::replace(&mut self.last_check_ms, now_ms);
        if std::mem::take(&mut self.has_missed_check) {
            for state in self.unready.values_mut() {
                state.since_ms += elapsed_ms;
            }
        }
    }

    fn with_deadline(
        &self,
        tick: Tick<'_>,
        machine: &Member,
        template: &Template,
        observed: &Unready,
    ) -> Unready {
        let previous = self.unready.get(&machine.system_id);
        if previous.is_none_or(|previous| previous.reason != observed.reason) {
            let label = tick.snapshot.label(machine);
            tick.report
                .report_step(format!("{label}: not ready: {}", observed.reason));
        }

        let (within_s, on_timeout) = ready_deadline(tick.desired, template, machine);

        Unready {
            since_ms: previous.unwrap_or(observed).since_ms,
            within_ms: ms_of(within_s),
            on_timeout,
            ..observed.clone()
        }
    }
}

fn await_hook(now_ms: Millis) -> Unready {
    Unready::new(CheckOutcome::Pending, AWAITS_HOOK.to_owned(), now_ms)
}

/// Whether a new machine would be given up only for its Node's start-up taint, without a call of `after_deploy`.
fn needs_early_hook(tick: Tick<'_>, machine: &Member, state: &Unready) -> bool {
    let workers = tick.snapshot.workers.as_ref();
    let obstacle = workers.and_then(|workers| workers.startup_obstacle(&machine.system_id));
    tick.ctx.hooks.is_registered(Hook::AfterDeploy)
        && obstacle.as_ref() == Some(&state.reason)
        && !machine.joined.is_set()
        && !machine.leaving.is_set()
        && (machine.has_early_hook || state.is_overdue(tick.snapshot.at_ms))
}
