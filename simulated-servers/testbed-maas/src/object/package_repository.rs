//! Package repositories: the two archives of Ubuntu, and those that administrators add.

use serde_json::{Value, json};

use super::ObjectDraft;
use super::field::{Field, error_unless, url_errors};
use super::kind::Kind;
use crate::reply::Reply;
use crate::state::State;

/// The architectures of the main archive and the ports archive.
const MAIN_ARCHITECTURES: [&str; 2] = ["amd64", "i386"];
const PORTS_ARCHITECTURES: [&str; 4] = ["armhf", "arm64", "ppc64el", "s390x"];
const POCKETS: [&str; 3] = ["updates", "security", "backports"];
const COMPONENTS: [&str; 3] = ["restricted", "universe", "multiverse"];

pub(crate) static PACKAGE_REPOSITORY: Kind = Kind {
    keys: &["id", "name"],
    fields: &[
        Field::text("name").required().max_length(41).unique("Name"),
        Field::text("url")
            .required()
            .with_validator(url_or_ppa_errors),
        Field::list("distributions"),
        Field::list("disabled_pockets"),
        Field::list("disabled_components"),
        Field::flag("disable_sources", false),
        Field::list("components"),
        Field::list("arches"),
        Field::text("key"),
        Field::flag("enabled", true),
    ],
    check: validate_repository,
    delete: |_, repository| {
        if is_default(repository) {
            Err(Reply::error(400, "Cannot delete default Ubuntu archives."))
        } else {
            Ok(())
        }
    },
    ..Kind::new(
        "package-repositories/",
        &["package-repositories/{id}/"],
        "PackageRepository",
        "Package repository",
    )
};

/// Validates a repository URL or PPA name.
fn url_or_ppa_errors(text: &str) -> Vec<String> {
    let is_valid = text.starts_with("ppa:") || url_errors(text).is_empty();
    error_unless(is_valid, "Enter a valid repository URL or PPA location.")
}

/// Whether a repository is one of MAAS's built-in repositories.
fn is_default(repository: &Value) -> bool {
    ["main_archive", "ports_archive"]
        .iter()
        .any(|name| repository["name"] == *name)
}

fn validate_repository(_state: &State, draft: &mut ObjectDraft) {
    let is_default = draft.old.as_ref().is_some_and(is_default);
    let texts = |draft: &ObjectDraft, field: &str| -> Vec<String> {
        let list = draft.object[field].as_array().into_iter().flatten();
        list.filter_map(|text| text.as_str().map(str::to_owned))
            .collect()
    };

    let arches = texts(draft, "arches");
    if arches.is_empty() {
        let is_ports = draft.text_field("name") == "ports_archive";
        draft.object["arches"] = if is_ports {
            json!(PORTS_ARCHITECTURES)
        } else {
            json!(MAIN_ARCHITECTURES)
        };
    }

    let mut known = [
        MAIN_ARCHITECTURES.as_slice(),
        PORTS_ARCHITECTURES.as_slice(),
    ]
    .concat();
    known.sort_unstable();
    if let Some(arch) = arches.iter().find(|arch| !known.contains(&arch.as_str())) {
        let known = known.join(", ");
        let message = format!("'{arch}' is not a valid architecture. Known architectures: {known}");
        draft.reject("arches", &message);
    }

    for (field, noun, allowed) in [
        ("disabled_pockets", "pocket", POCKETS.as_slice()),
        ("disabled_components", "component", COMPONENTS.as_slice()),
    ] {
        let submitted_value = texts(draft, field);
        if let [only] = submitted_value.as_slice()
            && ["None", "[]"].contains(&only.as_str())
        {
            draft.object[field] = json!([]);
        } else if noun == "component" && !is_default && !submitted_value.is_empty() {
            let message = "This is a custom repository. Please update 'components' instead.";
            draft.reject(field, message);
        } else if let Some(wrong) = submitted_value
            .iter()
            .find(|name| !allowed.contains(&name.as_str()))
        {
            let allowed: Vec<String> = allowed.iter().map(|name| format!("'{name}'")).collect();
            let allowed = allowed.join(", ");
            let message = format!(
                "'{wrong}' is not a valid Ubuntu archive {noun}. You can only disable [{allowed}]."
            );
            draft.reject(field, &message);
        }
    }

    if is_default && !texts(draft, "components").is_empty() {
        let message =
            "This is a default Ubuntu repository. Please update 'disabled_components' instead.";
        draft.reject("components", message);
    }
    if is_default && draft.object["enabled"] != true {
        draft.reject("__all__", "Default repositories may not be disabled.");
    }
}
