//! Tests the main MAAS client calls against a region, cleans up, and prints each result.
//!
//! Reads `MAAS_URL` and `MAAS_API_KEY`. Changes a machine only if you select it with `--machine node01` or `--with-tag
//! spare` (the first Ready match). Temporary resources are named `palette-maas-live-…`.

use std::{process::ExitCode, time::Duration};

use clap::Parser;
use lifecycle_driver::doctor::{Calls, read_maas};
use maas_client::{
    Client, CreateIpRange, CreateSubnet, CreateTag, CreateVlan, CreateZone, DeployOptions, Error,
    FabricOptions, IpRangeType, Machine, MachineFilter, NodeStatus, ReleaseOptions,
    ReserveIpAddress, UpdateTagNodes, UpdateZone, WaitOptions,
};

/// Test the main API calls against the region in `MAAS_URL` and `MAAS_API_KEY`
#[derive(Parser)]
struct Arguments {
    /// Hostname of a Ready machine to deploy and release
    #[arg(long)]
    machine: Option<String>,
    /// Deploy and release the first Ready machine that has this tag
    #[arg(long)]
    with_tag: Option<String>,
    /// OS release to deploy [default: the region's default]
    #[arg(long)]
    series: Option<String>,
    /// CIDR of a temporary subnet to create and delete
    #[arg(long, default_value = "198.51.100.0/24")]
    network: String,
}

async fn test_zones_pools_and_domains(maas: &Client, name: &str, table: &mut Calls) {
    let zones = maas.zones();
    if let Some(zone) = table
        .make("zones.create", zones.create(name, &CreateZone::new()))
        .await
    {
        let change = UpdateZone::new().description("temporary");
        table
            .make("zones.update", zones.update(&zone.name, &change))
            .await;
        table.make("zones.delete", zones.delete(&zone.name)).await;
    }

    let pools = maas.resource_pools();
    let options = Default::default();
    if let Some(pool) = table
        .make("resource_pools.create", pools.create(name, &options))
        .await
    {
        table
            .make("resource_pools.delete", pools.delete(pool.id))
            .await;
    }

    let domains = maas.domains();
    let domain = format!("{name}.test");
    let options = Default::default();
    if let Some(domain) = table
        .make("domains.create", domains.create(&domain, &options))
        .await
    {
        table.make("domains.delete", domains.delete(&domain)).await;
    }
}

async fn test_networking(maas: &Client, name: &str, network: &str, table: &mut Calls) {
    let fabrics = maas.fabrics();
    let options = FabricOptions::new().name(name);
    let Some(fabric) = table.make("fabrics.create", fabrics.create(&options)).await else {
        return;
    };

    let vlans = maas.vlans(&fabric);
    let options = CreateVlan::new().name(name);
    if let Some(vlan) = table
        .make("vlans.create", vlans.create(220, &options))
        .await
    {
        let subnets = maas.subnets();
        let options = CreateSubnet::new().name(name).vlan(vlan.id);
        if let Some(subnet) = table
            .make("subnets.create", subnets.create(network, &options))
            .await
        {
            let of_subnet = ReserveIpAddress::new().subnet(network);
            let addresses = maas.ip_addresses();
            let reserved = table
                .make("ip_addresses.reserve", addresses.reserve(&of_subnet))
                .await;
            if let Some(ip) = reserved.and_then(|address| address.ip) {
                let options = Default::default();
                table
                    .make("ip_addresses.release", addresses.release(&ip, &options))
                    .await;
            }

            let statistics = subnets.statistics(&subnet);
            if let Some(statistics) = table.make("subnets.statistics", statistics).await {
                let last = &statistics.last_address;
                let options = CreateIpRange::new().subnet(subnet.id);
                let ranges = maas.ip_ranges();
                let range = ranges.create(IpRangeType::Reserved, last, last, &options);
                if let Some(range) = table.make("ip_ranges.create", range).await {
                    table
                        .make("ip_ranges.delete", ranges.delete(range.id))
                        .await;
                }
            }

            table
                .make("subnets.delete", subnets.delete(&subnet, None))
                .await;
        }
        table.make("vlans.delete", vlans.delete(vlan.vid)).await;
    }

    table.make("fabrics.delete", fabrics.delete(&fabric)).await;
}

