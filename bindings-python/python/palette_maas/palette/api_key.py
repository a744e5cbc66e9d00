# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import Secret

__dir__ = _module_dir(__name__)


class ApiKey(Model):
    """A Palette API key record. Does not include the secret key. Mirrors `v1ApiKey`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The API key's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ApiKeySpec:
        """The specification of the API key."""
        return self._get("spec")

    @property
    def status(self) -> ApiKeyStatus:
        """The current status of the API key."""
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


class ApiKeySpec(Model):
    """The owner and expiry of an API key. Mirrors `v1ApiKeySpec`."""

    __slots__ = ()

    @property
    def expiry(self) -> datetime | None:
        """When the API key expires."""
        return self._get("expiry")

    @property
    def key(self) -> str | None:
        """The secret key. Palette returns a masked value."""
        return self._get("key")

    @property
    def user(self) -> ApiKeyUser | None:
        """The user who owns the API key."""
        return self._get("user")


class ApiKeyStatus(Model):
    """The status of an API key. Mirrors `v1ApiKeyStatus`."""

    __slots__ = ()

    @property
    def is_active(self) -> bool:
        """Whether the API key is active. Palette rejects inactive keys."""
        return self._get("is_active")


class ApiKeyUser(Model):
    """The user who owns an API key. Mirrors `v1ApiKeyUser`."""

    __slots__ = ()

    @property
    def first_name(self) -> str:
        """The first name of the user who owns the API key."""
        return self._get("first_name")

    @property
    def last_name(self) -> str:
        """The last name of the user who owns the API key."""
        return self._get("last_name")

    @property
    def uid(self) -> str:
        """The UID of the user who owns the API key."""
        return self._get("uid")


class ApiKeys(Calls):
    """Manages Palette API keys."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[ApiKey]:
        """Lists all API keys.

        Calls `GET /v1/apiKeys`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ApiKeys.list", {}, timeout)

    @checked
    def get(self, uid: str | ApiKey, *, timeout: float | timedelta | None = None) -> ApiKey:
        """Gets an API key.

        Calls `GET /v1/apiKeys/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such api key.
        """
        return self._client.invoke("ApiKeys.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        expiry: datetime | str,
        user_uid: str | palette.UserAccount | palette.UserSummary | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Secret[str]:
        """Creates an API key and returns the secret key. The secret cannot be retrieved later. Use `ApiKeys.list` to
        find the key's UID.

        Calls `POST /v1/apiKeys`.

        Args:
            name: The name of the API key.
            expiry: When the API key expires.
            user_uid: The UID of the user to create the key for. Default: the current user.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ApiKeys.create", {
            "name": name,
            "expiry": expiry,
            "user_uid": user_uid,
            "extra": extra,
        }, timeout)

    @checked
    def set_active(self, uid: str | ApiKey, active: bool, *, timeout: float | timedelta | None = None) -> None:
        """Sets whether an API key is active. Palette rejects inactive keys.

        Calls `PUT /v1/apiKeys/{uid}/state`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such api key.
        """
        self._client.invoke("ApiKeys.set_active", {"uid": uid, "active": active}, timeout)

    @checked
    def delete(self, uid: str | ApiKey, *, timeout: float | timedelta | None = None) -> None:
        """Deletes an API key.

        Calls `DELETE /v1/apiKeys/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such api key.
        """
        self._client.invoke("ApiKeys.delete", {"uid": uid}, timeout)


class AsyncApiKeys(Calls):
    """Manages Palette API keys."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[ApiKey]:
        """Lists all API keys.

        Calls `GET /v1/apiKeys`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ApiKeys.list", {}, timeout)

    @checked
    async def get(self, uid: str | ApiKey, *, timeout: float | timedelta | None = None) -> ApiKey:
        """Gets an API key.

        Calls `GET /v1/apiKeys/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such api key.
        """
        return await self._client.invoke("ApiKeys.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        expiry: datetime | str,
        user_uid: str | palette.UserAccount | palette.UserSummary | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Secret[str]:
        """Creates an API key and returns the secret key. The secret cannot be retrieved later. Use `ApiKeys.list` to
        find the key's UID.

        Calls `POST /v1/apiKeys`.

        Args:
            name: The name of the API key.
            expiry: When the API key expires.
            user_uid: The UID of the user to create the key for. Default: the current user.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ApiKeys.create", {
            "name": name,
            "expiry": expiry,
            "user_uid": user_uid,
            "extra": extra,
        }, timeout)

    @checked
    async def set_active(self, uid: str | ApiKey, active: bool, *, timeout: float | timedelta | None = None) -> None:
        """Sets whether an API key is active. Palette rejects inactive keys.

        Calls `PUT /v1/apiKeys/{uid}/state`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such api key.
        """
        await self._client.invoke("ApiKeys.set_active", {"uid": uid, "active": active}, timeout)

    @checked
    async def delete(self, uid: str | ApiKey, *, timeout: float | timedelta | None = None) -> None:
        """Deletes an API key.

        Calls `DELETE /v1/apiKeys/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such api key.
        """
        await self._client.invoke("ApiKeys.delete", {"uid": uid}, timeout)
