//! Reads the settings of a cluster whose change replaces nodes.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::fingerprint;
use palette_client::{NodePool, Pack, PackLayer};

use super::cluster::StoredCluster;
use super::node_pool_spec::pool_from_palette;
use super::packs::parse_yaml_or_null;
use super::rollout_record::NodeSetting;

/// Returns the stored value, or its fingerprint. Records contain it, so it must not change between releases.
pub(crate) fn read_node_setting(
    setting: NodeSetting,
    stored: &StoredCluster,
    pool: &NodePool,
) -> String {
    let is_os = |pack: &&Pack| matches!(pack.layer, Some(PackLayer::Os | PackLayer::Kernel));
    let sorted = |items: &[String]| items.iter().cloned().collect::<BTreeSet<_>>();
    match setting {
        NodeSetting::KubernetesVersion => {
            let version = stored.kubernetes_version();
            version.map_or_else(String::new, |version| version.to_string())
        }
        NodeSetting::OsVersion => {
            let packs = stored.packs().filter(is_os);
            let versions = packs.map(|pack| (&pack.name, pack.resolved_version()));
            fingerprint(&versions.collect::<BTreeMap<_, _>>())
        }
        NodeSetting::PackValues => {
            let packs = stored.packs();
            let packs =
                packs.filter(|pack| is_os(pack) || pack.layer == Some(PackLayer::Kubernetes));
            let values = packs.map(|pack| (&pack.name, parse_yaml_or_null(&pack.values)));
            fingerprint(&values.collect::<BTreeMap<_, _>>())
        }
        NodeSetting::Access => {
            let config = &stored.config;
            fingerprint(&(sorted(&config.ssh_keys), sorted(&config.ntp_servers)))
        }
        // Without the overrides: only the vendor's manual says that they replace nodes, so those nodes stay unknown.
        NodeSetting::Machines => {
            let machines = pool_from_palette(pool).document.machines;
            fingerprint(&(
                &pool.resource_pool,
                sorted(&pool.azs),
                sorted(&pool.tags),
                (machines.min_cpu, machines.min_memory_mib, machines.arch),
                pool.instance_type.min_disk_gib,
                pool.use_lxd_vm,
            ))
        }
    }
}
