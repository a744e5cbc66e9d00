"""The list that API calls return."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, TypeVar

from ._error import Error

T = TypeVar("T")
U = TypeVar("U")

_MAX_SHOWN_IN_FULL = 10
_SHOWN_OF_A_LONG_LIST = 5


class List(list[T], Sequence[T]):
    """The `list` of items that a list call returns.

    An item that cannot be decoded is omitted. `unreadable` has an error for each omitted item, with its position and
    the reason.
    """

    __module__ = "palette_maas"
    __slots__ = ("unreadable",)

    unreadable: list[Error]
    """One error for each item in the response that could not be decoded."""

    def __init__(self, items: Iterable[T] = (), unreadable: Iterable[Error] = ()) -> None:
        super().__init__(items)
        self.unreadable = list(unreadable)

    def __add__(self, other: Iterable[U], /) -> list[T | U]:
        return [*self, *other]

    def __repr__(self) -> str:
        shown = self if len(self) <= _MAX_SHOWN_IN_FULL else self[:_SHOWN_OF_A_LONG_LIST]
        parts = [repr(item) for item in shown]
        if len(shown) < len(self):
            parts.append(f"… {len(self)} in total")
        if self.unreadable:
            parts.append(f"… {len(self.unreadable)} unreadable")
        return f"[{', '.join(parts)}]"

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickles as a plain list of its items."""
        return list, (list(self),)

    @classmethod
    def __get_pydantic_core_schema__(cls, source: Any, handler: Any) -> Any:
        from . import _pydantic

        return _pydantic.of_list(source, handler)
