//! Reads the manifests of a pack as options that an update request can send back.

use http::Method;
use sdk_transport::Error;
use serde_json::Value;

use crate::{ClusterHandle, ClusterProfileHandle, ManifestOptions, Pack};

pub(super) fn array_items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

impl ClusterHandle {
    /// Reads the manifests in the cluster's copy of a pack. The handle must have the cluster's UID.
    #[doc(hidden)]
    pub async fn pack_manifests(&self, pack: &Pack) -> Result<Vec<ManifestOptions>, Error> {
        if pack.manifests.is_empty() {
            return Ok(Vec::new());
        }

        let uid = self.uid.resolve(&self.client).await?;
        let path = format!("/v1/spectroclusters/{uid}/profiles/packs/manifests");
        let response = self.client.call(Method::GET, &path, &[], None).await?;
        let packs = array_items(&response["profiles"])
            .flat_map(|profile| array_items(&profile["spec"]["packs"]));
        let all: Vec<_> = packs
            .flat_map(|pack| array_items(&pack["spec"]["manifests"]))
            .collect();

        let manifests = pack.manifests.iter().map(|manifest| {
            let found = all
                .iter()
                .find(|stored| stored["uid"] == *manifest.uid)
                .ok_or_else(|| {
                    let message = format!(
                        "Palette did not return manifest \"{}\" of pack \"{}\"",
                        manifest.name, pack.name
                    );
                    Error::decode(message).with_hint(
                        "change this profile in the Palette UI, so that the manifest is kept",
                    )
                })?;
            let content = found["content"].as_str().unwrap_or_default();
            Ok(ManifestOptions::new()
                .name(&manifest.name)
                .uid(&manifest.uid)
                .content(content))
        });
        manifests.collect()
    }
}

impl ClusterProfileHandle {
    /// Reads the published manifests of one of the profile's packs.
    #[doc(hidden)]
    pub async fn published_manifests(&self, pack: &Pack) -> Result<Vec<ManifestOptions>, Error> {
        if pack.manifests.is_empty() {
            return Ok(Vec::new());
        }
        let manifests = self.manifests(&pack.name).await?.complete()?.into_iter();
        Ok(manifests
            .filter_map(|manifest| {
                Some(
                    ManifestOptions::new()
                        .name(manifest.metadata.name)
                        .content(manifest.spec.published?.content),
                )
            })
            .collect())
    }
}
