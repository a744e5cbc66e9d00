//! Takes the objects that only another client has changed out of a running rollout. Performs no I/O.

use super::diff::is_template_object;
use super::object::{Object, is_worker_pool};
use super::rollout_stages::StagedChanges;
use super::scaling::autoscaler_bounds;
use super::settings::object_path;
use crate::plan::binding::{Author, Binding, Removals};
use crate::plan::settings::PlannedSettings;

/// Removes those objects from `staged`, and returns their differences.
pub(super) fn leave_other_changes(
    binding: &Binding,
    staged: &mut StagedChanges,
) -> PlannedSettings {
    let mut foreign: Vec<Object> = Vec::new();
    let lists = staged.stages.iter_mut().map(|stage| &mut stage.objects);
    for objects in lists.chain([&mut staged.surplus]) {
        foreign.extend(objects.extract_if(.., |object| {
            binding.find_author(&staged.settings, &[object_path(object)]) == Author::OtherClient
        }));
    }
    for object in &foreign {
        staged.differing.remove(&object.kind_and_name());
    }

    // A template matters only to an object that is still to be applied.
    let mut objects = staged.stages.iter().flat_map(|stage| &stage.objects);
    let has_own_work = objects.any(|object| {
        !is_template_object(object) && staged.differing.contains(&object.kind_and_name())
    });
    if !foreign.is_empty() && !has_own_work {
        staged.differing.clear();
    }

    let paths: Vec<String> = foreign.iter().map(object_path).collect();
    staged.settings.split_off(&paths)
}
pub(super) fn list_removals(staged: &StagedChanges) -> Removals {
    let pools = staged
        .surplus
        .iter()
        .filter(|object| is_worker_pool(object));
    let specs = pools.map(|pool| {
        let mut spec = pool.0["spec"].clone();
        if autoscaler_bounds(pool).is_some() {
            spec["replicas"].take();
        }
        (pool.name().to_owned(), spec)
    });
    specs.collect()
}
