//! Names the settings that a call has removed because it replaces a whole Palette object.

use sdk_transport::Error;
use sdk_transport::definition::{Answer, Api, CallArgs, find, invoke};
use sdk_transport::warning::warn;
use serde_json::{Map, Value};

use crate::Client;
use crate::drafts::{ATTACHING_CALLS, warn_about_drafts};
use crate::replacing::find_reader;

/// Runs a call for Python or Node.js. Warns if it has removed settings that the caller has not mentioned, or has attached
/// a profile with unpublished changes.
///
/// # Errors
/// The errors of the call.
pub async fn invoke_and_warn(client: Client, name: &str, given: CallArgs) -> Result<Answer, Error> {
    if ATTACHING_CALLS.contains(&name) {
        let profiles = given.values().get("profiles").cloned().unwrap_or_default();
        let answer = invoke(client.clone(), name, given).await?;
        warn_about_drafts(&client.without_response_logs(), &profiles).await;
        return Ok(answer);
    }

    // The name of such a call is warning enough.
    if name.contains(".replace") || find_reader(name).is_none() {
        return invoke(client, name, given).await;
    }

    let arguments = given.values().clone();
    let reader = client.without_response_logs();
    let before = read_replaced_value(&reader, name, &arguments).await;
    let answer = invoke(client, name, given).await?;

    if let Some(before) = before
        && let Some(after) = read_replaced_value(&reader, name, &arguments).await
    {
        // Python sends `false` for an omitted flag.
        let is_given = |name: &str| {
            arguments
                .get(name)
                .is_some_and(|value| !value.is_null() && *value != false)
        };
        let mut removed = removed_paths("", &before, &after);
        removed.retain(|path| !path.split(['.', '[']).any(is_given));
        warn_about("call", &removed);
    }
    Ok(answer)
}

/// Reads what the call `name` replaces. Returns `None` for any other call, or if the read fails.
pub async fn read_replaced_value<A: Api>(
    client: &A,
    name: &str,
    given: &Map<String, Value>,
) -> Option<Value> {
    let reader = find_reader(name)?;
    let (keys, entry) = find::<A>(&reader).ok()?;
    let mut arguments = given.clone();
    arguments.retain(|name, _| {
        keys.iter()
            .chain(entry.definition.arguments)
            .any(|field| field.name == name)
    });

    match invoke(client.clone(), &reader, CallArgs::from(arguments))
        .await
        .ok()?
    {
        Answer::Value(text) => text.parse().ok(),
        Answer::Elements { items, .. } => items
            .iter()
            .map(|item| item.parse::<Value>().ok())
            .collect(),
    }
}

/// Warns about what a command of the CLI has removed.
pub fn warn_about_removed_settings(before: &Value, after: &Value) {
    warn_about("command", &removed_paths("", before, after));
}

fn warn_about(actor: &str, removed: &[String]) {
    if !removed.is_empty() {
        let removed = removed.join(", ");
        warn(&format!(
            "this {actor} replaces all settings, and has removed {removed}; to keep a setting, pass it again"
        ));
    }
}

/// Returns paths without values, because a value may be secret.
fn removed_paths(path: &str, before: &Value, after: &Value) -> Vec<String> {
    let within = |name: &str| format!("{path}.{name}").trim_start_matches('.').to_owned();
    let remaining = after.as_array().map_or(&[][..], Vec::as_slice);

    match before {
        Value::Object(fields) => fields
            .iter()
            .filter(|(name, _)| *name != "status")
            .flat_map(|(name, value)| removed_paths(&within(name), value, &after[name]))
            .collect(),
        Value::Array(items) => items
            .iter()
            .enumerate()
            .flat_map(|(index, item)| {
                let Some(name) = name_of(item) else {
                    let is_removed = remaining.len() < items.len() && !remaining.contains(item);
                    return Vec::from_iter(is_removed.then(|| format!("{path}[{index}]")));
                };
                match remaining.iter().find(|other| name_of(other) == Some(name)) {
                    Some(same) => removed_paths(&within(name), item, same),
                    None => vec![within(name)],
                }
            })
            .collect(),
        _ => Vec::from_iter((is_set(before) && !is_set(after)).then(|| path.to_owned())),
    }
}

fn name_of(item: &Value) -> Option<&str> {
    item["name"].as_str().or(item["metadata"]["name"].as_str())
}

fn is_set(value: &Value) -> bool {
    !(value.is_null() || *value == "" || *value == false || *value == 0.0)
}

#[cfg(test)]
mod tests {
    use sdk_transport::definition::Type;

    use super::*;
    use crate::{CALLS, replacing::replaces};

    /// Palette merges the entries that these calls send, or the client reads the object first.
    const KEEPING: [&str; 11] = [
        "ClusterHandle.update",
        "ClusterHandle.update_node_pool",
        "ClusterHandle.update_packs",
        "ClusterHandle.update_profiles",
        "ClusterHandle.update_variables",
        "ClusterProfileHandle.update_pack",
        "ClusterProfileHandle.update_variables",
        "ClusterTemplates.update_variables",
        "ProjectMacros.update",
        "TenantMacros.update",
        "TenantSettings.update_resource_limits",
    ];

    #[test]
    fn every_update_of_palette_keeps_omitted_options_or_says_that_it_replaces() {
        let mut count = 0;
        let mut wrong = Vec::new();
        for block in CALLS {
            for call in block.calls.iter().map(|entry| &entry.definition) {
                let is_update = ["update", "set_", "replace"]
                    .iter()
                    .any(|verb| call.function.starts_with(verb));
                let has_options = call.arguments.iter().any(|field| {
                    matches!(field.kind, Type::Record(_) | Type::List(Type::Record(_)))
                });
                if !(call.public && is_update && has_options) {
                    continue;
                }

                let name = format!("{}.{}", block.class, call.function);
                let is_right = if KEEPING.contains(&name.as_str()) {
                    !replaces(&name)
                        && call
                            .operation
                            .as_ref()
                            .is_none_or(|operation| operation.method != "PUT")
                } else {
                    find_reader(&name).is_some() && call.doc.contains("To keep a value")
                };
                wrong.extend((!is_right).then_some(name));
                count += 1;
            }
        }
        assert!(count > 60 && wrong.is_empty(), "{count} calls: {wrong:?}");
    }
}
