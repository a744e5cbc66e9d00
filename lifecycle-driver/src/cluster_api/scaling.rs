//! The current and the desired size of each KubeadmControlPlane and MachineDeployment, and the nodes that
//! `remove_first` names. Performs no I/O.
//!
//! A pool has one MachineDeployment for each zone, and Cluster API scales each of them on its own.

use std::collections::BTreeMap;

use lifecycle_core::Code;
use lifecycle_core::spec::ClusterDocument;

use super::object::DELETE_FIRST_ANNOTATION;
use super::object::{Object, ObjectDiff, ObjectKey, is_node_pool_object, is_worker_pool};
use super::observe::{DEPLOYMENT_LABEL, Snapshot, pool_name};
use crate::status::count;
use crate::{Change, Problem};
use sdk_transport::Suggestion;

/// The size of an object that owns Machines.
#[derive(Debug)]
pub(super) struct OwnerSize {
    pub(super) key: ObjectKey,
    pub(super) pool: String,
    /// Zero if the object does not exist yet.
    pub(super) current: u32,
    /// Zero if the object is deleted.
    pub(super) desired: u32,
}

impl OwnerSize {
    pub(super) const fn loss(&self) -> u32 {
        self.current.saturating_sub(self.desired)
    }

    const fn gain(&self) -> u32 {
        self.desired.saturating_sub(self.current)
    }
}

/// The sizes of all owners that a document creates, keeps or deletes.
#[derive(Debug, Default)]
pub(super) struct Scaling(Vec<OwnerSize>);

impl Scaling {
    /// The dry run in `pairs` decides the size of an autoscaled pool, for which `wanted` has none.
    pub(super) fn new(
        observed: &Snapshot,
        wanted: &[Object],
        pairs: &[ObjectDiff],
        surplus: &[Object],
    ) -> Self {
        let mut owners = Vec::new();
        for object in wanted.iter().filter(|object| is_node_pool_object(object)) {
            let key = object.kind_and_name();
            let pair = pairs.iter().find(|pair| pair.after.kind_and_name() == key);
            let existing = pair.map_or_else(|| observed.owner(&key), |pair| pair.before.as_ref());
            let existing = existing.filter(|owner| !owner.is_deleting());
            let current = existing.map_or(0, Object::desired_replicas);

            let accepted = pair.map_or(object, |pair| &pair.after);
            let desired = accepted.number_at("/spec/replicas");
            owners.push(OwnerSize {
                key,
                pool: pool_name(object).to_owned(),
                current,
                desired: desired.unwrap_or_else(|| clamp_to_autoscaler_bounds(current, object)),
            });
        }

        let deleted = surplus.iter().filter(|object| is_worker_pool(object));
        owners.extend(deleted.map(|object| OwnerSize {
            key: object.kind_and_name(),
            pool: pool_name(object).to_owned(),
            current: object.desired_replicas(),
            desired: 0,
        }));
        Self(owners)
    }

    pub(super) fn owners(&self) -> impl Iterator<Item = &OwnerSize> {
        self.0.iter()
    }

    pub(super) fn owner(&self, key: &ObjectKey) -> Option<&OwnerSize> {
        self.owners().find(|owner| owner.key == *key)
    }

    pub(super) fn of_pool<'a>(&'a self, pool: &'a str) -> impl Iterator<Item = &'a OwnerSize> {
        self.owners().filter(move |owner| owner.pool == pool)
    }

    pub(super) fn current_size(&self, pool: &str) -> u32 {
        self.of_pool(pool).map(|owner| owner.current).sum()
    }

    pub(super) fn desired_size(&self, pool: &str) -> u32 {
        self.of_pool(pool).map(|owner| owner.desired).sum()
    }

    /// Returns how many of the nodes that `owner` loses may get a successor in another zone of its pool.
    pub(super) fn count_moved(&self, owner: &OwnerSize) -> u32 {
        let gained: u32 = self.of_pool(&owner.pool).map(OwnerSize::gain).sum();
        owner.loss().min(gained)
    }

    pub(super) fn moves_nodes_of(&self, pool: &str) -> bool {
        self.of_pool(pool).any(|owner| self.count_moved(owner) > 0)
    }
}

/// Returns the size that Cluster API's webhook gives to a MachineDeployment without `replicas`.
fn clamp_to_autoscaler_bounds(current: u32, deployment: &Object) -> u32 {
    autoscaler_bounds(deployment).map_or(1, |(min, max)| current.max(min).min(max))
}

pub(super) fn autoscaler_bounds(deployment: &Object) -> Option<(u32, u32)> {
    let bound = |end: &str| {
        let name = format!("cluster.x-k8s.io/cluster-api-autoscaler-node-group-{end}-size");
        deployment.annotation(&name)?.parse::<u32>().ok()
    };
    bound("min").zip(bound("max"))
}

