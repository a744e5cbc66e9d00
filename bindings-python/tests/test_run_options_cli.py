"""Each option of `apply` has the same effect in the CLI as in the SDK, on one file and on a directory."""

import json
import re
import subprocess
import sys
from datetime import timedelta
from pathlib import Path

import pytest
from driver_methods import DOCUMENTS
from polling import RARE_POLLS
from run_options import CLUSTER, CLUSTER_CASES, POOLS, UPGRADE

from palette_maas import testbed
from palette_maas.driver import Driver

# The CLI prompts instead.
SDK_ONLY = {"wait_for_approval"}


@pytest.fixture
def driver(bed, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with testbed.environment(bed):
        yield Driver.from_env(maas_api_key=bed.maas_api_key, **RARE_POLLS)


@pytest.fixture(params=["file", "directory"])
def save(request, driver):
    """Returns the operand for a document. A directory has a second one, because a single one takes another path."""

    def to_operand(fields):
        Path("site").mkdir(exist_ok=True)
        Path("site/profile.yaml").write_text(json.dumps(DOCUMENTS["profile"] | {"name": "unrelated"}))
        Path("site/document.yaml").write_text(json.dumps(fields))
        return "site" if request.param == "directory" else "site/document.yaml"

    return to_operand


def run(*words):
    command = [sys.executable, "-m", "palette_maas", *words]
    streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    return subprocess.run(command, text=True, check=False, **streams)


def outcome(operand, **options):
    """Applies with the flags for the SDK's options, and returns `ok` or the code of the last error."""
    words = [] if "plan" in options else ["--yes"]
    for name, value in ({"timeout": 2 * 3600} | options).items():
        flag = "--" + name.replace("_", "-")
        words.append(flag if value is True else f"{flag}={value}{'s' if name == 'timeout' else ''}")
    done = run("apply", "-f", operand, *words)
    return "ok" if done.returncode == 0 else re.findall(r"error: .*\[(\w+)\]", done.stdout)[-1]


@pytest.mark.parametrize("option", sorted(CLUSTER_CASES.keys() - SDK_ONLY))
def test_option_of_a_cluster(driver, save, option):
    fields, options, expected = CLUSTER_CASES[option]
    driver.apply(CLUSTER).result()
    timeout = {"timeout": 600} if expected == "TIMEOUT" else {}
    assert outcome(save(fields), **timeout | options) == expected


@pytest.mark.parametrize("is_saved", [False, True])
def test_prune(driver, save, is_saved):
    driver.apply(CLUSTER).result()
    assert run("palette", "cluster", "set-tags", CLUSTER["name"], "env:lab").returncode == 0
    operand = save(CLUSTER)
    assert run("plan", "-f", operand, "--prune", "--out", "plan.json").returncode == 0
    assert outcome(operand, **({"plan": "plan.json"} if is_saved else {"prune": True})) == "ok"
    assert driver.describe(CLUSTER["name"]).tags == []


@pytest.mark.parametrize("is_saved", [False, True])
def test_fail_fast(bed, driver, save, is_saved):
    driver.apply(CLUSTER).result()
    operand = save(UPGRADE)
    assert run("plan", "-f", operand, "--fail-fast", "--out", "plan.json").returncode == 0
    bed.inject_fault(method="PATCH", path="*/profiles*", kind="trouble", trouble="failed_deployments", count=1)
    options = {"plan": "plan.json"} if is_saved else {"approve_repave": True, "fail_fast": True}
    assert outcome(operand, **options) == "FAILED_STATE"


def test_options_of_a_gateway(save):
    operand = save(DOCUMENTS["gateway"])
    for flag, file in [("--bootstrap-kubeconfig", "no-such-kubeconfig"), ("--manifest", "own.yaml")]:
        assert file in run("apply", "-f", operand, "--yes", flag, file).stdout


def test_options_of_machine_pools(bed, save):
    assert outcome(save(POOLS)) == "ok"
    window = {"start": f"{bed.clock.now() + timedelta(hours=12):%H:%M}", "duration_s": 60, "time_zone": "UTC"}
    operand = save(POOLS | {"maintenance_windows": [window], "pools": [POOLS["pools"][0] | {"image": "ubuntu/noble"}]})
    assert outcome(operand, max_lost=0) == "TOO_MANY_LOST"
    assert outcome(operand) == "E_OUTSIDE_WINDOW"
    assert outcome(operand, ignore_windows=True, timeout=60) == "TIMEOUT"
    assert outcome(operand, ignore_windows=True) == "ok"


@pytest.mark.parametrize("is_saved", [False, True])
def test_allow(save, is_saved):
    def pools(**fields):
        pool = {"name": "db", "size": 1, "image": "ubuntu/jammy", "machines": {"resource_pool": "pool-a"}}
        pool |= {"rolling_update": "contract_first", "same_machine": True}
        return save({"name": "lab", "pools": [pool | fields]})

    assert outcome(pools(same_machine=False)) == outcome(pools(keep_disks=["sdb"])) == "ok"
    operand = pools(image="ubuntu/noble")
    assert outcome(operand) == outcome(operand, allow="no-drain") == "E_DATA_LOSS"
    # The option applies to no machine pools, so a file of them rejects it.
    assert outcome(operand, ignore_blockers=True) in {"E_DATA_LOSS", "INVALID_INPUT"}
    assert run("plan", "-f", operand, "--allow", "data-loss", "--out", "plan.json").returncode == 0
    assert outcome(operand, **({"plan": "plan.json"} if is_saved else {"allow": "data-loss"})) == "ok"
