//! Output of the engine: actions, status, explanations and the next wake-up time.
use core::fmt;

use super::table::{Table, args_text};
use super::text::json_name;
use crate::prelude::*;
use crate::{Action, Args, Id, Memory, Millis, SubjectPath, moment_text};

/// The result of `decide`: the actions to execute now, the current status, and the reasons for both.
///
/// Execute `actions` in order, and keep `memory` for the next call. Call `decide` again when the observed state
/// changes, or at `next_wakeup_ms` at the latest.
#[data(Default, Eq)]
pub struct Decision {
    /// Actions to execute now, in this order.
    pub actions: Vec<Action>,
    /// Engine state to pass as `World.memory` in the next call.
    pub memory: Memory,
    /// Latest time at which to call `decide` again, in milliseconds since the Unix epoch. If absent, call it when the
    /// observed state changes.
    pub next_wakeup_ms: Option<Millis>,
    /// Current status of every cluster, gateway and pool.
    pub status: FleetStatus,
    /// Explanations of what the engine did or is waiting for, for everything that is not in its desired state.
    pub explain: Vec<Explain>,
    /// Inconsistencies that the engine found in its input.
    pub diagnostics: Vec<Diagnostic>,
}

/// Formats the actions, status, conditions, explanations and diagnostics as aligned tables. The memory is omitted.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{ClusterSpec, Machine, PoolSpec, World, decide};
///
/// let mut world = World::new(1_770_000_000_000);
/// world.observed.machines.push(Machine::ready("m1", "z1", 16, 65_536, 500));
/// world.desired.clusters.push(ClusterSpec::new("edge").control_plane(PoolSpec::control_plane("cp", 1)));
///
/// assert!(decide(&world).to_string().starts_with("Decision: 1 action"));
/// ```
impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let count = match self.actions.len() {
            0 => "no actions".to_owned(),
            1 => "1 action".to_owned(),
            n => format!("{n} actions"),
        };
        let next = match self.next_wakeup_ms {
            Some(at) => format!("next check at {}", moment_text(at)),
            None => "next check when the observed state changes".to_owned(),
        };
        writeln!(f, "Decision: {count}; {next}")?;

        let mut actions = Table::default();
        for action in &self.actions {
            actions.add_row(action.table_cells());
        }

        let mut conditions = Table::default();
        let all = || self.status.clusters.iter().chain(&self.status.pcgs);
        for (id, status) in all() {
            for c in &status.conditions {
                conditions.add_row([id.clone(), format!("{:?}", c.code), args_text(&c.args)]);
            }
        }

        let mut why = Table::default();
        for e in &self.explain {
            why.add_row(e.table_cells());
        }

        let mut diagnostics = Table::default();
        for d in &self.diagnostics {
            diagnostics.add_row([format!("{:?}", d.code), args_text(&d.args)]);
        }

        write!(f, "{actions}{}", self.status)?;
        for (title, table) in [
            ("conditions", conditions),
            ("explanations", why),
            ("input diagnostics", diagnostics),
        ] {
            if !table.is_empty() {
                write!(f, "\n{title}\n{table}")?;
            }
        }
        Ok(())
    }
}

/// Status of all clusters and gateways.
#[data(Default, Eq)]
pub struct FleetStatus {
    /// Status of each cluster, keyed by name.
    pub clusters: BTreeMap<Id, Status>,
    /// Status of each Private Cloud Gateway, keyed by name.
    pub pcgs: BTreeMap<Id, Status>,
}

/// Formats the status as two aligned tables: one for clusters and gateways, and one for their pools.
impl fmt::Display for FleetStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut fleet = Table::with_header(&["", "state", "progress", "estimated end"]);
        let mut pools = Table::with_header(&[
            "",
            "size",
            "live",
            "available",
            "up to date",
            "machines",
            "rollout",
        ]);

        for (id, status) in self.clusters.iter().chain(&self.pcgs) {
            let state = match status.queue_position {
                Some(place) => format!("{}, queue position {place}", status.state),
                None => status.state.to_string(),
            };
            let end = status.progress.eta_ms.map(moment_text);
            fleet.add_row([
                id.clone(),
                state,
                format!("{}/{}", status.progress.done, status.progress.total),
                end.unwrap_or_default(),
            ]);

            for (pool, p) in &status.pools {
                let figures = [p.size, p.live, p.available, p.up_to_date, p.held];
                let mut cells = vec![format!("{id}/{pool}")];
                cells.extend(figures.iter().map(ToString::to_string));
                cells.push(p.rollout.to_string());
                pools.add_row(cells);
            }
        }

        for table in [fleet, pools] {
            if !table.has_only_header() {
                write!(f, "\n{table}")?;
            }
        }
        Ok(())
    }
}

