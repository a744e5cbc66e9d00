//! The decision for one machine in one tick, together with the observation that led to it.

use lifecycle_core::repair::{self, MachineDecision};

/// The state machine's input and output for one machine.
pub(super) struct MachinePlan {
    pub(super) hostname: String,
    pub(super) pool: String,
    pub(super) input: repair::Machine,
    pub(super) decision: MachineDecision,
}

impl MachinePlan {
    pub(super) fn has_incident_changed(&self) -> bool {
        self.decision.incident != self.input.incident
    }

    /// The reason why the machine needs a repair.
    pub(super) fn reason(&self) -> String {
        let stored = Some(&self.decision.incident.reason).filter(|it| !it.is_empty());
        let reason = self.input.health_failure.as_ref().or(stored);
        match (self.input.label, reason) {
            (repair::Label::Replace, _) => "replacement requested by a node label".to_owned(),
            (repair::Label::Restart, _) => "restart requested by a node label".to_owned(),
            (_, Some(reason)) => reason.clone(),
            (_, None) => "repair requested".to_owned(),
        }
    }
}
