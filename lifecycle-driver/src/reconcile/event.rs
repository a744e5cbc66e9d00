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
    /// The kind of event and its data.
    #[serde(flatten)]
    pub kind: EventKind,
    /// Whether this is a step for one machine whose result gets its own event. The CLI shows it only with `--verbose`.
    #[doc(hidden)]
    #[serde(skip)]
    pub is_detail: bool,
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
    /// The node has joined the cluster.
    Running,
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
            "Running" => Self::Running,
            "Deleting" => Self::Deleting,
            "Failed" => Self::Failed,
            "Gone" => Self::Gone,
            _ => Self::Other,
        }
    }
}

/// One line: the local time with its UTC offset, a symbol and a description.
impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Ok(time) = Timestamp::from_millisecond(self.at_ms) {
            let local = time.to_zoned(TimeZone::system());
            write_escaped!(f, "{} ", local.strftime("%H:%M:%S%:z"))?;
        }
        self.kind.fmt(f)?;
        match (&self.kind, self.left_s) {
            (
                EventKind::Progress {
                    percent: 0..=99, ..
                },
                Some(seconds),
            ) => {
                write_escaped!(f, ", about {} left", duration_text(seconds))
            }
            _ => Ok(()),
        }
    }
}

/// A symbol and a description: `+` and `-` for resources, `●`, `◌` and `○` for nodes, and `!` for warnings.
impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Step { message } => write_escaped!(f, "▸ {message}"),
            Self::Created { resource } => write_escaped!(f, "+ {resource}"),
            Self::Reused { resource } => write_escaped!(f, "= {resource}"),
            Self::Removed { resource } => {
                write_escaped!(f, "- {} {}", resource.kind, resource.name)
            }
            Self::State { state, health } => {
                write_escaped!(f, "· state: {state}")?;
                health
                    .iter()
                    .try_for_each(|health| write_escaped!(f, ", {health}"))
            }
            Self::Progress {
                percent,
                done,
                total,
            } => write_escaped!(f, "· {percent} % ({done} of {total})"),
            Self::Condition {
                condition,
                status,
                message,
                ..
            } => {
                let mark = if status == "True" { '✓' } else { '·' };
                write_escaped!(f, "{mark} {condition}: {message}")
            }
            Self::PaletteEvent {
                severity, message, ..
            } => {
                let is_error = severity.eq_ignore_ascii_case("error");
                write_escaped!(f, "{} Palette: {message}", if is_error { '!' } else { '·' })
            }
            Self::Node {
                node,
                pool,
                state,
                ready,
                ..
            } => match NodeEventState::from_name(state) {
                NodeEventState::Running if *ready => {
                    write_escaped!(f, "● node {node} of {pool} is ready")
                }
                NodeEventState::Deleting => {
                    write_escaped!(f, "◌ node {node} of {pool} is on its way out")
                }
                NodeEventState::Gone => write_escaped!(f, "○ node {node} of {pool} is gone"),
                _ => write_escaped!(f, "· node {node} of {pool}: {state}"),
            },
            Self::Machine {
                hostname,
                from,
                to,
                reason,
                ..
            } => {
                let mark = if reason.is_some() { '!' } else { '·' };
                write_escaped!(f, "{mark} MAAS: {hostname} ")?;
                from.iter()
                    .try_for_each(|from| write_escaped!(f, "{from} → "))?;
                write_escaped!(f, "{to}")?;
                let Some(reason) = reason else {
                    return Ok(());
                };
                let lines = reason.split(SCRIPT_OUTPUT_LINE).map(one_line);
                write!(
                    f,
                    ": {}",
                    lines.collect::<Vec<_>>().join(SCRIPT_OUTPUT_LINE)
                )
            }
            Self::RepavePending { reasons } => {
                let reasons = reasons.join("; ");
                write_escaped!(
                    f,
                    "? Palette asks for an approval to replace nodes: {reasons}"
                )
            }
            Self::Warning { problem } => write_escaped!(f, "! {problem}"),
            Self::ApplyManifest { file } => write_escaped!(
                f,
                "waiting for a gateway to register: kubectl apply -f {file}"
            ),
            Self::LookFailed { message, .. } => write_escaped!(f, "! {message}; looking again"),
            Self::Difference { difference } => write_escaped!(f, "≠ {difference}"),
        }
    }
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
        let (subject, planned, observed) = (&self.subject, self.planned, self.observed);
        match self.figure {
            Figure::PeakMachines => write_escaped!(
                f,
                "{subject}: at most {observed} machines held at once, planned {planned}"
            ),
            Figure::MinAvailable => write_escaped!(
                f,
                "{subject}: at least {observed} nodes available, planned {planned}"
            ),
            Figure::NewNodes => {
                write_escaped!(f, "{subject}: {observed} new nodes, planned {planned}")
            }
            Figure::Duration => write_escaped!(
                f,
                "it took {}, planned {}",
                duration_text(observed),
                duration_text(planned)
            ),
        }
    }
}
