//! What a region snapshot may contain.
//!
//! Anything that is not listed is dropped, so a field of a later MAAS version cannot put a secret into the file.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use lifecycle_driver::pools;
use response_output::mask_url_passwords;
use serde::Deserialize;
use serde_json::{Map, Value, json};

/// Fields of zones, resource pools, tags, images and networks.
const REGION_FIELDS: &str = "\
    active_discovery allow_dns allow_proxy architecture authoritative base_image cidr class_type \
    definition destination dhcp_on disabled_boot_architectures dns_servers end_ip external_dhcp fabric \
    fabric_id gateway_ip id is_default is_local is_superuser last_deployed managed metric mtu name platform \
    primary_rack rdns_mode relay_vlan resource_record_count resource_uri secondary_rack source space start_ip \
    subarches subnet subnets supported_platforms title ttl type user username vid vlan vlans";

/// Fields of machines, devices and controllers.
const NODE_FIELDS: &str = "\
    __incomplete__ address_ttl agent_name bcaches bios_boot_method boot_disk boot_interface cache_sets \
    commissioning_status commissioning_status_name cpu_count cpu_speed cpu_test_status cpu_test_status_name \
    current_commissioning_result_id current_installation_result_id current_testing_result_id default_gateways \
    disable_ipv4 distro_series domain enable_hw_sync enable_kernel_crash_dump ephemeral_deploy \
    fqdn hardware_info hardware_uuid hostname hwe_kernel interface_set interface_test_status \
    interface_test_status_name ip_addresses ipv4 ipv6 is_dpu last_sync link_id locked memory memory_test_status \
    memory_test_status_name min_hwe_kernel netboot network_test_status network_test_status_name next_sync \
    node_type node_type_name numanode_set osystem other_test_status other_test_status_name owner parent \
    physicalblockdevice_set pod pool power_state power_type raids service_set special_filesystems status \
    status_action status_name storage storage_test_status storage_test_status_name \
    swap_size sync_interval system_id tag_names testing_status testing_status_name version virtualblockdevice_set \
    virtualmachine_id volume_groups zone";

/// Fields of NICs, disks and other hardware.
const HARDWARE_FIELDS: &str = "\
    accept-ra accept_ra autoconf available_size block_size bond_downdelay bond_lacp_rate bond_miimon bond_mode \
    bond_num_grat_arp bond_updelay bond_xmit_hash_policy bootable bridge_fd bridge_stp bridge_type chassis_serial \
    chassis_type chassis_vendor chassis_version children cores cpu_model device_id discovered effective_mtu \
    enabled filesystem firmware_version fstype hugepages_set id_path index interface_speed ip_address label \
    link_connected link_speed links mac_address mainboard_firmware_date mainboard_firmware_vendor \
    mainboard_firmware_version mainboard_product mainboard_serial mainboard_vendor mainboard_version mode model \
    mount_point numa_node page_size params parents partition_table_type partitions path product serial size \
    sriov_max_vf storage_pool system_family system_product system_serial system_sku system_vendor system_version \
    tags total used_for used_size uuid vendor";

/// Fields in which a user or a failed script can have written anything.
const FREE_TEXT_FIELDS: [&str; 5] = [
    "comment",
    "description",
    "error_description",
    "status_info",
    "status_message",
];

/// Kernel options that tune the hardware or the console. Others, such as `ds=` or `rd.luks.key=`, can hold credentials.
const KERNEL_OPTIONS: &str = "\
    amd_iommu apparmor audit biosdevname cgroup_enable cgroup_no_v1 console cpufreq.default_governor crashkernel \
    debug default_hugepagesz earlyprintk elevator fips hugepages hugepagesz idle intel_idle.max_cstate intel_iommu \
    intel_pstate iommu iommu.passthrough ipv6.disable irqaffinity isolcpus loglevel mitigations modprobe.blacklist \
    net.ifnames nohz nohz_full nomodeset nosmt nosplash numa numa_balancing panic pci pcie_aspm \
    processor.max_cstate quiet rcu_nocbs ro rw selinux splash swapaccount systemd.unified_cgroup_hierarchy \
    transparent_hugepage vfio-pci.ids vga video";

