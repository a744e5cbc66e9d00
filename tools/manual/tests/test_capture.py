"""The capture of command output, run against the real CLI."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from capture import process, unexpected_statuses
from comparison import comparable

BINARY = Path(os.environ["PALETTE_MAAS_BINARY"])


def capture(page: Path, check: bool = False) -> list[str]:
    return [f"{error.line}: {error}" for error in process(page, BINARY, check, attempts=1)]


def write(folder: Path, text: str) -> Path:
    page = folder / "page.md"
    page.write_text(text, encoding="utf-8")
    return page


def test_files_setup_and_commands_run_in_order_in_one_shell(tmp_path: Path) -> None:
    before = """\
```yaml title="a/b.yaml"
name: lab
```
<!-- setup: cd a; word=hello -->
1. In a list:
   ```console
   $ cat b.yaml |
     tr a-z A-Z
   {}

   $ cat <<END
   $word $MAAS_URL $PWD
   END
   {}
   ```
"""
    page = write(tmp_path, before.format("old", "old"))
    assert capture(page) == []
    assert page.read_text() == before.format("NAME: LAB", "hello http://127.0.0.1:5240/MAAS /home/user/a")


def test_another_manual_is_judged_by_exit_status_with_its_own_examples(tmp_path: Path) -> None:
    examples = tmp_path / "examples"
    examples.mkdir()
    (examples / "old.yaml").write_text("name: lab\n")
    page = write(tmp_path, "```console\n$ cat $EXAMPLES/old.yaml\nstale\n$ cat $EXAMPLES/cluster.yaml\n```\n")
    assert [error.line for error in unexpected_statuses(page, BINARY, examples)] == [4]


def test_check_reports_stale_output_without_changing_the_page(tmp_path: Path) -> None:
    text = "```console\n$ echo new\nold\n```\n"
    page = write(tmp_path, text)
    (error,) = capture(page, check=True)
    assert error.startswith("2: stale output") and "-old\n+new" in error
    assert page.read_text() == text


@pytest.mark.parametrize(("shown", "expected"), [("…", "…\nerror: failed"), ("old\n…", "plan\n…\nerror: failed")])
def test_ellipsis_replaces_progress_but_not_the_result(tmp_path: Path, shown: str, expected: str) -> None:
    text = "```console\n$ printf 'plan\\n10:00:01 a\\n10:00:02 b\\nerror: failed\\n'\n{}\n```\n"
    page = write(tmp_path, text.format(shown))
    assert capture(page) == []
    assert page.read_text() == text.format(expected)


def test_page_with_other_times_is_not_rewritten(tmp_path: Path) -> None:
    text = "```console\n$ echo '10:00:01+00:00 ready after 5 min'\n09:30:00+00:00 ready after 1 h 2 min\n```\n"
    page = write(tmp_path, text)
    assert capture(page) == []
    assert page.read_text() == text


@pytest.mark.parametrize(
    ("command", "message"),
    [
        ("palette-maas check missing.yaml | tail -n 1", "exit status 1, expected 0"),
        ("true  # exits with status 1", "exit status 0, expected 1"),
        ("exit", "the command ended the shell"),
    ],
)
def test_unexpected_exit_status_is_an_error(tmp_path: Path, command: str, message: str) -> None:
    (error,) = capture(write(tmp_path, f"```console\n$ {command}\n```\n"))
    assert message in error


def test_expected_failure_is_captured(tmp_path: Path) -> None:
    page = write(tmp_path, "```console\n$ palette-maas check missing.yaml  # exits with status 1\n```\n")
    assert capture(page) == []
    assert "INVALID_INPUT" in page.read_text()


def test_commands_see_nothing_of_the_developers_environment(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("HOME", "XDG_CONFIG_HOME", "KUBECONFIG", "MAAS_API_KEY", "PALETTE_MAAS_PROFILE", "HTTPS_PROXY"):
        monkeypatch.setenv(name, "belongs-to-the-developer")
    page = write(tmp_path, "```console\n$ env\n```\n")
    assert capture(page) == []
    assert "MAAS_API_KEY=" in page.read_text()
    assert "belongs-to-the-developer" not in page.read_text()


@pytest.mark.skipif(not Path("/proc/self").exists(), reason="needs /proc")
def test_failing_page_leaves_no_process(tmp_path: Path) -> None:
    seed = str(os.getpid() + 10**12)
    start = f'eval "$(palette-maas simulate --background --seed {seed})"'
    (error,) = capture(write(tmp_path, f"```console\n$ {start}\n$ sleep {seed} &\n$ false\n```\n"))
    assert error.startswith("4: exit status 1")
    for process_folder in Path("/proc").glob("[0-9]*"):
        try:
            assert seed.encode() not in (process_folder / "cmdline").read_bytes()
        except OSError:
            continue


def test_comparison_ignores_the_order_of_progress_lines_only() -> None:
    first, second = "10:00:00+00:00 node01 is ready", "10:00:30+00:00 node02 is ready"
    assert comparable([first, second, "done"]) == comparable([second, first, "done"])
    assert comparable([first, "done"]) != comparable(["done", first])
    assert comparable([first]) != comparable([second])
    assert comparable(["2 nodes"]) != comparable(["3 nodes"])
