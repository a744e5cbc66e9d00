//! The rule that a working node goes only if it can get a successor. Performs no I/O.

use std::collections::BTreeSet;

use lifecycle_core::{ClusterSpec, Code, Machine, MachineStatus};

use crate::inventory::sent_constraints::machines_matching_sent_constraints;
use crate::{ObservedNode, Problem};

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
