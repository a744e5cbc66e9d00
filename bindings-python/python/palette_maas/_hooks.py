"""Runs user-provided hooks during a driver operation."""

from __future__ import annotations

import inspect
import logging
from collections.abc import Awaitable, Mapping
from typing import TYPE_CHECKING, Any, Callable, Union

from . import _native, errors
from ._data import given
from .lifecycle_types import ObservedNode

if TYPE_CHECKING:
    import asyncio

Hook = Callable[[ObservedNode], Union[object, Awaitable[object]]]
"""A callback that receives a machine. Its return value is ignored. If it raises, it is called again later."""

_logger = logging.getLogger("palette_maas.driver")


def checked(hooks: Mapping[str, Any], awaited: bool, driver: str) -> dict[str, Callable[[ObservedNode], Any]]:
    """Returns the hooks that are set, after checking that this driver can call each hook."""
    present = {name: hook for name, hook in hooks.items() if hook is not None}
    for name, hook in present.items():
        if not callable(hook):
            raise errors.InvalidInputError(f"`{name}`: expected a function, not {hook!r}")
        if not awaited and inspect.iscoroutinefunction(hook):
            raise errors.InvalidInputError(f"`{name}` is a coroutine function, which requires an `Async{driver}`")
    return present


class Hooks:
    """The hooks of one operation."""

    __slots__ = ("_hooks", "_tasks")

    def __init__(self, hooks: dict[str, Callable[[ObservedNode], Any]]) -> None:
        self._hooks = hooks
        self._tasks: set[asyncio.Task[None]] = set()

    def answer(self, operation: _native.Operation, question: dict[str, Any]) -> None:
        """Calls the requested hook, waits for it to return, and reports the result to the operation."""
        name = question["hook"]
        try:
            outcome = self._hooks[name](given(ObservedNode, question["machine"]))
            if inspect.isawaitable(outcome):
                if inspect.iscoroutine(outcome):
                    outcome.close()
                raise TypeError(f"{name} returned an awaitable; use `await` or `async for` on the operation")
            ready = _ready(name, outcome)
        except Exception as error:
            _failed(operation, question, error)
        else:
            operation.answer(question["id"], None, ready)

    def begin(self, operation: _native.Operation, question: dict[str, Any]) -> None:
        """Starts the requested hook in a background task while the operation continues."""
        import asyncio  # Imported late, because blocking callers never need it.

        task = asyncio.get_running_loop().create_task(self._answered(operation, question))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _answered(self, operation: _native.Operation, question: dict[str, Any]) -> None:
        import asyncio

        name = question["hook"]
        try:
            outcome = self._hooks[name](given(ObservedNode, question["machine"]))
            ready = _ready(name, await outcome if inspect.isawaitable(outcome) else outcome)
        except asyncio.CancelledError:
            operation.answer(question["id"], f"{name} was cancelled")
            raise
        except Exception as error:
            _failed(operation, question, error)
        else:
            operation.answer(question["id"], None, ready)

    def stop(self) -> None:
        """Cancels the hook tasks that are still running."""
        for task in self._tasks:
            task.cancel()


def _ready(name: str, outcome: object) -> bool:
    if name != "is_ready":
        return True
    if not isinstance(outcome, bool):
        raise TypeError(f"is_ready must return True or False, not {outcome!r}")
    return outcome


def _failed(operation: _native.Operation, question: dict[str, Any], error: Exception) -> None:
    # The event has only the message, so log the traceback.
    _logger.debug("hook %s failed for %s", question["hook"], question["machine"]["name"], exc_info=error)
    operation.answer(question["id"], f"{type(error).__name__}: {error}")
