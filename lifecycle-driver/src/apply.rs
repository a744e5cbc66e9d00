//! One call for a cluster that is to be as described, whatever there is now.

use std::fmt;

use call_definitions::{Deserialize, Setters, plain};
use lifecycle_core::duration_text;
use sdk_transport::{text::OneLine, write_escaped};
use serde::Serialize;

use crate::look::Look;
use crate::{Change, Problem};

/// The code of the error with which [`Driver::apply`](crate::Driver::apply) ends if nobody has approved that nodes are replaced.
pub const APPROVAL_NEEDED: &str = "APPROVAL_NEEDED";

/// How a cluster is made as described.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ApplyOptions {
    /// Whether to approve that nodes are replaced. Otherwise an operation that would replace any ends with `APPROVAL_NEEDED` before it changes anything.
    pub approve_repave: bool,
    /// Whether to wait until somebody approves it in Palette, which asks only where a profile changes. Other changes that replace nodes need
    /// `approve_repave` all the same.
    pub wait_for_approval: bool,
    /// Whether to begin although the plan has a blocker, such as too few machines: Palette then waits until it is gone.
    pub despite_blockers: bool,
}

/// A cluster that is as described.
#[plain]
pub struct AppliedCluster {
    /// The cluster's name.
    pub name: String,
    /// Its uid in Palette.
    pub uid: String,
    /// Whether this operation created it.
    pub is_new: bool,
    /// What was changed of a cluster that was there; nothing if it was as described.
    pub changes: Vec<Change>,
    /// What was to be known before; see [`UpdatePreview::warnings`](crate::UpdatePreview::warnings).
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// How long it took, seconds on the driver's clock.
    pub duration_s: u32,
    /// The cluster as it was seen last.
    pub look: Look,
}

/// What was done, and how long it took.
impl fmt::Display for AppliedCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, time) = (&self.name, duration_text(self.duration_s));
        if self.is_new {
            let nodes = self.look.nodes.len();
            write_escaped!(
                f,
                "{name} is running and healthy after {time}: {nodes} nodes"
            )?;
        } else if self.changes.is_empty() {
            write_escaped!(f, "{name} is as described")?;
        } else {
            write_escaped!(f, "{name} is as described after {time}")?;
        }
        self.changes
            .iter()
            .try_for_each(|change| write!(f, "\n  {}", OneLine(change)))?;
        self.warnings
            .iter()
            .try_for_each(|warning| write!(f, "\n! {}", OneLine(warning)))
    }
}
