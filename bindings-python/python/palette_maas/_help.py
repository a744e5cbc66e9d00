"""Adds field documentation to `help()` for dict-based classes."""

from __future__ import annotations

import ast
import functools
import inspect
import sys
from typing import Any


class Documentation:
    """A docstring that is built on access and lists the fields, which `help()` cannot find in a dict."""

    __slots__ = ("_text",)

    def __init__(self, text: str | None) -> None:
        self._text = inspect.cleandoc(text or "")

    def __get__(self, _instance: object, cls: Any) -> str:
        docs, lines = field_docs(cls), []
        for base in reversed(cls.__mro__):
            for name, kind in inspect.get_annotations(base).items():
                if not name.startswith("_"):
                    default = f" = {cls._defaults[name]!r}" if name in cls._defaults else ""
                    lines += [f"    {name}: {kind}{default}", *(f"        {line.strip()}" for line in docs.get(name, "").splitlines())]
        return "\n".join([self._text, "", "Fields:", *lines] if lines else [self._text]).strip()


@functools.cache
def field_docs(cls: Any) -> dict[str, str]:
    """Reads each field's docstring from the source code. Returns an empty dict if the source is unavailable."""
    docs: dict[str, str] = {}
    for base in reversed(cls.__mro__[:-2]):
        members = _classes(base.__module__).get(base.__name__, [])
        for field, doc in zip(members, members[1:]):
            if isinstance(field, ast.AnnAssign) and isinstance(field.target, ast.Name) and isinstance(doc, ast.Expr):
                docs[field.target.id] = str(getattr(doc.value, "value", ""))
    return docs


@functools.cache
def _classes(module: str) -> dict[str, list[ast.stmt]]:
    try:
        source = ast.parse(inspect.getsource(sys.modules[module]))
    except (KeyError, OSError, TypeError):
        return {}
    return {it.name: it.body for it in source.body if isinstance(it, ast.ClassDef)}
