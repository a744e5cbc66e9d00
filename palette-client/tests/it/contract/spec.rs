//! Loads Palette's published specification, makes it stricter, and validates requests against it.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
    sync::{Mutex, OnceLock},
};

use jsonschema::Validator;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use testbed::palette::Palette;

/// The contents of `hardening.json`: rules beyond the specification, and fields that the client deliberately omits.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Hardening {
    /// Tenant-scoped paths, whose requests must not have a `ProjectUid` header.
    pub(crate) tenant: Vec<Prefix>,
    /// Paths that are requested without credentials.
    pub(crate) anonymous: Vec<Prefix>,
    /// Fields that the client never writes.
    pub(crate) unsent: Vec<Fields>,
    /// Response fields that no model has.
    pub(crate) unnamed: Vec<Fields>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Prefix {
    pub(crate) path: String,
    /// Prefixes under `path` that are excluded from the rule.
    #[serde(default)]
    but: Vec<String>,
    #[allow(dead_code)]
    reason: String,
}

impl Prefix {
    fn any_matches(prefixes: &[Self], path: &str) -> bool {
        prefixes.iter().any(|prefix| {
            path.starts_with(&prefix.path) && !prefix.but.iter().any(|but| path.starts_with(but))
        })
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Fields {
    pub(crate) fields: Vec<String>,
    #[allow(dead_code)]
    reason: String,
}

pub(crate) struct Spec {
    /// The unmodified specification.
    pub(crate) published: Value,
    /// The specification with the stricter rules applied.
    hardened: Value,
    pub(crate) hardening: Hardening,
}

fn read_workspace_file(path: &str) -> Vec<u8> {
    std::fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)).unwrap()
}

pub(crate) fn spec() -> &'static Spec {
    static SPEC: OnceLock<Spec> = OnceLock::new();
    SPEC.get_or_init(|| {
        let published = Palette::specification();
        let hardening: Hardening = serde_json::from_slice(&read_workspace_file(
            "tests/fixtures/palette/hardening.json",
        ))
        .unwrap();
        let mut hardened = published.clone();
        for definition in hardened["definitions"]
            .as_object_mut()
            .unwrap()
            .values_mut()
        {
            forbid_unknown_fields(definition);
        }
        for path in hardened["paths"].as_object_mut().unwrap().values_mut() {
            for operation in path.as_object_mut().unwrap().values_mut() {
                let parameters = operation["parameters"].as_array_mut();
                for parameter in parameters.into_iter().flatten() {
                    if let Some(schema) = parameter.get_mut("schema") {
                        forbid_unknown_fields(schema);
                    }
                }
            }
        }
        Spec {
            published,
            hardened,
            hardening,
        }
    })
}

/// Makes object schemas reject unknown fields, except for maps and free-form objects.
fn forbid_unknown_fields(schema: &mut Value) {
    let Value::Object(object) = schema else {
        return;
    };
    if let Some(Value::Object(properties)) = object.get_mut("properties") {
        properties.values_mut().for_each(forbid_unknown_fields);
        object
            .entry("additionalProperties")
            .or_insert(Value::Bool(false));
        object.insert("type".to_owned(), json!("object"));
    }
    if let Some(items) = object.get_mut("items") {
        forbid_unknown_fields(items);
    }
    if let Some(values) = object.get_mut("additionalProperties") {
        forbid_unknown_fields(values);
    }
}

/// A request that the client sent.
#[derive(Clone, Debug)]
pub(crate) struct RecordedRequest {
    pub(crate) method: String,
    pub(crate) path: String,
    pub(crate) query: Vec<(String, String)>,
    pub(crate) headers: BTreeMap<String, String>,
    pub(crate) body: Vec<u8>,
}

/// The parameters of an operation in the specification.
pub(crate) struct OperationSpec<'a> {
    parameters: Vec<&'a Value>,
}

