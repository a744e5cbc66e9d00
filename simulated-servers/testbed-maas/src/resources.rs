//! Generates the output of the commissioning script that detects a machine's hardware.

use serde_json::Value;

use super::node::Node;

/// Formats a JSON object as Python does. Builds the text directly, because a map would sort the keys.
fn object(fields: &[(&str, String)]) -> String {
    let fields = fields
        .iter()
        .map(|(name, value)| format!("\"{name}\": {value}"));
    format!("{{{}}}", fields.collect::<Vec<_>>().join(", "))
}

fn list(values: impl Iterator<Item = String>) -> String {
    format!("[{}]", values.collect::<Vec<_>>().join(", "))
}

fn text(text: &str) -> String {
    Value::from(text).to_string()
}

/// All NICs of the recorded machines have the same vendor and product.
const MAKE: &str = r#""vendor": "My Corporation", "vendor_id": "1234", "product": "My Gigabit Network Connection", "product_id": "5678""#;
const PCI_MAKE: &str = r#""vendor_id": "1234", "vendor": "My Corporation", "product_id": "5678", "product": "My Gigabit Network Connection""#;
const PORT: &str = r#""protocol": "ethernet", "supported_modes": ["10000baseT/Full"], "supported_ports": ["fiber"], "port_type": "fiber", "transceiver_type": "internal", "auto_negotiation": true, "link_detected": true, "link_speed": 10000, "link_duplex": "full""#;

/// The hardware of a machine in JSON.
pub(crate) fn printed(node: &Node) -> String {
    let architecture = match node.text("architecture").split('/').next() {
        Some("arm64") => "aarch64",
        Some("ppc64el") => "ppc64le",
        _ => "x86_64",
    };
    let found = node.network.interfaces.iter();
    let cards: Vec<_> = found.filter(|card| card.found.is_some()).collect();
    let environment = format!(
        r#"{{"kernel": "Linux", "kernel_architecture": "{architecture}", "kernel_version": "5.4.0-67-generic", "os_name": "ubuntu", "os_version": "20.04", "server": "maas-machine-resources", "server_name": {}, "server_version": "4.11"}}"#,
        text(node.hostname())
    );
    object(&[
        (
            "api_extensions",
            r#"["resources", "resources_v2", "api_os", "resources_system", "resources_usb_pci"]"#.to_owned(),
        ),
        ("api_version", "\"1.0\"".to_owned()),
        ("environment", environment),
        ("resources", parts(node, architecture, cards.len())),
        (
            "networks",
            object(
                &cards
                    .iter()
                    .map(|card| {
                        let addresses = list(card.discovered.iter().map(|seen| {
                            let address = text(&seen.address);
                            format!(r#"{{"address": {address}, "netmask": 24, "family": "inet", "scope": "global"}}"#)
                        }));
                        let rendered = format!(
                            r#"{{"name": {}, "hwaddr": {}, "type": "broadcast", "state": "up", "addresses": {addresses}, "vlan": null, "bridge": null, "bond": null}}"#,
                            text(&card.name),
                            text(&card.mac_address)
                        );
                        (card.name.as_str(), rendered)
                    })
                    .collect::<Vec<_>>(),
            ),
        ),
    ])
}

/// Formats the machine's CPUs, memory, NICs and disks as JSON.
fn parts(node: &Node, architecture: &str, cards: usize) -> String {
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
    let whole = |field: &str| node.number(field) as u64;
    let (cores, memory) = (whole("cpu_count"), whole("memory") << 20);
    let core = |core: u64| {
        format!(
            r#"{{"core": {core}, "threads": [{{"id": {core}, "thread": 0, "online": true, "numa_node": 0}}], "frequency": 1500}}"#
        )
    };
    let processors = format!(
        r#"{{"architecture": "{architecture}", "sockets": [{{"socket": 0, "cores": {}}}], "total": {cores}}}"#,
        list((0..cores).map(core))
    );
    let used = memory / 10 * 3 + memory % 10 * 3 / 10;
    let memory = format!(
        r#"{{"hugepages_total": 0, "hugepages_used": 0, "hugepages_size": 0, "used": {used}, "total": {memory}}}"#
    );
    let interfaces = node.network.interfaces.iter();
    let interfaces = interfaces.filter(|card| card.found.is_some());
    let ports = (1..).zip(interfaces).map(|(slot, card)| {
        let (name, mac) = (text(&card.name), text(&card.mac_address));
        format!(
            r#"{{"pci_address": "0000:{slot:04}:00.0", {MAKE}, "firmware_version": "1.63, 0x800009fa", "numa_node": 0, "driver": "mydriver", "driver_version": "1.2.3", "ports": [{{"id": {name}, "port": 0, "address": {mac}, {PORT}}}]}}"#
        )
    });
    let devices = (1..=cards).map(|slot| {
        format!(r#"{{"pci_address": "0000:{slot:04}:00.0", {PCI_MAKE}, "driver": "mydriver", "driver_version": "1.2.3", "vpd": {{}}}}"#)
    });
    let disks = node.disks.iter().map(|disk| &disk.found).map(|disk| {
        let speed = if disk.tags.iter().any(|tag| tag == "rotary") { 7200 } else { 0 };
        let (name, size) = (text(&disk.name), disk.size);
        format!(
            r#"{{"id": {name}, "size": {size}, "partitions": [], "type": "sata", "read_only": false, "removable": false, "rpm": {speed}, "numa_node": 0}}"#
        )
    });
    object(&[
        ("cpu", processors),
        ("memory", memory),
        ("gpu", r#"{"cards": [], "total": 0}"#.to_owned()),
        (
            "network",
            format!(r#"{{"cards": {}, "total": {cards}}}"#, list(ports)),
        ),
        (
            "storage",
            format!(
                r#"{{"disks": {}, "total": {}}}"#,
                list(disks),
                node.disks.len()
            ),
        ),
        ("usb", r#"{"devices": [], "total": 0}"#.to_owned()),
        (
            "pci",
            format!(r#"{{"devices": {}, "total": {cards}}}"#, list(devices)),
        ),
        ("system", r#"{"family": ""}"#.to_owned()),
    ])
}
