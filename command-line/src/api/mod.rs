//! The API commands `palette-maas maas RESOURCE CALL` and `palette-maas palette RESOURCE CALL`.
//!
//! They are generated from the call definitions of the two clients.

#[cfg(test)]
mod alias_tests;
pub(crate) mod aliases;
pub(crate) mod argument_values;
mod call_names;
mod clap_builder;
mod completion_parser;
mod deletion_prompt;
pub(crate) mod file_arguments;
mod hardware_filter;
mod help_arguments;
mod help_examples;
mod help_summary;
mod image_upload;
mod maas_cli_syntax;
pub(crate) mod machine_display_names;
mod node_pool_file;
mod normalize_args;
mod object_events;
mod partial_failure;
mod pending_change;
mod power_cut;
mod unpublished_changes;

use std::ffi::OsString;

use clap::ArgMatches;

use response_output::reject_masked_urls;
use sdk_transport::definition::{Answer, Api, CallArgs, Type, find, interrupted, invoke, resolve};
use sdk_transport::{ChangeLog, Error, ErrorKind, Report};
use serde_json::{Map, Value};

use crate::args::{self, GlobalArgs};
use crate::context::api_clients::is_object_not_found_error;
use crate::invocation::{ExitReason, Invocation};
use crate::output::api_response;
use crate::output::format::OutputArgs;
use crate::output::watch::run_until_stdout_closes;
use machine_display_names::MachineNames;
use object_events::{events_call, object_arguments, show_events};
use partial_failure::{CallRequest, is_delete_call};
use pending_change::PendingChange;

pub(crate) use clap_builder::group_api_calls_by_resource;
pub(crate) use clap_builder::{
    ApiCommand, ApiCommands, build_api_command_tree, can_read_options_from_file,
    list_api_call_arguments,
};
use clap_builder::{
    IGNORE_NOT_FOUND, OPTIONS_FILE, SHOW_SECRETS, build_command_tree_for_resources,
    non_positional_argument_names,
};
pub(crate) use completion_parser::PartialCommand;
use deletion_prompt::DeletionPrompt;
use hardware_filter::HardwareFilter;
pub(crate) use hardware_filter::RowFilter;

/// A parsed API command.
pub(crate) struct ApiCall {
    is_maas: bool,
    name: String,
    /// The names of the fields that are options, which messages show as flags.
    pub(crate) options: Vec<&'static str>,
    given: Result<Map<String, Value>, Error>,
    /// The files whose content the call sends.
    input_files: Vec<String>,
    pub(crate) global_args: GlobalArgs,
    ignores_not_found: bool,
    /// Whether the call runs until it is stopped.
    is_streaming: bool,
    hardware: HardwareFilter,
    deletion_prompt: Option<DeletionPrompt>,
    /// Whether the user omitted `maas` or `palette`, as in `cluster delete NAME`.
    pub(crate) is_shortcut: bool,
    /// Whether the user typed a word such as `reboot`, which must not cut the power.
    is_graceful: bool,
    /// The call that `events NAME` tries if no machine has the name.
    cluster_events: Option<Box<Self>>,
}

impl ApiCall {
    /// Parses the arguments of `maas` or `palette`. Returns `None` for other commands.
    pub(crate) fn from_command(command: &args::Command) -> Result<Option<Self>, clap::Error> {
        match command {
            args::Command::Maas { words } => {
                let Some(arguments) = object_arguments(words) else {
                    return Self::parse::<maas_client::Client>("maas", words.clone()).map(Some);
                };
                let mut call =
                    Self::parse::<maas_client::Client>("maas", events_call("machine", arguments))?;
                // An option that only a machine's events have rules out a cluster.
                let cluster = Self::parse::<palette_client::Client>(
                    "palette",
                    events_call("cluster", arguments),
                );
                call.cluster_events = cluster.ok().map(Box::new);
                Ok(Some(call))
            }
            args::Command::Palette { words } => {
                Self::parse::<palette_client::Client>("palette", words.clone()).map(Some)
            }
            _ => Ok(None),
        }
    }

