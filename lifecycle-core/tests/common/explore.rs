//! Breadth-first search of every state that a world can reach if the allowed faults occur at any time. Checks the
//! invariants in each state and on each transition. `liveness` checks the final states.
use std::borrow::Cow;
use std::collections::{HashMap, HashSet, VecDeque};
use std::hash::{BuildHasherDefault, DefaultHasher, Hash, Hasher};

use lifecycle_core::{
    Decision, Drain, DrainBy, MachineStatus, Memory, Millis, Pace, PendingAction, Power, Request,
    Simulation, Tri, World, admit, canonical_json, decide,
};

use serde_json::{Value, json};

use super::invariants;
use super::key;
use super::liveness::{self, Step};

/// A kind of fault that the search can inject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A node and its etcd member fail permanently.
    Node,
    /// A node and its etcd member fail temporarily, and recover without help.
    Spell,
    /// A node's kubelet stops, but its etcd member keeps running.
    Kubelet,
    /// A deployment fails, or a learner stops.
    Creation,
    /// A node's machine loses power.
    Power,
    /// A release fails.
    Return,
    /// etcd is temporarily unreadable.
    Blind,
    /// The machine list or a cluster's node list is temporarily unreadable.
    Unread,
    /// A machine fails to power off when it is released, so its node keeps running.
    StaysOn,
    /// An operator drains a node, and may uncordon it later.
    Hand,
}

/// A user request that can occur once, in any state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UserRequest {
    /// All clusters are deleted.
    Delete,
    /// All clusters are aborted.
    Abort,
    /// The gateway is deleted, if that is admitted.
    DeleteGateway,
    /// This cluster is deleted.
    DeleteOne(&'static str),
}

/// An initial world, with the faults and requests that can occur in it.
#[derive(Clone, Debug)]
pub struct Scope {
    pub name: String,
    pub world: World,
    pub faults: u32,
    pub kinds: &'static [Fault],
    pub ask: Option<UserRequest>,
    /// Nodes that have permanently failed at the start.
    pub broken: Vec<(&'static str, &'static str)>,
    /// Memory is lost once, in any state.
    pub forget: bool,
    /// Whether one decision, in any state, can use an observation that is one step old.
    pub late: bool,
    /// Whether every final state must be converged. Otherwise, a blocked state with an explanation is also accepted.
    pub must_converge: bool,
    /// Whether to compare complete states instead of their reduced [`key`].
    pub exact: bool,
}

impl Scope {
    pub fn new(name: impl Into<String>, world: World) -> Self {
        Self {
            name: name.into(),
            world,
            faults: 0,
            kinds: &[Fault::Node],
            ask: None,
            broken: Vec::new(),
            forget: false,
            late: false,
            must_converge: false,
            exact: false,
        }
    }

    pub fn with_faults(mut self, n: u32, kinds: &'static [Fault]) -> Self {
        (self.faults, self.kinds) = (n, kinds);
        self
    }

    pub fn with_request(mut self, ask: UserRequest) -> Self {
        self.ask = Some(ask);
        self
    }

    pub fn with_memory_loss(mut self) -> Self {
        self.forget = true;
        self
    }

    pub fn with_stale_observation(mut self) -> Self {
        self.late = true;
        self
    }

    pub fn must_converge(mut self) -> Self {
        self.must_converge = true;
        self
    }

    pub fn with_exact_states(mut self) -> Self {
        self.exact = true;
        self
    }

    /// Describes the scope.
    pub fn title(&self) -> String {
        let mut title = format!("{}, faults {}", self.name, self.faults);
        if self.faults > 0 && self.kinds != [Fault::Node] {
            title += &format!(" {:?}", self.kinds);
        }
        if let Some(ask) = self.ask {
            title += &format!(", {ask:?} anywhere");
        }
        if self.forget {
            title += ", memory lost anywhere";
        }
        if self.late {
            title += ", a view one step old anywhere";
        }
        title
    }

    fn initial_event_budget(&self) -> RemainingEvents {
        RemainingEvents {
            faults: self.faults,
            ask: self.ask.is_some(),
            forget: self.forget,
            late: self.late,
        }
    }

