//! The state of the region: its inventory, events and pending timers.

use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use serde_json::{Map, Value, json};

use super::event::Event;
use super::groups::Groups;
use super::node::{HardwareFault, Kind, Node, Nodes};
use super::node_form::default_node_fields;
use super::oauth::{ApiKey, Nonces, User};
use super::object::boot_resource::UploadHashes;
use super::object::boot_source;
use super::object::kinds::{DOMAIN, POOL, USER, ZONE};
use super::object::store::Store;
use super::power::PowerCut;
use super::script_run::Script;
use super::sequence::Sequences;
use super::status::Status;
use super::storage::BlockDevice;
use super::version::Version;
use super::{Beginning, ChangePublisher, Timings, recorded};
use crate::{Notice, TestbedError};

macro_rules! inventory {
    ($name:literal) => {
        include_str!(concat!("../inventory/", $name, ".json"))
    };
}

/// The action that runs when a timer fires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TimerAction {
    PowerOn,
    PowerOff,
    PowerFailed,
    /// MAAS queries the BMC, as it does periodically.
    PowerQueried,
    /// The ephemeral test system powers itself off.
    TestSystemOff,
    AddressesAssigned,
    CommissioningEnds,
    TestingEnds,
    DeploymentEnds,
    BootsFromDisk,
    HardwareSynced,
    ReleaseScriptsEnd,
    ReleaseEnds,
    ReleaseTimedOut,
    AbortEnds,
    RescueModeEntered,
    RescueModeLeft,
    /// The node is deleted.
    Removed,
}

impl TimerAction {
    /// Whether the timer still fires after the status of the machine has changed.
    fn survives_status_change(self) -> bool {
        matches!(self, Self::PowerQueried | Self::TestSystemOff)
    }
}

/// The time after which MAAS marks a release as failed.
const RELEASE_TIMEOUT: Duration = Duration::from_secs(300);

/// A timer of one machine.
#[derive(Clone, Debug)]
pub(crate) struct Timer {
    pub(crate) system_id: String,
    pub(crate) status_generation: u64,
    pub(crate) act: TimerAction,
}

/// A failure or duration that a test injected for one machine's deployments.
#[derive(Clone, Debug, Default)]
pub(crate) struct DeployOverride {
    pub(crate) fail: Option<String>,
    pub(crate) lasts: Option<Duration>,
}

/// A test that fails on one machine.
#[derive(Clone, Debug)]
pub(crate) struct FailingTest {
    pub(crate) script: String,
    /// The script's output.
    pub(crate) output: Arc<str>,
    /// The number of remaining failures. `None` means unlimited.
    pub(crate) times: Option<u32>,
}

/// The complete state of the simulated region.
#[derive(Clone)]
pub(crate) struct State {
    /// The time of the current request or timer, in simulated microseconds.
    pub(crate) now: i64,
    pub(crate) nodes: Nodes,
    /// Deleted machines, kept so that they have the same hardware if they are added again.
    pub(crate) removed: Vec<Node>,
    /// All MAAS objects other than nodes.
    pub(crate) store: Store,
    /// Parsed scripts, cached with the store's change count, because thousands of nodes share them.
    pub(crate) scripts: RefCell<Option<(u64, Vec<Arc<Script>>)>>,
    pub(crate) uploads: UploadHashes,
    pub(crate) keys: Vec<ApiKey>,
    pub(crate) nonces: Nonces,
    pub(crate) events: Vec<Event>,
    pub(crate) last_event: u64,
    /// How far the times of events are ahead of UTC, in microseconds.
    pub(crate) utc_offset: i64,
    /// The time after which a new event becomes visible, in microseconds.
    pub(crate) event_delay: i64,
    pub(crate) sequences: Sequences,
    timers: BTreeMap<(i64, u64), Timer>,
    last_timer: u64,
    pub(crate) timings: Timings,
    pub(crate) deploy_overrides: HashMap<String, DeployOverride>,
    /// Boot times in simulated microseconds, by hostname.
    pub(crate) slow_starts: HashMap<String, i64>,
    /// The power cut that the current request caused, if any.
    pub(crate) power_cut: Option<PowerCut>,
    /// The number of nodes in all responses so far.
    pub(crate) serialized_nodes: std::cell::Cell<u64>,
    pub(crate) version: Version,
    /// The version after a reset.
    pub(crate) initial_version: Version,
    pub(crate) groups: Groups,
    /// Keyed by hostname.
    pub(crate) failing_tests: HashMap<String, Vec<FailingTest>>,
    pub(crate) rng: fastrand::Rng,
    /// The URIs of the objects that existed at startup.
    pub(crate) initial_uris: HashSet<String>,
    pub(crate) changes: ChangePublisher,
    pub(crate) rescheduled: Arc<Notice>,
}

