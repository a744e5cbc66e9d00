"""A pytest plugin that provides the `testbed` fixture, for testing code that uses this package."""

from __future__ import annotations

from collections.abc import Generator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

import pytest

if TYPE_CHECKING:
    from .testbed import Testbed


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "testbed(**options): options that the `testbed` fixture passes to `palette_maas.testbed.start()`")


@pytest.fixture(autouse=True)
def _early_testbed(request: pytest.FixtureRequest) -> Generator[Testbed | None]:
    """Runs the simulator around a test's other fixtures too, so that their setup and cleanup reach no real server."""
    # A project may have an unrelated fixture of the same name.
    known = getattr(getattr(request.node, "_fixtureinfo", None), "name2fixturedefs", {})
    if "testbed" in known and known["testbed"][-1].func.__module__ == __name__:
        with _simulate(request) as bed:
            yield bed
    else:
        yield None


@pytest.fixture
def testbed(request: pytest.FixtureRequest, _early_testbed: Testbed | None) -> Generator[Testbed]:
    """Starts fresh simulated MAAS and Palette servers for each test. Clients from `from_env()` connect to them.

    A simulated hour takes about four seconds. To pass options to `palette_maas.testbed.start()`, use a marker:
    `@pytest.mark.testbed(virtual_time=True, seed=7)`.
    """
    from . import testbed

    if _early_testbed is None:
        with _simulate(request) as bed:
            yield bed
    else:
        # Another fixture may have set the variables since the simulator started.
        with testbed.environment(_early_testbed):
            yield _early_testbed


@contextmanager
def _simulate(request: pytest.FixtureRequest) -> Generator[Testbed]:
    from . import testbed

    marker = request.node.get_closest_marker("testbed")
    options: dict[str, Any] = {"healthy": True, **(marker.kwargs if marker else {})}
    if not options.get("virtual_time"):
        options.setdefault("speed", 1000)
    with testbed.start(**options) as bed, testbed.environment(bed):
        yield bed
