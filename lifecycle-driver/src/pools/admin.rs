//! What an operator asks for: that a machine leaves, that some are left alone, or that nothing is changed for a while.

use futures_util::future::{BoxFuture, try_join_all};
use lifecycle_core::{Code, MachineSet, moment_text};
use maas_client::{
    AllocateOptions, CreateTag, Machine, MachineFilter, NodeStatus, PowerState, ReleaseOptions,
    UpdateTagNodes,
};
use sdk_transport::{Error, ErrorKind};

use super::driver::PoolDriver;
use super::engine_input::REMOVED_FOR_MS;
use super::locks::check_unlocked;
use super::service;
use super::snapshot::{RETURNING, Seen};
use super::store::annotations::{PAUSED, READMITTED, REMOVED, RESUMED};
use crate::inventory;
use crate::problem::tolerate;

/// On the tag of machines in maintenance, if it was made here, and on free machines, as the reason why they are broken.
const MAINTENANCE: &str = "Somebody works on these machines: they are left alone";

/// For whom a free machine is allocated until it is marked as broken.
const MAINTAINER: &str = "palette-maas-maintenance";

/// The tag of pools that are paused and have no machines on which that could be written.
fn pause_tag(name: &str) -> String {
    format!("palette-maas-paused_{name}")
}

