//! The CLI reference, generated from the clap definitions.

use clap::{Arg, ArgAction, Command};

use crate::GeneratedFile;
use crate::markdown::{Page, end_with_period, escape};

const SOURCE: &str = "the clap definitions in command-line/src";

/// The commands that have a page of their own, with the name of their API.
const APIS: [(&str, &str); 2] = [("maas", "MAAS"), ("palette", "Palette")];

const EXIT_CODES: [(&str, &str); 4] = [
    ("0", "The command succeeded."),
    (
        "1",
        "The command failed completely or in part, or its arguments were invalid. Each error has a [code](error-codes.md).",
    ),
    (
        "2",
        "`plan --detailed-exitcode` found changes to apply, or an operation that is still in progress.",
    ),
    (
        "130",
        "Ctrl-C, SIGTERM or a closed terminal interrupted the command. The output lists what it had changed by then.",
    ),
];

pub(crate) fn generate_files() -> Result<Vec<GeneratedFile>, String> {
    let mut root = command_line::definitions().disable_help_subcommand(true);
    root.build();
    check_exit_codes(&root)?;
    let mut files = vec![GeneratedFile::new(
        "docs/reference/cli.md",
        render_main_page(&root),
    )];
    for (name, api) in APIS {
        let command = root
            .find_subcommand(name)
            .ok_or(format!("the CLI has no `{name}` command"))?;
        files.push(GeneratedFile::new(
            format!("docs/reference/cli-{name}.md"),
            render_api_page(command, api),
        ));
    }
    Ok(files)
}

/// Fails if a help text mentions an exit code that the table lacks.
fn check_exit_codes(command: &Command) -> Result<(), String> {
    let help = to_plain_text(command.get_after_help());
    let (_, listed) = help.split_once("Exit codes:").unwrap_or_default();
    let listed = listed.split("\n\n").next().unwrap_or_default();
    let mut codes = listed.split(|letter: char| !letter.is_ascii_digit());
    match codes.find(|code| !code.is_empty() && EXIT_CODES.iter().all(|(known, _)| known != code)) {
        Some(code) => Err(format!(
            "add exit code {code} of `{}` to tools/generate/src/cli.rs",
            full_command_name(command)
        )),
        None => command.get_subcommands().try_for_each(check_exit_codes),
    }
}

fn render_main_page(root: &Command) -> String {
    let mut page = Page::new("CLI reference", SOURCE);
    page.add_paragraph(
        "This page lists the commands, options and exit codes of `palette-maas`. Run a command with `--help` to see the same \
         information in a terminal. The commands that call the APIs directly are on separate pages for [MAAS](cli-maas.md) and \
         [Palette](cli-palette.md). To configure URLs and API keys, see [Connect](../guide/connect.md).",
    );
    let row = |command: &Command| {
        let name = command.get_name();
        let summary = escape(&to_plain_text(command.get_about()));
        format!(
            "\n| [`{name}`](#palette-maas-{name}) | {} |",
            summary.replace('|', "\\|")
        )
    };
    let rows: String = visible_subcommands(root).map(row).collect();
    page.add_raw_block(&format!("| Command | Summary |\n|---|---|{rows}"));

    page.add_heading(2, "Global options");
    page.add_paragraph(
        "Every command accepts these options, except `--version`, which replaces the command.",
    );
    let options = root.get_arguments().filter(|option| !option.is_hide_set());
    page.add_list(&options.map(describe_argument).collect::<Vec<_>>());

    page.add_heading(2, "Exit codes");
    let rows = EXIT_CODES.map(|(code, meaning)| format!("\n| {code} | {meaning} |"));
    page.add_raw_block(&format!("| Code | Meaning |\n|---|---|{}", rows.concat()));

    for command in visible_subcommands(root) {
        match APIS.iter().find(|(name, _)| *name == command.get_name()) {
            Some((name, api)) => {
                page.add_heading(2, &format!("palette-maas {name}"));
                page.add_paragraph(&format!(
                    "Call the {api} API directly. See [CLI: {api} commands](cli-{name}.md)."
                ));
            }
            None => write_command_section(&mut page, command, 2, &[]),
        }
    }
    page.finish()
}

fn render_api_page(root: &Command, api: &str) -> String {
    let mut page = Page::new(&format!("CLI: {api} commands"), SOURCE);
    page.add_paragraph(&format!(
        "Each subcommand of `{}` makes a {api} API call. For examples, see [Command line](../guide/command-line.md). Every \
         subcommand accepts the following options, unless it lists its own option with the same name:",
        full_command_name(root)
    ));

    // An option counts as shared if most calls have it, because a few calls define their own option of the same name.
    let calls: Vec<Vec<String>> = leaf_commands(root)
        .into_iter()
        .map(describe_arguments)
        .collect();
    let mut common = calls.first().cloned().unwrap_or_default();
    common.retain(|option| {
        calls.iter().filter(|call| call.contains(option)).count() > calls.len() / 2
    });
    page.add_list(&common);

    let links = visible_subcommands(root).map(|command| {
        format!(
            "[`{}`](#{})",
            command.get_name(),
            full_command_name(command).replace(' ', "-")
        )
    });
    page.add_paragraph(&format!(
        "Subcommands: {}.",
        links.collect::<Vec<_>>().join(", ")
    ));

    for command in visible_subcommands(root) {
        write_command_section(&mut page, command, 2, &common);
    }
    page.finish()
}

