//! Everything that MAAS stores, and the parts of it that each kind of request may change.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::Value;
use testbed::Region;

use crate::differences::{Difference, differences, items};
use crate::requests::{Kind, Write};

/// The name of the tag, annotation, label and taint that other people add.
pub(crate) const OWN_KEY: &str = "storage-team";
/// The text that they add to descriptions and comments.
pub(crate) const OWN_TEXT: &str = "rack-12";
pub(crate) const MAINTENANCE: &str = "maintenance";

#[derive(Clone, Default)]
pub(crate) struct RegionState {
    nodes: BTreeMap<String, (Vec<u8>, Value)>,
    /// The other objects with their version. They seldom change, so a state shares them with its predecessor.
    objects: Option<(u64, Arc<Value>)>,
}

impl RegionState {
    /// Reads the state that follows this one.
    pub(crate) fn next(&self, region: &Region) -> Self {
        let version = region.objects_version();
        let known = self.objects.clone().filter(|(it, _)| *it == version);
        Self {
            nodes: region.stored_nodes(),
            objects: known.or_else(|| Some((version, Arc::new(region.stored_objects())))),
        }
    }

    /// Returns the differences below `machines/SYSTEM_ID` and `KIND/NAME`.
    pub(crate) fn differences(&self, after: &Self) -> Vec<Difference> {
        let ids = BTreeSet::from_iter(self.nodes.keys().chain(after.nodes.keys()));
        let changed = ids
            .into_iter()
            .filter(|id| self.nodes.get(*id) != after.nodes.get(*id));
        let mut found = Vec::from_iter(
            changed.flat_map(|id| differences(&["machines", id], &self.node(id), &after.node(id))),
        );

        if let (Some((old, before)), Some((new, after))) = (&self.objects, &after.objects)
            && old != new
        {
            found.extend(differences(&[], before, after));
        }
        found
    }

    fn node(&self, system_id: &str) -> Value {
        let Some((shown, omitted)) = self.nodes.get(system_id) else {
            return Value::Null;
        };
        let mut node: Value = serde_json::from_slice(shown).unwrap();
        let tags = items(&node["tag_names"]).map(|it| (it.as_str().unwrap(), true));
        node["tag_names"] = Value::from_iter(tags);
        node.as_object_mut()
            .unwrap()
            .extend(omitted.as_object().unwrap().clone());
        node
    }
}

/// The fields in which MAAS reports what a machine is doing.
const PROGRESS: &[&str] = &[
    "status",
    "status_name",
    "status_message",
    "status_action",
    "power_state",
];
const OWNERSHIP: &[&str] = &["owner", "agent_name"];
const INSTALLATION: &[&str] = &[
    "osystem",
    "distro_series",
    "hwe_kernel",
    "min_hwe_kernel",
    "netboot",
    "ephemeral_deploy",
    "current_installation_result_id",
    "error_description",
];
const ADDRESSES: &[&str] = &[
    "ip_addresses",
    "interface_set",
    "boot_interface",
    "default_gateways",
];
const STORAGE: &[&str] = &[
    "blockdevice_set",
    "physicalblockdevice_set",
    "storage",
    "boot_disk",
];
const TEST_RESULTS: &[&str] = &[
    "current_testing_result_id",
    "testing_status",
    "testing_status_name",
    "memory_test_status",
    "storage_test_status",
    "storage_test_status_name",
    "memory_test_status_name",
];

/// Returns the fields of its own machine that MAAS changes as part of an operation.
const fn fields_changed_by(kind: Kind) -> &'static [&'static [&'static str]] {
    match kind {
        Kind::Allocate => &[PROGRESS, OWNERSHIP, STORAGE],
        Kind::Deploy => &[PROGRESS, INSTALLATION, ADDRESSES],
        Kind::Release | Kind::MarkBroken => {
            &[PROGRESS, OWNERSHIP, INSTALLATION, ADDRESSES, STORAGE]
        }
        Kind::MarkFixed => &[PROGRESS, INSTALLATION],
        Kind::PowerOff | Kind::PowerOn => &[PROGRESS],
        Kind::Test | Kind::OverrideTests => &[PROGRESS, TEST_RESULTS],
        Kind::HideDisk => &[STORAGE],
        // MAAS turns a missing value into an empty one when it saves a machine.
        Kind::UpdateMachine => &[&["min_hwe_kernel"]],
        _ => &[],
    }
}

/// Whether a text has kept what other people wrote.
fn keeps_own_text(difference: &Difference) -> bool {
    let has_text = |it: &Value| it.as_str().is_some_and(|it| it.contains(OWN_TEXT));
    has_text(&difference.after) || !has_text(&difference.before)
}

/// Whether a write may make this change in MAAS. `maintained` is the machine whose maintenance the command begins or
/// ends.
pub(crate) fn is_named(write: &Write, difference: &Difference, maintained: Option<&str>) -> bool {
    let is_target = |id: &str| write.system_id.as_deref() == Some(id);
    let is_our_name = |name: &str| name.starts_with("palette-maas");

    match (write.kind, difference.segments().as_slice()) {
        (Kind::Annotate, ["machines", id, "workload_annotations" | "owner_data", key]) => {
            let is_restored =
                *key == OWN_KEY && difference.before.is_null() && difference.after == OWN_TEXT;
            is_target(id) && (is_our_name(key) || is_restored)
        }
        // MAAS clears them. The checker of machine pools requires that a redeployed machine gets them back.
        (
            Kind::Release | Kind::MarkBroken,
            ["machines", id, "workload_annotations" | "owner_data", _],
        ) => is_target(id) && difference.after.is_null(),
        (Kind::UpdateMachine, ["machines", id, "description"]) => {
            is_target(id) && keeps_own_text(difference)
        }
        (Kind::Tag, ["machines", id, "tag_names", MAINTENANCE]) => maintained == Some(id),
        (Kind::Tag, ["machines", _, "tag_names", tag]) => is_our_name(tag),
        (Kind::Tag, ["tags", MAINTENANCE, _]) => maintained.is_some(),
        // The comment ends with its tag.
        (Kind::Tag, ["tags", tag, _]) => {
            is_our_name(tag) && (keeps_own_text(difference) || difference.after.is_null())
        }
        (Kind::File, ["files", uri, _]) => uri
            .split_once("/files/")
            .is_some_and(|(_, name)| is_our_name(name)),
        (Kind::Address, ["ipaddresses", ..]) => true,
        (kind, ["machines", id, field, ..]) => {
            is_target(id) && fields_changed_by(kind).iter().any(|it| it.contains(field))
        }
        _ => false,
    }
}
