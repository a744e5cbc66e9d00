//! Actions that the engine tells its caller to execute, and their preconditions.
use core::fmt;

use super::defaults::default_u32;
use super::table::{args_text, non_empty_fields_except};
use crate::prelude::*;
use crate::{Args, Erase, Id, MachineStatus, Millis, Owner, Power, Rev, SubjectPath};

/// One operation for the caller to execute, such as allocating a machine or draining a node.
///
/// Execute the action only if no pending action has the same `id` and its [`Guard`] holds at that moment. An action is
/// safe to repeat as long as its guard holds.
// Actions are also read back as pending actions, so fields that the caller did not store get their defaults.
#[data(Eq)]
pub struct Action {
    /// Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    /// without a node, the node part is the MAAS system ID.
    pub id: String,
    /// Number of this attempt at the action, starting at 1. The number is used only for display.
    #[serde(default = "default_u32::<1>")]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub attempt: u32,
    /// The operation that the action performs, with its parameters.
    #[serde(flatten)]
    pub verb: Verb,
    /// Preconditions to check immediately before executing the action. An action without a guard is unconditional.
    pub guard: Option<Box<Guard>>,
}

/// # Examples
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{Action, Verb};
///
/// let action = Action::new("prod", "workers", "workers-1", Verb::PowerOn { node: "workers-1".into() });
/// assert_eq!(action.id, "prod/workers/workers-1/power_on");
/// assert_eq!(action.pool(), Some("workers"));
/// ```
impl Action {
    /// Creates an action without a guard, and builds its ID from the arguments. An empty argument becomes `-` in the
    /// ID.
    #[must_use]
    pub fn new(cluster: &str, pool: &str, node: &str, verb: Verb) -> Self {
        let [cluster, pool, node] =
            [cluster, pool, node].map(|part| if part.is_empty() { "-" } else { part });
        let id = [cluster, pool, node, verb.name()].join("/");
        Self {
            id,
            attempt: 1,
            verb,
            guard: None,
        }
    }

    /// Sets the action's preconditions.
    #[must_use]
    pub fn guarded(mut self, guard: Guard) -> Self {
        self.guard = Some(Box::new(guard));
        self
    }

    /// Returns the table cells for display: verb, subject, and the parameters that are not in the ID.
    pub(super) fn table_cells(&self) -> [String; 3] {
        let subject = self.id.strip_suffix(self.verb.name());
        let subject = SubjectPath::parse(subject.unwrap_or(&self.id)).without_placeholders();
        let mut values = non_empty_fields_except(&self.verb, &["verb", "node", "cluster", "field"]);
        if let Some(at) = values.remove("value") {
            values.insert("at_ms", at);
        }
        let verb = self.verb.name().to_owned();
        [verb, subject.to_owned(), args_text(&values)]
    }

    /// Returns the parts of `id`, including placeholders.
    #[doc(hidden)]
    #[must_use]
    pub fn path(&self) -> SubjectPath<'_> {
        SubjectPath::parse(&self.id)
    }

    fn unless_placeholder(part: &str) -> Option<&str> {
        (part != "-").then_some(part)
    }

    /// Returns whether the action targets this pool.
    pub(crate) fn targets_pool(&self, cluster: &str, pool: &str) -> bool {
        self.cluster() == Some(cluster) && self.pool() == Some(pool)
    }

    /// Returns the name of the cluster or gateway that the action targets.
    #[must_use]
    pub fn cluster(&self) -> Option<&str> {
        Self::unless_placeholder(self.path().cluster())
    }

    /// Returns the name of the pool that the action targets, if any.
    #[must_use]
    pub fn pool(&self) -> Option<&str> {
        Self::unless_placeholder(self.path().pool()?)
    }

    /// Returns the name of the node that the action targets, or the MAAS system ID for a machine without a node.
    #[must_use]
    pub fn node(&self) -> Option<&str> {
        Self::unless_placeholder(self.path().node()?)
    }
}

/// Formats the action as one line, such as `allocate c1/cp/cp-4 (system_id m4, zone z1)`.
impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [verb, subject, values] = self.table_cells();
        write!(f, "{verb} {subject}")?;
        if values.is_empty() {
            Ok(())
        } else {
            write!(f, " ({values})")
        }
    }
}

