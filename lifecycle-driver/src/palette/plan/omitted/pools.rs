//! The omitted node pools, and the omitted settings of the others.

use std::collections::BTreeMap;

use lifecycle_core::spec::{ClusterDocument, WorkerPoolDocument};
use lifecycle_core::{Code, Taint};
use palette_client::rollout::autoscaling_bounds;
use palette_client::{MASK, NodePool};

use super::merge::{Merge, Section};
use crate::Problem;
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::gateway_cluster::MIN_DISK_GIB;
use crate::palette::store::node_pool_spec::{
    NodePoolSpec, gb_to_gib, gib_to_gb, pool_from_control_plane, pool_from_palette,
};
use crate::palette::store::ownership::Omitted;
use crate::plan::overrides::{HEALTH_CHECK_OVERRIDE, KUBEADM_OVERRIDE, is_blank};

pub(super) fn complete(
    merge: &mut Merge<'_>,
    document: &mut ClusterDocument,
    stored: Option<&StoredCluster>,
) {
    let pools = stored.map_or(&[][..], |stored| &stored.pools);
    let absent = NodePool::default();

    let section = Section::pool(&document.control_plane.name, true);
    let current = pools
        .iter()
        .find(|pool| pool.is_control_plane)
        .unwrap_or(&absent);
    let mut pool = pool_from_control_plane(&document.control_plane);
    complete_pool(
        merge,
        (&section, "/control_plane"),
        &mut pool.document,
        current,
    );
    let allows_workloads = &current.workers_on_control_plane;
    merge.plain(
        &section.field("allow_workloads"),
        &mut pool.allow_workloads,
        allows_workloads,
    );
    pool.overwrite_control_plane(&mut document.control_plane);

    let is_ordered = !document.update_order.is_empty();
    for (index, pool) in document.workers.iter_mut().enumerate() {
        let section = Section::pool(&pool.name, false);
        let current = pools
            .iter()
            .find(|current| current.name == pool.name)
            .unwrap_or(&absent);
        let place = (&section, &*format!("/workers/{index}"));
        complete_pool(merge, place, pool, current);
        complete_worker(merge, place, pool, current, is_ordered);
    }

    for current in pools.iter().filter(|pool| !pool.is_control_plane) {
        let section = Section::pool(&current.name, false);
        let is_named = document
            .workers
            .iter()
            .any(|pool| pool.name == current.name);
        if !is_named && !merge.removes(&section, true) {
            let mut pool = pool_from_palette(current).document;
            merge
                .omissions
                .add_node_setting(section.name, &pool.machines);
            pool.machines.min_cpu = pool.machines.min_cpu.max(1);
            document.workers.push(pool);
        }
    }
}

/// Merges what the control plane and the workers have in common. `pointer` is the pool's place in the document.
fn complete_pool(
    merge: &mut Merge<'_>,
    (section, pointer): (&Section, &str),
    desired: &mut WorkerPoolDocument,
    stored: &NodePool,
) {
    let NodePoolSpec {
        document: current, ..
    } = pool_from_palette(stored);
    merge.name(section);
    complete_machines(merge, &section.field("machines"), desired, &current);
    merge.node_setting(
        &section.field("on_vm_hosts"),
        &mut desired.on_vm_hosts,
        &current.on_vm_hosts,
    );
    merge.plain(
        &section.field("rolling_update"),
        &mut desired.rolling_update,
        &current.rolling_update,
    );

    let kept = merge.kept_entries(
        &section.field("labels"),
        desired.labels.keys(),
        &current.labels,
        true,
    );
    desired.labels.extend(kept);

    let named = desired.annotations.iter().flat_map(BTreeMap::keys);
    let is_prunable = desired.annotations.is_some();
    let current_annotations = &stored.additional_annotations;
    let kept = merge.kept_entries(
        &section.field("annotations"),
        named,
        current_annotations,
        is_prunable,
    );
    if is_prunable || kept != *current_annotations {
        desired.annotations.get_or_insert_default().extend(kept);
    }

    let mut taints = BTreeMap::<String, Vec<Taint>>::new();
    for taint in current.taints {
        taints.entry(taint.key.clone()).or_default().push(taint);
    }
    let named = desired.taints.iter().map(|taint| &taint.key);
    let kept = merge.kept_entries(&section.field("taints"), named, &taints, true);
    // They come first, so that no edit of the document's own taints moves them.
    desired.taints.splice(..0, kept.into_values().flatten());

    let stored = stored.health_check_configuration.as_deref();
    complete_override(
        merge,
        (section, pointer),
        HEALTH_CHECK_OVERRIDE,
        &mut desired.health_check_override,
        stored,
    );
}

