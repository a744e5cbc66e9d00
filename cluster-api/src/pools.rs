//! Manifests for pools: machine templates, rolling update settings and health checks.

use std::collections::BTreeMap;

use lifecycle_core::spec::{
    ClusterDocument, MachineRequirements, WorkerPoolDocument, is_synchronised,
};
use lifecycle_core::{OnDrainDeadline, Pct, Strategy};
use serde::Serialize;
use serde_json::{Map, Value, json};

use crate::health_limit::{HealthLimit, LIMIT_ANNOTATION};
use crate::kubeadm::{control_plane_config, worker_config};
use crate::names::{
    BOOTSTRAP_API_VERSION, CONTROL_PLANE_API_VERSION, CORE_API_VERSION, INFRASTRUCTURE_API_VERSION,
    POOL_LABEL, build_object, build_object_name, build_object_reference,
    object_without_empty_fields,
};
use crate::objects::{find_object, flatten_lists};
use crate::zones::zone_sizes;
use crate::{Options, field_map, stable_names};

/// Cluster autoscaler annotations for the minimum and maximum size.
pub(crate) const MIN_SIZE_ANNOTATION: &str =
    "cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size";
pub(crate) const MAX_SIZE_ANNOTATION: &str =
    "cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size";

/// Health check timeout for node startup and recovery: one hour. Bare metal boots slowly, and replacing a machine loses
/// the data on its disks.
const HEALTH_TIMEOUT_S: u32 = 3600;

/// Key of the virtual machine settings in a MaasMachineTemplate.
pub(crate) const LXD_KEY: &str = "lxd";

/// Pool name used in the names of the control plane's Cluster API objects, whatever `control_plane.name` says. The name
/// is fixed so that renaming the pool keeps the same KubeadmControlPlane, which a running cluster cannot replace.
pub(crate) const CONTROL_PLANE_POOL: &str = "control-plane";

pub(crate) fn control_plane_name(cluster: &str) -> String {
    build_object_name(&[cluster, CONTROL_PLANE_POOL])
}

pub(crate) fn build_control_plane_objects(
    document: &ClusterDocument,
    options: &Options,
) -> Vec<Value> {
    let pool = &document.control_plane;
    let own_name = control_plane_name(&document.name);
    let machines = build_machine_template(
        document,
        CONTROL_PLANE_POOL,
        pool,
        &pool.machines,
        pool.on_vm_hosts,
        options,
    );

    let surge = i32::from(pool.rolling_update != Strategy::ContractFirst);
    let machine = object_without_empty_fields([
        (
            "infrastructureRef",
            Some(reference_to(&machines, INFRASTRUCTURE_API_VERSION)),
        ),
        (
            "deletion",
            build_deletion_timeouts(pool.on_drain_deadline, pool.drain_deadline_s),
        ),
    ]);
    let spec = object_without_empty_fields([
        ("replicas", Some(json!(pool.size))),
        ("version", kubernetes_version_json(document)),
        (
            "machineTemplate",
            Some(
                json!({"metadata": {"labels": build_machine_labels(&pool.name, &pool.labels)}, "spec": machine}),
            ),
        ),
        (
            "kubeadmConfigSpec",
            Some(control_plane_config(document, pool)),
        ),
        (
            "rollout",
            Some(rolling_update_strategy(&json!({ "maxSurge": surge }))),
        ),
    ]);

    let mut control_plane = build_object(
        CONTROL_PLANE_API_VERSION,
        "KubeadmControlPlane",
        &own_name,
        options,
        &spec,
    );
    control_plane["metadata"]["labels"] = json!({ POOL_LABEL: pool.name });

    let health = build_health_check(
        document,
        &pool.name,
        pool.max_unhealthy,
        (pool.size, pool.size),
        options,
    );
    [machines, control_plane]
        .into_iter()
        .chain(health)
        .collect()
}

