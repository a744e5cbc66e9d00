//! Aliases for users of `kubectl`, `gh`, `docker` and the MAAS UI, such as `get machines` and `machine reboot`.
//!
//! An alias applies only if no resource or call has that name.

use std::ffi::OsString;

use clap::{Arg, Command, ValueEnum};

use crate::api::call_names::{
    canonicalize_subcommand_names, find_resources_matching_user_spelling, singularize_resource_name,
};
use crate::api::{self, ApiCommands};
use crate::help;
use crate::output::format::Format;

/// Call names and their aliases.
const CALL_ALIASES: [(&str, &[&str]); 26] = [
    ("get", &["info", "inspect", "show", "status", "view"]),
    ("list", &["ls"]),
    ("create", &["add", "make", "new"]),
    ("delete", &["del", "destroy", "remove", "rm"]),
    ("update", &["change", "edit", "modify", "patch", "set"]),
    ("find", &["search"]),
    ("power_cycle", &["cycle", "reboot", "reset", "restart"]),
    ("power_off", &["off", "poweroff", "shutdown", "stop"]),
    ("power_on", &["boot", "on", "poweron", "start"]),
    ("events", &["history", "log", "logs"]),
    ("diagnose", &["debug", "why"]),
    ("block_devices", &["disks", "drives"]),
    ("interfaces", &["ifaces", "network", "nics"]),
    ("add_tag", &["label", "tag"]),
    ("remove_tag", &["unlabel", "untag"]),
    ("mark_broken", &["break", "broken"]),
    ("mark_fixed", &["fix", "fixed"]),
    ("set_storage_layout", &["layout", "storage_layout"]),
    ("set_workload_annotations", &["annotate", "note"]),
    ("query_power_state", &["power_state"]),
    ("script_results", &["results"]),
    ("start_import", &["sync"]),
    ("back_up", &["backup"]),
    ("set_tags", &["tags"]),
    ("statistics", &["stats"]),
    ("nodes", &["machines"]),
];

/// Machine calls that also work as top-level commands, such as `deploy node09`.
const MACHINE_SHORTCUTS: [&str; 12] = [
    "commission",
    "deploy",
    "diagnose",
    "lock",
    "power-cycle",
    "power-off",
    "power-on",
    "reboot",
    "release",
    "restart",
    "shutdown",
    "unlock",
];

/// Verbs that can precede the resource, as in `kubectl get machines`.
const KUBECTL_VERBS: [&str; 4] = ["get", "list", "ls", "show"];

/// Options that Terraform spells with one dash.
const TERRAFORM_OPTIONS: [&str; 3] = ["-auto-approve", "-detailed-exitcode", "-out"];

pub(crate) fn resolve_subcommand_alias(typed: &str) -> Option<&'static str> {
    let found = CALL_ALIASES
        .iter()
        .find(|(_, others)| others.contains(&typed));
    found.map(|(name, _)| *name)
}

