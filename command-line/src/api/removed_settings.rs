//! Names the settings that a call has removed because it replaces a whole Palette object.

use palette_client::replacing::find_reader;
use sdk_transport::definition::{Answer, Api, CallArgs, find, invoke};
use serde_json::{Map, Value};

/// Reads what the call `name` replaces. Returns `None` for any other call, or if the read fails.
pub(super) async fn read_replaced_value<A: Api>(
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

    #[expect(clippy::disallowed_methods, reason = "the call only reads")]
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

pub(super) fn warn_about_removed_settings(before: &Value, after: &Value) {
    let removed = removed_paths("", before, after);
    if !removed.is_empty() {
        sdk_transport::warning::warn(&format!(
            "this command replaces all settings, and has removed {}; to keep a setting, pass it again",
            removed.join(", ")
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
    use palette_client::{CALLS, replacing::replaces};
    use sdk_transport::definition::Type;

    use super::*;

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
