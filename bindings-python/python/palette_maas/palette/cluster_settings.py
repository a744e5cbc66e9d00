# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, Literal

from .. import palette
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict


ComponentUpgrades = Literal["lock", "unlock"]
"""Whether Palette's own components on a cluster are updated by themselves. Mirrors `v1ClusterUpgradeSettingsEntity.spectroComponents`.

A newer server may know more of them.

* `lock`: They stay as they are.
* `unlock`: They are updated.
"""


class ClusterConfig(Model):
    """How a cluster is managed. Mirrors `v1ClusterConfig`."""

    __slots__ = ()

    @property
    def meta_attribute(self) -> str:
        """A free text about the cluster."""
        return self._get("meta_attribute")

    @property
    def rbacs(self) -> list[palette.Reference]:
        """Its role bindings."""
        return self._get("rbacs")

    @property
    def resources(self) -> ClusterResources | None:
        """Its namespaces and role bindings."""
        return self._get("resources")

    @property
    def control_plane_health_check_timeout(self) -> str:
        """How long a control-plane node may be unready before it is replaced, e.g. `10m`."""
        return self._get("control_plane_health_check_timeout")

    @property
    def host_cluster(self) -> HostClusterConfig | None:
        """Whether virtual clusters may run on it."""
        return self._get("host_cluster")

    @property
    def hybrid(self) -> HybridConfig | None:
        """Whether nodes of other clusters are lent to it."""
        return self._get("hybrid")

    @property
    def hyper_shift(self) -> HyperShift | None:
        """OpenShift or HyperShift."""
        return self._get("hyper_shift")

    @property
    def lifecycle(self) -> LifecycleConfig | None:
        """Whether Palette leaves it alone."""
        return self._get("lifecycle")

    @property
    def machine_health(self) -> MachineHealthConfig | None:
        """When a node counts as failed."""
        return self._get("machine_health")

    @property
    def machine_management(self) -> MachineManagement | None:
        """How its machines are kept up to date."""
        return self._get("machine_management")

    @property
    def timezone(self) -> str:
        """The time zone, e.g. `Europe/Berlin`."""
        return self._get("timezone")

    @property
    def update_worker_pools_in_parallel(self) -> bool:
        """Whether worker pools are updated at the same time."""
        return self._get("update_worker_pools_in_parallel")


class ClusterLocation(Model):
    """Where a cluster stands. Mirrors `v1ClusterLocation`."""

    __slots__ = ()

    @property
    def country_code(self) -> str:
        """The country's code."""
        return self._get("country_code")

    @property
    def country_name(self) -> str:
        """The country's name."""
        return self._get("country_name")

    @property
    def coordinates(self) -> Coordinates | None:
        """The coordinates."""
        return self._get("coordinates")

    @property
    def region_code(self) -> str:
        """The region's code."""
        return self._get("region_code")

    @property
    def region_name(self) -> str:
        """The region's name."""
        return self._get("region_name")


class ClusterResources(Model):
    """The namespaces and role bindings of a cluster. Mirrors `v1ClusterResources`."""

    __slots__ = ()

    @property
    def namespaces(self) -> list[palette.Reference]:
        """The namespaces."""
        return self._get("namespaces")

    @property
    def rbacs(self) -> list[palette.Reference]:
        """The role bindings."""
        return self._get("rbacs")


