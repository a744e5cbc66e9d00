//! What the decisions of repairs and rolling restarts change on Nodes outside an action: Events, and the end of a fence.

use lifecycle_core::arg;
use lifecycle_core::repair::{Incident, Phase, Step};
use sdk_transport::Error;

use crate::Problem;
use crate::plan::join_names_truncated;
use crate::pools::context::error_codes::FENCE_INCOMPLETE;
use crate::pools::execute::nodes::events::NodeEvent;
use crate::pools::execute::nodes::fence::unfence_node;
use crate::pools::execute::tick::Tick;
use crate::pools::observe::nodes::fence::list_remaining_workloads;
use crate::pools::plan::repairs::MachinePlan;
use crate::status::machine_label;

const MAX_LISTED_WORKLOADS: usize = 5;

pub(crate) async fn remove_fence(tick: Tick<'_>, plan: &MachinePlan) -> Result<(), Error> {
    let Some(workers) = &tick.snapshot.workers else {
        return Ok(());
    };
    let id = &plan.input.system_id;
    let stuck = list_remaining_workloads(workers, id)
        .await
        .unwrap_or_default();
    tick.report
        .announce_step(format!(
            "{}: removing the fence",
            machine_label(&plan.hostname, &plan.pool)
        ))
        .await;
    unfence_node(workers, id).await?;
    warn_of_stuck_workloads(tick, plan, "has rebooted", &stuck);
    Ok(())
}

/// Reports the change of phase in a decision that has been stored.
pub(crate) async fn report_transition(tick: Tick<'_>, plan: &MachinePlan) {
    let before = &plan.input.incident;
    let after = &plan.decision.incident;
    let id = &plan.input.system_id;
    let name = &plan.hostname;
    if phase(before) == Some(&Phase::Fencing) && phase(after) != phase(before) {
        warn_of_stuck_workloads(
            tick,
            plan,
            "is no longer kept off",
            &plan.input.fenced_workloads,
        );
    }

    if let Some(cause) = &after.fence.failure
        && after.fence.failure != before.fence.failure
    {
        let warning = Problem::warning(FENCE_INCOMPLETE, format!("cannot fence {name}: {cause}"));
        tick.report.warn(warning.hint("check the machine's BMC; a machine that ignores a shutdown needs `power_cycle_after_s`").with_arg(arg::MACHINE, &**name));
    }

    let was_on = matches!(phase(before), Some(Phase::Draining | Phase::PoweringOff));
    let is_down = matches!(
        phase(after),
        Some(
            Phase::ShuttingDown
                | Phase::Fencing
                | Phase::StartingTests
                | Phase::PoweringOn
                | Phase::Booting
        )
    );

    let (event, message) = match (
        after.attempt.as_ref().map(|attempt| attempt.step),
        &plan.decision.ended,
    ) {
        (Some(Step::Restart | Step::PowerCycle), _) if was_on && is_down => {
            (NodeEvent::Restarting, "Restarting the machine")
        }
        (Some(Step::Test), _) if was_on && is_down => (
            NodeEvent::Restarting,
            "Restarting the machine for hardware tests",
        ),
        (None, Some((Step::Restart | Step::PowerCycle | Step::Test, ..)))
            if plan.input.health_failure.is_none() =>
        {
            (NodeEvent::BackInService, "The machine is back in service")
        }
        _ => return,
    };
    event.create(tick.snapshot, id, message).await;
}

fn phase(incident: &Incident) -> Option<&Phase> {
    incident.attempt.as_ref().map(|attempt| &attempt.phase)
}

fn warn_of_stuck_workloads(tick: Tick<'_>, plan: &MachinePlan, state: &str, stuck: &[String]) {
    if stuck.is_empty() {
        return;
    }
    let message = format!(
        "fenced machine {} {state}, but not all of its pods and volumes have moved",
        plan.hostname
    );
    let warning = Problem::warning(FENCE_INCOMPLETE, message).with_evidence(
        "remaining",
        join_names_truncated(stuck, MAX_LISTED_WORKLOADS),
    );
    tick.report.warn(
        warning
            .hint("check their finalizers and the CSI driver")
            .with_arg(arg::MACHINE, &*plan.hostname),
    );
}
