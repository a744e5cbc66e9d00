//! Resizes a worker pool or a gateway. The only write is the pool as Palette returned it, with a new size.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use lifecycle_core::spec::fingerprint;
use lifecycle_core::{PoolSpec, can_resize_gateway};
use palette_client::NodePool;
use palette_client::rollout::autoscaling_bounds;
use sdk_transport::{Error, ErrorKind, Suggestion::Retry};
use tokio::sync::Mutex;

use super::update::build_apply_result;
use crate::command::Command;
use crate::deletion::cluster_deleting_error;
use crate::gate::{Assessment, Consent, Effect, PoolChange, Proposal, Target};
use crate::palette::context::Context;
use crate::palette::observe::account_key::check_account_key;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::observe::nodes::is_ready_and_staying;
use crate::palette::observe::project::find_cluster_or_fail;
use crate::palette::observe::watch::{ClusterWatch, poll_status_once};
use crate::palette::plan::awaited::Expectation;
use crate::palette::plan::gateway_pool::single_route_warning;
use crate::palette::plan::goal::awaited_without_document;
use crate::palette::plan::maintenance::read_protections;
use crate::palette::plan::pool_edit::{plan_pool_edit, plan_remaining_work};
use crate::palette::plan::sections::paused_cluster_problem;
use crate::palette::plan::vendor_limits::empty_pool_warning;
use crate::palette::store::cluster::{ClusterState, StoredCluster};
use crate::palette::store::gateway_cluster::adapt_plan_to_gateway;
use crate::palette::store::node_pool_spec::gb_to_gib;
use crate::plan::operation_plan::OperationPlan;
use crate::plan::operation_plan::plan_changed_error;
use crate::plan::text::outcome_so_far;
use crate::problem::{plan_blocking_problems, plan_rejection_to_error};
use crate::reconcile::{Reporter, Wait, poll_until, without_timeout};
use crate::remaining::text::unfinished_upgrade_warnings;
use crate::status::count;
use crate::{
    AppliedCluster, Change, ClusterPreview, Operation, Problem, Purpose, Status, Unfinished,
};

/// After this time without progress, the pool is read again to see whether it still has the awaited size.
const RECHECK_AFTER_MS: lifecycle_core::Millis = 5 * 60_000;

/// Selects the worker pool to scale from pairs of a name and whether the pool is autoscaled.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) unless `name` selects one pool that is not autoscaled.
#[doc(hidden)]
pub fn select_pool_to_scale(
    cluster: &str,
    pools: &[(&str, bool)],
    name: Option<&str>,
) -> Result<String, Error> {
    let selected = pools
        .iter()
        .find(|(pool, _)| name.map_or(pools.len() == 1, |name| name == *pool));
    let message = match (selected, name) {
        (Some((pool, false)), _) => return Ok((*pool).to_owned()),
        (Some((pool, true)), _) => {
            let message = format!("cannot scale pool \"{pool}\": the autoscaler manages its size");
            return Err(Error::invalid_input(message).with_hint(
                "change `min_size` and `max_size` in the cluster document, and apply it",
            ));
        }
        (None, _) if pools.is_empty() => {
            let message = format!("cluster \"{cluster}\" has no worker pools");
            return Err(Error::invalid_input(message)
                .with_hint("add a pool to `workers` in the cluster document, and apply it"));
        }
        (None, Some(name)) => format!("cluster \"{cluster}\" has no worker pool \"{name}\""),
        (None, None) => format!("cluster \"{cluster}\" has more than one worker pool"),
    };

    let names: Vec<&str> = pools.iter().map(|(pool, _)| *pool).collect();
    let hint = sdk_transport::message![
        "pass one of these pools with ",
        sdk_transport::Suggestion::Option("pool")
    ];
    Err(Error::invalid_input(message)
        .with_evidence("worker pools", names.join(", "))
        .with_hint(hint))
}

/// An observed cluster and the desired size of one of its pools.
pub(crate) struct Resize {
    context: Context,
    stored: StoredCluster,
    status: Status,
    pool: String,
    size: u32,
    is_gateway: bool,
    /// Why the rules forbid this size, whatever machines are free.
    size_blocker: Option<Problem>,
}

