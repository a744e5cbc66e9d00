# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


class IpPool(Model):
    """A pool of static IP addresses that a gateway assigns to nodes. Mirrors `v1IpPoolEntity`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The IP pool's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> IpPoolSpec:
        """The specification of the IP pool."""
        return self._get("spec")

    @property
    def status(self) -> IpPoolStatus:
        """The allocated and available addresses of the pool."""
        return self._get("status")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp


class IpPoolSpec(Model):
    """The specification of an IP pool. Mirrors `v1IpPoolEntity.spec`."""

    __slots__ = ()

    @property
    def pool(self) -> IpRange | None:
        """The address range and network settings of the pool."""
        return self._get("pool")

    @property
    def gateway_uid(self) -> str:
        """The UID of the Private Cloud Gateway that owns the IP pool."""
        return self._get("gateway_uid")

    @property
    def restrict_to_single_cluster(self) -> bool:
        """Whether the IP pool is restricted to a single cluster."""
        return self._get("restrict_to_single_cluster")


class IpPoolStatus(Model):
    """The allocated and available addresses of an IP pool. Mirrors `v1IpPoolStatus`."""

    __slots__ = ()

    @property
    def allotted_ips(self) -> list[str]:
        """The IP addresses that are allocated from the IP pool."""
        return self._get("allotted_ips")

    @property
    def associated_clusters(self) -> list[str]:
        """The UIDs of the clusters that use the pool."""
        return self._get("associated_clusters")

    @property
    def available_ips(self) -> list[str]:
        """The IP addresses that are still available in the IP pool."""
        return self._get("available_ips")

    @property
    def in_use(self) -> bool:
        """Whether the pool is in use."""
        return self._get("in_use")


class IpRange(Model):
    """A range of IP addresses or a whole subnet, with its network settings. Mirrors `v1Pool`."""

    __slots__ = ()

    @property
    def end(self) -> str:
        """The last IP address of the range."""
        return self._get("end")

    @property
    def gateway(self) -> str:
        """The IP address of the network's default gateway."""
        return self._get("gateway")

    @property
    def nameserver(self) -> NameServers | None:
        """The DNS servers for the nodes."""
        return self._get("nameserver")

    @property
    def prefix(self) -> int:
        """The network prefix length, such as 24."""
        return self._get("prefix")

    @property
    def start(self) -> str:
        """The first IP address of the range."""
        return self._get("start")

    @property
    def subnet(self) -> str:
        """The subnet CIDR. An alternative to `start` and `end`."""
        return self._get("subnet")


class NameServers(Model):
    """DNS servers and search domains. Mirrors `v1Nameserver`."""

    __slots__ = ()

    @property
    def addresses(self) -> list[str]:
        """The IP addresses of the DNS servers."""
        return self._get("addresses")

    @property
    def search(self) -> list[str]:
        """The DNS search domains."""
        return self._get("search")


class IpPools(Handle):
    """Manages the static IP pools of one gateway."""

    __slots__ = ()

    _definition = "IpPools"

    @property
    def gateway_uid(self) -> str:
        """The identifier of the `Gateway`."""
        return self._keys["gateway_uid"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[IpPool]:
        """Lists all IP pools.

        Calls `GET /v1/overlords/maas/{uid}/pools`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Creates an IP pool and returns its UID.

        Calls `POST /v1/overlords/maas/{uid}/pools`.

        Args:
            name: The name of the IP pool.
            annotations: The annotations of the IP pool.
            labels: The labels of the IP pool. The Palette console shows them as tags.
            end: The last IP address of the range.
            gateway: The IP address of the network's default gateway.
            name_servers: The DNS servers for the nodes.
            search_domains: The DNS search domains.
            prefix: The network prefix length, such as 24.
            start: The first IP address of the range.
            subnet: The subnet CIDR. An alternative to `start` and `end`.
            restrict_to_single_cluster: Whether the IP pool is restricted to a single cluster.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates an IP pool.

        The settings that you omit keep their values.

        Calls `PUT /v1/overlords/maas/{uid}/pools/{poolUid}`.

        Args:
            name: The name of the IP pool.
            annotations: The annotations of the IP pool.
            labels: The labels of the IP pool. The Palette console shows them as tags.
            end: The last IP address of the range.
            gateway: The IP address of the network's default gateway.
            name_servers: The DNS servers for the nodes.
            search_domains: The DNS search domains.
            prefix: The network prefix length, such as 24.
            start: The first IP address of the range.
            subnet: The subnet CIDR. An alternative to `start` and `end`.
            restrict_to_single_cluster: Whether the IP pool is restricted to a single cluster.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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

        Calls `DELETE /v1/overlords/maas/{uid}/pools/{poolUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ip pool.
        """
        self._client.invoke("IpPools.delete", {"gateway_uid": self.gateway_uid, "uid": uid}, timeout)


class AsyncIpPools(Handle):
    """Manages the static IP pools of one gateway."""

    __slots__ = ()

    _definition = "IpPools"

    @property
    def gateway_uid(self) -> str:
        """The identifier of the `Gateway`."""
        return self._keys["gateway_uid"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[IpPool]:
        """Lists all IP pools.

        Calls `GET /v1/overlords/maas/{uid}/pools`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Creates an IP pool and returns its UID.

        Calls `POST /v1/overlords/maas/{uid}/pools`.

        Args:
            name: The name of the IP pool.
            annotations: The annotations of the IP pool.
            labels: The labels of the IP pool. The Palette console shows them as tags.
            end: The last IP address of the range.
            gateway: The IP address of the network's default gateway.
            name_servers: The DNS servers for the nodes.
            search_domains: The DNS search domains.
            prefix: The network prefix length, such as 24.
            start: The first IP address of the range.
            subnet: The subnet CIDR. An alternative to `start` and `end`.
            restrict_to_single_cluster: Whether the IP pool is restricted to a single cluster.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates an IP pool.

        The settings that you omit keep their values.

        Calls `PUT /v1/overlords/maas/{uid}/pools/{poolUid}`.

        Args:
            name: The name of the IP pool.
            annotations: The annotations of the IP pool.
            labels: The labels of the IP pool. The Palette console shows them as tags.
            end: The last IP address of the range.
            gateway: The IP address of the network's default gateway.
            name_servers: The DNS servers for the nodes.
            search_domains: The DNS search domains.
            prefix: The network prefix length, such as 24.
            start: The first IP address of the range.
            subnet: The subnet CIDR. An alternative to `start` and `end`.
            restrict_to_single_cluster: Whether the IP pool is restricted to a single cluster.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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

        Calls `DELETE /v1/overlords/maas/{uid}/pools/{poolUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ip pool.
        """
        await self._client.invoke("IpPools.delete", {"gateway_uid": self.gateway_uid, "uid": uid}, timeout)
