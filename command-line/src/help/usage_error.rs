//! Usage errors: what is wrong with the command line, the usage of the command, and one hint.

use std::ffi::OsString;

use clap::Command;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use sdk_transport::Report;
use sdk_transport::definition::method_hints::is_disruptive_name;

use super::{PLAN_FORMATS, guessed_commands, output_formats};
use crate::api::aliases::positional_indices;
use crate::commands::completion::build_full_command_tree;
use crate::input::argument_masking::{format_masked_usage_error, mask_registered_secrets};

/// Prints the help, the version or a usage error, and returns the exit status. `words` is the whole command line.
pub(crate) fn print(error: &clap::Error, words: &[OsString]) -> u8 {
    match error.kind() {
        ErrorKind::DisplayHelp
        | ErrorKind::DisplayVersion
        | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            // Standard output may be closed.
            let _ = error.print();
        }
        _ => log_lines!("{}", build_report(error, words)),
    }
    u8::from(error.use_stderr())
}

fn build_report(error: &clap::Error, words: &[OsString]) -> Report {
    // Mask first: a secret no longer matches once it has been escaped.
    let text = mask_registered_secrets(&format_masked_usage_error(error));

    // clap's usage line shows the options that were typed or suggested as if they were required. Only its command
    // names are reliable, and they have the aliases of API commands resolved.
    let mut command = match text.rsplit_once("\n\nUsage: ") {
        Some((_, usage)) => find_command(
            &usage
                .split_whitespace()
                .map(OsString::from)
                .collect::<Vec<_>>(),
        ),
        None => find_command(words),
    };
    let name = command.get_bin_name().unwrap_or("palette-maas").to_owned();
    let usage = command.render_usage().to_string();

    let values = possible_values(error, &name);
    let advice =
        guessed_commands::find_hint(error, &Vec::from_iter(name.split(' ').skip(1)), words);
    let hint = advice
        .or_else(|| suggest_correction(error, &values))
        .unwrap_or_else(|| {
            if !values.is_empty() {
                return "pass one of the possible values".to_owned();
            }
            let listed = if command.has_subcommands() {
                "commands"
            } else {
                "options"
            };
            format!("run `{name} --help` to list the {listed}")
        });

    Report::error("", extract_message(&text))
        .with_evidence("possible values", values.join(", "))
        .with_evidence("usage", usage.trim_start_matches("Usage: "))
        .with_hint(hint)
}

/// Returns the innermost command that a command line names.
fn find_command(mut words: &[OsString]) -> Command {
    let mut command = build_full_command_tree();
    command.build();
    let mut found = &command;
    while let Some(&index) = positional_indices(words, found).first()
        && let Some(inner) = found.find_subcommand(&words[index])
    {
        found = inner;
        words = &words[index..];
    }
    found.clone()
}

/// Returns the first part of a clap error as one line, without the lists, tips and usage that follow it.
fn extract_message(text: &str) -> String {
    let followers = [
        "\n  [possible values: ",
        "\n  [subcommands: ",
        "\n\n  tip: ",
        "\n\nUsage: ",
        "\n\nFor more information",
    ];
    let end = followers
        .iter()
        .filter_map(|follower| text.find(follower))
        .min();
    let message = text[..end.unwrap_or(text.len())].trim_end();
    let message = message.strip_prefix("error: ").unwrap_or(message);
    message.replace(":\n  ", ": ").replace("\n  ", ", ")
}

/// Returns the values that the rejected option accepts. Output formats are limited to those that suit the command.
fn possible_values(error: &clap::Error, command_name: &str) -> Vec<String> {
    let mut values = context_values(error, ContextKind::ValidValue);
    let option = context_values(error, ContextKind::InvalidArg).concat();
    if option.starts_with("--output") {
        let formats = output_formats(command_name.trim_start_matches("palette-maas "));
        // A value with `=` is an example of how to select columns.
        values.retain(|value| match formats {
            [] => !PLAN_FORMATS.contains(&&**value),
            formats => formats.contains(&&**value) || value.contains('='),
        });
    }
    values
}

/// Suggests a similar name. If the error lists possible `values`, only those are suggested.
fn suggest_correction(error: &clap::Error, values: &[String]) -> Option<String> {
    // clap puts the closest match last. If that one is disruptive, the others are wrong guesses.
    let mut commands = context_values(error, ContextKind::SuggestedSubcommand);
    if commands.last().is_some_and(|name| is_disruptive_name(name)) {
        return None;
    }
    commands.retain(|name| !is_disruptive_name(name));

    let others = [ContextKind::SuggestedArg, ContextKind::SuggestedValue]
        .map(|kind| context_values(error, kind));
    let similar = commands
        .into_iter()
        .chain(others.concat())
        .filter(|name| values.is_empty() || values.contains(name))
        .rev();
    let similar: Vec<String> = similar.take(2).map(|name| format!("`{name}`")).collect();
    if !similar.is_empty() {
        return Some(format!("try {}", similar.join(" or ")));
    }
    // clap suggests passing an unknown option as a value, which is never what the user wants here.
    let mut tips = context_values(error, ContextKind::Suggested).into_iter();
    tips.find(|tip| !tip.starts_with("to pass "))
}

fn context_values(error: &clap::Error, kind: ContextKind) -> Vec<String> {
    match error.get(kind) {
        Some(ContextValue::String(value)) => vec![value.clone()],
        Some(ContextValue::Strings(values)) => values.clone(),
        Some(ContextValue::StyledStrs(values)) => values.iter().map(ToString::to_string).collect(),
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(line: &str) -> String {
        let words: Vec<OsString> = line.split(' ').map(OsString::from).collect();
        let error = crate::help::build_cli().try_get_matches_from(&words);
        build_report(&error.unwrap_err(), &words).to_string()
    }

    #[test]
    fn usage_line_does_not_show_a_suggested_option_as_required() {
        assert_eq!(
            report("palette-maas pools pause lab --profil x"),
            "error: unexpected argument '--profil' found\n  \
             usage: palette-maas pools pause [OPTIONS] <NAME|FILE>\n  \
             hint: try `--profile`"
        );
    }

    #[test]
    fn missing_arguments_are_listed_on_one_line() {
        assert_eq!(
            report("palette-maas pools remove"),
            "error: the following required arguments were not provided: <NAME|FILE>, <MACHINE>\n  \
             usage: palette-maas pools remove [OPTIONS] <NAME|FILE> <MACHINE>\n  \
             hint: run `palette-maas pools remove --help` to list the options"
        );
    }

    #[test]
    fn invalid_format_lists_the_formats_of_the_command() {
        let report = report("palette-maas --profile plan describe x -o pdf");
        let expected = "\n  possible values: json, yaml, name\n  usage: palette-maas describe ";
        assert!(report.contains(expected), "{report}");
    }

    #[test]
    fn only_formats_of_the_command_are_suggested() {
        assert!(report("palette-maas plan x -o xml").ends_with("hint: try `html`"));
        let report = report("palette-maas status -o xml");
        assert!(
            report.ends_with("hint: pass one of the possible values"),
            "{report}"
        );
    }
}
