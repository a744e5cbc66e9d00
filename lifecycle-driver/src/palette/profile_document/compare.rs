//! The differences between two profile versions, and the rules for a version to publish. Performs no I/O.

use lifecycle_core::spec::{ProfileDocument, ProfileType, VariableDefinition};
use lifecycle_core::{Code, PackValueChange};
use palette_client::{MASK, PackLayer, has_masked_value};
use serde_json::json;

use super::results::ProfileAction::{self, Add, Remove, Update};
use super::results::ProfileChange;
use super::stored::{PackContent, ProfileContent, StoredProfile};
use super::variables::omits_secret_default;
use crate::Problem;
use crate::palette::profiles::values::list_value_changes;
use crate::palette::sections::packs::{pack_version, same_pack_values};
use crate::palette::stored_cluster::build_warning;
use crate::plan::diff::diff_fields;
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::{ADDED, CHANGED, PlannedSettings, REMOVED};

#[derive(Default)]
pub(super) struct ContentDiff {
    pub(super) changes: Vec<ProfileChange>,
    pub(super) pack_values: Vec<PackValueChange>,
    pub(super) changes_variables: bool,
    /// `changes` for the saved plan.
    pub(super) settings: PlannedSettings,
    /// The secrets that the document sets, and that Palette masks.
    masked: Vec<String>,
}

