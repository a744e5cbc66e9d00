"""The simulator acts as the MAAS version that a test selects."""

import pytest

from palette_maas import Error, maas, testbed


def test_version_survives_a_reset():
    with testbed.start(maas_version="3.4") as bed:
        bed.reset()
        assert maas.Client(bed.maas_url, bed.maas_api_key).version().version == "3.4.10"


def test_unknown_version_lists_the_choices():
    with pytest.raises(Error, match=r"choose 2\.9, 3\.2"):
        testbed.start(maas_version="3.1")
