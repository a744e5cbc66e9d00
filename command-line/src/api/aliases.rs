//! What people type who know `kubectl`, `gh`, `docker` or MAAS's pages: `get machines`, `machine reboot`, a list without `list`.
//!
//! A resource or a call is taken for another one only where there is none of the name that was typed.

use std::ffi::OsString;

use clap::{CommandFactory, ValueEnum};

use crate::api::normalize::{letters, renamed, resources};
use crate::api::{self, Calls};
use crate::args::Arguments;
use crate::output::format::Format;

/// Other words for calls, by what these are here.
const CALLS: [(&str, &[&str]); 26] = [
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

/// What is done with machines so often that nobody wants to say so: `deploy node09`.
const OF_MACHINES: [&str; 11] = [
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
    "unlock",
];

/// Verbs that stand before the resource, as `kubectl` has them.
const VERBS: [&str; 4] = ["get", "list", "ls", "show"];

/// What a call is called here that has this other name.
pub(crate) fn other_call(typed: &str) -> Option<&'static str> {
    let found = CALLS.iter().find(|(_, others)| others.contains(&typed));
    found.map(|(name, _)| *name)
}

/// The words of a whole command, with `maas` or `palette` where neither was typed: `machines list`, `get clusters`, `deploy node09`.
pub(crate) fn with_server(mut words: Vec<OsString>) -> Vec<OsString> {
    let Some(place) = first_word(&words) else {
        if let [_, only] = &mut *words
            && *only == "-v"
        {
            *only = "--version".into();
        }
        return words;
    };
    let text = |place: usize| {
        words
            .get(place)
            .and_then(|word| word.to_str())
            .unwrap_or_default()
    };
    let (first, second) = (text(place).to_owned(), text(place + 1).to_owned());
    if first == "kubeconfig" {
        return with_file(words);
    }
    let command = Arguments::command();
    if first == "help" || command.find_subcommand(&first).is_some() {
        return words;
    }
    let maas = api::known::<maas_client::Client>();
    let is_call = |call: &str| {
        let named = vec![OsString::from("nodes"), OsString::from(call)];
        renamed(named, &maas).1.is_some()
    };
    // Nodes are those of a cluster, or of machine pools.
    let is_whole = second.is_empty() || second.starts_with('-');
    if first == "nodes" && !is_whole && !is_call(&second) {
        words[place] = "status".into();
        return words;
    }
    // As kubectl has it: a document says what is to be created.
    if first == "create" && words.iter().any(|word| word == "-f") {
        words[place] = "apply".into();
        return words;
    }
    if first == "version" {
        words[place] = "--version".into();
        return words;
    }
    let is_verb = VERBS.contains(&&*first) && !second.is_empty();
    let resource = if is_verb { &second } else { &first };
    if let Some(server) = server_of(resource, &maas) {
        if is_verb {
            let has_value = words.get(place + 2).is_some_and(|word| !is_option(word));
            words[place] = second.into();
            words[place + 1] = if has_value { "get" } else { "list" }.into();
        }
        words.insert(place, server.into());
    } else if OF_MACHINES.contains(&&*first) {
        words.splice(place..place, ["maas".into(), "machine".into()]);
    }
    words
}

/// `-o FILE` is where a kubeconfig goes: it has one format.
fn with_file(mut words: Vec<OsString>) -> Vec<OsString> {
    let is_file = |word: &OsString| {
        let text = word.to_string_lossy();
        Format::from_str(&text, true).is_err()
    };
    let option = words
        .iter()
        .position(|word| word == "-o" || word == "--output");
    if let Some(place) = option.filter(|place| words.get(place + 1).is_some_and(is_file)) {
        words[place] = "--write".into();
    }
    words
}

/// The place of the first word that belongs to no option.
fn first_word(words: &[OsString]) -> Option<usize> {
    let mut place = 1;
    while let Some(word) = words.get(place).and_then(|word| word.to_str()) {
        place += match word {
            "--profile" | "-o" | "--output" | "--sort-by" => 2,
            word if word.starts_with('-') => 1,
            _ => return Some(place),
        };
    }
    None
}

fn server_of(resource: &str, maas: &Calls) -> Option<&'static str> {
    let resource = resource.replace('-', "_");
    if has(&resource, maas) {
        return Some("maas");
    }
    has(&resource, &api::known::<palette_client::Client>()).then_some("palette")
}

fn has(resource: &str, known: &Calls) -> bool {
    let of_client = known
        .get("")
        .is_some_and(|calls| calls.contains_key(resource));
    !resource.is_empty() && (of_client || !resources(known, resource).is_empty())
}

fn is_option(word: &OsString) -> bool {
    word.as_encoded_bytes().starts_with(b"-")
}

