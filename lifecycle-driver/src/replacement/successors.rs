//! The rule that a working node goes only if it can get a successor. Performs no I/O.

use std::collections::BTreeSet;

use lifecycle_core::{ClusterSpec, Code, Machine, MachineStatus, ManagedBy};

use crate::inventory::sent_constraints::machines_matching_sent_constraints;
use crate::plan::text::format_names;
use crate::{ObservedNode, Problem, Status};

/// Returns an error for each node whose own machine cannot return, and for which no spare is left.
///
/// `machines` are those in the resource pools of `spec`.
pub(super) fn check_successors(
    nodes: &[&ObservedNode],
    spec: &ClusterSpec,
    machines: &[Machine],
) -> Vec<Problem> {
    let mut taken = BTreeSet::new();
    let mut problems = Vec::new();
    for node in nodes {
        let Some(pool) = spec.pool(&node.pool) else {
            continue;
        };
        let is_own = |machine: &&Machine| node.runs_on(&machine.system_id, &machine.hostname);
        let matching = machines_matching_sent_constraints(pool, machines);
        let mut free = matching.clone();
        if matching.clone().any(|machine| is_own(&machine))
            || free.any(|it| it.status == MachineStatus::Ready && taken.insert(&it.system_id))
        {
            continue;
        }

        let cause = match machines.iter().find(is_own) {
            Some(machine) => machine.unmet_constraint(pool),
            None => Some("is not in the pool's resource pool".to_owned()),
        };
        let message = format!(
            "replacing {} would shrink pool \"{}\": its machine {}, and no spare is free",
            node.name,
            node.pool,
            cause.as_deref().unwrap_or("cannot be allocated again")
        );
        let hint = "add a machine that meets the pool's requirements, or make this one meet them";
        problems.push(Problem::new(Code::ContractWouldLoseCapacity, "", message).hint(hint));
    }
    problems
}

/// Returns a problem for each control-plane node whose successor may be bound to a zone without a machine.
///
/// It is an error only if no zone can serve, and the back end is known to bind nodes.
pub(super) fn check_member_zones(
    (nodes, status): (&[&ObservedNode], &Status),
    spec: &ClusterSpec,
    machines: &[Machine],
    keeps_out: bool,
) -> Vec<Problem> {
    let pool = spec.control_plane.as_ref();
    let Some(pool) = pool.filter(|pool| pool.binds_members_to_zones(spec.managed_by)) else {
        return Vec::new();
    };

    let mut taken = BTreeSet::new();
    let members = nodes
        .iter()
        .filter(|it| it.pool == pool.id && !it.is_deleting());
    let problems = members.filter_map(|node| {
        let others = status.pool(&pool.id).filter(|other| other.uid != node.uid);
        let others: Vec<_> = others.filter_map(|it| Some((it.zone.as_deref()?, true))).collect();
        let zones = pool.next_member_zones(&others);

        // Without MAAS's word on the node's own machine, it is assumed to return.
        let returns_to = |zone: &str| !keeps_out && node.zone.as_deref() == Some(zone);
        let free = machines_matching_sent_constraints(pool, machines);
        let free = free.filter(|it| it.status == MachineStatus::Ready && !taken.contains(&it.system_id));
        let free: Vec<_> = free.filter(|it| zones.contains(&&*it.zone)).collect();
        let empty = zones.iter().filter(|zone| !returns_to(zone) && free.iter().all(|it| it.zone != **zone));
        let empty: Vec<String> = empty.map(|zone| (*zone).to_owned()).collect();
        taken.extend(free.first().filter(|_| keeps_out).map(|it| &it.system_id));

        let is_certain = empty.len() == zones.len();
        let likelihood = if is_certain { "will" } else { "may" };
        let message = format!(
            "the successor of {} {likelihood} wait, because it is bound to a zone without a spare machine",
            node.name
        );
        let is_error = is_certain && spec.managed_by == ManagedBy::ClusterApi;
        let code = if is_error { Code::Capacity } else { Code::NoSpare };
        let problem = Problem::new(code, "", message)
            .with_evidence("zones", format_names(&empty))
            .hint("add a matching machine there first; the control plane has one node fewer until then");
        (!empty.is_empty()).then_some(problem)
    });
    problems.collect()
}
