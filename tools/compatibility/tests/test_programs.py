"""Finding the release's programs, selecting the changed ones, and running a command."""

import subprocess

import pytest
from build import run
from programs import Program, find_programs, select_changed
from release import CheckError, extract

MANUAL = {
    "docs/page.md": "Intro\n<!-- setup: cd . -->\n```console\n$ ls\nfiles\n```\n```python\nread('site')\n```\n",
    "docs/prose.md": '```yaml title="a.yaml"\na: 1\n```\n',
    "examples/node/deploy.mjs": "deploy();\n",
    "examples/site/pools.yaml": "size: 1\n",
}
CONSOLE = Program("console", "docs/page.md")
PYTHON = Program("python", "docs/page.md")
SCRIPT = Program("js", "examples/node/deploy.mjs")


def write(root, files):
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
    return root


def test_each_language_of_a_page_and_each_example_is_a_program(tmp_path):
    assert find_programs(write(tmp_path, MANUAL)) == [CONSOLE, PYTHON, SCRIPT]


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("Intro", "A longer\nintroduction", []),
        ("files", "other output", []),
        ("$ ls", "$ ls -l", [CONSOLE]),
        ("cd .", "cd ..", [CONSOLE]),
        ("```python", "```py", [PYTHON]),
        ("deploy()", "deploy(1)", [SCRIPT]),
        ("size: 1", "size: 2", [PYTHON]),
    ],
)
def test_only_changed_code_or_input_selects_a_program(tmp_path, old, new, expected):
    released = write(tmp_path / "old", MANUAL)
    current = write(tmp_path / "new", {name: text.replace(old, new) for name, text in MANUAL.items()})
    assert select_changed(find_programs(released), released, current) == expected


def test_deleted_programs_are_selected(tmp_path):
    released = write(tmp_path / "old", MANUAL)
    assert select_changed(find_programs(released), released, tmp_path / "new") == [CONSOLE, PYTHON, SCRIPT]


def test_command_is_judged_by_its_status_and_sees_no_real_server(tmp_path, monkeypatch):
    monkeypatch.setenv("MAAS_URL", "http://127.0.0.1:1/MAAS")
    assert run(["sh", "-c", "echo error"], tmp_path) is None
    assert run(["sh", "-c", 'echo "${MAAS_URL-unset}" >&2; exit 3'], tmp_path) == "unset\nexit status 3"


def test_history_without_the_release_is_explained(tmp_path):
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    with pytest.raises(CheckError, match="git fetch --unshallow"):
        extract(tmp_path, tmp_path / "release")
