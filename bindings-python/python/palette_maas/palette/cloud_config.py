# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Handle, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


class CloudConfig(Model):
    """The cloud configuration of a cluster, which holds its MAAS settings and node pools. Mirrors `v1MaasCloudConfig`."""

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The API version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The resource kind, as reported by Palette."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """The cloud configuration's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> CloudConfigSpec:
        """The cloud account, cluster-wide MAAS settings and node pools."""
        return self._get("spec")

    @property
    def status(self) -> CloudConfigStatus:
        """The cluster's provisioning status and node image."""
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


class CloudConfigSpec(Model):
    """The cloud account, cluster-wide MAAS settings and node pools of a cluster. Mirrors `v1MaasCloudConfigSpec`."""

    __slots__ = ()

    @property
    def cloud_account_ref(self) -> palette.Reference | None:
        """The cloud account that the cluster uses."""
        return self._get("cloud_account_ref")

    @property
    def cluster_config(self) -> MaasConfig:
        """The MAAS settings that apply to the whole cluster."""
        return self._get("cluster_config")

    @property
    def node_pools(self) -> list[palette.NodePool]:
        """The node pools of the cluster."""
        return self._get("node_pools")


class CloudConfigStatus(Model):
    """The provisioning status and node image of a cloud configuration. Mirrors `v1MaasCloudConfigStatus`."""

    __slots__ = ()

    @property
    def conditions(self) -> list[palette.Condition]:
        """The status conditions that track the cluster's provisioning."""
        return self._get("conditions")

    @property
    def node_image(self) -> NodeImage | None:
        """The OS image of the nodes."""
        return self._get("node_image")

    @property
    def source_image_id(self) -> str:
        """The ID of the source image that the node image was built from."""
        return self._get("source_image_id")

    @property
    def ansible_role_digest(self) -> str:
        """The digest of the Ansible role that built the node image."""
        return self._get("ansible_role_digest")

    @property
    def is_addon_layer(self) -> bool:
        """Whether the node image includes add-on layers."""
        return self._get("is_addon_layer")

    @property
    def role_digest(self) -> dict[str, str]:
        """The digest of each Ansible role that built the node image."""
        return self._get("role_digest")

    @property
    def uses_capi_image(self) -> bool:
        """Whether the nodes use a Cluster API image."""
        return self._get("uses_capi_image")


class MaasConfig(Model):
    """The MAAS settings that apply to a whole cluster. Mirrors `v1MaasClusterConfig`."""

    __slots__ = ()

    @property
    def domain(self) -> str:
        """The MAAS DNS domain. Cannot be changed after the cluster is created."""
        return self._get("domain")

    @property
    def ntp_servers(self) -> list[str]:
        """NTP servers that override those in the OS image."""
        return self._get("ntp_servers")

    @property
    def ssh_keys(self) -> list[str]:
        """The SSH public keys to install for the `spectro` user on each node."""
        return self._get("ssh_keys")

    @property
    def static_ip(self) -> bool:
        """Whether nodes get static IP addresses from an IP pool."""
        return self._get("static_ip")

    @property
    def enable_lxd_vm(self) -> bool:
        """Whether to set up the nodes as hosts for LXD virtual machines."""
        return self._get("enable_lxd_vm")

    @property
    def cluster_api_configuration(self) -> str | None:
        """YAML that overrides Cluster API settings."""
        return self._get("cluster_api_configuration")


class NodeImage(Model):
    """The OS image of a cluster's nodes. Mirrors `v1MaasImage`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the node image."""
        return self._get("name")

    @property
    def state(self) -> str:
        """The state of the node image, as a free-form string from Palette."""
        return self._get("state")


