//! The MAAS inventory: zones, resource pools, images, subnets and machines, and their conversion for the engine.

pub(crate) mod cache;
pub(crate) mod cluster_moves;

pub(crate) mod events;
pub(crate) mod forecast;
pub(crate) mod guests;
pub(crate) mod images;
pub(crate) mod region_erasure;
pub(crate) mod reservations;
pub(crate) mod sent_constraints;
pub(crate) mod usage;
pub(crate) mod visibility;
pub(crate) mod vm_hosts;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use ipnet::IpNet;
use lifecycle_core::spec::{ClusterDocument, subnet_id};
use lifecycle_core::{ClusterSpec, Machine, MachineStatus, Policy, PoolSpec, Power, Subnet};
use maas_client::compatibility::{Feature, ServerVersion};
use maas_client::{
    Client, DeployFacts, DeployOptions, MachineFilter, NodeStatus, PowerState, VmHost, url_batches,
};
use sdk_transport::{Error, ErrorKind, Message, Suggestion, message};
use serde::Deserialize;

use self::cache::MachineListCache;
use self::forecast::{Forecast, Listing};
use self::images::{Images, list_images};

use self::sent_constraints::least_sent_constraints;
use self::visibility::{may_hide_reserved_machines, user_sees_all_machines};
use self::vm_hosts::{
    check_boot_nic_can_be_bridged, host_meets_pool_constraints, is_replaced_by_vm, is_vm_pool,
    usable_vm_hosts, vms_that_fit_on_hosts,
};

use crate::problem::none_if_not_found;
use crate::reconcile::is_transient;
pub(crate) use machine_conversion::{convert_machine_status, machine_from_maas};

/// The MAAS resources that a cluster document can refer to. Each list holds its own read error.
#[derive(Debug)]
pub(crate) struct MaasInventory {
    pub(crate) user: maas_client::User,
    /// Whether the lists include the machines of other users.
    pub(crate) sees_all_machines: bool,
    /// Whether the document's pools could get a reserved machine that the lists omit.
    pub(crate) has_hidden_reservations: bool,
    pub(crate) version: String,
    pub(crate) zones: Result<Vec<String>, Error>,
    pub(crate) pools: Result<Vec<String>, Error>,
    pub(crate) domains: Result<Vec<String>, Error>,
    pub(crate) images: Result<Images, Error>,
    pub(crate) subnets: Result<Vec<Subnet>, Error>,
    pub(crate) machines: Result<Vec<Machine>, Error>,
    /// The subnets in which the free machines that fit the document's pools boot.
    pub(crate) boot_subnets: BTreeSet<IpNet>,
    /// The machines that are free or being released and have any tag, including those that cannot be deployed.
    pub(crate) tagged: Vec<Machine>,
    /// Hosts on which MAAS composes a VM if no machine is free.
    pub(crate) vm_hosts: Vec<VmHost>,
    /// Whether `vm_hosts` is empty because the API key may not list them.
    pub(crate) are_vm_hosts_denied: bool,
    /// The VM hosts that can compose VMs for the document's pools.
    pub(crate) usable_vm_host_ids: Vec<i64>,
    /// The hostnames of free machines that cannot be deployed, with the reason. They are omitted from `machines`.
    pub(crate) undeployable: Vec<(String, String)>,
}

impl MaasInventory {
    /// Counts the VMs that can be composed again, now that the cluster's nodes are known.
    pub(crate) fn exclude_replaced_vm_hosts(
        &mut self,
        spec: &ClusterSpec,
        node_pools: &BTreeMap<&str, &str>,
    ) {
        let mut hosts = self.vm_hosts.clone();
        hosts.retain(|host| {
            self.usable_vm_host_ids.contains(&host.id) && !is_replaced_by_vm(host, spec, node_pools)
        });
        if let Ok(machines) = &mut self.machines {
            machines.retain(|machine| machine.reservation.is_none());
            machines.extend(vms_that_fit_on_hosts(&hosts, spec));
        }
    }

