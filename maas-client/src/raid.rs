//! Software RAIDs.

use sdk_transport::{
    Error, List,
    definition::{calls, model, open_enum, options},
};

use crate::{BlockDevice, Machine, Partition, StorageDevice};

/// A RAID level.
#[open_enum]
pub enum RaidLevel {
    /// Striping without redundancy. Requires at least 2 devices.
    Raid0 = "raid-0",
    /// Mirroring. Requires at least 2 devices.
    #[default]
    Raid1 = "raid-1",
    /// Single parity, which tolerates one failed device. Requires at least 3 devices.
    Raid5 = "raid-5",
    /// Double parity, which tolerates two failed devices. Requires at least 4 devices.
    Raid6 = "raid-6",
    /// Striping across mirrors. Requires at least 3 devices.
    Raid10 = "raid-10",
}

/// A software RAID.
#[model(key = "id")]
pub struct Raid {
    /// The ID of the RAID.
    pub id: i64,
    /// The system ID of the machine.
    pub system_id: String,
    /// The UUID of the RAID.
    pub uuid: Option<String>,
    /// The name of the RAID.
    pub name: String,
    /// The RAID level of the array.
    pub level: RaidLevel,
    /// The block devices and partitions that make up the RAID.
    pub devices: Vec<StorageDevice>,
    /// The spare devices of the RAID.
    pub spare_devices: Vec<StorageDevice>,
    /// The size of the RAID, in bytes.
    pub size: u64,
    /// The size of the RAID, as human-readable text.
    pub human_size: String,
    /// The virtual block device that the RAID provides.
    pub virtual_device: Option<BlockDevice>,
    /// Whether MAAS returned only some of this object's fields.
    #[wire("__incomplete__")]
    pub incomplete: Option<bool>,
    /// The API path of the RAID.
    pub resource_uri: Option<String>,
}

/// The name and member devices of a new RAID.
#[options]
pub struct CreateRaid {
    /// The name of the RAID. Required when you create one.
    pub name: Option<String>,
    /// The UUID of the RAID. Default: a generated UUID.
    pub uuid: Option<String>,
    /// The IDs of the block devices to include in the RAID.
    #[of(BlockDevice)]
    pub block_devices: Option<Vec<i64>>,
    /// The IDs of the partitions to include in the RAID.
    #[of(Partition)]
    pub partitions: Option<Vec<i64>>,
    /// The IDs of the block devices to use as spares.
    #[of(BlockDevice)]
    pub spare_devices: Option<Vec<i64>>,
    /// The IDs of the partitions to use as spares.
    #[of(Partition)]
    pub spare_partitions: Option<Vec<i64>>,
}

/// The fields to update on a RAID.
#[options]
pub struct UpdateRaid {
    /// The new name of the RAID.
    pub name: Option<String>,
    /// The UUID of the RAID.
    pub uuid: Option<String>,
    /// The IDs of the block devices to add to the RAID.
    #[of(BlockDevice)]
    pub add_block_devices: Option<Vec<i64>>,
    /// The IDs of the block devices to remove from the RAID.
    #[of(BlockDevice)]
    pub remove_block_devices: Option<Vec<i64>>,
    /// The IDs of the block devices to add as spares.
    #[of(BlockDevice)]
    pub add_spare_devices: Option<Vec<i64>>,
    /// The IDs of the spare block devices to remove.
    #[of(BlockDevice)]
    pub remove_spare_devices: Option<Vec<i64>>,
    /// The IDs of the partitions to add to the RAID.
    #[of(Partition)]
    pub add_partitions: Option<Vec<i64>>,
    /// The IDs of the partitions to remove from the RAID.
    #[of(Partition)]
    pub remove_partitions: Option<Vec<i64>>,
    /// The IDs of the partitions to add as spares.
    #[of(Partition)]
    pub add_spare_partitions: Option<Vec<i64>>,
    /// The IDs of the spare partitions to remove from the RAID.
    #[of(Partition)]
    pub remove_spare_partitions: Option<Vec<i64>>,
}

/// Manages the software RAIDs of a node. The machine must be Ready or Allocated to change them.
#[calls(raids(#[of(Machine)] system_id), noun = "raid")]
impl Raids {
    /// Lists all RAIDs of the node.
    #[get("nodes/{system_id}/raids/")]
    pub async fn list(&self) -> Result<List<Raid>, Error>;

    /// Gets a RAID.
    #[get("nodes/{system_id}/raid/{raid}/")]
    pub async fn get(&self, #[of(Raid)] raid: i64) -> Result<Raid, Error>;

    /// Creates a RAID from block devices and partitions. You can then format and mount its `virtual_device` like a
    /// disk.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if there are too few devices or one is already in use.
    #[post("nodes/{system_id}/raids/", administrator)]
    pub async fn create(&self, level: RaidLevel, options: &CreateRaid) -> Result<Raid, Error>;

    /// Updates a RAID.
    #[put("nodes/{system_id}/raid/{raid}/", administrator)]
    pub async fn update(&self, #[of(Raid)] raid: i64, options: &UpdateRaid) -> Result<Raid, Error>;

    /// Deletes a RAID. Returns whether it existed.
    #[delete("nodes/{system_id}/raid/{raid}/", administrator)]
    pub async fn delete(&self, #[of(Raid)] raid: i64) -> Result<bool, Error>;
}
