"""The cluster, gateway, machine pools and profile documents, and their form as arguments of the native module."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any, cast

from . import _native, errors, lifecycle_types
from ._data import given, plain
from ._typing import Self
from .lifecycle_types import Problem

_MAX_FILE_BYTES = 32 * 1024 * 1024


def _without_source(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if name != "$file"}


class _Document:
    """Base class of the cluster, gateway and machine pool documents."""

    __slots__ = ()

    _schema: str

    @classmethod
    def read(cls, path: str | os.PathLike[str]) -> Self:
        """Reads the document from a YAML or JSON file.

        Raises:
            InvalidInputError: The document is invalid. The message gives every problem with its line number, and
                `details["problems"]` lists them individually.
        """
        file = os.fspath(path)
        with Path(path).open("rb") as stream:
            # One byte more than the limit lets the native code report an oversized file.
            content = stream.read(_MAX_FILE_BYTES + 1)
        return cls.parse(_native.document_text(content, file), file=file)

    @classmethod
    def parse(cls, text: str, *, file: str = "document") -> Self:
        """Parses the document from YAML or JSON text.

        `file` is the file name to show in error messages. Raises the same errors as `read()`.
        """
        read = _native.read_document(cls.__name__, text, file)
        return cls._from_source(read["document"], text, file, read["warnings"])

    @classmethod
    def _from_source(cls, fields: Mapping[str, Any], text: str, file: str, warnings: object) -> Self:
        document: Any = cls._shaped(fields)  # type: ignore[attr-defined]
        document._text, document._file, document._warnings = text, file, given(list[Problem], warnings)
        return cast("Self", document)

    @classmethod
    def from_dict(cls, fields: Mapping[str, Any]) -> Self:
        """Builds a document from a dict, such as the result of `yaml.safe_load()`.

        The fields are not validated here. Call `validate()`, or the driver's `check()`.
        """
        copy = dict(fields)
        _native.check_expansion(copy)
        return cast("Self", cls._shaped(copy))  # type: ignore[attr-defined]

    def __eq__(self, other: object) -> bool:
        """Compares the fields, except for the path of the file that the document was read from."""
        if not isinstance(other, dict):
            return NotImplemented
        return _without_source(cast("dict[str, Any]", self)) == _without_source(other)

    def __ne__(self, other: object) -> bool:
        is_equal = self.__eq__(other)
        return is_equal if is_equal is NotImplemented else not is_equal

    def validate(self) -> None:
        """Validates the fields without a server, as `read()` does. Line numbers refer to the text of `to_yaml()`."""
        self.parse(self.to_yaml())

    def to_dict(self) -> dict[str, Any]:
        """Returns a copy of the fields as plain dicts and lists, which `yaml.safe_dump()` and `from_dict()` accept."""
        return cast("dict[str, Any]", plain(self))

    def to_yaml(self) -> str:
        """Serializes the document to YAML. Comments in the original file are not preserved."""
        return _native.write_document(type(self).__name__, self)

    @classmethod
    def schema_path(cls) -> Path:
        """Returns the path of the document's JSON Schema.

        Use it to get validation in your editor: `# yaml-language-server: $schema=PATH`.
        """
        return Path(__file__).with_name("schemas") / cls._schema

    @property
    def warnings(self) -> list[Problem]:
        """Warnings that were found when the document was parsed."""
        return getattr(self, "_warnings", [])


class ClusterDocument(_Document, lifecycle_types.ClusterDocument, of="ClusterDocument", init=False):
    """The desired state of a Kubernetes cluster, usually read from `cluster.yaml`.

    The document sets the control plane, the worker pools and the MAAS machines that they need. Pass it to a `Driver` to
    check, preview or apply it. You can edit its fields in code; errors still refer to the lines of the original file.
    See `examples/cluster.yaml` for a commented example.

    ```python
    from palette_maas.driver import ClusterDocument

    document = ClusterDocument.read("cluster.yaml")
    document.workers[0].size += 1
    print(document.to_yaml())
    ```
    """

    __slots__ = ("_text", "_file", "_warnings")

    _schema = "cluster-document.json"


class GatewayDocument(_Document, lifecycle_types.GatewayDocument, of="GatewayDocument", init=False):
    """The desired state of a Palette private cloud gateway (PCG), usually read from `gateway.yaml`.

    The document contains no secrets, only the names of the environment variables or files that hold them. Pass it to
    `Driver.check()` or `Driver.apply()`. `Driver.gateway_wizard()` builds a document interactively. See
    `examples/gateway.yaml` for a commented example.

    ```python
    from palette_maas.driver import Driver, GatewayDocument

    gateway = GatewayDocument.read("gateway.yaml")
    print(gateway.name, gateway.size)
    print(Driver.from_env().check(gateway))
    ```
    """

    __slots__ = ("_text", "_file", "_warnings")

    _schema = "gateway-document.json"


class ProfileDocument(_Document, lifecycle_types.ProfileDocument, of="ProfileDocument", init=False):
    """One version of a Palette cluster profile, usually read from `profile.yaml`.

    Pass it to a `Driver` to check, preview, apply or delete that version. See `examples/profile.yaml` for a commented
    example.
    """

    __slots__ = ("_text", "_file", "_warnings")

    _schema = "profile-document.json"


class PoolsDocument(_Document, lifecycle_types.PoolsDocument, of="PoolsDocument", init=False):
    """The desired state of a named set of machine pools, usually read from `pools.yaml`.

    Each pool has a size, allocation constraints, an image and a rolling update strategy. Pass the document to a
    `PoolDriver` to check, preview or apply it. See `examples/pools.yaml` for a commented example.

    ```python
    from palette_maas.pools import PoolDriver, PoolsDocument

    document = PoolsDocument.read("pools.yaml")
    document.pools[1].size = 3
    print(PoolDriver.from_env().preview(document))
    ```
    """

    __slots__ = ("_text", "_file", "_warnings")

    _schema = "pools-document.json"


Document = ClusterDocument | Mapping[str, Any]
Gateway = GatewayDocument | Mapping[str, Any]


def _kind(document: object) -> str:
    """Returns the kind that the native code gives an argument, which decides the type of the result."""
    if not isinstance(document, Mapping):
        return "cluster"
    return cast(str, json.loads(_native.call_engine("kind_of", {"document": _written(document)})))


def _target(target: str | Document | _native.Model) -> object:
    """Returns the native argument for a name, a document, a listed object or a result."""
    if isinstance(target, Mapping):
        return _written(target)
    if not isinstance(target, str) or not target:
        raise errors.InvalidInputError(f"`cluster`: expected a cluster name or document, not {target!r}")
    return target


def _written(document: Document | Gateway) -> dict[str, Any]:
    """Returns the fields and the type of an object. A document also has its source, for the positions in errors."""
    if not isinstance(document, Mapping):
        raise errors.InvalidInputError(
            f"`document`: expected a ClusterDocument or a dict, not {type(document).__name__}; "
            "read a file with ClusterDocument.read(), or a directory with DocumentSet.read()"
        )

    own_types = (base.__name__ for base in type(document).__mro__ if base.__module__.startswith("palette_maas."))
    argument = {"fields": document, "type": next(own_types, None)}
    if isinstance(document, _Document):
        argument.update(text=getattr(document, "_text", None), file=getattr(document, "_file", None))
    return argument