/// The API keys of `admin`, `user1` and `user2`, in the format `consumer:token:secret`.
const INITIAL_API_KEYS: [(&str, &str); 3] = [
    ("admin", super::ADMIN_KEY),
    ("user1", super::USER1_KEY),
    ("user2", super::USER2_KEY),
];

/// Gives the recorded rack controller a NIC and running services, so that it can serve DHCP. It never ran in the
/// recorded region.
fn bring_rack_online(json: &mut Map<String, Value>) {
    let nics = json.entry("interface_set").or_insert(Value::Null);
    if array_items(nics).is_empty() {
        *nics = json!([{
            "id": 82, "name": "eth0", "type": "physical", "mac_address": "52:54:00:ff:00:01", "enabled": true,
            "vlan": {"id": 5001}, "links": [{"id": 1, "mode": "static", "ip_address": "10.10.0.2", "subnet": {"id": 1}}],
        }]);
    }
    let services = json.get_mut("service_set").and_then(Value::as_array_mut);
    for service in services.into_iter().flatten() {
        // The DHCP services are off while no VLAN has DHCP enabled.
        let is_idle = ["dhcpd", "dhcpd6"]
            .iter()
            .any(|own| service["name"] == *own);
        service["status"] = if is_idle { "off" } else { "running" }.into();
    }
}

/// Returns the recorded machines. They are parsed only once, because a test suite starts hundreds of regions.
fn recorded_machines() -> Result<Vec<Node>, serde_json::Error> {
    static PARSED_MACHINES: Mutex<Vec<Node>> = Mutex::new(Vec::new());
    let mut read = PARSED_MACHINES
        .lock()
        .unwrap_or_else(PoisonError::into_inner);
    if read.is_empty() {
        let machines: Vec<Map<String, Value>> = serde_json::from_str(inventory!("machines"))?;
        read.extend(machines.into_iter().map(recorded::parse_node));
    }
    Ok(read.clone())
}

