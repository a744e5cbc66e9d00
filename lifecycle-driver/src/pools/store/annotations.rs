//! What is written on a machine in MAAS: whose it is, and what has become of it.

pub(in crate::pools) use crate::status::resources::NODE_ANNOTATION;

use std::collections::BTreeMap;

use lifecycle_core::{Millis, Owner};
use maas_client::Machine;

use crate::status::resources::Holder;

/// How the names of all notes begin.
pub(in crate::pools) const OURS: &str = "palette-maas.";

/// What it was made from.
pub(in crate::pools) const REVISION: &str = "palette-maas.revision";
/// When it was allocated.
pub(in crate::pools) const CREATED: &str = "palette-maas.created";
/// Since when it is tested before its deployment.
pub(in crate::pools) const TESTED: &str = "palette-maas.tested";
/// When its deployment began.
pub(in crate::pools) const STARTED: &str = "palette-maas.started";
/// When it was first deployed.
pub(in crate::pools) const JOINED: &str = "palette-maas.joined";
/// It has joined as a worker of a Kubernetes cluster.
pub(in crate::pools) const WORKER: &str = "palette-maas.worker";
/// It was never one of the pool's own before, so that nothing on it is worth coming back to until it is deployed.
pub(in crate::pools) const NEW: &str = "palette-maas.new";
/// Its pool kept no disk when it took it: MAAS lists all that it has.
pub(in crate::pools) const NOTHING_KEPT: &str = "palette-maas.nothing-kept";
/// How its disks are erased when nothing describes its pool any more.
pub(in crate::pools) const ERASE: &str = "palette-maas.erase";
/// Since when it is on its way out.
pub(in crate::pools) const LEAVING: &str = "palette-maas.leaving";
/// When all pools were complete for the first time.
pub(in crate::pools) const COMPLETE: &str = "palette-maas.complete";

/// Since when an operator wants it to leave.
pub(in crate::pools) const REMOVED: &str = "palette-maas.removed";
/// Which machines an operator has let its pools take again, and when.
pub(in crate::pools) const READMITTED: &str = "palette-maas.readmitted";
/// Since when nobody changes anything of its pools.
pub(in crate::pools) const PAUSED: &str = "palette-maas.paused";
/// When an operator had its pools go on.
pub(in crate::pools) const RESUMED: &str = "palette-maas.resumed";
/// Which program took it, or lets it go.
pub(in crate::pools) const BY: &str = "palette-maas.by";
/// When that program last said that it still lets the machine go.
pub(in crate::pools) const RENEWED: &str = "palette-maas.renewed";
/// What that program carries out: a short text that only an equal document has.
pub(in crate::pools) const DOCUMENT: &str = "palette-maas.document";
/// The agreement under which it was taken.
pub(in crate::pools) const AGREED: &str = "palette-maas.agreed";
/// Which sizes the pools may have, and which they were given without their document.
pub(in crate::pools) const SIZES: &str = "palette-maas.sizes";
/// The automatic IP addresses that the installed system uses, separated by spaces.
pub(in crate::pools) const ADDRESSES: &str = "palette-maas.addresses";
/// IP addresses that are reserved in MAAS because the installed system still uses them, separated by spaces.
pub(in crate::pools) const RESERVED_ADDRESSES: &str = "palette-maas.reserved-addresses";
/// What the engine has to remember.
pub(in crate::pools) const MEMORY: &str = "palette-maas.memory";

/// The name by which MAAS finds the machines of these pools.
pub(in crate::pools) fn agent_name(name: &str) -> String {
    format!("palette-maas.{name}")
}

/// Whose a machine is.
pub(in crate::pools) fn owner(annotations: &BTreeMap<String, String>) -> Option<Owner> {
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

pub(in crate::pools) fn moment(
    annotations: &BTreeMap<String, String>,
    key: &str,
) -> Option<Millis> {
    annotations.get(key)?.parse().ok()
}

/// The same as others read it off the machine.
pub(in crate::pools) fn holder(owner: &Owner) -> Holder {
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
pub(in crate::pools) const POOL_COMMENT: &str =
    "These machines belong to a pool, and come back to it";

/// The tag of a pool's machines.
pub(in crate::pools) fn pool_tag(name: &str, pool: &str) -> String {
    format!("palette-maas_{name}_{pool}")
}

/// The pool that is noted on a machine; empty if there is none.
pub(in crate::pools) fn pool_of(machine: &Machine) -> String {
    let owner = owner(&machine.workload_annotations);
    owner.and_then(|owner| owner.pool).unwrap_or_default()
}
