//! State that outlives a controller: restores lost annotations, and stores the engine's memory in an annotation.

use std::collections::BTreeMap;

use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::{ClusterObs, ClusterSpec, Decision, Memory, Millis};
use maas_client::{NodeStatus, UpdateTagNodes};
use sdk_transport::{Error, ErrorKind};

use super::annotations::{
    ADOPTION_COMMENT, DeployComment, ERASE, EXCLUSION_MS, NODE_ANNOTATION, RESUMED, REVISION,
    WORKER, adoption_tag, erase_annotation, memory_annotation,
};
use super::member::Member;
use super::ownership::{is_in_use, is_modifiable_and_staying_in_pool, node_name};
use super::{annotate_if_owned, last_event_by_current_user, update_tag};
use crate::inventory::events::DEPLOYMENT_EVENT;
use crate::pools::context::{Context, is_worth_retrying};
use crate::pools::snapshot::Snapshot;
use crate::problem::ignore_error_kinds;

/// A cache of the deployment events from which lost annotations are restored.
#[derive(Default)]
pub(crate) struct Recovery {
    /// By system ID and installation. `None` if the machine has no such event.
    deployments: BTreeMap<(String, Option<i64>), Option<DeployComment>>,
}

impl Recovery {
    /// Restores the annotations of in-use machines from their deployment comments, and separates machines whose pool
    /// stays unknown. Updates MAAS too if `writes` is set.
    pub(crate) async fn restore_annotations(
        &mut self,
        ctx: &Context,
        snapshot: &mut Snapshot,
        spec: &ClusterSpec,
        writes: bool,
    ) -> Result<(), Error> {
        let is_incomplete = |machine: &Member| {
            // During the tests before a deployment, the last comment is that of an earlier allocation.
            let is_tested_first = matches!(
                machine.status,
                NodeStatus::Testing | NodeStatus::FailedTesting
            ) && machine.tested.is_set()
                && !machine.started.is_set()
                && !machine.joined.is_set();
            is_in_use(machine)
                && !is_tested_first
                && !(machine.node_path.is_some() && machine.revision.is_some())
        };
        let incomplete = snapshot.member_machines().filter(|it| is_incomplete(it));
        let incomplete: Vec<Member> = incomplete.cloned().collect();
        for machine in incomplete {
            let id = &machine.system_id;
            let key = (id.clone(), machine.current_installation_result_id);
            if !self.deployments.contains_key(&key) {
                self.deployments
                    .insert(key.clone(), read_deploy_comment(ctx, id).await?);
            }
            let deployment = self.deployments.get(&key).and_then(Option::as_ref);
            let found = missing_annotations(&machine, deployment, &snapshot.name, spec);
            if found.is_empty() {
                continue;
            }
            if writes {
                annotate_if_owned(ctx, snapshot, &machine, found.clone()).await?;
            }
            snapshot.add_recovered_annotations(&machine, found);
        }
        snapshot.hide_members_without_pool();
        Ok(())
    }
}