    pub fn initial_state(&self) -> State {
        let mut sim = Simulation::new(self.world.clone(), Pace::P50);
        for (cluster, node) in &self.broken {
            sim.fail_node(cluster, node);
        }
        State::new(sim, self.initial_event_budget(), self.exact)
    }

    /// Returns whether no fault has occurred yet.
    pub fn is_fault_free(&self, s: &State) -> bool {
        s.left.faults == self.faults && self.broken.is_empty()
    }

    /// Returns the external events that can occur next.
    fn external_events(&self, s: &State) -> Vec<Event> {
        let mut out = Vec::new();
        if s.left.faults > 0 {
            self.collect_fault_events(&s.sim.world, &mut out);
        }
        let o = &s.sim.world.observed;
        if o.etcd.values().any(|v| !v.reachable) {
            out.push(Event::Sees);
        }
        if !o.unread.is_empty() {
            out.push(Event::Reads);
        }
        let his = o.nodes.iter().filter(|n| n.drain.by == DrainBy::Operator);
        out.extend(his.map(|n| Event::GivesBack(n.cluster.clone(), n.id.clone())));
        if self.kinds.contains(&Fault::Spell) {
            let broken = s
                .sim
                .failed_nodes()
                .map(|(c, n)| Event::Heals(c.into(), n.into()));
            out.extend(broken);
        }
        if s.left.ask {
            out.extend(self.ask.map(Event::Asked));
        }
        if s.left.forget {
            out.push(Event::Forgets);
        }
        out
    }

    fn collect_fault_events(&self, w: &World, out: &mut Vec<Event>) {
        let o = &w.observed;
        let machine = |id: &Option<String>| {
            o.machines
                .iter()
                .find(|m| Some(&m.system_id) == id.as_ref())
        };
        for n in &o.nodes {
            let learner = o
                .etcd
                .get(&n.cluster)
                .is_some_and(|v| v.members.iter().any(|m| m.learner && m.name == n.id));
            let (c, id) = (|| n.cluster.clone(), || n.id.clone());
            let m = machine(&n.system_id);
            let status = m.map(|m| m.status);
            let on = m.is_some_and(|m| m.power == Power::On);
            for kind in self.kinds {
                match kind {
                    Fault::Node | Fault::Spell if n.ready.is_true() => {
                        out.push(Event::Fails(c(), id()));
                    }
                    Fault::Kubelet if n.ready.is_true() => out.push(Event::KubeletFails(c(), id())),
                    Fault::Power if n.ready.is_true() && on => {
                        out.push(Event::PowerFails(c(), id()));
                    }
                    Fault::Hand if n.joined_ms.is_some() && n.drain.by == DrainBy::None => {
                        out.push(Event::Takes(c(), id()));
                    }
                    Fault::StaysOn if status == Some(MachineStatus::Releasing) => {
                        out.push(Event::StaysOn(c(), id()));
                    }
                    Fault::Creation if learner => out.push(Event::Fails(c(), id())),
                    Fault::Creation if status == Some(MachineStatus::Deploying) => {
                        out.push(Event::DeployFails(c(), id()));
                    }
                    _ => {}
                }
            }
        }
        if self.kinds.contains(&Fault::Return) {
            let releasing = |m: &&lifecycle_core::Machine| m.status == MachineStatus::Releasing;
            let stuck = o.machines.iter().filter(releasing);
            out.extend(stuck.map(|m| Event::ReleaseFails(m.system_id.clone())));
        }
        if self.kinds.contains(&Fault::Unread) && o.unread.is_empty() {
            let nodes = w.desired.clusters.iter().map(|c| format!("nodes/{}", c.id));
            let sources = nodes.chain(["machines".to_owned()]);
            out.extend(sources.map(Event::Unread));
        }
        if self.kinds.contains(&Fault::Blind) && o.etcd.values().all(|v| v.reachable) {
            out.push(Event::Blind);
        }
    }

    /// Returns every event that can occur next. `decide` is part of [`Event::Step`].
    pub fn possible_events(&self, s: &State) -> Vec<Event> {
        let outside = self.external_events(s);
        let mut out = Vec::with_capacity(2 * outside.len() + 2);
        out.push(Event::Step);
        if s.left.late {
            out.push(Event::Late(None));
            let fails = outside.iter().filter(|e| e.is_fault());
            out.extend(fails.map(|e| Event::Late(Some(Box::new(e.clone())))));
        }
        out.extend(outside);
        out
    }

