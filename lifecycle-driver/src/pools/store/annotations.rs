//! The keys and formats of the workload annotations, tags and event comments that store the state of machine pools.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Erase, Millis, Owner};

use super::service_annotation::masked_job_annotation;
use crate::status::created_resources::Holder;

pub(super) use crate::status::created_resources::NODE_ANNOTATION;
pub(super) use crate::status::repairs::{BROKEN, REPAIR, RETIRING};

pub(super) const PREFIX: &str = "palette-maas.";
/// The revision of the pool's template that was deployed.
pub(super) const REVISION: &str = "palette-maas.revision";
/// The revision of a machine that does not match its pool. No pool has it, so the machine is outdated.
pub(crate) const UNMATCHED_REVISION: &str = "adopted";
/// When the machine was allocated.
pub(super) const CREATED: &str = "palette-maas.created";
/// When it was adopted. Absent if its pool deployed it.
pub(super) const ADOPTED: &str = "palette-maas.adopted";
/// The former value of [`NODE_ANNOTATION`] on a machine that has left its pool, but may still have its agent name.
pub(super) const DISOWNED: &str = "palette-maas.disowned";
/// When its tests before deployment started.
pub(crate) const TESTED: &str = "palette-maas.tested";
/// When its deployment started.
pub(super) const STARTED: &str = "palette-maas.started";
/// When it first became ready.
pub(super) const JOINED: &str = "palette-maas.joined";
/// Present if `after_deploy` has been started although its Node still had a start-up taint.
pub(super) const EARLY_HOOK: &str = "palette-maas.early-hook";
/// Present from the cancellation of its release until the `after_deploy` hook has run again.
pub(super) const REJOINING: &str = "palette-maas.rejoining";
/// Present if it joined a Kubernetes cluster.
pub(super) const WORKER: &str = "palette-maas.worker";
/// Present if it has not belonged to its `same_machine` pool before, so it has no data to preserve until it is ready.
pub(super) const NEW: &str = "palette-maas.new";
/// Present if its pool preserved no disks at its allocation, so MAAS lists all of its disks.
pub(super) const NOTHING_KEPT: &str = "palette-maas.nothing-kept";
/// A copy of its list of kept disks, as JSON. Present if its pool has `same_machine`.
pub(super) const PROTECTION: &str = "palette-maas.protection";
/// How to erase its disks if no document describes its pool at its release.
pub(super) const ERASE: &str = "palette-maas.erase";
/// When its drain started.
pub(super) const LEAVING: &str = "palette-maas.leaving";
/// The part of that drain in which Kubernetes could not be reached.
pub(super) const DRAIN_PAUSE: &str = "palette-maas.drain-pause";
/// When all pools were first complete.
pub(super) const COMPLETE: &str = "palette-maas.complete";
/// When an operator or a repair marked it for replacement.
pub(super) const REMOVED: &str = "palette-maas.removed";
/// The machines that an operator has readmitted, as `system_id=timestamp` separated by spaces.
pub(super) const READMITTED: &str = "palette-maas.readmitted";
/// When its pools were paused.
pub(super) const PAUSED: &str = "palette-maas.paused";
/// When its pools were resumed.
pub(super) const RESUMED: &str = "palette-maas.resumed";
/// The controller that allocated it or is draining it.
pub(super) const BY: &str = "palette-maas.by";
/// When that controller last renewed its lease.
pub(super) const RENEWED: &str = "palette-maas.renewed";
/// The fingerprint of that controller's document.
pub(super) const DOCUMENT: &str = "palette-maas.document";
/// The ID of the saved plan under which it was allocated.
pub(super) const SAVED_PLAN_ID: &str = "palette-maas.agreed";
/// The bounds and size overrides of the pools, as JSON.
pub(super) const SIZES: &str = "palette-maas.sizes";
/// The automatic IP addresses that the installed system uses, separated by spaces.
pub(super) const ADDRESSES: &str = "palette-maas.addresses";
/// IP addresses that are reserved in MAAS because the installed system still uses them, separated by spaces.
pub(super) const RESERVED_ADDRESSES: &str = "palette-maas.reserved-addresses";
/// The system IDs of all machines of the document, separated by spaces. It finds a member that has lost its agent name and
/// its tags.
pub(super) const MEMBERS: &str = "palette-maas.members";
/// A timestamp and the engine's memory as JSON.
pub(super) const MEMORY: &str = "palette-maas.memory";
/// The initial comment of a pool's tag. It is never compared.
pub(crate) const POOL_COMMENT: &str =
    "Reserves these machines for a machine pool. Managed by palette-maas.";
/// The comment of the tag that finds adopted members.
pub(crate) const ADOPTION_COMMENT: &str =
    "Finds the adopted machines of machine pools. Managed by palette-maas.";
/// Identifies the maintenance tag, and the free machines that were marked broken, as the driver's work. Every release
/// compares this exact text, so it must not be reworded.
pub(crate) const MAINTENANCE_COMMENT: &str =
    "Somebody works on these machines: they are left alone";

/// The annotations that hold the state of machine pools. None of them holds a value from a parameter or from user data.
const SNAPSHOT_KEYS: &[&str] = &[
    ADDRESSES,
    ADOPTED,
    DISOWNED,
    SAVED_PLAN_ID,
    BY,
    COMPLETE,
    CREATED,
    DOCUMENT,
    DRAIN_PAUSE,
    EARLY_HOOK,
    ERASE,
    JOINED,
    LEAVING,
    MEMORY,
    NEW,
    NODE_ANNOTATION,
    NOTHING_KEPT,
    PAUSED,
    READMITTED,
    REJOINING,
    REMOVED,
    RENEWED,
    RESERVED_ADDRESSES,
    RESUMED,
    REVISION,
    SIZES,
    STARTED,
    TESTED,
    WORKER,
    BROKEN,
    REPAIR,
    RETIRING,
];

