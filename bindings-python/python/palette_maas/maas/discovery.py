# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class Discovery(Model):
    """A host (neighbour) that a rack controller observed on the network."""

    __slots__ = ()

    @property
    def discovery_id(self) -> str:
        """The ID of the discovery, derived from its IP and MAC addresses."""
        return self._get("discovery_id")

    @property
    def ip(self) -> str:
        """The IP address of the discovered host."""
        return self._get("ip")

    @property
    def mac_address(self) -> str:
        """The MAC address of the discovered host."""
        return self._get("mac_address")

    @property
    def mac_organization(self) -> str | None:
        """The NIC vendor, derived from the MAC address."""
        return self._get("mac_organization")

    @property
    def hostname(self) -> str | None:
        """The hostname of the discovered host, if the host announced one."""
        return self._get("hostname")

    @property
    def fabric_name(self) -> str:
        """The name of the fabric on which the host was observed."""
        return self._get("fabric_name")

    @property
    def vid(self) -> int | None:
        """The 802.1Q ID (VID) of the VLAN on which the host was observed."""
        return self._get("vid")

    @property
    def last_seen(self) -> datetime | None:
        """When the host was last observed."""
        return self._get("last_seen")

    @property
    def observer(self) -> Observer:
        """The rack controller interface that observed the host."""
        return self._get("observer")

    @property
    def resource_uri(self) -> str:
        """The API path of the discovery."""
        return self._get("resource_uri")


class Observer(Model):
    """The rack controller interface that observed a host."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The system ID of the rack controller."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The hostname of the rack controller."""
        return self._get("hostname")

    @property
    def interface_id(self) -> int:
        """The ID of the controller interface that observed the host."""
        return self._get("interface_id")

    @property
    def interface_name(self) -> str:
        """The name of the controller interface that observed the host."""
        return self._get("interface_name")


class ScanResult(Model):
    """The result of starting a network scan."""

    __slots__ = ()

    @property
    def result(self) -> str:
        """A human-readable summary of the network scan request's result."""
        return self._get("result")

    @property
    def scan_attempted_on(self) -> list[maas.Reference]:
        """The rack controllers that were asked to scan."""
        return self._get("scan_attempted_on")

    @property
    def scan_started_on(self) -> list[maas.Reference]:
        """The rack controllers that started the scan."""
        return self._get("scan_started_on")

    @property
    def scan_failed_on(self) -> list[maas.Reference]:
        """The rack controllers that failed to start the scan."""
        return self._get("scan_failed_on")

    @property
    def failed_to_connect_to(self) -> list[maas.Reference]:
        """The rack controllers that were unreachable."""
        return self._get("failed_to_connect_to")

    @property
    def rpc_call_timed_out_on(self) -> list[maas.Reference]:
        """The rack controllers that did not respond in time."""
        return self._get("rpc_call_timed_out_on")

    @property
    def failures(self) -> list[str]:
        """The error messages from the rack controllers."""
        return self._get("failures")


