//! The bodies of the requests that validate, create and edit a profile version. Performs no I/O.

use lifecycle_core::spec::ProfileDocument;
use palette_client::{
    ClusterProfileOptions, ManifestOptions, NewManifestOptions, PackType, PackUpdateOptions,
    ProfilePackOptions, Registry,
};
use serde_json::{Value, json};

use super::record::DocumentRecord;
use super::stored::{PackContent, ProfileContent, RECORD_ANNOTATION, StoredProfile};
use super::variables::to_request;

fn non_empty(text: &str) -> Option<String> {
    Some(text.to_owned()).filter(|text| !text.is_empty())
}

fn new_pack(
    PackContent {
        pack, manifests, ..
    }: &PackContent,
) -> ProfilePackOptions {
    let manifests = manifests.iter().map(|manifest| {
        NewManifestOptions::new()
            .name(&manifest.name)
            .content(&manifest.content)
    });

    let mut request = ProfilePackOptions::new()
        .name(&pack.name)
        .values(&pack.values)
        .manifests(manifests);
    request.tag = non_empty(&pack.tag);
    request.pack_uid = non_empty(&pack.pack_uid);
    request.registry_uid = non_empty(&pack.registry_uid);
    request.kind = pack.kind.clone();
    request.layer = pack.layer.as_ref().map(ToString::to_string);

    if pack.kind == Some(PackType::Manifest) {
        request.pack_uid = Some(palette_client::MANIFEST_PACK_UID.to_owned());
    }
    request
}

/// A manifest keeps its UID, as in Spectro Cloud's Terraform provider.
pub(super) fn updated_pack(desired: &PackContent, stored: &StoredProfile) -> PackUpdateOptions {
    let new = new_pack(desired);
    let spec = &stored.profile.spec;
    let current = spec
        .draft
        .iter()
        .chain(&spec.published)
        .flat_map(|template| &template.packs)
        .find(|pack| pack.name == new.name);

    let manifests = new.manifests.into_iter().map(|manifest| {
        let mut request = ManifestOptions::new()
            .name(&manifest.name)
            .content(manifest.content);
        request.uid = current.and_then(|pack| {
            Some(
                pack.manifests
                    .iter()
                    .find(|stored| stored.name == manifest.name)?
                    .uid
                    .clone(),
            )
        });
        request
    });

    let mut request = PackUpdateOptions::new().name(new.name).manifests(manifests);
    request.tag = new.tag;
    request.pack_uid = new.pack_uid;
    request.registry_uid = new.registry_uid;
    request.kind = new.kind;
    request.layer = new.layer;
    request.values = new.values;
    request
}

pub(super) fn create_request(
    document: &ProfileDocument,
    desired: &ProfileContent,
) -> ClusterProfileOptions {
    let mut annotations = desired.annotations.clone();
    annotations.extend(
        document
            .description
            .clone()
            .map(|description| ("description".to_owned(), description)),
    );
    annotations.insert(
        RECORD_ANNOTATION.to_owned(),
        DocumentRecord::of(document).to_json(),
    );

    ClusterProfileOptions::new()
        .name(&document.name)
        .version(&document.version)
        .kind(&*desired.kind)
        .cloud_type(&desired.cloud_type)
        .labels(&desired.labels)
        .annotations(annotations)
        .packs(desired.packs.iter().map(new_pack))
        .variables(desired.variables.iter().map(to_request))
}

/// Returns the version in Palette's export format, `v1ClusterProfileImportEntity`.
pub(super) fn import_request(
    document: &ProfileDocument,
    desired: &ProfileContent,
    registries: &[Registry],
) -> Value {
    let packs = desired.packs.iter().map(|PackContent { pack, manifests, .. }| {
        let registry = registries.iter().find(|registry| registry.uid == pack.registry_uid).cloned().unwrap_or_default();
        let registry = json!({"uid": pack.registry_uid, "name": registry.name, "kind": registry.kind, "isPrivate": registry.is_private});
        json!({
            "name": pack.name, "type": pack.kind, "layer": pack.layer, "tag": pack.tag, "version": pack.resolved_version(),
            "values": pack.values, "manifests": manifests, "registry": {"metadata": registry},
        })
    });

    let variables = desired.variables.iter().map(|variable| {
        let options = variable.options.iter();
        let options = options.map(|option| json!({"value": option.value, "label": option.label, "default": option.is_default}));
        json!({
            "name": variable.name, "displayName": variable.display_name, "defaultValue": variable.default_value,
            "format": variable.format, "inputType": variable.input_type, "regex": variable.regex,
            "required": variable.required, "isSensitive": variable.is_sensitive, "immutable": variable.immutable,
            "hidden": variable.hidden, "options": Value::from_iter(options),
        })
    });

    let template = json!({"type": desired.kind, "cloudType": desired.cloud_type, "packs": Value::from_iter(packs)});
    json!({
        "metadata": {"name": document.name, "labels": desired.labels},
        "spec": {"version": document.version, "template": template, "variables": Value::from_iter(variables)},
    })
}
