//! Pending and completed script runs on a node, with their results.

use std::sync::Arc;

use serde_json::{Map, Value};

use super::event::Level;
use super::network::LinkMode;
use super::node::Node;
use super::node_view::{SCRIPT_STATUS_FIELDS, script_status_name};
use super::object::script::SCRIPT;
use super::state::{State, array_items};

/// The script properties that a run needs.
#[derive(Debug, Default)]
pub(crate) struct Script {
    /// ID 0 is reserved for the installation log.
    pub(crate) id: u64,
    /// The ID of the current revision.
    pub(crate) version: Option<u64>,
    pub(crate) name: String,
    pub(crate) kind: u64,
    pub(crate) hardware_type: u64,
    pub(crate) tags: Vec<String>,
    /// Whether the script overwrites the disks that it tests.
    pub(crate) is_destructive: bool,
    /// Whether the script needs the machine's configured networking.
    pub(crate) needs_network: bool,
    pub(crate) parameters: Map<String, Value>,
    pub(crate) timeout: String,
}

impl Script {
    fn new(state: &State, rendered: &Value) -> Self {
        let number = |field: &str| rendered[field].as_u64().unwrap_or_default();
        let text = |field: &str| rendered[field].as_str().unwrap_or_default().to_owned();
        let tags = array_items(&rendered["tags"]).iter();
        let mut parameters = rendered["parameters"]
            .as_object()
            .cloned()
            .unwrap_or_default();
        // A parameter without a default uses the region setting of the same name. Parameters without a value are
        // dropped.
        parameters.retain(|name, parameter| {
            if ["storage", "interface"]
                .iter()
                .any(|kind| parameter["type"] == *kind)
            {
                return true;
            }
            let default = parameter["default"].clone();
            let value = if default.is_null() {
                state.setting(name)
            } else {
                default
            };
            let is_given = !value.is_null() && value != "";
            if is_given {
                parameter["value"] = value;
            }
            is_given
        });

        Self {
            id: number("id"),
            version: rendered["history"][0]["id"].as_u64(),
            name: text("name"),
            kind: number("type"),
            hardware_type: number("hardware_type"),
            tags: tags
                .filter_map(|tag| tag.as_str().map(str::to_owned))
                .collect(),
            is_destructive: rendered["destructive"] == true,
            needs_network: rendered["apply_configured_networking"] == true,
            parameters,
            timeout: text("timeout"),
        }
    }

    /// The installer's log, which is kept like the result of a script.
    fn installation_log() -> Self {
        Self {
            name: "/tmp/install.log".to_owned(),
            kind: INSTALLATION,
            ..Self::default()
        }
    }

    /// Whether `name` is the script's name, its ID or one of its tags.
    pub(crate) fn matches_selector(&self, name: &str) -> bool {
        self.name == name || self.id.to_string() == name || self.tags.iter().any(|tag| tag == name)
    }

    fn has_parameter_type(&self, kind: &str) -> bool {
        let mut parameters = self.parameters.values();
        parameters.any(|parameter| parameter["type"] == kind)
    }
}

pub(crate) const COMMISSIONING: u64 = 0;
pub(crate) const INSTALLATION: u64 = 1;
pub(crate) const TESTING: u64 = 2;
pub(crate) const RELEASE: u64 = 3;

/// Script types: code, name, and the node field that holds the current set's ID, if any.
pub(crate) const SCRIPT_TYPES: [(u64, &str, &str); 4] = [
    (
        COMMISSIONING,
        "Commissioning",
        "current_commissioning_result_id",
    ),
    (
        INSTALLATION,
        "Installation",
        "current_installation_result_id",
    ),
    (TESTING, "Testing", "current_testing_result_id"),
    (RELEASE, "Release", ""),
];

/// The test that runs by default.
pub(crate) const DEFAULT_TEST: &str = "smartctl-validate";

/// The script whose output holds the hardware.
pub(crate) const HARDWARE_SCRIPT: &str = "50-maas-01-commissioning";

/// The tag of the scripts that run on controllers.
const CONTROLLER_SCRIPT_TAG: &str = "deploy-info";

pub(crate) const PENDING: i64 = 0;
pub(crate) const PASSED: i64 = 2;
pub(crate) const FAILED: i64 = 3;
pub(crate) const ABORTED: i64 = 5;
/// The status of a node that has run no scripts.
pub(crate) const UNKNOWN: i64 = -1;

