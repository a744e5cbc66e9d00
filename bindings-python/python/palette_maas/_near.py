""""Did you mean" suggestions for unknown attribute names."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from . import _native


def no_attribute(of: str, name: str, known: Iterable[str]) -> AttributeError:
    """Builds an `AttributeError` that suggests a similar name. Python's own suggestions only cover small typos."""
    import difflib

    near = difflib.get_close_matches(name, [it for it in known if not it.startswith("_")], n=1)
    hint = f"; did you mean {near[0]!r}?" if near and not name.startswith("_") else ""
    return attribute_error(f"{of} has no attribute {name!r}{hint}", name)


def missing(of: object, name: str, find_advice: Callable[[], str | None]) -> AttributeError:
    """Builds the `AttributeError` of an object whose methods can change servers, with one harmless hint at most."""
    cls = type(of)
    message = f"{cls.__name__!r} object has no attribute {name!r}"
    if name.startswith("_"):
        return attribute_error(message, name)
    if advice := find_advice():
        return attribute_error(f"{message}; {advice}", name)

    near = _native.suggest_by_spelling(name, [it for it in dir(cls) if not it.startswith("_")])
    if isinstance(of, _native.Model) and not (near or "").endswith(f"_{name}"):
        # A model has no disruptive method, so Python can correct the typo itself.
        return AttributeError(message, name=name, obj=of)
    return attribute_error(f"{message}; did you mean {near!r}?" if near else message, name)


def attribute_error(message: str, name: str) -> AttributeError:
    """Names no object, so that Python adds no suggestion of its own, such as `delete_node_pool`."""
    return AttributeError(message, name=name, obj=None)