impl PoolDriver {
    /// Has a machine of these pools leave, by its host name or system id: the next [`PoolDriver::apply`] gives it back and gets another one in its place, in
    /// the way in which outdated machines are replaced. For a week these pools do not take it again, unless [`PoolDriver::readmit`] lets them.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if the machine is not one of them; those of the client.
    pub fn remove<'a>(
        &'a self,
        name: &'a str,
        machine: &'a str,
    ) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move {
            let seen = Seen::look_and_warn(self, name).await?;
            seen.check_owner("it stays")?;
            let is_it = |it: &Machine| it.system_id == machine || it.hostname == machine;
            let Some(found) = seen.held_machines().find(|it| is_it(it)) else {
                let names: Vec<&str> = seen.ours().map(|(it, _)| &*it.hostname).collect();
                let message = format!("{name} has no machine {machine}");
                return Err(Error::new(ErrorKind::NotFound, message)
                    .with_hint(format!("it has {}", names.join(", "))));
            };
            check_unlocked([found], "it stays")?;
            let marks = vec![(REMOVED, self.now_ms().to_string())];
            self.mark(&found.system_id, marks).await?;
            self.leave_pool(name, found).await
        })
    }

    /// Lets these pools take a machine again that was removed, or that they avoid because it has failed. One that was to leave stays.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if MAAS has no such machine, or these pools have none at all; those of the client.
    pub fn readmit<'a>(
        &'a self,
        name: &'a str,
        machine: &'a str,
    ) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move {
            let set = MachineSet::Machine(machine.to_owned());
            let found = self.meant(&set).await?;
            let seen = Seen::look_and_warn(self, name).await?;
            seen.check_owner("nothing is readmitted")?;
            seen.held()?;
            let is_leaving = |machine: &&Machine| {
                found.contains(machine) && machine.workload_annotations.contains_key(REMOVED)
            };
            let leaving: Vec<&Machine> = seen.held_machines().filter(is_leaving).collect();
            check_unlocked(leaving.iter().copied(), "it is still to leave")?;
            let takers = seen.annotatable("nothing is readmitted")?;
            let now = self.now_ms();
            let mut readmitted = seen.readmitted();
            readmitted.retain(|_, at_ms| *at_ms > now.saturating_sub(REMOVED_FOR_MS));
            readmitted.extend(found.iter().map(|it| (it.system_id.clone(), now)));
            let entries = readmitted.iter().map(|(id, at_ms)| format!("{id}={at_ms}"));
            let marks = [(READMITTED, entries.collect::<Vec<_>>().join(" "))];
            self.mark_all(&takers, &marks).await?;
            self.mark_all(&leaving, &[(REMOVED, String::new())])
                .await
                .map(drop)
        })
    }

    /// Has machines left alone: those in use are neither replaced nor given back, and free ones are not taken, by any pools or clusters. They get the tag
    /// `maintenance` in MAAS, and free ones are marked as broken there, which keeps them from every other program, too. A single machine is meant by its
    /// host name or system id. Answers the host names.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if there is no such machine, [`Forbidden`](ErrorKind::Forbidden) without an administrator's key.
    pub fn begin_maintenance<'a>(
        &'a self,
        machines: &'a MachineSet,
    ) -> BoxFuture<'a, Result<Vec<String>, Error>> {
        Box::pin(async move {
            let found = self.meant(machines).await?;
            let tag = &self.policy.maintenance_tag;
            let ids = found.iter().map(|machine| machine.system_id.clone());
            let options = UpdateTagNodes::new().add(ids.collect::<Vec<_>>());
            self.tag_nodes(tag, MAINTENANCE, &options).await?;
            let half_done = self.held_for_maintenance(&found).await?;
            let free = found.iter().filter(|it| it.status == NodeStatus::Ready);
            let kept = half_done.iter().chain(free);
            try_join_all(kept.map(|machine| self.keep_from_others(machine, MAINTENANCE))).await?;
            Ok(found.into_iter().map(|machine| machine.hostname).collect())
        })
    }

    /// Ends what [`PoolDriver::begin_maintenance`] began. Answers the host names.
    ///
    /// # Errors
    /// As those.
    pub fn end_maintenance<'a>(
        &'a self,
        machines: &'a MachineSet,
    ) -> BoxFuture<'a, Result<Vec<String>, Error>> {
        Box::pin(async move {
            let tag = &self.policy.maintenance_tag;
            let mut found = self.meant(machines).await?;
            found.retain(|machine| machine.tag_names.contains(tag));
            // In this order: whatever is left of it still has the tag.
            let is_broken_here = |it: &&Machine| {
                it.status == NodeStatus::Broken && it.error_description == MAINTENANCE
            };
            let mended = found.iter().filter(is_broken_here).map(async |machine| {
                let handle = self.maas.machine(&machine.system_id);
                handle.mark_fixed(None).await
            });
            try_join_all(mended).await?;
            for machine in self.held_for_maintenance(&found).await? {
                self.gate()
                    .release(&machine, &ReleaseOptions::new())
                    .await?;
            }
            if !found.is_empty() {
                let ids = found.iter().map(|machine| machine.system_id.clone());
                self.leave(tag, ids.collect()).await?;
                let tags = self.maas.tags();
                let is_ours = tags.get(tag).await?.comment == MAINTENANCE;
                if is_ours && tags.machines(tag).await?.complete()?.is_empty() {
                    tags.delete(tag).await?;
                }
            }
            Ok(found.into_iter().map(|machine| machine.hostname).collect())
        })
    }

    /// Marks a free machine as broken, which every program understands. Only its owner can do that, and it becomes nobody's again by it. One that may run
    /// would be switched off, and keep its owner until it is: it gets the tag alone.
    pub(super) async fn keep_from_others(&self, machine: &Machine, why: &str) -> Result<(), Error> {
        if machine.power_state != PowerState::Off {
            return Ok(());
        }
        if machine.status == NodeStatus::Ready {
            let options = AllocateOptions::new()
                .system_id([machine.system_id.clone()])
                .agent_name(MAINTAINER);
            match self.gate().allocate(&options).await {
                // Somebody has it by now.
                Err(error) if error.kind() == ErrorKind::NoMatchingMachine => return Ok(()),
                taken => drop(taken?),
            }
        }
        let marked = self.gate().mark_broken(machine, why).await;
        marked.map(drop)
    }

    /// Those of these machines that a program was about to mark as broken when it was stopped.
    async fn held_for_maintenance(&self, machines: &[Machine]) -> Result<Vec<Machine>, Error> {
        let is_held = |it: &Machine| it.status == NodeStatus::Allocated;
        if !machines.iter().any(is_held) {
            return Ok(Vec::new());
        }
        let held = MachineFilter::new()
            .agent_name([MAINTAINER])
            .status([NodeStatus::Allocated]);
        let mut held = self.machines(&held).await?;
        held.retain(|it| machines.iter().any(|one| one.system_id == it.system_id));
        let caller = self.identity.caller(&held).await?;
        held.retain(|machine| caller.owns(machine));
        Ok(held)
    }

    async fn meant(&self, machines: &MachineSet) -> Result<Vec<Machine>, Error> {
        let all = MachineFilter::new();
        let filter = match machines {
            MachineSet::Zone(zone) => all.zone([zone.clone()]),
            MachineSet::Tag(tag) => all.tags([tag.clone()]),
            MachineSet::Machine(machine) => all.hostname([machine.clone()]),
        };
        let found = self.machines(&filter).await?;
        if !found.is_empty() {
            return Ok(found);
        }
        if let MachineSet::Machine(system_id) = machines {
            return Ok(vec![self.maas.machine(system_id).get().await?]);
        }
        let message = format!("MAAS has no machine of {machines}");
        Err(Error::new(ErrorKind::NotFound, message))
    }

    /// Has nobody's [`PoolDriver::apply`] change anything of these pools until they are resumed. [`PoolDriver::delete`] still gives them back.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if it cannot be noted, because all machines are locked or belong to another user of MAAS: then
    /// nothing is paused. Those of the client. While there are no machines it needs an administrator's key.
    pub fn pause<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move {
            let seen = Seen::look_and_warn(self, name).await?;
            let takers = seen.annotatable("nothing is paused")?;
            let marks = [(PAUSED, self.now_ms().to_string())];
            if self.mark_all(&takers, &marks).await? {
                return Ok(());
            }
            // Nothing stays on which it could be read.
            let comment = "These pools are paused: nobody changes them";
            let tag = CreateTag::new().comment(comment);
            let created = self.maas.tags().create(&pause_tag(name), &tag).await;
            tolerate(&[ErrorKind::AlreadyExists], created).map(drop)
        })
    }

    /// Ends what [`PoolDriver::pause`] began, and has a rollout tried again that was suspended because its machines failed.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if the pause is noted on a machine that is locked now, or belongs to another user of MAAS: then it
    /// goes on. Those of the client.
    pub fn resume<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move {
            let seen = Seen::look_and_warn(self, name).await?;
            let is_paused = |machine: &&Machine| machine.workload_annotations.contains_key(PAUSED);
            let paused = seen.held_machines().filter(is_paused);
            check_unlocked(paused, "the pause goes on")?;
            let takers = seen.annotatable("nothing is resumed")?;
            let deleted = self.maas.tags().delete(&pause_tag(name)).await;
            // Others could not have made one.
            tolerate(&[ErrorKind::Forbidden], deleted)?;
            let now = self.now_ms();
            let marks = [(PAUSED, String::new()), (RESUMED, now.to_string())];
            self.mark_all(&takers, &marks).await.map(drop)
        })
    }

    /// Writes the same notes on these machines; whether one of them stays, so that others can read it.
    pub(super) async fn mark_all(
        &self,
        machines: &[&Machine],
        marks: &[(&str, String)],
    ) -> Result<bool, Error> {
        let mut is_noted = false;
        for machine in machines {
            let marked = self.mark(&machine.system_id, marks.to_vec()).await;
            // It may have been given back since.
            let is_marked = tolerate(&[ErrorKind::StateConflict], marked)?.is_some();
            is_noted |= is_marked && !RETURNING.contains(&machine.status);
        }
        Ok(is_noted)
    }

    /// Whether pools without machines are paused.
    pub(super) async fn check_pause_tag(&self, name: &str) -> Result<(), Error> {
        match self.maas.tags().get(&pause_tag(name)).await {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
            Err(error) => Err(error),
            Ok(_) => Err(paused(name, "")),
        }
    }
}

