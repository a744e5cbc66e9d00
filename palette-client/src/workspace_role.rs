//! Roles that users and teams have in workspaces.

use sdk_transport::{
    Error,
    definition::{calls, model, options},
};

use crate::{Reference, Team, Teams, UserAccount, Users, Workspace, feature::always_send_list};

/// The workspace roles of a user or team in one project. Mirrors `v1ProjectsWorkspaces`.
#[model(key = "uid", names(crate::Project))]
pub struct ProjectWorkspaceRoles {
    /// The name of the project that contains the workspaces.
    pub name: String,
    /// The UID of the project that contains the workspaces.
    pub uid: String,
    /// The workspaces in the project, with the roles in each.
    pub workspaces: Vec<WorkspaceRoles>,
}

/// The roles of a user or team in one workspace. Mirrors `v1WorkspacesRoles`.
#[model(key = "uid", names(Workspace))]
pub struct WorkspaceRoles {
    /// The roles that are inherited from teams.
    pub inherited_roles: Vec<Reference>,
    /// The name of the workspace in which the roles apply.
    pub name: String,
    /// The roles that are assigned in the workspace.
    pub roles: Vec<Reference>,
    /// The UID of the workspace in which the roles apply.
    pub uid: String,
}

always_send_list!(workspaces);

/// The desired workspace roles of a user or team. Mirrors `v1WorkspacesRolesPatch`.
#[options(finish = workspaces)]
pub struct WorkspaceRolesOptions {
    /// The complete list of workspaces and roles. An empty list removes all workspace roles.
    pub workspaces: Vec<RolesInWorkspace>,
}

/// The desired roles of a user or team in one workspace. Mirrors `v1WorkspaceRolesPatch`.
#[options]
pub struct RolesInWorkspace {
    /// The UID of the workspace in which the roles apply.
    #[of(Workspace)]
    pub uid: String,
    /// The UIDs of the roles to assign in the workspace.
    #[of(crate::Role)]
    pub roles: Vec<String>,
}

#[calls(noun = "user", part = "workspace_role")]
impl Users {
    /// Lists the user's roles in each workspace, grouped by project.
    ///
    /// Calls `GET /v1/workspaces/users/{userUid}/roles`.
    #[get("/v1/workspaces/users/{uid}/roles", tenant, answer = "projects")]
    pub async fn workspace_roles(
        &self,
        #[of(UserAccount)] uid: &str,
    ) -> Result<Vec<ProjectWorkspaceRoles>, Error>;

    /// Replaces all of the user's workspace roles.
    ///
    /// To keep a value, read it with [`Users::workspace_roles`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/workspaces/users/{userUid}/roles`.
    #[replaces]
    #[put("/v1/workspaces/users/{uid}/roles", tenant)]
    pub async fn replace_workspace_roles(
        &self,
        #[of(UserAccount)] uid: &str,
        options: &WorkspaceRolesOptions,
    ) -> Result<(), Error>;
}

#[calls(noun = "team", part = "workspace_role")]
impl Teams {
    /// Lists the team's roles in each workspace, grouped by project.
    ///
    /// Calls `GET /v1/workspaces/teams/{teamUid}/roles`.
    #[get("/v1/workspaces/teams/{uid}/roles", tenant, answer = "projects")]
    pub async fn workspace_roles(
        &self,
        #[of(Team)] uid: &str,
    ) -> Result<Vec<ProjectWorkspaceRoles>, Error>;

    /// Replaces all of the team's workspace roles.
    ///
    /// To keep a value, read it with [`Teams::workspace_roles`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/workspaces/teams/{teamUid}/roles`.
    #[replaces]
    #[put("/v1/workspaces/teams/{uid}/roles", tenant)]
    pub async fn replace_workspace_roles(
        &self,
        #[of(Team)] uid: &str,
        options: &WorkspaceRolesOptions,
    ) -> Result<(), Error>;
}
