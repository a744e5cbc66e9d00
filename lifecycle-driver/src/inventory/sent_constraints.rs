//! The constraints of a pool that reach MAAS. Performs no I/O.

use lifecycle_core::{Machine, ManagedBy, PoolSpec};

/// Returns the machines that MAAS may choose. Palette and the provider send neither disk size nor architecture.
pub(crate) fn machines_matching_sent_constraints<'m>(
    pool: &PoolSpec,
    machines: &'m [Machine],
) -> impl Iterator<Item = &'m Machine> + Clone + use<'m> {
    let sent = without_unsent_constraints(pool);
    machines.iter().filter(move |machine| machine.fits(&sent))
}

fn without_unsent_constraints(pool: &PoolSpec) -> PoolSpec {
    let mut spec = pool.clone();
    spec.min_disk_gb = 0;
    spec.arch = None;
    spec
}

/// Returns the constraints that reach MAAS with every version of Palette or of the Cluster API provider.
pub(crate) fn least_sent_constraints(pool: &PoolSpec, managed_by: ManagedBy) -> PoolSpec {
    let mut sent = without_unsent_constraints(pool);
    // Palette before 4.9.14 sends only the last tag to MAAS.
    if managed_by != ManagedBy::ClusterApi {
        sent.tags = pool.tags.last().cloned().into_iter().collect();
    }
    sent
}
