//! Routes, permissions and status checks for `nodes/`, `machines/`, `devices/` and both types of controller.

use super::call::Call;
use super::event::Level;
use super::network::{Kind as InterfaceKind, interface, link};
use super::node::{Kind, Node};
use super::reply::{HandlerResult, Reply};
use super::route::not_simulated;
use super::state::State;
use super::status::Status::{self, Allocated, Broken, Deployed, FailedTesting, New, Ready};
use super::storage::{block_device, cache, device_group, file_system};
use super::{
    machine_ops as machine, node_device, node_form, node_list, node_ops as node, script_result,
};

/// The permission that a node operation requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Permission {
    /// Any user who can see the node.
    Viewer,
    /// Any user who can use the node, unless it is locked.
    User,
    /// Like `User`, but only admins while the machine is Ready.
    Formatter,
    /// Admins, and also the owner if the node is a device.
    Administrator,
}
use Permission::{Administrator, Formatter, User, Viewer};

type NodeHandler = fn(&mut State, &Call, usize) -> HandlerResult;

/// A node endpoint, with its permission, allowed statuses and handler.
struct NodeEndpoint {
    path: &'static str,
    method: &'static str,
    op: &'static str,
    permission: Permission,
    /// The machine statuses that allow the operation. Empty allows all.
    allowed_in: &'static [Status],
    /// The error message for any other status.
    error_message: &'static str,
    act: NodeHandler,
}

const fn node_endpoint(
    path: &'static str,
    method: &'static str,
    op: &'static str,
    permission: Permission,
    act: NodeHandler,
) -> NodeEndpoint {
    NodeEndpoint {
        path,
        method,
        op,
        permission,
        allowed_in: &[],
        error_message: "",
        act,
    }
}

impl NodeEndpoint {
    const fn allowed_in(
        mut self,
        allowed_in: &'static [Status],
        error_message: &'static str,
    ) -> Self {
        self.allowed_in = allowed_in;
        self.error_message = error_message;
        self
    }
}

const READY: &[Status] = &[Ready];
const READY_OR_ALLOCATED: &[Status] = &[Ready, Allocated];
const RESTORABLE_STATUSES: &[Status] = &[Ready, FailedTesting];
const NETWORK_EDITABLE: &[Status] = &[New, Ready, FailedTesting, Allocated, Broken];
const INTERFACE_UPDATABLE: &[Status] = &[New, Ready, FailedTesting, Allocated, Broken, Deployed];

const NODE_PATH: &str = "";
const DISKS_PATH: &str = "blockdevices/";
const DISK_PATH: &str = "blockdevices/{id}/";
const PARTITIONS_PATH: &str = "blockdevices/{device_id}/partitions/";
const PARTITION_PATH: &str = "blockdevices/{device_id}/partition/{id}";
const INTERFACES_PATH: &str = "interfaces/";
const INTERFACE_PATH: &str = "interfaces/{id}/";
const VOLUME_GROUP_PATH: &str = "volume-group/{id}/";

