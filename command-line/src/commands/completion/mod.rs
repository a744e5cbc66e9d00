//! `palette-maas completion`: what makes a shell complete this command, and the answers to what it asks then.

mod object_names;
mod shell_line;
mod values;

use std::ffi::OsString;
use std::sync::Arc;

use clap::error::ErrorKind;
use clap::{ArgMatches, Args, Command, CommandFactory};
use clap_complete::Shell;
use clap_complete::engine::{CompletionCandidate, complete};
use sdk_transport::definition::Api;
use sdk_transport::text::one_line;
use serde_json::Map;
use tokio::time::Instant;

use crate::api::{self, Begun};
use crate::args::Arguments;
use crate::session::{Session, Stop};
use object_names::{PATIENCE, Typed};
use shell_line::Line;

#[derive(Args, Debug)]
pub(crate) struct CompletionArguments {
    /// The shell
    shell: Shell,
    /// What was typed so far: the shell asks what can stand at its end
    #[arg(last = true, hide = true)]
    typed: Vec<String>,
}

/// Writes what a shell has to know, or answers what can stand at the end of a line.
pub(crate) fn run(session: &Session, arguments: CompletionArguments) -> Result<(), Stop> {
    let CompletionArguments { shell, typed } = arguments;
    if typed.is_empty() {
        return session.output.write(&registration(shell));
    }
    let line = Line::new(shell, typed);
    let lines = candidates(&line.words).into_iter().filter_map(|candidate| {
        let help = candidate.get_help().map(ToString::to_string);
        let help = help.unwrap_or_default().replace(['\n', '\t'], " ");
        line.answer(
            shell,
            &candidate.get_value().to_string_lossy(),
            &one_line(&help),
        )
    });
    let text: String = lines.map(|line| line + "\n").collect();
    session.output.write(text.as_bytes())
}

/// What a shell reads once. It may be kept in a file: later versions answer what it asks.
fn registration(shell: Shell) -> Vec<u8> {
    match shell {
        Shell::Bash => include_bytes!("bash.sh").to_vec(),
        Shell::Zsh => include_bytes!("zsh.zsh").to_vec(),
        Shell::Fish => include_bytes!("fish.fish").to_vec(),
        other => {
            let mut text = Vec::new();
            clap_complete::generate(other, &mut whole(), "palette-maas", &mut text);
            text
        }
    }
}

/// The command with every call of MAAS and Palette.
pub(crate) fn whole() -> Command {
    Arguments::command()
        .mut_subcommand("maas", |_| api::command::<maas_client::Client>("maas"))
        .mut_subcommand("palette", |_| {
            api::command::<palette_client::Client>("palette")
        })
}

/// What can stand in the place of the last word.
fn candidates(words: &[String]) -> Vec<CompletionCandidate> {
    let Some((current, before)) = words.split_last() else {
        return Vec::new();
    };
    let mut current = current.clone();
    let mut before: Vec<OsString> = before.iter().map(OsString::from).collect();
    let command = Arguments::command().ignore_errors(true);
    let Ok(matches) = command.try_get_matches_from(&before) else {
        return Vec::new();
    };
    let profile = matches.get_one::<String>("profile").cloned();
    let mut command = match matches.subcommand() {
        Some(("maas", call)) => {
            with_call::<maas_client::Client>("maas", profile, call, &mut before, &mut current)
        }
        Some(("palette", call)) => {
            with_call::<palette_client::Client>("palette", profile, call, &mut before, &mut current)
        }
        _ => {
            let is_without_palette = before.iter().any(|word| {
                let word = word.to_string_lossy();
                ["cluster-api", "--management", "--context"]
                    .iter()
                    .any(|sign| word.contains(sign))
            });
            let typed = Arc::new(Typed {
                until: Instant::now() + PATIENCE,
                profile,
                keys: Map::new(),
                is_without_palette,
            });
            let has_page = matches.subcommand_name() == Some("plan");
            values::of_command(Arguments::command(), "", has_page, &typed)
        }
    };
    // Where a word names no command, nothing can follow.
    let read = command.clone().try_get_matches_from(&before);
    if read.is_err_and(|error| error.kind() == ErrorKind::InvalidSubcommand) {
        return Vec::new();
    }
    let index = before.len();
    before.push(OsString::from(&current));
    let folder = std::env::current_dir().ok();
    let found = complete(&mut command, before, index, folder.as_deref());
    let mut found = found.unwrap_or_default();
    let is_option =
        |found: &CompletionCandidate| found.get_value().as_encoded_bytes().starts_with(b"-");
    // Whoever wants options begins with a dash, unless there is nothing else.
    if current.is_empty() && !found.iter().all(is_option) {
        found.retain(|found| !is_option(found));
    }
    found
}

/// The command with the calls of this client, and with what can stand in the arguments of the one that is typed.
fn with_call<A: Api>(
    name: &'static str,
    profile: Option<String>,
    call: &ArgMatches,
    before: &mut Vec<OsString>,
    current: &mut String,
) -> Command {
    let words = call.get_many::<OsString>("words");
    let words = words.map_or(0, |words| words.len());
    let words = before.split_off(before.len().saturating_sub(words));
    let (begun, words) = Begun::read::<A>(name, words);
    before.extend(words);
    let calls = api::command::<A>(name);
    let calls = match begun {
        None => {
            // Names of calls may be typed with underscores.
            *current = current.replace('_', "-");
            calls
        }
        Some(begun) => {
            let typed = Arc::new(Typed {
                until: Instant::now() + PATIENCE,
                profile: begun.profile.clone().or(profile),
                keys: begun.keys.clone(),
                is_without_palette: false,
            });
            at(calls, &begun.place, &mut |call| {
                call.mut_args(
                    |argument| match begun.fields.get(argument.get_id().as_str()) {
                        Some(field) => values::of_field(argument, field, name == "maas", &typed),
                        None => values::of_option(argument, begun.answer, false, &typed),
                    },
                )
            })
        }
    };
    Arguments::command().mut_subcommand(name, |_| calls)
}

/// Changes the command at this place below another one.
fn at(command: Command, place: &[String], change: &mut dyn FnMut(Command) -> Command) -> Command {
    match place {
        [] => change(command),
        [first, rest @ ..] => command.mut_subcommand(first, |inner| at(inner, rest, change)),
    }
}
