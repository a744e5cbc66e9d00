//! The methods for a [`DocumentSet`], which every driver has.

use futures_util::future::BoxFuture;
use sdk_transport::Error;

use super::calls;
use super::documents::DocumentSet;
use super::results::{SetCheck, SetOutcome, SetPreview};
use crate::any::AnyDriver;
use crate::command::Command;
use crate::plan::text::format_names;
use crate::reconcile::Supervisor;
use crate::{ClusterApiDriver, Driver, Operation, PoolDriver, SetOptions};

macro_rules! set_methods {
    ($driver:ty) => {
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
                Box::pin(async move { calls::check(&self.clone().into(), set).await })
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
                let driver = for_set(self.clone().into(), options);
                Box::pin(async move { calls::preview(&driver, set, options).await })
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
                start_apply(self.clone().into(), set.clone(), options.clone())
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
                Box::pin(async move { calls::preview_delete(&self.clone().into(), set).await })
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
                start_delete(self.clone().into(), set.clone(), options.clone())
            }
        }
    };
}

set_methods!(AnyDriver);
set_methods!(Driver);
set_methods!(ClusterApiDriver);
set_methods!(PoolDriver);

fn for_set(mut driver: AnyDriver, options: &SetOptions) -> AnyDriver {
    options.pass_to_set(driver.run_mut());
    driver
}

fn start_apply(driver: AnyDriver, set: DocumentSet, options: SetOptions) -> Operation<SetOutcome> {
    let driver = for_set(driver, &options);
    Operation::start(
        supervise(&driver, Command::ApplySet, &set),
        |report| async move { calls::apply(&driver, &set, &options, &report).await },
    )
}

fn start_delete(driver: AnyDriver, set: DocumentSet, options: SetOptions) -> Operation<SetOutcome> {
    let driver = for_set(driver, &options);
    Operation::start(
        supervise(&driver, Command::DeleteSet, &set),
        |report| async move { calls::delete(&driver, &set, &options, &report).await },
    )
}

/// The timeout is that of each document.
fn supervise(driver: &AnyDriver, command: Command, set: &DocumentSet) -> Supervisor {
    let mut supervisor = driver.run().supervise(command, &list_names(set));
    supervisor.clock = driver.clock().clone();
    supervisor.with_timeout(None)
}

fn list_names(set: &DocumentSet) -> String {
    let names = set
        .documents()
        .iter()
        .map(|document| document.name().to_owned());
    format_names(&names.collect::<Vec<_>>())
}
