//! Spaces: groups of VLANs that can communicate with each other.

use sdk_transport::{
    Error, List,
    definition::{Key, calls, model, options},
};

use crate::{Subnet, Vlan};

/// A space: a group of VLANs whose subnets can communicate with each other.
#[model(key = "name")]
pub struct Space {
    /// The ID of the space. -1 is the placeholder for VLANs that are in no space.
    pub id: i64,
    /// The name of the space.
    pub name: String,
    /// A description of the space.
    pub description: String,
    /// The VLANs of the space.
    pub vlans: Vec<Vlan>,
    /// The subnets in the space.
    pub subnets: Vec<Subnet>,
    /// The API path of the space.
    pub resource_uri: String,
}

/// Optional settings for a new space.
#[options]
pub struct CreateSpace {
    /// A description of the space.
    pub description: Option<String>,
}

/// The fields to update on a space.
#[options]
pub struct UpdateSpace {
    /// The new name of the space.
    pub name: Option<String>,
    /// A description of the space.
    pub description: Option<String>,
}

/// Manages network spaces. Identify a space by ID or name.
#[calls(spaces, noun = "space")]
impl Spaces {
    /// Lists all spaces, including a placeholder for VLANs that are in no space.
    #[get("spaces/")]
    pub async fn list(&self) -> Result<List<Space>, Error>;

    /// Gets a space.
    #[get("spaces/{space}/")]
    pub async fn get(&self, #[of(Space)] space: impl Into<Key>) -> Result<Space, Error>;

    /// Creates a space.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) for a reserved name such as `space-1` or `undefined`.
    #[post("spaces/", administrator)]
    pub async fn create(&self, name: &str, options: &CreateSpace) -> Result<Space, Error>;

    /// Updates a space.
    #[put("spaces/{space}/", administrator)]
    pub async fn update(
        &self,
        #[of(Space)] space: impl Into<Key>,
        options: &UpdateSpace,
    ) -> Result<Space, Error>;

    /// Deletes a space, even if it is in use. Its VLANs are left without a space. Returns whether it existed.
    #[delete("spaces/{space}/", administrator)]
    pub async fn delete(&self, #[of(Space)] space: impl Into<Key>) -> Result<bool, Error>;
}
