//! Availability zones for new node pools, which Palette has required since 4.7.13.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use lifecycle_core::spec::{ClusterDocument, ControlPlaneDocument, MachineRequirements};
use lifecycle_core::{Code, Machine, MachineStatus, Policy, PoolSpec};
use sdk_transport::Error;

use crate::Problem;
use crate::inventory::forecast::Forecast;
use crate::inventory::list_candidate_machines;
use crate::palette::context::Context;
use crate::preflight::resources::pools_with_paths;

/// Returns each zone with its number of free machines for the pool, the zone with the most machines first.
fn rank_zones(pool: &PoolSpec, machines: &[Machine], policy: &Policy) -> Vec<(String, u32)> {
    let is_free = |machine: &&Machine| {
        machine.status == MachineStatus::Ready
            && machine.excluded.is_none()
            && !machine.tags.contains(&policy.maintenance_tag)
    };
    let mut counts = BTreeMap::<String, u32>::new();
    for machine in machines.iter().filter(is_free) {
        if machine.fits(pool) {
            *counts.entry(machine.zone.clone()).or_default() += 1;
        }
    }

    let mut zones: Vec<_> = counts.into_iter().collect();
    zones.sort_by_key(|(_, count)| Reverse(*count));
    zones
}

/// Returns each zone that has free machines with these constraints, and their number. The zone with the most is first.
///
/// # Errors
/// Any error from the MAAS client.
#[doc(hidden)]
pub async fn list_feasible_zones(
    maas: &maas_client::Client,
    machines: &MachineRequirements,
) -> Result<Vec<(String, u32)>, Error> {
    let control_plane = ControlPlaneDocument::new(1, machines.clone());
    let spec = ClusterDocument::new("", "", control_plane).plan();
    let resource_pools = [machines.resource_pool.clone()];
    let listed = list_candidate_machines(
        maas,
        &spec,
        &resource_pools,
        &BTreeMap::new(),
        &Forecast::default(),
    )
    .await?;

    let pools = spec.pools();
    Ok(pools
        .flat_map(|pool| rank_zones(pool, &listed, &Policy::default()))
        .collect())
}

/// Returns a warning for each new pool without zones.
pub(crate) fn missing_zones_warnings(
    context: &Context,
    document: &ClusterDocument,
    machines: &[Machine],
    is_new: impl Fn(&str) -> bool,
) -> Vec<Problem> {
    let spec = document.plan();
    let mut pools = pools_with_paths(&spec);
    pools.retain(|(_, pool)| pool.azs.is_empty() && is_new(&pool.id));

    let warnings = pools.into_iter().map(|(path, pool)| {
        let zones = rank_zones(pool, machines, &context.policy);
        let counts: Vec<String> = zones
            .iter()
            .map(|(zone, count)| format!("{count} in {zone}"))
            .collect();
        let message = format!(
            "pool \"{}\" has no availability zones, which Palette 4.7.13 and later require",
            pool.id
        );
        Problem::new(Code::NoZones, format!("{path}/machines"), message)
            .with_evidence("free machines", counts.join(", "))
            .hint("list one or more MAAS zones in `availability_zones`")
    });
    warnings.collect()
}