impl Resize {
    pub(crate) async fn observe(
        context: &Context,
        cluster: &str,
        pool: Option<&str>,
        size: u32,
    ) -> Result<Self, Error> {
        let (context, found) = find_cluster_or_fail(context, cluster).await?;
        if found.state() == ClusterState::Deleting {
            return Err(cluster_deleting_error(cluster));
        }

        let mut stored = fetch_cluster(&context, &found.uid).await?;
        let workers = stored.pools.iter().filter(|pool| !pool.is_control_plane);
        let workers: Vec<_> = workers
            .map(|pool| (&*pool.name, autoscaling_bounds(pool).is_some()))
            .collect();
        let pool = select_pool_to_scale(cluster, &workers, pool)?;

        let status = poll_status_once(&context, cluster, &stored).await?;
        stored.count_autoscaled_nodes(&status);
        Ok(Self {
            context,
            stored,
            status,
            pool,
            size,
            is_gateway: false,
            size_blocker: None,
        })
    }

    pub(crate) async fn observe_gateway(
        context: &Context,
        name: &str,
        size: u32,
    ) -> Result<Self, Error> {
        let context = context.for_tenant();
        let without_nodes = || {
            let message =
                format!("cannot resize gateway \"{name}\": Palette manages no nodes for it");
            Error::new(ErrorKind::StateConflict, message)
                .with_hint("finish its installation by applying its document; a self-hosted gateway cannot be resized")
        };

        let gateway = context.palette.gateways().find(name).await?;
        if gateway.spec.spectro_cluster_uid.is_empty() {
            return Err(without_nodes());
        }
        let stored = fetch_cluster(&context, &gateway.spec.spectro_cluster_uid).await?;
        let pool = stored.pools.last().ok_or_else(without_nodes)?;
        let status = poll_status_once(&context, name, &stored).await?;

        let verdict = can_resize_gateway(pool.size, size).map_err(plan_rejection_to_error)?;
        let size_blocker = verdict
            .code
            .map(|code| Problem::new(code, "", verdict.reason).hint(verdict.hint));
        Ok(Self {
            pool: pool.name.clone(),
            context,
            stored,
            status,
            size,
            is_gateway: true,
            size_blocker,
        })
    }

    pub(crate) async fn assess(&self) -> Result<Assessment<ClusterPreview>, Error> {
        let context = &self.context;
        let mut preview = ClusterPreview::empty(&self.stored.name);
        preview.project = context.project.name().map(str::to_owned);
        let current = self.stored.pool(&self.pool).map_or(0, |pool| pool.size);
        let mut proposal = Proposal::new(self.to_effect(current));
        proposal.in_use = self.status.count_machines_in_use();

        if let Some(blocker) = &self.size_blocker {
            proposal.blockers.push(blocker.clone());
            return Ok(Assessment::of_cluster(preview, proposal, &context.limits));
        }

        if self.size < current {
            let effect = &proposal.effect;
            proposal.protections = read_protections(context, effect, &self.status).await?;
            let guests = &proposal.protections.guests;
            proposal.blockers.extend(guests.check_effect(effect, false));
        }

        let remaining = awaited_without_document(&self.status).into_iter();
        preview.remaining = remaining.cloned().collect();
        preview.warnings = unfinished_upgrade_warnings(&self.status.remaining);
        if current == self.size {
            preview.unfinished = (!self.is_resized(&self.status)).then_some(Unfinished::Change);
            if !preview.remaining.is_empty() {
                let rest = plan_remaining_work(context, &self.stored, self.is_gateway);
                let (plan, shortages) = Box::pin(rest).await?;
                preview.plan = plan;
                preview.warnings.extend(shortages);
            }
        } else {
            let gateway_pool = self.stored.pool(&self.pool).filter(|_| self.is_gateway);
            let warning =
                gateway_pool.and_then(|pool| single_route_warning(&self.stored, &pool.tags));
            preview.warnings.extend(warning);
            preview
                .warnings
                .extend((self.size == 0).then(|| empty_pool_warning(&self.pool, "")));
            preview.changes.push(Change::Pool {
                pool: self.pool.clone(),
                fields: vec![format!("size {current} → {}", self.size)],
                replaces_nodes: false,
            });
            proposal
                .blockers
                .extend(paused_cluster_problem(&self.stored));
            let resize = |pool: &mut PoolSpec| {
                if pool.id == self.pool {
                    pool.size = self.size;
                }
            };
            preview.plan = plan_pool_edit(context, &self.stored, resize, &mut proposal).await?;
            if self.is_gateway {
                adapt_plan_to_gateway(&mut preview.plan);
            }
            proposal
                .blockers
                .extend(plan_blocking_problems(&preview.plan));

            let key = Box::pin(check_account_key(context, &self.stored.account)).await;
            match key.map(|problem| problem.with_path("")) {
                Some(problem) if problem.is_error() => {
                    proposal.blockers.push(context.overridable(problem));
                }
                warning => preview.warnings.extend(warning),
            }
            if !self.is_gateway {
                preview.warn_about_sick_nodes(&self.status.nodes);
            }
        }

        Ok(Assessment::of_cluster(preview, proposal, &context.limits))
    }

