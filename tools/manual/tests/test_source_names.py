"""The check of the paths and identifiers in the pages for contributors."""

from __future__ import annotations

from pathlib import Path

import pytest
from source_names import Source, stale_names

FILES = {
    "my-crate/src/gate/verdict.rs": (
        "/// Replaces `old_judge`.\n"
        "fn judge(report: &Reporter) { report.announce(); }\n"
        "enum Phase {\n    PoweringOff,\n}\n"
    ),
    "my-crate/src/runner.rs": "struct Runner;\nmacro_rules! command {}\n",
    "tests/fixtures/release/api.rs": "fn dropped() {}\n",
    "Makefile": "# OLD_LIMIT\nTIME_LIMIT = 1\n",
    "notes.md": "`only_in_prose`\n",
}


def check(root: Path, text: str) -> list[str]:
    """Returns the messages for a page, without the page's path."""
    for name, content in FILES.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(content, encoding="utf-8")
    page = root / "page.md"
    page.write_text(text, encoding="utf-8")
    source = Source.read(root, [root / name for name in FILES])
    return [message.split("page.md:", 1)[1] for message in stale_names(page, source)]


@pytest.mark.parametrize(
    "text",
    [
        "`my-crate/src/gate/verdict.rs`, `gate/verdict.rs`, `verdict.rs`, `gate/` and `src/gate`",
        "`judge`, `Phase::PoweringOff`, `my_crate::gate::judge`, `command!` and `report.announce(text).await`",
        "`powering_off` and `TIME_LIMIT`",
        "`judge` in `gate/verdict.rs`, `Runner` (`runner.rs`), and `Runner` or `verdict.rs`",
        "`make anything`, `--any-flag`, `key: value` and `target/site`",
        '```rust,ignore\n// Any comment.\njudge("any text");\n```',
        "```sh\nanything `else`\n```",
    ],
)
def test_existing_names_and_other_code_pass(tmp_path: Path, text: str) -> None:
    assert check(tmp_path, text) == []


@pytest.mark.parametrize("path", ["gone.rs", "gate/runner.rs", "ate/verdict.rs", "gone/", "my-crate/gate"])
def test_a_missing_path_is_reported(tmp_path: Path, path: str) -> None:
    assert check(tmp_path, f"# Title\n\nSee `{path}`.") == [f"3: {path}: no such file or folder in the repository"]


@pytest.mark.parametrize(
    "name",
    [
        "judg",
        "gone!",
        "Runner::judge",
        "report.begin(text).await",
        "old_judge",
        "OLD_LIMIT",
        "dropped",
        "only_in_prose",
    ],
)
def test_a_missing_identifier_is_reported(tmp_path: Path, name: str) -> None:
    assert check(tmp_path, f"| Name |\n|---|\n| `{name}` |") == [f"3: {name}: no such name in the source"]


@pytest.mark.parametrize(
    "text", ["`judge` in `runner.rs`", "`judge` (`runner.rs`)", "`judge` function in\n`runner.rs`"]
)
def test_a_name_in_another_file_is_reported(tmp_path: Path, text: str) -> None:
    assert check(tmp_path, text) == ["1: judge: no such name in runner.rs"]


def test_a_missing_identifier_in_a_rust_block_is_reported(tmp_path: Path) -> None:
    assert check(tmp_path, "1. Step\n\n   ```rust\n   judge(NOBODY);\n   ```") == [
        "3: NOBODY: no such name in the source"
    ]
