//! Snapshot of the commands that the CLI's aliases expand to.

use std::ffi::OsString;

use clap::error::ErrorKind;
use clap::{ArgMatches, Command};
use sdk_transport::definition::Api;

use super::{ApiCommands, aliases, clap_builder, normalize_args};
use crate::help::build_cli;

/// The parser of the words after `maas` or `palette`.
struct ApiParser {
    command: Command,
    calls: ApiCommands,
}

impl ApiParser {
    fn new<A: Api>(name: &'static str) -> Self {
        Self {
            command: clap_builder::build_api_command_tree::<A>(name),
            calls: clap_builder::group_api_calls_by_resource::<A>(),
        }
    }
}

struct Parsers {
    top_level: Command,
    maas: ApiParser,
    palette: ApiParser,
}

impl Parsers {
    /// Parses a command line as `run` does, and returns it with all aliases replaced.
    fn expand(&mut self, line: &str) -> String {
        let mut words = aliases::expand_top_level_aliases(split(&format!("palette-maas {line}")));
        let matches = parse(&mut self.top_level, &words, line);

        if let Some((name @ ("maas" | "palette"), call)) =
            matches.as_ref().and_then(ArgMatches::subcommand)
        {
            let api = match name {
                "maas" => &mut self.maas,
                _ => &mut self.palette,
            };
            let count = call.get_raw("words").map_or(0, |words| words.len());
            let typed = words.split_off(words.len() - count);
            let expanded = normalize_args::normalize_api_arguments(typed, &api.calls)
                .unwrap_or_else(|error| panic!("{line}: {}", error.message));

            let call_line = [&[OsString::from(name)], &expanded[..]].concat();
            parse(&mut api.command, &call_line, line);
            words.extend(expanded);
        }
        join(&words[1..])
    }
}

/// Returns `None` if the words ask for the help or the version. Panics if they are invalid.
fn parse(command: &mut Command, words: &[OsString], line: &str) -> Option<ArgMatches> {
    match command.try_get_matches_from_mut(words) {
        Ok(matches) => Some(matches),
        Err(error) => match error.kind() {
            ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => None,
            _ => panic!("{line}: {error}"),
        },
    }
}

/// Splits a line into words. A word that contains spaces is in double quotes.
fn split(line: &str) -> Vec<OsString> {
    let parts = line.split('"').enumerate();
    let words = parts.flat_map(|(index, part)| match index % 2 {
        0 => part.split_whitespace().collect(),
        _ => vec![part],
    });
    words.map(OsString::from).collect()
}

fn join(words: &[OsString]) -> String {
    let words = words.iter().map(|word| match word.to_str().unwrap() {
        word if word.contains(' ') => format!("\"{word}\""),
        word => word.to_owned(),
    });
    words.collect::<Vec<_>>().join(" ")
}

#[test]
fn alias_expansions_match_their_snapshot() {
    let mut parsers = Parsers {
        top_level: build_cli(),
        maas: ApiParser::new::<maas_client::Client>("maas"),
        palette: ApiParser::new::<palette_client::Client>("palette"),
    };

    let expansions: Vec<String> = include_str!("../../tests/aliases/command-lines.txt")
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .map(|line| format!("{line} => {}", parsers.expand(line)))
        .collect();

    insta::with_settings!({
        snapshot_path => "../../tests/aliases",
        prepend_module_to_snapshot => false,
        omit_expression => true,
    }, {
        insta::assert_snapshot!("expansions", expansions.join("\n"));
    });
}
