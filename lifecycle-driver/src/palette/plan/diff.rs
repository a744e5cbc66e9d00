//! The data of a cluster update: the diff against a document, its changes, and the requests that make them.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::{ClusterDocument, Rebuild, worker_pack_values};
use lifecycle_core::{ClusterSpec, Code, Version, World};
use palette_client::{Gateway, Pack, PackLayer};
use sdk_transport::Message;
use serde_json::json;

use crate::gate::{Effect, Protections, Target};
use crate::palette::observe::inventory::BackupLocation;
use crate::palette::store::cluster::{ClusterDetails, ClusterState, StoredCluster, build_warning};
use crate::palette::store::grant::GrantChanges;
use crate::palette::store::node_pool_spec::NodePoolSpec;
use crate::palette::store::ownership::{Omissions, Ownership};
use crate::palette::store::packs::same_normalized_values;
use crate::palette::store::profiles::ObservedProfiles;
use crate::palette::store::stored_forms::{StoredForm, StoredForms};
use crate::palette::store::values_diff::changed_paths;
use crate::plan::approval::{ReplacementTargets, has_approval_ended, newest_node_ms};
use crate::plan::diff::FieldDiff;
use crate::plan::loss_limit::PoolSize;
use crate::plan::settings::PlannedSettings;
use crate::remaining::{RemainingWork, WorkKind};
use crate::status::{Status, count};
use crate::{Change, Edit, Problem};
use lifecycle_core::Millis;

pub(crate) struct ClusterDiff {
    /// The document, with the settings and pools that the cluster keeps.
    pub(crate) document: ClusterDocument,
    pub(crate) world: World,
    pub(crate) stored: StoredCluster,
    pub(crate) target: ClusterSpec,
    pub(crate) profiles: ObservedProfiles,
    pub(crate) locations: Vec<BackupLocation>,
    pub(crate) changes: ChangeSet,
    pub(crate) status: Status,
    pub(crate) effect: Effect,
    pub(crate) protections: Protections,
    /// The minimum and maximum size of each autoscaled pool.
    pub(crate) autoscaled: BTreeMap<String, (u32, u32)>,
    /// An error for each pool that could get a machine which its constraints exclude.
    pub(crate) unsent_constraints: Vec<Problem>,
}

impl ClusterDiff {
    pub(crate) fn uid(&self) -> &str {
        &self.stored.uid
    }

    pub(crate) fn count_nodes_in_use(&self) -> u32 {
        count(
            self.status
                .nodes
                .iter()
                .filter(|node| !node.name.is_empty()),
        )
    }

    /// Returns the remaining work, without what this update withdraws or replaces anyway.
    pub(crate) fn earlier_work(&self) -> Vec<RemainingWork> {
        let mut work = self.status.remaining.clone();
        work.retain(|item| match item.kind {
            WorkKind::ReleaseMachine => true,
            _ if !item.is_of_update() => true,
            _ if self.changes.pending_repave == PendingRepave::Reverted => false,
            WorkKind::ReplaceNode => !self.changes.may_replace_pool(&item.group),
            _ => true,
        });
        work
    }

    pub(crate) fn is_being_created(&self) -> bool {
        ClusterState::from_status(&self.status) == ClusterState::Creating
    }

    pub(crate) fn pool_sizes(&self) -> Vec<PoolSize> {
        let pools = self.stored.pools.iter().map(|pool| {
            let name = &pool.name;
            let desired = self.target.pool(name).map_or(0, |pool| pool.size);
            let is_replaced = self.changes.may_replace_pool(name);
            let replaced = self
                .status
                .pool(name)
                .filter(|node| is_replaced && node.has_joined());
            PoolSize {
                name: name.clone(),
                current: pool.size,
                max_size: pool.max_size,
                is_deleted: self.target.pool(name).is_none(),
                desired,
                is_replaced,
                replaced_nodes: replaced.map(|node| node.uid.clone()).collect(),
                planned_repeats: desired * u32::from(self.changes.replaced_twice.contains(name)),
            }
        });
        pools.collect()
    }

