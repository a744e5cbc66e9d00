//! Compares a cluster's current and desired objects, and describes the differences as document fields.

use std::collections::{BTreeMap, BTreeSet};

use cluster_api::{APPROVED_ANNOTATION, POOL_LABEL, document, name_in_document};
use lifecycle_core::ManagedBy;
use lifecycle_core::spec::{Field, Replaces};
use serde_json::Value;

use super::object::{MACHINE_TEMPLATE, template_refs};
use super::object::{Object, ObjectDiff, ObjectKey, TEMPLATE_REFS, is_node_pool_object};
use super::observe::machine_version;
use super::observe::{has_on_delete_strategy, pool_name};
use super::scaling::Scaling;
use crate::plan::diff::FieldDiff;
use crate::plan::diff::{Change, diff_fields, diff_values};
use crate::plan::pointer::unescape_pointer;

pub(super) type Templates = BTreeMap<ObjectKey, Object>;

/// The ends of the JSON pointers at which Kubernetes treats an empty map like an absent one.
const OPTIONAL_MAPS: [&str; 5] = [
    "/metadata",
    "/metadata/labels",
    "/metadata/annotations",
    "/spec/selector",
    "/selector/matchLabels",
];

/// Compares Kubernetes objects. Outside [`OPTIONAL_MAPS`], an empty value differs from an absent one: `taints: []` removes
/// kubeadm's default taint, and Cluster API replaces the machines for that.
fn diff_objects(now: &Value, wanted: &Value) -> Vec<FieldDiff> {
    diff_values(now, wanted, |path, value| {
        value.as_object().is_some_and(serde_json::Map::is_empty)
            && OPTIONAL_MAPS.iter().any(|end| path.ends_with(end))
    })
}

impl ObjectDiff {
    pub(super) fn has_changes(&self) -> bool {
        let labels = |object: &Object| object.0.pointer("/metadata/labels").cloned();
        self.before.as_ref().is_none_or(|before| {
            labels(before) != labels(&self.after)
                || !diff_objects(&comparable_fields(before), &comparable_fields(&self.after))
                    .is_empty()
        })
    }

    /// Returns the changed fields. The JSON pointers of a template's fields follow the pointer of its reference.
    pub(super) fn changed_fields(&self, templates: &Templates) -> Vec<FieldDiff> {
        let fields = |object: &Object| {
            let mut fields = comparable_fields(object);
            fields["metadata"]["labels"] = object.0["metadata"]["labels"].clone();
            fields
        };
        let before = self.before.as_ref().map_or(Value::Null, fields);

        let mut changed = Vec::new();
        for difference in diff_objects(&before, &fields(&self.after)) {
            if TEMPLATE_REFS.iter().any(|(_, at)| *at == difference.path) {
                let [now, wanted] = [&difference.current, &difference.desired]
                    .map(|name| machine_template_spec(templates, &difference.path, name));
                changed.extend(
                    diff_objects(&now, &wanted)
                        .into_iter()
                        .map(|part| FieldDiff {
                            path: format!("{}{}", difference.path, part.path),
                            ..part
                        }),
                );
            }
            changed.push(difference);
        }
        changed
    }
}

/// JSON pointers of pool fields, in addition to those that `name_in_document` knows.
const POOL_FIELDS: &[(&str, &str)] = &[
    ("/spec/replicas", "size"),
    ("/spec/version", "kubernetes_version"),
    ("/spec/template/spec/version", "kubernetes_version"),
    ("/spec/template/spec/failureDomain", "availability_zones"),
    ("/spec/template/spec/deletion", "drain_deadline_s"),
    ("/spec/machineTemplate/spec/deletion", "drain_deadline_s"),
    ("/spec/template/metadata", NODE_LABELS),
    ("/spec/machineTemplate/metadata", NODE_LABELS),
    ("/spec/rollout", "rolling_update"),
    ("/spec/kubeadmConfigSpec", KUBEADM_SETTINGS),
    ("/metadata/annotations", "min_size and max_size"),
    ("/template/image", "image"),
];

/// Labels in the machine template propagate to running nodes. Other labels are kubeadm settings.
const NODE_LABELS: &str = "labels";

/// Stands for all fields that a node reads only at bootstrap.
const KUBEADM_SETTINGS: &str = "kubeadm settings";
const CONTROL_PLANE_ZONES: &str = "availability_zones of future control-plane nodes";

