//! Palette's API as a Swagger 2.0 document, built from the descriptions in `spec/`.

use serde_json::{Map, Value, json};

use super::description::{self, Entry};

const OPERATIONS: &str = include_str!("../../../spec/operations.txt");
const TYPES: &str = include_str!("../../../spec/types.txt");

/// Builds the document.
///
/// Panics if a description is malformed. The descriptions are compiled in, so every test of the simulated Palette would
/// fail with the file and line of the mistake.
pub(crate) fn build_document() -> Value {
    let paths = description::parse(OPERATIONS)
        .and_then(|entries| to_paths(&entries))
        .unwrap_or_else(|error| panic!("spec/operations.txt, {error}"));
    let definitions = description::parse(TYPES)
        .and_then(|entries| description::to_definitions(&entries))
        .unwrap_or_else(|error| panic!("spec/types.txt, {error}"));
    let mut document = json!({
        "swagger": "2.0",
        "info": {"title": "Palette APIs - 4.8", "version": "v1"},
        "schemes": ["http", "https"],
        "consumes": ["application/json"],
        "produces": ["application/json"],
        "securityDefinitions": {
            "ApiKey": {"type": "apiKey", "name": "ApiKey", "in": "header"},
            "Authorization": {"type": "apiKey", "name": "Authorization", "in": "header"},
        },
    });
    document["paths"] = paths;
    document["definitions"] = definitions.into();
    document
}

fn to_paths(entries: &[Entry<'_>]) -> Result<Value, String> {
    let mut paths = json!({});
    for entry in entries {
        let (method, template) = entry
            .key
            .split_once(' ')
            .ok_or_else(|| entry.error("expected `METHOD /path`"))?;
        let operation = &mut paths[template][method.to_ascii_lowercase()];
        if !operation.is_null() {
            return Err(entry.error("the operation is listed twice"));
        }
        *operation = to_operation(entry, template)?;
    }
    Ok(paths)
}

fn to_operation(entry: &Entry<'_>, template: &str) -> Result<Value, String> {
    let (id, is_audited) = match entry.value.split_once(' ') {
        None => (entry.value, false),
        Some((id, "audited")) => (id, true),
        Some(_) => return Err(entry.error("the only option of an operation is `audited`")),
    };

    let mut parameters: Vec<Value> = template
        .split('/')
        .filter_map(|segment| segment.strip_prefix('{')?.strip_suffix('}'))
        .map(|name| json!({"name": name, "in": "path", "required": true, "type": "string"}))
        .collect();
    let mut responses = Map::new();
    for child in &entry.children {
        match child.key.split_once(' ') {
            Some(("path", name)) => {
                let placeholder = parameters
                    .iter_mut()
                    .find(|parameter| parameter["name"] == name)
                    .ok_or_else(|| child.error("the path has no such parameter"))?;
                *placeholder = to_parameter(child, "path", name)?;
            }
            Some(("query", name)) => parameters.push(to_parameter(child, "query", name)?),
            Some(("form", name)) => parameters.push(to_parameter(child, "formData", name)?),
            None if child.key == "body" => {
                let mut body = json!({"name": "body", "in": "body"});
                body["schema"] = child.to_schema()?.into();
                parameters.push(body);
            }
            None if child.key.parse::<u16>().is_ok() => {
                responses.insert(child.key.to_owned(), to_response(child, is_audited)?);
            }
            _ => return Err(child.error("expected a parameter, `body` or a status code")),
        }
    }

    let mut operation = json!({"operationId": id});
    operation["parameters"] = parameters.into();
    operation["responses"] = responses.into();
    Ok(operation)
}

fn to_parameter(entry: &Entry<'_>, location: &str, name: &str) -> Result<Value, String> {
    let mut parameter = Value::from(entry.to_schema()?);
    parameter["name"] = name.trim_end_matches('!').into();
    parameter["in"] = location.into();
    if location == "path" || name.ends_with('!') {
        parameter["required"] = true.into();
    }
    Ok(parameter)
}

fn to_response(entry: &Entry<'_>, is_audited: bool) -> Result<Value, String> {
    // Swagger requires a description.
    let mut response = json!({"description": ""});
    if entry.value != "empty" {
        response["schema"] = entry.to_schema()?.into();
    }
    if is_audited && entry.key.starts_with('2') {
        response["headers"] = json!({"AuditUid": {"type": "string"}});
    }
    Ok(response)
}