impl ContentDiff {
    pub(super) fn new(profile: &str, current: &ProfileContent, desired: &ProfileContent) -> Self {
        let mut diff = Self::default();
        if !current.packs.is_empty() {
            let settings = |it: &ProfileContent| {
                let mut metadata = palette_client::Metadata::default();
                metadata.labels.clone_from(&it.labels);
                json!({"type": it.kind, "description": it.description, "tags": metadata.tags()})
            };
            for field in diff_fields(&settings(current), &settings(desired)) {
                diff.settings
                    .add_field(&field.name(), &field.current, &field.desired);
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
            .filter(|it| desired.pack(&it.pack.name).is_none())
        {
            diff.add(Remove, format!("pack {}", pack.name), pack_version(pack));
        }

        let other_changes = diff.changes.len();
        diff.compare_variables(&current.variables, &desired.variables);
        diff.changes_variables = diff.changes.len() > other_changes;
        diff
    }

    fn add(
        &mut self,
        action: ProfileAction,
        subject: impl Into<String>,
        detail: impl Into<String>,
    ) {
        let (subject, detail) = (subject.into(), detail.into());
        let change = match action {
            Add => ADDED,
            Update => CHANGED,
            Remove => REMOVED,
        };
        self.settings
            .set(escape_pointer(&format!("{subject}: {detail}")), change);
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
        let (pack, subject) = (&desired.pack, format!("pack {}", desired.pack.name));
        match current.map(|it| &it.pack) {
            None if pack_version(pack).is_empty() => {}
            None => self.add(Add, &subject, pack_version(pack)),
            Some(old) if pack_version(old) != pack_version(pack) => self.add(
                Update,
                &subject,
                format!("{} → {}", pack_version(old), pack_version(pack)),
            ),
            Some(old) if old.registry_uid != pack.registry_uid && !pack.registry_uid.is_empty() => {
                self.add(Update, &subject, "registry");
            }
            Some(old) if !same_pack_values(&old.values, &pack.values) => {
                self.add(Update, &subject, "values");
            }
            Some(old) if has_masked_value(&old.values) && !has_masked_value(&pack.values) => {
                self.masked.push(format!("the passwords of {subject}"));
            }
            Some(_) => {}
        }
        let old_values = current.map_or(&desired.defaults, |it| &it.pack.values);
        self.pack_values.extend(list_value_changes(
            profile,
            &pack.name,
            [&desired.defaults, old_values, &pack.values],
        ));

        let manifests = current.map_or(&[][..], |it| &it.manifests);
        for manifest in &desired.manifests {
            let action = match manifests.iter().find(|it| it.name == manifest.name) {
                None => Add,
                // Line endings and surrounding blank lines have no effect.
                Some(old)
                    if old
                        .content
                        .trim()
                        .lines()
                        .ne(manifest.content.trim().lines()) =>
                {
                    Update
                }
                Some(_) => continue,
            };
            self.add(action, &subject, format!("manifest {}", manifest.name));
        }
        for removed in manifests
            .iter()
            .filter(|old| desired.manifests.iter().all(|it| it.name != old.name))
        {
            self.add(Remove, &subject, format!("manifest {}", removed.name));
        }
    }

    fn compare_variables(
        &mut self,
        current: &[VariableDefinition],
        desired: &[VariableDefinition],
    ) {
        for variable in desired {
            let Some(mut old) = current.iter().find(|it| it.name == variable.name).cloned() else {
                self.add(Add, "variable", &variable.name);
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
            let fields = Vec::from_iter(
                diff_fields(&json!(old), &json!(variable))
                    .iter()
                    .map(crate::plan::diff::FieldDiff::name),
            );
            if !fields.is_empty() {
                self.add(
                    Update,
                    "variable",
                    format!("{} ({})", old.name, fields.join(", ")),
                );
            }
        }

        for removed in current
            .iter()
            .filter(|old| desired.iter().all(|it| it.name != old.name))
        {
            self.add(Remove, "variable", &removed.name);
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

/// Checks a version before it is written. `desired` has every pack of the document.
pub(super) fn validate_content(
    document: &ProfileDocument,
    desired: &ProfileContent,
) -> Vec<Problem> {
    const CORE_LAYERS: [PackLayer; 4] = [
        PackLayer::Os,
        PackLayer::Kubernetes,
        PackLayer::Network,
        PackLayer::Storage,
    ];

    let (kind, mut problems) = (document.kind, Vec::new());
    let mut reject = |path: String, message: String, hint: &str| {
        problems.push(Problem::new(Code::Invalid, path, message).hint(hint));
    };

    for (index, PackContent { pack, .. }) in desired.packs.iter().enumerate() {
        let is_addon = pack.layer.as_ref().is_none_or(|it| *it == PackLayer::AddOn);
        if kind
            == if is_addon {
                ProfileType::Infra
            } else {
                ProfileType::AddOn
            }
        {
            reject(
                format!("/packs/{index}"),
                format!(
                    "a profile of type `{kind}` cannot have pack \"{}\"",
                    pack.name
                ),
                "remove the pack, or set `type: cluster`",
            );
        }

        if has_masked_value(&pack.values) {
            reject(
                format!("/packs/{index}"),
                format!("a password in pack \"{}\" is masked", pack.name),
                "set the password, or a variable in its place",
            );
        }
    }

    let count = |layer: &PackLayer| {
        desired
            .packs
            .iter()
            .filter(|it| it.pack.layer.as_ref() == Some(layer))
            .count()
    };
    let wrong = Vec::from_iter(
        CORE_LAYERS
            .iter()
            .filter(|it| count(it) != 1)
            .map(|it| format!("{} for `{it}`", count(it))),
    );
    if kind != ProfileType::AddOn && !wrong.is_empty() {
        let message = format!(
            "a profile of type `{kind}` needs one pack for each core layer, but has {}",
            wrong.join(", ")
        );
        reject(
            "/packs".to_owned(),
            message,
            "correct `packs`, or set `type: add-on` if the profile has only add-ons",
        );
    }

    if let Some(index) = desired
        .variables
        .iter()
        .position(|it| it.default_value.as_deref() == Some(MASK))
    {
        reject(
            format!("/variables/{index}/default_value"),
            "the default value is masked".to_owned(),
            "set the value, or remove `default_value`",
        );
    }

    problems
}

/// Checks that an existing version may be overwritten.
pub(super) fn validate_edit(
    stored: &StoredProfile,
    desired: &ProfileContent,
    diff: &ContentDiff,
) -> Vec<Problem> {
    if let Some(problem) = stored.in_use_problem("edit") {
        return vec![problem.with_path("/version")];
    }

    let mut problems = Vec::new();
    if stored.content.kind != desired.kind {
        let message = format!(
            "cannot change the type of this version from `{}`",
            stored.content.kind
        );
        problems.push(
            Problem::new(Code::Unsupported, "/type", message)
                .hint("revert `type`, or delete the version first"),
        );
    }

    for (index, variable) in desired
        .variables
        .iter()
        .enumerate()
        .filter(|_| diff.changes_variables)
    {
        if stored
            .content
            .variables
            .iter()
            .any(|it| it.name == variable.name && omits_secret_default(it, variable))
        {
            let message = format!(
                "changing the variables would erase the default of sensitive variable \"{}\"",
                variable.name
            );
            problems.push(
                Problem::new(Code::Required, format!("/variables/{index}"), message)
                    .hint("set `default_value`, or raise `version`"),
            );
        }
    }

    problems
}
