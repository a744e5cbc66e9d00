//! Anonymizes a region snapshot by removing user-written text and hardware identifiers.
//!
//! The tables list the fields to keep. Any other field, including those of later MAAS versions, is dropped.

use std::collections::BTreeMap;

use lifecycle_driver::pools;
use serde_json::{Map, Value, json};
use testbed::maas::{SavedObject, SavedRegion};

use super::non_identifying_names::{self, is_architecture_or_kernel_name};
use super::pseudonyms::Pseudonyms;
use super::restore_maas_agent_name_from_annotations;

/// How to anonymize a field. A value of an unexpected type becomes null.
enum Rule {
    /// Keeps a number or a Boolean.
    Plain,
    /// Keeps one of these words, and replaces any other with the first.
    Word(&'static [&'static str]),
    /// Replaces a name of this kind with a pseudonym. Generic names are kept.
    Name(&'static str),
    /// Replaces a system ID.
    SystemId,
    /// Maps an IP address into the replacement network.
    Address,
    /// Replaces a network with another of the same size.
    Network,
    /// Replaces a MAC address.
    Mac,
    /// Replaces a UUID.
    Uuid,
    /// Keeps the OS and series of a public image, and replaces other names.
    Image,
    /// Keeps well-known architectures and kernels.
    Kernels,
    /// Replaces a device path, but keeps the partition number.
    DevicePath,
    /// Keeps the annotations of machine pools, with pseudonyms for the names in them.
    Annotations,
    /// Replaces free text with an empty string.
    Empty,
    /// Keeps the ID of a referenced object, which some lists embed in full.
    Id,
    Each(&'static Rule),
    Fields(&'static [(&'static str, Rule)]),
}

use Rule::{
    Address, Annotations, DevicePath, Each, Empty, Fields, Id, Image, Kernels, Mac, Name, Network,
    Plain, SystemId, Uuid, Word,
};

const REFERENCE: Rule = Fields(&[("id", Plain)]);

const FILE_SYSTEM: Rule = Fields(&[
    ("fstype", Word(&non_identifying_names::FILE_SYSTEMS)),
    ("mount_point", Word(&non_identifying_names::MOUNT_POINTS)),
    ("uuid", Uuid),
]);

const PARTITION: Rule = Fields(&[
    ("bootable", Plain),
    ("filesystem", FILE_SYSTEM),
    ("id", Plain),
    ("path", DevicePath),
    ("size", Plain),
    ("uuid", Uuid),
]);

const DISK: Rule = Fields(&[
    ("block_size", Plain),
    ("filesystem", FILE_SYSTEM),
    ("id", Plain),
    ("id_path", DevicePath),
    ("name", Name("disk")),
    ("numa_node", Plain),
    ("partition_table_type", Word(&["GPT", "MBR"])),
    ("partitions", Each(&PARTITION)),
    ("size", Plain),
    ("tags", Each(&Name("disk-tag"))),
]);

const INTERFACE: Rule = Fields(&[
    (
        "discovered",
        Each(&Fields(&[("ip_address", Address), ("subnet", REFERENCE)])),
    ),
    ("enabled", Plain),
    ("id", Plain),
    ("interface_speed", Plain),
    ("link_connected", Plain),
    ("link_speed", Plain),
    (
        "links",
        Each(&Fields(&[
            ("id", Plain),
            ("ip_address", Address),
            ("mode", Word(&["link_up", "auto", "dhcp", "static"])),
            ("subnet", REFERENCE),
        ])),
    ),
    ("mac_address", Mac),
    ("name", Name("nic")),
    ("numa_node", Plain),
    (
        "params",
        Fields(&[
            ("bond_mode", Word(&non_identifying_names::BOND_MODES)),
            ("mtu", Plain),
        ]),
    ),
    ("parents", Each(&Name("nic"))),
    ("sriov_max_vf", Plain),
    ("tags", Each(&Name("nic-tag"))),
    ("type", Word(&["physical", "bond", "bridge", "vlan"])),
    ("vlan", REFERENCE),
]);

