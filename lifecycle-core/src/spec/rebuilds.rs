//! Comparison of two cluster documents to find which pools have their nodes replaced.

use serde_json::Value;

use super::fields::{CLUSTER_FIELDS, Replaces};
use super::normalize::{
    is_synchronised, pack_values, pack_values_for_revision, ssh_key, worker_pack_values,
};
use super::pool_overrides::{HEALTH_CHECK_OVERRIDE, KUBEADM_OVERRIDE, normalize_override};
use super::tree::push_pointer_token;
use super::{ClusterDocument, LATEST_VERSION, VIRTUAL_DISK_GB};
use crate::prelude::*;
use crate::{Id, ManagedBy};

/// Whether a document change replaces the nodes of one pool, and which fields cause it.
#[data(exhaustive, Eq)]
pub struct Rebuild {
    /// Name of the pool.
    pub pool: Id,
    /// Whether the change replaces the pool's nodes.
    pub replaced: bool,
    /// Paths of the changed fields that cause the replacement, such as `/ssh_keys` or `/machines/min_cpu`.
    pub because: Vec<String>,
}

/// Compares two cluster documents, and reports for each pool in `after` whether its nodes are replaced and why.
///
/// Pools with `skip_update` keep their nodes. On Palette, this applies only to changes of the cluster profile,
/// Kubernetes version or image. When you turn `skip_update` off, the pool is reported as replaced, because its nodes
/// may have missed an update.
///
/// Comments, line endings and list order do not replace nodes, except with `managed_by: cluster_api`. Cluster API
/// compares manifests literally, so even a new SSH key comment can replace nodes. `apply` avoids that by reusing the
/// text of the live manifests. This function cannot see those manifests, so it reports a replacement.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::spec::{ClusterDocument, rebuilds};
///
/// let document = |key: &str| -> ClusterDocument {
///     serde_json::from_value(serde_json::json!({
///         "schema_version": 1, "name": "edge", "domain": "lab.test", "ssh_keys": [key],
///         "control_plane": {"size": 1, "machines": {"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192}},
///     }))
///     .unwrap()
/// };
/// let before = document("ssh-ed25519 AAAA anna@laptop");
/// assert!(!rebuilds(&before, &document("ssh-ed25519 AAAA anna@new-laptop"))[0].replaced);
/// assert_eq!(rebuilds(&before, &document("ssh-ed25519 BBBB"))[0].because, ["/ssh_keys"]);
/// ```
#[must_use]
pub fn rebuilds(before: &ClusterDocument, after: &ClusterDocument) -> Vec<Rebuild> {
    let by = after.managed_by;
    let old_pools = locate_pools(before);
    let new_pools = locate_pools(after);
    let json = |document| serde_json::to_value(document).unwrap_or_default();
    let before = json(before);
    let after = json(after);

    let rebuild = |pool: LocatedPool<'_>| {
        let mut old_pools = old_pools.iter();
        let old = old_pools.find(|old| {
            // Cluster API names a control plane differently from its pool.
            old.is_control_plane == pool.is_control_plane
                && (old.name == pool.name || (pool.is_control_plane && by == ManagedBy::ClusterApi))
        });

        let mut because = Vec::new();
        match old {
            Some(old) => {
                because.extend(changes_that_replace_nodes(&before, old, &after, &pool, by));
            }
            None => because.push("/name".to_owned()),
        }

        if old.is_some() && pool.skips_updates {
            let is_version = |field: &String| {
                let versions = ["/cluster_profile", "/kubernetes_version", "/image"];
                versions.iter().any(|version| field.starts_with(version))
            };
            because.retain(|field| by == ManagedBy::Palette && !is_version(field));
        } else if old.is_some_and(|old| old.skips_updates) {
            because.push("/skip_update".to_owned());
        }

        Rebuild {
            pool: pool.name.clone(),
            replaced: !because.is_empty(),
            because,
        }
    };

    new_pools.into_iter().map(rebuild).collect()
}

