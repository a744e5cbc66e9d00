//! The Ansible groups and variables of one machine.

use lifecycle_driver::pools;
use maas_client::{Machine, NodeStatus};
use serde_json::{Value, json};

use super::cluster_membership::ClusterNode;
use super::group_names::AnsibleGroup;
use super::log_missing_data_warning;

/// The SSH user on machines that Palette deploys.
const PALETTE_USER: &str = "spectro";

/// A machine and the cluster node that runs on it.
pub(super) struct Host<'a> {
    pub(super) machine: &'a Machine,
    pub(super) node: Option<&'a ClusterNode>,
}

impl Host<'_> {
    pub(super) fn groups(&self) -> Vec<AnsibleGroup> {
        let Self { machine, node } = self;
        let mut groups = Vec::new();
        groups.extend(
            machine
                .zone
                .iter()
                .map(|zone| AnsibleGroup::for_zone(&zone.name)),
        );
        let pool = machine.pool.iter();
        groups.extend(pool.map(|pool| AnsibleGroup::for_resource_pool(&pool.name)));
        groups.extend(
            machine
                .tag_names
                .iter()
                .map(|tag| AnsibleGroup::for_tag(tag)),
        );
        let domain = machine.domain.iter();
        groups.extend(domain.map(|domain| AnsibleGroup::for_domain(&domain.name)));

        if let Some(node) = node {
            groups.push(AnsibleGroup::for_cluster(&node.cluster));
            groups.push(AnsibleGroup::for_node_pool(&node.cluster, &node.pool));
        }
        if let Some(owner) = pools::owner_of(machine) {
            groups.push(AnsibleGroup::for_pools_document(&owner.cluster));
            let pool = owner.pool.iter();
            groups.extend(pool.map(|pool| AnsibleGroup::for_machine_pool(&owner.cluster, pool)));
        }
        groups
    }

    /// Returns the host variables. `user` overrides the default SSH user of the image.
    pub(super) fn variables(&self, user: Option<&str>) -> Value {
        let Self { machine, node } = self;
        let addresses = sort_addresses_most_reachable_first(machine);
        let mut variables = json!({
            "maas_addresses": addresses,
            "maas_architecture": machine.architecture,
            "maas_domain": machine.domain.as_ref().map(|domain| &domain.name),
            "maas_fqdn": machine.fqdn,
            "maas_hostname": machine.hostname,
            "maas_image": deployed_image_name(machine),
            "maas_owner": machine.owner,
            "maas_pool": machine.pool.as_ref().map(|pool| &pool.name),
            "maas_status": machine.status_name,
            "maas_system_id": machine.system_id,
            "maas_tags": machine.tag_names,
            "maas_zone": machine.zone.as_ref().map(|zone| &zone.name),
        });

        match addresses.first() {
            Some(address) => variables["ansible_host"] = json!(address),
            None if machine.status == NodeStatus::Deployed => {
                let message = "has no IP address in MAAS, so Ansible must resolve its name";
                log_missing_data_warning(&format!("{} {message}", machine.fqdn));
            }
            None => {}
        }

        let default_user = || match node {
            Some(_) => Some(PALETTE_USER),
            None => default_ssh_user_for_image(&machine.osystem, &machine.distro_series),
        };
        if let Some(user) = user.or_else(default_user) {
            variables["ansible_user"] = json!(user);
        }

        if let Some(node) = node {
            variables["cluster"] = json!(node.cluster);
            variables["node_pool"] = json!(node.pool);
        }
        if let Some(owner) = pools::owner_of(machine) {
            variables["machine_pools"] = json!(owner.cluster);
            variables["machine_pool"] = json!(owner.pool);
        }
        variables
    }
}

/// Returns the deployed image, such as `ubuntu/jammy`.
fn deployed_image_name(machine: &Machine) -> Option<String> {
    let system = &machine.osystem;
    let series = &machine.distro_series;
    (!system.is_empty()).then(|| format!("{system}/{series}"))
}

