//! The entries of a saved plan for the objects of a cluster. Performs no I/O.
//!
//! Add-ons and kubeadm settings may be secret, so their entries have only a digest of the earlier value.

use lifecycle_core::spec::ClusterDocument;

use super::diff::{Templates, is_template_object};
use super::object::{Object, ObjectDiff, is_worker_pool};
use super::scaling::autoscaler_bounds;
use crate::plan::settings::{ADDED, PlannedSettings, REMOVED};

/// `steps` has the document and the objects of each Kubernetes minor version on the way.
pub(super) fn planned_settings(
    pairs: &[ObjectDiff],
    surplus: &[Object],
    steps: &[(&ClusterDocument, Vec<Object>)],
    templates: &Templates,
) -> PlannedSettings {
    let mut settings = PlannedSettings::default();
    for pair in pairs {
        add_object(&mut settings, pair, templates);
    }
    for object in surplus {
        // The plan names the nodes of a pool.
        if is_worker_pool(object) {
            settings.set(object_path(object), REMOVED);
        } else {
            settings.remove_secret(object_path(object), &[&object.0["spec"], &object.0["data"]]);
        }
    }

    for ((step, before), (_, after)) in steps.iter().zip(steps.iter().skip(1)) {
        // MAAS may get a newer image for an intermediate version.
        if let Some((version, image)) = step.kubernetes_version.zip(step.image.as_ref()) {
            settings.set(
                format!("upgrades/{}.{}/image", version.major, version.minor),
                image,
            );
        }
        for object in after {
            let before = before
                .iter()
                .find(|earlier| earlier.kind_and_name() == object.kind_and_name());
            let pair = ObjectDiff {
                before: before.cloned(),
                after: object.clone(),
            };
            add_object(&mut settings, &pair, templates);
        }
    }
    settings
}

/// A template takes effect only through the object that refers to it, whose fields include the template's.
fn add_object(settings: &mut PlannedSettings, pair: &ObjectDiff, templates: &Templates) {
    if is_template_object(&pair.after) {
        return;
    }
    let path = object_path(&pair.after);
    let Some(before) = &pair.before else {
        return settings.set(path, ADDED);
    };

    for field in pair.changed_fields(templates) {
        let path = format!("{path}{}", field.path);
        if may_be_secret(&field.path) {
            settings.change_secret(path, Some(&field.current));
        } else {
            settings.change_value(path, &field.current, &field.desired);
        }
    }
    if autoscaler_bounds(before).is_some() {
        settings.mark_as_autoscaled(&format!("{path}/spec/replicas"));
    }
}

fn may_be_secret(pointer: &str) -> bool {
    let parents = [
        "/data",
        "/stringData",
        "/spec/kubeadmConfigSpec",
        "/spec/template/spec/bootstrap",
    ];
    parents.iter().any(|parent| pointer.starts_with(parent))
}

pub(super) fn object_path(object: &Object) -> String {
    format!("objects/{}/{}", object.kind(), object.name())
}
