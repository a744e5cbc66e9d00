//! Guards around every call that allocates, deploys, releases, tests or powers a machine.
//!
//! The machine is read again first: the caller must own it, it must not be locked or in maintenance, and a saved
//! plan must cover it.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Action, ClusterSpec, Plan, Verb};
use maas_client::{
    AllocateOptions, Client, DeployOptions, Machine, MachineHandle, NodeStatus, PowerOffOptions,
    PowerOnOptions, PowerState, ReleaseOptions, TestOptions,
};
use sdk_transport::{Error, ErrorKind};

use super::context::{Context, locked_error};
use super::snapshot::Snapshot;
use super::store::identity::Identity;
use super::store::member::Member;
use super::store::ownership::{RELEASE_STATUSES, is_retiring, power_on_obstacle};
use crate::ResourceKind;
use crate::plan::saved_plan::{AffectedResource, SavedPlan, plan_changed_error};

/// The only way to make destructive MAAS calls. Clippy's `disallowed-methods` enforces this.
#[derive(Clone, Copy)]
pub(crate) struct Guard<'a> {
    maas: &'a Client,
    identity: &'a Identity,
    approved: Option<&'a SavedPlan>,
    /// Set for the commands that begin and end maintenance.
    ignores_maintenance: bool,
}

#[expect(
    clippy::disallowed_methods,
    reason = "all other code calls these methods through this type"
)]
impl<'a> Guard<'a> {
    pub(crate) fn new(ctx: &'a Context) -> Self {
        Self {
            maas: &ctx.maas,
            identity: &ctx.identity,
            approved: ctx.limits.agreement.as_deref(),
            ignores_maintenance: false,
        }
    }

    pub(crate) fn ignoring_maintenance(ctx: &'a Context) -> Self {
        Self {
            ignores_maintenance: true,
            ..Self::new(ctx)
        }
    }

    /// Whether the saved plan, if there is one, allows deploying, releasing or powering off this machine.
    ///
    /// A machine allocated under the plan is covered only until it has been ready: the plan lists no loss for it.
    fn is_in_saved_plan(&self, machine: &Member, has_been_ready: bool) -> bool {
        let Some(approved) = self.approved else {
            return true;
        };
        if has_been_ready {
            return approved.allows_releasing(&to_saved_plan_entry(machine, None));
        }
        // The process that allocated it stopped before it named its pool. A pending release names only the document.
        let pool = machine.assignment.clone().and_then(|it| it.pool);
        let is_unassigned = machine.status == NodeStatus::Allocated && pool.is_none();
        is_unassigned
            || was_allocated_by_saved_plan(machine, approved)
            || approved.lists_affected_resource(&to_saved_plan_entry(machine, None))
    }

    async fn reload_and_check_owner(&self, machine: &Member) -> Result<Member, Error> {
        let now = Member::parse(self.maas.machine(&machine.system_id).get().await?);
        if self.identity.owns(&now).await? {
            return Ok(now);
        }
        let owner = now.owner.as_deref().unwrap_or("none");
        let message = format!(
            "skipping {}: its owner in MAAS changed to {owner}",
            now.hostname
        );
        Err(Error::new(ErrorKind::StateConflict, message))
    }

    fn check_not_in_maintenance(&self, machine: &Member) -> Result<(), Error> {
        if machine.is_in_maintenance && !self.ignores_maintenance {
            let message = format!("skipping {}: it is in maintenance", machine.hostname);
            return Err(Error::new(ErrorKind::StateConflict, message));
        }
        Ok(())
    }

    /// Returns the handle of a machine that passes every check of this module.
    pub(crate) async fn check_may_change(&self, machine: &Member) -> Result<MachineHandle, Error> {
        let now = self.reload_and_check_owner(machine).await?;
        if now.locked {
            return Err(locked_error(&now));
        }
        self.check_not_in_maintenance(&now)?;
        let has_joined = now.joined.is_set() && !is_retiring(machine);
        match self.approved {
            Some(approved) if !self.is_in_saved_plan(machine, has_joined) => {
                let excess = [to_saved_plan_entry(machine, None).describe_removal()];
                let consequence = "the machine was not changed";
                Err(plan_changed_error(&approved.name, &excess, consequence))
            }
            _ => Ok(self.maas.machine(&machine.system_id)),
        }
    }