/// Restores the tag that finds adopted members, and stores the settings that commands without the document need.
/// Returns the system IDs of the machines that it changed.
pub(crate) async fn restore_member_records(
    ctx: &Context,
    snapshot: &Snapshot,
    document: &PoolsDocument,
) -> Result<Vec<String>, Error> {
    let tag = adoption_tag(&snapshot.name);
    let resumed_ms = snapshot.stored_times(|it| it.resumed).max();
    let mut changed = Vec::new();
    for pool in &document.pools {
        let members = snapshot.pool_members(&pool.name);
        for machine in members.filter(|it| is_modifiable_and_staying_in_pool(it)) {
            let is_adopted = machine.adopted.is_set();
            let needs_tag = is_adopted && !machine.has_adoption_tag(&snapshot.name);
            let mut updates = Vec::new();
            if machine.erase != pool.erase {
                updates.push((ERASE, erase_annotation(pool.erase).to_owned()));
            }
            if document.kubernetes.is_some() && machine.joined.is_set() && !machine.is_worker {
                updates.push((WORKER, "yes".to_owned()));
            }
            // Otherwise its old pause would apply again once the members that record the resumption have left.
            let is_outdated =
                |at_ms: &Millis| machine.paused.is_set() && machine.resumed.at_ms() < Some(*at_ms);
            updates.extend(
                resumed_ms
                    .filter(is_outdated)
                    .map(|at_ms| (RESUMED, at_ms.to_string())),
            );
            changed.extend((needs_tag || !updates.is_empty()).then(|| machine.system_id.clone()));
            if needs_tag {
                let options = UpdateTagNodes::new().add([machine.system_id.clone()]);
                let tagged = update_tag(ctx, &tag, ADOPTION_COMMENT, &options).await;
                // The tag only speeds up the search for the machine.
                ignore_error_kinds(&[ErrorKind::Forbidden], tagged)?;
            }
            if !updates.is_empty() {
                annotate_if_owned(ctx, snapshot, machine, updates).await?;
            }
        }
    }
    Ok(changed)
}

/// Returns the values of a machine's missing node and revision annotations, as far as they can be determined.
fn missing_annotations(
    machine: &Member,
    deployment: Option<&DeployComment>,
    name: &str,
    spec: &ClusterSpec,
) -> Vec<(&'static str, String)> {
    let own = format!("{name}/");
    let deployment = deployment.filter(|it| it.node.starts_with(&own));
    let mut found = Vec::new();
    if machine.node_path.is_none() {
        // The agent name shows membership. The pool is known if there is only one, and irrelevant if all have size 0.
        let pools = &spec.workers;
        let is_clear = pools.len() == 1 || pools.iter().all(|pool| pool.size == 0);
        let only = pools.first().filter(|_| is_clear).map(|pool| {
            let node = node_name(&pool.id, &machine.system_id);
            format!("{name}/{}/{node}", pool.id)
        });
        let node = deployment.map(|it| it.node.clone()).or(only);
        found.extend(node.map(|node| (NODE_ANNOTATION, node)));
    }
    if machine.revision.is_none() {
        found.extend(deployment.map(|it| (REVISION, it.revision.clone())));
    }
    found
}

async fn read_deploy_comment(
    ctx: &Context,
    system_id: &str,
) -> Result<Option<DeployComment>, Error> {
    let last = last_event_by_current_user(ctx, system_id, &[DEPLOYMENT_EVENT]).await?;
    Ok(last.and_then(|event| DeployComment::from_event(&event.description)))
}

/// The state that the engine carries from one decision to the next.
#[derive(Default)]
pub(crate) struct EngineMemory {
    memory: Memory,
    record: ClusterObs,
    /// The JSON text that was last read from MAAS or written to it.
    stored: String,
}

impl EngineMemory {
    pub(crate) fn to_engine_input(&self) -> (Memory, ClusterObs) {
        (self.memory.clone(), self.record.clone())
    }

    /// Whether a mass failure has stopped all replacements, and no `resume` has overridden the stop.
    pub(crate) fn is_circuit_breaker_open(&self, snapshot: &Snapshot) -> bool {
        let cluster = self.memory.clusters.get(&snapshot.name);
        let opened_ms = cluster.and_then(|it| Some(it.mass_failure.as_ref()?.since_ms));
        opened_ms > snapshot.stored_times(|it| it.resumed).max()
    }

    /// A machine that a repair replaces is not excluded from later allocations, because it will be Broken until an
    /// operator marks it fixed.
    pub(crate) fn update(&mut self, decision: &Decision, snapshot: &Snapshot) {
        self.memory = decision.memory.clone();
        for machine in snapshot
            .member_machines()
            .filter(|it| it.broken_reason.is_some())
        {
            self.memory.machines.remove(&machine.system_id);
        }
    }

