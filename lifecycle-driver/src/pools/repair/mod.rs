//! Repairs unhealthy machines as far as their pool allows: restart, power cycle, test and finally replace.
//!
//! `Repair::next` in `lifecycle-core` selects the next step. Each step runs as a `service` job, during which the engine
//! skips the machine. The engine performs the last step: it replaces a machine that is annotated for removal.

mod cluster_workers;
mod health;
pub(super) mod options;
pub(super) mod policy;
pub(super) mod remediation;
pub(super) mod state;

use std::collections::BTreeMap;
use std::convert::Infallible;

use lifecycle_core::duration_text;
use maas_client::Machine;
use sdk_transport::{Clock, Error, ErrorKind, Suggestion::Retry, message};

use self::options::{RepairOptions, RepairPreview, RepairedServers, SilentServer};
use self::policy::{RepairHistory, RepairPolicy};
use self::remediation::Remediator;
use self::state::Repairs;
use super::context::{Context, ReportOnce};
use super::continuous::run_continuously;
use super::desired_state::{DesiredState, PoolsFile};
use super::error_codes::REPLACED;
use super::observe::{Tick, read_snapshot_with_nodes};
use super::preflight::check_maas_support;
use super::readiness::machine_unready_reason;
use super::reconcile_state::ReconcileState;
use super::reconciler::PoolsReconciler;
use super::rolling_restart::preflight::{machine_skip_reason, skipped_machine_warning};
use super::rolling_restart::resume_hint;
use super::snapshot::Snapshot;
use super::store::annotations::{JOINED, WORKER};
use super::store::ownership::RELEASE_STATUSES;
use crate::reconcile::{
    Next, Reconciler, Reporter, Requeue, is_transient, reconcile, without_timeout,
};
use crate::status::count;
use crate::{Problem, WatchOptions};

/// Repairs once, or continuously with [`RepairOptions::watch`]. `file` is absent if no document describes the machines.
pub(super) async fn run_repair(
    ctx: &Context,
    desired: &DesiredState,
    file: Option<&PoolsFile>,
    options: &RepairOptions,
    report: &Reporter,
) -> Result<RepairedServers, Error> {
    let Some(file) = file.filter(|_| options.watch) else {
        return Box::pin(repair_once(ctx, desired, options, report)).await;
    };
    report.set_resume_hint(resume_hint(desired));
    let repairs = Repairs::from_options(options);
    run_continuously(ctx, &file.clone().into(), repairs, report).await?;
    Ok(repair_result(desired, &Repairs::default(), report))
}

async fn repair_once(
    ctx: &Context,
    desired: &DesiredState,
    options: &RepairOptions,
    report: &Reporter,
) -> Result<RepairedServers, Error> {
    let name = &desired.spec.id;
    report.report_step(format!("looking at the servers of {name}"));
    let snapshot = read_snapshot_with_nodes(ctx, desired).await?;
    snapshot.check_owner("nothing is repaired")?;
    let preview = preview_repairs(ctx, desired, &snapshot, options).await?;
    let mut reported = ReportOnce::default();
    for warning in preview.warnings {
        reported.insert_if_new(warning.message.clone());
        report.warn(warning);
    }
    let machines = preview.machines.into_iter();
    let (repairable, skipped): (Vec<_>, Vec<_>) = machines.partition(|it| it.next.is_some());
    skipped
        .iter()
        .for_each(|it| report.report_step(it.to_string()));
    let mut repairs = Repairs::from_options(options);
    // Node labels can request a repair even if all machines are healthy.
    if !repairable.is_empty() || desired.kubernetes.is_some() {
        report.set_resume_hint(resume_hint(desired));
        repairs = match desired.document {
            Some(_) => {
                let mut state = ReconcileState::with_repairs(repairs);
                state.reported = reported;
                let reconciler = PoolsReconciler::new(ctx, desired, state);
                Box::pin(reconciler.repair(report)).await?
            }
            None => {
                let repairing = repair_cluster_workers(ctx, desired, repairs, options, report);
                Box::pin(repairing).await?
            }
        };
    }
    match repairs.given_up.first_key_value() {
        Some((hostname, reason)) => {
            let message = format!("{hostname} could not be brought back: {reason}");
            let hint = match desired.manager {
                Some(_) => {
                    "look at its console; its cluster replaces it once its `Machine` is deleted"
                }
                None => {
                    "look at its console; `palette-maas pools remove` has another one take its place"
                }
            };
            Err(Error::new(ErrorKind::FailedState, message).with_hint(hint))
        }
        None => Ok(RepairedServers {
            silent: skipped.into_iter().map(|it| it.name).collect(),
            ..repair_result(desired, &repairs, report)
        }),
    }
}