    /// Returns the state after an event, or `None` if nothing more can happen.
    pub fn successor_state(&self, s: &State, event: &Event) -> Option<State> {
        let d = matches!(event, Event::Step | Event::Late(_))
            .then(|| decide(&observed_world(&s.sim.world)));
        self.successor_with_decision(s, event, d.as_ref())
    }

    /// Like `successor_state`, but takes the precomputed decision that `Step` and `Late` need.
    fn successor_with_decision(
        &self,
        s: &State,
        event: &Event,
        d: Option<&Decision>,
    ) -> Option<State> {
        let mut sim = s.sim.clone();
        let mut left = s.left;
        match event {
            Event::Step => execute_or_advance(&mut sim, d?, MAX_WAIT_MS)?,
            Event::Late(fault) => {
                left.late = false;
                step_on_stale_observation(&mut sim, fault.as_deref(), d?)?;
                left.faults -= u32::from(fault.is_some());
            }
            Event::Asked(what) => {
                apply_request(&mut sim.world, *what)?;
                left.ask = false;
            }
            Event::Forgets => {
                sim.world.memory = Memory::default();
                left.forget = false;
            }
            outside => {
                apply_event(&mut sim, outside);
                left.faults -= u32::from(outside.is_fault());
            }
        }
        Some(State::new(sim, left, self.exact))
    }
}

/// A state transition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// Makes and executes a decision. Without actions, time advances to the next effect or wake-up.
    Step,
    /// A decision on a stale observation, which misses either a fault or the effects of the previous step.
    Late(Option<Box<Event>>),
    Fails(String, String),
    Heals(String, String),
    KubeletFails(String, String),
    PowerFails(String, String),
    DeployFails(String, String),
    ReleaseFails(String),
    Blind,
    Sees,
    Unread(String),
    Reads,
    StaysOn(String, String),
    Takes(String, String),
    GivesBack(String, String),
    Asked(UserRequest),
    Forgets,
}

impl Event {
    /// Returns the event's kind, without cluster or node names.
    fn kind(&self) -> String {
        match self {
            Self::Late(Some(fault)) => format!("late {}", fault.kind()),
            other => {
                let text = format!("{other:?}");
                text.split('(').next().unwrap_or("").to_owned()
            }
        }
    }

    fn is_fault(&self) -> bool {
        matches!(
            self,
            Self::Fails(..)
                | Self::KubeletFails(..)
                | Self::PowerFails(..)
                | Self::DeployFails(..)
                | Self::ReleaseFails(_)
                | Self::Blind
                | Self::Unread(_)
                | Self::StaysOn(..)
                | Self::Takes(..)
        )
    }

    /// Returns whether only the engine and the passing of time cause this event.
    pub fn is_engine_step(&self) -> bool {
        matches!(self, Self::Step | Self::Late(None) | Self::Forgets)
    }
}

fn apply_event(sim: &mut Simulation, event: &Event) {
    let now = sim.world.now_ms;
    match event {
        Event::Fails(c, n) => sim.fail_node(c, n),
        Event::Heals(c, n) => sim.heal_node(c, n),
        Event::DeployFails(c, n) => sim.fail_deploy(c, n),
        Event::KubeletFails(c, n) => {
            let mut nodes = sim.world.observed.nodes.iter_mut();
            if let Some(n) = nodes.find(|x| x.cluster == *c && x.id == *n) {
                (n.ready, n.ready_since_ms) = (Tri::False, Some(now));
            }
        }
        Event::PowerFails(c, n) => sim.power_off_node(c, n),
        Event::ReleaseFails(system_id) => sim.fail_release(system_id),
        Event::Unread(source) => drop(sim.world.observed.unread.insert(source.clone())),
        Event::Reads => sim.world.observed.unread.clear(),
        Event::StaysOn(c, id) => {
            let o = &mut sim.world.observed;
            let mut nodes = o.nodes.iter_mut();
            let Some(n) = nodes.find(|x| x.cluster == *c && x.id == *id) else {
                return;
            };
            (n.ready, n.ready_since_ms) = (Tri::True, Some(now));
            let system_id = n.system_id.clone().unwrap_or_default();
            let mut machines = o.machines.iter_mut();
            if let Some(m) = machines.find(|m| m.system_id == system_id) {
                m.power = Power::Error;
            }
            sim.fail_release(&system_id);
        }
        Event::Takes(c, id) | Event::GivesBack(c, id) => {
            let takes = matches!(event, Event::Takes(..));
            let mut nodes = sim.world.observed.nodes.iter_mut();
            if let Some(n) = nodes.find(|x| x.cluster == *c && x.id == *id) {
                n.cordoned = takes;
                n.drain = literal!(Drain {
                    by: if takes {
                        DrainBy::Operator
                    } else {
                        DrainBy::None
                    },
                    ..Drain::default()
                });
            }
        }
        Event::Blind | Event::Sees => {
            for v in sim.world.observed.etcd.values_mut() {
                v.reachable = *event == Event::Sees;
            }
        }
        _ => {}
    }
}