/// A pool and its JSON pointer in the document.
struct LocatedPool<'d> {
    name: &'d Id,
    place: String,
    is_control_plane: bool,
    skips_updates: bool,
}

fn locate_pools(document: &ClusterDocument) -> Vec<LocatedPool<'_>> {
    let control_plane = LocatedPool {
        name: &document.control_plane.name,
        place: "/control_plane".to_owned(),
        is_control_plane: true,
        skips_updates: false,
    };
    let workers = document.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| LocatedPool {
        name: &pool.name,
        place: format!("/workers/{index}"),
        is_control_plane: false,
        skips_updates: pool.skip_update,
    });
    core::iter::once(control_plane).chain(workers).collect()
}

/// Returns the changed fields that replace a pool's nodes. Paths of pool fields are relative to the pool.
fn changes_that_replace_nodes(
    before: &Value,
    old: &LocatedPool<'_>,
    after: &Value,
    new: &LocatedPool<'_>,
    by: ManagedBy,
) -> Vec<String> {
    let own = if new.is_control_plane {
        "/control_plane"
    } else {
        "/workers/*"
    };

    // A field inside a list is compared as part of the whole list.
    let whole = |path: &'static str| path.split("/*").next().unwrap_or(path);
    let fields = CLUSTER_FIELDS.iter().filter_map(|field| {
        let of_pool = || field.path.strip_prefix(own);
        match field.replaces(by) {
            Replaces::Nothing => None,
            Replaces::Pool => of_pool().map(|field| (whole(field), true)),
            Replaces::ControlPlane if !new.is_control_plane => None,
            Replaces::ControlPlane | Replaces::All => Some((whole(field.path), false)),
        }
    });
    let mut fields: BTreeSet<(&str, bool)> = fields.collect();

    // A virtual machine is created with the requested disk size, so changing the size replaces it.
    if is_vm_pool(after, new) {
        fields.insert((MIN_DISK_POINTER, true));
    }

    let mut found = Vec::new();
    for (field, is_of_pool) in fields {
        let value = |document: &Value, pool: &LocatedPool<'_>| {
            let place = if is_of_pool { &*pool.place } else { "" };
            let value = document.pointer(&format!("{place}{field}"));
            let value = value.cloned().unwrap_or_default();
            if field == MIN_DISK_POINTER {
                return stored_disk_size(&value, is_vm_pool(document, pool), by);
            }
            normalized_value(field, value, by, new.is_control_plane)
        };

        let now = value(before, old);
        let wanted = value(after, new);
        match field {
            // Setting `skip_update` replaces no nodes. Clearing it is reported separately.
            "/skip_update" => {}
            "/machines/availability_zones" if by == ManagedBy::Engine => {
                if removes_allowed_zones(&now, &wanted) {
                    found.push(field.to_owned());
                }
            }
            _ => collect_changed_paths(&now, &wanted, field, &mut found),
        }
    }

    found
}

/// Returns whether a zone change can leave machines outside the allowed zones, which the engine then replaces. An empty
/// list allows every zone.
fn removes_allowed_zones(now: &Value, wanted: &Value) -> bool {
    let zones = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let now = zones(now);
    let wanted = zones(wanted);
    let is_gone = |zone: &Value| !wanted.contains(zone);
    !wanted.is_empty() && (now.is_empty() || now.iter().any(is_gone))
}

