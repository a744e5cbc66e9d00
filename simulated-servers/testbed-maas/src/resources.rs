//! Generates the output of the commissioning script that detects a machine's hardware.

use serde_json::Value;

use super::node::Node;

/// Formats a JSON object as Python does. Builds the text directly, because a map would sort the keys.
fn json_object(fields: &[(&str, String)]) -> String {
    let fields = fields
        .iter()
        .map(|(name, value)| format!("\"{name}\": {value}"));
    format!("{{{}}}", fields.collect::<Vec<_>>().join(", "))
}

fn json_array(values: impl Iterator<Item = String>) -> String {
    format!("[{}]", values.collect::<Vec<_>>().join(", "))
}

fn json_string(text: &str) -> String {
    Value::from(text).to_string()
}

/// All NICs of the recorded machines have the same vendor and product.
const NIC_VENDOR_JSON: &str = r#""vendor": "My Corporation", "vendor_id": "1234", "product": "My Gigabit Network Connection", "product_id": "5678""#;
const PCI_VENDOR_JSON: &str = r#""vendor_id": "1234", "vendor": "My Corporation", "product_id": "5678", "product": "My Gigabit Network Connection""#;
const NIC_PORT_JSON: &str = r#""protocol": "ethernet", "supported_modes": ["10000baseT/Full"], "supported_ports": ["fiber"], "port_type": "fiber", "transceiver_type": "internal", "auto_negotiation": true, "link_detected": true, "link_speed": 10000, "link_duplex": "full""#;

/// The hardware of a machine in JSON.
pub(crate) fn hardware_script_output(node: &Node) -> String {
    let architecture = match node.text_field("architecture").split('/').next() {
        Some("arm64") => "aarch64",
        Some("ppc64el") => "ppc64le",
        _ => "x86_64",
    };
    let found = node.network.interfaces.iter();
    let nics: Vec<_> = found.filter(|nic| nic.found.is_some()).collect();
    let environment = format!(
        r#"{{"kernel": "Linux", "kernel_architecture": "{architecture}", "kernel_version": "5.4.0-67-generic", "os_name": "ubuntu", "os_version": "20.04", "server": "maas-machine-resources", "server_name": {}, "server_version": "4.11"}}"#,
        json_string(node.hostname())
    );

    json_object(&[
        (
            "api_extensions",
            r#"["resources", "resources_v2", "api_os", "resources_system", "resources_usb_pci"]"#.to_owned(),
        ),
        ("api_version", "\"1.0\"".to_owned()),
        ("environment", environment),
        ("resources", hardware_components_json(node, architecture, nics.len())),
        (
            "networks",
            json_object(
                &nics
                    .iter()
                    .map(|nic| {
                        let addresses = json_array(nic.discovered.iter().map(|seen| {
                            let address = json_string(&seen.address);
                            format!(r#"{{"address": {address}, "netmask": 24, "family": "inet", "scope": "global"}}"#)
                        }));
                        let rendered = format!(
                            r#"{{"name": {}, "hwaddr": {}, "type": "broadcast", "state": "up", "addresses": {addresses}, "vlan": null, "bridge": null, "bond": null}}"#,
                            json_string(&nic.name),
                            json_string(&nic.mac_address)
                        );
                        (nic.name.as_str(), rendered)
                    })
                    .collect::<Vec<_>>(),
            ),
        ),
    ])
}

/// Formats the machine's CPUs, memory, NICs and disks as JSON.
fn hardware_components_json(node: &Node, architecture: &str, nic_count: usize) -> String {
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
    let whole = |field: &str| node.number_field(field) as u64;
    let cores = whole("cpu_count");
    let memory = whole("memory") << 20;

    let core = |core: u64| {
        format!(
            r#"{{"core": {core}, "threads": [{{"id": {core}, "thread": 0, "online": true, "numa_node": 0}}], "frequency": 1500}}"#
        )
    };
    let processors = format!(
        r#"{{"architecture": "{architecture}", "sockets": [{{"socket": 0, "cores": {}}}], "total": {cores}}}"#,
        json_array((0..cores).map(core))
    );

    let used = memory / 10 * 3 + memory % 10 * 3 / 10;
    let memory = format!(
        r#"{{"hugepages_total": 0, "hugepages_used": 0, "hugepages_size": 0, "used": {used}, "total": {memory}}}"#
    );

    let interfaces = node.network.interfaces.iter();
    let interfaces = interfaces.filter(|nic| nic.found.is_some());
    let ports = (1..).zip(interfaces).map(|(slot, nic)| {
        let name = json_string(&nic.name);
        let mac = json_string(&nic.mac_address);
        format!(
            r#"{{"pci_address": "0000:{slot:04}:00.0", {NIC_VENDOR_JSON}, "firmware_version": "1.63, 0x800009fa", "numa_node": 0, "driver": "mydriver", "driver_version": "1.2.3", "ports": [{{"id": {name}, "port": 0, "address": {mac}, {NIC_PORT_JSON}}}]}}"#
        )
    });
    let devices = (1..=nic_count).map(|slot| {
        format!(r#"{{"pci_address": "0000:{slot:04}:00.0", {PCI_VENDOR_JSON}, "driver": "mydriver", "driver_version": "1.2.3", "vpd": {{}}}}"#)
    });

    let disks = node.disks.iter().map(|disk| &disk.found).map(|disk| {
        let speed = if disk.tags.iter().any(|tag| tag == "rotary") { 7200 } else { 0 };
        let name = json_string(&disk.name);
        let size = disk.size;
        format!(
            r#"{{"id": {name}, "size": {size}, "partitions": [], "type": "sata", "read_only": false, "removable": false, "rpm": {speed}, "numa_node": 0}}"#
        )
    });

    json_object(&[
        ("cpu", processors),
        ("memory", memory),
        ("gpu", r#"{"cards": [], "total": 0}"#.to_owned()),
        (
            "network",
            format!(
                r#"{{"cards": {}, "total": {nic_count}}}"#,
                json_array(ports)
            ),
        ),
        (
            "storage",
            format!(
                r#"{{"disks": {}, "total": {}}}"#,
                json_array(disks),
                node.disks.len()
            ),
        ),
        ("usb", r#"{"devices": [], "total": 0}"#.to_owned()),
        (
            "pci",
            format!(
                r#"{{"devices": {}, "total": {nic_count}}}"#,
                json_array(devices)
            ),
        ),
        ("system", r#"{"family": ""}"#.to_owned()),
    ])
}
