"""Maintenance windows."""

from datetime import datetime, timedelta, timezone

import pytest

from palette_maas import RefusedError, maas, testbed
from palette_maas.pools import PoolDriver


def test_disruptions_wait_for_the_window_unless_it_is_ignored():
    day = (datetime.now(timezone.utc) + timedelta(days=6)).strftime("%A")
    pool = {"name": "web", "size": 2, "image": "ubuntu/jammy"}
    window = {"days": [day], "start": "22:00", "duration_s": 60, "time_zone": "UTC"}
    document = {"name": "lab", "maintenance_windows": [window], "pools": [pool]}
    with testbed.start(virtual_time=True, healthy=True) as simulator:
        driver = PoolDriver(maas.Client(simulator.maas_url, simulator.maas_api_key, clock=simulator.clock))
        driver.apply(document).result()
        pool["size"] = 1
        assert driver.preview(document).plan.schedule.windows == 1
        with pytest.raises(RefusedError) as refused:
            driver.apply(document).result()
        assert refused.value.code == "E_OUTSIDE_WINDOW"
        assert driver.status(document).next_window_ms == refused.value.details["next_window_ms"]
        driver.apply(document, ignore_windows=True).result()
        assert len(driver.status(document).nodes) == 1
