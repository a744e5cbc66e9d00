//! What differs between a cluster's objects as they are and as they would be, in the words of a document. Pure.

use std::collections::{BTreeMap, BTreeSet};

use cluster_api::{APPROVED_ANNOTATION, POOL_LABEL, document, name_in_document};
use lifecycle_core::ManagedBy;
use lifecycle_core::spec::{Field, Replaces};
use serde_json::Value;

use super::object::{Object, REFERENCES};
use super::observe::{is_on_delete, pool_of};
use crate::Change;
use crate::plan::diff::{diff_fields, unescape_pointer};

/// An object as it is, and as it would be.
#[derive(Clone, Debug)]
pub(super) struct Pair {
    pub(super) before: Option<Object>,
    pub(super) after: Object,
}

impl Pair {
    /// Whether applying it changes anything that is anybody's own, or marks it as the cluster's.
    pub(super) fn differs(&self) -> bool {
        let labels = |object: &Object| object.0.pointer("/metadata/labels").cloned();
        self.before.as_ref().is_none_or(|before| {
            labels(before) != labels(&self.after)
                || !diff_fields(&own(before), &own(&self.after)).is_empty()
        })
    }
}

/// Where fields of pools stand in objects, beside those that Cluster API only calls otherwise.
const FIELDS: &[(&str, &str)] = &[
    ("/spec/replicas", "size"),
    ("/spec/version", "kubernetes_version"),
    ("/spec/template/spec/version", "kubernetes_version"),
    ("/spec/template/spec/failureDomain", "availability_zones"),
    ("/spec/template/spec/deletion", "drain_deadline_s"),
    ("/spec/machineTemplate/spec/deletion", "drain_deadline_s"),
    ("/spec/template/metadata", OF_RUNNING_NODES),
    ("/spec/machineTemplate/metadata", OF_RUNNING_NODES),
    ("/spec/rollout", "rolling_update"),
    ("/spec/kubeadmConfigSpec", OF_KUBEADM),
    ("/metadata/annotations", "min_size and max_size"),
    ("/template/image", "image"),
];

/// What of the labels stands here reaches running nodes. The others are settings of kubeadm.
const OF_RUNNING_NODES: &str = "labels";

/// Several fields, which a node reads once.
const OF_KUBEADM: &str = "settings of kubeadm";

/// The field of a pool that stands at a place of its objects.
fn field_at(place: &str) -> Option<&'static str> {
    let within = place.strip_prefix("/template/").or(place.strip_prefix('/'));
    let others = FIELDS.iter().filter(|(start, _)| place.starts_with(start));
    let other = others.max_by_key(|(start, _)| start.len());
    name_in_document(within?).or(other.map(|(_, field)| *field))
}

/// Whether Cluster API makes new machines for another value of a field.
fn makes_machines(field: &str) -> bool {
    let groups = ["/workers/0/machines", "/workers/0", ""];
    let mut places = groups.iter().map(|group| format!("{group}/{field}"));
    match field {
        OF_RUNNING_NODES => false,
        OF_KUBEADM => true,
        _ => places
            .find_map(|place| Field::of_cluster(&place))
            .is_some_and(|it| it.replaces(ManagedBy::ClusterApi) != Replaces::Nothing),
    }
}

/// The same of objects that concern the whole cluster.
const SETTINGS: [(&str, &str); 8] = [
    ("/spec/clusterNetwork", "network"),
    (
        "/spec/failureDomains",
        "availability_zones of the control plane",
    ),
    ("/spec/lxdConfig", "vm_hosts"),
    ("/metadata/annotations", "description and tags"),
    ("/data", "addons"),
    ("/spec/resources", "addons"),
    ("/spec/checks", "max_unhealthy"),
    ("/spec/remediation", "max_unhealthy"),
];

fn is_owner(object: &Object) -> bool {
    matches!(object.kind(), "KubeadmControlPlane" | "MachineDeployment")
}

fn is_template(object: &Object) -> bool {
    object.kind().ends_with("Template")
}

/// What of an object is anybody's own.
fn own(object: &Object) -> Value {
    let mut own = object.0.clone();
    if let Some(fields) = own.as_object_mut() {
        fields.retain(|name, _| matches!(&**name, "spec" | "data" | "stringData"));
    }
    let annotations = object.0.pointer("/metadata/annotations");
    let annotations = annotations.and_then(Value::as_object).into_iter().flatten();
    // Operations write and remove the approval while others look.
    let is_own = |name: &str| {
        name.starts_with("palette-maas/") && name != APPROVED_ANNOTATION
            || name == "kubernetes.io/description"
            || name.contains("autoscaler")
    };
    let annotations: serde_json::Map<String, Value> = annotations
        .filter(|(name, _)| is_own(name))
        .map(|(name, value)| (name.clone(), value.clone()))
        .collect();
    own["metadata"] = serde_json::json!({ "annotations": annotations });
    own
}