/// Status of one cluster or gateway.
#[data(Default, Eq)]
pub struct Status {
    /// Lifecycle state of the cluster or gateway, such as `running` or `updating`.
    pub state: State,
    /// Position in the queue of clusters that are waiting to be provisioned, starting at 1.
    pub queue_position: Option<u32>,
    /// Time of the most recent progress, such as a node joining, in milliseconds since the Unix epoch.
    pub last_progress_ms: Option<Millis>,
    /// Progress toward the desired state, summed over all pools.
    pub progress: Progress,
    /// Active status conditions of the cluster or gateway, such as `Degraded` or `CapacityShort`.
    pub conditions: Vec<Condition>,
    /// Status of each pool, keyed by name.
    pub pools: BTreeMap<Id, PoolStatus>,
}

impl Status {
    /// Returns whether the condition with this code is active.
    #[must_use]
    pub fn has(&self, code: ConditionCode) -> bool {
        self.conditions.iter().any(|c| c.code == code)
    }
}

/// Lifecycle state of a cluster or gateway. `Installing`, `Upgrading` and `Resizing` apply only to gateways.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
pub enum State {
    /// The cluster was accepted, but provisioning has not started.
    #[default]
    Pending,
    /// The cluster is being created.
    Provisioning,
    /// The cluster or gateway is provisioned, and no change is in progress.
    Running,
    /// Nodes of the cluster are being added, replaced, updated or removed.
    Updating,
    /// Provisioning was cancelled, and the cluster's machines are being released.
    Aborting,
    /// The cluster or gateway is being deleted.
    Deleting,
    /// The cluster or gateway has been deleted.
    Deleted,
    /// The gateway is being created.
    Installing,
    /// The gateway's nodes are being replaced.
    Upgrading,
    /// The gateway's node count is being changed.
    Resizing,
}

impl State {
    /// Returns the state whose deletion rules apply to a cluster that Palette reports as `state`, in any letter case.
    ///
    /// `Importing` counts as `Provisioning`. `Error` and `Unknown` count as `Running`, so such a cluster can be deleted.
    /// Returns `None` if Palette has no such state.
    #[must_use]
    pub fn from_palette(state: &str) -> Option<Self> {
        match state.to_ascii_lowercase().as_str() {
            "pending" => Some(Self::Pending),
            "provisioning" | "importing" => Some(Self::Provisioning),
            "running" | "error" | "unknown" => Some(Self::Running),
            "deleting" => Some(Self::Deleting),
            "deleted" => Some(Self::Deleted),
            _ => None,
        }
    }

    /// Returns whether the state is `Deleting` or `Aborting`.
    #[must_use]
    pub const fn is_terminating(self) -> bool {
        matches!(self, Self::Deleting | Self::Aborting)
    }

    /// Returns whether the cluster has been provisioned and is not being deleted.
    pub(crate) const fn is_serving(self) -> bool {
        use State::{Resizing, Running, Updating, Upgrading};
        matches!(self, Running | Updating | Upgrading | Resizing)
    }

    /// Returns whether the cluster is neither terminating nor deleted.
    pub(crate) const fn is_not_terminating_or_deleted(self) -> bool {
        !self.is_terminating() && !matches!(self, Self::Deleted)
    }
}

/// Formats the state by its JSON name, such as `running`.
impl fmt::Display for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&json_name(self))
    }
}

/// Progress of a cluster, gateway or pool toward its desired state.
#[data(Default, Eq)]
pub struct Progress {
    /// Number of nodes that are in the desired state. During a deletion, the number of released machines.
    pub done: u32,
    /// Total number of nodes.
    pub total: u32,
    /// Estimated completion time, based on median step durations, in milliseconds since the Unix epoch. Absent if it
    /// cannot be estimated.
    pub eta_ms: Option<Millis>,
}

