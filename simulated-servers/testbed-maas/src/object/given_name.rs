//! Default names for fabrics and spaces, such as `fabric-7`. Other objects cannot use names of this form.

use serde_json::Value;

use super::ObjectDraft;
use super::kind::Kind;
use crate::state::{State, equals_parsed_integer};

/// Rejects a name in the default format, unless it is this object's default name.
pub(crate) fn reject_reserved_name(draft: &mut ObjectDraft, noun: &str) {
    let name = draft.text_field("name").to_owned();
    let number = name
        .strip_prefix(noun)
        .and_then(|rest| rest.strip_prefix('-'))
        .filter(|digits| !digits.is_empty() && digits.chars().all(|c| c.is_ascii_digit()));
    let is_own = number.is_some_and(|number| equals_parsed_integer(&draft.object["id"], number));
    let is_default_of_another = number.is_some() && !is_own;
    let is_undefined_space = noun == "space" && name == "undefined";
    if is_default_of_another || is_undefined_space {
        draft.reject("name", &format!("Reserved {noun} name."));
    }
}

/// Assigns the default name to an unnamed object.
pub(crate) fn assign_default_name(state: &mut State, kind: &Kind, noun: &str, object: &Value) {
    if object["name"] == "" {
        let name = format!("{noun}-{}", object["id"]);
        for own in state.objects_of_mut(kind) {
            if own["id"] == object["id"] {
                own["name"] = name.as_str().into();
            }
        }
    }
}

/// Validates the characters of a name.
pub(crate) fn validation_errors(name: &str, noun: &str) -> Vec<String> {
    if name
        .chars()
        .all(|c| c.is_alphanumeric() || "_-".contains(c))
    {
        Vec::new()
    } else {
        vec![format!("Invalid {noun} name: {name}.")]
    }
}
