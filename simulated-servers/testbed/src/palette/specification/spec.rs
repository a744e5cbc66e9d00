//! Routing and validation by the operations and schemas of Palette's API specification, as `spec/` describes them.
//!
//! The specification makes request bodies optional. The simulator requires them, except where Spectro Cloud's own
//! clients send none.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde_json::{Value, json};

use super::schema::{self, Definitions, NameLookup, Violation};
use super::swagger;

static PUBLISHED_SPEC: LazyLock<Spec> =
    LazyLock::new(|| Spec::from_swagger(swagger::build_document()));

/// The operations that the vendor's clients use and that `spec/operations.txt` omits.
const NOT_SIMULATED: &str = include_str!("../../../spec/not-simulated.txt");

/// Returns the method and path of each operation in `spec/not-simulated.txt`.
pub(crate) fn unsimulated_operations() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = NOT_SIMULATED.lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| line.split_once(' '))
}

/// The operations of the specification.
pub(crate) struct Spec {
    operations: Vec<Operation>,
    /// Indices into `operations`, keyed by the [`route_key`] of the path.
    by_route_key: BTreeMap<(usize, String), Vec<usize>>,
    definitions: Definitions,
}

/// One method on one path.
pub(crate) struct Operation {
    /// `operationId`
    pub(crate) id: String,
    /// `GET`, `POST`, …
    pub(crate) method: &'static str,
    /// The path with its parameters in braces.
    pub(crate) template: String,
    path_parameters: Vec<Parameter>,
    query: Vec<Parameter>,
    body: Option<Value>,
    takes_form: bool,
    responses: BTreeMap<u16, ResponseSpec>,
}

impl std::fmt::Debug for Operation {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} {}", self.method, self.template)
    }
}

/// A documented response.
struct ResponseSpec {
    schema: Option<Value>,
    has_audit_uid: bool,
}

#[derive(Clone)]
struct Parameter {
    name: String,
    kind: String,
    format: String,
    is_required: bool,
    values: Vec<String>,
    maximum: Option<i64>,
}

/// The result of matching a method and path against the specification.
pub(crate) enum RouteMatch<'s> {
    /// An operation, and the values of its path parameters by name.
    Found(&'s Operation, BTreeMap<String, String>),
    /// The path exists, with these methods.
    OtherMethods(Vec<&'static str>),
    /// No such path.
    Unknown,
}

impl Spec {
    /// Returns the specification that is compiled into the crate.
    pub(crate) fn published() -> &'static Self {
        &PUBLISHED_SPEC
    }

    fn from_swagger(mut document: Value) -> Self {
        let mut operations = Vec::new();
        for (template, item) in object_entries(&document["paths"]) {
            for (name, operation) in object_entries(item) {
                let Some(method) = METHODS
                    .iter()
                    .find(|method| method.eq_ignore_ascii_case(name))
                else {
                    continue;
                };
                operations.push(Operation::from_swagger(method, template, operation));
            }
        }
        let definitions = match document["definitions"].take() {
            Value::Object(definitions) => definitions,
            _ => Definitions::default(),
        };
        let mut by_route_key = BTreeMap::<_, Vec<usize>>::new();
        for (at, operation) in operations.iter().enumerate() {
            let similar = by_route_key.entry(route_key(&operation.template));
            similar.or_default().push(at);
        }
        Self {
            operations,
            by_route_key,
            definitions,
        }
    }

    /// Every operation.
    pub(crate) fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// Shapes a success body to the operation's response schema.
    pub(crate) fn conform_to_response_schema(
        &self,
        operation: &Operation,
        body: &Value,
        name_of: NameLookup<'_>,
    ) -> Value {
        let mut responses = operation.responses.values();
        let schema = responses.find_map(|answer| answer.schema.as_ref());
        schema.map_or(Value::Null, |schema| {
            schema::conform_to_schema(&self.definitions, schema, body, name_of)
        })
    }

    /// Finds the operation for a request. If two templates match, the template with the earlier literal segment wins.
    pub(crate) fn route(&self, method: &str, path: &str) -> RouteMatch<'_> {
        let mut best: Option<(Vec<bool>, &Operation, BTreeMap<String, String>)> = None;
        let mut others = Vec::new();
        for &at in self
            .by_route_key
            .get(&route_key(path))
            .into_iter()
            .flatten()
        {
            let operation = &self.operations[at];
            let Some((literal, parameters)) = match_path_template(&operation.template, path) else {
                continue;
            };
            if operation.method != method {
                others.push(operation.method);
            } else if best.as_ref().is_none_or(|(known, ..)| literal > *known) {
                best = Some((literal, operation, parameters));
            }
        }
        others.sort_unstable();
        others.dedup();
        match best {
            Some((_, operation, parameters)) => RouteMatch::Found(operation, parameters),
            None if others.is_empty() => RouteMatch::Unknown,
            None => RouteMatch::OtherMethods(others),
        }
    }

    /// Validates a request body, and returns the violations.
    pub(crate) fn check_body(&self, operation: &Operation, body: Option<&Value>) -> Vec<Violation> {
        match (&operation.body, body) {
            (None, None) => Vec::new(),
            (None, _) if operation.takes_form => Vec::new(),
            (None, Some(_)) => vec![Violation::invalid_body("is not allowed for this operation")],
            (Some(_), None) if !operation.needs_body() => Vec::new(),
            (Some(_), None) => vec![Violation::invalid_body("is required")],
            (Some(schema), Some(body)) => self.first_violations(schema, body),
        }
    }

    /// Validates a response, and returns the violations. An undocumented success status is also a violation.
    pub(crate) fn check_response(
        &self,
        method: &str,
        path: &str,
        status: u16,
        body: Option<&Value>,
    ) -> Vec<String> {
        if status >= 400 {
            let schema = json!({"$ref": "#/definitions/v1Error"});
            return body.map_or_else(
                || vec!["an error without a body".to_owned()],
                |body| {
                    // Router errors have a numeric code. All other errors are a `v1Error`.
                    if body["code"].is_u64() {
                        Vec::new()
                    } else {
                        violation_messages(self.first_violations(&schema, body))
                    }
                },
            );
        }

        let RouteMatch::Found(operation, _) = self.route(method, path) else {
            return vec![format!("{method} {path} is not in the specification")];
        };
        let Some(answer) = operation.responses.get(&status) else {
            return vec![format!(
                "{method} {} has no documented response {status}",
                operation.template
            )];
        };

        match (&answer.schema, body) {
            (Some(schema), _) if is_text(schema) => Vec::new(),
            (None, None) => Vec::new(),
            (None, _) if operation.takes_form => Vec::new(),
            (None, Some(_)) => vec!["a body where none is documented".to_owned()],
            (Some(_), None) => vec!["no body where one is documented".to_owned()],
            (Some(schema), Some(body)) => violation_messages(self.first_violations(schema, body)),
        }
    }

    /// Validates a value against a named definition, and returns the violations.
    pub(crate) fn check_value(&self, definition: &str, value: &Value) -> Vec<String> {
        let schema = json!({"$ref": format!("#/definitions/{definition}")});
        violation_messages(self.first_violations(&schema, value))
    }

    fn first_violations(&self, schema: &Value, value: &Value) -> Vec<Violation> {
        let mut wrong = schema::find_violations(&self.definitions, schema, value);
        wrong.truncate(5);
        wrong
    }
}

