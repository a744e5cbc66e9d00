//! Builds the world of a running cluster from its description.
use super::source::WorldSource;
use super::{check_machine_count, reject_invalid_spec};
use crate::fleet::gateway_as_cluster;
use crate::prelude::*;
use crate::{
    ClusterObs, ClusterSpec, Etcd, EtcdMember, EtcdView, Machine, MachineStatus, ManagedBy, Millis,
    Node, Observed, Owner, PcgObs, PcgSpec, PoolRole, PoolSpec, Power, Refusal, Tri, World,
};

/// The time of every built world. The engine has no clock, and only differences between times matter.
pub(super) const NOW_MS: Millis = 1_770_000_000_000;
const CREATED_MS: Millis = NOW_MS - 30 * 86_400_000;
/// A tag that no machine of a built world has.
const GATEWAY_TAG: &str = "placeholder-gateway";

/// Starts to build a [`World`] in which a cluster or a set of machine pools is running, healthy and up to date.
///
/// Nodes are named `{pool}-1`, `{pool}-2` and so on, and are spread across their pool's zones. Their machines are named
/// `machine-1`, `machine-2` and so on. Edit the world to describe any other state.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{ClusterSpec, PoolSpec, Request, Role, admit, running_world};
///
/// let cluster = ClusterSpec::new("prod").control_plane(PoolSpec::control_plane("cp", 3));
/// let world = running_world(&cluster).spare_machines(1).build()?;
/// assert_eq!(world.observed.machines.len(), 4);
/// assert!(admit(&Request::abort("prod", Role::ProjectAdmin), &world).is_err());
/// # Ok::<(), palette_maas::lifecycle::Refusal>(())
/// ```
pub fn running_world(document: impl Into<WorldSource>) -> WorldBuilder {
    WorldBuilder {
        source: document.into(),
        spare_machines: 0,
    }
}

/// The builder that [`running_world`] returns.
#[derive(Clone, Debug)]
#[must_use]
pub struct WorldBuilder {
    source: WorldSource,
    spare_machines: u32,
}

impl WorldBuilder {
    /// Sets the number of free machines, which are named `spare-1`, `spare-2` and so on. Default: 0.
    pub const fn spare_machines(mut self, count: u32) -> Self {
        self.spare_machines = count;
        self
    }

    /// Returns the world.
    ///
    /// # Errors
    /// Fails if the document is invalid, or if it has more machines than the engine supports.
    pub fn build(&self) -> Result<World, Refusal> {
        let spec = self.source.to_spec();
        reject_invalid_spec(&spec, |_| "document")?;
        check_machine_count("spare_machines", self.spare_machines)?;
        let mut world = world_before_change(&spec, &spec, Some(self.spare_machines));
        world.policy = self.source.policy();
        Ok(world)
    }
}

/// Builds the world in which `current` is running. Without a number of spare machines, it has those that `target` needs.
pub(super) fn world_before_change(
    current: &ClusterSpec,
    target: &ClusterSpec,
    spare_machines: Option<u32>,
) -> World {
    let mut world = World::new(NOW_MS);
    let hardware = MachineFactory(current.pools().chain(target.pools()).collect());

    let mut placed = current.clone();
    // The manifests give the remainder of a pool to the zones that come first alphabetically.
    for pool in placed
        .workers
        .iter_mut()
        .filter(|pool| pool.has_deployment_per_zone(current.managed_by))
    {
        pool.azs.sort();
    }
    add_nodes(&mut world, &placed, &hardware);
    world.desired.clusters.push(current.clone());

    for id in current
        .pcg_id
        .iter()
        .chain(&target.pcg_id)
        .collect::<BTreeSet<_>>()
    {
        // The gateway's node is not in the world, so its pool would otherwise claim one of the spare machines.
        let pool = PoolSpec {
            tags: vec![GATEWAY_TAG.to_owned()],
            ..PoolSpec::control_plane("gateway", 1)
        };
        let gateway = PcgSpec::new(id, pool);
        world.desired.pcgs.push(PcgSpec {
            managed_by: ManagedBy::Palette,
            ..gateway
        });
        let status = PcgObs {
            state: Some("Running".to_owned()),
            healthy: true,
            size: 1,
            version: None,
        };
        world.observed.pcgs.insert(id.clone(), status);
    }

    let needed = needed_machines(&split_by_zone(current), &split_by_zone(target), &hardware);
    let count = spare_machines.map_or(needed.len(), to_usize);
    let pools = (0..count).flat_map(|index| target.pools().map(move |pool| (pool, index + 1)));
    let others = pools.map(|(pool, index)| {
        let mut machine = hardware.build_machine(pool, index);
        // A `same_machine` pool reserves only its members.
        machine
            .reservation
            .take_if(|_| target.control_plane.is_none());
        machine
    });

    let spares = needed.into_iter().chain(others).take(count);
    let machines = &mut world.observed.machines;
    machines.extend(
        spares
            .zip(1..)
            .map(|(machine, number)| with_numbered_name(machine, "spare", number)),
    );

    if current == target {
        return world;
    }

    // Admission rejects a new zone in which MAAS has no machine at all.
    for zone in target.pools().flat_map(|pool| &pool.azs) {
        if machines.iter().all(|machine| machine.zone != *zone) {
            let machine = Machine::ready(format!("other-{zone}"), zone, 0, 0, 0);
            machines.push(Machine {
                status: MachineStatus::Deployed,
                ..machine
            });
        }
    }

    world
}

