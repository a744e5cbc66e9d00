//! Visits every state of a scope that is reachable with a limited number of faults.

use std::collections::{HashMap, VecDeque};
use std::fmt::Write;

use crate::invariants::Violation;
use crate::liveness::check_goal;
use crate::scopes::Scope;
use crate::state_key::state_key;
use crate::world::{Event, World};

/// A visited state. The state itself is not kept, because its events reproduce it.
struct VisitedState {
    /// The previous state and the event that followed it. Absent for the initial state.
    origin: Option<(usize, Event)>,
    /// The state after the default event.
    default_successor: usize,
    /// The result of the liveness check, which applies to idle states only.
    goal: Option<Result<(), Violation>>,
}

struct Search<'a> {
    scope: &'a Scope,
    nodes: Vec<VisitedState>,
    node_by_key: HashMap<u64, usize>,
    queue: VecDeque<(usize, World<'a>)>,
}

/// Checks safety and liveness in every state with at most `max_faults` faults, and returns the number of states.
///
/// Panics with a trace if a check fails. States with fewer faults are visited first, so the trace has few faults.
pub(crate) fn search(scope: &Scope, max_faults: u32) -> usize {
    let mut search = Search {
        scope,
        nodes: Vec::new(),
        node_by_key: HashMap::new(),
        queue: VecDeque::new(),
    };
    search.insert(None, World::new(scope));
    let mut layer = Vec::new();
    search.visit_queued(|state| layer.push(state));
    search.check_liveness();
    for faults in 1..=max_faults {
        for (node, world) in std::mem::take(&mut layer) {
            for fault in scope.faults.iter().filter(|fault| world.allows(**fault)) {
                search.follow_event(node, &world, Event::Inject(*fault));
            }
            search.visit_queued(|state| layer.extend((faults < max_faults).then_some(state)));
        }
        search.check_liveness();
    }
    search.nodes.len()
}

impl<'a> Search<'a> {
    fn insert(&mut self, origin: Option<(usize, Event)>, world: World<'a>) -> usize {
        let new_node = self.nodes.len();
        let node = *self
            .node_by_key
            .entry(state_key(&world))
            .or_insert(new_node);
        if node == new_node {
            let goal = world.is_idle().then(|| check_goal(&world));
            self.nodes.push(VisitedState {
                origin,
                default_successor: node,
                goal,
            });
            self.queue.push_back((node, world));
        }
        node
    }

    fn follow_event(&mut self, node: usize, world: &World<'a>, event: Event) -> usize {
        let mut next = world.clone();
        if let Err(violation) = next.apply(event) {
            self.panic_with_trace(violation, node, &next);
        }
        self.insert(Some((node, event)), next)
    }

    /// Visits all states that the queued states reach without a fault, and passes each to `keep`.
    fn visit_queued(&mut self, mut keep: impl FnMut((usize, World<'a>))) {
        while let Some((node, world)) = self.queue.pop_front() {
            self.nodes[node].default_successor =
                self.follow_event(node, &world, world.default_event());
            for event in world.alternative_events() {
                self.follow_event(node, &world, event);
            }
            keep((node, world));
        }
    }

    /// The default events lead from every state into a cycle. Checks that each cycle has a state that meets the goal.
    fn check_liveness(&self) {
        let mut first_visitor = vec![usize::MAX; self.nodes.len()];
        for start in 0..self.nodes.len() {
            let mut node = start;
            let is_new = first_visitor[start] == usize::MAX;
            while first_visitor[node] == usize::MAX {
                first_visitor[node] = start;
                node = self.nodes[node].default_successor;
            }
            if is_new && first_visitor[node] == start {
                self.check_cycle(node);
            }
        }
    }

    fn check_cycle(&self, first: usize) {
        let successor =
            |node: &usize| Some(self.nodes[*node].default_successor).filter(|next| *next != first);
        let mut failure = ("liveness: the controllers never become idle", first);
        for node in std::iter::successors(Some(first), successor) {
            match self.nodes[node].goal {
                Some(Ok(())) => return,
                Some(Err(violation)) => failure = (violation, node),
                None => {}
            }
        }
        let (violation, node) = failure;
        self.panic_with_trace(violation, node, &self.replay(node).1);
    }

    /// Returns a description of the events that lead to a state, and that state.
    fn replay(&self, node: usize) -> (String, World<'a>) {
        let origins = std::iter::successors(self.nodes[node].origin, |(node, _)| {
            self.nodes[*node].origin
        });
        let events: Vec<Event> = origins.map(|(_, event)| event).collect();
        let (mut trace, mut world) = (String::new(), World::new(self.scope));
        let start_ms = world.now_ms;
        for event in events.into_iter().rev() {
            if let Some(description) = describe_event(&world, event) {
                let seconds = (world.now_ms - start_ms) / 1000;
                writeln!(
                    trace,
                    "{:4}:{:02} {description}",
                    seconds / 60,
                    seconds % 60
                )
                .unwrap();
            }
            world.apply(event).unwrap();
        }
        (trace, world)
    }

    fn panic_with_trace(&self, violation: Violation, node: usize, world: &World<'_>) -> ! {
        let mut report = self.replay(node).0;
        writeln!(report, "now_ms: {}", world.now_ms).unwrap();
        for machine in 0..3 {
            let (server, history, stored) = (
                &world.servers[machine],
                &world.histories[machine],
                &world.stored[machine],
            );
            if *stored != Default::default() || !server.is_healthy() || server.conditions != 0 {
                writeln!(
                    report,
                    "machine {machine}: {server:?}\n  {history:?}\n  {}",
                    serde_json::json!(stored)
                )
                .unwrap();
            }
        }
        panic!("{violation}\n{report}");
    }
}

/// Describes a change of the environment, a change of phase or an action. Returns `None` for other events.
fn describe_event(world: &World<'_>, event: Event) -> Option<String> {
    use crate::controller::Request;
    let Event::Run { controller } = event else {
        return (event != Event::AdvanceClock).then(|| format!("{event:?}"));
    };
    let task = world.controllers[controller].tasks.front()?;
    let attempt = task.decision.incident.attempt.as_ref();
    let request = match task.requests.front()? {
        Request::Compare => return None,
        Request::Write if !task.is_significant() => return None,
        Request::Write => format!(
            "store {:?}",
            attempt.map(|it| (it.step, it.trigger, &it.phase))
        ),
        Request::Execute => format!("{:?}", task.decision.action?),
        request => format!("{request:?}"),
    };
    Some(format!(
        "  controller {controller}, machine {}: {request}",
        task.machine
    ))
}
