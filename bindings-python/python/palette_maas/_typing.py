"""Backports from Python 3.11's `typing`, for annotations that are evaluated at run time."""

import sys
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from typing_extensions import NotRequired as NotRequired
    from typing_extensions import Self as Self
    from typing_extensions import TypedDict as TypedDict
elif sys.version_info >= (3, 12):
    from typing import NotRequired, Self, TypedDict
else:
    try:
        # Before Python 3.12, pydantic accepts only this TypedDict.
        from typing_extensions import NotRequired, Self, TypedDict
    except ImportError:
        import typing
        from typing import TypedDict

        class _Unmarked:
            def __class_getitem__(cls, kind):
                return kind

        NotRequired = getattr(typing, "NotRequired", _Unmarked)
        Self = getattr(typing, "Self", typing.Any)
