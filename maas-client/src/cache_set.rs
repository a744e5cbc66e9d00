//! Bcache cache sets.

use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::{BlockDevice, Machine, Partition, StorageDevice};

/// A cache set: the fast device that one or more bcaches use as their cache.
#[model(key = "id")]
pub struct CacheSet {
    /// The ID of the cache set.
    pub id: i64,
    /// The system ID of the machine.
    pub system_id: String,
    /// The name of the cache set.
    pub name: String,
    /// The block device or partition that holds the cache.
    pub cache_device: Option<StorageDevice>,
    /// Whether MAAS returned only some of this object's fields.
    #[wire("__incomplete__")]
    pub incomplete: Option<bool>,
    /// The API path of the cache set.
    pub resource_uri: Option<String>,
}

/// The device for a cache set. Set either a block device or a partition.
#[options]
pub struct CacheSetOptions {
    /// The ID of the block device to use as the cache.
    #[of(BlockDevice)]
    pub cache_device: Option<i64>,
    /// The ID of the partition to use as the cache.
    #[of(Partition)]
    pub cache_partition: Option<i64>,
}

/// Manages the bcache cache sets of a node. The machine must be Ready or Allocated to change them.
#[calls(cache_sets(#[of(Machine)] system_id), noun = "cache_set")]
impl CacheSets {
    /// Lists all cache sets of the node.
    #[get("nodes/{system_id}/bcache-cache-sets/")]
    pub async fn list(&self) -> Result<List<CacheSet>, Error>;

    /// Gets a bcache cache set.
    #[get("nodes/{system_id}/bcache-cache-set/{cache_set}/")]
    pub async fn get(&self, #[of(CacheSet)] cache_set: i64) -> Result<CacheSet, Error>;

    /// Creates a cache set on a block device or partition.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the device is missing or already in use.
    #[post("nodes/{system_id}/bcache-cache-sets/", administrator)]
    pub async fn create(&self, options: &CacheSetOptions) -> Result<CacheSet, Error>;

    /// Changes the device that a cache set uses.
    #[put("nodes/{system_id}/bcache-cache-set/{cache_set}/", administrator)]
    pub async fn update(
        &self,
        #[of(CacheSet)] cache_set: i64,
        options: &CacheSetOptions,
    ) -> Result<CacheSet, Error>;

    /// Deletes a cache set. Returns whether it existed.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if a bcache uses it.
    #[delete("nodes/{system_id}/bcache-cache-set/{cache_set}/", administrator)]
    pub async fn delete(&self, #[of(CacheSet)] cache_set: i64) -> Result<bool, Error>;
}
