"""Reduces each API record to the items that the later records lack.

Usage: python3 tests/public-api/reduce.py

records.txt lists the records, the oldest first. The last one stays whole.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

HERE = Path(__file__).resolve().parent
FIXTURES = HERE.parent / "fixtures"
PARTS = ("rust", "literals", "python", "node", "cli")
# These lines give a file its form, and record nothing.
PREAMBLE = re.compile(r"//|#|use crate::|mod \w+;|\*:|$")
# The checks need all members of these declarations, even if a later record has some of them.
INDIVISIBLE = re.compile(r"implementable!|if |else:|(export )?(declare|type|default) ")

# A file, a declaration and one of its members.
Item = tuple[str, str, str]


@dataclass
class Declaration:
    """A top-level line with its members. A member includes its decorators, overloads and nested lines."""

    head: str
    members: list[str] = field(default_factory=list)
    tail: str = ""

    def text(self) -> str:
        return "".join([self.head, *self.members, self.tail])


def function_name(text: str) -> str | None:
    found = re.search(r"^\s*(?:async )?def (\w+)", text, flags=re.MULTILINE)
    return found[1] if found else None


def split_at_indent(lines: list[str], indent: str) -> list[str]:
    """Groups the lines into statements that start at this indentation."""
    statements: list[str] = []
    for line in lines:
        is_nested = line.startswith((f"{indent} ", f"{indent}}}", f"{indent}else:"))
        follows_decorator = bool(statements) and statements[-1].splitlines()[-1].strip().startswith("@")
        if statements and (is_nested or follows_decorator):
            statements[-1] += line
        else:
            statements.append(line)

    grouped: list[str] = []
    for statement in statements:
        is_overload = bool(grouped) and "@overload" in grouped[-1] and not statement.startswith("class ")
        if is_overload and function_name(statement) == function_name(grouped[-1]):
            grouped[-1] += statement
        else:
            grouped.append(statement)
    return grouped


def parse_declaration(statement: str) -> Declaration:
    lines = statement.splitlines(keepends=True)
    start = next((index for index, line in enumerate(lines) if line.startswith(" ")), len(lines))
    end = len(lines) - lines[-1].startswith("}")
    is_function = function_name("".join(lines[:start])) is not None
    if is_function or INDIVISIBLE.match(statement) or not all(line.startswith(" ") for line in lines[start:end]):
        return Declaration(statement)
    members = split_at_indent(lines[start:end], "    ")
    return Declaration("".join(lines[:start]), members, "".join(lines[max(start, end) :]))


def parse_file(path: Path) -> list[Declaration]:
    lines = path.read_text().splitlines(keepends=True)
    return [parse_declaration(statement) for statement in split_at_indent(lines, "")]


def command_items(path: Path, line: str) -> set[Item]:
    """Returns the command and each of its arguments, with those that `*` stands for."""
    common = next(line for line in path.read_text().splitlines() if line.startswith("*:"))
    command, arguments = line.split(":", 1)
    words = arguments.replace(" *", common.removeprefix("*:")).split()
    return {(path.name, command, word) for word in ["", *words]}


def declaration_items(record: Path, path: Path, declaration: Declaration) -> set[Item]:
    if PREAMBLE.match(declaration.head):
        return set()
    if path.name == "commands.txt":
        return command_items(path, declaration.head)
    file = path.relative_to(record).as_posix()
    return {(file, declaration.head + declaration.tail, member) for member in ["", *declaration.members]}


def recorded_files(record: Path) -> Iterator[Path]:
    for part in PARTS:
        yield from (path for path in sorted((record / part).rglob("*.*")) if path.suffix != ".json")


def read_items(record: Path) -> set[Item]:
    items: set[Item] = set()
    for path in recorded_files(record):
        for declaration in parse_file(path):
            items |= declaration_items(record, path, declaration)
    return items


def reduce_file(record: Path, path: Path, later: set[Item]) -> None:
    """Rewrites the file without the later records' items, or deletes it if it has no other item."""
    kept, has_items = [], False
    for declaration in parse_file(path):
        lacking = declaration_items(record, path, declaration) - later
        members = {member for _, _, member in lacking}
        if "" not in members:
            declaration.members = [member for member in declaration.members if member in members]
        if lacking or PREAMBLE.match(declaration.head):
            kept.append(declaration.text())
        has_items |= bool(lacking)

    if has_items or path.name == "mod.rs":
        path.write_text("".join(kept))
    else:
        path.unlink()


def remove_missing_modules(module: Path) -> None:
    def is_missing(line: str) -> bool:
        declared = re.fullmatch(r"mod (\w+);\n", line)
        return declared is not None and not module.with_stem(declared[1]).exists()

    lines = module.read_text().splitlines(keepends=True)
    module.write_text("".join(line for line in lines if not is_missing(line)))


def reduce_records() -> None:
    *earlier, newest = [FIXTURES / f"api-{version}" for version in (HERE / "records.txt").read_text().split()]
    later = read_items(newest)
    for record in reversed(earlier):
        before = read_items(record)
        for path in list(recorded_files(record)):
            reduce_file(record, path, later)
        remove_missing_modules(record / "rust/mod.rs")

        after = read_items(record)
        if lost := before - after - later:
            raise SystemExit(f"{record.name} has lost {len(lost)} items, such as {min(lost)}; restore it with Git")
        print(f"{record.name}: later records lack {len(before - later)} of its {len(before)} items")
        later |= after


if __name__ == "__main__":
    reduce_records()
