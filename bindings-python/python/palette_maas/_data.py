"""Dicts whose keys are also attributes."""

from __future__ import annotations

import copy
import difflib
import enum
import functools
import html
import json
import types
import typing
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, ClassVar, Literal, TypeVar, Union, cast, get_args, get_origin

from . import _html, _native
from ._help import Documentation, field_docs

if TYPE_CHECKING:
    from typing_extensions import dataclass_transform
else:

    def dataclass_transform(**_given):
        return lambda made: made


T = TypeVar("T")

_CONTAINERS = (dict, list)


@dataclass_transform(kw_only_default=True)
class Data(dict[str, Any]):
    """A dict whose keys are also attributes: `plan.steps` is the same as `plan["steps"]`.

    An omitted field returns its default. A field named after a Python keyword has a trailing underscore: `event.from_`.
    """

    __slots__ = ()

    _of: ClassVar[str]
    _defaults: ClassVar[dict[str, Any]]

    def __init_subclass__(cls, of: str | None = None, init: bool = True) -> None:
        # `init=False` only tells type checkers to keep the inherited constructor.
        cls._of = of or cls.__name__
        # A class attribute would shadow the value in the dict.
        cls._defaults = getattr(cls, "_defaults", {}) | {
            name: value for name, value in vars(cls).items() if not name.startswith("_") and not isinstance(value, METHODS)
        }
        for name in cls._defaults.keys() & vars(cls).keys():
            delattr(cls, name)
        cls.__doc__ = cast(Any, Documentation(vars(cls).get("__doc__")))

    @classmethod
    def _shaped(cls, fields: dict[str, Any]) -> Any:
        return shaped(cls, fields)

    if not TYPE_CHECKING:  # Hidden so that type checkers report unknown fields.

        def __init__(self, *given: Any, **fields: Any) -> None:
            super().__init__(*given)
            for name, value in fields.items():
                setattr(self, name, value)
            _native.check_expansion(self)
            for key, value in self.items():
                self[key] = shaped(_hints(type(self)).get(key, Any), value) if _has_plain_dict(value) else value

        def __getattr__(self, name: str) -> Any:
            key = name.removesuffix("_")
            if key in self:
                return self[key]
            if name not in self._defaults:
                known = ", ".join(_hints(type(self)))
                raise AttributeError(f"{type(self).__name__} has no field {name!r}; its fields are {known}", name=name, obj=self)
            value = shaped(_hints(type(self))[key], copy.deepcopy(self._defaults[name]))
            if isinstance(value, (dict, list)):
                self[key] = value  # Stored, so that changes to the default persist.
            return value

        def __missing__(self, key: str) -> Any:
            """Returns the default of an omitted field, or the value of a property, as the attribute does."""
            for name in (f"{key}", f"{key}_"):
                if name in self._defaults or isinstance(getattr(type(self), name, None), property):
                    return getattr(self, name)
            raise KeyError(key)

        def get(self, key: str, default: Any = None, /) -> Any:
            """Returns the field or property. An omitted field has its own default, unless you pass one."""
            if key in self or isinstance(getattr(type(self), f"{key}", None), property):
                return self[key]
            if default is not None:
                return default
            try:
                return self[key]
            except KeyError:
                return None

        def __setattr__(self, name: str, value: Any) -> None:
            if name.startswith("_"):
                object.__setattr__(self, name, value)
            elif hasattr(dict, name):
                raise AttributeError(f"{name!r} is a dict method; use {name}_ for the field", name=name, obj=self)
            elif name == "$file":  # From `PoolsDocument(**document)`.
                self[name] = value
            elif name.removesuffix("_") not in (known := _hints(type(self))):
                near = difflib.get_close_matches(name, known, n=1)
                hint = f"; did you mean {near[0]!r}?" if near else ""
                raise AttributeError(f"{type(self).__name__} has no field {name!r}{hint}", name=name, obj=None)
            else:
                self[name.removesuffix("_")] = value

    @classmethod
    def __get_pydantic_core_schema__(cls, _source: Any, _handler: Any) -> Any:
        from . import _pydantic

        def load(fields: dict[str, Any]) -> Any:
            if not _fits(cls, fields):
                raise ValueError(f"the fields do not match {cls.__name__}")
            return cls._shaped(fields)

        return _pydantic.of_object(cls, load, dict)

    @classmethod
    def __get_pydantic_json_schema__(cls, _schema: Any, handler: Any) -> Any:
        from . import _pydantic

        docs = {name.removesuffix("_"): doc for name, doc in field_docs(cls).items()}
        return _pydantic.described(cls, {name: (hint, docs.get(name)) for name, hint in _hints(cls).items()}, handler)

    def to_dict(self) -> dict[str, Any]:
        """Returns a copy of the fields as plain dicts and lists, which `json.dumps()` and `yaml.safe_dump()` accept."""
        return cast("dict[str, Any]", plain(self))

    def __dir__(self) -> list[str]:
        return [*super().__dir__(), *_hints(type(self))]

    def __repr__(self) -> str:
        return f"{type(self).__name__}({', '.join(f'{key}={value!r}' for key, value in _redact(dict(self)).items())})"

    def __str__(self) -> str:
        return _native.in_words(self._of, self) or repr(self)

    def __format__(self, spec: str) -> str:
        return format(str(self), spec)

    def _repr_html_(self) -> str | None:
        """Renders the value as HTML for Jupyter notebooks."""
        if self._of == "Plan":
            return _html.plan(cast(Any, self))
        words = _native.in_words(self._of, self)
        return words and f'<pre style="font-family: monospace">{html.escape(words)}</pre>'


