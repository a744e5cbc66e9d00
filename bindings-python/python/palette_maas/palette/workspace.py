# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


class AllocatedResource(Model):
    """The allocated and used amounts of one resource. Mirrors `v1DashboardWorkspaceResourceAllocation`."""

    __slots__ = ()

    @property
    def allocated(self) -> float:
        """The amount of CPU or memory that is allocated."""
        return self._get("allocated")

    @property
    def used(self) -> float:
        """The amount of CPU or memory that is in use."""
        return self._get("used")


class Workspace(Model):
    """A workspace: namespaces across several clusters, with shared quotas, role bindings and backups. Mirrors
    `v1Workspace`.
    """

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The workspace's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> WorkspaceSpec:
        """The specification of the workspace."""
        return self._get("spec")

    @property
    def status(self) -> WorkspaceStatus:
        """The current status of the workspace."""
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


class WorkspaceCluster(Model):
    """A reference to a cluster in a workspace or cluster group. Mirrors `v1WorkspaceClusterRef` and
    `v1ClusterGroupClusterRef`.
    """

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The UID of a cluster in the workspace."""
        return self._get("uid")

    @property
    def name(self) -> str:
        """The name of a cluster in the workspace."""
        return self._get("name")


class WorkspaceClusterLimits(TypedDict):
    """The resource quota of a namespace on one cluster. Mirrors `v1ClusterResourceAllocation`."""

    uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster
    """The UID of the cluster that the resource limits apply to."""
    cpu_cores: NotRequired[float]
    """Maximum number of CPU cores to use in this cluster."""
    memory_mib: NotRequired[float]
    """Maximum memory to use in this cluster, in MiB."""
    gpu_limit: NotRequired[int]
    """Maximum number of GPUs to use in this cluster."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class WorkspaceClusterOptions(TypedDict):
    """A cluster of a workspace. Mirrors `v1WorkspaceClusterRef`."""

    uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster
    """The UID of a cluster in the workspace."""
    name: NotRequired[str]
    """The name of a cluster in the workspace."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class WorkspaceClusterResources(Model):
    """The resource quota of a namespace on one cluster. Mirrors `v1ClusterResourceAllocation`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The UID of the cluster that the resource limits apply to."""
        return self._get("cluster_uid")

    @property
    def resources(self) -> palette.NamespaceResources | None:
        """The CPU, memory and GPU limits."""
        return self._get("resources")


class WorkspaceError(Model):
    """An error from applying a workspace resource to a cluster. Mirrors `v1WorkspaceError`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The UID of the cluster in which the error occurred."""
        return self._get("cluster_uid")

    @property
    def message(self) -> str:
        """A human-readable description of the error."""
        return self._get("message")

    @property
    def name(self) -> str:
        """The name of the resource that failed."""
        return self._get("name")

    @property
    def resource_type(self) -> str:
        """The type of the resource that failed."""
        return self._get("resource_type")


class WorkspaceImages(Model):
    """The container images that are not allowed in a namespace. Mirrors `v1WorkspaceNamespaceImage`."""

    __slots__ = ()

    @property
    def denied(self) -> list[str]:
        """The container images that are not allowed to run, such as `nginx:latest`."""
        return self._get("denied")


class WorkspaceNamespace(Model):
    """A namespace of a workspace. Mirrors `v1WorkspaceClusterNamespace`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The namespace name, or a regular expression if `is_regex` is set."""
        return self._get("name")

    @property
    def is_regex(self) -> bool:
        """Whether the name is a regular expression."""
        return self._get("is_regex")

    @property
    def image(self) -> WorkspaceImages | None:
        """The container images that are not allowed in the namespace."""
        return self._get("image")

    @property
    def resources(self) -> WorkspaceNamespaceResources | None:
        """The resource quotas of the namespace."""
        return self._get("resources")


class WorkspaceNamespaceOptions(TypedDict):
    """A namespace of a workspace. Mirrors `v1WorkspaceClusterNamespace`."""

    name: str
    """The namespace name, or a regular expression if `is_regex` is set."""
    is_regex: NotRequired[bool]
    """Whether the name is a regular expression."""
    denied_images: NotRequired[str | Sequence[str]]
    """The container images that are not allowed in the namespace, such as `nginx:latest`."""
    cpu_cores: NotRequired[float]
    """Maximum number of CPU cores on each cluster."""
    memory_mib: NotRequired[float]
    """Maximum memory on each cluster, in MiB."""
    gpu_limit: NotRequired[int]
    """Maximum number of GPUs on each cluster."""
    clusters: NotRequired[Sequence[WorkspaceClusterLimits | Mapping[str, Any]]]
    """The quotas for specific clusters, which override the defaults."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class WorkspaceNamespaceResources(Model):
    """The resource quotas of a namespace in a workspace. Mirrors `v1WorkspaceNamespaceResourceAllocation`."""

    __slots__ = ()

    @property
    def clusters(self) -> list[WorkspaceClusterResources]:
        """The quotas for specific clusters, which override the default."""
        return self._get("clusters")

    @property
    def default(self) -> palette.NamespaceResources | None:
        """The default quota, for clusters that have no specific quota."""
        return self._get("default")