pub(super) async fn preview_repairs(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
    options: &RepairOptions,
) -> Result<RepairPreview, Error> {
    let name = &desired.spec.id;
    snapshot.require_members()?;
    snapshot.check_not_paused()?;
    if let Some(document) = &desired.document {
        check_maas_support(ctx, document).await?;
    }
    let known: Vec<&str> = snapshot.members().map(|(it, _)| &*it.hostname).collect();
    if let Some(unknown) = options.machines.iter().find(|it| !known.contains(&&***it)) {
        let message = format!("{name} has no server {unknown}");
        return Err(Error::new(ErrorKind::NotFound, message)
            .with_hint(format!("it has {}", known.join(", "))));
    }
    let requested = options.machines.iter().cloned().collect();
    let policies = RepairPolicy::for_pools(desired, options.allowed.as_ref(), &requested);
    let (mut machines, mut warnings) = (Vec::new(), snapshot.other_user_warnings());
    warnings.extend(snapshot.other_owner_blocker());
    let mut unreachable: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for (machine, owner) in snapshot.members() {
        let is_requested = requested.contains(&machine.hostname);
        let applies = |policy: &RepairPolicy| {
            owner.pool.as_ref() == Some(&policy.pool) && (!policy.only_requested || is_requested)
        };
        if policies.iter().any(applies)
            && let Some(reason) = machine_skip_reason(snapshot, machine)
        {
            warnings.push(skipped_machine_warning(machine, &reason));
        }
        let is_in_use = machine.workload_annotations.contains_key(JOINED);
        if !is_in_use || RELEASE_STATUSES.contains(&machine.status) {
            continue;
        }
        let reason = machine_unready_reason(ctx, desired, snapshot, machine, owner).await;
        let pool = owner.pool.clone().unwrap_or_default();
        if reason.is_some() {
            let names = unreachable.entry(pool.clone()).or_default();
            names.push(&machine.hostname);
        }
        let reason =
            reason.or_else(|| is_requested.then(|| "somebody wants it repaired".to_owned()));
        let Some(reason) = reason else { continue };
        if is_requested && desired.kubernetes.is_none() {
            reject_kubernetes_worker(machine)?;
        }
        let history = RepairHistory::from_machine(machine).without_old_attempts(snapshot.at_ms);
        let policy = policies.iter().find(|it| it.pool == pool);
        let policy = policy.filter(|it| is_requested || !it.only_requested);
        let since_ms = history.since_ms.unwrap_or(snapshot.at_ms);
        let requested_ms = is_requested.then_some(snapshot.at_ms);
        let next =
            policy.and_then(|it| it.next_action(since_ms, requested_ms, &history, snapshot.at_ms));
        machines.push(SilentServer {
            name: machine.hostname.clone(),
            pool,
            why: reason,
            since_ms: history.since_ms,
            next: next.map(|(next, _)| next.to_string()),
            next_ms: next.map(|(_, at_ms)| at_ms.max(snapshot.at_ms)),
        });
    }
    for policy in &policies {
        let members = snapshot.members();
        let in_pool = members.filter(|(_, owner)| owner.pool.as_ref() == Some(&policy.pool));
        let names = unreachable.remove(&policy.pool).unwrap_or_default();
        warnings.extend(policy.max_unhealthy_warning(&names, count(in_pool)));
    }
    // The cluster's own health check stays active, and may replace a machine before the first repair step.
    let first_s = policies.iter().filter_map(|it| it.repair.first_s()).min();
    if let (Some(timeout_s), Some(first_s)) = (snapshot.cluster.remediation_timeout_s, first_s)
        && timeout_s <= first_s
    {
        let (timeout, first) = (duration_text(timeout_s), duration_text(first_s));
        let message = format!(
            "the health check of {name} replaces a silent server after {timeout}, before anything is tried with it after {first}"
        );
        warnings.push(Problem::warning(REPLACED, message));
    }
    Ok(RepairPreview {
        name: name.clone(),
        machines,
        warnings,
    })
}

