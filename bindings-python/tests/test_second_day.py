"""The driver's operations on a running cluster or gateway that need no document."""

from pathlib import Path

import pytest

from palette_maas import errors, maas, testbed
from palette_maas.driver import ClusterDocument, DocumentSet, Driver

EXAMPLES = Path(__file__).parents[2] / "examples"


@pytest.fixture
def driver():
    with testbed.start(virtual_time=True, healthy=True) as bed, testbed.environment(bed):
        driver = Driver.from_env(maas_api_key=bed.maas_api_key, interval=120)
        driver.apply(ClusterDocument.read(EXAMPLES / "cluster.yaml")).result()
        yield driver


def workers(driver):
    return [node.name for node in driver.nodes("edge-lab") if node.pool == "workers"]


def test_replace_needs_approval_and_keeps_the_machine_out(driver):
    faulty = workers(driver)[0]
    with pytest.raises(errors.RefusedError, match="APPROVAL_NEEDED"):
        driver.replace("edge-lab", nodes=[faulty]).result()
    with pytest.raises(errors.InvalidInputError, match="a list of names"):
        driver.replace("edge-lab", nodes=faulty)

    result = driver.replace("edge-lab", nodes=[faulty], keep_out="failed DIMM", approve_repave=True).result()
    assert result.replaced == result.kept_out == [faulty]
    assert "marked Broken" in str(result)
    assert faulty not in workers(driver)


def test_interrupted_replacement_is_listed_until_it_is_canceled(driver):
    with pytest.raises(errors.Error, match="TIMEOUT"):
        driver.replace("edge-lab", pool="workers", approve_repave=True, timeout=60).result()
    waiting = [item for item in driver.status("edge-lab").remaining if item.kind == "delete_node"]
    assert {item.command for item in waiting} == {"palette-maas replace edge-lab --pool workers"}

    assert driver.replace("edge-lab", cancel=True).result().canceled == [item.name for item in waiting]
    assert driver.status("edge-lab").remaining == []


@pytest.mark.parametrize("is_global", [True, False])
def test_machine_is_kept_out_only_if_its_owner_can_release_it_in_any_resource_pool(is_global):
    with testbed.start(virtual_time=True, healthy=True, maas_version="3.8") as bed, testbed.environment(bed):
        admin = maas.Client.from_env()
        owner = maas.Client(bed.maas_url, bed.maas_user_api_key).whoami().username
        driver = Driver.from_env(maas_api_key=bed.maas_user_api_key, interval=300)
        machines = {"resource_pool": "default", "min_cpu": 2, "min_memory_mib": 4096}
        driver.apply(ClusterDocument.from_dict({
            "name": "edge-lab", "domain": "lab.test",
            "cluster_profile": {"name": "maas-infra", "version": "1.0.0"},
            "cloud_account": {"name": "site", "gateway": "maas-gateway"},
            "control_plane": {"size": 1, "machines": machines},
            "workers": [{"name": "workers", "size": 1, "machines": machines}],
        })).result()
        if not is_global:
            admin.groups.remove_member(next(it for it in admin.groups.list() if it.name == "Users"), owner)
            group = admin.groups.create("provider")
            admin.groups.add_member(group, owner)
            admin.groups.add_entitlement(group, "pool", admin.resource_pools.get("default").id, "can_edit_machines")

        preview = driver.preview_replace("edge-lab", pool="workers", keep_out="failed DIMM")
        assert ("could not release it" in str(preview)) != is_global
        assert preview.feasible == is_global


def test_scale_passes_the_gate(driver):
    with pytest.raises(errors.RefusedError, match="TOO_MANY_LOST"):
        driver.scale("edge-lab", 1, max_lost=0).result()
    driver.scale("edge-lab", 3, "workers", plan=driver.preview_scale("edge-lab", 3)).result()
    assert len(workers(driver)) == 3


def test_gateway_is_read_and_resized_by_name():
    with testbed.start(virtual_time=True, healthy=True, machines=60) as bed, testbed.environment(bed):
        driver = Driver.from_env(interval=120)
        assert len(driver.gateway_status("maas-gateway").nodes) == 1
        driver.resize_gateway("maas-gateway", 3, plan=driver.preview_resize_gateway("maas-gateway", 3)).result()
        assert len(driver.gateway_status("maas-gateway").nodes) == 3


def test_gateway_is_described_and_a_plan_is_markdown(driver):
    gateway = driver.describe_gateway("maas-gateway")
    assert driver.describe(gateway) == gateway
    assert not driver.preview(gateway).has_changes

    text = driver.preview_scale("edge-lab", 3).to_markdown()
    assert text.startswith("### Cluster `edge-lab`")
    assert "```diff\n~ pool workers" in text
    documents = DocumentSet([gateway, driver.describe("edge-lab")])
    assert "### All documents" in driver.preview(documents).to_markdown()


@pytest.mark.parametrize("size", [-1, 1.5, "2"])
def test_invalid_size_is_named(driver, size):
    with pytest.raises(errors.InvalidInputError, match="`size` must be"):
        driver.preview_scale("edge-lab", size)
