//! Admission of delete, abort and force delete requests (rules 3.4 and 3.7).

use super::{AdmissionContext, Answer, refuse, some_of, state_name, terminating};
use crate::fleet::clock;
use crate::model::{DisplayNames, counted};
use crate::prelude::*;
use crate::{Code, FORCE_DELETE_AFTER_MS, Finding, ForceDelete, Refusal, Role, State, clock_text};

impl AdmissionContext<'_> {
    pub(super) fn delete(&self, id: &str) -> Answer {
        let cluster = self.cluster(id)?;
        match self.state(cluster) {
            State::Pending | State::Provisioning => {
                let message = "cluster is still being provisioned; use Abort";
                let hint = "use Abort: it gives back every machine taken so far";
                refuse(Code::DeleteNotProvisioned, message, hint, facts! {"id": id})
            }
            State::Aborting | State::Deleting | State::Deleted => self.unchanged(),
            // Only a delete asked for after the cluster was complete is honoured, and the clock may have gone back since.
            _ => {
                let at = cluster.provisioned_ms.max(Some(self.clock.t));
                Ok(self.with(id, |spec| spec.delete_requested_ms = at))
            }
        }
    }

    pub(super) fn abort(&self, id: &str) -> Answer {
        let cluster = self.cluster(id)?;
        match self.state(cluster) {
            State::Pending | State::Provisioning => {
                Ok(self.with(id, |spec| spec.abort_requested_ms = Some(self.clock.t)))
            }
            State::Aborting => self.unchanged(),
            state => Err(terminating(id, state).unwrap_or_else(|| {
                let message =
                    "cluster is provisioned; use Delete (or Pause/Rollback for an update)";
                Refusal::new(Code::AbortAlreadyProvisioned, message)
                    .hint("use Delete")
                    .arg("id", id)
                    .arg("state", state.to_string())
            })),
        }
    }

    pub(super) fn force_delete(&self, id: &str, role: Role, reason: &str) -> Answer {
        let cluster = self.cluster(id)?;
        if !matches!(role, Role::TenantAdmin | Role::ProjectAdmin) {
            let message = "only tenant and project administrators may force a delete";
            let hint = "ask an administrator of the tenant or project";
            return refuse(Code::ForbiddenRole, message, hint, facts! {"id": id});
        }
        match self.state(cluster) {
            State::Deleted => return self.unchanged(),
            State::Deleting | State::Aborting => {}
            state => {
                let name = state_name(state);
                let message = format!("{id} is {name}, neither Deleting nor Aborting");
                let hint = if matches!(state, State::Pending | State::Provisioning) {
                    "use Abort first"
                } else {
                    "use Delete first"
                };
                let args = facts! {"id": id, "state": state.to_string()};
                return refuse(Code::ForceNotDeleting, message, hint, args);
            }
        }
        let started = clock::started(self.w, cluster, &self.clock);
        let remaining = clock::force_remaining_ms(self.w, started, &self.clock);
        if remaining > 0 {
            let text = clock_text(remaining);
            let message = format!("force delete is available in {text}");
            let hint = "a delete or abort gets 15 minutes to give everything back by itself";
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
        // One that was written too early never fires: this one takes its place.
        let honoured = clock::force_honoured(cluster, started);
        let mut admission = self.with(id, |spec| {
            if !honoured {
                spec.force_delete = Some(forced);
            }
        });
        let left = cluster.machines.iter().map(|m| m.system_id.clone());
        admission
            .warnings
            .push(orphans(self.w.names(), id, left.collect()));
        Ok(admission)
    }
}

/// Returns the `W_ORPHANS` warning for machines that will not be released.
pub(super) fn orphans(names: DisplayNames<'_>, id: &str, left: Vec<String>) -> Finding {
    let message = match left.len() {
        0 => format!("{id} leaves no machine behind"),
        n => {
            let machines = counted(n, "machine", "machines");
            let names = left.iter().map(|system_id| names.machine(system_id));
            let names: Vec<String> = names.map(str::to_owned).collect();
            format!("{id} leaves {machines} behind: {}", some_of(&names))
        }
    };
    let hint = "release them in MAAS; remove the endpoint's address and its DNS records";
    let args = facts! {"id": id, "machines": left};
    Finding::full(Code::Orphans, "", message, hint, args)
}
