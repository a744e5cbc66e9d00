//! Builds clap commands from the call definitions of a client.

use std::collections::BTreeMap;

use clap::{Arg, ArgAction, Args, Command, ValueHint};
use sdk_transport::definition::{Api, Definition, Field, RecordOf, Type};

use super::help_summary::{
    first_paragraph, first_sentence, summarize_api_call, summarize_resource,
};
use super::{hardware_filter, help_arguments, help_examples};
use crate::api::partial_failure::is_delete_call;
use crate::api::{argument_values, power_cut};
use crate::args::GlobalArgs;
use crate::output::{api_response, hints};

/// The option that reads other options from a JSON or YAML file.
pub(super) const OPTIONS_FILE: &str = "filename";

pub(super) const IGNORE_NOT_FOUND: &str = "ignore-not-found";

/// A call definition, with the class and the keys of its resource.
pub(crate) struct ApiCommand {
    pub(crate) class: &'static str,
    pub(super) noun: &'static str,
    pub(crate) keys: &'static [Field],
    pub(crate) call: &'static Definition,
}

pub(crate) type ApiCommands = BTreeMap<&'static str, BTreeMap<&'static str, ApiCommand>>;

/// Returns all public calls by resource and name. Calls of the client itself have an empty resource name.
pub(crate) fn group_api_calls_by_resource<A: Api>() -> ApiCommands {
    let mut resources = ApiCommands::new();
    for block in A::BLOCKS {
        let of_class = || A::BLOCKS.iter().filter(|other| other.class == block.class);
        let accessor = of_class().find_map(|block| block.accessor).unwrap_or("");
        let keys = of_class().map(|block| block.keys);
        let keys = keys.max_by_key(|keys| keys.len()).unwrap_or(&[]);
        let calls = block.calls.iter().map(|entry| &entry.definition);
        for call in calls.filter(|call| call.public) {
            let known = ApiCommand {
                class: block.class,
                noun: block.noun,
                keys,
                call,
            };
            resources
                .entry(accessor)
                .or_default()
                .insert(call.function, known);
        }
    }
    resources
}

/// Builds the `maas` or `palette` command with all its subcommands.
pub(crate) fn build_api_command_tree<A: Api>(name: &'static str) -> Command {
    build_command_tree_for_resources::<A>(name, &|_| true)
}

/// Builds subcommands for the selected resources only. Rendering the help of all takes longer than most calls.
pub(super) fn build_command_tree_for_resources<A: Api>(
    name: &'static str,
    is_selected: &dyn Fn(&str) -> bool,
) -> Command {
    let api = if name == "maas" { "MAAS" } else { "Palette" };
    let mut command =
        build_resource_command(name.to_owned(), format!("Call the {api} API directly"))
            .after_help(help_examples::for_client(name));

    let all = group_api_calls_by_resource::<A>();
    for (resource, calls) in &all {
        // `subnet get` is an alias of `subnets get`, unless both resources exist.
        let mut nouns = calls.values().map(|known| known.noun.replace(' ', "_"));
        let is_singular = |noun: &str| {
            let stem = noun.get(..noun.len().saturating_sub(1));
            !all.contains_key(noun) && stem.is_some_and(|stem| resource.starts_with(stem))
        };
        let singular = nouns.find(|noun| is_singular(noun));

        let is_selected = resource.is_empty()
            || is_selected(resource)
            || singular.as_deref().is_some_and(is_selected);
        let selected: Vec<&ApiCommand> = if is_selected {
            calls.values().collect()
        } else {
            Vec::new()
        };
        let calls = selected
            .iter()
            .map(|known| build_api_call_subcommand::<A>(name, resource, known));

        command = if resource.is_empty() {
            command.subcommands(calls)
        } else {
            let mut blocks = A::BLOCKS.iter();
            let block = blocks.find(|block| block.accessor == Some(resource));
            let doc = first_paragraph(block.map_or("", |block| block.doc));
            let doc = hints::rustdoc_to_help_text::<A>(name, &doc, &[]);
            let about = summarize_resource(resource, first_sentence(&doc));
            let group = build_resource_command(resource.replace('_', "-"), about)
                .after_help(help_examples::for_resource(name, resource, &selected))
                .subcommands(calls);
            command.subcommand(group.aliases(singular.map(|noun| noun.replace('_', "-"))))
        };
    }
    command
}

