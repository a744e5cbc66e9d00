"""The lifecycle engine: pure functions that validate and plan cluster changes, with no I/O, clock or randomness.

```python
from palette_maas import lifecycle

print(lifecycle.plan_rollout(size=5, strategy="contract_first", spare_machines=1))
print(lifecycle.can_delete("provisioning"))
```

Each function takes plain values (dicts, lists, strings and integers). It returns dicts whose keys are also attributes,
as in `plan.steps[0].actions`. The types are in `palette_maas.lifecycle_types`.
"""

from __future__ import annotations

import json
from collections.abc import AsyncIterable, Iterable, Mapping, Sequence
from datetime import timedelta
from numbers import Real
from typing import Any, overload

from . import _native, errors, maas, palette
from ._calls import checked
from ._data import given
from ._document_set import DocumentSet
from ._listing import module_dir
from .lifecycle_types import (
    Admission,
    ClusterDocument,
    Decision,
    Desired,
    Eligibility,
    Erase,
    Finding,
    Machine,
    ManagedBy,
    NetworkInput,
    NetworkPlan,
    OnNoSpare,
    Plan,
    PoolRole,
    PreviewOptions,
    Rebuild,
    Request,
    Role,
    SetPreview,
    State,
    Strategy,
    World,
)

__all__ = [
    "Eligibility",
    "Plan",
    "admit",
    "can_delete",
    "can_delete_gateway",
    "can_force_delete",
    "can_resize_gateway",
    "check_pool",
    "decide",
    "machine_from_maas",
    "plan_change",
    "plan_network",
    "plan_resize",
    "plan_rollout",
    "preview",
    "rebuilds",
    "running_world",
    "validate",
]
__dir__ = module_dir(__name__)


def _call(name: str, **arguments: object) -> Any:
    # The hook runs Python code for each object, so that Ctrl-C also interrupts the parsing of a long plan.
    return json.loads(_native.call_engine(name, arguments), object_hook=lambda fields: fields)


def _document(name: str, document: Mapping[str, Any]) -> dict[str, Any]:
    if not isinstance(document, Mapping):
        raise errors.InvalidInputError(
            f"`{name}`: expected a document or a dict, not {type(document).__name__}; read a file with ClusterDocument.read() or PoolsDocument.read()"
        )
    return {"fields": document, "text": getattr(document, "_text", None), "file": getattr(document, "_file", None)}


@checked
def plan_rollout(
    size: int,
    *,
    strategy: Strategy | Mapping[str, Any] = "expand_first",
    spare_machines: int | None = None,
    role: PoolRole = "worker",
    max_parallel: int | None = None,
    zones: Sequence[str] = (),
    backend: ManagedBy = "engine",
    control_plane: bool | int = False,
    max_surge: int | str | None = None,
    max_unavailable: int | str | None = None,
    on_no_spare: OnNoSpare = "wait",
    erase: Erase = "none",
) -> Plan:
    """Plans a rolling update that replaces every node of a healthy pool. The plan prints as a table.

    Args:
        size: Number of nodes in the pool.
        strategy: `"expand_first"`, `"contract_first"`, or `{"custom": {"max_surge": 2, "max_unavailable": 1}}`.
        spare_machines: Number of free machines. Default: as many as the change needs.
        role: `"worker"` or `"control_plane"`.
        max_parallel: Maximum number of nodes that are replaced at once. Default: 1, or what a custom strategy allows.
        zones: Availability zones across which the nodes and the spare machines are spread. Default: one zone.
        backend: The back end whose rules apply: `"engine"` (machine pools), `"palette"` or `"cluster_api"`.
        control_plane: Size of a control plane beside the workers, which is updated first, with Expand First. `True`
            makes the pool itself a control plane.
        max_surge: Maximum number of extra nodes, such as 2 or `"20%"`. Selects a custom strategy.
        max_unavailable: Maximum number of unavailable nodes. If you set only one of these limits, the other is 0.
        on_no_spare: What Expand First does without a spare machine.
        erase: How the disks of a released machine are erased. A secure erase assumes 1,000 GB.

    Raises:
        InvalidInputError: No such pool can exist. The message names the argument.
    """
    options: dict[str, object] = dict(strategy=strategy, spare_machines=spare_machines, role=role, max_parallel=max_parallel, zones=zones, backend=backend)
    options |= dict(control_plane=control_plane, max_surge=max_surge, max_unavailable=max_unavailable, on_no_spare=on_no_spare, erase=erase)
    return given(Plan, _call("plan_rollout", size=size, **options))


