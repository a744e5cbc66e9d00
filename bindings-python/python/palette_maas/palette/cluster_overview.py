# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime
from typing import Literal

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


FipsMode = Literal["full", "none", "partial", "unknown"]
"""A level of FIPS compliance. Mirrors `v1ClusterFipsMode`.

A newer server may return other values.

* `full`: All components are FIPS-compliant.
* `none`: No components are FIPS-compliant.
* `partial`: Some components are FIPS-compliant.
* `unknown`: The FIPS compliance is unknown.
"""


class CloudConfigSummary(Model):
    """A summary of a cluster's cloud configuration and node pools. Mirrors `v1CloudConfigMeta`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The UID of the cloud configuration."""
        return self._get("uid")

    @property
    def cloud_type(self) -> str:
        """The cloud type, such as `maas`."""
        return self._get("cloud_type")

    @property
    def node_pools(self) -> list[NodePoolSummary]:
        """The node pools of the cluster."""
        return self._get("node_pools")

    @property
    def hybrid_node_pools(self) -> list[NodePoolSummary]:
        """The hybrid node pools, whose nodes are provided by other clusters."""
        return self._get("hybrid_node_pools")


class CloudCost(Model):
    """A cloud infrastructure cost, split into compute and storage. Mirrors `v1CloudCost`."""

    __slots__ = ()

    @property
    def compute(self) -> float:
        """The cluster's compute cost per hour."""
        return self._get("compute")

    @property
    def storage(self) -> float:
        """The cluster's storage cost per hour."""
        return self._get("storage")

    @property
    def total(self) -> float:
        """The cluster's total cloud cost per hour."""
        return self._get("total")


class ClusterCoordinates(Model):
    """The geographic location in a cluster summary. Mirrors `v1ClusterMetaSpecLocation`."""

    __slots__ = ()

    @property
    def coordinates(self) -> list[float]:
        """The cluster's latitude and longitude, in degrees."""
        return self._get("coordinates")

    @property
    def country_code(self) -> str:
        """The code of the country where the cluster is located."""
        return self._get("country_code")

    @property
    def country_name(self) -> str:
        """The name of the country where the cluster is located."""
        return self._get("country_name")

    @property
    def region_code(self) -> str:
        """The code of the geographic region where the cluster is located."""
        return self._get("region_code")

    @property
    def region_name(self) -> str:
        """The name of the geographic region where the cluster is located."""
        return self._get("region_name")


class ClusterFips(Model):
    """The FIPS compliance of a cluster or profile. Mirrors `v1ClusterFips`."""

    __slots__ = ()

    @property
    def mode(self) -> FipsMode | None:
        """The cluster's level of FIPS compliance."""
        return self._get("mode")


class ClusterImport(Model):
    """The import status of a cluster. Mirrors `v1ClusterImport`."""

    __slots__ = ()

    @property
    def import_link(self) -> str:
        """The command or URL that imports the cluster."""
        return self._get("import_link")

    @property
    def is_brownfield(self) -> bool:
        """Whether the cluster was created outside Palette."""
        return self._get("is_brownfield")

    @property
    def state(self) -> str:
        """The state of the import, as a free-form string from Palette."""
        return self._get("state")


class ClusterMetrics(Model):
    """The CPU and memory usage of a cluster. Mirrors `v1SpectroClusterMetrics`."""

    __slots__ = ()

    @property
    def cpu(self) -> ResourceMetrics | None:
        """The cluster's CPU usage."""
        return self._get("cpu")

    @property
    def memory(self) -> ResourceMetrics | None:
        """The cluster's memory usage."""
        return self._get("memory")


class ClusterOverview(Model):
    """A dashboard overview of a cluster. Mirrors `v1SpectroClusterUidSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The cluster's metadata, including its name, UID and labels."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterOverviewSpec:
        """The specification of the cluster."""
        return self._get("spec")

    @property
    def status(self) -> ClusterOverviewStatus:
        """The current status of the cluster."""
        return self._get("status")

    @other_name
    def is_running_and_healthy(self) -> bool:
        """Whether the cluster is both running and healthy."""
        return self._get("is_running_and_healthy")

    @other_name
    def health(self) -> str | None:
        """The health, such as `Healthy`, if Palette reports it."""
        return self._get("health")

    @other_name
    def profiles(self) -> list[ProfileSummary]:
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

    @other_name
    def state(self) -> palette.ClusterState | None:
        """The same as `status.state`."""
        return self.status.state


class ClusterOverviewSpec(Model):
    """The cloud configuration, cloud account and profiles in a cluster overview. Mirrors the `spec` of
    `v1SpectroClusterUidSummary`.
    """

    __slots__ = ()

    @property
    def cloud_config(self) -> CloudConfigSummary | None:
        """A summary of the cloud configuration and node pools."""
        return self._get("cloud_config")

    @property
    def cloud_account(self) -> palette.Reference | None:
        """The cloud account that the cluster uses."""
        return self._get("cloud_account")

    @property
    def profiles(self) -> list[ProfileSummary]:
        """The profiles attached to the cluster."""
        return self._get("profiles")

    @property
    def architectures(self) -> list[palette.Architecture]:
        """The CPU architectures of the cluster's nodes."""
        return self._get("architectures")

    @property
    def profile(self) -> ProfileSummary | None:
        """The infrastructure profile of the cluster."""
        return self._get("profile")


