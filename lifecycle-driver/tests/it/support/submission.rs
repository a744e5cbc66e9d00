//! Leaves a cluster that Palette is still creating, as an interrupted `apply` does.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{ApplyOptions, Driver, EventKind, ResourceKind};

/// Runs `apply` until it has sent the requests for a new cluster. Returns the cluster's UID and the events.
pub(crate) async fn submit(
    driver: &Driver,
    document: &ClusterDocument,
) -> (String, Vec<EventKind>) {
    let mut operation = driver.apply(document, &ApplyOptions::new());
    let mut events = Vec::new();
    let mut created = None;
    while let Some(event) = operation.next().await {
        if let Some(uid) = created {
            return (uid, events);
        }
        if let EventKind::Created { resource } = &event.kind
            && resource.kind == ResourceKind::Cluster
        {
            created.clone_from(&resource.uid);
        }
        events.push(event.kind);
    }
    panic!("no cluster was created: {:?}", operation.finish().await);
}
