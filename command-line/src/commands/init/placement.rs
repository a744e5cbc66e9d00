//! Chooses a resource pool and availability zones in which the node pools of a starter document fit.

use std::cmp::Reverse;

use lifecycle_core::spec::MachineRequirements;
use lifecycle_driver::list_feasible_zones;
use sdk_transport::{Error, Report};

use super::TemplateValues;
use crate::args::DocumentKind;

/// Puts the best resource pool first, and lists its zones with a free machine. Each pool of the templates has one node.
pub(super) async fn choose(
    maas: &maas_client::Client,
    kind: DocumentKind,
    values: &mut TemplateValues,
) -> Result<(), Error> {
    let needed = if kind == DocumentKind::Cluster { 2 } else { 1 };
    let pools = values.get("pool").cloned().unwrap_or_default();
    let mut candidates = Vec::new();
    for pool in pools {
        let zones = list_feasible_zones(maas, &requirements(kind, &pool)).await?;
        let free: u32 = zones.iter().map(|(_, count)| count).sum();
        candidates.push((free, pool, zones));
        if free >= needed {
            break;
        }
    }

    candidates.sort_by_key(|(free, ..)| Reverse(*free));
    let (free, pool, zones) = candidates.into_iter().next().unwrap_or_default();
    if free < needed {
        let warning = Report::warning(
            "",
            "no resource pool has enough free machines for the document",
        );
        let hint = "commission more machines, or lower `min_cpu` and `min_memory_mib`; then review the zones";
        log_lines!("{}", warning.with_hint(hint));
    }

    if let Some(pools) = values.get_mut("pool") {
        pools.sort_by_key(|choice| *choice != pool);
    }
    let mut zones: Vec<String> = zones.into_iter().map(|(zone, _)| zone).collect();
    if zones.is_empty() {
        zones = values.get("zone").cloned().unwrap_or_default();
    }
    zones.sort();
    values.insert("feasible_zones", zones);
    Ok(())
}

/// The constraints of `cluster.yaml` and `gateway.yaml`.
fn requirements(kind: DocumentKind, pool: &str) -> MachineRequirements {
    let disk_gb = if kind == DocumentKind::Gateway { 65 } else { 0 };
    MachineRequirements::new(pool, 4, 8192).min_disk_gb(disk_gb)
}
