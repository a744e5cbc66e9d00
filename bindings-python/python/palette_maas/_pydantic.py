"""Support for pydantic and FastAPI. This module is imported only when pydantic requests a schema."""

from __future__ import annotations

import typing
from collections.abc import Callable, Mapping
from typing import Annotated, Any

from pydantic import Field, GetCoreSchemaHandler, GetJsonSchemaHandler, TypeAdapter
from pydantic.json_schema import JsonSchemaValue
from pydantic_core import core_schema

from . import errors
from ._list import List
from ._typing import TypedDict


def of_object(cls: type[Any], load: Callable[[Any], Any], dump: Callable[[Any], Any]) -> core_schema.CoreSchema:
    """Builds a schema that accepts an instance of `cls`, or a dict passed to `load`, and serializes with `dump`."""

    def taken(value: Any) -> Any:
        if isinstance(value, cls):
            return value
        if not isinstance(value, Mapping):
            raise ValueError(f"expected {cls.__name__} or a dict of its fields, not {type(value).__name__}")
        try:
            return load(value)
        except errors.Error as error:
            raise ValueError(str(error)) from error

    return core_schema.no_info_plain_validator_function(
        taken,
        ref=f"{cls.__module__}.{cls.__qualname__}:{id(cls)}",
        serialization=core_schema.plain_serializer_function_ser_schema(dump),
    )


def described(cls: type[Any], fields: Mapping[str, tuple[Any, str | None]], handler: GetJsonSchemaHandler) -> JsonSchemaValue:
    """Builds the JSON Schema of an object from the types and descriptions of its fields."""
    hints: dict[str, Any] = {name: Annotated[hint, Field(description=doc)] for name, (hint, doc) in fields.items()}
    # Output has every field. Input may omit fields.
    shape = TypedDict(f"{cls.__name__}Fields", hints, total=handler.mode == "serialization")  # type: ignore[misc]
    schema = handler.resolve_ref_schema(handler(TypeAdapter(shape).core_schema))
    return {**schema, "title": cls.__name__, "description": (cls.__doc__ or "").partition("\n\n")[0]}


def of_list(source: Any, handler: GetCoreSchemaHandler) -> core_schema.CoreSchema:
    """Builds a schema that keeps a `List` unchanged and converts other input to a plain list."""
    elements = core_schema.list_schema(handler.generate_schema((typing.get_args(source) or (Any,))[0]))

    def taken(value: Any, check: core_schema.ValidatorFunctionWrapHandler) -> Any:
        checked = check(value)
        return value if isinstance(value, List) else checked

    def written(value: Any, write: core_schema.SerializerFunctionWrapHandler) -> Any:
        return write(list(value))

    serialization = core_schema.wrap_serializer_function_ser_schema(written, schema=elements)
    return core_schema.no_info_wrap_validator_function(taken, elements, serialization=serialization)


def of_secret(cls: type[Any]) -> core_schema.CoreSchema:
    """Builds a schema that accepts a `Secret` unchanged and masks it when serializing."""
    return core_schema.is_instance_schema(cls, serialization=core_schema.to_string_ser_schema())
