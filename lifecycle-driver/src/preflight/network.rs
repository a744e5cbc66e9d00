//! Checks a cluster's address ranges against the subnets in MAAS.

use lifecycle_core::spec::{ClusterDocument, document_path};
use lifecycle_core::{Code, NetworkInput, NetworkOwner, Policy, plan_network};

use super::{Check, CheckName};
use crate::inventory::MaasInventory;
use crate::problem::Problem;

/// Checks the address plan. Without an inventory, checks only the document.
pub(crate) fn check_network(
    document: &ClusterDocument,
    inventory: Option<&MaasInventory>,
    policy: &Policy,
) -> (Check, Option<NetworkOwner>) {
    const NAME: CheckName = CheckName::Network;
    let subnets = match inventory.map(|inventory| &inventory.subnets) {
        Some(Ok(subnets)) => subnets.clone(),
        Some(Err(error)) => return (Check::from_error(NAME, "cannot be read", error), None),
        None => Vec::new(),
    };

    let plan = document.plan();
    let mut problems = Vec::new();
    let mut known = subnets.iter();
    let subnet = known.find(|subnet| Some(&subnet.id) == plan.network.subnet.as_ref());
    let free = subnet.map(|subnet| subnet.free_ips);
    if let (Some(cidr), Some(_), None) = (document.network.machine_subnet, inventory, subnet) {
        let names: Vec<String> = subnets
            .iter()
            .map(|subnet| subnet.cidr.to_string())
            .collect();
        let message = format!("subnet {cidr} does not exist in MAAS");
        let hint = format!("use one of: {}", names.join(", "));
        problems.push(Problem::new(Code::NotFound, "/network/machine_subnet", message).hint(hint));
    }

    let mut input = NetworkInput::default();
    input.desired.clusters = vec![plan];
    input.subnets = subnets;
    input.policy = policy.clone();
    let planned = plan_network(&input);
    for mut finding in planned.findings {
        finding.path = document_path(&finding.path);
        let problem = Problem::from(finding);
        if !problems.contains(&problem) {
            problems.push(problem);
        }
    }

    let owner = planned.owners.get(&document.name).copied();
    let mut summary = owner.map_or_else(String::new, |owner| {
        format!(
            "{} needed, {} during a rolling update",
            owner.steady, owner.peak
        )
    });
    if let (Some(free), Some(cidr)) = (free, document.network.machine_subnet) {
        summary = format!("{summary}; {free} free in {cidr}");
    }

    if inventory.is_none() && problems.is_empty() {
        let reason = format!("{summary}; subnets not checked without MAAS");
        return (Check::skipped(NAME, &reason), owner);
    }
    (Check::new(NAME, summary, problems), owner)
}