impl Seen {
    /// The members that accept annotations. A setting for the whole document is read from any of them.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if all machines are locked or belong to other users. `consequence` says what is not done.
    pub(super) fn annotatable(&self, consequence: &str) -> Result<Vec<&Machine>, Error> {
        self.check_owner(consequence)?;
        let unlocked: Vec<&Machine> = self.held_machines().filter(|it| !it.locked).collect();
        if unlocked.is_empty() {
            check_unlocked(self.held_machines(), consequence)?;
        }
        Ok(unlocked)
    }

    /// Whether nobody works on a machine of these pools, before all of them are given back.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) with their host names.
    pub(super) fn check_maintenance(&self) -> Result<(), Error> {
        // Servers that are restarted or tested count as such elsewhere.
        let is_serviced = |it: &&Machine| service::is_under_way(&it.workload_annotations);
        let held = self.held_machines().filter(|it| !is_serviced(it));
        let worked_on = held.filter(|it| self.is_in_maintenance(it));
        let hostnames = worked_on.map(|it| &*it.hostname).collect();
        inventory::reject_machines_in_maintenance(hostnames, "nothing is given back")
    }

    /// Whether somebody has paused these pools.
    pub(super) fn check_pause(&self) -> Result<(), Error> {
        let Some(since) = self.moments(PAUSED).next() else {
            return Ok(());
        };
        let since = format!(" since {}", moment_text(since));
        Err(paused(&self.name, &since))
    }
}

fn paused(name: &str, since: &str) -> Error {
    let message = format!("{name} is paused{since}: nothing of it is changed");
    Error::refused(Code::Paused.as_str(), message).with_hint("resume it")
}
