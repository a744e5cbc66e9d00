//! The PersistentVolumes that are tied to the node of a member.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::Error;
use serde_json::Value;

use super::workers::Workers;

const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";

/// A volume that a claim uses or has used.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LocalVolume {
    /// The name of the volume and of its claim.
    pub(crate) description: String,
    /// False once its claim has been deleted.
    pub(crate) is_bound: bool,
}

/// The local volumes of each member, by system ID.
pub(crate) type LocalVolumes = BTreeMap<String, BTreeSet<LocalVolume>>;

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

impl LocalVolume {
    /// Returns `None` if no claim has used the volume.
    fn new(volume: &Value) -> Option<Self> {
        let claim = &volume["spec"]["claimRef"];
        let phase = volume["status"]["phase"].as_str();
        Some(Self {
            description: format!(
                "{} (claim {}/{})",
                volume["metadata"]["name"].as_str()?,
                claim["namespace"].as_str()?,
                claim["name"].as_str()?
            ),
            is_bound: phase.is_none_or(|phase| phase == "Bound"),
        })
    }
}

/// Returns the values that a volume's node affinity requires. Local CSI drivers put the node's name in a label of their own.
fn required_nodes(volume: &Value) -> impl Iterator<Item = &str> {
    let terms = items(&volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"]);
    terms
        .flat_map(|term| items(&term["matchExpressions"]).chain(items(&term["matchFields"])))
        .filter(|requirement| requirement["operator"] == "In")
        .flat_map(|requirement| items(&requirement["values"]))
        .filter_map(Value::as_str)
}

/// Finds no volume if the Kubernetes user may not list them.
pub(crate) async fn list_local_volumes(workers: &Workers) -> Result<LocalVolumes, Error> {
    let volumes: Option<Vec<Value>> = workers
        .api
        .list_if_permitted("kubernetes.volumes", "/api/v1/persistentvolumes")
        .await?;
    let mut by_node: BTreeMap<&str, Vec<LocalVolume>> = BTreeMap::new();
    for volume in volumes.iter().flatten() {
        for node in required_nodes(volume) {
            by_node
                .entry(node)
                .or_default()
                .extend(LocalVolume::new(volume));
        }
    }

    let by_machine = workers.by_machine.iter().map(|(system_id, worker)| {
        let node = &worker.node.metadata;
        let names = node
            .labels
            .get(HOSTNAME_LABEL)
            .into_iter()
            .chain([&node.name]);
        let volumes = names.filter_map(|name| by_node.get(&**name)).flatten();
        (system_id.clone(), volumes.cloned().collect())
    });
    Ok(by_machine.collect())
}
