//! Projects, which group the resources within a tenant.

use std::collections::BTreeMap;

use jiff::Timestamp;
use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::reading::require_found;
use crate::{Metadata, ProjectClusterSettings, Reference, RemediationOptions, Team, UserAccount};

/// A project's name and UID. Mirrors `v1ProjectMetadata`.
#[model(key = "metadata/uid")]
pub struct Project {
    /// The project's name and UID.
    pub metadata: Reference,
}

/// A project with its members, alerts and status. Mirrors `v1Project`.
#[model(key = "metadata/uid", names(Project))]
pub struct ProjectDetails {
    /// The project's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the project.
    pub spec: ProjectSpec,
    /// The current status of the project.
    pub status: ProjectStatus,
}

/// The members and alerts of a project. Mirrors `v1ProjectSpec`.
#[model]
pub struct ProjectSpec {
    /// The alerts that are configured for the project.
    pub alerts: Vec<Alert>,
    /// The URL of the project's logo.
    pub logo_url: String,
    /// The teams in the project and their roles.
    pub teams: Vec<TeamRoles>,
    /// The users in the project and their roles.
    pub users: Vec<UserRolesInProject>,
}

/// The roles of a team in a project. Mirrors `v1TeamRoleMap`.
#[model]
pub struct TeamRoles {
    /// The UIDs of the team's roles in the project.
    pub roles: Vec<String>,
    /// The UID of the team.
    #[wire("teamId")]
    pub team_uid: String,
}

/// The roles of a user in a project. Mirrors `v1UserRoleMap`.
#[model]
pub struct UserRolesInProject {
    /// The UIDs of the user's roles in the project.
    pub roles: Vec<String>,
    /// The UID of the user.
    #[wire("userId")]
    pub user_uid: String,
}

/// A project alert and its notification channels. Mirrors `v1Alert`.
#[model]
pub struct Alert {
    /// The notification channels of the alert.
    pub channels: Vec<AlertChannel>,
    /// The subject of the alert, such as `ClusterHealth`.
    pub component: String,
}

/// An alert channel: the recipients of an alert and the delivery method. Mirrors `v1Channel`.
#[model]
pub struct AlertChannel {
    /// Whether the alert channel notifies all users.
    pub alert_all_users: bool,
    /// The user who created the channel.
    pub created_by: String,
    /// The webhook request that delivers the alert.
    pub http: Option<AlertRequest>,
    /// The recipients of the alert, such as email addresses.
    pub identifiers: Vec<String>,
    /// Whether the alert channel is active.
    pub is_active: bool,
    /// The delivery status of the most recent alert.
    pub status: AlertStatus,
    /// The delivery method: `email`, `app` or `http`.
    #[wire("type")]
    pub kind: String,
    /// The UID of the alert channel.
    pub uid: String,
}

/// The webhook request that delivers an alert. Mirrors `v1Channel.http`.
#[model]
pub struct AlertRequest {
    /// The body of the webhook request.
    #[sensitive]
    pub body: String,
    /// The HTTP headers of the webhook request.
    #[sensitive]
    pub headers: BTreeMap<String, String>,
    /// The HTTP method used to call the alert webhook.
    pub method: String,
    /// The URL of the webhook that receives the alerts.
    #[sensitive]
    pub url: String,
}

/// The delivery status of an alert. Mirrors `v1AlertNotificationStatus`.
#[model]
pub struct AlertStatus {
    /// Whether the alert was delivered.
    pub is_succeeded: bool,
    /// A human-readable message about the alert's delivery.
    pub message: String,
    /// When Palette tried to deliver the alert.
    pub time: Option<Timestamp>,
}

/// The status of a project. Mirrors `v1ProjectStatus`.
#[model]
pub struct ProjectStatus {
    /// The progress of the cleanup when the project is being deleted.
    pub clean_up_status: Option<ProjectCleanUp>,
    /// Whether the project is disabled.
    pub is_disabled: bool,
}

/// The progress of the cleanup when a project is being deleted. Mirrors `v1ProjectCleanUpStatus`.
#[model]
pub struct ProjectCleanUp {
    /// The resources that the project's cleanup has deleted so far.
    pub cleaned_resources: Vec<String>,
    /// A human-readable message about the project's cleanup.
    #[wire("msg")]
    pub message: String,
    /// The state of the cleanup, as a free-form string from Palette.
    pub state: String,
}

