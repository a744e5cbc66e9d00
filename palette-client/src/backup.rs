//! Cluster backups and restores.

use jiff::Timestamp;
use sdk_transport::{
    Error, Observation, WaitOptions,
    definition::{calls, model, options},
};

use crate::{
    Actor, BackupPolicy, Cluster, ClusterHandle, ClusterResourceMode, Metadata, Reference,
    Schedule,
    feature::{ignore_not_found, is_palette_not_found, state_to_observation},
};

/// The backup schedule and backup history of a cluster. Mirrors `v1ClusterBackup`.
#[model]
pub struct Backups {
    /// The backup configuration's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The cluster's backup schedule.
    pub spec: BackupsSpec,
    /// The cluster's existing backups.
    pub status: BackupsStatus,
}

/// The backup schedule of a cluster. Mirrors `v1ClusterBackupSpec`.
#[model]
pub struct BackupsSpec {
    /// The UID of the cluster that is backed up.
    pub cluster_uid: String,
    /// The schedule and content of the backups.
    pub config: Option<BackupConfig>,
}

/// The content, location and schedule of backups. Mirrors `v1ClusterBackupConfig`.
#[model]
pub struct BackupConfig {
    /// The name of the backup location.
    #[wire("backupLocationName")]
    pub location_name: String,
    /// The UID of the backup location.
    #[wire("backupLocationUid")]
    pub location_uid: String,
    /// The backup's name.
    #[wire("backupName")]
    pub name: String,
    /// The prefix for backup names.
    #[wire("backupPrefix")]
    pub prefix: String,
    /// The retention period of the backups, in hours.
    #[wire("durationInHours")]
    pub keep_hours: f64,
    /// Whether the backup includes persistent volumes.
    pub include_all_disks: bool,
    /// Which cluster-scoped resources the backup includes.
    pub include_cluster_resource_mode: Option<ClusterResourceMode>,
    /// Whether the backup includes cluster-scoped resources. Superseded by `include_cluster_resource_mode`.
    pub include_cluster_resources: bool,
    /// The type of the backup location, such as `s3` or `minio`.
    #[wire("locationType")]
    pub location_kind: String,
    /// The namespaces to back up. Empty means all namespaces.
    pub namespaces: Vec<String>,
    /// The backup schedule, as a cron expression.
    pub schedule: Option<Schedule>,
}

/// The backup history of a cluster. Mirrors `v1ClusterBackupStatus`.
#[model]
pub struct BackupsStatus {
    /// The backup requests and their results.
    #[wire("clusterBackupStatuses")]
    pub requests: Vec<BackupRequest>,
}

/// A backup request and its results. Mirrors `v1ClusterBackupStatusMeta`.
#[model(key = "backup_request_uid")]
pub struct BackupRequest {
    /// The user or system component that made the request.
    pub actor: Option<Actor>,
    /// The Kubernetes resources that the backups include.
    #[wire("backupConfig")]
    pub content: Option<BackupContent>,
    /// The location where the backups are stored.
    #[wire("backupLocationConfig")]
    pub location: Option<BackupLocationReference>,
    /// The UID of the backup request.
    #[wire("backupRequestUid")]
    pub uid: String,
    /// The backups that the request created.
    #[wire("backupStatusMeta")]
    pub backups: Vec<Backup>,
    /// The restores that were made from these backups.
    #[wire("restoreStatusMeta")]
    pub restores: Vec<RestoreReference>,
    /// The state of the backup request, as a free-form string from Palette.
    pub state: String,
}

/// A reference to the location where a backup is stored. Mirrors `v1BackupLocationConfig`.
#[model]
pub struct BackupLocationReference {
    /// The name of the backup location.
    pub name: String,
    /// The type of the backup location.
    #[wire("type")]
    pub kind: String,
    /// The UID of the backup location.
    pub uid: String,
}

/// The resources that a backup includes. Mirrors `v1BackupStatusConfig`.
#[model]
pub struct BackupContent {
    /// Whether the backup includes persistent volumes.
    pub include_all_disks: bool,
    /// Which cluster-scoped resources the backup includes.
    pub include_cluster_resource_mode: Option<ClusterResourceMode>,
    /// Whether the backup includes cluster-scoped resources. Superseded by `include_cluster_resource_mode`.
    pub include_cluster_resources: bool,
    /// The namespaces that the backup includes.
    pub namespaces: Vec<String>,
}

/// One backup of a cluster. Mirrors `v1BackupStatusMeta`.
#[model(key = "name")]
pub struct Backup {
    /// The name of the backup.
    #[wire("backupName")]
    pub name: String,
    /// The current status of the backup.
    #[wire("backupState")]
    pub status: Option<BackupStatus>,
    /// The namespaces that the backup includes.
    #[wire("backupedNamespaces")]
    pub namespaces: Vec<String>,
    /// When the backup expires and is deleted.
    pub expiry_date: Option<Timestamp>,
}

