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


class Zone(Model):
    """An availability zone: a group of machines in the same failure domain."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the zone."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The unique name, which identifies the zone."""
        return self._get("name")

    @property
    def description(self) -> str:
        """A description of the zone."""
        return self._get("description")

    @property
    def resource_uri(self) -> str:
        """The API path of the zone. It changes if the zone is renamed."""
        return self._get("resource_uri")


class Zones(Calls):
    """Manages availability zones."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Zone]:
        """Lists all zones.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Zones.list", {}, timeout)

    @checked
    def get(self, zone: str | Zone, *, timeout: float | timedelta | None = None) -> Zone:
        """Gets an availability zone by name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the zone does not exist.
        """
        return self._client.invoke("Zones.get", {"zone": zone}, timeout)

    @checked
    def create(
        self,
        name: str,
        *,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Zone:
        """Creates a zone. Requires an administrator.

        Args:
            description: A description of the zone.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use.
        """
        return self._client.invoke("Zones.create", {"name": name, "description": description, "extra": extra}, timeout)

    @checked
    def update(
        self,
        zone: str | Zone,
        *,
        name: str | None = None,
        description: str | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Zone:
        """Updates a zone. Requires an administrator.

        Args:
            name: The new name of the zone. Renaming also changes its API path.
            description: A description of the zone. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the zone does not exist.
        """
        return self._client.invoke("Zones.update", {
            "zone": zone,
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, zone: str | Zone, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a zone. Its machines move to the default zone. Succeeds even if the zone does not exist. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` for the default zone.
        """
        self._client.invoke("Zones.delete", {"zone": zone}, timeout)


class AsyncZones(Calls):
    """Manages availability zones."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Zone]:
        """Lists all zones.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Zones.list", {}, timeout)

    @checked
    async def get(self, zone: str | Zone, *, timeout: float | timedelta | None = None) -> Zone:
        """Gets an availability zone by name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the zone does not exist.
        """
        return await self._client.invoke("Zones.get", {"zone": zone}, timeout)

    @checked
    async def create(
        self,
        name: str,
        *,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Zone:
        """Creates a zone. Requires an administrator.

        Args:
            description: A description of the zone.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use.
        """
        return await self._client.invoke("Zones.create", {
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        zone: str | Zone,
        *,
        name: str | None = None,
        description: str | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Zone:
        """Updates a zone. Requires an administrator.

        Args:
            name: The new name of the zone. Renaming also changes its API path.
            description: A description of the zone. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the zone does not exist.
        """
        return await self._client.invoke("Zones.update", {
            "zone": zone,
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, zone: str | Zone, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a zone. Its machines move to the default zone. Succeeds even if the zone does not exist. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` for the default zone.
        """
        await self._client.invoke("Zones.delete", {"zone": zone}, timeout)
