//! Suggests the correct call when a method is on another class: `machine(id).release()` instead of
//! `machines.release(id)`.

use sdk_transport::definition::{Api, Block, Definition, Record};

/// Returns the syntax for calling this method on a related class that has it.
pub(crate) fn suggest_for_class<A: Api>(class: &str, function: &str) -> Option<String> {
    let class = class.strip_prefix("Async").unwrap_or(class);
    let noun = A::BLOCKS.iter().find(|block| block.class == class)?.noun;
    let others = || A::BLOCKS.iter().filter(|block| block.class != class);
    let accessors = others().filter(|block| block.noun == noun && block.accessor.is_some());
    format_call::<A>(accessors, function, |block| key_names(block).join(", "))
}

/// Returns the syntax for calling this method on the handle of a model.
pub(crate) fn suggest_for_model<A: Api>(record: &'static Record, function: &str) -> Option<String> {
    let accessors = A::BLOCKS.iter().filter(|block| {
        matches!(block.keys, [key] if key.of.iter().any(|of| of().takes(record)))
            && block.accessor.is_some()
    });
    format_call::<A>(accessors, function, |_| record.name.to_lowercase())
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