    /// The result says that the cluster is up to date, so this includes the work of earlier changes.
    fn is_resized(&self, status: &Status) -> bool {
        count(status.pool(&self.pool)) == self.size
            && status.pool(&self.pool).all(is_ready_and_staying)
            && awaited_without_document(status).is_empty()
    }

    /// Returns `(percent, ready nodes, size)` of the pool. A pool that shrinks advances with each node that has gone.
    fn progress(&self, status: &Status) -> (u8, u32, u32) {
        let timings = &self.context.policy.timings;
        let (percent, ready, size) = status.progress(self.size, timings, |it| it.pool == self.pool);
        let surplus = |status: &Status| count(status.pool(&self.pool)).saturating_sub(size);
        let percent = match surplus(&self.status) {
            _ if self.is_resized(status) => 100,
            0 => percent,
            first => u8::try_from(95 * first.saturating_sub(surplus(status)) / first).unwrap_or(95),
        };
        (percent, ready, size)
    }

    /// Palette chooses which nodes to remove, so every machine of a shrinking pool is a candidate.
    fn to_effect(&self, current: u32) -> Effect {
        let request = fingerprint(&(&self.pool, self.size));
        let endpoints = self.context.endpoints();
        let mut base = OperationPlan::new(Purpose::Apply, &self.stored.name, endpoints, request);
        base.uid = Some(self.stored.uid.clone());

        let mut effect = Effect::new(base);
        if current != self.size {
            let path = format!("pools/{}/size", self.pool);
            effect
                .settings
                .change(path, current.to_string(), self.size.to_string());
        }

        let nodes = Target::of_nodes(self.status.pool(&self.pool), &self.status.machines);
        effect.add_pool(&PoolChange {
            pool: &self.pool,
            nodes: nodes.into_iter().map(|node| (node, None)).collect(),
            requested: current,
            size: self.size,
            ..PoolChange::default()
        });
        effect
    }

    async fn run(&self, report: &Reporter) -> Result<AppliedCluster, Error> {
        let context = &self.context;
        let name = &self.stored.name;
        let pool = &self.pool;
        let Assessment {
            preview, proposal, ..
        } = self.assess().await?;
        let permit = context.admit(proposal, Consent::NONE, report)?;

        let mut watch = ClusterWatch::for_cluster(context, name, &self.stored);
        watch.poll_initial_status().await?;
        let watch = Mutex::new(watch);

        if !preview.changes.is_empty() {
            let is_created =
                |status: &Status| ClusterState::from_status(status) != ClusterState::Creating;
            self.wait_until(&watch, "the cluster to run", is_created, report)
                .await?;

            report.set_eta(preview.plan.duration_p50_s);
            report
                .announce_step(format!("{pool} (pool): scaling to {}", self.size))
                .await;
            let handle = context.palette.node_pool(&self.stored.config_uid, pool);
            let current = handle.get().await?;
            if self
                .stored
                .pool(pool)
                .is_some_and(|planned| planned.size != current.size)
            {
                self.check_size(current.size)?;
            }
            let options = self.resized(current).to_options();
            if self.is_gateway {
                Box::pin(permit.update_gateway_pool(&handle, &self.stored.uid, &options)).await?;
            } else {
                permit.update_pool(&handle, &options).await?;
            }
            report.set_resume_hint(format!(
                "Palette continues to scale pool \"{pool}\" in the background; repeat {Retry} to wait for it"
            ));
        }

        let is_resized = |status: &Status| self.is_resized(status);
        let status = self
            .wait_until(&watch, "its nodes", is_resized, report)
            .await?;

        // Scaling waits for no repave that lacks its approval, so the result names it.
        let warnings = unfinished_upgrade_warnings(&status.remaining);
        warnings
            .iter()
            .for_each(|warning| report.warn(warning.clone()));
        Ok(AppliedCluster {
            is_new: false,
            changes: preview.changes,
            warnings,
            duration_s: report.duration_s(),
            ..build_apply_result(name, self.stored.uid.clone(), status)
        })
    }

