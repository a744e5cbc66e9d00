//! The calls that replace a whole object: how to read that object, and how to change only a part of it.

use sdk_transport::definition::find;
use sdk_transport::{Error, ErrorKind, Message, Suggestion, message};

use crate::Client;
use crate::guesses::render_advice;

/// The ways to change one setting and keep the others.
#[rustfmt::skip]
const SAFE_WAYS: [(&str, &str); 4] = [
    ("ClusterHandle.replace_profiles", "use {cluster(…).update_profiles}"),
    ("ClusterProfileHandle.replace_variables", "use {cluster_profile(…).update_variables}"),
    ("ProjectMacros.replace", "use {project_macros.update}"),
    ("TenantMacros.replace", "use {tenant_macros.update}"),
];

/// Returns whether a call, such as `TenantMacros.replace`, resets the values that it omits.
pub fn replaces(name: &str) -> bool {
    crate::REPLACING_CALLS
        .iter()
        .any(|calls| calls.contains(&name))
}

/// Returns the call that reads what the call `name` replaces, with no further argument.
pub fn find_reader(name: &str) -> Option<String> {
    let call = &find::<Client>(name).ok()?.1.definition;
    let (class, function) = name.split_once('.').filter(|_| replaces(name))?;
    let part = function.split_once('_').map_or("", |(_, part)| part);
    let has_arguments = |reader: &String| {
        find::<Client>(reader).is_ok_and(|(_, entry)| {
            let mut arguments = entry.definition.fields();
            entry.definition.public
                && arguments.all(|needed| {
                    needed.kind.required().1 || call.fields().any(|field| field.name == needed.name)
                })
        })
    };
    [
        part,
        &format!("{part}s"),
        &format!("get_{part}"),
        "get",
        "list",
    ]
    .into_iter()
    .map(|reader| format!("{class}.{reader}"))
    .find(has_arguments)
}

/// Returns what to tell a caller who has omitted a required value, or `None` if the call replaces nothing.
pub fn hint(name: &str) -> Option<Message> {
    if !replaces(name) {
        return None;
    }
    let safe_way = match SAFE_WAYS.iter().find(|(call, _)| *call == name) {
        Some((_, advice)) => render_advice(advice),
        None => message![
            "read the current values",
            describe_reader(name).unwrap_or_default(),
            ", and pass them back with your edit"
        ],
    };
    Some(message![
        "this call replaces the whole object, and resets every setting that you omit; to change only a part, ",
        safe_way
    ])
}

fn describe_reader(name: &str) -> Option<Message> {
    let reader = find_reader(name)?;
    let (keys, entry) = find::<Client>(&reader).ok()?;
    let (class, _) = reader.split_once('.')?;
    let accessor = crate::CALLS
        .iter()
        .filter(|block| block.class == class)
        .find_map(|block| block.accessor)?;
    let resource = format!("{accessor}{}", if keys.is_empty() { "" } else { "(…)" });
    Some(message![
        " with ",
        Suggestion::call_on(resource, entry.definition.function)
    ])
}

/// Adds the [`hint`] to an error about a missing value, whether the client or Palette has found it.
pub(crate) fn explain(name: &str, error: Error) -> Error {
    /// The code of Palette's schema validation for a missing field.
    const MISSING_FIELD: &str = "602";

    let is_incomplete = match error.server_code() {
        Some(code) => code == MISSING_FIELD || code.ends_with("Required"),
        None => error.kind() == ErrorKind::InvalidInput && error.hint().is_none(),
    };
    match is_incomplete.then(|| hint(name)).flatten() {
        Some(hint) => error.with_hint(hint),
        None => error,
    }
}
