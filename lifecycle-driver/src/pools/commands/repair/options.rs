//! Options, preview and result of a repair.

use std::fmt;

use call_definitions::{Setters, data};
use lifecycle_core::spec::Repair;
use lifecycle_core::{Millis, duration_text, moment_text};
use sdk_transport::write_escaped;
use serde::{Deserialize, Serialize};

use crate::Problem;
use crate::plan::format_count;
use crate::plan::line::LineKind;
use crate::plan::render::{PlanView, display_as_plan};
use crate::pools::context::purpose::Purpose;
use crate::reconcile::operation::HasWarnings;
use crate::warning_codes::{MAAS_UNCHECKED, NODE_NOT_READY};

/// Options for repairing unhealthy machines.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct RepairOptions {
    /// Hostnames, FQDNs or system IDs of machines to repair now, even if they are healthy. Each machine is restarted,
    /// and then power-cycled if the restart does not help. The repair policy covers the other machines, also if the list is
    /// empty.
    pub machines: Vec<String>,
    /// The repair policy for pools that have none in their document, such as the worker pools of a cluster.
    pub allowed: Option<Repair>,
    /// Whether to keep repairing until the operation is stopped.
    pub watch: bool,
    /// Whether to cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
    pub allow_power_cut: bool,
}

impl RepairOptions {
    pub(crate) fn to_purpose(&self) -> Purpose {
        Purpose::Repair {
            default_policy: self.allowed.clone().map(Box::new),
            is_continuous: self.watch,
        }
    }
}

/// A machine that is unhealthy or in repair, or whose repair was requested.
#[data]
pub struct UnhealthyMachine {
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
    pub machines: Vec<UnhealthyMachine>,
    /// The number of machines that the repair allocates now, because pools with a repair policy are too small.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub allocations: u32,
    /// Warnings, such as skipped machines or a pool with too many unhealthy machines to repair.
    pub warnings: Vec<Problem>,
}

impl UnhealthyMachine {
    fn describe_problem(&self) -> String {
        let since = self
            .since_ms
            .map(|since_ms| format!(", since {}", moment_text(since_ms)));
        let stuck = if self.is_stuck { " (stuck)" } else { "" };
        format!("{}{}{stuck}", self.why, since.unwrap_or_default())
    }

    fn describe_next_step(&self) -> String {
        let next = self.next.as_ref().map(|step| step.replace('_', " "));
        match (next, self.next_ms, &self.blocker) {
            (Some(next), Some(next_ms), _) => format!("{next} at {}", moment_text(next_ms)),
            (Some(next), None, Some(blocker)) => format!("{next} (waiting: {blocker})"),
            (None, _, Some(blocker)) => format!("none ({blocker})"),
            (next, ..) => next.unwrap_or_else(|| "none".to_owned()),
        }
    }
}

impl fmt::Display for UnhealthyMachine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let problem = self.describe_problem();
        let next = self.describe_next_step();
        write_escaped!(
            f,
            "{} ({}): {problem}; next step: {next}",
            self.name,
            self.pool
        )
    }
}

impl RepairPreview {
    /// Returns the plan as it is shown.
    #[doc(hidden)]
    #[must_use]
    pub fn view(&self, shows_all: bool) -> PlanView {
        let name = &self.name;
        let mut view = PlanView::new(name, None, shows_all);
        view.kind = "Repair of";
        let mut warnings = self.warnings.iter();
        let has_other_faults =
            warnings.any(|it| [NODE_NOT_READY, MAAS_UNCHECKED].contains(&&*it.code));
        view.intro = Some(match self.machines.len() {
            0 if has_other_faults => {
                format!("The worker machines that were examined in {name} are healthy.")
            }
            0 => format!("All machines in {name} are healthy."),
            1 => format!("1 machine in {name} needs repair."),
            count => format!("{count} machines in {name} need repair."),
        });

        let header = ["MACHINE", "POOL", "PROBLEM", "NEXT STEP"].map(str::to_owned);
        let rows = self.machines.iter();
        let rows = rows.map(|machine| {
            [
                machine.name.clone(),
                machine.pool.clone(),
                machine.describe_problem(),
                machine.describe_next_step(),
            ]
        });
        let rows = (!self.machines.is_empty())
            .then_some(header)
            .into_iter()
            .chain(rows);
        view.rows = rows.map(|cells| (LineKind::Plain, cells.into())).collect();

        if self.allocations > 0 {
            let machines = format_count(self.allocations as usize, "machine");
            view.notes.push(format!(
                "{machines} will be allocated to restore pool sizes."
            ));
        }

        view.with_problems(&[], &self.warnings, &Default::default())
    }
}

display_as_plan!(RepairPreview);

/// The result of a repair.
#[data]
pub struct RepairedMachines {
    /// The name of the cluster or machine pools document.
    pub name: String,
    /// Hostnames of the machines that the repair brought into service: by a repair step, a redeployment, or as a
    /// replacement.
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
    /// The warnings that the operation has reported, up to 100.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
}

impl HasWarnings for RepairedMachines {
    fn warnings_mut(&mut self) -> &mut Vec<Problem> {
        &mut self.warnings
    }
}

impl fmt::Display for RepairedMachines {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let outcome = if self.replaced.is_empty() {
            "recovered"
        } else {
            "in service"
        };
        let recovered = format!("{outcome} after {}", duration_text(self.duration_s));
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
