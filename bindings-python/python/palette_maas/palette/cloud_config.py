# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import palette
from .._calls import Handle, checked
from .._model import Model, other_name


class CloudConfig(Model):
    """The cloud configuration of a cluster. Mirrors `v1MaasCloudConfig`."""

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> CloudConfigSpec:
        """What is asked."""
        return self._get("spec")

    @property
    def status(self) -> CloudConfigStatus:
        """What came of it."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class CloudConfigSpec(Model):
    """What a cluster asks of MAAS. Mirrors `v1MaasCloudConfigSpec`."""

    __slots__ = ()

    @property
    def cloud_account_ref(self) -> palette.Reference | None:
        """The cloud account."""
        return self._get("cloud_account_ref")

    @property
    def cluster_config(self) -> MaasConfig:
        """What holds for the whole cluster."""
        return self._get("cluster_config")

    @property
    def node_pools(self) -> list[palette.NodePool]:
        """The node pools."""
        return self._get("node_pools")


class CloudConfigStatus(Model):
    """What came of it. Mirrors `v1MaasCloudConfigStatus`."""

    __slots__ = ()

    @property
    def conditions(self) -> list[palette.Condition]:
        """The steps."""
        return self._get("conditions")

    @property
    def node_image(self) -> NodeImage | None:
        """The image of the nodes."""
        return self._get("node_image")

    @property
    def source_image_id(self) -> str:
        """The image that it was made from."""
        return self._get("source_image_id")

    @property
    def ansible_role_digest(self) -> str:
        """The digest of the recipe that the image was made by."""
        return self._get("ansible_role_digest")

    @property
    def is_addon_layer(self) -> bool:
        """Whether add-ons are part of the image."""
        return self._get("is_addon_layer")

    @property
    def role_digest(self) -> dict[str, str]:
        """The digest of each recipe that the image was made by."""
        return self._get("role_digest")

    @property
    def uses_capi_image(self) -> bool:
        """Whether it is an image of Cluster API."""
        return self._get("uses_capi_image")


class MaasConfig(Model):
    """What holds for the whole cluster. Mirrors `v1MaasClusterConfig`."""

    __slots__ = ()

    @property
    def domain(self) -> str:
        """The DNS domain in MAAS; it cannot be changed."""
        return self._get("domain")

    @property
    def ntp_servers(self) -> list[str]:
        """NTP servers in place of the image's."""
        return self._get("ntp_servers")

    @property
    def ssh_keys(self) -> list[str]:
        """SSH keys of the user `spectro`."""
        return self._get("ssh_keys")

    @property
    def static_ip(self) -> bool:
        """Whether nodes have fixed addresses from an IP pool."""
        return self._get("static_ip")

    @property
    def enable_lxd_vm(self) -> bool:
        """Whether the nodes are made hosts of LXD machines."""
        return self._get("enable_lxd_vm")

    @property
    def cluster_api_configuration(self) -> str | None:
        """YAML that overrides settings of Cluster API."""
        return self._get("cluster_api_configuration")


