# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .. import palette
from .._model import Model, other_name


class Backup(Model):
    """A backup. Mirrors `v1BackupStatusMeta`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def status(self) -> BackupStatus | None:
        """Where it is."""
        return self._get("status")

    @property
    def namespaces(self) -> list[str]:
        """The namespaces that it holds."""
        return self._get("namespaces")

    @property
    def expiry_date(self) -> datetime | None:
        """When it is deleted."""
        return self._get("expiry_date")


class BackupConfig(Model):
    """What a backup holds, and when it is made by itself. Mirrors `v1ClusterBackupConfig`."""

    __slots__ = ()

    @property
    def location_name(self) -> str:
        """The location's name."""
        return self._get("location_name")

    @property
    def location_uid(self) -> str:
        """Where they are stored."""
        return self._get("location_uid")

    @property
    def name(self) -> str:
        """The backup's name."""
        return self._get("name")

    @property
    def prefix(self) -> str:
        """The prefix of the backups' names."""
        return self._get("prefix")

    @property
    def keep_hours(self) -> float:
        """How long they are kept, in hours."""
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
        """Whether cluster-wide resources are included; older than the mode."""
        return self._get("include_cluster_resources")

    @property
    def location_kind(self) -> str:
        """The location's kind, e.g. `s3` or `minio`."""
        return self._get("location_kind")

    @property
    def namespaces(self) -> list[str]:
        """The namespaces; all if there are none."""
        return self._get("namespaces")

    @property
    def schedule(self) -> palette.Schedule | None:
        """When, in cron's syntax."""
        return self._get("schedule")


class BackupContent(Model):
    """What a backup holds. Mirrors `v1BackupStatusConfig`."""

    __slots__ = ()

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
        """Whether cluster-wide resources are included; older than the mode."""
        return self._get("include_cluster_resources")

    @property
    def namespaces(self) -> list[str]:
        """The namespaces."""
        return self._get("namespaces")


class BackupLocationReference(Model):
    """Where a backup is stored. Mirrors `v1BackupLocationConfig`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """The kind."""
        return self._get("kind")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class BackupRequest(Model):
    """A request for backups, and what came of it. Mirrors `v1ClusterBackupStatusMeta`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """Who asked for it."""
        return self._get("actor")

    @property
    def content(self) -> BackupContent | None:
        """What they hold."""
        return self._get("content")

    @property
    def location(self) -> BackupLocationReference | None:
        """Where they are stored."""
        return self._get("location")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")

    @property
    def backups(self) -> list[Backup]:
        """The backups."""
        return self._get("backups")

    @property
    def restores(self) -> list[RestoreReference]:
        """What was restored of them."""
        return self._get("restores")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class BackupStatus(Model):
    """Where a backup is. Mirrors `v1BackupState`."""

    __slots__ = ()

    @property
    def time(self) -> datetime | None:
        """When it was made."""
        return self._get("time")

    @property
    def delete_state(self) -> str:
        """Where its deletion is; a free word."""
        return self._get("delete_state")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class Backups(Model):
    """The backups of a cluster. Mirrors `v1ClusterBackup`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> BackupsSpec:
        """When backups are made by themselves."""
        return self._get("spec")

    @property
    def status(self) -> BackupsStatus:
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


class BackupsSpec(Model):
    """When backups are made by themselves. Mirrors `v1ClusterBackupSpec`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The cluster's uid."""
        return self._get("cluster_uid")

    @property
    def config(self) -> BackupConfig | None:
        """What is made, and when."""
        return self._get("config")


class BackupsStatus(Model):
    """The backups that there are. Mirrors `v1ClusterBackupStatus`."""

    __slots__ = ()

    @property
    def requests(self) -> list[BackupRequest]:
        """The requests for backups, with what came of them."""
        return self._get("requests")


class Restore(Model):
    """Something that was restored to a cluster. Mirrors `v1ClusterRestoreStatusMeta`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """Who asked for it."""
        return self._get("actor")

    @property
    def backup_name(self) -> str:
        """The backup's name."""
        return self._get("backup_name")

    @property
    def backup_request_uid(self) -> str:
        """The uid of the request that made the backup."""
        return self._get("backup_request_uid")

    @property
    def uid(self) -> str:
        """The uid of the request."""
        return self._get("uid")

    @property
    def result(self) -> RestoreResult | None:
        """How it ended."""
        return self._get("result")

    @property
    def source(self) -> palette.Reference | None:
        """The cluster that the backup was made of."""
        return self._get("source")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class RestoreReference(Model):
    """Something that was restored of a backup. Mirrors `v1BackupRestoreStatusMeta`."""

    __slots__ = ()

    @property
    def backup_name(self) -> str:
        """The backup's name."""
        return self._get("backup_name")

    @property
    def cluster(self) -> palette.Reference | None:
        """The cluster that it was restored to."""
        return self._get("cluster")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class RestoreResult(Model):
    """How a restore ended. Mirrors `v1RestoreStatusMeta`."""

    __slots__ = ()

    @property
    def is_succeeded(self) -> bool:
        """Whether it succeeded."""
        return self._get("is_succeeded")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def time(self) -> datetime | None:
        """When."""
        return self._get("time")


class Restores(Model):
    """What was restored to a cluster. Mirrors `v1ClusterRestore`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> RestoresSpec:
        """The cluster."""
        return self._get("spec")

    @property
    def status(self) -> RestoresStatus:
        """What was restored."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class RestoresSpec(Model):
    """The cluster that something was restored to. Mirrors `v1ClusterRestoreSpec`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The cluster's uid."""
        return self._get("cluster_uid")


class RestoresStatus(Model):
    """What was restored to a cluster. Mirrors `v1ClusterRestoreStatus`."""

    __slots__ = ()

    @property
    def restores(self) -> list[Restore]:
        """What was restored."""
        return self._get("restores")
