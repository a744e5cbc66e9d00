"""The lifecycle engine: pure functions that validate and plan cluster changes, with no I/O, clock or randomness.

Each function takes plain values (dicts, lists, strings and integers). It returns dicts whose keys are also attributes,
as in `plan.steps[0].actions`. The types are in `palette_maas.lifecycle_types`.

Each function has a `_json` variant that takes and returns JSON text. The output is canonical: equal values produce
identical bytes in every language.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from . import _native
from ._data import given
from ._native import admit_json, decide_json, plan_network_json, preview_json, rebuilds_json, validate_json
from .lifecycle_types import (
    Admission,
    ClusterDocument,
    Decision,
    Desired,
    Finding,
    NetworkInput,
    NetworkPlan,
    Plan,
    PreviewOptions,
    Rebuild,
    Request,
    World,
)

__all__ = [
    "admit",
    "admit_json",
    "decide",
    "decide_json",
    "plan_network",
    "plan_network_json",
    "preview",
    "preview_json",
    "rebuilds",
    "rebuilds_json",
    "validate",
    "validate_json",
]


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
