//! A cluster that exists, beside what a document wants of it.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::{
    ClusterDocument, ClusterProfile as ProfileDocument, Rebuild, rebuilds, worker_pack_values,
};
use lifecycle_core::{ClusterSpec, Code, Severity, Version, World};
use palette_client::{ClusterHandle, ClusterProfile, Gateway, Pack, PackLayer};

use super::cluster::{ClusterDetails, ClusterState, StoredCluster};
use super::context::Context;
use super::gateway::is_gateway;
use super::inventory::BackupLocation;
use super::sections::node_pool_spec::NodePoolSpec;
use crate::plan::approval::ReplacementTargets;
use crate::plan::diff::FieldDiff;
use crate::plan::limits::{Permit, PoolSize};
use crate::reconcile::operation::Reporter;
use crate::status::{Look, count};
use crate::{Change, Edit, Problem};

/// A cluster that exists, beside what a document wants of it.
pub(crate) struct ClusterDiff {
    pub(crate) world: World,
    pub(crate) stored: StoredCluster,
    pub(crate) target: ClusterSpec,
    pub(crate) profile: Option<ClusterProfile>,
    /// What the document says of the profile, with its address ranges.
    pub(crate) desired: Option<ProfileDocument>,
    pub(crate) details: ClusterDetails,
    /// Where backups can go.
    pub(crate) locations: Vec<BackupLocation>,
    pub(crate) changes: ChangeSet,
    pub(crate) look: Look,
    /// The warning that Palette would give machines in maintenance back.
    pub(crate) maintenance_warning: Option<Problem>,
    /// Least and most nodes by pool.
    pub(crate) autoscaled: BTreeMap<String, (u32, u32)>,
}

impl ClusterDiff {
    pub(crate) fn uid(&self) -> &str {
        &self.stored.uid
    }

    /// How many of its nodes have a machine.
    pub(crate) fn count_nodes_in_use(&self) -> u32 {
        count(self.look.nodes.iter().filter(|node| !node.name.is_empty()))
    }

    /// Whether Palette is still creating it.
    pub(crate) fn is_being_created(&self) -> bool {
        ClusterState::from_status(&self.look) == ClusterState::Creating
    }

    /// Why [`Driver::apply`](crate::Driver::apply) does not begin: somebody works on a machine that Palette would give back. What was begun Palette finishes, whoever waits for it.
    pub(crate) fn maintenance_blocker(&self) -> Option<Problem> {
        let problem = self
            .maintenance_warning
            .clone()
            .filter(|_| !self.resumes_approved_repave())?;
        Some(Problem {
            severity: Severity::Error,
            ..problem
        })
    }

    /// The pools as Palette was asked to have them.
    pub(crate) fn pool_sizes(&self) -> Vec<PoolSize> {
        let pools = self.stored.pools.iter();
        let pools = pools.map(|pool| PoolSize {
            name: pool.name.clone(),
            current: pool.size,
            desired: self.target.pool(&pool.name).map_or(0, |it| it.size),
            is_replaced: self.changes.replaces_pool(&pool.name),
        });
        pools.collect()
    }

    /// The host names of the nodes that are replaced.
    pub(crate) fn replaced_nodes(&self) -> Vec<String> {
        let nodes = self.look.nodes.iter();
        nodes
            .filter(|node| self.changes.replaces_pool(&node.pool) && !node.name.is_empty())
            .map(|node| node.name.clone())
            .collect()
    }

    pub(crate) fn replacement_targets(&self) -> ReplacementTargets {
        let profile = self.profile.as_ref().map(|it| &*it.metadata.uid);
        // A cluster that is being created has its nodes by the time it can be changed.
        let is_being_created = self.is_being_created();
        ReplacementTargets::new(&self.target, profile, |pool| {
            let mut nodes = self.look.pool(pool);
            let has_nodes = is_being_created || nodes.any(|node| !node.name.is_empty());
            self.changes.replaces_pool(pool) && has_nodes
        })
    }

    /// Whether an operation that was approved has left some of this to do.
    pub(crate) fn resumes_approved_repave(&self) -> bool {
        self.is_approved(&self.replacement_targets())
    }

    pub(crate) fn is_approved(&self, replacement: &ReplacementTargets) -> bool {
        replacement.is_approved_by(self.stored.approved.as_deref())
    }
}

/// A change and the call that makes it.
#[derive(Clone, Debug)]
pub(crate) struct ChangeStep {
    pub(crate) request: UpdateRequest,
    pub(crate) change: Change,
    pub(crate) replaces: ReplacedNodes,
    /// Whether it surely does: Palette may find that nodes have already what they are to get.
    pub(crate) is_certain: bool,
}

/// Whose nodes a change replaces.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReplacedNodes {
    #[default]
    Nothing,
    /// Those of this pool.
    Pool(String),
    ControlPlane,
    /// All but those of pools that skip updates.
    Updated,
    All,
}

