"""Comparison of command output that ignores what differs from run to run."""

from __future__ import annotations

import re

_MASKS = [
    (re.compile(r"\b\d{4}-\d\d-\d\d"), "DATE"),
    (re.compile(r"\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d? \w+\.? \d{4}"), "DATE"),
    (re.compile(r"(?<![\d:])\d\d:\d\d(:\d\d(\.\d+)?)?(Z|\+00:00)?(?![\d:])"), "TIME"),
    (re.compile(r"(?<![\w.])(\d+(\.\d+)? ?(ms|s|min|m|h|d) ?)+\b"), "DURATION "),
    (re.compile(r"\b1\d{9}(\d{3}|\d{6})?\b"), "EPOCH"),
    # The milliseconds in the table of `doctor`.
    (re.compile(r"^((?:MAAS|Palette) +[\w.]+ +)\d+ "), r"\1MILLISECONDS "),
    # The host on which the capture runs.
    (re.compile(r"(allocated by \S+ from )\S+"), r"\1HOST"),
    # These depend on which of two concurrent deployments starts first.
    (re.compile(r"\b10\.10\.0\.2[45]\d\b"), "ADDRESS"),
    (re.compile(r"\(\d+ (of \d+ replaced\))"), r"(COUNT \1"),
    (re.compile(r"/tmp/\S+"), "TEMPORARY"),
    (re.compile(r"(?<=\S) +"), " "),
]

# Progress lines, and YAML lists of the machines that concurrent requests allocated.
_UNORDERED = re.compile(r"TIME .*| *- node\d+")


def comparable(output: list[str]) -> list[str]:
    """Masks times, durations and temporary paths, and sorts each run of lines whose order depends on concurrent tasks."""
    lines: list[str] = []
    unordered: list[str] = []
    for line in output:
        for pattern, mask in _MASKS:
            line = pattern.sub(mask, line)
        if _UNORDERED.fullmatch(line):
            unordered.append(line)
        else:
            lines += [*sorted(unordered), line]
            unordered = []
    return lines + sorted(unordered)
