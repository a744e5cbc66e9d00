//! Public methods of [`ClusterApiDriver`] that delegate to the machine pool back end.
//!
//! They are apart from the driver's other methods so that the rest of this back end imports nothing above it.

use std::sync::Arc;

use sdk_transport::Error;

use crate::driver_methods::cluster_node_methods;
use crate::pools::{
    PoolDriver, RepairOptions, RepairPreview, RepairedMachines, ServiceOptions, ServicePreview,
    ServiceTargets, ServicedPools,
};
use crate::{ClusterApiDriver, ObservedNode, Operation};

impl ClusterApiDriver {
    /// Returns the worker machines of a cluster as the target of a rolling restart, hardware tests or a repair.
    #[must_use]
    pub fn workers(&self, cluster: &str) -> ServiceTargets {
        let context = &self.context;
        let maas = &context.maas;
        let manager = Arc::new(context.clone());
        ServiceTargets::for_cluster(cluster, manager, maas, context)
    }

    cluster_node_methods!();
}
