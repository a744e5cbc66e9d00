//! The JSONPath subset of kubectl, such as `.interface_set[*].mac_address`.

use sdk_transport::definition::{Record, Type};
use sdk_transport::{Error, input};
use serde_json::Value;

/// A path that selects values within a JSON object.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FieldPath(Vec<Step>);

#[derive(Clone, Debug, PartialEq)]
enum Step {
    /// `.name`
    Field(String),
    /// `['name']`, which may name a field that this version does not know.
    QuotedField(String),
    /// `[*]`
    Each,
    /// `[0]`, or `[-1]` from the end
    Index(i64),
    /// `[?(@.layer=="k8s")]`, or `!=`
    Filter {
        path: FieldPath,
        is_equal: bool,
        value: String,
    },
}

impl FieldPath {
    /// Parses `.a.b[*]`, `a.b[*]`, `{.a.b[*]}` or `$.a.b[*]`. A dot within a name is escaped as `\.`.
    pub(crate) fn parse(text: &str) -> Result<Self, Error> {
        let invalid = |what: &str| {
            Error::invalid_input(format!("invalid field path `{text}`: {what}"))
                .with_hint("use a path such as `.hostname` or `.interface_set[*].mac_address`")
        };

        let trimmed = text.trim();
        let inner = match trimmed.strip_prefix('{') {
            Some(rest) => rest
                .strip_suffix('}')
                .ok_or_else(|| invalid("`}` is missing"))?,
            None => trimmed,
        };
        let mut rest = inner.strip_prefix('$').unwrap_or(inner);

        let mut steps = Vec::new();
        while !rest.is_empty() {
            if let Some(after) = rest.strip_prefix('[') {
                let end = find_closing_bracket(after).ok_or_else(|| invalid("`]` is missing"))?;
                steps.push(
                    parse_bracket_selector(&after[..end])
                        .ok_or_else(|| invalid(&rest[..end + 2]))?,
                );
                rest = &after[end + 1..];
                continue;
            }

            let after = rest.strip_prefix('.').unwrap_or(rest);
            let (name, after) = split_off_leading_field_name(after);
            match name.as_str() {
                // As in `.metadata.labels.*`.
                "*" => steps.push(Step::Each),
                "" => return Err(invalid("a name is missing")),
                _ => steps.push(Step::Field(name)),
            }
            rest = after;
        }

        if steps.is_empty() {
            return Err(invalid("it is empty"));
        }
        Ok(Self(steps))
    }

    /// Validates the path against a type, and replaces the API's field names with the SDK's. Fails for an unknown
    /// field.
    pub(crate) fn validate_against_type(mut self, kind: &Type) -> Result<Self, Error> {
        let mut kinds = vec![*kind];
        for step in &mut self.0 {
            // A field name after a list applies to each element.
            if let Step::Field(name) = step {
                kinds = kinds.iter().map(|kind| *list_element_type(kind)).collect();
                let fields = find_schema_fields_by_name(&kinds, name);
                if fields.is_empty() && kinds.iter().all(type_has_fixed_field_names) {
                    return Err(unknown_field_error(name, &kinds));
                }
                if let Some((known, _)) = fields.first() {
                    *name = (*known).to_owned();
                }
                kinds = fields.into_iter().map(|(_, kind)| kind).collect();
            } else {
                if let Step::Filter { path, .. } = step {
                    for kind in &kinds {
                        *path = path
                            .clone()
                            .validate_against_type(list_element_type(kind))?;
                    }
                }
                if let Step::QuotedField(name) = step {
                    let fields = find_schema_fields_by_name(&kinds, name);
                    kinds = fields.into_iter().map(|(_, kind)| kind).collect();
                } else {
                    kinds = kinds.iter().map(|kind| *list_element_type(kind)).collect();
                }
            }
            if kinds.is_empty() {
                kinds.push(Type::Json);
            }
        }
        Ok(self)
    }

    /// Returns the top-level field of the path, or `None` if the path starts with a wildcard, index or filter.
    pub(crate) fn top_level_field(&self) -> Option<&str> {
        match self.0.first()? {
            Step::Field(name) | Step::QuotedField(name) => Some(name),
            _ => None,
        }
    }

