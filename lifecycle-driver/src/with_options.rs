//! The methods that pass [`RunOptions`] to a driver. The options can hold a driver, so its own module cannot have them.

use sdk_transport::Error;

use crate::any::{AnyDocument, AnyDriver, AnyOutcome};
use crate::{
    AppliedCluster, ApplyOptions, ClusterApiDriver, DocumentRef, Driver, Operation, PoolDriver,
    RunOptions,
};

macro_rules! with_options {
    ($($driver:ty),*) => {$(
        impl $driver {
            /// Returns the driver for one call with these options, which override the driver's settings.
            ///
            /// ```no_run
            /// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
            /// # async fn example(driver: lifecycle_driver::Driver) -> Result<(), sdk_transport::Error> {
            /// use palette_maas::driver::{RunOptions, SavedPlan};
            ///
            /// let options = RunOptions::new().plan(SavedPlan::read("plan.json")?);
            /// driver.with_options(&options).delete("edge-lab").await?;
            /// # Ok(()) }
            /// ```
            #[must_use]
            pub fn with_options(&self, options: &RunOptions) -> Self {
                let mut driver = self.clone();
                options.pass(&mut driver.context);
                driver
            }
        }
    )*};
}

with_options!(Driver, ClusterApiDriver, PoolDriver);

impl ClusterApiDriver {
    /// Creates or updates the cluster that a document describes, or resumes an interrupted run. Safe to repeat.
    ///
    /// The control plane is replaced before the workers, one Kubernetes minor version at a time. Server-side apply
    /// never overwrites fields that another field manager owns.
    ///
    /// Replacing machines requires [`RunOptions::approve_repave`], except when resuming an approved operation.
    /// Cluster API has no approval step of its own, so `wait_for_approval` is no approval.
    ///
    /// # Errors
    /// - [`Refused`](sdk_transport::ErrorKind::Refused) with all blocking problems, before any change, or with the code
    ///   `APPROVAL_NEEDED` and the nodes that would be replaced.
    /// - [`StateConflict`](sdk_transport::ErrorKind::StateConflict) if the cluster or its namespace is being deleted.
    /// - [`FailedState`](sdk_transport::ErrorKind::FailedState) if the rollout cannot succeed, as with a missing image.
    /// - [`Timeout`](sdk_transport::ErrorKind::Timeout), or a failed request.
    pub fn apply<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
        options: &ApplyOptions,
    ) -> Operation<AppliedCluster> {
        self.with_options(options).apply_cluster(document.into())
    }
}

impl AnyDriver {
    /// See [`Driver::with_options`].
    #[must_use]
    pub fn with_options(&self, options: &RunOptions) -> Self {
        let mut driver = self.clone();
        options.pass(driver.run_mut());
        driver
    }

    /// Makes options the driver's settings, which an operation ignores if they do not concern it. Omits the plan.
    #[must_use]
    pub fn with_defaults(mut self, options: &RunOptions) -> Self {
        options.bind(self.run_mut());
        self
    }

    /// Creates or updates the resources in a document, or resumes an interrupted run.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for a document that this driver cannot apply. The
    /// operation returns all later errors.
    pub fn apply(
        &self,
        document: &AnyDocument,
        options: &RunOptions,
    ) -> Result<Operation<AnyOutcome>, Error> {
        let mut driver = self.with_options(options);
        driver.limits_mut().versions.enable();

        let file = document.file.clone();
        let operation = driver.start_document(document)?;
        Ok(operation.or_else(move |error| Err(error.in_file(&file))))
    }
}
