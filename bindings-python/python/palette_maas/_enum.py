"""The base class of the generated enums."""

from __future__ import annotations

import enum
from collections.abc import Iterator
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    # Fields and arguments have `Literal` types, which no enum member satisfies. Type checkers therefore see each member
    # as the string that it equals.
    class _Members(type):
        def __iter__(cls) -> Iterator[str]: ...
        def __len__(cls) -> int: ...

    class StrEnum(str, metaclass=_Members):
        """An enum whose members are strings."""

        __slots__ = ()

else:

    class StrEnum(str, enum.Enum):
        """An enum whose members are strings. Python has its own only from version 3.11."""

        __str__ = str.__str__
        __format__ = str.__format__
        __hash__ = str.__hash__
