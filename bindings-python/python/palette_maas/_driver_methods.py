# Written by `make generate` from the declaration of the driver's methods.
# A document is a mapping too, so the overloads overlap.
# mypy: disable-error-code="overload-overlap"

from __future__ import annotations

import builtins
from collections.abc import (Mapping, Sequence)
from datetime import (timedelta)
from os import (PathLike, fspath)
from typing import (Any, cast, overload)
from . import (palette)
from ._arguments import (Agreed, _milliseconds, _name_list)
from ._calls import (checked)
from ._data import (given)
from ._document_set import (DocumentSet, SetPlan, _set_argument)
from ._documents import (ClusterDocument, GatewayDocument, ProfileDocument, _kind, _target, _written)
from ._driver_base import (DriverBase)
from ._hooks import (Hook)
from ._mocking import (awaitable)
from ._native import (ANY, Secret)
from ._operation import (Operation)
from ._world import (WorldDict)
from .lifecycle_types import (
    AppliedCluster,
    AppliedProfile,
    ClusterPreview,
    DeletedCluster,
    DeletedProfile,
    DeletionPreview,
    InstalledGateway,
    MachineHolders,
    ObservedNode,
    Preflight,
    ProfilePreview,
    RepairPreview,
    RepairedMachines,
    ReplacedNodes,
    Resource,
    Risk,
    ServicePreview,
    ServicedPools,
    SetCheck,
    SetOutcome,
    SetPreview,
    DriverStatus as Status,
    World,
)


