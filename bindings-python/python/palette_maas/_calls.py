"""Base classes and argument checks for the generated API classes."""

from __future__ import annotations

import functools
import inspect
from contextlib import suppress
from types import TracebackType
from typing import TYPE_CHECKING, Any, Callable, ClassVar, NoReturn, Protocol, TypeVar, cast

from . import _native, errors
from ._mocking import MarksOnInspection, mark_awaitable, returns
from ._near import missing

F = TypeVar("F", bound=Callable[..., Any])


def checked(method: F) -> F:
    """Decorator that rejects unknown keyword arguments and suggests the closest valid name."""
    return cast(F, _checking(method))


class Decorator(Protocol):
    """A decorator that preserves the method's type."""

    def __call__(self, method: F, /) -> F: ...


def decisive(*names: str, unless: str | None = None) -> Decorator:
    """Like `checked`, but also rejects an explicit `None` for the arguments that select the server.

    Such a `None` usually comes from an unset variable, and would silently fall back to the environment. `None` is
    accepted if the argument named by `unless` has a value.
    """

    def refusing_none(method: F) -> F:
        return cast(F, _checking(method, names, unless))

    return refusing_none


def _checking(method: Callable[..., Any], decisive: tuple[str, ...] = (), unless: str | None = None) -> Callable[..., Any]:
    code = method.__code__
    known = code.co_varnames[: code.co_argcount + code.co_kwonlyargcount]
    names = frozenset(known)

    @functools.wraps(method)
    def refusing(*arguments: Any, **named: Any) -> Any:
        try:
            if not names.issuperset(named):
                unknown = next(name for name in named if name not in names)
                _native.unknown(unknown, [name for name in known if name not in ("self", "cls")], method.__qualname__)
            if decisive:
                _refuse_unset(decisive, {**dict(zip(known, arguments)), **named}, unless)
            return method(*arguments, **named)
        except BaseException as error:
            # Error reporters show local variables and detect secrets only by name, so clear the arguments.
            if error.__traceback__ and error.__traceback__.tb_next is None:
                _suggest_other_method(error, arguments, method.__name__)
                _explain_replacement(error, method)
                _suggest_keywords(error, len(arguments), method)
            arguments, named = (), {}
            _clear_locals(error.__traceback__)
            raise

    if inspect.iscoroutinefunction(method) or returns(method, "AsyncPages["):
        mark_awaitable(refusing)
    return refusing


def keyed(*calls: str) -> Decorator:
    """Like `checked`, for methods that return a handle. If the key is omitted, the error shows the correct call."""

    def explaining(method: F) -> F:
        accessor = checked(method)
        keys = ", ".join(method.__code__.co_varnames[1 : method.__code__.co_argcount])
        for call in calls:
            setattr(accessor, call, functools.partial(_without_keys, f"client.{method.__name__}({keys}).{call}(…)"))
        return accessor

    return explaining


def _without_keys(line: str, *_arguments: object, **_named: object) -> NoReturn:
    raise AttributeError(f"missing ID; use {line}")


def _suggest_other_method(error: BaseException, arguments: tuple[Any, ...], call: str) -> None:
    """Adds the correct call to the error if the arguments fit another method, as in `machines.deploy("p77gwg")`."""
    if isinstance(error, (TypeError, errors.InvalidInputError)) and arguments and isinstance(arguments[0], Calls):
        line = arguments[0]._client.elsewhere(type(arguments[0]).__name__, call)
        if line:
            error.args = (f"{error}; for a single object, use {line}",)


def _explain_replacement(error: BaseException, method: Callable[..., Any]) -> None:
    """Python itself reports a missing argument. Adding just that argument would reset all other settings."""
    if isinstance(error, TypeError) and _is_of_palette(method) and (hint := _native.replacement_hint(method.__qualname__)):
        error.args = (f"{error}; {hint}",)


def _suggest_keywords(error: BaseException, positional_count: int, method: Callable[..., Any]) -> None:
    code = method.__code__
    keywords = code.co_varnames[code.co_argcount :][: code.co_kwonlyargcount]
    options = [f"`{name}=`" for name in keywords if name not in ("timeout", "extra")]
    if isinstance(error, TypeError) and positional_count > code.co_argcount and options and _is_of_palette(method):
        error.args = (f"{error}; pass options by keyword, such as {', '.join(options[:3])}",)


def _is_of_palette(member: object) -> bool:
    return member.__module__.startswith("palette_maas.palette.")


def _clear_locals(traceback: TracebackType | None) -> None:
    """Clears the local variables in this package's traceback frames. Frames of user callbacks are unchanged."""
    while traceback is not None:
        if str(traceback.tb_frame.f_globals.get("__name__")).startswith(f"{__package__}."):
            with suppress(RuntimeError):  # It is still running.
                traceback.tb_frame.clear()
        traceback = traceback.tb_next


def _refuse_unset(decisive: tuple[str, ...], given: dict[str, Any], unless: str | None) -> None:
    if unless is not None and given.get(unless) is not None:
        return
    for name in decisive:
        if name in given and given[name] is None:
            raise errors.InvalidInputError(
                f"`{name}`: expected a str, not NoneType; pass a value, or omit the argument to read it from the environment"
            )


class Calls:
    """Base class for a group of API methods."""

    __slots__ = ("_client", "__dict__")
    _apply_marks = MarksOnInspection()

    def __init__(self, client: _native.Client) -> None:
        self._client = client

    def __repr__(self) -> str:
        return f"{type(self).__name__}()"

    if not TYPE_CHECKING:  # Hidden so that type checkers report unknown methods.

        def __getattr__(self, name: str) -> Any:
            raise missing(self, name, lambda: self._find_advice(name))

    def _find_advice(self, name: str) -> str | None:
        cls = type(self)
        if _is_of_palette(cls) and (advice := _native.advice_for_method(cls.__name__, name)):
            return advice
        line = self._client and self._client.elsewhere(cls.__name__, name)
        return f"use {line}" if line else None


class Handle(Calls):
    """Base class for the API methods of one object, which is identified by its keys."""

    __slots__ = ("_keys",)

    _definition: ClassVar[str]
    """The name of this class in the Rust API definitions."""

    def __init__(self, client: _native.Client, **keys: Any) -> None:
        super().__init__(client.for_handle())
        self._keys = {name: client.key(self._definition, name, value) for name, value in keys.items()}

    def __repr__(self) -> str:
        return f"{type(self).__name__}({', '.join(map(repr, self._keys.values()))})"
