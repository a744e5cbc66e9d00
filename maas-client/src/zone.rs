//! Availability zones, which MAAS also calls physical zones.

use sdk_transport::{
    Error, List, Patch,
    definition::{calls, model, options},
};

/// An availability zone: a group of machines in the same failure domain.
#[model(key = "name")]
pub struct Zone {
    /// The ID of the zone.
    pub id: i64,
    /// The unique name, which identifies the zone.
    pub name: String,
    /// A description of the zone.
    pub description: String,
    /// The API path of the zone. It changes if the zone is renamed.
    pub resource_uri: String,
}

/// Optional settings for a new zone.
#[options]
pub struct CreateZone {
    /// A description of the zone.
    pub description: Option<String>,
}

/// The fields to update on a zone.
#[options]
pub struct UpdateZone {
    /// The new name of the zone. Renaming also changes its API path.
    pub name: Option<String>,
    /// A description of the zone.
    pub description: Patch<String>,
}

/// Manages availability zones.
#[calls(zones, noun = "zone")]
impl Zones {
    /// Lists all zones.
    #[get("zones/")]
    pub async fn list(&self) -> Result<List<Zone>, Error>;

    /// Gets an availability zone by name.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the zone does not exist.
    #[get("zones/{zone}/")]
    pub async fn get(&self, #[of(Zone)] zone: &str) -> Result<Zone, Error>;

    /// Creates a zone.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if the name is in use.
    #[post("zones/", administrator)]
    pub async fn create(&self, name: &str, options: &CreateZone) -> Result<Zone, Error>;

    /// Updates a zone.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the zone does not exist.
    #[put("zones/{zone}/", administrator)]
    pub async fn update(&self, #[of(Zone)] zone: &str, options: &UpdateZone)
    -> Result<Zone, Error>;

    /// Deletes a zone. Its machines move to the default zone. Succeeds even if the zone does not exist.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) for the default zone.
    #[delete("zones/{zone}/", administrator)]
    pub async fn delete(&self, #[of(Zone)] zone: &str) -> Result<(), Error>;
}