class CloudConfigHandle(Handle):
    """Operates on a cluster's cloud configuration, which holds its MAAS settings and node pools.

    Pass the cluster, its name or its UID, or the UID of the cloud configuration.
    """

    __slots__ = ()

    _definition = "CloudConfigHandle"

    @property
    def uid(self) -> str:
        """The identifier of the `CloudConfig`."""
        return self._keys["uid"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> CloudConfig:
        """Gets the cloud configuration.

        Calls `GET /v1/cloudconfigs/maas/{configUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cloud configuration does not exist.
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
        """Updates the cluster-wide settings, such as SSH keys and NTP servers. This repaves all nodes, one at a time.

        The settings that you omit keep their values.

        Calls `PUT /v1/cloudconfigs/maas/{configUid}/clusterConfig`.

        Args:
            domain: The cluster's current MAAS DNS domain. It cannot be changed.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses from an IP pool.
            cluster_api_configuration: YAML that overrides Cluster API settings. Requires a recent Palette version.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces the SSH keys of the `spectro` user. This repaves all nodes, one at a time.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `CloudConfigHandle.get` and `CloudConfigHandle.update`.
        """
        self._client.invoke("CloudConfigHandle.set_ssh_keys", {"uid": self.uid, "keys": keys}, timeout)

    @checked
    def set_ntp_servers(self, servers: str | Sequence[str], *, timeout: float | timedelta | None = None) -> None:
        """Replaces the cluster's NTP servers. An empty list restores those in the OS image. This repaves all nodes, one
        at a time.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `CloudConfigHandle.get` and `CloudConfigHandle.update`.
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
        update_strategy: palette.UpdateStrategyTypeName | None = None,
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
        """Adds a node pool and returns its UID.

        Calls `POST /v1/cloudconfigs/maas/{configUid}/machinePools`.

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
        """Lists the node pools in the cloud configuration.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `CloudConfigHandle.get`.
        """
        return self._client.invoke("CloudConfigHandle.node_pools", {"uid": self.uid}, timeout)

    @checked
    def machine_uids(self, *, timeout: float | timedelta | None = None) -> dict[str, palette.PoolMachines]:
        """Lists the UIDs of all machines in the cluster, grouped by node pool.

        Calls `GET /v1/cloudconfigs/{configUid}/machinePools/machineUids`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("CloudConfigHandle.machine_uids", {"uid": self.uid}, timeout)


class AsyncCloudConfigHandle(Handle):
    """Operates on a cluster's cloud configuration, which holds its MAAS settings and node pools.

    Pass the cluster, its name or its UID, or the UID of the cloud configuration.
    """

    __slots__ = ()

    _definition = "CloudConfigHandle"

    @property
    def uid(self) -> str:
        """The identifier of the `CloudConfig`."""
        return self._keys["uid"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> CloudConfig:
        """Gets the cloud configuration.

        Calls `GET /v1/cloudconfigs/maas/{configUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the cloud configuration does not exist.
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
        """Updates the cluster-wide settings, such as SSH keys and NTP servers. This repaves all nodes, one at a time.

        The settings that you omit keep their values.

        Calls `PUT /v1/cloudconfigs/maas/{configUid}/clusterConfig`.

        Args:
            domain: The cluster's current MAAS DNS domain. It cannot be changed.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses from an IP pool.
            cluster_api_configuration: YAML that overrides Cluster API settings. Requires a recent Palette version.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces the SSH keys of the `spectro` user. This repaves all nodes, one at a time.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `CloudConfigHandle.get` and `CloudConfigHandle.update`.
        """
        await self._client.invoke("CloudConfigHandle.set_ssh_keys", {"uid": self.uid, "keys": keys}, timeout)

    @checked
    async def set_ntp_servers(self, servers: str | Sequence[str], *, timeout: float | timedelta | None = None) -> None:
        """Replaces the cluster's NTP servers. An empty list restores those in the OS image. This repaves all nodes, one
        at a time.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `CloudConfigHandle.get` and `CloudConfigHandle.update`.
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
        update_strategy: palette.UpdateStrategyTypeName | None = None,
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
        """Adds a node pool and returns its UID.

        Calls `POST /v1/cloudconfigs/maas/{configUid}/machinePools`.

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
        """Lists the node pools in the cloud configuration.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `CloudConfigHandle.get`.
        """
        return await self._client.invoke("CloudConfigHandle.node_pools", {"uid": self.uid}, timeout)

    @checked
    async def machine_uids(self, *, timeout: float | timedelta | None = None) -> dict[str, palette.PoolMachines]:
        """Lists the UIDs of all machines in the cluster, grouped by node pool.

        Calls `GET /v1/cloudconfigs/{configUid}/machinePools/machineUids`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("CloudConfigHandle.machine_uids", {"uid": self.uid}, timeout)