class ClusterSettings(TypedDict):
    """How a cluster is managed. Mirrors `v1ClusterConfigEntity`."""

    meta_attribute: NotRequired[str]
    """A free text about the cluster."""
    control_plane_health_check_timeout: NotRequired[str]
    """How long a control-plane node may be unready before it is replaced, e.g. `10m`."""
    host_cluster: NotRequired[palette.HostClusterOptions | Mapping[str, Any]]
    """Whether virtual clusters may run on it."""
    hyper_shift: NotRequired[palette.HyperShiftOptions | Mapping[str, Any]]
    """OpenShift or HyperShift."""
    pause: NotRequired[bool]
    """Whether Palette leaves it alone."""
    location: NotRequired[palette.Location | Mapping[str, Any]]
    """Where it stands."""
    os_patch_policy: NotRequired[palette.OsPatchPolicy | Mapping[str, Any]]
    """When the nodes' operating system is patched."""
    namespaces: NotRequired[Sequence[palette.NamespaceOptions | Mapping[str, Any]]]
    """Limits of namespaces."""
    rbacs: NotRequired[Sequence[palette.RbacOptions | Mapping[str, Any]]]
    """The role bindings."""
    timezone: NotRequired[str]
    """The time zone, e.g. `Europe/Berlin`."""
    update_worker_pools_in_parallel: NotRequired[bool]
    """Whether worker pools are updated at the same time."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class Coordinates(Model):
    """Coordinates. Mirrors `v1GeolocationLatlong`."""

    __slots__ = ()

    @property
    def latitude(self) -> float:
        """The latitude, in degrees."""
        return self._get("latitude")

    @property
    def longitude(self) -> float:
        """The longitude, in degrees."""
        return self._get("longitude")


class HostClusterConfig(Model):
    """Whether virtual clusters may run on a cluster. Mirrors `v1HostClusterConfig`."""

    __slots__ = ()

    @property
    def endpoint(self) -> HostClusterEndpoint | None:
        """How they are reached."""
        return self._get("endpoint")

    @property
    def cluster_group(self) -> palette.Reference | None:
        """The cluster group."""
        return self._get("cluster_group")

    @property
    def host_cluster(self) -> palette.Reference | None:
        """The cluster that it runs on."""
        return self._get("host_cluster")

    @property
    def is_host_cluster(self) -> bool:
        """Whether they may."""
        return self._get("is_host_cluster")


class HostClusterEndpoint(Model):
    """How virtual clusters are reached. Mirrors `v1HostClusterEndpoint`."""

    __slots__ = ()

    @property
    def config(self) -> HostClusterEndpointConfig | None:
        """Where."""
        return self._get("config")

    @property
    def kind(self) -> palette.HostEndpointType | None:
        """Through what."""
        return self._get("kind")

    @other_name
    def type(self) -> palette.HostEndpointType | None:
        """The same as `kind`."""
        return self.kind


class HostClusterEndpointConfig(Model):
    """Where virtual clusters are reached. Mirrors `v1HostClusterEndpointConfig`."""

    __slots__ = ()

    @property
    def ingress(self) -> Ingress | None:
        """The ingress."""
        return self._get("ingress")

    @property
    def load_balancer(self) -> LoadBalancer | None:
        """The load balancer."""
        return self._get("load_balancer")


class HybridCluster(Model):
    """A cluster that lends nodes. Mirrors `v1HybridPoolClusterRef`."""

    __slots__ = ()

    @property
    def cloud_type(self) -> str:
        """The cloud, e.g. `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class HybridConfig(Model):
    """Whether nodes of other clusters are lent to a cluster. Mirrors `v1HybridClusterConfig`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The cluster's uid."""
        return self._get("cluster_uid")

    @property
    def is_enabled(self) -> bool:
        """Whether they are."""
        return self._get("is_enabled")

    @property
    def hybrid_machine_pool_cluster_refs(self) -> list[HybridCluster]:
        """The clusters that lend it nodes."""
        return self._get("hybrid_machine_pool_cluster_refs")


class HyperShift(Model):
    """OpenShift or HyperShift. Mirrors `v1HyperShiftConfig`."""

    __slots__ = ()

    @property
    def deployment_type(self) -> palette.DeploymentType | None:
        """The part."""
        return self._get("deployment_type")

    @property
    def host_cluster_uid(self) -> str:
        """The cluster that hosts the control plane."""
        return self._get("host_cluster_uid")


class Ingress(Model):
    """An ingress. Mirrors `v1IngressConfig`."""

    __slots__ = ()

    @property
    def host(self) -> str:
        """The host."""
        return self._get("host")

    @property
    def port(self) -> int:
        """The port."""
        return self._get("port")


class LifecycleConfig(Model):
    """Whether Palette leaves a cluster alone. Mirrors `v1LifecycleConfig`."""

    __slots__ = ()

    @property
    def is_paused(self) -> bool:
        """Whether it does."""
        return self._get("is_paused")


class LoadBalancer(Model):
    """A load balancer. Mirrors `v1LoadBalancerConfig`."""

    __slots__ = ()

    @property
    def external_ips(self) -> list[str]:
        """The external addresses."""
        return self._get("external_ips")

    @property
    def external_traffic_policy(self) -> str:
        """The traffic policy."""
        return self._get("external_traffic_policy")

    @property
    def source_ranges(self) -> list[str]:
        """The networks (CIDR) that may reach it."""
        return self._get("source_ranges")


class MachineHealthConfig(Model):
    """When a node counts as failed. Mirrors `v1MachineHealthCheckConfig`."""

    __slots__ = ()

    @property
    def max_unhealthy(self) -> str:
        """How many nodes may be unhealthy before none is replaced any more, e.g. `40%`."""
        return self._get("max_unhealthy")

    @property
    def network_ready_timeout(self) -> str:
        """How long a node's network may take, e.g. `10m`."""
        return self._get("network_ready_timeout")

    @property
    def node_ready_timeout(self) -> str:
        """How long a node may be unready, e.g. `10m`."""
        return self._get("node_ready_timeout")


class MachineManagement(Model):
    """How machines are kept up to date. Mirrors `v1MachineManagementConfig`."""

    __slots__ = ()

    @property
    def os_patch_config(self) -> OsPatchConfig | None:
        """When the nodes' operating system is patched."""
        return self._get("os_patch_config")


class OsPatchConfig(Model):
    """When the nodes' operating system is patched. Mirrors `v1OsPatchConfig`."""

    __slots__ = ()

    @property
    def once_after(self) -> datetime | None:
        """Once, after this time."""
        return self._get("once_after")

    @property
    def on_boot(self) -> bool:
        """When a node first boots."""
        return self._get("on_boot")

    @property
    def reboot_if_required(self) -> bool:
        """Whether nodes boot again if a patch asks for it."""
        return self._get("reboot_if_required")

    @property
    def schedule(self) -> str:
        """When, in cron's syntax."""
        return self._get("schedule")
