//! Teams: groups of users who share roles.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, Pager,
    definition::{calls, model, options},
};

use crate::{
    Metadata, ProjectRoles, ProjectRolesOptions, Reference, ResourceRoles, ResourceRolesOptions,
    Role,
};

/// A team: a group of users who share roles. Mirrors `v1Team`.
#[model(key = "metadata/uid")]
pub struct Team {
    /// The team's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the team.
    pub spec: TeamSpec,
}

/// The members and roles of a team. Mirrors `v1TeamSpec`.
#[model]
pub struct TeamSpec {
    /// The UIDs of the team's roles.
    pub roles: Vec<String>,
    /// The sources that the team originates from.
    pub sources: Vec<String>,
    /// The UIDs of the team's members.
    pub users: Vec<String>,
}

/// The desired configuration of a team. Mirrors `v1Team`.
#[options(partial)]
pub struct TeamOptions {
    /// The annotations of the team.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the team. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the team.
    #[wire("metadata/name")]
    pub name: String,
    /// The UIDs of the team's roles.
    #[wire("spec/roles")]
    #[of(crate::Role)]
    pub roles: Vec<String>,
    /// The sources that the team originates from.
    #[wire("spec/sources")]
    pub sources: Vec<String>,
    /// The UIDs of the team's members.
    #[wire("spec/users")]
    #[of(crate::UserAccount)]
    pub users: Vec<String>,
}

/// Filter and sort options for listing teams.
#[options(filter)]
pub struct TeamFilter {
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

/// Manages teams.
#[calls(teams, noun = "team")]
impl Teams {
    /// Lists the teams, one page at a time.
    ///
    /// Calls `GET /v1/teams`.
    #[get("/v1/teams", tenant)]
    pub fn list(&self, filter: &TeamFilter) -> Pager<Team>;

    /// Gets a team.
    ///
    /// Calls `GET /v1/teams/{uid}`.
    #[get("/v1/teams/{uid}", tenant)]
    pub async fn get(&self, #[of(Team)] uid: &str) -> Result<Team, Error>;

    /// Creates a team and returns its UID.
    ///
    /// Calls `POST /v1/teams`.
    #[post("/v1/teams", tenant, answer = "uid")]
    pub async fn create(&self, options: &TeamOptions) -> Result<String, Error>;

    /// Updates a team.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/teams/{uid}`.
    #[put("/v1/teams/{uid}", tenant)]
    pub async fn update(&self, #[of(Team)] uid: &str, options: &TeamOptions) -> Result<(), Error>;

    /// Deletes a team. Its users are not deleted.
    ///
    /// Calls `DELETE /v1/teams/{uid}`.
    #[delete("/v1/teams/{uid}", tenant)]
    pub async fn delete(&self, #[of(Team)] uid: &str) -> Result<(), Error>;

    /// Lists the team's tenant roles.
    ///
    /// Calls `GET /v1/teams/{uid}/roles`.
    #[get("/v1/teams/{uid}/roles", tenant, answer = "roles")]
    pub async fn tenant_roles(&self, #[of(Team)] uid: &str) -> Result<Vec<Reference>, Error>;

    /// Replaces all of the team's tenant roles.
    ///
    /// Calls `PUT /v1/teams/{uid}/roles`.
    #[replaces]
    #[put("/v1/teams/{uid}/roles", tenant)]
    pub async fn replace_tenant_roles(
        &self,
        #[of(Team)] uid: &str,
        #[of(Role)] roles: &[String],
    ) -> Result<(), Error>;

    /// Lists the team's roles in each project.
    ///
    /// Calls `GET /v1/teams/{uid}/projects`.
    #[get("/v1/teams/{uid}/projects", tenant, answer = "projects")]
    pub async fn project_roles(&self, #[of(Team)] uid: &str) -> Result<Vec<ProjectRoles>, Error>;

    /// Replaces all of the team's project roles.
    ///
    /// To keep a value, read it with [`Teams::project_roles`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/teams/{uid}/projects`.
    #[replaces]
    #[put("/v1/teams/{uid}/projects", tenant)]
    pub async fn replace_project_roles(
        &self,
        #[of(Team)] uid: &str,
        options: &ProjectRolesOptions,
    ) -> Result<(), Error>;

    /// Lists the team's resource roles, which apply to resources that match tag filters.
    ///
    /// Calls `GET /v1/teams/{uid}/resourceRoles`.
    #[get("/v1/teams/{uid}/resourceRoles", tenant, answer = "resourceRoles")]
    pub async fn resource_roles(&self, #[of(Team)] uid: &str) -> Result<Vec<ResourceRoles>, Error>;

    /// Assigns resource roles to the team. They apply to resources that match tag filters.
    ///
    /// Calls `POST /v1/teams/{uid}/resourceRoles`.
    #[post("/v1/teams/{uid}/resourceRoles", tenant)]
    pub async fn add_resource_roles(
        &self,
        #[of(Team)] uid: &str,
        options: &ResourceRolesOptions,
    ) -> Result<(), Error>;

    /// Updates one of the team's resource role assignments.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PATCH /v1/teams/{uid}/resourceRoles/{resourceRoleUid}`.
    #[patch("/v1/teams/{uid}/resourceRoles/{resource_roles}", tenant)]
    pub async fn update_resource_roles(
        &self,
        #[of(Team)] uid: &str,
        #[of(ResourceRoles)] resource_roles: &str,
        options: &ResourceRolesOptions,
    ) -> Result<(), Error>;
}
