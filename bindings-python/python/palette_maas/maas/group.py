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


class Entitlement(Model):
    """A permission granted to the members of a group."""

    __slots__ = ()

    @property
    def resource_type(self) -> str:
        """The scope of the permission: `maas` (global) or `pool` (one resource pool)."""
        return self._get("resource_type")

    @property
    def resource_id(self) -> int:
        """The ID of the resource pool, or 0 if `resource_type` is `maas`."""
        return self._get("resource_id")

    @property
    def entitlement(self) -> str:
        """The name of the permission, such as `can_deploy_machines`."""
        return self._get("entitlement")


class Group(Model):
    """A group of users."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the group."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the group."""
        return self._get("name")

    @property
    def description(self) -> str:
        """A description of the group."""
        return self._get("description")

    @property
    def resource_uri(self) -> str:
        """The API path of the group."""
        return self._get("resource_uri")


class GroupMember(Model):
    """A member of a user group."""

    __slots__ = ()

    @property
    def username(self) -> str:
        """The username of the group member."""
        return self._get("username")

    @property
    def email(self) -> str:
        """The email address of the group member."""
        return self._get("email")


class Groups(Calls):
    """Manages user groups and their entitlements."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Group]:
        """Lists all groups. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Groups.list", {}, timeout)

    @checked
    def get(self, group: int | Group, *, timeout: float | timedelta | None = None) -> Group:
        """Gets a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        return self._client.invoke("Groups.get", {"group": group}, timeout)

    @checked
    def create(
        self,
        name: str,
        *,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Group:
        """Creates a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            description: A description of the group.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Groups.create", {"name": name, "description": description, "extra": extra}, timeout)

    @checked
    def update(
        self,
        group: int | Group,
        *,
        name: str | None = None,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Group:
        """Updates a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            name: The new name of the group.
            description: A description of the group.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        return self._client.invoke("Groups.update", {
            "group": group,
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, group: int | Group, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a group. Returns whether it existed. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        return self._client.invoke("Groups.delete", {"group": group}, timeout)

    @checked
    def members(self, group: int | Group, *, timeout: float | timedelta | None = None) -> List[GroupMember]:
        """Lists the members of a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        return self._client.invoke("Groups.members", {"group": group}, timeout)

    @checked
    def add_member(
        self,
        group: int | Group,
        username: str | GroupMember | maas.User,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds a user to a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the user is already a member.
        """
        self._client.invoke("Groups.add_member", {"group": group, "username": username}, timeout)

    @checked
    def remove_member(
        self,
        group: int | Group,
        username: str | GroupMember | maas.User,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes a user from a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        self._client.invoke("Groups.remove_member", {"group": group, "username": username}, timeout)

    @checked
    def entitlements(self, group: int | Group, *, timeout: float | timedelta | None = None) -> List[Entitlement]:
        """Lists the entitlements (permissions) of a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        return self._client.invoke("Groups.entitlements", {"group": group}, timeout)

    @checked
    def add_entitlement(
        self,
        group: int | Group,
        resource_type: str,
        resource_id: int,
        entitlement: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Grants an entitlement to a group. For a global entitlement, pass the resource type `maas` and ID 0. For a
        resource pool, pass `pool` and the pool's ID. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the entitlement does not exist.
        """
        self._client.invoke("Groups.add_entitlement", {
            "group": group,
            "resource_type": resource_type,
            "resource_id": resource_id,
            "entitlement": entitlement,
        }, timeout)

    @checked
    def remove_entitlement(
        self,
        group: int | Group,
        resource_type: str,
        resource_id: int,
        entitlement: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Revokes an entitlement from a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the entitlement does not exist.
        """
        self._client.invoke("Groups.remove_entitlement", {
            "group": group,
            "resource_type": resource_type,
            "resource_id": resource_id,
            "entitlement": entitlement,
        }, timeout)


class AsyncGroups(Calls):
    """Manages user groups and their entitlements."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Group]:
        """Lists all groups. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Groups.list", {}, timeout)

    @checked
    async def get(self, group: int | Group, *, timeout: float | timedelta | None = None) -> Group:
        """Gets a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        return await self._client.invoke("Groups.get", {"group": group}, timeout)

    @checked
    async def create(
        self,
        name: str,
        *,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Group:
        """Creates a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            description: A description of the group.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Groups.create", {
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        group: int | Group,
        *,
        name: str | None = None,
        description: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Group:
        """Updates a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            name: The new name of the group.
            description: A description of the group.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        return await self._client.invoke("Groups.update", {
            "group": group,
            "name": name,
            "description": description,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, group: int | Group, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a group. Returns whether it existed. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        return await self._client.invoke("Groups.delete", {"group": group}, timeout)

    @checked
    async def members(self, group: int | Group, *, timeout: float | timedelta | None = None) -> List[GroupMember]:
        """Lists the members of a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        return await self._client.invoke("Groups.members", {"group": group}, timeout)

    @checked
    async def add_member(
        self,
        group: int | Group,
        username: str | GroupMember | maas.User,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds a user to a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the user is already a member.
        """
        await self._client.invoke("Groups.add_member", {"group": group, "username": username}, timeout)

    @checked
    async def remove_member(
        self,
        group: int | Group,
        username: str | GroupMember | maas.User,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes a user from a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        await self._client.invoke("Groups.remove_member", {"group": group, "username": username}, timeout)

    @checked
    async def entitlements(self, group: int | Group, *, timeout: float | timedelta | None = None) -> List[Entitlement]:
        """Lists the entitlements (permissions) of a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such group.
        """
        return await self._client.invoke("Groups.entitlements", {"group": group}, timeout)

    @checked
    async def add_entitlement(
        self,
        group: int | Group,
        resource_type: str,
        resource_id: int,
        entitlement: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Grants an entitlement to a group. For a global entitlement, pass the resource type `maas` and ID 0. For a
        resource pool, pass `pool` and the pool's ID. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the entitlement does not exist.
        """
        await self._client.invoke("Groups.add_entitlement", {
            "group": group,
            "resource_type": resource_type,
            "resource_id": resource_id,
            "entitlement": entitlement,
        }, timeout)

    @checked
    async def remove_entitlement(
        self,
        group: int | Group,
        resource_type: str,
        resource_id: int,
        entitlement: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Revokes an entitlement from a group. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the entitlement does not exist.
        """
        await self._client.invoke("Groups.remove_entitlement", {
            "group": group,
            "resource_type": resource_type,
            "resource_id": resource_id,
            "entitlement": entitlement,
        }, timeout)