static NODE_ENDPOINTS: &[NodeEndpoint] = &[
    node_endpoint(NODE_PATH, "GET", "", Viewer, node::read),
    node_endpoint(NODE_PATH, "PUT", "", Administrator, node_form::update),
    node_endpoint(NODE_PATH, "DELETE", "", Administrator, node::delete),
    node_endpoint(NODE_PATH, "GET", "details", Viewer, node::commissioning_details),
    node_endpoint(NODE_PATH, "GET", "power_parameters", Administrator, node::power_parameters),
    node_endpoint(NODE_PATH, "GET", "query_power_state", Viewer, node::query_power_state),
    node_endpoint(NODE_PATH, "POST", "power_on", User, node::power_on),
    node_endpoint(NODE_PATH, "POST", "power_off", User, node::power_off),
    node_endpoint(NODE_PATH, "POST", "set_owner_data", User, node::annotate),
    node_endpoint(NODE_PATH, "POST", "set_workload_annotations", User, node::annotate),
    node_endpoint(NODE_PATH, "GET", "list_boot_images", Viewer, node::list_boot_images),
    node_endpoint(NODE_PATH, "POST", "import_boot_images", Administrator, node::import_boot_images),
    node_endpoint(NODE_PATH, "POST", "restore_networking_configuration", Administrator, node::restore_network).allowed_in(
        RESTORABLE_STATUSES,
        "Machine must be in a ready or failed testing state to restore networking configuration",
    ),
    node_endpoint(NODE_PATH, "POST", "restore_storage_configuration", Administrator, node::restore_storage).allowed_in(
        RESTORABLE_STATUSES,
        "Machine must be in a ready or failed testing state to restore storage configuration.",
    ),
    node_endpoint(NODE_PATH, "POST", "restore_default_configuration", Administrator, node::restore_default).allowed_in(
        RESTORABLE_STATUSES,
        "Machine must be in a ready or failed testing state to restore default networking and storage configuration.",
    ),
    node_endpoint(NODE_PATH, "POST", "set_storage_layout", Administrator, node::set_storage_layout)
        .allowed_in(READY, "Cannot change the storage layout on a machine that is not Ready."),
    node_endpoint(NODE_PATH, "POST", "mount_special", User, node::mount_special)
        .allowed_in(READY_OR_ALLOCATED, "Cannot mount the filesystem because the machine is not Ready or Allocated."),
    node_endpoint(NODE_PATH, "POST", "unmount_special", User, node::unmount_special)
        .allowed_in(READY_OR_ALLOCATED, "Cannot unmount the filesystem because the machine is not Ready or Allocated."),
    node_endpoint(NODE_PATH, "POST", "clear_default_gateways", Administrator, node::clear_default_gateways),
    node_endpoint(NODE_PATH, "POST", "deploy", User, machine::deploy),
    node_endpoint(NODE_PATH, "POST", "release", User, machine::release),
    node_endpoint(NODE_PATH, "POST", "lock", Viewer, machine::lock),
    node_endpoint(NODE_PATH, "POST", "unlock", Viewer, machine::unlock),
    node_endpoint(NODE_PATH, "POST", "mark_broken", User, machine::mark_broken),
    node_endpoint(NODE_PATH, "POST", "mark_fixed", Administrator, machine::mark_fixed),
    node_endpoint(NODE_PATH, "POST", "commission", Administrator, machine::commission),
    node_endpoint(NODE_PATH, "POST", "test", Administrator, machine::test_machine),
    node_endpoint(NODE_PATH, "POST", "override_failed_testing", Administrator, machine::override_failed_testing),
    node_endpoint(NODE_PATH, "POST", "abort", User, machine::abort),
    node_endpoint(NODE_PATH, "POST", "rescue_mode", Administrator, machine::rescue_mode),
    node_endpoint(NODE_PATH, "POST", "exit_rescue_mode", Administrator, machine::exit_rescue_mode),
    node_endpoint(NODE_PATH, "GET", "get_token", Administrator, machine::get_token),
    node_endpoint(NODE_PATH, "GET", "get_curtin_config", Viewer, machine::get_curtin_config),
    node_endpoint("results/", "GET", "", Viewer, script_result::list),
    node_endpoint("results/{id}/", "GET", "", Viewer, script_result::read),
    node_endpoint("results/{id}/", "GET", "download", Viewer, script_result::download),
    node_endpoint("results/{id}/", "PUT", "", Viewer, script_result::update),
    node_endpoint("results/{id}/", "DELETE", "", Viewer, script_result::delete),
    node_endpoint("devices/", "GET", "", Viewer, node_device::list),
    node_endpoint("devices/{id}/", "GET", "", Viewer, node_device::read),
    node_endpoint("devices/{id}/", "DELETE", "", Administrator, node_device::delete),
    node_endpoint(DISKS_PATH, "GET", "", Viewer, block_device::list),
    node_endpoint(DISKS_PATH, "POST", "", Administrator, block_device::create),
    node_endpoint(DISK_PATH, "GET", "", Viewer, block_device::read),
    node_endpoint(DISK_PATH, "PUT", "", Administrator, block_device::update)
        .allowed_in(&[Ready, Deployed], "Cannot update block device because the machine is not Ready."),
    node_endpoint(DISK_PATH, "DELETE", "", Administrator, block_device::delete)
        .allowed_in(READY, "Cannot delete block device because the machine is not Ready."),
    node_endpoint(DISK_PATH, "POST", "add_tag", Administrator, block_device::add_tag)
        .allowed_in(READY, "Cannot update block device because the machine is not Ready."),
    node_endpoint(DISK_PATH, "POST", "remove_tag", Administrator, block_device::remove_tag)
        .allowed_in(READY, "Cannot update block device because the machine is not Ready."),
    node_endpoint(DISK_PATH, "POST", "format", Formatter, file_system::format)
        .allowed_in(READY_OR_ALLOCATED, "Cannot format block device because the machine is not Ready or Allocated."),
    node_endpoint(DISK_PATH, "POST", "unformat", Formatter, file_system::unformat)
        .allowed_in(READY_OR_ALLOCATED, "Cannot unformat block device because the machine is not Ready or Allocated."),
    node_endpoint(DISK_PATH, "POST", "mount", Formatter, file_system::mount)
        .allowed_in(READY_OR_ALLOCATED, "Cannot mount block device because the machine is not Ready or Allocated."),
    node_endpoint(DISK_PATH, "POST", "unmount", Formatter, file_system::unmount)
        .allowed_in(READY_OR_ALLOCATED, "Cannot unmount block device because the machine is not Ready or Allocated."),
    node_endpoint(DISK_PATH, "POST", "set_boot_disk", Administrator, block_device::set_boot_disk)
        .allowed_in(READY, "Cannot set as boot disk because the machine is not Ready."),
    node_endpoint(PARTITIONS_PATH, "GET", "", Viewer, block_device::list_partitions),
    node_endpoint(PARTITIONS_PATH, "POST", "", Administrator, block_device::create_partition)
        .allowed_in(READY, "Cannot create partition because the node is not Ready."),
    node_endpoint(PARTITION_PATH, "GET", "", Viewer, block_device::read),
    node_endpoint(PARTITION_PATH, "DELETE", "", Administrator, block_device::delete_partition)
        .allowed_in(READY, "Cannot delete block device because the node is not Ready."),
    node_endpoint(PARTITION_PATH, "POST", "add_tag", Administrator, block_device::add_tag),
    node_endpoint(PARTITION_PATH, "POST", "remove_tag", Administrator, block_device::remove_tag),
    node_endpoint(PARTITION_PATH, "POST", "format", Formatter, file_system::format)
        .allowed_in(READY_OR_ALLOCATED, "Cannot format partition because the node is not Ready or Allocated."),
    node_endpoint(PARTITION_PATH, "POST", "unformat", Formatter, file_system::unformat)
        .allowed_in(READY_OR_ALLOCATED, "Cannot unformat partition because the node is not Ready or Allocated."),
    node_endpoint(PARTITION_PATH, "POST", "mount", Formatter, file_system::mount)
        .allowed_in(READY_OR_ALLOCATED, "Cannot mount partition because the node is not Ready or Allocated."),
    node_endpoint(PARTITION_PATH, "POST", "unmount", Formatter, file_system::unmount)
        .allowed_in(READY_OR_ALLOCATED, "Cannot unmount partition because the node is not Ready or Allocated."),
    node_endpoint("raids/", "GET", "", Viewer, |state, _, at| device_group::list(state, at, "RAID")),
    node_endpoint("raids/", "POST", "", Administrator, device_group::create_raid)
        .allowed_in(READY, "Cannot create RAID because the machine is not Ready."),
    node_endpoint("raid/{id}/", "GET", "", Viewer, |state, call, at| device_group::read(state, call, at, "RAID")),
    node_endpoint("raid/{id}/", "PUT", "", Administrator, |state, call, at| device_group::update(state, call, at, "RAID"))
        .allowed_in(READY, "Cannot update RAID because the machine is not Ready."),
    node_endpoint("raid/{id}/", "DELETE", "", Administrator, |state, call, at| device_group::delete(state, call, at, "RAID"))
        .allowed_in(READY, "Cannot delete RAID because the machine is not Ready."),
    node_endpoint("volume-groups/", "GET", "", Viewer, |state, _, at| device_group::list(state, at, "VolumeGroup")),
    node_endpoint("volume-groups/", "POST", "", Administrator, device_group::create_volume_group)
        .allowed_in(READY, "Cannot create volume group because the machine is not Ready."),
    node_endpoint(VOLUME_GROUP_PATH, "GET", "", Viewer, |state, call, at| device_group::read(state, call, at, "VolumeGroup")),
    node_endpoint(VOLUME_GROUP_PATH, "PUT", "", Administrator, |state, call, at| device_group::update(state, call, at, "VolumeGroup"))
        .allowed_in(READY, "Cannot update volume group because the machine is not Ready."),
    node_endpoint(VOLUME_GROUP_PATH, "DELETE", "", Administrator, |state, call, at| device_group::delete(state, call, at, "VolumeGroup"))
        .allowed_in(READY, "Cannot delete volume group because the machine is not Ready."),
    node_endpoint(VOLUME_GROUP_PATH, "POST", "create_logical_volume", Administrator, device_group::create_logical_volume)
        .allowed_in(READY, "Cannot create logical volume because the machine is not Ready."),
    node_endpoint(VOLUME_GROUP_PATH, "POST", "delete_logical_volume", Administrator, device_group::delete_logical_volume)
        .allowed_in(READY, "Cannot delete logical volume because the machine is not Ready."),
    node_endpoint("bcaches/", "GET", "", Viewer, |state, _, at| device_group::list(state, at, "Bcache")),
    node_endpoint("bcaches/", "POST", "", Administrator, cache::create_bcache)
        .allowed_in(READY, "Cannot create Bcache because the machine is not Ready."),
    node_endpoint("bcache/{id}/", "GET", "", Viewer, |state, call, at| device_group::read(state, call, at, "Bcache")),
    node_endpoint("bcache/{id}/", "PUT", "", Administrator, |state, call, at| device_group::update(state, call, at, "Bcache"))
        .allowed_in(READY, "Cannot update Bcache because the machine is not Ready."),
    node_endpoint("bcache/{id}/", "DELETE", "", Administrator, |state, call, at| device_group::delete(state, call, at, "Bcache"))
        .allowed_in(READY, "Cannot delete Bcache because the machine is not Ready."),
    node_endpoint("bcache-cache-sets/", "GET", "", Viewer, cache::list_cache_sets),
    node_endpoint("bcache-cache-sets/", "POST", "", Administrator, cache::create_cache_set)
        .allowed_in(READY, "Cannot create cache set because the node is not Ready."),
    node_endpoint("bcache-cache-set/{id}/", "GET", "", Viewer, cache::read_cache_set),
    node_endpoint("bcache-cache-set/{id}/", "PUT", "", Administrator, cache::update_cache_set)
        .allowed_in(READY, "Cannot update cache set because the machine is not Ready."),
    node_endpoint("bcache-cache-set/{id}/", "DELETE", "", Administrator, cache::delete_cache_set)
        .allowed_in(READY, "Cannot delete cache set because the machine is not Ready."),
    node_endpoint("vmfs-datastores/", "GET", "", Viewer, |state, _, at| device_group::list(state, at, "VMFS")),
    node_endpoint("vmfs-datastores/", "POST", "", Administrator, device_group::create_datastore)
        .allowed_in(READY, "Cannot create VMFS group because the machine is not Ready."),
    node_endpoint("vmfs-datastore/{id}/", "GET", "", Viewer, |state, call, at| device_group::read(state, call, at, "VMFS")),
    node_endpoint("vmfs-datastore/{id}/", "PUT", "", Administrator, |state, call, at| device_group::update(state, call, at, "VMFS"))
        .allowed_in(READY, "Cannot update the VMFS datastore because the machine is not Ready."),
    node_endpoint("vmfs-datastore/{id}/", "DELETE", "", Administrator, |state, call, at| device_group::delete(state, call, at, "VMFS"))
        .allowed_in(READY, "Cannot delete VMFS datastore because the machine is not Ready."),
    node_endpoint(INTERFACES_PATH, "GET", "", Viewer, interface::list),
    node_endpoint(INTERFACES_PATH, "POST", "create_physical", Administrator, interface::create_physical)
        .allowed_in(NETWORK_EDITABLE, "Cannot create interface because the machine is not New, Ready, Allocated, or Broken."),
    node_endpoint(INTERFACES_PATH, "POST", "create_bond", Administrator, |state, call, at| {
        interface::create_child(state, call, at, InterfaceKind::Bond)
    })
    .allowed_in(NETWORK_EDITABLE, "Cannot create bond interface because the machine is not New, Ready, Allocated, or Broken."),
    node_endpoint(INTERFACES_PATH, "POST", "create_vlan", Administrator, |state, call, at| {
        interface::create_child(state, call, at, InterfaceKind::Vlan)
    })
    .allowed_in(NETWORK_EDITABLE, "Cannot create VLAN interface because the machine is not New, Ready, Allocated, or Broken."),
    node_endpoint(INTERFACES_PATH, "POST", "create_bridge", Administrator, |state, call, at| {
        interface::create_child(state, call, at, InterfaceKind::Bridge)
    })
    .allowed_in(NETWORK_EDITABLE, "Cannot create bridge interface because the machine is not New, Ready, Allocated, or Broken."),
    node_endpoint(INTERFACE_PATH, "GET", "", Viewer, interface::read),
    node_endpoint(INTERFACE_PATH, "PUT", "", Administrator, interface::update)
        .allowed_in(INTERFACE_UPDATABLE, "Cannot update interface interface because the machine is not New, Ready, Allocated, or Broken."),
    node_endpoint(INTERFACE_PATH, "DELETE", "", Administrator, interface::delete)
        .allowed_in(NETWORK_EDITABLE, "Cannot delete interface interface because the machine is not New, Ready, Allocated, or Broken."),
    node_endpoint(INTERFACE_PATH, "POST", "link_subnet", Administrator, link::link_subnet)
        .allowed_in(NETWORK_EDITABLE, "Cannot link subnet interface because the machine is not New, Ready, Allocated, or Broken."),
    node_endpoint(INTERFACE_PATH, "POST", "unlink_subnet", Administrator, link::unlink_subnet)
        .allowed_in(NETWORK_EDITABLE, "Cannot unlink subnet interface because the machine is not New, Ready, Allocated, or Broken."),
    node_endpoint(INTERFACE_PATH, "POST", "disconnect", Administrator, link::disconnect)
        .allowed_in(NETWORK_EDITABLE, "Cannot disconnect interface because the machine is not New, Ready, Allocated, or Broken."),
    node_endpoint(INTERFACE_PATH, "POST", "set_default_gateway", Administrator, link::set_default_gateway)
        .allowed_in(NETWORK_EDITABLE, "Cannot set default gateway interface because the machine is not New, Ready, Allocated, or Broken."),
    node_endpoint(INTERFACE_PATH, "POST", "add_tag", Administrator, interface::add_tag),
    node_endpoint(INTERFACE_PATH, "POST", "remove_tag", Administrator, interface::remove_tag),
];

