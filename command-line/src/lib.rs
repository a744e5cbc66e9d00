//! The `palette-maas` CLI, which manages clusters, machines and simulated servers.
//!
//! The Python and Node.js packages include the same CLI by calling [`run`].

/// Writes one line to standard error. Line breaks and control characters are escaped, and secrets are masked.
macro_rules! log {
    ($($text:tt)*) => { $crate::output::write_log(&::sdk_transport::text::one_line(&format!($($text)*))) };
}

/// Like `log!`, but keeps line breaks. Use it only for values that escape their own lines, such as errors and plans.
macro_rules! log_lines {
    ($($text:tt)*) => { $crate::output::write_log(&format!($($text)*)) };
}

/// A `palette-maas` command for the user to run. It is shown with quoted arguments, and with the options that select
/// the servers of the running command.
macro_rules! command {
    ($($argument:expr),+) => { ::sdk_transport::Suggestion::command([$(AsRef::<str>::as_ref(&$argument)),+]) };
}

mod api;
mod args;
mod commands;
mod context;
mod help;
mod input;
mod invocation;
mod metrics;
mod output;

use std::ffi::OsString;

use clap::builder::PossibleValue;
use clap::{FromArgMatches, ValueEnum};
use sdk_transport::{Error, Report, suggestion};

use crate::api::{ApiCall, aliases};
use crate::args::{Arguments, Command};
use crate::commands::{
    ansible_inventory, apply, completion, delete, describe, doctor, gateway, init, login,
    manifests, plan, pools, region_snapshot, repair, scale, service_machines, simulate, status,
};
use crate::context::server_options::ServerOptions;
use crate::help::usage_error;
use crate::input::argument_masking;
use crate::invocation::{ExitReason, Invocation};
use crate::output::Output;
use crate::output::format::{Format, OutputArgs};
use crate::output::progress::LogFormat;
use crate::output::shell_exports::Shell;

/// Runs the CLI and returns its exit code. `arguments` excludes the program name.
///
/// `program` is the command that starts this CLI, such as `[python, -m, palette_maas]`. `simulate --background` uses
/// it.
#[must_use]
pub fn run(program: Vec<OsString>, arguments: Vec<OsString>) -> u8 {
    argument_masking::register_secrets_for_masking(&arguments);
    let typed: Vec<_> = std::iter::once(OsString::from("palette-maas"))
        .chain(arguments)
        .collect();
    let words = aliases::expand_top_level_aliases(typed.clone());
    let (mut arguments, is_dry_run, mut servers) = match parse_arguments(&words) {
        Ok(parsed) => parsed,
        Err(error) => {
            if simulate::is_mistyped_simulator_start_command(&words, &error) {
                // Standard output may be closed.
                let _ = simulate::print_command_to_unset_endpoint_variables(
                    &Output::new(OutputArgs::default()),
                    Shell::from_unparsed_command_line(&words),
                );
            }
            return usage_error::print(&error, &words);
        }
    };

    let mut call = match ApiCall::from_command(&arguments.command) {
        Ok(call) => call,
        Err(error) => return usage_error::print(&error, &words),
    };
    if let Some(call) = &mut call {
        call.is_shortcut = words != typed;
        arguments
            .global_args
            .override_with_subcommand_args(&call.global_args);
    }

    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build();
    let runtime = match runtime {
        Ok(runtime) => runtime,
        Err(error) => {
            log_lines!(
                "{}",
                Report::error("", format!("cannot start the async runtime: {error}"))
            );
            return 1;
        }
    };

    let log_args = arguments.command.logging_options();
    if log_args.log_format == LogFormat::Json {
        output::enable_json_logs();
    }
    let invocation = Invocation::new(program, arguments.global_args, log_args.verbose)
        .with_arguments(typed.get(1..).unwrap_or_default());
    servers.profile.clone_from(&invocation.global_args.profile);
    servers.project = invocation.project.clone();
    servers.document_projects = invocation.document_projects.clone();
    servers.without_maas = invocation.global_args.without_maas;
    servers.in_tenant = invocation.global_args.in_tenant;
    let call_options = call
        .as_ref()
        .map(|call| call.options.clone())
        .unwrap_or_default();

    // The command runs on this thread, so the renderer applies to everything that it formats.
    let code = suggestion::sync_scope(
        move |suggestion| output::hints::render_suggestion(suggestion, &call_options, &servers),
        || {
            let command = dispatch_subcommand(arguments.command, call, is_dry_run, &invocation);
            runtime.block_on(sdk_transport::request_timeout::scope(
                invocation.global_args.request_timeout,
                invocation.run(command),
            ))
        },
    );

    // Do not wait for blocking tasks.
    runtime.shutdown_background();
    code
}

