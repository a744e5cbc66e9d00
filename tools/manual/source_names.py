"""Checks that the paths and Rust identifiers in the pages for contributors exist in the source."""

from __future__ import annotations

import argparse
import os
import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import parsing
from markdown_it.token import Token
from pages import ROOT, repository_files

# Pages also name environment variables, CI jobs and the classes of the bindings, which are not in Rust files.
SOURCE_FILES = ("*.rs", "*.py", "*.ts", "*.sh", "*.yml", "Makefile")
# Stored data and recordings of other programs, which keep names that the source has dropped.
FROZEN_FOLDERS = ("tests/fixtures/", "tests/recordings/")
# Code spans that look like a path or an identifier, but name nothing in the repository.
NOT_IN_THE_REPOSITORY = re.compile(
    r"""
    (target|\.venv|node_modules)/.*                             # Build output
    | palette/palette-maas-subset.* | cluster-api/KIND\.json    # The folder that `VENDOR_SPECS` names
    | tests/fixtures/stored-data-VERSION                        # The folder that a release adds
    | cluster/pool/node(/verb)?                                 # The formats of the engine's IDs
    | actionlint | advisories\.ignore                           # Another program, and a setting of cargo-deny
    """,
    re.VERBOSE,
)

_PATH = re.compile(r"[\w.-]+(/[\w.-]+)+/?|[\w.-]+/|[\w-]+\.(rs|py|ts|mjs|sh|toml|md|txt)")
# A name such as `Type::method`, `macro!` or `value.method(argument).await`.
_IDENTIFIER = re.compile(r"\.?([A-Za-z_]\w*(?:(?:::|\.)[A-Za-z_]\w*)*)(?:!|::|\(.*\)(?:\.await)?)?")
_WORD = re.compile(r"\b[A-Za-z_]\w*")
_COMMENT_LINE = re.compile(r"^[ \t]*(//|# |/?\*[* ]).*", re.MULTILINE)
_COMMENT_OR_STRING = re.compile(r'//.*|"[^"]*"')
_VARIANT = re.compile(r"^ +((?:[A-Z][a-z]+)+)\b", re.MULTILINE)
# The text between a name and its file, as in "`judge` in `verdict.rs`" or "`judge` (`verdict.rs`)".
_LOCATION = re.compile(r"\s*((function|method)\s+)?(in|\()\s*")


@dataclass(frozen=True)
class Mention:
    """A name on a page. `line` starts its block, and `file` is the Rust file in which the page locates it."""

    line: int
    name: str
    file: str | None = None


@dataclass(frozen=True)
class Source:
    """The names that a page may use."""

    # Every trailing part of the path of a file or folder, because pages give paths relative to a crate or module.
    paths: frozenset[str]
    words_by_file: dict[str, frozenset[str]]

    @classmethod
    def read(cls, root: Path, files: list[Path]) -> Source:
        paths: set[str] = set()
        words_by_file = {}
        for file in files:
            relative = file.relative_to(root)
            for path in (relative, *relative.parents):
                paths.update("/".join(path.parts[start:]) for start in range(len(path.parts)))
            name = relative.as_posix()
            if any(relative.match(pattern) for pattern in SOURCE_FILES) and not name.startswith(FROZEN_FOLDERS):
                words_by_file[name] = _words(name, file.read_text(encoding="utf-8"))
        return cls(frozenset(paths), words_by_file)

    def has_path(self, path: str) -> bool:
        return path.removesuffix("/") in self.paths

    def has_identifier(self, identifier: str, file: str | None = None) -> bool:
        """Returns whether one file has every segment of a name such as `Type::method`."""
        segments = set(_WORD.findall(identifier))
        return any(
            segments <= words
            for name, words in self.words_by_file.items()
            if file is None or f"/{name}".endswith(f"/{file}")
        )


def _words(path: str, text: str) -> frozenset[str]:
    """Returns the words of a file's code, its crate and modules, and the serialized names of its enum variants."""
    code = _COMMENT_LINE.sub("", text)
    variants = (re.sub(r"\B(?=[A-Z])", "_", variant).lower() for variant in _VARIANT.findall(code))
    return frozenset((*_WORD.findall(code), *_WORD.findall(path.replace("-", "_")), *variants))


def mentions(text: str) -> Iterator[Mention]:
    """Yields each code span of a page, and each identifier in its Rust blocks."""
    line = 1
    for block in parsing.parse(text):
        line = block.map[0] + 1 if block.map else line
        if block.type == "fence" and block.info.startswith("rust"):
            words = _WORD.findall(_COMMENT_OR_STRING.sub("", block.content))
            yield from (Mention(line, word) for word in dict.fromkeys(words))
        tokens = block.children or []
        for index, token in enumerate(tokens):
            if token.type == "code_inline":
                yield Mention(line, token.content, _location(tokens[index + 1 :]))


def _location(following: list[Token]) -> str | None:
    """Returns the Rust file that the tokens after a name give as its place."""
    between = ""
    for token in following:
        if token.type == "code_inline":
            return token.content if token.content.endswith(".rs") and _LOCATION.fullmatch(between) else None
        between += token.content or " "
    return None


def find_problem(mention: Mention, source: Source) -> str | None:
    """Returns what is wrong with a name. Commands and expressions are not checked."""
    if NOT_IN_THE_REPOSITORY.fullmatch(mention.name) or source.has_path(mention.name):
        return None
    if _PATH.fullmatch(mention.name):
        return "no such file or folder in the repository"
    identifier = _IDENTIFIER.fullmatch(mention.name)
    if identifier and not source.has_identifier(identifier[1], mention.file):
        return f"no such name in {mention.file or 'the source'}"
    return None


def stale_names(page: Path, source: Source) -> list[str]:
    """Returns a message for each path or identifier of the page that the source lacks."""
    return [
        f"{os.path.relpath(page)}:{mention.line}: {mention.name}: {problem}"
        for mention in mentions(page.read_text(encoding="utf-8"))
        if (problem := find_problem(mention, source))
    ]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "pages", nargs="*", type=Path, metavar="PAGE", help="default: CONTRIBUTING.md and docs/development"
    )
    default_pages = [ROOT / "CONTRIBUTING.md", *sorted((ROOT / "docs/development").rglob("*.md"))]
    pages: list[Path] = parser.parse_args().pages or default_pages
    for page in pages:
        if not page.is_file():
            parser.error(f"{page} does not exist")
    source = Source.read(ROOT, repository_files())
    messages = [message for page in pages for message in stale_names(page, source)]
    sys.stderr.writelines(f"{message}\n" for message in messages)
    return 1 if messages else 0


if __name__ == "__main__":
    sys.exit(main())
