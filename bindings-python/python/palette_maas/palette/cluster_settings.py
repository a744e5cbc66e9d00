# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, Literal

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


ComponentUpgrades = Literal["lock", "unlock"]
"""Whether Palette's own components on a cluster are upgraded automatically. Mirrors
`v1ClusterUpgradeSettingsEntity.spectroComponents`.

A newer server may return other values.

* `lock`: Automatic upgrades of Palette's components are paused.
* `unlock`: Automatic upgrades of Palette's components are enabled.
"""


class ClusterConfig(Model):
    """The management settings of a cluster, such as OS patching, time zone and role bindings. Mirrors `v1ClusterConfig`."""

    __slots__ = ()

    @property
    def meta_attribute(self) -> str:
        """Free-form text to store with the cluster."""
        return self._get("meta_attribute")

    @property
    def rbacs(self) -> list[palette.Reference]:
        """References to the cluster's role bindings."""
        return self._get("rbacs")

    @property
    def resources(self) -> ClusterResources | None:
        """References to the cluster's namespaces and role bindings."""
        return self._get("resources")

    @property
    def control_plane_health_check_timeout(self) -> str:
        """How long a control plane node can be `NotReady` before it is replaced, such as `10m`."""
        return self._get("control_plane_health_check_timeout")

    @property
    def host_cluster(self) -> HostClusterConfig | None:
        """The settings for hosting virtual clusters on this cluster."""
        return self._get("host_cluster")

    @property
    def hybrid(self) -> HybridConfig | None:
        """The settings for hybrid node pools, whose nodes are provided by other clusters."""
        return self._get("hybrid")

    @property
    def hyper_shift(self) -> HyperShift | None:
        """The cluster's OpenShift or HyperShift settings."""
        return self._get("hyper_shift")

    @property
    def lifecycle(self) -> LifecycleConfig | None:
        """Shows whether Palette's management of the cluster is paused."""
        return self._get("lifecycle")

    @property
    def machine_health(self) -> MachineHealthConfig | None:
        """The machine health check settings, which decide when a node is unhealthy."""
        return self._get("machine_health")

    @property
    def machine_management(self) -> MachineManagement | None:
        """The OS patching settings for the cluster's machines."""
        return self._get("machine_management")

    @property
    def timezone(self) -> str:
        """The time zone, such as `Europe/Berlin`."""
        return self._get("timezone")

    @property
    def update_worker_pools_in_parallel(self) -> bool:
        """Whether worker pools are updated in parallel."""
        return self._get("update_worker_pools_in_parallel")


class ClusterLocation(Model):
    """The geographic location of a cluster. Mirrors `v1ClusterLocation`."""

    __slots__ = ()

    @property
    def country_code(self) -> str:
        """The code of the country where the cluster is located."""
        return self._get("country_code")

    @property
    def country_name(self) -> str:
        """The name of the country where the cluster is located."""
        return self._get("country_name")

    @property
    def coordinates(self) -> Coordinates | None:
        """The cluster's latitude and longitude."""
        return self._get("coordinates")

    @property
    def region_code(self) -> str:
        """The code of the geographic region where the cluster is located."""
        return self._get("region_code")

    @property
    def region_name(self) -> str:
        """The name of the geographic region where the cluster is located."""
        return self._get("region_name")


class ClusterResources(Model):
    """The namespaces and role bindings of a cluster. Mirrors `v1ClusterResources`."""

    __slots__ = ()

    @property
    def namespaces(self) -> list[palette.Reference]:
        """References to the cluster's namespaces."""
        return self._get("namespaces")

    @property
    def rbacs(self) -> list[palette.Reference]:
        """References to the cluster's role bindings."""
        return self._get("rbacs")


