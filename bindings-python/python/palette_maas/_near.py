""""Did you mean" suggestions for unknown attribute names."""

from __future__ import annotations

from collections.abc import Iterable


def no_attribute(of: str, name: str, known: Iterable[str]) -> AttributeError:
    """Builds an `AttributeError` that suggests a similar name. Python's own suggestions only cover small typos."""
    import difflib

    near = difflib.get_close_matches(name, [it for it in known if not it.startswith("_")], n=1)
    return AttributeError(f"{of} has no attribute {name!r}" + (f"; did you mean {near[0]!r}?" if near and not name.startswith("_") else ""))