/// Returns the user that has the owner's SSH keys in a standard MAAS image. It is unknown for custom images.
fn default_ssh_user_for_image(system: &str, series: &str) -> Option<&'static str> {
    match system {
        "ubuntu" => Some("ubuntu"),
        "centos"
            if ["centos6", "centos7"]
                .iter()
                .any(|old| series.starts_with(old)) =>
        {
            Some("centos")
        }
        "centos" | "rhel" => Some("cloud-user"),
        _ => None,
    }
}

/// Returns the addresses of a machine, most likely to be reachable first. The criteria are, in order: IPv4, the default
/// route, a subnet with a gateway, and the boot interface.
fn sort_addresses_most_reachable_first(machine: &Machine) -> Vec<String> {
    let gateways = &machine.default_gateways;
    let boot = machine
        .boot_interface
        .as_ref()
        .map(|interface| interface.id);

    let links = machine.interface_set.iter().flat_map(|interface| {
        let links = interface.links.iter();
        links.map(move |link| (interface, link))
    });
    let mut ranked: Vec<_> = links
        .filter_map(|(interface, link)| {
            let address = link
                .ip_address
                .clone()
                .filter(|address| !address.is_empty())?;
            let is_default =
                [gateways.ipv4.link_id, gateways.ipv6.link_id].contains(&Some(link.id));
            let subnet = link.subnet.as_ref();
            let is_routed = subnet.is_some_and(|subnet| subnet.gateway_ip.is_some());
            let rank = (
                address.contains(':'),
                !is_default,
                !is_routed,
                Some(interface.id) != boot,
            );
            Some((rank, address))
        })
        .collect();
    ranked.sort();

    let mut addresses: Vec<String> = ranked.into_iter().map(|(_, address)| address).collect();
    // An address that MAAS has released after a failed test has no link, so it cannot be ranked.
    for address in pools::addresses_of(machine) {
        if !addresses.contains(&address) {
            addresses.push(address);
        }
    }
    addresses
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn host_without_ip_uses_the_reserved_ip_from_its_annotation() {
        let annotations = json!({"palette-maas.reserved-addresses": "10.0.0.5"});
        let machine =
            json!({"system_id": "a", "hostname": "node01", "workload_annotations": annotations});
        assert_eq!(
            sort_addresses_most_reachable_first(&serde_json::from_value(machine).unwrap()),
            ["10.0.0.5"]
        );
    }

    #[test]
    fn default_route_address_is_ranked_first() {
        let link = |id: i64, address: &str, gateway: Option<&str>| json!({"id": id, "mode": "static", "ip_address": address, "subnet": {"id": id, "cidr": "0.0.0.0/0", "gateway_ip": gateway}});
        let machine = serde_json::from_value(json!({
            "system_id": "a", "hostname": "node01",
            "ip_addresses": ["fd00::1", "172.17.0.1", "10.0.0.5", "10.1.0.5", "192.168.9.9"],
            "boot_interface": {"id": 1},
            "default_gateways": {"ipv4": {"gateway_ip": "10.1.0.1", "link_id": 12}, "ipv6": {"gateway_ip": null, "link_id": null}},
            "interface_set": [
                {"id": 1, "name": "eth0", "links": [link(11, "10.0.0.5", Some("10.0.0.1")), link(10, "fd00::1", Some("fd00::ff"))]},
                {"id": 2, "name": "eth1", "links": [link(13, "172.17.0.1", None), link(12, "10.1.0.5", Some("10.1.0.1"))]},
            ],
        }))
        .unwrap();
        let order = [
            "10.1.0.5",
            "10.0.0.5",
            "172.17.0.1",
            "fd00::1",
            "192.168.9.9",
        ];
        assert_eq!(sort_addresses_most_reachable_first(&machine), order);
    }

    #[test]
    fn ssh_user_depends_on_the_image() {
        for (system, series, user) in [
            ("ubuntu", "noble", Some("ubuntu")),
            ("centos", "centos70", Some("centos")),
            ("centos", "centos8-stream", Some("cloud-user")),
            ("custom", "golden", None),
            ("", "", None),
        ] {
            assert_eq!(
                default_ssh_user_for_image(system, series),
                user,
                "{system}/{series}"
            );
        }
    }
}