impl Spec {
    /// Returns the specification's template for a client path, whose placeholders may have different names.
    pub(crate) fn cached_path_template(&'static self, path: &'static str) -> &'static str {
        static TEMPLATE_CACHE: Mutex<BTreeMap<&str, &str>> = Mutex::new(BTreeMap::new());
        let mut found = TEMPLATE_CACHE.lock().unwrap();
        found
            .entry(path)
            .or_insert_with(|| self.find_template(path))
    }

    fn find_template(&self, path: &str) -> &str {
        let shape = |path: &str| {
            let parts = path
                .split('/')
                .map(|part| if part.starts_with('{') { "{}" } else { part });
            parts.collect::<Vec<_>>().join("/")
        };
        let paths = self.published["paths"].as_object().unwrap();
        let found = paths.keys().find(|known| shape(known) == shape(path));
        // The client may use a fixed segment where the specification has a placeholder.
        let fits = |known: &&String| match_path(known, path).is_some();
        found
            .or_else(|| paths.keys().find(fits))
            .unwrap_or_else(|| panic!("{path} is not published"))
    }

    /// The operation with this method and path template.
    pub(crate) fn find_operation(&self, method: &str, template: &str) -> Option<OperationSpec<'_>> {
        let path = self.hardened["paths"].get(template)?;
        let operation = path.get(method.to_ascii_lowercase())?;
        let parameters = operation["parameters"].as_array()?.iter().collect();
        Some(OperationSpec { parameters })
    }

    /// Returns whether the operation has no parameters.
    pub(crate) fn has_no_parameters(&self, method: &str, template: &str) -> bool {
        self.find_operation(method, template)
            .is_some_and(|operation_spec| operation_spec.parameters.is_empty())
    }

    /// The schema of the body, if the operation describes one.
    pub(crate) fn body_schema(&self, method: &str, template: &str) -> Option<&Value> {
        let operation_spec = self.find_operation(method, template)?;
        let body = operation_spec
            .parameters
            .iter()
            .find(|parameter| parameter["in"] == "body")?;
        Some(&body["schema"])
    }

    /// Returns the status and schema of the success response. The schema is `null` if there is no body.
    pub(crate) fn response_schema(&self, method: &str, template: &str) -> Option<(u16, &Value)> {
        let path = self.published["paths"].get(template)?;
        let responses = path.get(method.to_ascii_lowercase())?["responses"].as_object()?;
        let (status, response) = responses
            .iter()
            .find(|(status, _)| status.starts_with('2'))?;
        Some((status.parse().unwrap(), &response["schema"]))
    }

    /// Resolves a `$ref` to its definition name and schema. An inline schema is returned with the name `owner`.
    pub(crate) fn resolve_ref<'a>(
        &'a self,
        owner: &'a str,
        schema: &'a Value,
    ) -> (&'a str, &'a Value) {
        match schema["$ref"].as_str() {
            Some(reference) => {
                let name = reference.trim_start_matches("#/definitions/");
                (name, &self.hardened["definitions"][name])
            }
            None => (owner, schema),
        }
    }

    fn build_validator(&self, schema: &Value) -> Validator {
        let mut definitions = Map::new();
        self.collect_definitions(schema, &mut definitions);
        let root = json!({"definitions": definitions, "allOf": [schema]});
        jsonschema::draft4::options()
            .should_validate_formats(true)
            .build(&root)
            .unwrap()
    }

    /// Collects the definitions that a schema references, recursively.
    fn collect_definitions(&self, schema: &Value, definitions: &mut Map<String, Value>) {
        match schema {
            Value::Object(parts) => {
                if let Some(reference) = parts.get("$ref").and_then(Value::as_str) {
                    let name = reference.trim_start_matches("#/definitions/");
                    if !definitions.contains_key(name) {
                        let definition = &self.hardened["definitions"][name];
                        definitions.insert(name.to_owned(), definition.clone());
                        self.collect_definitions(definition, definitions);
                    }
                }
                parts
                    .values()
                    .for_each(|part| self.collect_definitions(part, definitions));
            }
            Value::Array(parts) => parts
                .iter()
                .for_each(|part| self.collect_definitions(part, definitions)),
            _ => {}
        }
    }

    /// Validates a request against an operation's contract and returns all violations.
    pub(crate) fn validate_request(
        &self,
        contract: &RequestContract,
        sent: &RecordedRequest,
    ) -> Vec<String> {
        let mut violations = Vec::new();
        let Some(operation_spec) = self.find_operation(contract.method, contract.template) else {
            return vec![format!(
                "the specification has no {} {}",
                contract.method, contract.template
            )];
        };
        if sent.method != contract.method {
            violations.push(format!("the method is {}", sent.method));
        }
        match match_path(contract.template, &sent.path) {
            None => violations.push(format!("the path is {}", sent.path)),
            Some(arguments) => {
                for (name, value) in arguments {
                    match operation_spec.find_parameter("path", name) {
                        None => violations.push(format!("there is no path parameter {name}")),
                        Some(parameter) => violations.extend(parameter_problem(parameter, &value)),
                    }
                }
            }
        }
        let mut seen = BTreeSet::new();
        for (name, value) in &sent.query {
            if !seen.insert(name) {
                violations.push(format!("the query has {name} twice"));
            }
            match operation_spec.find_parameter("query", name) {
                None => violations.push(format!("there is no query parameter {name}")),
                Some(parameter) => violations.extend(parameter_problem(parameter, value)),
            }
        }
        for parameter in &operation_spec.parameters {
            let name = parameter["name"].as_str().unwrap().to_owned();
            if parameter["in"] == "query" && parameter["required"] == true && !seen.contains(&name)
            {
                violations.push(format!("the query lacks {name}"));
            }
        }
        self.validate_headers(contract, sent, &mut violations);
        let files = operation_spec
            .parameters
            .iter()
            .filter(|parameter| parameter["in"] == "formData");
        let mut files = files
            .map(|file| format!("name=\"{}\"", file["name"].as_str().unwrap()))
            .peekable();
        let is_form = files.peek().is_some();
        let form = String::from_utf8_lossy(&sent.body);
        violations.extend(
            files
                .filter(|file| !form.contains(file))
                .map(|file| format!("no file has {file}")),
        );
        match (&contract.body, sent.body.is_empty()) {
            _ if is_form => {}
            (None, true) => {}
            (None, false) => violations.push("there is a body, and none is described".to_owned()),
            (Some(_), true) => violations.push("the body is missing".to_owned()),
            (Some(validator), false) => match serde_json::from_slice::<Value>(&sent.body) {
                Err(error) => violations.push(format!("the body is no JSON: {error}")),
                Ok(body) => violations.extend(
                    validator
                        .iter_errors(&body)
                        .map(|error| format!("body {}: {error}", error.instance_path())),
                ),
            },
        }
        violations
    }

    fn validate_headers(
        &self,
        contract: &RequestContract,
        sent: &RecordedRequest,
        violations: &mut Vec<String>,
    ) {
        let is_anonymous = Prefix::any_matches(&self.hardening.anonymous, contract.template);
        match (sent.headers.get("apikey"), is_anonymous) {
            (Some(_), true) => {
                violations.push("there is a header ApiKey, and none is needed".to_owned());
            }
            (None, false) => violations.push("the header ApiKey is missing".to_owned()),
            _ => {}
        }
        if sent.headers.contains_key("authorization") {
            violations.push(
                "there is a header Authorization, and the key does not belong there".to_owned(),
            );
        }
        let declared = sent.headers.get("content-type").map_or("", String::as_str);
        let expected = if contract.body.is_some() {
            "application/json"
        } else {
            "multipart/form-data"
        };
        if !sent.body.is_empty() && !declared.starts_with(expected) {
            violations.push(format!("the body is declared as {declared:?}"));
        }
        let operation = format!("{} {}", contract.method, contract.template);
        let tenant = Prefix::any_matches(&self.hardening.tenant, contract.template)
            && !GATEWAY_READS.contains(&&*operation);
        match (sent.headers.get("projectuid"), tenant) {
            (Some(_), true) => {
                violations.push("a resource of the tenant carries a project".to_owned());
            }
            (Some(uid), false)
                if uid.len() != 24 || !uid.bytes().all(|byte| byte.is_ascii_hexdigit()) =>
            {
                violations.push(format!("ProjectUid is {uid}, which is no uid"));
            }
            (None, false) => violations.push("the header ProjectUid is missing".to_owned()),
            _ => {}
        }
    }
}

