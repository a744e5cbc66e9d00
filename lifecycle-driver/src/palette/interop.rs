//! Public methods of [`Driver`] that delegate to the other back ends or to the FFI layer.
//!
//! They are apart from the driver's other methods so that the rest of this back end imports nothing above it.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use sdk_transport::Error;
use serde_json::Value;

use crate::any::AnyDriver;
use crate::ffi::start_without_hooks;
use crate::pools::Servers;
use crate::{ClusterApiDriver, Driver, ManagementCluster, Operation};

impl Driver {
    /// Creates a driver that manages clusters through a Cluster API management cluster, without Palette.
    ///
    /// The clusters use the machines of the given MAAS region. See [`ClusterApiDriver`] for an example.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the kubeconfig is missing or invalid. This function
    /// sends no requests.
    pub fn cluster_api(
        management: impl Into<ManagementCluster>,
        maas: maas_client::Client,
    ) -> Result<ClusterApiDriver, Error> {
        ClusterApiDriver::new(&management.into(), maas)
    }

    /// Returns the worker machines of a cluster as the target of a rolling restart or a repair.
    #[must_use]
    pub fn workers(&self, cluster: &str) -> Servers {
        let manager = Arc::new(self.clone());
        Servers::of_cluster(cluster, manager, &self.maas, &self.watch, &self.limits)
    }

    /// Starts the operation called `name` with JSON arguments. [`AnyDriver::start`] lists the operations.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unknown name or invalid arguments.
    pub fn start(&self, name: &str, given: Value) -> Result<Operation<String>, Error> {
        let driver = AnyDriver::Clusters(Box::new(self.clone()));
        start_without_hooks(&driver, name, given)
    }

    /// Runs the query called `name` with JSON arguments. [`AnyDriver::ask`] lists the queries.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unknown name or invalid arguments, and the
    /// errors of the method with that name.
    pub fn ask<'a>(&'a self, name: &'a str, given: Value) -> BoxFuture<'a, Result<String, Error>> {
        let driver = AnyDriver::Clusters(Box::new(self.clone()));
        Box::pin(async move { driver.ask(name, given).await })
    }
}
