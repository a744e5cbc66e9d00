"""A MAAS call does what its name says, or fails before the write."""

from __future__ import annotations

import subprocess
import sys

import pytest

from palette_maas import ANY, errors, maas, palette, testbed

MACHINES = "/MAAS/api/2.0/machines/"
SCRIPT = """#!/bin/sh
# --- Start MAAS 1.0 script metadata ---
# name: 60-fans
# --- End MAAS 1.0 script metadata ---
"""


def test_options_that_maas_would_ignore_fail_first(client: maas.Client) -> None:
    free = next(it for it in client.machines.list(status="Ready") if it.power_type != "ipmi")
    machine = client.machine(free)
    with pytest.raises(errors.InvalidInputError, match="eras"):
        machine.release(erase=True)

    client.machines.allocate(system_id=free)
    with pytest.raises(errors.InvalidInputError, match="distro_series"):
        machine.deploy(osystem="centos")
    assert machine.get().status_name == "Allocated"

    machine.deploy()
    machine.wait_deployed()
    with pytest.raises(errors.InvalidInputError, match="ipmi"):
        machine.power_off(stop_mode="soft")
    assert machine.get().power_state == "on"


def test_allocation_composes_no_vm_that_nobody_asked_for(bed: testbed.Testbed, client: maas.Client) -> None:
    host = client.machine(client.machines.allocate())
    host.deploy(register_vmhost=True)
    host.wait_deployed()
    for machine in client.machines.list(status="Ready"):
        client.machines.allocate(system_id=machine)
    client.resource_pools.create("empty")
    count = len(client.machines.list())

    for options in ({"dry_run": True}, {"pool": "empty"}):
        with pytest.raises(errors.NoMatchingMachineError):
            client.machines.allocate(min_cpu=1, **options)
    bed.clock.advance(600)
    assert len(client.machines.list()) == count


def test_machine_in_maintenance_is_allocated_only_by_name(client: maas.Client) -> None:
    client.resource_pools.create("one")
    client.machine("node01").update(pool="one")
    client.tags.create("maintenance")
    client.tags.update_nodes("maintenance", add=["node01"])
    with pytest.raises(errors.NoMatchingMachineError):
        client.machines.allocate(pool="one")
    assert client.machines.allocate(hostname="node01").hostname == "node01"


def test_apply_each_needs_a_filter_or_any(client: maas.Client) -> None:
    with pytest.raises(errors.InvalidInputError, match="no filter"):
        client.machines.apply_each({"description": "checked"})
    assert len(client.machines.apply_each({"description": "checked"}, pool=ANY)) == len(client.machines.list())


def test_script_can_name_itself(client: maas.Client) -> None:
    assert client.scripts.create(script=SCRIPT).name == "60-fans"
    with pytest.raises(errors.InvalidInputError, match="script"):
        client.scripts.create("empty")


@pytest.mark.parametrize("fault", [{"kind": "garbage"}, {"kind": "status", "status": 503, "body": "<p>Proxy</p>"}])
def test_borrow_releases_the_machine_of_a_lost_response(
    bed: testbed.Testbed, client: maas.Client, fault: dict[str, object]
) -> None:
    bed.inject_fault(method="POST", path=MACHINES, op="allocate", deed_done=True, **fault)
    with client.machines.borrow(1) as machines:
        assert len(machines) == 1
    bed.clock.advance(600)
    assert bed.leftovers() == []

    with pytest.raises(errors.OutcomeUnknownError):
        client.machines.allocate()


def test_unreadable_page_fails_a_palette_list(bed: testbed.Testbed) -> None:
    bed.inject_fault(method="*", path="/v1/*", kind="status", status=200, body="<html>Sign in</html>")
    with palette.Client(bed.palette_url, bed.palette_api_key) as client, pytest.raises(errors.DecodeError):
        list(client.clusters.list())


def test_sixty_deployments_pass_the_rate_limit() -> None:
    with testbed.start(virtual_time=True, healthy=True, machines=120) as bed:
        bed.inject_fault(method="*", path="/MAAS/*", kind="rate_limit")
        with maas.Client(bed.maas_url, bed.maas_api_key, clock=bed.clock) as client:
            done = client.machines.deploy(60, machines={}, deployment={"distro_series": "jammy"})
        assert (len(done.machines), done.failed) == (60, [])
        assert 0 < sum(request["fault"] == "rate_limit" for request in bed.history()) < 60


EXITING_PROGRAM = """
import logging, sys, threading, time
from palette_maas import maas, testbed

bed = testbed.start(virtual_time=True, healthy=True)
client = maas.Client(bed.maas_url, bed.maas_api_key, clock=bed.clock)
machine = client.machine(client.machines.allocate())
machine.deploy()
started = threading.Event()

def stay(*arguments):
    started.set()
    while True:
        time.sleep(0.001)

logger = logging.getLogger("palette_maas.maas")
if sys.argv[1] == "log":
    logger.setLevel(logging.DEBUG)
    logger.addFilter(stay)
threading.Thread(target=lambda: machine.wait_deployed(on_progress=stay), daemon=True).start()
assert started.wait(30)
"""


@pytest.mark.parametrize("place", ["callback", "log"])
def test_program_exits_while_a_daemon_thread_runs_its_code(place: str) -> None:
    done = subprocess.run([sys.executable, "-c", EXITING_PROGRAM, place], capture_output=True, timeout=60, check=False)
    assert done.returncode == 0, done.stderr
