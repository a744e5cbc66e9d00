# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


CacheMode = Literal["writeback", "writethrough", "writearound"]
"""The bcache write policy.

A newer server may return other values.

* `writeback`: Writes go to the cache first and are flushed to the backing device later.
* `writethrough`: Writes go to both the cache and the backing device.
* `writearound`: Writes bypass the cache and go directly to the backing device.
"""


class Bcache(Model):
    """A bcache device: a slow backing device cached by a fast device, such as an SSD."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the bcache."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def uuid(self) -> str | None:
        """The UUID of the bcache."""
        return self._get("uuid")

    @property
    def name(self) -> str:
        """The name of the bcache."""
        return self._get("name")

    @property
    def cache_set(self) -> maas.CacheSet | None:
        """The cache set (the fast device) that caches the backing device."""
        return self._get("cache_set")

    @property
    def backing_device(self) -> maas.Partition | maas.BlockDevice | None:
        """The backing device (the slow device that is cached)."""
        return self._get("backing_device")

    @property
    def size(self) -> int:
        """The size of the bcache, in bytes."""
        return self._get("size")

    @property
    def human_size(self) -> str:
        """The size of the bcache, as human-readable text."""
        return self._get("human_size")

    @property
    def virtual_device(self) -> maas.BlockDevice | None:
        """The virtual block device that the bcache provides."""
        return self._get("virtual_device")

    @property
    def cache_mode(self) -> CacheMode | None:
        """The bcache write policy: `writeback`, `writethrough` or `writearound`."""
        return self._get("cache_mode")

    @property
    def incomplete(self) -> bool | None:
        """Whether MAAS returned only some of this object's fields."""
        return self._get("incomplete")

    @property
    def resource_uri(self) -> str | None:
        """The API path of the bcache."""
        return self._get("resource_uri")


class Bcaches(Handle):
    """Manages the bcache devices of a node. The machine must be Ready or Allocated to change them."""

    __slots__ = ()

    _definition = "Bcaches"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Bcache]:
        """Lists all bcaches of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such bcache.
        """
        return self._client.invoke("Bcaches.list", {"system_id": self.system_id}, timeout)

    @checked
    def get(self, bcache: int | Bcache, *, timeout: float | timedelta | None = None) -> Bcache:
        """Gets a bcache.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such bcache.
        """
        return self._client.invoke("Bcaches.get", {"system_id": self.system_id, "bcache": bcache}, timeout)

    @checked
    def create(
        self,
        *,
        name: str | None = None,
        uuid: str | None = None,
        cache_set: int | maas.CacheSet | None = None,
        backing_device: int | maas.BlockDevice | None = None,
        backing_partition: int | maas.Partition | None = None,
        cache_mode: CacheMode | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Bcache:
        """Creates a bcache. You can then format and mount its `virtual_device` like a disk. Requires an administrator.

        Args:
            name: The name of the bcache. Required when you create one.
            uuid: The UUID of the bcache. Default: a generated UUID.
            cache_set: The ID of the cache set to use.
            backing_device: The ID of the block device to use as the backing device.
            backing_partition: The ID of the partition to use as the backing device.
            cache_mode: The bcache write policy: `writeback`, `writethrough` or `writearound`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the cache set or the backing device is missing.
        """
        return self._client.invoke("Bcaches.create", {
            "system_id": self.system_id,
            "name": name,
            "uuid": uuid,
            "cache_set": cache_set,
            "backing_device": backing_device,
            "backing_partition": backing_partition,
            "cache_mode": cache_mode,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        bcache: int | Bcache,
        *,
        name: str | None = None,
        uuid: str | None = None,
        cache_set: int | maas.CacheSet | None = None,
        backing_device: int | maas.BlockDevice | None = None,
        backing_partition: int | maas.Partition | None = None,
        cache_mode: CacheMode | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Bcache:
        """Updates a bcache. Requires an administrator.

        Args:
            name: The name of the bcache. Required when you create one.
            uuid: The UUID of the bcache. Default: a generated UUID.
            cache_set: The ID of the cache set to use.
            backing_device: The ID of the block device to use as the backing device.
            backing_partition: The ID of the partition to use as the backing device.
            cache_mode: The bcache write policy: `writeback`, `writethrough` or `writearound`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such bcache.
        """
        return self._client.invoke("Bcaches.update", {
            "system_id": self.system_id,
            "bcache": bcache,
            "name": name,
            "uuid": uuid,
            "cache_set": cache_set,
            "backing_device": backing_device,
            "backing_partition": backing_partition,
            "cache_mode": cache_mode,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, bcache: int | Bcache, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a bcache. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such bcache.
        """
        return self._client.invoke("Bcaches.delete", {"system_id": self.system_id, "bcache": bcache}, timeout)


class AsyncBcaches(Handle):
    """Manages the bcache devices of a node. The machine must be Ready or Allocated to change them."""

    __slots__ = ()

    _definition = "Bcaches"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Bcache]:
        """Lists all bcaches of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such bcache.
        """
        return await self._client.invoke("Bcaches.list", {"system_id": self.system_id}, timeout)

    @checked
    async def get(self, bcache: int | Bcache, *, timeout: float | timedelta | None = None) -> Bcache:
        """Gets a bcache.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such bcache.
        """
        return await self._client.invoke("Bcaches.get", {"system_id": self.system_id, "bcache": bcache}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str | None = None,
        uuid: str | None = None,
        cache_set: int | maas.CacheSet | None = None,
        backing_device: int | maas.BlockDevice | None = None,
        backing_partition: int | maas.Partition | None = None,
        cache_mode: CacheMode | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Bcache:
        """Creates a bcache. You can then format and mount its `virtual_device` like a disk. Requires an administrator.

        Args:
            name: The name of the bcache. Required when you create one.
            uuid: The UUID of the bcache. Default: a generated UUID.
            cache_set: The ID of the cache set to use.
            backing_device: The ID of the block device to use as the backing device.
            backing_partition: The ID of the partition to use as the backing device.
            cache_mode: The bcache write policy: `writeback`, `writethrough` or `writearound`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the cache set or the backing device is missing.
        """
        return await self._client.invoke("Bcaches.create", {
            "system_id": self.system_id,
            "name": name,
            "uuid": uuid,
            "cache_set": cache_set,
            "backing_device": backing_device,
            "backing_partition": backing_partition,
            "cache_mode": cache_mode,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        bcache: int | Bcache,
        *,
        name: str | None = None,
        uuid: str | None = None,
        cache_set: int | maas.CacheSet | None = None,
        backing_device: int | maas.BlockDevice | None = None,
        backing_partition: int | maas.Partition | None = None,
        cache_mode: CacheMode | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Bcache:
        """Updates a bcache. Requires an administrator.

        Args:
            name: The name of the bcache. Required when you create one.
            uuid: The UUID of the bcache. Default: a generated UUID.
            cache_set: The ID of the cache set to use.
            backing_device: The ID of the block device to use as the backing device.
            backing_partition: The ID of the partition to use as the backing device.
            cache_mode: The bcache write policy: `writeback`, `writethrough` or `writearound`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such bcache.
        """
        return await self._client.invoke("Bcaches.update", {
            "system_id": self.system_id,
            "bcache": bcache,
            "name": name,
            "uuid": uuid,
            "cache_set": cache_set,
            "backing_device": backing_device,
            "backing_partition": backing_partition,
            "cache_mode": cache_mode,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, bcache: int | Bcache, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a bcache. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such bcache.
        """
        return await self._client.invoke("Bcaches.delete", {"system_id": self.system_id, "bcache": bcache}, timeout)
