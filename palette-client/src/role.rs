//! Palette roles and permissions.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, Pager,
    definition::{calls, model, open_enum, options},
};

use crate::{Metadata, Project, Reference, Scope, feature::always_send_list};

/// A group of related Palette permissions. Mirrors `v1Permission`.
#[model(key = "name")]
pub struct Permission {
    /// The name of the permission group.
    pub name: String,
    /// The permissions, such as `cluster.create`.
    pub permissions: Vec<String>,
    /// The scope that the permission group applies to.
    pub scope: Option<Scope>,
}

/// Whether a role is built in or user-defined. Mirrors `v1RoleSpec.type`.
#[open_enum]
pub enum RoleOrigin {
    /// A role that is built into Palette.
    System = "system",
    /// A custom role that a user created.
    User = "user",
}

/// A Palette role: a named set of permissions. Mirrors `v1Role`.
#[model(key = "metadata/uid")]
pub struct Role {
    /// The role's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the role.
    pub spec: RoleSpec,
    /// The current status of the role.
    pub status: RoleStatus,
}

/// The permissions and scope of a role. Mirrors `v1RoleSpec`.
#[model]
pub struct RoleSpec {
    /// The permissions that the role grants, such as `cluster.create`.
    pub permissions: Vec<String>,
    /// The scope that the role applies to.
    pub scope: Option<Scope>,
    /// Whether the role is built in or user-defined.
    #[wire("type")]
    pub origin: Option<RoleOrigin>,
}

/// The status of a role. Mirrors `v1RoleStatus`.
#[model]
pub struct RoleStatus {
    /// Whether the role is enabled.
    pub is_enabled: bool,
}

/// The desired configuration of a role. Mirrors `v1Role`.
#[options(partial)]
pub struct RoleOptions {
    /// The annotations of the role.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the role. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the role.
    #[wire("metadata/name")]
    pub name: String,
    /// The permissions that the role grants, such as `cluster.create`.
    #[wire("spec/permissions")]
    pub permissions: Vec<String>,
    /// The scope that the role applies to.
    #[wire("spec/scope")]
    pub scope: Option<Scope>,
    /// Whether the role is built in or user-defined. Default: user-defined.
    #[wire("spec/type")]
    pub origin: Option<RoleOrigin>,
}

/// The roles of a user or a team in one project. Mirrors `v1UidRoleSummary`.
#[model(names(crate::Project))]
pub struct ProjectRoles {
    /// The roles that are inherited from teams.
    pub inherited_roles: Vec<Reference>,
    /// The name of the project in which the roles apply.
    pub name: String,
    /// The roles that are assigned in the project.
    pub roles: Vec<Reference>,
    /// The UID of the project in which the roles apply.
    pub uid: String,
}

/// The roles of a user or a team in all projects. Mirrors `v1ProjectRolesPatch`.
#[options(finish = projects)]
pub struct ProjectRolesOptions {
    /// The complete list of projects and roles. An empty list removes all project roles.
    pub projects: Vec<RolesInProject>,
}

/// The roles of a user or a team in one project. Mirrors `v1ProjectRolesPatch.projects`.
#[options]
pub struct RolesInProject {
    /// The UID of the project in which the roles apply.
    #[of(Project)]
    #[wire("projectUid")]
    pub project_uid: String,
    /// The UIDs of the roles to assign in the project.
    #[of(Role)]
    pub roles: Vec<String>,
}

always_send_list!(projects);

/// An assignment of resource roles, which apply only to resources that match tag filters. Mirrors
/// `v1ResourceRolesEntity`.
#[model(key = "uid")]
pub struct ResourceRoles {
    /// The tag filters that select the resources.
    pub filter_refs: Vec<Reference>,
    /// The projects that the roles apply to.
    pub project_uids: Vec<Reference>,
    /// The roles that are assigned for the matching resources.
    pub roles: Vec<Reference>,
    /// The UID of the role assignment.
    pub uid: String,
}

/// An assignment of resource roles, which apply only to resources that match tag filters. Mirrors
/// `v1ResourceRolesUpdateEntity`.
#[options(partial)]
pub struct ResourceRolesOptions {
    /// The UIDs of the tag filters that select the resources.
    #[wire("filterRefs")]
    #[of(crate::TagFilterSummary)]
    pub filter_uids: Vec<String>,
    /// The UIDs of the projects that the roles apply to.
    #[of(crate::Project)]
    #[wire("projectUids")]
    pub project_uids: Vec<String>,
    /// The UIDs of the roles to assign for the matching resources.
    #[of(Role)]
    pub roles: Vec<String>,
}

/// Filter and sort options for listing roles.
#[options(filter)]
pub struct RoleFilter {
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

/// Manages roles.
#[calls(roles, noun = "role")]
impl Roles {
    /// Lists the roles, one page at a time.
    ///
    /// Calls `GET /v1/roles`.
    #[get("/v1/roles", tenant)]
    pub fn list(&self, filter: &RoleFilter) -> Pager<Role>;

    /// Gets a role.
    ///
    /// Calls `GET /v1/roles/{uid}`.
    #[get("/v1/roles/{uid}", tenant)]
    pub async fn get(&self, #[of(Role)] uid: &str) -> Result<Role, Error>;

    /// Creates a role and returns its UID.
    ///
    /// Calls `POST /v1/roles`.
    #[post("/v1/roles", tenant, answer = "uid")]
    pub async fn create(&self, options: &RoleOptions) -> Result<String, Error>;

    /// Updates a role.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/roles/{uid}`.
    #[put("/v1/roles/{uid}", tenant)]
    pub async fn update(&self, #[of(Role)] uid: &str, options: &RoleOptions) -> Result<(), Error>;

    /// Deletes a role.
    ///
    /// Calls `DELETE /v1/roles/{uid}`.
    #[delete("/v1/roles/{uid}", tenant)]
    pub async fn delete(&self, #[of(Role)] uid: &str) -> Result<(), Error>;

    /// Lists the permissions that can be included in a role.
    ///
    /// `scope` limits the result to one scope.
    ///
    /// Calls `GET /v1/permissions`.
    #[get("/v1/permissions", tenant)]
    pub async fn permissions(&self, scope: Option<Scope>) -> Result<Vec<Permission>, Error>;
}
