//! Differences between a cluster and its document, in the terms of the document.

use std::collections::{BTreeMap, BTreeSet};
use std::{fmt, slice};

use call_definitions::data;
use lifecycle_core::Code;
use lifecycle_core::spec::{CLUSTER_FIELDS, fingerprint};
use sdk_transport::{Error, write_escaped};
use serde_json::Value;

use super::data::DiffEntry;
use super::format_count;
use super::line::LineKind;
use super::overrides::{describe_override_change, is_blank, is_override_path, is_same_override};
use super::pointer::{escape_pointer, unescape_pointer};
use super::render::PlanView;
use super::text::with_remarks;
use crate::{PLAN_CHANGED, Problem};

pub use lifecycle_core::spec::Edit;

/// One difference between a cluster and its document.
#[data(Eq)]
#[serde(tag = "kind")]
#[non_exhaustive]
#[cfg_attr(feature = "schema", schemars(rename = "ClusterChange"))]
pub enum Change {
    /// A different cluster profile, profile version or pack values.
    Profile {
        /// The name and version of the attached profile.
        from: String,
        /// The name and version of the desired profile.
        to: String,
        /// The packs that differ, by name and version or as `values of …`.
        packs: Vec<String>,
        /// Whether the change replaces nodes. Pools that skip updates keep their nodes.
        replaces_nodes: bool,
    },
    /// A changed node pool.
    Pool {
        /// The name of the pool.
        pool: String,
        /// The fields that differ.
        fields: Vec<String>,
        /// Whether the change replaces the nodes of this pool.
        replaces_nodes: bool,
    },
    /// A node pool to add.
    NewPool {
        /// The name of the pool.
        pool: String,
        /// The number of nodes.
        size: u32,
    },
    /// A node pool to remove. It is removed after all new nodes are running.
    RemovedPool {
        /// The name of the pool.
        pool: String,
        /// The number of nodes.
        size: u32,
    },
    /// Changed cluster-wide settings, such as tags, SSH keys or a schedule.
    Settings {
        /// The fields that differ.
        fields: Vec<String>,
        /// Whether the change replaces all nodes.
        replaces_nodes: bool,
    },
    /// An add-on profile to attach, upgrade, configure or detach.
    AddonProfile {
        /// The name of the profile.
        name: String,
        /// The attached version. Absent if the profile is not attached.
        from: Option<String>,
        /// The desired version. Absent if the profile is to be detached.
        to: Option<String>,
        /// The packs and variables that differ, without their values.
        details: Vec<String>,
    },
}

fn describe_addon_change(
    from: Option<&str>,
    to: Option<&str>,
    details: &[String],
) -> (LineKind, String) {
    let (kind, versions) = match (from, to) {
        (None, Some(to)) => (LineKind::Add, format!("attach {to}")),
        (Some(from), None) => (LineKind::Remove, format!("detach {from}")),
        (Some(from), Some(to)) if from != to => (LineKind::Update, format!("{from} → {to}")),
        (Some(version), Some(_)) => (LineKind::Update, version.to_owned()),
        (None, None) => (LineKind::Remove, "detach".to_owned()),
    };
    (
        kind,
        with_remarks(&versions, details.iter().cloned().map(Some)),
    )
}

/// Splits a field that has values, in the form `NAME OLD → NEW` or `NAME −OLD, +NEW`, after its name.
fn split_values(field: &str) -> Option<(&str, &str)> {
    let split = field.split_once(' ');
    split.filter(|(_, rest)| rest.contains('→') || rest.starts_with(['−', '+']))
}

fn to_entry(subject: &str, field: &str) -> DiffEntry {
    match split_values(field) {
        Some((name, change)) => DiffEntry::of_field(subject, name, change),
        None => DiffEntry::new(LineKind::Update, subject, field),
    }
}

impl Change {
    /// Returns whether the change replaces nodes.
    #[must_use]
    pub const fn replaces_nodes(&self) -> bool {
        match self {
            Self::Profile { replaces_nodes, .. }
            | Self::Pool { replaces_nodes, .. }
            | Self::Settings { replaces_nodes, .. } => *replaces_nodes,
            Self::NewPool { .. } | Self::RemovedPool { .. } | Self::AddonProfile { .. } => false,
        }
    }