/// Machines, devices and controllers.
const NODE: &[(&str, Rule)] = &[
    ("architecture", Kernels),
    (
        "bios_boot_method",
        Word(&non_identifying_names::BOOT_METHODS),
    ),
    ("boot_disk", REFERENCE),
    ("boot_interface", REFERENCE),
    ("commissioning_status", Plain),
    ("cpu_count", Plain),
    ("cpu_speed", Plain),
    ("cpu_test_status", Plain),
    ("description", Empty),
    ("disable_ipv4", Plain),
    ("distro_series", Name("image")),
    ("domain", REFERENCE),
    ("enable_hw_sync", Plain),
    ("ephemeral_deploy", Plain),
    ("hostname", Name("node")),
    ("hwe_kernel", Kernels),
    ("interface_set", Each(&INTERFACE)),
    ("interface_test_status", Plain),
    ("locked", Plain),
    ("memory", Plain),
    ("memory_test_status", Plain),
    ("min_hwe_kernel", Kernels),
    ("netboot", Plain),
    ("network_test_status", Plain),
    ("node_type", Plain),
    (
        "numanode_set",
        Each(&Fields(&[
            ("cores", Each(&Plain)),
            (
                "hugepages_set",
                Each(&Fields(&[("page_size", Plain), ("total", Plain)])),
            ),
            ("index", Plain),
            ("memory", Plain),
        ])),
    ),
    ("osystem", Name("system")),
    ("other_test_status", Plain),
    ("owner", Name("user")),
    ("owner_data", Annotations),
    ("physicalblockdevice_set", Each(&DISK)),
    ("pool", REFERENCE),
    ("power_state", Word(&["unknown", "on", "off", "error"])),
    ("power_type", Word(&non_identifying_names::POWER_TYPES)),
    ("status", Plain),
    ("storage_test_status", Plain),
    ("swap_size", Plain),
    ("system_id", SystemId),
    ("tag_names", Each(&Name("tag"))),
    ("testing_status", Plain),
    ("zone", REFERENCE),
];

/// The lists of a region, with the rules for their fields.
const LISTS: &[(&str, &[(&str, Rule)])] = &[
    (
        "boot-resources/",
        &[
            ("architecture", Kernels),
            ("base_image", Image),
            ("id", Plain),
            ("name", Image),
            ("platform", Word(&["generic"])),
            ("subarches", Kernels),
            ("supported_platforms", Word(&["generic"])),
            ("title", Empty),
            ("type", Word(&["Uploaded", "Synced", "Generated"])),
        ],
    ),
    ("devices/", NODE),
    (
        "domains/",
        &[
            ("authoritative", Plain),
            ("id", Plain),
            ("is_default", Plain),
            ("name", Name("domain")),
            ("resource_record_count", Plain),
            ("ttl", Plain),
        ],
    ),
    (
        "fabrics/",
        &[
            ("class_type", Name("class")),
            ("id", Plain),
            ("name", Name("fabric")),
        ],
    ),
    (
        "ipranges/",
        &[
            ("comment", Empty),
            ("end_ip", Address),
            ("id", Plain),
            ("start_ip", Address),
            ("subnet", Id),
            ("type", Word(&["reserved", "dynamic"])),
            ("user", Name("user")),
        ],
    ),
    ("machines/", NODE),
    ("rackcontrollers/", NODE),
    (
        "resourcepools/",
        &[
            ("description", Empty),
            ("id", Plain),
            ("name", Name("pool")),
        ],
    ),
    (
        "spaces/",
        &[
            ("description", Empty),
            ("id", Plain),
            ("name", Name("space")),
        ],
    ),
    (
        "static-routes/",
        &[
            ("destination", Id),
            ("gateway_ip", Address),
            ("id", Plain),
            ("metric", Plain),
            ("source", Id),
        ],
    ),
    (
        "subnets/",
        &[
            ("active_discovery", Plain),
            ("allow_dns", Plain),
            ("allow_proxy", Plain),
            ("cidr", Network),
            ("description", Empty),
            ("dns_servers", Each(&Address)),
            ("gateway_ip", Address),
            ("id", Plain),
            ("managed", Plain),
            ("name", Name("subnet")),
            ("rdns_mode", Plain),
            ("space", Name("space")),
            ("vlan", Id),
        ],
    ),
    (
        "tags/",
        &[
            ("comment", Empty),
            ("definition", Empty),
            ("kernel_opts", Empty),
            ("name", Name("tag")),
        ],
    ),
    (
        "vlans/",
        &[
            ("dhcp_on", Plain),
            ("external_dhcp", Address),
            ("fabric", Name("fabric")),
            ("fabric_id", Plain),
            ("id", Plain),
            ("mtu", Plain),
            ("name", Name("vlan")),
            ("primary_rack", SystemId),
            ("relay_vlan", Id),
            ("secondary_rack", SystemId),
            ("space", Name("space")),
            ("vid", Plain),
        ],
    ),
    (
        "zones/",
        &[
            ("description", Empty),
            ("id", Plain),
            ("name", Name("zone")),
        ],
    ),
];

