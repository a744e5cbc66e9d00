//! Runs a member's hooks, as long as the caller owns the machine.

use lifecycle_core::arg;
use sdk_transport::Error;

use super::guarded_requests::Guard;
use super::tick::Tick;
use crate::Problem;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::EARLY_HOOK;
use crate::pools::context::hook_runs::{HookRuns, report_hook_start};
use crate::pools::context::hooks::Hook;
use crate::pools::observe::read_snapshot_with_nodes;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::status::to_node_status;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_rejoining;
use crate::pools::store::{annotate_if_owned, reload_if_owned, transitions};
use crate::reconcile::Reporter;

/// Runs `after_deploy` again for a member whose release was cancelled, which undoes `before_release`.
pub(crate) async fn rejoin_if_due(tick: Tick<'_>, runs: &mut HookRuns, system_id: &str) {
    let Some(machine) = tick
        .snapshot
        .machine(system_id)
        .filter(|machine| is_rejoining(machine))
    else {
        return;
    };
    if run_hook_if_due(tick, runs, Hook::AfterDeploy, system_id).await {
        let updates = transitions::finish_rejoining();
        if let Err(error) = annotate_if_owned(tick.ctx, &tick.snapshot.name, machine, updates).await
        {
            tick.report.report_poll_failure(&error);
        }
    }
}

/// Runs `after_deploy` for a new member whose Node keeps a start-up taint, which the hook may be meant to remove.
/// Returns whether the hook has succeeded.
pub(crate) async fn run_early_hook(
    tick: Tick<'_>,
    runs: &mut HookRuns,
    machine: &Member,
    obstacle: &str,
) -> bool {
    if !machine.has_early_hook {
        let updates = transitions::begin_early_hook();
        if let Err(error) = annotate_if_owned(tick.ctx, &tick.snapshot.name, machine, updates).await
        {
            tick.report.report_poll_failure(&error);
            return false;
        }

        let hostname = &*machine.hostname;
        let message = format!("running `after_deploy` for {hostname} although {obstacle}");
        let warning = Problem::warning(EARLY_HOOK, message).hint(
            "if the hook removes the taint, lower the pool's `ready.within_s` to run it sooner",
        );
        tick.report.warn(warning.with_arg(arg::MACHINE, hostname));
    }
    run_hook_if_due(tick, runs, Hook::AfterDeploy, &machine.system_id).await
}

/// Starts a member's hook if it is due and the caller still owns the machine. Returns whether it has succeeded.
pub(crate) async fn run_hook_if_due(
    tick: Tick<'_>,
    runs: &mut HookRuns,
    hook: Hook,
    system_id: &str,
) -> bool {
    let ctx = tick.ctx;
    let snapshot = tick.snapshot;
    let report = tick.report;
    let Some((machine, owner)) = snapshot.member(system_id) else {
        return false;
    };
    if runs.is_due(hook, &ctx.hooks, system_id, report.now_ms()) {
        match reload_if_owned(ctx, &snapshot.name, machine).await {
            Ok(Some(_)) => {}
            Ok(None) => return false,
            Err(error) => {
                report.report_poll_failure(&error);
                return false;
            }
        }
    }
    let node = to_node_status(snapshot, machine, owner);
    runs.start_hook_unless_succeeded(hook, &ctx.hooks, &node, report)
}

/// Calls a hook with the machine's current status, unless the machine now has another owner.
pub(crate) async fn call_hook_if_machine_owned(
    ctx: &Context,
    desired: &DesiredState,
    system_id: &str,
    hook: Hook,
    report: &Reporter,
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
            let node = to_node_status(&snapshot, machine, owner);
            report_hook_start(report, hook, &node);
            ctx.hooks.call(hook, &node).await.map(drop)
        }
        _ => Ok(()),
    }
}

/// Whether a member is still in the state for which a hook runs. Another controller may have ended that state.
pub(crate) fn is_hook_wanted(snapshot: &Snapshot, hook: Hook, system_id: &str) -> bool {
    snapshot
        .member(system_id)
        .is_some_and(|(machine, _)| match hook {
            Hook::BeforeRelease => machine.leaving.is_set(),
            _ => !machine.joined.is_set() || is_rejoining(machine),
        })
}
