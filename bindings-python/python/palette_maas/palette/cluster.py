# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY, Secret, WaitProgress
from .._pages import AsyncPages, Pages

__dir__ = _module_dir(__name__)


ApplyAction = Literal["DownloadAndInstall", "DownloadAndInstallLater"]
"""When Palette applies a profile change. Mirrors `v1SpcApplySettings.actionType`.

A newer server may return other values.

* `DownloadAndInstall`: Download and install the cluster profile change immediately.
* `DownloadAndInstallLater`: Defer the cluster profile change until you explicitly apply it.
"""


ClusterState = Literal["Pending", "Provisioning", "Running", "Deleting", "Deleted", "Error", "Importing", "Unknown"]
"""The lifecycle state of a cluster.

A Running cluster is not necessarily healthy. Check `Health` in the cluster overview.

Mirrors `v1ClusterState`.

A newer server may return other values.

* `Pending`: The cluster was accepted, but provisioning has not started, for example because its gateway is busy.
* `Provisioning`: The cluster is being provisioned.
* `Running`: The cluster has been provisioned.
* `Deleting`: The cluster is being deleted.
* `Deleted`: The cluster has been deleted. Palette keeps its record for some time.
* `Error`: The cluster is in an error state.
* `Importing`: The cluster is being imported.
* `Unknown`: The cluster's Palette agent is not reporting.
"""


ClusterType = Literal["PureManage", "PureAttach", "AlloyMonitor", "AlloyAssist", "AlloyExtend"]
"""How Palette manages a cluster. The `Alloy…` values appear only in responses.

Mirrors `v1ClusterType`.

A newer server may return other values.

* `PureManage`: Palette provisioned the cluster and manages it.
* `PureAttach`: Palette is attached to a cluster that it did not provision.
* `AlloyMonitor`: An imported cluster that Palette only monitors.
* `AlloyAssist`: An imported cluster on which Palette manages add-ons.
* `AlloyExtend`: An imported cluster that Palette fully manages.
"""


class AddOnService(Model):
    """A service that an add-on exposes. Mirrors `v1SpectroClusterAddOnService`."""

    __slots__ = ()

    @property
    def endpoint(self) -> str:
        """The endpoint of the add-on service."""
        return self._get("endpoint")

    @property
    def name(self) -> str:
        """The name of the add-on service."""
        return self._get("name")


class ApiEndpoint(Model):
    """The endpoint of a Kubernetes API server. Mirrors `v1APIEndpoint`."""

    __slots__ = ()

    @property
    def host(self) -> str:
        """The hostname or IP address of the API server."""
        return self._get("host")

    @property
    def port(self) -> int:
        """The port of the API server."""
        return self._get("port")


class ApplyStatus(Model):
    """The status of a pending profile change on a cluster. Mirrors `v1SpcApply`."""

    __slots__ = ()

    @property
    def action_type(self) -> ApplyAction | None:
        """Whether the cluster profile change is applied immediately or deferred."""
        return self._get("action_type")

    @property
    def can_be_applied(self) -> bool:
        """Whether the cluster profile change is ready to be applied."""
        return self._get("can_be_applied")

    @property
    def patch_applied_time(self) -> datetime | None:
        """When a profile change was last applied."""
        return self._get("patch_applied_time")

    @property
    def last_modified_time(self) -> datetime | None:
        """When the profile change was last modified."""
        return self._get("last_modified_time")

    @property
    def crd_digest(self) -> str:
        """The digest of the custom resource definitions (CRDs)."""
        return self._get("crd_digest")

    @property
    def spc_hash(self) -> str:
        """The hash of all profiles on the cluster."""
        return self._get("spc_hash")

    @property
    def spc_infra_hash(self) -> str:
        """The hash of the infrastructure profile."""
        return self._get("spc_infra_hash")


class Cluster(Model):
    """A Kubernetes cluster that Palette manages.

    `spec` holds the desired state and `status` the observed state. This is a snapshot from the time of the request. To
    act on the cluster, use `ClusterHandle`.

    Mirrors `v1SpectroCluster`.
    """

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The API version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The resource kind, as reported by Palette."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """The cluster's metadata, including its name, UID and labels. The `overlordUid` annotation identifies its gateway."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterSpec:
        """The desired state of the cluster."""
        return self._get("spec")

    @property
    def status(self) -> ClusterStatus | None:
        """The observed state of the cluster. Briefly absent right after creation."""
        return self._get("status")

    @other_name
    def state(self) -> ClusterState | None:
        """The cluster's state, such as `Running`."""
        return self._get("state")

    @other_name
    def conditions(self) -> list[palette.Condition]:
        """The conditions that track the cluster's provisioning."""
        return self._get("conditions")

    @other_name
    def cloud_config_uid(self) -> str | None:
        """The UID of the cluster's cloud configuration."""
        return self._get("cloud_config_uid")

    @other_name
    def profiles(self) -> list[palette.ClusterProfileTemplate]:
        """The attached cluster profiles."""
        return self._get("profiles")

    @other_name
    def packs(self) -> list[palette.Pack]:
        """The packs of all attached profiles."""
        return self._get("packs")

    @other_name
    def kubernetes_version(self) -> str | None:
        """The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack."""
        return self._get("kubernetes_version")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def deleted_at(self) -> datetime | None:
        """The same as `metadata.deletion_timestamp`."""
        return self.metadata.deletion_timestamp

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


class ClusterProfileStatusSummary(Model):
    """The status of a cluster's profiles. Mirrors `v1ProfileStatus`."""

    __slots__ = ()

    @property
    def has_user_macros(self) -> bool:
        """Whether the pack values contain user-defined macros."""
        return self._get("has_user_macros")


class ClusterSpec(Model):
    """The desired state of a cluster. Mirrors `v1SpectroClusterSpec`."""

    __slots__ = ()

    @property
    def cloud_config_ref(self) -> palette.Reference | None:
        """A reference to the cluster's cloud configuration."""
        return self._get("cloud_config_ref")

    @property
    def cloud_type(self) -> str:
        """The cloud type, which is `maas` for MAAS clusters."""
        return self._get("cloud_type")

    @property
    def cluster_type(self) -> ClusterType | None:
        """How Palette manages the cluster."""
        return self._get("cluster_type")

    @property
    def profiles(self) -> list[palette.ClusterProfileTemplate]:
        """The attached cluster profiles, as copied at the time they were attached."""
        return self._get("profiles")

    @property
    def cluster_config(self) -> palette.ClusterConfig:
        """The management settings, such as OS patching, time zone, location and namespaces."""
        return self._get("cluster_config")

    @property
    def template(self) -> TemplateReference | None:
        """The cluster template that the cluster was created from."""
        return self._get("template")


class ClusterStatus(Model):
    """The observed state of a cluster. Mirrors `v1SpectroClusterStatus`."""

    __slots__ = ()

    @property
    def state(self) -> ClusterState | None:
        """The lifecycle state of the cluster."""
        return self._get("state")

    @property
    def conditions(self) -> list[palette.Condition]:
        """The conditions that track the cluster's provisioning."""
        return self._get("conditions")

    @property
    def packs(self) -> list[PackStatus]:
        """The installation status of each pack."""
        return self._get("packs")

    @property
    def api_endpoints(self) -> list[ApiEndpoint]:
        """The endpoints of the cluster's Kubernetes API server."""
        return self._get("api_endpoints")

    @property
    def repave(self) -> RepaveSummary | None:
        """The repave status, which shows whether a repave is waiting for approval."""
        return self._get("repave")

    @property
    def spc_apply(self) -> ApplyStatus | None:
        """Shows whether a profile change is waiting to be applied."""
        return self._get("spc_apply")

    @property
    def services(self) -> list[LoadBalancerService]:
        """The load balancer services that the cluster exposes."""
        return self._get("services")

    @property
    def upgrades(self) -> list[Upgrade]:
        """The upgrade history of the cluster."""
        return self._get("upgrades")

    @property
    def abort_timestamp(self) -> datetime | None:
        """When the cluster's creation was aborted, if it was."""
        return self._get("abort_timestamp")

    @property
    def add_on_services(self) -> list[AddOnService]:
        """The services that the cluster's add-ons expose."""
        return self._get("add_on_services")

    @property
    def import_status(self) -> palette.ClusterImport | None:
        """The import status, for an imported cluster."""
        return self._get("import_status")

    @property
    def fips(self) -> palette.ClusterFips | None:
        """The FIPS compliance of the cluster."""
        return self._get("fips")

    @property
    def location(self) -> palette.ClusterLocation | None:
        """The geographic location of the cluster."""
        return self._get("location")

    @property
    def profile_status(self) -> ClusterProfileStatusSummary | None:
        """The status of the cluster's profiles."""
        return self._get("profile_status")

    @property
    def virtual_clusters(self) -> palette.VirtualClusters | None:
        """The virtual clusters on this cluster or, for a virtual cluster, its host cluster."""
        return self._get("virtual_clusters")


class LoadBalancerService(Model):
    """A load balancer service on a cluster. Mirrors `v1LoadBalancerService`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the Kubernetes load balancer service."""
        return self._get("name")

    @property
    def host(self) -> str:
        """The hostname or IP address of the service."""
        return self._get("host")

    @property
    def ports(self) -> list[ServicePort]:
        """The ports that the service exposes."""
        return self._get("ports")


class PackManifestStatus(Model):
    """The status of one manifest in a pack. Mirrors `v1ClusterPackManifestStatus`."""

    __slots__ = ()

    @property
    def condition(self) -> palette.Condition | None:
        """The condition that shows the state of the manifest."""
        return self._get("condition")

    @property
    def name(self) -> str:
        """The name of the manifest."""
        return self._get("name")

    @property
    def uid(self) -> str:
        """The UID of the manifest."""
        return self._get("uid")


class PackStatus(Model):
    """The installation status of a pack on a cluster. Mirrors `v1ClusterPackStatus`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the pack."""
        return self._get("name")

    @property
    def version(self) -> str:
        """The version of the pack."""
        return self._get("version")

    @property
    def profile_uid(self) -> str:
        """The UID of the profile that contains the pack."""
        return self._get("profile_uid")

    @property
    def kind(self) -> str:
        """The pack type, such as `spectro` or `helm`."""
        return self._get("kind")

    @property
    def condition(self) -> palette.Condition | None:
        """The condition that shows whether the pack is ready."""
        return self._get("condition")

    @property
    def start_time(self) -> datetime | None:
        """When installation of the pack started."""
        return self._get("start_time")

    @property
    def end_time(self) -> datetime | None:
        """When installation of the pack finished."""
        return self._get("end_time")

    @property
    def services(self) -> list[LoadBalancerService]:
        """The load balancer services that the pack exposes."""
        return self._get("services")

    @property
    def manifests(self) -> list[PackManifestStatus]:
        """The status of the pack's manifests."""
        return self._get("manifests")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class RepaveSummary(Model):
    """The repave status of a cluster. Mirrors `v1ClusterRepaveStatus`."""

    __slots__ = ()

    @property
    def state(self) -> palette.RepaveState | None:
        """The approval state of the repave."""
        return self._get("state")


class ServicePort(Model):
    """A port that a service exposes. Mirrors `v1ServicePort`."""

    __slots__ = ()

    @property
    def port(self) -> int:
        """The port on which the service listens."""
        return self._get("port")

    @property
    def protocol(self) -> str:
        """The protocol of the port, such as TCP."""
        return self._get("protocol")


class TemplateReference(Model):
    """A reference to the cluster template that a cluster was created from. Mirrors `v1SpectroClusterTemplateRef`."""

    __slots__ = ()

    @property
    def project_uid(self) -> str:
        """The UID of the cluster template's project."""
        return self._get("project_uid")

    @property
    def uid(self) -> str:
        """The UID of the cluster template."""
        return self._get("uid")


class Upgrade(Model):
    """An entry in a cluster's upgrade history. Mirrors `v1Upgrades`."""

    __slots__ = ()

    @property
    def reason(self) -> list[str]:
        """The reasons why the cluster was upgraded."""
        return self._get("reason")

    @property
    def timestamp(self) -> datetime | None:
        """When the cluster was upgraded."""
        return self._get("timestamp")


