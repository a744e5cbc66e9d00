"""The engine with Python's own values; what it says is compared by the shared cases."""

from __future__ import annotations

import copy
import json
from typing import Any

import pytest

import palette_maas
from palette_maas import lifecycle
from palette_maas.lifecycle_types import World

NOW = 1_770_000_000_000


def world(machines: int = 6) -> World:
    return {
        "now_ms": NOW,
        "desired": {
            "clusters": [
                {
                    "id": "c1",
                    "requested_ms": NOW,
                    "control_plane": {
                        "id": "cp", "role": "control_plane", "size": 3, "revision": "r1", "resource_pool": "default",
                    },
                }
            ]
        },
        "observed": {
            "as_of_ms": NOW,
            "machines": [
                {"system_id": f"m{k}", "status": "ready", "zone": "z1", "resource_pool": "default", "cpu": 8,
                 "mem_mib": 32768, "disk_gb": [500]}
                for k in range(machines)
            ],
        },
    }


def test_results_are_plain_json_values() -> None:
    for result in (lifecycle.decide(world()), lifecycle.preview(world()), lifecycle.validate(world()["desired"])):
        assert result == json.loads(json.dumps(result))


def test_the_same_world_gives_the_same_bytes_and_is_not_touched() -> None:
    first = world()
    before = copy.deepcopy(first)
    assert lifecycle.decide(first) == lifecycle.decide(first) and first == before
    assert len({json.dumps(lifecycle.decide(world())) for _ in range(5)}) == 1


def test_with_nothing_to_do_the_actions_are_an_empty_list() -> None:
    assert lifecycle.decide({"now_ms": NOW})["actions"] == []


def test_a_decision_goes_back_in_as_memory() -> None:
    seen = world()
    decision = lifecycle.decide(seen)
    seen["memory"] = decision["memory"]
    seen["now_ms"] += 1000
    assert lifecycle.decide(seen)["status"]["clusters"]["c1"]["state"] == "provisioning" or decision["actions"]


def test_a_refusal_is_an_error_with_its_own_code() -> None:
    with pytest.raises(palette_maas.RefusedError) as caught:
        lifecycle.admit({"kind": "delete", "id": "c1", "actor_role": "project_admin"}, world())
    error = caught.value
    assert error.code == "E_DELETE_NOT_PROVISIONED" and isinstance(error.details, dict) and "hint: abort the cluster" in str(error)
    with pytest.raises(palette_maas.RefusedError) as caught:
        lifecycle.admit({"kind": "create", "cluster": world()["desired"]["clusters"][0]}, world())
    assert caught.value.code == "E_NAME_TAKEN"


BAD: list[tuple[Any, str]] = [
    (3, "world"),
    ('{"now_ms": 0}', "world"),
    ({"now_ms": "late"}, "world.now_ms"),
    ({"now_ms": 1.5}, "world.now_ms"),
]

UNKNOWN: list[tuple[Any, str, str, str]] = [
    ({"now_ms": 0, "desired": {"clusterz": []}}, "E_UNKNOWN_FIELD", "/desired/clusterz", "did you mean `clusters`"),
    (
        {"now_ms": 0, "desired": {"clusters": [{"id": "c", "requested_ms": 1, "control_plan": {}}]}},
        "E_UNKNOWN_FIELD",
        "/desired/clusters/0/control_plan",
        "did you mean `control_plane`",
    ),
    ({"now_ms": 0, "desired": {"partition": 1}}, "E_UNSUPPORTED", "/desired/partition", "remove the field"),
]


@pytest.mark.parametrize(("value", "named"), BAD)
def test_what_does_not_fit_is_named_by_its_place(value: Any, named: str) -> None:
    with pytest.raises(palette_maas.InvalidInputError, match=named):
        lifecycle.decide(value)


@pytest.mark.parametrize(("value", "code", "path", "hint"), UNKNOWN)
def test_a_field_that_there_is_not_is_refused_with_its_place(value: Any, code: str, path: str, hint: str) -> None:
    with pytest.raises(palette_maas.RefusedError, match=hint) as raised:
        lifecycle.decide(value)
    assert (raised.value.code, raised.value.details["path"]) == (code, path)
