//! The power types that the region supports, with their parameters.

use std::sync::LazyLock;

use serde_json::{Map, Value, json};

use super::call::{Call, parse_checkbox};
use super::fields::FormValidator;
use super::node::Node;
use super::reply::Reply;
use super::state::array_items;
use super::storage::layout::invalid_choice_message;

/// The response to `op=describe_power_types`.
pub(crate) static POWER_TYPE_DESCRIPTIONS: LazyLock<Value> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../inventory/power_types.json")).unwrap_or_default()
});

fn find_description(name: &str) -> Option<&'static Value> {
    array_items(&POWER_TYPE_DESCRIPTIONS)
        .iter()
        .find(|power_type| power_type["name"] == name)
}

/// The parameters of a power type in one scope: `node` or `bmc`.
pub(crate) fn parameters_in_scope(name: &str, scope: &str) -> impl Iterator<Item = &'static Value> {
    let fields =
        find_description(name).map_or(&[][..], |power_type| array_items(&power_type["fields"]));
    fields.iter().filter(move |field| field["scope"] == scope)
}

/// Whether MAAS can query the power state with this power type.
pub(crate) fn is_queryable(name: &str) -> bool {
    find_description(name).is_some_and(|power_type| power_type["queryable"] == true)
}

/// Reads the power parameters, submitted either as one JSON object or as separate fields.
fn submitted_parameters(call: &Call) -> Result<Map<String, Value>, Reply> {
    let mut given = match call
        .form
        .get("power_parameters")
        .filter(|text| !text.is_empty())
    {
        None => Map::new(),
        Some(text) => serde_json::from_str(text)
            .map_err(|_| Reply::error(400, "Failed to parse JSON power_parameters"))?,
    };
    for (field, value) in &call.form.fields {
        let Some(name) = field
            .strip_prefix("power_parameters_")
            .filter(|name| *name != "skip_check")
        else {
            continue;
        };
        match given.get_mut(name) {
            // A repeated parameter becomes a list.
            Some(Value::Array(values)) => values.push(value.as_str().into()),
            Some(first) if call.form.get_all(field).len() > 1 => *first = json!([first, value]),
            _ => {
                given.insert(name.to_owned(), value.as_str().into());
            }
        }
    }
    Ok(given)
}

/// Reads the power type and its parameters. Returns `None` if the form sets neither.
pub(crate) fn read_type_and_parameters(
    call: &Call,
    node: Option<&Node>,
    fields: &mut FormValidator<'_>,
) -> Result<Option<(String, Value)>, Reply> {
    let wanted = call.form.get("power_type");
    let now = node.map_or("", |node| node.text_field("power_type"));
    let given = submitted_parameters(call)?;
    let name = wanted.unwrap_or(now);

    if wanted.is_none() && given.is_empty() {
        return Ok(None);
    }
    if name.is_empty() {
        return Ok(Some((String::new(), json!({}))));
    }
    let Some(description) = find_description(name) else {
        fields.reject_invalid_choice("power_type", name);
        return Ok(None);
    };
    let is_unchecked = call.form.get("power_parameters_skip_check");
    if is_unchecked.is_some_and(parse_checkbox) {
        return Ok(Some((name.to_owned(), Value::Object(given))));
    }

    let own = match node {
        Some(node) if now == name => node.power_parameters.as_object(),
        _ => None,
    };
    let mut parameters = Map::new();
    let known = array_items(&description["fields"]);
    for field in known {
        let key = field["name"].as_str().unwrap_or_default();
        let label = field["label"].as_str().unwrap_or_default();
        let value = given
            .get(key)
            .or_else(|| own?.get(key))
            .unwrap_or(&field["default"]);

        let is_empty = value.is_null() || *value == "";
        if field["required"] == true && is_empty {
            let nothing = given.is_empty() && own.is_none_or(Map::is_empty);
            let message = "This field is required.";
            if nothing {
                fields.reject("power_parameters", message);
                return Ok(None);
            }
            fields.reject("power_parameters", format!("{label}: {message}"));
        }

        let choices = array_items(&field["choices"]);
        let is_known = |value: &Value| choices.iter().any(|choice| choice[0] == *value);
        if let Some(text) = value.as_str()
            && field["field_type"] == "choice"
            && !is_empty
            && !is_known(value)
        {
            let names = choices
                .iter()
                .map(|choice| choice[0].as_str().unwrap_or_default().to_owned());
            fields.reject(
                "power_parameters",
                format!("{label}: {}", invalid_choice_message(key, text, names)),
            );
        }

        // MAAS parses the values with Django fields, which trim whitespace.
        let kept = match value {
            Value::String(text) => text.trim().into(),
            other => other.clone(),
        };
        parameters.insert(key.to_owned(), kept);
    }

    let unknown: Vec<&str> = given
        .keys()
        .filter(|key| !known.iter().any(|field| field["name"] == key.as_str()))
        .map(String::as_str)
        .collect();
    if !unknown.is_empty() {
        fields.reject(
            "power_parameters",
            format!("Unknown parameter(s): {}.", unknown.join(", ")),
        );
    }

    Ok(Some((name.to_owned(), Value::Object(parameters))))
}