/// What machines are made from, of a template; nothing if it is not known.
fn content(templates: &BTreeMap<String, Object>, name: &Value) -> Value {
    let template = name.as_str().and_then(|name| templates.get(name));
    let content = template.and_then(|it| it.0.pointer("/spec/template/spec"));
    content.cloned().unwrap_or_default()
}

/// The fields of a pool that differ, and whether its machines are replaced for them.
fn of_pool(pair: &Pair, templates: &BTreeMap<String, Object>) -> (BTreeSet<String>, bool) {
    let (mut fields, mut replaces) = (BTreeSet::new(), false);
    let Some(before) = &pair.before else {
        return (fields, replaces);
    };
    let mut places = Vec::new();
    for difference in diff_fields(&own(before), &own(&pair.after)) {
        if REFERENCES.iter().all(|(_, at)| *at != difference.path) {
            places.push(difference.path);
            continue;
        }
        replaces = true;
        let (now, wanted) = (
            content(templates, &difference.current),
            content(templates, &difference.desired),
        );
        let is_of_kubeadm = difference.path.contains("configRef");
        let parts = diff_fields(&now, &wanted).into_iter();
        places.extend(parts.map(|part| match is_of_kubeadm {
            true => "/spec/kubeadmConfigSpec".to_owned(),
            false => format!("/template{}", part.path),
        }));
    }
    for place in places {
        match field_at(&place) {
            Some(field) => {
                fields.insert(field.to_owned());
                replaces |= makes_machines(field);
            }
            None => drop(fields.insert(place.trim_start_matches('/').replace('/', "."))),
        }
    }
    (fields, replaces && !is_on_delete(&pair.after))
}

/// The names of the MachineDeployments that were to leave their machines as they are, and no longer are: what is outdated is replaced then.
pub(super) fn catching_up(pairs: &[Pair]) -> BTreeSet<String> {
    let catches_up = |pair: &&Pair| {
        let before = pair.before.as_ref();
        before.is_some_and(is_on_delete) && !is_on_delete(&pair.after)
    };
    let owners = pairs.iter().filter(catches_up);
    owners.map(|pair| pair.after.name().to_owned()).collect()
}

/// The names of the control plane and of the MachineDeployments whose machines are replaced. A pool over several zones has several.
pub(super) fn replaced_owners(
    pairs: &[Pair],
    surplus: &[Object],
    templates: &BTreeMap<String, Object>,
) -> BTreeSet<String> {
    let owners = pairs.iter().filter(|pair| is_owner(&pair.after));
    let pools: BTreeSet<&str> = owners.clone().map(|pair| pool_of(&pair.after)).collect();
    let replaced = owners.filter(|pair| of_pool(pair, templates).1);
    let replaced = replaced.map(|pair| pair.after.name());
    // A pool that goes as a whole is not replaced.
    let leaving = surplus.iter().filter(|it| is_owner(it));
    let leaving = leaving.filter(|it| pools.contains(pool_of(it)));
    let all = replaced.chain(leaving.map(Object::name));
    all.map(str::to_owned).collect()
}

/// Everything that differs. `surplus` are objects that the document no longer has; `templates` are known by their names.
pub(super) fn changes(
    pairs: &[Pair],
    surplus: &[Object],
    templates: &BTreeMap<String, Object>,
) -> Vec<Change> {
    let mut changes = Vec::new();
    let mut settings = BTreeSet::new();
    // A pool over several zones has several objects.
    let mut pools: BTreeMap<&str, Vec<&Pair>> = BTreeMap::new();
    for pair in pairs.iter().filter(|pair| !is_template(&pair.after)) {
        if is_owner(&pair.after) {
            pools.entry(pool_of(&pair.after)).or_default().push(pair);
            continue;
        }
        let before = pair.before.as_ref().map(own).unwrap_or_default();
        for difference in diff_fields(&before, &own(&pair.after)) {
            let mut known = SETTINGS.iter();
            let known = known.find(|(start, _)| difference.path.starts_with(start));
            settings.insert(match known {
                Some((_, name)) => (*name).to_owned(),
                None => format!("{} {}", pair.after.kind(), pair.after.name()),
            });
        }
    }
    let surplus_owners = || surplus.iter().filter(|it| is_owner(it));
    let leaving = |pool| surplus_owners().filter(move |it| pool_of(it) == pool);
    for (pool, pairs) in &pools {
        let loses_zone = leaving(*pool).next().is_some();
        if pairs.iter().all(|pair| pair.before.is_none()) && !loses_zone {
            changes.push(Change::NewPool {
                pool: (*pool).to_owned(),
                size: pairs.iter().map(|pair| pair.after.size()).sum(),
            });
            continue;
        }
        let (mut fields, mut replaces_nodes) = (BTreeSet::new(), false);
        for pair in pairs {
            let (more, replaces) = of_pool(pair, templates);
            fields.extend(more);
            replaces_nodes |= replaces;
        }
        if loses_zone || pairs.iter().any(|pair| pair.before.is_none()) {
            fields.insert("availability_zones".to_owned());
            replaces_nodes = true;
        }
        if !fields.is_empty() {
            changes.push(Change::Pool {
                pool: (*pool).to_owned(),
                fields: fields.into_iter().collect(),
                replaces_nodes,
            });
        }
    }
    // Where no lost node is replaced any more nobody looks for them.
    let selected = |object: &Object| {
        let labels = object.0.pointer("/spec/selector/matchLabels");
        let pool = labels.and_then(|labels| labels.get(POOL_LABEL)?.as_str());
        pool.is_some_and(|pool| pools.contains_key(pool))
    };
    let mut checks = surplus
        .iter()
        .filter(|it| it.kind() == "MachineHealthCheck");
    if checks.any(selected) {
        settings.insert("max_unhealthy".to_owned());
    }
    let mut gone: BTreeSet<&str> = surplus_owners().map(pool_of).collect();
    gone.retain(|pool| !pools.contains_key(pool));
    changes.extend(gone.into_iter().map(|pool| Change::RemovedPool {
        pool: pool.to_owned(),
        size: leaving(pool).map(Object::size).sum(),
    }));
    if !settings.is_empty() {
        changes.push(Change::Settings {
            fields: settings.into_iter().collect(),
            replaces_nodes: false,
        });
    }
    changes
}

