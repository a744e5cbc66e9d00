//! Promise 6: once the faults stop, the directory is applied or blocked, and its deletion leaves nothing behind.

use sdk_transport::ErrorKind;
use serde_json::Value;

use super::commands::User;
use super::lab::Lab;
use super::steps::{Apply, Command, OtherAction};
use crate::checks::Check;
use crate::edits::Edit;
use crate::processes::MINUTE;
use crate::site::grant_all_rights;

const APPLY: Command = Command::Apply(Apply {
    max_lost: Some(100),
    ..Apply::APPROVED
});

pub(super) async fn check(lab: &Lab, user: &mut User) {
    lab.trace.log("END of faults");
    lab.network.heal();
    for action in [
        OtherAction::Unlock(0),
        OtherAction::Release(0),
        OtherAction::PowerOn(0),
    ] {
        while lab.act(action).await {}
    }
    user.processes.end_all().await;
    // In this time, Palette finishes what it has started.
    tokio::time::sleep(120 * MINUTE).await;

    lab.stop_erasing().await;
    grant_all_rights(&lab.testbed);
    lab.edit(&Edit::new("omit", Value::Null));
    let result = user.run(APPLY).await.unwrap();
    let is_blocked = lab.checker().is_last_plan_blocked();
    let failure = result.as_ref().err().filter(|_| !is_blocked);
    lab.trace.record(Check::Converges.forbids(failure));
    if result.is_ok() {
        user.run(Command::Check).await;
        lab.checker().check_last_plan_was_empty();
    }

    match user.run(Command::Delete).await.unwrap() {
        Err(error) if error.kind() != ErrorKind::NotFound => {
            lab.trace.record(Check::NothingLeaks.fails(error));
        }
        _ => lab.checker().check_nothing_leaked(),
    }
}