/// The model name for the 404 message of a path.
fn model_name_for_path(family: &str, path: &str) -> &'static str {
    match path.split_once('/') {
        Some(("blockdevices", rest)) if !rest.is_empty() => "BlockDevice",
        Some(("interfaces", rest)) if !rest.is_empty() => "Interface",
        Some(("raid", _)) => "RAID",
        Some(("volume-group", _)) => "VolumeGroup",
        Some(("bcache", _)) => "Bcache",
        Some(("bcache-cache-set", _)) => "CacheSet",
        Some(("vmfs-datastore", _)) => "VMFS",
        Some(("interfaces" | "results" | "devices", _)) => "Node",
        Some(_) => "Machine",
        None => Kind::from_api_collection(family).map_or("Node", Kind::model_name),
    }
}

impl NodeEndpoint {
    /// Checks the caller's permission and the node's status.
    fn check_permission_and_status(
        &self,
        state: &State,
        call: &Call,
        at: usize,
    ) -> Result<(), Reply> {
        let node = &state.nodes[at];
        let user = call.user()?;
        let is_own_device = node.kind == Kind::Device && node.owner() == Some(&user.name);
        // Other users' nodes are hidden only if they are machines (`_can_view` in `auth/local.py`).
        if !node.is_visible_to(user) && (node.is_machine() || self.permission != Viewer) {
            return Err(Reply::forbidden());
        }

        let permits = match self.permission {
            Viewer => !matches!(self.op, "lock" | "unlock") || node.is_editable_by(user),
            User | Formatter => {
                !node.bool_field("locked")
                    && node.is_editable_by(user)
                    && (user.admin || !node.is_controller())
            }
            // Reading needs only `admin_read`, which a lock does not affect.
            Administrator if self.op == "power_parameters" => user.admin || is_own_device,
            Administrator => !node.bool_field("locked") && (user.admin || is_own_device),
        };
        if !permits {
            return Err(Reply::forbidden());
        }

        let is_status_allowed =
            || self.allowed_in.is_empty() || self.allowed_in.contains(&node.status());
        if node.is_machine() && !is_status_allowed() {
            return Err(Reply::error(409, self.error_message));
        }

        if self.permission == Formatter && node.status() == Ready && !user.admin {
            let act = self
                .error_message
                .split(" because")
                .next()
                .unwrap_or_default();
            let noun = if act.ends_with("partition") {
                "node"
            } else {
                "machine"
            };
            let message =
                format!("{act} because you don't have the permissions on a Ready {noun}.");
            return Err(Reply::error(403, &message));
        }

        if node.is_controller() && self.allowed_in == NETWORK_EDITABLE {
            let act = match self.op {
                // MAAS reuses the message of `link_subnet` for these operations.
                "unlink_subnet" | "set_default_gateway" => "Cannot link subnet interface",
                _ => self
                    .error_message
                    .split(" because")
                    .next()
                    .unwrap_or_default(),
            };
            return Err(Reply::error(403, &format!("{act} on a controller.")));
        }

        Ok(())
    }
}

