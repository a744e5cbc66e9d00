"""Converts the options of the drivers' methods to the format of the native module."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from datetime import timedelta
from numbers import Real
from typing import Any

from . import errors
from ._native import ANY
from .lifecycle_types import (
    ClusterPreview,
    DeletionPreview,
    PoolsPreview,
    ProfilePreview,
    SavedPlan,
    ServicePreview,
)

_Preview = ClusterPreview | PoolsPreview | ProfilePreview | DeletionPreview | ServicePreview

Agreed = SavedPlan | _Preview | Mapping[str, Any] | str | os.PathLike[str]
"""An approved plan: a preview or its `agreement`, as an object or loaded from JSON, or the path of a saved file."""


def _milliseconds(name: str, value: float | timedelta) -> int:
    seconds = value.total_seconds() if isinstance(value, timedelta) else value
    if isinstance(seconds, bool) or not isinstance(seconds, (int, float, Real)) or not 0 < float(seconds) < 1e12:
        raise errors.InvalidInputError(f"`{name}`: expected a positive number of seconds or a timedelta, not {value!r}")
    return round(float(seconds) * 1000)


class _DefaultSeconds(int):
    """A default that can be told from the same number passed by the caller."""


_DEFAULT_INTERVAL = _DefaultSeconds(20)
_DEFAULT_TIMEOUT = _DefaultSeconds(24 * 3600)


def _watch_options(interval: float | timedelta, timeout: float | timedelta) -> dict[str, int]:
    return {
        "interval_ms": _milliseconds("interval", interval),
        "is_interval_fixed": not isinstance(interval, _DefaultSeconds),
        "timeout_ms": _milliseconds("timeout", timeout),
        "is_timeout_fixed": not isinstance(timeout, _DefaultSeconds),
    }


def _name_list(argument: str, names: Sequence[str] | None) -> object:
    if names is None:
        raise errors.InvalidInputError(f"`{argument}`: expected a list of names, not None; omit it to use the default")
    if isinstance(names, str):
        raise errors.InvalidInputError(f"`{argument}`: expected a list of names, such as [{names!r}]")
    return names if names is ANY else list(names)
