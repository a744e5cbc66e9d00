"""Scoped use of machines: they are deployed for a `with` block, and released after it."""

from __future__ import annotations

import os
from collections.abc import AsyncGenerator, Callable, Generator, Mapping
from contextlib import AbstractAsyncContextManager, AbstractContextManager, asynccontextmanager, contextmanager
from datetime import timedelta
from typing import Any

from .. import errors, maas
from .._calls import Calls, checked
from .._interrupted import explain
from .._native import ANY, Client, WaitProgress


class Machines(Calls):
    """Base class of the blocking machine calls, which adds `borrow()`."""

    __slots__ = ()

    @checked
    def borrow(
        self,
        count: int,
        *,
        machines: maas.MachineFilter | Mapping[str, Any] = ANY,
        deployment: maas.DeployOptions | Mapping[str, Any] = ANY,
        attempts: int | None = None,
        after_failure: maas.AfterFailure | None = None,
        concurrency: int | None = None,
        free_timeout: float | timedelta | None = None,
        timeout: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> AbstractContextManager[list[maas.Machine]]:
        """Deploys `count` machines for a `with` block, and releases them after it. See `deploy()` for the arguments.

        ```python
        with client.machines.borrow(2, machines={"tags": "ssd"}) as machines:
            print([machine.hostname for machine in machines])
        ```

        The machines are also released if the deployment or the block fails or is interrupted. A machine that has
        since been allocated again, or that a machine pool has adopted, is never released. If the process is killed,
        the machines stay allocated: set `agent_name` in `deployment` to find them.

        Raises:
            The errors of `deploy()`, or of a failed release, whose `details["not_released"]` lists the system IDs. If
            the block has raised an exception, a failed release is a warning instead.
        """
        arguments = {
            "count": count,
            "machines": {} if machines is ANY else machines,
            "deployment": {} if deployment is ANY else deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "concurrency": concurrency,
            "free_timeout": free_timeout,
            "timeout": timeout,
        }
        return _scope(self._client, arguments, on_progress)


class AsyncMachines(Calls):
    """Base class of the asyncio machine calls, which adds `borrow()`."""

    __slots__ = ()

    @checked
    def borrow(
        self,
        count: int,
        *,
        machines: maas.MachineFilter | Mapping[str, Any] = ANY,
        deployment: maas.DeployOptions | Mapping[str, Any] = ANY,
        attempts: int | None = None,
        after_failure: maas.AfterFailure | None = None,
        concurrency: int | None = None,
        free_timeout: float | timedelta | None = None,
        timeout: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> AbstractAsyncContextManager[list[maas.Machine]]:
        """Deploys `count` machines for an `async with` block, and releases them after it.

        A cancelled task ends only after the machines have been released. See `Machines.borrow`.
        """
        arguments = {
            "count": count,
            "machines": {} if machines is ANY else machines,
            "deployment": {} if deployment is ANY else deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "concurrency": concurrency,
            "free_timeout": free_timeout,
            "timeout": timeout,
        }
        return _async_scope(self._client, arguments, on_progress)


@contextmanager
def _scope(
    client: Client, arguments: dict[str, Any], on_progress: Callable[[WaitProgress], object] | None
) -> Generator[list[maas.Machine], None, None]:
    loan = {"loan_id": os.urandom(16).hex()}
    cleanup = client.for_cleanup()
    borrower = os.getpid()  # A forked child that leaves the block must not release the machines.
    try:
        yield client.invoke("Machines.begin_loan", arguments | loan, on_progress=on_progress)
    except BaseException as error:
        try:
            if os.getpid() == borrower:
                cleanup.invoke("Machines.end_loan", loan)
        except errors.Error as failure:
            explain(error, str(failure), unseen=True)
        raise
    if os.getpid() == borrower:
        cleanup.invoke("Machines.end_loan", loan)


@asynccontextmanager
async def _async_scope(
    client: Client, arguments: dict[str, Any], on_progress: Callable[[WaitProgress], object] | None
) -> AsyncGenerator[list[maas.Machine], None]:
    loan = {"loan_id": os.urandom(16).hex()}
    cleanup = client.for_cleanup()
    borrower = os.getpid()  # A forked child that leaves the block must not release the machines.
    try:
        yield await client.invoke("Machines.begin_loan", arguments | loan, on_progress=on_progress)
    except BaseException as error:
        try:
            if os.getpid() == borrower:
                await _release_despite_cancellation(cleanup, loan)
        except errors.Error as failure:
            explain(error, str(failure), unseen=True)
        raise
    if os.getpid() == borrower:
        await _release_despite_cancellation(cleanup, loan)


async def _release_despite_cancellation(client: Client, loan: dict[str, str]) -> None:
    import asyncio  # Blocking programs start faster without it.

    async def end_loan() -> None:
        await client.invoke("Machines.end_loan", loan)

    release = asyncio.create_task(end_loan())
    cancellation: BaseException | None = None
    while not release.done():
        try:
            await asyncio.wait([release])
        except asyncio.CancelledError as error:
            cancellation = error
    if cancellation is None:
        return release.result()
    if failure := release.exception():
        explain(cancellation, str(failure), unseen=True)
    raise cancellation