    /// Powers a machine on if its BMC reports that it is off. Returns whether it was off.
    ///
    /// The power state that MAAS stores can be five minutes old, and IPMI power-cycles a machine that is already on.
    pub(crate) async fn power_on_if_off(&self, machine: &Member) -> Result<bool, Error> {
        let now = self.reload_and_check_owner(machine).await?;
        self.check_not_in_maintenance(&now)?;
        if let Some(reason) = power_on_obstacle(&now) {
            let message = format!("cannot power on {}: {reason}", now.hostname);
            return Err(Error::new(ErrorKind::StateConflict, message));
        }
        let handle = self.maas.machine(&machine.system_id);
        let is_off = handle.query_power_state().await? == PowerState::Off;
        if is_off {
            handle.power_on(&PowerOnOptions::new()).await?;
        }
        Ok(is_off)
    }

    pub(crate) async fn override_failed_testing(&self, machine: &Member) -> Result<Machine, Error> {
        self.reload_and_check_owner(machine).await?;
        let handle = self.maas.machine(&machine.system_id);
        handle.override_failed_testing(None).await
    }

    /// Allocates without a check: [`SavedPlanDrift::drop_unapproved_actions`] limits the number of allocations.
    pub(crate) async fn allocate(&self, options: &AllocateOptions) -> Result<Machine, Error> {
        self.maas.machines().allocate(options).await
    }

    pub(crate) async fn deploy(
        &self,
        machine: &Member,
        options: &DeployOptions,
    ) -> Result<Machine, Error> {
        self.check_may_change(machine).await?.deploy(options).await
    }

    pub(crate) async fn release(
        &self,
        machine: &Member,
        options: &ReleaseOptions,
    ) -> Result<Machine, Error> {
        let handle = self.check_may_change(machine).await?;
        // MAAS cannot release a machine in the status Failed testing.
        if machine.has_failed_repair_tests() {
            handle.override_failed_testing(None).await?;
        }
        handle.release(options).await
    }

    pub(crate) async fn run_tests(
        &self,
        machine: &Member,
        options: &TestOptions,
    ) -> Result<Machine, Error> {
        self.check_may_change(machine).await?.test(options).await
    }

    pub(crate) async fn power_off(
        &self,
        machine: &Member,
        options: &PowerOffOptions,
    ) -> Result<Option<Machine>, Error> {
        self.check_may_change(machine)
            .await?
            .power_off(options)
            .await
    }

