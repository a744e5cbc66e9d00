//! Validates values against the schemas in Palette's API specification, and shapes responses to match them.
//!
//! It supports the twelve JSON Schema keywords that the specification uses. Unlike the specification, it rejects
//! unknown fields in objects that have declared fields, so that typos are caught. As in a Go server, `null` means
//! absent, and a required array can be `null` when it is empty.

use serde_json::{Map, Value};

/// The document's `definitions`.
pub(crate) type Definitions = Map<String, Value>;

/// A schema violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Violation {
    /// The error code in go-openapi, which Palette uses to validate requests.
    pub(crate) code: u16,
    /// The field path and the problem. Omits the value, which may be a secret.
    pub(crate) text: String,
}

impl Violation {
    /// A value has the wrong type or is not an allowed value.
    pub(crate) fn invalid_type(text: String) -> Self {
        Self {
            code: INVALID_TYPE_CODE,
            text,
        }
    }

    /// A required value is missing.
    pub(crate) fn missing_required(text: String) -> Self {
        Self {
            code: MISSING_REQUIRED_CODE,
            text,
        }
    }

    /// A field or parameter is unknown.
    pub(crate) fn unknown_field(text: String) -> Self {
        Self {
            code: UNKNOWN_FIELD_CODE,
            text,
        }
    }

    /// Whether the violation is only an unknown field.
    pub(crate) fn is_unknown_field(&self) -> bool {
        self.code == UNKNOWN_FIELD_CODE
    }

    /// The body is unexpected or missing.
    pub(crate) fn invalid_body(what: &str) -> Self {
        Self {
            code: MISSING_REQUIRED_CODE,
            text: format!("body: {what}"),
        }
    }
}

const INVALID_TYPE_CODE: u16 = 601;
const MISSING_REQUIRED_CODE: u16 = 602;
const TOO_SHORT_CODE: u16 = 604;
const INVALID_ENUM_CODE: u16 = 606;
const ABOVE_MAXIMUM_CODE: u16 = 608;
const BELOW_MINIMUM_CODE: u16 = 609;
const DUPLICATE_ITEM_CODE: u16 = 610;
const UNKNOWN_FIELD_CODE: u16 = 616;

/// Validates a value, and returns all violations.
pub(crate) fn find_violations(
    definitions: &Definitions,
    schema: &Value,
    value: &Value,
) -> Vec<Violation> {
    let mut found = Validator {
        definitions,
        violations: Vec::new(),
    };
    found.validate_value("", schema, value);
    found.violations
}

struct Validator<'d> {
    definitions: &'d Definitions,
    violations: Vec<Violation>,
}

impl Validator<'_> {
    fn add_violation(&mut self, place: &str, code: u16, what: &str) {
        let place = if place.is_empty() { "body" } else { place };
        let text = format!("{place}: {what}");
        self.violations.push(Violation { code, text });
    }

    fn validate_value(&mut self, place: &str, schema: &Value, value: &Value) {
        if let Some(path) = schema["$ref"].as_str() {
            let name = path.trim_start_matches("#/definitions/");
            return match self.definitions.get(name) {
                Some(schema) => self.validate_value(place, schema, value),
                None => self.add_violation(
                    place,
                    INVALID_TYPE_CODE,
                    &format!("the specification lacks {name}"),
                ),
            };
        }

        let types = schema["type"].as_array();
        let types = types.map_or(std::slice::from_ref(&schema["type"]), Vec::as_slice);
        let judged = types.iter().map(|kind| match kind.as_str() {
            Some("array") => (value.is_array() || value.is_null(), "a list"),
            Some("boolean") => (value.is_boolean(), "true or false"),
            Some("integer") => (value.is_i64() || value.is_u64(), "an integer"),
            Some("number") => (value.is_number(), "a number"),
            Some("object") => (value.is_object(), "an object"),
            Some("string") => (value.is_string(), "text"),
            _ => (true, ""),
        });
        if !judged.clone().any(|(is_valid_value, _)| is_valid_value) {
            let kinds: Vec<&str> = judged.map(|(_, kind)| kind).collect();
            return self.add_violation(
                place,
                INVALID_TYPE_CODE,
                &format!("must be {}", kinds.join(" or ")),
            );
        }

        if let Some(values) = schema["enum"].as_array()
            && !values.contains(value)
        {
            let values: Vec<String> = values.iter().map(ToString::to_string).collect();
            let what = format!("must be one of {}", values.join(", "));
            self.add_violation(place, INVALID_ENUM_CODE, &what);
        }

        match value {
            Value::Object(fields) => self.validate_fields(place, schema, fields),
            Value::Array(items) => {
                let is_repeated = |(at, item)| items[..at].contains(item);
                if schema["uniqueItems"] == true && items.iter().enumerate().any(is_repeated) {
                    self.add_violation(place, DUPLICATE_ITEM_CODE, "must not contain duplicates");
                }
                for (at, item) in items.iter().enumerate() {
                    self.validate_value(
                        &join_field_path(place, &at.to_string()),
                        &schema["items"],
                        item,
                    );
                }
            }
            Value::Number(number) => self.validate_range(place, schema, number.as_f64()),
            Value::String(text)
                if schema["minLength"].as_u64() > Some(text.chars().count() as u64) =>
            {
                self.add_violation(place, TOO_SHORT_CODE, "is too short");
            }
            Value::String(text)
                if schema["format"] == "date-time" && text.parse::<jiff::Timestamp>().is_err() =>
            {
                self.add_violation(place, INVALID_TYPE_CODE, "must be a timestamp");
            }
            _ => {}
        }
    }

    fn validate_fields(&mut self, place: &str, schema: &Value, fields: &Map<String, Value>) {
        let required = schema["required"].as_array().into_iter().flatten();
        for name in required.filter_map(Value::as_str) {
            let is_list = schema["properties"][name]["type"] == "array";
            if fields
                .get(name)
                .is_none_or(|value| value.is_null() && !is_list)
            {
                self.add_violation(
                    &join_field_path(place, name),
                    MISSING_REQUIRED_CODE,
                    "is required",
                );
            }
        }

        let known = &schema["properties"];
        let others = &schema["additionalProperties"];
        for (name, value) in fields {
            match known.get(name) {
                Some(_) if value.is_null() => {}
                Some(schema) => self.validate_value(&join_field_path(place, name), schema, value),
                None if others.is_object() => {
                    self.validate_value(&join_field_path(place, name), others, value);
                }
                None if known.is_object() && others != true || others == false => {
                    self.add_violation(
                        &join_field_path(place, name),
                        UNKNOWN_FIELD_CODE,
                        "is not a known field",
                    );
                }
                None => {}
            }
        }
    }

    fn validate_range(&mut self, place: &str, schema: &Value, number: Option<f64>) {
        let least = schema["minimum"].as_f64();
        let most = schema["maximum"].as_f64();
        let is_least_out = schema["exclusiveMinimum"] == true && number == least;
        if least.is_some_and(|least| number < Some(least) || is_least_out) {
            self.add_violation(place, BELOW_MINIMUM_CODE, "is too small");
        }
        if most.is_some_and(|most| number > Some(most)) {
            self.add_violation(place, ABOVE_MAXIMUM_CODE, "is too large");
        }
    }
}