fn pool_field_for_json_pointer(pointer: &str) -> Option<&'static str> {
    let within = pointer.strip_prefix("/template/");
    let within = within.or(pointer.strip_prefix('/'));
    let others = POOL_FIELDS.iter();
    let others = others.filter(|(start, _)| pointer.starts_with(start));
    let other = others.max_by_key(|(start, _)| start.len());
    name_in_document(within?).or(other.map(|(_, field)| *field))
}

fn change_replaces_machines(field: &str) -> bool {
    let groups = ["/workers/0/machines", "/workers/0", ""];
    let mut pointers = groups.iter().map(|group| format!("{group}/{field}"));
    match field {
        NODE_LABELS => false,
        KUBEADM_SETTINGS => true,
        _ => pointers
            .find_map(|pointer| Field::of_cluster(&pointer))
            .is_some_and(|field| field.replaces(ManagedBy::ClusterApi) != Replaces::Nothing),
    }
}

/// JSON pointers of cluster-wide fields.
const CLUSTER_FIELDS: [(&str, &str); 7] = [
    ("/spec/clusterNetwork", "network"),
    ("/spec/failureDomains", CONTROL_PLANE_ZONES),
    ("/spec/lxdConfig", "vm_hosts"),
    (
        "/metadata/annotations/palette-maas~1deletion-protection",
        "deletion_protection",
    ),
    ("/metadata/annotations", "description and tags"),
    ("/data", "addons"),
    ("/spec/resources", "addons"),
];

/// The only field of a document that a MachineHealthCheck holds.
const MAX_UNHEALTHY: &str = "max_unhealthy";

fn is_health_check(object: &Object) -> bool {
    object.kind() == "MachineHealthCheck"
}

pub(super) fn is_template_object(object: &Object) -> bool {
    object.kind().ends_with("Template")
}

/// Returns the parts of an object that a document controls: the spec, the data and some annotations.
fn comparable_fields(object: &Object) -> Value {
    let mut own = object.0.clone();
    if let Some(fields) = own.as_object_mut() {
        fields.retain(|name, _| matches!(&**name, "spec" | "data" | "stringData"));
    }
    let annotations = object.0.pointer("/metadata/annotations");
    let annotations = annotations.and_then(Value::as_object).into_iter().flatten();
    // Concurrent operations set and remove these two.
    let is_managed = |name: &str| {
        name.starts_with("palette-maas/")
            && ![APPROVED_ANNOTATION, cluster_api::IGNORED_ANNOTATION].contains(&name)
            || name == "kubernetes.io/description"
            || name.contains("autoscaler")
    };
    let annotations: serde_json::Map<String, Value> = annotations
        .filter(|(name, _)| is_managed(name))
        .map(|(name, value)| (name.clone(), value.clone()))
        .collect();
    own["metadata"] = serde_json::json!({ "annotations": annotations });
    own
}

fn machine_template_spec(templates: &Templates, reference: &str, name: &Value) -> Value {
    let kind = TEMPLATE_REFS
        .iter()
        .find(|(_, pointer)| *pointer == reference);
    let key = kind
        .zip(name.as_str())
        .map(|((kind, _), name)| (kind.name().to_owned(), name.to_owned()));
    let template = key.and_then(|key| templates.get(&key));
    let content = template.and_then(|template| template.0.pointer("/spec/template/spec"));
    content.cloned().unwrap_or_default()
}

/// Returns the changed fields of a pool, and whether the change replaces its machines.
fn diff_pool(pair: &ObjectDiff, templates: &Templates) -> (BTreeSet<String>, bool) {
    let mut fields = BTreeSet::new();
    let mut replaces = false;
    let Some(before) = &pair.before else {
        return (fields, replaces);
    };

    let mut pointers = Vec::new();
    for difference in diff_objects(&comparable_fields(before), &comparable_fields(&pair.after)) {
        if TEMPLATE_REFS.iter().all(|(_, at)| *at != difference.path) {
            pointers.push(difference.path);
            continue;
        }

        replaces = true;
        let now = machine_template_spec(templates, &difference.path, &difference.current);
        let wanted = machine_template_spec(templates, &difference.path, &difference.desired);
        let is_bootstrap = difference.path.contains("configRef");
        let parts = diff_objects(&now, &wanted).into_iter();
        pointers.extend(parts.map(|part| {
            if is_bootstrap {
                "/spec/kubeadmConfigSpec".to_owned()
            } else {
                format!("/template{}", part.path)
            }
        }));
    }

    for pointer in pointers {
        match pool_field_for_json_pointer(&pointer) {
            Some(field) => {
                fields.insert(field.to_owned());
                replaces |= change_replaces_machines(field);
            }
            None => drop(fields.insert(pointer.trim_start_matches('/').replace('/', "."))),
        }
    }

    (fields, replaces && !has_on_delete_strategy(&pair.after))
}

