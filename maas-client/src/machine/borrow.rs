//! Scoped use of machines: they are deployed for a closure, and released after it.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use sdk_transport::definition::calls;
use sdk_transport::{Error, WaitOptions, warning::warn};

use super::loan::{Loan, cancelled_error};
use super::{DeployAny, Machine, Machines};

#[calls(noun = "machine", part = "borrow")]
impl Machines {
    /// Deploys `count` machines as [`Machines::deploy`] does, passes them to `work`, and then releases them.
    ///
    /// The machines are also released if the deployment or `work` fails, and if the token in `wait` cancels either.
    /// The call returns once MAAS has accepted the releases. It never releases a machine that has since been
    /// allocated again, or that a machine pool has adopted.
    ///
    /// If the future is dropped or `work` panics, a Tokio task releases the machines, provided that the runtime keeps
    /// running. If the process is killed, they stay allocated: set `agent_name` in the options to find them.
    ///
    /// ```no_run
    /// # use maas_client::{Client, DeployAny, Error, WaitOptions};
    /// # async fn example(maas: Client) -> Result<(), Error> {
    /// maas.machines().borrow(2, &DeployAny::new(), &WaitOptions::new(), async |machines| {
    ///     println!("testing on {} and {}", machines[0].hostname, machines[1].hostname);
    ///     Ok(())
    /// }).await
    /// # }
    /// ```
    ///
    /// # Errors
    /// The error of the deployment or of `work`; a failed release is then logged as a warning. Otherwise the error of
    /// a failed release, whose details list the system IDs under `not_released`.
    #[rust_only]
    pub async fn borrow<T, E: From<Error>>(
        &self,
        count: u32,
        options: &DeployAny,
        wait: &WaitOptions,
        work: impl AsyncFnOnce(Vec<Machine>) -> Result<T, E>,
    ) -> Result<T, E> {
        let loan = Arc::<Loan>::default();
        let mut guard = ReleaseOnDrop(Some(Arc::clone(&loan)));
        let scope = async { work(loan.deploy(self, count, options, wait).await?).await };
        let cancel = wait.cancel.clone().unwrap_or_default();
        let result = cancel.run_until_cancelled(scope).await;
        let released = loan.release().await;
        guard.0 = None;
        match result.unwrap_or_else(|| Err(cancelled_error().into())) {
            Ok(value) => Ok(released.map(|()| value)?),
            Err(error) => {
                warn_if_failed(released);
                Err(error)
            }
        }
    }

    /// Starts a scope of Python or Node.js. `end_loan` must follow with the same unique `loan_id`.
    #[bindings_only("borrow")]
    async fn begin_loan(
        &self,
        loan_id: &str,
        count: u32,
        options: &DeployAny,
        wait: &WaitOptions,
    ) -> Result<Vec<Machine>, Error> {
        let loan = Arc::clone(open_loans().entry(loan_id.to_owned()).or_default());
        loan.deploy(self, count, options, wait).await
    }

    /// Ends a scope of Python or Node.js.
    #[bindings_only("borrow")]
    async fn end_loan(&self, loan_id: &str) -> Result<(), Error> {
        let Some(loan) = open_loans().remove(loan_id) else {
            return Ok(());
        };
        let mut guard = ReleaseOnDrop(Some(Arc::clone(&loan)));
        let released = loan.release().await;
        guard.0 = None;
        released
    }
}

/// Returns the loans of the bindings, whose calls can exchange only JSON.
fn open_loans() -> MutexGuard<'static, BTreeMap<String, Arc<Loan>>> {
    static LOANS: Mutex<BTreeMap<String, Arc<Loan>>> = Mutex::new(BTreeMap::new());
    LOANS.lock().unwrap_or_else(PoisonError::into_inner)
}

struct ReleaseOnDrop(Option<Arc<Loan>>);

impl Drop for ReleaseOnDrop {
    fn drop(&mut self) {
        let Some(loan) = self.0.take() else { return };
        match tokio::runtime::Handle::try_current() {
            Ok(runtime) => drop(runtime.spawn(async move { warn_if_failed(loan.release().await) })),
            Err(_) => {
                warn("cannot release the borrowed machines, because no Tokio runtime is running");
            }
        }
    }
}

fn warn_if_failed(released: Result<(), Error>) {
    if let Err(error) = released {
        warn(&error.to_string());
    }
}
