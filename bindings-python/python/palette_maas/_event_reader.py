"""One loop over the events of an operation."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from ._operation import Operation
    from .lifecycle_types import Event


class EventReader:
    """An iterator with a position of its own, so that loops which run at the same time get the same events."""

    __slots__ = ("__weakref__", "_operation", "_position", "start")

    def __init__(self, operation: Operation[Any], start: int) -> None:
        self._operation = operation
        self._position = start
        self.start = start

    def __iter__(self) -> EventReader:
        return self

    def __next__(self) -> Event:
        event, self._position = self._operation._read(self._position)
        return event

    def __aiter__(self) -> EventReader:
        return self

    async def __anext__(self) -> Event:
        event, self._position = await self._operation._read_async(self._position)
        return event
