# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class CacheSet(Model):
    """A cache set: the fast device that one or more bcaches use as their cache."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the cache set."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def name(self) -> str:
        """The name of the cache set."""
        return self._get("name")

    @property
    def cache_device(self) -> maas.Partition | maas.BlockDevice | None:
        """The block device or partition that holds the cache."""
        return self._get("cache_device")

    @property
    def incomplete(self) -> bool | None:
        """Whether MAAS returned only some of this object's fields."""
        return self._get("incomplete")

    @property
    def resource_uri(self) -> str | None:
        """The API path of the cache set."""
        return self._get("resource_uri")


class CacheSets(Handle):
    """Manages the bcache cache sets of a node. The machine must be Ready or Allocated to change them."""

    __slots__ = ()

    _definition = "CacheSets"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[CacheSet]:
        """Lists all cache sets of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cache set.
        """
        return self._client.invoke("CacheSets.list", {"system_id": self.system_id}, timeout)

    @checked
    def get(self, cache_set: int | CacheSet, *, timeout: float | timedelta | None = None) -> CacheSet:
        """Gets a bcache cache set.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cache set.
        """
        return self._client.invoke("CacheSets.get", {"system_id": self.system_id, "cache_set": cache_set}, timeout)

    @checked
    def create(
        self,
        *,
        cache_device: int | maas.BlockDevice | None = None,
        cache_partition: int | maas.Partition | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> CacheSet:
        """Creates a cache set on a block device or partition. Requires an administrator.

        Args:
            cache_device: The ID of the block device to use as the cache.
            cache_partition: The ID of the partition to use as the cache.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the device is missing or already in use.
        """
        return self._client.invoke("CacheSets.create", {
            "system_id": self.system_id,
            "cache_device": cache_device,
            "cache_partition": cache_partition,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        cache_set: int | CacheSet,
        *,
        cache_device: int | maas.BlockDevice | None = None,
        cache_partition: int | maas.Partition | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> CacheSet:
        """Changes the device that a cache set uses. Requires an administrator.

        Args:
            cache_device: The ID of the block device to use as the cache.
            cache_partition: The ID of the partition to use as the cache.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cache set.
        """
        return self._client.invoke("CacheSets.update", {
            "system_id": self.system_id,
            "cache_set": cache_set,
            "cache_device": cache_device,
            "cache_partition": cache_partition,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, cache_set: int | CacheSet, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a cache set. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a bcache uses it.
        """
        return self._client.invoke("CacheSets.delete", {"system_id": self.system_id, "cache_set": cache_set}, timeout)


class AsyncCacheSets(Handle):
    """Manages the bcache cache sets of a node. The machine must be Ready or Allocated to change them."""

    __slots__ = ()

    _definition = "CacheSets"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[CacheSet]:
        """Lists all cache sets of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cache set.
        """
        return await self._client.invoke("CacheSets.list", {"system_id": self.system_id}, timeout)

    @checked
    async def get(self, cache_set: int | CacheSet, *, timeout: float | timedelta | None = None) -> CacheSet:
        """Gets a bcache cache set.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cache set.
        """
        return await self._client.invoke("CacheSets.get", {
            "system_id": self.system_id,
            "cache_set": cache_set,
        }, timeout)

    @checked
    async def create(
        self,
        *,
        cache_device: int | maas.BlockDevice | None = None,
        cache_partition: int | maas.Partition | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> CacheSet:
        """Creates a cache set on a block device or partition. Requires an administrator.

        Args:
            cache_device: The ID of the block device to use as the cache.
            cache_partition: The ID of the partition to use as the cache.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the device is missing or already in use.
        """
        return await self._client.invoke("CacheSets.create", {
            "system_id": self.system_id,
            "cache_device": cache_device,
            "cache_partition": cache_partition,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        cache_set: int | CacheSet,
        *,
        cache_device: int | maas.BlockDevice | None = None,
        cache_partition: int | maas.Partition | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> CacheSet:
        """Changes the device that a cache set uses. Requires an administrator.

        Args:
            cache_device: The ID of the block device to use as the cache.
            cache_partition: The ID of the partition to use as the cache.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cache set.
        """
        return await self._client.invoke("CacheSets.update", {
            "system_id": self.system_id,
            "cache_set": cache_set,
            "cache_device": cache_device,
            "cache_partition": cache_partition,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, cache_set: int | CacheSet, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a cache set. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a bcache uses it.
        """
        return await self._client.invoke("CacheSets.delete", {
            "system_id": self.system_id,
            "cache_set": cache_set,
        }, timeout)