/// Gives the nodes of an autoscaled pool's removed zones to its new zones, which would otherwise start at their minimum.
///
/// The next request omits `replicas` again, and Cluster API's webhook then keeps the number.
pub(super) fn carry_over_autoscaled_nodes(
    wanted: &mut [Object],
    surplus: &[Object],
    observed: &Snapshot,
) {
    let mut leaving: BTreeMap<String, u32> = BTreeMap::new();
    for deployment in surplus.iter().filter(|object| is_worker_pool(object)) {
        *leaving.entry(pool_name(deployment).to_owned()).or_default() +=
            deployment.desired_replicas();
    }

    for (pool, nodes) in leaving {
        let is_new_zone = |object: &&mut Object| {
            is_worker_pool(object)
                && pool_name(object) == pool
                && observed.owner(&object.kind_and_name()).is_none()
        };
        let zones = wanted.iter_mut().filter(is_new_zone);
        let zones: Vec<_> = zones
            .filter_map(|zone| Some((autoscaler_bounds(zone)?, zone)))
            .collect();

        let mut left = nodes;
        let mut remaining_zones = count(zones.iter());
        for ((min, max), zone) in zones {
            let share = left.div_ceil(remaining_zones).max(min).min(max);
            zone.0["spec"]["replicas"] = share.into();
            left = left.saturating_sub(share);
            remaining_zones -= 1;
        }
    }
}

/// Warns about each zone whose size the autoscaler has set, so that new bounds do not change it.
pub(super) fn warn_about_sizes_out_of_bounds(
    pairs: &[ObjectDiff],
) -> impl Iterator<Item = Problem> {
    pairs.iter().filter_map(|pair| {
        let (min, max) = autoscaler_bounds(&pair.after)?;
        let name = pair.after.name();
        let size = pair.after.number_at("/spec/replicas")?;
        let bounded = size.max(min).min(max);
        let message = format!(
            "MachineDeployment \"{name}\" stays at size {size}, \
             outside its bounds of {min} to {max}"
        );
        let scale = Suggestion::kubectl([
            "scale",
            "machinedeployment",
            name,
            &format!("--replicas={bounded}"),
        ]);
        let effect = if bounded < size {
            "removes nodes without any check"
        } else {
            "adds nodes"
        };
        let hint = format!(
            "the autoscaler owns the size; \
             wait for it, or run `{scale}`, which {effect}"
        );
        (bounded != size).then(|| {
            Problem::new(Code::LeftOut, "/workers", message)
                .hint(hint)
                .into_warning()
        })
    })
}

#[derive(Debug, PartialEq)]
pub(super) struct ScaleDownTarget {
    pub(super) pool: String,
    node: String,
    pub(super) machine: String,
}

impl ScaleDownTarget {
    pub(super) fn add_to_pool_change(&self, changes: &mut [Change]) {
        for change in changes {
            if let Change::Pool { pool, fields, .. } = change
                && *pool == self.pool
            {
                fields.push(format!("remove {}", self.node));
            }
        }
    }
}

/// Resolves `remove_first`, up to the number of machines that each zone loses. Warns about names without effect.
pub(super) fn select_scale_down_targets(
    document: &ClusterDocument,
    scaling: &Scaling,
    observed: &Snapshot,
) -> (Vec<ScaleDownTarget>, Vec<Problem>) {
    let mut leaving = Vec::new();
    let mut problems = Vec::new();
    for (index, pool) in document.workers.iter().enumerate() {
        let zones = scaling.of_pool(&pool.name);
        let mut reductions: BTreeMap<&str, u32> =
            zones.map(|zone| (&*zone.key.1, zone.loss())).collect();

        for name in &pool.remove_first {
            if reductions.values().sum::<u32>() == 0 {
                break;
            }

            // MAAS shows hostnames with their domain.
            let host = name.split('.').next().unwrap_or_default();
            let machines = observed.machines.iter();
            let mut machines = machines.filter(|machine| pool_name(machine) == pool.name);
            let machine = machines.find(|machine| observed.to_node(machine).name == host);
            let of_zone =
                machine.and_then(|machine| reductions.get_mut(machine.label(DEPLOYMENT_LABEL)?));

            let place = format!("/workers/{index}/remove_first");
            match (machine, of_zone) {
                (Some(machine), Some(count))
                    if *count > 0 && !observed.can_be_removed_first(machine) =>
                {
                    let message = format!(
                        "Cluster API may remove another node than {host}, because the pool has nodes of several revisions"
                    );
                    let problem = Problem::new(Code::LeftOut, place, message).into_warning();
                    problems.push(
                        problem
                            .hint("name an outdated node, or update all nodes of the pool first"),
                    );
                }
                (Some(machine), Some(count)) if *count > 0 => {
                    *count -= 1;
                    leaving.push(ScaleDownTarget {
                        pool: pool.name.clone(),
                        node: host.to_owned(),
                        machine: machine.name().to_owned(),
                    });
                }
                (machine, _) => {
                    let message = match machine {
                        Some(_) => {
                            format!("{host} will not be removed: its zone is not being scaled down")
                        }
                        None => format!(
                            "pool \"{}\" has no node {name}, so Cluster API will choose the node to remove",
                            pool.name
                        ),
                    };
                    let problem = Problem::new(Code::LeftOut, place, message).into_warning();
                    problems.push(problem.hint("in `remove_first`, list hostnames of this pool's nodes in the zones that are scaled down"));
                }
            }
        }
    }

    let conflicts = leaving
        .iter()
        .filter_map(|target| check_other_marks(target, &leaving, scaling, observed));
    problems.extend(conflicts);
    (leaving, problems)
}