    pub(crate) fn describe_user(&self) -> String {
        let role = if self.user.is_superuser {
            "administrator"
        } else {
            "user"
        };
        let name = &self.user.username;
        let version = &self.version;
        format!("valid for {role} {name} (MAAS {version})")
    }

    /// Reads the inventory. Fails if MAAS is unreachable or rejects the API key. A list that cannot be read holds its
    /// error.
    pub(crate) async fn fetch(
        maas: &maas_client::Client,
        document: &ClusterDocument,
        forecast: &Forecast,
    ) -> Result<Self, Error> {
        Self::fetch_cached(maas, document, &MachineListCache::default(), forecast).await
    }

    pub(crate) async fn fetch_cached(
        maas: &maas_client::Client,
        document: &ClusterDocument,
        cache: &MachineListCache,
        forecast: &Forecast,
    ) -> Result<Self, Error> {
        let version = maas.version().await?.version;
        let user = maas.whoami().await?;
        let sees_all_machines = user_sees_all_machines(maas, &user).await?;
        let wanted = Vec::from_iter(document.image.as_deref());
        let (zones, pools, domains, images, subnets, vm_hosts) = tokio::join!(
            list_zones(maas),
            list_resource_pools(maas),
            list_domains(maas),
            list_images(maas, &wanted),
            list_subnets(maas, document),
            vm_hosts::list_vm_hosts(maas),
        );

        let known_pools: &[String] = pools.as_deref().unwrap_or_default();
        let plan = document.plan();
        let has_hidden_reservations =
            !sees_all_machines && Box::pin(may_hide_reserved_machines(maas, &plan)).await?;
        let listed = list_resource_pool_machines(maas, &plan, known_pools, cache, forecast).await;
        let tagged = listed.iter().flatten();
        let tagged = tagged.filter(|machine| {
            !machine.tag_names.is_empty()
                && may_be_allocated(convert_machine_status(machine.status))
        });
        let tagged = tagged.map(|machine| machine_from_maas(machine)).collect();

        let boot_subnets = find_boot_subnets(&plan, listed.as_deref().unwrap_or_default());
        let undeployable = match &listed {
            Ok(machines) => find_undeployable_machines(maas, document, machines).await?,
            Err(_) => Vec::new(),
        };
        let is_deployable = |hostname: &str| undeployable.iter().all(|(name, _)| name != hostname);
        let mut machines = listed.map(|machines| {
            let deployable = machines
                .iter()
                .filter(|machine| is_deployable(&machine.hostname));
            deployable
                .map(|machine| to_pool_candidate(machine))
                .collect::<Vec<_>>()
        });

        let needs_hosts = document.vm_hosts || plan.pools().any(is_vm_pool);
        let are_vm_hosts_denied = vm_hosts
            .as_ref()
            .is_err_and(|error| error.kind() == ErrorKind::Forbidden);
        let vm_hosts = match vm_hosts {
            Ok(hosts) => hosts,
            // Not every user may list VM hosts, and MAAS 4 has removed them.
            Err(error) => {
                if needs_hosts || is_transient(&error) {
                    machines = Err(error);
                }
                Vec::new()
            }
        };

        let mut hosts = Vec::new();
        if let Ok(machines) = &mut machines
            && plan.pools().any(is_vm_pool)
        {
            hosts = usable_vm_hosts(maas, &vm_hosts).await?;
            machines.extend(vms_that_fit_on_hosts(&hosts, &plan));
        }

        Ok(Self {
            user,
            sees_all_machines,
            has_hidden_reservations,
            version,
            zones,
            pools,
            domains,
            images,
            subnets,
            machines,
            boot_subnets,
            tagged,
            vm_hosts,
            are_vm_hosts_denied,
            usable_vm_host_ids: hosts.iter().map(|host| host.id).collect(),
            undeployable,
        })
    }

