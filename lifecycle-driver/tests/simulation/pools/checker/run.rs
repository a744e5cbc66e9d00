//! What the checker knows about one command: what its user allowed, what interfered, and what it has done.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lifecycle_driver::{Risk, SavedPlan};
use serde_json::Value;

use crate::pools::document::Document;
use crate::pools::host::Host;
use crate::pools::hosts::Hosts;
use crate::pools::steps::{Command, OtherAction, Purpose};
use crate::requests::Kind;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Disturbance {
    /// The timeout was too short for the work.
    Deadline,
    /// MAAS has been unavailable.
    Outage,
    KubernetesOutage,
    /// A machine, a BMC, a test, a deployment or a hook fails.
    Health,
    /// A hook fails. It is part of the run, so it excuses no further release.
    Hook,
    /// Another person changes MAAS or Kubernetes.
    People,
    /// Another command runs at the same time.
    Command,
}

pub(crate) struct Run {
    /// For a saved plan, the command that it is for.
    pub(crate) command: Command,
    /// The name of the step that started it.
    pub(crate) step: String,
    pub(crate) document: Arc<Document>,
    /// The system ID of the machine that the command names.
    pub(crate) target: Option<String>,
    /// An index into the saved plans.
    pub(crate) saved_plan: Option<usize>,
    pub(crate) has_hooks: bool,
    /// The risks that its user or its saved plan accepts.
    pub(crate) allowed: Vec<Risk>,
    pub(crate) started_ms: i64,
    pub(crate) disturbances: BTreeSet<Disturbance>,
    pub(crate) expectation: Option<Expectation>,
    /// Its successful writes, each with the machine as it was before.
    pub(crate) changes: Vec<(Kind, Option<Host>)>,
    /// The number of releases that count towards `max_lost`.
    pub(crate) lost: u64,
    /// The largest number of members during the run.
    pub(crate) peak_members: u64,
    /// The tenure and the installation of each machine that was in a pool at the start, by system ID.
    pub(crate) first_installations: BTreeMap<String, (u32, u32)>,
    /// Its result, as the user reads it.
    pub(crate) report: String,
}

impl Run {
    pub(crate) fn new(command: Command, step: String, document: Arc<Document>) -> Self {
        Self {
            command,
            step,
            document,
            target: None,
            saved_plan: None,
            has_hooks: false,
            allowed: Vec::new(),
            started_ms: 0,
            disturbances: BTreeSet::new(),
            expectation: None,
            changes: Vec::new(),
            lost: 0,
            peak_members: 0,
            first_installations: BTreeMap::new(),
            report: String::new(),
        }
    }

    pub(crate) const fn is_apply(&self) -> bool {
        matches!(
            self.command,
            Command::Apply
                | Command::ApplyWithMaxLost(_)
                | Command::ApplyIgnoringWindows
                | Command::Watch
        )
    }

    pub(crate) const fn is_deletion(&self) -> bool {
        matches!(self.command, Command::Delete | Command::DeleteByName)
    }

    pub(crate) const fn only_reads(&self) -> bool {
        matches!(
            self.command,
            Command::SavePlan(_) | Command::Describe | Command::Inspect
        ) || self.is_elsewhere()
    }

    /// Whether it is connected to a region in which the pools do not exist.
    pub(crate) const fn is_elsewhere(&self) -> bool {
        matches!(
            self.command,
            Command::RunSavedPlanElsewhere | Command::DeleteElsewhere
        )
    }

    /// Whether it deploys, restarts or releases members.
    pub(crate) const fn changes_members(&self) -> bool {
        use Command::*;
        let restarts = matches!(
            self.command,
            Service(_) | Repair | RepairMachine(_) | RepairHostname(_) | WatchRepairs
        );
        restarts || self.is_apply() || self.is_deletion()
    }

    pub(crate) const fn has_document(&self) -> bool {
        !matches!(
            self.command,
            Command::DeleteByName | Command::RepairHostname(_) | Command::Borrow(_)
        )
    }

    pub(crate) fn has_met_outage(&self) -> bool {
        [Disturbance::Outage, Disturbance::KubernetesOutage]
            .iter()
            .any(|it| self.disturbances.contains(it))
    }

    /// Whether another person's action can change what this run has to do.
    pub(crate) fn is_affected_by(&self, action: OtherAction, system_id: Option<&str>) -> bool {
        use OtherAction::*;
        match (action, self.expectation.as_ref().zip(system_id)) {
            (Customize(_) | Label(_) | Taint(_), _) => false,
            (AllocateAsOtherUser(_) | Impersonate(_) | TagForMaintenance(_), Some((plan, id))) => {
                plan.allocations.iter().any(|it| it == id)
                    || plan.members.iter().any(|it| it.id() == id)
            }
            _ => true,
        }
    }

    pub(crate) fn names(&self, host: &Host) -> bool {
        self.target.as_deref() == Some(host.id())
    }

    /// Returns the machines that got this kind of request, as they were before it.
    pub(crate) fn changed(&self, kind: Kind) -> impl Iterator<Item = &Host> {
        let changes = self.changes.iter().filter(move |(other, _)| *other == kind);
        changes.filter_map(|(_, host)| host.as_ref())
    }

    pub(crate) fn stopped(&self) -> impl Iterator<Item = &Host> {
        self.changed(Kind::PowerOff).chain(self.changed(Kind::Test))
    }
}

/// The plan that a command showed directly before it ran.
pub(crate) struct Expectation {
    /// Absent if the plan was blocked.
    pub(crate) agreement: Option<SavedPlan>,
    pub(crate) text: String,
    /// The system IDs of the machines that it allocates.
    pub(crate) allocations: Vec<String>,
    /// The system ID of each release.
    pub(crate) releases: Vec<String>,
    pub(crate) members: Vec<Host>,
    /// The Nodes by name.
    pub(crate) nodes: BTreeMap<String, Value>,
}

pub(crate) struct ReviewedPlan {
    pub(crate) purpose: Purpose,
    pub(crate) agreement: SavedPlan,
    /// The risks that its author has accepted.
    pub(crate) allowed: Vec<Risk>,
    pub(crate) document: Arc<Document>,
    /// The installation that each machine had when the plan was saved.
    pub(crate) installations: BTreeMap<String, u32>,
    /// The machines that runs of this plan have allocated, each with its tenure.
    pub(crate) allocated: BTreeSet<(String, u32)>,
}

impl ReviewedPlan {
    pub(crate) fn new(purpose: Purpose, agreement: SavedPlan, run: &Run, hosts: &Hosts) -> Self {
        Self {
            installations: hosts
                .all
                .iter()
                .map(|it| (it.id().to_owned(), it.installation))
                .collect(),
            allocated: BTreeSet::new(),
            allowed: run.allowed.clone(),
            purpose,
            agreement,
            document: run.document.clone(),
        }
    }
}
