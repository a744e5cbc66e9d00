"""Machine pools: hooks, and operations on single machines."""

from __future__ import annotations

import asyncio
import json
import threading
from pathlib import Path

import palette_maas
import pytest
from polling import RARE_POLLS

from palette_maas import maas, testbed
from palette_maas.pools import AsyncPoolDriver, ObservedNode, PoolDriver, PoolsDocument

DOCUMENT = {
    "schema_version": 1,
    "name": "lab",
    "pools": [
        {"name": "storage", "size": 2, "machines": {"resource_pool": "pool-a"}, "image": "ubuntu/jammy", "rolling_update": "contract_first"}
    ],
}


def document(**changes: object) -> dict[str, object]:
    return {**DOCUMENT, "pools": [{**DOCUMENT["pools"][0], **changes}]}  # type: ignore[index]


def test_hooks_are_called_and_what_they_raise_is_told(bed: testbed.Testbed, client: maas.Client) -> None:
    balanced: set[str] = set()
    refused: list[str] = []

    def before_release(machine: object) -> None:
        if not refused:
            refused.append(machine.name)  # type: ignore[attr-defined]
            raise RuntimeError("it is rebuilding")
        balanced.remove(machine.name)  # type: ignore[attr-defined]

    driver = PoolDriver(client, is_ready=lambda machine: bool(machine.addresses), before_release=before_release, after_deploy=lambda it: balanced.add(it.name))
    assert driver.check(document()).ok and not driver.check(document(size=500)).ok
    driver.apply(document()).result()
    first = {node.name for node in driver.status("lab").nodes}
    assert balanced == first and len(first) == 2
    events = [str(event) for event in driver.apply(document(user_data="#cloud-config\na: 1\n"))]
    assert any(f"`before_release` hook failed for {refused[0]}: RuntimeError: it is rebuilding" in event for event in events), events
    assert balanced == {node.name for node in driver.status("lab").nodes}
    driver.delete("lab").result()
    assert not balanced


def test_coroutines_go_on_beside_the_operation(bed: testbed.Testbed) -> None:
    async def carry_out() -> None:
        balanced: set[str] = set()

        async def is_ready(machine: object) -> bool:
            await asyncio.sleep(0)
            return True

        async def after_deploy(machine: object) -> None:
            await asyncio.sleep(0.01)
            balanced.add(machine.name)  # type: ignore[attr-defined]

        async with maas.AsyncClient(bed.maas_url, bed.maas_api_key, clock=bed.clock) as client:
            driver = AsyncPoolDriver(client, is_ready=is_ready, after_deploy=after_deploy)
            applied = await driver.apply(document())
            assert balanced == {node.name for node in applied.look.nodes}

    asyncio.run(carry_out())


def test_rolling_restart_restarts_and_tests_the_machines(client: maas.Client) -> None:
    turns: list[str] = []
    driver = PoolDriver(client, before_service=lambda it: turns.append(f"-{it.name}"), after_service=lambda it: turns.append(f"+{it.name}"))
    driver.apply(document()).result()
    assert "allow_power_cut" in str(driver.preview_service(document(), tests=["memtester"]).blockers)
    planned = driver.preview_service(document(), tests=["memtester"], allow_power_cut=True)
    assert planned.machines and not planned.blockers
    serviced = driver.service(document(), tests=["memtester"], between=60, allow_power_cut=True).result()
    assert serviced.machines == planned.machines
    assert turns == [sign + name for name in planned.machines for sign in "-+"]
    assert driver.preview_service(document(), tests=["memtester"], older_than=3600 * 24).machines == []
    assert driver.service(document(), machines=planned.machines[-1:], allow_power_cut=True).result().machines == planned.machines[-1:]
    assert "on deployed machines: it overwrites disks" in str(driver.preview_service(document(), tests=["badblocks-destructive"]).blockers)
    with pytest.raises(palette_maas.InvalidInputError, match="`tests`: expected a list"):
        driver.service(document(), tests="memtester")
    driver.delete("lab").result()


