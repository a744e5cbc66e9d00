//! What the engine answers: actions, status, reasons, and when to ask again.
use core::fmt;

use super::table::{Table, args_text};
use super::text::json_name;
use crate::prelude::*;
use crate::{Action, Args, Id, Memory, Millis, moment_text};

/// The engine's answer.
#[plain(Default, Eq)]
pub struct Decision {
    /// What to do now, in this order.
    pub actions: Vec<Action>,
    /// What to hand in next time.
    pub memory: Memory,
    /// When to ask again at the latest; absent: when something is observed to change.
    pub next_wakeup_ms: Option<Millis>,
    /// Where everything stands.
    pub status: FleetStatus,
    /// Why, and why not, for everything that is not as desired.
    pub explain: Vec<Explain>,
    /// Oddities of the input.
    pub diagnostics: Vec<Diagnostic>,
}

/// Aligned tables: what to do, where every cluster, gateway and pool stands, what holds of them, and why. The memory is not shown.
impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let count = match self.actions.len() {
            0 => "nothing to do now".to_owned(),
            1 => "1 action".to_owned(),
            n => format!("{n} actions"),
        };
        let next = match self.next_wakeup_ms {
            Some(at) => format!("asks again at {}", moment_text(at)),
            None => "asks again when something changes".to_owned(),
        };
        writeln!(f, "Decision: {count}; {next}")?;
        let mut actions = Table::default();
        for action in &self.actions {
            actions.row(action.cells());
        }
        let mut conditions = Table::default();
        let all = || self.status.clusters.iter().chain(&self.status.pcgs);
        for (id, status) in all() {
            for c in &status.conditions {
                conditions.row([id.clone(), format!("{:?}", c.code), args_text(&c.args)]);
            }
        }
        let mut why = Table::default();
        for e in &self.explain {
            why.row(e.cells());
        }
        let mut oddities = Table::default();
        for d in &self.diagnostics {
            oddities.row([format!("{:?}", d.code), args_text(&d.args)]);
        }
        write!(f, "{actions}{}", self.status)?;
        for (title, table) in [
            ("conditions", conditions),
            ("why", why),
            ("oddities of the input", oddities),
        ] {
            if !table.is_empty() {
                write!(f, "\n{title}\n{table}")?;
            }
        }
        Ok(())
    }
}

/// Where everything stands.
#[plain(Default, Eq)]
pub struct FleetStatus {
    /// Clusters.
    pub clusters: BTreeMap<Id, Status>,
    /// Gateways.
    pub pcgs: BTreeMap<Id, Status>,
}

/// Two aligned tables: clusters and gateways, then their pools.
impl fmt::Display for FleetStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut fleet = Table::headed(&["", "state", "done", "likely end"]);
        let mut pools = Table::headed(&[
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
                Some(place) => format!("{}, place {place}", status.state),
                None => status.state.to_string(),
            };
            let end = status.progress.eta_ms.map(moment_text);
            fleet.row([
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
                pools.row(cells);
            }
        }
        for table in [fleet, pools] {
            if !table.is_bare() {
                write!(f, "\n{table}")?;
            }
        }
        Ok(())
    }
}

/// Where a cluster or gateway stands.
#[plain(Default, Eq)]
pub struct Status {
    /// State.
    pub state: State,
    /// Place among those that wait to start, from 1.
    pub queue_position: Option<u32>,
    /// When it last got anywhere.
    pub last_progress_ms: Option<Millis>,
    /// How far it is.
    pub progress: Progress,
    /// What else holds.
    pub conditions: Vec<Condition>,
    /// Its pools.
    pub pools: BTreeMap<Id, PoolStatus>,
}

impl Status {
    /// Whether this condition holds.
    #[must_use]
    pub fn has(&self, code: ConditionCode) -> bool {
        self.conditions.iter().any(|c| c.code == code)
    }
}

/// State of a cluster (Pending … Deleted) or gateway (Installing, Running, Upgrading, Resizing, Deleting, Deleted).
#[plain(Copy, Default, Eq, PartialOrd, Ord)]
pub enum State {
    /// Accepted, nothing begun.
    #[default]
    Pending,
    /// Being created.
    Provisioning,
    /// As desired.
    Running,
    /// Being changed.
    Updating,
    /// Being given up before it was complete.
    Aborting,
    /// Being deleted.
    Deleting,
    /// Gone.
    Deleted,
    /// A gateway being created.
    Installing,
    /// A gateway whose nodes are being replaced.
    Upgrading,
    /// A gateway whose size is being changed.
    Resizing,
}

impl State {
    /// Deleting or Aborting.
    #[must_use]
    pub const fn is_terminating(self) -> bool {
        matches!(self, Self::Deleting | Self::Aborting)
    }

