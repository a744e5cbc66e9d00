"""The steps that a page asks the capture to run, and the page with new output."""

from __future__ import annotations

import re
from dataclasses import dataclass

from pages import Fence, PageError, fences

_SETUP = re.compile(r"^ *<!--\s*setup:(.*?)-->", re.M | re.S)
_STATUS = re.compile(r"#.*\bexits with status (\d+)")
_HEREDOC = re.compile(r"(?<!<)<<-?\s*['\"]?(\w+)")
_PROGRESS = re.compile(r"\d\d:\d\d:\d\d ")
_OMISSION = "…"


@dataclass(frozen=True)
class File:
    """A code block with a title, which is written to the file of that name."""

    start: int
    name: str
    text: str


@dataclass(frozen=True)
class Command:
    """A shell command. `output` holds the indexes of the lines that show its output, and is None for a setup command."""

    start: int
    text: str
    output: range | None = None
    indent: str = ""

    @property
    def expected_status(self) -> int:
        match = _STATUS.search(self.text)
        return int(match[1]) if match else 0

    def shown(self, lines: list[str]) -> list[str]:
        """Returns the output that the page shows now, without the blank lines that separate commands."""
        return trimmed([lines[at].removeprefix(self.indent) for at in self.output or ()])


def trimmed(lines: list[str]) -> list[str]:
    """Removes trailing spaces and trailing blank lines."""
    text = "\n".join(line.rstrip() for line in lines).rstrip("\n")
    return text.split("\n") if text else []


def shortened(output: list[str], shown: list[str]) -> list[str]:
    """Replaces the progress lines with `…` if the page shows that line. As the first line, it also replaces the plan."""
    progress = [at for at, line in enumerate(output) if _PROGRESS.match(line)]
    if _OMISSION not in shown or not progress:
        return output

    first, last = progress[0], progress[-1]
    if shown[0] == _OMISSION:
        return [_OMISSION, *output[last + 1 :]]
    return [*output[:first], _OMISSION, *output[last + 1 :]]


def steps(lines: list[str]) -> list[File | Command]:
    """Returns the files and commands of a page, in order."""
    found: list[File | Command] = []
    prose = list(lines)
    for fence in fences(lines):
        prose[fence.start : fence.end + 1] = [""] * (fence.end + 1 - fence.start)
        if fence.language == "console":
            found += _commands(fence)
        elif fence.title:
            found.append(File(fence.start, fence.title, "".join(f"{line}\n" for line in fence.body)))
    text = "\n".join(prose)
    found += [Command(text.count("\n", 0, setup.start()), setup[1].strip()) for setup in _SETUP.finditer(text)]
    return sorted(found, key=lambda step: step.start)


def _commands(fence: Fence) -> list[Command]:
    body, first = fence.body, fence.start + 1
    if not body or not body[0].startswith("$ "):
        raise PageError(first, "a `console` block must start with `$ COMMAND`; use `text` for output that is not captured")
    commands, start = [], 0
    while start < len(body):
        output = start + 1
        while output < len(body) and body[output - 1].endswith(("\\", "|", "&&")):
            output += 1
        if heredoc := _HEREDOC.search("\n".join(body[start:output])):
            if heredoc[1] not in body[output:]:
                raise PageError(first + start, f"this here-document has no closing {heredoc[1]}")
            output = body.index(heredoc[1], output) + 1
        end = next((at for at in range(output, len(body)) if body[at].startswith("$ ")), len(body))
        text = "\n".join(body[start:output]).removeprefix("$ ")
        commands.append(Command(first + start, text, range(first + output, first + output + len(trimmed(body[output:end]))), fence.indent))
        start = end
    return commands


def rewritten(lines: list[str], outputs: dict[Command, list[str]]) -> list[str]:
    """Returns the page with new output below each command."""
    lines = list(lines)
    for command in sorted(outputs, key=lambda it: it.start, reverse=True):
        if command.output is None:
            continue
        if any(line.startswith(("$ ", "```")) for line in outputs[command]):
            raise PageError(command.start, "the output has a line that starts with `$ ` or a code fence; filter that line out")
        lines[command.output.start : command.output.stop] = [(command.indent + line).rstrip() for line in outputs[command]]
    return lines