class ClusterOverviewStatus(Model):
    """The status and health in a cluster overview. Mirrors `v1SpectroClusterUidStatusSummary`."""

    __slots__ = ()

    @property
    def state(self) -> palette.ClusterState | None:
        """The lifecycle state of the cluster."""
        return self._get("state")

    @property
    def health(self) -> palette.Health | None:
        """The health of the cluster. Absent while the cluster is being provisioned."""
        return self._get("health")

    @property
    def kube_meta(self) -> KubeMeta | None:
        """The Kubernetes version and the availability of kubeconfigs."""
        return self._get("kube_meta")

    @property
    def conditions(self) -> list[palette.Condition]:
        """The conditions that track the cluster's provisioning."""
        return self._get("conditions")

    @property
    def packs(self) -> list[palette.PackStatus]:
        """The installation status of each pack."""
        return self._get("packs")

    @property
    def api_endpoints(self) -> list[palette.ApiEndpoint]:
        """The endpoints of the cluster's Kubernetes API server."""
        return self._get("api_endpoints")

    @property
    def notifications(self) -> palette.PendingNotifications | None:
        """Shows whether an update is waiting for approval."""
        return self._get("notifications")

    @property
    def abort_timestamp(self) -> datetime | None:
        """When the cluster's creation was aborted, if it was."""
        return self._get("abort_timestamp")

    @property
    def add_on_services(self) -> list[palette.AddOnService]:
        """The services that the cluster's add-ons expose."""
        return self._get("add_on_services")

    @property
    def import_status(self) -> ClusterImport | None:
        """The import status, for an imported cluster."""
        return self._get("import_status")

    @property
    def cost(self) -> ResourceCost | None:
        """The accumulated cost of the cluster."""
        return self._get("cost")

    @property
    def fips(self) -> ClusterFips | None:
        """The FIPS compliance of the cluster."""
        return self._get("fips")

    @property
    def hourly_rate(self) -> ResourceCost | None:
        """The hourly cost of the cluster."""
        return self._get("hourly_rate")

    @property
    def location(self) -> ClusterCoordinates | None:
        """The geographic location of the cluster."""
        return self._get("location")

    @property
    def metrics(self) -> ClusterMetrics | None:
        """The CPU and memory usage of the cluster."""
        return self._get("metrics")

    @property
    def services(self) -> list[palette.LoadBalancerService]:
        """The load balancer services that the cluster exposes."""
        return self._get("services")

    @property
    def spc_apply(self) -> palette.ApplyStatus | None:
        """Shows whether a profile change is waiting to be applied."""
        return self._get("spc_apply")

    @property
    def upgrades(self) -> list[palette.Upgrade]:
        """The upgrade history of the cluster."""
        return self._get("upgrades")

    @property
    def virtual_clusters(self) -> VirtualClusters | None:
        """The virtual clusters on this cluster or, for a virtual cluster, its host cluster."""
        return self._get("virtual_clusters")

    @property
    def workspaces(self) -> list[palette.Reference]:
        """The workspaces that the cluster belongs to."""
        return self._get("workspaces")


class ClusterSettingsSummary(Model):
    """The time zone and cluster group in a cluster summary. Mirrors `v1ClusterConfigResponse`."""

    __slots__ = ()

    @property
    def host_cluster(self) -> HostClusterSummary | None:
        """The cluster group that the cluster belongs to."""
        return self._get("host_cluster")

    @property
    def timezone(self) -> str:
        """The time zone, such as `Europe/Berlin`."""
        return self._get("timezone")


