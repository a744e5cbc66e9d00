# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import ANY

__dir__ = _module_dir(__name__)


class IpAddress(Model):
    """An IP address that MAAS tracks."""

    __slots__ = ()

    @property
    def ip(self) -> str | None:
        """The IP address."""
        return self._get("ip")

    @property
    def alloc_type(self) -> int:
        """How the address was allocated, such as 4 (reserved by a user) or 6 (discovered)."""
        return self._get("alloc_type")

    @property
    def alloc_type_name(self) -> str:
        """The display name of the IP address's allocation type (`alloc_type`)."""
        return self._get("alloc_type_name")

    @property
    def subnet(self) -> maas.Subnet | None:
        """The subnet that contains the IP address."""
        return self._get("subnet")

    @property
    def interface_set(self) -> list[maas.Interface]:
        """The interfaces that use the address."""
        return self._get("interface_set")

    @property
    def owner(self) -> maas.User | None:
        """The user who reserved the address."""
        return self._get("owner")

    @property
    def created(self) -> datetime | None:
        """When the IP address was created."""
        return self._get("created")

    @property
    def resource_uri(self) -> str:
        """The API path of the IP address."""
        return self._get("resource_uri")


class IpAddresses(Calls):
    """Manages IP addresses that users reserve for use outside MAAS machines."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        ip: str = ANY,
        all: bool = ANY,
        owner: str | maas.GroupMember | maas.User = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[IpAddress]:
        """Lists the IP addresses that you have reserved, or those that match the filter.

        Args:
            ip: Lists only the entry for this IP address.
            all: Whether to include the addresses of all users. Requires admin permissions.
            owner: Only addresses reserved by this user. Requires admin permissions.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("IpAddresses.list", {"ip": ip, "all": all, "owner": owner, "extra": extra}, timeout)

    @checked
    def reserve(
        self,
        *,
        subnet: str | None = None,
        ip: str | None = None,
        hostname: str | None = None,
        mac_address: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> IpAddress:
        """Reserves an IP address.

        Args:
            subnet: The CIDR of the subnet to reserve a free address in, such as `10.10.0.0/24`.
            ip: The specific IP address to reserve.
            hostname: The DNS hostname to assign to the address.
            mac_address: The MAC address that DHCP should lease the address to.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the address is in use. `NotFoundError` if it is in a reserved range.
                `UnavailableError` if the subnet has no free addresses.
        """
        return self._client.invoke("IpAddresses.reserve", {
            "subnet": subnet,
            "ip": ip,
            "hostname": hostname,
            "mac_address": mac_address,
            "extra": extra,
        }, timeout)

    @checked
    def release(
        self,
        ip: str,
        *,
        force: bool | None = None,
        discovered: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Releases a reserved IP address.

        Args:
            force: Whether to release the address even if another user reserved it. Requires admin permissions.
            discovered: Whether to release an address that was discovered rather than reserved.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if you have not reserved the address.
        """
        self._client.invoke("IpAddresses.release", {
            "ip": ip,
            "force": force,
            "discovered": discovered,
            "extra": extra,
        }, timeout)


class AsyncIpAddresses(Calls):
    """Manages IP addresses that users reserve for use outside MAAS machines."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        ip: str = ANY,
        all: bool = ANY,
        owner: str | maas.GroupMember | maas.User = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[IpAddress]:
        """Lists the IP addresses that you have reserved, or those that match the filter.

        Args:
            ip: Lists only the entry for this IP address.
            all: Whether to include the addresses of all users. Requires admin permissions.
            owner: Only addresses reserved by this user. Requires admin permissions.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("IpAddresses.list", {
            "ip": ip,
            "all": all,
            "owner": owner,
            "extra": extra,
        }, timeout)

    @checked
    async def reserve(
        self,
        *,
        subnet: str | None = None,
        ip: str | None = None,
        hostname: str | None = None,
        mac_address: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> IpAddress:
        """Reserves an IP address.

        Args:
            subnet: The CIDR of the subnet to reserve a free address in, such as `10.10.0.0/24`.
            ip: The specific IP address to reserve.
            hostname: The DNS hostname to assign to the address.
            mac_address: The MAC address that DHCP should lease the address to.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the address is in use. `NotFoundError` if it is in a reserved range.
                `UnavailableError` if the subnet has no free addresses.
        """
        return await self._client.invoke("IpAddresses.reserve", {
            "subnet": subnet,
            "ip": ip,
            "hostname": hostname,
            "mac_address": mac_address,
            "extra": extra,
        }, timeout)

    @checked
    async def release(
        self,
        ip: str,
        *,
        force: bool | None = None,
        discovered: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Releases a reserved IP address.

        Args:
            force: Whether to release the address even if another user reserved it. Requires admin permissions.
            discovered: Whether to release an address that was discovered rather than reserved.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if you have not reserved the address.
        """
        await self._client.invoke("IpAddresses.release", {
            "ip": ip,
            "force": force,
            "discovered": discovered,
            "extra": extra,
        }, timeout)
