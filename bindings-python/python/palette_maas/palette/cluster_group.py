# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import List
from .._typing import NotRequired, TypedDict


ClusterGroupType = Literal["hostCluster"]
"""What a cluster group is made of. Mirrors `v1ClusterGroupSpec.type`.

A newer server may know more of them.

* `hostCluster`: Clusters that host virtual ones.
"""


KubernetesDistribution = Literal["k3s", "cncf_k8s", "vcluster-generic"]
"""What virtual clusters run. Mirrors `v1ClusterKubernetesDistroType`.

A newer server may know more of them.

* `k3s`: K3s.
* `cncf_k8s`: Kubernetes as the CNCF publishes it.
* `vcluster-generic`: vCluster's own.
"""


class ClusterGroup(Model):
    """A cluster group. Mirrors `v1ClusterGroup`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterGroupSpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> ClusterGroupStatus:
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


class ClusterGroupConfig(Model):
    """What the virtual clusters of a group are like. Mirrors `v1ClusterGroupClustersConfig`."""

    __slots__ = ()

    @property
    def endpoint_type(self) -> palette.HostEndpointType | None:
        """How they are reached."""
        return self._get("endpoint_type")

    @property
    def hosts(self) -> list[ClusterGroupHost]:
        """How they are reached on each host cluster."""
        return self._get("hosts")

    @property
    def distribution(self) -> KubernetesDistribution | None:
        """What they run."""
        return self._get("distribution")

    @property
    def limits(self) -> ClusterGroupLimits | None:
        """What each may use."""
        return self._get("limits")

    @property
    def values(self) -> str:
        """The values of vCluster's Helm chart, in YAML."""
        return self._get("values")


class ClusterGroupHost(Model):
    """How virtual clusters are reached on a host cluster. Mirrors `v1ClusterGroupHostClusterConfig`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The host cluster's uid."""
        return self._get("cluster_uid")

    @property
    def endpoint(self) -> palette.HostClusterEndpointConfig | None:
        """Where they are reached."""
        return self._get("endpoint")


class ClusterGroupHostOptions(TypedDict):
    """A host cluster of a group. Mirrors `v1ClusterGroupHostClusterConfig`."""

    uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster
    """The cluster's uid."""
    ingress_host: NotRequired[str]
    """The ingress's host, e.g. `*.dev.example.com`."""
    ingress_port: NotRequired[int]
    """The ingress's port."""
    external_ips: NotRequired[str | Sequence[str]]
    """The load balancer's external addresses."""
    external_traffic_policy: NotRequired[str]
    """The load balancer's traffic policy."""
    source_ranges: NotRequired[str | Sequence[str]]
    """The networks (CIDR) that may reach the load balancer."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class ClusterGroupLimits(Model):
    """What a virtual cluster may use. Mirrors `v1ClusterGroupLimitConfig`."""

    __slots__ = ()

    @property
    def cpu_milli_core(self) -> int:
        """CPU, in thousandths of a core."""
        return self._get("cpu_milli_core")

    @property
    def memory_mib(self) -> int:
        """Memory, in MiB."""
        return self._get("memory_mib")

    @property
    def over_subscription(self) -> int:
        """By how much the host clusters are oversubscribed, in percent."""
        return self._get("over_subscription")

    @property
    def storage_gib(self) -> int:
        """Storage, in GiB."""
        return self._get("storage_gib")


class ClusterGroupName(Model):
    """The name of a cluster group. Mirrors `v1ObjectScopeEntity`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def scope(self) -> str:
        """Whom it belongs to: `project`, `tenant` or `system`."""
        return self._get("scope")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class ClusterGroupSpec(Model):
    """What a cluster group consists of. Mirrors `v1ClusterGroupSpec`."""

    __slots__ = ()

    @property
    def profiles(self) -> list[palette.ClusterProfileTemplate]:
        """The profiles that virtual clusters get."""
        return self._get("profiles")

    @property
    def clusters(self) -> list[palette.WorkspaceCluster]:
        """The host clusters."""
        return self._get("clusters")

    @property
    def config(self) -> ClusterGroupConfig | None:
        """What virtual clusters are like."""
        return self._get("config")

    @property
    def kind(self) -> ClusterGroupType | None:
        """What it is made of."""
        return self._get("kind")

    @other_name
    def type(self) -> ClusterGroupType | None:
        """The same as `kind`."""
        return self.kind


class ClusterGroupStatus(Model):
    """Whether a cluster group can be used. Mirrors `v1ClusterGroupStatus`."""

    __slots__ = ()

    @property
    def is_active(self) -> bool:
        """Whether it can."""
        return self._get("is_active")


class ClusterGroupSummary(Model):
    """A cluster group in a list. Mirrors `v1ClusterGroupSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterGroupSummarySpec:
        """What it consists of."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ClusterGroupSummarySpec(Model):
    """What a listed cluster group consists of. Mirrors `v1ClusterGroupSummarySpec`."""

    __slots__ = ()

    @property
    def profiles(self) -> list[palette.ProfileSummary]:
        """The profiles that virtual clusters get."""
        return self._get("profiles")

    @property
    def endpoint_type(self) -> palette.HostEndpointType | None:
        """How virtual clusters are reached."""
        return self._get("endpoint_type")

    @property
    def host_clusters(self) -> list[palette.Reference]:
        """The host clusters."""
        return self._get("host_clusters")

    @property
    def host_clusters_count(self) -> int:
        """How many host clusters there are."""
        return self._get("host_clusters_count")

    @property
    def distribution(self) -> KubernetesDistribution | None:
        """What virtual clusters run."""
        return self._get("distribution")

    @property
    def scope(self) -> str:
        """Whom it belongs to: `project`, `tenant` or `system`."""
        return self._get("scope")

    @property
    def virtual_clusters_count(self) -> int:
        """How many virtual clusters there are."""
        return self._get("virtual_clusters_count")