    pub(crate) fn pools_needing_approval(&self) -> ReplacementTargets {
        let profile = self
            .profiles
            .cluster_profile()
            .map(|profile| &*profile.metadata.uid);
        ReplacementTargets::new(&self.target, profile, |pool| {
            self.effect.replaces_nodes_of(pool)
        })
    }

    /// Returns the pools whose nodes are replaced, and those that are removed with their nodes.
    pub(crate) fn approval_targets(&self) -> ReplacementTargets {
        let removed = self.effect.nodes_of_dropped_pools().map(Target::pool);
        self.pools_needing_approval().with_removals(removed)
    }

    pub(crate) fn resumes_approved_repave(&self) -> bool {
        self.is_replacement_approved(&self.pools_needing_approval())
    }

    pub(crate) fn is_replacement_approved(&self, replacement: &ReplacementTargets) -> bool {
        let Some(annotation) = self.stored.approved.as_deref() else {
            return false;
        };
        let nodes = &self.status.nodes;
        let has_outlived = self.stored.rollout.has_outlived(nodes);
        // A repave that appears after the approved change has ended is another client's.
        let is_later_repave = self.status.repave_pending && has_outlived;
        let has_ended = has_approval_ended(annotation, nodes).unwrap_or(has_outlived);
        !is_later_repave && !has_ended && replacement.is_approved_by(Some(annotation))
    }

    /// Returns the creation time of the newest node that the change takes down, unless it takes down later nodes too.
    pub(crate) fn newest_approved_node_ms(&self) -> Option<Millis> {
        // Palette removes a pool last, after it may have replaced that pool's nodes.
        let removes_later =
            self.effect.replaces_nodes() && self.effect.nodes_of_dropped_pools().next().is_some();
        let is_open =
            removes_later || !self.changes.replaced_twice.is_empty() || self.is_being_created();
        newest_node_ms(&self.status.nodes).filter(|_| !is_open)
    }
}

/// One user-visible [`Change`] and the request that makes it.
#[derive(Clone, Debug)]
pub(crate) struct ChangeStep {
    pub(crate) request: UpdateRequest,
    pub(crate) change: Change,
    pub(crate) replaces: ReplacedNodes,
    /// False if Palette may find that the nodes are already up to date, and replace none.
    pub(crate) is_certain: bool,
}

/// The nodes that a change replaces, ordered by increasing scope.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReplacedNodes {
    #[default]
    Nothing,
    Pool(String),
    /// The pools of a change whose repave is pending.
    Pools(BTreeSet<String>),
    ControlPlane,
    /// All nodes except those in pools that skip updates.
    Updated,
    All,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ChangeSet {
    /// The steps in the order in which they are sent.
    pub(crate) steps: Vec<ChangeStep>,
    /// Unsupported edits are errors. Edits that have no effect or cannot be compared are warnings.
    pub(crate) problems: Vec<Problem>,
    /// Everything that the steps change, for the saved plan.
    pub(crate) settings: PlannedSettings,
    /// The differences that another client has caused during the run. No step changes them.
    pub(crate) left: PlannedSettings,
    pub(crate) omissions: Omissions,
    /// The pools that this client has added, resized or deleted, and those that no document manages.
    pub(crate) resized_by_others: BTreeSet<String>,
    /// The changed fields, by their path in `settings`.
    pub(crate) fields: BTreeMap<String, FieldDiff>,
    /// The differences that are no changes, because Palette stores these fields in its own way.
    pub(crate) explained: StoredForms,
    pub(crate) pending_repave: PendingRepave,
    /// The Kubernetes version that the nodes run until the pending repave is approved.
    pub(crate) approved_version: Option<Version>,
    /// Whether another client has made a change during the run that replaces nodes.
    pub(crate) is_replaced_by_others: bool,
    /// Whether it has changed an unmanaged pack or variable of the cluster profile.
    pub(crate) is_profile_changed_by_others: bool,
    /// Whether a pending repave holds both a change of this run and another client's.
    pub(crate) shares_pending_repave: bool,
    pub(crate) control_plane: String,
    /// The pools that skip updates before and after this update.
    pub(crate) skipping_before: BTreeSet<String>,
    pub(crate) skipping_after: BTreeSet<String>,
    /// The pools that are replaced before their turn in `update_order`, and again in their turn.
    pub(crate) replaced_twice: BTreeSet<String>,
}

