//! Checks that every `palette-maas` command in the manual's `sh` blocks parses.

use std::collections::BTreeSet;
use std::fs;
use std::iter::Peekable;
use std::path::{Path, PathBuf};
use std::str::Chars;

use crate::support::{cli, parse_output};

/// Words that can precede the program's name in a command.
const PREFIXES: &[&str] = &[
    "!", "do", "else", "env", "exec", "if", "nohup", "npx", "sudo", "then", "time", "until",
    "while",
];

fn markdown_files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    let files = paths.flat_map(|path| {
        if path.is_dir() {
            markdown_files(&path)
        } else {
            vec![path]
        }
    });
    let is_page = |path: &PathBuf| path.extension().is_some_and(|extension| extension == "md");
    files.filter(is_page).collect()
}

/// Splits shell text into commands and their words, up to the end of the text or an unmatched `)`.
fn split_shell_commands(text: &mut Peekable<Chars>, commands: &mut Vec<Vec<String>>) {
    let (mut words, mut word, mut quote) = (Vec::new(), None::<String>, None);
    while let Some(next) = text.next() {
        match (quote, next) {
            (Some(open), _) if open == next => quote = None,
            (None | Some('"'), '\\') => word.get_or_insert_default().extend(text.next()),
            // An expansion becomes `1`, which is valid as a name and as a number.
            (None | Some('"'), '$') => {
                if text.next_if_eq(&'(').is_some() {
                    split_shell_commands(text, commands);
                } else {
                    let is_name = |character: &char| {
                        character.is_alphanumeric() || "_{}".contains(*character)
                    };
                    while text.next_if(is_name).is_some() {}
                }
                word.get_or_insert_default().push('1');
            }
            (None, '"' | '\'') => {
                quote = Some(next);
                word.get_or_insert_default();
            }
            (None, ')') => break,
            (None, '#') if word.is_none() => text.for_each(drop),
            (None, ' ') => words.extend(word.take()),
            (None, '|' | '&' | ';' | '<' | '>' | '(') => {
                let is_descriptor = |word: &String| next == '>' && word == "2";
                words.extend(word.take().filter(|word| !is_descriptor(word)));
                commands.push(std::mem::take(&mut words));
                if next == '(' {
                    split_shell_commands(text, commands);
                }
            }
            _ => word.get_or_insert_default().push(next),
        }
    }
    words.extend(word);
    commands.push(words);
}

/// Returns the arguments of each `palette-maas` command in the `sh` blocks of a page.
fn find_cli_commands(page: &str) -> Vec<Vec<String>> {
    let page = page.replace("\\\n", " ");
    let (mut all, mut is_shell) = (Vec::new(), false);
    for line in page.lines().map(str::trim) {
        match line.strip_prefix("```") {
            Some(info) => is_shell = info.split(' ').next() == Some("sh"),
            None if is_shell => split_shell_commands(&mut line.chars().peekable(), &mut all),
            None => {}
        }
    }
    let arguments = |words: Vec<String>| {
        let is_prefix = |word: &String| PREFIXES.contains(&&**word) || word.contains('=');
        let mut words = words.into_iter().skip_while(is_prefix);
        let program = words.next()?;
        let is_ours = program.rsplit('/').next() == Some("palette-maas");
        is_ours.then(|| words.collect::<Vec<_>>())
    };
    let found = all.into_iter().filter_map(arguments);
    found.filter(|words| !words.is_empty()).collect()
}

#[test]
fn cli_commands_are_extracted_from_nested_shell_syntax() {
    let page = "```sh\n\
        cd palette-maas && eval \"$(palette-maas simulate --speed $N)\" # palette-maas comment\n\
        A=b npx palette-maas status 'a | b' \\\n  -o json 2>log | palette-maas check -\n\
        ```\n\
        palette-maas is prose\n";
    let expected = [
        vec!["simulate", "--speed", "1"],
        vec!["status", "a | b", "-o", "json"],
        vec!["check", "-"],
    ];
    assert_eq!(find_cli_commands(page), expected);
}

fn manual_pages() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let packages = [
        ".",
        "bindings-node",
        "bindings-python",
        "examples",
        "palette-maas",
    ];
    let readmes = packages.map(|folder| root.join(folder).join("README.md"));
    [markdown_files(&root.join("docs")), readmes.to_vec()].concat()
}

#[test]
fn each_cli_command_in_the_docs_parses() {
    // `make compatibility` names a page of the last release.
    let only_page = std::env::var_os("MANUAL_PAGE").map(PathBuf::from);
    let is_whole_manual = only_page.is_none();
    let pages = only_page.map_or_else(manual_pages, |page| vec![page]);

    let folder = tempfile::tempdir().unwrap();
    let mut checked = BTreeSet::new();
    let mut failures = Vec::new();
    for page in &pages {
        for words in find_cli_commands(&fs::read_to_string(page).unwrap()) {
            if !checked.insert(words.clone()) {
                continue;
            }

            // Unknown commands, options and values are rejected before the help is printed, and nothing runs.
            let words: Vec<&str> = words.iter().map(String::as_str).chain(["--help"]).collect();
            let (code, _, err) = parse_output(&cli(folder.path(), &words).output().unwrap());
            if code != 0 {
                failures.push(format!("{}: {}: {err}", page.display(), words.join(" ")));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.concat());
    if is_whole_manual {
        assert!(checked.len() > 25, "only {checked:?} were found");
    }
}
