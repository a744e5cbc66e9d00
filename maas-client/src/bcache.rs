//! Bcache devices, which use a fast disk as a cache for a slower disk.

use sdk_transport::{
    Error, List,
    definition::{calls, model, open_enum, options},
};

use crate::{BlockDevice, CacheSet, Machine, Partition, StorageDevice};

/// The bcache write policy.
#[open_enum]
pub enum CacheMode {
    /// Writes go to the cache first and are flushed to the backing device later.
    #[default]
    WriteBack = "writeback",
    /// Writes go to both the cache and the backing device.
    WriteThrough = "writethrough",
    /// Writes bypass the cache and go directly to the backing device.
    WriteAround = "writearound",
}

/// A bcache device: a slow backing device cached by a fast device, such as an SSD.
#[model(key = "id")]
pub struct Bcache {
    /// The ID of the bcache.
    pub id: i64,
    /// The system ID of the machine.
    pub system_id: String,
    /// The UUID of the bcache.
    pub uuid: Option<String>,
    /// The name of the bcache.
    pub name: String,
    /// The cache set (the fast device) that caches the backing device.
    pub cache_set: Option<CacheSet>,
    /// The backing device (the slow device that is cached).
    pub backing_device: Option<StorageDevice>,
    /// The size of the bcache, in bytes.
    pub size: u64,
    /// The size of the bcache, as human-readable text.
    pub human_size: String,
    /// The virtual block device that the bcache provides.
    pub virtual_device: Option<BlockDevice>,
    /// The bcache write policy: `writeback`, `writethrough` or `writearound`.
    pub cache_mode: Option<CacheMode>,
    /// Whether MAAS returned only some of this object's fields.
    #[wire("__incomplete__")]
    pub incomplete: Option<bool>,
    /// The API path of the bcache.
    pub resource_uri: Option<String>,
}

/// Settings for creating or updating a bcache.
#[options]
pub struct BcacheOptions {
    /// The name of the bcache. Required when you create one.
    pub name: Option<String>,
    /// The UUID of the bcache. Default: a generated UUID.
    pub uuid: Option<String>,
    /// The ID of the cache set to use.
    #[of(CacheSet)]
    pub cache_set: Option<i64>,
    /// The ID of the block device to use as the backing device.
    #[of(BlockDevice)]
    pub backing_device: Option<i64>,
    /// The ID of the partition to use as the backing device.
    #[of(Partition)]
    pub backing_partition: Option<i64>,
    /// The bcache write policy: `writeback`, `writethrough` or `writearound`.
    pub cache_mode: Option<CacheMode>,
}

/// Manages the bcache devices of a node. The machine must be Ready or Allocated to change them.
#[calls(bcaches(#[of(Machine)] system_id), noun = "bcache")]
impl Bcaches {
    /// Lists all bcaches of the node.
    #[get("nodes/{system_id}/bcaches/")]
    pub async fn list(&self) -> Result<List<Bcache>, Error>;

    /// Gets a bcache.
    #[get("nodes/{system_id}/bcache/{bcache}/")]
    pub async fn get(&self, #[of(Bcache)] bcache: i64) -> Result<Bcache, Error>;

    /// Creates a bcache. You can then format and mount its `virtual_device` like a disk.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the cache set or the backing device is missing.
    #[post("nodes/{system_id}/bcaches/", administrator)]
    pub async fn create(&self, options: &BcacheOptions) -> Result<Bcache, Error>;

    /// Updates a bcache.
    #[put("nodes/{system_id}/bcache/{bcache}/", administrator)]
    pub async fn update(
        &self,
        #[of(Bcache)] bcache: i64,
        options: &BcacheOptions,
    ) -> Result<Bcache, Error>;

    /// Deletes a bcache. Returns whether it existed.
    #[delete("nodes/{system_id}/bcache/{bcache}/", administrator)]
    pub async fn delete(&self, #[of(Bcache)] bcache: i64) -> Result<bool, Error>;
}
