//! Finds the masks in a document that stand for no stored value. No request may contain one.

use lifecycle_core::Code;
use sdk_transport::redact::TEXT_MASK;
use serde::Serialize;
use serde_json::Value;

use crate::Problem;
use crate::plan::pointer::escape_pointer;

/// Returns an error for each field that has a mask.
pub(crate) fn find_masks(document: &impl Serialize) -> Vec<Problem> {
    find_below("", &serde_json::to_value(document).unwrap_or_default())
}

pub(crate) fn find_below(path: &str, value: &Value) -> Vec<Problem> {
    let find_in =
        |key: String, child| find_below(&format!("{path}/{}", escape_pointer(&key)), child);
    match value {
        Value::String(text) if text.contains(TEXT_MASK) => {
            let message = format!("the document has the mask {TEXT_MASK} in place of a secret");
            let hint =
                "write the secret; a mask keeps only a value that is stored at the same place";
            vec![Problem::new(Code::Invalid, path, message).hint(hint)]
        }
        Value::Array(items) => items
            .iter()
            .enumerate()
            .flat_map(|(index, item)| find_in(index.to_string(), item))
            .collect(),
        Value::Object(fields) => fields
            .iter()
            .flat_map(|(name, field)| find_in(name.clone(), field))
            .collect(),
        _ => Vec::new(),
    }
}
