# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import KEEP

__dir__ = _module_dir(__name__)


IpRangeType = Literal["dynamic", "reserved"]
"""The purpose of an IP range.

A newer server may return other values.

* `dynamic`: MAAS leases the range's IP addresses through DHCP.
* `reserved`: On a managed subnet, MAAS never assigns these addresses. On an unmanaged subnet, it assigns only these.
"""


class IpRange(Model):
    """A reserved or dynamic range of IP addresses in a subnet."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the IP range."""
        return self._get("id")

    @property
    def kind(self) -> IpRangeType:
        """Whether the range is dynamic or reserved."""
        return self._get("kind")

    @property
    def start_ip(self) -> str:
        """The first IP address of the range."""
        return self._get("start_ip")

    @property
    def end_ip(self) -> str:
        """The last IP address of the range."""
        return self._get("end_ip")

    @property
    def subnet(self) -> maas.Subnet | None:
        """The subnet that contains the IP range."""
        return self._get("subnet")

    @property
    def user(self) -> maas.User | None:
        """The user who created the range."""
        return self._get("user")

    @property
    def comment(self) -> str:
        """A comment on the IP range."""
        return self._get("comment")

    @property
    def resource_uri(self) -> str:
        """The API path of the IP range."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> IpRangeType:
        """The same as `kind`."""
        return self.kind


class IpRanges(Calls):
    """Manages reserved and dynamic IP ranges."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[IpRange]:
        """Lists all IP ranges.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("IpRanges.list", {}, timeout)

    @checked
    def get(self, ip_range: int | IpRange, *, timeout: float | timedelta | None = None) -> IpRange:
        """Gets an IP range.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ip range.
        """
        return self._client.invoke("IpRanges.get", {"ip_range": ip_range}, timeout)

    @checked
    def create(
        self,
        kind: IpRangeType,
        start_ip: str,
        end_ip: str,
        *,
        subnet: int | maas.Subnet | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> IpRange:
        """Creates a reserved or dynamic IP range. A dynamic range requires admin permissions.

        Args:
            subnet: The ID of the subnet. Default: the subnet that contains the range.
            comment: A comment on the IP range.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if an address is in use, in another range or outside the subnet.
        """
        return self._client.invoke("IpRanges.create", {
            "kind": kind,
            "start_ip": start_ip,
            "end_ip": end_ip,
            "subnet": subnet,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        ip_range: int | IpRange,
        *,
        start_ip: str | None = None,
        end_ip: str | None = None,
        comment: str | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> IpRange:
        """Updates an IP range. Requires the owner or an administrator.

        Args:
            start_ip: The first IP address of the range.
            end_ip: The last IP address of the range.
            comment: A comment on the range. MAAS ignores an empty value and keeps the existing comment. `None` clears
                it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ip range.
        """
        return self._client.invoke("IpRanges.update", {
            "ip_range": ip_range,
            "start_ip": start_ip,
            "end_ip": end_ip,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, ip_range: int | IpRange, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an IP range, which frees its addresses. Returns whether it existed. Requires the owner or an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ip range.
        """
        return self._client.invoke("IpRanges.delete", {"ip_range": ip_range}, timeout)


class AsyncIpRanges(Calls):
    """Manages reserved and dynamic IP ranges."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[IpRange]:
        """Lists all IP ranges.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("IpRanges.list", {}, timeout)

    @checked
    async def get(self, ip_range: int | IpRange, *, timeout: float | timedelta | None = None) -> IpRange:
        """Gets an IP range.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ip range.
        """
        return await self._client.invoke("IpRanges.get", {"ip_range": ip_range}, timeout)

    @checked
    async def create(
        self,
        kind: IpRangeType,
        start_ip: str,
        end_ip: str,
        *,
        subnet: int | maas.Subnet | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> IpRange:
        """Creates a reserved or dynamic IP range. A dynamic range requires admin permissions.

        Args:
            subnet: The ID of the subnet. Default: the subnet that contains the range.
            comment: A comment on the IP range.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if an address is in use, in another range or outside the subnet.
        """
        return await self._client.invoke("IpRanges.create", {
            "kind": kind,
            "start_ip": start_ip,
            "end_ip": end_ip,
            "subnet": subnet,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        ip_range: int | IpRange,
        *,
        start_ip: str | None = None,
        end_ip: str | None = None,
        comment: str | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> IpRange:
        """Updates an IP range. Requires the owner or an administrator.

        Args:
            start_ip: The first IP address of the range.
            end_ip: The last IP address of the range.
            comment: A comment on the range. MAAS ignores an empty value and keeps the existing comment. `None` clears
                it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ip range.
        """
        return await self._client.invoke("IpRanges.update", {
            "ip_range": ip_range,
            "start_ip": start_ip,
            "end_ip": end_ip,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, ip_range: int | IpRange, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an IP range, which frees its addresses. Returns whether it existed. Requires the owner or an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ip range.
        """
        return await self._client.invoke("IpRanges.delete", {"ip_range": ip_range}, timeout)
