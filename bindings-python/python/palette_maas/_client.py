"""Base classes shared by the MAAS and Palette clients."""

from __future__ import annotations

import inspect
from typing import TYPE_CHECKING

from . import errors
from ._mocking import Collection, apply_marks, is_sdk_class, returns
from ._native import Client, ResponseLog, advice_for_method
from ._near import missing
from ._typing import Self


class _Connected:
    __slots__ = ("_client",)

    def __init__(self, client: Client) -> None:
        self._client = client

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        if cls.__module__.startswith("palette_maas."):
            for name, member in list(vars(cls).items()):
                if isinstance(member, property) and member.fget and returns(member.fget, "maas.", "palette."):
                    setattr(cls, name, Collection(member.fget))

    if not TYPE_CHECKING:  # Hidden so that type checkers report unknown attributes.

        def __getattr__(self, name: str) -> object:
            is_palette = type(self).__module__.startswith("palette_maas.palette.")
            raise missing(self, name, lambda: advice_for_method("Client", name) if is_palette else None)

        def __setattr__(self, name: str, value: object) -> None:
            is_new = is_sdk_class(self) and not hasattr(type(self), name)
            if is_new and name in inspect.signature(type(self)).parameters:
                action = "rotate the key" if name == "api_key" else "change it"
                raise AttributeError(f"cannot set {name!r}: to {action}, create a new client with `{name}=`, and close this one")
            apply_marks()
            super().__setattr__(name, value)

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
