//! Enforces `max_lost` and the refused harms on machine pools at every poll, before a machine is drained or released.
//!
//! The check of the plan at the start is not enough: a watch can read a document that cannot be planned yet, and
//! machines can be unlocked or become ready during a run.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Action, ClusterSpec, Decision, Millis, Node, Verb, World, decide};
use sdk_transport::Error;

use super::harms::{Release, ReleaseFacts};
use super::saved_plan::is_in_service;
use crate::gate::risks::refuse_harms;
use crate::plan::safety_limits::OperationLimits;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::problem::problems_to_error;
use crate::status::count;

/// A desired state. The limit counts per change, and scaling a pool is a change too.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Change {
    document: String,
    sizes: BTreeMap<String, u32>,
}

impl Change {
    fn from_desired_state(desired: &DesiredState) -> Self {
        let pools = desired.spec.pools();
        Self {
            document: desired.fingerprint.clone(),
            sizes: pools.map(|pool| (pool.id.clone(), pool.size)).collect(),
        }
    }
}

/// A system ID with the time of allocation, because a released machine can join its pool again.
type Allocation = (String, Option<Millis>);

fn allocation_key(machine: &Member) -> Allocation {
    let allocated_ms = machine.created.at_ms();
    (machine.system_id.clone(), allocated_ms)
}

/// A member that has not been released.
struct LimitedMember<'a> {
    allocation: Allocation,
    pool: &'a str,
    /// The machine is or has been ready, or was deployed when the change began.
    is_in_use: bool,
    is_ready: bool,
    is_outdated: bool,
    /// It has failed, or an operator has asked for its replacement.
    needs_replacing: bool,
    /// It is locked, in maintenance, cordoned by a person or not releasable, so the engine does not release it.
    is_pinned: bool,
    /// It is being drained, or the engine has just decided to drain or release it.
    is_leaving: bool,
}

impl LimitedMember<'_> {
    /// Whether the change replaces this machine sooner or later.
    const fn is_expected(&self) -> bool {
        self.is_outdated && !self.needs_replacing && !self.is_pinned
    }
}

#[derive(Default)]
pub(crate) struct ReleaseLimiter {
    change: Option<Change>,
    /// The machines that were in use when the change began.
    baseline: BTreeSet<Allocation>,
    /// The machines that have been allowed to leave, each with whether it counts towards the limit.
    admitted: BTreeMap<Allocation, bool>,
    /// Up-to-date members that were unhealthy while they had a replacement. If one recovers, the surplus is no loss.
    were_unhealthy: BTreeSet<Allocation>,
    error: Option<Error>,
}

impl ReleaseLimiter {
    /// Returns a copy for the next plan, which finds its own error.
    pub(crate) fn for_next_plan(&self) -> Self {
        Self {
            change: self.change.clone(),
            baseline: self.baseline.clone(),
            admitted: self.admitted.clone(),
            were_unhealthy: self.were_unhealthy.clone(),
            error: None,
        }
    }

    pub(crate) fn take_blocking_error(&mut self) -> Option<Error> {
        self.error.take()
    }

    pub(crate) const fn is_exceeded(&self) -> bool {
        self.error.is_some()
    }

    /// Runs the engine. If the change as a whole exceeds the limit or does a refused harm, `world` is changed so that the
    /// engine decides only about repairs and about replacements that have started.
    pub(crate) fn plan_within_limit(
        &mut self,
        limits: &OperationLimits,
        facts: ReleaseFacts<'_>,
        snapshot: &Snapshot,
        world: &mut World,
    ) -> Decision {
        let mut decision = decide(world);
        self.drop_actions_over_limit(limits, facts, snapshot, world, &mut decision.actions);
        let Some(error) = self.error.take() else {
            return decision;
        };
        // Omitting the actions is not enough: a machine that may not leave would keep the slot that a repair needs.
        let actual = world.clone();
        self.pin_spec_to_current_members(snapshot, world);
        let mut decision = decide(world);
        self.drop_actions_over_limit(limits, facts, snapshot, &actual, &mut decision.actions);
        self.error = Some(error);
        decision
    }

    /// Makes the desired state match the members that have to stay: their revision, their number and their zones.
    fn pin_spec_to_current_members(&self, snapshot: &Snapshot, world: &mut World) {
        let stays = |node: &Node| {
            let system_id = node.system_id.as_deref();
            let machine = system_id.and_then(|id| snapshot.machine(id));
            let is_machine_staying = machine.is_some_and(|machine| {
                let is_leaving = RELEASE_STATUSES.contains(&machine.status)
                    || machine.leaving.is_set()
                    || self.admitted.contains_key(&allocation_key(machine));
                snapshot.owners.contains_key(&machine.system_id) && !is_leaving
            });
            let needs_replacing = node.must_go.is_some() || node.failed.is_some();
            is_machine_staying && !needs_replacing
        };

        let clusters = world.desired.clusters.iter_mut();
        for pool in clusters.flat_map(|cluster| &mut cluster.workers) {
            let nodes = world.observed.nodes.iter_mut();
            let mut staying = 0;
            for node in nodes.filter(|node| node.pool == pool.id && stays(node)) {
                staying += 1;
                if let Some(revision) = &mut node.revision {
                    revision.clone_from(&pool.revision);
                }
                let is_unlisted = |zone: &String| !pool.azs.is_empty() && !pool.azs.contains(zone);
                let unlisted = node.zone.clone().filter(is_unlisted);
                pool.azs.extend(unlisted);
            }
            pool.size = pool.size.max(staying);
        }
    }