def test_unhealthy_machine_is_repaired(bed: testbed.Testbed, client: maas.Client) -> None:
    sick: set[str] = set()
    driver = PoolDriver(client, is_ready=lambda it: it.name not in sick, before_service=lambda it: sick.discard(it.name))
    driver.apply(document(repair={"restart_after_s": 600})).result()
    assert driver.preview_repair(document()).machines == []
    first = driver.preview_service(document(), allow_power_cut=True).machines[0]
    sick.add(first)
    assert [(it.name, it.next) for it in driver.preview_repair(document(repair={"restart_after_s": 600})).machines] == [(first, "restart")]
    repaired = driver.repair(document(repair={"restart_after_s": 600})).result()
    assert repaired.machines == [first], repaired
    assert driver.preview_repair(document(), machines=[first], allow_power_cut=True).machines[0].next == "restart"
    with pytest.raises(palette_maas.NotFoundError, match='machine node99 is not in "lab"'):
        driver.repair(document(), machines=["node99"]).result()
    with pytest.raises(palette_maas.InvalidInputError, match="`machines`: expected a list"):
        driver.repair(document(), machines=first)
    driver.delete("lab").result()


def test_a_function_shuts_systems_down_that_maas_cannot_ask(bed: testbed.Testbed, client: maas.Client) -> None:
    down: list[str] = []

    def shut_down(machine: ObservedNode) -> None:
        down.append(machine.name)
        bed.shut_down(machine.name)

    driver = PoolDriver(client, shut_down=shut_down)
    driver.apply(document()).result()
    for node in driver.status("lab").nodes:
        power = {"power_address": "10.250.9.9", "power_user": "root", "power_pass": "x"}
        client.machine(node.uid).update(power_type="redfish", power_parameters=power)
    assert driver.preview_service(document()).blockers == []
    assert driver.service(document()).result().machines == down
    assert [it for it in bed.history() if it["power_cut"]] == []
    client.machine(driver.status("lab").nodes[0].uid).power_off()
    assert [it["power_cut"] for it in bed.history() if it["power_cut"]] == down[:1]
    driver.delete("lab").result()


def test_hooks_that_cannot_be_are_refused(client: maas.Client) -> None:
    async def later(machine: object) -> None: ...

    with pytest.raises(palette_maas.InvalidInputError, match="AsyncPoolDriver"):
        PoolDriver(client, after_deploy=later)
    with pytest.raises(palette_maas.InvalidInputError, match="`is_ready`: expected a function"):
        PoolDriver(client, is_ready=True)  # type: ignore[arg-type]
    with pytest.raises(palette_maas.InvalidInputError, match="between 1 and 65535"):
        PoolDriver(client).preview(document(ready={"port": 70000}))


def test_machines_are_removed_paused_and_watched(client: maas.Client, tmp_path: Path) -> None:
    driver = PoolDriver(client, **RARE_POLLS)
    driver.apply(document()).result()
    machine = driver.status("lab").nodes[0].name
    driver.pause("lab")
    with pytest.raises(palette_maas.RefusedError, match="are paused\n  since: "):
        driver.apply(document()).result()
    driver.resume("lab")
    assert driver.begin_maintenance(machine) == driver.end_maintenance(machine) == [machine]
    with pytest.raises(palette_maas.InvalidInputError, match="exactly one of a hostname, `zone`"):
        driver.begin_maintenance()
    driver.remove("lab", machine)
    (tmp_path / "pools.yaml").write_text(PoolsDocument.parse(json.dumps(document())).to_yaml(), encoding="utf-8")
    for pools in (document(), tmp_path / "pools.yaml"):
        for event in driver.reconcile(pools):
            assert ("all is as described" in str(event)) == bool(event.up_to_date), event
            if event.up_to_date:
                break
        assert machine not in {node.name for node in driver.status("lab").nodes}
    driver.readmit("lab", machine)
    with pytest.raises(palette_maas.InvalidInputError, match="nowhere.yaml"):
        driver.reconcile("nowhere.yaml").result()


def test_a_pool_is_scaled_without_its_document(bed: testbed.Testbed, client: maas.Client) -> None:
    driver = PoolDriver(client, **RARE_POLLS)
    bounded = document(min_size=1, max_size=3)
    driver.apply(bounded).result()
    with pytest.raises(palette_maas.InvalidInputError, match="the allowed size is 1 to 3"):
        driver.scale("lab", 4)
    assert driver.scale("lab", 1) == "storage"
    driver.apply(bounded).result()
    assert len(driver.status("lab").nodes) == 1

    async def scale() -> str:
        async with maas.AsyncClient(bed.maas_url, bed.maas_api_key, clock=bed.clock) as client:
            return await AsyncPoolDriver(client).scale("lab", 2, "storage")

    assert asyncio.run(scale()) == "storage"


