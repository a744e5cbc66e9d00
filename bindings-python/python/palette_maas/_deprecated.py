"""A decorator that makes editors show a name as deprecated. It gives no warning at run time."""

from collections.abc import Callable
from typing import TYPE_CHECKING, TypeVar

__all__ = ["deprecated"]

T = TypeVar("T")

if TYPE_CHECKING:
    from typing_extensions import deprecated
else:

    def deprecated(message: str) -> Callable[[T], T]:
        def mark(function: T) -> T:
            # The attribute of PEP 702. Hints and the reference omit the names that have it.
            function.__deprecated__ = message
            return function

        return mark