class ClusterSummary(Model):
    """A summary of a cluster, as returned by list calls. Mirrors `v1SpectroClusterSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The cluster's metadata, including its name, UID and labels."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterSummarySpec:
        """The specification of the cluster."""
        return self._get("spec")

    @property
    def status(self) -> ClusterSummaryStatus:
        """The current status of the cluster."""
        return self._get("status")

    @other_name
    def health(self) -> str | None:
        """The health, such as `Healthy`, if Palette reports it."""
        return self._get("health")

    @other_name
    def profiles(self) -> list[ProfileSummary]:
        """The attached cluster profiles."""
        return self._get("profiles")

    @other_name
    def packs(self) -> list[palette.Pack]:
        """The packs of all attached profiles."""
        return self._get("packs")

    @other_name
    def kubernetes_version(self) -> str | None:
        """The version of the Kubernetes pack, such as `1.33.4`. A list may omit it for a cluster with add-ons: then get the cluster, and use its version."""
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

    @other_name
    def state(self) -> palette.ClusterState | None:
        """The same as `status.state`."""
        return self.status.state


class ClusterSummarySpec(Model):
    """The cloud configuration, project and profiles in a cluster summary. Mirrors the `specSummary` of
    `v1SpectroClusterSummary`.
    """

    __slots__ = ()

    @property
    def cloud_config(self) -> CloudConfigSummary | None:
        """A summary of the cloud configuration and node pools."""
        return self._get("cloud_config")

    @property
    def cloud_account_meta(self) -> palette.Reference | None:
        """The cloud account that the cluster uses."""
        return self._get("cloud_account_meta")

    @property
    def project_meta(self) -> palette.Reference | None:
        """The project that contains the cluster."""
        return self._get("project_meta")

    @property
    def profiles(self) -> list[ProfileSummary]:
        """The profiles attached to the cluster."""
        return self._get("profiles")

    @property
    def architectures(self) -> list[palette.Architecture]:
        """The CPU architectures of the cluster's nodes."""
        return self._get("architectures")

    @property
    def settings(self) -> ClusterSettingsSummary | None:
        """The cluster's time zone and cluster group."""
        return self._get("settings")

    @property
    def profile(self) -> ProfileSummary | None:
        """The infrastructure profile of the cluster."""
        return self._get("profile")


class ClusterSummaryStatus(Model):
    """The status and health in a cluster summary. Mirrors the `status` of `v1SpectroClusterSummary`."""

    __slots__ = ()

    @property
    def state(self) -> palette.ClusterState | None:
        """The lifecycle state of the cluster."""
        return self._get("state")

    @property
    def health(self) -> palette.Health | None:
        """The health of the cluster."""
        return self._get("health")

    @property
    def repave(self) -> palette.RepaveSummary | None:
        """The repave status, which shows whether a repave is waiting for approval."""
        return self._get("repave")

    @property
    def notifications(self) -> palette.PendingNotifications | None:
        """Shows whether an update is waiting for approval."""
        return self._get("notifications")

    @property
    def import_status(self) -> ClusterImport | None:
        """The import status, for an imported cluster."""
        return self._get("import_status")

    @property
    def cost(self) -> ResourceCost | None:
        """The accumulated cost of the cluster."""
        return self._get("cost")

    @property
    def fips(self) -> ClusterFips | None:
        """The FIPS compliance of the cluster."""
        return self._get("fips")

    @property
    def hourly_rate(self) -> ResourceCost | None:
        """The hourly cost of the cluster."""
        return self._get("hourly_rate")

    @property
    def location(self) -> ClusterCoordinates | None:
        """The geographic location of the cluster."""
        return self._get("location")

    @property
    def metrics(self) -> ClusterMetrics | None:
        """The CPU and memory usage of the cluster."""
        return self._get("metrics")

    @property
    def virtual_clusters(self) -> VirtualClusters | None:
        """The virtual clusters on this cluster or, for a virtual cluster, its host cluster."""
        return self._get("virtual_clusters")


class HostClusterSummary(Model):
    """The cluster group in a cluster summary. Mirrors `v1HostClusterConfigResponse`."""

    __slots__ = ()

    @property
    def cluster_group(self) -> palette.Reference | None:
        """The cluster group that the cluster belongs to."""
        return self._get("cluster_group")


class KubeMeta(Model):
    """The Kubernetes version of a cluster and the availability of its kubeconfigs. Mirrors `v1KubeMeta`."""

    __slots__ = ()

    @property
    def kubernetes_version(self) -> str:
        """The cluster's Kubernetes version."""
        return self._get("kubernetes_version")

    @property
    def has_kube_config(self) -> bool:
        """Whether the admin kubeconfig is available."""
        return self._get("has_kube_config")

    @property
    def has_kube_config_client(self) -> bool:
        """Whether the client (user) kubeconfig is available."""
        return self._get("has_kube_config_client")

    @property
    def has_manifest(self) -> bool:
        """Whether a manifest is available for the cluster."""
        return self._get("has_manifest")


