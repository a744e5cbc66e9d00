# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import palette
from .._calls import Handle, checked
from .._model import Model, other_name
from .._native import List


class IpPool(Model):
    """A pool of fixed addresses. Mirrors `v1IpPoolEntity`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> IpPoolSpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> IpPoolStatus:
        """Which of its addresses are taken."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class IpPoolSpec(Model):
    """What a pool of addresses consists of. Mirrors `v1IpPoolEntity.spec`."""

    __slots__ = ()

    @property
    def pool(self) -> IpRange | None:
        """The addresses."""
        return self._get("pool")

    @property
    def gateway_uid(self) -> str:
        """The gateway's uid."""
        return self._get("gateway_uid")

    @property
    def restrict_to_single_cluster(self) -> bool:
        """Whether only one cluster may use it."""
        return self._get("restrict_to_single_cluster")


class IpPoolStatus(Model):
    """Which addresses of a pool are taken. Mirrors `v1IpPoolStatus`."""

    __slots__ = ()

    @property
    def allotted_ips(self) -> list[str]:
        """The addresses that are taken."""
        return self._get("allotted_ips")

    @property
    def associated_clusters(self) -> list[str]:
        """The uids of the clusters that use it."""
        return self._get("associated_clusters")

    @property
    def available_ips(self) -> list[str]:
        """The addresses that are free."""
        return self._get("available_ips")

    @property
    def in_use(self) -> bool:
        """Whether anything uses it."""
        return self._get("in_use")


class IpRange(Model):
    """A range of addresses, or a whole network. Mirrors `v1Pool`."""

    __slots__ = ()

    @property
    def end(self) -> str:
        """The last address."""
        return self._get("end")

    @property
    def gateway(self) -> str:
        """The network's gateway."""
        return self._get("gateway")

    @property
    def nameserver(self) -> NameServers | None:
        """The DNS servers."""
        return self._get("nameserver")

    @property
    def prefix(self) -> int:
        """The length of the network's prefix, e.g. 24."""
        return self._get("prefix")

    @property
    def start(self) -> str:
        """The first address."""
        return self._get("start")

    @property
    def subnet(self) -> str:
        """The network (CIDR), in place of a range."""
        return self._get("subnet")


class NameServers(Model):
    """DNS servers. Mirrors `v1Nameserver`."""

    __slots__ = ()

    @property
    def addresses(self) -> list[str]:
        """The addresses."""
        return self._get("addresses")

    @property
    def search(self) -> list[str]:
        """The search domains."""
        return self._get("search")


