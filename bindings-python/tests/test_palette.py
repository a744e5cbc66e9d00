"""The client of Palette against the simulated servers."""

from __future__ import annotations

import inspect
from collections.abc import Iterator
from typing import Any

import pytest

import palette_maas
from palette_maas import palette, testbed


@pytest.fixture
def client(bed: testbed.Testbed) -> Iterator[palette.Client]:
    """A client of the project `Default` that waits in simulated time."""
    with palette.Client(bed.palette_url, bed.palette_api_key, project="Default", clock=bed.clock) as client:
        yield client


def pool(name: str, size: int, **more: Any) -> palette.NodePoolOptions:
    return {"name": name, "size": size, "resource_pool": "default", "min_cpu": 2, **more}  # type: ignore[typeddict-item]


def test_a_cluster_comes_and_goes(bed: testbed.Testbed, client: palette.Client) -> None:
    (gateway,) = client.gateways.list()
    maas = {"endpoint": bed.maas_url, "api_key": bed.maas_api_key}
    client.gateway(gateway).validate_account(endpoint=bed.maas_url, api_key=bed.maas_api_key)
    account = client.cloud_accounts.create(
        name="lab", gateway_uid=gateway.metadata.uid, credentials=palette.MaasCredentials(**maas)  # type: ignore[typeddict-item]
    )
    profile = next(iter(client.cluster_profiles.list(name="maas-infra")))
    uid = client.clusters.create(
        name="c1",
        cloud_account_uid=account,
        domain="maas",
        profiles=[{"uid": profile.metadata.uid}],
        node_pools=[pool("cp", 1, control_plane=True), pool("workers", 1)],
    )
    cluster = client.cluster(uid)
    running = cluster.wait_running_and_healthy(timeout=7200)
    assert running.status.state == "Running" and repr(running) == "ClusterOverview('c1', Running)"
    config = client.cloud_config(cluster.get().spec.cloud_config_ref.uid)  # type: ignore[union-attr]
    (workers,) = [pool for pool in config.get().spec.node_pools if not pool.is_control_plane]
    handle = client.node_pool(config.uid, workers)
    handle.update(**{**workers.to_options(), "node_labels": {"row": "1"}})
    assert (handle.get().additional_labels, handle.get().size) == ({"row": "1"}, 1)
    (listed,) = client.clusters.list(name="c1")
    assert client.cluster(listed).get().metadata.uid == uid and listed in {listed}
    kubeconfig = cluster.admin_kubeconfig()
    assert "clusters:" in kubeconfig.expose() and "clusters:" not in f"{kubeconfig!r} {kubeconfig}"
    cluster.delete()
    cluster.wait_deleted(timeout=7200)
    client.cloud_account(account).delete()
    with pytest.raises(palette_maas.NotFoundError):
        client.cloud_account(account).get()


def test_a_secret_that_is_the_answer_is_told_and_printed_nowhere(bed: testbed.Testbed, client: palette.Client) -> None:
    code = client.gateways.pairing_code()
    assert "kind:" in client.gateways.manifest(code).expose()
    key = client.api_keys.create(name="k", expiry="2037-01-01T00:00:00Z")
    assert palette.Client(bed.palette_url, key.expose(), project="Default").whoami().user_uid
    assert "***" in f"{code} {key!r}" and code.expose() not in f"{code} {code!r}"


def test_a_password_opens_a_session(bed: testbed.Testbed) -> None:
    admin = bed.palette_users[0]
    person = palette.Client(bed.palette_url, project="Default")
    person.log_in(admin["email"], admin["password"])
    assert person.whoami().user_uid


def test_a_list_pages_by_itself(bed: testbed.Testbed, client: palette.Client) -> None:
    names = [f"lab-{number:03}" for number in range(60)]
    for name in names:
        client.cloud_accounts.create(name=name, credentials={"endpoint": bed.maas_url, "api_key": bed.maas_api_key})
    asked = len(bed.history())
    accounts = client.cloud_accounts.list()
    assert len(bed.history()) == asked, "nothing is asked before the first element is wanted"
    assert sorted(account.metadata.name for account in accounts) == names
    assert len(bed.history()) - asked == 2 and accounts.unreadable == []
    assert len(list(accounts)) == 60, "each loop starts from the first page"


@pytest.mark.asyncio
async def test_a_list_is_walked_through_and_awaited() -> None:
    async with testbed.start() as bed:
        async with palette.AsyncClient(bed.palette_url, bed.palette_api_key, project="Default") as client:
            profiles = client.cluster_profiles.list()
            assert [profile async for profile in profiles] == await profiles != []
            assert (await client.whoami()).org_name == "testbed"
            assert inspect.isasyncgen(aiter(profiles))


def test_a_failing_page_is_an_error_after_what_came_before_it(bed: testbed.Testbed, client: palette.Client) -> None:
    bed.inject_fault(method="POST", path="*/clusterprofiles", kind="status", status=400, body='{"code": "X", "message": "no"}')
    with pytest.raises(palette_maas.BadRequestError, match="no"):
        list(client.cluster_profiles.list())


def test_scopes_are_clients(bed: testbed.Testbed, client: palette.Client) -> None:
    tenant = client.tenant()
    assert isinstance(tenant, palette.Client)
    assert [project.metadata.name for project in tenant.projects.list()] == ["Default"]
    with pytest.raises(palette_maas.ScopeError, match="nowhere"):
        client.project("nowhere").clusters.find("c1")
    answer = client.call("GET", "/v1/dashboard/projects/metadata", query={"name": "Default"})
    assert isinstance(answer, dict)
    client.close()
    with pytest.raises(palette_maas.InvalidInputError, match="closed"):
        tenant.projects.list()


def test_errors_have_the_codes_of_all_languages(bed: testbed.Testbed, client: palette.Client) -> None:
    with pytest.raises(palette_maas.NotFoundError) as caught:
        client.cluster("0" * 24).get()
    assert (caught.value.code, caught.value.status, caught.value.operation) == ("NOT_FOUND", 404, "cluster.get")
    with pytest.raises(palette_maas.UnauthorizedError):
        palette.Client(bed.palette_url, "wrong").whoami()
    with pytest.raises(palette_maas.InvalidInputError, match="node_pools"):
        client.clusters.create(
            name="c1", cloud_account_uid="a", domain="maas", profiles=[], node_pools=[{"name": "cp"}]  # type: ignore[typeddict-item]
        )


def test_the_environment_describes_a_client(bed: testbed.Testbed, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PALETTE_URL", bed.palette_url)
    monkeypatch.setenv("PALETTE_API_KEY", bed.palette_api_key)
    with palette.Client.from_env(project="Default") as client:
        assert client.gateways.list() != []