class LifecycleStatus(Model):
    """The pause status of a virtual cluster. Mirrors `v1LifecycleStatus`."""

    __slots__ = ()

    @property
    def message(self) -> str:
        """A human-readable message about the cluster's lifecycle status."""
        return self._get("message")

    @property
    def state(self) -> str:
        """The lifecycle state: `Pausing`, `Paused`, `Resuming`, `Running` or `Error`."""
        return self._get("state")


class NodePoolSummary(Model):
    """A summary of a node pool. Mirrors `v1MachinePoolMeta`."""

    __slots__ = ()

    @property
    def is_control_plane(self) -> bool:
        """Whether the node pool is the cluster's control plane."""
        return self._get("is_control_plane")

    @property
    def size(self) -> int:
        """The desired number of nodes in the pool."""
        return self._get("size")

    @property
    def healthy(self) -> int:
        """The number of healthy nodes in the pool."""
        return self._get("healthy")

    @property
    def maintenance_mode(self) -> int:
        """The number of nodes in maintenance mode."""
        return self._get("maintenance_mode")

    @property
    def labels(self) -> list[str]:
        """The pool's labels."""
        return self._get("labels")

    @property
    def cloud_type(self) -> str:
        """The cloud type, such as `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def infra_profile(self) -> ProfileSummary | None:
        """The pool's own infrastructure profile, if it has one."""
        return self._get("infra_profile")


class ProfileSummary(Model):
    """A summary of a profile that is attached to a cluster. Mirrors `v1ClusterProfileTemplateMeta`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The UID of the cluster profile."""
        return self._get("uid")

    @property
    def name(self) -> str:
        """The name of the cluster profile."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """The profile type, such as `cluster`, `infra` or `add-on`."""
        return self._get("kind")

    @property
    def version(self) -> int:
        """A revision counter. For the profile's version, such as `1.1.0`, call the cluster's `get` or `profiles`, and read
        `profile_version`.
        """
        return self._get("version")

    @property
    def packs(self) -> list[palette.Pack]:
        """The packs in the profile."""
        return self._get("packs")

    @property
    def cloud_type(self) -> str:
        """The cloud type, such as `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def scope(self) -> str:
        """The scope that owns the profile, such as `project`, `tenant` or `system`."""
        return self._get("scope")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class ResourceCost(Model):
    """The cost of a resource. Mirrors `v1ResourceCost`."""

    __slots__ = ()

    @property
    def cloud(self) -> CloudCost | None:
        """The cost of the cluster's cloud infrastructure."""
        return self._get("cloud")

    @property
    def total(self) -> float:
        """The cluster's total cost per hour."""
        return self._get("total")


class ResourceMetrics(Model):
    """Usage metrics for one resource, such as CPU or memory. Mirrors `v1ComputeMetrics`."""

    __slots__ = ()

    @property
    def last_updated_time(self) -> datetime | None:
        """When the metrics were last updated."""
        return self._get("last_updated_time")

    @property
    def limit(self) -> float:
        """The sum of the Kubernetes CPU or memory limits in the cluster."""
        return self._get("limit")

    @property
    def request(self) -> float:
        """The sum of the Kubernetes CPU or memory requests in the cluster."""
        return self._get("request")

    @property
    def total(self) -> float:
        """The cluster's total CPU or memory capacity, in `unit`."""
        return self._get("total")

    @property
    def unit(self) -> str:
        """The unit in which the CPU or memory figures are given."""
        return self._get("unit")

    @property
    def usage(self) -> float:
        """The amount of CPU or memory in use, in `unit`."""
        return self._get("usage")


class VirtualClusters(Model):
    """The virtual clusters on a host cluster, or the host of a virtual cluster. Mirrors `v1Virtual`."""

    __slots__ = ()

    @property
    def app_deployments(self) -> list[palette.Reference]:
        """The application deployments on the virtual cluster."""
        return self._get("app_deployments")

    @property
    def cluster_group(self) -> palette.Reference | None:
        """The cluster group that the cluster belongs to."""
        return self._get("cluster_group")

    @property
    def host_cluster(self) -> palette.Reference | None:
        """The host cluster, if this is a virtual cluster."""
        return self._get("host_cluster")

    @property
    def lifecycle_status(self) -> LifecycleStatus | None:
        """Shows whether the virtual cluster is running or paused."""
        return self._get("lifecycle_status")

    @property
    def state(self) -> str:
        """The state of the virtual cluster, as a free-form string from Palette."""
        return self._get("state")

    @property
    def virtual_clusters(self) -> list[palette.Reference]:
        """The virtual clusters that run on this cluster."""
        return self._get("virtual_clusters")