/// Fails if more Machines of a zone would be marked for deletion than it loses, so that Cluster API could keep `target`.
fn check_other_marks(
    target: &ScaleDownTarget,
    targets: &[ScaleDownTarget],
    scaling: &Scaling,
    observed: &Snapshot,
) -> Option<Problem> {
    let is_target = |machine: &Object| targets.iter().any(|other| other.machine == machine.name());
    let zone = scaling.of_pool(&target.pool).find(|zone| {
        observed
            .machines_of(&zone.key)
            .any(|machine| machine.name() == target.machine)
    })?;
    let marked: Vec<&Object> = observed
        .machines_of(&zone.key)
        .filter(|machine| !machine.is_deleting())
        .filter(|machine| {
            is_target(machine) || machine.annotation(DELETE_FIRST_ANNOTATION).is_some()
        })
        .collect();
    let other = marked
        .iter()
        .find(|machine| !is_target(machine))
        .filter(|_| count(marked.iter()) > zone.loss())?;

    let message = format!(
        "Cluster API could remove {} instead of {}, because its Machine is marked for deletion",
        observed.to_node(other).name,
        target.node
    );
    let unmark = Suggestion::kubectl([
        "annotate",
        "machine",
        other.name(),
        &format!("{DELETE_FIRST_ANNOTATION}-"),
    ]);
    let hint = format!("remove the mark with `{unmark}`, or name that node in `remove_first`");
    Some(Problem::new(Code::Unsupported, "/workers", message).hint(hint))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::observe::snapshots::snapshot;
    use super::*;

    fn zone(name: &str, current: u32, desired: u32) -> OwnerSize {
        OwnerSize {
            key: ("MachineDeployment".to_owned(), name.to_owned()),
            pool: "workers".to_owned(),
            current,
            desired,
        }
    }

    #[test]
    fn node_moves_only_if_one_zone_shrinks_while_another_grows() {
        let moves = |zones| Scaling(zones).moves_nodes_of("workers");
        assert!(moves(vec![zone("a", 2, 1), zone("b", 0, 1)]));
        assert!(!moves(vec![zone("a", 2, 2), zone("b", 0, 2)]));
        assert!(!moves(vec![zone("a", 2, 1), zone("b", 2, 1)]));
    }

    #[test]
    fn autoscaled_pool_keeps_its_size_within_the_bounds() {
        let deployment = Object(json!({"metadata": {"annotations": {
            "cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size": "2",
            "cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size": "5",
        }}}));
        let sizes = [0, 4, 7].map(|current| clamp_to_autoscaler_bounds(current, &deployment));
        assert_eq!(sizes, [2, 4, 5]);
    }

    #[test]
    fn nodes_marked_for_removal_are_selected_only_when_the_pool_shrinks() {
        let observed = snapshot!("created");
        let mut wanted = observed.deployments.clone();
        let before = wanted[0].number_at("/spec/replicas").unwrap();
        let pool = pool_name(&wanted[0]).to_owned();
        let mut nodes = observed.nodes();
        nodes.retain(|node| node.pool == pool);
        let text = include_str!("../../../examples/cluster.yaml");
        let (mut document, _) = crate::document::read_cluster(text).unwrap();
        document.workers[0].name = pool;
        let named = format!("{}.maas", nodes[0].name);
        document.workers[0].remove_first = vec!["unknown".to_owned(), named, nodes[0].name.clone()];
        let select = |wanted: &[Object]| {
            let scaling = Scaling::new(&observed, wanted, &[], &[]);
            select_scale_down_targets(&document, &scaling, &observed)
        };
        let selected = select(&wanted);
        assert_eq!(selected, (Vec::new(), Vec::new()));
        wanted[0].0["spec"]["replicas"] = (before - 1).into();
        let (targets, problems) = select(&wanted);
        assert_eq!(targets.len(), 1);
        assert_eq!(targets[0].node, nodes[0].name);
        assert!(problems.len() == 1 && problems[0].message.contains("has no node unknown"));
    }
}
