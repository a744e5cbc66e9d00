//! Zones, resource pools and networks, and what happens to their nodes when they are deleted.

use serde_json::Value;

use super::field::{Field, object_name_errors};
use super::kind::{Kind, Permission};
use crate::reply::Reply;
use crate::state::State;

/// The `name` and `description` fields of zones and resource pools.
const NAME_AND_DESCRIPTION_FIELDS: &[Field] = &[
    Field::text("name")
        .required()
        .max_length(256)
        .with_validator(object_name_errors)
        .unique("Name"),
    Field::text("description"),
];

pub(crate) static ZONE: Kind = Kind {
    uri: "zones/{name}/",
    keys: &["name"],
    order: Some("name"),
    idempotent_delete: true,
    fields: NAME_AND_DESCRIPTION_FIELDS,
    delete: move_to_default_zone,
    ..Kind::new("zones/", &["zones/{name}/"], "Zone", "Physical zone")
};

pub(crate) static POOL: Kind = Kind {
    keys: &["id", "name"],
    order: Some("name"),
    create: Permission::AdminNoMessage,
    change: Permission::AdminAfterLookup,
    fields: NAME_AND_DESCRIPTION_FIELDS,
    delete: check_pool_deletable,
    ..Kind::new(
        "resourcepools/",
        &["resourcepool/{id}/"],
        "ResourcePool",
        "Resource pool",
    )
};

/// Moves a deleted zone's nodes to the default zone, which has ID 1 even if renamed.
fn move_to_default_zone(state: &mut State, zone: &Value) -> Result<(), Reply> {
    if zone["id"] == 1 {
        return Err(Reply::error(
            400,
            "This zone is the default zone, it cannot be deleted.",
        ));
    }
    for node in &mut state.nodes {
        if zone["id"] == node.zone {
            node.zone = 1;
        }
    }
    Ok(())
}

/// Rejects deleting the default pool, or a pool that has machines.
fn check_pool_deletable(state: &mut State, pool: &Value) -> Result<(), Reply> {
    if pool["id"] == 0 {
        return Err(Reply::error(
            400,
            "This is the default pool, it cannot be deleted.",
        ));
    }
    let id = pool["id"].as_u64();
    if state.nodes.iter().any(|node| node.pool == id) {
        return Err(Reply::error(
            400,
            "Pool has machines in it, it cannot be deleted.",
        ));
    }
    Ok(())
}

/// Removes the links and discovered addresses of a deleted subnet.
pub(crate) fn remove_subnet_links(state: &mut State, subnet: &Value) -> Result<(), Reply> {
    let id = subnet["id"].as_u64();
    let interfaces = state
        .nodes
        .iter_mut()
        .flat_map(|node| &mut node.network.interfaces);
    for interface in interfaces {
        interface.links.retain(|link| link.subnet != id);
        interface.discovered.retain(|seen| Some(seen.subnet) != id);
    }
    Ok(())
}

/// Moves the interfaces of a deleted VLAN to another VLAN.
pub(crate) fn move_interfaces_to_vlan(state: &mut State, from: &Value, to: &Value) {
    let from = from["id"].as_u64();
    let to = to["id"].as_u64();
    let interfaces = state
        .nodes
        .iter_mut()
        .flat_map(|node| &mut node.network.interfaces);
    for interface in interfaces.filter(|interface| interface.vlan == from) {
        interface.vlan = to;
    }
}