impl State {
    pub(crate) fn from_inventory(
        now: i64,
        beginning: Beginning,
        changes: ChangePublisher,
        rescheduled: Arc<Notice>,
    ) -> Result<Self, TestbedError> {
        let mut objects = serde_json::from_str::<Map<String, Value>>(inventory!("objects"))?;
        let mut nodes = Nodes::default();

        let region = beginning.region;
        let given =
            Kind::ALL.map(|kind| (kind, region.list(&format!("{}/", kind.api_collection()))));
        let is_given = |node: &Node| {
            let mut given = given.iter();
            given.any(|(kind, nodes)| nodes.is_some() && *kind == node.kind)
        };
        // A snapshot's machines may share hostnames with the faulty machines of the recorded region.
        let is_recorded = !given.iter().any(|(_, nodes)| nodes.is_some());

        for (path, list) in region.lists() {
            let is_of_nodes = Kind::ALL
                .iter()
                .any(|kind| path == format!("{}/", kind.api_collection()));
            if !is_of_nodes {
                let list = list.iter().map(|object| Value::Object(object.fields()));
                objects.insert(path.to_owned(), list.collect());
            }
        }

        let mut recorded = recorded_machines()?;
        for mut json in serde_json::from_str::<Vec<Map<String, Value>>>(inventory!("other_nodes"))?
        {
            let code = Some(&Value::from(Kind::RackController.code()));
            if beginning.healthy && json.get("node_type") == code {
                bring_rack_online(&mut json);
            }
            recorded.push(recorded::parse_node(json));
        }
        for mut node in recorded.into_iter().filter(|node| !is_given(node)) {
            node.hardware_fault = if beginning.healthy {
                HardwareFault::None
            } else {
                HardwareFault::for_hostname(node.hostname())
            };
            nodes.push(node);
        }

        for (kind, list) in given {
            let blank = default_node_fields(kind);
            for saved in list.into_iter().flatten() {
                let mut fields = blank.clone();
                fields.extend(saved.fields());
                nodes.push(recorded::parse_node(fields));
            }
        }

        let events = if is_recorded {
            serde_json::from_str::<Vec<Event>>(inventory!("events"))?
        } else {
            Vec::new()
        };
        let mut state = Self {
            now,
            nodes,
            removed: Vec::new(),
            store: Store::default(),
            scripts: RefCell::default(),
            uploads: UploadHashes::default(),
            keys: INITIAL_API_KEYS
                .iter()
                .map(|(user, key)| {
                    let mut parts = key.split(':').map(str::to_owned);
                    let mut next = || parts.next().unwrap_or_default();
                    ApiKey {
                        user: (*user).to_owned(),
                        name: ApiKey::DEFAULT_NAME.to_owned(),
                        consumer: next(),
                        token: next(),
                        secret: next(),
                    }
                })
                .collect(),
            nonces: Nonces::default(),
            last_event: events.last().map_or(0, |event| event.id),
            utc_offset: 0,
            event_delay: 0,
            events,
            sequences: Sequences::new(beginning.seed),
            timers: BTreeMap::new(),
            last_timer: 0,
            timings: beginning.timings,
            deploy_overrides: HashMap::new(),
            slow_starts: HashMap::new(),
            power_cut: None,
            serialized_nodes: 0.into(),
            version: Version::default(),
            initial_version: Version::default(),
            groups: Groups::default(),
            failing_tests: HashMap::new(),
            rng: fastrand::Rng::with_seed(beginning.seed),
            initial_uris: HashSet::new(),
            changes,
            rescheduled,
        };

        for mut objects in [objects, beginning.objects] {
            let nodes = Kind::ALL
                .map(|kind| (kind, objects.remove(&format!("{}/", kind.api_collection()))));
            if let Some(path) = state.add_objects(objects).first() {
                let message = format!("there is no list {path}");
                return Err(<serde_json::Error as serde::de::Error>::custom(message).into());
            }
            for (kind, nodes) in nodes {
                state.add_nodes(kind, array_items(&nodes.unwrap_or_default()));
            }
        }
        if beginning.healthy {
            boot_source::ensure_default_source(&mut state);
        }

        state.init_id_sequences();
        state.rebuild_recorded_results();
        state.add_machines(beginning.machines, beginning.healthy && is_recorded);
        state.start_release_timeouts();
        state.initial_uris = state.object_uris();
        Ok(state)
    }

    /// Adds nodes in the API's format. A node replaces an existing node with the same hostname, and a region controller
    /// replaces the existing region controller.
    fn add_nodes(&mut self, kind: Kind, nodes: &[Value]) {
        for rendered in nodes {
            let mut own = Value::Object(default_node_fields(kind));
            own["system_id"] = self.new_system_id().into();
            own["hostname"] = self.new_hostname().into();
            for (name, value) in rendered.as_object().into_iter().flatten() {
                own[name] = value.clone();
            }

            for (field, kind, fallback) in [
                ("zone", &ZONE, 1),
                ("pool", &POOL, 0),
                ("domain", &DOMAIN, 0),
            ] {
                let name = match &own[field] {
                    Value::Object(_) => continue,
                    Value::String(name) => name.clone(),
                    number => number.as_u64().unwrap_or(fallback).to_string(),
                };
                let found = self
                    .find_index_by(kind, "name", &name)
                    .or_else(|| self.find_index_by(kind, "id", &name));
                own[field] = found.map(|at| self.objects_of(kind)[at].clone()).into();
            }

            let node = recorded::parse_node(own.as_object().cloned().unwrap_or_default());
            let is_region = |node: &Node| node.kind == Kind::RegionController;
            let is_same = |other: &Node| {
                other.hostname() == node.hostname() || (is_region(other) && is_region(&node))
            };
            if let Some(at) = self.nodes.iter().position(is_same) {
                self.nodes.remove(at);
            }
            self.nodes.push(node);
        }
    }

