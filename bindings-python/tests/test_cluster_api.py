"""Clusters as manifests for Cluster API, and back."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

import palette_maas
from palette_maas import cluster_api, maas, testbed
from palette_maas.driver import ClusterDocument

EXAMPLES = Path(__file__).parents[2] / "examples"


def test_the_example_becomes_the_same_manifests_as_in_rust() -> None:
    manifests = cluster_api.manifests(ClusterDocument.read(EXAMPLES / "cluster.yaml"))
    assert manifests.yaml == str(manifests) == (EXAMPLES / "manifests.yaml").read_text()
    assert manifests.objects[-1]["kind"] == "Cluster"
    assert manifests.warnings[0].path == "/cluster_profile"
    assert "cluster.yaml" not in str(manifests.warnings[0]) and manifests.warnings[0].position is not None


def test_manifests_become_a_document_again() -> None:
    document = cluster_api.document((EXAMPLES / "manifests.yaml").read_text())
    assert isinstance(document, ClusterDocument) and document.warnings == []
    assert document.managed_by == "cluster_api" and document.workers[0].size == 2
    document.workers[0].size = 3
    manifests = cluster_api.manifests(document, namespace="clusters")
    sizes = [it["spec"]["replicas"] for it in manifests.objects if it["kind"] == "MachineDeployment"]
    assert sizes == [2, 1]
    assert {it["metadata"]["namespace"] for it in manifests.objects} == {"clusters"}
    with pytest.raises(palette_maas.InvalidInputError, match="no Cluster"):
        cluster_api.document("kind: Namespace\n")


def test_every_reason_is_named() -> None:
    document = ClusterDocument.read(EXAMPLES / "cluster.yaml")
    document.image = None
    document.control_plane.rolling_update = {"custom": {"max_surge": 1, "max_unavailable": 1}}
    with pytest.raises(palette_maas.InvalidInputError) as refused:
        cluster_api.manifests(document)
    assert [problem["path"] for problem in refused.value.details["problems"]] == ["/control_plane/rolling_update", "/image"]


def test_addons_lie_beside_the_document(tmp_path: Path) -> None:
    (tmp_path / "cni.yaml").write_text("apiVersion: v1\nkind: Namespace\nmetadata: {name: cni}\n")
    (tmp_path / "cluster.yaml").write_text((EXAMPLES / "cluster.yaml").read_text() + "\naddons: [cni.yaml]\n")
    manifests = cluster_api.manifests(ClusterDocument.read(tmp_path / "cluster.yaml"))
    assert "name: cni" in manifests.yaml


def test_maas_is_asked(bed: testbed.Testbed, client: maas.Client) -> None:
    document = ClusterDocument.read(EXAMPLES / "cluster.yaml")
    assert cluster_api.check(document, client).ok
    document.domain = "lab.tset"

    async def checked() -> object:
        async with maas.AsyncClient(bed.maas_url, bed.maas_api_key) as client:
            return await cluster_api.check(document, client)

    assert 'DNS domain "lab.tset" does not exist in MAAS' in str(asyncio.run(checked()))
