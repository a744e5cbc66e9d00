# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


class Backup(Model):
    """One backup of a cluster. Mirrors `v1BackupStatusMeta`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the backup."""
        return self._get("name")

    @property
    def status(self) -> BackupStatus | None:
        """The current status of the backup."""
        return self._get("status")

    @property
    def namespaces(self) -> list[str]:
        """The namespaces that the backup includes."""
        return self._get("namespaces")

    @property
    def expiry_date(self) -> datetime | None:
        """When the backup expires and is deleted."""
        return self._get("expiry_date")


class BackupConfig(Model):
    """The content, location and schedule of backups. Mirrors `v1ClusterBackupConfig`."""

    __slots__ = ()

    @property
    def location_name(self) -> str:
        """The name of the backup location."""
        return self._get("location_name")

    @property
    def location_uid(self) -> str:
        """The UID of the backup location."""
        return self._get("location_uid")

    @property
    def name(self) -> str:
        """The backup's name."""
        return self._get("name")

    @property
    def prefix(self) -> str:
        """The prefix for backup names."""
        return self._get("prefix")

    @property
    def keep_hours(self) -> float:
        """The retention period of the backups, in hours."""
        return self._get("keep_hours")

    @property
    def include_all_disks(self) -> bool:
        """Whether the backup includes persistent volumes."""
        return self._get("include_all_disks")

    @property
    def include_cluster_resource_mode(self) -> palette.ClusterResourceMode | None:
        """Which cluster-scoped resources the backup includes."""
        return self._get("include_cluster_resource_mode")

    @property
    def include_cluster_resources(self) -> bool:
        """Whether the backup includes cluster-scoped resources. Superseded by `include_cluster_resource_mode`."""
        return self._get("include_cluster_resources")

    @property
    def location_kind(self) -> str:
        """The type of the backup location, such as `s3` or `minio`."""
        return self._get("location_kind")

    @property
    def namespaces(self) -> list[str]:
        """The namespaces to back up. Empty means all namespaces."""
        return self._get("namespaces")

    @property
    def schedule(self) -> palette.Schedule | None:
        """The backup schedule, as a cron expression."""
        return self._get("schedule")


class BackupContent(Model):
    """The resources that a backup includes. Mirrors `v1BackupStatusConfig`."""

    __slots__ = ()

    @property
    def include_all_disks(self) -> bool:
        """Whether the backup includes persistent volumes."""
        return self._get("include_all_disks")

    @property
    def include_cluster_resource_mode(self) -> palette.ClusterResourceMode | None:
        """Which cluster-scoped resources the backup includes."""
        return self._get("include_cluster_resource_mode")

    @property
    def include_cluster_resources(self) -> bool:
        """Whether the backup includes cluster-scoped resources. Superseded by `include_cluster_resource_mode`."""
        return self._get("include_cluster_resources")

    @property
    def namespaces(self) -> list[str]:
        """The namespaces that the backup includes."""
        return self._get("namespaces")


class BackupLocationReference(Model):
    """A reference to the location where a backup is stored. Mirrors `v1BackupLocationConfig`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the backup location."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """The type of the backup location."""
        return self._get("kind")

    @property
    def uid(self) -> str:
        """The UID of the backup location."""
        return self._get("uid")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class BackupRequest(Model):
    """A backup request and its results. Mirrors `v1ClusterBackupStatusMeta`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """The user or system component that made the request."""
        return self._get("actor")

    @property
    def content(self) -> BackupContent | None:
        """The Kubernetes resources that the backups include."""
        return self._get("content")

    @property
    def location(self) -> BackupLocationReference | None:
        """The location where the backups are stored."""
        return self._get("location")

    @property
    def uid(self) -> str:
        """The UID of the backup request."""
        return self._get("uid")

    @property
    def backups(self) -> list[Backup]:
        """The backups that the request created."""
        return self._get("backups")

    @property
    def restores(self) -> list[RestoreReference]:
        """The restores that were made from these backups."""
        return self._get("restores")

    @property
    def state(self) -> str:
        """The state of the backup request, as a free-form string from Palette."""
        return self._get("state")


