# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import KEEP

__dir__ = _module_dir(__name__)


class ResourcePool(Model):
    """A resource pool: a group of machines set aside for a purpose. Each machine belongs to exactly one resource pool."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the resource pool. The default pool has ID 0."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The unique name of the resource pool."""
        return self._get("name")

    @property
    def description(self) -> str:
        """A description of the resource pool."""
        return self._get("description")

    @property
    def resource_uri(self) -> str:
        """The API path of the resource pool."""
        return self._get("resource_uri")


class ResourcePools(Calls):
    """Manages resource pools."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[ResourcePool]:
        """Lists the resource pools that are visible to you.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ResourcePools.list", {}, timeout)

    @checked
    def get(self, pool: int | str | ResourcePool, *, timeout: float | timedelta | None = None) -> ResourcePool:
        """Gets a resource pool by ID or name. ID 0 is the default pool. A lookup by name lists all pools.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if you cannot see such a resource pool.
        """
        return self._client.invoke("ResourcePools.get", {"pool": pool}, timeout)

    @checked
    def create(
        self,
        name: str,
        *,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ResourcePool:
        """Creates a resource pool. Requires an administrator.

        Args:
            description: A description of the resource pool.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use.
        """
        return self._client.invoke("ResourcePools.create", {
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        pool: int | ResourcePool,
        *,
        name: str | None = None,
        description: str | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ResourcePool:
        """Updates a resource pool. Requires an administrator.

        Args:
            name: The new name of the resource pool.
            description: A description of the resource pool. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the resource pool does not exist.
        """
        return self._client.invoke("ResourcePools.update", {
            "pool": pool,
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, pool: int | ResourcePool, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a resource pool. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the pool is the default pool or still contains machines.
        """
        return self._client.invoke("ResourcePools.delete", {"pool": pool}, timeout)


class AsyncResourcePools(Calls):
    """Manages resource pools."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[ResourcePool]:
        """Lists the resource pools that are visible to you.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ResourcePools.list", {}, timeout)

    @checked
    async def get(self, pool: int | str | ResourcePool, *, timeout: float | timedelta | None = None) -> ResourcePool:
        """Gets a resource pool by ID or name. ID 0 is the default pool. A lookup by name lists all pools.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if you cannot see such a resource pool.
        """
        return await self._client.invoke("ResourcePools.get", {"pool": pool}, timeout)

    @checked
    async def create(
        self,
        name: str,
        *,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ResourcePool:
        """Creates a resource pool. Requires an administrator.

        Args:
            description: A description of the resource pool.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use.
        """
        return await self._client.invoke("ResourcePools.create", {
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        pool: int | ResourcePool,
        *,
        name: str | None = None,
        description: str | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ResourcePool:
        """Updates a resource pool. Requires an administrator.

        Args:
            name: The new name of the resource pool.
            description: A description of the resource pool. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the resource pool does not exist.
        """
        return await self._client.invoke("ResourcePools.update", {
            "pool": pool,
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, pool: int | ResourcePool, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a resource pool. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the pool is the default pool or still contains machines.
        """
        return await self._client.invoke("ResourcePools.delete", {"pool": pool}, timeout)
