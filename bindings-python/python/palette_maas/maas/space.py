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

__dir__ = _module_dir(__name__)


class Space(Model):
    """A space: a group of VLANs whose subnets can communicate with each other."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the space. -1 is the placeholder for VLANs that are in no space."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the space."""
        return self._get("name")

    @property
    def description(self) -> str:
        """A description of the space."""
        return self._get("description")

    @property
    def vlans(self) -> list[maas.Vlan]:
        """The VLANs of the space."""
        return self._get("vlans")

    @property
    def subnets(self) -> list[maas.Subnet]:
        """The subnets in the space."""
        return self._get("subnets")

    @property
    def resource_uri(self) -> str:
        """The API path of the space."""
        return self._get("resource_uri")


class Spaces(Calls):
    """Manages network spaces. Identify a space by ID or name."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Space]:
        """Lists all spaces, including a placeholder for VLANs that are in no space.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Spaces.list", {}, timeout)

    @checked
    def get(self, space: int | str | Space, *, timeout: float | timedelta | None = None) -> Space:
        """Gets a space.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such space.
        """
        return self._client.invoke("Spaces.get", {"space": space}, timeout)

    @checked
    def create(
        self,
        name: str,
        *,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Space:
        """Creates a space. Requires an administrator.

        Args:
            description: A description of the space.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` for a reserved name such as `space-1` or `undefined`.
        """
        return self._client.invoke("Spaces.create", {"name": name, "description": description, "extra": extra}, timeout)

    @checked
    def update(
        self,
        space: int | str | Space,
        *,
        name: str | None = None,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Space:
        """Updates a space. Requires an administrator.

        Args:
            name: The new name of the space.
            description: A description of the space.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such space.
        """
        return self._client.invoke("Spaces.update", {
            "space": space,
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, space: int | str | Space, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a space, even if it is in use. Its VLANs are left without a space. Returns whether it existed.
        Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such space.
        """
        return self._client.invoke("Spaces.delete", {"space": space}, timeout)


class AsyncSpaces(Calls):
    """Manages network spaces. Identify a space by ID or name."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Space]:
        """Lists all spaces, including a placeholder for VLANs that are in no space.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Spaces.list", {}, timeout)

    @checked
    async def get(self, space: int | str | Space, *, timeout: float | timedelta | None = None) -> Space:
        """Gets a space.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such space.
        """
        return await self._client.invoke("Spaces.get", {"space": space}, timeout)

    @checked
    async def create(
        self,
        name: str,
        *,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Space:
        """Creates a space. Requires an administrator.

        Args:
            description: A description of the space.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` for a reserved name such as `space-1` or `undefined`.
        """
        return await self._client.invoke("Spaces.create", {
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        space: int | str | Space,
        *,
        name: str | None = None,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Space:
        """Updates a space. Requires an administrator.

        Args:
            name: The new name of the space.
            description: A description of the space.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such space.
        """
        return await self._client.invoke("Spaces.update", {
            "space": space,
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, space: int | str | Space, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a space, even if it is in use. Its VLANs are left without a space. Returns whether it existed.
        Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such space.
        """
        return await self._client.invoke("Spaces.delete", {"space": space}, timeout)
