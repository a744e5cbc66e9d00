# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime
from typing import Literal

from .. import palette
from .._model import Model, other_name


FipsMode = Literal["full", "none", "partial", "unknown"]
"""How far something follows FIPS. Mirrors `v1ClusterFipsMode`.

A newer server may know more of them.

* `full`: In every part.
* `none`: Not at all.
* `partial`: In some parts.
* `unknown`: Not known.
"""


class CloudConfigSummary(Model):
    """Cloud and node pools of a cluster. Mirrors `v1CloudConfigMeta`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The cloud configuration's uid."""
        return self._get("uid")

    @property
    def cloud_type(self) -> str:
        """The cloud."""
        return self._get("cloud_type")

    @property
    def node_pools(self) -> list[NodePoolSummary]:
        """The node pools."""
        return self._get("node_pools")

    @property
    def hybrid_node_pools(self) -> list[NodePoolSummary]:
        """The node pools that other clusters lend."""
        return self._get("hybrid_node_pools")


class CloudCost(Model):
    """What the cloud costs. Mirrors `v1CloudCost`."""

    __slots__ = ()

    @property
    def compute(self) -> float:
        """Machines, per hour."""
        return self._get("compute")

    @property
    def storage(self) -> float:
        """Disks, per hour."""
        return self._get("storage")

    @property
    def total(self) -> float:
        """All together, per hour."""
        return self._get("total")


class ClusterCoordinates(Model):
    """Where a listed cluster stands. Mirrors `v1ClusterMetaSpecLocation`."""

    __slots__ = ()

    @property
    def coordinates(self) -> list[float]:
        """Latitude and longitude, in degrees."""
        return self._get("coordinates")

    @property
    def country_code(self) -> str:
        """The country's code."""
        return self._get("country_code")

    @property
    def country_name(self) -> str:
        """The country's name."""
        return self._get("country_name")

    @property
    def region_code(self) -> str:
        """The region's code."""
        return self._get("region_code")

    @property
    def region_name(self) -> str:
        """The region's name."""
        return self._get("region_name")


class ClusterFips(Model):
    """Whether a cluster follows FIPS. Mirrors `v1ClusterFips`."""

    __slots__ = ()

    @property
    def mode(self) -> FipsMode | None:
        """The mode."""
        return self._get("mode")


class ClusterImport(Model):
    """How far the import of a cluster is. Mirrors `v1ClusterImport`."""

    __slots__ = ()

    @property
    def import_link(self) -> str:
        """The command or the address that imports it."""
        return self._get("import_link")

    @property
    def is_brownfield(self) -> bool:
        """Whether it existed before Palette."""
        return self._get("is_brownfield")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class ClusterMetrics(Model):
    """What a cluster uses. Mirrors `v1SpectroClusterMetrics`."""

    __slots__ = ()

    @property
    def cpu(self) -> ResourceMetrics | None:
        """CPU."""
        return self._get("cpu")

    @property
    def memory(self) -> ResourceMetrics | None:
        """Memory."""
        return self._get("memory")


class ClusterOverview(Model):
    """A cluster at a glance. Mirrors `v1SpectroClusterUidSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name, uid, labels."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterOverviewSpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> ClusterOverviewStatus:
        """How it is."""
        return self._get("status")

    @other_name
    def state(self) -> palette.ClusterState | None:
        """The same as `status.state`."""
        return self.status.state

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ClusterOverviewSpec(Model):
    """What a cluster consists of. Mirrors the `spec` of `v1SpectroClusterUidSummary`."""

    __slots__ = ()

    @property
    def cloud_config(self) -> CloudConfigSummary | None:
        """Cloud and node pools."""
        return self._get("cloud_config")

    @property
    def cloud_account(self) -> palette.Reference | None:
        """The cloud account."""
        return self._get("cloud_account")

    @property
    def profiles(self) -> list[ProfileSummary]:
        """The attached profiles."""
        return self._get("profiles")

    @property
    def architectures(self) -> list[palette.Architecture]:
        """The architectures of its nodes."""
        return self._get("architectures")

    @property
    def profile(self) -> ProfileSummary | None:
        """The infrastructure's profile."""
        return self._get("profile")


