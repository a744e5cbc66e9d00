//! Builds the error for a call that was interrupted before it returned.

use super::block::{Api, find};
use crate::{ChangeLog, Error, Message, Suggestion, message};

/// Interrupts the named call, such as `Machines.allocate`, and returns an error that says what it may have changed and
/// how to check.
///
/// Returns `None` if the call changed nothing. `changes` must be the log of this call only.
pub fn interrupted<A: Api>(name: &str, changes: &ChangeLog) -> Option<Error> {
    let operation = match find::<A>(name) {
        Ok((_, entry)) => entry.definition.name,
        // A raw call has no definition.
        Err(_) => "call",
    };
    let error = changes.interrupt(operation)?;
    let left_behind = changes.left_behind();
    if !left_behind.is_empty() {
        let what = if left_behind.len() == 1 { "it" } else { "them" };
        return Some(error.with_hint(format!(
            "check {what} before you retry, and release what you do not need"
        )));
    }
    let mut sent = changes.unanswered();
    sent.extend(changes.carried_out());
    let specific_hint = sent.iter().find_map(|sent| A::where_to_look(sent));
    let listed = || sent.iter().find_map(|sent| list_hint::<A>(sent));
    let hint = specific_hint
        .or_else(listed)
        .unwrap_or_else(|| "check the current state before you retry".into());
    Some(error.with_hint(hint))
}

/// Suggests the list call for the resource of an operation such as `zone.create`.
fn list_hint<A: Api>(operation: &str) -> Option<Message> {
    let (noun, _) = operation.split_once('.')?;
    let blocks = A::BLOCKS.iter().filter(|block| block.noun == noun);
    let lists = blocks.filter(|block| {
        let mut calls = block.calls.iter().map(|entry| &entry.definition);
        calls.any(|call| call.public && call.function == "list")
    });
    let accessors = lists.filter_map(|block| Some((block.accessor?, block.keys.is_empty())));
    accessors
        .map(|(accessor, is_collection)| {
            let keys = if is_collection { "" } else { "(…)" };
            let list = Suggestion::call_on(format!("{accessor}{keys}"), "list");
            message!["check the current state with ", list, " before you retry"]
        })
        .next()
}
