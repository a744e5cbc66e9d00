"""The examples in the docstrings of the central types run on the simulator."""

from __future__ import annotations

import inspect
import json
import re
import shutil
import textwrap
from collections.abc import Iterator
from pathlib import Path

import pytest

from palette_maas import Error, maas, palette, testbed
from palette_maas.driver import ClusterDocument, Driver, GatewayDocument, Operation
from palette_maas.pools import PoolDriver, PoolsDocument

EXAMPLES = Path(__file__).parents[2] / "examples"

# Each documented object, with text that its example must print.
CASES = {
    "maas.Client": (maas.Client, "node02"),
    "palette.Client": (palette.Client, "maas-infra"),
    "Driver": (Driver, "Running"),
    "Driver.cluster_api": (Driver.cluster_api, "lab.test"),
    "ClusterDocument": (ClusterDocument, "name: edge-lab"),
    "GatewayDocument": (GatewayDocument, "edge-gateway 3"),
    "PoolDriver": (PoolDriver, "storage"),
    "PoolsDocument": (PoolsDocument, "compute"),
    "Operation": (Operation, "storage"),
    "Error": (Error, "NO_MATCHING_MACHINE"),
    "Testbed": (testbed.Testbed, "'kind': 'machine'"),
}


@pytest.fixture
def workspace(bed: testbed.Testbed, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Provides the files and environment variables that the examples use."""
    for document in ("cluster.yaml", "gateway.yaml", "pools.yaml"):
        shutil.copy(EXAMPLES / document, tmp_path)
    # Point the example gateway at the simulator.
    gateway = GatewayDocument.read(tmp_path / "gateway.yaml")
    gateway.maas.url, gateway.palette.url, gateway.proxy = bed.maas_url, bed.palette_url, None
    (tmp_path / "gateway.yaml").write_text(gateway.to_yaml())
    # The simulator has no management cluster, so only the MAAS checks of the Cluster API example can pass.
    kubeconfig = {
        "current-context": "lab",
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "me"}}],
        "clusters": [{"name": "lab", "cluster": {"server": bed.palette_url}}],
        "users": [{"name": "me", "user": {"token": "token"}}],
    }
    (tmp_path / "management.kubeconfig").write_text(json.dumps(kubeconfig))
    monkeypatch.chdir(tmp_path)
    with testbed.environment(bed):
        yield


@pytest.mark.usefixtures("workspace")
@pytest.mark.parametrize("name", CASES)
def test_docstring_example_runs(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    documented, expected = CASES[name]
    (example,) = re.findall(r"^ *```python\n(.*?)^ *```$", inspect.getdoc(documented) or "", re.M | re.S)
    exec(compile(textwrap.dedent(example), name, "exec"), {})
    assert expected in capsys.readouterr().out