class ClusterHandle(Handle):
    """Operates on one cluster, identified by UID or name.

    Use the handle to read the cluster's state, change its profiles and settings, download kubeconfigs, and delete it.
    Creating the handle does not send a request.
    """

    __slots__ = ()

    _definition = "ClusterHandle"

    @property
    def uid(self) -> str:
        """The identifier of the `Cluster`."""
        return self._keys["uid"]

    @checked
    def backups(self, *, timeout: float | timedelta | None = None) -> palette.Backups | None:
        """Gets the cluster's backup schedule and backups. Returns `None` if the cluster has never had a backup.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates the cluster's backup policy: its schedule and its content.

        The settings that you omit keep their values.

        Args:
            location_uid: The UID of the backup location.
            prefix: The prefix for backup names.
            name: The backup's name.
            location_name: The name of the backup location.
            location_kind: The type of the backup location, such as `s3` or `minio`.
            schedule: The schedule, as a cron expression.
            keep_hours: The retention period of the backups, in hours.
            include_all_disks: Whether the backup includes persistent volumes. Default: the existing policy's value, or
                true.
            cluster_resources: Which cluster-scoped resources the backup includes.
            namespaces: The namespaces to back up. Empty means all namespaces.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Removes the cluster's backup schedule. Existing backups are kept.

        Calls `DELETE /v1/spectroclusters/{uid}/features/backup`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Starts an on-demand backup. Returns the request UID to pass to `ClusterHandle.wait_backup`.

        Calls `POST /v1/spectroclusters/{uid}/features/backup/onDemand`.

        Args:
            location_uid: The UID of the backup location.
            prefix: The prefix for backup names.
            name: The backup's name.
            location_name: The name of the backup location.
            location_kind: The type of the backup location, such as `s3` or `minio`.
            schedule: The schedule, as a cron expression.
            keep_hours: The retention period of the backups, in hours.
            include_all_disks: Whether the backup includes persistent volumes. Default: the existing policy's value, or
                true.
            cluster_resources: Which cluster-scoped resources the backup includes.
            namespaces: The namespaces to back up. Empty means all namespaces.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until a requested backup has finished. This does not wait for scheduled backups.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the operation fails. `TimeoutError` if the wait times
                out. `CancelledError` if it is cancelled.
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
        """Deletes a backup of the cluster.

        Calls `DELETE /v1/spectroclusters/{uid}/features/backup/{backupName}/request/{requestUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the restore history of the cluster. Returns `None` if nothing has been restored to it.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Restores a backup of this cluster to the same or another cluster. Returns the request UID to pass to
        `ClusterHandle.wait_restore` on the destination cluster.

        Calls `POST /v1/spectroclusters/{uid}/features/restore/onDemand`.

        Args:
            backup_name: The name of the backup to restore.
            backup_request_uid: The UID of the request that created the backup.
            cluster_uid: The UID of the cluster to restore to.
            cluster_resources: Which cluster-scoped resources to restore.
            namespaces: The namespaces to restore. Empty means all namespaces.
            preserve_node_ports: Whether restored services keep their original node ports.
            restore_pvs: Whether to restore persistent volumes.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until a restore to this cluster has finished. This does not wait for the restored pods to become ready.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the operation fails. `TimeoutError` if the wait times
                out. `CancelledError` if it is cancelled.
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
        """Gets the cluster.

        Calls `GET /v1/spectroclusters/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster does not exist.
        """
        return self._client.invoke("ClusterHandle.get", {"uid": self.uid}, timeout)

    @checked
    def state(self, *, timeout: float | timedelta | None = None) -> ClusterState | None:
        """Gets only the lifecycle state of the cluster. This is the cheapest status request. Briefly returns `None`
        right after creation.

        Calls `GET /v1/spectroclusters/{uid}/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster does not exist.
        """
        return self._client.invoke("ClusterHandle.state", {"uid": self.uid}, timeout)

    @checked
    def summary(self, *, timeout: float | timedelta | None = None) -> palette.ClusterOverview:
        """Gets the console's summary of the cluster. Use `ClusterHandle.get` instead for the whole cluster.

        Calls `GET /v1/dashboard/spectroclusters/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return self._client.invoke("ClusterHandle.summary", {"uid": self.uid}, timeout)

    @checked
    def overview(self, *, timeout: float | timedelta | None = None) -> palette.ClusterOverview:
        """Gets the console's summary with the cluster's health. Use `ClusterHandle.get` for everything else.

        Calls `GET /v1/dashboard/spectroclusters/{uid}/overview`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster does not exist.
        """
        return self._client.invoke("ClusterHandle.overview", {"uid": self.uid}, timeout)

    @checked
    def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the cluster and releases its machines. The driver's `delete` also protects machines in maintenance,
        waits for the release, deletes a cloud account that it created, and reports leftovers.

        The cluster's gateway must be running. If the cluster is still being provisioned, this aborts provisioning.
        Use `ClusterHandle.wait_deleted` to wait for the result.

        Calls `DELETE /v1/spectroclusters/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster does not exist.
        """
        self._client.invoke("ClusterHandle.delete", {"uid": self.uid}, timeout)

    @checked
    def force_delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Force-deletes a cluster whose deletion is stuck. Its machines and IP addresses are not released, so you must
        clean them up manually. The driver's `force_delete` also lists those leftovers, with their cleanup commands.

        Palette allows this only after the cluster has been in the `Deleting` state for 15 minutes.

        Calls `DELETE /v1/spectroclusters/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` or `BadRequestError` if the cluster has not been deleting for long enough. The error
                names the rule, `E_FORCE_TOO_EARLY` or `E_FORCE_NOT_DELETING`.
        """
        self._client.invoke("ClusterHandle.force_delete", {"uid": self.uid}, timeout)

    @checked
    def certificates(self, *, timeout: float | timedelta | None = None) -> list[palette.NodeCertificates]:
        """Lists the control plane certificates of each node.

        Calls `GET /v1/spectroclusters/{uid}/k8certificates`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such certificate.
        """
        return self._client.invoke("ClusterHandle.certificates", {"uid": self.uid}, timeout)

    @checked
    def renew_certificates(self, *, timeout: float | timedelta | None = None) -> None:
        """Renews the control plane certificates, one node at a time.

        Calls `PATCH /v1/spectroclusters/{uid}/k8certificates/renew`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until the cluster is running and healthy, and each node pool has its size in ready nodes. Warns if you
        may not read the nodes. To wait for a repave too, use `ClusterHandle.wait_nodes`.

        A cluster reaches Running before it becomes healthy. Conditions that are not yet true are reported as
        progress, because Palette retries failed steps indefinitely. The wait fails if a repave is waiting for
        approval, because the cluster cannot progress until you call `ClusterHandle.approve_repave`.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the cluster fails, is deleted or has a repave waiting
                for approval. `TimeoutError` if the wait times out. `CancelledError` if it is cancelled.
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
        """Waits until the cluster's state is `Deleted` or Palette no longer has the cluster. This does not wait for
        MAAS to release and erase the cluster's machines.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the operation fails. `TimeoutError` if the wait times
                out. `CancelledError` if it is cancelled.
        """
        self._client.invoke("ClusterHandle.wait_deleted", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def import_manifest(self, *, timeout: float | timedelta | None = None) -> bytes:
        """Gets the manifest that imports the cluster. Apply it with `kubectl apply -f`. The YAML contains secrets.

        Calls `GET /v1/spectroclusters/{uid}/import/manifest`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return self._client.invoke("ClusterHandle.import_manifest", {"uid": self.uid}, timeout)

    @checked
    def manage_imported(self, *, timeout: float | timedelta | None = None) -> None:
        """Upgrades a read-only imported cluster to full management by Palette.

        Calls `PATCH /v1/spectroclusters/{uid}/import/upgrade`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the cluster's notifications, one page at a time. For a gateway's notifications, use the cluster that
        the gateway runs on.

        Calls `GET /v1/notifications/{objectKind}/{objectUid}`.

        Args:
            is_done: Whether to list only resolved (true) or only open (false) notifications. Default: both.
            filters: A Palette filter expression, such as `type=NotificationPackUpdate`. Join conditions with `AND` or
                `OR`, without spaces.
            order_by: The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates the cluster's name, labels and annotations. To change only tags or the description, use
        `ClusterHandle.set_tags` or `ClusterHandle.set_description`.

        The settings that you omit keep their values.

        Calls `PATCH /v1/spectroclusters/{uid}/metadata`.

        Args:
            name: The name of the cluster.
            annotations: The complete set of annotations, including `description`. An empty map removes all annotations.
            labels: The complete set of labels, which the Palette console shows as tags. An empty map removes all
                labels.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces the cluster's tags. Write each tag as `key:value` or `key`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("ClusterHandle.set_tags", {"uid": self.uid, "tags": tags}, timeout)

    @checked
    def set_description(self, text: str, *, timeout: float | timedelta | None = None) -> None:
        """Sets the cluster's description.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("ClusterHandle.set_description", {"uid": self.uid, "text": text}, timeout)

    @checked
    def set_meta_attribute(self, text: str, *, timeout: float | timedelta | None = None) -> None:
        """Sets the free-form text (meta attribute) that is stored with the cluster.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/clusterMetaAttribute`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates the geographic location of the cluster.

        The settings that you omit keep their values.

        Calls `PUT /v1/spectroclusters/{uid}/location`.

        Args:
            country_code: The code of the country where the cluster is located.
            country_name: The name of the country where the cluster is located.
            region_code: The code of the geographic region where the cluster is located.
            region_name: The name of the geographic region where the cluster is located.
            latitude: The latitude of the cluster's location, in degrees.
            longitude: The longitude of the cluster's location, in degrees.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets the time zone for all of the cluster's schedules, such as `Europe/Berlin`.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/timezone`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.set_timezone", {"uid": self.uid, "timezone": timezone}, timeout)

    @checked
    def set_os_patch_policy(
        self,
        *,
        on_boot: bool | None = None,
        reboot_if_required: bool | None = None,
        schedule: str | None = None,
        once_after: datetime | str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the OS patch policy: patches on a schedule, at first boot, or once.

        The settings that you omit keep their values.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/osPatch`.

        Args:
            on_boot: Whether to patch a node when it first boots.
            reboot_if_required: Whether to reboot a node if a patch requires it.
            schedule: The schedule, as a cron expression.
            once_after: The time after which to run a one-time patch.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        enabled: bool | None = None,
        endpoint_type: palette.HostEndpointType | None = None,
        ingress_host: str | None = None,
        ingress_port: int | None = None,
        external_ips: str | Sequence[str] | None = None,
        external_traffic_policy: str | None = None,
        source_ranges: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the settings for hosting and exposing virtual clusters.

        The settings that you omit keep their values.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/hostCluster`.

        Args:
            enabled: Whether the cluster can host virtual clusters.
            endpoint_type: How virtual clusters are exposed: through an ingress or a load balancer.
            ingress_host: The hostname of the ingress that exposes the virtual clusters.
            ingress_port: The port of the ingress that exposes the virtual clusters.
            external_ips: The external IP addresses of the load balancer.
            external_traffic_policy: The external traffic policy of the load balancer.
            source_ranges: The source CIDRs that are allowed to reach the load balancer.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets whether a virtual cluster is paused.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/lifecycleConfig`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets how long a control plane node can be `NotReady` before it is replaced, such as `10m`.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/controlPlaneHealthCheckTimeout`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets whether Palette's components on the cluster are upgraded automatically.

        Calls `POST /v1/spectroclusters/{uid}/upgrade/settings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        limit: int = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[palette.Event]:
        """Lists the cluster's events, one page at a time. Palette keeps the most recent 1000 events. For a gateway's
        events, use the cluster that the gateway runs on.

        Calls `GET /v1/events/components/spectrocluster/{uid}`.

        Args:
            filters: A Palette filter expression, such as `severity=Error`. Join conditions with `AND` or `OR`, without
                spaces.
            order_by: The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            limit: Maximum number of events. Without `order_by`, they are the newest ones, newest first.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such event.
        """
        return Pages(self._client, "ClusterHandle.events", {
            "uid": self.uid,
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "limit": limit,
            "extra": extra,
        }, timeout)

    @checked
    def follow_events(self, *, timeout: float | timedelta | None = None) -> Pages[palette.Event]:
        """Streams the cluster's events until the cluster is deleted. Yields the existing events, oldest first, and then
        each new event exactly once.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            If a request fails, the stream yields the error and ends.
        """
        return Pages(self._client, "ClusterHandle.follow_events", {"uid": self.uid}, timeout)

    @checked
    def admin_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Downloads the cluster's admin kubeconfig.

        Calls `GET /v1/spectroclusters/{uid}/assets/adminKubeconfig`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` until the overview's `has_kube_config` is true. `ForbiddenError` without
                `cluster.adminKubeconfigDownload`, which editors and viewers lack.
        """
        return self._client.invoke("ClusterHandle.admin_kubeconfig", {"uid": self.uid}, timeout)

    @checked
    def client_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Downloads the cluster's client kubeconfig, which may require users to log in.

        Calls `GET /v1/spectroclusters/{uid}/assets/kubeconfigclient`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` until the overview's `has_kube_config_client` is true.
        """
        return self._client.invoke("ClusterHandle.client_kubeconfig", {"uid": self.uid}, timeout)

    @checked
    def kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Downloads the cluster's default kubeconfig. It requires a login if the cluster's packs configure one.

        Calls `GET /v1/spectroclusters/{uid}/assets/kubeconfig`. Palette 4.10 lacks that route, and returns
        `ClusterHandle.client_kubeconfig` or, for a cluster without one, `ClusterHandle.admin_kubeconfig`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` until the overview's `has_kube_config` is true.
        """
        return self._client.invoke("ClusterHandle.kubeconfig", {"uid": self.uid}, timeout)

    @checked
    def token_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Downloads an admin kubeconfig that uses a token instead of a client certificate.

        Calls `GET /v1/spectroclusters/{uid}/assets/adminTokenKubeconfig`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Collects the cluster's logs and returns them as an archive. Waits until the collection has finished.

        Args:
            duration: How far back to collect logs, in minutes.
            labels: Label selectors for the pods to collect logs from. Empty means all pods.
            namespaces: The namespaces to collect logs from. Empty means all namespaces.
            mode: Whether to collect cluster or application logs. Default: cluster logs.
            lines: Maximum number of lines to collect from each log.
            node_logs: The paths of log files to collect from the nodes.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `FailedStateError` if the collection fails. `TimeoutError` if the wait times out. `CancelledError` if it is
                cancelled.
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
        """Starts collecting logs and returns the request UID.

        Calls `POST /v1/spectroclusters/{uid}/features/logFetcher`.

        Args:
            duration: How far back to collect logs, in minutes.
            labels: Label selectors for the pods to collect logs from. Empty means all pods.
            namespaces: The namespaces to collect logs from. Empty means all namespaces.
            mode: Whether to collect cluster or application logs. Default: cluster logs.
            lines: Maximum number of lines to collect from each log.
            node_logs: The paths of log files to collect from the nodes.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the status of a log collection request.

        Calls `GET /v1/spectroclusters/{uid}/features/logFetcher`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such log.
        """
        return self._client.invoke("ClusterHandle.log_request", {"uid": self.uid, "request_uid": request_uid}, timeout)

    @checked
    def namespaces(self, *, timeout: float | timedelta | None = None) -> list[palette.Namespace]:
        """Lists the namespaces on the cluster.

        Calls `GET /v1/spectroclusters/{uid}/namespaces`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        return self._client.invoke("ClusterHandle.namespaces", {"uid": self.uid}, timeout)

    @checked
    def namespace_limits(self, *, timeout: float | timedelta | None = None) -> List[palette.NamespaceLimits]:
        """Lists the resource quotas of the cluster's namespaces.

        Calls `GET /v1/spectroclusters/{uid}/config/namespaces`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces all namespace quotas on the cluster. Namespaces that do not exist are created. Palette deletes each
        namespace that you omit, with everything in it.

        To keep a value, read it with `ClusterHandle.namespace_limits`, and pass it back with your edits.

        Calls `PUT /v1/spectroclusters/{uid}/config/namespaces`.

        Args:
            namespaces: The complete list of namespace quotas. An empty list deletes all of these namespaces.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        self._client.invoke("ClusterHandle.replace_namespace_limits", {
            "uid": self.uid,
            "namespaces": namespaces,
            "extra": extra,
        }, timeout)

    @checked
    def delete_namespace(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a namespace that Palette manages, with everything in it. The other namespaces and their quotas stay.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if Palette manages no namespace with this name.
        """
        self._client.invoke("ClusterHandle.delete_namespace", {"uid": self.uid, "name": name}, timeout)

    @checked
    def update_namespace_limits(
        self,
        namespace: str | palette.NamespaceLimits,
        *,
        name: str,
        is_regex: bool | None = None,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the resource quota of one namespace.

        The settings that you omit keep their values.

        Calls `PUT /v1/spectroclusters/{uid}/config/namespaces/{namespaceUid}`.

        Args:
            name: The namespace name, or a regular expression if `is_regex` is set.
            is_regex: Whether the namespace's name is a regular expression.
            cpu_cores: Maximum number of CPU cores that the namespace can use.
            memory_mib: Maximum memory that the namespace can use, in MiB.
            gpu_limit: Maximum number of GPUs that the namespace can use. -1 means no limit.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
    def update_node_pool(
        self,
        name: str,
        *,
        size: int | None = None,
        min_size: int | None = None,
        max_size: int | None = None,
        workers_on_control_plane: bool | None = None,
        min_cpu: int | None = None,
        min_memory_mib: int | None = None,
        min_disk_gib: int | None = None,
        resource_pool: str | None = None,
        zones: str | Sequence[str] | None = None,
        tags: str | Sequence[str] | None = None,
        architecture: palette.Architecture | None = None,
        use_lxd_vm: bool | None = None,
        network: palette.NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        update_strategy: palette.UpdateStrategyTypeName | None = None,
        max_surge: str | None = None,
        max_unavailable: str | None = None,
        node_repave_interval: int | None = None,
        skip_kubernetes_upgrade: palette.SkipKubernetesUpgrade | None = None,
        taints: Sequence[palette.TaintOptions | Mapping[str, Any]] | None = None,
        node_labels: Mapping[str, str] | None = None,
        node_annotations: Mapping[str, str] | None = None,
        resource_tags: Mapping[str, str] | None = None,
        kubeadm_configuration: str | None = None,
        cluster_api_configuration: str | None = None,
        health_check_configuration: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes the given settings of a node pool, and keeps all others. These settings replace the pool's nodes:
        `min_cpu`, `min_memory_mib`, `min_disk_gib`, `resource_pool`, `zones`, `tags`, `architecture`, `use_lxd_vm`,
        `network`, `kubeadm_configuration`, `cluster_api_configuration` and `health_check_configuration`. So can
        disabling `skip_kubernetes_upgrade`.

        Returns before the nodes change; wait with `ClusterHandle.wait_nodes`. The driver's `apply` also checks the
        capacity and asks for your approval. Palette has no conditional update, so another client's edit of the pool
        between this call's read and its write is lost.

        Args:
            size: The number of nodes. A minimum and a maximum that both equal the old size follow it.
            min_size: Minimum number of nodes when autoscaling.
            max_size: Maximum number of nodes when autoscaling. 0 turns autoscaling off.
            workers_on_control_plane: Whether control plane nodes also run workloads.
            min_cpu: Minimum number of CPU cores for each machine. Replaces the pool's nodes.
            min_memory_mib: Minimum memory for each machine, in MiB. Replaces the pool's nodes.
            min_disk_gib: Minimum disk size for each machine, in GiB. Replaces the pool's nodes.
            resource_pool: The MAAS resource pool to allocate machines from. Replaces the pool's nodes.
            zones: The complete list of MAAS availability zones. Replaces the pool's nodes.
            tags: The complete list of MAAS tags that each machine must have. Replaces the pool's nodes.
            architecture: The CPU architecture of the machines. Replaces the pool's nodes.
            use_lxd_vm: Whether the nodes are LXD virtual machines. Replaces the pool's nodes.
            network: The network settings, for nodes with static IP addresses. Replaces the pool's nodes.
            update_strategy: The rolling update strategy: `expand_first`, `contract_first` or `custom`.
            max_surge: Maximum number or percentage of extra nodes during an update. Custom strategy only.
            max_unavailable: Maximum number or percentage of unavailable nodes during an update. Custom strategy only.
            node_repave_interval: How long a new node must be ready before the next node is replaced, in seconds. Worker
                pools only.
            skip_kubernetes_upgrade: Whether a worker pool skips Kubernetes upgrades. Disabling it replaces nodes that
                have skipped one.
            taints: The complete list of Kubernetes taints. An empty list removes all taints.
            node_labels: The complete set of Kubernetes labels. An empty set removes all labels.
            node_annotations: The complete set of Kubernetes annotations.
            resource_tags: The complete set of tags for the pool's cloud resources.
            kubeadm_configuration: YAML that overrides kubeadm settings, or an empty string for none. Replaces the
                pool's nodes.
            cluster_api_configuration: YAML that overrides Cluster API settings, or an empty string for none. Replaces
                the pool's nodes.
            health_check_configuration: YAML that overrides the machine health check, or an empty string for none.
                Replaces the pool's nodes.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster or pool. `StateConflictError` while the cluster is being
                provisioned.
        """
        self._client.invoke("ClusterHandle.update_node_pool", {
            "uid": self.uid,
            "name": name,
            "size": size,
            "min_size": min_size,
            "max_size": max_size,
            "workers_on_control_plane": workers_on_control_plane,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "min_disk_gib": min_disk_gib,
            "resource_pool": resource_pool,
            "zones": zones,
            "tags": tags,
            "architecture": architecture,
            "use_lxd_vm": use_lxd_vm,
            "network": network,
            "update_strategy": update_strategy,
            "max_surge": max_surge,
            "max_unavailable": max_unavailable,
            "node_repave_interval": node_repave_interval,
            "skip_kubernetes_upgrade": skip_kubernetes_upgrade,
            "taints": taints,
            "node_labels": node_labels,
            "node_annotations": node_annotations,
            "resource_tags": resource_tags,
            "kubeadm_configuration": kubeadm_configuration,
            "cluster_api_configuration": cluster_api_configuration,
            "health_check_configuration": health_check_configuration,
            "extra": extra,
        }, timeout)

    @checked
    def wait_nodes(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> list[palette.Machine]:
        """Waits until each node pool has its size in ready nodes, and no node is leaving or awaits a repave. Returns
        the nodes. Does not wait for packs to install, or for MAAS to release a machine. The default timeout is 6
        hours.

        Palette reports no version for a node. The wait therefore expects every node that is older than the cluster's
        last upgrade to be replaced, until its pool has been quiet for its repave interval plus ten minutes. It warns
        if it ends that way. An autoscaled pool may have any size within its bounds.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `FailedStateError` if the cluster fails, is deleted or has a repave waiting for approval. `TimeoutError`,
                with what remains, if the wait times out. `CancelledError` if it is cancelled.
        """
        return self._client.invoke("ClusterHandle.wait_nodes", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def node_pools(self, *, timeout: float | timedelta | None = None) -> list[palette.NodePool]:
        """Lists the cluster's node pools, including the control plane pool. The list is empty while Palette is still
        preparing the cluster.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `ClusterHandle.get`.
        """
        return self._client.invoke("ClusterHandle.node_pools", {"uid": self.uid}, timeout)

    @checked
    def add_node_pool(
        self,
        *,
        name: str,
        resource_pool: str,
        size: int | None = None,
        min_size: int | None = None,
        max_size: int | None = None,
        control_plane: bool = False,
        workers_on_control_plane: bool = False,
        labels: str | Sequence[str] | None = None,
        min_cpu: int | None = None,
        min_memory_mib: int | None = None,
        min_disk_gib: int | None = None,
        zones: str | Sequence[str] | None = None,
        tags: str | Sequence[str] | None = None,
        use_lxd_vm: bool = False,
        network: palette.NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        update_strategy: palette.UpdateStrategyTypeName | None = None,
        max_surge: str | None = None,
        max_unavailable: str | None = None,
        node_repave_interval: int | None = None,
        skip_kubernetes_upgrade: palette.SkipKubernetesUpgrade | None = None,
        taints: Sequence[palette.TaintOptions | Mapping[str, Any]] | None = None,
        node_labels: Mapping[str, str] | None = None,
        node_annotations: Mapping[str, str] | None = None,
        resource_tags: Mapping[str, str] | None = None,
        architecture: palette.Architecture | None = None,
        kubeadm_configuration: str | None = None,
        cluster_api_configuration: str | None = None,
        health_check_configuration: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a node pool and returns its UID. Returns before the nodes exist; wait with `ClusterHandle.wait_nodes`.

        Args:
            name: The name of the node pool. Unique within the cluster.
            resource_pool: The MAAS resource pool to allocate machines from. An empty string means any resource pool.
            size: The number of nodes in the pool. Required.
            min_size: Minimum number of nodes when autoscaling.
            max_size: Maximum number of nodes when autoscaling.
            control_plane: Whether this is the control plane pool.
            workers_on_control_plane: Whether control plane nodes also run workloads. Ignored for worker pools.
            labels: The labels of the pool itself (not of its nodes). Default: `control-plane` or `worker`.
            min_cpu: Minimum number of CPU cores for each machine.
            min_memory_mib: Minimum memory for each machine, in MiB.
            min_disk_gib: Minimum disk size for each machine, in GiB.
            zones: The MAAS availability zones to allocate machines from.
            tags: The MAAS tags that each machine must have. All must match.
            use_lxd_vm: Whether the nodes are LXD virtual machines.
            network: The network settings, for nodes with static IP addresses.
            update_strategy: The rolling update strategy, such as `expand_first` or `contract_first`. Default: Expand
                First.
            max_surge: Maximum number or percentage of extra nodes during an update. `Custom` strategy only.
            max_unavailable: Maximum number or percentage of unavailable nodes during an update. `Custom` strategy only.
            node_repave_interval: How long a new node must be ready before the next node is replaced, in seconds. Worker
                pools only.
            skip_kubernetes_upgrade: Whether the pool skips Kubernetes upgrades. Worker pools only.
            taints: The Kubernetes taints to apply to the nodes.
            node_labels: The Kubernetes labels to apply to the nodes.
            node_annotations: The Kubernetes annotations to apply to the nodes. Support on MAAS depends on the Palette
                version.
            resource_tags: Additional tags for the pool's cloud resources.
            architecture: The CPU architecture of the machines. Default: `amd64`.
            kubeadm_configuration: YAML that overrides the kubeadm settings of the Kubernetes pack. Worker pools only.
                Support on MAAS depends on the Palette version.
            cluster_api_configuration: YAML that overrides Cluster API settings. Requires a recent Palette version.
            health_check_configuration: YAML that overrides the machine health check settings. Requires a recent Palette
                version.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `ClusterHandle.get` and `CloudConfigHandle.create_node_pool`.
        """
        return self._client.invoke("ClusterHandle.add_node_pool", {
            "uid": self.uid,
            "name": name,
            "size": size,
            "min_size": min_size,
            "max_size": max_size,
            "control_plane": control_plane,
            "workers_on_control_plane": workers_on_control_plane,
            "labels": labels,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "min_disk_gib": min_disk_gib,
            "resource_pool": resource_pool,
            "zones": zones,
            "tags": tags,
            "use_lxd_vm": use_lxd_vm,
            "network": network,
            "update_strategy": update_strategy,
            "max_surge": max_surge,
            "max_unavailable": max_unavailable,
            "node_repave_interval": node_repave_interval,
            "skip_kubernetes_upgrade": skip_kubernetes_upgrade,
            "taints": taints,
            "node_labels": node_labels,
            "node_annotations": node_annotations,
            "resource_tags": resource_tags,
            "architecture": architecture,
            "kubeadm_configuration": kubeadm_configuration,
            "cluster_api_configuration": cluster_api_configuration,
            "health_check_configuration": health_check_configuration,
            "extra": extra,
        }, timeout)

    @checked
    def scale_node_pool(self, name: str, size: int, *, timeout: float | timedelta | None = None) -> None:
        """Scales a node pool to `size` nodes. Returns before the nodes change; wait with `ClusterHandle.wait_nodes`.

        A minimum and a maximum that both equal the old size follow it. The driver's `apply` also checks the
        capacity.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster or pool.
        """
        self._client.invoke("ClusterHandle.scale_node_pool", {"uid": self.uid, "name": name, "size": size}, timeout)

    @checked
    def delete_node_pool(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a node pool and its nodes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster or pool.
        """
        self._client.invoke("ClusterHandle.delete_node_pool", {"uid": self.uid, "name": name}, timeout)

    @checked
    def nodes(self, *, timeout: float | timedelta | None = None) -> List[palette.Machine]:
        """Lists the machines in all of the cluster's node pools. The list is empty while Palette is still preparing the
        cluster.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `ClusterHandle.get`.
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
        """Updates the cluster's description, or replaces all its tags or labels. To change its profiles or node pools,
        use `ClusterHandle.update_profiles` or `ClusterHandle.update_node_pool`.

        Args:
            description: A description of the cluster.
            tags: The complete list of tags, each written as `key:value` or `key`.
            labels: The complete set of labels. An alternative to `tags`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `InvalidInputError` if both `labels` and `tags` are set.
        """
        self._client.invoke("ClusterHandle.update", {
            "uid": self.uid,
            "description": description,
            "tags": tags,
            "labels": labels,
            "extra": extra,
        }, timeout)

    @checked
    def profiles(self, *, timeout: float | timedelta | None = None) -> list[palette.AttachedProfile]:
        """Lists the profiles attached to the cluster, with their pack values.

        Calls `GET /v1/spectroclusters/{uid}/profiles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster does not exist.
        """
        return self._client.invoke("ClusterHandle.profiles", {"uid": self.uid}, timeout)

    @checked
    def update_profiles(
        self,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        apply: ApplyAction | None = None,
        resolve_notification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the cluster's profiles. New profiles are attached, and attached profiles get the given values or
        versions. Another version of an attached profile upgrades it. Profiles, variables and overrides that you omit
        are kept.

        Calls `PATCH /v1/spectroclusters/{uid}/profiles`.

        Args:
            profiles: The profiles to attach or update. Required.
            apply: When to apply the change. Default: immediately.
            resolve_notification: Whether to mark the notification for this update as resolved. Default: false.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` while the cluster is being provisioned, and, before any change, if an override or the
                value of a sensitive variable cannot be kept.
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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        apply: ApplyAction | None = None,
        resolve_notification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all profiles on the cluster. Profiles that are not listed are detached.

        To keep a value, read it with `ClusterHandle.profiles`, and pass it back with your edits.

        Calls `PUT /v1/spectroclusters/{uid}/profiles`.

        Args:
            profiles: The profiles to attach or update. Required.
            apply: When to apply the change. Default: immediately.
            resolve_notification: Whether to mark the notification for this update as resolved. Default: false.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        profile_uids: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile | Sequence[str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Detaches profiles from the cluster. The infrastructure profile cannot be detached.

        Calls `DELETE /v1/spectroclusters/{uid}/profiles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.remove_profiles", {"uid": self.uid, "profile_uids": profile_uids}, timeout)

    @checked
    def profile_updates(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterProfileTemplate]:
        """Lists the pending profile updates. Each entry shows an attached profile as it is published now, without the
        cluster's overrides. The list is empty if there are no updates.

        Calls `GET /v1/spectroclusters/{uid}/profileUpdates`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Approves pack updates that `ClusterHandle.profile_updates` lists. A pack keeps the cluster's overrides,
        unless you pass values that differ from the update's.

        Calls `PATCH /v1/spectroclusters/{uid}/packRefs`.

        Args:
            profiles: The attached profiles to update.
            apply: When to apply the update. Default: immediately.
            notification_uid: The UID of the update notification to mark as resolved.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError`, before any change, if an override cannot be kept.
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
        """Approves all pending profile updates, and keeps the cluster's own pack values and manifests. Returns the
        number of profiles that change. See `ClusterHandle.profile_updates`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError`, before any change, if an override cannot be kept.
        """
        return self._client.invoke("ClusterHandle.apply_profile_updates", {"uid": self.uid}, timeout)

    @checked
    def apply_status(self, *, timeout: float | timedelta | None = None) -> ApplyStatus:
        """Checks whether a profile change is waiting to be applied.

        Calls `GET /v1/spectroclusters/{uid}/status/spcApply`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return self._client.invoke("ClusterHandle.apply_status", {"uid": self.uid}, timeout)

    @checked
    def apply_changes(self, *, timeout: float | timedelta | None = None) -> None:
        """Applies the profile changes that were deferred.

        Calls `POST /v1/spectroclusters/{uid}/status/spcApply`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        self._client.invoke("ClusterHandle.apply_changes", {"uid": self.uid}, timeout)

    @checked
    def rbacs(self, *, timeout: float | timedelta | None = None) -> List[palette.Rbac]:
        """Lists the cluster's role bindings.

        Calls `GET /v1/spectroclusters/{uid}/config/rbacs`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces all role bindings that Palette manages on the cluster.

        To keep a value, read it with `ClusterHandle.rbacs`, and pass it back with your edits.

        Calls `PUT /v1/spectroclusters/{uid}/config/rbacs`.

        Args:
            rbacs: The complete list of role bindings. An empty list removes all role bindings.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rbac.
        """
        self._client.invoke("ClusterHandle.replace_rbacs", {"uid": self.uid, "rbacs": rbacs, "extra": extra}, timeout)

    @checked
    def rbac(self, rbac: str | palette.Rbac, *, timeout: float | timedelta | None = None) -> palette.Rbac:
        """Gets one set of role bindings on the cluster.

        Calls `GET /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates one set of role bindings on the cluster.

        The settings that you omit keep their values.

        Calls `PUT /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.

        Args:
            name: The name of the set of role bindings.
            bindings: The role bindings in the set.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the repave that is in progress or waiting for approval.

        Calls `GET /v1/spectroclusters/{uid}/repave/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster or the repave does not exist.
        """
        return self._client.invoke("ClusterHandle.repave", {"uid": self.uid}, timeout)

    @checked
    def approve_repave(self, *, timeout: float | timedelta | None = None) -> None:
        """Approves the pending repave. Returns before any node is replaced; wait with `ClusterHandle.wait_nodes`.

        Calls `PATCH /v1/spectroclusters/{uid}/repave/approve`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` or `BadRequestError` if no repave is waiting for approval.
        """
        self._client.invoke("ClusterHandle.approve_repave", {"uid": self.uid}, timeout)

    @checked
    def validate_repave(
        self,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> palette.RepaveValidation:
        """Checks whether applying these profiles would repave the cluster's nodes.

        Calls `POST /v1/spectroclusters/{uid}/validate/repave`.

        Args:
            profiles: The proposed profiles, with their cluster-specific values.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such repave.
        """
        return self._client.invoke("ClusterHandle.validate_repave", {
            "uid": self.uid,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    def scan_schedule(self, *, timeout: float | timedelta | None = None) -> palette.ScanSchedule | None:
        """Gets the cluster's scheduled compliance scans. Returns `None` if no scan is scheduled.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates the cluster's compliance scan schedules. An empty schedule turns its scan off.

        The settings that you omit keep their values.

        Args:
            kube_bench: The cron schedule for kube-bench, the CIS configuration security scan.
            kube_hunter: The cron schedule for kube-hunter, the penetration test.
            sonobuoy: The cron schedule for the Sonobuoy conformance test, which takes up to two hours.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        location_uid: str | palette.BackupLocation | None = None,
        namespace: str | None = None,
        pod: str | None = None,
        scope: palette.ScanScope | None = None,
        syft: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Starts on-demand compliance scans. Returns the request UID to pass to `ClusterHandle.wait_scan`.

        Calls `POST /v1/spectroclusters/{uid}/features/complianceScan/onDemand`.

        Args:
            kube_bench: Whether to run kube-bench, the CIS configuration security scan.
            kube_hunter: Whether to run kube-hunter, the penetration test.
            sonobuoy: Whether to run the Sonobuoy conformance test, which takes up to two hours.
            format: The format of the software bill of materials (SBOM).
            label_selector: The label selector for the pods in the SBOM scan. Used with the `label-selector` scope.
            location_name: The name of the backup location that stores the SBOM.
            location_uid: The UID of the backup location that stores the SBOM.
            namespace: The namespace that the SBOM scan covers.
            pod: The pod that the SBOM scan covers. Used with the `pod` scope.
            scope: The part of the cluster that the SBOM scan covers. Default: the whole cluster.
            syft: Whether to run Syft to generate a software bill of materials (SBOM).
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the cluster's scan reports, without their findings.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/drivers`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until the requested scans have finished and returns their reports. This does not wait for scheduled
        scans.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the operation fails. `TimeoutError` if the wait times
                out. `CancelledError` if it is cancelled.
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
        """Gets a kube-bench (CIS configuration security) report, including its findings.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeBench`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets a kube-hunter (penetration test) report, including its findings.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeHunter`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets a Sonobuoy (conformance) report, including its findings.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/sonobuoy`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets a Syft (SBOM) report, including its vulnerabilities.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return self._client.invoke("ClusterHandle.syft_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    def sbom(self, report: str | palette.SyftReport, image: str, *, timeout: float | timedelta | None = None) -> bytes:
        """Downloads the software bill of materials (SBOM) of one container image.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft/sbom`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return self._client.invoke("ClusterHandle.sbom", {"uid": self.uid, "report": report, "image": image}, timeout)

    @checked
    def delete_scan_report(self, report: str, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a scan report.

        Calls `DELETE /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        self._client.invoke("ClusterHandle.delete_scan_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    def variables(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterVariables]:
        """Lists the variables of the cluster's profiles and their values.

        Calls `GET /v1/spectroclusters/{uid}/variables`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates variable values on the cluster. Variables that you omit keep their values. This may repave nodes.

        Calls `PATCH /v1/spectroclusters/{uid}/variables`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such variable.
        """
        self._client.invoke("ClusterHandle.update_variables", {"uid": self.uid, "profiles": profiles}, timeout)


class AsyncClusterHandle(Handle):
    """Operates on one cluster, identified by UID or name.

    Use the handle to read the cluster's state, change its profiles and settings, download kubeconfigs, and delete it.
    Creating the handle does not send a request.
    """

    __slots__ = ()

    _definition = "ClusterHandle"

    @property
    def uid(self) -> str:
        """The identifier of the `Cluster`."""
        return self._keys["uid"]

    @checked
    async def backups(self, *, timeout: float | timedelta | None = None) -> palette.Backups | None:
        """Gets the cluster's backup schedule and backups. Returns `None` if the cluster has never had a backup.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates the cluster's backup policy: its schedule and its content.

        The settings that you omit keep their values.

        Args:
            location_uid: The UID of the backup location.
            prefix: The prefix for backup names.
            name: The backup's name.
            location_name: The name of the backup location.
            location_kind: The type of the backup location, such as `s3` or `minio`.
            schedule: The schedule, as a cron expression.
            keep_hours: The retention period of the backups, in hours.
            include_all_disks: Whether the backup includes persistent volumes. Default: the existing policy's value, or
                true.
            cluster_resources: Which cluster-scoped resources the backup includes.
            namespaces: The namespaces to back up. Empty means all namespaces.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Removes the cluster's backup schedule. Existing backups are kept.

        Calls `DELETE /v1/spectroclusters/{uid}/features/backup`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Starts an on-demand backup. Returns the request UID to pass to `ClusterHandle.wait_backup`.

        Calls `POST /v1/spectroclusters/{uid}/features/backup/onDemand`.

        Args:
            location_uid: The UID of the backup location.
            prefix: The prefix for backup names.
            name: The backup's name.
            location_name: The name of the backup location.
            location_kind: The type of the backup location, such as `s3` or `minio`.
            schedule: The schedule, as a cron expression.
            keep_hours: The retention period of the backups, in hours.
            include_all_disks: Whether the backup includes persistent volumes. Default: the existing policy's value, or
                true.
            cluster_resources: Which cluster-scoped resources the backup includes.
            namespaces: The namespaces to back up. Empty means all namespaces.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until a requested backup has finished. This does not wait for scheduled backups.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the operation fails. `TimeoutError` if the wait times
                out. `CancelledError` if it is cancelled.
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
        """Deletes a backup of the cluster.

        Calls `DELETE /v1/spectroclusters/{uid}/features/backup/{backupName}/request/{requestUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the restore history of the cluster. Returns `None` if nothing has been restored to it.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Restores a backup of this cluster to the same or another cluster. Returns the request UID to pass to
        `ClusterHandle.wait_restore` on the destination cluster.

        Calls `POST /v1/spectroclusters/{uid}/features/restore/onDemand`.

        Args:
            backup_name: The name of the backup to restore.
            backup_request_uid: The UID of the request that created the backup.
            cluster_uid: The UID of the cluster to restore to.
            cluster_resources: Which cluster-scoped resources to restore.
            namespaces: The namespaces to restore. Empty means all namespaces.
            preserve_node_ports: Whether restored services keep their original node ports.
            restore_pvs: Whether to restore persistent volumes.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until a restore to this cluster has finished. This does not wait for the restored pods to become ready.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the operation fails. `TimeoutError` if the wait times
                out. `CancelledError` if it is cancelled.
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
        """Gets the cluster.

        Calls `GET /v1/spectroclusters/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster does not exist.
        """
        return await self._client.invoke("ClusterHandle.get", {"uid": self.uid}, timeout)

    @checked
    async def state(self, *, timeout: float | timedelta | None = None) -> ClusterState | None:
        """Gets only the lifecycle state of the cluster. This is the cheapest status request. Briefly returns `None`
        right after creation.

        Calls `GET /v1/spectroclusters/{uid}/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster does not exist.
        """
        return await self._client.invoke("ClusterHandle.state", {"uid": self.uid}, timeout)

    @checked
    async def summary(self, *, timeout: float | timedelta | None = None) -> palette.ClusterOverview:
        """Gets the console's summary of the cluster. Use `ClusterHandle.get` instead for the whole cluster.

        Calls `GET /v1/dashboard/spectroclusters/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return await self._client.invoke("ClusterHandle.summary", {"uid": self.uid}, timeout)

    @checked
    async def overview(self, *, timeout: float | timedelta | None = None) -> palette.ClusterOverview:
        """Gets the console's summary with the cluster's health. Use `ClusterHandle.get` for everything else.

        Calls `GET /v1/dashboard/spectroclusters/{uid}/overview`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster does not exist.
        """
        return await self._client.invoke("ClusterHandle.overview", {"uid": self.uid}, timeout)

    @checked
    async def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the cluster and releases its machines. The driver's `delete` also protects machines in maintenance,
        waits for the release, deletes a cloud account that it created, and reports leftovers.

        The cluster's gateway must be running. If the cluster is still being provisioned, this aborts provisioning.
        Use `ClusterHandle.wait_deleted` to wait for the result.

        Calls `DELETE /v1/spectroclusters/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster does not exist.
        """
        await self._client.invoke("ClusterHandle.delete", {"uid": self.uid}, timeout)

    @checked
    async def force_delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Force-deletes a cluster whose deletion is stuck. Its machines and IP addresses are not released, so you must
        clean them up manually. The driver's `force_delete` also lists those leftovers, with their cleanup commands.

        Palette allows this only after the cluster has been in the `Deleting` state for 15 minutes.

        Calls `DELETE /v1/spectroclusters/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` or `BadRequestError` if the cluster has not been deleting for long enough. The error
                names the rule, `E_FORCE_TOO_EARLY` or `E_FORCE_NOT_DELETING`.
        """
        await self._client.invoke("ClusterHandle.force_delete", {"uid": self.uid}, timeout)

    @checked
    async def certificates(self, *, timeout: float | timedelta | None = None) -> list[palette.NodeCertificates]:
        """Lists the control plane certificates of each node.

        Calls `GET /v1/spectroclusters/{uid}/k8certificates`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such certificate.
        """
        return await self._client.invoke("ClusterHandle.certificates", {"uid": self.uid}, timeout)

    @checked
    async def renew_certificates(self, *, timeout: float | timedelta | None = None) -> None:
        """Renews the control plane certificates, one node at a time.

        Calls `PATCH /v1/spectroclusters/{uid}/k8certificates/renew`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until the cluster is running and healthy, and each node pool has its size in ready nodes. Warns if you
        may not read the nodes. To wait for a repave too, use `ClusterHandle.wait_nodes`.

        A cluster reaches Running before it becomes healthy. Conditions that are not yet true are reported as
        progress, because Palette retries failed steps indefinitely. The wait fails if a repave is waiting for
        approval, because the cluster cannot progress until you call `ClusterHandle.approve_repave`.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the cluster fails, is deleted or has a repave waiting
                for approval. `TimeoutError` if the wait times out. `CancelledError` if it is cancelled.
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
        """Waits until the cluster's state is `Deleted` or Palette no longer has the cluster. This does not wait for
        MAAS to release and erase the cluster's machines.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the operation fails. `TimeoutError` if the wait times
                out. `CancelledError` if it is cancelled.
        """
        await self._client.invoke("ClusterHandle.wait_deleted", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def import_manifest(self, *, timeout: float | timedelta | None = None) -> bytes:
        """Gets the manifest that imports the cluster. Apply it with `kubectl apply -f`. The YAML contains secrets.

        Calls `GET /v1/spectroclusters/{uid}/import/manifest`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return await self._client.invoke("ClusterHandle.import_manifest", {"uid": self.uid}, timeout)

    @checked
    async def manage_imported(self, *, timeout: float | timedelta | None = None) -> None:
        """Upgrades a read-only imported cluster to full management by Palette.

        Calls `PATCH /v1/spectroclusters/{uid}/import/upgrade`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the cluster's notifications, one page at a time. For a gateway's notifications, use the cluster that
        the gateway runs on.

        Calls `GET /v1/notifications/{objectKind}/{objectUid}`.

        Args:
            is_done: Whether to list only resolved (true) or only open (false) notifications. Default: both.
            filters: A Palette filter expression, such as `type=NotificationPackUpdate`. Join conditions with `AND` or
                `OR`, without spaces.
            order_by: The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates the cluster's name, labels and annotations. To change only tags or the description, use
        `ClusterHandle.set_tags` or `ClusterHandle.set_description`.

        The settings that you omit keep their values.

        Calls `PATCH /v1/spectroclusters/{uid}/metadata`.

        Args:
            name: The name of the cluster.
            annotations: The complete set of annotations, including `description`. An empty map removes all annotations.
            labels: The complete set of labels, which the Palette console shows as tags. An empty map removes all
                labels.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces the cluster's tags. Write each tag as `key:value` or `key`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("ClusterHandle.set_tags", {"uid": self.uid, "tags": tags}, timeout)

    @checked
    async def set_description(self, text: str, *, timeout: float | timedelta | None = None) -> None:
        """Sets the cluster's description.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("ClusterHandle.set_description", {"uid": self.uid, "text": text}, timeout)

    @checked
    async def set_meta_attribute(self, text: str, *, timeout: float | timedelta | None = None) -> None:
        """Sets the free-form text (meta attribute) that is stored with the cluster.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/clusterMetaAttribute`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates the geographic location of the cluster.

        The settings that you omit keep their values.

        Calls `PUT /v1/spectroclusters/{uid}/location`.

        Args:
            country_code: The code of the country where the cluster is located.
            country_name: The name of the country where the cluster is located.
            region_code: The code of the geographic region where the cluster is located.
            region_name: The name of the geographic region where the cluster is located.
            latitude: The latitude of the cluster's location, in degrees.
            longitude: The longitude of the cluster's location, in degrees.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets the time zone for all of the cluster's schedules, such as `Europe/Berlin`.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/timezone`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.set_timezone", {"uid": self.uid, "timezone": timezone}, timeout)

    @checked
    async def set_os_patch_policy(
        self,
        *,
        on_boot: bool | None = None,
        reboot_if_required: bool | None = None,
        schedule: str | None = None,
        once_after: datetime | str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the OS patch policy: patches on a schedule, at first boot, or once.

        The settings that you omit keep their values.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/osPatch`.

        Args:
            on_boot: Whether to patch a node when it first boots.
            reboot_if_required: Whether to reboot a node if a patch requires it.
            schedule: The schedule, as a cron expression.
            once_after: The time after which to run a one-time patch.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        enabled: bool | None = None,
        endpoint_type: palette.HostEndpointType | None = None,
        ingress_host: str | None = None,
        ingress_port: int | None = None,
        external_ips: str | Sequence[str] | None = None,
        external_traffic_policy: str | None = None,
        source_ranges: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the settings for hosting and exposing virtual clusters.

        The settings that you omit keep their values.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/hostCluster`.

        Args:
            enabled: Whether the cluster can host virtual clusters.
            endpoint_type: How virtual clusters are exposed: through an ingress or a load balancer.
            ingress_host: The hostname of the ingress that exposes the virtual clusters.
            ingress_port: The port of the ingress that exposes the virtual clusters.
            external_ips: The external IP addresses of the load balancer.
            external_traffic_policy: The external traffic policy of the load balancer.
            source_ranges: The source CIDRs that are allowed to reach the load balancer.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets whether a virtual cluster is paused.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/lifecycleConfig`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets how long a control plane node can be `NotReady` before it is replaced, such as `10m`.

        Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/controlPlaneHealthCheckTimeout`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets whether Palette's components on the cluster are upgraded automatically.

        Calls `POST /v1/spectroclusters/{uid}/upgrade/settings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        limit: int = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[palette.Event]:
        """Lists the cluster's events, one page at a time. Palette keeps the most recent 1000 events. For a gateway's
        events, use the cluster that the gateway runs on.

        Calls `GET /v1/events/components/spectrocluster/{uid}`.

        Args:
            filters: A Palette filter expression, such as `severity=Error`. Join conditions with `AND` or `OR`, without
                spaces.
            order_by: The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            limit: Maximum number of events. Without `order_by`, they are the newest ones, newest first.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such event.
        """
        return AsyncPages(self._client, "ClusterHandle.events", {
            "uid": self.uid,
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "limit": limit,
            "extra": extra,
        }, timeout)

    @checked
    def follow_events(self, *, timeout: float | timedelta | None = None) -> AsyncPages[palette.Event]:
        """Streams the cluster's events until the cluster is deleted. Yields the existing events, oldest first, and then
        each new event exactly once.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            If a request fails, the stream yields the error and ends.
        """
        return AsyncPages(self._client, "ClusterHandle.follow_events", {"uid": self.uid}, timeout)

    @checked
    async def admin_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Downloads the cluster's admin kubeconfig.

        Calls `GET /v1/spectroclusters/{uid}/assets/adminKubeconfig`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` until the overview's `has_kube_config` is true. `ForbiddenError` without
                `cluster.adminKubeconfigDownload`, which editors and viewers lack.
        """
        return await self._client.invoke("ClusterHandle.admin_kubeconfig", {"uid": self.uid}, timeout)

    @checked
    async def client_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Downloads the cluster's client kubeconfig, which may require users to log in.

        Calls `GET /v1/spectroclusters/{uid}/assets/kubeconfigclient`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` until the overview's `has_kube_config_client` is true.
        """
        return await self._client.invoke("ClusterHandle.client_kubeconfig", {"uid": self.uid}, timeout)

    @checked
    async def kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Downloads the cluster's default kubeconfig. It requires a login if the cluster's packs configure one.

        Calls `GET /v1/spectroclusters/{uid}/assets/kubeconfig`. Palette 4.10 lacks that route, and returns
        `ClusterHandle.client_kubeconfig` or, for a cluster without one, `ClusterHandle.admin_kubeconfig`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` until the overview's `has_kube_config` is true.
        """
        return await self._client.invoke("ClusterHandle.kubeconfig", {"uid": self.uid}, timeout)

    @checked
    async def token_kubeconfig(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Downloads an admin kubeconfig that uses a token instead of a client certificate.

        Calls `GET /v1/spectroclusters/{uid}/assets/adminTokenKubeconfig`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Collects the cluster's logs and returns them as an archive. Waits until the collection has finished.

        Args:
            duration: How far back to collect logs, in minutes.
            labels: Label selectors for the pods to collect logs from. Empty means all pods.
            namespaces: The namespaces to collect logs from. Empty means all namespaces.
            mode: Whether to collect cluster or application logs. Default: cluster logs.
            lines: Maximum number of lines to collect from each log.
            node_logs: The paths of log files to collect from the nodes.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `FailedStateError` if the collection fails. `TimeoutError` if the wait times out. `CancelledError` if it is
                cancelled.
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
        """Starts collecting logs and returns the request UID.

        Calls `POST /v1/spectroclusters/{uid}/features/logFetcher`.

        Args:
            duration: How far back to collect logs, in minutes.
            labels: Label selectors for the pods to collect logs from. Empty means all pods.
            namespaces: The namespaces to collect logs from. Empty means all namespaces.
            mode: Whether to collect cluster or application logs. Default: cluster logs.
            lines: Maximum number of lines to collect from each log.
            node_logs: The paths of log files to collect from the nodes.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the status of a log collection request.

        Calls `GET /v1/spectroclusters/{uid}/features/logFetcher`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such log.
        """
        return await self._client.invoke("ClusterHandle.log_request", {
            "uid": self.uid,
            "request_uid": request_uid,
        }, timeout)

    @checked
    async def namespaces(self, *, timeout: float | timedelta | None = None) -> list[palette.Namespace]:
        """Lists the namespaces on the cluster.

        Calls `GET /v1/spectroclusters/{uid}/namespaces`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        return await self._client.invoke("ClusterHandle.namespaces", {"uid": self.uid}, timeout)

    @checked
    async def namespace_limits(self, *, timeout: float | timedelta | None = None) -> List[palette.NamespaceLimits]:
        """Lists the resource quotas of the cluster's namespaces.

        Calls `GET /v1/spectroclusters/{uid}/config/namespaces`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces all namespace quotas on the cluster. Namespaces that do not exist are created. Palette deletes each
        namespace that you omit, with everything in it.

        To keep a value, read it with `ClusterHandle.namespace_limits`, and pass it back with your edits.

        Calls `PUT /v1/spectroclusters/{uid}/config/namespaces`.

        Args:
            namespaces: The complete list of namespace quotas. An empty list deletes all of these namespaces.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such namespace.
        """
        await self._client.invoke("ClusterHandle.replace_namespace_limits", {
            "uid": self.uid,
            "namespaces": namespaces,
            "extra": extra,
        }, timeout)

    @checked
    async def delete_namespace(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a namespace that Palette manages, with everything in it. The other namespaces and their quotas stay.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if Palette manages no namespace with this name.
        """
        await self._client.invoke("ClusterHandle.delete_namespace", {"uid": self.uid, "name": name}, timeout)

    @checked
    async def update_namespace_limits(
        self,
        namespace: str | palette.NamespaceLimits,
        *,
        name: str,
        is_regex: bool | None = None,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the resource quota of one namespace.

        The settings that you omit keep their values.

        Calls `PUT /v1/spectroclusters/{uid}/config/namespaces/{namespaceUid}`.

        Args:
            name: The namespace name, or a regular expression if `is_regex` is set.
            is_regex: Whether the namespace's name is a regular expression.
            cpu_cores: Maximum number of CPU cores that the namespace can use.
            memory_mib: Maximum memory that the namespace can use, in MiB.
            gpu_limit: Maximum number of GPUs that the namespace can use. -1 means no limit.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
    async def update_node_pool(
        self,
        name: str,
        *,
        size: int | None = None,
        min_size: int | None = None,
        max_size: int | None = None,
        workers_on_control_plane: bool | None = None,
        min_cpu: int | None = None,
        min_memory_mib: int | None = None,
        min_disk_gib: int | None = None,
        resource_pool: str | None = None,
        zones: str | Sequence[str] | None = None,
        tags: str | Sequence[str] | None = None,
        architecture: palette.Architecture | None = None,
        use_lxd_vm: bool | None = None,
        network: palette.NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        update_strategy: palette.UpdateStrategyTypeName | None = None,
        max_surge: str | None = None,
        max_unavailable: str | None = None,
        node_repave_interval: int | None = None,
        skip_kubernetes_upgrade: palette.SkipKubernetesUpgrade | None = None,
        taints: Sequence[palette.TaintOptions | Mapping[str, Any]] | None = None,
        node_labels: Mapping[str, str] | None = None,
        node_annotations: Mapping[str, str] | None = None,
        resource_tags: Mapping[str, str] | None = None,
        kubeadm_configuration: str | None = None,
        cluster_api_configuration: str | None = None,
        health_check_configuration: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes the given settings of a node pool, and keeps all others. These settings replace the pool's nodes:
        `min_cpu`, `min_memory_mib`, `min_disk_gib`, `resource_pool`, `zones`, `tags`, `architecture`, `use_lxd_vm`,
        `network`, `kubeadm_configuration`, `cluster_api_configuration` and `health_check_configuration`. So can
        disabling `skip_kubernetes_upgrade`.

        Returns before the nodes change; wait with `ClusterHandle.wait_nodes`. The driver's `apply` also checks the
        capacity and asks for your approval. Palette has no conditional update, so another client's edit of the pool
        between this call's read and its write is lost.

        Args:
            size: The number of nodes. A minimum and a maximum that both equal the old size follow it.
            min_size: Minimum number of nodes when autoscaling.
            max_size: Maximum number of nodes when autoscaling. 0 turns autoscaling off.
            workers_on_control_plane: Whether control plane nodes also run workloads.
            min_cpu: Minimum number of CPU cores for each machine. Replaces the pool's nodes.
            min_memory_mib: Minimum memory for each machine, in MiB. Replaces the pool's nodes.
            min_disk_gib: Minimum disk size for each machine, in GiB. Replaces the pool's nodes.
            resource_pool: The MAAS resource pool to allocate machines from. Replaces the pool's nodes.
            zones: The complete list of MAAS availability zones. Replaces the pool's nodes.
            tags: The complete list of MAAS tags that each machine must have. Replaces the pool's nodes.
            architecture: The CPU architecture of the machines. Replaces the pool's nodes.
            use_lxd_vm: Whether the nodes are LXD virtual machines. Replaces the pool's nodes.
            network: The network settings, for nodes with static IP addresses. Replaces the pool's nodes.
            update_strategy: The rolling update strategy: `expand_first`, `contract_first` or `custom`.
            max_surge: Maximum number or percentage of extra nodes during an update. Custom strategy only.
            max_unavailable: Maximum number or percentage of unavailable nodes during an update. Custom strategy only.
            node_repave_interval: How long a new node must be ready before the next node is replaced, in seconds. Worker
                pools only.
            skip_kubernetes_upgrade: Whether a worker pool skips Kubernetes upgrades. Disabling it replaces nodes that
                have skipped one.
            taints: The complete list of Kubernetes taints. An empty list removes all taints.
            node_labels: The complete set of Kubernetes labels. An empty set removes all labels.
            node_annotations: The complete set of Kubernetes annotations.
            resource_tags: The complete set of tags for the pool's cloud resources.
            kubeadm_configuration: YAML that overrides kubeadm settings, or an empty string for none. Replaces the
                pool's nodes.
            cluster_api_configuration: YAML that overrides Cluster API settings, or an empty string for none. Replaces
                the pool's nodes.
            health_check_configuration: YAML that overrides the machine health check, or an empty string for none.
                Replaces the pool's nodes.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster or pool. `StateConflictError` while the cluster is being
                provisioned.
        """
        await self._client.invoke("ClusterHandle.update_node_pool", {
            "uid": self.uid,
            "name": name,
            "size": size,
            "min_size": min_size,
            "max_size": max_size,
            "workers_on_control_plane": workers_on_control_plane,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "min_disk_gib": min_disk_gib,
            "resource_pool": resource_pool,
            "zones": zones,
            "tags": tags,
            "architecture": architecture,
            "use_lxd_vm": use_lxd_vm,
            "network": network,
            "update_strategy": update_strategy,
            "max_surge": max_surge,
            "max_unavailable": max_unavailable,
            "node_repave_interval": node_repave_interval,
            "skip_kubernetes_upgrade": skip_kubernetes_upgrade,
            "taints": taints,
            "node_labels": node_labels,
            "node_annotations": node_annotations,
            "resource_tags": resource_tags,
            "kubeadm_configuration": kubeadm_configuration,
            "cluster_api_configuration": cluster_api_configuration,
            "health_check_configuration": health_check_configuration,
            "extra": extra,
        }, timeout)

    @checked
    async def wait_nodes(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> list[palette.Machine]:
        """Waits until each node pool has its size in ready nodes, and no node is leaving or awaits a repave. Returns
        the nodes. Does not wait for packs to install, or for MAAS to release a machine. The default timeout is 6
        hours.

        Palette reports no version for a node. The wait therefore expects every node that is older than the cluster's
        last upgrade to be replaced, until its pool has been quiet for its repave interval plus ten minutes. It warns
        if it ends that way. An autoscaled pool may have any size within its bounds.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `FailedStateError` if the cluster fails, is deleted or has a repave waiting for approval. `TimeoutError`,
                with what remains, if the wait times out. `CancelledError` if it is cancelled.
        """
        return await self._client.invoke("ClusterHandle.wait_nodes", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def node_pools(self, *, timeout: float | timedelta | None = None) -> list[palette.NodePool]:
        """Lists the cluster's node pools, including the control plane pool. The list is empty while Palette is still
        preparing the cluster.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `ClusterHandle.get`.
        """
        return await self._client.invoke("ClusterHandle.node_pools", {"uid": self.uid}, timeout)

    @checked
    async def add_node_pool(
        self,
        *,
        name: str,
        resource_pool: str,
        size: int | None = None,
        min_size: int | None = None,
        max_size: int | None = None,
        control_plane: bool = False,
        workers_on_control_plane: bool = False,
        labels: str | Sequence[str] | None = None,
        min_cpu: int | None = None,
        min_memory_mib: int | None = None,
        min_disk_gib: int | None = None,
        zones: str | Sequence[str] | None = None,
        tags: str | Sequence[str] | None = None,
        use_lxd_vm: bool = False,
        network: palette.NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        update_strategy: palette.UpdateStrategyTypeName | None = None,
        max_surge: str | None = None,
        max_unavailable: str | None = None,
        node_repave_interval: int | None = None,
        skip_kubernetes_upgrade: palette.SkipKubernetesUpgrade | None = None,
        taints: Sequence[palette.TaintOptions | Mapping[str, Any]] | None = None,
        node_labels: Mapping[str, str] | None = None,
        node_annotations: Mapping[str, str] | None = None,
        resource_tags: Mapping[str, str] | None = None,
        architecture: palette.Architecture | None = None,
        kubeadm_configuration: str | None = None,
        cluster_api_configuration: str | None = None,
        health_check_configuration: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a node pool and returns its UID. Returns before the nodes exist; wait with `ClusterHandle.wait_nodes`.

        Args:
            name: The name of the node pool. Unique within the cluster.
            resource_pool: The MAAS resource pool to allocate machines from. An empty string means any resource pool.
            size: The number of nodes in the pool. Required.
            min_size: Minimum number of nodes when autoscaling.
            max_size: Maximum number of nodes when autoscaling.
            control_plane: Whether this is the control plane pool.
            workers_on_control_plane: Whether control plane nodes also run workloads. Ignored for worker pools.
            labels: The labels of the pool itself (not of its nodes). Default: `control-plane` or `worker`.
            min_cpu: Minimum number of CPU cores for each machine.
            min_memory_mib: Minimum memory for each machine, in MiB.
            min_disk_gib: Minimum disk size for each machine, in GiB.
            zones: The MAAS availability zones to allocate machines from.
            tags: The MAAS tags that each machine must have. All must match.
            use_lxd_vm: Whether the nodes are LXD virtual machines.
            network: The network settings, for nodes with static IP addresses.
            update_strategy: The rolling update strategy, such as `expand_first` or `contract_first`. Default: Expand
                First.
            max_surge: Maximum number or percentage of extra nodes during an update. `Custom` strategy only.
            max_unavailable: Maximum number or percentage of unavailable nodes during an update. `Custom` strategy only.
            node_repave_interval: How long a new node must be ready before the next node is replaced, in seconds. Worker
                pools only.
            skip_kubernetes_upgrade: Whether the pool skips Kubernetes upgrades. Worker pools only.
            taints: The Kubernetes taints to apply to the nodes.
            node_labels: The Kubernetes labels to apply to the nodes.
            node_annotations: The Kubernetes annotations to apply to the nodes. Support on MAAS depends on the Palette
                version.
            resource_tags: Additional tags for the pool's cloud resources.
            architecture: The CPU architecture of the machines. Default: `amd64`.
            kubeadm_configuration: YAML that overrides the kubeadm settings of the Kubernetes pack. Worker pools only.
                Support on MAAS depends on the Palette version.
            cluster_api_configuration: YAML that overrides Cluster API settings. Requires a recent Palette version.
            health_check_configuration: YAML that overrides the machine health check settings. Requires a recent Palette
                version.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `ClusterHandle.get` and `CloudConfigHandle.create_node_pool`.
        """
        return await self._client.invoke("ClusterHandle.add_node_pool", {
            "uid": self.uid,
            "name": name,
            "size": size,
            "min_size": min_size,
            "max_size": max_size,
            "control_plane": control_plane,
            "workers_on_control_plane": workers_on_control_plane,
            "labels": labels,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "min_disk_gib": min_disk_gib,
            "resource_pool": resource_pool,
            "zones": zones,
            "tags": tags,
            "use_lxd_vm": use_lxd_vm,
            "network": network,
            "update_strategy": update_strategy,
            "max_surge": max_surge,
            "max_unavailable": max_unavailable,
            "node_repave_interval": node_repave_interval,
            "skip_kubernetes_upgrade": skip_kubernetes_upgrade,
            "taints": taints,
            "node_labels": node_labels,
            "node_annotations": node_annotations,
            "resource_tags": resource_tags,
            "architecture": architecture,
            "kubeadm_configuration": kubeadm_configuration,
            "cluster_api_configuration": cluster_api_configuration,
            "health_check_configuration": health_check_configuration,
            "extra": extra,
        }, timeout)

    @checked
    async def scale_node_pool(self, name: str, size: int, *, timeout: float | timedelta | None = None) -> None:
        """Scales a node pool to `size` nodes. Returns before the nodes change; wait with `ClusterHandle.wait_nodes`.

        A minimum and a maximum that both equal the old size follow it. The driver's `apply` also checks the
        capacity.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster or pool.
        """
        await self._client.invoke("ClusterHandle.scale_node_pool", {
            "uid": self.uid,
            "name": name,
            "size": size,
        }, timeout)

    @checked
    async def delete_node_pool(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a node pool and its nodes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster or pool.
        """
        await self._client.invoke("ClusterHandle.delete_node_pool", {"uid": self.uid, "name": name}, timeout)

    @checked
    async def nodes(self, *, timeout: float | timedelta | None = None) -> List[palette.Machine]:
        """Lists the machines in all of the cluster's node pools. The list is empty while Palette is still preparing the
        cluster.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `ClusterHandle.get`.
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
        """Updates the cluster's description, or replaces all its tags or labels. To change its profiles or node pools,
        use `ClusterHandle.update_profiles` or `ClusterHandle.update_node_pool`.

        Args:
            description: A description of the cluster.
            tags: The complete list of tags, each written as `key:value` or `key`.
            labels: The complete set of labels. An alternative to `tags`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `InvalidInputError` if both `labels` and `tags` are set.
        """
        await self._client.invoke("ClusterHandle.update", {
            "uid": self.uid,
            "description": description,
            "tags": tags,
            "labels": labels,
            "extra": extra,
        }, timeout)

    @checked
    async def profiles(self, *, timeout: float | timedelta | None = None) -> list[palette.AttachedProfile]:
        """Lists the profiles attached to the cluster, with their pack values.

        Calls `GET /v1/spectroclusters/{uid}/profiles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster does not exist.
        """
        return await self._client.invoke("ClusterHandle.profiles", {"uid": self.uid}, timeout)

    @checked
    async def update_profiles(
        self,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        apply: ApplyAction | None = None,
        resolve_notification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the cluster's profiles. New profiles are attached, and attached profiles get the given values or
        versions. Another version of an attached profile upgrades it. Profiles, variables and overrides that you omit
        are kept.

        Calls `PATCH /v1/spectroclusters/{uid}/profiles`.

        Args:
            profiles: The profiles to attach or update. Required.
            apply: When to apply the change. Default: immediately.
            resolve_notification: Whether to mark the notification for this update as resolved. Default: false.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` while the cluster is being provisioned, and, before any change, if an override or the
                value of a sensitive variable cannot be kept.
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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        apply: ApplyAction | None = None,
        resolve_notification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all profiles on the cluster. Profiles that are not listed are detached.

        To keep a value, read it with `ClusterHandle.profiles`, and pass it back with your edits.

        Calls `PUT /v1/spectroclusters/{uid}/profiles`.

        Args:
            profiles: The profiles to attach or update. Required.
            apply: When to apply the change. Default: immediately.
            resolve_notification: Whether to mark the notification for this update as resolved. Default: false.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        profile_uids: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile | Sequence[str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Detaches profiles from the cluster. The infrastructure profile cannot be detached.

        Calls `DELETE /v1/spectroclusters/{uid}/profiles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the pending profile updates. Each entry shows an attached profile as it is published now, without the
        cluster's overrides. The list is empty if there are no updates.

        Calls `GET /v1/spectroclusters/{uid}/profileUpdates`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Approves pack updates that `ClusterHandle.profile_updates` lists. A pack keeps the cluster's overrides,
        unless you pass values that differ from the update's.

        Calls `PATCH /v1/spectroclusters/{uid}/packRefs`.

        Args:
            profiles: The attached profiles to update.
            apply: When to apply the update. Default: immediately.
            notification_uid: The UID of the update notification to mark as resolved.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError`, before any change, if an override cannot be kept.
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
        """Approves all pending profile updates, and keeps the cluster's own pack values and manifests. Returns the
        number of profiles that change. See `ClusterHandle.profile_updates`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError`, before any change, if an override cannot be kept.
        """
        return await self._client.invoke("ClusterHandle.apply_profile_updates", {"uid": self.uid}, timeout)

    @checked
    async def apply_status(self, *, timeout: float | timedelta | None = None) -> ApplyStatus:
        """Checks whether a profile change is waiting to be applied.

        Calls `GET /v1/spectroclusters/{uid}/status/spcApply`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return await self._client.invoke("ClusterHandle.apply_status", {"uid": self.uid}, timeout)

    @checked
    async def apply_changes(self, *, timeout: float | timedelta | None = None) -> None:
        """Applies the profile changes that were deferred.

        Calls `POST /v1/spectroclusters/{uid}/status/spcApply`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        await self._client.invoke("ClusterHandle.apply_changes", {"uid": self.uid}, timeout)

    @checked
    async def rbacs(self, *, timeout: float | timedelta | None = None) -> List[palette.Rbac]:
        """Lists the cluster's role bindings.

        Calls `GET /v1/spectroclusters/{uid}/config/rbacs`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces all role bindings that Palette manages on the cluster.

        To keep a value, read it with `ClusterHandle.rbacs`, and pass it back with your edits.

        Calls `PUT /v1/spectroclusters/{uid}/config/rbacs`.

        Args:
            rbacs: The complete list of role bindings. An empty list removes all role bindings.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets one set of role bindings on the cluster.

        Calls `GET /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates one set of role bindings on the cluster.

        The settings that you omit keep their values.

        Calls `PUT /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.

        Args:
            name: The name of the set of role bindings.
            bindings: The role bindings in the set.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the repave that is in progress or waiting for approval.

        Calls `GET /v1/spectroclusters/{uid}/repave/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster or the repave does not exist.
        """
        return await self._client.invoke("ClusterHandle.repave", {"uid": self.uid}, timeout)

    @checked
    async def approve_repave(self, *, timeout: float | timedelta | None = None) -> None:
        """Approves the pending repave. Returns before any node is replaced; wait with `ClusterHandle.wait_nodes`.

        Calls `PATCH /v1/spectroclusters/{uid}/repave/approve`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` or `BadRequestError` if no repave is waiting for approval.
        """
        await self._client.invoke("ClusterHandle.approve_repave", {"uid": self.uid}, timeout)

    @checked
    async def validate_repave(
        self,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> palette.RepaveValidation:
        """Checks whether applying these profiles would repave the cluster's nodes.

        Calls `POST /v1/spectroclusters/{uid}/validate/repave`.

        Args:
            profiles: The proposed profiles, with their cluster-specific values.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such repave.
        """
        return await self._client.invoke("ClusterHandle.validate_repave", {
            "uid": self.uid,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    async def scan_schedule(self, *, timeout: float | timedelta | None = None) -> palette.ScanSchedule | None:
        """Gets the cluster's scheduled compliance scans. Returns `None` if no scan is scheduled.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates the cluster's compliance scan schedules. An empty schedule turns its scan off.

        The settings that you omit keep their values.

        Args:
            kube_bench: The cron schedule for kube-bench, the CIS configuration security scan.
            kube_hunter: The cron schedule for kube-hunter, the penetration test.
            sonobuoy: The cron schedule for the Sonobuoy conformance test, which takes up to two hours.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        location_uid: str | palette.BackupLocation | None = None,
        namespace: str | None = None,
        pod: str | None = None,
        scope: palette.ScanScope | None = None,
        syft: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Starts on-demand compliance scans. Returns the request UID to pass to `ClusterHandle.wait_scan`.

        Calls `POST /v1/spectroclusters/{uid}/features/complianceScan/onDemand`.

        Args:
            kube_bench: Whether to run kube-bench, the CIS configuration security scan.
            kube_hunter: Whether to run kube-hunter, the penetration test.
            sonobuoy: Whether to run the Sonobuoy conformance test, which takes up to two hours.
            format: The format of the software bill of materials (SBOM).
            label_selector: The label selector for the pods in the SBOM scan. Used with the `label-selector` scope.
            location_name: The name of the backup location that stores the SBOM.
            location_uid: The UID of the backup location that stores the SBOM.
            namespace: The namespace that the SBOM scan covers.
            pod: The pod that the SBOM scan covers. Used with the `pod` scope.
            scope: The part of the cluster that the SBOM scan covers. Default: the whole cluster.
            syft: Whether to run Syft to generate a software bill of materials (SBOM).
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the cluster's scan reports, without their findings.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/drivers`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until the requested scans have finished and returns their reports. This does not wait for scheduled
        scans.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the operation fails. `TimeoutError` if the wait times
                out. `CancelledError` if it is cancelled.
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
        """Gets a kube-bench (CIS configuration security) report, including its findings.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeBench`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets a kube-hunter (penetration test) report, including its findings.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeHunter`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets a Sonobuoy (conformance) report, including its findings.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/sonobuoy`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets a Syft (SBOM) report, including its vulnerabilities.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return await self._client.invoke("ClusterHandle.syft_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    async def sbom(
        self,
        report: str | palette.SyftReport,
        image: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Downloads the software bill of materials (SBOM) of one container image.

        Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft/sbom`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        return await self._client.invoke("ClusterHandle.sbom", {
            "uid": self.uid,
            "report": report,
            "image": image,
        }, timeout)

    @checked
    async def delete_scan_report(self, report: str, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a scan report.

        Calls `DELETE /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such scan.
        """
        await self._client.invoke("ClusterHandle.delete_scan_report", {"uid": self.uid, "report": report}, timeout)

    @checked
    async def variables(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterVariables]:
        """Lists the variables of the cluster's profiles and their values.

        Calls `GET /v1/spectroclusters/{uid}/variables`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates variable values on the cluster. Variables that you omit keep their values. This may repave nodes.

        Calls `PATCH /v1/spectroclusters/{uid}/variables`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such variable.
        """
        await self._client.invoke("ClusterHandle.update_variables", {"uid": self.uid, "profiles": profiles}, timeout)


class Clusters(Calls):
    """Lists, validates, creates and imports clusters.

    To act on one existing cluster, use `ClusterHandle`.
    """

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        state: ClusterState | Sequence[ClusterState] = ANY,
        tags: str | Sequence[str] = ANY,
        cloud: str = ANY,
        deleted: bool = ANY,
        nested: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[palette.ClusterSummary]:
        """Lists the clusters that match the filter, one page at a time.

        Calls `POST /v1/dashboard/spectroclusters/search`.

        Args:
            name: Only clusters with exactly this name.
            name_contains: Only clusters whose name contains this text.
            state: Only clusters in one of these states.
            tags: Only clusters that have all of these tags, each written as `key:value` or `key`.
            cloud: Only clusters of this cloud type, such as `maas`.
            deleted: Whether to list deleted clusters instead of existing ones.
            nested: Whether to list virtual clusters instead of regular ones.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "Clusters.list", {
            "name": name,
            "name_contains": name_contains,
            "state": state,
            "tags": tags,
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
        """Gets a cluster by UID or name.

        Calls `GET /v1/spectroclusters/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return self._client.invoke("Clusters.get", {"uid": uid}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> palette.ClusterSummary:
        """Finds a cluster by exact name. Deleted clusters and virtual clusters are ignored.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a cluster with this name. `InvalidInputError` if several clusters
                have the name, for example in different projects.
        """
        return self._client.invoke("Clusters.find", {"name": name}, timeout)

    @checked
    def validate_name(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Checks whether a name is available for a new cluster.

        Calls `GET /v1/spectroclusters/validate/name`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` or `BadRequestError`, with the reason from Palette, if the name cannot be used.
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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        node_pools: Sequence[palette.NodePoolOptions | Mapping[str, Any]] | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool = False,
        enable_lxd_vm: bool = False,
        template_uid: str | palette.ClusterTemplate | palette.ClusterTemplateSummary | TemplateReference | palette.TemplateUse | None = None,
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
        """Validates a cluster without creating it. Returns the problems that Palette found, or an empty list if the
        cluster can be created.

        Calls `POST /v1/spectroclusters/maas/validate`.

        Args:
            name: The name of the cluster. Must be unique within its project.
            cloud_account_uid: The UID of the cloud account to use.
            domain: The MAAS DNS domain. Cannot be changed after the cluster is created.
            labels: The labels of the cluster. The Palette console shows the label `env` with the value `prod` as the
                tag `env:prod`. A label with the value `spectro__tag` appears as a tag with only its name.
            annotations: The annotations of the cluster.
            profiles: The cluster profiles: one infrastructure profile and any add-on profiles. Give each as
                `name@version`, or with its options.
            node_pools: The node pools. One of them must be the control plane pool.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses. If true, every node pool needs a `network`.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            template_uid: The UID of a cluster template to use instead of `profiles`. Requires `timezone`.
            cluster_type: How Palette manages the cluster. Default: `PureManage`.
            backup_policy: The schedule and content of backups.
            scan_policy: The schedule of compliance scans.
            os_patch_policy: The OS patching schedule for the nodes.
            control_plane_health_check_timeout: How long a control plane node can be `NotReady` before it is replaced,
                such as `10m`.
            update_worker_pools_in_parallel: Whether to update worker pools in parallel. Default: one pool at a time.
            timezone: The cluster's time zone, such as `Europe/Berlin`.
            pause: Whether Palette's management of the cluster is paused.
            meta_attribute: Free-form text to store with the cluster.
            location: The geographic location of the cluster.
            host_cluster: The settings for hosting virtual clusters on this cluster.
            hyper_shift: The cluster's OpenShift or HyperShift settings.
            namespaces: The resource quotas for the cluster's namespaces.
            rbacs: The Kubernetes role bindings to create on the cluster.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            Fails if Palette cannot validate the request at all, for example because the cloud account does not exist.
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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        node_pools: Sequence[palette.NodePoolOptions | Mapping[str, Any]] | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool = False,
        enable_lxd_vm: bool = False,
        template_uid: str | palette.ClusterTemplate | palette.ClusterTemplateSummary | TemplateReference | palette.TemplateUse | None = None,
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
        """Creates a cluster and returns its UID. Use `ClusterHandle.wait_running_and_healthy` to wait for provisioning.

        Calls `POST /v1/spectroclusters/maas`.

        Args:
            name: The name of the cluster. Must be unique within its project.
            cloud_account_uid: The UID of the cloud account to use.
            domain: The MAAS DNS domain. Cannot be changed after the cluster is created.
            labels: The labels of the cluster. The Palette console shows the label `env` with the value `prod` as the
                tag `env:prod`. A label with the value `spectro__tag` appears as a tag with only its name.
            annotations: The annotations of the cluster.
            profiles: The cluster profiles: one infrastructure profile and any add-on profiles. Give each as
                `name@version`, or with its options.
            node_pools: The node pools. One of them must be the control plane pool.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses. If true, every node pool needs a `network`.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            template_uid: The UID of a cluster template to use instead of `profiles`. Requires `timezone`.
            cluster_type: How Palette manages the cluster. Default: `PureManage`.
            backup_policy: The schedule and content of backups.
            scan_policy: The schedule of compliance scans.
            os_patch_policy: The OS patching schedule for the nodes.
            control_plane_health_check_timeout: How long a control plane node can be `NotReady` before it is replaced,
                such as `10m`.
            update_worker_pools_in_parallel: Whether to update worker pools in parallel. Default: one pool at a time.
            timezone: The cluster's time zone, such as `Europe/Berlin`.
            pause: Whether Palette's management of the cluster is paused.
            meta_attribute: Free-form text to store with the cluster.
            location: The geographic location of the cluster.
            host_cluster: The settings for hosting virtual clusters on this cluster.
            hyper_shift: The cluster's OpenShift or HyperShift settings.
            namespaces: The resource quotas for the cluster's namespaces.
            rbacs: The Kubernetes role bindings to create on the cluster.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use. `BadRequestError` if Palette rejects the options.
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
        """Estimates the hourly cost of a cluster. Covers the machines and disks of clouds that have pricing data.

        Calls `POST /v1/spectroclusters/maas/rate`.

        Args:
            domain: The MAAS DNS domain of the cluster's machines.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses.
            cluster_api_configuration: YAML that overrides Cluster API settings. Requires a recent Palette version.
            node_pools: The node pools of the cluster.
            period: The period to estimate the cost for. Default: one hour.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        profiles: Sequence[palette.DefinedProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Downloads a cluster definition as a `tar.gz` archive. You can use the archive to create a cluster without
        Palette.

        Calls `POST /v1/spectroclusters/spc/download`.

        Args:
            name: The name of the cluster definition.
            cloud_type: The cloud type, such as `maas`.
            profiles: The profiles to include in the definition.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Imports a Kubernetes cluster that was created outside Palette. Returns the cluster's UID.

        To complete the import, apply the manifest from `ClusterHandle.import_manifest` to the cluster.

        Calls `POST /v1/spectroclusters/maas/import`.

        Args:
            name: The name to give the imported cluster in Palette.
            annotations: The annotations to set on the imported cluster.
            labels: The labels of the cluster. The Palette console shows them as tags.
            mode: The level of access that Palette has. Default: Palette manages the cluster.
            ca_container_mount_path: The path at which the proxy's CA certificate is mounted in containers.
            ca_host_path: The path of the proxy's CA certificate on the nodes.
            http_proxy: The URL of the HTTP proxy.
            https_proxy: The URL of the HTTPS proxy.
            no_proxy: The hosts that bypass the proxy, separated by commas.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Registers an existing cluster on any cloud for import and returns its UID. In all other respects, this call
        behaves like `Clusters.import_existing`.

        Calls `POST /v1/spectroclusters/generic/import`.

        Args:
            name: The name to give the imported cluster in Palette.
            annotations: The annotations to set on the imported cluster.
            labels: The labels of the cluster. The Palette console shows them as tags.
            mode: The level of access that Palette has. Default: Palette manages the cluster.
            ca_container_mount_path: The path at which the proxy's CA certificate is mounted in containers.
            ca_host_path: The path of the proxy's CA certificate on the nodes.
            http_proxy: The URL of the HTTP proxy.
            https_proxy: The URL of the HTTPS proxy.
            no_proxy: The hosts that bypass the proxy, separated by commas.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Gets the default setting for automatic upgrades of Palette's components. Individual clusters can override it.

        Calls `GET /v1/spectroclusters/upgrade/settings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Clusters.default_component_upgrades", {}, timeout)

    @checked
    def set_default_component_upgrades(
        self,
        upgrades: palette.ComponentUpgrades,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Sets the default for automatic upgrades of Palette's components. Individual clusters can override it.

        Calls `POST /v1/spectroclusters/upgrade/settings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("Clusters.set_default_component_upgrades", {"upgrades": upgrades}, timeout)


class AsyncClusters(Calls):
    """Lists, validates, creates and imports clusters.

    To act on one existing cluster, use `ClusterHandle`.
    """

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        state: ClusterState | Sequence[ClusterState] = ANY,
        tags: str | Sequence[str] = ANY,
        cloud: str = ANY,
        deleted: bool = ANY,
        nested: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[palette.ClusterSummary]:
        """Lists the clusters that match the filter, one page at a time.

        Calls `POST /v1/dashboard/spectroclusters/search`.

        Args:
            name: Only clusters with exactly this name.
            name_contains: Only clusters whose name contains this text.
            state: Only clusters in one of these states.
            tags: Only clusters that have all of these tags, each written as `key:value` or `key`.
            cloud: Only clusters of this cloud type, such as `maas`.
            deleted: Whether to list deleted clusters instead of existing ones.
            nested: Whether to list virtual clusters instead of regular ones.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "Clusters.list", {
            "name": name,
            "name_contains": name_contains,
            "state": state,
            "tags": tags,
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
        """Gets a cluster by UID or name.

        Calls `GET /v1/spectroclusters/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster.
        """
        return await self._client.invoke("Clusters.get", {"uid": uid}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> palette.ClusterSummary:
        """Finds a cluster by exact name. Deleted clusters and virtual clusters are ignored.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a cluster with this name. `InvalidInputError` if several clusters
                have the name, for example in different projects.
        """
        return await self._client.invoke("Clusters.find", {"name": name}, timeout)

    @checked
    async def validate_name(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Checks whether a name is available for a new cluster.

        Calls `GET /v1/spectroclusters/validate/name`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` or `BadRequestError`, with the reason from Palette, if the name cannot be used.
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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        node_pools: Sequence[palette.NodePoolOptions | Mapping[str, Any]] | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool = False,
        enable_lxd_vm: bool = False,
        template_uid: str | palette.ClusterTemplate | palette.ClusterTemplateSummary | TemplateReference | palette.TemplateUse | None = None,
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
        """Validates a cluster without creating it. Returns the problems that Palette found, or an empty list if the
        cluster can be created.

        Calls `POST /v1/spectroclusters/maas/validate`.

        Args:
            name: The name of the cluster. Must be unique within its project.
            cloud_account_uid: The UID of the cloud account to use.
            domain: The MAAS DNS domain. Cannot be changed after the cluster is created.
            labels: The labels of the cluster. The Palette console shows the label `env` with the value `prod` as the
                tag `env:prod`. A label with the value `spectro__tag` appears as a tag with only its name.
            annotations: The annotations of the cluster.
            profiles: The cluster profiles: one infrastructure profile and any add-on profiles. Give each as
                `name@version`, or with its options.
            node_pools: The node pools. One of them must be the control plane pool.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses. If true, every node pool needs a `network`.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            template_uid: The UID of a cluster template to use instead of `profiles`. Requires `timezone`.
            cluster_type: How Palette manages the cluster. Default: `PureManage`.
            backup_policy: The schedule and content of backups.
            scan_policy: The schedule of compliance scans.
            os_patch_policy: The OS patching schedule for the nodes.
            control_plane_health_check_timeout: How long a control plane node can be `NotReady` before it is replaced,
                such as `10m`.
            update_worker_pools_in_parallel: Whether to update worker pools in parallel. Default: one pool at a time.
            timezone: The cluster's time zone, such as `Europe/Berlin`.
            pause: Whether Palette's management of the cluster is paused.
            meta_attribute: Free-form text to store with the cluster.
            location: The geographic location of the cluster.
            host_cluster: The settings for hosting virtual clusters on this cluster.
            hyper_shift: The cluster's OpenShift or HyperShift settings.
            namespaces: The resource quotas for the cluster's namespaces.
            rbacs: The Kubernetes role bindings to create on the cluster.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            Fails if Palette cannot validate the request at all, for example because the cloud account does not exist.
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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        node_pools: Sequence[palette.NodePoolOptions | Mapping[str, Any]] | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool = False,
        enable_lxd_vm: bool = False,
        template_uid: str | palette.ClusterTemplate | palette.ClusterTemplateSummary | TemplateReference | palette.TemplateUse | None = None,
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
        """Creates a cluster and returns its UID. Use `ClusterHandle.wait_running_and_healthy` to wait for provisioning.

        Calls `POST /v1/spectroclusters/maas`.

        Args:
            name: The name of the cluster. Must be unique within its project.
            cloud_account_uid: The UID of the cloud account to use.
            domain: The MAAS DNS domain. Cannot be changed after the cluster is created.
            labels: The labels of the cluster. The Palette console shows the label `env` with the value `prod` as the
                tag `env:prod`. A label with the value `spectro__tag` appears as a tag with only its name.
            annotations: The annotations of the cluster.
            profiles: The cluster profiles: one infrastructure profile and any add-on profiles. Give each as
                `name@version`, or with its options.
            node_pools: The node pools. One of them must be the control plane pool.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses. If true, every node pool needs a `network`.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            template_uid: The UID of a cluster template to use instead of `profiles`. Requires `timezone`.
            cluster_type: How Palette manages the cluster. Default: `PureManage`.
            backup_policy: The schedule and content of backups.
            scan_policy: The schedule of compliance scans.
            os_patch_policy: The OS patching schedule for the nodes.
            control_plane_health_check_timeout: How long a control plane node can be `NotReady` before it is replaced,
                such as `10m`.
            update_worker_pools_in_parallel: Whether to update worker pools in parallel. Default: one pool at a time.
            timezone: The cluster's time zone, such as `Europe/Berlin`.
            pause: Whether Palette's management of the cluster is paused.
            meta_attribute: Free-form text to store with the cluster.
            location: The geographic location of the cluster.
            host_cluster: The settings for hosting virtual clusters on this cluster.
            hyper_shift: The cluster's OpenShift or HyperShift settings.
            namespaces: The resource quotas for the cluster's namespaces.
            rbacs: The Kubernetes role bindings to create on the cluster.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use. `BadRequestError` if Palette rejects the options.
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
        """Estimates the hourly cost of a cluster. Covers the machines and disks of clouds that have pricing data.

        Calls `POST /v1/spectroclusters/maas/rate`.

        Args:
            domain: The MAAS DNS domain of the cluster's machines.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses.
            cluster_api_configuration: YAML that overrides Cluster API settings. Requires a recent Palette version.
            node_pools: The node pools of the cluster.
            period: The period to estimate the cost for. Default: one hour.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        profiles: Sequence[palette.DefinedProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Downloads a cluster definition as a `tar.gz` archive. You can use the archive to create a cluster without
        Palette.

        Calls `POST /v1/spectroclusters/spc/download`.

        Args:
            name: The name of the cluster definition.
            cloud_type: The cloud type, such as `maas`.
            profiles: The profiles to include in the definition.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Imports a Kubernetes cluster that was created outside Palette. Returns the cluster's UID.

        To complete the import, apply the manifest from `ClusterHandle.import_manifest` to the cluster.

        Calls `POST /v1/spectroclusters/maas/import`.

        Args:
            name: The name to give the imported cluster in Palette.
            annotations: The annotations to set on the imported cluster.
            labels: The labels of the cluster. The Palette console shows them as tags.
            mode: The level of access that Palette has. Default: Palette manages the cluster.
            ca_container_mount_path: The path at which the proxy's CA certificate is mounted in containers.
            ca_host_path: The path of the proxy's CA certificate on the nodes.
            http_proxy: The URL of the HTTP proxy.
            https_proxy: The URL of the HTTPS proxy.
            no_proxy: The hosts that bypass the proxy, separated by commas.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Registers an existing cluster on any cloud for import and returns its UID. In all other respects, this call
        behaves like `Clusters.import_existing`.

        Calls `POST /v1/spectroclusters/generic/import`.

        Args:
            name: The name to give the imported cluster in Palette.
            annotations: The annotations to set on the imported cluster.
            labels: The labels of the cluster. The Palette console shows them as tags.
            mode: The level of access that Palette has. Default: Palette manages the cluster.
            ca_container_mount_path: The path at which the proxy's CA certificate is mounted in containers.
            ca_host_path: The path of the proxy's CA certificate on the nodes.
            http_proxy: The URL of the HTTP proxy.
            https_proxy: The URL of the HTTPS proxy.
            no_proxy: The hosts that bypass the proxy, separated by commas.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Gets the default setting for automatic upgrades of Palette's components. Individual clusters can override it.

        Calls `GET /v1/spectroclusters/upgrade/settings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Clusters.default_component_upgrades", {}, timeout)

    @checked
    async def set_default_component_upgrades(
        self,
        upgrades: palette.ComponentUpgrades,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Sets the default for automatic upgrades of Palette's components. Individual clusters can override it.

        Calls `POST /v1/spectroclusters/upgrade/settings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("Clusters.set_default_component_upgrades", {"upgrades": upgrades}, timeout)