/// A status condition of a cluster or gateway, such as a lost etcd quorum or a shortage of machines.
#[data(Eq)]
pub struct Condition {
    /// Code that identifies the status condition.
    pub code: ConditionCode,
    /// Details of the condition, such as the affected node.
    pub args: Args,
}

impl Condition {
    /// Creates a condition with its details.
    #[must_use]
    pub const fn new(code: ConditionCode, args: Args) -> Self {
        Self { code, args }
    }
}

/// Types of status conditions for clusters and gateways.
#[data(Copy, Eq, PartialOrd, Ord)]
#[serde(rename_all = "PascalCase")]
pub enum ConditionCode {
    /// The cluster or gateway is running, but has unhealthy nodes or, for a gateway, a suspended upgrade.
    Degraded,
    /// etcd has lost quorum.
    QuorumLost,
    /// There is no recent, reliable observation of etcd.
    EtcdUnknown,
    /// The etcd members are not reported, so no control-plane node can be removed safely.
    EtcdNotObservable,
    /// Many nodes failed at once, so the circuit breaker has stopped node removals.
    MassFailure,
    /// The observed state is too old or too incomplete to act on.
    ObservationStale,
    /// Too few machines or IP addresses are available. Arguments: `need`, `available`, `returning`.
    CapacityShort,
    /// A repave (a change that replaces nodes) is waiting for approval.
    RepavePendingApproval,
    /// The cluster is paused.
    Paused,
    /// A rolling update is suspended after failures or a lack of progress. Argument: `why`.
    Frozen,
    /// The cluster's deletion is waiting for its gateway, which is busy or unhealthy.
    BlockedByPcg,
    /// The cluster's creation is waiting for its gateway. Arguments: `position`, `eta_ms`.
    QueuedBehindPcg,
    /// A machine cannot be released because it is locked in MAAS.
    MachineLocked,
    /// The release of a machine failed or is overdue.
    ReturnStuck,
    /// An unhealthy node cannot be repaired or replaced automatically. Argument: `why`.
    CannotRemediate,
    /// The cluster's spec is invalid.
    InvalidSpec,
    /// Palette reports an error. The condition's `message` argument holds the error text.
    PaletteError,
    /// A zone has fewer nodes than an even spread requires. Arguments: `zone`, `ideal`, `have`.
    ZoneSkewTolerated,
    /// A pending action has exceeded its deadline.
    PendingStuck,
    /// A drain is blocked, for example by a PodDisruptionBudget or a storage rebuild.
    DrainBlocked,
    /// An operator has taken a node out of service. Arguments: `node`, `why`.
    OutOfService,
    /// A node's machine was released but may still be running its pods. Arguments: `node`, `machine`.
    MayStillRun,
    /// A deleted cluster with the same name left machines that were never released. Argument: `machines`.
    LeftBehind,
    /// A pool is waiting for a maintenance window. Arguments: `pool`, and `at_ms` if another window follows.
    OutsideWindow,
}

/// Node counts and rolling update status of one pool.
#[data(Default, Eq)]
pub struct PoolStatus {
    /// Desired number of nodes in the pool.
    pub size: u32,
    /// Number of nodes that exist or are being created, excluding those whose machines are being released.
    pub live: u32,
    /// Number of nodes that are Ready and can run workloads.
    pub available: u32,
    /// Number of joined nodes that have the target revision and are in an allowed zone.
    pub up_to_date: u32,
    /// Number of machines that count toward the pool's machine limit. By default, this includes machines that are being
    /// released.
    pub held: u32,
    /// State of the pool's rolling update.
    pub rollout: Rollout,
    /// Progress of the pool toward its desired state.
    pub progress: Progress,
}

/// State of a pool's rolling update.
#[data(Default, Eq)]
pub enum Rollout {
    /// No rolling update is in progress.
    #[default]
    Idle,
    /// The rolling update is waiting for repave approval.
    AwaitingApproval,
    /// The rolling update is waiting. The value is `observation` or an [`UnblockKind`] name, such as `machine` or
    /// `control_plane`.
    Waiting(String),
    /// The rolling update is in progress.
    Progressing,
    /// The rolling update has finished.
    Complete,
    /// The rolling update has finished, except for nodes that are locked or out of service.
    CompleteExceptLocked,
    /// The rolling update is suspended. The value is the reason: `new_revision_failing` or `no_progress`.
    Frozen(String),
    /// The cluster is paused, so its outdated nodes are not being replaced.
    Paused,
}

