"""A run neither undoes what a colleague does while it is paused, nor misreports its own work."""

import pytest
from driver_methods import DOCUMENTS
from polling import RARE_POLLS

from palette_maas import Error, testbed
from palette_maas.driver import DocumentSet, Driver
from palette_maas.pools import PoolDriver, PoolsDocument


def pools(size, name="lab"):
    return PoolsDocument.from_dict({"name": name, "pools": [{"name": "web", "size": size, "image": "ubuntu/jammy"}]})


def test_run_that_is_overtaken_before_its_first_step_releases_nothing(client):
    driver = PoolDriver(client, **RARE_POLLS)
    driver.apply(pools(1)).result()
    older = driver.apply(pools(2))
    next(event for event in older if "updating" in str(event))
    driver.apply(pools(4)).result()

    with pytest.raises(Error, match="applying a different document"):
        older.result()
    assert not driver.preview(pools(4)).has_changes


def test_set_does_not_recreate_deleted_pools_and_admits_its_earlier_writes(client):
    driver = PoolDriver(client, **RARE_POLLS)
    driver.apply(pools(2)).result()
    run = driver.apply(DocumentSet([pools(1, "annex"), pools(2)]))
    next(event for event in run if "deploying" in str(event))
    driver.delete("lab").result()

    with pytest.raises(Error, match="deleted after planning") as caught:
        run.result()
    assert "no further change was requested" in str(caught.value)
    assert list(driver.list()) == ["annex"]


def test_upgrade_that_has_finished_without_its_run_is_no_change(bed):
    with testbed.environment(bed):
        driver = Driver.from_env(maas_api_key=bed.maas_api_key, **RARE_POLLS)
    driver.apply(DOCUMENTS["cluster"]).result()
    upgrade = DOCUMENTS["cluster"] | {"cluster_profile": {"name": "maas-infra", "version": "1.1.0"}}
    with pytest.raises(Error, match="TIMEOUT"):
        driver.apply(upgrade, approve_repave=True, timeout=100).result()
    assert driver.preview(upgrade).has_changes

    bed.clock.advance(3 * 3600)
    assert not driver.preview(upgrade).has_changes
