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

import builtins
import os
from collections.abc import Awaitable, Mapping, Sequence
from datetime import timedelta
from typing import Any, Callable, Union, cast, overload

from . import _native, errors, maas
from ._arguments import _ALL, _DEFAULT_INTERVAL, _DEFAULT_TIMEOUT, Agreed, _limits, _machines, _name_list, _repair, _service, _watch_options, _with_options
from ._calls import checked
from ._data import given
from ._document_set import DocumentSet, SetPlan, _set_argument
from ._documents import PoolsDocument, _target, _written
from ._hooks import Hook, Hooks
from ._hooks import checked as checked_hooks
from ._listing import module_dir
from ._mocking import Patchable
from ._native import ANY
from ._operation import Operation, T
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


def _names(names: str | Sequence[str]) -> Sequence[str]:
    return [names] if isinstance(names, str) else names


def _adoption(
    pool: str | None,
    machines: str | Sequence[str],
    tags: str | Sequence[str],
    zone: str | None,
    resource_pool: str | None,
    allow_replacement: bool,
    ignore_agent_name: bool,
) -> dict[str, object]:
    selection = {"tags": _names(tags), "zone": zone, "resource_pool": resource_pool}
    if machines is not _ALL:
        selection["machines"] = _name_list("machines", _names(machines))
    return {"pool": pool, **selection, "allow_replacement": allow_replacement, "ignore_agent_name": ignore_agent_name}


