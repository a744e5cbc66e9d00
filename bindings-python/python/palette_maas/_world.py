"""The result of `observe()`: a dict that has `to_dict()`, and that YAML libraries write as a plain one."""

from __future__ import annotations

import functools
import importlib
from typing import Any, cast

from ._data import plain
from ._typing import Self


class WorldDict(dict[str, Any]):
    """A `World` with the `to_dict()` of other results. A `TypedDict` cannot have methods."""

    def __new__(cls, *_given: object, **_fields: object) -> Self:
        """Also runs when a world is unpickled in another process."""
        _register_with_yaml_libraries()
        return super().__new__(cls)

    def to_dict(self) -> dict[str, Any]:
        """Returns a copy that consists of plain dicts and lists."""
        return cast("dict[str, Any]", plain(self))


@functools.cache
def _register_with_yaml_libraries() -> None:
    """PyYAML and ruamel.yaml look up a value's exact type, so they would refuse a subclass of `dict`."""
    for library in ("yaml", "ruamel.yaml"):
        try:
            pending = [importlib.import_module(f"{library}.representer").BaseRepresenter]
        except ImportError:
            continue

        # A dumper has its own table once a type has been added to it.
        while pending:
            dumper = pending.pop()
            pending += dumper.__subclasses__()
            represent_dict = vars(dumper).get("yaml_representers", {}).get(dict)
            if represent_dict is not None:
                dumper.add_representer(WorldDict, represent_dict)
