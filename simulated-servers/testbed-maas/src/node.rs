//! The node model, which MAAS uses for machines, devices and controllers.

use std::cell::RefCell;
use std::collections::HashMap;

use serde_json::{Map, Value};

use super::commissioning::SkippedSteps;
use super::entitlements::{EDIT_MACHINES, VIEW_MACHINES};
use super::hardware::HardwareDisk;
use super::network::Network;
use super::node_device::PciDevice;
use super::oauth::User;
use super::power::Bmc;
use super::script_run::ScriptSet;
use super::status::Status;
use super::storage::{Storage, StorageView};

/// The kinds of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Machine,
    Device,
    RackController,
    RegionController,
}

impl Kind {
    pub(crate) const ALL: [Self; 4] = [
        Self::Machine,
        Self::Device,
        Self::RackController,
        Self::RegionController,
    ];

    pub(crate) fn code(self) -> u8 {
        self as u8
    }

    pub(crate) fn label(self) -> &'static str {
        ["Machine", "Device", "Rack controller", "Region controller"][self as usize]
    }

    /// The model name in 404 messages.
    pub(crate) fn model_name(self) -> &'static str {
        ["Machine", "Device", "RackController", "RegionController"][self as usize]
    }

    /// The API collection for this node type, such as `machines`.
    pub(crate) fn api_collection(self) -> &'static str {
        [
            "machines",
            "devices",
            "rackcontrollers",
            "regioncontrollers",
        ][self as usize]
    }

    pub(crate) fn from_api_collection(family: &str) -> Option<Self> {
        Self::ALL
            .into_iter()
            .find(|kind| kind.api_collection() == family)
    }
}

/// A simulated hardware fault, as in the recorded region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HardwareFault {
    /// The hardware works.
    None,
    /// The status never advances, because the machine's agent never reports.
    Frozen,
    /// Commissioning and deployment fail.
    Fails,
    /// Power actions fail.
    PowerFails,
    /// No rack controller reaches its BMC.
    NoRack,
}

impl HardwareFault {
    pub(crate) fn for_hostname(hostname: &str) -> Self {
        match hostname {
            "node22" => Self::Fails,
            "node23" => Self::PowerFails,
            "node24" => Self::NoRack,
            _ if hostname.starts_with("static-") => Self::Frozen,
            _ => Self::None,
        }
    }
}

/// A node: its stored API fields, and the models from which the other fields are derived.
#[derive(Clone, Debug)]
pub(crate) struct Node {
    pub(crate) kind: Kind,
    pub(crate) own: Map<String, Value>,
    pub(crate) zone: u64,
    pub(crate) pool: Option<u64>,
    pub(crate) domain: u64,
    /// Workload annotations, also called `owner_data`.
    pub(crate) annotations: Map<String, Value>,
    pub(crate) network: Network,
    pub(crate) storage: Storage,
    /// The physical disks, including disks that are missing from `storage`.
    pub(crate) disks: Vec<HardwareDisk>,
    pub(crate) results: Vec<ScriptSet>,
    pub(crate) devices: Vec<PciDevice>,
    pub(crate) agent_name: String,
    pub(crate) power_parameters: Value,
    pub(crate) bmc: Bmc,
    pub(crate) hardware_fault: HardwareFault,
    /// Incremented on each status change, which invalidates earlier timers.
    pub(crate) status_generation: u64,
    /// The previous status, excluding testing and rescue mode, which return to it.
    pub(crate) previous: Status,
    /// Whether the node was powered on when testing started.
    pub(crate) was_on: bool,
    /// The steps that the current commissioning or test run skips.
    pub(crate) skipped: SkippedSteps,
    /// Whether the node was created implicitly, as an on-demand VM or as a VM host's machine. Such nodes are deleted
    /// automatically.
    pub(crate) is_dynamic: bool,
    /// The VM host types to register when the deployment finishes.
    pub(crate) vm_hosts: Vec<&'static str>,
    /// The node's initial status and owner. `None` for a node that was added later.
    pub(crate) initial_state: Option<(Status, Option<String>)>,
    /// The number of times the node was powered on.
    pub(crate) starts: u32,
    /// When the latest boot finishes, in simulated microseconds.
    pub(crate) started: i64,
    /// The credentials of the node's agent: consumer key, token key and token secret.
    pub(crate) token: Option<(String, String, String)>,
    /// The cached JSON, with the change count for which it is valid.
    pub(crate) rendered: RefCell<Option<(u64, Box<[u8]>)>>,
}

impl Node {
    pub(crate) fn text_field(&self, field: &str) -> &str {
        self.own
            .get(field)
            .and_then(Value::as_str)
            .unwrap_or_default()
    }

    pub(crate) fn number_field(&self, field: &str) -> f64 {
        self.own
            .get(field)
            .and_then(Value::as_f64)
            .unwrap_or_default()
    }

    pub(crate) fn bool_field(&self, field: &str) -> bool {
        self.own
            .get(field)
            .and_then(Value::as_bool)
            .unwrap_or_default()
    }

