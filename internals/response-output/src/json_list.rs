//! Formats a JSON list one item at a time.

use serde_json::Value;

/// Returns an item as a pretty-printed list has it between two commas: on a new line, and indented.
///
/// # Errors
/// Passes on an error of the serializer.
pub fn to_json_list_item(item: Value) -> serde_json::Result<String> {
    let mut list = serde_json::to_string_pretty(&[item])?;
    list.truncate(list.len() - "\n]".len());
    list.remove(0);
    Ok(list)
}
