//! Finds the UID, layer and default values of a pack version in the registries.

use sdk_transport::{Error, ErrorKind};

use crate::{
    Client, Pack, PackPreset, PackSearch, PackTag, PackType, PackVersionFilter, PackVersions,
    ProfilePackOptions,
};

/// The UID that Spectro Cloud's Terraform provider gives every pack that consists only of manifests.
pub const MANIFEST_PACK_UID: &str = "spectro-manifest-pack";
const MAX_LISTED_VERSIONS: usize = 20;

impl Client {
    /// Finds a pack version. If several registries have it, the default registry counts.
    #[doc(hidden)]
    pub async fn find_pack(
        &self,
        name: &str,
        tag: &str,
        registry_uid: Option<&str>,
        cloud: &str,
    ) -> Result<Pack, Error> {
        // A profile can include a pack twice by using a name such as `internal--nginx`.
        let registry_name = name.rsplit("--").next().unwrap_or(name);
        let packs = self.packs();
        let families = packs
            .search(&PackSearch::new().name(registry_name))
            .collect_all()
            .await?
            .complete()?;

        let mut filter = PackVersionFilter::new();
        filter.cloud = Some(cloud.to_owned()).filter(|cloud| !matches!(&**cloud, "" | "all"));
        let mut found = Vec::<(&str, Pack)>::new();
        let mut known_tags = Vec::new();
        let mut searched = Vec::new();
        for family in families
            .iter()
            .filter(|family| family.spec.name == registry_name)
        {
            for registry in &family.spec.registries {
                if registry_uid.is_some_and(|uid| uid != registry.uid)
                    || found
                        .iter()
                        .any(|(_, pack)| pack.registry_uid == registry.uid)
                {
                    continue;
                }

                let versions = crate::feature::ignore_not_found(
                    packs.versions(registry_name, &registry.uid, &filter).await,
                )?
                .unwrap_or_default();
                searched.push(&registry.uid);
                known_tags.extend(versions.tags.iter().map(|version| version.tag.clone()));
                found.extend(find_tag(&versions, tag).map(|version| {
                    let pack = Pack {
                        name: name.to_owned(),
                        tag: tag.to_owned(),
                        version: version.version.clone(),
                        layer: versions.layer.clone().or_else(|| family.spec.layer.clone()),
                        kind: family.spec.kind.clone(),
                        pack_uid: version.pack_uid.clone(),
                        registry_uid: registry.uid.clone(),
                        values: pack_values_by_uid(&versions, &version.pack_uid),
                        ..Pack::default()
                    };
                    (&*registry.name, pack)
                }));
            }
        }

        if found.len() > 1 {
            let names = found
                .iter()
                .map(|(name, _)| *name)
                .collect::<Vec<_>>()
                .join(", ");
            let registries = self.registries().list().await?.complete()?;
            found.retain(|(_, pack)| {
                registries
                    .iter()
                    .any(|registry| registry.is_default && registry.uid == pack.registry_uid)
            });
            if found.len() != 1 {
                let error =
                    Error::invalid_input(format!("several registries have pack \"{name}\" {tag}"));
                return Err(error
                    .with_evidence("registries", names)
                    .with_hint("name the registry"));
            }
        }

        if let Some((_, pack)) = found.pop() {
            return Ok(pack);
        }

        // Palette lists disabled versions only on request.
        let filter = filter.states("disabled");
        for registry in searched {
            let disabled =
                ignore_permanent_error(packs.versions(registry_name, registry, &filter).await)?;
            if disabled.is_some_and(|versions| find_tag(&versions, tag).is_some()) {
                return Err(Error::new(ErrorKind::NotFound, format!("pack \"{name}\" {tag} is disabled in its registry")).with_hint("use another version or another pack; Palette accepts no disabled pack in a new profile"));
            }
        }
        Err(missing_pack_error(name, tag, known_tags))
    }

    /// Returns the values of a pack version in its registry. They are empty if no registry shows them.
    #[doc(hidden)]
    pub async fn default_pack_values(&self, pack_uid: &str) -> Result<String, Error> {
        if matches!(pack_uid, "" | MANIFEST_PACK_UID) {
            return Ok(String::new());
        }
        let versions = ignore_permanent_error(self.packs().get(pack_uid).await)?;
        Ok(versions
            .map(|versions| pack_values_by_uid(&versions, pack_uid))
            .unwrap_or_default())
    }

    /// Returns the presets of a pack. They belong to its version in the registry, and a profile may not have a copy.
    #[doc(hidden)]
    pub async fn pack_presets(&self, pack: &Pack) -> Result<Vec<PackPreset>, Error> {
        if matches!(&*pack.pack_uid, "" | MANIFEST_PACK_UID) {
            return Ok(Vec::new());
        }

        let versions = ignore_permanent_error(self.packs().get(&pack.pack_uid).await)?;
        let version = versions
            .into_iter()
            .flat_map(|versions| versions.pack_values)
            .find(|version| version.pack_uid == pack.pack_uid);
        let listed = version
            .map(|version| version.presets)
            .filter(|presets| !presets.is_empty());
        Ok(listed.unwrap_or_else(|| pack.presets.clone()))
    }

