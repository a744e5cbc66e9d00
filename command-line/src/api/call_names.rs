//! Finds the call that the first words of an API command name, however the user has spelled them.
//!
//! It accepts dashes or underscores, singular or plural resources, and the names of the MAAS CLI, such as `read`.

use std::collections::BTreeMap;
use std::ffi::OsString;

use crate::api::{ApiCommand, ApiCommands, aliases};

type Rule = for<'a> fn(&Typed<'a>) -> Option<CallName<'a>>;

/// The first rule that finds a call decides.
const RULES: [Rule; 8] = [
    // `machines release`
    find_renamed_call,
    // `files read notes.txt`
    find_file_content,
    // `version`
    find_call_of_client,
    // `machine power-on`
    |typed| find_call_of_resource(typed, typed.call()),
    // `users whoami`
    |typed| find_shared_call(typed, typed.call()),
    // The same two for an alias, as in `machines ls`.
    |typed| find_call_of_resource(typed, typed.alias()?),
    |typed| find_shared_call(typed, typed.alias()?),
    // `machine rescue`
    complete_unique_prefix,
];

/// MAAS CLI commands that have other names here: its resource and call, followed by ours.
const MAAS_CLI_CALLS: [(&str, &str); 10] = [
    ("account create_authorisation_token", "api_keys create"),
    ("account delete_authorisation_token", "api_keys delete"),
    ("account list_authorisation_tokens", "api_keys list"),
    ("account update_token_name", "api_keys rename"),
    ("boot_resources import", "boot_resources start_import"),
    ("discoveries clear_by_mac_and_ip", "discoveries delete"),
    ("machines release", "machines release_many"),
    ("maas get_config", "configuration get"),
    ("maas set_config", "configuration set"),
    ("version read", " version"),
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

/// The first words of a command, with underscores for dashes.
struct Typed<'a> {
    known: &'a ApiCommands,
    resource: &'a str,
    word: &'a str,
    /// The word after the call, as it was typed.
    operand: Option<&'a str>,
    /// The resources that the first word can mean.
    resources: Vec<&'a str>,
}

impl<'a> Typed<'a> {
    /// The MAAS CLI has `read` for one object and for a list.
    fn call(&self) -> &'a str {
        match self.word {
            "read" if self.resource.ends_with('s') => "list",
            "read" => "get",
            word => word,
        }
    }

    fn alias(&self) -> Option<&'a str> {
        aliases::resolve_subcommand_alias(self.call())
    }
}

/// The canonical name of a call. Calls of the client itself have an empty resource.
struct CallName<'a> {
    resource: &'a str,
    call: &'a str,
    /// The number of input words that named the call.
    words: usize,
}

impl<'a> CallName<'a> {
    const fn new(resource: &'a str, call: &'a str) -> Self {
        Self {
            resource,
            call,
            words: 2,
        }
    }
}

/// Replaces the resource and call with their canonical names. Also returns the command, if it exists, and the number of
/// words that name it.
pub(crate) fn canonicalize_subcommand_names(
    mut words: Vec<OsString>,
    known: &ApiCommands,
) -> (Vec<OsString>, Option<(&ApiCommand, usize)>) {
    let texts = words.iter().map_while(|word| word.to_str());
    let texts = Vec::from_iter(texts.take(3).map(str::to_owned));
    let [resource, word] = [0, 1].map(|at| {
        texts
            .get(at)
            .map_or_else(String::new, |it| it.replace('-', "_"))
    });
    let typed = Typed {
        known,
        resource: &resource,
        word: &word,
        operand: texts.get(2).map(String::as_str),
        resources: find_resources_matching_user_spelling(known, &resource),
    };

    let named = RULES.iter().find_map(|rule| rule(&typed));
    let named = named.unwrap_or_else(|| name_nearest_resource(&typed));
    let names = [named.resource, named.call];
    let Some(found) = known.get(named.resource).and_then(|it| it.get(named.call)) else {
        for (word, text) in words.iter_mut().zip(names) {
            if !text.is_empty() && !text.starts_with('_') {
                *word = text.replace('_', "-").into();
            }
        }
        return (words, None);
    };

    let names = names.into_iter().filter(|word| !word.is_empty());
    let names: Vec<OsString> = names.map(|word| word.replace('_', "-").into()).collect();
    let count = names.len();
    words.splice(..named.words, names);
    (words, Some((found, count)))
}

