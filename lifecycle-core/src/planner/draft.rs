//! The decision that the rules build up.
use crate::prelude::*;
use crate::{
    Action, Args, ClusterMemory, Condition, ConditionCode, Diagnostic, Explain, Memory, Millis,
    PoolMemory, RecordField, Verb, Verdict,
};

use crate::fleet::index::POLL_MS;
use crate::fleet::lookup::id_prefix;
use crate::model::DisplayNames;
use crate::planner::explain::{NO_UNBLOCK_CONDITION, Until, build_explanation};
use crate::planner::permit::PermittedActions;
use crate::planner::{Demand, Rule, actions};

/// Actions, demands, explanations and memory, collected in the order in which the rules run.
#[derive(Default)]
pub(crate) struct DecisionDraft<'a> {
    /// The names that explanations show for nodes and machines.
    pub(crate) names: DisplayNames<'a>,
    pub(crate) actions: Vec<Action>,
    pub(crate) demands: Vec<Demand>,
    pub(crate) explain: Vec<Explain>,
    pub(crate) diagnostics: Vec<Diagnostic>,
    pub(crate) conditions: BTreeMap<String, Vec<Condition>>,
    /// The next memory, except for pools.
    pub(crate) memory: Memory,
    /// The next memory of each pool, indexed by pool number.
    pub(crate) pools: Vec<PoolMemory>,
    /// The current time. Wake-up times that are not after it are ignored.
    pub(crate) now: Millis,
    pub(crate) wakeup_ms: Option<Millis>,
    /// Whether the current cluster's circuit breaker is open, which stops node removals.
    pub(crate) is_breaker_open: bool,
    /// The actions that the guards allow for the current cluster.
    pub(crate) permit: PermittedActions,
    /// Whether the allocator has left a demand without a machine.
    pub(crate) has_unserved_demands: bool,
    /// Whether to omit polling wake-ups and keep only deadlines.
    pub(crate) omits_polling: bool,
    /// Whether explanations have an empty message, because nobody will read it.
    pub(crate) omits_messages: bool,
    /// Numbers of the pools whose rollout is waiting for an external cause.
    pub(crate) waiting: BTreeSet<usize>,
    /// Indexes of the current cluster's worker pools whose turn it is to update, in that order.
    pub(crate) turns: Vec<usize>,
    /// Indexes at which the current cluster's actions and explanations start.
    cluster_start_indexes: (usize, usize),
    /// The pool and node of each `Drain` action of the current cluster.
    drains: BTreeSet<(String, String)>,
}

impl<'a> DecisionDraft<'a> {
    pub(crate) fn new(now: Millis, pools: usize, names: DisplayNames<'a>) -> Self {
        Self {
            names,
            now,
            pools: vec![PoolMemory::default(); pools],
            ..Self::default()
        }
    }

    fn push_action(&mut self, action: Action) {
        if let (Verb::Drain { .. }, Some(pool), Some(node)) =
            (&action.verb, action.pool(), action.node())
        {
            self.drains.insert((pool.to_owned(), node.to_owned()));
        }
        self.actions.push(action);
    }

    /// Counts the current cluster's nodes that this decision drains.
    pub(crate) fn count_drains(&self) -> usize {
        self.drains.len()
    }

    /// Returns the IDs of the nodes that this decision drains in a pool of the current cluster.
    pub(crate) fn drained_nodes(&self, pool: &str) -> impl Iterator<Item = &str> {
        let drains = self.drains.range((pool.to_owned(), String::new())..);
        drains
            .take_while(move |(drained_pool, _)| drained_pool == pool)
            .map(|(_, node)| &**node)
    }

    /// Adds an action if the guards allow it.
    pub(crate) fn add_action(&mut self, action: Action) {
        if self.permit.allows(&action) {
            self.push_action(action);
        }
    }

    /// Adds an action and its explanation if the guards allow it.
    pub(crate) fn act_and_explain(
        &mut self,
        action: Action,
        about: (impl Into<String>, Rule),
        text: &str,
        facts: Args,
    ) {
        if self.permit.allows(&action) {
            self.push_action(action);
            self.explain_action(about, text, facts);
        }
    }

    /// Adds an action that records a cluster timestamp.
    pub(crate) fn add_timestamp_action(
        &mut self,
        cluster: &str,
        field: RecordField,
        value: Millis,
    ) {
        self.add_action(actions::record_timestamp(cluster, "", None, field, value));
    }

    /// Adds demands for machines if the guards allow the cluster to grow.
    pub(crate) fn add_demands(&mut self, demands: impl IntoIterator<Item = Demand>) {
        let permit = &self.permit;
        let demands = demands.into_iter().filter(|d| permit.allows_demand(d));
        self.demands.extend(demands);
    }

    /// Explains an action. `about` is the subject and the rule.
    pub(crate) fn explain_action(
        &mut self,
        about: (impl Into<String>, Rule),
        text: &str,
        facts: Args,
    ) {
        self.explain_as(Verdict::Did, about, text, facts, NO_UNBLOCK_CONDITION);
    }