    /// Complete once, and not on its way out.
    pub(crate) const fn is_serving(self) -> bool {
        use State::{Resizing, Running, Updating, Upgrading};
        matches!(self, Running | Updating | Upgrading | Resizing)
    }

    /// Neither on its way out nor gone.
    pub(crate) const fn is_staying(self) -> bool {
        !self.is_terminating() && !matches!(self, Self::Deleted)
    }
}

/// As in JSON: `running`.
impl fmt::Display for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&json_name(self))
    }
}

/// How far something is.
#[plain(Default, Eq)]
pub struct Progress {
    /// Nodes as desired (when deleting: machines given back).
    pub done: u32,
    /// Nodes in all.
    pub total: u32,
    /// Likely end, at the median step times.
    pub eta_ms: Option<Millis>,
}

/// What holds of a cluster beside its state.
#[plain(Eq)]
pub struct Condition {
    /// Which.
    pub code: ConditionCode,
    /// Its values.
    pub args: Args,
}

/// The conditions.
#[plain(Copy, Eq, PartialOrd, Ord)]
#[serde(rename_all = "PascalCase")]
pub enum ConditionCode {
    /// Running, but not well.
    Degraded,
    /// etcd has no majority.
    QuorumLost,
    /// etcd was not seen lately.
    EtcdUnknown,
    /// Nobody reports etcd's members.
    EtcdNotObservable,
    /// Many nodes failed at once.
    MassFailure,
    /// The observation is too old to act on.
    ObservationStale,
    /// Not enough machines; values need, available, returning.
    CapacityShort,
    /// A change that replaces nodes waits for approval.
    RepavePendingApproval,
    /// Paused.
    Paused,
    /// A rollout was stopped; value why.
    Frozen,
    /// Its gateway is busy.
    BlockedByPcg,
    /// It waits for its gateway; values position, eta.
    QueuedBehindPcg,
    /// A machine is locked in MAAS.
    MachineLocked,
    /// A machine does not come back.
    ReturnStuck,
    /// An unhealthy node may not be replaced; value why.
    CannotRemediate,
    /// Its specification has an error.
    InvalidSpec,
    /// Palette reports an error; value message.
    PaletteError,
    /// A zone has fewer nodes than its share; values zone, ideal, have.
    ZoneSkewTolerated,
    /// An action has been under way for too long.
    PendingStuck,
    /// A drain is held up.
    DrainBlocked,
    /// An operator has taken a node out of service; values node, why.
    OutOfService,
    /// A node's machine was given back and may still run; values node, machine.
    MayStillRun,
    /// Machines that an earlier cluster of this name left behind; value machines.
    LeftBehind,
}

/// Where a pool stands.
#[plain(Default, Eq)]
pub struct PoolStatus {
    /// Nodes wanted.
    pub size: u32,
    /// Nodes that are or become nodes.
    pub live: u32,
    /// Nodes that take work.
    pub available: u32,
    /// Nodes at the target.
    pub up_to_date: u32,
    /// Machines that count against the pool's ceiling.
    pub held: u32,
    /// The rollout.
    pub rollout: Rollout,
    /// How far it is.
    pub progress: Progress,
}

/// Where a pool's rollout stands.
#[plain(Default, Eq)]
pub enum Rollout {
    /// Nothing to do.
    #[default]
    Idle,
    /// Waits for approval.
    AwaitingApproval,
    /// Waits for this: `observation`, or one of the kinds of [`Unblock`], such as `machine` or `control_plane`.
    Waiting(String),
    /// Under way.
    Progressing,
    /// Finished.
    Complete,
    /// Finished but for locked nodes.
    CompleteExceptLocked,
    /// Stopped for this reason: `new_revision_failing` or `no_progress`.
    Frozen(String),
    /// Paused.
    Paused,
}

/// In words, with its reason: `waiting (control plane)`.
impl fmt::Display for Rollout {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Idle => f.pad("idle"),
            Self::AwaitingApproval => f.pad("awaiting approval"),
            Self::Waiting(why) => write!(f, "waiting ({})", why.replace('_', " ")),
            Self::Progressing => f.pad("progressing"),
            Self::Complete => f.pad("complete"),
            Self::CompleteExceptLocked => f.pad("complete except locked nodes"),
            Self::Frozen(why) => write!(f, "frozen ({})", why.replace('_', " ")),
            Self::Paused => f.pad("paused"),
        }
    }
}

/// Why something was done, or not.
#[plain(Eq)]
pub struct Explain {
    /// `"c1"`, `"c1/cp"` or `"c1/cp/cp-1"`.
    pub subject: String,
    /// What became of it.
    pub verdict: Verdict,
    /// Where `docs/engine.md` explains the rule: `CP-12`, `W-e`, `3.5.2b`.
    pub rule: String,
    /// What the rule does: `replace-outdated-workers`.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub rule_name: String,
    /// What the rule looked at.
    pub facts: Args,
    /// Rule and facts in a sentence.
    pub message: String,
    /// What would change the verdict.
    pub unblocks_when: Vec<Unblock>,
}

