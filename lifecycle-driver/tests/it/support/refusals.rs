//! The ways in which a command on the machine pools `lab` can be refused before it starts.

use lifecycle_core::{MachineSet, Pct};
use lifecycle_driver::pools::{PoolDriver, PoolsDocument};
use lifecycle_driver::{IN_MAINTENANCE, PLAN_CHANGED, TOO_MANY_LOST};
use maas_client::Client;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Refusal {
    Blocker,
    TooFewMachines,
    TooManyLost,
    PlanForAnotherDocument,
    DeletionInMaintenance,
    DeletionOfLockedMachine,
    ExceededPlan,
}

impl Refusal {
    pub(crate) const ALL: [Self; 7] = [
        Self::Blocker,
        Self::TooFewMachines,
        Self::TooManyLost,
        Self::PlanForAnotherDocument,
        Self::DeletionInMaintenance,
        Self::DeletionOfLockedMachine,
        Self::ExceededPlan,
    ];

    /// Runs a command that is refused for this reason. `bystander` is a member that no interrupted step concerns.
    pub(crate) async fn provoke(
        self,
        driver: PoolDriver,
        maas: &Client,
        file: &PoolsDocument,
        bystander: &str,
    ) {
        let mut edited = file.clone();
        edited.document.pools[0].image = "ubuntu/noble".to_owned();

        let (outcome, code) = match self {
            Self::Blocker => {
                edited.document.pools[0].image = "ubuntu/mistyped".to_owned();
                (driver.apply(&edited).await.map(drop), "E_NOT_FOUND")
            }
            Self::TooFewMachines => {
                edited.document.pools[0].size = 500;
                (driver.apply(&edited).await.map(drop), "E_CAPACITY")
            }
            Self::TooManyLost => (
                driver
                    .max_lost(Pct::Count(0))
                    .apply(&edited)
                    .await
                    .map(drop),
                TOO_MANY_LOST,
            ),
            Self::PlanForAnotherDocument => {
                let plan = driver.preview(file).await.unwrap().agreement.unwrap();
                (
                    driver.plan(&plan).apply(&edited).await.map(drop),
                    "INVALID_INPUT",
                )
            }
            Self::DeletionInMaintenance => {
                driver
                    .begin_maintenance(&MachineSet::Machine(bystander.to_owned()))
                    .await
                    .unwrap();
                (driver.destroy(file).await.map(drop), IN_MAINTENANCE)
            }
            Self::DeletionOfLockedMachine => {
                maas.machine(bystander).lock(None).await.unwrap();
                (driver.destroy(file).await.map(drop), "FORBIDDEN")
            }
            Self::ExceededPlan => {
                // The plan omits the locked machine.
                maas.machine(bystander).lock(None).await.unwrap();
                let plan = driver.preview(&edited).await.unwrap().agreement.unwrap();
                maas.machine(bystander).unlock(None).await.unwrap();
                (
                    driver.plan(&plan).apply(&edited).await.map(drop),
                    PLAN_CHANGED,
                )
            }
        };
        let error = outcome.unwrap_err();
        assert_eq!(error.code(), code, "{self:?}: {error}");
    }
}
