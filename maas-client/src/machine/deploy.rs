//! Deploys one or more machines in parallel, replacing any that fail.

use std::time::Duration;

use sdk_transport::{
    Error, ErrorKind, WaitOptions,
    definition::{calls, model, open_enum, options},
};
use serde_json::{Value, json};

use super::{
    DeployCheck, DeployOptions, Diagnosis, Machine, MachineFilter, Machines, batch::Batch,
};

/// What to do with a machine whose deployment failed.
#[open_enum]
pub enum AfterFailure {
    /// Release a machine whose deployment failed.
    #[default]
    Release = "release",
    /// Mark the machine as Broken, so that it is not allocated again until it is repaired. Applies only if the
    /// installation failed. A machine that timed out, or that MAAS refused to deploy, is released instead.
    MarkBroken = "mark_broken",
    /// Leave the machine in its current state for investigation.
    Keep = "keep",
}

/// Options for choosing machines and deploying them.
#[options]
pub struct DeployAny {
    /// A filter for the candidate machines. Ready machines that match are tried, smallest first.
    pub machines: MachineFilter,
    /// The deployment options for each machine. If you set `agent_name`, you can list the machines by that name. The
    /// `palette-maas.operation` workload annotation distinguishes them from machines that other calls deployed under
    /// the same name.
    pub deployment: DeployOptions,
    /// Maximum number of machines to try. Default: the requested count plus two.
    pub attempts: Option<u32>,
    /// What to do with a machine whose deployment fails.
    pub after_failure: Option<AfterFailure>,
    /// Maximum number of concurrent deployments. Default: the requested count.
    pub concurrency: Option<u32>,
    /// Maximum time to wait for matching machines to become Ready, in seconds. 0 means do not wait. Default: the call's
    /// `timeout` if set, otherwise 0.
    pub free_timeout: Option<Duration>,
}

/// The result of deploying one machine, including any earlier attempts that failed.
#[model]
pub struct Deployment {
    /// The machine that was deployed.
    pub machine: Machine,
    /// A diagnosis of each machine that failed before this one succeeded.
    pub failed: Vec<Diagnosis>,
    /// The Ready machines that were skipped because they failed the pre-deployment check, with the reasons. They were
    /// not changed.
    pub skipped: Vec<DeployCheck>,
}

/// The result of deploying several machines in one call.
#[model]
pub struct Deployments {
    /// The machines that were deployed.
    pub machines: Vec<Machine>,
    /// A diagnosis of each machine that failed and was replaced by another.
    pub failed: Vec<Diagnosis>,
    /// The Ready machines that were skipped because they failed the pre-deployment check, with the reasons. They were
    /// not changed.
    pub skipped: Vec<DeployCheck>,
}

#[calls(noun = "machine", part = "deploy")]
impl Machines {
    /// Deploys `count` machines in parallel and waits for all of them.
    ///
    /// Each machine is checked first, as in [`Machines::check_deployment`]. If a machine fails or another process
    /// allocates it, the next candidate replaces it. Machines that another process has taken over are never modified.
    /// `timeout` applies to each deployment separately.
    ///
    /// Machines that are reserved for a machine pool (by a tag that starts with `palette-maas_`) are skipped, unless
    /// `machines` selects the machine or that tag.
    ///
    /// # Errors
    /// Fails if fewer than `count` machines are deployed: with [`NoMatchingMachine`](ErrorKind::NoMatchingMachine) if
    /// no more machines are available, [`FailedState`](ErrorKind::FailedState) if too many failed, or
    /// [`Timeout`](ErrorKind::Timeout) if they took too long. The error details list the `machines` that remain
    /// Deployed, the number `missing`, the machines that `failed` (each with a diagnosis) and those that were
    /// `skipped`. `allocated` lists every machine that the call still holds, including those that are deploying.
    pub async fn deploy(
        &self,
        count: u32,
        options: &DeployAny,
        wait: &WaitOptions,
    ) -> Result<Deployments, Error> {
        let batch = Batch::new(self, count, options, wait).await?;
        let (batch, ended) = batch.run().await;
        let ended = ended.map_err(|error| error.with_operation("machine.deploy"));

        let missing = count as usize - batch.deployed.len();
        let failed = batch.diagnoses();
        let skipped = batch.skipped;
        let machines = batch.deployed;
        batch.held.finish(match ended {
            Ok(()) => Ok(Deployments {
                machines,
                failed,
                skipped,
                ..Deployments::default()
            }),
            Err(error) => {
                let name = |machine: &Machine| json!({ "system_id": machine.system_id, "hostname": machine.hostname });
                let machines: Vec<Value> = machines.iter().map(name).collect();
                Err(error.with_details(json!({
                    "machines": machines,
                    "missing": missing,
                    "failed": failed,
                    "skipped": skipped,
                })))
            }
        })
    }

    /// Deploys one matching machine and waits for it. If the deployment fails, records the reason and tries the next
    /// machine.
    ///
    /// Use [`Machines::deploy`] to deploy several machines.
    ///
    /// # Errors
    /// [`NoMatchingMachine`](ErrorKind::NoMatchingMachine) if no machine is available.
    /// [`FailedState`](ErrorKind::FailedState) if every attempt failed, or [`Timeout`](ErrorKind::Timeout) if the
    /// attempts took too long. The error details contain a diagnosis of each attempt, whose `allocated` says whether the
    /// call still holds that machine.
    pub async fn deploy_any(
        &self,
        options: &DeployAny,
        wait: &WaitOptions,
    ) -> Result<Deployment, Error> {
        let batch = Batch::new(self, 1, options, wait).await?;
        let (mut batch, ended) = batch.run().await;
        let ended = ended.map_err(|error| error.with_operation("machine.deploy_any"));
        let failed = batch.diagnoses();
        match (ended, batch.deployed.pop()) {
            (Ok(()), Some(machine)) => batch.held.finish(Ok(Deployment {
                machine,
                failed,
                skipped: batch.skipped,
                ..Deployment::default()
            })),
            (Err(error), _) => Err(batch.held.finish_attempts(failed, error)),
            (Ok(()), None) => Err(Error::new(
                ErrorKind::Internal,
                "the deployment finished without returning a machine",
            )),
        }
    }
}
