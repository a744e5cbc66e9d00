//! What the checker knows about one command: what its user allowed, whether anything interfered, and what it has done.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_driver::{ClusterPreview, SavedPlan};
use serde_json::Value;

use crate::clusters::documents::Subject;
use crate::clusters::steps::Command;

#[derive(Clone)]
pub(crate) struct ReviewedPlan {
    pub(crate) command: Command,
    pub(crate) agreement: SavedPlan,
    pub(crate) documents: [Value; 2],
}

/// The nodes that requests have told Palette to remove.
#[derive(Default)]
pub(crate) struct Losses {
    /// The UIDs of the nodes that are replaced, deleted by name, or in a deleted pool.
    pub(crate) named: BTreeSet<String>,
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
    pub(crate) saved_plan: Option<SavedPlan>,
    /// The plan that the command showed directly before it ran.
    pub(crate) plan: Option<ClusterPreview>,
    pub(crate) is_disturbed: bool,
    /// Whether an unfinished update had been approved when the command started.
    pub(crate) resumes_approval: bool,
    /// The UIDs of the nodes that had joined when the command started.
    pub(crate) first_nodes: BTreeSet<String>,
    /// The largest number of nodes during the run.
    pub(crate) peak_nodes: u64,
    pub(crate) writes: usize,
    pub(crate) losses: Losses,
    /// The system IDs of the machines that it has powered off.
    pub(crate) stopped: BTreeSet<String>,
}

impl Run {
    pub(crate) fn new(
        command: Command,
        step: String,
        [document, gateway_document]: [Value; 2],
        saved_plan: Option<SavedPlan>,
    ) -> Self {
        Self {
            command,
            step,
            document,
            gateway_document,
            saved_plan,
            plan: None,
            is_disturbed: false,
            resumes_approval: false,
            first_nodes: BTreeSet::new(),
            peak_nodes: 0,
            writes: 0,
            losses: Losses::default(),
            stopped: BTreeSet::new(),
        }
    }

    pub(crate) const fn subject(&self) -> Subject {
        match self.command {
            Command::ApplyGateway(_)
            | Command::InstallGateway
            | Command::DeleteGateway
            | Command::AcceptUpdates(Subject::Gateway) => Subject::Gateway,
            _ => Subject::Cluster,
        }
    }

    pub(crate) const fn only_reads(&self) -> bool {
        matches!(
            self.command,
            Command::SavePlan(_) | Command::SaveDeletionPlan | Command::Describe | Command::Inspect
        )
    }

    pub(crate) const fn restarts_machines(&self) -> bool {
        matches!(self.command, Command::Service | Command::Repair(_))
    }

    /// Whether the user has allowed the replacement of nodes.
    pub(crate) const fn is_approved(&self) -> bool {
        match self.command {
            Command::Apply(apply) | Command::ApplyGateway(apply) => {
                apply.approve || self.saved_plan.is_some() || self.resumes_approval
            }
            Command::Scale(_) => self.resumes_approval,
            _ => true,
        }
    }
}
