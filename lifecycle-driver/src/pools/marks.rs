//! What is written on a machine in MAAS: whose it is, and what has become of it.

pub(super) use crate::status::resources::NODE_ANNOTATION;

use std::collections::BTreeMap;

use lifecycle_core::{Millis, Owner};
use maas_client::Machine;

use crate::status::resources::Holder;

/// How the names of all notes begin.
pub(super) const OURS: &str = "palette-maas.";

/// What it was made from.
pub(super) const REVISION: &str = "palette-maas.revision";
/// When it was allocated.
pub(super) const CREATED: &str = "palette-maas.created";
/// Since when it is tested before its deployment.
pub(super) const TESTED: &str = "palette-maas.tested";
/// When its deployment began.
pub(super) const STARTED: &str = "palette-maas.started";
/// When it was first deployed.
pub(super) const JOINED: &str = "palette-maas.joined";
/// It has joined as a worker of a Kubernetes cluster.
pub(super) const WORKER: &str = "palette-maas.worker";
/// It was never one of the pool's own before, so that nothing on it is worth coming back to until it is deployed.
pub(super) const NEW: &str = "palette-maas.new";
/// Its pool kept no disk when it took it: MAAS lists all that it has.
pub(super) const NOTHING_KEPT: &str = "palette-maas.nothing-kept";
/// How its disks are erased when nothing describes its pool any more.
pub(super) const ERASE: &str = "palette-maas.erase";
/// Since when it is on its way out.
pub(super) const LEAVING: &str = "palette-maas.leaving";
/// When all pools were complete for the first time.
pub(super) const COMPLETE: &str = "palette-maas.complete";

/// Since when an operator wants it to leave.
pub(super) const REMOVED: &str = "palette-maas.removed";
/// Which machines an operator has let its pools take again, and when.
pub(super) const READMITTED: &str = "palette-maas.readmitted";
/// Since when nobody changes anything of its pools.
pub(super) const PAUSED: &str = "palette-maas.paused";
/// When an operator had its pools go on.
pub(super) const RESUMED: &str = "palette-maas.resumed";
/// Which program took it, or lets it go.
pub(super) const BY: &str = "palette-maas.by";
/// When that program last said that it still lets the machine go.
pub(super) const RENEWED: &str = "palette-maas.renewed";
/// What that program carries out: a short text that only an equal document has.
pub(super) const DOCUMENT: &str = "palette-maas.document";
/// The agreement under which it was taken.
pub(super) const AGREED: &str = "palette-maas.agreed";
/// Which sizes the pools may have, and which they were given without their document.
pub(super) const SIZES: &str = "palette-maas.sizes";
/// The automatic IP addresses that the installed system uses, separated by spaces.
pub(super) const ADDRESSES: &str = "palette-maas.addresses";
/// IP addresses that are reserved in MAAS because the installed system still uses them, separated by spaces.
pub(super) const RESERVED_ADDRESSES: &str = "palette-maas.reserved-addresses";
/// What the engine has to remember.
pub(super) const MEMORY: &str = "palette-maas.memory";

/// The name by which MAAS finds the machines of these pools.
pub(super) fn agent_name(name: &str) -> String {
    format!("palette-maas.{name}")
}

/// Whose a machine is.
pub(super) fn owner(annotations: &BTreeMap<String, String>) -> Option<Owner> {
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
pub fn rename_notes(
    notes: &BTreeMap<String, String>,
    mut rename: impl FnMut(&str) -> String,
) -> BTreeMap<String, String> {
    let mut renamed = BTreeMap::new();
    for (key, note) in notes {
        if key == NODE_ANNOTATION {
            let parts: Vec<String> = note.splitn(3, '/').map(&mut rename).collect();
            renamed.insert(key.clone(), parts.join("/"));
        } else if key.starts_with(OURS) && note.parse::<Millis>().is_ok() {
            renamed.insert(key.clone(), note.clone());
        }
    }
    renamed
}

pub(super) fn moment(annotations: &BTreeMap<String, String>, key: &str) -> Option<Millis> {
    annotations.get(key)?.parse().ok()
}

/// The same as others read it off the machine.
pub(super) fn holder(owner: &Owner) -> Holder {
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
pub(super) const POOL_COMMENT: &str = "These machines belong to a pool, and come back to it";

/// The tag of a pool's machines.
pub(super) fn pool_tag(name: &str, pool: &str) -> String {
    format!("palette-maas_{name}_{pool}")
}

/// The pool that is noted on a machine; empty if there is none.
pub(super) fn pool_of(machine: &Machine) -> String {
    let owner = owner(&machine.workload_annotations);
    owner.and_then(|owner| owner.pool).unwrap_or_default()
}
