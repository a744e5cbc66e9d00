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
from .._native import ANY

__dir__ = _module_dir(__name__)


class DnsRecord(Model):
    """A DNS record other than an address record, such as `CNAME`, `MX`, `SRV` or `TXT`."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the DNS record."""
        return self._get("id")

    @property
    def fqdn(self) -> str:
        """The DNS record's fully qualified domain name."""
        return self._get("fqdn")

    @property
    def rrtype(self) -> str:
        """The record type, such as `CNAME` or `TXT`."""
        return self._get("rrtype")

    @property
    def rrdata(self) -> str:
        """The value of the DNS record, such as the target of a CNAME record."""
        return self._get("rrdata")

    @property
    def ttl(self) -> int | None:
        """The TTL, in seconds. `None` means the domain's TTL."""
        return self._get("ttl")

    @property
    def resource_uri(self) -> str:
        """The API path of the DNS record."""
        return self._get("resource_uri")


class DnsRecords(Calls):
    """Manages DNS records other than address records, such as CNAME, MX, SRV and TXT."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        fqdn: str = ANY,
        domain: str | maas.Domain = ANY,
        name: str = ANY,
        rrtype: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[DnsRecord]:
        """Lists the DNS records that match the filter.

        Args:
            fqdn: Only records with this fully qualified domain name.
            domain: Only records in the domain with this name.
            name: Only records with this name, without the domain.
            rrtype: Only records of this type, such as `CNAME`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the domain does not exist.
        """
        return self._client.invoke("DnsRecords.list", {
            "fqdn": fqdn,
            "domain": domain,
            "name": name,
            "rrtype": rrtype,
            "extra": extra,
        }, timeout)

    @checked
    def get(self, dns_record: int | DnsRecord, *, timeout: float | timedelta | None = None) -> DnsRecord:
        """Gets a DNS record.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns record.
        """
        return self._client.invoke("DnsRecords.get", {"dns_record": dns_record}, timeout)

    @checked
    def create(
        self,
        fqdn: str,
        rrtype: str,
        rrdata: str,
        ttl: int | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> DnsRecord:
        """Creates a DNS record. `ttl` is optional and in seconds. Requires admin permissions.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the data is invalid for the record type. `NotFoundError` if the domain does not exist.
        """
        return self._client.invoke("DnsRecords.create", {
            "fqdn": fqdn,
            "rrtype": rrtype,
            "rrdata": rrdata,
            "ttl": ttl,
        }, timeout)

    @checked
    def update(
        self,
        dns_record: int | DnsRecord,
        *,
        rrtype: str | None = None,
        rrdata: str | None = None,
        ttl: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> DnsRecord:
        """Updates a DNS record. Requires an administrator.

        Args:
            rrtype: The record type, such as `CNAME` or `TXT`.
            rrdata: The value of the DNS record, such as the target of a CNAME record.
            ttl: The DNS record's TTL, in seconds.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns record.
        """
        return self._client.invoke("DnsRecords.update", {
            "dns_record": dns_record,
            "rrtype": rrtype,
            "rrdata": rrdata,
            "ttl": ttl,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, dns_record: int | DnsRecord, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a DNS record. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns record.
        """
        return self._client.invoke("DnsRecords.delete", {"dns_record": dns_record}, timeout)


class AsyncDnsRecords(Calls):
    """Manages DNS records other than address records, such as CNAME, MX, SRV and TXT."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        fqdn: str = ANY,
        domain: str | maas.Domain = ANY,
        name: str = ANY,
        rrtype: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[DnsRecord]:
        """Lists the DNS records that match the filter.

        Args:
            fqdn: Only records with this fully qualified domain name.
            domain: Only records in the domain with this name.
            name: Only records with this name, without the domain.
            rrtype: Only records of this type, such as `CNAME`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the domain does not exist.
        """
        return await self._client.invoke("DnsRecords.list", {
            "fqdn": fqdn,
            "domain": domain,
            "name": name,
            "rrtype": rrtype,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, dns_record: int | DnsRecord, *, timeout: float | timedelta | None = None) -> DnsRecord:
        """Gets a DNS record.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns record.
        """
        return await self._client.invoke("DnsRecords.get", {"dns_record": dns_record}, timeout)

    @checked
    async def create(
        self,
        fqdn: str,
        rrtype: str,
        rrdata: str,
        ttl: int | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> DnsRecord:
        """Creates a DNS record. `ttl` is optional and in seconds. Requires admin permissions.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the data is invalid for the record type. `NotFoundError` if the domain does not exist.
        """
        return await self._client.invoke("DnsRecords.create", {
            "fqdn": fqdn,
            "rrtype": rrtype,
            "rrdata": rrdata,
            "ttl": ttl,
        }, timeout)

    @checked
    async def update(
        self,
        dns_record: int | DnsRecord,
        *,
        rrtype: str | None = None,
        rrdata: str | None = None,
        ttl: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> DnsRecord:
        """Updates a DNS record. Requires an administrator.

        Args:
            rrtype: The record type, such as `CNAME` or `TXT`.
            rrdata: The value of the DNS record, such as the target of a CNAME record.
            ttl: The DNS record's TTL, in seconds.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns record.
        """
        return await self._client.invoke("DnsRecords.update", {
            "dns_record": dns_record,
            "rrtype": rrtype,
            "rrdata": rrdata,
            "ttl": ttl,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, dns_record: int | DnsRecord, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a DNS record. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns record.
        """
        return await self._client.invoke("DnsRecords.delete", {"dns_record": dns_record}, timeout)
