//! Testing scripts of MAAS, and whether machines have passed them.

use lifecycle_core::Millis;
use maas_client::{
    Machine, ResultType, Script, ScriptFilter, ScriptResultFilter, ScriptSet, ScriptStatus,
    ScriptType,
};
use sdk_transport::{Error, ErrorKind, WaitOptions};

use super::driver::PoolDriver;

/// Whether MAAS lets a machine go on after this result. A script is skipped where a machine lacks what it tests.
pub(super) fn is_good(status: ScriptStatus) -> bool {
    matches!(
        status,
        ScriptStatus::Passed | ScriptStatus::Skipped | ScriptStatus::Degraded
    )
}

fn is_called(script: &Script, test: &str) -> bool {
    script.name == test || script.tags.iter().any(|tag| tag == test)
}

/// The tests that are neither the name nor a tag of one of these scripts.
pub(super) fn unknown_tests<'t>(
    tests: &'t [String],
    scripts: &[Script],
) -> impl Iterator<Item = &'t String> {
    let is_known = |test: &str| scripts.iter().any(|script| is_called(script, test));
    tests.iter().filter(move |test| !is_known(test))
}

impl PoolDriver {
    /// The scripts that MAAS would run.
    pub(super) async fn scripts(&self, tests: &[String]) -> Result<Vec<Script>, Error> {
        if tests.is_empty() {
            return Ok(Vec::new());
        }
        let filter = ScriptFilter::new().kind(ScriptType::Testing);
        let mut scripts = self.maas.scripts().list(&filter).await?.complete()?;
        scripts.retain(|script| tests.iter().any(|test| is_called(script, test)));
        Ok(scripts)
    }

    /// Whether tests that ended since then were passed.
    pub(super) async fn has_passed_since(
        &self,
        system_id: &str,
        since_ms: Millis,
    ) -> Result<bool, Error> {
        let sets = self.test_results(system_id).await?;
        Ok(sets.iter().any(|set| {
            let ended_ms = set.ended.map(jiff::Timestamp::as_millisecond);
            is_good(set.status) && ended_ms.is_some_and(|at| at >= since_ms)
        }))
    }

    pub(super) async fn test_results(&self, system_id: &str) -> Result<Vec<ScriptSet>, Error> {
        let filter = ScriptResultFilter::new().kind(ResultType::Testing);
        let machine = self.maas.machine(system_id);
        machine.script_results(&filter).await?.complete()
    }

    /// The last lines of the tests that a machine has failed.
    pub(super) async fn why_failed(&self, machine: &Machine) -> Result<String, Error> {
        let handle = self.maas.machine(&machine.system_id);
        match handle.wait_tested(&WaitOptions::new()).await {
            Err(error) if error.kind() == ErrorKind::FailedState => Ok(error.message().to_owned()),
            other => other.map(|machine| machine.status_name),
        }
    }
}
