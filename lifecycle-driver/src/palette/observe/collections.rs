//! Reads a cluster's namespaces and role bindings. Palette replaces each collection whole, so a read must be complete.

use palette_client::{Client, NamespaceLimits, Rbac};
use sdk_transport::{Error, List};

use crate::palette::store::cluster::{StoredCluster, is_palette_not_found_error};

/// Palette may respond with 404 for an empty collection, which is believed only if the cluster refers to no item.
fn complete<T>(response: Result<List<T>, Error>, has_references: bool) -> Result<Vec<T>, Error> {
    match response {
        Err(error) if is_palette_not_found_error(&error) && !has_references => Ok(Vec::new()),
        Err(error) if is_palette_not_found_error(&error) => Err(error
            .with_evidence("cause", "the cluster refers to items that Palette does not list, so an update could delete them")
            .with_hint("try again later")),
        response => response?.complete(),
    }
}

pub(crate) fn refers_to_namespaces(stored: &StoredCluster) -> bool {
    let mut resources = stored.settings.resources.iter();
    resources.any(|resources| !resources.namespaces.is_empty())
}

pub(crate) fn refers_to_role_bindings(stored: &StoredCluster) -> bool {
    let mut resources = stored.settings.resources.iter();
    !stored.settings.rbacs.is_empty() || resources.any(|resources| !resources.rbacs.is_empty())
}

pub(crate) async fn fetch_namespaces(
    palette: &Client,
    stored: &StoredCluster,
) -> Result<Vec<NamespaceLimits>, Error> {
    let response = palette.cluster(&stored.uid).namespace_limits().await;
    complete(response, refers_to_namespaces(stored))
}

pub(crate) async fn fetch_role_bindings(
    palette: &Client,
    stored: &StoredCluster,
) -> Result<Vec<Rbac>, Error> {
    let response = palette.cluster(&stored.uid).rbacs().await;
    complete(response, refers_to_role_bindings(stored))
}
