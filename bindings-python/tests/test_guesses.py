"""What people type who look nothing up: it works, or the error has the line to write."""

from __future__ import annotations

import asyncio
import inspect
import threading
import time
from collections.abc import Callable
from typing import Any, get_args, get_type_hints

import palette_maas
import pytest
from palette_maas import driver, lifecycle_types, maas, palette, pools, testbed
from palette_maas._data import Data

MAAS_LINES: list[tuple[Callable[[maas.Client], object], str]] = [
    (lambda client: client.machines.release("node01"), "client.machine(system_id).release()"),
    (lambda client: client.machines.deploy("node01"), "client.machine(system_id).deploy()"),
    (lambda client: client.machines.deploy("node01", user_data="#!/bin/sh"), "client.machine(system_id).deploy()"),
    (lambda client: client.vlans.create("fabric-0", 10), "client.vlans(fabric).create(…)"),
    (lambda client: client.interfaces.list("node01"), "client.interfaces(system_id).list(…)"),
    (lambda client: client.machines.list()[0].power_off(), "client.machine(machine).power_off()"),
]


@pytest.mark.parametrize(("call", "line"), MAAS_LINES, ids=[line for _, line in MAAS_LINES])
def test_a_call_that_stands_elsewhere_is_named(client: maas.Client, call: Callable[[maas.Client], object], line: str) -> None:
    with pytest.raises((AttributeError, TypeError, palette_maas.InvalidInputError)) as caught:
        call(client)
    assert line in str(caught.value)


def test_a_call_of_a_cluster_is_named_too(bed: testbed.Testbed) -> None:
    client = palette.Client(bed.palette_url, bed.palette_api_key)
    with pytest.raises(AttributeError, match=r"use client\.cluster\(uid\)\.kubeconfig\(\)"):
        client.clusters.kubeconfig("lab")  # type: ignore[attr-defined]


def test_the_right_word_is_named(bed: testbed.Testbed, client: maas.Client) -> None:
    with pytest.raises(AttributeError, match="did you mean 'Error'"):
        maas.MaasError  # type: ignore[attr-defined]  # noqa: B018
    with pytest.raises(palette_maas.NotFoundError) as missing:
        client.zones.get("nowhere")
    with pytest.raises(AttributeError, match="did you mean 'status'"):
        missing.value.status_code  # type: ignore[attr-defined]  # noqa: B018
    with pytest.raises(AttributeError, match="did you mean 'fail_next_deploy'"):
        bed.fail_deployment("node01")  # type: ignore[attr-defined]
    assert not hasattr(missing.value, "__wrapped__") and not hasattr(bed, "explode")


def test_what_is_nowhere_is_no_attribute(client: maas.Client) -> None:
    for thing in (client.machines, client.machine("node01"), client.machines.list()[0]):
        assert not hasattr(thing, "explode") and not hasattr(thing, "__array__")


def test_states_have_constants(client: maas.Client) -> None:
    constants = {name: value for name, value in vars(maas.MachineStatus).items() if name.isupper()}
    assert set(constants.values()) == set(get_args(maas.NodeStatus))
    assert constants["FAILED_TESTING"] == "Failed testing"
    ready = client.machines.list(status=maas.MachineStatus.READY)
    assert ready and all(machine.status == maas.MachineStatus.READY for machine in ready)


def parts(kind: Any) -> set[type[Data]]:
    """The classes that a document's fields can hold, at any depth."""
    found: set[type[Data]] = set()
    waiting = [*get_type_hints(kind).values()]
    while waiting:
        hint = waiting.pop()
        waiting += get_args(hint)
        if inspect.isclass(hint) and issubclass(hint, Data) and hint not in found:
            found.add(hint)
            waiting += get_type_hints(hint).values()
    return found


def test_a_document_can_be_written_in_code_with_what_stands_beside_it() -> None:
    for module, kind in [
        (driver, lifecycle_types.ClusterDocument),
        (driver, lifecycle_types.GatewayDocument),
        (pools, lifecycle_types.PoolsDocument),
    ]:
        assert {part.__name__ for part in parts(kind)} <= set(module.__all__)
    machines = pools.MachineConditions(min_cpu=4)
    document = pools.PoolsDocument(name="lab", pools=[pools.MachinePool(name="storage", size=1, image="ubuntu/jammy", machines=machines)])
    assert pools.PoolsDocument.parse(document.to_yaml()).schema_version == 1


def test_pools_are_listed_and_found_by_name(client: maas.Client) -> None:
    running = pools.PoolDriver(client)
    document = pools.PoolsDocument.parse("{name: lab, pools: [{name: storage, size: 1, image: ubuntu/jammy, machines: {}}]}")
    assert running.list() == {}
    with pytest.raises(maas.NotFoundError, match="lab"):
        running.get("lab")
    running.apply(document).result()
    [node] = running.get("lab").nodes
    assert running.list()["lab"].nodes == [node]
    assert running.describe("lab").pools[0].name == "storage"
    running.delete("lab").result()


