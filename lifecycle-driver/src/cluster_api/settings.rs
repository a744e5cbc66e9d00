//! The entries of a saved plan for the objects of a cluster. Performs no I/O.
//!
//! The document's fingerprint fixes the new values, which may be secret, so the entries name only the fields.

use lifecycle_core::spec::ClusterDocument;

use super::diff::{Templates, is_template_object};
use super::object::{Object, ObjectDiff};
use crate::plan::settings::{ADDED, CHANGED, PlannedSettings, REMOVED};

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
        settings.set(object_path(object), REMOVED);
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
                .find(|it| it.kind_and_name() == object.kind_and_name());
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
    if pair.before.is_none() {
        return settings.set(path, ADDED);
    }
    for pointer in pair.changed_pointers(templates) {
        settings.set(format!("{path}{pointer}"), CHANGED);
    }
}

fn object_path(object: &Object) -> String {
    format!("objects/{}/{}", object.kind(), object.name())
}