/// Rejects a Kubernetes worker. Call this when no kubeconfig is available, because the node cannot be drained then.
fn reject_kubernetes_worker(machine: &Machine) -> Result<(), Error> {
    if !machine.workload_annotations.contains_key(WORKER) {
        return Ok(());
    }
    let name = &machine.hostname;
    let message = format!(
        "{name} is a worker of a Kubernetes cluster, and nothing says how its pods can leave"
    );
    let hint =
        format!("name its document with `kubernetes`: `palette-maas repair FILE --machine {name}`");
    Err(Error::invalid_input(message).with_hint(hint))
}

fn repair_result(desired: &DesiredState, repairs: &Repairs, report: &Reporter) -> RepairedServers {
    RepairedServers {
        name: desired.spec.id.clone(),
        machines: repairs.recovered.iter().cloned().collect(),
        replaced: repairs.replaced.iter().cloned().collect(),
        silent: Vec::new(),
        duration_s: report.duration_s(),
    }
}

struct RepairReconciler<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    repairs: Repairs,
    reported: ReportOnce,
    is_continuous: bool,
}

async fn repair_cluster_workers(
    ctx: &Context,
    desired: &DesiredState,
    repairs: Repairs,
    options: &RepairOptions,
    report: &Reporter,
) -> Result<Repairs, Error> {
    let mut reconciler = RepairReconciler {
        ctx,
        desired,
        repairs,
        reported: ReportOnce::default(),
        is_continuous: options.watch,
    };
    let watch = match options.watch {
        true => without_timeout(&ctx.watch),
        false => ctx.watch.clone(),
    };
    Box::pin(reconcile(&mut reconciler, &ctx.clock, &watch, report)).await?;
    Ok(reconciler.repairs)
}

impl Reconciler for RepairReconciler<'_> {
    type Observation = Box<Snapshot>;
    type Step = Infallible;

    async fn observe(&mut self, _: &Reporter) -> Result<Box<Snapshot>, Error> {
        let snapshot = Box::pin(read_snapshot_with_nodes(self.ctx, self.desired)).await?;
        Ok(Box::new(snapshot))
    }

    /// Repairs run here, because their errors are retried until the timeout and do not count as failed steps.
    async fn sync(
        &mut self,
        snapshot: Box<Snapshot>,
        report: &Reporter,
    ) -> Result<Box<Snapshot>, Error> {
        let tick = Tick::new(self.ctx, self.desired, &snapshot, report);
        let mut remediator = Remediator::new(tick, &mut self.repairs, &mut self.reported);
        Box::pin(remediator.repair_unhealthy()).await?;
        Ok(snapshot)
    }

    fn plan(&mut self, _: Box<Snapshot>) -> Result<Next<Infallible>, Error> {
        Ok(match self.repairs.is_done() && !self.is_continuous {
            true => Next::Done,
            false => Next::Wait,
        })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }

    /// Continuous repair runs unattended, so it retries after any error.
    fn is_transient(&self, error: &Error) -> bool {
        self.is_continuous || is_transient(error)
    }

    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, _: &Reporter) {
        let interval = clock.sleep(options.poll_interval());
        self.repairs.drive_during_sleep(interval).await;
    }

    fn timeout_error(&self) -> Error {
        let message = format!("not all servers of {} answer yet", self.desired.spec.id);
        Error::new(ErrorKind::Timeout, message).with_hint(message![Retry, " goes on"])
    }
}
