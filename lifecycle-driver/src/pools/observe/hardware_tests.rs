//! Hardware tests in MAAS: the scripts that names and tags select, and their results.

use lifecycle_core::Millis;
use maas_client::{
    ResultType, Script, ScriptFilter, ScriptResultFilter, ScriptSet, ScriptStatus, ScriptType,
};
use sdk_transport::{Error, ErrorKind, Suggestion, WaitOptions, message};

use crate::pools::context::Context;
use crate::pools::context::error_codes::NOT_SERVICED;
use crate::pools::store::member::Member;

fn has_name_or_tag(script: &Script, test: &str) -> bool {
    script.name == test || script.tags.iter().any(|tag| tag == test)
}

pub(crate) fn unknown_test_names<'t>(
    tests: &'t [String],
    scripts: &[Script],
) -> impl Iterator<Item = &'t String> {
    let is_known = |test: &str| scripts.iter().any(|script| has_name_or_tag(script, test));
    tests.iter().filter(move |test| !is_known(test))
}

pub(crate) fn unknown_test_error(test: &str) -> Error {
    let message = format!("test script or tag \"{test}\" not found in MAAS");
    let list = Suggestion::call_on("scripts", "list");
    Error::refused(NOT_SERVICED, message)
        .with_hint(message!["list the available scripts with ", list])
}

pub(crate) async fn list_test_scripts(
    ctx: &Context,
    tests: &[String],
) -> Result<Vec<Script>, Error> {
    if tests.is_empty() {
        return Ok(Vec::new());
    }
    let filter = ScriptFilter::new().kind(ScriptType::Testing);
    let mut scripts = ctx.maas.scripts().list(&filter).await?.complete()?;
    scripts.retain(|script| tests.iter().any(|test| has_name_or_tag(script, test)));
    Ok(scripts)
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
    let mut sets = machine.script_results(&filter).await?.complete()?;
    sets.iter_mut().for_each(convert_end_times_to_utc);
    Ok(sets)
}

/// Before MAAS 3.6, `ended` can be local time that claims to be UTC. `endtime` is always right.
fn convert_end_times_to_utc(set: &mut ScriptSet) {
    let offset = set.results.iter().find_map(|result| {
        let seconds = result.ended?.as_second() - result.endtime? as i64;
        Some(jiff::SignedDuration::from_secs(seconds))
    });
    let results = set.results.iter_mut().map(|result| &mut result.ended);
    for ended in results.chain([&mut set.ended]) {
        *ended = ended.and_then(|at| at.checked_sub(offset.unwrap_or_default()).ok());
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn end_of_a_test_in_local_time_becomes_utc() {
        let local = "Thu, 01 Jan 1970 09:01:40 -0000";
        let set =
            serde_json::json!({"ended": local, "results": [{"ended": local, "endtime": 100.4}]});
        let mut set: ScriptSet = serde_json::from_value(set).unwrap();
        convert_end_times_to_utc(&mut set);
        let expected = jiff::Timestamp::from_second(100).ok();
        assert_eq!((set.ended, set.results[0].ended), (expected, expected));
    }
}
