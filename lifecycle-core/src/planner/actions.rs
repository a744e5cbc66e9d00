//! Constructors for actions. The guards of all irreversible actions are defined only here.
use crate::prelude::*;
use crate::{
    Action, Args, DeployMode, Erase, EtcdMember, Guard, Machine, MachineStatus, MemberKind, Millis,
    Owner, OwnerRule, Power, RecordField, Verb,
};

use crate::fleet::NodeView;
use crate::fleet::etcd::quorum_size;
use crate::planner::RuleContext;

/// Maximum age of the etcd observation before an irreversible step.
const ETCD_VIEW_MAX_AGE_S: u32 = 30;

/// Builds an unguarded action on a node.
pub(crate) fn unguarded_node_action(
    at: &RuleContext<'_, '_>,
    node: &NodeView<'_>,
    verb: impl FnOnce(String) -> Verb,
) -> Action {
    let cluster = at.cluster.id;
    let pool = &at.pool.spec.id;
    Action::new(cluster, pool, node.id, verb(node.id.to_owned()))
}

fn required_owner_rule(cluster: &str, node: Option<&str>) -> Option<OwnerRule> {
    Some(OwnerRule::Is(Owner {
        cluster: cluster.to_owned(),
        pool: None,
        node: node.map(ToOwned::to_owned),
    }))
}

pub(crate) fn allocate(at: &RuleContext<'_, '_>, node: &str, machine: &Machine) -> Action {
    let verb = Verb::Allocate {
        node: node.to_owned(),
        system_id: machine.system_id.clone(),
        zone: machine.zone.clone(),
    };
    Action::new(at.cluster.id, &at.pool.spec.id, node, verb).guarded(Guard {
        status: Some(MachineStatus::Ready),
        owner: Some(OwnerRule::None),
        locked: Some(false),
        ..Guard::default()
    })
}

pub(crate) fn deploy(
    at: &RuleContext<'_, '_>,
    node: &NodeView<'_>,
    machine: &Machine,
    revision: &str,
    mode: DeployMode,
) -> Action {
    let verb = |node| Verb::Deploy {
        node,
        system_id: machine.system_id.clone(),
        revision: revision.to_owned(),
        mode,
    };
    unguarded_node_action(at, node, verb).guarded(Guard {
        owner: required_owner_rule(at.cluster.id, Some(node.id)),
        status: Some(MachineStatus::Allocated),
        uninitialised: mode == DeployMode::Init,
        ..Guard::default()
    })
}

pub(crate) fn record_timestamp(
    cluster: &str,
    pool: &str,
    node: Option<&str>,
    field: RecordField,
    value: Millis,
) -> Action {
    let verb = Verb::Record {
        cluster: cluster.to_owned(),
        node: node.map(ToOwned::to_owned),
        field,
        value,
    };
    Action::new(cluster, pool, node.unwrap_or(""), verb).guarded(Guard {
        field_absent: true,
        ..Guard::default()
    })
}

pub(crate) fn detach_endpoint(at: &RuleContext<'_, '_>, node: &NodeView<'_>) -> Action {
    unguarded_node_action(at, node, |node| Verb::DetachEndpoint { node })
}

pub(crate) fn cancel_drain(at: &RuleContext<'_, '_>, node: &NodeView<'_>) -> Action {
    unguarded_node_action(at, node, |node| Verb::CancelDrain { node })
}

pub(crate) fn move_etcd_leader(at: &RuleContext<'_, '_>, node: &NodeView<'_>, to: &str) -> Action {
    let to = to.to_owned();
    let guard = Guard {
        view_max_age_s: Some(ETCD_VIEW_MAX_AGE_S),
        leads: Some(node.id.to_owned()),
        healthy_voter: Some(to.clone()),
        ..Guard::default()
    };
    unguarded_node_action(at, node, |from| Verb::MoveEtcdLeader { from, to }).guarded(guard)
}

