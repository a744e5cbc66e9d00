//! Replays a golden scenario: applies its events to its world, and records the decisions. Also used by `make generate`.
#![allow(dead_code, unreachable_pub, clippy::unwrap_used)]

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{
    Decision, Finding, NetworkInput, Pace, Request, Severity, Simulation, State, Verb, Verdict,
    World, admit, canonical_json, decide, plan_network, validate,
};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Golden {
    pub about: String,
    pub world: World,
    #[serde(default)]
    pub events: Vec<Event>,
    pub expected: Vec<String>,
    #[serde(default)]
    pub must: Must,
    #[serde(default)]
    pub steps: Vec<Shown>,
}

/// An external event that occurs `delay_s` after the token `after` appears.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Event {
    #[serde(default)]
    pub after: String,
    #[serde(default)]
    pub delay_s: u32,
    #[serde(default)]
    pub delay_ms: u32,
    #[serde(default)]
    pub cluster: String,
    /// Exact texts that the response must contain.
    #[serde(default)]
    pub says: Vec<String>,
    #[serde(flatten)]
    pub what: What,
}

impl Event {
    fn total_delay_ms(&self) -> i64 {
        i64::from(self.delay_s) * 1000 + i64::from(self.delay_ms)
    }
}

#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum What {
    NodeFails(String),
    NodeHeals(String),
    DeployFails(String),
    Delete(bool),
    Abort(bool),
    /// Calls `admit`. An accepted request updates the desired state.
    Admit(Box<Request>),
    Validate(bool),
    PlanNetwork(bool),
    /// Sets values of the world by JSON pointer; `…/-` appends to a list.
    Patch(BTreeMap<String, serde_json::Value>),
}

#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct Must {
    pub duration_s: Option<u32>,
    pub held_max: BTreeMap<String, u32>,
    pub available_min: BTreeMap<String, u32>,
    pub state: Option<State>,
    pub wakeup: Option<bool>,
    /// The wake-up of the first decision, in seconds from the start.
    pub first_wakeup_s: Option<i64>,
    /// Diagnostics that must appear during the replay, with their arguments.
    pub diagnostics: Vec<String>,
    /// Rules that at least one explanation must cite.
    pub rules: Vec<String>,
    /// Whether the outcome depends on memory. After a memory loss, I-A4 counts only new failures.
    pub memory_matters: bool,
    pub conditions: Vec<String>,
    /// Conditions and queue positions that must appear: `c1 QueuedBehindPcg{"position":1}`, `c1 queue 1`.
    pub seen: Vec<String>,
    /// Prefixes of conditions and queue positions that must never appear.
    pub never_seen: Vec<String>,
    /// Action verbs that must never appear.
    pub never: Vec<String>,
    /// Texts that at least one explanation must contain.
    pub explains: Vec<String>,
    /// Final states of individual clusters.
    pub states: BTreeMap<String, State>,
    /// Final revision of each node, keyed like "c1/w-4".
    pub revisions: BTreeMap<String, String>,
}

/// A decision in human-readable form.
#[derive(Clone, Debug, Deserialize, Serialize, PartialEq, Eq)]
pub struct Shown {
    pub at_s: i64,
    pub actions: Vec<String>,
    pub explain: Vec<String>,
}

pub struct Replay {
    pub tokens: Vec<String>,
    pub steps: Vec<Shown>,
    pub bytes: Vec<String>,
    /// Worlds that produced a new action or explanation, each with the index of its decision in `bytes`.
    pub worlds: Vec<(usize, World)>,
    pub last: Decision,
    pub world: World,
    pub first_wakeup_s: Option<i64>,
    pub diagnostics: BTreeSet<String>,
    pub rules: BTreeSet<String>,
    pub seen: BTreeSet<String>,
    pub verbs: BTreeSet<String>,
    pub explains: BTreeSet<String>,
    /// Responses to requests, without list indexes.
    pub answers: Vec<String>,
    /// Expected texts that the responses lacked.
    pub unsaid: Vec<String>,
    pub duration_s: i64,
    pub held_max: BTreeMap<String, u32>,
    pub available_min: BTreeMap<String, u32>,
}

