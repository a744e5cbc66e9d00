//! The changes of one `apply` and their order: stages and upgrade steps. No I/O.

use std::collections::{BTreeMap, BTreeSet};

use cluster_api::kubernetes_of_image;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::change_rules::check_cluster_api_version;
use lifecycle_core::{Code, ManagedBy, Version};

use super::object::{Object, ObjectKey, is_worker_pool};
use super::observe::{Snapshot, is_owned_by, pool_name};
use super::scaling::{ScaleDownTarget, Scaling};
use crate::gate::Protections;
use crate::plan::digest::DigestKey;
use crate::plan::settings::PlannedSettings;
use crate::{Change, Problem};

#[derive(Default)]
pub(super) struct StagedChanges {
    pub(super) observed: Snapshot,
    pub(super) stages: Vec<Stage>,
    /// Objects that the document no longer contains. They are deleted after the last stage has settled.
    pub(super) surplus: Vec<Object>,
    pub(super) leaving: Vec<ScaleDownTarget>,
    pub(super) changes: Vec<Change>,
    pub(super) settings: PlannedSettings,
    pub(super) digest_key: Option<DigestKey>,
    pub(super) scaling: Scaling,
    /// The KubeadmControlPlane and the MachineDeployments whose Machines are all replaced.
    pub(super) replaced_owners: BTreeSet<ObjectKey>,
    /// The UIDs of outdated machines that `OnDelete` has kept and that are now replaced.
    pub(super) overdue_machines: BTreeSet<String>,
    /// The objects that applying would change.
    pub(super) differing: BTreeSet<ObjectKey>,
    pub(super) protections: Protections,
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

    /// Returns the index of the first pending stage.
    pub(super) fn next_stage(&self) -> Option<usize> {
        self.stages
            .iter()
            .position(|stage| self.is_stage_pending(stage))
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

    pub(super) fn replaces_machines_of(&self, owner: &Object) -> bool {
        let key = owner.kind_and_name();
        let mut machines = self.observed.machines_of(&key);
        machines.any(|machine| self.replaces_machine(machine))
    }

    pub(super) fn replaces_machine(&self, machine: &Object) -> bool {
        let mut owners = self.replaced_owners.iter();
        self.overdue_machines.contains(machine.uid())
            || owners.any(|owner| is_owned_by(machine, owner))
    }
}

/// Objects that are applied together.
pub(super) struct Stage {
    pub(super) description: String,
    pub(super) objects: Vec<Object>,
}

impl Stage {
    pub(super) fn contains(&self, key: &ObjectKey) -> bool {
        self.objects
            .iter()
            .any(|object| object.kind_and_name() == *key)
    }

