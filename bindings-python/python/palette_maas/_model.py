"""The pure-Python part of the base class of the generated models."""

from __future__ import annotations

import typing
import warnings
from abc import ABCMeta
from collections.abc import Iterator, Mapping
from typing import Any

from . import _native
from ._near import missing
from ._summary import summarize

# The models that are a verdict, with the field that is their truth value.
VERDICTS = {"DeployCheck": "deployable", "Outcome": "done"}

if typing.TYPE_CHECKING:
    other_name = property
else:

    class other_name(property):  # noqa: N801
        """An alias for a field. Aliases are omitted when the fields are listed."""


class Model(_native.Model):
    """An immutable object from an API response.

    Read fields as attributes, as `model["name"]`, or with `dict(model)`. Models that have a key, such as a machine's
    `system_id`, can be used in sets. A model that is identified by name, such as a zone, equals its name and prints as
    its name.
    """

    __slots__ = ()

    def __repr__(self) -> str:
        return f"{type(self).__name__}({', '.join(self._shown())})"

    def _shown(self) -> list[str]:
        return summarize(self)

    def __str__(self) -> str:
        name = self._name()
        return repr(self) if name is None else name

    def __format__(self, spec: str) -> str:
        return format(str(self), spec)

    if not typing.TYPE_CHECKING:  # Hidden so that type checkers report unknown fields.

        @classmethod
        def from_dict(cls, fields: Mapping[str, Any]) -> Any:
            """Creates a model from a dict, such as the result of `to_dict()`."""
            model = super().from_dict(fields)
            for name, value in model.extra.items():
                if name not in model._names() and model._is_accessor(name) and getattr(model, name) != value:
                    message = f"{cls.__name__}.{name} is computed, so the given value is ignored; set the fields that `to_dict()` shows"
                    warnings.warn(message, stacklevel=2)
            return model

        def __getattr__(self, name: str) -> Any:
            raise missing(self, name, lambda: self._advice(name))

    def __getitem__(self, name: str) -> Any:
        if name in self._names() or self._is_accessor(name):
            return getattr(self, name)
        return self.extra[name]

    def _is_accessor(self, name: object) -> bool:
        return isinstance(name, str) and isinstance(getattr(type(self), name, None), property)

    def __bool__(self) -> bool:
        verdict = VERDICTS.get(type(self).__name__)
        return verdict is None or bool(self[verdict])

    def __contains__(self, name: object) -> bool:
        return name in self._names() or name in self.extra

    def __iter__(self) -> Iterator[Any]:
        return iter(self.keys())

    def __len__(self) -> int:
        return len(self.keys())

    def keys(self) -> list[str]:
        """Returns the names of all fields, including fields that this version of the package does not recognize."""
        return [*self._names(), *self.extra]

    def items(self) -> list[tuple[str, Any]]:
        """Names and values of all fields."""
        return [(name, self[name]) for name in self.keys()]

    def get(self, name: str, default: Any = None) -> Any:
        """Returns the value of the named field, or `default` if there is no such field."""
        return self[name] if name in self or self._is_accessor(name) else default

    @classmethod
    def __get_pydantic_core_schema__(cls, _source: Any, _handler: Any) -> Any:
        from . import _pydantic

        return _pydantic.of_object(cls, cls.from_dict, cls.to_dict)

    @classmethod
    def __get_pydantic_json_schema__(cls, _schema: Any, handler: Any) -> Any:
        from . import _pydantic

        fields = {name: it.fget for name, it in vars(cls).items() if type(it) is property}
        types = {name: (typing.get_type_hints(read)["return"], read.__doc__) for name, read in fields.items()}
        return _pydantic.described(cls, types, handler)


# So that `pandas.DataFrame(machines)` has a column for each field.
ABCMeta.register(Mapping, Model)