    /// Returns all non-null values that the path selects.
    pub(crate) fn find<'a>(&self, value: &'a Value) -> Vec<&'a Value> {
        let mut found = vec![value];
        for step in &self.0 {
            found = found
                .into_iter()
                .flat_map(|value| step.select_json_values(value))
                .collect();
        }
        found.retain(|value| !value.is_null());
        found
    }
}

impl Step {
    fn select_json_values<'a>(&self, value: &'a Value) -> Vec<&'a Value> {
        match (self, value) {
            (Self::Field(_), Value::Array(items)) => items
                .iter()
                .flat_map(|item| self.select_json_values(item))
                .collect(),
            (Self::Field(name) | Self::QuotedField(name), value) => {
                value.get(name).into_iter().collect()
            }
            (Self::Each, Value::Array(items)) => items.iter().collect(),
            (Self::Each, Value::Object(fields)) => fields.values().collect(),
            (Self::Index(index), Value::Array(items)) => {
                let index = match usize::try_from(*index) {
                    Ok(index) => Some(index),
                    Err(_) => usize::try_from(index.unsigned_abs())
                        .ok()
                        .and_then(|back| items.len().checked_sub(back)),
                };
                index
                    .and_then(|index| items.get(index))
                    .into_iter()
                    .collect()
            }
            (
                Self::Filter {
                    path,
                    is_equal,
                    value,
                },
                Value::Array(items),
            ) => {
                let is_match = |item: &&Value| {
                    let found = path.find(item);
                    found
                        .iter()
                        .any(|found| json_scalar_to_string(found) == *value)
                        == *is_equal
                };
                items.iter().filter(is_match).collect()
            }
            _ => Vec::new(),
        }
    }
}

fn json_scalar_to_string(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

/// Returns the characters outside quotes, with their byte offsets.
pub(crate) fn chars_outside_quotes(text: &str) -> impl Iterator<Item = (usize, char)> + '_ {
    let mut quote = None;
    text.char_indices().filter(move |(_, character)| {
        if quote.is_some() {
            quote = quote.filter(|open| open != character);
            return false;
        }
        quote = Some(*character).filter(|character| ['\'', '"'].contains(character));
        quote.is_none()
    })
}

/// Returns the offset of the `]` that closes a bracket opened before `text`, skipping quotes and nested brackets.
fn find_closing_bracket(text: &str) -> Option<usize> {
    let mut depth = 0;
    let mut letters = chars_outside_quotes(text);
    let closing = letters.find(|(_, character)| {
        depth += i32::from(*character == '[') - i32::from(*character == ']');
        depth < 0
    });
    closing.map(|(at, _)| at)
}

fn parse_bracket_selector(text: &str) -> Option<Step> {
    let text = text.trim();
    if text == "*" || text.is_empty() {
        return Some(Step::Each);
    }

    if let Some(condition) = text.strip_prefix('?') {
        let condition = condition.trim();
        let condition = condition
            .strip_prefix('(')
            .and_then(|inner| inner.strip_suffix(')'))
            .unwrap_or(condition);
        let (path, value, is_equal) = match condition.split_once("==") {
            Some((path, value)) => (path, value, true),
            None => condition
                .split_once("!=")
                .map(|(path, value)| (path, value, false))?,
        };
        let path = FieldPath::parse(path.trim().strip_prefix('@')?).ok()?;
        let value = value.trim();
        let value = strip_quotes(value).unwrap_or(value).to_owned();
        return Some(Step::Filter {
            path,
            is_equal,
            value,
        });
    }

    match strip_quotes(text) {
        Some(name) => Some(Step::QuotedField(name.to_owned())),
        None => text.parse().ok().map(Step::Index),
    }
}

fn strip_quotes(text: &str) -> Option<&str> {
    let within = |quote: char| text.strip_prefix(quote)?.strip_suffix(quote);
    within('\'').or_else(|| within('"'))
}

/// Splits `text` into the leading field name and the rest.
fn split_off_leading_field_name(text: &str) -> (String, &str) {
    let mut name = String::new();
    let mut letters = text.char_indices();
    while let Some((at, character)) = letters.next() {
        match character {
            '.' | '[' => return (name, &text[at..]),
            '\\' => name.extend(letters.next().map(|(_, character)| character)),
            _ => name.push(character),
        }
    }
    (name, "")
}