    pub(crate) async fn run(mut self, invocation: &Invocation) -> Result<(), ExitReason> {
        match self.cluster_events.take().filter(|_| self.is_shortcut) {
            Some(cluster) => Box::pin(show_events(invocation, self, *cluster)).await,
            None => self.send(invocation).await,
        }
    }

    async fn send(mut self, invocation: &Invocation) -> Result<(), ExitReason> {
        if self.is_shortcut
            && let Some(prompt) = &self.deletion_prompt
        {
            prompt.confirm(invocation).await?;
        }
        let changes = ChangeLog::default();
        let servers = invocation.resolve_api_config()?;
        let is_streaming = self.is_streaming;
        let work = async {
            if self.is_maas {
                let client = servers.maas_client()?.with_change_log(changes.clone());
                let row_filter = self.resolve_hardware_filters(&client).await?;
                if self.is_graceful
                    && let Ok(given) = &mut self.given
                {
                    power_cut::request_graceful_shutdown(given);
                }
                let upload = self
                    .given
                    .as_ref()
                    .ok()
                    .filter(|_| self.name == image_upload::UPLOAD_CALL);
                let image = upload.and_then(|given| Some(given.get("path")?.as_str()?.to_owned()));

                let call = execute_api_call(
                    invocation,
                    client.for_handle(),
                    changes.clone(),
                    self,
                    row_filter,
                );
                match image {
                    Some(path) => image_upload::with_progress(call, &path, &changes).await,
                    None => call.await,
                }
            } else {
                let client = servers.palette_client()?.with_change_log(changes.clone());
                execute_api_call(invocation, client.for_handle(), changes, self, None).await
            }
        };
        if is_streaming {
            run_until_stdout_closes(work).await
        } else {
            work.await
        }
    }
}

/// The call and the field that list VLANs when no fabric is given.
const VLANS_OF_ALL_FABRICS: (&str, &str) = ("Fabrics.list", "vlans");

/// Concatenates the arrays in `field` of all `items`.
fn concatenate_json_arrays_in_field(
    items: &[Box<str>],
    field: &str,
) -> Result<Vec<Box<str>>, Error> {
    let mut parts = Vec::new();
    for item in items {
        let whole: Value =
            serde_json::from_str(item).map_err(|error| Error::decode(error.to_string()))?;
        let found = whole[field].as_array().into_iter().flatten();
        parts.extend(found.map(|part| part.to_string().into_boxed_str()));
    }
    Ok(parts)
}

/// Read-only calls that also accept a serial number or an address. Calls that change a machine require its name or ID.
const HARDWARE_LOOKUP_CALLS: [&str; 5] = ["get", "find", "diagnose", "describe", "events"];

