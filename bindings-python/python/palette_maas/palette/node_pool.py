# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Handle, checked
from .._model import Model, other_name
from .._native import ANY, WaitProgress
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict
from . import _by_hand


Architecture = Literal["amd64", "arm64"]
"""A processor architecture. Mirrors `v1ArchType`.

A newer server may know more of them.

* `amd64`: x86-64.
* `arm64`: ARM, 64 bits.
"""


SkipKubernetesUpgrade = Literal["enabled", "disabled"]
"""Whether a worker pool may stay on an older Kubernetes. Mirrors `skipK8sUpgrade`.

A newer server may know more of them.

* `enabled`: The pool stays as it is.
* `disabled`: The pool follows the control plane.
"""


TaintEffect = Literal["NoSchedule", "PreferNoSchedule", "NoExecute"]
"""What a taint does. Mirrors `v1Taint.effect`.

A newer server may know more of them.

* `NoSchedule`: No new pods.
* `PreferNoSchedule`: Preferably no new pods.
* `NoExecute`: No pods.
"""


UpdateStrategyType = Literal["RollingUpdateScaleOut", "RollingUpdateScaleIn", "OverrideScaling"]
"""How the nodes of a pool are replaced. Mirrors `v1UpdateStrategy.type`.

A newer server may know more of them.

* `RollingUpdateScaleOut`: Expand first: one more node, then one less. Needs a spare machine.
* `RollingUpdateScaleIn`: Contract first: one node less, then one more.
* `OverrideScaling`: As `max_surge` and `max_unavailable` say.
"""


class InstanceType(Model):
    """What a machine must have at least. Mirrors `v1MaasInstanceType`."""

    __slots__ = ()

    @property
    def min_cpu(self) -> int | None:
        """CPU cores."""
        return self._get("min_cpu")

    @property
    def min_memory_mib(self) -> int | None:
        """Memory, in MiB."""
        return self._get("min_memory_mib")

    @property
    def min_disk_gib(self) -> int | None:
        """Disk, in GiB."""
        return self._get("min_disk_gib")


class NetworkAddresses(Model):
    """The addresses that the nodes of a pool get. Mirrors `v1IPPool`."""

    __slots__ = ()

    @property
    def gateway(self) -> str:
        """The network's gateway."""
        return self._get("gateway")

    @property
    def nameserver(self) -> palette.NameServers | None:
        """The DNS servers."""
        return self._get("nameserver")

    @property
    def pools(self) -> list[palette.IpRange]:
        """The ranges."""
        return self._get("pools")

    @property
    def prefix(self) -> int:
        """The length of the network's prefix, e.g. 24."""
        return self._get("prefix")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class NodePool(_by_hand.NodePool):
    """A node pool as it is. Mirrors `v1MaasMachinePoolConfig`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name; unique in the cluster."""
        return self._get("name")

    @property
    def size(self) -> int:
        """The number of nodes that it is to have."""
        return self._get("size")

    @property
    def min_size(self) -> int | None:
        """The least nodes, for autoscaling."""
        return self._get("min_size")

    @property
    def max_size(self) -> int | None:
        """The most nodes, for autoscaling."""
        return self._get("max_size")

    @property
    def is_control_plane(self) -> bool:
        """Whether its nodes are the control plane."""
        return self._get("is_control_plane")

    @property
    def workers_on_control_plane(self) -> bool:
        """Whether the control plane takes workloads."""
        return self._get("workers_on_control_plane")

    @property
    def labels(self) -> list[str]:
        """Labels of the pool itself, e.g. `control-plane` or `worker`."""
        return self._get("labels")

    @property
    def instance_type(self) -> InstanceType:
        """What a machine must have."""
        return self._get("instance_type")

    @property
    def resource_pool(self) -> str:
        """The resource pool in MAAS."""
        return self._get("resource_pool")

    @property
    def azs(self) -> list[str]:
        """The availability zones in MAAS."""
        return self._get("azs")

    @property
    def tags(self) -> list[str]:
        """The tags in MAAS, all of which a machine must have."""
        return self._get("tags")

    @property
    def use_lxd_vm(self) -> bool:
        """Whether its nodes are LXD machines."""
        return self._get("use_lxd_vm")

    @property
    def network(self) -> NodePoolNetwork | None:
        """The network, with fixed addresses."""
        return self._get("network")

    @property
    def update_strategy(self) -> UpdateStrategy | None:
        """How nodes are replaced."""
        return self._get("update_strategy")

    @property
    def node_repave_interval(self) -> int | None:
        """How long a node must be ready before the next one is replaced, in seconds."""
        return self._get("node_repave_interval")

    @property
    def skip_kubernetes_upgrade(self) -> SkipKubernetesUpgrade | None:
        """Whether the pool may stay on an older Kubernetes."""
        return self._get("skip_kubernetes_upgrade")

    @property
    def taints(self) -> list[Taint]:
        """Taints of the nodes."""
        return self._get("taints")

    @property
    def additional_labels(self) -> dict[str, str]:
        """Labels of the nodes."""
        return self._get("additional_labels")

    @property
    def additional_annotations(self) -> dict[str, str]:
        """Annotations of the nodes."""
        return self._get("additional_annotations")

    @property
    def additional_tags(self) -> dict[str, str]:
        """Tags of the resources."""
        return self._get("additional_tags")

    @property
    def machine_pool_properties(self) -> NodePoolProperties | None:
        """Properties of the machines."""
        return self._get("machine_pool_properties")

    @property
    def override_kubeadm_configuration(self) -> str | None:
        """YAML in place of the pack's settings of kubeadm."""
        return self._get("override_kubeadm_configuration")

    @property
    def cluster_api_configuration(self) -> str | None:
        """YAML that overrides settings of Cluster API."""
        return self._get("cluster_api_configuration")

    @property
    def health_check_configuration(self) -> str | None:
        """YAML that overrides when a node counts as failed."""
        return self._get("health_check_configuration")


