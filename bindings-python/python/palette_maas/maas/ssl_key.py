# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import timedelta

from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class SslKey(Model):
    """An X.509 certificate that grants access to the Windows machines that its owner deploys."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the SSL key."""
        return self._get("id")

    @property
    def key(self) -> str:
        """The PEM-encoded certificate."""
        return self._get("key")

    @property
    def resource_uri(self) -> str:
        """The API path of the SSL key."""
        return self._get("resource_uri")


class SslKeys(Calls):
    """Manages the current user's SSL keys."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[SslKey]:
        """Lists your SSL keys.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("SslKeys.list", {}, timeout)

    @checked
    def get(self, ssl_key: int | SslKey, *, timeout: float | timedelta | None = None) -> SslKey:
        """Gets an SSL key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ssl key.
        """
        return self._client.invoke("SslKeys.get", {"ssl_key": ssl_key}, timeout)

    @checked
    def create(self, key: str, *, timeout: float | timedelta | None = None) -> SslKey:
        """Adds a PEM-encoded X.509 certificate.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the certificate is invalid. `AlreadyExistsError` if you have already added it.
        """
        return self._client.invoke("SslKeys.create", {"key": key}, timeout)

    @checked
    def delete(self, ssl_key: int | SslKey, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an SSL key. Returns whether it existed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the key belongs to another user.
        """
        return self._client.invoke("SslKeys.delete", {"ssl_key": ssl_key}, timeout)


class AsyncSslKeys(Calls):
    """Manages the current user's SSL keys."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[SslKey]:
        """Lists your SSL keys.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("SslKeys.list", {}, timeout)

    @checked
    async def get(self, ssl_key: int | SslKey, *, timeout: float | timedelta | None = None) -> SslKey:
        """Gets an SSL key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ssl key.
        """
        return await self._client.invoke("SslKeys.get", {"ssl_key": ssl_key}, timeout)

    @checked
    async def create(self, key: str, *, timeout: float | timedelta | None = None) -> SslKey:
        """Adds a PEM-encoded X.509 certificate.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the certificate is invalid. `AlreadyExistsError` if you have already added it.
        """
        return await self._client.invoke("SslKeys.create", {"key": key}, timeout)

    @checked
    async def delete(self, ssl_key: int | SslKey, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an SSL key. Returns whether it existed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the key belongs to another user.
        """
        return await self._client.invoke("SslKeys.delete", {"ssl_key": ssl_key}, timeout)
