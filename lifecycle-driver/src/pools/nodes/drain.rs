//! Cordons and drains the Nodes of machines that are released or serviced, and warns about the effects in previews.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::try_join_all;
use lifecycle_core::{Decision, Millis, Verb, ms_of};
use sdk_transport::{Error, ErrorKind};

use super::workers::{DrainBlocker, Worker, Workers, cordon_patch, is_cordoned_by_driver};
use super::{GRANT_HINT, forces_drain_after_timeout, read_worker_nodes};
use crate::Problem;
use crate::inventory::convert_machine_status;
use crate::kubernetes::core_v1::Pod;
use crate::kubernetes::drain::{self, PodAction, PodRules};
use crate::plan::render::{format_count, join_names_truncated};
use crate::pools::context::ReportOnce;
use crate::pools::desired_state::DesiredState;
use crate::pools::error_codes::PODS_END;
use crate::pools::observe::Tick;
use crate::pools::snapshot::Snapshot;
use crate::pools::store::annotations::{LEAVING, REMOVED, parse_timestamp};

const MAX_LISTED_PODS: usize = 10;
/// The resources that show attached volumes and blocking disruption budgets.
const DRAIN_RESOURCES: [&str; 3] = [
    "volumeattachments.storage.k8s.io",
    "persistentvolumes",
    "poddisruptionbudgets.policy",
];
/// Drain rules select pods by namespace labels.
const NAMESPACES: &str = "namespaces";

#[derive(Default)]
pub(crate) struct Drains {
    blocked: BTreeMap<String, DrainBlocker>,
    /// The UIDs of the pods that each Node had when it was cordoned.
    initial_pods: BTreeMap<String, BTreeSet<String>>,
}

impl Drains {
    pub(crate) fn drain_blocker_for_machine(&self, system_id: &str) -> Option<&DrainBlocker> {
        self.blocked.get(system_id)
    }

    pub(crate) fn has_unreachable_node(&self) -> bool {
        self.blocked.values().any(|blocker| blocker.is_unreachable)
    }

