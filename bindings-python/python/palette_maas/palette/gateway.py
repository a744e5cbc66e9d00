# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import palette
from .._calls import Calls, Handle, checked
from .._model import Model, other_name
from .._native import List, Secret, WaitProgress


class Gateway(Model):
    """A private cloud gateway. Mirrors `v1Overlord`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """Name, uid, annotations."""
        return self._get("metadata")

    @property
    def spec(self) -> GatewaySpec:
        """What it is."""
        return self._get("spec")

    @property
    def status(self) -> GatewayStatus:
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


class GatewaySpec(Model):
    """What a gateway is. Mirrors `v1OverloadSpec`."""

    __slots__ = ()

    @property
    def cloud_account_uid(self) -> str:
        """The cloud account that was made for it."""
        return self._get("cloud_account_uid")

    @property
    def spectro_cluster_uid(self) -> str:
        """The cluster that it runs on; its events and profile updates are read with this uid."""
        return self._get("spectro_cluster_uid")

    @property
    def tenant_uid(self) -> str:
        """The tenant."""
        return self._get("tenant_uid")

    @property
    def ip_address(self) -> str:
        """Its address."""
        return self._get("ip_address")

    @property
    def ip_pools(self) -> list[palette.IpPool]:
        """Its pools of fixed addresses."""
        return self._get("ip_pools")

    @property
    def is_self_hosted(self) -> bool:
        """Whether it runs on a cluster that the user brought."""
        return self._get("is_self_hosted")

    @property
    def is_system(self) -> bool:
        """Whether it belongs to Palette itself."""
        return self._get("is_system")


class GatewayStatus(Model):
    """How a gateway is. Mirrors `v1OverloadStatus`."""

    __slots__ = ()

    @property
    def state(self) -> str:
        """A free word; `Running` is the only published one."""
        return self._get("state")

    @property
    def is_active(self) -> bool:
        """Whether it is connected."""
        return self._get("is_active")

    @property
    def is_ready(self) -> bool:
        """Whether it is ready."""
        return self._get("is_ready")

    @property
    def health(self) -> palette.Health | None:
        """Its cluster's health."""
        return self._get("health")

    @property
    def notifications(self) -> PendingNotifications | None:
        """Whether an update waits for approval."""
        return self._get("notifications")

    @property
    def kubectl_commands(self) -> list[str]:
        """Commands to install it on a cluster that the user brought."""
        return self._get("kubectl_commands")


class PendingNotifications(Model):
    """Whether something waits for the user. Mirrors `v1ClusterNotificationStatus`."""

    __slots__ = ()

    @property
    def is_available(self) -> bool:
        """Whether there is a notification, e.g. of an update."""
        return self._get("is_available")

    @property
    def is_template_variable_resolution_pending(self) -> bool:
        """Whether a template's variables are being resolved."""
        return self._get("is_template_variable_resolution_pending")


class SelfHostedGateway(Model):
    """A gateway that is to run on a cluster of one's own. Mirrors `v1PcgServiceKubectlCommands`."""

    __slots__ = ()

    @property
    def kubectl_commands(self) -> list[str]:
        """The commands to run there."""
        return self._get("kubectl_commands")

    @property
    def gateway_uid(self) -> str:
        """The gateway's uid."""
        return self._get("gateway_uid")


