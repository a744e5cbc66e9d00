//! MAAS's predefined storage layouts.

use serde_json::{Map, json};

use super::size::{self, MIN_DEVICE_SIZE};
use super::{
    Bootable, CacheSet, DeviceGroup, EsxiLayout, FileSystem, Firmware, GroupKind, Membership,
    Partition, Storage, Volume,
};
use crate::call::parse_checkbox;
use crate::form::Form;
use crate::reply::Reply;
use crate::sequence::Sequences;

const MIB: u64 = 1024 * 1024;
const GIB: u64 = 1024 * MIB;
const EFI_PARTITION_SIZE: u64 = 512 * MIB;
const MIN_BOOT_SIZE: u64 = 512 * MIB;
const MIN_ROOT_SIZE: u64 = 3 * GIB;

/// The layouts by name.
const LAYOUTS: [&str; 7] = ["vmfs7", "lvm", "bcache", "flat", "vmfs6", "custom", "blank"];

/// The partition layout of a VMware ESXi image.
struct EsxiImage {
    layout: &'static str,
    /// The number and size of each partition. Size 0 marks the datastore, which uses the remaining space.
    partitions: &'static [(u64, u64)],
    last_fixed: u64,
    smallest_disk: (u64, &'static str),
}

const ESXI_IMAGES: [EsxiImage; 2] = [
    EsxiImage {
        layout: "vmfs6",
        partitions: &[
            (1, 3 * MIB),
            (2, 4 * GIB),
            (3, 0),
            (5, 249 * MIB),
            (6, 249 * MIB),
            (7, 109 * MIB),
            (8, 285 * MIB),
            (9, 2560 * MIB),
        ],
        last_fixed: 9,
        smallest_disk: (10 * GIB, "Boot disk must be at least 10Gb."),
    },
    EsxiImage {
        layout: "vmfs7",
        partitions: &[
            (1, 100 * MIB),
            (5, 4095 * MIB),
            (6, 4095 * MIB),
            (7, 25_662_832_128),
            (8, 0),
        ],
        last_fixed: 7,
        smallest_disk: (32 * GIB, "Boot disk must be at least 32Gb."),
    },
];

/// The options of a storage layout.
#[derive(Debug, Default)]
struct LayoutOptions {
    boot_size: Option<u64>,
    root_size: Option<u64>,
    root_disk: Option<u64>,
    volume_size: Option<u64>,
    cache_size: Option<u64>,
    /// Use the whole disk as the cache, without a partition.
    cache_no_part: bool,
}

impl LayoutOptions {
    fn from_form(storage: &Storage, form: &Form, boot_disk: u64) -> Result<Self, Reply> {
        let mut errors = Map::new();
        let whole = storage.device(boot_disk).map_or(0, |disk| disk.size);
        let usable = whole.saturating_sub(EFI_PARTITION_SIZE);
        let mut size = |field: &str, least: u64, most: u64| {
            let text = form.get(field).filter(|text| !text.is_empty())?;
            let percent = text
                .strip_suffix('%')
                .and_then(|text| text.parse::<u64>().ok());
            let size = percent
                .map(|percent| usable / 100 * percent)
                .or_else(|| size::parse(text));
            let message = match size {
                None => "Enter a valid value.".to_owned(),
                Some(size) if size < least => {
                    format!("Size is too small. Minimum size is {least}.")
                }
                Some(size) if size > most => format!("Size is too large. Maximum size is {most}."),
                Some(size) => return Some(size),
            };
            errors.insert(field.to_owned(), json!([message]));
            None
        };

        let mut this = Self {
            boot_size: size(
                "boot_size",
                MIN_BOOT_SIZE,
                usable.saturating_sub(MIN_ROOT_SIZE),
            ),
            root_size: size(
                "root_size",
                MIN_ROOT_SIZE,
                usable.saturating_sub(MIN_BOOT_SIZE),
            ),
            volume_size: size("lv_size", MIN_ROOT_SIZE, usable),
            cache_size: size("cache_size", MIN_DEVICE_SIZE, u64::MAX),
            root_disk: None,
            cache_no_part: form.get("cache_no_part").is_some_and(parse_checkbox),
        };

        if this.cache_no_part && this.cache_size.is_some() {
            let message = "Cannot use cache_size and cache_no_part at the same time.";
            for field in ["cache_size", "cache_no_part"] {
                errors.insert(field.to_owned(), json!([message]));
            }
        }

        if let Some(text) = form.get("root_device").filter(|text| !text.is_empty()) {
            this.root_disk = storage
                .disks()
                .find(|disk| disk.id.to_string() == text)
                .map(|disk| disk.id);
            if this.root_disk.is_none() {
                let known = storage.disks().map(|disk| disk.id.to_string());
                errors.insert(
                    "root_device".to_owned(),
                    json!([invalid_choice_message("root_device", text, known)]),
                );
            }
        }

        if let (Some(boot), Some(root)) = (this.boot_size, this.root_size)
            && boot + root > usable
        {
            let message = "Size of the boot partition and root partition are larger than the available space on the boot disk.";
            errors.insert("__all__".to_owned(), json!([message]));
        }

        if errors.is_empty() {
            Ok(this)
        } else {
            Err(Reply::form_errors(&errors.into()))
        }
    }
}

/// MAAS's error message for an invalid choice, which lists the valid choices.
pub(crate) fn invalid_choice_message(
    field: &str,
    value: &str,
    known: impl Iterator<Item = String>,
) -> String {
    let known: Vec<String> = known.map(|name| format!("'{name}'")).collect();
    format!(
        "'{value}' is not a valid {field}.  It should be one of: {}.",
        known.join(", ")
    )
}

/// `op=set_storage_layout`
pub(crate) fn apply_requested_layout(
    storage: &mut Storage,
    form: &Form,
    sequences: &mut Sequences,
) -> Result<(), Reply> {
    let name = form.get("storage_layout").unwrap_or_default();
    if name.is_empty() {
        return Err(Reply::field_error(
            "storage_layout",
            "This field is required.",
        ));
    }
    if !LAYOUTS.contains(&name) {
        let known = LAYOUTS.iter().map(|name| (*name).to_owned());
        return Err(Reply::field_error(
            "storage_layout",
            &invalid_choice_message("storage_layout", name, known),
        ));
    }

    let Some(boot_disk) = storage.boot_disk().map(|disk| disk.id) else {
        return Err(Reply::error(
            400,
            "Machine is missing a boot disk; no storage layout can be applied.",
        ));
    };
    let options = LayoutOptions::from_form(storage, form, boot_disk)?;

    let fails = |reason: &str| {
        Err(Reply::error(
            400,
            &format!("Failed to configure storage layout '{name}': {reason}"),
        ))
    };
    let text = |field: &str, default: &str| {
        form.get(field)
            .filter(|text| !text.is_empty())
            .unwrap_or(default)
            .to_owned()
    };
    match name {
        "blank" => storage.clear(),
        "flat" => storage.lay_out_flat(&options, sequences),
        "lvm" => {
            let names = (text("vg_name", "vgroot"), text("lv_name", "lvroot"));
            storage.lay_out_lvm(&options, names, sequences);
        }
        "bcache" => {
            let Some(cache) = storage.select_cache_disk(form.get("cache_device")) else {
                return fails("Node doesn't have an available cache device to setup bcache.");
            };
            storage.lay_out_bcache(
                &options,
                cache,
                text("cache_mode", "writethrough"),
                sequences,
            );
        }
        "custom" => return fails("No custom storage layout configuration found"),
        _ => {
            let Some(image) = ESXI_IMAGES.iter().find(|image| image.layout == name) else {
                return Ok(());
            };
            let (smallest, message) = image.smallest_disk;
            if storage
                .device(boot_disk)
                .is_some_and(|disk| disk.size < smallest)
            {
                return Err(Reply::field_error("boot_size", message));
            }
            storage.lay_out_esxi(image, &options, sequences);
        }
    }
    Ok(())
}

/// Applies the region's default layout. `bcache` falls back to `flat` if there is no cache disk.
pub(crate) fn apply_default_layout(storage: &mut Storage, name: &str, sequences: &mut Sequences) {
    let has_cache = storage.select_cache_disk(None).is_some();
    let name = if name == "bcache" && !has_cache {
        "flat"
    } else {
        name
    };
    let form = Form {
        fields: vec![("storage_layout".to_owned(), name.to_owned())],
        ..Form::default()
    };
    // If the disks are too small, MAAS only logs the error.
    let _refusal = apply_requested_layout(storage, &form, sequences);
}

impl Storage {
    fn format_and_mount(
        &mut self,
        partition: u64,
        fstype: &'static str,
        label: &str,
        mount_point: &str,
        sequences: &mut Sequences,
    ) {
        if let Some(formatted) = self.file_system_slots_mut(Volume::Partition(partition)) {
            formatted.own =
                Some(FileSystem::new(fstype, sequences.uuid()).mounted_at(label, mount_point));
        }
    }

