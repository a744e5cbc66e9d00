//! Edits that the management cluster would accept, but that do not reach a running cluster.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, ManagedBy};
use serde_json::{Value, json};

use super::object::{CLUSTER, Object};
use super::observe::Snapshot;
use super::rollout_stages::StagedChanges;
use crate::plan::diff::diff_fields;
use crate::problem::Problem;

/// Compares the documents that two sets of objects stand for, and reports each edit that the nodes will not get.
pub(super) fn check_edits(
    document: &ClusterDocument,
    observed: &Snapshot,
    existing: &[Object],
    wanted: &[Object],
) -> Vec<Problem> {
    let Some((before, after)) = describe(existing).zip(describe(wanted)) else {
        return Vec::new();
    };

    let fields = json!(after);
    let edits = diff_fields(&json!(before), &fields);
    let mut problems: Vec<Problem> = edits
        .iter()
        .filter_map(|edit| edit.explain_effect(edit.effect(&fields, ManagedBy::ClusterApi)?))
        .collect();

    if after.addons.len() < before.addons.len() {
        let message = "removing an add-on from `addons` does not uninstall it";
        problems.push(
            Problem::new(Code::LeftOut, "/addons", message)
                .hint("delete its objects with the cluster's kubeconfig"),
        );
    }

    // A range takes effect until kubeadm has used it. After that, a document that omits it asks for nothing.
    let network = &document.network;
    for (path, range) in [
        ("/network/pod_cidr", network.pod_cidr),
        ("/network/service_cidr", network.service_cidr),
    ] {
        for problem in problems.iter_mut().filter(|problem| problem.path == path) {
            if range.is_none() || !observed.is_initialized() {
                *problem = problem.clone().into_warning();
            }
        }
    }
    problems.retain(|problem| problem.is_error() || observed.is_initialized());
    problems
}

/// Omits the worker pools, whose objects hold only fields that take effect.
fn describe(objects: &[Object]) -> Option<ClusterDocument> {
    let objects: Vec<Value> = objects.iter().map(|object| object.0.clone()).collect();
    let mut document = cluster_api::document(&objects).ok()?.document;
    document.workers.clear();
    Some(document)
}

/// Keeps the address ranges that kubeadm has used, so that the Cluster object stays true and each plan warns again.
pub(super) fn keep_address_ranges(observed: &Snapshot, wanted: &mut [Object]) {
    let existing = observed
        .cluster
        .as_ref()
        .filter(|_| observed.is_initialized());
    let cluster = wanted
        .iter_mut()
        .find(|object| object.kind() == CLUSTER.name());
    let spec = cluster.and_then(|cluster| cluster.0["spec"].as_object_mut());
    let Some((existing, spec)) = existing.zip(spec) else {
        return;
    };

    match existing.0.pointer("/spec/clusterNetwork") {
        Some(network) => spec.insert("clusterNetwork".to_owned(), network.clone()),
        None => spec.remove("clusterNetwork"),
    };
}

/// Warns about control-plane nodes that stay outside the document's zones.
pub(super) fn check_control_plane_zones(
    document: &ClusterDocument,
    staged: &StagedChanges,
) -> Option<Problem> {
    let zones = &document.control_plane.machines.availability_zones;
    let owner = staged.observed.control_plane.as_ref()?.kind_and_name();
    let stays = |machine: &&Object| {
        !(staged.replaces_machine(machine)
            || machine.is_machine_outdated()
            || machine.is_deleting())
    };

    let outside = staged
        .observed
        .machines_of(&owner)
        .filter(stays)
        .filter_map(|machine| {
            let node = staged.observed.to_node(machine);
            let zone = node
                .zone
                .filter(|zone| !zones.is_empty() && !zones.contains(zone))?;
            Some(format!("{} ({zone})", node.name))
        });
    let outside = outside.collect::<Vec<_>>().join(", ");
    if outside.is_empty() {
        return None;
    }

    let message = format!("control-plane nodes stay outside the document's zones: {outside}");
    let hint = "they move with the next change that replaces them, such as a new `image`";
    Some(
        Problem::new(
            Code::LeftOut,
            "/control_plane/machines/availability_zones",
            message,
        )
        .hint(hint),
    )
}