/// `client` must remember the names that it resolves, as the client of a handle does.
async fn execute_api_call<A: Api>(
    invocation: &Invocation,
    client: A,
    changes: ChangeLog,
    call: ApiCall,
    row_filter: Option<RowFilter>,
) -> Result<(), ExitReason> {
    let name = call.name.clone();
    invocation.set_interrupt_message_callback(move || {
        Some(interrupted::<A>(&name, &changes)?.to_string())
    });

    let (keys, entry) = find::<A>(&call.name)?;
    let column = call.hardware.age_column_if_filtering_by_age(&call.name);
    let mut printer =
        api_response::ResponsePrinter::new(&invocation.output, &entry.definition, column)?;
    if row_filter
        .as_ref()
        .is_some_and(|row_filter| row_filter.rows.is_empty())
    {
        return printer.finish();
    }
    printer.row_filter = row_filter;

    let mut given = CallArgs::from(call.given?);
    let values = given.values().clone();
    values.values().try_for_each(reject_masked_urls)?;
    // Resolve names here, so that the IDs in the response can be mapped back to them.
    match resolve(&client, &entry.definition, &mut given).await {
        Err(error) if call.ignores_not_found && is_object_not_found_error(&error, call.is_maas) => {
            return Ok(());
        }
        Err(error) => {
            let request = CallRequest {
                keys,
                call: &entry.definition,
                given: &values,
                machine_names: &MachineNames::default(),
                ignores_not_found: false,
            };
            return request.report_error(error);
        }
        Ok(_) => {}
    }

    if let Some(notice) = power_cut::notice(&call.name, &values) {
        log_lines!("{notice}");
    }

    let machine_names = MachineNames::new(&values, given.values());
    printer.machine_names = machine_names.clone();

    // The client remembers the handle's object for every page. Messages name it as the user did.
    for (key, typed) in keys.iter().filter_map(|key| values.get_key_value(key.name)) {
        given.put_field(key, typed);
    }

    let mut failed = Vec::new();
    let lists_all_vlans = call.name == "Vlans.list" && !values.contains_key("fabric");
    let parts = lists_all_vlans.then_some(VLANS_OF_ALL_FABRICS);
    let name = parts.map_or(&*call.name, |(list, _)| list);
    loop {
        #[expect(
            clippy::disallowed_methods,
            reason = "the `maas` and `palette` commands are direct API calls"
        )]
        let response = invoke(client.clone(), name, given.clone()).await;
        let is_not_found = match &response {
            Ok(Answer::Value(text)) => text == "false" && is_delete_call(&entry.definition),
            Ok(Answer::Elements { .. }) => false,
            Err(error) => error.kind() == ErrorKind::NotFound,
        };
        let request = CallRequest {
            keys,
            call: &entry.definition,
            given: given.values(),
            machine_names: &machine_names,
            ignores_not_found: call.ignores_not_found,
        };

        match response {
            Ok(Answer::Value(text)) => {
                let value: Value = serde_json::from_str(&text)
                    .map_err(|error| Error::decode(error.to_string()))?;
                failed.extend(request.find_partial_failures(&value));
                unpublished_changes::warn(&entry.definition, &text);

                let written = match PendingChange::from_response(&entry.definition, &value) {
                    Some(change) => change.print(&invocation.output, printer, value),
                    None => printer.print_value(value),
                };
                return report_partial_failures(written, &failed);
            }
            Ok(Answer::Elements {
                items,
                unreadable,
                next,
            }) => {
                printer.add_page(match parts {
                    Some((_, parts)) => concatenate_json_arrays_in_field(&items, parts)?,
                    None => items,
                })?;
                if printer.is_streaming() {
                    for error in &unreadable {
                        let message = format!("skipping an item: {}", error.message());
                        log_lines!("{}", Report::warning(error.code(), message));
                    }
                } else {
                    failed.extend(unreadable.iter().map(Error::report));
                }

                if let Some(next) = next {
                    given.page = Some(next);
                    continue;
                }
                let printed = printer.finish();
                failed
                    .extend(request.find_failed_machines_in_list_response(printer.buffered_rows()));
                return report_partial_failures(printed, &failed);
            }
            Err(error)
                if call.ignores_not_found && is_object_not_found_error(&error, call.is_maas) =>
            {
                return Ok(());
            }
            // The watched object has been deleted.
            Err(_) if is_not_found && printer.is_streaming() && given.page.is_some() => {
                return Ok(());
            }
            Err(error) => {
                // After a partial success, the error contains the response.
                let partial_response = error.details().and_then(|details| details.get("answer"));
                if let Some(partial_response) = partial_response {
                    printer.print_value(partial_response.clone())?;
                }

                // The server sees only the content, so its message cannot name the file.
                let error = match error.kind() {
                    ErrorKind::BadRequest => {
                        error.with_evidence("input", call.input_files.join(", "))
                    }
                    _ => error,
                };
                return request.report_error(error);
            }
        }
    }
}

impl CallRequest<'_> {
    /// Fails with `error`. If a not-found error does not name the missing resource, the name is added.
    fn report_error(&self, error: Error) -> Result<(), ExitReason> {
        let name = self.resource_name_for_not_found_error(&error);
        let text = error.to_string();
        if error.kind() == ErrorKind::NotFound && !text.contains(&name) {
            Err(error.with_evidence("requested", name).into())
        } else {
            Err(error.into())
        }
    }
}

/// Logs partial failures and fails if there are any, even if standard output is closed.
fn report_partial_failures(
    written: Result<(), ExitReason>,
    failed: &[Report],
) -> Result<(), ExitReason> {
    if failed.is_empty() {
        return written;
    }
    for failed in failed {
        log_lines!("{failed}");
    }
    match written {
        Err(ExitReason::Failed(error)) => Err(error.into()),
        _ => Err(ExitReason::Exit(1)),
    }
}

