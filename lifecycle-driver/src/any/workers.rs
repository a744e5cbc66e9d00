//! The workers of clusters, whoever keeps these, as servers that are serviced in turns.

use std::sync::Arc;

use crate::pools::Servers;
use crate::{ClusterApiDriver, Driver};

impl Driver {
    /// The workers of a cluster, to be restarted in turns.
    #[must_use]
    pub fn workers(&self, cluster: &str) -> Servers {
        let manager = Arc::new(self.clone());
        Servers::of_cluster(cluster, manager, &self.maas, &self.watch, &self.limits)
    }
}

impl ClusterApiDriver {
    /// The workers of a cluster, to be restarted or tested in turns.
    #[must_use]
    pub fn workers(&self, cluster: &str) -> Servers {
        let manager = Arc::new(self.clone());
        Servers::of_cluster(cluster, manager, &self.maas, &self.watch, &self.limits)
    }
}
