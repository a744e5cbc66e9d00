//! Cordons and drains the Nodes of machines that leave their pools, and keeps the other Nodes in service.

use std::collections::BTreeMap;

use lifecycle_core::{Owner, arg};
use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use super::cordon_report::{report_cordon, report_uncordon};
use super::drain_clock::ReleaseDrainClock;
use super::events::NodeEvent;
use super::requests::{FORCED_DRAIN, evict_pods, remove_stale_markers, uncordon};
use crate::kubernetes::drain;
use crate::pools::context::ReportOnce;
use crate::pools::execute::tick::Tick;
use crate::pools::observe::nodes::workers::{DrainBlocker, Worker, Workers};
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::drains::{Deadline, NodePlan};
use crate::pools::store::lease::{ControllerId, other_lease_holder};
use crate::pools::store::member::Member;
use crate::pools::store::node::cordon::Cordon;
use crate::pools::store::node::owner::{node_path_of, with_node_path};
use crate::pools::store::node::user_settings::UserSettings;
use crate::pools::store::reload_if_owned;
use crate::problem::{Problem, ignore_error_kinds};
use crate::warning_codes::ANNOTATION_AT_RISK;

#[derive(Default)]
pub(crate) struct Drains {
    pub(crate) blocked: BTreeMap<String, DrainBlocker>,
    pub(crate) clock: ReleaseDrainClock,
}

impl Drains {
    /// Describes the blocked drains of machines that have not joined their pool, which the engine does not explain.
    pub(crate) fn waiting_reasons<'a>(
        &'a self,
        snapshot: &'a Snapshot,
    ) -> impl Iterator<Item = String> {
        self.blocked.iter().filter_map(|(id, blocker)| {
            let machine = snapshot
                .machine(id)
                .filter(|machine| !machine.joined.is_set())?;
            Some(format!(
                "cannot drain {}: {}",
                machine.hostname,
                blocker.describe()
            ))
        })
    }

    pub(crate) fn has_unreachable_node(&self) -> bool {
        self.blocked.values().any(|blocker| blocker.is_unreachable)
    }

    /// Reports the Nodes that a user has cordoned or whose machine is uncertain, and forgets those that are gone.
    pub(crate) fn track_nodes(&mut self, tick: Tick<'_>, reported: &mut ReportOnce) {
        let desired = tick.desired;
        let snapshot = tick.snapshot;
        let report = tick.report;
        let Some(workers) = &snapshot.workers else {
            return;
        };

        for (machine, owner) in snapshot.members() {
            // A repair policy reports cordons itself, because a label overrides them.
            let has_policy = desired
                .pool_template(owner)
                .is_some_and(|template| template.repair.is_some());
            let is_removed = machine.removed.is_set();
            let is_skipped =
                !has_policy && !is_removed && workers.is_cordoned_by_user(&machine.system_id);
            let label = snapshot.label(machine);
            let step = format!("{label}: cordoned by a user, skipped until `kubectl uncordon`");
            if is_skipped && reported.insert_if_new(step.clone()) {
                report.report_step(step);
            }
        }
        for ambiguity in workers.ambiguous.values() {
            reported.warn(ambiguity.to_warning(), report);
        }
        self.blocked.retain(|id, _| workers.has_node(id));
    }

    /// Annotates the members' Nodes, and uncordons those that stay. Runs before a cancelled drain is cleared in MAAS,
    /// because that record shows whose cordon it is.
    pub(crate) async fn keep_nodes_in_service(
        &mut self,
        tick: Tick<'_>,
        plan: &NodePlan,
        own: &ControllerId,
        remembered: &BTreeMap<String, UserSettings>,
    ) -> Result<(), Error> {
        let snapshot = tick.snapshot;
        let report = tick.report;
        let Some(workers) = &snapshot.workers else {
            return Ok(());
        };

        self.blocked.retain(|id, _| !plan.staying.contains(id));
        for id in plan.staying.iter().chain(&plan.draining) {
            let (Some((machine, owner)), Some(worker)) =
                (snapshot.member(id), workers.by_machine.get(id))
            else {
                continue;
            };

            annotate_node(tick, workers, worker, machine, owner, remembered.get(id)).await?;
            if plan.staying.contains(id) && worker.cordon == Some(Cordon::ForRelease) {
                // Only the holder of a drain may cancel it. The drain may have begun after the snapshot.
                let now = reload_if_owned(tick.ctx, &snapshot.name, machine).await?;
                if now.is_none_or(|now| other_lease_holder(&now, own, report.now_ms()).is_some()) {
                    continue;
                }

                let label = snapshot.label(machine);
                report.announce_step(format!("{label}: uncordoning")).await;
                uncordon(workers, machine, Cordon::ForRelease, snapshot.at_ms).await?;
                report_uncordon(report, workers, id);
                NodeEvent::BackInService
                    .create(snapshot, id, "The node is no longer being drained")
                    .await;
            } else {
                // The next tick reads the changed Node.
                ignore_error_kinds(
                    &[ErrorKind::StateConflict],
                    remove_stale_markers(workers, id).await,
                )?;
            }
        }

        Ok(())
    }

    /// Cordons and drains the Nodes of departing machines. Returns whether a drain is worth waiting for.
    pub(crate) async fn drain_workers(
        &mut self,
        tick: Tick<'_>,
        plan: &NodePlan,
        reported: &mut ReportOnce,
    ) -> Result<bool, Error> {
        let desired = tick.desired;
        let snapshot = tick.snapshot;
        let report = tick.report;
        let Some(workers) = &snapshot.workers else {
            return Ok(false);
        };

        let mut is_progressing = false;
        for id in &plan.draining {
            let (Some((machine, owner)), Some(worker)) =
                (snapshot.member(id), workers.by_machine.get(id))
            else {
                continue;
            };

            // If the machine has become off limits since the snapshot, the next tick cancels the drain.
            let is_held = |member: &Member| member.locked || member.is_in_maintenance;
            let has_work = worker.cordon.is_none() || !worker.pods.is_empty();
            if has_work
                && reload_if_owned(tick.ctx, &snapshot.name, machine)
                    .await?
                    .is_none_or(|member| is_held(&member))
            {
                is_progressing = true;
                continue;
            }

            let label = snapshot.label(machine);
            if worker.cordon.is_none() {
                report.announce_step(format!("{label}: draining")).await;
                report_cordon(report, workers, id);
                let cordon = Cordon::ForRelease.to_patch(snapshot.at_ms);
                workers.api.patch_node(&worker.node, &cordon).await?;
                NodeEvent::DrainStarted
                    .create(
                        snapshot,
                        id,
                        "Draining the node before its machine is released",
                    )
                    .await;
            }

            let deadline = Deadline::new(desired, machine, owner, snapshot.at_ms);
            let is_forced = deadline.is_forced;
            is_progressing |= !deadline.has_passed || is_forced || desired.purpose.is_continuous();

            if worker.pods.is_empty() && worker.volumes > 0 {
                let waiting = drain::describe_attached_volumes(worker.volumes);
                if reported.insert_if_new(format!("{label}: {waiting}")) {
                    report.report_step(format!("{label}: still draining: {waiting}"));
                }
            }

            let forcing = format!("{label}: {FORCED_DRAIN}");
            if is_forced && !worker.pods.is_empty() && reported.insert_if_new(forcing.clone()) {
                report.report_step(forcing);
            }

            match evict_pods(workers, worker, is_forced).await? {
                None => drop(self.blocked.remove(id)),
                Some(blocker) => {
                    if reported.insert_if_new(format!("{label}: {}", blocker.cause)) {
                        report.report_step(format!(
                            "{label}: still draining: {}",
                            blocker.describe()
                        ));
                    }
                    if self
                        .blocked
                        .get(id)
                        .is_none_or(|known| known.cause != blocker.cause)
                    {
                        NodeEvent::DrainBlocked
                            .create(snapshot, id, &blocker.describe())
                            .await;
                    }
                    self.blocked.insert(id.clone(), blocker);
                }
            }
        }

        Ok(is_progressing)
    }
}