fn violation_messages(wrong: Vec<Violation>) -> Vec<String> {
    wrong.into_iter().map(|violation| violation.text).collect()
}

/// Returns a lookup key that a path shares with its templates: the segment count, and the segment after the version.
fn route_key(path: &str) -> (usize, String) {
    let segments: Vec<&str> = path.split('/').collect();
    let kind_name = segments.get(2).copied().unwrap_or_default();
    (segments.len(), kind_name.to_owned())
}

/// Matches a path against a template. Returns which segments are literal, and the parameter values.
pub(crate) fn match_path_template(
    template: &str,
    path: &str,
) -> Option<(Vec<bool>, BTreeMap<String, String>)> {
    if !path.ends_with(template.rsplit('}').next()?) {
        return None;
    }

    let mut template = template.split('/');
    let mut path = path.split('/');
    let mut literal = Vec::new();
    let mut parameters = BTreeMap::new();
    loop {
        match (template.next(), path.next()) {
            (None, None) => return Some((literal, parameters)),
            (Some(wanted), Some(given)) => match wanted
                .strip_prefix('{')
                .and_then(|name| name.strip_suffix('}'))
            {
                Some(name) if !given.is_empty() => {
                    literal.push(false);
                    let value = percent_encoding::percent_decode_str(given)
                        .decode_utf8_lossy()
                        .into_owned();
                    parameters.insert(name.to_owned(), value);
                }
                None if wanted == given => literal.push(true),
                _ => return None,
            },
            _ => return None,
        }
    }
}

const METHODS: [&str; 5] = ["GET", "POST", "PUT", "PATCH", "DELETE"];

