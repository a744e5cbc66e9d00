//! When the driver does what fields of a pool ask for beside the engine's actions. How it does so stands in a file for each of them.

use lifecycle_core::spec::{MachinePool, PoolsDocument};
use maas_client::{Machine, NodeStatus};
use sdk_transport::Error;

use super::addresses;
use super::driver::PoolDriver;
use super::poll::Poll;
use super::template::Template;
use crate::Problem;

/// The field of a pool for which only an administrator's key will do.
pub(super) fn needs_administrator(pool: &MachinePool) -> Option<&'static str> {
    let fields = [
        ("same_machine", pool.same_machine),
        ("tests", !pool.tests.is_empty()),
        (
            "repair/tests",
            pool.repair.as_ref().is_some_and(|it| !it.tests.is_empty()),
        ),
    ];
    let mut used = fields.into_iter().filter(|(_, is_used)| *is_used);
    used.next().map(|(field, _)| field)
}

impl PoolDriver {
    /// Before anything begins: whether MAAS allows what a document describes.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with what stands in the way, [`Forbidden`](sdk_transport::ErrorKind::Forbidden) where it takes an
    /// administrator.
    pub(super) async fn check_region(&self, document: &PoolsDocument) -> Result<(), Error> {
        self.check_disks(document).await?;
        self.check_in_memory(document).await?;
        self.check_tests(document).await?;
        self.check_repairs(document).await?;
        self.check_rights(document).await
    }
}

impl Poll<'_> {
    /// At each poll.
    pub(super) async fn tend_machines(&mut self) -> Result<(), Error> {
        self.set_failed_aside().await?;
        Box::pin(self.reserve_released_addresses()).await?;
        Box::pin(self.tend_silent()).await
    }

    /// Reserves the addresses that members have lost in a failed test, which may have been started in MAAS itself.
    async fn reserve_released_addresses(&mut self) -> Result<(), Error> {
        let (driver, seen) = (self.driver, self.seen);
        let at_risk = seen.held_machines().filter(|machine| {
            matches!(
                machine.status,
                NodeStatus::Deployed | NodeStatus::FailedTesting
            ) && !machine.locked
                && !addresses::unprotected(machine).is_empty()
        });
        for machine in at_risk {
            if let Some(now) = driver.still_ours(seen, machine).await?
                && let Err(error) = addresses::secure(driver, &now, self.report).await
            {
                self.kept.warn(Problem::from_error(&error), self.report);
            }
        }
        Ok(())
    }

    /// Before an allocated machine is installed: whether it may be now. Otherwise something else has begun, or goes on.
    pub(super) async fn may_install(
        &mut self,
        machine: &Machine,
        template: &Template,
    ) -> Result<bool, Error> {
        self.is_tested(machine, template).await
    }

    /// Right before its installation: nothing is written to its disks yet.
    pub(super) async fn prepare(
        &mut self,
        machine: &Machine,
        template: &Template,
    ) -> Result<(), Error> {
        // It has to come back to this pool.
        if let Some(tag) = &template.member
            && !machine.tag_names.contains(tag)
        {
            self.driver.join(tag, &machine.system_id).await?;
        }
        match template.keeps() {
            Some(keeps) => self.driver.check_kept_disks(machine, keeps).await,
            None => Ok(()),
        }
    }
}
