//! Rewrites library messages for the CLI: method names become commands, and field names become options.

use clap::{Args, Command};
use sdk_transport::definition::{Api, Definition};

use crate::commands::apply::ApplyArguments;

/// Replacements that cannot be derived from the call definitions.
const PHRASES: [(&str, &str); 13] = [
    (
        "maas <profile> dnsresource ",
        "palette-maas maas dns-resources ",
    ),
    ("maas <profile> ", "palette-maas maas "),
    (
        "`update` with the same document",
        "`palette-maas apply` with the same document",
    ),
    ("`delete` again", "`palette-maas delete` again"),
    ("`apply` again", "`palette-maas apply` again"),
    ("the same call", "the same command"),
    (
        "give the client the server's CA certificate, or the server name that the certificate was made for",
        "let the variable SSL_CERT_FILE name a PEM file with the CA certificate of the server, or write the server's name as its certificate has it",
    ),
    ("`log_in()`", "`palette-maas login`"),
    ("`preview`", "`plan`"),
    ("()` of the cluster", "()`"),
    (
        "see `vendor_installers()`",
        "Palette's documentation says how to run it",
    ),
    ("`None`", "nothing"),
    ("their `LogRequest`", "their request"),
];

/// Rewrites a library message or hint in terms of CLI commands. `log!` applies this to everything on standard error.
pub(crate) fn render_hints(text: &str) -> String {
    let text = &quote_delete_requests(&replace_phrases(text));
    if !text.contains('`') {
        return text.clone();
    }
    let apply = ApplyArguments::augment_args(Command::new("apply"));
    let options = apply.get_arguments().map(|option| option.get_id().as_str());
    replace_code_spans(text, &multiword_options(options), &|code| {
        let maas_command = || translate_call_reference::<maas_client::Client>("maas", code);
        let palette_command =
            || translate_call_reference::<palette_client::Client>("palette", code);
        maas_command().or_else(palette_command)
    })
}

fn replace_phrases(text: &str) -> String {
    let phrases = PHRASES.iter();
    phrases.fold(text.to_owned(), |text, (phrase, replacement)| {
        text.replace(phrase, replacement)
    })
}

/// Wraps each `DELETE /v1/…` in backticks, because only code spans are translated to commands.
fn quote_delete_requests(text: &str) -> String {
    const BEGIN: &str = "DELETE /v1/";
    let mut parts = text.split(BEGIN);
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |before, rest| {
        if before.ends_with('`') {
            return before + BEGIN + rest;
        }
        let is_end = |character: char| character.is_whitespace() || ").,;".contains(character);
        let (path, after) = rest.split_at(rest.find(is_end).unwrap_or(rest.len()));
        format!("{before}`{BEGIN}{path}`{after}")
    })
}

/// Like [`render_hints`], but also rewrites the field names in `options` as flags.
pub(crate) fn render_call_hints(text: &str, options: &[&str]) -> String {
    render_hints(&replace_code_spans(
        text,
        &multiword_options(options.iter().copied()),
        &|_| None,
    ))
}

/// Drops single-word options. Messages also quote user-chosen names, which could equal such an option.
fn multiword_options<'a>(options: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    options.filter(|option| option.contains('_')).collect()
}

/// Rewrites the rustdoc of a call as help text. `client` is `maas` or `palette`.
pub(crate) fn render_help<A: Api>(client: &str, text: &str, options: &[&str]) -> String {
    replace_code_spans(text, options, &|code| {
        translate_rust_path::<A>(client, code).or_else(|| resource_command::<A>(client, code))
    })
}

/// Rewrites code spans: names in `options` become flags, and other spans go through `translate`.
fn replace_code_spans(
    text: &str,
    options: &[&str],
    translate: &dyn Fn(&str) -> Option<String>,
) -> String {
    let text = replace_phrases(text);
    let parts = text.split('`').enumerate().map(|(index, part)| {
        let is_code = index % 2 == 1;
        match part {
            part if !is_code => part.to_owned(),
            part if options.contains(&part) => format!("--{}", part.replace('_', "-")),
            part => translate(part).unwrap_or_else(|| part.to_owned()),
        }
    });
    parts.collect::<Vec<_>>().join("`")
}