/// The status of a backup. Mirrors `v1BackupState`.
#[model]
pub struct BackupStatus {
    /// When the backup was taken.
    #[wire("backupTime")]
    pub time: Option<Timestamp>,
    /// The state of the backup's deletion, as a free-form string from Palette.
    pub delete_state: String,
    /// A human-readable message about the backup's status.
    #[wire("msg")]
    pub message: String,
    /// The state of the backup, as a free-form string from Palette.
    pub state: String,
}

/// A reference to a restore that was made from a backup. Mirrors `v1BackupRestoreStatusMeta`.
#[model]
pub struct RestoreReference {
    /// The name of the backup that was restored.
    pub backup_name: String,
    /// The cluster that the backup was restored to.
    #[wire("destinationClusterRef")]
    pub cluster: Option<Reference>,
    /// The state of the restore, as a free-form string from Palette.
    #[wire("restoreState")]
    pub state: String,
}

/// The restore history of a cluster. Mirrors `v1ClusterRestore`.
#[model]
pub struct Restores {
    /// The restore history's metadata, including its name and UID.
    pub metadata: Metadata,
    /// Identifies the cluster that the backups were restored to.
    pub spec: RestoresSpec,
    /// The cluster's restore operations and their results.
    pub status: RestoresStatus,
}

/// Identifies the cluster that backups were restored to. Mirrors `v1ClusterRestoreSpec`.
#[model]
pub struct RestoresSpec {
    /// The UID of the cluster that the restores belong to.
    pub cluster_uid: String,
}

/// The list of restores to a cluster. Mirrors `v1ClusterRestoreStatus`.
#[model]
pub struct RestoresStatus {
    /// The cluster's restore operations and their results.
    #[wire("clusterRestoreStatuses")]
    pub restores: Vec<Restore>,
}

/// One restore of a backup to a cluster. Mirrors `v1ClusterRestoreStatusMeta`.
#[model]
pub struct Restore {
    /// The user or system component that made the request.
    pub actor: Option<Actor>,
    /// The name of the backup that was restored.
    pub backup_name: String,
    /// The UID of the request that created the backup.
    pub backup_request_uid: String,
    /// The UID of the restore request.
    #[wire("restoreRequestUid")]
    pub uid: String,
    /// The result of the restore.
    #[wire("restoreStatusMeta")]
    pub result: Option<RestoreResult>,
    /// The cluster that the backup was taken from.
    #[wire("sourceClusterRef")]
    pub source: Option<Reference>,
    /// The state of the restore, as a free-form string from Palette.
    pub state: String,
}

/// The result of a restore. Mirrors `v1RestoreStatusMeta`.
#[model]
pub struct RestoreResult {
    /// Whether the restore succeeded.
    pub is_succeeded: bool,
    /// A human-readable message about the restore's result.
    #[wire("msg")]
    pub message: String,
    /// When the restore ran.
    #[wire("restoreTime")]
    pub time: Option<Timestamp>,
}

/// The backup to restore and the destination cluster. Mirrors `v1ClusterRestoreConfig`.
#[options]
pub struct RestoreOptions {
    /// The name of the backup to restore.
    #[wire("backupName")]
    pub backup_name: String,
    /// The UID of the request that created the backup.
    #[wire("backupRequestUid")]
    pub backup_request_uid: String,
    /// The UID of the cluster to restore to.
    #[of(Cluster)]
    #[wire("destinationClusterUid")]
    pub cluster_uid: String,
    /// Which cluster-scoped resources to restore.
    #[wire("includeClusterResourceMode")]
    pub cluster_resources: Option<ClusterResourceMode>,
    /// The namespaces to restore. Empty means all namespaces.
    #[wire("includeNamespaces")]
    pub namespaces: Vec<String>,
    /// Whether restored services keep their original node ports.
    #[wire("preserveNodePorts")]
    pub preserve_node_ports: Option<bool>,
    /// Whether to restore persistent volumes.
    #[wire("restorePVs")]
    pub restore_pvs: Option<bool>,
}

#[calls(noun = "backup")]
impl ClusterHandle {
    /// Gets the cluster's backup schedule and backups. Returns `None` if the cluster has never had a backup.
    pub async fn backups(&self) -> Result<Option<Backups>, Error> {
        ignore_not_found(self.backups_of(None).await)
    }

    #[get("/v1/spectroclusters/{uid}/features/backup", called = "list")]
    async fn backups_of(
        &self,
        #[wire("backupRequestUid")] request: Option<&str>,
    ) -> Result<Backups, Error>;

    /// Updates the cluster's backup policy: its schedule and its content.
    ///
    /// The settings that you omit keep their values.
    pub async fn set_backup_policy(&self, policy: &BackupPolicy) -> Result<(), Error> {
        let mut policy = policy.clone();
        if policy.include_all_disks.is_none() {
            let existing = self.backups().await?;
            policy.inherit_from(existing.and_then(|backups| backups.spec.config));
        }
        match self.update_backup_policy(&policy).await {
            Err(error) if is_palette_not_found(&error) => {
                self.create_backup_policy(&policy).await.map(drop)
            }
            updated => updated,
        }
    }

