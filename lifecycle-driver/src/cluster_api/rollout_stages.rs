//! The changes of one `apply` and their order: stages, upgrade steps and scale-down targets. No I/O.

use std::collections::{BTreeMap, BTreeSet};

use cluster_api::kubernetes_of_image;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::change_rules::check_cluster_api_version;
use lifecycle_core::{Code, PoolRole, Version, zone_sizes};

use super::object::{Object, is_control_plane, is_worker_pool};
use super::observe::{DEPLOYMENT_LABEL, Snapshot, pool_name};
use crate::plan::approval::ReplacementTargets;
use crate::plan::loss_limit::PoolSize;
use crate::plan::settings::{PlannedSettings, repeated_replacement_path};
use crate::status::count;
use crate::{Change, Endpoints, ObservedNode, Problem, SavedPlan};

#[derive(Default)]
pub(super) struct StagedChanges {
    pub(super) observed: Snapshot,
    pub(super) stages: Vec<Stage>,
    /// Objects that the document no longer contains. They are deleted after the last stage has settled.
    pub(super) surplus: Vec<Object>,
    pub(super) leaving: Vec<ScaleDownTarget>,
    pub(super) changes: Vec<Change>,
    pub(super) settings: PlannedSettings,
    pub(super) replaced_owners: BTreeSet<String>,
    /// The UIDs of outdated machines that `OnDelete` has kept and that are now replaced.
    pub(super) overdue_machines: BTreeSet<String>,
    /// The kind and name of each object that applying would change.
    pub(super) differing: BTreeSet<(String, String)>,
    pub(super) warnings: Vec<Problem>,
    /// Warns that the control plane is replaced more than once. Only previews show it.
    pub(super) multi_step_warning: Option<Problem>,
    /// The control plane is replaced once more for each intermediate minor version.
    pub(super) intermediate_versions: u32,
    pub(super) blockers: Vec<Problem>,
}

impl StagedChanges {
    pub(super) fn is_stage_pending(&self, stage: &Stage) -> bool {
        let mut objects = stage.objects.iter();
        objects.any(|object| self.differing.contains(&object.kind_and_name()))
    }

    /// Returns whether the provider may allocate machines: for a new cluster, a change or an unfinished rollout.
    pub(super) fn allocates_machines(&self) -> bool {
        let observed = &self.observed;
        observed.cluster.is_none()
            || !self.changes.is_empty()
            || !observed.outdated_nodes().is_empty()
    }

    pub(super) fn replaced_pools(&self) -> BTreeSet<&str> {
        let changes = self.changes.iter();
        let replacing = changes.filter(|change| change.replaces_nodes());
        let pools = replacing.filter_map(|change| match change {
            Change::Pool { pool, .. } => Some(&**pool),
            _ => None,
        });
        pools.collect()
    }

    pub(super) fn replaces_node(&self, node: &ObservedNode) -> bool {
        self.overdue_machines.contains(&node.uid)
            || (self.replaced_pools().contains(&*node.pool)
                && self
                    .observed
                    .is_machine_in_pools(&node.uid, &self.replaced_owners))
    }

    /// Returns the replacement to approve and the names of its nodes, excluding nodes without a machine.
    pub(super) fn nodes_needing_approval(
        &self,
        document: &ClusterDocument,
    ) -> (ReplacementTargets, Vec<String>) {
        let mut nodes = self.observed.nodes();
        nodes.retain(|node| self.replaces_node(node) && self.observed.has_maas_machine(&node.uid));
        let replacement = ReplacementTargets::new(&document.plan(), None, |pool| {
            nodes.iter().any(|node| node.pool == pool)
        });
        let names = nodes.into_iter().map(|node| node.name);
        (replacement, names.collect())
    }