fn parse_global_args(known: &ApiCommand, matches: &ArgMatches) -> GlobalArgs {
    let own: Vec<&str> = list_api_call_arguments(known)
        .iter()
        .map(|(field, _)| field.name)
        .collect();
    let one = |name: &str| {
        if own.contains(&name) {
            return None;
        }
        matches.try_get_one::<String>(name).ok().flatten().cloned()
    };
    // The variable must not override a flag that precedes the command.
    let is_timeout_given =
        matches.value_source("request_timeout") == Some(clap::parser::ValueSource::CommandLine);
    GlobalArgs {
        profile: one("profile"),
        project: one("project"),
        without_maas: matches!(matches.try_get_one("without_maas"), Ok(Some(true))),
        in_tenant: matches!(matches.try_get_one("tenant"), Ok(Some(true))),
        request_timeout: is_timeout_given
            .then(|| matches.get_one("request_timeout").copied())
            .flatten(),
        output_args: OutputArgs {
            output: matches.try_get_one("output").ok().flatten().cloned(),
            sort_by: one("sort_by"),
            no_headers: matches!(matches.try_get_one("no_headers"), Ok(Some(true))),
            show_secrets: matches.get_flag(SHOW_SECRETS),
        },
    }
}

impl ApiCall {
    /// Resolves the filters that MAAS does not support: hardware identifiers and age.
    async fn resolve_hardware_filters(
        &mut self,
        maas: &maas_client::Client,
    ) -> Result<Option<RowFilter>, Error> {
        let Ok(given) = &mut self.given else {
            return Ok(None);
        };
        let function = self.name.rsplit('.').next().unwrap_or_default();
        let must_exist = function != "find";
        let is_of_machine = self.name.starts_with("Machine");
        if is_of_machine && HARDWARE_LOOKUP_CALLS.contains(&function) {
            for key in ["system_id", "hostname"] {
                let text = given.get(key).and_then(Value::as_str).map(str::to_owned);
                if let Some(text) = text
                    && let Some(id) = hardware_filter::find_system_id_by_serial_or_address(
                        maas, &text, must_exist,
                    )
                    .await?
                {
                    self.name = self.name.replace(".find", ".get");
                    given.remove(key);
                    given.insert("system_id".to_owned(), id.into());
                }
            }
        }
        self.hardware
            .find_matching_rows(maas, &self.name, given)
            .await
    }

    fn parse<A: Api>(name: &'static str, words: Vec<OsString>) -> Result<Self, clap::Error> {
        let program = format!("palette-maas {name}");
        let known = group_api_calls_by_resource::<A>();
        let has_graceful_alias = words.get(1).is_some_and(|word| {
            power_cut::GRACEFUL_ALIASES
                .iter()
                .any(|alias| word == alias)
        });
        let words = normalize_args::normalize_api_arguments(words, &known);

        let named = words
            .as_ref()
            .unwrap_or_else(|usage_error| &usage_error.call);
        let first = named
            .first()
            .map(|word| word.to_string_lossy().replace('-', "_"));
        let is_selected = |resource: &str| first.as_deref() == Some(resource);
        let mut command =
            build_command_tree_for_resources::<A>(name, &is_selected).bin_name(&program);
        let words = words.map_err(|usage_error| {
            command.build();
            let mut named = command.clone();
            for word in usage_error.call {
                named = named.find_subcommand(word).cloned().unwrap_or(named);
            }
            let message = format!("{}\n", usage_error.message);
            named.error(clap::error::ErrorKind::MissingRequiredArgument, message)
        })?;

        let words = std::iter::once(OsString::from(program)).chain(words);
        let matches = command.try_get_matches_from_mut(words)?;
        let Some((known, matches)) = find_selected_subcommand(&known, &matches) else {
            return Err(command.error(
                clap::error::ErrorKind::MissingSubcommand,
                "a subcommand is required",
            ));
        };

        let is_maas = name == "maas";
        let is_graceful =
            has_graceful_alias && power_cut::cuts_power(known.class, known.call.function);
        let name = format!("{}.{}", known.class, known.call.function);
        let (name, given) = match image_upload::image_file(&name, matches) {
            Some(path) => {
                let others = parse_api_call_arguments(known, matches, Some(image_upload::CONTENT));
                (
                    image_upload::UPLOAD_CALL.to_owned(),
                    others.and_then(|given| image_upload::to_upload_arguments(given, path)),
                )
            }
            None => (name, parse_api_call_arguments(known, matches, None)),
        };

        Ok(Self {
            is_maas,
            hardware: HardwareFilter::from_clap_matches(&name, matches),
            name,
            options: non_positional_argument_names(&list_api_call_arguments(known)),
            given,
            input_files: list_input_files(known, matches),
            global_args: parse_global_args(known, matches),
            ignores_not_found: is_delete_call(known.call) && matches.get_flag(IGNORE_NOT_FOUND),
            is_streaming: known.call.is_endless(),
            deletion_prompt: DeletionPrompt::from_matches(known, matches),
            is_shortcut: false,
            is_graceful,
            cluster_events: None,
        })
    }
}