    /// Returns a note if MAAS would compose VMs for a pool that lacks free machines.
    ///
    /// An allocation by constraints composes a VM on any host with capacity, regardless of the resource pool
    /// (`get_allocated_composed_machine` in MAAS 3.7).
    pub(crate) fn vm_composition_note(&self, pool: &PoolSpec) -> Option<Message> {
        let mut in_any_resource_pool = pool.clone();
        in_any_resource_pool.resource_pool = String::new();
        let has_room = |host: &&VmHost| {
            let free = &host.available;
            host_meets_pool_constraints(host, &in_any_resource_pool)
                && free.cores >= pool.min_cpu.into()
                && free.memory >= pool.min_mem_mib.into()
        };
        let hosts = self.vm_hosts.iter().filter(has_room);
        let names: Vec<&str> = hosts.map(|host| &*host.name).collect();
        let option = Suggestion::Option("ignore_blockers");
        (!names.is_empty()).then(|| {
            message![
                "with ",
                option,
                ", MAAS would compose VMs on ",
                names.join(", ")
            ]
        })
    }
}

fn find_boot_subnets(
    spec: &ClusterSpec,
    machines: &[Arc<maas_client::Machine>],
) -> BTreeSet<IpNet> {
    let pools = spec.pools().filter(|pool| pool.size > 0);
    let constraints: Vec<PoolSpec> = pools
        .map(|pool| least_sent_constraints(pool, spec.managed_by))
        .collect();
    let mut subnets = BTreeSet::new();
    for machine in machines.iter().filter(|it| it.status == NodeStatus::Ready) {
        // The links of a boot NIC in a bond or a bridge belong to that interface.
        let boot_vlan = machine
            .boot_interface
            .as_ref()
            .and_then(|nic| Some(nic.vlan.as_ref()?.id));
        let nics = machine.interface_set.iter().chain(&machine.boot_interface);
        let nics = nics.filter(|nic| nic.vlan.as_ref().map(|vlan| vlan.id) == boot_vlan);
        let linked = nics
            .flat_map(|nic| &nic.links)
            .filter_map(|link| link.subnet.as_ref()?.network());
        let new: Vec<IpNet> = linked.filter(|subnet| !subnets.contains(subnet)).collect();
        if !new.is_empty()
            && constraints
                .iter()
                .any(|pool| machine_from_maas(machine).fits(pool))
        {
            subnets.extend(new);
        }
    }
    subnets
}

async fn find_undeployable_machines(
    maas: &maas_client::Client,
    document: &ClusterDocument,
    machines: &[Arc<maas_client::Machine>],
) -> Result<Vec<(String, String)>, Error> {
    let free = machines
        .iter()
        .map(|machine| &**machine)
        .filter(|machine| machine.status == NodeStatus::Ready);
    if free.clone().next().is_none() {
        return Ok(Vec::new());
    }

    let facts = DeployFacts::gather(maas, free.clone()).await?;
    let mut deployment = DeployOptions::new();
    deployment.distro_series.clone_from(&document.image);

    let mut undeployable = Vec::new();
    for machine in free {
        let check = facts.check(machine, &deployment);
        // A separate check reports a missing image.
        let reasons = check
            .problems
            .iter()
            .filter(|problem| problem.fatal && problem.code != "image");
        let reasons: Vec<_> = reasons.map(|problem| problem.message.as_str()).collect();
        let reason = match reasons.as_slice() {
            [] if document.vm_hosts => check_boot_nic_can_be_bridged(machine),
            [] => None,
            reasons => Some(reasons.join("; ")),
        };
        undeployable.extend(reason.map(|reason| (check.hostname, reason)));
    }

    Ok(undeployable)
}

pub(crate) async fn list_zones(maas: &maas_client::Client) -> Result<Vec<String>, Error> {
    let zones = maas.zones().list().await?.complete()?;
    Ok(zones.into_iter().map(|zone| zone.name).collect())
}