    pub(crate) async fn observe_nodes(
        &mut self,
        tick: Tick<'_>,
        reported: &mut ReportOnce,
    ) -> Result<Option<Workers>, Error> {
        let (desired, snapshot, report) = (tick.desired, tick.snapshot, tick.report);
        let Some(api) = &desired.kubernetes else {
            return Ok(None);
        };
        let mut workers = read_worker_nodes(api, snapshot, desired.document.as_ref()).await?;
        for (machine, owner) in snapshot.members() {
            // A repair policy reports cordons itself, because a label overrides them.
            let has_policy = desired
                .pool_template(owner)
                .is_some_and(|it| it.repair.is_some());
            let is_removed = machine.workload_annotations.contains_key(REMOVED);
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
        self.initial_pods.retain(|id, _| workers.has_node(id));
        workers.ignore_pods_scheduled_after_cordon(&mut self.initial_pods);
        Ok(Some(workers))
    }

    /// Cordons and drains departing Nodes, and uncordons the others. Returns whether a drain is worth waiting for.
    pub(crate) async fn drain_workers(
        &mut self,
        tick: Tick<'_>,
        decision: &Decision,
        reported: &mut ReportOnce,
    ) -> Result<bool, Error> {
        let (desired, snapshot, report) = (tick.desired, tick.snapshot, tick.report);
        let Some((workers, document)) = snapshot.workers.as_ref().zip(desired.document.as_ref())
        else {
            return Ok(false);
        };
        let mut is_progressing = false;
        for (machine, owner) in snapshot.members() {
            let (id, label) = (&machine.system_id, snapshot.label(machine));
            let (Some(worker), Some(pool), Some(node)) =
                (workers.by_machine.get(id), &owner.pool, &owner.node)
            else {
                continue;
            };
            let decided = |is_wanted: fn(&Verb) -> bool| {
                let mut actions = decision.actions.iter();
                actions.any(|action| action.node() == Some(node) && is_wanted(&action.verb))
            };
            let is_released = decided(|verb| matches!(verb, Verb::Release { .. }));
            if convert_machine_status(machine.status).is_returning() || is_released {
                continue;
            }
            let since = parse_timestamp(&machine.workload_annotations, LEAVING);
            let is_leaving = (since.is_some()
                || decided(|verb| matches!(verb, Verb::Drain { .. })))
                && !decided(|verb| matches!(verb, Verb::CancelDrain { .. }));
            let owner_path = format!("{}/{pool}/{node}", owner.cluster);
            if let Some(change) =
                cordon_patch(&worker.node, &owner_path, is_leaving, snapshot.at_ms)
            {
                if is_leaving {
                    report.announce_step(format!("{label}: draining")).await;
                } else if is_cordoned_by_driver(&worker.node) {
                    report.announce_step(format!("{label}: uncordoning")).await;
                }
                workers.api.patch_node(&worker.node, &change).await?;
            }
            if !is_leaving {
                self.blocked.remove(id);
                continue;
            }
            let spec = desired.spec.pool(pool);
            let deadline_ms = spec.map_or(0, |spec| ms_of(spec.drain_deadline_s));
            let is_late = since.is_some_and(|since| snapshot.at_ms - since >= deadline_ms);
            let is_forced = is_late && forces_drain_after_timeout(Some(document), owner);
            is_progressing |= !is_late || is_forced || tick.ctx.is_continuous();
            if worker.pods.is_empty() && worker.volumes > 0 {
                let waiting = drain::describe_attached_volumes(worker.volumes);
                if reported.insert_if_new(format!("{label}: {waiting}")) {
                    report.report_step(format!("{label}: still draining: {waiting}"));
                }
            }
            match workers.evict_pods(worker, is_forced).await? {
                None => drop(self.blocked.remove(id)),
                Some(blocker) => {
                    if reported.insert_if_new(format!("{label}: {}", blocker.cause)) {
                        report.report_step(format!(
                            "{label}: still draining: {}",
                            blocker.describe()
                        ));
                    }
                    self.blocked.insert(id.clone(), blocker);
                }
            }
        }
        Ok(is_progressing)
    }
}

pub(crate) struct DrainWait {
    pub(crate) reason: String,
    pub(crate) is_late: bool,
}

async fn load_drain_rules(
    snapshot: &Snapshot,
    workers: &Workers,
    system_id: &str,
) -> Result<PodRules, Error> {
    let worker = snapshot.cluster.find_worker(system_id);
    PodRules::load(&workers.api, worker.map_or(&[], |it| &it.drain_rules)).await
}

/// Evicts pods from a machine whose service began at `since_ms`. Returns `None` when it is drained.
///
/// `initial_pods` has the UIDs of the pods at the first call. Pods that arrive after the cordon are ignored.
pub(crate) async fn drain_before_restart(
    snapshot: &Snapshot,
    desired: &DesiredState,
    system_id: &str,
    since_ms: Millis,
    initial_pods: &mut Option<BTreeSet<String>>,
) -> Result<Option<DrainWait>, Error> {
    let Some(workers) = &snapshot.workers else {
        return Ok(None);
    };
    workers.check_unambiguous(system_id)?;
    let (Some(worker), Some(owner)) = (
        workers.by_machine.get(system_id),
        snapshot.owners.get(system_id),
    ) else {
        return Ok(None);
    };
    let is_forced = forces_drain_after_timeout(desired.document.as_ref(), owner);
    let pods = workers.api.list_pods_on_node(&worker.node).await?;
    let rules = load_drain_rules(snapshot, workers, system_id).await?;
    let uids = || pods.iter().map(|pod| pod.metadata.uid.clone()).collect();
    let initial_pods = initial_pods.get_or_insert_with(uids);
    let is_leaving = |pod: &Pod| {
        rules.blocks_drain(pod, !is_forced, snapshot.at_ms)
            && initial_pods.contains(&pod.metadata.uid)
    };
    let (pods, staying): (Vec<Pod>, Vec<Pod>) = pods.into_iter().partition(is_leaving);
    let pool = owner.pool.as_deref().and_then(|it| desired.spec.pool(it));
    let deadline_ms = pool.map_or(0, |pool| ms_of(pool.drain_deadline_s));
    let is_overdue = snapshot.at_ms.saturating_sub(since_ms) >= deadline_ms;
    let count = pods.len();
    if count == 0 {
        // A volume that stays attached does not cancel the service.
        let volumes = match is_overdue {
            true => 0,
            false => drain::count_volumes_to_detach(&workers.api, &worker.node, &staying).await?,
        };
        return Ok((volumes > 0).then(|| DrainWait {
            reason: drain::describe_attached_volumes(volumes),
            is_late: false,
        }));
    }
    let worker = Worker {
        id: worker.id.clone(),
        node: worker.node.clone(),
        is_leaving: true,
        pods,
        rules,
        volumes: 0,
    };
    let blocker = workers.evict_pods(&worker, is_overdue && is_forced).await?;
    Ok(Some(DrainWait {
        reason: match blocker {
            Some(blocker) => blocker.describe(),
            None => format!("waiting for {} to terminate", format_count(count, "pod")),
        },
        is_late: is_overdue && !is_forced,
    }))
}

/// Warns about pods without a controller on these machines. Nothing recreates them after the drain.
pub(crate) async fn unmanaged_pods_warning(
    snapshot: &Snapshot,
    hostnames: &[String],
) -> Result<Option<Problem>, Error> {
    let Some(workers) = &snapshot.workers else {
        return Ok(None);
    };
    let departing = snapshot.members().filter_map(|(machine, _)| {
        let (system_id, worker) = workers.by_machine.get_key_value(&machine.system_id)?;
        let is_departing = hostnames.contains(&machine.hostname);
        is_departing.then_some((system_id, worker))
    });
    let departing = departing.map(|(system_id, worker)| async move {
        let mut pods = workers.api.list_pods_on_node(&worker.node).await?;
        let rules = load_drain_rules(snapshot, workers, system_id).await?;
        pods.retain(|pod| {
            let mut owners = pod.metadata.owner_references.iter();
            rules.blocks_drain(pod, true, snapshot.at_ms)
                && matches!(rules.action_for_pod(pod), PodAction::Evict(_))
                && !owners.any(|owner| owner.controller)
        });
        Ok::<_, Error>(pods)
    });
    let pods = try_join_all(departing).await?.into_iter().flatten();
    let mut names: Vec<String> = pods.map(|pod| describe_pod(&pod)).collect();
    if names.is_empty() {
        return Ok(None);
    }
    names.sort();
    let message = "the drain will permanently delete pods that have no controller";
    let warning = Problem::warning(PODS_END, message)
        .with_evidence("pods", join_names_truncated(&names, MAX_LISTED_PODS))
        .hint("save any data that you need from these pods first");
    Ok(Some(warning.arg("pods", names)))
}

fn describe_pod(pod: &Pod) -> String {
    let has_data = pod.spec.volumes.iter().any(|it| it.empty_dir.is_some());
    let data = has_data.then_some(" (has `emptyDir` data)");
    pod.metadata.full_name() + data.unwrap_or_default()
}

/// Warns about resources that the Kubernetes user cannot list. Drains then run without that information.
pub(crate) async fn drain_permission_warnings(
    snapshot: &Snapshot,
    hostnames: &[String],
) -> Result<Vec<Problem>, Error> {
    let Some(workers) = snapshot.workers.as_ref().filter(|_| !hostnames.is_empty()) else {
        return Ok(Vec::new());
    };
    let mut warnings = Vec::new();
    if let Some(reason) = &snapshot.cluster.drain_rules_error {
        let hint = "grant the kubeconfig's user `list` on machinedrainrules.cluster.x-k8s.io";
        warnings.push(missing_permission_warning(reason.clone(), hint));
    }
    let mut managed = snapshot.cluster.workers.iter();
    let has_rules = managed.any(|it| !it.is_stranded && !it.drain_rules.is_empty());
    let namespaces = has_rules.then_some(NAMESPACES);
    let wanted: Vec<&str> = DRAIN_RESOURCES.into_iter().chain(namespaces).collect();
    let checks = wanted.iter().map(|it| workers.api.is_allowed("list", it));
    let results = try_join_all(checks).await?;
    let results = wanted.into_iter().zip(results);
    let missing = Vec::from_iter(results.filter_map(|(kind, allowed)| (!allowed).then_some(kind)));
    if !missing.is_empty() {
        let message = "some drain checks will be skipped, because the Kubernetes user cannot list their resources";
        let warning = missing_permission_warning(message.to_owned(), GRANT_HINT)
            .with_evidence("kubeconfig", &workers.api.file)
            .with_evidence("cannot list", missing.join(", "));
        warnings.push(warning);
    }
    Ok(warnings)
}

fn missing_permission_warning(message: String, hint: &str) -> Problem {
    let error = Error::new(ErrorKind::Forbidden, message).with_hint(hint);
    Problem::from_error(&error).into_warning()
}
