//! Ready checks of deployed machines, and the hooks that run before a release and after a deployment.

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::future::{join_all, select_ok};
use lifecycle_core::repair::Incident;
use lifecycle_core::{Millis, Owner};
use sdk_transport::Error;
use tokio::net::TcpStream;

use super::context::Context;
use super::desired_state::DesiredState;
use super::guarded_requests::Guard;
use super::hooks::{Hook, HookRuns};
use super::observe::{Tick, read_snapshot_with_nodes};
use super::snapshot::{Snapshot, TimeoutAction, Unready};
use super::store::annotations::REJOINING;
use super::store::member::Member;
use super::store::ownership::{is_rejoining, is_running};
use super::store::{annotate_if_owned, reload_if_owned};
use crate::status::machine_label;
use crate::{ObservedNode, simulated_host};

pub(crate) const AWAITS_HOOK: &str = "the `after_deploy` hook has not succeeded yet";
const MAX_CLOCK_POLL_INTERVAL: Duration = Duration::from_secs(120);
const PORT_TIMEOUT: Duration = Duration::from_secs(5);
/// MAAS and Kubernetes are read again if the ready checks take longer than this.
pub(crate) const STALE_SNAPSHOT_MS: Millis = 60_000;

#[derive(Default)]
pub(crate) struct Readiness {
    /// Deployed machines that are not ready, by system ID.
    unready: BTreeMap<String, Unready>,
    /// The clocks of those that `replace_after_s` applies to. They count by the rules of a repair's clock.
    clocks: BTreeMap<String, Incident>,
    /// Whether a machine will be replaced if it stays unready.
    is_counting: bool,
}

impl Readiness {
    pub(crate) fn is_waiting_for_any_machine(&self, now: Millis) -> bool {
        self.is_counting || self.unready.values().any(|it| !it.is_overdue(now))
    }

    /// Counts the time since the last check towards each machine's replacement, unless the pools are held.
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
            .filter(|(_, it)| it.on_timeout != TimeoutAction::Keep);
        for (system_id, state) in replaceable {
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
    }

    /// Shortens a poll interval that would restart the clocks at every check.
    pub(crate) fn limit_poll_interval(&self, interval: Duration) -> Duration {
        match self.clocks.is_empty() {
            true => interval,
            false => interval.min(MAX_CLOCK_POLL_INTERVAL),
        }
    }

    /// Runs the ready checks, and returns the deployed machines that are not ready.
    pub(crate) async fn find_unready_members(
        &mut self,
        tick: Tick<'_>,
        hooks: &mut HookRuns,
    ) -> BTreeMap<String, Unready> {
        let (desired, snapshot, report) = (tick.desired, tick.snapshot, tick.report);
        let deployed = snapshot.members().filter_map(|(machine, owner)| {
            let template = desired.pool_template(owner)?;
            let has_joined = machine.joined.is_set();
            let machine = is_running(machine).then(|| snapshot.to_node_status(machine, owner))?;
            Some((machine, template, has_joined))
        });
        let deployed: Vec<_> = deployed.collect();
        let results = deployed
            .iter()
            .map(|(it, template, _)| run_ready_checks(tick.ctx, it, template.ready.port));
        let results = join_all(results).await;
        let mut unready = BTreeMap::new();
        for ((machine, template, has_joined), failure) in deployed.into_iter().zip(results) {
            let workers = snapshot.workers.as_ref();
            let failure = failure.or_else(|| workers?.not_ready_reason(&machine.uid));
            let previous = self.unready.get(&machine.uid);
            let state = if let Some(reason) = failure {
                if previous.is_none_or(|previous| previous.reason != reason) {
                    let label = machine_label(&machine.name, &machine.pool);
                    report.report_step(format!("{label}: not ready: {reason}"));
                }
                // If the pool has a repair policy, only a repair may replace the machine.
                let is_repaired =
                    template.repair.is_some() || desired.has_policy_for(&machine.pool);
                let replace_after_s = template
                    .ready
                    .replace_after_s
                    .filter(|_| has_joined && !is_repaired);
                let within_s = replace_after_s.unwrap_or(template.ready.within_s);
                Unready {
                    reason,
                    since_ms: previous.map_or(snapshot.at_ms, |previous| previous.since_ms),
                    within_ms: Millis::from(within_s) * 1000,
                    counted_ms: 0,
                    on_timeout: match (replace_after_s, &template.pool_tag) {
                        (None, _) => TimeoutAction::Keep,
                        (Some(_), Some(_)) => TimeoutAction::Redeploy,
                        (Some(_), None) => TimeoutAction::Replace,
                    },
                }
            } else {
                rejoin_if_due(tick, hooks, &machine.uid).await;
                let hook = run_hook_if_due(tick, hooks, Hook::AfterDeploy, &machine.uid);
                if has_joined || hook.await {
                    continue;
                }
                Unready::without_timeout(AWAITS_HOOK.to_owned(), snapshot.at_ms)
            };
            unready.insert(machine.uid, state);
        }
        self.unready.clone_from(&unready);
        unready
    }
}

