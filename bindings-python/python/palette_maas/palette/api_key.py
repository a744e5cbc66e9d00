# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import List, Secret


class ApiKey(Model):
    """An API key, without the key itself. Mirrors `v1ApiKey`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ApiKeySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> ApiKeyStatus:
        """How it is."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ApiKeySpec(Model):
    """Whose API key it is, and how long it holds. Mirrors `v1ApiKeySpec`."""

    __slots__ = ()

    @property
    def expiry(self) -> datetime | None:
        """When it ends."""
        return self._get("expiry")

    @property
    def key(self) -> str | None:
        """The key; the server sends a mask in its place."""
        return self._get("key")

    @property
    def user(self) -> ApiKeyUser | None:
        """The user."""
        return self._get("user")


class ApiKeyStatus(Model):
    """Whether an API key is accepted. Mirrors `v1ApiKeyStatus`."""

    __slots__ = ()

    @property
    def is_active(self) -> bool:
        """Whether it is active."""
        return self._get("is_active")


class ApiKeyUser(Model):
    """The user of an API key. Mirrors `v1ApiKeyUser`."""

    __slots__ = ()

    @property
    def first_name(self) -> str:
        """The first name."""
        return self._get("first_name")

    @property
    def last_name(self) -> str:
        """The last name."""
        return self._get("last_name")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class ApiKeys(Calls):
    """API keys."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[ApiKey]:
        """All of them.

        Mirrors `GET /v1/apiKeys`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ApiKeys.list", {}, timeout)

    @checked
    def get(self, uid: str | ApiKey, *, timeout: float | timedelta | None = None) -> ApiKey:
        """One key.

        Mirrors `GET /v1/apiKeys/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes a key and returns it. It is shown only now; `ApiKeys.list` has its uid.

        Mirrors `POST /v1/apiKeys`.

        Args:
            name: The name.
            expiry: When it ends.
            user_uid: The user. By default the one who asks.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ApiKeys.create", {
            "name": name,
            "expiry": expiry,
            "user_uid": user_uid,
            "extra": extra,
        }, timeout)

    @checked
    def set_active(self, uid: str | ApiKey, active: bool, *, timeout: float | timedelta | None = None) -> None:
        """Has a key accepted or refused from now on.

        Mirrors `PUT /v1/apiKeys/{uid}/state`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such api key.
        """
        self._client.invoke("ApiKeys.set_active", {"uid": uid, "active": active}, timeout)

    @checked
    def delete(self, uid: str | ApiKey, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a key.

        Mirrors `DELETE /v1/apiKeys/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such api key.
        """
        self._client.invoke("ApiKeys.delete", {"uid": uid}, timeout)


class AsyncApiKeys(Calls):
    """API keys."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[ApiKey]:
        """All of them.

        Mirrors `GET /v1/apiKeys`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ApiKeys.list", {}, timeout)

    @checked
    async def get(self, uid: str | ApiKey, *, timeout: float | timedelta | None = None) -> ApiKey:
        """One key.

        Mirrors `GET /v1/apiKeys/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes a key and returns it. It is shown only now; `ApiKeys.list` has its uid.

        Mirrors `POST /v1/apiKeys`.

        Args:
            name: The name.
            expiry: When it ends.
            user_uid: The user. By default the one who asks.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ApiKeys.create", {
            "name": name,
            "expiry": expiry,
            "user_uid": user_uid,
            "extra": extra,
        }, timeout)

    @checked
    async def set_active(self, uid: str | ApiKey, active: bool, *, timeout: float | timedelta | None = None) -> None:
        """Has a key accepted or refused from now on.

        Mirrors `PUT /v1/apiKeys/{uid}/state`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such api key.
        """
        await self._client.invoke("ApiKeys.set_active", {"uid": uid, "active": active}, timeout)

    @checked
    async def delete(self, uid: str | ApiKey, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a key.

        Mirrors `DELETE /v1/apiKeys/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such api key.
        """
        await self._client.invoke("ApiKeys.delete", {"uid": uid}, timeout)
