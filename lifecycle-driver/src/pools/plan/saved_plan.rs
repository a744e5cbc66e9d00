//! The effect of an operation on machine pools, and the actions that its saved plan allows.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Action, ClusterSpec, Plan, Verb};
use maas_client::NodeStatus;
use sdk_transport::Error;

use crate::ResourceKind;
use crate::gate::{Cause, Effect, Progress, Proposal, Target};
use crate::plan::operation_plan::plan_changed_error;
use crate::plan::operation_plan::{AffectedResource, OperationPlan};
use crate::plan::safety_limits::OperationLimits;
use crate::plan::text::outcome_so_far;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::status::count;

/// Whether the saved plan allows deploying, releasing or powering off this machine.
///
/// A machine allocated under the plan is covered only until it has been ready: the plan lists no loss for it.
pub(crate) fn is_in_saved_plan(
    approved: &OperationPlan,
    machine: &Member,
    has_been_ready: bool,
) -> bool {
    if has_been_ready {
        return approved.allows_releasing(&to_saved_plan_entry(machine, None));
    }
    // The process that allocated it stopped before it named its pool. A pending release names only the document.
    let pool = machine.assignment.clone().and_then(|owner| owner.pool);
    let is_unassigned = machine.status == NodeStatus::Allocated && pool.is_none();
    is_unassigned
        || was_allocated_by_saved_plan(machine, approved)
        || approved.lists_affected_resource(&to_saved_plan_entry(machine, None))
}

pub(crate) fn ids_to_release<'a>(
    actions: impl IntoIterator<Item = &'a Action>,
) -> BTreeSet<&'a str> {
    let ids = actions.into_iter().filter_map(|action| match &action.verb {
        Verb::Release { system_id, .. } => Some(&**system_id),
        _ => None,
    });
    ids.collect()
}

fn was_allocated_by_saved_plan(machine: &Member, approved: &OperationPlan) -> bool {
    machine.saved_plan_id.as_ref() == Some(&approved.id)
}

/// Whether a member has ever been ready. A deployed machine counts unless its ready check is failing, because it may
/// have been in use while no controller was running to record that.
fn has_been_ready(machine: &Member, snapshot: &Snapshot) -> bool {
    let unready = snapshot.unready.get(&machine.system_id);
    let is_failing = unready.is_some_and(|unready| !unready.has_no_timeout());
    machine.joined.is_set() || machine.status == NodeStatus::Deployed && !is_failing
}

/// Whether the machine is deployed, or has joined and is not being released.
pub(crate) fn is_in_service(machine: &Member) -> bool {
    let has_joined = machine.joined.is_set();
    machine.status == NodeStatus::Deployed
        || has_joined && !RELEASE_STATUSES.contains(&machine.status)
}

pub(crate) fn to_saved_plan_entry(machine: &Member, pool: Option<&String>) -> AffectedResource {
    let name = &machine.hostname;
    let uid = &machine.system_id;
    AffectedResource {
        pool: pool.cloned(),
        taken_ms: machine.created.at_ms(),
        installation: machine.current_installation_result_id,
        ..AffectedResource::new(ResourceKind::Machine, name, uid)
    }
}

/// Returns the effect of taking down the members for which `is_affected` holds. Its saved plan also lists every member
/// that is not in service.
pub(crate) fn effect_on_members(
    base: OperationPlan,
    snapshot: &Snapshot,
    cause: Cause,
    is_affected: impl Fn(&Member) -> bool,
) -> Effect {
    let mut effect = Effect::new(base);
    for (machine, owner) in snapshot.members() {
        let mut resource = to_saved_plan_entry(machine, owner.pool.as_ref());
        let cause = if !is_in_service(machine) {
            // The machine has no installation to identify yet.
            resource.installation = None;
            Cause::Unfinished
        } else if machine.removed.is_set() {
            Cause::Repair
        } else {
            cause
        };

        if is_affected(machine) {
            effect.add_machines(vec![Target::of_member(resource)], cause);
        } else if cause == Cause::Unfinished {
            effect.base.staying.push(machine.system_id.clone());
            effect.base.unfinished.push(resource);
        }
    }

    let retiring = snapshot.retiring.values();
    let retiring =
        retiring.map(|retiring| to_saved_plan_entry(&retiring.machine, Some(&retiring.pool)));
    effect.base.unfinished.extend(retiring);
    effect
}

