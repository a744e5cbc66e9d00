"""Runs the release's programs with the runners that `make test` uses for the current manual."""

import os
import shutil
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from build import Build, require, run
from differences import Failure
from programs import Program
from release import CheckError
from rust_programs import prepare_rust

# Runs one program. Returns its output if it fails, and None if it succeeds.
Runner = Callable[[Program], str | None]

_SH_TEST = "documented_commands::each_cli_command_in_the_docs_parses"
_TSC_OPTIONS = [
    *("--strict", "--exactOptionalPropertyTypes", "--noUncheckedIndexedAccess"),
    *("--target", "es2022", "--lib", "es2023,esnext.disposable", "--module", "nodenext", "--types", "node"),
]


def find_failures(programs: list[Program], released: Path, build: Build) -> list[Failure]:
    """Runs the programs of the manual under `released`. Prepares only the languages that they use."""
    preparations = {
        "console": _prepare_console,
        "js": _prepare_node,
        "python": _prepare_python,
        "rust": prepare_rust,
        "sh": _prepare_sh,
    }
    runners: dict[str, Runner] = {}
    for language, prepare in preparations.items():
        if selected := [program for program in programs if program.language == language]:
            runners[language] = prepare(selected, released, build)

    # Programs often wait for the simulator's clock, so run two per core.
    with ThreadPoolExecutor(max_workers=2 * (os.cpu_count() or 1)) as pool:
        outputs = list(pool.map(lambda program: runners[program.language](program), programs))
    results = zip(programs, outputs, strict=True)
    return [Failure(program.language, program.path, output) for program, output in results if output is not None]


def _prepare_console(_: list[Program], released: Path, build: Build) -> Runner:
    capture: list[str | Path] = [sys.executable, "-B", build.root / "tools/manual/capture.py", "--binary", build.cli]
    return lambda page: run([*capture, "--ignore-output", "--examples", "examples", page.path], released)


def _prepare_python(_: list[Program], released: Path, build: Build) -> Runner:
    python = build.install_python()
    package = build.root / "bindings-python"

    def run_program(program: Program) -> str | None:
        if not program.is_page:
            return run([python, program.path], released, PYTHONPATH="")
        test = f"{package}/tests/test_readme.py::test_the_examples_run[{program.path}]"
        options = ["-p", "no:cacheprovider", "--tb=short", "--show-capture=no", "--no-header"]
        # The test environment has no package metadata, so pytest cannot find the plugin by its entry point.
        variables = {"MANUAL_ROOT": str(released), "PYTHONPATH": "", "PYTEST_PLUGINS": "palette_maas._pytest"}
        return run([python, "-m", "pytest", *options, test], released, **variables)

    return run_program


def _prepare_node(_: list[Program], released: Path, build: Build) -> Runner:
    (released / "node_modules").symlink_to(build.install_node())
    # Without it, Node.js would take the manual for a part of the repository's own package.
    (released / "package.json").write_text('{"private": true, "type": "module"}\n', encoding="utf-8")
    package = build.root / "bindings-node"
    runner = shutil.copy(package / "test/documented.test.mjs", released)

    def run_program(program: Program) -> str | None:
        if program.is_page:
            return run(["node", "--test-reporter=spec", runner, program.path], released, SOURCE=str(released))
        if not program.path.endswith(".mts"):
            return run(["node", program.path], released)

        tools = package / "node_modules"
        errors = run([tools / ".bin/tsc", *_TSC_OPTIONS, "--typeRoots", tools / "@types", program.path], released)
        return errors or run(["node", Path(program.path).with_suffix(".mjs")], released)

    return run_program


def _prepare_sh(programs: list[Program], released: Path, build: Build) -> Runner:
    """Scripts run. The commands in a page's `sh` blocks are only parsed, because they are not meant for a simulator."""
    tests = _compile_cli_tests(build) if any(program.is_page for program in programs) else ""

    def run_program(program: Program) -> str | None:
        if program.is_page:
            return run([tests, "--exact", _SH_TEST], released, MANUAL_PAGE=program.path)
        path = f"{build.cli.parent}{os.pathsep}{os.environ['PATH']}"
        return run(["bash", program.path], released, PATH=path, XDG_CONFIG_HOME=str(released / "config"))

    return run_program


def _compile_cli_tests(build: Build) -> Path:
    compilation = build.compile_test("it")
    if compilation.errors:
        raise CheckError("".join(error["rendered"] for error in compilation.errors))

    tests = compilation.executables["command-line"]
    # A filter that matches no test succeeds.
    if f"{_SH_TEST}: test" not in require([tests, "--list"], build.root):
        raise CheckError(f"the tests of command-line lack {_SH_TEST}")
    return tests
