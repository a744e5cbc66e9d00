# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import List
from .._typing import NotRequired, TypedDict


class AllocatedResource(Model):
    """How much of a resource is used. Mirrors `v1DashboardWorkspaceResourceAllocation`."""

    __slots__ = ()

    @property
    def allocated(self) -> float:
        """What may be used."""
        return self._get("allocated")

    @property
    def used(self) -> float:
        """What is used."""
        return self._get("used")


class Workspace(Model):
    """A workspace. Mirrors `v1Workspace`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> WorkspaceSpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> WorkspaceStatus:
        """How it is."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class WorkspaceCluster(Model):
    """A cluster of a workspace or a cluster group. Mirrors `v1WorkspaceClusterRef` and `v1ClusterGroupClusterRef`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The cluster's uid."""
        return self._get("uid")

    @property
    def name(self) -> str:
        """The cluster's name."""
        return self._get("name")


class WorkspaceClusterLimits(TypedDict):
    """What a namespace may use on one cluster. Mirrors `v1ClusterResourceAllocation`."""

    uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster
    """The cluster's uid."""
    cpu_cores: NotRequired[float]
    """The most CPU cores."""
    memory_mib: NotRequired[float]
    """The most memory, in MiB."""
    gpu_limit: NotRequired[int]
    """The most GPUs."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class WorkspaceClusterOptions(TypedDict):
    """A cluster of a workspace. Mirrors `v1WorkspaceClusterRef`."""

    uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | WorkspaceCluster
    """The cluster's uid."""
    name: NotRequired[str]
    """The cluster's name."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class WorkspaceClusterResources(Model):
    """What a namespace may use on one cluster. Mirrors `v1ClusterResourceAllocation`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The cluster's uid."""
        return self._get("cluster_uid")

    @property
    def resources(self) -> palette.NamespaceResources | None:
        """What it may use."""
        return self._get("resources")


class WorkspaceError(Model):
    """Why something could not be set up on a cluster. Mirrors `v1WorkspaceError`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The cluster's uid."""
        return self._get("cluster_uid")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def name(self) -> str:
        """The name of what could not be set up."""
        return self._get("name")

    @property
    def resource_type(self) -> str:
        """What it is."""
        return self._get("resource_type")


class WorkspaceImages(Model):
    """Which images a namespace may not run. Mirrors `v1WorkspaceNamespaceImage`."""

    __slots__ = ()

    @property
    def denied(self) -> list[str]:
        """The images, e.g. `nginx:latest`."""
        return self._get("denied")


class WorkspaceNamespace(Model):
    """A namespace of a workspace. Mirrors `v1WorkspaceClusterNamespace`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name, or a pattern."""
        return self._get("name")

    @property
    def is_regex(self) -> bool:
        """Whether the name is a regular expression."""
        return self._get("is_regex")

    @property
    def image(self) -> WorkspaceImages | None:
        """Which images it may not run."""
        return self._get("image")

    @property
    def resources(self) -> WorkspaceNamespaceResources | None:
        """What it may use."""
        return self._get("resources")