class ClusterSettings(TypedDict):
    """The management settings of a cluster, such as OS patching, time zone and role bindings. Mirrors
    `v1ClusterConfigEntity`.
    """

    meta_attribute: NotRequired[str]
    """Free-form text to store with the cluster."""
    control_plane_health_check_timeout: NotRequired[str]
    """How long a control plane node can be `NotReady` before it is replaced, such as `10m`."""
    host_cluster: NotRequired[palette.HostClusterOptions | Mapping[str, Any]]
    """The settings for hosting virtual clusters on this cluster."""
    hyper_shift: NotRequired[palette.HyperShiftOptions | Mapping[str, Any]]
    """The cluster's OpenShift or HyperShift settings."""
    pause: NotRequired[bool]
    """Whether Palette's management of the cluster is paused."""
    location: NotRequired[palette.Location | Mapping[str, Any]]
    """The geographic location of the cluster."""
    os_patch_policy: NotRequired[palette.OsPatchPolicy | Mapping[str, Any]]
    """The OS patching schedule for the nodes."""
    namespaces: NotRequired[Sequence[palette.NamespaceOptions | Mapping[str, Any]]]
    """The resource quotas for the cluster's namespaces."""
    rbacs: NotRequired[Sequence[palette.RbacOptions | Mapping[str, Any]]]
    """The cluster's Kubernetes role bindings."""
    timezone: NotRequired[str]
    """The time zone, such as `Europe/Berlin`."""
    update_worker_pools_in_parallel: NotRequired[bool]
    """Whether worker pools are updated in parallel."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class Coordinates(Model):
    """A geographic position, as latitude and longitude. Mirrors `v1GeolocationLatlong`."""

    __slots__ = ()

    @property
    def latitude(self) -> float:
        """The latitude of the cluster's location, in degrees."""
        return self._get("latitude")

    @property
    def longitude(self) -> float:
        """The longitude of the cluster's location, in degrees."""
        return self._get("longitude")


class HostClusterConfig(Model):
    """The settings for hosting virtual clusters on a cluster. Mirrors `v1HostClusterConfig`."""

    __slots__ = ()

    @property
    def endpoint(self) -> HostClusterEndpoint | None:
        """How virtual clusters are exposed: through an ingress or a load balancer."""
        return self._get("endpoint")

    @property
    def cluster_group(self) -> palette.Reference | None:
        """The cluster group that the cluster belongs to."""
        return self._get("cluster_group")

    @property
    def host_cluster(self) -> palette.Reference | None:
        """The host cluster, if this is a virtual cluster."""
        return self._get("host_cluster")

    @property
    def is_host_cluster(self) -> bool:
        """Whether the cluster can host virtual clusters."""
        return self._get("is_host_cluster")


class HostClusterEndpoint(Model):
    """The endpoint that exposes virtual clusters. Mirrors `v1HostClusterEndpoint`."""

    __slots__ = ()

    @property
    def config(self) -> HostClusterEndpointConfig | None:
        """The ingress or load balancer settings."""
        return self._get("config")

    @property
    def kind(self) -> palette.HostEndpointType | None:
        """The endpoint type: ingress or load balancer."""
        return self._get("kind")

    @other_name
    def type(self) -> palette.HostEndpointType | None:
        """The same as `kind`."""
        return self.kind


class HostClusterEndpointConfig(Model):
    """The ingress or load balancer settings that expose virtual clusters. Mirrors `v1HostClusterEndpointConfig`."""

    __slots__ = ()

    @property
    def ingress(self) -> Ingress | None:
        """The settings of the ingress that exposes virtual clusters."""
        return self._get("ingress")

    @property
    def load_balancer(self) -> LoadBalancer | None:
        """The settings of the load balancer that exposes virtual clusters."""
        return self._get("load_balancer")