/// Converts a decision to tokens. `waits` holds each pool's last wait reason, so that each wait yields only one token.
fn decision_tokens(
    w: &World,
    d: &Decision,
    waits: &mut BTreeMap<String, &'static str>,
) -> Vec<String> {
    let joined = |id: &str| {
        w.observed
            .nodes
            .iter()
            .any(|n| n.id == id && n.joined_ms.is_some())
    };
    let mut out = Vec::new();
    for a in &d.actions {
        let node = a.node().unwrap_or("");
        out.extend(match &a.verb {
            Verb::Allocate { .. } => Some(format!("+{node}")),
            Verb::Record {
                node: Some(node), ..
            } => Some(format!("{node}✓")),
            Verb::Drain { .. } => Some(format!("-{node}")),
            Verb::Release { .. } if joined(node) => Some(format!("{node}✗")),
            Verb::Release { .. } => Some(format!("{node}_discarded")),
            Verb::CancelDrain { .. } => Some(format!("↺{node}")),
            Verb::PowerOn { .. } => Some(format!("on_{node}")),
            Verb::PowerCycle { .. } => Some(format!("cycle_{node}")),
            Verb::FinishDeleted { .. } => Some("deleted".to_owned()),
            _ => None,
        });
    }
    for e in d.explain.iter().filter(|e| e.verdict != Verdict::Did) {
        let wait = match (e.facts.contains_key("ceiling"), e.facts.get("returning")) {
            (false, None) => continue,
            (false, Some(n)) if n == 0 => "⏳CapacityShort",
            _ => "⏳R",
        };
        if waits.insert(e.subject.clone(), wait) != Some(wait) {
            out.push(wait.to_owned());
        }
    }
    for a in d
        .actions
        .iter()
        .filter(|a| matches!(a.verb, Verb::Allocate { .. }))
    {
        waits.remove(&format!(
            "{}/{}",
            a.cluster().unwrap_or(""),
            a.pool().unwrap_or("")
        ));
    }
    out
}