class WorkspaceNamespaceOptions(TypedDict):
    """A namespace of a workspace. Mirrors `v1WorkspaceClusterNamespace`."""

    name: str
    """The name, or a pattern."""
    is_regex: NotRequired[bool]
    """Whether the name is a regular expression."""
    denied_images: NotRequired[str | Sequence[str]]
    """The images that it may not run, e.g. `nginx:latest`."""
    cpu_cores: NotRequired[float]
    """The most CPU cores on each cluster."""
    memory_mib: NotRequired[float]
    """The most memory on each cluster, in MiB."""
    gpu_limit: NotRequired[int]
    """The most GPUs on each cluster."""
    clusters: NotRequired[Sequence[WorkspaceClusterLimits | Mapping[str, Any]]]
    """Clusters that have limits of their own."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class WorkspaceNamespaceResources(Model):
    """What a namespace of a workspace may use. Mirrors `v1WorkspaceNamespaceResourceAllocation`."""

    __slots__ = ()

    @property
    def clusters(self) -> list[WorkspaceClusterResources]:
        """On clusters that have limits of their own."""
        return self._get("clusters")

    @property
    def default(self) -> palette.NamespaceResources | None:
        """On every other cluster."""
        return self._get("default")


class WorkspaceNamespaceUsage(Model):
    """What a namespace of a workspace uses. Mirrors `v1DashboardWorkspaceNamespaceAllocation`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The namespace."""
        return self._get("name")

    @property
    def total(self) -> WorkspaceUsage | None:
        """On all clusters together."""
        return self._get("total")


class WorkspacePolicies(Model):
    """What is done in a workspace by itself. Mirrors `v1WorkspacePolicies`."""

    __slots__ = ()

    @property
    def backup(self) -> palette.WorkspaceBackupConfig | None:
        """Backups."""
        return self._get("backup")


class WorkspaceQuota(Model):
    """What all namespaces of a workspace together may use. Mirrors `v1WorkspaceQuota`."""

    __slots__ = ()

    @property
    def resources(self) -> palette.NamespaceResources | None:
        """The resources; 0 means no limit."""
        return self._get("resources")


class WorkspaceSpec(Model):
    """What a workspace consists of. Mirrors `v1WorkspaceSpec`."""

    __slots__ = ()

    @property
    def clusters(self) -> list[WorkspaceCluster]:
        """The clusters."""
        return self._get("clusters")

    @property
    def namespaces(self) -> list[WorkspaceNamespace]:
        """The namespaces."""
        return self._get("namespaces")

    @property
    def rbacs(self) -> list[palette.Rbac]:
        """The role bindings."""
        return self._get("rbacs")

    @property
    def policies(self) -> WorkspacePolicies | None:
        """What is done by itself."""
        return self._get("policies")

    @property
    def quota(self) -> WorkspaceQuota | None:
        """What all namespaces together may use."""
        return self._get("quota")


class WorkspaceStatus(Model):
    """What could not be set up in a workspace. Mirrors `v1WorkspaceStatus`."""

    __slots__ = ()

    @property
    def errors(self) -> list[WorkspaceError]:
        """What is wrong."""
        return self._get("errors")


class WorkspaceSummary(Model):
    """A workspace in a list. Mirrors `v1DashboardWorkspace`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> WorkspaceSummarySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> WorkspaceSummaryStatus:
        """How it is."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class WorkspaceSummaryQuota(Model):
    """What a listed workspace may use. Mirrors `v1DashboardWorkspaceQuota`."""

    __slots__ = ()

    @property
    def resources(self) -> WorkspaceSummaryResources | None:
        """The resources."""
        return self._get("resources")


class WorkspaceSummaryResources(Model):
    """What a listed workspace may use. Mirrors `v1DashboardWorkspaceQuotaResourceAllocation`."""

    __slots__ = ()

    @property
    def cpu(self) -> float:
        """CPU cores."""
        return self._get("cpu")

    @property
    def gpu(self) -> palette.GpuLimit | None:
        """GPUs."""
        return self._get("gpu")

    @property
    def memory(self) -> float:
        """Memory, in MiB."""
        return self._get("memory")


class WorkspaceSummarySpec(Model):
    """What a listed workspace consists of. Mirrors `v1DashboardWorkspaceSpec`."""

    __slots__ = ()

    @property
    def clusters(self) -> list[palette.Reference]:
        """The clusters."""
        return self._get("clusters")

    @property
    def namespaces(self) -> list[str]:
        """The names of the namespaces."""
        return self._get("namespaces")

    @property
    def quota(self) -> WorkspaceSummaryQuota | None:
        """What all namespaces together may use."""
        return self._get("quota")


class WorkspaceSummaryStatus(Model):
    """What a workspace uses. Mirrors `v1DashboardWorkspaceStatus`."""

    __slots__ = ()

    @property
    def namespaces(self) -> list[WorkspaceNamespaceUsage]:
        """Each namespace."""
        return self._get("namespaces")

    @property
    def total(self) -> WorkspaceUsage | None:
        """All of them together."""
        return self._get("total")


class WorkspaceUsage(Model):
    """What is used. Mirrors `v1DashboardWorkspaceAllocation`."""

    __slots__ = ()

    @property
    def cpu(self) -> AllocatedResource | None:
        """CPU."""
        return self._get("cpu")

    @property
    def memory(self) -> AllocatedResource | None:
        """Memory."""
        return self._get("memory")


class Workspaces(Calls):
    """Workspaces of a project."""

    __slots__ = ()

    @checked
    def backups(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.WorkspaceBackups | None:
        """The backups of a workspace, and when they are made by themselves; nothing if there never was one.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Says when backups of a workspace are made by themselves, and what they hold.

        Args:
            backup: When, and what the backups hold.
            clusters: The clusters' uids.
            all_clusters: Whether all clusters of the workspace are meant. By default they are if none is named.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """All of them.

        Mirrors `GET /v1/dashboard/workspaces`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Workspaces.list", {}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> Workspace:
        """The one with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return self._client.invoke("Workspaces.find", {"name": name}, timeout)

    @checked
    def get(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> Workspace:
        """One workspace.

        Mirrors `GET /v1/workspaces/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        clusters: Sequence[WorkspaceClusterOptions | Mapping[str, Any]] | None = None,
        namespaces: Sequence[WorkspaceNamespaceOptions | Mapping[str, Any]] | None = None,
        rbacs: Sequence[palette.RbacOptions | Mapping[str, Any]] | None = None,
        backup_policy: palette.WorkspaceBackupPolicy | Mapping[str, Any] | None = None,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a workspace and returns its uid.

        Mirrors `POST /v1/workspaces`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            clusters: The clusters.
            namespaces: The namespaces.
            rbacs: The role bindings.
            backup_policy: When backups are made by themselves, and what they hold.
            cpu_cores: The CPU cores that all namespaces together may use. By default there is no limit.
            memory_mib: The memory that all namespaces together may use, in MiB. By default there is no limit.
            gpu_limit: The GPUs that all namespaces together may use. By default there is no limit.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        clusters: Sequence[WorkspaceClusterOptions | Mapping[str, Any]] | None = None,
        namespaces: Sequence[WorkspaceNamespaceOptions | Mapping[str, Any]] | None = None,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a workspace's clusters, namespaces and limits.

        Mirrors `PUT /v1/workspaces/{uid}/clusterNamespaces`.

        Args:
            clusters: The clusters; none removes all.
            namespaces: The namespaces; none removes all.
            cpu_cores: The CPU cores that all namespaces together may use. By default there is no limit.
            memory_mib: The memory that all namespaces together may use, in MiB. By default there is no limit.
            gpu_limit: The GPUs that all namespaces together may use. By default there is no limit.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces a workspace's name, labels and annotations.

        Mirrors `PUT /v1/workspaces/{uid}/meta`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a workspace. Its namespaces stay on the clusters.

        Mirrors `DELETE /v1/workspaces/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Adds role bindings to all clusters of a workspace and returns their uid.

        Mirrors `POST /v1/workspaces/{uid}/clusterRbacs`.

        Args:
            name: The name.
            bindings: The bindings.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces role bindings.

        Mirrors `PUT /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.

        Args:
            name: The name.
            bindings: The bindings.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes role bindings.

        Mirrors `DELETE /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        self._client.invoke("Workspaces.delete_rbac", {"uid": uid, "rbac": rbac}, timeout)


class AsyncWorkspaces(Calls):
    """Workspaces of a project."""

    __slots__ = ()

    @checked
    async def backups(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.WorkspaceBackups | None:
        """The backups of a workspace, and when they are made by themselves; nothing if there never was one.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Says when backups of a workspace are made by themselves, and what they hold.

        Args:
            backup: When, and what the backups hold.
            clusters: The clusters' uids.
            all_clusters: Whether all clusters of the workspace are meant. By default they are if none is named.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """All of them.

        Mirrors `GET /v1/dashboard/workspaces`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Workspaces.list", {}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> Workspace:
        """The one with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return await self._client.invoke("Workspaces.find", {"name": name}, timeout)

    @checked
    async def get(
        self,
        uid: str | Workspace | palette.WorkspaceRoles | WorkspaceSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> Workspace:
        """One workspace.

        Mirrors `GET /v1/workspaces/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        clusters: Sequence[WorkspaceClusterOptions | Mapping[str, Any]] | None = None,
        namespaces: Sequence[WorkspaceNamespaceOptions | Mapping[str, Any]] | None = None,
        rbacs: Sequence[palette.RbacOptions | Mapping[str, Any]] | None = None,
        backup_policy: palette.WorkspaceBackupPolicy | Mapping[str, Any] | None = None,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a workspace and returns its uid.

        Mirrors `POST /v1/workspaces`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            clusters: The clusters.
            namespaces: The namespaces.
            rbacs: The role bindings.
            backup_policy: When backups are made by themselves, and what they hold.
            cpu_cores: The CPU cores that all namespaces together may use. By default there is no limit.
            memory_mib: The memory that all namespaces together may use, in MiB. By default there is no limit.
            gpu_limit: The GPUs that all namespaces together may use. By default there is no limit.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        clusters: Sequence[WorkspaceClusterOptions | Mapping[str, Any]] | None = None,
        namespaces: Sequence[WorkspaceNamespaceOptions | Mapping[str, Any]] | None = None,
        cpu_cores: float | None = None,
        memory_mib: float | None = None,
        gpu_limit: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a workspace's clusters, namespaces and limits.

        Mirrors `PUT /v1/workspaces/{uid}/clusterNamespaces`.

        Args:
            clusters: The clusters; none removes all.
            namespaces: The namespaces; none removes all.
            cpu_cores: The CPU cores that all namespaces together may use. By default there is no limit.
            memory_mib: The memory that all namespaces together may use, in MiB. By default there is no limit.
            gpu_limit: The GPUs that all namespaces together may use. By default there is no limit.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces a workspace's name, labels and annotations.

        Mirrors `PUT /v1/workspaces/{uid}/meta`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a workspace. Its namespaces stay on the clusters.

        Mirrors `DELETE /v1/workspaces/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Adds role bindings to all clusters of a workspace and returns their uid.

        Mirrors `POST /v1/workspaces/{uid}/clusterRbacs`.

        Args:
            name: The name.
            bindings: The bindings.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces role bindings.

        Mirrors `PUT /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.

        Args:
            name: The name.
            bindings: The bindings.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes role bindings.

        Mirrors `DELETE /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such workspace.
        """
        await self._client.invoke("Workspaces.delete_rbac", {"uid": uid, "rbac": rbac}, timeout)