@checked
def plan_resize(
    size: int,
    to: int,
    *,
    strategy: Strategy | Mapping[str, Any] = "expand_first",
    spare_machines: int | None = None,
    role: PoolRole = "worker",
    max_parallel: int | None = None,
    zones: Sequence[str] = (),
    backend: ManagedBy = "engine",
    control_plane: bool | int = False,
    max_surge: int | str | None = None,
    max_unavailable: int | str | None = None,
    on_no_spare: OnNoSpare = "wait",
    erase: Erase = "none",
) -> Plan:
    """Plans the scaling of a healthy pool from `size` nodes to `to` nodes. See `plan_rollout()` for the other arguments."""
    options: dict[str, object] = dict(strategy=strategy, spare_machines=spare_machines, role=role, max_parallel=max_parallel, zones=zones, backend=backend)
    options |= dict(control_plane=control_plane, max_surge=max_surge, max_unavailable=max_unavailable, on_no_spare=on_no_spare, erase=erase)
    return given(Plan, _call("plan_resize", size=size, to=to, **options))


@overload
def plan_change(before: DocumentSet, after: DocumentSet, spare_machines: int | None = None) -> SetPreview: ...


@overload
def plan_change(before: Mapping[str, Any], after: Mapping[str, Any], spare_machines: int | None = None) -> Plan: ...


@checked
def plan_change(
    before: Mapping[str, Any] | DocumentSet, after: Mapping[str, Any] | DocumentSet, spare_machines: int | None = None
) -> Plan | SetPreview:
    """Plans the change between two versions of a cluster document or machine pools document, without any server.

    The plan assumes that `before` is applied and healthy, and lists its assumptions in `notes`. By default, there are as
    many spare machines as the change needs.

    For two `DocumentSet`s, the result has a plan for each document, and the documents share the spare machines.
    """
    if isinstance(before, DocumentSet) and isinstance(after, DocumentSet):
        earlier, later = [_document("before", it) for it in before], [_document("after", it) for it in after]
        return given(SetPreview, _call("plan_set_change", before=earlier, after=later, spare_machines=spare_machines))
    if isinstance(before, DocumentSet) or isinstance(after, DocumentSet):
        raise errors.InvalidInputError("`before` and `after`: expected two documents or two sets, not one of each")
    return given(Plan, _call("plan_change", before=_document("before", before), after=_document("after", after), spare_machines=spare_machines))


@checked
def running_world(document: Mapping[str, Any], spare_machines: int = 0) -> World:
    """Builds a `World` in which a cluster or a set of machine pools is running, from its document or its `ClusterSpec`."""
    return given(World, _call("running_world", document=_document("document", document), spare_machines=spare_machines))


@checked
def can_delete(state: State | str | palette.Cluster | palette.ClusterSummary) -> Eligibility:
    """Returns whether a cluster in this state can be deleted. `action` is `"delete"`, or `"abort"` during provisioning."""
    return given(Eligibility, _call("can_delete", state=state))


