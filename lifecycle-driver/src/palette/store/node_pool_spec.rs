//! Conversion of node pools between documents, Palette and the engine.

use std::collections::BTreeSet;
use std::ops::{Deref, DerefMut};

use lifecycle_core::spec::{
    Arch, CLUSTER_FIELDS, ClusterDocument, ControlPlaneDocument, MachineRequirements,
    VIRTUAL_DISK_GB, WorkerPoolDocument, reserved_for,
};
use lifecycle_core::{Pct, PoolRole, PoolSpec, Strategy, Taint};
use palette_client::rollout::autoscaling_bounds;
use palette_client::{
    Architecture, NodePool, NodePoolOptions, SkipKubernetesUpgrade, TaintEffect, TaintOptions,
    UpdateStrategyType,
};
use serde_json::{Value, json};

use super::packs::parse_yaml_or_null;
use crate::Edit;
use crate::plan::overrides::{HEALTH_CHECK_OVERRIDE, KUBEADM_OVERRIDE, is_blank, is_same_override};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NodePoolSpec {
    pub(crate) is_control_plane: bool,
    pub(crate) allow_workloads: bool,
    /// The control plane uses the worker pool format too.
    pub(crate) document: WorkerPoolDocument,
}

impl Deref for NodePoolSpec {
    type Target = WorkerPoolDocument;

    fn deref(&self) -> &WorkerPoolDocument {
        &self.document
    }
}

impl DerefMut for NodePoolSpec {
    fn deref_mut(&mut self) -> &mut WorkerPoolDocument {
        &mut self.document
    }
}

pub(crate) fn pools_from_document(document: &ClusterDocument) -> Vec<NodePoolSpec> {
    let workers = document.workers.iter().map(|pool| NodePoolSpec {
        is_control_plane: false,
        allow_workloads: false,
        document: WorkerPoolDocument {
            size: pool.initial_size(),
            ..pool.clone()
        },
    });
    std::iter::once(pool_from_control_plane(&document.control_plane))
        .chain(workers)
        .collect()
}

pub(crate) fn pool_from_control_plane(pool: &ControlPlaneDocument) -> NodePoolSpec {
    NodePoolSpec {
        is_control_plane: true,
        allow_workloads: pool.allow_workloads,
        document: WorkerPoolDocument {
            rolling_update: pool.rolling_update,
            labels: pool.labels.clone(),
            annotations: pool.annotations.clone(),
            taints: pool.taints.clone(),
            on_vm_hosts: pool.on_vm_hosts,
            health_check_override: pool.health_check_override.clone(),
            ..WorkerPoolDocument::new(&pool.name, pool.size, pool.machines.clone())
        },
    }
}

/// MAAS uses GB (10⁹ bytes) and Palette uses GiB. Rounds down, so a disk that fits in MAAS also fits in Palette.
pub(crate) fn gb_to_gib(gb: u32) -> u32 {
    u32::try_from(u64::from(gb) * 1_000_000_000 / (1 << 30)).unwrap_or(u32::MAX)
}

pub(crate) fn gib_to_gb(gib: u32) -> u32 {
    u32::try_from((u64::from(gib) << 30).div_ceil(1_000_000_000)).unwrap_or(u32::MAX)
}

/// Returns the document's bounds if it sets any, and otherwise those in Palette.
pub(crate) fn desired_autoscaling_bounds(
    pool: &WorkerPoolDocument,
    current: &NodePool,
) -> Option<(u32, u32)> {
    match pool.max_size {
        Some(_) => pool.bounds(),
        None => autoscaling_bounds(current),
    }
}

pub(crate) fn pool_from_palette(pool: &NodePool) -> NodePoolSpec {
    let machines = MachineRequirements::new("", 0, 0);
    pool_to_document(pool, &WorkerPoolDocument::new("", 0, machines))
}

