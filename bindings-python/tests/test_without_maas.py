"""The driver with only a Palette key."""

import pytest
from driver_methods import clear_history
from polling import RARE_POLLS

from palette_maas import errors, palette, testbed
from palette_maas.driver import Driver

MACHINES = {"resource_pool": "default", "min_cpu": 2, "min_memory_mib": 4096}


def cluster(name):
    return {
        "name": name,
        "domain": "lab.test",
        "cloud_account": {"name": "maas-lab", "gateway": "maas-gateway"},
        "cluster_profile": {"name": "maas-infra", "version": "1.0.0"},
        "control_plane": {"size": 1, "machines": MACHINES},
        "workers": [{"name": "workers", "size": 1, "machines": MACHINES}],
    }


def test_driver_without_a_maas_client_sends_maas_no_request(bed):
    with testbed.environment(bed), pytest.MonkeyPatch.context() as patch:
        Driver.from_env(maas_api_key=bed.maas_api_key, **RARE_POLLS).apply(cluster("old")).result()
        patch.delenv("MAAS_API_KEY")
        with pytest.raises(errors.InvalidInputError, match="MAAS_API_KEY"):
            Driver.from_env()
        patch.delenv("MAAS_URL")
        undecided = Driver.from_env()
        driver = Driver(None, palette.Client.from_env(), without_maas=True, **RARE_POLLS)
    clear_history(bed)

    packs = [{"name": "nginx", "version": "1.12.3"}]
    undecided.apply({"name": "web", "version": "1.0.0", "type": "add-on", "packs": packs}).result()
    assert len(undecided.status("old").nodes) == 2
    with pytest.raises(errors.RefusedError, match="`without_maas`"):
        undecided.apply(cluster("lab")).result()

    assert driver.apply(cluster("lab")).result().is_new

    bed.inject_fault(method="DELETE", path="/v1/spectroclusters/*", kind="trouble", trouble="stuck_deletion")
    with pytest.raises(errors.TimeoutError):
        driver.delete("old", timeout=1200).result()
    assert len(driver.force_delete("old", reason="stuck").result().leftovers) == 2
    assert {request["path"].split("/")[1] for request in bed.history()} == {"v1"}
