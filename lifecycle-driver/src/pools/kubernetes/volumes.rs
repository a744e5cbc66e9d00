//! Volumes that a drained node still has: its power is not cut under them, as Cluster API does not.

use std::collections::BTreeSet;

use lifecycle_core::Tri;
use sdk_transport::Error;
use serde::Deserialize;

use super::api::{Metadata, Node, Pod};
use crate::kubernetes::ApiServer;

/// What a driver has attached, or is about to.
#[derive(Default, Deserialize)]
#[serde(default)]
struct VolumeAttachment {
    metadata: Metadata,
    spec: AttachmentSpec,
    status: AttachmentStatus,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct AttachmentSpec {
    node_name: String,
    source: AttachmentSource,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct AttachmentSource {
    persistent_volume_name: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct AttachmentStatus {
    attached: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct PersistentVolume {
    metadata: Metadata,
    spec: VolumeSpec,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct VolumeSpec {
    csi: Option<CsiVolume>,
    /// The claim that has it.
    claim_ref: Option<Metadata>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct CsiVolume {
    driver: String,
    volume_handle: String,
}

/// The claims of pods that run, as `namespace/name`.
fn claims_in_use(pods: &[Pod]) -> BTreeSet<String> {
    let running = pods.iter().filter(|pod| !pod.is_finished());
    let claims = running.flat_map(|pod| {
        let (namespace, name) = (&pod.metadata.namespace, &pod.metadata.name);
        pod.spec.volumes.iter().filter_map(move |volume| {
            let claim = match &volume.persistent_volume_claim {
                Some(claim) => claim.claim_name.clone(),
                None => format!(
                    "{name}-{}",
                    volume.ephemeral.as_ref().map(|_| &volume.name)?
                ),
            };
            Some(format!("{namespace}/{claim}"))
        })
    });
    claims.collect()
}

impl ApiServer {
    /// So many volumes are to be detached before a machine goes. Those of pods that stay come off with it, and a silent node detaches none.
    pub(super) async fn count_volumes_to_detach(
        &self,
        node: &Node,
        staying: &[Pod],
    ) -> Result<usize, Error> {
        if node.is_ready() == Tri::Unknown {
            return Ok(0);
        }
        let volumes = node.status.volumes_attached.iter();
        let mut attached: BTreeSet<String> = volumes.map(|it| it.name.clone()).collect();
        let path = "/apis/storage.k8s.io/v1/volumeattachments";
        let attachments = self
            .list_if_permitted("kubernetes.volume_attachments", path)
            .await?;
        let attachments = attachments.into_iter().flatten();
        let here = attachments.filter(|it: &VolumeAttachment| {
            it.status.attached && it.spec.node_name == node.metadata.name
        });
        let mut by_driver: BTreeSet<String> = here
            .map(|it| {
                let volume = it.spec.source.persistent_volume_name;
                volume.unwrap_or(it.metadata.name)
            })
            .collect();
        if attached.is_empty() && by_driver.is_empty() {
            return Ok(0);
        }
        let path = "/api/v1/persistentvolumes";
        let volumes = self.list_if_permitted("kubernetes.volumes", path).await?;
        if volumes.is_none() && !attached.is_empty() {
            // Both name the same volumes, each in its own way.
            by_driver.clear();
        }
        let (mut claimed, mut known) = (BTreeSet::new(), BTreeSet::new());
        for volume in volumes.into_iter().flatten() {
            let PersistentVolume { metadata, spec } = volume;
            let Some(claim) = spec.claim_ref else {
                continue;
            };
            let claim = claim.full_name();
            let of_node = spec.csi.is_some_and(|csi| {
                let (driver, handle) = (csi.driver, csi.volume_handle);
                attached.remove(&format!("kubernetes.io/csi/{driver}^{handle}"))
            });
            if by_driver.remove(&metadata.name) || of_node {
                claimed.insert(claim.clone());
            }
            known.insert(claim);
        }
        let kept = claims_in_use(staying);
        // Without the volumes nobody knows which of the node's are kept, only how many.
        let unknown = kept.difference(&known).count();
        let nameless = (attached.len() + by_driver.len()).saturating_sub(unknown);
        Ok(claimed.difference(&kept).count() + nameless)
    }
}

/// `2 volumes are still attached`
pub(super) fn describe_attached_volumes(count: usize) -> String {
    match count {
        1 => "a volume is still attached".to_owned(),
        count => format!("{count} volumes are still attached"),
    }
}
