//! Boot sources and their image selections.

use serde_json::{Map, Value, json};

use super::ObjectDraft;
use super::address::format_iso8601;
use super::boot_resource::BOOT_RESOURCE;
use super::field::{Field, url_errors};
use super::kind::{Kind, Permission};
use crate::state::{State, array_items};

/// Boot sources. The internal `_images` field lists a source's images, such as `ubuntu/noble/amd64`.
pub(crate) static BOOT_SOURCE: Kind = Kind {
    create: Permission::Restricted,
    change: Permission::Restricted,
    created: 201,
    fields: &[
        Field::text("url")
            .required()
            .with_validator(url_errors)
            .unique("Url"),
        Field::text("keyring_filename"),
        Field::text("keyring_data"),
    ],
    check: validate_boot_source,
    delete: |state, source| {
        state
            .objects_of_mut(&SELECTION)
            .retain(|selection| selection["boot_source_id"] != source["id"]);
        Ok(())
    },
    ..Kind::new(
        "boot-sources/",
        &["boot-sources/{id}/"],
        "BootSource",
        "Boot source",
    )
};

/// The releases in the default boot source, with their versions.
const RELEASES: [(&str, &str); 7] = [
    ("xenial", "16.04"),
    ("bionic", "18.04"),
    ("focal", "20.04"),
    ("jammy", "22.04"),
    ("noble", "24.04"),
    ("questing", "25.10"),
    ("resolute", "26.04"),
];

/// The architectures in the default boot source.
const ARCHITECTURES: [&str; 5] = ["amd64", "arm64", "armhf", "ppc64el", "s390x"];

/// The initially selected release, which is the default in MAAS 3.7.
const DEFAULT_RELEASE: &str = "noble";

/// The title of an image. April releases of even years are LTS.
fn release_title(number: &str) -> String {
    let year = number
        .strip_suffix(".04")
        .and_then(|year| year.parse().ok());
    if year.is_some_and(|year: u32| year.is_multiple_of(2)) {
        format!("{number} LTS")
    } else {
        number.to_owned()
    }
}

fn published_image_names() -> Vec<String> {
    let of_release = |(release, _)| ARCHITECTURES.map(|arch| format!("ubuntu/{release}/{arch}"));
    RELEASES.into_iter().flat_map(of_release).collect()
}

/// Adds the default boot source and selection if there is no source, as MAAS does at startup.
pub(crate) fn ensure_default_source(state: &mut State) {
    if !state.objects_of(&BOOT_SOURCE).is_empty() {
        return;
    }
    let now = format_iso8601(state.now);
    let source = json!({
        "url": "http://images.maas.io/ephemeral-v3/stable/", "keyring_data": "",
        "keyring_filename": "/usr/share/keyrings/ubuntu-cloudimage-keyring.gpg", "created": now, "updated": now, "_images": published_image_names(),
    });
    state.add_objects(Map::from_iter([(
        BOOT_SOURCE.path.to_owned(),
        json!([source]),
    )]));
    let id = &state.objects_of(&BOOT_SOURCE)[0]["id"];
    let selection = json!({
        "boot_source_id": id, "os": "ubuntu", "release": DEFAULT_RELEASE, "arches": ["amd64"], "subarches": ["*"], "labels": ["*"],
    });
    state.add_objects(Map::from_iter([(
        SELECTION.path.to_owned(),
        json!([selection]),
    )]));
}

/// `op=import`: adds missing selected images and removes unselected synced images. Only Ubuntu releases are simulated.
pub(crate) fn import(state: &mut State) {
    let mut missing = Vec::new();
    for selection in state.objects_of(&SELECTION) {
        let system = &selection["os"];
        let release = &selection["release"];
        let name = [system, release].map(|part| part.as_str().unwrap_or_default());
        let name = name.join("/");
        let number = RELEASES
            .iter()
            .find(|known| *release == known.0)
            .map(|known| known.1);
        for arch in ARCHITECTURES {
            let arches = array_items(&selection["arches"]);
            let architecture = format!("{arch}/ga-{}", number.unwrap_or_default());
            let is_same_image =
                |image: &Value| image["name"] == name && image["architecture"] == architecture;
            if number.is_some()
                && arches
                    .iter()
                    .any(|wanted| *wanted == "*" || *wanted == arch)
                && !state.objects_of(&BOOT_RESOURCE).iter().any(is_same_image)
            {
                missing.push((name.clone(), architecture, number.unwrap_or_default()));
            }
        }
    }

    let mut known = state.objects_of(&BOOT_RESOURCE).iter();
    let Some(like) = known.find(|image| image["type"] == "Synced").cloned() else {
        return;
    };
    let images = missing.into_iter().map(|(name, architecture, number)| {
        let mut image = like.clone();
        image["id"] = Value::Null;
        image["resource_uri"] = Value::Null;
        image["name"] = name.into();
        image["architecture"] = architecture.into();
        image["title"] = release_title(number).into();
        image
    });
    let images: Vec<Value> = images.collect();
    let path = BOOT_RESOURCE.path.to_owned();
    state.add_objects(Map::from_iter([(path, images.into())]));

    let selections = state.objects_of(&SELECTION).to_vec();
    let is_selected = |image: &Value| {
        let name = image["name"].as_str();
        let architecture = image["architecture"].as_str();
        let arch = architecture.and_then(|text| text.split('/').next());
        let name = name.and_then(|name| name.split_once('/'));
        selections.iter().any(|selection| {
            let mut arches = array_items(&selection["arches"]).iter();
            name == selection["os"].as_str().zip(selection["release"].as_str())
                && arches.any(|wanted| *wanted == "*" || wanted.as_str() == arch)
        })
    };
    // An import that would remove every image is treated as a mistake.
    if state.objects_of(&BOOT_RESOURCE).iter().any(is_selected) {
        let images = state.objects_of_mut(&BOOT_RESOURCE);
        images.retain(|image| image["type"] != "Synced" || is_selected(image));
    }
}

