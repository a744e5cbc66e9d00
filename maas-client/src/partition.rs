//! Disk partitions.

use sdk_transport::{
    Error, List,
    definition::{Key, calls, model, options},
};

use crate::{BlockDevice, Controller, Filesystem, Machine, filesystem::FormatOptions};

/// A partition of a block device.
#[model(key = "id")]
pub struct Partition {
    /// The ID of the partition.
    pub id: i64,
    /// The system ID of the machine.
    pub system_id: String,
    /// The ID of the block device that contains the partition.
    pub device_id: i64,
    /// The type of storage device, which is always `partition`.
    #[wire("type")]
    pub kind: String,
    /// The UUID of the partition.
    pub uuid: Option<String>,
    /// The path of the partition under `/dev`.
    pub path: String,
    /// The size of the partition, in bytes.
    pub size: u64,
    /// Whether the partition has the boot flag.
    pub bootable: bool,
    /// The filesystem on the partition.
    pub filesystem: Option<Filesystem>,
    /// A human-readable summary of what the partition is used for.
    pub used_for: String,
    /// The tags of the partition.
    pub tags: Vec<String>,
    /// `true` if the call that returned this partition changed nothing because it was already in the requested state.
    pub unchanged: bool,
    /// The API path of the partition, without a trailing slash.
    pub resource_uri: String,
}

impl Partition {
    /// Returns the partition number from the device path, such as 2 for `/dev/disk/by-dname/sda-part2`.
    ///
    /// MAAS lists partitions in no particular order, and may reserve number 1 for a boot loader partition.
    pub fn number(&self) -> Option<u32> {
        self.path.rsplit_once("-part")?.1.parse().ok()
    }
}

/// Optional settings for a new partition.
#[options]
pub struct CreatePartition {
    /// The partition size, in bytes. Default: the remaining space on the device.
    pub size: Option<u64>,
    /// The UUID of the partition. Default: a generated UUID.
    pub uuid: Option<String>,
    /// Whether the partition has the boot flag.
    pub bootable: Option<bool>,
}

/// Manages the partitions of a block device. The machine must be Ready or Allocated to change them.
#[calls(partitions(#[of(Machine, Controller)] system_id, #[of(BlockDevice)] device: Key), noun = "partition")]
impl Partitions {
    /// Lists all partitions of the device.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the device does not exist.
    pub async fn list(&self) -> Result<List<Partition>, Error> {
        match self.read_all().await {
            // MAAS's `PartitionsHandler.read` fails on a device that has never been partitioned.
            Err(error) if error.message().starts_with("PartitionTable ") => Ok(List::default()),
            answer => answer,
        }
    }

    #[get("nodes/{system_id}/blockdevices/{device}/partitions/", called = "list")]
    async fn read_all(&self) -> Result<List<Partition>, Error>;

    /// Gets a partition.
    #[get("nodes/{system_id}/blockdevices/{device}/partition/{partition}")]
    pub async fn get(&self, #[of(Partition)] partition: i64) -> Result<Partition, Error>;

    /// Creates a partition.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the device does not have enough free space.
    #[post("nodes/{system_id}/blockdevices/{device}/partitions/", administrator)]
    pub async fn create(&self, options: &CreatePartition) -> Result<Partition, Error>;

    /// Deletes a partition. Returns whether it existed.
    #[delete(
        "nodes/{system_id}/blockdevices/{device}/partition/{partition}",
        administrator
    )]
    pub async fn delete(&self, #[of(Partition)] partition: i64) -> Result<bool, Error>;

    /// Adds a tag to a partition.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/partition/{partition}",
        op = "add_tag",
        administrator,
        idempotent
    )]
    pub async fn add_tag(
        &self,
        #[of(Partition)] partition: i64,
        tag: &str,
    ) -> Result<Partition, Error>;

    /// Removes a tag from a partition.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/partition/{partition}",
        op = "remove_tag",
        administrator,
        idempotent
    )]
    pub async fn remove_tag(
        &self,
        #[of(Partition)] partition: i64,
        tag: &str,
    ) -> Result<Partition, Error>;

    /// Formats a partition with a filesystem.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the partition belongs to another device, such as a RAID.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/partition/{partition}",
        op = "format",
        owner
    )]
    pub async fn format(
        &self,
        #[of(Partition)] partition: i64,
        fstype: &str,
        options: &FormatOptions,
    ) -> Result<Partition, Error>;

    /// Removes the filesystem from a partition. Has no effect if the partition is not formatted.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/partition/{partition}",
        op = "unformat",
        owner,
        already = "filesystem=null"
    )]
    pub async fn unformat(&self, #[of(Partition)] partition: i64) -> Result<Partition, Error>;

    /// Mounts the filesystem at `mount_point`, with optional mount options.
    ///
    /// `mount_options` are options for `mount`, such as `noatime`.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if there is no filesystem or the mount point is already in use.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/partition/{partition}",
        op = "mount",
        owner
    )]
    pub async fn mount(
        &self,
        #[of(Partition)] partition: i64,
        mount_point: &str,
        mount_options: Option<&str>,
    ) -> Result<Partition, Error>;

    /// Unmounts the filesystem. Has no effect if it is not mounted.
    #[post(
        "nodes/{system_id}/blockdevices/{device}/partition/{partition}",
        op = "unmount",
        owner,
        already = "filesystem/mount_point=null"
    )]
    pub async fn unmount(&self, #[of(Partition)] partition: i64) -> Result<Partition, Error>;
}