fn complete_machines(
    merge: &mut Merge<'_>,
    section: &Section,
    desired: &mut WorkerPoolDocument,
    current: &WorkerPoolDocument,
) {
    let (desired, current) = (&mut desired.machines, &current.machines);
    merge.node_setting(
        &section.field("availability_zones"),
        &mut desired.availability_zones,
        &current.availability_zones,
    );
    merge.node_setting(&section.field("arch"), &mut desired.arch, &current.arch);
    merge.node_setting(&section.field("tags"), &mut desired.tags, &current.tags);

    let disk = section.field("min_disk_gb");
    if !merge.is_gateway() {
        return merge.node_setting(&disk, &mut desired.min_disk_gb, &current.min_disk_gb);
    }
    // A gateway's default is Palette's minimum.
    let is_named = gb_to_gib(desired.min_disk_gb) >= MIN_DISK_GIB;
    if merge.resets(
        &disk,
        is_named,
        gb_to_gib(current.min_disk_gb) > MIN_DISK_GIB,
    ) {
        desired.min_disk_gb = gib_to_gb(MIN_DISK_GIB);
    } else if !is_named {
        desired.min_disk_gb = current.min_disk_gb;
    }
}

fn complete_worker(
    merge: &mut Merge<'_>,
    (section, pointer): (&Section, &str),
    desired: &mut WorkerPoolDocument,
    stored: &NodePool,
    is_ordered: bool,
) {
    let current = pool_from_palette(stored);
    let interval = section.field("node_repave_interval_s");
    merge.plain(
        &interval,
        &mut desired.node_repave_interval_s,
        &current.node_repave_interval_s,
    );

    // An update with `update_order` makes a pool skip updates until its turn, and may have been interrupted.
    let skips = section.field("skip_update");
    let is_held_back = is_ordered
        && merge
            .ownership
            .was_set(&Omitted::new(skips.name.clone()).known_as_set(true));
    if is_held_back && current.skip_update && !desired.skip_update {
        merge.omissions.unremoved.insert(skips.name);
    } else {
        merge.plain(&skips, &mut desired.skip_update, &current.skip_update);
    }

    let is_autoscaled = autoscaling_bounds(stored).is_some();
    if merge.resets(
        &section.field("autoscaling"),
        desired.max_size.is_some(),
        is_autoscaled,
    ) {
        (desired.min_size, desired.max_size) = (Some(desired.size), Some(desired.size));
    }

    let stored = stored.override_kubeadm_configuration.as_deref();
    complete_override(
        merge,
        (section, pointer),
        KUBEADM_OVERRIDE,
        &mut desired.kubeadm_override,
        stored,
    );
}

/// A mask names the override, and keeps its text.
fn complete_override(
    merge: &mut Merge<'_>,
    (section, pointer): (&Section, &str),
    key: &str,
    desired: &mut Option<String>,
    stored: Option<&str>,
) {
    let field = section.field(key);
    let name = field.name.clone();
    let stored = stored.filter(|text| !is_blank(text));
    if merge.resets(&field, desired.is_some(), stored.is_some()) {
        *desired = Some(String::new());
    }

    if desired.take_if(|text| text == MASK).is_some() && stored.is_none() {
        let message = format!("`{key}` is masked, and the pool has no override to keep");
        let problem = Problem::new(Code::Invalid, format!("{pointer}/{key}"), message);
        merge
            .problems
            .push(problem.hint("write the override's text, or remove the field"));
    }
    if let Some(text) = stored.filter(|_| desired.is_none()) {
        merge.omissions.add_node_setting(name, &text);
    }
}