/// The state of an earlier change that is waiting in Palette for repave approval.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum PendingRepave {
    #[default]
    None,
    /// The change will replace these nodes.
    AwaitsApproval(ReplacedNodes),
    /// The document reverts the change, so the nodes stay.
    Reverted,
}

impl ChangeSet {
    /// Records a field that differs, and returns whether it is a change. `setting` is its path in a saved plan.
    pub(crate) fn add_field(
        &mut self,
        stored: &StoredCluster,
        setting: String,
        field: &FieldDiff,
    ) -> bool {
        let current_override = field.overrides().map(|[current, _]| current);
        let field = &field.without_secrets();
        let form = stored.stored_forms.find(&setting, field).cloned();
        let form = form.or_else(|| StoredForm::from_labels(&stored.record_labels, &setting, field));
        let Some(form) = form else {
            let paths = if current_override.is_some() {
                self.settings.change_secret(&setting, current_override);
                vec![setting.clone()]
            } else {
                self.settings
                    .add_field(&setting, &field.current, &field.desired)
            };
            if StoredForm::of(field).is_some() {
                self.settings.mark_as_possible_defaults(paths);
            }
            self.fields.insert(setting, field.clone());
            return true;
        };

        if form.is_dropped() {
            self.problems
                .push(form.warning(&setting).with_path(&field.path));
        }
        self.explained.0.insert(setting, form);
        false
    }

    /// Returns whether Palette must allocate or release a machine, for which it needs the cloud account's key.
    pub(crate) fn needs_maas(&self) -> bool {
        let resizes = self.fields.keys().any(|setting| setting.ends_with("/size"));
        let moves_machines = |step: &ChangeStep| {
            step.change.replaces_nodes()
                || matches!(
                    step.change,
                    Change::NewPool { .. } | Change::RemovedPool { .. }
                )
        };
        resizes || self.steps.iter().any(moves_machines)
    }

    pub(crate) fn is_edit_in_place(&self) -> bool {
        !self.steps.is_empty() && !self.needs_maas()
    }

    pub(crate) fn add_settings_change(
        &mut self,
        request: UpdateRequest,
        fields: Vec<String>,
        replaces: ReplacedNodes,
    ) {
        if fields.is_empty() {
            return;
        }
        self.steps.push(ChangeStep {
            is_certain: request != UpdateRequest::Variables,
            request,
            change: Change::Settings {
                fields,
                replaces_nodes: replaces != ReplacedNodes::Nothing,
            },
            replaces,
        });
    }

    /// Adds a change that replaces no nodes.
    pub(crate) fn add_in_place(&mut self, request: UpdateRequest, change: Change) {
        self.steps.push(ChangeStep {
            request,
            change,
            replaces: ReplacedNodes::Nothing,
            is_certain: true,
        });
    }

    pub(crate) fn add_warning(&mut self, path: &str, message: String, hint: impl Into<Message>) {
        self.problems
            .push(build_warning(Code::Unsupported, path, message, hint));
    }

    pub(crate) fn to_changes(&self) -> Vec<Change> {
        self.steps.iter().map(|step| step.change.clone()).collect()
    }

    /// Returns whether only profile changes replace nodes. Only those are certain to be held for approval.
    pub(crate) fn only_profile_replaces_nodes(&self) -> bool {
        let mut replacing = self
            .steps
            .iter()
            .filter(|step| step.change.replaces_nodes());
        replacing.all(|step| step.request.changes_profile())
    }

