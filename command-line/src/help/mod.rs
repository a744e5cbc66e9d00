//! The layout of the help pages: headings, the global options of each command, and the list of commands.
//!
//! The text is in the clap definitions. The `maas` and `palette` commands build their own pages in [`crate::api`].

mod guessed_commands;
pub(crate) mod usage_error;

use std::fmt::Write;

use clap::builder::StyledStr;
use clap::{Arg, ArgAction, Command, CommandFactory};

use crate::args::Arguments;

pub(crate) const APPROVAL_OPTIONS: &str = "Approval options";
pub(crate) const HOOK_OPTIONS: &str = "Hook options";
const OUTPUT_OPTIONS: &str = "Output options";
const GLOBAL_OPTIONS: &str = "Global options";

/// The sections of the top-level page, and their commands.
const COMMAND_GROUPS: [(&str, &[&str]); 6] = [
    (
        "Create and change",
        &["init", "check", "plan", "apply", "scale", "abort", "delete"],
    ),
    (
        "Inspect and export",
        &["status", "describe", "kubeconfig", "manifests", "inventory"],
    ),
    (
        "Operate",
        &["pools", "gateway", "service", "repair", "replace"],
    ),
    ("Call the APIs", &["maas", "palette"]),
    ("Simulate", &["simulate", "twin"]),
    (
        "Set up",
        &["login", "logout", "profiles", "doctor", "completion"],
    ),
];

/// The output formats that only plans support.
pub(crate) const PLAN_FORMATS: [&str; 2] = ["markdown", "html"];

/// Returns the top-level command with its help pages.
pub(crate) fn build_cli() -> Command {
    let root = Arguments::command();
    let globals: Vec<Arg> = root.get_arguments().cloned().collect();
    let template = top_level_template(&root);
    let version = Arg::new("version")
        .short('V')
        .long("version")
        .action(ArgAction::Version)
        .display_order(usize::MAX)
        .help("Print version");
    root.mut_subcommands(|command| {
        if is_api_command(command.get_name()) {
            command
        } else {
            lay_out_page(command, "", &globals)
        }
    })
    .mut_arg("output", |output| {
        output.help(
            "Output format, such as table, json or yaml. Each command's help lists its formats",
        )
    })
    .help_template(template)
    .disable_help_flag(true)
    .disable_version_flag(true)
    .args([help_flag(), version])
}

/// Whether a top-level command is generated from the calls of an API client.
pub(crate) fn is_api_command(name: &str) -> bool {
    matches!(name, "maas" | "palette")
}

/// Returns the `-o` formats that suit a command such as `pools list`. The first is the default.
pub(crate) fn output_formats(path: &str) -> &'static [&'static str] {
    match path {
        "plan" => &["table", "wide", "json", "yaml", "name", "markdown", "html"],
        "apply" | "delete" | "service" | "repair" | "replace" => {
            &["table", "wide", "json", "yaml", "name", "markdown"]
        }
        "scale" | "abort" | "gateway resize" | "pools adopt" | "pools disown" => {
            &["table", "wide", "json", "yaml", "name"]
        }
        "check" | "gateway delete" => &["table", "json", "yaml", "name"],
        "describe" | "manifests" => &["yaml", "json", "name"],
        "status" | "pools list" => &[
            "table",
            "wide",
            "json",
            "yaml",
            "name",
            "csv",
            "custom-columns",
        ],
        "gateway status" | "profiles" => {
            &["table", "json", "yaml", "name", "csv", "custom-columns"]
        }
        "doctor" => &["table", "wide", "json", "yaml", "csv", "custom-columns"],
        "inventory" => &[
            "json",
            "yaml",
            "table",
            "wide",
            "name",
            "csv",
            "custom-columns",
        ],
        _ => &[],
    }
}

/// Lays out the pages of a command and its subcommands. `parents` is empty, or the parent's name and a space.
fn lay_out_page(command: Command, parents: &str, globals: &[Arg]) -> Command {
    let path = format!("{parents}{}", command.get_name());
    // clap prints headings in the order of their first option, and does not propagate a global option to a command
    // that has an option with the same ID.
    let mut globals_here: Vec<Arg> = globals
        .iter()
        .map(|option| adapt_global_option(option.clone(), &path))
        .collect();
    globals_here.sort_by_key(|option| option.get_help_heading() == Some(GLOBAL_OPTIONS));
    // clap's compact page omits the paragraphs that follow the summary, but it prints `before_help`.
    let long_about = command
        .get_long_about()
        .map(ToString::to_string)
        .unwrap_or_default();
    let command = match long_about.split_once("\n\n") {
        Some((_summary, description)) => command.before_help(description.to_owned()),
        None => command,
    };
    command
        .help_template("{about}\n\n{before-help}{usage-heading} {usage}\n\n{all-args}{after-help}")
        .mut_args(adapt_shared_option)
        .next_display_order(100)
        .args(globals_here)
        .arg(help_flag())
        .mut_subcommands(|inner| lay_out_page(inner, &format!("{path} "), globals))
}

