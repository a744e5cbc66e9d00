//! Resource pools.

use sdk_transport::{
    Error, ErrorKind, List, Patch,
    definition::{Key, calls, model, options},
};

/// A resource pool: a group of machines set aside for a purpose. Each machine belongs to exactly one resource pool.
#[model(key = "name")]
pub struct ResourcePool {
    /// The ID of the resource pool. The default pool has ID 0.
    pub id: i64,
    /// The unique name of the resource pool.
    pub name: String,
    /// A description of the resource pool.
    pub description: String,
    /// The API path of the resource pool.
    pub resource_uri: String,
}

/// Optional settings for a new resource pool.
#[options]
pub struct CreateResourcePool {
    /// A description of the resource pool.
    pub description: Option<String>,
}

/// The fields to update on a resource pool.
#[options]
pub struct UpdateResourcePool {
    /// The new name of the resource pool.
    pub name: Option<String>,
    /// A description of the resource pool.
    pub description: Patch<String>,
}

/// Manages resource pools.
#[calls(resource_pools, noun = "resource_pool")]
impl ResourcePools {
    /// Lists the resource pools that are visible to you.
    #[get("resourcepools/")]
    pub async fn list(&self) -> Result<List<ResourcePool>, Error>;

    /// Gets a resource pool by ID or name. ID 0 is the default pool. A lookup by name lists all pools.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if you cannot see such a resource pool.
    pub async fn get(
        &self,
        #[of(ResourcePool)] pool: impl Into<Key>,
    ) -> Result<ResourcePool, Error> {
        let pool = pool.into();
        if pool.number().is_some() {
            return self.numbered(pool).await;
        }
        let pools = self.list().await?.complete()?;
        let found = pools.into_iter().find(|one| one.name == pool.as_str());
        found.ok_or_else(|| {
            let message = format!("resource pool \"{}\" not found", pool.as_str());
            Error::new(ErrorKind::NotFound, message).with_operation("resource_pool.get")
        })
    }

    #[get("resourcepool/{id}/", called = "get")]
    async fn numbered(&self, #[of(ResourcePool)] id: impl Into<Key>)
    -> Result<ResourcePool, Error>;

    /// Creates a resource pool.
    ///
    /// # Errors
    /// [`AlreadyExists`](ErrorKind::AlreadyExists) if the name is in use.
    #[post("resourcepools/", administrator)]
    pub async fn create(
        &self,
        name: &str,
        options: &CreateResourcePool,
    ) -> Result<ResourcePool, Error>;

    /// Updates a resource pool.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if the resource pool does not exist.
    #[put("resourcepool/{pool}/", administrator)]
    pub async fn update(
        &self,
        #[of(ResourcePool)] pool: i64,
        options: &UpdateResourcePool,
    ) -> Result<ResourcePool, Error>;

    /// Deletes a resource pool. Returns whether it existed.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if the pool is the default pool or still contains machines.
    #[delete("resourcepool/{pool}/", administrator)]
    pub async fn delete(&self, #[of(ResourcePool)] pool: i64) -> Result<bool, Error>;
}