/// Builds a minimal pool for [`pool_to_document`] to complete. Includes the optional fields, which it would otherwise
/// omit.
pub(crate) fn build_skeleton_pool(pool: &NodePool) -> Value {
    let machines = json!({"resource_pool": pool.resource_pool, "min_cpu": 1, "min_memory_mib": 0});
    let mut fields = json!({"name": pool.name, "size": pool.size, "machines": machines});
    if let Some((min, max)) = autoscaling_bounds(pool) {
        fields["min_size"] = min.into();
        fields["max_size"] = max.into();
    }
    if pool.is_control_plane && pool.size > 5 {
        fields["allow_large_control_plane"] = true.into();
    }
    if !pool.additional_annotations.is_empty() {
        fields["annotations"] = json!({});
    }
    for (field, text) in stored_overrides(pool) {
        if let Some(text) = text {
            fields[field] = text.into();
        }
    }
    let spec = pool_from_palette(pool).to_planner_pool_spec();
    if let Strategy::Custom { .. } = spec.strategy {
        fields["rolling_update"] = json!(spec.strategy);
        fields["max_parallel"] = spec.max_parallel.into();
    }
    fields
}

/// Converts a Palette pool. Other fields come from `desired`, as do list order and disk size if they are equivalent.
pub(crate) fn pool_to_document(pool: &NodePool, desired: &WorkerPoolDocument) -> NodePoolSpec {
    let strategy = pool.update_strategy.clone().unwrap_or_default();
    let share = |text: &Option<String>| {
        let share = text.as_deref().and_then(|text| text.parse().ok());
        share.unwrap_or(Pct::Count(0))
    };

    let min = &pool.instance_type;
    let properties = pool.machine_pool_properties.as_ref();
    let is_arm = properties.and_then(|properties| properties.arch_type.as_ref())
        == Some(&Architecture::Arm64);
    let machines = MachineRequirements {
        resource_pool: pool.resource_pool.clone(),
        availability_zones: keep_order_if_same_items(
            &desired.machines.availability_zones,
            &sorted_unique(&pool.azs),
        ),
        min_cpu: min.min_cpu.unwrap_or(0),
        min_memory_mib: min.min_memory_mib.unwrap_or(0),
        min_disk_gb: match (pool.use_lxd_vm, min.min_disk_gib.unwrap_or(0)) {
            // No size and the default size are equivalent.
            (true, 0 | VIRTUAL_DISK_GB) if desired.machines.min_disk_gb == 0 => 0,
            (true, gb) => gb,
            (false, gib) => disk_gb_ignoring_rounding(desired.machines.min_disk_gb, gib),
        },
        arch: if is_arm { Arch::Arm64 } else { Arch::Amd64 },
        tags: keep_order_if_same_items(&desired.machines.tags, &pool.tags),
        ..desired.machines.clone()
    };

    let (min_size, max_size) = match autoscaling_bounds(pool) {
        // Neither side is autoscaled, so keep the document's notation.
        None if desired.bounds().is_none() => (desired.min_size, desired.max_size),
        // Bounds are compared only if the document sets them.
        Some((min, max)) if desired.max_size.is_some() => (Some(min), Some(max)),
        _ => (None, None),
    };

    let taints = pool.taints.iter().map(|taint| {
        let effect = taint.effect.as_ref().map_or("", TaintEffect::as_str);
        Taint::new(&taint.key, &taint.value, effect)
    });
    let taints = normalize_taints(&taints.collect::<Vec<_>>());

    NodePoolSpec {
        is_control_plane: pool.is_control_plane,
        allow_workloads: pool.is_control_plane && pool.workers_on_control_plane,
        document: WorkerPoolDocument {
            name: pool.name.clone(),
            size: pool.size,
            min_size,
            max_size,
            machines,
            on_vm_hosts: pool.use_lxd_vm,
            rolling_update: match strategy.kind {
                Some(UpdateStrategyType::ContractFirst) => Strategy::ContractFirst,
                Some(UpdateStrategyType::Custom) => Strategy::Custom {
                    max_surge: share(&strategy.max_surge),
                    max_unavailable: share(&strategy.max_unavailable),
                },
                _ => Strategy::ExpandFirst,
            },
            node_repave_interval_s: pool.node_repave_interval.unwrap_or(0),
            skip_update: pool.skip_kubernetes_upgrade == Some(SkipKubernetesUpgrade::Enabled),
            labels: pool.additional_labels.clone(),
            annotations: desired
                .annotations
                .as_ref()
                .map(|_| pool.additional_annotations.clone()),
            taints: order_taints_like(taints, &desired.taints),
            health_check_override: read_override(
                desired.health_check_override.as_ref(),
                pool.health_check_configuration.as_ref(),
            ),
            kubeadm_override: read_override(
                desired.kubeadm_override.as_ref(),
                pool.override_kubeadm_configuration.as_ref(),
            ),
            ..desired.clone()
        },
    }
}