/// Runs `after_deploy` again for a member whose release was cancelled, which undoes `before_release`.
async fn rejoin_if_due(tick: Tick<'_>, runs: &mut HookRuns, system_id: &str) {
    let Some(machine) = tick
        .snapshot
        .machine(system_id)
        .filter(|it| is_rejoining(it))
    else {
        return;
    };
    if run_hook_if_due(tick, runs, Hook::AfterDeploy, system_id).await {
        let updates = vec![(REJOINING, String::new())];
        if let Err(error) = annotate_if_owned(tick.ctx, tick.snapshot, machine, updates).await {
            tick.report.report_poll_failure(&error);
        }
    }
}

/// Starts a member's hook if it is due and the caller still owns the machine. Returns whether it has succeeded.
pub(crate) async fn run_hook_if_due(
    tick: Tick<'_>,
    runs: &mut HookRuns,
    hook: Hook,
    system_id: &str,
) -> bool {
    let (ctx, snapshot, report) = (tick.ctx, tick.snapshot, tick.report);
    let Some((machine, owner)) = snapshot.member(system_id) else {
        return false;
    };
    if runs.is_due(hook, &ctx.hooks, system_id, report.now_ms()) {
        match reload_if_owned(ctx, snapshot, machine).await {
            Ok(Some(_)) => {}
            Ok(None) => return false,
            Err(error) => {
                report.report_poll_failure(&error);
                return false;
            }
        }
    }
    let node = snapshot.to_node_status(machine, owner);
    runs.start_hook_unless_succeeded(hook, &ctx.hooks, &node, report)
}

/// Calls a hook with the machine's current status, unless the machine now has another owner.
pub(crate) async fn call_hook_if_machine_owned(
    ctx: &Context,
    desired: &DesiredState,
    system_id: &str,
    hook: Hook,
) -> Result<(), Error> {
    if !ctx.hooks.is_registered(hook) {
        return Ok(());
    }
    let snapshot = read_snapshot_with_nodes(ctx, desired).await?;
    match snapshot.member(system_id) {
        Some((machine, owner)) if ctx.identity.owns(machine).await? => {
            if hook == Hook::ShutDown {
                Guard::new(ctx).check_may_change(machine).await?;
            }
            let node = snapshot.to_node_status(machine, owner);
            ctx.hooks.call(hook, &node).await.map(drop)
        }
        _ => Ok(()),
    }
}

/// Runs the port check and the `is_ready` hook. Returns the reason if either fails.
async fn run_ready_checks(
    ctx: &Context,
    machine: &ObservedNode,
    port: Option<u32>,
) -> Option<String> {
    if let Some(port) = port
        && !is_port_open(machine, port).await
    {
        let addresses = machine.addresses.join(", ");
        return Some(format!("port {port} is unreachable on {addresses}"));
    }
    match ctx.hooks.call(Hook::IsReady, machine).await {
        Ok(true) => None,
        Ok(false) => Some("the `is_ready` hook returned false".to_owned()),
        Err(error) => Some(format!("the `is_ready` hook failed: {}", error.message())),
    }
}

