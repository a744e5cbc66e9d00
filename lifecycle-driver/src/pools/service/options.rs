//! What is done with servers, and what has become of it.

use std::collections::BTreeMap;
use std::fmt;

use call_definitions::{Setters, plain};
use lifecycle_core::{Owner, duration_text};
use sdk_transport::{write_escaped, write_line};
use serde::{Deserialize, Serialize};

use crate::plan::render::{
    Notice, format_count, format_names, format_rounded_duration, write_notices,
};
use crate::{Agreement, Problem};

/// What is done with the servers of pools.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ServiceOptions {
    /// Names or tags of MAAS's testing scripts. Without any, servers are restarted.
    pub tests: Vec<String>,
    /// What the scripts take, by their names: `{"firmware-r740": {"version": "2.19"}}`.
    pub parameters: BTreeMap<String, BTreeMap<String, String>>,
    /// The pools, by name; all without any.
    pub pools: Vec<String>,
    /// So many servers may be away at the same time, with those that are locked, in maintenance, or out of service for another call. Default: 1.
    pub max_parallel: Option<u32>,
    /// The pause after each server, seconds.
    pub between_s: u32,
    /// Only servers that have not passed all of the tests for this time, seconds.
    pub older_than_s: Option<u32>,
    /// Whether servers may lose their power while their systems run, if neither MAAS nor `shut_down` can have these shut down. Without it they are refused.
    pub allow_power_cut: bool,
}

impl ServiceOptions {
    pub(super) fn at_once(&self) -> usize {
        self.max_parallel.unwrap_or(1).max(1) as usize
    }

    pub(super) fn concerns(&self, owner: &Owner) -> bool {
        let pool = owner.pool.as_ref();
        self.pools.is_empty() || pool.is_some_and(|pool| self.pools.contains(pool))
    }
}

/// What [`ServiceTargets::service`](crate::pools::Servers::service) would do.
#[plain]
pub struct ServicePreview {
    /// Whose the servers are.
    pub name: String,
    /// The host names of those that are serviced, in their order.
    pub machines: Vec<String>,
    /// Those that an earlier call of this kind has finished.
    pub done: Vec<String>,
    /// Why nothing can begin.
    pub blockers: Vec<Problem>,
    /// Servers that are left alone, because they are locked or in maintenance.
    pub warnings: Vec<Problem>,
    /// How long it takes at most, if each script takes the time that it has; seconds.
    pub most_s: u32,
    /// Which servers may be switched off, to agree to; absent if it cannot be carried out.
    pub agreement: Option<Agreement>,
}

impl ServicePreview {
    /// Whether it can be carried out.
    #[must_use]
    pub fn feasible(&self) -> bool {
        self.blockers.is_empty()
    }
}

/// First how many servers have their turns, and how long it takes. All names are there if they are few, or with `{:#}`.
impl fmt::Display for ServicePreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, machines, .. } = self;
        match (self.feasible(), &**machines) {
            (false, _) => write_line!(f, "{name} cannot be serviced like this")?,
            (true, []) => write_line!(f, "{name} has nothing to be serviced")?,
            (true, _) => {
                let servers = format_count(machines.len(), "server");
                let time = format_rounded_duration(self.most_s);
                write_line!(
                    f,
                    "{servers} of {name} will be out of service in turns; it takes {time} at most"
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

/// Servers that were serviced.
#[plain]
pub struct ServicedPools {
    /// Whose they are.
    pub name: String,
    /// The host names, also of those that an earlier call had finished.
    pub machines: Vec<String>,
    /// How long it took, seconds on the driver's clock.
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
