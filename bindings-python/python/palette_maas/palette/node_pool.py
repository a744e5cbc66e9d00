# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Handle, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY, WaitProgress
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict
from . import _by_hand

__dir__ = _module_dir(__name__)


Architecture = Literal["amd64", "arm64"]
"""A CPU architecture. Mirrors `v1ArchType`.

A newer server may return other values.

* `amd64`: The 64-bit x86 architecture.
* `arm64`: The 64-bit ARM architecture.
"""


SkipKubernetesUpgrade = Literal["enabled", "disabled"]
"""Whether a worker pool skips Kubernetes upgrades. Mirrors `skipK8sUpgrade`.

A newer server may return other values.

* `enabled`: The pool keeps its current Kubernetes version.
* `disabled`: The pool is upgraded together with the control plane.
"""


TaintEffect = Literal["NoSchedule", "PreferNoSchedule", "NoExecute"]
"""The effect of a Kubernetes taint. Mirrors `v1Taint.effect`.

A newer server may return other values.

* `NoSchedule`: New pods are not scheduled on the node unless they tolerate the taint.
* `PreferNoSchedule`: The scheduler avoids the node for pods that do not tolerate the taint.
* `NoExecute`: Pods that do not tolerate the taint are evicted and are not scheduled on the node.
"""


UpdateStrategyType = Literal["RollingUpdateScaleOut", "RollingUpdateScaleIn", "OverrideScaling"]
"""The rolling update strategy of a node pool. Mirrors `v1UpdateStrategy.type`.

A newer server may return other values.

* `RollingUpdateScaleOut`: Expand First: adds a new node before removing an old one. Requires a spare machine.
* `RollingUpdateScaleIn`: Contract First: removes an old node before adding a new one.
* `OverrideScaling`: A custom strategy that uses `max_surge` and `max_unavailable`.
"""

UpdateStrategyTypeName = Literal[
    "OverrideScaling",
    "RollingUpdateScaleIn",
    "RollingUpdateScaleOut",
    "contract_first",
    "custom",
    "expand_first",
]
"""A `UpdateStrategyType` as an argument: either its display name or its name in the API."""


class InstanceType(Model):
    """The minimum CPU, memory and disk that a machine must have. Mirrors `v1MaasInstanceType`."""

    __slots__ = ()

    @property
    def min_cpu(self) -> int | None:
        """Minimum number of CPU cores in each machine."""
        return self._get("min_cpu")

    @property
    def min_memory_mib(self) -> int | None:
        """Minimum memory of each machine, in MiB."""
        return self._get("min_memory_mib")

    @property
    def min_disk_gib(self) -> int | None:
        """Minimum disk size of each machine, in GiB."""
        return self._get("min_disk_gib")


class NetworkAddresses(Model):
    """The address ranges and network settings for the nodes of a pool. Mirrors `v1IPPool`."""

    __slots__ = ()

    @property
    def gateway(self) -> str:
        """The IP address of the network's default gateway."""
        return self._get("gateway")

    @property
    def nameserver(self) -> palette.NameServers | None:
        """The DNS servers for the nodes."""
        return self._get("nameserver")

    @property
    def pools(self) -> list[palette.IpRange]:
        """The IP address ranges of the pool's network."""
        return self._get("pools")

    @property
    def prefix(self) -> int:
        """The network prefix length, such as 24."""
        return self._get("prefix")

    @property
    def uid(self) -> str:
        """The UID of the IP pool."""
        return self._get("uid")