    pub(super) fn pool_sizes(&self, document: &ClusterDocument) -> Vec<PoolSize> {
        let (plan, replaced) = (document.plan(), self.replaced_pools());
        let nodes = self.observed.nodes();
        let owners = self.observed.node_pool_objects().map(|owner| {
            let name = pool_name(owner).to_owned();
            let desired = plan.pool(&name).map_or(0, |it| it.size);
            let owners = BTreeSet::from([owner.name().to_owned()]);
            let own = nodes
                .iter()
                .filter(|it| self.observed.is_machine_in_pools(&it.uid, &owners));
            let replaced_nodes = own.filter(|it| it.has_joined() && self.replaces_node(it));
            PoolSize {
                current: owner.desired_replicas(),
                desired,
                is_replaced: replaced.contains(&*name),
                replaced_nodes: replaced_nodes.map(|it| it.uid.clone()).collect(),
                planned_repeats: desired.saturating_mul(self.count_repeated_replacements(&name)),
                name,
            }
        });
        owners.collect()
    }

    /// An upgrade by several minor versions has a pool in more than one stage.
    fn count_repeated_replacements(&self, pool: &str) -> u32 {
        let is_of_pool =
            |it: &Object| (is_worker_pool(it) || is_control_plane(it)) && pool_name(it) == pool;
        let stages = self
            .stages
            .iter()
            .filter(|it| it.objects.iter().any(is_of_pool));
        count(stages).saturating_sub(1)
    }

    pub(super) fn to_saved_plan(&self, document: &ClusterDocument, place: Endpoints) -> SavedPlan {
        let mut needed = SavedPlan::for_apply(document, place);
        needed.uid = self.observed.cluster.as_ref().map(|it| it.uid().to_owned());
        let nodes = self.observed.nodes_with_maas_machine();
        let outdated = self.observed.outdated_nodes();
        let is_replaced =
            |node: &ObservedNode| self.replaces_node(node) || outdated.contains(&node.name);

        let (plan, mut settings) = (document.plan(), self.settings.clone());
        for pool in plan.pools() {
            if self.count_repeated_replacements(&pool.id) > 0 {
                settings.set(repeated_replacement_path(&pool.id), "repeated");
            }

            let of_pool = nodes.iter().filter(|node| node.pool == pool.id);
            if pool.role == PoolRole::ControlPlane || pool.azs.is_empty() {
                needed.add_pool(&pool.id, of_pool, is_replaced, pool.size);
                continue;
            }

            // Each zone is scaled on its own, so one can lose a node while another gains one.
            let zone_of = |node: &ObservedNode| self.observed.deployment_zone(&node.uid);
            for (zone, size) in pool.azs.iter().zip(zone_sizes(pool.size, &pool.azs)) {
                let of_zone = of_pool.clone().filter(|node| zone_of(node) == Some(zone));
                needed.add_pool(&pool.id, of_zone, is_replaced, size);
            }
            needed.add_removed_nodes(
                of_pool.filter(|node| pool.azs.iter().all(|zone| zone_of(node) != Some(zone))),
            );
        }

        needed.add_removed_nodes(nodes.iter().filter(|node| plan.pool(&node.pool).is_none()));
        needed.add_settings(settings);
        needed.sort_and_compute_id()
    }
}

/// Objects that are applied together, and must settle before the next stage.
pub(super) struct Stage {
    pub(super) description: String,
    pub(super) objects: Vec<Object>,
    pub(super) is_control_plane_only: bool,
}

