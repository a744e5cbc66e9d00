//! Takes the steps that would undo another client's change out of a running update. Performs no I/O.

use lifecycle_core::spec::ClusterDocument;
use sdk_transport::Error;
use serde_json::json;

use super::diff::{ChangeSet, ChangeStep, ClusterDiff, UpdateRequest};
use super::profiles::settings::settings_path;
use crate::Change;
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::node_pool_spec::pool_from_palette;
use crate::palette::store::profiles::ObservedProfiles;
use crate::plan::binding::{Author, Binding, Removals};
use crate::plan::settings::is_below_any;

/// The opening plan of a running update.
#[derive(Clone, Debug)]
pub(crate) struct UpdateBinding {
    pub(crate) settings: Binding,
    /// Decides for the steps that change only a record.
    requests: Vec<UpdateRequest>,
}

impl UpdateBinding {
    pub(crate) fn new(opening: &ClusterDiff) -> Self {
        let steps = opening.changes.steps.iter();
        Self {
            settings: Binding::new(&opening.effect.settings, list_removals(opening)),
            requests: steps.map(|step| step.request.clone()).collect(),
        }
    }

    pub(crate) fn for_creation() -> Self {
        Self {
            settings: Binding::for_creation(),
            requests: Vec::new(),
        }
    }

    pub(crate) fn check(&self, diff: &ClusterDiff) -> Result<(), Error> {
        self.settings.check(
            &diff.stored.name,
            &diff.effect.settings,
            &list_removals(diff),
        )
    }

    /// Returns whether a pending repave can belong to this run.
    pub(crate) fn covers_repave(&self) -> bool {
        self.settings
            .covers(&["cluster_profile", "pending_repave"].map(String::from))
    }

    /// Removes the other clients' differences from `changes`, and gives `document` the pool sizes that they have set.
    pub(super) fn leave_other_changes(
        &self,
        changes: &mut ChangeSet,
        document: &mut ClusterDocument,
        stored: &StoredCluster,
        profiles: &ObservedProfiles,
    ) {
        let steps = std::mem::take(&mut changes.steps);
        let had_steps = !steps.is_empty();
        for step in steps {
            let group = settings_of(&step, profiles);
            let is_own = match self.settings.find_author(&changes.settings, &group) {
                Author::ThisRun => true,
                Author::Nobody => self.requests.contains(&step.request),
                Author::OtherClient => false,
            };
            if is_own {
                changes.steps.push(step);
                continue;
            }

            changes.left.extend(changes.settings.split_off(&group));
            changes.fields.retain(|path, _| !is_below_any(path, &group));
            if let Some(pool) = pool_of(&step.change)
                && adopt_size(document, stored, pool)
            {
                changes.resized_by_others.insert(pool.to_owned());
            }
            if step.request == UpdateRequest::Profile {
                document.kubernetes_version = None;
            }
        }

        // These errors only prevent requests.
        if had_steps && changes.steps.is_empty() {
            changes.problems.retain(|problem| !problem.is_error());
        }
    }
}

/// Returns the paths of the settings that the request of a step writes.
fn settings_of(step: &ChangeStep, profiles: &ObservedProfiles) -> Vec<String> {
    let paths: &[&str] = match &step.request {
        UpdateRequest::Metadata => &["description", "tags"],
        UpdateRequest::Patching => &["features/machine_management"],
        UpdateRequest::Scans => &["features/scan_policy"],
        UpdateRequest::Backups => &["features/backup_policy"],
        UpdateRequest::Access => &["ssh_keys", "ntp_servers", "vm_hosts"],
        UpdateRequest::TimeZone => &["time_zone"],
        UpdateRequest::Namespaces(_) => &["namespaces"],
        UpdateRequest::RoleBindings(_) => &["role_bindings"],
        UpdateRequest::Profile | UpdateRequest::Variables => &["cluster_profile"],
        UpdateRequest::Pool(_) | UpdateRequest::RemovePool => {
            return Vec::from_iter(pool_of(&step.change).map(|pool| format!("pools/{pool}")));
        }
        UpdateRequest::AddonProfile(path) | UpdateRequest::AddonVariables(path) => {
            return Vec::from_iter(
                profiles
                    .at(path)
                    .map(|resolved| settings_path(&resolved.entry)),
            );
        }
        UpdateRequest::DetachProfile(key) => return vec![format!("addon_profiles/{key}")],
    };
    paths.iter().map(ToString::to_string).collect()
}

fn pool_of(change: &Change) -> Option<&str> {
    match change {
        Change::Pool { pool, .. }
        | Change::NewPool { pool, .. }
        | Change::RemovedPool { pool, .. } => Some(pool),
        _ => None,
    }
}

/// Returns whether the document had another size.
fn adopt_size(document: &mut ClusterDocument, stored: &StoredCluster, name: &str) -> bool {
    let Some(current) = stored.pool(name) else {
        document.workers.retain(|pool| pool.name != name);
        document.update_order.retain(|pool| pool != name);
        return true;
    };
    if current.is_control_plane {
        return std::mem::replace(&mut document.control_plane.size, current.size) != current.size;
    }

    let current = pool_from_palette(current).document;
    let Some(pool) = document.workers.iter_mut().find(|pool| pool.name == name) else {
        document.workers.push(current);
        return true;
    };
    pool.min_size = current.min_size;
    pool.max_size = current.max_size;
    std::mem::replace(&mut pool.size, current.size) != current.size
}
fn list_removals(diff: &ClusterDiff) -> Removals {
    let pools = diff.changes.removed_pools().into_iter().filter_map(|name| {
        let mut pool = pool_from_palette(diff.stored.pool(&name)?).document;
        if pool.bounds().is_some() {
            pool.size = 0;
        }
        Some((name, json!(pool)))
    });
    pools.collect()
}