class NodePool(_by_hand.NodePool):
    """The current configuration of a node pool: a group of nodes with the same role and machine requirements. Mirrors
    `v1MaasMachinePoolConfig`.
    """

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the node pool. Unique within the cluster."""
        return self._get("name")

    @property
    def size(self) -> int:
        """The desired number of nodes in the pool."""
        return self._get("size")

    @property
    def min_size(self) -> int | None:
        """Minimum number of nodes when autoscaling."""
        return self._get("min_size")

    @property
    def max_size(self) -> int | None:
        """Maximum number of nodes when autoscaling."""
        return self._get("max_size")

    @property
    def is_control_plane(self) -> bool:
        """Whether this is the control plane pool."""
        return self._get("is_control_plane")

    @property
    def workers_on_control_plane(self) -> bool:
        """Whether control plane nodes also run workloads."""
        return self._get("workers_on_control_plane")

    @property
    def labels(self) -> list[str]:
        """The labels of the pool itself (not of its nodes), such as `control-plane` or `worker`."""
        return self._get("labels")

    @property
    def instance_type(self) -> InstanceType:
        """The minimum CPU, memory and disk for each machine."""
        return self._get("instance_type")

    @property
    def resource_pool(self) -> str:
        """The MAAS resource pool to allocate machines from."""
        return self._get("resource_pool")

    @property
    def azs(self) -> list[str]:
        """The MAAS availability zones to allocate machines from."""
        return self._get("azs")

    @property
    def tags(self) -> list[str]:
        """The MAAS tags that each machine must have. All must match."""
        return self._get("tags")

    @property
    def use_lxd_vm(self) -> bool:
        """Whether the nodes are LXD virtual machines."""
        return self._get("use_lxd_vm")

    @property
    def network(self) -> NodePoolNetwork | None:
        """The network settings, for nodes with static IP addresses."""
        return self._get("network")

    @property
    def update_strategy(self) -> UpdateStrategy | None:
        """The pool's rolling update strategy."""
        return self._get("update_strategy")

    @property
    def node_repave_interval(self) -> int | None:
        """How long a new node must be ready before the next node is replaced, in seconds."""
        return self._get("node_repave_interval")

    @property
    def skip_kubernetes_upgrade(self) -> SkipKubernetesUpgrade | None:
        """Whether the pool skips Kubernetes upgrades."""
        return self._get("skip_kubernetes_upgrade")

    @property
    def taints(self) -> list[Taint]:
        """The Kubernetes taints to apply to the nodes."""
        return self._get("taints")

    @property
    def additional_labels(self) -> dict[str, str]:
        """The Kubernetes labels to apply to the nodes."""
        return self._get("additional_labels")

    @property
    def additional_annotations(self) -> dict[str, str]:
        """The Kubernetes annotations to apply to the nodes."""
        return self._get("additional_annotations")

    @property
    def additional_tags(self) -> dict[str, str]:
        """Additional tags for the pool's cloud resources."""
        return self._get("additional_tags")

    @property
    def machine_pool_properties(self) -> NodePoolProperties | None:
        """The properties of the pool's machines, such as the CPU architecture."""
        return self._get("machine_pool_properties")

    @property
    def override_kubeadm_configuration(self) -> str | None:
        """YAML that overrides the kubeadm settings of the Kubernetes pack."""
        return self._get("override_kubeadm_configuration")

    @property
    def cluster_api_configuration(self) -> str | None:
        """YAML that overrides Cluster API settings."""
        return self._get("cluster_api_configuration")

    @property
    def health_check_configuration(self) -> str | None:
        """YAML that overrides the machine health check settings."""
        return self._get("health_check_configuration")


class NodePoolNetwork(Model):
    """The network settings of a node pool with static IP addresses. Mirrors `v1MaasNetworkConfig`."""

    __slots__ = ()

    @property
    def network_name(self) -> str:
        """The name of the network that the pool's nodes use."""
        return self._get("network_name")

    @property
    def parent_pool_ref(self) -> palette.Reference | None:
        """The IP pool that provides the addresses."""
        return self._get("parent_pool_ref")

    @property
    def static_ip(self) -> bool:
        """Whether nodes get static IP addresses."""
        return self._get("static_ip")

    @property
    def ip_pool(self) -> NetworkAddresses | None:
        """The IP address ranges and network settings for the pool's nodes."""
        return self._get("ip_pool")


