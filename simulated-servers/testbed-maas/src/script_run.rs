//! Pending and completed script runs on a node, with their results.

use std::sync::Arc;

use serde_json::{Map, Value};

use super::event::Level;
use super::network::Mode;
use super::node::Node;
use super::node_view::{RESULTS, result_name};
use super::object::script::SCRIPT;
use super::state::{State, items};

/// What a run needs to know of its script.
#[derive(Debug, Default)]
pub(crate) struct Script {
    /// None has the number 0: it belongs to the installer.
    pub(crate) id: u64,
    /// The number of its text.
    pub(crate) version: Option<u64>,
    pub(crate) name: String,
    pub(crate) kind: u64,
    pub(crate) hardware_type: u64,
    pub(crate) tags: Vec<String>,
    /// Whether it writes on what it tests.
    pub(crate) is_destructive: bool,
    /// Whether the machine's own network is set up for it.
    pub(crate) needs_network: bool,
    pub(crate) parameters: Map<String, Value>,
    pub(crate) timeout: String,
}

impl Script {
    fn new(state: &State, shown: &Value) -> Self {
        let number = |field: &str| shown[field].as_u64().unwrap_or_default();
        let text = |field: &str| shown[field].as_str().unwrap_or_default().to_owned();
        let tags = items(&shown["tags"]).iter();
        let mut parameters = shown["parameters"].as_object().cloned().unwrap_or_default();
        // What is called like a setting has its value; what has none is not passed on.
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
            version: shown["history"][0]["id"].as_u64(),
            name: text("name"),
            kind: number("type"),
            hardware_type: number("hardware_type"),
            tags: tags
                .filter_map(|tag| tag.as_str().map(str::to_owned))
                .collect(),
            is_destructive: shown["destructive"] == true,
            needs_network: shown["apply_configured_networking"] == true,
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

    /// Whether a form means it: by its name, its number or one of its tags.
    pub(crate) fn is_called(&self, name: &str) -> bool {
        self.name == name || self.id.to_string() == name || self.tags.iter().any(|tag| tag == name)
    }

    fn takes(&self, kind: &str) -> bool {
        let mut parameters = self.parameters.values();
        parameters.any(|parameter| parameter["type"] == kind)
    }
}

pub(crate) const COMMISSIONING: u64 = 0;
pub(crate) const INSTALLATION: u64 = 1;
pub(crate) const TESTING: u64 = 2;
pub(crate) const RELEASE: u64 = 3;

/// The kinds of scripts: number, name, and which field of a node names the run that counts, if one does.
pub(crate) const KINDS: [(u64, &str, &str); 4] = [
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

/// What is tested when nothing is said.
pub(crate) const USUAL_TEST: &str = "smartctl-validate";

/// The script whose output holds the hardware.
pub(crate) const HARDWARE: &str = "50-maas-01-commissioning";

/// The tag of the scripts that run on controllers.
const FOR_CONTROLLERS: &str = "deploy-info";

pub(crate) const PENDING: i64 = 0;
pub(crate) const PASSED: i64 = 2;
pub(crate) const FAILED: i64 = 3;
pub(crate) const ABORTED: i64 = 5;
/// What a node shows that ran no script.
pub(crate) const UNKNOWN: i64 = -1;

/// One run of one script.
#[derive(Clone, Debug)]
pub(crate) struct ScriptResult {
    pub(crate) id: u64,
    pub(crate) script: Arc<Script>,
    pub(crate) status: i64,
    /// The disk it looked at.
    pub(crate) disk: Option<u64>,
    /// The interface it looked at.
    pub(crate) interface: Option<u64>,
    pub(crate) suppressed: bool,
    pub(crate) updated: i64,
    /// What it printed, if that is told here.
    pub(crate) output: Option<Arc<str>>,
    /// Agents report a script when it is over, which is also taken for its beginning. One that was aborted never ended.
    pub(crate) ended: Option<i64>,
}

/// Scripts that ran together.
#[derive(Clone, Debug)]
pub(crate) struct ScriptSet {
    pub(crate) id: u64,
    pub(crate) kind: u64,
    pub(crate) results: Vec<ScriptResult>,
    pub(crate) created: i64,
    /// When the machine's agent was last heard of.
    pub(crate) last_ping: Option<i64>,
}

/// What several results come to. Suppressed ones do not count.
pub(crate) fn overall<'r>(results: impl IntoIterator<Item = &'r ScriptResult>) -> i64 {
    // What is not over yet counts first, then what went wrong; each with what it is called then.
    const ORDER: [(i64, i64); 10] = [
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
    let place = |result: &ScriptResult| ORDER.iter().position(|(own, _)| *own == result.status);
    let worst = counted.filter_map(place).min();
    worst.map_or(PASSED, |place| ORDER[place].1)
}

impl Node {
    /// What each script came to when it last ran on the same disk or interface. Aborted runs hide the earlier ones.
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

    /// The results that a node shows: of commissioning, of all tests, and of those of the processor, memory, disks, network (twice) and others.
    pub(crate) fn result_codes(&self) -> [i64; 8] {
        let latest = self.latest_results();
        let of = |kind: u64, hardware_type: Option<u64>| {
            let results = latest.iter().copied();
            overall(results.filter(|result| {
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

    /// The run of one kind that counts.
    pub(crate) fn current_set(&self, kind: u64) -> Option<&ScriptSet> {
        let field = KINDS.iter().find(|(own, ..)| *own == kind)?.2;
        let id = self.own.get(field).and_then(Value::as_u64)?;
        self.results.iter().find(|set| set.id == id)
    }

    /// Whether tests are still to run.
    pub(crate) fn has_tests_left(&self) -> bool {
        let set = self.current_set(TESTING);
        set.is_some_and(|set| set.results.iter().any(|result| result.status == PENDING))
    }

    /// The tests that write on the disks they were last started for, each with a disk.
    pub(crate) fn destructive_tests(&self) -> Vec<(String, u64)> {
        let results = self.current_set(TESTING).into_iter();
        results
            .flat_map(|set| &set.results)
            .filter(|result| result.script.is_destructive)
            .filter_map(|result| Some((result.script.name.clone(), result.disk?)))
            .collect()
    }

    /// Results of tests go with the disk that they are about.
    pub(crate) fn forget_tests(&mut self, disk: u64) {
        for set in &mut self.results {
            set.results.retain(|result| result.disk != Some(disk));
        }
    }

    /// The interfaces that a test of the network is for: those with an address.
    fn tested_interfaces(&self) -> Vec<u64> {
        let interfaces = self.network.interfaces.iter();
        interfaces
            .filter(|own| own.enabled && self.network.children(own.id).next().is_none())
            .filter(|own| own.links.iter().any(|link| link.mode != Mode::LinkUp))
            .map(|own| own.id)
            .collect()
    }

    /// What a result is called: the script with the disk or interface that it is about.
    fn title(&self, result: &ScriptResult) -> String {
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
    /// All scripts in the order of their numbers.
    pub(crate) fn scripts(&self) -> Vec<Arc<Script>> {
        let mut known = self.scripts.borrow_mut();
        let changes = self.store.changes;
        if known.as_ref().is_none_or(|(seen, _)| *seen != changes) {
            let shown = self.all(&SCRIPT).iter();
            let mut scripts: Vec<_> = shown
                .map(|shown| Arc::new(Script::new(self, shown)))
                .collect();
            scripts.sort_by_key(|script| script.id);
            *known = Some((changes, scripts));
        }
        let scripts = known.iter().flat_map(|(_, scripts)| scripts);
        scripts.cloned().collect()
    }

    /// Notes that scripts are about to run on a node; of those that test disks or interfaces, one run for each. Whatever of the kind was still to run is
    /// aborted.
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
        self.settle_scripts(at, kind, ABORTED);
        let id = self.sequences.next("result");
        let node = &self.nodes[at];
        let all: Vec<u64> = node.storage.disks().map(|disk| disk.id).collect();
        let disks = disks.unwrap_or(&all);
        let interfaces = node.tested_interfaces();
        let mut results = Vec::new();
        for script in scripts.into_iter().filter(|script| wanted(script)) {
            let some = |ids: &[u64]| ids.iter().copied().map(Some).collect::<Vec<_>>();
            let mut runs = Vec::new();
            if script.takes("storage") {
                runs.extend(some(disks).into_iter().map(|disk| (disk, None)));
            } else if script.takes("interface") {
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

    /// Tests of disks were noted before any disk was known: now there is one for each.
    pub(crate) fn note_disk_tests(&mut self, at: usize) {
        let node = &mut self.nodes[at];
        let disks: Vec<u64> = node.storage.disks().map(|disk| disk.id).collect();
        let mut sets = node.results.iter_mut().rev();
        let Some(set) = sets.find(|set| set.kind == TESTING) else {
            return;
        };
        let mut results = Vec::new();
        for result in std::mem::take(&mut set.results) {
            if result.disk.is_some() || !result.script.takes("storage") {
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

    /// The results that the recorded nodes show: their scripts ran one node after the other.
    pub(crate) fn recall_results(&mut self) {
        let current = |node: &Node| node.own.get(KINDS[0].2).and_then(Value::as_u64);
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
                    // A test is noted once before the disks are known.
                    self.sequences.next("script result");
                    self.sequences.next("script result");
                }
                let status = self.nodes[at].own.get(field).and_then(Value::as_i64);
                let status = status.unwrap_or(PENDING);
                let is_wanted = |script: &Script| match kind {
                    TESTING => script.name == USUAL_TEST,
                    _ => !is_controller || script.tags.iter().any(|tag| tag == FOR_CONTROLLERS),
                };
                let id = self.start_scripts(at, kind, is_wanted, None);
                let now = self.now;
                let node = &mut self.nodes[at];
                let field = KINDS.iter().find(|(own, ..)| *own == kind);
                node.set(field.map_or("", |kind| kind.2), id);
                for result in node.results.iter_mut().flat_map(|set| &mut set.results) {
                    // The hardware was known before the machines were given a status.
                    let is_known = result.script.name == HARDWARE && !is_controller;
                    if result.status == PENDING && (status >= PASSED || is_known) {
                        result.status = if is_known { PASSED } else { status };
                        result.ended = Some(now);
                    }
                }
            }
        }
        for node in &mut self.nodes {
            node.own
                .retain(|field, _| RESULTS.iter().all(|(result, _)| result != field));
        }
    }

    /// The scripts of one kind that were started last are over. If they failed, it was the one that looks at the hardware.
    pub(crate) fn end_scripts(&mut self, at: usize, kind: u64, status: i64) {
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
            let is_to_blame = kind != COMMISSIONING || result.script.name == HARDWARE;
            result.status = if is_to_blame { status } else { PASSED };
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
            let (title, name) = (self.nodes[at].title(&result), result_name(result.status));
            if result.status == PASSED {
                let description = format!("{title} changed status from 'Pending' to '{name}'");
                self.event(at, Level::Debug, "Script result", &description, None);
            } else {
                let description = format!("{title} {}", name.to_lowercase());
                self.event(at, Level::Info, "Script", &description, None);
            }
        }
    }

    /// Gives what is still to run of one kind a status without a word, as MAAS does where no agent has reported.
    pub(crate) fn settle_scripts(&mut self, at: usize, kind: u64, status: i64) {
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