pub(crate) fn agent_name(name: &str) -> String {
    format!("palette-maas.{name}")
}

pub(crate) fn parse_owner(annotations: &BTreeMap<String, String>) -> Option<Owner> {
    let value = annotations.get(NODE_ANNOTATION)?;
    let mut parts = value.splitn(3, '/').map(str::to_owned);
    Some(Owner {
        cluster: parts.next()?,
        pool: parts.next(),
        node: parts.next(),
    })
}

/// Returns a machine pool member's annotations with the document, pool and node names passed through `rename`.
///
/// Timestamps are copied. All other annotations are dropped.
#[must_use]
pub fn rename_annotations(
    annotations: &BTreeMap<String, String>,
    mut rename: impl FnMut(&str) -> String,
) -> BTreeMap<String, String> {
    let mut renamed = BTreeMap::new();
    for (key, value) in annotations {
        if key == NODE_ANNOTATION {
            let parts: Vec<String> = value.splitn(3, '/').map(&mut rename).collect();
            renamed.insert(key.clone(), parts.join("/"));
        } else if key.starts_with(PREFIX) && value.parse::<Millis>().is_ok() {
            renamed.insert(key.clone(), value.clone());
        }
    }
    renamed
}

/// Returns the value of `erase` in a document.
pub(crate) const fn erase_name(erase: Erase) -> &'static str {
    match erase {
        Erase::None => "none",
        erase => erase_annotation(erase),
    }
}

/// Returns the value of [`ERASE`]. An empty value removes the annotation.
pub(super) const fn erase_annotation(erase: Erase) -> &'static str {
    match erase {
        Erase::None => "",
        Erase::Quick => "quick",
        Erase::Secure => "secure",
    }
}

pub(crate) fn parse_timestamp(annotations: &BTreeMap<String, String>, key: &str) -> Option<Millis> {
    annotations.get(key)?.parse().ok()
}

pub(crate) fn to_resource_owner(owner: &Owner) -> Holder {
    let mut parts = vec![owner.cluster.as_str()];
    parts.extend(owner.pool.iter().chain(&owner.node).map(String::as_str));
    Holder {
        owner: None,
        annotations: BTreeMap::from([(NODE_ANNOTATION.to_owned(), parts.join("/"))]),
    }
}

pub(crate) fn pool_tag(name: &str, pool: &str) -> String {
    format!("palette-maas_{name}_{pool}")
}

/// Returns the tag that finds adopted members, which lack the agent name. The tag never proves membership.
pub(crate) fn adoption_tag(name: &str) -> String {
    format!("palette-maas-adopted_{name}")
}

/// Returns the tag that records a pause.
pub(crate) fn pause_tag_name(name: &str) -> String {
    format!("palette-maas-paused_{name}")
}

/// Encodes annotations as a request comment, which stays in the MAAS event log after the annotations are gone.
pub(crate) fn encode_event_comment(annotations: &[(&str, String)]) -> String {
    let annotations = annotations.iter().map(|(key, value)| {
        let value = value.replace(' ', "@");
        format!("{key}={value}")
    });
    annotations.collect::<Vec<_>>().join(" ")
}

/// Reads one annotation from an event description of the form `(user) - comment`.
pub(crate) fn parse_event_comment(description: &str, key: &str) -> Option<String> {
    let mut tokens = description.split(' ');
    let value = tokens.find_map(|word| word.strip_prefix(key)?.strip_prefix('='))?;
    Some(value.replace('@', " "))
}

/// The comment of a deployment. It restores annotations that a controller did not get to write, or that were removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DeployComment {
    /// `document/pool/node`.
    pub(crate) node: String,
    pub(crate) revision: String,
}

impl DeployComment {
    pub(crate) fn to_comment(&self) -> String {
        encode_event_comment(&[
            (NODE_ANNOTATION, self.node.clone()),
            (REVISION, self.revision.clone()),
        ])
    }

    pub(crate) fn from_event(description: &str) -> Option<Self> {
        Some(Self {
            node: parse_event_comment(description, NODE_ANNOTATION)?,
            revision: parse_event_comment(description, REVISION)?,
        })
    }
}

/// Returns the annotations that a simulated region needs to show the same machine pools.
///
/// Any other annotation may hold a secret and is dropped. The parameters of a `service` call are masked.
#[must_use]
pub fn snapshot_annotations(annotations: &BTreeMap<String, String>) -> BTreeMap<String, String> {
    let mut allowed = annotations.clone();
    allowed.retain(|key, _| SNAPSHOT_KEYS.contains(&&**key));
    let service = masked_job_annotation(annotations);
    allowed.extend(service.map(|(key, value)| (key.to_owned(), value)));
    allowed
}

pub(super) fn parse_addresses(
    annotations: &BTreeMap<String, String>,
    key: &str,
) -> BTreeSet<String> {
    let addresses = annotations
        .get(key)
        .into_iter()
        .flat_map(|list| list.split_whitespace());
    addresses.map(str::to_owned).collect()
}

/// Returns the argument of `set-workload-annotations` with which a user assigns a machine to a pool.
pub(crate) fn assignment_argument(document: &str, hostname: &str) -> String {
    format!("{NODE_ANNOTATION}={document}/POOL/{hostname}")
}
