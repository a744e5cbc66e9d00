//! Checks that MAAS has the domain, image, zones and resource pools that a cluster document names.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, PoolSpec};

use super::{Check, CheckName};
use crate::inventory::MaasInventory;
use crate::inventory::images::incomplete_image_error;
use crate::problem::{Problem, did_you_mean_hint};

/// The summary of a check that was skipped because MAAS is unknown or unreachable.
pub(crate) const REQUIRES_MAAS: &str = "requires access to MAAS";

pub(crate) const ALL_PLACEMENTS_EXIST: &str = "all zones and resource pools exist";

pub(crate) fn skipped_maas_checks() -> [Check; 4] {
    use CheckName::{Domain, Image, Machines, Placement};
    [Domain, Image, Placement, Machines].map(|name| Check::skipped(name, REQUIRES_MAAS))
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

pub(crate) fn check_image(document: &ClusterDocument, inventory: &MaasInventory) -> Check {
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
        let known = images.available.iter().filter(|image| image.arch == *arch);
        if known.clone().any(|image| image.has_name(wanted)) {
            continue;
        }
        if images.incomplete.iter().any(|image| image.arch == *arch) {
            problems.push(
                incomplete_image_error(wanted, "/image").with_evidence("architecture", *arch),
            );
        } else {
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
        problems.extend(find_unknown_resource_pool(&path, pool, pools));
        problems.extend(find_unknown_zones(&path, pool, zones, |_| true));
    }

    if !problems.is_empty() {
        return Check::new(NAME, "not found", problems);
    }
    Check::passed(NAME, ALL_PLACEMENTS_EXIST)
}

/// `path` is the pool's place in the document.
pub(crate) fn find_unknown_resource_pool(
    path: &str,
    pool: &PoolSpec,
    known: &[String],
) -> Option<Problem> {
    let name = &pool.resource_pool;
    if name.is_empty() || known.contains(name) {
        return None;
    }
    let message = format!("resource pool \"{name}\" does not exist in MAAS");
    let hint = did_you_mean_hint(name, known.iter().map(String::as_str));
    let place = format!("{path}/machines/resource_pool");
    Some(Problem::new(Code::NotFound, place, message).hint(hint))
}

/// Checks those of the pool's zones that `counts` selects.
pub(crate) fn find_unknown_zones(
    path: &str,
    pool: &PoolSpec,
    known: &[String],
    counts: impl Fn(&String) -> bool,
) -> Vec<Problem> {
    let named = pool.azs.iter().enumerate();
    let unknown = named.filter(|(_, zone)| counts(zone) && !known.contains(zone));
    let problems = unknown.map(|(index, zone)| {
        let place = format!("{path}/machines/availability_zones/{index}");
        let message = format!("zone \"{zone}\" does not exist in MAAS");
        let hint = did_you_mean_hint(zone, known.iter().map(String::as_str));
        Problem::new(Code::AzUnknown, place, message)
            .hint(hint)
            .arg("zone", zone.clone())
    });
    problems.collect()
}

pub(crate) fn pools_with_paths(plan: &lifecycle_core::ClusterSpec) -> Vec<(String, &PoolSpec)> {
    let control_plane = plan.control_plane.iter();
    let control_plane = control_plane.map(|pool| ("/control_plane".to_owned(), pool));
    let workers = plan.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| (format!("/workers/{index}"), pool));
    control_plane.chain(workers).collect()
}