/// Returns the world without the sources that could not be read.
fn observed_world(w: &World) -> Cow<'_, World> {
    let unread = &w.observed.unread;
    if unread.is_empty() {
        return Cow::Borrowed(w);
    }
    let mut w = w.clone();
    let o = &mut w.observed;
    o.nodes
        .retain(|n| !unread.contains(&format!("nodes/{}", n.cluster)));
    if unread.contains("machines") {
        o.machines.clear();
    }
    Cow::Owned(w)
}

fn apply_request(w: &mut World, what: UserRequest) -> Option<()> {
    let now = w.now_ms;
    for c in &mut w.desired.clusters {
        match what {
            UserRequest::Delete => c.delete_requested_ms = Some(now),
            UserRequest::DeleteOne(id) if id == c.id => c.delete_requested_ms = Some(now),
            UserRequest::Abort => c.abort_requested_ms = Some(now),
            _ => {}
        }
    }
    if what == UserRequest::DeleteGateway {
        let id = w.desired.pcgs.first()?.id.clone();
        let delete = Request::DeletePcg { id };
        w.desired = admit(&delete, w).ok()?.desired;
    }
    Some(())
}

/// Maximum time that one step can spend waiting.
const MAX_WAIT_MS: Millis = 3_600_000;

/// Executes a decision or advances time. Returns `None` if there is no action and nothing is scheduled.
fn execute_or_advance(sim: &mut Simulation, d: &Decision, patience_ms: Millis) -> Option<()> {
    sim.world.memory.clone_from(&d.memory);
    if !d.actions.is_empty() {
        for a in &d.actions {
            sim.execute(a);
        }
        return Some(());
    }
    // Merge wake-ups that change nothing into one step. Advance in growing intervals until the decision changes.
    let until = sim.world.now_ms + patience_ms;
    let (mut quiet, mut leap, mut waited) = (Cow::Borrowed(d), 0, false);
    loop {
        let effect = sim.next_effect_ms();
        let Some(wake) = effect.into_iter().chain(quiet.next_wakeup_ms).min() else {
            return waited.then_some(());
        };
        let before = effect.map_or(until, |t| until.min(t - 1));
        let next = (wake + leap).min(before).max(wake);
        let mut then = sim.clone();
        then.advance(next);
        if effect != Some(next) {
            let after = decide(&observed_world(&then.world));
            if after.actions.is_empty() && has_same_explanations(&quiet, &after) {
                then.world.memory.clone_from(&after.memory);
                *sim = then;
                if next >= until {
                    return Some(());
                }
                (quiet, leap, waited) = (Cow::Owned(after), leap * 2 + 30_000, true);
                continue;
            }
            if next > wake {
                leap = 0;
                continue;
            }
        }
        *sim = then;
        return Some(());
    }
}

fn has_same_explanations(a: &Decision, b: &Decision) -> bool {
    let says = |d: &Decision| -> Vec<(String, _, String)> {
        d.explain
            .iter()
            .map(|e| (e.subject.clone(), e.verdict, e.rule.clone()))
            .collect()
    };
    says(a) == says(b)
}

