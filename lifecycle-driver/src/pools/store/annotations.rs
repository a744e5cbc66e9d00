//! What is written on a machine in MAAS: whose it is, and what has become of it.

use std::collections::BTreeMap;

use lifecycle_core::{Millis, Owner};
use maas_client::Machine;

use crate::pools::service::annotation::masked_service_annotation;
use crate::status::resources::Holder;

pub(crate) use crate::status::resources::NODE_ANNOTATION;

/// How the names of all notes begin.
pub(super) const PREFIX: &str = "palette-maas.";
/// What it was made from.
pub(crate) const REVISION: &str = "palette-maas.revision";
/// When it was allocated.
pub(crate) const CREATED: &str = "palette-maas.created";
/// Since when it is tested before its deployment.
pub(crate) const TESTED: &str = "palette-maas.tested";
/// When its deployment began.
pub(crate) const STARTED: &str = "palette-maas.started";
/// When it was first deployed.
pub(crate) const JOINED: &str = "palette-maas.joined";
/// It has joined as a worker of a Kubernetes cluster.
pub(crate) const WORKER: &str = "palette-maas.worker";
/// It was never one of the pool's own before, so that nothing on it is worth coming back to until it is deployed.
pub(crate) const NEW: &str = "palette-maas.new";
/// Its pool kept no disk when it took it: MAAS lists all that it has.
pub(crate) const NOTHING_KEPT: &str = "palette-maas.nothing-kept";
/// How its disks are erased when nothing describes its pool any more.
pub(crate) const ERASE: &str = "palette-maas.erase";
/// Since when it is on its way out.
pub(crate) const LEAVING: &str = "palette-maas.leaving";
/// When all pools were complete for the first time.
pub(crate) const COMPLETE: &str = "palette-maas.complete";
/// Since when an operator wants it to leave.
pub(crate) const REMOVED: &str = "palette-maas.removed";
/// Which machines an operator has let its pools take again, and when.
pub(crate) const READMITTED: &str = "palette-maas.readmitted";
/// Since when nobody changes anything of its pools.
pub(crate) const PAUSED: &str = "palette-maas.paused";
/// When an operator had its pools go on.
pub(crate) const RESUMED: &str = "palette-maas.resumed";
/// Which program took it, or lets it go.
pub(crate) const BY: &str = "palette-maas.by";
/// When that program last said that it still lets the machine go.
pub(crate) const RENEWED: &str = "palette-maas.renewed";
/// What that program carries out: a short text that only an equal document has.
pub(super) const DOCUMENT: &str = "palette-maas.document";
/// The agreement under which it was taken.
pub(crate) const AGREED: &str = "palette-maas.agreed";
/// Which sizes the pools may have, and which they were given without their document.
pub(crate) const SIZES: &str = "palette-maas.sizes";
/// The automatic IP addresses that the installed system uses, separated by spaces.
pub(crate) const ADDRESSES: &str = "palette-maas.addresses";
/// IP addresses that are reserved in MAAS because the installed system still uses them, separated by spaces.
pub(crate) const RESERVED_ADDRESSES: &str = "palette-maas.reserved-addresses";
/// What the engine has to remember.
pub(super) const MEMORY: &str = "palette-maas.memory";

/// The name by which MAAS finds the machines of these pools.
pub(crate) fn agent_name(name: &str) -> String {
    format!("palette-maas.{name}")
}

/// Whose a machine is.
pub(crate) fn parse_owner(annotations: &BTreeMap<String, String>) -> Option<Owner> {
    let mut parts = annotations
        .get(NODE_ANNOTATION)?
        .splitn(3, '/')
        .map(str::to_owned);
    Some(Owner {
        cluster: parts.next()?,
        pool: parts.next(),
        node: parts.next(),
    })
}

/// What is noted on a machine of machine pools, with other names for documents, pools and nodes, and without anything else but moments.
#[must_use]
pub fn rename_annotations(
    notes: &BTreeMap<String, String>,
    mut rename: impl FnMut(&str) -> String,
) -> BTreeMap<String, String> {
    let mut renamed = BTreeMap::new();
    for (key, note) in notes {
        if key == NODE_ANNOTATION {
            let parts: Vec<String> = note.splitn(3, '/').map(&mut rename).collect();
            renamed.insert(key.clone(), parts.join("/"));
        } else if key.starts_with(PREFIX) && note.parse::<Millis>().is_ok() {
            renamed.insert(key.clone(), note.clone());
        }
    }
    renamed
}

