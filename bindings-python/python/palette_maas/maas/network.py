# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class ConnectedMac(Model):
    """The MAC address of an interface that is connected to a network."""

    __slots__ = ()

    @property
    def mac_address(self) -> str:
        """The MAC address of the connected interface."""
        return self._get("mac_address")


class Network(Model):
    """A subnet in the legacy format used before MAAS 2.0."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The network name: `subnet-` followed by the subnet ID."""
        return self._get("name")

    @property
    def ip(self) -> str:
        """The network's base IP address."""
        return self._get("ip")

    @property
    def netmask(self) -> str:
        """The network's subnet mask."""
        return self._get("netmask")

    @property
    def vlan_tag(self) -> int:
        """The 802.1Q ID (VID) of the network's VLAN."""
        return self._get("vlan_tag")

    @property
    def description(self) -> str:
        """A description of the network."""
        return self._get("description")

    @property
    def default_gateway(self) -> str | None:
        """The IP address of the gateway."""
        return self._get("default_gateway")

    @property
    def dns_servers(self) -> list[str]:
        """The IP addresses of the DNS servers."""
        return self._get("dns_servers")

    @property
    def resource_uri(self) -> str:
        """The API path of the network."""
        return self._get("resource_uri")


class Networks(Calls):
    """Reads subnets through the legacy networks API from before MAAS 2.0. This API is read-only."""

    __slots__ = ()

    @checked
    def list(
        self,
        nodes: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> List[Network]:
        """Lists all networks, or only those that the given nodes are connected to.

        `nodes` limits the result to the networks of these nodes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Networks.list", {"nodes": nodes}, timeout)

    @checked
    def get(self, network: str | Network, *, timeout: float | timedelta | None = None) -> Network:
        """Gets a network.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such network.
        """
        return self._client.invoke("Networks.get", {"network": network}, timeout)

    @checked
    def connected_macs(self, network: str | Network, *, timeout: float | timedelta | None = None) -> List[ConnectedMac]:
        """Lists the MAC addresses that are connected to a network.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such network.
        """
        return self._client.invoke("Networks.connected_macs", {"network": network}, timeout)


class AsyncNetworks(Calls):
    """Reads subnets through the legacy networks API from before MAAS 2.0. This API is read-only."""

    __slots__ = ()

    @checked
    async def list(
        self,
        nodes: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> List[Network]:
        """Lists all networks, or only those that the given nodes are connected to.

        `nodes` limits the result to the networks of these nodes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Networks.list", {"nodes": nodes}, timeout)

    @checked
    async def get(self, network: str | Network, *, timeout: float | timedelta | None = None) -> Network:
        """Gets a network.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such network.
        """
        return await self._client.invoke("Networks.get", {"network": network}, timeout)

    @checked
    async def connected_macs(
        self,
        network: str | Network,
        *,
        timeout: float | timedelta | None = None,
    ) -> List[ConnectedMac]:
        """Lists the MAC addresses that are connected to a network.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such network.
        """
        return await self._client.invoke("Networks.connected_macs", {"network": network}, timeout)
