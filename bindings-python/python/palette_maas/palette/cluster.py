# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, Handle, checked
from .._model import Model, other_name
from .._native import ANY, List, Secret, WaitProgress
from .._pages import AsyncPages, Pages


ApplyAction = Literal["DownloadAndInstall", "DownloadAndInstallLater"]
"""When a change of profiles is carried out. Mirrors `v1SpcApplySettings.actionType`.

A newer server may know more of them.

* `DownloadAndInstall`: At once.
* `DownloadAndInstallLater`: When it is asked for.
"""


ClusterState = Literal["Pending", "Provisioning", "Running", "Deleting", "Deleted", "Error", "Importing", "Unknown"]
"""Where a cluster is. Mirrors `v1ClusterState`.

Running does not mean healthy: that is in the overview's `Health`.

A newer server may know more of them.

* `Pending`: Accepted; also while its gateway is busy.
* `Provisioning`: Being provisioned.
* `Running`: Provisioned.
* `Deleting`: Being deleted.
* `Deleted`: Deleted; the record stays for a while.
* `Error`: Failed.
* `Importing`: Being imported.
* `Unknown`: Its agent does not report.
"""


ClusterType = Literal["PureManage", "PureAttach", "AlloyMonitor", "AlloyAssist", "AlloyExtend"]
"""Who manages a cluster. Mirrors `v1ClusterType` and, when read, the `Alloy…` values.

A newer server may know more of them.

* `PureManage`: Palette made it.
* `PureAttach`: Palette was attached to it.
* `AlloyMonitor`: Imported, watched only.
* `AlloyAssist`: Imported, with add-ons.
* `AlloyExtend`: Imported, fully managed.
"""


class AddOnService(Model):
    """A service of an add-on. Mirrors `v1SpectroClusterAddOnService`."""

    __slots__ = ()

    @property
    def endpoint(self) -> str:
        """The address."""
        return self._get("endpoint")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")


class ApiEndpoint(Model):
    """Where an API server is. Mirrors `v1APIEndpoint`."""

    __slots__ = ()

    @property
    def host(self) -> str:
        """The host."""
        return self._get("host")

    @property
    def port(self) -> int:
        """The port."""
        return self._get("port")


class ApplyStatus(Model):
    """Whether a change of profiles waits. Mirrors `v1SpcApply`."""

    __slots__ = ()

    @property
    def action_type(self) -> ApplyAction | None:
        """When it is carried out."""
        return self._get("action_type")

    @property
    def can_be_applied(self) -> bool:
        """Whether it can be carried out."""
        return self._get("can_be_applied")

    @property
    def patch_applied_time(self) -> datetime | None:
        """When it was last carried out."""
        return self._get("patch_applied_time")

    @property
    def last_modified_time(self) -> datetime | None:
        """When it last changed."""
        return self._get("last_modified_time")

    @property
    def crd_digest(self) -> str:
        """The digest of its definitions."""
        return self._get("crd_digest")

    @property
    def spc_hash(self) -> str:
        """The digest of all profiles."""
        return self._get("spc_hash")

    @property
    def spc_infra_hash(self) -> str:
        """The digest of the infrastructure's profile."""
        return self._get("spc_infra_hash")


class Cluster(Model):
    """A cluster. Mirrors `v1SpectroCluster`."""

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """Name, uid, labels; the gateway is the annotation `overlordUid`."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterSpec:
        """What it is to be."""
        return self._get("spec")

    @property
    def status(self) -> ClusterStatus | None:
        """How it is; for a moment after the creation there is none."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ClusterProfileStatusSummary(Model):
    """What is to be known of a cluster's profiles. Mirrors `v1ProfileStatus`."""

    __slots__ = ()

    @property
    def has_user_macros(self) -> bool:
        """Whether its values hold macros of the user."""
        return self._get("has_user_macros")


class ClusterSpec(Model):
    """What a cluster is to be. Mirrors `v1SpectroClusterSpec`."""

    __slots__ = ()

    @property
    def cloud_config_ref(self) -> palette.Reference | None:
        """The cloud configuration."""
        return self._get("cloud_config_ref")

    @property
    def cloud_type(self) -> str:
        """The cloud, here `maas`."""
        return self._get("cloud_type")

    @property
    def cluster_type(self) -> ClusterType | None:
        """Who manages it."""
        return self._get("cluster_type")

    @property
    def profiles(self) -> list[palette.ClusterProfileTemplate]:
        """The attached profiles, as they were when they were attached."""
        return self._get("profiles")

    @property
    def cluster_config(self) -> palette.ClusterConfig:
        """How it is managed: patches, time zone, location, resources."""
        return self._get("cluster_config")

    @property
    def template(self) -> TemplateReference | None:
        """The cluster template that it is made of."""
        return self._get("template")


class ClusterStatus(Model):
    """How a cluster is. Mirrors `v1SpectroClusterStatus`."""

    __slots__ = ()

    @property
    def state(self) -> ClusterState | None:
        """Where it is."""
        return self._get("state")

    @property
    def conditions(self) -> list[palette.Condition]:
        """The steps of its provisioning."""
        return self._get("conditions")

    @property
    def packs(self) -> list[PackStatus]:
        """The state of each pack."""
        return self._get("packs")

    @property
    def api_endpoints(self) -> list[ApiEndpoint]:
        """Where its API server is."""
        return self._get("api_endpoints")

    @property
    def repave(self) -> RepaveSummary | None:
        """Whether a repave waits for approval."""
        return self._get("repave")

    @property
    def spc_apply(self) -> ApplyStatus | None:
        """Whether a change of profiles waits to be carried out."""
        return self._get("spc_apply")

    @property
    def services(self) -> list[LoadBalancerService]:
        """Addresses of its services."""
        return self._get("services")

    @property
    def upgrades(self) -> list[Upgrade]:
        """Past upgrades."""
        return self._get("upgrades")

    @property
    def abort_timestamp(self) -> datetime | None:
        """When its creation was aborted."""
        return self._get("abort_timestamp")

    @property
    def add_on_services(self) -> list[AddOnService]:
        """Services of its add-ons."""
        return self._get("add_on_services")

    @property
    def import_status(self) -> palette.ClusterImport | None:
        """How far its import is."""
        return self._get("import_status")

    @property
    def fips(self) -> palette.ClusterFips | None:
        """Whether it follows FIPS."""
        return self._get("fips")

    @property
    def location(self) -> palette.ClusterLocation | None:
        """Where it stands."""
        return self._get("location")

    @property
    def profile_status(self) -> ClusterProfileStatusSummary | None:
        """What is to be known of its profiles."""
        return self._get("profile_status")

    @property
    def virtual_clusters(self) -> palette.VirtualClusters | None:
        """Virtual clusters on it, or the cluster that it runs on."""
        return self._get("virtual_clusters")


class LoadBalancerService(Model):
    """The address of a service. Mirrors `v1LoadBalancerService`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def host(self) -> str:
        """The host or address."""
        return self._get("host")

    @property
    def ports(self) -> list[ServicePort]:
        """The ports."""
        return self._get("ports")


class PackManifestStatus(Model):
    """The state of a manifest of a pack. Mirrors `v1ClusterPackManifestStatus`."""

    __slots__ = ()

    @property
    def condition(self) -> palette.Condition | None:
        """How it is."""
        return self._get("condition")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class PackStatus(Model):
    """The state of a pack on a cluster. Mirrors `v1ClusterPackStatus`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The pack."""
        return self._get("name")

    @property
    def version(self) -> str:
        """Its version."""
        return self._get("version")

    @property
    def profile_uid(self) -> str:
        """The profile that it belongs to."""
        return self._get("profile_uid")

    @property
    def kind(self) -> str:
        """Its kind."""
        return self._get("kind")

    @property
    def condition(self) -> palette.Condition | None:
        """Whether it is ready."""
        return self._get("condition")

    @property
    def start_time(self) -> datetime | None:
        """When its installation began."""
        return self._get("start_time")

    @property
    def end_time(self) -> datetime | None:
        """When its installation ended."""
        return self._get("end_time")

    @property
    def services(self) -> list[LoadBalancerService]:
        """Addresses of its services."""
        return self._get("services")

    @property
    def manifests(self) -> list[PackManifestStatus]:
        """The state of its manifests."""
        return self._get("manifests")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class RepaveSummary(Model):
    """Whether a repave waits. Mirrors `v1ClusterRepaveStatus`."""

    __slots__ = ()

    @property
    def state(self) -> palette.RepaveState | None:
        """Where it is."""
        return self._get("state")


class ServicePort(Model):
    """A port. Mirrors `v1ServicePort`."""

    __slots__ = ()

    @property
    def port(self) -> int:
        """The number."""
        return self._get("port")

    @property
    def protocol(self) -> str:
        """The protocol."""
        return self._get("protocol")


class TemplateReference(Model):
    """The cluster template that a cluster is made of. Mirrors `v1SpectroClusterTemplateRef`."""

    __slots__ = ()

    @property
    def project_uid(self) -> str:
        """The project's uid."""
        return self._get("project_uid")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class Upgrade(Model):
    """A past upgrade. Mirrors `v1Upgrades`."""

    __slots__ = ()

    @property
    def reason(self) -> list[str]:
        """Why."""
        return self._get("reason")

    @property
    def timestamp(self) -> datetime | None:
        """When."""
        return self._get("timestamp")


