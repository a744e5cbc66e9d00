# Written by `make generate` from the declaration of the driver's methods.
# A document is a mapping too, so the overloads overlap.
# mypy: disable-error-code="overload-overlap"

from __future__ import annotations

import builtins
from collections.abc import (Mapping, Sequence)
from datetime import (timedelta)
from os import (PathLike, fspath)
from typing import (Any, cast, overload)
from ._arguments import (Agreed, _milliseconds, _name_list)
from ._calls import (checked)
from ._data import (given)
from ._document_set import (DocumentSet, SetPlan, _set_argument)
from ._documents import (PoolsDocument, _target, _written)
from ._driver_base import (DriverBase)
from ._mocking import (awaitable)
from ._native import (ANY)
from ._operation import (Operation)
from .lifecycle_types import (
    AdoptedMachines,
    AdoptionPreview,
    AppliedPools,
    DeletionPreview,
    DisownPreview,
    DisownedMachines,
    MachineHolders,
    PoolsPreview,
    Preflight,
    ReleasedPools,
    RepairPreview,
    RepairedMachines,
    Risk,
    ServicePreview,
    ServicedPools,
    SetCheck,
    SetOutcome,
    SetPreview,
    DriverStatus as Status,
)


class PoolDriver(DriverBase):
    """The generated methods of `PoolDriver`."""

    __slots__ = ()

    @overload
    def check(
        self,
        document: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> SetCheck: ...

    @overload
    def check(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> Preflight: ...

    @checked
    def check(
        self,
        document: DocumentSet | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> Any:
        """Checks every prerequisite of `apply()` and reports all findings together. Changes nothing.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            bootstrap_kubeconfig: Kubeconfig of the temporary cluster to which the driver applies a new gateway's
                manifest, instead of writing it to a file. Overrides the driver's setting.
        """
        target = _set_argument(document) if isinstance(document, DocumentSet) else _written(document)
        arguments: dict[str, object] = {
            "allow": _name_list("allow", allow),
            "bootstrap_kubeconfig": None if bootstrap_kubeconfig is None else fspath(bootstrap_kubeconfig),
        }
        kind: type[Any] = SetCheck if isinstance(document, DocumentSet) else Preflight
        return given(kind, self._ask("check", target, arguments, timeout))

    @overload
    def preview(
        self,
        document: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
        prune: bool = False,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> SetPreview: ...

    @overload
    def preview(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> PoolsPreview: ...

    @checked
    def preview(
        self,
        document: DocumentSet | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
        prune: bool = False,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Any:
        """Returns the plan for `apply()`, without changing anything.

        `blockers` lists the problems that would prevent the operation. In the plan of a `DocumentSet`, each free
        machine counts for one document.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
            prune: Also remove the settings and worker pools that no document has set. A saved plan remembers this.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
            bootstrap_kubeconfig: Kubeconfig of the temporary cluster to which the driver applies a new gateway's
                manifest, instead of writing it to a file. Overrides the driver's setting.
            concurrency: Maximum number of documents of a set that run at once. A document starts only if the free
                machines and addresses cover the peaks of all running documents. Default: 1.
            fail_fast: Fail after three successive failed attempts to add a node. In a set, also start no document after
                a failure; those that have not started fail with `NOT_STARTED`.
        """
        target = _set_argument(document) if isinstance(document, DocumentSet) else _written(document)
        arguments: dict[str, object] = {
            "max_lost": max_lost,
            "prune": prune,
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
            "bootstrap_kubeconfig": None if bootstrap_kubeconfig is None else fspath(bootstrap_kubeconfig),
            "concurrency": concurrency,
            "fail_fast": fail_fast,
        }
        kind: type[Any] = SetPreview if isinstance(document, DocumentSet) else PoolsPreview
        return given(kind, self._ask("preview", target, arguments, timeout))

    @overload
    def apply(
        self,
        document: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        plan: SetPlan = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
        manifest: str | PathLike[str] | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[SetOutcome]: ...

    @overload
    def apply(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
        fail_fast: bool = False,
    ) -> Operation[AppliedPools]: ...

    @checked
    def apply(
        self,
        document: DocumentSet | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed | SetPlan = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
        manifest: str | PathLike[str] | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[Any]:
        """Reconciles the machine pools with the document, or resumes an interrupted run.

        Allocates and deploys missing machines, replaces outdated machines and releases surplus machines. You can
        safely repeat the call. To apply only the changes that you have reviewed, pass the result of `preview()` as
        `plan`.

        For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them
        before the first change. If a document fails later, the others continue, and the operation then fails with
        its error; `documents` in the error's details lists every result.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
            approve_repave: Approve replacing nodes, and removing a pool that has nodes. Without approval, such an
                operation fails with `APPROVAL_NEEDED` before it changes anything, and `replaces` in the error's details
                lists the nodes. Resuming an approved operation needs no second approval.
            wait_for_approval: Wait for a user to approve the repave in Palette. Palette asks for approval only when a
                cluster profile changes.
            ignore_blockers: Start although the plan has a blocker that Palette can wait for, such as too few machines,
                or a finding of Palette's validation. No safety guard is skipped.
            prune: Also remove the settings and worker pools that no document has set. A saved plan remembers this.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
            manifest: Path for the manifest that registers a new gateway. The file contains secrets. On the
                `apply_manifest` event, apply it to a small cluster that can reach Palette and MAAS. Default:
                `gateway-manifest.yaml`.
            bootstrap_kubeconfig: Kubeconfig of the temporary cluster to which the driver applies a new gateway's
                manifest, instead of writing it to a file. Overrides the driver's setting.
            concurrency: Maximum number of documents of a set that run at once. A document starts only if the free
                machines and addresses cover the peaks of all running documents. Default: 1.
            fail_fast: Fail after three successive failed attempts to add a node. In a set, also start no document after
                a failure; those that have not started fail with `NOT_STARTED`.
        """
        target = _set_argument(document) if isinstance(document, DocumentSet) else _written(document)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "max_lost": max_lost,
            "approve_repave": approve_repave,
            "wait_for_approval": wait_for_approval,
            "ignore_blockers": ignore_blockers,
            "prune": prune,
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
            "manifest": None if manifest is None else fspath(manifest),
            "bootstrap_kubeconfig": None if bootstrap_kubeconfig is None else fspath(bootstrap_kubeconfig),
            "concurrency": concurrency,
            "fail_fast": fail_fast,
        }
        kind: type[Any] = SetOutcome if isinstance(document, DocumentSet) else AppliedPools
        return self._begin("apply", target, arguments, kind)

    @checked
    def reconcile(
        self,
        pools: str | PathLike[str] | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> Operation[None]:
        """Reconciles the machine pools continuously, replacing machines that fail.

        Accepts a document or a file path. The file is reloaded when it changes. The operation continues after MAAS
        errors, and has no timeout unless you pass one. To stop it, call `stop()` or leave the loop over its events.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
        """
        target = _written(pools) if isinstance(pools, Mapping) else fspath(pools)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
        }
        return self._begin("reconcile", target, arguments, type(None))

    @overload
    def preview_delete(
        self,
        pools: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> SetPreview: ...

    @overload
    def preview_delete(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> DeletionPreview: ...

    @checked
    def preview_delete(
        self,
        pools: DocumentSet | str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> Any:
        """Lists the resources that `delete()` would release, without changing anything.

        To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _set_argument(pools) if isinstance(pools, DocumentSet) else _target(pools)
        arguments: dict[str, object] = {"allow": _name_list("allow", allow)}
        kind: type[Any] = SetPreview if isinstance(pools, DocumentSet) else DeletionPreview
        return given(kind, self._ask("preview_delete", target, arguments, timeout))

    @overload
    def delete(
        self,
        pools: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        plan: SetPlan = ANY,
        allow: Sequence[Risk] = (),
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[SetOutcome]: ...

    @overload
    def delete(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        allow: Sequence[Risk] = (),
    ) -> Operation[ReleasedPools]: ...

    @checked
    def delete(
        self,
        pools: DocumentSet | str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed | SetPlan = ANY,
        allow: Sequence[Risk] = (),
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[Any]:
        """Releases all machines in a document's pools.

        If you pass the document, Kubernetes workers are drained and removed from their cluster first. If you pass
        only its name, releasing a worker needs `"no_drain"` in `allow`.

        A `DocumentSet` is deleted in reverse order, without the resources that do not exist. If any deletion is
        blocked, nothing is changed.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            concurrency: Maximum number of documents of a set that run at once. A document starts only if the free
                machines and addresses cover the peaks of all running documents. Default: 1.
            fail_fast: Fail after three successive failed attempts to add a node. In a set, also start no document after
                a failure; those that have not started fail with `NOT_STARTED`.
        """
        target = _set_argument(pools) if isinstance(pools, DocumentSet) else _target(pools)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "allow": _name_list("allow", allow),
            "concurrency": concurrency,
            "fail_fast": fail_fast,
        }
        kind: type[Any] = SetOutcome if isinstance(pools, DocumentSet) else ReleasedPools
        return self._begin("delete", target, arguments, kind)

    @checked
    def destroy(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        allow: Sequence[Risk] = (),
    ) -> Operation[ReleasedPools]:
        """Releases all machines in a document's pools, after draining any Kubernetes workers.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "allow": _name_list("allow", allow),
        }
        return self._begin("destroy", target, arguments, ReleasedPools)

    @checked
    def preview_service(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = ANY,
        machines: Sequence[str] = ANY,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> ServicePreview:
        """Returns the plan for `service()` with these arguments, without changing anything.

        `blockers` lists the problems that would prevent the operation.

        Args:
            tests: Names or tags of the MAAS testing scripts to run. If empty, the machines are restarted instead.
            parameters: Parameters for each script, such as `{"firmware-r740": {"version": "2.19"}}`.
            pools: Names of the pools to service. Default: all pools of workers or machines. An empty list selects none.
            machines: Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An
                empty list selects none.
            max_parallel: Maximum number of unavailable machines, including machines that are locked, in maintenance, or
                being serviced by another call. Default: 1.
            between: Delay after each machine. In seconds, or a `timedelta`.
            older_than: Skip machines that passed all of the tests within this period. In seconds, or a `timedelta`.
            allow_power_cut: Allow a hard power-off if neither MAAS nor the `shut_down` hook can shut a machine down
                gracefully. Without it, the driver refuses to service such machines.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "tests": _name_list("tests", tests),
            "parameters": parameters,
            "pools": _name_list("pools", pools),
            "machines": _name_list("machines", machines),
            "max_parallel": max_parallel,
            "between": _milliseconds("between", between) if between else None,
            "older_than": None if older_than is None else _milliseconds("older_than", older_than),
            "allow_power_cut": allow_power_cut,
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
        }
        return given(ServicePreview, self._ask("preview_service", target, arguments, timeout))

    @checked
    def service(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = ANY,
        machines: Sequence[str] = ANY,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> Operation[ServicedPools]:
        """Runs a rolling restart, or rolling MAAS hardware tests, on the machines in a document's pools.

        Kubernetes workers are drained first. The first failure stops the operation, and the failed machine stays out
        of service. After an interruption or a repair, repeat the call to continue with the remaining machines.

        Args:
            tests: Names or tags of the MAAS testing scripts to run. If empty, the machines are restarted instead.
            parameters: Parameters for each script, such as `{"firmware-r740": {"version": "2.19"}}`.
            pools: Names of the pools to service. Default: all pools of workers or machines. An empty list selects none.
            machines: Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An
                empty list selects none.
            max_parallel: Maximum number of unavailable machines, including machines that are locked, in maintenance, or
                being serviced by another call. Default: 1.
            between: Delay after each machine. In seconds, or a `timedelta`.
            older_than: Skip machines that passed all of the tests within this period. In seconds, or a `timedelta`.
            allow_power_cut: Allow a hard power-off if neither MAAS nor the `shut_down` hook can shut a machine down
                gracefully. Without it, the driver refuses to service such machines.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "tests": _name_list("tests", tests),
            "parameters": parameters,
            "pools": _name_list("pools", pools),
            "machines": _name_list("machines", machines),
            "max_parallel": max_parallel,
            "between": _milliseconds("between", between) if between else None,
            "older_than": None if older_than is None else _milliseconds("older_than", older_than),
            "allow_power_cut": allow_power_cut,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
        }
        return self._begin("service", target, arguments, ServicedPools)

    @checked
    def preview_repair(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        machines: Sequence[str] = (),
        allowed: Mapping[str, Any] | None = None,
        watch: bool = False,
        allow_power_cut: bool = False,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> RepairPreview:
        """Lists the unhealthy machines and the steps that `repair()` would take.

        Changes nothing, and calls no hook other than `is_ready`.

        Args:
            machines: Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers
                the other machines, also if the list is empty.
            allowed: The repair policy for pools that have none, such as those of a cluster, in the format of a machine
                pool's `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
            watch: Keep monitoring and repairing until the operation is stopped.
            allow_power_cut: Cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "machines": _name_list("machines", machines),
            "allowed": allowed,
            "watch": watch,
            "allow_power_cut": allow_power_cut,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
        }
        return self._begin("preview_repair", target, arguments, RepairPreview).result()

    @checked
    def repair(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        machines: Sequence[str] = (),
        allowed: Mapping[str, Any] | None = None,
        watch: bool = False,
        allow_power_cut: bool = False,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> Operation[RepairedMachines]:
        """Repairs unreachable machines, following the `repair` policy of each machine pool.

        If `ready.replace_after_s` is set, a machine that cannot be repaired is marked Broken and replaced. Other
        changes in the document are not applied.

        Args:
            machines: Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers
                the other machines, also if the list is empty.
            allowed: The repair policy for pools that have none, such as those of a cluster, in the format of a machine
                pool's `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
            watch: Keep monitoring and repairing until the operation is stopped.
            allow_power_cut: Cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "machines": _name_list("machines", machines),
            "allowed": allowed,
            "watch": watch,
            "allow_power_cut": allow_power_cut,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
        }
        return self._begin("repair", target, arguments, RepairedMachines)

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> dict[str, Status]:
        """Returns the status of all machine pools in the MAAS region, keyed by document name.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {}
        return given(dict[str, Status], self._ask("list", target, arguments, timeout))

    @checked
    def get(self, name: str, *, timeout: float | timedelta | None = None) -> Status:
        """Returns the status of the machine pools with this document name.

        Fails with `NOT_FOUND` if no machine pools have this name. The error lists the names that exist.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(name)
        arguments: dict[str, object] = {}
        return given(Status, self._ask("get", target, arguments, timeout))

    @checked
    def status(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> Status:
        """Returns the current MAAS status of the machines in a document's pools.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {}
        return given(Status, self._ask("status", target, arguments, timeout))

    @checked
    def describe(self, name: str, *, timeout: float | timedelta | None = None) -> PoolsDocument:
        """Exports existing machine pools as a document.

        Applying the exported document changes nothing. Use `to_yaml()` to save it. Warnings name the settings that
        cannot be recovered from MAAS.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(name)
        arguments: dict[str, object] = {}
        return cast(PoolsDocument, PoolsDocument._shaped(self._ask("describe", target, arguments, timeout)))

    @checked
    def preview_adopt(
        self,
        document: PoolsDocument | Mapping[str, Any],
        pool: str | None = None,
        machines: str | Sequence[str] = ANY,
        *,
        tags: str | Sequence[str] = (),
        zone: str | None = None,
        resource_pool: str | None = None,
        allow_replacement: bool = False,
        ignore_agent_name: bool = False,
        timeout: float | timedelta | None = None,
    ) -> AdoptionPreview:
        """Returns the plan for `adopt()` with these arguments, and for the `apply()` after it. Changes nothing.

        Args:
            pool: The name of the pool. Optional if only one pool qualifies.
            machines: Hostnames or system IDs. Default: the other filters select the machines. An empty list selects
                none.
            tags: Select the deployed machines with all of these MAAS tags.
            zone: Select the deployed machines in this availability zone.
            resource_pool: Select the deployed machines in this MAAS resource pool.
            allow_replacement: Adopt even if the next `apply()` would then release or redeploy a machine.
            ignore_agent_name: Accept machines that have an agent name, which usually means that another tool manages
                them.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "pool": pool,
            "machines": machines if isinstance(machines, str) else _name_list("machines", machines),
            "tags": tags if isinstance(tags, str) else _name_list("tags", tags),
            "zone": zone,
            "resource_pool": resource_pool,
            "allow_replacement": allow_replacement,
            "ignore_agent_name": ignore_agent_name,
        }
        return given(AdoptionPreview, self._ask("preview_adopt", target, arguments, timeout))

    @checked
    def adopt(
        self,
        document: PoolsDocument | Mapping[str, Any],
        pool: str | None = None,
        machines: str | Sequence[str] = ANY,
        *,
        tags: str | Sequence[str] = (),
        zone: str | None = None,
        resource_pool: str | None = None,
        allow_replacement: bool = False,
        ignore_agent_name: bool = False,
        timeout: float | timedelta | None = None,
    ) -> AdoptedMachines:
        """Makes deployed machines members of a pool. It never powers, releases or redeploys them, and you can repeat
        it.

        Requires the API key of the machines' owner, who must be a MAAS administrator. A machine must match every
        filter that is set. The call fails if a machine cannot be adopted, or would be replaced.

        Args:
            pool: The name of the pool. Optional if only one pool qualifies.
            machines: Hostnames or system IDs. Default: the other filters select the machines. An empty list selects
                none.
            tags: Select the deployed machines with all of these MAAS tags.
            zone: Select the deployed machines in this availability zone.
            resource_pool: Select the deployed machines in this MAAS resource pool.
            allow_replacement: Adopt even if the next `apply()` would then release or redeploy a machine.
            ignore_agent_name: Accept machines that have an agent name, which usually means that another tool manages
                them.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "pool": pool,
            "machines": machines if isinstance(machines, str) else _name_list("machines", machines),
            "tags": tags if isinstance(tags, str) else _name_list("tags", tags),
            "zone": zone,
            "resource_pool": resource_pool,
            "allow_replacement": allow_replacement,
            "ignore_agent_name": ignore_agent_name,
        }
        return given(AdoptedMachines, self._ask("adopt", target, arguments, timeout))

    @checked
    def preview_disown(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        machines: str | Sequence[str],
        *,
        timeout: float | timedelta | None = None,
    ) -> DisownPreview:
        """Returns the plan for `disown()`, without changing anything.

        Args:
            machines: Hostnames or system IDs.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {
            "machines": machines if isinstance(machines, str) else _name_list("machines", machines),
        }
        return given(DisownPreview, self._ask("preview_disown", target, arguments, timeout))

    @checked
    def disown(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        machines: str | Sequence[str],
        *,
        timeout: float | timedelta | None = None,
    ) -> DisownedMachines:
        """Removes machines from their pools, and leaves them running.

        The next `apply()` allocates replacements, unless you lower the pool's `size`.

        Args:
            machines: Hostnames or system IDs.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {
            "machines": machines if isinstance(machines, str) else _name_list("machines", machines),
        }
        return given(DisownedMachines, self._ask("disown", target, arguments, timeout))

    @checked
    def machine_holders(self, *, timeout: float | timedelta | None = None) -> MachineHolders:
        """Lists every allocated or deployed machine with what holds it, according to MAAS alone.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {}
        return given(MachineHolders, self._ask("machine_holders", target, arguments, timeout))

    @checked
    def remove(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        machine: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Marks a machine for removal from its pool.

        The next `apply()` releases the machine and allocates a replacement. The pools do not allocate the machine
        again for a week, unless you call `readmit()`.

        Args:
            machine: The hostname or system ID of the machine.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {"machine": machine}
        self._ask("remove", target, arguments, timeout)

    @checked
    def readmit(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        machine: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes a removed or failed machine eligible for allocation to these machine pools again.

        Args:
            machine: The hostname or system ID of the machine.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {"machine": machine}
        self._ask("readmit", target, arguments, timeout)

    @checked
    def begin_maintenance(
        self,
        machine: str | None = None,
        *,
        zone: str | None = None,
        tag: str | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[str]:
        """Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.

        Machines in maintenance are not replaced, released or allocated. This adds the MAAS tag `maintenance`, which
        requires an admin API key.

        Args:
            machine: The hostname or system ID of one machine.
            zone: Select all machines in this availability zone.
            tag: Select all machines with this MAAS tag.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {"machine": machine, "zone": zone, "tag": tag}
        return cast("builtins.list[str]", self._ask("begin_maintenance", target, arguments, timeout))

    @checked
    def end_maintenance(
        self,
        machine: str | None = None,
        *,
        zone: str | None = None,
        tag: str | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[str]:
        """Takes machines out of maintenance, and returns their hostnames.

        Args:
            machine: The hostname or system ID of one machine.
            zone: Select all machines in this availability zone.
            tag: Select all machines with this MAAS tag.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {"machine": machine, "zone": zone, "tag": tag}
        return cast("builtins.list[str]", self._ask("end_maintenance", target, arguments, timeout))

    @checked
    def scale(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        size: int,
        pool: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Sets the size of a machine pool without editing the document, and returns the pool's name.

        The size must be between the document's `min_size` and `max_size`. The next `apply()` makes the change; a
        running `reconcile()` picks it up within a minute.

        Args:
            size: The number of nodes or machines.
            pool: The name of the pool. Optional if only one pool qualifies.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {"size": size, "pool": pool}
        return cast("str", self._ask("scale", target, arguments, timeout))

    @checked
    def pause(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Pauses the machine pools, so that no process updates, restarts or repairs them until you call `resume()`.

        `delete()` still releases the machines.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {}
        self._ask("pause", target, arguments, timeout)

    @checked
    def resume(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Resumes paused machine pools. Also retries a rolling update that was suspended because machines failed.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {}
        self._ask("resume", target, arguments, timeout)


class AsyncPoolDriver(DriverBase):
    """The generated methods of `AsyncPoolDriver`."""

    __slots__ = ()

    @overload
    async def check(
        self,
        document: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> SetCheck: ...

    @overload
    async def check(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> Preflight: ...

    @checked
    async def check(
        self,
        document: DocumentSet | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> Any:
        """Checks every prerequisite of `apply()` and reports all findings together. Changes nothing.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            bootstrap_kubeconfig: Kubeconfig of the temporary cluster to which the driver applies a new gateway's
                manifest, instead of writing it to a file. Overrides the driver's setting.
        """
        target = _set_argument(document) if isinstance(document, DocumentSet) else _written(document)
        arguments: dict[str, object] = {
            "allow": _name_list("allow", allow),
            "bootstrap_kubeconfig": None if bootstrap_kubeconfig is None else fspath(bootstrap_kubeconfig),
        }
        kind: type[Any] = SetCheck if isinstance(document, DocumentSet) else Preflight
        return given(kind, await self._ask("check", target, arguments, timeout))

    @overload
    async def preview(
        self,
        document: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
        prune: bool = False,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> SetPreview: ...

    @overload
    async def preview(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> PoolsPreview: ...

    @checked
    async def preview(
        self,
        document: DocumentSet | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
        prune: bool = False,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Any:
        """Returns the plan for `apply()`, without changing anything.

        `blockers` lists the problems that would prevent the operation. In the plan of a `DocumentSet`, each free
        machine counts for one document.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
            prune: Also remove the settings and worker pools that no document has set. A saved plan remembers this.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
            bootstrap_kubeconfig: Kubeconfig of the temporary cluster to which the driver applies a new gateway's
                manifest, instead of writing it to a file. Overrides the driver's setting.
            concurrency: Maximum number of documents of a set that run at once. A document starts only if the free
                machines and addresses cover the peaks of all running documents. Default: 1.
            fail_fast: Fail after three successive failed attempts to add a node. In a set, also start no document after
                a failure; those that have not started fail with `NOT_STARTED`.
        """
        target = _set_argument(document) if isinstance(document, DocumentSet) else _written(document)
        arguments: dict[str, object] = {
            "max_lost": max_lost,
            "prune": prune,
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
            "bootstrap_kubeconfig": None if bootstrap_kubeconfig is None else fspath(bootstrap_kubeconfig),
            "concurrency": concurrency,
            "fail_fast": fail_fast,
        }
        kind: type[Any] = SetPreview if isinstance(document, DocumentSet) else PoolsPreview
        return given(kind, await self._ask("preview", target, arguments, timeout))

    @overload
    def apply(
        self,
        document: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        plan: SetPlan = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
        manifest: str | PathLike[str] | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[SetOutcome]: ...

    @overload
    def apply(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
        fail_fast: bool = False,
    ) -> Operation[AppliedPools]: ...

    @awaitable
    @checked
    def apply(
        self,
        document: DocumentSet | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed | SetPlan = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
        manifest: str | PathLike[str] | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[Any]:
        """Reconciles the machine pools with the document, or resumes an interrupted run.

        Allocates and deploys missing machines, replaces outdated machines and releases surplus machines. You can
        safely repeat the call. To apply only the changes that you have reviewed, pass the result of `preview()` as
        `plan`.

        For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them
        before the first change. If a document fails later, the others continue, and the operation then fails with
        its error; `documents` in the error's details lists every result.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
            approve_repave: Approve replacing nodes, and removing a pool that has nodes. Without approval, such an
                operation fails with `APPROVAL_NEEDED` before it changes anything, and `replaces` in the error's details
                lists the nodes. Resuming an approved operation needs no second approval.
            wait_for_approval: Wait for a user to approve the repave in Palette. Palette asks for approval only when a
                cluster profile changes.
            ignore_blockers: Start although the plan has a blocker that Palette can wait for, such as too few machines,
                or a finding of Palette's validation. No safety guard is skipped.
            prune: Also remove the settings and worker pools that no document has set. A saved plan remembers this.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
            manifest: Path for the manifest that registers a new gateway. The file contains secrets. On the
                `apply_manifest` event, apply it to a small cluster that can reach Palette and MAAS. Default:
                `gateway-manifest.yaml`.
            bootstrap_kubeconfig: Kubeconfig of the temporary cluster to which the driver applies a new gateway's
                manifest, instead of writing it to a file. Overrides the driver's setting.
            concurrency: Maximum number of documents of a set that run at once. A document starts only if the free
                machines and addresses cover the peaks of all running documents. Default: 1.
            fail_fast: Fail after three successive failed attempts to add a node. In a set, also start no document after
                a failure; those that have not started fail with `NOT_STARTED`.
        """
        target = _set_argument(document) if isinstance(document, DocumentSet) else _written(document)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "max_lost": max_lost,
            "approve_repave": approve_repave,
            "wait_for_approval": wait_for_approval,
            "ignore_blockers": ignore_blockers,
            "prune": prune,
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
            "manifest": None if manifest is None else fspath(manifest),
            "bootstrap_kubeconfig": None if bootstrap_kubeconfig is None else fspath(bootstrap_kubeconfig),
            "concurrency": concurrency,
            "fail_fast": fail_fast,
        }
        kind: type[Any] = SetOutcome if isinstance(document, DocumentSet) else AppliedPools
        return self._begin("apply", target, arguments, kind)

    @awaitable
    @checked
    def reconcile(
        self,
        pools: str | PathLike[str] | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> Operation[None]:
        """Reconciles the machine pools continuously, replacing machines that fail.

        Accepts a document or a file path. The file is reloaded when it changes. The operation continues after MAAS
        errors, and has no timeout unless you pass one. To stop it, call `stop()` or leave the loop over its events.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
        """
        target = _written(pools) if isinstance(pools, Mapping) else fspath(pools)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
        }
        return self._begin("reconcile", target, arguments, type(None))

    @overload
    async def preview_delete(
        self,
        pools: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> SetPreview: ...

    @overload
    async def preview_delete(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> DeletionPreview: ...

    @checked
    async def preview_delete(
        self,
        pools: DocumentSet | str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> Any:
        """Lists the resources that `delete()` would release, without changing anything.

        To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _set_argument(pools) if isinstance(pools, DocumentSet) else _target(pools)
        arguments: dict[str, object] = {"allow": _name_list("allow", allow)}
        kind: type[Any] = SetPreview if isinstance(pools, DocumentSet) else DeletionPreview
        return given(kind, await self._ask("preview_delete", target, arguments, timeout))

    @overload
    def delete(
        self,
        pools: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        plan: SetPlan = ANY,
        allow: Sequence[Risk] = (),
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[SetOutcome]: ...

    @overload
    def delete(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        allow: Sequence[Risk] = (),
    ) -> Operation[ReleasedPools]: ...

    @awaitable
    @checked
    def delete(
        self,
        pools: DocumentSet | str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed | SetPlan = ANY,
        allow: Sequence[Risk] = (),
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[Any]:
        """Releases all machines in a document's pools.

        If you pass the document, Kubernetes workers are drained and removed from their cluster first. If you pass
        only its name, releasing a worker needs `"no_drain"` in `allow`.

        A `DocumentSet` is deleted in reverse order, without the resources that do not exist. If any deletion is
        blocked, nothing is changed.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            concurrency: Maximum number of documents of a set that run at once. A document starts only if the free
                machines and addresses cover the peaks of all running documents. Default: 1.
            fail_fast: Fail after three successive failed attempts to add a node. In a set, also start no document after
                a failure; those that have not started fail with `NOT_STARTED`.
        """
        target = _set_argument(pools) if isinstance(pools, DocumentSet) else _target(pools)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "allow": _name_list("allow", allow),
            "concurrency": concurrency,
            "fail_fast": fail_fast,
        }
        kind: type[Any] = SetOutcome if isinstance(pools, DocumentSet) else ReleasedPools
        return self._begin("delete", target, arguments, kind)

    @awaitable
    @checked
    def destroy(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        allow: Sequence[Risk] = (),
    ) -> Operation[ReleasedPools]:
        """Releases all machines in a document's pools, after draining any Kubernetes workers.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "allow": _name_list("allow", allow),
        }
        return self._begin("destroy", target, arguments, ReleasedPools)

    @checked
    async def preview_service(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = ANY,
        machines: Sequence[str] = ANY,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> ServicePreview:
        """Returns the plan for `service()` with these arguments, without changing anything.

        `blockers` lists the problems that would prevent the operation.

        Args:
            tests: Names or tags of the MAAS testing scripts to run. If empty, the machines are restarted instead.
            parameters: Parameters for each script, such as `{"firmware-r740": {"version": "2.19"}}`.
            pools: Names of the pools to service. Default: all pools of workers or machines. An empty list selects none.
            machines: Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An
                empty list selects none.
            max_parallel: Maximum number of unavailable machines, including machines that are locked, in maintenance, or
                being serviced by another call. Default: 1.
            between: Delay after each machine. In seconds, or a `timedelta`.
            older_than: Skip machines that passed all of the tests within this period. In seconds, or a `timedelta`.
            allow_power_cut: Allow a hard power-off if neither MAAS nor the `shut_down` hook can shut a machine down
                gracefully. Without it, the driver refuses to service such machines.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "tests": _name_list("tests", tests),
            "parameters": parameters,
            "pools": _name_list("pools", pools),
            "machines": _name_list("machines", machines),
            "max_parallel": max_parallel,
            "between": _milliseconds("between", between) if between else None,
            "older_than": None if older_than is None else _milliseconds("older_than", older_than),
            "allow_power_cut": allow_power_cut,
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
        }
        return given(ServicePreview, await self._ask("preview_service", target, arguments, timeout))

    @awaitable
    @checked
    def service(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = ANY,
        machines: Sequence[str] = ANY,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> Operation[ServicedPools]:
        """Runs a rolling restart, or rolling MAAS hardware tests, on the machines in a document's pools.

        Kubernetes workers are drained first. The first failure stops the operation, and the failed machine stays out
        of service. After an interruption or a repair, repeat the call to continue with the remaining machines.

        Args:
            tests: Names or tags of the MAAS testing scripts to run. If empty, the machines are restarted instead.
            parameters: Parameters for each script, such as `{"firmware-r740": {"version": "2.19"}}`.
            pools: Names of the pools to service. Default: all pools of workers or machines. An empty list selects none.
            machines: Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An
                empty list selects none.
            max_parallel: Maximum number of unavailable machines, including machines that are locked, in maintenance, or
                being serviced by another call. Default: 1.
            between: Delay after each machine. In seconds, or a `timedelta`.
            older_than: Skip machines that passed all of the tests within this period. In seconds, or a `timedelta`.
            allow_power_cut: Allow a hard power-off if neither MAAS nor the `shut_down` hook can shut a machine down
                gracefully. Without it, the driver refuses to service such machines.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "tests": _name_list("tests", tests),
            "parameters": parameters,
            "pools": _name_list("pools", pools),
            "machines": _name_list("machines", machines),
            "max_parallel": max_parallel,
            "between": _milliseconds("between", between) if between else None,
            "older_than": None if older_than is None else _milliseconds("older_than", older_than),
            "allow_power_cut": allow_power_cut,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
        }
        return self._begin("service", target, arguments, ServicedPools)

    @checked
    async def preview_repair(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        machines: Sequence[str] = (),
        allowed: Mapping[str, Any] | None = None,
        watch: bool = False,
        allow_power_cut: bool = False,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> RepairPreview:
        """Lists the unhealthy machines and the steps that `repair()` would take.

        Changes nothing, and calls no hook other than `is_ready`.

        Args:
            machines: Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers
                the other machines, also if the list is empty.
            allowed: The repair policy for pools that have none, such as those of a cluster, in the format of a machine
                pool's `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
            watch: Keep monitoring and repairing until the operation is stopped.
            allow_power_cut: Cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "machines": _name_list("machines", machines),
            "allowed": allowed,
            "watch": watch,
            "allow_power_cut": allow_power_cut,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
        }
        return await self._begin("preview_repair", target, arguments, RepairPreview)

    @awaitable
    @checked
    def repair(
        self,
        document: PoolsDocument | Mapping[str, Any],
        *,
        machines: Sequence[str] = (),
        allowed: Mapping[str, Any] | None = None,
        watch: bool = False,
        allow_power_cut: bool = False,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        ignore_windows: bool = False,
    ) -> Operation[RepairedMachines]:
        """Repairs unreachable machines, following the `repair` policy of each machine pool.

        If `ready.replace_after_s` is set, a machine that cannot be repaired is marked Broken and replaced. Other
        changes in the document are not applied.

        Args:
            machines: Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers
                the other machines, also if the list is empty.
            allowed: The repair policy for pools that have none, such as those of a cluster, in the format of a machine
                pool's `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
            watch: Keep monitoring and repairing until the operation is stopped.
            allow_power_cut: Cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
            ignore_windows: Take the machines of machine pools out of service even outside their `maintenance_windows`.
                Otherwise the operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "machines": _name_list("machines", machines),
            "allowed": allowed,
            "watch": watch,
            "allow_power_cut": allow_power_cut,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "allow": _name_list("allow", allow),
            "ignore_windows": ignore_windows,
        }
        return self._begin("repair", target, arguments, RepairedMachines)

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> dict[str, Status]:
        """Returns the status of all machine pools in the MAAS region, keyed by document name.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {}
        return given(dict[str, Status], await self._ask("list", target, arguments, timeout))

    @checked
    async def get(self, name: str, *, timeout: float | timedelta | None = None) -> Status:
        """Returns the status of the machine pools with this document name.

        Fails with `NOT_FOUND` if no machine pools have this name. The error lists the names that exist.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(name)
        arguments: dict[str, object] = {}
        return given(Status, await self._ask("get", target, arguments, timeout))

    @checked
    async def status(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> Status:
        """Returns the current MAAS status of the machines in a document's pools.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {}
        return given(Status, await self._ask("status", target, arguments, timeout))

    @checked
    async def describe(self, name: str, *, timeout: float | timedelta | None = None) -> PoolsDocument:
        """Exports existing machine pools as a document.

        Applying the exported document changes nothing. Use `to_yaml()` to save it. Warnings name the settings that
        cannot be recovered from MAAS.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(name)
        arguments: dict[str, object] = {}
        return cast(PoolsDocument, PoolsDocument._shaped(await self._ask("describe", target, arguments, timeout)))

    @checked
    async def preview_adopt(
        self,
        document: PoolsDocument | Mapping[str, Any],
        pool: str | None = None,
        machines: str | Sequence[str] = ANY,
        *,
        tags: str | Sequence[str] = (),
        zone: str | None = None,
        resource_pool: str | None = None,
        allow_replacement: bool = False,
        ignore_agent_name: bool = False,
        timeout: float | timedelta | None = None,
    ) -> AdoptionPreview:
        """Returns the plan for `adopt()` with these arguments, and for the `apply()` after it. Changes nothing.

        Args:
            pool: The name of the pool. Optional if only one pool qualifies.
            machines: Hostnames or system IDs. Default: the other filters select the machines. An empty list selects
                none.
            tags: Select the deployed machines with all of these MAAS tags.
            zone: Select the deployed machines in this availability zone.
            resource_pool: Select the deployed machines in this MAAS resource pool.
            allow_replacement: Adopt even if the next `apply()` would then release or redeploy a machine.
            ignore_agent_name: Accept machines that have an agent name, which usually means that another tool manages
                them.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "pool": pool,
            "machines": machines if isinstance(machines, str) else _name_list("machines", machines),
            "tags": tags if isinstance(tags, str) else _name_list("tags", tags),
            "zone": zone,
            "resource_pool": resource_pool,
            "allow_replacement": allow_replacement,
            "ignore_agent_name": ignore_agent_name,
        }
        return given(AdoptionPreview, await self._ask("preview_adopt", target, arguments, timeout))

    @checked
    async def adopt(
        self,
        document: PoolsDocument | Mapping[str, Any],
        pool: str | None = None,
        machines: str | Sequence[str] = ANY,
        *,
        tags: str | Sequence[str] = (),
        zone: str | None = None,
        resource_pool: str | None = None,
        allow_replacement: bool = False,
        ignore_agent_name: bool = False,
        timeout: float | timedelta | None = None,
    ) -> AdoptedMachines:
        """Makes deployed machines members of a pool. It never powers, releases or redeploys them, and you can repeat
        it.

        Requires the API key of the machines' owner, who must be a MAAS administrator. A machine must match every
        filter that is set. The call fails if a machine cannot be adopted, or would be replaced.

        Args:
            pool: The name of the pool. Optional if only one pool qualifies.
            machines: Hostnames or system IDs. Default: the other filters select the machines. An empty list selects
                none.
            tags: Select the deployed machines with all of these MAAS tags.
            zone: Select the deployed machines in this availability zone.
            resource_pool: Select the deployed machines in this MAAS resource pool.
            allow_replacement: Adopt even if the next `apply()` would then release or redeploy a machine.
            ignore_agent_name: Accept machines that have an agent name, which usually means that another tool manages
                them.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _written(document)
        arguments: dict[str, object] = {
            "pool": pool,
            "machines": machines if isinstance(machines, str) else _name_list("machines", machines),
            "tags": tags if isinstance(tags, str) else _name_list("tags", tags),
            "zone": zone,
            "resource_pool": resource_pool,
            "allow_replacement": allow_replacement,
            "ignore_agent_name": ignore_agent_name,
        }
        return given(AdoptedMachines, await self._ask("adopt", target, arguments, timeout))

    @checked
    async def preview_disown(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        machines: str | Sequence[str],
        *,
        timeout: float | timedelta | None = None,
    ) -> DisownPreview:
        """Returns the plan for `disown()`, without changing anything.

        Args:
            machines: Hostnames or system IDs.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {
            "machines": machines if isinstance(machines, str) else _name_list("machines", machines),
        }
        return given(DisownPreview, await self._ask("preview_disown", target, arguments, timeout))

    @checked
    async def disown(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        machines: str | Sequence[str],
        *,
        timeout: float | timedelta | None = None,
    ) -> DisownedMachines:
        """Removes machines from their pools, and leaves them running.

        The next `apply()` allocates replacements, unless you lower the pool's `size`.

        Args:
            machines: Hostnames or system IDs.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {
            "machines": machines if isinstance(machines, str) else _name_list("machines", machines),
        }
        return given(DisownedMachines, await self._ask("disown", target, arguments, timeout))

    @checked
    async def machine_holders(self, *, timeout: float | timedelta | None = None) -> MachineHolders:
        """Lists every allocated or deployed machine with what holds it, according to MAAS alone.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {}
        return given(MachineHolders, await self._ask("machine_holders", target, arguments, timeout))

    @checked
    async def remove(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        machine: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Marks a machine for removal from its pool.

        The next `apply()` releases the machine and allocates a replacement. The pools do not allocate the machine
        again for a week, unless you call `readmit()`.

        Args:
            machine: The hostname or system ID of the machine.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {"machine": machine}
        await self._ask("remove", target, arguments, timeout)

    @checked
    async def readmit(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        machine: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes a removed or failed machine eligible for allocation to these machine pools again.

        Args:
            machine: The hostname or system ID of the machine.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {"machine": machine}
        await self._ask("readmit", target, arguments, timeout)

    @checked
    async def begin_maintenance(
        self,
        machine: str | None = None,
        *,
        zone: str | None = None,
        tag: str | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[str]:
        """Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.

        Machines in maintenance are not replaced, released or allocated. This adds the MAAS tag `maintenance`, which
        requires an admin API key.

        Args:
            machine: The hostname or system ID of one machine.
            zone: Select all machines in this availability zone.
            tag: Select all machines with this MAAS tag.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {"machine": machine, "zone": zone, "tag": tag}
        return cast("builtins.list[str]", await self._ask("begin_maintenance", target, arguments, timeout))

    @checked
    async def end_maintenance(
        self,
        machine: str | None = None,
        *,
        zone: str | None = None,
        tag: str | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[str]:
        """Takes machines out of maintenance, and returns their hostnames.

        Args:
            machine: The hostname or system ID of one machine.
            zone: Select all machines in this availability zone.
            tag: Select all machines with this MAAS tag.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {"machine": machine, "zone": zone, "tag": tag}
        return cast("builtins.list[str]", await self._ask("end_maintenance", target, arguments, timeout))

    @checked
    async def scale(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        size: int,
        pool: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Sets the size of a machine pool without editing the document, and returns the pool's name.

        The size must be between the document's `min_size` and `max_size`. The next `apply()` makes the change; a
        running `reconcile()` picks it up within a minute.

        Args:
            size: The number of nodes or machines.
            pool: The name of the pool. Optional if only one pool qualifies.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {"size": size, "pool": pool}
        return cast("str", await self._ask("scale", target, arguments, timeout))

    @checked
    async def pause(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Pauses the machine pools, so that no process updates, restarts or repairs them until you call `resume()`.

        `delete()` still releases the machines.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {}
        await self._ask("pause", target, arguments, timeout)

    @checked
    async def resume(
        self,
        pools: str | PoolsDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Resumes paused machine pools. Also retries a rolling update that was suspended because machines failed.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(pools)
        arguments: dict[str, object] = {}
        await self._ask("resume", target, arguments, timeout)