/// Mount options of local file systems. Others, such as `password=`, can hold credentials.
const MOUNT_OPTIONS: &str = "\
    acl async atime auto barrier commit compress data defaults dev discard dmask errors exec fmask gid grpquota \
    inode64 lazytime mode noatime noauto nobarrier nodev nodiratime noexec nofail nosuid nouser pquota prjquota \
    relatime ro rw size subvol suid sw sync uid umask user user_xattr usrquota";

static FIELDS: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
    let lists = [REGION_FIELDS, NODE_FIELDS, HARDWARE_FIELDS];
    lists.into_iter().flat_map(str::split_whitespace).collect()
});

/// Removes everything that is not allowed from an object, at any depth, and masks the passwords in URLs.
pub(super) fn retain_allowed_fields(object: &mut Map<String, Value>) {
    object.retain(|name, value| {
        match &**name {
            "owner_data" | "workload_annotations" => {
                let annotations = BTreeMap::deserialize(&*value).unwrap_or_default();
                *value = json!(pools::snapshot_annotations(&annotations));
            }
            name if FREE_TEXT_FIELDS.contains(&name) => {
                *value = value.as_str().map(pools::snapshot_text).into();
            }
            "kernel_opts" => filter_option_string_by_allowlist(value, " ", KERNEL_OPTIONS),
            "mount_options" => filter_option_string_by_allowlist(value, ",", MOUNT_OPTIONS),
            name if FIELDS.contains(name) => retain_allowed_nested_fields(value),
            _ => return false,
        }
        true
    });
}

fn retain_allowed_nested_fields(value: &mut Value) {
    match value {
        Value::Object(object) => retain_allowed_fields(object),
        Value::Array(items) => items.iter_mut().for_each(retain_allowed_nested_fields),
        Value::String(text) => {
            if let Some(masked) = mask_url_passwords(text) {
                *text = masked;
            }
        }
        _ => {}
    }
}

fn filter_option_string_by_allowlist(value: &mut Value, separator: &str, allowed: &str) {
    let Some(text) = value.as_str() else {
        *value = Value::Null;
        return;
    };
    // A quoted value can contain separators, so nothing after a quote is known to be an option.
    let unquoted = match text.split_once(['"', '\'']) {
        Some((before, _)) => before
            .rsplit_once(separator)
            .map_or("", |(complete, _)| complete),
        None => text,
    };
    let is_allowed = |option: &&str| {
        let name = option.split('=').next().unwrap_or_default();
        allowed.split_whitespace().any(|allowed| allowed == name)
    };
    let options = unquoted.split(separator).flat_map(str::split_whitespace);
    *value = options
        .filter(is_allowed)
        .collect::<Vec<_>>()
        .join(separator)
        .into();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn snapshot_drops_everything_that_is_not_on_the_allowlist() {
        let service = |password: &str| {
            let parameters = json!({"fw": {"login": password}});
            json!({"tests": ["fw"], "parameters": parameters, "phase": "working", "since_ms": 1, "by": "a", "renewed_ms": 2})
        };
        let mut object = json!({
            "hostname": "node01",
            "description": "the BMC password is hunter2",
            "title": "see https://ada:hunter2@wiki.test/",
            "later_field": "hunter2",
            "interface_set": [{"name": "eth0", "params": {"mtu": 9000, "psk": "hunter2"}}],
            "kernel_opts": "console=ttyS0 token=hunter2 quiet\nds=hunter2 x=\"a console=hunter2\"",
            "special_filesystems": [{"mount_options": "ro,password=hunter2,size=1G"}],
            "owner_data": {
                "palette-maas.node": "lab/web/1", "palette-maas.other": "hunter2", "db": "hunter2",
                "palette-maas.service": service("hunter2").to_string(),
            },
        });

        retain_allowed_fields(object.as_object_mut().unwrap());

        assert!(!object.to_string().contains("hunter2"), "{object}");
        assert_eq!(
            object["interface_set"],
            json!([{"name": "eth0", "params": {"mtu": 9000}}])
        );
        assert_eq!(object["kernel_opts"], "console=ttyS0 quiet");
        assert_eq!(
            object["special_filesystems"][0]["mount_options"],
            "ro,size=1G"
        );

        let annotations = &object["owner_data"];
        assert_eq!(annotations["palette-maas.node"], "lab/web/1");
        let kept = annotations["palette-maas.service"].as_str().unwrap();
        assert_eq!(serde_json::from_str::<Value>(kept).unwrap(), service("***"));
    }
}
