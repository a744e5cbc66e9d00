//! The document fields that correspond to those of `spectrocloud_cluster_maas` and `maas_instance`. They serve only as
//! hints: a document does not accept Terraform's names.

/// Terraform's name, and the path of the field from the mapping in which Terraform has it.
const FIELDS: [(&str, &str); 45] = [
    ("additional_annotations", "annotations"),
    ("additional_labels", "labels"),
    ("allocate_params", "machines"),
    ("architecture", "machines.arch"),
    ("azs", "machines.availability_zones"),
    ("backup_location_id", "location"),
    ("backup_policy", "features.backup_policy"),
    ("cloud_account_id", "cloud_account.name"),
    ("cloud_config", "domain"),
    ("cluster_rbac_binding", "role_bindings"),
    ("configuration_scan_schedule", "kube_bench.schedule"),
    ("conformance_scan_schedule", "sonobuoy.schedule"),
    ("context", "scope"),
    ("control_plane_as_worker", "allow_workloads"),
    ("count", "size"),
    ("deploy_params", "image"),
    ("distro_series", "image"),
    ("ephemeral", "in_memory"),
    ("expiry_in_hour", "ttl_hours"),
    ("id", "uid"),
    ("include_disks", "include_all_disks"),
    ("instance_type", "machines"),
    ("machine_pool", "workers"),
    ("max", "max_size"),
    ("min", "min_size"),
    ("min_cpu_count", "machines.min_cpu"),
    ("min_memory", "machines.min_memory_mib"),
    ("min_memory_mb", "machines.min_memory_mib"),
    ("node_repave_interval", "node_repave_interval_s"),
    ("node_tags", "machines.tags"),
    (
        "os_patch_on_boot",
        "features.machine_management.patch_on_boot",
    ),
    ("os_patch_schedule", "features.machine_management.schedule"),
    (
        "override_health_check_configuration",
        "health_check_override",
    ),
    ("override_kubeadm_configuration", "kubeadm_override"),
    ("pack", "packs"),
    ("penetration_scan_schedule", "kube_hunter.schedule"),
    ("placement", "machines.resource_pool"),
    ("pool", "machines.resource_pool"),
    ("quick_erase", "erase"),
    ("release_params", "erase"),
    ("resource_allocation", "cpu_cores"),
    ("scan_policy", "features.scan_policy"),
    ("secure_erase", "erase"),
    ("update_strategy", "rolling_update"),
    ("zone", "machines.availability_zones"),
];

/// Returns the path to write in place of Terraform's `name`, from a mapping whose fields are `known`.
pub(super) fn equivalent_path(name: &str, known: &[&str]) -> Option<&'static str> {
    let (_, mut path) = *FIELDS.iter().find(|(terraform, _)| *terraform == name)?;
    while !known.contains(&path.split('.').next()?) {
        path = path.split_once('.')?.1;
    }
    Some(path)
}
