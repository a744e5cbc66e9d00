//! Exports a published profile version as a document.

use lifecycle_core::spec::{ProfileDocument, ProfilePack};
use palette_client::{Client, MASK, PackType, Registry, has_masked_value};
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind};

use super::file::{ProfileFile, ProfileSelector, is_path};
use super::stored::{PackContent, ProfileVersions, StoredProfile};
use crate::palette::context::Context;
use crate::palette::profiles::scope_of;
use crate::palette::profiles::values::derive_patch;
use crate::palette::sections::packs::pack_version;

pub(crate) async fn export_profile(
    context: &Context,
    selector: ProfileSelector,
) -> Result<ProfileFile, Error> {
    let versions = ProfileVersions::fetch(context, &selector).await?;
    let StoredProfile { profile, content } = versions.require(&selector).await?;
    let (palette, metadata, version) = (
        &versions.context.palette,
        &profile.metadata,
        &profile.spec.version,
    );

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
        .filter(|it| !matches!(&*it.cloud_type, "" | "all" | "maas"))
    {
        warn(&format!(
            "the document omits the cloud type \"{}\"; a new version would be for MAAS",
            published.cloud_type
        ));
    }

    let registries = palette.registries().list().await?.complete()?;
    let mut document = ProfileDocument::new(&metadata.name, version, Vec::new())
        .scope(scope_of(metadata))
        .tags(metadata.tags())
        .variables(content.variables);
    document.kind = serde_json::from_value(content.kind.into()).unwrap_or_default();
    document.description = Some(content.description).filter(|it| !it.is_empty());

    for pack in content.packs {
        document
            .packs
            .push(export_pack(palette, pack, &registries).await?);
    }

    for variable in document.variables.iter_mut().filter(|it| it.sensitive) {
        if variable.default_value.take().is_some() {
            warn(&format!(
                "the document omits the default of sensitive variable \"{}\"",
                variable.name
            ));
        }
    }

    Ok(document.into())
}

async fn export_pack(
    palette: &Client,
    PackContent {
        pack, manifests, ..
    }: PackContent,
    registries: &[Registry],
) -> Result<ProfilePack, Error> {
    let mut entry = ProfilePack::new(&pack.name).manifests(manifests);
    for manifest in entry.manifests.iter_mut().filter(|it| is_path(&it.content)) {
        manifest.content.push('\n');
    }

    if pack.kind != Some(PackType::Manifest) {
        entry.version = Some(pack_version(&pack).to_owned());
        entry.registry = registries
            .iter()
            .find(|it| it.uid == pack.registry_uid)
            .map(|it| it.name.clone());
    }

    if has_masked_value(&pack.values) {
        warn(&format!(
            "the document has {MASK} in place of the passwords of pack \"{}\"",
            pack.name
        ));
    }

    match derive_patch(
        &palette.default_pack_values(&pack.pack_uid).await?,
        &pack.values,
    ) {
        Some(patch) => entry.patch = Some(patch).filter(|it| *it != serde_json::json!({})),
        None => entry.values = Some(pack.values).filter(|it| !it.is_empty()),
    }
    Ok(entry)
}