fn find_renamed_call<'a>(typed: &Typed<'a>) -> Option<CallName<'a>> {
    let is_typed = |name: &str| name.split_once(' ') == Some((typed.resource, typed.word));
    let (_, ours) = MAAS_CLI_CALLS.iter().find(|(theirs, _)| is_typed(theirs))?;
    let (resource, call) = ours.split_once(' ')?;
    Some(CallName::new(resource, call))
}

/// In the MAAS CLI, `files read` lists the files. With a file name or `--help`, it is our call of that name.
fn find_file_content<'a>(typed: &Typed<'a>) -> Option<CallName<'a>> {
    let operand = typed.operand?;
    let is_name = !operand.is_empty() && !operand.contains('=') && !operand.starts_with('-');
    let is_ours = is_name || ["--help", "-h"].contains(&operand);
    (is_ours && (typed.resource, typed.word) == ("files", "read"))
        .then_some(CallName::new("files", "read"))
}

fn find_call_of_client<'a>(typed: &Typed<'a>) -> Option<CallName<'a>> {
    let is_known = typed.known.get("")?.contains_key(typed.resource);
    is_known.then_some(CallName {
        words: 1,
        ..CallName::new("", typed.resource)
    })
}

/// The resource that is spelled exactly as it was typed comes first.
fn find_call_of_resource<'a>(typed: &Typed<'a>, call: &str) -> Option<CallName<'a>> {
    let exact = typed
        .resources
        .iter()
        .filter(|name| **name == typed.resource);
    exact.chain(&typed.resources).find_map(|name| {
        let call = find_api_call_by_name(&typed.known[*name], call)?;
        Some(CallName::new(name, call))
    })
}

/// Tries the calls of the client and of nodes after the name of any resource. Devices are nodes.
fn find_shared_call<'a>(typed: &Typed<'a>, call: &str) -> Option<CallName<'a>> {
    typed.resources.first()?;
    let is_node = typed.resources.iter().any(|it| NODE_RESOURCES.contains(it));
    ["", "nodes"].into_iter().find_map(|name| {
        match find_api_call_by_name(typed.known.get(name)?, call)? {
            // `events delete node02` must not delete the machine.
            "delete" => None,
            // `node-results node02` must not show the machine.
            "get" if !is_node => None,
            call => Some(CallName::new(name, call)),
        }
    })
}

fn complete_unique_prefix<'a>(typed: &Typed<'a>) -> Option<CallName<'a>> {
    let call = typed.call();
    let prefix = format!("{call}_");
    let mut longer = typed.resources.iter().flat_map(|name| {
        let calls = typed.known[*name]
            .keys()
            .filter(|it| it.starts_with(&prefix));
        calls.map(move |call| CallName::new(name, call))
    });

    let may_complete = !call.is_empty() && !NEVER_COMPLETED.contains(&call);
    longer
        .next()
        .filter(|_| may_complete && longer.next().is_none())
}

/// For a call that does not exist, so that the error lists the calls of the resource that was meant.
fn name_nearest_resource<'a>(typed: &Typed<'a>) -> CallName<'a> {
    let is_exact = typed.resources.contains(&typed.resource);
    let nearest = typed.resources.first().filter(|_| !is_exact);
    CallName::new(nearest.unwrap_or(&typed.resource), typed.call())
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

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::path::Path;

    use serde_json::Value;

    use super::*;
    use crate::api::{self, list_api_call_arguments, maas_cli_syntax};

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
