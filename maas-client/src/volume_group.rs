//! LVM volume groups.

use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::{BlockDevice, BlockDeviceType, Machine, Partition, StorageDevice};

/// An LVM volume group.
#[model(key = "id")]
pub struct VolumeGroup {
    /// The ID of the volume group.
    pub id: i64,
    /// The system ID of the machine.
    pub system_id: String,
    /// The UUID of the volume group.
    pub uuid: Option<String>,
    /// The name of the volume group.
    pub name: String,
    /// The block devices and partitions that make up the volume group.
    pub devices: Vec<StorageDevice>,
    /// The size of the volume group, in bytes.
    pub size: u64,
    /// The size of the volume group, as human-readable text.
    pub human_size: String,
    /// The unused space in the volume group, in bytes.
    pub available_size: u64,
    /// The unused space in the volume group, as human-readable text.
    pub human_available_size: String,
    /// The used space in the volume group, in bytes.
    pub used_size: u64,
    /// The used space in the volume group, as human-readable text.
    pub human_used_size: String,
    /// The logical volumes in the volume group.
    pub logical_volumes: Vec<BlockDevice>,
    /// Whether MAAS returned only some of this object's fields.
    #[wire("__incomplete__")]
    pub incomplete: Option<bool>,
    /// The API path of the volume group.
    pub resource_uri: Option<String>,
}

/// The member devices of a new volume group.
#[options]
pub struct CreateVolumeGroup {
    /// The UUID of the volume group. Default: a generated UUID.
    pub uuid: Option<String>,
    /// The IDs of the block devices to include.
    #[of(BlockDevice)]
    pub block_devices: Option<Vec<i64>>,
    /// The IDs of the partitions to include.
    #[of(Partition)]
    pub partitions: Option<Vec<i64>>,
}

/// The fields to update on a volume group.
#[options]
pub struct UpdateVolumeGroup {
    /// The new name of the volume group.
    pub name: Option<String>,
    /// The UUID of the volume group.
    pub uuid: Option<String>,
    /// The IDs of the block devices to add.
    #[of(BlockDevice)]
    pub add_block_devices: Option<Vec<i64>>,
    /// The IDs of the block devices to remove.
    #[of(BlockDevice)]
    pub remove_block_devices: Option<Vec<i64>>,
    /// The IDs of the partitions to add.
    #[of(Partition)]
    pub add_partitions: Option<Vec<i64>>,
    /// The IDs of the partitions to remove.
    #[of(Partition)]
    pub remove_partitions: Option<Vec<i64>>,
}

/// Optional settings for a new logical volume.
#[options]
pub struct CreateLogicalVolume {
    /// The volume size, in bytes. Default: the remaining space in the volume group.
    pub size: Option<u64>,
    /// The UUID of the logical volume. Default: a generated UUID.
    pub uuid: Option<String>,
}

/// Manages the LVM volume groups of a node. The machine must be Ready or Allocated to change them.
#[calls(volume_groups(#[of(Machine)] system_id), noun = "volume_group")]
impl VolumeGroups {
    /// Lists all volume groups of the node.
    #[get("nodes/{system_id}/volume-groups/")]
    pub async fn list(&self) -> Result<List<VolumeGroup>, Error>;

    /// Gets a volume group.
    #[get("nodes/{system_id}/volume-group/{volume_group}/")]
    pub async fn get(&self, #[of(VolumeGroup)] volume_group: i64) -> Result<VolumeGroup, Error>;

    /// Creates a volume group from block devices and partitions.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if no device is given or a device is already in use.
    #[post("nodes/{system_id}/volume-groups/", administrator)]
    pub async fn create(
        &self,
        name: &str,
        options: &CreateVolumeGroup,
    ) -> Result<VolumeGroup, Error>;

    /// Updates a volume group.
    #[put("nodes/{system_id}/volume-group/{volume_group}/", administrator)]
    pub async fn update(
        &self,
        #[of(VolumeGroup)] volume_group: i64,
        options: &UpdateVolumeGroup,
    ) -> Result<VolumeGroup, Error>;

    /// Deletes a volume group and its logical volumes. Returns whether it existed.
    #[delete("nodes/{system_id}/volume-group/{volume_group}/", administrator)]
    pub async fn delete(&self, #[of(VolumeGroup)] volume_group: i64) -> Result<bool, Error>;

    /// Creates a logical volume in a volume group. Returns a block device whose name combines the group and volume
    /// names. Requires admin permissions.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the volume group does not have enough free space.
    pub async fn create_logical_volume(
        &self,
        #[of(VolumeGroup)] volume_group: i64,
        name: &str,
        options: &CreateLogicalVolume,
    ) -> Result<BlockDevice, Error> {
        let made = self.add_volume(volume_group, name, options).await?;
        // The response omits most fields of the new device, including its type.
        let devices = crate::BlockDevices {
            client: self.client.clone(),
            system_id: self.system_id.clone(),
        };
        Ok(devices.get(made.id).await.unwrap_or(BlockDevice {
            kind: BlockDeviceType::Virtual,
            ..made
        }))
    }

    #[post(
        "nodes/{system_id}/volume-group/{volume_group}/",
        op = "create_logical_volume",
        administrator,
        called = "create_logical_volume"
    )]
    async fn add_volume(
        &self,
        volume_group: i64,
        name: &str,
        options: &CreateLogicalVolume,
    ) -> Result<BlockDevice, Error>;

    /// Deletes a logical volume by its block device ID. Succeeds even if the volume does not exist.
    #[post(
        "nodes/{system_id}/volume-group/{volume_group}/",
        op = "delete_logical_volume",
        administrator,
        idempotent
    )]
    pub async fn delete_logical_volume(
        &self,
        #[of(VolumeGroup)] volume_group: i64,
        #[wire("id")]
        #[of(BlockDevice)]
        device: i64,
    ) -> Result<(), Error>;
}
