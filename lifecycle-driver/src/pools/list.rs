//! Which pools there are, and the document of those that nobody has one of any more. Both are read off the notes on machines.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::BoxFuture;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{MachinePool, PoolsDocument};
use lifecycle_core::{Owner, Rev};
use maas_client::{Machine, MachineFilter, NodeStatus};
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind};
use serde_json::{Value, json};

use super::disk_notes::notes_in;
use super::driver::PoolDriver;
use super::snapshot::{RETURNING, Seen};
use super::store::annotations;
use super::store::annotations::{ERASE, LEAVING, REVISION};
use super::template::deployed_with;
use crate::Look;
use crate::document::pools_of;

/// What a machine can be doing while it belongs to a pool.
const IN_USE: [NodeStatus; 11] = [
    NodeStatus::Allocated,
    NodeStatus::Deploying,
    NodeStatus::Deployed,
    NodeStatus::FailedDeployment,
    NodeStatus::Broken,
    NodeStatus::Testing,
    NodeStatus::FailedTesting,
    RETURNING[0],
    RETURNING[1],
    RETURNING[2],
    RETURNING[3],
];

impl PoolDriver {
    /// All pools that machines belong to, by the names of their documents, each as [`PoolDriver::status`] shows it. Lists the machines once.
    ///
    /// # Errors
    /// Those of the client.
    pub fn list(&self) -> BoxFuture<'_, Result<BTreeMap<String, Look>, Error>> {
        Box::pin(async move {
            let in_use = MachineFilter::new().status(IN_USE);
            let mut machines = self.machines(&in_use).await?;
            machines.retain(|it| annotations::owner(&it.workload_annotations).is_some());
            let caller = self.identity.caller(&machines).await?;
            let mut by_name: BTreeMap<String, Vec<Machine>> = BTreeMap::new();
            for machine in machines {
                if let Some(owner) = annotations::owner(&machine.workload_annotations) {
                    by_name.entry(owner.cluster).or_default().push(machine);
                }
            }
            let shown = by_name.into_iter().map(|(name, machines)| {
                let mut seen = Seen::empty(self, &name);
                seen.take_claimed(machines, &caller);
                (name, seen.or_foreign().shown_with_state())
            });
            Ok(shown.collect())
        })
    }

    /// The pools of this name, as [`PoolDriver::status`] shows them.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) with the names that there are; those of the client.
    pub fn get<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Look, Error>> {
        Box::pin(async move {
            self.check_name(name).await?;
            self.status(name).await
        })
    }

    /// Says which pools there are if none has this name.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) with the names that there are; those of the client.
    pub fn check_name<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move {
            let seen = Seen::look(self, name, None).await?.or_foreign();
            // Those of a deletion that was broken off have tags only.
            if seen.ours().next().is_some() || !self.tags_of(name).await?.is_empty() {
                return Ok(());
            }
            let (names, is_paused) = tokio::join!(self.list(), self.check_pause_tag(name));
            if is_paused.is_err_and(|error| error.kind() == ErrorKind::Refused) {
                return Ok(());
            }
            let names: Vec<String> = names?.into_keys().collect();
            let message = format!("there are no machine pools named {name}");
            Err(
                Error::new(ErrorKind::NotFound, message).with_hint(match &*names {
                    [] => "no machine of this MAAS belongs to any".to_owned(),
                    names => format!("there are: {}", names.join(", ")),
                }),
            )
        })
    }

    /// The document of pools that have machines: applying it changes nothing. MAAS does not know everything that the first one said: a warning names what to
    /// add. Where machines got `user_data`, it names a file, which has to be there first.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) with the names that there are; those of the client.
    pub fn describe<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<PoolsDocument, Error>> {
        Box::pin(async move {
            let seen = Seen::look_and_warn(self, name).await?.or_foreign();
            let mut pools: BTreeMap<&str, Vec<&Machine>> = BTreeMap::new();
            for (machine, Owner { pool, .. }) in seen.ours() {
                let stays = !machine.workload_annotations.contains_key(LEAVING)
                    && !RETURNING.contains(&machine.status);
                if let Some(pool) = pool.as_deref().filter(|_| stays) {
                    pools.entry(pool).or_default().push(machine);
                }
            }
            if pools.is_empty() {
                self.check_name(name).await?;
                let message = format!("no machine of {name} stays: there is nothing to describe");
                return Err(Error::new(ErrorKind::StateConflict, message));
            }
            let mut fields = Vec::new();
            for (pool, machines) in &pools {
                let tag = annotations::pool_tag(name, pool);
                let disks = self.kept_disks(&tag, machines).await?;
                let mut described = described(pool, machines, disks);
                if let Some((least, most)) = seen.bounds_of(pool) {
                    (described["min_size"], described["max_size"]) = (least.into(), most.into());
                }
                fields.push(described);
            }
            let fields = json!({"schema_version": 1, "name": name, "pools": fields});
            let mut document = pools_of(&fields, &Positions::default())?;
            for (pool, machines) in document.pools.iter_mut().zip(pools.values()) {
                spell_as_noted(pool, machines[0]);
            }
            warn(
                "MAAS does not know conditions for machines, their tests, ready checks, rolling updates, limits and the Kubernetes cluster of these pools: add what you need",
            );
            Ok(document)
        })
    }

    /// Which disks a pool keeps on its machines; nothing if it takes any machine.
    async fn kept_disks(
        &self,
        tag: &str,
        machines: &[&Machine],
    ) -> Result<Option<Vec<String>>, Error> {
        let mut tags = machines.iter().flat_map(|machine| &machine.tag_names);
        if !tags.any(|it| it == tag) {
            return Ok(None);
        }
        let comment = self.maas.tags().get(tag).await?.comment;
        let notes = notes_in(&comment).into_iter();
        let notes = notes.filter(|note| note.pool == tag);
        let disks: BTreeSet<String> = notes.flat_map(|note| note.keeps.into_keys()).collect();
        Ok(Some(disks.into_iter().collect()))
    }
}