METHODS = (types.FunctionType, classmethod, staticmethod, property, types.MemberDescriptorType)


def default(value: Any) -> Any:
    """Declares the default value of a field."""
    return value


@functools.cache
def _hints(cls: type[Data]) -> dict[str, Any]:
    """Returns the type of each field, keyed by its dict key."""
    hints = typing.get_type_hints(cls).items()
    return {name.removesuffix("_"): hint for name, hint in hints if not name.startswith("_")}


def shaped(hint: Any, value: Any, reuse_lists: bool = False) -> Any:
    """Recursively converts the dicts in `value` to the classes that the type hint names."""
    return _converter(hint, reuse_lists)(value) if isinstance(value, _CONTAINERS) else value


@functools.cache
def _converter(hint: Any, reuse_lists: bool) -> Callable[[Any], Any]:
    """Interprets a type hint once, and returns the function that converts a dict or a list of that type."""
    origin, arguments = get_origin(hint), get_args(hint)
    if origin in (Union, types.UnionType):
        is_plain = all(_converter(option, reuse_lists) is _unchanged for option in arguments)
        return _unchanged if is_plain else _union_converter(arguments, reuse_lists)
    if origin is list:
        return _list_converter(arguments[0], reuse_lists)
    if origin is dict:
        return lambda value: {key: shaped(arguments[1], it) for key, it in value.items()} if isinstance(value, dict) else value
    if _is_data(hint):
        return _data_converter(hint, reuse_lists)
    return _unchanged


def _unchanged(value: Any) -> Any:
    return value


def _list_converter(element_hint: Any, reuse_lists: bool) -> Callable[[Any], Any]:
    convert_element = _converter(element_hint, reuse_lists)
    if reuse_lists and convert_element is _unchanged:
        return _unchanged

    def convert(value: Any) -> Any:
        if not isinstance(value, list):
            return value
        elements = value if reuse_lists else list(value)
        for index, element in enumerate(elements):
            if isinstance(element, _CONTAINERS):
                elements[index] = convert_element(element)
        return elements

    return convert