class WorkspaceNamespaceUsage(Model):
    """The resource usage of one namespace in a workspace. Mirrors `v1DashboardWorkspaceNamespaceAllocation`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the namespace."""
        return self._get("name")

    @property
    def total(self) -> WorkspaceUsage | None:
        """The namespace's combined resource usage across all clusters."""
        return self._get("total")


class WorkspacePolicies(Model):
    """The policies of a workspace. Mirrors `v1WorkspacePolicies`."""

    __slots__ = ()

    @property
    def backup(self) -> palette.WorkspaceBackupConfig | None:
        """The backup policy of the workspace."""
        return self._get("backup")


class WorkspaceQuota(Model):
    """The resource quota for all namespaces in a workspace combined. Mirrors `v1WorkspaceQuota`."""

    __slots__ = ()

    @property
    def resources(self) -> palette.NamespaceResources | None:
        """The CPU, memory and GPU limits. 0 means no limit."""
        return self._get("resources")


class WorkspaceSpec(Model):
    """The specification of a workspace. Mirrors `v1WorkspaceSpec`."""

    __slots__ = ()

    @property
    def clusters(self) -> list[WorkspaceCluster]:
        """The clusters in the workspace."""
        return self._get("clusters")

    @property
    def namespaces(self) -> list[WorkspaceNamespace]:
        """The namespaces in the workspace."""
        return self._get("namespaces")

    @property
    def rbacs(self) -> list[palette.Rbac]:
        """The workspace's Kubernetes role bindings."""
        return self._get("rbacs")

    @property
    def policies(self) -> WorkspacePolicies | None:
        """The policies of the workspace, such as scheduled backups."""
        return self._get("policies")

    @property
    def quota(self) -> WorkspaceQuota | None:
        """The resource quota for all namespaces in the workspace combined."""
        return self._get("quota")


class WorkspaceStatus(Model):
    """The errors from applying a workspace to its clusters. Mirrors `v1WorkspaceStatus`."""

    __slots__ = ()

    @property
    def errors(self) -> list[WorkspaceError]:
        """The errors that occurred in the workspace's clusters."""
        return self._get("errors")


class WorkspaceSummary(Model):
    """A summary of a workspace, as returned by list calls. Mirrors `v1DashboardWorkspace`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The workspace's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> WorkspaceSummarySpec:
        """The specification of the workspace."""
        return self._get("spec")

    @property
    def status(self) -> WorkspaceSummaryStatus:
        """The current status of the workspace."""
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


class WorkspaceSummaryQuota(Model):
    """The resource quota in a workspace summary. Mirrors `v1DashboardWorkspaceQuota`."""

    __slots__ = ()

    @property
    def resources(self) -> WorkspaceSummaryResources | None:
        """The CPU, memory and GPU limits."""
        return self._get("resources")


class WorkspaceSummaryResources(Model):
    """The CPU, memory and GPU limits in a workspace summary. Mirrors `v1DashboardWorkspaceQuotaResourceAllocation`."""

    __slots__ = ()

    @property
    def cpu(self) -> float:
        """Maximum number of CPU cores that the workspace can use."""
        return self._get("cpu")

    @property
    def gpu(self) -> palette.GpuLimit | None:
        """The limit on the GPUs that the workspace can use."""
        return self._get("gpu")

    @property
    def memory(self) -> float:
        """Maximum memory that the workspace can use, in MiB."""
        return self._get("memory")


class WorkspaceSummarySpec(Model):
    """The settings of a workspace, as shown in a summary of the workspace. Mirrors `v1DashboardWorkspaceSpec`."""

    __slots__ = ()

    @property
    def clusters(self) -> list[palette.Reference]:
        """The clusters in the workspace."""
        return self._get("clusters")

    @property
    def namespaces(self) -> list[str]:
        """The names of the workspace's namespaces."""
        return self._get("namespaces")

    @property
    def quota(self) -> WorkspaceSummaryQuota | None:
        """The resource quota for all namespaces in the workspace combined."""
        return self._get("quota")


