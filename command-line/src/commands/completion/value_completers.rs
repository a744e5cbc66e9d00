//! Completers for argument values: object names, choices, columns and files.

use std::ffi::OsStr;
use std::sync::Arc;

use clap::{Arg, Command, ValueEnum, ValueHint};
use clap_complete::ArgValueCompleter;
use clap_complete::engine::{CompletionCandidate, PathCompleter, ValueCompleter};
use sdk_transport::definition::{Choice, Field, Type};

use super::object_names::{ApiScope, CompletionContext, ObjectKind, kubeconfig_contexts};
use crate::api::file_arguments;
use crate::context::login_profiles::Profiles;
use crate::help;
use crate::output::columns;
use crate::output::format::Format;

/// A source of completion candidates.
enum ValueSource {
    Names(ObjectKind),
    /// The names of existing machine pools.
    Pools(ObjectKind),
    /// Profiles that `login` has stored.
    Profiles,
    /// Contexts of a kubeconfig.
    Contexts,
    Choices(&'static [Choice]),
    /// Output formats, and the available columns.
    Formats(Vec<String>, ListedFormats),
    /// Columns for `--sort-by`.
    Columns(Vec<String>),
    /// A YAML or JSON file.
    Document,
    File,
    /// A file name after a prefix such as `@`.
    FileAfter(&'static str),
    /// An environment variable after `env:`.
    Variable,
}

/// The output formats in a command's help. Formats for plans are offered only if they are listed there.
type ListedFormats = &'static [&'static str];

impl ValueSource {
    /// Returns the candidates that start with `current`.
    fn list_completion_candidates(
        &self,
        context: &CompletionContext,
        current: &str,
    ) -> Vec<CompletionCandidate> {
        let plain = |values: Vec<String>| values.into_iter().map(CompletionCandidate::new);
        let mut candidates: Vec<CompletionCandidate> = match self {
            Self::Names(objects) => objects.fetch_name_completions(context),
            Self::Pools(machines) => plain(machines.machine_pool_names(context)).collect(),
            Self::Profiles => {
                let profiles = Profiles::read().ok();
                let names = profiles.iter().flat_map(Profiles::names).map(str::to_owned);
                plain(names.collect()).collect()
            }
            Self::Contexts => plain(kubeconfig_contexts()).collect(),
            Self::Choices(choices) => {
                let choices = choices.iter().map(|choice| {
                    let help = (!choice.doc.is_empty()).then(|| choice.doc.into());
                    CompletionCandidate::new(choice.label.replace(' ', "-")).help(help)
                });
                choices.collect()
            }
            Self::Formats(columns, listed) => {
                return complete_output_format(columns, listed, current);
            }
            Self::Columns(columns) => {
                let prefix = if current.starts_with('-') { "-" } else { "" };
                let columns = columns.iter().map(|column| format!("{prefix}{column}"));
                plain(columns.collect()).collect()
            }
            Self::Document => complete_document_path(current),
            Self::File => return PathCompleter::file().complete(OsStr::new(current)),
            Self::FileAfter(prefix) => match current.strip_prefix(prefix) {
                Some(path) => {
                    let files = PathCompleter::file().complete(OsStr::new(path)).into_iter();
                    return files.map(|file| file.add_prefix(*prefix)).collect();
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

/// Completes a format name, or a column after `csv=` or `custom-columns=`.
fn complete_output_format(
    columns: &[String],
    listed: ListedFormats,
    current: &str,
) -> Vec<CompletionCandidate> {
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
    let formats = formats.filter_map(|format| {
        let value = format.to_possible_value();
        let value = value.filter(|value| {
            listed.contains(&value.get_name()) || !help::PLAN_FORMATS.contains(&value.get_name())
        })?;
        let prefix = if *format == Format::CustomColumns {
            "="
        } else {
            ""
        };
        let name = format!("{}{prefix}", value.get_name());
        let candidate = CompletionCandidate::new(name).help(value.get_help().cloned());
        value.get_name().starts_with(current).then_some(candidate)
    });
    formats.collect()
}

/// Completes YAML and JSON files. Folders are omitted for an empty word, where most users want a resource name.
fn complete_document_path(current: &str) -> Vec<CompletionCandidate> {
    let is_document = |path: &std::path::Path| {
        let extension = path.extension().and_then(OsStr::to_str);
        path.is_file()
            && extension.is_some_and(|extension| ["yaml", "yml", "json"].contains(&extension))
    };
    let files = PathCompleter::any().filter(is_document);
    let mut files = files.complete(OsStr::new(current));
    if current.is_empty() {
        files.retain(|file| !file.get_value().as_encoded_bytes().ends_with(b"/"));
    }
    files
}

fn attach_value_completer(
    argument: Arg,
    sources: Vec<ValueSource>,
    context: &Arc<CompletionContext>,
) -> Arg {
    if sources.is_empty() {
        return argument;
    }
    let context = Arc::clone(context);
    argument.add(ArgValueCompleter::new(move |current: &OsStr| {
        let current = current.to_string_lossy();
        let candidates = sources
            .iter()
            .flat_map(|source| source.list_completion_candidates(&context, &current));
        candidates.collect::<Vec<_>>()
    }))
}

/// Adds a completer to an argument of an API command.
pub(super) fn add_api_argument_completer(
    argument: Arg,
    field: &'static Field,
    is_maas: bool,
    context: &Arc<CompletionContext>,
) -> Arg {
    let server = if is_maas {
        ApiScope::Maas
    } else {
        ApiScope::Palette
    };
    let kind = match field.kind.required().0 {
        Type::List(element) => element.required().0,
        kind => kind,
    };

    let sources = match (field.name, kind) {
        (_, Type::Choice(choices)) => vec![ValueSource::Choices(choices().values)],
        (_, kind) if !field.of.is_empty() => {
            vec![ValueSource::Names(ObjectKind::for_api_argument(
                server,
                field.of[0],
                kind,
            ))]
        }
        ("tag" | "tags" | "not_tags", _) if is_maas => {
            vec![ValueSource::Names(ObjectKind::new::<maas_client::Tag>(
                server,
            ))]
        }
        ("distro_series", _) if is_maas => {
            vec![ValueSource::Names(ObjectKind::new::<
                maas_client::BootResource,
            >(server))]
        }
        (_, Type::Secret) => vec![ValueSource::Variable, ValueSource::FileAfter("@")],
        (
            _,
            Type::Bytes
            | Type::Json
            | Type::Record(_)
            | Type::OneOf(_)
            | Type::Map(_)
            | Type::Secrets,
        ) => {
            vec![ValueSource::FileAfter("@")]
        }
        (_, Type::Text) if file_arguments::argument_usually_comes_from_file(field) => {
            vec![ValueSource::FileAfter("@")]
        }
        _ => Vec::new(),
    };
    attach_value_completer(argument, sources, context)
}

/// Adds a completer to a global option or a path option. `response_type` provides the columns.
pub(super) fn add_option_completer(
    argument: Arg,
    response_type: &Type,
    listed: ListedFormats,
    context: &Arc<CompletionContext>,
) -> Arg {
    let columns = || {
        let columns = columns::default_columns(response_type)
            .unwrap_or_default()
            .into_iter();
        columns.map(|column| column.title.to_lowercase()).collect()
    };
    let sources = match argument.get_id().as_str() {
        "profile" => vec![ValueSource::Profiles],
        "output" => vec![ValueSource::Formats(columns(), listed)],
        "sort_by" => vec![ValueSource::Columns(columns())],
        _ if argument.get_value_hint() == ValueHint::AnyPath => vec![ValueSource::File],
        _ => Vec::new(),
    };
    attach_value_completer(argument, sources, context)
}

/// Adds completers to a non-API command and its subcommands. `command_path` holds the names of its parents.
pub(super) fn add_command_completers(
    command: Command,
    command_path: &str,
    context: &Arc<CompletionContext>,
) -> Command {
    let command_path = match command.get_name() {
        "palette-maas" => String::new(),
        name => format!("{command_path}{name} "),
    };
    let listed = help::output_formats(command_path.trim_end());
    let command = command.mut_args(|argument| {
        let sources = completion_sources_for_argument(&command_path, argument.get_id().as_str());
        if sources.is_empty() {
            return add_option_completer(argument, &Type::Nothing, listed, context);
        }
        attach_value_completer(argument, sources, context)
    });
    command.mut_subcommands(|inner| add_command_completers(inner, &command_path, context))
}

/// Returns the sources for an argument of a non-API command.
fn completion_sources_for_argument(command_path: &str, argument: &str) -> Vec<ValueSource> {
    let machines = || ObjectKind::new::<maas_client::Machine>(ApiScope::Maas);
    let clusters = || {
        ValueSource::Names(ObjectKind::new::<palette_client::Cluster>(
            ApiScope::Palette,
        ))
    };

    match (command_path.trim_end(), argument) {
        ("describe" | "kubeconfig", "name") => vec![clusters()],
        ("manifests", "file") => vec![clusters(), ValueSource::Document],
        ("status" | "delete", "name") => {
            vec![
                clusters(),
                ValueSource::Document,
                ValueSource::Pools(machines()),
            ]
        }
        ("gateway resize" | "gateway upgrade" | "gateway delete", "name") => {
            vec![ValueSource::Names(
                ObjectKind::new::<palette_client::Gateway>(ApiScope::Tenant),
            )]
        }
        (
            "pools remove" | "pools readmit" | "pools pause" | "pools resume" | "pools scale",
            "name",
        ) => vec![ValueSource::Pools(machines()), ValueSource::Document],
        (_, "machine") | ("inventory", "host") => vec![ValueSource::Names(machines())],
        ("pools maintenance", "zone") => {
            vec![ValueSource::Names(ObjectKind::new::<maas_client::Zone>(
                ApiScope::Maas,
            ))]
        }
        ("pools maintenance", "tag") => {
            vec![ValueSource::Names(ObjectKind::new::<maas_client::Tag>(
                ApiScope::Maas,
            ))]
        }
        ("service", "test") => {
            vec![ValueSource::Names(ObjectKind::new::<maas_client::Script>(
                ApiScope::Maas,
            ))]
        }
        (_, "context") => vec![ValueSource::Contexts],
        _ => Vec::new(),
    }
}