    /// Adds one row for each changed field.
    pub(crate) fn add_to_view(&self, view: &mut PlanView) {
        let effect = if self.replaces_nodes() {
            ", replaces nodes"
        } else {
            ""
        };
        let mut update = |subject: &str, detail: &str, entries: Vec<DiffEntry>| {
            let detail = format!("{detail}{effect}");
            view.add_row_for(entries, LineKind::Update, subject.to_owned(), detail);
        };

        match self {
            Self::Profile {
                from, to, packs, ..
            } => {
                let name = from.rfind(' ').map_or("", |at| &from[..=at]);
                let versions = match to.strip_prefix(name) {
                    _ if from == to => from.clone(),
                    version => format!("{from} → {}", version.unwrap_or(to)),
                };
                let detail = with_remarks(&versions, packs.iter().cloned().map(Some));
                let entry = DiffEntry::new(LineKind::Update, "cluster profile", &detail);
                update(
                    "cluster profile",
                    &detail,
                    vec![entry.with_values(Some(from), Some(to))],
                );
            }
            Self::Pool { pool, fields, .. } => {
                let subject = format!("pool {pool}");
                let entries = fields.iter().map(|field| to_entry(&subject, field));
                update(&subject, &fields.join(", "), entries.collect());
            }
            Self::Settings { fields, .. } => {
                for field in fields {
                    let (name, detail) = split_values(field).unwrap_or(("settings", field));
                    update(name, detail, vec![to_entry("settings", field)]);
                }
            }
            Self::AddonProfile {
                name,
                from,
                to,
                details,
            } => {
                let (kind, detail) = describe_addon_change(from.as_deref(), to.as_deref(), details);
                let subject = format!("add-on {name}");
                let entry = DiffEntry::new(kind, &subject, &detail)
                    .with_values(from.as_deref(), to.as_deref());
                view.add_row_for([entry], kind, subject, detail);
            }
            Self::NewPool { pool, size } => {
                let size = *size as usize;
                view.add_machines_row(LineKind::Add, pool, format_count(size, "node"), (size, &[]));
            }
            Self::RemovedPool { pool, size } => {
                let size = *size as usize;
                view.add_machines_row(
                    LineKind::Remove,
                    pool,
                    format_count(size, "node"),
                    (size, &[]),
                );
            }
        }
    }
}

/// Builds the error for changes that were applied and differ again, which means that another client reverted them.
pub(crate) fn concurrent_change_error(cluster: &str, changes: &[Change]) -> Error {
    let changes: Vec<String> = changes.iter().map(ToString::to_string).collect();
    let message = format!("another client changed cluster \"{cluster}\" during the update");
    Error::refused(PLAN_CHANGED, message)
        .with_evidence("still to change", changes.join("; "))
        .with_details(serde_json::json!({ "more": changes }))
        .with_hint("apply the document again to overwrite the other change, or add that change to the document")
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Profile {
                from, to, packs, ..
            } if packs.is_empty() => write_escaped!(f, "profile {from} → {to}")?,
            Self::Profile {
                from, to, packs, ..
            } => write_escaped!(f, "profile {from} → {to}: {}", packs.join(", "))?,
            Self::Pool { pool, fields, .. } => {
                write_escaped!(f, "pool {pool}: {}", fields.join(", "))?;
            }
            Self::Settings { fields, .. } => write_escaped!(f, "{}", fields.join(", "))?,
            Self::AddonProfile {
                name,
                from,
                to,
                details,
            } => {
                let (_, detail) = describe_addon_change(from.as_deref(), to.as_deref(), details);
                return write_escaped!(f, "add-on profile {name}: {detail}");
            }
            Self::NewPool { pool, size } => {
                return write_escaped!(f, "added pool {pool} (size {size})");
            }
            Self::RemovedPool { pool, size } => {
                return write_escaped!(f, "removed pool {pool} (size {size})");
            }
        }

        f.write_str(if self.replaces_nodes() {
            " (replaces nodes)"
        } else {
            " (in place)"
        })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FieldDiff {
    /// The JSON pointer of the field.
    pub(crate) path: String,
    pub(crate) current: Value,
    pub(crate) desired: Value,
}

/// Compares two documents. A document omits its defaults, so absent, empty and `false` are equal, except in labels and
/// annotations.
pub(crate) fn diff_fields(now: &Value, wanted: &Value) -> Vec<FieldDiff> {
    let mut diffs = diff_values(now, wanted, is_omitted_default);
    diffs.retain(|diff| {
        diff.overrides()
            .is_none_or(|[old, new]| !is_same_override(old, new))
    });
    diffs
}

/// Returns all fields that differ. `means_absent` says whether the value at a JSON pointer equals an absent field.
pub(crate) fn diff_values(
    now: &Value,
    wanted: &Value,
    means_absent: MeansAbsent,
) -> Vec<FieldDiff> {
    let mut diffs = Vec::new();
    collect_field_diffs(String::new(), now, wanted, means_absent, &mut diffs);
    diffs
}

type MeansAbsent = fn(&str, &Value) -> bool;

fn is_omitted_default(path: &str, value: &Value) -> bool {
    match value {
        Value::Bool(is_set) => !is_set,
        Value::String(text) => text.is_empty() && !is_label_or_annotation(path),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.is_empty(),
        Value::Null | Value::Number(_) => false,
    }
}

/// A label or annotation with an empty value differs from an absent one.
fn is_label_or_annotation(path: &str) -> bool {
    let group = path.rsplit('/').nth(1).unwrap_or_default();
    group.ends_with("labels") || group.ends_with("annotations")
}