/// Returns the element type of a list, or else the type itself.
fn list_element_type(kind: &Type) -> &Type {
    match kind.required().0 {
        Type::List(inner) | Type::Elements(inner) | Type::Pages(inner) => inner.required().0,
        other => other,
    }
}

fn struct_schemas_of_type(kind: &Type) -> Vec<&'static Record> {
    match kind.required().0 {
        Type::Record(record) => vec![record()],
        Type::OneOf(records) => records.iter().map(|(_, record)| record()).collect(),
        _ => Vec::new(),
    }
}

fn type_has_fixed_field_names(kind: &Type) -> bool {
    !matches!(kind.required().0, Type::Map(_) | Type::Json | Type::Secrets)
}

fn find_schema_fields_by_name(kinds: &[Type], name: &str) -> Vec<(&'static str, Type)> {
    let records = kinds.iter().flat_map(struct_schemas_of_type);
    let known = records.filter_map(|record| {
        let field = record.fields.get(record.place(name)?)?;
        Some((field.name, *field.kind.required().0))
    });
    known.collect()
}

fn unknown_field_error(name: &str, kinds: &[Type]) -> Error {
    let records: Vec<_> = kinds.iter().flat_map(struct_schemas_of_type).collect();
    let known = records.iter().flat_map(|record| record.fields);
    let known: Vec<&str> = known.map(|field| field.name).collect();
    let error = input::unknown(name, &known);
    let place = match records.first() {
        Some(record) => format!("{} has no field `{name}`", record.name),
        None => format!("cannot select the field `{name}` of a value that is not an object"),
    };
    let hint = match error.hint() {
        Some(hint) if !known.is_empty() => hint,
        _ => "remove that field from the path",
    };
    Error::invalid_input(place).with_hint(hint)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn select_values_by_path(path: &str, value: &Value) -> Vec<Value> {
        let path = FieldPath::parse(path).unwrap();
        path.find(value).into_iter().cloned().collect()
    }

    #[test]
    fn paths_select_the_same_values_as_kubectl() {
        let node = json!({"metadata": {"name": "a", "labels": {"kubernetes.io/arch": "amd64"}},
            "nics": [{"mac": "x", "up": true}, {"mac": "y", "up": false}]});
        for (path, expected) in [
            (".metadata.name", vec![json!("a")]),
            ("{.metadata.name}", vec![json!("a")]),
            ("$.metadata['name']", vec![json!("a")]),
            (
                r".metadata.labels.kubernetes\.io/arch",
                vec![json!("amd64")],
            ),
            (
                ".metadata.labels['kubernetes.io/arch']",
                vec![json!("amd64")],
            ),
            (".metadata.labels.*", vec![json!("amd64")]),
            (".nics[*].mac", vec![json!("x"), json!("y")]),
            ("nics.mac", vec![json!("x"), json!("y")]),
            (".nics[-1].mac", vec![json!("y")]),
            (".nics[7].mac", vec![]),
            (r#".nics[?(@.mac=="y")].up"#, vec![json!(false)]),
            (".nics[?(@.up!=true)].mac", vec![json!("y")]),
            (".nothing.here", vec![]),
        ] {
            assert_eq!(select_values_by_path(path, &node), expected, "{path}");
        }
        for wrong in ["", ".", "{.a", ".a[", ".a[b]", ".a..b", ".a[?(b)]"] {
            assert!(FieldPath::parse(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn jsonpath_fields_are_validated_against_the_response_schema() {
        let (_, entry) =
            sdk_transport::definition::find::<maas_client::Client>("Machines.list").unwrap();
        let Type::Elements(machine) = entry.definition.answer else {
            panic!("a list");
        };
        let resolve = |path: &str| {
            FieldPath::parse(path)
                .unwrap()
                .validate_against_type(machine)
        };
        let wire_path = resolve(".interface_set[*].type").unwrap();
        assert_eq!(
            wire_path,
            FieldPath::parse(".interface_set[*].kind").unwrap()
        );
        for known in [
            ".zone.name",
            ".owner_data.anything",
            ".interface_set.links[0].subnet.cidr",
            "['of a later version']",
        ] {
            assert!(resolve(known).is_ok(), "{known}");
        }
        let error = resolve(".hostnme").unwrap_err().to_string();
        assert!(error.contains("`hostname`"), "{error}");
        assert!(resolve(".hostname.first").is_err());
    }
}
