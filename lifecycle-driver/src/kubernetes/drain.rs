//! Drain logic that matches `kubectl drain` and Cluster API: which pods to evict, in which order (`MachineDrainRule`),
//! and which volumes to wait for.

use std::collections::{BTreeMap, BTreeSet};

use cluster_api::drain_rule::{DrainBehavior, DrainRule, Labels};
use lifecycle_core::{Millis, Tri};
use sdk_transport::Error;
use serde::Deserialize;

use super::ApiServer;
use super::core_v1::{Metadata, Node, Pod};

/// Cluster API's pod label to skip a pod (`skip`) or wait until it completes (`wait-completed`).
const DRAIN_LABEL: &str = "cluster.x-k8s.io/drain";
const NAMESPACE_NAME_LABEL: &str = "kubernetes.io/metadata.name";

pub(crate) enum PodAction {
    Skip,
    /// Wait until the pod completes. Holds a description of the label or rule that requires it.
    WaitCompleted(String),
    /// Evict the pod after those with a lower order.
    Evict(i32),
}

impl PodAction {
    /// Cluster API waits for completing pods together with those of order 0.
    fn drain_order(&self) -> i32 {
        match self {
            Self::Evict(order) => *order,
            Self::Skip | Self::WaitCompleted(_) => 0,
        }
    }
}

/// The `MachineDrainRule`s that apply to one machine. Empty for machine pools and Palette clusters.
#[derive(Default)]
pub(crate) struct PodRules {
    /// Sorted by name.
    rules: Vec<DrainRule>,
    namespaces: BTreeMap<String, Labels>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Namespace {
    metadata: Metadata,
}

impl PodRules {
    /// Reads the namespace labels that the rules need. Call it after listing the pods, so that their namespaces are
    /// included.
    pub(crate) async fn load(api: &ApiServer, rules: &[DrainRule]) -> Result<Self, Error> {
        if rules.is_empty() {
            return Ok(Self::default());
        }
        let namespaces = api.list_if_permitted("kubernetes.namespaces", "/api/v1/namespaces");
        let namespaces = namespaces.await?.into_iter().flatten();
        Ok(Self {
            rules: rules.to_vec(),
            namespaces: namespaces
                .map(|Namespace { metadata }| (metadata.name, metadata.labels))
                .collect(),
        })
    }

    /// DaemonSet and mirror pods are always skipped. For other pods, the drain label takes precedence over the rules.
    pub(crate) fn action_for_pod(&self, pod: &Pod) -> PodAction {
        let Metadata {
            namespace,
            annotations,
            labels,
            owner_references,
            ..
        } = &pod.metadata;
        let mut owners = owner_references.iter();
        if annotations.contains_key("kubernetes.io/config.mirror")
            || owners.any(|owner| owner.controller && owner.kind == "DaemonSet")
        {
            return PodAction::Skip;
        }

        let label = labels.get(DRAIN_LABEL).map(|value| value.to_lowercase());
        match label.as_deref() {
            Some("skip") => return PodAction::Skip,
            Some("wait-completed" | "waitcompleted") => {
                return PodAction::WaitCompleted(format!("the label {DRAIN_LABEL}"));
            }
            _ => {}
        }

        let only_name = || Labels::from([(NAMESPACE_NAME_LABEL.to_owned(), namespace.clone())]);
        let namespace_labels = self.namespaces.get(namespace).cloned();
        let namespace_labels = namespace_labels.unwrap_or_else(only_name);
        let mut rules = self.rules.iter();
        let found =
            rules.find_map(|rule| Some((rule, rule.policy_for_pod(labels, &namespace_labels)?)));
        let Some((rule, policy)) = found else {
            return PodAction::Evict(0);
        };

        match policy.behavior {
            DrainBehavior::Drain => PodAction::Evict(policy.order),
            DrainBehavior::Skip => PodAction::Skip,
            DrainBehavior::WaitCompleted => {
                PodAction::WaitCompleted(format!("the MachineDrainRule {}", rule.name()))
            }
        }
    }

    /// Returns whether the pod must be gone before the drain is complete. A pod past its grace period counts only if
    /// `waits_for_overdue` is set.
    pub(crate) fn blocks_drain(&self, pod: &Pod, waits_for_overdue: bool, now: Millis) -> bool {
        let deadline = pod.metadata.deletion_timestamp;
        let is_overdue = deadline.is_some_and(|deadline| deadline.as_millisecond() <= now);
        !matches!(self.action_for_pod(pod), PodAction::Skip)
            && !pod.is_finished()
            && (waits_for_overdue || !is_overdue)
    }