pub(crate) async fn list_resource_pools(maas: &maas_client::Client) -> Result<Vec<String>, Error> {
    let pools = maas.resource_pools().list().await?.complete()?;
    Ok(pools.into_iter().map(|pool| pool.name).collect())
}

async fn list_domains(maas: &maas_client::Client) -> Result<Vec<String>, Error> {
    let domains = maas.domains().list().await?.complete()?;
    Ok(domains.into_iter().map(|domain| domain.name).collect())
}

pub(crate) async fn list_subnet_cidrs(maas: &maas_client::Client) -> Result<Vec<IpNet>, Error> {
    let subnets = maas.subnets().list().await?.complete()?;
    Ok(subnets
        .iter()
        .filter_map(maas_client::Subnet::network)
        .collect())
}

/// Lists the subnets. Counts free addresses only for the document's machine subnet, because each count is a request.
pub(crate) async fn list_subnets(
    maas: &maas_client::Client,
    document: &ClusterDocument,
) -> Result<Vec<Subnet>, Error> {
    let listed = maas.subnets().list().await?.complete()?;
    let mut subnets = Vec::with_capacity(listed.len());
    for subnet in listed {
        let Some(cidr) = subnet.network() else {
            continue;
        };

        let mut free = 0.0;
        if document.network.machine_subnet.map(|net| net.trunc()) == Some(cidr.trunc()) {
            let statistics = maas.subnets().statistics(subnet.id.to_string()).await?;
            free = statistics.num_available;
        }

        let free_ips = free.clamp(0.0, f64::from(u32::MAX)) as u32;
        let mut converted = Subnet::new(subnet_id(&cidr), cidr, free_ips);
        converted.gateway = subnet.gateway_ip.as_deref().and_then(|ip| ip.parse().ok());
        subnets.push(converted);
    }

    Ok(subnets)
}

/// Lists the machines that the pools have or could allocate, including VMs that can be composed.
pub(crate) async fn list_candidate_machines(
    maas: &maas_client::Client,
    spec: &ClusterSpec,
    known_pools: &[String],
    node_pools: &BTreeMap<&str, &str>,
    forecast: &Forecast,
) -> Result<Vec<Machine>, Error> {
    let cache = MachineListCache::default();
    let listed = list_resource_pool_machines(maas, spec, known_pools, &cache, forecast).await?;
    let mut machines: Vec<Machine> = listed
        .iter()
        .map(|machine| to_pool_candidate(machine))
        .collect();
    if spec.pools().any(is_vm_pool) {
        let hosts = vm_hosts::list_vm_hosts(maas).await?;
        let mut hosts = usable_vm_hosts(maas, &hosts).await?;
        hosts.retain(|host| !is_replaced_by_vm(host, spec, node_pools));
        machines.extend(vms_that_fit_on_hosts(&hosts, spec));
    }
    Ok(machines)
}

/// Lists only the machines in the specification's resource pools, because a region can have thousands of others.
async fn list_resource_pool_machines(
    maas: &maas_client::Client,
    spec: &ClusterSpec,
    known_pools: &[String],
    cache: &MachineListCache,
    forecast: &Forecast,
) -> Result<Vec<Arc<maas_client::Machine>>, Error> {
    let mut wanted: BTreeSet<_> = spec
        .pools()
        .map(|pool| pool.resource_pool.clone())
        .collect();
    // MAAS rejects the whole request if one resource pool is unknown. An empty name means any resource pool.
    wanted.retain(|pool| pool.is_empty() || known_pools.contains(pool));
    if wanted.is_empty() {
        return Ok(Vec::new());
    }
    if let Some(machines) = forecast
        .list_resource_pools(maas, &wanted, Listing::All)
        .await?
    {
        return Ok(machines);
    }

    let filter = if wanted.contains("") {
        MachineFilter::new()
    } else {
        MachineFilter::new().pool(wanted.into_iter().collect::<Vec<_>>())
    };
    let machines = cache.list(maas, filter).await?;
    Ok(machines.into_iter().map(Arc::new).collect())
}

