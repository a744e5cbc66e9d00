//! What the checker knows about one command: what its user allowed, whether anything interfered, and what it has done.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_driver::{ClusterPreview, ReplaceOptions, SavedPlan};
use serde_json::Value;
use testbed::palette::NodeSummary;

use crate::clusters::documents::Subject;
use crate::clusters::steps::{Access, Command};
use crate::edits::share_of;
use crate::remaining_work::Duties;

#[derive(Clone)]
pub(crate) struct ReviewedPlan {
    pub(crate) command: Command,
    pub(crate) agreement: SavedPlan,
    pub(crate) documents: [Value; 3],
}

/// The nodes that requests have told Palette to remove.
#[derive(Clone, Default)]
pub(crate) struct Losses {
    /// The pool of each node that is replaced, deleted by name, or in a deleted pool, by the node's UID.
    pub(crate) named: BTreeMap<String, String>,
    /// The pools whose nodes are replaced.
    pub(crate) replaced_pools: BTreeSet<String>,
    /// The number of nodes that Palette chooses in each pool that has shrunk.
    pub(crate) chosen: BTreeMap<String, u64>,
}

impl Losses {
    pub(crate) fn count(&self) -> u64 {
        self.named.len() as u64 + self.chosen.values().sum::<u64>()
    }
}

pub(crate) struct Run {
    /// For a saved plan, the command that it is for.
    pub(crate) command: Command,
    /// The name of the step that started it.
    pub(crate) step: String,
    /// The cluster's document.
    pub(crate) document: Value,
    pub(crate) gateway_document: Value,
    pub(crate) profile: Value,
    /// Whether it is connected to another MAAS region.
    pub(crate) is_elsewhere: bool,
    pub(crate) access: Access,
    /// Whether its cluster or gateway did not exist when it started.
    pub(crate) is_creation: bool,

    pub(crate) saved_plan: Option<SavedPlan>,
    /// The plan that the command showed directly before it ran.
    pub(crate) plan: Option<ClusterPreview>,
    /// The nodes that the user of `replace` has selected.
    pub(crate) selection: Option<ReplaceOptions>,
    pub(crate) is_disturbed: bool,
    pub(crate) has_met_outage: bool,
    /// The document whose unfinished update had been approved when the command started.
    pub(crate) stored_approval: Option<Value>,
    /// The nodes that had joined when the command started.
    pub(crate) first_nodes: Vec<NodeSummary>,
    /// The largest number of nodes during the run.
    pub(crate) peak_nodes: u64,
    pub(crate) writes: usize,
    /// The settings that have matched its document from its start until its first write, so that no plan has shown them.
    pub(crate) unplanned: Option<BTreeSet<Vec<String>>>,
    pub(crate) losses: Losses,
    /// The system IDs of the machines that it has powered off.
    pub(crate) stopped: BTreeSet<String>,
    /// The system IDs of the machines that people have locked meanwhile.
    pub(crate) locked: BTreeSet<String>,
    /// The system IDs of the machines whose BMC has been unreachable during the run.
    pub(crate) lost_bmcs: BTreeSet<String>,
    pub(crate) duties: Duties,
}

impl Run {
    pub(crate) fn new(
        command: Command,
        step: String,
        [document, gateway_document, profile]: [Value; 3],
        saved_plan: Option<SavedPlan>,
    ) -> Self {
        Self {
            command,
            step,
            document,
            gateway_document,
            profile,
            is_elsewhere: false,
            access: Access::Full,
            is_creation: false,

            saved_plan,
            plan: None,
            selection: None,
            is_disturbed: false,
            has_met_outage: false,
            stored_approval: None,
            first_nodes: Vec::new(),
            locked: BTreeSet::new(),
            lost_bmcs: BTreeSet::new(),
            duties: Duties::default(),
            peak_nodes: 0,
            writes: 0,
            unplanned: None,
            losses: Losses::default(),
            stopped: BTreeSet::new(),
        }
    }

    pub(crate) const fn subject(&self) -> Subject {
        match self.command {
            Command::ApplyGateway(_)
            | Command::ResizeGateway(_)
            | Command::UpgradeGateway
            | Command::DeleteGateway
            | Command::AcceptUpdates(Subject::Gateway) => Subject::Gateway,
            _ => Subject::Cluster,
        }
    }

    pub(crate) const fn only_reads(&self) -> bool {
        matches!(
            self.command,
            Command::SavePlan(_)
                | Command::SavePruningPlan
                | Command::SaveDeletionPlan
                | Command::Describe
                | Command::Inspect
        ) || self.is_elsewhere
    }

    /// Whether it may add and remove nodes without reading MAAS.
    pub(crate) fn skips_maas(&self) -> bool {
        self.access == Access::WithoutMaas
    }

    pub(crate) const fn restarts_machines(&self) -> bool {
        matches!(self.command, Command::Service | Command::Repair(_))
    }

    pub(crate) const fn is_deletion(&self) -> bool {
        matches!(
            self.command,
            Command::Delete | Command::Abort | Command::ForceDelete | Command::DeleteGateway
        )
    }

    pub(crate) const fn subject_document(&self) -> &Value {
        match self.subject() {
            Subject::Cluster => &self.document,
            Subject::Gateway => &self.gateway_document,
        }
    }

    pub(crate) fn prunes(&self) -> bool {
        let is_asked = matches!(self.command, Command::Apply(apply) if apply.prune);
        is_asked || self.saved_plan.iter().any(|plan| plan.prune == Some(true))
    }

    pub(crate) fn max_lost(&self) -> Option<u64> {
        let own = || share_of(&self.document["max_lost"], self.peak_nodes);
        match self.command {
            Command::Apply(apply) => apply.max_lost.map(u64::from).or_else(own),
            _ => None,
        }
    }

    /// Whether the user has allowed this command to replace nodes.
    pub(crate) const fn has_own_approval(&self) -> bool {
        match self.command {
            Command::Apply(apply) | Command::ApplyGateway(apply) => {
                apply.approve || self.saved_plan.is_some()
            }
            // Replacing the nodes is all that this command is for.
            Command::UpgradeGateway | Command::Replace(_) | Command::ResumeReplacement => true,
            _ => false,
        }
    }
}