async fn is_port_open(machine: &ObservedNode, port: u32) -> bool {
    let port = u16::try_from(port).unwrap_or_default();
    if let Some(host) = simulated_host::current() {
        return machine
            .addresses
            .iter()
            .any(|address| host.is_port_open(address, port));
    }
    let connect = |address: &String| Box::pin(TcpStream::connect((address.clone(), port)));
    let attempts: Vec<_> = machine.addresses.iter().map(connect).collect();
    if attempts.is_empty() {
        return false;
    }
    let connected = tokio::time::timeout(PORT_TIMEOUT, select_ok(attempts)).await;
    matches!(connected, Ok(Ok(_)))
}

/// Checks the machine's status, power state, ready checks and Node. Returns the reason if it is not ready.
async fn machine_unready_reason(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
    machine: &Member,
    owner: &Owner,
) -> Option<String> {
    if !is_running(machine) {
        return snapshot.health_failure(machine);
    }
    // Ready checks and hooks never run for other users' machines.
    if snapshot.shows_foreign {
        return None;
    }
    let port = desired.pool_template(owner).and_then(|it| it.ready.port);
    let reason = run_ready_checks(ctx, &snapshot.to_node_status(machine, owner), port).await;
    let workers = snapshot.workers.as_ref();
    reason.or_else(|| workers?.not_ready_reason(&machine.system_id))
}

/// Runs the ready checks of all members, for an operation that does not wait for new machines.
pub(crate) async fn run_ready_checks_once(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &mut Snapshot,
) {
    let checks = snapshot
        .members()
        .filter(|(machine, _)| is_running(machine))
        .map(async |(machine, owner)| {
            let reason = machine_unready_reason(ctx, desired, snapshot, machine, owner).await?;
            Some((
                machine.system_id.clone(),
                Unready::without_timeout(reason, snapshot.at_ms),
            ))
        });
    snapshot.unready = join_all(checks.collect::<Vec<_>>())
        .await
        .into_iter()
        .flatten()
        .collect();
    snapshot.has_ready_results = true;
}

/// Runs the ready checks for a decision. If they are slow, reads the snapshot again and adds their results.
pub(crate) async fn run_ready_checks_and_refresh(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &mut Snapshot,
) -> Result<(), Error> {
    let started_ms = ctx.now_ms();
    run_ready_checks_once(ctx, desired, snapshot).await;
    if ctx.now_ms() - started_ms <= STALE_SNAPSHOT_MS || snapshot.shows_foreign {
        return Ok(());
    }
    let fresh = Box::pin(read_snapshot_with_nodes(ctx, desired)).await?;
    let stale = std::mem::replace(snapshot, fresh);
    let checked = stale.running_ids();
    snapshot.unready = stale.unready;
    snapshot.has_ready_results = true;
    for id in snapshot.running_ids() {
        let reason = match checked.contains(&id) {
            true => snapshot
                .workers
                .as_ref()
                .and_then(|it| it.not_ready_reason(&id)),
            false => Some("ready checks have not run yet".to_owned()),
        };
        if let Some(reason) = reason {
            let unready = Unready::without_timeout(reason, snapshot.at_ms);
            snapshot.unready.entry(id).or_insert(unready);
        }
    }
    Ok(())
}

pub(crate) fn has_readiness_check(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
    system_id: &str,
) -> bool {
    let owner = snapshot.owners.get(system_id);
    let template = owner.and_then(|owner| desired.pool_template(owner));
    let has_port = template.is_some_and(|template| template.ready.port.is_some());
    has_port || snapshot.workers.is_some() || ctx.hooks.is_registered(Hook::IsReady)
}
