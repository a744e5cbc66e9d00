//! Which test scripts may run on deployed machines, how long they take, and which machines have passed them.

use jiff::Timestamp;
use lifecycle_core::ms_of;
use lifecycle_core::spec::PoolsDocument;
use maas_client::{Script, ScriptResult, ScriptSet};
use sdk_transport::Error;

use super::failures::restart_blocked_error;
use super::options::ServiceOptions;
use crate::Problem;
use crate::pools::context::Context;
use crate::pools::observe::hardware_tests::{
    is_test_passed_or_skipped, list_test_scripts, test_results, unknown_test_error,
    unknown_test_names,
};
use crate::pools::store::member::Member;
use crate::pools::store::service_annotation::JobSpec;
use crate::problem::problems_to_error;

/// Assumed duration of a script that has no timeout in MAAS. Most scripts finish sooner.
const DEFAULT_SCRIPT_S: u32 = 3600;

/// Checks the test scripts in the repair policies of a document.
///
/// # Errors
/// [`Refused`](sdk_transport::ErrorKind::Refused) if a script does not exist, or could destroy a machine's data or addresses.
pub(crate) async fn check_repair_tests(
    ctx: &Context,
    document: &PoolsDocument,
) -> Result<(), Error> {
    for repair in document
        .pools
        .iter()
        .filter_map(|pool| pool.repair.as_ref())
    {
        let scripts = list_test_scripts(ctx, &repair.tests).await?;
        let problems = test_script_blockers(&repair.tests, &scripts);
        if !problems.is_empty() {
            return Err(problems_to_error(&problems));
        }
    }
    Ok(())
}

/// Reports scripts that do not exist, or that could destroy the data or addresses of an in-use machine.
pub(crate) fn test_script_blockers(tests: &[String], scripts: &[Script]) -> Vec<Problem> {
    let missing = unknown_test_names(tests, scripts)
        .map(|test| Problem::from_error(&unknown_test_error(test)));
    let unsafe_scripts = scripts.iter().filter_map(|script| {
        let reason = match (script.destructive, script.apply_configured_networking) {
            (true, _) => "it overwrites disks",
            (_, true) => "a failed boot would remove their IP addresses and bridges",
            _ => return None,
        };
        let name = &script.name;
        let message = format!("cannot run test script \"{name}\" on deployed machines: {reason}");
        Some(restart_blocked_error(
            message,
            "run this script only before deployment",
        ))
    });
    missing.chain(unsafe_scripts).collect()
}

/// Parses the script's timeout, which MAAS formats as `0:30:00` or `2 days, 0:00:00`.
pub(crate) fn script_timeout_s(script: &Script) -> u32 {
    let (days, time) = match script.timeout.split_once(" day") {
        Some((days, rest)) => (days.parse().unwrap_or(0), rest.rsplit(' ').next()),
        None => (0, Some(&*script.timeout)),
    };
    let parts = time.unwrap_or_default().split(':');
    let time = parts.fold(0, |sum: u32, part| {
        let part: f64 = part.parse().unwrap_or(0.0);
        sum.saturating_mul(60).saturating_add(part as u32)
    });
    match time.saturating_add(u32::saturating_mul(days, 86_400)) {
        0 => DEFAULT_SCRIPT_S,
        limit => limit,
    }
}

pub(crate) async fn has_passed_tests_recently(
    ctx: &Context,
    machine: &Member,
    job: &JobSpec,
    scripts: &[Script],
    options: &ServiceOptions,
) -> Result<bool, Error> {
    let Some(older_than_s) = options.older_than_s else {
        return Ok(false);
    };

    let since_ms = ctx.now_ms().saturating_sub(ms_of(older_than_s));
    let sets = test_results(ctx, &machine.system_id).await?;

    let passed = |script: &Script| {
        sets.iter().any(|set| {
            // A storage script has one result for each disk.
            let mut results = set
                .results
                .iter()
                .filter(|result| result.name == script.name);
            let is_passed = |result: &ScriptResult| {
                let ended = result.ended.map(Timestamp::as_millisecond);
                is_test_passed_or_skipped(result.status)
                    && ended.is_some_and(|ended| ended >= since_ms)
            };
            results.next().is_some_and(is_passed) && results.all(is_passed)
        })
    };

    let (passed, others): (Vec<&Script>, _) = scripts.iter().partition(|script| passed(script));
    let mut others = others.into_iter();
    Ok(
        !passed.is_empty()
            && others.all(|script| script_is_inapplicable(script, &job.tests, &sets)),
    )
}

/// Whether a script targets other hardware: MAAS skipped it on this machine when it ran the other scripts of its tag.
fn script_is_inapplicable(script: &Script, tests: &[String], sets: &[ScriptSet]) -> bool {
    let created = script
        .history
        .iter()
        .filter_map(|revision| revision.created)
        .min();
    let has_run = |set: &ScriptSet| set.results.iter().any(|result| result.name == script.name);
    !script.for_hardware.is_empty()
        && !tests.contains(&script.name)
        && !sets.iter().any(has_run)
        && sets.iter().any(|set| set.started > created)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn test_script_for_other_hardware_is_not_required_to_pass() {
        let script = |created: &str| -> Script {
            let history = json!([{"created": created}]);
            let script = json!({"name": "bios-r740", "tags": ["firmware"], "for_hardware": ["pci:8086:1918"], "history": history});
            serde_json::from_value(script).unwrap()
        };
        let set =
            json!({"started": "Wed, 02 Dec 2026 10:00:00 +0000", "results": [{"name": "bmc"}]});
        let sets: [ScriptSet; 1] = [serde_json::from_value(set).unwrap()];
        let old = script("Tue, 01 Dec 2026 10:00:00 +0000");
        let new = script("Thu, 03 Dec 2026 10:00:00 +0000");
        let tests = |name: &str| [name.to_owned()];
        assert!(script_is_inapplicable(&old, &tests("firmware"), &sets));
        assert!(!script_is_inapplicable(&new, &tests("firmware"), &sets));
        assert!(!script_is_inapplicable(&old, &tests("bios-r740"), &sets));
    }
}
