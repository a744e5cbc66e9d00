"""Prints the CPU time of creating and upgrading the example cluster in virtual time, including the simulator's."""

from pathlib import Path
from time import process_time

from palette_maas import testbed
from palette_maas.driver import ClusterDocument, Driver

ROUNDS = 3
EXAMPLE = Path(__file__).parents[1] / "examples/cluster.yaml"


def measure() -> float:
    created = EXAMPLE.read_text(encoding="utf-8")
    upgraded = created.replace("version: 1.0.0", "version: 1.1.0").replace("1.32.8", "1.33.4")
    with testbed.start(virtual_time=True, healthy=True) as servers, testbed.environment(servers):
        driver = Driver.from_env(maas_api_key=servers.maas_api_key)
        start = process_time()
        for text in (created, upgraded):
            driver.apply(ClusterDocument.parse(text), approve_repave=True).result()
        return process_time() - start


print(f"cluster creation and upgrade from Python: {min(measure() for _ in range(ROUNDS)):.2f} s of CPU time")