def test_a_watch_at_rest_can_be_stopped_from_another_thread(client: maas.Client) -> None:
    pools = PoolsDocument.parse(json.dumps({"schema_version": 1, "name": "rest", "pools": [{"name": "one", "size": 0, "image": "ubuntu/jammy"}]}))
    watch = PoolDriver(client).reconcile(pools)
    at_rest, ended = threading.Event(), []

    def follow() -> None:
        try:
            for event in watch:
                if event.up_to_date:
                    at_rest.set()
        except palette_maas.CancelledError as error:
            ended.append(error)

    thread = threading.Thread(target=follow, daemon=True)
    thread.start()
    assert at_rest.wait(30)
    watch.stop()
    thread.join(10)
    assert ended and not thread.is_alive()


def test_errors_are_found_where_their_calls_are() -> None:
    from palette_maas import driver, palette, pools

    for module in (maas, palette, driver, pools):
        assert module.NotFoundError is palette_maas.NotFoundError


def test_machines_of_a_batch_deployment_are_adopted_and_disowned(bed: testbed.Testbed, client: maas.Client) -> None:
    driver, pools = PoolDriver(client, **RARE_POLLS), document()
    client.machines.deploy(2, deployment={"distro_series": "ubuntu/jammy"}, machines={"hostname": ["node03", "node04"]})
    bed.set_serial("node03", "SN2")
    assert client.machine("node03").get().hardware_info.system_serial == "SN2"
    assert "Next `apply`: no changes" in str(driver.preview_adopt(pools, "storage", ["node03", "node04"]))
    assert driver.adopt(pools, machines=["node03", "node04"]).machines == ["node03", "node04"]
    assert driver.preview_disown("lab", "node03").feasible
    assert "lower the pool's `size`" in str(driver.disown("lab", "node03"))
    assert [it.hostname for it in driver.machine_holders().machines if it.holder == "machine_pool"] == ["node04"]


def test_stop_between_two_polls_raises_cancelled_error(client: maas.Client) -> None:
    def stop(machine: ObservedNode) -> None:
        operation.stop()

    operation = PoolDriver(client, after_deploy=stop).apply(document())
    for _ in range(2):
        with pytest.raises(palette_maas.CancelledError, match="apply was stopped") as stopped:
            operation.result()
        assert len(stopped.value.details["created"]) == 2


@pytest.mark.parametrize("size", [2, 500])
def test_tasks_that_await_one_operation_get_the_same_outcome(bed: testbed.Testbed, size: int) -> None:
    async def await_together() -> list[object]:
        async with maas.AsyncClient(bed.maas_url, bed.maas_api_key, clock=bed.clock) as client:
            operation = AsyncPoolDriver(client).apply(document(size=size))

            async def wait() -> object:
                return await operation

            outcomes = await asyncio.gather(*(wait() for _ in range(8)), return_exceptions=True)
            return [*outcomes, *await asyncio.gather(wait(), return_exceptions=True)]

    first, *others = asyncio.run(await_together())
    assert ("is up to date" if size == 2 else "E_CAPACITY") in str(first)
    assert all(other is first for other in others), others


def test_data_is_lost_only_with_consent(client):
    driver = PoolDriver(client)
    driver.apply(document(size=1)).result()
    driver.apply(document(size=1, same_machine=True, keep_disks=["sdb"])).result()
    update = document(size=1, same_machine=True, image="ubuntu/noble")
    assert not driver.check(update).ok and driver.check(update, allow=["data_loss"]).ok
    with pytest.raises(palette_maas.Error, match="`data_loss` in `allow`") as refused:
        driver.apply(update).result()
    assert refused.value.code == "E_DATA_LOSS"
    with pytest.raises(ValueError, match="data_loss"):
        driver.apply(update, allow=["everything"]).result()

    driver.apply(update, plan=driver.preview(update, allow=["data_loss"])).result()
    driver.apply(document(size=1, same_machine=True, keep_disks=["sdb"], image="ubuntu/noble")).result()
    driver.apply(document(size=1, same_machine=True), allow=["data_loss"]).result()
    driver.delete("lab").result()