/// Returns the machine that the arguments allow the test to deploy, if any.
async fn select_machine(maas: &Client, arguments: &Arguments) -> Result<Option<Machine>, Error> {
    if let Some(name) = &arguments.machine {
        return maas.machines().find(name).await.map(Some);
    }
    let Some(tag) = &arguments.with_tag else {
        return Ok(None);
    };
    let ready = MachineFilter::new()
        .tags(tag.as_str())
        .status(NodeStatus::Ready);
    Ok(maas
        .machines()
        .list(&ready)
        .await?
        .into_items()
        .into_iter()
        .next())
}

async fn test_machine(
    maas: &Client,
    name: &str,
    machine: &Machine,
    series: Option<&String>,
    table: &mut Calls,
) {
    let handle = maas.machine(machine);
    let tags = maas.tags();
    if table
        .make("tags.create", tags.create(name, &CreateTag::new()))
        .await
        .is_some()
    {
        let add = UpdateTagNodes::new().add(&machine.system_id);
        table
            .make("tags.update_nodes", tags.update_nodes(name, &add))
            .await;
        table.make("tags.delete", tags.delete(name)).await;
    }

    table
        .make("machine.query_power_state", handle.query_power_state())
        .await;
    if let Some(description) = table
        .make("machine.description", handle.description())
        .await
    {
        table.make("machine.plan", handle.plan(&description)).await;
        table
            .make("machine.apply", handle.apply(&description))
            .await;
    }

    let mut options = DeployOptions::new().agent_name(name);
    options.distro_series = series.cloned();
    let wait = WaitOptions::new().timeout(Duration::from_secs(3600));
    if table
        .make("machine.deploy", handle.deploy(&options))
        .await
        .is_some()
    {
        if table
            .make("machine.wait_deployed", handle.wait_deployed(&wait))
            .await
            .is_some()
        {
            table.make("machine.lock", handle.lock(None)).await;
            table.make("machine.unlock", handle.unlock(None)).await;
        }

        let release = ReleaseOptions::new().comment("released by the palette-maas client test");
        table
            .make("machine.release", handle.release(&release))
            .await;
        table
            .make("machine.wait_released", handle.wait_released(&wait))
            .await;
    }
}

async fn run(arguments: &Arguments) -> Result<Calls, Error> {
    let maas = Client::from_env()?;
    let mut table = examples::table();
    let name = format!("palette-maas-live-{}", std::process::id());
    read_maas(&maas, &mut table).await;
    if table.is_cut_off() {
        return Ok(table);
    }

    let version = maas.version().await?;
    let user = maas.whoami().await?;
    println!(
        "MAAS {} at {}, as {}",
        version.version,
        maas.base_url(),
        user.username
    );

    if user.is_superuser {
        test_zones_pools_and_domains(&maas, &name, &mut table).await;
        test_networking(&maas, &name, &arguments.network, &mut table).await;
    } else {
        println!("skipping create and delete calls: the user is not an admin");
    }

    match select_machine(&maas, arguments).await? {
        Some(found) if found.status == NodeStatus::Ready => {
            test_machine(&maas, &name, &found, arguments.series.as_ref(), &mut table).await;
        }
        Some(found) => println!("skipping {}: it is {}", found.hostname, found.status_name),
        None => println!("skipping machine calls: pass --machine to test them"),
    }
    Ok(table)
}

#[tokio::main]
async fn main() -> ExitCode {
    match run(&Arguments::parse()).await {
        Ok(table) => ExitCode::from(u8::from(!examples::end(&table))),
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}