/// One run of one script.
#[derive(Clone, Debug)]
pub(crate) struct ScriptResult {
    pub(crate) id: u64,
    pub(crate) script: Arc<Script>,
    pub(crate) status: i64,
    /// The ID of the tested disk.
    pub(crate) disk: Option<u64>,
    /// The ID of the tested interface.
    pub(crate) interface: Option<u64>,
    pub(crate) suppressed: bool,
    pub(crate) updated: i64,
    /// The output of an injected test failure.
    pub(crate) output: Option<Arc<str>>,
    /// The end time, also used as the start time because agents report only on completion. `None` if pending or
    /// aborted.
    pub(crate) ended: Option<i64>,
}

/// Scripts that ran together.
#[derive(Clone, Debug)]
pub(crate) struct ScriptSet {
    pub(crate) id: u64,
    pub(crate) kind: u64,
    pub(crate) results: Vec<ScriptResult>,
    pub(crate) created: i64,
    /// When the machine's agent last reported.
    pub(crate) last_ping: Option<i64>,
}

/// Returns the combined status of several results, ignoring suppressed results.
pub(crate) fn combined_status<'r>(results: impl IntoIterator<Item = &'r ScriptResult>) -> i64 {
    // Statuses by precedence, unfinished before failed, each with the combined status that it produces.
    const STATUS_PRECEDENCE: [(i64, i64); 10] = [
        (1, 1),
        (10, 1),
        (7, 1),
        (PENDING, PENDING),
        (ABORTED, ABORTED),
        (FAILED, FAILED),
        (11, FAILED),
        (8, FAILED),
        (4, FAILED),
        (6, 6),
    ];
    let mut results = results.into_iter().peekable();
    if results.peek().is_none() {
        return UNKNOWN;
    }
    let counted = results.filter(|result| !result.suppressed);
    let place = |result: &ScriptResult| {
        STATUS_PRECEDENCE
            .iter()
            .position(|(own, _)| *own == result.status)
    };
    let worst = counted.filter_map(place).min();
    worst.map_or(PASSED, |place| STATUS_PRECEDENCE[place].1)
}

impl Node {
    /// The latest result of each script per disk or interface. An aborted run is omitted, and hides earlier runs.
    fn latest_results(&self) -> Vec<&ScriptResult> {
        let mut seen = Vec::new();
        let mut latest = Vec::new();
        let sets = self.results.iter().rev();
        for result in sets.flat_map(|set| set.results.iter().rev()) {
            let key = (&*result.script.name, result.disk, result.interface);
            if !seen.contains(&key) {
                seen.push(key);
                latest.push(result);
            }
        }
        latest.retain(|result| result.status != ABORTED);
        latest
    }

    /// The status codes for commissioning, all tests, and the CPU, memory, storage, network, interface and other tests.
    pub(crate) fn script_status_codes(&self) -> [i64; 8] {
        let latest = self.latest_results();
        let of = |kind: u64, hardware_type: Option<u64>| {
            let results = latest.iter().copied();
            combined_status(results.filter(|result| {
                result.script.kind == kind
                    && hardware_type.is_none_or(|wanted| result.script.hardware_type == wanted)
            }))
        };
        let network = of(TESTING, Some(4));
        [
            of(COMMISSIONING, None),
            of(TESTING, None),
            of(TESTING, Some(1)),
            of(TESTING, Some(2)),
            of(TESTING, Some(3)),
            network,
            network,
            of(TESTING, Some(0)),
        ]
    }

    /// The current script set of one type.
    pub(crate) fn current_script_set(&self, kind: u64) -> Option<&ScriptSet> {
        let field = SCRIPT_TYPES.iter().find(|(own, ..)| *own == kind)?.2;
        let id = self.own.get(field).and_then(Value::as_u64)?;
        self.results.iter().find(|set| set.id == id)
    }

    /// Whether tests are still to run.
    pub(crate) fn has_tests_left(&self) -> bool {
        let set = self.current_script_set(TESTING);
        set.is_some_and(|set| set.results.iter().any(|result| result.status == PENDING))
    }

    /// The script name and disk ID of each destructive test in the current set.
    pub(crate) fn destructive_tests(&self) -> Vec<(String, u64)> {
        let results = self.current_script_set(TESTING).into_iter();
        results
            .flat_map(|set| &set.results)
            .filter(|result| result.script.is_destructive)
            .filter_map(|result| Some((result.script.name.clone(), result.disk?)))
            .collect()
    }

