"""The simulator's strict rules for Palette."""

import json
import urllib.request

import pytest

from palette_maas import testbed


@pytest.mark.parametrize(
    ("variable", "option", "expected"),
    [("", {}, False), ("1", {}, True), ("", {"strict": True}, True), ("1", {"strict": False}, False)],
)
def test_option_overrides_the_variable_and_survives_a_reset(monkeypatch, variable, option, expected):
    monkeypatch.setenv("PALETTE_MAAS_SIMULATE_STRICT", variable)
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with testbed.start(**option) as servers:
        servers.reset()
        with opener.open(f"{servers.palette_url}/_testbed/palette") as response:
            assert json.load(response)["rules"]["rejects_empty_pools"] is expected