fn validate_boot_source(state: &State, draft: &mut ObjectDraft) {
    let now = format_iso8601(state.now);
    if draft.is_new() {
        draft.object["created"] = now.as_str().into();
        if draft.text_field("url").contains("//images.maas.io/") {
            draft.object["_images"] = json!(published_image_names());
        }
    }
    draft.object["updated"] = now.into();
    match (
        draft.text_field("keyring_filename"),
        draft.text_field("keyring_data"),
    ) {
        ("", "") => draft.reject(
            "__all__",
            "One of keyring_data or keyring_filename must be specified.",
        ),
        ("", _) | (_, "") => {}
        _ => draft.reject(
            "__all__",
            "Only one of keyring_filename or keyring_data can be specified.",
        ),
    }
}

pub(crate) static SELECTION: Kind = Kind {
    list: "boot-sources/{boot_source_id}/selections/",
    within: Some((&BOOT_SOURCE, "boot_source_id")),
    create: Permission::Restricted,
    change: Permission::Restricted,
    fields: &[
        Field::text("os"),
        Field::text("release"),
        Field::list("arches").default(WILDCARD_LIST_JSON),
        Field::list("subarches").default(WILDCARD_LIST_JSON),
        Field::list("labels").default(WILDCARD_LIST_JSON),
    ],
    check: check_selection,
    ..Kind::new(
        "boot-source-selections/",
        &["boot-sources/{boot_source_id}/selections/{id}/"],
        "BootSourceSelection",
        "Boot source selection",
    )
};

const WILDCARD_LIST_JSON: &str = r#"["*"]"#;

/// Checks that the source provides the selected images.
fn check_selection(state: &State, draft: &mut ObjectDraft) {
    let source = &draft.object["boot_source_id"];
    let mut sources = state.objects_of(&BOOT_SOURCE).iter();
    let source = sources.find(|other| other["id"] == *source);
    let system = draft.text_field("os").to_owned();
    let release = draft.text_field("release").to_owned();

    let images = source.map_or(&[][..], |source| array_items(&source["_images"]));
    let arches: Vec<&str> = images
        .iter()
        .filter_map(|image| image.as_str()?.rsplit_once('/'))
        .filter(|(name, _)| match system.as_str() {
            "" => name.ends_with(&format!("/{release}")),
            _ => *name == format!("{system}/{release}"),
        })
        .map(|(_, arch)| arch)
        .collect();
    if arches.is_empty() {
        let message =
            format!("OS {system} with release {release} has no available images for download");
        draft.reject("os", &message);
        return;
    }

    let wanted: Vec<String> = array_items(&draft.object["arches"])
        .iter()
        .filter_map(|arch| arch.as_str().map(str::to_owned))
        .collect();
    let is_available = |arch: &String| arch == "*" || arches.contains(&arch.as_str());
    if !wanted.iter().any(|arch| arch == "*") && !wanted.iter().all(is_available) {
        let wanted: Vec<String> = wanted.iter().map(|arch| format!("'{arch}'")).collect();
        let message = format!(
            "No available images to download for [{}]",
            wanted.join(", ")
        );
        draft.reject("arches", &message);
    }

    let same = |other: &Value| {
        ["boot_source_id", "os", "release"]
            .iter()
            .all(|field| other[*field] == draft.object[*field])
            && draft.is_other_object(other)
    };
    if state.objects_of(&SELECTION).iter().any(same) {
        draft.reject_on_save(
            "Boot source selection with this Boot source, Os and Release already exists.",
        );
    }

    let object = &mut draft.object;
    for field in ["arches", "subarches", "labels"] {
        if array_items(&object[field]).is_empty() {
            object[field] = json!(["*"]);
        }
    }
}
