//! Turns the events of an operation into one line for each change of state.
//!
//! [`Operation::show_progress`](crate::Operation::show_progress) prints these lines. Use [`ProgressLog`] to style them
//! or write them elsewhere.

use std::collections::BTreeMap;

use crate::{Event, EventKind, NodeEventState, ResourceKind, SavedPlan};
use sdk_transport::text::into_one_line;

/// Words that mark a condition as a failure. Conditions have no severity, and most are `False` during a normal rollout.
const FAILURE_WORDS: [&str; 13] = [
    "cannot",
    "could not",
    "denied",
    "error",
    "fail",
    "forbidden",
    "insufficient",
    "invalid",
    "no available",
    "no matching",
    "timed out",
    "timeout",
    "unable",
];

/// The states that a cluster or machine pools pass through during a normal operation.
const ROUTINE_STATES: [&str; 6] = [
    "pending",
    "provisioning",
    "running",
    "updating",
    "deleting",
    "deleted",
];

/// Which events get a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Detail {
    /// Steps, failures and the main states of each node.
    Normal,
    /// Also the initial status and intermediate states, for `status --watch`.
    AllStates,
    /// Every event.
    Verbose,
}

/// How a line is coloured on a terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Tone {
    /// A step or a routine change of state.
    Plain,
    /// Something has become ready.
    Success,
    /// A warning or a failure.
    Warning,
    /// A line that only `--verbose` shows.
    Dim,
}

/// The escaped text for an event, without its time. A warning or a failure can span several lines.
#[derive(Debug)]
#[non_exhaustive]
pub struct Line {
    /// The text, without a final line break.
    pub text: String,
    /// How to colour the text.
    pub tone: Tone,
}

impl Line {
    /// Starts each line of the text with the name of a document.
    #[doc(hidden)]
    #[must_use]
    pub fn for_document(mut self, document: &str) -> Self {
        let prefix = into_one_line(format!("[{document}]"));
        let lines: Vec<String> = self
            .text
            .lines()
            .map(|line| format!("{prefix} {line}"))
            .collect();
        self.text = lines.join("\n");
        self
    }

    /// Returns the text, preceded by the local time of `event`.
    #[must_use]
    pub fn with_time(&self, event: &Event) -> String {
        match event.format_local_time() {
            Some(time) => format!("{time} {}", self.text),
            None => self.text.clone(),
        }
    }
}

/// Remembers what has been printed, so that no line repeats a state.
#[derive(Debug)]
pub struct ProgressLog {
    detail: Detail,
    /// The last state of each node, by pool and name.
    nodes: BTreeMap<(String, String), NodeEventState>,
    replacements: Replacements,
    is_deleting: bool,
    has_abnormal_status: bool,
    /// The error of the previous event, if that was a failed poll.
    last_poll_error: Option<String>,
    /// The log of each document of a set.
    documents: BTreeMap<String, Self>,
}

impl ProgressLog {
    /// Creates the log of one operation.
    #[must_use]
    pub fn new(detail: Detail) -> Self {
        Self {
            detail,
            nodes: BTreeMap::new(),
            replacements: Replacements::default(),
            is_deleting: false,
            has_abnormal_status: false,
            last_poll_error: None,
            documents: BTreeMap::new(),
        }
    }

    /// Sets the number of nodes that the plan replaces. Without it, replacements are not counted.
    #[must_use]
    pub const fn with_planned_replacements(mut self, total: u32) -> Self {
        self.replacements.total = total;
        self
    }

    /// Returns the line for an event, or `None` if the event is too detailed. Pass every event, in order.
    ///
    /// The line of an event that belongs to a document of a set starts with that document.
    pub fn line(&mut self, event: &Event) -> Option<Line> {
        let Some(document) = &event.document else {
            return self.unnamed_line(event);
        };
        let log = self.documents.entry(document.clone());
        let log = log.or_insert_with(|| Self::new(self.detail));
        Some(log.unnamed_line(event)?.for_document(document))
    }