    pub(crate) fn changed_pools(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|step| match &step.request {
            UpdateRequest::Pool(pool) => Some(pool.name.as_str()),
            _ => None,
        })
    }

    pub(crate) fn removed_pools(&self) -> Vec<String> {
        let removed = self.steps.iter().filter_map(|step| match &step.change {
            Change::RemovedPool { pool, .. } => Some(pool.clone()),
            _ => None,
        });
        removed.collect()
    }

    pub(crate) fn has_skip_update_flag(&self, pool: &str) -> bool {
        self.skipping_before.contains(pool)
    }

    /// Returns whether a version upgrade applies to this pool, ignoring `skip_update`. A new pool needs no upgrade.
    pub(crate) fn will_upgrade_pool(&self, pool: &str) -> bool {
        let is_new = |step: &ChangeStep| matches!(&step.change, Change::NewPool { pool: new, .. } if new == pool);
        let is_update = |step: &ChangeStep| step.replaces == ReplacedNodes::Updated;
        !self.steps.iter().any(is_new)
            && (self.has_skip_update_flag(pool)
                || self.pending_repave == PendingRepave::AwaitsApproval(ReplacedNodes::Updated)
                || self.steps.iter().any(is_update))
    }

    pub(crate) fn may_replace_pool(&self, pool: &str) -> bool {
        self.is_in_pending_repave(pool) || self.has_step_replacing_pool(pool, |_| true)
    }

    /// Returns whether a step replaces the pool's nodes even while the pool skips updates.
    pub(crate) fn replaces_pool_despite_skip_update(&self, pool: &str) -> bool {
        self.has_step_replacing_pool(pool, |step| match step.replaces {
            ReplacedNodes::All => true,
            ReplacedNodes::Pool(_) => step.is_certain,
            _ => false,
        })
    }

    fn has_step_replacing_pool(&self, pool: &str, counts: impl Fn(&ChangeStep) -> bool) -> bool {
        let mut steps = self.steps.iter().filter(|step| counts(step));
        steps.any(|step| self.does_step_replace_pool(step, pool))
    }

    pub(crate) fn does_step_replace_pool(&self, step: &ChangeStep, pool: &str) -> bool {
        self.covers(&step.replaces, pool, &self.skipping_after)
    }

    /// Returns whether approving the pending repave replaces the nodes of this pool.
    pub(crate) fn is_in_pending_repave(&self, pool: &str) -> bool {
        matches!(&self.pending_repave, PendingRepave::AwaitsApproval(replaces) if self.covers(replaces, pool, &self.skipping_before))
    }

    fn covers(&self, replaces: &ReplacedNodes, pool: &str, skipping: &BTreeSet<String>) -> bool {
        match replaces {
            ReplacedNodes::Nothing => false,
            ReplacedNodes::Pool(name) => name == pool,
            ReplacedNodes::Pools(names) => names.contains(pool),
            ReplacedNodes::ControlPlane => self.control_plane == pool,
            ReplacedNodes::Updated => !skipping.contains(pool),
            ReplacedNodes::All => true,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UpdateRequest {
    Metadata,
    Patching,
    Scans,
    Backups,
    Access,
    TimeZone,
    AgentUpgrades,
    DeletionProtection,
    /// Contains the names of the namespaces to add or update.
    Namespaces(Vec<String>),
    RoleBindings(GrantChanges),
    Pool(Box<NodePoolSpec>),
    Profile,
    Variables,
    /// These two contain the JSON pointer of the add-on profile's entry.
    AddonProfile(String),
    AddonVariables(String),
    /// Contains the profile's key in the cluster annotation.
    DetachProfile(String),
    /// Sent only after every other change is complete.
    RemovePool,
}

impl UpdateRequest {
    pub(crate) fn changes_profile(&self) -> bool {
        matches!(self, Self::Profile | Self::Variables)
    }
}

pub(crate) struct DiffSources<'a> {
    pub(crate) stored: &'a StoredCluster,
    pub(crate) ownership: &'a Ownership,
    pub(crate) details: &'a ClusterDetails,
    pub(crate) gateways: &'a [Gateway],
    pub(crate) profiles: &'a ObservedProfiles,
    pub(crate) locations: &'a [BackupLocation],
    pub(crate) status: &'a Status,
}

pub(crate) struct FieldComparison<'a> {
    pub(crate) sources: &'a DiffSources<'a>,
    pub(crate) document: &'a ClusterDocument,
    /// The changed fields that an update supports.
    pub(crate) fields: Vec<FieldDiff>,
    /// The pools whose nodes the differences replace, with the fields responsible.
    pub(crate) rebuilds: Vec<Rebuild>,
}

