//! Palette users, including the current user.

use jiff::Timestamp;
use sdk_transport::{
    Error, List, Pager,
    definition::{calls, model, options},
};

use crate::failure::is_unknown_route;
use crate::{
    Client, Metadata, ProjectRoles, ProjectRolesOptions, Reference, ResourceRoles,
    ResourceRolesOptions, Role,
};

/// The user that the client's credentials belong to. Mirrors `v1UserInfo`.
#[model]
pub struct User {
    /// The UID of the user.
    pub user_uid: String,
    /// The UID of the user's tenant.
    pub tenant_uid: String,
    /// The name of the user's organization.
    pub org_name: String,
}

#[calls(noun = "user")]
impl Client {
    /// Gets the user that the credentials belong to. This is the cheapest way to check that the credentials are valid.
    ///
    /// Calls `GET /v1/users/info`.
    ///
    /// # Errors
    /// [`Unauthorized`](crate::ErrorKind::Unauthorized) if Palette rejects the credentials.
    #[get("/v1/users/info", tenant)]
    pub async fn whoami(&self) -> Result<User, Error>;

    /// Lists the current user's roles. Includes tenant roles, roles in the client's project if it has one, and roles
    /// inherited from teams.
    ///
    /// # Errors
    /// [`Forbidden`](crate::ErrorKind::Forbidden) if you lack permission to read users, which requires a tenant role.
    pub async fn my_roles(&self) -> Result<Vec<Reference>, Error> {
        let uid = self.whoami().await?.user_uid;
        let users = self.users();
        let in_tenant = users.tenant_roles(&uid).await?;
        let mut roles = in_tenant.roles;
        roles.extend(in_tenant.inherited_roles);
        if let Some(project) = self.project_uid().await? {
            let projects = users.project_roles(&uid).await?.into_iter();
            for here in projects.filter(|known| known.uid == project) {
                roles.extend(here.roles.into_iter().chain(here.inherited_roles));
            }
        }
        Ok(roles)
    }
}

/// A Palette user account. Mirrors `v1User`.
#[model(key = "metadata/uid")]
pub struct UserAccount {
    /// The user's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the user.
    pub spec: UserAccountSpec,
    /// The current status of the user.
    pub status: UserAccountStatus,
}

/// The name, email address and roles of a user. Mirrors `v1UserSpec`.
#[model]
pub struct UserAccountSpec {
    /// The user's email address.
    pub email_id: String,
    /// The user's first name.
    pub first_name: String,
    /// The user's last name.
    pub last_name: String,
    /// The UIDs of the user's roles.
    pub roles: Vec<String>,
}

/// The status of a user account. Mirrors `v1UserStatus`.
#[model]
pub struct UserAccountStatus {
    /// The link at which the user activates the account and sets a password.
    #[sensitive]
    pub activation_link: String,
    /// Whether the user account is active.
    pub is_active: bool,
    /// Whether the password is being reset.
    pub is_password_resetting: bool,
    /// When the user last logged in.
    pub last_sign_in: Option<Timestamp>,
}

/// A summary of a user, including roles, teams and projects. Mirrors `v1UserSummary`.
#[model(key = "metadata/uid", names(UserAccount))]
pub struct UserSummary {
    /// The user's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the user.
    pub spec: UserSummarySpec,
    /// The current status of the user.
    pub status: UserAccountStatus,
}

/// The name, roles, teams and projects in a user summary. Mirrors `v1UserSpecSummary`.
#[model]
pub struct UserSummarySpec {
    /// The user's email address.
    pub email_id: String,
    /// The user's first name.
    pub first_name: String,
    /// The user's last name.
    pub last_name: String,
    /// The projects that the user can access.
    pub projects: Vec<Reference>,
    /// The number of projects that the user can access.
    pub projects_count: i32,
    /// The roles that are assigned to the user.
    pub roles: Vec<Reference>,
    /// The teams that the user belongs to.
    pub teams: Vec<Reference>,
}

/// Settings for a new user. Mirrors `v1UserEntity`.
#[options]
pub struct UserOptions {
    /// The name of the user.
    #[wire("metadata/name")]
    pub name: String,
    /// The user's email address, to which Palette sends the invitation.
    #[wire("spec/emailId")]
    pub email: String,
    /// The user's first name.
    #[wire("spec/firstName")]
    pub first_name: Option<String>,
    /// The user's last name.
    #[wire("spec/lastName")]
    pub last_name: Option<String>,
    /// The login method of the user.
    #[wire("spec/loginMode")]
    pub login_mode: Option<String>,
    /// The UIDs of the user's roles.
    #[wire("spec/roles")]
    #[of(crate::Role)]
    pub roles: Vec<String>,
    /// The UIDs of the teams to add the user to.
    #[wire("spec/teams")]
    #[of(crate::Team)]
    pub teams: Vec<String>,
}

/// The desired configuration of a user. Mirrors `v1UserUpdateEntity`.
#[options(partial)]
pub struct UpdateUser {
    /// The name of the user.
    #[wire("metadata/name")]
    pub name: String,
    /// The user's email address.
    #[wire("spec/emailId")]
    pub email: String,
    /// The user's first name.
    #[wire("spec/firstName")]
    pub first_name: Option<String>,
    /// The user's last name.
    #[wire("spec/lastName")]
    pub last_name: Option<String>,
    /// The UIDs of the user's roles.
    #[wire("spec/roles")]
    #[of(crate::Role)]
    pub roles: Vec<String>,
}

/// The roles of a user in the tenant. Mirrors `v1UserRolesEntity`.
#[model]
pub struct UserRoles {
    /// The roles that are inherited from teams.
    pub inherited_roles: Vec<Reference>,
    /// The roles that are assigned to the user or team.
    pub roles: Vec<Reference>,
}

