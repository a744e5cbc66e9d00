//! Options, preview and result of a rolling restart or rolling hardware tests.

use std::collections::BTreeMap;
use std::fmt;

use call_definitions::{RedactedDebug, Setters, data};
use lifecycle_core::spec::fingerprint;
use lifecycle_core::{Owner, duration_text};
use sdk_transport::write_escaped;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::plan::format_count;
use crate::plan::line::LineKind;
use crate::plan::render::{PlanView, display_as_plan};
use crate::pools::context::error_codes::NOTHING_SELECTED;
use crate::pools::observe::repair::ServiceSettings;
use crate::pools::store::member::Member;
use crate::pools::store::service_annotation::JobSpec;
use crate::reconcile::operation::HasWarnings;
use crate::{Problem, SavedPlan};

/// Options for a rolling restart or rolling hardware tests.
#[derive(Clone, RedactedDebug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ServiceOptions {
    /// Names or tags of MAAS testing scripts to run. If empty, the machines are restarted.
    pub tests: Vec<String>,
    /// Script parameters, by script name: `{"firmware-r740": {"version": "2.19"}}`.
    #[sensitive]
    pub parameters: BTreeMap<String, BTreeMap<String, String>>,
    /// Names of the pools to service. Default: all pools. An empty list selects none.
    #[serde(
        deserialize_with = "crate::optional_argument::deserialize",
        skip_serializing_if = "Option::is_none"
    )]
    pub pools: Option<Vec<String>>,
    /// Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An empty list
    /// selects none.
    #[serde(
        deserialize_with = "crate::optional_argument::deserialize",
        skip_serializing_if = "Option::is_none"
    )]
    pub machines: Option<Vec<String>>,
    /// Maximum number of unavailable machines, including machines that are locked, cordoned, in maintenance, or out of
    /// service for another operation. Default: 1.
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
    pub(crate) fn parallelism(&self) -> usize {
        self.max_parallel.unwrap_or(1).max(1) as usize
    }

    /// Returns the digest in a saved plan. In that format, an empty list means all, unless `empty_selections` names it.
    pub(super) fn digest(&self) -> String {
        let mut form = json!(Self {
            pools: Some(self.pools.clone().unwrap_or_default()),
            machines: self.machines.clone().filter(|names| !names.is_empty()),
            ..self.clone()
        });
        let empty: Vec<_> = self.empty_selections().collect();
        if !empty.is_empty() {
            form["empty_selections"] = json!(empty);
        }
        fingerprint(&form)
    }

    /// Returns the names of the lists that select nothing.
    fn empty_selections(&self) -> impl Iterator<Item = &'static str> {
        let lists = [("machines", &self.machines), ("pools", &self.pools)];
        let empty = lists
            .into_iter()
            .filter(|(_, list)| list.as_ref().is_some_and(Vec::is_empty));
        empty.map(|(field, _)| field)
    }

    pub(crate) fn to_settings(&self, job: &JobSpec) -> ServiceSettings {
        let parameters = self.parameters.iter().flat_map(|(script, values)| {
            values
                .iter()
                .map(move |(name, value)| (format!("{script}_{name}"), value.clone()))
        });
        ServiceSettings {
            job: job.clone(),
            test_parameters: parameters.collect(),
            max_parallel: self.max_parallel.unwrap_or(1),
            allows_power_cut: self.allow_power_cut,
        }
    }

    pub(crate) fn selects(&self, machine: &Member, owner: &Owner) -> bool {
        self.selects_pool(owner) && (self.machines.is_none() || self.names(machine))
    }

    /// Requires that the names have been resolved to hostnames.
    pub(crate) fn names(&self, machine: &Member) -> bool {
        self.machines
            .iter()
            .any(|names| names.contains(&machine.hostname))
    }

    /// Returns the warning for an empty list, which a caller may have meant as all machines.
    pub(super) fn empty_selection_warning(&self) -> Option<Problem> {
        let field = self.empty_selections().next()?;
        let message = format!("no machine is selected, because `{field}` is an empty list");
        let hint = format!("omit `{field}` to select all machines");
        Some(Problem::warning(NOTHING_SELECTED, message).hint(hint))
    }

    fn selects_pool(&self, owner: &Owner) -> bool {
        let pool = owner.pool.as_ref();
        self.pools
            .as_ref()
            .is_none_or(|names| pool.is_some_and(|pool| names.contains(pool)))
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
    pub agreement: Option<SavedPlan>,
}

impl ServicePreview {
    /// Returns whether the operation can start, that is, whether there are no blockers.
    #[must_use]
    pub fn feasible(&self) -> bool {
        self.blockers.is_empty()
    }

    /// Returns the plan as it is shown.
    #[doc(hidden)]
    #[must_use]
    pub fn view(&self, shows_all: bool) -> PlanView {
        let mut view = PlanView::new(&self.name, self.agreement.as_ref(), shows_all);
        view.kind = "Machines of";

        let saved = self
            .agreement
            .iter()
            .flat_map(|saved| saved.lost.iter().chain(&saved.unfinished));
        let pools: BTreeMap<_, _> = saved
            .filter_map(|resource| Some((&resource.name, resource.pool.as_ref()?)))
            .collect();
        for names in self
            .machines
            .chunk_by(|one, next| pools.get(one) == pools.get(next))
        {
            let subject = pools
                .get(&names[0])
                .map_or("machines".to_owned(), |pool| format!("pool {pool}"));
            view.add_row(LineKind::Update, subject, view.names(names));
        }

        if !self.done.is_empty() {
            view.notes
                .push(format!("Already serviced: {}.", view.names(&self.done)));
        }

        view.summary = format!(
            "{} to service",
            format_count(self.machines.len(), "machine")
        );
        if self.machines.len() > 1 {
            view.summary += ", in the order shown";
        }
        if !self.machines.is_empty() {
            view.estimate = format!("Maximum time: {}.", duration_text(self.most_s));
        }

        view.with_problems(&self.blockers, &self.warnings, &Default::default())
    }
}

display_as_plan!(ServicePreview);

/// The result of a rolling restart or rolling hardware tests.
#[data]
pub struct ServicedPools {
    /// The name of the cluster or machine pools document.
    pub name: String,
    /// Hostnames of the serviced machines, including machines that an earlier call finished.
    pub machines: Vec<String>,
    /// The duration of the operation in seconds, measured by the driver's clock.
    pub duration_s: u32,
    /// The warnings that the operation has reported, up to 100.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
}

impl HasWarnings for ServicedPools {
    fn warnings_mut(&mut self) -> &mut Vec<Problem> {
        &mut self.warnings
    }
}

impl fmt::Display for ServicedPools {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = duration_text(self.duration_s);
        let machines = self.machines.join(", ");
        match &*self.machines {
            [] => write_escaped!(f, "{}: no machines needed service", self.name),
            _ => write_escaped!(f, "{}: serviced {machines} in {time}", self.name),
        }
    }
}
#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_omitted_list_selects_all_also_after_serialization() {
        let all = ServiceOptions::new();
        let none = ServiceOptions::new().pools([""; 0]);
        assert_eq!(none.clone().pools(["web"]), all.clone().pools(["web"]));
        for (options, is_all) in [(all, true), (none, false)] {
            let read = ServiceOptions::deserialize(json!(options)).unwrap();
            assert_eq!(read.pools.is_none(), is_all);
        }
        assert!(ServiceOptions::deserialize(json!({"pools": null})).is_err());
    }
}