    pub(crate) fn list_field(&self, field: &str) -> &[Value] {
        self.own
            .get(field)
            .and_then(Value::as_array)
            .map_or(&[], Vec::as_slice)
    }

    pub(crate) fn set(&mut self, field: &str, value: impl Into<Value>) {
        self.own.insert(field.to_owned(), value.into());
    }

    pub(crate) fn system_id(&self) -> &str {
        self.text_field("system_id")
    }

    pub(crate) fn hostname(&self) -> &str {
        self.text_field("hostname")
    }

    /// Formats the node for error messages: `abc123 (node01)`.
    pub(crate) fn id_and_hostname(&self) -> String {
        format!("{} ({})", self.system_id(), self.hostname())
    }

    pub(crate) fn owner(&self) -> Option<&str> {
        self.own.get("owner").and_then(Value::as_str)
    }

    pub(crate) fn is_machine(&self) -> bool {
        self.kind == Kind::Machine
    }

    pub(crate) fn is_device(&self) -> bool {
        self.kind == Kind::Device
    }

    pub(crate) fn is_controller(&self) -> bool {
        matches!(self.kind, Kind::RackController | Kind::RegionController)
    }

    pub(crate) fn status(&self) -> Status {
        let code = self.own.get("status").and_then(Value::as_u64);
        code.and_then(Status::from_code).unwrap_or(Status::New)
    }

    pub(crate) fn is_deployed(&self) -> bool {
        self.status() == Status::Deployed
    }

    /// Whether the acquired file systems apply instead of the machine's base configuration.
    pub(crate) fn is_in_use(&self) -> bool {
        self.status().is_in_use()
    }

    pub(crate) fn has_tag(&self, tag: &str) -> bool {
        self.list_field("tag_names").iter().any(|name| name == tag)
    }

    /// Whether an interface has this MAC address, compared without normalization.
    pub(crate) fn has_mac(&self, mac: &str) -> bool {
        self.network
            .interfaces
            .iter()
            .any(|interface| interface.mac_address == mac)
    }

    /// Non-administrators see machines that are free or their own, and all controllers.
    pub(crate) fn is_visible_to(&self, user: &User) -> bool {
        self.is_editable_by(user) || user.is_entitled(VIEW_MACHINES, self.pool)
    }

    pub(crate) fn is_editable_by(&self, user: &User) -> bool {
        user.is_entitled(EDIT_MACHINES, self.pool)
            || self.owner().is_none_or(|owner| owner == user.name)
    }

    /// Whether the power state that MAAS stores is `on`.
    pub(crate) fn is_reported_on(&self) -> bool {
        self.text_field("power_state") == "on"
    }

    /// Whether the hardware is powered on, regardless of the power state that MAAS stores.
    pub(crate) fn is_physically_on(&self) -> bool {
        self.bmc.unreported.unwrap_or_else(|| self.is_reported_on())
    }

    pub(crate) fn storage_view(&self) -> StorageView<'_> {
        StorageView {
            storage: &self.storage,
            system_id: self.system_id(),
            in_use: self.is_in_use(),
        }
    }
}

/// All nodes in insertion order, indexed by system ID.
#[derive(Clone, Debug, Default)]
pub(crate) struct Nodes {
    list: Vec<Node>,
    places: HashMap<String, usize>,
    /// Counts mutable borrows of the whole list, to invalidate cached JSON.
    pub(crate) changes: u64,
}

impl Nodes {
    pub(crate) fn push(&mut self, node: Node) -> usize {
        let at = self.list.len();
        node.rendered.take();
        self.places.insert(node.system_id().to_owned(), at);
        self.list.push(node);
        at
    }

    pub(crate) fn remove(&mut self, at: usize) -> Node {
        let node = self.list.remove(at);
        self.places.remove(node.system_id());
        for place in self.places.values_mut().filter(|place| **place > at) {
            *place -= 1;
        }
        node
    }

    pub(crate) fn position(&self, system_id: &str) -> Option<usize> {
        self.places.get(system_id).copied()
    }
}

impl std::ops::Deref for Nodes {
    type Target = [Node];

    fn deref(&self) -> &[Node] {
        &self.list
    }
}

impl std::ops::DerefMut for Nodes {
    fn deref_mut(&mut self) -> &mut [Node] {
        self.changes += 1;
        &mut self.list
    }
}

impl std::ops::Index<usize> for Nodes {
    type Output = Node;

    fn index(&self, at: usize) -> &Node {
        &self.list[at]
    }
}

impl std::ops::IndexMut<usize> for Nodes {
    fn index_mut(&mut self, at: usize) -> &mut Node {
        let node = &mut self.list[at];
        node.rendered.take();
        node
    }
}

impl<'a> IntoIterator for &'a Nodes {
    type Item = &'a Node;
    type IntoIter = std::slice::Iter<'a, Node>;

    fn into_iter(self) -> Self::IntoIter {
        self.list.iter()
    }
}

impl<'a> IntoIterator for &'a mut Nodes {
    type Item = &'a mut Node;
    type IntoIter = std::slice::IterMut<'a, Node>;

    fn into_iter(self) -> Self::IntoIter {
        self.changes += 1;
        self.list.iter_mut()
    }
}
