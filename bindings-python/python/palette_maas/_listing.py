"""Limits `dir()` of a module to its public names."""

from __future__ import annotations

import sys
import typing
from collections.abc import Callable
from types import ModuleType


def module_dir(name: str) -> Callable[[], list[str]]:
    """Returns a module's `__dir__`, which omits the module's own imports."""

    def listing() -> list[str]:
        members = vars(sys.modules[name])
        exported = members.get("__all__") or [key for key, value in members.items() if _is_defined_in(name, value)]
        loaded = [key for key, value in members.items() if _is_submodule(name, value)]
        return sorted({key for key in (*exported, *loaded) if not key.startswith("_") or key.endswith("__")})

    return listing


def _is_defined_in(module: str, value: object) -> bool:
    is_alias = typing.get_origin(value) is not None or value is str
    return is_alias or getattr(value, "__module__", None) == module


def _is_submodule(package: str, value: object) -> bool:
    return isinstance(value, ModuleType) and value.__name__.startswith(f"{package}.")