    /// Clears the disks and creates the boot and root partitions. Returns the root partition's ID.
    fn create_base_partitions(
        &mut self,
        options: &LayoutOptions,
        boot_size: Option<u64>,
        sequences: &mut Sequences,
    ) -> Option<u64> {
        let boot_disk = self.boot_disk()?.id;
        self.clear();
        if self.firmware == Firmware::Uefi {
            let efi = self.add_partition(
                boot_disk,
                Some(EFI_PARTITION_SIZE),
                Bootable::Yes,
                sequences,
            )?;
            self.format_and_mount(efi, "fat32", "efi", "/boot/efi", sequences);
        }
        let needs_boot = self.firmware == Firmware::Other;
        let boot_size = boot_size.or_else(|| needs_boot.then_some(MIN_BOOT_SIZE));
        if let Some(size) = boot_size {
            let boot = self.add_partition(boot_disk, Some(size), Bootable::Yes, sequences)?;
            self.format_and_mount(boot, "ext4", "boot", "/boot", sequences);
        }
        let root_disk = options.root_disk.unwrap_or(boot_disk);
        self.add_partition(root_disk, options.root_size, Bootable::No, sequences)
    }

    fn lay_out_flat(&mut self, options: &LayoutOptions, sequences: &mut Sequences) {
        if let Some(root) = self.create_base_partitions(options, options.boot_size, sequences) {
            self.format_and_mount(root, "ext4", "root", "/", sequences);
        }
    }