impl Explain {
    /// Verdict, rule, subject, and the rest in a sentence: what is waited for the message says, so only when and what to do is added.
    fn cells(&self) -> [String; 4] {
        let is_blocked = self.verdict == Verdict::Blocked;
        let more = self
            .unblocks_when
            .iter()
            .filter(|u| u.detail().is_some() && (is_blocked || u.kind != UnblockKind::Operator));
        let text = more.fold(self.message.clone(), |text, u| format!("{text}; {u}"));
        let verdict = self.verdict.to_string();
        [verdict, self.rule.clone(), self.subject.clone(), text]
    }
}

/// One line: `blocked c1/cp (CP-12): the message; to do: add a machine that fits`.
impl fmt::Display for Explain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [verdict, rule, subject, text] = self.cells();
        let line = format!("{verdict} {subject} ({rule}): {text}");
        f.write_str(&json_reading::text::one_line(&line))
    }
}

/// What became of something.
#[plain(Copy, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Done in this decision.
    Did,
    /// Goes on by itself.
    Waiting,
    /// Goes on when somebody does something.
    Blocked,
    /// Will not be done.
    Refused,
}

/// As in JSON: `waiting`.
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

/// What would change a verdict.
#[plain(Eq)]
pub struct Unblock {
    /// What kind of thing.
    pub kind: UnblockKind,
    /// Which.
    pub args: Args,
}

impl Unblock {
    /// When it is expected, or what to do, if that is known.
    fn detail(&self) -> Option<String> {
        let at = |name| self.args.get(name).and_then(serde_json::Value::as_i64);
        match self.kind {
            UnblockKind::Time => at("at_ms").map(|at| format!("next check {}", moment_text(at))),
            UnblockKind::Operator => {
                let todo = self.args.get("do").and_then(serde_json::Value::as_str);
                todo.map(|todo| format!("to do: {todo}"))
            }
            _ => at("eta_ms").map(|at| format!("expected {}", moment_text(at))),
        }
    }
}

/// `expected 2026-02-02 02:40:00 UTC`, `to do: resume the cluster`, or, without more to tell, `waits for a node`.
impl fmt::Display for Unblock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(detail) = self.detail() {
            return f.pad(&detail);
        }
        f.pad(match self.kind {
            UnblockKind::Time => "waits for a moment",
            UnblockKind::Machine => "waits for a machine",
            UnblockKind::Node => "waits for a node",
            UnblockKind::Etcd => "waits for etcd",
            UnblockKind::ControlPlane => "waits for the control plane",
            UnblockKind::Gateway => "waits for the gateway",
            UnblockKind::Approval => "waits for approval",
            UnblockKind::Operator => "waits for an operator",
        })
    }
}

/// Kinds of things that are waited for.
#[plain(Copy, Eq, PartialOrd, Ord)]
pub enum UnblockKind {
    /// A moment.
    Time,
    /// A machine.
    Machine,
    /// A node.
    Node,
    /// etcd.
    Etcd,
    /// The control plane.
    ControlPlane,
    /// The gateway.
    Gateway,
    /// An approval.
    Approval,
    /// An operator.
    Operator,
}

/// An oddity of the input.
#[plain(Eq)]
pub struct Diagnostic {
    /// Which.
    pub code: DiagnosticCode,
    /// Its values.
    pub args: Args,
}

impl Diagnostic {
    pub(crate) const fn new(code: DiagnosticCode, args: Args) -> Self {
        Self { code, args }
    }
}

/// The oddities.
#[plain(Copy, Eq, PartialOrd, Ord)]
#[serde(rename_all = "PascalCase")]
pub enum DiagnosticCode {
    /// The clock reads earlier than before; value by_ms.
    ClockWentBackwards,
    /// The clock leapt by more than 24 h; value by_ms.
    ClockJumpedForward,
    /// The remembered clock was more than 24 h ahead and was dropped.
    ClockHwmReset,
    /// The observation is dated in the future; value by_ms.
    ObservationFromFuture,
    /// A machine carries the name of a cluster that nobody wants; values cluster, system_id.
    Unmanaged,
    /// A node is on a machine that MAAS does not list; values node, system_id.
    MachineNotListed,
    /// Moments of nodes lie ahead; values cluster, moments, by_ms.
    TimeInFuture,
    /// A machine is claimed by two nodes, or bears the name of another one; values system_id, node.
    MachineOwnedTwice,
    /// Two things share a name; values kind, id.
    DuplicateId,
    /// Nodes are of a pool that the specification has no more: it is planned with size 0; values cluster, pool.
    UnknownPool,
    /// A limit of the policy is exceeded; nothing is decided.
    LimitExceeded,
}