    /// Like [`line`](Self::line), for a log that gets the events of only one document.
    #[doc(hidden)]
    pub fn unnamed_line(&mut self, event: &Event) -> Option<Line> {
        let last_poll_error = self.last_poll_error.take();
        let shown_if = |is_shown: bool, tone| if is_shown { tone } else { Tone::Dim };
        let mut text = event.kind.to_string();

        let tone = match &event.kind {
            // A watch also becomes idle if it can do nothing for a machine.
            _ if !event.unhealthy.is_empty() => {
                let verb = if event.unhealthy.len() == 1 {
                    "is"
                } else {
                    "are"
                };
                let names = event.unhealthy.join(", ");
                text = into_one_line(format!(
                    "{names} {verb} still unhealthy; watching for changes"
                ));
                Tone::Warning
            }
            _ if event.up_to_date => {
                "machine pools are up to date and healthy; watching for changes"
                    .clone_into(&mut text);
                Tone::Success
            }
            EventKind::Node {
                node,
                pool,
                state,
                ready,
                ..
            } => {
                let state = NodeEventState::from_name(state);
                if self.is_deleting && state == NodeEventState::Deleting {
                    text = into_one_line(format!("{node} ({pool}): deleting"));
                }

                let (tone, is_replaced) = self.record_node(node, pool, (state, *ready), event);
                // A redeployed machine leaves on a hidden line, so the count waits until the machine is ready again.
                self.replacements.is_unreported |= is_replaced;
                let is_shown = tone != Tone::Dim && (is_replaced || *ready);
                if is_shown && let Some(count) = self.replacements.take_count() {
                    text = format!("{text} ({count})");
                }
                tone
            }
            EventKind::State { state, health } => self.record_status(state, health.as_deref()),
            EventKind::Progress { .. } => Tone::Dim,
            EventKind::Condition {
                status,
                reason,
                message,
                ..
            } => {
                let is_failure = reports_failure(reason) || reports_failure(message);
                shown_if(status != "True" && is_failure, Tone::Warning)
            }
            EventKind::PaletteEvent { severity, .. } => {
                let is_failure = matches!(&*severity.to_lowercase(), "error" | "warning");
                shown_if(is_failure, Tone::Warning)
            }
            EventKind::Machine { reason, .. } => shown_if(reason.is_some(), Tone::Warning),
            EventKind::Created { resource }
            | EventKind::Reused { resource }
            | EventKind::Removed { resource } => {
                shown_if(resource.kind != ResourceKind::Machine, Tone::Plain)
            }
            EventKind::Warning { problem } => {
                text = problem.report().to_string();
                Tone::Warning
            }
            // Report an outage once, however many polls fail.
            EventKind::LookFailed { message, .. } => {
                self.last_poll_error = Some(message.clone());
                shown_if(last_poll_error != self.last_poll_error, Tone::Warning)
            }
            _ => shown_if(!event.is_detail, Tone::Plain),
        };

        (tone != Tone::Dim || self.detail == Detail::Verbose).then_some(Line { text, tone })
    }

    /// Like [`line`](Self::line), but returns plain text that starts with the time.
    pub(crate) fn timed_line(&mut self, event: &Event) -> Option<String> {
        self.line(event).map(|line| line.with_time(event))
    }

    /// Returns the tone of a node event, and whether the event completes a replacement.
    fn record_node(
        &mut self,
        node: &str,
        pool: &str,
        (state, is_ready): (NodeEventState, bool),
        event: &Event,
    ) -> (Tone, bool) {
        use NodeEventState::{Deleting, Deploying, Gone, Joining, NotReady, Pending, Running};

        let key = (pool.to_owned(), node.to_owned());
        let previous = match state {
            Gone => self.nodes.remove(&key),
            _ => self.nodes.get(&key).copied(),
        };
        let is_starting = matches!(previous, Some(Pending | Deploying | Joining));

        let intermediate = match self.detail {
            Detail::Normal => Tone::Dim,
            Detail::AllStates | Detail::Verbose => Tone::Plain,
        };
        let tone = match state {
            Running if is_ready && event.is_detail => intermediate,
            Running if is_ready => Tone::Success,
            // A new node is not ready for a moment after it joins.
            Running | NotReady if is_starting => return (intermediate, false),
            Deploying | Deleting if previous == Some(state) => Tone::Dim,
            Pending | Joining => intermediate,
            Gone if event.is_detail => intermediate,
            Deploying | Deleting | Gone => Tone::Plain,
            _ if self.detail == Detail::AllStates => Tone::Plain,
            _ => Tone::Warning,
        };

        if state != Gone {
            self.nodes.insert(key, state);
        }

        let is_new = !event.is_detail && (is_starting || previous.is_none());
        let is_replaced = match state {
            Running if is_ready && is_new => self.replacements.record(pool, 1),
            // A node that never became ready is a failed attempt.
            Gone if !is_starting => self.replacements.record(pool, -1),
            _ => false,
        };
        (tone, is_replaced)
    }

