//! The MAAS scripts that a list of test names and tags selects.

use maas_client::{Script, ScriptFilter, ScriptType};
use sdk_transport::{Error, Suggestion, message};

use super::context::Context;
use super::error_codes::NOT_SERVICED;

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