    /// Adds a group of one kind with these members.
    pub(crate) fn add_group(
        &mut self,
        name: &str,
        kind: GroupKind,
        members: &[(Volume, &'static str)],
        sequences: &mut Sequences,
    ) -> u64 {
        let id = sequences.next("group");
        self.groups.push(DeviceGroup {
            id,
            uuid: sequences.uuid(),
            name: name.to_owned(),
            kind,
        });
        for (volume, fstype) in members {
            self.add_member(*volume, fstype, Membership::Group(id), sequences);
        }
        self.sync_virtual_device(id, sequences);
        id
    }

    fn mount_root(&mut self, device: u64, sequences: &mut Sequences) {
        if let Some(device) = self.device_mut(device) {
            device.formatted.own =
                Some(FileSystem::new("ext4", sequences.uuid()).mounted_at("root", "/"));
        }
    }

    fn lay_out_lvm(
        &mut self,
        options: &LayoutOptions,
        (group, volume): (String, String),
        sequences: &mut Sequences,
    ) {
        let Some(root) = self.create_base_partitions(options, options.boot_size, sequences) else {
            return;
        };
        let members = [(Volume::Partition(root), "lvm-pv")];
        let group = self.add_group(&group, GroupKind::VolumeGroup, &members, sequences);
        let size = options
            .volume_size
            .or_else(|| self.group(group).map(|group| self.group_size(group)));
        let volume = self.add_logical_volume(group, &volume, size.unwrap_or(0), sequences);
        self.mount_root(volume, sequences);
    }

    /// The smallest SSD that is not the boot disk. MAAS validates the requested disk, but never selects by it.
    fn select_cache_disk(&self, wanted: Option<&str>) -> Option<u64> {
        let others = || self.disks().filter(|disk| !self.is_boot_disk(disk.id));
        if let Some(wanted) = wanted.filter(|wanted| !wanted.is_empty()) {
            others().find(|disk| disk.id.to_string() == wanted)?;
        }
        let fast = others().filter(|disk| disk.tags.iter().any(|tag| tag == "ssd"));
        fast.min_by_key(|disk| disk.size).map(|disk| disk.id)
    }

    /// Makes a volume the cache device of a new cache set.
    pub(crate) fn add_cache_set(&mut self, volume: Volume, sequences: &mut Sequences) -> u64 {
        let id = sequences.next("cacheset");
        self.cache_sets.push(CacheSet { id });
        self.add_member(volume, "bcache-cache", Membership::CacheSet(id), sequences);
        id
    }

    fn lay_out_bcache(
        &mut self,
        options: &LayoutOptions,
        cache: u64,
        cache_mode: String,
        sequences: &mut Sequences,
    ) {
        let boot_size = options.boot_size.unwrap_or(GIB);
        let Some(root) = self.create_base_partitions(options, Some(boot_size), sequences) else {
            return;
        };

        let cache = if options.cache_no_part {
            Volume::Device(cache)
        } else {
            match self.add_partition(cache, options.cache_size, Bootable::No, sequences) {
                Some(partition) => Volume::Partition(partition),
                None => return,
            }
        };
        let cache_set = self.add_cache_set(cache, sequences);

        let kind = GroupKind::Bcache {
            cache_mode,
            cache_set,
        };
        let group = self.add_group(
            "bcache0",
            kind,
            &[(Volume::Partition(root), "bcache-backing")],
            sequences,
        );

        let device = self.virtual_devices(group).next().map(|device| device.id);
        if let Some(device) = device {
            self.mount_root(device, sequences);
        }
    }

    /// Adds a VMFS datastore, which VMware ESXi mounts under the datastore's name.
    pub(crate) fn add_datastore(
        &mut self,
        name: &str,
        partitions: &[u64],
        sequences: &mut Sequences,
    ) -> u64 {
        let members: Vec<_> = partitions
            .iter()
            .map(|id| (Volume::Partition(*id), "vmfs6"))
            .collect();
        let group = self.add_group(name, GroupKind::Vmfs, &members, sequences);
        let device = self.virtual_devices(group).next().map(|device| device.id);
        if let Some(device) = device.and_then(|id| self.device_mut(id)) {
            let mut own = FileSystem::new("vmfs6", sequences.uuid());
            own.mount_point = Some(format!("/vmfs/volumes/{name}"));
            device.formatted.own = Some(own);
        }
        group
    }

    fn lay_out_esxi(
        &mut self,
        image: &EsxiImage,
        options: &LayoutOptions,
        sequences: &mut Sequences,
    ) {
        let Some(disk) = options
            .root_disk
            .or_else(|| self.boot_disk().map(|disk| disk.id))
        else {
            return;
        };

        self.clear();
        let mut datastore = None;
        for (index, size) in image.partitions {
            let added = self.add_partition(disk, Some(0), Bootable::from(*index == 1), sequences);
            if *size == 0 {
                datastore = added;
            }
            // ESXi images do not follow the normal partition alignment and numbering.
            if let Some(partition) = added.and_then(|id| self.partition_mut(id)) {
                partition.index = *index;
                partition.size = *size;
            }
        }

        let firmware = self.firmware;
        let rest = self
            .device(disk)
            .map(|disk| size::free_for_partitions(disk, firmware));
        if let Some(partition) = datastore.and_then(|id| self.partition_mut(id)) {
            partition.size = options
                .root_size
                .map(size::align_down)
                .or(rest)
                .unwrap_or(0);
        }

        self.esxi = Some(EsxiLayout {
            disk,
            partitions: image.partitions.len(),
            last_fixed: image.last_fixed,
        });
        if let Some(datastore) = datastore {
            self.add_datastore("datastore1", &[datastore], sequences);
        }
    }

    fn partition_mut(&mut self, id: u64) -> Option<&mut Partition> {
        let tables = self.devices.iter_mut().flat_map(|device| &mut device.table);
        tables
            .flat_map(|(_, partitions)| partitions)
            .find(|partition| partition.id == id)
    }

    /// Adds a logical volume to a volume group.
    pub(crate) fn add_logical_volume(
        &mut self,
        group: u64,
        name: &str,
        size: u64,
        sequences: &mut Sequences,
    ) -> u64 {
        let id = sequences.next("blockdevice");
        self.devices.push(super::BlockDevice {
            id,
            name: name.to_owned(),
            size: size::align_down(size),
            block_size: 4096,
            tags: Vec::new(),
            backing: super::DeviceBacking::Group {
                group,
                uuid: sequences.uuid(),
            },
            table: None,
            formatted: super::FileSystemSlots::default(),
        });
        id
    }
}
