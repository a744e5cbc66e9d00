//! The options and results of adoption.

use std::fmt;

use call_definitions::{Setters, data};
use sdk_transport::write_escaped;
use serde::{Deserialize, Serialize};

use crate::Problem;
use crate::plan::format_count;
use crate::plan::line::LineKind;
use crate::plan::render::{PlanView, display_as_plan};
use crate::plan::text::{append_reports, join_names};
use crate::pools::commands::preview::view::PoolsPreview;

/// Selects the deployed machines to adopt. A machine must match every filter that is set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct AdoptOptions {
    /// The pool that the machines join. Optional if the document has only one pool.
    pub pool: Option<String>,
    /// Hostnames or system IDs. Default: the other filters select the machines. An empty list selects none, which is an
    /// error.
    #[serde(
        deserialize_with = "crate::optional_argument::deserialize",
        skip_serializing_if = "Option::is_none"
    )]
    pub machines: Option<Vec<String>>,
    /// Only machines with all of these MAAS tags.
    pub tags: Vec<String>,
    /// Only machines in this availability zone.
    pub zone: Option<String>,
    /// Only machines in this MAAS resource pool.
    pub resource_pool: Option<String>,
    /// Whether to adopt even if the next `apply` would then release or redeploy a machine.
    pub allow_replacement: bool,
    /// Whether to adopt machines that have an agent name, which usually means that another tool manages them.
    pub ignore_agent_name: bool,
}

/// The plan for an adoption.
#[data]
#[non_exhaustive]
pub struct AdoptionPreview {
    /// The name of the document.
    pub name: String,
    /// The pool that the machines join.
    pub pool: String,
    /// Whether the machines can be adopted. If not, `blockers` has the reasons.
    pub feasible: bool,
    /// The hostnames of the machines that will become members.
    pub machines: Vec<String>,
    /// The hostnames of the selected machines that are members already.
    pub already_members: Vec<String>,
    /// What the adoption assumes because MAAS cannot confirm it.
    pub notes: Vec<String>,
    /// The problems that prevent the adoption.
    pub blockers: Vec<Problem>,
    /// Warnings, for example about machines that the next `apply` will replace.
    pub warnings: Vec<Problem>,
    /// What `apply` would do after the adoption. Absent if a selected machine cannot join the pool at all.
    pub next_apply: Option<PoolsPreview>,
}

impl AdoptionPreview {
    /// Returns the plan as it is shown.
    #[doc(hidden)]
    #[must_use]
    pub fn view(&self, shows_all: bool) -> PlanView {
        let mut view = PlanView::new(
            &self.name,
            self.next_apply
                .as_ref()
                .and_then(|next| next.agreement.as_ref()),
            shows_all,
        );
        view.kind = "Machine pools";

        if !self.machines.is_empty() {
            view.add_pool_row(
                LineKind::Add,
                &self.pool,
                format!("adopt {}", view.names(&self.machines)),
            );
        }

        if !self.already_members.is_empty() {
            view.notes.push(format!(
                "Already in the pool: {}.",
                view.names(&self.already_members)
            ));
        }
        view.notes.extend_from_slice(&self.notes);
        if let Some(next) = self.next_apply.as_ref().map(|next| next.view(shows_all)) {
            view.notes.push(format!("Next `apply`: {}.", next.summary));
            view.notes.extend(
                next.rows
                    .iter()
                    .map(|(kind, cells)| format!("  {} {}", kind.mark(), cells.join("  "))),
            );
        }

        view.summary = format!("{} to adopt", format_count(self.machines.len(), "machine"));
        view.with_problems(&self.blockers, &self.warnings, &Default::default())
    }
}

display_as_plan!(AdoptionPreview);

/// The result of an adoption.
#[data]
#[non_exhaustive]
pub struct AdoptedMachines {
    /// The name of the document.
    pub name: String,
    /// The pool that the machines joined.
    pub pool: String,
    /// The hostnames of the machines that became members.
    pub machines: Vec<String>,
    /// The hostnames of the selected machines that were members already.
    pub already_members: Vec<String>,
    /// What the adoption assumed, and what the next `apply` will do.
    pub notes: Vec<String>,
    /// The warnings of the preview.
    pub warnings: Vec<Problem>,
}

impl From<AdoptionPreview> for AdoptedMachines {
    fn from(preview: AdoptionPreview) -> Self {
        Self {
            notes: preview.view(false).notes,
            name: preview.name,
            pool: preview.pool,
            machines: preview.machines,
            already_members: preview.already_members,
            warnings: preview.warnings,
        }
    }
}

impl fmt::Display for AdoptedMachines {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let machines = match &*self.machines {
            [] => "no new machines".to_owned(),
            names => join_names(names, f.alternate()),
        };
        write_escaped!(
            f,
            "Adopted {machines} into pool {}/{}.",
            self.name,
            self.pool
        )?;
        for note in &self.notes {
            f.write_str("\n")?;
            write_escaped!(f, "{note}")?;
        }
        append_reports(f, &self.warnings)
    }
}