    /// Explains a wait that ends without intervention.
    pub(crate) fn explain_waiting(
        &mut self,
        about: (impl Into<String>, Rule),
        text: &str,
        facts: Args,
        until: impl Until,
    ) {
        self.explain_as(Verdict::Waiting, about, text, facts, until);
    }

    /// Explains a wait that needs an operator.
    pub(crate) fn explain_needs_operator(
        &mut self,
        about: (impl Into<String>, Rule),
        text: &str,
        facts: Args,
        until: impl Until,
    ) {
        self.explain_as(Verdict::Blocked, about, text, facts, until);
    }

    /// Explains an operation that the engine declines.
    pub(crate) fn explain_refusal(
        &mut self,
        about: (impl Into<String>, Rule),
        text: &str,
        facts: Args,
    ) {
        self.explain_as(Verdict::Refused, about, text, facts, NO_UNBLOCK_CONDITION);
    }

    fn explain_as(
        &mut self,
        verdict: Verdict,
        about: (impl Into<String>, Rule),
        text: &str,
        facts: Args,
        until: impl Until,
    ) {
        let text = if self.omits_messages { "" } else { text };
        self.add_explanation(build_explanation(
            self.names, verdict, about, text, facts, until,
        ));
    }

    pub(crate) fn add_explanation(&mut self, explain: Explain) {
        self.explain.push(explain);
    }

    pub(crate) fn schedule_wakeup(&mut self, at: Millis) {
        if at <= self.now && self.now != Millis::MAX {
            return;
        }
        self.wakeup_ms = Some(self.wakeup_ms.map_or(at, |t| t.min(at)));
    }

    /// Schedules a poll, for a wait that has no known end time.
    pub(crate) fn schedule_poll(&mut self) {
        self.schedule_poll_after(POLL_MS);
    }

    pub(crate) fn schedule_poll_after(&mut self, ms: Millis) {
        if !self.omits_polling {
            self.schedule_wakeup(self.now.saturating_add(ms));
        }
    }

    /// Adds a status condition. Duplicates are removed later.
    pub(crate) fn add_condition(&mut self, cluster: &str, code: ConditionCode, args: Args) {
        let list = self.conditions.entry(cluster.to_owned()).or_default();
        list.push(Condition { code, args });
    }

    /// Returns the next memory of a cluster.
    pub(crate) fn cluster_memory_mut(&mut self, id: &str) -> &mut ClusterMemory {
        self.memory.clusters.entry(id.to_owned()).or_default()
    }

    /// Resets the per-cluster state before the next cluster is planned.
    pub(crate) fn begin_cluster(&mut self) {
        self.drains.clear();
        self.cluster_start_indexes = (self.actions.len(), self.explain.len());
        self.permit = PermittedActions::default();
        self.is_breaker_open = false;
    }

    /// Returns the actions for the current cluster so far.
    pub(crate) fn current_cluster_actions(&self) -> &[Action] {
        &self.actions[self.cluster_start_indexes.0.min(self.actions.len())..]
    }

    /// Returns the explanations for the current cluster so far.
    pub(crate) fn current_cluster_explanations(&self) -> &[Explain] {
        &self.explain[self.cluster_start_indexes.1.min(self.explain.len())..]
    }

    /// Sorts the actions and keeps at most one per node. `CancelDrain`, `PowerOn` and `Record` come first, then
    /// removals, creations and drains.
    pub(crate) fn sort_and_dedup_actions(&mut self) {
        self.actions.stable_sort_by_key(|a| verb_sort_rank(&a.verb));
        let mut notifications = BTreeSet::new();
        let mut nodes = BTreeSet::new();
        let is_first = self.actions.iter().map(|a| match a.verb {
            Verb::Notify { .. } => notifications.insert(&a.id),
            _ => a.node().is_none_or(|node| {
                let cluster = a.cluster();
                // The prefix saves most string comparisons.
                nodes.insert((cluster.map(id_prefix), cluster, node))
            }),
        });
        let mut is_first = is_first.collect::<Vec<_>>().into_iter();
        self.actions.retain(|_| is_first.next() == Some(true));
    }
}

const fn verb_sort_rank(verb: &Verb) -> u8 {
    match verb {
        Verb::CancelDrain { .. } => 0,
        Verb::PowerOn { .. } => 1,
        Verb::Record { .. } | Verb::Notify { .. } | Verb::Unknown => 2,
        Verb::AttachEndpoint { .. } => 3,
        Verb::DetachEndpoint { .. } => 4,
        Verb::MoveEtcdLeader { .. } => 5,
        Verb::RemoveEtcdMember { .. } => 6,
        Verb::Release { .. } => 7,
        Verb::DeleteNodeObject { .. } => 8,
        Verb::FinishDeleted { .. } => 9,
        Verb::Allocate { .. } => 10,
        Verb::Deploy { .. } => 11,
        Verb::PowerCycle { .. } => 12,
        Verb::ApplyInPlace { .. } => 13,
        Verb::Drain { .. } => 14,
    }
}
