//! Options, preview and result of a rolling restart or rolling hardware tests.

use std::collections::BTreeMap;
use std::fmt;

use call_definitions::{Setters, data};
use lifecycle_core::{Owner, duration_text};
use sdk_transport::{write_escaped, write_line};
use serde::{Deserialize, Serialize};

use crate::plan::render::{
    Notice, format_count, format_names, format_rounded_duration, write_notices,
};
use crate::{Agreement, Problem};

/// Options for a rolling restart or rolling hardware tests.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ServiceOptions {
    /// Names or tags of MAAS testing scripts to run. If empty, the machines are restarted.
    pub tests: Vec<String>,
    /// Script parameters, by script name: `{"firmware-r740": {"version": "2.19"}}`.
    pub parameters: BTreeMap<String, BTreeMap<String, String>>,
    /// Names of the pools to service. Default: all pools.
    pub pools: Vec<String>,
    /// Maximum number of unavailable machines, including machines that are locked, in maintenance, or out of service
    /// for another call. Default: 1.
    pub max_parallel: Option<u32>,
    /// Seconds to wait after each machine.
    pub between_s: u32,
    /// Skip machines that have passed all of the tests within this many seconds.
    pub older_than_s: Option<u32>,
    /// Whether to cut the power of a running machine that neither MAAS nor the `shut_down` hook can shut down
    /// gracefully. If false, such a machine blocks the operation.
    pub allow_power_cut: bool,
}

impl ServiceOptions {
    pub(super) fn parallelism(&self) -> usize {
        self.max_parallel.unwrap_or(1).max(1) as usize
    }

    pub(super) fn selects_pool(&self, owner: &Owner) -> bool {
        let pool = owner.pool.as_ref();
        self.pools.is_empty() || pool.is_some_and(|pool| self.pools.contains(pool))
    }
}

/// The plan of [`ServiceTargets::service`](crate::pools::ServiceTargets::service).
#[data]
pub struct ServicePreview {
    /// The name of the cluster or machine pools document.
    pub name: String,
    /// Hostnames of the machines to service, in order.
    pub machines: Vec<String>,
    /// Hostnames of the machines that an earlier identical call has finished.
    pub done: Vec<String>,
    /// Problems that prevent the operation from starting.
    pub blockers: Vec<Problem>,
    /// Warnings, such as machines that are skipped because they are locked or in maintenance.
    pub warnings: Vec<Problem>,
    /// Maximum duration in seconds, assuming that every script runs until its timeout.
    pub most_s: u32,
    /// The plan to approve, which lists the machines that may be powered off. Absent if there are blockers.
    pub agreement: Option<Agreement>,
}

impl ServicePreview {
    /// Returns whether the operation can start, that is, whether there are no blockers.
    #[must_use]
    pub fn feasible(&self) -> bool {
        self.blockers.is_empty()
    }
}

/// Shows the number of machines and the duration first. Long lists of names are shortened, except with `{:#}`.
impl fmt::Display for ServicePreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, machines, .. } = self;
        match (self.feasible(), &**machines) {
            (false, _) => write_line!(f, "{name} cannot be serviced like this")?,
            (true, []) => write_line!(f, "{name} has nothing to be serviced")?,
            (true, _) => {
                let targets = format_count(machines.len(), "server");
                let time = format_rounded_duration(self.most_s);
                write_line!(
                    f,
                    "{targets} of {name} will be out of service in turns; it takes {time} at most"
                )?;
                let names = format_names(machines, f.alternate());
                write_line!(f, "  In this order: {names}")?;
            }
        }
        if !self.done.is_empty() {
            let names = format_names(&self.done, f.alternate());
            write_line!(f, "  Done already: {names}")?;
        }
        write_notices(f, '✗', self.blockers.iter().map(Notice::from))?;
        write_notices(f, '!', self.warnings.iter().map(Notice::from))
    }
}

/// The result of a rolling restart or rolling hardware tests.
#[data]
pub struct ServicedPools {
    /// The name of the cluster or machine pools document.
    pub name: String,
    /// Hostnames of the serviced machines, including machines that an earlier call finished.
    pub machines: Vec<String>,
    /// The duration of the operation in seconds, measured by the driver's clock.
    pub duration_s: u32,
}

impl fmt::Display for ServicedPools {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (time, machines) = (duration_text(self.duration_s), self.machines.join(", "));
        match &*self.machines {
            [] => write_escaped!(f, "{}: nothing was to be serviced", self.name),
            _ => write_escaped!(f, "{}: serviced after {time}: {machines}", self.name),
        }
    }
}
