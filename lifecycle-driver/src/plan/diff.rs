//! What differs between a cluster and its document, in the words of the document.

use std::collections::{BTreeMap, BTreeSet};
use std::{fmt, slice};

use call_definitions::plain;
use lifecycle_core::Code;
use lifecycle_core::spec::CLUSTER_FIELDS;
use sdk_transport::{Error, ErrorKind, write_escaped};
use serde_json::Value;

use crate::Problem;

pub use lifecycle_core::spec::Edit;

/// One difference.
#[plain(Eq)]
#[serde(tag = "kind")]
#[non_exhaustive]
#[cfg_attr(feature = "schema", schemars(rename = "ClusterChange"))]
pub enum Change {
    /// Another cluster profile, another version of it, or other pack values.
    Profile {
        /// The profile that is attached, by name and version.
        from: String,
        /// The profile that is wanted, by name and version.
        to: String,
        /// The packs that differ, by name and version or as `values of …`.
        packs: Vec<String>,
        /// Whether nodes are made from what differs: then they are replaced. Pools that skip updates keep theirs.
        replaces_nodes: bool,
    },
    /// A node pool.
    Pool {
        /// Its name.
        pool: String,
        /// What differs.
        fields: Vec<String>,
        /// Whether nodes are made from what differs: then those of this pool are replaced.
        replaces_nodes: bool,
    },
    /// A node pool that the cluster does not have yet.
    NewPool {
        /// Its name.
        pool: String,
        /// Its number of nodes.
        size: u32,
    },
    /// A node pool that the document no longer has. It goes when all that is new runs.
    RemovedPool {
        /// Its name.
        pool: String,
        /// Its number of nodes.
        size: u32,
    },
    /// Something that holds for the whole cluster: tags, SSH keys, a schedule.
    Settings {
        /// What differs.
        fields: Vec<String>,
        /// Whether nodes are made from what differs: then all of them are replaced.
        replaces_nodes: bool,
    },
}

impl Change {
    /// Whether it replaces nodes.
    #[must_use]
    pub const fn replaces_nodes(&self) -> bool {
        match self {
            Self::Profile { replaces_nodes, .. }
            | Self::Pool { replaces_nodes, .. }
            | Self::Settings { replaces_nodes, .. } => *replaces_nodes,
            Self::NewPool { .. } | Self::RemovedPool { .. } => false,
        }
    }
}

/// The error of an operation whose changes were sent and differ again: that is somebody else's will.
pub(crate) fn concurrent_change_error(cluster: &str, again: &[Change]) -> Error {
    let again: Vec<String> = again.iter().map(ToString::to_string).collect();
    let message = format!(
        "somebody else has changed {cluster} meanwhile; to be as described it needs: {}",
        again.join("; ")
    );
    Error::new(ErrorKind::StateConflict, message)
        .with_hint("apply the document again to have it so, or change the document")
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Profile {
                from, to, packs, ..
            } => write_escaped!(f, "profile {from} → {to}: {}", packs.join(", "))?,
            Self::Pool { pool, fields, .. } => {
                write_escaped!(f, "pool {pool}: {}", fields.join(", "))?;
            }
            Self::Settings { fields, .. } => write_escaped!(f, "{}", fields.join(", "))?,
            Self::NewPool { pool, size } => return write_escaped!(f, "new pool {pool} of {size}"),
            Self::RemovedPool { pool, size } => {
                return write_escaped!(f, "without the pool {pool} of {size}");
            }
        }
        f.write_str(if self.replaces_nodes() {
            " (replaces nodes)"
        } else {
            " (in place)"
        })
    }
}

/// A field that the wanted document tells otherwise than the present one.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FieldDiff {
    /// Its JSON pointer.
    pub(crate) path: String,
    pub(crate) current: Value,
    pub(crate) desired: Value,
}

/// All fields that differ. What is left out, empty or false is the same, but for labels and annotations.
pub(crate) fn diff_fields(now: &Value, wanted: &Value) -> Vec<FieldDiff> {
    let mut found = Vec::new();
    collect_diffs(String::new(), now, wanted, &mut found);
    found
}

/// Whether this is one of the labels or annotations of something: without a value it is there all the same.
fn is_label(path: &str) -> bool {
    let group = path.rsplit('/').nth(1).unwrap_or_default();
    group.ends_with("labels") || group.ends_with("annotations")
}

