//! What is noted on a server that is serviced: what is done with it, and how far that is.

use std::collections::BTreeMap;

use lifecycle_core::Millis;
use lifecycle_core::spec::RepairStep;
use sdk_transport::redact::MASK;
use serde::{Deserialize, Serialize};

use super::options::ServiceOptions;
use super::parameters;
use super::parameters::Parameters;

/// The key of the note.
pub(super) const SERVICE: &str = "palette-maas.service";

/// What is done with each server of one call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Job {
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) tests: Vec<String>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) parameters: Parameters,
    /// What is to bring a server back that did not answer, or that was asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) repair: Option<RepairStep>,
}

impl Job {
    pub(super) fn of(options: &ServiceOptions) -> Self {
        let mut tests = options.tests.clone();
        tests.sort();
        Self {
            tests,
            parameters: options.parameters.clone(),
            repair: None,
        }
    }

    /// Returns whether both describe the same call. Masked parameters match any value.
    pub(super) fn is_same_as(&self, other: &Self) -> bool {
        (&self.tests, self.repair) == (&other.tests, other.repair)
            && parameters::agree(&self.parameters, &other.parameters)
    }
}

/// How far a server is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Phase {
    /// What runs on it leaves.
    Draining,
    /// It is restarted or tested.
    Working,
    /// It is in use again.
    Done,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Note {
    #[serde(flatten)]
    pub(super) job: Job,
    pub(super) phase: Phase,
    /// When the phase began.
    pub(super) since_ms: Millis,
    /// Which program does it, and when it last said so.
    pub(super) by: String,
    pub(super) renewed_ms: Millis,
    /// What Kubernetes knew its last start by.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) boot_id: Option<String>,
}

impl Note {
    /// What stands on a machine; nothing if it is not understood.
    pub(super) fn read(notes: &BTreeMap<String, String>) -> Option<Self> {
        serde_json::from_str(notes.get(SERVICE)?).ok()
    }

    pub(super) fn written(&self) -> (&'static str, String) {
        (SERVICE, serde_json::to_string(self).unwrap_or_default())
    }
}

/// Whether somebody services this machine: it is left alone meanwhile, also if a later version has written what is done with it.
pub(in super::super) fn is_under_way(notes: &BTreeMap<String, String>) -> bool {
    notes.contains_key(SERVICE) && Note::read(notes).is_none_or(|note| note.phase != Phase::Done)
}

/// Returns the key and value of the service annotation with every parameter masked.
///
/// Earlier releases stored passwords in it. An unreadable value becomes `{}`, which still means "in progress".
pub(in super::super) fn masked_annotation(
    annotations: &BTreeMap<String, String>,
) -> Option<(&'static str, String)> {
    annotations.get(SERVICE)?;
    let Some(mut note) = Note::read(annotations) else {
        return Some((SERVICE, "{}".to_owned()));
    };
    for (_, value) in note.job.parameters.values_mut().flatten() {
        MASK.clone_into(value);
    }
    Some(note.written())
}