class GatewayHandle(Handle):
    """One private cloud gateway, by its uid."""

    __slots__ = ()

    _definition = "GatewayHandle"

    @property
    def uid(self) -> str:
        """The key of the `Gateway`."""
        return self._keys["uid"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> Gateway:
        """The gateway.

        Mirrors `GET /v1/overlords/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return self._client.invoke("GatewayHandle.get", {"uid": self.uid}, timeout)

    @checked
    def rename(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Gives the gateway another name.

        Mirrors `PUT /v1/overlords/{uid}/metadata`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        self._client.invoke("GatewayHandle.rename", {"uid": self.uid, "name": name}, timeout)

    @checked
    def validate_account(
        self,
        *,
        endpoint: str,
        api_key: str | Secret[str],
        preferred_subnets: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the gateway try these MAAS credentials. Nothing is stored.

        Mirrors `POST /v1/overlords/maas/{uid}/account/validate`.

        Args:
            endpoint: MAAS's own endpoint, e.g. `http://10.11.12.13:5240/MAAS`.
            api_key: The MAAS API key, `consumer:key:secret`.
            preferred_subnets: The subnets (CIDR) whose addresses the API server's DNS name prefers, in order.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` with the gateway's reason if MAAS does not accept them.
        """
        self._client.invoke("GatewayHandle.validate_account", {
            "uid": self.uid,
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
            "extra": extra,
        }, timeout)

    @checked
    def create_account(
        self,
        *,
        credentials: palette.MaasCredentials | Mapping[str, Any],
        name: str,
        share_with_projects: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Makes the gateway's own cloud account and returns its uid.

        Mirrors `POST /v1/overlords/maas/{uid}/account`.

        Args:
            credentials: How the gateway reaches MAAS.
            name: The name; that of the gateway is usual.
            share_with_projects: Whether all projects may use it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return self._client.invoke("GatewayHandle.create_account", {
            "uid": self.uid,
            "credentials": credentials,
            "name": name,
            "share_with_projects": share_with_projects,
            "extra": extra,
        }, timeout)

    @checked
    def update_account(
        self,
        *,
        credentials: palette.MaasCredentials | Mapping[str, Any],
        share_with_projects: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes the gateway's own cloud account.

        Mirrors `PUT /v1/overlords/maas/{uid}/account`.

        Args:
            credentials: How the gateway reaches MAAS. The key has to be given every time.
            share_with_projects: Whether all projects may use it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        self._client.invoke("GatewayHandle.update_account", {
            "uid": self.uid,
            "credentials": credentials,
            "share_with_projects": share_with_projects,
            "extra": extra,
        }, timeout)

    @checked
    def cluster_profile(self, *, timeout: float | timedelta | None = None) -> palette.ClusterProfile:
        """The profile that a gateway's cluster is made of; its packs hold what can be set.

        Mirrors `GET /v1/overlords/maas/{uid}/clusterprofile`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return self._client.invoke("GatewayHandle.cluster_profile", {"uid": self.uid}, timeout)

    @checked
    def create_config(
        self,
        *,
        domain: str,
        size: int,
        enable_lxd_vm: bool | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool | None = None,
        cluster_api_configuration: str | None = None,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        settings: palette.ClusterSettings | Mapping[str, Any] | None = None,
        zones: str | Sequence[str] | None = None,
        min_cpu: int | None = None,
        min_disk_gib: int | None = None,
        min_memory_mib: int | None = None,
        network: palette.NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        resource_pool: str | None = None,
        use_lxd_vm: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Has Palette make the cluster that the gateway runs on, and returns its uid; see `GatewayHandle.wait_running`.

        Mirrors `POST /v1/overlords/maas/{uid}/cloudconfig`.

        Args:
            domain: The DNS domain in MAAS.
            size: The number of nodes: 1 or 3. It can grow, and never shrink.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses.
            cluster_api_configuration: YAML that overrides settings of Cluster API. Newer servers only.
            profiles: The gateway's profile (`GatewayHandle.cluster_profile`) with values of one's own: proxies, pod and
                service ranges.
            settings: How the cluster is managed.
            zones: The availability zones in MAAS.
            min_cpu: CPU cores that a machine must have at least; 4 are needed.
            min_disk_gib: Disk that a machine must have at least, in GiB; 60 are needed.
            min_memory_mib: Memory that a machine must have at least, in MiB; 8192 are needed.
            network: The network, with fixed addresses.
            resource_pool: The resource pool in MAAS.
            use_lxd_vm: Whether its nodes are LXD machines.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return self._client.invoke("GatewayHandle.create_config", {
            "uid": self.uid,
            "domain": domain,
            "enable_lxd_vm": enable_lxd_vm,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "cluster_api_configuration": cluster_api_configuration,
            "profiles": profiles,
            "settings": settings,
            "zones": zones,
            "min_cpu": min_cpu,
            "min_disk_gib": min_disk_gib,
            "min_memory_mib": min_memory_mib,
            "network": network,
            "resource_pool": resource_pool,
            "use_lxd_vm": use_lxd_vm,
            "size": size,
            "extra": extra,
        }, timeout)

    @checked
    def update_config(
        self,
        *,
        domain: str,
        size: int,
        enable_lxd_vm: bool | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool | None = None,
        cluster_api_configuration: str | None = None,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        settings: palette.ClusterSettings | Mapping[str, Any] | None = None,
        zones: str | Sequence[str] | None = None,
        min_cpu: int | None = None,
        min_disk_gib: int | None = None,
        min_memory_mib: int | None = None,
        network: palette.NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        resource_pool: str | None = None,
        use_lxd_vm: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces what the gateway's cluster is to be, e.g. after a failure or to let it grow from 1 to 3 nodes.

        Mirrors `PUT /v1/overlords/maas/{uid}/cloudconfig`.

        Args:
            domain: The DNS domain in MAAS.
            size: The number of nodes: 1 or 3. It can grow, and never shrink.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses.
            cluster_api_configuration: YAML that overrides settings of Cluster API. Newer servers only.
            profiles: The gateway's profile (`GatewayHandle.cluster_profile`) with values of one's own: proxies, pod and
                service ranges.
            settings: How the cluster is managed.
            zones: The availability zones in MAAS.
            min_cpu: CPU cores that a machine must have at least; 4 are needed.
            min_disk_gib: Disk that a machine must have at least, in GiB; 60 are needed.
            min_memory_mib: Memory that a machine must have at least, in MiB; 8192 are needed.
            network: The network, with fixed addresses.
            resource_pool: The resource pool in MAAS.
            use_lxd_vm: Whether its nodes are LXD machines.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        self._client.invoke("GatewayHandle.update_config", {
            "uid": self.uid,
            "domain": domain,
            "enable_lxd_vm": enable_lxd_vm,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "cluster_api_configuration": cluster_api_configuration,
            "profiles": profiles,
            "settings": settings,
            "zones": zones,
            "min_cpu": min_cpu,
            "min_disk_gib": min_disk_gib,
            "min_memory_mib": min_memory_mib,
            "network": network,
            "resource_pool": resource_pool,
            "use_lxd_vm": use_lxd_vm,
            "size": size,
            "extra": extra,
        }, timeout)

    @checked
    def reset(self, *, timeout: float | timedelta | None = None) -> None:
        """Lets go of everything that the gateway has in MAAS, so that it can be set up again.

        Mirrors `PUT /v1/overlords/{uid}/reset`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        self._client.invoke("GatewayHandle.reset", {"uid": self.uid}, timeout)

    @checked
    def clusters(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterSummary]:
        """The clusters that need the gateway, in all projects that the key may see.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("GatewayHandle.clusters", {"uid": self.uid}, timeout)

    @checked
    def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the gateway unless clusters need it. Its own machines stay in MAAS and have to be released there.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` names the clusters that need it, and as any call.
        """
        self._client.invoke("GatewayHandle.delete", {"uid": self.uid}, timeout)

    @checked
    def delete_in_use(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the gateway although clusters may need it: they go on running, and Palette can no longer change them.

        Mirrors `DELETE /v1/overlords/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        self._client.invoke("GatewayHandle.delete_in_use", {"uid": self.uid}, timeout)

    @checked
    def updates(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterProfileTemplate]:
        """What an update would change of the cluster that the gateway runs on; nothing if there is none.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("GatewayHandle.updates", {"uid": self.uid}, timeout)

    @checked
    def apply_updates(self, *, timeout: float | timedelta | None = None) -> int:
        """Approves the updates that wait, and returns how many there were. The gateway may be away while they are
        carried out; new clusters wait for it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("GatewayHandle.apply_updates", {"uid": self.uid}, timeout)

    @checked
    def wait_running(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Gateway:
        """Waits until the gateway can take on work: running, connected and ready.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `TimeoutError` with what was last seen, `CancelledError`, and as any call.
        """
        return self._client.invoke("GatewayHandle.wait_running", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncGatewayHandle(Handle):
    """One private cloud gateway, by its uid."""

    __slots__ = ()

    _definition = "GatewayHandle"

    @property
    def uid(self) -> str:
        """The key of the `Gateway`."""
        return self._keys["uid"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> Gateway:
        """The gateway.

        Mirrors `GET /v1/overlords/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return await self._client.invoke("GatewayHandle.get", {"uid": self.uid}, timeout)

    @checked
    async def rename(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Gives the gateway another name.

        Mirrors `PUT /v1/overlords/{uid}/metadata`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        await self._client.invoke("GatewayHandle.rename", {"uid": self.uid, "name": name}, timeout)

    @checked
    async def validate_account(
        self,
        *,
        endpoint: str,
        api_key: str | Secret[str],
        preferred_subnets: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the gateway try these MAAS credentials. Nothing is stored.

        Mirrors `POST /v1/overlords/maas/{uid}/account/validate`.

        Args:
            endpoint: MAAS's own endpoint, e.g. `http://10.11.12.13:5240/MAAS`.
            api_key: The MAAS API key, `consumer:key:secret`.
            preferred_subnets: The subnets (CIDR) whose addresses the API server's DNS name prefers, in order.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` with the gateway's reason if MAAS does not accept them.
        """
        await self._client.invoke("GatewayHandle.validate_account", {
            "uid": self.uid,
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
            "extra": extra,
        }, timeout)

    @checked
    async def create_account(
        self,
        *,
        credentials: palette.MaasCredentials | Mapping[str, Any],
        name: str,
        share_with_projects: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Makes the gateway's own cloud account and returns its uid.

        Mirrors `POST /v1/overlords/maas/{uid}/account`.

        Args:
            credentials: How the gateway reaches MAAS.
            name: The name; that of the gateway is usual.
            share_with_projects: Whether all projects may use it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return await self._client.invoke("GatewayHandle.create_account", {
            "uid": self.uid,
            "credentials": credentials,
            "name": name,
            "share_with_projects": share_with_projects,
            "extra": extra,
        }, timeout)

    @checked
    async def update_account(
        self,
        *,
        credentials: palette.MaasCredentials | Mapping[str, Any],
        share_with_projects: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes the gateway's own cloud account.

        Mirrors `PUT /v1/overlords/maas/{uid}/account`.

        Args:
            credentials: How the gateway reaches MAAS. The key has to be given every time.
            share_with_projects: Whether all projects may use it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        await self._client.invoke("GatewayHandle.update_account", {
            "uid": self.uid,
            "credentials": credentials,
            "share_with_projects": share_with_projects,
            "extra": extra,
        }, timeout)

    @checked
    async def cluster_profile(self, *, timeout: float | timedelta | None = None) -> palette.ClusterProfile:
        """The profile that a gateway's cluster is made of; its packs hold what can be set.

        Mirrors `GET /v1/overlords/maas/{uid}/clusterprofile`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return await self._client.invoke("GatewayHandle.cluster_profile", {"uid": self.uid}, timeout)

    @checked
    async def create_config(
        self,
        *,
        domain: str,
        size: int,
        enable_lxd_vm: bool | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool | None = None,
        cluster_api_configuration: str | None = None,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        settings: palette.ClusterSettings | Mapping[str, Any] | None = None,
        zones: str | Sequence[str] | None = None,
        min_cpu: int | None = None,
        min_disk_gib: int | None = None,
        min_memory_mib: int | None = None,
        network: palette.NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        resource_pool: str | None = None,
        use_lxd_vm: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Has Palette make the cluster that the gateway runs on, and returns its uid; see `GatewayHandle.wait_running`.

        Mirrors `POST /v1/overlords/maas/{uid}/cloudconfig`.

        Args:
            domain: The DNS domain in MAAS.
            size: The number of nodes: 1 or 3. It can grow, and never shrink.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses.
            cluster_api_configuration: YAML that overrides settings of Cluster API. Newer servers only.
            profiles: The gateway's profile (`GatewayHandle.cluster_profile`) with values of one's own: proxies, pod and
                service ranges.
            settings: How the cluster is managed.
            zones: The availability zones in MAAS.
            min_cpu: CPU cores that a machine must have at least; 4 are needed.
            min_disk_gib: Disk that a machine must have at least, in GiB; 60 are needed.
            min_memory_mib: Memory that a machine must have at least, in MiB; 8192 are needed.
            network: The network, with fixed addresses.
            resource_pool: The resource pool in MAAS.
            use_lxd_vm: Whether its nodes are LXD machines.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return await self._client.invoke("GatewayHandle.create_config", {
            "uid": self.uid,
            "domain": domain,
            "enable_lxd_vm": enable_lxd_vm,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "cluster_api_configuration": cluster_api_configuration,
            "profiles": profiles,
            "settings": settings,
            "zones": zones,
            "min_cpu": min_cpu,
            "min_disk_gib": min_disk_gib,
            "min_memory_mib": min_memory_mib,
            "network": network,
            "resource_pool": resource_pool,
            "use_lxd_vm": use_lxd_vm,
            "size": size,
            "extra": extra,
        }, timeout)

    @checked
    async def update_config(
        self,
        *,
        domain: str,
        size: int,
        enable_lxd_vm: bool | None = None,
        ntp_servers: str | Sequence[str] | None = None,
        ssh_keys: str | Sequence[str] | None = None,
        static_ip: bool | None = None,
        cluster_api_configuration: str | None = None,
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any]] | None = None,
        settings: palette.ClusterSettings | Mapping[str, Any] | None = None,
        zones: str | Sequence[str] | None = None,
        min_cpu: int | None = None,
        min_disk_gib: int | None = None,
        min_memory_mib: int | None = None,
        network: palette.NodePoolNetworkOptions | Mapping[str, Any] | None = None,
        resource_pool: str | None = None,
        use_lxd_vm: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces what the gateway's cluster is to be, e.g. after a failure or to let it grow from 1 to 3 nodes.

        Mirrors `PUT /v1/overlords/maas/{uid}/cloudconfig`.

        Args:
            domain: The DNS domain in MAAS.
            size: The number of nodes: 1 or 3. It can grow, and never shrink.
            enable_lxd_vm: Whether the nodes are made hosts of LXD machines.
            ntp_servers: NTP servers in place of the image's.
            ssh_keys: SSH keys of the user `spectro`.
            static_ip: Whether nodes have fixed addresses.
            cluster_api_configuration: YAML that overrides settings of Cluster API. Newer servers only.
            profiles: The gateway's profile (`GatewayHandle.cluster_profile`) with values of one's own: proxies, pod and
                service ranges.
            settings: How the cluster is managed.
            zones: The availability zones in MAAS.
            min_cpu: CPU cores that a machine must have at least; 4 are needed.
            min_disk_gib: Disk that a machine must have at least, in GiB; 60 are needed.
            min_memory_mib: Memory that a machine must have at least, in MiB; 8192 are needed.
            network: The network, with fixed addresses.
            resource_pool: The resource pool in MAAS.
            use_lxd_vm: Whether its nodes are LXD machines.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        await self._client.invoke("GatewayHandle.update_config", {
            "uid": self.uid,
            "domain": domain,
            "enable_lxd_vm": enable_lxd_vm,
            "ntp_servers": ntp_servers,
            "ssh_keys": ssh_keys,
            "static_ip": static_ip,
            "cluster_api_configuration": cluster_api_configuration,
            "profiles": profiles,
            "settings": settings,
            "zones": zones,
            "min_cpu": min_cpu,
            "min_disk_gib": min_disk_gib,
            "min_memory_mib": min_memory_mib,
            "network": network,
            "resource_pool": resource_pool,
            "use_lxd_vm": use_lxd_vm,
            "size": size,
            "extra": extra,
        }, timeout)

    @checked
    async def reset(self, *, timeout: float | timedelta | None = None) -> None:
        """Lets go of everything that the gateway has in MAAS, so that it can be set up again.

        Mirrors `PUT /v1/overlords/{uid}/reset`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        await self._client.invoke("GatewayHandle.reset", {"uid": self.uid}, timeout)

    @checked
    async def clusters(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterSummary]:
        """The clusters that need the gateway, in all projects that the key may see.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("GatewayHandle.clusters", {"uid": self.uid}, timeout)

    @checked
    async def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the gateway unless clusters need it. Its own machines stay in MAAS and have to be released there.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` names the clusters that need it, and as any call.
        """
        await self._client.invoke("GatewayHandle.delete", {"uid": self.uid}, timeout)

    @checked
    async def delete_in_use(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the gateway although clusters may need it: they go on running, and Palette can no longer change them.

        Mirrors `DELETE /v1/overlords/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        await self._client.invoke("GatewayHandle.delete_in_use", {"uid": self.uid}, timeout)

    @checked
    async def updates(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterProfileTemplate]:
        """What an update would change of the cluster that the gateway runs on; nothing if there is none.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("GatewayHandle.updates", {"uid": self.uid}, timeout)

    @checked
    async def apply_updates(self, *, timeout: float | timedelta | None = None) -> int:
        """Approves the updates that wait, and returns how many there were. The gateway may be away while they are
        carried out; new clusters wait for it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("GatewayHandle.apply_updates", {"uid": self.uid}, timeout)

    @checked
    async def wait_running(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Gateway:
        """Waits until the gateway can take on work: running, connected and ready.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `TimeoutError` with what was last seen, `CancelledError`, and as any call.
        """
        return await self._client.invoke("GatewayHandle.wait_running", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class Gateways(Calls):
    """The tenant's private cloud gateways."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Gateway]:
        """All of them.

        Mirrors `GET /v1/overlords`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Gateways.list", {}, timeout)

    @checked
    def get(self, uid: str | Gateway, *, timeout: float | timedelta | None = None) -> Gateway:
        """One gateway, by its uid or its name.

        Mirrors `GET /v1/overlords/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return self._client.invoke("Gateways.get", {"uid": uid}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> Gateway:
        """The one with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return self._client.invoke("Gateways.find", {"name": name}, timeout)

    @checked
    def pairing_code(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """A code with which a new gateway joins the tenant. It is a secret.

        Mirrors `GET /v1/overlords/pairing/code`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Gateways.pairing_code", {}, timeout)

    @checked
    def manifest(self, pairing_code: str | Secret[str], *, timeout: float | timedelta | None = None) -> Secret[str]:
        """What to apply to a cluster (`kubectl apply -f`) that then becomes a gateway: YAML with secrets in it.

        Mirrors `GET /v1/overlords/maas/manifest`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Gateways.manifest", {"pairing_code": pairing_code}, timeout)

    @checked
    def create_self_hosted(
        self,
        *,
        cloud_type: str,
        name: str,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> SelfHostedGateway:
        """Announces a gateway that is to run on a cluster of one's own, and answers what to run there.

        Mirrors `POST /v1/pcg/selfHosted`.

        Args:
            cloud_type: The cloud that it is for, e.g. `maas`.
            name: The gateway's name.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Gateways.create_self_hosted", {
            "cloud_type": cloud_type,
            "name": name,
            "extra": extra,
        }, timeout)

    @checked
    def migrate(
        self,
        source: str | Gateway,
        target: str | Gateway,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Hands all clusters and accounts of one gateway to another. It cannot be undone.

        Both must run, and reach the same MAAS.

        Mirrors `POST /v1/overlords/migrate`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("Gateways.migrate", {"source": source, "target": target}, timeout)


class AsyncGateways(Calls):
    """The tenant's private cloud gateways."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Gateway]:
        """All of them.

        Mirrors `GET /v1/overlords`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Gateways.list", {}, timeout)

    @checked
    async def get(self, uid: str | Gateway, *, timeout: float | timedelta | None = None) -> Gateway:
        """One gateway, by its uid or its name.

        Mirrors `GET /v1/overlords/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return await self._client.invoke("Gateways.get", {"uid": uid}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> Gateway:
        """The one with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return await self._client.invoke("Gateways.find", {"name": name}, timeout)

    @checked
    async def pairing_code(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """A code with which a new gateway joins the tenant. It is a secret.

        Mirrors `GET /v1/overlords/pairing/code`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Gateways.pairing_code", {}, timeout)

    @checked
    async def manifest(
        self,
        pairing_code: str | Secret[str],
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[str]:
        """What to apply to a cluster (`kubectl apply -f`) that then becomes a gateway: YAML with secrets in it.

        Mirrors `GET /v1/overlords/maas/manifest`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Gateways.manifest", {"pairing_code": pairing_code}, timeout)

    @checked
    async def create_self_hosted(
        self,
        *,
        cloud_type: str,
        name: str,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> SelfHostedGateway:
        """Announces a gateway that is to run on a cluster of one's own, and answers what to run there.

        Mirrors `POST /v1/pcg/selfHosted`.

        Args:
            cloud_type: The cloud that it is for, e.g. `maas`.
            name: The gateway's name.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Gateways.create_self_hosted", {
            "cloud_type": cloud_type,
            "name": name,
            "extra": extra,
        }, timeout)

    @checked
    async def migrate(
        self,
        source: str | Gateway,
        target: str | Gateway,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Hands all clusters and accounts of one gateway to another. It cannot be undone.

        Both must run, and reach the same MAAS.

        Mirrors `POST /v1/overlords/migrate`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("Gateways.migrate", {"source": source, "target": target}, timeout)