    pub(crate) async fn mark_broken(
        &self,
        machine: &Member,
        reason: &str,
    ) -> Result<Machine, Error> {
        let handle = self.check_may_change(machine).await?;
        handle.mark_broken(Some(reason)).await
    }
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

fn was_allocated_by_saved_plan(machine: &Member, approved: &SavedPlan) -> bool {
    machine.saved_plan_id.as_ref() == Some(&approved.id)
}

/// Whether a member has ever been ready. A deployed machine counts unless its ready check is failing, because it may
/// have been in use while no controller was running to record that.
fn has_been_ready(machine: &Member, snapshot: &Snapshot) -> bool {
    let unready = snapshot.unready.get(&machine.system_id);
    let is_failing = unready.is_some_and(|it| !it.has_no_timeout());
    machine.joined.is_set() || machine.status == NodeStatus::Deployed && !is_failing
}

/// Whether the machine is deployed, or has joined and is not being released.
pub(crate) fn is_in_service(machine: &Member) -> bool {
    let has_joined = machine.joined.is_set();
    machine.status == NodeStatus::Deployed
        || has_joined && !RELEASE_STATUSES.contains(&machine.status)
}

fn to_saved_plan_entry(machine: &Member, pool: Option<&String>) -> AffectedResource {
    let (name, uid) = (&machine.hostname, &machine.system_id);
    AffectedResource {
        pool: pool.cloned(),
        taken_ms: machine.created.at_ms(),
        installation: machine.current_installation_result_id,
        ..AffectedResource::new(ResourceKind::Machine, name, uid)
    }
}

/// Adds members to a saved plan: in-service machines for which `is_affected` holds, and all that are not in service.
pub(crate) fn add_members_to_saved_plan(
    mut agreement: SavedPlan,
    snapshot: &Snapshot,
    is_affected: impl Fn(&Member) -> bool,
) -> SavedPlan {
    for (machine, owner) in snapshot.members() {
        let resource = to_saved_plan_entry(machine, owner.pool.as_ref());
        if !is_in_service(machine) {
            // The machine has no installation to identify yet.
            let installation = None;
            if !is_affected(machine) {
                agreement.staying.push(machine.system_id.clone());
            }
            agreement.unfinished.push(AffectedResource {
                installation,
                ..resource
            });
        } else if is_affected(machine) {
            agreement.lost.push(resource);
        }
    }
    let retiring = snapshot.retiring.values();
    agreement
        .unfinished
        .extend(retiring.map(|it| to_saved_plan_entry(&it.machine, Some(&it.pool))));
    agreement
}

pub(crate) fn add_allocations_to_saved_plan(mut agreement: SavedPlan, plan: &Plan) -> SavedPlan {
    for action in plan.steps.iter().flat_map(|step| &step.actions) {
        if let (Verb::Allocate { .. }, Some(pool)) = (&action.verb, action.pool()) {
            *agreement.taken.entry(pool.to_owned()).or_default() += 1;
        }
    }
    agreement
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
    pub(crate) fn compare(
        approved: Option<&SavedPlan>,
        needed: &SavedPlan,
        snapshot: &Snapshot,
    ) -> Self {
        let Some(approved) = approved else {
            return Self::default();
        };
        let mut with_earlier = needed.clone();
        let counts = count_machines_by_pool(approved, snapshot, &BTreeSet::new());
        for (pool, count) in &mut with_earlier.taken {
            *count += counts.get(pool).map_or(0, |it| it.allocated);
        }
        Self {
            initial: approved.describe_unplanned_changes(&with_earlier),
            ..Self::default()
        }
    }

    /// Removes the actions that the saved plan does not cover. After any drift, only started replacements continue.
    pub(crate) fn drop_unapproved_actions(
        &mut self,
        actions: &mut Vec<Action>,
        guard: Guard<'_>,
        snapshot: &Snapshot,
        spec: &ClusterSpec,
    ) {
        let Some(approved) = guard.approved else {
            return;
        };
        let guarded_target = |action: &Action| {
            let is_guarded = matches!(
                action.verb,
                Verb::Deploy { .. } | Verb::Release { .. } | Verb::Drain { .. }
            );
            snapshot.machine_for_action(action).filter(|_| is_guarded)
        };
        let leaving = ids_to_release(&*actions);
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
                    if !guard.is_in_saved_plan(machine, has_been_ready(machine, snapshot)) =>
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
                    let is_needed =
                        count.lacks_replacement_machine(spec.pool(pool).map_or(0, |it| it.size));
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

    pub(crate) fn mark_action_executed(&mut self) {
        self.has_acted = true;
    }

    /// Returns the error that ends the operation once the work in progress is finished.
    pub(crate) fn to_error(&self, name: &str) -> Option<Error> {
        let new = self.latest.iter().filter(|it| !self.initial.contains(it));
        let excess: Vec<String> = self.initial.iter().chain(new).cloned().collect();
        let consequence = match self.has_acted {
            true => "changes in progress were completed",
            false => "nothing was changed",
        };
        (!excess.is_empty()).then(|| plan_changed_error(name, &excess, consequence))
    }
}

/// Counts the machines of each pool. Machines in `releasing` do not count as allocated, because they will be replaced.
fn count_machines_by_pool(
    approved: &SavedPlan,
    snapshot: &Snapshot,
    releasing: &BTreeSet<&str>,
) -> BTreeMap<String, PoolCounts> {
    let mut counts: BTreeMap<String, PoolCounts> = BTreeMap::new();
    for (pool, may_allocate) in &approved.taken {
        counts.entry(pool.clone()).or_default().may_allocate = *may_allocate;
    }
    for pool in approved.lost.iter().filter_map(|it| it.pool.as_ref()) {
        counts.entry(pool.clone()).or_default().may_release += 1;
    }
    let releasable = BTreeMap::from_iter(approved.lost.iter().map(|it| (&it.uid, it)));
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
            .is_some_and(|it| it.is_same_resource(&resource))
        {
            count.remaining += u32::from(!RELEASE_STATUSES.contains(&machine.status));
        }
    }
    counts
}