/// Expands top-level shortcuts such as `machines list`, `get clusters` and `deploy node09` to full commands.
pub(crate) fn expand_top_level_aliases(mut words: Vec<OsString>) -> Vec<OsString> {
    let root = help::build_cli();
    let Some(&index) = positional_indices(&words, &root).first() else {
        if let [_, only] = &mut *words
            && *only == "-v"
        {
            *only = "--version".into();
        }
        return words;
    };

    let text = |index: usize| {
        words
            .get(index)
            .and_then(|word| word.to_str())
            .unwrap_or_default()
    };
    let first = text(index).to_owned();
    let second = text(index + 1).to_owned();
    if first == "kubeconfig" {
        return rewrite_kubeconfig_output_flag(words);
    }

    // `help COMMAND` and `pools help COMMAND` print the same page as `--help`.
    let is_group = root
        .find_subcommand(&first)
        .is_some_and(Command::has_subcommands);
    if first == "help" || is_group && second == "help" {
        words.remove(index + usize::from(is_group));
        words.push("--help".into());
        return expand_top_level_aliases(words);
    }

    if let Some(command) = root.find_subcommand(&first) {
        return match command.get_name() {
            "describe" => rewrite_describe_kind(words, index, command),
            name if help::is_api_command(name) => words,
            _ => rewrite_terraform_options(words),
        };
    }

    let maas = api::group_api_calls_by_resource::<maas_client::Client>();
    let is_call = |call: &str| {
        let named = vec![OsString::from("nodes"), OsString::from(call)];
        canonicalize_subcommand_names(named, &maas).1.is_some()
    };
    // `nodes NAME` shows the nodes of a cluster or of machine pools.
    let has_no_operand = second.is_empty() || second.starts_with('-');
    if first == "nodes" && !has_no_operand && !is_call(&second) {
        words[index] = "status".into();
        return words;
    }

    // `create -f FILE`, as in kubectl.
    if first == "create" && words.iter().any(|word| word == "-f") {
        words[index] = "apply".into();
        return words;
    }

    if first == "version" {
        words[index] = "--version".into();
        return words;
    }

    let is_verb = KUBECTL_VERBS.contains(&&*first) && !second.is_empty();
    let resource = if is_verb { &second } else { &first };
    if let Some(api) = find_api_offering_resource(resource, &maas) {
        if is_verb {
            let has_value = words
                .get(index + 2)
                .is_some_and(|word| !starts_with_dash(word));
            words[index] = second.into();
            words[index + 1] = if has_value { "get" } else { "list" }.into();
        }
        words.insert(index, api.into());
    } else if MACHINE_SHORTCUTS.contains(&&*first) {
        words.splice(index..index, ["maas".into(), "machine".into()]);
    }

    words
}

/// Rewrites `kubeconfig -o FILE` to `--write FILE`, because a kubeconfig has only one format.
fn rewrite_kubeconfig_output_flag(mut words: Vec<OsString>) -> Vec<OsString> {
    let is_file = |word: &OsString| {
        let text = word.to_string_lossy();
        Format::from_str(&text, true).is_err()
    };
    let option = words
        .iter()
        .position(|word| word == "-o" || word == "--output");
    if let Some(index) = option.filter(|index| words.get(index + 1).is_some_and(is_file)) {
        words[index] = "--write".into();
    }
    words
}

/// Rewrites `-out FILE`, `-out=FILE` and the other [`TERRAFORM_OPTIONS`] to their spelling with two dashes.
fn rewrite_terraform_options(mut words: Vec<OsString>) -> Vec<OsString> {
    let mut is_value = false;
    for word in words.iter_mut().take_while(|word| *word != "--") {
        let text = word.to_string_lossy();
        let name = text.split('=').next().unwrap_or_default();
        if !is_value && TERRAFORM_OPTIONS.contains(&name) {
            let mut long = OsString::from("-");
            long.push(&word);
            *word = long;
        }
        // Only the value of this option can start with a dash.
        is_value = word == "--sort-by";
    }
    words
}

/// Rewrites kubectl's `describe KIND NAME`. A single operand is always a name, so a cluster can be named `machine`.
fn rewrite_describe_kind(
    mut words: Vec<OsString>,
    index: usize,
    describe: &Command,
) -> Vec<OsString> {
    let [kind, name] = positional_indices(&words[index..], describe)[..] else {
        return words;
    };
    let kind = index + kind;
    match words[kind].to_str().unwrap_or_default() {
        "machine" | "machines" | "node" | "nodes" => {
            words.remove(kind);
            words.splice(index..index, ["maas".into(), "machine".into()]);
        }
        "cluster" | "clusters" => drop(words.remove(kind)),
        "profile" | "profiles" | "cluster-profile" | "cluster-profiles" => {
            let name = &mut words[index + name];
            if !std::path::Path::new(name).is_file() {
                *name = format!("profile/{}", name.display()).into();
            }
            words.remove(kind);
        }
        _ => {}
    }
    words
}