/// Decides on the current observation of `sim` after the world has changed, through a fault or through decision `d`.
/// Actions issued since that observation count as pending, as a real caller would report them.
fn step_on_stale_observation(
    sim: &mut Simulation,
    fault: Option<&Event>,
    d: &Decision,
) -> Option<()> {
    let mut view = sim.world.clone();
    let second;
    let d = if let Some(fault) = fault {
        apply_event(sim, fault);
        sim.world.memory.clone_from(&d.memory);
        d
    } else {
        execute_or_advance(sim, d, 0)?;
        for a in &d.actions {
            view.observed
                .pending
                .push(PendingAction::new(a.clone(), view.now_ms));
        }
        view.now_ms = sim.world.now_ms;
        view.memory.clone_from(&sim.world.memory);
        second = decide(&view);
        invariants::check_invariants(&view, &second);
        sim.world.memory.clone_from(&second.memory);
        &second
    };
    if d.actions.is_empty() {
        return None;
    }
    for a in &d.actions {
        if lifecycle_core::guard_holds(&sim.world, a).is_ok() {
            invariants::check_executed_action(&sim.world, a);
        }
        sim.execute(a);
    }
    Some(())
}

/// The external events that can still occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct RemainingEvents {
    faults: u32,
    ask: bool,
    forget: bool,
    late: bool,
}

type StateKey = (u64, u64);

/// A simulation and its remaining events. Two states are equal if their future behavior is the same.
#[derive(Clone, Debug)]
pub struct State {
    pub sim: Simulation,
    left: RemainingEvents,
    key: StateKey,
}

/// Two differently seeded hashers that receive the same input.
struct DoubleHasher(DefaultHasher, DefaultHasher);

impl Default for DoubleHasher {
    fn default() -> Self {
        let (one, mut other) = (DefaultHasher::new(), DefaultHasher::new());
        other.write_u8(1);
        Self(one, other)
    }
}

impl DoubleHasher {
    fn key(&self) -> StateKey {
        (self.0.finish(), self.1.finish())
    }
}

impl Hasher for DoubleHasher {
    fn write(&mut self, bytes: &[u8]) {
        self.0.write(bytes);
        self.1.write(bytes);
    }

    fn finish(&self) -> u64 {
        self.0.finish()
    }
}

/// Hashes the whole value, with timestamps relative to `now`. Timestamps are clamped at the longest deadlines: 3 × Σp90
/// in the past, and one day in the future.
fn hash_all_fields(value: &Value, now: Millis, to: &mut impl Hasher) {
    let moment = value.as_i64().filter(|n| *n > 100_000_000_000);
    match value {
        _ if moment.is_some() => moment
            .map(|t| (t - now).clamp(-9_360_000, 86_400_000))
            .hash(to),
        Value::Array(list) => {
            list.len().hash(to);
            list.iter().for_each(|v| hash_all_fields(v, now, to));
        }
        Value::Object(fields) => {
            fields.len().hash(to);
            for (key, v) in fields {
                key.hash(to);
                hash_all_fields(v, now, to);
            }
        }
        other => other.to_string().hash(to),
    }
}

impl State {
    fn new(sim: Simulation, left: RemainingEvents, exact: bool) -> Self {
        let mut key = DoubleHasher::default();
        if exact {
            let to_come: Vec<_> = sim.to_come().collect();
            let failed: Vec<_> = sim.failed_nodes().collect();
            hash_all_fields(
                &json!([sim.world, to_come, failed]),
                sim.world.now_ms,
                &mut key,
            );
        } else {
            key::hash_simulation(&sim, &mut key);
        }
        left.hash(&mut key);
        let key = key.key();
        Self { sim, left, key }
    }

    /// Asserts the invariants in this state, and returns its decision.
    pub fn check_and_decide(&self) -> Decision {
        let w = &self.sim.world;
        let d = decide(&observed_world(w));
        if !w.observed.unread.is_empty() {
            let acts = d.actions.iter().find(|a| a.verb.is_irreversible());
            assert!(acts.is_none(), "3.5.2c on what was not read: {acts:?}");
            return d;
        }
        invariants::check_invariants(w, &d);
        invariants::check_planned_address_peak(w, &d);
        // Check I-D1 and I-D2 on a sample: list order and a JSON round trip must not change the decision.
        if self.key.0.is_multiple_of(64) {
            let mut other: World = serde_json::from_str(&canonical_json(w).unwrap()).unwrap();
            assert_eq!(other, *w, "I-D2");
            let o = &mut other.observed;
            o.machines.reverse();
            o.nodes.reverse();
            o.pending.reverse();
            for v in o.etcd.values_mut() {
                v.members.reverse();
            }
            assert_eq!(decide(&other), d, "I-D1");
        }
        d
    }
}

