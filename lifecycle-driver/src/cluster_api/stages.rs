//! In which order the objects of a document are applied. Pure.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Version;
use lifecycle_core::spec::ClusterDocument;

use super::object::{Object, is_worker_pool};
use super::observed::{Observed, pool_of};
use super::remove_first::Leaving;
use super::upgrade::WORKERS_BEHIND;
use crate::{Change, Problem};

/// What makes a cluster as described.
#[derive(Default)]
pub(super) struct Work {
    pub(super) seen: Observed,
    pub(super) stages: Vec<Stage>,
    /// Objects that the document no longer has. They go when all that is new runs.
    pub(super) surplus: Vec<Object>,
    /// What goes first from pools that get smaller.
    pub(super) leaving: Vec<Leaving>,
    pub(super) changes: Vec<Change>,
    /// The objects whose machines are replaced, by name.
    pub(super) replaced_owners: BTreeSet<String>,
    /// The uids of machines that were left behind, and are replaced now.
    pub(super) catching_up: BTreeSet<String>,
    /// The objects that are not yet as they would be applied, by kind and name.
    pub(super) differing: BTreeSet<(String, String)>,
    pub(super) warnings: Vec<Problem>,
    /// That more machines are replaced than there are. It is news before the change only.
    pub(super) detour: Option<Problem>,
    /// How many versions lie between: for each, the control plane is replaced once more.
    pub(super) versions_between: u32,
    pub(super) blockers: Vec<Problem>,
}

impl Work {
    /// Whether something of a stage is still to be applied.
    pub(super) fn is_to_apply(&self, stage: &Stage) -> bool {
        let mut objects = stage.objects.iter();
        objects.any(|object| self.differing.contains(&object.key()))
    }

    /// Whether the provider looks for machines: for a new cluster, for a change, and for an earlier one that still goes on.
    pub(super) fn takes_machines(&self) -> bool {
        let seen = &self.seen;
        seen.cluster.is_none() || !self.changes.is_empty() || !seen.outdated().is_empty()
    }
}

/// Objects that are applied together, and what has to be as asked for before the next stage.
pub(super) struct Stage {
    pub(super) about: String,
    pub(super) objects: Vec<Object>,
    pub(super) is_about_control_plane: bool,
}

/// The control plane before the workers wherever its machines are replaced, and one minor version after the other.
pub(super) fn stages(steps: Vec<(&ClusterDocument, Vec<Object>)>, work: &Work) -> Vec<Stage> {
    let control_plane = steps.first().map(|(it, _)| it.control_plane.name.clone());
    let replaces = work.changes.iter().any(|change| match change {
        Change::Pool {
            pool,
            replaces_nodes,
            ..
        } => *replaces_nodes && Some(pool) == control_plane.as_ref(),
        _ => false,
    });
    let count = steps.len();
    let versions = work.seen.deployments.iter();
    let versions = versions.filter_map(|it| {
        it.text("/spec/template/spec/version")
            .parse::<Version>()
            .ok()
    });
    let mut workers = versions.map(|version| version.minor).min();
    let minors: Vec<Option<u32>> = steps
        .iter()
        .map(|(step, _)| step.kubernetes_version.map(|version| version.minor))
        .collect();
    let mut stages = Vec::new();
    for (index, (step, objects)) in steps.into_iter().enumerate() {
        let is_last = index + 1 == count;
        let version = step.kubernetes_version.map(|it| it.to_string());
        let version = version.unwrap_or_default();
        if is_last && !replaces {
            // The control plane has it by then.
            let is_behind = |it: &Object| {
                let now = it.text("/spec/template/spec/version");
                !version.is_empty() && now.trim_start_matches('v') != version
            };
            let are_behind = work.seen.deployments.iter().any(is_behind);
            let turns = in_turns(objects, &step.update_order, work).into_iter();
            stages.extend(turns.map(|(pools, objects)| Stage {
                about: match are_behind {
                    true => worker_pools(&pools, &version),
                    false => format!("applying {} objects{}", objects.len(), of_pools(&pools)),
                },
                objects,
                is_about_control_plane: false,
            }));
            break;
        }
        let (of_workers, others): (Vec<Object>, Vec<Object>) =
            objects.into_iter().partition(is_worker_pool);
        let next = minors.get(index + 1).copied().flatten();
        let falls_behind = next
            .zip(workers)
            .is_some_and(|(next, workers)| next > workers + WORKERS_BEHIND);
        stages.push(Stage {
            about: format!("replacing the control plane's machines, with Kubernetes {version}"),
            objects: others,
            is_about_control_plane: true,
        });
        if is_last || falls_behind {
            workers = minors[index];
            let turns = in_turns(of_workers, &step.update_order, work).into_iter();
            stages.extend(turns.map(|(pools, objects)| Stage {
                about: worker_pools(&pools, &version),
                objects,
                is_about_control_plane: false,
            }));
        }
    }
    stages
}