class NodePoolNetworkOptions(TypedDict):
    """The network settings of a node pool with static IP addresses. Mirrors `v1MaasNetworkConfigEntity`."""

    name: str
    """The name of the network that the pool's nodes use."""
    ip_pool_uid: NotRequired[str]
    """The UID of the gateway's IP pool that provides the addresses."""
    static_ip: NotRequired[bool]
    """Whether nodes get static IP addresses."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class NodePoolOptions(TypedDict):
    """The desired configuration of a node pool.

    Create the options for a control plane pool or a worker pool, and then add machine requirements and an update
    strategy.

    Mirrors `v1MaasMachinePoolConfigEntity`.
    """

    name: str
    """The name of the node pool. Unique within the cluster."""
    size: NotRequired[int]
    """The number of nodes in the pool. Required."""
    min_size: NotRequired[int]
    """Minimum number of nodes when autoscaling."""
    max_size: NotRequired[int]
    """Maximum number of nodes when autoscaling."""
    control_plane: NotRequired[bool]
    """Whether this is the control plane pool."""
    workers_on_control_plane: NotRequired[bool]
    """Whether control plane nodes also run workloads. Ignored for worker pools."""
    labels: NotRequired[str | Sequence[str]]
    """The labels of the pool itself (not of its nodes). Default: `control-plane` or `worker`."""
    min_cpu: NotRequired[int]
    """Minimum number of CPU cores for each machine."""
    min_memory_mib: NotRequired[int]
    """Minimum memory for each machine, in MiB."""
    min_disk_gib: NotRequired[int]
    """Minimum disk size for each machine, in GiB."""
    resource_pool: str
    """The MAAS resource pool to allocate machines from. An empty string means any resource pool."""
    zones: NotRequired[str | Sequence[str]]
    """The MAAS availability zones to allocate machines from."""
    tags: NotRequired[str | Sequence[str]]
    """The MAAS tags that each machine must have. All must match."""
    use_lxd_vm: NotRequired[bool]
    """Whether the nodes are LXD virtual machines."""
    network: NotRequired[NodePoolNetworkOptions | Mapping[str, Any]]
    """The network settings, for nodes with static IP addresses."""
    update_strategy: NotRequired[UpdateStrategyTypeName]
    """The rolling update strategy, such as `expand_first` or `contract_first`. Default: Expand First."""
    max_surge: NotRequired[str]
    """Maximum number or percentage of extra nodes during an update. `Custom` strategy only."""
    max_unavailable: NotRequired[str]
    """Maximum number or percentage of unavailable nodes during an update. `Custom` strategy only."""
    node_repave_interval: NotRequired[int]
    """How long a new node must be ready before the next node is replaced, in seconds. Worker pools only."""
    skip_kubernetes_upgrade: NotRequired[SkipKubernetesUpgrade]
    """Whether the pool skips Kubernetes upgrades. Worker pools only."""
    taints: NotRequired[Sequence[TaintOptions | Mapping[str, Any]]]
    """The Kubernetes taints to apply to the nodes."""
    node_labels: NotRequired[Mapping[str, str]]
    """The Kubernetes labels to apply to the nodes."""
    node_annotations: NotRequired[Mapping[str, str]]
    """The Kubernetes annotations to apply to the nodes. Support on MAAS depends on the Palette version."""
    resource_tags: NotRequired[Mapping[str, str]]
    """Additional tags for the pool's cloud resources."""
    architecture: NotRequired[Architecture]
    """The CPU architecture of the machines. Default: `amd64`."""
    kubeadm_configuration: NotRequired[str]
    """YAML that overrides the kubeadm settings of the Kubernetes pack. Worker pools only. Support on MAAS depends on
    the Palette version.
    """
    cluster_api_configuration: NotRequired[str]
    """YAML that overrides Cluster API settings. Requires a recent Palette version."""
    health_check_configuration: NotRequired[str]
    """YAML that overrides the machine health check settings. Requires a recent Palette version."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class NodePoolProperties(Model):
    """Properties of a pool's machines. Mirrors `v1MachinePoolProperties`."""

    __slots__ = ()

    @property
    def arch_type(self) -> Architecture | None:
        """The CPU architecture of the machines."""
        return self._get("arch_type")


class Taint(Model):
    """A Kubernetes node taint. Mirrors `v1Taint`."""

    __slots__ = ()

    @property
    def key(self) -> str:
        """The key of the taint."""
        return self._get("key")

    @property
    def value(self) -> str:
        """The value of the taint."""
        return self._get("value")

    @property
    def effect(self) -> TaintEffect | None:
        """The effect of the taint on pods that do not tolerate it."""
        return self._get("effect")

    @property
    def time_added(self) -> datetime | None:
        """When the taint was added."""
        return self._get("time_added")


