"""Documents keep the serialized form, the revisions and the template names that version 0.1.0 gave them."""

import re

import pytest
from stored_data import FIXTURES, document, read

from palette_maas import cluster_api, lifecycle

STORED = read("serialized-documents")
MANIFESTS = (FIXTURES / "manifests.yaml").read_text(encoding="utf-8")
WITH_WORLD = [name for name, stored in STORED.items() if "world" in stored]


def revisions(world):
    (cluster,) = world["desired"]["clusters"]
    pools = [cluster.get("control_plane"), *cluster.get("workers", [])]
    return {pool["id"]: (pool["revision"], pool.get("inplace_revision")) for pool in pools if pool}


def stored_form(name):
    return type(document(name)).parse(STORED[name]["yaml"])


@pytest.mark.parametrize("name", STORED)
def test_document_keeps_the_serialized_form_that_plans_hash(name):
    # `to_yaml` serializes the fields, and `parse` keeps them as they are written.
    stored = stored_form(name)
    assert stored.parse(stored.to_yaml()).to_dict() == stored.to_dict()
    # It also keeps the defaults that a document has written.
    source = document(name)
    written = source.parse(source.to_yaml()).to_dict()
    assert without_written_defaults(written, stored.to_dict(), source.to_dict()) == stored.to_dict()


def without_written_defaults(fields, stored, source):
    """Removes the values that the source has, and the stored form omits."""
    if isinstance(fields, list) and isinstance(source, list):
        return [without_written_defaults(*items) for items in zip(fields, stored, source, strict=False)]
    if not isinstance(fields, dict) or not isinstance(source, dict):
        return fields
    kept = {key: value for key, value in fields.items() if key in stored or source.get(key, ...) != value}
    return {key: without_written_defaults(value, stored.get(key), source.get(key)) for key, value in kept.items()}


@pytest.mark.parametrize("name", WITH_WORLD)
def test_document_keeps_its_revisions(name):
    for source in (document(name), stored_form(name)):
        assert revisions(lifecycle.running_world(source)) == revisions(STORED[name]["world"])


@pytest.mark.parametrize("name", WITH_WORLD)
def test_stored_nodes_are_up_to_date_for_an_unchanged_document(name):
    world = {**STORED[name]["world"], "desired": lifecycle.running_world(document(name), 1)["desired"]}
    decision = lifecycle.decide(world)

    (cluster,) = decision.status.clusters.values()
    assert decision.actions == []
    assert {pool: it.up_to_date for pool, it in cluster.pools.items()} == {
        pool: cluster.pools[pool].size for pool in revisions(world)
    }


def test_manifests_keep_their_template_names():
    stored = re.findall(r"^kind: (\w+Template)\nmetadata:\n  name: (.+)$", MANIFESTS, re.MULTILINE)
    objects = cluster_api.manifests(document("cluster-for-manifests")).objects

    assert len(stored) == 3
    assert [(it["kind"], it["metadata"]["name"]) for it in objects if it["kind"].endswith("Template")] == stored


def test_applied_manifests_stay_for_an_unchanged_document():
    assert cluster_api.manifests(document("cluster-for-manifests"), earlier=MANIFESTS).yaml == MANIFESTS


def test_stored_manifests_read_as_their_document():
    source, described = document("cluster-for-manifests"), cluster_api.document(MANIFESTS)

    assert (described.tags, described.description) == (source.tags, source.description)
    assert [(pool.name, pool.size, pool.labels, pool.taints) for pool in described.workers] == [
        (pool.name, pool.size, pool.labels, pool.taints) for pool in source.workers
    ]