/// Completes the world of one cluster whose machines cannot be read. Each node gets a machine with its name, and each
/// pool of `target` gets enough free machines in each of its zones.
#[doc(hidden)]
pub fn assume_machines(world: &mut World, target: &ClusterSpec) {
    let current = world.desired.clusters.iter().flat_map(ClusterSpec::pools);
    let hardware = MachineFactory(current.chain(target.pools()).collect());
    let observed = &mut world.observed;
    observed.unread.remove("machines");
    hardware.assume_machines_of_nodes(observed, |_| true);

    let spares = target.pools().flat_map(|pool| {
        let mut pool = pool.clone();
        if pool.azs.is_empty() {
            let nodes = observed.nodes.iter().filter(|node| node.pool == pool.id);
            let zones: BTreeSet<_> = nodes.filter_map(|node| node.zone.clone()).collect();
            pool.azs.extend(zones);
        }
        let largest = pool.size.saturating_add(pool.surge_and_unavailable().0);
        let count = to_usize(largest).saturating_add(2 * pool.azs.len().max(1));
        let hardware = &hardware;
        (0..count).map(move |index| hardware.build_machine(&pool, index))
    });
    let room = to_usize(world.policy.limits.machines).saturating_sub(observed.machines.len());
    let named = spares
        .zip(1..=room)
        .map(|(machine, number)| with_numbered_name(machine, "assumed", number));
    observed.machines.extend(named);
}

/// Gives each of these nodes a machine with its name, if the others' machines and the free ones can be read.
#[doc(hidden)]
pub fn assume_machines_of_nodes(world: &mut World, target: &ClusterSpec, nodes: &[String]) {
    let current = world.desired.clusters.iter().flat_map(ClusterSpec::pools);
    let hardware = MachineFactory(current.chain(target.pools()).collect());
    let nodes: BTreeSet<_> = nodes.iter().collect();
    let observed = &mut world.observed;
    // A machine that MAAS has listed a moment before its allocation is no longer free.
    observed.machines.retain(|it| !nodes.contains(&it.hostname));
    hardware.assume_machines_of_nodes(observed, |node| nodes.contains(&node.id));
}

/// Builds the world of a running gateway named `gateway`.
pub(super) fn world_with_gateway(size: u32, spare_machines: u32) -> World {
    let gateway = PcgSpec::new("gateway", PoolSpec::control_plane("gateway", size));
    let cluster = gateway_as_cluster(&gateway);
    let mut world = world_before_change(&cluster, &cluster, Some(spare_machines));
    world.desired.clusters.clear();
    world.desired.pcgs.push(gateway);
    world
}

/// Makes machines that have the hardware and tags for all of these pools.
struct MachineFactory<'a>(Vec<&'a PoolSpec>);

impl MachineFactory<'_> {
    fn assume_machines_of_nodes(&self, observed: &mut Observed, selects: impl Fn(&Node) -> bool) {
        for node in observed.nodes.iter_mut().filter(|node| selects(node)) {
            let pool = self.0.iter().find(|pool| pool.id == node.pool);
            let machine = pool
                .map(|pool| self.build_machine(pool, 0))
                .unwrap_or_default();
            node.system_id = Some(node.id.clone());
            observed.machines.push(Machine {
                system_id: node.id.clone(),
                hostname: node.id.clone(),
                zone: node.zone.clone().unwrap_or(machine.zone),
                status: MachineStatus::Deployed,
                power: Power::On,
                owner: Some(Owner {
                    cluster: node.cluster.clone(),
                    pool: Some(node.pool.clone()),
                    node: Some(node.id.clone()),
                }),
                ..machine
            });
        }
    }

    /// Returns a free machine in the pool's resource pool. Consecutive indexes give different zones.
    fn build_machine(&self, pool: &PoolSpec, index: usize) -> Machine {
        let zone = pool.azs.get(index % pool.azs.len().max(1));
        let most = |of: fn(&PoolSpec) -> u32| self.0.iter().map(|pool| of(pool)).max().unwrap_or(0);
        let tags: BTreeSet<_> = self.0.iter().flat_map(|pool| &pool.tags).collect();
        Machine {
            cpu: most(|pool| pool.min_cpu),
            mem_mib: most(|pool| pool.min_mem_mib),
            disk_gb: vec![most(|pool| pool.min_disk_gb)],
            tags: tags.into_iter().cloned().collect(),
            ..Machine::minimal_match(pool, zone.map(String::as_str))
        }
    }
}

