"""`Operation`: the progress events, result and cancellation of a long-running driver call."""

from __future__ import annotations

import inspect
import os
import sys
import warnings
import weakref
from collections.abc import AsyncIterator, Callable, Coroutine, Generator, Iterator
from contextlib import contextmanager, suppress
from typing import Any, Generic, TypeVar

from . import _native, errors
from ._data import given
from ._event_reader import EventReader
from ._hooks import Hooks
from ._typing import Self
from .lifecycle_types import Event, Resource

T = TypeVar("T")


class Operation(Coroutine[Any, Any, T], Generic[T]):
    """A long-running driver operation, such as `apply()` or `delete()`.

    Iterate over it with `for` or `async for` to receive progress events. Call `result()`, or `await` it, to get the
    result. The operation only makes progress while you do one of these. You can therefore leave the loop before an
    announced step runs. Waiting for the result takes no events from a loop, and loops that run at the same time get the
    same events.

    Ctrl-C, cancelling the awaiting task, or leaving the `with` block stops the operation. The traceback or a warning
    then lists the resources that it left behind. To resume, repeat the call.

    ```python
    from palette_maas.pools import PoolDriver, PoolsDocument

    with PoolDriver.from_env().apply(PoolsDocument.read("pools.yaml")) as operation:
        for event in operation:
            print(event)
        print(operation.result())
    ```
    """

    __slots__ = (
        "_native",
        "_kind",
        "_name",
        "_started",
        "_outcomes",
        "_hooks",
        "_is_awaited",
        "_write",
        "_coroutines",
        "_position",
        "_readers",
        "_waiters",
        "_process_id",
        "__weakref__",
    )

    def __init__(
        self, native: _native.Operation, kind: type[T], name: str, hooks: Hooks | None = None, is_awaited: bool = False
    ) -> None:
        self._native, self._kind, self._name, self._started, self._is_awaited = native, kind, name, False, is_awaited
        self._outcomes: list[T | errors.Error] = []
        self._hooks = hooks
        self._write: Callable[[str], object] | None = None
        # Several tasks can wait for one operation, so each task has its own coroutine.
        self._coroutines: dict[object, Coroutine[Any, Any, T]] = {}
        # The first event that no loop has read.
        self._position = 0
        self._readers: weakref.WeakSet[EventReader] = weakref.WeakSet()
        # One entry for each task or thread that waits for the result. Unlike `+=`, appending is atomic.
        self._waiters: list[None] = []
        self._process_id = os.getpid()

    @property
    def _outcome(self) -> T | errors.Error | None:
        # Several threads, tasks or hooks can end the operation at once. Appending is atomic, and the first one counts.
        return self._outcomes[0] if self._outcomes else None

    @property
    def created(self) -> list[Resource]:
        """The resources that this operation has created so far.

        Includes resources that may exist because the outcome of a request is unknown.
        """
        return given(list[Resource], self._native.created)

    def stop(self) -> None:
        """Stops the operation without rolling anything back. Code that is waiting for it gets a `CancelledError`."""
        if self._outcome is None:
            stopped = errors.CancelledError(f"{self._name} was stopped before it finished")
            stopped.details = {"created": self.created}
            self._outcomes.append(stopped)
        self._native.stop()
        if self._hooks is not None:
            self._hooks.stop()

    def show_progress(self, write: Callable[[str], object] | None = None) -> Self:
        """Prints the progress to standard error as the CLI does, while the operation runs. Returns the operation.

        Args:
            write: Receives each line instead, such as `logger.info`.
        """
        if write is not None and not callable(write):
            raise errors.InvalidInputError("`write`: expected a function, such as `print`")
        if inspect.iscoroutinefunction(write):
            raise errors.InvalidInputError("`write` is not awaited: pass a plain function, such as `queue.put_nowait`")
        self._write = write or _print_progress
        return self

    def _receive(self, fields: dict[str, Any]) -> dict[str, Any]:
        line = fields.pop("progress_line", None)
        if self._write is not None and line is not None:
            self._write(line)
        return fields

    def result(self) -> T:
        """Blocks until the operation finishes, and returns its result.

        If the operation fails, this raises its error; `details["created"]` lists the resources that exist at that
        point. Inside an event loop, `await` the operations of an `AsyncDriver` instead, because `result()` would block
        the loop.
        """
        if self._is_awaited and _within_event_loop():
            raise errors.InvalidInputError(f"`result()` would block the event loop; use `await driver.{self._name}(…)`")
        with self._waiting():
            while self._advance(None) is not None:
                pass
        return self._result_or_raise()

    def __await__(self) -> Generator[Any, None, T]:
        return self._awaited().__await__()

    def send(self, value: Any, /) -> Any:
        """Resumes the operation as a coroutine, for `asyncio.create_task()` and `asyncio.run()`."""
        return self._resume(lambda coroutine: coroutine.send(value))

    def throw(self, *exception: Any) -> Any:
        """Raises an exception in the coroutine. asyncio calls this method to cancel a task."""
        if not self._started:
            self.stop()
        return self._resume(lambda coroutine: coroutine.throw(*exception))

    def close(self) -> None:
        """Closes the coroutine, and stops the operation."""
        while self._coroutines:
            self._coroutines.popitem()[1].close()
        self.stop()

    def _resume(self, step: Callable[[Coroutine[Any, Any, T]], Any]) -> Any:
        task = _current_task()
        coroutine = self._coroutines.pop(task, None) or self._awaited()
        awaited = step(coroutine)  # Raises when the coroutine ends, so that it is not stored again.
        self._coroutines[task] = coroutine
        return awaited

    async def _awaited(self) -> T:
        with self._waiting():
            while await self._advance_async(None) is not None:
                pass
        return self._result_or_raise()

    @contextmanager
    def _waiting(self) -> Generator[None, None, None]:
        self._waiters.append(None)
        try:
            yield
        finally:
            self._waiters.pop()

    def _result_or_raise(self) -> T:
        outcome = self._outcomes[0]
        if isinstance(outcome, errors.Error):
            raise outcome
        return outcome

    def __iter__(self) -> Iterator[Event]:
        return self._open_reader()

    def __next__(self) -> Event:
        """Returns the next progress event. If the operation failed, raises its error after the last event."""
        if (task := _current_task()) is not None and task.get_coro() is self:
            # asyncio resumes a coroutine with `__next__` instead of `send`, if it has both.
            return self.send(None)  # type: ignore[no-any-return]
        return self._read(self._position)[0]

    def __aiter__(self) -> AsyncIterator[Event]:
        return self._open_reader()

    async def __anext__(self) -> Event:
        """Returns the next progress event. If the operation failed, raises its error after the last event."""
        return (await self._read_async(self._position))[0]

    def _open_reader(self) -> EventReader:
        """A loop gets all events, unless it continues an operation that an earlier loop has left paused."""
        start = 0 if self._waiters or self._outcome is not None else self._position
        reader = EventReader(self, min((other.start for other in list(self._readers)), default=start))
        self._readers.add(reader)
        return reader

    def _read(self, position: int) -> tuple[Event, int]:
        return self._deliver(self._advance(position), position, StopIteration)

    async def _read_async(self, position: int) -> tuple[Event, int]:
        return self._deliver(await self._advance_async(position), position, StopAsyncIteration)

    def _deliver(self, fields: dict[str, Any] | None, position: int, end: type[Exception]) -> tuple[Event, int]:
        """Returns a reader's event and its next position. The events that it has missed precede the outcome."""
        fields = fields or self._native.past_event(position)
        if fields is None:
            self._result_or_raise()
            raise end
        position = fields.pop("position") + 1
        self._position = max(self._position, position)
        return given(Event, fields), position  # type: ignore[arg-type]

    def _advance(self, position: int | None) -> dict[str, Any] | None:
        """Returns the event at `position`, or without one the next event. Returns `None` once there is an outcome."""
        if self._outcome is None:
            with self._running(position is not None):
                while (event := self._native.next(False, position)) is not None:
                    if self._hooks is None or (question := event.get("question")) is None:
                        return self._receive(event)
                    self._hooks.answer(self._native, question)
                # Another thread may have stopped it meanwhile.
                if self._outcome is None:
                    self._outcomes.append(given(self._kind, self._native.finish(awaited=False)))
        return None

    async def _advance_async(self, position: int | None) -> dict[str, Any] | None:
        if self._outcome is None:
            is_reader = position is not None
            with self._running(is_reader):
                while (event := await self._native.next(True, position, is_reader and bool(self._waiters))) is not None:
                    if self._hooks is None or (question := event.get("question")) is None:
                        return self._receive(event)
                    self._hooks.begin(self._native, question)
                if self._outcome is None:
                    self._outcomes.append(given(self._kind, await self._native.finish(awaited=True)))
        return None

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        if self._outcome is None:
            self._stopped_by(error)
            if error is None and not self._started:
                self._warn_never_started()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        self.__exit__(kind, error, traceback)

    @contextmanager
    def _running(self, is_reader: bool = False) -> Generator[None, None, None]:
        self._started = True
        try:
            yield
        except errors.Error as error:
            self._outcomes.append(error)
            # The caller raises the outcome, which is another one if the operation had already ended.
            if self._outcome is error:
                self._add_note(error)
        except BaseException as error:
            # A reader that leaves, such as a closed web request, must not stop the task that runs the operation.
            if not (is_reader and self._waiters):
                self._stopped_by(error)
            raise

    def _stopped_by(self, error: BaseException | None) -> None:
        # GeneratorExit is never shown, and Python 3.10 has no exception notes.
        if error is None or isinstance(error, GeneratorExit) or not self._add_note(error):
            self._warn()
        self.stop()

    def _add_note(self, error: BaseException) -> bool:
        add_note = getattr(error, "add_note", None)
        if add_note and (left := self._native.left()):
            add_note(f"{self._name} did not finish. Current state:\n{left}")
        return add_note is not None

    def _warn(self) -> None:
        if self._process_id == os.getpid() and (left := self._native.left()):
            message = f"{self._name} was stopped before it finished. Current state:\n{left}"
            warnings.warn(message, RuntimeWarning, stacklevel=3, source=self)

    def __repr__(self) -> str:
        if self._outcome is None and not self._started:
            return f"<Operation {self._name} (not started; call `result()`, await it, or iterate over its events)>"
        return f"<Operation {self._name}{'' if self._outcome is None else ' (finished)'}>"

    def __del__(self) -> None:
        if getattr(self, "_outcome", self) is not None:
            return
        if self._started:
            self._warn()
        elif self._process_id == os.getpid():
            self._warn_never_started()

    def _warn_never_started(self) -> None:
        message = f"{self._name} was never started; call `result()`, await it, or iterate over its events"
        warnings.warn(message, RuntimeWarning, stacklevel=3, source=self)


def _print_progress(line: str) -> None:
    with suppress(OSError):  # A closed pipe must not stop a rollout.
        print(line, file=sys.stderr, flush=True)


def _current_task() -> Any:
    asyncio = sys.modules.get("asyncio")
    return asyncio.current_task() if asyncio and _within_event_loop() else None


def _within_event_loop() -> bool:
    import asyncio  # Imported late, because blocking callers never need it.

    try:
        asyncio.get_running_loop()
    except RuntimeError:
        return False
    return True
