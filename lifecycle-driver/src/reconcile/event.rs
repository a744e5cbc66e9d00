//! The events that a running operation reports.

use std::fmt;

use call_definitions::data;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use lifecycle_core::{Millis, duration_text};
use sdk_transport::text::one_line;
use sdk_transport::write_escaped;

use crate::{Problem, Resource};

/// Starts each line of script output in the `reason` of a failed machine.
pub(crate) const SCRIPT_OUTPUT_LINE: &str = "\n    ";

/// A timestamped event of an operation.
///
/// The JSON form is one flat object:
/// `{"at_ms":1767225600000,"kind":"node","node":"…","pool":"workers","state":"Running","ready":true}`. Readers must
/// skip kinds that they do not know.
#[data]
pub struct Event {
    /// Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time.
    pub at_ms: Millis,
    /// The estimated remaining time of the operation, in seconds. Absent if unknown.
    pub left_s: Option<u32>,
    /// Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub up_to_date: bool,
    /// The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub document: Option<String>,
    /// The kind of event and its data.
    #[serde(flatten)]
    pub kind: EventKind,
    /// Whether the CLI shows the event only with `--verbose`: a minor step, or a node that was already ready.
    #[doc(hidden)]
    #[serde(skip)]
    pub is_detail: bool,
    /// With `up_to_date`, the hostnames of the machines that are still unhealthy.
    #[doc(hidden)]
    #[serde(skip)]
    pub unhealthy: Vec<String>,
}

/// The kind of an event and its data.
#[data]
#[serde(tag = "kind")]
#[non_exhaustive]
pub enum EventKind {
    /// The driver starts a step.
    Step {
        /// A description of the step.
        message: String,
    },
    /// A resource was created.
    Created {
        /// The created resource.
        resource: Resource,
    },
    /// An existing resource is used instead of a new one.
    Reused {
        /// The existing resource.
        resource: Resource,
    },
    /// A resource that the driver had requested was removed.
    Removed {
        /// The removed resource.
        resource: Resource,
    },
    /// The cluster's state or health changed.
    State {
        /// The state as Palette names it, such as `Provisioning`.
        state: String,
        /// The health as Palette names it, such as `Healthy`. Absent if it is not reported.
        health: Option<String>,
    },
    /// The operation made progress.
    Progress {
        /// From 0 to 100. It never decreases within an operation.
        percent: u8,
        /// The number of nodes that are up to date or, in a deletion, of machines that are released.
        done: u32,
        /// The total number of nodes or machines.
        total: u32,
    },
    /// A provisioning condition of the cluster changed. A failed condition can recover, and does not end the operation.
    Condition {
        /// The type of the condition, such as `ControlPlaneNodeAdditionDone`.
        condition: String,
        /// `True`, `False` or `Unknown`.
        status: String,
        /// A one-word reason.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        reason: String,
        /// A description of the condition.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        message: String,
    },
    /// Palette recorded an event.
    PaletteEvent {
        /// The severity, as a free-form string.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        severity: String,
        /// A one-word reason.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        reason: String,
        /// A description of the event.
        message: String,
    },
    /// A node appeared or changed.
    Node {
        /// The name of the node.
        node: String,
        /// The pool of the node.
        pool: String,
        /// The state as Palette names it, or `Gone` once the node is no longer listed.
        state: String,
        /// Whether the node is ready.
        ready: bool,
        /// The MAAS zone of the node.
        zone: Option<String>,
    },
    /// The MAAS status of a machine changed.
    Machine {
        /// The MAAS system ID.
        system_id: String,
        /// The hostname.
        hostname: String,
        /// The previous status. Absent when the machine is first observed.
        from: Option<String>,
        /// The current status, as MAAS labels it.
        to: String,
        /// For a failed machine, the error from MAAS and the last lines of the failed scripts.
        reason: Option<String>,
    },
    /// Palette is waiting for approval to replace nodes.
    RepavePending {
        /// The reasons that Palette gives.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        reasons: Vec<String>,
    },
    /// A problem that does not end the operation.
    Warning {
        /// The warning.
        problem: Problem,
    },
    /// To register the gateway, run `kubectl apply -f` with this file on a cluster that can reach Palette. The file
    /// contains secrets.
    ApplyManifest {
        /// The path of the manifest.
        file: String,
    },
    /// A poll failed and will be retried.
    LookFailed {
        /// The stable error code.
        code: String,
        /// The error message.
        message: String,
    },
    /// An observed figure differs from the plan.
    Difference {
        /// The planned and the observed figure.
        difference: Difference,
    },
}