/// Replays the scenario. `arrange` reorders each world, memory is cleared at step `wipe_at`, and `judge` checks each
/// decision.
pub fn replay(
    golden: &Golden,
    arrange: impl Fn(&mut World),
    wipe_at: Option<usize>,
    judge: impl Fn(&World, &Decision),
) -> Replay {
    let mut sim = Simulation::new(golden.world.clone(), Pace::P50);
    let start = sim.world.now_ms;
    let mut events: Vec<(Event, Option<i64>)> = golden
        .events
        .iter()
        .map(|e| {
            (
                e.clone(),
                e.after.is_empty().then_some(start + e.total_delay_ms()),
            )
        })
        .collect();
    let mut r = Replay {
        tokens: Vec::new(),
        steps: Vec::new(),
        bytes: Vec::new(),
        worlds: Vec::new(),
        last: Decision::default(),
        world: golden.world.clone(),
        first_wakeup_s: None,
        diagnostics: BTreeSet::new(),
        rules: BTreeSet::new(),
        seen: BTreeSet::new(),
        verbs: BTreeSet::new(),
        explains: BTreeSet::new(),
        answers: Vec::new(),
        unsaid: Vec::new(),
        duration_s: 0,
        held_max: BTreeMap::new(),
        available_min: BTreeMap::new(),
    };
    let (mut quiet, mut waits) = (0, BTreeMap::new());
    for e in golden
        .events
        .iter()
        .filter(|e| e.after.is_empty() && e.total_delay_ms() == 0)
    {
        apply_event(&mut sim, e, &arrange, &mut r);
    }
    events.retain(|(e, _)| !e.after.is_empty() || e.total_delay_ms() > 0);
    for step in 0..2000 {
        if wipe_at == Some(step) {
            sim.world.memory = lifecycle_core::Memory::default();
        }
        let mut seen = sim.world.clone();
        arrange(&mut seen);
        let d = decide(&seen);
        judge(&sim.world, &d);
        if r.bytes.is_empty() {
            r.first_wakeup_s = d.next_wakeup_ms.map(|t| (t - start) / 1000);
        }
        r.bytes.push(canonical_json(&d).unwrap());
        r.diagnostics.extend(
            d.diagnostics
                .iter()
                .map(|x| format!("{:?}{}", x.code, canonical_json(&x.args).unwrap())),
        );
        r.rules.extend(d.explain.iter().map(|e| e.rule.clone()));
        r.verbs
            .extend(d.actions.iter().map(|a| a.verb.name().to_owned()));
        r.explains
            .extend(d.explain.iter().map(|e| e.message.clone()));
        for (id, s) in statuses(&d) {
            r.seen.extend(
                s.conditions
                    .iter()
                    .map(|c| format!("{id} {:?}{}", c.code, canonical_json(&c.args).unwrap())),
            );
            r.seen
                .extend(s.queue_position.map(|n| format!("{id} queue {n}")));
            for (pool, p) in &s.pools {
                let key = format!("{id}/{pool}");
                let most = r.held_max.entry(key.clone()).or_insert(0);
                *most = (*most).max(p.held);
                let least = r.available_min.entry(key).or_insert(p.available);
                *least = (*least).min(p.available);
            }
        }
        for token in decision_tokens(&sim.world, &d, &mut waits) {
            let at = sim.world.now_ms;
            for (e, due) in events
                .iter_mut()
                .filter(|(e, due)| due.is_none() && e.after == token)
            {
                *due = Some(at + e.total_delay_ms());
            }
            r.tokens.push(token);
        }
        let explain: Vec<String> = d
            .explain
            .iter()
            .map(|e| format!("{} {}: {}", e.subject, e.rule, e.message))
            .collect();
        let shown = Shown {
            at_s: (sim.world.now_ms - start) / 1000,
            actions: d.actions.iter().map(|a| a.id.clone()).collect(),
            explain,
        };
        let same = r.steps.last().is_some_and(|l| {
            l.actions.is_empty() && shown.actions.is_empty() && l.explain == shown.explain
        });
        if !same {
            r.steps.push(shown);
            if wipe_at.is_none() {
                r.worlds.push((r.bytes.len() - 1, seen));
            }
        }
        sim.world.memory = d.memory.clone();
        for a in &d.actions {
            sim.execute(a);
        }
        if !d.actions.is_empty() {
            r.duration_s = (sim.world.now_ms - start) / 1000;
            quiet = 0;
            r.last = d;
            continue;
        }
        quiet += 1;
        let event = events.iter().filter_map(|(_, due)| *due).min();
        let effect = sim.next_effect_ms();
        let next = [event, effect, d.next_wakeup_ms]
            .into_iter()
            .flatten()
            .min();
        r.last = d;
        let Some(next) = next.filter(|_| quiet < 40) else {
            break;
        };
        sim.advance(next.max(sim.world.now_ms));
        let now = sim.world.now_ms;
        let (due, rest): (Vec<_>, Vec<_>) = events
            .into_iter()
            .partition(|(_, due)| due.is_some_and(|t| t <= now));
        events = rest;
        for (e, _) in due {
            quiet = 0;
            apply_event(&mut sim, &e, &arrange, &mut r);
        }
    }
    r.world = sim.world;
    r
}

/// Iterates over the statuses of clusters and gateways.
pub fn statuses(d: &Decision) -> impl Iterator<Item = (&String, &lifecycle_core::Status)> {
    d.status.clusters.iter().chain(&d.status.pcgs)
}

