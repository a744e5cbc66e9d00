//! Rewrites the arguments of an API command to the canonical names and order that clap expects.
//!
//! It accepts dashes or underscores, singular or plural resources, and the names of the MAAS CLI, such as `read`.
//! Positional arguments can also be given as options, such as `--hostname node09`. Values are not changed.

use std::collections::BTreeMap;
use std::ffi::OsString;

use sdk_transport::definition::{Field, Type};

use crate::api::{ApiCommand, ApiCommands, aliases, list_api_call_arguments, maas_cli_syntax};

/// MAAS CLI commands that have other names here: its resource and call, followed by ours.
const MAAS_CLI_CALLS: [(&str, &str, &str, &str); 10] = [
    (
        "account",
        "create_authorisation_token",
        "api_keys",
        "create",
    ),
    (
        "account",
        "delete_authorisation_token",
        "api_keys",
        "delete",
    ),
    ("account", "list_authorisation_tokens", "api_keys", "list"),
    ("account", "update_token_name", "api_keys", "rename"),
    ("boot_resources", "import", "boot_resources", "start_import"),
    (
        "discoveries",
        "clear_by_mac_and_ip",
        "discoveries",
        "delete",
    ),
    ("machines", "release", "machines", "release_many"),
    ("maas", "get_config", "configuration", "get"),
    ("maas", "set_config", "configuration", "set"),
    ("version", "read", "", "version"),
];

/// Resource aliases and their targets, both in the form that [`singularize_resource_name`] returns.
const RESOURCE_ALIASES: [(&str, &str); 22] = [
    ("account", "cloudaccount"),
    ("bcachecacheset", "cacheset"),
    ("config", "configuration"),
    ("controller", "rackcontroller"),
    ("disk", "blockdevice"),
    ("dn", "dnsresource"),
    ("dnsresourcerecord", "dnsrecord"),
    ("host", "machine"),
    ("image", "bootresource"),
    ("ip", "ipaddresse"),
    ("key", "sshkey"),
    ("log", "event"),
    ("nic", "interface"),
    ("pcg", "gateway"),
    ("pod", "vmhost"),
    ("pool", "resourcepool"),
    ("profile", "clusterprofile"),
    ("rack", "rackcontroller"),
    ("repo", "packagerepository"),
    ("server", "machine"),
    ("setting", "configuration"),
    ("usergroup", "group"),
];

/// The resources whose objects are nodes.
const NODE_RESOURCES: [&str; 10] = [
    "device",
    "devices",
    "machine",
    "machines",
    "node",
    "nodes",
    "rack_controller",
    "rack_controllers",
    "region_controller",
    "region_controllers",
];

/// Words that are never completed, because the longer call would disrupt something else than they say.
const NEVER_COMPLETED: [&str; 8] = [
    "apply_profile",
    "delete_node",
    "force",
    "remove_backup",
    "replace_namespace",
    "scale_node",
    "set_os",
    "update_node",
];

/// An error in the arguments of an API command.
pub(crate) struct UsageError {
    /// The words that name the command.
    pub(crate) call: Vec<OsString>,
    pub(crate) message: String,
}

/// Returns the canonical form of the arguments after `maas` or `palette`.
pub(crate) fn normalize_api_arguments(
    words: Vec<OsString>,
    known: &ApiCommands,
) -> Result<Vec<OsString>, UsageError> {
    if let Some(word) = words.first()
        && (word == "login" || word == "logout")
    {
        return Err(UsageError {
            call: Vec::new(),
            message: format!(
                "`{0}` is a top-level command: run `palette-maas {0}`, or use MAAS_URL and MAAS_API_KEY",
                word.to_string_lossy()
            ),
        });
    }

    let (mut normalized, call) =
        canonicalize_subcommand_names(aliases::expand_api_aliases(words, known), known);
    let Some((call, names)) = call else {
        return Ok(normalized);
    };

    let values = normalized.split_off(names);
    let arguments = list_api_call_arguments(call);
    // With `--help`, the other arguments are ignored.
    if ends_with_help_flag(&values, &arguments) {
        normalized.push("--help".into());
        return Ok(normalized);
    }

    let values = maas_cli_syntax::convert_extra_positional_to_option(values, &arguments, call);
    let values = maas_cli_syntax::convert_key_value_pairs_to_options(values, call, &arguments);
    match values.and_then(|values| convert_options_to_positionals(values, &arguments)) {
        Ok(values) => normalized.extend(values),
        Err(message) => {
            return Err(UsageError {
                call: normalized,
                message,
            });
        }
    }
    Ok(normalized)
}