/// Addons may hold secrets.
const UNSHOWN: &str = "/addons";

/// The fields that differ: those of each pool, and those of the whole cluster.
#[derive(Default)]
struct Words {
    pools: BTreeMap<String, Vec<String>>,
    cluster: Vec<String>,
}

/// A document without its pools, and each pool by its name.
fn parts(objects: &[Object]) -> Option<(Value, BTreeMap<String, Value>)> {
    let objects: Vec<Value> = objects.iter().map(|object| object.0.clone()).collect();
    let described = document(&objects).ok()?;
    let mut whole = serde_json::to_value(described.document).ok()?;
    let control_plane = whole["control_plane"].take();
    let workers = whole["workers"].take();
    let pools = workers.as_array().into_iter().flatten().cloned();
    let pools = pools.chain([control_plane]);
    let named = pools.filter_map(|pool| Some((pool["name"].as_str()?.to_owned(), pool)));
    let named = named.collect();
    Some((whole, named))
}

fn fields(now: &Value, wanted: &Value) -> Vec<String> {
    let fields = diff_fields(now, wanted).into_iter();
    let said = fields.map(|field| {
        let name = field.path.trim_start_matches('/');
        let name = unescape_pointer(name.strip_prefix("machines/").unwrap_or(name));
        match field.path.starts_with(UNSHOWN) {
            true => "addons".to_owned(),
            false => format!("{name} {}", field.describe_change()),
        }
    });
    let mut said: Vec<String> = said.collect();
    said.dedup();
    said
}

impl Words {
    fn between(now: &[Object], wanted: &[Object]) -> Option<Self> {
        let ((now, now_pools), (wanted, wanted_pools)) = (parts(now)?, parts(wanted)?);
        let pools = wanted_pools.into_iter().filter_map(|(name, pool)| {
            let fields = fields(now_pools.get(&name)?, &pool);
            Some((name, fields))
        });
        Some(Self {
            pools: pools.collect(),
            cluster: fields(&now, &wanted),
        })
    }
}

/// Says what differs as the document has it, wherever objects can be read back as one.
pub(super) fn in_words(changes: &mut [Change], now: &[Object], wanted: &[Object]) {
    let Some(mut words) = Words::between(now, wanted) else {
        return;
    };
    let mut of_nodes = Vec::new();
    for change in changes.iter_mut() {
        let Change::Pool { pool, fields, .. } = change else {
            continue;
        };
        match words.pools.remove(pool).filter(|own| !own.is_empty()) {
            Some(own) => *fields = own,
            // Something that all nodes are made from.
            None if !words.cluster.is_empty() => {
                fields.clone_from(&words.cluster);
                of_nodes.clone_from(&words.cluster);
            }
            None => {}
        }
    }
    words.cluster.retain(|field| !of_nodes.contains(field));
    for change in changes {
        if let Change::Settings { fields, .. } = change
            && !words.cluster.is_empty()
        {
            fields.clone_from(&words.cluster);
        }
    }
}

#[cfg(test)]
mod tests {
    use cluster_api::TAGS_ANNOTATION;
    use serde_json::json;

    use super::*;

    #[test]
    fn an_approval_that_another_program_notes_meanwhile_is_no_change() {
        let cluster = |annotation: &str, value: &str| {
            let annotations = json!({annotation: value});
            Object(
                json!({"kind": "Cluster", "metadata": {"name": "edge", "annotations": annotations}}),
            )
        };
        let differs = |annotation: &str| {
            let pair = Pair {
                before: Some(cluster(annotation, "one")),
                after: cluster(annotation, "another"),
            };
            pair.differs()
        };
        assert!(differs(TAGS_ANNOTATION));
        assert!(!differs(APPROVED_ANNOTATION));
    }
}
