//! A simplified model of JSON Schema types, shared by the Python and TypeScript generators.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

/// The type of a value.
#[derive(Clone, PartialEq)]
pub(crate) enum Shape {
    Any,
    Null,
    Boolean,
    Integer,
    Text,
    /// One of these values.
    Literals(Vec<Value>),
    /// A reference to a named type.
    Named(String),
    List(Box<Shape>),
    Map(Box<Shape>),
    Record(Record),
    Either(Vec<Shape>),
}

/// An object with known fields.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Record {
    pub(crate) doc: String,
    pub(crate) fields: Vec<Field>,
    /// If there are variants, the object also has the fields of one variant.
    pub(crate) variants: Vec<Record>,
}

#[derive(Clone, PartialEq)]
pub(crate) struct Field {
    pub(crate) name: String,
    pub(crate) doc: String,
    pub(crate) is_required: bool,
    pub(crate) shape: Shape,
    /// The value to use if the field is omitted.
    pub(crate) default: Option<Value>,
}

/// A named type's documentation and shape.
pub(crate) struct Definition {
    pub(crate) doc: String,
    pub(crate) shape: Shape,
}

/// Returns all types that the schemas define, by name.
pub(crate) fn collect_definitions<'a>(
    schemas: impl IntoIterator<Item = &'a Value>,
) -> BTreeMap<String, Definition> {
    let mut found = BTreeMap::new();
    for schema in schemas {
        let title = schema["title"].as_str().map(|title| (title, schema));
        for (name, schema) in object_entries(&schema["$defs"]).chain(title) {
            found.entry(name.to_owned()).or_insert_with(|| Definition {
                doc: schema_description(schema),
                shape: Shape::from_schema(schema),
            });
        }
    }
    found
}

/// Returns the named types and all types that they refer to, transitively.
pub(crate) fn reachable_types(
    definitions: &BTreeMap<String, Definition>,
    names: &[&str],
) -> BTreeSet<String> {
    let mut pending: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
    let mut found = BTreeSet::new();
    while let Some(name) = pending.pop() {
        if let Some(definition) = definitions.get(&name) {
            definition.shape.collect_referenced_names(&mut pending);
            pending.retain(|name| !found.contains(name));
            found.insert(name);
        }
    }
    found
}

impl Shape {
    /// Appends the names of the types that this shape refers to.
    pub(crate) fn collect_referenced_names(&self, to: &mut Vec<String>) {
        match self {
            Self::Named(name) => to.push(name.clone()),
            Self::List(inner) | Self::Map(inner) => inner.collect_referenced_names(to),
            Self::Either(shapes) => shapes
                .iter()
                .for_each(|shape| shape.collect_referenced_names(to)),
            Self::Record(record) => {
                let records = std::iter::once(record).chain(&record.variants);
                let fields = records.flat_map(|record| &record.fields);
                fields.for_each(|field| field.shape.collect_referenced_names(to));
            }
            _ => {}
        }
    }

    fn from_schema(schema: &Value) -> Self {
        if let Some(path) = schema["$ref"].as_str() {
            return Self::Named(path.rsplit('/').next().unwrap_or(path).to_owned());
        }

        let alternatives = schema["oneOf"].as_array().or(schema["anyOf"].as_array());
        if schema["properties"].is_object() {
            let variants = alternatives
                .into_iter()
                .flatten()
                .map(Record::from_schema)
                .collect();
            return Self::Record(Record {
                variants,
                ..Record::from_schema(schema)
            });
        }

        if let Some(alternatives) = alternatives {
            return Self::union_of(alternatives.iter().map(Self::from_schema));
        }
        if let Some(value) = schema.get("const") {
            return Self::Literals(vec![value.clone()]);
        }
        if let Some(values) = schema["enum"].as_array() {
            return Self::Literals(values.clone());
        }

        match &schema["type"] {
            // A file may have one string in place of a list, but a parsed document always has the list.
            Value::Array(names) => Self::union_of(
                names
                    .iter()
                    .filter(|name| **name != "string" || !names.contains(&"array".into()))
                    .map(|name| Self::from_type_name(name.as_str(), schema)),
            ),
            name => Self::from_type_name(name.as_str(), schema),
        }
    }

    fn from_type_name(name: Option<&str>, schema: &Value) -> Self {
        match name {
            Some("null") => Self::Null,
            Some("boolean") => Self::Boolean,
            Some("integer") => Self::Integer,
            Some("string") => Self::Text,
            Some("array") => Self::List(Box::new(Self::from_schema(&schema["items"]))),
            Some("object") => {
                Self::Map(Box::new(Self::from_schema(&schema["additionalProperties"])))
            }
            _ => Self::Any,
        }
    }

    /// Builds a union. All literals are merged into its first member.
    fn union_of(shapes: impl Iterator<Item = Self>) -> Self {
        let mut literals = Vec::new();
        let mut others = Vec::new();
        for shape in shapes {
            match shape {
                Self::Literals(values) => literals.extend(values),
                other if !others.contains(&other) => others.push(other),
                _ => {}
            }
        }
        if !literals.is_empty() {
            others.insert(0, Self::Literals(literals));
        }
        if others.len() == 1 {
            others.remove(0)
        } else {
            Self::Either(others)
        }
    }
}

impl Record {
    fn from_schema(schema: &Value) -> Self {
        let required = schema["required"].as_array().map_or(&[][..], Vec::as_slice);
        let field = |(name, schema): (&str, &Value)| Field {
            name: name.to_owned(),
            doc: schema_description(schema),
            is_required: required.iter().any(|known| known == name),
            shape: Shape::from_schema(schema),
            default: schema.get("default").cloned(),
        };
        Self {
            doc: schema_description(schema),
            fields: object_entries(&schema["properties"]).map(field).collect(),
            variants: Vec::new(),
        }
    }
}

fn schema_description(schema: &Value) -> String {
    schema["description"]
        .as_str()
        .unwrap_or_default()
        .to_owned()
}

fn object_entries(value: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let fields = value.as_object().into_iter().flatten();
    fields.map(|(name, value)| (name.as_str(), value))
}
