"""The life of a bare-metal cluster: checked, created, rolled and deleted.

    pip install rich
    python cluster_lifecycle.py [cluster.yaml]

Without further ado it runs on simulated servers, which it starts by itself. With MAAS_URL, MAAS_API_KEY, PALETTE_URL and
PALETTE_API_KEY set (and PALETTE_PROJECT, if the key is not bound to one) it changes these servers.
"""

from __future__ import annotations

import copy
import os
import sys
from collections.abc import Generator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import TypeVar

import palette_maas
from palette_maas import maas, palette, testbed
from palette_maas.driver import ClusterDocument, Driver, Operation
from rich.console import Console
from rich.progress import Progress

T = TypeVar("T")
EXAMPLE = Path(__file__).parent.parent / "cluster.yaml"
console = Console(highlight=False)


@contextmanager
def servers() -> Generator[tuple[Driver, palette.Client]]:
    """Those that the environment names, or simulated ones on which an hour takes four seconds."""
    with ExitStack() as stack:
        if "MAAS_URL" not in os.environ:
            stack.enter_context(testbed.environment(stack.enter_context(testbed.start(virtual_time=True, healthy=True))))
        machines = stack.enter_context(maas.Client.from_env())
        clusters = stack.enter_context(palette.Client.from_env())
        yield Driver(machines, clusters, maas_api_key=os.environ["MAAS_API_KEY"]), clusters


def watch(title: str, operation: Operation[T]) -> T:
    """Shows what happens until the operation ends. Ctrl-C stops it, and the traceback names what exists then."""
    console.rule(title)
    with operation, Progress(console=console, transient=True) as progress:
        bar = progress.add_task(title, total=100)
        for event in operation:
            if event.kind == "progress":
                progress.update(bar, completed=event.percent)
            elif event.kind != "condition":
                progress.console.print(str(event), markup=False)
        return operation.result()


def next_version(document: ClusterDocument, clusters: palette.Client) -> ClusterDocument | None:
    """The same cluster on the next version of its profile; none if there is no newer one."""
    wanted = document.cluster_profile
    if wanted is None or wanted.version is None:
        return None
    listed = [profile.spec for profile in clusters.cluster_profiles.list(name=wanted.name or "")]
    versions = {spec.version for spec in listed} | {other.version for spec in listed for other in spec.versions}
    newer = sorted((v for v in versions if numbers(v) > numbers(wanted.version)), key=numbers)
    if not newer:
        return None
    rolled = copy.deepcopy(document)
    rolled.pop("kubernetes_version", None)  # The new profile brings its own.
    if rolled.cluster_profile:
        rolled.cluster_profile.version = newer[0]
    return rolled


def numbers(version: str) -> list[int]:
    return [int(part) for part in version.split(".")]


def main() -> int:
    try:
        document = ClusterDocument.read(sys.argv[1] if len(sys.argv) > 1 else EXAMPLE)
        with servers() as (driver, clusters):
            checked = driver.check(document)
            console.print(str(checked), markup=False)
            if not checked.ok:
                return 1
            preview = driver.preview(document)
            if not preview.is_new:
                raise SystemExit(f"Cluster {document.name} already exists, and this example would delete it.")
            console.print(str(watch("Create", driver.apply(document, plan=preview))))

            if rolled := next_version(document, clusters):
                preview = driver.preview(rolled)
                console.print(str(preview), markup=False)
                console.print(str(watch("Roll", driver.apply(rolled, plan=preview))))

            console.print(str(watch("Delete", driver.delete(document.name))), markup=False)
    except palette_maas.Error as error:
        console.print(str(error), style="red", markup=False)
        return 1
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