/// The words below `maas` or `palette` as this command has them.
pub(crate) fn usual(mut words: Vec<OsString>, known: &Calls) -> Vec<OsString> {
    if let Some(selector) = words.iter_mut().find(|word| *word == "-l") {
        *selector = "--tags".into();
    }
    if let Some(place) = words.iter().take(2).position(|word| word == "help") {
        words.remove(place);
        words.push("--help".into());
        return words;
    }
    let text = |place: usize| {
        words
            .get(place)
            .and_then(|word| word.to_str())
            .unwrap_or_default()
    };
    let (resource, call) = (text(0).to_owned(), text(1).to_owned());
    let found = resources(known, &resource.replace('-', "_"));
    let Some(first) = found.first().filter(|_| !resource.is_empty()) else {
        return words;
    };
    let is_whole = |name: &&str| {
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
        renamed(named, known).1.is_some()
    };
    let asks_for_help = words.iter().any(|word| word == "--help" || word == "-h");
    if call.is_empty() || call.starts_with('-') {
        let is_list = resource.ends_with('s') && found.iter().any(is_whole);
        if is_list && !asks_for_help {
            words.insert(1, "list".into());
        }
        return words;
    }
    if let Some(phrase) = phrase(&letters(&resource.replace('-', "_")), &words[1..]) {
        return phrase;
    }
    if is_call(&call) {
        return words;
    }
    // `power off`
    let joined = format!("{call}-{}", text(2));
    if is_call(&joined) {
        words.splice(1..3, [joined.into()]);
    } else if is_name(&call, &known[first]) && is_call("get") {
        words.insert(1, "get".into());
    }
    words
}

/// Whether a word in the place of a call is the name of an object: `node09`, `10.0.0.0/24`, `edge-lab`.
fn is_name(word: &str, calls: &std::collections::BTreeMap<&'static str, api::Known>) -> bool {
    let is_telling =
        word.contains(|letter: char| letter.is_ascii_digit() || "./:".contains(letter));
    let begin = word.get(..3).unwrap_or(word);
    is_telling || word.contains('-') && !calls.keys().any(|call| call.starts_with(begin))
}

/// Whether this names what is installed, not another machine: `jammy`, `22.04`, `ubuntu/noble`.
fn is_release(word: &str) -> bool {
    let is_number =
        word.split('.').count() == 2 && word.split('.').all(|part| part.parse::<u8>().is_ok());
    word.contains('/') || is_number || word.chars().all(|letter| letter.is_ascii_lowercase())
}

/// Calls that are there for several machines, each for itself.
const EACH: [&str; 5] = ["commission", "delete", "deploy", "release", "test"];

/// Calls whose values stand in another order, or are options here.
fn phrase(resource: &str, words: &[OsString]) -> Option<Vec<OsString>> {
    let (call, rest) = words.split_first()?;
    let call = call.to_str()?.replace('-', "_");
    let is_value = |word: &&OsString| !is_option(word) && !word.as_encoded_bytes().contains(&b'=');
    let count = rest.iter().take_while(is_value).count();
    let (values, options) = rest.split_at(count);
    let values: Vec<&str> = values.iter().filter_map(|word| word.to_str()).collect();
    let nodes = |sign: &'static str, tag: &str, names: &[&str]| {
        let names = names.iter().flat_map(|name| [sign, name]);
        let words = ["tags", "update-nodes", tag].into_iter().chain(names);
        words.map(OsString::from).collect()
    };
    let mut meant: Vec<OsString> = match (resource, &*call, &*values) {
        ("machine", "rename", [name, new]) => {
            to_words(&["machine", "update", name, "--hostname", new])
        }
        ("machine", "power", [name, state @ ("on" | "off" | "cycle")]) => {
            to_words(&["machine", &format!("power-{state}"), name])
        }
        ("machine", "acquire" | "allocate", [name]) => {
            to_words(&["machines", "allocate", "--hostname", name])
        }
        ("machine", "watch", [name]) => to_words(&["machines", "watch", "--hostname", name]),
        ("tag", "list" | "show", [tag]) => to_words(&["tags", "nodes", tag]),
        ("machine", "wait", [name, state]) => to_words(&["machine", "wait-status", name, state]),
        ("machine", "deploy", [name, release]) if is_release(release) => {
            to_words(&["machine", "deploy", name, "--distro-series", release])
        }
        // `machines set-zone` has them the other way round.
        ("machine", "set_zone", [name, zone])
            if zone.contains("zone") && !name.contains("zone") =>
        {
            to_words(&["machine", "update", name, "--zone", zone])
        }
        // `machines` has calls of these names for several at once.
        ("machine", "deploy" | "power_parameters", [name]) if name.parse::<u32>().is_err() => {
            to_words(&["machine", &call, name])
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
        ("machine", each, names @ [_, _, ..]) if EACH.contains(&each) => {
            to_words(&[&["machines", &format!("{each}-each")], names].concat())
        }
        ("tag", "add" | "apply" | "assign", [tag, names @ ..]) if !names.is_empty() => {
            nodes("--add", tag, names)
        }
        ("tag", "remove" | "unassign", [tag, names @ ..]) if !names.is_empty() => {
            nodes("--remove", tag, names)
        }
        ("dn" | "dnsresource", "add" | "create", [name, address]) => {
            to_words(&["dns-resources", "create", name, "--ip-addresses", address])
        }
        ("iprange", "add" | "create", [first, last]) => {
            to_words(&["ip-ranges", "create", "reserved", first, last])
        }
        ("config" | "configuration" | "setting", name, []) if name.contains('_') => {
            to_words(&["configuration", "get", name])
        }
        _ => return None,
    };
    meant.extend_from_slice(options);
    Some(meant)
}

fn to_words(words: &[&str]) -> Vec<OsString> {
    words.iter().map(OsString::from).collect()
}