fn with_numbered_name(machine: Machine, prefix: &str, number: usize) -> Machine {
    let name = format!("{prefix}-{number}");
    Machine {
        system_id: name.clone(),
        hostname: name,
        ..machine
    }
}

/// Makes each zone's MachineDeployment a pool of its own.
fn split_by_zone(cluster: &ClusterSpec) -> ClusterSpec {
    let mut workers: Vec<_> = cluster
        .workers
        .iter()
        .flat_map(|pool| pool.split_into_deployments(cluster.managed_by))
        .collect();
    for pool in workers
        .iter_mut()
        .filter(|pool| pool.has_deployment_per_zone(cluster.managed_by))
    {
        pool.id = format!("{}/{}", pool.id, pool.azs[0]);
    }
    ClusterSpec {
        workers,
        ..cluster.clone()
    }
}

/// Returns the free machines that a change needs: those that pools keep, then those for the extra nodes of rollouts.
fn needed_machines(
    current: &ClusterSpec,
    target: &ClusterSpec,
    hardware: &MachineFactory<'_>,
) -> Vec<Machine> {
    let mut kept = Vec::new();
    let mut surge = Vec::<Machine>::new();
    for pool in target.pools() {
        let mut usable = 0;
        let mut is_rolled = false;
        if let Some(old) = current.pool(&pool.id) {
            for machine in (0..to_usize(old.size)).map(|index| hardware.build_machine(old, index)) {
                let leaves_zone = !pool.azs.is_empty() && !pool.azs.contains(&machine.zone);
                let is_replaced = old.revision != pool.revision
                    || leaves_zone && target.managed_by == ManagedBy::Engine;
                usable += usize::from(!is_replaced || machine.fits(pool));
                is_rolled |= is_replaced;
            }
        }

        kept.extend((usable..to_usize(pool.size)).map(|index| hardware.build_machine(pool, index)));
        if is_rolled {
            // Pools can take turns with the same spare machine. MachineDeployments are updated at the same time.
            let is_parallel = target.managed_by.follows_cluster_api()
                && (target.workers.len() > 1 || !pool.azs.is_empty());
            let shared = surge
                .iter()
                .filter(|machine| !is_parallel && machine.fits(pool))
                .count();
            let extra = to_usize(pool.surge_and_unavailable().0.min(pool.size));
            surge.extend((shared..extra).map(|index| hardware.build_machine(pool, index)));
        }
    }

    kept.extend(surge);
    kept
}

fn add_nodes(world: &mut World, spec: &ClusterSpec, hardware: &MachineFactory<'_>) {
    let observed = &mut world.observed;
    let mut members = Vec::new();
    for (pool, index) in spec
        .pools()
        .flat_map(|pool| (0..pool.size).map(move |index| (pool, index)))
    {
        let id = format!("{}-{}", pool.id, index + 1);
        let machine = with_numbered_name(
            hardware.build_machine(pool, to_usize(index)),
            "machine",
            observed.machines.len() + 1,
        );

        let created_ms = CREATED_MS + Millis::from(index);
        observed.nodes.push(Node {
            system_id: Some(machine.system_id.clone()),
            revision: Some(pool.revision.clone()),
            inplace_revision: pool.inplace_revision.clone(),
            k8s_version: pool.k8s_version,
            zone: Some(machine.zone.clone()),
            created_ms,
            joined_ms: Some(created_ms),
            ready: Tri::True,
            ready_since_ms: Some(created_ms),
            ..Node::new(&spec.id, &pool.id, &id)
        });

        if pool.role == PoolRole::ControlPlane && spec.etcd != Etcd::Opaque {
            members.push(EtcdMember {
                member_id: format!("e-{id}"),
                name: id.clone(),
                node: (spec.etcd == Etcd::Stacked).then(|| id.clone()),
                healthy: Tri::True,
                leader: index == 0,
                ..EtcdMember::default()
            });
        }

        let owner = Owner {
            cluster: spec.id.clone(),
            pool: Some(pool.id.clone()),
            node: Some(id),
        };
        observed.machines.push(Machine {
            status: MachineStatus::Deployed,
            power: Power::On,
            owner: Some(owner),
            ..machine
        });
    }

    // Palette and Cluster API do not report etcd.
    if !members.is_empty() && spec.managed_by == ManagedBy::Engine {
        observed.etcd.insert(
            spec.id.clone(),
            EtcdView {
                as_of_ms: NOW_MS,
                reachable: true,
                members,
            },
        );
    }

    observed
        .clusters
        .insert(spec.id.clone(), running_cluster_record(spec.managed_by));
}

pub(super) fn running_cluster_record(managed_by: ManagedBy) -> ClusterObs {
    ClusterObs {
        state: managed_by
            .follows_cluster_api()
            .then(|| "Running".to_owned()),
        initialized: true,
        provisioned_ms: Some(CREATED_MS),
        ..ClusterObs::default()
    }
}