/// Formats the state with its reason, such as `waiting (control plane)`.
impl fmt::Display for Rollout {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Idle => f.pad("idle"),
            Self::AwaitingApproval => f.pad("awaiting approval"),
            Self::Waiting(why) => write!(f, "waiting ({})", why.replace('_', " ")),
            Self::Progressing => f.pad("progressing"),
            Self::Complete => f.pad("complete"),
            Self::CompleteExceptLocked => f.pad("complete except locked nodes"),
            Self::Frozen(why) => write!(f, "suspended ({})", why.replace('_', " ")),
            Self::Paused => f.pad("paused"),
        }
    }
}

/// Explains why the engine acted on a cluster, pool or node, or why it did not.
#[data(Eq)]
pub struct Explain {
    /// Path of the cluster, pool or node, such as `c1`, `c1/cp` or `c1/cp/cp-1`.
    pub subject: String,
    /// Whether the engine acted, is waiting, is blocked or declined to act.
    pub verdict: Verdict,
    /// ID of the rule that applied, such as `CP-12`, `W-e` or `3.5.2b`. `docs/development/engine.md` has an index of the IDs.
    pub rule: String,
    /// Descriptive name of the rule, such as `replace-outdated-workers`.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub rule_name: String,
    /// The values on which the rule based its verdict.
    pub facts: Args,
    /// Human-readable explanation of the engine's decision.
    pub message: String,
    /// Events or operator actions that would end the wait.
    pub unblocks_when: Vec<Unblock>,
}

impl Explain {
    /// Returns the parts of `subject`.
    #[doc(hidden)]
    #[must_use]
    pub fn path(&self) -> SubjectPath<'_> {
        SubjectPath::parse(&self.subject)
    }

    /// Returns the table cells for display: verdict, rule, subject, and the message with any expected time or operator
    /// action.
    fn table_cells(&self) -> [String; 4] {
        let is_blocked = self.verdict == Verdict::Blocked;
        let more = self.unblocks_when.iter().filter(|u| {
            u.detail_text().is_some() && (is_blocked || u.kind != UnblockKind::Operator)
        });
        let text = more.fold(self.message.clone(), |text, u| format!("{text}; {u}"));
        let verdict = self.verdict.to_string();
        [verdict, self.rule.clone(), self.subject.clone(), text]
    }
}

/// Formats the explanation as one line, such as `blocked c1/cp (CP-12): message; action required: add a machine`.
impl fmt::Display for Explain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [verdict, rule, subject, text] = self.table_cells();
        let line = format!("{verdict} {subject} ({rule}): {text}");
        f.write_str(&untrusted_text::one_line(&line))
    }
}

/// Outcome of a rule for a cluster, pool or node.
#[data(Copy, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// The engine acted in this decision.
    Did,
    /// The engine is waiting, and will continue without intervention.
    Waiting,
    /// The engine cannot continue until an operator intervenes.
    Blocked,
    /// The engine will not perform the operation.
    Refused,
}

/// Formats the verdict by its JSON name, such as `waiting`.
impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Self::Did => "did",
            Self::Waiting => "waiting",
            Self::Blocked => "blocked",
            Self::Refused => "refused",
        })
    }
}

/// An event or operator action that would end a wait.
#[data(Eq)]
pub struct Unblock {
    /// What the engine is waiting for, such as a machine or an approval.
    pub kind: UnblockKind,
    /// Details of what the engine is waiting for, such as the node name, the expected time (`at_ms`, `eta_ms`) or the
    /// operator's task (`do`).
    pub args: Args,
}

impl Unblock {
    /// Returns the expected time or the operator's task, if known.
    fn detail_text(&self) -> Option<String> {
        let at = |key: arg::Key<Millis>| self.args.read(key);
        match self.kind {
            UnblockKind::Time => {
                at(arg::AT_MS).map(|at| format!("next check at {}", moment_text(at)))
            }
            UnblockKind::Operator => {
                let todo = self.args.read(arg::DO);
                todo.map(|todo| format!("action required: {todo}"))
            }
            _ => at(arg::ETA_MS).map(|at| format!("expected at {}", moment_text(at))),
        }
    }
}