fn sorted_unique<T: Clone + Ord>(items: &[T]) -> Vec<T> {
    let items: BTreeSet<&T> = items.iter().collect();
    items.into_iter().cloned().collect()
}

/// Sorts taints and treats an empty value as no value.
fn normalize_taints(taints: &[Taint]) -> Vec<Taint> {
    let taints = taints.iter().cloned().map(|mut taint| {
        taint.value.take_if(|value| value.is_empty());
        taint
    });
    sorted_unique(&taints.collect::<Vec<_>>())
}

/// Lists first, as `desired` has them, the taints that it has too. Then only the others differ.
fn order_taints_like(taints: Vec<Taint>, desired: &[Taint]) -> Vec<Taint> {
    let normalized = normalize_taints(desired);
    let is_present =
        |taint: &&Taint| taints.contains(&normalize_taints(std::slice::from_ref(taint))[0]);
    let shared: Vec<_> = desired.iter().filter(is_present).cloned().collect();
    let others = taints
        .into_iter()
        .filter(|taint| !normalized.contains(taint));
    shared.into_iter().chain(others).collect()
}

/// Returns `desired` if it converts to `gib`, so that rounding causes no diff.
fn disk_gb_ignoring_rounding(desired: u32, gib: u32) -> u32 {
    if gb_to_gib(desired) == gib {
        desired
    } else {
        gib_to_gb(gib)
    }
}

pub(crate) fn keep_order_if_same_items(desired: &[String], current: &[String]) -> Vec<String> {
    if sorted_unique(desired) == sorted_unique(current) {
        desired.to_vec()
    } else {
        current.to_vec()
    }
}

pub(crate) fn reset_fields_palette_ignores(document: &ClusterDocument) -> ClusterDocument {
    let mut fields = serde_json::to_value(document).unwrap_or_default();
    let unstored = CLUSTER_FIELDS
        .iter()
        .filter(|field| matches!(field.edit, Edit::OnlyRead(_)));
    for path in unstored.map(|field| field.path) {
        if let Some(field) = path.strip_prefix("/control_plane/") {
            remove_pool_field(&mut fields["control_plane"], field);
        } else if let Some(field) = path.strip_prefix("/workers/*/") {
            let workers = fields.get_mut("workers").and_then(Value::as_array_mut);
            let workers = workers.into_iter().flatten();
            workers.for_each(|pool| remove_pool_field(pool, field));
        }
    }
    let mut normalized: ClusterDocument =
        serde_json::from_value(fields).unwrap_or_else(|_| document.clone());
    for (pool, desired) in normalized.workers.iter_mut().zip(&document.workers) {
        // A custom strategy is invalid without `max_parallel`.
        if let Strategy::Custom { .. } = desired.rolling_update {
            pool.max_parallel = desired.max_parallel;
        }
    }
    normalized
}

fn remove_pool_field(pool: &mut Value, field: &str) {
    let (group, name) = match field.rsplit_once('/') {
        Some((group, name)) => (pool.get_mut(group), name),
        None => (Some(pool), field),
    };
    if let Some(fields) = group.and_then(Value::as_object_mut) {
        fields.remove(name);
    }
}

