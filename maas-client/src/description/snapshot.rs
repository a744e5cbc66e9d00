//! A machine and what the region knows, at one moment: all that a plan depends on.

use std::collections::BTreeSet;

use sdk_transport::{Error, ErrorKind};

use super::{
    MachineDescription, describes_network, describes_storage,
    network::Network,
    seen::{Thing, Written, carriers_of_others, of_settings as settings_of},
    settings::{self, KERNEL_TAG, Region},
    step::{Act, Difference, Step, differences},
    storage::{self, Storage},
};
use crate::{Client, Machine, NodeStatus, UpdateTagNodes};

/// The machine's current configuration. Only the parts that the description covers are read.
#[derive(Clone, Debug)]
pub(super) struct Snapshot {
    machine: Machine,
    region: Region,
    storage: Option<Storage>,
    network: Option<Network>,
}

impl Snapshot {
    pub(super) async fn read(
        client: &Client,
        system_id: &str,
        description: &MachineDescription,
    ) -> Result<Self, Error> {
        let machine = client.machine(system_id).get().await?;
        let region = Region::read(client, &machine, description).await?;
        let removes = !description.remove.is_empty();
        let storage = if removes || describes_storage(description) {
            Some(Storage::read(client, &machine).await?)
        } else {
            None
        };
        let network = if removes || describes_network(description) {
            Some(Network::read(client, &machine, description).await?)
        } else {
            None
        };
        Ok(Self {
            machine,
            region,
            storage,
            network,
        })
    }

    /// Everything of a machine that can be described.
    pub(super) async fn whole(client: &Client, system_id: &str) -> Result<Self, Error> {
        let machine = client.machine(system_id).get().await?;
        let nothing = MachineDescription::new();
        Ok(Self {
            storage: Some(Storage::read(client, &machine).await?),
            network: Some(Network::read(client, &machine, &nothing).await?),
            region: Region::default(),
            machine,
        })
    }

    /// Converts the snapshot to a description that restores it.
    pub(super) fn description(&self) -> MachineDescription {
        let mut description = settings::describe(&self.machine);
        if let Some(storage) = &self.storage {
            storage.describe(&mut description);
        }
        if let Some(network) = &self.network {
            network.describe(&mut description);
        }
        description
    }

    /// Like `description`, but portable: with names and VLAN tags instead of IDs.
    pub(super) fn named_description(&self) -> MachineDescription {
        let mut description = self.description();
        if let Some(network) = &self.network {
            network.name_all(&mut description);
        }
        description
    }

    /// Like `description`, but with power parameters and explicitly empty text and kernel options, for a rollback.
    pub(super) fn to_put_back(&self) -> MachineDescription {
        let mut description = self.description();
        description.power_parameters = self.region.power().cloned();
        description.description = Some(self.machine.description.clone());
        description.min_hwe_kernel = Some(self.machine.min_hwe_kernel.clone().unwrap_or_default());
        let is_kernel = |tag: &String| tag.starts_with(KERNEL_TAG);
        if !self.machine.tag_names.iter().any(is_kernel) {
            description.kernel_opts = Some(String::new());
        }
        description
    }

