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
    Risk,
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


def _limits(
    timeout: float | timedelta | None = None,
    plan: object = ANY,
    max_lost: int | str = ANY,
    ignore_windows: bool = False,
    allow: Sequence[Risk] = (),
) -> dict[str, Any]:
    """Builds the timeout and approval limits of one operation, in the format of the native module."""
    timeout_ms = None if timeout is None else _milliseconds("timeout", timeout)
    return {
        "timeout_ms": timeout_ms,
        "plan": plan,
        "max_lost": max_lost,
        "ignore_windows": ignore_windows,
        "allow": _name_list("allow", allow),
    }


def _with_options(arguments: object, allow: Sequence[Risk] = (), **options: bool) -> object:
    """Adds the options of a run to the arguments of a query."""
    return {"run_options": {"allow": _name_list("allow", allow), **options}, "arguments": arguments}


class _All(tuple[str, ...]):
    """The default of a selection. Any other empty sequence selects nothing."""


_ALL = _All()


def _name_list(argument: str, names: Sequence[str] | None) -> list[str]:
    if names is None:
        raise errors.InvalidInputError(f"`{argument}`: expected a list of names, not None; omit it to use the default")
    if isinstance(names, str):
        raise errors.InvalidInputError(f"`{argument}`: expected a list of names, such as [{names!r}]")
    return list(names)


def _service(
    tests: Sequence[str],
    parameters: Mapping[str, Mapping[str, str]] | None,
    pools: Sequence[str],
    machines: Sequence[str],
    max_parallel: int,
    between: float | timedelta,
    older_than: float | timedelta | None,
    allow_power_cut: bool,
) -> dict[str, Any]:
    names = {"tests": tests, "pools": pools, "machines": machines}
    return {
        **{name: _name_list(name, value) for name, value in names.items() if value is not _ALL},
        "parameters": {script: dict(values) for script, values in (parameters or {}).items()},
        "max_parallel": max_parallel,
        "between_s": _milliseconds("between", between) // 1000 if between else 0,
        "older_than_s": None if older_than is None else _milliseconds("older_than", older_than) // 1000,
        "allow_power_cut": allow_power_cut,
    }


def _repair(
    machines: Sequence[str], allowed: Mapping[str, Any] | None, watch: bool, allow_power_cut: bool
) -> dict[str, Any]:
    names = _name_list("machines", machines)
    return {"machines": names, "allowed": allowed, "watch": watch, "allow_power_cut": allow_power_cut}


def _replace(nodes: Sequence[str], pool: str | None, keep_out: str | None) -> dict[str, Any]:
    return {"nodes": _name_list("nodes", nodes), "pool": pool, "keep_out": keep_out}


def _machines(machine: str | None, zone: str | None, tag: str | None) -> dict[str, str]:
    meant = {name: value for name, value in (("machine", machine), ("zone", zone), ("tag", tag)) if value is not None}
    if len(meant) != 1:
        raise errors.InvalidInputError("pass exactly one of a hostname, `zone=` and `tag=`")
    return meant
