"""Checks, creates, updates and deletes Kubernetes clusters on MAAS machines.

A document is a YAML file that describes a cluster or a gateway. A `Driver` compares a document with the running cluster
and applies the difference.

```python
import os

from palette_maas import maas, palette
from palette_maas.driver import ClusterDocument, Driver

document = ClusterDocument.read("cluster.yaml")
driver = Driver(maas.Client.from_env(), palette.Client.from_env(), maas_api_key=os.environ["MAAS_API_KEY"])
print(driver.check(document))
for event in driver.apply(document):
    print(event)
```
"""

from __future__ import annotations

import inspect
import os
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from typing import Any, cast, overload

from . import _native, errors, maas, palette
from ._arguments import _ALL, Agreed as Agreed
from ._arguments import _DEFAULT_INTERVAL, _DEFAULT_TIMEOUT, _limits, _machines, _repair, _replace, _service, _watch_options, _with_options
from ._calls import checked, decisive
from ._data import given
from ._document_set import DocumentSet, SetPlan, _set_argument
from ._documents import ClusterDocument, GatewayDocument, ProfileDocument, _kind, _target, _written
from ._documents import Document as Document
from ._documents import Gateway as Gateway
from ._hooks import Hook, Hooks
from ._hooks import checked as checked_hooks
from ._listing import module_dir
from ._mocking import Patchable
from ._native import ANY, Secret
from ._operation import Operation
from ._operation import T as T
from ._typing import Self
from ._world import WorldDict
from .errors import *  # noqa: F403
from .lifecycle_types import (
    AddonProfile,
    AffectedResource,
    AppliedCluster,
    AppliedProfile,
    BackupPolicy,
    BindingSubject,
    CloudAccount,
    ClusterPreview,
    ClusterProfile,
    ControlPlaneDocument,
    DeletedCluster,
    DeletedProfile,
    DeletionPreview,
    DocumentCheck,
    DocumentOutcome,
    DocumentPreview,
    DriverStatus as Status,
    Endpoints,
    Event,
    Features,
    GatewayQuestion,
    ImageRegistry,
    InstalledGateway,
    MaasAccess,
    MachineHolders,
    MachineRequirements,
    NamespaceDocument,
    NetworkDocument,
    ObservedCondition,
    ObservedMachine,
    ObservedNode,
    OsPatching,
    PackManifest,
    PackOverride,
    PaletteAccess,
    PoolsPreview,
    Preflight,
    Problem,
    ProfilePack,
    ProfilePreview,
    Proxy,
    RepairPreview,
    RepairedMachines,
    ReplacedNodes,
    Resource,
    RoleBindingDocument,
    Risk,
    SavedPlan,
    Scan,
    ScanPolicy,
    SecretSourceEnv,
    SecretSourceFile,
    SecretVariable,
    ServicePreview,
    ServicedPools,
    SetCheck,
    SetOutcome,
    SetPreview,
    StrategyCustom,
    StrategyCustomCustom,
    Taint,
    UnhealthyMachine,
    VariableDefinition,
    WorkerPoolDocument,
    World,
)

__all__ = [
    "BACK",
    "AddonProfile",
    "AffectedResource",
    "AppliedCluster",
    "AppliedProfile",
    "AsyncDriver",
    "BackupPolicy",
    "BindingSubject",
    "CloudAccount",
    "ClusterDocument",
    "ClusterPreview",
    "ClusterProfile",
    "ControlPlaneDocument",
    "DeletedCluster",
    "DeletedProfile",
    "DeletionPreview",
    "DocumentCheck",
    "DocumentOutcome",
    "DocumentPreview",
    "DocumentSet",
    "Driver",
    "Endpoints",
    "Event",
    "Features",
    "GatewayDocument",
    "GatewayQuestion",
    "ImageRegistry",
    "InstalledGateway",
    "MaasAccess",
    "MachineHolders",
    "MachineRequirements",
    "NamespaceDocument",
    "NetworkDocument",
    "ObservedCondition",
    "ObservedMachine",
    "ObservedNode",
    "Operation",
    "OsPatching",
    "PackManifest",
    "PackOverride",
    "PaletteAccess",
    "Preflight",
    "Problem",
    "ProfileDocument",
    "ProfilePack",
    "ProfilePreview",
    "Proxy",
    "RepairPreview",
    "RepairedMachines",
    "ReplacedNodes",
    "Resource",
    "RoleBindingDocument",
    "Risk",
    "SavedPlan",
    "Scan",
    "ScanPolicy",
    "SecretSourceEnv",
    "SecretSourceFile",
    "SecretVariable",
    "ServicePreview",
    "ServicedPools",
    "SetCheck",
    "SetOutcome",
    "SetPreview",
    "Status",
    "StrategyCustom",
    "StrategyCustomCustom",
    "Taint",
    "UnhealthyMachine",
    "VariableDefinition",
    "WorkerPoolDocument",
]
__all__ += errors.__all__
__dir__ = module_dir(__name__)

BACK: Any = type("Back", (), {"__repr__": lambda self: "BACK"})()
"""Return this value from the `ask` callback of `gateway_wizard()` to go back to the previous prompt."""


def _maas_variables() -> dict[str, str]:
    return {name: value for name, value in os.environ.items() if name.startswith("MAAS_")}