/// Applies the conventions for options that several commands have.
fn adapt_shared_option(option: Arg) -> Arg {
    match option.get_id().as_str() {
        _ if option.is_positional() => option.help_heading(None),
        "yes" => option.alias("auto-approve"),
        "plan" if option.get_help_heading().is_none() => option.help_heading(APPROVAL_OPTIONS),
        "verbose" | "log_format" => option.help_heading(OUTPUT_OPTIONS),
        _ => option,
    }
}

/// Describes a global option for one command. An option that has no effect there is hidden, but still accepted.
fn adapt_global_option(option: Arg, path: &str) -> Arg {
    let formats = output_formats(path);
    let prints_rows = formats.contains(&"csv");
    let for_output = |option: Arg, applies: bool| {
        option
            .global(false)
            .help_heading(OUTPUT_OPTIONS)
            .hide(!applies)
    };
    match (option.get_id().as_str(), path) {
        ("output", _) => for_output(option, !formats.is_empty()).help(describe_formats(path)),
        ("sort_by" | "no_headers", _) => for_output(option, prints_rows),
        ("profile", _) => {
            let option = option.help_heading(GLOBAL_OPTIONS);
            match path {
                "login" => option.help("Name of the profile to save [default: default]"),
                "logout" => option.help("Name of the profile to delete [default: default]"),
                "simulate" | "completion" | "profiles" => option.hide(true),
                _ => option,
            }
        }
        ("request_timeout", "simulate" | "completion" | "profiles" | "logout") => option.hide(true),
        ("without_maas", "login") => option.help_heading(GLOBAL_OPTIONS).help(
            "Save a login profile that uses only Palette, as if every command had this option",
        ),
        ("without_maas", _) => option
            .help_heading(GLOBAL_OPTIONS)
            .hide(!can_skip_maas(path)),
        ("project", _) => option
            .help_heading(GLOBAL_OPTIONS)
            .hide(!uses_palette_project(path)),
        _ => option.help_heading(GLOBAL_OPTIONS),
    }
}

/// Whether a command reads MAAS, but also works with Palette alone.
pub(crate) fn can_skip_maas(path: &str) -> bool {
    let command = path.split(' ').next().unwrap_or_default();
    [
        "abort", "apply", "check", "delete", "describe", "doctor", "gateway", "init", "plan",
        "replace", "scale", "status",
    ]
    .contains(&command)
}

/// Whether the Palette project affects a command, such as `status` or `pools list`.
pub(crate) fn uses_palette_project(path: &str) -> bool {
    let command = path.split(' ').next().unwrap_or_default();
    ![
        "completion",
        "logout",
        "maas",
        "pools",
        "profiles",
        "simulate",
        "twin",
    ]
    .contains(&command)
}

fn describe_formats(path: &str) -> String {
    let formats = output_formats(path);
    let shown = formats.iter().map(|format| match *format {
        "csv" => "csv[=COLUMNS]",
        "custom-columns" => "custom-columns=TITLE:.field,...",
        "markdown" if path != "plan" => "markdown (with --dry-run)",
        format => format,
    });
    let shown = shown.collect::<Vec<_>>().join(", ");
    let default = formats.first().unwrap_or(&"table");
    format!("Output format: {shown} [default: {default}]")
}

/// Adds `--help` to an API command, which does not get clap's own flag as a subcommand of [`build_cli`].
pub(crate) fn ensure_help_flag(command: Command) -> Command {
    let has_flag = command
        .get_arguments()
        .any(|option| option.get_long() == Some("help"));
    if has_flag {
        command
    } else {
        command.arg(help_flag())
    }
}

/// Makes `-h` and `--help` print the same compact page.
fn help_flag() -> Arg {
    Arg::new("help")
        .short('h')
        .long("help")
        .action(ArgAction::HelpShort)
        .help_heading(GLOBAL_OPTIONS)
        .help("Print help")
}