/// Returns the MachineDeployments that switch away from `OnDelete`, which replaces their outdated machines.
pub(super) fn pools_leaving_on_delete_strategy(pairs: &[ObjectDiff]) -> BTreeSet<String> {
    let switches = |pair: &&ObjectDiff| {
        let before = pair.before.as_ref();
        before.is_some_and(has_on_delete_strategy) && !has_on_delete_strategy(&pair.after)
    };
    let owners = pairs.iter().filter(switches);
    owners.map(|pair| pair.after.name().to_owned()).collect()
}

/// Returns the pool objects whose machines are replaced. A pool has one object for each zone.
pub(super) fn pools_needing_rollout(
    pairs: &[ObjectDiff],
    surplus: &[Object],
    templates: &Templates,
) -> BTreeSet<ObjectKey> {
    let owners = pairs.iter().filter(|pair| is_node_pool_object(&pair.after));
    let pools: BTreeSet<&str> = owners.clone().map(|pair| pool_name(&pair.after)).collect();
    let replaced = owners.filter(|pair| diff_pool(pair, templates).1);
    let replaced = replaced.map(|pair| &pair.after);
    // Removing a whole pool is not a replacement.
    let leaving = surplus.iter().filter(|object| is_node_pool_object(object));
    let leaving = leaving.filter(|object| pools.contains(pool_name(object)));
    replaced.chain(leaving).map(Object::kind_and_name).collect()
}

/// `surplus` has the objects that the document no longer contains.
pub(super) fn list_cluster_changes(
    pairs: &[ObjectDiff],
    surplus: &[Object],
    templates: &Templates,
    scaling: &Scaling,
) -> Vec<Change> {
    let mut changes = Vec::new();
    let mut settings = BTreeSet::new();
    // A pool has one object for each zone.
    let mut pools: BTreeMap<&str, Vec<&ObjectDiff>> = BTreeMap::new();
    for pair in pairs.iter().filter(|pair| !is_template_object(&pair.after)) {
        if is_node_pool_object(&pair.after) {
            pools.entry(pool_name(&pair.after)).or_default().push(pair);
            continue;
        }

        let before = pair.before.as_ref().map_or(Value::Null, comparable_fields);
        for difference in diff_objects(&before, &comparable_fields(&pair.after)) {
            let mut known = CLUSTER_FIELDS.iter();
            let known = known.find(|(start, _)| difference.path.starts_with(start));
            settings.insert(match known {
                _ if is_health_check(&pair.after) => MAX_UNHEALTHY.to_owned(),
                Some((_, name)) => (*name).to_owned(),
                None => format!("{} {}", pair.after.kind(), pair.after.name()),
            });
        }
    }

    let surplus_owners = || surplus.iter().filter(|object| is_node_pool_object(object));
    let leaving = |pool| surplus_owners().filter(move |object| pool_name(object) == pool);
    for (pool, pairs) in &pools {
        let loses_zone = leaving(*pool).next().is_some();
        if pairs.iter().all(|pair| pair.before.is_none()) && !loses_zone {
            changes.push(Change::NewPool {
                pool: (*pool).to_owned(),
                size: scaling.desired_size(pool),
            });
            continue;
        }

        let mut fields = BTreeSet::new();
        let mut replaces_nodes = false;
        for pair in pairs {
            let (more, replaces) = diff_pool(pair, templates);
            fields.extend(more);
            replaces_nodes |= replaces;
        }
        if loses_zone || pairs.iter().any(|pair| pair.before.is_none()) {
            fields.insert("availability_zones".to_owned());
        }
        replaces_nodes |= loses_zone || scaling.moves_nodes_of(pool);

        if !fields.is_empty() {
            changes.push(Change::Pool {
                pool: (*pool).to_owned(),
                fields: fields.into_iter().collect(),
                replaces_nodes,
            });
        }
    }

    // A pool that remains loses its health check when `max_unhealthy` turns remediation off.
    let selected = |object: &Object| {
        let labels = object.0.pointer("/spec/selector/matchLabels");
        let pool = labels.and_then(|labels| labels.get(POOL_LABEL)?.as_str());
        pool.is_some_and(|pool| pools.contains_key(pool))
    };
    if surplus
        .iter()
        .any(|object| is_health_check(object) && selected(object))
    {
        settings.insert(MAX_UNHEALTHY.to_owned());
    }

    let mut gone: BTreeSet<&str> = surplus_owners().map(pool_name).collect();
    gone.retain(|pool| !pools.contains_key(pool));
    changes.extend(gone.into_iter().map(|pool| Change::RemovedPool {
        pool: pool.to_owned(),
        size: leaving(pool).map(Object::desired_replicas).sum(),
    }));

    if !settings.is_empty() {
        changes.push(Change::Settings {
            fields: settings.into_iter().collect(),
            replaces_nodes: false,
        });
    }

    changes
}