fn to_pool_candidate(machine: &maas_client::Machine) -> Machine {
    let mut converted = machine_from_maas(machine);
    // With manual power control, MAAS reports "off" until the deployment and cannot tell the state afterwards.
    if machine.power_type == "manual" && machine.status == NodeStatus::Ready {
        converted.power = Power::Unknown;
    }
    converted
}

/// The fields of a machine that status polling needs. A full record is 30 kB.
#[derive(Clone, Deserialize)]
pub(crate) struct MachineSummary {
    pub(crate) system_id: String,
    #[serde(default)]
    pub(crate) hostname: String,
    pub(crate) status: NodeStatus,
    #[serde(default)]
    pub(crate) status_name: String,
    #[serde(default)]
    pub(crate) owner: Option<String>,
    #[serde(default)]
    pub(crate) workload_annotations: Option<BTreeMap<String, String>>,
    #[serde(default)]
    pub(crate) power_state: Option<PowerState>,
    #[serde(default)]
    pub(crate) ip_addresses: Option<Vec<String>>,
    #[serde(default)]
    pub(crate) swap_size: Option<u64>,
    /// Present for a virtual machine.
    #[serde(default)]
    pub(crate) pod: Option<serde::de::IgnoredAny>,
    #[serde(default)]
    pub(crate) locked: bool,
}

impl MachineSummary {
    pub(crate) fn annotation(&self, key: &str) -> Option<&String> {
        self.workload_annotations.as_ref()?.get(key)
    }
}

pub(crate) async fn list_machines_by_filter(
    filter: fn(MachineFilter, Vec<String>) -> MachineFilter,
    values: &[String],
    maas: &maas_client::Client,
) -> Result<Vec<MachineSummary>, Error> {
    let mut found = Vec::with_capacity(values.len());
    for values in url_batches(values) {
        let filter = filter(MachineFilter::new(), values.to_vec());
        let list = maas.machines().list_as::<MachineSummary>(&filter).await?;
        found.extend(list.complete()?);
    }
    Ok(found)
}

pub(crate) fn is_free(status: MachineStatus) -> bool {
    matches!(status, MachineStatus::Ready | MachineStatus::New)
}

pub(crate) fn is_in_use(status: MachineStatus) -> bool {
    matches!(
        status,
        MachineStatus::Allocated | MachineStatus::Deploying | MachineStatus::Deployed
    )
}

pub(crate) fn is_being_released(status: MachineStatus) -> bool {
    matches!(
        status,
        MachineStatus::Releasing | MachineStatus::DiskErasing
    )
}

fn may_be_allocated(status: MachineStatus) -> bool {
    status == MachineStatus::Ready || is_being_released(status)
}

/// Fails with `E_UNSUPPORTED` if the MAAS version is too old to deploy the pool's machines in memory.
pub(crate) fn check_in_memory_support(version: &str, pool: &str) -> Result<(), Error> {
    if ServerVersion::parse(version).has(Feature::InMemoryDeployment) {
        return Ok(());
    }
    let message =
        format!("pool \"{pool}\" sets `in_memory`, which does not work reliably on MAAS {version}");
    Err(Error::refused("E_UNSUPPORTED", message).with_hint(format!(
        "upgrade to {}, or remove `in_memory`",
        Feature::InMemoryDeployment.versions()
    )))
}

/// Returns `None` if the tag does not exist. Only that proves that no hidden machine is in maintenance.
pub(crate) async fn system_ids_in_maintenance(
    maas: &Client,
    policy: &Policy,
) -> Result<Option<BTreeSet<String>>, Error> {
    let Some(machines) = none_if_not_found(maas.tags().machines(&policy.maintenance_tag).await)?
    else {
        return Ok(None);
    };
    let machines = machines.complete()?.into_iter();
    Ok(Some(machines.map(|machine| machine.system_id).collect()))
}
