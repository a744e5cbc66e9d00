"""Base classes shared by the MAAS and Palette clients."""

from __future__ import annotations

from . import errors
from ._native import Client, ResponseLog
from ._typing import Self


class _Connected:
    __slots__ = ("_client",)

    def __init__(self, client: Client) -> None:
        self._client = client

    @classmethod
    def _of(cls, client: Client) -> Self:
        made = cls.__new__(cls)
        made._client = client
        return made

    @property
    def base_url(self) -> str:
        """The base URL of the API."""
        return self._client.base_url

    def with_response_log(self, log: ResponseLog) -> Self:
        """Returns a client that records the status and headers of each response in `log`.

        Closing either client closes both.
        """
        return self._of(self._client.with_response_log(log))

    def __repr__(self) -> str:
        try:
            return f"{type(self).__name__}({self.base_url!r})"
        except errors.InvalidInputError:
            return f"{type(self).__name__}(closed)"


class Blocking(_Connected):
    """Base class of the blocking clients. Leaving a client's `with` block closes it."""

    __slots__ = ()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()

    def close(self) -> None:
        """Closes the client's connections. Later calls fail."""
        self._client.close()


class Awaited(_Connected):
    """Base class of the asyncio clients. Leaving a client's `async with` block closes it."""

    __slots__ = ()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_error: object) -> None:
        await self.aclose()

    async def aclose(self) -> None:
        """Closes the client's connections. Later calls fail."""
        self._client.close()
