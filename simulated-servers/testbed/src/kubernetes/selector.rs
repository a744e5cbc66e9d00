//! `labelSelector` and `fieldSelector` of lists.

use serde_json::Value;

use super::reply::Failure;

/// The requirements that every listed object must meet.
pub(super) struct Selector(Vec<Condition>);

struct Condition {
    /// The JSON pointer to the label or field.
    place: String,
    /// The expected value. `None` matches any existing value.
    value: Option<String>,
    holds: bool,
}

impl Selector {
    /// Reads the query of a request.
    pub(super) fn read(query: &str) -> Result<Self, Failure> {
        let mut conditions = Vec::new();
        for (name, value) in url::form_urlencoded::parse(query.as_bytes()) {
            let place = |key: &str| match &*name {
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
                conditions.push(Condition {
                    place: place(key.trim_matches('!')),
                    value,
                    holds: !is_not,
                });
            }
        }
        Ok(Self(conditions))
    }

    pub(super) fn fits(&self, object: &Value) -> bool {
        self.0.iter().all(|condition| {
            let found = object.pointer(&condition.place);
            let is_so = match &condition.value {
                Some(value) => found.is_some_and(|found| found == value.as_str()),
                None => found.is_some(),
            };
            is_so == condition.holds
        })
    }
}
