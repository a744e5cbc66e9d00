# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY, Secret, WaitProgress

__dir__ = _module_dir(__name__)


class Gateway(Model):
    """A Private Cloud Gateway (PCG), which connects Palette to a MAAS region. Mirrors `v1Overlord`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The resource kind, as reported by Palette."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """The gateway's metadata, including its name, UID and annotations."""
        return self._get("metadata")

    @property
    def spec(self) -> GatewaySpec:
        """The specification of the gateway."""
        return self._get("spec")

    @property
    def status(self) -> GatewayStatus:
        """The current status of the gateway."""
        return self._get("status")

    @other_name
    def is_healthy(self) -> bool:
        """Whether Palette reports it as healthy."""
        return self._get("is_healthy")

    @other_name
    def is_running(self) -> bool:
        """Whether the gateway's state is `Running`."""
        return self._get("is_running")

    @other_name
    def is_upgrading(self) -> bool:
        """Whether the gateway is being upgraded. Palette queues new clusters until the upgrade ends."""
        return self._get("is_upgrading")

    @other_name
    def health(self) -> str | None:
        """The health, such as `Healthy`, if Palette reports it."""
        return self._get("health")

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

    @other_name
    def state(self) -> str:
        """The same as `status.state`."""
        return self.status.state


class GatewaySpec(Model):
    """The specification of a gateway. Mirrors `v1OverloadSpec`."""

    __slots__ = ()

    @property
    def cloud_account_uid(self) -> str:
        """The UID of the gateway's own cloud account."""
        return self._get("cloud_account_uid")

    @property
    def spectro_cluster_uid(self) -> str:
        """The UID of the cluster that the gateway runs on. Use it to read the gateway's events and profile updates."""
        return self._get("spectro_cluster_uid")

    @property
    def tenant_uid(self) -> str:
        """The UID of the tenant that owns the gateway."""
        return self._get("tenant_uid")

    @property
    def ip_address(self) -> str:
        """The IP address of the gateway."""
        return self._get("ip_address")

    @property
    def ip_pools(self) -> list[palette.IpPool]:
        """The gateway's pools of static IP addresses."""
        return self._get("ip_pools")

    @property
    def is_self_hosted(self) -> bool:
        """Whether the gateway runs on an existing cluster that the user provided."""
        return self._get("is_self_hosted")

    @property
    def is_system(self) -> bool:
        """Whether this is a system gateway, which belongs to Palette itself."""
        return self._get("is_system")


class GatewayStatus(Model):
    """The status of a gateway. Mirrors `v1OverloadStatus`."""

    __slots__ = ()

    @property
    def state(self) -> str:
        """The state of the gateway, as a free-form string. `Running` is the only documented value."""
        return self._get("state")

    @property
    def is_active(self) -> bool:
        """Whether the gateway is connected to Palette."""
        return self._get("is_active")

    @property
    def is_ready(self) -> bool:
        """Whether the gateway is ready."""
        return self._get("is_ready")

    @property
    def health(self) -> palette.Health | None:
        """The health of the cluster that the gateway runs on."""
        return self._get("health")

    @property
    def notifications(self) -> PendingNotifications | None:
        """Shows whether an update is waiting for approval."""
        return self._get("notifications")

    @property
    def kubectl_commands(self) -> list[str]:
        """The `kubectl` commands that install a self-hosted gateway on an existing cluster."""
        return self._get("kubectl_commands")


class PendingNotifications(Model):
    """Shows whether a cluster or gateway has notifications that need attention. Mirrors `v1ClusterNotificationStatus`."""

    __slots__ = ()

    @property
    def is_available(self) -> bool:
        """Whether a notification is pending, for example about an update."""
        return self._get("is_available")

    @property
    def is_template_variable_resolution_pending(self) -> bool:
        """Whether cluster template variables are still waiting to be resolved."""
        return self._get("is_template_variable_resolution_pending")


class SelfHostedGateway(Model):
    """A newly registered self-hosted gateway, with its installation commands. Mirrors `v1PcgServiceKubectlCommands`."""

    __slots__ = ()

    @property
    def kubectl_commands(self) -> list[str]:
        """The `kubectl` commands that install the gateway on your cluster."""
        return self._get("kubectl_commands")

    @property
    def gateway_uid(self) -> str:
        """The UID of the gateway."""
        return self._get("gateway_uid")