/// Orders the objects by minor version. If the control plane is replaced, it comes before the workers.
pub(super) fn build_rollout_stages(
    steps: Vec<(&ClusterDocument, Vec<Object>)>,
    staged: &StagedChanges,
) -> Vec<Stage> {
    let control_plane = steps.first().map(|(it, _)| &*it.control_plane.name);
    let replaces = control_plane.is_some_and(|pool| staged.replaced_pools().contains(pool));
    let count = steps.len();

    let versions = staged.observed.deployments.iter();
    let versions = versions.map(|pool| pool.str_at("/spec/template/spec/version"));
    let versions = versions.filter_map(|text| text.parse::<Version>().ok());
    let mut workers = versions.map(|version| version.minor).min();
    let versions = steps.iter().map(|(step, _)| step.kubernetes_version);
    let minors: Vec<Option<u32>> = versions.map(|it| Some(it?.minor)).collect();

    let mut stages = Vec::new();
    for (index, (step, objects)) in steps.into_iter().enumerate() {
        let is_last = index + 1 == count;
        let version = step.kubernetes_version.map(|it| it.to_string());
        let version = version.unwrap_or_default();

        if is_last && !replaces {
            // The control plane already has this version at this stage.
            let is_behind = |it: &Object| {
                let now = it.str_at("/spec/template/spec/version");
                !version.is_empty() && now.trim_start_matches('v') != version
            };
            let are_behind = staged.observed.deployments.iter().any(is_behind);
            let batches = group_by_update_order(objects, &step.update_order, staged).into_iter();
            stages.extend(batches.map(|(pools, objects)| Stage {
                description: match are_behind {
                    true => describe_worker_stage(&pools, &version),
                    false => format!("applying Cluster API objects{}", format_pool_names(&pools)),
                },
                objects,
                is_control_plane_only: false,
            }));
            break;
        }

        let (of_workers, others): (Vec<Object>, Vec<Object>) =
            objects.into_iter().partition(is_worker_pool);
        let next = minors.get(index + 1).copied().flatten();
        let falls_behind = workers.is_some_and(|minor| next > Some(minor + MAX_WORKER_SKEW));
        stages.push(Stage {
            description: format!("replacing control plane nodes (Kubernetes {version})"),
            objects: others,
            is_control_plane_only: true,
        });

        if is_last || falls_behind {
            workers = minors[index];
            let batches = group_by_update_order(of_workers, &step.update_order, staged).into_iter();
            stages.extend(batches.map(|(pools, objects)| Stage {
                description: describe_worker_stage(&pools, &version),
                objects,
                is_control_plane_only: false,
            }));
        }
    }

    stages
}

/// Splits objects into batches, each with the names of its replaced pools. Replaced pools follow `update_order`, with
/// unlisted pools last. All other objects are in the first batch.
fn group_by_update_order(
    objects: Vec<Object>,
    order: &[String],
    staged: &StagedChanges,
) -> Vec<(BTreeSet<String>, Vec<Object>)> {
    let machines = staged.observed.machines.iter();
    let outdated = machines.filter(|machine| machine.is_machine_outdated());
    // An earlier run may have left a rollout in progress.
    let mut replaced: BTreeSet<&str> = outdated.map(pool_name).collect();
    replaced.extend(staged.replaced_pools());

    let place = |object: &Object| {
        let pool = pool_name(object);
        let is_ordered = !order.is_empty() && is_worker_pool(object) && replaced.contains(pool);
        let place = order.iter().position(|name| name == pool);
        is_ordered.then(|| place.unwrap_or(order.len()))
    };

    let first = objects.iter().filter_map(place).min().unwrap_or(0);
    let mut batches: BTreeMap<usize, (BTreeSet<String>, Vec<Object>)> = BTreeMap::new();
    for object in objects {
        let place = place(&object);
        let (pools, batch) = batches.entry(place.unwrap_or(first)).or_default();
        if place.is_some() {
            pools.insert(pool_name(&object).to_owned());
        }
        batch.push(object);
    }

    batches.into_values().collect()
}

fn describe_worker_stage(pools: &BTreeSet<String>, version: &str) -> String {
    let pools = format_pool_names(pools);
    format!("updating workers{pools} (Kubernetes {version})")
}

fn format_pool_names(pools: &BTreeSet<String>) -> String {
    let names: Vec<&str> = pools.iter().map(String::as_str).collect();
    match &*names {
        [] => String::new(),
        [name] => format!(" for pool {name}"),
        names => format!(" for pools {}", names.join(", ")),
    }
}

/// Maximum number of minor versions by which workers may lag behind the control plane.
pub(super) const MAX_WORKER_SKEW: u32 = 3;

