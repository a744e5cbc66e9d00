"""Allocates, deploys, updates, scales and releases machine pools on MAAS, without Palette.

```python
from palette_maas import maas
from palette_maas.pools import PoolDriver, PoolsDocument

pools = PoolsDocument.read("pools.yaml")
driver = PoolDriver(maas.Client.from_env())
print(driver.preview(pools))
for event in driver.apply(pools):
    print(event)
```
"""

from __future__ import annotations

from collections.abc import Awaitable, Mapping
from datetime import timedelta
from typing import Any, Callable, Union

from . import _native, _pool_methods, errors, maas
from ._arguments import _DEFAULT_INTERVAL, _DEFAULT_TIMEOUT, _watch_options
from ._calls import checked
from ._document_set import DocumentSet
from ._documents import PoolsDocument
from ._driver_base import DriverBase
from ._hooks import Hook
from ._hooks import checked as checked_hooks
from ._listing import module_dir
from ._typing import Self
from .errors import *  # noqa: F403
from .lifecycle_types import (
    AdoptedMachines,
    AdoptionPreview,
    AffectedResource,
    AppliedPools,
    DeletionPreview,
    DisownPreview,
    DisownedMachines,
    DocumentCheck,
    DocumentOutcome,
    DocumentPreview,
    DriverStatus as Status,
    Endpoints,
    KubernetesWorkers,
    MachineConditions,
    MachineHolders,
    MachinePool,
    MaintenanceWindow,
    ObservedCondition,
    ObservedMachine,
    ObservedNode,
    PoolsPreview,
    Preflight,
    ReadyCheck,
    ReleasedPools,
    Repair,
    RepairPreview,
    RepairedMachines,
    Risk,
    SavedPlan,
    SecretSourceEnv,
    SecretSourceFile,
    ServicePreview,
    ServicedPools,
    SetCheck,
    SetOutcome,
    SetPreview,
    StrategyCustom,
    StrategyCustomCustom,
    UnhealthyMachine,
)

__all__ = [
    "AdoptedMachines",
    "AdoptionPreview",
    "AffectedResource",
    "AppliedPools",
    "AsyncPoolDriver",
    "DeletionPreview",
    "DisownPreview",
    "DisownedMachines",
    "DocumentCheck",
    "DocumentOutcome",
    "DocumentPreview",
    "DocumentSet",
    "Endpoints",
    "KubernetesWorkers",
    "MachineConditions",
    "MachineHolders",
    "MachinePool",
    "MaintenanceWindow",
    "ObservedCondition",
    "ObservedMachine",
    "ObservedNode",
    "PoolDriver",
    "PoolsDocument",
    "PoolsPreview",
    "ReadyCheck",
    "ReleasedPools",
    "Repair",
    "RepairPreview",
    "RepairedMachines",
    "Risk",
    "SavedPlan",
    "SecretSourceEnv",
    "SecretSourceFile",
    "ServicePreview",
    "ServicedPools",
    "SetCheck",
    "SetOutcome",
    "SetPreview",
    "Status",
    "StrategyCustom",
    "StrategyCustomCustom",
    "UnhealthyMachine",
]
__all__ += errors.__all__
__dir__ = module_dir(__name__)

Pools = Union[PoolsDocument, Mapping[str, Any]]

Check = Callable[[ObservedNode], Union[bool, Awaitable[bool]]]
"""A readiness check: called with a machine, and returns whether the machine is ready."""


class _PoolDriver(DriverBase):
    """The constructors of `PoolDriver` and `AsyncPoolDriver`."""

    __slots__ = ()

    @checked
    def __init__(
        self,
        maas: maas.Client | maas.AsyncClient,
        *,
        interval: float | timedelta = _DEFAULT_INTERVAL,
        timeout: float | timedelta = _DEFAULT_TIMEOUT,
        is_ready: Check | None = None,
        before_release: Hook | None = None,
        after_deploy: Hook | None = None,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
    ) -> None:
        """Creates a machine pool driver from a MAAS client.

        Each hook is called with a machine, in the form that `status()` returns. With `AsyncPoolDriver`, hooks can be
        coroutine functions. If a hook raises, the driver reports an event and calls the hook again later.

        Args:
            maas: The MAAS client. The driver uses this client's clock.
            interval: Polling interval during an operation, in seconds or as a timedelta.
            timeout: Maximum duration of an operation, in seconds or as a timedelta.
            is_ready: Called for each deployed machine on every poll. Returns whether the machine is ready.
            before_release: Called before an in-use machine is released. The release waits until the hook returns.
            after_deploy: Called when a new machine is ready, and when a machine's pending release is cancelled. The
                machine counts as available only after the hook returns.
            before_service: Called before `service()` takes a machine out of service. If it raises, the machine stays in
                service and no further machines are serviced.
            after_service: Called after the machine is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
                `ssh … poweroff`.
        """
        hooks = {
            "is_ready": is_ready,
            "before_release": before_release,
            "after_deploy": after_deploy,
            "before_service": before_service,
            "after_service": after_service,
            "shut_down": shut_down,
        }
        self._hooks = checked_hooks(hooks, self._awaited, "PoolDriver")
        watch = _watch_options(interval, timeout)
        try:
            client = maas._client
        except AttributeError:
            raise errors.InvalidInputError("`PoolDriver` requires a MAAS client") from None
        self._native = _native.Driver(client, None, self._awaited, watch, None, None)

    @classmethod
    @checked
    def from_env(cls, *, interval: float | timedelta = _DEFAULT_INTERVAL, timeout: float | timedelta = _DEFAULT_TIMEOUT) -> Self:
        """Creates a driver from the `MAAS_URL` and `MAAS_API_KEY` environment variables.

        Args:
            interval: Polling interval during an operation, in seconds or as a timedelta.
            timeout: Maximum duration of an operation, in seconds or as a timedelta.
        """
        client = maas.AsyncClient.from_env() if cls._awaited else maas.Client.from_env()
        return cls(client, interval=interval, timeout=timeout)


class PoolDriver(_PoolDriver, _pool_methods.PoolDriver):
    """Manages machine pools in one MAAS region, without Palette.

    A machine pool is a group of machines that are deployed with the same configuration. Describe the pools in a
    `PoolsDocument`, call `preview()` to see the plan, and call `apply()` to allocate, deploy, replace and release
    machines. The driver is stateless: each call reads the current state from MAAS. Use `AsyncPoolDriver` for asyncio.

    ```python
    from palette_maas.pools import PoolDriver, PoolsDocument

    driver = PoolDriver.from_env()
    document = PoolsDocument.read("pools.yaml")
    preview = driver.preview(document)
    print(preview)
    driver.apply(document, plan=preview).result()
    print(driver.status(document))
    ```
    """

    __slots__ = ()


class AsyncPoolDriver(_PoolDriver, _pool_methods.AsyncPoolDriver):
    """The asyncio version of `PoolDriver`. Methods that do not return an `Operation` are coroutines."""

    __slots__ = ()

    _awaited = True
