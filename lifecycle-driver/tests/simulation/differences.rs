//! Comparison of whole objects.

use std::collections::BTreeSet;
use std::fmt::{self, Display};

use serde_json::Value;

/// One value that differs. A list counts as one value.
#[derive(Clone, Debug)]
pub(crate) struct Difference {
    pub(crate) path: Vec<String>,
    pub(crate) before: Value,
    pub(crate) after: Value,
}

impl Difference {
    /// Returns the path in a form that `match` accepts.
    pub(crate) fn segments(&self) -> Vec<&str> {
        self.path.iter().map(String::as_str).collect()
    }
}

impl Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (before, after) = (self.before.to_string(), self.after.to_string());
        write!(f, "{}: {before:.300} → {after:.300}", self.path.join("/"))
    }
}

/// Returns every difference below `path`. A missing object counts as an empty one.
pub(crate) fn differences(path: &[&str], before: &Value, after: &Value) -> Vec<Difference> {
    if before == after {
        return Vec::new();
    }

    let has_fields = |it: &Value| it.is_object() || it.is_null();
    if !has_fields(before) || !has_fields(after) {
        return vec![Difference {
            path: path.iter().map(|it| (*it).to_owned()).collect(),
            before: before.clone(),
            after: after.clone(),
        }];
    }

    let keys = BTreeSet::from_iter(entries(before).chain(entries(after)).map(|(key, _)| key));
    keys.into_iter()
        .filter(|key| before[key] != after[key])
        .flat_map(|key| differences(&[path, &[key]].concat(), &before[key], &after[key]))
        .collect()
}

/// Returns the fields of an object, or none for any other value.
pub(crate) fn entries(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

/// Returns the items of a list, or none for any other value.
pub(crate) fn items(list: &Value) -> impl Iterator<Item = &Value> + Clone {
    list.as_array().into_iter().flatten()
}