class HybridCluster(Model):
    """A cluster that provides a hybrid node pool. Mirrors `v1HybridPoolClusterRef`."""

    __slots__ = ()

    @property
    def cloud_type(self) -> str:
        """The cloud type, such as `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def uid(self) -> str:
        """The UID of the cluster."""
        return self._get("uid")


class HybridConfig(Model):
    """The settings for hybrid node pools, whose nodes are provided by other clusters. Mirrors `v1HybridClusterConfig`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The UID of the cluster."""
        return self._get("cluster_uid")

    @property
    def is_enabled(self) -> bool:
        """Whether hybrid node pools are enabled."""
        return self._get("is_enabled")

    @property
    def hybrid_machine_pool_cluster_refs(self) -> list[HybridCluster]:
        """The clusters that provide the hybrid node pools."""
        return self._get("hybrid_machine_pool_cluster_refs")


class HyperShift(Model):
    """The OpenShift or HyperShift settings of a cluster. Mirrors `v1HyperShiftConfig`."""

    __slots__ = ()

    @property
    def deployment_type(self) -> palette.DeploymentType | None:
        """The cluster's role: a HyperShift host or a hosted OpenShift cluster."""
        return self._get("deployment_type")

    @property
    def host_cluster_uid(self) -> str:
        """The UID of the cluster that hosts the control plane."""
        return self._get("host_cluster_uid")


class Ingress(Model):
    """An ingress that exposes virtual clusters. Mirrors `v1IngressConfig`."""

    __slots__ = ()

    @property
    def host(self) -> str:
        """The hostname of the ingress that exposes virtual clusters."""
        return self._get("host")

    @property
    def port(self) -> int:
        """The port of the ingress that exposes virtual clusters."""
        return self._get("port")


class LifecycleConfig(Model):
    """The pause setting of a cluster. Mirrors `v1LifecycleConfig`."""

    __slots__ = ()

    @property
    def is_paused(self) -> bool:
        """Whether Palette's management of the cluster is paused."""
        return self._get("is_paused")


class LoadBalancer(Model):
    """A load balancer that exposes virtual clusters. Mirrors `v1LoadBalancerConfig`."""

    __slots__ = ()

    @property
    def external_ips(self) -> list[str]:
        """The external IP addresses of the load balancer."""
        return self._get("external_ips")

    @property
    def external_traffic_policy(self) -> str:
        """The external traffic policy of the load balancer."""
        return self._get("external_traffic_policy")

    @property
    def source_ranges(self) -> list[str]:
        """The source CIDRs that are allowed to reach the load balancer."""
        return self._get("source_ranges")


class MachineHealthConfig(Model):
    """The machine health check settings, which decide when a node is unhealthy. Mirrors `v1MachineHealthCheckConfig`."""

    __slots__ = ()

    @property
    def max_unhealthy(self) -> str:
        """Maximum number or percentage of unhealthy nodes, such as `40%`. Above this limit, no nodes are replaced."""
        return self._get("max_unhealthy")

    @property
    def network_ready_timeout(self) -> str:
        """How long a node's network can be unavailable before the node is unhealthy, such as `10m`."""
        return self._get("network_ready_timeout")

    @property
    def node_ready_timeout(self) -> str:
        """How long a node can be `NotReady` before it is unhealthy, such as `10m`."""
        return self._get("node_ready_timeout")


class MachineManagement(Model):
    """The OS patching settings for a cluster's machines. Mirrors `v1MachineManagementConfig`."""

    __slots__ = ()

    @property
    def os_patch_config(self) -> OsPatchConfig | None:
        """The OS patching schedule for the nodes."""
        return self._get("os_patch_config")


class OsPatchConfig(Model):
    """The OS patching schedule for the nodes. Mirrors `v1OsPatchConfig`."""

    __slots__ = ()

    @property
    def once_after(self) -> datetime | None:
        """The time after which to run a one-time patch."""
        return self._get("once_after")

    @property
    def on_boot(self) -> bool:
        """Whether to patch a node when it first boots."""
        return self._get("on_boot")

    @property
    def reboot_if_required(self) -> bool:
        """Whether to reboot a node if a patch requires it."""
        return self._get("reboot_if_required")

    @property
    def schedule(self) -> str:
        """The schedule, as a cron expression."""
        return self._get("schedule")