    /// Removes the actions that would start or prepare a loss, if the change as a whole exceeds the limit.
    fn drop_actions_over_limit(
        &mut self,
        limits: &OperationLimits,
        facts: ReleaseFacts<'_>,
        snapshot: &Snapshot,
        world: &World,
        actions: &mut Vec<Action>,
    ) {
        let desired = facts.desired;
        self.reset_if_spec_changed(Change::from_desired_state(desired), snapshot);
        let members = self.classify_members_for_limit(&desired.spec, snapshot, world, actions);
        self.forget_cancelled_drains(&members);

        let mut pending = Pending::default();
        let mut pools: BTreeMap<&str, Vec<&LimitedMember<'_>>> = BTreeMap::new();
        for member in &members {
            pools.entry(member.pool).or_default().push(member);
        }
        for (pool, of_pool) in pools {
            let size = desired.spec.pool(pool).map_or(0, |pool| pool.size);
            self.count_pool_releases(&of_pool, size, &mut pending);
        }

        let max_lost = match &desired.document {
            Some(document) if !desired.purpose.is_deletion() => document.max_lost,
            _ => None,
        };
        let refusal = find_refusal(limits, facts, snapshot, &members, &mut pending);
        self.error = if refusal.is_some() {
            refusal
        } else if pending.count > 0
            && let Some(limit) = limits.effective_max_lost(max_lost)
        {
            let lost = count(self.admitted.values().filter(|counts| **counts)) + pending.count;
            // A change that created the pools began without any machine.
            let in_use = match count(self.baseline.iter()) {
                0 => count(members.iter().filter(|member| member.is_in_use)),
                baseline => baseline,
            };
            let in_use = in_use.max(lost);
            let consequence = "no more machines are released for this change";
            limit.claim(&snapshot.name, lost, in_use, consequence).err()
        } else {
            None
        };

        if self.error.is_none() {
            let starting = pending.starting.into_iter();
            self.admitted
                .extend(starting.map(|allocation| (allocation, true)));
            return;
        }

        actions.retain(|action| match &action.verb {
            Verb::Allocate { .. } => !pending
                .full_pools
                .contains(action.pool().unwrap_or_default()),
            _ => machine_removed_by_action(action, snapshot)
                .is_none_or(|machine| !pending.starting.contains(&allocation_key(machine))),
        });
    }

    fn reset_if_spec_changed(&mut self, change: Change, snapshot: &Snapshot) {
        if self.change.as_ref() == Some(&change) {
            return;
        }
        let in_use = snapshot
            .member_machines()
            .filter(|member| is_in_service(member));
        *self = Self {
            change: Some(change),
            baseline: in_use.map(allocation_key).collect(),
            ..Self::default()
        };
    }