    /// Shows a status that is not part of a normal operation, and the recovery from it.
    fn record_status(&mut self, state: &str, health: Option<&str>) -> Tone {
        let state = state.to_lowercase();
        self.is_deleting = state == "deleting" || state == "deleted";
        let is_unhealthy = health.is_some_and(|health| health.eq_ignore_ascii_case("unhealthy"));
        let is_abnormal =
            !ROUTINE_STATES.contains(&&*state) || (state == "running" && is_unhealthy);
        let was_abnormal = std::mem::replace(&mut self.has_abnormal_status, is_abnormal);
        match self.detail {
            Detail::Normal if !is_abnormal && !was_abnormal => Tone::Dim,
            _ => Tone::Plain,
        }
    }
}

fn reports_failure(text: &str) -> bool {
    let text = text.to_lowercase();
    FAILURE_WORDS.iter().any(|word| text.contains(word))
}

/// Returns the number of nodes that a plan replaces: in each pool, those that both leave and have a successor.
#[must_use]
pub fn count_planned_replacements(plan: &SavedPlan) -> u32 {
    let unfinished = plan.unfinished.iter();
    let unfinished = unfinished.filter(|resource| !plan.staying.contains(&resource.uid));
    let mut leaving = plan.chosen.clone();
    for resource in plan.lost.iter().chain(unfinished) {
        if let (ResourceKind::Machine, Some(pool)) = (resource.kind, &resource.pool) {
            *leaving.entry(pool.clone()).or_default() += 1;
        }
    }
    let replaced = |(pool, joining): (&String, &u32)| Some(*leaving.get(pool)?.min(joining));
    plan.taken.iter().filter_map(replaced).sum()
}

/// Counts replacements. One is complete when a pool has gained a ready node and lost a node, in either order.
#[derive(Debug, Default)]
struct Replacements {
    /// The nodes added minus the nodes removed, by pool.
    surplus: BTreeMap<String, i64>,
    done: u32,
    /// Zero for an operation without a plan, such as a watch.
    total: u32,
    is_unreported: bool,
}

impl Replacements {
    /// Records an added (`1`) or removed (`-1`) node, and returns whether it completes a replacement.
    fn record(&mut self, pool: &str, change: i64) -> bool {
        let surplus = self.surplus.entry(pool.to_owned()).or_default();
        let is_complete = surplus.signum() == -change;
        *surplus += change;
        self.done += u32::from(is_complete);
        is_complete
    }

    /// Returns the count once after each replacement.
    fn take_count(&mut self) -> Option<String> {
        let Self { done, total, .. } = *self;
        (std::mem::take(&mut self.is_unreported) && done <= total)
            .then(|| format!("{done} of {total} replaced"))
    }
}

#[cfg(test)]
mod tests {
    use crate::{ObservedNode, Status};
    use serde_json::{Value, json};

    use super::*;

    fn event(mut fields: Value) -> Event {
        fields["at_ms"] = json!(0);
        serde_json::from_value(fields).unwrap()
    }

    fn node(name: &str, state: &str, ready: bool) -> Event {
        event(json!({"kind": "node", "node": name, "pool": "web", "state": state, "ready": ready}))
    }

    fn progress(done: u32, total: u32) -> Event {
        event(json!({"kind": "progress", "percent": 0, "done": done, "total": total}))
    }

    fn condition(reason: &str, message: &str) -> Event {
        event(json!({
            "kind": "condition", "condition": "Added", "status": "False", "reason": reason, "message": message,
        }))
    }

    fn status(state: &str, health: &str) -> Event {
        event(json!({"kind": "state", "state": state, "health": health}))
    }

    fn lines(detail: Detail, events: &[Event]) -> Vec<String> {
        let mut log = ProgressLog::new(detail).with_planned_replacements(2);
        let lines = events.iter().filter_map(|event| log.line(event));
        lines.map(|line| line.text).collect()
    }

