//! Revision hashes of node configurations. They are stored on machines, so an unchanged document must keep its
//! revisions in every release.

use serde::Serialize;
use serde_json::Value;

use super::fields::{CLUSTER_FIELDS, Field, Replaces};
use super::normalize::{pack_values_for_revision, ssh_key};
use super::pool_overrides::normalize_override;
use super::{ClusterDocument, ClusterProfile, GatewayDocument, MachineRequirements};
use crate::prelude::*;
use crate::{ManagedBy, Rev, Taint, Version, canonical_json};

/// The settings whose change replaces a node. Tests check them against the field table.
#[derive(Serialize)]
pub(super) struct Template {
    image: Option<String>,
    pub(super) kubernetes_version: Option<Version>,
    cluster_profile: Option<ClusterProfile>,
    ssh_keys: BTreeSet<String>,
    ntp_servers: BTreeSet<String>,
    machines: MachineRequirements,
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    on_vm_hosts: bool,
    #[serde(flatten)]
    others: BTreeMap<&'static str, Value>,
}

/// Fields that every revision includes. Other node-replacing fields come from the field table, and are included only
/// when set.
const ALWAYS_HASHED_FIELDS: [&str; 5] = [
    "/image",
    "/kubernetes_version",
    "/cluster_profile",
    "/ssh_keys",
    "/ntp_servers",
];

fn other_node_replacing_fields(document: &ClusterDocument) -> BTreeMap<&'static str, Value> {
    let is_other = |field: &&Field| {
        field.replaces(document.managed_by) == Replaces::All
            && !ALWAYS_HASHED_FIELDS
                .iter()
                .any(|prefix| field.path.starts_with(prefix))
    };
    let mut fields = CLUSTER_FIELDS.iter().filter(is_other).peekable();
    if fields.peek().is_none() {
        return BTreeMap::new();
    }
    let json = serde_json::to_value(document).unwrap_or_default();
    let set = fields.filter_map(|field| {
        // A field inside a list is reported as the whole list.
        let whole = field.path.split("/*").next()?;
        let value = json.pointer(whole)?;
        let is_set = !(value.is_null() || value == "" || value == &Value::Array(Vec::new()));
        is_set.then(|| (whole, value.clone()))
    });
    set.collect()
}

impl Template {
    pub(super) fn from_cluster_document(
        document: &ClusterDocument,
        machines: &MachineRequirements,
        on_vm_hosts: bool,
    ) -> Self {
        Self {
            image: document.image.clone(),
            kubernetes_version: document.kubernetes_version,
            cluster_profile: if document.managed_by == ManagedBy::ClusterApi {
                None
            } else {
                document.cluster_profile.as_ref().map(normalize_profile)
            },
            ssh_keys: document.ssh_keys.iter().map(|key| ssh_key(key)).collect(),
            ntp_servers: document.ntp_servers.iter().cloned().collect(),
            machines: normalize_requirements(document.managed_by, machines),
            on_vm_hosts,
            others: other_node_replacing_fields(document),
        }
    }

    pub(super) fn from_gateway_document(document: &GatewayDocument) -> Self {
        Self {
            image: None,
            kubernetes_version: document.kubernetes_version,
            cluster_profile: None,
            ssh_keys: document.ssh_keys.iter().map(|key| ssh_key(key)).collect(),
            ntp_servers: document.ntp_servers.iter().cloned().collect(),
            machines: normalize_requirements(document.managed_by, &document.machines),
            on_vm_hosts: false,
            others: BTreeMap::new(),
        }
    }

    /// Adds one of a pool's overrides. Without one, the field is absent from the hash, as in stored revisions.
    pub(super) fn with_override(mut self, field: &'static str, text: Option<&str>) -> Self {
        let text = text.map(normalize_override).filter(|text| !text.is_empty());
        self.others.extend(text.map(|text| (field, text.into())));
        self
    }

    pub(super) fn revision(&self) -> Rev {
        revision(self)
    }
}

/// Normalizes a cluster profile: pack values are made canonical, and packs are sorted by name.
fn normalize_profile(profile: &ClusterProfile) -> ClusterProfile {
    let mut profile = profile.clone();
    profile
        .version
        .take_if(|version| version == super::LATEST_VERSION);
    for pack in &mut profile.packs {
        pack.values = Some(pack_values_for_revision(
            pack.values.as_deref().unwrap_or_default(),
        ));
        pack.omit_empty_values();
    }
    profile.packs.stable_sort_by(|a, b| a.name.cmp(&b.name));
    profile
}

/// Normalizes machine constraints. Zones are omitted for the engine, which checks each node's zone itself. Palette
/// replaces the whole pool when its zones change.
fn normalize_requirements(by: ManagedBy, machines: &MachineRequirements) -> MachineRequirements {
    let mut machines = machines.clone();
    machines.spread_by = None;
    if by == ManagedBy::Engine {
        machines.availability_zones.clear();
    }
    for list in [&mut machines.availability_zones, &mut machines.tags] {
        list.sort();
        list.dedup();
    }
    machines
}

/// The settings that can be applied to a running node.
#[derive(Serialize)]
struct InPlace<'a> {
    labels: &'a BTreeMap<String, String>,
    taints: Vec<&'a Taint>,
    allow_workloads: bool,
}

pub(super) fn hash_in_place_settings(
    labels: &BTreeMap<String, String>,
    taints: &[Taint],
    allow_workloads: bool,
) -> Rev {
    let mut taints: Vec<&Taint> = taints.iter().collect();
    taints.stable_sort_by_key(|t| (&t.key, &t.effect, &t.value));
    revision(&InPlace {
        labels,
        taints,
        allow_workloads,
    })
}

/// Returns a hash of the value that is stable across platforms and releases: the 64-bit FNV-1a of its canonical JSON,
/// in hexadecimal.
pub fn revision(value: &impl Serialize) -> Rev {
    let text = canonical_json(value).unwrap_or_default();
    let hash = text.bytes().fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    });
    format!("{hash:016x}")
}