/// Whether the last word is `--help` and is not the value of an option.
fn ends_with_help_flag(words: &[OsString], arguments: &[(&'static Field, bool)]) -> bool {
    let Some((last, before)) = words.split_last() else {
        return false;
    };
    let before = before.last().and_then(|word| word.to_str());
    let has_value = before.is_some_and(|word| option_consumes_next_argument(word, arguments));
    last == "--help" && !has_value
}

/// Replaces the resource and call with their canonical names. Also returns the command, if it exists, and the number of
/// words that name it.
pub(crate) fn canonicalize_subcommand_names(
    mut words: Vec<OsString>,
    known: &ApiCommands,
) -> (Vec<OsString>, Option<(&ApiCommand, usize)>) {
    let mut texts = words.iter().map_while(|word| word.to_str());
    let mut next = || texts.next().unwrap_or_default().replace('-', "_");
    let first = next();
    let second = next();
    let third = next();

    let mut named = CallName::from_user_spelling(known, &first, &second);
    // In the MAAS CLI, `files read` lists the files. With a file name or `--help`, it is our call of that name.
    let has_operand = !third.is_empty()
        && !third.contains('=')
        && words
            .get(2)
            .is_some_and(|word| !word.to_string_lossy().starts_with('-'));
    let wants_help = words
        .get(2)
        .is_some_and(|word| word == "--help" || word == "-h");
    if first == "files" && second == "read" && (has_operand || wants_help) {
        named.call = second;
    }

    let resource = named.resource;
    let call = named.call;
    let found = known.get(&*resource).and_then(|calls| calls.get(&*call));
    let Some(found) = found else {
        for (word, text) in words.iter_mut().zip([&resource, &call]) {
            if !text.is_empty() && !text.starts_with('_') {
                *word = text.replace('_', "-").into();
            }
        }
        return (words, None);
    };

    let names = [resource, call].into_iter().filter(|word| !word.is_empty());
    let names: Vec<OsString> = names.map(|word| word.replace('_', "-").into()).collect();
    let count = names.len();
    words.splice(..named.words, names);
    (words, Some((found, count)))
}

/// The canonical name of a call. Calls of the client itself have an empty resource.
struct CallName {
    resource: String,
    call: String,
    /// The number of input words that named the call.
    words: usize,
}

impl CallName {
    fn from_user_spelling(known: &ApiCommands, resource: &str, call: &str) -> Self {
        let named = |resource: &str, call: &str, words| Self {
            resource: resource.to_owned(),
            call: call.to_owned(),
            words,
        };

        let mut others = MAAS_CLI_CALLS.iter();
        let is_match = |(alias, its, ..): &&(&str, &str, _, _)| (*alias, *its) == (resource, call);
        if let Some((_, _, resource, call)) = others.find(is_match) {
            return named(resource, call, 2);
        }
        let of_client = known.get("");
        if of_client.is_some_and(|calls| calls.contains_key(resource)) {
            return named("", resource, 1);
        }

        let is_singular = !resource.ends_with('s');
        let similar = find_resources_matching_user_spelling(known, resource);
        let typed = match call {
            "read" if is_singular => "get",
            "read" => "list",
            call => call,
        };

        let exact: Vec<_> = similar.iter().filter(|name| **name == resource).collect();
        for typed in [Some(typed), aliases::resolve_subcommand_alias(typed)]
            .into_iter()
            .flatten()
        {
            for name in exact.iter().copied().chain(&similar) {
                if let Some(call) = find_api_call_by_name(&known[*name], typed) {
                    return named(name, call, 2);
                }
            }

            // Try the calls of the client and of nodes, as in `users whoami`. Devices are nodes.
            for name in ["", "nodes"] {
                if let Some(call) = known
                    .get(name)
                    .and_then(|calls| find_api_call_by_name(calls, typed))
                    && !similar.is_empty()
                    // `events delete node02` must not delete the machine.
                    && call != "delete"
                    // `node-results node02` must not show the machine.
                    && (call != "get" || similar.iter().any(|name| NODE_RESOURCES.contains(name)))
                {
                    return named(name, call, 2);
                }
            }
        }

        // Accept a unique prefix, such as `rescue` for `rescue-mode`.
        let begin = format!("{typed}_");
        let mut longer = similar.iter().flat_map(|name| {
            let calls = known[*name].keys().filter(|call| call.starts_with(&begin));
            calls.map(move |call| (*name, *call))
        });
        let may_complete = !typed.is_empty() && !NEVER_COMPLETED.contains(&typed);
        if let (true, Some((name, call)), None) = (may_complete, longer.next(), longer.next()) {
            return named(name, call, 2);
        }

        match similar.first().copied() {
            Some(nearest) if !similar.contains(&resource) => named(nearest, typed, 2),
            _ => named(resource, typed, 2),
        }
    }
}

/// Returns the resources that a spelling such as `sshkeys`, `node-scripts` or `pod` can refer to.
pub(crate) fn find_resources_matching_user_spelling<'a>(
    known: &'a ApiCommands,
    typed: &str,
) -> Vec<&'a str> {
    let typed = singularize_resource_name(typed);
    let mut others = RESOURCE_ALIASES.iter();
    let other = others.find(|(alias, _)| *alias == typed);
    let short = typed.strip_prefix("node").filter(|short| !short.is_empty());
    let names = [Some(&*typed), other.map(|(_, canonical)| *canonical), short];
    let with_stem = |name: &str| -> Vec<&'a str> {
        let found = known
            .keys()
            .filter(|resource| !resource.is_empty() && singularize_resource_name(resource) == name);
        found.copied().collect()
    };
    let mut found = names.into_iter().flatten().map(with_stem);
    found.find(|found| !found.is_empty()).unwrap_or_default()
}

