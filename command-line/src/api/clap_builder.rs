//! Builds clap commands from the call definitions of a client.

use std::collections::BTreeMap;

use clap::{Arg, ArgAction, Args, Command, ValueHint};
use sdk_transport::definition::{Api, Definition, Field, Type};

use super::hardware_filter;
use super::help_summary::summarize_api_call;
use crate::api::argument_values;
use crate::api::partial_failure::is_delete_call;
use crate::args::GlobalArgs;
use crate::output::hints;

/// The option that reads other options from a JSON or YAML file.
pub(super) const OPTIONS_FILE: &str = "filename";

pub(super) const IGNORE_NOT_FOUND: &str = "ignore-not-found";

/// A call definition, with the class and the keys of its resource.
pub(crate) struct ApiCommand {
    pub(super) class: &'static str,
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
    let mut command = Command::new(name)
        .about(format!(
            "Any call of {}",
            if name == "maas" { "MAAS" } else { "Palette" }
        ))
        .subcommand_required(true)
        .arg_required_else_help(true)
        .disable_help_subcommand(true);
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
        let calls = calls
            .values()
            .filter(|_| is_selected)
            .map(|known| build_api_call_subcommand::<A>(name, resource, known));
        command = if resource.is_empty() {
            command.subcommands(calls)
        } else {
            let mut blocks = A::BLOCKS.iter();
            let block = blocks.find(|block| block.accessor == Some(resource));
            let about = first_sentence(block.map_or("", |block| block.doc));
            let about = hints::rustdoc_to_help_text::<A>(name, &about, &[]);
            let group =
                build_resource_command(resource.replace('_', "-"), about).subcommands(calls);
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
        .help("Print help");
    command.disable_help_flag(true).arg(help)
}

fn build_api_call_subcommand<A: Api>(client: &str, resource: &str, known: &ApiCommand) -> Command {
    let arguments = list_api_call_arguments(known);
    let options = non_positional_argument_names(&arguments);
    let help = |text: &str, own: &str| {
        let others = options.iter().filter(|option| **option != own);
        hints::rustdoc_to_help_text::<A>(client, text, &others.copied().collect::<Vec<_>>())
    };
    let command = Command::new(known.call.function.replace('_', "-"));
    let sentence = help(&first_sentence(known.call.doc), "");
    let mut command = use_short_help_for_both_help_flags(
        command.about(summarize_api_call(known, resource, &sentence)),
    );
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
        let text = argument.get_help().map(ToString::to_string);
        command = command.arg(argument.help(help(&text.unwrap_or_default(), field.name)));
    }
    command = command.args(hardware_filter::build_client_side_filter_args(
        known.class,
        known.call,
    ));
    if takes_file {
        let file = Arg::new(OPTIONS_FILE)
            .short('f')
            .long(OPTIONS_FILE)
            .alias("file")
            .value_name("FILE")
            .value_hint(ValueHint::AnyPath)
            .help("Take what is not given here from a document, JSON or YAML, with these names");
        command = command.arg(file);
    }
    if is_delete_call(known.call) {
        let ignore = Arg::new(IGNORE_NOT_FOUND)
            .long(IGNORE_NOT_FOUND)
            .action(ArgAction::SetTrue)
            .help("End well if it is not there");
        command = command.arg(ignore);
    }
    with_global_args(command)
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
fn with_global_args(mut command: Command) -> Command {
    let common = GlobalArgs::augment_args(Command::new("common"));
    for option in common.get_arguments() {
        let is_taken = |other: &Arg| {
            other.get_id() == option.get_id()
                || other.get_long() == option.get_long()
                || other.get_short().is_some() && other.get_short() == option.get_short()
        };
        if !command.get_arguments().any(is_taken) {
            let option = option.clone().global(false);
            command = command.arg(option.help_heading(GLOBAL_OPTIONS_HEADING));
        }
    }
    let show = Arg::new(SHOW_SECRETS)
        .long(SHOW_SECRETS)
        .action(ArgAction::SetTrue)
        .help("Show passwords and keys within the answer")
        .help_heading(GLOBAL_OPTIONS_HEADING);
    command.arg(show)
}

const GLOBAL_OPTIONS_HEADING: &str = "For all calls";

pub(super) const SHOW_SECRETS: &str = "show-secrets";

fn first_sentence(doc: &str) -> String {
    let doc = strip_markdown_links(doc).replace('\n', " ");
    // `e.g. ` ends no sentence.
    let ends = doc.match_indices(". ").map(|(end, _)| end);
    let mut ends =
        ends.filter(|end| !doc[..*end].ends_with("e.g") && !doc[..*end].ends_with("i.e"));
    let end = ends.next().unwrap_or(doc.len());
    doc[..end].trim().trim_end_matches('.').to_owned()
}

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
    let help = match field.doc {
        "" if field.name == "system_id" => "Its id or host name".to_owned(),
        "" if field.name == "uid" => "Its uid or name".to_owned(),
        "" if matches!(kind, Type::Wait) => "How long to wait at most, such as `30m`".to_owned(),
        "" if argument_values::is_repeatable_argument(kind) => {
            "Several, or `@FILE` with one in each line".to_owned()
        }
        "" if !field.of.is_empty() => "Its name or id".to_owned(),
        doc => strip_markdown_links(doc).replace('\n', " "),
    };
    let mut argument = Arg::new(field.name)
        .help(help.trim_end_matches('.').to_owned())
        .value_name(argument_values::value_placeholder_for_help(field));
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

fn strip_markdown_links(text: &str) -> String {
    let mut plain = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('[') {
        let Some((words, after)) = after.split_once(']') else {
            break;
        };
        plain.push_str(before);
        plain.push_str(words);
        rest = match after.strip_prefix('(') {
            Some(after) => after.split_once(')').map_or(after, |(_, after)| after),
            None => after,
        };
    }
    plain + rest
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

    #[test]
    fn markdown_links_are_replaced_by_their_text() {
        let text = "See [`Key`](crate::Key), [Error] and [here](x).";
        assert_eq!(strip_markdown_links(text), "See `Key`, Error and here.");
    }
}
