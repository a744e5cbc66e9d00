//! Bulk operations that report a separate outcome for each machine.

use futures_util::future::join_all;
use sdk_transport::{
    Error,
    definition::{IntoMany, calls, model},
};

use super::{
    CommissionOptions, DeployOptions, Machine, MachineHandle, Machines, ReleaseOptions, TestOptions,
};

/// The outcome of a bulk operation for one machine.
#[model(key = "system_id")]
pub struct Outcome {
    /// The system ID of the machine.
    pub system_id: String,
    /// Whether the operation succeeded for this machine.
    pub done: bool,
    /// The error code, or `None` if the operation succeeded.
    pub code: Option<String>,
    /// The error message, if the operation failed for this machine.
    pub message: Option<String>,
    /// Whether nothing had to be done because the machine to delete did not exist.
    pub unchanged: bool,
}

impl Outcome {
    pub(crate) fn from_result<T>(system_id: String, ended: Result<T, Error>) -> Self {
        let error = ended.err();
        Self {
            system_id,
            done: error.is_none(),
            code: error.as_ref().map(|error| error.code().to_owned()),
            message: error.map(|error| error.to_string()),
            ..Self::default()
        }
    }
}

impl Machines {
    async fn run_on_each_machine<T, F>(
        &self,
        system_ids: impl IntoMany<String>,
        act: impl Fn(MachineHandle) -> F,
    ) -> Vec<Outcome>
    where
        F: Future<Output = Result<T, Error>>,
    {
        let one = |system_id: String| {
            let done = act(self.client.machine(&system_id));
            async move { Outcome::from_result(system_id, done.await) }
        };
        // The client limits the number of concurrent requests.
        join_all(system_ids.into_many().into_iter().map(one)).await
    }
}

#[calls(noun = "machine", part = "many")]
impl Machines {
    /// Commissions several machines independently.
    ///
    /// # Errors
    /// None. Failures are reported in each machine's outcome.
    pub async fn commission_each(
        &self,
        #[of(Machine)] system_ids: impl IntoMany<String>,
        options: &CommissionOptions,
    ) -> Result<Vec<Outcome>, Error> {
        let act = |machine: MachineHandle| async move { machine.commission(options).await };
        Ok(self.run_on_each_machine(system_ids, act).await)
    }

    /// Runs hardware tests on several machines. A failure on one machine does not affect the others.
    ///
    /// # Errors
    /// None. Failures are reported in each machine's outcome.
    pub async fn test_each(
        &self,
        #[of(Machine)] system_ids: impl IntoMany<String>,
        options: &TestOptions,
    ) -> Result<Vec<Outcome>, Error> {
        let act = |machine: MachineHandle| async move { machine.test(options).await };
        Ok(self.run_on_each_machine(system_ids, act).await)
    }

    /// Starts deploying several machines independently.
    ///
    /// # Errors
    /// None. Failures are reported in each machine's outcome.
    pub async fn deploy_each(
        &self,
        #[of(Machine)] system_ids: impl IntoMany<String>,
        options: &DeployOptions,
    ) -> Result<Vec<Outcome>, Error> {
        let act = |machine: MachineHandle| async move { machine.deploy(options).await };
        Ok(self.run_on_each_machine(system_ids, act).await)
    }

    /// Releases several machines independently. For an all-or-nothing release, and a warning about cluster nodes, see
    /// [`Machines::release_many`].
    ///
    /// # Errors
    /// None. Failures are reported in each machine's outcome.
    pub async fn release_each(
        &self,
        #[of(Machine)] system_ids: impl IntoMany<String>,
        options: &ReleaseOptions,
    ) -> Result<Vec<Outcome>, Error> {
        let act = |machine: MachineHandle| async move { machine.release(options).await };
        Ok(self.run_on_each_machine(system_ids, act).await)
    }

    /// Deletes several machines independently. A machine that no longer exists counts as a success.
    ///
    /// # Errors
    /// None. Failures are reported in each machine's outcome.
    pub async fn delete_each(
        &self,
        #[of(Machine)] system_ids: impl IntoMany<String>,
    ) -> Result<Vec<Outcome>, Error> {
        let one = |system_id: String| async move {
            let deleted = self.client.machine(&system_id).delete().await;
            let unchanged = matches!(deleted, Ok(false));
            Outcome {
                unchanged,
                ..Outcome::from_result(system_id, deleted)
            }
        };
        Ok(join_all(system_ids.into_many().into_iter().map(one)).await)
    }
}