/// The Terraform provider sends the project with these operations, because a project role may read gateways.
const GATEWAY_READS: [&str; 3] = [
    "GET /v1/overlords",
    "GET /v1/overlords/{uid}",
    "POST /v1/overlords/maas/{uid}/account/validate",
];

/// The method, path template and body schema that an operation's requests must match.
pub(crate) struct RequestContract {
    pub(crate) method: &'static str,
    pub(crate) template: &'static str,
    body: Option<Validator>,
}

impl RequestContract {
    pub(crate) fn new(method: &'static str, template: &'static str) -> Self {
        let spec = spec();
        Self {
            method,
            template,
            body: spec
                .body_schema(method, template)
                .map(|schema| spec.build_validator(schema)),
        }
    }
}

impl<'a> OperationSpec<'a> {
    fn find_parameter(&self, place: &str, name: &str) -> Option<&'a Value> {
        self.parameters
            .iter()
            .copied()
            .find(|parameter| parameter["in"] == place && parameter["name"] == name)
    }
}

/// Returns the values of the template's placeholders, or `None` if the path does not match.
fn match_path<'t>(template: &'t str, path: &str) -> Option<Vec<(&'t str, String)>> {
    let (expected, found): (Vec<_>, Vec<_>) =
        (template.split('/').collect(), path.split('/').collect());
    if expected.len() != found.len() {
        return None;
    }
    let mut arguments = Vec::new();
    for (expected, found) in expected.into_iter().zip(found) {
        match expected.strip_prefix('{') {
            Some(name) if !found.is_empty() => {
                arguments.push((name.trim_end_matches('}'), found.to_owned()));
            }
            None if expected == found => {}
            _ => return None,
        }
    }
    Some(arguments)
}

fn parameter_problem(parameter: &Value, value: &str) -> Option<String> {
    let name = parameter["name"].as_str().unwrap();
    let problem = match parameter["type"].as_str().unwrap() {
        "integer" => match value.parse::<i64>() {
            Err(_) => Some(format!("{name} is {value}, which is no integer")),
            Ok(number) => parameter["maximum"]
                .as_i64()
                .filter(|maximum| number > *maximum)
                .map(|maximum| format!("{name} is {number}, which is more than {maximum}")),
        },
        "boolean" if !matches!(value, "true" | "false") => {
            Some(format!("{name} is {value}, which is no boolean"))
        }
        _ => None,
    };
    let enum_violation = || {
        let values = parameter["enum"].as_array()?;
        (!values.contains(&json!(value)))
            .then(|| format!("{name} is {value}, which is none of {values:?}"))
    };
    problem.or_else(enum_violation)
}