    /// Returns the pods with the lowest order that are not terminating yet. Later batches wait until this one is gone.
    pub(crate) fn next_eviction_batch<'p>(&self, pods: &'p [Pod]) -> Vec<(&'p Pod, PodAction)> {
        let mut actions: Vec<_> = pods
            .iter()
            .map(|pod| (pod, self.action_for_pod(pod)))
            .collect();
        let first = actions.iter().map(|(_, action)| action.drain_order()).min();
        actions
            .retain(|(pod, action)| Some(action.drain_order()) == first && !pod.is_terminating());
        actions
    }
}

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
    claim_ref: Option<Metadata>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct CsiVolume {
    driver: String,
    volume_handle: String,
}

fn volume_claims_in_use(pods: &[Pod]) -> BTreeSet<String> {
    let running = pods.iter().filter(|pod| !pod.is_finished());
    let claims = running.flat_map(|pod| {
        let namespace = &pod.metadata.namespace;
        let name = &pod.metadata.name;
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

/// Returns the number of volumes that must detach before the machine is powered off, as Cluster API requires.
///
/// Volumes of the `staying` pods do not count. An unreachable node has none, because it cannot detach any.
pub(crate) async fn count_volumes_to_detach(
    api: &ApiServer,
    node: &Node,
    staying: &[Pod],
) -> Result<usize, Error> {
    if node.is_ready() == Tri::Unknown {
        return Ok(0);
    }
    count_attached_volumes(api, node, staying).await
}

/// Returns the number of volumes that are attached to a node, apart from those of the `staying` pods.
pub(crate) async fn count_attached_volumes(
    api: &ApiServer,
    node: &Node,
    staying: &[Pod],
) -> Result<usize, Error> {
    let volumes = node.status.volumes_attached.iter();
    let mut attached: BTreeSet<String> = volumes.map(|volume| volume.name.clone()).collect();

    let path = "/apis/storage.k8s.io/v1/volumeattachments";
    let attachments = api
        .list_if_permitted("kubernetes.volume_attachments", path)
        .await?;
    let attachments = attachments.into_iter().flatten();
    let on_node = attachments.filter(|attachment: &VolumeAttachment| {
        attachment.status.attached && attachment.spec.node_name == node.metadata.name
    });
    let mut by_driver: BTreeSet<String> = on_node
        .map(|attachment| {
            let volume = attachment.spec.source.persistent_volume_name;
            volume.unwrap_or(attachment.metadata.name)
        })
        .collect();

    if attached.is_empty() && by_driver.is_empty() {
        return Ok(0);
    }

    let path = "/api/v1/persistentvolumes";
    let volumes = api.list_if_permitted("kubernetes.volumes", path).await?;
    if volumes.is_none() && !attached.is_empty() {
        // Both sets name the same volumes in different ways, and cannot be matched without the PersistentVolumes.
        by_driver.clear();
    }

    let mut claimed = BTreeSet::new();
    let mut known = BTreeSet::new();
    for volume in volumes.into_iter().flatten() {
        let PersistentVolume { metadata, spec } = volume;
        let Some(claim) = spec.claim_ref else {
            continue;
        };

        let claim = claim.full_name();
        let is_on_node = spec.csi.is_some_and(|csi| {
            let driver = csi.driver;
            let handle = csi.volume_handle;
            attached.remove(&format!("kubernetes.io/csi/{driver}^{handle}"))
        });
        if by_driver.remove(&metadata.name) || is_on_node {
            claimed.insert(claim.clone());
        }
        known.insert(claim);
    }

    let staying_claims = volume_claims_in_use(staying);
    // Without the PersistentVolumes, only the number of volumes that stay is known.
    let unknown = staying_claims.difference(&known).count();
    let unidentified = (attached.len() + by_driver.len()).saturating_sub(unknown);
    Ok(claimed.difference(&staying_claims).count() + unidentified)
}

pub(crate) fn describe_attached_volumes(count: usize) -> String {
    match count {
        1 => "1 volume is still attached".to_owned(),
        count => format!("{count} volumes are still attached"),
    }
}

/// Names the first pods that a drain is waiting for.
pub(crate) fn describe_remaining_pods(pods: &[Pod]) -> String {
    const MAX_NAMED: usize = 5;
    let named = pods.iter().take(MAX_NAMED).map(|pod| {
        let state = if pod.is_terminating() {
            "Terminating"
        } else {
            "on the node"
        };
        format!("pod {} is still {state}", pod.metadata.full_name())
    });
    let rest = (pods.len() > MAX_NAMED).then(|| format!("and {} more", pods.len() - MAX_NAMED));
    named.chain(rest).collect::<Vec<_>>().join(", ")
}
