//! Workspace backups, which cover the workspace's namespaces on all of its clusters.

use jiff::Timestamp;
use sdk_transport::{
    Error,
    definition::{Problem, calls, model, options},
};
use serde_json::{Map, Value};

use crate::{
    Actor, Backup, BackupConfig, BackupPolicy, Cluster, ClusterResourceMode, Metadata, Workspace,
    Workspaces,
    feature::{ignore_not_found, is_palette_not_found},
};

/// The backup schedule and backup history of a workspace. Mirrors `v1WorkspaceBackup`.
#[model]
pub struct WorkspaceBackups {
    /// The backup configuration's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The workspace's backup schedule.
    pub spec: WorkspaceBackupsSpec,
    /// The workspace's existing backups.
    pub status: WorkspaceBackupsStatus,
}

/// The backup schedule of a workspace. Mirrors `v1WorkspaceBackupSpec`.
#[model]
pub struct WorkspaceBackupsSpec {
    /// The schedule, content and clusters of the backups.
    pub config: Option<WorkspaceBackupConfig>,
    /// The UID of the workspace.
    pub workspace_uid: String,
}

/// The backup settings of a workspace and the clusters that they apply to. Mirrors `v1WorkspaceBackupConfig`.
#[model]
pub struct WorkspaceBackupConfig {
    /// The schedule and content of the backups.
    #[wire("backupConfig")]
    pub backup: Option<BackupConfig>,
    /// The UIDs of the clusters to back up.
    pub cluster_uids: Vec<String>,
    /// Whether to back up all clusters in the workspace.
    pub include_all_clusters: bool,
}

/// The backup history of a workspace. Mirrors `v1WorkspaceBackupStatus`.
#[model]
pub struct WorkspaceBackupsStatus {
    /// The backup requests and their results.
    #[wire("workspaceBackupStatuses")]
    pub requests: Vec<WorkspaceBackupRequest>,
}

/// A request to back up a workspace. Mirrors `v1WorkspaceBackupStatusMeta`.
#[model]
pub struct WorkspaceBackupRequest {
    /// The user or system component that made the request.
    pub actor: Option<Actor>,
    /// The UID of the workspace backup request.
    #[wire("requestUid")]
    pub uid: String,
    /// The result of the backup request.
    #[wire("workspaceBackupConfig")]
    pub result: Option<WorkspaceBackupResult>,
}

/// The result of a request to back up a workspace. Mirrors `v1WorkspaceClusterBackupConfig`.
#[model]
pub struct WorkspaceBackupResult {
    /// The backup's name.
    #[wire("backupName")]
    pub name: String,
    /// The current status of the backup.
    #[wire("backupState")]
    pub status: Option<WorkspaceBackupState>,
    /// When the backup was taken.
    #[wire("backupTime")]
    pub time: Option<Timestamp>,
    /// The backup of each cluster in the workspace.
    #[wire("clusterBackupRefs")]
    pub clusters: Vec<WorkspaceClusterBackup>,
    /// The content and retention settings of the workspace backup.
    #[wire("config")]
    pub content: Option<WorkspaceBackupContent>,
    /// When the backup was requested.
    pub request_time: Option<Timestamp>,
}

/// The state of a workspace backup. Mirrors `v1WorkspaceBackupState`.
#[model]
pub struct WorkspaceBackupState {
    /// The state of the backup's deletion, as a free-form string from Palette.
    pub delete_state: String,
    /// The state of the backup, as a free-form string from Palette.
    pub state: String,
}

/// The backup of one cluster of a workspace. Mirrors `v1WorkspaceClusterBackupResponse`.
#[model]
pub struct WorkspaceClusterBackup {
    /// The cluster's backup.
    #[wire("backupStatusMeta")]
    pub backup: Option<Backup>,
    /// The UID of the backup.
    pub backup_uid: String,
    /// The name of the cluster that was backed up.
    pub cluster_name: String,
    /// The UID of the cluster that was backed up.
    pub cluster_uid: String,
}

/// The content and retention of a workspace backup. Mirrors `v1WorkspaceBackupStatusConfig`.
#[model]
pub struct WorkspaceBackupContent {
    /// The backup's name.
    #[wire("backupName")]
    pub name: String,
    /// The retention period of the backup, in hours.
    #[wire("durationInHours")]
    pub keep_hours: f64,
    /// Whether the backup includes persistent volumes.
    pub include_all_disks: bool,
    /// Which cluster-scoped resources the backup includes.
    pub include_cluster_resource_mode: Option<ClusterResourceMode>,
    /// Whether the backup includes cluster-scoped resources. Older Palette versions use this instead of
    /// `include_cluster_resource_mode`.
    pub include_cluster_resources: bool,
    /// The namespaces that the backup includes.
    pub namespaces: Vec<String>,
}

/// The schedule, content and clusters of a workspace's backups. Mirrors `v1WorkspaceBackupConfigEntity`.
#[options(finish = default_to_all_clusters, partial)]
pub struct WorkspaceBackupPolicy {
    /// The schedule and content of the backups.
    #[wire("backupConfig")]
    pub backup: BackupPolicy,
    /// The UIDs of the clusters to back up.
    #[of(Cluster)]
    #[wire("clusterUids")]
    pub clusters: Vec<String>,
    /// Whether to back up all clusters in the workspace. Default: true if `clusters` is empty.
    #[wire("includeAllClusters")]
    pub all_clusters: Option<bool>,
}

fn default_to_all_clusters(
    _: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    let include_all = !body.contains_key("clusterUids");
    body.entry("includeAllClusters")
        .or_insert(include_all.into());
    Ok(())
}

#[calls(noun = "workspace", part = "backup")]
impl Workspaces {
    /// Gets a workspace's backup schedule and backups. Returns `None` if the workspace has never had a backup.
    pub async fn backups(
        &self,
        #[of(Workspace)] uid: &str,
    ) -> Result<Option<WorkspaceBackups>, Error> {
        ignore_not_found(self.backups_of(uid).await)
    }

    #[get("/v1/workspaces/{uid}/backup", called = "backups")]
    async fn backups_of(&self, uid: &str) -> Result<WorkspaceBackups, Error>;

    /// Updates a workspace's whole backup policy: its schedule and its content.
    ///
    /// The settings that you omit keep their values.
    pub async fn set_backup_policy(
        &self,
        #[of(Workspace)] uid: &str,
        policy: &WorkspaceBackupPolicy,
    ) -> Result<(), Error> {
        let mut policy = policy.clone();
        if policy.backup.include_all_disks.is_none() {
            let existing = self.backups(uid).await?;
            let existing = existing.and_then(|backups| backups.spec.config?.backup);
            policy.backup.inherit_from(existing);
        }
        match self.update_backup_policy(uid, &policy).await {
            Err(error) if is_palette_not_found(&error) => {
                self.create_backup_policy(uid, &policy).await.map(drop)
            }
            updated => updated,
        }
    }

    #[post(
        "/v1/workspaces/{uid}/backup",
        called = "create_backup_policy",
        answer = "uid"
    )]
    async fn create_backup_policy(
        &self,
        uid: &str,
        policy: &WorkspaceBackupPolicy,
    ) -> Result<String, Error>;

    #[put("/v1/workspaces/{uid}/backup", called = "update_backup_policy")]
    async fn update_backup_policy(
        &self,
        uid: &str,
        policy: &WorkspaceBackupPolicy,
    ) -> Result<(), Error>;
}
