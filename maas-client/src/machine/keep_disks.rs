//! Deploys a machine while preserving the data on some of its disks.
//!
//! Deployment wipes every disk that MAAS knows and no others, so the records of the disks to preserve are deleted
//! first.

use sdk_transport::{Error, ErrorKind, Suggestion, WaitOptions, message};

use super::held::HeldMachines;
use super::{DeployOptions, Machine, MachineHandle, NodeStatus, ReleaseOptions};
use crate::{BlockDevice, CreateBlockDevice, Filesystem};

impl MachineHandle {
    /// Deploys the machine while preserving the contents of some disks.
    pub(super) async fn deploy_keeping_disks(
        &self,
        disks: &[String],
        options: &DeployOptions,
    ) -> Result<Machine, Error> {
        let mut options = options.clone();
        options.keep_disks = None;
        if options.ephemeral == Some(true) {
            return self.begin_deployment(&options).await;
        }

        let machine = self.get().await?;
        let kept = resolve_kept_disks(&machine, disks)?;
        self.forget_disks(&kept).await?;

        // MAAS would also deploy a machine that another process of the same user has since allocated. Only one
        // allocation can succeed.
        if let Err(error) = self
            .client
            .machines()
            .allocate_unchecked(&options.allocation(&machine.system_id))
            .await
        {
            return Err(self.list_disks_again(&kept, error).await);
        }

        let held = HeldMachines::new(&self.client);
        held.add(&machine);
        let error = match self.begin_deployment(&options).await {
            Err(error) if had_no_effect(&error) => error,
            begun => return held.finish(begun),
        };

        // Disks can be added back only after the machine is released.
        let released = match self.release(&ReleaseOptions::new()).await {
            Ok(_) => self.wait_released(&WaitOptions::new()).await.map(drop),
            Err(error) => Err(error),
        };
        let error = match released {
            Ok(()) => {
                held.remove(&machine);
                error
            }
            Err(_) => error.with_hint("release the machine, which is still allocated"),
        };
        held.finish(Err(self.list_disks_again(&kept, error).await))
    }

    /// Removes disks from the machine's record in MAAS so that deployment does not wipe them.
    ///
    /// Deployment wipes only the disks that MAAS knows. The machine must be Ready. Use [`Machine::check_kept_disk`] to
    /// check that it can be deployed without a disk. Disks that were already removed are skipped.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) without admin permissions. [`StateConflict`](ErrorKind::StateConflict) if
    /// the machine is not Ready. On failure, the disks removed so far are restored where possible.
    pub async fn forget_disks(&self, disks: &[BlockDevice]) -> Result<(), Error> {
        let devices = self.block_devices().clone();
        for (index, disk) in disks.iter().enumerate() {
            let Err(error) = devices.delete(disk).await else {
                continue;
            };
            let error = match error.kind() {
                ErrorKind::Forbidden => error.with_hint(message![
                    Suggestion::argument("keep_disks"),
                    " requires an administrator's API key"
                ]),
                _ => error,
            };
            let forgotten = disks.get(..index).unwrap_or_default();
            return Err(self.list_disks_again(forgotten, error).await);
        }
        Ok(())
    }

    /// Restores the disk records that [`MachineHandle::forget_disks`] removed, after a later step failed with `error`.
    /// The machine must be Ready.
    ///
    /// Returns `error` with a hint that lists the restored disks.
    pub async fn list_disks_again(&self, disks: &[BlockDevice], error: Error) -> Error {
        let mut outcomes = Vec::new();
        for disk in disks {
            let mut options = CreateBlockDevice::new();
            // Keep all identifiers, so that commissioning finds the disk again.
            let known = |text: &Option<String>| text.clone().filter(|text| !text.is_empty());
            options.model = known(&disk.model);
            options.serial = known(&disk.serial);
            options.id_path = known(&disk.id_path).or_else(|| Some(disk.path.clone()));
            let devices = self.block_devices().clone();
            let made = devices
                .create(&disk.name, disk.size, disk.block_size, &options)
                .await;
            outcomes.push(match made {
                Ok(_) => format!("disk \"{}\" was added back to MAAS without its partitions", disk.name),
                Err(_) => format!(
                    "disk \"{}\" is missing from MAAS; commission the machine to restore it without erasing its data",
                    disk.name
                ),
            });
        }
        if outcomes.is_empty() {
            return error;
        }
        let previous = error
            .hint_message()
            .map(|hint| message![hint.clone(), "; "]);
        error.with_hint(message![previous.unwrap_or_default(), outcomes.join("; ")])
    }
}

/// Whether it is certain that no deployment has started.
fn had_no_effect(error: &Error) -> bool {
    !matches!(
        error.kind(),
        ErrorKind::OutcomeUnknown | ErrorKind::Timeout | ErrorKind::Transport | ErrorKind::Decode
    )
}