/// Normalizes a field's value, so that values compare equal if the back end treats them alike.
fn normalized_value(field: &str, value: Value, by: ManagedBy, is_control_plane: bool) -> Value {
    let by_text = by == ManagedBy::ClusterApi;
    match (field, value) {
        ("/ssh_keys", Value::Array(keys)) if !by_text => {
            let keys = keys.iter().filter_map(Value::as_str);
            sorted_unique_array(keys.map(|key| Value::from(ssh_key(key))).collect())
        }
        ("/ntp_servers" | "/machines/tags", Value::Array(items)) if !by_text => {
            sorted_unique_array(items)
        }
        ("/cluster_profile/version", version) if version == LATEST_VERSION => Value::Null,
        ("/machines/availability_zones", Value::Array(zones)) => sorted_unique_array(zones),
        ("/cluster_profile/packs", Value::Array(packs)) => {
            let values_of = match (by, is_control_plane) {
                (ManagedBy::Palette, true) => pack_values,
                (ManagedBy::Palette, false) => worker_pack_values,
                _ => pack_values_for_revision,
            };
            let packs = packs.into_iter().filter_map(|mut pack| {
                pack["values"] = Value::from(values_of(pack["values"].as_str().unwrap_or("")));
                let has_edits = pack.get("patch").or(pack.get("append")).is_some();
                let mut has_no_effect =
                    has_edits && pack.get("presets").is_none() && pack["values"] == values_of("");
                for field in ["patch", "append"] {
                    let edit = values_of(
                        &pack
                            .get(field)
                            .map_or_else(|| "{}".to_owned(), Value::to_string),
                    );
                    // An edit can be empty, or concern only the control plane.
                    has_no_effect &= edit == "{}";
                    pack[field] = Value::from(edit);
                }
                (!has_no_effect).then_some(pack)
            });
            sorted_unique_array(packs.collect())
        }
        (HEALTH_CHECK_OVERRIDE | KUBEADM_OVERRIDE, Value::String(text)) => {
            normalize_override(&text).into()
        }
        ("/labels", Value::Object(labels)) => {
            let labels = labels.into_iter();
            Value::Object(labels.filter(|(key, _)| !is_synchronised(key)).collect())
        }
        ("/taints", Value::Array(taints)) => {
            let is_meant = |taint: &Value| !is_control_plane || taint["key"] != CONTROL_PLANE_TAINT;
            let taints = taints.into_iter().filter(is_meant).map(|mut taint| {
                if taint["value"] == "" {
                    taint["value"] = Value::Null;
                }
                taint
            });
            Value::Array(taints.collect())
        }
        (_, value) => value,
    }
}

/// The taint that every control plane has unless it runs workloads.
const CONTROL_PLANE_TAINT: &str = "node-role.kubernetes.io/control-plane";

const MIN_DISK_POINTER: &str = "/machines/min_disk_gb";

fn is_vm_pool(document: &Value, pool: &LocatedPool<'_>) -> bool {
    let on_vm_hosts = document.pointer(&format!("{}/on_vm_hosts", pool.place));
    on_vm_hosts == Some(&Value::Bool(true))
}

/// Returns the disk size as the back end stores it. Palette stores whole GiB for physical machines.
fn stored_disk_size(gb: &Value, is_virtual: bool, by: ManagedBy) -> Value {
    let gb = gb.as_u64().unwrap_or(0);
    Value::from(match (is_virtual, gb) {
        (true, 0) => VIRTUAL_DISK_GB.into(),
        (false, _) if by == ManagedBy::Palette => gb.saturating_mul(1_000_000_000) >> 30,
        _ => gb,
    })
}

/// Sorts and deduplicates a list whose order is irrelevant.
fn sorted_unique_array(mut items: Vec<Value>) -> Value {
    items.sort_by_cached_key(Value::to_string);
    items.dedup();
    Value::Array(items)
}

/// Adds the path of a changed field, or of its changed keys. Missing and empty values are equal.
fn collect_changed_paths(now: &Value, wanted: &Value, path: &str, into: &mut Vec<String>) {
    let is_empty_value = |value: &Value| match value {
        Value::Null | Value::Bool(false) => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.is_empty(),
        Value::Bool(true) | Value::Number(_) => false,
    };
    if now == wanted || (is_empty_value(now) && is_empty_value(wanted)) {
        return;
    }
    let (Value::Object(now), Value::Object(wanted)) = (now, wanted) else {
        return into.push(path.to_owned());
    };
    let names: BTreeSet<&String> = now.keys().chain(wanted.keys()).collect();
    for name in names
        .into_iter()
        .filter(|name| now.get(*name) != wanted.get(*name))
    {
        let mut path = path.to_owned();
        push_pointer_token(&mut path, name);
        into.push(path);
    }
}