class NodeImage(Model):
    """An image. Mirrors `v1MaasImage`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def state(self) -> str:
        """A free word."""
        return self._get("state")


class CloudConfigHandle(Handle):
    """What a cluster asks of MAAS, by the uid in `spec.cloud_config_ref` of the cluster."""

    __slots__ = ()

    _definition = "CloudConfigHandle"

    @property
    def uid(self) -> str:
        """The key of the `CloudConfig`."""
        return self._keys["uid"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> CloudConfig:
        """The configuration. Mirrors `GET /v1/cloudconfigs/maas/{configUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return self._client.invoke("CloudConfigHandle.get", {"uid": self.uid}, timeout)

    @checked
    def update(
        self,
        *,
        domain: str,
        enable_lxd_vm: bool | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool | None = None,
        cluster_api_configuration: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces what holds for the whole cluster: SSH keys, NTP servers. It replaces all nodes, one after the other.

        Mirrors `PUT /v1/cloudconfigs/maas/{configUid}/clusterConfig`.

        Args:
            domain: The DNS domain in MAAS, as it is: it cannot be changed.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses from an IP pool.
            cluster_api_configuration: YAML that overrides settings of Cluster API. Newer servers only.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud config.
        """
        self._client.invoke("CloudConfigHandle.update", {
            "uid": self.uid,
            "domain": domain,
            "enable_lxd_vm": enable_lxd_vm,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "cluster_api_configuration": cluster_api_configuration,
            "extra": extra,
        }, timeout)

    @checked
    def set_ssh_keys(self, keys: str | Sequence[str], *, timeout: float | timedelta | None = None) -> None:
        """Makes these the only SSH keys of the user `spectro`. It replaces all nodes, one after the other.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `CloudConfigHandle.get` and `CloudConfigHandle.update`.
        """
        self._client.invoke("CloudConfigHandle.set_ssh_keys", {"uid": self.uid, "keys": keys}, timeout)

    @checked
    def set_ntp_servers(self, servers: str | Sequence[str], *, timeout: float | timedelta | None = None) -> None:
        """Makes these the only NTP servers; none means the image's. It replaces all nodes, one after the other.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `CloudConfigHandle.get` and `CloudConfigHandle.update`.
        """
        self._client.invoke("CloudConfigHandle.set_ntp_servers", {"uid": self.uid, "servers": servers}, timeout)

    @checked
    def create_node_pool(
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
        network: palette.NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        update_strategy: palette.UpdateStrategyType | None = None,
        max_surge: str | None = None,
        max_unavailable: str | None = None,
        node_repave_interval: int | None = None,
        skip_kubernetes_upgrade: palette.SkipKubernetesUpgrade | None = None,
        taints: Sequence[palette.TaintOptions | Mapping[str, Any]] | None = None,
        node_labels: Mapping[str, str] | None = None,
        node_annotations: Mapping[str, str] | None = None,
        resource_tags: Mapping[str, str] | None = None,
        architecture: palette.Architecture | None = None,
        kubeadm_configuration: str | None = None,
        cluster_api_configuration: str | None = None,
        health_check_configuration: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a node pool and returns its uid.

        Mirrors `POST /v1/cloudconfigs/maas/{configUid}/machinePools`.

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
            `NotFoundError` if there is no such cloud config.
        """
        return self._client.invoke("CloudConfigHandle.create_node_pool", {
            "uid": self.uid,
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
    def node_pools(self, *, timeout: float | timedelta | None = None) -> list[palette.NodePool]:
        """The node pools, which are part of the configuration.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `CloudConfigHandle.get`.
        """
        return self._client.invoke("CloudConfigHandle.node_pools", {"uid": self.uid}, timeout)

    @checked
    def machine_uids(self, *, timeout: float | timedelta | None = None) -> dict[str, palette.PoolMachines]:
        """The uids of all machines of the cluster, by pool.

        Mirrors `GET /v1/cloudconfigs/{configUid}/machinePools/machineUids`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("CloudConfigHandle.machine_uids", {"uid": self.uid}, timeout)


class AsyncCloudConfigHandle(Handle):
    """What a cluster asks of MAAS, by the uid in `spec.cloud_config_ref` of the cluster."""

    __slots__ = ()

    _definition = "CloudConfigHandle"

    @property
    def uid(self) -> str:
        """The key of the `CloudConfig`."""
        return self._keys["uid"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> CloudConfig:
        """The configuration. Mirrors `GET /v1/cloudconfigs/maas/{configUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` and as any call.
        """
        return await self._client.invoke("CloudConfigHandle.get", {"uid": self.uid}, timeout)

    @checked
    async def update(
        self,
        *,
        domain: str,
        enable_lxd_vm: bool | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool | None = None,
        cluster_api_configuration: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces what holds for the whole cluster: SSH keys, NTP servers. It replaces all nodes, one after the other.

        Mirrors `PUT /v1/cloudconfigs/maas/{configUid}/clusterConfig`.

        Args:
            domain: The DNS domain in MAAS, as it is: it cannot be changed.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses from an IP pool.
            cluster_api_configuration: YAML that overrides settings of Cluster API. Newer servers only.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud config.
        """
        await self._client.invoke("CloudConfigHandle.update", {
            "uid": self.uid,
            "domain": domain,
            "enable_lxd_vm": enable_lxd_vm,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "cluster_api_configuration": cluster_api_configuration,
            "extra": extra,
        }, timeout)

    @checked
    async def set_ssh_keys(self, keys: str | Sequence[str], *, timeout: float | timedelta | None = None) -> None:
        """Makes these the only SSH keys of the user `spectro`. It replaces all nodes, one after the other.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `CloudConfigHandle.get` and `CloudConfigHandle.update`.
        """
        await self._client.invoke("CloudConfigHandle.set_ssh_keys", {"uid": self.uid, "keys": keys}, timeout)

    @checked
    async def set_ntp_servers(self, servers: str | Sequence[str], *, timeout: float | timedelta | None = None) -> None:
        """Makes these the only NTP servers; none means the image's. It replaces all nodes, one after the other.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `CloudConfigHandle.get` and `CloudConfigHandle.update`.
        """
        await self._client.invoke("CloudConfigHandle.set_ntp_servers", {"uid": self.uid, "servers": servers}, timeout)

    @checked
    async def create_node_pool(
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
        network: palette.NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        update_strategy: palette.UpdateStrategyType | None = None,
        max_surge: str | None = None,
        max_unavailable: str | None = None,
        node_repave_interval: int | None = None,
        skip_kubernetes_upgrade: palette.SkipKubernetesUpgrade | None = None,
        taints: Sequence[palette.TaintOptions | Mapping[str, Any]] | None = None,
        node_labels: Mapping[str, str] | None = None,
        node_annotations: Mapping[str, str] | None = None,
        resource_tags: Mapping[str, str] | None = None,
        architecture: palette.Architecture | None = None,
        kubeadm_configuration: str | None = None,
        cluster_api_configuration: str | None = None,
        health_check_configuration: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a node pool and returns its uid.

        Mirrors `POST /v1/cloudconfigs/maas/{configUid}/machinePools`.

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
            `NotFoundError` if there is no such cloud config.
        """
        return await self._client.invoke("CloudConfigHandle.create_node_pool", {
            "uid": self.uid,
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
    async def node_pools(self, *, timeout: float | timedelta | None = None) -> list[palette.NodePool]:
        """The node pools, which are part of the configuration.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `CloudConfigHandle.get`.
        """
        return await self._client.invoke("CloudConfigHandle.node_pools", {"uid": self.uid}, timeout)

    @checked
    async def machine_uids(self, *, timeout: float | timedelta | None = None) -> dict[str, palette.PoolMachines]:
        """The uids of all machines of the cluster, by pool.

        Mirrors `GET /v1/cloudconfigs/{configUid}/machinePools/machineUids`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("CloudConfigHandle.machine_uids", {"uid": self.uid}, timeout)