class WorkspaceSummaryStatus(Model):
    """The resource usage of a workspace. Mirrors `v1DashboardWorkspaceStatus`."""

    __slots__ = ()

    @property
    def namespaces(self) -> list[WorkspaceNamespaceUsage]:
        """The resource usage of each namespace."""
        return self._get("namespaces")

    @property
    def total(self) -> WorkspaceUsage | None:
        """The combined resource usage of all namespaces."""
        return self._get("total")


class WorkspaceUsage(Model):
    """The CPU and memory usage of a workspace or namespace. Mirrors `v1DashboardWorkspaceAllocation`."""

    __slots__ = ()

    @property
    def cpu(self) -> AllocatedResource | None:
        """The workspace's CPU usage."""
        return self._get("cpu")

    @property
    def memory(self) -> AllocatedResource | None:
        """The workspace's memory usage."""
        return self._get("memory")


class Workspaces(Calls):
    """Manages the workspaces of a project."""

    __slots__ = ()

    @checked
    def backups(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.WorkspaceBackups | None:
        """Gets a workspace's backup schedule and backups. Returns `None` if the workspace has never had a backup.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Workspaces.backups", {"uid": uid}, timeout)

    @checked
    def set_backup_policy(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        backup: palette.BackupPolicy | Mapping[str, Any],
        clusters: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster | Sequence[str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster] | None = None,
        all_clusters: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a workspace's whole backup policy: its schedule and its content.

        The settings that you omit keep their values.

        Args:
            backup: The schedule and content of the backups.
            clusters: The UIDs of the clusters to back up.
            all_clusters: Whether to back up all clusters in the workspace. Default: true if `clusters` is empty.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("Workspaces.set_backup_policy", {
            "uid": uid,
            "backup": backup,
            "clusters": clusters,
            "all_clusters": all_clusters,
            "extra": extra,
        }, timeout)

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[WorkspaceSummary]:
        """Lists all workspaces.

        Calls `GET /v1/dashboard/workspaces`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Workspaces.list", {}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> Workspace:
        """Finds a workspace by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a workspace with this name.
        """
        return self._client.invoke("Workspaces.find", {"name": name}, timeout)

    @checked
    def get(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> Workspace:
        """Gets a workspace.

        Calls `GET /v1/workspaces/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        return self._client.invoke("Workspaces.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        clusters: Sequence[WorkspaceClusterOptions | Mapping[str, Any] | str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster] | None = None,
        namespaces: Sequence[WorkspaceNamespaceOptions | Mapping[str, Any]] | None = None,
        rbacs: Sequence[palette.RbacOptions | Mapping[str, Any]] | None = None,
        backup_policy: palette.WorkspaceBackupPolicy | Mapping[str, Any] | None = None,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a workspace and returns its UID.

        Calls `POST /v1/workspaces`.

        Args:
            name: The name of the workspace.
            annotations: The annotations of the workspace. The `description` annotation holds its description.
            labels: The labels of the workspace. The Palette console shows them as tags.
            clusters: The clusters in the workspace.
            namespaces: The namespaces in the workspace.
            rbacs: The workspace's Kubernetes role bindings.
            backup_policy: The schedule and content of the workspace's backups.
            cpu_cores: Maximum number of CPU cores for all namespaces combined. Default: no limit.
            memory_mib: Maximum memory for all namespaces combined, in MiB. Default: no limit.
            gpu_limit: Maximum number of GPUs for all namespaces combined. Default: no limit.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Workspaces.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "clusters": clusters,
            "namespaces": namespaces,
            "rbacs": rbacs,
            "backup_policy": backup_policy,
            "cpu_cores": cpu_cores,
            "memory_mib": memory_mib,
            "gpu_limit": gpu_limit,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        clusters: Sequence[WorkspaceClusterOptions | Mapping[str, Any] | str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster] | None = None,
        namespaces: Sequence[WorkspaceNamespaceOptions | Mapping[str, Any]] | None = None,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a workspace's clusters, namespaces and quotas.

        The settings that you omit keep their values.

        Calls `PUT /v1/workspaces/{uid}/clusterNamespaces`.

        Args:
            clusters: The complete list of clusters. An empty list removes all clusters from the workspace.
            namespaces: The complete list of namespaces. An empty list removes all namespaces from the workspace.
            cpu_cores: Maximum number of CPU cores for all namespaces combined. Default: no limit.
            memory_mib: Maximum memory for all namespaces combined, in MiB. Default: no limit.
            gpu_limit: Maximum number of GPUs for all namespaces combined. Default: no limit.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        self._client.invoke("Workspaces.update", {
            "uid": uid,
            "clusters": clusters,
            "namespaces": namespaces,
            "cpu_cores": cpu_cores,
            "memory_mib": memory_mib,
            "gpu_limit": gpu_limit,
            "extra": extra,
        }, timeout)

    @checked
    def update_metadata(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a workspace's name, labels and annotations.

        The settings that you omit keep their values.

        Calls `PUT /v1/workspaces/{uid}/meta`.

        Args:
            name: The name of the resource.
            annotations: The annotations of the resource. The `description` annotation holds its description.
            labels: The labels of the resource. The Palette console shows them as tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        self._client.invoke("Workspaces.update_metadata", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a workspace. Its namespaces are kept on the clusters.

        Calls `DELETE /v1/workspaces/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        self._client.invoke("Workspaces.delete", {"uid": uid}, timeout)

    @checked
    def create_rbac(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        name: str | None = None,
        bindings: Sequence[palette.RoleBindingOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds role bindings to all clusters of a workspace and returns their UID.

        Calls `POST /v1/workspaces/{uid}/clusterRbacs`.

        Args:
            name: The name of the set of role bindings.
            bindings: The role bindings in the set.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        return self._client.invoke("Workspaces.create_rbac", {
            "uid": uid,
            "name": name,
            "bindings": bindings,
            "extra": extra,
        }, timeout)

    @checked
    def update_rbac(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        rbac: str | palette.Rbac,
        *,
        name: str | None = None,
        bindings: Sequence[palette.RoleBindingOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a set of role bindings in a workspace.

        The settings that you omit keep their values.

        Calls `PUT /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.

        Args:
            name: The name of the set of role bindings.
            bindings: The role bindings in the set.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        self._client.invoke("Workspaces.update_rbac", {
            "uid": uid,
            "rbac": rbac,
            "name": name,
            "bindings": bindings,
            "extra": extra,
        }, timeout)

    @checked
    def delete_rbac(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        rbac: str | palette.Rbac,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a set of role bindings from a workspace.

        Calls `DELETE /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        self._client.invoke("Workspaces.delete_rbac", {"uid": uid, "rbac": rbac}, timeout)


class AsyncWorkspaces(Calls):
    """Manages the workspaces of a project."""

    __slots__ = ()

    @checked
    async def backups(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.WorkspaceBackups | None:
        """Gets a workspace's backup schedule and backups. Returns `None` if the workspace has never had a backup.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Workspaces.backups", {"uid": uid}, timeout)

    @checked
    async def set_backup_policy(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        backup: palette.BackupPolicy | Mapping[str, Any],
        clusters: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster | Sequence[str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster] | None = None,
        all_clusters: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a workspace's whole backup policy: its schedule and its content.

        The settings that you omit keep their values.

        Args:
            backup: The schedule and content of the backups.
            clusters: The UIDs of the clusters to back up.
            all_clusters: Whether to back up all clusters in the workspace. Default: true if `clusters` is empty.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("Workspaces.set_backup_policy", {
            "uid": uid,
            "backup": backup,
            "clusters": clusters,
            "all_clusters": all_clusters,
            "extra": extra,
        }, timeout)

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[WorkspaceSummary]:
        """Lists all workspaces.

        Calls `GET /v1/dashboard/workspaces`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Workspaces.list", {}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> Workspace:
        """Finds a workspace by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a workspace with this name.
        """
        return await self._client.invoke("Workspaces.find", {"name": name}, timeout)

    @checked
    async def get(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> Workspace:
        """Gets a workspace.

        Calls `GET /v1/workspaces/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        return await self._client.invoke("Workspaces.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        clusters: Sequence[WorkspaceClusterOptions | Mapping[str, Any] | str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster] | None = None,
        namespaces: Sequence[WorkspaceNamespaceOptions | Mapping[str, Any]] | None = None,
        rbacs: Sequence[palette.RbacOptions | Mapping[str, Any]] | None = None,
        backup_policy: palette.WorkspaceBackupPolicy | Mapping[str, Any] | None = None,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a workspace and returns its UID.

        Calls `POST /v1/workspaces`.

        Args:
            name: The name of the workspace.
            annotations: The annotations of the workspace. The `description` annotation holds its description.
            labels: The labels of the workspace. The Palette console shows them as tags.
            clusters: The clusters in the workspace.
            namespaces: The namespaces in the workspace.
            rbacs: The workspace's Kubernetes role bindings.
            backup_policy: The schedule and content of the workspace's backups.
            cpu_cores: Maximum number of CPU cores for all namespaces combined. Default: no limit.
            memory_mib: Maximum memory for all namespaces combined, in MiB. Default: no limit.
            gpu_limit: Maximum number of GPUs for all namespaces combined. Default: no limit.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Workspaces.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "clusters": clusters,
            "namespaces": namespaces,
            "rbacs": rbacs,
            "backup_policy": backup_policy,
            "cpu_cores": cpu_cores,
            "memory_mib": memory_mib,
            "gpu_limit": gpu_limit,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        clusters: Sequence[WorkspaceClusterOptions | Mapping[str, Any] | str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster] | None = None,
        namespaces: Sequence[WorkspaceNamespaceOptions | Mapping[str, Any]] | None = None,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a workspace's clusters, namespaces and quotas.

        The settings that you omit keep their values.

        Calls `PUT /v1/workspaces/{uid}/clusterNamespaces`.

        Args:
            clusters: The complete list of clusters. An empty list removes all clusters from the workspace.
            namespaces: The complete list of namespaces. An empty list removes all namespaces from the workspace.
            cpu_cores: Maximum number of CPU cores for all namespaces combined. Default: no limit.
            memory_mib: Maximum memory for all namespaces combined, in MiB. Default: no limit.
            gpu_limit: Maximum number of GPUs for all namespaces combined. Default: no limit.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        await self._client.invoke("Workspaces.update", {
            "uid": uid,
            "clusters": clusters,
            "namespaces": namespaces,
            "cpu_cores": cpu_cores,
            "memory_mib": memory_mib,
            "gpu_limit": gpu_limit,
            "extra": extra,
        }, timeout)

    @checked
    async def update_metadata(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a workspace's name, labels and annotations.

        The settings that you omit keep their values.

        Calls `PUT /v1/workspaces/{uid}/meta`.

        Args:
            name: The name of the resource.
            annotations: The annotations of the resource. The `description` annotation holds its description.
            labels: The labels of the resource. The Palette console shows them as tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        await self._client.invoke("Workspaces.update_metadata", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a workspace. Its namespaces are kept on the clusters.

        Calls `DELETE /v1/workspaces/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        await self._client.invoke("Workspaces.delete", {"uid": uid}, timeout)

    @checked
    async def create_rbac(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        name: str | None = None,
        bindings: Sequence[palette.RoleBindingOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds role bindings to all clusters of a workspace and returns their UID.

        Calls `POST /v1/workspaces/{uid}/clusterRbacs`.

        Args:
            name: The name of the set of role bindings.
            bindings: The role bindings in the set.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        return await self._client.invoke("Workspaces.create_rbac", {
            "uid": uid,
            "name": name,
            "bindings": bindings,
            "extra": extra,
        }, timeout)

    @checked
    async def update_rbac(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        rbac: str | palette.Rbac,
        *,
        name: str | None = None,
        bindings: Sequence[palette.RoleBindingOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a set of role bindings in a workspace.

        The settings that you omit keep their values.

        Calls `PUT /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.

        Args:
            name: The name of the set of role bindings.
            bindings: The role bindings in the set.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        await self._client.invoke("Workspaces.update_rbac", {
            "uid": uid,
            "rbac": rbac,
            "name": name,
            "bindings": bindings,
            "extra": extra,
        }, timeout)

    @checked
    async def delete_rbac(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        rbac: str | palette.Rbac,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a set of role bindings from a workspace.

        Calls `DELETE /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        await self._client.invoke("Workspaces.delete_rbac", {"uid": uid, "rbac": rbac}, timeout)