/// Finds the named disks and checks that they can be preserved.
fn resolve_kept_disks(machine: &Machine, names: &[String]) -> Result<Vec<BlockDevice>, Error> {
    if machine.status != NodeStatus::Ready {
        // Allocating the machine first is a caller error, not a machine failure.
        let kind = match machine.status {
            NodeStatus::Allocated => ErrorKind::InvalidInput,
            _ => ErrorKind::StateConflict,
        };
        return Err(Error::new(
            kind,
            message![
                format!("{} is {}, but ", machine.hostname, machine.status_name),
                Suggestion::argument("keep_disks"),
                " requires a Ready machine"
            ],
        )
        .with_hint("deploy the machine without allocating it first"));
    }

    let mut kept: Vec<BlockDevice> = Vec::new();
    for name in names {
        let is_it = |disk: &&BlockDevice| disk.name == *name || disk.id.to_string() == *name;
        let Some(disk) = machine.physicalblockdevice_set.iter().find(is_it) else {
            let disks = machine.physicalblockdevice_set.iter();
            let disks: Vec<_> = disks.map(|disk| disk.name.as_str()).collect();
            return Err(Error::invalid_input(message![
                Suggestion::argument("keep_disks"),
                format!(": {} has no disk \"{name}\"", machine.hostname)
            ])
            .with_hint(format!("use one of: {}", disks.join(", "))));
        };
        machine.check_kept_disk(disk)?;
        if !kept.iter().any(|other| other.id == disk.id) {
            kept.push(disk.clone());
        }
    }

    let is_kept = |disk: &BlockDevice| kept.iter().any(|other| other.id == disk.id);
    let cleared = machine.physicalblockdevice_set.iter();
    for cleared in cleared.filter(|disk| !is_kept(disk)) {
        if let Some(disk) = kept
            .iter()
            .find(|disk| disk.is_indistinguishable_from(cleared))
        {
            return Err(Error::invalid_input(message![Suggestion::argument("keep_disks"), format!(": disks \"{}\" and \"{}\" of {} have the same model and serial number, so the installer could erase the wrong one", disk.name, cleared.name, machine.hostname)])
            .with_hint("configure the disk controller to report unique serial numbers, then commission the machine"));
        }
    }
    Ok(kept)
}

impl Machine {
    /// Checks that the machine can be deployed while preserving the data on `disk`.
    ///
    /// The disk must not be the boot disk, hold the operating system, or belong to a device that spans several disks.
    ///
    /// # Errors
    /// [`InvalidInput`](ErrorKind::InvalidInput) with the reason why the disk cannot be preserved.
    pub fn check_kept_disk(&self, disk: &BlockDevice) -> Result<(), Error> {
        check_disk_can_be_kept(self, disk)
    }
}

fn check_disk_can_be_kept(machine: &Machine, disk: &BlockDevice) -> Result<(), Error> {
    let parts = disk.partitions.iter();
    let filesystems = parts
        .map(|part| (&part.filesystem, &part.used_for))
        .chain([(&disk.filesystem, &disk.used_for)])
        .filter_map(|(filesystem, used_for)| Some((filesystem.as_ref()?, used_for)));
    for (filesystem, used_for) in filesystems {
        if is_root_or_boot(filesystem) {
            return Err(Error::invalid_input(message![
                Suggestion::argument("keep_disks"),
                format!(
                    ": cannot keep disk \"{}\", because the OS is installed on it",
                    disk.name
                )
            ])
            .with_hint("move `/` and `/boot` to another disk first"));
        }
        if is_composite_member(filesystem) {
            return Err(Error::invalid_input(message![
                Suggestion::argument("keep_disks"),
                format!(
                    ": disk \"{}\" is part of another storage device: {used_for}",
                    disk.name
                )
            ])
            .with_hint("delete that device in MAAS first, which does not erase its disks"));
        }
    }

    if machine
        .boot_disk
        .as_ref()
        .is_some_and(|boot| boot.id == disk.id)
    {
        return Err(Error::invalid_input(message![
            Suggestion::argument("keep_disks"),
            format!(
                ": cannot keep disk \"{}\", because it is the boot disk",
                disk.name
            )
        ])
        .with_hint(message![
            "choose another boot disk with ",
            Suggestion::call_on("block_devices()", "set_boot_disk")
        ]));
    }
    Ok(())
}

fn is_root_or_boot(filesystem: &Filesystem) -> bool {
    let place = filesystem.mount_point.as_deref().unwrap_or_default();
    place == "/" || place == "/boot" || place.starts_with("/boot/")
}

/// Whether the device belongs to a RAID, a volume group, a bcache or a datastore.
fn is_composite_member(filesystem: &Filesystem) -> bool {
    let kind = filesystem.fstype.as_str();
    ["raid", "lvm-pv", "bcache", "vmfs"]
        .iter()
        .any(|beginning| kind.starts_with(beginning))
}
