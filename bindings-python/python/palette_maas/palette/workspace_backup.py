# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from .. import palette
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict


class WorkspaceBackupConfig(Model):
    """Which clusters of a workspace are backed up, and how. Mirrors `v1WorkspaceBackupConfig`."""

    __slots__ = ()

    @property
    def backup(self) -> palette.BackupConfig | None:
        """When, and what the backups hold."""
        return self._get("backup")

    @property
    def cluster_uids(self) -> list[str]:
        """The clusters' uids."""
        return self._get("cluster_uids")

    @property
    def include_all_clusters(self) -> bool:
        """Whether all clusters are meant."""
        return self._get("include_all_clusters")


class WorkspaceBackupContent(Model):
    """What a backup of a workspace holds. Mirrors `v1WorkspaceBackupStatusConfig`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The backup's name."""
        return self._get("name")

    @property
    def keep_hours(self) -> float:
        """How long it is kept, in hours."""
        return self._get("keep_hours")

    @property
    def include_all_disks(self) -> bool:
        """Whether disks are included."""
        return self._get("include_all_disks")

    @property
    def include_cluster_resource_mode(self) -> palette.ClusterResourceMode | None:
        """Which cluster-wide resources are included."""
        return self._get("include_cluster_resource_mode")

    @property
    def include_cluster_resources(self) -> bool:
        """Whether cluster-wide resources are included; older versions say so."""
        return self._get("include_cluster_resources")

    @property
    def namespaces(self) -> list[str]:
        """The namespaces."""
        return self._get("namespaces")


class WorkspaceBackupPolicy(TypedDict):
    """When and what to back up of a workspace. Mirrors `v1WorkspaceBackupConfigEntity`."""

    backup: palette.BackupPolicy | Mapping[str, Any]
    """When, and what the backups hold."""
    clusters: NotRequired[str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster | Sequence[str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster]]
    """The clusters' uids."""
    all_clusters: NotRequired[bool]
    """Whether all clusters of the workspace are meant. By default they are if none is named."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class WorkspaceBackupRequest(Model):
    """A request for backups of a workspace. Mirrors `v1WorkspaceBackupStatusMeta`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """Who asked for it."""
        return self._get("actor")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")

    @property
    def result(self) -> WorkspaceBackupResult | None:
        """What came of it."""
        return self._get("result")


class WorkspaceBackupResult(Model):
    """What came of a request for backups of a workspace. Mirrors `v1WorkspaceClusterBackupConfig`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The backup's name."""
        return self._get("name")

    @property
    def status(self) -> WorkspaceBackupState | None:
        """Where it is."""
        return self._get("status")

    @property
    def time(self) -> datetime | None:
        """When it was made."""
        return self._get("time")

    @property
    def clusters(self) -> list[WorkspaceClusterBackup]:
        """The backup of each cluster."""
        return self._get("clusters")

    @property
    def content(self) -> WorkspaceBackupContent | None:
        """What it holds."""
        return self._get("content")

    @property
    def request_time(self) -> datetime | None:
        """When it was asked for."""
        return self._get("request_time")


class WorkspaceBackupState(Model):
    """Where a backup of a workspace is. Mirrors `v1WorkspaceBackupState`."""

    __slots__ = ()

    @property
    def delete_state(self) -> str:
        """Where its deletion is; a free word."""
        return self._get("delete_state")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class WorkspaceBackups(Model):
    """The backups of a workspace. Mirrors `v1WorkspaceBackup`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> WorkspaceBackupsSpec:
        """When backups are made by themselves."""
        return self._get("spec")

    @property
    def status(self) -> WorkspaceBackupsStatus:
        """The backups that there are."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class WorkspaceBackupsSpec(Model):
    """When backups of a workspace are made by themselves. Mirrors `v1WorkspaceBackupSpec`."""

    __slots__ = ()

    @property
    def config(self) -> WorkspaceBackupConfig | None:
        """When, and what they hold."""
        return self._get("config")

    @property
    def workspace_uid(self) -> str:
        """The workspace's uid."""
        return self._get("workspace_uid")


class WorkspaceBackupsStatus(Model):
    """The backups of a workspace that there are. Mirrors `v1WorkspaceBackupStatus`."""

    __slots__ = ()

    @property
    def requests(self) -> list[WorkspaceBackupRequest]:
        """Each request for backups."""
        return self._get("requests")


class WorkspaceClusterBackup(Model):
    """The backup of one cluster of a workspace. Mirrors `v1WorkspaceClusterBackupResponse`."""

    __slots__ = ()

    @property
    def backup(self) -> palette.Backup | None:
        """The backup."""
        return self._get("backup")

    @property
    def backup_uid(self) -> str:
        """The backup's uid."""
        return self._get("backup_uid")

    @property
    def cluster_name(self) -> str:
        """The cluster's name."""
        return self._get("cluster_name")

    @property
    def cluster_uid(self) -> str:
        """The cluster's uid."""
        return self._get("cluster_uid")