impl NodePoolSpec {
    /// Sets the fields of a control plane that Palette stores.
    pub(crate) fn overwrite_control_plane(self, pool: &mut ControlPlaneDocument) {
        let document = self.document;
        *pool = ControlPlaneDocument {
            name: document.name,
            size: document.size,
            machines: document.machines,
            on_vm_hosts: document.on_vm_hosts,
            rolling_update: document.rolling_update,
            labels: document.labels,
            annotations: document.annotations,
            taints: document.taints,
            health_check_override: document.health_check_override,
            allow_workloads: self.allow_workloads,
            ..pool.clone()
        };
    }

    pub(crate) fn to_planner_pool_spec(&self) -> PoolSpec {
        let role = if self.is_control_plane {
            PoolRole::ControlPlane
        } else {
            PoolRole::Worker
        };
        let mut spec = PoolSpec::new(&self.document.name, role, self.document.size);
        self.overwrite_planner_pool_spec(&mut spec);
        spec
    }

    pub(crate) fn overwrite_planner_pool_spec(&self, spec: &mut PoolSpec) {
        let pool = &self.document;
        let current_disk_gb = spec.min_disk_gb;
        *spec = spec.clone().machines(&pool.machines);
        spec.size = pool.size;
        spec.strategy = pool.rolling_update;
        spec.node_repave_interval_s = pool.node_repave_interval_s;
        spec.skip_update = pool.skip_update;
        spec.min_cpu = pool.machines.min_cpu.max(1);
        spec.min_disk_gb = if pool.on_vm_hosts {
            pool.machines.of_nodes(true).min_disk_gb
        } else {
            disk_gb_ignoring_rounding(current_disk_gb, gb_to_gib(pool.machines.min_disk_gb))
        };
        spec.allow_workloads = self.allow_workloads;
        spec.reservation = reserved_for(&pool.name, pool.on_vm_hosts);
        spec.labels = pool.labels.clone();
        spec.taints = pool.taints.clone();
        spec.fit_max_parallel_to_strategy();
    }

    /// Builds the Palette request. `base` supplies the fields that the document does not set.
    pub(crate) fn to_palette_request(&self, base: NodePoolOptions) -> NodePoolOptions {
        let pool = &self.document;
        let machines = &pool.machines;
        // Bounds equal to the size mean no autoscaling, so they follow the size.
        let is_fixed = base.size > Some(0) && [base.min_size, base.max_size] == [base.size; 2];
        let fixed = is_fixed.then_some((pool.size, pool.size));

        let mut options = base
            .name(&pool.name)
            .size(pool.size)
            .resource_pool(&machines.resource_pool)
            .zones(sorted_unique(&machines.availability_zones))
            .tags(&machines.tags)
            .min_cpu(machines.min_cpu)
            .min_memory_mib(machines.min_memory_mib)
            .control_plane(self.is_control_plane)
            .workers_on_control_plane(self.allow_workloads)
            .node_labels(&pool.labels);
        if let Some((min, max)) = pool.min_size.zip(pool.max_size).or(fixed) {
            options = options.min_size(min).max_size(max);
        }

        if let Some(annotations) = &pool.annotations {
            options.node_annotations.clone_from(annotations);
        }

        write_override(
            pool.health_check_override.as_ref(),
            &mut options.health_check_configuration,
        );
        write_override(
            pool.kubeadm_override.as_ref(),
            &mut options.kubeadm_configuration,
        );

        options.use_lxd_vm = pool.on_vm_hosts;
        // MAAS reads this as GB for a virtual machine. Otherwise Palette only stores it, in GiB, for the next
        // comparison.
        let disk = if pool.on_vm_hosts {
            machines.min_disk_gb
        } else {
            gb_to_gib(machines.min_disk_gb)
        };
        options.min_disk_gib = Some(disk).filter(|size| *size > 0);
        options.architecture = if machines.arch == Arch::Arm64 {
            Some(Architecture::Arm64)
        } else {
            options
                .architecture
                .filter(|architecture| *architecture != Architecture::Arm64)
        };

        options.max_surge = None;
        options.max_unavailable = None;
        options.update_strategy = Some(match pool.rolling_update {
            Strategy::ExpandFirst => UpdateStrategyType::ExpandFirst,
            Strategy::ContractFirst => UpdateStrategyType::ContractFirst,
            Strategy::Custom {
                max_surge,
                max_unavailable,
            } => {
                options.max_surge = Some(max_surge.to_string());
                options.max_unavailable = Some(max_unavailable.to_string());
                UpdateStrategyType::Custom
            }
        });

        if !self.is_control_plane {
            options.node_repave_interval = Some(pool.node_repave_interval_s);
            options.skip_kubernetes_upgrade = Some(if pool.skip_update {
                SkipKubernetesUpgrade::Enabled
            } else {
                SkipKubernetesUpgrade::Disabled
            });
        }

        let taints = normalize_taints(&pool.taints).into_iter().map(|taint| {
            let mut options = TaintOptions::default()
                .key(taint.key)
                .effect(TaintEffect::from(&*taint.effect));
            options.value = taint.value;
            options
        });
        options.taints = taints.collect();
        options
    }
}