/// Returns the indices of the words that are neither options of `command` nor their values. The first word is the
/// name of the command.
pub(crate) fn positional_indices(words: &[OsString], command: &Command) -> Vec<usize> {
    let takes_value = |word: &str| {
        let is_named = |option: &&Arg| match word.strip_prefix("--") {
            Some(long) => option.get_long() == Some(long),
            None => option
                .get_short()
                .is_some_and(|short| word == format!("-{short}")),
        };
        let option = command.get_arguments().find(is_named);
        option.is_some_and(|option| option.get_action().takes_values())
    };
    let mut indices = Vec::new();
    let mut index = 1;
    while let Some(word) = words.get(index) {
        if !starts_with_dash(word) {
            indices.push(index);
        } else if word.to_str().is_some_and(takes_value) {
            index += 1;
        }
        index += 1;
    }
    indices
}

/// Returns `maas` or `palette` if that API has a resource with this name or alias, such as `machine`.
pub(crate) fn api_of_resource(word: &str) -> Option<&'static str> {
    let word = word.replace('-', "_");
    let has_it =
        |known: ApiCommands| !find_resources_matching_user_spelling(&known, &word).is_empty();
    if has_it(api::group_api_calls_by_resource::<maas_client::Client>()) {
        Some("maas")
    } else {
        has_it(api::group_api_calls_by_resource::<palette_client::Client>()).then_some("palette")
    }
}

fn find_api_offering_resource(resource: &str, maas: &ApiCommands) -> Option<&'static str> {
    let resource = resource.replace('-', "_");
    if is_known_api_resource(&resource, maas) {
        return Some("maas");
    }
    is_known_api_resource(
        &resource,
        &api::group_api_calls_by_resource::<palette_client::Client>(),
    )
    .then_some("palette")
}

fn is_known_api_resource(resource: &str, known: &ApiCommands) -> bool {
    let of_client = known
        .get("")
        .is_some_and(|calls| calls.contains_key(resource));
    !resource.is_empty()
        && (of_client || !find_resources_matching_user_spelling(known, resource).is_empty())
}

fn starts_with_dash(word: &OsString) -> bool {
    word.as_encoded_bytes().starts_with(b"-")
}

/// Expands aliases in the arguments after `maas` or `palette`.
pub(crate) fn expand_api_aliases(mut words: Vec<OsString>, known: &ApiCommands) -> Vec<OsString> {
    if let Some(selector) = words.iter_mut().find(|word| *word == "-l") {
        *selector = "--tags".into();
    }

    if let Some(index) = words.iter().take(2).position(|word| word == "help") {
        words.remove(index);
        words.push("--help".into());
        return words;
    }

    let text = |index: usize| {
        words
            .get(index)
            .and_then(|word| word.to_str())
            .unwrap_or_default()
    };
    let resource = text(0).to_owned();
    let call = text(1).to_owned();
    if resource.is_empty() {
        return words;
    }
    let found = find_resources_matching_user_spelling(known, &resource.replace('-', "_"));
    let Some(first) = found.first() else {
        return words;
    };

    let has_keyless_list = |name: &&str| {
        known[*name]
            .get("list")
            .is_some_and(|list| list.keys.is_empty())
    };
    if known
        .get("")
        .is_some_and(|calls| calls.contains_key(&*resource.replace('-', "_")))
    {
        return words;
    }

    let is_call = |call: &str| {
        let named = vec![OsString::from(&resource), OsString::from(call)];
        canonicalize_subcommand_names(named, known).1.is_some()
    };
    let asks_for_help = words.iter().any(|word| word == "--help" || word == "-h");
    if call.is_empty() || call.starts_with('-') {
        let is_list = resource.ends_with('s') && found.iter().any(has_keyless_list);
        if is_list && !asks_for_help {
            words.insert(1, "list".into());
        }
        return words;
    }

    if let Some(phrase) = rewrite_shorthand_arguments(
        &singularize_resource_name(&resource.replace('-', "_")),
        &words[1..],
    ) {
        return phrase;
    }
    if is_call(&call) {
        return words;
    }

    // A call that was typed as two words, such as `power off`.
    let joined = format!("{call}-{}", text(2));
    if is_call(&joined) {
        words.splice(1..3, [joined.into()]);
    } else if looks_like_object_name(&call, &known[first]) && is_call("get") {
        words.insert(1, "get".into());
    }
    words
}