/// The desired configuration of a project. Mirrors `v1ProjectEntity`.
#[options(partial)]
pub struct ProjectOptions {
    /// The annotations of the project. The `description` annotation holds its description.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the project. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the project.
    #[wire("metadata/name")]
    pub name: String,
    /// The UID of the project's logo.
    #[wire("spec/logoUid")]
    pub logo_uid: Option<String>,
    /// The teams in the project and their roles.
    #[wire("spec/teams")]
    pub teams: Vec<TeamRolesOptions>,
    /// The users in the project and their roles.
    #[wire("spec/users")]
    pub users: Vec<UserRolesOptions>,
}

/// The roles of a team in a project. Mirrors `v1TeamRoleMap`.
#[options]
pub struct TeamRolesOptions {
    /// The UIDs of the team's roles in the project.
    #[of(crate::Role)]
    pub roles: Vec<String>,
    /// The UID of the team.
    #[of(Team)]
    #[wire("teamId")]
    pub team_uid: String,
}

/// The roles of a user in a project. Mirrors `v1UserRoleMap`.
#[options]
pub struct UserRolesOptions {
    /// The UIDs of the user's roles in the project.
    #[of(crate::Role)]
    pub roles: Vec<String>,
    /// The UID of the user.
    #[of(UserAccount)]
    #[wire("userId")]
    pub user_uid: String,
}

/// Options for deleting a project. Mirrors `v1ProjectCleanup`.
#[options]
pub struct DeleteProjectOptions {
    /// The number of minutes after which Palette stops waiting for a cluster that is being deleted.
    #[wire("deletingClusterDurationThresholdInMin")]
    pub deleting_minutes: Option<i32>,
    /// The number of minutes after which Palette stops waiting for a cluster that is being provisioned.
    #[wire("provisioningClusterDurationThresholdInMin")]
    pub provisioning_minutes: Option<i32>,
    /// Whether to delete all resources in the project first. By default, a project that contains resources is not
    /// deleted.
    #[wire("?cleanupProjectResources")]
    pub clean_up: Option<bool>,
}

/// Manages projects.
#[calls(projects, noun = "project")]
impl Projects {
    /// Lists the projects that your API key can see.
    ///
    /// Calls `GET /v1/dashboard/projects/metadata`.
    #[get("/v1/dashboard/projects/metadata", tenant)]
    pub async fn list(&self) -> Result<List<Project>, Error>;

    /// Finds a project by exact name.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if your API key cannot see a project with this name.
    pub async fn find(&self, name: &str) -> Result<Project, Error> {
        let found = self.called(name).await?.complete()?;
        let mut found = found.into_iter();
        let found = found.find(|project| project.metadata.name == name);
        require_found(found, "project", name)
    }

    #[get("/v1/dashboard/projects/metadata", tenant, called = "find")]
    async fn called(&self, name: &str) -> Result<List<Project>, Error>;

    /// Gets a project, including its users and teams.
    ///
    /// Calls `GET /v1/projects/{uid}`.
    #[get("/v1/projects/{uid}", tenant)]
    pub async fn get(&self, #[of(Project)] uid: &str) -> Result<ProjectDetails, Error>;

    /// Creates a project and returns its UID.
    ///
    /// Calls `POST /v1/projects`.
    #[post("/v1/projects", tenant, answer = "uid")]
    pub async fn create(&self, options: &ProjectOptions) -> Result<String, Error>;

    /// Updates a project's name, labels, users and teams.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/projects/{uid}`.
    #[put("/v1/projects/{uid}", tenant)]
    pub async fn update(
        &self,
        #[of(Project)] uid: &str,
        options: &ProjectOptions,
    ) -> Result<(), Error>;

    /// Deletes a project.
    ///
    /// Calls `DELETE /v1/projects/{uid}`.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if the project still contains resources and `clean_up` is not
    /// set.
    #[delete("/v1/projects/{uid}", tenant, body = "")]
    pub async fn delete(
        &self,
        #[of(Project)] uid: &str,
        options: &DeleteProjectOptions,
    ) -> Result<(), Error>;

    /// Gets the settings that apply to all clusters in a project.
    ///
    /// Calls `GET /v1/projects/{uid}/preferences/clusterSettings`.
    #[get("/v1/projects/{uid}/preferences/clusterSettings", tenant)]
    pub async fn cluster_settings(
        &self,
        #[of(Project)] uid: &str,
    ) -> Result<ProjectClusterSettings, Error>;

    /// Updates the settings for the remediation of unhealthy nodes in a project.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/projects/{uid}/preferences/clusterSettings/nodesAutoRemediationSetting`.
    #[put(
        "/v1/projects/{uid}/preferences/clusterSettings/nodesAutoRemediationSetting",
        tenant
    )]
    pub async fn set_remediation(
        &self,
        #[of(Project)] uid: &str,
        options: &RemediationOptions,
    ) -> Result<(), Error>;
}