class ClusterOverviewStatus(Model):
    """How a cluster is, with its health. Mirrors `v1SpectroClusterUidStatusSummary`."""

    __slots__ = ()

    @property
    def state(self) -> palette.ClusterState | None:
        """Where it is."""
        return self._get("state")

    @property
    def health(self) -> palette.Health | None:
        """How it feels; absent while it is being provisioned."""
        return self._get("health")

    @property
    def kube_meta(self) -> KubeMeta | None:
        """Versions and kubeconfigs."""
        return self._get("kube_meta")

    @property
    def conditions(self) -> list[palette.Condition]:
        """The steps of its provisioning."""
        return self._get("conditions")

    @property
    def packs(self) -> list[palette.PackStatus]:
        """The state of each pack."""
        return self._get("packs")

    @property
    def api_endpoints(self) -> list[palette.ApiEndpoint]:
        """Where its API server is."""
        return self._get("api_endpoints")

    @property
    def notifications(self) -> palette.PendingNotifications | None:
        """Whether an update waits for approval."""
        return self._get("notifications")

    @property
    def abort_timestamp(self) -> datetime | None:
        """When its creation was aborted."""
        return self._get("abort_timestamp")

    @property
    def add_on_services(self) -> list[palette.AddOnService]:
        """Services of its add-ons."""
        return self._get("add_on_services")

    @property
    def import_status(self) -> ClusterImport | None:
        """How far its import is."""
        return self._get("import_status")

    @property
    def cost(self) -> ResourceCost | None:
        """What it has cost."""
        return self._get("cost")

    @property
    def fips(self) -> ClusterFips | None:
        """Whether it follows FIPS."""
        return self._get("fips")

    @property
    def hourly_rate(self) -> ResourceCost | None:
        """What it costs per hour."""
        return self._get("hourly_rate")

    @property
    def location(self) -> ClusterCoordinates | None:
        """Where it stands."""
        return self._get("location")

    @property
    def metrics(self) -> ClusterMetrics | None:
        """What it uses."""
        return self._get("metrics")

    @property
    def services(self) -> list[palette.LoadBalancerService]:
        """Addresses of its services."""
        return self._get("services")

    @property
    def spc_apply(self) -> palette.ApplyStatus | None:
        """Whether a change of profiles waits to be carried out."""
        return self._get("spc_apply")

    @property
    def upgrades(self) -> list[palette.Upgrade]:
        """Past upgrades."""
        return self._get("upgrades")

    @property
    def virtual_clusters(self) -> VirtualClusters | None:
        """Virtual clusters on it, or the cluster that it runs on."""
        return self._get("virtual_clusters")

    @property
    def workspaces(self) -> list[palette.Reference]:
        """The workspaces that it belongs to."""
        return self._get("workspaces")


class ClusterSettingsSummary(Model):
    """Settings of a listed cluster. Mirrors `v1ClusterConfigResponse`."""

    __slots__ = ()

    @property
    def host_cluster(self) -> HostClusterSummary | None:
        """The cluster group that it belongs to."""
        return self._get("host_cluster")

    @property
    def timezone(self) -> str:
        """The time zone, e.g. `Europe/Berlin`."""
        return self._get("timezone")


class ClusterSummary(Model):
    """A cluster in a list. Mirrors `v1SpectroClusterSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name, uid, labels."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterSummarySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> ClusterSummaryStatus:
        """How it is."""
        return self._get("status")

    @other_name
    def state(self) -> palette.ClusterState | None:
        """The same as `status.state`."""
        return self.status.state

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ClusterSummarySpec(Model):
    """What a listed cluster consists of. Mirrors the `specSummary` of `v1SpectroClusterSummary`."""

    __slots__ = ()

    @property
    def cloud_config(self) -> CloudConfigSummary | None:
        """Cloud and node pools."""
        return self._get("cloud_config")

    @property
    def cloud_account_meta(self) -> palette.Reference | None:
        """The cloud account."""
        return self._get("cloud_account_meta")

    @property
    def project_meta(self) -> palette.Reference | None:
        """The project."""
        return self._get("project_meta")

    @property
    def profiles(self) -> list[ProfileSummary]:
        """The attached profiles."""
        return self._get("profiles")

    @property
    def architectures(self) -> list[palette.Architecture]:
        """The architectures of its nodes."""
        return self._get("architectures")

    @property
    def settings(self) -> ClusterSettingsSummary | None:
        """Settings."""
        return self._get("settings")

    @property
    def profile(self) -> ProfileSummary | None:
        """The infrastructure's profile."""
        return self._get("profile")


class ClusterSummaryStatus(Model):
    """How a listed cluster is. Mirrors the `status` of `v1SpectroClusterSummary`."""

    __slots__ = ()

    @property
    def state(self) -> palette.ClusterState | None:
        """Where it is."""
        return self._get("state")

    @property
    def health(self) -> palette.Health | None:
        """How it feels."""
        return self._get("health")

    @property
    def repave(self) -> palette.RepaveSummary | None:
        """Whether a repave waits for approval."""
        return self._get("repave")

    @property
    def notifications(self) -> palette.PendingNotifications | None:
        """Whether an update waits for approval."""
        return self._get("notifications")

    @property
    def import_status(self) -> ClusterImport | None:
        """How far its import is."""
        return self._get("import_status")

    @property
    def cost(self) -> ResourceCost | None:
        """What it has cost."""
        return self._get("cost")

    @property
    def fips(self) -> ClusterFips | None:
        """Whether it follows FIPS."""
        return self._get("fips")

    @property
    def hourly_rate(self) -> ResourceCost | None:
        """What it costs per hour."""
        return self._get("hourly_rate")

    @property
    def location(self) -> ClusterCoordinates | None:
        """Where it stands."""
        return self._get("location")

    @property
    def metrics(self) -> ClusterMetrics | None:
        """What it uses."""
        return self._get("metrics")

    @property
    def virtual_clusters(self) -> VirtualClusters | None:
        """Virtual clusters on it, or the cluster that it runs on."""
        return self._get("virtual_clusters")


