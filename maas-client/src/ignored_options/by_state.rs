//! Checks that depend on the current state of the object to change.

use std::collections::BTreeSet;

use sdk_transport::{Error, Suggestion, definition::ToArg, message};
use serde_json::{Value, json};

use super::ignored_option_error;
use crate::{
    BlockDevice, BlockDeviceType, Interface, InterfaceType, Machine, NodeStatus, PowerState,
    UpdateBlockDevice, UpdateInterface, interface::mac_address,
};

/// The `node_type` of rack controllers, region controllers, and nodes that are both.
const CONTROLLER_NODE_TYPES: [i64; 3] = [2, 3, 4];

/// MAAS chooses the form for an interface by the node and by the interface type (`api/interfaces.py`).
pub(crate) fn check_interface_update(
    node: &Machine,
    interface: &Interface,
    options: &UpdateInterface,
) -> Result<(), Error> {
    let Some(Value::Object(wanted)) = options.give() else {
        return Ok(());
    };

    for (name, value) in &wanted {
        if let Some(circumstance) = why_interface_ignores(node, interface, name)
            && !interface_has_value(node, interface, name, value)
        {
            return Err(ignored_option_error(name, circumstance));
        }
    }
    Ok(())
}

fn why_interface_ignores(
    node: &Machine,
    interface: &Interface,
    option: &str,
) -> Option<&'static str> {
    if matches!(
        option,
        "extra" | "link_connected" | "interface_speed" | "link_speed"
    ) {
        return None;
    }
    if CONTROLLER_NODE_TYPES.contains(&node.node_type) {
        return (option != "vlan").then_some("on a controller");
    }
    if node.status == NodeStatus::Deployed {
        return (!matches!(option, "name" | "mac_address")).then_some("on a Deployed machine");
    }

    let is_read = match option {
        "enabled" | "numa_node" => interface.kind == InterfaceType::Physical,
        "mac_address" => interface.kind != InterfaceType::Vlan,
        _ if option.starts_with("bond_") => interface.kind == InterfaceType::Bond,
        _ if option.starts_with("bridge_") => interface.kind == InterfaceType::Bridge,
        _ => true,
    };
    (!is_read).then_some("for this type of interface")
}

fn interface_has_value(
    node: &Machine,
    interface: &Interface,
    option: &str,
    wanted: &Value,
) -> bool {
    let parameter = |name: &str| interface.params.get(name);
    let current = match option {
        "mac_address" => return wanted.as_str().map(mac_address) == interface.mac_address,
        "name" => json!(interface.name),
        "vlan" => json!(interface.vlan.as_ref().map(|vlan| vlan.id)),
        "tags" => json!(interface.tags),
        "enabled" => json!(interface.enabled),
        "numa_node" => json!(interface.numa_node),
        "mtu" if !wanted.is_null() => json!(interface.effective_mtu),
        "accept_ra" => json!(parameter("accept-ra").or(parameter("accept_ra"))),
        "parent" | "parents" => {
            let all = node.interface_set.iter();
            let parents = all.filter(|other| interface.parents.contains(&other.name));
            parents.map(|parent| parent.id).collect::<Value>()
        }
        _ => json!(parameter(option)),
    };
    unordered_items(&current) == unordered_items(wanted)
}

/// Returns the items of a list, of comma-separated text or of a single value. Unset and false have no items.
fn unordered_items(value: &Value) -> BTreeSet<String> {
    match value {
        Value::Null | Value::Bool(false) => BTreeSet::new(),
        Value::Array(items) => items.iter().flat_map(unordered_items).collect(),
        Value::String(text) => text.split_terminator(',').map(str::to_owned).collect(),
        other => BTreeSet::from([other.to_string()]),
    }
}

/// MAAS chooses the form for a block device by its type and by the machine's status (`api/blockdevices.py`).
pub(crate) fn check_block_device_update(
    status: NodeStatus,
    device: &BlockDevice,
    options: &UpdateBlockDevice,
) -> Result<(), Error> {
    let (ignored, circumstance): (&[&str], &str) = if device.kind == BlockDeviceType::Virtual {
        (
            &["model", "serial", "id_path", "block_size", "numa_node"],
            "for a virtual block device",
        )
    } else if status == NodeStatus::Deployed {
        (
            &["uuid", "size", "block_size", "numa_node"],
            "on a Deployed machine",
        )
    } else {
        (&["uuid"], "for a physical disk")
    };

    let wanted = options.give().unwrap_or_default();
    let current = serde_json::to_value(device).unwrap_or_default();
    for &name in ignored {
        if let Some(value) = wanted.get(name)
            && unordered_items(value) != unordered_items(&current[name])
        {
            return Err(ignored_option_error(name, circumstance));
        }
    }
    Ok(())
}

/// MAAS compares the requested ID as text with numbers, so it always chooses the cache itself (`storage_layouts.py`).
pub(crate) fn check_cache_device(machine: &Machine, wanted: i64) -> Result<(), Error> {
    let boot_disk = machine.boot_disk.as_ref().map(|disk| disk.id);
    let disks = machine.physicalblockdevice_set.iter();
    let chosen = disks
        .filter(|disk| Some(disk.id) != boot_disk && disk.tags.iter().any(|tag| tag == "ssd"))
        .min_by_key(|disk| (disk.size, disk.id));
    if chosen.is_some_and(|disk| disk.id == wanted) {
        return Ok(());
    }

    Err(
        ignored_option_error("cache_device", "and uses the smallest disk tagged \"ssd\"")
            .with_hint(
                "tag only the cache disk \"ssd\", or create the cache set and the bcache yourself",
            ),
    )
}

/// MAAS accepts the release of a machine that is Ready or Releasing, and does nothing.
pub(crate) fn check_erasure(machine: &Machine) -> Result<(), Error> {
    if !matches!(machine.status, NodeStatus::Ready | NodeStatus::Releasing) {
        return Ok(());
    }
    let circumstance = format!(
        "for {}, which is {}",
        machine.hostname,
        machine.status.label()
    );
    Err(ignored_option_error("erase", &circumstance).with_hint(
        "to erase its disks, allocate the machine once it is Ready, and then release it",
    ))
}

/// Every other power driver cuts the power, whatever the stop mode.
pub(crate) fn check_soft_stop(
    hostname: &str,
    power_type: &str,
    state: &PowerState,
) -> Result<(), Error> {
    if ["ipmi", "manual"].contains(&power_type) || *state == PowerState::Off {
        return Ok(());
    }
    Err(
        Error::invalid_input(format!("cannot shut down {hostname} gracefully"))
            .with_evidence(
                "cause",
                "MAAS supports graceful shutdown only for the power type ipmi",
            )
            .with_hint(message![
                "shut the machine down from its operating system, or cut its power by setting ",
                Suggestion::argument("stop_mode"),
                " to `hard`"
            ]),
    )
}

/// MAAS creates the bridges when it allocates a machine, which a deployment does only for a Ready machine.
pub(crate) fn check_bridge_all(machine: &Machine) -> Result<(), Error> {
    let mut interfaces = machine.interface_set.iter();
    let has_bridge = interfaces.any(|interface| interface.kind == InterfaceType::Bridge);
    if machine.status != NodeStatus::Allocated || has_bridge {
        return Ok(());
    }

    Err(
        ignored_option_error("bridge_all", "for a machine that is already Allocated")
            .with_hint("set the bridge options when you allocate the machine"),
    )
}