impl Eq for State {}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl Hash for State {
    fn hash<H: Hasher>(&self, h: &mut H) {
        self.key.hash(h);
    }
}

/// Passes keys through, because they are already hashes.
#[derive(Default)]
struct IdentityHasher(u64);

impl Hasher for IdentityHasher {
    fn write(&mut self, _: &[u8]) {}

    fn write_u64(&mut self, n: u64) {
        self.0 = n;
    }

    fn finish(&self) -> u64 {
        self.0
    }
}

/// Statistics of a completed search.
#[derive(Clone, Copy, Debug, Default)]
pub struct SearchResult {
    pub states: usize,
    /// Number of converged final states.
    pub well: usize,
    /// Number of unconverged final states that have an explanation.
    pub explained: usize,
    /// Number of endless cycles that have an explanation.
    pub rounds: usize,
    /// Longest time to converge after the last fault.
    pub longest_ms: Millis,
}

/// Explores every reachable state of a scope.
pub fn search(scope: &Scope) -> SearchResult {
    let start = scope.initial_state();
    let mut seen: HashMap<StateKey, u32, BuildHasherDefault<IdentityHasher>> = HashMap::default();
    seen.insert(start.key, 0);
    let mut steps: Vec<Step> = Vec::new();
    let mut queue = VecDeque::from([start]);
    while let Some(s) = queue.pop_front() {
        let d = s.check_and_decide();
        let here = steps.len();
        steps.push(Step::terminal());
        for event in scope.possible_events(&s) {
            let Some(next) = scope.successor_with_decision(&s, &event, Some(&d)) else {
                continue;
            };
            invariants::check_transition(&s.sim.world, &next.sim.world, event.is_engine_step());
            let new = u32::try_from(seen.len()).unwrap();
            let to = *seen.entry(next.key).or_insert(new);
            if event == Event::Step {
                steps[here] = Step::to_state(to, next.sim.world.now_ms - s.sim.world.now_ms);
            }
            if to == new {
                queue.push_back(next);
            }
        }
        liveness::check_state_liveness(scope, &s, &d, here, &mut steps[here]);
    }
    liveness::check_final_states(scope, &steps)
}

/// The behavior that states with the same key must share: possible events and their results.
#[derive(Debug, PartialEq)]
struct StateBehavior {
    /// The kind of each event, and the key of the resulting state.
    next: Vec<(String, StateKey)>,
    verdict: Step,
}

/// Runs the exact search, and asserts that states with the same reduced key have the same successors and verdicts.
/// Returns the numbers of exact and reduced states.
pub fn compare_exact_and_reduced(scope: &Scope) -> (usize, usize) {
    let exact = scope.clone().with_exact_states();
    let reduced = |s: &State| State::new(s.sim.clone(), s.left, false).key;
    let mut kept: HashMap<StateKey, StateBehavior> = HashMap::new();
    let start = exact.initial_state();
    let mut seen = HashSet::from([start.key]);
    let mut queue = VecDeque::from([start]);
    while let Some(s) = queue.pop_front() {
        let d = s.check_and_decide();
        let key = reduced(&s);
        let mut promise = StateBehavior {
            next: Vec::new(),
            verdict: Step::terminal(),
        };
        for event in exact.possible_events(&s) {
            let Some(next) = exact.successor_with_decision(&s, &event, Some(&d)) else {
                continue;
            };
            let to = reduced(&next);
            if event == Event::Step {
                let ms = next.sim.world.now_ms - s.sim.world.now_ms;
                promise.verdict = Step::to_state(u32::from(to != key), ms);
            }
            promise.next.push((event.kind(), to));
            if seen.insert(next.key) {
                queue.push_back(next);
            }
        }
        promise.next.sort_unstable();
        // Index 0 stands for the state itself.
        liveness::check_state_liveness(scope, &s, &d, 0, &mut promise.verdict);
        let known = kept.entry(key).or_insert_with(|| StateBehavior {
            next: promise.next.clone(),
            verdict: promise.verdict,
        });
        assert_eq!(*known, promise, "{}", scope.title());
    }
    (seen.len(), kept.len())
}
