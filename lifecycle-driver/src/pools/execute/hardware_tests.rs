//! Hardware tests that a machine must pass before its deployment, and their results in MAAS.

use lifecycle_core::spec::{MachinePool, PoolsDocument};
use lifecycle_core::{Millis, Plan, Verb};
use maas_client::{
    NodeStatus, ResultType, ScriptResultFilter, ScriptSet, ScriptStatus, TestOptions,
};
use sdk_transport::{Error, ErrorKind, WaitOptions};

use crate::Problem;
use crate::plan::render::plan_has_action;
use crate::pools::context::Context;
use crate::pools::desired_state::Template;
use crate::pools::error_codes::TESTED_FIRST;
use crate::pools::guarded_requests::Guard;
use crate::pools::observe::Tick;
use crate::pools::store::annotations::TESTED;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_same_allocation;
use crate::pools::store::read_member;

/// How long another controller may take to start tests after writing the annotation.
const TEST_START_TIMEOUT_MS: Millis = 120_000;

pub(crate) fn has_failed_predeploy_tests(machine: &Member) -> bool {
    machine.status == NodeStatus::FailedTesting
        && machine.tested.is_set()
        && !machine.started.is_set()
}

pub(crate) fn test_duration_warning(document: &PoolsDocument, plan: &Plan) -> Option<Problem> {
    let mut pools = document.pools.iter().enumerate();
    let allocates = |verb: &Verb| matches!(verb, Verb::Allocate { .. });
    let is_tested =
        |pool: &MachinePool| !pool.tests.is_empty() && plan_has_action(plan, allocates, &pool.name);
    let (index, pool) = pools.find(|(_, pool)| is_tested(pool))?;
    let message = "the time estimate does not include the hardware tests of new machines";
    let warning =
        Problem::warning(TESTED_FIRST, message).with_evidence("tests", pool.tests.join(", "));
    Some(warning.with_path(format!("/pools/{index}/tests")))
}

/// Returns whether an allocated machine has passed its tests. Starts them if they are not running.
pub(crate) async fn ensure_tests_passed(
    tick: Tick<'_>,
    machine: &Member,
    template: &Template,
) -> Result<bool, Error> {
    let ctx = tick.ctx;
    let tests = template.required_tests(machine);
    if tests.is_empty() {
        return Ok(true);
    }
    let (id, now_ms) = (&machine.system_id, ctx.now_ms());
    if let Some(since_ms) = machine.tested.at_ms() {
        if has_passed_tests_since(ctx, id, since_ms).await? {
            return Ok(true);
        }
        if now_ms.saturating_sub(since_ms) < TEST_START_TIMEOUT_MS {
            return Ok(false);
        }
    }
    let message = format!(
        "{}: testing ({})",
        tick.snapshot.label(machine),
        tests.join(", ")
    );
    tick.report.announce_step(message).await;
    // The machine may have changed its owner in the meantime.
    let now = read_member(ctx, id).await?;
    if now.status != NodeStatus::Allocated || !is_same_allocation(machine, &now) {
        return Ok(false);
    }
    ctx.annotate_machine(id, vec![(TESTED, now_ms.to_string())])
        .await?;
    let options = TestOptions::new().testing_scripts(tests.to_vec());
    Guard::new(ctx).run_tests(&now, &options).await?;
    Ok(false)
}

/// Whether MAAS accepts this result. It skips a script if the machine lacks the hardware to test.
pub(crate) fn is_test_passed_or_skipped(status: ScriptStatus) -> bool {
    matches!(
        status,
        ScriptStatus::Passed | ScriptStatus::Skipped | ScriptStatus::Degraded
    )
}

pub(crate) async fn has_passed_tests_since(
    ctx: &Context,
    system_id: &str,
    since_ms: Millis,
) -> Result<bool, Error> {
    let sets = test_results(ctx, system_id).await?;
    Ok(sets.iter().any(|set| {
        let ended_ms = set.ended.map(jiff::Timestamp::as_millisecond);
        is_test_passed_or_skipped(set.status) && ended_ms.is_some_and(|at| at >= since_ms)
    }))
}

pub(crate) async fn test_results(ctx: &Context, system_id: &str) -> Result<Vec<ScriptSet>, Error> {
    let filter = ScriptResultFilter::new().kind(ResultType::Testing);
    let machine = ctx.maas.machine(system_id);
    machine.script_results(&filter).await?.complete()
}

pub(crate) async fn describe_test_failure(
    ctx: &Context,
    machine: &Member,
) -> Result<String, Error> {
    let handle = ctx.maas.machine(&machine.system_id);
    match handle.wait_tested(&WaitOptions::new()).await {
        Err(error) if error.kind() == ErrorKind::FailedState => Ok(match error.evidence() {
            [(_, cause), ..] => cause.to_string(),
            [] => error.message().to_owned(),
        }),
        other => other.map(|machine| machine.status_name),
    }
}