class ClusterGroups(Calls):
    """Cluster groups."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[ClusterGroupSummary]:
        """All of them.

        Mirrors `GET /v1/clustergroups/hostCluster`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterGroups.list", {}, timeout)

    @checked
    def names(self, *, timeout: float | timedelta | None = None) -> List[ClusterGroupName]:
        """The names of all cluster groups, which is all that a look-up needs.

        Mirrors `GET /v1/clustergroups/hostCluster/metadata`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterGroups.names", {}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> ClusterGroup:
        """The one with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return self._client.invoke("ClusterGroups.find", {"name": name}, timeout)

    @checked
    def get(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterGroup:
        """One cluster group.

        Mirrors `GET /v1/clustergroups/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        hosts: Sequence[ClusterGroupHostOptions | Mapping[str, Any]] | None = None,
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
        """Creates a cluster group and returns its uid.

        Mirrors `POST /v1/clustergroups`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            profiles: The add-on profiles that virtual clusters get.
            hosts: The host clusters.
            endpoint_type: How virtual clusters are reached.
            distribution: What virtual clusters run. By default K3s.
            cpu_milli_core: The CPU that each virtual cluster may use, in thousandths of a core.
            memory_mib: The memory that each virtual cluster may use, in MiB.
            storage_gib: The storage that each virtual cluster may use, in GiB.
            over_subscription: By how much the host clusters may be oversubscribed, in percent.
            values: The values of vCluster's Helm chart, in YAML.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        hosts: Sequence[ClusterGroupHostOptions | Mapping[str, Any]] | None = None,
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
        """Replaces a group's host clusters, and what virtual clusters on them are like.

        Mirrors `PUT /v1/clustergroups/{uid}/hostCluster`.

        Args:
            hosts: The host clusters.
            endpoint_type: How virtual clusters are reached.
            distribution: What virtual clusters run. By default K3s.
            cpu_milli_core: The CPU that each virtual cluster may use, in thousandths of a core.
            memory_mib: The memory that each virtual cluster may use, in MiB.
            storage_gib: The storage that each virtual cluster may use, in GiB.
            over_subscription: By how much the host clusters may be oversubscribed, in percent.
            values: The values of vCluster's Helm chart, in YAML.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces a group's name, labels and annotations.

        Mirrors `PUT /v1/clustergroups/{uid}/meta`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces the profiles that virtual clusters of a group get.

        Mirrors `PUT /v1/clustergroups/{uid}/profiles`.

        Args:
            profiles: The profiles; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a cluster group. Its host clusters stay.

        Mirrors `DELETE /v1/clustergroups/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        self._client.invoke("ClusterGroups.delete", {"uid": uid}, timeout)


class AsyncClusterGroups(Calls):
    """Cluster groups."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[ClusterGroupSummary]:
        """All of them.

        Mirrors `GET /v1/clustergroups/hostCluster`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ClusterGroups.list", {}, timeout)

    @checked
    async def names(self, *, timeout: float | timedelta | None = None) -> List[ClusterGroupName]:
        """The names of all cluster groups, which is all that a look-up needs.

        Mirrors `GET /v1/clustergroups/hostCluster/metadata`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ClusterGroups.names", {}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> ClusterGroup:
        """The one with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return await self._client.invoke("ClusterGroups.find", {"name": name}, timeout)

    @checked
    async def get(
        self,
        uid: str | ClusterGroup | ClusterGroupName | ClusterGroupSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterGroup:
        """One cluster group.

        Mirrors `GET /v1/clustergroups/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        hosts: Sequence[ClusterGroupHostOptions | Mapping[str, Any]] | None = None,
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
        """Creates a cluster group and returns its uid.

        Mirrors `POST /v1/clustergroups`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            profiles: The add-on profiles that virtual clusters get.
            hosts: The host clusters.
            endpoint_type: How virtual clusters are reached.
            distribution: What virtual clusters run. By default K3s.
            cpu_milli_core: The CPU that each virtual cluster may use, in thousandths of a core.
            memory_mib: The memory that each virtual cluster may use, in MiB.
            storage_gib: The storage that each virtual cluster may use, in GiB.
            over_subscription: By how much the host clusters may be oversubscribed, in percent.
            values: The values of vCluster's Helm chart, in YAML.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        hosts: Sequence[ClusterGroupHostOptions | Mapping[str, Any]] | None = None,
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
        """Replaces a group's host clusters, and what virtual clusters on them are like.

        Mirrors `PUT /v1/clustergroups/{uid}/hostCluster`.

        Args:
            hosts: The host clusters.
            endpoint_type: How virtual clusters are reached.
            distribution: What virtual clusters run. By default K3s.
            cpu_milli_core: The CPU that each virtual cluster may use, in thousandths of a core.
            memory_mib: The memory that each virtual cluster may use, in MiB.
            storage_gib: The storage that each virtual cluster may use, in GiB.
            over_subscription: By how much the host clusters may be oversubscribed, in percent.
            values: The values of vCluster's Helm chart, in YAML.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces a group's name, labels and annotations.

        Mirrors `PUT /v1/clustergroups/{uid}/meta`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces the profiles that virtual clusters of a group get.

        Mirrors `PUT /v1/clustergroups/{uid}/profiles`.

        Args:
            profiles: The profiles; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a cluster group. Its host clusters stay.

        Mirrors `DELETE /v1/clustergroups/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster group.
        """
        await self._client.invoke("ClusterGroups.delete", {"uid": uid}, timeout)
