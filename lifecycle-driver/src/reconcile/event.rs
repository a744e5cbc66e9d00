//! What happens while an operation runs.

use std::fmt;

use call_definitions::plain;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use lifecycle_core::{Millis, duration_text};
use sdk_transport::text::one_line;
use sdk_transport::write_escaped;

use crate::{Problem, Resource};

/// Starts each line of script output in the `reason` of a failed machine.
pub(crate) const SCRIPT_OUTPUT_LINE: &str = "\n    ";

/// Something that happened, and when.
///
/// As JSON one flat object: `{"at_ms":1767225600000,"kind":"node","node":"…","pool":"workers","state":"Running","ready":true}`. Readers must
/// skip kinds that they do not know.
#[plain]
pub struct Event {
    /// When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time.
    pub at_ms: Millis,
    /// About how long the operation still takes, seconds; absent where nobody knows.
    pub left_s: Option<u32>,
    /// What.
    #[serde(flatten)]
    pub kind: EventKind,
}

/// What happened.
#[plain]
#[serde(tag = "kind")]
#[non_exhaustive]
pub enum EventKind {
    /// The driver begins something.
    Step {
        /// What it does now, as one sentence.
        message: String,
    },
    /// Something exists now that the driver asked for.
    Created {
        /// What.
        resource: Resource,
    },
    /// Something existed already and is used.
    Reused {
        /// What.
        resource: Resource,
    },
    /// Something that the driver had asked for is gone again.
    Removed {
        /// What.
        resource: Resource,
    },
    /// The cluster's state or health changed.
    State {
        /// Palette's word for the state, such as `Provisioning`.
        state: String,
        /// Palette's word for the health, such as `Healthy`; absent while Palette does not say.
        health: Option<String>,
    },
    /// How far the operation is.
    Progress {
        /// 0 to 100; it never goes back within one operation.
        percent: u8,
        /// Nodes (when deleting: machines) that are as they should be.
        done: u32,
        /// Nodes or machines in all.
        total: u32,
    },
    /// A provisioning condition of the cluster changed. A condition that failed may heal: it does not end the operation.
    Condition {
        /// Its type, such as `ControlPlaneNodeAdditionDone`.
        condition: String,
        /// `True`, `False` or `Unknown`.
        status: String,
        /// One word.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        reason: String,
        /// A sentence.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        message: String,
    },
    /// Palette recorded an event.
    PaletteEvent {
        /// Its severity, a free string.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        severity: String,
        /// One word.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        reason: String,
        /// A sentence.
        message: String,
    },
    /// A node appeared or changed.
    Node {
        /// Its name.
        node: String,
        /// Its pool.
        pool: String,
        /// Palette's word for its state; `Gone` once Palette no longer lists it.
        state: String,
        /// Whether it is ready.
        ready: bool,
        /// Its MAAS zone.
        zone: Option<String>,
    },
    /// A machine of the cluster changed its status in MAAS.
    Machine {
        /// MAAS's id.
        system_id: String,
        /// Host name.
        hostname: String,
        /// The status before, absent when it is seen first.
        from: Option<String>,
        /// The status now, as MAAS labels it.
        to: String,
        /// Why it failed, if it did: MAAS's words, and the scripts that failed with their last lines.
        reason: Option<String>,
    },
    /// Palette waits for somebody to approve that nodes are replaced.
    RepavePending {
        /// Palette's reasons.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        reasons: Vec<String>,
    },
    /// Something that should be known and does not end the operation.
    Warning {
        /// What.
        problem: Problem,
    },
    /// A gateway registers when this file is applied (`kubectl apply -f`) to a cluster that reaches Palette. It holds secrets.
    ApplyManifest {
        /// The file.
        file: String,
    },
    /// A look at the servers failed and is repeated.
    LookFailed {
        /// The stable code of the error.
        code: String,
        /// The error.
        message: String,
    },
    /// Something went otherwise than planned.
    Difference {
        /// What.
        difference: Difference,
    },
}

/// One line for people: the local time of day with its offset from UTC, a mark, and what happened.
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

/// A mark and what happened: `+` and `-` for what comes and goes, `●`, `◌` and `○` for nodes, `!` for what should be known.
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
            } => match state.as_str() {
                "Running" if *ready => write_escaped!(f, "● node {node} of {pool} is ready"),
                "Deleting" => write_escaped!(f, "◌ node {node} of {pool} is on its way out"),
                "Gone" => write_escaped!(f, "○ node {node} of {pool} is gone"),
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

/// Which figure differs.
#[plain(Copy, Eq)]
#[non_exhaustive]
pub enum Figure {
    /// Most machines held at once.
    PeakMachines,
    /// Fewest nodes available.
    MinAvailable,
    /// New nodes.
    NewNodes,
    /// How long it took: longer than planned for nine of ten cases, or less than half of the median.
    Duration,
}

/// One figure that is not as planned.
#[plain(Eq)]
pub struct Difference {
    /// Which.
    pub figure: Figure,
    /// Of what: `"cluster/pool"`, or empty for the whole operation.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub subject: String,
    /// By the plan.
    pub planned: u32,
    /// As seen.
    pub observed: u32,
}

impl Difference {
    /// Whether the plan promised better: more machines, fewer available nodes, more new nodes or more time than planned.
    /// The other way round the plan was too careful, e.g. because a machine that it counted on did not come back.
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
