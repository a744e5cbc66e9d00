//! The protection of all members during one operation, and its effect on the engine's input.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::planner::reserve_own_machines;
use lifecycle_core::{ClusterSpec, Millis, Node, PoolSpec, Power, World, cluster_pool_key};
use maas_client::{HiddenDisks, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use super::disk_list::DiskLists;
use super::erasure::Erasure;
use super::hiding::finish_releases;
use super::obstacles::{Obstacle, list_vm_host_ids};
use super::outlook::removal_warnings;
use super::settings::{PoolSettings, Settings};
use super::store::store_protection;
use super::{Protection, is_new};
use crate::Problem;
use crate::inventory::to_engine_machine;
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::{self, PlannedSettings};
use crate::pools::context::Context;
use crate::pools::desired_state::DesiredState;
use crate::pools::revision::has_desired_revision;
use crate::pools::snapshot::Snapshot;
use crate::pools::store::annotations::pool_tag;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{RELEASE_STATUSES, is_running};

const VM_HOSTS_TTL_MS: Millis = 300_000;
/// The engine powers a machine on at most this often, and replaces it if that does not help.
const POWER_ON_INTERVAL_MS: Millis = 3_600_000;

#[derive(Default)]
pub(crate) struct Protections {
    settings: Settings,
    lists: DiskLists,
    erasure: Erasure,
    /// The pools whose tag existed at some tick. Their released machines may be missing from a snapshot.
    tagged_pools: BTreeSet<String>,
    /// System IDs of the VM hosts, with the time when they were read.
    vm_hosts: Option<(Millis, BTreeSet<String>)>,
    /// According to the last plan.
    holds: Holds,
}

/// The effect of the protection on one plan.
#[derive(Default)]
pub(crate) struct Holds {
    /// System IDs of the machines that return to their pool after a release.
    staying: BTreeSet<String>,
    /// Why members that the plan needs to release must stay.
    held: Vec<Problem>,
}

impl Holds {
    pub(crate) const fn blocks_a_release(&self) -> bool {
        !self.held.is_empty()
    }
}

impl Protections {
    /// Reads the disk lists and, if a member may have to leave, the VM hosts. Makes no writes.
    pub(crate) async fn observe(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &Snapshot,
    ) -> Result<(), Error> {
        let (settings, spec) = (&desired.protection, &desired.spec);
        self.read_lists(ctx, settings, spec, snapshot).await?;

        let may_erase = |pool: &PoolSpec| {
            let members = snapshot.pool_members(&pool.id);
            let deployed = members
                .filter(|it| it.status == NodeStatus::Deployed)
                .count();
            deployed < pool.size as usize
                || may_release_member(pool, desired, snapshot)
                || settings
                    .pools
                    .get(&pool.id)
                    .is_some_and(PoolSettings::erases)
        };
        self.erasure = match spec.pools().any(may_erase) {
            true => Erasure::read(ctx, snapshot.machines()).await?,
            false => Erasure::default(),
        };

        let is_stale = |(at_ms, _): &(Millis, _)| snapshot.at_ms - at_ms > VM_HOSTS_TTL_MS;
        if spec
            .pools()
            .any(|pool| may_release_member(pool, desired, snapshot))
            && self.vm_hosts.as_ref().is_none_or(is_stale)
        {
            self.vm_hosts = Some((snapshot.at_ms, list_vm_host_ids(ctx).await?));
        }
        Ok(())
    }

    /// Reads the disk lists of the pools that protect a member, or did so before.
    pub(crate) async fn read_lists(
        &mut self,
        ctx: &Context,
        settings: &Settings,
        spec: &ClusterSpec,
        snapshot: &Snapshot,
    ) -> Result<(), Error> {
        self.settings = settings.clone();
        self.lists = DiskLists::default();
        for pool in spec.pools().map(|it| &it.id) {
            let tag = pool_tag(&settings.name, pool);
            let mut members = snapshot.pool_members(pool);
            let retiring = snapshot.retiring.values().map(|it| &it.machine);
            let mut machines = snapshot.machines().iter().chain(retiring);
            let is_needed = self.tagged_pools.contains(pool)
                || settings.pools.get(pool).is_some_and(|it| it.same_machine)
                || members.any(|it| Protection::is_possible(it, pool, settings))
                || machines.any(|it| it.has_pool_tag(&tag));
            if is_needed && self.lists.read(ctx, &tag).await? {
                self.tagged_pools.insert(pool.clone());
            }
        }
        Ok(())
    }

    /// Stores the members' protection. Returns the system IDs of the machines that it changed.
    pub(crate) async fn store(
        &mut self,
        ctx: &Context,
        snapshot: &Snapshot,
    ) -> Result<Vec<String>, Error> {
        ctx.limits
            .check_settings(&self.removed_settings(snapshot))?;

        let stored = async {
            for member in snapshot.member_machines() {
                self.erasure
                    .store_changes(ctx, member, &self.settings)
                    .await?;
            }
            store_protection(ctx, snapshot, &self.settings, &mut self.lists).await
        };
        stored.await.map_err(|error| match error.kind() {
            ErrorKind::Forbidden => error.with_hint(
                "use an administrator's API key, which changes to `same_machine` and `keep_disks` require",
            ),
            _ => error,
        })
    }

    /// Hides the kept disks of released machines, and untags the machines that no pool wants back. Returns the system
    /// IDs of those machines, and warnings about disks that could not be hidden.
    pub(crate) async fn finish_releases(
        &self,
        ctx: &Context,
        spec: &ClusterSpec,
        snapshot: &mut Snapshot,
    ) -> Result<(Vec<String>, Vec<Problem>), Error> {
        let (mut changed, mut warnings) = (Vec::new(), Vec::new());
        for pool in spec.pools().filter(|it| self.tagged_pools.contains(&it.id)) {
            let settings = &self.settings;
            let members = snapshot.pool_members(&pool.id);
            let in_place = members.filter(|it| {
                !it.leaving.is_set()
                    && !it.removed.is_set()
                    && !RELEASE_STATUSES.contains(&it.status)
            });
            let has_room = in_place.count() < pool.size as usize;
            // Another controller may have released a member since the snapshot, in order to redeploy it.
            let may_return = |it: &Member| {
                snapshot.owners.contains_key(&it.system_id)
                    || has_room && self.of(it, &pool.id).stays
            };
            let finished =
                finish_releases(ctx, &pool.id, settings, &self.lists, may_return).await?;
            let tag = pool_tag(&settings.name, &pool.id);
            for system_id in &finished.untagged {
                snapshot.update_machine(system_id, |it| it.without_pool_tag(&tag));
            }
            changed.extend(finished.untagged);
            warnings.extend(finished.warnings);
        }
        Ok((changed, warnings))
    }

    /// Returns the protection of a member of `pool`, or of a free machine that `pool` could allocate.
    pub(crate) fn of(&self, machine: &Member, pool: &str) -> Protection {
        Protection::derive(machine, pool, &self.settings, &self.lists).with_other_pools(
            machine,
            &self.settings,
            &self.erasure,
        )
    }

    /// Whether MAAS erases every released machine. False if no machine has hidden disks.
    pub(crate) const fn region_erases(&self) -> bool {
        self.erasure.region_erases()
    }

    /// Returns the disks that other pools would keep on a machine by the time that `pool` could allocate it.
    pub(crate) fn kept_by_others(
        &self,
        machine: &Member,
        pool: &str,
        snapshot: &Snapshot,
    ) -> Option<HiddenDisks> {
        self.erasure
            .kept_by_others(machine, pool, &self.settings)
            .or_else(|| {
                // MAAS lists the kept disks of an adopted member until its first release.
                let holder = snapshot.owners.get(&machine.system_id)?.pool.as_deref()?;
                let kept = &self.settings.pools.get(holder)?.keep_disks;
                (holder != pool && !kept.is_empty())
                    .then(|| HiddenDisks::new(pool_tag(&self.settings.name, holder), kept.clone()))
            })
    }

    /// Returns a warning for each pool whose stored protection the document removes, by pool.
    pub(crate) fn removal_warnings(&self, snapshot: &Snapshot) -> BTreeMap<String, Problem> {
        let members = snapshot.member_machines();
        let members = members.filter(|it| !RELEASE_STATUSES.contains(&it.status));
        removal_warnings(members.map(|it| (it, self.of(it, it.pool_name()))))
    }

    /// Returns the stored protection that the document removes, for the saved plan.
    pub(crate) fn removed_settings(&self, snapshot: &Snapshot) -> PlannedSettings {
        let mut settings = PlannedSettings::default();
        let members = snapshot.member_machines();
        for machine in members.filter(|it| !RELEASE_STATUSES.contains(&it.status)) {
            let pool = machine.pool_name();
            let removed = Protection::derive(machine, pool, &self.settings, &self.lists).removed;
            if removed.same_machine {
                settings.set(format!("pools/{pool}/same_machine"), "false");
            }
            for disk in &removed.keep_disks {
                let path = format!("pools/{pool}/keep_disks/{}", escape_pointer(disk));
                settings.set(path, settings::REMOVED);
            }
        }
        settings
    }

    /// Whether a member returns to its pool after its release.
    pub(crate) fn will_be_redeployed(&self, machine: &Member) -> bool {
        self.holds.staying.contains(&machine.system_id)
            && self.of(machine, machine.pool_name()).stays
    }

    pub(crate) fn is_vm_host(&self, machine: &Member) -> bool {
        let hosts = self.vm_hosts.as_ref();
        hosts.is_some_and(|(_, ids)| ids.contains(&machine.system_id))
    }

    /// Returns why the desired state cannot be reached: members that must leave, but cannot be released.
    pub(crate) fn held(&self) -> &[Problem] {
        &self.holds.held
    }

    pub(crate) fn set_holds(&mut self, holds: Holds) {
        self.holds = holds;
    }

    /// Tells the engine which members it must not release, and which machines each `same_machine` pool may deploy.
    /// Performs no I/O.
    pub(crate) fn apply_to_planning_input(&self, snapshot: &Snapshot, world: &mut World) -> Holds {
        let mut holds = Holds::default();
        let clusters = world.desired.clusters.iter();
        let pools: Vec<PoolSpec> = clusters.flat_map(|it| it.workers.clone()).collect();
        for pool in &pools {
            holds.held.extend(self.hold_members(pool, snapshot, world));
            if pool.size > 0
                && self
                    .lists
                    .has_read(&pool_tag(&self.settings.name, &pool.id))
            {
                let own = self.own_machines(&pool.id, snapshot, world);
                let mut staying = reserve_own_machines(world, &pool.id, &own);
                holds.staying.append(&mut staying);
            }
        }
        holds
    }

    /// Makes the engine skip the members that have an [`Obstacle`], as it skips locked members. Returns the problems of
    /// those that must leave.
    fn hold_members(
        &self,
        pool: &PoolSpec,
        snapshot: &Snapshot,
        world: &mut World,
    ) -> Vec<Problem> {
        let mut held = Vec::new();
        let members = snapshot.pool_members(&pool.id);
        let members = members.filter(|it| !RELEASE_STATUSES.contains(&it.status));
        let members: BTreeMap<&str, &Member> = members.map(|it| (&*it.system_id, it)).collect();
        let has_surplus = members.len() > pool.size as usize;
        let (mut optional, mut skipped) = (Vec::new(), 0);
        for node in &mut world.observed.nodes {
            let Some(machine) = node.system_id.as_deref().and_then(|id| members.get(id)) else {
                continue;
            };
            if machine.locked || machine.is_in_maintenance || node.out_of_service.is_some() {
                skipped += 1;
                continue;
            }
            if !machine.joined.is_set() {
                // `keep_disks` may have changed since the allocation, and MAAS can hide a disk only on a Ready machine.
                let has_exposed_disks = || {
                    self.of(machine, &pool.id)
                        .identify_disks(machine)
                        .is_ok_and(|it| !it.listed.is_empty())
                };
                if machine.status == NodeStatus::Allocated && has_exposed_disks() {
                    node.must_go
                        .get_or_insert_with(|| "its kept disks are not hidden yet".to_owned());
                }
                continue;
            }
            let is_due = must_leave(node, pool);
            let must_return = pool.size > 0 && (is_due || !is_running(machine));
            let protection = self.of(machine, &pool.id);
            let is_vm_host = self.is_vm_host(machine);
            let Some(obstacle) = Obstacle::find(machine, &protection, is_vm_host, must_return)
            else {
                continue;
            };
            // The engine does not power on a machine that it skips.
            let memory = world
                .memory
                .nodes
                .get(&cluster_pool_key(&node.cluster, &node.id));
            let powered_on_ms = memory.and_then(|it| it.power_on_ms);
            let may_power_on =
                powered_on_ms.is_none_or(|at| snapshot.at_ms - at >= POWER_ON_INTERVAL_MS);
            if to_engine_machine(machine).power == Power::Off
                && may_power_on
                && !is_due
                && !has_surplus
            {
                continue;
            }
            node.must_stay = Some(obstacle.describe().to_owned());
            match is_due {
                true => held.push(obstacle.to_problem(machine)),
                false => optional.push(obstacle.to_problem(machine)),
            }
        }
        // A scale-down removes other members instead, as long as there are any.
        if skipped + optional.len() > pool.size as usize {
            held.append(&mut optional);
        }
        held
    }

    /// Returns the machines that fill the pool now, or will return to it.
    fn own_machines(&self, pool: &str, snapshot: &Snapshot, world: &World) -> BTreeSet<String> {
        let tag = pool_tag(&self.settings.name, pool);
        let failed = world.observed.nodes.iter().filter(|it| it.failed.is_some());
        let failed: BTreeSet<&String> = failed.filter_map(|it| it.system_id.as_ref()).collect();
        let is_own = |machine: &&Member| {
            let owner = snapshot.owners.get(&machine.system_id);
            let is_tagged = machine.has_pool_tag(&tag);
            // A controller may have stopped between allocating a tagged machine and annotating it.
            let is_in_pool = match owner.and_then(|it| it.pool.as_deref()) {
                Some(name) => name == pool,
                None => is_tagged,
            };
            if !is_in_pool {
                return false;
            }
            let protection = self.of(machine, pool);
            if owner.is_none() || RELEASE_STATUSES.contains(&machine.status) {
                let is_leaving = protection.stored.as_ref().is_some_and(|it| it.leaving);
                return protection.stays && is_tagged && !is_leaving;
            }
            let has_failed = failed.contains(&machine.system_id)
                || machine.status == NodeStatus::FailedDeployment
                || machine.leaving.is_set();
            protection.stays || protection.same_machine && is_new(machine) && !has_failed
        };
        let own = snapshot.machines().iter().filter(is_own);
        own.map(|it| it.system_id.clone()).collect()
    }
}

/// Whether the engine would release this member even if the pool kept its size.
fn must_leave(node: &Node, pool: &PoolSpec) -> bool {
    let is_in_other_zone = |zone: &String| !pool.azs.is_empty() && !pool.azs.contains(zone);
    pool.size == 0
        || node.must_go.is_some()
        || node
            .revision
            .as_ref()
            .is_some_and(|it| *it != pool.revision)
        || node.zone.as_ref().is_some_and(is_in_other_zone)
}

fn may_release_member(pool: &PoolSpec, desired: &DesiredState, snapshot: &Snapshot) -> bool {
    let is_in_zone = |it: &Member| {
        pool.azs.is_empty()
            || it
                .zone
                .as_ref()
                .is_some_and(|zone| pool.azs.contains(&zone.name))
    };
    let members = snapshot.pool_members(&pool.id);
    let mut members = members.filter(|it| it.joined.is_set());
    snapshot.pool_members(&pool.id).count() > pool.size as usize
        || members.any(|it| {
            !has_desired_revision(it, desired)
                || it.removed.is_set()
                || snapshot.health_failure(it).is_some()
                || !is_in_zone(it)
        })
}
