//! Builds a profile version from its document. Pack UIDs, layers and default values come from the registries.

use lifecycle_core::spec::{ProfileDocument, ProfilePack, ProfileType};
use palette_client::{Client, Pack, PackLayer, PackType, Registry, labels_from_tags};
use sdk_transport::{Error, ErrorKind};

use super::stored::{PackContent, ProfileContent};
use super::variables::build_variables;
use crate::Problem;
use crate::palette::context::Context;
use crate::palette::store::profile_values::ValuesEntry;
use crate::problem::did_you_mean_hint;

pub(super) fn default_cloud_type(document: &ProfileDocument) -> &'static str {
    if document.kind == ProfileType::AddOn {
        "all"
    } else {
        "maas"
    }
}

/// `current` is the version that the document edits or follows. A pack that is not found adds a problem and is omitted.
pub(super) async fn build_content(
    context: &Context,
    document: &ProfileDocument,
    current: &ProfileContent,
    problems: &mut Vec<Problem>,
) -> Result<ProfileContent, Error> {
    let palette = &context.palette;
    let registries = if document.packs.iter().any(|pack| pack.registry.is_some()) {
        palette.registries().list().await?.complete()?
    } else {
        Vec::new()
    };

    let mut packs = Vec::new();
    for (index, entry) in document.packs.iter().enumerate() {
        let path = format!("/packs/{index}");
        let current = current.pack(&entry.name).map(|content| &content.pack);
        let mut pack = match find_pack(
            palette,
            entry,
            current,
            &registries,
            default_cloud_type(document),
        )
        .await
        {
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::InvalidInput) => {
                problems.push(Problem::from_error(&error).with_path(path));
                continue;
            }
            found => context.limits.versions.pin_pack(&entry.name, found?),
        };

        if !entry.presets.is_empty() {
            pack.presets = palette.pack_presets(&pack).await?;
        }

        let values = entry.values.as_deref().filter(|values| !values.is_empty());
        let values = ValuesEntry {
            path,
            pack: &pack,
            stored: current.map_or("", |current| &current.values),
            values,
            presets: &entry.presets,
            patch: entry.patch.as_ref(),
            append: entry.append.as_ref(),
        };
        if let Some(old) =
            current.filter(|current| entry.values.is_some() && current.pack_uid != pack.pack_uid)
        {
            problems.extend(values.outdated_values_warning(
                &palette.default_pack_values(&old.pack_uid).await?,
                old.resolved_version(),
            ));
        }

        let values = values.evaluate(problems);
        let defaults = std::mem::replace(&mut pack.values, values);
        packs.push(PackContent {
            pack,
            manifests: entry.manifests.clone(),
            defaults,
        });
    }

    let keeps_cloud_type =
        current.kind == document.kind.as_str() && matches!(&*current.cloud_type, "all" | "maas");
    Ok(ProfileContent {
        cloud_type: if keeps_cloud_type {
            current.cloud_type.clone()
        } else {
            default_cloud_type(document).to_owned()
        },
        annotations: current.annotations.clone(),
        kind: document.kind.to_string(),
        description: document.description.clone().unwrap_or_default(),
        labels: labels_from_tags(&document.tags),
        packs,
        variables: build_variables(&document.variables, &current.variables),
    })
}

/// Returns the pack with its default values.
async fn find_pack(
    palette: &Client,
    entry: &ProfilePack,
    current: Option<&Pack>,
    registries: &[Registry],
    cloud: &str,
) -> Result<Pack, Error> {
    let registry = entry
        .registry
        .as_ref()
        .map(|name| find_registry(name, registries, current))
        .transpose()?;

    let Some(version) = &entry.version else {
        let tag = current
            .filter(|current| current.kind == Some(PackType::Manifest))
            .map_or("", Pack::requested_tag);
        return Ok(unlisted_pack(entry, PackType::Manifest, tag, ""));
    };

    let current =
        current.filter(|pack| registry.is_none_or(|registry| registry.uid == pack.registry_uid));
    // A pack stays usable after its registry has withdrawn it, and a tag such as `1.33.x` does not move.
    if let Some(current) = current.filter(|current| current.requested_tag() == version) {
        let mut pack = current.clone();
        pack.values = palette.default_pack_values(&pack.pack_uid).await?;
        let would_lose_values =
            pack.values.is_empty() && entry.values.is_none() && !current.values.is_empty();
        if !would_lose_values {
            return Ok(pack);
        }
    }

    let registry_uid = registry
        .map(|registry| &*registry.uid)
        .or(current.map(|current| &*current.registry_uid));
    match (
        palette
            .find_pack(&entry.name, version, registry_uid, cloud)
            .await,
        registry,
    ) {
        (Err(error), None) if error.kind() == ErrorKind::NotFound && current.is_some() => {
            palette.find_pack(&entry.name, version, None, cloud).await
        }
        // Palette does not list the charts of a registry that it does not synchronize.
        (Err(error), Some(registry))
            if error.kind() == ErrorKind::NotFound && entry.values.is_some() =>
        {
            if palette.lists_all_versions(registry, &entry.name).await? {
                return Err(error);
            }

            let kind = if registry.kind == "oci" {
                PackType::Oci
            } else {
                PackType::Helm
            };
            Ok(unlisted_pack(entry, kind, version, &registry.uid))
        }
        (found, _) => found,
    }
}

fn find_registry<'a>(
    name: &str,
    registries: &'a [Registry],
    current: Option<&Pack>,
) -> Result<&'a Registry, Error> {
    let matching = registries
        .iter()
        .filter(|registry| registry.name == name || registry.uid == name);
    matching
        .min_by_key(|registry| current.is_none_or(|pack| pack.registry_uid != registry.uid))
        .ok_or_else(|| {
            let hint = did_you_mean_hint(name, registries.iter().map(|registry| &*registry.name));
            Error::new(
                ErrorKind::NotFound,
                format!("registry \"{name}\" not found"),
            )
            .with_hint(hint)
        })
}

fn unlisted_pack(entry: &ProfilePack, kind: PackType, tag: &str, registry_uid: &str) -> Pack {
    let mut pack = Pack::default();
    pack.name = entry.name.clone();
    pack.tag = tag.to_owned();
    pack.registry_uid = registry_uid.to_owned();
    pack.kind = Some(kind);
    pack.layer = Some(PackLayer::AddOn);
    pack
}
