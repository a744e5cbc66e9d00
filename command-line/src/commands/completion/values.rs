//! What can stand in an argument: names that the servers have, values of a set, files.

use std::ffi::OsStr;
use std::sync::Arc;

use clap::{Arg, Command, ValueEnum, ValueHint};
use clap_complete::ArgValueCompleter;
use clap_complete::engine::{CompletionCandidate, PathCompleter, ValueCompleter};
use sdk_transport::definition::{Choice, Field, Type};

use super::object_names::{Objects, Server, Typed, contexts};
use crate::api::file_arguments;
use crate::context::profiles::Profiles;
use crate::output::columns;
use crate::output::format::Format;

/// What an argument takes.
enum Takes {
    Names(Objects),
    /// The names of machine pools that run.
    Pools(Objects),
    /// Servers that `login` has stored.
    Profiles,
    /// Contexts of a kubeconfig.
    Contexts,
    Choices(&'static [Choice]),
    /// How an answer is written, with the columns that it has.
    Formats(Vec<String>, HasPage),
    /// The column by which a list is sorted.
    Columns(Vec<String>),
    /// A file in the place of a name.
    Document,
    File,
    /// A file after a sign that tells it from text.
    FileAfter(&'static str),
    /// A variable of the environment after `env:`.
    Variable,
}

/// Whether the answer can be written as a page for a browser.
type HasPage = bool;

impl Takes {
    /// What begins with the text, or all.
    fn candidates(&self, typed: &Typed, current: &str) -> Vec<CompletionCandidate> {
        let plain = |values: Vec<String>| values.into_iter().map(CompletionCandidate::new);
        let mut candidates: Vec<CompletionCandidate> = match self {
            Self::Names(objects) => objects.names(typed),
            Self::Pools(machines) => plain(machines.pools(typed)).collect(),
            Self::Profiles => {
                let profiles = Profiles::read().ok();
                let names = profiles.iter().flat_map(Profiles::names).map(str::to_owned);
                plain(names.collect()).collect()
            }
            Self::Contexts => plain(contexts()).collect(),
            Self::Choices(choices) => {
                let choices = choices.iter().map(|choice| {
                    let help = (!choice.doc.is_empty()).then(|| choice.doc.into());
                    CompletionCandidate::new(choice.label.replace(' ', "-")).help(help)
                });
                choices.collect()
            }
            Self::Formats(columns, has_page) => return formats(columns, *has_page, current),
            Self::Columns(columns) => {
                let sign = if current.starts_with('-') { "-" } else { "" };
                let columns = columns.iter().map(|column| format!("{sign}{column}"));
                plain(columns.collect()).collect()
            }
            Self::Document => documents(current),
            Self::File => return PathCompleter::file().complete(OsStr::new(current)),
            Self::FileAfter(sign) => match current.strip_prefix(sign) {
                Some(path) => {
                    let files = PathCompleter::file().complete(OsStr::new(path)).into_iter();
                    return files.map(|file| file.add_prefix(*sign)).collect();
                }
                None => return Vec::new(),
            },
            Self::Variable => {
                let names = std::env::vars_os().filter_map(|(name, _)| name.into_string().ok());
                plain(names.map(|name| format!("env:{name}")).collect()).collect()
            }
        };
        candidates.retain(|found| found.get_value().to_string_lossy().starts_with(current));
        candidates
    }
}

/// Formats, and after `csv=` the columns.
fn formats(columns: &[String], has_page: HasPage, current: &str) -> Vec<CompletionCandidate> {
    if let Some((format, chosen)) = current.split_once('=') {
        let (before, last) = match chosen.rsplit_once(',') {
            Some((before, last)) => (format!("{format}={before},"), last),
            None => (format!("{format}="), chosen),
        };
        let columns = columns.iter().filter(|column| column.starts_with(last));
        return columns
            .map(|column| CompletionCandidate::new(format!("{before}{column}")))
            .collect();
    }
    let formats = Format::value_variants().iter();
    let formats = formats.filter(|format| has_page || **format != Format::Html);
    let formats = formats.filter_map(|format| {
        let value = format.to_possible_value()?;
        let sign = if *format == Format::CustomColumns {
            "="
        } else {
            ""
        };
        let name = format!("{}{sign}", value.get_name());
        let candidate = CompletionCandidate::new(name).help(value.get_help().cloned());
        Some(candidate).filter(|_| value.get_name().starts_with(current))
    });
    formats.collect()
}

/// Files that can be documents. Folders come where one was begun to be typed: most people want a name.
fn documents(current: &str) -> Vec<CompletionCandidate> {
    let is_document = |path: &std::path::Path| {
        let extension = path.extension().and_then(OsStr::to_str);
        path.is_file() && extension.is_some_and(|it| ["yaml", "yml", "json"].contains(&it))
    };
    let files = PathCompleter::any().filter(is_document);
    let mut files = files.complete(OsStr::new(current));
    if current.is_empty() {
        files.retain(|file| !file.get_value().as_encoded_bytes().ends_with(b"/"));
    }
    files
}

/// Has the argument complete what it takes.
fn with(argument: Arg, takes: Vec<Takes>, typed: &Arc<Typed>) -> Arg {
    if takes.is_empty() {
        return argument;
    }
    let typed = Arc::clone(typed);
    argument.add(ArgValueCompleter::new(move |current: &OsStr| {
        let current = current.to_string_lossy();
        let candidates = takes.iter().flat_map(|it| it.candidates(&typed, &current));
        candidates.collect::<Vec<_>>()
    }))
}

/// An argument of a call.
pub(super) fn of_field(
    argument: Arg,
    field: &'static Field,
    is_of_maas: bool,
    typed: &Arc<Typed>,
) -> Arg {
    let server = if is_of_maas {
        Server::Maas
    } else {
        Server::Palette
    };
    let kind = match field.kind.required().0 {
        Type::List(element) => element.required().0,
        kind => kind,
    };
    let takes = match (field.name, kind) {
        (_, Type::Choice(choices)) => vec![Takes::Choices(choices().values)],
        (_, kind) if !field.of.is_empty() => {
            vec![Takes::Names(Objects::of_field(server, field.of[0], kind))]
        }
        ("tag" | "tags" | "not_tags", _) if is_of_maas => {
            vec![Takes::Names(Objects::of::<maas_client::Tag>(server))]
        }
        ("distro_series", _) if is_of_maas => {
            vec![Takes::Names(Objects::of::<maas_client::BootResource>(
                server,
            ))]
        }
        (_, Type::Secret) => vec![Takes::Variable, Takes::FileAfter("@")],
        (
            _,
            Type::Bytes
            | Type::Json
            | Type::Record(_)
            | Type::OneOf(_)
            | Type::Map(_)
            | Type::Secrets,
        ) => {
            vec![Takes::FileAfter("@")]
        }
        (_, Type::Text) if file_arguments::has_files(field) => vec![Takes::FileAfter("@")],
        _ => Vec::new(),
    };
    with(argument, takes, typed)
}

/// An option that all commands have, and the columns of what this one answers.
pub(super) fn of_option(
    argument: Arg,
    answer: &Type,
    has_page: HasPage,
    typed: &Arc<Typed>,
) -> Arg {
    let columns = || {
        let columns = columns::of(answer).unwrap_or_default().into_iter();
        columns.map(|column| column.title.to_lowercase()).collect()
    };
    let takes = match argument.get_id().as_str() {
        "profile" => vec![Takes::Profiles],
        "output" => vec![Takes::Formats(columns(), has_page)],
        "sort_by" => vec![Takes::Columns(columns())],
        _ if argument.get_value_hint() == ValueHint::AnyPath => vec![Takes::File],
        _ => Vec::new(),
    };
    with(argument, takes, typed)
}

/// A command that is no single call, and those below it; `place` is what stands before its name.
pub(super) fn of_command(
    command: Command,
    place: &str,
    has_page: HasPage,
    typed: &Arc<Typed>,
) -> Command {
    let place = match command.get_name() {
        "palette-maas" => String::new(),
        name => format!("{place}{name} "),
    };
    let command = command.mut_args(|argument| {
        let takes = named(&place, argument.get_id().as_str());
        if takes.is_empty() {
            return of_option(argument, &Type::Nothing, has_page, typed);
        }
        with(argument, takes, typed)
    });
    command.mut_subcommands(|inner| of_command(inner, &place, has_page, typed))
}

/// The names that an argument of such a command takes.
fn named(place: &str, argument: &str) -> Vec<Takes> {
    let machines = || Objects::of::<maas_client::Machine>(Server::Maas);
    let clusters = || Takes::Names(Objects::of::<palette_client::Cluster>(Server::Palette));
    match (place.trim_end(), argument) {
        ("describe" | "kubeconfig", "name") => vec![clusters()],
        ("manifests", "file") => vec![clusters(), Takes::Document],
        ("status" | "delete", "name") => {
            vec![clusters(), Takes::Document, Takes::Pools(machines())]
        }
        ("gateway upgrade" | "gateway delete", "name") => {
            vec![Takes::Names(Objects::of::<palette_client::Gateway>(
                Server::Tenant,
            ))]
        }
        (
            "pools remove" | "pools readmit" | "pools pause" | "pools resume" | "pools scale",
            "name",
        ) => vec![Takes::Pools(machines()), Takes::Document],
        (_, "machine") | ("inventory", "host") => vec![Takes::Names(machines())],
        ("pools maintenance", "zone") => {
            vec![Takes::Names(Objects::of::<maas_client::Zone>(Server::Maas))]
        }
        ("pools maintenance", "tag") => {
            vec![Takes::Names(Objects::of::<maas_client::Tag>(Server::Maas))]
        }
        ("service", "test") => {
            vec![Takes::Names(Objects::of::<maas_client::Script>(
                Server::Maas,
            ))]
        }
        (_, "context") => vec![Takes::Contexts],
        _ => Vec::new(),
    }
}
