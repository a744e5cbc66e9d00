//! Snapshots of `--help`, and the rules that every help page follows.

use crate::support::{cli, parse_output};

/// The API commands are generated, so a sample of their pages is enough.
const API_PAGES: [&str; 6] = [
    "maas",
    "maas machine",
    "maas machine deploy",
    "maas machines list",
    "palette",
    "palette cluster get",
];

/// Returns the path and the summary of `command`'s visible subcommands, at every depth.
fn subcommands(command: &clap::Command) -> Vec<(String, String)> {
    let visible = command.get_subcommands();
    let visible = visible.filter(|it| !it.is_hide_set() && it.get_name() != "help");
    let mut found = Vec::new();
    for subcommand in visible {
        let name = subcommand.get_name();
        let summary = subcommand.get_about().map(ToString::to_string);
        found.push((name.to_owned(), summary.unwrap_or_default()));
        let nested = subcommands(subcommand).into_iter();
        found.extend(nested.map(|(path, summary)| (format!("{name} {path}"), summary)));
    }
    found
}

fn is_api_command(path: &str) -> bool {
    matches!(path.split(' ').next(), Some("maas" | "palette"))
}

fn help_page(path: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let arguments: Vec<&str> = path.split_whitespace().chain(["--help"]).collect();
    let mut command = cli(folder.path(), &arguments);
    command.env_clear().env("COLUMNS", "80");
    let (code, out, err) = parse_output(&command.output().unwrap());
    assert_eq!((code, &*err), (0, ""), "{path}");
    let lines: Vec<&str> = out.lines().map(str::trim_end).collect();
    lines.join("\n")
}

#[test]
fn help_pages_match_their_snapshots() {
    let commands = subcommands(&command_line::definitions());
    let paths = commands.iter().map(|(path, _)| &**path);
    let paths = paths.filter(|path| !is_api_command(path));
    for path in paths.chain([""]).chain(API_PAGES) {
        let page = help_page(path);
        let last_heading = page
            .lines()
            .rfind(|line| !line.starts_with(' ') && line.ends_with(':'));
        assert_eq!(last_heading, Some("Examples:"), "{path}");
        let name = format!("palette-maas {path}").trim().replace(' ', "_");
        insta::with_settings!({ prepend_module_to_snapshot => false, omit_expression => true }, {
            insta::assert_snapshot!(name, page);
        });
    }
}

#[test]
fn command_summaries_have_at_most_60_characters() {
    let mut commands = subcommands(&command_line::definitions());
    commands.retain(|(path, summary)| !is_api_command(path) && !(1..=60).contains(&summary.len()));
    assert_eq!(commands, []);
}
