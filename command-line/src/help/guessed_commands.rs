//! Finds the advice for a command or an option that users commonly guess.

use std::ffi::OsString;

use clap::error::{ContextKind, ErrorKind};
use palette_client::{guesses, replacing};
use sdk_transport::suggestion::sync_scope;
use sdk_transport::{Message, Suggestion};

use crate::api::group_api_calls_by_resource;
use crate::context::server_options::ServerOptions;
use crate::output::hints::render_suggestion;

/// Returns the hint for a usage error of `command`, such as `palette cluster`. `words` is the whole command line.
pub(super) fn find_hint(
    error: &clap::Error,
    command: &[&str],
    words: &[OsString],
) -> Option<String> {
    let render =
        |suggestion: &Suggestion| render_suggestion(suggestion, &[], &ServerOptions::default());
    let advice = find_advice(error, command, words)?;
    let is_for_cli = advice
        .suggestions()
        .all(|suggestion| render(suggestion).is_some());
    is_for_cli.then(|| sync_scope(render, || advice.to_string()))
}

fn find_advice(error: &clap::Error, command: &[&str], words: &[OsString]) -> Option<Message> {
    let typed = |kind| error.get(kind).map(ToString::to_string);
    let subcommand = typed(ContextKind::InvalidSubcommand);
    let option =
        typed(ContextKind::InvalidArg).filter(|_| error.kind() == ErrorKind::UnknownArgument);

    let (resource, function) = match command {
        [] => return guesses::for_method("Driver", &subcommand?),
        ["palette"] => return guesses::for_method("Client", &subcommand?),
        [operation] => return guesses::for_option(&format!("driver.{operation}"), &option?),
        ["palette", resource, function @ ..] => (
            resource.replace('-', "_"),
            function.concat().replace('-', "_"),
        ),
        _ => return None,
    };

    let resources = group_api_calls_by_resource::<palette_client::Client>();
    let calls = resources.get(&*resource)?;
    let Some(known) = calls.get(&*function) else {
        return guesses::for_method(calls.values().next()?.class, &subcommand?);
    };

    // `cluster NAME` is short for `cluster get NAME`, so a guessed command can arrive as that name.
    if function == "get" && !words.iter().any(|word| word == "get") {
        return words
            .iter()
            .find_map(|word| guesses::for_method(known.class, word.to_str()?));
    }
    match error.kind() {
        ErrorKind::MissingRequiredArgument => {
            replacing::hint(&format!("{}.{function}", known.class))
        }
        _ => guesses::for_option(known.call.name, &option?),
    }
}
