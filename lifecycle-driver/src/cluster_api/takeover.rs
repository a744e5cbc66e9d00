//! Takes over a cluster whose objects were not generated from a document. Performs no I/O.
//!
//! Such objects keep their names and every field that a document does not cover, so that no machine is replaced.

use cluster_api::POOL_LABEL;
use lifecycle_core::Code;
use lifecycle_core::spec::ClusterDocument;

use super::context::FIELD_MANAGER;
use super::diff::describe_differences;
use super::field_ownership::{handover_command, kubectl_managers};
use super::object::is_worker_pool;
use super::object::{Object, ObjectDiff};
use super::observe::{Snapshot, pool_name};
use crate::Problem;

pub(super) fn has_foreign_objects(observed: &Snapshot) -> bool {
    let control_plane = observed.control_plane.as_ref();
    control_plane.is_some_and(|owner| owner.label(POOL_LABEL).is_none())
}

/// The label with the pool's name is what marks generated objects, so a foreign control plane cannot get it.
pub(super) fn check_control_plane_name(
    observed: &Snapshot,
    document: &ClusterDocument,
) -> Option<Problem> {
    let current = pool_name(observed.control_plane.as_ref()?);
    if !has_foreign_objects(observed) || current == document.control_plane.name {
        return None;
    }
    let message = "cannot rename the control plane of a cluster that palette-maas has not created";
    let problem = Problem::new(Code::Unsupported, "/control_plane/name", message);
    Some(problem.hint(format!("keep the name \"{current}\"")))
}

/// Returns whether the existing cluster has another control plane or infrastructure than these objects.
pub(super) fn has_other_references(observed: &Snapshot, objects: &[Object]) -> bool {
    let wanted = objects.iter().find(|object| object.kind() == "Cluster");
    let Some((existing, wanted)) = observed.cluster.as_ref().zip(wanted) else {
        return false;
    };

    ["/spec/controlPlaneRef", "/spec/infrastructureRef"]
        .iter()
        .any(|reference| {
            let [name, kind] = ["name", "kind"].map(|part| format!("{reference}/{part}"));
            let differs = |pointer: &str| existing.str_at(pointer) != wanted.str_at(pointer);
            !existing.str_at(&name).is_empty() && (differs(&name) || differs(&kind))
        })
}

/// Returns whether the cluster may be an unrelated one of the same name: its objects have other names than the
/// `generated` ones, and no document has been applied to it.
pub(super) fn may_be_unrelated(observed: &Snapshot, generated: &[Object]) -> bool {
    let cluster = observed.cluster.as_ref();
    has_other_references(observed, generated)
        && cluster.is_some_and(|cluster| !cluster.field_managers().contains(&FIELD_MANAGER))
}

pub(super) fn name_taken_problem(name: &str, namespace: &str) -> Problem {
    let message = format!(
        "cluster \"{name}\" already exists in namespace \"{namespace}\" and was not created by palette-maas"
    );
    Problem::new(Code::NameTaken, "/name", message).hint(
        "use another cluster name or another namespace; to take this cluster over, first apply its `describe` output unchanged",
    )
}

/// Warns about settings that the document removes and the dry run keeps, because `kubectl` has set them too.
pub(super) fn warn_about_kept_settings(pairs: &[ObjectDiff], wanted: &[Object]) -> Option<Problem> {
    let existing = pairs.iter().filter_map(|pair| pair.before.as_ref());
    let shared: Vec<&Object> = existing
        .filter(|object| !kubectl_managers(object).is_empty())
        .collect();
    if shared.is_empty() {
        return None;
    }

    // Try each object alone, to find those that keep something.
    let mut fields = Vec::new();
    let mut commands = Vec::new();
    for existing in shared {
        let key = existing.kind_and_name();
        let accepted = pairs
            .iter()
            .find(|pair| pair.after.kind_and_name() == key)?;
        let mut outcome = wanted.to_vec();
        for object in outcome
            .iter_mut()
            .filter(|object| object.kind_and_name() == key)
        {
            object.clone_from(&accepted.after);
        }

        let kept = describe_differences(&outcome, wanted);
        if !kept.is_empty() {
            fields.extend(kept);
            let command = handover_command(existing, &kubectl_managers(existing));
            commands.extend(command.map(|command| format!("`{command}`")));
        }
    }
    if fields.is_empty() {
        return None;
    }

    let message = "some changes have no effect, because kubectl has set these fields too";
    let hint = format!(
        "make them with kubectl, or hand its fields over with {}, which changes no setting and no node",
        commands.join(" and ")
    );
    let problem = Problem::new(Code::LeftOut, "", message).into_warning();
    Some(
        problem
            .with_evidence("changes", fields.join(", "))
            .hint(hint),
    )
}

/// Explains why a MachineDeployment that the document lacks is not deleted. That is an error if the document moves its
/// pool to another zone, because the pool would get its nodes twice.
pub(super) fn explain_foreign_pool(
    deployment: &Object,
    wanted: &[Object],
    observed: &Snapshot,
) -> Problem {
    let name = deployment.name();
    let pool = pool_name(deployment);
    let is_new_zone = |object: &Object| {
        is_worker_pool(object)
            && pool_name(object) == pool
            && observed.owner(&object.kind_and_name()).is_none()
    };
    let problem = if wanted.iter().any(is_new_zone) {
        let message = format!(
            "cannot move pool \"{pool}\" to other zones: another tool manages its MachineDeployment \"{name}\""
        );
        Problem::new(Code::Unsupported, "/workers", message)
    } else {
        let message = format!(
            "skipping MachineDeployment \"{name}\": it is not in the document, and another tool manages it"
        );
        Problem::new(Code::LeftOut, "/workers", message).into_warning()
    };

    let hint = "change or delete it with the tool that created it";
    match handover_command(deployment, &kubectl_managers(deployment)) {
        Some(command) => problem.hint(format!(
            "{hint}, or hand it over with `{command}`, after which `apply` removes its nodes"
        )),
        None => problem.hint(hint),
    }
}
