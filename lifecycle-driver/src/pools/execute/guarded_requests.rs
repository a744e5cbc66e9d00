//! Guards around every call that allocates, deploys, releases, tests or powers a machine.
//!
//! The operation needs a permit. The machine is read again first: the caller must own it, it must not be locked or in
//! maintenance, and a saved plan must cover it.

use maas_client::{
    AllocateOptions, Client, DeployOptions, Machine, MachineHandle, PowerOffOptions,
    PowerOnOptions, PowerState, ReleaseOptions, TestOptions,
};
use sdk_transport::{Error, ErrorKind};

use crate::gate::{Permit, RecoveryPermit};
use crate::plan::operation_plan::{OperationPlan, plan_changed_error};
use crate::pools::context::error_codes::NOT_SERVICED;
use crate::pools::context::identity::Identity;
use crate::pools::context::{Access, Context, locked_error};
use crate::pools::plan::saved_plan::{is_in_saved_plan, to_saved_plan_entry};
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{is_retiring, power_on_obstacle};

/// The only way to make destructive MAAS calls. Clippy's `disallowed-methods` enforces this.
#[derive(Clone, Copy)]
pub(crate) struct Guard<'a> {
    maas: &'a Client,
    identity: &'a Identity,
    approved: Option<&'a OperationPlan>,
    access: Access,
    /// Set for the commands that begin and end maintenance.
    ignores_maintenance: bool,
}

#[expect(
    clippy::disallowed_methods,
    reason = "all other code calls these methods through this type"
)]
impl<'a> Guard<'a> {
    pub(crate) fn new(ctx: &'a Context) -> Self {
        Self {
            maas: &ctx.maas,
            identity: &ctx.identity,
            approved: ctx.limits.agreement.as_deref(),
            access: ctx.access,
            ignores_maintenance: false,
        }
    }

    pub(crate) fn ignoring_maintenance(ctx: &'a Context) -> Self {
        Self {
            ignores_maintenance: true,
            ..Self::new(ctx)
        }
    }

    /// Fails unless the gate has let the operation start.
    pub(crate) fn permit(&self) -> Result<Permit, Error> {
        match self.access {
            Access::Full(permit) => Ok(permit),
            Access::ReadOnly | Access::Recovery(_) => Err(not_started_error()),
        }
    }

    fn recovery_permit(&self) -> Result<RecoveryPermit, Error> {
        match self.access {
            Access::Full(_) => Ok(RecoveryPermit),
            Access::Recovery(permit) => Ok(permit),
            Access::ReadOnly => Err(not_started_error()),
        }
    }

    async fn reload_and_check_owner(&self, machine: &Member) -> Result<Member, Error> {
        let now = Member::parse(
            self.maas.machine(&machine.system_id).get().await?,
            machine.maas_version,
        );
        if self.identity.owns(&now).await? {
            return Ok(now);
        }
        let owner = now.owner.as_deref().unwrap_or("none");
        let message = format!(
            "skipping {}: its owner in MAAS changed to {owner}",
            now.hostname
        );
        Err(Error::new(ErrorKind::StateConflict, message))
    }

    fn check_not_in_maintenance(&self, machine: &Member) -> Result<(), Error> {
        if machine.is_in_maintenance && !self.ignores_maintenance {
            let message = format!("skipping {}: it is in maintenance", machine.hostname);
            return Err(Error::new(ErrorKind::StateConflict, message));
        }
        Ok(())
    }

    /// Returns the handle of a machine that passes every check of this module.
    pub(crate) async fn check_may_change(&self, machine: &Member) -> Result<MachineHandle, Error> {
        self.permit()?;
        let now = self.reload_and_check_owner(machine).await?;
        if now.locked {
            return Err(locked_error(&now));
        }
        self.check_not_in_maintenance(&now)?;
        let has_joined = now.joined.is_set() && !is_retiring(machine);
        match self.approved {
            Some(approved) if !is_in_saved_plan(approved, machine, has_joined) => {
                let excess = [to_saved_plan_entry(machine, None).describe_removal()];
                let consequence = "the machine was not changed";
                Err(plan_changed_error(&approved.name, &excess, consequence))
            }
            _ => Ok(self.maas.trusting_state().machine(&machine.system_id)),
        }
    }

    /// Powers a machine on if its BMC reports that it is off. Returns whether it was off.
    ///
    /// The power state that MAAS stores can be five minutes old, and IPMI power-cycles a machine that is already on.
    pub(crate) async fn power_on_if_off(&self, machine: &Member) -> Result<bool, Error> {
        self.recovery_permit()?;
        let now = self.reload_and_check_owner(machine).await?;
        self.check_not_in_maintenance(&now)?;
        if let Some(reason) = power_on_obstacle(&now) {
            let message = format!("cannot power on {}: {reason}", now.hostname);
            return Err(Error::new(ErrorKind::StateConflict, message));
        }
        let handle = self.maas.trusting_state().machine(&machine.system_id);
        let is_off = handle.query_power_state().await? == PowerState::Off;
        if is_off {
            handle.power_on(&PowerOnOptions::new()).await?;
        }
        Ok(is_off)
    }

    pub(crate) async fn override_failed_testing(&self, machine: &Member) -> Result<Machine, Error> {
        self.recovery_permit()?;
        self.reload_and_check_owner(machine).await?;
        let handle = self.maas.machine(&machine.system_id);
        handle.override_failed_testing(None).await
    }

    /// Needs no further check: the plan phase limits the number of allocations.
    pub(crate) async fn allocate(&self, options: &AllocateOptions) -> Result<Machine, Error> {
        self.permit()?;
        self.maas.machines().allocate(options).await
    }

    pub(crate) async fn deploy(
        &self,
        machine: &Member,
        options: &DeployOptions,
    ) -> Result<Machine, Error> {
        self.check_may_change(machine).await?.deploy(options).await
    }

    pub(crate) async fn release(
        &self,
        machine: &Member,
        options: &ReleaseOptions,
    ) -> Result<Machine, Error> {
        let handle = self.check_may_change(machine).await?;
        // MAAS cannot release a machine in the status Failed testing.
        if machine.has_failed_repair_tests() {
            handle.override_failed_testing(None).await?;
        }
        handle.release(options).await
    }

    pub(crate) async fn run_tests(
        &self,
        machine: &Member,
        options: &TestOptions,
    ) -> Result<Machine, Error> {
        self.check_may_change(machine).await?.test(options).await
    }

    pub(crate) async fn power_off(
        &self,
        machine: &Member,
        options: &PowerOffOptions,
    ) -> Result<Option<Machine>, Error> {
        self.check_may_change(machine)
            .await?
            .power_off(options)
            .await
    }

    pub(crate) async fn mark_broken(
        &self,
        machine: &Member,
        reason: &str,
    ) -> Result<Machine, Error> {
        let handle = self.check_may_change(machine).await?;
        handle.mark_broken(Some(reason)).await
    }
}

fn not_started_error() -> Error {
    let message = "the operation has not started, so it takes no machine out of service";
    Error::refused(NOT_SERVICED, message)
}