fn collect_diffs(path: String, now: &Value, wanted: &Value, found: &mut Vec<FieldDiff>) {
    let is_nothing = |value: &Value| match value {
        Value::Null | Value::Bool(false) => true,
        Value::String(text) => text.is_empty() && !is_label(&path),
        Value::Array(items) => items.is_empty(),
        _ => false,
    };
    if now == wanted || (is_nothing(now) && is_nothing(wanted)) {
        return;
    }
    match (children(now), children(wanted)) {
        (Some(a), Some(b)) => {
            let names: BTreeSet<&String> = a.keys().chain(b.keys()).collect();
            for name in names {
                let token = name.replace('~', "~0").replace('/', "~1");
                let of = |parts: &BTreeMap<String, &Value>| {
                    parts.get(name).map_or(Value::Null, |part| (*part).clone())
                };
                collect_diffs(format!("{path}/{token}"), &of(&a), &of(&b), found);
            }
        }
        _ => found.push(FieldDiff {
            path,
            current: now.clone(),
            desired: wanted.clone(),
        }),
    }
}

/// The fields of a group or the items of a list of groups; a list of plain values is one value.
fn children(value: &Value) -> Option<BTreeMap<String, &Value>> {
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

impl FieldDiff {
    /// The warning that an edit of it has no effect.
    pub(crate) fn no_effect_warning(&self, why: &str) -> Problem {
        let message = format!("{} changes nothing on the cluster: {why}", self.name());
        Problem::new(Code::Unsupported, &self.path, message).into_warning()
    }

    /// The field as people call it.
    pub(crate) fn name(&self) -> String {
        unescape_pointer(self.path.trim_start_matches('/'))
    }

    /// Both values in a few words.
    fn format_values(&self) -> (String, String) {
        // A document leaves these out.
        let default = match self.path.rsplit('/').next() {
            Some("arch") => "amd64",
            Some("include_cluster_resources") => "auto",
            Some("managed_by") => "palette",
            Some("rolling_update") => "expand_first",
            _ if self.current.is_boolean() || self.desired.is_boolean() => "false",
            _ => "none",
        };
        let shown = |value: &Value| match value.as_str() {
            Some("") if is_label(&self.path) => value.to_string(),
            _ => format_value(value, default),
        };
        (shown(&self.current), shown(&self.desired))
    }

    /// What becomes of it: `2 → 3`; of long lists only what comes and goes.
    pub(crate) fn describe_change(&self) -> String {
        let (now, wanted) = self.format_values();
        let (Value::Array(before), Value::Array(after)) = (&self.current, &self.desired) else {
            return format!("{} → {}", elide_middle(&now), elide_middle(&wanted));
        };
        if now.chars().count().max(wanted.chars().count()) <= MAX_VALUE_CHARS {
            return format!("{now} → {wanted}");
        }
        let only = |sign, items: &[Value], others: &[Value]| {
            let items = items.iter().filter(|item| !others.contains(item));
            let items =
                items.map(|item| format!("{sign}{}", elide_middle(&format_value(item, ""))));
            items.collect::<Vec<_>>()
        };
        [only('−', before, after), only('+', after, before)]
            .concat()
            .join(", ")
    }
}

/// Longer values are shortened.
const MAX_VALUE_CHARS: usize = 60;

impl fmt::Display for FieldDiff {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (now, wanted) = self.format_values();
        write_escaped!(
            f,
            "{}: the cluster has {}, the document says {}",
            self.name(),
            elide_middle(&now),
            elide_middle(&wanted)
        )
    }
}

pub(crate) fn unescape_pointer(path: &str) -> String {
    path.replace("~1", "/").replace("~0", "~")
}

fn format_value(value: &Value, default: &str) -> String {
    match value {
        Value::Null => default.to_owned(),
        Value::String(text) if text.is_empty() => default.to_owned(),
        Value::String(text) => text.clone(),
        Value::Array(items) if items.is_empty() => default.to_owned(),
        Value::Array(items) => items
            .iter()
            .map(|item| format_value(item, default))
            .collect::<Vec<_>>()
            .join(", "),
        other => other.to_string(),
    }
}

/// By its beginning and its end: keys of one kind begin alike.
fn elide_middle(text: &str) -> String {
    let text: Vec<char> = text.chars().collect();
    match text.len() {
        0..=MAX_VALUE_CHARS => text.iter().collect(),
        length => {
            let (begin, end) = (
                &text[..MAX_VALUE_CHARS / 3],
                &text[length - MAX_VALUE_CHARS / 2..],
            );
            begin.iter().chain(&['…']).chain(end).collect()
        }
    }
}

const ALL: [(Edit, &[&str]); CLUSTER_FIELDS.len()] = {
    let mut all: [(Edit, &[&str]); CLUSTER_FIELDS.len()] =
        [(Edit::CarriedOut, &[]); CLUSTER_FIELDS.len()];
    let mut row = 0;
    while row < all.len() {
        let field = &CLUSTER_FIELDS[row];
        all[row] = (field.edit, slice::from_ref(&field.path));
        row += 1;
    }
    all
};

/// Every field of the document by its JSON pointer; `*` is any place in a list.
pub const EDITS: &[(Edit, &[&str])] = &ALL;
