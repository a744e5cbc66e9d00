//! Parses and formats a JSON list one item at a time.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::Error;
use serde_json::value::RawValue;

use crate::JsonTree;

/// Parses a row. With `needed`, builds only those fields.
///
/// # Errors
/// [`Decode`](sdk_transport::ErrorKind::Decode) if the text is not JSON.
pub fn parse_row<'a>(
    text: &'a str,
    needed: Option<&BTreeSet<String>>,
) -> Result<JsonTree<'a>, Error> {
    let parse = || match needed {
        Some(needed) if text.starts_with('{') => {
            let fields: BTreeMap<String, &RawValue> = serde_json::from_str(text)?;
            let fields = fields.into_iter().filter(|(name, _)| needed.contains(name));
            fields
                .map(|(name, value)| Ok((name.into(), serde_json::from_str(value.get())?)))
                .collect::<Result<_, _>>()
                .map(JsonTree::Object)
        }
        _ => serde_json::from_str(text),
    };
    parse().map_err(|error: serde_json::Error| Error::decode(error.to_string()))
}

/// Returns an item as a pretty-printed list has it between two commas: on a new line, and indented.
///
/// # Errors
/// Passes on an error of the serializer.
pub fn to_json_list_item(item: JsonTree<'_>) -> serde_json::Result<String> {
    let mut list = serde_json::to_string_pretty(&[item])?;
    list.truncate(list.len() - "\n]".len());
    list.remove(0);
    Ok(list)
}