/// Returns one document for each minor version up to the desired one. `images` are the image names in MAAS.
pub(super) fn minor_upgrade_steps(
    document: &ClusterDocument,
    now: Option<Version>,
    images: &[String],
) -> Result<Vec<ClusterDocument>, Box<Problem>> {
    let last = || vec![document.clone()];
    let (Some(now), Some(wanted)) = (now, document.kubernetes_version) else {
        return Ok(last());
    };
    if let Some(downgrade) = check_cluster_api_version(now, wanted) {
        return Err(Box::new(downgrade.into()));
    }

    let mut steps = Vec::new();
    for minor in now.minor + 1..wanted.minor {
        let (version, image) = find_image_for_minor_version(document, images, minor).ok_or_else(|| {
            let message = format!(
                "upgrading Kubernetes from {now} to {wanted} requires a 1.{minor} image, but MAAS has none"
            );
            let problem = Problem::new(Code::VersionSkip, "/kubernetes_version", message);
            Box::new(problem.hint(format!(
                "import an image with a name like `custom/u-2204-0-k-1{minor}0-0`, or upgrade one minor version at a time and set `image`"
            )))
        })?;
        steps.push(ClusterDocument {
            kubernetes_version: Some(version),
            image: Some(image),
            ..document.clone()
        });
    }

    steps.extend(last());
    Ok(steps)
}

pub(super) fn multi_step_upgrade_warning(steps: &[ClusterDocument]) -> Option<Problem> {
    let versions = steps.iter().filter_map(|step| step.kubernetes_version);
    let versions: Vec<String> = versions.map(|version| version.to_string()).collect();
    let count = versions.len();
    let message = format!(
        "control plane nodes will be replaced {count} times: Kubernetes {}",
        versions.join(", then ")
    );
    let problem = Problem::new(Code::VersionSkip, "/kubernetes_version", message);
    let problem = problem.with_evidence(
        "reason",
        "the control plane upgrades one minor version at a time, workers up to three",
    );
    (count > 1).then(|| problem.into_warning())
}

/// Returns the newest image with this minor version, preferring the family of the document's image.
fn find_image_for_minor_version(
    document: &ClusterDocument,
    images: &[String],
    minor: u32,
) -> Option<(Version, String)> {
    let family = |image: &str| image.split("-k-").next().unwrap_or_default().to_owned();
    let wanted = document.image.as_deref().map(family);
    let known = images
        .iter()
        .filter_map(|image| Some((kubernetes_of_image(image)?, image)));
    let fitting = known.filter(|(version, _)| version.minor == minor);
    let best = fitting.max_by_key(|(version, image)| (wanted == Some(family(image)), *version));
    best.map(|(version, image)| (version, image.clone()))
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
    objects: &[Object],
    observed: &Snapshot,
) -> (Vec<ScaleDownTarget>, Vec<Problem>) {
    let (mut leaving, mut problems) = (Vec::new(), Vec::new());
    for (index, pool) in document.workers.iter().enumerate() {
        let mut reductions = BTreeMap::new();
        let deployments = observed.deployments.iter();
        for now in deployments.filter(|it| pool_name(it) == pool.name) {
            let mut wanted = objects.iter().filter(|it| is_worker_pool(it));
            let wanted = wanted.find(|it| it.name() == now.name());
            let size = |object: &Object| object.number_at("/spec/replicas");
            if let Some((now_size, size)) = size(now).zip(wanted.and_then(size)) {
                reductions.insert(now.name(), now_size.saturating_sub(size));
            }
        }

        for name in &pool.remove_first {
            if reductions.values().sum::<u32>() == 0 {
                break;
            }

            // MAAS shows hostnames with their domain.
            let host = name.split('.').next().unwrap_or_default();
            let machines = observed.machines.iter();
            let mut machines = machines.filter(|machine| pool_name(machine) == pool.name);
            let machine = machines.find(|it| observed.to_node(it).name == host);
            let of_zone = machine.and_then(|it| reductions.get_mut(it.label(DEPLOYMENT_LABEL)?));

            match (machine, of_zone) {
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
                    let place = format!("/workers/{index}/remove_first");
                    let problem = Problem::new(Code::LeftOut, place, message).into_warning();
                    problems.push(problem.hint("in `remove_first`, list hostnames of this pool's nodes in the zones that are scaled down"));
                }
            }
        }
    }

    (leaving, problems)
}

