//! Pools whose machines stay the same ones.
//!
//! MAAS forgets what is written on a machine once it is Ready. A tag outlives that: it says which machines belong to the pool.

pub(super) mod disks;

use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::{Decision, MachineStatus, World};
use maas_client::{CreateTag, Machine, MachineFilter, UpdateTagNodes};
use sdk_transport::{Error, ErrorKind};

use super::desired::PoolsGoal;
use super::driver::PoolDriver;
use super::snapshot::Seen;
use super::store::annotations;
use crate::inventory::to_engine_status;
use crate::problem::{if_found, tolerate};

/// Has the engine plan as the document says. A pool's own machines are reserved for it, and it takes no others, once it has enough of them, or `now` one of
/// them is free again.
pub(super) fn bind(document: &PoolsDocument, world: &mut World, now: bool) {
    world.policy.max_concurrent_deploys = document.max_concurrent_deploys;
    for pool in document.pools.iter().filter(|pool| pool.same_machine) {
        let tag = annotations::pool_tag(&document.name, &pool.name);
        let mut members = Vec::new();
        for (place, machine) in world.observed.machines.iter().enumerate() {
            if machine.tags.contains(&tag) && !machine.status.is_gone() && !machine.locked {
                members.push(place);
            }
        }
        let is_free = |place: &usize| {
            let machine = &world.observed.machines[*place];
            machine.status == MachineStatus::Ready && machine.owner.is_none()
        };
        if members.len() < pool.size as usize && !(now && members.iter().any(is_free)) {
            continue;
        }
        let reservation = Some(format!("{} of {}", pool.name, document.name));
        for place in members {
            let machine = &mut world.observed.machines[place];
            machine.reservation.clone_from(&reservation);
        }
        let specs = world.desired.clusters.iter_mut();
        for spec in specs.flat_map(|cluster| &mut cluster.workers) {
            if spec.id == pool.name {
                spec.reservation.clone_from(&reservation);
            }
        }
    }
}

/// Whether a server is on its way back to its pool, or about to be given back for that.
pub(super) fn is_coming_back(document: &PoolsDocument, seen: &Seen, decision: &Decision) -> bool {
    let given = decision.actions.iter().filter_map(|action| {
        let id = action.verb.system_id()?;
        (action.verb.name() == "release").then_some(id)
    });
    let given: Vec<&str> = given.collect();
    seen.ours().any(|(machine, owner)| {
        let mut pools = document.pools.iter().filter(|pool| pool.same_machine);
        let is_back =
            to_engine_status(machine.status).is_returning() || given.contains(&&*machine.system_id);
        is_back && pools.any(|pool| owner.pool.as_ref() == Some(&pool.name))
    })
}

impl PoolDriver {
    /// Adds machines of pools to a snapshot that are in none of its lists: another program has taken them while MAAS was asked for one list after the
    /// other. Without them a machine of nobody would take their place.
    pub(super) async fn find_members(
        &self,
        document: &PoolsDocument,
        seen: &mut Seen,
    ) -> Result<(), Error> {
        for pool in document.pools.iter().filter(|pool| pool.same_machine) {
            let tag = annotations::pool_tag(&document.name, &pool.name);
            let own = seen
                .machines
                .iter()
                .filter(|it| it.tag_names.contains(&tag));
            if own.count() >= pool.size as usize {
                continue;
            }
            let own = MachineFilter::new()
                .agent_name([annotations::agent_name(&document.name)])
                .tags([tag]);
            match self.maas.machines().list(&own).await {
                // There is no such tag yet.
                Err(error) if error.kind() == ErrorKind::BadRequest => {}
                listed => {
                    let claimed = listed?.complete()?;
                    let caller = self.identity.caller(&claimed).await?;
                    seen.take_claimed(claimed, &caller);
                }
            }
        }
        Ok(())
    }

    /// Makes a machine one of the pool's own.
    pub(super) async fn join(&self, tag: &str, system_id: &str) -> Result<(), Error> {
        let options = UpdateTagNodes::new().add([system_id.to_owned()]);
        self.tag_nodes(tag, annotations::POOL_COMMENT, &options)
            .await
    }

    /// Changes who has a tag, which is created if there is none.
    pub(super) async fn tag_nodes(
        &self,
        tag: &str,
        comment: &str,
        options: &UpdateTagNodes,
    ) -> Result<(), Error> {
        let tags = self.maas.tags();
        if if_found(tags.update_nodes(tag, options).await)?.is_none() {
            let created = tags.create(tag, &CreateTag::new().comment(comment)).await;
            tolerate(&[ErrorKind::AlreadyExists], created)?;
            tags.update_nodes(tag, options).await?;
        }
        Ok(())
    }

    /// Lets go of machines that a pool has given back for good.
    pub(super) async fn part(&self, goal: &PoolsGoal) -> Result<(), Error> {
        let templates = goal.templates.values();
        let tags: Vec<&String> = templates.filter_map(|it| it.member.as_ref()).collect();
        if tags.is_empty() {
            return Ok(());
        }
        let seen = Seen::look(self, &goal.spec.id, Some(&goal.spec)).await?;
        for tag in tags {
            let free = seen.machines.iter().filter(|machine| {
                machine.tag_names.contains(tag) && !seen.owners.contains_key(&machine.system_id)
            });
            let free: Vec<String> = free.map(|machine| machine.system_id.clone()).collect();
            if !free.is_empty() {
                self.leave(tag, free).await?;
            }
        }
        Ok(())
    }

    /// These machines are not the pool's own any more.
    pub(super) async fn leave(&self, tag: &str, system_ids: Vec<String>) -> Result<(), Error> {
        let options = UpdateTagNodes::new().remove(system_ids);
        let left = self.maas.tags().update_nodes(tag, &options).await;
        left.map(drop)
    }

    /// A machine is not one of its pool's own any more, if it was.
    pub(super) async fn leave_pool(&self, name: &str, machine: &Machine) -> Result<(), Error> {
        let tag = annotations::pool_tag(name, &annotations::pool_of(machine));
        if machine.tag_names.contains(&tag) {
            self.leave(&tag, vec![machine.system_id.clone()]).await?;
        }
        Ok(())
    }

    /// The tags of all pools of this name, also of those whose machines are free by now: they reserve these.
    pub(super) async fn tags_of(&self, name: &str) -> Result<Vec<String>, Error> {
        let tags = self.maas.tags().list().await?.complete()?;
        let names = tags.into_iter().map(|it| it.name);
        Ok(names
            .filter(|it| it.starts_with(&annotations::pool_tag(name, "")))
            .collect())
    }

    /// Removes the tags of pools that are gone. Whether there were any.
    pub(super) async fn forget(&self, name: &str) -> Result<bool, Error> {
        let mut has_any = false;
        let mut tags = self.tags_of(name).await?;
        if !tags.is_empty() {
            // Another user's machine pools of the same name depend on their tags.
            let foreign = Seen::look(self, name, None).await?.foreign;
            tags.retain(|tag| !foreign.machines().any(|it| it.tag_names.contains(tag)));
        }
        for tag in tags {
            let deleted = match self.move_notes(&tag).await {
                Ok(()) => self.maas.tags().delete(&tag).await.map(drop),
                failed => failed,
            };
            // Others could not have made one.
            has_any |= tolerate(&[ErrorKind::Forbidden], deleted)?.is_some();
        }
        Ok(has_any)
    }
}