class ClusterHandle(Handle):
    """One cluster, by its uid."""

    __slots__ = ()

    _definition = "ClusterHandle"

    @property
    def uid(self) -> str:
        """The key of the `Cluster`."""
        return self._keys["uid"]

    @checked
    def backups(self, *, timeout: float | timedelta | None = None) -> palette.Backups | None:
        """The cluster's backups, and when they are made by themselves; nothing if there never was one.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterHandle.backups", {"uid": self.uid}, timeout)

    @checked
    def set_backup_policy(
        self,
        *,
        location_uid: str | palette.BackupLocation,
        prefix: str | None = None,
        name: str | None = None,
        location_name: str | None = None,
        location_kind: str | None = None,
        schedule: str | None = None,
        keep_hours: int | None = None,
        include_all_disks: bool | None = None,
        cluster_resources: palette.ClusterResourceMode | None = None,
        namespaces: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says when backups are made by themselves, and what they hold.

        Args:
            location_uid: Where they are stored.
            prefix: The prefix of the backups' names.
            name: The backup's name.
            location_name: The location's name.
            location_kind: The location's kind, e.g. `s3` or `minio`.
            schedule: When, in cron's syntax.
            keep_hours: How long they are kept, in hours.
            include_all_disks: Whether disks are included.
            cluster_resources: Which cluster-wide resources are included.
            namespaces: The namespaces; all if there are none.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("ClusterHandle.set_backup_policy", {
            "uid": self.uid,
            "prefix": prefix,
            "name": name,
            "location_uid": location_uid,
            "location_name": location_name,
            "location_kind": location_kind,
            "schedule": schedule,
            "keep_hours": keep_hours,
            "include_all_disks": include_all_disks,
            "cluster_resources": cluster_resources,
            "namespaces": namespaces,
            "extra": extra,
        }, timeout)

    @checked
    def remove_backup_policy(self, *, timeout: float | timedelta | None = None) -> None:
        """Makes no more backups by itself. Those that there are stay.

        Mirrors `DELETE /v1/spectroclusters/{uid}/features/backup`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup.
        """
        self._client.invoke("ClusterHandle.remove_backup_policy", {"uid": self.uid}, timeout)

    @checked
    def back_up(
        self,
        *,
        location_uid: str | palette.BackupLocation,
        prefix: str | None = None,
        name: str | None = None,
        location_name: str | None = None,
        location_kind: str | None = None,
        schedule: str | None = None,
        keep_hours: int | None = None,
        include_all_disks: bool | None = None,
        cluster_resources: palette.ClusterResourceMode | None = None,
        namespaces: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Makes a backup now and returns the request's uid for `ClusterHandle.wait_backup`.

        Mirrors `POST /v1/spectroclusters/{uid}/features/backup/onDemand`.

        Args:
            location_uid: Where they are stored.
            prefix: The prefix of the backups' names.
            name: The backup's name.
            location_name: The location's name.
            location_kind: The location's kind, e.g. `s3` or `minio`.
            schedule: When, in cron's syntax.
            keep_hours: How long they are kept, in hours.
            include_all_disks: Whether disks are included.
            cluster_resources: Which cluster-wide resources are included.
            namespaces: The namespaces; all if there are none.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup.
        """
        return self._client.invoke("ClusterHandle.back_up", {
            "uid": self.uid,
            "prefix": prefix,
            "name": name,
            "location_uid": location_uid,
            "location_name": location_name,
            "location_kind": location_kind,
            "schedule": schedule,
            "keep_hours": keep_hours,
            "include_all_disks": include_all_disks,
            "cluster_resources": cluster_resources,
            "namespaces": namespaces,
            "extra": extra,
        }, timeout)

    @checked
    def wait_backup(
        self,
        request_uid: str,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.BackupRequest:
        """Waits until a backup that was asked for is made.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        return self._client.invoke("ClusterHandle.wait_backup", {
            "uid": self.uid,
            "request_uid": request_uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def delete_backup(
        self,
        backup: str | palette.Backup,
        request_uid: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a backup.

        Mirrors `DELETE /v1/spectroclusters/{uid}/features/backup/{backupName}/request/{requestUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup.
        """
        self._client.invoke("ClusterHandle.delete_backup", {
            "uid": self.uid,
            "backup": backup,
            "request_uid": request_uid,
        }, timeout)

    @checked
    def restores(self, *, timeout: float | timedelta | None = None) -> palette.Restores | None:
        """What was restored to this cluster; nothing if nothing ever was.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterHandle.restores", {"uid": self.uid}, timeout)

    @checked
    def restore(
        self,
        *,
        backup_name: str,
        backup_request_uid: str,
        cluster_uid: str | Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
        cluster_resources: palette.ClusterResourceMode | None = None,
        namespaces: str | Sequence[str] | None = None,
        preserve_node_ports: bool | None = None,
        restore_pvs: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Restores a backup of this cluster, here or elsewhere, and returns the request's uid for
        `ClusterHandle.wait_restore` of the cluster that it is restored to.

        Mirrors `POST /v1/spectroclusters/{uid}/features/restore/onDemand`.

        Args:
            backup_name: The backup's name.
            backup_request_uid: The uid of the request that made the backup.
            cluster_uid: The cluster to restore to.
            cluster_resources: Which cluster-wide resources are restored.
            namespaces: The namespaces to restore; all if there are none.
            preserve_node_ports: Whether services keep their node ports.
            restore_pvs: Whether disks are restored.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup.
        """
        return self._client.invoke("ClusterHandle.restore", {
            "uid": self.uid,
            "backup_name": backup_name,
            "backup_request_uid": backup_request_uid,
            "cluster_uid": cluster_uid,
            "cluster_resources": cluster_resources,
            "namespaces": namespaces,
            "preserve_node_ports": preserve_node_ports,
            "restore_pvs": restore_pvs,
            "extra": extra,
        }, timeout)

    @checked
    def wait_restore(
        self,
        request_uid: str,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.Restore:
        """Waits until a backup is restored to this cluster.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        return self._client.invoke("ClusterHandle.wait_restore", {
            "uid": self.uid,
            "request_uid": request_uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> Cluster:
        """The cluster.

        Mirrors `GET /v1/spectroclusters/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return self._client.invoke("ClusterHandle.get", {"uid": self.uid}, timeout)

    @checked
    def state(self, *, timeout: float | timedelta | None = None) -> ClusterState | None:
        """Where the cluster is, alone: the cheapest request. Nothing for a moment after the creation.

        Mirrors `GET /v1/spectroclusters/{uid}/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return self._client.invoke("ClusterHandle.state", {"uid": self.uid}, timeout)

    @checked
    def summary(self, *, timeout: float | timedelta | None = None) -> palette.ClusterOverview:
        """The cluster at a glance, without its health.

        Mirrors `GET /v1/dashboard/spectroclusters/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return self._client.invoke("ClusterHandle.summary", {"uid": self.uid}, timeout)

    @checked
    def overview(self, *, timeout: float | timedelta | None = None) -> palette.ClusterOverview:
        """The cluster at a glance, with its health.

        Mirrors `GET /v1/dashboard/spectroclusters/{uid}/overview`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return self._client.invoke("ClusterHandle.overview", {"uid": self.uid}, timeout)

    @checked
    def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the cluster and releases its machines; see `ClusterHandle.wait_deleted`. Its gateway must run.

        The same call aborts a cluster that is still being provisioned.

        Mirrors `DELETE /v1/spectroclusters/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        self._client.invoke("ClusterHandle.delete", {"uid": self.uid}, timeout)

    @checked
    def force_delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Forgets a cluster whose deletion is stuck. Machines and addresses stay behind and have to be cleaned by hand.

        The server allows it after 15 minutes in `Deleting`.

        Mirrors `DELETE /v1/spectroclusters/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` or `BadRequestError` if it is too early.
        """
        self._client.invoke("ClusterHandle.force_delete", {"uid": self.uid}, timeout)

    @checked
    def certificates(self, *, timeout: float | timedelta | None = None) -> list[palette.NodeCertificates]:
        """The certificates of the control plane, by node.

        Mirrors `GET /v1/spectroclusters/{uid}/k8certificates`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such certificate.
        """
        return self._client.invoke("ClusterHandle.certificates", {"uid": self.uid}, timeout)

    @checked
    def renew_certificates(self, *, timeout: float | timedelta | None = None) -> None:
        """Renews the certificates of the control plane, node after node.

        Mirrors `PATCH /v1/spectroclusters/{uid}/k8certificates/renew`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such certificate.
        """
        self._client.invoke("ClusterHandle.renew_certificates", {"uid": self.uid}, timeout)

    @checked
    def wait_running_and_healthy(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.ClusterOverview:
        """Waits until the cluster is running and healthy, which is not the same moment.

        Conditions that are not yet true are reported as progress: Palette tries for ever, and a failed step may
        heal. A repave that waits for approval ends the wait, since nothing happens until
        `ClusterHandle.approve_repave`.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `FailedStateError` with the server's reason (an error, a deletion, a repave that waits for approval),
                `TimeoutError`, `CancelledError`, and as any call.
        """
        return self._client.invoke("ClusterHandle.wait_running_and_healthy", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def wait_deleted(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> None:
        """Waits until the cluster is gone: its state is `Deleted`, or the server no longer knows it.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        self._client.invoke("ClusterHandle.wait_deleted", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def import_manifest(self, *, timeout: float | timedelta | None = None) -> bytes:
        """What to apply to a cluster (`kubectl apply -f`) that is to be imported: YAML with secrets in it.

        Mirrors `GET /v1/spectroclusters/{uid}/import/manifest`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return self._client.invoke("ClusterHandle.import_manifest", {"uid": self.uid}, timeout)

    @checked
    def manage_imported(self, *, timeout: float | timedelta | None = None) -> None:
        """Has Palette manage an imported cluster that it only watched.

        Mirrors `PATCH /v1/spectroclusters/{uid}/import/upgrade`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.manage_imported", {"uid": self.uid}, timeout)

    @checked
    def notifications(
        self,
        *,
        is_done: bool = ANY,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[palette.Notification]:
        """What waits for a decision on this cluster, page by page. A gateway's notifications are those of the cluster
        that it runs on.

        Mirrors `GET /v1/notifications/{objectKind}/{objectUid}`.

        Args:
            is_done: Settled ones, or those that wait. By default both.
            filters: A condition like `type=NotificationPackUpdate`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.creationTimestamp=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        return Pages(self._client, "ClusterHandle.notifications", {
            "uid": self.uid,
            "is_done": is_done,
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def update_metadata(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes name, labels and annotations. To change one of them see `ClusterHandle.set_tags` and
        `ClusterHandle.set_description`.

        Mirrors `PATCH /v1/spectroclusters/{uid}/metadata`.

        Args:
            name: The name.
            annotations: All annotations, among them `description`. An empty map takes them away.
            labels: All labels; the console shows them as tags. An empty map takes them away.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.update_metadata", {
            "uid": self.uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "extra": extra,
        }, timeout)

    @checked
    def set_tags(self, tags: str | Sequence[str], *, timeout: float | timedelta | None = None) -> None:
        """Makes these the cluster's tags: `key:value`, or `key` alone.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("ClusterHandle.set_tags", {"uid": self.uid, "tags": tags}, timeout)

    @checked
    def set_description(self, text: str, *, timeout: float | timedelta | None = None) -> None:
        """Sets the cluster's description.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("ClusterHandle.set_description", {"uid": self.uid, "text": text}, timeout)

    @checked
    def set_meta_attribute(self, text: str, *, timeout: float | timedelta | None = None) -> None:
        """Sets the free text about the cluster.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/clusterMetaAttribute`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.set_meta_attribute", {"uid": self.uid, "text": text}, timeout)

    @checked
    def set_location(
        self,
        *,
        country_code: str | None = None,
        country_name: str | None = None,
        region_code: str | None = None,
        region_name: str | None = None,
        latitude: float | None = None,
        longitude: float | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says where the cluster stands.

        Mirrors `PUT /v1/spectroclusters/{uid}/location`.

        Args:
            country_code: The country's code.
            country_name: The country's name.
            region_code: The region's code.
            region_name: The region's name.
            latitude: The latitude, in degrees.
            longitude: The longitude, in degrees.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.set_location", {
            "uid": self.uid,
            "country_code": country_code,
            "country_name": country_name,
            "region_code": region_code,
            "region_name": region_name,
            "latitude": latitude,
            "longitude": longitude,
            "extra": extra,
        }, timeout)

    @checked
    def set_timezone(self, timezone: str, *, timeout: float | timedelta | None = None) -> None:
        """Sets the time zone of all schedules, e.g. `Europe/Berlin`.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/timezone`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.set_timezone", {"uid": self.uid, "timezone": timezone}, timeout)

    @checked
    def set_os_patch_policy(
        self,
        *,
        on_boot: bool = False,
        reboot_if_required: bool = False,
        schedule: str | None = None,
        once_after: datetime | str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says when the nodes' operating system is patched: by a schedule, at the first boot, or once.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/osPatch`.

        Args:
            on_boot: When a node first boots.
            reboot_if_required: Whether to boot again if a patch asks for it.
            schedule: When, in cron's syntax.
            once_after: Once, after this time.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.set_os_patch_policy", {
            "uid": self.uid,
            "on_boot": on_boot,
            "reboot_if_required": reboot_if_required,
            "schedule": schedule,
            "once_after": once_after,
            "extra": extra,
        }, timeout)

    @checked
    def set_host_cluster(
        self,
        *,
        enabled: bool = False,
        endpoint_type: palette.HostEndpointType | None = None,
        ingress_host: str | None = None,
        ingress_port: int | None = None,
        external_ips: str | Sequence[str] | None = None,
        external_traffic_policy: str | None = None,
        source_ranges: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says whether virtual clusters may run on it, and how they are reached.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/hostCluster`.

        Args:
            enabled: Whether they may.
            endpoint_type: How they are reached.
            ingress_host: The ingress's host.
            ingress_port: The ingress's port.
            external_ips: The load balancer's external addresses.
            external_traffic_policy: The load balancer's traffic policy.
            source_ranges: The networks (CIDR) that may reach the load balancer.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.set_host_cluster", {
            "uid": self.uid,
            "enabled": enabled,
            "endpoint_type": endpoint_type,
            "ingress_host": ingress_host,
            "ingress_port": ingress_port,
            "external_ips": external_ips,
            "external_traffic_policy": external_traffic_policy,
            "source_ranges": source_ranges,
            "extra": extra,
        }, timeout)

    @checked
    def set_paused(self, paused: bool, *, timeout: float | timedelta | None = None) -> None:
        """Has Palette leave the cluster alone, or take care of it again. For virtual clusters.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/lifecycleConfig`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.set_paused", {"uid": self.uid, "paused": paused}, timeout)

    @checked
    def set_control_plane_health_check_timeout(
        self,
        duration: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Sets how long a control-plane node may be unready before it is replaced, e.g. `10m`.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/controlPlaneHealthCheckTimeout`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.set_control_plane_health_check_timeout", {
            "uid": self.uid,
            "duration": duration,
        }, timeout)

    @checked
    def set_component_upgrades(
        self,
        upgrades: palette.ComponentUpgrades,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says whether Palette's own components on the cluster are updated by themselves.

        Mirrors `POST /v1/spectroclusters/{uid}/upgrade/settings`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.set_component_upgrades", {"uid": self.uid, "upgrades": upgrades}, timeout)

    @checked
    def events(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[palette.Event]:
        """The cluster's events, page by page; the server keeps the last 1000.

        Mirrors `GET /v1/events/components/spectrocluster/{uid}`. A gateway's events are those of the cluster that it
        runs on.

        Args:
            filters: A condition like `severity=Error`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.creationTimestamp=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such event.
        """
        return Pages(self._client, "ClusterHandle.events", {
            "uid": self.uid,
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def follow_events(self, *, timeout: float | timedelta | None = None) -> Pages[palette.Event]:
        """The cluster's events, the oldest first, and then each as it happens, without end. Each comes once.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As any call, in place of an element; then the stream has ended.
        """
        return Pages(self._client, "ClusterHandle.follow_events", {"uid": self.uid}, timeout)

    @checked
    def admin_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """The administrator's kubeconfig. Mirrors `GET /v1/spectroclusters/{uid}/assets/adminKubeconfig`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` until the overview's `has_kube_config` is true.
        """
        return self._client.invoke("ClusterHandle.admin_kubeconfig", {"uid": self.uid}, timeout)

    @checked
    def client_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """The users' kubeconfig, which may ask them to log in. Mirrors `GET
        /v1/spectroclusters/{uid}/assets/kubeconfigclient`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` until the overview's `has_kube_config_client` is true.
        """
        return self._client.invoke("ClusterHandle.client_kubeconfig", {"uid": self.uid}, timeout)

    @checked
    def kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """The kubeconfig that the packs of the cluster ask for: with a log-in if they set one up. Mirrors `GET
        /v1/spectroclusters/{uid}/assets/kubeconfig`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` until the overview's `has_kube_config` is true.
        """
        return self._client.invoke("ClusterHandle.kubeconfig", {"uid": self.uid}, timeout)

    @checked
    def token_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """The administrator's kubeconfig with a token in place of a certificate. Mirrors `GET
        /v1/spectroclusters/{uid}/assets/adminTokenKubeconfig`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` until the overview's `has_kube_config` is true.
        """
        return self._client.invoke("ClusterHandle.token_kubeconfig", {"uid": self.uid}, timeout)

    @checked
    def logs(
        self,
        *,
        duration: int | None = None,
        labels: str | Sequence[str] | None = None,
        namespaces: str | Sequence[str] | None = None,
        mode: palette.LogMode | None = None,
        lines: int | None = None,
        node_logs: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> bytes:
        """Collects logs, waits for them and returns them as an archive.

        Args:
            duration: How far back, in minutes.
            labels: The labels of the pods; all if there are none.
            namespaces: The namespaces; all if there are none.
            mode: Whose logs. By default the cluster's.
            lines: The most lines of each log.
            node_logs: The nodes' own logs, by their paths.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `FailedStateError`, `TimeoutError`, `CancelledError`, and as any call.
        """
        return self._client.invoke("ClusterHandle.logs", {
            "uid": self.uid,
            "duration": duration,
            "labels": labels,
            "namespaces": namespaces,
            "mode": mode,
            "lines": lines,
            "node_logs": node_logs,
            "extra": extra,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def request_logs(
        self,
        *,
        duration: int | None = None,
        labels: str | Sequence[str] | None = None,
        namespaces: str | Sequence[str] | None = None,
        mode: palette.LogMode | None = None,
        lines: int | None = None,
        node_logs: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Has logs collected and returns the request's uid.

        Mirrors `POST /v1/spectroclusters/{uid}/features/logFetcher`.

        Args:
            duration: How far back, in minutes.
            labels: The labels of the pods; all if there are none.
            namespaces: The namespaces; all if there are none.
            mode: Whose logs. By default the cluster's.
            lines: The most lines of each log.
            node_logs: The nodes' own logs, by their paths.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such log.
        """
        return self._client.invoke("ClusterHandle.request_logs", {
            "uid": self.uid,
            "duration": duration,
            "labels": labels,
            "namespaces": namespaces,
            "mode": mode,
            "lines": lines,
            "node_logs": node_logs,
            "extra": extra,
        }, timeout)

    @checked
    def log_request(self, request_uid: str, *, timeout: float | timedelta | None = None) -> palette.LogRequest:
        """Logs that were asked for: where their collection is.

        Mirrors `GET /v1/spectroclusters/{uid}/features/logFetcher`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such log.
        """
        return self._client.invoke("ClusterHandle.log_request", {"uid": self.uid, "request_uid": request_uid}, timeout)

    @checked
    def namespaces(self, *, timeout: float | timedelta | None = None) -> list[palette.Namespace]:
        """The namespaces that are there.

        Mirrors `GET /v1/spectroclusters/{uid}/namespaces`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        return self._client.invoke("ClusterHandle.namespaces", {"uid": self.uid}, timeout)

    @checked
    def namespace_limits(self, *, timeout: float | timedelta | None = None) -> List[palette.NamespaceLimits]:
        """What the namespaces may use.

        Mirrors `GET /v1/spectroclusters/{uid}/config/namespaces`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        return self._client.invoke("ClusterHandle.namespace_limits", {"uid": self.uid}, timeout)

    @checked
    def replace_namespace_limits(
        self,
        *,
        namespaces: Sequence[palette.NamespaceOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the only limits of namespaces. Those that are not there are created.

        Mirrors `PUT /v1/spectroclusters/{uid}/config/namespaces`.

        Args:
            namespaces: The limits; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        self._client.invoke("ClusterHandle.replace_namespace_limits", {
            "uid": self.uid,
            "namespaces": namespaces,
            "extra": extra,
        }, timeout)

    @checked
    def update_namespace_limits(
        self,
        namespace: str | palette.NamespaceLimits,
        *,
        name: str,
        is_regex: bool = False,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes what one namespace may use.

        Mirrors `PUT /v1/spectroclusters/{uid}/config/namespaces/{namespaceUid}`.

        Args:
            name: The name, or a pattern.
            is_regex: Whether the name is a regular expression.
            cpu_cores: The most CPU cores.
            memory_mib: The most memory, in MiB.
            gpu_limit: The most GPUs; -1 means no limit.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        self._client.invoke("ClusterHandle.update_namespace_limits", {
            "uid": self.uid,
            "namespace": namespace,
            "name": name,
            "is_regex": is_regex,
            "cpu_cores": cpu_cores,
            "memory_mib": memory_mib,
            "gpu_limit": gpu_limit,
            "extra": extra,
        }, timeout)

    @checked
    def node_pools(self, *, timeout: float | timedelta | None = None) -> list[palette.NodePool]:
        """Its node pools, the control plane among them. Nothing while the cluster is being prepared.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `ClusterHandle.get`.
        """
        return self._client.invoke("ClusterHandle.node_pools", {"uid": self.uid}, timeout)

    @checked
    def nodes(self, *, timeout: float | timedelta | None = None) -> List[palette.Machine]:
        """The machines of all its node pools. Nothing while the cluster is being prepared.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `ClusterHandle.get`.
        """
        return self._client.invoke("ClusterHandle.nodes", {"uid": self.uid}, timeout)

    @checked
    def update(
        self,
        *,
        description: str | None = None,
        tags: str | Sequence[str] | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes what people read of the cluster, and leaves the rest as it is. What it consists of is changed by the
        driver's `apply`.

        Args:
            description: Free text.
            tags: All tags: `key:value`, or `key` alone.
            labels: The same as labels.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `InvalidInputError` for labels beside tags, which are the same, and as any call.
        """
        self._client.invoke("ClusterHandle.update", {
            "uid": self.uid,
            "description": description,
            "tags": tags,
            "labels": labels,
            "extra": extra,
        }, timeout)

    @checked
    def wait_ready(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.ClusterOverview:
        """Waits until the cluster can be used: `ClusterHandle.wait_running_and_healthy` under the name that machines
        have for it.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            As `ClusterHandle.wait_running_and_healthy`.
        """
        return self._client.invoke("ClusterHandle.wait_ready", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def profiles(self, *, timeout: float | timedelta | None = None) -> list[palette.AttachedProfile]:
        """The attached profiles with the packs' values.

        Mirrors `GET /v1/spectroclusters/{uid}/profiles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return self._client.invoke("ClusterHandle.profiles", {"uid": self.uid}, timeout)

    @checked
    def update_profiles(
        self,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        apply: ApplyAction | None = None,
        resolve_notification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds these profiles, or changes their values or versions; other profiles stay.

        Mirrors `PATCH /v1/spectroclusters/{uid}/profiles`.

        Args:
            profiles: The profiles. Required.
            apply: When the change is carried out. By default at once.
            resolve_notification: Whether the notification of this update is closed. By default not.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while the cluster is being provisioned.
        """
        self._client.invoke("ClusterHandle.update_profiles", {
            "uid": self.uid,
            "profiles": profiles,
            "apply": apply,
            "resolve_notification": resolve_notification,
            "extra": extra,
        }, timeout)

    @checked
    def replace_profiles(
        self,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        apply: ApplyAction | None = None,
        resolve_notification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the cluster's only profiles: those that are not listed are detached.

        Mirrors `PUT /v1/spectroclusters/{uid}/profiles`.

        Args:
            profiles: The profiles. Required.
            apply: When the change is carried out. By default at once.
            resolve_notification: Whether the notification of this update is closed. By default not.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while the cluster is being provisioned.
        """
        self._client.invoke("ClusterHandle.replace_profiles", {
            "uid": self.uid,
            "profiles": profiles,
            "apply": apply,
            "resolve_notification": resolve_notification,
            "extra": extra,
        }, timeout)

    @checked
    def remove_profiles(
        self,
        profile_uids: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile | Sequence[str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Detaches these profiles. One that makes the infrastructure stays.

        Mirrors `DELETE /v1/spectroclusters/{uid}/profiles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.remove_profiles", {"uid": self.uid, "profile_uids": profile_uids}, timeout)

    @checked
    def profile_updates(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterProfileTemplate]:
        """The attached profiles as an update would leave them; nothing if there is no update.

        Mirrors `GET /v1/spectroclusters/{uid}/profileUpdates`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return self._client.invoke("ClusterHandle.profile_updates", {"uid": self.uid}, timeout)

    @checked
    def update_packs(
        self,
        *,
        profiles: Sequence[palette.ProfileUpdateOptions | Mapping[str, Any]] | None = None,
        apply: ApplyAction | None = None,
        notification_uid: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Approves an update of packs, which `ClusterHandle.profile_updates` shows.

        Mirrors `PATCH /v1/spectroclusters/{uid}/packRefs`.

        Args:
            profiles: The profiles.
            apply: When it is carried out. By default at once.
            notification_uid: The notification about it; it is then settled.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.update_packs", {
            "uid": self.uid,
            "profiles": profiles,
            "apply": apply,
            "notification_uid": notification_uid,
            "extra": extra,
        }, timeout)

    @checked
    def apply_profile_updates(self, *, timeout: float | timedelta | None = None) -> int:
        """Approves all that `ClusterHandle.profile_updates` shows, and returns the number of profiles that change.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterHandle.apply_profile_updates", {"uid": self.uid}, timeout)

    @checked
    def apply_status(self, *, timeout: float | timedelta | None = None) -> ApplyStatus:
        """Whether a change of profiles waits to be carried out.

        Mirrors `GET /v1/spectroclusters/{uid}/status/spcApply`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return self._client.invoke("ClusterHandle.apply_status", {"uid": self.uid}, timeout)

    @checked
    def apply_changes(self, *, timeout: float | timedelta | None = None) -> None:
        """Carries out the changes of profiles that were made to be carried out later.

        Mirrors `POST /v1/spectroclusters/{uid}/status/spcApply`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.apply_changes", {"uid": self.uid}, timeout)

    @checked
    def rbacs(self, *, timeout: float | timedelta | None = None) -> List[palette.Rbac]:
        """The cluster's role bindings.

        Mirrors `GET /v1/spectroclusters/{uid}/config/rbacs`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such rbac.
        """
        return self._client.invoke("ClusterHandle.rbacs", {"uid": self.uid}, timeout)

    @checked
    def replace_rbacs(
        self,
        *,
        rbacs: Sequence[palette.RbacOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the cluster's only role bindings.

        Mirrors `PUT /v1/spectroclusters/{uid}/config/rbacs`.

        Args:
            rbacs: The role bindings; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such rbac.
        """
        self._client.invoke("ClusterHandle.replace_rbacs", {"uid": self.uid, "rbacs": rbacs, "extra": extra}, timeout)

    @checked
    def rbac(self, rbac: str | palette.Rbac, *, timeout: float | timedelta | None = None) -> palette.Rbac:
        """One of the cluster's role bindings.

        Mirrors `GET /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such rbac.
        """
        return self._client.invoke("ClusterHandle.rbac", {"uid": self.uid, "rbac": rbac}, timeout)

    @checked
    def update_rbac(
        self,
        rbac: str | palette.Rbac,
        *,
        name: str | None = None,
        bindings: Sequence[palette.RoleBindingOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes one of the cluster's role bindings.

        Mirrors `PUT /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.

        Args:
            name: The name.
            bindings: The bindings.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such rbac.
        """
        self._client.invoke("ClusterHandle.update_rbac", {
            "uid": self.uid,
            "rbac": rbac,
            "name": name,
            "bindings": bindings,
            "extra": extra,
        }, timeout)

    @checked
    def repave(self, *, timeout: float | timedelta | None = None) -> palette.Repave:
        """The repave that is under way or waits for approval. Mirrors `GET /v1/spectroclusters/{uid}/repave/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return self._client.invoke("ClusterHandle.repave", {"uid": self.uid}, timeout)

    @checked
    def approve_repave(self, *, timeout: float | timedelta | None = None) -> None:
        """Approves the repave that waits. Mirrors `PATCH /v1/spectroclusters/{uid}/repave/approve`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` or `BadRequestError` if none waits, and as any call.
        """
        self._client.invoke("ClusterHandle.approve_repave", {"uid": self.uid}, timeout)

    @checked
    def validate_repave(
        self,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> palette.RepaveValidation:
        """Whether these profiles would replace nodes. Mirrors `POST /v1/spectroclusters/{uid}/validate/repave`.

        Args:
            profiles: The profiles with the cluster's own values.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterHandle.validate_repave", {
            "uid": self.uid,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    def scan_schedule(self, *, timeout: float | timedelta | None = None) -> palette.ScanSchedule | None:
        """Which scans run by themselves; nothing if none does.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterHandle.scan_schedule", {"uid": self.uid}, timeout)

    @checked
    def set_scan_policy(
        self,
        *,
        kube_bench: str | None = None,
        kube_hunter: str | None = None,
        sonobuoy: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says which scans run by themselves, and when.

        Args:
            kube_bench: Configuration security (CIS).
            kube_hunter: Penetration tests.
            sonobuoy: Conformance; takes up to two hours.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("ClusterHandle.set_scan_policy", {
            "uid": self.uid,
            "kube_bench": kube_bench,
            "kube_hunter": kube_hunter,
            "sonobuoy": sonobuoy,
            "extra": extra,
        }, timeout)

    @checked
    def scan(
        self,
        *,
        kube_bench: bool = False,
        kube_hunter: bool = False,
        sonobuoy: bool = False,
        format: palette.BillFormat | None = None,
        label_selector: str | None = None,
        location_name: str | None = None,
        location_uid: str | None = None,
        namespace: str | None = None,
        pod: str | None = None,
        scope: palette.ScanScope | None = None,
        syft: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Runs scans now and returns the request's uid for `ClusterHandle.wait_scan`.

        Mirrors `POST /v1/spectroclusters/{uid}/features/complianceScan/onDemand`.

        Args:
            kube_bench: Configuration security (CIS).
            kube_hunter: Penetration tests.
            sonobuoy: Conformance; takes up to two hours.
            format: The format of the bill.
            label_selector: The labels of the pods that the bill is made of, for the scope `label-selector`.
            location_name: The name of the store that keeps the bill.
            location_uid: The uid of the store that keeps the bill.
            namespace: The namespace that the bill is made of.
            pod: The pod that the bill is made of, for the scope `pod`.
            scope: What the bill is made of. By default the whole cluster.
            syft: Software bill of materials.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return self._client.invoke("ClusterHandle.scan", {
            "uid": self.uid,
            "kube_bench": kube_bench,
            "kube_hunter": kube_hunter,
            "sonobuoy": sonobuoy,
            "format": format,
            "label_selector": label_selector,
            "location_name": location_name,
            "location_uid": location_uid,
            "namespace": namespace,
            "pod": pod,
            "scope": scope,
            "syft": syft,
            "extra": extra,
        }, timeout)

    @checked
    def scan_reports(self, *, timeout: float | timedelta | None = None) -> palette.ScanReports:
        """The reports of all scans, without their findings.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/drivers`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return self._client.invoke("ClusterHandle.scan_reports", {"uid": self.uid}, timeout)

    @checked
    def wait_scan(
        self,
        request_uid: str,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.ScanReports:
        """Waits until the scans of a request are done, and returns their reports.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        return self._client.invoke("ClusterHandle.wait_scan", {
            "uid": self.uid,
            "request_uid": request_uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def kube_bench_report(
        self,
        report: str | palette.KubeBenchReport,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.KubeBenchReport:
        """A report on configuration security with its findings.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeBench`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return self._client.invoke("ClusterHandle.kube_bench_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    def kube_hunter_report(
        self,
        report: str | palette.KubeHunterReport,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.KubeHunterReport:
        """A report on penetration tests with its findings.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeHunter`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return self._client.invoke("ClusterHandle.kube_hunter_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    def sonobuoy_report(
        self,
        report: str | palette.SonobuoyReport,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.SonobuoyReport:
        """A report on conformance with its findings.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/sonobuoy`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return self._client.invoke("ClusterHandle.sonobuoy_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    def syft_report(
        self,
        report: str | palette.SyftReport,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.SyftReport:
        """A report on software with its vulnerabilities.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return self._client.invoke("ClusterHandle.syft_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    def software_bill(
        self,
        report: str | palette.SyftReport,
        image: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """The software bill of materials of one image.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft/sbom`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return self._client.invoke("ClusterHandle.software_bill", {
            "uid": self.uid,
            "report": report,
            "image": image,
        }, timeout)

    @checked
    def delete_scan_report(self, report: str, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a report.

        Mirrors `DELETE /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        self._client.invoke("ClusterHandle.delete_scan_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    def variables(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterVariables]:
        """The variables of the cluster's profiles with their values.

        Mirrors `GET /v1/spectroclusters/{uid}/variables`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such variable.
        """
        return self._client.invoke("ClusterHandle.variables", {"uid": self.uid}, timeout)

    @checked
    def update_variables(
        self,
        profiles: Sequence[palette.ProfileValuesOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes values; variables that are not named keep theirs. It may replace nodes.

        Mirrors `PATCH /v1/spectroclusters/{uid}/variables`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such variable.
        """
        self._client.invoke("ClusterHandle.update_variables", {"uid": self.uid, "profiles": profiles}, timeout)


class AsyncClusterHandle(Handle):
    """One cluster, by its uid."""

    __slots__ = ()

    _definition = "ClusterHandle"

    @property
    def uid(self) -> str:
        """The key of the `Cluster`."""
        return self._keys["uid"]

    @checked
    async def backups(self, *, timeout: float | timedelta | None = None) -> palette.Backups | None:
        """The cluster's backups, and when they are made by themselves; nothing if there never was one.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ClusterHandle.backups", {"uid": self.uid}, timeout)

    @checked
    async def set_backup_policy(
        self,
        *,
        location_uid: str | palette.BackupLocation,
        prefix: str | None = None,
        name: str | None = None,
        location_name: str | None = None,
        location_kind: str | None = None,
        schedule: str | None = None,
        keep_hours: int | None = None,
        include_all_disks: bool | None = None,
        cluster_resources: palette.ClusterResourceMode | None = None,
        namespaces: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says when backups are made by themselves, and what they hold.

        Args:
            location_uid: Where they are stored.
            prefix: The prefix of the backups' names.
            name: The backup's name.
            location_name: The location's name.
            location_kind: The location's kind, e.g. `s3` or `minio`.
            schedule: When, in cron's syntax.
            keep_hours: How long they are kept, in hours.
            include_all_disks: Whether disks are included.
            cluster_resources: Which cluster-wide resources are included.
            namespaces: The namespaces; all if there are none.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("ClusterHandle.set_backup_policy", {
            "uid": self.uid,
            "prefix": prefix,
            "name": name,
            "location_uid": location_uid,
            "location_name": location_name,
            "location_kind": location_kind,
            "schedule": schedule,
            "keep_hours": keep_hours,
            "include_all_disks": include_all_disks,
            "cluster_resources": cluster_resources,
            "namespaces": namespaces,
            "extra": extra,
        }, timeout)

    @checked
    async def remove_backup_policy(self, *, timeout: float | timedelta | None = None) -> None:
        """Makes no more backups by itself. Those that there are stay.

        Mirrors `DELETE /v1/spectroclusters/{uid}/features/backup`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup.
        """
        await self._client.invoke("ClusterHandle.remove_backup_policy", {"uid": self.uid}, timeout)

    @checked
    async def back_up(
        self,
        *,
        location_uid: str | palette.BackupLocation,
        prefix: str | None = None,
        name: str | None = None,
        location_name: str | None = None,
        location_kind: str | None = None,
        schedule: str | None = None,
        keep_hours: int | None = None,
        include_all_disks: bool | None = None,
        cluster_resources: palette.ClusterResourceMode | None = None,
        namespaces: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Makes a backup now and returns the request's uid for `ClusterHandle.wait_backup`.

        Mirrors `POST /v1/spectroclusters/{uid}/features/backup/onDemand`.

        Args:
            location_uid: Where they are stored.
            prefix: The prefix of the backups' names.
            name: The backup's name.
            location_name: The location's name.
            location_kind: The location's kind, e.g. `s3` or `minio`.
            schedule: When, in cron's syntax.
            keep_hours: How long they are kept, in hours.
            include_all_disks: Whether disks are included.
            cluster_resources: Which cluster-wide resources are included.
            namespaces: The namespaces; all if there are none.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup.
        """
        return await self._client.invoke("ClusterHandle.back_up", {
            "uid": self.uid,
            "prefix": prefix,
            "name": name,
            "location_uid": location_uid,
            "location_name": location_name,
            "location_kind": location_kind,
            "schedule": schedule,
            "keep_hours": keep_hours,
            "include_all_disks": include_all_disks,
            "cluster_resources": cluster_resources,
            "namespaces": namespaces,
            "extra": extra,
        }, timeout)

    @checked
    async def wait_backup(
        self,
        request_uid: str,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.BackupRequest:
        """Waits until a backup that was asked for is made.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        return await self._client.invoke("ClusterHandle.wait_backup", {
            "uid": self.uid,
            "request_uid": request_uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def delete_backup(
        self,
        backup: str | palette.Backup,
        request_uid: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a backup.

        Mirrors `DELETE /v1/spectroclusters/{uid}/features/backup/{backupName}/request/{requestUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup.
        """
        await self._client.invoke("ClusterHandle.delete_backup", {
            "uid": self.uid,
            "backup": backup,
            "request_uid": request_uid,
        }, timeout)

    @checked
    async def restores(self, *, timeout: float | timedelta | None = None) -> palette.Restores | None:
        """What was restored to this cluster; nothing if nothing ever was.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ClusterHandle.restores", {"uid": self.uid}, timeout)

    @checked
    async def restore(
        self,
        *,
        backup_name: str,
        backup_request_uid: str,
        cluster_uid: str | Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
        cluster_resources: palette.ClusterResourceMode | None = None,
        namespaces: str | Sequence[str] | None = None,
        preserve_node_ports: bool | None = None,
        restore_pvs: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Restores a backup of this cluster, here or elsewhere, and returns the request's uid for
        `ClusterHandle.wait_restore` of the cluster that it is restored to.

        Mirrors `POST /v1/spectroclusters/{uid}/features/restore/onDemand`.

        Args:
            backup_name: The backup's name.
            backup_request_uid: The uid of the request that made the backup.
            cluster_uid: The cluster to restore to.
            cluster_resources: Which cluster-wide resources are restored.
            namespaces: The namespaces to restore; all if there are none.
            preserve_node_ports: Whether services keep their node ports.
            restore_pvs: Whether disks are restored.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup.
        """
        return await self._client.invoke("ClusterHandle.restore", {
            "uid": self.uid,
            "backup_name": backup_name,
            "backup_request_uid": backup_request_uid,
            "cluster_uid": cluster_uid,
            "cluster_resources": cluster_resources,
            "namespaces": namespaces,
            "preserve_node_ports": preserve_node_ports,
            "restore_pvs": restore_pvs,
            "extra": extra,
        }, timeout)

    @checked
    async def wait_restore(
        self,
        request_uid: str,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.Restore:
        """Waits until a backup is restored to this cluster.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        return await self._client.invoke("ClusterHandle.wait_restore", {
            "uid": self.uid,
            "request_uid": request_uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> Cluster:
        """The cluster.

        Mirrors `GET /v1/spectroclusters/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return await self._client.invoke("ClusterHandle.get", {"uid": self.uid}, timeout)

    @checked
    async def state(self, *, timeout: float | timedelta | None = None) -> ClusterState | None:
        """Where the cluster is, alone: the cheapest request. Nothing for a moment after the creation.

        Mirrors `GET /v1/spectroclusters/{uid}/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return await self._client.invoke("ClusterHandle.state", {"uid": self.uid}, timeout)

    @checked
    async def summary(self, *, timeout: float | timedelta | None = None) -> palette.ClusterOverview:
        """The cluster at a glance, without its health.

        Mirrors `GET /v1/dashboard/spectroclusters/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return await self._client.invoke("ClusterHandle.summary", {"uid": self.uid}, timeout)

    @checked
    async def overview(self, *, timeout: float | timedelta | None = None) -> palette.ClusterOverview:
        """The cluster at a glance, with its health.

        Mirrors `GET /v1/dashboard/spectroclusters/{uid}/overview`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return await self._client.invoke("ClusterHandle.overview", {"uid": self.uid}, timeout)

    @checked
    async def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the cluster and releases its machines; see `ClusterHandle.wait_deleted`. Its gateway must run.

        The same call aborts a cluster that is still being provisioned.

        Mirrors `DELETE /v1/spectroclusters/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        await self._client.invoke("ClusterHandle.delete", {"uid": self.uid}, timeout)

    @checked
    async def force_delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Forgets a cluster whose deletion is stuck. Machines and addresses stay behind and have to be cleaned by hand.

        The server allows it after 15 minutes in `Deleting`.

        Mirrors `DELETE /v1/spectroclusters/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` or `BadRequestError` if it is too early.
        """
        await self._client.invoke("ClusterHandle.force_delete", {"uid": self.uid}, timeout)

    @checked
    async def certificates(self, *, timeout: float | timedelta | None = None) -> list[palette.NodeCertificates]:
        """The certificates of the control plane, by node.

        Mirrors `GET /v1/spectroclusters/{uid}/k8certificates`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such certificate.
        """
        return await self._client.invoke("ClusterHandle.certificates", {"uid": self.uid}, timeout)

    @checked
    async def renew_certificates(self, *, timeout: float | timedelta | None = None) -> None:
        """Renews the certificates of the control plane, node after node.

        Mirrors `PATCH /v1/spectroclusters/{uid}/k8certificates/renew`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such certificate.
        """
        await self._client.invoke("ClusterHandle.renew_certificates", {"uid": self.uid}, timeout)

    @checked
    async def wait_running_and_healthy(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.ClusterOverview:
        """Waits until the cluster is running and healthy, which is not the same moment.

        Conditions that are not yet true are reported as progress: Palette tries for ever, and a failed step may
        heal. A repave that waits for approval ends the wait, since nothing happens until
        `ClusterHandle.approve_repave`.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `FailedStateError` with the server's reason (an error, a deletion, a repave that waits for approval),
                `TimeoutError`, `CancelledError`, and as any call.
        """
        return await self._client.invoke("ClusterHandle.wait_running_and_healthy", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def wait_deleted(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> None:
        """Waits until the cluster is gone: its state is `Deleted`, or the server no longer knows it.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        await self._client.invoke("ClusterHandle.wait_deleted", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def import_manifest(self, *, timeout: float | timedelta | None = None) -> bytes:
        """What to apply to a cluster (`kubectl apply -f`) that is to be imported: YAML with secrets in it.

        Mirrors `GET /v1/spectroclusters/{uid}/import/manifest`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return await self._client.invoke("ClusterHandle.import_manifest", {"uid": self.uid}, timeout)

    @checked
    async def manage_imported(self, *, timeout: float | timedelta | None = None) -> None:
        """Has Palette manage an imported cluster that it only watched.

        Mirrors `PATCH /v1/spectroclusters/{uid}/import/upgrade`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.manage_imported", {"uid": self.uid}, timeout)

    @checked
    def notifications(
        self,
        *,
        is_done: bool = ANY,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[palette.Notification]:
        """What waits for a decision on this cluster, page by page. A gateway's notifications are those of the cluster
        that it runs on.

        Mirrors `GET /v1/notifications/{objectKind}/{objectUid}`.

        Args:
            is_done: Settled ones, or those that wait. By default both.
            filters: A condition like `type=NotificationPackUpdate`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.creationTimestamp=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        return AsyncPages(self._client, "ClusterHandle.notifications", {
            "uid": self.uid,
            "is_done": is_done,
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    async def update_metadata(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes name, labels and annotations. To change one of them see `ClusterHandle.set_tags` and
        `ClusterHandle.set_description`.

        Mirrors `PATCH /v1/spectroclusters/{uid}/metadata`.

        Args:
            name: The name.
            annotations: All annotations, among them `description`. An empty map takes them away.
            labels: All labels; the console shows them as tags. An empty map takes them away.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.update_metadata", {
            "uid": self.uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "extra": extra,
        }, timeout)

    @checked
    async def set_tags(self, tags: str | Sequence[str], *, timeout: float | timedelta | None = None) -> None:
        """Makes these the cluster's tags: `key:value`, or `key` alone.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("ClusterHandle.set_tags", {"uid": self.uid, "tags": tags}, timeout)

    @checked
    async def set_description(self, text: str, *, timeout: float | timedelta | None = None) -> None:
        """Sets the cluster's description.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("ClusterHandle.set_description", {"uid": self.uid, "text": text}, timeout)

    @checked
    async def set_meta_attribute(self, text: str, *, timeout: float | timedelta | None = None) -> None:
        """Sets the free text about the cluster.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/clusterMetaAttribute`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.set_meta_attribute", {"uid": self.uid, "text": text}, timeout)

    @checked
    async def set_location(
        self,
        *,
        country_code: str | None = None,
        country_name: str | None = None,
        region_code: str | None = None,
        region_name: str | None = None,
        latitude: float | None = None,
        longitude: float | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says where the cluster stands.

        Mirrors `PUT /v1/spectroclusters/{uid}/location`.

        Args:
            country_code: The country's code.
            country_name: The country's name.
            region_code: The region's code.
            region_name: The region's name.
            latitude: The latitude, in degrees.
            longitude: The longitude, in degrees.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.set_location", {
            "uid": self.uid,
            "country_code": country_code,
            "country_name": country_name,
            "region_code": region_code,
            "region_name": region_name,
            "latitude": latitude,
            "longitude": longitude,
            "extra": extra,
        }, timeout)

    @checked
    async def set_timezone(self, timezone: str, *, timeout: float | timedelta | None = None) -> None:
        """Sets the time zone of all schedules, e.g. `Europe/Berlin`.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/timezone`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.set_timezone", {"uid": self.uid, "timezone": timezone}, timeout)

    @checked
    async def set_os_patch_policy(
        self,
        *,
        on_boot: bool = False,
        reboot_if_required: bool = False,
        schedule: str | None = None,
        once_after: datetime | str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says when the nodes' operating system is patched: by a schedule, at the first boot, or once.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/osPatch`.

        Args:
            on_boot: When a node first boots.
            reboot_if_required: Whether to boot again if a patch asks for it.
            schedule: When, in cron's syntax.
            once_after: Once, after this time.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.set_os_patch_policy", {
            "uid": self.uid,
            "on_boot": on_boot,
            "reboot_if_required": reboot_if_required,
            "schedule": schedule,
            "once_after": once_after,
            "extra": extra,
        }, timeout)

    @checked
    async def set_host_cluster(
        self,
        *,
        enabled: bool = False,
        endpoint_type: palette.HostEndpointType | None = None,
        ingress_host: str | None = None,
        ingress_port: int | None = None,
        external_ips: str | Sequence[str] | None = None,
        external_traffic_policy: str | None = None,
        source_ranges: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says whether virtual clusters may run on it, and how they are reached.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/hostCluster`.

        Args:
            enabled: Whether they may.
            endpoint_type: How they are reached.
            ingress_host: The ingress's host.
            ingress_port: The ingress's port.
            external_ips: The load balancer's external addresses.
            external_traffic_policy: The load balancer's traffic policy.
            source_ranges: The networks (CIDR) that may reach the load balancer.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.set_host_cluster", {
            "uid": self.uid,
            "enabled": enabled,
            "endpoint_type": endpoint_type,
            "ingress_host": ingress_host,
            "ingress_port": ingress_port,
            "external_ips": external_ips,
            "external_traffic_policy": external_traffic_policy,
            "source_ranges": source_ranges,
            "extra": extra,
        }, timeout)

    @checked
    async def set_paused(self, paused: bool, *, timeout: float | timedelta | None = None) -> None:
        """Has Palette leave the cluster alone, or take care of it again. For virtual clusters.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/lifecycleConfig`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.set_paused", {"uid": self.uid, "paused": paused}, timeout)

    @checked
    async def set_control_plane_health_check_timeout(
        self,
        duration: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Sets how long a control-plane node may be unready before it is replaced, e.g. `10m`.

        Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/controlPlaneHealthCheckTimeout`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.set_control_plane_health_check_timeout", {
            "uid": self.uid,
            "duration": duration,
        }, timeout)

    @checked
    async def set_component_upgrades(
        self,
        upgrades: palette.ComponentUpgrades,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says whether Palette's own components on the cluster are updated by themselves.

        Mirrors `POST /v1/spectroclusters/{uid}/upgrade/settings`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.set_component_upgrades", {
            "uid": self.uid,
            "upgrades": upgrades,
        }, timeout)

    @checked
    def events(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[palette.Event]:
        """The cluster's events, page by page; the server keeps the last 1000.

        Mirrors `GET /v1/events/components/spectrocluster/{uid}`. A gateway's events are those of the cluster that it
        runs on.

        Args:
            filters: A condition like `severity=Error`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.creationTimestamp=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such event.
        """
        return AsyncPages(self._client, "ClusterHandle.events", {
            "uid": self.uid,
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def follow_events(self, *, timeout: float | timedelta | None = None) -> AsyncPages[palette.Event]:
        """The cluster's events, the oldest first, and then each as it happens, without end. Each comes once.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As any call, in place of an element; then the stream has ended.
        """
        return AsyncPages(self._client, "ClusterHandle.follow_events", {"uid": self.uid}, timeout)

    @checked
    async def admin_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """The administrator's kubeconfig. Mirrors `GET /v1/spectroclusters/{uid}/assets/adminKubeconfig`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` until the overview's `has_kube_config` is true.
        """
        return await self._client.invoke("ClusterHandle.admin_kubeconfig", {"uid": self.uid}, timeout)

    @checked
    async def client_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """The users' kubeconfig, which may ask them to log in. Mirrors `GET
        /v1/spectroclusters/{uid}/assets/kubeconfigclient`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` until the overview's `has_kube_config_client` is true.
        """
        return await self._client.invoke("ClusterHandle.client_kubeconfig", {"uid": self.uid}, timeout)

    @checked
    async def kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """The kubeconfig that the packs of the cluster ask for: with a log-in if they set one up. Mirrors `GET
        /v1/spectroclusters/{uid}/assets/kubeconfig`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` until the overview's `has_kube_config` is true.
        """
        return await self._client.invoke("ClusterHandle.kubeconfig", {"uid": self.uid}, timeout)

    @checked
    async def token_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """The administrator's kubeconfig with a token in place of a certificate. Mirrors `GET
        /v1/spectroclusters/{uid}/assets/adminTokenKubeconfig`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` until the overview's `has_kube_config` is true.
        """
        return await self._client.invoke("ClusterHandle.token_kubeconfig", {"uid": self.uid}, timeout)

    @checked
    async def logs(
        self,
        *,
        duration: int | None = None,
        labels: str | Sequence[str] | None = None,
        namespaces: str | Sequence[str] | None = None,
        mode: palette.LogMode | None = None,
        lines: int | None = None,
        node_logs: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> bytes:
        """Collects logs, waits for them and returns them as an archive.

        Args:
            duration: How far back, in minutes.
            labels: The labels of the pods; all if there are none.
            namespaces: The namespaces; all if there are none.
            mode: Whose logs. By default the cluster's.
            lines: The most lines of each log.
            node_logs: The nodes' own logs, by their paths.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `FailedStateError`, `TimeoutError`, `CancelledError`, and as any call.
        """
        return await self._client.invoke("ClusterHandle.logs", {
            "uid": self.uid,
            "duration": duration,
            "labels": labels,
            "namespaces": namespaces,
            "mode": mode,
            "lines": lines,
            "node_logs": node_logs,
            "extra": extra,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def request_logs(
        self,
        *,
        duration: int | None = None,
        labels: str | Sequence[str] | None = None,
        namespaces: str | Sequence[str] | None = None,
        mode: palette.LogMode | None = None,
        lines: int | None = None,
        node_logs: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Has logs collected and returns the request's uid.

        Mirrors `POST /v1/spectroclusters/{uid}/features/logFetcher`.

        Args:
            duration: How far back, in minutes.
            labels: The labels of the pods; all if there are none.
            namespaces: The namespaces; all if there are none.
            mode: Whose logs. By default the cluster's.
            lines: The most lines of each log.
            node_logs: The nodes' own logs, by their paths.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such log.
        """
        return await self._client.invoke("ClusterHandle.request_logs", {
            "uid": self.uid,
            "duration": duration,
            "labels": labels,
            "namespaces": namespaces,
            "mode": mode,
            "lines": lines,
            "node_logs": node_logs,
            "extra": extra,
        }, timeout)

    @checked
    async def log_request(self, request_uid: str, *, timeout: float | timedelta | None = None) -> palette.LogRequest:
        """Logs that were asked for: where their collection is.

        Mirrors `GET /v1/spectroclusters/{uid}/features/logFetcher`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such log.
        """
        return await self._client.invoke("ClusterHandle.log_request", {
            "uid": self.uid,
            "request_uid": request_uid,
        }, timeout)

    @checked
    async def namespaces(self, *, timeout: float | timedelta | None = None) -> list[palette.Namespace]:
        """The namespaces that are there.

        Mirrors `GET /v1/spectroclusters/{uid}/namespaces`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        return await self._client.invoke("ClusterHandle.namespaces", {"uid": self.uid}, timeout)

    @checked
    async def namespace_limits(self, *, timeout: float | timedelta | None = None) -> List[palette.NamespaceLimits]:
        """What the namespaces may use.

        Mirrors `GET /v1/spectroclusters/{uid}/config/namespaces`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        return await self._client.invoke("ClusterHandle.namespace_limits", {"uid": self.uid}, timeout)

    @checked
    async def replace_namespace_limits(
        self,
        *,
        namespaces: Sequence[palette.NamespaceOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the only limits of namespaces. Those that are not there are created.

        Mirrors `PUT /v1/spectroclusters/{uid}/config/namespaces`.

        Args:
            namespaces: The limits; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        await self._client.invoke("ClusterHandle.replace_namespace_limits", {
            "uid": self.uid,
            "namespaces": namespaces,
            "extra": extra,
        }, timeout)

    @checked
    async def update_namespace_limits(
        self,
        namespace: str | palette.NamespaceLimits,
        *,
        name: str,
        is_regex: bool = False,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes what one namespace may use.

        Mirrors `PUT /v1/spectroclusters/{uid}/config/namespaces/{namespaceUid}`.

        Args:
            name: The name, or a pattern.
            is_regex: Whether the name is a regular expression.
            cpu_cores: The most CPU cores.
            memory_mib: The most memory, in MiB.
            gpu_limit: The most GPUs; -1 means no limit.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        await self._client.invoke("ClusterHandle.update_namespace_limits", {
            "uid": self.uid,
            "namespace": namespace,
            "name": name,
            "is_regex": is_regex,
            "cpu_cores": cpu_cores,
            "memory_mib": memory_mib,
            "gpu_limit": gpu_limit,
            "extra": extra,
        }, timeout)

    @checked
    async def node_pools(self, *, timeout: float | timedelta | None = None) -> list[palette.NodePool]:
        """Its node pools, the control plane among them. Nothing while the cluster is being prepared.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `ClusterHandle.get`.
        """
        return await self._client.invoke("ClusterHandle.node_pools", {"uid": self.uid}, timeout)

    @checked
    async def nodes(self, *, timeout: float | timedelta | None = None) -> List[palette.Machine]:
        """The machines of all its node pools. Nothing while the cluster is being prepared.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `ClusterHandle.get`.
        """
        return await self._client.invoke("ClusterHandle.nodes", {"uid": self.uid}, timeout)

    @checked
    async def update(
        self,
        *,
        description: str | None = None,
        tags: str | Sequence[str] | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes what people read of the cluster, and leaves the rest as it is. What it consists of is changed by the
        driver's `apply`.

        Args:
            description: Free text.
            tags: All tags: `key:value`, or `key` alone.
            labels: The same as labels.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `InvalidInputError` for labels beside tags, which are the same, and as any call.
        """
        await self._client.invoke("ClusterHandle.update", {
            "uid": self.uid,
            "description": description,
            "tags": tags,
            "labels": labels,
            "extra": extra,
        }, timeout)

    @checked
    async def wait_ready(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.ClusterOverview:
        """Waits until the cluster can be used: `ClusterHandle.wait_running_and_healthy` under the name that machines
        have for it.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            As `ClusterHandle.wait_running_and_healthy`.
        """
        return await self._client.invoke("ClusterHandle.wait_ready", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def profiles(self, *, timeout: float | timedelta | None = None) -> list[palette.AttachedProfile]:
        """The attached profiles with the packs' values.

        Mirrors `GET /v1/spectroclusters/{uid}/profiles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return await self._client.invoke("ClusterHandle.profiles", {"uid": self.uid}, timeout)

    @checked
    async def update_profiles(
        self,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        apply: ApplyAction | None = None,
        resolve_notification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds these profiles, or changes their values or versions; other profiles stay.

        Mirrors `PATCH /v1/spectroclusters/{uid}/profiles`.

        Args:
            profiles: The profiles. Required.
            apply: When the change is carried out. By default at once.
            resolve_notification: Whether the notification of this update is closed. By default not.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while the cluster is being provisioned.
        """
        await self._client.invoke("ClusterHandle.update_profiles", {
            "uid": self.uid,
            "profiles": profiles,
            "apply": apply,
            "resolve_notification": resolve_notification,
            "extra": extra,
        }, timeout)

    @checked
    async def replace_profiles(
        self,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        apply: ApplyAction | None = None,
        resolve_notification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the cluster's only profiles: those that are not listed are detached.

        Mirrors `PUT /v1/spectroclusters/{uid}/profiles`.

        Args:
            profiles: The profiles. Required.
            apply: When the change is carried out. By default at once.
            resolve_notification: Whether the notification of this update is closed. By default not.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while the cluster is being provisioned.
        """
        await self._client.invoke("ClusterHandle.replace_profiles", {
            "uid": self.uid,
            "profiles": profiles,
            "apply": apply,
            "resolve_notification": resolve_notification,
            "extra": extra,
        }, timeout)

    @checked
    async def remove_profiles(
        self,
        profile_uids: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile | Sequence[str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Detaches these profiles. One that makes the infrastructure stays.

        Mirrors `DELETE /v1/spectroclusters/{uid}/profiles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.remove_profiles", {
            "uid": self.uid,
            "profile_uids": profile_uids,
        }, timeout)

    @checked
    async def profile_updates(
        self,
        *,
        timeout: float | timedelta | None = None,
    ) -> list[palette.ClusterProfileTemplate]:
        """The attached profiles as an update would leave them; nothing if there is no update.

        Mirrors `GET /v1/spectroclusters/{uid}/profileUpdates`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return await self._client.invoke("ClusterHandle.profile_updates", {"uid": self.uid}, timeout)

    @checked
    async def update_packs(
        self,
        *,
        profiles: Sequence[palette.ProfileUpdateOptions | Mapping[str, Any]] | None = None,
        apply: ApplyAction | None = None,
        notification_uid: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Approves an update of packs, which `ClusterHandle.profile_updates` shows.

        Mirrors `PATCH /v1/spectroclusters/{uid}/packRefs`.

        Args:
            profiles: The profiles.
            apply: When it is carried out. By default at once.
            notification_uid: The notification about it; it is then settled.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.update_packs", {
            "uid": self.uid,
            "profiles": profiles,
            "apply": apply,
            "notification_uid": notification_uid,
            "extra": extra,
        }, timeout)

    @checked
    async def apply_profile_updates(self, *, timeout: float | timedelta | None = None) -> int:
        """Approves all that `ClusterHandle.profile_updates` shows, and returns the number of profiles that change.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ClusterHandle.apply_profile_updates", {"uid": self.uid}, timeout)

    @checked
    async def apply_status(self, *, timeout: float | timedelta | None = None) -> ApplyStatus:
        """Whether a change of profiles waits to be carried out.

        Mirrors `GET /v1/spectroclusters/{uid}/status/spcApply`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return await self._client.invoke("ClusterHandle.apply_status", {"uid": self.uid}, timeout)

    @checked
    async def apply_changes(self, *, timeout: float | timedelta | None = None) -> None:
        """Carries out the changes of profiles that were made to be carried out later.

        Mirrors `POST /v1/spectroclusters/{uid}/status/spcApply`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.apply_changes", {"uid": self.uid}, timeout)

    @checked
    async def rbacs(self, *, timeout: float | timedelta | None = None) -> List[palette.Rbac]:
        """The cluster's role bindings.

        Mirrors `GET /v1/spectroclusters/{uid}/config/rbacs`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such rbac.
        """
        return await self._client.invoke("ClusterHandle.rbacs", {"uid": self.uid}, timeout)

    @checked
    async def replace_rbacs(
        self,
        *,
        rbacs: Sequence[palette.RbacOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the cluster's only role bindings.

        Mirrors `PUT /v1/spectroclusters/{uid}/config/rbacs`.

        Args:
            rbacs: The role bindings; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such rbac.
        """
        await self._client.invoke("ClusterHandle.replace_rbacs", {
            "uid": self.uid,
            "rbacs": rbacs,
            "extra": extra,
        }, timeout)

    @checked
    async def rbac(self, rbac: str | palette.Rbac, *, timeout: float | timedelta | None = None) -> palette.Rbac:
        """One of the cluster's role bindings.

        Mirrors `GET /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such rbac.
        """
        return await self._client.invoke("ClusterHandle.rbac", {"uid": self.uid, "rbac": rbac}, timeout)

    @checked
    async def update_rbac(
        self,
        rbac: str | palette.Rbac,
        *,
        name: str | None = None,
        bindings: Sequence[palette.RoleBindingOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes one of the cluster's role bindings.

        Mirrors `PUT /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.

        Args:
            name: The name.
            bindings: The bindings.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such rbac.
        """
        await self._client.invoke("ClusterHandle.update_rbac", {
            "uid": self.uid,
            "rbac": rbac,
            "name": name,
            "bindings": bindings,
            "extra": extra,
        }, timeout)

    @checked
    async def repave(self, *, timeout: float | timedelta | None = None) -> palette.Repave:
        """The repave that is under way or waits for approval. Mirrors `GET /v1/spectroclusters/{uid}/repave/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return await self._client.invoke("ClusterHandle.repave", {"uid": self.uid}, timeout)

    @checked
    async def approve_repave(self, *, timeout: float | timedelta | None = None) -> None:
        """Approves the repave that waits. Mirrors `PATCH /v1/spectroclusters/{uid}/repave/approve`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` or `BadRequestError` if none waits, and as any call.
        """
        await self._client.invoke("ClusterHandle.approve_repave", {"uid": self.uid}, timeout)

    @checked
    async def validate_repave(
        self,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> palette.RepaveValidation:
        """Whether these profiles would replace nodes. Mirrors `POST /v1/spectroclusters/{uid}/validate/repave`.

        Args:
            profiles: The profiles with the cluster's own values.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ClusterHandle.validate_repave", {
            "uid": self.uid,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    async def scan_schedule(self, *, timeout: float | timedelta | None = None) -> palette.ScanSchedule | None:
        """Which scans run by themselves; nothing if none does.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ClusterHandle.scan_schedule", {"uid": self.uid}, timeout)

    @checked
    async def set_scan_policy(
        self,
        *,
        kube_bench: str | None = None,
        kube_hunter: str | None = None,
        sonobuoy: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says which scans run by themselves, and when.

        Args:
            kube_bench: Configuration security (CIS).
            kube_hunter: Penetration tests.
            sonobuoy: Conformance; takes up to two hours.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("ClusterHandle.set_scan_policy", {
            "uid": self.uid,
            "kube_bench": kube_bench,
            "kube_hunter": kube_hunter,
            "sonobuoy": sonobuoy,
            "extra": extra,
        }, timeout)

    @checked
    async def scan(
        self,
        *,
        kube_bench: bool = False,
        kube_hunter: bool = False,
        sonobuoy: bool = False,
        format: palette.BillFormat | None = None,
        label_selector: str | None = None,
        location_name: str | None = None,
        location_uid: str | None = None,
        namespace: str | None = None,
        pod: str | None = None,
        scope: palette.ScanScope | None = None,
        syft: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Runs scans now and returns the request's uid for `ClusterHandle.wait_scan`.

        Mirrors `POST /v1/spectroclusters/{uid}/features/complianceScan/onDemand`.

        Args:
            kube_bench: Configuration security (CIS).
            kube_hunter: Penetration tests.
            sonobuoy: Conformance; takes up to two hours.
            format: The format of the bill.
            label_selector: The labels of the pods that the bill is made of, for the scope `label-selector`.
            location_name: The name of the store that keeps the bill.
            location_uid: The uid of the store that keeps the bill.
            namespace: The namespace that the bill is made of.
            pod: The pod that the bill is made of, for the scope `pod`.
            scope: What the bill is made of. By default the whole cluster.
            syft: Software bill of materials.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return await self._client.invoke("ClusterHandle.scan", {
            "uid": self.uid,
            "kube_bench": kube_bench,
            "kube_hunter": kube_hunter,
            "sonobuoy": sonobuoy,
            "format": format,
            "label_selector": label_selector,
            "location_name": location_name,
            "location_uid": location_uid,
            "namespace": namespace,
            "pod": pod,
            "scope": scope,
            "syft": syft,
            "extra": extra,
        }, timeout)

    @checked
    async def scan_reports(self, *, timeout: float | timedelta | None = None) -> palette.ScanReports:
        """The reports of all scans, without their findings.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/drivers`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return await self._client.invoke("ClusterHandle.scan_reports", {"uid": self.uid}, timeout)

    @checked
    async def wait_scan(
        self,
        request_uid: str,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.ScanReports:
        """Waits until the scans of a request are done, and returns their reports.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        return await self._client.invoke("ClusterHandle.wait_scan", {
            "uid": self.uid,
            "request_uid": request_uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def kube_bench_report(
        self,
        report: str | palette.KubeBenchReport,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.KubeBenchReport:
        """A report on configuration security with its findings.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeBench`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return await self._client.invoke("ClusterHandle.kube_bench_report", {
            "uid": self.uid,
            "report": report,
        }, timeout)

    @checked
    async def kube_hunter_report(
        self,
        report: str | palette.KubeHunterReport,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.KubeHunterReport:
        """A report on penetration tests with its findings.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeHunter`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return await self._client.invoke("ClusterHandle.kube_hunter_report", {
            "uid": self.uid,
            "report": report,
        }, timeout)

    @checked
    async def sonobuoy_report(
        self,
        report: str | palette.SonobuoyReport,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.SonobuoyReport:
        """A report on conformance with its findings.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/sonobuoy`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return await self._client.invoke("ClusterHandle.sonobuoy_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    async def syft_report(
        self,
        report: str | palette.SyftReport,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.SyftReport:
        """A report on software with its vulnerabilities.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return await self._client.invoke("ClusterHandle.syft_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    async def software_bill(
        self,
        report: str | palette.SyftReport,
        image: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """The software bill of materials of one image.

        Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft/sbom`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return await self._client.invoke("ClusterHandle.software_bill", {
            "uid": self.uid,
            "report": report,
            "image": image,
        }, timeout)

    @checked
    async def delete_scan_report(self, report: str, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a report.

        Mirrors `DELETE /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        await self._client.invoke("ClusterHandle.delete_scan_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    async def variables(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterVariables]:
        """The variables of the cluster's profiles with their values.

        Mirrors `GET /v1/spectroclusters/{uid}/variables`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such variable.
        """
        return await self._client.invoke("ClusterHandle.variables", {"uid": self.uid}, timeout)

    @checked
    async def update_variables(
        self,
        profiles: Sequence[palette.ProfileValuesOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes values; variables that are not named keep theirs. It may replace nodes.

        Mirrors `PATCH /v1/spectroclusters/{uid}/variables`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such variable.
        """
        await self._client.invoke("ClusterHandle.update_variables", {"uid": self.uid, "profiles": profiles}, timeout)


class Clusters(Calls):
    """Clusters."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        cloud: str = ANY,
        deleted: bool = ANY,
        nested: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[palette.ClusterSummary]:
        """The clusters, page by page.

        Mirrors `POST /v1/dashboard/spectroclusters/search`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            cloud: The cloud, e.g. `maas`.
            deleted: Deleted clusters instead of the others.
            nested: Virtual clusters, which run inside others, instead of the others.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "Clusters.list", {
            "name": name,
            "name_contains": name_contains,
            "cloud": cloud,
            "deleted": deleted,
            "nested": nested,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        uid: str | Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
        *,
        timeout: float | timedelta | None = None,
    ) -> Cluster:
        """One cluster, by its uid or its name.

        Mirrors `GET /v1/spectroclusters/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return self._client.invoke("Clusters.get", {"uid": uid}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> palette.ClusterSummary:
        """The cluster with exactly this name that is not deleted. A virtual cluster inside another is never meant.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see, `InvalidInputError` if there are several, as in
                different projects.
        """
        return self._client.invoke("Clusters.find", {"name": name}, timeout)

    @checked
    def validate_name(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Asks whether a new cluster may have this name.

        Mirrors `GET /v1/spectroclusters/validate/name`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError` or `BadRequestError` with the server's reason if not.
        """
        self._client.invoke("Clusters.validate_name", {"name": name}, timeout)

    @checked
    def validate(
        self,
        *,
        name: str,
        cloud_account_uid: str | palette.CloudAccount | palette.CloudAccountSummary,
        domain: str,
        labels: Mapping[str, str] | None = None,
        annotations: Mapping[str, str] | None = None,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        node_pools: Sequence[palette.NodePoolOptions | Mapping[str, Any]] | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool = False,
        enable_lxd_vm: bool = False,
        template_uid: str | None = None,
        cluster_type: ClusterType | None = None,
        backup_policy: palette.BackupPolicy | Mapping[str, Any] | None = None,
        scan_policy: palette.ScanPolicy | Mapping[str, Any] | None = None,
        os_patch_policy: palette.OsPatchPolicy | Mapping[str, Any] | None = None,
        control_plane_health_check_timeout: str | None = None,
        update_worker_pools_in_parallel: bool | None = None,
        timezone: str | None = None,
        pause: bool | None = None,
        meta_attribute: str | None = None,
        location: palette.Location | Mapping[str, Any] | None = None,
        host_cluster: palette.HostClusterOptions | Mapping[str, Any] | None = None,
        hyper_shift: palette.HyperShiftOptions | Mapping[str, Any] | None = None,
        namespaces: Sequence[palette.NamespaceOptions | Mapping[str, Any]] | None = None,
        rbacs: Sequence[palette.RbacOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ClusterProblem]:
        """Has the server check a cluster without creating it, and answers what is wrong with it: nothing if it would be
        created.

        Mirrors `POST /v1/spectroclusters/maas/validate`.

        Args:
            name: The name; unique in its project.
            cloud_account_uid: The cloud account.
            domain: The DNS domain in MAAS; it cannot be changed later.
            labels: Labels; the console shows them as tags: `env` with the value `prod` as `env:prod`, one with the
                value `spectro__tag` as its name alone.
            annotations: Annotations.
            profiles: The profiles: one for the infrastructure, and add-ons.
            node_pools: The node pools; one of them is the control plane.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses; then every pool needs a network.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            template_uid: A cluster template in place of profiles; it makes the time zone mandatory.
            cluster_type: Who manages it. By default `PureManage`.
            backup_policy: When and what to back up.
            scan_policy: When to scan.
            os_patch_policy: When the nodes' operating system is patched.
            control_plane_health_check_timeout: How long a control-plane node may be unready before it is replaced, e.g.
                `10m`.
            update_worker_pools_in_parallel: Whether worker pools are updated at the same time. By default one after the
                other.
            timezone: The time zone, e.g. `Europe/Berlin`.
            pause: Whether Palette leaves the cluster alone.
            meta_attribute: A free text about the cluster.
            location: Where it stands.
            host_cluster: Whether virtual clusters may run on it.
            hyper_shift: OpenShift or HyperShift.
            namespaces: Limits of namespaces.
            rbacs: Role bindings.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As any call, and for what makes the request one that Palette cannot check, such as an account that is not
                there.
        """
        return self._client.invoke("Clusters.validate", {
            "name": name,
            "labels": labels,
            "annotations": annotations,
            "cloud_account_uid": cloud_account_uid,
            "profiles": profiles,
            "node_pools": node_pools,
            "domain": domain,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "enable_lxd_vm": enable_lxd_vm,
            "template_uid": template_uid,
            "cluster_type": cluster_type,
            "backup_policy": backup_policy,
            "scan_policy": scan_policy,
            "os_patch_policy": os_patch_policy,
            "control_plane_health_check_timeout": control_plane_health_check_timeout,
            "update_worker_pools_in_parallel": update_worker_pools_in_parallel,
            "timezone": timezone,
            "pause": pause,
            "meta_attribute": meta_attribute,
            "location": location,
            "host_cluster": host_cluster,
            "hyper_shift": hyper_shift,
            "namespaces": namespaces,
            "rbacs": rbacs,
            "extra": extra,
        }, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        cloud_account_uid: str | palette.CloudAccount | palette.CloudAccountSummary,
        domain: str,
        labels: Mapping[str, str] | None = None,
        annotations: Mapping[str, str] | None = None,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        node_pools: Sequence[palette.NodePoolOptions | Mapping[str, Any]] | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool = False,
        enable_lxd_vm: bool = False,
        template_uid: str | None = None,
        cluster_type: ClusterType | None = None,
        backup_policy: palette.BackupPolicy | Mapping[str, Any] | None = None,
        scan_policy: palette.ScanPolicy | Mapping[str, Any] | None = None,
        os_patch_policy: palette.OsPatchPolicy | Mapping[str, Any] | None = None,
        control_plane_health_check_timeout: str | None = None,
        update_worker_pools_in_parallel: bool | None = None,
        timezone: str | None = None,
        pause: bool | None = None,
        meta_attribute: str | None = None,
        location: palette.Location | Mapping[str, Any] | None = None,
        host_cluster: palette.HostClusterOptions | Mapping[str, Any] | None = None,
        hyper_shift: palette.HyperShiftOptions | Mapping[str, Any] | None = None,
        namespaces: Sequence[palette.NamespaceOptions | Mapping[str, Any]] | None = None,
        rbacs: Sequence[palette.RbacOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a cluster and returns its uid; see `ClusterHandle.wait_running_and_healthy`.

        Mirrors `POST /v1/spectroclusters/maas`.

        Args:
            name: The name; unique in its project.
            cloud_account_uid: The cloud account.
            domain: The DNS domain in MAAS; it cannot be changed later.
            labels: Labels; the console shows them as tags: `env` with the value `prod` as `env:prod`, one with the
                value `spectro__tag` as its name alone.
            annotations: Annotations.
            profiles: The profiles: one for the infrastructure, and add-ons.
            node_pools: The node pools; one of them is the control plane.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses; then every pool needs a network.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            template_uid: A cluster template in place of profiles; it makes the time zone mandatory.
            cluster_type: Who manages it. By default `PureManage`.
            backup_policy: When and what to back up.
            scan_policy: When to scan.
            os_patch_policy: When the nodes' operating system is patched.
            control_plane_health_check_timeout: How long a control-plane node may be unready before it is replaced, e.g.
                `10m`.
            update_worker_pools_in_parallel: Whether worker pools are updated at the same time. By default one after the
                other.
            timezone: The time zone, e.g. `Europe/Berlin`.
            pause: Whether Palette leaves the cluster alone.
            meta_attribute: A free text about the cluster.
            location: Where it stands.
            host_cluster: Whether virtual clusters may run on it.
            hyper_shift: OpenShift or HyperShift.
            namespaces: Limits of namespaces.
            rbacs: Role bindings.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError`, `BadRequestError` and as any call.
        """
        return self._client.invoke("Clusters.create", {
            "name": name,
            "labels": labels,
            "annotations": annotations,
            "cloud_account_uid": cloud_account_uid,
            "profiles": profiles,
            "node_pools": node_pools,
            "domain": domain,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "enable_lxd_vm": enable_lxd_vm,
            "template_uid": template_uid,
            "cluster_type": cluster_type,
            "backup_policy": backup_policy,
            "scan_policy": scan_policy,
            "os_patch_policy": os_patch_policy,
            "control_plane_health_check_timeout": control_plane_health_check_timeout,
            "update_worker_pools_in_parallel": update_worker_pools_in_parallel,
            "timezone": timezone,
            "pause": pause,
            "meta_attribute": meta_attribute,
            "location": location,
            "host_cluster": host_cluster,
            "hyper_shift": hyper_shift,
            "namespaces": namespaces,
            "rbacs": rbacs,
            "extra": extra,
        }, timeout)

    @checked
    def rate(
        self,
        *,
        domain: str,
        enable_lxd_vm: bool | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool | None = None,
        cluster_api_configuration: str | None = None,
        node_pools: Sequence[palette.NodePoolOptions | Mapping[str, Any]] | None = None,
        period: palette.RatePeriod | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> palette.ClusterRate:
        """What a cluster would cost per hour, for machines and disks of clouds that have a price.

        Mirrors `POST /v1/spectroclusters/maas/rate`.

        Args:
            domain: The DNS domain in MAAS.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses.
            cluster_api_configuration: YAML that overrides settings of Cluster API. Newer servers only.
            node_pools: The node pools.
            period: For how long. By default for an hour.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Clusters.rate", {
            "domain": domain,
            "enable_lxd_vm": enable_lxd_vm,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "cluster_api_configuration": cluster_api_configuration,
            "node_pools": node_pools,
            "period": period,
            "extra": extra,
        }, timeout)

    @checked
    def download_definition(
        self,
        *,
        name: str,
        cloud_type: str,
        profiles: Sequence[palette.DefinedProfileOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Profiles with values of one's own as an archive (`tar.gz`), from which a cluster can be made without Palette.

        Mirrors `POST /v1/spectroclusters/spc/download`.

        Args:
            name: The name.
            cloud_type: The cloud, e.g. `maas`.
            profiles: The profiles.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Clusters.download_definition", {
            "name": name,
            "cloud_type": cloud_type,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    def import_existing(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        mode: palette.ImportMode | None = None,
        ca_container_mount_path: str | None = None,
        ca_host_path: str | None = None,
        http_proxy: str | None = None,
        https_proxy: str | None = None,
        no_proxy: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Announces a cluster on MAAS that exists already, and returns its uid. It is imported once the manifest of
        `ClusterHandle.import_manifest` is applied to it.

        Mirrors `POST /v1/spectroclusters/maas/import`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            mode: How far Palette may go. By default it manages the cluster.
            ca_container_mount_path: Where the authority's certificate is in the containers.
            ca_host_path: Where the authority's certificate is on the nodes.
            http_proxy: The proxy for HTTP.
            https_proxy: The proxy for HTTPS.
            no_proxy: What is reached without a proxy, with commas.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Clusters.import_existing", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "mode": mode,
            "ca_container_mount_path": ca_container_mount_path,
            "ca_host_path": ca_host_path,
            "http_proxy": http_proxy,
            "https_proxy": https_proxy,
            "no_proxy": no_proxy,
            "extra": extra,
        }, timeout)

    @checked
    def import_generic(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        mode: palette.ImportMode | None = None,
        ca_container_mount_path: str | None = None,
        ca_host_path: str | None = None,
        http_proxy: str | None = None,
        https_proxy: str | None = None,
        no_proxy: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Announces a cluster on any cloud that exists already, and returns its uid; otherwise like
        `Clusters.import_existing`.

        Mirrors `POST /v1/spectroclusters/generic/import`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            mode: How far Palette may go. By default it manages the cluster.
            ca_container_mount_path: Where the authority's certificate is in the containers.
            ca_host_path: Where the authority's certificate is on the nodes.
            http_proxy: The proxy for HTTP.
            https_proxy: The proxy for HTTPS.
            no_proxy: What is reached without a proxy, with commas.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Clusters.import_generic", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "mode": mode,
            "ca_container_mount_path": ca_container_mount_path,
            "ca_host_path": ca_host_path,
            "http_proxy": http_proxy,
            "https_proxy": https_proxy,
            "no_proxy": no_proxy,
            "extra": extra,
        }, timeout)

    @checked
    def default_component_upgrades(
        self,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.ComponentUpgrades | None:
        """Whether Palette's own components are updated by themselves, where a cluster does not say otherwise.

        Mirrors `GET /v1/spectroclusters/upgrade/settings`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Clusters.default_component_upgrades", {}, timeout)

    @checked
    def set_default_component_upgrades(
        self,
        upgrades: palette.ComponentUpgrades,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says whether Palette's own components are updated by themselves, where a cluster does not say otherwise.

        Mirrors `POST /v1/spectroclusters/upgrade/settings`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("Clusters.set_default_component_upgrades", {"upgrades": upgrades}, timeout)


class AsyncClusters(Calls):
    """Clusters."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        cloud: str = ANY,
        deleted: bool = ANY,
        nested: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[palette.ClusterSummary]:
        """The clusters, page by page.

        Mirrors `POST /v1/dashboard/spectroclusters/search`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            cloud: The cloud, e.g. `maas`.
            deleted: Deleted clusters instead of the others.
            nested: Virtual clusters, which run inside others, instead of the others.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "Clusters.list", {
            "name": name,
            "name_contains": name_contains,
            "cloud": cloud,
            "deleted": deleted,
            "nested": nested,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        uid: str | Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
        *,
        timeout: float | timedelta | None = None,
    ) -> Cluster:
        """One cluster, by its uid or its name.

        Mirrors `GET /v1/spectroclusters/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return await self._client.invoke("Clusters.get", {"uid": uid}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> palette.ClusterSummary:
        """The cluster with exactly this name that is not deleted. A virtual cluster inside another is never meant.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see, `InvalidInputError` if there are several, as in
                different projects.
        """
        return await self._client.invoke("Clusters.find", {"name": name}, timeout)

    @checked
    async def validate_name(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Asks whether a new cluster may have this name.

        Mirrors `GET /v1/spectroclusters/validate/name`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError` or `BadRequestError` with the server's reason if not.
        """
        await self._client.invoke("Clusters.validate_name", {"name": name}, timeout)

    @checked
    async def validate(
        self,
        *,
        name: str,
        cloud_account_uid: str | palette.CloudAccount | palette.CloudAccountSummary,
        domain: str,
        labels: Mapping[str, str] | None = None,
        annotations: Mapping[str, str] | None = None,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        node_pools: Sequence[palette.NodePoolOptions | Mapping[str, Any]] | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool = False,
        enable_lxd_vm: bool = False,
        template_uid: str | None = None,
        cluster_type: ClusterType | None = None,
        backup_policy: palette.BackupPolicy | Mapping[str, Any] | None = None,
        scan_policy: palette.ScanPolicy | Mapping[str, Any] | None = None,
        os_patch_policy: palette.OsPatchPolicy | Mapping[str, Any] | None = None,
        control_plane_health_check_timeout: str | None = None,
        update_worker_pools_in_parallel: bool | None = None,
        timezone: str | None = None,
        pause: bool | None = None,
        meta_attribute: str | None = None,
        location: palette.Location | Mapping[str, Any] | None = None,
        host_cluster: palette.HostClusterOptions | Mapping[str, Any] | None = None,
        hyper_shift: palette.HyperShiftOptions | Mapping[str, Any] | None = None,
        namespaces: Sequence[palette.NamespaceOptions | Mapping[str, Any]] | None = None,
        rbacs: Sequence[palette.RbacOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ClusterProblem]:
        """Has the server check a cluster without creating it, and answers what is wrong with it: nothing if it would be
        created.

        Mirrors `POST /v1/spectroclusters/maas/validate`.

        Args:
            name: The name; unique in its project.
            cloud_account_uid: The cloud account.
            domain: The DNS domain in MAAS; it cannot be changed later.
            labels: Labels; the console shows them as tags: `env` with the value `prod` as `env:prod`, one with the
                value `spectro__tag` as its name alone.
            annotations: Annotations.
            profiles: The profiles: one for the infrastructure, and add-ons.
            node_pools: The node pools; one of them is the control plane.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses; then every pool needs a network.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            template_uid: A cluster template in place of profiles; it makes the time zone mandatory.
            cluster_type: Who manages it. By default `PureManage`.
            backup_policy: When and what to back up.
            scan_policy: When to scan.
            os_patch_policy: When the nodes' operating system is patched.
            control_plane_health_check_timeout: How long a control-plane node may be unready before it is replaced, e.g.
                `10m`.
            update_worker_pools_in_parallel: Whether worker pools are updated at the same time. By default one after the
                other.
            timezone: The time zone, e.g. `Europe/Berlin`.
            pause: Whether Palette leaves the cluster alone.
            meta_attribute: A free text about the cluster.
            location: Where it stands.
            host_cluster: Whether virtual clusters may run on it.
            hyper_shift: OpenShift or HyperShift.
            namespaces: Limits of namespaces.
            rbacs: Role bindings.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As any call, and for what makes the request one that Palette cannot check, such as an account that is not
                there.
        """
        return await self._client.invoke("Clusters.validate", {
            "name": name,
            "labels": labels,
            "annotations": annotations,
            "cloud_account_uid": cloud_account_uid,
            "profiles": profiles,
            "node_pools": node_pools,
            "domain": domain,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "enable_lxd_vm": enable_lxd_vm,
            "template_uid": template_uid,
            "cluster_type": cluster_type,
            "backup_policy": backup_policy,
            "scan_policy": scan_policy,
            "os_patch_policy": os_patch_policy,
            "control_plane_health_check_timeout": control_plane_health_check_timeout,
            "update_worker_pools_in_parallel": update_worker_pools_in_parallel,
            "timezone": timezone,
            "pause": pause,
            "meta_attribute": meta_attribute,
            "location": location,
            "host_cluster": host_cluster,
            "hyper_shift": hyper_shift,
            "namespaces": namespaces,
            "rbacs": rbacs,
            "extra": extra,
        }, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        cloud_account_uid: str | palette.CloudAccount | palette.CloudAccountSummary,
        domain: str,
        labels: Mapping[str, str] | None = None,
        annotations: Mapping[str, str] | None = None,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        node_pools: Sequence[palette.NodePoolOptions | Mapping[str, Any]] | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool = False,
        enable_lxd_vm: bool = False,
        template_uid: str | None = None,
        cluster_type: ClusterType | None = None,
        backup_policy: palette.BackupPolicy | Mapping[str, Any] | None = None,
        scan_policy: palette.ScanPolicy | Mapping[str, Any] | None = None,
        os_patch_policy: palette.OsPatchPolicy | Mapping[str, Any] | None = None,
        control_plane_health_check_timeout: str | None = None,
        update_worker_pools_in_parallel: bool | None = None,
        timezone: str | None = None,
        pause: bool | None = None,
        meta_attribute: str | None = None,
        location: palette.Location | Mapping[str, Any] | None = None,
        host_cluster: palette.HostClusterOptions | Mapping[str, Any] | None = None,
        hyper_shift: palette.HyperShiftOptions | Mapping[str, Any] | None = None,
        namespaces: Sequence[palette.NamespaceOptions | Mapping[str, Any]] | None = None,
        rbacs: Sequence[palette.RbacOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a cluster and returns its uid; see `ClusterHandle.wait_running_and_healthy`.

        Mirrors `POST /v1/spectroclusters/maas`.

        Args:
            name: The name; unique in its project.
            cloud_account_uid: The cloud account.
            domain: The DNS domain in MAAS; it cannot be changed later.
            labels: Labels; the console shows them as tags: `env` with the value `prod` as `env:prod`, one with the
                value `spectro__tag` as its name alone.
            annotations: Annotations.
            profiles: The profiles: one for the infrastructure, and add-ons.
            node_pools: The node pools; one of them is the control plane.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses; then every pool needs a network.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            template_uid: A cluster template in place of profiles; it makes the time zone mandatory.
            cluster_type: Who manages it. By default `PureManage`.
            backup_policy: When and what to back up.
            scan_policy: When to scan.
            os_patch_policy: When the nodes' operating system is patched.
            control_plane_health_check_timeout: How long a control-plane node may be unready before it is replaced, e.g.
                `10m`.
            update_worker_pools_in_parallel: Whether worker pools are updated at the same time. By default one after the
                other.
            timezone: The time zone, e.g. `Europe/Berlin`.
            pause: Whether Palette leaves the cluster alone.
            meta_attribute: A free text about the cluster.
            location: Where it stands.
            host_cluster: Whether virtual clusters may run on it.
            hyper_shift: OpenShift or HyperShift.
            namespaces: Limits of namespaces.
            rbacs: Role bindings.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError`, `BadRequestError` and as any call.
        """
        return await self._client.invoke("Clusters.create", {
            "name": name,
            "labels": labels,
            "annotations": annotations,
            "cloud_account_uid": cloud_account_uid,
            "profiles": profiles,
            "node_pools": node_pools,
            "domain": domain,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "enable_lxd_vm": enable_lxd_vm,
            "template_uid": template_uid,
            "cluster_type": cluster_type,
            "backup_policy": backup_policy,
            "scan_policy": scan_policy,
            "os_patch_policy": os_patch_policy,
            "control_plane_health_check_timeout": control_plane_health_check_timeout,
            "update_worker_pools_in_parallel": update_worker_pools_in_parallel,
            "timezone": timezone,
            "pause": pause,
            "meta_attribute": meta_attribute,
            "location": location,
            "host_cluster": host_cluster,
            "hyper_shift": hyper_shift,
            "namespaces": namespaces,
            "rbacs": rbacs,
            "extra": extra,
        }, timeout)

    @checked
    async def rate(
        self,
        *,
        domain: str,
        enable_lxd_vm: bool | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool | None = None,
        cluster_api_configuration: str | None = None,
        node_pools: Sequence[palette.NodePoolOptions | Mapping[str, Any]] | None = None,
        period: palette.RatePeriod | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> palette.ClusterRate:
        """What a cluster would cost per hour, for machines and disks of clouds that have a price.

        Mirrors `POST /v1/spectroclusters/maas/rate`.

        Args:
            domain: The DNS domain in MAAS.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses.
            cluster_api_configuration: YAML that overrides settings of Cluster API. Newer servers only.
            node_pools: The node pools.
            period: For how long. By default for an hour.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Clusters.rate", {
            "domain": domain,
            "enable_lxd_vm": enable_lxd_vm,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "cluster_api_configuration": cluster_api_configuration,
            "node_pools": node_pools,
            "period": period,
            "extra": extra,
        }, timeout)

    @checked
    async def download_definition(
        self,
        *,
        name: str,
        cloud_type: str,
        profiles: Sequence[palette.DefinedProfileOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Profiles with values of one's own as an archive (`tar.gz`), from which a cluster can be made without Palette.

        Mirrors `POST /v1/spectroclusters/spc/download`.

        Args:
            name: The name.
            cloud_type: The cloud, e.g. `maas`.
            profiles: The profiles.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Clusters.download_definition", {
            "name": name,
            "cloud_type": cloud_type,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    async def import_existing(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        mode: palette.ImportMode | None = None,
        ca_container_mount_path: str | None = None,
        ca_host_path: str | None = None,
        http_proxy: str | None = None,
        https_proxy: str | None = None,
        no_proxy: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Announces a cluster on MAAS that exists already, and returns its uid. It is imported once the manifest of
        `ClusterHandle.import_manifest` is applied to it.

        Mirrors `POST /v1/spectroclusters/maas/import`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            mode: How far Palette may go. By default it manages the cluster.
            ca_container_mount_path: Where the authority's certificate is in the containers.
            ca_host_path: Where the authority's certificate is on the nodes.
            http_proxy: The proxy for HTTP.
            https_proxy: The proxy for HTTPS.
            no_proxy: What is reached without a proxy, with commas.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Clusters.import_existing", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "mode": mode,
            "ca_container_mount_path": ca_container_mount_path,
            "ca_host_path": ca_host_path,
            "http_proxy": http_proxy,
            "https_proxy": https_proxy,
            "no_proxy": no_proxy,
            "extra": extra,
        }, timeout)

    @checked
    async def import_generic(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        mode: palette.ImportMode | None = None,
        ca_container_mount_path: str | None = None,
        ca_host_path: str | None = None,
        http_proxy: str | None = None,
        https_proxy: str | None = None,
        no_proxy: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Announces a cluster on any cloud that exists already, and returns its uid; otherwise like
        `Clusters.import_existing`.

        Mirrors `POST /v1/spectroclusters/generic/import`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            mode: How far Palette may go. By default it manages the cluster.
            ca_container_mount_path: Where the authority's certificate is in the containers.
            ca_host_path: Where the authority's certificate is on the nodes.
            http_proxy: The proxy for HTTP.
            https_proxy: The proxy for HTTPS.
            no_proxy: What is reached without a proxy, with commas.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Clusters.import_generic", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "mode": mode,
            "ca_container_mount_path": ca_container_mount_path,
            "ca_host_path": ca_host_path,
            "http_proxy": http_proxy,
            "https_proxy": https_proxy,
            "no_proxy": no_proxy,
            "extra": extra,
        }, timeout)

    @checked
    async def default_component_upgrades(
        self,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.ComponentUpgrades | None:
        """Whether Palette's own components are updated by themselves, where a cluster does not say otherwise.

        Mirrors `GET /v1/spectroclusters/upgrade/settings`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Clusters.default_component_upgrades", {}, timeout)

    @checked
    async def set_default_component_upgrades(
        self,
        upgrades: palette.ComponentUpgrades,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says whether Palette's own components are updated by themselves, where a cluster does not say otherwise.

        Mirrors `POST /v1/spectroclusters/upgrade/settings`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("Clusters.set_default_component_upgrades", {"upgrades": upgrades}, timeout)
