//! `events NAME` and `logs NAME`: the events of the machine with that name, or else of the cluster.

use std::ffi::OsString;

use sdk_transport::{Error, ErrorKind};

use super::call_names::{canonicalize_subcommand_names, find_resources_matching_user_spelling};
use super::{ApiCall, group_api_calls_by_resource};
use crate::invocation::{ExitReason, Invocation};

/// Returns the name and the options, if the arguments after `maas` ask for the events of one object.
pub(super) fn object_arguments(words: &[OsString]) -> Option<&[OsString]> {
    let known = group_api_calls_by_resource::<maas_client::Client>();
    let (resource, rest) = words.split_first()?;
    if find_resources_matching_user_spelling(&known, resource.to_str()?) != ["events"] {
        return None;
    }

    let is_name = |word: &OsString| !word.as_encoded_bytes().starts_with(b"-") && word != "help";
    match rest {
        [verb, name, ..] if (verb == "get" || verb == "show") && is_name(name) => Some(&rest[1..]),
        [name, ..] if is_name(name) => {
            let call = canonicalize_subcommand_names(words[..2].to_vec(), &known).1;
            call.is_none().then_some(rest)
        }
        _ => None,
    }
}

/// Returns the arguments of the `events` call of `resource`.
pub(super) fn events_call(resource: &str, arguments: &[OsString]) -> Vec<OsString> {
    [&[resource.into(), "events".into()], arguments].concat()
}

/// Runs the first call whose server is configured and knows the name.
pub(super) async fn show_events(
    invocation: &Invocation,
    machine: ApiCall,
    cluster: ApiCall,
) -> Result<(), ExitReason> {
    let servers = invocation.resolve_api_config()?;
    if servers.palette_client().is_err() {
        return machine.send(invocation).await;
    }
    if servers.maas_client().is_err() {
        return cluster.send(invocation).await;
    }

    let is_missing = |result: &Result<(), ExitReason>| matches!(result, Err(ExitReason::Failed(error)) if error.kind() == ErrorKind::NotFound);
    let given = machine.given.as_ref().ok();
    let name = given.and_then(|given| given.get("system_id")?.as_str());
    let name = name.unwrap_or_default().to_owned();

    for call in [machine, cluster] {
        let result = call.send(invocation).await;
        if !is_missing(&result) {
            return result;
        }
    }

    let message = format!("found no machine in MAAS and no cluster in Palette named \"{name}\"");
    let hint = format!(
        "for the events of all machines, run `{}`",
        command!("maas", "events", "list")
    );
    Err(Error::new(ErrorKind::NotFound, message)
        .with_hint(hint)
        .into())
}
