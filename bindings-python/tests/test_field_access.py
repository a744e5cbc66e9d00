"""Attributes, items and `get` agree, verdicts have their truth value, and FastAPI returns paginated lists."""

import inspect

import pytest
from driver_methods import DOCUMENTS
from fastapi import FastAPI
from fastapi.testclient import TestClient
from polling import RARE_POLLS

from palette_maas import Error, lifecycle_types, maas, palette, testbed
from palette_maas._data import Data, _hints
from palette_maas._model import Model
from palette_maas.driver import ClusterDocument, DocumentSet, Driver
from palette_maas.pools import PoolDriver

VERDICT_FIELDS = {"ok", "allowed", "enough", "deployable"}


def list_classes(base, *modules):
    return [
        kind for module in modules for _, kind in inspect.getmembers(module, inspect.isclass) if issubclass(kind, base)
    ]


def build(kind):
    """Returns a model that has only its required fields."""
    keys = {"id": 1, "system_id": "abc123", "name": "lab"}
    for fields in [{}, *({key: value} for key, value in keys.items()), keys]:
        try:
            return kind.from_dict(fields)
        except Error:
            continue
    return kind.from_dict({})


@pytest.mark.parametrize("kind", list_classes(Model, maas, palette), ids=str)
def test_attribute_item_and_get_agree_for_every_model(kind):
    model = build(kind)
    for name, _ in inspect.getmembers(kind, lambda member: isinstance(member, property)):
        assert model[name] == model.get(name, "absent") == getattr(model, name)
    assert model.get("no_such_field", "absent") == "absent"
    for name in VERDICT_FIELDS & set(model):
        assert bool(model) == model[name]


def test_accessors_are_not_keys():
    cluster = palette.Cluster.from_dict({"metadata": {"name": "lab"}})
    assert cluster.get("name") == "lab"
    assert "name" not in [*cluster, *cluster.to_dict()]


def test_fake_with_an_accessor_for_a_field_warns():
    with pytest.warns(UserWarning, match=r"Cluster\.name is computed"):
        palette.Cluster.from_dict({"name": "lab"})


def test_omitted_fields_and_verdicts_of_every_result_class():
    for kind in list_classes(Data, lifecycle_types):
        for name in getattr(kind, "_defaults", {}):
            key = name.removesuffix("_")
            assert kind().get(key) == kind()[key] == getattr(kind(), name)
        for name in VERDICT_FIELDS & {name for name, hint in _hints(kind).items() if hint is bool}:
            assert [bool(kind({name: verdict})) for verdict in (True, False)] == [True, False], kind


@pytest.mark.parametrize("wrap", [dict, lambda document: DocumentSet([document])], ids=["document", "set"])
def test_check_is_true_only_if_it_passes(bed, wrap):
    with testbed.environment(bed):
        clusters, pools = Driver.from_env(maas_api_key=bed.maas_api_key, **RARE_POLLS), PoolDriver.from_env()
    assert clusters.check(wrap(DOCUMENTS["cluster"]))
    assert not clusters.check(wrap(DOCUMENTS["cluster"] | {"domain": "missing.test"}))
    assert pools.check(wrap(DOCUMENTS["pools"]))
    assert not pools.check(wrap({"name": "lab", "pools": [{"name": "web", "size": 1, "image": "ubuntu/missing"}]}))


@pytest.mark.parametrize("response_model", [None, list[palette.Gateway]])
def test_fastapi_route_returns_a_paginated_list(bed, response_model):
    with testbed.environment(bed):
        client, async_client = palette.Client.from_env(), palette.AsyncClient.from_env()
    app = FastAPI()

    @app.get("/blocking", response_model=response_model)
    def list_blocking():
        return client.gateways.list()

    @app.get("/async", response_model=response_model)
    async def list_async():
        return await async_client.gateways.list()

    for path in ("/blocking", "/async"):
        assert [gateway["metadata"]["name"] for gateway in TestClient(app).get(path).json()] == ["maas-gateway"]


def test_change_to_a_default_from_get_stays_in_the_document():
    document = ClusterDocument(name="lab")
    document.get("tags").append("team:shop")
    assert dict(document)["tags"] == ["team:shop"]


@pytest.mark.parametrize("make", [ClusterDocument.from_dict, ClusterDocument, lambda fields: ClusterDocument(**fields)])
def test_document_leaves_the_lists_that_it_converts_unchanged(make):
    pack = {"name": "kubernetes"}
    packs = [pack]
    document = make({"name": "lab", "cluster_profile": {"name": "infra", "packs": packs}})

    assert document.cluster_profile.packs[0].name == "kubernetes"
    assert document.cluster_profile.packs is not packs
    assert packs[0] is pack
