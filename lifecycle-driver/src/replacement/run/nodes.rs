//! Deletes one node, and follows it out of the cluster.

use lifecycle_core::MachineStatus;
use sdk_transport::{Error, deadline};

use super::Run;
use crate::gate::{Permit, Target};
use crate::inventory::{convert_machine_status, list_machines_by_filter};
use crate::replacement::back_end::ClusterFacts;
use crate::replacement::deletion::{
    LEAVE_WITHIN_MS, has_begun_to_leave, is_refusal, machine_stays_error, node_stays_error,
};
use crate::replacement::keep_out::Exclusion;
use crate::status::count;
use crate::warning_codes::{NOT_VERIFIED, RELEASE_UNVERIFIED};
use crate::{ObservedNode, Problem, Status};

impl Run<'_> {
    /// Passes the gate again, deletes the node, and returns when it is gone.
    pub(super) async fn remove_node(
        &mut self,
        node: &ObservedNode,
        facts: &ClusterFacts,
    ) -> Result<(), Error> {
        let system_id = Target::of_node(node, &facts.status.machines).system_id;
        let label = format!("{} ({})", node.name, node.pool);
        // A slow reader of this step must not make the verdict stale.
        let step = if node.is_deleting() {
            "already leaving"
        } else {
            "deleting"
        };
        self.report.announce_step(format!("{label}: {step}")).await;

        let Some(permit) = self.admit_node(&node.uid).await? else {
            return Ok(());
        };
        self.record_growth(&node.pool, &facts.status).await?;
        let exclusion = self.park_machine(&node.uid).await?;
        if !node.is_deleting() {
            self.delete_node(node, exclusion.as_ref(), permit).await?;
        }
        self.has_progress = true;
        self.shrunk_pools.remove(&node.pool);

        self.wait_until_removed(node, system_id.as_deref()).await?;
        self.result.replaced.push(node.name.clone());
        match exclusion {
            Some(exclusion) => self.finish_exclusion(&exclusion, permit).await,
            None => Ok(()),
        }
    }

    /// Raises the recorded size of a pool that has grown, so that no added node is taken for the next successor.
    async fn record_growth(&mut self, name: &str, status: &Status) -> Result<(), Error> {
        let size = count(status.pool(name));
        let is_at_rest = self.record.is_pool_at_rest(status, name, size);
        match self.record.pools.get_mut(name) {
            Some(pool) if is_at_rest && pool.size < size => pool.size = size,
            _ => return Ok(()),
        }
        self.save_record().await
    }

    /// Sends the deletion, and waits until the node has begun to leave. Otherwise returns its machine to its resource pool.
    async fn delete_node(
        &mut self,
        node: &ObservedNode,
        exclusion: Option<&Exclusion>,
        permit: Permit,
    ) -> Result<(), Error> {
        let had_progress = std::mem::replace(&mut self.has_progress, true);
        let sent = self.back_end.lock().await.delete_node(node, permit).await;
        let refusal = match sent {
            Err(error) if is_refusal(&error) => Some(error),
            sent => sent.map(|()| None)?,
        };

        if refusal.is_none() {
            self.update_resume_hint();
            let sent_ms = self.report.now_ms();
            let has_left = |status: &Status| {
                let is_leaving = has_begun_to_leave(&node.uid, &status.nodes);
                let is_overdue = self.report.now_ms() - sent_ms >= LEAVE_WITHIN_MS;
                (is_leaving || is_overdue).then_some(is_leaving)
            };
            let line = format!(
                "{} ({}): waiting for it to begin to leave",
                node.name, node.pool
            );
            if self.wait(&line, None, has_left).await? {
                return Ok(());
            }
        }

        self.has_progress = had_progress;
        if let Some(exclusion) = exclusion {
            deadline::clean_up(Box::pin(self.return_machine(exclusion))).await?;
        }
        Err(node_stays_error(&node.name, refusal.as_ref()))
    }

    /// Waits until the node is gone and the release of its machine has started, as far as MAAS shows the machine.
    async fn wait_until_removed(
        &mut self,
        node: &ObservedNode,
        system_id: Option<&str>,
    ) -> Result<(), Error> {
        let deleted_ms = self.report.now_ms();
        let is_gone = |status: &Status| status.nodes.iter().all(|other| other.uid != node.uid);
        let line = format!(
            "{} ({}): waiting for its drain and release",
            node.name, node.pool
        );
        let awaited_pool = Some((&*node.pool, 0));
        self.wait(&line, awaited_pool, |status| is_gone(status).then_some(()))
            .await?;

        // Cluster API takes a Deployed machine without a node for another user's, but a new deployment has a later time.
        let gone_ms = self.report.now_ms();
        let find_unreleased = |status: &Status| {
            let machine = status.machines.iter().find(|machine| {
                let is_unreleased = match machine.status {
                    MachineStatus::Deployed => machine.since_ms <= deleted_ms,
                    _ => !machine.back,
                };
                Some(&*machine.system_id) == system_id && is_unreleased
            });
            let machine = machine.filter(|machine| {
                let mut nodes = status.nodes.iter();
                !nodes.any(|node| node.runs_on(&machine.system_id, &machine.hostname))
            });
            let is_overdue = self.report.now_ms() - gone_ms >= LEAVE_WITHIN_MS;
            let is_deployed =
                machine.is_some_and(|machine| machine.status == MachineStatus::Deployed);
            (!is_deployed || is_overdue).then(|| machine.cloned())
        };
        let Some(machine) = self.wait(&line, None, find_unreleased).await? else {
            return Ok(());
        };

        match machine.status {
            MachineStatus::Deployed => {
                return Err(machine_stays_error(&node.name, &machine.hostname));
            }
            MachineStatus::FailedReleasing | MachineStatus::FailedDiskErasing
                if self.options.keep_out.is_none() =>
            {
                self.warn(failed_release_warning(&machine.hostname, &machine.label));
            }
            _ => {}
        }
        Ok(())
    }

    /// Checks the machines of the nodes that have gone while no run was following them.
    pub(super) async fn verify_earlier_releases(
        &mut self,
        facts: &ClusterFacts,
    ) -> Result<(), Error> {
        let status = &facts.status;
        let is_in_use = |id: &String| {
            status
                .nodes
                .iter()
                .any(|it| it.system_id.as_ref() == Some(id))
        };
        let (begun, _) = self.record.split_begun(status);
        let released = begun
            .into_iter()
            .filter(|_| self.options.keep_out.is_none());
        let ids = released.filter_map(|node| node.system_id.clone());
        let ids: Vec<String> = ids.filter(|id| !is_in_use(id)).collect();

        let filter = maas_client::MachineFilter::system_id;
        let list = || {
            self.env
                .maas
                .read(|maas| list_machines_by_filter(filter, &ids, maas))
        };
        for machine in self.repeat(list).await?.unwrap_or_default() {
            match convert_machine_status(machine.status) {
                MachineStatus::Deployed => {
                    let message = format!(
                        "not verified that MAAS has released {}, which is Deployed without its node",
                        machine.hostname
                    );
                    let hint = "release it in MAAS, unless another user has deployed it since";
                    self.warn(Problem::warning(NOT_VERIFIED, message).hint(hint));
                }
                MachineStatus::FailedReleasing | MachineStatus::FailedDiskErasing => {
                    self.warn(failed_release_warning(
                        &machine.hostname,
                        &machine.status_name,
                    ));
                }
                _ => {}
            }
        }
        Ok(())
    }
}

fn failed_release_warning(hostname: &str, status: &str) -> Problem {
    Problem::warning(
        RELEASE_UNVERIFIED,
        format!("MAAS could not release {hostname}"),
    )
    .with_evidence("MAAS status", status)
    .hint("check its BMC, then release it in MAAS")
}
