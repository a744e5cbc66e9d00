//! The protection of all members, as MAAS stores it and the document changes it.

use std::collections::BTreeSet;

use lifecycle_core::{ClusterSpec, Millis, PoolSpec};
use maas_client::{HiddenDisks, NodeStatus};
use sdk_transport::Error;

use super::nodes::local_volumes::{LocalVolume, LocalVolumes, list_local_volumes};
use super::revision::has_desired_revision;
use super::snapshot::Snapshot;
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::{self, PlannedSettings};
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::protection_settings::{PoolSettings, Settings};
use crate::pools::store::annotations::erase_name;
use crate::pools::store::annotations::pool_tag;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::pools::store::ownership::is_modifiable_and_staying_in_pool;
use crate::pools::store::protection::Protection;
use crate::pools::store::protection::disk_list::DiskLists;
use crate::pools::store::protection::erasure::Erasure;
use crate::pools::store::protection::obstacles::list_vm_hosts;

const VM_HOSTS_TTL_MS: Millis = 300_000;

#[derive(Default)]
pub(crate) struct Protections {
    pub(crate) settings: Settings,
    pub(crate) lists: DiskLists,
    pub(crate) erasure: Erasure,
    /// The pools whose tag existed at some tick. Their released machines may be missing from a snapshot.
    pub(crate) tagged_pools: BTreeSet<String>,
    /// System IDs of the VM hosts, with the time when they were read.
    vm_hosts: Option<(Millis, BTreeSet<String>)>,
    /// The warning for a user who may not list the VM hosts.
    pub(crate) unknown_vm_hosts: Option<crate::Problem>,
    local_volumes: LocalVolumes,
}

impl Protections {
    /// Reads the disk lists and, if a member may have to leave, the VM hosts and local volumes. Makes no writes.
    pub(crate) async fn observe(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &Snapshot,
    ) -> Result<(), Error> {
        let settings = &desired.protection;
        let spec = &desired.spec;
        self.read_lists(ctx, settings, spec, snapshot).await?;

        let may_erase = |pool: &PoolSpec| {
            let members = snapshot.pool_members(&pool.id);
            let deployed = members
                .filter(|member| member.status == NodeStatus::Deployed)
                .count();
            deployed < pool.size as usize
                || may_release_member(pool, desired, snapshot)
                || settings
                    .pools
                    .get(&pool.id)
                    .is_some_and(PoolSettings::erases)
        };
        self.erasure = if spec.pools().any(may_erase) {
            Erasure::read(ctx, snapshot.machines()).await?
        } else {
            Erasure::default()
        };

        if !spec
            .pools()
            .any(|pool| may_release_member(pool, desired, snapshot))
        {
            return Ok(());
        }

        let is_stale = |(at_ms, _): &(Millis, _)| snapshot.at_ms - at_ms > VM_HOSTS_TTL_MS;
        if self.vm_hosts.as_ref().is_none_or(is_stale) {
            let hosts = list_vm_hosts(ctx).await?;
            self.vm_hosts = Some((snapshot.at_ms, hosts.system_ids));
            self.unknown_vm_hosts = hosts.skipped_check;
        }
        // A pod can claim a volume until its node is cordoned, so no earlier list is good enough.
        if let Some(workers) = &snapshot.workers
            && !desired.purpose.is_repair()
        {
            self.local_volumes = list_local_volumes(workers).await?;
        }
        Ok(())
    }

    pub(crate) fn local_volumes_of(&self, machine: &Member) -> impl Iterator<Item = &LocalVolume> {
        let volumes = self.local_volumes.get(&machine.system_id);
        volumes.into_iter().flatten()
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
        let retiring = snapshot.retiring.values().map(|retiring| &retiring.machine);
        let machines = snapshot.machines().iter().chain(retiring);
        let prefix = pool_tag(&settings.name, "");
        let tags: BTreeSet<&str> = machines
            .flat_map(|machine| machine.tags_with_prefix(&prefix))
            .collect();
        for pool in spec.pools().map(|pool| &pool.id) {
            let tag = pool_tag(&settings.name, pool);
            let mut members = snapshot.pool_members(pool);
            let is_needed = self.tagged_pools.contains(pool)
                || settings
                    .pools
                    .get(pool)
                    .is_some_and(|written| written.same_machine)
                || members.any(|member| Protection::is_possible(member, pool, settings))
                || tags.contains(&*tag);
            if is_needed && self.lists.read(ctx, &tag).await? {
                self.tagged_pools.insert(pool.clone());
            }
        }
        Ok(())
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

    /// Returns the stored protection that the document removes, and the erasure that it changes, for the saved plan.
    pub(crate) fn changed_settings(&self, snapshot: &Snapshot) -> PlannedSettings {
        let mut settings = PlannedSettings::default();
        let members = snapshot.member_machines();
        for machine in members.filter(|member| !RELEASE_STATUSES.contains(&member.status)) {
            let pool = machine.pool_name();
            let removed = Protection::derive(machine, pool, &self.settings, &self.lists).removed;
            if removed.same_machine {
                settings.change(format!("pools/{pool}/same_machine"), "true", "false");
            }
            for disk in &removed.keep_disks {
                let path = format!("pools/{pool}/keep_disks/{}", escape_pointer(disk));
                settings.set(path, settings::REMOVED);
            }

            let erase = self
                .settings
                .erase_of(pool)
                .filter(|erase| *erase != machine.erase);
            if let Some(erase) = erase
                && self.settings.replaces_stored
                && machine.joined.is_set()
                && is_modifiable_and_staying_in_pool(machine)
            {
                settings.change(
                    settings::erasure_path(pool),
                    erase_name(machine.erase),
                    erase_name(erase),
                );
            }
        }
        settings
    }

    pub(crate) fn is_vm_host(&self, machine: &Member) -> bool {
        let hosts = self.vm_hosts.as_ref();
        hosts.is_some_and(|(_, ids)| ids.contains(&machine.system_id))
    }
}

pub(crate) fn may_release_member(
    pool: &PoolSpec,
    desired: &DesiredState,
    snapshot: &Snapshot,
) -> bool {
    let is_in_zone = |member: &Member| {
        pool.azs.is_empty()
            || member
                .zone
                .as_ref()
                .is_some_and(|zone| pool.azs.contains(&zone.name))
    };
    let members = snapshot.pool_members(&pool.id);
    let mut members = members.filter(|member| member.joined.is_set());
    let has_surplus = snapshot.pool_members(&pool.id).count() > pool.size as usize;
    let may_leave = |member: &Member| {
        !has_desired_revision(member, desired)
            || member.removed.is_set()
            || snapshot.health_failure(member).is_some()
            || !is_in_zone(member)
    };
    has_surplus || members.any(may_leave)
}
