//! Options, preview and result of a repair.

use std::fmt;

use call_definitions::{Setters, data};
use lifecycle_core::spec::Repair;
use lifecycle_core::{Millis, duration_text, moment_text};
use sdk_transport::{write_escaped, write_line};
use serde::{Deserialize, Serialize};

use crate::Problem;
use crate::plan::render::{Notice, format_count, write_notices};

/// Options for repairing unhealthy machines.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct RepairOptions {
    /// Hostnames of machines to repair now, even if they are healthy. Each machine is restarted, and then power-cycled
    /// if the restart does not help.
    pub machines: Vec<String>,
    /// The repair policy for pools that have none in their document, such as the worker pools of a cluster.
    pub allowed: Option<Repair>,
    /// Whether to keep repairing until the operation is stopped.
    pub watch: bool,
}

/// A machine that is unhealthy or in repair, or whose repair was requested.
#[data]
pub struct SilentServer {
    /// The machine's hostname.
    pub name: String,
    /// The name of the machine's pool.
    pub pool: String,
    /// The reason why the machine needs repair.
    pub why: String,
    /// The time at which the machine was first found unhealthy, if recorded, in milliseconds since the Unix epoch.
    pub since_ms: Option<Millis>,
    /// The step that is in progress or comes next: `restart`, `power_cycle`, `test`, `redeploy` or `replace`. Work that
    /// an earlier step left unfinished is `power_on`, `release` or `mark_broken`. Absent if no step is possible.
    pub next: Option<String>,
    /// The time at which the next step is due, in milliseconds since the Unix epoch. Absent while it waits for other
    /// machines.
    pub next_ms: Option<Millis>,
    /// The reason why the machine gets no step now.
    pub blocker: Option<String>,
    /// Whether a repair has replaced the machine, but cannot release it or mark it Broken.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub is_stuck: bool,
}

/// The planned steps of [`ServiceTargets::repair`](crate::pools::ServiceTargets::repair).
#[data]
pub struct RepairPreview {
    /// The name of the cluster or machine pools document.
    pub name: String,
    /// The machines that are unhealthy or in repair, or whose repair was requested by hostname or by a node label.
    pub machines: Vec<SilentServer>,
    /// The number of machines that the repair allocates now, because pools with a repair policy are too small.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub allocations: u32,
    /// Warnings, such as skipped machines or a pool with too many unhealthy machines to repair.
    pub warnings: Vec<Problem>,
}

impl fmt::Display for SilentServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(f, "{} of {}: {}", self.name, self.pool, self.why)?;
        if let Some(since_ms) = self.since_ms {
            write_escaped!(f, ", since {}", moment_text(since_ms))?;
        }
        if self.is_stuck {
            f.write_str("; stuck")?;
        }
        match (&self.next, self.next_ms, &self.blocker) {
            (Some(next), Some(next_ms), _) => {
                write_escaped!(f, "; {next} at {}", moment_text(next_ms))
            }
            (Some(next), None, Some(blocker)) => write_escaped!(f, "; {next} waits: {blocker}"),
            (None, _, Some(blocker)) => write_escaped!(f, "; no step: {blocker}"),
            _ => Ok(()),
        }
    }
}

impl fmt::Display for RepairPreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &*self.machines {
            [] => write_line!(f, "All machines of {} are healthy", self.name)?,
            machines => {
                let targets = format_count(machines.len(), "machine");
                write_line!(f, "{targets} of {} to repair", self.name)?;
                let mut machines = machines.iter();
                machines.try_for_each(|machine| write_line!(f, "  {machine}"))?;
            }
        }
        if self.allocations > 0 {
            let missing = format_count(self.allocations as usize, "missing machine");
            write_line!(f, "{missing} to allocate")?;
        }
        write_notices(f, '!', self.warnings.iter().map(Notice::from))
    }
}

/// The result of a repair.
#[data]
pub struct RepairedServers {
    /// The name of the cluster or machine pools document.
    pub name: String,
    /// Hostnames of the machines that recovered.
    pub machines: Vec<String>,
    /// Hostnames of the machines that did not recover and were replaced.
    pub replaced: Vec<String>,
    /// Hostnames of the unhealthy machines for which the policy allowed no step.
    pub silent: Vec<String>,
    /// Hostnames of the replaced machines that could not be released or marked Broken. Every later run tries again.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub stuck: Vec<String>,
    /// The duration of the repair in seconds, measured by the driver's clock.
    pub duration_s: u32,
}

impl fmt::Display for RepairedServers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let recovered = format!("recovered after {}", duration_text(self.duration_s));
        let kinds = [
            (&*recovered, &self.machines),
            ("replaced", &self.replaced),
            ("still unhealthy", &self.silent),
            ("stuck", &self.stuck),
        ];
        let parts = kinds.iter().filter(|(_, names)| !names.is_empty());
        let parts: Vec<String> = parts
            .map(|(label, names)| format!("{label}: {}", names.join(", ")))
            .collect();
        match &*parts {
            [] => write_escaped!(f, "{}: no machine was repaired", self.name),
            parts => write_escaped!(f, "{}: {}", self.name, parts.join("; ")),
        }
    }
}