    /// Makes the engine repeat the retry of a failed release, because the driver has not sent it yet.
    pub(crate) fn undo_release_retry(&mut self, system_id: &str) {
        if let Some(machine) = self.memory.machines.get_mut(system_id)
            && machine.tried_ms.take().is_some()
        {
            machine.tries = machine.tries.saturating_sub(1);
        }
    }

    /// Returns when all pools were first complete.
    pub(crate) const fn provisioned_time_ms(&self) -> Option<Millis> {
        self.record.provisioned_ms
    }

    pub(crate) fn set_provisioned_time(&mut self, at_ms: Millis) {
        self.record.provisioned_ms = Some(at_ms);
    }

    /// Copies the time from the members, so that new machines get it even if all old ones are released first.
    pub(crate) fn load_provisioned_time(&mut self, snapshot: &Snapshot) {
        let annotated = snapshot.stored_times(|it| it.complete).min();
        self.record.provisioned_ms = self.record.provisioned_ms.or(annotated);
    }

    pub(crate) fn set_update_start_time(&mut self, at_ms: Millis) {
        self.record.update_started_ms = Some(at_ms);
    }

    /// Whether the engine will retry a failed machine within a day, or is waiting `hold_ms` after a cancelled drain.
    pub(crate) fn is_backing_off(&self, now: Millis, hold_ms: Millis) -> bool {
        let soon = now..now.saturating_add(86_400_000);
        let (mut machines, mut pools) = (self.memory.machines.values(), self.memory.pools.values());
        machines.any(|it| it.quarantined_until_ms.is_some_and(|at| soon.contains(&at)))
            || pools.any(|pool| pool.last_cancel_ms.is_some_and(|at| now - at < hold_ms))
    }

    /// Merges the memory that any controller has stored, and clears the failures of readmitted machines.
    pub(crate) fn load(&mut self, snapshot: &Snapshot) {
        self.merge_state_from_annotation(snapshot);
        for (id, at_ms) in snapshot.readmission_times() {
            if let Some(it) = self.memory.machines.get_mut(&id) {
                it.failures.retain(|failed_ms| *failed_ms > at_ms);
                // Keep a quarantine that started after the readmission.
                let later = at_ms.saturating_add(EXCLUSION_MS);
                let is_later = |until: &Millis| !it.failures.is_empty() || *until > later;
                it.quarantined_until_ms = it.quarantined_until_ms.filter(is_later);
            }
        }
    }

    fn merge_state_from_annotation(&mut self, snapshot: &Snapshot) {
        let machines = snapshot.member_machines();
        let annotations = machines.filter_map(Member::stored_memory);
        let Some((_, text)) = annotations.max() else {
            return;
        };
        if text == self.stored {
            return;
        }
        text.clone_into(&mut self.stored);
        if let Ok(theirs) = serde_json::from_str(text) {
            self.memory.merge_persistent(theirs, snapshot.at_ms);
        }
    }

    /// Writes the memory to the oldest stable member, unless a stable member already has it.
    pub(crate) async fn save(&mut self, ctx: &Context, snapshot: &Snapshot) -> Result<(), Error> {
        let persistent = self.memory.to_persistent();
        let text = serde_json::to_string(&persistent).unwrap_or_default();
        let is_known = if persistent == Memory::default() {
            self.stored.is_empty() || self.stored == text
        } else {
            let mut annotations = snapshot
                .modifiable_member_machines()
                .filter_map(Member::stored_memory);
            annotations.any(|(_, stored)| stored == text)
        };
        if is_known {
            return Ok(());
        }
        let oldest = |it: &&Member| {
            let created = it.created.at_ms();
            (created, it.system_id.clone())
        };
        if let Some(machine) = snapshot.modifiable_member_machines().min_by_key(oldest) {
            let updates = vec![memory_annotation(snapshot.at_ms, &text)];
            match annotate_if_owned(ctx, snapshot, machine, updates).await {
                Err(error) if !is_worth_retrying(&error) => return Err(error),
                Err(_) => {}
                Ok(()) => self.stored = text,
            }
        }
        Ok(())
    }
}
