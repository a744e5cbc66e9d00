//! Block devices: physical disks and the virtual devices built on them.

use sdk_transport::{
    Error, List,
    definition::{Key, calls, model, open_enum, options},
};

use crate::{
    Controller, Filesystem, Machine, Partition, filesystem::FormatOptions,
    ignored_options::by_state,
};

/// Whether a block device is physical or virtual.
#[open_enum]
pub enum BlockDeviceType {
    /// A physical disk.
    #[default]
    Physical = "physical",
    /// A device built on other devices: a logical volume, a RAID or a bcache.
    Virtual = "virtual",
}

/// A block device of a machine.
#[model(key = "id")]
pub struct BlockDevice {
    /// The ID of the block device.
    pub id: i64,
    /// The system ID of the machine.
    pub system_id: String,
    /// The device name, such as `sda`.
    pub name: String,
    /// Whether the block device is physical or virtual.
    #[wire("type")]
    pub kind: BlockDeviceType,
    /// The UUID of the block device. Only virtual devices have one.
    pub uuid: Option<String>,
    /// The path of the block device under `/dev`.
    pub path: String,
    /// A persistent device path, such as one under `/dev/disk/by-id`.
    pub id_path: Option<String>,
    /// The disk's model.
    pub model: Option<String>,
    /// The disk's serial number.
    pub serial: Option<String>,
    /// The disk's firmware version.
    pub firmware_version: Option<String>,
    /// The size of the block device, in bytes.
    pub size: u64,
    /// The disk's block size, in bytes.
    pub block_size: u64,
    /// The unused space on the block device, in bytes.
    pub available_size: u64,
    /// The used space on the block device, in bytes.
    pub used_size: u64,
    /// A human-readable summary of what the block device is used for.
    pub used_for: String,
    /// The tags of the block device, such as `ssd` or `rotary`.
    pub tags: Vec<String>,
    /// The filesystem on the whole device, if it has no partitions.
    pub filesystem: Option<Filesystem>,
    /// The partition table type, `MBR` or `GPT`, if the device has a partition table.
    pub partition_table_type: Option<String>,
    /// The partitions on the block device.
    pub partitions: Vec<Partition>,
    /// The VM host storage pool that contains the disk.
    pub storage_pool: Option<String>,
    /// The index of the NUMA node that the block device is attached to.
    pub numa_node: Option<i64>,
    /// `true` if the call that returned this block device changed nothing because it was already in the requested
    /// state.
    pub unchanged: bool,
    /// The API path of the block device.
    pub resource_uri: String,
}

/// Settings for a new disk. Identify the disk by model and serial number, or by `id_path`.
#[options]
pub struct CreateBlockDevice {
    /// The disk's model.
    pub model: Option<String>,
    /// The disk's serial number.
    pub serial: Option<String>,
    /// A persistent device path, such as one under `/dev/disk/by-id`. Use it if there is no model and serial number.
    pub id_path: Option<String>,
    /// The index of the NUMA node that the block device is attached to.
    pub numa_node: Option<u32>,
}

/// The fields to update on a block device.
#[options]
pub struct UpdateBlockDevice {
    /// The new name of the block device.
    pub name: Option<String>,
    /// The disk's model.
    pub model: Option<String>,
    /// The disk's serial number.
    pub serial: Option<String>,
    /// A persistent device path, such as one under `/dev/disk/by-id`.
    pub id_path: Option<String>,
    /// The size of the block device, in bytes.
    pub size: Option<u64>,
    /// The disk's block size, in bytes.
    pub block_size: Option<u64>,
    /// The index of the NUMA node that the block device is attached to.
    pub numa_node: Option<u32>,
    /// The UUID of the block device. Only virtual devices have one.
    pub uuid: Option<String>,
}

/// Manages the block devices of a node. Identify a device by ID or name. The machine must be Ready or Allocated to
/// change its devices.
#[calls(block_devices(#[of(Machine, Controller)] system_id), noun = "block_device")]
impl BlockDevices {
    /// Lists all block devices of the node.
    #[get("nodes/{system_id}/blockdevices/")]
    pub async fn list(&self) -> Result<List<BlockDevice>, Error>;