/// Addons may contain secrets.
const REDACTED_PATH: &str = "/addons";
const ADDONS: &str = "addons";

#[derive(Default)]
struct DocumentDiff {
    pools: BTreeMap<String, Vec<String>>,
    cluster: Vec<String>,
}

/// Returns the cluster-wide fields and the pools. An autoscaled pool gets its `size` from `size_of`, not from its bounds.
fn objects_to_document(
    objects: &[Object],
    size_of: impl Fn(&str) -> u32,
) -> Option<(Value, BTreeMap<String, Value>)> {
    let objects: Vec<Value> = objects.iter().map(|object| object.0.clone()).collect();
    let described = document(&objects).ok()?;
    let mut whole = serde_json::to_value(described.document).ok()?;
    let control_plane = whole["control_plane"].take();
    let workers = whole["workers"].take();
    let pools = workers.as_array().into_iter().flatten().cloned();
    let pools = pools.chain([control_plane]);
    let named = pools.filter_map(|mut pool| {
        let name = pool["name"].as_str()?.to_owned();
        // The order of the zones has no meaning.
        if let Some(zones) = pool
            .pointer_mut("/machines/availability_zones")
            .and_then(Value::as_array_mut)
        {
            zones.sort_by_cached_key(Value::to_string);
        }
        if !pool["max_size"].is_null() {
            pool["size"] = size_of(&name).into();
        }
        Some((name, pool))
    });
    let named = named.collect();
    Some((whole, named))
}

fn describe_changed_fields(now: &Value, wanted: &Value) -> Vec<String> {
    let fields = diff_fields(now, wanted).into_iter();
    let described = fields.map(|field| {
        let name = field.path.trim_start_matches('/');
        let name = unescape_pointer(name.strip_prefix("machines/").unwrap_or(name));
        if field.path.starts_with(REDACTED_PATH) {
            ADDONS.to_owned()
        } else {
            format!("{name} {}", field.describe_change())
        }
    });
    let mut described: Vec<String> = described.collect();
    described.dedup();
    described
}

impl DocumentDiff {
    fn between(now: &[Object], wanted: &[Object], scaling: &Scaling) -> Option<Self> {
        let (now, now_pools) = objects_to_document(now, |pool| scaling.current_size(pool))?;
        let (wanted, wanted_pools) =
            objects_to_document(wanted, |pool| scaling.desired_size(pool))?;
        let pools = wanted_pools.into_iter().filter_map(|(name, pool)| {
            let fields = describe_changed_fields(now_pools.get(&name)?, &pool);
            Some((name, fields))
        });
        Some(Self {
            pools: pools.collect(),
            cluster: describe_changed_fields(&now, &wanted),
        })
    }
}

/// Describes the fields of a document that differ between two versions of a cluster's objects, which have equal sizes.
pub(super) fn describe_differences(now: &[Object], wanted: &[Object]) -> Vec<String> {
    let diff = DocumentDiff::between(now, wanted, &Scaling::default()).unwrap_or_default();
    let of_pools = diff.pools.iter().flat_map(|(pool, fields)| {
        fields
            .iter()
            .map(move |field| format!("{field} of pool \"{pool}\""))
    });
    diff.cluster.iter().cloned().chain(of_pools).collect()
}

