//! Identifiers and map keys.
use crate::prelude::*;

/// Name of a cluster, gateway, pool or node: 1 to 63 lowercase letters, digits and dashes.
///
/// Clusters and gateways share one namespace. Pool and node names are unique within their cluster. MAAS system IDs and
/// subnet IDs are not validated.
pub type Id = String;

/// A revision: an opaque hash of the pool settings that can only be changed by replacing a node. The caller computes
/// it.
pub type Rev = String;

/// Returns whether `s` is a valid [`Id`]: 1 to 63 lowercase letters, digits and dashes.
#[must_use]
pub fn is_id(s: &str) -> bool {
    (1..=63).contains(&s.len())
        && s.bytes()
            .all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-')
}

/// Makes an untrusted name safe to print: removes control characters and keeps at most 64 characters.
pub(crate) fn sanitize_for_display(id: &str) -> String {
    id.chars().filter(|c| !c.is_control()).take(64).collect()
}

/// Returns `{cluster}/{pool}`, the key of a pool in [`Memory::pools`](crate::Memory::pools) and in a
/// [`Plan`](crate::Plan). Node keys have the same form.
#[must_use]
pub fn cluster_pool_key(cluster: &str, pool: &str) -> String {
    [cluster, "/", pool].concat()
}
