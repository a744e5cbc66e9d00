//! Preflight checks of a cluster document against the MAAS inventory.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::{ClusterDocument, document_path};
use lifecycle_core::{
    Code, Desired, Finding, Machine, ManagedBy, Millis, NetworkInput, NetworkOwner, Policy,
    PoolCapacity, PoolSpec, Strategy, arg, check_capacity, plan_network,
};
use maas_client::VmHost;

use super::{Check, CheckName};
use crate::inventory::MaasInventory;
use crate::inventory::vm_hosts::{host_meets_pool_constraints, is_vm_pool};
use crate::problem::{Problem, did_you_mean_hint};
use crate::status::planning_input::EngineInput;

pub(crate) fn skipped_maas_checks() -> [Check; 4] {
    use CheckName::{Domain, Image, Machines, Placement};
    [Domain, Image, Placement, Machines]
        .map(|name| Check::skipped(name, "could not connect to MAAS"))
}

pub(crate) fn check_referenced_resources(
    document: &ClusterDocument,
    inventory: &MaasInventory,
) -> [Check; 3] {
    [check_domain, check_image, check_zone_and_pool].map(|check| check(document, inventory))
}

pub(crate) fn check_domain(document: &ClusterDocument, inventory: &MaasInventory) -> Check {
    const NAME: CheckName = CheckName::Domain;
    match &inventory.domains {
        Err(error) => Check::from_error(NAME, "cannot be read", error),
        Ok(domains) if domains.contains(&document.domain) => Check::passed(NAME, &document.domain),
        Ok(domains) => {
            let message = format!("DNS domain \"{}\" does not exist in MAAS", document.domain);
            let hint = did_you_mean_hint(&document.domain, domains.iter().map(String::as_str));
            let problem = Problem::new(Code::NotFound, "/domain", message).hint(hint);
            Check::failed(NAME, "not found", problem)
        }
    }
}

fn check_image(document: &ClusterDocument, inventory: &MaasInventory) -> Check {
    const NAME: CheckName = CheckName::Image;
    let Some(wanted) = &document.image else {
        return Check::skipped(
            NAME,
            "`image` is not set, so the cluster profile's OS pack selects it",
        );
    };
    let images = match &inventory.images {
        Ok(images) => images,
        Err(error) => return Check::from_error(NAME, "cannot be read", error),
    };

    let mut arches = BTreeSet::new();
    for arch in document
        .plan()
        .pools()
        .filter_map(|pool| pool.arch.as_ref())
    {
        let is_arm = arch.starts_with("arm64");
        arches.insert(if is_arm { "arm64" } else { "amd64" });
    }

    let mut problems = Vec::new();
    for arch in &arches {
        let known = images.iter().filter(|image| image.arch == *arch);
        if !known.clone().any(|image| image.has_name(wanted)) {
            let message = format!("image \"{wanted}\" is not available in MAAS for {arch}");
            let hint = did_you_mean_hint(wanted, known.map(|image| image.name.as_str()));
            problems.push(Problem::new(Code::NotFound, "/image", message).hint(hint));
        }
    }

    if !problems.is_empty() {
        return Check::new(NAME, "not found", problems);
    }
    let arches = arches.into_iter().collect::<Vec<_>>().join(", ");
    Check::passed(NAME, format!("{wanted} for {arches}"))
}

pub(crate) fn check_zone_and_pool(document: &ClusterDocument, inventory: &MaasInventory) -> Check {
    const NAME: CheckName = CheckName::Placement;
    let (zones, pools) = match (&inventory.zones, &inventory.pools) {
        (Ok(zones), Ok(pools)) => (zones, pools),
        (Err(error), _) | (_, Err(error)) => {
            return Check::from_error(NAME, "cannot be read", error);
        }
    };

    let mut problems = Vec::new();
    let plan = document.plan();
    for (path, pool) in pools_with_paths(&plan) {
        if !pool.resource_pool.is_empty() && !pools.contains(&pool.resource_pool) {
            let message = format!(
                "resource pool \"{}\" does not exist in MAAS",
                pool.resource_pool
            );
            let hint = did_you_mean_hint(&pool.resource_pool, pools.iter().map(String::as_str));
            let place = format!("{path}/machines/resource_pool");
            problems.push(Problem::new(Code::NotFound, place, message).hint(hint));
        }

        let named = pool.azs.iter().enumerate();
        for (index, zone) in named.filter(|(_, zone)| !zones.contains(zone)) {
            let place = format!("{path}/machines/availability_zones/{index}");
            let problem = Problem::new(
                Code::AzUnknown,
                place,
                format!("zone \"{zone}\" does not exist in MAAS"),
            );
            let hint = did_you_mean_hint(zone, zones.iter().map(String::as_str));
            problems.push(problem.hint(hint).arg("zone", zone.clone()));
        }
    }

    if !problems.is_empty() {
        return Check::new(NAME, "not found", problems);
    }
    Check::passed(NAME, "all zones and resource pools exist")
}