/// Whether a word in the position of the call is an object name, such as `node09`, `10.0.0.0/24` or `edge-lab`.
fn looks_like_object_name(
    word: &str,
    calls: &std::collections::BTreeMap<&'static str, api::ApiCommand>,
) -> bool {
    let has_digit_or_separator =
        word.contains(|character: char| character.is_ascii_digit() || "./:".contains(character));
    let begin = word.get(..3).unwrap_or(word);
    has_digit_or_separator
        || word.contains('-') && !calls.keys().any(|call| call.starts_with(begin))
}

/// Whether a word is an OS release, such as `jammy`, `22.04` or `ubuntu/noble`, and not a second machine.
fn looks_like_os_release(word: &str) -> bool {
    let is_number =
        word.split('.').count() == 2 && word.split('.').all(|part| part.parse::<u8>().is_ok());
    word.contains('/') || is_number || word.chars().all(|character| character.is_ascii_lowercase())
}

/// Machine calls that have an `-each` variant for several machines.
const BATCH_CALLS: [&str; 5] = ["commission", "delete", "deploy", "release", "test"];

/// Rewrites common phrases whose arguments are in a different order or should be options.
fn rewrite_shorthand_arguments(resource: &str, words: &[OsString]) -> Option<Vec<OsString>> {
    let (call, rest) = words.split_first()?;
    let call = call.to_str()?.replace('-', "_");
    let is_value =
        |word: &&OsString| !starts_with_dash(word) && !word.as_encoded_bytes().contains(&b'=');
    let count = rest.iter().take_while(is_value).count();
    let (values, options) = rest.split_at(count);
    let values: Vec<&str> = values.iter().filter_map(|word| word.to_str()).collect();

    let nodes = |sign: &'static str, tag: &str, names: &[&str]| {
        let names = names.iter().flat_map(|name| [sign, name]);
        let words = ["tags", "update-nodes", tag].into_iter().chain(names);
        words.map(OsString::from).collect()
    };

    let mut expanded: Vec<OsString> = match (resource, &*call, &*values) {
        ("machine", "rename", [name, new]) => {
            to_os_strings(&["machine", "update", name, "--hostname", new])
        }
        ("machine", "power", [name, state @ ("on" | "off" | "cycle")]) => {
            to_os_strings(&["machine", &format!("power-{state}"), name])
        }
        ("machine", "acquire" | "allocate", [name]) => {
            to_os_strings(&["machines", "allocate", "--hostname", name])
        }
        ("machine", "watch", [name]) => to_os_strings(&["machines", "watch", "--hostname", name]),
        ("tag", "list" | "show", [tag]) => to_os_strings(&["tags", "nodes", tag]),
        ("machine", "wait", [name, state]) => {
            to_os_strings(&["machine", "wait-status", name, state])
        }
        ("machine", "deploy", [name, release]) if looks_like_os_release(release) => {
            to_os_strings(&["machine", "deploy", name, "--distro-series", release])
        }
        // `machines set-zone` takes the zone first.
        ("machine", "set_zone", [name, zone])
            if zone.contains("zone") && !name.contains("zone") =>
        {
            to_os_strings(&["machine", "update", name, "--zone", zone])
        }
        // `machines` has batch calls with the same names.
        ("machine", "deploy" | "power_parameters", [name]) if name.parse::<u32>().is_err() => {
            to_os_strings(&["machine", &call, name])
        }
        ("machine", "add_tag" | "remove_tag", names @ [_, _, ..]) if matches!(options, [option, _] if option == "--tag") =>
        {
            let sign = if call == "add_tag" {
                "--add"
            } else {
                "--remove"
            };
            return Some(nodes(sign, options[1].to_str()?, names));
        }
        ("machine", each, names @ [_, _, ..]) if BATCH_CALLS.contains(&each) => {
            to_os_strings(&[&["machines", &format!("{each}-each")], names].concat())
        }
        ("tag", "add" | "apply" | "assign", [tag, names @ ..]) if !names.is_empty() => {
            nodes("--add", tag, names)
        }
        ("tag", "remove" | "unassign", [tag, names @ ..]) if !names.is_empty() => {
            nodes("--remove", tag, names)
        }
        ("dn" | "dnsresource", "add" | "create", [name, address]) => {
            to_os_strings(&["dns-resources", "create", name, "--ip-addresses", address])
        }
        ("iprange", "add" | "create", [first, last]) => {
            to_os_strings(&["ip-ranges", "create", "reserved", first, last])
        }
        ("config" | "configuration" | "setting", name, []) if name.contains('_') => {
            to_os_strings(&["configuration", "get", name])
        }
        _ => return None,
    };

    expanded.extend_from_slice(options);
    Some(expanded)
}

