//! Lists the nodes of Palette's node pools.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::try_join_all;
use lifecycle_core::Millis;
use palette_client::rollout::reported_readiness;
use palette_client::{CloudConfigHandle, Machine, MachineState, NodePoolHandle};
use sdk_transport::Error;

use crate::palette::store::cluster::is_palette_not_found_error;
use crate::status::ObservedNode;

#[derive(Default)]
pub(super) struct ListedNodes {
    pub(super) nodes: Vec<ObservedNode>,
    /// The UIDs of the nodes without a reported readiness.
    pub(super) unreported: BTreeSet<String>,
    /// When the state of each node last changed, by UID.
    pub(super) state_changes: BTreeMap<String, Millis>,
}

pub(super) async fn list_nodes(
    config: &CloudConfigHandle,
    pools: &[String],
) -> Result<ListedNodes, Error> {
    let lists = pools
        .iter()
        .map(|pool| list_pool_machines(config.node_pool(pool)));

    let mut listed = ListedNodes::default();
    for (pool, machines) in pools.iter().zip(try_join_all(lists).await?) {
        for machine in &machines {
            let uid = &machine.metadata.uid;
            listed.nodes.push(to_observed_node(pool, machine));
            if reported_readiness(machine).is_none() {
                listed.unreported.insert(uid.clone());
            }
            if let Some(changed) = machine.status.instance_state_last_update {
                listed
                    .state_changes
                    .insert(uid.clone(), changed.as_millisecond());
            }
        }
    }
    Ok(listed)
}

/// Whether a node counts towards its pool's size. A node stays ready while Palette drains it for its removal.
pub(crate) fn is_ready_and_staying(node: &ObservedNode) -> bool {
    node.ready && !node.is_deleting()
}

pub(crate) async fn list_pool_nodes(
    pool: NodePoolHandle,
    name: &str,
) -> Result<Vec<ObservedNode>, Error> {
    let machines = list_pool_machines(pool).await?;
    let nodes = machines.iter().map(|node| to_observed_node(name, node));
    Ok(nodes.collect())
}

async fn list_pool_machines(pool: NodePoolHandle) -> Result<Vec<Machine>, Error> {
    let all = palette_client::MachineFilter::default();
    let mut machines = match pool.machines(&all).collect_all().await {
        // The pool may have been deleted since the last request.
        Err(error) if is_palette_not_found_error(&error) => return Ok(Vec::new()),
        machines => machines?.complete()?,
    };
    machines.retain(|machine| machine.status.instance_state != Some(MachineState::Deleted));
    Ok(machines)
}

pub(crate) fn to_observed_node(pool: &str, machine: &Machine) -> ObservedNode {
    let status = &machine.status;
    // Until a node has a machine, its name may be that of a Cluster API object.
    let has_machine = machine.system_id().is_some()
        || !status.addresses.is_empty()
        || matches!(
            status.instance_state,
            Some(MachineState::Provisioning | MachineState::Provisioned | MachineState::Running)
        );
    let host = if machine.spec.hostname.is_empty() && has_machine {
        &machine.metadata.name
    } else {
        &machine.spec.hostname
    };

    let created = machine.metadata.creation_timestamp;
    let maintenance = status.maintenance_status.as_ref();
    let state = status.instance_state.as_ref();
    let addresses = status.addresses.iter();
    ObservedNode {
        name: host.split('.').next().unwrap_or_default().to_owned(),
        uid: machine.metadata.uid.clone(),
        system_id: machine.system_id().map(str::to_owned),
        pool: pool.to_owned(),
        zone: Some(machine.spec.az.clone()).filter(|zone| !zone.is_empty()),
        state: state.map_or("Unknown", MachineState::as_str).to_owned(),
        ready: reported_readiness(machine) == Some(true),
        cordoned: maintenance.is_some_and(|m| m.action == "cordon" && m.state != "Failed"),
        created_ms: created.map(jiff::Timestamp::as_millisecond),
        addresses: addresses.map(|address| address.address.clone()).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn node_has_the_system_id_that_palette_reports() {
        for (spec, expected) in [
            (r#"{"systemID": "p77gwg"}"#, Some("p77gwg")),
            (
                r#"{"systemID": "", "providerID": "maas:///zone-a/p77gwg"}"#,
                Some("p77gwg"),
            ),
            (r#"{"hostname": "node01"}"#, None),
        ] {
            let machine = serde_json::from_str(&format!(r#"{{"spec": {spec}}}"#)).unwrap();
            assert_eq!(
                to_observed_node("workers", &machine).system_id.as_deref(),
                expected
            );
        }
    }
}