/// Builds a command that only has subcommands.
fn build_resource_command(name: String, about: String) -> Command {
    use_short_help_for_both_help_flags(Command::new(name).about(about))
        .subcommand_required(true)
        .arg_required_else_help(true)
        .disable_help_subcommand(true)
}

/// Makes both `-h` and `--help` print the short help.
fn use_short_help_for_both_help_flags(command: Command) -> Command {
    let help = Arg::new("@help")
        .short('h')
        .long("help")
        .action(ArgAction::HelpShort)
        .help("Print help")
        .help_heading(GLOBAL_OPTIONS_HEADING);
    command.disable_help_flag(true).arg(help)
}

fn build_api_call_subcommand<A: Api>(client: &str, resource: &str, known: &ApiCommand) -> Command {
    let arguments = list_api_call_arguments(known);
    let options = non_positional_argument_names(&arguments);
    let help = |text: &str, own: &str| {
        let others = options.iter().filter(|option| **option != own);
        hints::rustdoc_to_help_text::<A>(client, text, &others.copied().collect::<Vec<_>>())
    };

    let doc = help(&first_paragraph(known.call.doc), "");
    let (summary, mut description) = summarize_api_call(known, resource, &doc);
    if power_cut::cuts_power(known.class, known.call.function) {
        description = format!("{description} {}", power_cut::HELP)
            .trim_start()
            .to_owned();
    }
    let mut command = Command::new(known.call.function.replace('_', "-"))
        .about(summary)
        .after_help(help_examples::for_call(client, resource, known));
    if !description.is_empty() {
        command = command
            .before_help(description)
            .help_template(TEMPLATE_WITH_DESCRIPTION);
    }

    let heading = takes_filter(known).then_some("Filter options");
    let takes_file = can_read_options_from_file(known);
    for (place, (field, is_positional)) in arguments.into_iter().enumerate() {
        let mut argument = build_clap_arg_from_api_field(field, is_positional);
        // Without a fabric, the VLANs of all fabrics are listed.
        if known.class == "Vlans" && known.call.function == "list" {
            argument = argument.required(false);
        }
        if takes_file && is_positional && place >= known.keys.len() {
            argument = argument
                .required(false)
                .required_unless_present(OPTIONS_FILE);
        }
        if !is_positional && !matches!(field.kind, Type::Wait) {
            argument = argument.help_heading(heading);
        }
        let text = help_arguments::describe_argument(known, field);
        command = command.arg(argument.help(help(&text, field.name)));
    }

    let filters = hardware_filter::build_client_side_filter_args(known.class, known.call);
    command = command.args(filters.into_iter().map(|arg| arg.help_heading(heading)));
    if takes_file {
        let file = Arg::new(OPTIONS_FILE)
            .short('f')
            .long(OPTIONS_FILE)
            .alias("file")
            .value_name("FILE")
            .value_hint(ValueHint::AnyPath)
            .help("Read options from a JSON or YAML file. Command-line values take precedence");
        command = command.arg(file);
    }
    if is_delete_call(known.call) {
        let ignore = Arg::new(IGNORE_NOT_FOUND)
            .long(IGNORE_NOT_FOUND)
            .action(ArgAction::SetTrue)
            .help("Exit with status 0 if the object does not exist");
        command = command.arg(ignore);
    }

    command = command.args(super::deletion_prompt::yes_option(known));
    use_short_help_for_both_help_flags(with_global_args(command, client, known.call))
}

/// Whether the options of a call select the objects that it returns.
fn takes_filter(known: &ApiCommand) -> bool {
    let is_filter = |argument: &Field| match argument.kind {
        Type::Record(record) => record().input.as_ref().is_some_and(|input| input.filter),
        _ => false,
    };
    known.call.arguments.iter().any(is_filter) && !can_read_options_from_file(known)
}

/// Whether the call accepts `--filename`: it has an options record that is not a filter, and the name is free.
pub(crate) fn can_read_options_from_file(known: &ApiCommand) -> bool {
    let is_options = |argument: &Field| match argument.kind {
        Type::Record(record) => record().input.as_ref().is_some_and(|input| !input.filter),
        _ => false,
    };
    let is_taken = |(field, _): &(&Field, bool)| ["file", OPTIONS_FILE].contains(&field.name);
    known.call.arguments.iter().any(is_options)
        && !list_api_call_arguments(known).iter().any(is_taken)
}

