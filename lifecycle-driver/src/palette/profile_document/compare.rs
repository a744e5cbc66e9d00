//! The differences between two profile versions. Performs no I/O.

use std::collections::BTreeSet;

use lifecycle_core::spec::VariableDefinition;
use lifecycle_core::{Code, PackValueChange};
use palette_client::{MASK, has_masked_value};
use serde::Serialize;
use serde_json::json;

use super::results::ProfileAction::{self, Add, Remove, Update};
use super::results::ProfileChange;
use super::stored::{PackContent, ProfileContent};
use super::variables::omits_secret_default;
use crate::Problem;
use crate::palette::store::cluster::build_warning;
use crate::palette::store::packs::same_pack_values;
use crate::palette::store::values_diff::ValuesDiff;
use crate::plan::diff::diff_fields;
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::{ADDED, CHANGED, PlannedSettings, REMOVED};

/// A part of a profile version that can change on its own.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Part {
    /// The type, the description and the tags.
    Settings,
    PackOrder,
    /// The version, the registry and the manifests of a pack.
    Pack(String),
    Values(String),
    VariableOrder,
    Variables,
}

#[derive(Default)]
pub(super) struct ContentDiff {
    pub(super) changes: Vec<ProfileChange>,
    pub(super) pack_values: Vec<PackValueChange>,
    pub(super) parts: BTreeSet<Part>,
    /// `changes` for the saved plan.
    pub(super) settings: PlannedSettings,
    /// The secrets that the document sets, and that Palette masks.
    masked: Vec<String>,
}

impl ContentDiff {
    pub(super) fn new(profile: &str, current: &ProfileContent, desired: &ProfileContent) -> Self {
        let mut diff = Self::default();
        if !current.packs.is_empty() {
            let settings = |content: &ProfileContent| {
                let mut metadata = palette_client::Metadata::default();
                metadata.labels.clone_from(&content.labels);
                json!({"type": content.kind, "description": content.description, "tags": metadata.tags()})
            };
            for field in diff_fields(&settings(current), &settings(desired)) {
                diff.settings
                    .add_field(&field.name(), &field.current, &field.desired);
                diff.parts.insert(Part::Settings);
                diff.changes.push(ProfileChange {
                    action: Update,
                    subject: field.name(),
                    detail: field.describe_change(),
                });
            }
        }

        for pack in &desired.packs {
            diff.compare_pack(profile, current.pack(&pack.pack.name), pack);
        }
        for PackContent { pack, .. } in current
            .packs
            .iter()
            .filter(|stored| desired.pack(&stored.pack.name).is_none())
        {
            diff.add(
                Part::Pack(pack.name.clone()),
                Remove,
                format!("pack {}", pack.name),
                pack.resolved_version(),
            );
        }

        diff.compare_variables(&current.definitions(), &desired.definitions());

        let packs = [current, desired].map(|content| {
            content
                .packs
                .iter()
                .map(|entry| &*entry.pack.name)
                .collect()
        });
        diff.compare_order(Part::PackOrder, "pack order", &packs);
        let variables = [current, desired].map(|content| {
            content
                .variables
                .iter()
                .map(|variable| &*variable.name)
                .collect()
        });
        diff.compare_order(Part::VariableOrder, "variable order", &variables);
        diff
    }

    pub(super) fn changes_variables(&self) -> bool {
        self.parts.contains(&Part::Variables) || self.parts.contains(&Part::VariableOrder)
    }

    /// Compares the order of the names that both lists have.
    fn compare_order(&mut self, part: Part, subject: &str, [old, new]: &[Vec<&str>; 2]) {
        let [old, new] = [(old, new), (new, old)].map(|(names, others)| {
            names
                .iter()
                .copied()
                .filter(|name| others.contains(name))
                .collect::<Vec<_>>()
                .join(", ")
        });
        if old != new {
            self.add(part, Update, subject, format!("{old} → {new}"));
        }
    }

    pub(super) fn add_values_change(&mut self, pack: &str) {
        let part = Part::Values(pack.to_owned());
        if !self.parts.contains(&part) {
            self.add(part, Update, format!("pack {pack}"), "values");
        }
    }

    /// Binds a change whose description does not contain the earlier value, because it may be secret.
    fn bind_earlier_value(&mut self, subject: &str, detail: &str, value: Option<impl Serialize>) {
        self.settings
            .change_secret(setting_path(subject, detail), value);
    }

    fn add(
        &mut self,
        part: Part,
        action: ProfileAction,
        subject: impl Into<String>,
        detail: impl Into<String>,
    ) {
        let subject = subject.into();
        let detail = detail.into();
        let change = match action {
            Add => ADDED,
            Update => CHANGED,
            Remove => REMOVED,
        };
        self.settings.set(setting_path(&subject, &detail), change);
        self.parts.insert(part);
        self.changes.push(ProfileChange {
            action,
            subject,
            detail,
        });
    }

