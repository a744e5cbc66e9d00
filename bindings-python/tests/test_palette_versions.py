"""The Palette client works with and without the routes that Palette 4.10 has removed."""

from __future__ import annotations

import json
from collections.abc import Iterator

import pytest

from palette_maas import palette, testbed

MACHINES = {"resource_pool": "default", "min_cpu": 2, "min_memory_mib": 4096, "zones": ["default"]}


@pytest.fixture(params=[False, True], ids=["older", "4.10"])
def bed(request: pytest.FixtureRequest) -> Iterator[testbed.Testbed]:
    with testbed.start(virtual_time=True, healthy=True, machines=20, strict=request.param) as bed:
        yield bed


@pytest.fixture
def client(bed: testbed.Testbed) -> Iterator[palette.Client]:
    with testbed.environment(bed):
        yield palette.Client.from_env()


def create_account(client: palette.Client, bed: testbed.Testbed, **more: object) -> str:
    credentials = {"endpoint": bed.maas_url, "api_key": bed.maas_api_key}
    return client.cloud_accounts.create(name="lab", gateway_uid="maas-gateway", **credentials, **more)


def test_kubeconfig_is_downloaded(client: palette.Client, bed: testbed.Testbed) -> None:
    pools = [{"name": "cp", "size": 1, "control_plane": True, **MACHINES}, {"name": "w", "size": 1, **MACHINES}]
    options = {"domain": "lab.test", "profiles": ["maas-infra@1.0.0"], "node_pools": pools}
    uid = client.clusters.create(name="lab", cloud_account_uid=create_account(client, bed), **options)
    client.cluster(uid).wait_running_and_healthy()
    assert "clusters:" in client.cluster(uid).kubeconfig().expose()


def test_users_are_searched(client: palette.Client, bed: testbed.Testbed) -> None:
    assert len(list(client.users.search())) == len(bed.palette_users)


def test_users_are_searched_by_the_older_route() -> None:
    with testbed.start(strict=False) as bed, palette.Client(bed.palette_url, bed.palette_api_key) as client:
        body = json.dumps({"code": 404, "message": "path /v2/users/summary was not found"})
        bed.inject_fault(method="POST", path="/v2/*", kind="status", status=404, body=body)
        assert len(list(client.users.search())) == len(bed.palette_users)


def test_account_keeps_an_annotation_with_a_slash(client: palette.Client, bed: testbed.Testbed) -> None:
    account = client.cloud_account(create_account(client, bed, extra={"metadata/annotations/a.test~1team": "db"}))
    account.replace_key(bed.maas_api_key)
    account.update(name="lab", endpoint=bed.maas_url, api_key=bed.maas_api_key)
    writes = [json.loads(request["body"]) for request in bed.history() if request["method"] == "PUT"]
    assert [body["metadata"]["annotations"]["a.test/team"] for body in writes] == ["db", "db"]


def test_project_keeps_omitted_labels_and_loses_empty_ones(client: palette.Client) -> None:
    uid = client.projects.create(name="shop", labels={"team": "web"})
    client.projects.update(uid, name="store")
    assert client.projects.get(uid).metadata.labels == {"team": "web"}
    client.projects.update(uid, name="store", labels={})
    assert client.projects.get(uid).metadata.labels == {}
