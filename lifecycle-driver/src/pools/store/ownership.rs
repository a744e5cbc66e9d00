//! Whose a machine is: pure rules over what MAAS says of it.
//!
//! Of what a program writes in MAAS only the allocation of a machine is a lock. Whatever comes later is decided again over a machine that was read
//! right before.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Millis, Owner};
use maas_client::{Machine, NodeStatus};

use super::annotations;
use super::annotations::{
    BY, CREATED, LEAVING, NODE_ANNOTATION, RENEWED, REVISION, STARTED, moment,
};
use crate::pools::program::Program;

/// A program that lets a machine go says so again after this time,
pub(in crate::pools) const RENEWED_AFTER_MS: Millis = 60_000;
/// and after this one it is taken for dead.
pub(in crate::pools) const LEASE_MS: Millis = 300_000;

/// Whether a machine is held for the same node as when it was seen: it can have been given back since, and taken by anybody.
pub(in crate::pools) fn is_same_node(seen: &Machine, now: &Machine) -> bool {
    let of = |machine: &Machine, key: &str| machine.workload_annotations.get(key).cloned();
    [NODE_ANNOTATION, CREATED]
        .iter()
        .all(|key| of(seen, key) == of(now, key))
        && seen.owner == now.owner
}

/// Whether it is in use, or about to be: what runs on it would be lost.
pub(in crate::pools) fn is_in_use(machine: &Machine) -> bool {
    !matches!(
        machine.status,
        NodeStatus::Ready | NodeStatus::Allocated | NodeStatus::FailedDeployment
    )
}

/// Whether a deployed machine runs something else than this image: two programs with two documents may have installed it at once. Of a machine that was
/// mended MAAS does not know it.
pub(in crate::pools) fn runs_other_image(machine: &Machine, image: &str) -> bool {
    let series = image.rsplit('/').next().unwrap_or(image);
    let found = &machine.distro_series;
    machine.status == NodeStatus::Deployed && !found.is_empty() && found != series
}

/// The other program that lets this machine go at present: nobody else gives it back, or keeps it.
pub(in crate::pools) fn let_go_by(
    machine: &Machine,
    own: &Program,
    now: Millis,
) -> Option<Program> {
    let notes = &machine.workload_annotations;
    let since = moment(notes, LEAVING)?;
    let other = notes.get(BY).and_then(|text| Program::read(text))?;
    let renewed = moment(notes, RENEWED).map_or(since, |renewed| renewed.max(since));
    let is_alive = now.saturating_sub(renewed) < LEASE_MS && !other.has_ended();
    (other != *own && is_alive).then_some(other)
}

/// Notes as the comment of a call, which MAAS keeps among its events when the notes are gone.
pub(in crate::pools) fn comment(notes: &[(&str, String)]) -> String {
    let notes = notes.iter().map(|(key, value)| {
        let value = value.replace(' ', "@");
        format!("{key}={value}")
    });
    notes.collect::<Vec<_>>().join(" ")
}

/// One of these notes, read off the description of the event: `(user) - comment`.
pub(in crate::pools) fn commented(description: &str, key: &str) -> Option<String> {
    let mut words = description.split(' ');
    let value = words.find_map(|word| word.strip_prefix(key)?.strip_prefix('='))?;
    Some(value.replace('@', " "))
}

/// What a machine was deployed as. It goes with the deployment as its comment, so that the notes can be written again if a program ends before it wrote
/// them, or somebody takes them away.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::pools) struct Origin {
    /// As in the note: `document/pool/node`.
    pub(in crate::pools) node: String,
    pub(in crate::pools) revision: String,
}

impl Origin {
    pub(in crate::pools) fn comment(&self) -> String {
        comment(&[
            (NODE_ANNOTATION, self.node.clone()),
            (REVISION, self.revision.clone()),
        ])
    }

    pub(in crate::pools) fn read(description: &str) -> Option<Self> {
        Some(Self {
            node: commented(description, NODE_ANNOTATION)?,
            revision: commented(description, REVISION)?,
        })
    }
}

/// The engine's name for the node of a machine: no second machine gets the same one, whichever program takes it.
pub(in crate::pools) fn node_name(pool: &str, system_id: &str) -> String {
    format!("{pool}-{system_id}")
}

/// Tells machines apart that two programs gave one name: the one that was taken first keeps it.
pub(in crate::pools) fn tell_apart(machines: &[Machine], owners: &mut BTreeMap<String, Owner>) {
    let mut order: Vec<&Machine> = machines.iter().collect();
    order.sort_by_key(|machine| {
        let since = moment(&machine.workload_annotations, CREATED);
        (since, &machine.system_id)
    });
    let mut names = BTreeSet::new();
    for machine in order {
        if let Some(owner) = owners.get_mut(&machine.system_id)
            && let (Some(pool), Some(node)) = (&owner.pool, &mut owner.node)
            && !names.insert(node.clone())
        {
            *node = node_name(pool, &machine.system_id);
            names.insert(node.clone());
        }
    }
}

/// Whose a machine is that was allocated for the pools `name`.
pub(in crate::pools) fn owner(name: &str, machine: &Machine) -> Owner {
    annotations::owner(&machine.workload_annotations).unwrap_or_else(|| Owner {
        cluster: name.to_owned(),
        pool: None,
        node: None,
    })
}

/// Whether a machine that MAAS still finds by the name of its pools has been set aside, or is free again: a release alone would have MAAS forget that name.
pub(in crate::pools) fn is_set_aside(machine: &Machine) -> bool {
    match machine.status {
        NodeStatus::New | NodeStatus::Ready => true,
        NodeStatus::Broken => !machine.workload_annotations.contains_key(STARTED),
        _ => false,
    }
}