class NodePoolNetwork(Model):
    """A network with fixed addresses. Mirrors `v1MaasNetworkConfig`."""

    __slots__ = ()

    @property
    def network_name(self) -> str:
        """The network's name."""
        return self._get("network_name")

    @property
    def parent_pool_ref(self) -> palette.Reference | None:
        """The IP pool that the addresses come from."""
        return self._get("parent_pool_ref")

    @property
    def static_ip(self) -> bool:
        """Whether addresses are fixed."""
        return self._get("static_ip")

    @property
    def ip_pool(self) -> NetworkAddresses | None:
        """The addresses."""
        return self._get("ip_pool")


class NodePoolNetworkOptions(TypedDict):
    """A network with fixed addresses. Mirrors `v1MaasNetworkConfigEntity`."""

    name: str
    """The network's name."""
    ip_pool_uid: NotRequired[str]
    """The gateway's IP pool that the addresses come from."""
    static_ip: NotRequired[bool]
    """Whether addresses are fixed."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class NodePoolOptions(TypedDict):
    """A node pool as it is to be. Mirrors `v1MaasMachinePoolConfigEntity`."""

    name: str
    """The name; unique in the cluster."""
    size: NotRequired[int]
    """The number of nodes. Required."""
    min_size: NotRequired[int]
    """The least nodes, for autoscaling."""
    max_size: NotRequired[int]
    """The most nodes, for autoscaling."""
    control_plane: NotRequired[bool]
    """Whether its nodes are the control plane."""
    workers_on_control_plane: NotRequired[bool]
    """Whether the control plane takes workloads; without effect on other pools."""
    labels: NotRequired[str | Sequence[str]]
    """Labels of the pool itself. By default `control-plane` or `worker`."""
    min_cpu: NotRequired[int]
    """CPU cores that a machine must have at least."""
    min_memory_mib: NotRequired[int]
    """Memory that a machine must have at least, in MiB."""
    min_disk_gib: NotRequired[int]
    """Disk that a machine must have at least, in GiB."""
    resource_pool: str
    """The resource pool in MAAS; the empty text lets machines of all pools through."""
    zones: NotRequired[str | Sequence[str]]
    """The availability zones in MAAS."""
    tags: NotRequired[str | Sequence[str]]
    """The tags in MAAS, all of which a machine must have."""
    use_lxd_vm: NotRequired[bool]
    """Whether its nodes are LXD machines."""
    network: NotRequired[NodePoolNetworkOptions | Mapping[str, Any]]
    """The network, with fixed addresses."""
    update_strategy: NotRequired[UpdateStrategyType]
    """How nodes are replaced. By default expand first."""
    max_surge: NotRequired[str]
    """The most extra nodes while nodes are replaced, for `Custom`: a number or a percentage."""
    max_unavailable: NotRequired[str]
    """The most missing nodes while nodes are replaced, for `Custom`: a number or a percentage."""
    node_repave_interval: NotRequired[int]
    """How long a node must be ready before the next one is replaced, in seconds. Worker pools only."""
    skip_kubernetes_upgrade: NotRequired[SkipKubernetesUpgrade]
    """Whether the pool may stay on an older Kubernetes. Worker pools only."""
    taints: NotRequired[Sequence[TaintOptions | Mapping[str, Any]]]
    """Taints of the nodes."""
    node_labels: NotRequired[Mapping[str, str]]
    """Labels of the nodes."""
    node_annotations: NotRequired[Mapping[str, str]]
    """Annotations of the nodes. Whether they work on MAAS depends on the server."""
    resource_tags: NotRequired[Mapping[str, str]]
    """Tags of the resources."""
    architecture: NotRequired[Architecture]
    """The architecture. By default `amd64`."""
    kubeadm_configuration: NotRequired[str]
    """YAML in place of the pack's settings of kubeadm. Worker pools only; whether it works on MAAS depends on
    the server.
    """
    cluster_api_configuration: NotRequired[str]
    """YAML that overrides settings of Cluster API. Newer servers only."""
    health_check_configuration: NotRequired[str]
    """YAML that overrides when a node counts as failed. Newer servers only."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class NodePoolProperties(Model):
    """Properties of a pool's machines. Mirrors `v1MachinePoolProperties`."""

    __slots__ = ()

    @property
    def arch_type(self) -> Architecture | None:
        """The architecture."""
        return self._get("arch_type")