/// Removes underscores and the plural ending, so that `ssh_keys` and `sshkey` are equal.
pub(crate) fn singularize_resource_name(name: &str) -> String {
    let name = name.replace('_', "");
    let one = name.strip_suffix("ies").map(|stem| format!("{stem}y"));
    one.unwrap_or_else(|| name.trim_end_matches('s').to_owned())
}

/// Finds a call by its name or by its MAAS operation name.
fn find_api_call_by_name(
    calls: &BTreeMap<&'static str, ApiCommand>,
    typed: &str,
) -> Option<&'static str> {
    let exists = |name: &str| calls.get_key_value(name).map(|(name, _)| *name);
    let sends = |known: &&ApiCommand| {
        let operation = known.call.operation.as_ref();
        operation.is_some_and(|operation| operation.op == Some(typed))
    };
    exists(typed)
        .or_else(|| Some(calls.values().find(sends)?.call.function))
        .or_else(|| exists(typed.strip_prefix("get_")?))
}

/// Moves positional arguments that were given as options into their positions. Without any, the words are unchanged.
fn convert_options_to_positionals(
    words: Vec<OsString>,
    arguments: &[(&'static Field, bool)],
) -> Result<Vec<OsString>, String> {
    let positions: Vec<&Field> = arguments
        .iter()
        .filter(|(_, is_positional)| *is_positional)
        .map(|(field, _)| *field)
        .collect();

    let mut named: BTreeMap<usize, Vec<OsString>> = BTreeMap::new();
    let mut options = Vec::new();
    let mut others = Vec::new();
    let mut rest = words.iter().cloned();
    while let Some(word) = rest.next() {
        let text = word.to_string_lossy();
        if text == "--" {
            others.extend(rest.by_ref());
            break;
        }
        let Some(option) = text.strip_prefix('-').filter(|text| !text.is_empty()) else {
            others.push(word);
            continue;
        };

        let (name, value) = match option.split_once('=') {
            Some((name, value)) => (name, Some(OsString::from(value))),
            None => (option, None),
        };
        let name = name.trim_start_matches('-').replace('-', "_");
        match positions.iter().position(|field| field.name == name) {
            Some(place) => {
                let value = value.or_else(|| rest.next());
                named.entry(place).or_default().extend(value);
            }
            None => {
                let has_value = value.is_none() && option_takes_value(&name, arguments);
                options.push(word);
                options.extend(has_value.then(|| rest.next()).flatten());
            }
        }
    }
    if named.is_empty() {
        return Ok(words);
    }

    let mut others = others.into_iter();
    let mut values = Vec::new();
    for (place, field) in positions.iter().enumerate() {
        match (named.remove(&place), others.next()) {
            (Some(named), other) => {
                values.extend(named);
                others = other
                    .into_iter()
                    .chain(others)
                    .collect::<Vec<_>>()
                    .into_iter();
            }
            (None, Some(other)) => values.push(other),
            (None, None) if field.kind.required().1 => values.push(OsString::new()),
            (None, None) => {
                let name = field.name.to_uppercase();
                return Err(format!(
                    "the following required arguments were not provided: <{name}>"
                ));
            }
        }
    }

    values.extend(others);
    options.push("--".into());
    options.extend(values);
    Ok(options)
}

pub(crate) fn option_consumes_next_argument(
    word: &str,
    arguments: &[(&'static Field, bool)],
) -> bool {
    let option = word
        .strip_prefix('-')
        .filter(|option| !option.contains('='));
    option.is_some_and(|option| {
        let name = option.trim_start_matches('-').replace('-', "_");
        option_takes_value(&name, arguments)
    })
}

/// Whether the option with this name takes a value.
fn option_takes_value(name: &str, arguments: &[(&'static Field, bool)]) -> bool {
    let is_flag = [
        "h",
        "help",
        "no_headers",
        "show_secrets",
        "ignore_not_found",
        "tenant",
        "without_maas",
        "y",
        "yes",
        "auto_approve",
    ]
    .contains(&name);
    let mut fields = arguments.iter().map(|(field, _)| field);
    let field = fields.find(|field| field.name == name);
    !is_flag && field.is_none_or(|field| !matches!(field.kind.required().0, Type::Boolean))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::path::Path;

    use serde_json::Value;

    use super::*;
    use crate::api;

    fn load_json_test_fixture(name: &str) -> Value {
        let file = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../tests/recordings")
            .join(name);
        serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap()
    }

    /// Converts `BlockDevicesHandler` to `block-devices`, as the MAAS CLI does.
    fn to_kebab_case(handler: &str) -> String {
        let name = handler.trim_end_matches("Handler");
        let letters = name.char_indices().flat_map(|(place, character)| {
            let is_word = character.is_uppercase() && name[..place].ends_with(char::is_lowercase);
            let dash = is_word.then_some('-');
            dash.into_iter().chain(character.to_lowercase())
        });
        letters.collect()
    }

    #[test]
    fn maas_cli_commands_and_parameters_are_recognized() {
        let known_differences = [
            // MAAS removed these long ago.
            "network connect-macs: none",
            "network delete: none",
            "network disconnect-macs: none",
            "network update: none",
            "networks create: none",
            // `files read` returns the content.
            "files get: file.get",
            // The SDK takes the FQDN.
            "dnsresource update: name",
            "dnsresource update: domain",
            "dnsresources create: name",
            "dnsresources create: domain",
            "dnsresource-records create: name",
            "dnsresource-records create: domain",
            // MAAS expects other parameters than it documents.
            "device set-workload-annotations: key",
            "machine set-workload-annotations: key",
            "machine mount-special: mount_option",
            "ipaddresses reserve: ip_address",
            "rack-controllers power-parameters: id",
            // The option is `--mac-address`.
            "discoveries clear-by-mac-and-ip: mac",
            // The response always includes these.
            "subnet statistics: include_ranges",
            "subnet statistics: include_suggestions",
        ];

        let known = api::group_api_calls_by_resource::<maas_client::Client>();
        let parameters = load_json_test_fixture("parameters-3.7.3.json");
        let parameters = parameters["calls"].as_array().unwrap();
        let mut mismatches = Vec::new();
        for described in load_json_test_fixture("endpoints-3.7.3.json")
            .as_array()
            .unwrap()
        {
            let text = |name: &str| described[name].as_str().unwrap_or_default();
            let (resource, action) = (
                to_kebab_case(text("resource")),
                text("action").replace('_', "-"),
            );
            let path = text("path").trim_start_matches("/MAAS/api/2.0/");
            let typed = format!("{resource} {action}");

            let words = vec![resource.into(), action.into()];
            let Some((found, _)) = canonicalize_subcommand_names(words, &known).1 else {
                mismatches.push(format!("{typed}: none"));
                continue;
            };
            if let Some(operation) = &found.call.operation
                && (operation.op.unwrap_or_default() != text("op")
                    || operation.method != text("method"))
            {
                mismatches.push(format!("{typed}: {}", found.call.name));
            }

            let arguments = list_api_call_arguments(found);
            let is_match = |call: &&Value| {
                call["path"] == path
                    && call["method"] == described["method"]
                    && call["op"].as_str().unwrap_or_default() == text("op")
            };
            let call = parameters.iter().find(is_match);
            let names = call.and_then(|call| call["parameters"].as_array());
            for parameter in names.into_iter().flatten() {
                let name = parameter["name"].as_str().unwrap();
                if parameter["in"] != "path"
                    && maas_cli_syntax::find_argument_by_name(name, &arguments).is_none()
                {
                    mismatches.push(format!("{typed}: {name}"));
                }
            }
        }

        mismatches.retain(|mismatch| !known_differences.contains(&&**mismatch));
        assert_eq!(mismatches, Vec::<String>::new());
    }

    /// Returns each resource and partial word that reaches a disruptive call, and that call.
    fn disruptive_completions(package: &str, known: &ApiCommands) -> Vec<String> {
        let disruptive = include_str!("../../clippy.toml");
        let names = known.values().flat_map(BTreeMap::keys);
        let words: BTreeSet<&str> = names
            .flat_map(|name| name.match_indices('_').map(|(end, _)| &name[..end]))
            .collect();

        let mut found = Vec::new();
        for resource in known.keys().filter(|resource| !resource.is_empty()) {
            for word in &words {
                let typed = vec![resource.into(), word.into()];
                let Some((command, _)) = canonicalize_subcommand_names(typed, known).1 else {
                    continue;
                };
                let call = command.call.function;
                let path = format!("\"{package}::{}::{call}\"", command.class);
                let is_named =
                    call == *word || aliases::resolve_subcommand_alias(word) == Some(call);
                if disruptive.contains(&path) && !is_named {
                    found.push(format!(
                        "{} {word}: {call}",
                        singularize_resource_name(resource)
                    ));
                }
            }
        }
        found.sort();
        found.dedup();
        found
    }

    /// Review a new entry: the call must only add something, or act on the object that the words name.
    /// Otherwise, extend `NEVER_COMPLETED`.
    #[test]
    fn completion_reaches_only_reviewed_disruptive_calls() {
        let maas = api::group_api_calls_by_resource::<maas_client::Client>();
        let palette = api::group_api_calls_by_resource::<palette_client::Client>();
        let mut found = disruptive_completions("maas_client", &maas);
        found.extend(disruptive_completions("palette_client", &palette));
        let reviewed = [
            "machine clone: clone_to",
            "machine exit: exit_rescue_mode",
            "machine exit_rescue: exit_rescue_mode",
            "machine release: release_many",
            "machine rescue: rescue_mode",
            "machine restore_default: restore_default_configuration",
            "machine restore_networking: restore_networking_configuration",
            "machine restore_storage: restore_storage_configuration",
            "machine set_storage: set_storage_layout",
            "cloudconfig create: create_node_pool",
            "cloudconfig create_node: create_node_pool",
            "cloudconfig set_ntp: set_ntp_servers",
            "cloudconfig set_ssh: set_ssh_keys",
            "cluster add_node: add_node_pool",
            "cluster approve: approve_repave",
            "cluster renew: renew_certificates",
            "cluster scale: scale_node_pool",
            "cluster set_os_patch: set_os_patch_policy",
            "clustergroup replace: replace_profiles",
            "gateway apply: apply_updates",
            "gateway delete_in: delete_in_use",
            "nodepool cordon: cordon_machine",
        ];
        assert_eq!(found, reviewed);
    }
}
