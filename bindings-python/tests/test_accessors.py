"""Flat accessors of Palette objects and plans, and the standard names."""

from datetime import timedelta
from pathlib import Path

import pytest
from polling import RARE_POLLS

from palette_maas import driver, errors, lifecycle, palette, pools, testbed


def test_every_view_of_a_cluster_has_the_same_flat_values(bed):
    document = driver.ClusterDocument.read(Path(__file__).parents[2] / "examples/cluster.yaml")
    with testbed.environment(bed):
        clusters = driver.Driver.from_env(maas_api_key=bed.maas_api_key, **RARE_POLLS)
        client = palette.Client.from_env()
        clusters.apply(document, plan=clusters.preview(document), ignore_blockers=True).result()
        handle, status = client.cluster(document.name), clusters.status(document.name)
        for cluster in (handle.get(), handle.overview(), *client.clusters.list()):
            assert (cluster.name, cluster.state, cluster.kubernetes_version) == (document.name, "Running", "1.32.8")
            assert "k8s" in [pack.layer for pack in cluster.packs]
            assert "packs" not in cluster.to_dict()
        assert client.cluster_profile(handle.get().profiles[0].uid).get().kubernetes_version == "1.32.8"
        assert isinstance(status, driver.Status)
        assert status.kubernetes_version == "1.32.8"
        assert not clusters.preview(document).has_changes

        workers = next(pool for pool in handle.node_pools() if not pool.is_control_plane)
        handle.add_node_pool(**workers.to_options() | {"name": "extra", "size": 1})
        handle.scale_node_pool("extra", 2)
        assert {pool.name: pool.size for pool in handle.node_pools()}["extra"] == 2
        handle.delete_node_pool("extra")
        assert "extra" not in handle.node_pools()
        assert handle.wait_running_and_healthy().state == "Running"
        clusters.delete(document).result()


def test_edited_document_is_validated_without_a_server():
    document = driver.ClusterDocument.read(Path(__file__).parents[2] / "examples/cluster.yaml")
    document.validate()
    document.control_plane.size = 4
    with pytest.raises(errors.InvalidInputError, match=r"control.plane"):
        document.validate()


def test_cluster_without_a_status_or_profiles_has_no_values():
    cluster = palette.Cluster.from_dict({})
    assert (cluster.state, cluster.packs, cluster.kubernetes_version) == (None, [], None)


def test_plan_has_a_duration_and_warnings():
    plan = lifecycle.plan_rollout(size=1, strategy="contract_first")
    assert plan.duration == timedelta(seconds=plan.duration_p50_s) < plan.duration_p90
    assert plan.warnings == plan.risks != []


def test_plan_argument_limits_the_run_and_rejects_other_values(client):
    pool_driver = pools.PoolDriver(client, **RARE_POLLS)
    document = pools.PoolsDocument.from_dict({"name": "lab", "pools": [{"name": "a", "size": 1, "image": "jammy"}]})
    preview = pool_driver.preview(document)
    assert preview.has_changes
    for arguments in ({"plan": None}, {"plan": preview.plan}):
        with pytest.raises(errors.InvalidInputError, match="`plan`"):
            pool_driver.apply(document, **arguments).result()
    document.pools[0].size = 2
    with pytest.raises(errors.Error, match="plan"):
        pool_driver.apply(document, plan=preview).result()
    assert not pool_driver.list()


def test_rollout_options_change_the_plan():
    assert lifecycle.plan_rollout(10, max_surge="30%").total_peak_machines >= 13
    assert lifecycle.plan_rollout(3, control_plane=True).min_etcd_tolerance
    assert lifecycle.plan_rollout(3, spare_machines=0, on_no_spare="fallback_contract").feasible
    assert lifecycle.plan_rollout(3, erase="secure").duration > lifecycle.plan_rollout(3).duration
    with pytest.raises(errors.InvalidInputError, match="omit `strategy`"):
        lifecycle.plan_rollout(3, strategy="contract_first", max_surge=1)