/// Adds the global options, except those that conflict with an argument of the call.
///
/// Output options that have no effect on the call's response are accepted, but hidden from the help.
fn with_global_args(mut command: Command, client: &str, call: &Definition) -> Command {
    let response = call.answer.required().0;
    let is_list = api_response::returns_list(call);
    let is_table = is_list || matches!(response, Type::Record(_) | Type::OneOf(_));
    let formats = if is_table {
        "Output format: table, wide, json, yaml, name, csv or custom-columns=NAME:.field,..."
    } else {
        "Output format: json or yaml"
    };
    let has_no_format = matches!(response, Type::Nothing | Type::Bytes);

    let show_secrets = Arg::new(SHOW_SECRETS)
        .long(SHOW_SECRETS)
        .action(ArgAction::SetTrue)
        .help("Show passwords and keys instead of masking them");
    let tenant = Arg::new("tenant")
        .long("tenant")
        .action(ArgAction::SetTrue)
        .help("Work in the tenant scope, even if a project is selected");
    let common = GlobalArgs::augment_args(Command::new("common")).args([show_secrets, tenant]);
    let mut options: Vec<&Arg> = common.get_arguments().collect();
    // Headings appear in the order of their first option.
    options.sort_by_key(|option| {
        ["profile", "project", "request_timeout", "tenant"].contains(&option.get_id().as_str())
    });
    options.retain(|option| {
        !["project", "tenant", "without_maas"].contains(&option.get_id().as_str())
            || client == "palette"
    });

    for option in options {
        let is_taken = |other: &Arg| {
            other.get_id() == option.get_id()
                || other.get_long() == option.get_long()
                || other.get_short().is_some() && other.get_short() == option.get_short()
        };
        if command.get_arguments().any(is_taken) {
            continue;
        }

        let option = option
            .clone()
            .global(false)
            .display_order(None)
            .help_heading("Output options");
        command = command.arg(match option.get_id().as_str() {
            "output" => option.help(formats).hide(has_no_format),
            "sort_by" => option.hide(!is_list || call.is_endless()),
            "no_headers" => option.hide(!is_table),
            "without_maas" => option.hide(true),
            SHOW_SECRETS => option.hide(!can_contain_secrets(response, 0)),
            _ => option.help_heading(GLOBAL_OPTIONS_HEADING),
        });
    }
    command
}

/// Whether a response of this type has fields that are masked by default: secrets, and URLs that may have a password.
fn can_contain_secrets(kind: &Type, depth: usize) -> bool {
    /// Some records are recursive.
    const MAX_DEPTH: usize = 6;
    let in_record = |record: &RecordOf| {
        record().fields.iter().any(|field| {
            let is_url = field.name.ends_with("url") || field.name.contains("proxy");
            is_url || can_contain_secrets(&field.kind, depth + 1)
        })
    };
    match kind.required().0 {
        _ if depth > MAX_DEPTH => false,
        // A response that is itself a secret is never masked.
        Type::Secret => depth > 0,
        Type::Json | Type::Text => depth == 0,
        Type::Secrets => true,
        Type::List(kind) | Type::Elements(kind) | Type::Pages(kind) | Type::Map(kind) => {
            can_contain_secrets(kind, depth + 1)
        }
        Type::Record(record) => in_record(record),
        Type::OneOf(records) => records.iter().any(|(_, record)| in_record(record)),
        _ => false,
    }
}

const GLOBAL_OPTIONS_HEADING: &str = "Global options";

/// Like clap's default template, but with the description (`before_help`) after the summary.
const TEMPLATE_WITH_DESCRIPTION: &str =
    "{about}\n\n{before-help}{usage-heading} {usage}\n\n{all-args}{after-help}";

pub(super) const SHOW_SECRETS: &str = "show-secrets";

/// Returns the arguments of a call, and whether each is positional. The keys of the resource come first.
pub(crate) fn list_api_call_arguments(known: &ApiCommand) -> Vec<(&'static Field, bool)> {
    let keys = known.keys.iter().map(|key| (key, true));
    let others = known.call.arguments.iter().flat_map(|argument| {
        let is_options = matches!(argument.kind, Type::Record(record) if record().input.is_some());
        let fields = match argument.kind {
            Type::Record(record) if is_options => record().fields,
            _ => std::slice::from_ref(argument),
        };
        fields
            .iter()
            .map(move |field| (field, !is_options && !field.kind.required().1))
    });
    let mut all: Vec<_> = keys.chain(others).collect();
    for (field, is_positional) in &mut all {
        *is_positional |= known.call.is_leading_optional(field.name);
    }
    // Only the last positional argument can take several values.
    let lists = |kind: &Type| matches!(kind, Type::List(_) | Type::CommaList | Type::Map(_));
    let last = all.iter().rposition(|(_, is_positional)| *is_positional);
    for (place, (field, is_positional)) in all.iter_mut().enumerate() {
        *is_positional &= !matches!(field.kind, Type::Boolean | Type::Wait);
        *is_positional &= !lists(&field.kind) || Some(place) == last;
    }
    all
}