/// Returns the stored override, if the document has the field.
fn read_override(desired: Option<&String>, stored: Option<&String>) -> Option<String> {
    desired.map(|_| stored.cloned().unwrap_or_default())
}

/// Keeps the stored text if it has the desired meaning, because Palette may replace the nodes for any new text.
fn write_override(desired: Option<&String>, stored: &mut Option<String>) {
    let current = stored.as_deref().unwrap_or_default();
    if let Some(desired) = desired.filter(|desired| !is_same_override(desired, current)) {
        *stored = Some(desired.clone());
    }
}

/// Returns the names of a pool's overrides in a document, with their text if a document can hold it.
fn stored_overrides(pool: &NodePool) -> impl Iterator<Item = (&'static str, Option<&str>)> {
    let fields = [
        (
            HEALTH_CHECK_OVERRIDE,
            &pool.health_check_configuration,
            true,
        ),
        (
            KUBEADM_OVERRIDE,
            &pool.override_kubeadm_configuration,
            !pool.is_control_plane,
        ),
    ];
    fields.into_iter().filter_map(|(field, text, has_field)| {
        let text = text.as_deref().filter(|text| !is_blank(text))?;
        let is_valid = has_field && parse_yaml_or_null(text).is_object();
        Some((field, is_valid.then_some(text)))
    })
}

/// Names the optional fields that `pool` has in Palette, and that `other` omits.
pub(crate) fn omitted_optional_fields(
    pool: &NodePool,
    other: &WorkerPoolDocument,
) -> impl Iterator<Item = &'static str> {
    let has_override =
        |field| stored_overrides(pool).any(|(name, text)| name == field && text.is_some());
    let fields = [
        (
            "annotations",
            !pool.additional_annotations.is_empty() && other.annotations.is_none(),
        ),
        (
            "max_size",
            autoscaling_bounds(pool).is_some() && other.max_size.is_none(),
        ),
        (
            HEALTH_CHECK_OVERRIDE,
            has_override(HEALTH_CHECK_OVERRIDE) && other.health_check_override.is_none(),
        ),
        (
            KUBEADM_OVERRIDE,
            has_override(KUBEADM_OVERRIDE) && other.kubeadm_override.is_none(),
        ),
    ];
    fields
        .into_iter()
        .filter_map(|(field, is_omitted)| is_omitted.then_some(field))
}

/// Names the settings that a pool has in Palette, and that no document can hold.
pub(crate) fn settings_without_field(pool: &NodePool) -> Vec<&'static str> {
    let network = pool.network.as_ref();
    let cluster_api = pool.cluster_api_configuration.as_deref();
    let settings = [
        (!pool.additional_tags.is_empty(), "resource tags"),
        (
            network.is_some_and(|network| *network != Default::default()),
            "network",
        ),
        (
            cluster_api.is_some_and(|text| !is_blank(text)),
            "Cluster API overrides",
        ),
    ];
    let overrides = stored_overrides(pool).map(|(field, text)| match field {
        KUBEADM_OVERRIDE => (text.is_none(), "kubeadm overrides"),
        _ => (text.is_none(), "health check overrides"),
    });
    settings
        .into_iter()
        .chain(overrides)
        .filter_map(|(is_set, name)| is_set.then_some(name))
        .collect()
}
