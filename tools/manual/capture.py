"""Runs the `console` blocks of the manual against the simulator, and writes their output into the pages."""

from __future__ import annotations

import argparse
import difflib
import os
import signal
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from comparison import comparable
from pages import ROOT, PageError, manual, transcripts
from shell import ShellError, simulated_shell
from transcript import Command, File, rewritten, shortened, steps, trimmed

# Concurrent requests can reach the simulator in any order, so a page is stale only if it differs in this many runs.
ATTEMPTS = 3
EXAMPLES = ROOT / "examples"


def run(lines: list[str], binary: Path, examples: Path) -> dict[Command, list[str]]:
    """Runs the steps of a page and returns the output of each command that the page shows."""
    outputs: dict[Command, list[str]] = {}
    found = steps(lines)
    if not any(isinstance(step, Command) for step in found):
        return outputs
    with simulated_shell(binary, examples) as shell:
        for step in found:
            if isinstance(step, File):
                path = (shell.directory / step.name).resolve()
                if not path.is_relative_to(shell.home):
                    raise PageError(step.start, f"the title {step.name} must be a relative path inside the page's folder")
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(step.text, encoding="utf-8")
                continue
            try:
                status, output = shell.run(step.text)
            except ShellError as error:
                raise PageError(step.start, f"{error}: {step.text}") from error
            if status != step.expected_status:
                hint = f"If the page means to show this, end the command with `# exits with status {status}`."
                raise PageError(step.start, f"exit status {status}, expected {step.expected_status}\n$ {step.text}\n{output}{hint}")
            if step.output is not None:
                outputs[step] = shortened(trimmed(output.splitlines()), step.shown(lines))
    return outputs


def differences(lines: list[str], outputs: dict[Command, list[str]]) -> list[PageError]:
    """Returns an error for each command whose output on the page is stale."""
    errors = []
    for command, output in outputs.items():
        diff = list(difflib.unified_diff(comparable(command.shown(lines)), comparable(output), "page", "now", lineterm="", n=1))
        if diff:
            errors.append(PageError(command.start, "\n".join(["stale output; run `make generate`", f"$ {command.text}", *diff])))
    return errors


def process(page: Path, binary: Path, check: bool, attempts: int, examples: Path = EXAMPLES) -> list[PageError]:
    """Checks or updates one page. A page whose output is current keeps its text, including the times in it."""
    text = page.read_text(encoding="utf-8")
    lines = text.split("\n")
    try:
        for _ in range(attempts):
            outputs = run(lines, binary, examples)
            stale = differences(lines, outputs)
            if not stale:
                return []
            is_new = any(output and not command.shown(lines) for command, output in outputs.items())
            if is_new:
                break
        if check:
            return stale
        if page.read_text(encoding="utf-8") != text:
            return [PageError(0, "the page was edited while its commands ran; run the capture again")]
        page.write_text("\n".join(rewritten(lines, outputs)), encoding="utf-8")
    except PageError as error:
        return [error]
    print(os.path.relpath(page), flush=True)
    return []


def unexpected_statuses(page: Path, binary: Path, examples: Path) -> list[PageError]:
    """Runs one page, and checks only the exit statuses of its commands."""
    try:
        run(page.read_text(encoding="utf-8").split("\n"), binary, examples)
    except PageError as error:
        return [error]
    return []


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pages", nargs="*", type=Path, metavar="PAGE", help="default: the READMEs, the pages under docs/ and the CLI transcripts")
    parser.add_argument("--binary", type=Path, required=True, help="the palette-maas program to run")
    parser.add_argument("--check", action="store_true", help="report stale output instead of updating the pages")
    parser.add_argument("--ignore-output", action="store_true", help="check only the exit statuses, and change no page")
    parser.add_argument("--examples", type=Path, default=EXAMPLES, help="the folder that $EXAMPLES stands for (default: examples/)")
    parser.add_argument("--attempts", type=int, default=ATTEMPTS, help="number of runs before a page counts as stale (default: %(default)s)")
    parser.add_argument("--times", action="store_true", help="print how long each page took")
    arguments = parser.parse_args()
    pages: list[Path] = arguments.pages or [*manual(), *transcripts()]
    for path in (arguments.binary, *pages):
        if not path.is_file():
            parser.error(f"{path} does not exist")
    if arguments.attempts < 1:
        parser.error("--attempts must be at least 1")

    def succeeds(page: Path) -> bool:
        started = time.monotonic()
        if arguments.ignore_output:
            errors = unexpected_statuses(page, arguments.binary.resolve(), arguments.examples)
        else:
            errors = process(page, arguments.binary.resolve(), arguments.check, arguments.attempts, arguments.examples)
        for error in errors:
            print(f"{os.path.relpath(page)}:{error.line}: {error}", file=sys.stderr, flush=True)
        if arguments.times:
            print(f"{time.monotonic() - started:5.1f} s  {os.path.relpath(page)}", flush=True)
        return not errors

    # As with Ctrl-C, let the running pages finish, so that they stop their simulators.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    # Start the slowest pages first. They spend most of their time waiting for the clock, so run several per core.
    pages.sort(key=lambda page: page.read_text(encoding="utf-8").count("--yes"), reverse=True)
    with ThreadPoolExecutor(max_workers=3 * (os.cpu_count() or 1)) as pool:
        return 0 if all(list(pool.map(succeeds, pages))) else 1


if __name__ == "__main__":
    sys.exit(main())