class Taint(Model):
    """A taint. Mirrors `v1Taint`."""

    __slots__ = ()

    @property
    def key(self) -> str:
        """The key."""
        return self._get("key")

    @property
    def value(self) -> str:
        """The value."""
        return self._get("value")

    @property
    def effect(self) -> TaintEffect | None:
        """What it does."""
        return self._get("effect")

    @property
    def time_added(self) -> datetime | None:
        """When it was added."""
        return self._get("time_added")


class TaintOptions(TypedDict):
    """A taint. Mirrors `v1Taint`."""

    key: str
    """The key."""
    value: NotRequired[str]
    """The value."""
    effect: NotRequired[TaintEffect]
    """What it does."""
    time_added: NotRequired[datetime | str]
    """When it was added."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class UpdateStrategy(Model):
    """How nodes are replaced. Mirrors `v1UpdateStrategy`."""

    __slots__ = ()

    @property
    def kind(self) -> UpdateStrategyType | None:
        """Which way."""
        return self._get("kind")

    @property
    def max_surge(self) -> str | None:
        """The most extra nodes: a number or a percentage. For `Custom` only."""
        return self._get("max_surge")

    @property
    def max_unavailable(self) -> str | None:
        """The most missing nodes: a number or a percentage. For `Custom` only."""
        return self._get("max_unavailable")

    @other_name
    def type(self) -> UpdateStrategyType | None:
        """The same as `kind`."""
        return self.kind


class NodePoolHandle(Handle):
    """One node pool, by the uid of its cluster's cloud configuration and its name."""

    __slots__ = ()

    _definition = "NodePoolHandle"

    @property
    def cloud_config_uid(self) -> str:
        """The key of the `CloudConfig`."""
        return self._keys["cloud_config_uid"]

    @property
    def pool(self) -> str:
        """The key of the `NodePool`."""
        return self._keys["pool"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> NodePool:
        """The pool, read from the cloud configuration: the API has no call for one pool.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if the cluster has no such pool, and as any call.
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
        control_plane: bool = False,
        workers_on_control_plane: bool = False,
        labels: str | Sequence[str] | None = None,
        min_cpu: int | None = None,
        min_memory_mib: int | None = None,
        min_disk_gib: int | None = None,
        zones: str | Sequence[str] | None = None,
        tags: str | Sequence[str] | None = None,
        use_lxd_vm: bool = False,
        network: NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        update_strategy: UpdateStrategyType | None = None,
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
        """Replaces the whole pool: what the options leave out is reset, so say again what is to stay of what
        `NodePoolHandle.get` shows.

        Mirrors `PUT /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.

        Args:
            name: The name; unique in the cluster.
            resource_pool: The resource pool in MAAS; the empty text lets machines of all pools through.
            size: The number of nodes. Required.
            min_size: The least nodes, for autoscaling.
            max_size: The most nodes, for autoscaling.
            control_plane: Whether its nodes are the control plane.
            workers_on_control_plane: Whether the control plane takes workloads; without effect on other pools.
            labels: Labels of the pool itself. By default `control-plane` or `worker`.
            min_cpu: CPU cores that a machine must have at least.
            min_memory_mib: Memory that a machine must have at least, in MiB.
            min_disk_gib: Disk that a machine must have at least, in GiB.
            zones: The availability zones in MAAS.
            tags: The tags in MAAS, all of which a machine must have.
            use_lxd_vm: Whether its nodes are LXD machines.
            network: The network, with fixed addresses.
            update_strategy: How nodes are replaced. By default expand first.
            max_surge: The most extra nodes while nodes are replaced, for `Custom`: a number or a percentage.
            max_unavailable: The most missing nodes while nodes are replaced, for `Custom`: a number or a percentage.
            node_repave_interval: How long a node must be ready before the next one is replaced, in seconds. Worker
                pools only.
            skip_kubernetes_upgrade: Whether the pool may stay on an older Kubernetes. Worker pools only.
            taints: Taints of the nodes.
            node_labels: Labels of the nodes.
            node_annotations: Annotations of the nodes. Whether they work on MAAS depends on the server.
            resource_tags: Tags of the resources.
            architecture: The architecture. By default `amd64`.
            kubeadm_configuration: YAML in place of the pack's settings of kubeadm. Worker pools only; whether it works
                on MAAS depends on the server.
            cluster_api_configuration: YAML that overrides settings of Cluster API. Newer servers only.
            health_check_configuration: YAML that overrides when a node counts as failed. Newer servers only.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while the cluster is being provisioned, and as any call.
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
        """Removes the pool and releases its machines. The control plane cannot be removed.

        Mirrors `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such node pool.
        """
        self._client.invoke("NodePoolHandle.delete", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
        }, timeout)

    @checked
    def resize(self, size: int, *, timeout: float | timedelta | None = None) -> None:
        """Sets the number of nodes and leaves everything else as it is.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `NodePoolHandle.get` and `NodePoolHandle.update`.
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
        """The pool's machines, page by page.

        Mirrors `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines`.

        Args:
            filters: A condition like `status.instanceState=Running`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer, like `metadata.uid,spec.hostname`. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """One machine.

        Mirrors `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return self._client.invoke("NodePoolHandle.machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    def delete_machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> None:
        """Removes one chosen machine. The pool's size stays: another machine takes its place unless the pool is made
        smaller first.

        Mirrors `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Keeps new pods off a machine and moves the others away; see `NodePoolHandle.wait_maintenance`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("NodePoolHandle.cordon_machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    def uncordon_machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> None:
        """Lets pods return to a machine; see `NodePoolHandle.wait_maintenance`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Waits until the last `NodePoolHandle.cordon_machine` or `NodePoolHandle.uncordon_machine` is carried out.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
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
    """One node pool, by the uid of its cluster's cloud configuration and its name."""

    __slots__ = ()

    _definition = "NodePoolHandle"

    @property
    def cloud_config_uid(self) -> str:
        """The key of the `CloudConfig`."""
        return self._keys["cloud_config_uid"]

    @property
    def pool(self) -> str:
        """The key of the `NodePool`."""
        return self._keys["pool"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> NodePool:
        """The pool, read from the cloud configuration: the API has no call for one pool.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if the cluster has no such pool, and as any call.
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
        control_plane: bool = False,
        workers_on_control_plane: bool = False,
        labels: str | Sequence[str] | None = None,
        min_cpu: int | None = None,
        min_memory_mib: int | None = None,
        min_disk_gib: int | None = None,
        zones: str | Sequence[str] | None = None,
        tags: str | Sequence[str] | None = None,
        use_lxd_vm: bool = False,
        network: NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        update_strategy: UpdateStrategyType | None = None,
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
        """Replaces the whole pool: what the options leave out is reset, so say again what is to stay of what
        `NodePoolHandle.get` shows.

        Mirrors `PUT /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.

        Args:
            name: The name; unique in the cluster.
            resource_pool: The resource pool in MAAS; the empty text lets machines of all pools through.
            size: The number of nodes. Required.
            min_size: The least nodes, for autoscaling.
            max_size: The most nodes, for autoscaling.
            control_plane: Whether its nodes are the control plane.
            workers_on_control_plane: Whether the control plane takes workloads; without effect on other pools.
            labels: Labels of the pool itself. By default `control-plane` or `worker`.
            min_cpu: CPU cores that a machine must have at least.
            min_memory_mib: Memory that a machine must have at least, in MiB.
            min_disk_gib: Disk that a machine must have at least, in GiB.
            zones: The availability zones in MAAS.
            tags: The tags in MAAS, all of which a machine must have.
            use_lxd_vm: Whether its nodes are LXD machines.
            network: The network, with fixed addresses.
            update_strategy: How nodes are replaced. By default expand first.
            max_surge: The most extra nodes while nodes are replaced, for `Custom`: a number or a percentage.
            max_unavailable: The most missing nodes while nodes are replaced, for `Custom`: a number or a percentage.
            node_repave_interval: How long a node must be ready before the next one is replaced, in seconds. Worker
                pools only.
            skip_kubernetes_upgrade: Whether the pool may stay on an older Kubernetes. Worker pools only.
            taints: Taints of the nodes.
            node_labels: Labels of the nodes.
            node_annotations: Annotations of the nodes. Whether they work on MAAS depends on the server.
            resource_tags: Tags of the resources.
            architecture: The architecture. By default `amd64`.
            kubeadm_configuration: YAML in place of the pack's settings of kubeadm. Worker pools only; whether it works
                on MAAS depends on the server.
            cluster_api_configuration: YAML that overrides settings of Cluster API. Newer servers only.
            health_check_configuration: YAML that overrides when a node counts as failed. Newer servers only.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while the cluster is being provisioned, and as any call.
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
        """Removes the pool and releases its machines. The control plane cannot be removed.

        Mirrors `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such node pool.
        """
        await self._client.invoke("NodePoolHandle.delete", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
        }, timeout)

    @checked
    async def resize(self, size: int, *, timeout: float | timedelta | None = None) -> None:
        """Sets the number of nodes and leaves everything else as it is.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `NodePoolHandle.get` and `NodePoolHandle.update`.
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
        """The pool's machines, page by page.

        Mirrors `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines`.

        Args:
            filters: A condition like `status.instanceState=Running`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer, like `metadata.uid,spec.hostname`. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """One machine.

        Mirrors `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return await self._client.invoke("NodePoolHandle.machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    async def delete_machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> None:
        """Removes one chosen machine. The pool's size stays: another machine takes its place unless the pool is made
        smaller first.

        Mirrors `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Keeps new pods off a machine and moves the others away; see `NodePoolHandle.wait_maintenance`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("NodePoolHandle.cordon_machine", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
        }, timeout)

    @checked
    async def uncordon_machine(self, uid: str | palette.Machine, *, timeout: float | timedelta | None = None) -> None:
        """Lets pods return to a machine; see `NodePoolHandle.wait_maintenance`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Waits until the last `NodePoolHandle.cordon_machine` or `NodePoolHandle.uncordon_machine` is carried out.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        return await self._client.invoke("NodePoolHandle.wait_maintenance", {
            "cloud_config_uid": self.cloud_config_uid,
            "pool": self.pool,
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)
