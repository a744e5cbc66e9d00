//! Generates deterministic responses from the published schemas, and compares them with the decoded values.

use std::collections::BTreeSet;

use palette_client::definition::{Field, Type};
use serde_json::{Map, Value, json};

use super::spec::Spec;

/// The kinds of response to generate for a schema.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum ResponseVariant {
    /// Required fields only.
    Least,
    /// All fields, with varying values.
    Everything,
    /// All fields, with every array set to `null`, which is how Go encodes a nil slice.
    NullArrays,
    /// Required fields have values, and optional fields are `null`.
    NullOptionals,
    /// All fields, with every enum set to a value that is not in the specification.
    UnknownEnums,
}

impl ResponseVariant {
    pub(crate) const ALL: [Self; 5] = [
        Self::Least,
        Self::Everything,
        Self::NullArrays,
        Self::NullOptionals,
        Self::UnknownEnums,
    ];
}

struct ResponseGenerator<'a> {
    spec: &'a Spec,
    variant: ResponseVariant,
    count: u64,
    ref_stack: Vec<String>,
}

/// Generates a response for `schema`.
pub(crate) fn generate_response(spec: &Spec, schema: &Value, variant: ResponseVariant) -> Value {
    let mut generator = ResponseGenerator {
        spec,
        variant,
        count: 0,
        ref_stack: Vec::new(),
    };
    generator.generate_value(schema)
}

impl ResponseGenerator<'_> {
    fn generate_value(&mut self, schema: &Value) -> Value {
        if let Some(reference) = schema["$ref"].as_str() {
            // Stop at a recursive schema reference.
            if self.ref_stack.iter().any(|outer| outer == reference) {
                return Value::Null;
            }
            let name = reference.trim_start_matches("#/definitions/");
            let definition = &self.spec.published["definitions"][name];
            self.ref_stack.push(reference.to_owned());
            let value = self.generate_value(definition);
            self.ref_stack.pop();
            return value;
        }
        self.count += 1;
        match schema["type"].as_str() {
            Some("array") if self.variant == ResponseVariant::NullArrays => Value::Null,
            Some("array") => json!([
                self.generate_value(&schema["items"]),
                self.generate_value(&schema["items"])
            ]),
            Some("string") => self.generate_string(schema),
            Some("integer") => json!(self.count % 100 + 1),
            Some("number") => json!((self.count % 100) as f64 + 0.5),
            Some("boolean") => json!(true),
            _ => self.generate_object(schema),
        }
    }

    fn generate_string(&self, schema: &Value) -> Value {
        if let Some(values) = schema["enum"].as_array() {
            return match self.variant {
                ResponseVariant::UnknownEnums => json!("SomethingNew"),
                _ => values[self.count as usize % values.len()].clone(),
            };
        }
        match schema["format"].as_str() {
            Some("date-time") => {
                let second = self.count % 60;
                json!(format!("2026-01-02T03:04:{second:02}.678Z"))
            }
            _ => json!(format!("text {}", self.count)),
        }
    }

    fn generate_object(&mut self, schema: &Value) -> Value {
        let Some(properties) = schema["properties"].as_object() else {
            return match schema.get("additionalProperties") {
                Some(values @ Value::Object(_)) if !self.is_required_only() => {
                    json!({"some/key": self.generate_value(values)})
                }
                _ => json!({}),
            };
        };
        let required = |name: &String| {
            let names = schema["required"].as_array();
            names.is_some_and(|names| names.contains(&json!(name)))
        };
        let mut object = Map::new();
        for (name, schema) in properties {
            let value = if name == "continue" {
                // An empty token marks the last page.
                json!("")
            } else if required(name) || !self.is_required_only() {
                self.generate_value(schema)
            } else if self.variant == ResponseVariant::NullOptionals {
                Value::Null
            } else {
                continue;
            };
            object.insert(name.clone(), value);
        }
        Value::Object(object)
    }

    fn is_required_only(&self) -> bool {
        matches!(
            self.variant,
            ResponseVariant::Least | ResponseVariant::NullOptionals
        )
    }
}

/// The accumulated result of comparing responses with their decoded values.
#[derive(Default)]
pub(crate) struct Comparison {
    /// Values that were lost or changed during decoding, with their paths.
    pub(crate) lost: Vec<String>,
    /// Model fields that appeared in a response, as `Record.field`.
    pub(crate) received_fields: BTreeSet<String>,
    /// All fields of the compared models.
    pub(crate) model_fields: BTreeSet<String>,
    /// Response fields that have no model field, as `Record.name`.
    pub(crate) unmodeled_fields: BTreeSet<String>,
}

impl Comparison {
    pub(crate) fn compare(&mut self, kind: &Type, sent: &Value, kept: &Value, at: &str) {
        let kind = kind.required().0;
        match (kind, sent, kept) {
            (_, Value::Null, _) => {}
            (Type::Record(record), Value::Object(sent), Value::Object(kept)) => {
                let record = record();
                let name = |field: &Field| format!("{}.{}", record.name, field.name);
                let from_server = record.fields.iter().filter(|it| !it.is_local());
                self.model_fields.extend(from_server.map(name));
                for (wire, value) in sent {
                    let at = format!("{at}/{wire}");
                    match record.place(wire) {
                        Some(index) => {
                            let field = &record.fields[index];
                            self.received_fields.insert(name(field));
                            self.compare(&field.kind, value, &kept[field.name], &at);
                        }
                        None => {
                            self.unmodeled_fields
                                .insert(format!("{}.{wire}", record.name));
                            self.compare(&Type::Json, value, &kept[wire], &at);
                        }
                    }
                }
            }
            (
                Type::List(inner) | Type::Elements(inner) | Type::Pages(inner),
                Value::Array(sent),
                Value::Array(kept),
            ) if sent.len() == kept.len() => {
                for (index, (sent, kept)) in sent.iter().zip(kept).enumerate() {
                    self.compare(inner, sent, kept, &format!("{at}/{index}"));
                }
            }
            (Type::Map(inner), Value::Object(sent), Value::Object(kept))
                if sent.len() == kept.len() =>
            {
                for (name, value) in sent {
                    self.compare(inner, value, &kept[name], &format!("{at}/{name}"));
                }
            }
            // Decoded secrets are redacted.
            (Type::Secret, Value::String(_), Value::String(mask)) if mask == "***" => {}
            (_, Value::Number(sent), Value::Number(kept)) if sent.as_f64() == kept.as_f64() => {}
            (_, sent, kept) if sent == kept => {}
            _ => self.lost.push(format!("{at}: {sent} became {kept}")),
        }
    }
}
