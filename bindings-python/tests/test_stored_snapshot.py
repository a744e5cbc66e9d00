"""A region snapshot that version 0.1.0 saved."""

import json
import os
import re

import pytest
from stored_data import FIXTURES, document_path, read, run_cli

SNAPSHOT = "region-snapshot"
FREE_TEXT_FIELDS = {"comment", "description", "error_description", "status_info", "status_message"}
RENUMBERED_FIELDS = {"current_commissioning_result_id", "current_testing_result_id"}


@pytest.fixture(scope="module")
def environment():
    """The variables of a simulator that has loaded the snapshot."""
    unconnected = {name: value for name, value in os.environ.items() if not re.match("MAAS|PALETTE|SPECTRO", name)}
    options = ["--background", "--virtual-time", "--shell", "sh", "--like", FIXTURES / f"{SNAPSHOT}.json"]
    started = run_cli("simulate", *options, env=unconnected)
    assert started.returncode == 0, started.stderr

    exports = dict(re.findall(r"^export (\w+)='(.*)'$", started.stdout, re.MULTILINE))
    assert exports["MAAS_URL"].startswith("http://127.0.0.1:")
    yield unconnected | exports
    assert run_cli("simulate", "--stop", env=unconnected | exports).returncode == 0


def without_result_ids(snapshot):
    """The simulator numbers the script results of each region from one."""
    machines = [
        {field: value for field, value in machine.items() if field not in RENUMBERED_FIELDS}
        for machine in snapshot["machines/"]
    ]
    return {**snapshot, "machines/": machines}


def without_free_text(value):
    if isinstance(value, list):
        return [without_free_text(item) for item in value]
    if isinstance(value, dict):
        return {field: without_free_text(item) for field, item in value.items() if field not in FREE_TEXT_FIELDS}
    return value


@pytest.mark.parametrize(("kind", "key"), [("machines", "system_id"), ("zones", "name"), ("tags", "name")])
def test_free_text_loads_although_a_new_snapshot_omits_it(environment, kind, key):
    listed = json.loads(run_cli("maas", kind, "list", "-o", "json", env=environment).stdout)

    def texts(objects):
        return {(item[key], field, item[field]) for item in objects for field in FREE_TEXT_FIELDS if item.get(field)}

    assert texts(listed) == texts(read(SNAPSHOT)[f"{kind}/"]) != set()


def test_snapshot_loads_whole(environment):
    saved = run_cli("twin", "save", "-", env=environment)

    assert saved.returncode == 0, saved.stderr
    new, stored = (without_free_text(without_result_ids(it)) for it in (json.loads(saved.stdout), read(SNAPSHOT)))
    assert new == stored


def test_pools_of_the_snapshot_keep_their_machines_their_size_and_their_pause(environment):
    planned = run_cli("plan", document_path("pools"), "-o", "json", env=environment)
    assert planned.returncode == 0, planned.stderr

    preview = json.loads(planned.stdout)
    assert (preview["in_use"], preview["releases"], preview["agreement"]["taken"]) == (2, [], {"web": 1})
    assert "E_PAUSED" in [warning["code"] for warning in preview["warnings"]]