    /// Moves the zones that give nodes to another zone into a second stage, so that their successors join first.
    fn split_off_shrinking_zones(mut self, scaling: &Scaling) -> Vec<Self> {
        let gives_nodes = |object: &mut Object| {
            let owner = scaling.owner(&object.kind_and_name());
            owner.is_some_and(|owner| scaling.count_moved(owner) > 0)
        };
        let objects: Vec<Object> = self.objects.extract_if(.., gives_nodes).collect();
        if objects.is_empty() {
            return vec![self];
        }

        let description = self.description.clone();
        vec![
            self,
            Self {
                description,
                objects,
            },
        ]
    }
}

impl Stage {
    /// Gives each further replaced zone of a pool in `in_turn` a later stage. A zone that is being updated comes first.
    fn split_by_zone(mut self, in_turn: &BTreeSet<String>, staged: &StagedChanges) -> Vec<Self> {
        let is_replaced_zone = |object: &mut Object| {
            is_worker_pool(object)
                && in_turn.contains(pool_name(object))
                && staged.replaces_machines_of(object)
        };
        let mut zones: Vec<Object> = self.objects.extract_if(.., is_replaced_zone).collect();
        let observed = &staged.observed;
        zones.sort_by_key(|zone| {
            observed
                .owner(&zone.kind_and_name())
                .is_none_or(|now| observed.is_pool_updated(now))
        });

        let description = self.description.clone();
        let mut stages = vec![self];
        let mut turns: BTreeMap<String, usize> = BTreeMap::new();
        for zone in zones {
            let turn = turns.entry(pool_name(&zone).to_owned()).or_default();
            if *turn == stages.len() {
                stages.push(Self {
                    description: description.clone(),
                    objects: Vec::new(),
                });
            }
            stages[*turn].objects.push(zone);
            *turn += 1;
        }
        stages
    }
}

/// Returns the names of the pools whose zones are updated one after another.
pub(super) fn pools_updated_in_turn(document: &ClusterDocument) -> BTreeSet<String> {
    let pools = document.plan().workers.into_iter();
    let in_turn = pools.filter(|pool| pool.updates_zones_in_turn(ManagedBy::ClusterApi));
    in_turn.map(|pool| pool.id).collect()
}

/// Orders the objects by minor version. If the control plane is replaced, it comes before the workers.
pub(super) fn build_rollout_stages(
    steps: Vec<(&ClusterDocument, Vec<Object>)>,
    staged: &StagedChanges,
) -> Vec<Stage> {
    let control_plane = steps.first().map(|(stage, _)| &*stage.control_plane.name);
    let replaced = staged.replaced_pools();
    let replaces = control_plane.is_some_and(|pool| replaced.contains(pool))
        || (!replaced.is_empty() && staged.observed.is_control_plane_outdated());
    let count = steps.len();
    let in_turn = steps
        .last()
        .map(|(step, _)| pools_updated_in_turn(step))
        .unwrap_or_default();

    let versions = staged.observed.deployments.iter();
    let versions = versions.map(|pool| pool.str_at("/spec/template/spec/version"));
    let versions = versions.filter_map(Version::from_tag);
    let mut workers = versions.map(|version| version.minor).min();
    let versions = steps.iter().map(|(step, _)| step.kubernetes_version);
    let minors: Vec<Option<u32>> = versions.map(|version| Some(version?.minor)).collect();

    let mut stages = Vec::new();
    for (index, (step, objects)) in steps.into_iter().enumerate() {
        let is_last = index + 1 == count;
        let version = step.kubernetes_version.map(|version| version.to_string());
        let version = version.unwrap_or_default();

        if is_last && !replaces {
            // The control plane already has this version at this stage.
            let is_behind = |deployment: &Object| {
                let now = deployment.str_at("/spec/template/spec/version");
                !version.is_empty() && now.trim_start_matches('v') != version
            };
            let are_behind = staged.observed.deployments.iter().any(is_behind);
            let batches = group_by_update_order(objects, &step.update_order, staged).into_iter();
            stages.extend(batches.map(|(pools, objects)| Stage {
                description: if are_behind {
                    describe_worker_stage(&pools, &version)
                } else {
                    format!("applying Cluster API objects{}", format_pool_names(&pools))
                },
                objects,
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
        });

        if is_last || falls_behind {
            workers = minors[index];
            let batches = group_by_update_order(of_workers, &step.update_order, staged).into_iter();
            stages.extend(batches.map(|(pools, objects)| Stage {
                description: describe_worker_stage(&pools, &version),
                objects,
            }));
        }
    }

    let stages = stages.into_iter();
    stages
        .flat_map(|stage| stage.split_off_shrinking_zones(&staged.scaling))
        .flat_map(|stage| stage.split_by_zone(&in_turn, staged))
        .collect()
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
                "upgrading Kubernetes from {now} to {wanted} requires a 1.{minor} image, but MAAS has none with this operating system"
            );
            let problem = Problem::new(Code::VersionSkip, "/kubernetes_version", message);
            let family = document.image.as_deref().and_then(image_family).unwrap_or("u-2204-0");
            Box::new(problem.hint(format!(
                "import an image with a name like `custom/{family}-k-1{minor}0-0`, or upgrade one minor version at a time and set `image`"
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
    let intermediate = steps.split_last()?.1.iter();
    let images: Vec<&str> = intermediate
        .filter_map(|step| step.image.as_deref())
        .collect();

    let message = format!(
        "control plane nodes will be replaced {count} times: Kubernetes {}, by way of {}",
        versions.join(", then "),
        images.join(" and ")
    );
    let problem = Problem::new(Code::VersionSkip, "/kubernetes_version", message);
    let problem = problem.with_evidence(
        "reason",
        "the control plane upgrades one minor version at a time, workers up to three",
    );
    (count > 1).then(|| problem.into_warning())
}

/// Returns the operating system and its release, such as `u-2204-0` for `custom/u-2204-0-k-1335-0`.
fn image_family(image: &str) -> Option<&str> {
    Some(image.trim_start_matches("custom/").split_once("-k-")?.0)
}

/// Returns the newest image of a minor version with the document's operating system, and if possible with its release.
fn find_image_for_minor_version(
    document: &ClusterDocument,
    images: &[String],
    minor: u32,
) -> Option<(Version, String)> {
    let wanted = document.image.as_deref().and_then(image_family);
    let known = images
        .iter()
        .filter_map(|image| Some((kubernetes_of_image(image)?, image)));
    let fitting = known.filter(|(version, image)| {
        let systems = wanted.zip(image_family(image));
        version.minor == minor
            && systems
                .is_none_or(|(wanted, found)| wanted.split('-').next() == found.split('-').next())
    });
    let best = fitting.max_by_key(|(version, image)| (wanted == image_family(image), *version));
    best.map(|(version, image)| (version, image.clone()))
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
        assert!(message.ends_with(
            "replaced 2 times: Kubernetes 1.34.3, then 1.35.2, by way of custom/u-2204-0-k-1343-0"
        ));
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
}