class Discoveries(Calls):
    """Manages network discovery, which records hosts that rack controllers observe."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Discovery]:
        """Lists all discovered hosts.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Discoveries.list", {}, timeout)

    @checked
    def get(self, discovery: str | Discovery, *, timeout: float | timedelta | None = None) -> Discovery:
        """Gets a discovered host.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such discovery.
        """
        return self._client.invoke("Discoveries.get", {"discovery": discovery}, timeout)

    @checked
    def by_unknown_ip(self, *, timeout: float | timedelta | None = None) -> List[Discovery]:
        """Lists discovered hosts whose IP address is unknown to MAAS.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Discoveries.by_unknown_ip", {}, timeout)

    @checked
    def by_unknown_mac(self, *, timeout: float | timedelta | None = None) -> List[Discovery]:
        """Lists discovered hosts whose MAC address is unknown to MAAS.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Discoveries.by_unknown_mac", {}, timeout)

    @checked
    def by_unknown_ip_and_mac(self, *, timeout: float | timedelta | None = None) -> List[Discovery]:
        """Lists discovered hosts whose IP and MAC addresses are both unknown to MAAS.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Discoveries.by_unknown_ip_and_mac", {}, timeout)

    @checked
    def clear(
        self,
        *,
        mdns: bool | None = None,
        neighbours: bool | None = None,
        all: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Clears discovery data. Requires an administrator.

        Args:
            mdns: Whether to clear hostnames learned through mDNS.
            neighbours: Whether to clear the observed neighbours (IP and MAC address pairs).
            all: Whether to clear both mDNS hostnames and neighbours.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if no option is set.
        """
        self._client.invoke("Discoveries.clear", {
            "mdns": mdns,
            "neighbours": neighbours,
            "all": all,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, mac_address: str, ip: str, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes one discovered host. Returns whether it existed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Discoveries.delete", {"mac_address": mac_address, "ip": ip}, timeout)

    @checked
    def scan(
        self,
        *,
        cidr: str | Sequence[str] | None = None,
        force: bool | None = None,
        always_use_ping: bool | None = None,
        slow: bool | None = None,
        threads: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ScanResult:
        """Starts a network scan on the rack controllers. Returns while the scan is still running. Requires an
        administrator.

        Args:
            cidr: The CIDRs to scan, such as `10.10.0.0/24`. Default: all subnets with active discovery enabled.
            force: Whether to scan all networks when no CIDR is given.
            always_use_ping: Whether to use `ping` even if `nmap` is installed.
            slow: Whether to scan slowly, to reduce the load on network switches.
            threads: The number of concurrent scan threads.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if no network is given and `force` is not set.
        """
        return self._client.invoke("Discoveries.scan", {
            "cidr": cidr,
            "force": force,
            "always_use_ping": always_use_ping,
            "slow": slow,
            "threads": threads,
            "extra": extra,
        }, timeout)


class AsyncDiscoveries(Calls):
    """Manages network discovery, which records hosts that rack controllers observe."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Discovery]:
        """Lists all discovered hosts.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Discoveries.list", {}, timeout)

    @checked
    async def get(self, discovery: str | Discovery, *, timeout: float | timedelta | None = None) -> Discovery:
        """Gets a discovered host.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such discovery.
        """
        return await self._client.invoke("Discoveries.get", {"discovery": discovery}, timeout)

    @checked
    async def by_unknown_ip(self, *, timeout: float | timedelta | None = None) -> List[Discovery]:
        """Lists discovered hosts whose IP address is unknown to MAAS.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Discoveries.by_unknown_ip", {}, timeout)

    @checked
    async def by_unknown_mac(self, *, timeout: float | timedelta | None = None) -> List[Discovery]:
        """Lists discovered hosts whose MAC address is unknown to MAAS.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Discoveries.by_unknown_mac", {}, timeout)

    @checked
    async def by_unknown_ip_and_mac(self, *, timeout: float | timedelta | None = None) -> List[Discovery]:
        """Lists discovered hosts whose IP and MAC addresses are both unknown to MAAS.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Discoveries.by_unknown_ip_and_mac", {}, timeout)

    @checked
    async def clear(
        self,
        *,
        mdns: bool | None = None,
        neighbours: bool | None = None,
        all: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Clears discovery data. Requires an administrator.

        Args:
            mdns: Whether to clear hostnames learned through mDNS.
            neighbours: Whether to clear the observed neighbours (IP and MAC address pairs).
            all: Whether to clear both mDNS hostnames and neighbours.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if no option is set.
        """
        await self._client.invoke("Discoveries.clear", {
            "mdns": mdns,
            "neighbours": neighbours,
            "all": all,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, mac_address: str, ip: str, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes one discovered host. Returns whether it existed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Discoveries.delete", {"mac_address": mac_address, "ip": ip}, timeout)

    @checked
    async def scan(
        self,
        *,
        cidr: str | Sequence[str] | None = None,
        force: bool | None = None,
        always_use_ping: bool | None = None,
        slow: bool | None = None,
        threads: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ScanResult:
        """Starts a network scan on the rack controllers. Returns while the scan is still running. Requires an
        administrator.

        Args:
            cidr: The CIDRs to scan, such as `10.10.0.0/24`. Default: all subnets with active discovery enabled.
            force: Whether to scan all networks when no CIDR is given.
            always_use_ping: Whether to use `ping` even if `nmap` is installed.
            slow: Whether to scan slowly, to reduce the load on network switches.
            threads: The number of concurrent scan threads.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if no network is given and `force` is not set.
        """
        return await self._client.invoke("Discoveries.scan", {
            "cidr": cidr,
            "force": force,
            "always_use_ping": always_use_ping,
            "slow": slow,
            "threads": threads,
            "extra": extra,
        }, timeout)
