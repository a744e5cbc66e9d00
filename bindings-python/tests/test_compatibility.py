"""Arguments of the MAAS client: references, `ANY` and a timeout of zero."""

from __future__ import annotations

import pytest

from palette_maas import ANY, errors, maas


def test_a_resource_pool_is_selected_by_name_id_or_object(client: maas.Client) -> None:
    pool = client.resource_pools.create("gpu")
    assert client.resource_pools.get(pool="gpu") == client.resource_pools.get(pool=pool.id) == pool
    assert client.resource_pools.update(pool=pool.id, description="a").description == "a"
    assert client.resource_pools.update(pool=pool, description="b").description == "b"
    assert client.resource_pools.delete(pool=pool.id)
    with pytest.raises(errors.InvalidInputError, match="`id`"):
        client.resource_pools.get(id=0)  # type: ignore[call-arg]
    with pytest.raises(TypeError, match="pool"):
        client.resource_pools.get()  # type: ignore[call-arg]


def test_a_condition_that_is_none_leads_to_any(client: maas.Client) -> None:
    with pytest.raises(errors.InvalidInputError, match="`ANY`"):
        client.machines.list(owner=None)  # type: ignore[arg-type]
    assert len(client.machines.list(owner=ANY)) == len(client.machines.list())


def test_a_wait_without_time_looks_once(client: maas.Client) -> None:
    assert client.machine(client.machines.find("node01")).wait_ready(timeout=0).status == "Ready"
    with pytest.raises(errors.TimeoutError):
        client.machine(client.machines.find("static-deploying")).wait_deployed(timeout=0)