/// Returns the commands below `command` that have no subcommands.
fn leaf_commands(command: &Command) -> Vec<&Command> {
    if command.has_subcommands() {
        visible_subcommands(command)
            .flat_map(leaf_commands)
            .collect()
    } else {
        vec![command]
    }
}

/// Describes a command and its subcommands, except for the `common` options.
fn write_command_section(page: &mut Page, command: &Command, level: usize, common: &[String]) {
    page.add_heading(level, full_command_name(command));
    let about = to_plain_text(command.get_long_about().or(command.get_about()));
    for paragraph in about.split("\n\n") {
        page.add_paragraph(&end_with_period(&escape(paragraph)));
    }
    let aliases = join_in_backticks(command.get_visible_aliases());
    if !aliases.is_empty() {
        page.add_paragraph(&format!("Also available as {aliases}."));
    }

    if !command.has_subcommands() {
        let usage = command.clone().render_usage().to_string();
        page.add_code_block(
            "text",
            &strip_indentation(usage.trim_start_matches("Usage:")),
        );
    }
    let mut own = describe_arguments(command);
    own.retain(|option| !common.contains(option));
    page.add_list(&own);

    for paragraph in to_plain_text(command.get_after_help()).split("\n\n") {
        match paragraph.split_once(':') {
            Some((label @ ("Example" | "Examples"), commands)) => {
                page.add_paragraph(&format!("{label}:"));
                page.add_code_block("sh", &strip_indentation(commands));
            }
            _ => page.add_paragraph(&escape(paragraph)),
        }
    }

    for subcommand in visible_subcommands(command) {
        write_command_section(page, subcommand, level + 1, common);
    }
}

/// Describes the positional arguments of a command, then its options, except for the global ones.
fn describe_arguments(command: &Command) -> Vec<String> {
    let is_help = |argument: &Arg| {
        matches!(
            argument.get_action(),
            ArgAction::Help | ArgAction::HelpShort
        )
    };
    let all = command.get_arguments();
    let mut own: Vec<&Arg> = all
        .filter(|argument| {
            !argument.is_hide_set() && !argument.is_global_set() && !is_help(argument)
        })
        .collect();
    own.sort_by_key(|argument| !argument.is_positional());
    own.into_iter().map(describe_argument).collect()
}

fn describe_argument(argument: &Arg) -> String {
    let short = match (argument.get_short(), argument.get_long()) {
        (Some(short), Some(_)) => format!("-{short}, "),
        _ => String::new(),
    };

    let help = to_plain_text(argument.get_long_help().or(argument.get_help()));
    // Some help texts state the default themselves, in the format that clap uses.
    let (help, default) = match help
        .strip_suffix(']')
        .and_then(|rest| rest.rsplit_once("[default: "))
    {
        Some((help, default)) => (help, escape(default)),
        None => (&*help, String::new()),
    };

    let mut parts = vec![end_with_period(&escape(help))];
    let mut add = |label: &str, value: String| {
        if !value.is_empty() {
            parts.push(format!("{label}: {value}."));
        }
    };
    add("Default", default);

    if argument.get_action().takes_values() {
        let values = argument.get_possible_values();
        let values = values
            .iter()
            .filter(|value| !value.is_hide_set() && !argument.is_hide_possible_values_set());
        let values = values.map(|value| match value.get_help() {
            Some(help) => format!("`{}` ({})", value.get_name(), escape(&help.to_string())),
            None => format!("`{}`", value.get_name()),
        });
        add("Values", values.collect::<Vec<_>>().join(", "));
        add(
            "Default",
            join_in_backticks(
                argument
                    .get_default_values()
                    .iter()
                    .filter_map(|value| value.to_str()),
            ),
        );
    }

    add(
        "Environment variable",
        join_in_backticks(argument.get_env().and_then(|name| name.to_str())),
    );
    let is_repeatable = matches!(argument.get_action(), ArgAction::Append);
    if is_repeatable && !argument.is_positional() && !help.contains("repeatable") {
        parts.push("Repeatable.".to_owned());
    }

    match parts.join(" ").trim() {
        "" => format!("`{short}{argument}`"),
        description => format!("`{short}{argument}`: {description}"),
    }
}

fn visible_subcommands(command: &Command) -> impl Iterator<Item = &Command> {
    command
        .get_subcommands()
        .filter(|subcommand| !subcommand.is_hide_set())
}

/// Returns the words that run a command, such as `palette-maas pools scale`.
fn full_command_name(command: &Command) -> &str {
    command.get_bin_name().unwrap_or(command.get_name())
}

fn to_plain_text(text: Option<&clap::builder::StyledStr>) -> String {
    text.map(ToString::to_string).unwrap_or_default()
}

fn join_in_backticks<'a>(values: impl IntoIterator<Item = &'a str>) -> String {
    let values = values.into_iter().map(|value| format!("`{value}`"));
    values.collect::<Vec<_>>().join(", ")
}

fn strip_indentation(text: &str) -> String {
    text.trim()
        .lines()
        .map(str::trim)
        .collect::<Vec<_>>()
        .join("\n")
}