pub(crate) fn parse_timestamp(annotations: &BTreeMap<String, String>, key: &str) -> Option<Millis> {
    annotations.get(key)?.parse().ok()
}

/// The same as others read it off the machine.
pub(crate) fn to_holder(owner: &Owner) -> Holder {
    let parts = [
        Some(&owner.cluster),
        owner.pool.as_ref(),
        owner.node.as_ref(),
    ];
    let parts: Vec<&str> = parts.into_iter().flatten().map(|part| &**part).collect();
    Holder {
        owner: None,
        annotations: BTreeMap::from([(NODE_ANNOTATION.to_owned(), parts.join("/"))]),
    }
}

/// What the tag of a pool's machines says, until somebody writes something else.
pub(crate) const POOL_COMMENT: &str = "These machines belong to a pool, and come back to it";

/// The tag of a pool's machines.
pub(crate) fn pool_tag(name: &str, pool: &str) -> String {
    format!("palette-maas_{name}_{pool}")
}

/// The pool that is noted on a machine; empty if there is none.
pub(crate) fn annotated_pool(machine: &Machine) -> String {
    let owner = parse_owner(&machine.workload_annotations);
    owner.and_then(|owner| owner.pool).unwrap_or_default()
}

/// The key of the note. The comment of a release has it, too: MAAS keeps that when the notes are gone.
pub(crate) const REPAIR: &str = "palette-maas.repair";
/// Why a machine is marked as broken once it has left its pool.
pub(crate) const BROKEN: &str = "palette-maas.broken";
/// So long a machine that was removed is not taken again.
pub(crate) const EXCLUSION_MS: Millis = 7 * 86_400_000;

/// The tag of pools that are paused and have no machines on which that could be written.
pub(crate) fn pause_tag(name: &str) -> String {
    format!("palette-maas-paused_{name}")
}

/// Notes as the comment of a call, which MAAS keeps among its events when the notes are gone.
pub(crate) fn format_comment(notes: &[(&str, String)]) -> String {
    let notes = notes.iter().map(|(key, value)| {
        let value = value.replace(' ', "@");
        format!("{key}={value}")
    });
    notes.collect::<Vec<_>>().join(" ")
}

impl DeploymentRecord {
    pub(crate) fn to_comment(&self) -> String {
        format_comment(&[
            (NODE_ANNOTATION, self.node.clone()),
            (REVISION, self.revision.clone()),
        ])
    }

    pub(crate) fn from_event(description: &str) -> Option<Self> {
        Some(Self {
            node: parse_comment(description, NODE_ANNOTATION)?,
            revision: parse_comment(description, REVISION)?,
        })
    }
}

/// One of these notes, read off the description of the event: `(user) - comment`.
pub(crate) fn parse_comment(description: &str, key: &str) -> Option<String> {
    let mut words = description.split(' ');
    let value = words.find_map(|word| word.strip_prefix(key)?.strip_prefix('='))?;
    Some(value.replace('@', " "))
}

/// What a machine was deployed as. It goes with the deployment as its comment, so that the notes can be written again if a program ends before it wrote
/// them, or somebody takes them away.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DeploymentRecord {
    /// As in the note: `document/pool/node`.
    pub(crate) node: String,
    pub(crate) revision: String,
}

/// The annotations that hold the state of machine pools. None of them holds a value from a parameter or from user data.
const SNAPSHOT_KEYS: &[&str] = &[
    ADDRESSES,
    AGREED,
    BY,
    COMPLETE,
    CREATED,
    DOCUMENT,
    ERASE,
    JOINED,
    LEAVING,
    MEMORY,
    NEW,
    NODE_ANNOTATION,
    NOTHING_KEPT,
    PAUSED,
    READMITTED,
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
];

/// Returns the annotations that a simulated region needs to show the same machine pools.
///
/// Any other annotation may hold a secret and is dropped. The parameters of a `service` call are masked.
#[must_use]
pub fn snapshot_annotations(annotations: &BTreeMap<String, String>) -> BTreeMap<String, String> {
    let mut state = annotations.clone();
    state.retain(|key, _| SNAPSHOT_KEYS.contains(&&**key));
    let service = masked_service_annotation(annotations);
    state.extend(service.map(|(key, value)| (key.to_owned(), value)));
    state
}
