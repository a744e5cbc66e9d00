# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import KEEP, List


IpRangeType = Literal["dynamic", "reserved"]
"""What a range of addresses is for.

A newer server may know more of them.

* `dynamic`: MAAS's DHCP gives them out.
* `reserved`: MAAS leaves them alone; on a subnet that it does not manage, it uses only these.
"""


class IpRange(Model):
    """A range of addresses that is kept for something."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number."""
        return self._get("id")

    @property
    def kind(self) -> IpRangeType:
        """What it is for."""
        return self._get("kind")

    @property
    def start_ip(self) -> str:
        """The first address."""
        return self._get("start_ip")

    @property
    def end_ip(self) -> str:
        """The last address."""
        return self._get("end_ip")

    @property
    def subnet(self) -> maas.Subnet | None:
        """The subnet."""
        return self._get("subnet")

    @property
    def user(self) -> maas.User | None:
        """Who made it."""
        return self._get("user")

    @property
    def comment(self) -> str:
        """Free text."""
        return self._get("comment")

    @property
    def resource_uri(self) -> str:
        """Its path on the server."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> IpRangeType:
        """The same as `kind`."""
        return self.kind


class IpRanges(Calls):
    """Ranges of addresses that are kept for something."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[IpRange]:
        """All ranges.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("IpRanges.list", {}, timeout)

    @checked
    def get(self, ip_range: int | IpRange, *, timeout: float | timedelta | None = None) -> IpRange:
        """One range.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Keeps the addresses from the first to the last one. A dynamic range needs an administrator.

        Args:
            subnet: The number of the subnet. Default: the one that has the addresses.
            comment: Free text.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if one of them is in use, in another range or outside the subnet.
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
        """Changes a range. Needs the owner or an administrator.

        Args:
            start_ip: The first address.
            end_ip: The last address.
            comment: Free text. MAAS keeps the old one where an empty one is given. `None` clears it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Gives the addresses of a range free. Answers whether there was one. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ip range.
        """
        return self._client.invoke("IpRanges.delete", {"ip_range": ip_range}, timeout)


class AsyncIpRanges(Calls):
    """Ranges of addresses that are kept for something."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[IpRange]:
        """All ranges.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("IpRanges.list", {}, timeout)

    @checked
    async def get(self, ip_range: int | IpRange, *, timeout: float | timedelta | None = None) -> IpRange:
        """One range.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Keeps the addresses from the first to the last one. A dynamic range needs an administrator.

        Args:
            subnet: The number of the subnet. Default: the one that has the addresses.
            comment: Free text.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if one of them is in use, in another range or outside the subnet.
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
        """Changes a range. Needs the owner or an administrator.

        Args:
            start_ip: The first address.
            end_ip: The last address.
            comment: Free text. MAAS keeps the old one where an empty one is given. `None` clears it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Gives the addresses of a range free. Answers whether there was one. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ip range.
        """
        return await self._client.invoke("IpRanges.delete", {"ip_range": ip_range}, timeout)