class GatewayHandle(Handle):
    """Operates on one Private Cloud Gateway, identified by UID or name.

    Use the handle to configure, update and delete the gateway, and to validate MAAS credentials through it.
    """

    __slots__ = ()

    _definition = "GatewayHandle"

    @property
    def uid(self) -> str:
        """The identifier of the `Gateway`."""
        return self._keys["uid"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> Gateway:
        """Gets the gateway.

        Calls `GET /v1/overlords/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return self._client.invoke("GatewayHandle.get", {"uid": self.uid}, timeout)

    @checked
    def rename(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Renames the gateway.

        Calls `PUT /v1/overlords/{uid}/metadata`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Validates MAAS credentials through the gateway without saving them.

        Calls `POST /v1/overlords/maas/{uid}/account/validate`.

        Args:
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`.
            api_key: The MAAS API key, in the form `consumer:key:secret`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError`, with the reason from the gateway, if MAAS rejects the credentials.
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
        name: str,
        credentials: palette.MaasCredentials | Mapping[str, Any] | None = None,
        endpoint: str | None = None,
        api_key: str | Secret[str] | None = None,
        preferred_subnets: str | Sequence[str] | None = None,
        share_with_projects: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates the gateway's own cloud account and returns its UID.

        Calls `POST /v1/overlords/maas/{uid}/account`.

        Args:
            name: The name of the cloud account. This is usually the gateway's name.
            credentials: `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass
                `credentials`.
            api_key: The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            share_with_projects: Whether all projects can use the cloud account.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return self._client.invoke("GatewayHandle.create_account", {
            "uid": self.uid,
            "credentials": credentials,
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
            "name": name,
            "share_with_projects": share_with_projects,
            "extra": extra,
        }, timeout)

    @checked
    def update_account(
        self,
        *,
        credentials: palette.MaasCredentials | Mapping[str, Any] | None = None,
        endpoint: str | None = None,
        api_key: str | Secret[str] | None = None,
        preferred_subnets: str | Sequence[str] | None = None,
        share_with_projects: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the gateway's own cloud account.

        The settings that you omit keep their values.

        Calls `PUT /v1/overlords/maas/{uid}/account`.

        Args:
            credentials: `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass
                `credentials`.
            api_key: The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            share_with_projects: Whether all projects can use the cloud account.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        self._client.invoke("GatewayHandle.update_account", {
            "uid": self.uid,
            "credentials": credentials,
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
            "share_with_projects": share_with_projects,
            "extra": extra,
        }, timeout)

    @checked
    def cluster_profile(self, *, timeout: float | timedelta | None = None) -> palette.ClusterProfile:
        """Gets the cluster profile for the gateway's cluster. Its pack values show the settings that you can override.

        Calls `GET /v1/overlords/maas/{uid}/clusterprofile`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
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
        """Starts provisioning the gateway's cluster and returns its UID. Use `GatewayHandle.wait_running` to wait for
        the result.

        Calls `POST /v1/overlords/maas/{uid}/cloudconfig`.

        Args:
            domain: The MAAS DNS domain of the gateway's machines.
            size: The number of nodes: 1 or 3. A gateway can scale up but not down.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses.
            cluster_api_configuration: YAML that overrides Cluster API settings. Requires a recent Palette version.
            profiles: The gateway's profile (see `GatewayHandle.cluster_profile`) with your own values, such as proxies
                and the pod and service CIDRs.
            settings: The management settings of the gateway's cluster.
            zones: The MAAS availability zones to allocate machines from.
            min_cpu: Minimum number of CPU cores for each machine. A gateway needs 4.
            min_disk_gib: Minimum disk size for each machine, in GiB. A gateway needs 60.
            min_memory_mib: Minimum memory for each machine, in MiB. A gateway needs 8192.
            network: The network settings, for nodes with static IP addresses.
            resource_pool: The MAAS resource pool to allocate machines from.
            use_lxd_vm: Whether the nodes are LXD virtual machines.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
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
        """Updates the configuration of the gateway's cluster. Use it to retry after a failure. To scale from 1 to 3
        nodes, use `GatewayHandle.resize`.

        The settings that you omit keep their values.

        Calls `PUT /v1/overlords/maas/{uid}/cloudconfig`.

        Args:
            domain: The MAAS DNS domain of the gateway's machines.
            size: The number of nodes: 1 or 3. A gateway can scale up but not down.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses.
            cluster_api_configuration: YAML that overrides Cluster API settings. Requires a recent Palette version.
            profiles: The gateway's profile (see `GatewayHandle.cluster_profile`) with your own values, such as proxies
                and the pod and service CIDRs.
            settings: The management settings of the gateway's cluster.
            zones: The MAAS availability zones to allocate machines from.
            min_cpu: Minimum number of CPU cores for each machine. A gateway needs 4.
            min_disk_gib: Minimum disk size for each machine, in GiB. A gateway needs 60.
            min_memory_mib: Minimum memory for each machine, in MiB. A gateway needs 8192.
            network: The network settings, for nodes with static IP addresses.
            resource_pool: The MAAS resource pool to allocate machines from.
            use_lxd_vm: Whether the nodes are LXD virtual machines.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError`, with the rule `E_PCG_SHRINK`, if a running gateway would lose nodes. `BadRequestError`,
                with the rule `E_PCG_SIZE`, if the size is neither 1 nor 3.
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
        """Resets the gateway so that it can be set up again. The gateway gives up all of its resources in MAAS.

        Calls `PUT /v1/overlords/{uid}/reset`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        self._client.invoke("GatewayHandle.reset", {"uid": self.uid}, timeout)

    @checked
    def clusters(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterSummary]:
        """Lists the clusters that depend on the gateway. Covers all projects that your API key can see.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if a MAAS cluster names no gateway, and its cloud account cannot be read.
        """
        return self._client.invoke("GatewayHandle.clusters", {"uid": self.uid}, timeout)

    @checked
    def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the gateway if no clusters depend on it. The driver's `delete_gateway` also releases the gateway's
        own machines, and reports leftovers. After this call, you must release them in MAAS.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if clusters depend on the gateway. The error names them, and the rule `E_PCG_IN_USE`.
        """
        self._client.invoke("GatewayHandle.delete", {"uid": self.uid}, timeout)

    @checked
    def delete_in_use(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the gateway even if clusters depend on it. Those clusters keep running, but Palette can no longer
        change them.

        Calls `DELETE /v1/overlords/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        self._client.invoke("GatewayHandle.delete_in_use", {"uid": self.uid}, timeout)

    @checked
    def updates(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterProfileTemplate]:
        """Lists the pending profile updates for the gateway's cluster. The list is empty if there are none.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("GatewayHandle.updates", {"uid": self.uid}, timeout)

    @checked
    def apply_updates(self, *, timeout: float | timedelta | None = None) -> int:
        """Approves the gateway's pending updates and returns their number. The gateway may be unavailable during the
        update, and new clusters wait until it is back. It keeps its own pack values, such as its ranges and its
        proxy.

        This call checks no machine. The driver's `upgrade_gateway` first checks for maintenance, locks and a spare
        machine.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError`, before any change, if one of those values cannot be kept.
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
        """Waits until the gateway is running. The default timeout is 6 hours, which covers the upgrade of three nodes.
        This does not wait for the new nodes of a resize, because the gateway stays running; use
        `ClusterHandle.wait_nodes` on the gateway's cluster for those.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `TimeoutError`, with the last observed state, if the wait times out. `CancelledError` if it is cancelled.
        """
        return self._client.invoke("GatewayHandle.wait_running", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def resize(self, size: int, *, timeout: float | timedelta | None = None) -> None:
        """Scales the gateway from 1 node to 3, and keeps its other settings. Returns before the new nodes exist.

        To wait for them, call `ClusterHandle.wait_nodes` in the tenant scope, on the cluster in the gateway's
        `spec.spectro_cluster_uid`. This call does not check that MAAS has free machines.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError`, with the rule `E_PCG_SHRINK`, if a running gateway would lose nodes. `BadRequestError`,
                with the rule `E_PCG_SIZE`, if the size is neither 1 nor 3. `StateConflictError` if Palette manages no
                nodes for the gateway.
        """
        self._client.invoke("GatewayHandle.resize", {"uid": self.uid, "size": size}, timeout)


class AsyncGatewayHandle(Handle):
    """Operates on one Private Cloud Gateway, identified by UID or name.

    Use the handle to configure, update and delete the gateway, and to validate MAAS credentials through it.
    """

    __slots__ = ()

    _definition = "GatewayHandle"

    @property
    def uid(self) -> str:
        """The identifier of the `Gateway`."""
        return self._keys["uid"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> Gateway:
        """Gets the gateway.

        Calls `GET /v1/overlords/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return await self._client.invoke("GatewayHandle.get", {"uid": self.uid}, timeout)

    @checked
    async def rename(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Renames the gateway.

        Calls `PUT /v1/overlords/{uid}/metadata`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Validates MAAS credentials through the gateway without saving them.

        Calls `POST /v1/overlords/maas/{uid}/account/validate`.

        Args:
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`.
            api_key: The MAAS API key, in the form `consumer:key:secret`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError`, with the reason from the gateway, if MAAS rejects the credentials.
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
        name: str,
        credentials: palette.MaasCredentials | Mapping[str, Any] | None = None,
        endpoint: str | None = None,
        api_key: str | Secret[str] | None = None,
        preferred_subnets: str | Sequence[str] | None = None,
        share_with_projects: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates the gateway's own cloud account and returns its UID.

        Calls `POST /v1/overlords/maas/{uid}/account`.

        Args:
            name: The name of the cloud account. This is usually the gateway's name.
            credentials: `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass
                `credentials`.
            api_key: The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            share_with_projects: Whether all projects can use the cloud account.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return await self._client.invoke("GatewayHandle.create_account", {
            "uid": self.uid,
            "credentials": credentials,
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
            "name": name,
            "share_with_projects": share_with_projects,
            "extra": extra,
        }, timeout)

    @checked
    async def update_account(
        self,
        *,
        credentials: palette.MaasCredentials | Mapping[str, Any] | None = None,
        endpoint: str | None = None,
        api_key: str | Secret[str] | None = None,
        preferred_subnets: str | Sequence[str] | None = None,
        share_with_projects: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the gateway's own cloud account.

        The settings that you omit keep their values.

        Calls `PUT /v1/overlords/maas/{uid}/account`.

        Args:
            credentials: `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass
                `credentials`.
            api_key: The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            share_with_projects: Whether all projects can use the cloud account.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        await self._client.invoke("GatewayHandle.update_account", {
            "uid": self.uid,
            "credentials": credentials,
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
            "share_with_projects": share_with_projects,
            "extra": extra,
        }, timeout)

    @checked
    async def cluster_profile(self, *, timeout: float | timedelta | None = None) -> palette.ClusterProfile:
        """Gets the cluster profile for the gateway's cluster. Its pack values show the settings that you can override.

        Calls `GET /v1/overlords/maas/{uid}/clusterprofile`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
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
        """Starts provisioning the gateway's cluster and returns its UID. Use `GatewayHandle.wait_running` to wait for
        the result.

        Calls `POST /v1/overlords/maas/{uid}/cloudconfig`.

        Args:
            domain: The MAAS DNS domain of the gateway's machines.
            size: The number of nodes: 1 or 3. A gateway can scale up but not down.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses.
            cluster_api_configuration: YAML that overrides Cluster API settings. Requires a recent Palette version.
            profiles: The gateway's profile (see `GatewayHandle.cluster_profile`) with your own values, such as proxies
                and the pod and service CIDRs.
            settings: The management settings of the gateway's cluster.
            zones: The MAAS availability zones to allocate machines from.
            min_cpu: Minimum number of CPU cores for each machine. A gateway needs 4.
            min_disk_gib: Minimum disk size for each machine, in GiB. A gateway needs 60.
            min_memory_mib: Minimum memory for each machine, in MiB. A gateway needs 8192.
            network: The network settings, for nodes with static IP addresses.
            resource_pool: The MAAS resource pool to allocate machines from.
            use_lxd_vm: Whether the nodes are LXD virtual machines.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        profiles: Sequence[palette.ProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile] | None = None,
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
        """Updates the configuration of the gateway's cluster. Use it to retry after a failure. To scale from 1 to 3
        nodes, use `GatewayHandle.resize`.

        The settings that you omit keep their values.

        Calls `PUT /v1/overlords/maas/{uid}/cloudconfig`.

        Args:
            domain: The MAAS DNS domain of the gateway's machines.
            size: The number of nodes: 1 or 3. A gateway can scale up but not down.
            enable_lxd_vm: Whether to set up the nodes as hosts for LXD virtual machines.
            ntp_servers: NTP servers that override those in the OS image.
            ssh_keys: The SSH public keys to install for the `spectro` user on each node.
            static_ip: Whether nodes get static IP addresses.
            cluster_api_configuration: YAML that overrides Cluster API settings. Requires a recent Palette version.
            profiles: The gateway's profile (see `GatewayHandle.cluster_profile`) with your own values, such as proxies
                and the pod and service CIDRs.
            settings: The management settings of the gateway's cluster.
            zones: The MAAS availability zones to allocate machines from.
            min_cpu: Minimum number of CPU cores for each machine. A gateway needs 4.
            min_disk_gib: Minimum disk size for each machine, in GiB. A gateway needs 60.
            min_memory_mib: Minimum memory for each machine, in MiB. A gateway needs 8192.
            network: The network settings, for nodes with static IP addresses.
            resource_pool: The MAAS resource pool to allocate machines from.
            use_lxd_vm: Whether the nodes are LXD virtual machines.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError`, with the rule `E_PCG_SHRINK`, if a running gateway would lose nodes. `BadRequestError`,
                with the rule `E_PCG_SIZE`, if the size is neither 1 nor 3.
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
        """Resets the gateway so that it can be set up again. The gateway gives up all of its resources in MAAS.

        Calls `PUT /v1/overlords/{uid}/reset`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        await self._client.invoke("GatewayHandle.reset", {"uid": self.uid}, timeout)

    @checked
    async def clusters(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterSummary]:
        """Lists the clusters that depend on the gateway. Covers all projects that your API key can see.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if a MAAS cluster names no gateway, and its cloud account cannot be read.
        """
        return await self._client.invoke("GatewayHandle.clusters", {"uid": self.uid}, timeout)

    @checked
    async def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the gateway if no clusters depend on it. The driver's `delete_gateway` also releases the gateway's
        own machines, and reports leftovers. After this call, you must release them in MAAS.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if clusters depend on the gateway. The error names them, and the rule `E_PCG_IN_USE`.
        """
        await self._client.invoke("GatewayHandle.delete", {"uid": self.uid}, timeout)

    @checked
    async def delete_in_use(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the gateway even if clusters depend on it. Those clusters keep running, but Palette can no longer
        change them.

        Calls `DELETE /v1/overlords/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        await self._client.invoke("GatewayHandle.delete_in_use", {"uid": self.uid}, timeout)

    @checked
    async def updates(self, *, timeout: float | timedelta | None = None) -> list[palette.ClusterProfileTemplate]:
        """Lists the pending profile updates for the gateway's cluster. The list is empty if there are none.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("GatewayHandle.updates", {"uid": self.uid}, timeout)

    @checked
    async def apply_updates(self, *, timeout: float | timedelta | None = None) -> int:
        """Approves the gateway's pending updates and returns their number. The gateway may be unavailable during the
        update, and new clusters wait until it is back. It keeps its own pack values, such as its ranges and its
        proxy.

        This call checks no machine. The driver's `upgrade_gateway` first checks for maintenance, locks and a spare
        machine.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError`, before any change, if one of those values cannot be kept.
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
        """Waits until the gateway is running. The default timeout is 6 hours, which covers the upgrade of three nodes.
        This does not wait for the new nodes of a resize, because the gateway stays running; use
        `ClusterHandle.wait_nodes` on the gateway's cluster for those.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `TimeoutError`, with the last observed state, if the wait times out. `CancelledError` if it is cancelled.
        """
        return await self._client.invoke("GatewayHandle.wait_running", {
            "uid": self.uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def resize(self, size: int, *, timeout: float | timedelta | None = None) -> None:
        """Scales the gateway from 1 node to 3, and keeps its other settings. Returns before the new nodes exist.

        To wait for them, call `ClusterHandle.wait_nodes` in the tenant scope, on the cluster in the gateway's
        `spec.spectro_cluster_uid`. This call does not check that MAAS has free machines.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError`, with the rule `E_PCG_SHRINK`, if a running gateway would lose nodes. `BadRequestError`,
                with the rule `E_PCG_SIZE`, if the size is neither 1 nor 3. `StateConflictError` if Palette manages no
                nodes for the gateway.
        """
        await self._client.invoke("GatewayHandle.resize", {"uid": self.uid, "size": size}, timeout)


class Gateways(Calls):
    """Lists, registers and migrates the tenant's Private Cloud Gateways."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        state: str | Sequence[str] = ANY,
        tags: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Gateway]:
        """Lists the gateways that match the filter.

        Calls `GET /v1/overlords`.

        Args:
            name: Only gateways with exactly this name.
            state: Only gateways in one of these states.
            tags: Only gateways that have all of these tags, each written as `key:value` or `key`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Gateways.list", {
            "name": name,
            "state": state,
            "tags": tags,
            "extra": extra,
        }, timeout)

    @checked
    def get(self, uid: str | Gateway, *, timeout: float | timedelta | None = None) -> Gateway:
        """Gets a gateway by UID or name.

        Calls `GET /v1/overlords/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return self._client.invoke("Gateways.get", {"uid": uid}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> Gateway:
        """Finds a gateway by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a gateway with this name.
        """
        return self._client.invoke("Gateways.find", {"name": name}, timeout)

    @checked
    def pairing_code(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Gets a pairing code for registering a new gateway with the tenant. The code is a secret.

        Calls `GET /v1/overlords/pairing/code`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Gateways.pairing_code", {}, timeout)

    @checked
    def manifest(self, pairing_code: str | Secret[str], *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Gets the manifest that installs a gateway on a cluster. Apply it with `kubectl apply -f`. The YAML contains
        secrets.

        Calls `GET /v1/overlords/maas/manifest`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Registers a self-hosted gateway and returns the commands that install it on your cluster.

        Calls `POST /v1/pcg/selfHosted`.

        Args:
            cloud_type: The cloud type that the gateway serves, such as `maas`.
            name: The gateway's name.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Moves all clusters and cloud accounts from one gateway to another. This cannot be undone.

        Both gateways must be running and connected to the same MAAS.

        Calls `POST /v1/overlords/migrate`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("Gateways.migrate", {"source": source, "target": target}, timeout)


class AsyncGateways(Calls):
    """Lists, registers and migrates the tenant's Private Cloud Gateways."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        name: str = ANY,
        state: str | Sequence[str] = ANY,
        tags: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Gateway]:
        """Lists the gateways that match the filter.

        Calls `GET /v1/overlords`.

        Args:
            name: Only gateways with exactly this name.
            state: Only gateways in one of these states.
            tags: Only gateways that have all of these tags, each written as `key:value` or `key`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Gateways.list", {
            "name": name,
            "state": state,
            "tags": tags,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, uid: str | Gateway, *, timeout: float | timedelta | None = None) -> Gateway:
        """Gets a gateway by UID or name.

        Calls `GET /v1/overlords/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such gateway.
        """
        return await self._client.invoke("Gateways.get", {"uid": uid}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> Gateway:
        """Finds a gateway by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a gateway with this name.
        """
        return await self._client.invoke("Gateways.find", {"name": name}, timeout)

    @checked
    async def pairing_code(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Gets a pairing code for registering a new gateway with the tenant. The code is a secret.

        Calls `GET /v1/overlords/pairing/code`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Gateways.pairing_code", {}, timeout)

    @checked
    async def manifest(
        self,
        pairing_code: str | Secret[str],
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[str]:
        """Gets the manifest that installs a gateway on a cluster. Apply it with `kubectl apply -f`. The YAML contains
        secrets.

        Calls `GET /v1/overlords/maas/manifest`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Registers a self-hosted gateway and returns the commands that install it on your cluster.

        Calls `POST /v1/pcg/selfHosted`.

        Args:
            cloud_type: The cloud type that the gateway serves, such as `maas`.
            name: The gateway's name.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Moves all clusters and cloud accounts from one gateway to another. This cannot be undone.

        Both gateways must be running and connected to the same MAAS.

        Calls `POST /v1/overlords/migrate`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("Gateways.migrate", {"source": source, "target": target}, timeout)
