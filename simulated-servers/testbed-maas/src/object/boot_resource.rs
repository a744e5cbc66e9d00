//! Boot resources: synchronized images, and images that users upload whole or in chunks.

use std::collections::HashMap;

use rustls::crypto::hash::{Context, Hash};
use serde_json::{Value, json};

use super::field::{EmptyValuePolicy, Field};
use super::kind::{Kind, Permission, RenderContext, collection_op, custom_lookup_op};
use super::{ObjectDraft, boot_source, create_from_fields, list_response, render_object};
use crate::call::{Call, last_value};
use crate::clock::timestamp_from_micros;
use crate::node::Kind as NodeKind;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;
use crate::storage::layout::invalid_choice_message;

/// The running hashes of incomplete uploads, by file ID.
pub(crate) type UploadHashes = HashMap<u64, RunningHash>;

pub(crate) struct RunningHash(Box<dyn Context>);

impl Clone for RunningHash {
    fn clone(&self) -> Self {
        Self(self.0.fork())
    }
}

/// The ID sequence for image files.
const FILE_ID_SEQUENCE: &str = "boot-resource-files";

pub(crate) static BOOT_RESOURCE: Kind = Kind {
    fields: &[
        Field::text("name").required().max_length(255),
        Field::text("title"),
        Field::text("architecture").required(),
        Field::text("base_image")
            .default("null")
            .when_empty(EmptyValuePolicy::Null),
    ],
    created: 201,
    fixed: r#"{"type": "Uploaded", "last_deployed": null, "subarches": "generic", "sets": {}}"#,
    operations: &[
        collection_op("GET", "", Permission::AnyUser, list),
        collection_op("POST", "", Permission::Admin, create),
        collection_op("GET", "is_importing", Permission::AnyUser, |_, _| {
            Ok(Reply::json(&false))
        }),
        collection_op("POST", "import", Permission::Admin, |state, _| {
            boot_source::import(state);
            Ok(Reply::plain_text_utf8(
                200,
                "Import of boot resources started",
            ))
        }),
        collection_op("POST", "stop_import", Permission::Admin, |_, _| {
            Ok(Reply::plain_text_utf8(
                200,
                "Import of boot resources is being stopped",
            ))
        }),
        custom_lookup_op("DELETE", "", Permission::Admin, remove),
    ],
    check: validate_boot_resource,
    render,
    ..Kind::new(
        "boot-resources/",
        &["boot-resources/{id}/"],
        "BootResource",
        "Boot resource",
    )
};

/// The upload endpoint for image files.
pub(crate) static UPLOAD: Kind = Kind {
    store: BOOT_RESOURCE.store,
    operations: &[custom_lookup_op("PUT", "", Permission::Admin, upload)],
    ..Kind::new(
        "boot-resource-uploads/",
        &["boot-resources/{id}/upload/{file_id}/"],
        "BootResourceFile",
        "Boot resource file",
    )
};

/// The endpoint through which controllers query image sync progress.
pub(crate) static SYNC_PROGRESS: Kind = Kind {
    store: BOOT_RESOURCE.store,
    operations: &[collection_op("GET", "", Permission::AnyUser, sync_progress)],
    ..Kind::new(
        "images-sync-progress/",
        &[""],
        "BootResourceFile",
        "Boot resource file",
    )
};

fn sha256() -> Option<&'static dyn Hash> {
    let suite = rustls::crypto::ring::cipher_suite::TLS13_AES_128_GCM_SHA256;
    Some(suite.tls13()?.common.hash_provider)
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Deletes an image. MAAS returns 500 if it does not exist (`delete` in `api/boot_resources.py`).
fn remove(state: &mut State, call: &Call) -> HandlerResult {
    let at = state.resolve_path(&BOOT_RESOURCE, &call.arguments);
    let missing = |_| Reply::error(500, "BootResource matching query does not exist.");
    let image = state.objects_of(&BOOT_RESOURCE)[at.map_err(missing)?].clone();
    state.delete(&BOOT_RESOURCE, &image)?;
    Ok(Reply::deleted())
}

