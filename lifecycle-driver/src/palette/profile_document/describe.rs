//! Exports a published profile version as a document.

use lifecycle_core::spec;
use lifecycle_core::spec::ProfilePack;
use palette_client::{Client, MASK, PackType, Registry, has_masked_value};
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind};

use super::desired::default_cloud_type;
use super::file::{ProfileDocument, ProfileSelector};
use super::stored::{PackContent, ProfileContent, ProfileVersions, StoredProfile};
use super::variables::inexpressible_fields;
use crate::document::masked_secrets::{has_mask, mask, unmask, warn_of_masks};
use crate::document::pack_files::{as_inline_values, is_manifest_path};
use crate::palette::context::Context;
use crate::palette::store::profile_values::{derive_edits, to_preset};
use crate::palette::store::profiles::scope_of;

pub(crate) async fn export_profile(
    context: &Context,
    selector: ProfileSelector,
) -> Result<ProfileDocument, Error> {
    let versions = ProfileVersions::fetch(context, &selector).await?;
    let StoredProfile { profile, content } = versions.require(&selector).await?;
    let palette = &versions.context.palette;
    let metadata = &profile.metadata;
    let version = &profile.spec.version;

    if content.packs.is_empty() {
        let message = format!(
            "version {version} of cluster profile \"{}\" is not published",
            metadata.name
        );
        return Err(Error::new(ErrorKind::StateConflict, message)
            .with_evidence("versions", versions.list())
            .with_hint("publish it, or name another version"));
    }
    if let Some(published) = profile
        .spec
        .published
        .as_ref()
        .filter(|published| !matches!(&*published.cloud_type, "" | "all" | "maas"))
    {
        warn(&format!(
            "the document omits the cloud type \"{}\"; a new version would be for MAAS",
            published.cloud_type
        ));
    }

    let registries = palette.registries().list().await?.complete()?;
    let mut document = spec::ProfileDocument::new(&metadata.name, version, Vec::new())
        .scope(scope_of(metadata))
        .tags(metadata.tags())
        .variables(content.definitions());
    document.kind = serde_json::from_value(content.kind.as_str().into()).unwrap_or_default();
    warn_of_inherited_settings(&document, &content);
    document.description = Some(content.description).filter(|description| !description.is_empty());

    for pack in content.packs {
        if has_masked_value(&pack.pack.values) {
            warn(&format!(
                "the document has {MASK} in place of the passwords of pack \"{}\"",
                pack.pack.name
            ));
        }
        document
            .packs
            .push(export_pack(palette, pack, &registries).await?);
    }

    for variable in document
        .variables
        .iter_mut()
        .filter(|variable| variable.sensitive)
    {
        if variable.default_value.take().is_some() {
            warn(&format!(
                "the document omits the default of sensitive variable \"{}\"",
                variable.name
            ));
        }
    }

    if !context.shows_secrets && (mask(&mut document.packs)? | mask(&mut document.variables)?) {
        warn_of_masks();
    }
    Ok(document.into())
}

/// Gives the masks in a document the values of `current`, which is the version that the document edits or follows.
pub(super) async fn unmask_document(
    palette: &Client,
    document: &mut spec::ProfileDocument,
    current: &ProfileContent,
) -> Result<(), Error> {
    for pack in &mut document.packs {
        if let Some(content) = current.pack(&pack.name).filter(|_| has_mask(pack)) {
            let mut stored = export_pack(palette, content.clone(), &[]).await?;
            stored.values = Some(as_inline_values(content.pack.values.clone()));
            unmask(pack, &stored);
        }
    }
    if has_mask(&document.variables) {
        unmask(&mut document.variables, &current.definitions());
    }
    Ok(())
}

/// Warns about the settings for which a document has no field, and which `apply` takes from the previous version.
fn warn_of_inherited_settings(document: &spec::ProfileDocument, content: &ProfileContent) {
    let mut omitted: Vec<_> = content
        .annotations
        .keys()
        .map(|key| format!("annotation \"{key}\""))
        .collect();
    if matches!(&*content.cloud_type, "all" | "maas")
        && content.cloud_type != default_cloud_type(document)
    {
        omitted.push(format!("the cloud type \"{}\"", content.cloud_type));
    }
    for variable in &content.variables {
        let fields = inexpressible_fields(variable).into_iter();
        omitted.extend(fields.map(|field| format!("`{field}` of variable \"{}\"", variable.name)));
    }

    if !omitted.is_empty() {
        warn(&format!(
            "the document omits settings that only later versions of this profile inherit: {}",
            omitted.join(", ")
        ));
    }
}

async fn export_pack(
    palette: &Client,
    PackContent {
        pack, manifests, ..
    }: PackContent,
    registries: &[Registry],
) -> Result<ProfilePack, Error> {
    let mut entry = ProfilePack::new(&pack.name).manifests(manifests);
    for manifest in entry
        .manifests
        .iter_mut()
        .filter(|manifest| is_manifest_path(&manifest.content))
    {
        manifest.content.push('\n');
    }

    if pack.kind != Some(PackType::Manifest) {
        entry.version = Some(pack.requested_tag().to_owned());
        entry.registry = registries
            .iter()
            .find(|registry| registry.uid == pack.registry_uid)
            .map(|registry| registry.name.clone());
    }

    let mut defaults = palette.default_pack_values(&pack.pack_uid).await?;
    if defaults == pack.values {
        return Ok(entry);
    }

    let mut presets = Vec::new();
    for preset in palette.pack_presets(&pack).await?.iter().map(to_preset) {
        let is_switched_on =
            preset.is_selected_in(&pack.values) && !preset.is_selected_in(&defaults);
        if is_switched_on && let Ok(values) = preset.apply_to(&defaults) {
            presets.push(preset.name.to_owned());
            defaults = values;
        }
    }

    match derive_edits(&defaults, &pack) {
        Some([patch, append]) => {
            entry.presets = presets;
            entry.patch = patch;
            entry.append = append;
        }
        None => {
            entry.values = Some(as_inline_values(pack.values)).filter(|values| !values.is_empty());
        }
    }
    Ok(entry)
}