pub(crate) fn build_worker_pool_objects(
    document: &ClusterDocument,
    pool: &WorkerPoolDocument,
    options: &Options,
) -> Vec<Value> {
    let machines = build_machine_template(
        document,
        &pool.name,
        pool,
        &pool.machines,
        pool.on_vm_hosts,
        options,
    );

    let kind = "KubeadmConfigTemplate";
    let spec = json!({"template": {"spec": worker_config(document, pool)}});
    let (kubeadm_name, spec) =
        stable_names::reuse_or_name_template(kind, &document.name, &pool.name, spec, options);
    let kubeadm = build_object(BOOTSTRAP_API_VERSION, kind, &kubeadm_name, options, &spec);

    let zones = &pool.machines.availability_zones;
    let group = |zone: Option<&str>, size: u32, bounds: Option<(u32, u32)>| {
        let mut parts = vec![document.name.as_str(), &pool.name];
        parts.extend(zone);
        let machine = object_without_empty_fields([
            ("clusterName", Some(json!(document.name))),
            ("version", kubernetes_version_json(document)),
            ("failureDomain", zone.map(|zone| json!(zone))),
            (
                "bootstrap",
                Some(json!({"configRef": reference_to(&kubeadm, BOOTSTRAP_API_VERSION)})),
            ),
            (
                "infrastructureRef",
                Some(reference_to(&machines, INFRASTRUCTURE_API_VERSION)),
            ),
            (
                "deletion",
                build_deletion_timeouts(pool.on_drain_deadline, pool.drain_deadline_s),
            ),
        ]);

        let spec = object_without_empty_fields([
            ("clusterName", Some(json!(document.name))),
            // Omit `replicas` for an autoscaled pool, so that `kubectl apply` does not reset it.
            ("replicas", bounds.is_none().then(|| json!(size))),
            ("rollout", Some(build_rollout_spec(pool))),
            (
                "template",
                Some(
                    json!({"metadata": {"labels": build_machine_labels(&pool.name, &pool.labels)}, "spec": machine}),
                ),
            ),
        ]);

        let mut group = build_object(
            CORE_API_VERSION,
            "MachineDeployment",
            &build_object_name(&parts),
            options,
            &spec,
        );
        // The Cluster API webhook fills in the selector.
        group["spec"]["selector"] = json!({});
        group["metadata"]["labels"] = json!({ POOL_LABEL: pool.name });
        if let Some((min, max)) = bounds {
            let mut annotations = capacity_annotations(pool);
            annotations.insert(MIN_SIZE_ANNOTATION.to_owned(), json!(min.to_string()));
            annotations.insert(MAX_SIZE_ANNOTATION.to_owned(), json!(max.to_string()));
            group["metadata"]["annotations"] = annotations.into();
        }
        field_map::copy_to_object(pool, field_map::WORKER_FIELDS, &mut group);
        group
    };

    // Equal bounds mean a fixed size.
    let (size, bounds) = match pool.bounds() {
        Some((min, max)) if min == max => (min, None),
        bounds => (pool.size, bounds),
    };
    let groups: Vec<Value> = if zones.is_empty() {
        vec![group(None, size, bounds)]
    } else {
        let bounds = bounds.map(|(min, max)| (zone_sizes(min, zones), zone_sizes(max, zones)));
        let each = zones.iter().zip(zone_sizes(size, zones)).enumerate();
        each.map(|(index, (zone, size))| {
            let bounds = bounds.as_ref();
            let bounds = bounds.map(|(min, max)| (min[index], max[index]));
            group(Some(zone), size, bounds)
        })
        .collect()
    };

    let health = build_health_check(
        document,
        &pool.name,
        pool.max_unhealthy,
        bounds.unwrap_or((size, size)),
        options,
    );
    let objects = [machines, kubeadm].into_iter().chain(groups);
    objects.chain(health).collect()
}

/// Returns the capacity annotations that let the autoscaler scale a pool or zone up from zero nodes.
fn capacity_annotations(pool: &WorkerPoolDocument) -> Map<String, Value> {
    let WorkerPoolDocument {
        machines,
        labels,
        taints,
        ..
    } = pool;
    let labels = labels.iter().map(|(key, value)| format!("{key}={value}"));
    let taints = taints.iter().map(|taint| {
        let value = taint.value.as_ref().filter(|value| !value.is_empty());
        let value = value.map(|value| format!("={value}")).unwrap_or_default();
        format!("{}{value}:{}", taint.key, taint.effect)
    });

    let machines = &machines.of_nodes(pool.on_vm_hosts);
    // Without a tag, the provider may allocate machines with smaller disks.
    let is_certain = pool.on_vm_hosts || !machines.tags.is_empty();
    let disk =
        (machines.min_disk_gb > 0 && is_certain).then(|| format!("{}G", machines.min_disk_gb));

    let known = [
        ("cpu", machines.min_cpu.to_string()),
        ("memory", format!("{}Mi", machines.min_memory_mib)),
        ("ephemeral-disk", disk.unwrap_or_default()),
        ("labels", labels.collect::<Vec<_>>().join(",")),
        ("taints", taints.collect::<Vec<_>>().join(",")),
    ];
    let known = known.into_iter().filter(|(_, value)| !value.is_empty());
    let annotation = |name: &str| format!("capacity.cluster-autoscaler.kubernetes.io/{name}");
    known
        .map(|(name, value)| (annotation(name), json!(value)))
        .collect()
}

fn build_machine_template(
    document: &ClusterDocument,
    pool: &str,
    settings: &impl Serialize,
    machines: &MachineRequirements,
    on_vm_hosts: bool,
    options: &Options,
) -> Value {
    let image = document.image.as_ref();
    let mut machine = object_without_empty_fields([("image", image.map(|image| json!(image)))]);
    field_map::copy_to_object(machines, field_map::MACHINE_FIELDS, &mut machine);
    field_map::copy_to_object(settings, field_map::POOL_FIELDS, &mut machine);
    if on_vm_hosts {
        let disk = machines.of_nodes(on_vm_hosts).min_disk_gb;
        // Set `autoStart` explicitly: the API server would default it, and templates are immutable.
        machine[LXD_KEY] =
            json!({"enabled": true, "vmConfig": {"diskSize": disk, "autoStart": true}});
    }
    let spec = json!({"template": {"spec": machine}});
    let kind = "MaasMachineTemplate";
    let (name, spec) =
        stable_names::reuse_or_name_template(kind, &document.name, pool, spec, options);
    build_object(INFRASTRUCTURE_API_VERSION, kind, &name, options, &spec)
}