fn list(state: &mut State, call: &Call) -> HandlerResult {
    let wanted = last_value(&call.query, "type").unwrap_or("all");
    if !["all", "synced", "uploaded"].contains(&wanted) {
        let text = format!(
            "'{wanted}' is not a valid boot resource type. Available types: ['synced', 'uploaded']"
        );
        return Err(Reply::error(400, &text));
    }
    let is_wanted = |resource: &&Value| {
        let kind = resource["type"].as_str().unwrap_or_default();
        wanted == "all" || kind.eq_ignore_ascii_case(wanted)
    };
    let mut found: Vec<&Value> = state
        .objects_of(&BOOT_RESOURCE)
        .iter()
        .filter(is_wanted)
        .collect();
    found.sort_by_key(|resource| {
        ["type", "name", "architecture"].map(|field| resource[field].as_str())
    });
    Ok(list_response(state, &BOOT_RESOURCE, &found))
}

/// Upload file types and their internal names in MAAS.
const FILE_TYPES: [(&str, &str); 11] = [
    ("tgz", "root-tgz"),
    ("tbz", "root-tbz"),
    ("txz", "root-txz"),
    ("ddtgz", "root-dd"),
    ("ddtbz", "root-dd.tar.bz2"),
    ("ddtxz", "root-dd.tar.xz"),
    ("ddtar", "root-dd.tar"),
    ("ddbz2", "root-dd.bz2"),
    ("ddgz", "root-dd.gz"),
    ("ddxz", "root-dd.xz"),
    ("ddraw", "root-dd.raw"),
];

fn validate_boot_resource(state: &State, draft: &mut ObjectDraft) {
    let name = draft.text_field("name").to_owned();
    let name = name.strip_prefix("custom/").unwrap_or(&name);
    draft.object["name"] = name.into();
    if !name.contains('/') && draft.object["base_image"].is_null() {
        draft.object["base_image"] = state.base_image().into();
    }

    let images = state.objects_of(&BOOT_RESOURCE).iter();
    let mut known: Vec<String> = images
        .filter_map(|image| image["architecture"].as_str()?.split('/').next())
        .map(|architecture| format!("{architecture}/generic"))
        .collect();
    known.sort_unstable();
    known.dedup();
    let architecture = draft.text_field("architecture").to_owned();
    if !draft.is_invalid("architecture") && !known.contains(&architecture) {
        let message = invalid_choice_message("architecture", &architecture, known.into_iter());
        draft.reject("architecture", &message);
    }

    let wanted = draft
        .submitted_value("filetype")
        .unwrap_or("tgz")
        .to_owned();
    let file_type = FILE_TYPES.iter().find(|(name, _)| *name == wanted);
    if file_type.is_none() {
        let message =
            format!("Select a valid choice. {wanted} is not one of the available choices.");
        draft.reject("filetype", &message);
    }

    let mut files = draft.call.form.files.iter();
    let content = files
        .find(|(name, _)| name == "content")
        .map(|(_, content)| content);
    let (sha, size) = if let Some(content) = content {
        let hash = sha256().map(|sha256| sha256.hash(content));
        (
            hash.map_or_else(String::new, |hash| hex(hash.as_ref())),
            content.len() as u64,
        )
    } else {
        let submitted_value =
            |field: &str| draft.submitted_value(field).unwrap_or_default().to_owned();
        let sha = submitted_value("sha256");
        let size = submitted_value("size");
        for (field, text) in [("sha256", &sha), ("size", &size)] {
            if text.is_empty() {
                draft.reject(field, "This field is required.");
            }
        }
        let length = sha.chars().count();
        if (1..64).contains(&length) {
            let message =
                format!("Ensure this value has at least 64 characters (it has {length}).");
            draft.reject("sha256", &message);
        }
        if !size.is_empty() && size.parse::<u64>().is_err() {
            draft.reject("size", "Enter a whole number.");
        }
        (sha, size.parse().unwrap_or_default())
    };

    let file_type = file_type.map_or("", |(_, name)| name);
    draft.object["_new"] = json!({
        "filename": if file_type.starts_with("root-t") { file_type.replace('-', ".") } else { file_type.to_owned() },
        "filetype": file_type, "filename_on_disk": sha.get(..7), "sha256": sha, "size": size,
        "_received": if content.is_some() { size } else { 0 },
    });
}

