//! What an operation does while Kubernetes cannot be read: it powers on the machines that a step has powered off, and
//! names those that remain out of service if it gives up.

use lifecycle_core::Power;
use lifecycle_core::repair::Phase;
use maas_client::NodeStatus;
use sdk_transport::Error;

use super::execute::execute_repairs;
use super::observation::refresh_power_states;
use super::plan::OutOfService;
use super::state::Repairs;
use crate::pools::context::{Context, ReportOnce};
use crate::pools::desired_state::DesiredState;
use crate::pools::observe::{Tick, read_snapshot_without_nodes};
use crate::pools::snapshot::Snapshot;
use crate::reconcile::Reporter;

pub(crate) fn is_kubernetes_error(error: &Error) -> bool {
    error
        .operation()
        .is_some_and(|it| it.starts_with("kubernetes."))
}

impl Repairs {
    /// Observes the machines in MAAS alone, and makes the decisions for a pool whose Nodes are unknown.
    pub(crate) async fn plan_without_nodes(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
    ) -> Result<Box<Snapshot>, Error> {
        let mut snapshot = Box::new(Box::pin(read_snapshot_without_nodes(ctx, desired)).await?);
        snapshot.are_nodes_unknown = true;
        Box::pin(refresh_power_states(
            ctx,
            &mut snapshot,
            self.service.is_some(),
        ))
        .await;

        let inputs = Box::pin(self.observe(ctx, desired, &mut snapshot)).await?;
        self.latest = self.plan(desired, &snapshot, inputs);
        self.latest.outage = Some(self.find_machines_out_of_service(&snapshot));
        Ok(snapshot)
    }

    /// Continues the steps that need only MAAS, if `error` means that Kubernetes cannot be read. The caller still
    /// handles `error`, so a further failure is only reported.
    pub(crate) async fn restore_service_after(
        &mut self,
        error: &Error,
        ctx: &Context,
        desired: &DesiredState,
        report: &Reporter,
    ) {
        if !is_kubernetes_error(error) {
            return;
        }

        let restore = async {
            let snapshot = self.plan_without_nodes(ctx, desired).await?;
            let tick = Tick::new(ctx, desired, &snapshot, report);
            Box::pin(execute_repairs(tick, self, &mut ReportOnce::default())).await
        };
        match Box::pin(restore).await {
            // Cluster API lists the workers of a cluster, so they can be unknown too.
            Err(error) if !is_kubernetes_error(&error) => report.report_poll_failure(&error),
            _ => {}
        }
    }

    /// Whether Kubernetes cannot be read, and a machine is still to be powered on.
    pub(crate) fn is_restoring_service(&self) -> bool {
        self.latest.outage.is_some() && self.latest.is_pending()
    }

    /// Whether an operation must continue after this error, however permanent it is.
    pub(crate) fn must_outlast(&self, error: &Error) -> bool {
        is_kubernetes_error(error) && self.is_restoring_service()
    }

    /// Names the machines that an operation leaves out of service, if it gives up while Kubernetes cannot be read.
    pub(crate) fn add_machines_out_of_service(&self, mut error: Error) -> Error {
        let Some(OutOfService { off, cordoned }) = &self.latest.outage else {
            return error;
        };
        for (label, hostnames) in [("left powered off", off), ("may be cordoned", cordoned)] {
            if !hostnames.is_empty() {
                error = error.with_evidence(label, hostnames.join(", "));
            }
        }
        error
    }

    fn find_machines_out_of_service(&self, snapshot: &Snapshot) -> OutOfService {
        let mut found = OutOfService::default();
        for plan in &self.latest.machines {
            let incident = &plan.decision.incident;
            let has_begun_step = incident
                .attempt
                .as_ref()
                .is_some_and(|it| it.phase != Phase::Claimed);
            let is_drained = snapshot
                .machine(&plan.input.system_id)
                .is_some_and(|it| it.status == NodeStatus::Deployed && it.leaving.is_set());

            if plan.input.power == Power::Off && (has_begun_step || incident.shutdown.is_some()) {
                found.off.push(plan.hostname.clone());
            } else if has_begun_step || is_drained {
                found.cordoned.push(plan.hostname.clone());
            }
        }
        found
    }
}
