"""Lets `unittest.mock` patch the clients and drivers, and build specifications from their classes."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Callable
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any, TypeVar

from ._native import advice_for_method
from ._near import missing

F = TypeVar("F", bound=Callable[..., Any])

_unmarked: list[Any] = []


def mark_awaitable(function: Callable[..., Any]) -> None:
    """Makes a mock of the function awaitable, although the function is no `async def`."""
    if sys.version_info >= (3, 12):
        inspect.markcoroutinefunction(function)
    else:
        _unmarked.append(function)
        apply_marks()


def awaitable(function: F) -> F:
    """`mark_awaitable` as a decorator."""
    mark_awaitable(function)
    return function


def apply_marks() -> None:
    """Before Python 3.12, the mark belongs to asyncio, which is slow to import. `unittest.mock` imports it."""
    mark = getattr(sys.modules.get("asyncio.coroutines"), "_is_coroutine", None)
    while mark is not None and _unmarked:
        _unmarked.pop()._is_coroutine = mark


class MarksOnInspection:
    """A class attribute that applies the marks when a mock reads the attributes of the class."""

    def __get__(self, _instance: object, _owner: type) -> None:
        apply_marks()


class Collection(property):
    """A client's property for a collection, such as `machines`. Each client keeps one, so that a patch lasts."""

    def __init__(self, create: Callable[[Any], Any]) -> None:
        super().__init__(create)
        self.__doc__ = create.__doc__
        self._create = create

    def __get__(self, client: Any, _owner: type | None = None) -> Any:
        apply_marks()
        if client is None:
            # `create_autospec` finds the collection's methods on this unconnected instance.
            return self._create(SimpleNamespace(_client=None))
        kept = vars(client)
        name = self._create.__name__
        return kept[name] if name in kept else kept.setdefault(name, self._create(client))

    def __set__(self, client: Any, collection: Any) -> None:
        vars(client)[self._create.__name__] = collection

    def __delete__(self, client: Any) -> None:
        vars(client).pop(self._create.__name__, None)


class Patchable:
    """Base class of the drivers. Their methods can be replaced, and any other assignment fails."""

    _apply_marks = MarksOnInspection()

    if not TYPE_CHECKING:  # Hidden so that type checkers report unknown attributes.

        def __getattr__(self, name: str) -> object:
            raise missing(self, name, lambda: advice_for_method("Driver", name))

        def __setattr__(self, name: str, value: object) -> None:
            if is_sdk_class(self) and not name.startswith("_") and not hasattr(type(self), name):
                raise AttributeError(
                    f"cannot set {name!r}: create a new {type(self).__name__} with the new setting or client"
                )
            apply_marks()
            super().__setattr__(name, value)


def is_sdk_class(instance: object) -> bool:
    """Returns `False` for a user's subclass, which may have attributes of its own."""
    return type(instance).__module__.startswith("palette_maas.")


def returns(function: object, *type_names: str) -> bool:
    """Returns whether the function's return annotation starts with one of the names."""
    return str(getattr(function, "__annotations__", {}).get("return")).startswith(type_names)