    fn compare_pack(
        &mut self,
        profile: &str,
        current: Option<&PackContent>,
        desired: &PackContent,
    ) {
        let subject = format!("pack {}", desired.pack.name);
        let pack = &desired.pack;
        let part = || Part::Pack(pack.name.clone());
        let old_values = current.map_or(&desired.defaults, |current| &current.pack.values);
        let diff = ValuesDiff::new(&pack.name, old_values, &pack.values);
        match current.map(|current| &current.pack) {
            None if pack.resolved_version().is_empty() => {}
            None => self.add(part(), Add, &subject, pack.resolved_version()),
            Some(old) if !old.has_version_of(pack) => self.add(
                part(),
                Update,
                &subject,
                format!("{} → {}", old.resolved_version(), pack.resolved_version()),
            ),
            Some(old) if old.requested_tag() != pack.requested_tag() => {
                self.add(
                    part(),
                    Update,
                    &subject,
                    format!("tag {} → {}", old.requested_tag(), pack.requested_tag()),
                );
            }
            Some(old) if old.registry_uid != pack.registry_uid && !pack.registry_uid.is_empty() => {
                self.add(part(), Update, &subject, "registry");
            }
            Some(old) if !same_pack_values(&old.values, &pack.values) => {
                self.add_values_change(&pack.name);
                self.bind_earlier_value(&subject, "values", diff.opaque_values());
            }
            Some(old) if has_masked_value(&old.values) && !has_masked_value(&pack.values) => {
                self.masked.push(format!("the passwords of {subject}"));
            }
            Some(_) => {}
        }
        // A new version of the pack is listed in place of its values.
        if current.is_some_and(|current| !same_pack_values(&current.pack.values, &pack.values)) {
            self.parts.insert(Part::Values(pack.name.clone()));
        }

        self.pack_values
            .extend(diff.list(profile, &desired.defaults));
        self.settings.extend(diff.to_settings());

        let manifests = current.map_or(&[][..], |current| &current.manifests);
        for manifest in &desired.manifests {
            let detail = format!("manifest {}", manifest.name);
            let Some(old) = manifests.iter().find(|old| old.name == manifest.name) else {
                self.add(part(), Add, &subject, detail);
                continue;
            };

            // Line endings and surrounding blank lines have no effect.
            let old_lines: Vec<&str> = old.content.trim().lines().collect();
            if manifest
                .content
                .trim()
                .lines()
                .ne(old_lines.iter().copied())
            {
                self.add(part(), Update, &subject, &detail);
                self.bind_earlier_value(&subject, &detail, Some(old_lines));
            }
        }
        for removed in manifests.iter().filter(|old| {
            desired
                .manifests
                .iter()
                .all(|manifest| manifest.name != old.name)
        }) {
            self.add(
                part(),
                Remove,
                &subject,
                format!("manifest {}", removed.name),
            );
        }
    }

    fn compare_variables(
        &mut self,
        current: &[VariableDefinition],
        desired: &[VariableDefinition],
    ) {
        for variable in desired {
            let Some(mut old) = current
                .iter()
                .find(|old| old.name == variable.name)
                .cloned()
            else {
                self.add(Part::Variables, Add, "variable", &variable.name);
                continue;
            };

            if old.default_value.as_deref() == Some(MASK) || omits_secret_default(&old, variable) {
                self.masked.extend(
                    variable
                        .default_value
                        .as_ref()
                        .map(|_| format!("the default of variable {}", old.name)),
                );
                old.default_value.clone_from(&variable.default_value);
            }

            // The values are omitted, because a default may be secret.
            let fields: Vec<_> = diff_fields(&json!(old), &json!(variable))
                .iter()
                .map(crate::plan::diff::FieldDiff::name)
                .collect();
            if !fields.is_empty() {
                let detail = format!("{} ({})", old.name, fields.join(", "));
                self.add(Part::Variables, Update, "variable", &detail);
                self.bind_earlier_value("variable", &detail, Some(&old));
            }
        }

        for removed in current
            .iter()
            .filter(|old| desired.iter().all(|variable| variable.name != old.name))
        {
            self.add(Part::Variables, Remove, "variable", &removed.name);
        }
    }

    pub(super) fn masked_values_warning(&self) -> Option<Problem> {
        let message = format!(
            "Palette masks {}, so changes are not detected",
            self.masked.join(" and ")
        );
        (!self.masked.is_empty()).then(|| {
            build_warning(
                Code::Unsupported,
                "",
                message,
                "to change a masked value, raise `version`",
            )
        })
    }
}

fn setting_path(subject: &str, detail: &str) -> String {
    escape_pointer(&format!("{subject}: {detail}"))
}