/// Everything that differs, and what is to be said of it.
#[derive(Clone, Debug, Default)]
pub(crate) struct ChangeSet {
    /// In the order in which they are sent.
    pub(crate) steps: Vec<ChangeStep>,
    /// Edits that are refused are errors; what has no effect, or cannot be compared, is a warning.
    pub(crate) problems: Vec<Problem>,
    /// What becomes of an earlier change that waits for an approval.
    pub(crate) pending_repave: PendingRepave,
    /// The version of Kubernetes that nodes have until that change is approved.
    pub(crate) approved_version: Option<Version>,
    pub(crate) control_plane: String,
    /// Pools that skip updates at present, and those that will.
    pub(crate) skipping_before: BTreeSet<String>,
    pub(crate) skipping_after: BTreeSet<String>,
}

/// A change of the profile that Palette has, and that waits for an approval to replace nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum PendingRepave {
    /// There is none.
    #[default]
    None,
    /// It still replaces these nodes.
    AwaitsApproval(ReplacedNodes),
    /// The document takes it back: nodes stay as they are.
    Reverted,
}

impl ChangeSet {
    /// Adds a change of something that holds for the whole cluster, if any field of it differs.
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

    pub(crate) fn refuse(&mut self, path: &str, message: &str) {
        let by_hand = match Edit::of(path).or_else(|| Edit::of(&format!("{path}/0/name"))) {
            Some(Edit::Refused(by_hand)) => by_hand,
            _ => "change it in Palette",
        };
        self.problems.push(
            Problem::new(
                Code::Unsupported,
                path,
                format!("{message}, and an update does not change that"),
            )
            .hint(format!(
                "{by_hand}; or make the document say what the cluster has"
            )),
        );
    }

    pub(crate) fn warn(&mut self, path: &str, message: String, hint: &str) {
        self.problems.push(
            Problem::new(Code::Unsupported, path, message)
                .hint(hint)
                .into_warning(),
        );
    }

    /// The changes for people, in their order.
    pub(crate) fn to_changes(&self) -> Vec<Change> {
        self.steps.iter().map(|step| step.change.clone()).collect()
    }

    /// Whether all that replaces nodes is a change of the profile: Palette asks about nothing else.
    pub(crate) fn is_profile_change_only(&self) -> bool {
        let mut replacing = self
            .steps
            .iter()
            .filter(|step| step.change.replaces_nodes());
        replacing.all(|step| {
            matches!(
                step.request,
                UpdateRequest::Profile | UpdateRequest::Variables
            )
        })
    }

    /// The pools that are sent.
    pub(crate) fn changed_pools(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|step| match &step.request {
            UpdateRequest::Pool(pool) => Some(pool.name.as_str()),
            _ => None,
        })
    }

    pub(crate) fn has_request(&self, request: &UpdateRequest) -> bool {
        self.steps.iter().any(|step| step.request == *request)
    }

    /// The pools that go.
    pub(crate) fn removed_pools(&self) -> Vec<String> {
        let removed = self.steps.iter().filter_map(|step| match &step.change {
            Change::RemovedPool { pool, .. } => Some(pool.clone()),
            _ => None,
        });
        removed.collect()
    }

    pub(crate) fn currently_skips_updates(&self, pool: &str) -> bool {
        self.skipping_before.contains(pool)
    }

    /// Whether the nodes of this pool get another version unless it skips that. Those of a new pool have it from the beginning.
    pub(crate) fn upgrades_pool(&self, pool: &str) -> bool {
        let is_new = |step: &ChangeStep| matches!(&step.change, Change::NewPool { pool: new, .. } if new == pool);
        let is_update = |step: &ChangeStep| step.replaces == ReplacedNodes::Updated;
        !self.steps.iter().any(is_new)
            && (self.currently_skips_updates(pool)
                || self.pending_repave == PendingRepave::AwaitsApproval(ReplacedNodes::Updated)
                || self.steps.iter().any(is_update))
    }

    /// Whether the nodes of this pool are replaced.
    pub(crate) fn replaces_pool(&self, pool: &str) -> bool {
        self.replaces_pool_by(pool, |_| true)
    }

    /// Whether Palette cannot but replace the nodes of this pool.
    pub(crate) fn certainly_replaces_pool(&self, pool: &str) -> bool {
        self.replaces_pool_by(pool, |step| step.is_certain)
    }

    fn replaces_pool_by(&self, pool: &str, counts: impl Fn(&ChangeStep) -> bool) -> bool {
        let holds = |replaces: &ReplacedNodes, skipping: &BTreeSet<String>| match replaces {
            ReplacedNodes::Nothing => false,
            ReplacedNodes::Pool(name) => name == pool,
            ReplacedNodes::ControlPlane => self.control_plane == pool,
            ReplacedNodes::Updated => !skipping.contains(pool),
            ReplacedNodes::All => true,
        };
        let mut steps = self.steps.iter().filter(|step| counts(step));
        matches!(&self.pending_repave, PendingRepave::AwaitsApproval(replaces) if holds(replaces, &self.skipping_before))
            || steps.any(|step| holds(&step.replaces, &self.skipping_after))
    }
}