/// Creates an image, or adds a version to the one of that name and architecture (`BootResourceForm.save`).
fn create(state: &mut State, call: &Call) -> HandlerResult {
    let mut at = create_from_fields(state, &BOOT_RESOURCE, call, call.form.fields.clone())?;
    let submitted = state.objects_of(&BOOT_RESOURCE)[at].clone();
    let is_same = |other: &Value| {
        ["name", "architecture", "type"]
            .iter()
            .all(|field| other[*field] == submitted[*field])
    };
    if let Some(existing) = state.objects_of(&BOOT_RESOURCE)[..at]
        .iter()
        .position(is_same)
    {
        state.objects_of_mut(&BOOT_RESOURCE).remove(at);
        at = existing;
    }

    let files = state.objects_of(&BOOT_RESOURCE).iter().flat_map(files_of);
    let highest = files.filter_map(|file| file["_id"].as_u64()).max();
    state.reserve_ids_through(FILE_ID_SEQUENCE, highest.unwrap_or_default());
    let mut file = submitted["_new"].clone();
    file["_id"] = state.allocate_id(FILE_ID_SEQUENCE).into();
    let today = today(state);

    // Django reads every other value of a checkbox as true, including `0`.
    let keeps_old = call
        .form
        .get("keep_old")
        .is_some_and(|value| !value.is_empty() && !value.eq_ignore_ascii_case("false"));
    let resource = &mut state.objects_of_mut(&BOOT_RESOURCE)[at];
    resource["title"] = submitted["title"].clone();
    add_version(resource, &today, file, keeps_old);

    let resource = &state.objects_of(&BOOT_RESOURCE)[at];
    let rendered = render_object(state, &BOOT_RESOURCE, resource, RenderContext::Saved);
    Ok(Reply::json_with_status(BOOT_RESOURCE.created, &rendered))
}

fn add_version(resource: &mut Value, today: &str, file: Value, keeps_old: bool) {
    let Some(sets) = resource["sets"].as_object_mut() else {
        return;
    };
    if !keeps_old {
        sets.values_mut().for_each(|set| set["files"] = json!({}));
    }

    let version = match sets.keys().filter(|it| it.starts_with(today)).count() {
        0 => today.to_owned(),
        earlier => format!("{today}.{earlier}"),
    };
    let mut set = json!({ "version": version, "label": "uploaded", "files": {} });
    let name = file["filename"].as_str().unwrap_or_default().to_owned();
    set["files"][name] = file;
    sets.insert(version, set);
}

/// The date with which a version's name begins.
fn today(state: &State) -> String {
    timestamp_from_micros(state.now)
        .strftime("%Y%m%d")
        .to_string()
}

fn files_of(resource: &Value) -> impl Iterator<Item = &Value> {
    let sets = resource["sets"]
        .as_object()
        .into_iter()
        .flat_map(|sets| sets.values());
    sets.flat_map(|set| {
        set["files"]
            .as_object()
            .into_iter()
            .flat_map(|files| files.values())
    })
}

/// Whether MAAS has all files of some version. The images of a region snapshot list no versions.
pub(crate) fn has_complete_version(resource: &Value) -> bool {
    let is_received = |file: &Value| file.get("_received").is_none_or(|it| *it == file["size"]);
    let is_complete = |set: &Value| {
        let files = set["files"].as_object();
        files.is_some_and(|files| !files.is_empty() && files.values().all(is_received))
    };
    let sets = resource["sets"].as_object();
    sets.is_none_or(|sets| sets.values().any(is_complete))
}

/// Sets the `size`, `complete` and `progress` fields.
fn add_progress(json: &mut Value, received: u64, size: u64) {
    json["size"] = size.into();
    json["complete"] = (received == size).into();
    if received < size {
        #[allow(clippy::cast_precision_loss)]
        let percent = received as f64 * 100.0 / size as f64;
        json["progress"] = percent.into();
    }
}

