"""Paginated lists."""

from __future__ import annotations

import sys
from collections.abc import AsyncIterator, Generator, Iterator
from itertools import islice
from operator import index as to_index
from typing import Any, Generic, SupportsIndex, TypeVar, overload

from ._error import Error
from ._native import Client

T = TypeVar("T")


class _Asked(Generic[T]):
    __slots__ = ("_client", "_name", "_arguments", "_timeout", "unreadable")

    unreadable: list[Error]
    """One error for each item that the most recent iteration skipped because it could not be decoded."""

    def __init__(self, client: Client, name: str, arguments: dict[str, Any], timeout: Any) -> None:
        self._client, self._name, self._arguments, self._timeout = client, name, arguments, timeout
        self.unreadable = []
        _register_with_fastapi()


class Pages(_Asked[T]):
    """A paginated list. A `for` loop fetches the pages as needed. Each new loop starts from the first page."""

    __slots__ = ()

    def __repr__(self) -> str:
        return f"<Pages of {self._name}: read them with `for` or `list()`>"

    def __iter__(self) -> Iterator[T]:
        pages = self._client.pages(self._name, self._arguments, self._timeout)
        self.unreadable = []
        while (page := pages.next()) is not None:
            self.unreadable += page.unreadable
            yield from page

    @overload
    def __getitem__(self, position: SupportsIndex) -> T: ...
    @overload
    def __getitem__(self, position: slice) -> list[T]: ...
    def __getitem__(self, position: SupportsIndex | slice) -> T | list[T]:
        """Fetches the pages up to an index, or up to the end of a slice. Counting from the end fetches all pages."""
        if isinstance(position, slice):
            bounds = (position.start, position.stop, position.step)
            is_from_end = any(bound is not None and bound < 0 for bound in bounds)
            return list(islice(self, None if is_from_end else position.stop))[position]

        index = to_index(position)
        return list(islice(self, None if index < 0 else index + 1))[index]

    def __bool__(self) -> bool:
        """Returns whether the list has any items. Sends one request."""
        return next(iter(self), None) is not None

    @classmethod
    def __get_pydantic_core_schema__(cls, source: Any, handler: Any) -> Any:
        from . import _pydantic

        return _pydantic.of_list(source, handler)


class AsyncPages(_Asked[T]):
    """A paginated list. Use `async for` to fetch the pages as needed, or `await` to fetch all items."""

    __slots__ = ()

    def __repr__(self) -> str:
        return f"<AsyncPages of {self._name}: read them with `async for` or `await`>"

    async def __aiter__(self) -> AsyncIterator[T]:
        pages = self._client.pages(self._name, self._arguments, self._timeout)
        self.unreadable = []
        while (page := await pages.next()) is not None:
            self.unreadable += page.unreadable
            for element in page:
                yield element

    def __await__(self) -> Generator[Any, None, list[T]]:
        return self._all().__await__()

    async def _all(self) -> list[T]:
        return [element async for element in self]


def _register_with_fastapi() -> None:
    """Lets a route without a response model return a paginated list. FastAPI knows only the built-in sequences."""
    encoders: Any = sys.modules.get("fastapi.encoders")
    by_type = getattr(encoders, "ENCODERS_BY_TYPE", {})
    by_type.setdefault(Pages, lambda pages: encoders.jsonable_encoder(list(pages)))
    by_type.setdefault(AsyncPages, _reject_unawaited)


def _reject_unawaited(pages: object) -> None:
    raise TypeError(f"{pages!r} was not awaited; write `return await …` in the route")
