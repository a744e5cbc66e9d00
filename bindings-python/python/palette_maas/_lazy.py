"""Lazy imports: a package's modules are imported when one of their names is first used."""

from __future__ import annotations

import importlib
import sys
from typing import Any, Callable, Literal, get_origin

from . import errors
from ._near import no_attribute


def lazy(package: str, files: dict[str, list[str]]) -> tuple[Callable[[str], Any], Callable[[], list[str]]]:
    """Returns `__getattr__` and `__dir__` for a lazy package. `files` maps each module to the names it exports."""
    places = {name: file for file, names in files.items() for name in names}

    def __getattr__(name: str) -> Any:
        module = sys.modules[package]
        if name not in places:
            raise no_attribute(f"module {package!r}", name, [*places, *dir(errors)])
        value = getattr(importlib.import_module(f"{package}.{places[name]}"), name)
        if get_origin(value) is Literal:
            _add_enum_members(name, value)
        setattr(module, name, value)
        return value

    return __getattr__, lambda: sorted(places)


def _add_enum_members(name: str, alias: object) -> None:
    """Makes `palette.ClusterState.DELETING` work, although that name is a type alias and the enum is in `enums`."""
    from . import enums

    vars(alias).update(getattr(getattr(enums, name, None), "__members__", {}))
