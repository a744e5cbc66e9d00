//! A snapshot of the machine and region state that a plan depends on.

use std::collections::BTreeSet;

use sdk_transport::{Error, ErrorKind, warning::warn};

use super::{
    MachineDescription, describes_network, describes_storage,
    network::{self, Network},
    seen::{Component, WriteEffect, externally_changed_hardware, setting_values as settings_of},
    settings::{self, KERNEL_TAG_PREFIX, RegionObjects},
    step::{Action, Difference, Step, collect_differences},
    storage::{self, Storage},
};
use crate::{Client, Machine, MachineHandle, NodeStatus, UpdateTagNodes};

/// The machine's current configuration. Only the parts that the description covers are read.
#[derive(Clone, Debug)]
pub(super) struct Snapshot {
    machine: Machine,
    region: RegionObjects,
    storage: Option<Storage>,
    network: Option<Network>,
}

impl Snapshot {
    pub(super) async fn read(
        handle: &MachineHandle,
        description: &MachineDescription,
    ) -> Result<Self, Error> {
        let client = &handle.client;
        let machine = handle.get().await?;
        let region = RegionObjects::read(client, &machine, description).await?;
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

    /// Reads the full configuration of a machine, including storage and network.
    pub(super) async fn read_full(handle: &MachineHandle) -> Result<Self, Error> {
        let client = &handle.client;
        let machine = handle.get().await?;
        let nothing = MachineDescription::new();
        Ok(Self {
            storage: Some(Storage::read(client, &machine).await?),
            network: Some(Network::read(client, &machine, &nothing).await?),
            region: RegionObjects::default(),
            machine,
        })
    }

    /// Converts the snapshot to a description that restores it.
    pub(super) fn to_description(&self) -> MachineDescription {
        let mut description = settings::describe_settings(&self.machine);
        if let Some(storage) = &self.storage {
            storage.add_to_description(&mut description);
        }
        if let Some(network) = &self.network {
            network.add_to_description(&mut description);
        }
        description
    }

    /// Converts the snapshot to a portable description, with names and VLAN tags instead of IDs.
    pub(super) fn to_portable_description(&self) -> MachineDescription {
        let mut description = self.to_description();
        if let Some(network) = &self.network {
            network.replace_ids_with_names(&mut description);
        }
        description
    }

    /// Builds a description that restores this snapshot. Unset fields are empty strings, so that a rollback clears them.
    pub(super) fn rollback_description(&self) -> MachineDescription {
        let mut description = self.to_description();
        description.power_parameters = self.region.current_power_parameters().cloned();
        description.description = Some(self.machine.description.clone());
        description.min_hwe_kernel = Some(self.machine.min_hwe_kernel.clone().unwrap_or_default());
        let is_kernel = |tag: &String| tag.starts_with(KERNEL_TAG_PREFIX);
        if !self.machine.tag_names.iter().any(is_kernel) {
            description.kernel_opts = Some(String::new());
        }
        description
    }

    /// Like `rollback_description`, but keeps external changes and everything on the same disks and NICs.
    pub(super) fn rollback_description_preserving(
        &self,
        now: &Self,
        external_changes: &BTreeSet<Component>,
    ) -> MachineDescription {
        let mut wanted = self.rollback_description();
        let mut actual = now.to_description();
        settings::preserve_external_changes(&mut wanted, &now.machine, external_changes);

        if let (Some(before), Some(now)) = (&self.storage, &now.storage) {
            let mut dependents = before.hardware_dependents(external_changes);
            dependents.extend(now.hardware_dependents(external_changes));
            let disks = externally_changed_hardware(&dependents);
            before.retain_devices_on_disks(&mut wanted, |disk| !disks.contains(disk));
            now.retain_devices_on_disks(&mut actual, |disk| disks.contains(disk));

            let boots = if external_changes.contains(&Component::BootDisk) {
                now.boot_disk()
            } else {
                before.boot_disk()
            };
            let all = wanted.disks.get_or_insert_default();
            all.append(actual.disks.get_or_insert_default());
            all.iter_mut()
                .for_each(|disk| disk.boot = Some(&*disk.name) == boots);
            wanted.raids.append(&mut actual.raids);
            wanted.volume_groups.append(&mut actual.volume_groups);
            wanted.bcaches.append(&mut actual.bcaches);
        }

        if let (Some(before), Some(now)) = (&self.network, &now.network) {
            let mut dependents = before.hardware_dependents(external_changes);
            dependents.extend(now.hardware_dependents(external_changes));
            let nics = externally_changed_hardware(&dependents);
            before.retain_interfaces_on_nics(&mut wanted, |nic| !nics.contains(nic));
            now.retain_interfaces_on_nics(&mut actual, |nic| nics.contains(nic));

            let all = wanted.interfaces.get_or_insert_default();
            all.append(actual.interfaces.get_or_insert_default());
            wanted.bonds.append(&mut actual.bonds);
            wanted.vlans.append(&mut actual.vlans);
            wanted.bridges.append(&mut actual.bridges);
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

    /// Records the devices that these steps delete, because replanning after a partial apply may not find them all.
    pub(super) fn record_deletions(&mut self, steps: &[Step]) {
        let Some(storage) = &mut self.storage else {
            return;
        };
        for step in steps {
            if let Action::Device(name, storage::Action::Delete) = &step.action {
                storage.mark_for_deletion(name);
            }
        }
    }

    /// Copies the deletion marks of an earlier snapshot.
    pub(super) fn inherit_deletions(&mut self, earlier: Self) {
        if let (Some(storage), Some(earlier)) = (&mut self.storage, earlier.storage) {
            storage.inherit_deletions(earlier);
        }
    }

    /// Makes the next plan restore the tags of storage devices, which a description cannot state.
    pub(super) fn restore_device_tags_of(&mut self, earlier: &Self) {
        if let (Some(storage), Some(earlier)) = (&mut self.storage, &earlier.storage) {
            storage.restore_tags_of(earlier);
        }
    }

    /// Returns the components that a step may have changed.
    pub(super) fn affected_components(&self, step: &Step) -> Vec<Component> {
        match &step.action {
            Action::Update(_) => {
                let settings = settings_of(&self.machine).into_iter();
                let settings = settings.map(|(setting, _)| setting);
                settings
                    .filter(|setting| changes_setting(step, setting))
                    .collect()
            }
            Action::CreateTag { name: tag, .. } | Action::AddTag(tag) | Action::RemoveTag(tag) => {
                vec![Component::Tag(tag.clone())]
            }
            Action::Device(_, storage::Action::BootFrom) => vec![Component::BootDisk],
            Action::Device(name, _) => {
                let storage = self.storage.as_ref();
                storage
                    .map(|storage| storage.device_and_ancestors(name))
                    .unwrap_or_default()
            }
            Action::Interface(name, _) => {
                let network = self.network.as_ref();
                network
                    .map(|network| network.affected_interfaces(name))
                    .unwrap_or_default()
            }
        }
    }

    /// Returns the ordered steps that apply the description, or none if the machine is up to date. Both `plan` and
    /// `apply` get their steps only from here.
    ///
    /// # Errors
    /// [`InvalidInput`](ErrorKind::InvalidInput) if MAAS would reject a step, or if a device or interface that the
    /// description omits would be deleted. [`StateConflict`](ErrorKind::StateConflict) if the machine's status forbids
    /// a step.
    pub(super) fn plan_steps(&self, description: &MachineDescription) -> Result<Vec<Step>, Error> {
        let mut steps = settings::plan_setting_steps(&self.region, &self.machine, description)?;
        if let Some(storage) = &self.storage {
            steps.extend(storage.plan_steps(description)?);
        }
        if let Some(network) = &self.network {
            steps.extend(network.plan_steps(description)?);
        }
        // Tags come last, because a rollback does not delete a newly created tag.
        steps.extend(settings::plan_tag_steps(
            &self.region,
            &self.machine,
            description,
        )?);
        self.check_status_allows(&steps)?;
        Ok(steps)
    }

    /// Returns the planned steps, grouped by the difference that they resolve.
    pub(super) fn plan_differences(
        &self,
        description: &MachineDescription,
    ) -> Result<Vec<Difference>, Error> {
        let steps = self.plan_steps(description)?;
        let storage = self.storage.as_ref();
        let found_by_name = storage.map(|storage| storage.name_only_selector_warnings(description));
        Ok(collect_differences(
            steps,
            &storage
                .map(Storage::disks_wiped_on_deploy)
                .unwrap_or_default(),
            &found_by_name.transpose()?.unwrap_or_default(),
        ))
    }

    /// Warns that only this process knows the omitted settings of a device between its deletion and its creation.
    pub(super) fn warn_about_recreation(&self, description: &MachineDescription) {
        if description.only {
            return;
        }

        let has_omitted_settings = |name: &str| {
            let storage = self.storage.as_ref();
            storage.is_some_and(|storage| storage.has_omitted_settings(description, name))
        };
        let mut deleted = BTreeSet::new();
        let mut recreated = Vec::new();
        for step in self.plan_steps(description).unwrap_or_default() {
            match step.action {
                Action::Device(name, storage::Action::Delete) if has_omitted_settings(&name) => {
                    deleted.insert(name);
                }
                Action::Interface(name, network::Action::Delete) => {
                    deleted.insert(name);
                }
                Action::Device(name, storage::Action::Create(_))
                | Action::Interface(name, network::Action::Create(..))
                    if deleted.contains(&name) =>
                {
                    recreated.push(name);
                }
                _ => {}
            }
        }

        if !recreated.is_empty() {
            warn(&format!(
                "applying the description recreates {} on {}; if that is interrupted, the settings that the \
                 description omits are lost, so save the output of `describe` first",
                recreated.join(", "),
                self.machine.hostname
            ));
        }
    }

    fn check_status_allows(&self, steps: &[Step]) -> Result<(), Error> {
        use storage::Action::{Format, Mount, Unformat, Unmount};
        let status = &self.machine.status;
        for step in steps {
            let (what, allowed): (_, &[NodeStatus]) = match &step.action {
                Action::Device(_, Unmount | Unformat | Format(_) | Mount(_)) => {
                    ("filesystems", &[NodeStatus::Ready, NodeStatus::Allocated])
                }
                Action::Device(..) => ("disks", &[NodeStatus::Ready]),
                Action::Interface(..) => (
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

    /// Sends the request for one step.
    pub(super) async fn execute_step(
        &mut self,
        client: &Client,
        step: &Step,
    ) -> Result<WriteEffect, Error> {
        let system_id = self.machine.system_id.as_str();
        let tagged =
            |tag: &String, state| WriteEffect::for_component(Component::Tag(tag.clone()), state);

        match &step.action {
            Action::Update(update) => {
                let changed = client.machine(system_id).update(update).await?;
                let settings = settings_of(&changed).into_iter();
                let settings = settings.filter(|(setting, _)| changes_setting(step, setting));
                return Ok(WriteEffect {
                    components: settings
                        .map(|(setting, state)| (setting, Some(state)))
                        .collect(),
                    ..WriteEffect::default()
                });
            }
            Action::CreateTag { name, kernel_opts } => {
                let mut options = crate::CreateTag::new();
                options.kernel_opts.clone_from(kernel_opts);
                match client.tags().create(name, &options).await {
                    // A concurrent apply on another machine created the tag first.
                    Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
                    made => drop(made?),
                }
            }
            Action::AddTag(tag) => {
                let change = UpdateTagNodes::new().add(system_id);
                client.tags().update_nodes(tag, &change).await?;
                return Ok(tagged(tag, Some(String::new())));
            }
            Action::RemoveTag(tag) => {
                let change = UpdateTagNodes::new().remove(system_id);
                client.tags().update_nodes(tag, &change).await?;
                return Ok(tagged(tag, None));
            }
            Action::Device(name, action) => {
                if let Some(storage) = &mut self.storage {
                    return storage.execute(client, system_id, name, action).await;
                }
            }
            Action::Interface(name, action) => {
                if let Some(network) = &mut self.network {
                    return network.execute(client, system_id, name, action).await;
                }
            }
        }
        Ok(WriteEffect::default())
    }
}

/// Whether a step lists this setting among its differences.
fn changes_setting(step: &Step, component: &Component) -> bool {
    let mut named = step.differences.iter();
    matches!(component, Component::Setting(setting) if named.any(|it| it.name == *setting))
}
