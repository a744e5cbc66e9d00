//! Takes the steps that would undo another client's change out of a running update. Performs no I/O.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::ClusterDocument;
use palette_client::RepaveReason;
use sdk_transport::Error;
use serde_json::json;

use super::diff::{ChangeSet, ChangeStep, ClusterDiff, PendingRepave, UpdateRequest};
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
    /// Whether the plan has shown a repave that was pending already.
    shows_repave: bool,
    /// The settings outside the cluster profile whose planned change replaces nodes, and the pools of those nodes.
    replacing: BTreeMap<Vec<String>, BTreeSet<String>>,
    /// The unmanaged settings of the opening plan whose change replaces nodes. A new cluster has no such plan.
    node_settings: Option<BTreeMap<String, String>>,
    pools: Vec<String>,
}

/// Who has caused a pending repave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RepaveCause {
    /// This run's change, or one that its plan has shown.
    ThisRun,
    OtherClient,
    Both,
}

impl UpdateBinding {
    pub(crate) fn new(opening: &ClusterDiff) -> Self {
        let steps = opening.changes.steps.iter();
        Self {
            settings: Binding::new(&opening.effect.settings, list_removals(opening)),
            requests: steps.map(|step| step.request.clone()).collect(),
            shows_repave: opening.changes.pending_repave != PendingRepave::None,
            node_settings: Some(opening.changes.omissions.node_settings.clone()),
            pools: opening.stored.pool_names(),
            replacing: list_replacing_settings(
                &opening.changes,
                &opening.stored,
                &opening.profiles,
            ),
        }
    }

    pub(crate) fn for_creation() -> Self {
        Self {
            settings: Binding::for_creation(),
            requests: Vec::new(),
            shows_repave: false,
            node_settings: None,
            pools: Vec::new(),
            replacing: BTreeMap::new(),
        }
    }

    pub(crate) fn check(&self, diff: &ClusterDiff) -> Result<(), Error> {
        self.settings.check(
            &diff.stored.name,
            &diff.effect.settings,
            &list_removals(diff),
        )
    }

    pub(super) const fn shows_repave(&self) -> bool {
        self.shows_repave
    }

    pub(crate) const fn has_requests(&self) -> bool {
        !self.requests.is_empty()
    }

    /// Returns whether a pending repave can belong to this run.
    pub(crate) fn may_cause_repave(&self) -> bool {
        self.covers_profile() || self.shows_repave || !self.replacing.is_empty()
    }

    pub(super) fn covers_profile(&self) -> bool {
        self.settings
            .covers(&["cluster_profile", "pending_repave"].map(String::from))
    }

    /// Returns the pools whose nodes this run's stored changes outside the cluster profile replace.
    pub(super) fn replaced_pools(
        &self,
        changes: &ChangeSet,
        stored: &StoredCluster,
        profiles: &ObservedProfiles,
    ) -> BTreeSet<String> {
        let unsent = list_replacing_settings(changes, stored, profiles);
        let sent = self.replacing.iter();
        let sent = sent.filter(|(settings, _)| !unsent.contains_key(*settings));
        sent.flat_map(|(_, pools)| pools).cloned().collect()
    }

    /// `changes` must be without the other clients' differences. `replaced` comes from [`Self::replaced_pools`].
    pub(super) fn find_repave_cause(
        &self,
        reasons: &[RepaveReason],
        changes: &ChangeSet,
        replaced: &BTreeSet<String>,
    ) -> RepaveCause {
        let is_for_pack = |reason: &RepaveReason| reason.pack.is_some();
        let names_pack = reasons.iter().any(is_for_pack);
        let names_other = !reasons.iter().all(is_for_pack);
        let has_own_setting = self.shows_repave || !replaced.is_empty();

        // Without reasons, the repave can be for a pack or for another setting.
        let is_own = if self.covers_profile() {
            names_pack || has_own_setting || !names_other || !changes.is_replaced_by_others
        } else {
            has_own_setting && (names_other || !names_pack)
        };
        let has_foreign_pack =
            names_pack && (!self.covers_profile() || changes.is_profile_changed_by_others);
        let has_foreign_setting = changes.is_replaced_by_others
            && (names_other || (reasons.is_empty() && !self.covers_profile()));

        match (is_own, has_foreign_pack || has_foreign_setting) {
            (true, false) => RepaveCause::ThisRun,
            (true, true) => RepaveCause::Both,
            (false, _) => RepaveCause::OtherClient,
        }
    }

    /// An unmanaged setting never differs from the document, so only the opening plan shows that it has changed.
    fn find_unmanaged_changes(&self, changes: &mut ChangeSet, stored: &StoredCluster) {
        let Some(before) = &self.node_settings else {
            return;
        };
        let now = &changes.omissions.node_settings;
        for name in before
            .keys()
            .chain(now.keys())
            .filter(|name| before.get(*name) != now.get(*name))
        {
            match *name.split('/').collect::<Vec<_>>() {
                ["cluster_profile", ..] => changes.is_profile_changed_by_others = true,
                ["pools", pool, ..]
                    if stored.pool(pool).is_none() || !self.pools.iter().any(|it| it == pool) => {}
                _ => changes.is_replaced_by_others = true,
            }
        }
    }

    /// Removes the other clients' differences from `changes`, and gives `document` the pool sizes that they have set.
    pub(super) fn leave_other_changes(
        &self,
        changes: &mut ChangeSet,
        document: &mut ClusterDocument,
        stored: &StoredCluster,
        profiles: &ObservedProfiles,
    ) {
        self.find_unmanaged_changes(changes, stored);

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

            changes.is_replaced_by_others |= step.change.replaces_nodes();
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

fn list_replacing_settings(
    changes: &ChangeSet,
    stored: &StoredCluster,
    profiles: &ObservedProfiles,
) -> BTreeMap<Vec<String>, BTreeSet<String>> {
    let steps = changes.steps.iter().filter(|step| {
        step.is_certain && step.change.replaces_nodes() && !step.request.changes_profile()
    });
    let settings = steps.map(|step| {
        let pools = stored.pool_names().into_iter();
        let pools = pools.filter(|pool| changes.does_step_replace_pool(step, pool));
        (settings_of(step, profiles), pools.collect())
    });
    settings.collect()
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
        UpdateRequest::AgentUpgrades => &["pause_agent_upgrades"],
        UpdateRequest::DeletionProtection => &["deletion_protection"],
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