    /// Removes the test results of a deleted disk.
    pub(crate) fn remove_disk_results(&mut self, disk: u64) {
        for set in &mut self.results {
            set.results.retain(|result| result.disk != Some(disk));
        }
    }

    /// The interfaces that network tests run on: those configured to get an address.
    fn tested_interfaces(&self) -> Vec<u64> {
        let interfaces = self.network.interfaces.iter();
        interfaces
            .filter(|own| own.enabled && self.network.children(own.id).next().is_none())
            .filter(|own| own.links.iter().any(|link| link.mode != LinkMode::LinkUp))
            .map(|own| own.id)
            .collect()
    }

    /// The display name of a result: the script, and its disk or interface.
    fn result_title(&self, result: &ScriptResult) -> String {
        let name = &result.script.name;
        let disk = result.disk.and_then(|id| self.storage.device(id));
        let interface = result.interface.and_then(|id| self.network.interface(id));
        match (disk, interface) {
            (Some(disk), _) => format!("{name} on {}", disk.name),
            (None, Some(interface)) => format!("{name} on {}", interface.name),
            (None, None) => name.clone(),
        }
    }
}

impl State {
    /// All scripts in the order of their IDs.
    pub(crate) fn scripts(&self) -> Vec<Arc<Script>> {
        let mut known = self.scripts.borrow_mut();
        let changes = self.store.changes;
        if known.as_ref().is_none_or(|(seen, _)| *seen != changes) {
            let rendered = self.objects_of(&SCRIPT).iter();
            let mut scripts: Vec<_> = rendered
                .map(|rendered| Arc::new(Script::new(self, rendered)))
                .collect();
            scripts.sort_by_key(|script| script.id);
            *known = Some((changes, scripts));
        }
        let scripts = known.iter().flat_map(|(_, scripts)| scripts);
        scripts.cloned().collect()
    }

    /// Creates a pending script set, with one run per disk or interface where needed. Aborts pending scripts of the
    /// same type.
    pub(crate) fn start_scripts(
        &mut self,
        at: usize,
        kind: u64,
        wanted: impl Fn(&Script) -> bool,
        disks: Option<&[u64]>,
    ) -> u64 {
        let scripts = if kind == INSTALLATION {
            vec![Arc::new(Script::installation_log())]
        } else {
            let mut scripts = self.scripts();
            scripts.retain(|script| script.kind == kind);
            scripts
        };

        self.resolve_pending_scripts(at, kind, ABORTED);
        let id = self.sequences.next("result");
        let node = &self.nodes[at];
        let all: Vec<u64> = node.storage.disks().map(|disk| disk.id).collect();
        let disks = disks.unwrap_or(&all);
        let interfaces = node.tested_interfaces();

        let mut results = Vec::new();
        for script in scripts.into_iter().filter(|script| wanted(script)) {
            let some = |ids: &[u64]| ids.iter().copied().map(Some).collect::<Vec<_>>();
            let mut runs = Vec::new();
            if script.has_parameter_type("storage") {
                runs.extend(some(disks).into_iter().map(|disk| (disk, None)));
            } else if script.has_parameter_type("interface") {
                runs.extend(some(&interfaces).into_iter().map(|own| (None, own)));
            }
            if runs.is_empty() {
                runs.push((None, None));
            }
            for (disk, interface) in runs {
                results.push(ScriptResult {
                    id: self.sequences.next("script result"),
                    script: Arc::clone(&script),
                    status: PENDING,
                    disk,
                    interface,
                    suppressed: false,
                    updated: self.now,
                    output: None,
                    ended: None,
                });
            }
        }

        self.nodes[at].results.push(ScriptSet {
            id,
            kind,
            results,
            created: self.now,
            last_ping: None,
        });
        id
    }

    /// Expands storage tests that were queued before disk discovery into one result per disk.
    pub(crate) fn expand_disk_tests(&mut self, at: usize) {
        let node = &mut self.nodes[at];
        let disks: Vec<u64> = node.storage.disks().map(|disk| disk.id).collect();
        let mut sets = node.results.iter_mut().rev();
        let Some(set) = sets.find(|set| set.kind == TESTING) else {
            return;
        };
        let mut results = Vec::new();
        for result in std::mem::take(&mut set.results) {
            if result.disk.is_some() || !result.script.has_parameter_type("storage") {
                results.push(result);
                continue;
            }
            for disk in &disks {
                results.push(ScriptResult {
                    id: self.sequences.next("script result"),
                    disk: Some(*disk),
                    ..result.clone()
                });
            }
        }
        set.results = results;
    }