/// Returns the gate's input for an effect on the members.
pub(crate) fn propose(effect: Effect, snapshot: &Snapshot, limits: &OperationLimits) -> Proposal {
    let system_ids = |is_protected: fn(&Member) -> bool| {
        let protected = snapshot
            .member_machines()
            .filter(|machine| is_protected(machine));
        protected.map(|machine| machine.system_id.clone()).collect()
    };

    let mut proposal = Proposal::new(effect);
    proposal.protections.in_maintenance = system_ids(|machine| machine.is_in_maintenance);
    proposal.protections.locked = system_ids(|machine| machine.locked);
    proposal.in_use = count(
        snapshot
            .member_machines()
            .filter(|machine| is_in_service(machine)),
    );
    if let Some(approved) = &limits.agreement {
        let counts = count_machines_by_pool(approved, snapshot, &BTreeSet::new()).into_iter();
        proposal.progress = Progress::Allocated(
            counts
                .map(|(pool, counts)| (pool, counts.allocated))
                .collect(),
        );
    }
    proposal
}

pub(crate) fn add_allocations(effect: &mut Effect, plan: &Plan) {
    for action in plan.steps.iter().flat_map(|step| &step.actions) {
        if let (Verb::Allocate { system_id, .. }, Some(pool)) = (&action.verb, action.pool()) {
            *effect.base.taken.entry(pool.to_owned()).or_default() += 1;
            let preferred = effect.base.preferred_machines.entry(pool.to_owned());
            preferred.or_default().push(system_id.clone());
        }
    }
}

#[derive(Clone, Default)]
pub(crate) struct SavedPlanDrift {
    /// According to the initial preview.
    initial: Vec<String>,
    /// According to the engine's last decision.
    latest: BTreeSet<String>,
    has_acted: bool,
}

#[derive(Clone, Copy, Default)]
struct PoolCounts {
    may_release: u32,
    /// How many of those are still members.
    remaining: u32,
    may_allocate: u32,
    /// How many of those have been allocated.
    allocated: u32,
    /// The number of members, including those that other controllers allocated.
    present: u32,
}

impl PoolCounts {
    /// Whether a machine was released and no controller has allocated its replacement.
    const fn lacks_replacement_machine(self, size: u32) -> bool {
        self.allocated + self.remaining < self.may_release && self.present < size
    }

    /// Whether a replacement was allocated and the machine that it replaces has not been released.
    fn has_surplus_machine(self) -> bool {
        self.allocated + self.remaining > self.may_release.max(self.may_allocate)
    }
}

impl SavedPlanDrift {
    /// `unplanned` are the changes that the gate has found at the start.
    pub(crate) fn new(unplanned: Vec<String>) -> Self {
        Self {
            initial: unplanned,
            ..Self::default()
        }
    }