/// Replaces the field lists of `changes` with a diff of documents, if the objects can be converted to documents.
pub(super) fn rewrite_as_field_diffs(
    changes: &mut Vec<Change>,
    now: &[Object],
    wanted: &[Object],
    scaling: &Scaling,
) {
    let Some(mut diff) = DocumentDiff::between(now, wanted, scaling) else {
        return;
    };

    // A pool's health check also changes when the pool is added or resized.
    let mut pool_fields = diff.pools.values().flatten();
    if changes.len() > 1 && !pool_fields.any(|field| field.starts_with(MAX_UNHEALTHY)) {
        changes.retain_mut(|change| {
            let Change::Settings { fields, .. } = change else {
                return true;
            };
            fields.retain(|field| field != MAX_UNHEALTHY);
            !fields.is_empty()
        });
    }

    let mut node_fields = Vec::new();
    for change in changes.iter_mut() {
        let Change::Pool { pool, fields, .. } = change else {
            continue;
        };
        let own = diff.pools.remove(pool).unwrap_or_default();
        let shared = describe_shared_fields(pool, fields, &own, &diff.cluster, [now, wanted]);
        node_fields.extend(shared.iter().map(|field| field_name(field).to_owned()));
        if !own.is_empty() || !shared.is_empty() {
            *fields = [shared, own].concat();
        } else if !diff.cluster.is_empty() {
            // Another cluster-wide field changed this pool.
            fields.clone_from(&diff.cluster);
            node_fields.extend(
                diff.cluster
                    .iter()
                    .map(|field| field_name(field).to_owned()),
            );
        }
    }

    diff.cluster
        .retain(|field| !node_fields.iter().any(|name| name == field_name(field)));
    for change in changes {
        let Change::Settings { fields, .. } = change else {
            continue;
        };
        // Add-ons that `kubectl` has applied are never pruned, so the documents can differ although no object does.
        let has = |name: &str| fields.iter().any(|field| field == name);
        let mut described = diff.cluster.clone();
        described.retain(|field| field != ADDONS || has(ADDONS));
        if !described.is_empty() {
            let of_pools = [MAX_UNHEALTHY, CONTROL_PLANE_ZONES].into_iter();
            described.extend(of_pools.filter(|name| has(name)).map(str::to_owned));
            *fields = described;
        }
    }
}

fn field_name(description: &str) -> &str {
    description.split([' ', '/']).next().unwrap_or_default()
}

/// Describes the changes of a pool that come from cluster-wide fields. `changed` names the fields of its objects.
///
/// A document has the control plane's values, and the control plane may have got the change already.
fn describe_shared_fields(
    pool: &str,
    changed: &[String],
    own: &[String],
    of_cluster: &[String],
    versions: [&[Object]; 2],
) -> Vec<String> {
    let is_changed = |name: &str| changed.iter().any(|field| field == name);
    let mut described = Vec::new();
    for name in ["image", "kubernetes_version"]
        .into_iter()
        .filter(|name| is_changed(name))
    {
        let [old, new] = versions.map(|objects| read_shared_field(objects, pool, name));
        described.push(old.zip(new).map_or_else(
            || name.to_owned(),
            |(old, new)| format!("{name} {old} → {new}"),
        ));
    }

    if is_changed(KUBEADM_SETTINGS) {
        let count = described.len();
        let settings = of_cluster
            .iter()
            .filter(|field| ["ntp_servers", "ssh_keys"].contains(&field_name(field)));
        described.extend(settings.cloned());

        let is_explained = own
            .iter()
            .any(|field| ["labels", "taints", "allow_workloads"].contains(&field_name(field)));
        if described.len() == count && !is_explained && !own.is_empty() {
            described.push(KUBEADM_SETTINGS.to_owned());
        }
    }
    described
}

fn read_shared_field(objects: &[Object], pool: &str, name: &str) -> Option<String> {
    let owner = objects
        .iter()
        .find(|object| is_node_pool_object(object) && pool_name(object) == pool)?;
    if name != "image" {
        return Some(machine_version(owner)?.to_string());
    }
    let (template, _) = template_refs(owner).next()?;
    let template = objects
        .iter()
        .find(|object| object.kind() == MACHINE_TEMPLATE.name() && object.name() == template)?;
    Some(template.str_at("/spec/template/spec/image").to_owned())
}

#[cfg(test)]
mod tests {
    use cluster_api::TAGS_ANNOTATION;
    use serde_json::json;

    use super::*;

    #[test]
    fn approval_annotation_is_ignored_in_diff() {
        let cluster = |annotation: &str, value: &str| {
            let metadata = json!({"name": "edge", "annotations": {annotation: value}});
            Object(json!({"kind": "Cluster", "metadata": metadata}))
        };
        let differs = |annotation: &str| {
            let before = Some(cluster(annotation, "one"));
            let after = cluster(annotation, "another");
            ObjectDiff { before, after }.has_changes()
        };
        assert!(differs(TAGS_ANNOTATION));
        assert!(!differs(APPROVED_ANNOTATION));
    }
}