/// The operation that an action performs, with its parameters.
#[data(Eq)]
#[serde(tag = "verb", rename_all = "snake_case")]
pub enum Verb {
    /// Allocate a machine in MAAS, and record its owner, node name, zone and creation time on it.
    Allocate {
        /// Name of the node that will run on the machine.
        node: Id,
        /// MAAS system ID of the machine to allocate.
        system_id: String,
        /// MAAS availability zone of the machine.
        zone: String,
    },
    /// Deploy an allocated machine as a node. This action cannot be undone.
    Deploy {
        /// Name of the node to deploy.
        node: Id,
        /// MAAS system ID of the machine to deploy.
        system_id: String,
        /// Revision (configuration hash) to deploy.
        revision: Rev,
        /// Whether the node initializes the control plane, joins the control plane or joins as a worker.
        mode: DeployMode,
    },
    /// Store a timestamp durably, so that later observations include it.
    Record {
        /// Name of the cluster or gateway that the timestamp belongs to.
        cluster: Id,
        /// Name of the node that the timestamp belongs to. Only set for `joined_ms`.
        node: Option<Id>,
        /// Which timestamp of the cluster or node to store.
        field: RecordField,
        /// The timestamp, in milliseconds since the Unix epoch.
        value: Millis,
    },
    /// Add a node to the control-plane endpoint, so that it receives API traffic.
    AttachEndpoint {
        /// Name of the node to add to the control-plane endpoint.
        node: Id,
    },
    /// Remove a node from the control-plane endpoint.
    DetachEndpoint {
        /// Name of the node to remove from the control-plane endpoint.
        node: Id,
    },
    /// Cordon a node and evict its pods.
    Drain {
        /// Name of the node to drain.
        node: Id,
        /// Deadline for the drain, in milliseconds since the Unix epoch.
        deadline_ms: Millis,
    },
    /// Stop draining a node and uncordon it.
    CancelDrain {
        /// Name of the node to uncordon.
        node: Id,
    },
    /// Transfer etcd leadership to another node.
    MoveEtcdLeader {
        /// Name of the node that is the current etcd leader.
        from: Id,
        /// Name of the node that becomes the etcd leader.
        to: Id,
    },
    /// Remove a member from etcd. This action cannot be undone.
    RemoveEtcdMember {
        /// ID of the etcd member to remove.
        member_id: String,
        /// Whether the member is a voter or a learner.
        kind: MemberKind,
    },
    /// Release a machine in MAAS, without the `force` option. Irreversible.
    Release {
        /// MAAS system ID of the machine to release.
        system_id: String,
        /// How to erase the machine's disks.
        #[serde(default)]
        #[cfg_attr(feature = "schema", schemars(!default))]
        erase: Erase,
    },
    /// Delete a Kubernetes Node object. This action cannot be undone.
    DeleteNodeObject {
        /// Name of the node to delete.
        node: Id,
    },
    /// Power on a node's machine.
    PowerOn {
        /// Name of the node whose machine to power on.
        node: Id,
    },
    /// Power-cycle a node's machine. This action cannot be undone.
    PowerCycle {
        /// Name of the node whose machine to power-cycle.
        node: Id,
    },
    /// Update the labels and taints of a running node without replacing it.
    ApplyInPlace {
        /// Name of the node whose labels and taints to update.
        node: Id,
        /// Hash of the new labels and taints.
        inplace_revision: Rev,
    },
    /// Mark a cluster or gateway as deleted. This action cannot be undone.
    FinishDeleted {
        /// Name of the deleted cluster or gateway.
        cluster: Id,
        /// MAAS system IDs of the machines that were not released.
        #[serde(default)]
        #[cfg_attr(feature = "schema", schemars(!default))]
        orphans: Vec<String>,
        /// Whether this is the result of a force delete.
        #[serde(default)]
        #[cfg_attr(feature = "schema", schemars(!default))]
        forced: bool,
    },
    /// Send a notification to operators.
    Notify {
        /// Type of the notification, such as `SuggestMarkBroken` or `PendingStuck`.
        code: String,
        /// Details of the notification, such as the machine's system ID.
        #[serde(default)]
        #[cfg_attr(feature = "schema", schemars(!default))]
        args: Args,
    },
    /// A pending action whose verb this release does not recognize. The engine waits for it to finish.
    #[serde(other)]
    Unknown,
}

impl Verb {
    /// Returns the verb's name, which is the last part of an action ID, such as `allocate`.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Allocate { .. } => "allocate",
            Self::Deploy { .. } => "deploy",
            Self::Record { field, .. } => field.name(),
            Self::AttachEndpoint { .. } => "attach_endpoint",
            Self::DetachEndpoint { .. } => "detach_endpoint",
            Self::Drain { .. } => "drain",
            Self::CancelDrain { .. } => "cancel_drain",
            Self::MoveEtcdLeader { .. } => "move_etcd_leader",
            Self::RemoveEtcdMember { .. } => "remove_etcd_member",
            Self::Release { .. } => "release",
            Self::DeleteNodeObject { .. } => "delete_node_object",
            Self::PowerOn { .. } => "power_on",
            Self::PowerCycle { .. } => "power_cycle",
            Self::ApplyInPlace { .. } => "apply_in_place",
            Self::FinishDeleted { .. } => "finish_deleted",
            Self::Notify { .. } => "notify",
            Self::Unknown => "unknown",
        }
    }

    /// Returns the machine's MAAS system ID for `Allocate`, `Deploy` and `Release`, and `None` for other verbs.
    #[must_use]
    pub fn system_id(&self) -> Option<&str> {
        match self {
            Self::Allocate { system_id, .. }
            | Self::Deploy { system_id, .. }
            | Self::Release { system_id, .. } => Some(system_id),
            _ => None,
        }
    }

    /// Returns whether the operation cannot be undone. Irreversible actions always have a guard.
    #[must_use]
    pub const fn is_irreversible(&self) -> bool {
        matches!(
            self,
            Self::Deploy { .. }
                | Self::RemoveEtcdMember { .. }
                | Self::Release { .. }
                | Self::DeleteNodeObject { .. }
                | Self::PowerCycle { .. }
                | Self::FinishDeleted { .. }
        )
    }
}

