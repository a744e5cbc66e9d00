//! Preflight checks against MAAS. The provider validates nothing before it allocates, and retries failures forever.

use cluster_api::Options;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::{
    ClusterSpec, Code, MachineStatus, ManagedBy, PoolSpec, Power, World, arg,
    check_capacity_by_zone,
};
use maas_client::rights::{Right, Rights};
use sdk_transport::Error;

use crate::deletion::cluster_of_api_server_dns_name;
use crate::holders::list_held_machines;
use crate::inventory::forecast::Forecast;
use crate::inventory::reservations::check_protected_for_creation;
use crate::inventory::vm_hosts::is_vm_pool;
use crate::inventory::{MaasInventory, check_in_memory_support};
use crate::preflight::capacity::check_pool_capacity;
use crate::preflight::capacity::undeployable_warnings;
use crate::preflight::constraints::check_unsent_constraints;
use crate::preflight::{failed_login_checks, resources};
use crate::{Check, CheckName, Preflight, Problem};

/// Checks that MAAS has what a Cluster API cluster needs: the image, free machines, zones, resource pools, the domain
/// and an admin API key. Changes nothing and never fails: errors become findings.
pub async fn check(
    client: &maas_client::Client,
    document: &ClusterDocument,
    positions: &Positions,
) -> Preflight {
    let (forecast, policy) = Default::default();
    let (preflight, _) = check_inventory(client, document, positions, &forecast, &policy).await;
    if !preflight.ok
        && Box::pin(has_api_server(client, document))
            .await
            .unwrap_or(false)
    {
        return preflight.for_existing_cluster();
    }
    preflight
}

/// Whether the cluster's DNS record points to a machine in use. A record alone can be left from a deleted cluster.
async fn has_api_server(
    client: &maas_client::Client,
    document: &ClusterDocument,
) -> Result<bool, Error> {
    let filter = maas_client::DnsResourceFilter::new().domain(&document.domain);
    let mut records = client.dns_resources().list(&filter).await?.complete()?;
    records.retain(|record| cluster_of_api_server_dns_name(&record.fqdn) == Some(&document.name));
    if records.is_empty() {
        return Ok(false);
    }

    let machines = list_held_machines(client).await?;
    let mut addresses = records
        .iter()
        .flat_map(|record| &record.ip_addresses)
        .flat_map(|address| &address.ip);
    Ok(addresses.any(|address| {
        machines
            .iter()
            .any(|machine| machine.ip_addresses.contains(address))
    }))
}

/// Also returns the inventory, if MAAS could be read.
pub(super) async fn check_inventory(
    client: &maas_client::Client,
    document: &ClusterDocument,
    positions: &Positions,
    forecast: &Forecast,
    policy: &lifecycle_core::Policy,
) -> (Preflight, Option<MaasInventory>) {
    let mut document = document.clone();
    document.managed_by = ManagedBy::ClusterApi;
    // The provider treats a name without an OS prefix as a custom image.
    if let Some(image) = document.image.as_mut().filter(|image| !image.contains('/')) {
        image.insert_str(0, "custom/");
    }

    let mut checks = vec![check_manifest_conversion(&document)];
    let inventory = MaasInventory::fetch(client, &document, forecast).await;
    match &inventory {
        Ok(inventory) => {
            checks.push(check_maas_key_is_admin(client, inventory).await);
            checks.extend(resources::check_referenced_resources(&document, inventory));
            let now_ms = client.clock().now().as_millisecond();
            checks.push(check_machines(&document, inventory, policy, now_ms));
        }
        Err(error) => {
            let server = CheckName::MaasServer;
            let key = CheckName::MaasKey;
            checks.extend(failed_login_checks(server, key, error));
            checks.extend(resources::skipped_maas_checks());
        }
    }

    let preflight = Preflight::from_checks(checks, None).with_line_numbers(positions);
    (preflight, inventory.ok())
}

/// Checks that the document converts to manifests. Omitted fields are reported when the manifests are rendered.
fn check_manifest_conversion(document: &ClusterDocument) -> Check {
    let mut document = document.clone();
    document.addons.clear();
    let refused =
        cluster_api::manifests(&document, &Options::new().without_creation_checks()).err();
    let problems = refused.into_iter().flat_map(|refused| refused.findings);
    let pools = match document.workers.len() {
        0 => "1 pool".to_owned(),
        workers => format!("{} pools", workers + 1),
    };
    Check::new(
        CheckName::Document,
        format!("{}: {pools}", document.name),
        problems.map(Problem::from).collect(),
    )
}