pub(super) fn anonymize(region: &SavedRegion) -> SavedRegion {
    let subnets = region.list("subnets/").unwrap_or_default().iter();
    let networks: Vec<Value> = subnets
        .map(|subnet| subnet.fields()["cidr"].clone())
        .collect();
    let mut pseudonyms =
        Pseudonyms::with_remapped_subnets(networks.iter().filter_map(Value::as_str));
    let mut other = SavedRegion::default();
    for (path, fields) in LISTS {
        if let Some(objects) = region.list(path) {
            let objects = objects.iter().map(|object| {
                let mut anonymized = anonymize_fields(&mut pseudonyms, fields, &object.fields());
                anonymized.insert(
                    "resource_uri".to_owned(),
                    build_resource_uri(path, &anonymized).into(),
                );
                restore_maas_agent_name_from_annotations(&mut anonymized);
                SavedObject::from(anonymized)
            });
            other.insert(path, objects.collect());
        }
    }
    other
}

/// Builds the `resource_uri` of an object from its key.
fn build_resource_uri(list: &str, object: &Map<String, Value>) -> String {
    let (path, key) = match list {
        "tags/" | "zones/" => (list, "name"),
        "devices/" | "machines/" | "rackcontrollers/" => (list, "system_id"),
        "resourcepools/" => ("resourcepool/", "id"),
        _ => (list, "id"),
    };
    let key = match object.get(key) {
        Some(Value::String(name)) => name.clone(),
        key => key.map(Value::to_string).unwrap_or_default(),
    };
    format!("/MAAS/api/2.0/{path}{key}/")
}

fn anonymize_fields(
    pseudonyms: &mut Pseudonyms,
    fields: &[(&str, Rule)],
    object: &Map<String, Value>,
) -> Map<String, Value> {
    let fields = fields.iter().filter_map(|(name, rule)| {
        let value = rule.anonymize_value(pseudonyms, object.get(*name)?);
        Some(((*name).to_owned(), value))
    });
    fields.collect()
}

impl Rule {
    fn anonymize_value(&self, pseudonyms: &mut Pseudonyms, value: &Value) -> Value {
        match (self, value) {
            (Plain, Value::Number(_) | Value::Bool(_)) | (Id, Value::Number(_)) => value.clone(),
            (Id, Value::Object(object)) => {
                Plain.anonymize_value(pseudonyms, object.get("id").unwrap_or(&Value::Null))
            }
            (Fields(fields), Value::Object(object)) => {
                anonymize_fields(pseudonyms, fields, object).into()
            }
            (Each(rule), Value::Array(items)) => items
                .iter()
                .map(|item| rule.anonymize_value(pseudonyms, item))
                .collect(),
            (Annotations, Value::Object(annotations)) => {
                let annotations = annotations
                    .iter()
                    .filter_map(|(key, value)| Some((key.clone(), value.as_str()?.to_owned())));
                let annotations: BTreeMap<String, String> = annotations.collect();
                json!(pools::rename_annotations(&annotations, |name| pseudonyms
                    .pseudonym_for("machine-pool", name)))
            }
            (_, Value::String(text)) => self.anonymize_text(pseudonyms, text),
            _ => Value::Null,
        }
    }

