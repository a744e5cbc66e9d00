"""Only the default poll interval grows in a long wait."""

from itertools import pairwise
from pathlib import Path

import pytest

from palette_maas import testbed
from palette_maas.driver import ClusterDocument, Driver

EXAMPLE = Path(__file__).parents[2] / "examples" / "cluster.yaml"


@pytest.mark.parametrize(("options", "seconds"), [({}, 50), ({"interval": 20}, 20)])
def test_longest_time_between_polls(options, seconds):
    with testbed.start(virtual_time=True, healthy=True) as bed, testbed.environment(bed):
        Driver.from_env(maas_api_key=bed.maas_api_key, **options).apply(ClusterDocument.read(EXAMPLE)).result()
        times = [request["sim_ms"] for request in bed.history()]

    assert max(later - earlier for earlier, later in pairwise(times)) // 1000 == seconds