/// Objects in the order of their turns, each with the names of the pools that it is about: those whose machines are replaced wait for each other where
/// a document gives an order, and those that it does not name come last.
fn in_turns(
    objects: Vec<Object>,
    order: &[String],
    work: &Work,
) -> Vec<(BTreeSet<String>, Vec<Object>)> {
    let outdated = work.seen.machines.iter().filter(|it| it.is_outdated());
    // An earlier run may have left a pool at work.
    let mut replaced: BTreeSet<&str> = outdated.map(pool_of).collect();
    replaced.extend(work.replaced());
    let place = |object: &Object| {
        let pool = pool_of(object);
        let takes_turns = !order.is_empty() && is_worker_pool(object) && replaced.contains(pool);
        let place = order.iter().position(|name| name == pool);
        takes_turns.then(|| place.unwrap_or(order.len()))
    };
    let first = objects.iter().filter_map(place).min().unwrap_or(0);
    let mut turns: BTreeMap<usize, (BTreeSet<String>, Vec<Object>)> = BTreeMap::new();
    for object in objects {
        let place = place(&object);
        let (pools, turn) = turns.entry(place.unwrap_or(first)).or_default();
        if place.is_some() {
            pools.insert(pool_of(&object).to_owned());
        }
        turn.push(object);
    }
    turns.into_values().collect()
}

fn worker_pools(pools: &BTreeSet<String>, version: &str) -> String {
    let pools = of_pools(pools);
    format!("applying the worker pools{pools}, with Kubernetes {version}")
}

fn of_pools(pools: &BTreeSet<String>) -> String {
    let names: Vec<&str> = pools.iter().map(String::as_str).collect();
    match &*names {
        [] => String::new(),
        names => format!(" for {}", names.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::observed::POOL;
    use super::super::observed::snapshots::snapshot;
    use super::*;

    #[test]
    fn pools_whose_machines_are_replaced_take_turns_and_nothing_else_waits() {
        let pool = |name: &str| {
            let labels = json!({ POOL: name });
            Object(
                json!({"kind": "MachineDeployment", "metadata": {"name": name, "labels": labels}}),
            )
        };
        let replaced = |name: &str| Change::Pool {
            pool: name.to_owned(),
            fields: Vec::new(),
            replaces_nodes: true,
        };
        let work = Work {
            seen: snapshot!("created"),
            stages: Vec::new(),
            surplus: Vec::new(),
            leaving: Vec::new(),
            changes: ["workers", "canary", "late"].map(replaced).into(),
            replaced_owners: BTreeSet::new(),
            catching_up: BTreeSet::new(),
            differing: BTreeSet::new(),
            warnings: Vec::new(),
            detour: None,
            versions_between: 0,
            blockers: Vec::new(),
        };
        let names = |order: &[&str]| {
            let objects = ["workers", "new", "late", "canary"].map(pool);
            let order: Vec<String> = order.iter().map(|&it| it.to_owned()).collect();
            let turns = in_turns(objects.into(), &order, &work).into_iter();
            let names = |turn: Vec<Object>| turn.iter().map(|it| it.name().to_owned()).collect();
            turns
                .map(|(_, turn)| names(turn))
                .collect::<Vec<Vec<String>>>()
        };
        let turns = names(&["canary", "workers"]);
        assert_eq!(
            turns,
            [vec!["new", "canary"], vec!["workers"], vec!["late"]]
        );
        assert_eq!(names(&[]).len(), 1);
    }
}