/// Handles a request under a node collection, such as `machines/`.
pub(crate) fn dispatch(
    state: &mut State,
    call: &Call,
    path: &str,
    method: &str,
    op: Option<&str>,
) -> HandlerResult {
    let (family, rest) = path.split_once('/').unwrap_or((path, ""));
    let Some(below) = rest.strip_prefix("{system_id}/") else {
        return node_list::dispatch(state, call, family, method, op);
    };

    // MAAS also accepts the plural form in the paths of partitions and volume groups.
    let below = below
        .replace("partitions/{id}", "partition/{id}")
        .replace("volume-groups/{id}", "volume-group/{id}");
    let rule = NODE_ENDPOINTS
        .iter()
        .find(|rule| {
            rule.path == below && rule.method == method && rule.op == op.unwrap_or_default()
        })
        .ok_or_else(|| not_simulated(path, method, op))?;

    let is_of_family = |at: &usize| {
        let kind = state.nodes[*at].kind;
        Kind::from_api_collection(family).is_none_or(|wanted| wanted == kind)
    };
    let at = state
        .node_index(call.path_id())
        .filter(is_of_family)
        .ok_or_else(|| Reply::not_found(model_name_for_path(family, &below)))?;

    if below == DISKS_PATH && method == "POST" {
        call.require_admin()?;
    }
    check_path_object_exists(&state.nodes[at], call, &below, method)?;
    rule.check_permission_and_status(state, call, at)?;
    if method == "GET" || below == NODE_PATH {
        return (rule.act)(state, call, at);
    }

    // Keep a copy, so that a failed request can be rolled back.
    let node = &state.nodes[at];
    let before = (
        node.storage.clone(),
        node.network.clone(),
        node.disks.clone(),
    );
    match (rule.act)(state, call, at) {
        Ok(reply) => {
            log_audit_event(state, call, at, &below, method)?;
            Ok(reply)
        }
        Err(error_message) => {
            let node = &mut state.nodes[at];
            (node.storage, node.network, node.disks) = before;
            Err(error_message)
        }
    }
}