/// The states in [`EventKind::Node`] that have a meaning to the driver and the CLI.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeEventState {
    /// The node has no machine yet.
    Pending,
    /// MAAS is deploying the node's machine.
    Deploying,
    /// The machine is deployed, and has not joined the cluster yet.
    Joining,
    /// The node has joined the cluster.
    Running,
    /// The node has joined the cluster, and is not ready.
    NotReady,
    /// The node is being removed.
    Deleting,
    /// Provisioning of the node has failed.
    Failed,
    /// The node is no longer listed.
    Gone,
    /// Any other state.
    Other,
}

impl NodeEventState {
    /// Parses the `state` of a node event.
    pub fn from_name(name: &str) -> Self {
        match name {
            "Pending" | "Waiting" => Self::Pending,
            "Provisioning" | "Deploying" => Self::Deploying,
            "Provisioned" | "Joining" => Self::Joining,
            "Running" => Self::Running,
            "NotReady" => Self::NotReady,
            "Deleting" => Self::Deleting,
            "Failed" => Self::Failed,
            "Gone" => Self::Gone,
            _ => Self::Other,
        }
    }
}

impl Event {
    /// Creates an event, for example to test code that handles events. `at_ms` counts from the Unix epoch.
    #[must_use]
    pub const fn new(at_ms: Millis, kind: EventKind) -> Self {
        Self {
            at_ms,
            left_s: None,
            up_to_date: false,
            document: None,
            kind,
            is_detail: false,
            unhealthy: Vec::new(),
        }
    }

    /// Formats the local time of day. Returns `None` if the timestamp is out of range.
    #[doc(hidden)]
    pub fn format_local_time(&self) -> Option<String> {
        let time = Timestamp::from_millisecond(self.at_ms).ok()?;
        let local = time.to_zoned(TimeZone::system());
        Some(local.strftime("%H:%M:%S").to_string())
    }
}

/// The local time and a description, such as `20:39:39 node18 (control-plane): draining`.
impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(time) = self.format_local_time() {
            write!(f, "{time} ")?;
        }
        if let Some(document) = &self.document {
            write_escaped!(f, "[{document}] ")?;
        }
        self.kind.fmt(f)?;
        match (&self.kind, self.left_s) {
            (EventKind::Progress { percent, .. }, Some(seconds)) if *percent < 100 => {
                write_escaped!(f, ", about {} left", duration_text(seconds))
            }
            _ => Ok(()),
        }
    }
}