/// Translates a Rust path. `MachineHandle::deploy`, `machines.list()` and `block_devices().set_boot_disk()` become
/// commands, `MachineFilter::agent_name` becomes an option, and `LinkMode::Static` becomes a value.
fn translate_rust_path<A: Api>(client: &str, code: &str) -> Option<String> {
    let full_command = |place: String| format!("palette-maas {client} {place}");
    if let Some((class, name)) = code.trim_end_matches("()").split_once("::") {
        let is_name = |text: &str| {
            text.chars()
                .all(|character| character.is_alphanumeric() || character == '_')
        };
        if !is_name(class) || !is_name(name) {
            return None;
        }
        return find_command_path::<A>(|call, known, _| call.function == name && known == class)
            .map(full_command)
            .or_else(|| match name.starts_with(char::is_uppercase) {
                true => Some(split_camel_case(name).join("-")),
                false if class.ends_with("Filter") || class.ends_with("Options") => {
                    Some(format!("--{}", name.replace('_', "-")))
                }
                false => None,
            });
    }
    if let Some(code) = code.strip_suffix("()") {
        let (resource, name) = match code.rsplit_once('.') {
            Some((resource, name)) => (Some(resource.trim_end_matches("()")), name),
            None => (None, code),
        };
        let matches_resource =
            |accessor: &str| resource.is_none_or(|resource| resource == accessor);
        return find_command_path::<A>(|call, _, accessor| {
            call.function == name && matches_resource(accessor)
        })
        .map(full_command);
    }
    None
}

/// Like [`translate_rust_path`], but also translates requests such as `GET /v1/projects`, and bare function names such
/// as `plan_each` unless an argument has the same name.
fn translate_call_reference<A: Api>(client: &str, code: &str) -> Option<String> {
    let bare = || {
        let place =
            find_command_path::<A>(|call, _, _| code.contains('_') && call.function == code)?;
        let calls = A::BLOCKS.iter().flat_map(|block| block.calls);
        let mut fields = calls.flat_map(|entry| entry.definition.fields());
        let is_argument = fields.any(|field| field.name == code);
        (!is_argument).then(|| format!("palette-maas {client} {place}"))
    };
    let request = || {
        let (method, path) = code.split_once(' ')?;
        let place = find_command_path::<A>(|call, _, _| {
            let operation = call.operation.as_ref();
            operation.is_some_and(|operation| {
                operation.method == method && match_path_template(operation.path, path).is_some()
            })
        })?;
        let all = A::BLOCKS.iter().flat_map(|block| block.calls);
        let mut operations = all.filter_map(|entry| entry.definition.operation.as_ref());
        let keys = operations
            .find_map(|operation| match_path_template(operation.path, path))
            .unwrap_or_default();
        let words = [&["palette-maas", client, &place], &*keys].concat();
        Some(words.join(" "))
    };
    translate_rust_path::<A>(client, code)
        .or_else(bare)
        .or_else(request)
}

/// Returns the segments of `path` that fill the placeholders of `template`, or `None` if the path does not match.
fn match_path_template<'a>(template: &str, path: &'a str) -> Option<Vec<&'a str>> {
    let mut values = Vec::new();
    let (mut wanted, mut parts) = (template.split('/'), path.split('/'));
    loop {
        match (wanted.next(), parts.next()) {
            (None, None) => return Some(values),
            (Some(wanted), Some(part)) if wanted.starts_with('{') => values.push(part),
            (Some(wanted), Some(part)) if wanted == part => {}
            _ => return None,
        }
    }
}

/// Returns the command group for an SDK class such as `Interfaces`.
fn resource_command<A: Api>(client: &str, class: &str) -> Option<String> {
    let block = A::BLOCKS.iter().find(|block| block.class == class)?;
    let accessor = block.accessor?.replace('_', "-");
    Some(format!("palette-maas {client} {accessor}"))
}

/// Returns `RESOURCE CALL` for the first public call whose definition, class and resource match.
fn find_command_path<A: Api>(
    matches_call: impl Fn(&Definition, &str, &str) -> bool,
) -> Option<String> {
    A::BLOCKS.iter().find_map(|block| {
        let same = A::BLOCKS.iter().filter(|other| other.class == block.class);
        let resource = same.filter_map(|block| block.accessor).next().unwrap_or("");
        let mut calls = block.calls.iter().map(|entry| &entry.definition);
        let call = calls.find(|call| call.public && matches_call(call, block.class, resource))?;
        let place = format!("{resource} {}", call.function).replace('_', "-");
        Some(place.trim_start().to_owned())
    })
}