/// Logs an audit event for bcache and cache set changes. MAAS audits no other hardware changes.
fn log_audit_event(
    state: &mut State,
    call: &Call,
    at: usize,
    below: &str,
    method: &str,
) -> Result<(), Reply> {
    let what = match below.split('/').next() {
        Some("bcaches" | "bcache") => "bcache",
        Some("bcache-cache-sets" | "bcache-cache-set") => "bcache cache set",
        _ => return Ok(()),
    };
    let done = match method {
        "POST" => "Created",
        "PUT" => "Updated",
        _ => "Deleted",
    };
    let user = call.user()?.name.clone();
    let description = format!("{done} {what}.");
    state.log_event(at, Level::Audit, "Node", &description, Some(&user));
    Ok(())
}

/// Checks that the object in the path exists. MAAS does this before it checks the machine's status.
fn check_path_object_exists(
    node: &Node,
    call: &Call,
    below: &str,
    method: &str,
) -> Result<(), Reply> {
    match below.split('/').next().unwrap_or_default() {
        "blockdevices" if below == PARTITION_PATH && method != "DELETE" => {
            block_device::volume_from_path(node, call).map(drop)
        }
        "blockdevices" if below != DISKS_PATH => block_device::device_id(node, call).map(drop),
        "interfaces" if below != INTERFACES_PATH => {
            interface::interface_id_from_path(node, call).map(drop)
        }
        "raid" => device_group::find_group(node, call, "RAID").map(drop),
        "volume-group" => device_group::find_group(node, call, "VolumeGroup").map(drop),
        "bcache" => device_group::find_group(node, call, "Bcache").map(drop),
        "vmfs-datastore" => device_group::find_group(node, call, "VMFS").map(drop),
        "bcache-cache-set" => cache::cache_set_id(node, call).map(drop),
        _ => Ok(()),
    }
}
