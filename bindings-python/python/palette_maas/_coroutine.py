"""Runs native calls from an asyncio event loop."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Awaitable
from typing import TYPE_CHECKING, Any, Callable, TypeVar

from ._interrupted import explain

if TYPE_CHECKING:
    from ._native import AwaitedCall

T = TypeVar("T")


async def drive(call: AwaitedCall) -> Any:
    """Runs a native call to completion. If the coroutine exits early for any reason, the call is cancelled."""
    loop = asyncio.get_running_loop()
    jobs: deque[Callable[[], Awaitable[object] | None]] = deque()
    ended: list[Any] = []
    waiting: list[asyncio.Future[None]] = []

    def take(job: Callable[[], Awaitable[object] | None]) -> None:
        jobs.append(job)
        if waiting and not waiting[0].done():
            waiting[0].set_result(None)

    call.start(lambda job: loop.call_soon_threadsafe(take, job), ended.append)
    try:
        while not ended:
            if jobs:
                awaitable = jobs.popleft()()
                if awaitable is not None:
                    await awaitable
            else:
                waiting[:] = [loop.create_future()]
                await waiting[0]
        return ended[0]
    except BaseException as error:
        if left := call.interrupt():
            # The exception of a cancelled task is usually discarded.
            explain(error, left, unseen=isinstance(error, (asyncio.CancelledError, GeneratorExit)))
        raise
    finally:
        call.cancel()


async def done(value: T) -> T:
    """A coroutine that returns `value` immediately."""
    return value