def test_the_log_of_an_installation(bed: testbed.Testbed, client: maas.Client) -> None:
    machine = client.machine(client.machines.allocate())
    with pytest.raises(palette_maas.NotFoundError, match="no installation log"):
        machine.installation_log()
    bed.fail_next_deploy(machine.get().hostname, "curtin: no space left")
    machine.deploy()
    with pytest.raises(palette_maas.FailedStateError):
        machine.wait_deployed()
    assert "no space left" in machine.installation_log()
    machine.release()


def test_an_empty_list_in_pages_is_false(bed: testbed.Testbed) -> None:
    client = palette.Client(bed.palette_url, bed.palette_api_key, project="Default")
    assert not client.clusters.list() and client.gateways.list()


def test_result_does_not_stop_an_event_loop(client: maas.Client) -> None:
    document = pools.PoolsDocument.parse("{name: idle, pools: []}")

    async def within() -> None:
        async with maas.AsyncClient(client.base_url, "a:b:c") as other:
            operation = pools.AsyncPoolDriver(other).apply(document)
            with pytest.raises(palette_maas.InvalidInputError, match="use `await driver.apply"):
                operation.result()
            operation.stop()

    asyncio.run(within())


def test_closing_a_client_ends_waits_and_watches_in_other_threads(bed: testbed.Testbed) -> None:
    client = maas.Client(bed.maas_url, bed.maas_api_key)
    machine = client.machine(client.machines.allocate())
    ended: list[type[BaseException]] = []

    def follow(call: Callable[[], object]) -> None:
        try:
            call()
        except palette_maas.Error as error:
            ended.append(type(error))

    calls = [lambda: machine.wait_deployed(), lambda: [*client.machines.watch()]]
    threads = [threading.Thread(target=follow, args=[call]) for call in calls]
    for thread in threads:
        thread.start()
    time.sleep(1)
    client.close()
    for thread in threads:
        thread.join(10)
    assert ended == [palette_maas.CancelledError] * 2


def test_other_machines_are_told_apart_by_their_keys() -> None:
    with testbed.start(machines=200) as bed:
        machines = maas.Client(bed.maas_url, bed.maas_api_key).machines.list()
    began = time.process_time()
    assert [machine for machine in machines if machine not in machines[:100]] == machines[100:]
    assert time.process_time() - began < 5


def test_a_machine_that_is_gone_costs_no_list_of_all(bed: testbed.Testbed, client: maas.Client) -> None:
    before = len(bed.history())
    for name in ("abc123", "node-that-is-gone"):
        with pytest.raises(palette_maas.NotFoundError):
            client.machines.get(name)
    lists = [request for request in bed.history()[before:] if request["path"].endswith("/machines/")]
    assert all("hostname" in str(request["query"]) for request in lists)


def test_fields_are_found_under_the_names_that_people_guess(bed: testbed.Testbed, client: maas.Client) -> None:
    machine = client.machines.find("node01")
    assert (machine.memory_mib, machine.interfaces, machine.block_devices) == (machine.memory, machine.interface_set, machine.blockdevice_set)
    assert machine.interfaces[0].type == machine.interfaces[0].kind == "physical"
    assert not {"memory_mib", "interfaces"} & {*machine.keys(), *machine.to_dict()}
    [profile, *_] = palette.Client(bed.palette_url, bed.palette_api_key, project="Default").cluster_profiles.list()
    assert (profile.name, profile.uid, profile.version) == (profile.metadata.name, profile.metadata.uid, profile.spec.version)
    with pytest.raises(AttributeError, match="did you mean 'query_power_state'"):
        client.machine(machine).power_state()  # type: ignore[attr-defined]


def test_a_vlan_is_taken_in_the_place_of_its_tag(client: maas.Client) -> None:
    fabric = client.fabrics.create(name="by-object")
    vlan = client.vlans(fabric).create(100)
    assert client.vlans(fabric).get(vlan) == vlan
    client.vlans(fabric).delete(vlan)
    assert [it.vid for it in client.vlans(fabric).list()] == [0]
    client.fabrics.delete(fabric)


def test_dicts_within_a_document_have_attributes_too() -> None:
    fields: dict[str, Any] = {"name": "lab", "pools": [{"name": "storage", "size": 1, "image": "ubuntu/jammy", "machines": {"min_cpu": 4}}]}
    for document in (pools.PoolsDocument(fields), pools.PoolsDocument(**fields), pools.PoolsDocument.from_dict(fields)):  # type: ignore[call-arg]
        assert document == fields and document.pools[0].machines.min_cpu == 4
        document.pools[0].size = 2
        assert "size: 2" in document.to_yaml()
    with pytest.raises(AttributeError, match="no field 'workers'; its fields are .*pools"):
        document.workers  # type: ignore[attr-defined]  # noqa: B018


def test_a_deployment_is_made_to_fail_by_the_id_of_its_machine() -> None:
    with testbed.start(virtual_time=True, healthy=True) as bed, testbed.environment(bed):
        client = maas.Client.from_env()
        machine = client.machines.allocate()
        bed.fail_next_deploy(machine.system_id, "no disk")
        client.machine(machine).deploy()
        with pytest.raises(maas.FailedStateError, match="no disk"):
            client.machine(machine).wait_deployed()