/// The call that makes a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UpdateRequest {
    Metadata,
    Patching,
    Scans,
    Backups,
    Access,
    Pool(Box<NodePoolSpec>),
    Profile,
    Variables,
    /// Not before everything else is as wanted.
    RemovePool,
}

/// What the two servers hold of a cluster, and of what its document names.
pub(crate) struct DiffSources<'a> {
    pub(crate) stored: &'a StoredCluster,
    pub(crate) details: &'a ClusterDetails,
    pub(crate) gateways: &'a [Gateway],
    /// The one that the document names.
    pub(crate) profile: Option<&'a ClusterProfile>,
    /// Where backups can go.
    pub(crate) locations: &'a [BackupLocation],
    pub(crate) look: &'a Look,
}

/// A document beside what the cluster has.
pub(crate) struct FieldComparison<'a> {
    pub(crate) sources: &'a DiffSources<'a>,
    pub(crate) document: &'a ClusterDocument,
    /// The fields that differ and whose edit is carried out.
    pub(crate) fields: Vec<FieldDiff>,
    /// What the differences do to the nodes of each pool.
    pub(crate) rebuilds: Vec<Rebuild>,
}

impl<'a> FieldComparison<'a> {
    pub(crate) fn new(
        sources: &'a DiffSources<'a>,
        described: &ClusterDocument,
        document: &'a ClusterDocument,
        fields: Vec<FieldDiff>,
    ) -> Self {
        Self {
            sources,
            document,
            fields,
            rebuilds: rebuilds(described, document),
        }
    }

    /// The differing fields at these places, with what becomes of them.
    pub(crate) fn describe_changes(&self, places: &[&str]) -> Vec<String> {
        let is_here = |field: &&FieldDiff| {
            let rests = places
                .iter()
                .filter_map(|place| field.path.strip_prefix(place));
            rests
                .into_iter()
                .any(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        let here = self.fields.iter().filter(is_here);
        here.map(|field| format!("{} {}", field.name(), field.describe_change()))
            .collect()
    }

    /// Whether a difference at one of these places replaces nodes of a pool.
    pub(crate) fn replaces_nodes(&self, is_pool: impl Fn(&str) -> bool, places: &[&str]) -> bool {
        let pools = self.rebuilds.iter().filter(|pool| is_pool(&pool.pool));
        let mut because = pools.flat_map(|pool| &pool.because);
        because.any(|field| places.iter().any(|place| field.starts_with(place)))
    }
}

/// What a change is sent with.
pub(crate) struct UpdateSender<'a> {
    pub(crate) context: &'a Context,
    pub(crate) document: &'a ClusterDocument,
    pub(crate) diff: &'a ClusterDiff,
    pub(crate) report: &'a Reporter,
    pub(crate) permit: Permit,
}

impl UpdateSender<'_> {
    pub(crate) fn cluster(&self) -> ClusterHandle {
        self.context.palette.cluster(self.diff.uid())
    }

    /// Tells what is sent next, and that Palette goes on with it by itself.
    pub(crate) async fn announce(&self, message: String) {
        self.report.announce(message).await;
        let (name, call) = match is_gateway(self.document) {
            true => (&self.document.name, "`install_gateway`"),
            false => (&self.document.name, "`update`"),
        };
        self.report.set_resume_hint(format!(
            "Palette goes on changing {name}: {call} with the same document waits for it"
        ));
    }
}

/// Whose nodes another version of a pack replaces: they are made from the layers below the network.
pub(crate) fn nodes_replaced_by_pack(pack: &Pack) -> ReplacedNodes {
    match pack.layer {
        Some(PackLayer::Kernel | PackLayer::Os | PackLayer::Kubernetes) => ReplacedNodes::Updated,
        _ => ReplacedNodes::Nothing,
    }
}

/// Whose nodes other values of a pack replace.
pub(crate) fn nodes_replaced_by_values(pack: &Pack, before: &str, after: &str) -> ReplacedNodes {
    let is_kubernetes = pack.layer == Some(PackLayer::Kubernetes);
    if is_kubernetes && worker_pack_values(before) == worker_pack_values(after) {
        return ReplacedNodes::ControlPlane;
    }
    nodes_replaced_by_pack(pack)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn api_server_values_replace_only_control_plane_nodes() {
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
                nodes_replaced_by_values(&pack(layer), before, after),
                replaces,
                "{after}"
            );
        }
    }
}