/// Writes the owner annotation. The same patch restores the Node settings of a redeployed machine, so that they are
/// restored exactly once.
async fn annotate_node(
    tick: Tick<'_>,
    workers: &Workers,
    worker: &Worker,
    machine: &Member,
    owner: &Owner,
    remembered: Option<&UserSettings>,
) -> Result<(), Error> {
    let (Some(pool), Some(name)) = (&owner.pool, &owner.node) else {
        return Ok(());
    };

    let path = format!("{}/{pool}/{name}", owner.cluster);
    let annotated = node_path_of(&worker.node);
    if annotated == Some(&path) {
        return Ok(());
    }

    let is_same_machine = tick
        .desired
        .pool_template(owner)
        .is_some_and(|template| template.same_machine);
    let mut restored = None;
    let mut lost = Vec::new();
    let is_redeployed = is_same_machine
        && annotated.is_none()
        && !machine.joined.is_set()
        && !machine.is_new_to_pool;
    if is_redeployed {
        let mut settings = UserSettings::read(tick.ctx, &machine.system_id).await?;
        lost = settings.complete_for(&worker.node, remembered);
        restored = settings.into_patch(&worker.node);
    }

    if restored.is_some() {
        let label = tick.snapshot.label(machine);
        tick.report
            .announce_step(format!(
                "{label}: restoring node labels, annotations and taints"
            ))
            .await;
    }

    let patch = with_node_path(restored.unwrap_or_else(|| json!({})), &path);
    workers.api.patch_node(&worker.node, &patch).await?;
    if !lost.is_empty() {
        tick.report.warn(lost_annotations_warning(machine, &lost));
    }

    if is_redeployed {
        NodeEvent::BackInService
            .create(
                tick.snapshot,
                &machine.system_id,
                "The machine has been redeployed",
            )
            .await;
    }
    Ok(())
}

fn lost_annotations_warning(machine: &Member, keys: &[String]) -> Problem {
    let hostname = &*machine.hostname;
    Problem::warning(
        ANNOTATION_AT_RISK,
        format!("cannot restore all annotations on the node of {hostname}"),
    )
    .with_evidence("annotations", keys.join(", "))
    .with_evidence(
        "cause",
        "their values are too large, or only the interrupted run had them",
    )
    .hint("set them again with `kubectl annotate node`")
    .with_arg(arg::MACHINE, hostname)
}