pub(super) fn non_positional_argument_names(
    arguments: &[(&'static Field, bool)],
) -> Vec<&'static str> {
    let options = arguments.iter().filter(|(_, is_positional)| !is_positional);
    options.map(|(field, _)| field.name).collect()
}

fn build_clap_arg_from_api_field(field: &'static Field, is_positional: bool) -> Arg {
    let (kind, _) = field.kind.required();
    let value_name = match kind {
        // Adjacent positional numbers would all be called NUMBER.
        Type::Integer | Type::Count | Type::Number if is_positional => field.name.to_uppercase(),
        _ => argument_values::value_placeholder_for_help(field),
    };
    let mut argument = Arg::new(field.name).value_name(value_name);
    if argument_values::is_repeatable_argument(kind) {
        argument = argument.action(ArgAction::Append);
        if is_positional {
            argument = argument.num_args(1..);
        }
    }
    if is_positional {
        return argument.required(true);
    }

    if matches!(kind, Type::Boolean) {
        argument = argument
            .num_args(0..=1)
            .require_equals(true)
            .default_missing_value("true");
    }

    let dashed = match (kind, field.name) {
        (Type::Wait, _) => "timeout".to_owned(),
        (_, name) => name.replace('_', "-"),
    };
    if dashed != field.name {
        argument = argument.alias(field.name);
    }
    argument.long(dashed).allow_hyphen_values(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_commands_pass_clap_validation() {
        for command in [
            build_api_command_tree::<maas_client::Client>("maas"),
            build_api_command_tree::<palette_client::Client>("palette"),
        ] {
            assert!(command.get_subcommands().count() > 30);
            // Panics if the definition is inconsistent.
            command.debug_assert();
        }
    }

    fn collect_help_problems(path: &str, command: &Command, problems: &mut Vec<String>) {
        let summary = command.get_about().unwrap().to_string();
        let verb = summary.split([' ', ',']).next().unwrap();
        let is_third_person = verb.ends_with('s') && verb != "Dismiss";
        if summary.chars().count() > 60 || is_third_person {
            problems.push(format!("{path}: not a short imperative summary: {summary}"));
        }
        for argument in command.get_arguments() {
            if argument
                .get_help()
                .is_none_or(|help| help.to_string().is_empty())
            {
                problems.push(format!("{path}: {} has no help", argument.get_id()));
            }
        }
        let examples = command.get_after_help().unwrap().to_string();
        if !examples.starts_with(&format!("Examples:\n  palette-maas {path}")) {
            problems.push(format!("{path}: no example"));
        }
        for inner in command.get_subcommands() {
            collect_help_problems(&format!("{path} {}", inner.get_name()), inner, problems);
        }
    }

    #[test]
    fn every_page_has_a_summary_described_arguments_and_examples() {
        let mut problems = Vec::new();
        for command in [
            build_api_command_tree::<maas_client::Client>("maas"),
            build_api_command_tree::<palette_client::Client>("palette"),
        ] {
            collect_help_problems(command.get_name(), &command, &mut problems);
        }
        assert!(problems.is_empty(), "{problems:#?}");
    }

    #[test]
    fn help_lists_only_the_output_options_that_apply() {
        let mut maas = build_api_command_tree::<maas_client::Client>("maas");
        let mut help = |resource: &str, call: &str| {
            let resource = maas.find_subcommand_mut(resource).unwrap();
            resource
                .find_subcommand_mut(call)
                .unwrap()
                .render_help()
                .to_string()
        };
        let list = help("machines", "list");
        let headings = [
            "Filter options:",
            "Output options:",
            "--sort-by",
            "Global options:",
            "Examples:",
        ];
        assert!(
            headings.map(|text| list.find(text).unwrap()).is_sorted(),
            "{list}"
        );
        assert!(!help("zones", "get").contains("--sort-by"));
        assert!(!help("zones", "get").contains("--show-secrets"));
        assert!(help("machine", "power-parameters").contains("--show-secrets"));
    }
}
