"""In virtual time, the simulator's clock advances only while its clients wait."""

import asyncio
import subprocess
import sys
import time
from datetime import timedelta

import pytest

from palette_maas import InvalidInputError, maas, testbed
from palette_maas.pools import PoolDriver

POOLS = {"name": "lab", "pools": [{"name": "web", "size": 1, "image": "ubuntu/jammy"}]}


def test_slow_hook_takes_no_simulated_time(bed, client):
    durations = []

    def after_deploy(_):
        began = bed.clock.now()
        time.sleep(0.3)
        durations.append(bed.clock.now() - began)

    PoolDriver(client, after_deploy=after_deploy).apply(POOLS).result()
    assert durations == [timedelta(0)]


@pytest.mark.asyncio
async def test_concurrent_waits_overlap(bed):
    began = bed.clock.now()
    async with maas.AsyncClient(bed.maas_url, bed.maas_api_key, clock=bed.clock) as client:
        machines = [client.machine(await client.machines.allocate()) for _ in range(5)]
        for machine in machines:
            await machine.deploy()
        deployed = await asyncio.gather(*(machine.wait_deployed() for machine in machines))
    assert [machine.status for machine in deployed] == ["Deployed"] * 5
    assert timedelta(minutes=5) < bed.clock.now() - began < timedelta(minutes=40)


def test_killed_process_no_longer_advances_the_clock(bed):
    program = """
from palette_maas import maas
client = maas.Client.from_env()
client.machine("node01").wait_deployed(on_progress=lambda _: print("waiting", flush=True))
"""
    maas.Client(bed.maas_url, bed.maas_api_key).machines.allocate(hostname="node01")
    bed.clock.pause()
    with testbed.environment(bed), subprocess.Popen([sys.executable, "-c", program], stdout=subprocess.PIPE) as child:
        assert child.stdout.readline() == b"waiting\n"
        time.sleep(0.2)
        child.kill()

    # A request gives the simulator time to notice the closed connection.
    maas.Client(bed.maas_url, bed.maas_api_key).zones.list()
    time.sleep(1)
    began = bed.clock.now()
    bed.clock.resume()
    time.sleep(0.2)
    assert bed.clock.now() == began


@pytest.mark.testbed(virtual_time=True)
def test_marker_replaces_the_speed_of_the_fixture(testbed):
    assert "virtual_time=True" in repr(testbed.clock)


def test_speed_is_refused_in_virtual_time():
    with pytest.raises(InvalidInputError, match="remove one of the two options"):
        testbed.start(virtual_time=True, speed=1000)
