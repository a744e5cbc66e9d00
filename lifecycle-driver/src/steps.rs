//! A plan's steps in words that people use.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Plan, Verb};
use maas_client::{Client, MachineFilter};
use sdk_transport::Error;

use crate::facts::maas::list_machines_by;

/// What only the planner needs to know of.
const BOOKKEEPING: [&str; 4] = [
    "apply_in_place",
    "delete_node_object",
    "attach_endpoint",
    "detach_endpoint",
];

/// The same plan for people: each action is a sentence with the host names that they know, and bookkeeping is left out.
///
/// # Errors
/// Those of the client of MAAS, which knows the host names.
pub(crate) async fn describe_plan(plan: &Plan, maas: &Client) -> Result<Plan, Error> {
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let ids = actions.clone().filter_map(|action| action.verb.system_id());
    let mut ids: BTreeSet<&str> = ids.filter(|id| !id.is_empty()).collect();
    if !ids.is_empty() {
        // The nodes of machine pools are called by the ids of their machines.
        ids.extend(actions.filter_map(|action| action.id.split('/').nth(2)));
    }
    let ids: Vec<String> = ids.into_iter().map(str::to_owned).collect();
    let machines = list_machines_by(MachineFilter::system_id, &ids, maas).await?;
    let hostnames = machines.into_iter().map(|it| (it.system_id, it.hostname));
    Ok(describe_actions(plan, &hostnames.collect()))
}

/// `hostnames` are known by system ids, and by the names of nodes that are there.
pub(crate) fn describe_actions(plan: &Plan, hostnames: &BTreeMap<String, String>) -> Plan {
    let mut plan = plan.clone();
    let mut hosts = BTreeMap::new();
    for action in plan.steps.iter_mut().flat_map(|step| &mut step.actions) {
        let parts: Vec<String> = action.id.split('/').map(str::to_owned).collect();
        let [_, pool, node, verb] = parts.as_slice() else {
            continue;
        };
        action.id = match &action.verb {
            Verb::Allocate { system_id, .. } => {
                let host = hostnames.get(system_id).unwrap_or(system_id);
                hosts.insert(node.clone(), host.clone());
                format!("allocate {host} for {pool}")
            }
            // Which machine MAAS will give, nobody knows.
            Verb::Deploy { system_id, .. } if system_id.is_empty() => {
                format!("deploy a new node for {pool}")
            }
            _ if node == "-" => format!("{verb} a node of {pool}"),
            _ => {
                let host = hosts.get(node).or_else(|| hostnames.get(node));
                let host = host.unwrap_or(node);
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
