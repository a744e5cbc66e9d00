"""The comparison of the reference pages, on edited copies of the current pages."""

import shutil

import pytest
from pages import ROOT
from references import FOLDER, find_removals
from release import CheckError


@pytest.fixture
def edited(tmp_path):
    shutil.copytree(ROOT / FOLDER, tmp_path / FOLDER)

    def replace(page, old, new):
        path = tmp_path / FOLDER / page
        text = path.read_text(encoding="utf-8")
        assert old in text
        path.write_text(text.replace(old, new), encoding="utf-8")
        return tmp_path

    return replace


@pytest.mark.parametrize(
    ("page", "old", "new", "expected"),
    [
        ("maas-calls.md", "`machine(system_id).deploy`", "`other`", "call: maas.machine.deploy"),
        ("palette-calls.md", "`api_keys.create`", "`other`", "call: palette.api_keys.create"),
        ("cli.md", "# palette-maas pools", "# palette-maas other", "command: palette-maas pools"),
        ("cli.md", "- `--detailed-exitcode`", "- `--other`", "option: palette-maas plan --detailed-exitcode"),
        ("cli.md", "- `-V, --version`", "- `--version`", "option: palette-maas -V"),
        ("cli-palette.md", "- `--tenant`: Work", "Work", "option: palette-maas palette --tenant"),
        ("cluster.md", "# `control_plane", "# `other", "field: cluster.yaml: control_plane"),
        ("error-codes.md", "| `CLOCK_SKEW` |", "| `OTHER` |", "error code: CLOCK_SKEW"),
    ],
)
def test_removed_entry_is_reported_once(edited, page, old, new, expected):
    assert list(map(str, find_removals(ROOT, edited(page, old, new)))) == [f"removed {expected}"]


def test_option_can_become_global(edited):
    edited("cli.md", "- `--detailed-exitcode`", "- `--new`")
    assert find_removals(ROOT, edited("cli.md", "- `--no-headers`", "- `--detailed-exitcode`\n- `--no-headers`")) == []


def test_page_in_an_unknown_format_stops_the_check(edited):
    released = edited("error-codes.md", "| `", "| ")
    with pytest.raises(CheckError, match="found no entry"):
        find_removals(released, ROOT)
