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

mod api;
mod args;
mod commands;
mod context;
mod input;
mod invocation;
mod metrics;
mod output;

use std::ffi::OsString;

use clap::Parser;
use clap::error::ErrorKind;
use sdk_transport::{Error, suggestion};

use crate::api::{ApiCall, aliases};
use crate::args::{Arguments, Command};
use crate::commands::{
    ansible_inventory, apply, completion, delete, describe, doctor, gateway, init, login,
    manifests, plan, pools, region_snapshot, repair, scale, service_machines, simulate, status,
};
use crate::input::argument_masking;
use crate::invocation::{ExitReason, Invocation};
use crate::output::Output;
use crate::output::format::{Format, OutputArgs};
use crate::output::progress::LogFormat;
use crate::output::shell_exports_and_hooks::Shell;

/// Runs the CLI and returns its exit code. `arguments` excludes the program name.
///
/// `program` is the command that starts this CLI, such as `[python, -m, palette_maas]`. `simulate --background` uses
/// it.
#[must_use]
pub fn run(program: Vec<OsString>, arguments: Vec<OsString>) -> u8 {
    argument_masking::register_secrets_for_masking(&arguments);
    let words = std::iter::once(OsString::from("palette-maas")).chain(arguments);
    let words = aliases::expand_top_level_aliases(words.collect());
    let mut arguments = match Arguments::try_parse_from(&words) {
        Ok(arguments) => arguments,
        Err(error) => {
            if simulate::is_mistyped_simulator_start_command(&words, &error) {
                // Standard output may be closed.
                let _ = simulate::print_command_to_unset_endpoint_variables(
                    &Output::new(OutputArgs::default()),
                    Shell::from_unparsed_command_line(&words),
                );
            }
            return print_usage_error(&error);
        }
    };
    let call = match ApiCall::from_command(&arguments.command) {
        Ok(call) => call,
        Err(error) => return print_usage_error(&error),
    };
    if let Some(call) = &call {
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
            log!("palette-maas: {error}");
            return 1;
        }
    };
    let log_args = arguments.command.logging_options();
    if log_args.log_format == LogFormat::Json {
        output::enable_json_logs();
    }
    let invocation = Invocation::new(program, arguments.global_args, log_args.verbose);
    let call_options = call
        .as_ref()
        .map(|call| call.options.clone())
        .unwrap_or_default();
    // The command runs on this thread, so the renderer applies to everything that it formats.
    let code = suggestion::sync_scope(
        move |suggestion| output::hints::render_suggestion(suggestion, &call_options),
        || {
            runtime.block_on(invocation.run(dispatch_subcommand(
                arguments.command,
                call,
                &invocation,
            )))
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

/// Prints the help, the version or a one-line usage error, and returns the exit code.
pub(crate) fn print_usage_error(error: &clap::Error) -> u8 {
    let is_help = matches!(
        error.kind(),
        ErrorKind::DisplayHelp
            | ErrorKind::DisplayVersion
            | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand
    );
    if is_help {
        // Standard output may be closed.
        let _ = error.print();
    } else {
        log!(
            "palette-maas: {}",
            join_clap_error_lines(&argument_masking::mask_registered_secrets(
                &argument_masking::format_masked_usage_error(error)
            ))
        );
    }
    u8::from(error.use_stderr())
}

/// Joins the message, suggestion and usage of a clap error into one line.
fn join_clap_error_lines(error: &str) -> String {
    let parts = error.split("\n\n").map(|part| {
        let words: Vec<&str> = part.split_whitespace().collect();
        // clap suggests passing an unknown option as a value, which is never what the user wants here.
        match words.join(" ") {
            text if text.starts_with("tip: to pass ") => "`--help` shows all options".to_owned(),
            text => text,
        }
    });
    let parts = parts.filter(|part| !part.is_empty() && !part.starts_with("For more information"));
    let line = parts.collect::<Vec<_>>().join("; ");
    let line = line.strip_prefix("error: ").unwrap_or(&line);
    line.replace("; Usage: ", "; usage: ")
}

async fn dispatch_subcommand(
    command: Command,
    call: Option<ApiCall>,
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
    if invocation.output.format == Some(Format::Html) && !matches!(command, Command::Plan(_)) {
        let error = Error::invalid_input("only `palette-maas plan` writes HTML");
        return Err(error
            .with_hint("`apply --report FILE` writes a page of what happened")
            .into());
    }
    match command {
        Command::Init(arguments) => init::run(invocation, arguments).await,
        Command::Check(arguments) => plan::run_preflight_checks(invocation, arguments).await,
        Command::Plan(arguments) => plan::run(invocation, arguments).await,
        Command::Apply(arguments) => apply::run(invocation, arguments).await,
        Command::Status(arguments) => status::run(invocation, arguments).await,
        Command::Describe { name, backend } => {
            describe::run_describe_command(invocation, &name, &backend).await
        }
        Command::Manifests(arguments) => manifests::run(invocation, arguments).await,
        Command::Kubeconfig {
            name,
            write,
            backend,
        } => describe::run_kubeconfig_command(invocation, &name, write.as_deref(), &backend).await,
        Command::Scale(arguments) => scale::run(invocation, arguments).await,
        Command::Delete(arguments) => delete::run(invocation, arguments).await,
        Command::Gateway(command) => gateway::run(invocation, command).await,
        Command::Repair(arguments) => repair::run(invocation, arguments).await,
        Command::Service(arguments) => service_machines::run(invocation, arguments).await,
        Command::Pools(command) => pools::run(invocation, command).await,
        // API commands were handled above.
        Command::Maas { .. } | Command::Palette { .. } => Ok(()),
        Command::Inventory(arguments) => ansible_inventory::run(invocation, arguments).await,
        Command::Simulate(arguments) => simulate::run(invocation, arguments).await,
        Command::Twin(command) => region_snapshot::run(invocation, command).await,
        Command::Profiles { .. } => login::list_profiles(invocation),
        Command::Doctor => doctor::run(invocation).await,
        Command::Login => login::login(invocation).await,
        Command::Logout => login::logout(invocation),
        Command::Completion(arguments) => completion::run(invocation, arguments),
    }
}
