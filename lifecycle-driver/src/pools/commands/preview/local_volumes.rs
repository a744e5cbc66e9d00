//! Warnings about the PersistentVolumes that are tied to the node of a released machine.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Code;
use lifecycle_core::spec::PoolsDocument;
use sdk_transport::Error;
use serde_json::Value;

use crate::Problem;
use crate::plan::{format_count, join_names_truncated};
use crate::pools::observe::snapshot::Snapshot;

const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";

struct LocalVolume<'v> {
    /// The name of the volume and of its claim.
    description: String,
    /// The values that its node affinity requires. Local CSI drivers put the node's name in a label of their own.
    nodes: Vec<&'v str>,
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

impl<'v> LocalVolume<'v> {
    /// Returns `None` if no claim has used the volume.
    fn new(volume: &'v Value) -> Option<Self> {
        let claim = &volume["spec"]["claimRef"];
        let terms = items(&volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"]);
        let requirements = terms
            .flat_map(|term| items(&term["matchExpressions"]).chain(items(&term["matchFields"])));
        let values = requirements
            .filter(|requirement| requirement["operator"] == "In")
            .flat_map(|requirement| items(&requirement["values"]));
        Some(Self {
            description: format!(
                "{} (claim {}/{})",
                volume["metadata"]["name"].as_str()?,
                claim["namespace"].as_str()?,
                claim["name"].as_str()?
            ),
            nodes: values.filter_map(Value::as_str).collect(),
        })
    }
}

/// Returns a warning for each pool whose released machines hold local volumes.
pub(crate) async fn local_volume_warnings(
    snapshot: &Snapshot,
    document: &PoolsDocument,
    released: &[String],
) -> Result<Vec<Problem>, Error> {
    if released.is_empty() {
        return Ok(Vec::new());
    }
    let Some(workers) = &snapshot.workers else {
        return Ok(Vec::new());
    };

    let volumes: Option<Vec<Value>> = workers
        .api
        .list_if_permitted("kubernetes.volumes", "/api/v1/persistentvolumes")
        .await?;
    let mut by_node: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for volume in volumes.iter().flatten().filter_map(LocalVolume::new) {
        for node in volume.nodes {
            by_node
                .entry(node)
                .or_default()
                .push(volume.description.clone());
        }
    }

    let released: BTreeSet<_> = released.iter().collect();
    let mut by_pool: BTreeMap<_, BTreeSet<String>> = BTreeMap::new();
    for (machine, owner) in snapshot
        .members()
        .filter(|(member, _)| released.contains(&member.hostname))
    {
        let Some(node) = workers
            .by_machine
            .get(&machine.system_id)
            .map(|worker| &worker.node.metadata)
        else {
            continue;
        };

        let names = node
            .labels
            .get(HOSTNAME_LABEL)
            .into_iter()
            .chain([&node.name]);
        for volume in names.filter_map(|name| by_node.get(&**name)).flatten() {
            by_pool
                .entry(owner.pool.as_deref())
                .or_default()
                .insert(format!("{volume} on {}", machine.hostname));
        }
    }

    let warnings = document.pools.iter().filter_map(|pool| {
        let volumes: Vec<_> = by_pool.remove(&Some(&*pool.name))?.into_iter().collect();
        let count = format_count(volumes.len(), "local PersistentVolume");
        let name = &pool.name;
        let (message, hint) = if pool.keep_disks.is_empty() {
            (
                format!("the change destroys or strands {count} in pool \"{name}\""),
                "back up or move the data first; \
                 its pods cannot start on another node until you delete their claims",
            )
        } else {
            (
                format!("the change affects {count} in pool \"{name}\""),
                "a volume survives only if it is on a disk in `keep_disks`, \
                 and its machine stays in the pool",
            )
        };
        let warning = Problem::new(Code::LocalVolumes, "", message)
            .with_evidence("volumes", join_names_truncated(&volumes, 20));
        Some(warning.hint(hint).arg("volumes", volumes))
    });
    Ok(warnings.collect())
}