/// A pool by what its machines say; `keeps` is for one whose machines stay the same ones.
fn described(name: &str, machines: &[&Machine], keeps: Option<Vec<String>>) -> Value {
    let notes = &machines[0].workload_annotations;
    let mut fields = deployed_with(machines[0]);
    fields["name"] = name.into();
    fields["size"] = machines.len().into();
    fields["erase"] = notes.get(ERASE).map_or("none", |erase| erase).into();
    if let Some(pool) = &machines[0].pool {
        fields["machines"] = json!({"resource_pool": pool.name});
    }
    if let Some(disks) = keeps {
        fields["rolling_update"] = json!("contract_first");
        fields["same_machine"] = true.into();
        fields["keep_disks"] = disks.into();
    }
    fields
}

/// Spells an image as the first document did, or names a file for the user data that it had: otherwise the machine would be outdated.
fn spell_as_noted(pool: &mut MachinePool, machine: &Machine) {
    let noted = machine.workload_annotations.get(REVISION);
    let found = pool.image.clone();
    for image in [&found, &machine.distro_series] {
        pool.image.clone_from(image);
        if noted == Some(&revision(pool)) {
            return;
        }
    }
    pool.image = found;
    let name = &pool.name;
    let file = format!("{name}-user-data.yaml");
    warn(&format!(
        "nobody knows the `user_data` of {name} any more: write it into {file} beside the document; with another text its machines are replaced"
    ));
    pool.user_data = Some(file);
}

/// What machines of this pool are made from without user data.
fn revision(pool: &MachinePool) -> Rev {
    let alone = PoolsDocument::new("", vec![pool.clone()]);
    alone.plan(&BTreeMap::new()).workers[0].revision.clone()
}