    /// Like `to_put_back`, but keeps the parts that other processes changed, and everything on the same disks and NICs.
    pub(super) fn to_put_back_beside(
        &self,
        now: &Self,
        theirs: &BTreeSet<Thing>,
    ) -> MachineDescription {
        let (mut wanted, mut is) = (self.to_put_back(), now.description());
        settings::leave_to_others(&mut wanted, &now.machine, theirs);
        if let (Some(before), Some(now)) = (&self.storage, &now.storage) {
            let mut carried = before.carried(theirs);
            carried.extend(now.carried(theirs));
            let disks = carriers_of_others(&carried);
            before.retain(&mut wanted, |disk| !disks.contains(disk));
            now.retain(&mut is, |disk| disks.contains(disk));
            let boots = if theirs.contains(&Thing::BootDisk) {
                now.boot_disk()
            } else {
                before.boot_disk()
            };
            let all = wanted.disks.get_or_insert_default();
            all.append(is.disks.get_or_insert_default());
            all.iter_mut()
                .for_each(|disk| disk.boot = Some(&*disk.name) == boots);
            wanted.raids.append(&mut is.raids);
            wanted.volume_groups.append(&mut is.volume_groups);
            wanted.bcaches.append(&mut is.bcaches);
        }
        if let (Some(before), Some(now)) = (&self.network, &now.network) {
            let mut carried = before.carried(theirs);
            carried.extend(now.carried(theirs));
            let cards = carriers_of_others(&carried);
            before.retain(&mut wanted, |card| !cards.contains(card));
            now.retain(&mut is, |card| cards.contains(card));
            let all = wanted.interfaces.get_or_insert_default();
            all.append(is.interfaces.get_or_insert_default());
            wanted.bonds.append(&mut is.bonds);
            wanted.vlans.append(&mut is.vlans);
            wanted.bridges.append(&mut is.bridges);
        }
        wanted
    }

    pub(super) fn machine(&self) -> &Machine {
        &self.machine
    }

    /// Updates the interfaces from a newer response, because MAAS changes related interfaces together.
    pub(super) fn refresh_interfaces(&mut self, machine: &Machine) {
        if let Some(network) = &mut self.network {
            network.refresh_interfaces(machine);
        }
    }

    /// Records what these steps delete. After some have run, replanning may no longer be able to tell.
    pub(super) fn remember_what_goes(&mut self, steps: &[Step]) {
        let Some(storage) = &mut self.storage else {
            return;
        };
        for step in steps {
            if let Act::Device(name, storage::Act::Delete) = &step.act {
                storage.mark_for_deletion(name);
            }
        }
    }

    /// Remembers the same as an earlier one.
    pub(super) fn inherit_deletions(&mut self, earlier: Self) {
        if let (Some(storage), Some(earlier)) = (&mut self.storage, earlier.storage) {
            storage.inherit_deletions(earlier);
        }
    }

    /// All that a step may have changed.
    pub(super) fn things_of(&self, step: &Step) -> Vec<Thing> {
        match &step.act {
            Act::Update(_) => {
                let settings = settings_of(&self.machine).into_iter();
                let settings = settings.map(|(setting, _)| setting);
                settings.filter(|setting| is_named(step, setting)).collect()
            }
            Act::CreateTag { name: tag, .. } | Act::AddTag(tag) | Act::RemoveTag(tag) => {
                vec![Thing::Tag(tag.clone())]
            }
            Act::Device(_, storage::Act::BootFrom) => vec![Thing::BootDisk],
            Act::Device(name, _) => {
                let storage = self.storage.as_ref();
                storage.map(|it| it.device_stack(name)).unwrap_or_default()
            }
            Act::Interface(name, _) => {
                let network = self.network.as_ref();
                network
                    .map(|it| it.affected_interfaces(name))
                    .unwrap_or_default()
            }
        }
    }

    /// The steps to what is described, in order; none if everything is so already. This alone decides what `plan` shows and
    /// what `apply` does.
    ///
    /// # Errors
    /// [`InvalidInput`](ErrorKind::InvalidInput) for what MAAS would refuse, and for what would be lost without being
    /// mentioned; [`StateConflict`](ErrorKind::StateConflict) if the machine's status forbids it.
    pub(super) fn steps(&self, description: &MachineDescription) -> Result<Vec<Step>, Error> {
        let mut steps = settings::steps(&self.region, &self.machine, description)?;
        if let Some(storage) = &self.storage {
            steps.extend(storage.steps(description)?);
        }
        if let Some(network) = &self.network {
            steps.extend(network.steps(description)?);
        }
        // Tags come last: one that is created stays if something fails after it.
        steps.extend(settings::tag_steps(
            &self.region,
            &self.machine,
            description,
        )?);
        self.check_status(&steps)?;
        Ok(steps)
    }

