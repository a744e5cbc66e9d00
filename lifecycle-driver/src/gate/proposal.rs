//! The input of the gate: an operation's effect with the facts that the rules need, and what the caller has allowed.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Code, Pct};
use sdk_transport::Error;

use super::effect::Effect;
use super::protections::Protections;
use super::repave::Repave;
use super::risks::Harm;
use crate::plan::approval::ApprovalPolicy;
use crate::plan::loss_limit::PoolSize;
use crate::plan::operation_plan::OperationPlan;
use crate::plan::safety_limits::OperationLimits;
use crate::problem::problems_from_error;
use crate::status::{Status, count};
use crate::{Endpoints, Problem, Purpose};

/// How an operation relates to earlier work, which decides how it is compared with a saved plan.
#[derive(Default)]
pub(crate) enum Progress {
    /// The saved plan must cover the whole effect.
    #[default]
    Fresh,
    /// Like `Fresh`, but a plan that creates the target also covers the rest of that creation.
    FreshOrInterruptedCreation,
    /// The operation sends no new request, and only waits.
    Idle,
    /// The back end is rolling out an earlier request of the same approved replacement.
    Resumed {
        pools: Vec<PoolSize>,
        /// The replaced pools that no request is changing, whose nodes the saved plan must therefore name.
        at_rest: BTreeSet<String>,
    },
    /// Earlier runs under the saved plan have allocated this many machines for each machine pool.
    Allocated(BTreeMap<String, u32>),
    /// The operation chooses its machines as it goes, and checks each one against the saved plan.
    OpenEnded,
    /// The cluster is still being created, so only the settings are known. The gate judges the rest afterwards.
    AwaitsCreation,
    /// The target no longer exists, and the operation removes what its deletion has left.
    Cleanup,
}

impl Progress {
    pub(crate) fn resumed(pools: Vec<PoolSize>, status: &Status) -> Self {
        let is_at_rest = |pool: &&PoolSize| {
            // Cluster API has one entry for each zone of a pool.
            let zones = pools.iter().filter(|zone| zone.name == pool.name);
            count(status.pool(&pool.name)) == zones.map(|zone| zone.current).sum::<u32>()
                && status.pool(&pool.name).all(|node| node.ready)
        };
        let replaced = pools.iter().filter(|pool| pool.is_replaced);
        let at_rest = replaced.filter(is_at_rest).map(|pool| pool.name.clone());
        Self::Resumed {
            at_rest: at_rest.collect(),
            pools,
        }
    }
}

/// An operation that asks to start.
pub(crate) struct Proposal {
    pub(crate) effect: Effect,
    pub(crate) progress: Progress,
    /// Errors that stop the operation whatever its options.
    pub(crate) blockers: Vec<Problem>,
    /// Errors that `ignore_blockers` passes, because the back end can wait until they are resolved.
    pub(crate) waivable: Vec<Problem>,
    pub(crate) protections: Protections,
    /// Each is a blocker unless the effect's plan allows its risk.
    pub(super) harms: Vec<Harm>,
    /// A warning for each check that a denied read has prevented.
    pub(crate) skipped_checks: Vec<Problem>,
    /// The number of machines in use, to which a percentage in `max_lost` refers.
    pub(crate) in_use: u32,
    /// The document's limit.
    pub(crate) max_lost: Option<Pct>,
    /// Absent if the back end has no approvals.
    pub(crate) repave: Option<Repave>,
    /// The first error that was added as such. It has details that a [`Problem`] cannot hold, such as when to retry.
    pub(super) rejection: Option<Error>,
}

impl Proposal {
    pub(crate) fn new(effect: Effect) -> Self {
        Self {
            effect,
            progress: Progress::default(),
            blockers: Vec::new(),
            waivable: Vec::new(),
            protections: Protections::default(),
            harms: Vec::new(),
            skipped_checks: Vec::new(),
            in_use: 0,
            max_lost: None,
            repave: None,
            rejection: None,
        }
    }

    /// Returns the proposal of an operation that has no plan, such as a repair.
    pub(crate) fn open_ended(name: &str) -> Self {
        let base = OperationPlan::new(Purpose::Apply, name, Endpoints::default(), String::new());
        Self {
            progress: Progress::OpenEnded,
            ..Self::new(Effect::new(base))
        }
    }

    /// Returns the proposal of an operation that cannot even be planned.
    pub(crate) fn rejected(name: &str, error: Error) -> Self {
        let mut proposal = Self::open_ended(name);
        proposal.reject(error);
        proposal
    }

    /// Returns the proposal of a deletion, which takes down all machines in use.
    pub(crate) fn for_deletion(effect: Effect) -> Self {
        Self {
            in_use: effect.count_lost(),
            ..Self::new(effect)
        }
    }

    /// Adds the problems of an error as blockers.
    pub(crate) fn reject(&mut self, error: Error) {
        self.blockers.extend(problems_from_error(&error));
        self.rejection.get_or_insert(error);
    }

    /// Adds the problems of an error as blockers that `ignore_blockers` passes.
    pub(crate) fn reject_unless_waived(&mut self, error: Error) {
        self.waivable.extend(problems_from_error(&error));
        self.rejection.get_or_insert(error);
    }

    /// Adds the errors among the findings of a preflight check. `ignore_blockers` passes a shortage of machines.
    pub(crate) fn add_findings(&mut self, problems: impl IntoIterator<Item = Problem>) {
        for problem in problems.into_iter().filter(Problem::is_error) {
            if is_waivable(&problem) {
                self.waivable.push(problem);
            } else {
                self.blockers.push(problem);
            }
        }
    }

    /// Adds what the operation destroys or stops. Its saved plan remembers the risks that `limits` allow.
    pub(crate) fn add_harms(&mut self, harms: Vec<Harm>, limits: &OperationLimits) {
        self.harms.extend(harms);
        self.effect.base.allowed = limits.allowed_risks();
    }

    /// Returns an error for each harm that is refused, and a warning for each other harm.
    pub(super) fn judge_harms(&self) -> impl Iterator<Item = Problem> {
        let allowed = &self.effect.base.allowed;
        self.harms.iter().map(|harm| harm.judge(allowed))
    }

    /// Returns the warnings about the harms that the caller has allowed.
    pub(crate) fn accepted_harms(&self) -> impl Iterator<Item = Problem> {
        self.judge_harms().filter(|problem| !problem.is_error())
    }

    /// Returns the warning about the checks for which MAAS has not provided the facts.
    pub(crate) fn unchecked_warning(&self) -> Option<Problem> {
        self.protections.unchecked_warning(&self.effect)
    }

    pub(crate) fn has_blockers(&self) -> bool {
        !self.blockers.is_empty() || !self.waivable.is_empty()
    }
}

/// Returns whether `ignore_blockers` passes an error about the free machines.
pub(crate) fn is_waivable(problem: &Problem) -> bool {
    [Code::Capacity, Code::UnsentConstraint]
        .iter()
        .any(|code| problem.code == code.as_str())
}

/// What the caller of an operation has allowed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Consent {
    pub(crate) ignores_blockers: bool,
    pub(crate) approves_repave: bool,
    pub(crate) unapproved: ApprovalPolicy,
}

impl Consent {
    pub(crate) const NONE: Self = Self {
        ignores_blockers: false,
        approves_repave: false,
        unapproved: ApprovalPolicy::Fail,
    };

    /// For a back end that never holds a change for approval, so that `wait_for_approval` has no effect.
    pub(crate) const fn without_waiting(self) -> Self {
        Self {
            unapproved: ApprovalPolicy::Fail,
            ..self
        }
    }
}