    fn anonymize_text(&self, pseudonyms: &mut Pseudonyms, text: &str) -> Value {
        match self {
            Word(words) => json!(words.iter().find(|word| **word == text).or(words.first())),
            Name(kind) => pseudonyms.pseudonym_for(kind, text).into(),
            SystemId => pseudonyms.anonymize_system_id(text).into(),
            Address => pseudonyms.anonymize_ip(text).into(),
            Network => pseudonyms.anonymize_cidr(text).into(),
            Mac => pseudonyms.anonymize_mac(text).into(),
            Uuid => pseudonyms.anonymize_uuid(text).into(),
            Image => match text.split_once('/') {
                Some((system, series)) => {
                    let system = pseudonyms.pseudonym_for("system", system);
                    format!("{system}/{}", pseudonyms.pseudonym_for("image", series)).into()
                }
                None => pseudonyms.pseudonym_for("image", text).into(),
            },
            Kernels => {
                let words = text.split_inclusive(['/', ',']).filter(|word| {
                    is_architecture_or_kernel_name(word.trim_end_matches(['/', ',']))
                });
                let words: String = words.collect();
                words.trim_end_matches(['/', ',']).into()
            }
            DevicePath => {
                let (disk, part) = text.rsplit_once("-part").unwrap_or((text, ""));
                let disk = pseudonyms.pseudonym_for("device", disk);
                match part.parse::<u8>() {
                    Ok(part) => format!("/dev/{disk}-part{part}").into(),
                    Err(_) => format!("/dev/{disk}").into(),
                }
            }
            Empty => "".into(),
            Plain | Id | Annotations | Each(_) | Fields(_) => Value::Null,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// Returns lists that were recorded from a real MAAS, arranged as in a snapshot.
    fn load_recorded_maas_region() -> Map<String, Value> {
        let lists = [
            ("001-machines-all-initial", "machines/"),
            ("087-get-devices_", "devices/"),
            ("088-get-rackcontrollers_", "rackcontrollers/"),
            ("091-get-zones_", "zones/"),
            ("094-get-resourcepools_", "resourcepools/"),
            ("096-get-tags_", "tags/"),
            ("103-get-domains_", "domains/"),
            ("105-get-fabrics_", "fabrics/"),
            ("108-get-spaces_", "spaces/"),
            ("112-get-subnets_", "subnets/"),
            ("113-get-ipranges_", "ipranges/"),
            ("115-get-static-routes_", "static-routes/"),
            ("127-get-boot-resources_", "boot-resources/"),
        ];

        let folder = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../tests/recordings/maas-3.7.3"
        );
        let lists = lists.map(|(file, path)| {
            let text = std::fs::read(format!("{folder}/{file}.json")).unwrap();
            let mut exchange: Value = serde_json::from_slice(&text).unwrap();
            let list = exchange["response"]["json"].take();
            assert!(
                list.as_array().is_some_and(|list| !list.is_empty()),
                "{path}"
            );
            (path.to_owned(), list)
        });

        let mut region: Map<String, Value> = lists.into_iter().collect();
        let vlans = region["fabrics/"][0]["vlans"].take();
        region.insert("vlans/".to_owned(), vlans);
        region
    }

    fn anonymize_to_json_text(region: Map<String, Value>) -> String {
        anonymize(&region.into()).write()
    }

    fn collect_all_json_strings(value: &Value, found: &mut BTreeSet<String>) {
        match value {
            Value::String(text) => drop(found.insert(text.clone())),
            Value::Array(items) => items
                .iter()
                .for_each(|item| collect_all_json_strings(item, found)),
            Value::Object(fields) => fields
                .values()
                .for_each(|field| collect_all_json_strings(field, found)),
            _ => {}
        }
    }

    /// Rewrites every string with `write`, and adds an unknown field to every object.
    fn replace_strings_with_test_markers(
        value: &mut Value,
        write: &mut impl FnMut(&str) -> String,
    ) {
        match value {
            Value::String(text) => *text = write(text),
            Value::Array(items) => items
                .iter_mut()
                .for_each(|item| replace_strings_with_test_markers(item, write)),
            Value::Object(fields) => {
                fields
                    .values_mut()
                    .for_each(|field| replace_strings_with_test_markers(field, write));
                fields.insert(write("later"), write("").into());
            }
            _ => {}
        }
    }

    #[test]
    fn anonymization_removes_all_user_text() {
        // `_` stands for the secret and `~` for the original text. The forms imitate user input and MAAS names.
        for form in [
            "_",
            "~_",
            "_~",
            "_ ~",
            "~/_",
            "_/~",
            "~,_",
            "~-_",
            "_.~",
            "~:_",
            "/dev/_-part1",
            "_@firma.test",
            "52:54:00:_",
            "ubuntu/_",
            "10.0.0._",
            "palette-maas._",
            "ga-_",
            "eth_",
            "sd_",
        ] {
            let mut region = Value::Object(load_recorded_maas_region());
            let mut number = 0;
            replace_strings_with_test_markers(&mut region, &mut |text| {
                number += 1;
                form.replace('_', &format!("secret{number}"))
                    .replace('~', text)
            });
            // The list names are unchanged.
            let Value::Object(seeded) = region else {
                unreachable!();
            };
            let text = anonymize_to_json_text(seeded);
            let found = text
                .find("secret")
                .map(|at| &text[at.saturating_sub(80)..at + 20]);
            assert_eq!(found, None, "{form}");
            assert!(text.len() > 50_000 && !text.contains("firma"), "{form}");
        }
    }

    #[test]
    fn anonymization_keeps_only_non_identifying_names() {
        let region = load_recorded_maas_region();
        let (mut before, mut after) = (BTreeSet::new(), BTreeSet::new());
        collect_all_json_strings(&Value::Object(region.clone()), &mut before);
        collect_all_json_strings(
            &serde_json::from_str(&anonymize_to_json_text(region)).unwrap(),
            &mut after,
        );

        let stayed: Vec<&String> = before.intersection(&after).collect();
        // Skip kernel lists, which are one string for each image, and resource URIs.
        let is_word = |text: &str| !text.contains(",ga-") && !text.starts_with("/MAAS/api/2.0/");
        let stayed = stayed.into_iter().filter(|text| is_word(text));
        let stayed: Vec<&str> = stayed.map(|text| &**text).collect();

        let public = [
            "",
            "/",
            "/boot",
            "/boot/efi",
            "7200rpm",
            "GPT",
            "Synced",
            "Uploaded",
            "amd64/ga-22.04",
            "amd64/ga-24.04",
            "amd64/generic",
            "arm64/ga-22.04",
            "arm64/ga-24.04",
            "arm64/generic",
            "auto",
            "centos/centos70",
            "custom",
            "default",
            "dynamic",
            "eth0",
            "eth1",
            "ext4",
            "fat32",
            "generic",
            "ipmi",
            "jammy",
            "link_up",
            "maas",
            "manual",
            "off",
            "on",
            "physical",
            "pxe",
            "redfish",
            "reserved",
            "rotary",
            "sata",
            "sda",
            "sdb",
            "ssd",
            "ubuntu",
            "ubuntu/jammy",
            "ubuntu/noble",
            "uefi",
            "unknown",
            "untagged",
            "virsh",
            "virtual",
        ];
        assert_eq!(stayed, public);
    }

    #[test]
    fn anonymization_preserves_references_between_objects() {
        let text = anonymize_to_json_text(load_recorded_maas_region());
        let region: Value = serde_json::from_str(&text).unwrap();
        let ids = |path: &str| {
            let objects = region[path].as_array().unwrap().iter();
            objects
                .map(|object| object["id"].clone())
                .collect::<Vec<_>>()
        };
        let (zones, subnets) = (ids("zones/"), ids("subnets/"));
        let tags: Vec<&Value> = region["tags/"]
            .as_array()
            .unwrap()
            .iter()
            .map(|tag| &tag["name"])
            .collect();

        for machine in region["machines/"].as_array().unwrap() {
            assert!(zones.contains(&machine["zone"]["id"]), "{machine}");
            assert!(
                machine["tag_names"]
                    .as_array()
                    .unwrap()
                    .iter()
                    .all(|tag| tags.contains(&tag))
            );

            for link in machine["interface_set"]
                .as_array()
                .unwrap()
                .iter()
                .flat_map(|interface| interface["discovered"].as_array().unwrap())
            {
                let place = subnets
                    .iter()
                    .position(|id| *id == link["subnet"]["id"])
                    .unwrap();
                let subnet = region["subnets/"][place]["cidr"].as_str().unwrap();
                let network = subnet.trim_end_matches("0/24");
                assert!(
                    link["ip_address"].as_str().unwrap().starts_with(network),
                    "{link} in {subnet}"
                );
            }
        }
    }
}
