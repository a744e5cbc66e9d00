//! The `apply` methods of the back ends that the runner imports, and that therefore cannot import it.

use super::run::run_alone;
use crate::pools::AppliedPools;
use crate::{
    AppliedCluster, ApplyOptions, ClusterApiDriver, DocumentRef, Operation, PoolDriver,
    PoolsDocument,
};

impl ClusterApiDriver {
    /// Creates or updates the cluster that a document describes, or resumes an interrupted run. Safe to repeat.
    ///
    /// The control plane is replaced before the workers, one Kubernetes minor version at a time. Server-side apply
    /// never overwrites fields that another field manager owns.
    ///
    /// Replacing machines requires [`ApplyOptions::approve_repave`], except when resuming an approved operation.
    /// Cluster API has no approval step of its own, so `wait_for_approval` has no effect.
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
        self.apply_document(document.into(), options)
    }

    /// Is not generic, so that it is compiled once and not in the caller's crate.
    fn apply_document(
        &self,
        document: DocumentRef<'_>,
        options: &ApplyOptions,
    ) -> Operation<AppliedCluster> {
        let context = &self.context;
        run_alone(
            self.start_apply(document, options),
            document.name(),
            context.maas.clock(),
            &context.watch,
        )
    }
}

impl PoolDriver {
    /// Allocates and deploys the machines that a document describes, replaces outdated machines and releases surplus
    /// machines. Call it again at any time to resume an interrupted run.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) if it cannot make progress. Errors of the MAAS client.
    pub fn apply(&self, file: &PoolsDocument) -> Operation<AppliedPools> {
        let context = &self.context;
        run_alone(
            self.start_apply(file),
            &file.document.name,
            &context.clock,
            &context.watch,
        )
    }
}
