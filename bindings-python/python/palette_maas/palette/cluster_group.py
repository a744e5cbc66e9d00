# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


ClusterGroupType = Literal["hostCluster"]
"""The type of a cluster group. Mirrors `v1ClusterGroupSpec.type`.

A newer server may return other values.

* `hostCluster`: A group of clusters that host virtual clusters.
"""


KubernetesDistribution = Literal["k3s", "cncf_k8s", "vcluster-generic"]
"""The Kubernetes distribution that virtual clusters run. Mirrors `v1ClusterKubernetesDistroType`.

A newer server may return other values.

* `k3s`: The K3s distribution.
* `cncf_k8s`: Upstream CNCF Kubernetes.
* `vcluster-generic`: The generic vCluster distribution.
"""


class ClusterGroup(Model):
    """A cluster group: a set of host clusters on which users create virtual clusters. Mirrors `v1ClusterGroup`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The cluster group's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterGroupSpec:
        """The specification of the cluster group."""
        return self._get("spec")

    @property
    def status(self) -> ClusterGroupStatus:
        """The current status of the cluster group."""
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


class ClusterGroupConfig(Model):
    """The settings for the virtual clusters in a cluster group. Mirrors `v1ClusterGroupClustersConfig`."""

    __slots__ = ()

    @property
    def endpoint_type(self) -> palette.HostEndpointType | None:
        """How virtual clusters are exposed: through an ingress or a load balancer."""
        return self._get("endpoint_type")

    @property
    def hosts(self) -> list[ClusterGroupHost]:
        """The endpoint settings for each host cluster."""
        return self._get("hosts")

    @property
    def distribution(self) -> KubernetesDistribution | None:
        """The Kubernetes distribution that virtual clusters run."""
        return self._get("distribution")

    @property
    def limits(self) -> ClusterGroupLimits | None:
        """The resource limits for each virtual cluster."""
        return self._get("limits")

    @property
    def values(self) -> str:
        """The values for the vCluster Helm chart, as YAML."""
        return self._get("values")


class ClusterGroupHost(Model):
    """The endpoint settings for the virtual clusters on one host cluster. Mirrors `v1ClusterGroupHostClusterConfig`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The UID of the host cluster."""
        return self._get("cluster_uid")

    @property
    def endpoint(self) -> palette.HostClusterEndpointConfig | None:
        """The ingress or load balancer that exposes the virtual clusters."""
        return self._get("endpoint")


class ClusterGroupHostOptions(TypedDict):
    """A host cluster in a cluster group, with its endpoint settings. Mirrors `v1ClusterGroupHostClusterConfig`."""

    uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster
    """The UID of the host cluster."""
    ingress_host: NotRequired[str]
    """The ingress hostname, such as `*.dev.example.com`."""
    ingress_port: NotRequired[int]
    """The port of the host cluster's ingress."""
    external_ips: NotRequired[str | Sequence[str]]
    """The external IP addresses of the load balancer."""
    external_traffic_policy: NotRequired[str]
    """The external traffic policy of the load balancer."""
    source_ranges: NotRequired[str | Sequence[str]]
    """The source CIDRs that are allowed to reach the load balancer."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class ClusterGroupLimits(Model):
    """The resource limits for a virtual cluster. Mirrors `v1ClusterGroupLimitConfig`."""

    __slots__ = ()

    @property
    def cpu_milli_core(self) -> int:
        """The CPU limit for each virtual cluster, in millicores."""
        return self._get("cpu_milli_core")

    @property
    def memory_mib(self) -> int:
        """The memory limit for each virtual cluster, in MiB."""
        return self._get("memory_mib")

    @property
    def over_subscription(self) -> int:
        """The oversubscription of the host clusters, in percent."""
        return self._get("over_subscription")

    @property
    def storage_gib(self) -> int:
        """The storage limit for each virtual cluster, in GiB."""
        return self._get("storage_gib")


class ClusterGroupName(Model):
    """The name, UID and scope of a cluster group. Mirrors `v1ObjectScopeEntity`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the cluster group."""
        return self._get("name")

    @property
    def scope(self) -> str:
        """The scope that owns the cluster group: `project`, `tenant` or `system`."""
        return self._get("scope")

    @property
    def uid(self) -> str:
        """The UID of the cluster group."""
        return self._get("uid")


class ClusterGroupSpec(Model):
    """The specification of a cluster group. Mirrors `v1ClusterGroupSpec`."""

    __slots__ = ()

    @property
    def profiles(self) -> list[palette.ClusterProfileTemplate]:
        """The profiles that are applied to virtual clusters in the group."""
        return self._get("profiles")

    @property
    def clusters(self) -> list[palette.WorkspaceCluster]:
        """The host clusters in the group."""
        return self._get("clusters")

    @property
    def config(self) -> ClusterGroupConfig | None:
        """The settings for virtual clusters in the group."""
        return self._get("config")

    @property
    def kind(self) -> ClusterGroupType | None:
        """The type of the cluster group."""
        return self._get("kind")

    @other_name
    def type(self) -> ClusterGroupType | None:
        """The same as `kind`."""
        return self.kind


class ClusterGroupStatus(Model):
    """The status of a cluster group. Mirrors `v1ClusterGroupStatus`."""

    __slots__ = ()

    @property
    def is_active(self) -> bool:
        """Whether the cluster group is active and can be used."""
        return self._get("is_active")


class ClusterGroupSummary(Model):
    """A summary of a cluster group, as returned by list calls. Mirrors `v1ClusterGroupSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The cluster group's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterGroupSummarySpec:
        """The specification of the cluster group."""
        return self._get("spec")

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


class ClusterGroupSummarySpec(Model):
    """The settings of a cluster group, as shown in a summary of the group. Mirrors `v1ClusterGroupSummarySpec`."""

    __slots__ = ()

    @property
    def profiles(self) -> list[palette.ProfileSummary]:
        """The profiles that are applied to virtual clusters in the group."""
        return self._get("profiles")

    @property
    def endpoint_type(self) -> palette.HostEndpointType | None:
        """How virtual clusters are exposed: through an ingress or a load balancer."""
        return self._get("endpoint_type")

    @property
    def host_clusters(self) -> list[palette.Reference]:
        """The host clusters in the group."""
        return self._get("host_clusters")

    @property
    def host_clusters_count(self) -> int:
        """The number of host clusters in the group."""
        return self._get("host_clusters_count")

    @property
    def distribution(self) -> KubernetesDistribution | None:
        """The Kubernetes distribution that virtual clusters run."""
        return self._get("distribution")

    @property
    def scope(self) -> str:
        """The scope that owns the cluster group: `project`, `tenant` or `system`."""
        return self._get("scope")

    @property
    def virtual_clusters_count(self) -> int:
        """The number of virtual clusters in the group."""
        return self._get("virtual_clusters_count")


class ClusterGroups(Calls):
    """Manages cluster groups."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[ClusterGroupSummary]:
        """Lists all cluster groups.

        Calls `GET /v1/clustergroups/hostCluster`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterGroups.list", {}, timeout)

    @checked
    def names(self, *, timeout: float | timedelta | None = None) -> List[ClusterGroupName]:
        """Lists only the names and UIDs of all cluster groups.

        Calls `GET /v1/clustergroups/hostCluster/metadata`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterGroups.names", {}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> ClusterGroup:
        """Finds a cluster group by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a cluster group with this name.
        """
        return self._client.invoke("ClusterGroups.find", {"name": name}, timeout)

    @checked
    def get(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterGroup:
        """Gets a cluster group.

        Calls `GET /v1/clustergroups/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        return self._client.invoke("ClusterGroups.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        hosts: Sequence[ClusterGroupHostOptions | Mapping[str, Any] | str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster] | None = None,
        endpoint_type: palette.HostEndpointType | None = None,
        distribution: KubernetesDistribution | None = None,
        cpu_milli_core: int | None = None,
        memory_mib: int | None = None,
        storage_gib: int | None = None,
        over_subscription: int | None = None,
        values: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a cluster group and returns its UID.

        Calls `POST /v1/clustergroups`.

        Args:
            name: The name of the cluster group.
            annotations: The annotations of the cluster group. The `description` annotation holds its description.
            labels: The labels of the cluster group. The Palette console shows them as tags.
            profiles: The add-on profiles to apply to virtual clusters in the group.
            hosts: The host clusters in the group.
            endpoint_type: How virtual clusters are exposed: through an ingress or a load balancer.
            distribution: The Kubernetes distribution that virtual clusters run. Default: K3s.
            cpu_milli_core: The CPU limit for each virtual cluster, in millicores.
            memory_mib: The memory limit for each virtual cluster, in MiB.
            storage_gib: The storage limit for each virtual cluster, in GiB.
            over_subscription: The allowed oversubscription of the host clusters, in percent.
            values: The values for the vCluster Helm chart, as YAML.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterGroups.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "profiles": profiles,
            "hosts": hosts,
            "endpoint_type": endpoint_type,
            "distribution": distribution,
            "cpu_milli_core": cpu_milli_core,
            "memory_mib": memory_mib,
            "storage_gib": storage_gib,
            "over_subscription": over_subscription,
            "values": values,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        hosts: Sequence[ClusterGroupHostOptions | Mapping[str, Any] | str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster] | None = None,
        endpoint_type: palette.HostEndpointType | None = None,
        distribution: KubernetesDistribution | None = None,
        cpu_milli_core: int | None = None,
        memory_mib: int | None = None,
        storage_gib: int | None = None,
        over_subscription: int | None = None,
        values: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a cluster group's host clusters and virtual cluster settings.

        The settings that you omit keep their values.

        Calls `PUT /v1/clustergroups/{uid}/hostCluster`.

        Args:
            hosts: The host clusters in the group.
            endpoint_type: How virtual clusters are exposed: through an ingress or a load balancer.
            distribution: The Kubernetes distribution that virtual clusters run. Default: K3s.
            cpu_milli_core: The CPU limit for each virtual cluster, in millicores.
            memory_mib: The memory limit for each virtual cluster, in MiB.
            storage_gib: The storage limit for each virtual cluster, in GiB.
            over_subscription: The allowed oversubscription of the host clusters, in percent.
            values: The values for the vCluster Helm chart, as YAML.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        self._client.invoke("ClusterGroups.update", {
            "uid": uid,
            "hosts": hosts,
            "endpoint_type": endpoint_type,
            "distribution": distribution,
            "cpu_milli_core": cpu_milli_core,
            "memory_mib": memory_mib,
            "storage_gib": storage_gib,
            "over_subscription": over_subscription,
            "values": values,
            "extra": extra,
        }, timeout)

    @checked
    def update_metadata(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a group's name, labels and annotations.

        The settings that you omit keep their values.

        Calls `PUT /v1/clustergroups/{uid}/meta`.

        Args:
            name: The name of the resource.
            annotations: The annotations of the resource. The `description` annotation holds its description.
            labels: The labels of the resource. The Palette console shows them as tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        self._client.invoke("ClusterGroups.update_metadata", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "extra": extra,
        }, timeout)

    @checked
    def replace_profiles(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces the profiles that are applied to a group's virtual clusters.

        To keep a value, read it with `ClusterGroups.get`, and pass it back with your edits.

        Calls `PUT /v1/clustergroups/{uid}/profiles`.

        Args:
            profiles: The complete list of profiles. An empty list removes all profiles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        self._client.invoke("ClusterGroups.replace_profiles", {
            "uid": uid,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a cluster group. Its host clusters are not deleted.

        Calls `DELETE /v1/clustergroups/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        self._client.invoke("ClusterGroups.delete", {"uid": uid}, timeout)


class AsyncClusterGroups(Calls):
    """Manages cluster groups."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[ClusterGroupSummary]:
        """Lists all cluster groups.

        Calls `GET /v1/clustergroups/hostCluster`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterGroups.list", {}, timeout)

    @checked
    async def names(self, *, timeout: float | timedelta | None = None) -> List[ClusterGroupName]:
        """Lists only the names and UIDs of all cluster groups.

        Calls `GET /v1/clustergroups/hostCluster/metadata`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterGroups.names", {}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> ClusterGroup:
        """Finds a cluster group by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a cluster group with this name.
        """
        return await self._client.invoke("ClusterGroups.find", {"name": name}, timeout)

    @checked
    async def get(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterGroup:
        """Gets a cluster group.

        Calls `GET /v1/clustergroups/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        return await self._client.invoke("ClusterGroups.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        hosts: Sequence[ClusterGroupHostOptions | Mapping[str, Any] | str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster] | None = None,
        endpoint_type: palette.HostEndpointType | None = None,
        distribution: KubernetesDistribution | None = None,
        cpu_milli_core: int | None = None,
        memory_mib: int | None = None,
        storage_gib: int | None = None,
        over_subscription: int | None = None,
        values: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a cluster group and returns its UID.

        Calls `POST /v1/clustergroups`.

        Args:
            name: The name of the cluster group.
            annotations: The annotations of the cluster group. The `description` annotation holds its description.
            labels: The labels of the cluster group. The Palette console shows them as tags.
            profiles: The add-on profiles to apply to virtual clusters in the group.
            hosts: The host clusters in the group.
            endpoint_type: How virtual clusters are exposed: through an ingress or a load balancer.
            distribution: The Kubernetes distribution that virtual clusters run. Default: K3s.
            cpu_milli_core: The CPU limit for each virtual cluster, in millicores.
            memory_mib: The memory limit for each virtual cluster, in MiB.
            storage_gib: The storage limit for each virtual cluster, in GiB.
            over_subscription: The allowed oversubscription of the host clusters, in percent.
            values: The values for the vCluster Helm chart, as YAML.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterGroups.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "profiles": profiles,
            "hosts": hosts,
            "endpoint_type": endpoint_type,
            "distribution": distribution,
            "cpu_milli_core": cpu_milli_core,
            "memory_mib": memory_mib,
            "storage_gib": storage_gib,
            "over_subscription": over_subscription,
            "values": values,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        hosts: Sequence[ClusterGroupHostOptions | Mapping[str, Any] | str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster] | None = None,
        endpoint_type: palette.HostEndpointType | None = None,
        distribution: KubernetesDistribution | None = None,
        cpu_milli_core: int | None = None,
        memory_mib: int | None = None,
        storage_gib: int | None = None,
        over_subscription: int | None = None,
        values: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a cluster group's host clusters and virtual cluster settings.

        The settings that you omit keep their values.

        Calls `PUT /v1/clustergroups/{uid}/hostCluster`.

        Args:
            hosts: The host clusters in the group.
            endpoint_type: How virtual clusters are exposed: through an ingress or a load balancer.
            distribution: The Kubernetes distribution that virtual clusters run. Default: K3s.
            cpu_milli_core: The CPU limit for each virtual cluster, in millicores.
            memory_mib: The memory limit for each virtual cluster, in MiB.
            storage_gib: The storage limit for each virtual cluster, in GiB.
            over_subscription: The allowed oversubscription of the host clusters, in percent.
            values: The values for the vCluster Helm chart, as YAML.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        await self._client.invoke("ClusterGroups.update", {
            "uid": uid,
            "hosts": hosts,
            "endpoint_type": endpoint_type,
            "distribution": distribution,
            "cpu_milli_core": cpu_milli_core,
            "memory_mib": memory_mib,
            "storage_gib": storage_gib,
            "over_subscription": over_subscription,
            "values": values,
            "extra": extra,
        }, timeout)

    @checked
    async def update_metadata(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a group's name, labels and annotations.

        The settings that you omit keep their values.

        Calls `PUT /v1/clustergroups/{uid}/meta`.

        Args:
            name: The name of the resource.
            annotations: The annotations of the resource. The `description` annotation holds its description.
            labels: The labels of the resource. The Palette console shows them as tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        await self._client.invoke("ClusterGroups.update_metadata", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "extra": extra,
        }, timeout)

    @checked
    async def replace_profiles(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces the profiles that are applied to a group's virtual clusters.

        To keep a value, read it with `ClusterGroups.get`, and pass it back with your edits.

        Calls `PUT /v1/clustergroups/{uid}/profiles`.

        Args:
            profiles: The complete list of profiles. An empty list removes all profiles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        await self._client.invoke("ClusterGroups.replace_profiles", {
            "uid": uid,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a cluster group. Its host clusters are not deleted.

        Calls `DELETE /v1/clustergroups/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        await self._client.invoke("ClusterGroups.delete", {"uid": uid}, timeout)