class BackupStatus(Model):
    """The status of a backup. Mirrors `v1BackupState`."""

    __slots__ = ()

    @property
    def time(self) -> datetime | None:
        """When the backup was taken."""
        return self._get("time")

    @property
    def delete_state(self) -> str:
        """The state of the backup's deletion, as a free-form string from Palette."""
        return self._get("delete_state")

    @property
    def message(self) -> str:
        """A human-readable message about the backup's status."""
        return self._get("message")

    @property
    def state(self) -> str:
        """The state of the backup, as a free-form string from Palette."""
        return self._get("state")


class Backups(Model):
    """The backup schedule and backup history of a cluster. Mirrors `v1ClusterBackup`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The backup configuration's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> BackupsSpec:
        """The cluster's backup schedule."""
        return self._get("spec")

    @property
    def status(self) -> BackupsStatus:
        """The cluster's existing backups."""
        return self._get("status")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp


class BackupsSpec(Model):
    """The backup schedule of a cluster. Mirrors `v1ClusterBackupSpec`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The UID of the cluster that is backed up."""
        return self._get("cluster_uid")

    @property
    def config(self) -> BackupConfig | None:
        """The schedule and content of the backups."""
        return self._get("config")


class BackupsStatus(Model):
    """The backup history of a cluster. Mirrors `v1ClusterBackupStatus`."""

    __slots__ = ()

    @property
    def requests(self) -> list[BackupRequest]:
        """The backup requests and their results."""
        return self._get("requests")


class Restore(Model):
    """One restore of a backup to a cluster. Mirrors `v1ClusterRestoreStatusMeta`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """The user or system component that made the request."""
        return self._get("actor")

    @property
    def backup_name(self) -> str:
        """The name of the backup that was restored."""
        return self._get("backup_name")

    @property
    def backup_request_uid(self) -> str:
        """The UID of the request that created the backup."""
        return self._get("backup_request_uid")

    @property
    def uid(self) -> str:
        """The UID of the restore request."""
        return self._get("uid")

    @property
    def result(self) -> RestoreResult | None:
        """The result of the restore."""
        return self._get("result")

    @property
    def source(self) -> palette.Reference | None:
        """The cluster that the backup was taken from."""
        return self._get("source")

    @property
    def state(self) -> str:
        """The state of the restore, as a free-form string from Palette."""
        return self._get("state")


class RestoreReference(Model):
    """A reference to a restore that was made from a backup. Mirrors `v1BackupRestoreStatusMeta`."""

    __slots__ = ()

    @property
    def backup_name(self) -> str:
        """The name of the backup that was restored."""
        return self._get("backup_name")

    @property
    def cluster(self) -> palette.Reference | None:
        """The cluster that the backup was restored to."""
        return self._get("cluster")

    @property
    def state(self) -> str:
        """The state of the restore, as a free-form string from Palette."""
        return self._get("state")


class RestoreResult(Model):
    """The result of a restore. Mirrors `v1RestoreStatusMeta`."""

    __slots__ = ()

    @property
    def is_succeeded(self) -> bool:
        """Whether the restore succeeded."""
        return self._get("is_succeeded")

    @property
    def message(self) -> str:
        """A human-readable message about the restore's result."""
        return self._get("message")

    @property
    def time(self) -> datetime | None:
        """When the restore ran."""
        return self._get("time")


class Restores(Model):
    """The restore history of a cluster. Mirrors `v1ClusterRestore`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The restore history's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> RestoresSpec:
        """Identifies the cluster that the backups were restored to."""
        return self._get("spec")

    @property
    def status(self) -> RestoresStatus:
        """The cluster's restore operations and their results."""
        return self._get("status")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp


class RestoresSpec(Model):
    """Identifies the cluster that backups were restored to. Mirrors `v1ClusterRestoreSpec`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The UID of the cluster that the restores belong to."""
        return self._get("cluster_uid")


class RestoresStatus(Model):
    """The list of restores to a cluster. Mirrors `v1ClusterRestoreStatus`."""

    __slots__ = ()

    @property
    def restores(self) -> list[Restore]:
        """The cluster's restore operations and their results."""
        return self._get("restores")
