//! What an update would do, and what it has done.

use std::fmt;

use call_definitions::plain;
use lifecycle_core::{MachineStatus, Plan, duration_text};
use sdk_transport::text::OneLine;
use sdk_transport::{write_escaped, write_line};

use crate::plan::comparison::Comparison;
use crate::status::Look;
use crate::{Change, Problem};

/// What a preview says where nodes are replaced.
const NEEDS_APPROVAL: &str = "An approval is needed: give it with `approve_repave`, or in Palette";

/// What an update would do.
#[plain]
pub struct UpdatePreview {
    /// What differs between the cluster and the document.
    pub changes: Vec<Change>,
    /// Whether Palette asks for an approval before it replaces nodes: see [`UpdateOptions::approve_repave`](crate::UpdateOptions::approve_repave).
    #[serde(default)]
    pub needs_approval: bool,
    /// What should be known before: risks, and fields of the document that change nothing on a running cluster or cannot be compared.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// Step by step, by the rules that Palette follows.
    pub plan: Plan,
}

/// What differs, what should be known, and the plan as its table.
impl fmt::Display for UpdatePreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.changes.is_empty() {
            writeln!(f, "Nothing differs")?;
        }
        for change in &self.changes {
            write_line!(f, "{change}")?;
        }
        if self.needs_approval {
            write_line!(f, "{NEEDS_APPROVAL}")?;
        }
        for warning in &self.warnings {
            write_line!(f, "! {warning}")?;
        }
        self.plan.fmt(f)
    }
}

/// An update that was carried out.
#[plain]
pub struct UpdatedCluster {
    /// The cluster's name.
    pub name: String,
    /// Its uid in Palette.
    pub uid: String,
    /// What was changed; nothing if the cluster was as the document says.
    pub changes: Vec<Change>,
    /// What was to be known before; see [`UpdatePreview::warnings`].
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// What had been planned.
    pub plan: Plan,
    /// The plan beside what happened.
    pub comparison: Comparison,
    /// The cluster as it was seen last.
    pub look: Look,
}

/// What was changed, and how long it took.
impl fmt::Display for UpdatedCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let waited_s = self.comparison.observed.duration_s;
        if self.changes.is_empty() && waited_s == 0 {
            write_escaped!(f, "{} was as described already", self.name)?;
        } else {
            let time = duration_text(waited_s);
            write_escaped!(f, "{} is as described after {time}", self.name)?;
        }
        self.changes
            .iter()
            .try_for_each(|change| write!(f, "\n  {}", OneLine(change)))?;
        let machines = self.look.machines.iter();
        let erased = machines.filter(|machine| machine.status == MachineStatus::DiskErasing);
        let erased: Vec<&str> = erased.map(|machine| &*machine.hostname).collect();
        if !erased.is_empty() {
            let names = erased.join(", ");
            write!(f, "\nMAAS is still erasing the disks of {}", OneLine(names))?;
        }
        self.warnings
            .iter()
            .try_for_each(|warning| write!(f, "\n! {}", OneLine(warning)))
    }
}
