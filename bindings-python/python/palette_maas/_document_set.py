"""`DocumentSet`: documents that are planned and applied together."""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, cast, overload

from . import _native, errors
from ._calls import checked
from ._data import given
from ._documents import ClusterDocument, GatewayDocument, PoolsDocument, ProfileDocument, _Document, _written
from ._warning import warn
from .lifecycle_types import SetCheck, SetPreview

AnyDocument = ClusterDocument | GatewayDocument | PoolsDocument | ProfileDocument

Source = str | os.PathLike[str] | Mapping[str, Any]
"""The path of a file or directory, or a document."""

SetPlan = SetPreview | Mapping[str, Any] | Sequence[Mapping[str, Any]] | str | os.PathLike[str]
"""An approved plan for a set: its preview, the path of a saved file, or the loaded JSON of such a file."""

_CLASSES: dict[str, type[AnyDocument]] = {
    "cluster": ClusterDocument,
    "gateway": GatewayDocument,
    "pools": PoolsDocument,
    "profile": ProfileDocument,
}


class DocumentSet(Sequence[AnyDocument]):
    """Cluster profiles, gateways, clusters and machine pools that are planned and applied together.

    The documents are applied in that order, and deleted in the opposite order. A free machine counts for only one of
    them, and nothing is changed unless all of them can start. Pass the set to a driver's `check()`, `preview()`,
    `apply()`, `preview_delete()` or `delete()`. A set of machine pools needs only a `PoolDriver`.

    ```python
    from palette_maas.pools import DocumentSet, PoolDriver

    driver = PoolDriver.from_env()
    documents = DocumentSet.read("pools.yaml")
    plan = driver.preview(documents)
    print(plan)
    driver.apply(documents, plan=plan).result()
    ```
    """

    __slots__ = ("_documents", "_unused_patterns")

    def __init__(self, documents: Iterable[Mapping[str, Any]] = ()) -> None:
        """Creates a set from documents or dicts. Documents of one kind keep their order.

        Raises:
            InvalidInputError: A document is invalid, or two documents describe the same resource.
        """
        if isinstance(documents, str | Mapping) or not isinstance(documents, Iterable):
            raise errors.InvalidInputError(
                f"`documents`: expected a list of documents, not {type(documents).__name__}; "
                "read files and directories with DocumentSet.read()"
            )

        unordered = list(documents)
        order = _call("order_documents", documents=[_written(document) for document in unordered])
        self._documents = tuple(_to_document(entry["kind"], unordered[entry["index"]]) for entry in order)
        self._unused_patterns: list[str] = []

    @classmethod
    @checked
    def read(
        cls, *sources: Source | Iterable[Source], recursive: bool = False, exclude: str | Sequence[str] = ()
    ) -> DocumentSet:
        """Reads files, and the `*.yaml`, `*.yml` and `*.json` files of directories. A file can have several documents.

        In a directory, files of other kinds are skipped, such as Kubernetes manifests, Helm values and saved plans. So
        are empty files, and files that a document names.

        Args:
            sources: Paths, documents, or lists of them.
            recursive: Read subdirectories too. A link to a directory is not followed, and gives a warning.
            exclude: Glob patterns of files and subdirectories to skip, such as `*.sops.yaml` or `vendor/**`. A pattern
                that matches nothing gives a warning, and the set cannot be deleted.

        Raises:
            InvalidInputError: A path cannot be read, a directory has no documents, a document is invalid, or two
                documents describe the same resource. The message lists the problems of all documents.
        """
        flattened = list(_flatten(sources))
        if not flattened:
            raise errors.InvalidInputError("`sources`: expected at least one file, directory or document")

        paths = [os.fspath(source) for source in flattened if not isinstance(source, Mapping)]
        patterns = [exclude] if isinstance(exclude, str) else list(exclude)
        read = _call("read_documents", paths=paths, recursive=recursive, exclude=patterns)
        for warning in read["warnings"]:
            warn(warning)

        documents: list[Mapping[str, Any]] = [
            _CLASSES[entry["kind"]]._from_source(entry["fields"], entry["text"], entry["file"], entry["warnings"])
            for entry in read["documents"]
        ]
        result = cls(documents + [source for source in flattened if isinstance(source, Mapping)])
        result._unused_patterns = read["unused_patterns"]
        return result

    def check_offline(self) -> SetCheck:
        """Validates each document and the files that it names. Needs no server, credential or secret."""
        return given(SetCheck, _call("check_offline", documents=[_written(document) for document in self]))

    @overload
    def __getitem__(self, index: int) -> AnyDocument: ...

    @overload
    def __getitem__(self, index: slice) -> DocumentSet: ...

    def __getitem__(self, index: int | slice) -> AnyDocument | DocumentSet:
        return DocumentSet(self._documents[index]) if isinstance(index, slice) else self._documents[index]

    def __len__(self) -> int:
        return len(self._documents)

    def __repr__(self) -> str:
        names = ", ".join(f"{type(document).__name__} {document.name!r}" for document in self)
        return f"<DocumentSet [{names}]>"


def _call(name: str, **arguments: object) -> Any:
    return json.loads(_native.call_engine(name, arguments))


def _flatten(sources: Iterable[object]) -> Iterator[Source]:
    for source in sources:
        if isinstance(source, str | os.PathLike | Mapping):
            yield source
        elif isinstance(source, Iterable) and not isinstance(source, bytes):
            yield from _flatten(source)
        else:
            raise errors.InvalidInputError(f"`sources`: expected a path or a document, not {type(source).__name__}")


def _to_document(kind: str, fields: Mapping[str, Any]) -> AnyDocument:
    return cast(AnyDocument, fields) if isinstance(fields, _Document) else _CLASSES[kind].from_dict(fields)


def _set_argument(documents: DocumentSet) -> object:
    """Returns a set in the format of the native module."""
    return {"documents": [_written(document) for document in documents], "unused_patterns": documents._unused_patterns}
