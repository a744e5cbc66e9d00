//! The methods for a [`DocumentSet`], which every driver has.

use futures_util::future::BoxFuture;
use sdk_transport::Error;

use super::calls;
use super::documents::DocumentSet;
use super::options::SetOptions;
use super::request::RunRequest;
use super::results::{SetCheck, SetOutcome, SetPreview};
use crate::any::AnyDriver;
use crate::plan::text::format_names;
use crate::reconcile::Supervisor;
use crate::{ClusterApiDriver, Driver, Operation, PoolDriver};

/// Defines the methods for one driver type. `$to_any` converts a reference to the driver to an [`AnyDriver`].
macro_rules! set_methods {
    ($driver:ty, $to_any:expr) => {
        impl $driver {
            /// Checks every document of a set against what the earlier documents will leave. Changes nothing.
            ///
            /// # Errors
            /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for a document that this driver cannot apply.
            /// Errors from the servers are returned as findings.
            pub fn check_set<'a>(
                &'a self,
                set: &'a DocumentSet,
            ) -> BoxFuture<'a, Result<SetCheck, Error>> {
                Box::pin(async move { calls::check(&$to_any(self), set).await })
            }

            /// Returns the plan for [`apply_set`](Self::apply_set). Changes nothing.
            ///
            /// The plan reads the machines once, and counts each free machine for one document.
            ///
            /// # Errors
            /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for a document that this driver cannot apply,
            /// and errors of the API clients. Problems that prevent the run are the blockers of the documents.
            pub fn preview_set<'a>(
                &'a self,
                set: &'a DocumentSet,
                options: &'a SetOptions,
            ) -> BoxFuture<'a, Result<SetPreview, Error>> {
                Box::pin(
                    async move { calls::preview(&$to_any(self), set, options.to_request()).await },
                )
            }

            /// Applies the documents of a set, by default one at a time. Repeat the call to resume an interrupted run.
            ///
            /// A blocker, a missing approval or an exceeded limit in any document stops all of them before the first
            /// change. If a document fails later, the others continue, unless [`SetOptions::fail_fast`] is set. The
            /// timeout applies to each document. Each event names its document.
            ///
            /// # Errors
            /// The error of the first document that was refused or has failed. `documents` in its details lists the
            /// result or the `error` of every document.
            pub fn apply_set(
                &self,
                set: &DocumentSet,
                options: &SetOptions,
            ) -> Operation<SetOutcome> {
                start_apply($to_any(self), set.clone(), options.to_request())
            }

            /// Returns the plan for [`delete_set`](Self::delete_set), without the resources that do not exist. Changes
            /// nothing.
            ///
            /// # Errors
            /// The errors of [`preview_set`](Self::preview_set).
            pub fn preview_delete_set<'a>(
                &'a self,
                set: &'a DocumentSet,
            ) -> BoxFuture<'a, Result<SetPreview, Error>> {
                Box::pin(async move { calls::preview_delete(&$to_any(self), set).await })
            }

            /// Deletes the resources of a set in reverse order, and skips those that do not exist. If any deletion is
            /// blocked, nothing is changed.
            ///
            /// # Errors
            /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if none of the resources exists and there is no saved
            /// plan, and the errors of [`apply_set`](Self::apply_set).
            pub fn delete_set(
                &self,
                set: &DocumentSet,
                options: &SetOptions,
            ) -> Operation<SetOutcome> {
                start_delete($to_any(self), set.clone(), options.to_request())
            }
        }
    };
}

set_methods!(AnyDriver, AnyDriver::clone);
set_methods!(Driver, palette_to_any);
set_methods!(ClusterApiDriver, cluster_api_to_any);
set_methods!(PoolDriver, pools_to_any);

fn palette_to_any(driver: &Driver) -> AnyDriver {
    AnyDriver::Clusters(Box::new(driver.clone()))
}

fn cluster_api_to_any(driver: &ClusterApiDriver) -> AnyDriver {
    AnyDriver::ClusterApi(Box::new(driver.clone()))
}

fn pools_to_any(driver: &PoolDriver) -> AnyDriver {
    AnyDriver::Pools(Box::new(driver.clone()))
}

pub(crate) fn start_apply(
    driver: AnyDriver,
    set: DocumentSet,
    request: RunRequest,
) -> Operation<SetOutcome> {
    let supervisor = Supervisor::new("apply_set", &list_names(&set), driver.clock());
    Operation::start(supervisor, |report| async move {
        calls::apply(&driver, &set, request, &report).await
    })
}

pub(crate) fn start_delete(
    driver: AnyDriver,
    set: DocumentSet,
    request: RunRequest,
) -> Operation<SetOutcome> {
    let supervisor = Supervisor::new("delete_set", &list_names(&set), driver.clock());
    Operation::start(supervisor, |report| async move {
        calls::delete(&driver, &set, request, &report).await
    })
}

fn list_names(set: &DocumentSet) -> String {
    let names = set
        .documents()
        .iter()
        .map(|document| document.name().to_owned());
    format_names(&names.collect::<Vec<_>>())
}