/// Filter and sort options for listing users.
#[options(filter)]
pub struct UserFilter {
    /// A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.name=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
    /// The fields to include in the response. Default: all fields.
    #[wire("?fields")]
    pub fields: Option<String>,
}

/// A filter for searching users. Mirrors `v1UsersFilterSpec`.
#[options(filter)]
pub struct UserSearch {
    /// Only users with exactly this name.
    #[wire("filter/name/eq")]
    pub name: Option<String>,
    /// Only users whose name contains this text.
    #[wire("filter/name/contains")]
    pub name_contains: Option<String>,
    /// Only the user with exactly this email address.
    #[wire("filter/emailId/eq")]
    pub email: Option<String>,
    /// Only users whose email address contains this text.
    #[wire("filter/emailId/contains")]
    pub email_contains: Option<String>,
}

/// Manages the users of the tenant.
#[calls(users, noun = "user")]
impl Users {
    /// Lists the users, one page at a time.
    ///
    /// Calls `GET /v1/users`.
    #[get("/v1/users", tenant)]
    pub fn list(&self, filter: &UserFilter) -> Pager<UserAccount>;

    /// Searches for users. The results include their roles, teams and projects.
    ///
    /// Calls `POST /v2/users/summary`, or `POST /v1/users/summary` before Palette 4.10.
    pub async fn search(&self, filter: &UserSearch) -> Result<List<UserSummary>, Error> {
        match self.search_pages(filter).await {
            Err(error) if is_unknown_route(&error) => self.search_at_once(filter).await,
            result => result,
        }
    }

    #[post("/v2/users/summary", tenant, reading, called = "search")]
    fn search_pages(&self, filter: &UserSearch) -> Pager<UserSummary>;

    #[post("/v1/users/summary", tenant, reading, called = "search")]
    async fn search_at_once(&self, filter: &UserSearch) -> Result<List<UserSummary>, Error>;

    /// Gets a user.
    ///
    /// Calls `GET /v1/users/{uid}`.
    #[get("/v1/users/{uid}", tenant)]
    pub async fn get(&self, #[of(UserAccount)] uid: &str) -> Result<UserAccount, Error>;

    /// Invites a user and returns the UID.
    ///
    /// Calls `POST /v1/users`.
    #[post("/v1/users", tenant, answer = "uid")]
    pub async fn create(&self, options: &UserOptions) -> Result<String, Error>;

    /// Updates a user's name, email address and roles.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/users/{uid}`.
    #[put("/v1/users/{uid}", tenant)]
    pub async fn update(
        &self,
        #[of(UserAccount)] uid: &str,
        options: &UpdateUser,
    ) -> Result<(), Error>;

    /// Deletes a user.
    ///
    /// Calls `DELETE /v1/users/{uid}`.
    #[delete("/v1/users/{uid}", tenant)]
    pub async fn delete(&self, #[of(UserAccount)] uid: &str) -> Result<(), Error>;

    /// Lists the user's tenant roles.
    ///
    /// Calls `GET /v1/users/{uid}/roles`.
    #[get("/v1/users/{uid}/roles", tenant)]
    pub async fn tenant_roles(&self, #[of(UserAccount)] uid: &str) -> Result<UserRoles, Error>;

    /// Replaces all of the user's tenant roles.
    ///
    /// Calls `PUT /v1/users/{uid}/roles`.
    #[replaces]
    #[put("/v1/users/{uid}/roles", tenant)]
    pub async fn replace_tenant_roles(
        &self,
        #[of(UserAccount)] uid: &str,
        #[of(Role)] roles: &[String],
    ) -> Result<(), Error>;

    /// Lists the user's roles in each project.
    ///
    /// Calls `GET /v1/users/{uid}/projects`.
    #[get("/v1/users/{uid}/projects", tenant, answer = "projects")]
    pub async fn project_roles(
        &self,
        #[of(UserAccount)] uid: &str,
    ) -> Result<Vec<ProjectRoles>, Error>;

    /// Replaces all of the user's project roles.
    ///
    /// To keep a value, read it with [`Users::project_roles`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/users/{uid}/projects`.
    #[replaces]
    #[put("/v1/users/{uid}/projects", tenant)]
    pub async fn replace_project_roles(
        &self,
        #[of(UserAccount)] uid: &str,
        options: &ProjectRolesOptions,
    ) -> Result<(), Error>;

    /// Lists the user's resource roles, which apply to resources that match tag filters.
    ///
    /// Calls `GET /v1/users/{uid}/resourceRoles`.
    #[get("/v1/users/{uid}/resourceRoles", tenant, answer = "resourceRoles")]
    pub async fn resource_roles(
        &self,
        #[of(UserAccount)] uid: &str,
    ) -> Result<Vec<ResourceRoles>, Error>;

    /// Assigns resource roles to the user. They apply to resources that match tag filters.
    ///
    /// Calls `POST /v1/users/{uid}/resourceRoles`.
    #[post("/v1/users/{uid}/resourceRoles", tenant)]
    pub async fn add_resource_roles(
        &self,
        #[of(UserAccount)] uid: &str,
        options: &ResourceRolesOptions,
    ) -> Result<(), Error>;

    /// Removes a resource role assignment from the user.
    ///
    /// Calls `DELETE /v1/users/{uid}/resourceRoles/{resourceRoleUid}`.
    #[delete("/v1/users/{uid}/resourceRoles/{resource_roles}", tenant)]
    pub async fn remove_resource_roles(
        &self,
        #[of(UserAccount)] uid: &str,
        #[of(ResourceRoles)] resource_roles: &str,
    ) -> Result<(), Error>;
}
