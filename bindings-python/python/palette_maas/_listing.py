"""What `dir()` shows: the names that the documentation teaches. The other names still work."""

from __future__ import annotations

import sys
import typing
from collections.abc import Callable
from types import ModuleType

FORMER_TYPES = frozenset(
    [
        "Agreement",
        "ConditionSeen",
        "Look",
        "Lost",
        "MachineSeen",
        "NodeSeen",
        "Place",
        "RepairedServers",
        "SilentServer",
    ]
)


def module_dir(name: str) -> Callable[[], list[str]]:
    """Returns a module's `__dir__`, which omits former names and the module's own imports."""

    def listing() -> list[str]:
        members = vars(sys.modules[name])
        exported = members.get("__all__") or [key for key, value in members.items() if _is_defined_in(name, value)]
        loaded = [key for key, value in members.items() if _is_submodule(name, value)]
        return sorted(
            {key for key in (*exported, *loaded) if not key.startswith("_") or key.endswith("__")} - FORMER_TYPES
        )

    return listing


def instance_dir(instance: object) -> list[str]:
    """Lists the attributes of an object without the former names of its methods.

    A class still lists those names, because `unittest.mock` builds a spec from that list.
    """
    return [name for name in object.__dir__(instance) if not _is_former_method(getattr(type(instance), name, None))]


def _is_former_method(member: object) -> bool:
    return callable(member) and str(member.__doc__).startswith("The former name")


def _is_defined_in(module: str, value: object) -> bool:
    is_alias = typing.get_origin(value) is not None or value is str
    return is_alias or getattr(value, "__module__", None) == module


def _is_submodule(package: str, value: object) -> bool:
    return isinstance(value, ModuleType) and value.__name__.startswith(f"{package}.")
