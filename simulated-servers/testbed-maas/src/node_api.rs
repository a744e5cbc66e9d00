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

type Action = fn(&mut State, &Call, usize) -> HandlerResult;

/// A node endpoint, with its permission, allowed statuses and handler.
struct Rule {
    path: &'static str,
    method: &'static str,
    op: &'static str,
    permission: Permission,
    /// The machine statuses that allow the operation. Empty allows all.
    allowed_in: &'static [Status],
    /// The error message for any other status.
    error_message: &'static str,
    act: Action,
}

const fn rule(
    path: &'static str,
    method: &'static str,
    op: &'static str,
    permission: Permission,
    act: Action,
) -> Rule {
    Rule {
        path,
        method,
        op,
        permission,
        allowed_in: &[],
        error_message: "",
        act,
    }
}

impl Rule {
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
const RESTORABLE: &[Status] = &[Ready, FailedTesting];
const NETWORK_EDITABLE: &[Status] = &[New, Ready, FailedTesting, Allocated, Broken];
const INTERFACE_UPDATABLE: &[Status] = &[New, Ready, FailedTesting, Allocated, Broken, Deployed];

const NODE: &str = "";
const DISKS: &str = "blockdevices/";
const DISK: &str = "blockdevices/{id}/";
const PARTITIONS: &str = "blockdevices/{device_id}/partitions/";
const PARTITION: &str = "blockdevices/{device_id}/partition/{id}";
const INTERFACES: &str = "interfaces/";
const INTERFACE: &str = "interfaces/{id}/";
const GROUP: &str = "volume-group/{id}/";

static RULES: &[Rule] = &[
    rule(NODE, "GET", "", Viewer, node::read),
    rule(NODE, "PUT", "", Administrator, node_form::update),
    rule(NODE, "DELETE", "", Administrator, node::delete),
    rule(NODE, "GET", "details", Viewer, node::details),
    rule(NODE, "GET", "power_parameters", Administrator, node::power_parameters),
    rule(NODE, "GET", "query_power_state", Viewer, node::query_power_state),
    rule(NODE, "POST", "power_on", User, node::power_on),
    rule(NODE, "POST", "power_off", User, node::power_off),
    rule(NODE, "POST", "set_owner_data", User, node::annotate),
    rule(NODE, "POST", "set_workload_annotations", User, node::annotate),
    rule(NODE, "GET", "list_boot_images", Viewer, node::list_boot_images),
    rule(NODE, "POST", "import_boot_images", Administrator, node::import_boot_images),
    rule(NODE, "POST", "restore_networking_configuration", Administrator, node::restore_network).allowed_in(
        RESTORABLE,
        "Machine must be in a ready or failed testing state to restore networking configuration",
    ),
    rule(NODE, "POST", "restore_storage_configuration", Administrator, node::restore_storage).allowed_in(
        RESTORABLE,
        "Machine must be in a ready or failed testing state to restore storage configuration.",
    ),
    rule(NODE, "POST", "restore_default_configuration", Administrator, node::restore_default).allowed_in(
        RESTORABLE,
        "Machine must be in a ready or failed testing state to restore default networking and storage configuration.",
    ),
    rule(NODE, "POST", "set_storage_layout", Administrator, node::set_storage_layout)
        .allowed_in(READY, "Cannot change the storage layout on a machine that is not Ready."),
    rule(NODE, "POST", "mount_special", User, node::mount_special)
        .allowed_in(READY_OR_ALLOCATED, "Cannot mount the filesystem because the machine is not Ready or Allocated."),
    rule(NODE, "POST", "unmount_special", User, node::unmount_special)
        .allowed_in(READY_OR_ALLOCATED, "Cannot unmount the filesystem because the machine is not Ready or Allocated."),
    rule(NODE, "POST", "clear_default_gateways", Administrator, node::clear_default_gateways),
    rule(NODE, "POST", "deploy", User, machine::deploy),
    rule(NODE, "POST", "release", User, machine::release),
    rule(NODE, "POST", "lock", Viewer, machine::lock),
    rule(NODE, "POST", "unlock", Viewer, machine::unlock),
    rule(NODE, "POST", "mark_broken", User, machine::mark_broken),
    rule(NODE, "POST", "mark_fixed", Administrator, machine::mark_fixed),
    rule(NODE, "POST", "commission", Administrator, machine::commission),
    rule(NODE, "POST", "test", Administrator, machine::test),
    rule(NODE, "POST", "override_failed_testing", Administrator, machine::override_failed_testing),
    rule(NODE, "POST", "abort", User, machine::abort),
    rule(NODE, "POST", "rescue_mode", Administrator, machine::rescue_mode),
    rule(NODE, "POST", "exit_rescue_mode", Administrator, machine::exit_rescue_mode),
    rule(NODE, "GET", "get_token", Administrator, machine::get_token),
    rule(NODE, "GET", "get_curtin_config", Viewer, machine::get_curtin_config),
    rule("results/", "GET", "", Viewer, script_result::list),
    rule("results/{id}/", "GET", "", Viewer, script_result::read),
    rule("results/{id}/", "GET", "download", Viewer, script_result::download),
    rule("results/{id}/", "PUT", "", Viewer, script_result::update),
    rule("results/{id}/", "DELETE", "", Viewer, script_result::delete),
    rule("devices/", "GET", "", Viewer, node_device::list),
    rule("devices/{id}/", "GET", "", Viewer, node_device::read),
    rule("devices/{id}/", "DELETE", "", Administrator, node_device::delete),
    rule(DISKS, "GET", "", Viewer, block_device::list),
    rule(DISKS, "POST", "", Administrator, block_device::create),
    rule(DISK, "GET", "", Viewer, block_device::read),
    rule(DISK, "PUT", "", Administrator, block_device::update)
        .allowed_in(&[Ready, Deployed], "Cannot update block device because the machine is not Ready."),
    rule(DISK, "DELETE", "", Administrator, block_device::delete)
        .allowed_in(READY, "Cannot delete block device because the machine is not Ready."),
    rule(DISK, "POST", "add_tag", Administrator, block_device::add_tag)
        .allowed_in(READY, "Cannot update block device because the machine is not Ready."),
    rule(DISK, "POST", "remove_tag", Administrator, block_device::remove_tag)
        .allowed_in(READY, "Cannot update block device because the machine is not Ready."),
    rule(DISK, "POST", "format", Formatter, file_system::format)
        .allowed_in(READY_OR_ALLOCATED, "Cannot format block device because the machine is not Ready or Allocated."),
    rule(DISK, "POST", "unformat", Formatter, file_system::unformat)
        .allowed_in(READY_OR_ALLOCATED, "Cannot unformat block device because the machine is not Ready or Allocated."),
    rule(DISK, "POST", "mount", Formatter, file_system::mount)
        .allowed_in(READY_OR_ALLOCATED, "Cannot mount block device because the machine is not Ready or Allocated."),
    rule(DISK, "POST", "unmount", Formatter, file_system::unmount)
        .allowed_in(READY_OR_ALLOCATED, "Cannot unmount block device because the machine is not Ready or Allocated."),
    rule(DISK, "POST", "set_boot_disk", Administrator, block_device::set_boot_disk)
        .allowed_in(READY, "Cannot set as boot disk because the machine is not Ready."),
    rule(PARTITIONS, "GET", "", Viewer, block_device::list_partitions),
    rule(PARTITIONS, "POST", "", Administrator, block_device::create_partition)
        .allowed_in(READY, "Cannot create partition because the node is not Ready."),
    rule(PARTITION, "GET", "", Viewer, block_device::read),
    rule(PARTITION, "DELETE", "", Administrator, block_device::delete_partition)
        .allowed_in(READY, "Cannot delete block device because the node is not Ready."),
    rule(PARTITION, "POST", "add_tag", Administrator, block_device::add_tag),
    rule(PARTITION, "POST", "remove_tag", Administrator, block_device::remove_tag),
    rule(PARTITION, "POST", "format", Formatter, file_system::format)
        .allowed_in(READY_OR_ALLOCATED, "Cannot format partition because the node is not Ready or Allocated."),
    rule(PARTITION, "POST", "unformat", Formatter, file_system::unformat)
        .allowed_in(READY_OR_ALLOCATED, "Cannot unformat partition because the node is not Ready or Allocated."),
    rule(PARTITION, "POST", "mount", Formatter, file_system::mount)
        .allowed_in(READY_OR_ALLOCATED, "Cannot mount partition because the node is not Ready or Allocated."),
    rule(PARTITION, "POST", "unmount", Formatter, file_system::unmount)
        .allowed_in(READY_OR_ALLOCATED, "Cannot unmount partition because the node is not Ready or Allocated."),
    rule("raids/", "GET", "", Viewer, |state, _, at| device_group::list(state, at, "RAID")),
    rule("raids/", "POST", "", Administrator, device_group::create_raid)
        .allowed_in(READY, "Cannot create RAID because the machine is not Ready."),
    rule("raid/{id}/", "GET", "", Viewer, |state, call, at| device_group::read(state, call, at, "RAID")),
    rule("raid/{id}/", "PUT", "", Administrator, |state, call, at| device_group::update(state, call, at, "RAID"))
        .allowed_in(READY, "Cannot update RAID because the machine is not Ready."),
    rule("raid/{id}/", "DELETE", "", Administrator, |state, call, at| device_group::delete(state, call, at, "RAID"))
        .allowed_in(READY, "Cannot delete RAID because the machine is not Ready."),
    rule("volume-groups/", "GET", "", Viewer, |state, _, at| device_group::list(state, at, "VolumeGroup")),
    rule("volume-groups/", "POST", "", Administrator, device_group::create_volume_group)
        .allowed_in(READY, "Cannot create volume group because the machine is not Ready."),
    rule(GROUP, "GET", "", Viewer, |state, call, at| device_group::read(state, call, at, "VolumeGroup")),
    rule(GROUP, "PUT", "", Administrator, |state, call, at| device_group::update(state, call, at, "VolumeGroup"))
        .allowed_in(READY, "Cannot update volume group because the machine is not Ready."),
    rule(GROUP, "DELETE", "", Administrator, |state, call, at| device_group::delete(state, call, at, "VolumeGroup"))
        .allowed_in(READY, "Cannot delete volume group because the machine is not Ready."),
    rule(GROUP, "POST", "create_logical_volume", Administrator, device_group::create_logical_volume)
        .allowed_in(READY, "Cannot create logical volume because the machine is not Ready."),
    rule(GROUP, "POST", "delete_logical_volume", Administrator, device_group::delete_logical_volume)
        .allowed_in(READY, "Cannot delete logical volume because the machine is not Ready."),
    rule("bcaches/", "GET", "", Viewer, |state, _, at| device_group::list(state, at, "Bcache")),
    rule("bcaches/", "POST", "", Administrator, cache::create_bcache)
        .allowed_in(READY, "Cannot create Bcache because the machine is not Ready."),
    rule("bcache/{id}/", "GET", "", Viewer, |state, call, at| device_group::read(state, call, at, "Bcache")),
    rule("bcache/{id}/", "PUT", "", Administrator, |state, call, at| device_group::update(state, call, at, "Bcache"))
        .allowed_in(READY, "Cannot update Bcache because the machine is not Ready."),
    rule("bcache/{id}/", "DELETE", "", Administrator, |state, call, at| device_group::delete(state, call, at, "Bcache"))
        .allowed_in(READY, "Cannot delete Bcache because the machine is not Ready."),
    rule("bcache-cache-sets/", "GET", "", Viewer, cache::list_cache_sets),
    rule("bcache-cache-sets/", "POST", "", Administrator, cache::create_cache_set)
        .allowed_in(READY, "Cannot create cache set because the node is not Ready."),
    rule("bcache-cache-set/{id}/", "GET", "", Viewer, cache::read_cache_set),
    rule("bcache-cache-set/{id}/", "PUT", "", Administrator, cache::update_cache_set)
        .allowed_in(READY, "Cannot update cache set because the machine is not Ready."),
    rule("bcache-cache-set/{id}/", "DELETE", "", Administrator, cache::delete_cache_set)
        .allowed_in(READY, "Cannot delete cache set because the machine is not Ready."),
    rule("vmfs-datastores/", "GET", "", Viewer, |state, _, at| device_group::list(state, at, "VMFS")),
    rule("vmfs-datastores/", "POST", "", Administrator, device_group::create_datastore)
        .allowed_in(READY, "Cannot create VMFS group because the machine is not Ready."),
    rule("vmfs-datastore/{id}/", "GET", "", Viewer, |state, call, at| device_group::read(state, call, at, "VMFS")),
    rule("vmfs-datastore/{id}/", "PUT", "", Administrator, |state, call, at| device_group::update(state, call, at, "VMFS"))
        .allowed_in(READY, "Cannot update the VMFS datastore because the machine is not Ready."),
    rule("vmfs-datastore/{id}/", "DELETE", "", Administrator, |state, call, at| device_group::delete(state, call, at, "VMFS"))
        .allowed_in(READY, "Cannot delete VMFS datastore because the machine is not Ready."),
    rule(INTERFACES, "GET", "", Viewer, interface::list),
    rule(INTERFACES, "POST", "create_physical", Administrator, interface::create_physical)
        .allowed_in(NETWORK_EDITABLE, "Cannot create interface because the machine is not New, Ready, Allocated, or Broken."),
    rule(INTERFACES, "POST", "create_bond", Administrator, |state, call, at| {
        interface::create_child(state, call, at, InterfaceKind::Bond)
    })
    .allowed_in(NETWORK_EDITABLE, "Cannot create bond interface because the machine is not New, Ready, Allocated, or Broken."),
    rule(INTERFACES, "POST", "create_vlan", Administrator, |state, call, at| {
        interface::create_child(state, call, at, InterfaceKind::Vlan)
    })
    .allowed_in(NETWORK_EDITABLE, "Cannot create VLAN interface because the machine is not New, Ready, Allocated, or Broken."),
    rule(INTERFACES, "POST", "create_bridge", Administrator, |state, call, at| {
        interface::create_child(state, call, at, InterfaceKind::Bridge)
    })
    .allowed_in(NETWORK_EDITABLE, "Cannot create bridge interface because the machine is not New, Ready, Allocated, or Broken."),
    rule(INTERFACE, "GET", "", Viewer, interface::read),
    rule(INTERFACE, "PUT", "", Administrator, interface::update)
        .allowed_in(INTERFACE_UPDATABLE, "Cannot update interface interface because the machine is not New, Ready, Allocated, or Broken."),
    rule(INTERFACE, "DELETE", "", Administrator, interface::delete)
        .allowed_in(NETWORK_EDITABLE, "Cannot delete interface interface because the machine is not New, Ready, Allocated, or Broken."),
    rule(INTERFACE, "POST", "link_subnet", Administrator, link::link_subnet)
        .allowed_in(NETWORK_EDITABLE, "Cannot link subnet interface because the machine is not New, Ready, Allocated, or Broken."),
    rule(INTERFACE, "POST", "unlink_subnet", Administrator, link::unlink_subnet)
        .allowed_in(NETWORK_EDITABLE, "Cannot unlink subnet interface because the machine is not New, Ready, Allocated, or Broken."),
    rule(INTERFACE, "POST", "disconnect", Administrator, link::disconnect)
        .allowed_in(NETWORK_EDITABLE, "Cannot disconnect interface because the machine is not New, Ready, Allocated, or Broken."),
    rule(INTERFACE, "POST", "set_default_gateway", Administrator, link::set_default_gateway)
        .allowed_in(NETWORK_EDITABLE, "Cannot set default gateway interface because the machine is not New, Ready, Allocated, or Broken."),
    rule(INTERFACE, "POST", "add_tag", Administrator, interface::add_tag),
    rule(INTERFACE, "POST", "remove_tag", Administrator, interface::remove_tag),
];

/// The model name for the 404 message of a path.
fn noun(family: &str, path: &str) -> &'static str {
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
        None => Kind::from_family(family).map_or("Node", Kind::noun),
    }
}