fn record_findings(findings: &[Finding], r: &mut Replay) {
    r.answers.extend(
        findings
            .iter()
            .map(|f| format!("{} {}", f.code.as_str(), f.message)),
    );
    r.tokens.extend(findings.iter().map(|f| {
        let sign = if f.severity == Severity::Error {
            "⛔"
        } else {
            "⚠"
        };
        format!("{sign}{}", f.code.as_str())
    }));
}

/// Calls the engine function that the event names, and records its response.
fn call_engine(
    sim: &mut Simulation,
    what: &What,
    arrange: &impl Fn(&mut World),
    r: &mut Replay,
) -> String {
    let mut seen = sim.world.clone();
    arrange(&mut seen);
    match what {
        What::Admit(request) => match admit(request, &seen) {
            Ok(admission) => {
                r.tokens.push("accepted".to_owned());
                record_findings(&admission.warnings, r);
                sim.world.desired = admission.desired;
                canonical_json(&admission.warnings).unwrap()
            }
            Err(refusal) => {
                r.tokens.push(format!("⛔{}", refusal.code.as_str()));
                r.answers
                    .push(format!("{} {}", refusal.code.as_str(), refusal.message));
                canonical_json(&refusal).unwrap()
            }
        },
        What::Validate(_) => {
            let findings = validate(&seen.desired);
            record_findings(&findings, r);
            canonical_json(&findings).unwrap()
        }
        What::PlanNetwork(_) => {
            let mut input = NetworkInput::default();
            input.desired = seen.desired.clone();
            input.subnets = seen.observed.subnets.clone();
            input.policy = seen.policy.clone();
            let plan = plan_network(&input);
            for (id, n) in &plan.owners {
                r.tokens.push(format!("{id}={}/{}", n.steady, n.peak));
            }
            record_findings(&plan.findings, r);
            canonical_json(&plan).unwrap()
        }
        _ => String::new(),
    }
}

/// Sets one value of the world.
fn patch_world(world: &mut World, pointer: &str, value: &serde_json::Value) {
    let mut all = serde_json::to_value(&*world).unwrap();
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    let place = all
        .pointer_mut(parent)
        .unwrap_or_else(|| panic!("there is no {parent}"));
    match place {
        serde_json::Value::Array(list) if key == "-" => list.push(value.clone()),
        serde_json::Value::Array(list) => list[key.parse::<usize>().unwrap()] = value.clone(),
        serde_json::Value::Object(map) => {
            map.insert(key.to_owned(), value.clone());
        }
        _ => panic!("{parent} has no members"),
    }
    *world = serde_json::from_value(all).unwrap();
}

fn apply_event(sim: &mut Simulation, e: &Event, arrange: &impl Fn(&mut World), r: &mut Replay) {
    let now = sim.world.now_ms;
    match &e.what {
        What::NodeFails(node) => sim.fail_node(&e.cluster, node),
        What::NodeHeals(node) => sim.heal_node(&e.cluster, node),
        What::DeployFails(node) => sim.fail_deploy(&e.cluster, node),
        What::Patch(values) => {
            for (pointer, value) in values {
                patch_world(&mut sim.world, pointer, value);
            }
        }
        What::Admit(_) | What::Validate(_) | What::PlanNetwork(_) => {
            let answer = call_engine(sim, &e.what, arrange, r);
            let unsaid = e.says.iter().filter(|s| !answer.contains(*s));
            r.unsaid
                .extend(unsaid.map(|s| format!("{s:?} is not in {answer}")));
        }
        What::Delete(_) | What::Abort(_) => {
            let c = sim
                .world
                .desired
                .clusters
                .iter_mut()
                .find(|c| c.id == e.cluster)
                .unwrap();
            if matches!(e.what, What::Delete(_)) {
                c.delete_requested_ms = Some(now);
            } else {
                c.abort_requested_ms = Some(now);
            }
        }
    }
}