class _PoolDriver(Patchable):
    """Constructors and operations shared by `PoolDriver` and `AsyncPoolDriver`."""

    __slots__ = ("_native", "_hooks")

    _awaited = False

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

    @overload
    def apply(
        self,
        document: DocumentSet,
        *,
        plan: SetPlan = ANY,
        max_lost: int | str = ANY,
        ignore_windows: bool = False,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[SetOutcome]: ...

    @overload
    def apply(
        self,
        document: Pools,
        *,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        ignore_windows: bool = False,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
        fail_fast: bool = False,
    ) -> Operation[AppliedPools]: ...

    @checked
    def apply(
        self,
        document: Pools | DocumentSet,
        *,
        plan: Agreed | SetPlan = ANY,
        max_lost: int | str = ANY,
        ignore_windows: bool = False,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[Any]:
        """Reconciles the machine pools with the document, or resumes an interrupted run.

        Allocates and deploys missing machines, replaces outdated machines and releases surplus machines. You can safely
        repeat the call. To apply only the changes that you have reviewed, pass the preview as `plan`:

        ```python
        preview = driver.preview(document)
        print(preview)
        driver.apply(document, plan=preview).result()
        ```

        For a `DocumentSet`, a blocker or an exceeded limit in any document stops all of them before the first
        change. If a document fails later, the others continue, and the call then raises its error;
        `details["documents"]` lists every result. `max_lost` limits the whole run, and `timeout` each document.

        Args:
            document: The desired state of the machine pools.
            plan: A preview or its `agreement`, which can come from a saved plan. If the call needs to do more than
                the preview showed, it raises `RefusedError` with the code `PLAN_CHANGED`.
            max_lost: Maximum number of in-use machines to release or redeploy, such as 2 or `"20%"`. If the plan
                exceeds it, the call raises `RefusedError` with the code `TOO_MANY_LOST` before it changes anything.
                Overrides `max_lost` in the document.
            ignore_windows: Take machines out of service even outside the document's `maintenance_windows`. Otherwise
                the call does what it may, and then raises `RefusedError` with the code `E_OUTSIDE_WINDOW`.
            allow: The harms to accept, which the call otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A preview that was made with `allow` remembers it.
            timeout: Maximum duration of this operation, in seconds. Overrides the driver's timeout. Changes that have
                started continue after a timeout; repeat the call to resume.
            concurrency: For a set, the maximum number of documents that run at once. A document starts only if the free
                machines and addresses cover the peaks of all running documents.
            fail_fast: Fail after three successive failed attempts to add a machine to a pool.
                For a set, also start no document after a failure.
        """
        if isinstance(document, DocumentSet):
            asked = _set_argument(
                document, plan=plan, max_lost=max_lost, ignore_windows=ignore_windows, concurrency=concurrency, fail_fast=fail_fast
            )
            return self._begin("apply", asked, SetOutcome, _limits(timeout, allow=allow))
        return self._begin("apply", [_written(document), {}], AppliedPools, _limits(timeout, plan, max_lost, ignore_windows, allow=allow) | {"fail_fast": bool(fail_fast)})

    @overload
    def delete(
        self, pools: DocumentSet, *, plan: SetPlan = ANY, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None, concurrency: int = 1, fail_fast: bool = False
    ) -> Operation[SetOutcome]: ...

    @overload
    def delete(self, pools: str | Pools, *, plan: Agreed = ANY, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> Operation[ReleasedPools]: ...

    @checked
    def delete(
        self,
        pools: str | Pools | DocumentSet,
        *,
        plan: Agreed | SetPlan = ANY,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[Any]:
        """Releases all machines in a document's pools.

        If you pass the document, Kubernetes workers are drained and removed from their cluster first. If you pass only
        its name, releasing a worker needs `allow=["no_drain"]`.

        A `DocumentSet` is deleted in reverse order, without the resources that do not exist. If any deletion is
        blocked, nothing is changed.

        Args:
            pools: The document, or its name.
            plan: The result of `preview_delete()`, or its `agreement`. If the call would release any other machine,
                it raises `RefusedError` with the code `PLAN_CHANGED` instead.
            allow: See `apply()`.
            timeout: See `apply()`.
            concurrency: See `apply()`.
            fail_fast: See `apply()`.
        """
        if isinstance(pools, DocumentSet):
            documents = _set_argument(pools, plan=plan, concurrency=concurrency, fail_fast=fail_fast)
            return self._begin("delete", documents, SetOutcome, _limits(timeout, allow=allow))

        asked = _target(pools)
        return self._begin("delete", asked, ReleasedPools, _limits(timeout, plan, allow=allow))

    @checked
    def destroy(self, document: Pools, *, plan: Agreed = ANY, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> Operation[ReleasedPools]:
        """Releases all machines in a document's pools, after draining any Kubernetes workers.

        Args:
            document: The document that describes the machine pools.
            plan: The result of `preview_delete()`, or its `agreement`.
            allow: See `apply()`.
            timeout: See `apply()`.
        """
        return self._begin("delete", _written(document), ReleasedPools, _limits(timeout, plan, allow=allow))

    def reconcile(self, pools: str | os.PathLike[str] | Pools, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> Operation[None]:
        """Reconciles the machine pools continuously, replacing machines that fail.

        Accepts a document or a file path. The file is reloaded when it changes. The operation continues after MAAS
        errors. To stop it, press Ctrl-C, call `stop()` or leave the loop over its events.
        """
        asked = _written(pools) if isinstance(pools, Mapping) else os.fspath(pools)
        return self._begin("reconcile", asked, type(None), _limits(timeout, allow=allow))

    @checked
    def service(
        self,
        document: Pools,
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = _ALL,
        machines: Sequence[str] = _ALL,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        ignore_windows: bool = False,
        plan: Agreed = ANY,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
    ) -> Operation[ServicedPools]:
        """Runs a rolling restart, or rolling MAAS hardware tests, on the machines in a document's pools.

        Kubernetes workers are drained first. The first failure stops the operation, and the failed machine stays out of
        service. After an interruption or a repair, repeat the call to continue with the remaining machines.

        Args:
            document: The document that describes the machine pools.
            tests: Names or tags of the MAAS testing scripts to run. If empty, the machines are restarted instead.
            parameters: Parameters for each script, such as `{"firmware-r740": {"version": "2.19"}}`.
            pools: Names of the machine pools to service. Default: all pools. An empty list selects none.
            machines: Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An empty list selects none.
            max_parallel: Maximum number of unavailable machines, including machines that are locked, in maintenance, or
                being serviced by another call.
            between: Delay after each machine, in seconds or as a timedelta.
            older_than: Skip machines that passed all of the tests within this period, in seconds or as a timedelta.
            allow_power_cut: Allow a hard power-off if neither MAAS nor the driver's `shut_down` hook can shut a machine
                down gracefully. Without it, the driver refuses to service such machines.
            ignore_windows: See `apply()`.
            plan: The result of `preview_service()` for the same arguments, or its `agreement`. Only the machines that
                it lists are powered off.
            allow: See `apply()`.
            timeout: Maximum duration of this operation, in seconds. Overrides the driver's timeout.
        """
        options = _service(tests, parameters, pools, machines, max_parallel, between, older_than, allow_power_cut)
        return self._begin("service", [_written(document), options], ServicedPools, _limits(timeout, plan, ignore_windows=ignore_windows, allow=allow))

    @checked
    def repair(
        self,
        document: Pools,
        *,
        machines: Sequence[str] = (),
        watch: bool = False,
        ignore_windows: bool = False,
        allow_power_cut: bool = False,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
    ) -> Operation[RepairedMachines]:
        """Repairs unreachable machines, following the `repair` policy of each machine pool.

        If `ready.replace_after_s` is set, a machine that cannot be repaired is marked Broken and replaced. Other
        changes in the document are not applied.

        Args:
            document: The document that describes the machine pools.
            machines: Hostnames of machines to repair immediately, regardless of their health and the repair policy.
                The policy covers the other machines, also if the list is empty.
            watch: Keep monitoring and repairing until the operation is stopped.
            ignore_windows: Obey restart labels even outside the document's `maintenance_windows`.
            allow_power_cut: Cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
            allow: See `apply()`.
            timeout: Maximum duration of this operation, in seconds. Overrides the driver's timeout.
        """
        return self._begin("repair", [_written(document), _repair(machines, None, watch, allow_power_cut)], RepairedMachines, _limits(timeout, ignore_windows=ignore_windows, allow=allow))

    def _begin(self, name: str, asked: object, kind: type[T], limits: dict[str, Any]) -> Operation[T]:
        return Operation(self._native.start(name, asked, list(self._hooks), limits), kind, name, Hooks(self._hooks), self._awaited)


def _status_query(pools: str | Pools) -> tuple[str, object]:
    """MAAS does not store maintenance windows, so only the document can tell whether work is waiting for one."""
    if isinstance(pools, Mapping) and pools.get("maintenance_windows"):
        return "status_of_document", _written(pools)
    return "status", _target(pools)


class PoolDriver(_PoolDriver):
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

    @overload
    def check(self, document: DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetCheck: ...

    @overload
    def check(self, document: Pools, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> Preflight: ...

    def check(self, document: Pools | DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> Preflight | SetCheck:
        """Checks every prerequisite of `apply()` and reports all findings together. Changes nothing."""
        if isinstance(document, DocumentSet):
            return given(SetCheck, self._native.ask("check", _with_options(_set_argument(document), allow), timeout))
        return given(Preflight, self._native.ask("check", _with_options(_written(document), allow), timeout))

    @overload
    def preview(self, document: DocumentSet, *, concurrency: int = 1, fail_fast: bool = False, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetPreview: ...

    @overload
    def preview(self, document: Pools, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> PoolsPreview: ...

    def preview(
        self, document: Pools | DocumentSet, *, concurrency: int = 1, fail_fast: bool = False, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None
    ) -> PoolsPreview | SetPreview:
        """Returns the plan for `apply()`, without changing anything.

        `blockers` lists the problems that would prevent the operation.

        The total time of a set reflects `concurrency` and `fail_fast`, which are options of `apply()`.
        """
        if isinstance(document, DocumentSet):
            asked = _set_argument(document, concurrency=concurrency, fail_fast=fail_fast)
            return given(SetPreview, self._native.ask("preview", _with_options(asked, allow), timeout))
        return given(PoolsPreview, self._native.ask("preview", _with_options(_written(document), allow), timeout))

    @overload
    def preview_delete(self, pools: DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetPreview: ...

    @overload
    def preview_delete(self, pools: str | Pools, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> DeletionPreview: ...

    def preview_delete(self, pools: str | Pools | DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> DeletionPreview | SetPreview:
        """Lists the resources that `delete()` would release, without changing anything.

        To approve the result, pass it back: `driver.delete("lab", plan=preview)`. `blockers` lists the problems that
        would prevent the deletion.
        """
        if isinstance(pools, DocumentSet):
            return given(SetPreview, self._native.ask("preview_delete", _with_options(_set_argument(pools), allow), timeout))
        return given(DeletionPreview, self._native.ask("preview_delete", _with_options(_target(pools), allow), timeout))

    def preview_repair(self, document: Pools, *, machines: Sequence[str] = (), allow_power_cut: bool = False, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> RepairPreview:
        """Lists the unhealthy machines and the steps that `repair()` would take.

        Changes nothing, and calls no hook other than `is_ready`.
        """
        return self._begin("preview_repair", [_written(document), _repair(machines, None, False, allow_power_cut)], RepairPreview, _limits(timeout, allow=allow)).result()

    def preview_service(
        self,
        document: Pools,
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = _ALL,
        machines: Sequence[str] = _ALL,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
    ) -> ServicePreview:
        """Returns the plan for `service()` with these arguments, without changing anything.

        `blockers` lists the problems that would prevent the operation.
        """
        options = _service(tests, parameters, pools, machines, max_parallel, between, older_than, allow_power_cut)
        return given(ServicePreview, self._native.ask("preview_service", _with_options([_written(document), options, list(self._hooks)], allow), timeout))

    def list(self, *, timeout: float | timedelta | None = None) -> dict[str, Status]:
        """Returns the status of all machine pools in the MAAS region, keyed by document name."""
        return given(dict[str, Status], self._native.ask("list", None, timeout))

    def get(self, name: str, *, timeout: float | timedelta | None = None) -> Status:
        """Returns the status of the machine pools with this document name.

        Raises:
            NotFoundError: No machine pools have this name. `str(error)` lists the names that exist.
        """
        return given(Status, self._native.ask("get", _target(name), timeout))

    def describe(self, name: str, *, timeout: float | timedelta | None = None) -> PoolsDocument:
        """Exports existing machine pools as a document.

        Applying the exported document changes nothing. Use `to_yaml()` to save it. Warnings name the settings that
        cannot be recovered from MAAS.
        """
        return cast(PoolsDocument, PoolsDocument._shaped(self._native.ask("describe", _target(name), timeout)))

    def status(self, pools: str | Pools, *, timeout: float | timedelta | None = None) -> Status:
        """Returns the current MAAS status of the machines in a document's pools."""
        return given(Status, self._native.ask(*_status_query(pools), timeout))

    @checked
    def preview_adopt(
        self,
        document: Pools,
        pool: str | None = None,
        machines: str | Sequence[str] = _ALL,
        *,
        tags: str | Sequence[str] = (),
        zone: str | None = None,
        resource_pool: str | None = None,
        allow_replacement: bool = False,
        ignore_agent_name: bool = False,
        timeout: float | timedelta | None = None,
    ) -> AdoptionPreview:
        """Returns the plan for `adopt()` with these arguments, and for the `apply()` after it. Changes nothing."""
        options = _adoption(pool, machines, tags, zone, resource_pool, allow_replacement, ignore_agent_name)
        return given(AdoptionPreview, self._native.ask("preview_adopt", [_written(document), options], timeout))

    @checked
    def adopt(
        self,
        document: Pools,
        pool: str | None = None,
        machines: str | Sequence[str] = _ALL,
        *,
        tags: str | Sequence[str] = (),
        zone: str | None = None,
        resource_pool: str | None = None,
        allow_replacement: bool = False,
        ignore_agent_name: bool = False,
        timeout: float | timedelta | None = None,
    ) -> AdoptedMachines:
        """Makes deployed machines members of a pool. It never powers, releases or redeploys them, and you can repeat it.

        Requires the API key of the machines' owner, who must be a MAAS administrator.

        Args:
            document: The document that describes the machine pools.
            pool: The pool that the machines join. Optional if the document has only one pool.
            machines: Hostnames or system IDs. If there are none, the other arguments select the machines.
            tags: Select the deployed machines with all of these MAAS tags.
            zone: Select the deployed machines in this availability zone.
            resource_pool: Select the deployed machines in this MAAS resource pool.
            allow_replacement: Adopt even if the next `apply()` would then release or redeploy a machine.
            ignore_agent_name: Accept machines that have an agent name, which usually means that another tool manages them.

        Raises:
            RefusedError: A machine cannot be adopted, or would be replaced.
        """
        options = _adoption(pool, machines, tags, zone, resource_pool, allow_replacement, ignore_agent_name)
        return given(AdoptedMachines, self._native.ask("adopt", [_written(document), options], timeout))

    def preview_disown(self, pools: str | Pools, machines: str | Sequence[str], *, timeout: float | timedelta | None = None) -> DisownPreview:
        """Returns the plan for `disown()`, without changing anything."""
        return given(DisownPreview, self._native.ask("preview_disown", [_target(pools), _names(machines)], timeout))

    def disown(self, pools: str | Pools, machines: str | Sequence[str], *, timeout: float | timedelta | None = None) -> DisownedMachines:
        """Removes machines from their pools, by hostname or system ID, and leaves them running.

        The next `apply()` allocates replacements, unless you lower the pool's `size`.
        """
        return given(DisownedMachines, self._native.ask("disown", [_target(pools), _names(machines)], timeout))

    def machine_holders(self, *, timeout: float | timedelta | None = None) -> MachineHolders:
        """Lists every allocated or deployed machine with what holds it, according to MAAS alone."""
        return given(MachineHolders, self._native.ask("machine_holders", None, timeout))

    def remove(self, pools: str | Pools, machine: str, *, timeout: float | timedelta | None = None) -> None:
        """Marks a machine for removal from its pool, by hostname or system ID.

        The next `apply()` releases the machine and allocates a replacement. The pools do not allocate the machine again
        for a week, unless you call `readmit()`.
        """
        self._native.ask("remove", [_target(pools), machine], timeout)

    def readmit(self, pools: str | Pools, machine: str, *, timeout: float | timedelta | None = None) -> None:
        """Makes a removed or failed machine eligible for allocation to these machine pools again."""
        self._native.ask("readmit", [_target(pools), machine], timeout)

    def begin_maintenance(self, machine: str | None = None, *, zone: str | None = None, tag: str | None = None, timeout: float | timedelta | None = None) -> builtins.list[str]:
        """Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.

        Machines in maintenance are not replaced, released or allocated. This adds the MAAS tag `maintenance`, which
        requires an admin API key.
        """
        return cast("builtins.list[str]", self._native.ask("begin_maintenance", _machines(machine, zone, tag), timeout))

    def end_maintenance(self, machine: str | None = None, *, zone: str | None = None, tag: str | None = None, timeout: float | timedelta | None = None) -> builtins.list[str]:
        """Takes machines out of maintenance, and returns their hostnames."""
        return cast("builtins.list[str]", self._native.ask("end_maintenance", _machines(machine, zone, tag), timeout))

    def scale(self, pools: str | Pools, size: int, pool: str | None = None, *, timeout: float | timedelta | None = None) -> str:
        """Sets the size of a machine pool without editing the document, and returns the pool's name.

        The size must be between the document's `min_size` and `max_size`. The next `apply()` makes the change; a
        running `reconcile()` picks it up within a minute. You can omit `pool` if only one pool is scalable.
        """
        return cast(str, self._native.ask("scale", [_target(pools), pool, size], timeout))

    def pause(self, pools: str | Pools, *, timeout: float | timedelta | None = None) -> None:
        """Pauses the machine pools, so that no process updates, restarts or repairs them until you call `resume()`.

        `delete()` still releases the machines.
        """
        self._native.ask("pause", _target(pools), timeout)

    def resume(self, pools: str | Pools, *, timeout: float | timedelta | None = None) -> None:
        """Resumes paused machine pools. Also retries a rolling update that was suspended because machines failed."""
        self._native.ask("resume", _target(pools), timeout)


class AsyncPoolDriver(_PoolDriver):
    """The asyncio version of `PoolDriver`. Methods that do not return an `Operation` are coroutines."""

    __slots__ = ()

    _awaited = True

    @overload
    async def check(self, document: DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetCheck: ...

    @overload
    async def check(self, document: Pools, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> Preflight: ...

    async def check(self, document: Pools | DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> Preflight | SetCheck:
        """Checks every prerequisite of `apply()` and reports all findings together. Changes nothing."""
        if isinstance(document, DocumentSet):
            return given(SetCheck, await self._native.ask("check", _with_options(_set_argument(document), allow), timeout))
        return given(Preflight, await self._native.ask("check", _with_options(_written(document), allow), timeout))

    @overload
    async def preview(self, document: DocumentSet, *, concurrency: int = 1, fail_fast: bool = False, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetPreview: ...

    @overload
    async def preview(self, document: Pools, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> PoolsPreview: ...

    async def preview(
        self, document: Pools | DocumentSet, *, concurrency: int = 1, fail_fast: bool = False, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None
    ) -> PoolsPreview | SetPreview:
        """Returns the plan for `apply()`, without changing anything.

        `blockers` lists the problems that would prevent the operation.

        The total time of a set reflects `concurrency` and `fail_fast`, which are options of `apply()`.
        """
        if isinstance(document, DocumentSet):
            asked = _set_argument(document, concurrency=concurrency, fail_fast=fail_fast)
            return given(SetPreview, await self._native.ask("preview", _with_options(asked, allow), timeout))
        return given(PoolsPreview, await self._native.ask("preview", _with_options(_written(document), allow), timeout))

    @overload
    async def preview_delete(self, pools: DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetPreview: ...

    @overload
    async def preview_delete(self, pools: str | Pools, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> DeletionPreview: ...

    async def preview_delete(self, pools: str | Pools | DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> DeletionPreview | SetPreview:
        """Lists the resources that `delete()` would release, without changing anything.

        To approve the result, pass it back: `driver.delete("lab", plan=preview)`. `blockers` lists the problems that
        would prevent the deletion.
        """
        if isinstance(pools, DocumentSet):
            return given(SetPreview, await self._native.ask("preview_delete", _with_options(_set_argument(pools), allow), timeout))
        return given(DeletionPreview, await self._native.ask("preview_delete", _with_options(_target(pools), allow), timeout))

    async def preview_repair(self, document: Pools, *, machines: Sequence[str] = (), allow_power_cut: bool = False, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> RepairPreview:
        """Lists the unhealthy machines and the steps that `repair()` would take.

        Changes nothing, and calls no hook other than `is_ready`.
        """
        return await self._begin("preview_repair", [_written(document), _repair(machines, None, False, allow_power_cut)], RepairPreview, _limits(timeout, allow=allow))

    async def preview_service(
        self,
        document: Pools,
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = _ALL,
        machines: Sequence[str] = _ALL,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
    ) -> ServicePreview:
        """Returns the plan for `service()` with these arguments, without changing anything.

        `blockers` lists the problems that would prevent the operation.
        """
        options = _service(tests, parameters, pools, machines, max_parallel, between, older_than, allow_power_cut)
        return given(ServicePreview, await self._native.ask("preview_service", _with_options([_written(document), options, list(self._hooks)], allow), timeout))

    async def list(self, *, timeout: float | timedelta | None = None) -> dict[str, Status]:
        """Returns the status of all machine pools in the MAAS region, keyed by document name."""
        return given(dict[str, Status], await self._native.ask("list", None, timeout))

    async def get(self, name: str, *, timeout: float | timedelta | None = None) -> Status:
        """Returns the status of the machine pools with this document name.

        Raises:
            NotFoundError: No machine pools have this name. `str(error)` lists the names that exist.
        """
        return given(Status, await self._native.ask("get", _target(name), timeout))

    async def describe(self, name: str, *, timeout: float | timedelta | None = None) -> PoolsDocument:
        """Exports existing machine pools as a document.

        Applying the exported document changes nothing. Use `to_yaml()` to save it. Warnings name the settings that
        cannot be recovered from MAAS.
        """
        return cast(PoolsDocument, PoolsDocument._shaped(await self._native.ask("describe", _target(name), timeout)))

    async def status(self, pools: str | Pools, *, timeout: float | timedelta | None = None) -> Status:
        """Returns the current MAAS status of the machines in a document's pools."""
        return given(Status, await self._native.ask(*_status_query(pools), timeout))

    @checked
    async def preview_adopt(
        self,
        document: Pools,
        pool: str | None = None,
        machines: str | Sequence[str] = _ALL,
        *,
        tags: str | Sequence[str] = (),
        zone: str | None = None,
        resource_pool: str | None = None,
        allow_replacement: bool = False,
        ignore_agent_name: bool = False,
        timeout: float | timedelta | None = None,
    ) -> AdoptionPreview:
        """Returns the plan for `adopt()` with these arguments, and for the `apply()` after it. Changes nothing."""
        options = _adoption(pool, machines, tags, zone, resource_pool, allow_replacement, ignore_agent_name)
        return given(AdoptionPreview, await self._native.ask("preview_adopt", [_written(document), options], timeout))

    @checked
    async def adopt(
        self,
        document: Pools,
        pool: str | None = None,
        machines: str | Sequence[str] = _ALL,
        *,
        tags: str | Sequence[str] = (),
        zone: str | None = None,
        resource_pool: str | None = None,
        allow_replacement: bool = False,
        ignore_agent_name: bool = False,
        timeout: float | timedelta | None = None,
    ) -> AdoptedMachines:
        """Makes deployed machines members of a pool. It never powers, releases or redeploys them, and you can repeat it.

        Requires the API key of the machines' owner, who must be a MAAS administrator.

        Args:
            document: The document that describes the machine pools.
            pool: The pool that the machines join. Optional if the document has only one pool.
            machines: Hostnames or system IDs. Default: the other filters select the machines. An empty list selects none.
            tags: Select the deployed machines with all of these MAAS tags.
            zone: Select the deployed machines in this availability zone.
            resource_pool: Select the deployed machines in this MAAS resource pool.
            allow_replacement: Adopt even if the next `apply()` would then release or redeploy a machine.
            ignore_agent_name: Accept machines that have an agent name, which usually means that another tool manages them.

        Raises:
            RefusedError: A machine cannot be adopted, or would be replaced.
        """
        options = _adoption(pool, machines, tags, zone, resource_pool, allow_replacement, ignore_agent_name)
        return given(AdoptedMachines, await self._native.ask("adopt", [_written(document), options], timeout))

    async def preview_disown(self, pools: str | Pools, machines: str | Sequence[str], *, timeout: float | timedelta | None = None) -> DisownPreview:
        """Returns the plan for `disown()`, without changing anything."""
        return given(DisownPreview, await self._native.ask("preview_disown", [_target(pools), _names(machines)], timeout))

    async def disown(self, pools: str | Pools, machines: str | Sequence[str], *, timeout: float | timedelta | None = None) -> DisownedMachines:
        """Removes machines from their pools, by hostname or system ID, and leaves them running.

        The next `apply()` allocates replacements, unless you lower the pool's `size`.
        """
        return given(DisownedMachines, await self._native.ask("disown", [_target(pools), _names(machines)], timeout))

    async def machine_holders(self, *, timeout: float | timedelta | None = None) -> MachineHolders:
        """Lists every allocated or deployed machine with what holds it, according to MAAS alone."""
        return given(MachineHolders, await self._native.ask("machine_holders", None, timeout))

    async def remove(self, pools: str | Pools, machine: str, *, timeout: float | timedelta | None = None) -> None:
        """Marks a machine for removal from its pool, by hostname or system ID.

        The next `apply()` releases the machine and allocates a replacement. The pools do not allocate the machine again
        for a week, unless you call `readmit()`.
        """
        await self._native.ask("remove", [_target(pools), machine], timeout)

    async def readmit(self, pools: str | Pools, machine: str, *, timeout: float | timedelta | None = None) -> None:
        """Makes a removed or failed machine eligible for allocation to these machine pools again."""
        await self._native.ask("readmit", [_target(pools), machine], timeout)

    async def begin_maintenance(self, machine: str | None = None, *, zone: str | None = None, tag: str | None = None, timeout: float | timedelta | None = None) -> builtins.list[str]:
        """Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.

        Machines in maintenance are not replaced, released or allocated. This adds the MAAS tag `maintenance`, which
        requires an admin API key.
        """
        return cast("builtins.list[str]", await self._native.ask("begin_maintenance", _machines(machine, zone, tag), timeout))

    async def end_maintenance(self, machine: str | None = None, *, zone: str | None = None, tag: str | None = None, timeout: float | timedelta | None = None) -> builtins.list[str]:
        """Takes machines out of maintenance, and returns their hostnames."""
        return cast("builtins.list[str]", await self._native.ask("end_maintenance", _machines(machine, zone, tag), timeout))

    async def scale(self, pools: str | Pools, size: int, pool: str | None = None, *, timeout: float | timedelta | None = None) -> str:
        """Sets the size of a machine pool without editing the document, and returns the pool's name.

        The size must be between the document's `min_size` and `max_size`. The next `apply()` makes the change; a
        running `reconcile()` picks it up within a minute. You can omit `pool` if only one pool is scalable.
        """
        return cast(str, await self._native.ask("scale", [_target(pools), pool, size], timeout))

    async def pause(self, pools: str | Pools, *, timeout: float | timedelta | None = None) -> None:
        """Pauses the machine pools, so that no process updates, restarts or repairs them until you call `resume()`.

        `delete()` still releases the machines.
        """
        await self._native.ask("pause", _target(pools), timeout)

    async def resume(self, pools: str | Pools, *, timeout: float | timedelta | None = None) -> None:
        """Resumes paused machine pools. Also retries a rolling update that was suspended because machines failed."""
        await self._native.ask("resume", _target(pools), timeout)