/// How a newly deployed node enters its cluster.
#[data(Copy, Eq, PartialOrd, Ord)]
pub enum DeployMode {
    /// The first control-plane node, which initializes the cluster.
    Init,
    /// The node joins an existing control plane.
    JoinControlPlane,
    /// The node joins as a worker.
    JoinWorker,
}

/// Identifies which timestamp a `Record` action stores.
#[data(Copy, Eq, PartialOrd, Ord)]
pub enum RecordField {
    /// Time at which a new node had joined and stayed Ready for the policy's `settle_s`.
    JoinedMs,
    /// Time at which all pools of the cluster were first complete.
    ProvisionedMs,
    /// Time at which an update began.
    UpdateStartedMs,
    /// Time at which a cluster that reuses a deleted cluster's name was requested. Storing it resets the cluster's
    /// record, except for the list of orphaned machines.
    RequestedMs,
}

impl RecordField {
    /// Returns the verb name for the action ID, such as `record_joined_ms`. Each field has its own name, so that action
    /// IDs stay unique.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::JoinedMs => "record_joined_ms",
            Self::ProvisionedMs => "record_provisioned_ms",
            Self::UpdateStartedMs => "record_update_started_ms",
            Self::RequestedMs => "record_requested_ms",
        }
    }
}

/// Whether an etcd member is a voter or a learner.
#[data(Copy, Eq, PartialOrd, Ord)]
pub enum MemberKind {
    /// A voting member, which counts toward quorum.
    Voter,
    /// A non-voting member that has not been promoted yet.
    Learner,
}

/// Preconditions of an action, which the caller checks against the current state immediately before executing it.
///
/// Every field that is set must hold. Otherwise, the caller skips the action and reports `GuardFailed`.
#[data(Default, Eq)]
pub struct Guard {
    /// The MAAS status that the machine must have for the action to run.
    pub status: Option<MachineStatus>,
    /// The machine must have this owner, or no owner.
    pub owner: Option<OwnerRule>,
    /// The machine must be locked (`true`) or unlocked (`false`) in MAAS.
    pub locked: Option<bool>,
    /// The power state that the machine must be in for the action to run.
    pub power: Option<Power>,
    /// The control plane must not be initialized, and none of its nodes may have joined.
    #[or_default]
    pub uninitialised: bool,
    /// The timestamp to record must not be stored yet. For `update_started_ms`, an older stored value is also allowed.
    #[or_default]
    pub field_absent: bool,
    /// Maximum age, in seconds, that the observed etcd state may have for the action to run.
    pub view_max_age_s: Option<u32>,
    /// The node with this name must be the etcd leader.
    pub leads: Option<Id>,
    /// The node with this name must be a healthy etcd voter.
    pub healthy_voter: Option<Id>,
    /// The exact IDs of the members that etcd must have for the action to run.
    pub members: Option<Vec<String>>,
    /// Minimum number of healthy etcd voters for the action to run.
    pub healthy_now: Option<u32>,
    /// Minimum number of healthy etcd voters, excluding the member to remove.
    pub healthy_without: Option<u32>,
    /// Whether the action requires that etcd has no learner (non-voting member).
    #[or_default]
    pub no_learner: bool,
    /// The etcd member to remove must be a learner.
    #[or_default]
    pub target_is_learner: bool,
    /// Either the cluster must be Deleting or Aborting, or the machine's node must not be an etcd member.
    #[or_default]
    pub terminating_or_not_member: bool,
    /// The node's pods must no longer be able to run. Its machine must be powered off, free, owned by another node or
    /// user, or confirmed off by an operator.
    #[or_default]
    pub machine_left: bool,
    /// Whether the action requires that the node is not Ready.
    #[or_default]
    pub node_not_ready: bool,
    /// The node's etcd member must be known to be unhealthy.
    #[or_default]
    pub member_unhealthy: bool,
    /// Whether the action requires that the cluster has no machines left.
    #[or_default]
    pub no_machine_left: bool,
}

/// The owner that a guard requires a machine to have.
#[data(Eq)]
pub enum OwnerRule {
    /// The machine must have no owner.
    None,
    /// The machine must have this owner. An omitted pool or node matches any pool or node.
    Is(Owner),
}

/// An action that the caller has started, and whose effect may not be visible in the observed state yet.
#[data(Eq)]
pub struct PendingAction {
    /// The action that was started.
    pub action: Action,
    /// Time at which the action was started, in milliseconds since the Unix epoch.
    pub issued_ms: Millis,
}

impl PendingAction {
    /// Creates the record of an action that was issued at this time.
    #[must_use]
    pub const fn new(action: Action, issued_ms: Millis) -> Self {
        Self { action, issued_ms }
    }
}
