# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import KEEP

__dir__ = _module_dir(__name__)


class Domain(Model):
    """A DNS domain."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the domain. The default domain has ID 0."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the domain."""
        return self._get("name")

    @property
    def ttl(self) -> int | None:
        """The default TTL of the domain's records, in seconds. `None` means the MAAS default."""
        return self._get("ttl")

    @property
    def authoritative(self) -> bool:
        """Whether MAAS is authoritative for the domain."""
        return self._get("authoritative")

    @property
    def resource_record_count(self) -> int:
        """The number of DNS records in the domain."""
        return self._get("resource_record_count")

    @property
    def is_default(self) -> bool:
        """Whether this is the default domain for new machines."""
        return self._get("is_default")

    @property
    def resource_uri(self) -> str:
        """The API path of the domain."""
        return self._get("resource_uri")


class Domains(Calls):
    """Manages DNS domains. Identify a domain by ID or name."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Domain]:
        """Lists all domains.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Domains.list", {}, timeout)

    @checked
    def get(self, domain: int | str | Domain, *, timeout: float | timedelta | None = None) -> Domain:
        """Gets a domain.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such domain.
        """
        return self._client.invoke("Domains.get", {"domain": domain}, timeout)

    @checked
    def create(
        self,
        name: str,
        *,
        authoritative: bool | None = None,
        ttl: int | None = None,
        forward_dns_servers: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Domain:
        """Creates a domain. Requires an administrator.

        Args:
            authoritative: Whether MAAS is authoritative for the domain. Default: true.
            ttl: The default TTL of the domain's records, in seconds.
            forward_dns_servers: The DNS servers to forward queries to if MAAS is not authoritative for the domain.
                Requires version 3.1 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use.
        """
        return self._client.invoke("Domains.create", {
            "name": name,
            "authoritative": authoritative,
            "ttl": ttl,
            "forward_dns_servers": forward_dns_servers,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        domain: int | str | Domain,
        *,
        name: str | None = None,
        authoritative: bool | None = None,
        ttl: int | None = KEEP,
        forward_dns_servers: str | Sequence[str] | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Domain:
        """Updates a domain. Requires an administrator.

        Args:
            name: The new name of the domain.
            authoritative: Whether MAAS is authoritative for the domain.
            ttl: The default TTL of the domain's records, in seconds. Clear it to use the MAAS default. `None` clears
                it.
            forward_dns_servers: DNS servers to add as forwarders, used if MAAS is not authoritative for the domain.
                MAAS cannot remove forwarders. Requires version 3.1 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such domain.
        """
        return self._client.invoke("Domains.update", {
            "domain": domain,
            "name": name,
            "authoritative": authoritative,
            "ttl": ttl,
            "forward_dns_servers": forward_dns_servers,
            "extra": extra,
        }, timeout)

    @checked
    def set_default(self, domain: int | str | Domain, *, timeout: float | timedelta | None = None) -> Domain:
        """Sets the default domain for new machines. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such domain.
        """
        return self._client.invoke("Domains.set_default", {"domain": domain}, timeout)

    @checked
    def set_serial(self, serial: int, *, timeout: float | timedelta | None = None) -> None:
        """Sets the next SOA serial number for all DNS zones. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the serial number is not between 1 and 4294967295.
        """
        self._client.invoke("Domains.set_serial", {"serial": serial}, timeout)

    @checked
    def delete(self, domain: int | str | Domain, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a domain that has no records. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the domain is the default domain. `ServerError` if it still has records.
        """
        return self._client.invoke("Domains.delete", {"domain": domain}, timeout)


class AsyncDomains(Calls):
    """Manages DNS domains. Identify a domain by ID or name."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Domain]:
        """Lists all domains.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Domains.list", {}, timeout)

    @checked
    async def get(self, domain: int | str | Domain, *, timeout: float | timedelta | None = None) -> Domain:
        """Gets a domain.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such domain.
        """
        return await self._client.invoke("Domains.get", {"domain": domain}, timeout)

    @checked
    async def create(
        self,
        name: str,
        *,
        authoritative: bool | None = None,
        ttl: int | None = None,
        forward_dns_servers: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Domain:
        """Creates a domain. Requires an administrator.

        Args:
            authoritative: Whether MAAS is authoritative for the domain. Default: true.
            ttl: The default TTL of the domain's records, in seconds.
            forward_dns_servers: The DNS servers to forward queries to if MAAS is not authoritative for the domain.
                Requires version 3.1 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use.
        """
        return await self._client.invoke("Domains.create", {
            "name": name,
            "authoritative": authoritative,
            "ttl": ttl,
            "forward_dns_servers": forward_dns_servers,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        domain: int | str | Domain,
        *,
        name: str | None = None,
        authoritative: bool | None = None,
        ttl: int | None = KEEP,
        forward_dns_servers: str | Sequence[str] | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Domain:
        """Updates a domain. Requires an administrator.

        Args:
            name: The new name of the domain.
            authoritative: Whether MAAS is authoritative for the domain.
            ttl: The default TTL of the domain's records, in seconds. Clear it to use the MAAS default. `None` clears
                it.
            forward_dns_servers: DNS servers to add as forwarders, used if MAAS is not authoritative for the domain.
                MAAS cannot remove forwarders. Requires version 3.1 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such domain.
        """
        return await self._client.invoke("Domains.update", {
            "domain": domain,
            "name": name,
            "authoritative": authoritative,
            "ttl": ttl,
            "forward_dns_servers": forward_dns_servers,
            "extra": extra,
        }, timeout)

    @checked
    async def set_default(self, domain: int | str | Domain, *, timeout: float | timedelta | None = None) -> Domain:
        """Sets the default domain for new machines. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such domain.
        """
        return await self._client.invoke("Domains.set_default", {"domain": domain}, timeout)

    @checked
    async def set_serial(self, serial: int, *, timeout: float | timedelta | None = None) -> None:
        """Sets the next SOA serial number for all DNS zones. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the serial number is not between 1 and 4294967295.
        """
        await self._client.invoke("Domains.set_serial", {"serial": serial}, timeout)

    @checked
    async def delete(self, domain: int | str | Domain, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a domain that has no records. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the domain is the default domain. `ServerError` if it still has records.
        """
        return await self._client.invoke("Domains.delete", {"domain": domain}, timeout)
