# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import KEEP

__dir__ = _module_dir(__name__)


class ReservedIp(Model):
    """A reserved IP: a static DHCP lease for one MAC address."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the IP reservation."""
        return self._get("id")

    @property
    def ip(self) -> str:
        """The reserved IP address."""
        return self._get("ip")

    @property
    def mac_address(self) -> str | None:
        """The MAC address that the IP address is reserved for."""
        return self._get("mac_address")

    @property
    def subnet(self) -> maas.Subnet | None:
        """The subnet that contains the IP reservation."""
        return self._get("subnet")

    @property
    def comment(self) -> str:
        """A comment on the IP reservation."""
        return self._get("comment")

    @property
    def resource_uri(self) -> str:
        """The API path of the IP reservation."""
        return self._get("resource_uri")


class ReservedIps(Calls):
    """Manages reserved IPs (static DHCP leases for a MAC address)."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[ReservedIp]:
        """Lists all IP reservations. Requires version 3.6 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ReservedIps.list", {}, timeout)

    @checked
    def get(self, reserved_ip: int | ReservedIp, *, timeout: float | timedelta | None = None) -> ReservedIp:
        """Gets an IP reservation. Requires version 3.6 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such reserved ip.
        """
        return self._client.invoke("ReservedIps.get", {"reserved_ip": reserved_ip}, timeout)

    @checked
    def create(
        self,
        ip: str,
        mac_address: str,
        *,
        subnet: int | maas.Subnet | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ReservedIp:
        """Reserves an IP address for a MAC address. Requires an administrator. Requires version 3.6 or later.

        Args:
            subnet: The ID of the subnet. Default: the subnet that contains the address.
            comment: A comment on the IP reservation.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the IP or MAC address already has a reservation, or no subnet contains the IP address.
        """
        return self._client.invoke("ReservedIps.create", {
            "ip": ip,
            "mac_address": mac_address,
            "subnet": subnet,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        reserved_ip: int | ReservedIp,
        *,
        comment: str | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ReservedIp:
        """Updates an IP reservation. Requires an administrator. Requires version 3.6 or later.

        Args:
            comment: A comment on the IP reservation. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such reserved ip.
        """
        return self._client.invoke("ReservedIps.update", {
            "reserved_ip": reserved_ip,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, reserved_ip: int | ReservedIp, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an IP reservation. Returns whether it existed. Requires an administrator. Requires version 3.6 or
        later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such reserved ip.
        """
        return self._client.invoke("ReservedIps.delete", {"reserved_ip": reserved_ip}, timeout)


class AsyncReservedIps(Calls):
    """Manages reserved IPs (static DHCP leases for a MAC address)."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[ReservedIp]:
        """Lists all IP reservations. Requires version 3.6 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ReservedIps.list", {}, timeout)

    @checked
    async def get(self, reserved_ip: int | ReservedIp, *, timeout: float | timedelta | None = None) -> ReservedIp:
        """Gets an IP reservation. Requires version 3.6 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such reserved ip.
        """
        return await self._client.invoke("ReservedIps.get", {"reserved_ip": reserved_ip}, timeout)

    @checked
    async def create(
        self,
        ip: str,
        mac_address: str,
        *,
        subnet: int | maas.Subnet | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ReservedIp:
        """Reserves an IP address for a MAC address. Requires an administrator. Requires version 3.6 or later.

        Args:
            subnet: The ID of the subnet. Default: the subnet that contains the address.
            comment: A comment on the IP reservation.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the IP or MAC address already has a reservation, or no subnet contains the IP address.
        """
        return await self._client.invoke("ReservedIps.create", {
            "ip": ip,
            "mac_address": mac_address,
            "subnet": subnet,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        reserved_ip: int | ReservedIp,
        *,
        comment: str | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ReservedIp:
        """Updates an IP reservation. Requires an administrator. Requires version 3.6 or later.

        Args:
            comment: A comment on the IP reservation. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such reserved ip.
        """
        return await self._client.invoke("ReservedIps.update", {
            "reserved_ip": reserved_ip,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, reserved_ip: int | ReservedIp, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an IP reservation. Returns whether it existed. Requires an administrator. Requires version 3.6 or
        later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such reserved ip.
        """
        return await self._client.invoke("ReservedIps.delete", {"reserved_ip": reserved_ip}, timeout)