    fn classify_members_for_limit<'a>(
        &self,
        spec: &ClusterSpec,
        snapshot: &'a Snapshot,
        world: &World,
        actions: &[Action],
    ) -> Vec<LimitedMember<'a>> {
        let nodes = world.observed.nodes.iter();
        let nodes = nodes.filter_map(|node| Some((node.system_id.as_deref()?, node)));
        let nodes: BTreeMap<&str, &Node> = nodes.collect();

        let victims = actions
            .iter()
            .filter_map(|action| machine_removed_by_action(action, snapshot));
        let victims: BTreeSet<&str> = victims.map(|machine| &*machine.system_id).collect();

        let members = snapshot.members();
        let present = members.filter(|(member, _)| !RELEASE_STATUSES.contains(&member.status));
        let members = present.map(|(machine, owner)| {
            let allocation = allocation_key(machine);
            let pool = owner.pool.as_deref().unwrap_or_default();
            let node = nodes.get(&*machine.system_id);
            let node_satisfies = |test: fn(&Node) -> bool| node.is_some_and(|node| test(node));
            let is_ready = node_satisfies(|node| node.ready.is_true());
            // A lock or maintenance stops a drain, even if MAAS still has its annotation.
            let is_protected = machine.locked || machine.is_out_of_service();
            let is_draining = machine.leaving.is_set() && !is_protected;
            let revision = node.and_then(|node| node.revision.as_ref());

            LimitedMember {
                is_in_use: is_ready
                    || machine.joined.is_set()
                    || self.baseline.contains(&allocation),
                is_ready,
                is_outdated: spec
                    .pool(pool)
                    .is_none_or(|pool| revision.is_some_and(|revision| *revision != pool.revision)),
                needs_replacing: node_satisfies(|node| {
                    node.must_go.is_some() || node.failed.is_some()
                }),
                is_pinned: is_protected
                    || node_satisfies(|node| node.must_stay.is_some())
                    || node_satisfies(|node| node.cordoned) && !is_draining,
                is_leaving: is_draining || victims.contains(&*machine.system_id),
                allocation,
                pool,
            }
        });
        members.collect()
    }

    fn forget_cancelled_drains(&mut self, members: &[LimitedMember<'_>]) {
        for member in members.iter().filter(|member| !member.is_leaving) {
            self.admitted.remove(&member.allocation);
        }
    }

    /// Adds the losses that one pool still faces, and admits the machines that leave for a repair.
    fn count_pool_releases(
        &mut self,
        members: &[&LimitedMember<'_>],
        size: u32,
        pending: &mut Pending,
    ) {
        let mut members = members.to_vec();
        members.retain(|member| !self.admitted.contains_key(&member.allocation));

        let is_failing = |member: &LimitedMember<'_>| {
            member.needs_replacing || member.is_in_use && !member.is_ready && !member.is_outdated
        };
        let mut usable = count(members.iter().filter(|member| !is_failing(member)));
        if usable >= size
            && let Some(first) = members.first()
        {
            pending.full_pools.insert(first.pool.to_owned());
        }

        let has_replacement = count(members.iter()) > size;
        members.retain(|member| member.is_in_use);
        let failing = members
            .iter()
            .filter(|member| has_replacement && is_failing(member));
        let failing = failing.map(|member| member.allocation.clone());
        self.were_unhealthy.extend(failing);

        let mut surplus = self.count_scale_down(&members, size);
        pending.count += surplus;
        for member in &members {
            let is_expected = member.is_expected();
            pending.count += u32::from(is_expected);
            if !member.is_leaving {
                continue;
            }

            let counts = if member.needs_replacing {
                false
            } else if is_expected {
                true
            } else if surplus > 0 {
                surplus -= 1;
                true
            } else if is_failing(member)
                || usable > size && self.excuse_surplus_from_recovery(&members)
            {
                false
            } else {
                pending.count += 1;
                true
            };

            usable = usable.saturating_sub(u32::from(!is_failing(member)));
            if counts {
                pending.starting.insert(member.allocation.clone());
            } else {
                self.admitted.insert(member.allocation.clone(), false);
            }
        }
    }

    /// How many up-to-date machines must leave because the pool is smaller than it was when the change began.
    fn count_scale_down(&self, members: &[&LimitedMember<'_>], size: u32) -> u32 {
        let current = members.iter().filter(|member| {
            !member.is_outdated
                && !member.needs_replacing
                && self.baseline.contains(&member.allocation)
        });
        let releasable = count(current.clone().filter(|member| !member.is_pinned));
        count(current).saturating_sub(size).min(releasable)
    }

    /// Whether a member has recovered, which excuses one surplus machine.
    fn excuse_surplus_from_recovery(&mut self, members: &[&LimitedMember<'_>]) -> bool {
        let mut ready = members.iter().filter(|member| member.is_ready);
        ready.any(|member| self.were_unhealthy.remove(&member.allocation))
    }
}

/// Returns the error for the harms that the remaining releases would do without consent.
fn find_refusal(
    limits: &OperationLimits,
    facts: ReleaseFacts<'_>,
    snapshot: &Snapshot,
    members: &[LimitedMember<'_>],
    pending: &mut Pending,
) -> Option<Error> {
    let mut releases = Vec::new();
    let mut requested = Vec::new();
    for member in members.iter().filter(|member| member.is_in_use) {
        let machine = snapshot.machine(&member.allocation.0)?;
        let is_requested = machine.removed.is_set() && member.is_leaving;
        if is_requested || member.is_expected() || pending.starting.contains(&member.allocation) {
            releases.push(Release {
                machine,
                is_repair: member.needs_replacing,
            });
        }
        if is_requested {
            requested.push((
                member.allocation.clone(),
                Release {
                    machine,
                    is_repair: true,
                },
            ));
        }
    }

    let allowed = limits.allowed_risks();
    let refuse = |releases: &[Release<'_>]| refuse_harms(&facts.assess(releases).harms, &allowed);
    // The limit does not count these machines, so it would let them leave.
    requested.retain(|(_, release)| !refuse(&[*release]).is_empty());
    pending
        .starting
        .extend(requested.into_iter().map(|(allocation, _)| allocation));

    let problems = refuse(&releases);
    (!problems.is_empty()).then(|| problems_to_error(&problems))
}

/// The losses that a change still faces.
#[derive(Default)]
struct Pending {
    count: u32,
    /// The machines among them that would start to leave now.
    starting: BTreeSet<Allocation>,
    /// Pools that need a new machine only to replace one that works.
    full_pools: BTreeSet<String>,
}

fn machine_removed_by_action<'a>(action: &Action, snapshot: &'a Snapshot) -> Option<&'a Member> {
    match action.verb {
        Verb::Drain { .. } | Verb::Release { .. } => snapshot.machine_for_action(action),
        _ => None,
    }
}
