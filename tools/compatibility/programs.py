"""The programs in the release's manual, and which of them `make test` no longer runs."""

from dataclasses import dataclass
from pathlib import Path

from pages import fences
from release import READMES
from transcript import File, steps

_PAGE_LANGUAGES = ("console", "js", "python", "rust", "sh")
_FILE_LANGUAGES = {".mjs": "js", ".mts": "js", ".py": "python", ".rs": "rust", ".sh": "sh"}


@dataclass(frozen=True)
class Program:
    """A file in examples/, or all blocks of one language on a page. `path` is relative to the manual's root."""

    language: str
    path: str

    @property
    def is_page(self) -> bool:
        return self.path.endswith(".md")

    def code(self, root: Path) -> list[str]:
        """Returns the text that decides what the program does, without the prose and the output around it."""
        file = root / self.path
        if not file.is_file():
            return []
        text = file.read_text(encoding="utf-8")
        if not self.is_page:
            return [text]

        lines = text.split("\n")
        if self.language != "console":
            return ["\n".join([it.info, *it.body]) for it in fences(lines) if it.language == self.language]
        found = steps(lines)
        if all(isinstance(step, File) for step in found):
            return []
        return [f"{step.name}\n{step.text}" if isinstance(step, File) else step.text for step in found]


def find_programs(root: Path) -> list[Program]:
    pages = [*READMES, *(page.relative_to(root).as_posix() for page in sorted(root.glob("docs/**/*.md")))]
    programs = [Program(language, page) for page in pages for language in _PAGE_LANGUAGES]
    for file in sorted(root.glob("examples/*/*")):
        if file.suffix in _FILE_LANGUAGES:
            programs.append(Program(_FILE_LANGUAGES[file.suffix], file.relative_to(root).as_posix()))
    return [program for program in programs if program.code(root)]


def select_changed(programs: list[Program], released: Path, current: Path) -> list[Program]:
    """Returns the programs whose code has changed since the release, or that may read a document that has."""
    documents = _changed_documents(released / "examples", current / "examples")

    def has_changed(program: Program) -> bool:
        code = program.code(released)
        return code != program.code(current) or any(name in text for name in documents for text in code)

    return [program for program in programs if has_changed(program)]


def _changed_documents(released: Path, current: Path) -> set[str]:
    """Returns the names by which a program reaches the changed documents, such as `cluster.yaml` or `site`."""
    names = set()
    for document in released.rglob("*.yaml"):
        path = document.relative_to(released)
        if not (current / path).is_file() or (current / path).read_bytes() != document.read_bytes():
            # A command can also reach a document with a wildcard.
            names |= {path.parts[0], "$EXAMPLES"}
    return names