    /// Starts the release timeout for machines that were recorded as Releasing, because they never report back.
    fn start_release_timeouts(&mut self) {
        for at in 0..self.nodes.len() {
            if self.nodes[at].status() == Status::Releasing {
                self.set_timer(at, RELEASE_TIMEOUT, TimerAction::ReleaseTimedOut);
            }
        }
    }

    /// Makes the IDs of new objects continue after the recorded IDs.
    fn init_id_sequences(&mut self) {
        let mut last = Vec::new();
        for node in &self.nodes {
            let devices = &node.storage.devices;
            let partitions = devices.iter().flat_map(BlockDevice::partitions);
            let interfaces = &node.network.interfaces;
            last.extend([
                ("blockdevice", devices.iter().map(|device| device.id).max()),
                ("partition", partitions.map(|partition| partition.id).max()),
                (
                    "interface",
                    interfaces.iter().map(|interface| interface.id).max(),
                ),
                ("link", node.network.links().map(|link| link.id).max()),
            ]);
        }
        for (noun, number) in last {
            self.sequences.continue_after(noun, number.unwrap_or(0));
        }
    }

    pub(crate) fn node_index(&self, system_id: &str) -> Option<usize> {
        self.nodes.position(system_id)
    }

    pub(crate) fn user(&self, name: &str) -> Option<User> {
        self.objects_of(&USER)
            .iter()
            .find(|user| user["username"] == name)
            .map(|user| User {
                name: name.to_owned(),
                admin: user["is_superuser"] == true,
                grants: None,
            })
    }

    /// The hostname of the machine with this system ID. Any other text is taken as a hostname, even if no such machine
    /// exists yet.
    pub(crate) fn hostname_of(&self, name: &str) -> String {
        let node = self.nodes.iter().find(|node| node.system_id() == name);
        node.map_or(name, Node::hostname).to_owned()
    }

    /// Schedules an action for a machine. A status change cancels most actions.
    pub(crate) fn schedule(&mut self, at: usize, after: Duration, act: TimerAction) {
        // Power actions work even if the machine's agent never reports.
        let is_power = matches!(
            act,
            TimerAction::PowerOn | TimerAction::PowerOff | TimerAction::PowerQueried
        );
        if is_power || self.nodes[at].hardware_fault != HardwareFault::Frozen {
            self.set_timer(at, after, act);
        }
    }

    fn set_timer(&mut self, at: usize, after: Duration, act: TimerAction) {
        if after == Duration::MAX {
            return;
        }
        let machine = &self.nodes[at];
        let timer = Timer {
            system_id: machine.system_id().to_owned(),
            status_generation: machine.status_generation,
            act,
        };
        self.last_timer += 1;
        let due = self
            .now
            .saturating_add(i64::try_from(after.as_micros()).unwrap_or(i64::MAX));
        self.timers.insert((due, self.last_timer), timer);
        self.rescheduled.give();
    }

    /// When the next timer is due.
    pub(crate) fn next_timer_deadline(&self) -> Option<i64> {
        self.timers.first_key_value().map(|((due, _), _)| *due)
    }

    /// Fires every timer that is due by `now`, each at its scheduled time.
    pub(crate) fn fire_due_timers(&mut self, now: i64) {
        while let Some(entry) = self.timers.first_entry() {
            let due = entry.key().0;
            if due > now {
                break;
            }
            let timer = entry.remove();
            self.now = due;
            if let Some(at) = self.node_index(&timer.system_id)
                && (self.nodes[at].status_generation == timer.status_generation
                    || timer.act.survives_status_change())
            {
                self.run_timer_action(at, timer.act);
            }
        }
        self.now = now;
    }
}

/// The elements of a JSON array, or an empty slice for any other value.
pub(crate) fn array_items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Whether `text` parses to this JSON integer.
pub(crate) fn equals_parsed_integer(number: &Value, text: &str) -> bool {
    text.parse::<i64>().is_ok_and(|wanted| *number == wanted)
}

/// Whether MAAS takes the text for an ID, and not for a name.
pub(crate) fn is_number(text: &str) -> bool {
    text.parse::<i64>().is_ok()
}

/// Whether the text is an object's ID, or else its name.
pub(crate) fn is_identified_by(id: u64, name: &str, text: &str) -> bool {
    text.parse::<u64>()
        .map_or(name == text, |number| number == id)
}
