"""Runs every Python example in the manual, with the simulator's URLs and keys in place of the example ones."""

from __future__ import annotations

import ast
import inspect
import os
import re
import shutil
import textwrap
from pathlib import Path

import pytest

from palette_maas import maas, palette, testbed

# `make compatibility` names the manual of the last release.
ROOT = Path(os.environ.get("MANUAL_ROOT") or Path(__file__).parents[2])
READMES = ["README.md", "bindings-python/README.md", "examples/README.md"]
PAGES = [*READMES, *sorted(page.relative_to(ROOT).as_posix() for page in (ROOT / "docs").rglob("*.md"))]


def examples(path: str) -> list[str]:
    """Returns the `python` blocks of a page, including those with a title or in a list item."""
    blocks = re.findall(r"^( *)```python\b[^\n]*\n(.*?)^\1```$", (ROOT / path).read_text(), re.M | re.S)
    return [textwrap.dedent(block) for _, block in blocks]


@pytest.mark.parametrize("path", ["README.md", "bindings-python/README.md", "docs/guide/clusters.md", "docs/guide/machines.md"])
def test_the_main_pages_have_examples(path: str) -> None:
    assert path in PAGES
    assert examples(path)


@pytest.mark.parametrize("path", [path for path in PAGES if examples(path)])
def test_the_examples_run(path: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    blocks = examples(path)
    for document in ("cluster.yaml", "gateway.yaml", "pools.yaml"):
        shutil.copy(ROOT / "examples" / document, tmp_path)
    shutil.copytree(ROOT / "examples" / "site", tmp_path / "site")
    monkeypatch.chdir(tmp_path)
    names: dict[str, object] = {}
    with testbed.start(virtual_time=True, healthy=True) as bed, testbed.environment(bed):
        names["simulated_clock"] = bed.clock
        for block in blocks:
            block = block.replace('("http://maas.example:5240/MAAS", "consumer:token:secret"', ".from_env(")
            block = block.replace('("https://api.spectrocloud.com", "my-api-key", ', ".from_env(")
            block = block.replace('"consumer:token:secret"', repr(os.environ["MAAS_API_KEY"]))
            block = block.replace("time.sleep(", "simulated_clock.advance(")
            exec(compile(block, path, "exec"), names)


def test_the_calls_in_the_tables_take_what_they_are_given() -> None:
    rows = re.findall(r"^\| .* \| (.*) \|$", (ROOT / "docs/guide/coming-from.md").read_text(), re.M)
    clients = {"maas": maas.Client("http://maas.example:5240/MAAS", "a:b:c"), "palette": palette.Client("https://palette.example", "key")}
    names = {**clients, "machine": clients["maas"].machine("node02"), "cluster": clients["palette"].cluster("edge-lab")}
    calls = [code for row in rows for code in re.findall(r"`((?:maas|palette|machine|cluster)\.(?!Client)[^`]*\))`", row)]
    assert len(calls) > 25
    for code in calls:
        call = ast.parse(code.replace("…", "..."), mode="eval").body
        assert isinstance(call, ast.Call)
        method = eval(ast.unparse(call.func), names)  # Nothing is sent: only the last call would do that.
        inspect.signature(method).bind(*map(ast.literal_eval, call.args), **{str(it.arg): ast.literal_eval(it.value) for it in call.keywords})


pytest_plugins = ["pytester"]


def test_the_fixture_is_there_for_the_tests_of_others(pytester: pytest.Pytester) -> None:
    (test,) = (block for block in examples("docs/guide/testing.md") if "def test_" in block)
    seed = "import os, pytest\n\n@pytest.mark.testbed(seed=7)\ndef test_options(testbed):\n    assert os.environ['MAAS_URL'] == testbed.maas_url\n"
    pytester.makepyfile("from palette_maas import maas\n\n" + test + "\n" + seed)
    pytester.runpytest_subprocess("--strict-markers").assert_outcomes(passed=2)
