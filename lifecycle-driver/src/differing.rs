//! The fields in which two documents differ, for people and for the parts of a document.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use lifecycle_core::Code;
use sdk_transport::write_escaped;
use serde_json::Value;

use crate::Problem;

/// A field that the wanted document tells otherwise than the present one.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Differing {
    /// Its JSON pointer.
    pub(crate) path: String,
    pub(crate) now: Value,
    pub(crate) wanted: Value,
}

/// All fields that differ. What is left out, empty or false is the same, but for labels and annotations.
pub(crate) fn differing(now: &Value, wanted: &Value) -> Vec<Differing> {
    let mut found = Vec::new();
    compare(String::new(), now, wanted, &mut found);
    found
}

/// Whether this is one of the labels or annotations of something: without a value it is there all the same.
fn is_label(path: &str) -> bool {
    let group = path.rsplit('/').nth(1).unwrap_or_default();
    group.ends_with("labels") || group.ends_with("annotations")
}

fn compare(path: String, now: &Value, wanted: &Value, found: &mut Vec<Differing>) {
    let is_nothing = |value: &Value| match value {
        Value::Null | Value::Bool(false) => true,
        Value::String(text) => text.is_empty() && !is_label(&path),
        Value::Array(items) => items.is_empty(),
        _ => false,
    };
    if now == wanted || (is_nothing(now) && is_nothing(wanted)) {
        return;
    }
    match (parts(now), parts(wanted)) {
        (Some(a), Some(b)) => {
            let names: BTreeSet<&String> = a.keys().chain(b.keys()).collect();
            for name in names {
                let token = name.replace('~', "~0").replace('/', "~1");
                let of = |parts: &BTreeMap<String, &Value>| {
                    parts.get(name).map_or(Value::Null, |part| (*part).clone())
                };
                compare(format!("{path}/{token}"), &of(&a), &of(&b), found);
            }
        }
        _ => found.push(Differing {
            path,
            now: now.clone(),
            wanted: wanted.clone(),
        }),
    }
}

/// The fields of a group or the items of a list of groups; a list of plain values is one value.
fn parts(value: &Value) -> Option<BTreeMap<String, &Value>> {
    match value {
        Value::Null => Some(BTreeMap::new()),
        Value::Object(fields) => Some(fields.iter().map(|(k, v)| (k.clone(), v)).collect()),
        Value::Array(items) if items.iter().all(Value::is_object) => {
            let items = items.iter().enumerate();
            Some(items.map(|(at, item)| (at.to_string(), item)).collect())
        }
        _ => None,
    }
}

impl Differing {
    /// The warning that an edit of it has no effect.
    pub(crate) fn only_read(&self, why: &str) -> Problem {
        let message = format!("{} changes nothing on the cluster: {why}", self.name());
        Problem::new(Code::Unsupported, &self.path, message).into_warning()
    }

    /// The field as people call it.
    pub(crate) fn name(&self) -> String {
        unescaped(self.path.trim_start_matches('/'))
    }

    /// Both values in a few words.
    fn shown(&self) -> (String, String) {
        // A document leaves these out.
        let default = match self.path.rsplit('/').next() {
            Some("arch") => "amd64",
            Some("include_cluster_resources") => "auto",
            Some("managed_by") => "palette",
            Some("rolling_update") => "expand_first",
            _ if self.now.is_boolean() || self.wanted.is_boolean() => "false",
            _ => "none",
        };
        let shown = |value: &Value| match value.as_str() {
            Some("") if is_label(&self.path) => value.to_string(),
            _ => shown(value, default),
        };
        (shown(&self.now), shown(&self.wanted))
    }

    /// What becomes of it: `2 → 3`; of long lists only what comes and goes.
    pub(crate) fn change(&self) -> String {
        let (now, wanted) = self.shown();
        let (Value::Array(before), Value::Array(after)) = (&self.now, &self.wanted) else {
            return format!("{} → {}", shortened(&now), shortened(&wanted));
        };
        if now.chars().count().max(wanted.chars().count()) <= LONGEST {
            return format!("{now} → {wanted}");
        }
        let only = |sign, items: &[Value], others: &[Value]| {
            let items = items.iter().filter(|item| !others.contains(item));
            let items = items.map(|item| format!("{sign}{}", shortened(&shown(item, ""))));
            items.collect::<Vec<_>>()
        };
        [only('−', before, after), only('+', after, before)]
            .concat()
            .join(", ")
    }
}

/// Longer values are shortened.
const LONGEST: usize = 60;

impl fmt::Display for Differing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (now, wanted) = self.shown();
        write_escaped!(
            f,
            "{}: the cluster has {}, the document says {}",
            self.name(),
            shortened(&now),
            shortened(&wanted)
        )
    }
}

pub(crate) fn unescaped(path: &str) -> String {
    path.replace("~1", "/").replace("~0", "~")
}

fn shown(value: &Value, default: &str) -> String {
    match value {
        Value::Null => default.to_owned(),
        Value::String(text) if text.is_empty() => default.to_owned(),
        Value::String(text) => text.clone(),
        Value::Array(items) if items.is_empty() => default.to_owned(),
        Value::Array(items) => items
            .iter()
            .map(|item| shown(item, default))
            .collect::<Vec<_>>()
            .join(", "),
        other => other.to_string(),
    }
}

/// By its beginning and its end: keys of one kind begin alike.
fn shortened(text: &str) -> String {
    let text: Vec<char> = text.chars().collect();
    match text.len() {
        0..=LONGEST => text.iter().collect(),
        length => {
            let (begin, end) = (&text[..LONGEST / 3], &text[length - LONGEST / 2..]);
            begin.iter().chain(&['…']).chain(end).collect()
        }
    }
}