impl FieldComparison<'_> {
    pub(crate) fn describe_changes(&self, places: &[&str]) -> Vec<String> {
        let is_here = |path: &str| places.iter().any(|place| is_under_json_path(path, place));
        let here = self.fields.iter().filter(|field| is_here(&field.path));
        here.map(|field| format!("{} {}", field.name(), field.describe_change()))
            .collect()
    }

    /// Returns whether a change at one of `places` replaces the nodes of a pool that matches `is_pool`.
    pub(crate) fn replaces_nodes(&self, is_pool: impl Fn(&str) -> bool, places: &[&str]) -> bool {
        let pools = self.rebuilds.iter().filter(|pool| is_pool(&pool.pool));
        let mut because = pools.flat_map(|pool| &pool.because);
        because.any(|field| places.iter().any(|place| field.starts_with(place)))
    }
}

pub(crate) fn rejected_change(path: &str, message: &str) -> Problem {
    let alternative = match Edit::of(path).or_else(|| Edit::of(&format!("{path}/0/name"))) {
        Some(Edit::Refused(alternative)) => alternative,
        _ => "change it in Palette",
    };
    let problem = Problem::new(
        Code::Unsupported,
        path,
        "this field cannot be changed on an existing cluster",
    );
    let problem = problem.with_evidence("difference", message);
    problem.hint(format!(
        "revert the field in the document, or {alternative}"
    ))
}

/// Returns the nodes that a new pack version replaces. Only the layers below the network are part of the node image.
pub(crate) fn nodes_replaced_by_pack_version(pack: &Pack) -> ReplacedNodes {
    match pack.layer {
        Some(PackLayer::Kernel | PackLayer::Os | PackLayer::Kubernetes) => ReplacedNodes::Updated,
        _ => ReplacedNodes::Nothing,
    }
}

pub(crate) fn nodes_replaced_by_pack_edit(pack: &Pack, before: &str, after: &str) -> ReplacedNodes {
    let is_kubernetes = pack.layer == Some(PackLayer::Kubernetes);
    // Values with macros cannot be normalized as a whole, so the changed paths are.
    let spares_workers = |path: &pack_values::Path| {
        let nested = path
            .keys()
            .iter()
            .rfold(json!(0), |value, key| json!({key: value}));
        worker_pack_values(&nested.to_string()) == "{}"
    };
    let paths_spare_workers =
        || changed_paths(before, after).is_some_and(|paths| paths.iter().all(spares_workers));
    if is_kubernetes
        && (same_normalized_values(before, after, worker_pack_values) || paths_spare_workers())
    {
        return ReplacedNodes::ControlPlane;
    }
    nodes_replaced_by_pack_version(pack)
}

pub(crate) fn is_under_json_path(path: &str, place: &str) -> bool {
    path.strip_prefix(place)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changing_api_server_pack_values_replaces_only_control_plane_nodes() {
        let pack = |layer| {
            let mut pack = Pack::default();
            pack.layer = Some(layer);
            pack
        };
        let before = "pack:\n  podCIDR: 10.1.0.0/16\nkubeadmconfig:\n  apiServer:\n    extraArgs:\n      profiling: \"false\"\n";
        let audited = before.replace("profiling: \"false\"", "profiling: \"true\"");
        let kubelet = format!("{before}  kubeletExtraArgs:\n    read-only-port: \"0\"\n");
        for (layer, after, replaces) in [
            (PackLayer::Kubernetes, &audited, ReplacedNodes::ControlPlane),
            (PackLayer::Kubernetes, &kubelet, ReplacedNodes::Updated),
            (PackLayer::Os, &audited, ReplacedNodes::Updated),
            (PackLayer::Network, &audited, ReplacedNodes::Nothing),
        ] {
            assert_eq!(
                nodes_replaced_by_pack_edit(&pack(layer), before, after),
                replaces,
                "{after}"
            );
        }
    }
}