/// Looks up an object's name, for responses that expand a stored UID into a reference.
pub(crate) type NameLookup<'n> = &'n dyn Fn(&str) -> Option<String>;

/// Shapes a value to a schema: omits unknown fields, and adds the fields that are always present.
pub(crate) fn conform_to_schema(
    definitions: &Definitions,
    schema: &Value,
    value: &Value,
    name_of: NameLookup<'_>,
) -> Value {
    if let Some(path) = schema["$ref"].as_str() {
        let name = path.trim_start_matches("#/definitions/");
        return match definitions.get(name) {
            Some(schema) => conform_to_schema(definitions, schema, value, name_of),
            None => Value::Null,
        };
    }

    let within =
        |schema: &Value, value: &Value| conform_to_schema(definitions, schema, value, name_of);
    match schema["type"].as_str() {
        Some("array") => {
            let values = value.as_array().into_iter().flatten();
            values
                .map(|value| within(&schema["items"], value))
                .collect()
        }
        Some("boolean") => value.as_bool().unwrap_or_default().into(),
        Some("integer" | "number") => match value {
            Value::Number(_) => value.clone(),
            _ => 0.into(),
        },
        Some("string") => match (value, &schema["enum"][0]) {
            (Value::String(_), _) => value.clone(),
            (_, Value::Null) => "".into(),
            (_, first) => first.clone(),
        },
        // The schema allows several types.
        None if schema["type"].is_array() => value.clone(),
        _ => {
            let Some(known) = schema["properties"].as_object() else {
                let fields = value.as_object().cloned().unwrap_or_default();
                return match &schema["additionalProperties"] {
                    other @ Value::Object(_) => {
                        let fields = fields.iter();
                        fields
                            .map(|(name, value)| (name.clone(), within(other, value)))
                            .collect()
                    }
                    _ => Value::Object(fields),
                };
            };

            let named = match value.as_str() {
                Some(uid) if known.contains_key("uid") => {
                    Some(serde_json::json!({"uid": uid, "name": name_of(uid)}))
                }
                _ => None,
            };
            let full = named.as_ref().unwrap_or(value);
            let required = schema["required"].as_array().into_iter().flatten();
            let required: Vec<&str> = required.filter_map(Value::as_str).collect();
            let is_included = |name: &str, schema: &Value| {
                !full[name].is_null() || required.contains(&name) || schema["x-omitempty"] == false
            };
            known
                .iter()
                .filter(|(name, schema)| is_included(name, schema))
                .map(|(name, schema)| (name.clone(), within(schema, &full[name.as_str()])))
                .collect()
        }
    }
}

fn join_field_path(place: &str, name: &str) -> String {
    if place.is_empty() {
        name.to_owned()
    } else {
        format!("{place}.{name}")
    }
}