    /// The same as differences.
    pub(super) fn differences(
        &self,
        description: &MachineDescription,
    ) -> Result<Vec<Difference>, Error> {
        let steps = self.steps(description)?;
        let storage = self.storage.as_ref();
        let found_by_name = storage.map(|it| it.found_by_name(description));
        Ok(differences(
            steps,
            &storage.map(Storage::wiped).unwrap_or_default(),
            &found_by_name.transpose()?.unwrap_or_default(),
        ))
    }

    fn check_status(&self, steps: &[Step]) -> Result<(), Error> {
        use storage::Act::{Format, Mount, Unformat, Unmount};
        let status = &self.machine.status;
        for step in steps {
            let (what, allowed): (_, &[NodeStatus]) = match &step.act {
                Act::Device(_, Unmount | Unformat | Format(_) | Mount(_)) => {
                    ("filesystems", &[NodeStatus::Ready, NodeStatus::Allocated])
                }
                Act::Device(..) => ("disks", &[NodeStatus::Ready]),
                Act::Interface(..) => (
                    "interfaces",
                    &[
                        NodeStatus::Ready,
                        NodeStatus::Allocated,
                        NodeStatus::New,
                        NodeStatus::Broken,
                        NodeStatus::FailedTesting,
                    ],
                ),
                _ => continue,
            };
            if !allowed.contains(status) {
                let allowed: Vec<_> = allowed.iter().map(ToString::to_string).collect();
                return Err(Error::new(
                    ErrorKind::StateConflict,
                    format!(
                        "{} is {}, but MAAS can only change {what} when a machine is {}",
                        self.machine.hostname,
                        self.machine.status_name,
                        allowed.join(" or ")
                    ),
                )
                .with_evidence("blocked step", step.what.clone()));
            }
        }
        Ok(())
    }

    /// Makes one call.
    pub(super) async fn execute(&mut self, client: &Client, step: &Step) -> Result<Written, Error> {
        let system_id = self.machine.system_id.as_str();
        let tagged = |tag: &String, state| Written::one(Thing::Tag(tag.clone()), state);
        match &step.act {
            Act::Update(update) => {
                let changed = client.machine(system_id).update(update).await?;
                let settings = settings_of(&changed).into_iter();
                let settings = settings.filter(|(setting, _)| is_named(step, setting));
                return Ok(Written {
                    things: settings.map(|(it, state)| (it, Some(state))).collect(),
                    ..Written::default()
                });
            }
            Act::CreateTag { name, kernel_opts } => {
                let mut options = crate::CreateTag::new();
                options.kernel_opts.clone_from(kernel_opts);
                match client.tags().create(name, &options).await {
                    // Another machine of the same description was faster.
                    Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
                    made => drop(made?),
                }
            }
            Act::AddTag(tag) => {
                let change = UpdateTagNodes::new().add(system_id);
                client.tags().update_nodes(tag, &change).await?;
                return Ok(tagged(tag, Some(String::new())));
            }
            Act::RemoveTag(tag) => {
                let change = UpdateTagNodes::new().remove(system_id);
                client.tags().update_nodes(tag, &change).await?;
                return Ok(tagged(tag, None));
            }
            Act::Device(name, act) => {
                if let Some(storage) = &mut self.storage {
                    return storage.execute(client, system_id, name, act).await;
                }
            }
            Act::Interface(name, act) => {
                if let Some(network) = &mut self.network {
                    return network.execute(client, system_id, name, act).await;
                }
            }
        }
        Ok(Written::default())
    }
}

/// Whether a step lists this setting among its differences.
fn is_named(step: &Step, thing: &Thing) -> bool {
    let mut named = step.differences.iter();
    matches!(thing, Thing::Setting(setting) if named.any(|it| it.name == *setting))
}
