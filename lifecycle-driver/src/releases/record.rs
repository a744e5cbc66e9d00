//! The annotation that lists the machines of a deleted cluster or node pool.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{MachineStatus, Millis};
use sdk_transport::{Error, Suggestion, message};
use serde::{Deserialize, Serialize};

use crate::plan::approval::approval_not_saved_warning;
use crate::plan::text::format_names;
use crate::status::{ObservedMachine, ObservedNode, Status};
use crate::warning_codes::RELEASE_UNVERIFIED;
use crate::{Holder, Problem};

pub(crate) const RELEASING_ANNOTATION: &str = "palette-maas/releasing";

/// The label of a machine in a deletion's result if MAAS has not shown whether the machine is released.
pub(crate) const NOT_VERIFIED: &str = "not verified";

/// The value of [`RELEASING_ANNOTATION`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct ReleaseRecord {
    /// The UID of the cluster that is being deleted. Absent if only node pools are removed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) deleted_cluster: Option<String>,
    /// A time on Palette's clock at which the cluster was already Deleting. Present only if Palette reports no start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) deleting_since_ms: Option<Millis>,
    /// Whether nodes may have disappeared before they were recorded.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_partial: bool,
    pub(crate) machines: Vec<RecordedMachine>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct RecordedMachine {
    pub(crate) hostname: String,
    /// Absent if neither MAAS nor the node has shown it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) system_id: Option<String>,
    pub(crate) pool: String,
    /// The UID of the machine's node.
    pub(super) node: String,
    #[serde(flatten)]
    pub(super) holder: Holder,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) is_vm: bool,
    /// The ID of the newest MAAS event when the machine was recorded. Unlike times, IDs order events in every version.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) last_event: Option<i64>,
}

impl RecordedMachine {
    /// Returns the system ID, or else the hostname.
    pub(super) fn key(&self) -> &str {
        self.system_id.as_deref().unwrap_or(&self.hostname)
    }

    pub(super) fn to_observed(&self, status: MachineStatus, label: &str) -> ObservedMachine {
        ObservedMachine {
            system_id: self.system_id.clone().unwrap_or_default(),
            hostname: self.hostname.clone(),
            pool: self.pool.clone(),
            status,
            label: label.to_owned(),
            ..ObservedMachine::default()
        }
    }
}

/// Returns the nodes that have a machine, by each value that [`RecordedMachine::key`] can have.
pub(super) fn nodes_by_machine(status: &Status) -> BTreeMap<&str, &ObservedNode> {
    let mut nodes = BTreeMap::new();
    for node in status.nodes.iter().filter(|node| !node.name.is_empty()) {
        nodes.insert(&*node.name, node);
        nodes.extend(node.system_id.as_deref().map(|id| (id, node)));
    }
    nodes
}

impl ReleaseRecord {
    /// Stands for a record that was lost, or never written.
    pub(crate) fn lost() -> Self {
        Self {
            is_partial: true,
            ..Self::default()
        }
    }

    /// Parses an annotation. Palette may keep a removed annotation with an empty value.
    pub(crate) fn parse(annotation: Option<&str>) -> Option<Self> {
        let text = annotation.filter(|text| !text.is_empty())?;
        Some(serde_json::from_str(text).unwrap_or_else(|_| Self::lost()))
    }

    pub(crate) fn from_annotations(annotations: &BTreeMap<String, String>) -> Option<Self> {
        Self::parse(annotations.get(RELEASING_ANNOTATION).map(String::as_str))
    }

    pub(crate) fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Returns whether a run with MAAS could verify the release of a machine that is in use.
    pub(crate) fn has_maas_evidence(&self) -> bool {
        let mut machines = self.machines.iter();
        machines.any(|machine| machine.last_event.is_some())
    }

    /// Returns the recorded machines that have left their nodes, and for which `status` has no evidence from MAAS.
    ///
    /// An entry without a hostname stands for the machines that are missing from the record.
    pub(crate) fn list_unverified(&self, status: &Status) -> Vec<ObservedMachine> {
        let nodes = nodes_by_machine(status);
        let machines = status.machines.iter();
        let observed: BTreeSet<&str> = machines.map(|machine| &*machine.system_id).collect();
        let is_unverified = |machine: &&RecordedMachine| {
            !nodes.contains_key(machine.key()) && !observed.contains(machine.key())
        };

        let unrecorded = self.is_partial.then(RecordedMachine::default);
        let unverified = self.machines.iter().filter(is_unverified);
        unverified
            .chain(&unrecorded)
            .map(|machine| ObservedMachine {
                since_ms: status.at_ms,
                ..machine.to_observed(MachineStatus::Unknown, NOT_VERIFIED)
            })
            .collect()
    }

    /// Returns the warning for the machines of [`list_unverified`](Self::list_unverified), if there are any.
    pub(crate) fn unverified_warning(
        &self,
        name: &str,
        status: &Status,
        has_maas: bool,
    ) -> Option<Problem> {
        let unverified = self.list_unverified(status);
        if unverified.is_empty() {
            return None;
        }

        let hostnames = unverified.into_iter().map(|machine| machine.hostname);
        let hostnames: Vec<String> = hostnames.filter(|name| !name.is_empty()).collect();
        let unrecorded = if self.is_partial {
            "machines whose nodes were already gone"
        } else {
            ""
        };
        let message = format!("the release of former machines of \"{name}\" was not verified");
        let example = if has_maas {
            let list = Suggestion::command(["status", "--machines"]);
            message![", for example with ", list]
        } else {
            message![""]
        };
        let hint = message![
            "check them in MAAS as an administrator",
            example,
            ", and release those that are unused"
        ];
        let warning = Problem::warning(RELEASE_UNVERIFIED, message)
            .with_evidence("machines", format_names(&hostnames))
            .with_evidence("not recorded", unrecorded);
        Some(warning.hint(hint))
    }
}

pub(crate) fn record_not_saved_warning(error: &Error) -> Problem {
    let message =
        "cannot record the machines, so a repeated command may be unable to verify their release";
    Problem::warning(RELEASE_UNVERIFIED, message)
        .with_evidence("cause", error.message())
        .hint("let this command finish, or check the machines in MAAS afterwards")
}

pub(crate) fn record_not_removed_warning(error: &Error) -> Problem {
    let consequence =
        "cannot remove the record of the released machines; repeating the command removes it";
    approval_not_saved_warning(consequence, error)
}
