//! The options and the result of replacing nodes.

use std::fmt;

use call_definitions::{Setters, data};
use lifecycle_core::duration_text;
use sdk_transport::{Error, Suggestion, message, write_escaped};
use serde::{Deserialize, Serialize};

use crate::Problem;
use crate::plan::format_count;
use crate::plan::text::{append_reports, format_names};

/// Options for replacing nodes of a cluster. Set one of `nodes`, `pool` and `cancel`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ReplaceOptions {
    /// The nodes to replace, by hostname or by MAAS system ID.
    pub nodes: Vec<String>,
    /// The node pool whose nodes are all replaced.
    pub pool: Option<String>,
    /// The reason for marking each node's machine Broken in MAAS, so that it is not allocated again.
    ///
    /// This needs a MAAS admin API key, a spare machine for each node, and a node pool that names a resource pool.
    pub keep_out: Option<String>,
    /// Approve the replacement. A saved plan approves it too.
    pub approve_repave: bool,
    /// Cancel the cluster's unfinished replacements. Their remaining nodes stay, and no further machine is kept out.
    pub cancel: bool,
}

impl ReplaceOptions {
    pub(super) fn validate(&self) -> Result<(), Error> {
        let selectors = [!self.nodes.is_empty(), self.pool.is_some()];
        if self.cancel && (selectors.contains(&true) || self.keep_out.is_some()) {
            let cancel = Suggestion::Option("cancel");
            let message = message![cancel, " ends all unfinished replacements of the cluster"];
            let hint = "pass it without nodes, a pool or a reason";
            return Err(Error::invalid_input(message).with_hint(hint));
        }
        let problem = match selectors {
            _ if self.cancel => None,
            [false, false] => Some("no node is selected for replacement"),
            [true, true] => Some("both nodes and a pool are selected for replacement"),
            _ => None,
        };
        if let Some(problem) = problem {
            let pool = Suggestion::Option("pool");
            let hint = message![
                "either name the nodes, or select all nodes of one pool with ",
                pool
            ];
            return Err(Error::invalid_input(problem).with_hint(hint));
        }

        if self
            .keep_out
            .as_ref()
            .is_some_and(|reason| reason.trim().is_empty())
        {
            let message = message![Suggestion::Option("keep_out"), " is empty"];
            let hint = "pass the reason that MAAS will show, such as \"failed DIMM\"";
            return Err(Error::invalid_input(message).with_hint(hint));
        }
        Ok(())
    }
}

/// The result of replacing nodes of a cluster.
#[data]
pub struct ReplacedNodes {
    /// The cluster's name.
    pub name: String,
    /// The nodes that this run has replaced, in order. Omits those that an interrupted run had already removed.
    pub replaced: Vec<String>,
    /// The hostnames of the machines that this run has marked Broken.
    pub kept_out: Vec<String>,
    /// The nodes that stay because of `cancel`. Absent if the run was no cancellation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub canceled: Option<Vec<String>>,
    /// What is unfinished or not verified, such as a machine that MAAS could not release.
    pub warnings: Vec<Problem>,
    /// The duration in seconds, on the driver's clock.
    pub duration_s: u32,
}

impl ReplacedNodes {
    pub(super) fn empty(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            replaced: Vec::new(),
            kept_out: Vec::new(),
            canceled: None,
            warnings: Vec::new(),
            duration_s: 0,
        }
    }
}

impl fmt::Display for ReplacedNodes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = &self.name;
        if let Some(staying) = &self.canceled {
            write_escaped!(f, "{name}: no replacement is unfinished now")?;
            if !staying.is_empty() {
                write_escaped!(f, "; not replaced: {}", format_names(staying))?;
            }
        } else if self.replaced.is_empty() {
            write_escaped!(
                f,
                "{name}: finished an interrupted replacement; no further node was replaced"
            )?;
        } else {
            let count = format_count(self.replaced.len(), "node");
            let (nodes, time) = (format_names(&self.replaced), duration_text(self.duration_s));
            write_escaped!(f, "{name}: replaced {count} in {time}: {nodes}")?;
        }
        if !self.kept_out.is_empty() {
            write_escaped!(f, "; marked Broken: {}", format_names(&self.kept_out))?;
        }
        append_reports(f, &self.warnings)
    }
}
