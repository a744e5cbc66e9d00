//! Parser of the description format, which lists an API's types as indented `name: type options` lines.
//!
//! `spec/README.md` defines the format. The tests of the `cluster-api` crate include this file too, so it uses no other
//! module of the crate.

use serde_json::{Map, Value};

/// A `key: value` line, with the lines that are indented below it.
pub(crate) struct Entry<'t> {
    pub(crate) key: &'t str,
    pub(crate) value: &'t str,
    pub(crate) children: Vec<Entry<'t>>,
    line: usize,
}

/// Parses a description into its top-level entries. An error starts with the line number.
pub(crate) fn parse(text: &str) -> Result<Vec<Entry<'_>>, String> {
    let mut entries: Vec<Entry<'_>> = Vec::new();
    for (line, text) in (1..).zip(text.lines()) {
        let content = text.trim_start_matches(' ');
        if content.is_empty() || content.starts_with('#') {
            continue;
        }
        let (key, value) = content
            .split_once(": ")
            .ok_or_else(|| format!("line {line}: expected `name: type`"))?;
        let entry = Entry {
            key,
            value,
            children: Vec::new(),
            line,
        };
        let indent = text.len() - content.len();
        let mut siblings = (indent % 2 == 0).then_some(&mut entries);
        for _ in 0..indent / 2 {
            siblings = siblings.and_then(|outer| Some(&mut outer.last_mut()?.children));
        }
        siblings
            .ok_or_else(|| entry.error("indent by two spaces per level"))?
            .push(entry);
    }
    Ok(entries)
}

/// Converts entries to JSON Schemas by name. A schema refers to another schema as `#/definitions/NAME`.
pub(crate) fn to_definitions(entries: &[Entry<'_>]) -> Result<Map<String, Value>, String> {
    let mut definitions = Map::new();
    for entry in entries {
        let schema = entry.to_schema()?.into();
        if definitions.insert(entry.key.to_owned(), schema).is_some() {
            return Err(entry.error("the name is listed twice"));
        }
    }
    Ok(definitions)
}

type Schema = Map<String, Value>;

impl Entry<'_> {
    /// Converts the entry's type, options and fields to a JSON Schema (draft 4).
    pub(crate) fn to_schema(&self) -> Result<Schema, String> {
        self.parse_type(self.value)
    }

    /// Formats an error message that locates the entry.
    pub(crate) fn error(&self, problem: &str) -> String {
        format!("line {}: {}: {problem}", self.line, self.key)
    }

    fn parse_type(&self, text: &str) -> Result<Schema, String> {
        let mut schema = Schema::new();
        let container = match text.split_once('[') {
            Some(("", rest)) => Some(("array", "items", rest)),
            Some(("map", rest)) => Some(("object", "additionalProperties", rest)),
            _ => None,
        };
        let options = if let Some((json_type, keyword, rest)) = container {
            let (element, options) = rest
                .rsplit_once(']')
                .ok_or_else(|| self.error("expected `]`"))?;
            set_keyword(&mut schema, "type", json_type);
            set_keyword(&mut schema, keyword, self.parse_type(element)?);
            options
        } else {
            let (name, options) = text.split_once(' ').unwrap_or((text, ""));
            set_type(&mut schema, name);
            if !self.children.is_empty() {
                if name != "object" {
                    return Err(self.error("only an `object` has fields"));
                }
                self.set_fields(&mut schema)?;
            }
            options
        };

        for option in options.split_ascii_whitespace() {
            set_option(&mut schema, option)
                .ok_or_else(|| self.error(&format!("invalid option `{option}`")))?;
        }
        Ok(schema)
    }

    fn set_fields(&self, schema: &mut Schema) -> Result<(), String> {
        let mut properties = Map::new();
        let mut required = Vec::new();
        for field in &self.children {
            let name = field.key.trim_end_matches('!');
            if name != field.key {
                required.push(name);
            }
            let field_schema = field.to_schema()?.into();
            if properties.insert(name.to_owned(), field_schema).is_some() {
                return Err(field.error("the name is listed twice"));
            }
        }
        set_keyword(schema, "properties", properties);
        if !required.is_empty() {
            set_keyword(schema, "required", required);
        }
        Ok(())
    }
}

fn set_keyword(schema: &mut Schema, keyword: &str, value: impl Into<Value>) {
    schema.insert(keyword.to_owned(), value.into());
}

fn set_type(schema: &mut Schema, name: &str) {
    let alternatives = |text: &str| text.split('|').collect::<Value>();
    let enum_values = name
        .strip_prefix("enum(")
        .and_then(|rest| rest.strip_suffix(')'));
    match (name, enum_values) {
        (_, Some(values)) => {
            set_keyword(schema, "type", "string");
            set_keyword(schema, "enum", alternatives(values));
        }
        ("any", _) => {}
        ("boolean" | "file" | "integer" | "number" | "object" | "string", _) => {
            set_keyword(schema, "type", name);
        }
        ("int32" | "int64", _) => {
            set_keyword(schema, "type", "integer");
            set_keyword(schema, "format", name);
        }
        ("time", _) => {
            set_keyword(schema, "type", "string");
            set_keyword(schema, "format", "date-time");
        }
        _ if name.contains('|') => set_keyword(schema, "type", alternatives(name)),
        _ => set_keyword(schema, "$ref", format!("#/definitions/{name}")),
    }
}

/// Returns `None` if the option is unknown or its value is malformed.
fn set_option(schema: &mut Schema, option: &str) -> Option<()> {
    match option.split_once('=') {
        Some(("range", bounds)) => set_bounds(schema, ["minimum", "maximum"], bounds)?,
        Some(("length", bounds)) => set_bounds(schema, ["minLength", "maxLength"], bounds)?,
        Some(("items", bounds)) => set_bounds(schema, ["minItems", "maxItems"], bounds)?,
        Some(("fields", bounds)) => set_bounds(schema, ["minProperties", "maxProperties"], bounds)?,
        Some(("default", json)) => set_keyword(schema, "default", json.parse::<Value>().ok()?),
        Some((keyword @ ("format" | "pattern"), text)) => set_keyword(schema, keyword, text),
        Some(_) => return None,
        None => match option {
            "always" => set_keyword(schema, "x-omitempty", false),
            "exclusive-minimum" => set_keyword(schema, "exclusiveMinimum", true),
            "unique" => set_keyword(schema, "uniqueItems", true),
            "untyped" => drop(schema.remove("type")?),
            _ => return None,
        },
    }
    Some(())
}

fn set_bounds(schema: &mut Schema, keywords: [&str; 2], bounds: &str) -> Option<()> {
    let (minimum, maximum) = bounds.split_once("..")?;
    for (keyword, bound) in keywords.into_iter().zip([minimum, maximum]) {
        if !bound.is_empty() {
            set_keyword(schema, keyword, bound.parse::<i64>().ok()?);
        }
    }
    Some(())
}
