"""A run with an approved preview makes only the changes in that preview."""

from __future__ import annotations

import asyncio
import json
from pathlib import Path
from typing import Any

import pytest
from polling import RARE_POLLS

import palette_maas
from palette_maas import maas, palette, testbed
from palette_maas.driver import AsyncDriver, ClusterDocument
from palette_maas.pools import AsyncPoolDriver, PoolDriver

EXAMPLE = Path(__file__).parents[2] / "examples" / "cluster.yaml"


def pools(size: int, image: str = "ubuntu/jammy") -> dict[str, Any]:
    pool = {"name": "storage", "size": size, "machines": {"resource_pool": "pool-a"}, "image": image, "rolling_update": "contract_first"}
    return {"schema_version": 1, "name": "lab", "pools": [pool]}


def test_a_colleague_keeps_the_servers_that_came_after_a_saved_plan(client: maas.Client) -> None:
    driver = PoolDriver(client, **RARE_POLLS)
    driver.apply(pools(1)).result()
    saved = json.dumps(driver.preview(pools(2)))
    driver.apply(pools(4)).result()
    with pytest.raises(palette_maas.RefusedError, match="nothing was changed") as refused:
        driver.apply(pools(2), plan=json.loads(saved)).result()
    assert refused.value.code == "PLAN_CHANGED" and len(refused.value.details["more"]) == 2
    assert len(driver.status("lab").nodes) == 4

    agreement = driver.preview(pools(2)).agreement
    assert agreement is not None and [it.pool for it in agreement.lost] == ["storage"] * 2
    driver.apply(pools(2), plan=agreement).result()
    assert len(driver.status("lab").nodes) == 2


def test_a_limit_ends_a_call_that_would_cost_a_whole_pool(client: maas.Client) -> None:
    driver = PoolDriver(client, **RARE_POLLS)
    driver.apply(pools(2)).result()
    wrong = pools(2, "ubuntu/noble")
    for limit in (1, "50%"):
        with pytest.raises(palette_maas.RefusedError, match="2 of 2") as refused:
            driver.apply(wrong, max_lost=limit).result()
        assert refused.value.code == "TOO_MANY_LOST"
    driver.apply(pools(1), max_lost="50%").result()
    assert len(driver.status("lab").nodes) == 1


def test_no_other_server_is_serviced_or_given_back(bed: testbed.Testbed) -> None:
    async def carry_out() -> None:
        async with maas.AsyncClient(bed.maas_url, bed.maas_api_key, clock=bed.clock) as client:
            driver = AsyncPoolDriver(client, **RARE_POLLS)
            await driver.apply(pools(1))
            deletion = await driver.preview_delete(pools(1))
            service = await driver.preview_service(pools(1), allow_power_cut=True)
            await driver.apply(pools(2))
            for refused in (driver.delete("lab", plan=deletion), driver.service(pools(2), allow_power_cut=True, plan=service)):
                with pytest.raises(palette_maas.RefusedError) as error:
                    await refused
                assert error.value.code == "PLAN_CHANGED"
            deletion = await driver.preview_delete("lab")
            assert len(deletion.machines) == 2 and deletion.machines[0] in str(deletion)
            assert len((await driver.delete("lab", plan=deletion)).machines) == 2

    asyncio.run(carry_out())


def test_a_cluster_is_held_to_its_previews(bed: testbed.Testbed) -> None:
    async def carry_out() -> None:
        machines = maas.AsyncClient(bed.maas_url, bed.maas_api_key, clock=bed.clock)
        clusters = palette.AsyncClient(bed.palette_url, bed.palette_api_key, project="Default", clock=bed.clock)
        driver = AsyncDriver(machines, clusters, maas_api_key=bed.maas_api_key, **RARE_POLLS)
        document = ClusterDocument.read(EXAMPLE)
        await driver.apply(document, plan=await driver.preview(document), max_lost=0)
        deletion = await driver.preview_delete(document)
        document.workers[0].size += 1
        await driver.apply(document)
        with pytest.raises(palette_maas.RefusedError) as refused:
            await driver.delete(document, plan=deletion)
        assert refused.value.code == "PLAN_CHANGED"
        await driver.delete(document, plan=(await driver.preview_delete(document.name)).agreement)
        gateway = await driver.preview_delete_gateway("maas-gateway")
        assert gateway.name == "maas-gateway" and gateway.machines

    asyncio.run(carry_out())


def test_what_is_no_agreement_is_no_limit_and_refused(client: maas.Client) -> None:
    driver = PoolDriver(client, **RARE_POLLS)
    impossible = driver.preview(pools(500))
    assert impossible.blockers and impossible.agreement is None
    with pytest.raises(palette_maas.RefusedError, match="E_CAPACITY"):
        driver.apply(pools(1), plan=impossible)
    for plan, message in [
        (impossible.agreement, "`plan` does not contain a saved plan"),
        ("no-such-plan.json", "no-such-plan.json"),
        ([driver.preview(pools(1))], "`plan.*\n  hint: pass a preview or its `agreement`"),
        (driver.preview(pools(2)), "a different version of the document"),
        (driver.preview(pools(1)) | {"agreement": {"version": 1}}, "`plan.*\n  hint: pass a preview or its `agreement`"),
    ]:
        with pytest.raises(palette_maas.InvalidInputError, match=message):
            driver.apply(pools(1), plan=plan).result()  # type: ignore[arg-type]
    for limit in (None, "many", -1, 0.5):
        with pytest.raises(palette_maas.InvalidInputError, match="`max_lost`.*a count such as 5"):
            driver.apply(pools(1), max_lost=limit)  # type: ignore[arg-type]
    assert client.machines.list(agent_name="palette-maas.lab") == []