pub(crate) fn pools_with_paths(plan: &lifecycle_core::ClusterSpec) -> Vec<(String, &PoolSpec)> {
    let control_plane = plan.control_plane.iter();
    let control_plane = control_plane.map(|pool| ("/control_plane".to_owned(), pool));
    let workers = plan.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| (format!("/workers/{index}"), pool));
    control_plane.chain(workers).collect()
}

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
        let finding = found.shortage(pool, format!("{path}/size"));
        Finding { message, ..finding }.arg("missing", found.missing())
    } else if needs_spare && found.spare == 0 {
        let message = format!(
            "pool \"{name}\"{scope} has no spare machine, so a rolling update would wait for one"
        );
        let finding = Finding::new(Code::NoSpare, format!("{path}/rolling_update"), message);
        Finding {
            args: found.args(pool),
            ..finding
        }
        .hint("add a matching machine, or set `rolling_update: contract_first`")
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
    problems.extend(ignored_constraint_warnings(document, machines));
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

/// Returns the machines that MAAS may choose. Palette and the provider send neither disk size nor architecture.
pub(crate) fn machines_matching_sent_constraints<'m>(
    pool: &PoolSpec,
    machines: &'m [Machine],
) -> impl Iterator<Item = &'m Machine> + Clone + use<'m> {
    let sent = without_unsent_constraints(pool);
    machines.iter().filter(move |machine| machine.fits(&sent))
}

fn without_unsent_constraints(pool: &PoolSpec) -> PoolSpec {
    PoolSpec {
        min_disk_gb: 0,
        arch: None,
        ..pool.clone()
    }
}

/// Returns the constraints that reach MAAS with every version of Palette or of the Cluster API provider.
pub(crate) fn least_sent_constraints(pool: &PoolSpec, managed_by: ManagedBy) -> PoolSpec {
    let mut sent = without_unsent_constraints(pool);
    // Palette before 4.9.14 sends only the last tag to MAAS.
    if managed_by != ManagedBy::ClusterApi {
        sent.tags = pool.tags.last().cloned().into_iter().collect();
    }
    sent
}

/// Warns about constraints that Palette and the Cluster API provider do not send to MAAS, if this could select a wrong
/// machine.
pub(crate) fn ignored_constraint_warnings(
    document: &ClusterDocument,
    machines: &[Machine],
) -> Vec<Problem> {
    let chooser = match document.managed_by {
        ManagedBy::Engine => return Vec::new(),
        ManagedBy::Palette => "Palette",
        ManagedBy::ClusterApi => "the Cluster API provider",
    };

    let plan = document.plan();
    let mut problems = Vec::new();
    let mut warn = |pool: &PoolSpec, path: String, message: String, reason: &str, hint: &str| {
        let problem = Problem::new(Code::Unsupported, path, message)
            .with_evidence("reason", reason)
            .hint(hint);
        problems.push(problem.with_arg(arg::POOL, pool.id.clone()).into_warning());
    };

    let pools = pools_with_paths(&plan).into_iter();
    for (path, pool) in pools.filter(|(_, pool)| !is_vm_pool(pool)) {
        let fitting = machines_matching_sent_constraints(pool, machines);
        let is_small =
            |machine: &&Machine| machine.disk_gb.first().copied().unwrap_or(0) < pool.min_disk_gb;
        let is_other =
            |machine: &&Machine| pool.arch.as_ref().is_some_and(|arch| *arch != machine.arch);
        let small: Vec<_> = fitting.clone().filter(is_small).collect();
        let other: Vec<_> = fitting.filter(is_other).collect();

        for (field, machines) in [("min_disk_gb", small), ("arch", other)] {
            let machines = match &*machines {
                [] => continue,
                [only] => only.hostname.clone(),
                [first, second] => format!("{} or {}", first.hostname, second.hostname),
                [first, others @ ..] => format!("{} or {} others", first.hostname, others.len()),
            };
            let message = format!(
                "pool \"{}\" may be allocated {machines} despite `{field}`",
                pool.id
            );
            let reason = format!(
                "{chooser} selects machines only by CPU, memory, zone, resource pool and tags"
            );
            let hint = "tag the suitable machines in MAAS, and add that tag to `machines.tags`";
            warn(
                pool,
                format!("{path}/machines/{field}"),
                message,
                &reason,
                hint,
            );
        }

        if let (ManagedBy::Palette, [_, .., last]) = (document.managed_by, pool.tags.as_slice()) {
            let message = format!(
                "pool \"{}\" may be allocated machines that have only the tag \"{last}\"",
                pool.id
            );
            let reason = "Palette before 4.9.14 sends only the last tag to MAAS";
            let hint = "list the most important tag last, or use a single tag";
            warn(pool, format!("{path}/machines/tags"), message, reason, hint);
        }
    }

    problems
}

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

    let desired = Desired {
        clusters: vec![plan],
        ..Desired::default()
    };
    let planned = plan_network(&NetworkInput {
        desired,
        subnets,
        policy: policy.clone(),
    });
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
