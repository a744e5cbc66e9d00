# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from datetime import timedelta

from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import Secret

__dir__ = _module_dir(__name__)


class StoredApiKey(Model):
    """One of the current user's API keys, without the token secret."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the API key."""
        return self._get("name")

    @property
    def token_key(self) -> str:
        """The token key (the second part of the API key). Use it to rename or delete the key."""
        return self._get("token_key")


class ApiKeys(Calls):
    """Manages the current user's API keys."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[StoredApiKey]:
        """Lists your API keys, without their secrets.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ApiKeys.list", {}, timeout)

    @checked
    def create(self, name: str | None = None, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Creates an API key and returns it as `consumer:token:secret`. You can pass the result to the client builder.

        `name` labels the key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ApiKeys.create", {"name": name}, timeout)

    @checked
    def rename(self, token_key: str | StoredApiKey, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Renames an API key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if you have no API key with this name or token key.
        """
        self._client.invoke("ApiKeys.rename", {"token_key": token_key, "name": name}, timeout)

    @checked
    def delete(self, token_key: str | StoredApiKey, *, timeout: float | timedelta | None = None) -> None:
        """Deletes an API key. MAAS rejects any further requests that use it.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if you have no API key with this name or token key.
        """
        self._client.invoke("ApiKeys.delete", {"token_key": token_key}, timeout)


class AsyncApiKeys(Calls):
    """Manages the current user's API keys."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[StoredApiKey]:
        """Lists your API keys, without their secrets.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ApiKeys.list", {}, timeout)

    @checked
    async def create(self, name: str | None = None, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Creates an API key and returns it as `consumer:token:secret`. You can pass the result to the client builder.

        `name` labels the key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ApiKeys.create", {"name": name}, timeout)

    @checked
    async def rename(
        self,
        token_key: str | StoredApiKey,
        name: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Renames an API key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if you have no API key with this name or token key.
        """
        await self._client.invoke("ApiKeys.rename", {"token_key": token_key, "name": name}, timeout)

    @checked
    async def delete(self, token_key: str | StoredApiKey, *, timeout: float | timedelta | None = None) -> None:
        """Deletes an API key. MAAS rejects any further requests that use it.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if you have no API key with this name or token key.
        """
        await self._client.invoke("ApiKeys.delete", {"token_key": token_key}, timeout)