fn reference_to(object: &Value, api_version: &str) -> Value {
    let text = |pointer: &str| object.pointer(pointer).and_then(Value::as_str);
    let kind = text("/kind");
    let name = text("/metadata/name");
    build_object_reference(
        api_version,
        kind.unwrap_or_default(),
        name.unwrap_or_default(),
    )
}

fn kubernetes_version_json(document: &ClusterDocument) -> Option<Value> {
    let version = document.kubernetes_version?;
    Some(json!(format!("v{version}")))
}

/// Returns the Machine labels: the pool's name, and the labels that Cluster API syncs to nodes.
fn build_machine_labels(pool: &str, node_labels: &BTreeMap<String, String>) -> Map<String, Value> {
    let synchronised = node_labels.iter().filter(|(key, _)| is_synchronised(key));
    let synchronised = synchronised.map(|(key, value)| (key.clone(), json!(value)));
    core::iter::once((POOL_LABEL.to_owned(), json!(pool)))
        .chain(synchronised)
        .collect()
}

/// Returns the drain and volume detach timeouts, or `None` to wait indefinitely. Both are set, because volumes of
/// unevicted pods would also block the deletion.
fn build_deletion_timeouts(then: OnDrainDeadline, deadline_s: u32) -> Option<Value> {
    // Cluster API treats 0 as no timeout.
    let seconds = deadline_s.max(1);
    (then == OnDrainDeadline::Force).then(
        || json!({"nodeDrainTimeoutSeconds": seconds, "nodeVolumeDetachTimeoutSeconds": seconds}),
    )
}

fn rolling_update_strategy(numbers: &Value) -> Value {
    json!({"strategy": {"type": "RollingUpdate", "rollingUpdate": numbers}})
}

fn build_rollout_spec(pool: &WorkerPoolDocument) -> Value {
    if pool.skip_update {
        return json!({"strategy": {"type": "OnDelete"}});
    }
    let count = |nodes: u32| json!(nodes);
    let (surge, unavailable) = match pool.rolling_update {
        Strategy::ExpandFirst => (count(pool.max_parallel.max(1)), count(0)),
        Strategy::ContractFirst => (count(0), count(pool.max_parallel.max(1))),
        Strategy::Custom {
            max_surge,
            max_unavailable,
        } => (
            count_or_percent(max_surge),
            count_or_percent(max_unavailable),
        ),
    };
    rolling_update_strategy(&json!({"maxSurge": surge, "maxUnavailable": unavailable}))
}

/// Converts a count to a JSON number, or a percentage to a string.
fn count_or_percent(pct: Pct) -> Value {
    match pct {
        Pct::Count(nodes) => json!(nodes),
        Pct::Percent(_) => json!(pct.to_string()),
    }
}

/// Returns the pool's MachineHealthCheck. If `max_unhealthy` is 0, none is created, but an existing check is kept and
/// has no effect.
fn build_health_check(
    document: &ClusterDocument,
    pool: &str,
    max_unhealthy: Pct,
    sizes: (u32, u32),
    options: &Options,
) -> Option<Value> {
    let kind = "MachineHealthCheck";
    let own_name = build_object_name(&[&document.name, pool]);
    let is_never = matches!(max_unhealthy, Pct::Count(0) | Pct::Percent(0));
    if is_never && find_object(&flatten_lists(&options.earlier), kind, &own_name).is_none() {
        return None;
    }

    let is_raised = HealthLimit {
        max_unhealthy,
        sizes,
    }
    .is_raised_to_one();
    let limit = if is_raised {
        Pct::Count(1)
    } else {
        max_unhealthy
    };

    let unhealthy_conditions = ["False", "Unknown"].map(
        |status| json!({"type": "Ready", "status": status, "timeoutSeconds": HEALTH_TIMEOUT_S}),
    );
    let spec = json!({
        "clusterName": document.name,
        "selector": {"matchLabels": {POOL_LABEL: pool}},
        "checks": {"nodeStartupTimeoutSeconds": HEALTH_TIMEOUT_S, "unhealthyNodeConditions": unhealthy_conditions},
        "remediation": {"triggerIf": {"unhealthyLessThanOrEqualTo": count_or_percent(limit)}},
    });

    let mut check = build_object(CORE_API_VERSION, kind, &own_name, options, &spec);
    if is_raised {
        check["metadata"]["annotations"][LIMIT_ANNOTATION] = count_or_percent(max_unhealthy);
    }
    Some(check)
}