/// Returns the selected API command and its parsed arguments.
fn find_selected_subcommand<'a>(
    known: &'a ApiCommands,
    matches: &'a ArgMatches,
) -> Option<(&'a ApiCommand, &'a ArgMatches)> {
    let (first, inner) = matches.subcommand()?;
    let (resource, function, matches) = match inner.subcommand() {
        Some((function, matches)) => (first.replace('-', "_"), function, matches),
        None => (String::new(), first, inner),
    };
    let known = known.get(&*resource)?.get(&*function.replace('-', "_"))?;
    Some((known, matches))
}

/// Returns the files that were given as `@FILE` or `--filename`, except for secrets and standard input.
fn list_input_files(known: &ApiCommand, matches: &ArgMatches) -> Vec<String> {
    let mut files: Vec<&str> = Vec::new();
    if can_read_options_from_file(known)
        && let Some(file) = matches.get_one::<String>(OPTIONS_FILE)
    {
        files.push(file.strip_prefix('@').unwrap_or(file));
    }
    for (field, _) in list_api_call_arguments(known) {
        let is_structured = matches!(
            field.kind.required().0,
            Type::Json | Type::Record(_) | Type::OneOf(_) | Type::Map(_) | Type::List(_)
        );
        if is_structured || file_arguments::argument_usually_comes_from_file(field) {
            let texts = matches.get_many::<String>(field.name).into_iter().flatten();
            files.extend(texts.filter_map(|text| text.strip_prefix('@')));
        }
    }
    files.retain(|file| *file != "-");
    files.into_iter().map(str::to_owned).collect()
}

fn parse_api_call_arguments(
    known: &ApiCommand,
    matches: &ArgMatches,
    skipped: Option<&str>,
) -> Result<Map<String, Value>, Error> {
    let mut given = Map::new();
    if can_read_options_from_file(known)
        && let Some(file) = matches.get_one::<String>(OPTIONS_FILE)
    {
        let own = &list_api_call_arguments(known)[known.keys.len()..];
        given = argument_values::read_options_file(file, own)?;
    }
    for (field, _) in list_api_call_arguments(known) {
        if skipped == Some(field.name) {
            continue;
        }
        if let Some(texts) = matches.get_many::<String>(field.name) {
            let texts: Vec<&str> = texts.map(String::as_str).collect();
            if texts == [""] && known.call.is_leading_optional(field.name) {
                continue;
            }
            match (
                field.kind.required().0,
                argument_values::parse_argument_values(field, &texts)?,
            ) {
                // The wait options are top-level arguments of the call.
                (Type::Wait, Value::Object(parts)) => given.extend(parts),
                (_, value) => drop(given.insert(field.name.to_owned(), value)),
            }
        } else if matches!(field.kind, Type::Record(record) if record().input.is_some()) {
            // An omitted group of options has its defaults.
            given.entry(field.name).or_insert_with(|| Map::new().into());
        }
    }
    Ok(given)
}
