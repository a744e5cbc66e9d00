# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import ANY, KEEP

__dir__ = _module_dir(__name__)


class DnsResource(Model):
    """A DNS resource: a DNS name with its IP addresses and other records."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the DNS resource, or -1 if MAAS generated the name for a machine."""
        return self._get("id")

    @property
    def fqdn(self) -> str:
        """The DNS resource's fully qualified domain name."""
        return self._get("fqdn")

    @property
    def address_ttl(self) -> int | None:
        """The TTL of the address records, in seconds. `None` means the domain's TTL."""
        return self._get("address_ttl")

    @property
    def ip_addresses(self) -> list[maas.IpAddress]:
        """The IP addresses that the name resolves to."""
        return self._get("ip_addresses")

    @property
    def resource_records(self) -> list[ResourceRecord]:
        """The DNS records of this name, excluding its A and AAAA (address) records."""
        return self._get("resource_records")

    @property
    def resource_uri(self) -> str:
        """The API path of the DNS resource."""
        return self._get("resource_uri")


class ResourceRecord(Model):
    """A DNS record that belongs to a DNS resource."""

    __slots__ = ()

    @property
    def rrtype(self) -> str:
        """The record type, such as `A`, `CNAME` or `TXT`."""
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
    def system_id(self) -> str | None:
        """The system ID of the node that the name belongs to."""
        return self._get("system_id")

    @property
    def node_type(self) -> int | None:
        """The type of the node that the name belongs to. 0 is a machine."""
        return self._get("node_type")

    @property
    def user_id(self) -> int | None:
        """The ID of the user who reserved the IP address."""
        return self._get("user_id")

    @property
    def dnsresource_id(self) -> int | None:
        """The ID of the DNS resource."""
        return self._get("dnsresource_id")

    @property
    def dnsdata_id(self) -> int | None:
        """The ID of the DNS record."""
        return self._get("dnsdata_id")


class DnsResources(Calls):
    """Manages DNS resources, which map DNS names to IP addresses."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        fqdn: str = ANY,
        domain: str | maas.Domain = ANY,
        name: str = ANY,
        rrtype: str = ANY,
        all: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[DnsResource]:
        """Lists the DNS resources that match the filter.

        Args:
            fqdn: Only the resource with this fully qualified domain name.
            domain: Only resources in the domain with this name.
            name: Only resources with this name, without the domain.
            rrtype: Only resources that have a record of this type.
            all: Whether to include the names that MAAS generates for machines.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the domain does not exist.
        """
        return self._client.invoke("DnsResources.list", {
            "fqdn": fqdn,
            "domain": domain,
            "name": name,
            "rrtype": rrtype,
            "all": all,
            "extra": extra,
        }, timeout)

    @checked
    def get(self, dns_resource: int | DnsResource, *, timeout: float | timedelta | None = None) -> DnsResource:
        """Gets a DNS resource.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns resource.
        """
        return self._client.invoke("DnsResources.get", {"dns_resource": dns_resource}, timeout)

    @checked
    def create(
        self,
        fqdn: str,
        *,
        ip_addresses: str | Sequence[str] | None = None,
        address_ttl: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> DnsResource:
        """Creates a DNS name, such as `www.example.com` or `*.example.com`, with its IP addresses. Requires admin
        permissions.

        Args:
            ip_addresses: The IP addresses that the name resolves to.
            address_ttl: The TTL of the address records, in seconds.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the domain does not exist.
        """
        return self._client.invoke("DnsResources.create", {
            "fqdn": fqdn,
            "ip_addresses": ip_addresses,
            "address_ttl": address_ttl,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        dns_resource: int | DnsResource,
        *,
        fqdn: str | None = None,
        ip_addresses: str | Sequence[str] | None = None,
        address_ttl: int | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> DnsResource:
        """Updates a DNS resource. Requires an administrator.

        Args:
            fqdn: The DNS resource's new fully qualified domain name.
            ip_addresses: The IP addresses that the name resolves to.
            address_ttl: The TTL of the address records, in seconds. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns resource.
        """
        return self._client.invoke("DnsResources.update", {
            "dns_resource": dns_resource,
            "fqdn": fqdn,
            "ip_addresses": ip_addresses,
            "address_ttl": address_ttl,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, dns_resource: int | DnsResource, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a DNS resource and its records. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns resource.
        """
        return self._client.invoke("DnsResources.delete", {"dns_resource": dns_resource}, timeout)


class AsyncDnsResources(Calls):
    """Manages DNS resources, which map DNS names to IP addresses."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        fqdn: str = ANY,
        domain: str | maas.Domain = ANY,
        name: str = ANY,
        rrtype: str = ANY,
        all: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[DnsResource]:
        """Lists the DNS resources that match the filter.

        Args:
            fqdn: Only the resource with this fully qualified domain name.
            domain: Only resources in the domain with this name.
            name: Only resources with this name, without the domain.
            rrtype: Only resources that have a record of this type.
            all: Whether to include the names that MAAS generates for machines.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the domain does not exist.
        """
        return await self._client.invoke("DnsResources.list", {
            "fqdn": fqdn,
            "domain": domain,
            "name": name,
            "rrtype": rrtype,
            "all": all,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, dns_resource: int | DnsResource, *, timeout: float | timedelta | None = None) -> DnsResource:
        """Gets a DNS resource.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns resource.
        """
        return await self._client.invoke("DnsResources.get", {"dns_resource": dns_resource}, timeout)

    @checked
    async def create(
        self,
        fqdn: str,
        *,
        ip_addresses: str | Sequence[str] | None = None,
        address_ttl: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> DnsResource:
        """Creates a DNS name, such as `www.example.com` or `*.example.com`, with its IP addresses. Requires admin
        permissions.

        Args:
            ip_addresses: The IP addresses that the name resolves to.
            address_ttl: The TTL of the address records, in seconds.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the domain does not exist.
        """
        return await self._client.invoke("DnsResources.create", {
            "fqdn": fqdn,
            "ip_addresses": ip_addresses,
            "address_ttl": address_ttl,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        dns_resource: int | DnsResource,
        *,
        fqdn: str | None = None,
        ip_addresses: str | Sequence[str] | None = None,
        address_ttl: int | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> DnsResource:
        """Updates a DNS resource. Requires an administrator.

        Args:
            fqdn: The DNS resource's new fully qualified domain name.
            ip_addresses: The IP addresses that the name resolves to.
            address_ttl: The TTL of the address records, in seconds. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns resource.
        """
        return await self._client.invoke("DnsResources.update", {
            "dns_resource": dns_resource,
            "fqdn": fqdn,
            "ip_addresses": ip_addresses,
            "address_ttl": address_ttl,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, dns_resource: int | DnsResource, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a DNS resource and its records. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dns resource.
        """
        return await self._client.invoke("DnsResources.delete", {"dns_resource": dns_resource}, timeout)
