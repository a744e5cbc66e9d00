//! Checks that MAAS has enough deployable machines for the pools of a cluster.

use std::collections::BTreeMap;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{
    Code, Finding, Millis, Policy, PoolCapacity, PoolSpec, Strategy, arg, check_capacity,
};
use maas_client::VmHost;

use super::constraints::check_unsent_constraints;
use super::resources::pools_with_paths;
use super::{Check, CheckName};
use crate::inventory::MaasInventory;
use crate::inventory::vm_hosts::{host_meets_pool_constraints, is_vm_pool};
use crate::problem::Problem;
use crate::status::planning_input::EngineInput;

/// Returns an error if the pool at `path` lacks machines, or a warning if it lacks the spare that Expand First needs.
///
/// `scope` follows the name of the pool in the message if `pool` is only a part of it, such as ` in zone a`.
pub(crate) fn check_pool_capacity(
    (name, scope): (&str, &str),
    pool: &PoolSpec,
    found: &PoolCapacity,
    inventory: &MaasInventory,
    path: &str,
) -> Option<Problem> {
    let needs_spare = pool.strategy == Strategy::ExpandFirst && pool.size > 0;
    let mut finding = if found.missing() > 0 {
        let PoolCapacity {
            need, available, ..
        } = found;
        let message = format!(
            "not enough machines for pool \"{name}\"{scope}: need {need}, found {available}"
        );
        let mut finding = found.shortage(pool, format!("{path}/size"));
        finding.message = message;
        finding.arg("missing", found.missing())
    } else if needs_spare && found.spare == 0 {
        let message = format!(
            "pool \"{name}\"{scope} has no spare machine, so a rolling update would wait for one"
        );
        let mut finding = Finding::new(Code::NoSpare, format!("{path}/rolling_update"), message);
        finding.args = found.args(pool);
        finding.hint("add a matching machine, or set `rolling_update: contract_first`")
    } else {
        return None;
    };

    if is_vm_pool(pool) {
        // Physical machines are irrelevant to a pool of VMs.
        finding.args.set(arg::EXCLUDED_BY, BTreeMap::new());
    }

    let problem = Problem::from(finding).with_arg(arg::POOL, name);
    if !is_vm_pool(pool) {
        let note = if problem.is_error() {
            inventory.vm_composition_note(pool)
        } else {
            None
        };
        return Some(problem.with_evidence("note", note.unwrap_or_default()));
    }

    let hosts = inventory
        .vm_hosts
        .iter()
        .map(|host| describe_vm_host(host, pool, inventory));
    let problem = hosts.fold(problem, |problem, host| {
        problem.with_evidence("VM host", host)
    });
    Some(problem.hint("add VM hosts by creating a cluster with `vm_hosts: true`"))
}

/// Checks that each pool has enough machines, including a spare for Expand First.
pub(crate) fn check_machines(
    document: &ClusterDocument,
    inventory: &MaasInventory,
    policy: &Policy,
    now_ms: Millis,
) -> Check {
    const NAME: CheckName = CheckName::Machines;
    let machines = match &inventory.machines {
        Ok(machines) => machines,
        Err(error) => return Check::from_error(NAME, "cannot be read", error),
    };

    let plan = document.plan();
    let parts = EngineInput {
        machines: Some(machines.clone()),
        ..EngineInput::default()
    };
    let report = check_capacity(&plan, &parts.into_planner_state(now_ms, policy));

    let mut problems = Vec::new();
    for ((path, pool), found) in pools_with_paths(&plan).into_iter().zip(&report.pools) {
        problems.extend(check_pool_capacity(
            (&pool.id, ""),
            pool,
            found,
            inventory,
            &path,
        ));
    }
    problems.extend(check_unsent_constraints(&plan, machines, |pool| {
        pool.size > 0
    }));
    problems.extend(undeployable_warnings(inventory));

    let pools = report.pools.iter();
    let pools = pools.map(|capacity| {
        format!(
            "{}: need {}, found {}",
            capacity.pool, capacity.need, capacity.fitting
        )
    });
    Check::new(NAME, pools.collect::<Vec<_>>().join("; "), problems)
}

pub(crate) fn undeployable_warnings(inventory: &MaasInventory) -> impl Iterator<Item = Problem> {
    inventory.undeployable.iter().map(|(hostname, reasons)| {
        let message = format!("{hostname} is Ready and may be allocated, but cannot be deployed");
        let hint = "repair the machine, or exclude it with a tag or a resource pool";
        let problem = Problem::new(Code::MachineUnfit, "", message)
            .with_evidence("reason", reasons)
            .hint(hint);
        problem.with_arg(arg::MACHINE, hostname.clone())
    })
}

fn describe_vm_host(host: &VmHost, pool: &PoolSpec, inventory: &MaasInventory) -> String {
    let machine = host.host.as_ref().and_then(|node| node.system_id.as_ref());
    let reason = match machine {
        None => "does not run on a MAAS machine".to_owned(),
        _ if !inventory.usable_vm_host_ids.contains(&host.id) => {
            "is not deployed, is powered off, or is in maintenance".to_owned()
        }
        _ if !host_meets_pool_constraints(host, pool) => {
            "is in another resource pool or zone, or lacks a tag".to_owned()
        }
        _ => {
            let available = &host.available;
            format!(
                "has {} CPUs and {} MiB memory free",
                available.cores, available.memory
            )
        }
    };
    format!("{} {reason}", host.name)
}