/// The object and its new state. It is one line, except that a failed machine is followed by its script output.
impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Step { message } => write_escaped!(f, "{message}"),
            Self::Created { resource } => {
                write_escaped!(f, "{} ({}): created", resource.name, resource.kind)?;
                let mut uid = resource.uid.iter();
                uid.try_for_each(|uid| write_escaped!(f, " with ID {uid}"))
            }
            Self::Reused { resource } => {
                write_escaped!(f, "{} ({}): already exists", resource.name, resource.kind)
            }
            Self::Removed { resource } => {
                write_escaped!(f, "{} ({}): deleted", resource.name, resource.kind)
            }
            Self::State { state, health } => match health {
                Some(health) => write_escaped!(f, "status: {state}, {health}"),
                None => write_escaped!(f, "status: {state}"),
            },
            Self::Progress {
                percent,
                done,
                total,
            } => write_escaped!(f, "progress: {percent}% ({done} of {total})"),
            Self::Condition {
                condition,
                status,
                reason,
                message,
            } => {
                let detail = if message.is_empty() { reason } else { message };
                write_escaped!(f, "condition {condition}={status}: {detail}")
            }
            Self::PaletteEvent {
                severity, message, ..
            } => match &*severity.to_lowercase() {
                level @ ("error" | "warning") => write_escaped!(f, "Palette {level}: {message}"),
                _ => write_escaped!(f, "Palette: {message}"),
            },
            Self::Node {
                node,
                pool,
                state,
                ready,
                ..
            } => {
                // Palette names a node only after it has allocated a machine.
                let node = if node.is_empty() { "new node" } else { node };
                let state = describe_node_state(state, *ready);
                write_escaped!(f, "{node} ({pool}): {state}")
            }
            Self::Machine {
                hostname,
                from,
                to,
                reason,
                ..
            } => {
                let from = from
                    .as_ref()
                    .map_or(String::new(), |earlier| format!("{earlier} → "));
                write_escaped!(f, "{hostname}: MAAS status {from}{to}")?;
                let Some(reason) = reason else { return Ok(()) };
                let lines: Vec<_> = reason.split(SCRIPT_OUTPUT_LINE).map(one_line).collect();
                write!(f, ": {}", lines.join(SCRIPT_OUTPUT_LINE))
            }
            Self::RepavePending { reasons } => {
                write_escaped!(
                    f,
                    "Palette requests repave approval: {}",
                    reasons.join("; ")
                )
            }
            Self::Warning { problem } => write_escaped!(f, "warning: {problem}"),
            Self::ApplyManifest { file } => write_escaped!(
                f,
                "waiting for the gateway to register: run `kubectl apply -f {}`",
                sdk_transport::suggestion::shell_words(&[file])
            ),
            Self::LookFailed { message, .. } => write_escaped!(f, "retrying after {message}"),
            Self::Difference { difference } => write!(f, "differs from the plan: {difference}"),
        }
    }
}

/// Returns the same word for a state on every back end.
fn describe_node_state(state: &str, is_ready: bool) -> String {
    match NodeEventState::from_name(state) {
        NodeEventState::Pending => "waiting for a machine",
        NodeEventState::Deploying => "deploying",
        NodeEventState::Joining => "joining the cluster",
        NodeEventState::Running if is_ready => "ready",
        NodeEventState::Running | NodeEventState::NotReady => "not ready",
        NodeEventState::Deleting => "draining",
        NodeEventState::Gone => "removed",
        NodeEventState::Failed | NodeEventState::Other => return state.to_lowercase(),
    }
    .to_owned()
}

/// A figure of an operation that can differ from the plan.
#[data(Copy, Eq)]
#[non_exhaustive]
pub enum Figure {
    /// The maximum number of machines allocated at once.
    PeakMachines,
    /// The minimum number of available nodes.
    MinAvailable,
    /// The number of new nodes.
    NewNodes,
    /// The duration in seconds. It differs if it exceeds the planned 90th percentile or is less than half the median.
    Duration,
}

/// A figure whose observed value differs from the plan.
#[data(Eq)]
pub struct Difference {
    /// The figure that differs.
    pub figure: Figure,
    /// The `"cluster/pool"` that the figure concerns, or empty for the whole operation.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub subject: String,
    /// The planned value.
    pub planned: u32,
    /// The observed value.
    pub observed: u32,
}

impl Difference {
    /// Returns whether the run needed more machines, new nodes or time than planned, or had fewer available nodes.
    /// Otherwise the plan was too pessimistic.
    pub fn is_worse(&self) -> bool {
        match self.figure {
            Figure::MinAvailable => self.observed < self.planned,
            Figure::PeakMachines | Figure::NewNodes | Figure::Duration => {
                self.observed > self.planned
            }
        }
    }
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let planned = self.planned;
        let observed = self.observed;
        let figure = match self.figure {
            Figure::PeakMachines => "peak number of machines",
            Figure::MinAvailable => "lowest number of available nodes",
            Figure::NewNodes => "number of new nodes",
            Figure::Duration => {
                let observed = duration_text(observed);
                let planned = duration_text(planned);
                return write!(f, "took {observed}, estimated {planned}");
            }
        };
        let subject = &self.subject;
        write_escaped!(f, "{figure} in {subject} was {observed}, planned {planned}")
    }
}
