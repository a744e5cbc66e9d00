//! Validates values against the schemas in Palette's API specification, and shapes responses to match them.
//!
//! It supports the twelve JSON Schema keywords that the specification uses. Unlike the specification, it rejects
//! unknown fields in objects that have declared fields, so that typos are caught. As in a Go server, `null` means
//! absent, and a required array can be `null` when it is empty.

use serde_json::{Map, Value};

/// The document's `definitions`.
pub(super) type Definitions = Map<String, Value>;

/// A schema violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Violation {
    /// The error code in go-openapi, which Palette uses to validate requests.
    pub(super) code: u16,
    /// The field path and the problem. Omits the value, which may be a secret.
    pub(super) text: String,
}

impl Violation {
    /// A value has the wrong type or is not an allowed value.
    pub(super) fn of_type(text: String) -> Self {
        Self { code: TYPE, text }
    }

    /// A required value is missing.
    pub(super) fn required(text: String) -> Self {
        Self {
            code: REQUIRED,
            text,
        }
    }

    /// A field or parameter is unknown.
    pub(super) fn unknown(text: String) -> Self {
        Self {
            code: UNKNOWN,
            text,
        }
    }

    /// Whether the violation is only an unknown field.
    pub(super) fn is_unknown_field(&self) -> bool {
        self.code == UNKNOWN
    }

    /// The body is unexpected or missing.
    pub(super) fn of_body(what: &str) -> Self {
        Self {
            code: REQUIRED,
            text: format!("body: {what}"),
        }
    }
}

const TYPE: u16 = 601;
const REQUIRED: u16 = 602;
const ENUM: u16 = 606;
const MAXIMUM: u16 = 608;
const MINIMUM: u16 = 609;
const UNIQUE: u16 = 610;
const UNKNOWN: u16 = 616;

/// Validates a value, and returns all violations.
pub(super) fn check(definitions: &Definitions, schema: &Value, value: &Value) -> Vec<Violation> {
    let mut found = Validator {
        definitions,
        violations: Vec::new(),
    };
    found.check("", schema, value);
    found.violations
}

struct Validator<'d> {
    definitions: &'d Definitions,
    violations: Vec<Violation>,
}

impl Validator<'_> {
    fn report(&mut self, place: &str, code: u16, what: &str) {
        let place = if place.is_empty() { "body" } else { place };
        let text = format!("{place}: {what}");
        self.violations.push(Violation { code, text });
    }

    fn check(&mut self, place: &str, schema: &Value, value: &Value) {
        if let Some(path) = schema["$ref"].as_str() {
            let name = path.trim_start_matches("#/definitions/");
            return match self.definitions.get(name) {
                Some(schema) => self.check(place, schema, value),
                None => self.report(place, TYPE, &format!("the specification lacks {name}")),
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
            return self.report(place, TYPE, &format!("must be {}", kinds.join(" or ")));
        }
        if let Some(values) = schema["enum"].as_array()
            && !values.contains(value)
        {
            let values: Vec<String> = values.iter().map(ToString::to_string).collect();
            let what = format!("must be one of {}", values.join(", "));
            self.report(place, ENUM, &what);
        }
        match value {
            Value::Object(fields) => self.fields(place, schema, fields),
            Value::Array(items) => {
                let is_repeated = |(at, item)| items[..at].contains(item);
                if schema["uniqueItems"] == true && items.iter().enumerate().any(is_repeated) {
                    self.report(place, UNIQUE, "must not contain duplicates");
                }
                for (at, item) in items.iter().enumerate() {
                    self.check(&within(place, &at.to_string()), &schema["items"], item);
                }
            }
            Value::Number(number) => self.range(place, schema, number.as_f64()),
            Value::String(text)
                if schema["format"] == "date-time" && text.parse::<jiff::Timestamp>().is_err() =>
            {
                self.report(place, TYPE, "must be a timestamp");
            }
            _ => {}
        }
    }

    fn fields(&mut self, place: &str, schema: &Value, fields: &Map<String, Value>) {
        let required = schema["required"].as_array().into_iter().flatten();
        for name in required.filter_map(Value::as_str) {
            let is_list = schema["properties"][name]["type"] == "array";
            if fields
                .get(name)
                .is_none_or(|value| value.is_null() && !is_list)
            {
                self.report(&within(place, name), REQUIRED, "is required");
            }
        }
        let (known, others) = (&schema["properties"], &schema["additionalProperties"]);
        for (name, value) in fields {
            match known.get(name) {
                Some(_) if value.is_null() => {}
                Some(schema) => self.check(&within(place, name), schema, value),
                None if others.is_object() => self.check(&within(place, name), others, value),
                None if known.is_object() && others != true || others == false => {
                    self.report(&within(place, name), UNKNOWN, "is not a known field");
                }
                None => {}
            }
        }
    }

    fn range(&mut self, place: &str, schema: &Value, number: Option<f64>) {
        let (least, most) = (schema["minimum"].as_f64(), schema["maximum"].as_f64());
        let is_least_out = schema["exclusiveMinimum"] == true && number == least;
        if least.is_some_and(|least| number < Some(least) || is_least_out) {
            self.report(place, MINIMUM, "is too small");
        }
        if most.is_some_and(|most| number > Some(most)) {
            self.report(place, MAXIMUM, "is too large");
        }
    }
}

/// Looks up an object's name, for responses that expand a stored UID into a reference.
pub(super) type NameOf<'n> = &'n dyn Fn(&str) -> Option<String>;

/// Shapes a value to a schema: omits unknown fields, and adds the fields that are always present.
pub(super) fn shape(
    definitions: &Definitions,
    schema: &Value,
    value: &Value,
    name_of: NameOf<'_>,
) -> Value {
    if let Some(path) = schema["$ref"].as_str() {
        let name = path.trim_start_matches("#/definitions/");
        return match definitions.get(name) {
            Some(schema) => shape(definitions, schema, value, name_of),
            None => Value::Null,
        };
    }
    let within = |schema: &Value, value: &Value| shape(definitions, schema, value, name_of);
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
            let uid = value.as_str().filter(|_| known.contains_key("uid"));
            let named = uid.map(|uid| serde_json::json!({"uid": uid, "name": name_of(uid)}));
            let full = named.as_ref().unwrap_or(value);
            let required = schema["required"].as_array().into_iter().flatten();
            let required: Vec<&str> = required.filter_map(Value::as_str).collect();
            let is_there = |name: &str, schema: &Value| {
                !full[name].is_null() || required.contains(&name) || schema["x-omitempty"] == false
            };
            known
                .iter()
                .filter(|(name, schema)| is_there(name, schema))
                .map(|(name, schema)| (name.clone(), within(schema, &full[name.as_str()])))
                .collect()
        }
    }
}

fn within(place: &str, name: &str) -> String {
    if place.is_empty() {
        name.to_owned()
    } else {
        format!("{place}.{name}")
    }
}