fn to_os_strings(words: &[&str]) -> Vec<OsString> {
    words.iter().map(OsString::from).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn expand(line: &str) -> String {
        let words = std::iter::once("palette-maas").chain(line.split(' '));
        let words = expand_top_level_aliases(words.map(OsString::from).collect());
        let words: Vec<_> = words[1..]
            .iter()
            .map(|word| word.to_string_lossy())
            .collect();
        words.join(" ")
    }

    #[test]
    fn terraform_and_kubectl_spellings_are_rewritten() {
        for (typed, expanded) in [
            ("plan a.yaml -out p", "plan a.yaml --out p"),
            (
                "plan -out=p -detailed-exitcode a.yaml",
                "plan --out=p --detailed-exitcode a.yaml",
            ),
            ("destroy lab -auto-approve", "destroy lab --auto-approve"),
            ("describe machine node09", "maas machine describe node09"),
            (
                "--profile p describe node -o json node09",
                "--profile p maas machine describe -o json node09",
            ),
            ("describe cluster machine", "describe machine"),
            ("pools help scale", "pools scale --help"),
            ("help pools scale", "pools scale --help"),
        ] {
            assert_eq!(expand(typed), expanded);
        }
    }

    #[test]
    fn manual_lists_every_shortcut_with_its_call() {
        let manual = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../docs/reference/cli-conventions.md"
        );
        let manual = std::fs::read_to_string(manual).unwrap();
        let known = api::group_api_calls_by_resource::<maas_client::Client>();

        for shortcut in MACHINE_SHORTCUTS {
            let words = to_os_strings(&["machine", shortcut, "NAME"]);
            let words = canonicalize_subcommand_names(expand_api_aliases(words, &known), &known).0;
            let call = format!("`maas {}`", words.join(" ".as_ref()).display());

            let mut rows = manual.lines().filter(|line| line.starts_with("| `"));
            let row = rows.find(|row| row.contains(&format!("`{shortcut} NAME`")));
            assert!(
                row.is_some_and(|row| row.contains(&call)),
                "{shortcut}: {call}"
            );
        }
    }

    #[test]
    fn names_and_values_are_not_rewritten() {
        for typed in [
            "describe machine",
            "describe machine -o json",
            "describe --context machine machine --namespace lab",
            "plan -- -out",
            "status --sort-by -out",
            "maas machine update node09 --description -out",
        ] {
            assert_eq!(expand(typed), typed);
        }
    }
}