    /// Gets a block device.
    #[get("nodes/{system_id}/blockdevices/{device}/")]
    pub async fn get(
        &self,
        #[of(BlockDevice)] device: impl Into<Key>,
    ) -> Result<BlockDevice, Error>;

    /// Adds a disk that commissioning did not detect. Sizes are in bytes.
    #[post("nodes/{system_id}/blockdevices/", administrator)]
    pub async fn create(
        &self,
        name: &str,
        size: u64,
        block_size: u64,
        options: &CreateBlockDevice,
    ) -> Result<BlockDevice, Error>;

    /// Updates a block device.
    /// Requires an administrator.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if there is no such block device.
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if MAAS would ignore a change, such as a new size on a Deployed
    /// machine.
    pub async fn update(
        &self,
        #[of(BlockDevice)] device: impl Into<Key>,
        options: &UpdateBlockDevice,
    ) -> Result<BlockDevice, Error> {
        let device: Key = device.into();
        let current = self.get(device).await?;
        let node = self.client.nodes().get(&current.system_id).await?;
        by_state::check_block_device_update(node.status, &current, options)
            .map_err(|error| error.with_operation("block_device.update"))?;

        self.update_unchecked(current.id, options).await
    }

    #[put(
        "nodes/{system_id}/blockdevices/{device}/",
        administrator,
        called = "update"
    )]
    async fn update_unchecked(
        &self,
        #[of(BlockDevice)] device: impl Into<Key>,
        options: &UpdateBlockDevice,
    ) -> Result<BlockDevice, Error>;

    /// Deletes a block device. Returns whether it existed.
    #[delete("nodes/{system_id}/blockdevices/{device}/", administrator)]
    pub async fn delete(&self, #[of(BlockDevice)] device: impl Into<Key>) -> Result<bool, Error>;

    /// Adds a tag to a block device. Storage constraints can match the tag during allocation.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/",
        op = "add_tag",
        administrator,
        idempotent
    )]
    pub async fn add_tag(
        &self,
        #[of(BlockDevice)] device: impl Into<Key>,
        tag: &str,
    ) -> Result<BlockDevice, Error>;

    /// Removes a tag from a block device.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/",
        op = "remove_tag",
        administrator,
        idempotent
    )]
    pub async fn remove_tag(
        &self,
        #[of(BlockDevice)] device: impl Into<Key>,
        tag: &str,
    ) -> Result<BlockDevice, Error>;

    /// Formats the whole block device with a filesystem.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the device has partitions or belongs to another device, such as
    /// a RAID.
    #[post("nodes/{system_id}/blockdevices/{device}/", op = "format", owner)]
    pub async fn format(
        &self,
        #[of(BlockDevice)] device: impl Into<Key>,
        fstype: &str,
        options: &FormatOptions,
    ) -> Result<BlockDevice, Error>;

    /// Removes the filesystem from a block device. Has no effect if the device is not formatted.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/",
        op = "unformat",
        owner,
        already = "filesystem=null"
    )]
    pub async fn unformat(
        &self,
        #[of(BlockDevice)] device: impl Into<Key>,
    ) -> Result<BlockDevice, Error>;

    /// Mounts the filesystem at `mount_point`, with optional mount options.
    ///
    /// `mount_options` are options for `mount`, such as `noatime`.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if there is no filesystem or the mount point is already in use.
    #[post("nodes/{system_id}/blockdevices/{device}/", op = "mount", owner)]
    pub async fn mount(
        &self,
        #[of(BlockDevice)] device: impl Into<Key>,
        mount_point: &str,
        mount_options: Option<&str>,
    ) -> Result<BlockDevice, Error>;

    /// Unmounts the filesystem. Has no effect if it is not mounted.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/",
        op = "unmount",
        owner,
        already = "filesystem/mount_point=null"
    )]
    pub async fn unmount(
        &self,
        #[of(BlockDevice)] device: impl Into<Key>,
    ) -> Result<BlockDevice, Error>;

    /// Sets this disk as the machine's boot disk.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/",
        op = "set_boot_disk",
        administrator,
        idempotent
    )]
    pub async fn set_boot_disk(
        &self,
        #[of(BlockDevice)] device: impl Into<Key>,
    ) -> Result<(), Error>;
}
