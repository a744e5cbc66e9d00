//! Options, preview and result of a repair.

use std::fmt;

use call_definitions::{Setters, data};
use lifecycle_core::spec::Repair;
use lifecycle_core::{Millis, Pct, duration_text, moment_text};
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

impl RepairOptions {
    pub(super) fn manual_repair_policy() -> Repair {
        Repair::new()
            .restart_after_s(1)
            .power_cycle_after_s(2)
            .max_unhealthy(Pct::Percent(100))
            .restart_label("")
            .replace_label("")
    }
}

/// A machine that is unhealthy, or whose repair was requested by hostname.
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
    /// The next step: `restart`, `power_cycle`, `test` or `replace`. Absent if the policy allows no further step.
    pub next: Option<String>,
    /// The time at which the next step is due, in milliseconds since the Unix epoch.
    pub next_ms: Option<Millis>,
}

/// The planned steps of [`ServiceTargets::repair`](crate::pools::ServiceTargets::repair).
#[data]
pub struct RepairPreview {
    /// The name of the cluster or machine pools document.
    pub name: String,
    /// The unhealthy machines, and the machines that were requested by hostname.
    pub machines: Vec<SilentServer>,
    /// Warnings, such as skipped machines or a pool with too many unhealthy machines to repair.
    pub warnings: Vec<Problem>,
}

impl fmt::Display for SilentServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(f, "{} of {}: {}", self.name, self.pool, self.why)?;
        if let Some(since_ms) = self.since_ms {
            write_escaped!(f, ", since {}", moment_text(since_ms))?;
        }
        match (&self.next, self.next_ms) {
            (Some(next), Some(next_ms)) => {
                write_escaped!(f, "; {next} at {}", moment_text(next_ms))
            }
            (Some(next), None) => write_escaped!(f, "; {next}"),
            (None, _) => f.write_str("; nothing more is allowed"),
        }
    }
}

impl fmt::Display for RepairPreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &*self.machines {
            [] => write_line!(f, "all servers of {} answer", self.name)?,
            machines => {
                let targets = format_count(machines.len(), "server");
                write_line!(f, "{targets} of {} to look after", self.name)?;
                let mut machines = machines.iter();
                machines.try_for_each(|machine| write_line!(f, "  {machine}"))?;
            }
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
    /// The duration of the repair in seconds, measured by the driver's clock.
    pub duration_s: u32,
}

impl fmt::Display for RepairedServers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let recovered = format!("back after {}", duration_text(self.duration_s));
        let kinds = [
            (&*recovered, &self.machines),
            ("replaced", &self.replaced),
            ("silent, and nothing may be done", &self.silent),
        ];
        let parts = kinds.iter().filter(|(_, names)| !names.is_empty());
        let parts: Vec<String> = parts
            .map(|(label, names)| format!("{label}: {}", names.join(", ")))
            .collect();
        match &*parts {
            [] => write_escaped!(f, "{}: no server had to be brought back", self.name),
            parts => write_escaped!(f, "{}: {}", self.name, parts.join("; ")),
        }
    }
}