    /// Rebuilds the script results of the recorded nodes, in their original order.
    pub(crate) fn rebuild_recorded_results(&mut self) {
        let current = |node: &Node| node.own.get(SCRIPT_TYPES[0].2).and_then(Value::as_u64);
        let mut order: Vec<(u64, usize)> = (0..self.nodes.len())
            .filter_map(|at| Some((current(&self.nodes[at])?, at)))
            .collect();
        order.sort_unstable();

        for (_, at) in order {
            let is_controller = self.nodes[at].is_controller();
            for (kind, field) in [
                (COMMISSIONING, "commissioning_status"),
                (TESTING, "testing_status"),
            ] {
                if kind == TESTING {
                    if is_controller {
                        continue;
                    }
                    // MAAS consumes IDs for a placeholder test before it discovers the disks.
                    self.sequences.next("script result");
                    self.sequences.next("script result");
                }

                let status = self.nodes[at].own.get(field).and_then(Value::as_i64);
                let status = status.unwrap_or(PENDING);
                let is_wanted = |script: &Script| match kind {
                    TESTING => script.name == DEFAULT_TEST,
                    _ => {
                        !is_controller || script.tags.iter().any(|tag| tag == CONTROLLER_SCRIPT_TAG)
                    }
                };
                let id = self.start_scripts(at, kind, is_wanted, None);

                let now = self.now;
                let node = &mut self.nodes[at];
                let field = SCRIPT_TYPES.iter().find(|(own, ..)| *own == kind);
                node.set(field.map_or("", |kind| kind.2), id);
                for result in node.results.iter_mut().flat_map(|set| &mut set.results) {
                    // In the recorded region, hardware was detected before the machines' statuses were set.
                    let is_known = result.script.name == HARDWARE_SCRIPT && !is_controller;
                    if result.status == PENDING && (status >= PASSED || is_known) {
                        result.status = if is_known { PASSED } else { status };
                        result.ended = Some(now);
                    }
                }
            }
        }

        for node in &mut self.nodes {
            node.own.retain(|field, _| {
                SCRIPT_STATUS_FIELDS
                    .iter()
                    .all(|(result, _)| result != field)
            });
        }
    }

    /// Finishes the latest script set of a type. In a failed commissioning, only the hardware script fails.
    pub(crate) fn finish_script_set(&mut self, at: usize, kind: u64, status: i64) {
        let now = self.now;
        let mut failing = match kind {
            TESTING => self.failing_tests.get_mut(self.nodes[at].hostname()),
            _ => None,
        };
        let node = &mut self.nodes[at];
        let Some(place) = node.results.iter().rposition(|set| set.kind == kind) else {
            return;
        };
        node.results[place].last_ping = Some(now);

        let mut changed = Vec::new();
        for result in &mut node.results[place].results {
            if result.status != PENDING {
                continue;
            }
            let gets_status = kind != COMMISSIONING || result.script.name == HARDWARE_SCRIPT;
            result.status = if gets_status { status } else { PASSED };
            let mut failing = failing.iter_mut().flat_map(|tests| tests.iter_mut());
            let failing = failing.find(|test| test.script == result.script.name);
            if let Some(test) = failing.filter(|test| test.times != Some(0)) {
                test.times = test.times.map(|times| times - 1);
                result.status = FAILED;
                result.output = Some(Arc::clone(&test.output));
            }
            result.updated = now;
            result.ended = Some(now);
            changed.push(result.clone());
        }

        for result in changed {
            let title = self.nodes[at].result_title(&result);
            let name = script_status_name(result.status);
            if result.status == PASSED {
                let description = format!("{title} changed status from 'Pending' to '{name}'");
                self.log_event(at, Level::Debug, "Script result", &description, None);
            } else {
                let description = format!("{title} {}", name.to_lowercase());
                self.log_event(at, Level::Info, "Script", &description, None);
            }
        }
    }

    /// Sets the status of pending scripts without logging events, as MAAS does when no agent has reported.
    pub(crate) fn resolve_pending_scripts(&mut self, at: usize, kind: u64, status: i64) {
        let now = self.now;
        let sets = self.nodes[at].results.iter_mut();
        let results = sets
            .filter(|set| set.kind == kind)
            .flat_map(|set| &mut set.results);
        for result in results.filter(|result| result.status == PENDING) {
            result.status = status;
            result.updated = now;
            result.ended = (status == PASSED).then_some(now);
        }
    }
}
