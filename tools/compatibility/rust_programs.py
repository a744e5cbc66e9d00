"""Compiles the release's Rust programs as the modules of one test, `examples/tests/release.rs`."""

import json
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from build import Build, require, run
from pages import fences
from programs import Program
from release import CheckError

_TEST_OF_MAIN = "#[test]\nfn succeeds() -> impl std::process::Termination { main() }\n"


def prepare_rust(programs: list[Program], released: Path, build: Build) -> Callable[[Program], str | None]:
    """Compiles the programs, and returns a function that runs one of them or reports its compiler errors."""
    folder = released / "rust"
    folder.mkdir()
    # Giving Cargo's own run of the build script another root would rebuild the whole package, now and afterwards.
    collector = folder / "collect"
    require(["rustc", "--edition=2024", "examples/build.rs", "-o", collector], build.root)
    sources = {program: _write_source(program, released, collector) for program in programs}

    errors: dict[Program, str] = {}
    modules = folder / "modules.rs"
    # One error can hide others and prevents every program from running, so repeat without the broken programs.
    while True:
        remaining = {source: program for program, source in sources.items() if program not in errors}
        modules.write_text("".join(_declaration(program, file) for file, program in remaining.items()), "utf-8")
        compilation = build.compile_test("release", RELEASE_MODULES=str(modules))
        if not compilation.errors:
            break
        errors |= _errors_by_program(compilation.errors, remaining)

    tests = compilation.executables["examples"]
    return lambda program: errors.get(program) or run([tests, f"{_module(program)}::"], released / "examples")


def _declaration(program: Program, source: Path) -> str:
    return f"#[path = {json.dumps(str(source), ensure_ascii=False)}]\nmod {_module(program)};\n"


def _module(program: Program) -> str:
    """The prefix keeps one name from matching the end of another, because tests are selected by substring."""
    return "program_" + re.sub(r"\W", "_", program.path).lower()


def _write_source(program: Program, released: Path, collector: Path) -> Path:
    if not program.is_page:
        return released / program.path

    # In the README of a crate, each block is a whole program, which `make test` runs as a doctest.
    if program.path.endswith("/README.md"):
        source = "".join(_doctests((released / program.path).read_text(encoding="utf-8")))
    else:
        source = "use crate::page_test::*;\n" + require([collector, program.path], released)
    file = collector.with_name(f"{_module(program)}.rs")
    file.write_text(source, encoding="utf-8")
    return file


def _doctests(page: str) -> Iterator[str]:
    for block in fences(page.split("\n")):
        if block.language != "rust" or ",ignore" in block.info:
            continue
        code = "\n".join(block.body)
        if "fn main(" not in code:
            code = f"fn main() {{\n{code}\n}}"
        test = "" if ",no_run" in block.info else _TEST_OF_MAIN
        yield f"mod line_{block.start + 1} {{\n{code}\n{test}}}\n"


def _errors_by_program(errors: list[dict[str, Any]], programs: dict[Path, Program]) -> dict[Program, str]:
    found: dict[Program, str] = {}
    for error in errors:
        files = (file for span in error["spans"] if span["is_primary"] for file in _files(span))
        if program := next((programs[file] for file in files if file in programs), None):
            found[program] = found.get(program, "") + error["rendered"]
    if not found:
        raise CheckError("".join(error["rendered"] for error in errors))
    return found


def _files(span: dict[str, Any]) -> Iterator[Path]:
    """Yields the file of a span, and then the files of the macro calls that it comes from."""
    yield Path(span["file_name"])
    if span["expansion"]:
        yield from _files(span["expansion"]["span"])