/// Formats the wait as, for example, `expected at 2026-02-02 02:40:00 UTC`, `action required: resume the cluster` or
/// `waiting for a node`.
impl fmt::Display for Unblock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(detail) = self.detail_text() {
            return f.pad(&detail);
        }
        f.pad(match self.kind {
            UnblockKind::Time => "waiting for a timer",
            UnblockKind::Machine => "waiting for a machine",
            UnblockKind::Node => "waiting for a node",
            UnblockKind::Etcd => "waiting for etcd",
            UnblockKind::ControlPlane => "waiting for the control plane",
            UnblockKind::Gateway => "waiting for the gateway",
            UnblockKind::Approval => "waiting for approval",
            UnblockKind::Operator => "waiting for an operator",
        })
    }
}

/// What the engine is waiting for.
#[data(Copy, Eq, PartialOrd, Ord)]
pub enum UnblockKind {
    /// Waiting until a specific time.
    Time,
    /// Waiting for a machine to become available or to finish an operation.
    Machine,
    /// Waiting for a node to change state.
    Node,
    /// Waiting for etcd to be healthy and observable.
    Etcd,
    /// Waiting for the control plane to finish provisioning or updating.
    ControlPlane,
    /// Waiting for the cluster's gateway to be healthy and idle.
    Gateway,
    /// Waiting for a repave to be approved.
    Approval,
    /// Waiting for an operator to intervene.
    Operator,
}

/// An inconsistency that the engine found in its input, such as a duplicate ID.
#[data(Eq)]
pub struct Diagnostic {
    /// Code that identifies the inconsistency that the engine found.
    pub code: DiagnosticCode,
    /// Details of the inconsistency, such as the affected machine.
    pub args: Args,
}

impl Diagnostic {
    pub(crate) const fn new(code: DiagnosticCode, args: Args) -> Self {
        Self { code, args }
    }
}

/// Types of inconsistency in the engine's input.
#[data(Copy, Eq, PartialOrd, Ord)]
#[serde(rename_all = "PascalCase")]
pub enum DiagnosticCode {
    /// `now_ms` is earlier than in a previous call. Argument: `by_ms`.
    ClockWentBackwards,
    /// `now_ms` advanced by more than 24 hours since the previous call. Argument: `by_ms`.
    ClockJumpedForward,
    /// The latest time in the engine's memory was more than 24 hours in the future, and was discarded.
    ClockHwmReset,
    /// The observation's timestamp is in the future. Argument: `by_ms`.
    ObservationFromFuture,
    /// A machine is owned by a cluster that is not in the desired state. Arguments: `cluster`, `system_id`.
    Unmanaged,
    /// A node runs on a machine that MAAS does not list. Arguments: `node`, `system_id`.
    MachineNotListed,
    /// Some node timestamps are in the future. Arguments: `cluster`, `moments` (their count), `by_ms`.
    TimeInFuture,
    /// Two nodes claim the same machine, or a node's machine has a different owner in MAAS. Arguments: `system_id`,
    /// `node`.
    MachineOwnedTwice,
    /// Two clusters, nodes or machines have the same ID. Arguments: `kind`, `id`.
    DuplicateId,
    /// Nodes belong to a pool that is no longer in the spec, so the pool is scaled to 0. Arguments: `cluster`, `pool`.
    UnknownPool,
    /// The input exceeds one of the policy's `limits`, so the engine returns no actions.
    LimitExceeded,
    /// The input seems to omit a field that the rules need. Arguments: `cluster`, `field`, `node` (the first one), `hint`.
    MissingFact,
    /// Nodes have the pool's `revision` but another `k8s_version`, so they are not replaced. Arguments: `cluster`, `pool`,
    /// `hint`.
    SameRevision,
}

impl Decision {
    /// Returns when the next maintenance window opens, if a pool is waiting for it.
    #[must_use]
    pub fn awaited_window_ms(&self) -> Option<Millis> {
        let conditions = self
            .status
            .clusters
            .values()
            .flat_map(|cluster| &cluster.conditions);
        conditions
            .filter(|condition| condition.code == ConditionCode::OutsideWindow)
            .filter_map(|condition| condition.args.read(arg::AT_MS))
            .min()
    }
}
