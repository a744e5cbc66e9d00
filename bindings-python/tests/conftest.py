"""What the tests share."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from palette_maas import maas, testbed

# Lets the tests import `driver_methods` and `polling`.
sys.path.append(str(Path(__file__).parent))


@pytest.fixture
def bed() -> Iterator[testbed.Testbed]:
    """Simulated servers in virtual time."""
    with testbed.start(virtual_time=True, healthy=True) as bed:
        yield bed


@pytest.fixture
def client(bed: testbed.Testbed) -> Iterator[maas.Client]:
    """An administrator's client that waits in simulated time."""
    with maas.Client(bed.maas_url, bed.maas_api_key, clock=bed.clock) as client:
        yield client
