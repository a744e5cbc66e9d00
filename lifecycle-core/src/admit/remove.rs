//! Admission of delete, abort and force delete requests (rules 3.4 and 3.7).

use super::{
    AdmissionContext, AdmissionResult, join_truncated, refusal_if_terminating, refuse, state_name,
};
use crate::fleet::clock;
use crate::model::{DisplayNames, count_with_noun};
use crate::prelude::*;
use crate::{Code, FORCE_DELETE_AFTER_MS, Finding, ForceDelete, Refusal, Role, State, clock_text};

impl AdmissionContext<'_> {
    pub(super) fn admit_delete(&self, id: &str) -> AdmissionResult {
        let cluster = self.require_cluster(id)?;
        match self.state(cluster) {
            State::Pending | State::Provisioning => {
                let message = "cannot delete a cluster that is still being provisioned";
                let hint =
                    "abort the cluster instead, which releases every machine allocated so far";
                refuse(Code::DeleteNotProvisioned, message, hint, facts! {"id": id})
            }
            State::Aborting | State::Deleting | State::Deleted => self.admit_unchanged(),
            // A delete is honoured only if its timestamp follows provisioning, and the clock may have gone back since.
            _ => {
                let at = cluster.provisioned_ms.max(Some(self.clock.t));
                Ok(self.admit_with_cluster_change(id, |spec| spec.delete_requested_ms = at))
            }
        }
    }

    pub(super) fn admit_abort(&self, id: &str) -> AdmissionResult {
        let cluster = self.require_cluster(id)?;
        match self.state(cluster) {
            State::Pending | State::Provisioning => {
                Ok(self.admit_with_cluster_change(id, |spec| {
                    spec.abort_requested_ms = Some(self.clock.t);
                }))
            }
            State::Aborting => self.admit_unchanged(),
            state => Err(refusal_if_terminating(id, state).unwrap_or_else(|| {
                let message = "cannot abort a cluster that is already provisioned";
                Refusal::new(Code::AbortAlreadyProvisioned, message)
                    .hint("delete the cluster instead, or pause it to stop an update")
                    .arg("id", id)
                    .arg("state", state.to_string())
            })),
        }
    }

    pub(super) fn admit_force_delete(&self, id: &str, role: Role, reason: &str) -> AdmissionResult {
        let cluster = self.require_cluster(id)?;
        if !matches!(role, Role::TenantAdmin | Role::ProjectAdmin) {
            let message = "a force delete requires the tenant admin or project admin role";
            let hint = "ask a tenant admin or project admin to force delete the cluster";
            return refuse(Code::ForbiddenRole, message, hint, facts! {"id": id});
        }

        match self.state(cluster) {
            State::Deleted => return self.admit_unchanged(),
            State::Deleting | State::Aborting => {}
            state => {
                let name = state_name(state);
                let message = format!(
                    "cannot force delete cluster \"{id}\": it is {name}, not Deleting or Aborting"
                );
                let hint = if matches!(state, State::Pending | State::Provisioning) {
                    "abort the cluster first"
                } else {
                    "delete the cluster normally first"
                };
                let args = facts! {"id": id, "state": state.to_string()};
                return refuse(Code::ForceNotDeleting, message, hint, args);
            }
        }

        let started = clock::termination_start_ms(self.w, cluster, &self.clock);
        let remaining = clock::ms_until_force_delete(self.w, started, &self.clock);
        if remaining > 0 {
            let text = clock_text(remaining);
            let message = format!("cannot force delete cluster \"{id}\" for another {text}");
            let hint = "try again 15 minutes after the deletion or abort began";
            let at = started.saturating_add(FORCE_DELETE_AFTER_MS);
            let args = facts! {"remaining_ms": remaining, "remaining": text, "available_at_ms": at};
            let refused = refuse(Code::ForceTooEarly, message, hint, args);
            return refused.map_err(|refusal| refusal.retry_after_ms(remaining));
        }

        let forced = ForceDelete {
            requested_ms: self.clock.t,
            actor_role: role,
            reason: reason.to_owned(),
        };
        // A force delete that was requested too early never takes effect, so replace it.
        let honoured = clock::is_force_delete_valid(cluster, started);
        let mut admission = self.admit_with_cluster_change(id, |spec| {
            if !honoured {
                spec.force_delete = Some(forced);
            }
        });

        let left = cluster.machines.iter().map(|m| m.system_id.clone());
        admission
            .warnings
            .push(orphans_warning(self.w.names(), id, left.collect()));
        Ok(admission)
    }
}

/// Returns the `W_ORPHANS` warning for machines that will not be released.
pub(super) fn orphans_warning(names: DisplayNames<'_>, id: &str, left: Vec<String>) -> Finding {
    let message = match left.len() {
        0 => format!("force deleting \"{id}\" leaves no machines allocated"),
        n => {
            let machines = count_with_noun(n, "machine", "machines");
            let names = left.iter().map(|system_id| names.machine_name(system_id));
            let names: Vec<String> = names.map(str::to_owned).collect();
            format!(
                "deleting \"{id}\" leaves {machines} allocated in MAAS: {}",
                join_truncated(&names)
            )
        }
    };
    let hint = "release any remaining machines in MAAS, and remove the API endpoint's IP address and DNS records";
    let args = facts! {"id": id, "machines": left};
    Finding::with_hint_and_args(Code::Orphans, "", message, hint, args)
}