    #[post(
        "/v1/spectroclusters/{uid}/features/backup",
        called = "create_policy",
        answer = "uid"
    )]
    async fn create_backup_policy(&self, policy: &BackupPolicy) -> Result<String, Error>;

    #[put("/v1/spectroclusters/{uid}/features/backup", called = "update_policy")]
    async fn update_backup_policy(&self, policy: &BackupPolicy) -> Result<(), Error>;

    /// Removes the cluster's backup schedule. Existing backups are kept.
    ///
    /// Calls `DELETE /v1/spectroclusters/{uid}/features/backup`.
    #[delete("/v1/spectroclusters/{uid}/features/backup", called = "remove_policy")]
    pub async fn remove_backup_policy(&self) -> Result<(), Error>;

    /// Starts an on-demand backup. Returns the request UID to pass to [`ClusterHandle::wait_backup`].
    ///
    /// Calls `POST /v1/spectroclusters/{uid}/features/backup/onDemand`.
    #[post(
        "/v1/spectroclusters/{uid}/features/backup/onDemand",
        called = "create",
        answer = "uid"
    )]
    pub async fn back_up(&self, options: &BackupPolicy) -> Result<String, Error>;

    /// Waits until a requested backup has finished. This does not wait for scheduled backups.
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from Palette, if the operation fails.
    /// [`Timeout`](crate::ErrorKind::Timeout) if the wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if it
    /// is cancelled.
    pub async fn wait_backup(
        &self,
        request_uid: &str,
        options: &WaitOptions,
    ) -> Result<BackupRequest, Error> {
        let poll = || async {
            let found = self
                .backups_of(Some(request_uid))
                .await?
                .status
                .requests
                .into_iter();
            let Some(request) = found.into_iter().find(|request| request.uid == request_uid) else {
                return Ok(Observation::Pending {
                    state: "not started".to_owned(),
                });
            };

            let backups = request.backups.iter();
            let messages =
                backups.filter_map(|backup| Some(backup.status.as_ref()?.message.as_str()));
            let reason = messages.collect::<Vec<_>>().join("; ");
            Ok(state_to_observation(
                &request.state.clone(),
                reason,
                request,
            ))
        };

        self.client
            .waiter(options, format!("backup {request_uid}"))
            .wait(poll)
            .await
    }

    /// Deletes a backup of the cluster.
    ///
    /// Calls `DELETE /v1/spectroclusters/{uid}/features/backup/{backupName}/request/{requestUid}`.
    #[delete(
        "/v1/spectroclusters/{uid}/features/backup/{backup}/request/{request_uid}",
        called = "delete"
    )]
    pub async fn delete_backup(
        &self,
        #[of(Backup)] backup: &str,
        request_uid: &str,
    ) -> Result<(), Error>;

    /// Gets the restore history of the cluster. Returns `None` if nothing has been restored to it.
    pub async fn restores(&self) -> Result<Option<Restores>, Error> {
        ignore_not_found(self.restores_of(None).await)
    }

    #[get("/v1/spectroclusters/{uid}/features/restore", called = "restores")]
    async fn restores_of(
        &self,
        #[wire("restoreRequestUid")] request: Option<&str>,
    ) -> Result<Restores, Error>;

    /// Restores a backup of this cluster to the same or another cluster. Returns the request UID to pass to
    /// [`ClusterHandle::wait_restore`] on the destination cluster.
    ///
    /// Calls `POST /v1/spectroclusters/{uid}/features/restore/onDemand`.
    #[post(
        "/v1/spectroclusters/{uid}/features/restore/onDemand",
        called = "restore",
        answer = "uid"
    )]
    pub async fn restore(&self, options: &RestoreOptions) -> Result<String, Error>;

    /// Waits until a restore to this cluster has finished. This does not wait for the restored pods to become ready.
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from Palette, if the operation fails.
    /// [`Timeout`](crate::ErrorKind::Timeout) if the wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if it
    /// is cancelled.
    pub async fn wait_restore(
        &self,
        request_uid: &str,
        options: &WaitOptions,
    ) -> Result<Restore, Error> {
        let poll = || async {
            let found = self.restores_of(Some(request_uid)).await?.status.restores;
            let Some(restore) = found.into_iter().find(|restore| restore.uid == request_uid) else {
                return Ok(Observation::Pending {
                    state: "not started".to_owned(),
                });
            };
            let reason = restore.result.as_ref().map(|result| result.message.clone());
            Ok(state_to_observation(
                &restore.state.clone(),
                reason.unwrap_or_default(),
                restore,
            ))
        };
        self.client
            .waiter(options, format!("restore {request_uid}"))
            .wait(poll)
            .await
    }
}