class TaintOptions(TypedDict):
    """A Kubernetes node taint. Mirrors `v1Taint`."""

    key: str
    """The key of the taint."""
    value: NotRequired[str]
    """The value of the taint."""
    effect: NotRequired[TaintEffect]
    """The effect of the taint on pods that do not tolerate it."""
    time_added: NotRequired[datetime | str]
    """When the taint was added."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class UpdateStrategy(Model):
    """The rolling update strategy of a node pool, with its limits. Mirrors `v1UpdateStrategy`."""

    __slots__ = ()

    @property
    def kind(self) -> UpdateStrategyType | None:
        """The rolling update strategy: Expand First, Contract First or custom."""
        return self._get("kind")

    @property
    def max_surge(self) -> str | None:
        """Maximum number or percentage of extra nodes during an update. `Custom` strategy only."""
        return self._get("max_surge")

    @property
    def max_unavailable(self) -> str | None:
        """Maximum number or percentage of unavailable nodes during an update. `Custom` strategy only."""
        return self._get("max_unavailable")

    @other_name
    def type(self) -> UpdateStrategyType | None:
        """The same as `kind`."""
        return self.kind


class NodePoolHandle(Handle):
    """Operates on one node pool, identified by its cluster and its name.

    Pass the cluster, its name or its UID, or the UID of its cloud configuration.
    Use the handle to resize, update or delete the pool, and to list, cordon or delete its machines.
    """

    __slots__ = ()

    _definition = "NodePoolHandle"

    @property
    def cloud_config_uid(self) -> str:
        """The identifier of the `CloudConfig`."""
        return self._keys["cloud_config_uid"]

    @property
    def pool(self) -> str:
        """The identifier of the `NodePool`."""
        return self._keys["pool"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> NodePool:
        """Gets the node pool. It is read from the cloud configuration, because the API has no endpoint for a single
        pool.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster has no such pool.
        """
        return self._client.invoke("NodePoolHandle.get", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
        }, timeout)

    @checked
    def update(
        self,
        *,
        name: str,
        resource_pool: str,
        size: int | None = None,
        min_size: int | None = None,
        max_size: int | None = None,
        control_plane: bool | None = None,
        workers_on_control_plane: bool | None = None,
        labels: str | Sequence[str] | None = None,
        min_cpu: int | None = None,
        min_memory_mib: int | None = None,
        min_disk_gib: int | None = None,
        zones: str | Sequence[str] | None = None,
        tags: str | Sequence[str] | None = None,
        use_lxd_vm: bool | None = None,
        network: NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        update_strategy: UpdateStrategyTypeName | None = None,
        max_surge: str | None = None,
        max_unavailable: str | None = None,
        node_repave_interval: int | None = None,
        skip_kubernetes_upgrade: SkipKubernetesUpgrade | None = None,
        taints: Sequence[TaintOptions | Mapping[str, Any]] | None = None,
        node_labels: Mapping[str, str] | None = None,
        node_annotations: Mapping[str, str] | None = None,
        resource_tags: Mapping[str, str] | None = None,
        architecture: Architecture | None = None,
        kubeadm_configuration: str | None = None,
        cluster_api_configuration: str | None = None,
        health_check_configuration: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the node pool. The settings that you omit keep their values. A change to the machines' requirements
        replaces the pool's nodes.

        Calls `PUT /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.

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
            `StateConflictError` while the cluster is being provisioned.
        """
        self._client.invoke("NodePoolHandle.update", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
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
    def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the node pool and releases its machines. The control plane pool cannot be deleted.

        Calls `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node pool.
        """
        self._client.invoke("NodePoolHandle.delete", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
        }, timeout)

    @checked
    def resize(self, size: int, *, timeout: float | timedelta | None = None) -> None:
        """Scales the node pool to `size` nodes without changing other settings. A minimum and a maximum that both equal
        the old size follow it. Returns before the nodes change; wait with `ClusterHandle.wait_nodes`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `NodePoolHandle.get` and `NodePoolHandle.update`.
        """
        self._client.invoke("NodePoolHandle.resize", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "size": size,
        }, timeout)

    @checked
    def machines(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[palette.Machine]:
        """Lists the machines in the node pool, one page at a time.

        Calls `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines`.

        Args:
            filters: A Palette filter expression, such as `status.instanceState=Running`. Join conditions with `AND` or
                `OR`, without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response, such as `metadata.uid,spec.hostname`. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return Pages(self._client, "NodePoolHandle.machines", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> palette.Machine:
        """Gets a machine in the node pool.

        Calls `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the machine does not exist.
        """
        return self._client.invoke("NodePoolHandle.machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    def delete_machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> None:
        """Deletes one machine from the node pool. The pool size does not change, so Palette replaces the machine unless
        you scale the pool down first.

        Calls `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        self._client.invoke("NodePoolHandle.delete_machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    def cordon_machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> None:
        """Cordons a machine, which also drains its pods. Use `NodePoolHandle.wait_maintenance` to wait for the result.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("NodePoolHandle.cordon_machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    def uncordon_machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> None:
        """Uncordons a machine so that pods can be scheduled on it again. Use `NodePoolHandle.wait_maintenance` to wait
        for the result.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("NodePoolHandle.uncordon_machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    def wait_maintenance(
        self,
        uid: str | palette.Machine,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.Machine:
        """Waits until a cordon or uncordon operation has finished. This does not wait for evicted pods to start on
        other nodes. See `NodePoolHandle.cordon_machine` and `NodePoolHandle.uncordon_machine`.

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
        return self._client.invoke("NodePoolHandle.wait_maintenance", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncNodePoolHandle(Handle):
    """Operates on one node pool, identified by its cluster and its name.

    Pass the cluster, its name or its UID, or the UID of its cloud configuration.
    Use the handle to resize, update or delete the pool, and to list, cordon or delete its machines.
    """

    __slots__ = ()

    _definition = "NodePoolHandle"

    @property
    def cloud_config_uid(self) -> str:
        """The identifier of the `CloudConfig`."""
        return self._keys["cloud_config_uid"]

    @property
    def pool(self) -> str:
        """The identifier of the `NodePool`."""
        return self._keys["pool"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> NodePool:
        """Gets the node pool. It is read from the cloud configuration, because the API has no endpoint for a single
        pool.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cluster has no such pool.
        """
        return await self._client.invoke("NodePoolHandle.get", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
        }, timeout)

    @checked
    async def update(
        self,
        *,
        name: str,
        resource_pool: str,
        size: int | None = None,
        min_size: int | None = None,
        max_size: int | None = None,
        control_plane: bool | None = None,
        workers_on_control_plane: bool | None = None,
        labels: str | Sequence[str] | None = None,
        min_cpu: int | None = None,
        min_memory_mib: int | None = None,
        min_disk_gib: int | None = None,
        zones: str | Sequence[str] | None = None,
        tags: str | Sequence[str] | None = None,
        use_lxd_vm: bool | None = None,
        network: NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        update_strategy: UpdateStrategyTypeName | None = None,
        max_surge: str | None = None,
        max_unavailable: str | None = None,
        node_repave_interval: int | None = None,
        skip_kubernetes_upgrade: SkipKubernetesUpgrade | None = None,
        taints: Sequence[TaintOptions | Mapping[str, Any]] | None = None,
        node_labels: Mapping[str, str] | None = None,
        node_annotations: Mapping[str, str] | None = None,
        resource_tags: Mapping[str, str] | None = None,
        architecture: Architecture | None = None,
        kubeadm_configuration: str | None = None,
        cluster_api_configuration: str | None = None,
        health_check_configuration: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the node pool. The settings that you omit keep their values. A change to the machines' requirements
        replaces the pool's nodes.

        Calls `PUT /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.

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
            `StateConflictError` while the cluster is being provisioned.
        """
        await self._client.invoke("NodePoolHandle.update", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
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
    async def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the node pool and releases its machines. The control plane pool cannot be deleted.

        Calls `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node pool.
        """
        await self._client.invoke("NodePoolHandle.delete", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
        }, timeout)

    @checked
    async def resize(self, size: int, *, timeout: float | timedelta | None = None) -> None:
        """Scales the node pool to `size` nodes without changing other settings. A minimum and a maximum that both equal
        the old size follow it. Returns before the nodes change; wait with `ClusterHandle.wait_nodes`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `NodePoolHandle.get` and `NodePoolHandle.update`.
        """
        await self._client.invoke("NodePoolHandle.resize", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "size": size,
        }, timeout)

    @checked
    def machines(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[palette.Machine]:
        """Lists the machines in the node pool, one page at a time.

        Calls `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines`.

        Args:
            filters: A Palette filter expression, such as `status.instanceState=Running`. Join conditions with `AND` or
                `OR`, without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response, such as `metadata.uid,spec.hostname`. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return AsyncPages(self._client, "NodePoolHandle.machines", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    async def machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> palette.Machine:
        """Gets a machine in the node pool.

        Calls `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the machine does not exist.
        """
        return await self._client.invoke("NodePoolHandle.machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    async def delete_machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> None:
        """Deletes one machine from the node pool. The pool size does not change, so Palette replaces the machine unless
        you scale the pool down first.

        Calls `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        await self._client.invoke("NodePoolHandle.delete_machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    async def cordon_machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> None:
        """Cordons a machine, which also drains its pods. Use `NodePoolHandle.wait_maintenance` to wait for the result.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("NodePoolHandle.cordon_machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    async def uncordon_machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> None:
        """Uncordons a machine so that pods can be scheduled on it again. Use `NodePoolHandle.wait_maintenance` to wait
        for the result.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("NodePoolHandle.uncordon_machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    async def wait_maintenance(
        self,
        uid: str | palette.Machine,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.Machine:
        """Waits until a cordon or uncordon operation has finished. This does not wait for evicted pods to start on
        other nodes. See `NodePoolHandle.cordon_machine` and `NodePoolHandle.uncordon_machine`.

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
        return await self._client.invoke("NodePoolHandle.wait_maintenance", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)