class IpPools(Handle):
    """The pools of fixed addresses of one gateway."""

    __slots__ = ()

    _definition = "IpPools"

    @property
    def gateway_uid(self) -> str:
        """The key of the `Gateway`."""
        return self._keys["gateway_uid"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[IpPool]:
        """All of them.

        Mirrors `GET /v1/overlords/maas/{uid}/pools`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ip pool.
        """
        return self._client.invoke("IpPools.list", {"gateway_uid": self.gateway_uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        end: str | None = None,
        gateway: str | None = None,
        name_servers: str | Sequence[str] | None = None,
        search_domains: str | Sequence[str] | None = None,
        prefix: int | None = None,
        start: str | None = None,
        subnet: str | None = None,
        restrict_to_single_cluster: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a pool and returns its uid.

        Mirrors `POST /v1/overlords/maas/{uid}/pools`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            end: The last address.
            gateway: The network's gateway.
            name_servers: The DNS servers.
            search_domains: The search domains.
            prefix: The length of the network's prefix, e.g. 24.
            start: The first address.
            subnet: The network (CIDR), in place of a range.
            restrict_to_single_cluster: Whether only one cluster may use it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ip pool.
        """
        return self._client.invoke("IpPools.create", {
            "gateway_uid": self.gateway_uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "end": end,
            "gateway": gateway,
            "name_servers": name_servers,
            "search_domains": search_domains,
            "prefix": prefix,
            "start": start,
            "subnet": subnet,
            "restrict_to_single_cluster": restrict_to_single_cluster,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | IpPool,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        end: str | None = None,
        gateway: str | None = None,
        name_servers: str | Sequence[str] | None = None,
        search_domains: str | Sequence[str] | None = None,
        prefix: int | None = None,
        start: str | None = None,
        subnet: str | None = None,
        restrict_to_single_cluster: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a pool.

        Mirrors `PUT /v1/overlords/maas/{uid}/pools/{poolUid}`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            end: The last address.
            gateway: The network's gateway.
            name_servers: The DNS servers.
            search_domains: The search domains.
            prefix: The length of the network's prefix, e.g. 24.
            start: The first address.
            subnet: The network (CIDR), in place of a range.
            restrict_to_single_cluster: Whether only one cluster may use it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ip pool.
        """
        self._client.invoke("IpPools.update", {
            "gateway_uid": self.gateway_uid,
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "end": end,
            "gateway": gateway,
            "name_servers": name_servers,
            "search_domains": search_domains,
            "prefix": prefix,
            "start": start,
            "subnet": subnet,
            "restrict_to_single_cluster": restrict_to_single_cluster,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, uid: str | IpPool, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a pool that no cluster uses.

        Mirrors `DELETE /v1/overlords/maas/{uid}/pools/{poolUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ip pool.
        """
        self._client.invoke("IpPools.delete", {"gateway_uid": self.gateway_uid, "uid": uid}, timeout)


class AsyncIpPools(Handle):
    """The pools of fixed addresses of one gateway."""

    __slots__ = ()

    _definition = "IpPools"

    @property
    def gateway_uid(self) -> str:
        """The key of the `Gateway`."""
        return self._keys["gateway_uid"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[IpPool]:
        """All of them.

        Mirrors `GET /v1/overlords/maas/{uid}/pools`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ip pool.
        """
        return await self._client.invoke("IpPools.list", {"gateway_uid": self.gateway_uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        end: str | None = None,
        gateway: str | None = None,
        name_servers: str | Sequence[str] | None = None,
        search_domains: str | Sequence[str] | None = None,
        prefix: int | None = None,
        start: str | None = None,
        subnet: str | None = None,
        restrict_to_single_cluster: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a pool and returns its uid.

        Mirrors `POST /v1/overlords/maas/{uid}/pools`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            end: The last address.
            gateway: The network's gateway.
            name_servers: The DNS servers.
            search_domains: The search domains.
            prefix: The length of the network's prefix, e.g. 24.
            start: The first address.
            subnet: The network (CIDR), in place of a range.
            restrict_to_single_cluster: Whether only one cluster may use it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ip pool.
        """
        return await self._client.invoke("IpPools.create", {
            "gateway_uid": self.gateway_uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "end": end,
            "gateway": gateway,
            "name_servers": name_servers,
            "search_domains": search_domains,
            "prefix": prefix,
            "start": start,
            "subnet": subnet,
            "restrict_to_single_cluster": restrict_to_single_cluster,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | IpPool,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        end: str | None = None,
        gateway: str | None = None,
        name_servers: str | Sequence[str] | None = None,
        search_domains: str | Sequence[str] | None = None,
        prefix: int | None = None,
        start: str | None = None,
        subnet: str | None = None,
        restrict_to_single_cluster: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a pool.

        Mirrors `PUT /v1/overlords/maas/{uid}/pools/{poolUid}`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            end: The last address.
            gateway: The network's gateway.
            name_servers: The DNS servers.
            search_domains: The search domains.
            prefix: The length of the network's prefix, e.g. 24.
            start: The first address.
            subnet: The network (CIDR), in place of a range.
            restrict_to_single_cluster: Whether only one cluster may use it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ip pool.
        """
        await self._client.invoke("IpPools.update", {
            "gateway_uid": self.gateway_uid,
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "end": end,
            "gateway": gateway,
            "name_servers": name_servers,
            "search_domains": search_domains,
            "prefix": prefix,
            "start": start,
            "subnet": subnet,
            "restrict_to_single_cluster": restrict_to_single_cluster,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, uid: str | IpPool, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a pool that no cluster uses.

        Mirrors `DELETE /v1/overlords/maas/{uid}/pools/{poolUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ip pool.
        """
        await self._client.invoke("IpPools.delete", {"gateway_uid": self.gateway_uid, "uid": uid}, timeout)
