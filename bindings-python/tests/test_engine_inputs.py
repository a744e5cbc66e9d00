"""The engine accepts what the clients return, and the numbers that data frames hold."""

from fractions import Fraction

import pytest
from driver_methods import DOCUMENTS

from palette_maas import errors, lifecycle, maas, palette, testbed
from palette_maas.driver import Driver
from palette_maas.pools import PoolDriver


@pytest.fixture(autouse=True)
def _environment(bed):
    with testbed.environment(bed):
        yield


def test_machine_is_converted():
    machine = maas.Client.from_env().machines.allocate()
    converted = lifecycle.machine_from_maas(machine)
    assert (converted["status"], converted["zone"]) == ("allocated", machine.zone.name)
    assert converted["mem_mib"] == machine.memory_mib
    with pytest.raises(errors.InvalidInputError, match="expected a MAAS machine"):
        lifecycle.machine_from_maas(machine.zone)


def test_deletion_rules_accept_listed_clusters(bed):
    driver = Driver.from_env(maas_api_key=bed.maas_api_key, interval=600)
    clusters = palette.Client.from_env().clusters
    assert lifecycle.can_delete_gateway(clusters.list()).allowed
    driver.apply(DOCUMENTS["cluster"]).result()

    assert not lifecycle.can_delete_gateway(clusters.list()).allowed
    assert [lifecycle.can_delete(cluster).action for cluster in clusters.list()] == ["delete"]
    world = driver.observe(DOCUMENTS["cluster"])
    assert world.to_dict() == world


# Like most NumPy numbers, a Fraction is a numbers.Real that is neither an int nor a float.
@pytest.mark.parametrize("number", [float, Fraction])
def test_whole_number_of_another_type_is_accepted(number):
    assert lifecycle.plan_rollout(number(2), max_surge=number(1)) == lifecycle.plan_rollout(2, max_surge=1)
    assert lifecycle.can_force_delete(number(900)).allowed
    assert lifecycle.decide({"now_ms": number(1)}).actions == []
    client = maas.Client.from_env(max_attempts=number(2))
    assert client.machines.allocate(min_cpu=number(8)).cpu_count >= 8
    document = {"name": "lab", "pools": [{"name": "web", "size": number(1), "image": "ubuntu/jammy"}]}
    operation = PoolDriver(client, interval=number(300)).apply(document, max_lost=number(1), timeout=number(9000))
    assert len(operation.result().look.nodes) == 1
    with pytest.raises(errors.InvalidInputError, match="size"):
        lifecycle.plan_rollout(number(2.5))