class Driver(DriverBase):
    """The generated methods of `Driver`."""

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
        document: GatewayDocument,
        *,
        timeout: float | timedelta | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> Preflight: ...

    @overload
    def check(
        self,
        document: ClusterDocument | ProfileDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> Preflight: ...

    @checked
    def check(
        self,
        document: DocumentSet | GatewayDocument | ClusterDocument | ProfileDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> Any:
        """Checks every prerequisite of `apply()` and reports all findings together. Changes nothing.

        Accepts a cluster, gateway or profile document, or a `DocumentSet`, whether or not the cluster exists. For an
        existing cluster, a finding is an error only if it prevents the update. With Cluster API, checks that need
        the management cluster are skipped if it is unreachable.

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
    def preview(self, document: ProfileDocument, *, timeout: float | timedelta | None = None) -> ProfilePreview: ...

    @overload
    def preview(
        self,
        document: GatewayDocument,
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
        prune: bool = False,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> ClusterPreview: ...

    @overload
    def preview(
        self,
        document: ClusterDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
        prune: bool = False,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> ClusterPreview: ...

    @checked
    def preview(
        self,
        document: DocumentSet | ProfileDocument | GatewayDocument | ClusterDocument | Mapping[str, Any],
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

        The result shows which nodes would be replaced and whether that needs approval. `blockers` lists the problems
        that would prevent the operation. In the plan of a `DocumentSet`, each free machine counts for one document.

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
        kind: type[Any] = SetPreview if isinstance(document, DocumentSet) else ProfilePreview if _kind(document) == "profile" else ClusterPreview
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
        document: ProfileDocument,
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[AppliedProfile]: ...

    @overload
    def apply(
        self,
        document: GatewayDocument,
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        manifest: str | PathLike[str] | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
        fail_fast: bool = False,
    ) -> Operation[InstalledGateway]: ...

    @overload
    def apply(
        self,
        document: ClusterDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        fail_fast: bool = False,
        manifest: str | PathLike[str] | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> Operation[AppliedCluster]: ...

    @checked
    def apply(
        self,
        document: DocumentSet | ProfileDocument | GatewayDocument | ClusterDocument | Mapping[str, Any],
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
        """Creates or updates a cluster, gateway or cluster profile to match the document, or resumes an interrupted
        run.

        The call is idempotent: completed steps are not repeated. To apply only the changes that you have reviewed,
        pass the result of `preview()` as `plan`.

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
        kind: type[Any] = SetOutcome if isinstance(document, DocumentSet) else AppliedProfile if _kind(document) == "profile" else InstalledGateway if _kind(document) == "gateway" else AppliedCluster
        return self._begin("apply", target, arguments, kind)

    @overload
    def preview_delete(
        self,
        cluster: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> SetPreview: ...

    @overload
    def preview_delete(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | ProfileDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> DeletionPreview: ...

    @checked
    def preview_delete(
        self,
        cluster: DocumentSet | str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | ProfileDocument | Mapping[str, Any],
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
        target = _set_argument(cluster) if isinstance(cluster, DocumentSet) else _target(cluster)
        arguments: dict[str, object] = {"allow": _name_list("allow", allow)}
        kind: type[Any] = SetPreview if isinstance(cluster, DocumentSet) else DeletionPreview
        return given(kind, self._ask("preview_delete", target, arguments, timeout))

    @overload
    def delete(
        self,
        cluster: DocumentSet,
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
        cluster: ProfileDocument,
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[DeletedProfile]: ...

    @overload
    def delete(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[DeletedCluster]: ...

    @checked
    def delete(
        self,
        cluster: DocumentSet | ProfileDocument | str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed | SetPlan = ANY,
        allow: Sequence[Risk] = (),
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[Any]:
        """Deletes a cluster and the cloud account that was created for it.

        Waits until MAAS has released every machine, then checks for leftover resources. If a machine stays
        allocated, the operation fails with `E_LEFTOVERS`, and `leftovers` in the error's details lists it. It also
        fails if the cluster is still provisioning; use `abort()` in that case.

        A profile document deletes that version of the profile. A `DocumentSet` is deleted in reverse order, without
        the resources that do not exist. If any deletion is blocked, nothing is changed.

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
        target = _set_argument(cluster) if isinstance(cluster, DocumentSet) else _target(cluster)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "allow": _name_list("allow", allow),
            "concurrency": concurrency,
            "fail_fast": fail_fast,
        }
        kind: type[Any] = SetOutcome if isinstance(cluster, DocumentSet) else DeletedProfile if _kind(cluster) == "profile" else DeletedCluster
        return self._begin("delete", target, arguments, kind)

    @checked
    def abort(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> Operation[DeletedCluster]:
        """Cancels a cluster that is still provisioning, and releases its resources.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {"timeout": None if timeout is None else _milliseconds("timeout", timeout)}
        return self._begin("abort", target, arguments, DeletedCluster)

    @checked
    def force_delete(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        reason: str,
        timeout: float | timedelta | None = None,
    ) -> Operation[DeletedCluster]:
        """Force-deletes a cluster that has been in the Deleting state for at least 15 minutes.

        The machines are not released; the result lists them. Requires a tenant admin or project admin. The driver
        asks Palette for the role of the API key first.

        Args:
            reason: The reason for the force delete, which is recorded.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "reason": reason,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
        }
        return self._begin("force_delete", target, arguments, DeletedCluster)

    @checked
    def preview_scale(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        size: int,
        pool: str | None = None,
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
    ) -> ClusterPreview:
        """Returns the plan for `scale()`, without changing anything.

        Args:
            size: The number of nodes or machines.
            pool: The name of the pool. Optional if only one pool qualifies.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {"size": size, "pool": pool, "max_lost": max_lost}
        return given(ClusterPreview, self._ask("preview_scale", target, arguments, timeout))

    @checked
    def scale(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        size: int,
        pool: str | None = None,
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
    ) -> Operation[AppliedCluster]:
        """Sets the size of a cluster's worker pool, and waits until its nodes are ready. Changes nothing else.

        Also edit the cluster's document, or the next `apply()` restores the old size.

        Args:
            size: The number of nodes or machines.
            pool: The name of the pool. Optional if only one pool qualifies.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "size": size,
            "pool": pool,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "max_lost": max_lost,
        }
        return self._begin("scale", target, arguments, AppliedCluster)

    @checked
    def preview_replace(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        nodes: Sequence[str] = (),
        pool: str | None = None,
        keep_out: str | None = None,
        cancel: bool = False,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
    ) -> ClusterPreview:
        """Returns the plan for `replace()`, without changing anything. To approve the result, pass it as `plan`.

        Args:
            nodes: The nodes to replace, by hostname or MAAS system ID.
            pool: The node pool whose nodes are all replaced, instead of `nodes`.
            keep_out: The reason for marking each machine Broken in MAAS, so that it is not allocated again. Needs a
                MAAS admin API key, a spare machine for each node, and a node pool that names a resource pool.
            cancel: Cancel the cluster's unfinished replacements instead. Their remaining nodes stay.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "nodes": _name_list("nodes", nodes),
            "pool": pool,
            "keep_out": keep_out,
            "cancel": cancel,
            "max_lost": max_lost,
        }
        return given(ClusterPreview, self._ask("preview_replace", target, arguments, timeout))

    @checked
    def replace(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        nodes: Sequence[str] = (),
        pool: str | None = None,
        keep_out: str | None = None,
        cancel: bool = False,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
    ) -> Operation[ReplacedNodes]:
        """Replaces the named nodes, or all nodes of a pool, one at a time. Repeat the call to resume an interrupted
        run.

        A pool has one node fewer until a successor is ready. A control-plane node goes only if etcd keeps its
        quorum. The call needs `approve_repave`, or the result of `preview_replace()` as `plan`.

        Args:
            nodes: The nodes to replace, by hostname or MAAS system ID.
            pool: The node pool whose nodes are all replaced, instead of `nodes`.
            keep_out: The reason for marking each machine Broken in MAAS, so that it is not allocated again. Needs a
                MAAS admin API key, a spare machine for each node, and a node pool that names a resource pool.
            cancel: Cancel the cluster's unfinished replacements instead. Their remaining nodes stay.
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
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "nodes": _name_list("nodes", nodes),
            "pool": pool,
            "keep_out": keep_out,
            "cancel": cancel,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "max_lost": max_lost,
            "approve_repave": approve_repave,
        }
        return self._begin("replace", target, arguments, ReplacedNodes)

    @checked
    def preview_service(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = ANY,
        machines: Sequence[str] = ANY,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> ServicePreview:
        """Returns the plan for `service()` with these arguments, without changing anything or calling any hook.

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
            before_service: Called with each machine before it is taken out of service. If the hook fails, the machine
                stays in service and no further machines are serviced.
            after_service: Called with each machine after it is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
                `ssh … poweroff`.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _target(cluster)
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
        }
        hooks: dict[str, object] = {
            "before_service": before_service,
            "after_service": after_service,
            "shut_down": shut_down,
        }
        return given(ServicePreview, self._ask("preview_service", target, arguments, timeout, hooks))

    @checked
    def service(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = ANY,
        machines: Sequence[str] = ANY,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        allow: Sequence[Risk] = (),
    ) -> Operation[ServicedPools]:
        """Runs a rolling restart, or rolling MAAS hardware tests, on the workers of a running cluster.

        Each node is drained first. Health checks and the provider do not replace a machine while it is out of
        service. The first failure stops the operation, and the failed machine stays out of service. After an
        interruption or a repair, repeat the call to continue with the remaining machines. Palette clusters support
        restarts only, not tests.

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
            before_service: Called with each machine before it is taken out of service. If the hook fails, the machine
                stays in service and no further machines are serviced.
            after_service: Called with each machine after it is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
                `ssh … poweroff`.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _target(cluster)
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
        }
        hooks: dict[str, object] = {
            "before_service": before_service,
            "after_service": after_service,
            "shut_down": shut_down,
        }
        return self._begin("service", target, arguments, ServicedPools, hooks)

    @checked
    def preview_repair(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        machines: Sequence[str] = (),
        allowed: Mapping[str, Any] | None = None,
        watch: bool = False,
        allow_power_cut: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> RepairPreview:
        """Lists the unhealthy workers and the steps that `repair()` would take. Changes nothing and calls no hook.

        Args:
            machines: Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers
                the other machines, also if the list is empty.
            allowed: The repair policy for pools that have none, such as those of a cluster, in the format of a machine
                pool's `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
            watch: Keep monitoring and repairing until the operation is stopped.
            allow_power_cut: Cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
            before_service: Called with each machine before it is taken out of service. If the hook fails, the machine
                stays in service and no further machines are serviced.
            after_service: Called with each machine after it is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
                `ssh … poweroff`.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "machines": _name_list("machines", machines),
            "allowed": allowed,
            "watch": watch,
            "allow_power_cut": allow_power_cut,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "allow": _name_list("allow", allow),
        }
        hooks: dict[str, object] = {
            "before_service": before_service,
            "after_service": after_service,
            "shut_down": shut_down,
        }
        return self._begin("preview_repair", target, arguments, RepairPreview, hooks).result()

    @checked
    def repair(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        machines: Sequence[str] = (),
        allowed: Mapping[str, Any] | None = None,
        watch: bool = False,
        allow_power_cut: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> Operation[RepairedMachines]:
        """Repairs unreachable workers of a running cluster, and handles repair requests made with node labels.

        Args:
            machines: Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers
                the other machines, also if the list is empty.
            allowed: The repair policy for pools that have none, such as those of a cluster, in the format of a machine
                pool's `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
            watch: Keep monitoring and repairing until the operation is stopped.
            allow_power_cut: Cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
            before_service: Called with each machine before it is taken out of service. If the hook fails, the machine
                stays in service and no further machines are serviced.
            after_service: Called with each machine after it is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
                `ssh … poweroff`.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "machines": _name_list("machines", machines),
            "allowed": allowed,
            "watch": watch,
            "allow_power_cut": allow_power_cut,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "allow": _name_list("allow", allow),
        }
        hooks: dict[str, object] = {
            "before_service": before_service,
            "after_service": after_service,
            "shut_down": shut_down,
        }
        return self._begin("repair", target, arguments, RepairedMachines, hooks)

    @checked
    def status(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> Status:
        """Returns the current state of a cluster, with its nodes and machines.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {}
        return given(Status, self._ask("status", target, arguments, timeout))

    @checked
    def nodes(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[ObservedNode]:
        """Returns the current nodes of a cluster.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {}
        return given(builtins.list[ObservedNode], self._ask("nodes", target, arguments, timeout))

    @checked
    def kubeconfig(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[str]:
        """Returns the cluster's admin kubeconfig. The value prints as `***`; call `expose()` to read it.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {}
        return cast("Secret[str]", self._native.kubeconfig({"target": target, "arguments": arguments}, timeout))

    @overload
    def describe(
        self,
        cluster: ProfileDocument,
        *,
        show_secrets: bool = False,
        timeout: float | timedelta | None = None,
    ) -> ProfileDocument: ...

    @overload
    def describe(
        self,
        cluster: GatewayDocument | palette.Gateway,
        *,
        timeout: float | timedelta | None = None,
    ) -> GatewayDocument: ...

    @overload
    def describe(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        patches: bool = False,
        show_secrets: bool = False,
        timeout: float | timedelta | None = None,
    ) -> ClusterDocument: ...

    @checked
    def describe(
        self,
        cluster: ProfileDocument | GatewayDocument | palette.Gateway | str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        show_secrets: bool = False,
        timeout: float | timedelta | None = None,
        patches: bool = False,
    ) -> Any:
        """Exports a running cluster, a gateway or a cluster profile as a document. A name means a cluster.

        Applying the exported document changes nothing. Use `to_yaml()` to save it.

        Args:
            show_secrets: Export credentials instead of masks. `apply()` keeps the stored value for a mask.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            patches: Give pack overrides a `patch` in place of `values` wherever it has the same result.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {"show_secrets": show_secrets, "patches": patches}
        kind: type[Any] = ProfileDocument if _kind(cluster) == "profile" else GatewayDocument if _kind(cluster) == "gateway" else ClusterDocument
        return kind._shaped(self._ask("describe", target, arguments, timeout))

    @checked
    def observe(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> World:
        """Reads a cluster's state from MAAS and Palette as a `World`, the input of the lifecycle engine.

        Pass the result to `lifecycle.preview(world, request)` to plan a request. Accepts the name of a running
        cluster, or the document of a cluster that may not exist yet.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {}
        return cast(World, WorldDict(self._ask("observe", target, arguments, timeout)))

    @checked
    def read_back(
        self,
        created: Sequence[Resource | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Resource]:
        """Returns the resources in `created` that still exist, plus the machines of any cluster among them.

        Use it to find out what an interrupted operation left behind.

        Args:
            created: The resources that an operation has reported.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {"created": created}
        return given(builtins.list[Resource], self._ask("read_back", target, arguments, timeout))

    @checked
    def machine_holders(self, *, timeout: float | timedelta | None = None) -> MachineHolders:
        """Lists every allocated or deployed machine with what holds it, according to MAAS and this back end.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {}
        return given(MachineHolders, self._ask("machine_holders", target, arguments, timeout))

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

        Cluster API then neither powers them on nor replaces them as unhealthy. Palette can still do both, which
        causes a warning.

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
    def describe_profile(
        self,
        profile: str | ProfileDocument | Mapping[str, Any],
        *,
        show_secrets: bool = False,
        timeout: float | timedelta | None = None,
    ) -> ProfileDocument:
        """Exports a cluster profile, such as `base@1.2.0`, as a document. Without a version, exports the highest.

        Args:
            show_secrets: Export credentials instead of masks. `apply()` keeps the stored value for a mask.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(profile)
        arguments: dict[str, object] = {"show_secrets": show_secrets}
        return cast(ProfileDocument, ProfileDocument._shaped(self._ask("describe_profile", target, arguments, timeout)))

    @checked
    def delete_profile(
        self,
        profile: str | ProfileDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[DeletedProfile]:
        """Deletes one version of a cluster profile, given by its document or as `base@1.2.0`. Fails if clusters use it.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
        """
        target = _target(profile)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
        }
        return self._begin("delete_profile", target, arguments, DeletedProfile)

    @checked
    def gateway_status(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> Status:
        """Returns the current state of a gateway, with its nodes and machines.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {}
        return given(Status, self._ask("gateway_status", target, arguments, timeout))

    @checked
    def describe_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> GatewayDocument:
        """Exports an installed gateway as a document, which refers to environment variables for its secrets.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {}
        return cast(GatewayDocument, GatewayDocument._shaped(self._ask("describe_gateway", target, arguments, timeout)))

    @checked
    def preview_resize_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        size: int,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterPreview:
        """Returns the plan for `resize_gateway()`, without changing anything.

        Args:
            size: The number of nodes or machines.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {"size": size}
        return given(ClusterPreview, self._ask("preview_resize_gateway", target, arguments, timeout))

    @checked
    def resize_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        size: int,
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[AppliedCluster]:
        """Grows a gateway to three nodes, and waits until they are ready. A gateway cannot shrink again.

        Args:
            size: The number of nodes or machines.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {
            "size": size,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
        }
        return self._begin("resize_gateway", target, arguments, AppliedCluster)

    @checked
    def preview_upgrade_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
    ) -> ClusterPreview:
        """Returns the plan for `upgrade_gateway()`, without changing anything.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {"max_lost": max_lost}
        return given(ClusterPreview, self._ask("preview_upgrade_gateway", target, arguments, timeout))

    @checked
    def upgrade_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
        ignore_blockers: bool = False,
    ) -> Operation[AppliedCluster]:
        """Installs the updates that Palette offers for a gateway, and waits until its nodes are replaced.

        The call is your approval to replace the nodes. It fails before any change if one of the gateway's machines
        is locked or in maintenance, or if no spare machine is free. Repeat the call to resume an interrupted
        upgrade.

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
            ignore_blockers: Start although the plan has a blocker that Palette can wait for, such as too few machines,
                or a finding of Palette's validation. No safety guard is skipped.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "max_lost": max_lost,
            "approve_repave": approve_repave,
            "ignore_blockers": ignore_blockers,
        }
        return self._begin("upgrade_gateway", target, arguments, AppliedCluster)

    @checked
    def preview_delete_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> DeletionPreview:
        """Lists the resources that `delete_gateway()` would release, without changing anything.

        To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {}
        return given(DeletionPreview, self._ask("preview_delete_gateway", target, arguments, timeout))

    @checked
    def delete_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[DeletedCluster]:
        """Deletes a private cloud gateway and waits until MAAS has released its machines.

        The result's `leftovers` lists any machines that were not released, with the command that releases them.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
        }
        return self._begin("delete_gateway", target, arguments, DeletedCluster)

    @checked
    def vendor_installers(
        self,
        gateway: GatewayDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[str]:
        """Returns the commands and prompt answers for installing this gateway with Spectro Cloud's own installers.

        Covers the current Palette CLI and the 2021 installer container.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _written(gateway)
        arguments: dict[str, object] = {}
        return cast("builtins.list[str]", self._ask("vendor_installers", target, arguments, timeout))


class AsyncDriver(DriverBase):
    """The generated methods of `AsyncDriver`."""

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
        document: GatewayDocument,
        *,
        timeout: float | timedelta | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> Preflight: ...

    @overload
    async def check(
        self,
        document: ClusterDocument | ProfileDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> Preflight: ...

    @checked
    async def check(
        self,
        document: DocumentSet | GatewayDocument | ClusterDocument | ProfileDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> Any:
        """Checks every prerequisite of `apply()` and reports all findings together. Changes nothing.

        Accepts a cluster, gateway or profile document, or a `DocumentSet`, whether or not the cluster exists. For an
        existing cluster, a finding is an error only if it prevents the update. With Cluster API, checks that need
        the management cluster are skipped if it is unreachable.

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
    async def preview(self, document: ProfileDocument, *, timeout: float | timedelta | None = None) -> ProfilePreview: ...

    @overload
    async def preview(
        self,
        document: GatewayDocument,
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
        prune: bool = False,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> ClusterPreview: ...

    @overload
    async def preview(
        self,
        document: ClusterDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
        prune: bool = False,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> ClusterPreview: ...

    @checked
    async def preview(
        self,
        document: DocumentSet | ProfileDocument | GatewayDocument | ClusterDocument | Mapping[str, Any],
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

        The result shows which nodes would be replaced and whether that needs approval. `blockers` lists the problems
        that would prevent the operation. In the plan of a `DocumentSet`, each free machine counts for one document.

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
        kind: type[Any] = SetPreview if isinstance(document, DocumentSet) else ProfilePreview if _kind(document) == "profile" else ClusterPreview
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
        document: ProfileDocument,
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[AppliedProfile]: ...

    @overload
    def apply(
        self,
        document: GatewayDocument,
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        manifest: str | PathLike[str] | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
        fail_fast: bool = False,
    ) -> Operation[InstalledGateway]: ...

    @overload
    def apply(
        self,
        document: ClusterDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        ignore_blockers: bool = False,
        prune: bool = False,
        fail_fast: bool = False,
        manifest: str | PathLike[str] | None = None,
        bootstrap_kubeconfig: str | PathLike[str] | None = None,
    ) -> Operation[AppliedCluster]: ...

    @awaitable
    @checked
    def apply(
        self,
        document: DocumentSet | ProfileDocument | GatewayDocument | ClusterDocument | Mapping[str, Any],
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
        """Creates or updates a cluster, gateway or cluster profile to match the document, or resumes an interrupted
        run.

        The call is idempotent: completed steps are not repeated. To apply only the changes that you have reviewed,
        pass the result of `preview()` as `plan`.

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
        kind: type[Any] = SetOutcome if isinstance(document, DocumentSet) else AppliedProfile if _kind(document) == "profile" else InstalledGateway if _kind(document) == "gateway" else AppliedCluster
        return self._begin("apply", target, arguments, kind)

    @overload
    async def preview_delete(
        self,
        cluster: DocumentSet,
        *,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> SetPreview: ...

    @overload
    async def preview_delete(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | ProfileDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> DeletionPreview: ...

    @checked
    async def preview_delete(
        self,
        cluster: DocumentSet | str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | ProfileDocument | Mapping[str, Any],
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
        target = _set_argument(cluster) if isinstance(cluster, DocumentSet) else _target(cluster)
        arguments: dict[str, object] = {"allow": _name_list("allow", allow)}
        kind: type[Any] = SetPreview if isinstance(cluster, DocumentSet) else DeletionPreview
        return given(kind, await self._ask("preview_delete", target, arguments, timeout))

    @overload
    def delete(
        self,
        cluster: DocumentSet,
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
        cluster: ProfileDocument,
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[DeletedProfile]: ...

    @overload
    def delete(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[DeletedCluster]: ...

    @awaitable
    @checked
    def delete(
        self,
        cluster: DocumentSet | ProfileDocument | str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed | SetPlan = ANY,
        allow: Sequence[Risk] = (),
        concurrency: int = 1,
        fail_fast: bool = False,
    ) -> Operation[Any]:
        """Deletes a cluster and the cloud account that was created for it.

        Waits until MAAS has released every machine, then checks for leftover resources. If a machine stays
        allocated, the operation fails with `E_LEFTOVERS`, and `leftovers` in the error's details lists it. It also
        fails if the cluster is still provisioning; use `abort()` in that case.

        A profile document deletes that version of the profile. A `DocumentSet` is deleted in reverse order, without
        the resources that do not exist. If any deletion is blocked, nothing is changed.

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
        target = _set_argument(cluster) if isinstance(cluster, DocumentSet) else _target(cluster)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "allow": _name_list("allow", allow),
            "concurrency": concurrency,
            "fail_fast": fail_fast,
        }
        kind: type[Any] = SetOutcome if isinstance(cluster, DocumentSet) else DeletedProfile if _kind(cluster) == "profile" else DeletedCluster
        return self._begin("delete", target, arguments, kind)

    @awaitable
    @checked
    def abort(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> Operation[DeletedCluster]:
        """Cancels a cluster that is still provisioning, and releases its resources.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {"timeout": None if timeout is None else _milliseconds("timeout", timeout)}
        return self._begin("abort", target, arguments, DeletedCluster)

    @awaitable
    @checked
    def force_delete(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        reason: str,
        timeout: float | timedelta | None = None,
    ) -> Operation[DeletedCluster]:
        """Force-deletes a cluster that has been in the Deleting state for at least 15 minutes.

        The machines are not released; the result lists them. Requires a tenant admin or project admin. The driver
        asks Palette for the role of the API key first.

        Args:
            reason: The reason for the force delete, which is recorded.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "reason": reason,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
        }
        return self._begin("force_delete", target, arguments, DeletedCluster)

    @checked
    async def preview_scale(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        size: int,
        pool: str | None = None,
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
    ) -> ClusterPreview:
        """Returns the plan for `scale()`, without changing anything.

        Args:
            size: The number of nodes or machines.
            pool: The name of the pool. Optional if only one pool qualifies.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {"size": size, "pool": pool, "max_lost": max_lost}
        return given(ClusterPreview, await self._ask("preview_scale", target, arguments, timeout))

    @awaitable
    @checked
    def scale(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        size: int,
        pool: str | None = None,
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
    ) -> Operation[AppliedCluster]:
        """Sets the size of a cluster's worker pool, and waits until its nodes are ready. Changes nothing else.

        Also edit the cluster's document, or the next `apply()` restores the old size.

        Args:
            size: The number of nodes or machines.
            pool: The name of the pool. Optional if only one pool qualifies.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "size": size,
            "pool": pool,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "max_lost": max_lost,
        }
        return self._begin("scale", target, arguments, AppliedCluster)

    @checked
    async def preview_replace(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        nodes: Sequence[str] = (),
        pool: str | None = None,
        keep_out: str | None = None,
        cancel: bool = False,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
    ) -> ClusterPreview:
        """Returns the plan for `replace()`, without changing anything. To approve the result, pass it as `plan`.

        Args:
            nodes: The nodes to replace, by hostname or MAAS system ID.
            pool: The node pool whose nodes are all replaced, instead of `nodes`.
            keep_out: The reason for marking each machine Broken in MAAS, so that it is not allocated again. Needs a
                MAAS admin API key, a spare machine for each node, and a node pool that names a resource pool.
            cancel: Cancel the cluster's unfinished replacements instead. Their remaining nodes stay.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "nodes": _name_list("nodes", nodes),
            "pool": pool,
            "keep_out": keep_out,
            "cancel": cancel,
            "max_lost": max_lost,
        }
        return given(ClusterPreview, await self._ask("preview_replace", target, arguments, timeout))

    @awaitable
    @checked
    def replace(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        nodes: Sequence[str] = (),
        pool: str | None = None,
        keep_out: str | None = None,
        cancel: bool = False,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
    ) -> Operation[ReplacedNodes]:
        """Replaces the named nodes, or all nodes of a pool, one at a time. Repeat the call to resume an interrupted
        run.

        A pool has one node fewer until a successor is ready. A control-plane node goes only if etcd keeps its
        quorum. The call needs `approve_repave`, or the result of `preview_replace()` as `plan`.

        Args:
            nodes: The nodes to replace, by hostname or MAAS system ID.
            pool: The node pool whose nodes are all replaced, instead of `nodes`.
            keep_out: The reason for marking each machine Broken in MAAS, so that it is not allocated again. Needs a
                MAAS admin API key, a spare machine for each node, and a node pool that names a resource pool.
            cancel: Cancel the cluster's unfinished replacements instead. Their remaining nodes stay.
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
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "nodes": _name_list("nodes", nodes),
            "pool": pool,
            "keep_out": keep_out,
            "cancel": cancel,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "max_lost": max_lost,
            "approve_repave": approve_repave,
        }
        return self._begin("replace", target, arguments, ReplacedNodes)

    @checked
    async def preview_service(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = ANY,
        machines: Sequence[str] = ANY,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> ServicePreview:
        """Returns the plan for `service()` with these arguments, without changing anything or calling any hook.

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
            before_service: Called with each machine before it is taken out of service. If the hook fails, the machine
                stays in service and no further machines are serviced.
            after_service: Called with each machine after it is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
                `ssh … poweroff`.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _target(cluster)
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
        }
        hooks: dict[str, object] = {
            "before_service": before_service,
            "after_service": after_service,
            "shut_down": shut_down,
        }
        return given(ServicePreview, await self._ask("preview_service", target, arguments, timeout, hooks))

    @awaitable
    @checked
    def service(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = ANY,
        machines: Sequence[str] = ANY,
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        allow: Sequence[Risk] = (),
    ) -> Operation[ServicedPools]:
        """Runs a rolling restart, or rolling MAAS hardware tests, on the workers of a running cluster.

        Each node is drained first. Health checks and the provider do not replace a machine while it is out of
        service. The first failure stops the operation, and the failed machine stays out of service. After an
        interruption or a repair, repeat the call to continue with the remaining machines. Palette clusters support
        restarts only, not tests.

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
            before_service: Called with each machine before it is taken out of service. If the hook fails, the machine
                stays in service and no further machines are serviced.
            after_service: Called with each machine after it is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
                `ssh … poweroff`.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _target(cluster)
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
        }
        hooks: dict[str, object] = {
            "before_service": before_service,
            "after_service": after_service,
            "shut_down": shut_down,
        }
        return self._begin("service", target, arguments, ServicedPools, hooks)

    @checked
    async def preview_repair(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        machines: Sequence[str] = (),
        allowed: Mapping[str, Any] | None = None,
        watch: bool = False,
        allow_power_cut: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> RepairPreview:
        """Lists the unhealthy workers and the steps that `repair()` would take. Changes nothing and calls no hook.

        Args:
            machines: Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers
                the other machines, also if the list is empty.
            allowed: The repair policy for pools that have none, such as those of a cluster, in the format of a machine
                pool's `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
            watch: Keep monitoring and repairing until the operation is stopped.
            allow_power_cut: Cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
            before_service: Called with each machine before it is taken out of service. If the hook fails, the machine
                stays in service and no further machines are serviced.
            after_service: Called with each machine after it is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
                `ssh … poweroff`.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "machines": _name_list("machines", machines),
            "allowed": allowed,
            "watch": watch,
            "allow_power_cut": allow_power_cut,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "allow": _name_list("allow", allow),
        }
        hooks: dict[str, object] = {
            "before_service": before_service,
            "after_service": after_service,
            "shut_down": shut_down,
        }
        return await self._begin("preview_repair", target, arguments, RepairPreview, hooks)

    @awaitable
    @checked
    def repair(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        machines: Sequence[str] = (),
        allowed: Mapping[str, Any] | None = None,
        watch: bool = False,
        allow_power_cut: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        timeout: float | timedelta | None = None,
        allow: Sequence[Risk] = (),
    ) -> Operation[RepairedMachines]:
        """Repairs unreachable workers of a running cluster, and handles repair requests made with node labels.

        Args:
            machines: Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers
                the other machines, also if the list is empty.
            allowed: The repair policy for pools that have none, such as those of a cluster, in the format of a machine
                pool's `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
            watch: Keep monitoring and repairing until the operation is stopped.
            allow_power_cut: Cut the power of a healthy machine in `machines` that cannot be shut down gracefully.
            before_service: Called with each machine before it is taken out of service. If the hook fails, the machine
                stays in service and no further machines are serviced.
            after_service: Called with each machine after it is back in service.
            shut_down: Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
                `ssh … poweroff`.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            allow: The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
                `"no_drain"` or `"replacement"`. A saved plan remembers them.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {
            "machines": _name_list("machines", machines),
            "allowed": allowed,
            "watch": watch,
            "allow_power_cut": allow_power_cut,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "allow": _name_list("allow", allow),
        }
        hooks: dict[str, object] = {
            "before_service": before_service,
            "after_service": after_service,
            "shut_down": shut_down,
        }
        return self._begin("repair", target, arguments, RepairedMachines, hooks)

    @checked
    async def status(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> Status:
        """Returns the current state of a cluster, with its nodes and machines.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {}
        return given(Status, await self._ask("status", target, arguments, timeout))

    @checked
    async def nodes(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[ObservedNode]:
        """Returns the current nodes of a cluster.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {}
        return given(builtins.list[ObservedNode], await self._ask("nodes", target, arguments, timeout))

    @checked
    async def kubeconfig(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[str]:
        """Returns the cluster's admin kubeconfig. The value prints as `***`; call `expose()` to read it.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {}
        return cast("Secret[str]", await self._native.kubeconfig({"target": target, "arguments": arguments}, timeout))

    @overload
    async def describe(
        self,
        cluster: ProfileDocument,
        *,
        show_secrets: bool = False,
        timeout: float | timedelta | None = None,
    ) -> ProfileDocument: ...

    @overload
    async def describe(
        self,
        cluster: GatewayDocument | palette.Gateway,
        *,
        timeout: float | timedelta | None = None,
    ) -> GatewayDocument: ...

    @overload
    async def describe(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        patches: bool = False,
        show_secrets: bool = False,
        timeout: float | timedelta | None = None,
    ) -> ClusterDocument: ...

    @checked
    async def describe(
        self,
        cluster: ProfileDocument | GatewayDocument | palette.Gateway | str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        show_secrets: bool = False,
        timeout: float | timedelta | None = None,
        patches: bool = False,
    ) -> Any:
        """Exports a running cluster, a gateway or a cluster profile as a document. A name means a cluster.

        Applying the exported document changes nothing. Use `to_yaml()` to save it.

        Args:
            show_secrets: Export credentials instead of masks. `apply()` keeps the stored value for a mask.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            patches: Give pack overrides a `patch` in place of `values` wherever it has the same result.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {"show_secrets": show_secrets, "patches": patches}
        kind: type[Any] = ProfileDocument if _kind(cluster) == "profile" else GatewayDocument if _kind(cluster) == "gateway" else ClusterDocument
        return kind._shaped(await self._ask("describe", target, arguments, timeout))

    @checked
    async def observe(
        self,
        cluster: str | ClusterDocument | palette.Cluster | palette.ClusterSummary | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> World:
        """Reads a cluster's state from MAAS and Palette as a `World`, the input of the lifecycle engine.

        Pass the result to `lifecycle.preview(world, request)` to plan a request. Accepts the name of a running
        cluster, or the document of a cluster that may not exist yet.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(cluster)
        arguments: dict[str, object] = {}
        return cast(World, WorldDict(await self._ask("observe", target, arguments, timeout)))

    @checked
    async def read_back(
        self,
        created: Sequence[Resource | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Resource]:
        """Returns the resources in `created` that still exist, plus the machines of any cluster among them.

        Use it to find out what an interrupted operation left behind.

        Args:
            created: The resources that an operation has reported.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {"created": created}
        return given(builtins.list[Resource], await self._ask("read_back", target, arguments, timeout))

    @checked
    async def machine_holders(self, *, timeout: float | timedelta | None = None) -> MachineHolders:
        """Lists every allocated or deployed machine with what holds it, according to MAAS and this back end.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = None
        arguments: dict[str, object] = {}
        return given(MachineHolders, await self._ask("machine_holders", target, arguments, timeout))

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

        Cluster API then neither powers them on nor replaces them as unhealthy. Palette can still do both, which
        causes a warning.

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
    async def describe_profile(
        self,
        profile: str | ProfileDocument | Mapping[str, Any],
        *,
        show_secrets: bool = False,
        timeout: float | timedelta | None = None,
    ) -> ProfileDocument:
        """Exports a cluster profile, such as `base@1.2.0`, as a document. Without a version, exports the highest.

        Args:
            show_secrets: Export credentials instead of masks. `apply()` keeps the stored value for a mask.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(profile)
        arguments: dict[str, object] = {"show_secrets": show_secrets}
        return cast(ProfileDocument, ProfileDocument._shaped(await self._ask("describe_profile", target, arguments, timeout)))

    @awaitable
    @checked
    def delete_profile(
        self,
        profile: str | ProfileDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[DeletedProfile]:
        """Deletes one version of a cluster profile, given by its document or as `base@1.2.0`. Fails if clusters use it.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
        """
        target = _target(profile)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
        }
        return self._begin("delete_profile", target, arguments, DeletedProfile)

    @checked
    async def gateway_status(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> Status:
        """Returns the current state of a gateway, with its nodes and machines.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {}
        return given(Status, await self._ask("gateway_status", target, arguments, timeout))

    @checked
    async def describe_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> GatewayDocument:
        """Exports an installed gateway as a document, which refers to environment variables for its secrets.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {}
        return cast(GatewayDocument, GatewayDocument._shaped(await self._ask("describe_gateway", target, arguments, timeout)))

    @checked
    async def preview_resize_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        size: int,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterPreview:
        """Returns the plan for `resize_gateway()`, without changing anything.

        Args:
            size: The number of nodes or machines.
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {"size": size}
        return given(ClusterPreview, await self._ask("preview_resize_gateway", target, arguments, timeout))

    @awaitable
    @checked
    def resize_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        size: int,
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[AppliedCluster]:
        """Grows a gateway to three nodes, and waits until they are ready. A gateway cannot shrink again.

        Args:
            size: The number of nodes or machines.
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {
            "size": size,
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
        }
        return self._begin("resize_gateway", target, arguments, AppliedCluster)

    @checked
    async def preview_upgrade_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        max_lost: int | str = ANY,
    ) -> ClusterPreview:
        """Returns the plan for `upgrade_gateway()`, without changing anything.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
            max_lost: Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An
                operation that would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the
                limit in the document, and holds for a whole set.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {"max_lost": max_lost}
        return given(ClusterPreview, await self._ask("preview_upgrade_gateway", target, arguments, timeout))

    @awaitable
    @checked
    def upgrade_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
        max_lost: int | str = ANY,
        approve_repave: bool = False,
        ignore_blockers: bool = False,
    ) -> Operation[AppliedCluster]:
        """Installs the updates that Palette offers for a gateway, and waits until its nodes are replaced.

        The call is your approval to replace the nodes. It fails before any change if one of the gateway's machines
        is locked or in maintenance, or if no spare machine is free. Repeat the call to resume an interrupted
        upgrade.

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
            ignore_blockers: Start although the plan has a blocker that Palette can wait for, such as too few machines,
                or a finding of Palette's validation. No safety guard is skipped.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
            "max_lost": max_lost,
            "approve_repave": approve_repave,
            "ignore_blockers": ignore_blockers,
        }
        return self._begin("upgrade_gateway", target, arguments, AppliedCluster)

    @checked
    async def preview_delete_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> DeletionPreview:
        """Lists the resources that `delete_gateway()` would release, without changing anything.

        To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {}
        return given(DeletionPreview, await self._ask("preview_delete_gateway", target, arguments, timeout))

    @awaitable
    @checked
    def delete_gateway(
        self,
        gateway: str | GatewayDocument | palette.Gateway | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
        plan: Agreed = ANY,
    ) -> Operation[DeletedCluster]:
        """Deletes a private cloud gateway and waits until MAAS has released its machines.

        The result's `leftovers` lists any machines that were not released, with the command that releases them.

        Args:
            timeout: Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout.
                Changes that have started continue after a timeout; repeat the call to resume. In seconds, or a
                `timedelta`.
            plan: The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the
                replacements that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
        """
        target = _target(gateway)
        arguments: dict[str, object] = {
            "timeout": None if timeout is None else _milliseconds("timeout", timeout),
            "plan": plan,
        }
        return self._begin("delete_gateway", target, arguments, DeletedCluster)

    @checked
    async def vendor_installers(
        self,
        gateway: GatewayDocument | Mapping[str, Any],
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[str]:
        """Returns the commands and prompt answers for installing this gateway with Spectro Cloud's own installers.

        Covers the current Palette CLI and the 2021 installer container.

        Args:
            timeout: Maximum duration of the call. In seconds, or a `timedelta`.
        """
        target = _written(gateway)
        arguments: dict[str, object] = {}
        return cast("builtins.list[str]", await self._ask("vendor_installers", target, arguments, timeout))