/// Returns a template that lists the commands by group, because clap has only one heading for subcommands.
fn top_level_template(root: &Command) -> StyledStr {
    let styles = root.get_styles();
    let header = styles.get_header();
    let literal = styles.get_literal();
    let names = root.get_subcommands().map(Command::get_name);
    let width = names.map(str::len).max().unwrap_or_default();
    let mut page = StyledStr::from("{about}\n\n{usage-heading} {usage}\n");
    // Writing to a string cannot fail.
    for (heading, names) in COMMAND_GROUPS {
        let _ = writeln!(page, "\n{header}{heading}:{header:#}");
        for command in names.iter().filter_map(|name| root.find_subcommand(name)) {
            let name = command.get_name();
            let summary = command.get_about().cloned().unwrap_or_default();
            let _ = writeln!(page, "  {literal}{name:width$}{literal:#}  {summary}");
        }
    }
    let _ = write!(
        page,
        "\n{header}{GLOBAL_OPTIONS}:{header:#}\n{{options}}{{after-help}}"
    );
    page
}

#[cfg(test)]
mod tests {
    use clap::FromArgMatches;

    use super::*;
    use crate::output::format::Format;

    /// Returns each hand-written command, with its page at 80 columns.
    fn pages() -> Vec<(Command, String)> {
        let mut root = build_cli().term_width(80).disable_help_subcommand(true);
        root.build();
        let (mut pending, mut pages) = (vec![root], Vec::new());
        while let Some(mut command) = pending.pop() {
            let inner = command.get_subcommands();
            pending.extend(
                inner
                    .filter(|inner| !is_api_command(inner.get_name()))
                    .cloned(),
            );
            let page = command.render_help().to_string();
            pages.push((command, page));
        }
        pages
    }

    fn page_of(name: &str) -> String {
        let mut pages = pages().into_iter();
        pages
            .find(|(command, _)| command.get_bin_name() == Some(name))
            .unwrap()
            .1
    }

    fn parse(line: &str) -> Arguments {
        let matches = build_cli().try_get_matches_from(line.split(' '));
        Arguments::from_arg_matches(&matches.unwrap()).unwrap()
    }

    #[test]
    fn pages_have_a_short_summary_then_global_options_last_then_examples() {
        for (command, page) in pages() {
            let summary = command.get_about().unwrap().to_string();
            assert!(summary.len() <= 60 && !summary.ends_with('.'), "{summary}");
            assert!(
                page.lines().all(|line| line.chars().count() <= 80),
                "{page}"
            );
            let sections: Vec<&str> = page.split("\n\n").collect();
            let mut with_options = sections
                .iter()
                .filter(|section| section.contains("\n  -") || section.contains("\n      --"));
            assert!(
                with_options
                    .next_back()
                    .unwrap()
                    .starts_with("Global options:"),
                "{page}"
            );
            assert!(
                sections.last().unwrap().starts_with("Examples:\n"),
                "{page}"
            );
            // A wrapped example cannot be copied.
            let examples = command.get_after_help().unwrap().to_string();
            assert!(
                page.contains(examples.split_once("Examples:").unwrap().1),
                "{page}"
            );
        }
    }

    #[test]
    fn top_level_page_lists_every_command_once() {
        let mut listed = COMMAND_GROUPS.map(|(_, names)| names).concat();
        let root = Arguments::command();
        let mut defined: Vec<&str> = root.get_subcommands().map(Command::get_name).collect();
        listed.sort_unstable();
        defined.sort_unstable();
        assert_eq!(listed, defined);
    }

    #[test]
    fn pages_list_only_the_output_options_that_apply() {
        assert!(!page_of("palette-maas login").contains("--output"));
        assert!(!page_of("palette-maas apply").contains("--sort-by"));
        assert!(!page_of("palette-maas describe").contains("csv"));
        assert!(page_of("palette-maas pools list").contains("--sort-by"));
    }

    #[test]
    fn global_options_are_accepted_in_every_position_even_if_hidden() {
        for line in [
            "palette-maas -o json --no-headers --profile lab pools pause x",
            "palette-maas pools -o json --no-headers --profile lab pause x",
            "palette-maas pools pause x -o json --no-headers --profile lab",
            "palette-maas -o yaml simulate -o json --no-headers --profile lab",
        ] {
            let globals = parse(line).global_args;
            assert_eq!(globals.output_args.format(), Some(Format::Json), "{line}");
            assert!(globals.output_args.no_headers, "{line}");
            assert_eq!(globals.profile.as_deref(), Some("lab"), "{line}");
        }
    }

    #[test]
    fn auto_approve_is_accepted_wherever_yes_is() {
        for command in [
            "apply x",
            "delete x",
            "scale x 1",
            "abort x",
            "gateway resize x 3",
            "repair x",
            "service x --reboot",
            "gateway upgrade x",
            "gateway delete x",
            "pools scale x 1",
        ] {
            let parsed =
                |flag: &str| format!("{:?}", parse(&format!("palette-maas {command} {flag}")));
            assert_eq!(parsed("--auto-approve"), parsed("--yes"));
        }
    }
}