/// Builds a `RemoveEtcdMember` action. `node` is the member's node name, or its member ID if it has no node.
pub(crate) fn remove_etcd_member(
    at: &RuleContext<'_, '_>,
    node: &str,
    member: &EtcdMember,
) -> Action {
    let etcd = &at.cluster.etcd;
    let mut guard = Guard {
        view_max_age_s: Some(ETCD_VIEW_MAX_AGE_S),
        members: Some(etcd.members.iter().map(|m| m.member_id.clone()).collect()),
        target_is_learner: member.learner,
        no_learner: !member.learner,
        ..Guard::default()
    };
    let kind = if member.learner {
        MemberKind::Learner
    } else {
        guard.healthy_now = Some(quorum_size(etcd.voters));
        guard.healthy_without = Some(quorum_size(etcd.voters.saturating_sub(1)));
        MemberKind::Voter
    };
    let member_id = member.member_id.clone();
    let verb = Verb::RemoveEtcdMember { member_id, kind };
    Action::new(at.cluster.id, &at.pool.spec.id, node, verb).guarded(guard)
}

pub(crate) fn release(
    cluster: &str,
    pool: &str,
    node: &str,
    machine: &Machine,
    erase: Erase,
) -> Action {
    let system_id = machine.system_id.clone();
    // MAAS clears the owner when a release begins, so a failed release is retried only while the machine has no new
    // owner.
    let (owner, status) = match &machine.owner {
        Some(o) => (required_owner_rule(cluster, o.node.as_deref()), None),
        None => (Some(OwnerRule::None), Some(machine.status)),
    };
    Action::new(cluster, pool, node, Verb::Release { system_id, erase }).guarded(Guard {
        owner,
        status,
        terminating_or_not_member: true,
        ..Guard::default()
    })
}

pub(crate) fn release_node(at: &RuleContext<'_, '_>, node: &NodeView<'_>) -> Option<Action> {
    let pool = at.pool.spec;
    let machine = node.machine?;
    Some(release(
        at.cluster.id,
        &pool.id,
        node.id,
        machine,
        pool.erase,
    ))
}

pub(crate) fn delete_node_object(at: &RuleContext<'_, '_>, node: &NodeView<'_>) -> Action {
    unguarded_node_action(at, node, |node| Verb::DeleteNodeObject { node }).guarded(Guard {
        machine_left: true,
        ..Guard::default()
    })
}

pub(crate) fn power_on(at: &RuleContext<'_, '_>, node: &NodeView<'_>) -> Action {
    unguarded_node_action(at, node, |node| Verb::PowerOn { node }).guarded(Guard {
        owner: required_owner_rule(at.cluster.id, Some(node.id)),
        status: Some(MachineStatus::Deployed),
        power: Some(Power::Off),
        ..Guard::default()
    })
}

/// Builds a `PowerCycle` action. If etcd runs on the node, the guard requires its member to be down already.
pub(crate) fn power_cycle(at: &RuleContext<'_, '_>, node: &NodeView<'_>) -> Action {
    let is_member = at.pool.is_cp && at.cluster.etcd.is_stacked();
    unguarded_node_action(at, node, |node| Verb::PowerCycle { node }).guarded(Guard {
        owner: required_owner_rule(at.cluster.id, Some(node.id)),
        status: Some(MachineStatus::Deployed),
        node_not_ready: true,
        member_unhealthy: is_member,
        view_max_age_s: is_member.then_some(ETCD_VIEW_MAX_AGE_S),
        ..Guard::default()
    })
}

/// How the deletion of a cluster ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DeletionMode {
    /// The deletion finishes only if no machine is left.
    Graceful,
    /// The deletion finishes even if machines are left.
    Forced,
}

pub(crate) fn finish_deleted(id: &str, orphans: Vec<String>, mode: DeletionMode) -> Action {
    let forced = mode == DeletionMode::Forced;
    let verb = Verb::FinishDeleted {
        cluster: id.to_owned(),
        orphans,
        forced,
    };
    Action::new(id, "", "", verb).guarded(Guard {
        no_machine_left: !forced,
        ..Guard::default()
    })
}

/// Builds a `Notify` action. `about` is the node or machine to name in the action ID.
pub(crate) fn notify(cluster: &str, pool: &str, about: &str, code: &str, args: Args) -> Action {
    let code = code.to_owned();
    Action::new(cluster, pool, about, Verb::Notify { code, args })
}
