//! What is to be repaired, and what has become of it.

use std::fmt;

use call_definitions::{Setters, plain};
use lifecycle_core::spec::Repair;
use lifecycle_core::{Millis, Pct, duration_text, moment_text};
use sdk_transport::{write_escaped, write_line};
use serde::{Deserialize, Serialize};

use crate::Problem;
use crate::plan::render::{Notice, format_count, write_notices};

/// What is to be repaired.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct RepairOptions {
    /// Host names of servers that are repaired now, whatever they answer: they are restarted, and have their power cut if that does not help.
    pub machines: Vec<String>,
    /// What may be done with silent servers where no document says it: those of clusters.
    pub allowed: Option<Repair>,
    /// Whether it goes on until it is stopped.
    pub watch: bool,
}

impl RepairOptions {
    /// What is done with a server that somebody has named.
    pub(super) fn for_named() -> Repair {
        Repair::new()
            .restart_after_s(1)
            .power_cycle_after_s(2)
            .max_unhealthy(Pct::Percent(100))
            .restart_label("")
            .replace_label("")
    }
}

/// A server that does not answer, or that somebody has named.
#[plain]
pub struct SilentServer {
    /// Its host name.
    pub name: String,
    /// Its pool.
    pub pool: String,
    /// What it lacks.
    pub why: String,
    /// Since when, as far as that is noted; milliseconds since 1970.
    pub since_ms: Option<Millis>,
    /// What comes next: `restart`, `power_cycle`, `test`, `replace`; absent if nothing is allowed.
    pub next: Option<String>,
    /// When, milliseconds since 1970.
    pub next_ms: Option<Millis>,
}

/// What [`ServiceTargets::repair`](crate::pools::Servers::repair) would do.
#[plain]
pub struct RepairPreview {
    /// Whose the servers are.
    pub name: String,
    /// Those that do not answer.
    pub machines: Vec<SilentServer>,
    /// Why none of them is touched.
    pub warnings: Vec<Problem>,
}

impl fmt::Display for SilentServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(f, "{} of {}: {}", self.name, self.pool, self.why)?;
        if let Some(since_ms) = self.since_ms {
            write_escaped!(f, ", since {}", moment_text(since_ms))?;
        }
        match (&self.next, self.next_ms) {
            (Some(next), Some(at)) => write_escaped!(f, "; {next} at {}", moment_text(at)),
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
                let servers = format_count(machines.len(), "server");
                write_line!(f, "{servers} of {} to look after", self.name)?;
                let mut machines = machines.iter();
                machines.try_for_each(|machine| write_line!(f, "  {machine}"))?;
            }
        }
        write_notices(f, '!', self.warnings.iter().map(Notice::from))
    }
}

/// Servers that answer.
#[plain]
pub struct RepairedServers {
    /// Whose they are.
    pub name: String,
    /// The host names of those that were brought back.
    pub machines: Vec<String>,
    /// Those of servers that could not be, and whose place others have taken.
    pub replaced: Vec<String>,
    /// Those of servers that did not answer, and with which nothing may be done.
    pub silent: Vec<String>,
    /// How long it took, seconds on the driver's clock.
    pub duration_s: u32,
}

impl fmt::Display for RepairedServers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let back = format!("back after {}", duration_text(self.duration_s));
        let kinds = [
            (&*back, &self.machines),
            ("replaced", &self.replaced),
            ("silent, and nothing may be done", &self.silent),
        ];
        let said = kinds.iter().filter(|(_, names)| !names.is_empty());
        let said: Vec<String> = said
            .map(|(what, names)| format!("{what}: {}", names.join(", ")))
            .collect();
        match &*said {
            [] => write_escaped!(f, "{}: no server had to be brought back", self.name),
            said => write_escaped!(f, "{}: {}", self.name, said.join("; ")),
        }
    }
}