/// Splits `FailedTesting` into `failed` and `testing`.
fn split_camel_case(name: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for character in name.chars() {
        match words.last_mut() {
            Some(word) if !character.is_uppercase() => word.push(character),
            _ => words.push(character.to_lowercase().collect()),
        }
    }
    words
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::path::Path;

    use clap::error::ErrorKind;
    use clap::{CommandFactory, Parser};

    use super::*;
    use crate::api::{self, ApiCall};
    use crate::args::Arguments;

    fn code_spans(text: &str) -> impl Iterator<Item = &str> {
        text.split('`').skip(1).step_by(2)
    }

    /// Whether a code span is SDK syntax that a CLI user cannot use.
    fn is_rust_identifier(code: &str) -> bool {
        let is_name = |text: &str| {
            let mut letters = text.chars();
            letters.all(|character| character.is_alphanumeric() || "_.:()".contains(character))
        };
        let is_class = |class: &str| {
            let maas = maas_client::Client::BLOCKS.iter().map(|block| block.class);
            let palette = palette_client::Client::BLOCKS
                .iter()
                .map(|block| block.class);
            maas.chain(palette).any(|known| known == class)
        };
        is_name(code) && (code.contains("::") || code.ends_with("()") || is_class(code))
            || code.starts_with("GET /")
    }

    fn is_valid_command(command: &str) -> bool {
        let words = command.split_whitespace().enumerate();
        // A placeholder can stand for a value, but not for the name of a command.
        let is_end = |(place, word): &(usize, &str)| {
            ["|", ">", "&&"].contains(word) || word.contains('…') && *place < 3
        };
        let words = words.take_while(|word| !is_end(word)).map(|(_, word)| word);
        let words = words.chain(["--help"]);
        let read = Arguments::try_parse_from(words);
        let read = read.and_then(|read| ApiCall::from_command(&read.command).map(|_| ()));
        read.is_err_and(|error| error.kind() == ErrorKind::DisplayHelp)
    }

    fn collect_invalid_references(place: &str, text: &str, invalid: &mut BTreeMap<String, String>) {
        let commands = text
            .split([':', '\n'])
            .map(str::trim)
            .filter(|text| text.starts_with("palette-maas "));
        for code in code_spans(text).chain(commands) {
            let is_command = code.starts_with("palette-maas ");
            if !invalid.contains_key(code)
                && (is_rust_identifier(code) || is_command && !is_valid_command(code))
            {
                invalid.insert(code.to_owned(), place.to_owned());
            }
        }
    }

    #[test]
    fn help_refers_only_to_valid_commands() {
        fn check_help(command: &Command, invalid: &mut BTreeMap<String, String>) {
            let arguments = command.get_arguments();
            let help = arguments.filter_map(|argument| argument.get_help());
            for text in help
                .chain(command.get_about())
                .chain(command.get_after_help())
            {
                let text = text.to_string();
                collect_invalid_references(command.get_name(), &text, invalid);
                if text.ends_with("e.g") || text.contains("](") {
                    invalid.insert(text, command.get_name().to_owned());
                }
            }
            for inner in command.get_subcommands() {
                check_help(inner, invalid);
            }
        }
        let mut invalid = BTreeMap::new();
        for command in [
            Arguments::command(),
            api::build_command::<maas_client::Client>("maas"),
            api::build_command::<palette_client::Client>("palette"),
        ] {
            check_help(&command, &mut invalid);
        }
        assert!(invalid.is_empty(), "{invalid:#?}");
    }

    /// Returns the string literals of a source file, excluding tests and comments.
    fn string_literals(code: &str) -> Vec<String> {
        let code = code.split("#[cfg(test)]").next().unwrap();
        let lines = code
            .lines()
            .filter(|line| !line.trim_start().starts_with("//"));
        let code = lines.collect::<Vec<_>>().join("\n").replace("'\"'", "' '");
        let code = code.replace("\\\\", "").replace("\\\"", "'");
        let texts = code.split('"').skip(1).step_by(2);
        texts.map(str::to_owned).collect()
    }

    /// Replaces each format placeholder with `…`.
    fn elide_placeholders(text: &str) -> String {
        let mut parts = text.split('{');
        let first = parts.next().unwrap().to_owned();
        parts.fold(first, |text, part| {
            let after = part.split_once('}').map_or(part, |(_, after)| after);
            text + "…" + after
        })
    }

    fn collect_rust_files(folder: &Path, found: &mut Vec<std::path::PathBuf>) {
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                collect_rust_files(&path, found);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                found.push(path);
            }
        }
    }

    #[test]
    fn messages_refer_only_to_valid_commands() {
        let workspace = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
        let mut invalid = BTreeMap::new();
        let mut count = 0;
        for crate_ in [
            "maas-client",
            "palette-client",
            "lifecycle-core",
            "lifecycle-driver",
            "internals/sdk-transport",
            "cluster-api",
            "command-line",
        ] {
            let mut sources = Vec::new();
            collect_rust_files(&workspace.join(crate_).join("src"), &mut sources);
            for source in sources {
                for text in string_literals(&std::fs::read_to_string(&source).unwrap()) {
                    let text = elide_placeholders(&text.replace("\\n", "\n"));
                    count += usize::from(text.contains('`'));
                    collect_invalid_references(
                        &source.display().to_string(),
                        &render_hints(&text),
                        &mut invalid,
                    );
                }
            }
        }
        // `code()` appears only in the published table of error codes.
        invalid.remove("code()");
        assert!(count > 300, "{count}");
        assert!(invalid.is_empty(), "{invalid:#?}");
    }
}
