"""The base class of the drivers, through which their generated methods reach the native module."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import timedelta
from types import MappingProxyType
from typing import Any

from . import _native
from ._hooks import Hooks
from ._hooks import checked as checked_hooks
from ._mocking import Patchable
from ._operation import Operation, T
from .lifecycle_types import ObservedNode

_NO_HOOKS: Mapping[str, Any] = MappingProxyType({})


class DriverBase(Patchable):
    """Sends a call as its name, its target, its arguments and the names of its hooks."""

    __slots__ = ("_native",)

    _native: _native.Driver
    _awaited = False
    _hooks: Mapping[str, Callable[[ObservedNode], Any]] = _NO_HOOKS

    def _with_own_hooks(self, hooks: Mapping[str, object]) -> dict[str, Callable[[ObservedNode], Any]]:
        return {**self._hooks, **checked_hooks(hooks, self._awaited, "Driver")}

    def _begin(
        self,
        name: str,
        target: object,
        arguments: Mapping[str, object],
        kind: type[T],
        hooks: Mapping[str, object] = _NO_HOOKS,
    ) -> Operation[T]:
        callbacks = self._with_own_hooks(hooks)
        operation = self._native.start(name, {"target": target, "arguments": arguments, "hooks": list(callbacks)})
        return Operation(operation, kind, name, Hooks(callbacks), self._awaited)

    def _ask(
        self,
        name: str,
        target: object,
        arguments: Mapping[str, object],
        timeout: float | timedelta | None,
        hooks: Mapping[str, object] = _NO_HOOKS,
    ) -> Any:
        """Returns the result, or a coroutine if the driver is for asyncio."""
        call = {"target": target, "arguments": arguments, "hooks": list(self._with_own_hooks(hooks))}
        return self._native.ask(name, call, timeout)
