//! `labelSelector` and `fieldSelector` of lists.

use serde_json::Value;

use super::reply::Failure;

/// The requirements that every listed object must meet.
pub(super) struct Selector(Vec<Requirement>);

struct Requirement {
    /// The JSON pointer to the label or field.
    value_pointer: String,
    /// The expected value. `None` matches any existing value.
    value: Option<String>,
    must_match: bool,
}

impl Selector {
    /// Reads the query of a request.
    pub(super) fn from_query(query: &str) -> Result<Self, Failure> {
        let mut conditions = Vec::new();
        for (name, value) in url::form_urlencoded::parse(query.as_bytes()) {
            let value_pointer = |key: &str| match &*name {
                "labelSelector" => format!("/metadata/labels/{}", key.replace('/', "~1")),
                _ => format!("/{}", key.replace('.', "/")),
            };
            match &*name {
                "labelSelector" | "fieldSelector" => {}
                "watch" if ["1", "true"].contains(&&*value) => {
                    let message = "the simulated cluster does not support watches; poll instead";
                    return Err(Failure::new(405, "MethodNotAllowed", message));
                }
                _ => continue,
            }
            if value.contains('(') {
                let message = format!(
                    "{value}: the simulator supports only the selectors `key=value`, `key!=value` and `key`"
                );
                return Err(Failure::new(400, "BadRequest", message));
            }

            for part in value.split(',').filter(|part| !part.is_empty()) {
                let (key, value) = match part.split_once('=') {
                    Some((key, value)) => (key, Some(value.trim_start_matches('=').to_owned())),
                    None => (part, None),
                };
                let is_not = key.ends_with('!') || key.starts_with('!');
                conditions.push(Requirement {
                    value_pointer: value_pointer(key.trim_matches('!')),
                    value,
                    must_match: !is_not,
                });
            }
        }

        Ok(Self(conditions))
    }

    pub(super) fn matches_object(&self, object: &Value) -> bool {
        self.0.iter().all(|condition| {
            let found = object.pointer(&condition.value_pointer);
            let is_match = match &condition.value {
                Some(value) => found.is_some_and(|found| found == value.as_str()),
                None => found.is_some(),
            };
            is_match == condition.must_match
        })
    }
}
