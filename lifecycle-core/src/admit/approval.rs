//! Admission of requests to approve or revert a repave.

use super::{AdmissionContext, AdmissionResult, refuse};
use crate::prelude::*;
use crate::{ClusterSpec, Code, PoolSpec, Refusal, Repave};

impl AdmissionContext<'_> {
    /// Returns the cluster's spec if a repave awaits approval: a pool differs from its approved revision, or has none.
    fn spec_awaiting_approval(&self, id: &str) -> Result<&ClusterSpec, Refusal> {
        let spec = self.non_terminating_spec(id)?;
        let waits = |p: &PoolSpec| match spec.repave {
            Repave::Approved => false,
            Repave::Pending => !p.is_approved(),
            Repave::Reverted => p.approved_revision.is_none(),
        };
        if spec.pools().any(waits) {
            return Ok(spec);
        }
        let message = format!("cluster \"{id}\" has no change awaiting approval");
        let hint = "request the update before you approve or revert it";
        let args = facts! {"id": id};
        refuse(Code::RepaveNotApproved, message, hint, args)
    }

    pub(super) fn admit_repave_approval(&self, id: &str) -> AdmissionResult {
        let mut approved = self.spec_awaiting_approval(id)?.clone();
        self.check_observation_fresh()?;
        approved.repave = Repave::Approved;
        let warnings = self.check_rollout_capacity(&approved, &mut self.free_machines_for(id))?;
        let mut admission = self.admit_with_cluster_change(id, |spec| *spec = approved);
        admission.warnings = warnings;
        Ok(admission)
    }

    pub(super) fn admit_repave_revert(&self, id: &str) -> AdmissionResult {
        self.spec_awaiting_approval(id)?;
        Ok(self.admit_with_cluster_change(id, |spec| spec.repave = Repave::Reverted))
    }
}