    #[test]
    fn expand_first_prints_each_state_once_and_counts_at_the_removal() {
        let events = [
            progress(0, 2),
            node("new", "Pending", false),
            node("new", "Provisioning", false),
            node("new", "Provisioned", false),
            node("new", "NotReady", false),
            node("new", "Running", true),
            condition("DeletingNodes", "1 node is being deleted"),
            node("old", "Deleting", true),
            progress(1, 2),
            node("old", "Deleting", false),
            node("old", "Gone", false),
        ];
        let expected = [
            "new (web): deploying",
            "new (web): ready",
            "old (web): draining",
            "old (web): removed (1 of 2 replaced)",
        ];
        assert_eq!(lines(Detail::Normal, &events), expected);
        assert_eq!(lines(Detail::Verbose, &events).len(), events.len());
    }

    #[test]
    fn contract_first_counts_when_the_new_node_is_ready() {
        let events = [
            progress(3, 5),
            node("a", "Gone", false),
            node("b", "Deploying", false),
            node("b", "Gone", false),
            node("a", "Running", true),
        ];
        let expected = [
            "a (web): removed",
            "b (web): deploying",
            "b (web): removed",
            "a (web): ready (1 of 2 replaced)",
        ];
        assert_eq!(lines(Detail::Normal, &events), expected);
    }

    #[test]
    fn replacements_are_not_counted_without_a_plan() {
        let mut log = ProgressLog::new(Detail::Normal);
        log.line(&progress(0, 2));
        log.line(&node("old", "Gone", false));
        let line = log.line(&node("new", "Running", true)).unwrap();
        assert_eq!(line.text, "new (web): ready");
    }

    #[test]
    fn node_that_was_already_ready_is_shown_only_by_a_status_watch() {
        let mut initial = node("a", "Running", true);
        initial.is_detail = true;
        let events = [initial, progress(0, 1), node("a", "Gone", false)];
        assert_eq!(lines(Detail::Normal, &events), ["a (web): removed"]);
        assert_eq!(lines(Detail::AllStates, &events)[0], "a (web): ready");
    }

    #[test]
    fn conditions_and_statuses_are_shown_only_for_a_failure() {
        let events = [
            status("Provisioning", "Unhealthy"),
            condition("AddingNodes", "1 of 3 nodes are ready"),
            condition("AddingNodes", "MAAS has no matching machine"),
            condition("ImageResolutionFailed", ""),
            status("Running", "UnHealthy"),
            status("Running", "Healthy"),
            status("Deleting", "Healthy"),
            node("a", "Deleting", false),
        ];
        let expected = [
            "condition Added=False: MAAS has no matching machine",
            "condition Added=False: ImageResolutionFailed",
            "status: Running, UnHealthy",
            "status: Running, Healthy",
            "a (web): deleting",
        ];
        assert_eq!(lines(Detail::Normal, &events), expected);
    }

    #[test]
    fn outage_is_reported_once() {
        let failed = || event(json!({"kind": "look_failed", "code": "E", "message": "down"}));
        let events = [failed(), failed(), progress(0, 1), failed()];
        assert_eq!(lines(Detail::Normal, &events).len(), 2);
    }

    #[test]
    fn up_to_date_event_is_recognized_by_its_field() {
        let step = event(json!({"kind": "step", "message": "other text", "up_to_date": true}));
        assert!(lines(Detail::Normal, &[step])[0].contains("up to date"));
    }

    #[test]
    fn new_node_is_ready_before_the_old_node_drains_in_the_same_poll() {
        let nodes = [("old", "Deleting"), ("new", "Running")].map(|(name, state)| ObservedNode {
            name: name.to_owned(),
            uid: name.to_owned(),
            pool: "web".to_owned(),
            state: state.to_owned(),
            ready: true,
            ..ObservedNode::default()
        });
        let after = Status {
            nodes: nodes.to_vec(),
            ..Status::default()
        };
        let changes = after.changes(&Status::default());
        let lines: Vec<String> = changes.iter().map(ToString::to_string).collect();
        assert_eq!(lines, ["new (web): ready", "old (web): draining"]);
    }

    #[test]
    fn pools_are_not_called_up_to_date_while_a_machine_is_unhealthy() {
        let mut idle = event(json!({"kind": "step", "message": "idle", "up_to_date": true}));
        idle.unhealthy.push("a".to_owned());
        assert_eq!(
            lines(Detail::Normal, &[idle]),
            ["a is still unhealthy; watching for changes"]
        );
    }
}
