"""Which steps of the changelog excuse which differences."""

import pytest
from differences import Change, Failure, Removal
from main import report
from upgrade_steps import read_steps

COMMAND = Removal("command", ("palette-maas plan",))
OPTION = Removal("option", ("palette-maas plan --out",))
FIELD = Removal("field", ("cluster.yaml", "name"))
CODE = Removal("error code", ("NOT_FOUND",))
DEFAULT = Change(("pools.yaml", "erase"), "the default was false")
PAGE = Failure("python", "docs/guide/plans.md", "docs/guide/plans.md:3: 'Driver' has no attribute 'preview'")


def steps(text):
    return read_steps(f"## 2.0\n\n### Upgrade from 1.0\n\n{text}\n", "1.0")


def excused(text):
    differences = [COMMAND, OPTION, FIELD, CODE, DEFAULT, PAGE]
    return [difference for difference in differences if any(map(difference.is_excused_by, steps(text)))]


@pytest.mark.parametrize(
    ("text", "difference"),
    [
        ("- `palette-maas plan` is removed.", COMMAND),
        ("- Replace `palette-maas plan --out` with `palette-maas plan`.", OPTION),
        ("- `palette-maas plan --out` is renamed to `palette-maas plan`.", OPTION),
        ("- Remove `name` from\n  `cluster.yaml`.", FIELD),
        ("| Former name | Name |\n|---|---|\n| `NOT_FOUND` | `palette-maas plan` |", CODE),
        ("#### Documents\n\n1. Set `erase` in `pools.yaml` to keep the old default.", DEFAULT),
        ("- Replace `preview` with `plan`. The example in `docs/guide/plans.md` calls it.", PAGE),
    ],
)
def test_step_excuses_only_its_subject(text, difference):
    assert excused(text) == [difference]


@pytest.mark.parametrize(
    "text",
    [
        "- Remove `name`, `plan`, `--out`, `erase` and `preview`.",
        "- `palette-maas plan` fails with `NOT_FOUND` if the `name` in `cluster.yaml` is unknown.",
        "- Replace `palette-maas diff` with `palette-maas plan`.",
        "- `palette-maas diff` is removed. `palette-maas plan` does the same.",
        "- Remove `cluster.yaml`.\n- Remove `name`.",
        "- Remove `name` from `gateway.yaml`.",
        "- Remove the step that [`palette-maas plan`](docs/cli.md) describes.",
        "- Replace `view` with `show`. The example in `docs/guide/plans.md` calls it.",
        "- Read `docs/guide/plans.md`.",
        "| Command | New output |\n|---|---|\n| `palette-maas plan` | The colors are removed. |",
        "A paragraph says that `NOT_FOUND` is removed.",
        "```text\n- Remove `NOT_FOUND`.\n```",
        "### Other changes\n\n- Remove `NOT_FOUND`.",
        "## 1.0\n\n### Upgrade from 0.9\n\n- Remove `NOT_FOUND`.",
    ],
)
def test_unrelated_text_excuses_nothing(text):
    assert excused(text) == []


def test_report_fails_unless_every_difference_has_a_step(capsys):
    assert report([CODE], steps("- Remove `NOT_FOUND`."))
    assert not report([CODE, OPTION], steps("- Remove `NOT_FOUND`."))
    assert "error: removed option: palette-maas plan --out\n" in capsys.readouterr().out
