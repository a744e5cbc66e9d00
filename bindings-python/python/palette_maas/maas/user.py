# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import Secret

__dir__ = _module_dir(__name__)


class User(Model):
    """A MAAS user account."""

    __slots__ = ()

    @property
    def username(self) -> str:
        """The user's unique login name."""
        return self._get("username")

    @property
    def email(self) -> str:
        """The user's email address."""
        return self._get("email")

    @property
    def is_superuser(self) -> bool:
        """Whether the user is an administrator."""
        return self._get("is_superuser")

    @property
    def is_local(self) -> bool:
        """Whether this is a local MAAS account rather than one from an external identity provider."""
        return self._get("is_local")

    @property
    def resource_uri(self) -> str:
        """The API path of the user."""
        return self._get("resource_uri")

    @other_name
    def is_no_administrator(self) -> bool:
        """Whether this is a local account without the administrator flag."""
        return self._get("is_no_administrator")


class Users(Calls):
    """Manages MAAS user accounts."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[User]:
        """Lists all users.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Users.list", {}, timeout)

    @checked
    def get(self, username: str | maas.GroupMember | User, *, timeout: float | timedelta | None = None) -> User:
        """Gets a user by username.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return self._client.invoke("Users.get", {"username": username}, timeout)

    @checked
    def create(
        self,
        username: str,
        email: str,
        password: str | Secret[str],
        *,
        is_superuser: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> User:
        """Creates a user.

        Args:
            is_superuser: Whether the user is an administrator.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the username is in use. `ForbiddenError` if you are not an admin.
        """
        return self._client.invoke("Users.create", {
            "username": username,
            "email": email,
            "password": password,
            "is_superuser": is_superuser,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        username: str | maas.GroupMember | User,
        transfer_resources_to: str | maas.GroupMember | User | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a user. Succeeds even if the user does not exist. Set `transfer_resources_to` to transfer the user's
        resources to another user. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the user still owns machines or other resources, or if you try to delete yourself.
        """
        self._client.invoke("Users.delete", {
            "username": username,
            "transfer_resources_to": transfer_resources_to,
        }, timeout)


class AsyncUsers(Calls):
    """Manages MAAS user accounts."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[User]:
        """Lists all users.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Users.list", {}, timeout)

    @checked
    async def get(self, username: str | maas.GroupMember | User, *, timeout: float | timedelta | None = None) -> User:
        """Gets a user by username.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return await self._client.invoke("Users.get", {"username": username}, timeout)

    @checked
    async def create(
        self,
        username: str,
        email: str,
        password: str | Secret[str],
        *,
        is_superuser: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> User:
        """Creates a user.

        Args:
            is_superuser: Whether the user is an administrator.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the username is in use. `ForbiddenError` if you are not an admin.
        """
        return await self._client.invoke("Users.create", {
            "username": username,
            "email": email,
            "password": password,
            "is_superuser": is_superuser,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        username: str | maas.GroupMember | User,
        transfer_resources_to: str | maas.GroupMember | User | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a user. Succeeds even if the user does not exist. Set `transfer_resources_to` to transfer the user's
        resources to another user. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the user still owns machines or other resources, or if you try to delete yourself.
        """
        await self._client.invoke("Users.delete", {
            "username": username,
            "transfer_resources_to": transfer_resources_to,
        }, timeout)