/// Returns the definitions of all commands, including the API commands. The CLI reference is generated from them.
#[doc(hidden)]
#[must_use]
pub fn definitions() -> clap::Command {
    completion::build_full_command_tree()
}

/// Fails if `-o` selects a format for plans, and the command does not print a plan in that format.
fn reject_unsupported_plan_format(
    format: Option<Format>,
    command: &Command,
    is_dry_run: bool,
) -> Result<(), Error> {
    let format = format.and_then(|format| format.to_possible_value());
    let (message, hint) = match format.as_ref().map(PossibleValue::get_name) {
        _ if matches!(command, Command::Plan(_)) => return Ok(()),
        Some("html") => (
            "only `palette-maas plan` supports `-o html`",
            format!(
                "for an HTML report of a run, use `{}`",
                command!("apply", "--report", "FILE")
            ),
        ),
        Some("markdown") if !is_dry_run => (
            "only `palette-maas plan` and `--dry-run` support `-o markdown`",
            "remove `-o markdown`".to_owned(),
        ),
        _ => return Ok(()),
    };
    Err(Error::invalid_input(message).with_hint(hint))
}

/// Parses the command line. Also returns whether the command has `--dry-run` set, and its back end options.
fn parse_arguments(words: &[OsString]) -> Result<(Arguments, bool, ServerOptions), clap::Error> {
    let matches = help::build_cli().try_get_matches_from(words)?;
    let is_dry_run = matches
        .subcommand()
        .is_some_and(|(_, options)| matches!(options.try_get_one("dry_run"), Ok(Some(true))));
    Ok((
        Arguments::from_arg_matches(&matches)?,
        is_dry_run,
        ServerOptions::from_matches(&matches),
    ))
}

async fn dispatch_subcommand(
    command: Command,
    call: Option<ApiCall>,
    is_dry_run: bool,
    invocation: &Invocation,
) -> Result<(), ExitReason> {
    if let Some(call) = call {
        return call.run(invocation).await;
    }

    if let Command::Simulate(arguments) = &command
        && !arguments.stop
    {
        simulate::print_command_to_unset_endpoint_variables(&invocation.output, arguments.shell)?;
    }
    reject_unsupported_plan_format(invocation.output.format, &command, is_dry_run)?;

    match command {
        Command::Init(arguments) => init::run(invocation, arguments).await,
        Command::Check(arguments) => plan::run_preflight_checks(invocation, arguments).await,
        Command::Plan(arguments) => plan::run(invocation, arguments).await,
        Command::Apply(arguments) => apply::run(invocation, arguments).await,
        Command::Status(arguments) => status::run(invocation, arguments).await,
        Command::Describe {
            name,
            patches,
            show_secrets,
            backend,
        } => {
            describe::run_describe_command(
                invocation,
                &name,
                describe::Form {
                    patches,
                    show_secrets,
                },
                &backend,
            )
            .await
        }
        Command::Manifests(arguments) => manifests::run(invocation, arguments).await,
        Command::Kubeconfig {
            name,
            write,
            backend,
        } => describe::run_kubeconfig_command(invocation, &name, write.as_deref(), &backend).await,
        Command::Scale(arguments) => scale::run(invocation, arguments).await,
        Command::Delete(arguments) => delete::run(invocation, arguments).await,
        Command::Abort(arguments) => commands::abort::run(invocation, arguments).await,
        Command::Gateway(command) => gateway::run(invocation, command).await,
        Command::Repair(arguments) => repair::run(invocation, arguments).await,
        Command::Replace(arguments) => commands::replace::run(invocation, arguments).await,
        Command::Service(arguments) => service_machines::run(invocation, arguments).await,
        Command::Pools(command) => pools::run(invocation, command).await,
        // API commands were handled above.
        Command::Maas { .. } | Command::Palette { .. } => Ok(()),
        Command::Inventory(arguments) => ansible_inventory::run(invocation, arguments).await,
        Command::Simulate(arguments) => simulate::run(invocation, arguments).await,
        Command::Twin(command) => region_snapshot::run(invocation, command).await,
        Command::Profiles { .. } => login::list_profiles(invocation),
        Command::Doctor(arguments) => doctor::run(invocation, arguments).await,
        Command::Login => login::login(invocation).await,
        Command::Logout => login::logout(invocation),
        Command::Completion(arguments) => completion::run(invocation, arguments),
    }
}