    async fn wait_until(
        &self,
        watch: &Mutex<ClusterWatch<'_>>,
        awaited: &str,
        is_done: impl Fn(&Status) -> bool + Sync,
        report: &Reporter,
    ) -> Result<Status, Error> {
        let context = &self.context;
        let reported = Mutex::new((0, 0, 0));
        let poll = || async {
            let mut watch = watch.lock().await;
            let status = watch.poll(Some(report)).await?;
            watch.fail_if_ended(&status)?;
            report.report_progress(&mut *reported.lock().await, self.progress(&status));
            if is_done(&status) {
                return Ok(ControlFlow::Break(Ok(status)));
            }
            watch.fail_if_readiness_is_unknown()?;
            let is_creating = ClusterState::from_status(&status) == ClusterState::Creating;
            if !is_creating
                && count(status.pool(&self.pool)) != self.size
                && report.quiet_ms() >= RECHECK_AFTER_MS
            {
                let pool = context
                    .palette
                    .node_pool(&self.stored.config_uid, &self.pool);
                self.check_size(pool.get().await?.size)?;
            }

            let expectation = Expectation {
                cluster: &self.stored.name,
                sizes: BTreeMap::from([(&*self.pool, (self.size, self.size))]),
                removed: None,
                remaining: awaited_without_document(&status),
                timings: &context.policy.timings,
            };
            let field = expectation
                .find_awaited(&status)
                .caused_by(watch.stall_cause.as_ref());
            if report.is_timed_out(&context.watch) {
                return Ok(ControlFlow::Break(Err(watch.timeout_error(&field))));
            }
            let line = format!("{} (pool): waiting for {awaited}", self.pool);
            Ok(ControlFlow::Continue(Wait::new(line, field)))
        };

        poll_until(
            &context.clock,
            &without_timeout(&context.watch),
            report,
            poll,
        )
        .await?
    }

    /// Fails if another client has set another size.
    fn check_size(&self, current: u32) -> Result<(), Error> {
        if current == self.size {
            return Ok(());
        }
        let excess = format!(
            "overwrite the size of pool \"{}\", which is now {current}",
            self.pool
        );
        Err(plan_changed_error(
            &self.stored.name,
            &[excess],
            outcome_so_far(),
        ))
    }

    fn resized(&self, pool: NodePool) -> NodePool {
        let mut pool = pool.resized(self.size);

        // Palette may hold a disk size that it does not return, and another size could replace the nodes.
        let setting = format!("pools/{}/machines/min_disk_gb", self.pool);
        let disk = &mut pool.instance_type.min_disk_gib;
        let form = self.stored.stored_forms.0.get(&setting);
        if let Some(form) = form.filter(|form| form.stored.is_null() == disk.is_none()) {
            let sent = form.sent.as_u64().and_then(|gb| u32::try_from(gb).ok());
            *disk = if pool.use_lxd_vm {
                sent
            } else {
                sent.map(gb_to_gib)
            };
        }
        pool
    }
}

pub(crate) fn start_scale(
    context: &Context,
    cluster: &str,
    pool: Option<&str>,
    size: u32,
) -> Operation<AppliedCluster> {
    let context = context.clone();
    let cluster = cluster.to_owned();
    let pool = pool.map(str::to_owned);
    let supervisor = context.supervise(Command::Scale, &cluster);
    Operation::start(supervisor, move |report| async move {
        report.report_step(format!("{cluster} (cluster): reading current state"));
        let resize = Resize::observe(&context, &cluster, pool.as_deref(), size).await?;
        resize.run(&report).await
    })
}

pub(crate) fn start_gateway_resize(
    context: &Context,
    name: &str,
    size: u32,
) -> Operation<AppliedCluster> {
    let context = context.clone();
    let name = name.to_owned();
    let supervisor = context.supervise(Command::ResizeGateway, &name);
    Operation::start(supervisor, move |report| async move {
        report.report_step(format!("{name} (gateway): reading current state"));
        let resize = Resize::observe_gateway(&context, &name, size).await?;
        resize.run(&report).await
    })
}
