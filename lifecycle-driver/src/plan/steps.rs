//! Queries and descriptions of the steps in the engine's plan.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Plan, Verb};
use maas_client::{Client, MachineFilter};
use sdk_transport::Error;

use crate::inventory::list_machines_by_filter;

/// Returns the actions of each step of `described` as text, with the step's start in seconds after that of `plan`.
#[doc(hidden)]
#[must_use]
pub fn timed_steps(plan: &Plan, described: &Plan) -> Vec<(u32, String)> {
    let start = plan.steps.first().map_or(0, |step| step.at_ms);
    let steps = described.steps.iter().map(|step| {
        let actions: Vec<&str> = step.actions.iter().map(|action| &*action.id).collect();
        let after = u32::try_from(step.at_ms.saturating_sub(start) / 1000);
        (after.unwrap_or(u32::MAX), actions.join(", "))
    });
    steps.collect()
}

pub(crate) fn plan_has_action(plan: &Plan, is_verb: fn(&Verb) -> bool, pool: &str) -> bool {
    let mut actions = plan.steps.iter().flat_map(|step| &step.actions);
    actions.any(|action| is_verb(&action.verb) && action.pool() == Some(pool))
}

/// Verbs that only matter to the engine.
const BOOKKEEPING: [&str; 4] = [
    "apply_in_place",
    "delete_node_object",
    "attach_endpoint",
    "detach_endpoint",
];

pub(crate) async fn describe_plan(plan: &Plan, maas: Option<&Client>) -> Result<Plan, Error> {
    let Some(maas) = maas else {
        return Ok(describe_actions(plan, &BTreeMap::new()));
    };

    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let ids = actions.clone().filter_map(|action| action.verb.system_id());
    let mut ids: BTreeSet<&str> = ids.filter(|id| !id.is_empty()).collect();
    if !ids.is_empty() {
        // Nodes of machine pools are named after the system IDs of their machines.
        ids.extend(actions.filter_map(|action| action.path().node()));
    }
    let ids: Vec<String> = ids.into_iter().map(str::to_owned).collect();
    let machines = list_machines_by_filter(MachineFilter::system_id, &ids, maas).await?;
    let hostnames = machines
        .into_iter()
        .map(|machine| (machine.system_id, machine.hostname));
    Ok(describe_actions(plan, &hostnames.collect()))
}

/// Replaces each action ID with a phrase for display, and omits bookkeeping actions. The keys of `hostnames` are system
/// IDs and names of existing nodes.
pub(crate) fn describe_actions(plan: &Plan, hostnames: &BTreeMap<String, String>) -> Plan {
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let allocations = actions.filter(|action| matches!(action.verb, Verb::Allocate { .. }));
    let allocated: BTreeSet<_> = allocations
        .map(|action| (action.pool(), action.verb.system_id()))
        .collect();

    let mut plan = plan.clone();
    let mut hosts: BTreeMap<String, String> = BTreeMap::new();
    for action in plan.steps.iter_mut().flat_map(|step| &mut step.actions) {
        let path = action.path();
        let (Some(pool), Some(node), Some(verb)) = (path.pool(), path.node(), path.verb()) else {
            continue;
        };

        action.id = match &action.verb {
            Verb::Allocate { system_id, .. } => {
                let host = hostnames.get(system_id).unwrap_or(system_id);
                hosts.insert(node.to_owned(), host.clone());
                format!("allocate {host} for {pool}")
            }
            Verb::Release { system_id, .. }
                if allocated.contains(&(Some(pool), Some(system_id))) =>
            {
                format!(
                    "release {} to redeploy it",
                    hostnames.get(system_id).unwrap_or(system_id)
                )
            }
            // MAAS has not chosen the machine yet.
            Verb::Deploy { system_id, .. } if system_id.is_empty() => {
                format!("deploy a new node for {pool}")
            }
            _ if node == "-" => format!("{verb} a node in {pool}"),
            _ => {
                let host = hosts.get(node).or_else(|| hostnames.get(node));
                let host = host.map_or(node, String::as_str);
                format!("{} {host}", verb.replace('_', " "))
            }
        };
    }

    for step in &mut plan.steps {
        step.actions.retain(|action| {
            let name = action.verb.name();
            !name.starts_with("record") && !BOOKKEEPING.contains(&name)
        });
    }
    plan.steps.retain(|step| !step.actions.is_empty());
    plan
}