impl Operation {
    fn from_swagger(method: &'static str, template: &str, operation: &Value) -> Self {
        let parameters = operation["parameters"]
            .as_array()
            .map_or(&[][..], Vec::as_slice);
        let of = |place: &str| {
            parameters
                .iter()
                .filter(|p| p["in"] == place)
                .map(Parameter::from_swagger)
                .collect()
        };
        let body = parameters
            .iter()
            .find(|parameter| parameter["in"] == "body")
            .map(|parameter| parameter["schema"].clone());

        let responses = object_entries(&operation["responses"])
            .filter_map(|(status, answer)| {
                let schema = if status == "204" {
                    None
                } else {
                    answer.get("schema").cloned()
                };
                let has_audit_uid = answer["headers"]["AuditUid"].is_object();
                Some((
                    status.parse().ok()?,
                    ResponseSpec {
                        schema,
                        has_audit_uid,
                    },
                ))
            })
            .collect();

        Self {
            id: operation["operationId"]
                .as_str()
                .unwrap_or_default()
                .to_owned(),
            method,
            template: template.to_owned(),
            path_parameters: of("path"),
            query: of("query"),
            takes_form: parameters
                .iter()
                .any(|parameter| parameter["in"] == "formData"),
            body,
            responses,
        }
    }

    /// Whether the documented body is required. The vendor's clients omit it in searches, and to upgrade all clusters
    /// of a template.
    fn needs_body(&self) -> bool {
        let asks_for_all = self.template.starts_with("/v1/dashboard/")
            || self.template.ends_with("/clusters/upgrade");
        !matches!(self.method, "GET" | "DELETE") && !asks_for_all
    }

    /// Returns the first violation in the path parameters.
    pub(crate) fn check_path(&self, values: &BTreeMap<String, String>) -> Option<Violation> {
        self.path_parameters
            .iter()
            .filter_map(|parameter| parameter.check(values.get(&parameter.name)?).err())
            .next()
    }

    /// Returns the first unknown, invalid or missing query parameter.
    pub(crate) fn check_query(&self, query: &[(String, String)]) -> Option<Violation> {
        for (name, value) in query {
            let Some(parameter) = self.query.iter().find(|parameter| parameter.name == *name)
            else {
                let known: Vec<&str> = self
                    .query
                    .iter()
                    .map(|parameter| parameter.name.as_str())
                    .collect();
                let known = if known.is_empty() {
                    "none".to_owned()
                } else {
                    known.join(", ")
                };
                return Some(Violation::unknown_field(format!(
                    "unknown query parameter '{name}'; valid parameters: {known}"
                )));
            };
            if let Err(wrong) = parameter.check(value) {
                return Some(wrong);
            }
        }

        self.query
            .iter()
            .find(|parameter| {
                parameter.is_required && !query.iter().any(|(name, _)| *name == parameter.name)
            })
            .map(|parameter| {
                Violation::missing_required(format!(
                    "query parameter '{}' is required",
                    parameter.name
                ))
            })
    }

    /// Whether the specification documents this response status.
    pub(crate) fn documents_status(&self, status: u16) -> bool {
        self.responses.contains_key(&status)
    }

    /// Whether its body is a form.
    pub(crate) fn takes_form(&self) -> bool {
        self.takes_form
    }

    /// Whether the response is paginated.
    pub(crate) fn is_paginated(&self) -> bool {
        self.query
            .iter()
            .any(|parameter| parameter.name == "continue")
    }

    /// Whether a response with this status has the `AuditUid` header.
    pub(crate) fn has_audit_uid(&self, status: u16) -> bool {
        self.responses
            .get(&status)
            .is_some_and(|answer| answer.has_audit_uid)
    }
}

impl Parameter {
    fn from_swagger(parameter: &Value) -> Self {
        let text = |field: &str| parameter[field].as_str().unwrap_or_default().to_owned();
        Self {
            name: text("name"),
            kind: text("type"),
            format: text("format"),
            is_required: parameter["required"] == true,
            values: parameter["enum"]
                .as_array()
                .map(|values| {
                    values
                        .iter()
                        .filter_map(Value::as_str)
                        .map(str::to_owned)
                        .collect()
                })
                .unwrap_or_default(),
            maximum: parameter["maximum"].as_i64(),
        }
    }

    fn check(&self, value: &str) -> Result<(), Violation> {
        let wrong = |expected: &str| {
            Err(Violation::invalid_type(format!(
                "parameter '{}': '{value}' is not {expected}",
                self.name
            )))
        };
        match self.kind.as_str() {
            "integer" => match value.parse::<i64>() {
                Ok(number) => match self.maximum {
                    Some(maximum) if number > maximum => wrong(&format!("at most {maximum}")),
                    _ => Ok(()),
                },
                Err(_) => wrong("an integer"),
            },
            "boolean" if !matches!(value, "true" | "false") => wrong("true or false"),
            "string" if self.format == "date-time" && value.parse::<jiff::Timestamp>().is_err() => {
                wrong("a time")
            }
            "string"
                if !self.values.is_empty() && !self.values.iter().any(|known| known == value) =>
            {
                wrong(&format!("one of {}", self.values.join(", ")))
            }
            _ => Ok(()),
        }
    }
}

fn object_entries(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

fn is_text(schema: &Value) -> bool {
    schema["type"] == "file" || schema["type"] == "string"
}