    /// Removes the actions that the saved plan does not cover. After any drift, only started replacements continue.
    pub(crate) fn drop_unapproved_actions(
        &mut self,
        actions: &mut Vec<Action>,
        approved: Option<&OperationPlan>,
        snapshot: &Snapshot,
        spec: &ClusterSpec,
    ) {
        let Some(approved) = approved else {
            return;
        };

        let guarded_target = |action: &Action| match action.verb {
            Verb::Deploy { .. } | Verb::Release { .. } | Verb::Drain { .. } => {
                snapshot.machine_for_action(action)
            }
            _ => None,
        };

        let mut leaving = ids_to_release(&*actions);
        // The drain of a machine that never joined is the first step of its release.
        let drains = actions
            .iter()
            .filter(|action| matches!(action.verb, Verb::Drain { .. }));
        let unjoined = drains
            .filter_map(guarded_target)
            .filter(|machine| !machine.joined.is_set());
        leaving.extend(unjoined.map(|machine| &*machine.system_id));
        let counts = count_machines_by_pool(approved, snapshot, &leaving);

        self.latest.clear();
        let mut planned = counts.clone();
        actions.retain(|action| {
            let pool = action.pool().unwrap_or_default();
            let count = planned.entry(pool.to_owned()).or_default();
            let excess = match (&action.verb, guarded_target(action)) {
                (Verb::Allocate { .. }, _) if count.allocated >= count.may_allocate => {
                    format!("allocate another machine for pool \"{pool}\"")
                }
                (_, Some(machine))
                    if !is_in_saved_plan(approved, machine, has_been_ready(machine, snapshot)) =>
                {
                    to_saved_plan_entry(machine, Some(&pool.to_owned())).describe_removal()
                }
                (Verb::Allocate { .. }, _) => {
                    count.allocated += 1;
                    return true;
                }
                _ => return true,
            };
            self.latest.insert(excess);
            false
        });

        if self.initial.is_empty() && self.latest.is_empty() {
            return;
        }

        let mut planned = counts;
        actions.retain(|action| {
            let pool = action.pool().unwrap_or_default();
            let count = planned.entry(pool.to_owned()).or_default();
            match (&action.verb, guarded_target(action)) {
                (Verb::Allocate { .. }, _) => {
                    let is_needed = count
                        .lacks_replacement_machine(spec.pool(pool).map_or(0, |spec| spec.size));
                    count.allocated += u32::from(is_needed);
                    count.present += u32::from(is_needed);
                    is_needed
                }
                (Verb::Drain { .. } | Verb::Release { .. }, Some(machine)) => {
                    let is_draining = machine.leaving.is_set();
                    is_draining || !is_in_service(machine) || count.has_surplus_machine()
                }
                _ => true,
            }
        });
    }

    /// Such a run only finishes the steps in progress, and stores none of the document's settings.
    pub(crate) const fn was_refused_at_start(&self) -> bool {
        !self.initial.is_empty()
    }

    pub(crate) fn mark_action_executed(&mut self) {
        self.has_acted = true;
    }

    /// Returns the error that ends the operation once the work in progress is finished.
    pub(crate) fn to_error(&self, name: &str) -> Option<Error> {
        let new = self
            .latest
            .iter()
            .filter(|allocation| !self.initial.contains(allocation));
        let excess: Vec<String> = self.initial.iter().chain(new).cloned().collect();
        let consequence = if self.has_acted {
            "changes in progress were completed"
        } else {
            outcome_so_far()
        };
        (!excess.is_empty()).then(|| plan_changed_error(name, &excess, consequence))
    }
}

/// Counts the machines of each pool. Machines in `releasing` do not count as allocated, because they will be replaced.
fn count_machines_by_pool(
    approved: &OperationPlan,
    snapshot: &Snapshot,
    releasing: &BTreeSet<&str>,
) -> BTreeMap<String, PoolCounts> {
    let mut counts: BTreeMap<String, PoolCounts> = BTreeMap::new();
    for (pool, may_allocate) in &approved.taken {
        counts.entry(pool.clone()).or_default().may_allocate = *may_allocate;
    }
    for pool in approved
        .lost
        .iter()
        .filter_map(|resource| resource.pool.as_ref())
    {
        counts.entry(pool.clone()).or_default().may_release += 1;
    }

    let releasable: BTreeMap<_, _> = approved
        .lost
        .iter()
        .map(|resource| (&resource.uid, resource))
        .collect();
    for (machine, owner) in snapshot.members() {
        let Some(pool) = &owner.pool else { continue };
        let count = counts.entry(pool.clone()).or_default();

        let is_staying = !releasing.contains(&*machine.system_id)
            && !RELEASE_STATUSES.contains(&machine.status)
            && machine.status != NodeStatus::FailedDeployment;
        count.present += u32::from(is_staying);

        let resource = to_saved_plan_entry(machine, None);
        if was_allocated_by_saved_plan(machine, approved) {
            count.allocated += u32::from(is_staying);
        } else if releasable
            .get(&machine.system_id)
            .is_some_and(|approved| approved.is_same_resource(&resource))
        {
            count.remaining += u32::from(!RELEASE_STATUSES.contains(&machine.status));
        }
    }

    counts
}
