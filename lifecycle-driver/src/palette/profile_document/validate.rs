//! The checks before a profile version is written: first those that need no request, and then Palette's own.

use std::collections::BTreeSet;

use lifecycle_core::Code;
use lifecycle_core::spec::{ProfileDocument, ProfileScope, ProfileType};
use pack_values::{check_syntax, referenced_variables};
use palette_client::{MASK, PackLayer, PackType, check_tags, has_masked_value};

use super::compare::ContentDiff;
use super::requests::{create_request, import_request};
use super::stored::{PackContent, ProfileContent, StoredProfile};
use super::variables::omits_secret_default;
use crate::Problem;
use crate::palette::context::Context;
use crate::palette::observe::profiles::versions::parse_version;
use crate::palette::plan::validation::Validation;
use crate::palette::store::profile_values::check_variable_references;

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

    let kind = document.kind;
    let mut problems = Vec::new();
    let mut reject = |path: String, message: String, hint: &str| {
        problems.push(Problem::new(Code::Invalid, path, message).hint(hint));
    };

    for (index, PackContent { pack, .. }) in desired.packs.iter().enumerate() {
        let is_allowed = match pack.layer {
            None | Some(PackLayer::AddOn) => kind != ProfileType::Infra,
            Some(PackLayer::Network | PackLayer::Storage) => true,
            Some(_) => kind != ProfileType::AddOn,
        };
        if !is_allowed {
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
            .filter(|content| content.pack.layer.as_ref() == Some(layer))
            .count()
    };
    let wrong: Vec<_> = CORE_LAYERS
        .iter()
        .filter(|layer| count(layer) != 1)
        .map(|layer| format!("{} for `{layer}`", count(layer)))
        .collect();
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
        .position(|variable| variable.default_value == MASK)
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

    if !diff.changes_variables() {
        return problems;
    }

    for (index, variable) in desired.definitions().iter().enumerate() {
        if stored.content.definitions().iter().any(|definition| {
            definition.name == variable.name && omits_secret_default(definition, variable)
        }) {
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

pub(super) fn validate_identity(document: &ProfileDocument, is_new: bool) -> Vec<Problem> {
    let mut problems: Vec<_> = check_tags(&document.tags)
        .err()
        .map(|error| Problem::from_error(&error).with_path("/tags"))
        .into_iter()
        .collect();
    if document.scope == Some(ProfileScope::System) {
        problems.push(
            Problem::new(Code::Unsupported, "/scope", "a system profile is read-only")
                .hint("set `scope: project` or `scope: tenant`"),
        );
    }
    if is_new && !may_be_valid_version(&document.version) {
        problems.push(
            Problem::new(
                Code::Invalid,
                "/version",
                "`version` is not a semantic version",
            )
            .hint("use a version such as 1.2.0 or 1.2.0-rc.1"),
        );
    }
    problems
}

/// The vendor's sources disagree about `1.2` and `v1.2.3`, so Palette decides. They all reject `V1.2.3` and `1.2.3.develop`.
fn may_be_valid_version(version: &str) -> bool {
    let numbers = version.split(['-', '+']).next().unwrap_or_default();
    numbers.split('.').count() <= 3 && parse_version(version).is_some()
}

/// Checks manifests and macros. A name or a manifest that Palette has accepted in `current` passes.
pub(super) fn validate_texts(current: &ProfileContent, desired: &ProfileContent) -> Vec<Problem> {
    let mut problems = Vec::new();
    for (
        index,
        PackContent {
            pack,
            manifests,
            defaults,
        },
    ) in desired.packs.iter().enumerate()
    {
        let path = format!("/packs/{index}");
        let current = current.pack(&pack.name);
        if pack.kind == Some(PackType::Manifest) && current.is_none() {
            problems.extend(check_dns_label(&path, &pack.name));
        }

        // The document alone does not show what the registry's values refer to.
        let mut defined: BTreeSet<_> = desired
            .variables
            .iter()
            .map(|variable| &*variable.name)
            .collect();
        defined.extend(referenced_variables(defaults));
        problems.extend(check_variable_references(
            &path,
            &pack.name,
            &pack.values,
            &defined,
        ));

        for (index, manifest) in manifests.iter().enumerate() {
            let path = format!("{path}/manifests/{index}");
            let stored = current.and_then(|content| {
                content
                    .manifests
                    .iter()
                    .find(|stored| stored.name == manifest.name)
            });
            if stored.is_none() {
                problems.extend(check_dns_label(&path, &manifest.name));
            }

            let path = format!("{path}/content");
            problems.extend(check_variable_references(
                &path,
                &pack.name,
                &manifest.content,
                &defined,
            ));
            let is_stored =
                stored.is_some_and(|stored| stored.content.trim() == manifest.content.trim());
            if !is_stored && let Err(error) = check_syntax(&manifest.content) {
                let message = format!("manifest \"{}\" is not valid YAML: {error}", manifest.name);
                problems.push(
                    Problem::new(Code::Invalid, path, message)
                        .hint("correct that line of the manifest"),
                );
            }
        }
    }
    problems
}

fn check_dns_label(path: &str, name: &str) -> Option<Problem> {
    let has_valid_characters = name
        .chars()
        .all(|letter| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '-');
    let is_valid =
        has_valid_characters && (1..=63).contains(&name.len()) && name.trim_matches('-') == name;
    (!is_valid).then(|| {
        Problem::new(
            Code::Invalid,
            format!("{path}/name"),
            format!("the name \"{name}\" is not a DNS label"),
        )
        .hint("use a short name of lowercase letters, digits and hyphens, such as `web-app`")
    })
}

/// Asks Palette to validate a version. `stored` is that version, if it exists.
pub(super) async fn validate_with_palette(
    context: &Context,
    document: &ProfileDocument,
    desired: &ProfileContent,
    stored: Option<&StoredProfile>,
) -> Vec<Problem> {
    let texts = desired.packs.iter().flat_map(|content| {
        content
            .manifests
            .iter()
            .map(|manifest| &manifest.content)
            .chain([&content.pack.values])
    });
    let secrets = desired
        .variables
        .iter()
        .filter(|variable| variable.is_sensitive)
        .map(|variable| variable.default_value.clone());
    let validation = Validation::new(context, "the profile", texts, secrets.collect());
    let locate = |name: &str| {
        Some(format!(
            "/packs/{}",
            document.packs.iter().position(|pack| pack.name == name)?
        ))
    };

    let palette = &context.palette;
    let profiles = palette.cluster_profiles();
    let mut problems = validation.problems(
        profiles.validate(&create_request(document, desired)).await,
        locate,
    );
    // The import route also checks names, variables and macros, but rejects every version that exists.
    if stored.is_some() || problems.iter().any(Problem::is_error) {
        return problems;
    }

    let response = async {
        let registries = palette.registries().list().await?.complete()?;
        profiles
            .validate_import(&import_request(document, desired, &registries))
            .await
    };
    problems.extend(validation.problems(response.await.map(|_| Vec::new()), locate));
    problems.dedup_by(|one, other| one.message == other.message);
    problems
}
