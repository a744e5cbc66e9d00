//! Suggests the correct call for a method that is misspelled, or is on another class: `machine(id).release()` instead
//! of `machines.release(id)`.

use super::{Api, Block, Definition, Record};
use crate::input::nearest_name;

/// The first words of calls that delete something or can take a machine or a workload out of service.
const DISRUPTIVE_VERBS: [&str; 33] = [
    "abort",
    "accept",
    "allocate",
    "apply",
    "approve",
    "borrow",
    "clear",
    "clone",
    "commission",
    "compose",
    "cordon",
    "delete",
    "deploy",
    "destroy",
    "disown",
    "ensure",
    "exit",
    "force",
    "format",
    "migrate",
    "release",
    "remove",
    "renew",
    "repair",
    "replace",
    "rescue",
    "reset",
    "resize",
    "restore",
    "scale",
    "service",
    "test",
    "upgrade",
];

/// The other disruptive calls. Their first word also starts harmless calls.
const DISRUPTIVE_CALLS: [&str; 23] = [
    "add_chassis",
    "add_node_pool",
    "call",
    "create",
    "create_config",
    "create_node_pool",
    "mark_broken",
    "power_cycle",
    "power_off",
    "power_on",
    "reconcile",
    "set_ntp_servers",
    "set_os_patch_policy",
    "set_ssh_keys",
    "set_storage_layout",
    "update",
    "update_config",
    "update_in_gateway",
    "update_node_pool",
    "update_packs",
    "update_profiles",
    "update_rbac",
    "update_variables",
];

/// Returns whether a call or command of this name may delete or disrupt something. A typo must never lead to one.
pub fn is_disruptive_name(name: &str) -> bool {
    let name = name.replace('-', "_");
    let verb = name.split('_').next().unwrap_or_default();
    DISRUPTIVE_VERBS.contains(&verb) || DISRUPTIVE_CALLS.contains(&&*name)
}

/// Returns the harmless name that is most like `name`, if any is close enough.
pub fn suggest_by_spelling<'a>(name: &str, known: &[&'a str]) -> Option<&'a str> {
    let ending = format!("_{name}");
    let longer: Vec<&str> = known
        .iter()
        .copied()
        .filter(|known| known.ends_with(&ending))
        .collect();
    let without_verb = ["get_", "list_"]
        .iter()
        .find_map(|verb| name.strip_prefix(verb));

    // If the best match is disruptive, the next best one is a wrong guess.
    let best = match *longer {
        [only] => Some(only),
        _ => known
            .iter()
            .copied()
            .find(|known| Some(*known) == without_verb),
    };
    best.or_else(|| nearest_name(name, known))
        .filter(|best| !is_disruptive_name(best))
}

/// Returns the resource type of a class, such as `cluster` for both `Clusters` and `ClusterHandle`.
pub fn noun_of_class<A: Api>(class: &str) -> Option<&'static str> {
    let mut blocks = A::BLOCKS.iter();
    Some(
        blocks
            .find(|block| block.class == class && block.accessor.is_some())?
            .noun,
    )
}

/// Returns the syntax for calling this method on a related class that has it.
pub fn suggest_for_class<A: Api>(class: &str, function: &str) -> Option<String> {
    let noun = noun_of_class::<A>(class)?;
    let others = || A::BLOCKS.iter().filter(|block| block.class != class);
    let accessors = others().filter(|block| block.noun == noun && block.accessor.is_some());
    format_call::<A>(accessors, function, |block| key_names(block).join(", "))
}

/// Returns the syntax for calling this method on the handle of a model.
pub fn suggest_for_model<A: Api>(record: &'static Record, function: &str) -> Option<String> {
    format_call::<A>(handles_of::<A>(record), function, |_| {
        record.name.to_lowercase()
    })
}

/// Returns the handles that a model identifies. Its own come before those that only accept it too.
pub fn handles_of<A: Api>(
    record: &'static Record,
) -> impl Iterator<Item = &'static &'static Block<A>> {
    let mut handles: Vec<_> = A::BLOCKS
        .iter()
        .filter_map(|block| match block.keys {
            [key] => Some((key.of.iter().position(|of| of().takes(record))?, block)),
            _ => None,
        })
        .collect();
    handles.sort_by_key(|(position, _)| *position);
    handles.into_iter().map(|(_, block)| block)
}

fn format_call<'b, A: Api>(
    mut accessors: impl Iterator<Item = &'b &'static Block<A>>,
    function: &str,
    keys: impl Fn(&Block<A>) -> String,
) -> Option<String> {
    accessors.find_map(|block| {
        let blocks = A::BLOCKS.iter().filter(|other| other.class == block.class);
        let mut calls = blocks.flat_map(|block| block.calls);
        let call =
            calls.find(|entry| entry.definition.public && entry.definition.function == function)?;
        let keys = match keys(block) {
            keys if block.keys.is_empty() || keys.is_empty() => String::new(),
            keys => format!("({keys})"),
        };
        let arguments = if has_required_argument(&call.definition) {
            "…"
        } else {
            ""
        };
        let accessor = block.accessor?;
        Some(format!("client.{accessor}{keys}.{function}({arguments})"))
    })
}

fn key_names<A>(block: &Block<A>) -> Vec<&'static str> {
    block.keys.iter().map(|key| key.name).collect()
}

/// Whether the call has any required argument.
fn has_required_argument(call: &Definition) -> bool {
    call.fields().any(|field| !field.kind.required().1)
}