class _Driver(Patchable):
    """Constructors and operations shared by `Driver` and `AsyncDriver`."""

    __slots__ = ("_native",)

    _awaited = False

    @checked
    def __init__(
        self,
        maas: maas.Client | maas.AsyncClient | None,
        palette: palette.Client | palette.AsyncClient,
        *,
        maas_endpoint: str | None = None,
        maas_api_key: str | Secret[str] | None = None,
        bootstrap_kubeconfig: str | os.PathLike[str] | None = None,
        without_maas: bool = False,
        interval: float | timedelta = _DEFAULT_INTERVAL,
        timeout: float | timedelta = _DEFAULT_TIMEOUT,
    ) -> None:
        """Creates a driver from a MAAS client and a Palette client.

        Args:
            maas: The MAAS client, whose clock the driver uses. With `None`, the driver uses only Palette, and adds or
                removes nodes only if `without_maas` is set.
            palette: The Palette client, scoped to the project to work in.
            maas_endpoint: The URL at which the Palette gateway reaches MAAS. Default: the URL of `maas`.
            maas_api_key: The MAAS API key for the gateway to use. Required only if the driver has to create the cloud
                account. Palette stores this key.
            bootstrap_kubeconfig: Kubeconfig, with one context, of the temporary cluster to which the driver applies a
                new gateway's manifest. `check()` and `preview()` test that cluster. Default: you apply the manifest.
            without_maas: Send MAAS no request, and add and remove nodes without the checks that need it. Palette may
                then release a machine that is in maintenance, or allocate one whose disks a machine pool keeps.
            interval: Polling interval during an operation, in seconds or as a timedelta. Default: 20 seconds, and 50 in a long wait.
            timeout: Maximum duration of an operation, in seconds or as a timedelta.
        """
        key = maas_api_key.expose() if isinstance(maas_api_key, Secret) else maas_api_key
        if key is not None and not isinstance(key, str):
            raise errors.InvalidInputError(f"`maas_api_key`: expected a str or a Secret, not {type(key).__name__}")
        if not isinstance(without_maas, bool):
            raise errors.InvalidInputError(f"`without_maas`: expected a bool, not {type(without_maas).__name__}")
        watch = _watch_options(interval, timeout)
        try:
            clients = None if maas is None else maas._client, palette._client
        except AttributeError:
            raise errors.InvalidInputError("expected a MAAS client and a Palette client, in this order") from None
        bootstrap = None if bootstrap_kubeconfig is None else os.fspath(bootstrap_kubeconfig)
        self._native = _native.Driver(*clients, self._awaited, watch, maas_endpoint, key, bootstrap, without_maas)

    @classmethod
    @checked
    def from_env(
        cls,
        *,
        maas_endpoint: str | None = None,
        maas_api_key: str | Secret[str] | None = None,
        bootstrap_kubeconfig: str | os.PathLike[str] | None = None,
        without_maas: bool = False,
        interval: float | timedelta = _DEFAULT_INTERVAL,
        timeout: float | timedelta = _DEFAULT_TIMEOUT,
    ) -> Self:
        """Creates a driver from environment variables.

        Reads `MAAS_URL`, `MAAS_API_KEY`, `PALETTE_URL`, `PALETTE_API_KEY` and `PALETTE_PROJECT`. If neither MAAS
        variable is set, the driver uses only Palette.

        Args:
            maas_endpoint: The URL at which the Palette gateway reaches MAAS. Default: `MAAS_URL`.
            maas_api_key: The MAAS API key for the gateway to use. Required only if the driver has to create the cloud
                account. Palette stores this key, so it does not default to your own `MAAS_API_KEY`.
            bootstrap_kubeconfig: Kubeconfig, with one context, of the temporary cluster to which the driver applies a
                new gateway's manifest. `check()` and `preview()` test that cluster. Default: you apply the manifest.
            without_maas: Send MAAS no request, and add and remove nodes without the checks that need it. Palette may
                then release a machine that is in maintenance, or allocate one whose disks a machine pool keeps.
            interval: Polling interval during an operation, in seconds or as a timedelta. Default: 20 seconds, and 50 in a long wait.
            timeout: Maximum duration of an operation, in seconds or as a timedelta.
        """
        client: maas.Client | maas.AsyncClient | None = None
        try:
            client = maas.AsyncClient.from_env() if cls._awaited else maas.Client.from_env()
        except errors.InvalidInputError:
            if not without_maas and _native.call_engine("is_maas_configured", {"variables": _maas_variables()}) == "true":
                raise
        clusters: palette.Client | palette.AsyncClient = palette.AsyncClient.from_env() if cls._awaited else palette.Client.from_env()
        return cls(client, clusters, maas_endpoint=maas_endpoint, maas_api_key=maas_api_key, bootstrap_kubeconfig=bootstrap_kubeconfig, without_maas=without_maas, interval=interval, timeout=timeout)

    def _begin(
        self,
        name: str,
        asked: object,
        kind: type[T],
        limits: dict[str, Any],
        hooks: Mapping[str, Callable[[ObservedNode], Any]] | None = None,
    ) -> Operation[T]:
        hooks = dict(hooks or {})
        return Operation(self._native.start(name, asked, list(hooks), limits), kind, name, Hooks(hooks), self._awaited)

    @classmethod
    @decisive("kubeconfig", "context")
    def cluster_api(
        cls,
        *,
        maas: maas.Client | maas.AsyncClient,
        kubeconfig: str | os.PathLike[str] | None = None,
        context: str | None = None,
        namespace: str | None = None,
        interval: float | timedelta = _DEFAULT_INTERVAL,
        timeout: float | timedelta = _DEFAULT_TIMEOUT,
    ) -> Self:
        """Creates a driver that manages clusters through Cluster API and its MAAS provider, without Palette.

        `check()`, `preview()`, `apply()`, `delete()`, `describe()` and `kubeconfig()` accept the same documents and
        return the same types as they do with Palette.

        ```python
        from palette_maas import maas
        from palette_maas.driver import ClusterDocument, Driver

        driver = Driver.cluster_api(maas=maas.Client.from_env(), kubeconfig="management.kubeconfig")
        print(driver.check(ClusterDocument.read("cluster.yaml")))
        ```

        Args:
            maas: A client for the MAAS region that the provider allocates machines from. The driver uses this client's
                clock.
            kubeconfig: Path of the management cluster's kubeconfig. Default: the same as `kubectl`, which is the files
                in `KUBECONFIG`, or `~/.kube/config`, or the service account inside a pod.
            context: The kubeconfig context to use. Default: the current context.
            namespace: The namespace for the Cluster API objects, created if it does not exist. Default: the namespace
                of the context, or `default`.
            interval: Polling interval during an operation, in seconds or as a timedelta. Default: 20 seconds, and 50 in a long wait.
            timeout: Maximum duration of an operation, in seconds or as a timedelta.
        """
        places = {"kubeconfig": None if kubeconfig is None else os.fspath(kubeconfig), "context": context, "namespace": namespace}
        management = {name: place for name, place in places.items() if place is not None}
        watch = _watch_options(interval, timeout)
        try:
            client = maas._client
        except AttributeError:
            raise errors.InvalidInputError(f"`maas`: expected a MAAS client, not {maas!r}") from None
        driver = cls.__new__(cls)
        driver._native = _native.Driver.cluster_api(client, cls._awaited, watch, management)
        return driver

    @overload
    def apply(
        self,
        document: DocumentSet,
        *,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        ignore_windows: bool = False,
        plan: SetPlan = ANY,
        max_lost: int | str = ANY,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
        manifest: str | os.PathLike[str] | None = None,
        bootstrap_kubeconfig: str | os.PathLike[str] | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[SetOutcome]: ...

    @overload
    def apply(  # type: ignore[overload-overlap]
        self,
        document: GatewayDocument,
        *,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        timeout: float | timedelta | None = None,
        manifest: str | os.PathLike[str] | None = None,
        bootstrap_kubeconfig: str | os.PathLike[str] | None = None,
    ) -> Operation[InstalledGateway]: ...

    @overload
    def apply(  # type: ignore[overload-overlap]
        self, document: ProfileDocument, *, plan: Agreed = ANY, timeout: float | timedelta | None = None
    ) -> Operation[AppliedProfile]: ...

    @overload
    def apply(
        self,
        document: Document,
        *,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        timeout: float | timedelta | None = None,
        manifest: str | os.PathLike[str] | None = None,
        bootstrap_kubeconfig: str | os.PathLike[str] | None = None,
        fail_fast: bool = False,
    ) -> Operation[AppliedCluster]: ...

    @checked
    def apply(
        self,
        document: Document | Gateway | DocumentSet,
        *,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        ignore_windows: bool = False,
        plan: Agreed | SetPlan = ANY,
        max_lost: int | str = ANY,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
        manifest: str | os.PathLike[str] | None = None,
        bootstrap_kubeconfig: str | os.PathLike[str] | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[Any]:
        """Creates or updates a cluster, gateway or cluster profile to match the document, or resumes an interrupted run.

        The call is idempotent: completed steps are not repeated. To apply only the changes that you have reviewed, pass
        the preview as `plan`:

        ```python
        preview = driver.preview(document)
        print(preview)
        driver.apply(document, plan=preview).result()
        ```

        For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them before
        the first change. If a document fails later, the others continue, and the call then raises its error;
        `details["documents"]` lists every result. `max_lost` limits the whole run, and `timeout` each document.

        Args:
            document: The desired state. For a gateway, the result is an `InstalledGateway`; for a profile, it is an
                `AppliedProfile`.
            approve_repave: Approve replacing nodes, and removing a pool that has nodes. Without it, such a call raises
                `RefusedError` with the code `APPROVAL_NEEDED` before it changes anything; `details["replaces"]` lists
                the nodes. Resuming an approved call needs no second approval.
            wait_for_approval: Wait for a user to approve the repave in Palette. Palette asks for approval only when a
                cluster profile changes.
            ignore_blockers: Start even if the plan has a blocker, such as too few machines. Palette then waits for them.
            prune: Also remove the settings and worker pools that no document has set. A saved plan remembers this.
            ignore_windows: Ignore the `maintenance_windows` of the machine pools in a set.
            plan: A preview or its `agreement`, which can come from a saved plan. It approves the node replacements
                that it lists. If the call needs to do more, it raises `RefusedError` with the code `PLAN_CHANGED`.
            max_lost: Maximum number of in-use machines to release or redeploy, such as 2 or `"20%"`. If the plan
                exceeds it, the call raises `RefusedError` with the code `TOO_MANY_LOST` before it changes anything.
                Overrides `max_lost` in the document.
            allow: The harms to accept for the machine pools in a set, as in `PoolDriver.apply()`.
            timeout: Maximum duration of this operation, in seconds. Overrides the driver's timeout. Changes that have
                started continue after a timeout; repeat the call to resume.
            manifest: Path for the manifest that registers a new gateway. The file contains secrets. On the
                `apply_manifest` event, apply it to a small cluster that can reach Palette and MAAS. Default:
                `gateway-manifest.yaml`.
            bootstrap_kubeconfig: Kubeconfig of the temporary cluster to apply that manifest to, instead of writing it
                to a file. Overrides the driver's `bootstrap_kubeconfig`.
            concurrency: For a set, the maximum number of documents that run at once. A document starts only if the free
                machines and addresses cover the peaks of all running documents.
            fail_fast: Fail after three successive failed attempts to add a node.
                For a set, also start no document after a failure.
        """
        options = {
            "approve_repave": approve_repave,
            "wait_for_approval": wait_for_approval,
            "ignore_blockers": ignore_blockers,
        }
        path = None if manifest is None else os.fspath(manifest)
        bootstrap = {"bootstrap_kubeconfig": None if bootstrap_kubeconfig is None else os.fspath(bootstrap_kubeconfig)}
        if isinstance(document, DocumentSet):
            asked = _set_argument(
                document, plan=plan, max_lost=max_lost, prune=prune, ignore_windows=ignore_windows, concurrency=concurrency, fail_fast=fail_fast, manifest=path, **options
            )
            return self._begin("apply", asked, SetOutcome, _limits(timeout, allow=allow) | bootstrap)

        arguments = [_written(document), options, path]
        result: type[Any] = {"gateway": InstalledGateway, "profile": AppliedProfile}.get(_kind(document), AppliedCluster)
        return self._begin("apply", arguments, result, _limits(timeout, plan, max_lost) | bootstrap | {"fail_fast": bool(fail_fast), "prune": prune})

    @checked
    def delete_profile(
        self, profile: str | ProfileDocument, *, plan: Agreed = ANY, timeout: float | timedelta | None = None
    ) -> Operation[DeletedProfile]:
        """Deletes one version of a cluster profile, given by its document or as `"base@1.2.0"`.

        Raises `RefusedError` if clusters use the version. See `delete()` for `plan` and `timeout`.
        """
        return self._begin("delete_profile", _target(profile), DeletedProfile, _limits(timeout, plan))

    @overload
    def delete(
        self, cluster: DocumentSet, *, plan: SetPlan = ANY, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None, concurrency: int = 1, fail_fast: bool = False
    ) -> Operation[SetOutcome]: ...

    @overload
    def delete(  # type: ignore[overload-overlap]
        self, cluster: ProfileDocument, *, plan: Agreed = ANY, timeout: float | timedelta | None = None
    ) -> Operation[DeletedProfile]: ...

    @overload
    def delete(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, plan: Agreed = ANY, timeout: float | timedelta | None = None) -> Operation[DeletedCluster]: ...

    @checked
    def delete(
        self,
        cluster: str | Document | palette.Cluster | palette.ClusterSummary | DocumentSet,
        *,
        plan: Agreed | SetPlan = ANY,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[Any]:
        """Deletes a cluster and the cloud account that was created for it.

        Waits until MAAS has released every machine, then checks for leftover resources. A machine that stays allocated
        raises `RefusedError` with the code `E_LEFTOVERS`; `details["leftovers"]` lists it. Fails if the cluster is still
        provisioning; use `abort()` in that case.

        A `DocumentSet` is deleted in reverse order, without the resources that do not exist. If any deletion is
        blocked, nothing is changed.

        Args:
            cluster: The cluster's name or document. A profile document deletes that version of the profile instead.
            plan: The result of `preview_delete()`, or its `agreement`. If the deletion would now release more than
                the preview showed, the call deletes nothing and raises `RefusedError` with the code `PLAN_CHANGED`.
            allow: The harms to accept for the machine pools in a set, as in `PoolDriver.apply()`.
            timeout: See `apply()`.
            concurrency: See `apply()`.
            fail_fast: See `apply()`.
        """
        if isinstance(cluster, DocumentSet):
            asked = _set_argument(cluster, plan=plan, concurrency=concurrency, fail_fast=fail_fast)
            return self._begin("delete", asked, SetOutcome, _limits(timeout, allow=allow))

        result: type[Any] = DeletedProfile if _kind(cluster) == "profile" else DeletedCluster
        return self._begin("delete", _target(cluster), result, _limits(timeout, plan))

    @checked
    def service(
        self,
        cluster: str | Document | palette.Cluster | palette.ClusterSummary,
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = _ALL,
        machines: Sequence[str] = _ALL,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        plan: Agreed = ANY,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
    ) -> Operation[ServicedPools]:
        """Runs a rolling restart, or rolling MAAS hardware tests, on the workers of a running cluster.

        Each node is drained first. Health checks and the provider do not replace a machine while it is out of service.
        The first failure stops the operation, and the failed machine stays out of service. After an interruption or a
        repair, repeat the call to continue with the remaining machines. Palette clusters support restarts only, not
        tests.

        Args:
            cluster: The cluster's name or document.
            tests: Names or tags of the MAAS testing scripts to run. If empty, the machines are restarted instead.
            parameters: Parameters for each script, such as `{"firmware-r740": {"version": "2.19"}}`.
            pools: Names of the worker pools to service. Default: all worker pools. An empty list selects none.
            machines: Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An empty list selects none.
            max_parallel: Maximum number of unavailable machines, including machines that are locked, in maintenance, or
                being serviced by another call.
            between: Delay after each machine, in seconds or as a timedelta.
            older_than: Skip machines that passed all of the tests within this period, in seconds or as a timedelta.
            allow_power_cut: Allow a hard power-off if neither MAAS nor `shut_down` can shut a machine down gracefully.
                Without it, the driver refuses to service such machines.
            before_service: Called with each machine before it is taken out of service. If it raises, the machine stays
                in service and no further machines are serviced.
            after_service: Called with each machine after it is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
                `ssh … poweroff`.
            plan: The result of `preview_service()` for the same arguments, or its `agreement`. Only the machines that
                it lists are powered off.
            allow: `"replacement"` accepts that Palette's health check may replace a worker during its restart.
            timeout: See `apply()`.
        """
        options = _service(tests, parameters, pools, machines, max_parallel, between, older_than, allow_power_cut)
        given = {"before_service": before_service, "after_service": after_service, "shut_down": shut_down}
        hooks = checked_hooks(given, self._awaited, "Driver")
        return self._begin("service", [_target(cluster), options], ServicedPools, _limits(timeout, plan, allow=allow), hooks)

    @checked
    def repair(
        self,
        cluster: str | Document | palette.Cluster | palette.ClusterSummary,
        *,
        machines: Sequence[str] = (),
        allowed: Mapping[str, Any] | None = None,
        watch: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        allow_power_cut: bool = False,
        timeout: float | timedelta | None = None,
    ) -> Operation[RepairedMachines]:
        """Repairs unreachable workers of a running cluster, and handles repair requests made with node labels.

        Args:
            cluster: The cluster's name or document.
            machines: Hostnames of machines to repair immediately, even if they are healthy.
            allowed: The repair policy for unreachable machines, in the format of a machine pool's `repair` field:
                `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
            watch: Keep monitoring and repairing until the operation is stopped.
            before_service: Called with each machine before it is taken out of service. If it raises, the machine stays
                in service.
            after_service: Called with each machine after it is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully.
            allow_power_cut: Cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
            timeout: See `apply()`.
        """
        given = {"before_service": before_service, "after_service": after_service, "shut_down": shut_down}
        hooks = checked_hooks(given, self._awaited, "Driver")
        return self._begin("repair", [_target(cluster), _repair(machines, allowed, watch, allow_power_cut)], RepairedMachines, _limits(timeout), hooks)

    @checked
    def scale(
        self,
        cluster: str | Document | palette.Cluster | palette.ClusterSummary,
        size: int,
        pool: str | None = None,
        *,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        timeout: float | timedelta | None = None,
    ) -> Operation[AppliedCluster]:
        """Sets the size of a cluster's worker pool, and waits until its nodes are ready. Changes nothing else.

        `pool` is optional if the cluster has only one worker pool. Also edit the cluster's document, or the next
        `apply()` restores the old size. See `apply()` for `plan`, `max_lost` and `timeout`.
        """
        return self._begin("scale", [_target(cluster), pool, size], AppliedCluster, _limits(timeout, plan, max_lost))

    @checked
    def resize_gateway(
        self, gateway: str | Gateway | palette.Gateway, size: int, *, plan: Agreed = ANY, timeout: float | timedelta | None = None
    ) -> Operation[AppliedCluster]:
        """Grows a gateway to three nodes, and waits until they are ready. A gateway cannot shrink again."""
        return self._begin("resize_gateway", [_target(gateway), size], AppliedCluster, _limits(timeout, plan))

    @checked
    def replace(
        self,
        cluster: str | Document | palette.Cluster | palette.ClusterSummary,
        *,
        nodes: Sequence[str] = (),
        pool: str | None = None,
        keep_out: str | None = None,
        cancel: bool = False,
        approve_repave: bool = False,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        timeout: float | timedelta | None = None,
    ) -> Operation[ReplacedNodes]:
        """Replaces the named nodes, or all nodes of a pool, one at a time. Repeat the call to resume an interrupted run.

        A pool has one node fewer until a successor is ready. A control-plane node goes only if etcd keeps its quorum.

        Args:
            cluster: The cluster's name or document, or a cluster from the Palette client.
            nodes: The nodes to replace, by hostname or MAAS system ID.
            pool: The node pool whose nodes are all replaced, instead of `nodes`.
            keep_out: The reason for marking each machine Broken in MAAS, so that it is not allocated again. Needs a MAAS
                admin API key, a spare machine for each node, and a node pool that names a resource pool.
            cancel: Cancel the cluster's unfinished replacements instead. Their remaining nodes stay.
            approve_repave: Approve the replacement. Without this or `plan`, the call raises `RefusedError`.
            plan: The result of `preview_replace`, which approves the nodes that it lists.
            max_lost: Maximum number or percentage of in-use machines to release.
            timeout: Maximum duration, in seconds or as a `timedelta`. Default: the driver's timeout.
        """
        options = _replace(nodes, pool, keep_out) | {"cancel": cancel, "approve_repave": approve_repave}
        return self._begin("replace", [_target(cluster), options], ReplacedNodes, _limits(timeout, plan, max_lost))

    @checked
    def abort(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> Operation[DeletedCluster]:
        """Cancels a cluster that is still provisioning, and releases its resources. See `apply()` for `timeout`."""
        return self._begin("abort", _target(cluster), DeletedCluster, _limits(timeout))

    @checked
    def force_delete(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, reason: str, timeout: float | timedelta | None = None) -> Operation[DeletedCluster]:
        """Force-deletes a cluster that has been in the Deleting state for at least 15 minutes.

        The machines are not released; the result lists them. Requires a tenant admin or project admin. The driver asks
        Palette for the role of the API key first.

        Args:
            cluster: The cluster's name or document.
            reason: The reason for the force delete, which is recorded.
        """
        return self._begin("force_delete", [_target(cluster), reason], DeletedCluster, _limits(timeout))

    @checked
    def delete_gateway(
        self, gateway: str | Gateway | palette.Gateway, *, plan: Agreed = ANY, timeout: float | timedelta | None = None
    ) -> Operation[DeletedCluster]:
        """Deletes a private cloud gateway and waits until MAAS has released its machines.

        The result's `leftovers` lists any machines that were not released, with the command that releases them.

        Args:
            gateway: The gateway's name or document.
            plan: The result of `preview_delete_gateway()`.
            timeout: See `apply()`.
        """
        return self._begin("delete_gateway", _target(gateway), DeletedCluster, _limits(timeout, plan))

    @checked
    def upgrade_gateway(
        self,
        gateway: str | Gateway | palette.Gateway,
        *,
        ignore_blockers: bool = False,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        timeout: float | timedelta | None = None,
    ) -> Operation[AppliedCluster]:
        """Installs the updates that Palette offers for a gateway, and waits until its nodes are replaced.

        The call is your approval to replace the nodes. It fails before any change if one of the gateway's machines is
        locked or in maintenance, or if no spare machine is free. Repeat the call to resume an interrupted upgrade.

        Args:
            gateway: The gateway's name or document, or a gateway from the Palette client.
            ignore_blockers: Start even if no spare machine is free, and let Palette wait.
            plan: The result of `preview_upgrade_gateway`, which the upgrade must not exceed.
            max_lost: Maximum number or percentage of in-use machines to release.
            timeout: Maximum duration, in seconds or as a `timedelta`. Default: the driver's timeout.
        """
        arguments = [_target(gateway), {"ignore_blockers": ignore_blockers}]
        return self._begin("upgrade_gateway", arguments, AppliedCluster, _limits(timeout, plan, max_lost))


def _answered(answers: dict[str, Any], question: GatewayQuestion, answer: Any) -> None:
    if answer is BACK:
        answers.pop(question.path, None)
        answers.pop(str(question.get("before")), None)
    else:
        answers[question.path] = answer


class Driver(_Driver):
    """Checks, creates, updates and deletes Palette clusters on the machines of one MAAS region.

    Describe the cluster in a `ClusterDocument`. Then call `check()` to validate it, `preview()` to see the plan, and
    `apply()` to make the changes. Methods that make changes return an `Operation`. The driver is stateless: each call
    reads the current state from MAAS and Palette. Use `Driver.cluster_api()` to work without Palette, and `AsyncDriver`
    for asyncio.

    ```python
    import os

    from palette_maas.driver import ClusterDocument, Driver

    # Palette stores this key in the cloud account that the driver creates.
    driver = Driver.from_env(maas_api_key=os.environ["MAAS_API_KEY"])
    document = ClusterDocument.read("cluster.yaml")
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
    def check(self, document: Document | Gateway, *, timeout: float | timedelta | None = None) -> Preflight: ...

    def check(self, document: Document | Gateway | DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> Preflight | SetCheck:
        """Checks every prerequisite of `apply()` and reports all findings together. Changes nothing.

        Accepts a cluster, gateway or profile document, or a `DocumentSet`, whether or not the cluster exists. For an
        existing cluster, a finding is an error only if it prevents the update. With Cluster API, checks that need the
        management cluster are skipped if it is unreachable.
        """
        if isinstance(document, DocumentSet):
            return given(SetCheck, self._native.ask("check", _with_options(_set_argument(document), allow), timeout))
        return given(Preflight, self._native.ask("check", _written(document), timeout))

    @overload
    def preview(self, document: DocumentSet, *, prune: bool = False, concurrency: int = 1, fail_fast: bool = False, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetPreview: ...

    @overload
    def preview(self, document: ProfileDocument, *, timeout: float | timedelta | None = None) -> ProfilePreview: ...  # type: ignore[overload-overlap]

    @overload
    def preview(self, document: Document | Gateway, *, prune: bool = False, timeout: float | timedelta | None = None) -> ClusterPreview: ...

    def preview(
        self, document: Document | Gateway | DocumentSet, *, prune: bool = False, concurrency: int = 1, fail_fast: bool = False, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None
    ) -> ClusterPreview | ProfilePreview | SetPreview:
        """Returns the plan for `apply()`, without changing anything.

        Accepts a cluster, gateway or profile document, or a `DocumentSet`. The result shows which nodes would be
        replaced and whether that needs approval. `blockers` lists the problems that would prevent the operation.

        `prune`, `concurrency` and `fail_fast` are options of `apply()`. The last two affect the total time of a set.
        """
        if isinstance(document, DocumentSet):
            asked = _set_argument(document, prune=prune, concurrency=concurrency, fail_fast=fail_fast)
            return given(SetPreview, self._native.ask("preview", _with_options(asked, allow), timeout))
        preview = self._native.ask("preview", _with_options(_written(document), prune=prune), timeout)
        return given(ProfilePreview, preview) if _kind(document) == "profile" else given(ClusterPreview, preview)

    @overload
    def preview_delete(self, cluster: DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetPreview: ...

    @overload
    def preview_delete(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> DeletionPreview: ...

    def preview_delete(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary | DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> DeletionPreview | SetPreview:
        """Lists the resources that `delete()` would release, without changing anything.

        To approve the result, pass it back: `driver.delete("lab", plan=preview)`. `blockers` lists the problems that
        would prevent the deletion.
        """
        if isinstance(cluster, DocumentSet):
            return given(SetPreview, self._native.ask("preview_delete", _with_options(_set_argument(cluster), allow), timeout))
        return given(DeletionPreview, self._native.ask("preview_delete", _target(cluster), timeout))

    def preview_service(
        self,
        cluster: str | Document | palette.Cluster | palette.ClusterSummary,
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = _ALL,
        machines: Sequence[str] = _ALL,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        shut_down: Hook | None = None,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
    ) -> ServicePreview:
        """Returns the plan for `service()` with these arguments, without changing anything or calling any hook.

        `blockers` lists the problems that would prevent the operation.
        """
        options = _service(tests, parameters, pools, machines, max_parallel, between, older_than, allow_power_cut)
        return given(ServicePreview, self._native.ask("preview_service", _with_options([_target(cluster), options, ["shut_down"] if shut_down else []], allow), timeout))

    def preview_repair(
        self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, machines: Sequence[str] = (), allowed: Mapping[str, Any] | None = None, shut_down: Hook | None = None, allow_power_cut: bool = False, timeout: float | timedelta | None = None
    ) -> RepairPreview:
        """Lists the unhealthy workers and the steps that `repair()` would take. Changes nothing and calls no hook."""
        hooks = {"shut_down": shut_down} if shut_down else {}
        return self._begin("preview_repair", [_target(cluster), _repair(machines, allowed, False, allow_power_cut)], RepairPreview, _limits(timeout), hooks).result()

    def preview_scale(
        self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, size: int, pool: str | None = None, *, timeout: float | timedelta | None = None
    ) -> ClusterPreview:
        """Returns the plan for `scale()`, without changing anything."""
        return given(ClusterPreview, self._native.ask("preview_scale", [_target(cluster), pool, size], timeout))

    def preview_resize_gateway(self, gateway: str | Gateway | palette.Gateway, size: int, *, timeout: float | timedelta | None = None) -> ClusterPreview:
        """Returns the plan for `resize_gateway()`, without changing anything."""
        return given(ClusterPreview, self._native.ask("preview_resize_gateway", [_target(gateway), size], timeout))

    def gateway_status(self, gateway: str | Gateway | palette.Gateway, *, timeout: float | timedelta | None = None) -> Status:
        """Returns the current state of a gateway, with its nodes and machines."""
        return given(Status, self._native.ask("gateway_status", _target(gateway), timeout))

    def preview_replace(
        self,
        cluster: str | Document | palette.Cluster | palette.ClusterSummary,
        *,
        nodes: Sequence[str] = (),
        pool: str | None = None,
        keep_out: str | None = None,
        timeout: float | timedelta | None = None,
    ) -> ClusterPreview:
        """Returns the plan for `replace()`, without changing anything. To approve the result, pass it as `plan`."""
        arguments = [_target(cluster), _replace(nodes, pool, keep_out)]
        return given(ClusterPreview, self._native.ask("preview_replace", arguments, timeout))

    def observe(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> World:
        """Reads a cluster's state from MAAS and Palette as a `World`, the input of the lifecycle engine.

        Pass the result to `lifecycle.preview(world, request)` to plan a request. Accepts the name of a running cluster,
        or the document of a cluster that may not exist yet.
        """
        return cast(World, WorldDict(self._native.ask("observe", _target(cluster), timeout)))

    def describe_gateway(self, gateway: str | Gateway | palette.Gateway, *, timeout: float | timedelta | None = None) -> GatewayDocument:
        """Exports an installed gateway as a document, which refers to environment variables for its secrets."""
        return cast(GatewayDocument, GatewayDocument._shaped(self._native.ask("describe_gateway", _target(gateway), timeout)))

    def describe_profile(self, profile: str | ProfileDocument, *, show_secrets: bool = False, timeout: float | timedelta | None = None) -> ProfileDocument:
        """Exports a cluster profile, such as `"base@1.2.0"`, as a document. Without a version, exports the highest."""
        return cast(ProfileDocument, ProfileDocument._shaped(self._native.ask("describe_profile", _with_options(_target(profile), show_secrets=show_secrets), timeout)))

    @overload
    def describe(self, cluster: ProfileDocument, *, show_secrets: bool = False, timeout: float | timedelta | None = None) -> ProfileDocument: ...

    @overload
    def describe(self, cluster: GatewayDocument | palette.Gateway, *, timeout: float | timedelta | None = None) -> GatewayDocument: ...

    @overload
    def describe(self, cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary, *, patches: bool = False, show_secrets: bool = False, timeout: float | timedelta | None = None) -> ClusterDocument: ...

    def describe(self, cluster: str | ClusterDocument | GatewayDocument | ProfileDocument | palette.Cluster | palette.ClusterSummary | palette.Gateway, *, patches: bool = False, show_secrets: bool = False, timeout: float | timedelta | None = None) -> ClusterDocument | GatewayDocument | ProfileDocument:
        """Exports a running cluster as a document.

        Applying the exported document changes nothing. Use `to_yaml()` to save it. With `patches`, pack overrides have
        a `patch` in place of `values` wherever it gives the same result. Credentials are masked, unless you pass
        `show_secrets`; `apply()` keeps the stored value for a mask.
        """
        if _kind(cluster) == "profile":
            return self.describe_profile(cast(ProfileDocument, cluster), show_secrets=show_secrets, timeout=timeout)
        if _kind(cluster) == "gateway":
            return self.describe_gateway(cast(GatewayDocument, cluster), timeout=timeout)
        query = "describe_with_patches" if patches else "describe"
        return cast(ClusterDocument, ClusterDocument._shaped(self._native.ask(query, _with_options(_target(cluster), show_secrets=show_secrets), timeout)))

    def status(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> Status:
        """Returns the current state of a cluster, with its nodes and machines."""
        return given(Status, self._native.ask("status", _target(cluster), timeout))

    def machine_holders(self, *, timeout: float | timedelta | None = None) -> MachineHolders:
        """Lists every allocated or deployed machine with what holds it, according to MAAS and this back end."""
        return given(MachineHolders, self._native.ask("machine_holders", None, timeout))

    def begin_maintenance(self, machine: str | None = None, *, zone: str | None = None, tag: str | None = None, timeout: float | timedelta | None = None) -> list[str]:
        """Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.

        Cluster API then neither powers them on nor replaces them as unhealthy. Palette can still do both, which causes a warning.
        """
        return cast("list[str]", self._native.ask("begin_maintenance", _machines(machine, zone, tag), timeout))

    def end_maintenance(self, machine: str | None = None, *, zone: str | None = None, tag: str | None = None, timeout: float | timedelta | None = None) -> list[str]:
        """Takes machines out of maintenance, and returns their hostnames."""
        return cast("list[str]", self._native.ask("end_maintenance", _machines(machine, zone, tag), timeout))

    def nodes(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> list[ObservedNode]:
        """Returns the current nodes of a cluster."""
        return self.status(cluster, timeout=timeout).nodes

    def kubeconfig(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Returns the cluster's admin kubeconfig. The value prints as `***`; call `expose()` to read it."""
        return cast("Secret[str]", self._native.kubeconfig(_target(cluster), timeout))

    def read_back(self, created: Sequence[Resource | Mapping[str, Any]], *, timeout: float | timedelta | None = None) -> list[Resource]:
        """Returns the resources in `created` that still exist, plus the machines of any cluster among them.

        Use it to find out what an interrupted operation left behind.
        """
        return given(list[Resource], self._native.ask("read_back", created, timeout))

    def preview_upgrade_gateway(self, gateway: str | Gateway | palette.Gateway, *, timeout: float | timedelta | None = None) -> ClusterPreview:
        """Returns the plan for `upgrade_gateway`, without changing anything."""
        return given(ClusterPreview, self._native.ask("preview_upgrade_gateway", _target(gateway), timeout))

    def preview_delete_gateway(self, gateway: str | Gateway | palette.Gateway, *, timeout: float | timedelta | None = None) -> DeletionPreview:
        """Lists the resources that `delete_gateway()` would release, without changing anything.

        To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.
        """
        return given(DeletionPreview, self._native.ask("preview_delete_gateway", _target(gateway), timeout))

    def gateway_wizard(self, ask: Callable[[GatewayQuestion], Any], *, timeout: float | timedelta | None = None) -> GatewayDocument:
        """Builds a gateway document interactively, with the same prompts as Spectro Cloud's installer.

        Each prompt offers the choices that exist in your environment.

        Args:
            ask: Called with each prompt, including the validation error if the previous answer was rejected. Returns
                the answer, or `BACK` to go back one prompt.
        """
        answers: dict[str, Any] = {}
        while "ask" in (step := self._native.ask("gateway_question", answers, timeout)):
            question = given(GatewayQuestion, step["ask"])
            answer = ask(question)
            if inspect.iscoroutine(answer):
                answer.close()
                raise errors.InvalidInputError("`ask` is a coroutine function, which requires an `AsyncDriver`")
            _answered(answers, question, answer)
        return cast(GatewayDocument, GatewayDocument._shaped(step["done"]))

    def vendor_installers(self, gateway: Gateway, *, timeout: float | timedelta | None = None) -> list[str]:
        """Returns the commands and prompt answers for installing this gateway with Spectro Cloud's own installers.

        Covers the current Palette CLI and the 2021 installer container.
        """
        return given(list[str], self._native.ask("vendor_installers", _written(gateway), timeout))


class AsyncDriver(_Driver):
    """The asyncio version of `Driver`. Its read-only methods, such as `check()` and `preview()`, are coroutines."""

    __slots__ = ()

    _awaited = True

    @overload
    async def check(self, document: DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetCheck: ...

    @overload
    async def check(self, document: Document | Gateway, *, timeout: float | timedelta | None = None) -> Preflight: ...

    async def check(self, document: Document | Gateway | DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> Preflight | SetCheck:
        """Checks every prerequisite of `apply()` and reports all findings together. Changes nothing.

        Accepts a cluster, gateway or profile document, or a `DocumentSet`, whether or not the cluster exists. For an
        existing cluster, a finding is an error only if it prevents the update. With Cluster API, checks that need the
        management cluster are skipped if it is unreachable.
        """
        if isinstance(document, DocumentSet):
            return given(SetCheck, await self._native.ask("check", _with_options(_set_argument(document), allow), timeout))
        return given(Preflight, await self._native.ask("check", _written(document), timeout))

    @overload
    async def preview(self, document: DocumentSet, *, prune: bool = False, concurrency: int = 1, fail_fast: bool = False, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetPreview: ...

    @overload
    async def preview(self, document: ProfileDocument, *, timeout: float | timedelta | None = None) -> ProfilePreview: ...  # type: ignore[overload-overlap]

    @overload
    async def preview(self, document: Document | Gateway, *, prune: bool = False, timeout: float | timedelta | None = None) -> ClusterPreview: ...

    async def preview(
        self, document: Document | Gateway | DocumentSet, *, prune: bool = False, concurrency: int = 1, fail_fast: bool = False, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None
    ) -> ClusterPreview | ProfilePreview | SetPreview:
        """Returns the plan for `apply()`, without changing anything.

        Accepts a cluster, gateway or profile document, or a `DocumentSet`. The result shows which nodes would be
        replaced and whether that needs approval. `blockers` lists the problems that would prevent the operation.

        `prune`, `concurrency` and `fail_fast` are options of `apply()`. The last two affect the total time of a set.
        """
        if isinstance(document, DocumentSet):
            asked = _set_argument(document, prune=prune, concurrency=concurrency, fail_fast=fail_fast)
            return given(SetPreview, await self._native.ask("preview", _with_options(asked, allow), timeout))
        preview = await self._native.ask("preview", _with_options(_written(document), prune=prune), timeout)
        return given(ProfilePreview, preview) if _kind(document) == "profile" else given(ClusterPreview, preview)

    @overload
    async def preview_delete(self, cluster: DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> SetPreview: ...

    @overload
    async def preview_delete(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> DeletionPreview: ...

    async def preview_delete(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary | DocumentSet, *, allow: Sequence[Risk] = (), timeout: float | timedelta | None = None) -> DeletionPreview | SetPreview:
        """Lists the resources that `delete()` would release, without changing anything.

        To approve the result, pass it back: `driver.delete("lab", plan=preview)`. `blockers` lists the problems that
        would prevent the deletion.
        """
        if isinstance(cluster, DocumentSet):
            return given(SetPreview, await self._native.ask("preview_delete", _with_options(_set_argument(cluster), allow), timeout))
        return given(DeletionPreview, await self._native.ask("preview_delete", _target(cluster), timeout))

    async def preview_service(
        self,
        cluster: str | Document | palette.Cluster | palette.ClusterSummary,
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = _ALL,
        machines: Sequence[str] = _ALL,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        shut_down: Hook | None = None,
        allow: Sequence[Risk] = (),
        timeout: float | timedelta | None = None,
    ) -> ServicePreview:
        """Returns the plan for `service()` with these arguments, without changing anything or calling any hook.

        `blockers` lists the problems that would prevent the operation.
        """
        options = _service(tests, parameters, pools, machines, max_parallel, between, older_than, allow_power_cut)
        return given(ServicePreview, await self._native.ask("preview_service", _with_options([_target(cluster), options, ["shut_down"] if shut_down else []], allow), timeout))

    async def preview_repair(
        self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, machines: Sequence[str] = (), allowed: Mapping[str, Any] | None = None, shut_down: Hook | None = None, allow_power_cut: bool = False, timeout: float | timedelta | None = None
    ) -> RepairPreview:
        """Lists the unhealthy workers and the steps that `repair()` would take. Changes nothing and calls no hook."""
        hooks = {"shut_down": shut_down} if shut_down else {}
        return await self._begin("preview_repair", [_target(cluster), _repair(machines, allowed, False, allow_power_cut)], RepairPreview, _limits(timeout), hooks)

    async def preview_scale(
        self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, size: int, pool: str | None = None, *, timeout: float | timedelta | None = None
    ) -> ClusterPreview:
        """Returns the plan for `scale()`, without changing anything."""
        return given(ClusterPreview, await self._native.ask("preview_scale", [_target(cluster), pool, size], timeout))

    async def preview_resize_gateway(self, gateway: str | Gateway | palette.Gateway, size: int, *, timeout: float | timedelta | None = None) -> ClusterPreview:
        """Returns the plan for `resize_gateway()`, without changing anything."""
        return given(ClusterPreview, await self._native.ask("preview_resize_gateway", [_target(gateway), size], timeout))

    async def gateway_status(self, gateway: str | Gateway | palette.Gateway, *, timeout: float | timedelta | None = None) -> Status:
        """Returns the current state of a gateway, with its nodes and machines."""
        return given(Status, await self._native.ask("gateway_status", _target(gateway), timeout))

    async def preview_replace(
        self,
        cluster: str | Document | palette.Cluster | palette.ClusterSummary,
        *,
        nodes: Sequence[str] = (),
        pool: str | None = None,
        keep_out: str | None = None,
        timeout: float | timedelta | None = None,
    ) -> ClusterPreview:
        """Returns the plan for `replace()`, without changing anything. To approve the result, pass it as `plan`."""
        arguments = [_target(cluster), _replace(nodes, pool, keep_out)]
        return given(ClusterPreview, await self._native.ask("preview_replace", arguments, timeout))

    async def observe(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> World:
        """Reads a cluster's state from MAAS and Palette as a `World`, the input of the lifecycle engine.

        Pass the result to `lifecycle.preview(world, request)` to plan a request. Accepts the name of a running cluster,
        or the document of a cluster that may not exist yet.
        """
        return cast(World, WorldDict(await self._native.ask("observe", _target(cluster), timeout)))

    async def describe_gateway(self, gateway: str | Gateway | palette.Gateway, *, timeout: float | timedelta | None = None) -> GatewayDocument:
        """Exports an installed gateway as a document, which refers to environment variables for its secrets."""
        return cast(GatewayDocument, GatewayDocument._shaped(await self._native.ask("describe_gateway", _target(gateway), timeout)))

    async def describe_profile(self, profile: str | ProfileDocument, *, show_secrets: bool = False, timeout: float | timedelta | None = None) -> ProfileDocument:
        """Exports a cluster profile, such as `"base@1.2.0"`, as a document. Without a version, exports the highest."""
        return cast(ProfileDocument, ProfileDocument._shaped(await self._native.ask("describe_profile", _with_options(_target(profile), show_secrets=show_secrets), timeout)))

    @overload
    async def describe(self, cluster: ProfileDocument, *, show_secrets: bool = False, timeout: float | timedelta | None = None) -> ProfileDocument: ...

    @overload
    async def describe(self, cluster: GatewayDocument | palette.Gateway, *, timeout: float | timedelta | None = None) -> GatewayDocument: ...

    @overload
    async def describe(self, cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary, *, patches: bool = False, show_secrets: bool = False, timeout: float | timedelta | None = None) -> ClusterDocument: ...

    async def describe(self, cluster: str | ClusterDocument | GatewayDocument | ProfileDocument | palette.Cluster | palette.ClusterSummary | palette.Gateway, *, patches: bool = False, show_secrets: bool = False, timeout: float | timedelta | None = None) -> ClusterDocument | GatewayDocument | ProfileDocument:
        """Exports a running cluster as a document.

        Applying the exported document changes nothing. Use `to_yaml()` to save it. With `patches`, pack overrides have
        a `patch` in place of `values` wherever it gives the same result. Credentials are masked, unless you pass
        `show_secrets`; `apply()` keeps the stored value for a mask.
        """
        if _kind(cluster) == "profile":
            return await self.describe_profile(cast(ProfileDocument, cluster), show_secrets=show_secrets, timeout=timeout)
        if _kind(cluster) == "gateway":
            return await self.describe_gateway(cast(GatewayDocument, cluster), timeout=timeout)
        query = "describe_with_patches" if patches else "describe"
        return cast(ClusterDocument, ClusterDocument._shaped(await self._native.ask(query, _with_options(_target(cluster), show_secrets=show_secrets), timeout)))

    async def status(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> Status:
        """Returns the current state of a cluster, with its nodes and machines."""
        return given(Status, await self._native.ask("status", _target(cluster), timeout))

    async def machine_holders(self, *, timeout: float | timedelta | None = None) -> MachineHolders:
        """Lists every allocated or deployed machine with what holds it, according to MAAS and this back end."""
        return given(MachineHolders, await self._native.ask("machine_holders", None, timeout))

    async def begin_maintenance(self, machine: str | None = None, *, zone: str | None = None, tag: str | None = None, timeout: float | timedelta | None = None) -> list[str]:
        """Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.

        Cluster API then neither powers them on nor replaces them as unhealthy. Palette can still do both, which causes a warning.
        """
        return cast("list[str]", await self._native.ask("begin_maintenance", _machines(machine, zone, tag), timeout))

    async def end_maintenance(self, machine: str | None = None, *, zone: str | None = None, tag: str | None = None, timeout: float | timedelta | None = None) -> list[str]:
        """Takes machines out of maintenance, and returns their hostnames."""
        return cast("list[str]", await self._native.ask("end_maintenance", _machines(machine, zone, tag), timeout))

    async def nodes(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> list[ObservedNode]:
        """Returns the current nodes of a cluster."""
        return (await self.status(cluster, timeout=timeout)).nodes

    async def kubeconfig(self, cluster: str | Document | palette.Cluster | palette.ClusterSummary, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Returns the cluster's admin kubeconfig. The value prints as `***`; call `expose()` to read it."""
        return cast("Secret[str]", await self._native.kubeconfig(_target(cluster), timeout))

    async def read_back(self, created: Sequence[Resource | Mapping[str, Any]], *, timeout: float | timedelta | None = None) -> list[Resource]:
        """Returns the resources in `created` that still exist, plus the machines of any cluster among them.

        Use it to find out what an interrupted operation left behind.
        """
        return given(list[Resource], await self._native.ask("read_back", created, timeout))

    async def preview_upgrade_gateway(self, gateway: str | Gateway | palette.Gateway, *, timeout: float | timedelta | None = None) -> ClusterPreview:
        """Returns the plan for `upgrade_gateway`, without changing anything."""
        return given(ClusterPreview, await self._native.ask("preview_upgrade_gateway", _target(gateway), timeout))

    async def preview_delete_gateway(self, gateway: str | Gateway | palette.Gateway, *, timeout: float | timedelta | None = None) -> DeletionPreview:
        """Lists the resources that `delete_gateway()` would release, without changing anything.

        To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.
        """
        return given(DeletionPreview, await self._native.ask("preview_delete_gateway", _target(gateway), timeout))

    async def gateway_wizard(self, ask: Callable[[GatewayQuestion], Any], *, timeout: float | timedelta | None = None) -> GatewayDocument:
        """Builds a gateway document interactively, with the same prompts as Spectro Cloud's installer.

        Each prompt offers the choices that exist in your environment.

        Args:
            ask: Called with each prompt, including the validation error if the previous answer was rejected. Returns
                the answer, or `BACK` to go back one prompt. Can be a coroutine function.
        """
        answers: dict[str, Any] = {}
        while "ask" in (step := await self._native.ask("gateway_question", answers, timeout)):
            question = given(GatewayQuestion, step["ask"])
            answer = ask(question)
            _answered(answers, question, await answer if inspect.isawaitable(answer) else answer)
        return cast(GatewayDocument, GatewayDocument._shaped(step["done"]))

    async def vendor_installers(self, gateway: Gateway, *, timeout: float | timedelta | None = None) -> list[str]:
        """Returns the commands and prompt answers for installing this gateway with Spectro Cloud's own installers.

        Covers the current Palette CLI and the 2021 installer container.
        """
        return given(list[str], await self._native.ask("vendor_installers", _written(gateway), timeout))