class HostClusterSummary(Model):
    """The cluster group of a listed cluster. Mirrors `v1HostClusterConfigResponse`."""

    __slots__ = ()

    @property
    def cluster_group(self) -> palette.Reference | None:
        """The cluster group."""
        return self._get("cluster_group")


class KubeMeta(Model):
    """Versions and kubeconfigs. Mirrors `v1KubeMeta`."""

    __slots__ = ()

    @property
    def kubernetes_version(self) -> str:
        """The version of Kubernetes."""
        return self._get("kubernetes_version")

    @property
    def has_kube_config(self) -> bool:
        """Whether the administrator's kubeconfig can be read."""
        return self._get("has_kube_config")

    @property
    def has_kube_config_client(self) -> bool:
        """Whether the users' kubeconfig can be read."""
        return self._get("has_kube_config_client")

    @property
    def has_manifest(self) -> bool:
        """Whether there is a manifest."""
        return self._get("has_manifest")


class LifecycleStatus(Model):
    """Whether a virtual cluster is paused. Mirrors `v1LifecycleStatus`."""

    __slots__ = ()

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def state(self) -> str:
        """Where it is: `Pausing`, `Paused`, `Resuming`, `Running` or `Error`."""
        return self._get("state")


class NodePoolSummary(Model):
    """A node pool at a glance. Mirrors `v1MachinePoolMeta`."""

    __slots__ = ()

    @property
    def is_control_plane(self) -> bool:
        """Whether its nodes are the control plane."""
        return self._get("is_control_plane")

    @property
    def size(self) -> int:
        """The nodes that it is to have."""
        return self._get("size")

    @property
    def healthy(self) -> int:
        """The healthy ones."""
        return self._get("healthy")

    @property
    def maintenance_mode(self) -> int:
        """Those in maintenance."""
        return self._get("maintenance_mode")

    @property
    def labels(self) -> list[str]:
        """The pool's labels."""
        return self._get("labels")

    @property
    def cloud_type(self) -> str:
        """The cloud, e.g. `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def infra_profile(self) -> ProfileSummary | None:
        """The profile of its nodes, if it has one of its own."""
        return self._get("infra_profile")


class ProfileSummary(Model):
    """A profile of a cluster at a glance. Mirrors `v1ClusterProfileTemplateMeta`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """What it is for."""
        return self._get("kind")

    @property
    def version(self) -> int:
        """Counts the changes."""
        return self._get("version")

    @property
    def packs(self) -> list[palette.Pack]:
        """The packs."""
        return self._get("packs")

    @property
    def cloud_type(self) -> str:
        """The cloud, e.g. `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def scope(self) -> str:
        """Whom it belongs to."""
        return self._get("scope")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class ResourceCost(Model):
    """What something costs. Mirrors `v1ResourceCost`."""

    __slots__ = ()

    @property
    def cloud(self) -> CloudCost | None:
        """What the cloud costs."""
        return self._get("cloud")

    @property
    def total(self) -> float:
        """All together, per hour."""
        return self._get("total")


class ResourceMetrics(Model):
    """What is used of one resource. Mirrors `v1ComputeMetrics`."""

    __slots__ = ()

    @property
    def last_updated_time(self) -> datetime | None:
        """When it was last measured."""
        return self._get("last_updated_time")

    @property
    def limit(self) -> float:
        """The limit."""
        return self._get("limit")

    @property
    def request(self) -> float:
        """What is asked for."""
        return self._get("request")

    @property
    def total(self) -> float:
        """What there is."""
        return self._get("total")

    @property
    def unit(self) -> str:
        """The unit."""
        return self._get("unit")

    @property
    def usage(self) -> float:
        """What is used."""
        return self._get("usage")


class VirtualClusters(Model):
    """Virtual clusters on a cluster, or the cluster that a virtual one runs on. Mirrors `v1Virtual`."""

    __slots__ = ()

    @property
    def app_deployments(self) -> list[palette.Reference]:
        """The applications."""
        return self._get("app_deployments")

    @property
    def cluster_group(self) -> palette.Reference | None:
        """The cluster group."""
        return self._get("cluster_group")

    @property
    def host_cluster(self) -> palette.Reference | None:
        """The cluster that it runs on."""
        return self._get("host_cluster")

    @property
    def lifecycle_status(self) -> LifecycleStatus | None:
        """Whether it is paused."""
        return self._get("lifecycle_status")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")

    @property
    def virtual_clusters(self) -> list[palette.Reference]:
        """The virtual clusters."""
        return self._get("virtual_clusters")