def _data_converter(cls: type[Data], reuse_lists: bool) -> Callable[[Any], Any]:
    def convert(fields: Any) -> Any:
        if not isinstance(fields, dict):
            return fields
        made: dict[str, Any] = dict.__new__(cls)
        dict.update(made, fields)
        for key, convert_field in _field_converters(cls, reuse_lists):
            if key in fields and isinstance(value := fields[key], _CONTAINERS):
                made[key] = convert_field(value)
        return made

    return convert


@functools.cache
def _field_converters(cls: type[Data], reuse_lists: bool) -> list[tuple[str, Callable[[Any], Any]]]:
    """Omits the fields that need no conversion, which most are."""
    converters = ((key, _converter(hint, reuse_lists)) for key, hint in _hints(cls).items())
    return [(key, convert) for key, convert in converters if convert is not _unchanged]


def _union_converter(options: tuple[Any, ...], reuse_lists: bool) -> Callable[[Any], Any]:
    """Remembers the option that each combination of tags selects."""
    known: dict[str, tuple[Any, ...]] = {}
    for option in filter(_is_data, options):
        known |= {key: known.get(key, ()) + literals for key, literals in _tags(option).items()}
    selected: dict[object, Callable[[Any], Any]] = {}

    def convert(value: Any) -> Any:
        tags: object = list
        if isinstance(value, dict):
            tags = tuple([(key, value[key] if value[key] in known[key] else ...) for key in known if key in value])
        if tags not in selected:
            selected[tags] = _converter(next((option for option in options if _fits(option, value)), Any), reuse_lists)
        return selected[tags](value)

    return convert


def plain(value: Any) -> Any:
    """Returns a deep copy of `value` in which every `Data` object is a plain dict."""
    if isinstance(value, dict):
        return {key: plain(element) for key, element in value.items()}
    if isinstance(value, enum.Enum):
        return value.value
    return [plain(element) for element in value] if isinstance(value, list) else value


@functools.cache
def _sensitive_fields() -> frozenset[str]:
    return frozenset(json.loads(_native.call_engine("sensitive_fields", {})))


def _redact(value: Any, key: object = None) -> Any:
    """Returns a copy for `repr`, without user data and other values that may be secret."""
    if isinstance(value, list):
        return [_redact(element) for element in value]
    if key in _sensitive_fields() and value:
        return "***"
    if isinstance(value, dict) and not isinstance(value, Data):
        return {name: _redact(element, name) for name, element in value.items()}
    return value


def _has_plain_dict(value: Any) -> bool:
    return type(value) is dict or isinstance(value, list) and any(type(element) is dict for element in value)


def _is_data(hint: Any) -> bool:
    return isinstance(hint, type) and issubclass(hint, Data)


def _fits(option: Any, value: Any) -> bool:
    if isinstance(value, list):
        return get_origin(option) is list
    if not isinstance(value, dict):
        return False
    if not _is_data(option):
        return get_origin(option) is dict
    return all(value[key] in known for key, known in _tags(option).items() if key in value)


@functools.cache
def _tags(cls: type[Data]) -> dict[str, tuple[Any, ...]]:
    """Returns the values of the fields that tell the classes of a union apart."""
    return {key: get_args(hint) for key, hint in _hints(cls).items() if get_origin(hint) is Literal}


def given(kind: type[T], value: Any) -> T:
    """Converts a result from the native module to the type `kind`. The caller must not use `value` afterwards.

    The result reuses the lists of `value`, so that each element is freed as soon as it is converted. Otherwise the
    garbage collector would repeatedly traverse two copies of a long plan.
    """
    return cast(T, shaped(kind, value, reuse_lists=True))


def resolve(names: dict[str, Any]) -> None:
    """Replaces the quoted class names in a module's union types with the classes.

    Code that reads the annotations from another module cannot resolve the quoted names.
    """
    unions = {name: value for name, value in names.items() if get_origin(value) is Union}
    names |= typing.get_type_hints(type("Unions", (), {"__annotations__": unions}), names)
