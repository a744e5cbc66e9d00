//! Delays a document until MAAS has released the machines that it needs. A cluster's update does not wait for erasure.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use lifecycle_core::PoolSpec;
use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::Error;
use tokio::sync::Mutex;

use crate::Operation;
use crate::any::AnyOutcome;
use crate::deletion::awaited_release;
use crate::inventory::forecast::is_released_by;
use crate::inventory::machine_from_maas;
use crate::reconcile::{Reporter, Supervisor, Wait, is_transient, poll_until};
use crate::set::planned_set::AdmittedMember;
use crate::set::planner::SetMember;
use crate::set::shortages::Scarcity;

/// Returns an operation that runs `operation` once no machine that is being released would improve its plan.
pub(super) fn after_erasure(
    admitted: &AdmittedMember,
    operation: Operation<AnyOutcome>,
) -> Operation<AnyOutcome> {
    let footprint = &admitted.footprint;
    if footprint.is_idle || footprint.needs.is_empty() {
        return operation;
    }

    let wait = ErasureWait {
        member: admitted.member.clone(),
        pools: footprint
            .needs
            .iter()
            .map(|need| need.required.clone())
            .collect(),
        owners: admitted.owners.clone(),
        planned: admitted.scarcity,
        awaited: Mutex::default(),
    };
    let SetMember { document, driver } = &wait.member;
    let supervisor = Supervisor::new("apply", document.name(), driver.clock())
        .limited_by(driver.watch_options());
    Operation::start(supervisor, |report| async move {
        wait.run(&report).await?;
        operation.run_within(&report).await
    })
}

struct ErasureWait {
    member: SetMember,
    pools: Vec<PoolSpec>,
    owners: BTreeSet<String>,
    /// The shortage that the verdict has accepted.
    planned: Scarcity,
    /// The system IDs of the machines that were being released when the document was last found short.
    awaited: Mutex<Vec<String>>,
}

impl ErasureWait {
    async fn run(&self, report: &Reporter) -> Result<(), Error> {
        let driver = &self.member.driver;
        let Some(maas) = driver.maas() else {
            return Ok(());
        };
        poll_until(maas.clock(), driver.watch_options(), report, || {
            self.poll(maas)
        })
        .await
    }

    async fn poll(&self, maas: &maas_client::Client) -> Result<ControlFlow<(), Wait>, Error> {
        let SetMember { document, driver } = &self.member;
        let filter = MachineFilter::new().status([NodeStatus::Releasing, NodeStatus::DiskErasing]);
        let mut machines = maas.machines().list(&filter).await?.complete()?;
        machines.retain(|machine| is_released_by(machine, &self.owners));
        machines.retain(|machine| {
            let machine = machine_from_maas(machine);
            self.pools.iter().any(|pool| machine.fits(pool))
        });
        let Some(machine) = machines.first() else {
            return Ok(ControlFlow::Break(()));
        };

        // Planning takes many requests, so it is repeated only when the machines have changed.
        let system_ids: Vec<String> = machines
            .iter()
            .map(|machine| machine.system_id.clone())
            .collect();
        let mut awaited = self.awaited.lock().await;
        if *awaited != system_ids {
            // The operation reports any other error itself.
            let preview = match Box::pin(driver.preview(document)).await {
                Err(error) if is_transient(&error) => return Err(error),
                preview => preview,
            };
            if !preview.is_ok_and(|preview| Scarcity::of_preview(&preview) > self.planned) {
                return Ok(ControlFlow::Break(()));
            }
            *awaited = system_ids;
        }

        let line = format!(
            "{}: waiting until MAAS has released {}",
            document.name(),
            machine.hostname
        );
        let wait = Wait::new(
            line,
            awaited_release(&machine.hostname, &machine.status_name),
        );
        Ok(ControlFlow::Continue(wait))
    }
}
