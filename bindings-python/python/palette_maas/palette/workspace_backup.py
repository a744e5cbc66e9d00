# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


class WorkspaceBackupConfig(Model):
    """The backup settings of a workspace and the clusters that they apply to. Mirrors `v1WorkspaceBackupConfig`."""

    __slots__ = ()

    @property
    def backup(self) -> palette.BackupConfig | None:
        """The schedule and content of the backups."""
        return self._get("backup")

    @property
    def cluster_uids(self) -> list[str]:
        """The UIDs of the clusters to back up."""
        return self._get("cluster_uids")

    @property
    def include_all_clusters(self) -> bool:
        """Whether to back up all clusters in the workspace."""
        return self._get("include_all_clusters")


class WorkspaceBackupContent(Model):
    """The content and retention of a workspace backup. Mirrors `v1WorkspaceBackupStatusConfig`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The backup's name."""
        return self._get("name")

    @property
    def keep_hours(self) -> float:
        """The retention period of the backup, in hours."""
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
        """Whether the backup includes cluster-scoped resources. Older Palette versions use this instead of
        `include_cluster_resource_mode`.
        """
        return self._get("include_cluster_resources")

    @property
    def namespaces(self) -> list[str]:
        """The namespaces that the backup includes."""
        return self._get("namespaces")


class WorkspaceBackupPolicy(TypedDict):
    """The schedule, content and clusters of a workspace's backups. Mirrors `v1WorkspaceBackupConfigEntity`."""

    backup: palette.BackupPolicy | Mapping[str, Any]
    """The schedule and content of the backups."""
    clusters: NotRequired[str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster | Sequence[str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster]]
    """The UIDs of the clusters to back up."""
    all_clusters: NotRequired[bool]
    """Whether to back up all clusters in the workspace. Default: true if `clusters` is empty."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class WorkspaceBackupRequest(Model):
    """A request to back up a workspace. Mirrors `v1WorkspaceBackupStatusMeta`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """The user or system component that made the request."""
        return self._get("actor")

    @property
    def uid(self) -> str:
        """The UID of the workspace backup request."""
        return self._get("uid")

    @property
    def result(self) -> WorkspaceBackupResult | None:
        """The result of the backup request."""
        return self._get("result")


class WorkspaceBackupResult(Model):
    """The result of a request to back up a workspace. Mirrors `v1WorkspaceClusterBackupConfig`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The backup's name."""
        return self._get("name")

    @property
    def status(self) -> WorkspaceBackupState | None:
        """The current status of the backup."""
        return self._get("status")

    @property
    def time(self) -> datetime | None:
        """When the backup was taken."""
        return self._get("time")

    @property
    def clusters(self) -> list[WorkspaceClusterBackup]:
        """The backup of each cluster in the workspace."""
        return self._get("clusters")

    @property
    def content(self) -> WorkspaceBackupContent | None:
        """The content and retention settings of the workspace backup."""
        return self._get("content")

    @property
    def request_time(self) -> datetime | None:
        """When the backup was requested."""
        return self._get("request_time")


class WorkspaceBackupState(Model):
    """The state of a workspace backup. Mirrors `v1WorkspaceBackupState`."""

    __slots__ = ()

    @property
    def delete_state(self) -> str:
        """The state of the backup's deletion, as a free-form string from Palette."""
        return self._get("delete_state")

    @property
    def state(self) -> str:
        """The state of the backup, as a free-form string from Palette."""
        return self._get("state")


class WorkspaceBackups(Model):
    """The backup schedule and backup history of a workspace. Mirrors `v1WorkspaceBackup`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The backup configuration's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> WorkspaceBackupsSpec:
        """The workspace's backup schedule."""
        return self._get("spec")

    @property
    def status(self) -> WorkspaceBackupsStatus:
        """The workspace's existing backups."""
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


class WorkspaceBackupsSpec(Model):
    """The backup schedule of a workspace. Mirrors `v1WorkspaceBackupSpec`."""

    __slots__ = ()

    @property
    def config(self) -> WorkspaceBackupConfig | None:
        """The schedule, content and clusters of the backups."""
        return self._get("config")

    @property
    def workspace_uid(self) -> str:
        """The UID of the workspace."""
        return self._get("workspace_uid")


class WorkspaceBackupsStatus(Model):
    """The backup history of a workspace. Mirrors `v1WorkspaceBackupStatus`."""

    __slots__ = ()

    @property
    def requests(self) -> list[WorkspaceBackupRequest]:
        """The backup requests and their results."""
        return self._get("requests")


class WorkspaceClusterBackup(Model):
    """The backup of one cluster of a workspace. Mirrors `v1WorkspaceClusterBackupResponse`."""

    __slots__ = ()

    @property
    def backup(self) -> palette.Backup | None:
        """The cluster's backup."""
        return self._get("backup")

    @property
    def backup_uid(self) -> str:
        """The UID of the backup."""
        return self._get("backup_uid")

    @property
    def cluster_name(self) -> str:
        """The name of the cluster that was backed up."""
        return self._get("cluster_name")

    @property
    def cluster_uid(self) -> str:
        """The UID of the cluster that was backed up."""
        return self._get("cluster_uid")