impl Rule {
    /// Checks the caller's permission and the node's status.
    fn check(&self, state: &State, call: &Call, at: usize) -> Result<(), Reply> {
        let node = &state.nodes[at];
        let user = call.user()?;
        let is_own_device = node.kind == Kind::Device && node.owner() == Some(&user.name);
        // Other users' nodes are hidden only if they are machines (`_can_view` in `auth/local.py`).
        if !node.is_visible_to(user) && (node.is_machine() || self.permission != Viewer) {
            return Err(Reply::forbidden());
        }
        let permits = match self.permission {
            Viewer => true,
            User | Formatter => !node.flag("locked") && (user.admin || !node.is_controller()),
            Administrator => !node.flag("locked") && (user.admin || is_own_device),
        };
        if !permits {
            return Err(Reply::forbidden());
        }
        if node.is_machine()
            && !self.allowed_in.is_empty()
            && !self.allowed_in.contains(&node.status())
        {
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
    let rule = RULES
        .iter()
        .find(|rule| {
            rule.path == below && rule.method == method && rule.op == op.unwrap_or_default()
        })
        .ok_or_else(|| not_simulated(path, method, op))?;
    let is_of_family = |at: &usize| {
        let kind = state.nodes[*at].kind;
        Kind::from_family(family).is_none_or(|wanted| wanted == kind)
    };
    let at = state
        .position(call.id())
        .filter(is_of_family)
        .ok_or_else(|| Reply::not_found(noun(family, &below)))?;
    if below == DISKS && method == "POST" {
        call.admin()?;
    }
    check_path(&state.nodes[at], call, &below, method)?;
    rule.check(state, call, at)?;
    if method == "GET" || below == NODE {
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
    state.event(at, Level::Audit, "Node", &description, Some(&user));
    Ok(())
}

/// Checks that the object in the path exists. MAAS does this before it checks the machine's status.
fn check_path(node: &Node, call: &Call, below: &str, method: &str) -> Result<(), Reply> {
    match below.split('/').next().unwrap_or_default() {
        "blockdevices" if below == PARTITION && method != "DELETE" => {
            block_device::volume(node, call).map(drop)
        }
        "blockdevices" if below != DISKS => block_device::device_id(node, call).map(drop),
        "interfaces" if below != INTERFACES => interface::id(node, call).map(drop),
        "raid" => device_group::find(node, call, "RAID").map(drop),
        "volume-group" => device_group::find(node, call, "VolumeGroup").map(drop),
        "bcache" => device_group::find(node, call, "Bcache").map(drop),
        "vmfs-datastore" => device_group::find(node, call, "VMFS").map(drop),
        "bcache-cache-set" => cache::cache_set_id(node, call).map(drop),
        _ => Ok(()),
    }
}
