//! Hardware tests that a machine must pass before its deployment.

use lifecycle_core::Millis;
use maas_client::{NodeStatus, TestOptions};
use sdk_transport::Error;

use super::guarded_requests::Guard;
use super::tick::Tick;
use crate::pools::context::desired_state::Template;
use crate::pools::observe::hardware_tests::has_passed_tests_since;
use crate::pools::store::annotations::pool_tag;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_same_allocation;
use crate::pools::store::read_member;
use crate::pools::store::transitions;

/// How long another controller may take to start tests after writing the annotation.
const TEST_START_TIMEOUT_MS: Millis = 120_000;

pub(crate) fn has_failed_predeploy_tests(machine: &Member) -> bool {
    machine.status == NodeStatus::FailedTesting
        && machine.tested.is_set()
        && !machine.started.is_set()
}

/// Returns whether an allocated machine has passed its tests. Starts them if they are not running.
pub(crate) async fn ensure_tests_passed(
    tick: Tick<'_>,
    machine: &Member,
    template: &Template,
) -> Result<bool, Error> {
    let ctx = tick.ctx;
    let tests = &template.tests;
    // A returning member has passed the tests before.
    let is_returning = template.same_machine
        && machine.has_pool_tag(&pool_tag(&tick.snapshot.name, &template.name));
    if tests.is_empty() || is_returning {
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

    ctx.annotate_machine(id, transitions::start_tests(now_ms))
        .await?;
    let options = TestOptions::new().testing_scripts(tests.clone());
    Guard::new(ctx).run_tests(&now, &options).await?;
    Ok(false)
}
