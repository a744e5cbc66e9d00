"""The pages of the manual, and the fenced code blocks in them."""

from __future__ import annotations

import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
READMES = ("README.md", "bindings-node/README.md", "bindings-python/README.md", "palette-maas/README.md", "examples/README.md")

_OPENING = re.compile(r"( *)(`{3,}|~{3,})([^`]*)")


class PageError(Exception):
    """A mistake in a page, or a command on it that failed."""

    def __init__(self, index: int, message: str) -> None:
        super().__init__(message)
        self.line = index + 1


@dataclass(frozen=True)
class Fence:
    """A fenced code block. `start` and `end` are the indexes of its opening and closing lines."""

    start: int
    end: int
    indent: str
    info: str
    body: list[str]

    @property
    def language(self) -> str:
        return re.split(r"[\s,]", self.info)[0]

    @property
    def title(self) -> str | None:
        match = re.search(r'\btitle="([^"]+)"', self.info)
        return match[1] if match else None


def manual() -> list[Path]:
    """Returns the READMEs and every page under docs/."""
    return [*(ROOT / name for name in READMES), *sorted((ROOT / "docs").rglob("*.md"))]


def transcripts() -> list[Path]:
    """Returns the snapshot tests of the CLI's output, which have the same format as the pages."""
    return sorted((ROOT / "command-line/tests/transcripts").glob("*.md"))


def repository_files() -> list[Path]:
    """Returns the files that Git tracks, and the new files that it does not ignore."""
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    names = subprocess.run(command, cwd=ROOT, check=True, capture_output=True, text=True).stdout.split("\0")
    return sorted(ROOT / name for name in names if (ROOT / name).is_file())


def fences(lines: list[str]) -> list[Fence]:
    """Returns the fenced code blocks of a page, including those in list items."""
    found = []
    numbered = enumerate(lines)
    for start, line in numbered:
        opening = _OPENING.fullmatch(line)
        if not opening:
            continue
        indent, marker, info = opening.groups()
        end = next((at for at, it in numbered if it.strip().startswith(marker) and not it.strip().strip(marker[0])), None)
        if end is None:
            raise PageError(start, "this code block is never closed")
        found.append(Fence(start, end, indent, info.strip(), [it.removeprefix(indent) for it in lines[start + 1 : end]]))
    return found
