//! The machines of one `borrow` scope, from their allocation to their release.
//!
//! The loan owns the deployment's future. If the caller is cancelled, the release can therefore still wait for the
//! requests in flight. Otherwise MAAS could allocate a machine just after the release had looked for it.

use std::collections::BTreeSet;

use futures_util::future::{BoxFuture, join_all};
use sdk_transport::{CancellationToken, Error, ErrorKind, WaitOptions};
use serde_json::json;
use tokio::sync::Mutex;

use super::batch::{Batch, is_transient_error};
use super::owner_mark::OwnerMark;
use super::{AfterFailure, DeployAny, Machine, Machines, NodeStatus, ReleaseOptions};

/// The annotation of a machine pool's members.
const MEMBER_ANNOTATION: &str = "palette-maas.node";
const MAX_RELEASE_ATTEMPTS: u32 = 3;

type Deployed = Result<Vec<Machine>, Error>;

#[derive(Default)]
pub(super) struct Loan {
    stop: CancellationToken,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    deployment: Option<BoxFuture<'static, Result<(Allocation, Deployed), Error>>>,
    allocation: Option<Allocation>,
}

impl State {
    /// Runs the deployment to its end, unless it has ended already.
    async fn finish_deployment(&mut self) -> Deployed {
        let Some(deployment) = &mut self.deployment else {
            return Ok(Vec::new());
        };
        let outcome = deployment.await;
        self.deployment = None;
        let (allocation, deployed) = outcome?;
        self.allocation = Some(allocation);
        deployed
    }
}

impl Loan {
    /// Deploys the machines. [`Self::release`] must follow, even if this fails or is cancelled.
    pub(super) async fn deploy(
        &self,
        machines: &Machines,
        count: u32,
        options: &DeployAny,
        wait: &WaitOptions,
    ) -> Deployed {
        // A change log would report the machines as left behind, and would block the requests of the last round.
        let machines = machines.client.without_change_logs().machines();
        let mut wait = wait.clone();
        wait.cancel = None;
        let mut state = self.state.lock().await;
        state.deployment = Some(Box::pin(run_batch(
            machines,
            count,
            options.clone(),
            wait,
            self.stop.clone(),
        )));
        let deployed = state.finish_deployment().await;
        deployed.map_err(|error| error.with_operation("machine.borrow"))
    }

    /// Stops the deployment, and releases the machines that still belong to the loan.
    pub(super) async fn release(&self) -> Result<(), Error> {
        self.stop.cancel();
        let mut state = self.state.lock().await;
        drop(state.finish_deployment().await);
        match &state.allocation {
            Some(allocation) => allocation.release().await,
            None => Ok(()),
        }
    }
}

pub(super) fn cancelled_error() -> Error {
    Error::new(ErrorKind::Cancelled, "the call was cancelled").with_operation("machine.borrow")
}

/// Fails as a whole only if it has allocated nothing.
async fn run_batch(
    machines: Machines,
    count: u32,
    options: DeployAny,
    wait: WaitOptions,
    stop: CancellationToken,
) -> Result<(Allocation, Deployed), Error> {
    let batch = stop
        .run_until_cancelled(Batch::new(&machines, count, &options, &wait))
        .await;
    let batch = batch.ok_or_else(cancelled_error)??;
    if options.deployment.agent_name.is_some() && batch.mark.operation_id.is_none() {
        let message = "before MAAS 3.0, borrowed machines cannot be told from others with the same `agent_name`";
        return Err(Error::invalid_input(message).with_hint("omit `agent_name`"));
    }

    let (mut batch, ended) = batch.stop_on(stop).run().await;
    batch.held.hand_over();
    let failed = batch.diagnoses();
    if batch.after_failure == AfterFailure::Keep {
        batch
            .requested
            .retain(|id| failed.iter().all(|machine| machine.system_id != *id));
    }

    let deployed = match ended {
        Ok(()) => Ok(batch.deployed),
        Err(error) => Err(error.with_details(json!({"failed": failed, "skipped": batch.skipped}))),
    };
    let allocation = Allocation {
        machines: machines.clone(),
        mark: batch.mark,
        system_ids: batch.requested,
    };
    Ok((allocation, deployed))
}

/// The machines that a loan may have allocated.
struct Allocation {
    machines: Machines,
    mark: OwnerMark,
    system_ids: BTreeSet<String>,
}

impl Allocation {
    async fn release(&self) -> Result<(), Error> {
        let results = join_all(self.system_ids.iter().map(|id| self.release_if_owned(id))).await;
        let failures = self
            .system_ids
            .iter()
            .zip(results)
            .filter_map(|(id, result)| Some((&**id, result.err()?)));
        let (ids, errors): (Vec<&str>, Vec<Error>) = failures.unzip();
        let Some(first) = errors.first() else {
            return Ok(());
        };
        let message = format!("cannot release {}: {}", ids.join(", "), first.message());
        Err(Error::new(first.kind(), message)
            .with_operation("machine.borrow")
            .with_evidence("fix", first.hint_message().cloned().unwrap_or_default())
            .with_hint("fix the cause, then release these borrowed machines yourself")
            .with_details(json!({"not_released": ids})))
    }

    /// Checks the ownership before every attempt, because a released machine can be allocated again at once.
    async fn release_if_owned(&self, system_id: &String) -> Result<(), Error> {
        let handle = self.machines.client.machine(system_id);
        let mut result: Result<(), Error> = Ok(());
        for _ in 0..MAX_RELEASE_ATTEMPTS {
            let owned = self
                .mark
                .owned_machines(std::slice::from_ref(system_id))
                .await?;
            let Some(machine) = owned.values().find(|machine| needs_release(machine)) else {
                // A release that fails at the BMC also clears the mark, and restores the status without the image.
                let has_failed = |machine: Machine| {
                    machine.owner.is_some()
                        && needs_release(&machine)
                        && machine.status != NodeStatus::Allocated
                        && machine.osystem.is_empty()
                };
                return match result {
                    Err(error) if has_failed(handle.get().await?) => Err(error),
                    _ => Ok(()),
                };
            };

            result = handle
                .release_unless_disks_are_lost(machine, &ReleaseOptions::new())
                .await;
            if !result.as_ref().is_err_and(|error| {
                is_transient_error(error) || error.kind() == ErrorKind::OutcomeUnknown
            }) {
                break;
            }
        }
        result
    }
}

/// MAAS keeps the mark while it erases disks. A machine pool that has adopted a machine is responsible for it.
fn needs_release(machine: &Machine) -> bool {
    !matches!(
        machine.status,
        NodeStatus::Ready | NodeStatus::Releasing | NodeStatus::DiskErasing | NodeStatus::Broken
    ) && !machine.workload_annotations.contains_key(MEMBER_ANNOTATION)
}