fn collect_field_diffs(
    path: String,
    now: &Value,
    wanted: &Value,
    means_absent: MeansAbsent,
    diffs: &mut Vec<FieldDiff>,
) {
    let is_absent = |value: &Value| value.is_null() || means_absent(&path, value);
    if now == wanted || (is_absent(now) && is_absent(wanted)) {
        return;
    }

    match (child_json_values(now), child_json_values(wanted)) {
        (Some(a), Some(b)) if !a.is_empty() || !b.is_empty() => {
            let names: BTreeSet<&String> = a.keys().chain(b.keys()).collect();
            for name in names {
                let token = escape_pointer(name);
                let child = |parts: &BTreeMap<String, &Value>| {
                    parts.get(name).map_or(Value::Null, |part| (*part).clone())
                };
                collect_field_diffs(
                    format!("{path}/{token}"),
                    &child(&a),
                    &child(&b),
                    means_absent,
                    diffs,
                );
            }
        }
        _ => diffs.push(FieldDiff {
            path,
            current: now.clone(),
            desired: wanted.clone(),
        }),
    }
}

/// Returns the fields of an object or the items of a list of objects. A list of scalars is compared as one value.
fn child_json_values(value: &Value) -> Option<BTreeMap<String, &Value>> {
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
    pub(crate) fn no_effect_warning(&self, reason: &str) -> Problem {
        let message = format!(
            "changing `{}` has no effect on an existing cluster",
            self.name()
        );
        let problem = Problem::new(Code::Unsupported, &self.path, message);
        problem.with_evidence("reason", reason).into_warning()
    }

    pub(crate) fn name(&self) -> String {
        unescape_pointer(self.path.trim_start_matches('/'))
    }

    /// Returns the current and the desired text, if the field is an override.
    pub(crate) fn overrides(&self) -> Option<[&str; 2]> {
        let texts = [&self.current, &self.desired].map(|value| value.as_str().unwrap_or_default());
        is_override_path(&self.path).then_some(texts)
    }

    /// Returns a copy that a record may hold: it has the fingerprint of an override in place of its text.
    pub(crate) fn without_secrets(&self) -> Self {
        let Some(texts) = self.overrides() else {
            return self.clone();
        };
        let [current, desired] =
            texts.map(|text| (!is_blank(text)).then(|| fingerprint(&text)).into());
        Self {
            path: self.path.clone(),
            current,
            desired,
        }
    }

    fn format_old_and_new(&self) -> (String, String) {
        if let Some(texts) = self.overrides() {
            return texts
                .map(|text| {
                    if is_blank(text) {
                        "none"
                    } else {
                        "(YAML text)"
                    }
                    .to_owned()
                })
                .into();
        }

        // Defaults that a document omits.
        let default = match self.path.rsplit('/').next() {
            Some("arch") => "amd64",
            Some("include_cluster_resources") => "auto",
            Some("managed_by") => "palette",
            Some("rolling_update") => "expand_first",
            _ if self.current.is_boolean() || self.desired.is_boolean() => "false",
            _ => "none",
        };
        let display = |value: &Value| match value.as_str() {
            Some("") if is_label_or_annotation(&self.path) => value.to_string(),
            _ => format_value(value, default),
        };
        (display(&self.current), display(&self.desired))
    }

    /// Formats the change as `2 → 3`. For lists, omits the unchanged items if some are replaced or the list is long.
    pub(crate) fn describe_change(&self) -> String {
        if let Some([old, new]) = self.overrides() {
            return describe_override_change(old, new);
        }

        let (now, wanted) = self.format_old_and_new();
        let (Value::Array(before), Value::Array(after)) = (&self.current, &self.desired) else {
            return format!("{} → {}", elide_middle(&now), elide_middle(&wanted));
        };
        let only = |sign: &str, items: &[Value], others: &[Value]| {
            let items = items.iter().filter(|item| !others.contains(item));
            items
                .map(|item| format!("{sign}{}", elide_middle(&format_value(item, ""))))
                .collect::<Vec<_>>()
        };
        let removed = only("", before, after);
        let added = only("", after, before);
        if now.chars().count().max(wanted.chars().count()) > MAX_VALUE_CHARS {
            [only("−", before, after), only("+", after, before)]
                .concat()
                .join(", ")
        } else if removed.is_empty() || added.is_empty() {
            format!("{now} → {wanted}")
        } else {
            format!("{} → {}", removed.join(", "), added.join(", "))
        }
    }
}

const MAX_VALUE_CHARS: usize = 60;

impl fmt::Display for FieldDiff {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (now, wanted) = self.format_old_and_new();
        let name = self.name();
        let now = elide_middle(&now);
        let wanted = elide_middle(&wanted);
        write_escaped!(
            f,
            "`{name}` is {now} in the cluster and {wanted} in the document"
        )
    }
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

/// Keeps both ends of a long value, because SSH keys of one type start alike.
fn elide_middle(text: &str) -> String {
    let characters: Vec<char> = text.chars().collect();
    if characters.len() <= MAX_VALUE_CHARS {
        return text.to_owned();
    }
    let begin = &characters[..MAX_VALUE_CHARS / 3];
    let end = &characters[characters.len() - MAX_VALUE_CHARS / 2..];
    begin.iter().chain(&['…']).chain(end).collect()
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

/// The effect of editing each field of a cluster document, by JSON pointer. `*` matches any list index.
pub const EDITS: &[(Edit, &[&str])] = &ALL;
