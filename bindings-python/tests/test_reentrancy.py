"""Loops, hooks and callbacks can call the client and the driver that run them."""

import threading
from itertools import islice

import pytest
from driver_methods import DOCUMENTS
from polling import RARE_POLLS

from palette_maas import maas, palette, testbed
from palette_maas.driver import Driver
from palette_maas.pools import PoolDriver

POOLS = DOCUMENTS["pools"]
HOOKS = {"is_ready", "before_release", "after_deploy", "before_service", "after_service", "shut_down"}


@pytest.fixture(autouse=True)
def bed():
    """A slow server."""
    with testbed.start(virtual_time=True, healthy=True) as bed, testbed.environment(bed):
        bed.inject_fault(method="GET", path="*", kind="delay", ms=2)
        yield bed


def connect(bed):
    """Returns fresh clients with a single request slot."""
    options = {"clock": bed.clock, "max_in_flight": 1}
    return (
        maas.Client(bed.maas_url, bed.maas_api_key, **options),
        palette.Client(bed.palette_url, bed.palette_api_key, project="Default", **options),
    )


@pytest.mark.parametrize("kind", ["cluster", "gateway", "profile", "pools"])
def test_loop_and_progress_callback_of_an_operation(bed, kind, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for method in ("apply", "delete"):
        region, tenant = connect(bed)
        driver = (
            PoolDriver(region, **RARE_POLLS)
            if kind == "pools"
            else Driver(region, tenant, maas_api_key=bed.maas_api_key, **RARE_POLLS)
        )
        operation = getattr(driver, method)(DOCUMENTS[kind])
        assert "not started" in repr(operation)
        operation.show_progress(lambda _line, tenant=tenant: tenant.clusters.list()[:1])
        assert [driver.check(DOCUMENTS[kind]) for _event in islice(operation, 6)]
        assert operation.result().name == "lab"


def test_every_hook(bed):
    region, _ = connect(bed)
    called = set()

    def hook(name):
        def call(machine):
            assert driver.status("lab").nodes
            if name == "shut_down":
                bed.shut_down(machine.name)
            called.add(name)
            return True

        return call

    driver = PoolDriver(region, interval=120, **{name: hook(name) for name in HOOKS})
    node = driver.apply(POOLS).result().look.nodes[0]
    # MAAS cannot shut such a machine down, so the hook must.
    power = {"power_address": "10.250.9.9", "power_user": "root", "power_pass": "x"}
    region.machine(node.uid).update(power_type="redfish", power_parameters=power)
    for start in (driver.service, driver.delete):
        start(POOLS).result()
    assert called == HOOKS


def test_streams_and_wait_callbacks(bed):
    Driver.from_env(maas_api_key=bed.maas_api_key, **RARE_POLLS).apply(DOCUMENTS["cluster"]).result()
    region, tenant = connect(bed)
    deployed = region.machine("static-deployed")
    cluster = tenant.cluster("lab")
    for stream in (region.machines.watch(), tenant.clusters.list(), cluster.follow_events()):
        assert [(deployed.wait_deployed(), cluster.wait_running_and_healthy()) for _item in islice(stream, 1)]

    seen = []
    machine = region.machine(region.machines.allocate())
    machine.deploy()
    machine.wait_deployed(on_progress=lambda _progress: seen.append(deployed.wait_deployed()))
    assert seen


def test_viewers_come_and_go_while_a_thread_waits():
    has_started, may_continue = threading.Event(), threading.Event()

    def write(_line):
        if threading.current_thread() is waiter:
            has_started.set()
            may_continue.wait()

    operation = PoolDriver.from_env().apply(POOLS).show_progress(write)
    waiter = threading.Thread(target=operation.result, daemon=True)
    waiter.start()
    has_started.wait()
    first = list(islice(operation, 3))
    second = iter(operation)
    may_continue.set()
    assert list(second)[:3] == first
    waiter.join()
    assert operation.result().name == "lab"
