"""The assertions of a release's tests that differ with this build. The rest of such a test must still pass.

Each entry of RELEASE.txt is a paragraph that replaces a part of one line:

    PATH | REASON: DETAIL
    @ text on the same line, or else on the next line, if the old text occurs more than once
    - old text
    + new text, unless the old text is only removed
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path

REASONS = ("unstable wording", "private name", "corrected wrong result")
ENTRY = re.compile(
    rf"(?P<path>\S+) \| (?:{'|'.join(REASONS)}): .+(?:\n@ (?P<near>.+))?\n- (?P<old>.+)(?:\n\+ (?P<new>.+))?"
)


@dataclass(frozen=True)
class Difference:
    path: str
    near: str
    old: str
    new: str

    def apply(self, source: Path) -> None:
        file = source / self.path
        lines = file.read_text().splitlines(keepends=True)
        candidates = [index for index, line in enumerate(lines) if self.old in line]
        found = [index for index in candidates if self.near in lines[index]]
        found = found or [index for index in candidates if self.near in "".join(lines[index + 1 : index + 2])]
        if len(found) != 1 or lines[found[0]].count(self.old) != 1:
            raise SystemExit(f"{self.path}: expected exactly one occurrence of: {self.old}")
        lines[found[0]] = lines[found[0]].replace(self.old, self.new)
        file.write_text("".join(lines))


def read_differences(path: Path) -> list[Difference]:
    text = re.sub(r"(?m)^#.*", "", path.read_text()) if path.exists() else ""
    differences = []
    for paragraph in filter(None, map(str.strip, text.split("\n\n"))):
        entry = ENTRY.fullmatch(paragraph)
        if entry is None:
            raise SystemExit(
                f"{path}: expected `PATH | REASON: DETAIL` with one of {', '.join(REASONS)}, "
                f"followed by `- OLD` and `+ NEW`:\n{paragraph}"
            )
        differences.append(Difference(**entry.groupdict(default="")))
    return differences
