"""Documents and worlds behave as the dicts that they are, and shared references in an argument stay bounded."""

import copy
import json
import pickle
from collections import UserDict

import pytest
import yaml
from driver_methods import DOCUMENTS

from palette_maas import InvalidInputError, lifecycle, testbed
from palette_maas.driver import ClusterDocument, Driver, GatewayDocument, ProfileDocument
from palette_maas.pools import PoolDriver, PoolsDocument

POOLS = DOCUMENTS["pools"]


def with_pool_fields(**fields):
    return POOLS | {"pools": [POOLS["pools"][0] | fields]}


def test_identical_checkouts_give_equal_documents(tmp_path):
    documents = []
    for checkout in ("main", "branch"):
        (tmp_path / checkout).mkdir()
        (tmp_path / checkout / "init.yaml").write_text("#cloud-config\n")
        (tmp_path / checkout / "pools.yaml").write_text(json.dumps(with_pool_fields(user_data="init.yaml")))
        documents.append(PoolsDocument.read(tmp_path / checkout / "pools.yaml"))

    main, branch = documents
    assert main["$file"] != branch["$file"]
    assert (main == branch, main != branch, main.to_dict() == branch) == (True, False, True)
    branch.pools[0].size += 1
    assert (main == branch, main != branch, main == "main") == (False, True, False)


@pytest.mark.parametrize("kind", [ClusterDocument, GatewayDocument, PoolsDocument, ProfileDocument])
def test_schema_accepts_the_source_file(kind):
    assert json.loads(kind.schema_path().read_text())["properties"]["$file"]["type"] == "string"


def test_observed_world_is_written_as_plain_yaml(bed):
    with testbed.environment(bed):
        world = Driver.from_env().observe(DOCUMENTS["cluster"])

    expected = yaml.safe_dump(world.to_dict())
    for value in (world, copy.deepcopy(world), pickle.loads(pickle.dumps(world))):
        assert yaml.safe_dump(value) == yaml.dump(value) == expected
        assert type(value.to_dict()) is dict


def nested_aliases():
    tags = ["x"]
    for _ in range(9):
        tags = [tags] * 9
    return tags


@pytest.mark.parametrize("tags", [nested_aliases, lambda: ["x" * 1_000_000] * 100_000], ids=["lists", "strings"])
def test_shared_references_are_refused_before_they_expand(client, tags):
    document = with_pool_fields(machines={"tags": tags()})
    for call in (
        lambda: lifecycle.plan_change(document, document),
        lambda: PoolsDocument.from_dict(document),
        lambda: PoolsDocument(**document),
        lambda: PoolDriver(client).preview(document),
        lambda: PoolDriver(client).preview(UserDict(document)),
        lambda: client.machines.list(tags=tags()),
    ):
        with pytest.raises(InvalidInputError, match="shared references"):
            call()


def test_large_world_may_share_a_list():
    tags = [f"tag{index}" for index in range(30)]
    machines = [{"system_id": f"m{index}", "status": "ready", "tags": tags} for index in range(50_000)]
    assert lifecycle.decide({"now_ms": 1, "observed": {"as_of_ms": 1, "machines": machines}}).actions == []