fn render(state: &State, resource: &mut Value, render_context: RenderContext) {
    if resource.get("sets").is_none() {
        resource["sets"] = json!({});
        let file = json!({ "filename": "root-tgz", "filetype": "root-tgz", "size": 1 });
        add_version(resource, &today(state), file, true);
    }
    if let Some(fields) = resource.as_object_mut() {
        let is_shown = |name: &str, value: &Value| match name {
            "sets" => render_context != RenderContext::InList,
            "base_image" => !value.is_null(),
            _ => true,
        };
        fields.retain(|name, value| is_shown(name, value));
    }

    let uri = resource["resource_uri"]
        .as_str()
        .unwrap_or_default()
        .to_owned();
    for set in resource
        .get_mut("sets")
        .and_then(Value::as_object_mut)
        .into_iter()
        .flat_map(|sets| sets.values_mut())
    {
        let mut sum = (0, 0);
        for file in set["files"]
            .as_object_mut()
            .into_iter()
            .flat_map(|files| files.values_mut())
        {
            let size = file["size"].as_u64().unwrap_or_default();
            let received = file["_received"].as_u64().unwrap_or(size);
            sum = (sum.0 + received, sum.1 + size);
            add_progress(file, received, size);
            if received < size {
                file["upload_uri"] = format!("{uri}upload/{}/", file["_id"]).into();
            }
        }
        add_progress(set, sum.0, sum.1);
        if set["files"] == json!({}) {
            set["complete"] = false.into();
            set["progress"] = 0.into();
        }
    }
}

/// Receives the next chunk of an uploaded image file.
fn upload(state: &mut State, call: &Call) -> HandlerResult {
    let at = state.resolve_path(&BOOT_RESOURCE, &call.arguments[..1])?;
    let refused = |text: &str| Err(Reply::error(400, text));
    let data = match call.form.files.as_slice() {
        [(_, data)] if !data.is_empty() => data,
        _ => return refused("Missing data."),
    };

    let number = call
        .arguments
        .get(1)
        .and_then(|id| id.parse::<u64>().ok())
        .unwrap_or_default();
    let mut resource = state.objects_of(&BOOT_RESOURCE)[at].clone();
    let sets = resource["sets"]
        .as_object_mut()
        .into_iter()
        .flat_map(|sets| sets.values_mut());
    let mut files = sets.flat_map(|set| {
        set["files"]
            .as_object_mut()
            .into_iter()
            .flat_map(|files| files.values_mut())
    });
    let file = files.find(|file| file["_id"] == number);
    let file = file.ok_or_else(|| Reply::not_found(UPLOAD.model))?;

    let size = file["size"].as_u64().unwrap_or_default();
    let received = file["_received"].as_u64().unwrap_or(size);
    if received == size {
        return refused("Cannot upload to a complete file.");
    }
    let received = received + data.len() as u64;
    if received > size {
        return refused("Too much data received.");
    }

    if let Some(sha256) = sha256() {
        let RunningHash(hash) = state
            .uploads
            .entry(number)
            .or_insert_with(|| RunningHash(sha256.start()));
        hash.update(data);
        if received == size {
            let found = hex(hash.fork_finish().as_ref());
            state.uploads.remove(&number);
            if file["sha256"] != found.as_str() {
                file["_received"] = 0.into();
                state.objects_of_mut(&BOOT_RESOURCE)[at] = resource;
                return refused("Saved content does not match given SHA256 value.");
            }
        }
    }

    file["_received"] = received.into();
    state.objects_of_mut(&BOOT_RESOURCE)[at] = resource;
    Ok(Reply::plain_text(200, "OK"))
}

fn sync_progress(state: &mut State, _call: &Call) -> HandlerResult {
    let regions = state
        .nodes
        .iter()
        .filter(|node| node.kind == NodeKind::RegionController);
    let sources: Vec<&str> = regions.map(crate::node::Node::system_id).collect();
    let files = state.objects_of(&BOOT_RESOURCE).iter().flat_map(files_of);
    let files = files.map(|file| {
        let rendered = json!({
            "sha256": file["sha256"], "filename_on_disk": file["filename_on_disk"], "size": file["size"], "sources": sources,
        });
        (file["_id"].to_string(), rendered)
    });
    Ok(Reply::json(&Value::Object(files.collect())))
}
