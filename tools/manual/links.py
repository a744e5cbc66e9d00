"""Checks the relative links and anchors in the repository's Markdown files."""

from __future__ import annotations

import argparse
import os
import sys
from functools import cache
from pathlib import Path

import parsing
from pages import ROOT, repository_files


@cache
def _anchors(page: Path) -> set[str]:
    return parsing.anchors(parsing.parse(page.read_text(encoding="utf-8")))


def broken_links(page: Path, existing: set[Path]) -> list[str]:
    """Returns a message for each link whose target is not among the `existing` files and folders, or lacks the anchor."""
    messages = []
    for link in parsing.links(parsing.parse(page.read_text(encoding="utf-8"))):
        target = link.target(page)
        if target not in existing:
            messages.append(f"{os.path.relpath(page)}:{link.line}: {link.url}: no such file in the repository")
        elif link.anchor and target.suffix == ".md" and link.anchor not in _anchors(target):
            messages.append(f"{os.path.relpath(page)}:{link.line}: {link.url}: no such heading")
    return messages


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pages", nargs="*", type=Path, metavar="PAGE", help="default: every Markdown file")
    files = repository_files()
    pages = [page.resolve() for page in parser.parse_args().pages] or [it for it in files if it.suffix == ".md"]
    for page in pages:
        if not page.is_file():
            parser.error(f"{page} does not exist")
    existing = {path for file in files for path in (file, *file.parents) if path.is_relative_to(ROOT)}
    messages = [message for page in pages for message in broken_links(page, existing)]
    sys.stderr.writelines(f"{message}\n" for message in messages)
    return 1 if messages else 0


if __name__ == "__main__":
    sys.exit(main())
