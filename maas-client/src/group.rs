//! User groups and their entitlements.

use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::User;

/// A group of users.
#[model(key = "id")]
pub struct Group {
    /// The ID of the group.
    pub id: i64,
    /// The name of the group.
    pub name: String,
    /// A description of the group.
    pub description: String,
    /// The API path of the group.
    pub resource_uri: String,
}

/// A member of a user group.
#[model(key = "username", names(User))]
pub struct GroupMember {
    /// The username of the group member.
    pub username: String,
    /// The email address of the group member.
    pub email: String,
}

/// A permission granted to the members of a group.
#[model]
pub struct Entitlement {
    /// The scope of the permission: `maas` (global) or `pool` (one resource pool).
    pub resource_type: String,
    /// The ID of the resource pool, or 0 if `resource_type` is `maas`.
    pub resource_id: i64,
    /// The name of the permission, such as `can_deploy_machines`.
    pub entitlement: String,
}

/// Optional settings for a new group.
#[options]
pub struct CreateGroup {
    /// A description of the group.
    pub description: Option<String>,
}

/// The fields to update on a group.
#[options]
pub struct UpdateGroup {
    /// The new name of the group.
    pub name: Option<String>,
    /// A description of the group.
    pub description: Option<String>,
}

/// Manages user groups and their entitlements.
#[calls(groups, noun = "group")]
impl Groups {
    /// Lists all groups.
    #[get("groups/", since = "3.8", administrator)]
    pub async fn list(&self) -> Result<List<Group>, Error>;

    /// Gets a group.
    #[get("groups/{group}/", since = "3.8", administrator)]
    pub async fn get(&self, #[of(Group)] group: i64) -> Result<Group, Error>;

    /// Creates a group.
    #[post("groups/", administrator, since = "3.8")]
    pub async fn create(&self, name: &str, options: &CreateGroup) -> Result<Group, Error>;

    /// Updates a group.
    #[put("groups/{group}/", administrator, since = "3.8")]
    pub async fn update(
        &self,
        #[of(Group)] group: i64,
        options: &UpdateGroup,
    ) -> Result<Group, Error>;

    /// Deletes a group. Returns whether it existed.
    #[delete("groups/{group}/", administrator, since = "3.8")]
    pub async fn delete(&self, #[of(Group)] group: i64) -> Result<bool, Error>;

    /// Lists the members of a group.
    #[get("groups/{group}/", op = "list_members", since = "3.8", administrator)]
    pub async fn members(&self, #[of(Group)] group: i64) -> Result<List<GroupMember>, Error>;

    /// Adds a user to a group.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if the user is already a member.
    #[post("groups/{group}/", op = "add_member", administrator, since = "3.8")]
    pub async fn add_member(
        &self,
        #[of(Group)] group: i64,
        #[of(User)] username: &str,
    ) -> Result<(), Error>;

    /// Removes a user from a group.
    #[post("groups/{group}/", op = "remove_member", administrator, since = "3.8")]
    pub async fn remove_member(
        &self,
        #[of(Group)] group: i64,
        #[of(User)] username: &str,
    ) -> Result<(), Error>;

    /// Lists the entitlements (permissions) of a group.
    #[get(
        "groups/{group}/",
        op = "list_entitlements",
        since = "3.8",
        administrator
    )]
    pub async fn entitlements(&self, #[of(Group)] group: i64) -> Result<List<Entitlement>, Error>;

    /// Grants an entitlement to a group. For a global entitlement, pass the resource type `maas` and ID 0. For a
    /// resource pool, pass `pool` and the pool's ID.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the entitlement does not exist.
    #[post(
        "groups/{group}/",
        op = "add_entitlement",
        administrator,
        since = "3.8"
    )]
    pub async fn add_entitlement(
        &self,
        #[of(Group)] group: i64,
        resource_type: &str,
        resource_id: i64,
        entitlement: &str,
    ) -> Result<(), Error>;

    /// Revokes an entitlement from a group.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the entitlement does not exist.
    #[post(
        "groups/{group}/",
        op = "remove_entitlement",
        administrator,
        since = "3.8"
    )]
    pub async fn remove_entitlement(
        &self,
        #[of(Group)] group: i64,
        resource_type: &str,
        resource_id: i64,
        entitlement: &str,
    ) -> Result<(), Error>;
}
