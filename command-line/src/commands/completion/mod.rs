//! `palette-maas completion`: prints the completion script of a shell, or the candidates that the script requests.

mod object_names;
mod shell_syntax;
mod value_completers;

use std::ffi::OsString;
use std::sync::Arc;

use clap::error::ErrorKind;
use clap::{ArgMatches, Args, Command};
use clap_complete::Shell;
use clap_complete::engine::{CompletionCandidate, complete};
use sdk_transport::definition::Api;
use sdk_transport::text::one_line;
use serde_json::Map;
use tokio::time::Instant;

use crate::api::{self, PartialCommand};
use crate::help;
use crate::invocation::{ExitReason, Invocation};
use object_names::{CompletionContext, LOOKUP_TIMEOUT};
use shell_syntax::ShellLine;

#[derive(Args, Debug)]
pub(crate) struct CompletionArguments {
    /// Shell to print the script for
    shell: Shell,
    /// The command line to complete, which the completion script passes
    #[arg(last = true, hide = true)]
    typed: Vec<String>,
}

pub(crate) fn run(
    invocation: &Invocation,
    arguments: CompletionArguments,
) -> Result<(), ExitReason> {
    let CompletionArguments { shell, typed } = arguments;
    if typed.is_empty() {
        return invocation.output.write(&completion_script(shell));
    }
    let line = ShellLine::new(shell, typed);
    let lines = complete_last_word(&line.words)
        .into_iter()
        .filter_map(|candidate| {
            let help = candidate.get_help().map(ToString::to_string);
            let help = help.unwrap_or_default().replace(['\n', '\t'], " ");
            line.format_candidate(
                shell,
                &candidate.get_value().to_string_lossy(),
                &one_line(&help),
            )
        });
    let text: String = lines.map(|line| line + "\n").collect();
    invocation.output.write(text.as_bytes())
}

/// Returns the completion script. Users save it in files, so later versions must keep supporting its requests.
fn completion_script(shell: Shell) -> Vec<u8> {
    match shell {
        Shell::Bash => include_bytes!("bash.sh").to_vec(),
        Shell::Zsh => include_bytes!("zsh.zsh").to_vec(),
        Shell::Fish => include_bytes!("fish.fish").to_vec(),
        other => {
            let mut text = Vec::new();
            clap_complete::generate(
                other,
                &mut build_full_command_tree(),
                "palette-maas",
                &mut text,
            );
            text
        }
    }
}

/// Builds the top-level command, including all API commands.
pub(crate) fn build_full_command_tree() -> Command {
    help::build_cli()
        .mut_subcommand("maas", |_| {
            help::ensure_help_flag(api::build_api_command_tree::<maas_client::Client>("maas"))
        })
        .mut_subcommand("palette", |_| {
            help::ensure_help_flag(api::build_api_command_tree::<palette_client::Client>(
                "palette",
            ))
        })
}

fn complete_last_word(words: &[String]) -> Vec<CompletionCandidate> {
    let Some((current, before)) = words.split_last() else {
        return Vec::new();
    };
    let mut current = current.clone();
    let mut before: Vec<OsString> = before.iter().map(OsString::from).collect();
    let command = help::build_cli().ignore_errors(true);
    let Ok(matches) = command.try_get_matches_from(&before) else {
        return Vec::new();
    };
    let profile = matches.get_one::<String>("profile").cloned();

    let mut command = match matches.subcommand() {
        Some(("maas", call)) => build_command_with_api_completers::<maas_client::Client>(
            "maas",
            profile,
            call,
            &mut before,
            &mut current,
        ),
        Some(("palette", call)) => build_command_with_api_completers::<palette_client::Client>(
            "palette",
            profile,
            call,
            &mut before,
            &mut current,
        ),
        _ => {
            let uses_cluster_api = before.iter().any(|word| {
                let word = word.to_string_lossy();
                ["cluster-api", "--management", "--context"]
                    .iter()
                    .any(|sign| word.contains(sign))
            });
            let context = Arc::new(CompletionContext {
                deadline: Instant::now() + LOOKUP_TIMEOUT,
                profile,
                keys: Map::new(),
                uses_cluster_api,
            });
            value_completers::add_command_completers(help::build_cli(), "", &context)
        }
    };

    // Nothing can follow an unknown subcommand.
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
    // Offer options only after a dash, or if there are no other candidates.
    if current.is_empty() && !found.iter().all(is_option) {
        found.retain(|found| !is_option(found));
    }
    found
}

/// Builds the top-level command with the API commands of one client, and adds completers to the selected command.
fn build_command_with_api_completers<A: Api>(
    name: &'static str,
    profile: Option<String>,
    call: &ArgMatches,
    before: &mut Vec<OsString>,
    current: &mut String,
) -> Command {
    let words = call.get_many::<OsString>("words");
    let words = words.map_or(0, |words| words.len());
    let words = before.split_off(before.len().saturating_sub(words));
    let (partial, words) = PartialCommand::parse::<A>(name, words);
    before.extend(words);

    let calls = api::build_api_command_tree::<A>(name);
    let calls = match partial {
        None => {
            // Command names can be typed with underscores.
            *current = current.replace('_', "-");
            calls
        }
        Some(partial) => {
            let context = Arc::new(CompletionContext {
                deadline: Instant::now() + LOOKUP_TIMEOUT,
                profile: partial.profile.clone().or(profile),
                keys: partial.keys.clone(),
                uses_cluster_api: false,
            });
            modify_subcommand_at_path(calls, &partial.path, &mut |call| {
                call.mut_args(
                    |argument| match partial.fields.get(argument.get_id().as_str()) {
                        Some(field) => value_completers::add_api_argument_completer(
                            argument,
                            field,
                            name == "maas",
                            &context,
                        ),
                        None => value_completers::add_option_completer(
                            argument,
                            partial.answer,
                            &[],
                            &context,
                        ),
                    },
                )
            })
        }
    };

    help::build_cli().mut_subcommand(name, |_| help::ensure_help_flag(calls))
}

/// Applies `change` to the subcommand at `path`.
fn modify_subcommand_at_path(
    command: Command,
    path: &[String],
    change: &mut dyn FnMut(Command) -> Command,
) -> Command {
    match path {
        [] => change(command),
        [first, rest @ ..] => command.mut_subcommand(first, |inner| {
            modify_subcommand_at_path(inner, rest, change)
        }),
    }
}
