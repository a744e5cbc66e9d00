"""Comparison of the calls, commands, options, fields and error codes in the generated reference pages."""

import re
from collections.abc import Callable, Iterator
from pathlib import Path

from differences import Removal
from release import CheckError

FOLDER = "docs/reference"

Parser = Callable[[str], Iterator[str]]

_OPTION = re.compile(r"- `(?:(-\w), )?(--[\w-]+)")


def find_removals(released: Path, current: Path) -> list[Removal]:
    """Returns what the references under the root `released` have, and those under `current` lack."""
    removals: list[Removal] = []
    for api in ("maas", "palette"):
        calls = _missing(released, current, f"{api}-calls.md", _calls)
        removals += [Removal("call", (f"{api}.{call}",)) for call in calls]
    for document in ("cluster", "gateway", "pools", "profile"):
        fields = _missing(released, current, f"{document}.md", _fields)
        removals += [Removal("field", (f"{document}.yaml", field)) for field in _outermost(fields, (".", "["))]
    codes = _missing(released, current, "error-codes.md", _error_codes)
    removals += [Removal("error code", (code,)) for code in codes]
    return removals + _cli_removals(released, current)


def _read(root: Path, page: str, parser: Parser) -> set[str]:
    path = root / FOLDER / page
    entries = set(parser(path.read_text(encoding="utf-8"))) if path.is_file() else set()
    if not entries:
        raise CheckError(f"found no entry in {path}\n  hint: if the page has a new name or format, update {__file__}")
    return entries


def _missing(released: Path, current: Path, page: str, parser: Parser) -> list[str]:
    return sorted(_read(released, page, parser) - _read(current, page, parser))


def _outermost(names: list[str], separators: tuple[str, ...]) -> list[str]:
    """Omits the fields of a listed field, and the subcommands and options of a listed command."""
    prefixes = tuple(name + separator for name in names for separator in separators)
    return [name for name in names if not name.startswith(prefixes)]


def _calls(page: str) -> Iterator[str]:
    """Yields names such as `machine.deploy`, without the placeholders of `machine(system_id).deploy`."""
    for call in re.findall(r"^\| `([a-z][^` ]*(?:, [^` ]+)*)` \|", page, re.MULTILINE):
        yield re.sub(r"\(.*?\)", "", call)


def _fields(page: str) -> Iterator[str]:
    yield from re.findall(r"^#+ `(.+)`$", page, re.MULTILINE)


def _error_codes(page: str) -> Iterator[str]:
    yield from re.findall(r"^\| `(\w+)` \|", page, re.MULTILINE)


def _commands_and_options(page: str) -> Iterator[str]:
    """Yields `palette-maas plan` and `palette-maas plan --out`, and the page's common options without a command."""
    command = ""
    for line in page.splitlines():
        if heading := re.fullmatch(r"#+ (palette-maas .+)", line):
            command = heading[1]
            yield command
        elif option := _OPTION.match(line):
            yield from (f"{command} {flag}" for flag in option.groups() if flag)


def _cli_entries(root: Path) -> set[str]:
    programs = {"cli.md": "palette-maas", "cli-maas.md": "palette-maas maas", "cli-palette.md": "palette-maas palette"}
    return {
        program + entry if entry.startswith(" ") else entry
        for page, program in programs.items()
        for entry in _read(root, page, _commands_and_options)
    }


def _cli_removals(released: Path, current: Path) -> list[Removal]:
    entries = _cli_entries(current)

    def is_common_option(entry: str) -> bool:
        """Returns whether the option has moved to the options that all commands of its page accept."""
        words = entry.split()
        program = words[:2] if words[1] in ("maas", "palette") else words[:1]
        return words[-1].startswith("-") and " ".join([*program, words[-1]]) in entries

    missing = sorted(entry for entry in _cli_entries(released) - entries if not is_common_option(entry))
    return [Removal("option" if " -" in entry else "command", (entry,)) for entry in _outermost(missing, (" ",))]
