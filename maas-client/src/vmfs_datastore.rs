//! VMFS datastores for VMware ESXi.

use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::{BlockDevice, Filesystem, Machine, Partition, StorageDevice};

/// A VMFS datastore, where VMware ESXi stores virtual machines.
#[model(key = "id")]
pub struct VmfsDatastore {
    /// The ID of the VMFS datastore.
    pub id: i64,
    /// The system ID of the machine.
    pub system_id: String,
    /// The UUID of the VMFS datastore.
    pub uuid: Option<String>,
    /// The name of the VMFS datastore.
    pub name: String,
    /// The block devices and partitions that make up the VMFS datastore.
    pub devices: Vec<StorageDevice>,
    /// The filesystem on the VMFS datastore.
    pub filesystem: Option<Filesystem>,
    /// The size of the VMFS datastore, in bytes.
    pub size: u64,
    /// The size of the datastore, as human-readable text.
    pub human_size: String,
    /// The API path of the VMFS datastore.
    pub resource_uri: String,
}

/// The member devices of a new VMFS datastore.
#[options]
pub struct CreateVmfsDatastore {
    /// The UUID of the VMFS datastore. Default: a generated UUID.
    pub uuid: Option<String>,
    /// The IDs of the block devices to include.
    #[of(BlockDevice)]
    pub block_devices: Option<Vec<i64>>,
    /// The IDs of the partitions to include.
    #[of(Partition)]
    pub partitions: Option<Vec<i64>>,
}

/// The fields to update on a VMFS datastore.
#[options]
pub struct UpdateVmfsDatastore {
    /// The new name of the VMFS datastore.
    pub name: Option<String>,
    /// The UUID of the VMFS datastore.
    pub uuid: Option<String>,
    /// The IDs of the block devices to add.
    #[of(BlockDevice)]
    pub add_block_devices: Option<Vec<i64>>,
    /// The IDs of the partitions to add.
    #[of(Partition)]
    pub add_partitions: Option<Vec<i64>>,
    /// The IDs of the partitions to remove.
    #[of(Partition)]
    pub remove_partitions: Option<Vec<i64>>,
}

/// Manages the VMFS datastores of a node. The node must use a VMFS storage layout.
#[calls(vmfs_datastores(#[of(Machine)] system_id), noun = "vmfs_datastore")]
impl VmfsDatastores {
    /// Lists all datastores of the node.
    #[get("nodes/{system_id}/vmfs-datastores/")]
    pub async fn list(&self) -> Result<List<VmfsDatastore>, Error>;

    /// Gets a VMFS datastore.
    #[get("nodes/{system_id}/vmfs-datastore/{datastore}/")]
    pub async fn get(&self, #[of(VmfsDatastore)] datastore: i64) -> Result<VmfsDatastore, Error>;

    /// Creates a VMFS datastore from block devices and partitions.
    #[post("nodes/{system_id}/vmfs-datastores/", administrator)]
    pub async fn create(
        &self,
        name: &str,
        options: &CreateVmfsDatastore,
    ) -> Result<VmfsDatastore, Error>;

    /// Updates a VMFS datastore.
    #[put("nodes/{system_id}/vmfs-datastore/{datastore}/", administrator)]
    pub async fn update(
        &self,
        #[of(VmfsDatastore)] datastore: i64,
        options: &UpdateVmfsDatastore,
    ) -> Result<VmfsDatastore, Error>;

    /// Deletes a VMFS datastore. Returns whether it existed.
    #[delete("nodes/{system_id}/vmfs-datastore/{datastore}/", administrator)]
    pub async fn delete(&self, #[of(VmfsDatastore)] datastore: i64) -> Result<bool, Error>;
}