pub(super) fn is_capacity_problem(problem: &Problem) -> bool {
    problem.code == Code::Capacity.as_str()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::observe::snapshots::snapshot;
    use super::*;
    use cluster_api::POOL_LABEL;

    #[test]
    fn update_order_affects_only_pools_whose_nodes_are_replaced() {
        let pool = |name: &str| {
            let labels = json!({ POOL_LABEL: name });
            let metadata = json!({"name": name, "labels": labels});
            Object(json!({"kind": "MachineDeployment", "metadata": metadata}))
        };
        let replaced = |name: &str| Change::Pool {
            pool: name.to_owned(),
            fields: Vec::new(),
            replaces_nodes: true,
        };
        let staged = StagedChanges {
            observed: snapshot!("created"),
            changes: ["workers", "canary", "late"].map(replaced).into(),
            ..StagedChanges::default()
        };

        let names = |order: &[&str]| {
            let objects = ["workers", "new", "late", "canary"].map(pool);
            let order: Vec<String> = order.iter().map(|&it| it.to_owned()).collect();
            let batches = group_by_update_order(objects.into(), &order, &staged).into_iter();
            let names = |batch: Vec<Object>| batch.iter().map(|it| it.name().to_owned()).collect();
            batches
                .map(|(_, batch)| names(batch))
                .collect::<Vec<Vec<String>>>()
        };

        let batches = names(&["canary", "workers"]);
        let expected = [vec!["new", "canary"], vec!["workers"], vec!["late"]];
        assert_eq!(batches, expected);
        assert_eq!(names(&[]).len(), 1);
    }

    fn example_document(version: &str) -> ClusterDocument {
        let text = include_str!("../../../examples/cluster.yaml");
        let (mut document, _) = crate::document::read_cluster(text).unwrap();
        document.kubernetes_version = version.parse().ok();
        document.image = Some("custom/u-2204-0-k-1352-0".to_owned());
        document
    }

    #[test]
    fn kubernetes_upgrade_uses_one_image_per_intermediate_minor_version() {
        let images = [
            "custom/u-2204-0-k-1341-0",
            "custom/u-2404-0-k-1349-0",
            "custom/u-2204-0-k-1343-0",
            "ubuntu/jammy",
        ];
        let images = images.map(str::to_owned);
        let now = Some(Version::new(1, 33, 5));
        let steps = minor_upgrade_steps(&example_document("1.35.2"), now, &images).unwrap();
        let message = multi_step_upgrade_warning(&steps).unwrap().message;
        assert!(message.ends_with("replaced 2 times: Kubernetes 1.34.3, then 1.35.2"));
        let versions = steps.iter().map(|step| step.kubernetes_version.unwrap());
        let images = steps.iter().map(|step| step.image.clone().unwrap());
        let path: Vec<_> = versions.map(|it| it.to_string()).zip(images).collect();
        let expected = [
            ("1.34.3", "custom/u-2204-0-k-1343-0"),
            ("1.35.2", "custom/u-2204-0-k-1352-0"),
        ];
        assert_eq!(path, expected.map(|(a, b)| (a.to_owned(), b.to_owned())));
    }

    #[test]
    fn kubernetes_version_change_without_a_valid_upgrade_path_is_rejected() {
        let now = Some(Version::new(1, 33, 5));
        let problem = minor_upgrade_steps(&example_document("1.35.2"), now, &[]).unwrap_err();
        assert_eq!(problem.code, "E_VERSION_SKIP");
        let problem = minor_upgrade_steps(&example_document("1.32.1"), now, &[]).unwrap_err();
        assert_eq!(problem.code, "E_DOWNGRADE");
        let steps = minor_upgrade_steps(&example_document("1.33.1"), now, &[]).unwrap();
        assert_eq!(steps.len(), 1);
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
        let selected = select_scale_down_targets(&document, &wanted, &observed);
        assert_eq!(selected, (Vec::new(), Vec::new()));
        wanted[0].0["spec"]["replicas"] = (before - 1).into();
        let (targets, problems) = select_scale_down_targets(&document, &wanted, &observed);
        assert_eq!(targets.len(), 1);
        assert_eq!(targets[0].node, nodes[0].name);
        assert!(problems.len() == 1 && problems[0].message.contains("has no node unknown"));
    }
}
