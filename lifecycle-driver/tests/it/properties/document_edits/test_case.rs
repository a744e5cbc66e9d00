//! Test edits: a change to one field of a document, and its expected outcome.

use std::fmt::Debug;

use serde_json::{Value, json};

use crate::support::case_runners::seeded_random;

/// The expected outcome of an edit, in addition to the checks for all edits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Expected {
    /// The outcome that the field table specifies.
    ByTable,
    /// The edit is rejected.
    Refused,
    /// The edited document is equivalent to the current one.
    NoChange,
}

/// The state to set up before an edit.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Baseline {
    /// Changes to the default document for the initial creation.
    pub(crate) created: Value,
    /// Changes that are applied after the creation.
    pub(crate) changed: Option<Value>,
}

/// One edit of a document that has already been applied.
#[derive(Clone, Debug)]
pub(crate) struct Edit {
    /// The path of the field, as listed in the field table.
    pub(crate) field: &'static str,
    /// How the field changes, such as "emptied".
    pub(crate) variant: String,
    pub(crate) before: Baseline,
    /// New values by JSON pointer. `null` removes an item from a list.
    pub(crate) change: Value,
    pub(crate) expected: Expected,
    /// Whether `change` also has an edit that is made in place.
    pub(crate) has_harmless_edit: bool,
}

impl Edit {
    /// Sets the changes to the default document for the initial creation.
    pub(crate) fn created_with(mut self, created: Value) -> Self {
        self.before.created = created;
        self
    }

    /// Sets changes that are applied between the creation and this edit.
    pub(crate) fn after_update(mut self, changed: Value) -> Self {
        self.before.changed = Some(changed);
        self
    }

    pub(crate) fn expect_rejection(mut self) -> Self {
        self.expected = Expected::Refused;
        self
    }

    pub(crate) fn expect_no_change(mut self) -> Self {
        self.expected = Expected::NoChange;
        self
    }

    /// Whether two fields change at once.
    pub(crate) fn is_pair(&self) -> bool {
        self.variant.contains(", /")
    }

    /// Whether the field exists only in Palette, or Palette rejects a change that Cluster API waits for.
    pub(crate) fn is_palette_specific(&self) -> bool {
        let places = [
            "/cluster_profile",
            "/features",
            "/workers/*/min_size",
            "/control_plane/size",
            "/control_plane/on_vm_hosts",
            "/workers/*/on_vm_hosts",
        ];
        places.iter().any(|place| self.field.starts_with(place))
    }

    pub(crate) fn name(&self) -> String {
        format!("{} {}", self.field, self.variant)
    }
}

pub(crate) fn new_edit(field: &'static str, variant: &str, change: Value) -> Edit {
    Edit {
        field,
        variant: variant.to_owned(),
        before: Baseline {
            created: json!({}),
            changed: None,
        },
        change,
        expected: Expected::ByTable,
        has_harmless_edit: false,
    }
}

/// Sets the values in `changes`, whose keys are JSON pointers.
pub(crate) fn apply_patch(document: &mut Value, changes: &Value) {
    for (pointer, value) in changes.as_object().unwrap() {
        let (parent, name) = pointer.rsplit_once('/').unwrap();
        match document.pointer_mut(parent).expect(pointer) {
            Value::Array(items) => {
                let place = name.parse().unwrap();
                if value.is_null() {
                    items.remove(place);
                } else if place == items.len() {
                    items.push(value.clone());
                } else {
                    items[place] = value.clone();
                }
            }
            parent => parent[name] = value.clone(),
        }
    }
}

/// An edit that sets the field to `value`. In a list, it changes the first item.
pub(crate) fn set_field(field: &'static str, variant: &str, value: Value) -> Edit {
    new_edit(field, variant, field_patch(field, value))
}

/// A patch that sets one field.
pub(crate) fn field_patch(field: &str, value: Value) -> Value {
    let place = field.replace('*', "0");
    Value::Object([(place, value)].into_iter().collect())
}

/// Returns an error that shows both values if they differ.
pub(crate) fn check_equal<T: PartialEq + Debug + ?Sized>(
    what: &str,
    now: &T,
    expected: &T,
) -> Result<(), String> {
    if now == expected {
        Ok(())
    } else {
        Err(format!("{what}: {now:?}, not {expected:?}"))
    }
}

/// Combines edits that do not overlap into `count` pairs. The selection is deterministic.
pub(crate) fn combine_in_pairs(edits: &[Edit], count: usize) -> Vec<Edit> {
    let is_apart = |one: &Edit, other: &Edit| {
        let places = |edit: &Edit| -> Vec<String> {
            let changes = edit.change.as_object().unwrap();
            changes.keys().cloned().collect()
        };
        let others = places(other);
        let mut all = places(one).into_iter();
        all.all(|place| {
            let meets = |it: &String| it.starts_with(&place) || place.starts_with(it);
            !others.iter().any(meets)
        })
    };
    let mut pairs = Vec::new();
    for (number, one) in edits.iter().enumerate() {
        let others = edits[number + 1..].iter();
        let fitting = others.filter(|other| one.before == other.before && is_apart(one, other));
        pairs.extend(fitting.map(|other| (one, other)));
    }
    pairs.sort_by_key(|(one, other)| seeded_random((one.name(), other.name())));
    let pairs = pairs.into_iter().take(count).map(|(one, other)| {
        let mut both = one.clone();
        both.variant = format!("{}, {}", one.variant, other.name());
        let more = other.change.as_object().unwrap().clone();
        both.change.as_object_mut().unwrap().extend(more);
        both
    });
    pairs.collect()
}
