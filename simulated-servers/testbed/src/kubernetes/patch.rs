//! JSON merge patches (RFC 7386), and the record of which client has set a field.

use serde_json::{Value, json};

/// Applies a patch. A null value removes its field.
pub(crate) fn apply_merge_patch(object: &mut Value, patch: &Value) {
    let Value::Object(fields) = patch else {
        *object = patch.clone();
        return;
    };
    if !object.is_object() {
        *object = json!({});
    }
    for (name, value) in fields {
        if !value.is_null() {
            apply_merge_patch(&mut object[name], value);
        } else if let Some(object) = object.as_object_mut() {
            object.remove(name);
        }
    }
}

/// Adds a patch to an earlier one, so that both can be applied at once.
pub(crate) fn combine_patches(earlier: &mut Value, patch: &Value) {
    match (earlier, patch) {
        (Value::Object(earlier), Value::Object(fields)) => {
            for (name, value) in fields {
                combine_patches(earlier.entry(name).or_insert(Value::Null), value);
            }
        }
        (earlier, patch) => *earlier = patch.clone(),
    }
}

/// Updates `managedFields` before a patch is applied: the client becomes the only manager of each value that it
/// changes.
pub(super) fn record_manager(object: &mut Value, manager: &str, patch: &Value) {
    let mut released = json!({});
    let mut claimed = json!({});
    collect_changed_fields(object, patch, &mut released, &mut claimed);
    let mut entries = object["metadata"]["managedFields"]
        .as_array()
        .cloned()
        .unwrap_or_default();
    if entries.iter().all(|entry| entry["manager"] != manager) {
        entries.push(json!({"manager": manager, "operation": "Update", "fieldsType": "FieldsV1"}));
    }
    for entry in &mut entries {
        let is_own = entry["manager"] == manager;
        apply_merge_patch(&mut entry["fieldsV1"], &released);
        if is_own {
            apply_merge_patch(&mut entry["fieldsV1"], &claimed);
        }
    }
    object["metadata"]["managedFields"] = entries.into();
}

/// Builds two patches of a field set: one removes every changed field, and the other adds those that have a value.
fn collect_changed_fields(
    object: &Value,
    patch: &Value,
    released: &mut Value,
    claimed: &mut Value,
) {
    for (name, value) in patch.as_object().into_iter().flatten() {
        let key = format!("f:{name}");
        if value.is_object() {
            released[&key] = json!({});
            claimed[&key] = json!({});
            collect_changed_fields(
                &object[name],
                value,
                &mut released[&key],
                &mut claimed[&key],
            );
        } else if object[name] != *value {
            released[&key] = Value::Null;
            if !value.is_null() {
                claimed[&key] = json!({});
            }
        }
    }
}