    /// Returns whether Palette lists every version that a registry has of a pack.
    #[doc(hidden)]
    pub async fn lists_all_versions(
        &self,
        registry: &crate::Registry,
        pack: &str,
    ) -> Result<bool, Error> {
        let uid = &registry.uid;
        let status = match &*registry.kind {
            _ if !registry.is_private => return Ok(true),
            "helm" => self.helm_registries().sync_status(uid).await,
            "oci" => {
                match ignore_permanent_error(self.basic_oci_registries().sync_status(uid).await)? {
                    Some(status) => Ok(status),
                    None => self.ecr_registries().sync_status(uid).await,
                }
            }
            _ => self.pack_registries().sync_status(uid).await,
        };
        if let Some(status) = ignore_permanent_error(status)? {
            return Ok(status.is_sync_supported);
        }

        // This is weaker evidence: Palette also lists the versions that profiles use from an unsynchronized registry.
        let name = pack.rsplit("--").next().unwrap_or(pack);
        let versions = self
            .packs()
            .versions(name, uid, &PackVersionFilter::new())
            .await;
        Ok(ignore_permanent_error(versions)?.is_some_and(|versions| !versions.tags.is_empty()))
    }

    /// Adds the UID and the values that the options omit. Palette does not add them itself.
    pub(crate) async fn fill_pack_defaults(
        &self,
        pack: &mut ProfilePackOptions,
        cloud: &str,
    ) -> Result<(), Error> {
        let is_chart_with_values = pack.kind == Some(PackType::Helm) && pack.values.is_some();
        match (&pack.pack_uid, &pack.tag) {
            (None, _) if pack.kind == Some(PackType::Manifest) => {
                pack.pack_uid = Some(MANIFEST_PACK_UID.to_owned());
            }
            (Some(uid), _) if pack.values.is_none() => {
                pack.values =
                    Some(self.default_pack_values(uid).await?).filter(|values| !values.is_empty());
            }
            (None, Some(tag)) if !is_chart_with_values => {
                let found = match self
                    .find_pack(&pack.name, tag, pack.registry_uid.as_deref(), cloud)
                    .await
                {
                    // Palette does not list packs in private registries, so let Palette validate an unlisted pack.
                    Err(error)
                        if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::Forbidden) =>
                    {
                        return Ok(());
                    }
                    found => found?,
                };

                pack.pack_uid = Some(found.pack_uid);
                pack.registry_uid = Some(found.registry_uid);
                pack.kind = pack.kind.take().or(found.kind);
                pack.layer = pack
                    .layer
                    .take()
                    .or(found.layer.map(|layer| layer.to_string()));
                pack.values.get_or_insert(found.values);
            }
            _ => {}
        }
        Ok(())
    }
}

/// Maps a permanent failure of an optional read to `None`.
pub(crate) fn ignore_permanent_error<T>(result: Result<T, Error>) -> Result<Option<T>, Error> {
    match result {
        Err(error)
            if error.status().is_some()
                && !error.is_retryable()
                && error.kind() != ErrorKind::Unauthorized =>
        {
            Ok(None)
        }
        result => result.map(Some),
    }
}

fn find_tag<'a>(versions: &'a PackVersions, tag: &str) -> Option<&'a PackTag> {
    let mut tags = versions.tags.iter();
    let exact = tags
        .clone()
        .find(|candidate| candidate.tag == tag || candidate.version == tag);
    exact
        .or_else(|| tags.find(|candidate| candidate.parent_tags.iter().any(|parent| parent == tag)))
}

fn pack_values_by_uid(versions: &PackVersions, pack_uid: &str) -> String {
    let version = versions
        .pack_values
        .iter()
        .find(|version| version.pack_uid == pack_uid);
    version
        .map(|version| version.values.clone())
        .unwrap_or_default()
}

fn missing_pack_error(name: &str, tag: &str, mut known_tags: Vec<String>) -> Error {
    if known_tags.is_empty() {
        let hint = sdk_transport::message![
            "check the name and the registry with ",
            sdk_transport::Suggestion::call_on("packs", "search")
        ];
        return Error::new(ErrorKind::NotFound, format!("pack \"{name}\" not found"))
            .with_hint(hint);
    }
    let shared_prefix = |known: &String| {
        known
            .bytes()
            .zip(tag.bytes())
            .take_while(|(a, b)| a == b)
            .count()
    };
    known_tags
        .sort_unstable_by_key(|known| (std::cmp::Reverse(shared_prefix(known)), known.clone()));
    known_tags.dedup();
    known_tags.truncate(MAX_LISTED_VERSIONS);
    Error::new(
        ErrorKind::NotFound,
        format!("pack \"{name}\" has no version {tag}"),
    )
    .with_hint(format!("use one of: {}", known_tags.join(", ")))
}