@checked
def can_force_delete(deleting_for: float | timedelta, *, state: State | str | palette.Cluster | palette.ClusterSummary = "deleting", role: Role = "project_admin") -> Eligibility:
    """Returns whether a cluster can be force deleted.

    Args:
        deleting_for: Time since the deletion or abort began, in seconds or as a timedelta.
        state: The cluster's state.
        role: The user's Palette role: `"tenant_admin"`, `"project_admin"` or `"other"`.
    """
    seconds = deleting_for.total_seconds() if isinstance(deleting_for, timedelta) else deleting_for
    if isinstance(seconds, bool) or not isinstance(seconds, (int, float, Real)) or not 0 <= float(seconds) < 1e15:
        raise errors.InvalidInputError(f"`deleting_for`: expected a timedelta or a number of seconds that is not negative, not {deleting_for!r}")
    return given(Eligibility, _call("can_force_delete", deleting_for_ms=int(float(seconds) * 1000), state=state, role=role))


@checked
def can_delete_gateway(clusters: int | Sequence[object] | Iterable[object]) -> Eligibility:
    """Returns whether a gateway can be deleted, given the number or the list of the clusters that use it."""
    if isinstance(clusters, AsyncIterable):
        raise errors.InvalidInputError("`clusters`: the list has not been read yet; pass `[it async for it in clusters]`")
    if isinstance(clusters, Iterable) and not isinstance(clusters, (str, bytes, Mapping)):
        # A cluster that the client could not decode still uses the gateway.
        clusters = sum(1 for _ in clusters) + len(getattr(clusters, "unreadable", ()))
    return given(Eligibility, _call("can_delete_gateway", clusters=clusters))


@checked
def can_resize_gateway(size: int, to: int) -> Eligibility:
    """Returns whether a healthy gateway of `size` nodes can be resized to `to` nodes, given enough free machines."""
    return given(Eligibility, _call("can_resize_gateway", size=size, to=to))


@checked
def check_pool(role: PoolRole, size: int, strategy: Strategy | Mapping[str, Any] = "expand_first") -> Eligibility:
    """Returns whether Palette's rules allow a pool with this role, size and rolling update strategy."""
    return given(Eligibility, _call("check_pool", role=role, size=size, strategy=strategy))


def machine_from_maas(machine: maas.Machine) -> Machine:
    """Converts a machine of the MAAS client to the engine's input.

    MAAS does not know which node uses the machine, so set `owner` on each machine that you have allocated.
    """
    return given(Machine, _call("machine_from_maas", machine=machine))


def validate(desired: Desired | Mapping[str, Any]) -> list[Finding]:
    """Validates a desired state on its own, without the observed state, and returns any errors and warnings."""
    return given(list[Finding], _native.validate(desired))


def admit(request: Request, world: World | Mapping[str, Any]) -> Admission:
    """Checks whether a request is allowed in the cluster's current state (`world`).

    Raises:
        RefusedError: The request is not allowed. `code` gives the reason (`E_…`), and `details` has the related data.
    """
    return given(Admission, _native.admit(request, world))


def decide(world: World | Mapping[str, Any]) -> Decision:
    """Returns the next actions for a cluster's current state (`world`), the reasons, and when to call again."""
    return given(Decision, _native.decide(world))


def preview(
    world: World | Mapping[str, Any],
    request: Request | None = None,
    options: PreviewOptions | Mapping[str, Any] | None = None,
) -> Plan:
    """Returns the step-by-step plan for a request, without running it. The plan prints as a table.

    If you omit the request, returns the plan for the changes that are already in progress.
    """
    return given(Plan, _native.preview(world, request, options))


def plan_network(input: NetworkInput | Mapping[str, Any]) -> NetworkPlan:
    """Calculates how many IP addresses are needed, and finds overlapping address ranges."""
    return given(NetworkPlan, _native.plan_network(input))


def rebuilds(before: ClusterDocument | Mapping[str, Any], after: ClusterDocument | Mapping[str, Any]) -> list[Rebuild]:
    """Reports whether changing the document from `before` to `after` replaces nodes, and why, for each pool in `after`.

    The comparison is semantic: list order, SSH key comments and line endings do not cause a replacement.
    """
    return given(list[Rebuild], _native.rebuilds(before, after))