async fn check_maas_key_is_admin(client: &maas_client::Client, inventory: &MaasInventory) -> Check {
    let lacks_right = async {
        Rights::of(client, inventory.user.clone())
            .await?
            .lacks(Right::EditGlobalEntities, None)
            .await
    };
    if !lacks_right.await.unwrap_or(false) {
        return Check::passed(CheckName::MaasKey, inventory.describe_user());
    }
    let message = format!(
        "MAAS user \"{}\" is not an admin, so Cluster API cannot create the cluster's DNS record",
        inventory.user.username
    );
    let hint =
        "use an admin API key, both here and in the Secret `capmaas-manager-bootstrap-credentials`";
    let problem = Problem::new(Code::ForbiddenRole, "", message).hint(hint);
    Check::failed(CheckName::MaasKey, inventory.describe_user(), problem)
}

/// Returns the specification without the constraints that the provider ignores, such as architecture.
fn to_provider_spec(document: &ClusterDocument) -> ClusterSpec {
    let mut spec = document.plan();
    spec.managed_by = ManagedBy::ClusterApi;
    for pool in spec.control_plane.iter_mut().chain(&mut spec.workers) {
        if !is_vm_pool(pool) {
            pool.min_disk_gb = 0;
        }
        pool.arch = None;
        pool.spread_by = None;
    }
    spec
}

fn zone_suffix(part: &PoolSpec) -> String {
    let zone = part.azs.first();
    zone.map_or_else(String::new, |zone| format!(" in zone {zone}"))
}

fn check_machines(
    document: &ClusterDocument,
    inventory: &MaasInventory,
    policy: &lifecycle_core::Policy,
    now_ms: i64,
) -> Check {
    const NAME: CheckName = CheckName::Machines;
    let machines = match &inventory.machines {
        Ok(machines) => machines,
        Err(error) => return Check::from_error(NAME, "cannot be read", error),
    };

    let mut world = World::new(now_ms);
    world.observed.as_of_ms = now_ms;
    world.observed.machines.clone_from(machines);
    let sent = to_provider_spec(document);
    let parts = check_capacity_by_zone(&sent, &world);

    let mut problems = Vec::new();
    for (path, pool) in resources::pools_with_paths(&sent) {
        let own = parts.iter().filter(|(part, _)| part.id == pool.id);
        problems.extend(own.filter_map(|(part, found)| {
            let name = (&*pool.id, &*zone_suffix(part));
            check_pool_capacity(name, part, found, inventory, &path)
        }));
    }
    let mut spec = document.plan();
    spec.managed_by = lifecycle_core::ManagedBy::ClusterApi;
    problems.extend(check_protected_for_creation(&spec, inventory, policy));
    problems.extend(check_unsent_constraints(
        &document.plan(),
        machines,
        |pool| pool.size > 0,
    ));

    let control_plane = &document.control_plane;
    let workers = document.workers.iter();
    let pools = workers.map(|pool| (&pool.name, pool.in_memory));
    let mut pools = pools.chain([(&control_plane.name, control_plane.in_memory)]);
    let in_memory_pool = pools.find(|(_, in_memory)| *in_memory);
    let too_old = in_memory_pool
        .and_then(|(pool, _)| check_in_memory_support(&inventory.version, pool).err());
    problems.extend(too_old.as_ref().map(Problem::from_error));

    problems.extend(undeployable_warnings(inventory));
    let unknown_power = machines.iter().filter(|machine| {
        machine.power == Power::Unknown
            && machine.status == MachineStatus::Ready
            && sent.pools().any(|pool| machine.fits(pool))
    });
    problems.extend(unknown_power.map(|machine| {
        let message = format!(
            "the power state of {} is unknown: if Cluster API allocates it, it will never become ready",
            machine.hostname
        );
        let hint = "configure the machine's power type in MAAS, or move it to another resource pool";
        Problem::new(Code::MachineUnfit, "", message)
            .hint(hint)
            .with_arg(arg::MACHINE, machine.hostname.clone())
    }));

    let summary = parts.iter().map(|(part, found)| {
        let need = found.need;
        let fitting = found.fitting;
        format!(
            "{}{}: need {need}, found {fitting}",
            part.id,
            zone_suffix(part)
        )
    });
    Check::new(NAME, summary.collect::<Vec<_>>().join("; "), problems)
}
